// @ts-check
import { amount, sourceOf } from '../format.js';
import { html } from '../lib.js';
import { call, cell, changed, explain, inCell } from '../live.js';
import { accountName } from '../names.js';
import { Figure, Panel, Profit, Select } from '../parts.js';

/**
 * The fields of a statement that the panel shows.
 * @typedef {{asset: string, from: string, to: string, profit: number, profitPart: number | null, fees: number, funding: number,
 *   drawdownPart: number | null, sharpe: number | null, trades: number, winRate: number | null, fills: number, notes: string[]}} Statement
 */

const TABLES = ['metrics', 'strategies', 'instruments', 'days', 'positions', 'balances', 'transfers', 'fees', 'funding', 'trades', 'fills'];

/** An empty field selects everything. */
const selection = { from: '', to: '', strategy: '', account: '', asset: '' };

/** @type {{query: string, isLoading: boolean, statement?: Statement, problem?: Problem} | undefined} */
let shown;

async function show(/** @type {FormEvent} */ event) {
  event.preventDefault();
  const query = new URLSearchParams(Object.entries(selection).filter(([, value]) => value !== '')).toString();
  shown = { query, isLoading: true };
  changed();
  const { data, problem } = await call('GET', /** @type {'/v1/statement'} */ (`/v1/statement?${query}`));
  shown = { query, isLoading: false, statement: /** @type {Statement | undefined} */ (data), problem };
  changed();
}

/** @param {number | null} part */
const percent = (part) => (part === null ? '–' : `${(part * 100).toFixed(2)} %`);

/** @param {{statement: Statement, query: string}} props */
function Summary({ statement, query }) {
  const time = (/** @type {string} */ iso) => iso.slice(0, 19).replace('T', ' ');
  const money = (/** @type {number} */ value) => html`<${Profit} value=${value.toFixed(8)} />`;
  return html`<p class="dim">${time(statement.from)} to ${time(statement.to)} UTC, in ${statement.asset}</p>
    <dl class="figures">
      <${Figure} label="Net PnL" hint=${percent(statement.profitPart)}>${money(statement.profit)}<//>
      <${Figure} label="Fees" hint="paid">${amount(statement.fees.toFixed(8))}<//>
      <${Figure} label="Funding">${money(statement.funding)}<//>
      <${Figure} label="Max drawdown" hint="Sharpe ${statement.sharpe?.toFixed(2) ?? '–'}">${percent(statement.drawdownPart)}<//>
    </dl>
    ${statement.notes.map((text) => html`<p class="dim" key=${text}>Note: ${text}.</p>`)}
    <p class="downloads"><a href=${inCell(`/v1/statement.html?${query}`)} target="_blank">Open the full statement</a>
      <a href=${inCell(`/v1/statement.html?${query}`)} download="statement.html">HTML</a><a href=${inCell(`/v1/statement?${query}`)} download="statement.json">JSON</a>
      <span class="dim">CSV:</span>${TABLES.map((table) => html`<a key=${table} href=${inCell(`/v1/statement.csv?table=${table}&${query}`)} download>${table}</a>`)}</p>`;
}

/** @param {{label: string, name: 'strategy' | 'account' | 'asset', all: string, values: string[], text?: (value: string) => string}} props */
function Filter({ label, name, all, values, text = (value) => value }) {
  return html`<${Select} label=${label} name=${name} value=${selection[name]} onChoose=${(/** @type {string} */ value) => (selection[name] = value)}
    options=${[['', all], ...[...new Set(values)].map((value) => [value, text(value)])]} />`;
}

/** @param {{label: string, name: 'from' | 'to'}} props */
function Day({ label, name }) {
  return html`<label>${label}<input type="date" name=${name} defaultValue=${selection[name]}
    onChange=${(/** @type {FieldEvent} */ event) => (selection[name] = event.target.value)} /></label>`;
}

/** Creates a statement for a period, a strategy or an account. The edge replays the log for it. */
export function StatementPanel() {
  const strategies = (cell.figures.strategies?.data ?? []).map((each) => each.name);
  const accounts = (cell.figures.balances?.data ?? []).map((each) => String(each.account));
  const assets = [...new Set((cell.figures.profit?.data ?? []).map((row) => row.asset))];
  return html`<${Panel} title="Statement" class="w12 statement">
    <form class="ticket filters" onSubmit=${show}>
      <${Day} label="First day (UTC)" name="from" /><${Day} label="Last day" name="to" />
      <${Filter} label="Strategy" name="strategy" all="All" values=${[...strategies, 'by hand']} text=${sourceOf} />
      <${Filter} label="Account" name="account" all="All" values=${accounts} text=${accountName} />
      ${assets.length > 1 && html`<${Filter} label="Asset" name="asset" all="Default" values=${assets} />`}
      <button class="primary" disabled=${shown?.isLoading}>${shown?.isLoading ? 'Replaying the log…' : 'Create statement'}</button>
    </form>
    ${shown?.problem && html`<p class="empty" role="alert">${explain(shown.problem)}</p>`}
    ${shown?.statement && html`<${Summary} statement=${shown.statement} query=${shown.query} />`}
  <//>`;
}
