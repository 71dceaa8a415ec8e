// Says where an order stands when it is a request, waits for a store, is at risk, or has goods to send; docs/routing.md has the rules.
import { locationName } from "./data.js";
import { sum } from "./lines.js";
import { locationsOf, outstanding } from "./orders-actions.js";
import { bookArrival, decide, mayMove, mayRoute, takeMoveBack } from "./orders-move.js";
import { badge, button, notice, when } from "./parts.js";
import { t } from "../shared/text.js";

/** @typedef {API.ListedOrder["lines"][number]} Line */

/** @param {API.ListedOrder} order */
export const isOpen = ({ state }) => state === "CONFIRMED" || state === "REQUESTED";
/** @param {API.ListedOrder} order */
export const isPromised = ({ state, routing }) => state === "CONFIRMED" || (state === "REQUESTED" && Boolean(routing.wait.backing));
/** @param {string[]} ids */
const names = (ids) => [...new Set(ids)].map(locationName).join(", ");

/**
 * Returns the order's lines with only those units as `open` that staff may pick: none of a request, and none that wait to be moved or cancelled.
 * @param {API.ListedOrder} order
 * @returns {Line[]}
 */
export function readyLines({ state, lines, routing }) {
  /** @param {Line} line */
  const leaving = ({ sku, location }) => sum(routing?.wait?.lines ?? [], (one) => (one.sku === sku && one.location === location ? one.quantity : 0));
  return lines.map((line) => ({ ...line, open: state === "CONFIRMED" ? Math.min(line.open, outstanding(line) - leaving(line)) : 0 }));
}

/**
 * Returns the locations whose goods must still be sent to the store at which the customer collects them.
 * @param {API.ListedOrder} order
 */
const sendersOf = (order) => (order.routing?.pickUp ? locationsOf(readyLines(order).filter((line) => line.open > 0 && line.location !== order.routing.pickUp)) : []);

/**
 * Returns the badge of an open order that can't simply be shipped or handed over.
 * @param {API.ListedOrder} order
 */
export function routingBadge(order) {
  if (!isOpen(order)) return null;
  const wait = order.routing?.wait;
  if (order.state === "REQUESTED") return badge("warn", t("orderRequested"));
  if (wait) return badge("warn", t(`orderWaits_${wait.kind}`));
  return order.routing?.pickUp ? badge("warn", t("orderToSend", { store: locationName(order.routing.pickUp) })) : null;
}

/** @param {API.ListedOrder} order */
function waitNotice(order) {
  const { wait, promisedBy } = order.routing;
  const key = order.state !== "REQUESTED" ? `orderWaitText_${wait.kind}` : wait.backing ? "orderBackedText" : "orderUnbackedText";
  const places = locationsOf(order.lines.filter(outstanding));
  return notice("warn", t(key, {
    stores: names(wait.stores), destination: locationName(wait.destination), backing: names((wait.backing ?? []).map((line) => line.location)),
    decideBy: when(wait.decideBy), promisedBy: when(promisedBy),
  }),
  mayRoute() && button(t("orderDecide"), () => decide(order)),
  mayMove(order) && wait.kind === "MOVE" && places.length === 1 && button(t("orderMoveBack"), () => takeMoveBack(order, places[0])));
}

/** @param {API.ListedOrder} order */
function riskNotice(order) {
  const asked = order.routing?.wait?.kind === "REQUEST" ? order.routing.wait.stores : [];
  const missing = order.lines.filter((line) => line.waiting && !asked.includes(line.location));
  const text = missing.length
    ? t("orderMissingText", { products: [...new Set(missing.map((line) => line.title || line.sku))].join(", "), stores: names(locationsOf(missing)) })
    : t("orderShortText");
  const node = notice("bad", [text, t(mayRoute() ? "orderRiskRemedy" : "orderRiskAsk"), mayRoute() && missing.length > 0 && t("orderTurnUp")].filter(Boolean).join(" "));
  node.classList.add("risk");
  return node;
}

/** @param {API.ListedOrder} order */
function pickUpNotice(order) {
  const [store, senders] = [locationName(order.routing.pickUp), names(sendersOf(order))];
  return notice("info", senders ? t("orderSendText", { store, senders }) : t("orderExpectText", { store }),
    senders !== "" && mayMove(order) && button(t("orderArrived"), () => bookArrival(order), { kind: "primary" }));
}

/**
 * Returns the notices that say what an open order is waiting for, and what staff can do.
 * @param {API.ListedOrder} order
 */
export const routingNotices = (order) => isOpen(order) && [
  order.atRisk && riskNotice(order), order.routing?.wait && waitNotice(order), order.routing?.pickUp && pickUpNotice(order)];
