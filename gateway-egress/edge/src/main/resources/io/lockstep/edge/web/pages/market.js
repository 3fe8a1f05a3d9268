// @ts-check
import { Candles, Credit } from '../candles.js';
import { exact, percent } from '../format.js';
import { html } from '../lib.js';
import { cell, changed, hasEnded, inCoins } from '../live.js';
import { nameOf } from '../names.js';
import { Choice, decimals, Fills, Panel, State } from '../parts.js';
import { Steady } from '../steady.js';
import { OrderList } from './orders.js';
import { Positions } from './positions.js';
import { Ticket } from './ticket.js';

/** What this page remembers. */
const view = { instrument: -1, length: '5s', range: '' };

/** @type {Record<string, {length: string, count: number}>} the candles that cover each time range */
const RANGES = {
  '15m': { length: '5s', count: 180 },
  '1h': { length: '1m', count: 60 },
  '6h': { length: '5m', count: 72 },
  '1d': { length: '15m', count: 96 },
  '3d': { length: '1h', count: 72 },
};

/** The first market until somebody chose one. */
const chosen = () => (view.instrument >= 0 ? view.instrument : (cell.figures.summary?.data.quotes[0]?.instrument ?? 0));

export const channels = () => ({ orders: 0, fills: 0, balances: 1000, trades: 1000, [`book/${chosen()}`]: 200 });

/** @param {{levels: Api<'OrderBookLevel'>[], side: 'bids' | 'asks', own: Set<string>, name: string}} props */
function Levels({ levels, side, own, name }) {
  const largest = String(Math.max(...levels.map(([, quantity]) => Number(quantity))));
  const rows = side === 'asks' ? levels.toReversed() : levels;
  return html`<ol class=${side}>${rows.map(
    ([price, quantity]) => html`<li key=${price} class=${own.has(price) ? 'own' : ''}><i style=${{ width: `${percent(quantity, largest)}%` }}></i>
      <span>${exact(price)}</span><span>${inCoins(quantity, name)}</span></li>`,
  )}</ol>`;
}

/** @param {{book: Api<'OrderBook'> | undefined, own: Set<string>, name: string}} props */
function Depth({ book, own, name }) {
  return html`<${Panel} title="Order book" value=${book} isEmpty=${book?.bids.length === 0} why="No depth yet: the feed is synchronising."
      class="w4 book" actions=${book && html`<${State} state=${book.feed} />`}>
    <${Levels} levels=${(book?.asks ?? []).slice(0, 11)} side="asks" name=${name} own=${own} />
    <p class="last">${exact(book?.last)}<small>last trade</small></p>
    <${Levels} levels=${(book?.bids ?? []).slice(0, 11)} side="bids" name=${name} own=${own} />
  <//>`;
}

export function Page() {
  const summary = cell.figures.summary?.data;
  const instrument = chosen();
  const quotes = summary?.quotes ?? [];
  const told = cell.figures[`book/${instrument}`];
  const book = told?.data ?? undefined; // null where the edge does not know the market yet
  const quote = quotes.find((each) => each.instrument === instrument);
  const shards = (summary?.positions ?? []).filter((each) => each.instrument === instrument);
  const names = shards.map((each) => each.shard);
  const orders = [...cell.orders.values()].filter((order) => !hasEnded(order) && names.includes(order.shard)).toSorted((a, b) => b.id - a.id);
  const fills = cell.events.fills.filter((fill) => fill.instrument === instrument);
  const choose = (/** @type {number} */ id) => {
    view.instrument = id;
    changed();
  };
  return html`<nav class="markets" aria-label="markets">${quotes.map(
    (each) => html`<button key=${each.instrument} aria-pressed=${each.instrument === instrument} onClick=${() => choose(each.instrument)}>
      <b>${nameOf(each.name)}</b><span class="num">${exact(each.last ?? each.bid)}</span></button>`,
  )}</nav>
  <div class="trading">
    <${Panel} title="Order ticket" value=${summary} isEmpty=${names.length === 0} why="No account trades this market.">
      <${Ticket} key=${instrument} positions=${shards} quote=${{ ...quote, ...book }} />
    <//>
    <div class="grid">
      <${Panel} title=${nameOf(quote?.name ?? 'Market')} value=${quote} class="w8 chart" actions=${html`<${Choice} label="candle length" choices=${['1s', '5s', '1m', '5m', '15m', '1h']}
          chosen=${view.length} onChoose=${(/** @type {string} */ to) => Object.assign(view, { length: to, range: '' })} />`}>
        <${Candles} key=${instrument} instrument=${instrument} name=${quote?.name} trades=${cell.figures.trades?.data.open.filter((each) => each.instrument === instrument) ?? []}
          length=${view.length} count=${RANGES[view.range]?.count} last=${book?.last} now=${told && Date.parse(told.time)}
          digits=${Math.min(8, decimals(book?.last ?? quote?.bid))} orders=${orders.filter((order) => order.price ?? order.trigger)} theme=${document.documentElement.dataset.theme ?? ''} />
        <div class="row range"><small>Range</small><${Choice} label="time range" choices=${Object.keys(RANGES)} chosen=${view.range}
          onChoose=${(/** @type {string} */ to) => Object.assign(view, { length: RANGES[to].length, range: to })} /></div>
        <${Credit} />
      <//>
      <${Depth} name=${quote?.name ?? ''} book=${book} own=${new Set(orders.map((order) => order.price))} />
      <${Panel} title="Position" class="position" value=${summary}><${Positions} positions=${shards} /><//>
      <${Panel} title="Open orders" value=${cell.told.has('orders') || undefined}>
        <${OrderList} orders=${orders} filter=${String(instrument)} isOneMarket=${true} why="No open orders in this market." /><//>
      <${Panel} title="Recent fills" value=${cell.told.has('fills') || undefined} isEmpty=${fills.length === 0} why="No recent fills in this market.">
        <${Steady} rows=${fills.slice(0, 10)} filter=${String(instrument)} show=${(/** @type {Api<'Fill'>[]} */ rows) => html`<${Fills} fills=${rows} isOneMarket=${true} />`} /><//>
    </div>
  </div>`;
}
