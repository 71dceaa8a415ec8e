// Quantities of goods that are sold by weight, length or volume; the twin of `Measure` in the ledger.
//
// A quantity is a whole number of the item's smallest step: 1250 with 3 decimals is 1.250 kg. A price is for one whole
// unit. No function here computes with fractions, so a page and the ledger always agree to the cent.
import { number } from "./text.js";

/**
 * Any object that the API gave `unit` and `decimals`, such as an item, a stock level or a line.
 * Without them, it is sold by the piece.
 * @typedef {{ unit?: string | null, decimals?: number | null } | null | undefined} Measured
 */

/** @type {Record<string, string>} */
const SYMBOLS = { l: "L", ml: "mL", m2: "m²", m3: "m³" };

/** @param {Measured} measure */
export const isMeasured = (measure) => Boolean(measure?.unit) && measure?.unit?.toUpperCase() !== "PIECE";

/** @param {Measured} measure */
const placesOf = (measure) => measure?.decimals ?? 0;

/**
 * Returns only the `unit` and `decimals` of an object, to copy them into another one.
 * @param {Measured} measure
 */
export const measureOf = (measure) => (isMeasured(measure) ? { unit: measure?.unit, decimals: placesOf(measure) } : {});

/**
 * Returns the quantity of one whole unit: 1000 for kilograms with 3 decimals, and 1 for pieces.
 * @param {Measured} measure
 */
export const wholeUnit = (measure) => 10 ** placesOf(measure);

/**
 * Returns the unit's symbol, such as "kg", or "" for pieces.
 * @param {Measured} measure
 */
export function unitSymbol(measure) {
  const unit = isMeasured(measure) ? String(measure?.unit).toLowerCase() : "";
  return Object.hasOwn(SYMBOLS, unit) ? SYMBOLS[unit] : unit;
}

/**
 * Returns a number without its grouping. With both separators, as in "1.500,00", the first one groups thousands in any language.
 * @param {string} text
 */
export function ungrouped(text) {
  const grouping = /^[1-9]\d{0,2}([.,])\d{3}(?:\1\d{3})*(?!\1)[.,]\d+$/.exec(text.trim())?.[1];
  return grouping ? text.replaceAll(grouping, "") : text;
}

/**
 * Parses typed text with a point or a comma, such as "0,350" or "1.299,90", into a quantity.
 *
 * A lone separator never groups thousands. The result is NaN for a sign, or more decimal places than the item has. So it is
 * for "0350", which may be a weight from a keypad without a comma.
 * @param {string} text
 * @param {Measured} measure
 */
export function parseQuantity(text, measure) {
  const [, whole = "", fraction = ""] = /^(0?|[1-9]\d*)(?:[.,](\d+))?$/.exec(ungrouped(text).trim()) ?? [];
  if (!(whole || fraction) || fraction.length > placesOf(measure)) return Number.NaN;
  const quantity = Number(whole + fraction.padEnd(placesOf(measure), "0"));
  return Number.isSafeInteger(quantity) ? quantity : Number.NaN;
}

/**
 * Returns a quantity as text with a point and all its decimal places, such as "1.250".
 * @param {number} quantity
 * @param {Measured} measure
 */
function decimalText(quantity, measure) {
  const places = placesOf(measure);
  const digits = String(Math.abs(quantity)).padStart(places + 1, "0");
  const point = digits.length - places;
  return `${quantity < 0 ? "-" : ""}${digits.slice(0, point)}${places ? "." : ""}${digits.slice(point)}`;
}

/**
 * Returns a quantity for an input field, in the reader's language, which `parseQuantity` reads back: "1,250".
 * @param {number} quantity
 * @param {Measured} measure
 */
export const quantityText = (quantity, measure) => decimalText(quantity, measure).replace(".", number(0.5).includes(",") ? "," : ".");

/**
 * Returns a quantity for reading, in the reader's language: "1.250 kg", or "1,250" for pieces.
 * @param {number} quantity
 * @param {Measured} measure
 * @param {object} options Further options of `Intl.NumberFormat`, such as `signDisplay`.
 */
export function formatQuantity(quantity, measure, options = {}) {
  const places = placesOf(measure);
  // `Intl.NumberFormat` takes decimal text exactly, without converting it to floating point.
  const digits = number(decimalText(quantity, measure), { minimumFractionDigits: places, maximumFractionDigits: places, ...options });
  return isMeasured(measure) ? `${digits}\u00a0${unitSymbol(measure)}` : digits;
}

/**
 * Returns a line's total in minor units, rounded once, with halves away from zero.
 * @param {number} amount The price of one whole unit, in minor units.
 * @param {number} quantity
 * @param {Measured} measure
 */
export function lineTotal(amount, quantity, measure) {
  const exact = BigInt(amount) * BigInt(quantity);
  const unit = BigInt(wholeUnit(measure));
  return Number((exact + (exact < 0n ? -unit : unit) / 2n) / unit);
}

/**
 * Returns the percentage by which a hand-over may differ from the order. Without one of its own, a weight has 10.
 * @param {Measured & { tolerance?: number }} item
 */
export const toleranceOf = (item) => (isMeasured(item) ? item.tolerance || (["kg", "g", "lb", "oz"].includes(unitSymbol(item)) ? 10 : 0) : 0);

/**
 * Returns the most by which a hand-over may differ from an ordered quantity, rounded down.
 * @param {number} ordered
 * @param {Measured & { tolerance?: number }} item
 */
export const allowanceOf = (ordered, item) => Math.floor((ordered * toleranceOf(item)) / 100);

/**
 * Returns a line's total as a price that `money` can show, or null if the line has no price.
 * @param {{ amount: number, currency: string } | null | undefined} price The price of one whole unit.
 * @param {number} quantity
 * @param {Measured} measure
 */
export const linePrice = (price, quantity, measure) => (price ? { amount: lineTotal(price.amount, quantity, measure), currency: price.currency } : null);
