// @ts-check
import { PnlChart } from '../curve.js';
import { amount, negated, sum } from '../format.js';
import { html } from '../lib.js';
import { cell } from '../live.js';
import { accountName } from '../names.js';
import { inbox } from '../notifications.js';
import { Fetched, Figure, Fills, Happened, Panel, Profit, State, today } from '../parts.js';
import { StrategyState } from '../states.js';
import { Steady } from '../steady.js';
import { StrategyPnl, WinRate } from './results.js';
import { StrategyLink } from './strategy.js';
import { MoneyAtRisk, OpenTrades } from './trades.js';

export const channels = { fills: 0, events: 0, hedges: 1000, performance: 1000, strategies: 1000, trades: 1000 };

/** @param {{profits: Api<'TotalPnl'>[]}} props */
function Money({ profits }) {
  if (profits.length === 0) {
    return html`<${Figure} label="PnL today" hint="no trades yet">–<//>`;
  }
  const isEstimate = cell.figures.hedges?.data.some((each) => each.first.estimatedPrice ?? each.second.estimatedPrice);
  return profits.map(
    (each) => html`
      <${Figure} label="PnL today" hint="${each.asset}, ${today(each)}" class="main"><${Profit} value=${each.today} /><//>
      <${Figure} label="Total PnL" hint=${isEstimate ? 'estimate: a leg has no quotes' : 'after fees and funding'}><${Profit} value=${each.profit} /><//>
      <${Figure} label="Current drawdown" hint="below the 3-day peak">${amount(sum([each.peak, negated(each.profit)]))}<//>`,
  );
}

/** Halts, outages, lost redundancy and imbalances have their own banners on every page. */
function Alerts() {
  const alerts = (inbox.content?.firing ?? []).filter((each) => each.severity === 'critical' && !['halt', 'cluster-lost', 'redundancy', 'unhedged-position'].includes(each.topic));
  return alerts.length > 0 && html`<div class="banner" role="status"><b>${alerts.slice(0, 3).map((each) => each.title).join('. ')}.</b>
    ${alerts.length === 1 && html`<span>${alerts[0].text}</span>`}<a href="#inbox">All active alerts</a></div>`;
}

/** A restart resolves the alert, so a bot that keeps crashing would look healthy in between. @param {Api<'Bot'>[] | undefined} bots */
const failingBots = (bots) => bots?.filter((each) => each.isStarted && (each.restarts > 2 || (each.failure && !each.strategyState))).map(
  (each) => html`<div key=${each.name} class="banner care" role="status"><b>${each.name} has failed ${each.restarts === 1 ? 'once' : `${each.restarts} times`}.</b>
    <code>${each.failure}</code><a href="#strategies/${each.name}">Its log</a></div>`);

function AccountValue() {
  const value = cell.figures.performance?.data.value;
  const missing = [...(value?.unpriced ?? []), ...(value?.unconfirmed ?? []).map(accountName)];
  const without = missing.length > 0 ? `, without ${missing.length > 3 ? `${missing.slice(0, 3).join(', ')} and more` : missing.join(', ')}` : '';
  return html`<${Figure} label="Account value" class="lead" hint=${value ? value.asset + without : 'no balance reported yet'}>${amount(value?.total)}<//>`;
}

export function Page() {
  const summary = cell.figures.summary?.data;
  const strategies = cell.figures.strategies?.data;
  const isReplicated = (summary?.members.length ?? 0) > 1;
  const events = cell.events.events.filter((each) => !/\bepoch\b/.test(each.text));
  const newBots = summary?.headline.strategies.filter(({ name }) => !strategies?.some((each) => each.name === name)) ?? [];
  const valueAsset = cell.figures.performance?.data.value?.asset;
  const asset = summary?.profit[0]?.asset ?? valueAsset ?? 'USDT';
  return html`
    <${Alerts} /><${Fetched} path="/v1/bots" show=${failingBots} />
    <dl class="figures daily">
      <${AccountValue} />
      <${Money} profits=${summary?.profit ?? []} />
      <${WinRate} />
      <${MoneyAtRisk} />
      <${Figure} label="Open orders" hint="including stops; backstops not counted">${summary?.openOrders ?? '–'}<//>
      ${Boolean(summary?.inDoubt) && html`<${Figure} label="Orders in doubt" hint="sent, status unknown" class="bad">${summary?.inDoubt}<//>`}
    </dl>
    <div class="grid">
      <${PnlChart} asset=${asset} valueAsset=${valueAsset} />
      <${Panel} title="Strategies" value=${strategies} isEmpty=${strategies?.length === 0 && newBots.length === 0} why="No strategy is defined." class="w4 stretch">
        <ul class="lines short">${strategies?.map((each) => html`<li key=${each.name}>
          <div><${StrategyLink} name=${each.name} /><br /><${StrategyState} strategy=${each} /></div><div><${StrategyPnl} strategy=${each.name} /></div></li>`)}
          ${newBots.map(({ name }) => html`<li key=${name}><${StrategyLink} name=${name} /><${State} state="STARTING" text="Has not run yet" /></li>`)}</ul>
      <//>
      <${OpenTrades} isPreview=${true} />
      ${summary?.positions.length === 0 && html`<${Panel} title="Markets" isEmpty=${true} why="No market is configured. Run lockstep apply." />`}
      ${cell.events.fills.length > 0 && html`<${Panel} title="Latest fills">
        <${Steady} rows=${cell.events.fills.slice(0, 6)} show=${(/** @type {Api<'Fill'>[]} */ fills) => html`<${Fills} fills=${fills} />`} />
      <//>`}
      ${isReplicated && html`<${Panel} title="Cluster" value=${summary} class="w4">
        <ul class="lines">
          ${summary?.members.map((member) => html`<li key=${member.id}><b>Member ${member.id}</b><${State} state=${member.role} /></li>`)}
          ${summary?.gateways.map((each) => html`<li key=${`a${each.account}`}><b>${accountName(each.account)}</b>
            <${State} state=${each.gateway === undefined ? 'SILENT' : 'ACTIVE'} text=${each.gateway === undefined ? 'no gateway' : `gateway ${each.gateway}`} /></li>`)}
        </ul>
      <//>`}
      <${Panel} title="Events" value=${cell.told.has('events') || undefined} isEmpty=${events.length === 0} why="No events yet." class=${isReplicated ? 'w8' : ''}>
        <${Happened} items=${events} most=${6} />
      <//>
    </div>`;
}
