// The till's quantity fields. They are text fields, because a browser's number field drops the comma of "0,350" and reports 350.
import { h } from "../shared/dom.js";
import { isMeasured, parseQuantity, quantityText } from "../shared/measure.js";
import { quantified } from "./measure.js";

/** @typedef {import("../shared/measure.js").Measured} Measured */

/**
 * Reads a quantity, with a point or a comma only where the item has decimal places. For pieces, "1.000" means one in
 * English and a thousand in Portuguese. "0350" may be a weight from a keypad without a comma, and is never accepted.
 * @param {string} text
 * @param {Measured} [measure]
 * @returns {number} NaN for any other text.
 */
export const readQuantity = (text, measure) => (/^0\d/.test(text.trim()) ? NaN : parseQuantity(text, measure));

/**
 * @param {Record<string, unknown>} attributes
 * @param {Measured} [measure]
 * @returns {HTMLInputElement}
 */
export function quantityInput(attributes, measure) {
  const inputmode = isMeasured(measure) ? "decimal" : "numeric";
  const input = h("input", { type: "text", inputmode, autocomplete: "off", onfocus: () => input.select(), ...attributes });
  return input;
}

/**
 * Makes a field for a question, which can't be confirmed while the field is out of range. It starts at `least`.
 * @param {string} name
 * @param {number} least
 * @param {number} most
 * @param {Measured} [measure]
 * @returns {HTMLInputElement}
 */
export function boundedQuantityInput(name, least, most, measure) {
  const input = quantityInput({ name, value: quantityText(least, measure), required: true }, measure);
  input.addEventListener("input", () => {
    const units = readQuantity(input.value, measure);
    const hint = quantified(isMeasured(measure) ? "tillDecimalNumber" : "tillWholeNumber", { least, most }, measure);
    input.setCustomValidity(units >= least && units <= most ? "" : hint);
  });
  return input;
}
