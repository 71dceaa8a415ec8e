// Fields, filters, forms and dialogs of the back office.
import { Failure, segment } from "../shared/api.js";
import { openDialog } from "../shared/dialog.js";
import { h } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { myLocations, read } from "./data.js";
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
 */
export function productPicker(onPick, label = t("officeFindProduct")) {
  const results = h("div", { class: "matches", "aria-live": "polite" });
  /** @type {ReturnType<typeof setTimeout>} */
  let timer;
  /** @param {string} text */
  const find = async (text) => {
    const [exact, { items }] = await Promise.all([
      read(`/v1/items/${segment(text)}`).catch(() => null), read("/v1/items", { q: text, match: "forgiving", page_size: 6 })]);
    return exact?.sku ? [exact, ...items.filter((/** @type {any} */ item) => item.sku !== exact.sku)] : items;
  };
  /** @param {API.Item} item */
  const pick = (item) => {
    control.value = "";
    results.replaceChildren();
    control.focus();
    onPick(item);
  };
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
        onPick(items[0]);
      } else if (picksFirst || text === control.value.trim()) {
        results.replaceChildren(...items.map((/** @type {any} */ item) => h("button", { type: "button", onclick: () => pick(item) },
          item.title || item.sku, " ", h("span", { class: "muted small" }, item.sku))));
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
  return h("div", { class: "picker" }, field(label, control), results);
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
      const confirmation = await action(values, node);
      isLocked = false;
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
  return node;
}

/**
 * Opens a modal dialog. With an `action` it is a form that closes on success; without one it only shows its body.
 * @param {Partial<Form> & { title: string, lead?: string, isWide?: boolean, dismiss?: string }} content
 *   `dismiss` replaces the label "Cancel", for an action that itself cancels something.
 * @returns {HTMLDialogElement}
 */
export function dialog({ title, lead, isWide, body, submit, action, isDangerous, actions, dismiss = t("officeCancel") }) {
  const opener = document.activeElement;
  const region = opener?.closest(".region");
  const close = () => node.close();
  const onclose = () => {
    // A live region may have replaced the button that opened the dialog.
    if (!opener?.isConnected && region instanceof HTMLElement) region.focus({ preventScroll: true });
  };
  const node = openDialog({ title, lead, kind: isWide ? "wide" : "", onclose },
    action
      ? form({ body, submit, action, isDangerous, actions: [actions, button(dismiss, close, { kind: "quiet" })] }, close)
      : [body, h("div", { class: "actions" }, actions, button(t("officeClose"), close))]);
  return node;
}
