// @ts-check
import { haltEverything } from '../actions.js';
import { confirmed } from '../dialogs.js';
import { html } from '../lib.js';
import { call, cell, changed, command, limitInCoins, limitUse, may } from '../live.js';
import { limitName, nameOf } from '../names.js';
import { Editable, Fetched, Panel, Select, Switch, Use } from '../parts.js';
import { ScopeState } from '../states.js';
import { forApi, inPlainUnit, isUnlimited, readable, SWITCH_LIMITS } from '../units.js';

export const channels = { limits: 500, 'trading-states': 500, changes: 500 };

/** A demo's sign-in link for a second user, the shard whose limits are shown, and the choices for a new limit. */
const view = { link: '', shard: '', scope: 'everything', limit: /** @type {Api<'RiskLimit'>} */ ('DAILY_LOSS_UNITS') };

/** @param {{shard?: string, account?: string, strategy?: string}} row the scope that a row is about, as commands name it */
export const scope = ({ shard, account, strategy }) => ({ shard, account, strategy });

async function invite() {
  const { data } = await call('POST', '/v1/demo/second-person');
  view.link = data?.link ?? '';
  changed();
}

/** @param {Api<'Change'>} change */
const needsOther = (change) => cell.me?.principal === change.askedBy && !cell.figures.summary?.data.singleOperator;

function Changes() {
  const changes = cell.figures.changes?.data;
  const decide = (/** @type {Api<'Change'>} */ change, /** @type {'approve' | 'drop'} */ decision) =>
    command(`${decision === 'approve' ? 'Approve' : 'Reject'} change ${change.id}`, 'PUT', `/v1/changes/${change.id}`, { decision });
  return Boolean(changes?.length) && html`<${Panel} title="Pending approval" class="w12">
    <ul class="changes">${changes?.map(
      (change) => html`<li key=${change.id}>
        <span><b>${readable(change.text)}</b><small>requested by ${change.askedBy}</small></span>
        ${may('risk') && html`<button class="primary" disabled=${needsOther(change)}
            title=${needsOther(change) ? 'Another user must approve your own request' : ''}
            onClick=${() => decide(change, 'approve')}>Approve</button>
          <button onClick=${() => decide(change, 'drop')}>Reject</button>`}
      </li>`,
    )}</ul>
    ${cell.isDemo && may('risk') && html`<p class="dim">In this demo you can also act as the second user: ${
      view.link
        ? html`open <a href=${view.link} target="_blank" rel="noreferrer">this link</a> in a private window or another browser.`
        : html`<button class="link" onClick=${invite}>create a sign-in link</button>.`
    }</p>`}
  <//>`;
}

/** @param {string} meaning */
const inWords = (meaning) => meaning.replace('1: ', 'when on, ').replace('; 0: ', '; when off, ').replace(/^./, (first) => first.toUpperCase());

/** @param {{limit: Api<'LimitUsage'>}} props */
function Limit({ limit }) {
  const name = limitName(limit.limit, Boolean(limit.shard));
  const what = `${name} of ${nameOf(limit.scope)}`;
  const isSwitch = SWITCH_LIMITS.has(limit.limit);
  const removal = limit.limit.endsWith('_LOTS') ? { value: 'unlimited' } : { remove: true };
  const save = (/** @type {string} */ value) =>
    command(what, 'PUT', '/v1/limits', { ...scope(limit), limit: limit.limit, ...(/^(none|no limit)$/i.test(value) ? removal : { value }) },
      isSwitch ? () => `${what}: ${value === '1' ? 'on' : 'off'}` : undefined);
  return html`<li><span title=${inWords(limit.meaning)}>${name}</span>
    ${limit.used !== undefined && !isUnlimited(limit.value) && html`<${Use} used=${limit.used} of=${limit.value} text="${limitUse(limit)} used" />`}
    <${isSwitch ? Switch : Editable} id="${limit.scope}/${limit.limit}" label=${what} value=${limit.value} unit=${limit.unit} mayEdit=${may('risk')} onSave=${save}
      hint="${inWords(limit.meaning)}.${isSwitch ? '' : ' Enter none to remove an optional limit.'}" />
    ${limitInCoins(limit) && html`<small>= ${limitInCoins(limit)}</small>`}</li>`;
}

/** With more shards, the user selects one. */
/** A quantity without a limit would seem to contradict the limit on its value, so it is folded away. @param {{limits: Api<'LimitUsage'>[]}} props */
function LimitList({ limits }) {
  const unlimited = limits.filter((each) => isUnlimited(each.value));
  const list = (/** @type {Api<'LimitUsage'>[]} */ some) => html`<ul class="lines limits">${some.map((each) => html`<${Limit} key=${each.limit} limit=${each} />`)}</ul>`;
  return html`${list(limits.filter((each) => !unlimited.includes(each)))}
    ${unlimited.length > 0 && html`<details><summary class="dim">Not set</summary>${list(unlimited)}</details>`}`;
}

const MAX_SHOWN_SHARDS = 2;

/** @param {{limits: Api<'LimitUsage'>[]}} props a panel for each scope that has limits */
function Limits({ limits }) {
  const shards = [...new Set(limits.flatMap((each) => each.shard ?? []))];
  const chosen = shards.length > MAX_SHOWN_SHARDS && (shards.find((each) => each === view.shard) ?? shards[0]);
  const choice = html`<${Select} label="Market" name="shard" value=${chosen} options=${shards.map((each) => [each, nameOf(each)])} onChoose=${(/** @type {string} */ to) => (view.shard = to)} />`;
  return [...new Set(limits.filter((each) => !chosen || !each.shard || each.shard === chosen).map((each) => each.scope))].map(
    (name) => html`<${Panel} key=${name === chosen ? 'chosen' : name} title=${name === chosen ? 'Limits' : `Limits of ${nameOf(name)}`} class="${chosen ? 'w6' : 'w4'} card" actions=${name === chosen && choice}>
      <${LimitList} limits=${limits.filter((each) => each.scope === name)} />
    <//>`);
}

/** @param {{scopes: Api<'ScopeState'>[], types: Api<'LimitType'>[]}} props */
function NewLimit({ scopes, types }) {
  const type = types.find((each) => each.limit === view.limit);
  const { unit } = inPlainUnit('', type?.unit ?? '');
  const isSwitch = SWITCH_LIMITS.has(view.limit);
  const add = async (/** @type {FormEvent} */ event) => {
    event.preventDefault();
    const field = event.target.amount;
    const target = scope(scopes.find((each) => each.scope === view.scope) ?? scopes[0]);
    const { data } = await command(`${limitName(view.limit, Boolean(target.shard))} of ${nameOf(view.scope)}`, 'PUT', '/v1/limits', { ...target, limit: view.limit, value: forApi(field.value.trim(), unit) });
    field.value = data && !isSwitch ? '' : field.value;
  };
  return html`<${Panel} title="Add a limit"><form class="ticket filters" onSubmit=${add}>
      <${Select} label="Scope" name="scope" value=${view.scope} options=${scopes.map((each) => [each.scope, nameOf(each.scope)])} onChoose=${(/** @type {string} */ to) => (view.scope = to)} />
      <${Select} label="Limit" name="limit" value=${view.limit} options=${types.map((each) => [each.limit, limitName(each.limit, view.scope.includes('#'))])} onChoose=${(/** @type {Api<'RiskLimit'>} */ to) => (view.limit = to)} />
      <label>Value${isSwitch ? html`<select name="amount"><option value="1">On</option><option value="0">Off</option></select>`
        : html`<span><input name="amount" required autocomplete="off" /><small>${unit}</small></span>`}</label>
      <button class="primary">Add limit</button>
    </form><small>${inWords(type?.meaning ?? '')}.${!isSwitch && ` Enter ${unit === '%' ? 'a percentage' : type?.accepts}.`}</small><//>`;
}

/** @param {Api<'ScopeState'>} row */
async function halt(row) {
  const action = `Halt ${nameOf(row.scope)}`;
  if (await confirmed(`${action}?`, 'Its entries are cancelled, and new ones are rejected until you resume. Its positions and their stops stay.', 'Halt entries')) {
    await command(action, 'POST', '/v1/entry-halts', scope(row));
  }
}

/** @param {Api<'ScopeState'>} row */
async function kill(row) {
  const action = `Kill ${nameOf(row.scope)}`;
  if (row.scope === 'everything') {
    await haltEverything();
  } else if (await confirmed(`${action}?`, 'Its orders are cancelled. Its positions stay open, and their STOPS ARE SUSPENDED.', 'Kill and suspend stops')) {
    await command(action, 'POST', '/v1/kills', scope(row));
  }
}

/** @param {{rows: Api<'ScopeState'>[]}} props */
function States({ rows }) {
  const resume = (/** @type {Api<'ScopeState'>} */ row) => command(`Resume ${nameOf(row.scope)}`, 'PUT', '/v1/trading-states', { ...scope(row), state: 'ACTIVE' });
  const reduce = (/** @type {Api<'ScopeState'>} */ row) =>
    command(`Make ${nameOf(row.scope)} reduce-only`, 'PUT', '/v1/trading-states', { ...scope(row), state: 'REDUCING' });
  return html`<ul class="lines columns">${rows.map(
    (row) => html`<li key=${row.scope}><b>${nameOf(row.scope)}</b><span class="row"><${ScopeState} row=${row} />
      ${row.state !== 'ACTIVE' && may('risk') && html`<button class="small" onClick=${() => resume(row)}>Resume</button>`}
      ${row.state === 'ACTIVE' && may('risk') && html`<button class="small" onClick=${() => reduce(row)}>Reduce-only</button>`}
      ${row.state !== 'HALTED' && may('halt') && html`<button class="small" onClick=${() => halt(row)}>Halt</button>`}
      ${row.state !== 'HALTED' && may('halt') && html`<button class="small danger" onClick=${() => kill(row)}>Kill</button>`}</span></li>`,
  )}</ul>`;
}

export function Page() {
  const states = cell.figures['trading-states']?.data;
  const limits = cell.figures.limits?.data;
  const quiet = states?.filter((row) => (row.shard || row.account) && row.state === 'ACTIVE') ?? [];
  return html`<div class="grid">
    <${Changes} />
    <${Panel} title="Trading states" value=${states} class="w12">
      <${States} rows=${states?.filter((row) => !quiet.includes(row))} />
      ${quiet.length > 0 && html`<details><summary class="dim">${quiet.length} accounts and markets</summary><${States} rows=${quiet} /></details>`}
      <small>One user can halt trading or tighten a limit; resuming or loosening needs ${cell.figures.summary?.data.singleOperator ? 'a confirmation' : 'four-eyes approval'}.</small>
    <//>
    ${limits?.length ? html`<${Limits} limits=${limits} />` : html`<${Panel} title="Limits" value=${limits} isEmpty=${true} why="No limits are set, so all orders are rejected." />`}
    ${may('risk') && html`<${Fetched} path="/v1/limit-types" isLast=${Boolean} show=${(/** @type {Api<'LimitType'>[] | undefined} */ types) =>
      types && states && html`<${NewLimit} scopes=${states} types=${types} />`} />`}
  </div>`;
}
