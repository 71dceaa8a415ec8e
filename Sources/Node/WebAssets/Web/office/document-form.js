// The page on which a document with lines is written: a transfer, a purchase order or a delivery.
import { h } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { markEdited } from "./edits.js";
import { form, Invalid, productPicker } from "./forms.js";
import { productName, titleOf } from "./lines.js";
import { button, card, link, table } from "./parts.js";

/**
 * @typedef {object} Line
 * @property {{ sku: string, title?: string | null }} item
 * @property {ReturnType<typeof import("./quantities.js").decimalField>} quantity
 */

/**
 * Returns the editable lines of a document, with the search that adds to them.
 *
 * When all variants of a product are added, their quantities start empty, and those that stay empty are left out.
 * @template {Line} L
 * @param {object} kind
 * @param {(item: any, isBlank: boolean) => L} kind.create
 * @param {(line: L) => void} kind.pickAgain Handles a second scan of a product.
 * @param {import("./parts.js").Column[] | (() => import("./parts.js").Column[])} kind.columns The columns after the product's.
 * @param {() => Promise<unknown>} [kind.ready] What `create` must wait for.
 */
export function linesEditor({ create, pickAgain, columns, ready }) {
  /** @type {Map<string, L>} */
  const lines = new Map();
  const listed = h("div", { class: "fields", onkeydown: moveOn });

  /**
   * Makes Enter go to the next line, because it would otherwise save a document that is half written.
   * @param {KeyboardEvent} event
   */
  function moveOn(event) {
    if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    const cell = event.target.closest("td");
    const next = cell.parentElement.nextElementSibling?.children[cell.cellIndex].querySelector("input") ?? search;
    next.focus();
    next.select();
  }

  /** @param {L} line */
  function remove({ item }) {
    lines.delete(item.sku);
    markEdited(listed);
    draw();
    search.focus();
  }

  function draw() {
    // A scanner's next code may arrive while the user types in a row, and drawing moves that row's field.
    const focused = document.activeElement;
    const rows = [...lines.values()];
    listed.replaceChildren(rows.length ? table({
      label: t("buyProducts"), rows, key: ({ item }) => item.sku,
      columns: [
        { label: t("officeProduct"), cell: ({ item }) => productName(item) },
        ...(Array.isArray(columns) ? columns : columns()),
        { label: t("officeActions"), kind: "actions", cell: (line) => button(t("officeRemove"), () => remove(line),
          { kind: "quiet", "aria-label": t("linesRemove", { title: titleOf(line.item) }) }) },
      ],
    }) : h("p", { class: "muted" }, t("linesNone")));
    if (rows.some(({ quantity }) => !quantity.control.required)) listed.append(h("p", { class: "muted small" }, t("linesBlankHint")));
    if (focused instanceof HTMLInputElement && listed.contains(focused)) focused.focus();
  }

  /** @param {Line["item"]} item */
  async function add(item) {
    await ready?.();
    if (lines.has(item.sku)) return pickAgain(lines.get(item.sku));
    const line = create(item, false);
    lines.set(item.sku, line);
    draw();
    if (!line.quantity.control.value) line.quantity.control.focus();
  }

  /** @param {API.Item[]} variants */
  async function addAll(variants) {
    await ready?.();
    const added = variants.filter(({ sku }) => !lines.has(sku)).map((item) => create(item, true));
    for (const line of added) lines.set(line.item.sku, line);
    draw();
    added[0]?.quantity.control.focus();
  }

  /** @param {L[]} next */
  function replace(next) {
    lines.clear();
    for (const line of next) lines.set(line.item.sku, line);
    draw();
  }

  /** Returns the lines that have a quantity, or throws `Invalid`. */
  function entered() {
    const all = [...lines.values()];
    if (!all.length) throw new Invalid(t("linesNeeded"), search);
    const filled = all.filter(({ quantity }) => quantity.control.required || quantity.get());
    if (!filled.length) throw new Invalid(t("linesNothing"), all[0].quantity.control);
    return filled;
  }

  const picker = productPicker(add, t("linesAdd"), addAll);
  const search = picker.querySelector("input");
  draw();
  return { nodes: [picker, listed], add, replace, entered, all: () => [...lines.values()] };
}

/**
 * Fills a screen with the form of a document.
 * @param {import("./view.js").View} view
 * @param {object} page
 * @param {string} page.title
 * @param {string} [page.lead]
 * @param {[string, string]} page.back The path and the label of the screen from which the user came.
 * @param {unknown} page.details The fields that concern the whole document.
 * @param {unknown} page.lines
 * @param {string} page.submit
 * @param {import("./forms.js").Form["action"]} page.action
 */
export function documentPage(view, { title, lead, back, details, lines, submit, action }) {
  view.title(title, { lead, back });
  const node = form({ body: [card(null, details), card(t("buyProducts"), lines)], submit, action, actions: link(back[0], t("officeCancel"), "button quiet") });
  node.classList.add("document");
  view.add(node);
}
