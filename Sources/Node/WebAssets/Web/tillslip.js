// What people do to the slip: lines come and go, and it becomes a sale, a return, a count.
import { get, segment } from "./api.js";
import { announce } from "./dom.js";
import { t } from "./text.js";
import { refuse } from "./tillanswer.js";
import { quantityMax } from "./tillask.js";
import { askCount, LINES_MAX } from "./tillcount.js";
import { methods } from "./tillmoney.js";
import { send, settled } from "./tillsend.js";
import { look } from "./tillshelf.js";
import { change, MODES, slip, soldLine, switchTo } from "./tillstate.js";
import { addToTransfer, isTransferOpen } from "./tilltransfer.js";
import { forgetWaiting } from "./tillwaiting.js";

const lineOf = (sku) => slip.lines.find((line) => line.sku === sku);
/** Price and book are those of the first scan: what the customer saw, and what counting began with. */
const newLine = (item) => ({ sku: item.sku, title: item.title || item.sku, price: item.price, book: item.onHand, quantity: 0, damaged: 0 });

export const least = () => (slip.mode === "count" || slip.sale ? 0 : 1);

/** Of a sale no more comes back than is left. */
export function most(sku) {
  const sold = soldLine(sku);
  return sold ? sold.quantity - sold.returned : slip.sale ? 0 : quantityMax();
}

function fits({ sku, title }, quantity) {
  if (quantity >= least() && quantity <= most(sku)) return true;
  refuse(slip.sale && quantity > 0 ? "tillNotOnReceipt" : "tillNoQuantity", { title, least: least(), count: most(sku) });
  return false;
}

/** Returns whether the line has that quantity now. */
export function set(line, quantity, field) {
  if (quantity !== line[field] && fits(line, quantity)) change(() => { line[field] = quantity; });
  return quantity === line[field];
}

export const remove = (line) => change(() => { slip.lines = slip.lines.filter((one) => one !== line); });

/** Puts units of an item on it. */
export async function choose(item, units = 1) {
  if (isTransferOpen()) return addToTransfer(item, units);
  if (!MODES[slip.mode].path) change(() => switchTo("sell"));
  const { condition } = slip;
  const field = slip.mode === "count" && condition === "damaged" ? "damaged" : "quantity";
  const isFull = () => !lineOf(item.sku) && slip.lines.length >= LINES_MAX;
  if (isFull() && slip.mode === "count") {
    send();
    await settled();
    slip.condition = condition;
  }
  const line = lineOf(item.sku) ?? newLine(item);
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

/** What stands for the receipt, before a sale is found by it. */
export function nameReceipt(receipt) {
  Object.assign(slip, { receipt, sale: null, lines: slip.lines.filter((line) => line.quantity > 0) });
}

export function pick(mode) {
  forgetWaiting();
  change(() => {
    switchTo(mode);
    if (mode === "count") askCount();
  });
}

/** Brings a sale back with its lines, of which those come back that are scanned; false when it isn't kept here. */
export async function openSale(name) {
  let sale;
  try {
    sale = (await get(`/v1/sales/${segment(name)}`)).data;
  } catch (failure) {
    if (failure.status === 404) return false;
    throw failure;
  }
  const items = await Promise.all(sale.lines.map(async (line) => await look(line.sku) ?? line));
  const paidBy = sale.payment?.tenders[0]?.label;
  change(() => {
    switchTo("return");
    Object.assign(slip, { sale, receipt: sale.payment?.receipt ?? name, method: methods.includes(paidBy) ? paidBy : "CASH" });
    slip.lines = items.map((item) => ({ ...newLine(item), quantity: Math.min(most(item.sku), lineOf(item.sku)?.quantity ?? 0) }));
  });
  return true;
}
