// @ts-check
import { amount } from '../format.js';
import { html } from '../lib.js';
import { Fetched, Panel, Profit, State, Use } from '../parts.js';

export const channels = {};

/** @param {Api<'CellOverview'>} each */
function status({ summary, budget, lagMillis }) {
  if ((lagMillis ?? 0) > 5000) {
    return html`<${State} state="HALTED" text="No data" />`;
  }
  const state = summary.trading === 'ACTIVE' && budget.isExpired ? 'REDUCING' : summary.trading;
  return html`<${State} state=${state} text=${{ ACTIVE: 'Trading', REDUCING: budget.isExpired ? 'Budget expired' : 'Reduce-only', HALTED: 'Halted' }[state]} />`;
}

/** @param {{cells: Api<'CellOverview'>[] | undefined}} props */
function Cells({ cells }) {
  return html`<${Panel} title="Cells" value=${cells} class="w12">
    <div class="scroll" tabindex="0"><table><thead><tr><th>Cell</th><th>State</th><th>Accounts</th><th class="num">Open orders</th><th class="num">PnL today</th></tr></thead>
      <tbody>${cells?.map((each) => html`<tr key=${each.name}>
        <td><a href="/?cell=${encodeURIComponent(each.name)}#overview">${each.name}</a></td><td>${status(each)}</td>
        <td>${each.summary.gateways.map((lease) => lease.account).join(', ')}</td><td class="num">${each.summary.openOrders}</td>
        <td class="num">${each.summary.profit.map((profit) => html`<span key=${profit.asset}> <${Profit} value=${profit.today} /> <small>${profit.asset}</small></span>`)}</td>
      </tr>`)}</tbody></table></div>
  <//>`;
}

/** @param {{cells: Api<'CellOverview'>[] | undefined}} props */
function Budgets({ cells }) {
  const rows = cells?.flatMap(({ name, budget }) => budget.lines.map((line) => ({ ...line, cell: name })));
  const sorted = rows?.toSorted((one, other) => `${one.kind} ${one.name}`.localeCompare(`${other.kind} ${other.name}`));
  return html`<${Panel} title="Firm-wide limits" value=${rows} isEmpty=${rows?.length === 0} why="No risk service has granted a budget." class="w12">
    <div class="scroll" tabindex="0"><table><thead><tr><th>Limit</th><th class="num">Firm</th><th>Cell</th><th class="num">Budget</th><th class="num">Used</th><th>Utilisation</th><th class="num">Unmanaged</th></tr></thead>
      <tbody>${sorted?.map((row) => html`<tr key="${row.kind} ${row.name} ${row.cell}">
        <td>${row.kind === 'DAILY_LOSS' ? 'Daily loss' : row.name}</td><td class="num">${amount(row.limit)}</td><td>${row.cell}</td>
        <td class="num">${amount(row.share)}</td><td class="num">${row.used ? amount(row.used) : 'unknown'}</td>
        <td>${row.used && html`<${Use} used=${row.used} of=${row.share} />`}</td><td class="num">${amount(row.unmanaged)}</td>
      </tr>`)}</tbody></table></div>
    <p class="dim">Exposure is gross, and includes open orders. Unmanaged is what the venues hold beyond the cell's positions.</p>
  <//>`;
}

export function Page() {
  const show = (/** @type {Api<'CellOverview'>[] | undefined} */ cells) => html`<div class="grid"><${Cells} cells=${cells} /><${Budgets} cells=${cells} /></div>`;
  return html`<${Fetched} path="/v1/cells" every=${1000} show=${show} />`;
}
