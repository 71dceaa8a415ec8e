// "Not found": staff report the units of an order that they can't find. The report uses the basket of the Pick-ups tab.
import { h } from "../shared/dom.js";
import { measureOf, parseQuantity, quantityText } from "../shared/measure.js";
import { t } from "../shared/text.js";
import { refuse } from "./answer.js";
import { question } from "./ask.js";
import { titleOf } from "./items.js";
import { lineText, quantified } from "./measure.js";
import { boundedQuantityInput } from "./quantity.js";
import { newLine } from "./slip.js";
import { change, empty, LINES_MAX, slip } from "./state.js";
import { isOffline } from "./stock.js";

/** @typedef {import("./waiting.js").OrderCard} OrderCard */

/** @type {(order: {isDelivery?: boolean}) => string} */
const nextStep = ({ isDelivery }) => t(isDelivery ? "tillMissingDelivery" : "tillMissingPickUp");

/**
 * Asks which units are missing, and fills the basket with them.
 * @param {OrderCard} card
 * @returns {Promise<boolean>} Whether there is a report to send.
 */
export async function askMissing({ id, title, isPaid, isDelivery, lines }) {
  const fields = lines.map((line, index) => {
    const input = boundedQuantityInput(`missing${index}`, 0, line.quantity, line);
    if (lines.length === 1) input.value = quantityText(line.quantity, line);
    return h("label", { class: "field" }, quantified("tillHowManyMissing", { title: titleOf(line.sku), count: line.quantity }, line), input);
  });
  const answer = await question(t("tillAskMissing", { title }), "tillDoReportMissing",
    h("ul", { class: "summary" }, fields.map((field) => h("li", {}, field))),
    h("p", { class: "summary-end" }, `${t("tillMissingOffSale")} ${nextStep({ isDelivery })}`));
  if (!answer || slip.mode !== "pickups") return false;
  const missing = lines.map((line, index) => ({ ...newLine(line.sku), ...measureOf(line), quantity: parseQuantity(answer[`missing${index}`], line) }))
    .filter((line) => line.quantity > 0);
  if (missing.length === 0 || missing.length > LINES_MAX) {
    refuse("tillMissingCount", { count: LINES_MAX });
    return false;
  }
  change(() => {
    empty();
    slip.order = { id, title, isPaid, lines, takesPayment: false, isMissing: true, isDelivery };
    slip.lines = missing;
  });
  return slip.order?.id === id;
}

/**
 * Says what was reported, and what happens next.
 * @param {import("./order.js").Order} order
 * @param {{lines: {sku: string, quantity: number}[]}} receipt
 * @returns {HTMLElement}
 */
export const reportedView = (order, { lines }) => h("div", { class: "told", "data-kind": "done", tabindex: 0 },
  h("h3", {}, t("tillReportedMissing")),
  h("ul", {}, lines.map((line) => h("li", {}, lineText(line, titleOf(line.sku))))),
  h("p", {}, `${t("tillMissingOffSale")} ${nextStep(order)}`),
  isOffline() && h("p", {}, t("tillMissingOffline")));
