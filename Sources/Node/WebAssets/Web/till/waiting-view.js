// The cards of the orders, transfers and purchase orders that wait at the store.
import { h } from "../shared/dom.js";
import { formatQuantity, isMeasured } from "../shared/measure.js";
import { calendarDay, dateFormat, knownZone, t } from "../shared/text.js";
import { home } from "./ask.js";
import { titleOf } from "./items.js";
import { lineText } from "./measure.js";
import { askMissing } from "./missing.js";
import { seeOrders } from "./news.js";
import { openOrder, paymentText } from "./order.js";
import { inTurn, send } from "./send.js";
import { isTransferOpen, slip } from "./state.js";
import { agent } from "./status.js";
import { storeName } from "./stores.js";
import { openTransfer } from "./transfer.js";
import { cards, foundOrders } from "./waiting.js";

/** @typedef {import("./waiting.js").Card} Card */
/** @typedef {import("./waiting.js").OrderCard} OrderCard */
/** @typedef {import("./waiting.js").TransferCard} TransferCard */
/** @typedef {import("./waiting.js").PurchaseCard} PurchaseCard */

/** The texts of a transfer's buttons. */
const ACTS = {
  ship: { go: "tillDoShip", scan: "tillScanShipment" },
  arrive: { go: "tillDoArrive", scan: "tillScanArrival" },
  deliver: { go: "tillDoArrive", scan: "tillScanArrival" },
};

/**
 * Makes a card's button, which opens the card and sends it at once if `open` returns true.
 * @param {Card} card
 * @param {string} label
 * @param {string} kind
 * @param {() => Promise<boolean>} open
 */
const cardButton = (card, label, kind, open) => h("button", {
  type: "button", class: kind, "data-key": `${label} ${card.id}`, "aria-label": `${t(label)}: ${card.act === "deliver" ? t("tillDeliverTitle", card) : `${t(card.about)} ${card.title}`}`,
  onclick: () => { home(); inTurn(async () => { if (await open()) send(); }); },
}, t(label));

/**
 * A transfer or a delivery is booked only after a question, whether staff scan its units or accept all of them.
 * @param {TransferCard | PurchaseCard} card
 */
function transferButtons(card) {
  const open = (/** @type {boolean} */ isWhole) => async () => { await openTransfer(card, isWhole); return isWhole && isTransferOpen(); };
  return [cardButton(card, ACTS[card.act].scan, "button primary", open(false)), cardButton(card, ACTS[card.act].go, "button", open(true))];
}

/**
 * Only a paid order with nothing to weigh leaves with one click.
 * @param {OrderCard} card
 */
function handOverButtons(card) {
  /** @type {(takesPayment: boolean, isWhole: boolean) => () => Promise<boolean>} */
  const open = (takesPayment, isWhole) => async () => { await openOrder(card, takesPayment); return isWhole && slip.order?.id === card.id; };
  if (card.isPaid && card.lines.some(isMeasured)) return cardButton(card, "tillWeigh", "button primary", open(false, false));
  return card.isPaid
    ? [cardButton(card, card.isDelivery ? "tillDoShip" : "tillDoHandOver", "button primary", open(false, true)),
      cardButton(card, "tillChooseUnits", "button", open(false, false))]
    : [cardButton(card, "tillTakePayment", "button primary", open(true, false)), cardButton(card, "tillSkipPayment", "button", open(false, false))];
}

/** @param {OrderCard} card */
function orderButtons(card) {
  if (card.lines.length === 0) return [];
  return [card.sendTo ? [] : handOverButtons(card), cardButton(card, "tillNotFound", "button", () => askMissing(card))];
}

/**
 * Says why an order can't simply be handed over.
 * @param {OrderCard} card
 */
function orderWarnings({ isAtRisk, missing, sendTo, awaitsGoods }) {
  const products = missing.map((line) => lineText(line, titleOf(line.sku))).join(", ");
  return [
    missing.length > 0 ? t("tillRiskMissing", { products }) : isAtRisk && t("tillRiskShort"),
    sendTo && t("tillSendToStore", { store: storeName(sendTo) }),
    awaitsGoods && t("tillAwaitsGoods"),
  ].filter(Boolean).map((text) => h("p", { class: "caution" }, text));
}

/** @param {PurchaseCard} card */
function purchaseHead(card) {
  const date = calendarDay(new Date(`${card.day}T12:00`));
  return [h("h3", {}, t("tillDeliverTitle", card)), " ", h("p", { class: "muted" }, t(card.open[0].isInvoiced ? "tillInvoicedFor" : "tillExpectedOn", { date })),
    card.note ? [" ", h("p", {}, card.note)] : []].flat();
}

/** @param {Card} card */
function cardView(card) {
  const isOrder = card.act === "handOver";
  const recipient = isOrder && card.recipient;
  return h("li", { class: "waiting", "data-id": card.id, "data-act": card.act },
    h("div", { class: "waiting-head" }, card.act === "deliver" ? purchaseHead(card) : [
      h("h3", {}, t(card.about), " ", h("span", { class: "receipt" }, card.title)), " ",
      isOrder && card.lines.length > 0 && h("p", { class: "payment", "data-paid": card.isPaid }, paymentText(card))]),
    isOrder && h("p", { class: "muted" }, t("tillOrderedAt", {
      time: dateFormat({ dateStyle: "medium", timeStyle: "short", timeZone: knownZone(agent.status?.timeZone) }).format(new Date(card.created)),
    })), " ",
    recipient && [
      h("p", {}, h("strong", {}, recipient.name), ` · ${recipient.contact}`),
      !card.sendTo && h("p", {}, t(recipient.address ? "sendTo" : "comesBy", recipient)),
    ],
    isOrder && orderWarnings(card),
    h("ul", {}, card.lines.map((line) => h("li", {}, h("b", {}, formatQuantity(line.quantity, line)), `${isMeasured(line) ? "" : " ×"} ${titleOf(line.sku)}`)),
      card.act === "deliver" && card.unlisted > 0 && h("li", {}, t("tillMoreProducts", { count: card.unlisted }))),
    h("div", { class: "buttons" }, isOrder ? orderButtons(card) : transferButtons(card)));
}

const requestedView = () => h("div", { class: "requested" }, h("h3", {}, t("tillRequestedList")),
  h("ul", {}, cards.requested.map((card) => (
    h("li", {}, h("b", {}, card.title), `: ${card.lines.map((line) => lineText(line, titleOf(line.sku))).join(", ")}`)))));

/**
 * Returns a tab's list of cards.
 * @param {keyof typeof cards} list
 */
export function drawWaiting(list) {
  if (list === "pickups") seeOrders(cards.pickups);
  const shown = list === "pickups" ? foundOrders() : cards[list];
  const view = shown.length > 0 ? h("ul", { class: "waitings" }, shown.map(cardView))
    : h("p", { class: "slip-hint" }, t(list !== "pickups" ? "tillNoDeliveries" : cards.pickups.length > 0 ? "tillNoOrderFound" : "tillNoPickups"));
  return list === "deliveries" && cards.requested.length > 0 ? h("div", {}, view, requestedView()) : view;
}
