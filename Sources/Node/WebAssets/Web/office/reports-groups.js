// The ways in which a report adds up items: by product with its variants together, or by an attribute or an option.
import { h } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { read, url } from "./data.js";
import { link, productCell } from "./parts.js";

const ATTRIBUTE = "attribute:";

/**
 * Returns the options of "Group by" that rank items. Each value is one that `groupParameters` knows.
 * @returns {Promise<string[][]>}
 */
export async function itemGroupings() {
  // A report is useful without its attributes, so a failure only hides them.
  const { facets = {} } = await read("/v1/items", { facets: true, page_size: 1 }).catch(() => ({}));
  return [["products", t("reportsBy_products")], ["product", t("reportsBy_product")],
    ...Object.keys(facets).map((name) => [ATTRIBUTE + name, capitalized(name)])];
}

/** @param {string} name */
const capitalized = (name) => name.replace(/^./u, (letter) => letter.toUpperCase());

/**
 * Returns a route's parameters for a value of "Group by".
 * @param {string} [by]
 */
export const groupParameters = (by) => (by === "products" || by?.startsWith(ATTRIBUTE) ? { by: "product", group: by === "products" ? "product" : by } : { by });

/**
 * Returns the name of a row about an item or a group.
 * @param {{ sku?: string, title?: string }} row
 */
export const groupLabel = ({ sku, title }) => title || sku || t("reportsNoValue");

/**
 * Returns the first column of a report by item or by group.
 * @param {{ group?: string }} answer
 * @returns {import("./parts.js").Column}
 */
export function groupColumn({ group }) {
  if (group?.startsWith(ATTRIBUTE)) return { label: capitalized(group.slice(ATTRIBUTE.length)), cell: groupLabel };
  return { label: t("officeProduct"), cell: (row) => (row.sku ? productCell(row)
    : h("div", { class: "named" }, link(url("/office/stock/grid", { q: row.title }), row.title), h("span", { class: "muted small" }, t("reportsAllVariants")))) };
}
