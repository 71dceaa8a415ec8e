// What people do to the slip: lines come and go, and it becomes a sale, a return, a count.
import { allowanceOf, isMeasured, measureOf } from "../shared/measure.js";
import { refuse } from "./answer.js";
import { quantityMax } from "./ask.js";
import { askCount } from "./count.js";
import { known, titleOf } from "./items.js";
import { change, slip, soldLine, switchTo } from "./state.js";
import { askWaiting } from "./waiting.js";

/** @typedef {import("./state.js").Line} Line */

/**
 * Price and book are those of the first scan: what the customer saw, and what counting began with.
 * @param {string} sku
 * @returns {Line}
 */
export const newLine = (sku) => ({
  sku, title: titleOf(sku), price: known.get(sku)?.price ?? null, book: known.get(sku)?.onHand ?? 0, corrections: known.get(sku)?.corrections ?? 0,
  quantity: 0, damaged: 0, ...measureOf(known.get(sku)),
});

/**
 * Returns the quantity of an item on the slip, where a sale has a line for each weighing.
 * @param {string} sku
 */
export const unitsOf = (sku) => slip.lines.reduce((sum, line) => sum + (line.sku === sku ? line.quantity : 0), 0);

/** @param {string} sku */
const orderLine = (sku) => slip.order.lines.find((line) => line.sku === sku);

/**
 * Returns the quantity of an item that the open order still has to hand over.
 * @param {string} sku
 */
export const ordered = (sku) => orderLine(sku)?.quantity ?? 0;

/**
 * Returns by how much the weight that is handed over may differ from an order's line.
 * @param {import("./order.js").OpenLine} line
 */
export const allowance = (line) => allowanceOf(line.requested, { ...line, tolerance: known.get(line.sku)?.tolerance });

export const least = () => (slip.mode === "count" || slip.sale || slip.order ? 0 : 1);

/**
 * Returns the most units that the open basket accepts: what is left of a sale or an order, if it has one.
 * @param {string} sku
 */
export function most(sku) {
  if (slip.order) return orderLine(sku) ? ordered(sku) + allowance(orderLine(sku)) : 0;
  const sold = soldLine(sku);
  return sold ? Math.max(0, sold.quantity - sold.returned) : slip.sale ? 0 : quantityMax(known.get(sku));
}

/**
 * @param {Line} line
 * @param {number} quantity
 */
export function fits(line, quantity) {
  const { sku, title, quantity: before } = line;
  // A line that was scanned before its receipt can be over the limit, and may then be reduced step by step.
  if (quantity >= least() && quantity <= Math.max(most(sku), before)) return true;
  const limit = slip.order ? "tillNotInOrder" : slip.sale && "tillNotOnReceipt";
  refuse(quantity > 0 && limit || (isMeasured(line) ? "tillNoWeight" : "tillNoQuantity"), { title, least: least(), count: most(sku), measure: line });
  return false;
}

/**
 * Returns whether the line has that quantity now. A change drops the price that a scale printed.
 * @param {Line} line
 * @param {number} quantity
 * @param {"quantity" | "damaged"} field
 */
export function set(line, quantity, field) {
  if (quantity !== line[field] && fits(line, quantity)) change(() => Object.assign(line, { [field]: quantity, total: undefined, isWeighed: true }));
  return quantity === line[field];
}

/**
 * A line of an order stays visible, with its agreed price.
 * @param {Line} line
 */
export const remove = (line) => change(() => {
  if (slip.order) line.quantity = 0;
  else slip.lines = slip.lines.filter((one) => one !== line);
});

/** @param {string} mode */
export function pick(mode) {
  change(() => {
    switchTo(mode);
    if (mode === "count") askCount();
    if (mode === "receive") askWaiting();
  });
}
