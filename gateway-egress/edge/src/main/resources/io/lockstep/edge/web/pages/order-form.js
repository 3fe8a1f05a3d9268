// @ts-check
// Which fields an order ticket has, and the request that they describe.
import { exact } from '../format.js';

/**
 * @typedef {{side: Api<'Side'>, type: Api<'OrderType'>, extra: string, timeInForce: 'GTC' | 'IOC' | 'FOK' | 'GTD', postOnly: boolean, reduceOnly: boolean,
 *   values: Record<string, string>}} Form
 */

/** @type {Record<Api<'OrderType'>, {name: string, fields: string[], extras: string[]}>} */
export const TYPES = {
  LIMIT: { name: 'Limit', fields: ['price'], extras: ['bracket', 'oco', 'iceberg', 'twap'] },
  MARKET: { name: 'Market', fields: [], extras: ['bracket', 'twap'] },
  STOP_MARKET: { name: 'Stop market', fields: ['stop'], extras: ['bracket'] },
  STOP_LIMIT: { name: 'Stop limit', fields: ['stop', 'price'], extras: ['bracket'] },
  TAKE_PROFIT_MARKET: { name: 'Take-profit market', fields: ['takeProfit'], extras: [] },
  TAKE_PROFIT_LIMIT: { name: 'Take-profit limit', fields: ['takeProfit', 'price'], extras: [] },
  TRAILING_STOP: { name: 'Trailing stop', fields: ['trailingDistance'], extras: [] },
};

/** @type {Record<string, {name: string, fields: string[]}>} */
export const EXTRAS = {
  none: { name: 'None', fields: [] },
  bracket: { name: 'Bracket', fields: ['bracketTakeProfit', 'bracketStop'] },
  oco: { name: 'OCO stop', fields: ['ocoStop'] },
  iceberg: { name: 'Iceberg', fields: ['displayQuantity'] },
  twap: { name: 'TWAP', fields: ['twapDuration', 'twapSlices'] },
};

/** @type {Record<string, [string, string]>} label and unit; base and quote stand for the market's assets */
export const FIELDS = {
  quantity: ['Quantity', 'base'],
  price: ['Limit price', 'quote'],
  stop: ['Trigger price', 'quote'],
  takeProfit: ['Trigger price', 'quote'],
  trailingDistance: ['Trailing distance', '%'],
  bracketTakeProfit: ['Take-profit price', 'quote'],
  bracketStop: ['Stop-loss price', 'quote'],
  ocoStop: ['OCO stop price', 'quote'],
  displayQuantity: ['Visible quantity', 'base'],
  twapDuration: ['Duration', 'min'],
  twapSlices: ['Slices', ''],
  expiresAfter: ['Expires after', 'min'],
};

/** @param {Form} form */
export const isPriced = ({ type }) => TYPES[type].fields.includes('price');

/** @param {Form} form @returns {string[]} the fields that are shown, all of which are required */
export function fieldsOf(form) {
  const expiry = isPriced(form) && form.timeInForce === 'GTD' ? ['expiresAfter'] : [];
  return ['quantity', ...TYPES[form.type].fields, ...EXTRAS[form.extra].fields, ...expiry];
}

/** @param {Form} form */
export const isComplete = (form) => fieldsOf(form).every((name) => form.values[name]?.trim());

/** A plain number gets the unit that its field shows. @param {string} name @param {string} text */
function withUnit(name, text) {
  const unit = FIELDS[name][1];
  return ['%', 'min'].includes(unit) && /^[\d.]+$/.test(text) ? text + unit : text;
}

/** @param {Form} form @param {string} shard @returns {Api<'PlaceOrder'>} always with its type, so that a missing price is an error */
export function requestOf(form, shard) {
  const { side, type, timeInForce, postOnly, reduceOnly, values } = form;
  return {
    shard,
    side,
    type,
    quantity: '',
    ...Object.fromEntries(fieldsOf(form).map((name) => [name, withUnit(name, (values[name] ?? '').trim())])),
    ...(isPriced(form) && timeInForce !== 'GTD' ? { timeInForce } : {}),
    postOnly: postOnly && isPriced(form),
    reduceOnly,
  };
}

/** @param {string | number | undefined} value */
const shown = (value) => exact(value?.toString());

/** @param {Api<'PlaceOrder'>} request @param {string} asset @returns {string} such as "buy 0.01 BTC at 59 772" */
export function describe(request, asset) {
  const trigger = request.stop ?? request.takeProfit;
  return [
    `${request.side.toLowerCase()} ${shown(request.quantity)} ${asset} at ${request.price ? shown(request.price) : 'market'}`,
    trigger && `trigger ${shown(trigger)}`,
    request.trailingDistance && `trailing by ${request.trailingDistance}`,
    request.bracketStop && `take-profit ${shown(request.bracketTakeProfit)}, stop-loss ${shown(request.bracketStop)}`,
    request.ocoStop && `OCO stop ${shown(request.ocoStop)}`,
  ].filter(Boolean).join(', ');
}
