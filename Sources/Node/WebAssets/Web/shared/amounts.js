// Quantities and unit prices as customers read them: "3", "500 g", "€24.90/kg".
import { formatQuantity, isMeasured, unitSymbol, wholeUnit } from "./measure.js";
import { money } from "./text.js";

/** @typedef {import("./measure.js").Measured} Measured */

/** @type {Map<unknown, string>} */
const THOUSANDTHS = new Map([["kg", "g"], ["l", "ml"]]);

/**
 * Returns a quantity for a text's `{count}`: a number for pieces, so that the plural fits, and otherwise text such as "500 g".
 * @param {number} quantity
 * @param {Measured} measure
 */
export function amount(quantity, measure) {
  if (!isMeasured(measure)) return quantity;
  const small = THOUSANDTHS.get(measure?.unit);
  const one = wholeUnit(measure);
  if (!small || quantity <= 0 || quantity >= one || one > 1000) return formatQuantity(quantity, measure, { minimumFractionDigits: 0 });
  return formatQuantity(quantity * (1000 / one), { unit: small });
}

/**
 * Returns the price of one piece or one whole unit, or "" if there is none.
 * @param {{ amount: number, currency: string } | null | undefined} price
 * @param {Measured} measure
 */
export const unitPrice = (price, measure) => (price && isMeasured(measure) ? `${money(price)}/${unitSymbol(measure)}` : money(price));
