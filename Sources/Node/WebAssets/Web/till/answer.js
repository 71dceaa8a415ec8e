// What came of it, in words that a customer may read too.
import { Failure } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { named, t } from "../shared/text.js";
import { home } from "./ask.js";
import { titleOf } from "./items.js";
import { quantified } from "./measure.js";
import { paidRows, printReceipt } from "./paper.js";
import { beep } from "./scanner.js";
import { isLocked, slip, tell } from "./state.js";
import { shelfNote, shortageText } from "./stock.js";

/** Whether nobody knows what became of a request: the agent says of these that it did nothing. */
const isUnknown = (failure) => failure.isUncertain
  && !["STORE_FROZEN", "NOT_READY", "OUTBOX_FULL", "DISK_FULL", "OVERLOADED"].includes(failure.reason);

/** The same for a request that `wasUnknown` already: that the agent does nothing now doesn't say what it did before. */
export const staysUnknown = (failure, wasUnknown) => isUnknown(failure)
  || (wasUnknown && (failure.isUncertain || [401, 403].includes(failure.status)));

/** The refusals of a sale that `inHand` overrides. */
export const OVERRIDABLE = ["INSUFFICIENT_STOCK", "ITEM_ARCHIVED", "LOCATION_CLOSED"];

/** Says that another page has taken over a request that wasn't recorded from this one. */
export const takenOverView = () => h("div", { class: "told", "data-kind": "unknown", role: "alert" },
  h("h3", {}, t("tillTakenOver")), h("p", {}, t("tillTakenOverHint")));

/** The reasons that have the same text as a status or a hint of the till. */
const SHARED_TEXTS = new Map(Object.entries({
  UNREACHABLE: "tillGone", UNAUTHENTICATED: "tillUnknownPerson", ROLE: "tillWrongPerson", STORE_SCOPE: "tillWrongPerson",
  NOT_READY: "tillNotReady", OUTBOX_FULL: "tillFull", DISK_FULL: "tillDiskFull", SALE_NOT_FOUND: "tillNoReceipt",
  TRANSFER_NOT_FOUND: "tillTransferGone", TRANSFER_CLOSED: "tillTransferGone",
  PURCHASE_ORDER_NOT_FOUND: "tillPurchaseGone", PURCHASE_ORDER_STATE: "tillPurchaseGone", EXCEEDS_ORDERED: "tillPurchaseChanged",
}));

/** Returns what went wrong and what to do, in the reader's language. The agent's own message is English, and is never shown. */
export function failureText({ reason, problem }) {
  if (problem?.state && reason === "STORE_FROZEN") return t("tillFrozen", { reason: named(problem.state, "STORE_FROZEN") });
  return named(SHARED_TEXTS.get(reason) ?? `tillWhy_${reason}`, "tillWhyOther");
}

export const caution = (key) => h("p", { class: "caution" }, t(key));

/** The one thing that an answer offers to do. */
export const offer = (name, act) => h("button", {
  type: "button", class: "button offer", "aria-keyshortcuts": "F9", onclick: () => { home(); act(); },
}, t(name));

/** Says and sounds why nothing came of it. With a `measure` among the values, the numbers are quantities in its unit. */
export function refuse(key, values = {}, more = null) {
  beep();
  // That nobody knows what became of a sale is more important.
  if (!isLocked()) tell(() => h("div", { class: "told", "data-kind": "refused", role: "alert" }, h("h3", {}, quantified(key, values, values.measure)), more?.()));
}

export function complain(failure) {
  if (!(failure instanceof Failure)) console.error(failure);
  refuse(failure.status === 0 ? "tillGone" : "tillRefused", {}, () => failure.status !== 0 && h("p", {}, failureText(failure)));
}

/** Done, under a heading: what was paid, the receipt's number, and what is on the shelf now. */
export function done(said, receipt) {
  const { payment } = receipt;
  const returned = receipt.return ?? receipt;
  // A product that is exchanged for the same one is on both sides, and the sale has its latest stock.
  const lines = [...new Map([...returned.lines, ...receipt.lines].map((line) => [line.sku, line])).values()];
  const name = payment?.receipt ?? receipt.sale;
  const item = (key, line, count, note) => h("li", {}, quantified(key, { title: line.title ?? titleOf(line.sku), count }, line), note);
  return h("div", { class: "told", "data-kind": "done", tabindex: 0 },
    h("div", { class: "row" }, h("h3", {}, t(said)), payment && offer("tillPrint", () => printReceipt(receipt))),
    payment && paidRows(receipt),
    returned.checked === false && caution(`tillUnchecked_${returned.unchecked === "NOT_FOUND" ? "LEDGER" : "STORE"}`),
    receipt.disposition === "DAMAGED" && h("p", {}, t("tillReturnedDamaged")),
    receipt.releasesRest && h("p", {}, t("tillRestCancelled")),
    name ? h("p", {}, `${t("tillReceiptIs")} `, h("span", { class: "receipt" }, name)) : null,
    receipt.document && h("p", {}, `${t("tillDocumentIs")} `, h("span", { class: "receipt" }, receipt.document)),
    h("ul", {},
      lines.filter((line) => line.overdrawn > 0).map((line) => item("tillOverdrawn", line, line.overdrawn)),
      lines.map((line) => item("tillNowOnShelf", line, line.onHand, shelfNote(line)))));
}

function shortLine(failure, line) {
  const values = { title: titleOf(line.sku), count: line.available, asked: line.requested };
  if (failure.reason !== "INSUFFICIENT_STOCK") return quantified(failure.reason === "EXCEEDS_SOLD_QUANTITY" ? "tillExceeds" : "tillExceedsOpen", values, line);
  const wasOffline = Boolean(failure.problem.cutOffSince);
  const key = slip.mode === "deliveries" ? "tillShortToShip" : wasOffline ? "tillShortCutOff" : "tillShortLine";
  return `${quantified(key, values, line)}. ${shortageText(line, wasOffline)}`;
}

/** Returns the sentence for a refusal that has no lines. */
function explanation({ reason, problem }) {
  const isSale = slip.mode === "sell";
  switch (reason) {
    case "ITEM_ARCHIVED": return t(isSale ? "tillArchivedSale" : "tillArchivedReceipt", { title: titleOf(problem.sku) });
    case "LOCATION_CLOSED": return t(isSale ? "tillClosedSale" : "tillClosedReceipt");
    default: return failureText({ reason, problem });
  }
}

/** Refused, or not known: `again` sends the very same request. */
export function failed(failure, again, more) {
  if (isUnknown(failure)) {
    return h("div", { class: "told", "data-kind": "unknown", role: "alert" },
      h("h3", {}, t("tillUnknown")), h("p", {}, t("tillUnknownHint")),
      offer("tillAskAgain", again));
  }
  const lines = failure.problem.lines ?? [];
  const isShort = failure.reason === "INSUFFICIENT_STOCK";
  return h("div", { class: "told", "data-kind": "refused", "data-reason": failure.reason, role: "alert" },
    h("h3", {}, t(!isShort ? "tillRefused" : slip.mode === "deliveries" ? "tillShortShipment" : "tillShort")),
    failure.reason === "COUNT_OUTDATED" ? h("p", {}, t("tillCountMoved")) : lines.length
      ? h("ul", {}, lines.map((line) => h("li", {}, shortLine(failure, line))))
      : h("p", {}, explanation(failure)),
    more);
}
