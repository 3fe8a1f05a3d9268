// @ts-check
import { confirmed } from '../dialogs.js';
import { clock } from '../format.js';
import { html } from '../lib.js';
import { call, changed, explain, may, note } from '../live.js';
import { Fetched, Panel } from '../parts.js';

export const channels = {};

const ROLES = {
  viewer: 'read-only access',
  trader: 'place and cancel orders, halt trading',
  risk: 'set limits, halt trading, approve changes',
  operator: 'control strategies and bots, halt trading',
  admin: 'manage users; cannot trade',
  auditor: 'read the audit log',
  developer: 'push the code of bots',
  runner: 'connect runners, which download and run bots',
};

/** How the last invited user signs in, and a counter that reloads the list. */
const view = { next: '', turn: 0 };

/**
 * @template {Method} M
 * @template {string} U
 * @param {M} method
 * @param {U} path
 * @param {RequestOf<M, U>} [body]
 */
async function change(method, path, body) {
  const { data, problem } = await call(method, path, body);
  if (problem) {
    note('bad', problem.title, explain(problem));
  }
  view.turn++;
  changed();
  return data;
}

/** @param {FormEvent} event */
async function invite(event) {
  event.preventDefault();
  const form = new FormData(event.target);
  if (!form.has('role')) {
    note('bad', 'User not invited', 'Select at least one role.');
    return;
  }
  const name = String(form.get('name'));
  const principal = String(form.get('principal') ?? '');
  const data = await change('POST', '/v1/people', { name, roles: form.getAll('role').join(','), ...(principal ? { principal } : {}) });
  view.next = data?.next ?? '';
  changed();
}

/** @param {string} name */
async function remove(name) {
  if (await confirmed(`Remove ${name}?`, 'The user is signed out and can no longer use the dashboard or the API.', 'Remove user')) {
    await change('DELETE', `/v1/people/${encodeURIComponent(name)}`);
  }
}

/** @param {string} name */
async function resetSecondFactor(name) {
  if (await confirmed(`Reset the second factor of ${name}?`, 'The user can then sign in with the password alone.', 'Reset')) {
    await change('DELETE', `/v1/people/${name}/second-factor`);
  }
}

/** @param {Api<'User'>} user */
function signInMethod(user) {
  const local = user.hasPassword ? `password${user.hasSecondFactor ? ' and TOTP' : ''}` : 'link';
  return user.isSingleSignOn ? 'single sign-on' : local;
}

function Invite() {
  return html`<${Panel} title="Invite a user or change roles" class="w5"><form class="ticket" onSubmit=${invite}>
    <label>Name<input name="name" required autocomplete="off" /></label>
    <fieldset>${Object.entries(ROLES).map(([role, what]) => html`<label class="tick"><input type="checkbox" name="role" value=${role} /> <span><b>${role}:</b> <small>${what}</small></span></label>`)}</fieldset>
    <label>Principal (for trader, risk, operator and developer)<input name="principal" placeholder="same as the name" autocomplete="off" /></label>
    <button class="primary">Invite</button>
    ${view.next && html`<p role="status">Saved: ${view.next}.</p>`}
  </form><//>`;
}

export function Page() {
  return html`<div class="grid">
    ${may('people') && html`<${Fetched} key="people${view.turn}" path="/v1/people" every=${10000} show=${(/** @type {Api<'User'>[] | undefined} */ people, /** @type {Problem | undefined} */ problem) => html`
      <${Panel} title="Users" value=${people} problem=${problem} class="w7"><div class="scroll" tabindex="0"><table>
        <thead><tr><th>Name</th><th>Roles</th><th class="wide">Principal</th><th class="wide">Sign-in</th><td></td></tr></thead>
        <tbody>${people?.map((person) => html`<tr key=${person.name}><td>${person.name}</td><td class="wrap">${person.roles.replaceAll(',', ', ')}</td><td class="wide">${person.principal ?? '–'}</td>
          <td class="wide">${signInMethod(person)}</td>
          <td class="wrap">${person.hasSecondFactor && html`<button class="small" onClick=${() => resetSecondFactor(person.name)}>Reset TOTP</button> `}
            <button class="small danger" onClick=${() => remove(person.name)}>Remove</button></td></tr>`)}</tbody>
      </table></div><//>`} /><${Invite} />`}
    ${may('audit') && html`<${Fetched} path="/v1/audit?limit=200" every=${3000} show=${(/** @type {Api<'AuditEntry'>[] | undefined} */ lines, /** @type {Problem | undefined} */ problem) => html`
      <${Panel} title="Audit log" value=${lines} problem=${problem} isEmpty=${lines?.length === 0} why="No entries yet." class="w12"><div class="scroll tall" tabindex="0"><table>
        <thead><tr><th>Time</th><th>User</th><th>Request</th><th>Result</th><th class="wide">Address</th></tr></thead>
        <tbody>${lines?.map((line, i) => html`<tr key=${lines.length - i}><td class="dim">${clock(line.time)}</td><td>${line.who}</td><td class="wrap">${line.what} <small>${line.details}</small></td><td class="wrap">${line.result}</td><td class="wide dim">${line.from}</td></tr>`)}</tbody>
      </table></div><//>`} />`}
  </div>`;
}
