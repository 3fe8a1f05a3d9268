// @ts-check
// The user's notifications, the bell that counts the unread ones, and browser notifications.
import { Component, html } from './lib.js';
import { call, changed } from './live.js';

const POLL_MS = 2000;
const TIMEOUT_MS = 10_000;
const MAX_DESKTOP_AT_ONCE = 3;

export const inbox = {
  /** @type {Api<'InboxContent'> | undefined} */
  content: undefined,
  /** @type {Problem | undefined} */
  problem: undefined,
  /** @type {Api<'NotificationPreferences'> | undefined} */
  preferences: undefined,
};

/** @param {Api<'Notification'>} notification */
export const isUnread = (notification) => Date.parse(notification.time) > Date.parse(inbox.content?.readUntil ?? '');

/** Notifications up to this time were shown on the desktop, or are older than this page. */
let announcedUntil = Date.now();
let requests = 0;

/** @param {Api<'Notification'>[]} latest */
function announce(latest) {
  const fresh = latest.filter((each) => Date.parse(each.time) > announcedUntil && isUnread(each));
  announcedUntil = Math.max(announcedUntil, ...fresh.map((each) => Date.parse(each.time)));
  if (!inbox.preferences?.desktop || globalThis.Notification?.permission !== 'granted') {
    return;
  }
  const urgentFirst = [...fresh.filter((each) => each.severity === 'critical'), ...fresh.filter((each) => each.severity !== 'critical')];
  for (const { id, status, title, text } of urgentFirst.slice(0, MAX_DESKTOP_AT_ONCE)) {
    const shown = new Notification(status === 'resolved' ? `Resolved: ${title}` : title, { body: text, tag: id, icon: '/icon.svg' });
    shown.addEventListener('click', () => {
      location.hash = 'inbox';
      focus();
    });
  }
}

export async function refreshInbox() {
  const request = ++requests;
  const { data, problem } = await call('GET', `/v1/notifications?limit=${location.hash === '#inbox' ? 100 : 10}`, undefined, TIMEOUT_MS);
  if (request !== requests) {
    return;
  }
  inbox.content = data ?? inbox.content;
  inbox.problem = inbox.content ? undefined : problem;
  inbox.preferences ??= (await call('GET', '/v1/notification-preferences', undefined, TIMEOUT_MS)).data;
  changed();
  announce(data?.latest ?? []);
}

/** Polls while the page is visible, and in the background if the user wants browser notifications. */
export class Bell extends Component {
  isMounted = true;

  componentDidMount() {
    this.poll();
  }

  componentWillUnmount() {
    this.isMounted = false;
  }

  async poll() {
    try {
      if (!document.hidden || !inbox.preferences || inbox.preferences.desktop) {
        await refreshInbox();
      }
    } finally {
      setTimeout(() => this.isMounted && this.poll(), POLL_MS);
    }
  }

  render() {
    const unread = inbox.content?.unread ?? 0;
    const isCritical = inbox.content?.firing.some((each) => each.severity === 'critical');
    return html`<a class="bell ${isCritical ? 'critical' : ''}" href="#inbox" title="Inbox" aria-label="Inbox, ${unread} unread">
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M6 16v-6a6 6 0 0112 0v6l2 2H4zM10 21h4" /></svg>
      ${unread > 0 && html`<b>${unread > 99 ? '99+' : unread}</b>`}</a>`;
  }
}
