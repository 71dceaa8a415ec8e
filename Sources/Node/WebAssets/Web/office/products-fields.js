// The fields in which a product's members are edited.
import { h, say } from "../shared/dom.js";
import { isMeasured, unitSymbol } from "../shared/measure.js";
import { session } from "./data.js";
import { field, input, Invalid } from "./forms.js";
import { button } from "./parts.js";
import { measureEditors, variantEditors } from "./products-goods.js";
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
      const currency = code.value.trim().toUpperCase();
      if (!/^[A-Z]{3}$/.test(currency)) throw new Invalid(t("productsBadCurrency"), code);
      const decimals = decimalsOf(currency);
      // "1.000" has too many decimals for euros, so a thousands separator is rejected and never misread.
      const [, whole, part = ""] = /^(\d{1,12})(?:[.,](\d*))?$/.exec(amount.value.trim()) ?? [];
      if (!whole || part.length > decimals) throw new Invalid(t("productsBadPrice", { example: plainAmount({ amount: 1250, currency }) }), amount);
      return { amount: Number(whole + part.padEnd(decimals, "0")), currency };
    },
    set(price) {
      amount.value = price ? plainAmount(price) : "";
      code.value = price?.currency ?? currency;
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
function attributesEditor() {
  const rows = h("div", { class: "pairs" });
  /** @param {string[]} attribute */
  const append = ([name, value]) => {
    // A single-line field would drop the line breaks of a description.
    const text = h("textarea", { rows: value.length > 40 || value.includes("\n") ? 3 : 1, "aria-label": t("productsAttributeValue"), placeholder: t("productsAttributeValue") }, value);
    const row = h("div", { class: "pair" },
      input("", { value: name, "aria-label": t("productsAttributeName"), placeholder: t("productsAttributeName") }), text,
      button("✕", () => {
        row.remove();
        add.focus();
      }, { kind: "quiet", "aria-label": `${t("officeRemove")} ${name}`.trim() }));
    rows.append(row);
    return row;
  };
  const add = button(t("productsAddAttribute"), () => append(["", ""]).firstChild.focus());
  return {
    node: h("fieldset", { class: "group" }, h("legend", {}, t("productsAttributes")), h("p", { class: "muted small" }, t("productsAttributesHint")), rows, add),
    get() {
      const attributes = new Map();
      for (const { children: [name, value] } of rows.children) {
        if (!name.value.trim() && !value.value) continue;
        if (!name.value.trim() || attributes.has(name.value.trim())) throw new Invalid(t("productsBadAttribute"), name);
        attributes.set(name.value.trim(), value.value);
      }
      return Object.fromEntries(attributes);
    },
    set(attributes = {}) {
      rows.replaceChildren();
      Object.entries(attributes).forEach(append);
    },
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
    cases: codesEditor(t("productsMember_cases"), t("productsCasesHint")),
    image: imageEditor(),
    attributes: attributesEditor(),
  };
}

/**
 * Returns the nodes of the editors in the order of the form, with short fields side by side.
 * @param {Record<string, Editor>} editors
 */
export const layOut = (editors) => [
  ["title"], ["price"], ["unit", "scaleCode"], ["decimals", "tolerance"], ["product", "productTitle"], ["options"], ["barcodes"], ["cases"], ["image"], ["attributes"],
].map((names) => (names.length === 1 ? editors[names[0]].node : h("div", { class: "row" }, names.map((name) => editors[name].node))));
