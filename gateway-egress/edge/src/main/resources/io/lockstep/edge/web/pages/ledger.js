// @ts-check
import { amount, clock, exact, money, sign, sourceOf, sum, words } from '../format.js';
import { html } from '../lib.js';
import { cell, command, may } from '../live.js';
import { accountName, nameOf } from '../names.js';
import { Panel, Profit } from '../parts.js';

export const channels = { profit: 1000, balances: 1000, ledger: 2000, journal: 0 };

/** @param {number} account */
function accept(account) {
  const reason = window.prompt(`What explains the differences of the ${accountName(account)}? The log records the reason.`);
  return reason && command('Accept balances', 'POST', '/v1/accepted-balances', { account: String(account), reason });
}

/**
 * Rows with the same name become one.
 * @param {Api<'DailyPnl'>[]} rows
 * @param {'strategy' | 'shard' | 'day'} by
 */
function grouped(rows, by) {
  /** @type {Map<string, Api<'DailyPnl'>[]>} */
  const groups = new Map();
  for (const row of rows) {
    const key = `${row[by]}\n${row.asset}`;
    groups.set(key, [...(groups.get(key) ?? []), row]);
  }
  return [...groups.values()].map((same) => ({
    name: same[0][by],
    asset: same[0].asset,
    profit: sum(same.map((row) => row.profit)),
    closed: sum(same.map((row) => row.closed)),
    open: sum(same.map((row) => row.open)),
    fees: sum(same.map((row) => row.fees)),
    funding: sum(same.map((row) => row.funding)),
  })).filter((row) => [row.closed, row.open, row.fees, row.funding].some((each) => sign(each) !== 0));
}

/** @param {{title: string, by: 'strategy' | 'shard' | 'day', rows: Api<'DailyPnl'>[] | undefined}} props */
function Earned({ title, by, rows }) {
  return html`<${Panel} title=${title} value=${rows} isEmpty=${rows?.length === 0} why="No trades yet." class="w6">
    <div class="scroll" tabindex="0"><table>
      <thead><tr><td></td><th class="num">Total PnL</th><th class="num wide">Realised</th><th class="num wide">Unrealised</th><th class="num">Fees</th><th class="num wide">Funding</th></tr></thead>
      <tbody>${grouped(rows ?? [], by).map(
        (row) => html`<tr key=${row.name + row.asset}><td class="wrap">${nameOf(sourceOf(row.name))}</td>
          <td class="num"><b><${Profit} value=${row.profit} /></b> <small>${row.asset}</small></td>
          <td class="num wide">${amount(row.closed)}</td><td class="num wide">${amount(row.open)}</td>
          <td class="num">${amount(row.fees)}</td><td class="num wide">${amount(row.funding)}</td></tr>`,
      )}</tbody>
    </table></div>
  <//>`;
}

export function Page() {
  const rows = cell.figures.profit?.data;
  const balances = cell.figures.balances?.data.filter((each) => sign(each.balance) !== 0 || sign(each.difference) !== 0);
  const ledger = cell.figures.ledger?.data;
  const sums = Object.entries(ledger?.sums ?? {});
  const isBalanced = sums.every(([, units]) => sign(units) === 0);
  return html`<div class="grid">
    <${Earned} title="PnL by strategy" by="strategy" rows=${rows} />
    <${Earned} title="PnL by market" by="shard" rows=${rows} />
    <${Panel} title="Balances" value=${balances} isEmpty=${balances?.length === 0} why="No balances yet." class="w6">
      <div class="scroll" tabindex="0"><table class="books">
        <thead><tr><th>Account</th><th>Asset</th><th class="num">Balance</th><th class="wrap">Confirmed by exchange</th></tr></thead>
        <tbody>${balances?.toSorted((one, other) => one.account - other.account).map(
          (each) => html`<tr key=${each.account + each.asset}><td class="wrap">${accountName(each.account)}</td><td>${each.asset}</td>
            <td class="num">${money(each.balance, each.asset)}${sign(each.difference) !== 0 && html`<div class="down">exchange differs by ${exact(each.difference)}</div>
              ${may('risk') && html`<button class="small" onClick=${() => accept(each.account)}>Accept and resume</button>`}`}</td><td>${each.isConfirmed ? 'yes' : html`<span class="dim">no: only changes are known</span>`}</td></tr>`,
        )}</tbody>
      </table></div>
    <//>
    <${Earned} title="PnL by day (UTC)" by="day" rows=${rows} />
    </div>
    ${!isBalanced && html`<div class="banner" role="status"><b>The trial balance does not sum to 0.</b></div>`}
    <details class="advanced"><summary class="dim">Advanced: the trial balance and the journal, with exact amounts</summary><div class="grid">
    <${Panel} title="Trial balance" value=${ledger} class="w12" isEmpty=${ledger?.accounts.length === 0} why="No postings yet."
      actions=${ledger && html`<span class="state ${isBalanced ? 'good' : 'bad'}">${isBalanced ? 'Balanced: every asset sums to 0' : 'NOT BALANCED'}</span>`}>
      <div class="scroll tall" tabindex="0"><table class="books trial">
        <thead><tr><th>Ledger account</th><th>Owner</th><th>Asset</th><th class="num">Debit</th><th class="num">Credit</th></tr></thead>
        <tbody>${ledger?.accounts
          .filter((each) => sign(each.balance) !== 0)
          .map(
            (each) => html`<tr key=${each.kind + each.owner + each.asset}>
              <td class="wrap" title=${each.meaning}>${each.kind.toLowerCase()} <small class="wide">${each.meaning}</small></td><td class="wrap">${nameOf(each.owner)}</td><td>${each.asset}</td>
              <td class="num" data-label="Debit">${sign(each.balance) > 0 ? exact(each.balance) : ''}</td>
              <td class="num" data-label="Credit">${sign(each.balance) < 0 ? exact(each.balance.slice(1)) : ''}</td></tr>`,
          )}</tbody>
      </table></div>
    <//>
    <${Panel} title="Journal" value=${cell.told.has('journal') || undefined} isEmpty=${cell.events.journal.length === 0} why="No postings yet." class="w12">
      <div class="scroll tall" tabindex="0"><table>
        <thead><tr><th>Time</th><th>Reference</th><th>Postings (debits are positive)</th></tr></thead>
        <tbody>${cell.events.journal.slice(0, 50).map(
          (each) => html`<tr key=${each.account + each.reason + each.reference}><td class="dim">${clock(each.time)}</td>
            <td>${words(each.reason)} ${each.reference}</td>
            <td class="wrap">${each.postings.map((posting) => `${posting.kind.toLowerCase()} ${nameOf(posting.owner)} ${exact(posting.amount)} ${posting.asset}`).join(' · ')}</td></tr>`,
        )}</tbody>
      </table></div>
    <//>
  </div></details>`;
}
