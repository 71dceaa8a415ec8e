// The grid of the units for sale: a row for each product, which opens into its variants, and a column for each location.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { itemName, productTitleOf } from "../shared/names.js";
import { number, t } from "../shared/text.js";
import { myLocations } from "./data.js";
import { filter } from "./forms.js";
import { badge, link, locationCell } from "./parts.js";
import { quantityTotal } from "./quantities.js";
import { choicesOf, VARIANTS_MAX } from "./variants.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {import("./data.js").Place} Place
 */

/** The number of locations that the grid shows at a time. */
const COLUMNS = 8;
const PAGE_SIZE = 30;

/** Returns the caller's open locations, by name, in sets that each fill the grid. A closed location has no stock. */
function columnSets() {
  const places = myLocations().filter(({ state }) => state !== "CLOSED");
  return Array.from({ length: Math.ceil(places.length / COLUMNS) }, (_, index) => places.slice(index * COLUMNS, (index + 1) * COLUMNS));
}

/** @param {View} view */
const shownPlaces = (view) => columnSets()[Number(view.query.columns ?? 0)] ?? columnSets()[0] ?? [];

/**
 * Returns the drop-down that chooses the grid's locations, or nothing if it shows them all.
 * @param {View} view
 */
export const columnsFilter = (view) => columnSets().length > 1 && filter(view, "columns", t("stockGridColumns"),
  columnSets().map((places, index) => [index ? String(index) : "", [...new Set([places[0].name, places.at(-1).name])].join(" – ")]));

/**
 * Returns a cell with the sum of some items' units, which is a dash if none of them has ever been there.
 * @param {API.Product[]} items
 * @param {(item: API.Product) => number | undefined} unitsOf
 */
function sumCell(items, unitsOf) {
  const stocked = items.filter((item) => unitsOf(item) !== undefined);
  if (!stocked.length) return h("td", { class: "muted" }, "–");
  const sum = quantityTotal(stocked, unitsOf);
  return h("td", { "data-none": stocked.every((item) => unitsOf(item) <= 0) }, typeof sum === "number" ? number(sum) : sum);
}

/**
 * @param {string} key
 * @param {unknown} name
 * @param {API.Product[]} items
 * @param {Place[]} places
 */
const gridRow = (key, name, items, places) => h("tr", { "data-key": key }, h("th", { scope: "row" }, name),
  sumCell(items, (item) => item.sellable),
  places.map(({ id }) => sumCell(items, (item) => item.levels?.find(({ location }) => location === id)?.sellable)));

/**
 * @param {API.Product} item
 * @param {string} name
 * @param {Place[]} places
 */
const itemRow = (item, name, places) => gridRow(item.sku, h("div", { class: "named" },
  link(`/office/stock/product/${segment(item.sku)}`, name), name !== item.sku && h("span", { class: "muted small" }, item.sku)), [item], places);

/**
 * Returns the items in the order of the rows, with all variants of a product at the place of its first.
 * @param {API.Product[]} items
 * @returns {API.Product[][]}
 */
function byProduct(items) {
  const groups = new Map();
  for (const item of items) groups.set(item.product || item, [...groups.get(item.product || item) ?? [], item]);
  return [...groups.values()];
}

/**
 * Returns the live grid. Without a search it has whole products; with one, only the variants that match.
 * @param {View} view
 * @param {{ label: string, product?: string, empty: () => unknown }} content With `product`, the grid has only its variants.
 */
export function stockGrid(view, { label, product, empty }) {
  /** @type {Map<string, boolean>} The products that the user has opened or closed. It outlasts a redraw, as does the scroll position. */
  const opened = new Map();
  let scrolled = 0;
  const search = () => (product ? "" : view.query.q);
  /**
   * @param {API.Product[]} variants
   * @param {Place[]} places
   */
  const productRows = (variants, places) => {
    const [first] = variants;
    const body = h("tbody", { class: "variants" });
    /** @param {boolean} isOpen */
    const show = (isOpen) => {
      toggle.ariaExpanded = String(isOpen);
      while (body.rows.length > 1) body.deleteRow(1);
      if (isOpen) body.append(...variants.map((variant) => itemRow(variant, choicesOf(variant), places)));
    };
    const toggle = h("button", { type: "button", onclick: () => {
      opened.set(first.product, toggle.ariaExpanded !== "true");
      show(opened.get(first.product));
    } }, productTitleOf(first));
    const count = variants.length;
    const note = search() ? t("variantsMatching", { count }) : count < VARIANTS_MAX ? t("variantsCount", { count }) : t("variantsFirst", { count });
    body.append(gridRow(`product ${first.product}`, h("div", { class: "named" }, toggle, h("span", { class: "muted small" }, note)), variants, places));
    show(opened.get(first.product) ?? Boolean(product || search()));
    return body;
  };
  /** @param {API.ProductPage} page */
  const draw = ({ products }) => {
    const places = shownPlaces(view);
    const offline = new Set(products.flatMap(({ levels = [] }) => levels).filter(({ connected }) => connected === false).map(({ location }) => location));
    const node = h("div", { class: "stock-grid", role: "region", "aria-label": label, tabindex: 0, onscroll: () => { scrolled = node.scrollLeft; } },
      h("table", {},
        h("thead", {}, h("tr", {}, h("th", { scope: "col" }, t("officeProduct")), h("th", { scope: "col" }, t("stockGridTotal")),
          places.map(({ id }) => h("th", { scope: "col" }, locationCell(id), offline.has(id) && h("div", {}, badge("warn", t("stockGridOffline"))))))),
        byProduct(products).map((items) => (items[0].product ? productRows(items, places) : h("tbody", {}, itemRow(items[0], itemName(items[0]), places))))));
    queueMicrotask(() => { node.scrollLeft = scrolled; });
    return node;
  };
  return view.list({
    path: "/v1/products", member: "products", exports: false, pageSize: PAGE_SIZE, draw, empty,
    parameters: () => (search() ? { q: search(), sort: "title" } : { product, group: "product", sort: "title" }),
    details: () => ({ level_at: shownPlaces(view).map(({ id }) => id) }),
  });
}
