// @ts-check
import { PnlChart } from '../curve.js';
import { amount, dateTime, exact, label, money, percent, sign, sourceOf, sum } from '../format.js';
import { html } from '../lib.js';
import { cell, inCell } from '../live.js';
import { Figure, Panel, Profit } from '../parts.js';
import { StatementPanel } from './statement.js';

export const channels = { report: 1000, profit: 1000, ledger: 1000, balances: 1000, members: 1000, strategies: 1000 };

/** @param {number} part @param {number} whole */
const share = (part, whole) => (whole > 0 ? `${Math.round(percent(String(part), String(whole)))} %` : '–');

/** @param {{rows: Api<'DailyPnl'>[], activities: Api<'StatisticsActivity'>[]}} props what each strategy did, and what it came to */
function Strategies({ rows, activities }) {
  return html`<div class="scroll" tabindex="0"><table>
    <thead><tr><th>Strategy</th><th class="num">Total PnL</th><th class="num">Fees</th><th class="num wide">Volume</th><th class="num wide">Orders</th><th class="num wide">Fill rate</th><th class="num">Fills</th><th class="num wide">Maker share</th></tr></thead>
    <tbody>${activities.map((each) => {
      const mine = rows.filter((row) => row.strategy === each.strategy && row.asset === each.asset);
      return html`<tr key=${each.strategy + each.asset}><td>${sourceOf(each.strategy)}</td>
        <td class="num"><b><${Profit} value=${sum(mine.map((row) => row.profit))} /></b> <small>${each.asset}</small></td>
        <td class="num">${amount(sum(mine.map((row) => row.fees)))}</td><td class="num wide">${amount(each.volume)}</td>
        <td class="num wide">${exact(String(each.orders))}</td><td class="num wide">${share(each.filledOrders, each.orders)}</td>
        <td class="num">${exact(String(each.fills))}</td><td class="num wide">${share(each.makerFills, each.fills)}</td></tr>`;
    })}</tbody>
  </table></div>`;
}

/** Checks the ledger's sums, the members' state hashes and the exchanges' balances. */
function Reconciliation() {
  const sums = Object.values(cell.figures.ledger?.data.sums ?? {});
  const members = cell.figures.members?.data ?? [];
  const balances = cell.figures.balances?.data ?? [];
  const checks = [
    ['Ledger balances for every asset', sums.length > 0 && sums.every((each) => sign(each) === 0)],
    ['State hashes of all members agree', members.length > 0 && members.every((each) => (each.hashReportsAgreed ?? 0) > 0 && !each.hashReportsContradicted)],
    ['Balances confirmed by exchange', balances.length > 0 && balances.every((each) => each.isConfirmed)],
  ];
  return html`<ul class="lines">${checks.map(
    ([what, isTrue]) => html`<li key=${what}><span>${what}</span><span class="state ${isTrue ? 'good' : 'care'}">${isTrue ? 'yes' : 'not yet'}</span></li>`,
  )}</ul>`;
}

export function Page() {
  const report = cell.figures.report;
  const rows = cell.figures.profit?.data ?? [];
  const assets = [...new Set(rows.map((row) => row.asset))];
  const of = (/** @type {string} */ asset, /** @type {'profit' | 'closed' | 'open' | 'fees' | 'funding'} */ part) =>
    sum(rows.filter((row) => row.asset === asset).map((row) => row[part]));
  return html`<div class="title"><h2>Report</h2><p>${report && html`From ${dateTime(report.data.since)} to ${dateTime(report.time)}, log position ${exact(report.position)}.`}</p>
      <button class="small" onClick=${() => print()}>Print</button><a href=${inCell('/v1/report')} download="report.json">Download JSON</a></div>
    <dl class="figures">${assets.map((asset) => html`
      <${Figure} label="Total PnL" hint=${asset} class="main">${money(of(asset, 'profit'), asset)}<//>
      <${Figure} label="Realised PnL" hint="before fees">${money(of(asset, 'closed'), asset)}<//>
      <${Figure} label="Unrealised PnL" hint="at the mid price">${money(of(asset, 'open'), asset)}<//>
      <${Figure} label="Fees" hint="paid">${money(of(asset, 'fees'), asset)}<//>
      <${Figure} label="Funding">${money(of(asset, 'funding'), asset)}<//>`)}</dl>
    <div class="grid">
      <${StatementPanel} />
      <${Panel} title="Strategies" value=${report} isEmpty=${report?.data.strategies.length === 0} why="No trades yet." class="w12">
        <${Strategies} rows=${rows} activities=${report?.data.strategies ?? []} /><//>
      ${assets.slice(0, 1).map((asset) => html`<${PnlChart} key=${asset} asset=${asset} />`)}
      <${Panel} title="Reconciliation" class="w4"><${Reconciliation} /><//>
      <${Panel} title="Rejected by risk checks" value=${report} isEmpty=${report?.data.refused.length === 0} why="No rejections." class="w6">
        <ul class="lines">${report?.data.refused.map((each) => html`<li key=${each.reason}><span>${each.why}</span><b class="num">${each.count}</b></li>`)}</ul><//>
      <${Panel} title="Events" value=${report} isEmpty=${report?.data.events.length === 0} why="No events." class="w6">
        <ul class="lines">${report?.data.events.map((each) => html`<li key=${each.type}><span>${label(each.type)}</span><b class="num">${each.count}</b></li>`)}</ul><//>
    </div>`;
}
