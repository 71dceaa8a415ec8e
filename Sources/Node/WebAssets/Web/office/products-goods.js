// The fields of a product that say how it is measured, and of which product it is a variant.
import { h } from "../shared/dom.js";
import { unitSymbol } from "../shared/measure.js";
import { itemName, productTitleOf } from "../shared/names.js";
import { field, input, Invalid, productPicker, select } from "./forms.js";
import { button, notice, toast } from "./parts.js";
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
 * Returns a group of rows that each have two controls, with buttons to add and remove rows.
 * @param {object} content
 * @param {string} content.legend
 * @param {string} content.hint
 * @param {string} content.add The label of the button that adds a row.
 * @param {(texts: string[]) => HTMLElement[]} content.controls Receives no texts for a row that the user adds.
 * @param {(texts: string[]) => boolean} [content.isFixed] Whether a row can't be removed.
 * @param {() => void} [content.onChange]
 */
export function pairList({ legend, hint, add, controls, isFixed = () => false, onChange = () => {} }) {
  const rows = h("div", { class: "pairs", oninput: onChange });
  /** @param {string[]} texts */
  const append = (texts) => {
    const row = h("div", { class: "pair" }, controls(texts), !isFixed(texts) && button("✕", () => {
      row.remove();
      more.focus();
      onChange();
    }, { kind: "quiet", "aria-label": `${t("officeRemove")} ${texts[0] ?? ""}`.trim() }));
    rows.append(row);
    return row;
  };
  const more = button(add, () => [...append([]).children].find(({ value }) => !value).focus());
  return {
    node: h("fieldset", { class: "group" }, h("legend", {}, legend), h("p", { class: "muted small" }, hint), rows, more),
    /** @returns {HTMLInputElement[][]} */
    controls: () => [...rows.children].map(({ children: [first, second] }) => [first, second]),
    /** @param {string[][]} all */
    set(all) {
      rows.replaceChildren();
      all.forEach(append);
    },
  };
}

/**
 * Throws `Invalid` unless each pair of controls has the name of another option, and a text that the ledger takes.
 * @param {HTMLInputElement[][]} pairs
 */
export function checkOptionNames(pairs) {
  const names = pairs.map(([name]) => name.value.trim().toLowerCase());
  pairs.forEach(([name, text], index) => {
    const isBadName = !names[index] || /[=|]/.test(names[index]) || names.indexOf(names[index]) < index || index === OPTIONS_MAX;
    if (isBadName || !text.value.trim() || text.value.includes("|")) throw new Invalid(t("productsBadOption", { count: OPTIONS_MAX }), isBadName ? name : text);
  });
}

/** @returns {Editor} */
function optionsEditor() {
  const list = pairList({
    legend: t("productsMember_options"), hint: t("productsHint_options"), add: t("productsAddOption"),
    controls: ([name, value]) => [
      input("", { value: name, "aria-label": t("productsOptionName"), placeholder: t("productsOptionName") }),
      input("", { value, "aria-label": t("productsOptionValue"), placeholder: t("productsOptionValue") })],
  });
  return {
    node: list.node,
    get() {
      const pairs = list.controls().filter((pair) => pair.some(({ value }) => value.trim()));
      checkOptionNames(pairs);
      return pairs.map(([name, value]) => ({ name: name.value.trim(), value: value.value.trim() }));
    },
    set: (options = []) => list.set(options.map((/** @type {any} */ { name, value }) => [name, value])),
    describe: (options = []) => options.map((/** @type {any} */ { name, value }) => `${name}: ${value}`).join(", "),
  };
}

/**
 * Returns the editors of a variant. The user chooses its product by name, and never sees the identifier that variants share.
 * @returns {Record<string, Editor>}
 */
export function variantEditors() {
  const values = { product: "", productTitle: "" };
  const options = optionsEditor();
  const node = h("div", { class: "variant-of" });
  /** @param {Partial<API.Item>} item */
  const join = (item) => {
    if (!item.product) return toast(t("productsNoVariant", { title: itemName(item) }));
    Object.assign(values, { product: item.product, productTitle: productTitleOf(item) });
    options.set(item.options.map(({ name }) => ({ name, value: "" })));
    draw();
    return /** @type {HTMLElement} */ (options.node.querySelector("input + input, button")).focus();
  };
  const leave = () => {
    Object.assign(values, { product: "", productTitle: "" });
    options.set([]);
    draw();
    node.querySelector("summary").focus();
  };
  const draw = () => {
    options.node.hidden = !values.product && !options.node.querySelector("input");
    node.replaceChildren(values.product
      ? notice("plain", values.productTitle ? t("productsVariantOf", { title: values.productTitle }) : t("productsIsVariant"), button(t("productsSeparate"), leave, { kind: "quiet" }))
      : h("details", {}, h("summary", {}, t("productsJoin")), productPicker(join, t("productsJoinWhich"))));
  };
  /**
   * @param {"product" | "productTitle"} name
   * @returns {Editor}
   */
  const editor = (name) => ({
    node, get: () => values[name], describe: (text) => text ?? "",
    set(text) {
      values[name] = text ?? "";
      draw();
    },
  });
  return { product: editor("product"), productTitle: editor("productTitle"), options: { ...options, set(all) {
    options.set(all);
    draw();
  } } };
}
