// @ts-check
import { html } from './lib.js';
import { changed } from './live.js';

/** @param {HTMLDialogElement | null} box a dialog, which takes the keyboard while it is open */
export const openModal = (box) => box && !box.open && box.showModal();

/** @type {{title: string, text: string, action: string, resolve: (isConfirmed: boolean) => void} | null} */
let question = null;

/**
 * Asks the user to confirm an action that is hard to undo.
 * @param {string} title
 * @param {string} text the consequences
 * @param {string} action the label of the confirming button
 * @returns {Promise<boolean>}
 */
export function confirmed(title, text, action) {
  question?.resolve(false);
  return new Promise((resolve) => {
    question = { title, text, action, resolve };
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

export function Confirmation() {
  return question && html`<dialog ref=${openModal} onClose=${() => answer(false)} aria-labelledby="question">
    <h2 id="question">${question.title}</h2><p>${question.text}</p>
    <footer><button onClick=${() => answer(false)}>Back</button><button class="danger" autofocus onClick=${confirm}>${question.action}</button></footer>
  </dialog>`;
}
