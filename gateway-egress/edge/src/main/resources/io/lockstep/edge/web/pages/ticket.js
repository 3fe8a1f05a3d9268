// @ts-check
import { CheckList } from '../checks.js';
import { amount, exact, words } from '../format.js';
import { Component, html } from '../lib.js';
import { call, cell, coinEquivalent, command, explain, may } from '../live.js';
import { nameOf, withNames } from '../names.js';
import { Choice, Select } from '../parts.js';
import { describe, EXTRAS, FIELDS, fieldsOf, isComplete, isPriced, requestOf, TYPES } from './order-form.js';

const CHECK_AGAIN_MS = 2000;

/**
 * @import { Form } from './order-form.js'
 * @typedef {{positions: Api<'Position'>[], quote: Api<'Quote'>}} Props
 * @typedef {Form & {shard: string, verdict: Api<'OrderCheck'> | null, problem: Problem | null}} State
 */

/**
 * The order ticket, which previews the risk checks while the order is typed. It gets one position for each account.
 * @extends {Component<Props, State>}
 */
export class Ticket extends Component {
  /** @type {State} */
  state = { side: 'BUY', type: 'LIMIT', extra: 'none', timeInForce: 'GTC', shard: '', values: {}, postOnly: false, reduceOnly: false, verdict: null, problem: null };
  timer = 0;
  isGone = false;
  /** Not in the state, which changes only at the next render: a double click is faster. */
  isSending = false;

  componentWillUnmount() {
    this.isGone = true;
    clearTimeout(this.timer);
  }

  position() {
    return this.props.positions.find((each) => each.shard === this.state.shard) ?? this.props.positions[0];
  }

  order() {
    return requestOf(this.state, this.position().shard);
  }

  /** @param {object} change */
  set(change) {
    this.setState({ ...change, verdict: null, problem: null });
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.check(), 250);
  }

  /** @param {string} name @param {string} text */
  write(name, text) {
    this.state.values[name] = text;
    this.set({});
  }

  async check() {
    clearTimeout(this.timer);
    if (!isComplete(this.state)) {
      return;
    }
    const order = this.order();
    const { data, problem } = await call('POST', '/v1/order-checks', order);
    if (this.isGone || JSON.stringify(order) !== JSON.stringify(this.order())) {
      return; // the order has changed, and has its own check
    }
    this.setState({ verdict: data ?? null, problem: problem ?? null });
    clearTimeout(this.timer);
    if (data || problem?.status === 0) {
      this.timer = setTimeout(() => this.check(), CHECK_AGAIN_MS); // the market moves, and the edge may be back
    }
  }

  /** A placed order clears the quantity, so that a second click has nothing to send. @param {Event} event */
  submit = async (event) => {
    event.preventDefault();
    if (this.isSending || !isComplete(this.state)) {
      return;
    }
    this.isSending = true;
    this.setState({});
    const order = this.order();
    const { shard, quantityAsset } = this.position();
    const coins = coinEquivalent(this.state.values.quantity, shard);
    const text = describe(order, coins ? `${quantityAsset} (${coins})` : quantityAsset);
    const { data } = await command(`Order to ${text}`, 'POST', '/v1/orders', order, (response) => `Order ${response.order} placed: ${text}`);
    this.isSending = false;
    this.write('quantity', data?.outcome === 'done' ? '' : this.state.values.quantity);
  };

  /** @param {string} name */
  field(name) {
    const [label, unit] = FIELDS[name];
    const isWrong = this.state.problem?.field === name;
    const shown = { base: this.position().quantityAsset, quote: this.props.quote.quoteAsset }[unit] ?? unit;
    const coins = unit === 'base' ? coinEquivalent(this.state.values[name], this.position().shard) : '';
    return html`<label key=${name} class=${isWrong ? 'wrong' : ''}>${coins ? `${label} = ${coins}` : label}
      <span><input inputmode="decimal" autocomplete="off" name=${name} value=${this.state.values[name] ?? ''} aria-invalid=${isWrong}
        onInput=${(/** @type {FieldEvent} */ event) => this.write(name, event.target.value)} /><small>${shown}</small></span></label>`;
  }

  /** @param {'postOnly' | 'reduceOnly'} name @param {string} label */
  tick(name, label) {
    const turn = (/** @type {FieldEvent} */ event) => this.set({ [name]: event.target.checked });
    return html`<label class="tick"><input type="checkbox" checked=${this.state[name]} onChange=${turn} /> ${label}</label>`;
  }

  /** @param {'shard' | 'type' | 'extra' | 'timeInForce'} name @param {string} label @param {[string, string][]} options @param {object} [reset] */
  select(name, label, options, reset) {
    return html`<${Select} label=${label} name=${name} value=${this.state[name]} options=${options} onChoose=${(/** @type {string} */ to) => this.set({ [name]: to, ...reset })} />`;
  }

  estimate() {
    const estimate = this.state.verdict?.estimate;
    const { account, asset, quantityAsset } = this.position();
    const balances = (cell.figures.balances?.data ?? []).filter((each) => each.account === account && [asset, quantityAsset].includes(each.asset));
    const fee = estimate?.fee ? `${amount(estimate.fee)} ${estimate.asset} (${estimate.feePercent}% ${estimate.liquidity.toLowerCase()})` : 'rate not known yet';
    return html`<dl class="estimate">
      <dt>Order value</dt><dd>${estimate ? `${amount(estimate.value)} ${estimate.asset}` : '–'}</dd>
      <dt>Est. fee</dt><dd>${estimate ? fee : '–'}</dd>
      <dt>Balance</dt><dd>${balances.length === 0 ? '–' : balances.map((each) =>
        html`<div>${amount(each.balance, each.asset === asset ? 2 : 5)} ${each.asset}${each.isConfirmed ? '' : ' (unconfirmed)'}</div>`)}</dd>
    </dl>`;
  }

  verdict() {
    const { verdict, problem } = this.state;
    if (problem) {
      return html`<p class="verdict bad" role="alert">${explain(problem)}</p>`;
    }
    if (!verdict) {
      return html`<p class="verdict dim">Risk checks are previewed here when all fields are filled in.</p>`;
    }
    const checks = verdict.checks.toReversed();
    const kind = verdict.passes ? 'good' : verdict.isCheckedAtTrigger ? '' : 'bad';
    return html`<div class="verdict ${kind}"><p role="status">${verdict.isCheckedAtTrigger && 'Risk checks run when the order triggers. At current prices: '}<b>${
      verdict.passes ? `Would pass all ${checks.length} checks` : `Would be rejected: ${withNames(verdict.why ?? '')}`
    }</b></p>
      <details open=${kind === 'bad'}><summary>Risk checks</summary><${CheckList} checks=${checks} /></details></div>`;
  }

  render() {
    const { side, type } = this.state;
    const { positions, quote } = this.props;
    const best = side === 'BUY' ? quote.bid : quote.ask;
    const priced = isPriced(this.state);
    const isReady = may('trade') && !this.isSending && isComplete(this.state);
    return html`<form class="ticket" onSubmit=${this.submit}>
      <${Choice} label="side" choices=${['BUY', 'SELL']} chosen=${side} words=${{ BUY: 'Buy', SELL: 'Sell' }} onChoose=${(/** @type {string} */ to) => this.set({ side: to })} />
      ${positions.length > 1 && this.select('shard', 'Account', positions.map((each) => [each.shard, nameOf(each.shard)]))}
      ${this.select('type', 'Order type', Object.entries(TYPES).map(([each, { name }]) => [each, name]), { extra: 'none' })}
      <div class="pair">
        ${TYPES[type].extras.length > 0 && this.select('extra', 'Advanced', ['none', ...TYPES[type].extras].map((each) => [each, EXTRAS[each].name]))}
        ${priced && this.select('timeInForce', 'Time in force', ['GTC', 'IOC', 'FOK', 'GTD'].map((each) => [each, each]))}
      </div>
      ${fieldsOf(this.state).map((name) => this.field(name))}
      ${priced && best && html`<button type="button" class="link" onClick=${() => this.write('price', best)}>Use best ${side === 'BUY' ? 'bid' : 'ask'}: ${exact(best)}</button>`}
      <div class="ticks">${priced && this.tick('postOnly', 'Post-only')}${this.tick('reduceOnly', 'Reduce-only')}</div>
      <button class="send ${side.toLowerCase()}" disabled=${!isReady}>${may('trade') ? `${words(side)} ${this.position().quantityAsset}` : 'Trading needs the trader role'}</button>
      ${this.estimate()}
      ${this.verdict()}
    </form>`;
  }
}
