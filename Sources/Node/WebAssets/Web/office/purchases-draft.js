// The page that creates a purchase order, or changes an open one.
import { segment } from "../shared/api.js";
import { MINOR_UNIT } from "../shared/costs.js";
import { h } from "../shared/dom.js";
import { formatQuantity, measureOf, parseQuantity, wholeUnit } from "../shared/measure.js";
import { exactPackCost, readSuppliers } from "./buying.js";
import { costColumns, costFields, rateOf } from "./cost-fields.js";
import { myLocations, read, readRows } from "./data.js";
import { documentPage, linesEditor } from "./document-form.js";
import { field, input, Invalid, locationOptions, select } from "./forms.js";
import { titleOf } from "./lines.js";
import { card, emptyState, link } from "./parts.js";
import { decimalField } from "./quantities.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {object} Line
 * @property {API.Item | API.ListedPurchaseOrder["lines"][number]} item
 * @property {ReturnType<typeof decimalField>} quantity
 * @property {ReturnType<typeof costFields>} cost
 * @property {number} pack The quantity that one more scan adds.
 */

/**
 * @param {Line["item"]} item
 * @param {() => string} currency
 * @param {{ quantity: number | null, pack: number, rate: { cost: number | null, quantity: number } }} start A line without a quantity is optional.
 * @returns {Line}
 */
function lineFields(item, currency, start) {
  const quantity = decimalField(start.quantity, measureOf(item), {
    required: start.quantity !== null, "aria-label": t("linesField", { column: t("officeQuantity"), title: titleOf(item) }), oninput: () => cost.follow() });
  const cost = costFields(item, currency, () => parseQuantity(quantity.control.value, item), start.rate);
  return { item, quantity, cost, pack: start.pack };
}

/** Returns the editable lines of an order. `entered` returns them for the API, or throws `Invalid`. */
function orderLines() {
  let currency = "";
  /** @type {API.SupplierItem[]} */
  let offers = [];
  /** @type {Promise<unknown>} */
  let loading;

  /**
   * @param {Line["item"]} item
   * @param {boolean} isBlank
   */
  function create(item, isBlank) {
    const offer = offers.find(({ sku }) => sku === item.sku);
    const pack = offer?.packSize ?? wholeUnit(item);
    // The cost of ten thousand packs is a whole number of minor units.
    const rate = { cost: offer ? exactPackCost(offer) : null, quantity: pack * MINOR_UNIT };
    return lineFields(item, () => currency, { quantity: isBlank ? null : pack, pack, rate });
  }

  const editor = linesEditor({
    create, ready: () => loading,
    pickAgain({ item, quantity, cost, pack }) {
      quantity.set((parseQuantity(quantity.control.value, item) || 0) + pack);
      cost.follow();
    },
    columns: () => [{ label: t("officeQuantity"), kind: "number", cell: ({ quantity }) => quantity.node }, ...costColumns(currency)],
  });

  /**
   * Takes a supplier's packs and costs for new lines, and returns whether it is still the latest supplier.
   * @param {{ supplier: string, currency: string }} seller
   */
  async function buyFrom(seller) {
    currency = seller.currency;
    // Without the supplier's products, a line starts at one unit, and the ledger fills in its cost.
    const mine = readRows("/v1/supplier-items", "items", { supplier: seller.supplier }, Infinity).then(({ rows }) => rows, () => []);
    loading = mine;
    const rows = await mine;
    if (loading === mine) offers = rows;
    return loading === mine;
  }

  /**
   * Starts the lines again at a supplier's packs and costs. What the user has entered stays.
   * @param {{ supplier: string, currency: string }} seller
   */
  async function changeSupplier(seller) {
    if (!await buyFrom(seller)) return;
    editor.replace(editor.all().map((old) => {
      const line = create(old.item, !old.quantity.control.required);
      if (parseQuantity(old.quantity.control.value, old.item) !== old.pack || !old.quantity.control.required) line.quantity.control.value = old.quantity.control.value;
      line.cost.adopt(old.cost);
      return line;
    }));
  }

  const entered = () => editor.entered().map(({ item, quantity, cost }) => {
    if (!quantity.get()) throw new Invalid(t("buyAboveZero"), quantity.control);
    const arrived = "received" in item ? Math.min(item.received + item.rejected, item.ordered) : 0;
    if (quantity.get() < arrived) throw new Invalid(t("purchaseBelowArrived", { title: titleOf(item), count: formatQuantity(arrived, item) }), quantity.control);
    return { sku: item.sku, quantity: quantity.get(), cost: cost.get() || undefined };
  });
  return { nodes: editor.nodes, replace: editor.replace, buyFrom, changeSupplier, entered };
}

/** @param {{ expected?: string | null, note?: string }} order */
const dateAndNote = ({ expected, note }) => h("div", { class: "row" },
  field(t("purchaseExpected"), input("expected", { type: "date", value: expected }), expected ? "" : t("purchaseExpectedHint")),
  field(t("purchaseNote"), input("note", { maxlength: 200, value: note })));

/**
 * Shows the form of an order's lines, date and note.
 * @param {View} view
 * @param {string} id
 */
export async function showEditOrder(view, id) {
  /** @type {API.ListedPurchaseOrder[]} */
  const [order] = (await read("/v1/purchase-orders", { order: id })).purchaseOrders;
  const path = `/office/purchases/${segment(id)}`;
  if (!order || order.state === "CLOSED" || order.state === "CANCELLED") return view.finish(path);
  const ordered = order.lines.filter((line) => line.ordered > 0);
  const lines = orderLines();
  lines.buyFrom(order);
  lines.replace(ordered.map((line) => lineFields(line, () => order.currency, { quantity: line.ordered, pack: line.packSize, rate: rateOf(line, order.currency) })));
  const before = JSON.stringify(ordered.map(({ sku, ordered: quantity, cost }) => ({ sku, quantity, cost: cost || undefined })));
  documentPage(view, {
    title: t("purchaseEditTitle", order), lead: order.state === "DRAFT" ? "" : t("purchaseEditPlaced"), back: [path, t("purchaseTitle", order)], submit: t("officeSave"),
    details: dateAndNote(order), lines: lines.nodes,
    action: async ({ expected, note }) => {
      const entered = lines.entered();
      await write(`/v1/purchase-orders/${segment(id)}/update`, {
        lines: JSON.stringify(entered) === before ? undefined : entered, expected: expected || undefined, note, expectedVersion: order.version });
      view.finish(path);
      return t("officeSaved");
    },
  });
}

/** @param {View} view The form starts with its parameters `supplier` and `location`. */
export async function showNewOrder(view) {
  /** @type {[string, string]} */
  const back = ["/office/purchases", t("officeScreen_purchases")];
  const sellers = await readSuppliers();
  if (!sellers.length) {
    view.title(t("purchaseNew"), { back });
    view.add(card(null, emptyState(t("suppliersNone"), t("suppliersNoneHint"), link("/office/suppliers", t("officeScreen_suppliers"), "button primary"))));
    return;
  }
  /**
   * @param {string} name
   * @param {string[][]} options
   */
  const choice = (name, options) => select(name, options.length === 1 ? options : [["", t("buyChoose")], ...options], { required: true, value: view.query[name] });
  const supplier = choice("supplier", sellers.map((one) => [one.supplier, one.name]));
  const place = choice("location", locationOptions(myLocations().filter(({ state }) => state !== "CLOSED")));
  const lines = orderLines();
  const shown = h("div", { class: "fields" }, h("p", { class: "muted" }, t("purchaseChooseSupplier")));
  const onSupplier = () => {
    const seller = sellers.find((one) => one.supplier === supplier.value);
    if (!seller) return;
    lines.changeSupplier(seller);
    shown.replaceChildren(...lines.nodes);
  };
  supplier.addEventListener("change", onSupplier);
  onSupplier();
  documentPage(view, {
    title: t("purchaseNew"), lead: t("purchaseNewHint"), back, submit: t("purchaseCreate"),
    details: [h("div", { class: "row" }, field(t("buySupplier"), supplier), field(t("purchaseDeliverTo"), place)), dateAndNote({})], lines: shown,
    action: async (values) => {
      const { purchaseOrder } = await write("/v1/purchase-orders", {
        supplier: values.supplier, location: values.location, lines: lines.entered(), expected: values.expected || undefined, note: values.note });
      view.finish(`/office/purchases/${purchaseOrder.order}`);
      return t("purchaseCreated");
    },
  });
}
