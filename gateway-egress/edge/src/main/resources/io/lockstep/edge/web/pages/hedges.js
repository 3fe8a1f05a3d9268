// @ts-check
import { amount, exact, sign, signed } from '../format.js';
import { html } from '../lib.js';
import { cell } from '../live.js';
import { nameOf } from '../names.js';
import { State } from '../parts.js';

/** @type {Record<Api<'HedgeProblemKind'>, string>} */
const PROBLEMS = { UNHEDGED: 'Unhedged', EXIT_BLOCKED: 'Exit blocked', PAUSED: 'Paused', BLOCKED: 'Blocked' };

/** @param {string | undefined} ratio @param {number} digits */
const percentage = (ratio, digits) => (ratio === undefined ? '–' : `${amount((Number(ratio) * 100).toFixed(digits), digits)}%`);

/** @param {string} quantity @param {string} coin */
const coins = (quantity, coin) => `${sign(quantity) > 0 ? '+' : ''}${exact(quantity)} ${coin}`;

/** @param {Api<'HedgeFiguresLeg'>} leg */
const rate = (leg) => (leg.fundingRate === undefined ? '–' : `${percentage(leg.fundingRate, 4)} / ${Number((Number(leg.fundingIntervalSeconds) / 3600).toFixed(2))} h`);

/** Only if a coin is held more than once. */
export function NetPositions() {
  const net = cell.figures['net-positions']?.data ?? [];
  const open = cell.figures.trades?.data.open ?? [];
  return new Set(open.map((each) => each.coin)).size < open.length && html`<p><span class="dim">Net by coin:</span> ${net.map((each) => coins(each.coins, each.coin)).join(', ')}</p>`;
}

/** @param {Api<'OpenTrade'>} leg */
export const hedgeOf = ({ owner, shard }) => cell.figures.hedges?.data.find((each) => each.owner === owner && [each.first.shard, each.second.shard].includes(shard));

/** The figures below the legs of a hedged trade. @param {{hedge: Api<'HedgeFigures'>}} props */
export function HedgeDetails({ hedge }) {
  const legs = [hedge.first, hedge.second].map((leg) => html`<p key=${leg.shard}>${nameOf(leg.shard)}: ${[
    leg.fundingRate !== undefined && `funding rate ${rate(leg)}`,
    `funding earned ${signed(leg.funding)} ${leg.asset}`,
    leg.liquidationDistance !== undefined && `${percentage(leg.liquidationDistance, 1)} from liquidation`,
    leg.estimatedPrice !== undefined && `no quotes: valued at an estimated ${exact(leg.estimatedPrice)}`,
  ].filter(Boolean).join(', ')}.</p>`);
  return html`${legs}<p>${hedge.target === undefined ? 'Hedges its fills' : `Target ${coins(hedge.target, hedge.coin)}`}, imbalance ${coins(hedge.imbalance, hedge.coin)}.
    Unhedged for ${amount(hedge.unhedgedSeconds)} s in total, and at most ${amount(hedge.longestUnhedgedSeconds)} s at a time.
    Slippage ${amount(hedge.slippage)} of ${amount(hedge.hedgedValue)} ${hedge.second.asset}.</p>`;
}

/** The basis risk and nearest liquidation of the balanced positions. @param {string} asset */
export function hedgedRisk(asset) {
  const legs = cell.figures.trades?.data.open.filter((each) => each.isHedged && each.asset === asset && sign(each.quantity) > 0) ?? [];
  const [nearest] = (cell.figures.hedges?.data ?? []).flatMap((each) => [each.first, each.second].flatMap((leg) => leg.liquidationDistance ?? []))
    .toSorted((one, other) => Number(one) - Number(other));
  const perPercent = legs.reduce((total, leg) => total + Number(leg.entryValue) / 100, 0);
  return legs.length === 0 ? undefined
    : { loss: amount(perPercent.toFixed(2)), text: `${asset} if the legs' prices diverge by 1%${nearest ? `; liquidation ${percentage(nearest, 0)} away` : ''}` };
}

/** @param {Api<'HedgeFigures'> | undefined} hedge */
export const basisOf = (hedge) => percentage(hedge?.basis, 3);

/** The problems and cooldowns of hedged positions, including flat ones. @param {{owner?: string}} props */
export const HedgeProblems = ({ owner }) => cell.figures.hedges?.data.filter((each) => !owner || each.owner === owner).map((hedge) => {
  const { problem, cooldownSeconds } = hedge;
  const name = `The ${hedge.coin} position of ${hedge.owner}`;
  return html`${problem && html`<p><${State} state=${problem.kind === 'UNHEDGED' ? 'HALTED' : 'REDUCING'} text=${PROBLEMS[problem.kind]} /> ${name}</p>`}
    ${cooldownSeconds !== undefined && html`<p class="dim">${name} waits ${exact(cooldownSeconds)} s for its cooldown.</p>`}
    ${[hedge.first, hedge.second].map((leg) => leg.passedBackstopPrice !== undefined
      && html`<p class="down">Probably unhedged: the estimated price of ${nameOf(leg.shard)} has passed its backstop at ${exact(leg.passedBackstopPrice)}.</p>`)}`;
});
