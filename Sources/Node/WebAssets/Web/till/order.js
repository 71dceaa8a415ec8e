// Handing over an order: all or a part of it, with its payment if it is unpaid. It uses the basket of the Pick-ups tab.
import { h } from "../shared/dom.js";
import { isMeasured, measureOf } from "../shared/measure.js";
import { money, t } from "../shared/text.js";
import { field, question } from "./ask.js";
import { known, lookAll } from "./items.js";
import { lineText, totalText, worthOf } from "./measure.js";
import { allowance, newLine } from "./slip.js";
import { change, empty, filled, LINES_MAX, slip } from "./state.js";

/** @typedef {{sku: string, quantity: number, requested: number, price: import("./return.js").Money | null, unit?: string, decimals?: number}} OpenLine */
/** @typedef {{id: string, title: string, isPaid: boolean, lines: OpenLine[]}} Card An order's units that wait at this store. */
/** @typedef {Card & {takesPayment: boolean, isMissing?: boolean, isDelivery?: boolean}} Order The value of `slip.order`; `isMissing` marks a report. */

/**
 * Returns a text such as "Unpaid: €76.80".
 * @param {Card} card
 * @returns {string}
 */
export function paymentText({ isPaid, lines }) {
  const amount = totalText(lines);
  return isPaid ? t("tillPaid") : amount ? t("tillUnpaid", { amount }) : t("tillUnpaidNoPrice");
}

/**
 * Fills the basket with the order's open units. A line without an agreed price gets the shelf price.
 * @param {Card} card
 * @param {boolean} takesPayment
 * @returns {Promise<void>}
 */
export async function openOrder({ id, title, isPaid, lines }, takesPayment) {
  // One request has at most this many lines. The others stay in the list.
  const first = lines.slice(0, LINES_MAX);
  await lookAll(first.filter((line) => !line.price || isMeasured(line) || !known.has(line.sku)).map((line) => line.sku));
  if (slip.mode !== "pickups") return;
  change(() => {
    empty();
    slip.order = { id, title, isPaid, lines, takesPayment };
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
 * Asks before goods leave unpaid, and asks what becomes of the units that stay.
 * @returns {Promise<{releasesRest?: true} | null>} Null if the answer is no.
 */
export async function askHandOver() {
  const { title, isPaid, takesPayment, lines } = slip.order;
  if (!isPaid && !takesPayment && !await question(t("tillAskUnpaid", { title }), "tillYesReally", h("p", { class: "summary-end" }, t("tillUnpaidHint")))) return null;
  const rest = restOfOrder();
  if (rest.length === 0 || lines.length > LINES_MAX) return {};
  const amount = totalText(rest);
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
