// @ts-check
import { clock, dateTime, words } from '../format.js';
import { Component, html } from '../lib.js';
import { call, explain, note } from '../live.js';
import { inbox, isUnread, refreshInbox } from '../notifications.js';
import { Panel } from '../parts.js';
import { readable } from '../units.js';
import { NotificationPreferences } from './notification-preferences.js';

export const channels = {};

/** @type {Record<Api<'Severity'>, string>} */
const COLOURS = { info: '', warning: 'care', critical: 'bad' };

/** @param {{items?: Api<'Notification'>[], marksUnread?: boolean}} props */
function Notifications({ items = [], marksUnread = false }) {
  return html`<ol class="inbox">${items.map((each) => {
    const isResolved = each.status === 'resolved';
    const isNew = marksUnread && isUnread(each);
    return html`<li key=${each.id} class=${isNew ? 'unread' : ''}>
      <span class="state ${isResolved ? 'good' : COLOURS[each.severity]}">${words((isResolved ? each.status : each.severity).toUpperCase())}</span>
      <h3>${readable(each.title)}${isNew && html`<small>new</small>`}</h3>
      <time datetime=${each.time} title=${dateTime(each.time)}>${clock(each.time)}</time>
      <p>${readable(each.text)}</p></li>`;
  })}</ol>`;
}

async function markAllRead() {
  const { problem } = await call('PUT', '/v1/notifications/read', { id: inbox.content?.latest[0]?.id ?? '' });
  if (problem) {
    note('bad', 'Notifications not marked as read', explain(problem));
  }
  await refreshInbox();
}

export class Page extends Component {
  componentDidMount() {
    refreshInbox();
  }

  render() {
    const { content, problem } = inbox;
    const markRead = html`<button class="small" disabled=${!content?.unread} onClick=${markAllRead}>Mark all as read</button>`;
    return html`<div class="grid">
      <div class="stack w8">
        <${Panel} title="Active alerts" value=${content} problem=${problem} isEmpty=${content?.firing.length === 0} why="No active alerts match your preferences."
          class=${content?.firing.some((each) => each.severity === 'critical') ? 'alarm' : ''}><${Notifications} items=${content?.firing} /><//>
        <${Panel} title="Latest notifications" value=${content} problem=${problem} isEmpty=${content?.latest.length === 0} actions=${markRead}
          why="No notifications match your preferences yet. Halts, outages, approvals and the daily summary appear here.">
          <${Notifications} items=${content?.latest} marksUnread /><//>
      </div>
      <${NotificationPreferences} class="w4" />
    </div>`;
  }
}
