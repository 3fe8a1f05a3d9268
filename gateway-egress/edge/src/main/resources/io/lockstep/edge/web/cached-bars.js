// @ts-check
import { call } from './live.js';

/** @typedef {[start: number, open: string, high: string, low: string, close: string]} Row */

/** A synthetic or recorded market has the symbols of the real one, but not its prices. */
const MAX_JUMP = 0.05;

/**
 * The candles of the history cache that lead up to a chart's first live bar, in the form of /v1/bars; none unless their prices join it.
 * @param {string} symbol the instrument's name, such as BTCUSDT.spot
 * @param {number} seconds the length of a bar
 * @param {number} startMs of the first live bar
 * @param {number} open its first price
 * @param {number} count
 * @returns {Promise<Row[]>}
 */
export async function cachedBars(symbol, seconds, startMs, open, count) {
  if (seconds < 60 || count <= 0 || !(await call('GET', '/v1/history')).data?.data.length) {
    return [];
  }
  const [from, to] = [startMs - count * seconds * 1000, startMs].map((millis) => new Date(millis).toISOString());
  const { data } = await call('GET', `/v1/history/candles?${new URLSearchParams({ symbol, interval: `${seconds}s`, from, to }).toString()}`);
  const candles = data?.data ?? [];
  const joins = Math.abs(Number(candles.at(-1)?.close) / open - 1) < MAX_JUMP;
  return joins ? candles.map((each) => [Date.parse(each.time), each.open, each.high, each.low, each.close]) : [];
}
