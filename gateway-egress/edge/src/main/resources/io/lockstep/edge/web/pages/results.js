// @ts-check
import { html } from '../lib.js';
import { cell } from '../live.js';
import { Figure, Panel, Profit } from '../parts.js';

/** @param {string} [strategy] */
const outcomes = (strategy) => (cell.figures.performance?.data.closed ?? []).filter((each) => !strategy || each.strategy === strategy);

/** @param {string} [strategy] */
export const closedCount = (strategy) => outcomes(strategy).reduce((all, each) => all + each.trades, 0);

/** @param {number} wins @param {number} trades */
const rate = (wins, trades) => (trades > 0 ? `${Math.round((100 * wins) / trades)}%` : '–');

/** @param {{strategy?: string}} props without a strategy, of the whole cell */
export function WinRate({ strategy }) {
  const trades = closedCount(strategy);
  const wins = outcomes(strategy).reduce((all, each) => all + each.wins, 0);
  return html`<${Figure} label="Win rate" hint=${trades > 0 ? `${wins} of ${trades} closed` : 'no closed trades'}>${rate(wins, trades)}<//>`;
}

/** @param {{strategy: string, period?: 'total' | 'today'}} props */
export function StrategyPnl({ strategy, period = 'total' }) {
  const rows = (cell.figures.performance?.data.strategies ?? []).filter((row) => row.strategy === strategy);
  return rows.length === 0 ? '–' : rows.map((row) => html`<div key=${row.asset} class="num"><${Profit} value=${row[period]} /> <small>${row.asset}</small></div>`);
}

/** @param {{strategy: string}} props */
export function TagResults({ strategy }) {
  const rows = outcomes(strategy);
  return rows.some((each) => each.tag) && html`<${Panel} title="Results by tag"><div class="scroll tall" tabindex="0"><table>
    <thead><tr><th>Entry tag</th><th class="num">Trades</th><th class="num">Win rate</th><th class="num">Net PnL</th></tr></thead>
    <tbody>${rows.map((each) => html`<tr key=${each.tag + each.asset}><td class="wrap">${each.tag ? html`<span class="tag">${each.tag}</span>` : 'No tag'}</td>
      <td class="num">${each.trades}</td><td class="num">${rate(each.wins, each.trades)}</td><td class="num"><${Profit} value=${each.pnl} /> <small>${each.asset}</small></td></tr>`)}</tbody>
  </table></div><//>`;
}
