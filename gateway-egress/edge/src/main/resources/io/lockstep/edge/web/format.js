// @ts-check
// Decimal text stays text: amounts are rounded and added up as whole numbers.

/**
 * @param {string} text a plain decimal
 * @param {number} digits behind the point
 * @returns {bigint} in units of 10^-digits, rounded half up
 */
function scaled(text, digits) {
  const isNegative = text.startsWith('-');
  const [whole, part = ''] = text.replace('-', '').split('.');
  const padded = part.padEnd(digits + 1, '0');
  const units = BigInt(whole + padded.slice(0, digits)) + (padded.charCodeAt(digits) >= 53 ? 1n : 0n);
  return isNegative ? -units : units;
}

/**
 * @param {bigint} units
 * @param {number} digits
 */
function unscaled(units, digits) {
  const text = (units < 0n ? -units : units).toString().padStart(digits + 1, '0');
  const whole = text.slice(0, text.length - digits).replace(/\B(?=(\d{3})+$)/g, '\u202f');
  return (units < 0n ? '−' : '') + whole + (digits > 0 ? `.${text.slice(-digits)}` : '');
}

/** @param {string | undefined} text */
export const isNumber = (text) => /^-?\d+(\.\d+)?$/.test(text ?? '');

/**
 * An amount for people: thousands set apart, so many decimals, and more where it would look like nothing, as little of a BTC does.
 * @param {string | undefined} text
 * @param {number} [digits]
 */
export function amount(text, digits = 2) {
  if (!isNumber(text)) {
    return text ?? '–';
  }
  const part = String(text).split('.')[1] ?? '';
  const enough = scaled(String(text), digits) === 0n && sign(text) !== 0 ? Math.min(part.length, part.search(/[1-9]/) + 2) : digits;
  return unscaled(scaled(String(text), enough), enough);
}

/**
 * Cash to the cent. A hundredth of a coin such as BTC is too much to hide, so a coin keeps its decimals.
 * @param {string | undefined} text
 * @param {string} asset
 */
export const money = (text, asset) => (/USD|^EUR$/.test(asset) ? amount(text) : exact(text?.replace(/(\.\d*?)0+$/, '$1').replace(/\.$/, '')));

/**
 * An amount with a plus where it is more than nothing.
 * @param {string | undefined} text
 * @param {number} [digits]
 */
export function signed(text, digits = 2) {
  return (sign(text) > 0 ? '+' : '') + amount(text, digits);
}

/**
 * With all its decimals.
 * @param {string | undefined} text
 */
export function exact(text) {
  return isNumber(text) ? amount(text, (String(text).split('.')[1] ?? '').length) : (text ?? '–');
}

/**
 * The exact product of two plain decimals, for people.
 * @param {string} one
 * @param {string} other
 */
export function product(one, other) {
  const [first, second] = [one, other].map((text) => (text.split('.')[1] ?? '').length);
  return unscaled(scaled(one, first) * scaled(other, second), first + second);
}

/**
 * @param {string | undefined} text
 * @returns {number} -1, 0 or 1
 */
export function sign(text) {
  if (!isNumber(text) || /^-?[0.]+$/.test(String(text))) {
    return 0;
  }
  return String(text).startsWith('-') ? -1 : 1;
}

/**
 * @param {string[]} texts
 * @returns {string}
 */
export function sum(texts) {
  const units = texts.filter(isNumber).reduce((all, text) => all + scaled(text, 8), 0n);
  const digits = (units < 0n ? -units : units).toString().padStart(9, '0');
  return `${units < 0n ? '-' : ''}${digits.slice(0, -8)}.${digits.slice(-8)}`;
}

/** @param {string} text */
export const negated = (text) => (text.startsWith('-') ? text.slice(1) : `-${text}`);

/**
 * For the length of a bar only.
 * @param {string} part
 * @param {string} whole
 */
export function percent(part, whole) {
  const of = Number(whole);
  return of > 0 ? Math.max(0, Math.min(100, (100 * Math.abs(Number(part))) / of)) : 0;
}

// Creating a format costs far more than using it.
const TIME = new Intl.DateTimeFormat([], { hour: 'numeric', minute: 'numeric', second: 'numeric', hourCycle: 'h23' });
const DAY = new Intl.DateTimeFormat([], { day: 'numeric', month: 'short' });
const DATE = new Intl.DateTimeFormat([], { dateStyle: 'medium' });

/** An older date needs its year. */
const HALF_YEAR_MS = 183 * 86_400_000;

/**
 * The time here, and the day where that is not today.
 * @param {string | number | undefined} moment
 */
export function clock(moment) {
  if (moment === undefined || Number.isNaN(new Date(moment).getTime())) {
    return '–';
  }
  const at = new Date(moment);
  const time = TIME.format(at);
  const isToday = at.toDateString() === new Date().toDateString();
  return isToday ? time : `${(Date.now() - at.getTime() > HALF_YEAR_MS ? DATE : DAY).format(at)} ${time}`;
}

/**
 * A short time, with the unit that fits.
 * @param {number | undefined} value in microseconds
 */
export function micros(value) {
  if (value === undefined) {
    return '–';
  }
  return value < 1000 ? `${Math.round(value)} µs` : `${(value / 1000).toFixed(value < 10000 ? 1 : 0)} ms`;
}

/** @param {number} millis */
export function span(millis) {
  const seconds = Math.max(0, Math.round(millis / 1000));
  if (seconds < 60) {
    return `${seconds} s`;
  }
  if (seconds >= 172_800) {
    return `${Math.floor(seconds / 86_400)} d`;
  }
  return seconds < 3600 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h`;
}

/**
 * PARTIALLY_FILLED is for programs.
 * @param {string} name
 */
export function words(name) {
  const text = name.toLowerCase().replaceAll('_', ' ');
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/**
 * A date and time in the browser's time zone.
 * @param {string} moment
 */
export const dateTime = (moment) => new Date(moment).toLocaleString([], { dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23' });

/** @param {string} shard */
export const accountOf = (shard) => shard.slice(shard.lastIndexOf('#') + 1);

/** @param {string} strategy */
export const sourceOf = (strategy) => (strategy === 'by hand' ? 'Manual' : strategy);

/** @param {string} name such as halfSpreadPpm @returns {string} in words, without the unit */
export const label = (name) => words(name.replace(/(?<=[a-z])(?=[A-Z])/g, '_').replace(/_(lots|units|ticks|ns|ppm|ppb|bp)$/i, ''));
