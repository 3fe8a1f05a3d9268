// @ts-check
import { cancelAll, cancelOrder, confirmUnprotected } from '../actions.js';
import { clock, exact, percent, sourceOf, words } from '../format.js';
import { html } from '../lib.js';
import { cell, changed, command, contractOf, hasEnded, inCoins, isBackstop, may } from '../live.js';
import { nameOf, withNames } from '../names.js';
import { Editable, Panel, Side, Since, State } from '../parts.js';
import { Steady } from '../steady.js';
import { TYPES } from './order-form.js';

export const channels = { orders: 0, decisions: 0 };

/** More rows would make the page slow to respond. */
const MAX_ROWS = 200;
const MAX_ENDED = 20;

/** The filter text, and the order whose details are shown. */
const view = { filter: '', open: 0 };

/** @param {Api<'Order'>} order */
const matches = (order) =>
  `${order.id} ${order.shard} ${nameOf(order.shard)} ${order.strategy} ${sourceOf(order.strategy)} ${order.side} ${order.type} ${order.state}`.toLowerCase().includes(view.filter.toLowerCase());

/** @param {{order: Api<'Order'>}} props */
function Amend({ order }) {
  const field = (/** @type {'trigger' | 'price' | 'quantity'} */ name, /** @type {string} */ label) => html`<span class="row">${label}
    <${Editable} id="${name}/${order.id}" label=${label} value=${order[name]} unit="" mayEdit=${true} onSave=${async (/** @type {string} */ value) =>
      name === 'quantity' && (await confirmUnprotected(order, Number.parseFloat(value) || Infinity)) === false ? {} : command(`Amend order ${order.id}`, 'PATCH', `/v1/orders/${order.id}`, { [name]: value }, () => `Order ${order.id} amended: ${label.toLowerCase()} ${exact(value)}`)} /></span>`;
  const awaitsTrigger = order.trigger && order.state === 'WAITING' && order.type !== 'TRAILING_STOP';
  return html`<div class="amend">${awaitsTrigger && field('trigger', 'Trigger price')}${order.price && field('price', 'Limit price')}${field('quantity', contractOf(order.shard) ? `Total contracts of ${inCoins('1', order.shard)}` : 'Total quantity')}</div>`;
}

/** @param {{order: Api<'Order'>}} props */
function Details({ order }) {
  const terms = [TYPES[order.type]?.name, order.timeInForce, order.algorithm, order.list, order.postOnly && 'post-only', order.reduceOnly && 'reduce-only',
    order.trailingDistance && `trailing by ${order.trailingDistance}`, order.averagePrice && `average price ${exact(order.averagePrice)}`, `placed ${clock(order.opened)}`];
  return html`<tr class="attempts"><td colspan="9">
    <p class="dim">${terms.filter(Boolean).join(' · ')}</p>
    ${isBackstop(order) && html`<p>A backstop follows its stop. To move or cancel it, change that stop.</p>`}
    ${!hasEnded(order) && !isBackstop(order) && may('trade') && html`<${Amend} order=${order} />`}
    ${order.why && html`<p>Reason: ${withNames(order.why)}.</p>`}
    <p><a href="#why/${order.id}">Explain this order</a></p>
    <ol tabindex="0">${order.attempts.toReversed().map(
      (each) => html`<li key=${each.number}>
        <b>Attempt ${each.number}</b><${State} state=${each.state} />
        <span>${inCoins(each.filled, order.shard)} / ${inCoins(each.quantity, order.shard)}${each.price ? ` at ${exact(each.price)}` : ' at market'}</span>
        <span class="dim">placement ${words(each.placeRequest).toLowerCase()}${each.cancelRequest === 'NONE' ? '' : `, cancellation ${words(each.cancelRequest).toLowerCase()}`}</span>
        ${each.venueOrder && html`<span class="dim">Exchange order ID ${each.venueOrder}</span>`}
      </li>`,
    )}</ol>
  </td></tr>`;
}

/** @param {{order: Api<'Order'>, isOneMarket: boolean, mayCancel: boolean}} props */
function Row({ order, isOneMarket, mayCancel }) {
  const isOpen = view.open === order.id;
  const toggle = () => {
    view.open = isOpen ? 0 : order.id;
    changed();
  };
  return html`<tr class=${isOpen ? 'chosen' : ''}>
      <td class="id"><button class="more" aria-expanded=${isOpen} onClick=${toggle}>${order.id}</button></td>
      ${!isOneMarket && html`<td class="market">${nameOf(order.shard)}</td>`}
      <td class="side"><${Side} side=${order.side} /> <span class="dim">${isBackstop(order) ? 'Backstop' : TYPES[order.type]?.name}</span></td>
      <td class="num price">${order.price ? exact(order.price) : 'market'}${order.trigger && html`<small>trigger ${exact(order.trigger)}</small>`}</td>
      <td class="num filled"><i style=${{ width: `${percent(order.filled, order.quantity)}%` }}></i><span>${inCoins(order.filled, order.shard)} / ${inCoins(order.quantity, order.shard)}</span></td>
      <td class="status"><${State} state=${order.state} /></td>
      ${!isOneMarket && html`<td class="wide dim">${sourceOf(order.strategy)}</td><td class="num wide dim"><${Since} since=${order.opened} /></td>`}
      <td class="num action">${mayCancel && !isBackstop(order) && html`<button class="small" disabled=${hasEnded(order)} onClick=${() => cancelOrder(order)}>Cancel</button>`}</td>
    </tr>
    ${isOpen && html`<${Details} order=${order} />`}`;
}

/** @param {{orders: Api<'Order'>[], isOneMarket?: boolean, mayCancel?: boolean}} props */
export function OrderTable({ orders, isOneMarket = false, mayCancel = false }) {
  return html`<div class="scroll" tabindex="0"><table class="orders">
    <thead><tr><th>Order</th>${!isOneMarket && html`<th>Market</th>`}<th>Side and type</th><th class="num">Price</th><th class="num">Filled / quantity</th>
      <th>Status</th>${!isOneMarket && html`<th>Source</th><th class="num">Age</th>`}<td></td></tr></thead>
    <tbody>${orders.map((order) => html`<${Row} key=${order.id} order=${order} isOneMarket=${isOneMarket} mayCancel=${mayCancel} />`)}</tbody>
  </table></div>`;
}

/** @param {{orders: Api<'Order'>[], filter: string, why: string, isOneMarket?: boolean, mayCancel?: boolean}} props a live list of orders */
export function OrderList({ orders, filter, why, isOneMarket = false, mayCancel = may('trade') }) {
  const show = (/** @type {Api<'Order'>[]} */ rows) => (rows.length === 0 ? html`<p class="empty">${why}</p>`
    : html`<${OrderTable} orders=${rows} isOneMarket=${isOneMarket} mayCancel=${mayCancel} />`);
  return html`<${Steady} rows=${orders.slice(0, MAX_ROWS)} filter=${filter} current=${(/** @type {Api<'Order'>} */ order) => cell.orders.get(order.id)} show=${show} />
    ${orders.length > MAX_ROWS && html`<p class="dim">Showing the newest ${MAX_ROWS} of ${orders.length}. Use the filter on the Orders page to find the others.</p>`}`;
}

/** @param {Api<'Order'>} order */
const isInDoubt = (order) => Number(order.state === 'IN_DOUBT');

export function Page() {
  const all = [...cell.orders.values()].filter(matches);
  const open = all.filter((order) => !hasEnded(order)).toSorted((a, b) => isInDoubt(b) - isInDoubt(a) || b.id - a.id);
  const ended = all.filter(hasEnded).slice(-MAX_ENDED).toSorted((a, b) => b.id - a.id);
  const backstops = open.filter(isBackstop).length;
  const isLoaded = cell.told.has('orders') || undefined;
  const filter = html`<input type="search" id="filter" name="filter" placeholder="Filter ( / )" aria-label="filter" value=${view.filter}
    onInput=${(/** @type {FieldEvent} */ event) => {
      view.filter = event.target.value;
      changed();
    }} />`;
  return html`<div class="grid">
    <${Panel} title="Open orders" value=${isLoaded} class=${open.some(isInDoubt) ? 'alarm' : ''}
      actions=${html`${filter}${may('trade') && html`<button class="small danger" onClick=${cancelAll}>Cancel all</button>`}`}>
      <${OrderList} orders=${open} filter=${view.filter} why=${view.filter ? `No open order matches "${view.filter}".` : 'No open orders.'} />
      ${backstops > 0 && html`<p class="dim">${open.length - backstops} open ${open.length - backstops === 1 ? 'order' : 'orders'}, and ${backstops} ${backstops === 1 ? 'backstop' : 'backstops'} at the exchange.</p>`}
      ${open.some(isInDoubt) && html`<p class="down">An order in doubt may have reached the exchange. It is not sent again; the gateway is querying its status.</p>`}
    <//>
    <${Panel} title="Order history" value=${isLoaded} actions=${html`<a href="#history">Full history and CSV export</a>`}>
      <${OrderList} orders=${ended} filter=${view.filter} mayCancel=${false} why="No recent orders." />
    <//>
    <${Panel} title="Rejected by risk checks" value=${cell.told.has('decisions') || undefined} isEmpty=${cell.events.decisions.length === 0} why="No rejections.">
      <ol class="happened">${cell.events.decisions.slice(0, 20).map(
        (each) => html`<li><time>${clock(each.time)}</time><span><b>${sourceOf(each.strategy)}</b>${' '}
          ${each.side.toLowerCase()} ${inCoins(each.quantity, each.shard)} on ${nameOf(each.shard)}: ${withNames(each.why)}</span></li>`,
      )}</ol>
    <//>
  </div>`;
}
