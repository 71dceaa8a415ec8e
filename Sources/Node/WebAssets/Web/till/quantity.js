// The till's quantity fields. They are text fields, for pieces too, and select their text when they get the focus.
import { isMeasured, parseQuantity } from "../shared/measure.js";
import { quantityField } from "../shared/quantity.js";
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
 * @param {Parameters<typeof quantityField>[1]} options
 * @param {Measured} [measure]
 */
export function quantityInput(options, measure) {
  const { control } = quantityField(measure, { isText: true, parse: readQuantity, onfocus: () => control.select(), ...options });
  return control;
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
  const hint = quantified(isMeasured(measure) ? "tillDecimalNumber" : "tillWholeNumber", { least, most }, measure);
  return quantityInput({ name, value: least, min: least, max: most, hint, required: true }, measure);
}

/** @returns {HTMLInputElement | null} The first field of the slip that still shows a refused quantity. */
export const refusedField = () => document.querySelector('#lines input[aria-invalid="true"]');
