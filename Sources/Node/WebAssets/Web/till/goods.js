// Puts scanned or chosen goods on the slip, after asking for a missing weight and warning about an expiry date.
import { get, segment } from "../shared/api.js";
import { announce, h } from "../shared/dom.js";
import { isMeasured, parseQuantity, unitSymbol } from "../shared/measure.js";
import { calendarDay, t } from "../shared/text.js";
import { refuse } from "./answer.js";
import { quantityMax, question } from "./ask.js";
import { known, titleOf } from "./items.js";
import { countListed } from "./list.js";
import { today } from "./money.js";
import { boundedQuantityInput } from "./quantity.js";
import { beep } from "./scanner.js";
import { send, settled } from "./send.js";
import { fits, newLine } from "./slip.js";
import { change, hasBasket, isLocked, isTransferOpen, LINES_MAX, slip, switchTo } from "./state.js";
import { addToTransfer } from "./transfer.js";

/** @typedef {import("./items.js").Item} Item */

/**
 * @typedef {object} Scan The answer of `GET /v1/scans`.
 * @property {Item | null} item
 * @property {number | null} quantity Null if the code doesn't say how much it is.
 * @property {number} [total] The price that a scale printed.
 * @property {string} [expiry]
 * @property {string} [gtin]
 * @property {boolean} [scaleLabel] Whether the code is in the range of scales' labels.
 * @property {number} [scaleCode] The item's number, if the label fits one of the store's layouts.
 */

/** The tabs for goods that may well have expired. */
const TAKES_EXPIRED = ["return", "count", "damage"];

/**
 * Asks the agent what a code stands for.
 * @param {string} code
 * @returns {Promise<Scan>}
 */
export async function readCode(code) {
  try {
    const { data } = await get(`/v1/scans?code=${segment(code)}`);
    if (data.item) known.set(data.item.sku, data.item);
    return data;
  } catch (failure) {
    // A text that is too long for the agent is no product's code.
    if ([400, 414, 431].includes(failure.status)) return { item: null, quantity: null };
    throw failure;
  }
}

/**
 * @param {Item} item
 * @returns {Promise<number | null>} Null if the question was cancelled.
 */
async function askQuantity(item) {
  const input = boundedQuantityInput("quantity", slip.mode === "count" ? 0 : 1, quantityMax(item), item);
  input.value = "";
  const label = isMeasured(item) ? t("tillQuantityIn", { unit: unitSymbol(item) }) : t("tillPieces");
  const answer = await question(t("tillQuantity", { title: titleOf(item.sku) }), "tillAdd", h("label", { class: "field" }, label, input));
  return answer && parseQuantity(answer.quantity, item);
}

/**
 * @param {Item} item
 * @param {string} expiry
 * @returns {Promise<boolean>}
 */
async function acceptsExpired(item, expiry) {
  beep();
  const values = { title: titleOf(item.sku), date: calendarDay(new Date(`${expiry}T12:00`)) };
  return Boolean(await question(t("tillExpired", values), "tillAddAnyway", h("p", { class: "summary-end" }, t("tillExpiredHint"))));
}

/**
 * Puts a quantity of an item on the slip. In a sale, a `total` that a scale printed is charged as it is.
 * @param {Item} item
 * @param {number} units
 * @param {number} [total]
 */
async function choose(item, units, total) {
  if (isTransferOpen()) return addToTransfer(item, units);
  if (!hasBasket()) change(() => switchTo("sell"));
  const { condition } = slip;
  const field = slip.mode === "count" && condition === "damaged" ? "damaged" : "quantity";
  // Each package that a customer buys is a line of its own, which shows the amount on its label.
  const isPackage = slip.mode === "sell" && (isMeasured(item) || total !== undefined);
  const existing = () => (isPackage ? undefined : slip.lines.find((line) => line.sku === item.sku && line.total === undefined));
  const isFull = () => !existing() && slip.lines.length >= LINES_MAX;
  if (isFull() && slip.mode === "count") {
    send();
    await settled();
    slip.condition = condition;
  }
  const line = existing() ?? { ...newLine(item.sku), ...isPackage && { total } };
  // An order's line starts at the weight that was ordered, which the first real weight replaces.
  const quantity = units + (slip.order && isMeasured(item) && !line.isWeighed ? 0 : line[field]);
  if (isFull()) refuse("tillSlipFull", { count: LINES_MAX });
  else if (fits(line, quantity)) {
    change(() => {
      if (!slip.lines.includes(line)) slip.lines.push(line);
      Object.assign(line, { [field]: quantity, isWeighed: true });
      slip.last = line.sku;
      announce(t("tillAdded", line));
    });
  }
}

/**
 * Adds the goods of a scan to the open slip or transfer.
 * @param {Scan & {item: Item}} scan
 * @returns {Promise<void>}
 */
export async function addScan({ item, quantity, total, expiry }) {
  if (isLocked()) return;
  if (slip.mode === "list") return countListed(item.sku);
  const isWanted = !expiry || expiry >= today() || TAKES_EXPIRED.includes(slip.mode) || await acceptsExpired(item, expiry);
  const units = isWanted ? quantity ?? await askQuantity(item) : null;
  // The next scan cancels a question too, so staff must hear that these goods are not on the slip.
  if (units === null) refuse("tillNotAdded", { title: titleOf(item.sku) });
  else await choose(item, units, total);
}

/**
 * Adds an item that staff picked from the list: one piece, or the quantity that they type.
 * @param {Item} item
 * @returns {Promise<void>}
 */
export const addItem = (item) => addScan({ item, quantity: isMeasured(item) ? null : 1 });
