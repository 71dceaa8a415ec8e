// The variants of one product, as the screens "Products" and "Stock" show them.
import { unitPrice } from "../shared/amounts.js";
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { itemName, productTitleOf } from "../shared/names.js";
import { may, readRows, url } from "./data.js";
import { dialog, field, input, Invalid } from "./forms.js";
import { button, card, link, productCell, table } from "./parts.js";
import { quantityColumn } from "./quantities.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/** A grouped list has at most this many variants of one product. */
export const VARIANTS_MAX = 250;
/** One batch has at most this many writes. */
export const WRITES_MAX = 100;

/**
 * Returns a variant's name among the others of its product, such as "M · Black".
 * @param {Partial<API.Item>} variant
 */
export const choicesOf = (variant) => variant.options?.map(({ value }) => value).join(" · ") || itemName(variant);

/**
 * Returns the link to the form for more variants of an item's product, which take this item's values.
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
 * Returns all variants of a product, oldest first.
 * @param {string} product
 * @param {"active" | "all"} state
 * @returns {Promise<API.Product[]>}
 */
export const readVariants = async (product, state = "active") => (await readRows("/v1/products", "products", { product, state }, Infinity)).rows;

/**
 * Asks for a product's new name, and gives it to all its variants at once. A variant whose own name starts with the old one follows.
 * @param {API.Product} variant
 */
function renameAll(variant) {
  const former = productTitleOf(variant);
  dialog({
    title: t("variantsRenameTitle", { title: former }), submit: t("officeSave"),
    body: field(t("productsTitle"), input("name", { value: former, required: true })),
    action: async ({ name }) => {
      const variants = await readVariants(variant.product, "all");
      if (variants.length > WRITES_MAX) throw new Invalid(t("productsBulkLimit", { count: WRITES_MAX }));
      await write("/v1/batches", { writes: variants.map(({ sku, title, version }) => ({ path: "/v1/items:upsert", body: {
        sku, productTitle: name, title: title.startsWith(former) ? name + title.slice(former.length) : title, only: ["title", "productTitle"], expectedVersion: version,
      } })) });
      return t("officeSaved");
    },
  });
}

/**
 * Returns a panel that lists the variants of an item's product. For an item that is no variant, it offers to add some.
 * @param {import("./view.js").View} view
 * @param {() => Partial<API.Item>} current Returns the item, whose product may change.
 */
export function variantsCard(view, current) {
  /** @returns {Promise<API.Product[]>} */
  const load = async () => (current().product ? readVariants(current().product) : []);
  return view.live(load, (variants) => {
    if (!variants.length) return may("catalogue") && card({ title: t("variantsTitle"), lead: t("variantsNone"), actions: addLink(current(), "button") });
    const title = t("variantsOf", { title: productTitleOf(variants[0]) });
    const actions = [addLink(current(), "button"), may("catalogue") && button(t("variantsRename"), () => renameAll(variants[0]), { kind: "quiet" })];
    return card({ title, actions }, table({
      label: title, rows: variants, key: (variant) => variant.sku,
      columns: [
        { label: t("variantsName"), cell: (variant) => productCell({ sku: variant.sku, title: choicesOf(variant) }, `/office/products/${segment(variant.sku)}`) },
        { label: t("variantsPrice"), kind: "number", cell: (variant) => unitPrice(variant.price, variant) || "–" },
        quantityColumn("variantsSellable", "sellable"),
      ],
    }));
  });
}
