// What the screens "Purchases", "Suppliers" and "Invoices" share: fields for amounts, and links to their records.
import "./office-buying-words.js";
import { segment } from "./api.js";
import { h } from "./dom.js";
import { formatQuantity, isMeasured, parseQuantity, quantityText, unitSymbol } from "./measure.js";
import { readRows } from "./office-data.js";
import { input, Invalid } from "./office-forms.js";
import { link } from "./office-parts.js";
import { dateFormat, decimalsOf, money, t } from "./text.js";

/** @typedef {import("./measure.js").Measured} Measured */

const SUPPLIERS_MAX = 5000;

/**
 * Returns a field for a number with a fixed number of decimals, such as a weight or a cost.
 * `get` returns it in its smallest step, or null if the field is empty, or throws `Invalid`.
 * @param {number | null | undefined} value
 * @param {Measured} measure
 * @param {Record<string, unknown>} [attributes]
 */
export function decimalField(value, measure, attributes) {
  const control = input("", { inputmode: measure?.decimals ? "decimal" : "numeric", class: "decimal", ...attributes });
  /** @param {number | null | undefined} next */
  const set = (next) => { control.value = next === null || next === undefined ? "" : quantityText(next, measure); };
  const get = () => {
    if (!control.value.trim()) return null;
    const parsed = parseQuantity(control.value, measure);
    if (Number.isNaN(parsed)) throw new Invalid(t("buyBadNumber", { example: quantityText(1250, measure) }), control);
    return parsed;
  };
  set(value);
  return { control, get, set, node: isMeasured(measure) ? h("span", { class: "with-unit" }, control, unitSymbol(measure)) : control };
}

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
 * Returns a column that shows one of a line's quantities in the line's unit.
 * @param {string} key The key of the column's label.
 * @param {string} member
 * @returns {import("./office-parts.js").Column}
 */
export const quantityColumn = (key, member) => ({ label: t(key), kind: "number", cell: (line) => formatQuantity(line[member], line) });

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
