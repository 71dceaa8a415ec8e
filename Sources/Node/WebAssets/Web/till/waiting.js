// What waits at the store: orders to hand over, goods that come from or go to other stores, and purchase orders.
import { get, segment } from "../shared/api.js";
import { linePrice, measureOf } from "../shared/measure.js";
import { known, look, lookAll } from "./items.js";
import { tellOrders } from "./news.js";
import { receivableLines } from "./purchase.js";
import { slip } from "./state.js";
import { agent } from "./status.js";
import { askStores, knowsStores, storeName } from "./stores.js";

/** @typedef {import("./transfer.js").OpenLine} OpenLine */
/** @typedef {import("./transfer.js").Draft["act"]} Act */
/** @typedef {Record<string, any>} Row A row of one of the agent's lists. */
/** @typedef {{sku: string, quantity: number, unit?: string, decimals?: number}} Line */
/**
 * @typedef {import("./order.js").Card & {act: "handOver", about: string, created: string, recipient?: Row, isDelivery: boolean, isAtRisk: boolean,
 *   missing: Line[], sendTo?: string, awaitsGoods: boolean}} OrderCard `sendTo` is another store, at which the customer collects the goods.
 */
/** @typedef {{act: "ship" | "arrive", id: string, title: string, about: string, open: OpenLine[], lines: Line[]}} TransferCard */
/** @typedef {{act: "deliver", id: string, title: string, open: OpenLine[], lines: Line[], invoices: string[], day: string, note: string, unlisted: number}} PurchaseCard */
/** @typedef {OrderCard | TransferCard | PurchaseCard} Card */

const PAGE = 100;
/** The number of lines that a purchase order's card lists. An order can have a thousand. */
const PREVIEW = 5;

/** @type {{pickups: OrderCard[], deliveries: TransferCard[], receive: PurchaseCard[], requested: TransferCard[]}} The cards of each tab, and the transfers that have yet to be shipped here. */
export let cards = { pickups: [], deliveries: [], receive: [], requested: [] };
let redraw = () => {};
/** @type {{text: string, ids: Set<string> | null}} What staff search for, and the orders that match it. Null shows all. */
const search = { text: "", ids: null };

/**
 * @param {string} path
 * @param {string} member
 * @param {string} [text] What to search for.
 * @returns {Promise<any[]>}
 */
async function all(path, member, text) {
  const found = [];
  for (let after = ""; after !== null;) {
    const { data } = await get(`${path}?limit=${PAGE}${text ? `&q=${encodeURIComponent(text)}` : ""}${after ? `&after=${segment(after)}` : ""}`);
    found.push(...data[member]);
    after = data.nextAfter;
  }
  return found;
}

/** @type {<One extends Line>(lines: One[]) => One[]} */
const filled = (lines) => lines.filter((line) => line.quantity > 0);

/**
 * @param {Row & {lines: Row[]}} found
 * @param {string} place
 * @returns {OrderCard}
 */
function pickUp(found, place) {
  const here = found.lines.filter((line) => line.location === place);
  const lines = filled(here.map((line) => ({
    sku: line.sku, quantity: line.requested - line.fulfilled - line.released - (line.waiting ?? 0), requested: line.requested - line.released,
    price: line.price ?? null, ...measureOf(line),
  })));
  const isAllHere = found.lines.every((line) => line.price && !line.waiting && (line.location === place || line.requested === line.fulfilled + line.released));
  const hasTotals = found.lines.some((line) => line.total && line.total.amount !== linePrice(line.price, line.requested - line.released, line).amount);
  const collectedAt = found.routing?.pickUp;
  return {
    act: "handOver", id: found.reservation, title: found.order ?? found.owner.reference, about: "tillOrder", created: found.created, lines,
    isPaid: found.paid && !found.amountDue?.length, due: isAllHere ? found.amountDue : null, hasAmounts: hasTotals || Boolean(found.discount),
    recipient: found.recipient, isDelivery: found.handover === "DELIVERY", isAtRisk: Boolean(found.atRisk),
    missing: filled(here.map((line) => ({ sku: line.sku, quantity: line.waiting ?? 0, ...measureOf(line) }))),
    sendTo: collectedAt === place ? undefined : collectedAt, awaitsGoods: collectedAt === place,
  };
}

/** Asks the agent which orders match the search. An answer to an earlier text is dropped. */
async function askMatches() {
  const { text } = search;
  const found = text ? await all("/v1/pickups", "pickups", text) : null;
  if (text === search.text) search.ids = found && new Set(found.map((one) => one.reservation));
}

/**
 * Shows only the orders with this number, name or contact, or all of them if the text is empty.
 * @param {string} text
 */
export function findOrders(text) {
  search.text = text.trim();
  askMatches().then(redraw, () => { /* the strip above says that the agent doesn't answer */ });
}

/** @returns {OrderCard[]} */
export const foundOrders = () => cards.pickups.filter((card) => search.ids?.has(card.id) ?? true);

/**
 * Returns the lines of a transfer that can still be shipped or received.
 * @param {{lines: Row[]}} found
 * @param {Act} act
 * @returns {OpenLine[]}
 */
const openLines = (found, act) => found.lines.map((line) => {
  const unshipped = line.requested - line.shipped;
  const expected = act === "ship" ? unshipped : line.inTransit;
  return { sku: line.sku, expected: Math.max(0, expected), limit: act === "ship" ? unshipped : line.inTransit + unshipped, ...measureOf(line) };
}).filter((line) => line.limit > 0);

/** @type {(open: OpenLine[]) => Line[]} */
const expectedLines = (open) => filled(open.map((line) => ({ ...line, quantity: line.expected })));

/**
 * @param {Row & {lines: Row[]}} found
 * @param {string} place
 * @returns {TransferCard}
 */
function delivery(found, place) {
  /** @type {[TransferCard["act"], string, string]} */
  const [act, title, about] = found.to === place ? ["arrive", storeName(found.from), "tillFrom"] : ["ship", storeName(found.to), "tillTo"];
  const open = openLines(found, act);
  return { act, id: found.transfer, title, about, open, lines: expectedLines(open) };
}

/**
 * @param {Row & {lines: Row[]}} found
 * @param {string} place
 * @returns {TransferCard}
 */
const requested = (found, place) => ({ ...delivery(found, place), lines: expectedLines(openLines(found, "ship")) });

/**
 * @param {import("./purchase.js").PurchaseOrder} found
 * @returns {PurchaseCard}
 */
function purchase(found) {
  const open = receivableLines(found);
  const lines = expectedLines(open);
  return {
    act: "deliver", id: found.order, title: found.supplierName, open, invoices: found.invoices, day: found.expected, note: found.note,
    lines: lines.slice(0, PREVIEW), unlisted: Math.max(0, lines.length - PREVIEW),
  };
}

const allPurchaseOrders = () => all("/v1/purchase-orders", "purchaseOrders");

/**
 * Reads the open lines of a transfer or a purchase order from the agent. A closed or cancelled one has none.
 * @param {string} id
 * @param {Act} act
 * @returns {Promise<OpenLine[]>}
 */
export async function fetchOpenLines(id, act) {
  if (act === "deliver") {
    const open = (await allPurchaseOrders()).filter((one) => one.order === id).flatMap(receivableLines);
    await lookAll(open.map((line) => line.sku).filter((sku) => !known.has(sku)));
    return open;
  }
  const found = (await all("/v1/transfers", "transfers")).find((one) => one.transfer === id);
  return found ? openLines(found, act) : [];
}

/** Asks for the lists. Purchase orders can be long, so a till that is selling doesn't read them after each sale. */
export async function askWaiting(needsPurchases = slip.mode === "receive") {
  const place = agent.status?.location;
  if (!place) return;
  try {
    const [orders, transfers, purchases] = await Promise.all([
      all("/v1/pickups", "pickups"), all("/v1/transfers", "transfers"), needsPurchases ? allPurchaseOrders() : null, askMatches()]);
    // A store may have opened since the till learned the names. The lists don't wait for head office.
    const others = [...transfers.flatMap(({ from, to }) => [from, to]), ...orders.flatMap(({ routing }) => routing?.pickUp ?? [])];
    if (!knowsStores(others)) askStores().then(() => knowsStores(others) && askWaiting());
    /** @type {(card: Card) => Line[]} */
    const linesOf = (card) => (card.act === "handOver" ? [...card.lines, ...card.missing] : card.lines);
    /** @type {(card: Card) => boolean} */
    const hasLines = (card) => linesOf(card).length > 0;
    cards = {
      // What nobody has confirmed is no order yet.
      pickups: orders.filter((found) => found.state === "CONFIRMED").map((found) => pickUp(found, place)).filter(hasLines)
        .sort((one, other) => Date.parse(one.created) - Date.parse(other.created)),
      deliveries: transfers.map((found) => delivery(found, place)).filter(hasLines),
      requested: transfers.filter(({ to }) => to === place).map((found) => requested(found, place)).filter(hasLines),
      receive: purchases?.map(purchase) ?? cards.receive,
    };
    tellOrders(cards.pickups);
    const unseen = Object.values(cards).flat().flatMap((card) => linesOf(card).map((line) => line.sku)).filter((sku) => !known.has(sku));
    await Promise.all([...new Set(unseen)].slice(0, 100).map((sku) => look(sku).catch(() => null)));
    redraw();
  } catch { /* the strip above says that the agent doesn't answer */ }
}

/**
 * Returns the number of cards in a tab.
 * @param {keyof typeof cards} list
 */
export const waitingCount = (list) => cards[list].length;

/** @param {() => void} draw Is called when there is something new. */
export function startWaiting(draw) { redraw = draw; }
