// The card of a product in the catalogue.
import { unitPrice } from "../shared/amounts.js";
import { segment } from "../shared/api.js";
import { h, say } from "../shared/dom.js";
import { itemName } from "../shared/names.js";
import { t } from "../shared/text.js";
import { bestMatches } from "./matching.js";
import { productPicture, swatch } from "./pictures.js";
import { shelf, stockLine } from "./stock.js";
import { isOnOffer, productTitle } from "./variants.js";

/** @typedef {import("./variants.js").Variant & { price?: API.Price | null, unit?: string, decimals?: number }} Item */

const SWATCHES_MAX = 6;

/**
 * Returns the words and the kind for the stock of a product's variants, given the availability of each.
 * @param {API.Availability[]} entries
 */
function variantsShelf(entries) {
  if (entries.includes(undefined)) return shelf(undefined);
  const count = entries.filter(isOnOffer).length;
  if (count === 0) return { kind: "out", key: "outOfStock", values: {} };
  return { kind: "in", key: count < entries.length ? "variantsInStock" : "allVariantsInStock", values: { count, all: entries.length } };
}

/**
 * Returns the lowest price among items or availabilities, with "From" if another is higher.
 * @param {(Item | API.Availability)[]} entries
 */
function lowestPrice(entries) {
  const priced = entries.filter(({ price }) => price).sort((one, other) => one.price.amount - other.price.amount);
  const [low, high] = [priced[0], priced.at(-1)].map((entry) => unitPrice(entry?.price, entry));
  return low === high ? low || t("noPrice") : t("priceFrom", { price: low });
}

/**
 * Returns a dot for each of a product's first colours.
 * @param {Item[]} variants
 */
function swatches(variants) {
  const options = new Map(variants.flatMap(({ options = [] }) => options).map((option) => [`${option.name}:${option.value}`, option]));
  const dots = [...options.values()].map(swatch).filter(Boolean).slice(0, SWATCHES_MAX);
  return dots.length > 1 && h("span", { class: "swatches" }, dots);
}

/**
 * Returns the card of an item, or of a whole product if it has several variants.
 * @param {Item} item
 * @param {Item[]} all
 * @param {{ text: string, attributes: string[] }} wish
 */
export function card(item, all, wish) {
  const isProduct = all.length > 1;
  const variants = isProduct ? [item, ...all.filter(({ sku }) => sku !== item.sku)] : [item];
  const fitting = bestMatches(item, variants, wish);
  const titleOf = isProduct ? productTitle : itemName;
  /** @type {Map<string, API.Availability>} */
  const entries = new Map();
  const stock = stockLine("stock", isProduct ? variantsShelf : shelf);
  const price = h("p", { class: "price number" }, lowestPrice(variants));
  const title = h("h2", { class: "card-title" }, titleOf(item));
  let [offered] = fitting;
  const link = h("a", { href: `/item/${segment(offered.sku)}`, class: "card-link", "data-key": `item ${item.sku}` },
    productPicture(offered), title, h("div", { class: "card-row" }, price, swatches(all)), stock.node);

  /** Makes the card show and open the first fitting variant that can be ordered, if there is one. */
  function offer() {
    const next = fitting.find(({ sku }) => isOnOffer(entries.get(sku))) ?? fitting[0];
    if (next.image !== offered.image) link.firstChild.replaceWith(productPicture(next));
    offered = next;
    link.setAttribute("href", `/item/${segment(next.sku)}`);
  }

  return {
    node: h("li", { class: "card" }, link),
    skus: variants.map(({ sku }) => sku),
    get news() { return t("changedTo", { title: title.textContent, stock: stock.node.textContent }); },
    /** @param {Item} edited */
    rename(edited) { if (edited.sku === item.sku) say(title, titleOf(edited)); },
    /**
     * Shows one variant's availability, and returns whether the card's stock has changed.
     * @param {API.Availability} entry
     * @param {boolean} isLive
     */
    show(entry, isLive) {
      entries.set(entry.sku, entry);
      if (entry.price) say(price, lowestPrice(variants.map((one) => entries.get(one.sku) ?? one)));
      if (!isProduct) return stock.show(entry, isLive);
      offer();
      return stock.show(variants.map(({ sku }) => entries.get(sku)), isLive);
    },
  };
}
