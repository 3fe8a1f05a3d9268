// @ts-check
// Trading actions that several pages offer, with their confirmations.
import { confirmed } from './dialogs.js';
import { exact, scopeName } from './format.js';
import { call, cell, command, explain, note } from './live.js';

export async function haltEverything() {
  const text = 'All open orders are cancelled and new orders are rejected. Positions stay open, and their stops are suspended. Resuming needs the approval of a second user.';
  if (await confirmed(cell.name ? `Halt all trading in all ${cell.names.length} cells?` : 'Halt all trading?', text, 'Halt everything')) {
    await command('Halt trading', 'POST', '/v1/halts', {}, () => 'All trading halted');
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
  const text = `${order.side.toLowerCase()} ${exact(order.quantity)} on ${scopeName(order.shard)}`;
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
    ${orders.map(({ quantity }) => exact(quantity)).join(' + ')} ${position.quantityAsset}. Strategies that run on this market can open a new position.`;
  if (await confirmed(`Close the position in ${name}?`, text, 'Close at market')) {
    const close = (/** @type {boolean} */ force) => command(`Close ${name}`, 'POST', '/v1/closing-orders', { shard: position.shard, force }, () => `Closing ${name} at market`);
    const isStale = (await close(false)).problem?.reason === 'STALE_BOOK';
    if (isStale && (await confirmed(`Close ${name} without current prices?`, 'The market data is stale, so the price of the fill is unknown.', 'Close anyway'))) {
      await close(true);
    }
  }
}
