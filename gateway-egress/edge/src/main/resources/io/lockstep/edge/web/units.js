// @ts-check
// The API's units and sentinel values, as a trader reads them.
import { isNumber, label } from './format.js';
import { withNames } from './names.js';

/** The engine's stand-ins for no limit: 2^60, 2^61 − 1 and 2^63 − 1 of its units. The last may be cut to whole lots. */
const UNLIMITED = /^(1152921504606846976|2305843009213693951|92233720368\d*)0*$/;

/** @type {Record<string, [number, string] | undefined>} the places by which the point moves left, and the unit after that */
const SHIFTS = { ppb: [7, '%'], ppm: [4, '%'], bp: [2, '%'], ms: [3, 's'] };

/** @type {[number, string][]} */
const LONG_TIMES = [[86_400, 'd'], [3600, 'h'], [60, 'min']];

/** @type {Set<string>} */
export const SWITCH_LIMITS = new Set(['CLOSE_ON_LOSS', 'SINGLE_OPERATOR', 'RESUME_NEXT_DAY', 'RESTING_ENTRIES']);

/** @param {string} value a plain decimal */
export const isUnlimited = (value) => UNLIMITED.test(value.replace('.', ''));

/** @param {string} value a plain decimal @param {number} places */
function shifted(value, places) {
  const [whole, part = ''] = value.replace('-', '').split('.');
  const padded = whole.padStart(places + 1, '0');
  return `${value.startsWith('-') ? '-' : ''}${padded.slice(0, -places)}.${padded.slice(-places)}${part}`.replace(/\.?0*$/, '');
}

/** Converts exactly, so that saving an unchanged value changes nothing. @param {string} value @param {string} unit */
export function inPlainUnit(value, unit) {
  const shift = SHIFTS[unit];
  if (!shift || !isNumber(value)) {
    return { value, unit: shift?.[1] ?? unit };
  }
  const plain = shifted(value, shift[0]);
  const long = unit === 'ms' && !plain.includes('.') && LONG_TIMES.find(([seconds]) => Number(plain) > seconds && Number(plain) % seconds === 0);
  return long ? { value: String(Number(plain) / long[0]), unit: long[1] } : { value: plain, unit: shift[1] };
}

/** @param {string} value @param {string} unit @returns {string} such as "2%", "0.5 s" or "no limit" */
export function withUnit(value, unit) {
  const plain = inPlainUnit(value, unit);
  return isUnlimited(value) ? 'no limit' : `${plain.value}${plain.unit === '%' ? '' : ' '}${plain.unit}`.trim();
}

/** A bare number is in the unit beside its field, which the API would not assume. @param {string} typed @param {string} shownUnit */
export const forApi = (typed, shownUnit) => (/^-?[\d.]+$/.test(typed) && /^(%|s|min|h|d)$/.test(shownUnit) ? typed + shownUnit : typed);

/** Rewrites the values and the identifiers in a sentence from the API. @param {string} text */
export const readable = (text) => withNames(
  text
    .replace(/(\d[\d.]{9,}\d)( contracts of [\d.]+)?( \d*[A-Z][A-Z\d]*\b| lots)?/g, (all, value) => (isUnlimited(value) ? 'no limit' : all))
    .replace(/no limit \(no limit\)/g, 'no limit')
    .replace(/(?<![\w.])(\d+(?:\.\d+)?) (ppm|ppb|bp)\b/g, (_, value, unit) => withUnit(value, unit))
    .replace(/(?<![\w.])(\d{4,}) ms\b/g, (_, value) => withUnit(value, 'ms'))
    .replace(/\b([A-Z_]+)((?: (?:→|is|none\b|[01]\b))+)/g, (all, name, values) => (SWITCH_LIMITS.has(name) ? name + values.replace(/none|0/g, 'off').replaceAll('1', 'on') : all))
    .replace(/^anomaly (STRATEGY_FAULT|BOT_OFFLINE) (\S+) order 0 \d+ \d+$/, (_, kind, shard) => `${label(kind)} on ${shard}`),
);
