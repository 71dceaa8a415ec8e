// The form that creates a purchase order, or changes an open one.
import { segment } from "../shared/api.js";
import { MINOR_UNIT } from "../shared/costs.js";
import { h } from "../shared/dom.js";
import { formatQuantity, measureOf, parseQuantity, wholeUnit } from "../shared/measure.js";
import { exactPackCost, readSuppliers } from "./buying.js";
import { costColumns, costFields, rateOf } from "./cost-fields.js";
import { myLocations, readRows } from "./data.js";
import { dialog, field, input, Invalid, locationOptions, productPicker, select } from "./forms.js";
import { productName, titleOf } from "./lines.js";
import { button, link, table } from "./parts.js";
import { decimalField } from "./quantities.js";
import { go } from "./view.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/**
 * @typedef {object} Line
 * @property {API.Item | API.ListedPurchaseOrder["lines"][number]} item
 * @property {ReturnType<typeof decimalField>} quantity
 * @property {ReturnType<typeof costFields>} cost
 * @property {number} pack The quantity that one more scan adds.
 */

/**
 * @param {API.Item | API.ListedPurchaseOrder["lines"][number]} item
 * @param {string} currency
 * @param {{ quantity: number, pack: number, rate: { cost: number | null, quantity: number } }} start
 * @returns {Line}
 */
function lineFields(item, currency, start) {
  const quantity = decimalField(start.quantity, measureOf(item), {
    required: true, "aria-label": t("linesField", { column: t("officeQuantity"), title: titleOf(item) }), oninput: () => cost.follow() });
  const cost = costFields(item, () => currency, () => parseQuantity(quantity.control.value, item), start.rate);
  return { item, quantity, cost, pack: start.pack };
}

/**
 * Returns the editable lines of an order. `entered` returns them for the API, or throws `Invalid`.
 * @param {{ supplier: string, currency: string }} seller
 * @param {API.ListedPurchaseOrder["lines"][number][]} given
 */
function linesEditor({ supplier, currency }, given) {
  // Without the supplier's products, a line starts at one unit, and the ledger fills in its cost.
  const offers = readRows("/v1/supplier-items", "items", { supplier }, Infinity).then(({ rows }) => rows, () => /** @type {any[]} */ ([]));
  /** @type {Map<string, Line>} */
  const lines = new Map(given.map((line) => [line.sku,
    lineFields(line, currency, { quantity: line.ordered, pack: line.packSize, rate: rateOf(line, currency) })]));
  const listed = h("div");

  /** @param {string} sku */
  function remove(sku) {
    lines.delete(sku);
    draw();
    picker.querySelector("input").focus();
  }

  function draw() {
    listed.replaceChildren(lines.size ? table({
      label: t("buyProducts"), rows: [...lines.values()], key: ({ item }) => item.sku,
      columns: [
        { label: t("officeProduct"), cell: ({ item }) => productName(item) },
        { label: t("officeQuantity"), kind: "number", cell: ({ quantity }) => quantity.node },
        ...costColumns(currency),
        { label: t("officeActions"), kind: "actions", cell: ({ item }) => button(t("officeRemove"), () => remove(item.sku),
          { kind: "quiet", "aria-label": t("supplierRemoveItem", { title: titleOf(item) }) }) },
      ],
    }) : h("p", { class: "muted" }, t("purchaseNoLines")));
  }

  /** @param {API.Item} item */
  async function add(item) {
    const offer = (await offers).find(({ sku }) => sku === item.sku);
    const known = lines.get(item.sku);
    if (known) {
      known.quantity.set((parseQuantity(known.quantity.control.value, item) || 0) + known.pack);
      known.quantity.control.dispatchEvent(new Event("input"));
      return;
    }
    const pack = offer?.packSize ?? wholeUnit(item);
    // The cost of ten thousand packs is a whole number of minor units.
    const rate = { cost: offer ? exactPackCost(offer) : null, quantity: pack * MINOR_UNIT };
    lines.set(item.sku, lineFields(item, currency, { quantity: pack, pack, rate }));
    draw();
  }

  const picker = productPicker(add, t("supplierAddItem"));
  draw();
  const entered = () => {
    if (!lines.size) throw new Invalid(t("buyChooseProduct"), picker.querySelector("input"));
    return [...lines.values()].map(({ item, quantity, cost }) => {
      if (!quantity.get()) throw new Invalid(t("buyAboveZero"), quantity.control);
      const arrived = "received" in item ? Math.min(item.received + item.rejected, item.ordered) : 0;
      if (quantity.get() < arrived) throw new Invalid(t("purchaseBelowArrived", { title: titleOf(item), count: formatQuantity(arrived, item) }), quantity.control);
      return { sku: item.sku, quantity: quantity.get(), cost: cost.get() || undefined };
    });
  };
  return { nodes: [picker, listed], entered, items: () => [...lines.values()].map(({ item }) => item), add };
}

/** @param {{ expected?: string | null, note?: string }} order */
const dateAndNote = ({ expected, note }) => h("div", { class: "row" },
  field(t("purchaseExpected"), input("expected", { type: "date", value: expected }), expected ? "" : t("purchaseExpectedHint")),
  field(t("purchaseNote"), input("note", { maxlength: 200, value: note })));

/**
 * Opens the form of an order's lines, date and note.
 * @param {API.ListedPurchaseOrder} order
 */
export function editOrder(order) {
  const ordered = order.lines.filter((line) => line.ordered > 0);
  const lines = linesEditor(order, ordered);
  const before = JSON.stringify(ordered.map(({ sku, ordered: quantity, cost }) => ({ sku, quantity, cost: cost || undefined })));
  dialog({
    title: t("purchaseEditTitle", order), lead: order.state === "DRAFT" ? "" : t("purchaseEditPlaced"), isWide: true, submit: t("officeSave"),
    body: [lines.nodes, dateAndNote(order)],
    action: async ({ expected, note }) => {
      const entered = lines.entered();
      await write(`/v1/purchase-orders/${segment(order.order)}/update`, {
        lines: JSON.stringify(entered) === before ? undefined : entered, expected: expected || undefined, note, expectedVersion: order.version });
      return t("officeSaved");
    },
  }).classList.add("growing");
}

/** @param {{ supplier?: string, location?: string }} given The values with which the form starts. */
export async function newOrder(given) {
  const sellers = await readSuppliers();
  if (!sellers.length) {
    dialog({ title: t("purchaseNew"), lead: t("suppliersNoneHint"), actions: link("/office/suppliers", t("officeScreen_suppliers"), "button primary") });
    return;
  }
  /**
   * @param {string} name
   * @param {string[][]} options
   * @param {string} [value]
   */
  const choice = (name, options, value) => select(name, options.length === 1 ? options : [["", t("buyChoose")], ...options], { required: true, value });
  const supplier = choice("supplier", sellers.map((one) => [one.supplier, one.name]), given.supplier);
  const place = choice("location", locationOptions(myLocations().filter(({ state }) => state !== "CLOSED")), given.location);
  const shown = h("div", { class: "fields" });
  /** @type {ReturnType<typeof linesEditor> | undefined} */
  let lines;
  // Another supplier has other packs and costs, so only the products carry over.
  const restart = () => {
    const seller = sellers.find((one) => one.supplier === supplier.value);
    if (!seller) return;
    const items = lines?.items() ?? [];
    lines = linesEditor(seller, []);
    items.forEach(lines.add);
    shown.replaceChildren(...lines.nodes);
  };
  supplier.addEventListener("change", restart);
  restart();
  dialog({
    title: t("purchaseNew"), lead: t("purchaseNewHint"), isWide: true, submit: t("purchaseCreate"),
    body: [h("div", { class: "row" }, field(t("buySupplier"), supplier), field(t("purchaseDeliverTo"), place)), shown, dateAndNote({})],
    action: async (values) => {
      const { purchaseOrder } = await write("/v1/purchase-orders", {
        supplier: values.supplier, location: values.location, lines: lines.entered(), expected: values.expected || undefined, note: values.note });
      go(`/office/purchases/${purchaseOrder.order}`);
      return t("purchaseCreated");
    },
  }).classList.add("growing");
}
