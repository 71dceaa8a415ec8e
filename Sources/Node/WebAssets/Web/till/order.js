// Handing over an order: all or a part of it, with its payment if it is unpaid. It uses the basket of the Pick-ups tab.
import { post, segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { isMeasured, measureOf } from "../shared/measure.js";
import { money, t, total } from "../shared/text.js";
import { refuse } from "./answer.js";
import { field, question } from "./ask.js";
import { known, lookAll } from "./items.js";
import { lineText, totalText, worthOf } from "./measure.js";
import { bill } from "./money.js";
import { allowance, newLine } from "./slip.js";
import { basketText, change, dueForOrder, empty, filled, LINES_MAX, now, slip, tell, whileLocked } from "./state.js";

/** @typedef {{sku: string, quantity: number, requested: number, price: import("./return.js").Money | null, unit?: string, decimals?: number}} OpenLine */
/** @typedef {import("./return.js").Money} Money */
/**
 * @typedef {object} Card An order's units that wait at this store.
 * @property {string} id
 * @property {string} title
 * @property {boolean} isPaid
 * @property {OpenLine[]} lines
 * @property {Money[] | null} [due] What is due if these are all of the order's open units, and have prices.
 * @property {boolean} [hasAmounts] Whether the order has line totals or a discount, so that unit prices don't say what a line is worth.
 */
/**
 * @typedef {Card & {takesPayment: boolean, isMissing?: boolean, isDelivery?: boolean, quote?: {units: string, due: Money[]}}} Order
 *   The value of `slip.order`; `isMissing` marks a report.
 */

/**
 * Returns a text such as "Unpaid: €76.80".
 * @param {Card} card
 * @returns {string}
 */
export function paymentText({ isPaid, lines, due }) {
  const amount = due ? total(due.map((part) => [part, 1])) : totalText(lines);
  return isPaid ? t("tillPaid") : amount ? t("tillUnpaid", { amount }) : t("tillUnpaidNoPrice");
}

/**
 * Fills the basket with the order's open units. A line without an agreed price gets the shelf price.
 * @param {Card} card
 * @param {boolean} takesPayment
 * @returns {Promise<void>}
 */
export async function openOrder({ id, title, isPaid, lines, hasAmounts }, takesPayment) {
  // One request has at most this many lines. The others stay in the list.
  const first = lines.slice(0, LINES_MAX);
  await lookAll(first.filter((line) => !line.price || isMeasured(line) || !known.has(line.sku)).map((line) => line.sku));
  if (slip.mode !== "pickups") return;
  change(() => {
    empty();
    slip.order = { id, title, isPaid, lines, hasAmounts, takesPayment };
    slip.lines = first.map((line) => ({ ...newLine(line.sku), ...measureOf(line), quantity: line.quantity, ...line.price && { price: line.price } }));
    slip.last = first[0].sku;
  });
}

/**
 * Returns the order's units that the basket leaves behind. A weight that is short within its tolerance leaves none.
 * @returns {OpenLine[]}
 */
export function restOfOrder() {
  const taken = new Map(slip.lines.map((line) => [line.sku, line.quantity]));
  return slip.order.lines.map((line) => ({ ...line, quantity: line.quantity - (taken.get(line.sku) ?? 0) }))
    .filter((line) => line.quantity > (taken.get(line.sku) ? allowance(line) : 0));
}

/**
 * Returns the text above an order's lines, which for weighed goods says what happens to the money.
 * @returns {string}
 */
export function orderGuide() {
  const { isPaid, takesPayment, isMissing, lines } = slip.order;
  if (isMissing) return t("tillMissingGuide");
  if (lines.some(isMeasured)) return t(isPaid ? "tillOrderGuideWeighPaid" : "tillOrderGuideWeigh");
  return t(takesPayment && lines.some((line) => !line.price) ? "tillOrderGuideNoPrice" : "tillOrderGuide");
}

/**
 * Asks the agent what is due for the basket, which unit prices alone don't say.
 * @returns {Promise<void>}
 */
async function quote() {
  const { order } = slip;
  const lines = filled().map(({ sku, quantity, price }) => ({ sku, quantity, price }));
  const { data } = await post(`/v1/pickups/${segment(order.id)}/quote`, { lines }, 10_000);
  if (JSON.stringify(lines) === basketText()) order.quote = { units: basketText(), due: data.amountDue };
}

/** The order and the basket that were last asked about in the background. */
let asked = { order: /** @type {Order | null} */ (null), units: "" };

/**
 * Shows what is due for an order that the customer pays for. It asks once for each state of the basket.
 * @returns {Promise<void>}
 */
export async function askDue() {
  if (!slip.order?.takesPayment || filled().length === 0 || dueForOrder()) return;
  if (asked.order === slip.order && asked.units === basketText()) return;
  asked = { order: slip.order, units: basketText() };
  await quote();
  tell(now.told);
}

/**
 * Makes sure that the till shows what is due before it hands over, and offers to charge for a heavier weight.
 * @returns {Promise<boolean>} Whether the hand-over can go on.
 */
export async function settleDue() {
  const { isPaid, takesPayment, lines } = slip.order;
  if (!takesPayment && !(isPaid && lines.some(isMeasured))) return true;
  const shown = bill()?.due;
  // The hand-over itself reports an agent that doesn't answer, or an order that has changed.
  await whileLocked(() => quote().catch(() => {}));
  const due = dueForOrder();
  if (!due) return true;
  if (isPaid && due.length === 0) change(() => { slip.order.takesPayment = false; });
  else if (isPaid && !takesPayment) {
    const answer = await question(t("tillAskDifference", { amount: total(due.map((part) => [part, 1])) }), "tillApply",
      field("tillDifference", h("select", { name: "difference" },
        h("option", { value: "take" }, t("tillTakeDifference")), h("option", { value: "leave" }, t("tillLeaveDifference")))));
    if (answer?.difference === "take") change(() => { slip.order.takesPayment = true; });
    return answer?.difference === "leave";
  } else if (bill()?.due !== shown && due.length === 0) {
    // The order was paid meanwhile, which the agent explains when it refuses the amount that was shown.
    delete slip.order.quote;
  } else if (bill()?.due !== shown) {
    refuse("tillCheckTotal");
    return false;
  }
  return true;
}

/**
 * Asks before goods leave unpaid, and asks what becomes of the units that stay.
 * @returns {Promise<{releasesRest?: true} | null>} Null if the answer is no.
 */
export async function askHandOver() {
  const { title, isPaid, takesPayment, lines, hasAmounts } = slip.order;
  if (!isPaid && !takesPayment && !await question(t("tillAskUnpaid", { title }), "tillYesReally", h("p", { class: "summary-end" }, t("tillUnpaidHint")))) return null;
  const rest = restOfOrder();
  if (rest.length === 0 || lines.length > LINES_MAX) return {};
  const amount = !hasAmounts && totalText(rest);
  const answer = await question(t("tillAskRest"), "tillDoHandOver",
    h("ul", { class: "summary" }, rest.map((line) => (
      h("li", { class: "row" }, h("span", {}, lineText(line, newLine(line.sku).title)), " ", h("span", {}, money(worthOf(line))))))),
    field("tillRest", h("select", { name: "rest" },
      h("option", { value: "keep" }, t("tillKeepRest")), h("option", { value: "cancel" }, t("tillCancelRest")))),
    isPaid && h("p", { class: "summary-end" }, amount ? t("tillRestIsPaid", { amount }) : t("tillRestIsPaidNoPrice")));
  return answer && (answer.rest === "cancel" ? { releasesRest: true } : {});
}

/**
 * Returns the lines of `POST /v1/pickups/{id}/fulfill`.
 * @returns {object[]}
 */
export const handedOverLines = () => filled().map(({ sku, quantity, price }) => ({ sku, quantity, price: slip.order.takesPayment ? price : undefined }));
