// @ts-check
// A scope is restricted by its own trading state and by that of every scope that contains it.
import { accountOf } from './format.js';
import { html } from './lib.js';
import { cell } from './live.js';
import { State } from './parts.js';

/** @param {string} shard */
const around = (shard) => [shard, `account ${accountOf(shard)}`];

/**
 * The strictest restriction of the whole cell and of these scopes.
 * @param {string[]} scopes
 * @returns {Api<'SummaryRestriction'> | undefined}
 */
function restriction(scopes) {
  const all = cell.figures.summary?.data.restricted ?? [];
  const applying = all.filter(({ scope }) => scope === 'everything' || scopes.includes(scope));
  return applying.find(({ state }) => state === 'HALTED') ?? applying[0];
}

/** @param {{row: Api<'ScopeState'>}} props */
export function ScopeState({ row }) {
  const strictest = restriction(row.shard ? around(row.shard) : [row.scope]);
  if (!strictest || strictest.state === row.state) {
    return html`<${State} state=${row.state} />`;
  }
  const via = strictest.scope === 'everything' ? 'cell' : 'account';
  return html`<${State} state=${strictest.state} text="${strictest.state === 'HALTED' ? 'Halted' : 'Reduce-only'} by ${via}" />`;
}

/** @param {{strategy: Api<'Strategy'>}} props */
export function StrategyState({ strategy }) {
  const { shards } = strategy;
  const strictest = strategy.state === 'RUNNING' && restriction([`strategy ${strategy.name}`, ...shards.flatMap(around)]);
  const line = cell.figures.summary?.data.headline.strategies.find((each) => each.name === strategy.name);
  if (!strictest && strategy.state === 'RUNNING' && line?.canTrade === 'NO') {
    return html`<span title=${line.text}><${State} state="HALTED" text="Cannot trade" /></span>`;
  }
  return html`<${State} state=${strictest ? strictest.state : strategy.state} />`;
}
