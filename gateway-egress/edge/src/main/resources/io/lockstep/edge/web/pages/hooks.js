// @ts-check
import { confirmed } from '../dialogs.js';
import { dateTime, exact, words } from '../format.js';
import { Component, html } from '../lib.js';
import { call, explain, may, note } from '../live.js';
import { nameOf } from '../names.js';
import { Fetched, Panel, State } from '../parts.js';

export const channels = {};

const MESSAGE = '{"time": "{{timenow}}", "symbol": "{{ticker}}", "position": "{{strategy.position_size}}", "stop": "2%", "retry": true}';

/** @param {Api<'ReceivedSignal'>[] | undefined} signals @param {Problem | undefined} problem */
const signalList = (signals, problem) => html`
  <${Panel} title="Signals" value=${signals} problem=${problem} isEmpty=${signals?.length === 0} why="No signal has arrived yet." class="w12">
    <ul class="lines signals">${signals?.map((signal) => html`<li>
      <span><b>${signal.hook}</b> <small>${dateTime(signal.time)}</small><br /><code>${signal.body}</code><br /><small>${signal.detail}</small></span>
      <${State} state=${signal.result === 'ACCEPTED' ? 'ACTIVE' : 'REJECTED'} text=${words(signal.result)} /></li>`)}</ul>
  <//>`;

/** @param {Api<'Position'>[] | undefined} positions */
const shardChoices = (positions) => html`<fieldset>${positions?.map(({ shard }) => html`<label key=${shard} class="tick">
  <input type="checkbox" name="shard" value=${shard} /> <span>${nameOf(shard)}</span></label>`)}</fieldset>`;

/** Hooks and their signals. A new URL is kept only while this page is open. */
export class Page extends Component {
  state = { url: '', reload: 0 };

  /** @param {Problem | undefined} problem @param {string} success */
  finish(problem, success, url = '') {
    note(problem ? 'bad' : 'good', problem ? explain(problem) : success);
    this.setState({ url, reload: this.state.reload + 1 });
  }

  /** @param {FormEvent} event */
  define = async (event) => {
    event.preventDefault();
    const fields = new FormData(event.target);
    if (!fields.has('shard')) {
      note('bad', 'Hook not saved', 'Select at least one market.');
      return;
    }
    const body = { shards: fields.getAll('shard').join(','), maxPosition: String(fields.get('maxPosition')) };
    const { problem } = await call('PUT', `/v1/hooks/${encodeURIComponent(String(fields.get('name')))}`, body);
    this.finish(problem, 'Hook saved');
  };

  /** @param {Api<'Hook'>} hook */
  async createUrl({ name, user }) {
    if (!user || (await confirmed(`Replace the URL of ${name}?`, 'The current URL stops working at once.', 'Replace URL'))) {
      const { data, problem } = await call('POST', `/v1/hooks/${encodeURIComponent(name)}/secret`);
      this.finish(problem, 'URL created', data?.url);
    }
  }

  /** @param {Api<'Hook'>} hook */
  async revoke({ name }) {
    if (await confirmed(`Revoke the URL of ${name}?`, 'Its signals are rejected from now on. Its positions and stops stay.', 'Revoke URL')) {
      const { problem } = await call('DELETE', `/v1/hooks/${encodeURIComponent(name)}/secret`);
      this.finish(problem, 'URL revoked');
    }
  }

  /** @param {Api<'Hook'>[] | undefined} hooks @param {Problem | undefined} problem */
  hookList = (hooks, problem) => html`
    <${Panel} title="Hooks" value=${hooks} problem=${problem} isEmpty=${hooks?.length === 0} why="A hook trades the alerts of TradingView or another service." class="w7">
      <ul class="lines">${hooks?.map((hook) => html`<li key=${hook.name}>
        <span><b>${hook.name}</b> <${State} state=${hook.state} /><br />
          <small>${hook.shards.join(', ')}; up to ${exact(hook.maxPosition)} ${hook.asset} each; ${hook.user ? `URL by ${hook.user}` : 'no URL'}</small></span>
        <span>${may('trade') && html`<button class="small" onClick=${() => this.createUrl(hook)}>New URL</button> `}
          ${hook.user && may('halt') && html`<button class="small danger" onClick=${() => this.revoke(hook)}>Revoke</button>`}</span></li>`)}</ul>
      ${this.state.url && html`<div class="ticket"><p role="status">Copy the webhook URL now: it is not shown again.</p><code class="secret">${this.state.url}</code>
        <p>Message for the alert of a TradingView strategy:</p><code class="secret">${MESSAGE}</code></div>`}
    <//>`;

  render() {
    return html`<div class="grid">
      <${Fetched} key=${this.state.reload} path="/v1/hooks" every=${5000} show=${this.hookList} />
      ${may('strategies') && html`<${Panel} title="Add or change a hook" class="w5"><form class="ticket" onSubmit=${this.define}>
        <label>Name: lowercase letters, digits and hyphens<input name="name" required autocomplete="off" /></label>
        <${Fetched} path="/v1/positions" every=${60000} show=${shardChoices} />
        <label>Largest position in each market, such as 1000 USDT<input name="maxPosition" required autocomplete="off" /></label>
        <button class="primary">Save hook</button>
      </form><//>`}
      <${Fetched} path="/v1/signals" every=${2000} show=${signalList} />
    </div>`;
  }
}
