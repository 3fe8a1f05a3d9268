// @ts-check
import { Component, html } from './lib.js';
import { changed } from './live.js';

/** @type {Set<Steady>} the list under the pointer. All lists hold still then, because one that grows moves those below it. */
const pointedAt = new Set();

/**
 * A live list whose rows keep their places while the pointer is over it; their content is still updated.
 * Props: rows, current (a row's latest version, if any), filter (a change releases the rows), show (draws the rows).
 */
export class Steady extends Component {
  /** @type {unknown[] | null} */
  shown = null;
  filter = '';

  hold = () => pointedAt.add(this);

  release = () => {
    if (pointedAt.delete(this)) {
      changed();
    }
  };

  componentWillUnmount() {
    this.release();
  }

  /** @returns {unknown[]} */
  rows() {
    const { rows, current, filter = '' } = this.props;
    const held = pointedAt.size > 0 && this.filter === filter && this.shown?.length ? this.shown : null;
    this.shown = held ? held.map((row) => current?.(row) ?? row) : rows;
    this.filter = filter;
    return this.shown ?? [];
  }

  render() {
    return html`<div class="steady" onPointerEnter=${this.hold} onPointerLeave=${this.release}>${this.props.show(this.rows())}
      <small class=${pointedAt.size > 0 ?  'paused' : 'paused unseen'}>New rows are held back while you point at a list.</small></div>`;
  }
}
