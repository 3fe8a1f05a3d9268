// @ts-check
import { html } from './lib.js';
import { changed } from './live.js';

/** @param {HTMLDialogElement | null} box a dialog, which takes the keyboard while it is open */
export const openModal = (box) => box && !box.open && box.showModal();

/**
 * @typedef {{label: string, value: string, presets: [string, string][], preview?: (value: string) => string}} Field
 * each preset is a button's label and its value, and the preview says what the typed value would do
 * @type {{title: string, text: string, action: string, field?: Field, resolve: (isConfirmed: boolean) => void} | null}
 */
let question = null;

/**
 * Asks the user to confirm an action that is hard to undo.
 * @param {string} title
 * @param {string} text the consequences
 * @param {string} action the label of the confirming button
 * @param {Field} [field] an input, whose value is updated in place
 * @returns {Promise<boolean>}
 */
export function confirmed(title, text, action, field) {
  question?.resolve(false);
  return new Promise((resolve) => {
    question = { title, text, action, field, resolve };
    changed();
  });
}

/** @param {boolean} isConfirmed */
function answer(isConfirmed) {
  question?.resolve(isConfirmed);
  question = null;
  changed();
}

/** The second click of a double click on the button that opened the dialog must not confirm it. @param {MouseEvent} event */
const confirm = (event) => event.detail < 2 && answer(true);

/** @param {{field: Field}} props */
function Input({ field }) {
  const set = (/** @type {string} */ value) => {
    field.value = value;
    changed();
  };
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    answer(true);
  };
  return html`<form class="ticket" onSubmit=${submit}><label>${field.label}
      <input name="answer" inputmode="decimal" autocomplete="off" autofocus value=${field.value} onInput=${(/** @type {FieldEvent} */ event) => set(event.target.value)} /></label>
    <div class="choice">${field.presets.map(([label, value]) => html`<button type="button" aria-pressed=${value === field.value} onClick=${() => set(value)}>${label}</button>`)}</div>
    ${field.preview && html`<p role="status">${field.preview(field.value)}</p>`}</form>`;
}

export function Confirmation() {
  return question && html`<dialog ref=${openModal} onClose=${() => answer(false)} aria-labelledby="question">
    <h2 id="question">${question.title}</h2><p>${question.text}</p>${question.field && html`<${Input} field=${question.field} />`}
    <footer><button onClick=${() => answer(false)}>Back</button><button class="danger" autofocus onClick=${confirm}>${question.action}</button></footer>
  </dialog>`;
}
