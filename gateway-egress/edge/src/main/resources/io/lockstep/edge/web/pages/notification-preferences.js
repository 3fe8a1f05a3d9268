// @ts-check
import { html } from '../lib.js';
import { call, explain, note } from '../live.js';
import { inbox, refreshInbox } from '../notifications.js';
import { Panel } from '../parts.js';

/** @type {Record<Exclude<Api<'Topic'>, 'notifier'>, string>} */
const TOPICS = {
  halt: 'Halt',
  'loss-limit': 'Loss limit near',
  'ledger-difference': 'Ledger difference',
  'order-in-doubt': 'Order in doubt',
  'unprotected-position': 'Unprotected position',
  'unhedged-position': 'Unhedged position',
  'hedge-blocked': 'Paused hedge or blocked exit',
  redundancy: 'Redundancy',
  clock: 'Wrong clock',
  'bot-down': 'Bot not running',
  'connector-down': 'Failing connector',
  backstop: 'Missing or cancelled backstop',
  'signal-rejected': 'Rejected signal',
  delisting: 'Delisting',
  capacity: 'Capacity',
  margin: 'Leverage and liquidation',
  account: 'Account warning',
  'strategy-fault': 'Strategy fault',
  'stale-feed': 'Stale feed',
  'venue-down': 'Venue down',
  'cluster-lost': 'Cluster lost',
  'leader-change': 'Leader change',
  'low-disk': 'Low disk space',
  'approval-pending': 'Approval pending',
  anomaly: 'Anomaly',
  fill: 'Fills',
  'daily-summary': 'Daily summary',
};

/** @type {Record<Api<'Severity'>, string>} */
const SEVERITIES = { info: 'All', warning: 'Warning and critical', critical: 'Critical only' };

/** @param {FormEvent} event */
async function save(event) {
  event.preventDefault();
  const fields = new FormData(event.target);
  const desktop = fields.has('desktop');
  const permission = desktop ? globalThis.Notification?.requestPermission() : undefined; // browsers prompt only during a click
  const { data, problem } = await call('PUT', '/v1/notification-preferences', {
    minSeverity: /** @type {Api<'Severity'>} */ (fields.get('minSeverity')),
    mutedTopics: Object.keys(TOPICS).filter((topic) => !fields.getAll('topic').includes(topic)).join(',') || undefined,
    desktop,
  });
  if (problem) {
    note('bad', 'Preferences not saved', explain(problem));
    return;
  }
  inbox.preferences = data;
  note('good', 'Notification preferences saved');
  await refreshInbox();
  if (desktop && (await permission) !== 'granted') {
    note('waits', 'This browser blocks notifications', 'Allow them in its settings for this site.');
  }
}

/** @param {{class?: string}} props */
export function NotificationPreferences({ class: name = '' }) {
  const { preferences } = inbox;
  const muted = preferences?.mutedTopics?.split(',') ?? [];
  return html`<${Panel} title="Notification preferences" value=${preferences} class=${name}><form class="ticket" onSubmit=${save}>
    <label>Severities in your inbox<select name="minSeverity">${Object.entries(SEVERITIES).map(
      ([severity, text]) => html`<option key=${severity} value=${severity} defaultSelected=${severity === preferences?.minSeverity}>${text}</option>`,
    )}</select></label>
    <fieldset class="topics"><legend>Topics in your inbox</legend>${Object.entries(TOPICS).map(
      ([topic, text]) => html`<label key=${topic} class="tick"><input type="checkbox" name="topic" value=${topic} defaultChecked=${!muted.includes(topic)} /> ${text}</label>`,
    )}</fieldset>
    <label class="tick"><input type="checkbox" name="desktop" defaultChecked=${preferences?.desktop} /> Browser notifications while the dashboard is open</label>
    <button class="primary">Save preferences</button>
    <small>Email, chat and SMS are set for the whole cell, in the settings of <code>lockstep connect</code>.</small>
  </form><//>`;
}
