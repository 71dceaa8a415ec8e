// Returns: finding the sale or order, asking the agent for the refund, and asking staff where the till can't check.
import { get, post, segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { complain, failed, refuse } from "./answer.js";
import { field, question } from "./ask.js";
import { SHORT_NUMBER } from "./bars.js";
import { lookAll } from "./items.js";
import { totalText } from "./measure.js";
import { amountOf, takenBy } from "./money.js";
import { amountField } from "./money-ask.js";
import { beep } from "./scanner.js";
import { newLine } from "./slip.js";
import { change, now, refundOf, returnedLines, slip, switchTo, tell, whileLocked } from "./state.js";

/** @typedef {{amount: number, currency: string}} Money */
/** @typedef {{sku: string, quantity: number, returned: number, price: Money | null}} SoldLine */
/** @typedef {import("./state.js").Basket} Basket */

/**
 * @typedef {object} Purchase A sale or an order, as `GET /v1/sales/{number}` gives it.
 * @property {string | null} sale
 * @property {string | null} reservation
 * @property {string | null} order
 * @property {string | null} location
 * @property {string | null} time
 * @property {number} [epoch] Only this store's own receipts have one.
 * @property {boolean} checked Whether the ledger answered.
 * @property {SoldLine[]} lines
 * @property {{receipt: string, tenders: {label: string, amount: number}[], change: number, discounts: {label: string, amount: number, sku?: string}[]}} [payment]
 * @property {Money | null} paid
 * @property {Money | null} refunded
 */

/** The agent waits up to four seconds for the ledger before it answers by itself. */
const TIMEOUT = 10_000;

/**
 * Returns the purchase, or who doesn't know the number: the ledger, or only the store if it is offline.
 * @param {string} number
 * @returns {Promise<{sale: Purchase | null, unknownTo: "LEDGER" | "STORE" | null}>} Both are null for text that can't be a number.
 */
export async function findSale(number) {
  try {
    return { sale: (await get(`/v1/sales/${segment(number)}`, TIMEOUT)).data, unknownTo: null };
  } catch (failure) {
    if (failure.status !== 404) throw failure;
    if (failure.problem.checked === "LEDGER" && /^w\d[-\w]*$/.test(number)) return findSale(number.toUpperCase());
    return { sale: null, unknownTo: failure.problem.checked ?? null };
  }
}

/**
 * Adds up the lines of each product, because an order can have it from several locations.
 * @param {SoldLine[]} lines
 * @returns {SoldLine[]}
 */
function byProduct(lines) {
  const merged = new Map();
  for (const line of lines) {
    const { quantity = 0, returned = 0 } = merged.get(line.sku) ?? {};
    merged.set(line.sku, { ...line, quantity: line.quantity + quantity, returned: line.returned + returned });
  }
  return [...merged.values()];
}

/**
 * Replaces the number of the return, and forgets what the previous number found.
 * @param {string} receipt
 * @returns {void}
 */
export function nameReceipt(receipt) {
  // A scan passes through the field, and leaves it as it was.
  if (receipt === slip.receipt) return;
  Object.assign(slip, { receipt, sale: null, unknownTo: null, quote: null, parts: [], lines: slip.lines.filter((line) => line.quantity > 0) });
}

/**
 * Opens the Return tab with the lines of a sale or an order, or with a note that the number is unknown.
 * @param {string} number
 * @returns {Promise<void>}
 */
export async function openSale(number) {
  const { sale, unknownTo } = await findSale(number);
  // Without the store's name, the ledger could never match the return to its sale.
  if (!sale && (!unknownTo || SHORT_NUMBER.test(number))) return refuse("tillNoReceipt");
  if (!sale) beep();
  const sold = byProduct(sale?.lines ?? []);
  await lookAll(sold.map((line) => line.sku));
  change(() => {
    switchTo("return");
    const isAnother = slip.sale && (slip.sale.sale !== sale?.sale || slip.sale.reservation !== sale?.reservation);
    if (isAnother) slip.disposition = "RESTOCK";
    // Products that were scanned before the receipt stay, also if the receipt lacks them, so that staff see the mismatch.
    const scanned = isAnother ? [] : slip.lines.filter((line) => line.quantity > 0);
    const others = sold.filter(({ sku }) => !scanned.some((line) => line.sku === sku)).map(({ sku }) => newLine(sku));
    const paidBy = takenBy(sale?.payment).at(-1)?.label;
    Object.assign(slip, {
      sale: sale && { ...sale, lines: sold }, unknownTo, quote: null, lines: [...scanned, ...others],
      receipt: sale?.order ?? sale?.payment?.receipt ?? number,
    });
    if (sale) Object.assign(slip, { method: paidBy ?? (sale.reservation ? "OTHER" : "CASH"), parts: [], refundsAsPaid: true });
  });
}

/**
 * Returns the body of `POST /v1/returns`, without its payment.
 * @param {Basket} basket
 * @returns {object}
 */
export function returnBody(basket) {
  const { sale, receipt, disposition } = basket;
  const origin = sale?.reservation ? { reservation: sale.reservation } : { sale: sale?.sale ?? receipt.trim() };
  return { ...origin, lines: returnedLines(basket), disposition };
}

/** @type {{sale: Purchase, units: string, reply: Promise<void>} | null} */
let lastQuery = null;

/**
 * Asks the agent what the basket's units are refunded with. It asks once for each state of the basket.
 * @returns {Promise<void>}
 */
export async function askRefund() {
  const { sale } = slip;
  const lines = returnedLines(slip);
  const units = JSON.stringify(lines);
  if (!sale || lines.length === 0 || slip.quote?.units === units) return;
  if (lastQuery?.sale !== sale || lastQuery.units !== units) {
    const reply = post("/v1/refunds:quote", { sale: sale.reservation ?? sale.sale, lines }, TIMEOUT).then(({ data }) => {
      if (lastQuery?.reply !== reply) return;
      lastQuery = null;
      if (slip.sale !== sale) return;
      slip.quote = { units, refund: data.refund, isTyped: false };
      tell(now.told);
    });
    lastQuery = { sale, units, reply };
  }
  await lastQuery.reply;
}

/**
 * Asks staff whether to accept a return whose refund the till can't work out, and how much they pay out.
 * @param {string} explanation The key of the text that says why.
 * @returns {Promise<boolean>}
 */
async function askStaff(explanation) {
  const lines = slip.lines.filter((line) => line.quantity > 0);
  const currency = lines.find((line) => line.price)?.price.currency;
  const amount = totalText(lines);
  const answer = await question(t(slip.sale ? "tillAskRefund" : "tillAskUnchecked"), "tillYesReally",
    h("p", { class: "summary-end" }, t(explanation)),
    currency && field("tillRefundAmount",
      amountField((/** @type {string} */ text) => amountOf(text, currency) >= 0, { required: true, inputmode: "decimal" })),
    amount && h("p", { class: "summary-end muted" }, t("tillShelfWorth", { amount })));
  if (!answer) return false;
  const refund = currency ? { amount: amountOf(answer.amount, currency), currency } : null;
  change(() => { slip.quote = { units: JSON.stringify(returnedLines(slip)), refund, isTyped: true }; });
  return true;
}

/**
 * Settles the refund of the open return, with the agent or else with staff.
 * @returns {Promise<boolean>} Whether the return can be sent.
 */
export async function settleRefund() {
  try {
    if (slip.sale) {
      if (slip.quote?.isTyped) slip.quote = null;
      // A query in the background may have failed for a reason that has passed.
      await whileLocked(() => askRefund().catch(() => { lastQuery = null; return askRefund(); }));
      return refundOf(slip) !== null || await askStaff("tillNoRecordedPrice");
    }
    // The store may have come online since the number was entered.
    const number = slip.receipt.trim();
    const { sale, unknownTo } = await whileLocked(() => findSale(number));
    if (!sale && unknownTo && !SHORT_NUMBER.test(number)) return await askStaff(`tillUnknownTo_${unknownTo}`);
    await openSale(number);
  } catch (failure) {
    if (failure.problem?.checked === "STORE") return askStaff("tillWentOffline");
    if (failure.reason !== "EXCEEDS_SOLD_QUANTITY") complain(failure);
    else {
      await openSale(slip.receipt).catch(() => {});
      beep();
      tell(() => failed(failure));
    }
  }
  return false;
}

/**
 * Continues the return as a sale, from whose total the refund is deducted.
 * @returns {Promise<void>}
 */
export async function startExchange() {
  if (!await settleRefund()) return;
  if (!refundOf(slip)) return refuse("tillNoExchange");
  change(() => {
    slip.isExchange = true;
    switchTo("sell");
  });
}
