// @ts-check
import { Candles, Credit, SECONDS } from '../candles.js';
import { sourceOf } from '../format.js';
import { html } from '../lib.js';
import { cell } from '../live.js';
import { nameOf } from '../names.js';
import { decimals, Fetched, Panel } from '../parts.js';

/** The candle length is the shortest that shows a whole trade in this many candles. */
const MAX_CANDLES = 150;

/** @param {{trade: Api<'OpenTrade'> | Api<'ClosedTrade'>, onHide: () => void}} props */
export function TradeChart({ trade, onHide }) {
  const summary = cell.figures.summary;
  const quote = summary?.data.quotes.find((each) => each.instrument === trade.instrument);
  const now = Date.parse(summary?.time ?? '');
  const seconds = trade.opened ? (now - Date.parse(trade.opened)) / 1000 : Infinity;
  const length = Object.keys(SECONDS).find((each) => seconds / SECONDS[each] < MAX_CANDLES) ?? '1h';
  const count = Math.min(400, 40 * Math.ceil(seconds / SECONDS[length] / 40 + 0.5));
  const chart = (/** @type {Api<'RecordedSeries'>[] | undefined} */ values) => html`<${Candles} instrument=${trade.instrument} name=${quote?.name} length=${length} count=${count}
    last=${quote?.last} now=${now} digits=${Math.min(8, decimals(quote?.last ?? quote?.bid))} orders=${[]} trades=${[trade]} isOfTrade=${true} values=${values}
    theme=${document.documentElement.dataset.theme ?? ''} />`;
  const path = `/v1/strategies/${encodeURIComponent(trade.strategy)}/values/${encodeURIComponent(trade.shard)}`;
  return html`<${Panel} title="${nameOf(trade.shard)}, ${sourceOf(trade.strategy)}" value=${quote} class="trade-chart"
      actions=${html`<small>${length} candles</small><button class="small" onClick=${onHide}>Hide</button>`}>
    ${summary?.data.strategies.some((each) => each.name === trade.strategy) ? html`<${Fetched} path=${path} show=${chart} />` : chart(undefined)}<${Credit} />
  <//>`;
}
