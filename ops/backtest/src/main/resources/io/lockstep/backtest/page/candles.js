// The report's candlestick chart. CandleChart.java embeds this file, the chart library and the data in the page.
import { CandlestickSeries, createChart, createSeriesMarkers, LineSeries } from 'lightweight-charts';

/**
 * @typedef {import('lightweight-charts').UTCTimestamp} Time
 * @typedef {import('lightweight-charts').SeriesMarker<Time>} Marker
 * @typedef {[time: Time, open: number, high: number, low: number, close: number]} Candle Prices are in ticks.
 * @typedef {{ isLong: boolean, isWinner: boolean, entry: number, entryPrice: number, exit: number, exitPrice: number,
 *   exitType: string, profit: string, reason: string }} Trade Times are in seconds; `exit` is 0 while the trade is open.
 * @typedef {{ name: string, pane: string, first: number, period: number, values: (number | null)[] }} Indicator
 * @typedef {{ name: string, priceExponent: number, candles: Candle[], trades: Trade[], indicators: Indicator[] }} Market
 */

/** With more candles in view, markers are drawn small and without labels. */
const MAX_LABELLED_CANDLES = 300;
const MARGIN_CANDLES = 30;
const MAX_LEGEND_TRADES = 3;
const LINE_COLOURS = ['#3b82f6', '#e08a00', '#a855f7', '#0d9488', '#db2777', '#84a300'];
const PANE_PIXELS = 110;

const isDark = matchMedia('(prefers-color-scheme: dark)').matches;
const colours = isDark
  ? { text: '#98a0ac', grid: '#30353d', up: '#4cc596', down: '#f07f7a', entry: '#6ea2f7', win: '#c792ea', loss: '#ffb454' }
  : { text: '#68707c', grid: '#eef0f3', up: '#16855b', down: '#c43c3c', entry: '#2563c9', win: '#7c3aed', loss: '#d97706' };

/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {Market[]} */
const markets = JSON.parse(element('chart-data').textContent ?? '');
const select = /** @type {HTMLSelectElement} */ (element('instrument'));
const chart = createChart(element('candles'), {
  autoSize: true,
  layout: { background: { color: 'transparent' }, textColor: colours.text },
  grid: { vertLines: { color: colours.grid }, horzLines: { color: colours.grid } },
  rightPriceScale: { borderColor: colours.grid },
  timeScale: { borderColor: colours.grid, timeVisible: true, minBarSpacing: 0.001 },
  localization: { locale: 'en-GB' },
});
const series = chart.addSeries(CandlestickSeries, {
  upColor: colours.up,
  wickUpColor: colours.up,
  downColor: colours.down,
  wickDownColor: colours.down,
  borderVisible: false,
  priceLineVisible: false,
  lastValueVisible: false,
});
const markers = createSeriesMarkers(series, [], { zOrder: 'top' });

let market = markets[0];
let selectedTrade = -1;
let hasLabels = false;
/** @type {import('lightweight-charts').ISeriesApi<'Line'>[]} */
let indicatorLines = [];
const candlePixels = element('candles').clientHeight;

/** @param {number} ticks */
const price = (ticks) => ticks * 10 ** market.priceExponent;

/** @param {number} value */
const priceText = (value) => value.toFixed(Math.max(0, -market.priceExponent));

/** @param {number} seconds */
const timeText = (seconds) => new Date(seconds * 1000).toISOString().slice(0, 19).replace('T', ' ');

/**
 * The index of the candle that contains a time.
 * @param {number} seconds
 */
function indexAt(seconds) {
  let low = 0;
  let high = market.candles.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (market.candles[middle][0] <= seconds) {
      low = middle;
    } else {
      high = middle - 1;
    }
  }
  return low;
}

/** @param {Trade} trade */
const exitIndex = (trade) => indexAt(trade.exit || Infinity);

/**
 * @param {Trade} trade
 * @returns {Marker[]}
 */
function markersOf(trade) {
  const size = hasLabels ? 1 : 0.5;
  /** @type {Marker} */
  const entry = {
    time: market.candles[indexAt(trade.entry)][0],
    position: trade.isLong ? 'atPriceBottom' : 'atPriceTop',
    price: trade.entryPrice,
    shape: trade.isLong ? 'arrowUp' : 'arrowDown',
    color: colours.entry,
    size,
  };
  /** @type {Marker} */
  const exit = {
    time: market.candles[exitIndex(trade)][0],
    position: 'atPriceMiddle',
    price: trade.exitPrice,
    shape: 'circle',
    color: trade.isWinner ? colours.win : colours.loss,
    text: hasLabels ? trade.exitType : '',
    size,
  };
  return trade.exit ? [entry, exit] : [entry];
}

function drawMarkers() {
  markers.setMarkers(market.trades.flatMap(markersOf).toSorted((a, b) => a.time - b.time));
}

/** @param {Trade} trade */
function describe(trade) {
  const exit = trade.exit ? `${trade.exitType} ${timeText(trade.exit)}` : 'still open';
  const entry = `${trade.isLong ? 'long' : 'short'} ${timeText(trade.entry)} at ${priceText(trade.entryPrice)}`;
  return `${entry}, ${exit} at ${priceText(trade.exitPrice)}: ${trade.profit}${trade.reason && ` (${trade.reason})`}`;
}

/** @param {number} [index] of the candle under the pointer */
function drawLegend(index) {
  const candle = index === undefined ? undefined : market.candles[index];
  let lines = ['Arrows are entries and circles are exits, at their average prices: purple is a profit, orange a loss.'];
  if (candle && index !== undefined) {
    const [open, high, low, close] = candle.slice(1).map((ticks) => priceText(price(ticks)));
    const trades = market.trades.filter((trade) => indexAt(trade.entry) <= index && index <= exitIndex(trade));
    lines = [`${timeText(candle[0])}  O ${open}  H ${high}  L ${low}  C ${close}`];
    lines.push(...trades.slice(0, MAX_LEGEND_TRADES).map(describe));
  } else if (selectedTrade >= 0) {
    lines.push(`Trade ${selectedTrade + 1} of ${market.trades.length}: ${describe(market.trades[selectedTrade])}`);
  }
  element('legend').textContent = lines.join('\n');
}

/** @param {number} step 1 for the next trade, -1 for the previous one */
function zoomToTrade(step) {
  const count = market.trades.length;
  selectedTrade = selectedTrade < 0 && step < 0 ? count - 1 : (selectedTrade + step + count) % count;
  const trade = market.trades[selectedTrade];
  chart.timeScale().setVisibleLogicalRange({
    from: indexAt(trade.entry) - MARGIN_CANDLES,
    to: exitIndex(trade) + MARGIN_CANDLES,
  });
  drawLegend();
}

function drawIndicators() {
  const panes = [...new Set(['', ...market.indicators.map((each) => each.pane)])];
  indicatorLines = market.indicators.map(({ name, pane, first, period, values }, index) => {
    const color = LINE_COLOURS[index % LINE_COLOURS.length];
    const line = chart.addSeries(LineSeries, { title: name, color, lineWidth: 1, priceLineVisible: false }, panes.indexOf(pane));
    if (!pane) {
      line.applyOptions({ priceFormat: series.options().priceFormat });
    }
    line.setData(
      market.candles.map(([time]) => {
        const value = values[Math.floor((time - first) / period)];
        return typeof value === 'number' ? { time, value } : { time };
      }),
    );
    return line;
  });
  element('candles').style.height = `${candlePixels + PANE_PIXELS * (panes.length - 1)}px`;
  chart.panes().forEach((pane, index) => pane.setStretchFactor(index ? PANE_PIXELS : candlePixels));
}

function showMarket() {
  indicatorLines.forEach((line) => chart.removeSeries(line));
  market = markets[select.selectedIndex];
  selectedTrade = -1;
  const precision = Math.max(0, -market.priceExponent);
  series.applyOptions({ priceFormat: { type: 'price', precision, minMove: Number(`1e${market.priceExponent}`) } });
  series.setData(
    market.candles.map(([time, ...ticks]) => {
      const [open, high, low, close] = ticks.map(price);
      return { time, open, high, low, close };
    }),
  );
  drawIndicators();
  for (const id of ['previous', 'next']) {
    element(id).toggleAttribute('disabled', market.trades.length === 0);
  }
  drawMarkers();
  drawLegend();
  chart.timeScale().fitContent();
}

chart.timeScale().subscribeVisibleLogicalRangeChange((range) => {
  const isClose = range !== null && range.to - range.from <= MAX_LABELLED_CANDLES;
  if (isClose !== hasLabels) {
    hasLabels = isClose;
    drawMarkers();
  }
});
chart.subscribeCrosshairMove((event) => drawLegend(event.time === undefined ? undefined : event.logical));
select.append(...markets.map((each) => new Option(each.name)));
select.selectedIndex = Math.max(0, markets.findIndex((each) => each.trades.length > 0));
select.addEventListener('change', showMarket);
element('previous').addEventListener('click', () => zoomToTrade(-1));
element('next').addEventListener('click', () => zoomToTrade(1));
element('all').addEventListener('click', () => chart.timeScale().fitContent());
showMarket();
