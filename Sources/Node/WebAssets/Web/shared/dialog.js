// The modal dialog of all pages.
import { h } from "./dom.js";

let lastID = 0;

/** @type {Element | null} The dialog in which the first click of a double click landed. */
let firstClicked = null;
// If the first click opens or closes a dialog, the second would press whatever has come to lie under the pointer.
addEventListener("click", (event) => {
  const dialog = event.target instanceof Element ? event.target.closest("dialog") : null;
  if (event.detail === 1) firstClicked = dialog;
  if (event.detail < 2 || dialog === firstClicked) return;
  event.preventDefault();
  event.stopPropagation();
}, { capture: true });

/**
 * Opens a dialog with a title, and removes it from the page when it closes.
 * @param {{ title: string, lead?: string, kind?: string, [attribute: string]: unknown }} frame `kind` is a further CSS class.
 * @param {unknown[]} body
 * @returns {HTMLDialogElement}
 */
export function openDialog({ title, lead, kind = "", ...attributes }, ...body) {
  const id = `dialog-${++lastID}`;
  const node = h("dialog", { class: `dialog ${kind}`, "aria-labelledby": id, ...attributes },
    h("h2", { id }, title), lead ? h("p", { class: "muted" }, lead) : null, body);
  node.addEventListener("close", () => node.remove());
  document.body.append(node);
  node.showModal();
  return node;
}
