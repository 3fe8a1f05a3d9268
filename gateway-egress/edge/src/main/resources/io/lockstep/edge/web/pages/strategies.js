// @ts-check
import { html } from '../lib.js';
import { cell } from '../live.js';
import { Fetched, Panel, State } from '../parts.js';
import { StrategyState } from '../states.js';
import { StrategyPnl } from './results.js';
import { Controls, Failure, isBot, Markets, Parameters, pathOf, StrategyLink, StrategyPage } from './strategy.js';

export const channels = { strategies: 500, hedges: 1000, performance: 1000, trades: 1000 };

/** @param {{strategy: Api<'Strategy'>, bot?: Api<'Bot'>}} props */
function Card({ strategy, bot }) {
  const show = (/** @type {Api<'StrategyDetails'> | undefined} */ details) => html`<section class="panel w4 card">
    <header><h2><${StrategyLink} name=${strategy.name} /></h2><${StrategyState} strategy=${strategy} /></header>
    <${Failure} details=${details} bot=${bot} />
    <div class="big"><${StrategyPnl} strategy=${strategy.name} /></div>
    <${Markets} strategy=${strategy} />
    <${Parameters} strategy=${strategy} details=${details} />
    <footer><${Controls} strategy=${strategy} /></footer>
  </section>`;
  return isBot(strategy) || strategy.state === 'FAULTED' ? html`<${Fetched} path="${pathOf(strategy.name)}/details" show=${show} />` : show(undefined);
}

/** A bot becomes a strategy when its process first registers. @param {Api<'Bot'>} bot */
const newBotCard = (bot) => html`<section key=${bot.name} class="panel w4 card">
  <header><h2><${StrategyLink} name=${bot.name} /></h2><${State} state=${bot.state} /></header><${Failure} bot=${bot} /><p class="dim">This Python bot has not run yet.</p></section>`;

/** @param {{about?: string}} props the name of one strategy, as in a URL */
export function Page({ about }) {
  const show = (/** @type {Api<'Bot'>[] | undefined} */ bots) => {
    const strategies = cell.figures.strategies?.data;
    const botOf = (/** @type {string} */ name) => bots?.find((each) => each.name === name);
    const all = [...(strategies ?? []), ...(bots ?? [])];
    const name = all.find((each) => encodeURIComponent(each.name) === about)?.name;
    if (!strategies || all.length === 0 || (about && !name)) {
      return html`<${Panel} title="Strategies" value=${strategies} isEmpty=${true}
        why=${about ? `There is no strategy named ${about}.` : 'No strategy is defined. Add one to lockstep.conf, and run lockstep apply.'} />`;
    }
    const shown = name ?? (all.every((each) => each.name === all[0].name) && all[0].name);
    return shown ? html`<${StrategyPage} name=${shown} strategy=${strategies.find((each) => each.name === shown)} bot=${botOf(shown)} />`
      : html`<div class="grid">${strategies.map((each) => html`<${Card} key=${each.name} strategy=${each} bot=${botOf(each.name)} />`)}
        ${bots?.filter((each) => !each.strategyState).map(newBotCard)}</div>`;
  };
  return html`<${Fetched} path="/v1/bots" every=${2000} show=${show} />`;
}
