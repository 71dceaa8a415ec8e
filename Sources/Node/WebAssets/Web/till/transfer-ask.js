// The questions that staff answer before a shipment or an arrival is booked.
import { h } from "../shared/dom.js";
import { isMeasured, measureOf, parseQuantity } from "../shared/measure.js";
import { number, t } from "../shared/text.js";
import { areMeant, question } from "./ask.js";
import { inStock, known } from "./items.js";
import { lineText, quantified } from "./measure.js";
import { boundedQuantityInput } from "./quantity.js";
import { shortageText, stockText } from "./stock.js";
import { planArrival, planShipment, splitArrival } from "./transfer-plan.js";

/** @typedef {import("./transfer.js").Draft} Draft */
/** @typedef {import("./transfer-plan.js").Step} Step */
/** @typedef {{lines?: {sku: string, available: number}[], cutOffSince?: string}} Shortage An INSUFFICIENT_STOCK problem. */

/**
 * Lists the lines, with the warnings first so that a long list doesn't hide them.
 * @param {{isWarning: boolean, content: unknown[]}[]} rows
 * @returns {HTMLElement}
 */
export const summary = (rows) => h("ul", { class: "summary" }, [true, false].map((isWarning) => (
  rows.filter((row) => row.isWarning === isWarning).map((row) => h("li", { "data-over": isWarning }, row.content)))));

/**
 * Asks whether to ship. If the stock doesn't cover a line, the question shows the stock and asks if the units are in hand.
 * @param {Draft} draft
 * @param {Shortage} refusal The agent's last refusal, if any.
 * @returns {Promise<Step[] | null>} Null if the answer is no.
 */
export async function askShipment({ id, title, lines }, refusal) {
  const short = new Set();
  const rows = lines.filter((line) => line.quantity > 0).map((line) => {
    const item = known.get(line.sku);
    const refused = refusal.lines?.find((one) => one.sku === line.sku);
    const free = Math.max(0, refused?.available ?? (item ? inStock(item) : 0));
    if (line.quantity > free) short.add(line.sku);
    return {
      isWarning: short.has(line.sku),
      content: [h("b", {}, lineText(line, line.title)),
        item && h("p", {}, stockText(item)),
        short.has(line.sku) && h("p", {}, quantified("tillShipBeyond", { count: line.quantity - free }, line)),
        refused && item && inStock(item) > free && h("p", {}, shortageText(refused, Boolean(refusal.cutOffSince)))],
    };
  });
  const left = lines.map((line) => ({ ...line, quantity: line.expected - line.quantity })).filter((line) => line.quantity > 0);
  // Pieces add up, but kilograms and metres are listed by item.
  const pieces = left.reduce((sum, line) => sum + (isMeasured(line) ? 0 : line.quantity), 0);
  const rest = [...pieces ? [number(pieces)] : [], ...left.filter(isMeasured).map((line) => lineText(line, line.title))].join(" + ");
  const answer = await question(t(short.size ? "tillAskShipShort" : "tillAskShip", { title }), short.size ? "tillShipInHand" : "tillShip",
    summary(rows), rest !== "" && h("p", { class: "summary-end" }, t("tillShipLater", { count: rest })));
  return answer && planShipment(id, lines, short);
}

/**
 * Asks whether to book an arrival, and how many of the missing units are lost.
 * @param {Draft} draft
 * @returns {Promise<Step[] | null>} Null if the answer is no.
 */
export async function askArrival({ id, title, lines }) {
  const shown = lines.filter((line) => line.expected + line.quantity + line.damaged > 0);
  const rows = shown.map((line, index) => {
    const { missing, early: { total: early }, surplus: { total: surplus } } = splitArrival(line);
    return {
      isWarning: missing + early + surplus > 0,
      content: [h("b", {}, line.title), h("p", {}, quantified("tillArrivalLine", line, line)),
        early > 0 && h("p", {}, quantified("tillEarly", { count: early }, line)),
        surplus > 0 && h("p", {}, quantified("tillSurplusBooked", { count: surplus }, line)),
        missing > 0 && h("label", { class: "field lost" }, quantified("tillHowManyLost", { count: missing }, line),
          boundedQuantityInput(`lost${index}`, 0, missing, line))],
    };
  });
  const isShort = shown.some((line) => splitArrival(line).missing > 0);
  const answer = await question(t("tillAskArrive", { title }), "tillBookArrival",
    summary(rows), isShort && h("p", { class: "summary-end" }, t("tillStillToCome")));
  if (!answer || !await areMeant(shown.map((line) => ({ ...measureOf(line), title: line.title, quantity: splitArrival(line).surplus.total })))) return null;
  return planArrival(id, lines, new Map(shown.map((line, index) => [line.sku, parseQuantity(answer[`lost${index}`] ?? "0", line)])));
}
