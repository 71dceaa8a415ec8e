// The dialogs that change where an order's goods come from: move it, report goods as not found, book their arrival, and end a wait.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { allLocations, locationName, may, readRows, session } from "./data.js";
import { dialog, field, select } from "./forms.js";
import { sum, titleOf, unitsTable } from "./lines.js";
import { changedLines, isDelivery, numberOf, outstanding, outstandingUnits, stockLine } from "./orders-actions.js";
import { failureText, notice, toast } from "./parts.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/**
 * @typedef {API.ListedOrder["lines"][number]} Line
 * @typedef {{ line: Line, units: number }} Part
 * @typedef {Map<string, API.ListedLevel[]>} Levels The levels of each product at all locations.
 */

const LOCATIONS_MAX = 2000;
const NAMED_MAX = 5;

/** Whether the caller may move orders and end their waits, which a store's staff may not. */
export const mayRoute = () => may("stock") && !session.caller.locations;
/** @param {API.ListedOrder} order */
export const mayMove = (order) => mayRoute() && order.routing?.wait?.kind !== "CANCELLATION";

/**
 * @param {API.ListedOrder} order
 * @param {string} step
 * @param {object} body
 * @returns {Promise<API.Reservation>}
 */
const change = async (order, step, body) => (await write(`/v1/reservations/${segment(order.reservation)}/${step}`, body)).reservation;

/**
 * Returns the titles of the products that a location lacks for a move, or null if the units are there already.
 * @param {string} id
 * @param {Part[]} parts
 * @param {Levels} levels
 */
function lackingAt(id, parts, levels) {
  /** @param {Part} part */
  const needed = ({ line, units }) => (line.location === id ? Math.min(units, line.waiting ?? 0) : units);
  if (!parts.some(needed)) return null;
  const short = parts.filter(({ line: { sku } }) => {
    const level = levels.get(sku).find((one) => one.location === id);
    // An offline store can't give back the units of its tills.
    const free = level ? (level.connected === false ? level.available : level.sellable) : 0;
    return sum(parts.filter(({ line }) => line.sku === sku), needed) > Math.max(0, free);
  });
  return [...new Set(short.map(({ line }) => titleOf(line)))];
}

/**
 * Returns a field for a move's destination, whose `offer` lists first the locations that have the units.
 * @param {import("./data.js").Place[]} places
 * @param {Levels} levels
 */
function destinationField(places, levels) {
  const control = select("destination", [], { required: true });
  const node = field(t("orderMoveTo"), control, t("orderMoveNowhere"));
  /** @param {Part[]} parts */
  const offer = (parts) => {
    const chosen = control.value;
    const choices = places.map((place) => ({ ...place, lacking: lackingAt(place.id, parts, levels) })).filter(({ lacking }) => lacking);
    const stocked = choices.filter(({ lacking }) => !lacking.length);
    control.replaceChildren(h("option", { value: "" }, t("orderMoveChoose")),
      ...[...stocked, ...choices.filter(({ lacking }) => lacking.length)].map(({ id, name, lacking }) => h("option", { value: id, selected: id === chosen },
        lacking.length ? t("orderMoveLacks", { store: name, products: lacking.join(", ") }) : name)));
    const stores = stocked.slice(0, NAMED_MAX).map(({ name }) => name).join(", ") + (stocked.length > NAMED_MAX ? ", …" : "");
    node.lastElementChild.textContent = stocked.length ? t("orderMoveStocked", { stores }) : t("orderMoveNowhere");
  };
  return { node, offer };
}

/**
 * @param {API.ListedOrder} order
 * @param {(line: Line) => boolean} [isOffered] Limits the dialog to some lines, unless the order can only move as a whole.
 */
export async function move(order, isOffered = () => true) {
  const isWhole = order.handover === "PICKUP" && !order.routing?.pickUp;
  const all = order.lines.filter(outstanding);
  const lines = isWhole || !all.some(isOffered) ? all : all.filter(isOffered);
  /** @type {Levels} */
  const levels = new Map();
  try {
    await Promise.all([...new Set(lines.map((line) => line.sku))].map(async (sku) => levels.set(sku, (await readRows("/v1/levels", "levels", { sku }, LOCATIONS_MAX)).rows)));
  } catch (failure) {
    return toast(failureText(failure));
  }
  const units = isWhole ? null : outstandingUnits(order, lines);
  const destination = destinationField(allLocations().filter(({ state, kind }) => state === "ACTIVE" && (!isWhole || kind === "STORE")), levels);
  const offer = () => destination.offer(units?.totals() ?? lines.map((line) => ({ line, units: outstanding(line) })));
  units?.node.addEventListener("input", offer);
  offer();
  dialog({
    title: t("orderMoveTitle", { number: numberOf(order) }), lead: t(isWhole ? "orderMovePickUpText" : "orderMoveText"), isWide: !isWhole, submit: t("orderMove"),
    body: [order.routing?.pickUp && notice("warn", t("orderMoveChangesStore", { store: locationName(order.routing.pickUp) })), units?.node, destination.node],
    action: async (values) => {
      const { routing } = await change(order, "move", { destination: values.destination, lines: units ? changedLines(order, units.entered()) : undefined });
      return t(routing?.wait?.kind === "MOVE" ? "orderMoveWaits" : "orderMoveDone", { store: locationName(values.destination) });
    },
  });
}

/**
 * @param {API.ListedOrder} order
 * @param {string} location The location at which all its units still are.
 */
export const takeMoveBack = (order, location) => dialog({
  title: t("orderMoveBack"), lead: t("orderMoveBackText", { store: locationName(location) }), submit: t("orderMoveBack"),
  action: async () => {
    await change(order, "move", { destination: location });
    return t("orderMoveBackDone");
  },
});

/** @param {API.ListedOrder} order */
export function bookArrival(order) {
  const destination = order.routing.pickUp;
  const lines = order.lines.filter((line) => line.location !== destination).map((line) => ({ ...line, waiting: 0 }));
  const units = outstandingUnits(order, lines);
  dialog({
    title: t("orderArrived"), lead: t("orderArrivedText", { store: locationName(destination) }), isWide: true, submit: t("orderArrivedSubmit"), body: units.node,
    action: async () => {
      const { routing } = await change(order, "move", { destination, bringsGoods: true, lines: units.entered().map(stockLine) });
      return t(routing?.wait?.kind === "MOVE" ? "orderMoveWaits" : "orderArrivedDone", { store: locationName(destination) });
    },
  });
}

/**
 * @param {API.ListedOrder} order
 * @param {string} location
 * @param {Line[]} lines The order's lines at that location.
 */
export function reportMissing(order, location, lines) {
  // With several products, staff must say which one is missing, because all its other units go off sale.
  const isFilled = lines.filter((line) => line.open > 0).length === 1;
  const units = unitsTable({ lines, limitLabel: t("orderOpen"), limit: (line) => line.open, columns: { quantity: t("orderNotFound") }, isFilled });
  dialog({
    title: t("orderNotFoundTitle", { number: numberOf(order) }), isWide: true, isDangerous: true, submit: t("orderNotFoundSubmit"), body: units.node,
    lead: `${t("orderNotFoundText", { store: locationName(location) })} ${t(isDelivery(order) ? "orderNotFoundDelivery" : "orderNotFoundStays")}`,
    action: async () => {
      const { routing } = await change(order, "report-missing", { lines: units.entered().map(stockLine) });
      return t(routing?.lastStep === "MOVED" ? "orderNotFoundMoved" : "orderNotFoundDone");
    },
  });
}

/** @param {API.ListedOrder} order */
export function decide(order) {
  const { kind, stores, backing } = order.routing.wait;
  const risk = kind !== "REQUEST" ? "orderDecideRisk" : order.state === "CONFIRMED" ? "orderDecideMovesOn" : backing ? "orderDecideBacked" : "orderDecideUnbacked";
  dialog({
    title: t("orderDecide"), isDangerous: true, submit: t("orderDecideSubmit"), dismiss: t("orderDecideKeep"),
    body: notice("warn", t(risk, { stores: stores.map(locationName).join(", ") })),
    action: async () => {
      await change(order, "decide", {});
      return t("orderDecideDone");
    },
  });
}
