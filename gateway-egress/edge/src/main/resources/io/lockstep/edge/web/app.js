// @ts-check
import { haltEverything } from './actions.js';
import { Confirmation, openModal } from './dialogs.js';
import { clock, span } from './format.js';
import { html, render } from './lib.js';
import { call, cell, changed, command, connect, explain, follow, forget, isOld, may, note, onChange, watch } from './live.js';
import { nameOf, withNames } from './names.js';
import { BY_KEY, findUsedFeatures, Icon, Navigation, present } from './navigation.js';
import { Bell } from './notifications.js';
import { Profit, State, today } from './parts.js';
import { SignIn } from './sign-in.js';

const dialogs = { help: false };

/** @param {keyof typeof dialogs} name @param {boolean} isOpen */
function show(name, isOpen) {
  dialogs[name] = isOpen;
  changed();
}

function Lag() {
  const lag = cell.figures.summary?.lagMillis ?? 0;
  const place = `Log position ${cell.figures.summary?.position ?? ''}`;
  const silent = Date.now() - cell.heardAt;
  if (cell.link !== 'live') {
    return html`<span class="link bad"><span role="status">${cell.link === 'lost' ? 'disconnected' : 'connecting'}</span>${cell.link === 'lost' && ` for ${span(silent)}`}</span>`;
  }
  return lag > 2000
    ? html`<span class="link care" title=${place}><span role="status">data delayed</span> by ${span(lag)}</span>`
    : html`<span class="link good" title=${place}>connected</span>`;
}

function turnTheme() {
  const isDark = document.documentElement.dataset.theme
    ? document.documentElement.dataset.theme === 'dark'
    : matchMedia('(prefers-color-scheme: dark)').matches;
  document.documentElement.dataset.theme = isDark ? 'light' : 'dark';
  localStorage.setItem('theme', isDark ? 'light' : 'dark');
  changed();
}

/**
 * What passes: full disks and an expired budget stop new risk, whatever people have allowed.
 * @param {Api<'Summary'>} summary
 * @returns {'ACTIVE' | 'REDUCING' | 'HALTED'}
 */
const trading = (summary) => (summary.trading === 'ACTIVE' && (summary.diskSpace !== 'ENOUGH' || cell.figures.budget?.data.isExpired) ? 'REDUCING' : summary.trading);

function FullDisks() {
  const space = cell.figures.summary?.data.diskSpace ?? 'ENOUGH';
  return space !== 'ENOUGH' && html`<div class="banner" role="status"><b>Most members' disks are nearly full.</b>
    <span>Only orders that reduce a position are accepted until space is freed. Each member's /health names the disk.</span></div>`;
}

/** @param {{page: string}} props */
function IncompleteHistory({ page }) {
  const since = cell.figures.summary?.data.historySince;
  return since && ['overview', 'trades', 'strategies', 'orders', 'ledger', 'report', 'inbox'].includes(page) && html`<div class="banner" role="status"><b>The history before ${since.slice(0, 16).replace('T', ' ')} UTC is incomplete.</b>
    <span>The edge is still reading it from the log, or the log no longer has it. Positions and open orders are current. Reload the page when this notice disappears.</span></div>`;
}

function ExpiredBudget() {
  return cell.figures.budget?.data.isExpired && html`<div class="banner" role="status"><b>The budget from the firm's risk service has expired.</b>
    <span>Only orders that reduce a position are accepted until the service renews it.</span></div>`;
}

/** Reloads the page, so that nothing of the previous cell remains. */
function CellChoice() {
  const choose = (/** @type {FieldEvent} */ event) => location.assign(`/?cell=${encodeURIComponent(event.target.value)}${location.hash.split('/')[0]}`);
  return cell.name && html`<select aria-label="cell" onChange=${choose}>
    ${cell.names.map((name) => html`<option key=${name} selected=${name === cell.name}>${name}</option>`)}</select>`;
}

function Top() {
  const summary = cell.figures.summary?.data;
  return html`<header class="top">
    <a class="brand" href="#overview"><img src="/icon.svg" alt="" width="26" height="26" /><b>Lockstep</b></a>
    <${CellChoice} />
    <span class="mode ${summary?.mode ?? ''}">${summary?.mode ?? '…'}</span>
    ${cell.demoMarket && html`<span class="demo-market dim">${cell.demoMarket}</span>`}
    ${summary && html`<${TradingBadge} summary=${summary} />`}
    <${Lag} />
    <span class="space"></span>
    ${summary?.profit.map((each) => html`<span class="today" key=${each.asset} title=${today(each)}><small>today</small> <${Profit} value=${each.today} /> <small>${each.asset}</small></span>`)}
    <${Bell} />
    <button class="icon wide" aria-label="toggle theme" title="Toggle theme ( t )" onClick=${turnTheme}><${Icon} d="M12 3a9 9 0 109 9 7 7 0 01-9-9z" /></button>
    <button class="icon" aria-label="profile of ${cell.me?.person}" title=${cell.me?.person} onClick=${() => location.assign('#profile')}><${Icon} d="M12 12a4 4 0 100-8 4 4 0 000 8zM4 21c0-4 4-6 8-6s8 2 8 6" /></button>
    ${may('halt') && html`<button class="halt" onClick=${haltEverything} title="Kill switch ( k k )">Kill<span class="wide"> switch</span></button>`}
  </header>`;
}

function OldData() {
  return cell.figures.summary && isOld() && html`<div class="banner" role="status"><b>The state of trading is unknown.</b>
    <span>${cell.figures.summary.position === '0' ? 'There are no figures yet' : `These figures are from ${clock(cell.figures.summary.time)}`}. The edge may still be replaying the log. If the cell is down, stops do not work, except backstops at the exchange.</span></div>`;
}

function Headline() {
  const headline = cell.figures.summary?.data.headline;
  if (!headline || isOld()) {
    return null;
  }
  const blocked = headline.strategies.filter((each) => each.canTrade !== 'YES' && (!each.isStopped || headline.canTrade === 'NO'));
  return html`<section class="headline ${headline.alerts.length > 0 ? 'NO' : headline.canTrade}" aria-label="headline"><b>${withNames(headline.text)}</b>
    ${headline.alerts.map((text) => html`<span class="down" key=${text}>${withNames(text)}</span>`)}
    ${blocked.map((each) => html`<span key=${each.name}>${withNames(each.text)}</span>`)}</section>`;
}

/** @param {{summary: Api<'Summary'>}} props */
function TradingBadge({ summary }) {
  const state = trading(summary);
  const { canTrade } = summary.headline;
  if (state === 'ACTIVE' && canTrade !== 'YES' && summary.headline.strategies.length > 0) {
    return html`<a href="#overview" title=${summary.headline.text}>
      <${State} state=${canTrade === 'NO' ? 'HALTED' : 'REDUCING'} text=${canTrade === 'NO' ? 'Not trading' : 'Partly trading'} /></a>`;
  }
  return html`<${State} state=${state} text=${{ ACTIVE: 'Trading', REDUCING: 'Reduce-only', HALTED: 'Halted' }[state]} />`;
}

function Election() {
  const members = cell.figures.summary?.data.members ?? [];
  const isLeaderless = members.length > 1 && !members.some((member) => member.role === 'LEADER');
  return isLeaderless && html`<div class="banner care" role="status"><b>The cluster has no leader.</b><span>Trading continues after the election, which needs a majority of the members.</span></div>`;
}

/** A layout without redundancy may be intended, so only a fault gets a banner. */
function LostRedundancy() {
  const faults = cell.figures.summary?.data.redundancy?.problems.filter((each) => each.cause === 'FAULT') ?? [];
  return faults.length > 0 && !isOld() && html`<div class="banner care" role="status">
    <b>${faults.some((each) => each.endangersTrading) ? 'One more failure can stop trading.' : 'Redundancy is reduced.'}</b>
    <span>${faults.map((each) => withNames(each.text)).join('. ')}.</span><a href="#cluster">What to do</a></div>`;
}

function Halted() {
  const summary = cell.figures.summary?.data;
  if (!summary?.restricted.length) {
    return null;
  }
  const isAll = summary.trading !== 'ACTIVE';
  const isHalted = summary.trading === 'HALTED';
  const waits = summary.changes.some((each) => each.kind === 'TRADING_STATE' && (!isAll || each.scope === 'everything'));
  const resume = () => command('Resume trading', 'PUT', '/v1/trading-states', { state: 'ACTIVE' });
  return html`<div class="banner" role="status">
    <b>${isAll ? (isHalted ? 'All trading is halted.' : 'Trading is reduce-only.') : 'Trading is restricted:'}</b>
    <span>${isAll ? (isHalted ? 'New orders are rejected, but positions can be closed.' : 'Orders that would increase a position are rejected.') : summary.restricted.map((each) => `${nameOf(each.scope)} is ${each.state === 'HALTED' ? 'halted' : 'reduce-only'}`).join('; ')}</span>
    ${waits ? html`<a href="#risk">Resumption is pending approval</a>` : isAll && may('risk') && html`<button onClick=${resume}>${summary.singleOperator ? 'Resume trading' : 'Request resumption'}</button>`}
  </div>`;
}

function HelpDialog() {
  const close = () => show('help', false);
  const shortcuts = [...BY_KEY.map((each, i) => [`${i}`, each.name]), ['k k', 'Kill switch'], ['/', 'Filter orders'], ['t', 'Toggle theme'], ['?', 'Keyboard shortcuts']];
  return html`<dialog ref=${openModal} onClose=${close} aria-labelledby="help-title"><h2 id="help-title">Keyboard shortcuts</h2>
    <dl class="keys">${shortcuts.map(([key, what]) => html`<dt><kbd>${key}</kbd></dt><dd>${what}</dd>`)}</dl>
    <footer><button onClick=${close} autofocus>Close</button></footer></dialog>`;
}

function Notes() {
  return html`<div class="notes" aria-live="polite">${cell.notes.map(
    (each) => html`<div key=${each.id} class="note ${each.kind}"><p><b>${each.text}</b>${each.more && html`<span>${each.more}</span>`}</p>
      <button class="icon" aria-label="close" onClick=${() => forget(each.id)}>×</button></div>`,
  )}</div>`;
}

function App() {
  if (!cell.me) {
    return html`<${SignIn} onSignedIn=${enter}><${Notes} /><//>`;
  }
  const chosen = present();
  follow({ summary: 500, budget: 1000, ...(typeof chosen.page.channels === 'function' ? chosen.page.channels() : chosen.page.channels) });
  const { Page } = chosen.page;
  return html`<${Top} /><${Navigation} />
  <main><${OldData} /><${Election} />${chosen.id !== 'cluster' && html`<${LostRedundancy} />`}<${FullDisks} /><${ExpiredBudget} /><${IncompleteHistory} page=${chosen.id} /><${Halted} />${chosen.id === 'overview' && html`<${Headline} />`}
    <h1 class="hidden">${chosen.name}</h1><${Page} key=${location.hash} about=${location.hash.split('/')[1]} /></main>
  <${Notes} /><${Confirmation} />${dialogs.help && html`<${HelpDialog} />`}`;
}

/** A one-time sign-in link. */
const WELCOME = /^#welcome=(.+)$/;

let lastKey = { key: '', at: 0 };

/** @param {KeyboardEvent} event */
function onKey(event) {
  const isWriting = event.target instanceof HTMLInputElement || event.target instanceof HTMLSelectElement;
  if (isWriting || event.ctrlKey || event.metaKey || event.altKey || !cell.me) {
    return;
  }
  const isTwice = lastKey.key === event.key && event.timeStamp - lastKey.at < 600;
  lastKey = { key: event.key, at: event.timeStamp };
  const page = BY_KEY[Number.parseInt(event.key, 10)];
  if (page) {
    location.hash = page.id;
  } else if (event.key === 'k' && isTwice && may('halt')) {
    haltEverything();
  } else if (event.key === 't') {
    turnTheme();
  } else if (event.key === '?') {
    show('help', true);
  } else if (event.key === '/') {
    event.preventDefault();
    location.hash = 'orders';
    setTimeout(() => document.getElementById('filter')?.focus(), 150);
  }
}

/** @param {Api<'CurrentUser'>} me the user who has signed in */
async function enter(me) {
  const { data: cells } = await call('GET', '/v1/cells');
  cell.names = cells?.data.map((each) => each.name) ?? [];
  cell.isDemo = cells?.isDemo ?? false;
  const wanted = new URLSearchParams(location.search).get('cell');
  cell.name = cell.names.length > 1 ? (cell.names.find((name) => name === wanted) ?? cell.names[0]) : '';
  cell.me = me;
  findUsedFeatures();
  connect();
  changed();
  if (cell.isDemo) {
    cell.demoMarket = (await call('GET', '/v1/demo')).data?.market ?? '';
    changed();
  }
}

async function start() {
  const root = /** @type {HTMLElement} */ (document.getElementById('app'));
  const welcome = location.hash.match(WELCOME);
  if (welcome) {
    window.history.replaceState(null, '', '/');
  }
  const refused = welcome && (await call('POST', '/v1/session', { link: welcome[1] })).problem;
  const { data } = await call('GET', '/v1/session');
  root.textContent = '';
  const draw = () => render(html`<${App} />`, root);
  onChange(draw);
  addEventListener('hashchange', () => {
    if (WELCOME.test(location.hash)) {
      location.reload(); // a link was opened where the dashboard is already
      return;
    }
    scrollTo(0, 0);
    findUsedFeatures();
    draw();
  });
  addEventListener('keydown', onKey);
  setInterval(findUsedFeatures, 30_000);
  setInterval(() => {
    watch();
    changed();
  }, 1000);
  if (data) {
    await enter(data);
  } else if (refused) {
    note('bad', 'Sign-in failed', explain(refused));
  }
  draw();
}

start();
