// @ts-check
import { exact, micros } from '../format.js';
import { html } from '../lib.js';
import { cell, command, may } from '../live.js';
import { accountName, withNames } from '../names.js';
import { Figure, Happened, Panel, State } from '../parts.js';

export const channels = { events: 0, members: 500, gateways: 500, latency: 1000 };

/** @param {Api<'KillProcessTarget'>} process */
const kill = (process) => command(`Kill the ${process}`, 'POST', '/v1/demo/kills', { process });

/** @param {{hops: Api<'HopLatency'>[] | undefined}} props the way of an order, part by part */
function Latency({ hops }) {
  return html`<${Panel} title="Latency by hop" value=${hops} isEmpty=${hops?.every((each) => each.count === 0)} why="No orders yet." class="w7">
    <div class="scroll" tabindex="0"><table><thead><tr><th>Last 1 000 orders</th><th class="num">p50</th><th class="num">p99</th><th class="num">Max</th></tr></thead>
      <tbody>${hops?.filter((each) => each.count > 0).map((each) => html`<tr key=${each.hop}><td class="wrap">${each.hop}</td><td class="num">${micros(each.p50Micros)}</td><td class="num">${micros(each.p99Micros)}</td><td class="num">${micros(each.maxMicros)}</td></tr>`)}</tbody>
    </table></div><p class="dim">For the latency of a single order, click its ID and then Explain this order.</p>
  <//>`;
}

/** The badge's colour, as that of a trading state, and its text. */
const REDUNDANCY = { REDUNDANT: ['ACTIVE', 'Redundant'], DEGRADED: ['REDUCING', 'Degraded'], AT_RISK: ['HALTED', 'At risk'], SINGLE_MACHINE: ['STOPPED', 'One machine'] };

function Redundancy() {
  const redundancy = cell.figures.summary?.data.redundancy;
  if (!redundancy) {
    return null;
  }
  const [state, text] = REDUNDANCY[redundancy.state];
  return html`<${Panel} title="Redundancy" class="w12" actions=${html`<${State} state=${state} text=${text} />`}>
    <div class="redundancy"><p>${redundancy.text}</p>
      ${redundancy.problems.map((each) => html`<p key=${each.subject}><b>${withNames(each.text)}.</b> <span class="dim">${each.remedy}</span></p>`)}</div>
  <//>`;
}

export function Page() {
  const members = cell.figures.members?.data;
  const gateways = cell.figures.gateways?.data;
  const leader = members?.find((member) => member.role === 'LEADER');
  // Members are polled one after another, so a follower can seem to be ahead of the leader.
  const lag = (/** @type {Api<'Member'> | undefined} */ member) => (leader?.position !== undefined && member?.position !== undefined ? exact(String(Math.max(0, leader.position - member.position))) : '–');
  return html`<div class="grid">
    ${cell.isDemo && may('cluster') && html`<${Panel} title="Failover test" class="w12">
      <div class="try"><p>Kill a process with SIGKILL and watch trading continue.</p>
        <button class="danger" onClick=${() => kill('leader')}>Kill the leader</button>
        <button class="danger" onClick=${() => kill('gateway')}>Kill the order gateway</button></div>
    <//>`}
    <${Redundancy} />
    ${(members ?? [undefined, undefined, undefined]).map(
      (member, id) => html`<${Panel} key=${id} title="Member ${id}" value=${member} class="w4 ${member?.role === 'LEADER' ? 'leads' : ''}"
          actions=${member && html`<${State} state=${member.role} />`}>
        <dl class="small-figures">
          <${Figure} label="Log position">${exact(String(member?.position ?? '–'))}<//>
          <${Figure} label="Replication lag, bytes">${lag(member)}<//>
          <${Figure} label="Term">${member?.leadershipTerm ?? '–'}<//>
          <${Figure} label="State hash mismatches" class=${member?.hashReportsContradicted ? 'bad' : ''}>${member?.hashReportsContradicted ?? '–'}<//>
        </dl>
      <//>`,
    )}
    <${Panel} title="Order gateways" value=${gateways} isEmpty=${gateways?.length === 0} why="No account is defined yet." class="w5">
      <ul class="lines">${gateways?.map(
        (each) => html`<li key=${each.account}><b>${accountName(each.account)}</b><span class="row">
          <small>epoch ${each.epoch}, ${each.unsettledRequests} requests in flight</small>
          <${State} state=${each.gateway === undefined ? 'SILENT' : 'ACTIVE'} text=${each.gateway === undefined ? 'no gateway' : `gateway ${each.gateway}`} /></span></li>`,
      )}</ul>
    <//>
    <${Latency} hops=${cell.figures.latency?.data} />
    <${Panel} title="Events" value=${cell.told.has('events') || undefined} isEmpty=${cell.events.events.length === 0} why="No events yet." class="w12">
      <${Happened} items=${cell.events.events} most=${25} />
    <//>
  </div>`;
}
