// @ts-check
// Trading actions that several pages offer, with their confirmations.
import { confirmed } from './dialogs.js';
import { exact, scopeName, sign, sourceOf } from './format.js';
import { call, cell, command, contractOf, explain, inCoins, note } from './live.js';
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

/** A touch screen has no resting pointer that holds the rows still, so there the order is confirmed first. @param {Api<'Order'>} order */
export async function cancelOrder(order) {
  const text = `${order.side.toLowerCase()} ${inCoins(order.quantity, order.shard)} on ${scopeName(order.shard)}`;
  if (!matchMedia('(hover: none) and (pointer: coarse)').matches || (await confirmed(`Cancel order ${order.id}?`, `The order is to ${text}.`, 'Cancel order'))) {
    await command(`Cancel order ${order.id}`, 'DELETE', `/v1/orders/${order.id}`, undefined, () => `Cancellation of order ${order.id} requested`);
  }
}

/** Closes a position with reduce-only market orders. @param {Api<'Position'>} position */
export async function closePosition(position) {
  const name = scopeName(position.shard);
  const { data, problem } = await call('GET', `/v1/closing-orders/${encodeURIComponent(position.shard)}`);
  const orders = data?.data ?? [];
  if (orders.length === 0) {
    note('bad', `Cannot close ${name}`, problem ? explain(problem) : 'The position is smaller than the quantity step.');
    return;
  }
  const text = `${orders.length === 1 ? 'A reduce-only market order' : `${orders.length} reduce-only market orders`} will ${orders[0].side.toLowerCase()}
    ${orders.map(({ quantity }) => inCoins(quantity, position.shard)).join(' + ')}${contractOf(position.shard) ? '' : ` ${position.quantityAsset}`}. Strategies that run on this market can open a new position.`;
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

/** @param {Api<'OpenTrade'>} trade */
const describe = (trade) => `${sourceOf(trade.strategy)}: ${sign(trade.quantity) > 0 ? 'long' : 'short'} ${exact(trade.coins.replace('-', ''))} ${trade.coin}
  from ${exact(trade.entryPrice)}${trade.price ? `, now ${exact(trade.price)}` : ''}.`;

/** @param {Api<'OpenTrade'>} trade */
export async function closeTrade(trade) {
  const { shard, owner } = trade;
  const name = scopeName(shard);
  /** @type {import('./dialogs.js').Field} */
  const field = { label: `Quantity in ${trade.coin}, or a percentage`, value: '100%', presets: [['25%', '25%'], ['Half', '50%'], ['75%', '75%'], ['All', '100%']] };
  const text = `${describe(trade)} Any rest keeps its stop and target.${trade.strategy === 'by hand' ? '' : ' A running strategy can enter again.'}`;
  if (await confirmed(`Close ${name}?`, text, 'Close at market', field)) {
    const typed = field.value.trim();
    const quantity = trade.coin !== trade.quantityAsset && /^[\d.]+$/.test(typed) ? `${typed} ${trade.coin}` : typed;
    await closeOrForce(name, (force) => command(`Close ${name}`, 'POST', '/v1/trade-closes', { shard, owner, quantity, force }, () => `Closing ${quantity} of ${name} at market`));
  }
}

/** @param {Api<'OpenTrade'>} trade */
export async function setStop(trade) {
  const { shard, owner } = trade;
  const step = (await call('GET', '/v1/instruments')).data?.data.find((each) => each.id === trade.instrument)?.priceStep;
  const away = (/** @type {number} */ percent) =>
    (Math.round((Number(trade.price) * (1 - (sign(trade.quantity) * percent) / 100)) / Number(step)) * Number(step)).toFixed(decimals(step));
  /** @type {import('./dialogs.js').Field} */
  const field = { label: 'Stop price', value: trade.stop ?? '', presets: step && trade.price ? [1, 2, 5].map((percent) => [`${percent}% away`, away(percent)]) : [] };
  const text = `${describe(trade)} The stop covers the whole trade.${trade.strategy === 'by hand' ? '' : ' A running strategy can move its own stop again.'}`;
  if (await confirmed(`Stop for ${scopeName(shard)}`, text, 'Save stop', field)) {
    const price = field.value.trim();
    await command('Set stop', 'PUT', '/v1/trade-stops', { shard, owner, price }, () => `Stop set to ${exact(price)}`);
  }
}
