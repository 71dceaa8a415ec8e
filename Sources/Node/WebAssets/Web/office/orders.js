// The back office's screen "Orders": the list, the picking list, and one order.
import { unitPrice } from "../shared/amounts.js";
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { locationName, may, read, readRows, url } from "./data.js";
import { filter, locationFilter, searchFilter, toolbar } from "./forms.js";
import { sum, titleOf } from "./lines.js";
import { cancel, erase, fulfil, isDelivery, locationsOf, numberOf, returnable, takeReturn, voidHandOver } from "./orders-actions.js";
import { entriesCard } from "./orders-entries.js";
import { moneyCards, paymentBadge, totalOf } from "./orders-money.js";
import { mayMove, move, reportMissing } from "./orders-move.js";
import { isOpen, readyLines, routingBadge, routingNotices } from "./orders-routing.js";
import { showSlip, slipLines } from "./orders-slip.js";
import { orderTimeline } from "./orders-timeline.js";
import { badge, button, card, emptyState, exportLink, facts, link, notice, productCell, table, when } from "./parts.js";
import { quantityColumn } from "./quantities.js";
import { historyReader } from "./timeline.js";
import { go } from "./view.js";
import { money, named, t } from "../shared/text.js";

/** @typedef {API.ListedOrder["lines"][number]} Line */

/** @typedef {import("./view.js").View} View */

const PICKING_ORDERS_MAX = 500;
const FILTERS = ["at_risk", "waiting", "to_send", "due", "owed"];

/** @param {Line} line */
const open = (line) => line.open;
/** @param {API.ListedOrder} order */
const orderLink = (order) => link(`/office/orders/${segment(order.reservation)}`, numberOf(order));
/** @param {API.ListedOrder} order */
const customer = (order) => order.recipientName || h("span", { class: "muted" }, t(order.handover ? "orderErasedCustomer" : "orderNoCustomer"));

/** @param {API.ListedOrder} order */
function status(order) {
  if (order.atRisk) return [badge("bad", t("orderAtRisk")), " ", routingBadge(order)];
  if (isOpen(order)) return routingBadge(order) ?? badge("info", t(isDelivery(order) ? "orderToShip" : "orderToHandOver"));
  if (order.routing?.lastStep === "DECLINED") return badge("plain", t("orderWasDeclined"));
  if (order.state === "EXPIRED") return badge("plain", t("orderWasNotPaid"));
  if (order.state === "RELEASED") return badge("plain", t("orderWasCancelled"));
  if (order.lines.some((line) => line.returned > 0)) return badge("warn", t("orderHasReturns"));
  return badge("good", t(isDelivery(order) ? "orderWasShipped" : "orderWasHandedOver"));
}

/** @returns {import("./parts.js").Column[]} */
const listColumns = () => [
  { label: t("orderColumn"), cell: (order) => h("div", { class: "named" }, orderLink(order), h("span", { class: "muted small" }, when(order.createdAt))) },
  { label: t("orderCustomer"), cell: customer },
  { label: t("officeLocation"), cell: (order) => locationsOf(order.lines).map(locationName).join(", ") || "–" },
  { label: t("officeStatus"), cell: status },
  { label: t("orderPayment"), cell: paymentBadge },
  { label: t("orderSum"), kind: "number", cell: totalOf },
];

/** Whether the caller may change the order, which takes access to the locations of all its lines. */
const mayChange = (/** @type {API.ListedOrder} */ order) => may("stock") && order.otherLines === 0;

/**
 * Returns the lines at one location, because each location ships and takes back its own goods.
 * @param {API.ListedOrder} order
 * @param {string} location
 */
function goods(order, location) {
  const lines = order.lines.filter((line) => line.location === location);
  const title = t("orderGoodsAt", { store: locationName(location) });
  const ready = readyLines(order).filter((line) => line.location === location && line.open > 0);
  // Goods that the customer expects at another store are sent there, unless the customer comes for them.
  const kind = (order.routing?.pickUp ?? location) === location ? "primary" : "";
  const actions = [
    mayChange(order) && ready.length > 0 && button(t(isDelivery(order) ? "orderShip" : "orderHandOver"), () => fulfil(order, location, ready), { kind }),
    slipLines(order, location).length > 0 && link(`/office/orders/${segment(order.reservation)}/slip/${segment(location)}`, t("slipName"), "button"),
    may("stock") && ready.length > 0 && button(t("orderNotFound"), () => reportMissing(order, location, ready)),
    may("stock") && sum(lines, returnable) > 0 && button(t("orderReturn"), () => takeReturn(order, location, lines)),
    mayChange(order) && sum(lines, returnable) > 0
      && button(t(isDelivery(order) ? "orderVoidShipment" : "orderVoidHandOver"), () => voidHandOver(order, location, lines), { kind: "quiet" }),
  ];
  const node = card({ title, actions }, table({
    label: title, rows: lines, key: (line) => `${location}/${line.sku}`,
    columns: [
      { label: t("officeProduct"), cell: (line) => productCell(line) },
      { label: t("orderUnitPrice"), kind: "number", cell: (line) => unitPrice(line.price, line) || "–" },
      quantityColumn("orderOrdered", "requested"), quantityColumn("orderOpen", "open"),
      lines.some((line) => line.waiting) && { label: t("orderUnreserved"), kind: "number", cell: (line) => formatQuantity(line.waiting ?? 0, line) },
      quantityColumn("orderFulfilled", "fulfilled"), quantityColumn("orderReleased", "released"), quantityColumn("orderReturned", "returned"),
      lines.some((line) => line.lineTotal) && { label: t("orderSum"), kind: "number", cell: (line) => money(line.lineTotal) || "–" },
    ],
  }));
  node.dataset.key = location;
  return node;
}

/** @param {import("./orders-actions.js").WholeOrder} order */
function details(order) {
  const { routing } = order;
  const actions = [
    mayMove(order) && isOpen(order) && button(t("orderMove"), () => move(order), { kind: order.atRisk ? "primary" : "" }),
    mayChange(order) && isOpen(order) && button(t("orderCancel"), () => cancel(order)),
  ];
  return [
    routingNotices(order),
    h("div", { class: "columns" },
      card({ title: t("orderSummary"), actions }, facts([
        [t("officeStatus"), status(order)],
        [t("orderPayment"), paymentBadge(order)],
        [t("orderPlacedAt"), when(order.createdAt)],
        isOpen(order) && !order.paid && order.payBy && [t("orderPayBy"), when(order.payBy)],
        isOpen(order) && routing?.promisedBy && [t("orderPromisedBy"), when(routing.promisedBy)],
        routing && !routing.wait && [t("orderLastStep"), named(`orderStep_${routing.lastStep}`)],
        routing?.notFoundAt && [t("orderNotFoundAt"), routing.notFoundAt.map(locationName).join(", ")],
      ])),
      card({ title: t("orderCustomer"), actions: may("erase") && order.recipientName && button(t("orderErase"), () => erase(order), { kind: "quiet" }) }, facts([
        [t("orderName"), customer(order)],
        order.recipientContact && [t("orderContact"), order.recipientContact],
        order.handover && [t("orderHandover"), t(`order_${order.handover}`)],
        order.recipientAddress && [t("orderAddress"), order.recipientAddress],
      ]))),
    order.otherLines > 0 && notice("info", t("orderOtherLines", { count: order.otherLines })),
    locationsOf(order.lines).map((location) => goods(order, location)),
    moneyCards(order, mayChange(order)),
    entriesCard(order, mayChange(order)),
  ];
}

/**
 * @param {View} view
 * @param {string} id
 */
function showOrder(view, id) {
  /** @param {string} name */
  const title = (name) => view.title(t("orderHeading", { number: name }), { back: ["/office/orders", t("officeScreen_orders")] });
  title(id);
  const readHistory = historyReader("reservation");
  const load = async () => {
    /** @type {API.ListedOrder[]} */
    const orders = (await read("/v1/orders", { number: id })).orders;
    // Only the whole order says why its total has changed, and the page is useful without that.
    const [whole, history] = orders.length === 1
      ? await Promise.all([read(`/v1/orders/${segment(orders[0].reservation)}`).catch(() => null), readHistory(orders[0].reservation, orders[0].version)]) : [];
    const { agreedTotal, adjustments, payments, tillPayments, refunds, waiver, takenBack } = whole ?? {};
    return orders.map((order) => ({ ...order, agreedTotal, adjustments, payments, tillPayments, refunds, waiver, takenBack, history }));
  };
  view.add(view.live(load, (orders) => {
    const [order] = orders;
    if (!order) return card(null, emptyState(t("orderUnknown"), t("orderMissingHint")));
    if (orders.length > 1) return card(t("orderSeveral"), table({ label: t("orderSeveral"), rows: orders, key: (one) => one.reservation, columns: listColumns() }));
    if (!view.heading.textContent.endsWith(` ${numberOf(order)}`)) title(numberOf(order));
    return [details(order), orderTimeline(order, order.history)];
  }));
}

/**
 * Adds up the open units of each product at one location.
 * @param {Line[]} lines Open lines, each with its order.
 * @param {string} location
 */
function pickingCard(lines, location) {
  /** @type {Map<string, any[]>} */
  const products = new Map();
  for (const line of lines.filter((one) => one.location === location)) {
    if (!products.has(line.sku)) products.set(line.sku, []);
    products.get(line.sku).push(line);
  }
  return card(locationName(location), table({
    label: locationName(location), key: ([line]) => `${location}/${line.sku}`,
    rows: [...products.values()].sort(([one], [other]) => titleOf(one).localeCompare(titleOf(other))),
    columns: [
      { label: t("officeProduct"), cell: (row) => [productCell(row[0]), h("div", { class: "references small" }, t("pickingOrders"),
        row.map((/** @type {any} */ line) => h("span", {}, orderLink(line.order), `\u00a0×\u00a0${formatQuantity(line.open, line)}`)))] },
      { label: t("pickingUnits"), kind: "number", cell: (row) => h("strong", {}, formatQuantity(sum(row, open), row[0])) },
    ],
  }));
}

/** @param {View} view */
function showPicking(view) {
  view.title(t("pickingList"), { lead: t("pickingHint"), back: ["/office/orders", t("officeScreen_orders")], actions: button(t("pickingPrint"), () => print()) });
  view.add(toolbar(locationFilter(view)), view.query.sku && notice("info", t("pickingOneProduct"), link(url("/office/orders", { ...view.query, sku: "" }), t("pickingAllProducts"), "button")));
  view.add(view.live(() => readRows("/v1/orders", "orders", { location: view.query.location }, PICKING_ORDERS_MAX), ({ rows, hasMore }) => {
    const lines = rows.flatMap((order) => readyLines(order).filter(open).map((line) => ({ ...line, order })))
      .filter(({ sku }) => !view.query.sku || sku === view.query.sku);
    if (!lines.length && !hasMore) return card(null, emptyState(t("pickingNone"), t("pickingNoneHint")));
    return [hasMore && notice("warn", t("pickingPartial", { count: rows.length })), locationsOf(lines).map((location) => pickingCard(lines, location)),
      h("div", { class: "pager" }, exportLink(url("/v1/orders", { location: view.query.location })))];
  }));
}

/** @param {View} view */
function showList(view) {
  view.title(t("officeScreen_orders"), {
    actions: button(t("pickingList"), () => go(url("/office/orders", { list: "picking", location: view.query.location })), { kind: "primary" }) });
  // The text may be a customer's name, so it stays out of the page's address, which browsers and servers record.
  const search = { query: { q: "" }, setQuery: (/** @type {Record<string, string>} */ { q }) => {
    search.query.q = q;
    return view.reload();
  } };
  const choices = ["open", ...FILTERS, "closed"].map((name) => [name === "open" ? "" : name, t(`orders_${name}`)]);
  view.add(card(null,
    toolbar(searchFilter(search, t("ordersSearch"), t("ordersSearchHint")), filter(view, "state", t("ordersShow"), choices), locationFilter(view)),
    view.list({
      path: "/v1/orders", member: "orders", label: t("officeScreen_orders"), key: (order) => order.reservation, columns: listColumns(),
      parameters: () => ({ [FILTERS.includes(view.query.state) ? "filter" : "state"]: view.query.state, location: view.query.location }),
      search: () => search.query.q,
      empty: () => {
        if (search.query.q) return emptyState(t("ordersNoMatch"), t("ordersNoMatchHint"));
        if (FILTERS.includes(view.query.state)) return emptyState(t("ordersNone"));
        return emptyState(t("ordersNone"), t("ordersNoneHint"), !view.query.state && link("/office/orders?state=closed", t("ordersNoneNext"), "button"));
      },
    })));
  view.add(may("erase") && h("div", { class: "actions aside" }, h("span", { class: "muted small" }, t("ordersEraseHint")), button(t("orderErase"), () => erase(), { kind: "quiet" })));
}

/** @param {View} view */
export function show(view) {
  const [id, part, location] = view.path;
  if (part === "slip" && location) showSlip(view, id, location);
  else if (id) showOrder(view, id);
  else if (view.query.list === "picking") showPicking(view);
  else showList(view);
}
