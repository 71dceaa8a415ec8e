// The fields of a product that say how it is measured, and of which product it is a variant.
import { h } from "../shared/dom.js";
import { unitSymbol } from "../shared/measure.js";
import { field, input, Invalid, select } from "./forms.js";
import { button } from "./parts.js";
import { numberInput } from "./quantities.js";
import { t } from "../shared/text.js";

/** @typedef {import("./products-fields.js").Editor} Editor */

/** The units, each with the decimal places that suit it. */
const UNITS = new Map(Object.entries({ kg: 3, g: 0, l: 3, ml: 0, m: 2, cm: 0, m2: 2, m3: 3, lb: 3, oz: 0, ft: 2, yd: 2, gal: 3 }));
const OPTIONS_MAX = 8;

/**
 * @param {string} member
 * @param {HTMLInputElement | HTMLSelectElement} control
 * @param {() => void} [onSet]
 * @returns {Editor}
 */
const textEditor = (member, control, onSet) => ({
  node: field(t(`productsMember_${member}`), control, t(`productsHint_${member}`)),
  get: () => control.value.trim(),
  set(text) {
    control.value = text ?? "";
    onSet?.();
  },
  describe: (text) => text ?? "",
});

/**
 * @param {string} member
 * @param {HTMLInputElement} control
 * @returns {Editor}
 */
const numberEditor = (member, control) => ({
  node: field(t(`productsMember_${member}`), control, t(`productsHint_${member}`)),
  get: () => Number(control.value),
  set(value) {
    control.value = String(value ?? 0);
    control.setCustomValidity("");
  },
  describe: (value) => (value ? String(value) : ""),
});

/**
 * Returns the editors of the unit and of what depends on it. Pieces have neither decimal places nor a tolerance.
 * @param {(unit: string) => void} onUnit
 * @returns {Record<string, Editor>}
 */
export function measureEditors(onUnit) {
  const decimals = numberEditor("decimals", numberInput("", { min: 0, max: 4 }));
  const tolerance = numberEditor("tolerance", numberInput("", { min: 0, max: 100 }));
  const reveal = () => {
    for (const { node } of [decimals, tolerance]) node.hidden = !control.value;
    onUnit(control.value);
  };
  const control = select("", [["", t("productsPiece")], ...[...UNITS.keys()].map((unit) => [unit, unitSymbol({ unit })])], { onchange: () => {
    decimals.set(UNITS.get(control.value));
    if (!control.value) tolerance.set(0);
    reveal();
  } });
  const scaleCode = textEditor("scaleCode", input("", { inputmode: "numeric", maxlength: 6 }));
  return { unit: textEditor("unit", control, reveal), decimals, tolerance, scaleCode };
}

/**
 * @param {() => void} onSet
 * @returns {Editor}
 */
function optionsEditor(onSet) {
  const rows = h("div", { class: "pairs" });
  /** @param {{ name: string, value: string }} option */
  const append = ({ name, value }) => {
    const row = h("div", { class: "pair" },
      input("", { value: name, "aria-label": t("productsOptionName"), placeholder: t("productsOptionName") }),
      input("", { value, "aria-label": t("productsOptionValue"), placeholder: t("productsOptionValue") }),
      button("✕", () => {
        row.remove();
        add.focus();
      }, { kind: "quiet", "aria-label": `${t("officeRemove")} ${name}`.trim() }));
    rows.append(row);
    return row;
  };
  const add = button(t("productsAddOption"), () => append({ name: "", value: "" }).firstChild.focus());
  return {
    node: h("fieldset", { class: "group" }, h("legend", {}, t("productsMember_options")), h("p", { class: "muted small" }, t("productsHint_options")), rows, add),
    get() {
      /** @type {{ name: string, value: string }[]} */
      const options = [];
      for (const { children: [first, second] } of rows.children) {
        const [name, value] = [first.value.trim(), second.value.trim()];
        if (!name && !value) continue;
        const isBadName = !name || /[=|]/.test(name) || options.some((option) => option.name === name) || options.length === OPTIONS_MAX;
        if (isBadName || !value || value.includes("|")) throw new Invalid(t("productsBadOption", { count: OPTIONS_MAX }), isBadName ? first : second);
        options.push({ name, value });
      }
      return options;
    },
    set(options = []) {
      rows.replaceChildren();
      options.forEach(append);
      onSet();
    },
    describe: (options = []) => options.map((/** @type {any} */ { name, value }) => `${name}: ${value}`).join(", "),
  };
}

/**
 * Returns the editors of a variant. All but the first stay hidden until one of them has a value.
 * @returns {Record<string, Editor>}
 */
export function variantEditors() {
  const reveal = () => {
    const isUsed = Boolean(product.get() || productTitle.get() || options.node.querySelector("input"));
    for (const { node } of [productTitle, options]) node.hidden = !isUsed;
  };
  const product = textEditor("product", input("", { autocapitalize: "none", spellcheck: "false", oninput: reveal }), reveal);
  const productTitle = textEditor("productTitle", input(""), reveal);
  const options = optionsEditor(reveal);
  return { product, productTitle, options };
}
