// The back office's screen "Purchases": the list of purchase orders, and one order as it is shown and printed.
import { h } from "../shared/dom.js";
import { dayText, orderLink, readSuppliers, supplierLink } from "./buying.js";
import { rateOf, totalCell, unitCostCell } from "./cost-fields.js";
import { locationName, may, read, session, today, url } from "./data.js";
import { filter, locationFilter, toolbar } from "./forms.js";
import { badge, button, card, emptyState, facts, locationCell, productCell, table, when } from "./parts.js";
import { corrections, orderActions } from "./purchases-actions.js";
import { showEditOrder, showNewOrder } from "./purchases-draft.js";
import { quantityColumn } from "./quantities.js";
import { go } from "./view.js";
import { money, t } from "../shared/text.js";

/** @typedef {import("./view.js").View} View */

const FILTERS = ["draft", "expected", "closed", "all"];
/** @type {Record<string, import("./parts.js").Tone>} */
const TONES = { ORDERED: "info", PARTLY_RECEIVED: "info", CLOSED: "good" };

/** @param {API.ListedPurchaseOrder} order */
function status({ state, expected, location }) {
  const isLate = TONES[state] === "info" && expected !== null && expected < today(location);
  return h("div", { class: "states" }, badge(TONES[state] ?? "plain", t(`purchase_${state}`)), isLate && badge("warn", t("purchaseLate")));
}

/**
 * Returns what a line's invoices charge, in all and for one unit. On an invoice, 0 means free goods.
 * @param {API.ListedPurchaseOrder["lines"][number]} line
 * @param {string} currency
 */
function invoicedCell(line, currency) {
  if (!line.invoiced) return "–";
  if (!line.invoicedCost) return t("purchaseFree");
  return [h("div", {}, money({ amount: line.invoicedCost, currency })),
    h("div", { class: "muted small" }, t(line.unit ? "purchaseAtRate" : "purchaseEach", { cost: unitCostCell(line.invoicedCost, line.invoiced, currency, line) }))];
}

/**
 * @param {API.ListedPurchaseOrder} order
 * @param {API.Invoice[]} invoices
 */
function details(order, invoices) {
  const { lines, currency } = order;
  const { address, taxId } = /** @type {Partial<API.Location>} */ (session.locations.get(order.location) ?? {});
  /**
   * Returns a column unless it is zero in every line, so that a new order prints as the supplier needs it.
   * @param {string} key
   * @param {keyof API.ListedPurchaseOrder["lines"][number]} member
   */
  const optional = (key, member) => lines.some((line) => line[member]) && quantityColumn(key, member);
  const hasChanged = lines.some((line) => line.open !== line.ordered);
  return [
    card(null, facts([
      [t("officeStatus"), status(order)],
      [t("buySupplier"), supplierLink(order.supplier, order.supplierName)],
      [t("purchaseDeliverTo"), h("div", { class: "named" }, locationCell(order.location),
        [address, taxId].filter(Boolean).map((text) => h("span", { class: "muted small" }, text)))],
      [t("purchaseExpected"), dayText(order.expected)],
      [t("purchaseCreatedAt"), when(order.created)],
      [t("buyTotal"), totalCell(order.totalCost, currency)],
      order.note && [t("purchaseNote"), order.note],
      invoices.length > 0 && [t("officeScreen_invoices"), invoices.map(({ number, key }) => number || key).join(", ")],
    ])),
    card({ title: t("buyProducts"), actions: orderActions(order) }, table({
      label: t("buyProducts"), rows: lines, key: (line) => line.sku,
      columns: [
        { label: t("officeProduct"), cell: (line) => productCell(line) },
        lines.some((line) => line.code) && { label: t("supplierCode"), cell: (line) => line.code || "–" },
        quantityColumn("purchaseOrdered", "ordered"), optional("purchaseInvoiced", "invoiced"), optional("purchaseGood", "received"),
        optional("purchaseDamaged", "rejected"), optional("purchaseReturned", "returned"), optional("purchaseSurplus", "surplus"), optional("purchaseCancelled", "cancelled"),
        hasChanged && quantityColumn("purchaseOpen", "open"),
        { label: t("costPerUnit"), kind: "number", cell: (line) => {
          const { cost, quantity } = rateOf(line, currency);
          return unitCostCell(cost, quantity, currency, line);
        } },
        { label: t("costTotal"), kind: "number", cell: (line) => totalCell(line.cost, currency) },
        lines.some((line) => line.invoiced) && { label: t("purchaseInvoicedCost"), kind: "number", cell: (line) => invoicedCell(line, currency) },
      ],
    })),
    corrections(order),
  ];
}

/**
 * @param {View} view
 * @param {string} order
 */
function showOrder(view, order) {
  view.title(t("purchaseTitle", { order }), { back: ["/office/purchases", t("officeScreen_purchases")] });
  const missing = card(null, emptyState(t("officeNotFound")));
  const load = () => Promise.all([read("/v1/purchase-orders", { order }), read("/v1/invoices", { order })]);
  view.add(/^PO[1-9]\d{0,8}$/.test(order) ? view.live(async () => {
    const [{ purchaseOrders }, { invoices }] = await load();
    return { found: purchaseOrders[0], invoices: invoices.filter((/** @type {API.Invoice} */ { takenBack }) => !takenBack) };
  }, ({ found, invoices }) => (found ? details(found, invoices) : missing)) : missing);
}

/** @param {View} view */
async function showList(view) {
  const create = () => go(url("/office/purchases", { new: 1, supplier: view.query.supplier, location: view.query.location }));
  view.title(t("officeScreen_purchases"), { actions: may("purchasing") && button(t("purchaseNew"), create, { kind: "primary" }) });
  const sellers = await readSuppliers();
  view.add(card(null,
    toolbar(filter(view, "filter", t("purchasesShow"), [["", t("purchases_open")], ...FILTERS.map((name) => [name, t(`purchases_${name}`)])]),
      filter(view, "supplier", t("buySupplier"), [["", t("purchasesAllSuppliers")], ...sellers.map((one) => [one.supplier, one.name])]), locationFilter(view)),
    view.list({
      path: "/v1/purchase-orders", member: "purchaseOrders", label: t("officeScreen_purchases"), key: (row) => row.order,
      parameters: () => ({ state: view.query.filter, supplier: view.query.supplier, location: view.query.location }),
      columns: [
        { label: t("purchaseName"), cell: (row) => orderLink(row.order) },
        { label: t("buySupplier"), cell: (row) => row.supplierName },
        { label: t("purchaseDeliverTo"), cell: (row) => locationName(row.location) },
        { label: t("officeStatus"), cell: status },
        { label: t("purchaseExpected"), cell: (row) => dayText(row.expected) },
        { label: t("buyTotal"), kind: "number", cell: (row) => totalCell(row.totalCost, row.currency) },
      ],
      empty: () => emptyState(t("purchasesNone"), t("purchasesNoneHint")),
    })));
}

/** @param {View} view */
export function show(view) {
  const [order, part] = view.path;
  if (order) return part === "edit" && may("purchasing") ? showEditOrder(view, order) : showOrder(view, order);
  return view.query.new && may("purchasing") ? showNewOrder(view) : showList(view);
}
