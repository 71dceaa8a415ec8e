// What waits at the store: orders to hand over, and goods that come from or go to other stores.
import { get, post, segment, uuid } from "./api.js";
import { announce, h } from "./dom.js";
import { number, t } from "./text.js";
import { done, failed, staysUnknown } from "./tillanswer.js";
import { LINES_MAX } from "./tillcount.js";
import { seeOrders, tellOrders } from "./tillnews.js";
import { known, look } from "./tillshelf.js";
import { agent } from "./tillstatus.js";

const KEY = "estoque.till.waiting";
const PAGE = 100;

/** Why a card stands in a list, and what is done with it. */
const ACTS = {
  handOver: { path: (id) => `/v1/pickups/${segment(id)}/fulfill`, go: "tillDoHandOver", said: "tillHandedOver" },
  ship: { path: (id) => `/v1/transfers/${segment(id)}/ship`, go: "tillDoShip", said: "tillShipped" },
  arrive: { path: (id) => `/v1/transfers/${segment(id)}/arrive`, go: "tillDoArrive", said: "tillArrived" },
};

let cards = { pickups: [], deliveries: [] };
/** Names of requests of which nobody knows what became of them, by act and card. */
let requests = {};
let sending = null;
/** What was said last, of which list. */
let told = null;
let redraw = () => {};

const pending = (act, id) => `${act} ${id}`;

function keep() {
  try { sessionStorage.setItem(KEY, JSON.stringify(requests)); } catch { /* it lasts as long as the page then */ }
}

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
    { sku: line.sku, quantity: line.requested - line.fulfilled - line.released })));
  return { act: "handOver", id: found.reservation, title: found.order ?? found.owner.reference, about: "tillOrder", lines, recipient: found.recipient };
}

function delivery(found, place) {
  if (found.to === place) {
    const lines = filled(found.lines.map((line) => ({ sku: line.sku, quantity: line.inTransit })));
    if (lines.length) return { act: "arrive", id: found.transfer, title: found.from, about: "tillFrom", lines };
  }
  const lines = found.from === place ? filled(found.lines.map((line) => ({ sku: line.sku, quantity: line.requested - line.shipped }))) : [];
  return { act: "ship", id: found.transfer, title: found.to, about: "tillTo", lines };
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
    // A card that comes back is about other goods, such as a transfer's second shipment.
    const listed = new Set(Object.values(cards).flat().map((card) => pending(card.act, card.id)));
    for (const name of Object.keys(requests)) if (!listed.has(name)) delete requests[name];
    keep();
    tellOrders(cards.pickups);
    const unseen = Object.values(cards).flat().flatMap((card) => card.lines).map((line) => line.sku).filter((sku) => !known.has(sku));
    await Promise.all([...new Set(unseen)].slice(0, 100).map((sku) => look(sku).catch(() => null)));
    redraw();
  } catch { /* the strip above says that the agent doesn't answer */ }
}

/** How many wait in a list. */
export const waitingCount = (list) => cards[list].length;

/** `earlier` is the request of which nobody knows what became of it, if there is one. */
async function act(list, card, earlier = requests[pending(card.act, card.id)]) {
  if (sending) return;
  const { path, said } = ACTS[card.act];
  const name = pending(card.act, card.id);
  // The same body under the same name, for as long as nobody knows.
  let request = earlier ?? { key: uuid(), lines: card.lines };
  const booked = [];
  sending = name;
  told = null;
  redraw();
  try {
    // A long card goes in parts: the key names the first of the lines that are left.
    for (; request.lines.length; request = { key: uuid(), lines: request.lines.slice(LINES_MAX) }) {
      requests[name] = request;
      keep();
      const lines = request.lines.slice(0, LINES_MAX).map(({ sku, quantity }) => (card.act === "arrive" ? { sku, ok: quantity } : { sku, quantity }));
      booked.push(...(await post(path(card.id), { lines }, 10000, { "idempotency-key": request.key })).data.lines);
    }
    delete requests[name];
    told = { list, view: () => done(said, { lines: booked }) };
    announce(t(said));
  } catch (failure) {
    const isOpen = staysUnknown(failure, request === earlier);
    if (!isOpen) delete requests[name];
    told = { list, view: () => failed(isOpen ? { isUncertain: true } : failure, () => act(list, card, request)) };
  }
  sending = null;
  keep();
  await askWaiting();
  redraw();
}

function cardView(list, card) {
  const { recipient } = card;
  const { go } = ACTS[recipient?.address ? "ship" : card.act];
  const isSending = sending === pending(card.act, card.id);
  const heading = `${t(card.about)} ${card.title}`;
  return h("li", { class: "waiting", "data-id": card.id, "data-act": card.act },
    h("h3", {}, t(card.about), " ", h("span", { class: "receipt" }, card.title)),
    recipient && [
      h("p", {}, h("strong", {}, recipient.name), ` · ${recipient.contact}`),
      h("p", {}, t(recipient.address ? "sendTo" : "comesBy", recipient)),
    ],
    h("ul", {}, card.lines.map((line) => h("li", {}, h("b", {}, number(line.quantity)), ` × ${known.get(line.sku)?.title || line.sku}`))),
    h("button", {
      type: "button", class: "button primary", "data-key": `act ${card.id}`, disabled: sending !== null,
      "aria-label": `${t(go)}: ${heading}`, onclick: () => act(list, card),
    }, t(isSending ? "tillDoing" : go)));
}

/** A list as it is now, for the place where a slip is else. */
export function drawWaiting(list) {
  if (list === "pickups") seeOrders(cards.pickups);
  return cards[list].length === 0
    ? h("p", { class: "slip-hint" }, t(list === "pickups" ? "tillNoPickups" : "tillNoDeliveries"))
    : h("ul", { class: "waitings" }, cards[list].map((card) => cardView(list, card)));
}

/** What came of the last act in a list; nil: nothing yet. */
export const waitingAnswer = (list) => (told?.list === list && !sending ? told.view() : null);

/** Forgets what was said. */
export function forgetWaiting() { told = null; }

/** Begins; `draw` is called when there is something new. */
export function startWaiting(draw) {
  redraw = draw;
  try { requests = JSON.parse(sessionStorage.getItem(KEY)) ?? {}; } catch { requests = {}; }
}
