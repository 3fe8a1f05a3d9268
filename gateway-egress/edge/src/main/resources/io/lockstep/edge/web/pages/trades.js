// @ts-check
import { closeTrade, legText, setStop } from '../actions.js';
import { amount, clock, exact, negated, sign, signed, sourceOf, span, sum, words } from '../format.js';
import { Component, html } from '../lib.js';
import { cell, changed, isOld, may } from '../live.js';
import { nameOf } from '../names.js';
import { decimals, Fetched, Figure, Panel, Profit, Select, Since, State } from '../parts.js';
import { Steady } from '../steady.js';
import { basisOf, HedgeDetails, hedgedRisk, hedgeOf, HedgeProblems, NetPositions } from './hedges.js';
import { closedCount, WinRate } from './results.js';
import { TradeChart } from './trade-chart.js';

export const channels = { hedges: 1000, 'net-positions': 2000, performance: 2000, trades: 1000 };

const PAGE_ROWS = 25;
const PREVIEW_ROWS = 10;

/** @type {{chart?: Api<'OpenTrade'> | Api<'ClosedTrade'>, cursors: string[], unfolded: string, filter: Record<string, string>}} the cursors lead to the shown page of closed trades */
const view = { cursors: [], unfolded: '', filter: { shard: '', strategy: '' } };

/** @param {Partial<typeof view>} change */
function show(change) {
  Object.assign(view, change);
  changed();
}

/** @param {Api<'OpenTrade'> | Api<'ClosedTrade'>} trade */
const keyOf = (trade) => `${trade.shard}/${trade.strategy}/${trade.opened}`;

/** @param {Api<'OpenTrade'>} trade @returns its latest version; undefined once it is closed */
const current = (trade) => cell.figures.trades?.data.open.find((each) => each.shard === trade.shard && keyOf(each) === keyOf(trade));

/** The sum of the losses if stopped. It never hides the trades that it cannot include. */
export function MoneyAtRisk() {
  const rows = cell.figures.trades?.data.risk;
  if (!rows || isOld()) {
    return html`<${Figure} label="Money at risk" hint="no current data">Unknown<//>`;
  }
  return rows.length === 0 ? html`<${Figure} label="Money at risk" hint="no open trades">0.00<//>` : rows.map((each) => {
    const hedged = hedgedRisk(each.asset);
    // The gravest risk is the large figure.
    const [first, ...others] = [
      ...(each.unprotected > 0 ? [{ loss: 'No limit', text: `${amount(each.unprotectedValue, 0)} ${each.asset} unprotected` }] : []),
      ...(sign(each.atRisk) > 0 || (!hedged && each.unprotected === 0) ? [{ loss: amount(each.atRisk), text: `${each.asset}, if stopped` }] : []),
      ...(hedged ? [hedged] : []),
    ];
    return html`<${Figure} key=${each.asset} label="Money at risk"><span class=${each.unprotected > 0 ? 'down' : ''}>${first.loss}</span><small>${first.text}</small>
      ${others.map(({ loss, text }) => html`<small>+ ${loss} ${text}</small>`)}<//>`;
  });
}

/** @param {{trade: Api<'OpenTrade'> | Api<'ClosedTrade'>}} props */
function Identity({ trade }) {
  const showChart = () => {
    show({ chart: trade });
    location.hash = 'trades';
    scrollTo(0, 0);
  };
  return html`<td class="name"><button class="link" title="Show the chart" onClick=${showChart}>${nameOf(trade.shard)}</button> ${trade.tag && html`<span class="tag" title="Entry tag">${trade.tag}</span>`}
      <small>${'isUnowned' in trade && trade.isUnowned ? html`<b class="down" title="Recovered from the exchange: assign or close it">Owner unknown</b>` : sourceOf(trade.strategy)}</small></td>
    <td data-label=${sign(trade.quantity) > 0 ? 'Long' : 'Short'}><span class="wide ${sign(trade.quantity) > 0 ? 'up' : 'down'}">${sign(trade.quantity) > 0 ? 'Long ' : 'Short '}</span>${exact(trade.coins.replace('-', ''))}
      <small>${trade.coin}${trade.opened && html`, ${'closed' in trade ? span(Date.parse(trade.closed) - Date.parse(trade.opened)) : html`<${Since} since=${trade.opened} />`}`}</small></td>`;
}

/** @param {{trade: Api<'OpenTrade'> | Api<'ClosedTrade'>}} props */
const Return = ({ trade }) => html`<td class="num result">${trade.returnPercent ? html`<b class=${['down', '', 'up'][sign(trade.pnl) + 1]}>${signed(trade.returnPercent)}%</b>
  <small>${signed(trade.pnl)} ${trade.asset}</small>` : html`<${State} state="STALE" text="No prices" />`}</td>`;

/** @param {{trade: Api<'OpenTrade'>}} props */
function Stop({ trade: { isHedged, stop, stopState, stopDistancePercent, problem } }) {
  if (stopState === 'NONE' || stopState === 'CANCELLED') {
    return isHedged ? '–' : html`<b class="no-stop" title=${problem}>No stop</b>`;
  }
  const isArmed = stopState === 'ARMED' && !isOld();
  return html`${exact(stop)}<small class=${isArmed ? '' : 'down'} title=${problem}>${
    isOld() ? 'State unknown' : isArmed ? `${exact(stopDistancePercent)}% away` : `${problem ? 'Inactive: ' : ''}${words(stopState)}`}</small>`;
}

/** @param {{trade: Api<'OpenTrade'>}} props */
function OpenRow({ trade }) {
  const isClosed = !current(trade);
  return html`<tr class="${isClosed ? 'ended' : ''} ${trade.hedgedTrade ? 'leg' : ''}"><${Identity} trade=${trade} />
    <td class="num" data-label="Entry">${exact(trade.entryPrice)}<small>now ${amount(isOld() ? undefined : trade.price, decimals(trade.entryPrice))}</small></td>
    <${Return} trade=${trade} />
    <td class="num" data-label="Stop"><${Stop} trade=${trade} /></td>
    <td class="num" data-label="If stopped"><${Profit} value=${trade.lossIfStopped && negated(trade.lossIfStopped)} /></td>
    <td class="num" data-label="Target">${exact(trade.target)}</td>
    <td class="num" data-label="Backstop">${exact(trade.backstop)}${!['NONE', 'CONFIRMED'].includes(trade.backstopState) && html`<small class="down">${words(trade.backstopState)}</small>`}</td>
    <td class="num buttons">${may('trade') && html`<button class="small" disabled=${isClosed} onClick=${() => setStop(trade)}>${trade.stop ? 'Move stop' : 'Set stop'}</button>
      ${!trade.hedgedTrade && html`<button class="small" disabled=${isClosed} onClick=${() => closeTrade(trade)}>Close</button>`}`}</td></tr>`;
}

/**
 * Keeps the order, and puts the legs of each hedged trade together.
 * @template T
 * @param {T[]} rows
 * @param {(row: T) => Api<'OpenTrade'> | Api<'ClosedTrade'>} tradeOf
 */
function wholeTrades(rows, tradeOf) {
  /** @type {Map<string, T[]>} */
  const groups = new Map();
  rows.forEach((row, i) => {
    const key = tradeOf(row).hedgedTrade ?? `row ${i}`;
    groups.set(key, [...(groups.get(key) ?? []), row]);
  });
  return [...groups.values()];
}

/** The first two cells of a hedged trade. @param {{legs: (Api<'OpenTrade'> | Api<'ClosedTrade'>)[]}} props */
function HedgeIdentity({ legs }) {
  const [first] = legs;
  const id = first.hedgedTrade ?? '';
  return html`<td class="name"><button class="more" aria-expanded=${view.unfolded === id} onClick=${() => show({ unfolded: view.unfolded === id ? '' : id })}>
      ${first.coin} ${legs.length > 1 ? 'hedged position' : 'position, one leg'}</button><small>${sourceOf(first.strategy)}</small>${legs.map((leg) => html`<small key=${leg.shard}>${legText(leg)}</small>`)}</td>
    <td data-label="Size">${exact(first.coins.replace('-', ''))}<small>${first.coin}${first.opened && html`, ${
      'closed' in first ? span(Date.parse(first.closed) - Date.parse(first.opened)) : html`<${Since} since=${first.opened} />`}`}</small></td>`;
}

/** The PnL of all legs, as a percentage of one leg's value. @param {{legs: (Api<'OpenTrade'> | Api<'ClosedTrade'>)[]}} props */
function HedgeReturn({ legs }) {
  const pnl = sum(legs.map((leg) => leg.pnl ?? ''));
  const isKnown = legs.every((leg) => leg.pnl !== undefined);
  const asset = [...new Set(legs.map((leg) => leg.asset))].join(' and ');
  return html`<${Return} trade=${{ pnl, asset, returnPercent: isKnown && ((100 * Number(pnl)) / Number(legs[0].entryValue)).toFixed(2) }} />`;
}

/** One row, which unfolds into its legs. @param {{legs: Api<'OpenTrade'>[]}} props */
function OpenHedge({ legs }) {
  const hedge = hedgeOf(legs[0]);
  const exposed = legs.find((leg) => !leg.isHedged);
  const stopped = legs.find((leg) => leg.stop);
  const isClosed = !legs.some(current);
  const imbalance = exact(sum(legs.map((leg) => leg.coins)).replace(/^-|\.?0+$/g, ''));
  return html`<tr class=${isClosed ? 'ended' : ''}><${HedgeIdentity} legs=${legs} />
      <td class="num" data-label="Basis">${basisOf(hedge)}<small>basis</small></td><${HedgeReturn} legs=${legs} />
      <td class="num" data-label="Protection">${exposed ? html`<b class="no-stop">Unhedged</b><small class="down">${sign(exposed.quantity) > 0 ? 'long' : 'short'} ${imbalance} ${exposed.coin}</small>`
        : html`<${State} state="ACTIVE" text="Hedged" />`}${stopped && html`<div><${Stop} trade=${stopped} /></div>`}</td>
      <td class="wide" colspan="3"></td>
      <td class="num buttons">${may('trade') && html`<button class="small" disabled=${isClosed} onClick=${() => closeTrade(...legs)}>Close</button>`}</td></tr>
    ${view.unfolded === legs[0].hedgedTrade && html`${legs.map((leg) => html`<${OpenRow} key=${leg.shard} trade=${leg} />`)}
      ${hedge && html`<tr class="leg"><td class="figures-of-legs dim" colspan="9"><${HedgeDetails} hedge=${hedge} /></td></tr>`}`}`;
}

/** Skips the redraws that other channels cause, which matters with hundreds of rows. Props: trade, version. */
class CachedRow extends Component {
  /** @param {{version: string}} next */
  shouldComponentUpdate(next) {
    return next.version !== this.props.version;
  }

  render() {
    return OpenRow({ trade: this.props.trade });
  }
}

/** @param {Api<'OpenTrade'>[]} trades */
const openTable = (trades) => html`<div class="scroll" tabindex="0"><table class="trades">
  <thead><tr><th>Market, owner</th><th>Size, age</th>${['Entry', 'Return', 'Stop', 'If stopped', 'Target', 'Backstop'].map((name) => html`<th class="num">${name}</th>`)}<td></td></tr></thead>
  <tbody>${wholeTrades(trades, (each) => each).map((legs) => (legs[0].hedgedTrade ? html`<${OpenHedge} key=${legs[0].hedgedTrade} legs=${legs} />`
    : html`<${CachedRow} key=${keyOf(legs[0])} version="${cell.figures.trades?.position}/${isOld()}/${nameOf(legs[0].shard)}" trade=${legs[0]} />`))}</tbody></table></div>`;

/** @param {Api<'ClosedTradeEntry'>} entry */
function closedRow({ at, data: trade }) {
  const order = trade.exits.at(-1)?.order;
  return html`<tr key=${at} class=${trade.hedgedTrade && trade.hedgedTrade === view.unfolded ? 'leg' : ''}><${Identity} trade=${trade} />
    <td class="num" data-label="Entry">${exact(trade.entryPrice)}<small>${clock(trade.opened)}</small></td>
    <td class="num" data-label="Exit">${exact(trade.exitPrice)}<small>${clock(trade.closed)}</small></td>
    <${Return} trade=${trade} /><td class="num reason" data-label="Exit reason">${words(trade.exitReason)}</td>
    <td class="num why">${trade.entryOrder && html`<a href="#why/${trade.entryOrder}">Why opened</a>`}${order && html`<a href="#why/${order}">Why closed</a>`}</td></tr>`;
}

/** @param {Api<'ClosedTradeEntry'>[]} entries the legs of one hedged trade, of which the last to close comes first */
function closedHedge(entries) {
  const legs = entries.map((each) => each.data).toReversed();
  const [first] = legs;
  return html`<tr key=${first.hedgedTrade}><${HedgeIdentity} legs=${legs} />
      <td class="num" data-label="Opened"><small>${clock(first.opened)}</small></td><td class="num" data-label="Closed"><small>${clock(entries[0].data.closed)}</small></td>
      <${HedgeReturn} legs=${legs} /><td class="num reason" data-label="Exit reason">${words(first.exitReason)}</td><td class="wide"></td></tr>
    ${view.unfolded === first.hedgedTrade && entries.map(closedRow)}`;
}

/** @param {Api<'ClosedTradeEntry'>[] | undefined} rows @param {Problem} [problem] */
function closedTrades(rows, problem) {
  const summary = cell.figures.summary?.data;
  // The chart of an open trade continues with its closed version.
  view.chart = rows?.find(({ data }) => view.chart && keyOf(data) === keyOf(view.chart))?.data ?? view.chart;
  const last = rows?.length === PAGE_ROWS && rows.at(-1);
  const select = (/** @type {string} */ name, /** @type {string} */ label, /** @type {string[][]} */ options) => html`<${Select} label=${label} name=${name} value=${view.filter[name]}
    options=${[['', 'All'], ...options]} onChoose=${(/** @type {string} */ value) => show({ cursors: [], filter: { ...view.filter, [name]: value } })} />`;
  const actions = html`${select('shard', 'Market', (summary?.positions ?? []).map((each) => [each.shard, nameOf(each.shard)]))}
    ${select('strategy', 'Owner', [['by hand', 'Manual'], ...(summary?.strategies ?? []).map((each) => [each.name, each.name])])}
    <button class="small" disabled=${view.cursors.length === 0} onClick=${() => show({ cursors: view.cursors.slice(0, -1) })}>Newer</button>
    <button class="small" disabled=${!last} onClick=${() => last && show({ cursors: [...view.cursors, last.at] })}>Older</button>`;
  return html`<${Panel} title="Closed trades" class="closed" value=${rows} problem=${problem} isEmpty=${rows?.length === 0} why=${isOld() ? 'No current data.' : 'No closed trades.'} actions=${actions}>
    <${Steady} rows=${rows} show=${closedTable} /><//>`;
}

/** @param {Api<'ClosedTradeEntry'>[]} rows */
const closedTable = (rows) => html`<div class="scroll" tabindex="0"><table class="trades">
  <thead><tr><th>Market, owner</th><th>Size, duration</th>${['Entry', 'Exit', 'Net return', 'Exit reason'].map((name) => html`<th class="num">${name}</th>`)}<td></td></tr></thead>
  <tbody>${wholeTrades(rows, (each) => each.data).map((legs) => (legs.length > 1 ? closedHedge(legs) : closedRow(legs[0])))}</tbody></table></div>`;

/** @param {{strategy: string}} props */
export function LatestClosedTrades({ strategy }) {
  const all = html`<a href="#trades" onClick=${() => show({ chart: undefined, cursors: [], filter: { shard: '', strategy } })}>All its closed trades</a>`;
  const latest = (/** @type {Api<'ClosedTradeEntry'>[] | undefined} */ rows, /** @type {Problem | undefined} */ problem) => html`
    <${Panel} title="Closed trades" value=${rows} problem=${problem} actions=${all}><${Steady} rows=${rows} show=${closedTable} /><//>`;
  // The edge searches until it has found as many as are requested, which could be its whole history.
  const isHedger = cell.figures.hedges?.data.some((each) => each.owner === strategy);
  const count = Math.min(PREVIEW_ROWS, closedCount(strategy)) * (isHedger ? 2 : 1);
  return count > 0 && html`<${Fetched} path="/v1/closed-trades?limit=${count}&strategy=${encodeURIComponent(strategy)}" show=${latest} />`;
}

/** @param {{strategy?: string, isPreview?: boolean}} props */
export function OpenTrades({ strategy, isPreview = false }) {
  const open = cell.figures.trades?.data.open.filter((each) => !strategy || each.strategy === strategy);
  const whole = wholeTrades(open ?? [], (each) => each);
  const isCut = isPreview && whole.length > PREVIEW_ROWS;
  return html`<${Panel} title="Open trades" value=${open} actions=${isCut && html`<a href="#trades">All ${whole.length} open trades</a>`}>
    ${whole.length === 0 ? html`<p class="empty">${isOld() ? 'No current data.' : 'No open trades.'}</p>`
      : html`<${Steady} rows=${isCut ? whole.slice(0, PREVIEW_ROWS).flat() : open} current=${current} show=${openTable} />`}
    <${HedgeProblems} owner=${strategy} />${!strategy && !isPreview && html`<${NetPositions} />`}<//>`;
}

export function Page() {
  const open = cell.figures.trades?.data.open;
  const charted = view.chart && ('closed' in view.chart ? view.chart : (current(view.chart) ?? { ...view.chart, stop: undefined, target: undefined, backstop: undefined }));
  const query = new URLSearchParams(Object.entries({ ...view.filter, limit: String(PAGE_ROWS), before: view.cursors.at(-1) ?? '' }).filter(([, value]) => value));
  const unprotected = open?.filter((each) => !each.lossIfStopped && !each.isHedged).length;
  return html`${!charted && html`<dl class="figures"><${Figure} label="Open trades" hint=${open && !isOld() && `${unprotected} unprotected`}>${open && !isOld() ? wholeTrades(open, (each) => each).length : 'Unknown'}<//><${MoneyAtRisk} /><${WinRate} /></dl>`}
    <div class="grid">
      ${charted && html`<${TradeChart} key=${keyOf(charted)} trade=${charted} onHide=${() => show({ chart: undefined })} />`}
      <${OpenTrades} />
      <${Fetched} path="/v1/closed-trades?${query}" every=${2000} show=${closedTrades} />
    </div>`;
}
