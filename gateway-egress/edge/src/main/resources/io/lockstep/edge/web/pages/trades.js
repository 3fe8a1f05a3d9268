// @ts-check
import { closeTrade, setStop } from '../actions.js';
import { accountOf, amount, clock, exact, marketOf, negated, scopeName, sign, signed, sourceOf, span, words } from '../format.js';
import { Component, html } from '../lib.js';
import { cell, changed, isOld, may } from '../live.js';
import { Fetched, Figure, Panel, Profit, Select, Since, State } from '../parts.js';
import { Steady } from '../steady.js';
import { closedCount, WinRate } from './results.js';
import { TradeChart } from './trade-chart.js';

export const channels = { hedges: 2000, performance: 2000, trades: 1000 };

const PAGE_ROWS = 25;
const PREVIEW_ROWS = 10;

/** @type {{chart?: Api<'OpenTrade'> | Api<'ClosedTrade'>, cursors: string[], filter: Record<string, string>}} the cursors lead to the shown page of closed trades */
const view = { cursors: [], filter: { shard: '', strategy: '' } };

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
  return rows.length === 0 ? html`<${Figure} label="Money at risk" hint="no open trades">0.00<//>` : rows.map(
    (each) => html`<${Figure} key=${each.asset} label="Money at risk">${amount(each.atRisk)}<small>${each.asset}, if stopped</small>
      ${each.unprotected > 0 && html`<small class="down">+ ${amount(each.unprotectedValue, 0)} unprotected</small>`}<//>`,
  );
}

/** @param {{trade: Api<'OpenTrade'> | Api<'ClosedTrade'>}} props */
function Identity({ trade }) {
  const showChart = () => {
    show({ chart: trade });
    location.hash = 'trades';
    scrollTo(0, 0);
  };
  return html`<td class="name"><button class="link" title="Show the chart" onClick=${showChart}>${marketOf(trade.shard)}</button> ${trade.tag && html`<span class="tag" title="Entry tag">${trade.tag}</span>`}
      <small>${'isUnowned' in trade && trade.isUnowned ? html`<b class="down" title="Recovered from the exchange: assign or close it">Owner unknown</b>` : sourceOf(trade.strategy)}, account ${accountOf(trade.shard)}</small></td>
    <td data-label=${sign(trade.quantity) > 0 ? 'Long' : 'Short'}><span class="wide ${sign(trade.quantity) > 0 ? 'up' : 'down'}">${sign(trade.quantity) > 0 ? 'Long ' : 'Short '}</span>${exact(trade.coins.replace('-', ''))}
      <small>${trade.coin}${trade.opened && html`, ${'closed' in trade ? span(Date.parse(trade.closed) - Date.parse(trade.opened)) : html`<${Since} since=${trade.opened} />`}`}</small></td>`;
}

/** @param {{trade: Api<'OpenTrade'> | Api<'ClosedTrade'>}} props */
const Return = ({ trade }) => html`<td class="num result">${trade.returnPercent ? html`<b class=${['down', '', 'up'][sign(trade.pnl) + 1]}>${signed(trade.returnPercent)}%</b>
  <small>${signed(trade.pnl)} ${trade.asset}</small>` : html`<${State} state="STALE" text="No prices" />`}</td>`;

/** @param {{trade: Api<'OpenTrade'>}} props */
function Stop({ trade: { owner, shard, stop, stopState, stopDistancePercent, problem } }) {
  if (stopState === 'NONE' || stopState === 'CANCELLED') {
    const isLeg = cell.figures.hedges?.data.some((each) => each.owner === owner && [each.first.shard, each.second.shard].includes(shard));
    return html`<b class="no-stop" title=${problem}>No stop</b>${isLeg && html`<small>hedge leg</small>`}`;
  }
  const isArmed = stopState === 'ARMED' && !isOld();
  return html`${exact(stop)}<small class=${isArmed ? '' : 'down'} title=${problem}>${
    isOld() ? 'State unknown' : isArmed ? `${exact(stopDistancePercent)}% away` : `${problem ? 'Inactive: ' : ''}${words(stopState)}`}</small>`;
}

/** @param {{trade: Api<'OpenTrade'>}} props */
function OpenRow({ trade }) {
  const isClosed = !current(trade);
  return html`<tr class=${isClosed ? 'ended' : ''}><${Identity} trade=${trade} />
    <td class="num" data-label="Entry">${exact(trade.entryPrice)}<small>now ${exact(isOld() ? undefined : trade.price)}</small></td>
    <${Return} trade=${trade} />
    <td class="num" data-label="Stop"><${Stop} trade=${trade} /></td>
    <td class="num" data-label="If stopped"><${Profit} value=${trade.lossIfStopped && negated(trade.lossIfStopped)} /></td>
    <td class="num" data-label="Target">${exact(trade.target)}</td>
    <td class="num" data-label="Backstop">${exact(trade.backstop)}${!['NONE', 'CONFIRMED'].includes(trade.backstopState) && html`<small class="down">${words(trade.backstopState)}</small>`}</td>
    <td class="num buttons">${may('trade') && html`<button class="small" disabled=${isClosed} onClick=${() => setStop(trade)}>${trade.stop ? 'Move stop' : 'Set stop'}</button>
      <button class="small" disabled=${isClosed} onClick=${() => closeTrade(trade)}>Close</button>`}</td></tr>`;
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
  <tbody>${trades.map((trade) => html`<${CachedRow} key=${keyOf(trade)} version="${cell.figures.trades?.position}/${isOld()}" trade=${trade} />`)}</tbody></table></div>`;

/** @param {Api<'ClosedTradeEntry'>} entry */
function closedRow({ at, data: trade }) {
  const order = trade.exits.at(-1)?.order;
  return html`<tr key=${at}><${Identity} trade=${trade} />
    <td class="num" data-label="Entry">${exact(trade.entryPrice)}<small>${clock(trade.opened)}</small></td>
    <td class="num" data-label="Exit">${exact(trade.exitPrice)}<small>${clock(trade.closed)}</small></td>
    <${Return} trade=${trade} /><td class="num reason" data-label="Exit reason">${words(trade.exitReason)}</td>
    <td class="num why">${trade.entryOrder && html`<a href="#why/${trade.entryOrder}">Why opened</a>`}${order && html`<a href="#why/${order}">Why closed</a>`}</td></tr>`;
}

/** @param {Api<'ClosedTradeEntry'>[] | undefined} rows @param {Problem} [problem] */
function closedTrades(rows, problem) {
  const summary = cell.figures.summary?.data;
  // The chart of an open trade continues with its closed version.
  view.chart = rows?.find(({ data }) => view.chart && keyOf(data) === keyOf(view.chart))?.data ?? view.chart;
  const last = rows?.length === PAGE_ROWS && rows.at(-1);
  const select = (/** @type {string} */ name, /** @type {string} */ label, /** @type {string[][]} */ options) => html`<${Select} label=${label} name=${name} value=${view.filter[name]}
    options=${[['', 'All'], ...options]} onChoose=${(/** @type {string} */ value) => show({ cursors: [], filter: { ...view.filter, [name]: value } })} />`;
  const actions = html`${select('shard', 'Market', (summary?.positions ?? []).map((each) => [each.shard, scopeName(each.shard)]))}
    ${select('strategy', 'Owner', [['by hand', 'Manual'], ...(summary?.strategies ?? []).map((each) => [each.name, each.name])])}
    <button class="small" disabled=${view.cursors.length === 0} onClick=${() => show({ cursors: view.cursors.slice(0, -1) })}>Newer</button>
    <button class="small" disabled=${!last} onClick=${() => last && show({ cursors: [...view.cursors, last.at] })}>Older</button>`;
  return html`<${Panel} title="Closed trades" class="closed" value=${rows} problem=${problem} isEmpty=${rows?.length === 0} why=${isOld() ? 'No current data.' : 'No closed trades.'} actions=${actions}>
    <${Steady} rows=${rows} show=${closedTable} /><//>`;
}

/** @param {Api<'ClosedTradeEntry'>[]} rows */
const closedTable = (rows) => html`<div class="scroll" tabindex="0"><table class="trades">
  <thead><tr><th>Market, owner</th><th>Size, duration</th>${['Entry', 'Exit', 'Net return', 'Exit reason'].map((name) => html`<th class="num">${name}</th>`)}<td></td></tr></thead>
  <tbody>${rows.map(closedRow)}</tbody></table></div>`;

/** @param {{strategy: string}} props */
export function LatestClosedTrades({ strategy }) {
  const all = html`<a href="#trades" onClick=${() => show({ chart: undefined, cursors: [], filter: { shard: '', strategy } })}>All its closed trades</a>`;
  const latest = (/** @type {Api<'ClosedTradeEntry'>[] | undefined} */ rows, /** @type {Problem | undefined} */ problem) => html`
    <${Panel} title="Closed trades" value=${rows} problem=${problem} actions=${all}><${Steady} rows=${rows} show=${closedTable} /><//>`;
  // The edge searches until it has found as many as are requested, which could be its whole history.
  const count = Math.min(PREVIEW_ROWS, closedCount(strategy));
  return count > 0 && html`<${Fetched} path="/v1/closed-trades?limit=${count}&strategy=${encodeURIComponent(strategy)}" show=${latest} />`;
}

/** @param {{strategy?: string, isPreview?: boolean}} props */
export function OpenTrades({ strategy, isPreview = false }) {
  const open = cell.figures.trades?.data.open.filter((each) => !strategy || each.strategy === strategy);
  const isCut = isPreview && open !== undefined && open.length > PREVIEW_ROWS;
  return html`<${Panel} title="Open trades" value=${open} isEmpty=${open?.length === 0} why=${isOld() ? 'No current data.' : 'No open trades.'}
    actions=${isCut && html`<a href="#trades">All ${open.length} open trades</a>`}><${Steady} rows=${isCut ? open.slice(0, PREVIEW_ROWS) : open} current=${current} show=${openTable} /><//>`;
}

export function Page() {
  const open = cell.figures.trades?.data.open;
  const charted = view.chart && ('closed' in view.chart ? view.chart : (current(view.chart) ?? { ...view.chart, stop: undefined, target: undefined, backstop: undefined }));
  const query = new URLSearchParams(Object.entries({ ...view.filter, limit: String(PAGE_ROWS), before: view.cursors.at(-1) ?? '' }).filter(([, value]) => value));
  const unprotected = open?.filter((each) => !each.lossIfStopped).length;
  return html`${!charted && html`<dl class="figures"><${Figure} label="Open trades" hint=${open && !isOld() && `${unprotected} unprotected`}>${open && !isOld() ? open.length : 'Unknown'}<//><${MoneyAtRisk} /><${WinRate} /></dl>`}
    <div class="grid">
      ${charted && html`<${TradeChart} key=${keyOf(charted)} trade=${charted} onHide=${() => show({ chart: undefined })} />`}
      <${OpenTrades} />
      <${Fetched} path="/v1/closed-trades?${query}" every=${2000} show=${closedTrades} />
    </div>`;
}
