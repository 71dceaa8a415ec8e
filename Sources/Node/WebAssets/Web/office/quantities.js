// Quantities in the back office, of pieces or of goods that are sold by measure: their fields, columns and totals.
import { h } from "../shared/dom.js";
import { formatQuantity, isMeasured, quantityText, unitSymbol } from "../shared/measure.js";
import { quantityField as plainField } from "../shared/quantity.js";
import { t } from "../shared/text.js";
import { Invalid } from "./forms.js";

/** @typedef {import("../shared/measure.js").Measured} Measured */

/** The most steps that one line holds. */
const QUANTITY_MAX = 1_000_000_000;

/**
 * Returns a field with its unit beside it, whose `get` throws `Invalid` for a text that is no quantity.
 * @param {Measured} measure
 * @param {Parameters<typeof plainField>[1]} options
 */
function withUnit(measure, options) {
  const { control, get: read, set } = plainField(measure, options);
  control.classList.add("decimal");
  const get = () => {
    if (Number.isNaN(read())) throw new Invalid(t("officeBadNumber", { example: quantityText(1250, measure) }), control);
    return read();
  };
  return { control, get, set, node: isMeasured(measure) ? h("span", { class: "with-unit" }, control, unitSymbol(measure)) : control };
}

/**
 * Returns a field for a number with a fixed number of decimals, such as a weight or a cost.
 * @param {number | null | undefined} value
 * @param {Measured} measure
 * @param {Record<string, unknown>} [attributes]
 */
export const decimalField = (value, measure, attributes) => withUnit(measure, { value, ...attributes });

/**
 * Returns a field for a product's quantity, which the browser validates. It is required and above zero by default.
 * @param {Measured} measure
 * @param {Parameters<typeof plainField>[1]} options
 */
export function quantityField(measure, { min = 1, max = QUANTITY_MAX, ...options } = {}) {
  const most = `${quantityText(max, measure)}\u00a0${unitSymbol(measure)}`.trim();
  const hint = t(isMeasured(measure) ? "officeQuantityRange" : "officeWholeRange", { least: formatQuantity(min, measure), most });
  return withUnit(measure, { min, max, hint, required: true, ...options });
}

/**
 * Returns a field for a whole number, which is required and at least 1 unless `options` say otherwise.
 * @param {string} name
 * @param {Parameters<typeof plainField>[1]} options
 */
export const numberInput = (name, options) => quantityField(null, { name, ...options }).control;

/**
 * Handles a second scan of a product that has a field already: it adds a piece, or lets the user correct a measured quantity.
 * @param {ReturnType<typeof quantityField>} quantity
 * @param {Measured} measure
 */
export function pickAgain(quantity, measure) {
  if (isMeasured(measure)) quantity.control.focus();
  else quantity.set((quantity.get() ?? 0) + 1);
}

/**
 * Returns a field's label with the unit of its quantity, such as "Quantity (kg)".
 * @param {string} label
 * @param {Measured} measure
 */
export const labelIn = (label, measure) => (isMeasured(measure) ? `${label} (${unitSymbol(measure)})` : label);

/**
 * Returns a column that shows one of a row's quantities in the row's unit.
 * @param {string} key The key of the column's label.
 * @param {string} member
 * @returns {import("./parts.js").Column}
 */
export const quantityColumn = (key, member) => ({ label: t(key), kind: "number", cell: (row) => formatQuantity(row[member], row) });

/**
 * Adds up the quantities of some lines. The result is a number if all count pieces, or else a text such as "12 + 1.250 kg".
 * @param {any[]} lines
 * @param {(line: any) => number} quantityOf
 * @returns {number | string}
 */
export function quantityTotal(lines, quantityOf) {
  /** @type {Map<string, { measure: Measured, sum: number }>} */
  const totals = new Map([["", { measure: null, sum: 0 }]]);
  for (const line of lines.filter(quantityOf)) {
    const key = isMeasured(line) ? `${line.unit} ${line.decimals}` : "";
    totals.set(key, { measure: line, sum: (totals.get(key)?.sum ?? 0) + quantityOf(line) });
  }
  if (totals.size === 1) return totals.get("").sum;
  return [...totals.values()].filter(({ sum }) => sum).map(({ measure, sum }) => formatQuantity(sum, measure)).join(" + ");
}

/**
 * Returns a text about a total of `quantityTotal`. A total that names its own units takes the text whose key ends in "Measured".
 * @param {string} key
 * @param {number | string} count
 * @param {Record<string, unknown>} values
 */
export const totalText = (key, count, values) => t(typeof count === "number" ? key : `${key}Measured`, { ...values, count });
