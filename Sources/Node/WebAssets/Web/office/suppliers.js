// The back office's screen "Suppliers": the list, and one supplier with the products that it sells.
import { uuid } from "../shared/api.js";
import { MINOR_UNIT } from "../shared/costs.js";
import { h } from "../shared/dom.js";
import { formatQuantity, wholeUnit } from "../shared/measure.js";
import { exactPackCost, supplierLink } from "./buying.js";
import { exactCostField, unitCostCell } from "./cost-fields.js";
import { may, read, readRows, session, url } from "./data.js";
import { dialog, field, input, Invalid, productPicker } from "./forms.js";
import { productName, titleOf } from "./lines.js";
import { button, card, emptyState, facts, link, productCell } from "./parts.js";
import { decimalField, numberInput } from "./quantities.js";
import { go } from "./view.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/** @typedef {import("./view.js").View} View */

/**
 * Opens the form of a supplier, or of a new one.
 * @param {API.Supplier} [known]
 */
function editSupplier(known) {
  // A new supplier gets an id of its own, so that the form can't overwrite another one.
  const supplier = known?.supplier ?? `S-${uuid().slice(0, 8).toUpperCase()}`;
  dialog({
    title: t(known ? "supplierEdit" : "supplierNew"), submit: t("officeSave"),
    body: [
      field(t("supplierName"), input("name", { required: true, maxlength: 120, value: known?.name })),
      field(t("supplierTaxId"), input("taxId", { maxlength: 32, value: known?.taxId }), t("supplierTaxIdHint")),
      field(t("supplierContact"), input("contact", { maxlength: 200, value: known?.contact })),
      h("div", { class: "row" },
        field(t("supplierCurrency"), input("currency", { required: true, pattern: "[A-Za-z]{3}", maxlength: 3, value: known?.currency ?? session.settings.currency })),
        field(t("supplierLeadDays"), numberInput("leadDays", { min: 0, max: 730, value: known?.leadDays ?? 7 }))),
      field(t("supplierTolerance"), numberInput("tolerance", { min: 0, max: 100, value: known?.tolerance ?? 0 }), t("supplierToleranceHint")),
    ],
    action: async ({ name, taxId, contact, currency, leadDays, tolerance }) => {
      await write("/v1/suppliers:upsert", {
        supplier, name, contact, taxId, currency: currency.toUpperCase(),
        leadDays: Number(leadDays), tolerance: Number(tolerance), expectedVersion: known?.version,
      });
      if (!known) go(`/office/suppliers/${supplier}`);
      return t("officeSaved");
    },
  });
}

/**
 * Returns a function that saves an edit of a supplier's product, based on the version that the user saw.
 * Every invoice can raise that version, so a mismatch is an error only if the product itself has changed.
 * @param {API.Supplier} seller
 * @param {API.SupplierItem} [known]
 */
function itemSaver({ supplier, version }, known) {
  let expectedVersion = version;
  /** @param {object} item */
  const send = (item) => write("/v1/suppliers:upsert", { supplier, items: [item], expectedVersion });
  /** @param {{ sku: string, code: string } & Record<string, unknown>} item */
  return (item) => send(item).catch(async (failure) => {
    if (failure.reason !== "VERSION_MISMATCH") throw failure;
    const parameters = { supplier, consistency: "linearizable" };
    const [current] = (await read("/v1/suppliers", parameters)).suppliers;
    const { rows } = await readRows("/v1/supplier-items", "items", parameters, Infinity);
    const stored = rows.find(({ sku, code }) => sku === item.sku && code === (known ?? item).code);
    if (JSON.stringify(stored) !== JSON.stringify(known)) throw failure;
    expectedVersion = current.version;
    return send(item);
  });
}

/**
 * Opens the form of a supplier's product, or of a new one.
 * @param {API.Supplier} seller
 * @param {API.SupplierItem} [known]
 */
function editItem(seller, known) {
  const { currency } = seller;
  const save = itemSaver(seller, known);
  const chosen = h("div", { class: "fields" });
  const cost = exactCostField(() => currency);
  cost.set(known ? exactPackCost(known) : null);
  /** @type {{ sku: string, pack: ReturnType<typeof decimalField> } | undefined} */
  let product;
  /** @param {API.Item | API.SupplierItem} item */
  const choose = (item) => {
    const pack = decimalField(known?.packSize ?? wholeUnit(item), item, { required: true });
    product = { sku: item.sku, pack };
    chosen.replaceChildren(productName(item), field(item.unit ? t("supplierPackIn", item) : t("supplierPack"), pack.control));
  };
  const picker = !known && productPicker(choose);
  if (known) choose(known);
  dialog({
    title: t(known ? "supplierEditItem" : "supplierAddItem"), submit: t("officeSave"),
    body: [picker, chosen, field(`${t("supplierPackCost")} (${currency})`, cost.control),
      field(t("supplierCode"), input("code", { maxlength: 60, value: known?.code }), t("supplierCodeHint"))],
    action: async ({ code }) => {
      if (!product) throw new Invalid(t("buyChooseProduct"), picker.querySelector("input"));
      const { sku, pack } = product;
      if (!pack.get()) throw new Invalid(t("buyAboveZero"), pack.control);
      const exact = cost.get();
      const packCost = exact ? Math.round(exact / MINOR_UNIT) : null;
      await save({ sku, replaces: known?.code, code, packSize: pack.get(), packCost, packCostFraction: exact ? exact - packCost * MINOR_UNIT : undefined });
      return t("officeSaved");
    },
  }).classList.add("growing");
}

/**
 * @param {API.Supplier} seller
 * @param {API.SupplierItem} item
 */
function removeItem(seller, item) {
  const save = itemSaver(seller, item);
  dialog({
    title: t("supplierRemoveItem", { title: item.code ? `${titleOf(item)} (${item.code})` : titleOf(item) }),
    lead: t("supplierRemoveText"), submit: t("officeRemove"), isDangerous: true,
    action: async () => {
      await save({ sku: item.sku, code: item.code, remove: true });
      return t("officeSaved");
    },
  });
}

/**
 * @param {View} view
 * @param {string} supplier
 */
async function showSupplier(view, supplier) {
  const load = async () => (await read("/v1/suppliers", { supplier })).suppliers[0];
  let seller = await load();
  /** @type {[string, string]} */
  const back = ["/office/suppliers", t("officeScreen_suppliers")];
  if (!seller) {
    view.title(supplier, { back });
    view.add(card(null, emptyState(t("officeNotFound"))));
    return;
  }
  const edits = may("purchasing");
  view.add(view.live(load, (current) => {
    seller = current;
    view.title(seller.name, { back, actions: [
      link(url("/office/purchases", { supplier, filter: "all" }), t("officeScreen_purchases"), "button"),
      edits && button(t("supplierEdit"), () => editSupplier(seller))] });
    return card(null, facts([
      [t("supplierId"), supplier], [t("supplierTaxId"), seller.taxId || "–"], [t("supplierContact"), seller.contact || "–"],
      [t("supplierCurrency"), seller.currency], [t("supplierLeadDays"), seller.leadDays], [t("supplierTolerance"), seller.tolerance]]));
  }), card({ title: t("buyProducts"), actions: edits && button(t("supplierAddItem"), () => editItem(seller), { kind: "primary" }) }, view.list({
    path: "/v1/supplier-items", parameters: () => ({ supplier }), member: "items", label: t("buyProducts"), key: (row) => `${row.sku} ${row.code}`,
    columns: [
      { label: t("officeProduct"), cell: (row) => productCell(row) },
      { label: t("supplierCode"), cell: (row) => row.code || "–" },
      { label: t("supplierPack"), kind: "number", cell: (row) => formatQuantity(row.packSize, row) },
      { label: t("supplierPackCost"), kind: "number", cell: (row) => unitCostCell(exactPackCost(row) / MINOR_UNIT, 1, row.currency, null) },
      { label: t("costPerUnit"), kind: "number", cell: (row) => unitCostCell(exactPackCost(row) / MINOR_UNIT, row.packSize, row.currency, row) },
      edits && { label: t("officeActions"), kind: "actions", cell: (row) => h("div", { class: "actions" },
        button(t("buyEdit"), () => editItem(seller, row)), button(t("officeRemove"), () => removeItem(seller, row), { kind: "quiet" })) },
    ],
    empty: () => emptyState(t("supplierNoItems"), t("supplierNoItemsHint")),
  })));
}

/** @param {View} view */
function showList(view) {
  view.title(t("officeScreen_suppliers"), { actions: may("purchasing") && button(t("supplierNew"), () => editSupplier(), { kind: "primary" }) });
  view.add(card(null, view.list({
    path: "/v1/suppliers", member: "suppliers", label: t("officeScreen_suppliers"), key: (row) => row.supplier,
    columns: [
      { label: t("buySupplier"), cell: (row) => supplierLink(row.supplier, row.name) },
      { label: t("supplierTaxId"), cell: (row) => row.taxId || "–" },
      { label: t("supplierContact"), cell: (row) => row.contact || "–" },
      { label: t("supplierLeadDays"), kind: "number", cell: (row) => row.leadDays },
    ],
    empty: () => emptyState(t("suppliersNone"), t("suppliersNoneHint")),
  })));
}

/** @param {View} view */
export function show(view) {
  return view.path.length ? showSupplier(view, view.path[0]) : showList(view);
}
