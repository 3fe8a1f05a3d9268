// @ts-check
import { html } from '../lib.js';
import { cell, changed, inCell } from '../live.js';
import { nameOf } from '../names.js';
import { Choice, Fetched, Fills, Panel, Select } from '../parts.js';
import { OrderTable } from './orders.js';

export const channels = {};

const PAGE_ROWS = 50;

/** @type {Record<string, string>} named as the API's query parameters; from and to are local times */
const filter = { shard: '', strategy: '', side: '', from: '', to: '' };

/** @type {{list: string, cursors: string[], reload: number}} the cursors lead from the first page to the one that is shown */
const view = { list: 'fills', cursors: [], reload: 0 };

/** @param {string[]} cursors */
function turnTo(cursors) {
  view.cursors = cursors;
  view.reload++;
  changed();
}

/** @param {string} name @returns {(value: string) => void} */
const setFilter = (name) => (value) => {
  filter[name] = value;
  turnTo([]);
};

/** @param {Record<string, string>} [more] */
function query(more = {}) {
  const given = Object.entries(filter).filter(([, value]) => value)
    .map(([name, value]) => [name, name === 'from' || name === 'to' ? new Date(value).toISOString() : value]);
  return new URLSearchParams([...given, ...Object.entries(more)]).toString();
}

function Filters() {
  const summary = cell.figures.summary?.data;
  const select = (/** @type {string} */ name, /** @type {string} */ label, /** @type {string[][]} */ options) =>
    html`<${Select} label=${label} name=${name} value=${filter[name]} options=${[['', 'All'], ...options]} onChoose=${setFilter(name)} />`;
  const time = (/** @type {string} */ name, /** @type {string} */ label) => html`<label>${label}
    <input type="datetime-local" name=${name} max="9999-12-31T23:59" defaultValue=${filter[name]} onChange=${(/** @type {FieldEvent} */ event) => setFilter(name)(event.target.value)} /></label>`;
  return html`<div class="ticket filters">
    ${select('shard', 'Market', (summary?.positions ?? []).map((each) => [each.shard, nameOf(each.shard)]))}
    ${select('strategy', 'Source', [['by hand', 'Manual'], ...(summary?.strategies ?? []).map((each) => [each.name, each.name])])}
    ${select('side', 'Side', [['BUY', 'Buy'], ['SELL', 'Sell']])}${time('from', 'From')}${time('to', 'To')}
  </div>`;
}

/** @param {(Api<'FillEntry'> | Api<'Order'>)[] | undefined} rows @param {Problem} [problem] */
function results(rows, problem) {
  const isFills = view.list === 'fills';
  const last = rows?.length === PAGE_ROWS && rows.at(-1);
  const paging = html`<button class="small" onClick=${() => turnTo([])}>Refresh</button>
    <button class="small" disabled=${view.cursors.length === 0} onClick=${() => turnTo(view.cursors.slice(0, -1))}>Newer</button>
    <button class="small" disabled=${!last} onClick=${() => last && turnTo([...view.cursors, 'at' in last ? last.at : String(last.id)])}>Older</button>
    <a href=${inCell(`/v1/${view.list}.csv?${query()}`)} download>Export CSV</a>`;
  return html`<${Panel} title=${isFills ? 'Fill history' : 'Order history'} value=${rows} problem=${problem} isEmpty=${rows?.length === 0} why="Nothing matches the filter." actions=${paging}>
    ${isFills ? html`<${Fills} fills=${rows?.flatMap((row) => ('data' in row ? [row.data] : []))} />` : html`<${OrderTable} orders=${rows} />`}
  <//>`;
}

export function Page() {
  const before = view.cursors.at(-1);
  const choose = (/** @type {string} */ list) => {
    view.list = list;
    turnTo([]);
  };
  return html`<div class="grid">
    <${Panel} title="History" actions=${html`<${Choice} label="list" choices=${['fills', 'orders']} words=${{ fills: 'All fills', orders: 'All orders' }} chosen=${view.list} onChoose=${choose} />`}>
      <${Filters} />
      <small>The edge keeps the latest 20 000 fills and 5 000 ended orders. Export older ones with lockstep archive export.</small>
    <//>
    <${Fetched} key=${view.reload} path="/v1/${view.list}?${query({ limit: String(PAGE_ROWS), ...(before ? { before } : {}) })}" isLast=${Boolean} show=${results} />
  </div>`;
}
