// @ts-check
import { amount, label } from './format.js';
import { html } from './lib.js';
import { readable } from './units.js';

/** @type {Record<string, [string, string?]>} each risk check as the condition that passes, and how the value relates to the limit */
const CHECKS = {
  QUANTITY_STEP: ['Quantity on step', 'step'],
  MIN_QUANTITY: ['Minimum quantity', 'at least'],
  MAX_QUANTITY: ['Maximum quantity', 'at most'],
  TRADING_STATE: ['Trading not halted'],
  LIMITS_SET: ['Risk limits configured'],
  GATEWAY: ['Order gateway connected'],
  INSTRUMENT_OPEN: ['Market open'],
  REDUCING: ['No reduce-only restriction violated'],
  IN_DOUBT: ['No order in doubt'],
  BOOK_AGE_NS: ['Market data fresh', 'at most'],
  PRICE_STEP: ['Price on tick', 'tick'],
  PRICE_COLLAR: ['Distance from mid price', 'at most'],
  PRICE_BAND: ['Within exchange price band'],
  MIN_NOTIONAL: ['Minimum order value', 'at least'],
  MAX_NOTIONAL: ['Maximum order value', 'at most'],
  SELF_TRADE: ['No self-trade'],
  ORDER_RATE: ['Within order rate limit'],
  REDUCE_ONLY: ['Reduces the position'],
  POSITION: ['Position with open orders', 'at most'],
  POSITION_SIDE: ['Position side allowed'],
  DUPLICATE: ['No duplicate order'],
  OPEN_ORDERS: ['Open orders', 'at most'],
  GROSS_EXPOSURE: ['Gross exposure', 'at most'],
  NET_EXPOSURE: ['Net exposure', 'at most'],
  BALANCE: ['Cost within balance', 'at most'],
  MARGIN: ['Margin required', 'at most'],
  LIQUIDATION_DISTANCE: ['Distance to liquidation', 'at least'],
  FUNDS: ['Allocated funds used', 'at most'],
  LIVE_PRICES: ['Prices from the live exchange'],
  OWNERS_KNOWN: ['Recovered positions have an owner'],
  MARGIN_KNOWN: ['Margin settings known'],
  FIRM_BUDGET: ['Firm budget valid'],
  FIRM_LOSS: ['Daily loss, against the firm budget', 'below'],
  FIRM_EXPOSURE: ['Exposure, against the firm budget', 'at most'],
};

/** @param {string} text */
const rounded = (text) => text.replace(/^[1-9]\d*\.\d{5,}/, (number) => amount(number));

/** @param {{checks: (Api<'OrderCheckStep'> | Api<'StoryChecked'>)[]}} props */
export function CheckList({ checks }) {
  // Several scopes repeat a check, often with the same numbers.
  const distinct = new Map(checks.map((each) => [`${each.check} ${each.observed} ${each.allowed}`, each]));
  return html`<ul class="checks">${[...distinct.values()].map((each) => {
    const [name, relation] = CHECKS[each.check] ?? [label(each.check), 'limit'];
    const passed = 'passed' in each ? each.passed : each.isPassed;
    // A failed check stays exact, because rounding could make its two amounts equal.
    const shown = passed ? (/** @type {string} */ text) => rounded(readable(text)) : readable;
    const allowed = each.allowed === 'any' ? 'no limit' : shown(each.allowed);
    return html`<li class=${passed ? '' : 'down'}><span>${passed ? '✓' : '✗'} ${name}</span>
      ${relation && each.observed && each.allowed !== 'yes' && html`<small>${shown(each.observed)}, ${allowed === 'no limit' ? allowed : `${relation} ${allowed}`}</small>`}</li>`;
  })}</ul>`;
}
