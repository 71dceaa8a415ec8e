// The fields in which a product's members are edited.
import { h, say } from "../shared/dom.js";
import { isMeasured, ungrouped, unitSymbol } from "../shared/measure.js";
import { session } from "./data.js";
import { field, input, Invalid } from "./forms.js";
import { measureEditors, pairList, variantEditors } from "./products-goods.js";
import { hasPicture, picture } from "../shared/picture.js";
import { decimalsOf, money, number, t } from "../shared/text.js";

/**
 * @typedef {{ amount: number, currency: string }} Money
 * @typedef {object} Editor
 * @property {HTMLElement} node
 * @property {() => any} get Returns the member's value for the API, or throws `Invalid`.
 * @property {(value: any) => void} set Takes the member's value from the API; an absent member is undefined.
 * @property {(value: any) => string} describe
 */

/**
 * Returns the price in a field, or throws `Invalid`.
 * @param {HTMLInputElement} control
 * @param {string} currency
 * @param {HTMLElement} currencyControl
 * @returns {Money}
 */
export function parsePrice(control, currency, currencyControl = control) {
  if (!/^[A-Z]{3}$/.test(currency)) throw new Invalid(t("productsBadCurrency"), currencyControl);
  const decimals = decimalsOf(currency);
  // "1.000" has too many decimals for euros, so a lone thousands separator is rejected and never misread.
  const [, whole, part = ""] = /^(\d{1,12})(?:[.,](\d*))?$/.exec(ungrouped(control.value.trim())) ?? [];
  if (!whole || part.length > decimals) throw new Invalid(t("productsBadPrice", { example: plainAmount({ amount: 1250, currency }) }), control);
  return { amount: Number(whole + part.padEnd(decimals, "0")), currency };
}

/**
 * @param {string} [currency] The currency that is offered while there is no price, if not the ledger's.
 * @returns {Editor}
 */
export function priceEditor(currency = "", label = t("productsPrice")) {
  const amount = input("", { inputmode: "decimal" });
  const code = input("", { maxlength: 3, autocapitalize: "characters", value: currency || session.settings.currency });
  return {
    node: h("div", { class: "row" }, field(label, amount), field(t("productsCurrency"), code)),
    get() {
      if (!amount.value.trim()) return null;
      return parsePrice(amount, code.value.trim().toUpperCase(), code);
    },
    set(price) {
      amount.value = price ? plainAmount(price) : "";
      code.value = price?.currency ?? (currency || (session.settings.currency ?? ""));
    },
    describe: (price) => money(price),
  };
}

/** @param {Money} price */
function plainAmount({ amount, currency }) {
  const decimals = decimalsOf(currency);
  return number(amount / 10 ** decimals, { minimumFractionDigits: decimals, useGrouping: false, numberingSystem: "latn" });
}

/** @returns {Editor} */
function titleEditor() {
  const control = input("", { required: true });
  return {
    node: field(t("productsTitle"), control),
    get: () => control.value.trim(),
    set(title) { control.value = title ?? ""; },
    describe: (title) => title,
  };
}

/**
 * @param {string} label
 * @param {string} hint
 * @returns {Editor}
 */
function codesEditor(label, hint) {
  // In a text area, the Enter that ends a scanned code starts a new line instead of saving the form.
  const control = h("textarea", { rows: 2, spellcheck: "false" });
  return {
    node: field(label, control, hint),
    get: () => control.value.split("\n").map((/** @type {string} */ code) => code.trim()).filter(Boolean),
    set(codes = []) { control.value = codes.join("\n"); },
    describe: (codes = []) => codes.join(", "),
  };
}

/** @returns {Editor} */
function imageEditor() {
  const preview = h("div");
  const control = input("", { type: "url", oninput: () => draw() });
  const block = field(t("productsImage"), control, t("productsImageHint"));
  const draw = () => {
    const item = { image: control.value.trim(), sku: "" };
    preview.replaceChildren(picture(item));
    block.lastChild.textContent = t(item.image && !hasPicture(item) ? "productsImageBlocked" : "productsImageHint");
  };
  return {
    node: h("div", { class: "with-picture" }, block, preview),
    get: () => control.value.trim(),
    set(image) {
      control.value = image ?? "";
      draw();
    },
    describe: (image) => image,
  };
}

/** @returns {Editor} */
function casesEditor() {
  const list = pairList({
    legend: t("productsMember_cases"), hint: t("productsCasesHint"), add: t("productsAddCase"),
    controls: ([code, units]) => [
      // A scanner ends a code with Enter, which must not save the form.
      input("", { value: code, "aria-label": t("productsCaseCode"), placeholder: t("productsCaseCode"), onkeydown: (/** @type {any} */ event) => {
        if (event.key !== "Enter") return;
        event.preventDefault();
        event.target.nextSibling.focus();
      } }),
      input("", { value: units, inputmode: "numeric", "aria-label": t("productsCaseUnits"), placeholder: t("productsCaseUnits") })],
  });
  /** @param {string} text A code may itself contain the sign that separates it from the units. */
  const parts = (text) => [text.slice(0, text.lastIndexOf("=")), text.slice(text.lastIndexOf("=") + 1)];
  return {
    node: list.node,
    get: () => list.controls().map((pair) => pair.map(({ value }) => value.trim()).join("=")).filter((text) => text !== "="),
    set: (cases = []) => list.set(cases.map(parts)),
    describe: (cases = []) => cases.map(parts).map((/** @type {string[]} */ [code, units]) => `${code} (× ${units})`).join(", "),
  };
}

/** @returns {Editor} */
function attributesEditor() {
  const list = pairList({
    legend: t("productsAttributes"), hint: t("productsAttributesHint"), add: t("productsAddAttribute"),
    controls: ([name, value = ""]) => [
      input("", { value: name, "aria-label": t("productsAttributeName"), placeholder: t("productsAttributeName") }),
      // A single-line field would drop the line breaks of a description.
      h("textarea", { rows: value.length > 40 || value.includes("\n") ? 3 : 1, "aria-label": t("productsAttributeValue"), placeholder: t("productsAttributeValue") }, value)],
  });
  return {
    node: list.node,
    get() {
      const attributes = new Map();
      for (const [name, value] of list.controls()) {
        if (!name.value.trim() && !value.value) continue;
        if (!name.value.trim() || attributes.has(name.value.trim())) throw new Invalid(t("productsBadAttribute"), name);
        attributes.set(name.value.trim(), value.value);
      }
      return Object.fromEntries(attributes);
    },
    set: (attributes = {}) => list.set(Object.entries(attributes)),
    describe: (attributes = {}) => Object.entries(attributes).map(([name, value]) => `${name}: ${value}`).join(", "),
  };
}

/** @param {import("../shared/measure.js").Measured} measure */
export const priceLabel = (measure) => (isMeasured(measure) ? t("productsPricePer", { unit: unitSymbol(measure) }) : t("productsPrice"));

/**
 * Returns an editor for each member of an item.
 * @param {string} [currency]
 * @returns {Record<string, Editor>}
 */
export function productEditors(currency) {
  const price = priceEditor(currency);
  return {
    title: titleEditor(),
    price,
    ...measureEditors((unit) => say(price.node.querySelector("label"), priceLabel({ unit }))),
    ...variantEditors(),
    barcodes: codesEditor(t("productsMember_barcodes"), t("productsBarcodesHint")),
    cases: casesEditor(),
    image: imageEditor(),
    attributes: attributesEditor(),
  };
}

/**
 * Returns the nodes of some editors in the order of a form, with the fields of an inner list side by side.
 * @param {Record<string, Editor>} editors
 * @param {(string | string[])[]} names
 */
export const layOut = (editors, names) => names.map((row) => (Array.isArray(row) ? h("div", { class: "row" }, row.map((name) => editors[name].node)) : editors[row].node));
