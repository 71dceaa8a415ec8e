// The till's quantity fields. They select their text when they get the focus.
import { isMeasured } from "../shared/measure.js";
import { quantityField } from "../shared/quantity.js";
import { quantified } from "./measure.js";

/** @typedef {import("../shared/measure.js").Measured} Measured */

/**
 * @param {Parameters<typeof quantityField>[1]} options
 * @param {Measured} [measure]
 */
export function quantityInput(options, measure) {
  const { control } = quantityField(measure, { onfocus: () => control.select(), ...options });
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
