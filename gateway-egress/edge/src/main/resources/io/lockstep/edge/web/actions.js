// @ts-check
// Trading actions that several pages offer, with their confirmations.
import { confirmed } from './dialogs.js';
import { amount, exact, sign, signed, sourceOf } from './format.js';
import { call, cell, command, contractOf, explain, hasEnded, inCoins, isBackstop, note } from './live.js';
import { nameOf } from './names.js';
import { decimals } from './parts.js';

export async function haltEverything() {
  const text = 'All open orders are cancelled and new orders are rejected. Positions stay open, and their STOPS ARE SUSPENDED. To stop only entries, use Halt on the Risk page.';
  if (await confirmed(cell.name ? `Kill all trading in all ${cell.names.length} cells?` : 'Kill all trading?', text, 'Kill and suspend stops')) {
    await command('Kill switch', 'POST', '/v1/kills', {}, () => 'All trading halted');
  }
}

export async function cancelAll() {
  const text = 'This cancels the open orders in all markets, including those that the filter hides. The stops and take-profits of open positions stay. Running strategies will place new orders.';
  if (await confirmed('Cancel all open orders?', text, 'Cancel all orders')) {
    const { problem } = await command('Cancel all orders', 'POST', '/v1/cancellations', { keepExits: true }, () => 'Cancellation of all open orders requested, except exits');
    const olderBuild = 'A member runs an older build, which cannot keep exits. Open positions will be unprotected until you set their stops again.';
    if (problem?.reason === 'LEVEL_UNKNOWN' && (await confirmed('Cancel the stops too?', olderBuild, 'Cancel orders and stops'))) {
      await command('Cancel all orders', 'POST', '/v1/cancellations', {}, () => 'Cancellation of all open orders requested');
    }
  }
}

/** @param {Api<'Order'>} order */
const isStop = (order) => (order.role ? order.role === 'STOP' : /STOP/.test(order.type) && !isBackstop(order));

/**
 * Asks first if a change of a stop leaves a part of its position without one.
 * @param {Api<'Order'>} order
 * @param {number} quantity of the order after the change
 * @returns {Promise<boolean | undefined>} undefined if nothing was asked
 */
export async function confirmUnprotected(order, quantity) {
  const position = cell.figures.summary?.data.positions.find((each) => each.shard === order.shard);
  const owner = position?.owners.find((each) => (order.owner ?? each.owner) === each.owner && sign(each.quantity) === (order.side === 'SELL' ? 1 : -1));
  if (!position || !owner || !isStop(order) || quantity >= Number(order.quantity)) {
    return undefined;
  }
  const covered = [...cell.orders.values()]
    .filter((each) => isStop(each) && !hasEnded(each) && each.shard === order.shard && each.owner === order.owner && each.side === order.side)
    .reduce((all, each) => all + Math.max(0, (each.id === order.id ? quantity : Number(each.quantity)) - Number(each.filled)), 0);
  const rest = (Math.abs(Number(owner.quantity)) - covered).toFixed(decimals(owner.quantity));
  if (sign(rest) <= 0) {
    return undefined;
  }
  const text = `This leaves ${inCoins(rest, order.shard)}${contractOf(order.shard) ? '' : ` ${position.coin}`} on ${nameOf(order.shard)} without a stop${
    owner.backstop ? ', and without its backstop at the exchange' : ''}. The loss then has no limit.${owner.owner === 'unassigned' ? '' : ` ${owner.owner} may not set the stop again.`}`;
  return confirmed('Leave the position unprotected?', text, quantity === 0 ? 'Remove stop' : 'Reduce stop');
}

/** A touch screen has no resting pointer that holds the rows still, so there every order is confirmed first. @param {Api<'Order'>} order */
export async function cancelOrder(order) {
  const text = `The order is to ${order.side.toLowerCase()} ${inCoins(order.quantity, order.shard)} on ${nameOf(order.shard)}.`;
  const isConfirmed = (await confirmUnprotected(order, 0))
    ?? (!matchMedia('(hover: none) and (pointer: coarse)').matches || (await confirmed(`Cancel order ${order.id}?`, text, 'Cancel order')));
  if (isConfirmed) {
    await command(`Cancel order ${order.id}`, 'DELETE', `/v1/orders/${order.id}`, undefined, () => `Cancellation of order ${order.id} requested`);
  }
}

/** Closes a position with reduce-only market orders. @param {Api<'Position'>} position */
export async function closePosition(position) {
  const name = nameOf(position.shard);
  const { data, problem } = await call('GET', `/v1/closing-orders/${encodeURIComponent(position.shard)}`);
  const orders = data?.data ?? [];
  if (orders.length === 0) {
    note('bad', `Cannot close ${name}`, problem ? explain(problem) : 'The position is smaller than the quantity step.');
    return;
  }
  const isLeg = cell.figures.trades?.data.open.some((each) => each.shard === position.shard && each.hedgedTrade);
  const text = `${orders.length === 1 ? 'A reduce-only market order' : `${orders.length} reduce-only market orders`} will ${orders[0].side.toLowerCase()}
    ${orders.map(({ quantity }) => inCoins(quantity, position.shard)).join(' + ')}${contractOf(position.shard) ? '' : ` ${position.quantityAsset}`}.${isLeg ? ' The other leg of its hedged position is closed too.' : ''} Strategies that run on this market can open a new position.`;
  if (await confirmed(`Close the position in ${name}?`, text, 'Close at market')) {
    await closeOrForce(name, (force) => command(`Close ${name}`, 'POST', '/v1/closing-orders', { shard: position.shard, force }, () => `Closing ${name} at market`));
  }
}

/** @param {string} name @param {(force: boolean) => Promise<{problem?: Problem}>} close */
async function closeOrForce(name, close) {
  const isStale = (await close(false)).problem?.reason === 'STALE_BOOK';
  if (isStale && (await confirmed(`Close ${name} without current prices?`, 'The market data is stale, so the price of the fill is unknown.', 'Close anyway'))) {
    await close(true);
  }
}

/** @param {Api<'OpenTrade'> | Api<'ClosedTrade'>} leg */
export const legText = (leg) => `${sign(leg.quantity) > 0 ? 'long' : 'short'} ${exact(leg.coins.replace('-', ''))} ${leg.coin} on ${nameOf(leg.shard)}`;

/** @param {Api<'OpenTrade'>} trade */
const describe = (trade) => `${sourceOf(trade.strategy)}: ${sign(trade.quantity) > 0 ? 'long' : 'short'} ${exact(trade.coins.replace('-', ''))} ${trade.coin}
  from ${exact(trade.entryPrice)}${trade.price ? `, now ${amount(trade.price, decimals(trade.entryPrice))}` : ''}.`;

/** @param {Api<'OpenTrade'>[]} legs one trade, or the legs of a hedged one. Closing the first leg closes the other too */
export async function closeTrade(...legs) {
  const [trade] = legs;
  const { shard, owner } = trade;
  const name = legs.length > 1 ? `the hedged ${trade.coin} position` : nameOf(shard);
  /** @type {import('./dialogs.js').Field} */
  const field = { label: `Quantity in ${trade.coin}, or a percentage`, value: '100%', presets: [['25%', '25%'], ['Half', '50%'], ['75%', '75%'], ['All', '100%']] };
  const held = legs.length > 1 ? `This closes both legs: ${legs.map(legText).join(', and ')}.` : describe(trade);
  const text = `${held} Any rest keeps its stop and target.${trade.strategy === 'by hand' ? '' : ' A running strategy can enter again.'}`;
  if (await confirmed(`Close ${name}?`, text, 'Close at market', field)) {
    const typed = field.value.trim();
    const quantity = trade.coin !== trade.quantityAsset && /^[\d.]+$/.test(typed) ? `${typed} ${trade.coin}` : typed;
    await closeOrForce(name, (force) => command(`Close ${name}`, 'POST', '/v1/trade-closes', { shard, owner, quantity, force }, () => `Closing ${quantity} of ${name} at market`));
  }
}

/** The distance of a typed stop, and the result if it fills. @param {Api<'OpenTrade'>} trade @param {string} typed */
function previewStop(trade, typed) {
  const [stop, price, entry] = [typed, trade.price ?? trade.entryPrice, trade.entryPrice].map(Number);
  if (!(stop > 0)) {
    return 'Enter a price to see its distance and loss.';
  }
  const side = sign(trade.quantity);
  const distance = `${amount((Math.abs(stop / price - 1) * 100).toFixed(2))}% ${stop < price ? 'below' : 'above'} the price`;
  if (side * (price - stop) <= 0) {
    return `${distance}, which has already passed it.`;
  }
  const isInverse = trade.coin === 'USD';
  const result = side * Number(trade.entryValue) * (isInverse ? 1 - entry / stop : stop / entry - 1);
  return `${distance}. If stopped${trade.isHedged ? ', both legs close, and this leg makes' : ':'} ${signed(result.toFixed(8))} ${trade.asset} before fees.`;
}

/** @param {Api<'OpenTrade'>} trade */
export async function setStop(trade) {
  const { shard, owner } = trade;
  const step = (await call('GET', '/v1/instruments')).data?.data.find((each) => each.id === trade.instrument)?.priceStep;
  const away = (/** @type {number} */ percent) =>
    (Math.round((Number(trade.price) * (1 - (sign(trade.quantity) * percent) / 100)) / Number(step)) * Number(step)).toFixed(decimals(step));
  /** @type {import('./dialogs.js').Field} */
  const field = { label: 'Stop price', value: trade.stop ?? '', presets: step && trade.price ? [1, 2, 5].map((percent) => [`${percent}% away`, away(percent)]) : [],
    preview: (typed) => previewStop(trade, typed) };
  const text = `${describe(trade)} The stop covers the whole trade.${trade.strategy === 'by hand' ? '' : ' A running strategy can move its own stop again.'}`;
  if (await confirmed(`Stop for ${nameOf(shard)}`, text, 'Save stop', field)) {
    const price = field.value.trim();
    await command('Set stop', 'PUT', '/v1/trade-stops', { shard, owner, price }, () => `Stop set to ${exact(price)}`);
  }
}
