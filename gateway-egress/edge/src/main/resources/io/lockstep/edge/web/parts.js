// @ts-check
import { confirmed } from './dialogs.js';
import { clock, exact, money, percent, sign, signed, sourceOf, span, words } from './format.js';
import { Component, html } from './lib.js';
import { call, cell, changed, explain, inCoins, isOld } from './live.js';
import { nameOf, withNames } from './names.js';
import { forApi, inPlainUnit, isUnlimited, readable } from './units.js';

/**
 * A part of a page in one of four states: not there yet, failed, stale, or as it is; and when there is nothing to show, why.
 * @param {{title: string, value?: unknown, problem?: Problem | null, isEmpty?: boolean, why?: string, class?: string,
 *   actions?: unknown, children?: unknown}} props
 */
export function Panel(props) {
  const { title, problem = null, isEmpty = false, why, class: name = '', actions, children } = props;
  const value = 'value' in props ? props.value : true;
  const isStale = isOld() && value !== undefined;
  let content = children;
  if (problem) {
    content = html`<p class="empty"><b>${problem.title}.</b> ${explain(problem)}</p>`;
  } else if (value === undefined) {
    content = html`<div class="loading" role="status" aria-label="loading"><i></i><i></i><i></i></div>`;
  } else if (isEmpty) {
    content = html`<p class="empty">${why}</p>`;
  }
  return html`<section class="panel ${name} ${isStale ? 'stale' : ''}" aria-label=${title}>
    <header><h2>${title}</h2>${isStale && html`<span class="age">as of ${clock(cell.figures.summary?.time ?? cell.heardAt)}</span>`}${actions}</header>
    ${content}
  </section>`;
}

const GOOD = new Set(['RUNNING', 'ACTIVE', 'FILLED', 'LEADER', 'FOLLOWER', 'SYNCED', 'WORKING']);
/** Good states that need a current log, and those that the edge polls from the members. */
const ONGOING = new Set(['RUNNING', 'ACTIVE', 'SYNCED', 'WORKING']);
const POLLED = new Set(['LEADER', 'FOLLOWER']);
const BAD = new Set(['HALTED', 'FAULTED', 'REJECTED', 'SILENT', 'STALE', 'IN_DOUBT', 'BACKOFF', 'NO_RUNNER']);
const CARE = new Set(['REDUCING', 'EXITING', 'PAUSED', 'PENDING', 'PARTIALLY_FILLED', 'SYNCHRONISING', 'JOINING', 'CANDIDATE', 'STARTING', 'STOPPING']);

/** @type {Record<string, string>} */
const STATE_NAMES = { SILENT: 'Unreachable', REDUCING: 'Reduce-only', BACKOFF: 'Restarting', NO_RUNNER: 'Runner unreachable' };

/** @param {{state: string, text?: string}} props a word with a colour, never the colour alone */
export function State({ state, text }) {
  if ((ONGOING.has(state) && isOld()) || (POLLED.has(state) && cell.link !== 'live')) {
    return html`<span class="state care">Unknown</span>`;
  }
  const kind = (GOOD.has(state) && 'good') || (BAD.has(state) && 'bad') || (CARE.has(state) && 'care') || '';
  return html`<span class="state ${kind}">${text ?? STATE_NAMES[state] ?? words(state)}</span>`;
}

/** @param {{price: string | undefined}} props the price at which a hedged leg without quotes is valued */
export function Estimate({ price }) {
  return price !== undefined && html`<small title="No quotes: valued at ${exact(price)}, from the other leg's price and the last basis">estimate</small>`;
}

/** @param {{value: string | undefined, digits?: number}} props money that was won or lost; to the last unit under the pointer */
export function Profit({ value, digits = 2 }) {
  const kind = ['down', '', 'up'][sign(value) + 1];
  return html`<span class="num ${kind}" title=${value}>${signed(value, digits)}</span>`;
}

/** @param {{todaySince?: string}} profit @returns {string} from when on it counts for today */
export const today = ({ todaySince }) => (todaySince ? `since ${clock(todaySince)}` : 'since midnight UTC');

/** @param {{used: string, of: string, text?: string}} props */
export function Use({ used, of, text }) {
  const part = percent(used, of);
  return html`<span class="use ${part > 90 ? 'bad' : part > 70 ? 'care' : ''}" title=${text ?? `${used} of ${of}`}>
    <i style=${{ width: `${part}%` }}></i>
  </span>`;
}

/** @param {{label: string, children?: unknown, hint?: string, class?: string}} props */
export function Figure({ label, children, hint, class: name = '' }) {
  return html`<div class="figure ${name}"><dt>${label}</dt><dd>${children}${hint && html`<small>${hint}</small>`}</dd></div>`;
}

/** What is read once and then now and then, until it is the last, for pages that need no stream of it. */
export class Fetched extends Component {
  timer = 0;
  isGone = false;

  componentDidMount() {
    this.read();
  }

  /** @param {{path: string}} before */
  componentDidUpdate(before) {
    if (before.path !== this.props.path) {
      clearTimeout(this.timer);
      this.setState({ data: undefined, problem: undefined });
      this.read();
    }
  }

  componentWillUnmount() {
    this.isGone = true;
    clearTimeout(this.timer);
  }

  async read() {
    const { path } = this.props;
    const answer = /** @type {{data?: {data: unknown}, problem?: Problem}} */ (await call('GET', path));
    if (!this.isGone && path === this.props.path) {
      this.setState({ data: answer.data?.data, problem: answer.problem });
      if (!this.props.isLast?.(answer.data?.data)) {
        this.later();
      }
    }
  }

  /** Not while nobody looks: a page that is left open for a night would ask all the time. */
  later() {
    this.timer = setTimeout(() => (document.hidden ? this.later() : this.read()), this.props.every ?? 5000);
  }

  render() {
    return this.props.show(this.state.data, this.state.problem);
  }
}

/** @param {{items: Api<'OperationalEvent'>[], most?: number}} props what happened, the newest first */
export function Happened({ items, most = 12 }) {
  return html`<ol class="happened">
    ${items.slice(0, most).map(
      (item) => html`<li key=${item.time + item.text}><time>${clock(item.time)}</time><span>${readable(item.text)}</span></li>`,
    )}
  </ol>`;
}

/** @param {{fills: Api<'Fill'>[], isOneMarket?: boolean}} props */
export function Fills({ fills, isOneMarket = false }) {
  return html`<div class="scroll" tabindex="0"><table class="fills">
    <thead><tr><th>Time</th>${!isOneMarket && html`<th>Market</th>`}<th>Side</th><th class="num">Quantity</th><th class="num">Price</th>
      <th class="num wide">Fee</th><th class="wide">Source</th></tr></thead>
    <tbody>${fills.map(
      (fill) => html`<tr key=${`${fill.shard}/${fill.order}/${fill.trade}`}>
        <td><a class="quiet" href="#why/${fill.order}" title="Explain order ${fill.order}">${clock(fill.time)}</a></td>
        ${!isOneMarket && html`<td class="wrap">${nameOf(fill.shard)}</td>`}<td><${Side} side=${fill.side} /></td>
        <td class="num">${inCoins(fill.quantity, fill.shard)}</td><td class="num">${exact(fill.price)}</td>
        <td class="num wide">${money(fill.fee, fill.feeAsset)} <small>${fill.feeAsset}</small></td><td class="wide dim">${sourceOf(fill.strategy)}</td>
      </tr>`,
    )}</tbody>
  </table></div>`;
}

/** @param {string | undefined} text */
export const decimals = (text) => (text?.split('.')[1] ?? '').length;

/** @param {{side: string}} props */
export const Side = ({ side }) => html`<span class=${side === 'BUY' ? 'up' : 'down'}>${side === 'BUY' ? 'Buy' : 'Sell'}</span>`;

/** @param {{since: string}} props */
export const Since = ({ since }) => html`<span title=${since}>${span(Date.now() - Date.parse(since))}</span>`;

/** The value that is being changed now: one at a time. */
let editing = '';
/** The value that was left last: the keyboard goes back to it. */
let left = '';

/** @param {string} id of none to leave it */
function edit(id) {
  left = id === '' ? editing : '';
  editing = id;
  changed();
}

/**
 * Where one writes next. Called once, when the field appears: later it would take the keyboard away from others.
 * @param {HTMLInputElement | null} field
 */
const takeKeyboard = (field) => {
  field?.focus();
  field?.select();
};

/** @param {HTMLButtonElement | null} button */
const takeBack = (button) => {
  if (button) {
    left = '';
    button.focus();
  }
};

/**
 * A value that a user with the right can edit in place. `text` is shown in place of a value that has a special meaning.
 * @param {{id: string, label: string, value: string, unit: string, hint?: string, text?: string, mayEdit: boolean, onSave: (value: string) => Promise<{problem?: Problem}>}} props
 */
export function Editable({ id, label, hint, mayEdit, onSave, ...given }) {
  const { value, unit } = inPlainUnit(isUnlimited(given.value) ? '' : given.value, given.unit);
  const text = isUnlimited(given.value) ? 'no limit' : given.text;
  if (editing !== id) {
    return html`<button class="value" ref=${left === id ? takeBack : undefined} disabled=${!mayEdit} aria-label="${label}: ${text ?? `${exact(value)} ${unit}`}"
      onClick=${() => edit(id)}>${text ?? html`${exact(value)} <small>${unit}</small>`}</button>`;
  }
  const save = async (/** @type {FormEvent} */ event) => {
    event.preventDefault();
    const { problem } = await onSave(forApi(event.target.value.value.trim(), unit));
    if (!problem) {
      edit('');
    }
  };
  const leave = (/** @type {KeyboardEvent} */ event) => event.key === 'Escape' && edit('');
  return html`<form class="edit" onSubmit=${save}><input name="value" defaultValue=${value} aria-label=${label} autocomplete="off"
    onKeyDown=${leave} ref=${takeKeyboard} /><small>${unit}</small><button class="small primary">Set</button>
    <button type="button" class="small" onClick=${() => edit('')}>Discard</button>${hint && html`<small class="hint">${hint}</small>`}</form>`;
}

/** A setting that is 1 or 0. @param {{label: string, value: string, hint: string, mayEdit: boolean, onSave: (value: string) => unknown}} props */
export function Switch({ label, value, hint, mayEdit, onSave }) {
  const isOn = value === '1';
  const action = `Turn ${isOn ? 'off' : 'on'}`;
  const toggle = async () => (await confirmed(`${action}: ${label}?`, hint, action)) && onSave(isOn ? '0' : '1');
  return html`<button class="switch" role="switch" aria-checked=${String(isOn)} aria-label=${label} disabled=${!mayEdit} onClick=${toggle}>${isOn ? 'On' : 'Off'}</button>`;
}

/** The list is reversed in CSS, which keeps it scrolled to its newest line. @param {{lines?: (Api<'BotLogLine'> | Api<'StrategyDetailsLine'>)[]}} props */
export const LogLines = ({ lines }) => html`<div class="log" tabindex="0"><div>${lines?.map(
  (line) => html`<p><time>${clock('time' in line ? line.time : line.timeMicros / 1000)}</time><span>${withNames(line.text)}</span></p>`)}</div></div>`;

/**
 * One of a few, chosen by a click.
 * @param {{label: string, choices: string[], chosen: string, onChoose: (choice: string) => void, words?: Record<string, string>}} props
 */
export function Choice({ label, choices, chosen, onChoose, words: named = {} }) {
  const choose = (/** @type {string} */ choice) => {
    onChoose(choice);
    changed();
  };
  return html`<div class="choice" role="group" aria-label=${label}>
    ${choices.map(
      (choice) => html`<button type="button" aria-pressed=${choice === chosen} onClick=${() => choose(choice)}>${named[choice] ?? choice}</button>`,
    )}
  </div>`;
}

/** @param {{label: string, name: string, value: string, options: [string, string][], onChoose: (value: string) => void}} props */
export function Select({ label, name, value, options, onChoose }) {
  const choose = (/** @type {FieldEvent} */ event) => {
    onChoose(event.target.value);
    changed();
  };
  return html`<label>${label}<select name=${name} onChange=${choose}>
    ${options.map(([each, text]) => html`<option key=${each} value=${each} selected=${each === value}>${text}</option>`)}</select></label>`;
}
