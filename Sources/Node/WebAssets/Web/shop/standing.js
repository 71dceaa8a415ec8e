// Says in a customer's words how an order stands, and what happens next.
import { placesOf, toleranceOf } from "./lines.js";
import { calendarDay, t, time } from "../shared/text.js";

/** @typedef {API.Reservation} Order */
/** @typedef {Order["lines"][number]} Line */
/**
 * @typedef {object} Standing
 * @property {string} title
 * @property {string[]} texts
 * @property {boolean} [isUnsettled] Whether the customer has to wait or to act before relying on the order.
 * @property {string[]} [stores] The stores whose address and hours the customer needs.
 */

/**
 * Returns the lines that the customer is still to get, with those units as `quantity`.
 *
 * @param {Order} order
 * @returns {(Line & { quantity: number })[]}
 */
export const openLines = (order) => order.lines
  .map((line) => ({ ...line, quantity: line.requested - line.fulfilled - line.released })).filter((line) => line.quantity > 0);

/**
 * Returns a line's cancelled units. A weight that was handed over a little short, within the tolerance, is no cancellation.
 *
 * @param {Line} line
 * @returns {number}
 */
export const cancelledOf = (line) => (line.fulfilled > 0 && 100 * line.released <= toleranceOf(line) * line.requested ? 0 : line.released);

/**
 * Returns whether staff couldn't find a line's waiting units. Other waiting units have been requested from their store.
 *
 * @param {Line} line
 * @param {Order} order
 * @returns {boolean}
 */
export function isMissing(line, { state, routing }) {
  const isRequested = routing?.wait?.kind === "REQUEST" && routing.wait.stores.includes(line.location);
  return state === "CONFIRMED" && line.waiting > 0 && !isRequested;
}

/**
 * @param {Order} order
 * @returns {boolean}
 */
export const isAtRisk = (order) => Boolean(order.atRisk) || order.lines.some((line) => isMissing(line, order));

/**
 * @param {Order} order
 * @returns {boolean} Whether the customer can rely on getting the goods, and can therefore pay.
 */
export const isPromised = ({ state, routing }) => state === "CONFIRMED" || (state === "REQUESTED" && Boolean(routing.wait?.backing));

/**
 * Returns the ids of the locations that an order's routing names.
 *
 * @param {Order} order
 * @returns {string[]}
 */
export const routedPlaces = ({ routing }) => [routing?.pickUp, routing?.wait?.destination, ...(routing?.wait?.stores ?? [])].filter(Boolean);

/** @param {string[]} ids */
const named = (ids) => placesOf(ids.map((location) => ({ location })));

/** @param {string} text */
const dayAndTime = (text) => ({ day: calendarDay(new Date(text)), time: time(new Date(text)) });

/**
 * @param {Order} order
 * @returns {Standing}
 */
export function standing(order) {
  const found = openLines(order).length ? unsettled(order) ?? settled(order) : closed(order);
  if (order.routing?.lastStep === "UNCHANGED") found.texts.push(t("changeDropped"));
  return found;
}

/**
 * Describes an order that waits for a store or is at risk, and returns null for any other.
 *
 * @param {Order} order
 * @returns {Standing | null}
 */
function unsettled(order) {
  const { wait, promisedBy } = order.routing ?? {};
  const isSent = order.handover === "DELIVERY";
  const place = named(wait?.stores ?? []);
  /** @type {(title: string, ...texts: string[]) => Standing} */
  const described = (title, ...texts) => ({ title, texts, isUnsettled: true });
  if (wait?.kind === "CANCELLATION") return described(t("cancellingTitle"), t("cancellingHint", { place }));
  if (wait?.kind === "MOVE") {
    const values = { place, destination: named([wait.destination]) };
    return described(t("movingTitle"), t("movingHint", values), ...(isSent ? [] : [t("waitBeforeGoing")]));
  }
  if (isAtRisk(order)) {
    const missing = order.lines.filter((line) => isMissing(line, order));
    const next = t(isSent ? "atRiskDelivery" : "atRiskPickUp");
    if (missing.length) return described(t("missingTitle"), t("missingHint", { place: placesOf(missing) }), next);
    return described(t("atRiskTitle"), t("atRiskHint"), next);
  }
  if (!wait) return null;
  // A confirmed delivery asks another store for the units that were not found.
  if (order.state === "CONFIRMED") return described(t("movingTitle"), t("askingElsewhere", { place }));
  const answer = t("answerBy", dayAndTime(wait.decideBy));
  const advice = isSent ? [] : [t("waitBeforeGoing")];
  if (!wait.backing) return described(t("requestTitle"), t("requestUnpromised", { place }), answer, ...advice);
  return described(t("promisedTitle"), t("requestPromised", { place }), answer, t("promisedBy", dayAndTime(promisedBy)), ...advice);
}

/**
 * Describes a confirmed order whose goods are reserved.
 *
 * @param {Order} order
 * @returns {Standing}
 */
function settled(order) {
  const { lastStep, pickUp, promisedBy } = order.routing ?? {};
  const lines = openLines(order);
  const place = placesOf(lines);
  const promise = promisedBy ? [t("promisedBy", dayAndTime(promisedBy))] : [];
  if (pickUp) {
    const store = { place: named([pickUp]) };
    return { title: t("onItsWayTitle"), texts: [t("onItsWayHint", store), ...promise, t("waitBeforeGoing")], stores: [pickUp] };
  }
  const isSent = order.handover === "DELIVERY";
  const texts = [t(isSent ? "toBeSent" : "toBePickedUp", { place })];
  if (lastStep === "ACCEPTED") texts.unshift(t("requestAccepted"));
  if (lastStep === "SERVED_FROM_BACKING") texts.unshift(t("servedElsewhere"), ...promise);
  if (lastStep === "MOVED") texts.unshift(t("movedHint", { place }));
  const hasLeft = order.lines.some((line) => line.fulfilled > 0);
  const title = t(hasLeft ? "partlyTitle" : order.lines.some(cancelledOf) ? "partlyCancelledTitle" : lastStep === "MOVED" ? "movedTitle" : "confirmedTitle");
  return { title, texts, stores: isSent ? [] : [...new Set(lines.map((line) => line.location))] };
}

/**
 * Describes an order that has no units left to hand over.
 *
 * @param {Order} order
 * @returns {Standing}
 */
function closed(order) {
  const isSent = order.handover === "DELIVERY";
  if (order.lines.some((line) => line.fulfilled > 0)) {
    if (order.lines.some(cancelledOf)) return { title: t(isSent ? "partlySentTitle" : "partlyPickedUpTitle"), texts: [t("restCancelled")] };
    return { title: t(isSent ? "sentTitle" : "pickedUpTitle"), texts: [t("thanks")] };
  }
  if (order.routing?.lastStep === "DECLINED") return { title: t("declinedTitle"), texts: [t("declinedHint")] };
  if (order.expired) return { title: t("orderExpiredTitle"), texts: [t("orderExpiredHint")] };
  return { title: t("cancelledTitle"), texts: [t("cancelledHint")] };
}
