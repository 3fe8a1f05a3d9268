// @ts-check
import { CheckList } from '../checks.js';
import { clock, exact, label, micros, money } from '../format.js';
import { html } from '../lib.js';
import { inCoins } from '../live.js';
import { nameOf, withNames } from '../names.js';
import { Fetched, Panel, State } from '../parts.js';
import { readable } from '../units.js';
import { isBot, StrategyLink } from './strategy.js';

export const channels = {};

/** The text of a log entry, with names and rounded amounts. The page names the owner once. @param {string} text */
const logged = (text) => withNames(text.replace(/ owner \d+$/, '').replace(/(?<![\w.@])\d+\.\d{8}(?!\d)( [A-Z]+)?/g, (found, asset = '') => money(found.replace(asset, ''), asset || (text.includes('USDT') ? 'USDT' : '')) + asset));

/** @param {number} ns since 1970, to the millisecond */
const moment = (ns) => `${clock(ns / 1e6)}.${String(Math.floor(ns / 1e6) % 1000).padStart(3, '0')}`;

/**
 * What a strategy remembers: a moment where its name says so.
 * @param {string} name
 * @param {number} value
 */
const remembered = (name, value) => (name.endsWith('Ns') && value > 1e18 ? moment(value) : String(value));

/** @param {{text: string}} props a step of the timeline, with a message to or from the exchange folded away */
function Step({ text }) {
  const start = text.search(/[{[]\s*["{]/);
  return start < 0 ? html`<span>${logged(text)}</span>`
    : html`<details><summary>${text.slice(0, start).replace(/[:\s]+$/, '') || 'Exchange message'}</summary><code>${text.slice(start)}</code></details>`;
}

/** @param {{story: Api<'Story'>}} props */
function Cause({ story }) {
  const { cause } = story;
  return html`<${Panel} title="1 · Triggering input" value=${cause ?? null} isEmpty=${!cause} why="The stored log does not include this input." class="w4">
    <p>${logged(cause?.entry ?? '')}</p><p class="dim">Log position ${exact(String(cause?.position))}, ${moment(cause?.timeNs ?? 0)}, leader: member ${cause?.leader}</p>
    ${cause?.books.map((book) => html`<table><thead><tr><th>${nameOf(book.instrument)}</th><th class="num">Bid</th><th class="num">Ask</th></tr></thead><tbody>
      ${Object.entries({ before: book.before, after: book.after }).map(([when, quote]) => quote && html`<tr><td class="dim">${when}</td><td class="num">${exact(quote.bid)}</td><td class="num">${exact(quote.ask)}</td></tr>`)}
    </tbody></table>`)}
  <//>`;
}

/** @param {{story: Api<'Story'>}} props */
function Decider({ story }) {
  const { strategy } = story;
  if (!strategy) {
    return html`<${Panel} title="2 · Source" class="w4"><p>A manual order, from the dashboard, the API or the command line.</p><//>`;
  }
  const changed = strategy.variables.filter((each) => each.before !== each.after);
  return html`<${Panel} title="2 · Strategy decision" class="w4">
    <p><${StrategyLink} name=${strategy.name} /> <span class="dim">${isBot(strategy) ? 'Python bot' : strategy.kind}</span></p>
    <ul class="lines">
      ${strategy.because.map((each) => html`<li><span title=${each.name}>${each.value ? label(each.name) : each.name}</span><span class=${each.isReached ? 'up' : 'dim'}>${readable(each.value)} ${each.threshold && html`<small>threshold ${readable(each.threshold)}</small>`}</span></li>`)}
      ${changed.slice(0, 8).map((each) => html`<li><span>${each.name}</span><span class="num">${remembered(each.name, each.before)} → ${remembered(each.name, each.after)}</span></li>`)}
    </ul>
    <details><summary>Parameters</summary><ul class="lines">${Object.entries(strategy.parameters).map(([name, value]) => html`<li><span>${label(name)}</span><span class="num">${readable(String(value))}</span></li>`)}</ul></details>
  <//>`;
}

/** @param {{story: Api<'Story'>}} props */
function Checks({ story }) {
  const review = story.checks.at(-1);
  return html`<${Panel} title="3 · Risk checks" isEmpty=${!review} why="No risk checks have run yet." class="w4">
    <${CheckList} checks=${review?.checks} />
  <//>`;
}

/** @param {{story: Api<'Story'>}} props where the time went, each hop as long as it took */
function Hops({ story }) {
  const hops = story.hops.filter((hop) => hop.toNs >= hop.fromNs);
  const from = Math.min(...hops.map((hop) => hop.fromNs));
  const all = Math.max(1, Math.max(...hops.map((hop) => hop.toNs)) - from);
  return html`<${Panel} title="Latency by hop" isEmpty=${hops.length === 0} why="No gateway journal is available." class="w6">
    <ol class="hops">${hops.map((hop) => html`<li><span>${hop.attempt ? `Attempt ${hop.attempt}: ` : ''}${hop.name}</span>
      <b><i style=${{ left: `${(100 * (hop.fromNs - from)) / all}%`, width: `${Math.max(0.6, (100 * (hop.toNs - hop.fromNs)) / all)}%` }}></i></b><small class="num">${micros((hop.toNs - hop.fromNs) / 1000)}</small></li>`)}</ol>
  <//>`;
}

/** @param {{story: Api<'Story'>}} props */
function Story({ story }) {
  return html`<div class="title"><h2>Order ${story.orderId}</h2><${State} state=${story.state} /><p>${logged(story.title)}</p></div>
    <div class="grid">
      <${Cause} story=${story} /><${Decider} story=${story} /><${Checks} story=${story} />
      <${Panel} title="4 · Timeline" class="w6"><ol class="happened tall" tabindex="0">${story.way.map(
        (step) => html`<li><time>${moment(step.timeNs)}</time><small>${step.place}</small><${Step} text=${step.text} /></li>`,
      )}</ol><//>
      <${Hops} story=${story} />
      <${Panel} title="5 · Fills" isEmpty=${story.fills.length === 0} why="No fills." class="w12">
        <div class="scroll" tabindex="0"><table><thead><tr><th>Time</th><th>Attempt</th><th class="num">Quantity</th><th class="num">Price</th><th class="num">Fee</th><th class="wide">Position after</th></tr></thead>
          <tbody>${story.fills.map((fill) => html`<tr><td>${moment(fill.timeNs)}</td><td>${fill.attempt}</td><td class="num">${inCoins(fill.quantity, story.shard)}</td>
            <td class="num">${exact(fill.price)}</td><td class="num">${logged(fill.fee)}</td><td class="wrap wide">${logged(fill.position)}</td></tr>`)}</tbody></table></div>
        <details><summary>Ledger postings</summary><ol class="happened">${story.fills.map((fill) => html`<li><time>${moment(fill.timeNs)}</time><span>${withNames(fill.postings)}</span></li>`)}</ol></details>
      <//>
      ${story.holes.length > 0 && html`<${Panel} title="Missing records" class="w12"><ul>${story.holes.map((/** @type {string} */ hole) => html`<li>${hole}</li>`)}</ul><//>`}
    </div>`;
}

/**
 * Whether nothing will be added: fills may come late. To tell it the edge reads the log again.
 * @param {Api<'Story'>} [story]
 */
const hasSettled = (story) => story !== undefined && story.endedNs > 0 && Date.now() - story.endedNs / 1e6 > 120_000;

/** @param {{about: string}} props the number of an order */
export const Page = ({ about }) => html`<${Fetched} path="/v1/orders/${about}/why" every=${15000} isLast=${hasSettled} show=${(
  /** @type {Api<'Story'> | undefined} */ story,
  /** @type {Problem | undefined} */ problem,
) => (story && !problem ? html`<${Story} story=${story} />` : html`<${Panel} title="Order ${about}" value=${story} problem=${problem} />`)} />`;
