// @ts-check
// One strategy's page, and the parts of it that the list of strategies shares.
import { label, words } from '../format.js';
import { html } from '../lib.js';
import { cell, command, may } from '../live.js';
import { nameOf, withNames } from '../names.js';
import { Choice, Editable, Fetched, Figure, LogLines, Panel, State, Switch } from '../parts.js';
import { StrategyState } from '../states.js';
import { withUnit } from '../units.js';
import { StrategyPnl, TagResults, WinRate } from './results.js';
import { LatestClosedTrades, OpenTrades } from './trades.js';

/** @type {Record<Api<'StrategyState'>, Api<'ControlStrategy'>['action'][]>} the actions that each state permits */
const ACTIONS = {
  STOPPED: ['START'],
  FAULTED: ['START'],
  RUNNING: ['PAUSE', 'GRACEFUL_EXIT', 'STOP'],
  PAUSED: ['RESUME', 'STOP'],
  EXITING: ['FORCE_EXIT', 'STOP'],
};

const MAX_NAMED_SHARDS = 2;

/** A strategy with more shows only those that differ from their defaults. */
const MAX_PLAIN_PARAMETERS = 12;

/** @type {Record<string, string>} */
const NAMES = { GRACEFUL_EXIT: 'Close and stop', FORCE_EXIT: 'Close at market' };

/** @type {Record<string, string | undefined>} */
const SWITCHED = { true: 'On', false: 'Off' };

const view = { log: 'Output' };

/** @param {string} name */
export const pathOf = (name) => `/v1/strategies/${encodeURIComponent(name)}`;

/** @param {{kind: string}} strategy */
export const isBot = ({ kind }) => kind.startsWith('bot:');

/** @param {{name: string}} props */
export const StrategyLink = ({ name }) => html`<a href="#strategies/${encodeURIComponent(name)}">${name}</a>`;

/** @param {{strategy: Api<'Strategy'>, parameter: Api<'StrategyParameter'>}} props */
function Parameter({ strategy, parameter }) {
  const { name, value, unit, usual, min, max, accepts, description } = parameter;
  const isSwitch = min === '0' && max === '1' && accepts === 'a whole number';
  const range = max === undefined ? `at least ${withUnit(min, unit)}` : `${withUnit(min, unit)} to ${withUnit(max, unit)}`;
  const hint = isSwitch ? `It applies to ${strategy.name} at once.` : `${name}: ${description} Range: ${range}. Default: ${withUnit(usual, unit)}.`;
  const save = (/** @type {string} */ to) => command(`${label(name)} of ${strategy.name}`, 'PUT', `/v1/strategies/${encodeURIComponent(strategy.name)}/parameters/${name}`, { value: to },
    isSwitch ? () => `${label(name)}: ${to === '1' ? 'on' : 'off'}` : undefined);
  return html`<li><span title="${name}. ${description}">${label(name)}</span>
    <${isSwitch ? Switch : Editable} id="${strategy.name}/${name}" label=${name} value=${value} unit=${unit} hint=${hint} mayEdit=${may('strategies')} onSave=${save}
      text=${name === 'capital' && Number(value) === 0 ? 'whole account' : undefined} /></li>`;
}

/** @param {Api<'StrategyDetailsItem'>} item */
const itemRow = ({ name, value }) => html`<li key=${name}><span>${name}</span><b>${SWITCHED[value] ?? value}</b></li>`;

/** @param {{strategy: Api<'Strategy'>, details?: Api<'StrategyDetails'>}} props */
export function Parameters({ strategy, details }) {
  const advanced = strategy.parameters.length > MAX_PLAIN_PARAMETERS ? strategy.parameters.filter((each) => each.value === each.usual) : [];
  const rows = (/** @type {typeof advanced} */ all) => all.map((each) => html`<${Parameter} key=${each.name} strategy=${strategy} parameter=${each} />`);
  return html`<ul class="lines">${details?.botParameters.map(itemRow)}${rows(strategy.parameters.filter((each) => !advanced.includes(each)))}</ul>
    ${advanced.length > 0 && html`<details><summary class="dim">Advanced: ${advanced.length} at their defaults</summary><ul class="lines">${rows(advanced)}</ul></details>`}`;
}

/** @param {{strategy: Api<'Strategy'>}} props */
export function Markets({ strategy }) {
  const kind = isBot(strategy) ? 'Python bot' : strategy.kind.replace(/@.*/, '');
  const shards = strategy.shards.map((each) => nameOf(each));
  return shards.length > MAX_NAMED_SHARDS
    ? html`<details class="dim" title=${strategy.kind}><summary>${kind} on ${shards.length} markets</summary>${shards.join('; ')}</details>`
    : html`<p class="dim" title=${strategy.kind}>${kind} on ${shards.join(' and ')}</p>`;
}

/** @param {{strategy: Api<'Strategy'>}} props */
export const Controls = ({ strategy }) => may('strategies') && (ACTIONS[strategy.state] ?? []).map(
  (action) => html`<button class="small ${action === 'START' || action === 'RESUME' ? 'primary' : ''}" onClick=${() =>
    command(`${NAMES[action] ?? words(action)} ${strategy.name}`, 'POST', `/v1/strategies/${encodeURIComponent(strategy.name)}/commands`, { action })}>
    ${NAMES[action] ?? words(action)}</button>`);

/** @typedef {{strategy?: Api<'Strategy'>, details?: Api<'StrategyDetails'>, bot?: Api<'Bot'>}} Known a bot that fails at its first start has no strategy */

/** A restart clears a fault, so a crashing bot's last failure stays too. @param {Known} props */
export function Failure({ details, bot }) {
  const text = details?.fault ?? bot?.failure;
  const isCurrent = details?.fault || bot?.state !== 'RUNNING';
  return text && html`<div class="banner failure ${isCurrent ? '' : 'care'}" role="status"><b>${isCurrent ? 'Failed' : 'Last failure'}</b><code>${text}</code></div>`;
}

/** @param {Known} props */
function Log({ strategy, details, bot }) {
  const choice = bot && strategy && html`<${Choice} label="log" choices=${['Output', 'Engine']} chosen=${view.log} onChoose=${(/** @type {string} */ to) => (view.log = to)} />`;
  const show = (/** @type {unknown[] | undefined} */ lines, /** @type {Problem | undefined} */ problem) => html`
    <${Panel} title="Log" value=${lines} problem=${problem} isEmpty=${lines?.length === 0} why="No lines yet." class="w8 stretch" actions=${choice}><${LogLines} lines=${lines} />
      ${!bot && strategy && isBot(strategy) && html`<small>The cell keeps only the start of a bot's latest lines. The terminal of lockstep bot run has them all.</small>`}<//>`;
  return bot && (!strategy || view.log === 'Output') ? html`<${Fetched} path="/v1/bots/${bot.name}/logs?limit=300" every=${2000} show=${show} />` : show(details?.log, undefined);
}

/** @param {Known & {name: string}} props */
function Details({ name, strategy, details, bot }) {
  const obstacle = cell.figures.summary?.data.headline.strategies.find((each) => each.name === name && each.canTrade !== 'YES');
  return html`<div class="title"><h2>${name}</h2>${strategy && html`<${StrategyState} strategy=${strategy} /><span class="space"></span>
      <span class="row"><${Controls} strategy=${strategy} /></span><${Markets} strategy=${strategy} />`}</div>
    <${Failure} details=${details} bot=${bot} />
    ${obstacle && !details?.fault && html`<div class="banner care" role="status">${withNames(obstacle.text)}</div>`}
    <dl class="figures">
      <${Figure} label="PnL today" hint="since midnight UTC"><${StrategyPnl} strategy=${name} period="today" /><//>
      <${Figure} label="Total PnL" hint="after fees and funding"><${StrategyPnl} strategy=${name} /><//>
      <${WinRate} strategy=${name} />
      ${bot && html`<${Figure} label="Restarts" class=${bot.restarts > 0 ? 'bad' : ''}>${bot.restarts}
        <small><${State} state=${bot.state} /> <a href="#bots/${name}">version ${bot.version}</a></small><//>`}
    </dl>
    <div class="grid">
      <${Log} strategy=${strategy} details=${details} bot=${bot} />
      ${strategy && html`<div class="w4 stack">
        <${Panel} title="Parameters" class="card"><${Parameters} strategy=${strategy} details=${details} />
          ${Boolean(details?.botParameters.length) && html`<small>To change the bot's own parameters, ${
            bot?.runner === 'all' ? 'edit lockstep.conf and run lockstep apply' : `use lockstep bot ${bot ? 'push' : 'run'} --param`}.</small>`}<//>
        ${Boolean(details?.state.length) && html`<${Panel} title="Saved state" class="card"><ul class="lines short" tabindex="0">${details?.state.map(itemRow)}</ul><//>`}
      </div><${OpenTrades} strategy=${name} /><${TagResults} strategy=${name} /><${LatestClosedTrades} strategy=${name} />`}
    </div>`;
}

/** @param {Known & {name: string}} props */
export function StrategyPage({ name, strategy, bot }) {
  const show = (/** @type {Api<'StrategyDetails'> | undefined} */ details) => html`<${Details} name=${name} strategy=${strategy} details=${details} bot=${bot} />`;
  return strategy ? html`<${Fetched} path="${pathOf(name)}/details" every=${2000} show=${show} />` : show(undefined);
}
