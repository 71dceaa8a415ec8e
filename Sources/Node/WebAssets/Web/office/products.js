// The screen "Products": the catalogue as a list, from which one product or many are changed.
import { unitPrice } from "../shared/amounts.js";
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { may, read } from "./data.js";
import { filter, searchFilter } from "./forms.js";
import { badge, card, emptyState, link, productCell } from "./parts.js";
import { selection } from "./products-bulk.js";
import { showEditor } from "./products-edit.js";
import { quantityColumn } from "./quantities.js";
import { foldedToolbar } from "./toolbar-folded.js";
import { variantsHeading } from "./variants.js";
import { picture } from "../shared/picture.js";
import { settings } from "../shared/settings.js";
import { t } from "../shared/text.js";

/** @typedef {import("./view.js").View} View */

/**
 * Returns a drop-down of the catalogue's categories, or nothing if it has none.
 * @param {View} view
 */
async function categoryFilter(view) {
  // The list is useful without this filter, so a failure only hides it.
  const { facets = {} } = await read("/v1/items", { facets: true, page_size: 1 }).catch(() => ({}));
  /** @type {string[]} */
  const values = facets[settings.category] ?? [];
  return values.length > 0 && filter(view, "attribute", t("productsCategory"),
    [["", t("productsAllCategories")], ...values.map((value) => [`${settings.category}:${value}`, value])]);
}

/** @param {View} view */
async function showList(view) {
  const mayEdit = may("catalogue");
  const add = () => mayEdit && link("/office/products?new=1", t("productsAdd"), "button primary");
  const bring = () => mayEdit && link("/office/files?kind=products", t("productsImport"), "button");
  view.title(t("officeScreen_products"), { actions: [bring(), add()] });
  const chosen = mayEdit ? selection() : null;
  const list = view.list({
    path: "/v1/products", member: "products", label: t("officeScreen_products"), key: (product) => product.sku,
    parameters: () => ({ q: view.query.q, state: view.query.state, attribute: view.query.attribute, sort: view.query.sort ?? "title", group: "product" }),
    group: { key: (variant) => variant.product, heading: variantsHeading },
    above: (page) => chosen?.showing(page.products),
    columns: [
      chosen?.column,
      { label: t("officeProduct"), cell: (product) => h("div", { class: "product-name" }, picture(product),
        productCell(product, `/office/products/${segment(product.sku)}`), product.state === "ARCHIVED" && badge("plain", t("productsArchived"))) },
      { label: t("productsPrice"), kind: "number", cell: (product) => unitPrice(product.price, product) || "–" },
      quantityColumn("productsSellable", "sellable"), quantityColumn("productsIncoming", "incoming"),
    ],
    empty: () => (view.query.q || view.query.state || view.query.attribute
      ? emptyState(t("productsNoMatch"), t("productsNoMatchHint"), link("/office/products", t("productsShowAll"), "button"))
      : emptyState(t("productsNone"), t("productsNoneHint"), add())),
  });
  view.add(card(null,
    foldedToolbar(view, searchFilter(view, t("officeFindProduct"), t("officeFindProductHint")), await categoryFilter(view),
      filter(view, "state", t("officeStatus"), [["", t("productsActive")], ["archived", t("productsArchived")], ["all", t("productsAll")]]),
      filter(view, "sort", t("sortBy"), [["", t("productsTitle")], ["newest", t("sortNewest")], ["price", t("sortCheapest")], ["price_descending", t("sortDearest")]])),
    chosen?.bar, list));
}

/** @param {View} view */
export function show(view) {
  return view.path.length || (view.query.new && may("catalogue")) ? showEditor(view, view.path[0]) : showList(view);
}
