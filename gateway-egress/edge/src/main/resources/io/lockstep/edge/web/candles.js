// @ts-check
import { cachedBars } from './cached-bars.js';
import { Component, html } from './lib.js';
import { call } from './live.js';

/**
 * @import * as Charts from './vendor/lightweight-charts.mjs'
 * @typedef {Charts.UTCTimestamp} Time
 */

/** Library times are shown as they are, so they are given in the time of this place. */
const offset = new Date().getTimezoneOffset() * 60;

/**
 * When the bar begins that a moment is in: in UTC, as the edge has it, which is not the full hour everywhere.
 * @param {number} millis
 * @param {number} length in seconds
 */
export function barStart(millis, length) {
  const seconds = Math.floor(millis / 1000);
  return /** @type {Time} */ (seconds - (seconds % length) - offset);
}

/** @param {string} name of a colour in style.css */
const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

/** @type {Record<string, number>} */
const SECONDS = { '1s': 1, '5s': 5, '1m': 60, '5m': 300, '15m': 900, '1h': 3600 };

const READ_AGAIN_MS = 2000;

/**
 * Candles with volume, arrows for the cell's own fills, and lines for its open orders.
 * Props: instrument, name, length, count (candles in view, if a time range is chosen), last (price), now (log time), digits, orders, theme.
 */
export class Candles extends Component {
  /** @type {HTMLElement | null} */
  box = null;
  /** @type {typeof Charts | null} */
  library = null;
  /** @type {Charts.IChartApi | null} */
  chart = null;
  /** @type {Charts.ISeriesApi<'Candlestick'> | null} */
  series = null;
  /** @type {Charts.ISeriesMarkersPluginApi<Charts.Time> | null} */
  markers = null;
  /** @type {Charts.ISeriesApi<'Histogram'> | null} */
  volume = null;
  /** @type {Charts.IPriceLine[]} */
  lines = [];
  /** @type {Charts.CandlestickData<Time> | null} */
  bar = null;
  shown = '';
  readAt = 0;
  volumeReadAt = 0;

  async componentDidMount() {
    this.library = await import('./vendor/lightweight-charts.mjs');
    this.draw();
  }

  componentWillUnmount() {
    this.chart?.remove();
    this.chart = null;
    this.series = null;
    this.box = null;
  }

  componentDidUpdate() {
    if (this.chart) {
      this.draw();
    }
  }

  async draw() {
    if (!this.box) {
      return;
    }
    const { instrument, length, count, theme, digits } = this.props;
    const wanted = `${instrument}/${length}/${count}/${theme}/${digits}`;
    if (this.shown !== wanted) {
      this.shown = wanted;
      this.begin();
      await this.read();
    } else if (this.isBehind() && Date.now() - this.readAt > READ_AGAIN_MS) {
      await this.read();
    }
    if (this.series) {
      this.follow();
      this.markOrders();
      if (this.bar && Date.now() - this.volumeReadAt > READ_AGAIN_MS) {
        await this.readVolume();
      }
    }
  }

  /** Whether bars are missing: none could be read yet, or the page slept, or had no connection, for longer than one. */
  isBehind() {
    const length = SECONDS[this.props.length];
    return !this.bar || barStart(this.props.now, length) - this.bar.time > length;
  }

  async read() {
    const { instrument, length } = this.props;
    const { series } = this;
    this.readAt = Date.now();
    const { data } = await call('GET', `/v1/bars/${instrument}?length=${length}&limit=400`);
    const live = data?.data ?? [];
    const earlier = live.length > 0 ? await cachedBars(this.props.name, SECONDS[length], live[0][0], Number(live[0][1]), 400 - live.length) : [];
    const bars = [...earlier, ...live].map(([start, open, high, low, close]) => ({
      time: barStart(start, 1), open: Number(open), high: Number(high), low: Number(low), close: Number(close),
    }));
    if (!series || series !== this.series || !this.box || bars.length === 0) {
      return;
    }
    series.setData(bars);
    if (!this.bar) {
      this.chart?.timeScale().setVisibleLogicalRange({ from: bars.length - (this.props.count ?? (this.box.clientWidth > 500 ? 80 : 45)), to: bars.length + 4 });
    }
    this.bar = bars.at(-1) ?? null;
  }

  begin() {
    if (!this.library || !this.box) {
      return;
    }
    const { CandlestickSeries, HistogramSeries, createChart, createSeriesMarkers } = this.library;
    this.chart?.remove();
    this.bar = null;
    this.lines = [];
    this.volumeReadAt = 0;
    const grid = { color: colour('--line') };
    this.chart = createChart(this.box, {
      autoSize: true,
      layout: { background: { color: 'transparent' }, textColor: colour('--dim'), attributionLogo: false, fontFamily: 'inherit' },
      grid: { vertLines: grid, horzLines: grid },
      timeScale: { timeVisible: true, secondsVisible: SECONDS[this.props.length] < 60, borderVisible: false },
      rightPriceScale: { borderVisible: false },
    });
    const [up, down] = [colour('--up'), colour('--down')];
    this.series = this.chart.addSeries(CandlestickSeries, {
      upColor: up, wickUpColor: up, borderVisible: false, downColor: down, wickDownColor: down,
      priceFormat: { type: 'price', precision: this.props.digits, minMove: 10 ** -this.props.digits },
    });
    this.series.priceScale().applyOptions({ scaleMargins: { top: 0.08, bottom: 0.24 } });
    this.markers = createSeriesMarkers(this.series, []);
    this.volume = this.chart.addSeries(HistogramSeries, {
      color: `${colour('--dim')}66`, priceScaleId: '', priceFormat: { type: 'volume' }, priceLineVisible: false, lastValueVisible: false,
    });
    this.volume.priceScale().applyOptions({ scaleMargins: { top: 0.82, bottom: 0 } });
  }

  /** The present bar grows with the price. */
  follow() {
    const price = Number(this.props.last);
    if (!(price > 0) || !this.bar || !this.props.now) {
      return;
    }
    const time = barStart(this.props.now, SECONDS[this.props.length]);
    this.bar = time > this.bar.time
      ? { time, open: price, high: price, low: price, close: price }
      : { ...this.bar, high: Math.max(this.bar.high, price), low: Math.min(this.bar.low, price), close: price };
    this.series?.update(this.bar);
  }

  /** Volume and fills come from the edge's history, so they cover the same time as the candles. */
  async readVolume() {
    const { instrument, length } = this.props;
    const { series } = this;
    this.volumeReadAt = Date.now();
    const { data } = await call('GET', `/v1/volumes/${instrument}?length=${length}&limit=400`);
    if (!data || series !== this.series) {
      return;
    }
    const rows = data.data.map(([start, market, bought, sold]) => ({
      time: barStart(start, 1), value: Number(market), bought: Number(bought), sold: Number(sold),
    }));
    this.volume?.setData(rows.map(({ time, value }) => ({ time, value })));
    this.markers?.setMarkers(rows.flatMap(({ time, bought, sold }) => /** @type {Charts.SeriesMarker<Time>[]} */ ([
      ...(bought > 0 ? [{ time, position: 'belowBar', shape: 'arrowUp', color: colour('--up') }] : []),
      ...(sold > 0 ? [{ time, position: 'aboveBar', shape: 'arrowDown', color: colour('--down') }] : []),
    ])));
  }

  markOrders() {
    for (const line of this.lines) {
      this.series?.removePriceLine(line);
    }
    this.lines = this.props.orders.slice(0, 6).map((/** @type {Api<'Order'>} */ order) =>
      this.series?.createPriceLine({
        price: Number(order.trigger ?? order.price), color: colour(order.side === 'BUY' ? '--up' : '--down'), lineWidth: 1, lineStyle: 2, axisLabelVisible: false, title: order.quantity,
      }));
  }

  render() {
    return html`<div class="candles" ref=${(/** @type {HTMLElement | null} */ box) => (this.box = box)}></div>`;
  }
}
