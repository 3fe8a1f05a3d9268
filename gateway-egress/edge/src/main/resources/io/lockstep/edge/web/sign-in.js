// @ts-check
import { Component, html } from './lib.js';
import { call, explain, note } from './live.js';

/** @param {HTMLInputElement | null} field */
const focus = (field) => field?.focus();

/** The sign-in page. The field for the second factor appears once the password is correct. */
export class SignIn extends Component {
  /** @type {{provider?: Api<'Provider'>, needsCode: boolean}} */
  state = { needsCode: false };

  async componentDidMount() {
    const { data } = await call('GET', '/v1/sign-in-options');
    this.setState({ provider: data?.singleSignOn });
  }

  /** @param {FormEvent} event */
  submit = async (event) => {
    event.preventDefault();
    const { person, password, code } = event.target;
    const { data, problem } = await call('POST', '/v1/session', { person: person.value, password: password.value, code: code?.value || undefined });
    if (data) {
      this.props.onSignedIn(data);
    } else if (problem?.field === 'code' && !this.state.needsCode) {
      this.setState({ needsCode: true });
    } else if (problem) {
      note('bad', 'Sign-in failed', explain(problem));
    }
  };

  render() {
    const { provider, needsCode } = this.state;
    return html`<main class="page"><img src="/icon.svg" alt="" width="48" height="48" /><h1>Lockstep</h1>
      ${provider && html`<a class="provider" href=${provider.url}>Sign in with ${provider.label}</a>`}
      <p>${provider ? 'Or sign' : 'Sign'} in with your password, or run <code>lockstep sign-in</code> in the cell's folder for a one-time link. A demo prints a new link after each use.</p>
      <form class="ticket" onSubmit=${this.submit}>
        <label>Name<input name="person" autocomplete="username" required /></label>
        <label>Password<input name="password" type="password" autocomplete="current-password" required /></label>
        ${needsCode && html`<label>Code from your authenticator app, or a recovery code<input name="code" autocomplete="one-time-code" ref=${focus} /></label>`}
        <button class=${provider ? '' : 'primary'}>Sign in</button></form>
      ${this.props.children}</main>`;
  }
}
