// The screen "Today": the checklist of a new shop, what needs attention, each with its next step, and today's sales by store.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { dayText } from "./buying.js";
import { shareBar } from "./chart.js";
import { allLocations, locationName, read, readReport, today, url } from "./data.js";
import { amounts, unsettled } from "./orders-actions.js";
import { ago, badge, card, emptyState, figures, link, locationCell, notice, table } from "./parts.js";
import { checklist, storefrontShortcut } from "./setup.js";
import { sourceFaults } from "./sources.js";
import { dateFormat, money, named, number, t } from "../shared/text.js";

/** The number of stores whose sales are listed; the reports have all of them. */
const STORES_SHOWN = 12;
const CONFLICT_TITLES = new Map([
  ["OVERSOLD", "conflictOversold"], ["NEGATIVE_ON_HAND", "conflictNegative"], ["UNKNOWN_ITEM", "conflictUnknown"], ["EDIT", "conflictEdit"], ["FORK", "conflictFork"]]);

/**
 * @param {API.ListedOrder} order
 * @param {string} note
 */
const orderRow = (order, note) => [`/office/orders/${segment(order.reservation)}`, [order.order ?? order.reservation, order.recipientName].filter(Boolean).join(" · "), note];

/** @param {API.ListedTransfer} transfer */
const transferRow = ({ transfer, from, to, changedAt }) => [`/office/transfers/${segment(transfer)}`, `${locationName(from)} → ${locationName(to)}`, ago(changedAt)];

/**
 * The sections of `/v1/attention`, the most urgent first. `row` returns a link's target, its text and a note.
 * @type {{ name: Exclude<keyof API.Attention, "time" | "position">, tone: import("./parts.js").Tone, href: string, row: (row: any) => string[] }[]}
 */
const TASKS = [
  { name: "ordersAtRisk", tone: "bad", href: "/office/orders?state=at_risk", row: (order) => orderRow(order, ago(order.createdAt)) },
  { name: "conflicts", tone: "bad", href: "/office/conflicts", row: (conflict) => [
    url("/office/conflicts", { location: conflict.location }),
    [named(CONFLICT_TITLES.get(conflict.kind), "conflictOther"), conflict.title || conflict.sku].filter(Boolean).join(": "), locationName(conflict.location)] },
  { name: "unhealthySources", tone: "bad", href: "/office/stores?filter=unhealthy", row: (store) => [
    url("/office/stores", { location: store.location }), locationName(store.location), sourceFaults(store.sourceHealth).join(" ")] },
  { name: "silentStores", tone: "warn", href: "/office/stores", row: (store) => [
    "/office/stores", locationName(store.location), store.lastSeen ? t("todayLastSeen", { time: ago(store.lastSeen) }) : t("officeNeverReported")] },
  { name: "pickUpsToSend", tone: "warn", href: "/office/orders?state=to_send", row: (order) => orderRow(order, t("orderToSend", { store: locationName(order.routing.pickUp) })) },
  { name: "orders", tone: "info", href: "/office/orders", row: (order) => orderRow(
    order, [order.state === "REQUESTED" && t("orderRequested"), ago(order.createdAt)].filter(Boolean).join(" · ")) },
  { name: "moneyOwed", tone: "warn", href: "/office/orders?state=owed", row: (order) => orderRow(order, amounts(unsettled(order, "owed"))) },
  { name: "moneyDue", tone: "warn", href: "/office/orders?state=due", row: (order) => orderRow(order, amounts(unsettled(order, "due"))) },
  { name: "overdueTransfers", tone: "warn", href: "/office/transfers?filter=overdue", row: transferRow },
  { name: "transfersToShip", tone: "info", href: "/office/transfers?filter=to_ship", row: transferRow },
  { name: "latePurchases", tone: "warn", href: "/office/purchases?filter=expected", row: (order) => [
    `/office/purchases/${segment(order.order)}`, `${order.order} · ${order.supplierName}`,
    `${locationName(order.location)} · ${t("todayExpected", { day: dayText(order.expected) })}`] },
  { name: "atMinimum", tone: "warn", href: "/office/reorder", row: (level) => [
    url("/office/reorder", { filter: "all", sku: level.sku }), level.title || level.sku,
    [locationName(level.location), t("todayOfMinimum", { sellable: formatQuantity(level.sellable, level), minimum: formatQuantity(level.minimum, level) }),
      level.incoming > 0 && t("todayComing", { quantity: formatQuantity(level.incoming, level) })].filter(Boolean).join(" · ")] },
  { name: "soldOut", tone: "warn", href: "/office/stock?filter=sold_out", row: (level) => [
    `/office/stock/product/${segment(level.sku)}`, level.title || level.sku,
    [locationName(level.location), level.incoming > 0 && t("todayComing", { quantity: formatQuantity(level.incoming, level) })].filter(Boolean).join(" · ")] },
];

/** @param {API.Attention} attention */
function drawTasks(attention) {
  // The oldest purchase orders are read first, so a first page without a late one is no reason for alarm.
  const open = TASKS.filter(({ name }) => attention[name].count > 0 || (attention[name].more && name !== "latePurchases"));
  if (!open.length) return emptyState(t("todayAllClear"), t("todayAllClearHint"));
  return open.map(({ name, tone, href, row }) => {
    const { count, more, first } = attention[name];
    return h("section", { class: "task", "data-key": name },
      h("div", { class: "task-head" },
        h("h3", {}, badge(tone, `${number(count)}${more ? "+" : ""}`), t(`todayTask_${name}`)), link(href, t(`todayStep_${name}`), "button")),
      h("p", { class: "muted small" }, t(`todayWhy_${name}`)),
      h("ul", {}, first.map(row).map((/** @type {string[]} */ [target, text, note]) => h("li", {}, link(target, text), h("span", { class: "muted small" }, note)))));
  });
}

/** @param {{ money: { currency: string, net: number }[] }} sales */
const takings = (sales) => sales.money.map(({ currency, net }) => money({ amount: net, currency })).join(" + ") || "–";

/** @param {Pick<API.TodayReport, "progress" | "total" | "rows" | "waitingFor">} report */
function drawSales({ progress, total, rows, waitingFor }) {
  if (progress < 100) return h("p", { class: "muted loading" }, t("todayPreparing", { progress }));
  const stores = rows
    .filter((row) => row.sales || row.returnedUnits || allLocations().some(({ id, kind }) => id === row.location && kind === "STORE"))
    .sort((one, other) => other.units - one.units);
  return [
    figures([[t("todayTakings"), takings(total)], [t("todaySalesCount"), total.sales], [t("reportsUnits"), total.units],
      total.returnedUnits > 0 && [t("reportsReturned"), total.returnedUnits]]),
    waitingFor.length > 0 && notice("warn", t("todayWaiting", { count: waitingFor.length })),
    stores.length > 0 && table({
      label: t("todaySales"), rows: stores.slice(0, STORES_SHOWN), key: (row) => row.location,
      columns: [
        { label: t("officeLocation"), cell: (row) => [locationCell(row.location), " ", row.incomplete && badge("warn", t("officeIncomplete")), shareBar(row.units, stores[0].units)] },
        { label: t("todayUnits"), kind: "number", cell: (row) => row.units },
        { label: t("todayTakings"), kind: "number", cell: takings },
      ],
    }),
    stores.length > STORES_SHOWN && h("p", { class: "muted small" }, t("todayMoreStores", { count: stores.length - STORES_SHOWN })),
    total.unpricedUnits > 0 && h("p", { class: "muted small" }, t("todayUnpriced", { count: total.unpricedUnits })),
  ];
}

/** @param {import("./view.js").View} view */
export function show(view) {
  view.title(t("officeScreen_today"), { lead: dateFormat({ dateStyle: "full", timeZone: "UTC" }).format(new Date(today())), actions: storefrontShortcut() });
  /** @type {ReturnType<typeof setTimeout>} */
  let timer;
  const loadSales = async () => {
    const { progress, total, rows, waitingFor } = await readReport("/v1/reports/today");
    clearTimeout(timer);
    // While the node reads its journal, the report changes although the ledger doesn't.
    if (progress < 100 && !view.isClosed) timer = setTimeout(() => view.reload(), 500);
    // A store that the checklist has just added gets its row, although the report may not have changed.
    return { progress, total, rows, waitingFor, locationCount: allLocations().length };
  };
  view.onClose(() => clearTimeout(timer));
  view.add(checklist(view), h("div", { class: "today" },
    card(t("todayAttention"), view.live(() => read("/v1/attention"), drawTasks)),
    card({ title: t("todaySales"), lead: t("todaySalesHint"), actions: link("/office/reports", t("officeScreen_reports"), "button quiet") },
      view.live(loadSales, drawSales))));
}
