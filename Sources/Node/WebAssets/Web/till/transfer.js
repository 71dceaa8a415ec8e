// The transfer or the supplier's delivery that staff are packing or unpacking. It stays in its tab, so a sale can be made in between.
import { announce } from "../shared/dom.js";
import { isMeasured, measureOf } from "../shared/measure.js";
import { t } from "../shared/text.js";
import { refuse } from "./answer.js";
import { quantityMax } from "./ask.js";
import { inStock, known, lookAll, titleOf } from "./items.js";
import { quantified } from "./measure.js";
import { deliveryNote } from "./purchase.js";
import { change, slip } from "./state.js";
import { stockText } from "./stock.js";
import { splitArrival } from "./transfer-plan.js";

/** @typedef {import("./transfer-plan.js").TransferLine} TransferLine */
/** @typedef {{sku: string, expected: number, limit: number, onOrder?: number, isInvoiced?: boolean, unit?: string, decimals?: number}} OpenLine */

/**
 * @typedef {object} Draft The value of `slip.transfer`.
 * @property {"ship" | "arrive" | "deliver"} act A supplier's delivery has "deliver", and the purchase order's number as its id.
 * @property {string} id
 * @property {string} title The other location, or the supplier.
 * @property {TransferLine[]} lines
 * @property {string} last The SKU that was scanned last.
 * @property {boolean} isWhole Whether an "All of it" button filled in the numbers.
 * @property {import("./transfer-plan.js").Step[]} steps The confirmed requests that have not been answered yet.
 * @property {{sku: string, onHand: number}[]} booked The lines of the replies so far.
 */

/** @returns {Draft} */
export const currentDraft = () => slip.transfer;

/** @returns {boolean} */
const isShipment = () => currentDraft().act === "ship";

/**
 * @param {OpenLine} open
 * @returns {TransferLine}
 */
const newLine = (open) => ({ ...open, title: titleOf(open.sku), quantity: 0, damaged: 0 });

/**
 * Opens a card of a list, with all numbers at zero unless `isWhole` is set.
 * @param {{act: Draft["act"], id: string, title: string, open: OpenLine[]}} card
 * @param {boolean} isWhole
 * @returns {Promise<void>}
 */
export async function openTransfer({ act, id, title, open }, isWhole) {
  await lookAll([...open, ...slip.lines].map((line) => line.sku).filter((sku) => act === "ship" || !known.has(sku)));
  const lines = open.map((line) => ({ ...newLine(line), quantity: isWhole ? line.expected : 0 }));
  change(() => {
    slip.transfer = { act, id, title, lines, last: lines[0].sku, isWhole, steps: [], booked: [] };
    slip.condition = "good";
    // Staff may have scanned some of the delivery before they named its order.
    for (const { sku, quantity } of slip.lines.splice(0)) addToTransfer({ sku }, quantity);
  });
}

/** @returns {void} */
export const closeTransfer = () => change(() => { slip.transfer = null; });

/**
 * Replaces the draft's expected numbers with the current ones, and keeps what staff entered.
 * @param {OpenLine[]} open
 * @returns {boolean} Whether any number changed.
 */
export function updateExpected(open) {
  const { lines } = currentDraft();
  const before = JSON.stringify(lines);
  const current = new Map(open.map((line) => [line.sku, line]));
  for (const line of lines) Object.assign(line, current.get(line.sku) ?? { expected: 0, limit: 0, ...line.onOrder && { onOrder: 0 } });
  // An invoice can add products to a purchase order.
  const listed = new Set(lines.map((line) => line.sku));
  lines.push(...open.filter((line) => !listed.has(line.sku)).map(newLine));
  return JSON.stringify(lines) !== before;
}

/**
 * @param {TransferLine} line
 * @returns {number}
 */
const most = (line) => (isShipment() ? line.limit : Math.max(line.limit, quantityMax(line)));

/**
 * Sets the good or the damaged units of a line, or shows why that number is not possible.
 * @param {TransferLine} line
 * @param {number} units
 * @param {"quantity" | "damaged"} field
 * @returns {boolean} Whether the line has that number now.
 */
function set(line, units, field) {
  if (units === line[field]) return true;
  if (!Number.isInteger(units) || units > most(line)) {
    const invalid = isMeasured(line) ? "tillNoWeight" : "tillNoQuantity";
    const key = !isShipment() || !Number.isInteger(units) ? invalid : line.limit ? "tillShipLimit" : "tillNotToShip";
    refuse(key, { title: line.title, least: 0, count: most(line), measure: line });
    return false;
  }
  change(() => {
    line[field] = units;
    if (!currentDraft().lines.includes(line)) currentDraft().lines.push(line);
    currentDraft().last = line.sku;
  });
  return true;
}

/**
 * Adds scanned units. An item that is not on the transfer can arrive as surplus, but can't be shipped.
 * @param {{sku: string}} item
 * @param {number} units
 * @returns {void}
 */
export function addToTransfer({ sku }, units) {
  const line = currentDraft().lines.find((one) => one.sku === sku) ?? newLine({ sku, expected: 0, limit: 0, ...measureOf(known.get(sku)) });
  const field = !isShipment() && slip.condition === "damaged" ? "damaged" : "quantity";
  if (set(line, line[field] + units, field)) announce(t("tillAdded", line));
}

/**
 * @param {TransferLine} line
 * @returns {[string, boolean]} The text under the line's title, and whether it is a warning.
 */
function note(line) {
  if (currentDraft().act === "deliver") return deliveryNote(line);
  if (isShipment()) {
    const item = known.get(line.sku);
    const texts = [quantified("tillToShip", { count: line.expected }, line), item && stockText(item)];
    return [texts.filter(Boolean).join(" · "), Boolean(item) && line.quantity > Math.max(0, inStock(item))];
  }
  const { missing, early: { total: early }, surplus: { total: surplus } } = splitArrival(line);
  const texts = [
    line.limit ? quantified("tillExpected", { count: line.expected }, line) : t("tillNotOnTransfer"),
    missing > 0 && quantified("tillMissing", { count: missing }, line),
    early > 0 && quantified("tillEarly", { count: early }, line),
    surplus > 0 && quantified("tillSurplus", { count: surplus }, line),
  ];
  return [texts.filter(Boolean).join(" · "), surplus > 0 || early > 0];
}

/** How `drawLines` shows and edits the lines of a transfer. */
export const transferEditor = {
  note, set, most,
  least: () => 0,
  sum: () => "",
  last: () => currentDraft().last,
  hasDamaged: () => !isShipment(),
  /** @param {TransferLine} line */
  remove: (line) => change(() => {
    // A line of the transfer stays visible, because its units are missing now.
    if (line.limit > 0) Object.assign(line, { quantity: 0, damaged: 0 });
    else currentDraft().lines = currentDraft().lines.filter((one) => one !== line);
  }),
};
