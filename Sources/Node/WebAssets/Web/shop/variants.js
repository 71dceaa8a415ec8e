// The variants of one product: a picker of their options, and a table of what is in stock in which store.
import { amount } from "../shared/amounts.js";
import { list, segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { swatch } from "./pictures.js";
import { isStore, locationsOf, nameOf } from "./places.js";
import { availability, gathered, shelf } from "./stock.js";
import { t } from "../shared/text.js";

/** @typedef {{ sku: string, title?: string, product?: string, productTitle?: string, image?: string, options?: { name: string, value: string }[] }} Variant */

/** The table has at most this many columns, each of which costs a request. */
const COLUMNS_MAX = 20;

/**
 * Returns the title of an item's whole product.
 * @param {Variant} item
 */
export const productTitle = (item) => item.productTitle || item.title || item.sku;

/**
 * Returns an item's options as text, such as "Size: M", or "" if it has none.
 * @param {Variant} item
 */
export const optionsText = (item) => (item.options ?? []).map(({ name, value }) => `${name}: ${value}`).join(" · ");

/**
 * Returns whether an availability lets a customer order now, if only as a request to an offline store.
 * @param {API.Availability} entry
 */
export const isOnOffer = (entry) => ["IN_STOCK", "LOW_STOCK", "BACKORDER"].includes(entry?.status);

/**
 * Returns the active variants of an item's product, or nothing if there is no choice among them.
 * @param {Variant} item
 * @returns {Promise<Variant[]>}
 */
export async function variantsOf(item) {
  if (!item.product) return [];
  const { rows } = await list(`/v1/items?product=${segment(item.product)}`, "items");
  // The list comes from the database, which may not have a new item yet.
  const variants = rows.some(({ sku }) => sku === item.sku) ? rows : [...rows, item];
  return variants.length > 1 ? variants : [];
}

/**
 * Returns the product's option names, and a function that gives a variant's value for each.
 *
 * If the options don't distinguish all variants, there is one option whose values are the variants' titles, so that each can be chosen.
 * @param {Variant[]} variants
 * @returns {{ names: string[], valuesOf: (variant: Variant) => string[] }}
 */
function optionsOf(variants) {
  const names = [...new Set(variants.flatMap(({ options = [] }) => options.map(({ name }) => name)))];
  /** @param {Variant} variant */
  const valuesOf = ({ options = [] }) => names.map((name) => options.find((one) => one.name === name)?.value ?? "–");
  if (new Set(variants.map((one) => JSON.stringify(valuesOf(one)))).size === variants.length) return { names, valuesOf };
  const hasOwnTitles = new Set(variants.map(({ title }) => title)).size === variants.length;
  return { names: [t("variant")], valuesOf: ({ sku, title }) => [(hasOwnTitles && title) || sku] };
}

/**
 * Returns, for each option, its values with the variant that choosing each leads to.
 *
 * That is the variant that keeps most of the other options. It is `isExact` if it keeps them all.
 * @param {Variant} item
 * @param {Variant[]} variants
 */
function choicesFor(item, variants) {
  const { names, valuesOf } = optionsOf(variants);
  const own = valuesOf(variants.find(({ sku }) => sku === item.sku) ?? item);
  return names.map((name, index) => {
    /** @type {Map<string, { value: string, sku: string, changes: number, isExact: boolean }>} */
    const nearest = new Map();
    for (const variant of variants) {
      const values = valuesOf(variant);
      const changes = values.filter((value, at) => at !== index && value !== own[at]).length;
      if (changes >= (nearest.get(values[index])?.changes ?? Infinity)) continue;
      nearest.set(values[index], { value: values[index], sku: variant.sku, changes, isExact: changes === 0 });
    }
    return { name, own: own[index], choices: [...nearest.values()] };
  });
}

/**
 * Returns a table's cell with the stock of one variant at one store.
 * @param {API.Availability} entry
 */
function stockCell(entry) {
  const { kind, key, values } = entry ? shelf(entry) : { kind: "out", key: "outOfStock", values: {} };
  const short = entry?.available > 0 ? t(entry.availableCapped ? "cappedCount" : "exactCount", { count: amount(entry.available, entry) }) : "–";
  return h("td", { class: "number", "data-kind": kind, title: t(key, values) },
    h("span", { "aria-hidden": "true" }, short), h("span", { class: "hidden" }, t(key, values)));
}

/**
 * Returns the table of stock by store for the option with the most values, such as the size. It loads only while it is near the screen.
 * @param {ReturnType<typeof choicesFor>} options
 */
function stockTable(options) {
  const across = options.reduce((most, one) => (one.choices.length > most.choices.length ? one : most));
  const columns = across.choices.filter(({ isExact }) => isExact).slice(0, COLUMNS_MAX);
  const fixed = options.filter((one) => one !== across).map(({ name, own }) => `${name}: ${own}`).join(", ");
  const caption = fixed ? `${across.name} (${fixed})` : across.name;
  const frame = h("div", { class: "variant-frame", tabindex: "0", role: "group", "aria-label": t("stockByStore") }, h("p", { class: "muted" }, t("loading")));
  let isNear = false;
  const refresh = gathered(async () => {
    if (!isNear) return;
    const lists = await Promise.all(columns.map(async ({ sku }) => new Map((await locationsOf(sku)).locations.map((place) => [place.location, place]))));
    const places = [...new Map(lists.flatMap((one) => [...one])).values()].filter(isStore).sort((one, other) => nameOf(one).localeCompare(nameOf(other)));
    frame.replaceChildren(places.length === 0 ? h("p", { class: "muted" }, t("inNoStore")) : h("table", {}, h("caption", {}, caption),
      h("thead", {}, h("tr", {}, h("th", { scope: "col" }, t("store")), columns.map(({ value }) => h("th", { scope: "col" }, value)))),
      h("tbody", {}, places.map((place) => h("tr", {}, h("th", { scope: "row" }, nameOf(place)), lists.map((one) => stockCell(one.get(place.location))))))));
  }, 300);
  const node = h("section", { class: "variant-stock" }, h("h2", {}, t("stockByStore")), frame);
  new IntersectionObserver((entries) => { isNear = entries.at(-1).isIntersecting; refresh(); }, { rootMargin: "100%" }).observe(node);
  return { node, refresh };
}

/**
 * Returns the picker of an item's variants, and their table of stock.
 * @param {Variant} item
 * @param {Variant[]} variants
 * @param {(sku: string, key: string) => void} choose Gets the chosen variant, and the `data-key` of the control that chose it.
 */
export function variantPicker(item, variants, choose) {
  const options = choicesFor(item, variants);
  const table = stockTable(options);
  const groups = options.map(({ name, own, choices }, index) => ({
    name,
    buttons: choices.map(({ value, sku, isExact }) => {
      const key = `option ${index} ${value}`;
      const note = h("span", { class: "hidden" });
      const node = h("button", {
        type: "button", class: "chip", "data-key": key, "aria-pressed": String(value === own), onclick: () => choose(sku, key),
      }, h("span", {}, swatch({ name, value }), value), note);
      return { sku, isExact, node, note };
    }),
  }));
  const buttons = groups.flatMap((group) => group.buttons);
  const skus = [...new Set(buttons.map(({ sku }) => sku))];
  let place = "";
  const refresh = gathered(async () => {
    table.refresh();
    const { found } = await availability(skus, 0, place);
    for (const { sku, isExact, node, note } of buttons) {
      const isOut = !isExact || !isOnOffer(found.get(sku));
      node.dataset.kind = isOut ? "out" : "in";
      note.textContent = isOut ? ` (${t(isExact ? "outOfStock" : "noSuchCombination")})` : "";
    }
  });
  refresh();
  return {
    node: h("div", { class: "variants" }, groups.map((group) => h("fieldset", {}, h("legend", {}, group.name), group.buttons.map(({ node }) => node)))),
    table: table.node,
    /** The variants whose stock the picker shows. */
    skus,
    refresh,
    /**
     * Marks what is sold out at one store, or everywhere for "".
     * @param {string} location
     */
    showAt(location) { place = location; refresh(); },
  };
}
