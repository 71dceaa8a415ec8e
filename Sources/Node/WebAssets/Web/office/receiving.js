// The pages of a delivery without a purchase order: the one that books it, and the one that shows it.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { isMeasured, measureOf, parseQuantity } from "../shared/measure.js";
import { t } from "../shared/text.js";
import { costColumns, costFields, currencyField, totalCell, unitCostCell } from "./cost-fields.js";
import { locationName, may, myLocations, read } from "./data.js";
import { correctCost, sourceName, undoDelivery, withDelivery } from "./deliveries.js";
import { documentPage, linesEditor } from "./document-form.js";
import { field, Invalid, locationOptions, select } from "./forms.js";
import { LINES_MAX, titleOf } from "./lines.js";
import { button, card, emptyState, facts, locationCell, productCell, table, when } from "./parts.js";
import { labelIn, pickAgain, quantityColumn, quantityField, quantityTotal, totalText } from "./quantities.js";
import { confirmable, documentField, lineCost } from "./stock-actions.js";

/** @typedef {import("./view.js").View} View */

/** @param {View} view The form starts with its parameters `location` and `sku`, and returns to the path in `back`. */
async function showForm(view) {
  const back = view.query.back?.startsWith("/office/stock") ? view.query.back : "/office/stock";
  const currency = currencyField();
  const unusual = confirmable();
  const lines = linesEditor({
    create(item, isBlank) {
      const start = isBlank ? { min: 0, required: false } : { value: isMeasured(item) ? null : 1 };
      const label = labelIn(t("linesField", { column: t("officeQuantity"), title: titleOf(item) }), item);
      const quantity = quantityField(item, { ...start, "aria-label": label, oninput: () => cost.follow() });
      const cost = costFields(item, currency.code, () => parseQuantity(quantity.control.value, item));
      return { item, quantity, cost };
    },
    pickAgain({ item, quantity, cost }) {
      pickAgain(quantity, item);
      cost.follow();
    },
    columns: [{ label: t("officeQuantity"), kind: "number", cell: ({ quantity }) => quantity.node }, ...costColumns()],
  });
  if (view.query.sku) await read(`/v1/items/${segment(view.query.sku)}`).then(lines.add);
  const places = locationOptions(myLocations().filter(({ state }) => state !== "CLOSED"));
  const place = select("location", places.length === 1 ? places : [["", t("stockChooseLocation")], ...places], { value: view.query.location, required: true });
  documentPage(view, {
    title: t("stockReceiveGoods"), lead: t("stockCostHint"), back: [back, t("officeScreen_stock")], submit: t("stockAction_receive"),
    details: h("div", { class: "row" }, field(t("officeLocation"), place), documentField(), currency.node),
    lines: [lines.nodes, unusual.node],
    action: async ({ location, document }) => {
      const entered = lines.entered().map(({ item, quantity, cost }) => ({ ...measureOf(item), sku: item.sku, quantity: quantity.get(), cost: lineCost(cost, currency) }));
      if (entered.length > LINES_MAX) throw new Invalid(t("linesTooMany", { count: LINES_MAX }));
      await unusual.send("/v1/receipts", { location, lines: entered.map(({ sku, quantity, cost }) => ({ sku, quantity, cost })), document: document || undefined });
      view.finish(back);
      return totalText("stockReceived", quantityTotal(entered, (line) => line.quantity), { location: locationName(location) });
    },
  });
}

/**
 * @param {View} view
 * @param {{ entry: number, location: string }} source
 */
function showDelivery(view, source) {
  view.title(sourceName(source), { back: ["/office/stock/movements", t("stockMovements")] });
  const actions = () => [
    may("stock") && button(t("deliveryUndo"), () => withDelivery(source, undoDelivery)),
    may("purchasing") && button(t("costsCorrect"), () => withDelivery(source, correctCost))];
  view.add(view.live(async () => (await read("/v1/deliveries", source)).deliveries, (/** @type {API.ListedDelivery[]} */ rows) => {
    if (!rows.length) return card(null, emptyState(t("deliveryNothingLeft")));
    const [{ time, document }] = rows;
    return [
      card(null, facts([[t("officeLocation"), locationCell(source.location)], [t("officeWhen"), when(time)], document && [t("transferDocument"), document]])),
      card({ title: t("buyProducts"), actions: actions() }, table({
        label: t("buyProducts"), rows, key: (row) => row.sku,
        columns: [
          { label: t("officeProduct"), cell: (row) => productCell(row) }, quantityColumn("deliveryBooked", "quantity"),
          { label: t("costPerUnit"), kind: "number", cell: (row) => unitCostCell(row.cost?.amount, row.quantity, row.cost?.currency, row) },
          { label: t("costTotal"), kind: "number", cell: (row) => totalCell(row.cost?.amount, row.cost?.currency) },
        ],
      })),
    ];
  }));
}

/** @param {View} view */
export async function show(view) {
  const [location, entry] = view.path;
  if (/^[1-9]\d{0,14}$/.test(entry)) showDelivery(view, { location, entry: Number(entry) });
  else if (!location && may("stock")) await showForm(view);
  else view.notFound();
}
