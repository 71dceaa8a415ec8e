// Quantities and amounts of lines that may be sold by weight, length or volume. Lines by the piece pass through unchanged.
import { formatQuantity, isMeasured, linePrice } from "../shared/measure.js";
import { t, total } from "../shared/text.js";

/** @typedef {import("../shared/measure.js").Measured} Measured */
/** @typedef {import("./return.js").Money} Money */
/** @typedef {{quantity: number, price?: Money | null, total?: number | null, unit?: string | null, decimals?: number | null}} Priced */

/**
 * Returns the text for a key, with every number among the values shown as a quantity in the measure's unit.
 * @param {string} key
 * @param {Record<string, unknown>} values
 * @param {Measured} measure
 * @returns {string}
 */
export function quantified(key, values, measure) {
  if (!isMeasured(measure)) return t(key, values);
  const shown = Object.entries(values).map(([name, value]) => [name, typeof value === "number" ? formatQuantity(value, measure) : value]);
  return t(key, Object.fromEntries(shown));
}

/**
 * Returns a text such as "3 × Green tea" or "0.350 kg Ham".
 * @param {Priced} line
 * @param {string} title
 * @returns {string}
 */
export const lineText = (line, title) => quantified(isMeasured(line) ? "tillAmountOf" : "tillTimes", { count: line.quantity, title }, line);

/**
 * Returns what a line costs: the amount that a scale or the agent gave it, or else its price times its quantity.
 * @param {Priced} line
 * @param {Money | null} [price]
 * @returns {Money | null}
 */
export function worthOf(line, price = line.price) {
  return price && typeof line.total === "number" ? { amount: line.total, currency: price.currency } : linePrice(price, line.quantity, line);
}

/**
 * Returns the sum of the lines as text, or "" unless all have a price.
 * @param {Priced[]} lines
 * @returns {string}
 */
export const totalText = (lines) => total(lines.map((line) => [worthOf(line), 1]));
