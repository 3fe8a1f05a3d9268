// @ts-check
import { amount, clock, signed } from './format.js';
import { Component, html } from './lib.js';
import { cell } from './live.js';
import { Choice, Fetched, Panel } from './parts.js';

/** @type {Record<string, string>} the bars that cover each time range */
const RANGES = { '1h': 'length=5s&limit=720', '1d': 'length=5m&limit=288', '3d': 'length=5m&limit=864', '30d': 'length=all', All: 'length=all' };

const AXIS_WIDTH = 80;
const MONTH_MS = 30 * 86_400_000;

/** The chosen range is the same on all pages. */
const view = { range: 'All', series: 'Value' };

/** @param {{asset: string, valueAsset?: string}} props cumulative PnL over a chosen time range, or with `valueAsset` also the account value */
export function PnlChart({ asset, valueAsset }) {
  const isValue = valueAsset !== undefined && view.series === 'Value';
  const title = isValue ? `Account value in ${valueAsset}` : `Cumulative PnL in ${asset}`;
  const choices = html`${valueAsset && html`<${Choice} label="series" choices=${['Value', 'PnL']} chosen=${view.series} onChoose=${(/** @type {string} */ to) => (view.series = to)} />`}
    <${Choice} label="time range" choices=${Object.keys(RANGES)} chosen=${view.range} onChoose=${(/** @type {string} */ to) => (view.range = to)} />`;
  const show = (/** @type {Api<'PnlPoint'>[] | undefined} */ all, /** @type {Problem | undefined} */ problem) => {
    const points = all?.filter(([time]) => view.range !== '30d' || time > Date.now() - MONTH_MS);
    return html`<${Panel} title=${title} value=${points ?? (problem && [])} isEmpty=${!points || points.length < 2}
        why="There is not enough history for this range yet." class="w8" actions=${choices}>
      <${Curve} points=${points} label=${title} isLevel=${isValue} />
    <//>`;
  };
  if (!isValue && !cell.figures.summary?.data.profit.some((each) => each.asset === asset)) {
    return show([], undefined); // the edge has no curve before the first trade
  }
  return html`<${Fetched} path="/v1/${isValue ? 'account-value' : 'profit'}/${encodeURIComponent(isValue ? valueAsset : asset)}?${RANGES[view.range]}" every=${3000} show=${show} />`;
}

/** An area chart with a value axis, which shows the value under the pointer. The points of `reference` are a dashed line. With `isLevel`, the baseline is the first value. */
export class Curve extends Component {
  state = { width: 600, at: -1 };
  /** @type {ResizeObserver | null} */
  observer = null;

  /** @param {HTMLElement | null} box */
  watch = (box) => {
    this.observer?.disconnect();
    if (box) {
      this.observer = new ResizeObserver(([entry]) => this.setState({ width: Math.max(200, entry.contentRect.width) }));
      this.observer.observe(box);
    }
  };

  render() {
    /** @type {Api<'PnlPoint'>[]} */
    const points = this.props.points;
    /** @type {Api<'PnlPoint'>[]} */
    const reference = this.props.reference ?? [];
    const { width, at } = this.state;
    const height = this.props.height ?? 214;
    const right = width - AXIS_WIDTH;
    const values = points.map(([, value]) => Number(value));
    const base = this.props.isLevel ? values[0] : 0;
    const all = [base, ...values, ...reference.map(([, value]) => Number(value))];
    const low = Math.min(...all);
    const high = Math.max(...all);
    const [from, to] = [points[0]?.[0] ?? 0, points.at(-1)?.[0] ?? 1];
    const x = (/** @type {number} */ time) => ((time - from) / Math.max(1, to - from)) * right;
    const y = (/** @type {number} */ value) => 34 + ((high - value) / Math.max(1e-9, high - low)) * (height - 56);
    const path = (/** @type {Api<'PnlPoint'>[]} */ series) => series.map(([time, value], i) => `${i ? 'L' : 'M'}${x(time).toFixed(1)} ${y(Number(value)).toFixed(1)}`).join('');
    const line = path(points);
    const shown = at >= 0 && at < points.length ? at : points.length - 1;
    const move = (/** @type {PointerEvent} */ event) => {
      const box = /** @type {Element} */ (event.currentTarget).getBoundingClientRect();
      const time = from + ((event.clientX - box.left) / (box.width - AXIS_WIDTH)) * (to - from);
      this.setState({ at: points.findIndex(([each]) => each >= time) });
    };
    return html`<div class="curve ${(values.at(-1) ?? 0) < base ? 'down' : 'up'}" ref=${this.watch}>
      <svg viewBox="0 0 ${width} ${height}" style=${{ height: `${height}px` }} role="img" aria-label=${this.props.label}
        onPointerMove=${move} onPointerLeave=${() => this.setState({ at: -1 })}>
        <defs><linearGradient id="under" x1="0" x2="0" y1="0" y2="1">
          <stop offset="0" stop-color="currentColor" stop-opacity=".32" /><stop offset="1" stop-color="currentColor" stop-opacity="0" />
        </linearGradient></defs>
        <path d="${line}L${right} ${y(low)}L0 ${y(low)}Z" fill="url(#under)" />
        <line class="zero" x1="0" x2=${right} y1=${y(base)} y2=${y(base)} />
        <path class="line" d=${line} />
        <path class="line cross" d=${path(reference)} />
        ${[...new Set([low, (low + high) / 2, high])].map((tick) => html`<line class="zero" x1="0" x2=${right} y1=${y(tick)} y2=${y(tick)} />
          <text x=${width} y=${y(tick) + 4} text-anchor="end">${amount(tick.toFixed(8))}</text>`)}
        ${at >= 0 && html`<line class="cross" x1=${x(points[shown]?.[0])} x2=${x(points[shown]?.[0])} y1="30" y2=${height - 20} />`}
        ${points.length > 0 && html`<circle cx=${x(points[shown][0])} cy=${y(values[shown])} r="4" />`}
        <text x="0" y=${height - 4}>${clock(from)}</text><text x=${right} y=${height - 4} text-anchor="end">${clock(to)}</text>
      </svg>
      ${points.length > 0 && html`<output>${(this.props.isLevel ? amount : signed)(points[shown][1])} <small>${clock(points[shown][0])}</small></output>`}
    </div>`;
  }
}
