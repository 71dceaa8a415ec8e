// The slip: what is being sold, taken back, counted or received, and what was said about it last.
const KEY = "estoque.till";

/** @type {Record<string, {name: string, path?: string, hint?: string, go?: string, said?: string, waiting?: boolean}>} */
export const MODES = {
  sell: { path: "/v1/sales", name: "tillSell", hint: "tillSellHint", go: "tillDoSell", said: "tillSold" },
  return: { path: "/v1/returns", name: "tillReturn", hint: "tillReturnHint", go: "tillDoReturn", said: "tillReturned" },
  count: { path: "/v1/counts", name: "tillCount", hint: "tillCountHint", go: "tillDoHandIn" },
  list: { name: "tillCountList" },
  receive: { path: "/v1/receipts", name: "tillReceive", hint: "tillReceiveHint", go: "tillDoReceive", said: "tillReceived" },
  damage: { path: "/v1/damage", name: "tillDamage", hint: "tillDamageHint", go: "tillDoDamage", said: "tillDamaged" },
  pickups: { name: "tillPickups", waiting: true, go: "tillDoHandOver", said: "tillHandedOver" },
  deliveries: { name: "tillDeliveries", waiting: true },
  receipts: { name: "tillReceipts" },
  day: { name: "tillDay" },
};

/** @typedef {import("./return.js").Money} Money */
/** @typedef {{label: string, percent?: number, amount?: number}} Discount */
/**
 * @typedef {{sku: string, title: string, price: Money | null, book: number, corrections?: number, quantity: number, damaged: number,
 *   unit?: string, decimals?: number, total?: number, isWeighed?: boolean, cost?: {unitCost: number, currency: string}, discount?: Discount}} Line
 *   `total` is the price that a scale printed.
 */

/**
 * @typedef {object} Basket What staff have entered under one tab.
 * @property {Line[]} lines
 * @property {string | null} last The SKU that was scanned last.
 * @property {string} receipt The number that a return refers to.
 * @property {import("./return.js").Purchase | null} sale What that number found.
 * @property {"LEDGER" | "STORE" | null} unknownTo Who was asked, if the number found nothing.
 * @property {{units: string, refund: Money | null, isTyped: boolean} | null} quote The refund, and the units that it is for.
 * @property {"RESTOCK" | "DAMAGED"} disposition
 * @property {boolean} isExchange Whether the return is sent together with the basket of the Sell tab.
 * @property {import("./order.js").Order | null} order The order that is being handed over.
 * @property {import("./transfer.js").Draft | null} transfer The transfer or the purchase order that staff are scanning.
 * @property {string} document
 * @property {string} reason
 * @property {string} condition
 * @property {string} method The method of the payment, or of what `parts` leave.
 * @property {{label: string, amount: number}[]} parts
 * @property {boolean} refundsAsPaid Whether a refund is divided among the methods as the sale's payment was.
 * @property {string} cash
 * @property {Discount | null} discount
 * @property {string | null} request The idempotency key. It locks the till until the outcome is known, also after a reload.
 * @property {Record<string, any> | null} body The body that was sent under that key.
 */

/** @returns {Basket} */
const fresh = () => ({
  lines: [], last: null, receipt: "", sale: null, reason: "broken", method: "CASH", cash: "", discount: null, request: null, body: null,
  condition: "good", document: "", unknownTo: null, quote: null, disposition: "RESTOCK", isExchange: false, order: null, transfer: null,
  parts: [], refundsAsPaid: false,
});
/** The members of `fresh` are the basket of the open tab, and `parked` has the baskets of the other tabs. */
export const slip = { mode: "sell", parked: /** @type {Record<string, Basket>} */ ({}), ...fresh() };
/** `told` makes what was said last, in the language of the moment. */
export const now = { isSending: false, told: null };

try {
  const kept = JSON.parse(sessionStorage.getItem(KEY));
  if (MODES[kept.mode] && Array.isArray(kept.lines)) Object.assign(slip, kept);
} catch { /* a new one then */ }

let draw = () => {};
export function onChange(listener) { draw = listener; }

/** Keeps and shows the slip as it is, with these words under it. */
export function tell(told) {
  now.told = told;
  try { sessionStorage.setItem(KEY, JSON.stringify(slip)); } catch { /* it lasts as long as the page then */ }
  draw();
}

export const isLocked = () => now.isSending || slip.request !== null || slip.transfer?.steps.length > 0;

/** The id under which the browser keeps the slip's requests while their outcome is unknown. */
export const unsettledID = () => slip.request ?? slip.transfer?.steps.at(-1)?.key;

export function change(body) {
  if (isLocked()) return;
  body();
  tell(null);
}

export function empty() { Object.assign(slip, fresh()); }

/** Returns the basket of any tab. */
export const basketOf = (mode) => (mode === slip.mode ? slip : slip.parked[mode] ?? fresh());

/** Whether closing the page would lose products that were scanned and not sent. The browser keeps a sent request elsewhere. */
export const hasUnsentLines = () => Object.keys(MODES).map(basketOf).some((basket) => basket.lines.length > 0 && !basket.request);

/** Opens a tab with its own basket, so that a product scanned for one task is never booked by another. */
export function switchTo(mode) {
  if (mode === slip.mode) return;
  slip.parked[slip.mode] = Object.fromEntries(Object.keys(fresh()).map((name) => [name, slip[name]]));
  Object.assign(slip, fresh(), slip.parked[mode], { mode });
  delete slip.parked[mode];
  // The return may be edited now, so its refund has to be settled again.
  slip.isExchange = false;
}

/** Whether the open tab shows a basket, and not a list or the daily totals. */
export const hasBasket = () => Boolean(MODES[slip.mode].path || slip.order);
/** Whether the customer pays for the open basket. */
export const isPaying = () => slip.mode === "sell" || Boolean(slip.order?.takesPayment);

/** The line of the sale that something comes back from. */
export const soldLine = (sku) => slip.sale?.lines.find((line) => line.sku === sku);
/** The lines that are sent: that none is there is news only in a count. */
export const filled = () => slip.lines.filter((line) => line.quantity > 0 || slip.mode === "count");

/** The most lines that one request may have. */
export const LINES_MAX = 200;

export const isTransferOpen = () => slip.transfer !== null;

/**
 * @param {Basket} basket
 * @returns {{sku: string, quantity: number}[]}
 */
export const returnedLines = (basket) => basket.lines.filter((line) => line.quantity > 0).map(({ sku, quantity }) => ({ sku, quantity }));

/**
 * Returns the refund for exactly the units in the basket, or null if it isn't known.
 * @param {Basket} basket
 * @returns {Money | null}
 */
export const refundOf = (basket) => (basket.quote?.units === JSON.stringify(returnedLines(basket)) ? basket.quote.refund : null);

/** The basket's units and prices as one text, by which a quote is matched with them. */
export const basketText = () => JSON.stringify(filled().map(({ sku, quantity, price }) => ({ sku, quantity, price })));

/**
 * Returns what is due if exactly the basket's units of the open order are handed over, or null if that isn't known.
 * @returns {Money[] | null}
 */
export const dueForOrder = () => (slip.order?.quote?.units === basketText() ? slip.order.quote.due : null);

/**
 * Returns the return that the open sale is an exchange for, or null.
 * @returns {Basket | null}
 */
export const exchanged = () => (slip.mode === "sell" && basketOf("return").isExchange ? basketOf("return") : null);

/**
 * Locks the till while it waits for the agent, so that the basket stays as it was asked about.
 * @template T
 * @param {() => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function whileLocked(work) {
  now.isSending = true;
  tell(null);
  try {
    return await work();
  } finally {
    now.isSending = false;
    tell(null);
  }
}
