// Fields, filters, forms and dialogs of the back office.
import { Failure, segment } from "../shared/api.js";
import { openDialog } from "../shared/dialog.js";
import { h } from "../shared/dom.js";
import { itemName } from "../shared/names.js";
import { t } from "../shared/text.js";
import { myLocations, read, readRows } from "./data.js";
import { hasEdits, markEdited, watchEdits } from "./edits.js";
import { button, failureText, notice, toast } from "./parts.js";
import { UnknownOutcome } from "./write.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {object} Form
 * @property {unknown} body
 * @property {string} submit The label of the main button.
 * @property {(values: Record<string, string>, form: HTMLFormElement) => Promise<string | void>} action
 *   Receives the trimmed values of the named fields, and returns the text that confirms success.
 * @property {boolean} [isDangerous]
 * @property {unknown} [actions] Further buttons.
 */

const TYPING_PAUSE = 200;
const MATCHES_MAX = 12;
let lastID = 0;

/** An action throws this to reject what the user entered; `control` gets the focus. */
export class Invalid extends Error {
  /**
   * @param {string} message
   * @param {HTMLElement} [control]
   */
  constructor(message, control) {
    super(message);
    this.control = control;
  }
}

/**
 * @param {string} label
 * @param {HTMLElement} control
 * @param {string} [hint]
 */
export function field(label, control, hint) {
  control.id ||= `field-${++lastID}`;
  if (hint) control.setAttribute("aria-describedby", `${control.id}-hint`);
  return h("div", { class: "field" }, h("label", { for: control.id }, label), control,
    hint ? h("p", { class: "muted small", id: `${control.id}-hint` }, hint) : null);
}

/**
 * @param {string} name
 * @param {Record<string, unknown>} [attributes]
 * @returns {HTMLInputElement}
 */
export const input = (name, attributes) => h("input", { name, type: "text", autocomplete: "off", ...attributes });

/**
 * @param {string} name
 * @param {string[][]} options Values and labels.
 * @param {Record<string, unknown>} attributes `value` selects an option.
 * @returns {HTMLSelectElement}
 */
export const select = (name, options, { value, ...attributes } = {}) => h("select", { name, ...attributes },
  options.map(([option, label]) => h("option", { value: option, selected: option === value }, label)));

/**
 * @param {string} label
 * @param {Record<string, unknown>} attributes
 */
export const checkbox = (label, attributes) => h("label", { class: "check" }, h("input", { type: "checkbox", ...attributes }), label);

/** Returns the options of a `select` of locations. */
export const locationOptions = (places = myLocations()) => places.map(({ id, name }) => [id, name]);

/** @param {unknown[]} children */
export const toolbar = (...children) => h("div", { class: "toolbar" }, children);

/**
 * Returns a drop-down that is bound to a parameter of the URL's query.
 * @param {View} view
 * @param {string} name
 * @param {string} label
 * @param {string[][]} options The value "" stands for an absent parameter.
 */
export function filter(view, name, label, options) {
  const control = select(name, options, { value: view.query[name] ?? "", onchange: () => view.setQuery({ [name]: control.value }) });
  return field(label, control);
}

/** @param {View} view */
export const locationFilter = (view) => myLocations().length > 1
  && filter(view, "location", t("officeLocation"), [["", t("officeAllLocations")], ...locationOptions()]);

/**
 * Returns a search field that is bound to the parameter `q` of the URL's query.
 * @param {Pick<View, "query" | "setQuery">} view
 * @param {string} label
 * @param {string} [placeholder]
 * @param {(control: HTMLInputElement) => void} [onEnter] Runs when the screen shows the results that Enter asked for.
 */
export function searchFilter(view, label, placeholder, onEnter) {
  /** @type {ReturnType<typeof setTimeout>} */
  let timer;
  const control = input("q", { type: "search", value: view.query.q, placeholder, maxlength: 200, oninput: () => {
    clearTimeout(timer);
    timer = setTimeout(() => view.setQuery({ q: control.value.trim() }), TYPING_PAUSE);
  }, onkeydown: async (/** @type {KeyboardEvent} */ event) => {
    if (event.key !== "Enter") return;
    clearTimeout(timer);
    await view.setQuery({ q: control.value.trim() });
    if (document.activeElement === control) onEnter?.(control);
  } });
  const node = field(label, control);
  node.classList.add("grow");
  return node;
}

/**
 * Returns a field that finds products by title, SKU or barcode. Enter picks the best match, so a scanner works too.
 * @param {(item: API.Item) => void} onPick Receives an item of `/v1/items`.
 * @param {string} [label]
 * @param {(variants: API.Item[]) => void} [onPickAll] With this, a product among the matches can be picked with all its variants.
 */
export function productPicker(onPick, label = t("officeFindProduct"), onPickAll = undefined) {
  const results = h("div", { class: "matches", "aria-live": "polite" });
  /** @type {ReturnType<typeof setTimeout>} */
  let timer;
  /** @param {string} text */
  const find = async (text) => {
    const [exact, { items }] = await Promise.all([
      read(`/v1/items/${segment(text)}`).catch(() => null), read("/v1/items", { q: text, match: "forgiving", page_size: MATCHES_MAX })]);
    return exact?.sku ? [exact, ...items.filter((/** @type {any} */ item) => item.sku !== exact.sku)] : items;
  };
  const reset = () => {
    clearTimeout(timer);
    control.value = "";
    results.replaceChildren();
    control.focus();
  };
  /** @param {API.Item} item */
  const pick = (item) => {
    reset();
    markEdited(control);
    onPick(item);
  };
  /** @param {string} product */
  const pickAll = (product) => readRows("/v1/items", "items", { product }, Infinity).then(({ rows }) => {
    reset();
    markEdited(control);
    onPickAll(rows);
  }, (failure) => results.replaceChildren(h("p", { class: "muted" }, failureText(failure))));
  /**
   * Returns a button for each match, and one for all variants before the first match of each product.
   * @param {API.Item[]} items
   */
  const choices = (items) => items.flatMap((item) => [
    onPickAll && item.product && items.find(({ product }) => product === item.product) === item
      && h("button", { type: "button", class: "all", onclick: () => pickAll(item.product) }, t("officeAllVariants", { title: item.productTitle || item.title || item.product })),
    h("button", { type: "button", onclick: () => pick(item) }, itemName(item), " ", h("span", { class: "muted small" }, item.sku)),
  ]).filter(Boolean);
  /** @param {boolean} picksFirst */
  const search = async (picksFirst) => {
    clearTimeout(timer);
    const text = control.value.trim();
    if (!text) return results.replaceChildren();
    // A scanner may type the next code before this one is found.
    if (picksFirst) control.value = "";
    try {
      const items = await find(text);
      if (picksFirst && items.length) {
        results.replaceChildren();
        markEdited(control);
        onPick(items[0]);
      } else if (picksFirst || text === control.value.trim()) {
        results.replaceChildren(...choices(items));
        if (!items.length) results.append(h("p", { class: "muted" }, t("officeNoMatch", { text })));
      }
    } catch (failure) {
      results.replaceChildren(h("p", { class: "muted" }, failureText(failure)));
    }
  };
  const control = input("", {
    type: "search", maxlength: 200, placeholder: t("officeFindProductHint"),
    oninput: () => {
      clearTimeout(timer);
      timer = setTimeout(search, TYPING_PAUSE, false);
    },
    onkeydown: (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== "Enter") return;
      event.preventDefault();
      search(true);
    },
  });
  /** @param {KeyboardEvent} event */
  const onkeydown = (event) => {
    const stops = [control, ...results.querySelectorAll("button")];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) stops[stops.findIndex((stop) => stop === event.target) + step]?.focus();
    // This Escape ends the search, and leaves a dialog open.
    else if (event.key === "Escape" && (control.value || results.firstChild)) reset();
    else return;
    event.preventDefault();
  };
  return h("div", { class: "picker", onkeydown }, field(label, control), results);
}

/**
 * Spells the documents' numbers in a form as the ledger stores them: "NF 8812" becomes "NF-8812", and accents are dropped.
 * Throws `Invalid` for a character that the ledger can't store.
 * @param {HTMLFormElement} node
 * @param {Record<string, string>} values
 */
function respellReferences(node, values) {
  for (const control of node.querySelectorAll("input")) {
    if (!control.matches(".reference") || !values[control.name]) continue;
    const text = values[control.name].normalize("NFKD").replace(/\p{M}/gu, "").replaceAll("°", "o").replace(/[\s\p{Pd}]*\s[\s\p{Pd}]*|\p{Pd}/gu, "-");
    if (!/^[!-~]{1,64}$/.test(text)) throw new Invalid(t("linesReferenceRule"), control);
    values[control.name] = text;
  }
}

/**
 * Returns a form that runs its action once at a time, and explains a failure in place.
 * After an unknown outcome the fields stay locked, so that the button repeats the same request.
 * @param {Form} content
 * @param {() => void} [onDone]
 * @returns {HTMLFormElement}
 */
export function form({ body, submit, action, isDangerous, actions }, onDone) {
  const fields = h("fieldset", { class: "fields" }, body);
  const complaint = h("div", { class: "complaint", role: "alert" });
  const main = h("button", { type: "submit", class: `button ${isDangerous ? "danger" : "primary"}` }, submit);
  /** @type {Record<string, string>} */
  let values = {};
  let isLocked = false;
  /** @param {SubmitEvent} event */
  const onsubmit = async (event) => {
    event.preventDefault();
    if (node.ariaBusy) return;
    if (!isLocked) {
      values = {};
      new FormData(node).forEach((value, name) => { values[name] = String(value).trim(); });
    }
    node.ariaBusy = "true";
    main.ariaDisabled = "true";
    complaint.replaceChildren();
    let focus = document.activeElement;
    // An edit during the request would turn a retry into a different write.
    fields.disabled = true;
    if (fields.contains(focus)) main.focus({ preventScroll: true });
    try {
      respellReferences(node, values);
      const confirmation = await action(values, node);
      isLocked = false;
      markSaved();
      onDone?.();
      if (confirmation) toast(confirmation);
    } catch (failure) {
      isLocked = failure instanceof UnknownOutcome;
      const text = failure instanceof Invalid ? failure.message : failureText(failure);
      complaint.replaceChildren(notice(isLocked ? "warn" : "bad", text));
      // The user may have closed the dialog or left the screen without waiting.
      if (!node.isConnected && !isLocked) toast(text);
      complaint.scrollIntoView({ block: "nearest" });
      if (!(failure instanceof Invalid || failure instanceof Failure)) console.error(failure);
      focus = failure.control ?? focus;
    }
    fields.disabled = isLocked;
    if (focus instanceof HTMLElement && fields.contains(focus)) focus.focus();
    main.textContent = isLocked ? t("tryAgain") : submit;
    node.ariaBusy = null;
    main.ariaDisabled = null;
  };
  const node = h("form", { class: "form", onsubmit }, fields, complaint, h("div", { class: "actions" }, main, actions));
  const markSaved = watchEdits(node, () => isLocked);
  return node;
}

/**
 * Opens a modal dialog. With an `action` it is a form that closes on success; without one it only shows its body.
 * Closing it asks first if that would discard what the user has typed.
 * @param {Partial<Form> & { title: string, lead?: string, isWide?: boolean, dismiss?: string }} content
 *   `dismiss` replaces the label "Cancel", for an action that itself cancels something.
 * @returns {HTMLDialogElement}
 */
export function dialog({ title, lead, isWide, body, submit, action, isDangerous, actions, dismiss = t("officeCancel") }) {
  const opener = document.activeElement;
  const region = opener?.closest(".region");
  const close = () => node.close();
  const leave = () => {
    if (!hasEdits(node) || confirm(t("officeLeave"))) close();
  };
  /** @param {Event} event */
  const oncancel = (event) => {
    if (!event.cancelable || !hasEdits(node)) return;
    event.preventDefault();
    leave();
  };
  // Browsers don't let a page refuse two `cancel` events in a row, so Escape is caught before it causes one.
  /** @param {KeyboardEvent} event */
  const onEscape = (event) => {
    if (event.key === "Escape" && !event.defaultPrevented && [...document.querySelectorAll("dialog[open]")].at(-1) === node) oncancel(event);
  };
  addEventListener("keydown", onEscape);
  const onclose = () => {
    removeEventListener("keydown", onEscape);
    // A live region may have replaced the button that opened the dialog.
    if (!opener?.isConnected && region instanceof HTMLElement) region.focus({ preventScroll: true });
  };
  const node = openDialog({ title, lead, kind: isWide ? "wide" : "", oncancel, onclose },
    action
      ? form({ body, submit, action, isDangerous, actions: [actions, button(dismiss, leave, { kind: "quiet" })] }, close)
      : [body, h("div", { class: "actions" }, actions, button(t("officeClose"), leave))]);
  return node;
}
