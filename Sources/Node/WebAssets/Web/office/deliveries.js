// The dialogs that put a delivery right: undo it, return its goods to the supplier, or correct its cost.
import { h } from "../shared/dom.js";
import { formatQuantity, measureOf } from "../shared/measure.js";
import { costColumns, costFields, currencyField, unitCostCell } from "./cost-fields.js";
import { locationName, read } from "./data.js";
import { checkbox, dialog, field, Invalid, select } from "./forms.js";
import { productName, titleOf, unitsTable } from "./lines.js";
import { failureText, link, notice, table, toast, when } from "./parts.js";
import { quantityColumn } from "./quantities.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/**
 * @typedef {{ order?: string | null, entry?: number | null, location: string }} Source
 *   A purchase order, or the journal's entry of a delivery without one or of an opening cost.
 * @typedef {object} Goods The units of one product that a source brought, and that are still booked.
 * @property {string} sku
 * @property {string} title
 * @property {number} kept
 * @property {number} quantity The quantity whose total is `cost`, which for a purchase order is the ordered one.
 * @property {number | null} cost
 * @property {boolean} [hasDamaged]
 * @property {boolean} [isInvoiced] Whether invoices price all the units.
 * @typedef {Source & { currency?: string, lines: (Goods & import("../shared/measure.js").Measured)[] }} Delivery
 */

/**
 * Returns the members by which a write names a source.
 * @param {Source} source
 */
const naming = ({ order, entry, location }) => ({ order: order ?? undefined, entry: entry ?? undefined, location });

/** @param {Source & { kind?: string }} source */
export function sourceName({ order, entry, kind }) {
  if (order) return t("purchaseTitle", { order });
  return kind === "SET_OPENING_COST" ? t("deliveryOpening") : t("deliveryNumber", { entry: String(entry) });
}

/**
 * @param {API.ListedPurchaseOrder} order
 * @returns {Delivery}
 */
export function deliveryOf({ order, location, currency, lines }) {
  return { order, location, currency, lines: lines.flatMap((line) => {
    const kept = line.received + line.rejected - line.returned;
    return kept > 0 ? [{
      ...measureOf(line), sku: line.sku, title: line.title, kept, quantity: line.ordered || kept, cost: line.cost,
      hasDamaged: line.rejected > 0, isInvoiced: line.invoiced >= kept,
    }] : [];
  }) };
}

/**
 * @param {Source} source
 * @returns {Promise<Delivery>}
 */
async function readDelivery({ order, entry, location }) {
  if (order) return deliveryOf((await read("/v1/purchase-orders", { order })).purchaseOrders[0]);
  /** @type {API.ListedDelivery[]} */
  const rows = (await read("/v1/deliveries", { entry, location })).deliveries;
  return { entry, location, currency: rows.find(({ cost }) => cost)?.cost.currency, lines: rows.map((row) => ({
    ...measureOf(row), sku: row.sku, title: row.title, kept: row.quantity, quantity: row.quantity, cost: row.cost?.amount ?? null })) };
}

/**
 * Reads a source's goods, and opens a dialog for them.
 * @param {Source} source
 * @param {(delivery: Delivery) => unknown} open
 */
export const withDelivery = (source, open) => readDelivery(source).then(
  (delivery) => (delivery.lines.length ? open(delivery) : dialog({ title: sourceName(source), lead: t("deliveryNothingLeft") })),
  (failure) => toast(failureText(failure)));

/**
 * Takes units of a delivery out of stock; without `lines`, all of them.
 * @param {Source} source
 * @param {boolean} isReturn
 * @param {({ sku: string, title?: string, ok: number, rejected?: number } & import("../shared/measure.js").Measured)[]} [lines]
 * @param {string} [document]
 */
export const takeOut = (source, isReturn, lines, document) => write("/v1/deliveries:reverse", {
  ...naming(source), isReturn, document, lines: lines?.map(({ sku, ok, rejected }) => ({ sku, ok, rejected })),
}).catch((failure) => {
  if (failure.reason === "INSUFFICIENT_STOCK" && !isReturn) throw new Invalid(`${failureText(failure)} ${t("deliveryUnitsGone")}`);
  const line = failure.reason === "EXCEEDS_DELIVERED" && lines?.find(({ sku }) => sku === failure.problem.sku);
  throw line ? new Invalid(t("deliveryTooMany", { title: titleOf(line), allowed: formatQuantity(Number(failure.problem.limit), line) })) : failure;
});

/**
 * @param {Delivery} delivery
 * @param {boolean} isReturn
 */
function takeOutDialog(delivery, isReturn) {
  const step = isReturn ? "deliveryReturn" : "deliveryUndo";
  const hasDamaged = isReturn || delivery.lines.some((line) => line.hasDamaged);
  const units = unitsTable({
    lines: delivery.lines, limitLabel: t("deliveryBooked"), limit: (line) => line.kept, isFilled: false,
    columns: { ok: t(`${step}Units`), ...(hasDamaged && { rejected: t("purchaseDamaged") }) },
  });
  const part = h("fieldset", { class: "fields" }, units.node);
  const whole = checkbox(t(`${step}All`), { name: "isWhole", onchange: () => { part.disabled = whole.firstChild.checked; } });
  dialog({
    title: `${t(step)}: ${sourceName(delivery)}`, lead: t(`${step}Text`, { store: locationName(delivery.location) }), isWide: true, submit: t(step), body: [part, whole],
    action: async ({ isWhole }) => {
      await takeOut(delivery, isReturn, isWhole ? undefined : units.entered());
      return t(`${step}Done`);
    },
  });
}

/** @param {Delivery} delivery */
export const undoDelivery = (delivery) => takeOutDialog(delivery, false);
/** @param {Delivery} delivery */
export const returnDelivery = (delivery) => takeOutDialog(delivery, true);

/**
 * Returns the fields for the right costs of a delivery's goods. `save` sends those that the user has changed.
 * @param {Delivery} delivery
 */
function costEditor(delivery) {
  const currency = currencyField(delivery.currency);
  const invoiced = delivery.lines.filter((line) => line.isInvoiced);
  const rows = delivery.lines.filter((line) => !line.isInvoiced)
    .map((line) => ({ ...line, booked: line.cost, cost: costFields(line, currency.code, () => line.quantity, line) }));
  const nodes = [
    invoiced.length > 0 && notice("info", t("deliveryInvoiced", { products: invoiced.map(titleOf).join(", ") }),
      link("/office/invoices", t("officeScreen_invoices"), "button")),
    rows.length > 0 && [table({ label: t("buyProducts"), rows, key: (row) => row.sku, columns: [
      { label: t("officeProduct"), cell: productName }, quantityColumn("officeQuantity", "quantity"),
      { label: t("deliveryBookedAt"), kind: "number", cell: (row) => unitCostCell(row.booked, row.quantity, delivery.currency, row) },
      ...costColumns(delivery.currency),
    ] }), !delivery.currency && currency.node],
  ];
  const save = async () => {
    const lines = rows.map((row) => ({ sku: row.sku, quantity: row.quantity, cost: row.cost.get() }))
      .filter(({ cost }, index) => cost !== null && cost !== rows[index].booked);
    if (!lines.length) throw new Invalid(t("deliverySameCost"), rows[0]?.cost.unit);
    await write("/v1/deliveries:correct-cost", { ...naming(delivery), currency: currency.get(), lines });
    return t("deliveryCostDone");
  };
  return { nodes, save };
}

/** @param {Delivery} delivery */
export function correctCost(delivery) {
  const { nodes, save } = costEditor(delivery);
  const editing = delivery.lines.some((line) => !line.isInvoiced) && { lead: t("deliveryCostText"), submit: t("costsCorrect"), action: save };
  dialog({ title: `${t("costsCorrect")}: ${sourceName(delivery)}`, isWide: true, body: nodes, ...editing });
}

/**
 * Returns an item's recent deliveries and opening costs.
 * @param {string} sku
 * @param {string} [location]
 * @returns {Promise<API.ListedDelivery[]>}
 */
export const recentDeliveries = async (sku, location) => (await read("/v1/deliveries", { sku, location, page_size: 30 })).deliveries;

/** @param {API.ListedDelivery} row */
function goodsText(row) {
  const quantity = formatQuantity(row.quantity, row);
  if (!row.cost?.amount) return t("deliveryWithoutCost", { quantity });
  return t("deliveryAtCost", { quantity, cost: unitCostCell(row.cost.amount, row.quantity, row.cost.currency, row) });
}

/**
 * Returns a drop-down of deliveries. `get` returns the chosen one, or undefined for the option `other`.
 * @param {string} label
 * @param {API.ListedDelivery[]} rows
 * @param {string} [other] The label of a last option that names no delivery.
 */
export function deliveryField(label, rows, other) {
  const hasLocations = rows.some(({ location }) => location !== rows[0].location);
  const options = rows.map((row, index) => [String(index),
    [sourceName(row), goodsText(row), row.document, hasLocations && locationName(row.location), when(row.time)].filter(Boolean).join(" · ")]);
  if (other) options.push(["other", other]);
  const control = select("", options.length > 1 ? [["", t("buyChoose")], ...options] : options, { required: true });
  return { node: field(label, control), control, get: () => (control.value ? rows[Number(control.value)] : undefined) };
}

/**
 * Opens the dialog that corrects the cost of one of a product's deliveries, which may have gone to another location first.
 * @param {{ sku: string, title?: string }} product
 * @param {() => void} onDone
 */
export async function correctProductCost(product, onDone) {
  const title = `${t("costsCorrect")}: ${titleOf(product)}`;
  const rows = await recentDeliveries(product.sku);
  if (!rows.length) {
    dialog({ title, lead: t("deliveryNoneRecent") });
    return;
  }
  const choice = deliveryField(t("deliveryWhichCost"), rows);
  const shown = h("div", { class: "fields" });
  /** @type {Promise<ReturnType<typeof costEditor>>} */
  let editor;
  const choose = async () => {
    shown.replaceChildren();
    if (!choice.get()) return;
    const mine = readDelivery(choice.get()).then((found) => costEditor({ ...found, lines: found.lines.filter(({ sku }) => sku === product.sku) }));
    editor = mine;
    const nodes = await mine.then((one) => one.nodes, (failure) => notice("bad", failureText(failure)));
    if (editor === mine) shown.replaceChildren(...h("div", {}, nodes).childNodes);
  };
  choice.control.addEventListener("change", choose);
  await choose();
  dialog({
    title, lead: t("deliveryCostText"), isWide: true, submit: t("costsCorrect"), body: [choice.node, shown],
    action: async () => {
      const confirmation = await (await editor).save();
      onDone();
      return confirmation;
    },
  }).classList.add("growing");
}
