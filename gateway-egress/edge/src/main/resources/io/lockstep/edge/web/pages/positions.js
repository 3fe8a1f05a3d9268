// @ts-check
import { closePosition } from '../actions.js';
import { exact, label, marketOf, percent, sign } from '../format.js';
import { html } from '../lib.js';
import { inCoins, isOld, limitUse, may } from '../live.js';
import { Estimate, Profit, Use } from '../parts.js';
import { isUnlimited } from '../units.js';

/** @param {Api<'LimitUsage'>} limit */
const usedPercent = ({ used = '0', value }) => percent(used, value);

/** The limit on a shard's position that is nearest to being reached. @param {Api<'LimitUsage'>[]} limits @param {string} shard */
export const tightestLimit = (limits, shard) => limits
  .filter((each) => each.shard === shard && /^(MAX_POSITION|\w+_EXPOSURE|FUNDS)_/.test(each.limit) && !isUnlimited(each.value))
  .toSorted((one, other) => usedPercent(other) - usedPercent(one)).at(0);

/** @param {Api<'PositionOwner'>} owner */
const stopText = ({ stop, stopState }) => (stopState === 'NONE' ? html`<b class="no-stop">No stop</b>` : `stop ${stop ? exact(stop) : ''} ${isOld() ? 'unknown' : stopState.toLowerCase().replace('_', ' ')}`);

/** @param {Api<'PositionOwner'>} owner @param {string} shard */
function backstopText({ backstop, backstopQuantity, backstopState }, shard) {
  if (backstopState === 'NONE') return '';
  if (!backstop) return `, backstop ${backstopState.toLowerCase()}`;
  return `, backstop ${exact(backstop)}${backstopState === 'PARTIAL' ? ` for only ${inCoins(backstopQuantity, shard)}` : ''}`;
}

/** @param {{positions: Api<'Position'>[], limits?: Api<'LimitUsage'>[]}} props with limits, the table shows how much of each position limit is used */
export function Positions({ positions, limits }) {
  return html`<div class="scroll" tabindex="0"><table>
    <thead><tr><th>Market</th><th class="wide">Account</th><th class="num">Position</th>${limits && html`<th class="wide">Limit used</th>`}
      <th class="num wide">Entry price</th><th class="wide">Owner and stop</th><th class="num">Unrealised<span class="wide"> PnL</span></th><th class="num wide">Total PnL</th><td></td></tr></thead>
    <tbody>${positions.map((each) => {
      const limit = tightestLimit(limits ?? [], each.shard);
      return html`<tr key=${each.shard}>
        <td class="wrap">${marketOf(each.shard)}${each.owners.some((one) => one.problem) && html`<div><strong class="state bad">Unprotected</strong></div>`}</td><td class="wide">${each.account}</td>
        <td class="num" title="${each.quantity} ${each.quantityAsset}">${exact(each.coins)} <small class="wide">${each.coin}</small></td>
        ${limits && html`<td class="wide">${limit?.used ? html`<${Use} used=${limit.used} of=${limit.value} text="${label(limit.limit)}: ${limitUse(limit)}, including open orders" />
          <div><small>${Math.round(usedPercent(limit))}%</small></div>` : html`<small>${limit ? 'unknown' : 'no limit'}</small>`}</td>`}
        <td class="num wide">${exact(each.averagePrice)}${each.margin?.liquidationPrice && html`<div class=${each.margin.isStopBeyondLiquidation ? 'down' : 'dim'}
          title=${`${each.margin.mode} margin, leverage ${each.margin.leverage}`}>liquidation ${exact(each.margin.liquidationPrice)}${each.margin.isStopBeyondLiquidation && ', before the stop'}</div>`}</td>
        <td class="wide wrap">${each.owners.map((one) => html`<div title=${one.problem}><small>${one.owner === 'unassigned' ? 'Manual' : one.owner}${each.owners.length > 1 && ` ${inCoins(one.quantity, each.shard)}`}: ${stopText(one)}${backstopText(one, each.shard)}</small></div>`)}</td>
        <td class="num"><${Profit} value=${each.open} /> <${Estimate} price=${each.estimatedPrice} /></td>
        <td class="num wide"><${Profit} value=${each.profit} />${Object.entries(each.unpricedFees).map(
          ([asset, fee]) => html`<div><small>excludes fees of ${exact(fee)} ${asset}</small></div>`)}</td>
        <td class="num">${may('trade') && html`<button class="small" disabled=${sign(each.quantity) === 0} aria-label="Close position ${each.shard}"
          onClick=${() => closePosition(each)}>Close</button>`}</td>
      </tr>`;
    })}</tbody>
  </table></div>`;
}
