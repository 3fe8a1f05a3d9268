// @ts-check
import { closePosition } from '../actions.js';
import { amount, exact, sign } from '../format.js';
import { html } from '../lib.js';
import { cell, inCoins, isOld, may } from '../live.js';
import { nameOf } from '../names.js';
import { decimals, Estimate, Profit } from '../parts.js';

/** An average has more decimals than a quote. @param {string | undefined} price @param {number} instrument */
const toTick = (price, instrument) => amount(price, decimals(cell.figures.summary?.data.quotes.find((each) => each.instrument === instrument)?.bid ?? price));

/** @param {Api<'PositionOwner'>} owner */
const stopText = ({ stop, stopState }) => (stopState === 'NONE' ? html`<b class="no-stop">No stop</b>` : `stop ${stop ? exact(stop) : ''} ${isOld() ? 'unknown' : stopState.toLowerCase().replace('_', ' ')}`);

/** @param {Api<'PositionOwner'>} owner @param {string} shard */
function backstopText({ backstop, backstopQuantity, backstopState }, shard) {
  if (backstopState === 'NONE') return '';
  if (!backstop) return `, backstop ${backstopState.toLowerCase()}`;
  return `, backstop ${exact(backstop)}${backstopState === 'PARTIAL' ? ` for only ${inCoins(backstopQuantity, shard)}` : ''}`;
}

/** @param {{positions: Api<'Position'>[]}} props */
export function Positions({ positions }) {
  return html`<div class="scroll" tabindex="0"><table>
    <thead><tr><th>Market</th><th class="num">Position</th>
      <th class="num wide">Entry price</th><th class="wide">Owner and stop</th><th class="num">Unrealised<span class="wide"> PnL</span></th><th class="num wide">Total PnL</th><td></td></tr></thead>
    <tbody>${positions.map((each) => html`<tr key=${each.shard}>
        <td class="wrap">${nameOf(each.shard)}${each.owners.some((one) => one.problem) && html`<div><strong class="state bad">Unprotected</strong></div>`}</td>
        <td class="num" title="${each.quantity} ${each.quantityAsset}">${exact(each.coins)} <small class="wide">${each.coin}</small></td>
        <td class="num wide">${toTick(each.averagePrice, each.instrument)}${each.margin?.liquidationPrice && html`<div class=${each.margin.isStopBeyondLiquidation ? 'down' : 'dim'}
          title=${`${each.margin.mode} margin, leverage ${each.margin.leverage}`}>liquidation ${toTick(each.margin.liquidationPrice, each.instrument)}${each.margin.isStopBeyondLiquidation && ', before the stop'}</div>`}</td>
        <td class="wide wrap">${each.owners.map((one) => html`<div title=${one.problem}><small>${one.owner === 'unassigned' ? 'Manual' : one.owner}${each.owners.length > 1 && ` ${inCoins(one.quantity, each.shard)}`}: ${stopText(one)}${backstopText(one, each.shard)}</small></div>`)}</td>
        <td class="num"><${Profit} value=${each.open} /> <${Estimate} price=${each.estimatedPrice} /></td>
        <td class="num wide"><${Profit} value=${each.profit} />${Object.entries(each.unpricedFees).map(
          ([asset, fee]) => html`<div><small>excludes fees of ${exact(fee)} ${asset}</small></div>`)}</td>
        <td class="num">${may('trade') && html`<button class="small" disabled=${sign(each.quantity) === 0} aria-label="Close position ${nameOf(each.shard)}"
          onClick=${() => closePosition(each)}>Close</button>`}</td>
      </tr>`)}</tbody>
  </table></div>`;
}
