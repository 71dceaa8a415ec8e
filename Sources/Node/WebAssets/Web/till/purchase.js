// A supplier's delivery against a purchase order. Staff enter it in the draft of transfer.js, as they do a transfer.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { measureOf } from "../shared/measure.js";
import { t } from "../shared/text.js";
import { areMeant, field, question } from "./ask.js";
import { quantified } from "./measure.js";
import { summary } from "./transfer-ask.js";
import { batched } from "./transfer-plan.js";

/** @typedef {import("./transfer.js").OpenLine} OpenLine */
/** @typedef {import("./transfer-plan.js").TransferLine} Line */
/** @typedef {import("./transfer-plan.js").Step} Step */

/**
 * @typedef {object} PurchaseOrder A row of `GET /v1/purchase-orders`.
 * @property {string} order
 * @property {string} supplierName
 * @property {string} expected
 * @property {string} note
 * @property {string[]} invoices
 * @property {{sku: string, invoiced: number, received: number, rejected: number, open: number, receivable: number, unit?: string}[]} lines
 */

/**
 * Returns the lines that can still be received. While an invoice has units that haven't arrived, only those are expected.
 * @param {PurchaseOrder} order
 * @returns {OpenLine[]}
 */
export function receivableLines({ lines }) {
  /** @type {(line: PurchaseOrder["lines"][number]) => number} */
  const due = (line) => Math.min(line.open, Math.max(0, line.invoiced - line.received - line.rejected));
  const isInvoiced = lines.some((line) => due(line) > 0);
  return lines.filter((line) => line.receivable > 0).map((line) => (
    { sku: line.sku, onOrder: line.open, isInvoiced, expected: isInvoiced ? due(line) : line.open, limit: line.receivable, ...measureOf(line) }));
}

/** @type {(line: Line) => number} */
const arrived = (line) => line.quantity + line.damaged;

/**
 * Compares what staff entered with the order and its invoice.
 * @param {Line} line
 * @returns {[string, boolean]} The text, and whether the line has more than the order allows.
 */
export function deliveryNote(line) {
  const { onOrder = 0, isInvoiced, expected, limit } = line;
  const units = arrived(line);
  /** @type {(key: string, count: number) => string} */
  const text = (key, count) => quantified(key, { count }, line);
  const texts = [
    limit > 0 ? text("tillOnOrder", onOrder) : t("tillNotOnOrder"),
    limit > 0 && isInvoiced && text("tillInvoiced", expected),
    units < expected && text("tillMissing", expected - units),
    units > expected && text("tillSurplus", units - expected),
    units > limit && limit > 0 && text("tillAtMost", limit),
  ];
  return [texts.filter(Boolean).join(" · "), units > limit];
}

/**
 * @param {string} id
 * @param {Line[]} lines
 * @param {boolean} closes
 * @returns {Step[]}
 */
function planDelivery(id, lines, closes) {
  // An order closes with its last open unit and then refuses more, so the lines without open units go first.
  const entered = lines.filter((line) => arrived(line) > 0).sort((one, other) => Math.sign(one.onOrder ?? 0) - Math.sign(other.onOrder ?? 0));
  return batched(`/v1/purchase-orders/${segment(id)}/receive`, entered, (batch) => ({
    lines: batch.map(({ sku, quantity, damaged }) => ({ sku, ok: quantity, rejected: damaged })),
    ...(closes && batch.includes(entered.at(-1)) && { closes }),
    ...(batch.some((line) => arrived(line) > line.limit) && { inHand: true }),
  }), ({ quantity, damaged }) => ({ quantity, damaged }));
}

/**
 * Asks whether to book a delivery, and whether the rest of the order will still come.
 * @param {import("./transfer.js").Draft} draft
 * @returns {Promise<Step[] | null>} Null if the answer is no.
 */
export async function askDelivery({ id, title, lines }) {
  const rows = lines.filter((line) => (line.onOrder ?? 0) + arrived(line) > 0).map((line) => ({
    isWarning: arrived(line) !== line.expected || line.damaged > 0,
    content: [h("b", {}, line.title), h("p", {}, quantified("tillDeliveryLine", line, line)), h("p", {}, deliveryNote(line)[0])],
  }));
  const excess = lines.filter((line) => arrived(line) > line.limit);
  const answer = await question(t(excess.length ? "tillAskExcess" : "tillAskArrive", { title }), excess.length ? "tillAcceptExcess" : "tillBookArrival",
    summary(rows),
    excess.length > 0 && h("p", { class: "summary-end" }, t("tillExcessHint")),
    lines.some((line) => arrived(line) < line.onOrder) && field("tillRestOfPurchase", h("select", { name: "rest" },
      h("option", { value: "keep" }, t("tillRestWillCome")), h("option", { value: "close" }, t("tillRestWontCome")))));
  if (!answer || !await areMeant(excess.map((line) => ({ ...line, quantity: arrived(line) - line.limit })))) return null;
  return planDelivery(id, lines, answer.rest === "close");
}
