// @ts-check
import { html } from './lib.js';
import { call, cell, changed, may } from './live.js';
import * as bots from './pages/bots.js';
import * as cluster from './pages/cluster.js';
import * as firm from './pages/firm.js';
import * as history from './pages/history.js';
import * as hooks from './pages/hooks.js';
import * as inbox from './pages/inbox.js';
import * as keys from './pages/keys.js';
import * as ledger from './pages/ledger.js';
import * as market from './pages/market.js';
import * as orders from './pages/orders.js';
import * as overview from './pages/overview.js';
import * as people from './pages/people.js';
import * as profile from './pages/profile.js';
import * as report from './pages/report.js';
import * as risk from './pages/risk.js';
import * as shadows from './pages/shadows.js';
import * as strategies from './pages/strategies.js';
import * as trades from './pages/trades.js';
import * as why from './pages/why.js';

/** @type {{id: string, name: string, icon: string, page: {Page: unknown, channels: Record<string, number> | (() => Record<string, number>)}}[]} in the order of their keys */
const PAGES = [
  { id: 'overview', name: 'Overview', icon: 'M4 13h6V4H4zM14 20h6v-9h-6zM4 20h6v-3H4zM14 7h6V4h-6z', page: overview },
  { id: 'market', name: 'Market', icon: 'M7 4v3M7 15v4M5 7h4v8H5zM17 5v4M17 16v3M15 9h4v7h-4z', page: market },
  { id: 'orders', name: 'Orders', icon: 'M5 6h14M5 12h14M5 18h9', page: orders },
  { id: 'strategies', name: 'Strategies', icon: 'M12 3l8 4.5v9L12 21l-8-4.5v-9zM12 12l8-4.5M12 12v9M12 12L4 7.5', page: strategies },
  { id: 'ledger', name: 'Ledger', icon: 'M12 4v16M5 8h14M5 8l-2 6h5zM19 8l-3 6h5zM8 20h8', page: ledger },
  { id: 'risk', name: 'Risk', icon: 'M12 3l8 3v6c0 5-3.500 8-8 9-4.500-1-8-4-8-9V6zM9 12l2 2 4-4', page: risk },
  { id: 'cluster', name: 'Cluster', icon: 'M12 5m-2 0a2 2 0 104 0 2 2 0 10-4 0M5 18m-2 0a2 2 0 104 0 2 2 0 10-4 0M19 18m-2 0a2 2 0 104 0 2 2 0 10-4 0M11 7l-5 9M13 7l5 9M7 18h10', page: cluster },
  { id: 'report', name: 'Report', icon: 'M6 3h9l4 4v14H6zM14 3v5h5M9 17v-3M12 17v-6M15 17v-4', page: report },
  { id: 'history', name: 'History', icon: 'M12 21a9 9 0 100-18 9 9 0 000 18zM12 7v5l3 2', page: history },
];

const TRADES = { id: 'trades', name: 'Trades', icon: 'M3 17l6-6 4 4 8-9M15 6h6v6', page: trades };

/** Each page's index is its key. */
export const BY_KEY = [TRADES, ...PAGES];

const HOOKS = { id: 'hooks', name: 'Webhooks', icon: 'M13 3 5 14h6l-1 7 8-11h-6z', page: hooks };

const BOTS = { id: 'bots', name: 'Bots', icon: 'M5 8h14v11H5zM12 8V4M9 12v2M15 12v2M2 12v3M22 12v3', page: bots };

const SHADOWS = { id: 'shadows', name: 'Shadows', icon: 'M4 4h11v11H4zM19 9h1v3M20 16v4h-4M12 20H9v-1', page: shadows };

/** Only with several cells, or under firm-wide limits. */
const FIRM = { id: 'firm', name: 'Firm', icon: 'M4 4h7v7H4zM13 4h7v7h-7zM4 13h7v7H4zM13 13h7v7h-7z', page: firm };

const KEYS = { id: 'keys', name: 'API keys', icon: 'M8 19a4 4 0 100-8 4 4 0 000 8zM11 12l9-9M17 6l3 3', page: keys };

/** Only for administrators and auditors. */
const PEOPLE = { id: 'people', name: 'Users', icon: 'M9 11a4 4 0 100-8 4 4 0 000 8zM2 21c0-4 3-6 7-6s7 2 7 6M17 11a3 3 0 100-6M22 20c0-3-2-5-4-5.500', page: people };

/** Opened from the top bar. */
const PROFILE = { id: 'profile', name: 'Profile', icon: '', page: profile };

/** Opened from an order. */
const WHY = { id: 'why', name: 'Why', icon: '', page: why };

/** Opened from the bell. */
const INBOX = { id: 'inbox', name: 'Inbox', icon: '', page: inbox };

const listed = () => [
  ...BY_KEY,
  ...(cell.name || cell.figures.budget?.data.isRequired ? [FIRM] : []),
  BOTS,
  SHADOWS,
  HOOKS,
  KEYS,
  ...(may('people') || may('audit') ? [PEOPLE] : []),
];

export const present = () => [...listed(), PROFILE, WHY, INBOX].find((each) => each.id === location.hash.slice(1).split('/')[0]) ?? PAGES[0];

const GROUPS = {
  Trading: ['overview', 'trades', 'strategies', 'risk', 'market', 'orders'],
  Records: ['history', 'ledger', 'report'],
  System: ['firm', 'bots', 'cluster', 'shadows', 'hooks', 'keys', 'people'],
};

/** A phone's bar has room for these. */
const ON_PHONE = GROUPS.Trading.slice(0, 4);

/** @type {{isOpen: boolean, isUsed: Record<string, boolean | undefined>}} */
const view = { isOpen: false, isUsed: { bots: false, shadows: false, hooks: false, keys: false } };

/** The pages of features that the cell does not use are behind More. */
export async function findUsedFeatures() {
  if (!cell.me || document.hidden) {
    return;
  }
  await Promise.all(/** @type {const} */ (['shadows', 'hooks']).map(async (id) => {
    const { data } = await call('GET', `/v1/${id}`);
    view.isUsed[id] = data ? data.data.length > 0 : view.isUsed[id];
  }));
  changed();
}

/** @param {string} id */
const isUsed = (id) => (id === 'cluster' ? (cell.figures.summary?.data.members.length ?? 0) > 1 : (view.isUsed[id] ?? true));

/** @param {boolean} isOpen */
function setOpen(isOpen) {
  view.isOpen = isOpen;
  changed();
}

/** @param {{d: string}} props */
export const Icon = ({ d }) => html`<svg viewBox="0 0 24 24" aria-hidden="true"><path d=${d} /></svg>`;

/** @param {typeof PAGES[number]} page */
const link = (page) => html`<a key=${page.id} href="#${page.id}" class="${isUsed(page.id) ? '' : 'unused'} ${ON_PHONE.includes(page.id) ? '' : 'extra'}"
  aria-current=${page === present() ? 'page' : undefined} title=${BY_KEY.includes(page) ? `${page.name} ( ${BY_KEY.indexOf(page)} )` : page.name}
  onClick=${() => setOpen(false)}><${Icon} d=${page.icon} /><span>${page.name}</span></a>`;

export const Navigation = () => html`<nav class="pages ${view.isOpen ? 'open' : ''}" aria-label="pages">
  ${Object.entries(GROUPS).map(([name, ids]) => html`<small class="extra">${name}</small>${ids.flatMap((id) => listed().filter((each) => each.id === id)).map(link)}`)}
  <button aria-expanded=${String(view.isOpen)} onClick=${() => setOpen(!view.isOpen)}><${Icon} d=${view.isOpen ? 'M5 12h14' : 'M5 12h14M12 5v14'} /><span>${view.isOpen ? 'Less' : 'More'}</span></button>
</nav>`;
