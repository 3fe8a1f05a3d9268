// @ts-check
import { confirmed } from '../dialogs.js';
import { Component, html } from '../lib.js';
import { call, cell, explain, note } from '../live.js';
import { Fetched, Panel } from '../parts.js';

export const channels = {};

/** @type {Record<Api<'Right'>, string>} */
const RIGHTS = {
  read: 'read all trading data',
  trade: 'place, amend and cancel orders',
  halt: 'halt trading',
  risk: 'set limits, resume trading, approve changes, correct the ledger, define shards',
  strategies: 'define, start, stop and configure strategies; start, stop and roll back bots',
  cluster: 'raise capacities and the behaviour level, kill processes of a demo',
  people: 'manage users',
  audit: 'read the audit log',
  push: 'push and remove the code of bots',
  run: 'act as a runner of bots',
};

/** The user's API keys. A new key's secret is kept only while this page is open. */
export class Page extends Component {
  state = { secret: '', reload: 0 };

  /** @param {FormEvent} event */
  create = async (event) => {
    event.preventDefault();
    const form = event.target;
    const fields = new FormData(form);
    if (!fields.has('right')) {
      note('bad', 'API key not created', 'Select at least one right.');
      return;
    }
    const { data, problem } = await call('POST', '/v1/keys', { name: String(fields.get('name')), rights: fields.getAll('right').join(',') });
    if (problem) {
      note('bad', 'API key not created', explain(problem));
    } else {
      form.reset();
      this.setState({ secret: data?.key, reload: this.state.reload + 1 });
    }
  };

  /** @param {string} name */
  async revoke(name) {
    if (await confirmed(`Revoke the API key ${name}?`, 'Programs that use it lose access at once. Their open orders stay open.', 'Revoke key')) {
      const { problem } = await call('DELETE', `/v1/keys/${name}`);
      note(problem ? 'bad' : 'good', problem ? explain(problem) : `API key ${name} revoked`);
      this.setState({ secret: '', reload: this.state.reload + 1 });
    }
  }

  render() {
    const list = (/** @type {Api<'ApiKey'>[] | undefined} */ keys, /** @type {Problem | undefined} */ problem) => html`
      <${Panel} title="Your API keys" value=${keys} problem=${problem} isEmpty=${keys?.length === 0} why="You have no API keys." class="w7">
        <ul class="lines">${keys?.map((key) => html`<li key=${key.name}><span><b>${key.name}</b> <small>${key.rights.replaceAll(',', ', ')}${key.isLegacy && '; legacy key: cannot send commands that were added after its release'}</small></span>
          <button class="small danger" onClick=${() => this.revoke(key.name)}>Revoke</button></li>`)}</ul>
      <//>`;
    return html`<div class="grid">
      <${Fetched} key=${this.state.reload} path="/v1/keys" every=${10000} show=${list} />
      <${Panel} title="New API key" class="w5"><form class="ticket" onSubmit=${this.create}>
        <label>Name: lowercase letters, digits and hyphens<input name="name" required autocomplete="off" /></label>
        <fieldset>${cell.me?.rights.map((right) => html`<label key=${right} class="tick">
          <input type="checkbox" name="right" value=${right} defaultChecked=${right === 'read'} /> <span><b>${right}:</b> <small>${RIGHTS[right]}</small></span></label>`)}</fieldset>
        <button class="primary">Create key</button>
        ${this.state.secret && html`<p role="status">Copy the key now: it is not shown again. Send it as <code>Authorization: Bearer KEY</code>.</p>
          <code class="secret">${this.state.secret}</code>`}
      </form><//>
    </div>`;
  }
}
