// What people do to the slip: lines come and go, and it becomes a sale, a return, a count.
import { announce } from "./dom.js";
import { t } from "./text.js";
import { refuse } from "./tillanswer.js";
import { quantityMax } from "./tillask.js";
import { askCount, LINES_MAX } from "./tillcount.js";
import { send, settled } from "./tillsend.js";
import { known, titleOf } from "./tillshelf.js";
import { change, hasBasket, slip, soldLine, switchTo } from "./tillstate.js";
import { addToTransfer, isTransferOpen } from "./tilltransfer.js";

const lineOf = (sku) => slip.lines.find((line) => line.sku === sku);
/** Price and book are those of the first scan: what the customer saw, and what counting began with. */
export const newLine = (sku) => ({ sku, title: titleOf(sku), price: known.get(sku)?.price ?? null, book: known.get(sku)?.onHand ?? 0, quantity: 0, damaged: 0 });

export const least = () => (slip.mode === "count" || slip.sale || slip.order ? 0 : 1);

/** Returns the most units that the open basket accepts: what is left of a sale or an order, if it has one. */
export function most(sku) {
  if (slip.order) return slip.order.lines.find((line) => line.sku === sku)?.quantity ?? 0;
  const sold = soldLine(sku);
  return sold ? Math.max(0, sold.quantity - sold.returned) : slip.sale ? 0 : quantityMax();
}

function fits({ sku, title, quantity: before }, quantity) {
  // A line that was scanned before its receipt can be over the limit, and may then be reduced step by step.
  if (quantity >= least() && quantity <= Math.max(most(sku), before)) return true;
  const limit = slip.order ? "tillNotInOrder" : slip.sale && "tillNotOnReceipt";
  refuse(quantity > 0 && limit || "tillNoQuantity", { title, least: least(), count: most(sku) });
  return false;
}

/** Returns whether the line has that quantity now. */
export function set(line, quantity, field) {
  if (quantity !== line[field] && fits(line, quantity)) change(() => { line[field] = quantity; });
  return quantity === line[field];
}

/** A line of an order stays visible, with its agreed price. */
export const remove = (line) => change(() => {
  if (slip.order) line.quantity = 0;
  else slip.lines = slip.lines.filter((one) => one !== line);
});

/** Puts units of an item on it. */
export async function choose(item, units = 1) {
  if (isTransferOpen()) return addToTransfer(item, units);
  if (!hasBasket()) change(() => switchTo("sell"));
  const { condition } = slip;
  const field = slip.mode === "count" && condition === "damaged" ? "damaged" : "quantity";
  const isFull = () => !lineOf(item.sku) && slip.lines.length >= LINES_MAX;
  if (isFull() && slip.mode === "count") {
    send();
    await settled();
    slip.condition = condition;
  }
  const line = lineOf(item.sku) ?? newLine(item.sku);
  if (isFull()) refuse("tillSlipFull", { count: LINES_MAX });
  else if (fits(line, line[field] + units)) {
    change(() => {
      if (!lineOf(item.sku)) slip.lines.push(line);
      line[field] += units;
      slip.last = line.sku;
      announce(t("tillAdded", line));
    });
  }
}

export function pick(mode) {
  change(() => {
    switchTo(mode);
    if (mode === "count") askCount();
  });
}
