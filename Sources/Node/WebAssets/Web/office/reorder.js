// The screen "Reordering": what is low, the drafts that would refill it, and each level's minimum and maximum.
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { locationName, may, read, readReport, url } from "./data.js";
import { filter, locationFilter, productPicker, toolbar } from "./forms.js";
import { badge, button, card, emptyState, link, locationCell, notice, productCell, tabs } from "./parts.js";
import { accept, canDraft, draft, editBounds, isChanged } from "./reorder-actions.js";
import { RefillQuantities } from "./reorder-quantities.js";
import { currentLanguage, t } from "../shared/text.js";

/** @typedef {import("./view.js").View} View */

/** @param {unknown} text */
const note = (text) => h("span", { class: "muted small" }, text);

/** @param {API.ReorderSuggestion} row */
const basis = (row) => t(row.forecastDays > row.daysInStock ? "reorderBasisFewSales" : "reorderBasis", {
  sold: formatQuantity(row.sold, row), days: t("reorderDays", { count: row.daysInStock }),
  spread: t("reorderDays", { count: row.forecastDays }), lead: t("reorderDays", { count: row.leadDays }) });

/**
 * Says why a level needs its refills, as the row's `reason` does in English.
 * @param {API.ReorderSuggestion} row
 * @param {Map<string, string>} suppliers The names by id.
 */
function reason(row, suppliers) {
  /** @param {number} quantity */
  const text = (quantity) => formatQuantity(quantity, row);
  const steps = row.transfers.map(({ from, quantity }) => t("reorderTransfer", { quantity: text(quantity), from: locationName(from) }));
  if (row.purchase) steps.push(t(row.supplier ? "reorderBuy" : "reorderBuyLater", { quantity: text(row.purchase), from: suppliers.get(row.supplier) ?? row.supplier }));
  const planned = row.incoming + row.drafted - row.overdue - row.distant;
  const stockKey = planned === 0 ? "reorderStock" : planned > 0 ? "reorderStockComing" : "reorderStockLeaving";
  const list = new Intl.ListFormat(currentLanguage());
  const why = t(row.stored ? "reorderWhy" : "reorderWhySuggested", {
    stock: t(stockKey, { sellable: text(row.sellable), planned: text(Math.abs(planned)) }),
    minimum: text((row.stored ?? row.suggested).minimum), basis: basis(row), steps: list.format(steps),
  });
  const orders = [];
  if (row.overdue) orders.push(t("reorderOverdue", { quantity: text(row.overdue) }));
  if (row.distant) orders.push(t("reorderDistant", { quantity: text(row.distant) }));
  return orders.length ? `${why} ${t("reorderUncounted", { orders: list.format(orders) })}` : why;
}

/**
 * @param {API.ReorderSuggestion} row
 * @param {{ minimum: number, maximum: number } | null} bounds
 */
const range = (row, bounds) => (bounds ? `${formatQuantity(bounds.minimum, row)}\u00a0/\u00a0${formatQuantity(bounds.maximum, row)}` : "–");

/**
 * @param {View} view
 * @param {Map<string, string>} suppliers
 * @param {import("./reorder-actions.js").Drafting} drafting
 * @returns {import("./parts.js").Column[]}
 */
function columns(view, suppliers, drafting) {
  const isRefills = !view.query.filter;
  return [
    { label: t("officeProduct"), cell: (row) => productCell(row) },
    { label: t("officeLocation"), cell: (row) => locationCell(row.location) },
    !isRefills && { label: t("reorderSellable"), kind: "number", cell: (row) => h("span", { class: "sellable" },
      row.stored && row.sellable <= row.stored.minimum && badge("warn", t("reorderLow")), formatQuantity(row.sellable, row)) },
    isRefills && { label: t("officeQuantity"), cell: (row) => drafting.quantities.cell(row) },
    { label: t("reorderBounds"), kind: "number", cell: (row) => range(row, isRefills ? row.stored ?? row.suggested : row.stored) },
    { label: t(isRefills ? "reorderSuggestion" : "reorderSuggested"), cell: (row) => (isRefills ? note(reason(row, suppliers))
      : h("div", { class: "named" }, row.suggested && h("strong", {}, range(row, row.suggested)), note(row.suggested ? basis(row) : t("reorderTooFewSales")))) },
    may("stock") && { label: t("officeActions"), kind: "actions", cell: (row) => h("div", { class: "actions" },
      isRefills && canDraft(row) && button(t("reorderDraft"), (event) => draft(view, [row], event, drafting)),
      !isRefills && isChanged(row) && button(t("reorderAccept"), (event) => accept(view, [row], event)),
      button(t("reorderEdit"), () => editBounds(view, row), { kind: "quiet" })) },
  ];
}

/**
 * Returns the buttons that act on all rows of the page.
 * @param {View} view
 * @param {API.ReorderSuggestionPage} page
 * @param {import("./reorder-actions.js").Drafting} drafting
 */
function pageActions(view, { suggestions, waitingFor }, drafting) {
  const rows = may("stock") ? suggestions.filter(view.query.filter ? isChanged : canDraft) : [];
  return [
    waitingFor.length > 0 && notice("warn", t("reorderWaiting", { count: waitingFor.length })),
    rows.length > 1 && h("div", { class: "actions" }, view.query.filter
      ? button(t("reorderAcceptAll"), (event) => accept(view, rows, event), { kind: "primary" })
      : button(t("reorderDraftAll"), (event) => draft(view, rows, event, drafting), { kind: "primary" }), note(t("reorderOnThisPage", { count: rows.length }))),
  ];
}

/**
 * Waits until the node has added up all sales, which suggestions need.
 * @param {View} view
 */
async function waitForReports(view) {
  const status = h("p", { class: "muted loading" });
  while (!view.isClosed) {
    const { progress } = await readReport("/v1/reports/today");
    if (progress === 100) break;
    status.textContent = t("reorderPreparing", { progress });
    view.add(status);
    await new Promise((resume) => setTimeout(resume, 500));
  }
  status.remove();
}

/** @param {View} view */
export async function show(view) {
  const shown = view.query.filter;
  view.title(t("officeScreen_reorder"), { lead: t(shown ? "reorderBoundsIntro" : "reorderIntro") });
  await waitForReports(view);
  const { suppliers } = await read("/v1/suppliers", { page_size: 500 });
  const names = new Map(suppliers.map((/** @type {any} */ { supplier, name }) => [supplier, name]));
  const created = h("div", { role: "status" });
  /** @param {string[][]} drafts Each has a path and a label. */
  const onDrafted = (drafts) => created.replaceChildren(notice("good", t("reorderDrafted", { count: drafts.length }), ...drafts.map(([path, label]) => link(path, label, "button"))));
  const drafting = { quantities: new RefillQuantities(names), onDrafted };
  view.hasUnsavedChanges = () => drafting.quantities.isEdited;
  const parts = view.live(async () => view.query, (query) => [
    tabs(t("officeScreen_reorder"), ["", "changed", "all"].map((name) => ({
      href: url("/office/reorder", { ...query, filter: name }), label: t(`reorderTab_${name}`), isCurrent: name === (shown ?? "") }))),
    query.sku && notice("info", t("reorderOnlyProduct", { sku: query.sku }), button(t("reorderAllProducts"), () => view.setQuery({ sku: "" }))),
  ], { isLive: false });
  const levels = ["", "50", "80", "90", "98", "99"].sort((one, other) => Number(one || 95) - Number(other || 95));
  const covers = ["7", "", "28", "56"];
  view.add(parts, created, card(null,
    toolbar(locationFilter(view),
      filter(view, "service_level", t("reorderServiceLevel"), levels.map((level) => [level, `${level || 95}%`])),
      filter(view, "cover_days", t("reorderCover"), covers.map((days) => [days, t("reorderDays", { count: Number(days || 14) })])),
      productPicker(({ sku }) => view.setQuery({ sku }))),
    view.list({
      path: "/v1/reorder-suggestions", member: "suggestions", label: t("officeScreen_reorder"), key: (row) => `${row.location} ${row.sku}`,
      parameters: () => Object.fromEntries(["filter", "location", "sku", "service_level", "cover_days"].map((name) => [name, view.query[name]])),
      // A buyer's click must order what the row showed, so sales don't redraw the list.
      isLive: false,
      columns: () => columns(view, names, drafting),
      above: (page) => pageActions(view, page, drafting),
      empty: () => emptyState(t(`reorderNone_${shown ?? ""}`), t(`reorderNoneHint_${shown ?? ""}`)),
    })));
}
