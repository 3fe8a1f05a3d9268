// @ts-check
import { PnlChart } from '../curve.js';
import { amount, negated, sum } from '../format.js';
import { html } from '../lib.js';
import { cell } from '../live.js';
import { inbox } from '../notifications.js';
import { Figure, Fills, Happened, Panel, Profit, State, today } from '../parts.js';
import { StrategyState } from '../states.js';
import { Steady } from '../steady.js';
import { Hedges, NetPositions } from './hedges.js';
import { Positions } from './positions.js';
import { MoneyAtRisk } from './trades.js';

export const channels = { fills: 0, events: 0, hedges: 1000, limits: 1000, 'net-positions': 1000, strategies: 1000, trades: 1000 };

/** @param {{profits: Api<'TotalPnl'>[]}} props */
function Money({ profits }) {
  if (profits.length === 0) {
    return html`<${Figure} label="PnL today" hint="no trades yet">–<//>`;
  }
  return profits.map(
    (each) => html`
      <${Figure} label="PnL today" hint="${each.asset}, ${today(each)}" class="main"><${Profit} value=${each.today} /><//>
      <${Figure} label="Total PnL" hint="after fees and funding"><${Profit} value=${each.profit} /><//>
      <${Figure} label="Drawdown" hint="Peak ${amount(each.peak)}">${amount(sum([each.peak, negated(each.profit)]))}<//>`,
  );
}

/** Halts, outages and lost redundancy have their own banners on every page. */
function Alerts() {
  const titles = (inbox.content?.firing ?? []).filter((each) => each.severity === 'critical' && !['halt', 'cluster-lost', 'redundancy'].includes(each.topic)).map((each) => each.title);
  return titles.length > 0 && html`<div class="banner" role="status"><b>${titles.slice(0, 3).join('. ')}.</b><a href="#inbox">All active alerts</a></div>`;
}

const MAX_FLAT_MARKETS = 8;

/** In a long list, markets without a trade would hide the others. @param {Api<'Position'>[]} all */
const shown = (all) => (all.length > MAX_FLAT_MARKETS ? all.filter((each) => each.owners.length > 0) : all);

export function Page() {
  const summary = cell.figures.summary?.data;
  const strategies = cell.figures.strategies?.data;
  const positions = shown(summary?.positions ?? []);
  const asset = summary?.profit[0]?.asset ?? 'USDT';
  return html`
    <${Alerts} />
    <dl class="figures">
      <${Money} profits=${summary?.profit ?? []} />
      <${MoneyAtRisk} />
      <${Figure} label="Open orders" hint="including stops">${summary?.openOrders ?? '–'}<//>
      <${Figure} label="Orders in doubt" hint="sent, status unknown" class=${summary?.inDoubt ? 'bad' : ''}>${summary?.inDoubt ?? '–'}<//>
    </dl>
    <div class="grid">
      <${Panel} title="Positions" value=${summary} isEmpty=${positions.length === 0} why=${summary?.positions.length ? 'No position is open.' : 'No market is configured. Run lockstep command apply.'}>
        <${Positions} positions=${positions} limits=${cell.figures.limits?.data ?? []} />
        <${NetPositions} />
      <//>
      <${Hedges} />
      <${PnlChart} asset=${asset} />
      <${Panel} title="Cluster" value=${summary} class="w4">
        <ul class="lines">
          ${summary?.members.map((member) => html`<li key=${member.id}><b>Member ${member.id}</b><${State} state=${member.role} /></li>`)}
          ${summary?.gateways.map((each) => html`<li key=${`a${each.account}`}><b>Account ${each.account}</b>
            <${State} state=${each.gateway === undefined ? 'SILENT' : 'ACTIVE'} text=${each.gateway === undefined ? 'no gateway' : `gateway ${each.gateway}`} /></li>`)}
        </ul>
      <//>
      <${Panel} title="Latest fills" value=${cell.told.has('fills') || undefined} isEmpty=${cell.events.fills.length === 0} why="No fills yet.">
        <${Steady} rows=${cell.events.fills.slice(0, 10)} show=${(/** @type {Api<'Fill'>[]} */ fills) => html`<${Fills} fills=${fills} />`} />
      <//>
      <${Panel} title="Strategies" value=${strategies} isEmpty=${strategies?.length === 0} why="No strategy is defined." class="w4">
        <ul class="lines">${strategies?.map((each) => html`<li key=${each.name}><b>${each.name}</b><${StrategyState} strategy=${each} /></li>`)}</ul>
      <//>
      <${Panel} title="Events" value=${cell.told.has('events') || undefined} isEmpty=${cell.events.events.length === 0} why="No events yet." class="w8">
        <${Happened} items=${cell.events.events} most=${9} />
      <//>
    </div>`;
}
