// @ts-check
import { amount, exact, scopeName, sign } from '../format.js';
import { html } from '../lib.js';
import { cell } from '../live.js';
import { Estimate, Panel, Profit, State } from '../parts.js';

/** @type {Record<Api<'HedgeProblemKind'>, string>} */
const PROBLEMS = { UNHEDGED: 'Unhedged', EXIT_BLOCKED: 'Exit blocked', PAUSED: 'Paused', BLOCKED: 'Blocked' };

/** @param {string | undefined} ratio @param {number} digits */
const percentage = (ratio, digits) => (ratio === undefined ? '–' : `${amount((Number(ratio) * 100).toFixed(digits), digits)}%`);

/** @param {string} quantity @param {string} coin */
const coins = (quantity, coin) => `${sign(quantity) > 0 ? '+' : ''}${exact(quantity)} ${coin}`;

/** @param {Api<'HedgeFiguresLeg'>} leg */
const rate = (leg) => (leg.fundingRate === undefined ? '–' : `${percentage(leg.fundingRate, 4)} / ${Number((Number(leg.fundingIntervalSeconds) / 3600).toFixed(2))} h`);

export function NetPositions() {
  const net = cell.figures['net-positions']?.data ?? [];
  return net.length > 0 && html`<p><span class="dim">Net by coin:</span> ${net.map((each) => coins(each.coins, each.coin)).join(', ')}</p>`;
}

/** @param {{hedge: Api<'HedgeFigures'>}} props */
function Row({ hedge }) {
  const { coin, problem } = hedge;
  /** @param {(leg: Api<'HedgeFiguresLeg'>) => unknown} show */
  const legs = (show) => [hedge.first, hedge.second].map((leg) => html`<div>${show(leg)}</div>`);
  return html`<tr>
    <td>${hedge.owner}${problem && html`<div><${State} state=${problem.kind === 'UNHEDGED' ? 'HALTED' : 'REDUCING'} text=${PROBLEMS[problem.kind]} /></div>`}
      ${hedge.cooldownSeconds !== undefined && html`<div class="dim">waits ${exact(hedge.cooldownSeconds)} s for its cooldown</div>`}
      ${[hedge.first, hedge.second].map((leg) => leg.passedBackstopPrice !== undefined && html`<div>Probably unhedged: the estimated price of ${scopeName(leg.shard)} has passed its backstop at ${exact(leg.passedBackstopPrice)}</div>`)}</td>
    <td class="wide">${legs((leg) => scopeName(leg.shard))}</td>
    <td class="num">${legs((leg) => html`${coins(leg.coins, coin)} <${Estimate} price=${leg.estimatedPrice} />`)}</td>
    <td class="num">${coins(hedge.imbalance, coin)}<div class="dim">${hedge.target === undefined ? 'hedges fills' : `target ${exact(hedge.target)}`}</div></td>
    <td class="num wide">${percentage(hedge.basis, 3)}</td>
    <td class="num wide">${legs(rate)}</td>
    <td class="num wide">${legs((leg) => html`<${Profit} value=${leg.funding} /> <small>${leg.asset}</small>`)}</td>
    <td class="num wide">${legs((leg) => percentage(leg.liquidationDistance, 1))}</td>
    <td class="num wide">${amount(hedge.unhedgedSeconds)} s<div class="dim">longest ${amount(hedge.longestUnhedgedSeconds)} s</div></td>
    <td class="num wide">${amount(hedge.slippage)} <small>${hedge.second.asset}</small><div class="dim">of ${amount(hedge.hedgedValue)}</div></td>
  </tr>`;
}

/** @param {{owner?: string}} props */
export function Hedges({ owner }) {
  const hedges = cell.figures.hedges?.data.filter((each) => !owner || each.owner === owner) ?? [];
  return hedges.length > 0 && html`<${Panel} title="Hedged positions" value=${hedges}><div class="scroll" tabindex="0"><table>
    <thead><tr><th>Strategy</th><th class="wide">Legs</th><th class="num">Position</th><th class="num">Imbalance</th>
      ${['Basis', 'Funding rate', 'Earned', 'To liquidation', 'Unhedged', 'Slippage'].map((name) => html`<th class="num wide">${name}</th>`)}</tr></thead>
    <tbody>${hedges.map((each) => html`<${Row} key=${each.owner + each.first.shard} hedge=${each} />`)}</tbody>
  </table></div><//>`;
}
