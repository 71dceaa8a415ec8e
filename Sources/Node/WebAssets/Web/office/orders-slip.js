// The packing slip that goes into the parcel of one location. It has no prices, because the order may be a gift.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { t } from "../shared/text.js";
import { locationName, read, session } from "./data.js";
import { productName } from "./lines.js";
import { isDelivery, numberOf, outstanding } from "./orders-actions.js";
import { readyLines } from "./orders-routing.js";
import { button, card, emptyState, facts, table, when } from "./parts.js";
import { quantityColumn } from "./quantities.js";

/**
 * Returns the lines that are ready to be packed at a location, or that have left it.
 * @param {API.ListedOrder} order
 * @param {string} location
 */
export const slipLines = (order, location) => readyLines(order).filter((line) => line.location === location && (line.open > 0 || line.fulfilled > 0));

/** @param {(string | null | undefined | false)[]} lines */
const block = (...lines) => h("div", { class: "named" }, lines.filter(Boolean).map((text) => h("span", {}, text)));

/**
 * @param {API.ListedOrder} order
 * @param {string} location
 */
function slip(order, location) {
  const all = slipLines(order, location);
  const isPacking = all.some((line) => line.open > 0);
  const lines = all.filter((line) => !isPacking || line.open > 0);
  const ready = readyLines(order);
  const hasMore = order.otherLines > 0
    || order.lines.some((line, index) => outstanding(line) > (line.location === location ? ready[index].open : 0));
  const pickUp = order.handover === "PICKUP" && t("slipPickUp", { store: locationName(order.routing?.pickUp ?? location) });
  const node = card(null,
    facts([
      [t("slipFrom"), block(session.settings.shopName, locationName(location), session.locations.get(location)?.address)],
      [t(isDelivery(order) ? "slipShipTo" : "orderCustomer"), block(order.recipientName || t("orderNoCustomer"), order.recipientAddress, order.recipientContact, pickUp)],
      [t("orderPlacedAt"), when(order.createdAt)],
    ]),
    table({ label: t("buyProducts"), rows: lines, key: (line) => line.sku, columns: [
      { label: t("officeProduct"), cell: productName },
      isPacking && lines.some((line) => line.fulfilled) && quantityColumn("slipSentEarlier", "fulfilled"),
      { label: t("officeQuantity"), kind: "number", cell: (line) => h("strong", {}, formatQuantity(isPacking ? line.open : line.fulfilled, line)) },
    ] }),
    hasMore && h("p", {}, t("slipMore")));
  node.classList.add("slip");
  return node;
}

/**
 * @param {import("./view.js").View} view
 * @param {string} id
 * @param {string} location
 */
export function showSlip(view, id, location) {
  /** @param {string} number */
  const title = (number) => view.title(t("slipTitle", { number }), {
    back: [`/office/orders/${segment(id)}`, t("orderHeading", { number })], actions: button(t("pickingPrint"), () => print(), { kind: "primary" }) });
  title(id);
  view.add(view.live(async () => (await read("/v1/orders", { number: id })).orders, (/** @type {API.ListedOrder[]} */ orders) => {
    if (orders.length !== 1) return card(null, emptyState(t("orderUnknown"), t("orderMissingHint")));
    const [order] = orders;
    if (!view.heading.textContent.endsWith(` ${numberOf(order)}`)) title(numberOf(order));
    return slipLines(order, location).length ? slip(order, location) : card(null, emptyState(t("slipEmpty", { store: locationName(location) })));
  }));
}
