// The slip: what is being sold, taken back, counted or received, and what was said about it last.
const KEY = "estoque.till";

export const MODES = {
  sell: { path: "/v1/sales", name: "tillSell", hint: "tillSellHint", go: "tillDoSell", said: "tillSold" },
  return: { path: "/v1/returns", name: "tillReturn", hint: "tillReturnHint", go: "tillDoReturn", said: "tillReturned" },
  count: { path: "/v1/counts", name: "tillCount", hint: "tillCountHint", go: "tillDoHandIn" },
  receive: { path: "/v1/receipts", name: "tillReceive", hint: "tillReceiveHint", go: "tillDoReceive", said: "tillReceived" },
  damage: { path: "/v1/damage", name: "tillDamage", hint: "tillDamageHint", go: "tillDoDamage", said: "tillDamaged" },
  pickups: { name: "tillPickups", waiting: true },
  deliveries: { name: "tillDeliveries", waiting: true },
  day: { name: "tillDay" },
};

/**
 * `request` and `body` are what was sent, until its outcome is known: so long the slip is neither changed nor
 * forgotten, not even when the page is loaded anew. `sale` is what `receipt` names; `last` the SKU that came last.
 */
const fresh = () => ({
  lines: [], last: null, receipt: "", sale: null, reason: "broken", method: "CASH", cash: "", discount: null, request: null, body: null,
  condition: "good", document: "",
});
/**
 * The members of `fresh` are the basket of the open tab, and `parked` has the baskets of the other tabs.
 * `transfer` is the draft of tilltransfer.js.
 */
export const slip = { mode: "sell", parked: {}, transfer: null, ...fresh() };
/** `told` makes what was said last, in the language of the moment. */
export const now = { isSending: false, told: null };

try {
  const kept = JSON.parse(sessionStorage.getItem(KEY));
  if (MODES[kept.mode] && Array.isArray(kept.lines)) Object.assign(slip, kept);
  // A slip that an earlier release stored has no damaged units.
  for (const line of slip.lines) line.damaged ??= 0;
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

export function change(body) {
  if (isLocked()) return;
  body();
  tell(null);
}

export function empty() { Object.assign(slip, fresh()); }

/** Returns the basket of any tab. */
export const basketOf = (mode) => (mode === slip.mode ? slip : slip.parked[mode] ?? fresh());

/** Opens a tab with its own basket, so that a product scanned for one task is never booked by another. */
export function switchTo(mode) {
  if (mode === slip.mode) return;
  slip.parked[slip.mode] = Object.fromEntries(Object.keys(fresh()).map((name) => [name, slip[name]]));
  Object.assign(slip, fresh(), slip.parked[mode], { mode });
  delete slip.parked[mode];
}

/** The line of the sale that something comes back from. */
export const soldLine = (sku) => slip.sale?.lines.find((line) => line.sku === sku);
/** The lines that are sent: that none is there is news only in a count. */
export const filled = () => slip.lines.filter((line) => line.quantity > 0 || slip.mode === "count");
