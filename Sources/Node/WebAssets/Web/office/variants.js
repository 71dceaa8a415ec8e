// The variants of one product, as the screens "Products" and "Stock" show them.
import { unitPrice } from "../shared/amounts.js";
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { may, readRows, url } from "./data.js";
import { card, link, productCell, table } from "./parts.js";
import { quantityColumn } from "./quantities.js";
import { t } from "../shared/text.js";

const VARIANTS_MAX = 250;

/** @param {Partial<API.Item>} variant */
export const productTitleOf = ({ product, productTitle }) => productTitle || product;

/**
 * Returns the link to the form for another variant of the same product, which starts with this one's values.
 * @param {Partial<API.Item>} variant
 * @param {string} [className]
 */
const addLink = ({ sku }, className) => may("catalogue") && link(url("/office/products", { new: 1, like: sku }), t("variantsAdd"), className);

/**
 * Returns the heading of a product's variants in the list of products.
 * @param {API.Product[]} variants
 */
export const variantsHeading = (variants) => [
  h("strong", {}, productTitleOf(variants[0])), h("span", { class: "muted small" }, t("variantsCount", { count: variants.length })), addLink(variants.at(-1), "small")];

/**
 * Returns the active variants of a product, oldest first.
 * @param {string} product
 * @param {string} [location] Narrows their stock to one location.
 * @returns {Promise<API.Product[]>}
 */
export const readVariants = async (product, location) => (await readRows("/v1/products", "products", { product, location }, VARIANTS_MAX)).rows;

/**
 * Returns a panel that lists the variants of an item's product, and is empty for an item that is no variant.
 * @param {import("./view.js").View} view
 * @param {() => Partial<API.Item>} current Returns the item, whose product may change.
 * @param {string} path The address that each variant's SKU is appended to.
 */
export function variantsCard(view, current, path) {
  /** @returns {Promise<API.Product[]>} Nothing at a past moment, whose stock would be mixed up with today's. */
  const load = async () => (current().product && !view.query.as_of ? readVariants(current().product, view.query.location) : []);
  /** @param {API.Product} variant */
  const name = ({ sku, title, options }) => productCell({ sku, title: options.map(({ value }) => value).join(" · ") || title }, `${path}/${segment(sku)}`);
  const region = view.live(load, (variants) => {
    region.hidden = !variants.length;
    const title = t("variantsOf", { title: productTitleOf(current()) });
    return variants.length > 0 && card({ title, actions: addLink(current(), "button") }, table({
      label: title, rows: variants, key: (variant) => variant.sku,
      columns: [
        { label: t("variantsName"), cell: name },
        { label: t("variantsPrice"), kind: "number", cell: (variant) => unitPrice(variant.price, variant) || "–" },
        quantityColumn("variantsSellable", "sellable"),
      ],
    }));
  });
  return region;
}
