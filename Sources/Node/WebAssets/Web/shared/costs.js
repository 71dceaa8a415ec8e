// Unit costs, which have four more decimal places than their currency, and the totals that they come to.
//
// A unit cost is a whole number of ten-thousandths of a minor unit, for one piece or one whole unit: €0.0149 is 14900.
import { isMeasured, parseQuantity, quantityText, unitSymbol, wholeUnit } from "./measure.js";
import { decimalsOf, number } from "./text.js";

/** @typedef {import("./measure.js").Measured} Measured */

const EXTRA_DECIMALS = 4;
/** The unit cost of one minor unit. */
export const MINOR_UNIT = 10 ** EXTRA_DECIMALS;

/**
 * Returns `amount × part ÷ whole` for numbers that aren't negative, rounded once, with halves up.
 * @param {number} amount
 * @param {number} part
 * @param {number} whole
 */
export const share = (amount, part, whole) => Number((2n * BigInt(amount) * BigInt(part) + BigInt(whole)) / (2n * BigInt(whole)));

/**
 * Returns the total cost of a quantity, in minor units.
 * @param {number} unitCost
 * @param {number} quantity
 * @param {Measured} measure
 */
export const totalCost = (unitCost, quantity, measure) => share(unitCost, quantity, wholeUnit(measure) * MINOR_UNIT);

/**
 * @param {number} total In minor units.
 * @param {number} quantity Above zero.
 * @param {Measured} measure
 */
export const unitCostOf = (total, quantity, measure) => share(total, wholeUnit(measure) * MINOR_UNIT, quantity);

/**
 * Parses a typed unit cost. The result is NaN for text such as "1.250" in a language that groups thousands with a point.
 * @param {string} text
 * @param {string} currency
 */
export function parseUnitCost(text, currency) {
  const separator = /^[1-9]\d{0,2}([.,])\d{3}$/.exec(text.trim())?.[1];
  if (separator && !number(0.5).includes(separator)) return Number.NaN;
  return parseQuantity(text, { decimals: decimalsOf(currency) + EXTRA_DECIMALS });
}

/**
 * Returns a unit cost for an input field, with no more decimal places than it needs.
 * @param {number} unitCost
 * @param {string} currency
 */
export const unitCostInput = (unitCost, currency) => quantityText(unitCost, { decimals: decimalsOf(currency) + EXTRA_DECIMALS })
  .replace(new RegExp(`[.,]?0{1,${EXTRA_DECIMALS}}$`), "");

/**
 * Returns a unit cost for reading, such as "€0.0149" or "€24.90/kg". From one major unit on, it has at most two extra places.
 * @param {number} unitCost
 * @param {string} currency
 * @param {Measured} [measure]
 */
export function unitCostText(unitCost, currency, measure) {
  const decimals = decimalsOf(currency);
  const major = unitCost / MINOR_UNIT / 10 ** decimals;
  const text = number(major, { style: "currency", currency, minimumFractionDigits: decimals, maximumFractionDigits: decimals + (major < 1 ? EXTRA_DECIMALS : 2) });
  return isMeasured(measure) ? `${text}/${unitSymbol(measure)}` : text;
}
