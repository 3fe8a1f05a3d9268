// @ts-check
import { Curve } from '../curve.js';
import { amount, clock, dateTime, exact, negated, sum, words } from '../format.js';
import { html } from '../lib.js';
import { nameOf } from '../names.js';
import { Fetched, Happened, Panel, Profit, Side, Since, State } from '../parts.js';

/** @typedef {Api<'ShadowReport'>} Report */
/** @typedef {Api<'ShadowReportFigures'>} Figures */

export const channels = {};

/** The state whose colour each one borrows. */
const COLOURS = { RUNNING: 'RUNNING', DELAYED: 'PENDING', UNREACHABLE: 'SILENT', FAILED: 'FAULTED', STOPPED: 'STOPPED' };

/** @type {[string, (figures: Figures) => unknown][]} */
const ROWS = [
  ['Version', (each) => each.version],
  ['PnL', (each) => html`<${Profit} value=${each.pnl} />`],
  ['Fees', (each) => amount(each.fees)],
  ['Funding', (each) => html`<${Profit} value=${each.funding} />`],
  ['Drawdown', (each) => amount(each.maxDrawdown)],
  ['Fills', (each) => each.fills],
  ['Rejections', (each) => each.rejections],
];

/** @param {Report} report */
const idOf = ({ strategy, name }) => encodeURIComponent(`${strategy}/${name}`);

/** @param {{report: Report, isChosen: boolean}} props */
function Row({ report, isChosen }) {
  return html`<tr class=${isChosen ? 'chosen' : ''}>
    <td class="wrap"><a href="#shadows/${idOf(report)}">${report.name}</a></td><td class="wide">${report.strategy}</td>
    <td><${State} state=${COLOURS[report.state]} text=${words(report.state)} /></td><td class="num wide"><${Since} since=${report.since} /> ago</td>
    <td class="num wide"><${Profit} value=${report.live.pnl} /></td><td class="num wide"><${Profit} value=${report.shadow.pnl} /></td>
    <td class="num"><${Profit} value=${sum([report.shadow.pnl, negated(report.live.pnl)])} /> <small>${report.asset}</small></td></tr>`;
}

/** @param {{report: Report}} props */
function Notices({ report }) {
  if (report.state !== 'RUNNING') {
    return html`<p class="verdict bad" role="status">${words(report.state)}: these figures are from ${dateTime(report.asOf)}. ${report.failure}</p>`;
  }
  return Object.entries({ Live: report.live.restriction, Shadow: report.shadow.restriction })
    .map(([side, text]) => text && html`<p key=${side} class="verdict bad" role="status">${side}: ${text}</p>`);
}

/** @param {{report: Report}} props */
function Comparison({ report }) {
  const sides = [report.live, report.shadow];
  const shards = [...new Set(sides.flatMap((each) => Object.keys(each.positions)))];
  return html`<${Panel} title="${report.strategy} since ${clock(report.since)}" class="w5"><${Notices} report=${report} /><div class="scroll" tabindex="0"><table>
    <thead><tr><td></td><th class="num">Live</th><th class="num">Shadow</th></tr></thead>
    <tbody>${ROWS.map(([name, value]) => html`<tr key=${name}><td>${name}</td>${sides.map((each) => html`<td class="num wrap">${value(each)}</td>`)}</tr>`)}
      ${shards.map((shard) => html`<tr key=${shard}><td>${nameOf(shard)}</td>${sides.map((each) => html`<td class="num">${each.positions[shard] ?? 0}</td>`)}</tr>`)}
    </tbody></table></div><//>`;
}

/** @param {{title: string, fills: Api<'ShadowReportFill'>[]}} props */
function LatestFills({ title, fills }) {
  return html`<${Panel} title=${title} isEmpty=${fills.length === 0} why="No fill yet." class="w6"><div class="scroll" tabindex="0"><table>
    <thead><tr><th>Time</th><th>Market</th><th class="num">Quantity</th><th class="num">Price</th></tr></thead>
    <tbody>${fills.map((fill) => html`<tr><td>${clock(fill.time)}</td><td class="wrap">${nameOf(fill.shard)}</td>
      <td class="num"><${Side} side=${fill.side} /> ${fill.quantity}</td><td class="num">${exact(fill.price)}</td></tr>`)}</tbody></table></div><//>`;
}

/** @param {{report: Report}} props */
function Details({ report }) {
  return html`<${Comparison} report=${report} />
    <${Panel} title="PnL in ${report.asset}" class="w7" actions=${html`<small class="dim">solid: shadow, dashed: live</small>`}>
      <${Curve} points=${report.shadow.curve} reference=${report.live.curve} height=${300} label="PnL of the shadow and of the live version" /><//>
    <${Panel} title="Promote" class="w6"><p class="dim">Simulated fills do not move the market, and live results may be worse. To deploy this version:</p>
      <p class="verdict"><code>${report.promotion}</code></p><//>
    <${Panel} title="Events" class="w6" isEmpty=${report.events.length === 0} why="No outage or deployment since the start."><${Happened} items=${report.events} /><//>
    <${LatestFills} title="Live fills" fills=${report.live.latestFills} /><${LatestFills} title="Simulated fills" fills=${report.shadow.latestFills} />`;
}

/** @param {{about?: string}} props the shadow whose details are shown */
export function Page({ about }) {
  const show = (/** @type {Report[] | undefined} */ reports, /** @type {Problem | undefined} */ problem) => {
    const chosen = reports?.find((each) => idOf(each) === about) ?? reports?.[0];
    return html`<div class="grid">
      <${Panel} title="Shadows" value=${reports} problem=${problem} isEmpty=${reports?.length === 0} class="w12"
        why="A shadow runs a new version beside the live one, with simulated fills. Start one with lockstep shadow STRATEGY PATH."><div class="scroll" tabindex="0"><table>
        <thead><tr><th>Shadow</th><th class="wide">Strategy</th><th>State</th><th class="num wide">Started</th><th class="num wide">Live PnL</th>
          <th class="num wide">Shadow PnL</th><th class="num">Difference</th></tr></thead>
        <tbody>${reports?.map((each) => html`<${Row} key=${idOf(each)} report=${each} isChosen=${reports.length > 1 && each === chosen} />`)}</tbody></table></div><//>
      ${chosen && html`<${Details} report=${chosen} />`}
    </div>`;
  };
  return html`<${Fetched} path="/v1/shadows" every=${2000} show=${show} />`;
}
