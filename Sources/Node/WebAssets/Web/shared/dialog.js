// The modal dialog of all pages.
import { h } from "./dom.js";

let lastID = 0;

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
