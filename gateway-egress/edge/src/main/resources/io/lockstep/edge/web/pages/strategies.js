// @ts-check
import { label, scopeName, sum, words } from '../format.js';
import { html } from '../lib.js';
import { cell, command, may } from '../live.js';
import { Editable, Panel, Profit } from '../parts.js';
import { StrategyState } from '../states.js';

export const channels = { strategies: 500, profit: 1000 };

/** @type {Record<Api<'StrategyState'>, Api<'ControlStrategy'>['action'][]>} the actions that each state permits */
const ACTIONS = {
  STOPPED: ['START'],
  FAULTED: ['START'],
  RUNNING: ['PAUSE', 'GRACEFUL_EXIT', 'STOP'],
  PAUSED: ['RESUME', 'STOP'],
  EXITING: ['FORCE_EXIT', 'STOP'],
};

const MAX_NAMED_SHARDS = 2;

/** @type {Record<string, string>} */
const NAMES = { GRACEFUL_EXIT: 'Close and stop', FORCE_EXIT: 'Close at market' };

/** @param {{strategy: Api<'Strategy'>, parameter: Api<'StrategyParameter'>}} props */
function Parameter({ strategy, parameter }) {
  const { name, value, unit, usual, min, max, accepts, description } = parameter;
  const range = max === undefined ? `at least ${min}` : `${min} to ${max}`;
  const inBp = unit === 'ppm' ? `${value} ppm is ${Number(value) / 100} bp. ` : '';
  const hint = `${description} ${inBp}Enter ${accepts}. Range: ${`${range} ${unit}`.trim()}. Default: ${`${usual} ${unit}`.trim()}.`;
  const save = (/** @type {string} */ to) =>
    command(`${name} of ${strategy.name}`, 'PUT', `/v1/strategies/${encodeURIComponent(strategy.name)}/parameters/${name}`, { value: to });
  return html`<li key=${name}><span title="${name}. ${description}">${label(name)}</span>
    <${Editable} id="${strategy.name}/${name}" label=${name} value=${value} unit=${unit} hint=${`${name}: ${hint}`} mayEdit=${may('strategies')} onSave=${save} /></li>`;
}

/** @param {{strategy: Api<'Strategy'>, rows: Api<'DailyPnl'>[]}} props */
function Card({ strategy, rows }) {
  const mine = rows.filter((row) => row.strategy === strategy.name);
  const earned = [...new Set(mine.map((row) => row.asset))].map((asset) => ({
    asset,
    profit: sum(mine.filter((row) => row.asset === asset).map((row) => row.profit)),
  }));
  return html`<section class="panel w4 card">
    <header><h2>${strategy.name}</h2><${StrategyState} strategy=${strategy} /></header>
    ${(earned.length > 0 ? earned : [{ asset: 'no trades yet', profit: '0' }]).map(
      ({ asset, profit }) => html`<p class="big" key=${asset}><${Profit} value=${profit} /> <small>${asset}</small></p>`,
    )}
    ${strategy.shards.length > MAX_NAMED_SHARDS
      ? html`<details class="dim"><summary>${strategy.kind} on ${strategy.shards.length} shards</summary>${strategy.shards.map((each) => scopeName(each)).join('; ')}</details>`
      : html`<p class="dim">${strategy.kind} on ${strategy.shards.map((each) => scopeName(each)).join(' and ')}</p>`}
    <ul class="lines">${strategy.parameters.map((each) => html`<${Parameter} strategy=${strategy} parameter=${each} />`)}</ul>
    ${may('strategies') && html`<footer>${(ACTIONS[strategy.state] ?? []).map(
      (action) => html`<button class="small ${action === 'START' || action === 'RESUME' ? 'primary' : ''}" onClick=${() =>
        command(`${NAMES[action] ?? words(action)} ${strategy.name}`, 'POST', `/v1/strategies/${encodeURIComponent(strategy.name)}/commands`, { action })}>
        ${NAMES[action] ?? words(action)}</button>`,
    )}</footer>`}
  </section>`;
}

export function Page() {
  const strategies = cell.figures.strategies?.data;
  const rows = cell.figures.profit?.data ?? [];
  if (!strategies?.length) {
    return html`<${Panel} title="Strategies" value=${strategies} isEmpty=${true}
      why="No strategy is defined. Define one in cell.conf, or create your own with lockstep strategy new." />`;
  }
  return html`<div class="grid">${strategies.map((each) => html`<${Card} key=${each.name} strategy=${each} rows=${rows} />`)}</div>`;
}
