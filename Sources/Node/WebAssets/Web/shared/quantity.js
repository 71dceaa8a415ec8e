// The field in which people enter a quantity, of pieces or of goods that are sold by measure.
//
// It is always a text field, because a number field reports "1,5" as 15, and "1.000" as 1 in any language.
import { h } from "./dom.js";
import { parseQuantity, quantityText } from "./measure.js";

/** @typedef {import("./measure.js").Measured} Measured */

/**
 * @typedef {object} Options The numbers count the item's smallest steps.
 * @property {number | null} [value]
 * @property {number} [min]
 * @property {number} [max]
 * @property {string} [hint] With a hint, the browser refuses a text that is out of range, and shows the hint.
 */

/**
 * Returns a field with functions to read and fill it. `get` returns null if it is empty, and NaN if its text is no quantity.
 * @param {Measured} measure
 * @param {Options & Record<string, unknown>} options Other members become attributes.
 */
export function quantityField(measure, { value, min, max, hint, ...attributes }) {
  /** @type {HTMLInputElement} */
  const control = h("input", { type: "text", inputmode: measure?.decimals ? "decimal" : "numeric", autocomplete: "off", ...attributes });
  const get = () => (control.value.trim() ? parseQuantity(control.value, measure) : null);
  /** @param {number | null | undefined} next */
  const set = (next) => {
    control.value = next === null || next === undefined ? "" : quantityText(next, measure);
    control.setCustomValidity("");
  };
  if (hint) {
    control.addEventListener("input", () => {
      const quantity = get();
      control.setCustomValidity((quantity === null ? !control.required : quantity >= min && quantity <= max) ? "" : hint);
    });
  }
  set(value);
  return { control, get, set };
}
