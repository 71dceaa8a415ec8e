// What waits at the store: orders to hand over, and goods that come from or go to other stores.
import { get, segment } from "./api.js";
import { h } from "./dom.js";
import { formatQuantity, isMeasured, measureOf } from "./measure.js";
import { t } from "./text.js";
import { home } from "./tillask.js";
import { inTurn } from "./tillkeys.js";
import { seeOrders, tellOrders } from "./tillnews.js";
import { openOrder, paymentText } from "./tillorder.js";
import { send } from "./tillsend.js";
import { known, look, titleOf } from "./tillshelf.js";
import { slip } from "./tillstate.js";
import { agent } from "./tillstatus.js";
import { isTransferOpen, openTransfer } from "./tilltransfer.js";

const PAGE = 100;

/** The texts of a transfer's buttons. */
const ACTS = {
  ship: { go: "tillDoShip", scan: "tillScanShipment" },
  arrive: { go: "tillDoArrive", scan: "tillScanArrival" },
};

let cards = { pickups: [], deliveries: [] };
let redraw = () => {};

async function all(path, member) {
  const found = [];
  for (let after = ""; after !== null;) {
    const { data } = await get(`${path}?limit=${PAGE}${after ? `&after=${segment(after)}` : ""}`);
    found.push(...data[member]);
    after = data.nextAfter;
  }
  return found;
}

const filled = (lines) => lines.filter((line) => line.quantity > 0);

function pickUp(found, place) {
  const lines = filled(found.lines.filter((line) => line.location === place).map((line) => (
    { sku: line.sku, quantity: line.requested - line.fulfilled - line.released, requested: line.requested - line.released, price: line.price ?? null, ...measureOf(line) })));
  return {
    act: "handOver", id: found.reservation, title: found.order ?? found.owner.reference, about: "tillOrder", lines,
    recipient: found.recipient, isPaid: found.paid, isDelivery: found.handover === "DELIVERY",
  };
}

/** Returns the lines of a transfer that can still be shipped or received. */
const openLines = (found, act) => found.lines.map((line) => {
  const unshipped = line.requested - line.shipped;
  const expected = act === "ship" ? unshipped : line.inTransit;
  return { sku: line.sku, expected: Math.max(0, expected), limit: act === "ship" ? unshipped : line.inTransit + unshipped, ...measureOf(line) };
}).filter((line) => line.limit > 0);

function delivery(found, place) {
  const [act, title, about] = found.to === place ? ["arrive", found.from, "tillFrom"] : ["ship", found.to, "tillTo"];
  const open = openLines(found, act);
  return { act, id: found.transfer, title, about, open, lines: filled(open.map((line) => ({ ...line, quantity: line.expected }))) };
}

/** Reads a transfer's open lines from the agent. A closed or cancelled transfer has none. */
export async function fetchOpenLines(id, act) {
  const found = (await all("/v1/transfers", "transfers")).find((one) => one.transfer === id);
  return found ? openLines(found, act) : [];
}

/** Asks for both lists. */
export async function askWaiting() {
  const place = agent.status?.location;
  if (!place) return;
  try {
    const [orders, transfers] = await Promise.all([all("/v1/pickups", "pickups"), all("/v1/transfers", "transfers")]);
    const hasLines = (card) => card.lines.length > 0;
    cards = {
      // What nobody has confirmed is no order yet.
      pickups: orders.filter((found) => found.state === "CONFIRMED").map((found) => pickUp(found, place)).filter(hasLines),
      deliveries: transfers.map((found) => delivery(found, place)).filter(hasLines),
    };
    tellOrders(cards.pickups);
    const unseen = Object.values(cards).flat().flatMap((card) => card.lines).map((line) => line.sku).filter((sku) => !known.has(sku));
    await Promise.all([...new Set(unseen)].slice(0, 100).map((sku) => look(sku).catch(() => null)));
    redraw();
  } catch { /* the strip above says that the agent doesn't answer */ }
}

/** How many wait in a list. */
export const waitingCount = (list) => cards[list].length;

/** Makes a card's button, which opens the card and sends it at once if `open` returns true. */
const cardButton = (card, label, kind, open) => h("button", {
  type: "button", class: kind, "data-key": `${label} ${card.id}`, "aria-label": `${t(label)}: ${t(card.about)} ${card.title}`,
  onclick: () => { home(); inTurn(async () => { if (await open()) send(); }); },
}, t(label));

/** A transfer is booked only after a question, whether staff scan its units or accept all of them. */
function transferButtons(card) {
  const open = (isWhole) => async () => { await openTransfer(card, isWhole); return isWhole && isTransferOpen(); };
  return [cardButton(card, ACTS[card.act].scan, "button primary", open(false)), cardButton(card, ACTS[card.act].go, "button", open(true))];
}

/** Only a paid order with nothing to weigh leaves with one click. */
function orderButtons(card) {
  const open = (takesPayment, isWhole) => async () => { await openOrder(card, takesPayment); return isWhole && slip.order?.id === card.id; };
  if (card.isPaid && card.lines.some(isMeasured)) return cardButton(card, "tillWeigh", "button primary", open(false, false));
  return card.isPaid
    ? [cardButton(card, card.isDelivery ? "tillDoShip" : "tillDoHandOver", "button primary", open(false, true)),
      cardButton(card, "tillChooseUnits", "button", open(false, false))]
    : [cardButton(card, "tillTakePayment", "button primary", open(true, false)), cardButton(card, "tillSkipPayment", "button", open(false, false))];
}

function cardView(card) {
  const { recipient } = card;
  const isOrder = card.act === "handOver";
  return h("li", { class: "waiting", "data-id": card.id, "data-act": card.act },
    h("div", { class: "waiting-head" }, h("h3", {}, t(card.about), " ", h("span", { class: "receipt" }, card.title)), " ",
      isOrder && h("p", { class: "payment", "data-paid": card.isPaid }, paymentText(card))),
    recipient && [
      h("p", {}, h("strong", {}, recipient.name), ` · ${recipient.contact}`),
      h("p", {}, t(recipient.address ? "sendTo" : "comesBy", recipient)),
    ],
    h("ul", {}, card.lines.map((line) => h("li", {}, h("b", {}, formatQuantity(line.quantity, line)), `${isMeasured(line) ? "" : " ×"} ${titleOf(line.sku)}`))),
    h("div", { class: "buttons" }, isOrder ? orderButtons(card) : transferButtons(card)));
}

/** A list as it is now, for the place where a slip is else. */
export function drawWaiting(list) {
  if (list === "pickups") seeOrders(cards.pickups);
  return cards[list].length === 0
    ? h("p", { class: "slip-hint" }, t(list === "pickups" ? "tillNoPickups" : "tillNoDeliveries"))
    : h("ul", { class: "waitings" }, cards[list].map(cardView));
}

/** Begins; `draw` is called when there is something new. */
export function startWaiting(draw) { redraw = draw; }
