// Says what happened to an order. One journal entry can do several things, so each is compared with the entry before it.
import { money, t } from "../shared/text.js";
import { isMine, locationName } from "./data.js";
import { titleOf } from "./lines.js";
import { goodsText, timelineCard } from "./timeline.js";

/** @typedef {import("./timeline.js").Step} Step */
/** @typedef {(sku: string) => string} Namer */

/** The entries that say what they did by their kind alone. */
const NAMED_KINDS = ["REPORT_MISSING", "DECIDE_ORDER", "WAIVE_BALANCE", "REVISE_ORDER"];

/**
 * Whether a reservation is an order, and no longer a cart.
 * @param {API.Reservation} [reservation]
 */
const isPlaced = (reservation) => Boolean(reservation) && reservation.state !== "HELD";

/**
 * Returns the caller's lines in which a quantity has changed, with the difference as `units`.
 * @param {API.Reservation} before
 * @param {API.Reservation} after
 * @param {"requested" | "fulfilled" | "released" | "returned"} member
 */
const changes = (before, after, member) => after.lines.filter((line) => isMine(line.location))
  // A line keeps its place when its SKU is renamed, but not when a move adds or removes one.
  .map((line) => {
    const old = before.lines.find(({ sku, location }) => sku === line.sku && location === line.location)
      ?? (before.lines.length === after.lines.length ? before.lines[after.lines.indexOf(line)] : null);
    return { ...line, units: line[member] - (old?.location === line.location ? old[member] : 0) };
  }).filter(({ units }) => units);

/**
 * @param {API.JournalEntry} entry
 * @param {API.Reservation} before
 * @param {Namer} nameOf
 * @returns {Step[]}
 */
function goodsSteps({ kind, reservation: after }, before, nameOf) {
  /**
   * @param {string} key
   * @param {ReturnType<typeof changes>} lines
   */
  const byLocation = (key, lines) => [...new Set(lines.map((line) => line.location))].map((location) => ({
    text: t(key, { store: locationName(location) }), detail: goodsText(lines.filter((line) => line.location === location), nameOf) }));
  const fulfilled = changes(before, after, "fulfilled");
  const gone = fulfilled.filter(({ units }) => units > 0);
  // A weight that is a little off completes its line, which is neither a move nor a cancellation.
  const isOther = (/** @type {(typeof gone)[0]} */ line) => line.units > 0 && !(line.unit && gone.some(({ sku }) => sku === line.sku));
  const isDeclined = after.routing?.lastStep === "DECLINED";
  const isDelivery = after.handover === "DELIVERY";
  return [
    ...(kind === "REVISE_ORDER" ? [] : byLocation("timelineMoved", changes(before, after, "requested").filter(isOther))),
    ...byLocation(isDelivery ? "timelineShipped" : "timelineHandedOver", gone),
    ...byLocation(isDelivery ? "timelineShipmentUndone" : "timelineHandOverUndone", fulfilled.filter(({ units }) => units < 0)),
    ...byLocation(after.expired ? "orderWasNotPaid" : isDeclined ? "orderWasDeclined" : "orderWasCancelled", changes(before, after, "released").filter(isOther)),
    ...byLocation("timelineReturned", changes(before, after, "returned").filter(({ units }) => units > 0)),
  ];
}

/**
 * @param {API.JournalEntry} entry
 * @param {Partial<API.Reservation>} before
 * @returns {Step[]}
 */
function moneySteps({ kind, reservation: after }, before) {
  /** @type {Step[]} */
  const steps = [];
  for (const balance of after.balance ?? []) {
    const old = before.balance?.find(({ currency }) => currency === balance.currency);
    for (const member of /** @type {const} */ (["paid", "refunded"])) {
      const change = balance[member] - (old?.[member] ?? 0);
      const key = change < 0 ? `timelineMoney_${member}TakenBack` : `timelineMoney_${member}`;
      if (change) steps.push({ text: t(key), detail: money({ amount: Math.abs(change), currency: balance.currency }) });
    }
  }
  if (steps.length) return steps;
  // An order without prices is paid without an amount.
  if (kind === "MARK_PAID" && after.payment && !before.payment) return [{ text: t("timelineMoney_paid") }];
  if (kind !== "TAKE_BACK_PAYMENT") return [];
  return [{ text: t(before.payment && !after.payment && !before.waiver ? "timelineMoney_paidTakenBack" : "timelineWaiverTakenBack") }];
}

/**
 * @param {API.Reservation} before
 * @param {API.Reservation} after
 * @returns {Step[]}
 */
function routingSteps(before, after) {
  const [waited, waits] = [before.routing?.wait?.kind, after.routing?.wait?.kind];
  if (before.state === "REQUESTED" && after.state === "CONFIRMED") return [{ text: t("timelineAccepted") }];
  if (waits && waits !== waited) return [{ text: t(`orderWaits_${waits}`), detail: after.routing.wait.stores.map(locationName).join(", ") }];
  return waited && !waits && after.routing?.lastStep === "UNCHANGED" ? [{ text: t("orderStep_UNCHANGED") }] : [];
}

/**
 * @param {API.ListedOrder} order
 * @param {import("./timeline.js").History} history
 */
export function orderTimeline(order, history) {
  /** @type {Namer} */
  const nameOf = (sku) => titleOf(order.lines.find((line) => line.sku === sku) ?? { sku });
  /** @param {API.JournalEntry} entry */
  const isOwn = ({ reservation }) => reservation?.reservation === order.reservation;
  return timelineCard(history, (entry, earlier) => {
    const [before, after] = [earlier.filter(isOwn).at(-1)?.reservation, entry.reservation];
    // Reopening only brings an archived order back.
    if (!isOwn(entry) || !isPlaced(after) || entry.kind === "REOPEN") return [];
    if (!isPlaced(before)) {
      // The entries before this one may have been dropped with their volume.
      if (!before && after.version > 1 && entry.kind !== "CONFIRM") return [];
      return [{ text: t(after.state === "REQUESTED" ? "orderStep_REQUESTED" : "timelinePlaced") }, ...moneySteps(entry, {})];
    }
    return [
      ...(NAMED_KINDS.includes(entry.kind) ? [{ text: t(`timelineKind_${entry.kind}`) }] : []),
      ...routingSteps(before, after), ...goodsSteps(entry, before, nameOf), ...moneySteps(entry, before),
    ];
  });
}
