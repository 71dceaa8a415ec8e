// The lines of a cart or an order, and what they come to.
import { amount, unitPrice } from "../shared/amounts.js";
import { get, segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { openingHours } from "./hours.js";
import { isMeasured, linePrice, toleranceOf as itemTolerance } from "../shared/measure.js";
import { itemName } from "../shared/names.js";
import { productPicture } from "./pictures.js";
import { money, t, total } from "../shared/text.js";
import { optionsText } from "./variants.js";

/** @typedef {{ sku: string, location: string, unit?: string, decimals?: number }} Place The item and the location of a line. */
/** @typedef {Place & { quantity: number, waiting?: number, price?: API.Price, total?: API.Price | null, note?: string | false, badge?: HTMLElement | false }} Line */

/** Items and places by their ids; asked for once. */
const items = new Map();
const places = new Map();

/**
 * Loads the items and places of the lines, and further places by their ids.
 *
 * @param {Place[]} lines
 * @param {string[]} [locations]
 */
export async function learn(lines, locations = []) {
  /** @type {(known: Map<string, object>, path: string, ids: string[]) => Promise<void>[]} */
  const ask = (known, path, ids) => [...new Set(ids)].filter((id) => id && !known.has(id)).map(async (id) => {
    try { known.set(id, (await get(`${path}/${segment(id)}`)).data); } catch { /* the id has to do */ }
  });
  await Promise.all([
    ...ask(items, "/v1/items", lines.map((line) => line.sku)),
    ...ask(places, "/v1/locations", [...lines.map((line) => line.location), ...locations]),
  ]);
}

/** @param {string} sku */
export const itemOf = (sku) => items.get(sku) ?? { sku };
/**
 * The item's name, with its size and colour.
 *
 * @param {string} sku
 */
export const titleOf = (sku) => itemName(itemOf(sku));
/**
 * The percentage by which the quantity that is handed over may differ from the line's.
 *
 * @param {Place} line
 */
export const toleranceOf = (line) => (isMeasured(line) && itemTolerance(itemOf(line.sku))) || 0;
/** @param {{ location: string }[]} lines */
export const placesOf = (lines) => [...new Set(lines.map((line) => places.get(line.location)?.name || line.location))].join(" + ");

/**
 * Returns the units of each SKU over all places, in the order of the lines.
 *
 * @param {{ sku: string, quantity: number }[]} lines
 * @returns {Map<string, number>}
 */
export function quantitiesOf(lines) {
  const quantities = new Map();
  for (const { sku, quantity } of lines) quantities.set(sku, (quantities.get(sku) ?? 0) + quantity);
  return quantities;
}

/**
 * Returns a store's address and opening hours, or null if it has neither.
 *
 * @param {string} id
 */
export function storeCard(id) {
  const store = places.get(id);
  if (!store?.address && !store?.openingHours) return null;
  return h("div", { class: "store-card" }, h("p", { class: "store-name" }, store.name || id),
    store.address && h("p", { class: "store-address" }, store.address), openingHours(store));
}

/**
 * Lists lines at their own `total` or `price`, and with their `note` and `badge`.
 *
 * @param {Line[]} lines
 * @param {(line: Line) => Node[]} [controls] Returns what stands before and behind the price.
 */
export function lineList(lines, controls = (line) => [h("span", { class: "number line-amount" }, isMeasured(line) ? amount(line.quantity, line) : `× ${line.quantity}`)]) {
  return h("ul", { class: "lines" }, lines.map((line) => {
    const item = itemOf(line.sku);
    const [before, behind] = controls(line);
    const each = line.price && (isMeasured(line) ? unitPrice(line.price, line) : line.quantity > 1 && t("each", { price: money(line.price) }));
    return h("li", { class: "line" }, productPicture(item),
      h("div", { class: "line-text" }, h("a", { href: `/item/${segment(line.sku)}`, class: "line-title" }, item.title || item.sku),
        h("p", { class: "muted small" }, [optionsText(item), t("fromPlace", { place: placesOf([line]) }), each].filter(Boolean).join(" · ")),
        line.note && h("p", { class: "small line-note" }, line.note), line.badge),
      h("div", { class: "line-amounts" }, before, h("p", { class: "number line-price" }, money(line.total ?? linePrice(line.price, line.quantity, line))), behind));
  }));
}

/**
 * Returns a note that the total may still change with the weight, or null if no line has a tolerance.
 *
 * @param {Place[]} lines
 */
export function toleranceNote(lines) {
  const percent = Math.max(0, ...lines.map(toleranceOf));
  return percent > 0 ? h("p", { class: "muted small tolerance-note" }, t("toleranceNote", { percent })) : null;
}

/** @param {Line[]} lines */
export function sum(lines, label = t("total"), className = "total") {
  const text = total(lines.map((line) => [linePrice(line.price, line.quantity, line), 1]));
  return text ? h("p", { class: className }, h("span", {}, label), h("strong", { class: "number" }, text)) : null;
}
