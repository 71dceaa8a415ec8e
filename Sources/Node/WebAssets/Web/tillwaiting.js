// What waits at the store: orders to hand over, and goods that come from or go to other stores.
import { get, post, segment, uuid } from "./api.js";
import { announce, h } from "./dom.js";
import { number, t } from "./text.js";
import { done, failed, staysUnknown } from "./tillanswer.js";
import { home } from "./tillask.js";
import { LINES_MAX } from "./tillcount.js";
import { inTurn } from "./tillkeys.js";
import { seeOrders, tellOrders } from "./tillnews.js";
import { send } from "./tillsend.js";
import { known, look } from "./tillshelf.js";
import { agent } from "./tillstatus.js";
import { isTransferOpen, openTransfer } from "./tilltransfer.js";

const KEY = "estoque.till.waiting";
const PAGE = 100;

/** Why a card stands in a list, and what is done with it. */
const ACTS = {
  handOver: { path: (id) => `/v1/pickups/${segment(id)}/fulfill`, go: "tillDoHandOver", said: "tillHandedOver" },
  ship: { go: "tillDoShip", scan: "tillScanShipment" },
  arrive: { go: "tillDoArrive", scan: "tillScanArrival" },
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

/** Returns the lines of a transfer that can still be shipped or received. */
const openLines = (found, act) => found.lines.map((line) => {
  const unshipped = line.requested - line.shipped;
  const expected = act === "ship" ? unshipped : line.inTransit;
  return { sku: line.sku, expected: Math.max(0, expected), limit: act === "ship" ? unshipped : line.inTransit + unshipped };
}).filter((line) => line.limit > 0);

function delivery(found, place) {
  const [act, title, about] = found.to === place ? ["arrive", found.from, "tillFrom"] : ["ship", found.to, "tillTo"];
  const open = openLines(found, act);
  return { act, id: found.transfer, title, about, open, lines: filled(open.map(({ sku, expected }) => ({ sku, quantity: expected }))) };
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
    // A card that comes back is about other goods.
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
      const lines = request.lines.slice(0, LINES_MAX).map(({ sku, quantity }) => ({ sku, quantity }));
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

/** A transfer is booked only after a question, whether staff scan its units or accept all of them. */
function transferButtons(card, heading) {
  const button = (label, kind, isWhole) => h("button", {
    type: "button", class: kind, "data-key": `${label} ${card.id}`, "aria-label": `${t(label)}: ${heading}`,
    onclick: () => { home(); inTurn(async () => { await openTransfer(card, isWhole); if (isWhole && isTransferOpen()) send(); }); },
  }, t(label));
  return h("div", { class: "buttons" }, button(ACTS[card.act].scan, "button primary", false), button(ACTS[card.act].go, "button", true));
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
    list === "deliveries" ? transferButtons(card, heading) : h("button", {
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
