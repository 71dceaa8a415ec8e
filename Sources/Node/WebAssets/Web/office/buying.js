// What the screens "Purchases", "Suppliers" and "Invoices" share: fields for amounts, and links to their records.
import { segment } from "../shared/api.js";
import { MINOR_UNIT } from "../shared/costs.js";
import { readRows } from "./data.js";
import { link } from "./parts.js";
import { decimalField } from "./quantities.js";
import { dateFormat, decimalsOf, money } from "../shared/text.js";

const SUPPLIERS_MAX = 5000;

/**
 * @param {number | null | undefined} amount
 * @param {string} currency
 * @param {Record<string, unknown>} [attributes]
 */
export const costField = (amount, currency, attributes) => decimalField(amount, { decimals: decimalsOf(currency) }, attributes);

/**
 * @param {number | null | undefined} amount
 * @param {string} currency
 */
export const costText = (amount, currency) => (amount === null || amount === undefined ? "–" : money({ amount, currency }));

/**
 * Returns the cost of a supplier's pack in ten-thousandths of a minor unit, or null if it is unknown.
 * @param {API.SupplierItem} item
 */
export const exactPackCost = ({ packCost, packCostFraction }) => (packCost ?? 0) * MINOR_UNIT + (packCostFraction ?? 0) || null;

/** @param {string | null} day A date without a time, which is the same day in every time zone. */
export const dayText = (day) => (day ? dateFormat({ dateStyle: "medium", timeZone: "UTC" }).format(new Date(day)) : "–");

/** @param {string} order */
export const orderLink = (order) => link(`/office/purchases/${segment(order)}`, order);

/**
 * @param {string} supplier
 * @param {string} [name]
 */
export const supplierLink = (supplier, name) => link(`/office/suppliers/${segment(supplier)}`, name || supplier);

/** Returns all suppliers, by name. */
export async function readSuppliers() {
  const { rows } = await readRows("/v1/suppliers", "suppliers", {}, SUPPLIERS_MAX);
  return rows.sort((one, other) => one.name.localeCompare(other.name));
}
