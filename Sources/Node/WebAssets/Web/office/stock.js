// The screen "Stock": the grid and the list of levels, one product across stores, and the movements behind them.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { itemName, productTitleOf } from "../shared/names.js";
import { chart } from "./chart.js";
import { locationName, may, myLocations, read, readReport, readRows, url } from "./data.js";
import { field, filter, input, locationFilter, searchFilter, toolbar } from "./forms.js";
import { sum } from "./lines.js";
import { button, card, emptyState, exportLink, figures, freshness, link, notice, table, tabs, when } from "./parts.js";
import { lastCountedTable } from "./reports-shelves.js";
import { legend, levelColumns, movementList } from "./stock-tables.js";
import { columnsFilter, stockGrid } from "./stock-grid.js";
import { foldedToolbar } from "./toolbar-folded.js";
import { choicesOf } from "./variants.js";
import { go } from "./view.js";
import { t } from "../shared/text.js";

/** @typedef {import("./view.js").View} View */

const DAY = 86_400_000;

/**
 * @param {{ location: string }} one
 * @param {{ location: string }} other
 */
const byLocationName = (one, other) => locationName(one.location).localeCompare(locationName(other.location), undefined, { numeric: true });

/**
 * Returns the field that chooses a past moment, in the reader's time zone.
 * @param {View} view
 */
function momentFilter(view) {
  /** @param {Date} date */
  const local = (date) => (Number.isNaN(date.getTime()) ? "" : new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19));
  const control = input("as_of", { type: "datetime-local", value: local(new Date(view.query.as_of)), onchange: () => {
    const date = new Date(control.value);
    // While a year is being typed it is 2, 20 and 202; a future moment is the present.
    if (!(date.getFullYear() < 1970)) view.setQuery({ as_of: date.getTime() < Date.now() ? date.toISOString() : "" });
  } });
  const node = field(t("stockAsOf"), control);
  node.classList.add("moment");
  return node;
}

/** @param {View} view */
const pastNotice = (view) => Boolean(view.query.as_of) && notice("info", t("stockPast", { time: when(view.query.as_of) }),
  link(url(location.pathname, { ...view.query, as_of: "" }), t("stockBackToNow"), "button"));

/**
 * @param {View} view
 * @param {API.Item} [item]
 */
const receiveButton = (view, item) => may("stock") && myLocations().length > 0
  && button(t("stockReceiveGoods"), () => go(url("/office/receiving", { location: view.query.location, sku: item?.sku, back: view.address })), { kind: "primary" });

/**
 * @param {View} view
 * @param {"grid" | "levels" | "movements"} current
 */
function showHeading(view, current) {
  view.title(t("officeScreen_stock"), { actions: receiveButton(view) });
  view.add(tabs(t("officeScreen_stock"), [
    { href: "/office/stock/grid", label: t("stockByLocation"), isCurrent: current === "grid" },
    { href: "/office/stock/levels", label: t("stockLevels"), isCurrent: current === "levels" },
    { href: "/office/stock/movements", label: t("stockMovements"), isCurrent: current === "movements" }]));
}

const noStock = () => emptyState(t("stockNone"), t("stockNoneHint"), may("imports") && link("/office/files?kind=stock", t("stockImport"), "button"));

/** @param {View} view */
function showGrid(view) {
  showHeading(view, "grid");
  const search = searchFilter(view, t("officeFindProduct"), t("officeFindProductHint"));
  view.add(card(null, columnsFilter(view) ? foldedToolbar(view, search, columnsFilter(view)) : toolbar(search),
    stockGrid(view, { label: t("stockGrid"), empty: () => (view.query.q ? emptyState(t("stockNoMatch"), "", link("/office/stock/grid", t("stockShowAll"), "button")) : noStock()) }),
    h("div", { class: "pager" }, h("p", { class: "muted small" }, t("stockGridLegend")), exportLink("/v1/levels"))));
}

/** @param {View} view */
function showLevels(view) {
  showHeading(view, "levels");
  const isOneLocation = () => Boolean(view.query.location) || myLocations().length === 1;
  view.add(card(null,
    foldedToolbar(view, searchFilter(view, t("officeFindProduct"), t("officeFindProductHint")), locationFilter(view),
      filter(view, "filter", t("stockShow"), ["", "low", "sold_out", "negative", "in_stock"].map((name) => [name, t(`stockFilter_${name}`)])), momentFilter(view)),
    legend(),
    view.list({
      path: "/v1/levels", member: "levels", label: t("stockLevels"), key: (level) => `${level.sku}@${level.location}`,
      parameters: () => ({ q: view.query.q, location: view.query.location, filter: view.query.filter, as_of: view.query.as_of }),
      // A search lists each item at all its locations, and any other list takes one location after another.
      group: { key: ({ product, productTitle, location }) => product && productTitle && (view.query.q ? product : `${product}@${location}`), heading: ([first]) => h("strong", {}, first.productTitle) },
      above: ({ levels: [first] }) => pastNotice(view) || (isOneLocation() && first && h("p", {}, `${locationName(first.location)} `, freshness(first))),
      columns: () => levelColumns({ hasProduct: true, hasLocation: !isOneLocation(), isPast: Boolean(view.query.as_of) }),
      empty: () => (view.query.q || view.query.filter || view.query.as_of
        ? emptyState(t("stockNoMatch"), "", link(url("/office/stock/levels", { location: view.query.location }), t("stockShowAll"), "button"))
        : noStock()),
    })));
}

/**
 * Returns the chart of the units for sale over time.
 * @param {View} view
 * @param {API.Item} item
 */
function history(view, item) {
  const { sku } = item;
  let cached = { key: "", points: /** @type {API.LevelPoint[]} */ ([]) };
  const load = async () => {
    const { location, as_of: until, days = "30" } = view.query;
    // A history costs many look-ups, so it is read again only when this product has moved.
    const { movements } = await read("/v1/stock-movements", { sku, location, until, page_size: 1 });
    const key = JSON.stringify([view.query, movements[0]?.position]);
    if (key === cached.key) return cached.points;
    const from = new Date((Date.parse(until) || Date.now()) - (Number.parseInt(days, 10) % 10_000 || 30) * DAY).toISOString();
    const { points } = await read("/v1/level-history", { sku, location, from, until, points: 120 });
    cached = { key, points };
    return points;
  };
  return view.live(load, (/** @type {API.LevelPoint[]} */ points) => chart({
    label: t("stockHistory"), kind: "steps", format: (quantity) => formatQuantity(quantity, item, { minimumFractionDigits: 0 }),
    points: points.map(({ time, sellable }) => ({ time: Date.parse(time), label: when(time), value: sellable })) }));
}

/**
 * Returns the panel with the grid of an item's fellow variants. It hides at a past moment, whose stock would be mixed up with today's.
 * @param {View} view
 * @param {API.Item} item
 */
function variantsGrid(view, item) {
  const title = t("variantsOf", { title: productTitleOf(item) });
  const panel = card({ title, actions: columnsFilter(view) }, stockGrid(view, { label: title, product: item.product, empty: noStock }));
  return [panel, view.live(async () => null, () => { panel.hidden = Boolean(view.query.as_of); }, { isLive: false })];
}

/**
 * @param {View} view
 * @param {string} sku
 */
async function showProduct(view, sku) {
  /** @type {[string, string]} */
  const back = ["/office/stock", t("officeScreen_stock")];
  view.title(sku, { back });
  const item = await read(`/v1/items/${segment(sku)}`);
  view.title(itemName(item), { back, lead: item.sku, actions: [
    link(`/office/products/${segment(sku)}`, t("stockSeeProduct"), "button"),
    may("stock") && link(url("/office/transfers", { new: 1, sku }), t("stockTransfer"), "button"), receiveButton(view, item)] });
  const parameters = () => ({ sku, location: view.query.location, as_of: view.query.as_of });
  const levels = view.live(() => readRows("/v1/levels", "levels", parameters(), Infinity), ({ rows }) => [
    pastNotice(view),
    figures(["sellable", "onHand", "reserved", "incoming"].map((bucket) => [t(`stockBucket_${bucket}`), formatQuantity(sum(rows, (row) => row[bucket]), item)])),
    rows.length
      ? [table({ label: t("stockByLocation"), rows: rows.sort(byLocationName), key: (level) => level.location,
        columns: levelColumns({ hasProduct: false, hasLocation: true, isPast: Boolean(view.query.as_of) }) }),
        h("div", { class: "pager" }, exportLink(url("/v1/levels", parameters())))]
      : emptyState(t("stockNone"), t("stockNoneOfProduct")),
  ]);
  view.add(
    Boolean(item.product) && variantsGrid(view, item),
    toolbar(locationFilter(view), momentFilter(view)),
    card(item.product ? `${t("stockByLocation")}: ${choicesOf(item)}` : t("stockByLocation"), levels, legend()),
    card(t("reportsName_last-counted"), view.live(() => readReport("/v1/reports/last-counted", { sku, location: view.query.location, page_size: 500 }),
      ({ rows = [], progress }) => (rows.length > 0 ? lastCountedTable(rows.sort(byLocationName), false)
        : h("p", { class: "muted" }, progress < 100 ? t("reportsPreparing", { progress }) : t("stockNoneOfProduct"))), { isLive: false })),
    card({ title: t("stockHistory"), actions: filter(view, "days", t("stockPeriod"), ["1", "7", "", "90", "365"].map((days) => [days, t("stockDays", { count: Number(days || 30) })])) },
      history(view, item)),
    card({ title: t("stockMovements"), actions: movementFilter(view) }, movementList(view, sku)));
}

/** @param {View} view */
const movementFilter = (view) => filter(view, "moves", t("stockShow"), [["", t("stockGoodsOnly")], ["all", t("stockAllMoves")]]);

/** @param {View} view */
export async function show(view) {
  if (view.query.as_of && Number.isNaN(Date.parse(view.query.as_of))) view.setQuery({ as_of: "" });
  const [part, sku] = view.path;
  if (part === "product" && sku) return showProduct(view, sku);
  // The grid compares locations as they are now, so any narrower question is one for the list.
  const { location, filter: only, as_of: moment } = view.query;
  if (part === "grid" || (!part && myLocations().length > 1 && !location && !only && !moment)) return showGrid(view);
  if (part !== "movements") return showLevels(view);
  showHeading(view, "movements");
  view.add(card(null, foldedToolbar(view, movementFilter(view), locationFilter(view), momentFilter(view)), movementList(view)));
}
