// @ts-check
import { confirmed } from '../dialogs.js';
import { clock, words } from '../format.js';
import { html } from '../lib.js';
import { command, may } from '../live.js';
import { Fetched, Panel, State } from '../parts.js';
import { Failure } from './strategy.js';

export const channels = {};

/** @param {Api<'Bot'>} bot */
const start = ({ name }) => command(`Start ${name}`, 'POST', `/v1/bots/${name}/start`, {});

/** @param {Api<'Bot'>} bot */
async function stop({ name }) {
  if (await confirmed(`Stop ${name}?`, 'Its resting orders are cancelled. Its position and protective stops remain.', 'Stop bot')) {
    await command(`Stop ${name}`, 'POST', `/v1/bots/${name}/stop`);
  }
}

/** @param {Api<'Bot'>} bot @param {number} version */
async function select({ name, isStarted }, version) {
  if (await confirmed(`Use version ${version} of ${name}?`, isStarted ? 'The bot restarts with it, and keeps its position.' : 'The bot stays stopped.', 'Use version')) {
    await command(`Roll back ${name}`, 'POST', `/v1/bots/${name}/rollback`, { version });
  }
}

/** @param {{bot: Api<'Bot'>, isChosen: boolean}} props */
function Row({ bot, isChosen }) {
  const isHeld = bot.state === 'RUNNING' && bot.strategyState && bot.strategyState !== 'RUNNING';
  return html`<tr class=${isChosen ? 'chosen' : ''}>
    <td class="wrap"><a href="#bots/${bot.name}">${bot.name}</a></td>
    <td>${isHeld ? html`<${State} state="PAUSED" text="Strategy ${words(bot.strategyState ?? '').toLowerCase()}" />` : html`<${State} state=${bot.state} />`}</td>
    <td class="num">${bot.version}</td><td class="wide">${bot.runner === 'all' ? 'every listed' : (bot.runner ?? '–')}</td><td class="num wide">${bot.restarts}</td>
    <td><a href="#strategies/${bot.name}">Log and trades</a></td>
    <td class="num">${may('strategies') && (bot.isStarted
      ? html`<button class="small danger" onClick=${() => stop(bot)}>Stop</button>`
      : html`<button class="small primary" onClick=${() => start(bot)}>Start</button>`)}</td></tr>`;
}

/** @param {{bot: Api<'Bot'>}} props */
function Versions({ bot }) {
  return html`<${Panel} title="Versions of ${bot.name}" class="w8"><${Failure} bot=${bot} /><ul class="lines">${bot.versions.map((each) => html`<li key=${each.number}>
    <span title=${each.digest}><b>${each.number}</b> <small>${clock(each.pushed)} by ${each.pushedBy}</small></span>
    ${each.number === bot.version ? html`<small>current</small>` : may('strategies') && html`<button class="small" onClick=${() => select(bot, each.number)}>Use</button>`}</li>`)}</ul><//>`;
}

/** @param {Api<'Runner'>[] | undefined} runners @param {Problem | undefined} problem */
const runnerList = (runners, problem) => html`
  <${Panel} title="Runners" value=${runners} problem=${problem} isEmpty=${runners?.length === 0} why="No runner is connected. Run lockstep up, or start one with lockstep bot runner." class="w4">
    <ul class="lines">${runners?.map((each) => html`<li key=${each.name}><span><b>${each.name}</b> <small>${each.address}</small></span>
      <span class="num">${each.bots} ${each.bots === 1 ? 'bot' : 'bots'}</span></li>`)}</ul><//>`;

/** @param {{about?: string}} props the name of the bot whose log is shown */
export function Page({ about }) {
  const show = (/** @type {Api<'Bot'>[] | undefined} */ bots, /** @type {Problem | undefined} */ problem) => {
    const chosen = bots?.find((each) => each.name === about) ?? bots?.[0];
    return html`<div class="grid">
      <${Panel} title="Bots" value=${bots} problem=${problem} isEmpty=${bots?.length === 0} class="w8"
        why="No bot has been pushed. Create one with lockstep bot new, and upload it with lockstep bot push."><div class="scroll" tabindex="0"><table>
        <thead><tr><th>Bot</th><th>State</th><th class="num">Version</th><th class="wide">Runner</th><th class="num wide">Restarts</th><td></td><td></td></tr></thead>
        <tbody>${bots?.map((bot) => html`<${Row} key=${bot.name} bot=${bot} isChosen=${bots.length > 1 && bot === chosen} />`)}</tbody></table></div><//>
      <${Fetched} path="/v1/runners" every=${2000} show=${runnerList} />
      ${chosen && html`<${Versions} bot=${chosen} />`}
    </div>`;
  };
  return html`<${Fetched} path="/v1/bots" every=${1000} show=${show} />`;
}
