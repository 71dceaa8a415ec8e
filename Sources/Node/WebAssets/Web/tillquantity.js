// The till's quantity fields. They are text fields, because a browser's number field drops the comma of "0,350" and reports 350.
import { h } from "./dom.js";
import { t } from "./text.js";

/**
 * Reads a whole number of units. "1.000" means one in English and a thousand in Portuguese, and "0350" may be
 * a weight from a keypad without a comma, so only plain digits are accepted.
 * @param {string} text
 * @returns {number} NaN for any other text.
 */
export const readQuantity = (text) => (/^(0|[1-9]\d*)$/.test(text.trim()) ? Number(text) : NaN);

/**
 * @param {Record<string, unknown>} attributes
 * @returns {HTMLInputElement}
 */
export function quantityInput(attributes) {
  const input = h("input", { type: "text", inputmode: "numeric", autocomplete: "off", onfocus: () => input.select(), ...attributes });
  return input;
}

/**
 * Makes a field for a question, which can't be confirmed while the field is out of range. It starts at `least`.
 * @param {string} name
 * @param {number} least
 * @param {number} most
 * @returns {HTMLInputElement}
 */
export function boundedQuantityInput(name, least, most) {
  const input = quantityInput({ name, value: least, required: true });
  input.addEventListener("input", () => {
    const units = readQuantity(input.value);
    input.setCustomValidity(units >= least && units <= most ? "" : t("tillWholeNumber", { least, most }));
  });
  return input;
}
