// The parts of the forms that move goods: a table of units for each product, and the confirmation of unusual quantities.
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { itemName } from "../shared/names.js";
import { checkbox, input, Invalid } from "./forms.js";
import { table } from "./parts.js";
import { labelIn, quantityField } from "./quantities.js";
import { t } from "../shared/text.js";

/** One request to the HTTP API books at most this many lines. */
export const LINES_MAX = 200;

export const titleOf = itemName;

/**
 * Returns a product's title and SKU without a link, which would lead away from a form.
 * @param {{ sku: string, title?: string | null }} product
 */
export const productName = (product) => h("div", { class: "named" }, titleOf(product), product.title ? h("span", { class: "muted small" }, product.sku) : null);

/**
 * @param {number} change
 * @param {import("../shared/measure.js").Measured} measure
 */
export const signed = (change, measure) => formatQuantity(change, measure, { signDisplay: "exceptZero" });

/**
 * @param {any[]} lines
 * @param {(line: any) => number} units
 */
export const sum = (lines, units) => lines.reduce((all, line) => all + units(line), 0);

/**
 * Returns a field for a document's number, which `form` passes on as the ledger stores it.
 * @param {string} name
 * @param {Record<string, unknown>} [attributes]
 */
export const referenceInput = (name, attributes) => input(name, { maxlength: 64, class: "reference", ...attributes });

/**
 * Returns a table in which the user enters units for the lines whose limit is above zero.
 * `entered` returns the lines with units, each with a member for each column, or throws `Invalid`.
 * @param {object} content
 * @param {any[]} content.lines
 * @param {string} content.limitLabel
 * @param {(line: any) => number} content.limit The maximum sum of a line's columns.
 * @param {(line: any) => number} [content.excess] By how much that sum may exceed the limit.
 * @param {Record<string, string>} content.columns The labels, by name.
 * @param {boolean} [content.isFilled] Whether the first column starts at the limit.
 */
export function unitsTable({ lines, limitLabel, limit, excess = () => 0, columns, isFilled = true }) {
  const names = Object.keys(columns);
  /** @param {any} line */
  const most = (line) => limit(line) + excess(line);
  const rows = lines.filter((line) => limit(line) > 0).map((line, index) => ({
    line,
    fields: names.map((name, column) => quantityField(line, {
      min: 0, max: most(line), required: false, placeholder: "0",
      value: isFilled && column === 0 && index < LINES_MAX ? limit(line) : null,
      "aria-label": labelIn(t("linesField", { column: columns[name], title: titleOf(line) }), line),
    })),
  }));
  const node = table({ label: limitLabel, rows, columns: [
    { label: t("officeProduct"), cell: ({ line }) => productName(line) },
    { label: limitLabel, kind: "number", cell: ({ line }) => formatQuantity(limit(line), line) },
    ...names.map((name, column) => ({ label: columns[name], kind: /** @type {"number"} */ ("number"), cell: (/** @type {any} */ row) => row.fields[column].node })),
  ] });
  /** @param {(typeof rows)[0]} row */
  const unitsOf = (row) => sum(row.fields, ({ control, get }) => (control.validity.valid ? get() ?? 0 : 0));
  const entered = () => {
    const filled = rows.filter((row) => unitsOf(row) > 0);
    const over = filled.find((row) => unitsOf(row) > most(row.line));
    if (over) throw new Invalid(t("linesAboveLimit", { title: titleOf(over.line), count: formatQuantity(most(over.line), over.line) }), over.fields[0].control);
    if (!filled.length) throw new Invalid(t("linesNothing"), rows[0]?.fields[0].control);
    if (filled.length > LINES_MAX) throw new Invalid(t("linesTooMany", { count: LINES_MAX }));
    return filled.map(({ line, fields }) => ({ ...line, ...Object.fromEntries(names.map((name, column) => [name, fields[column].get() ?? 0])) }));
  };
  return { node, entered, totals: () => rows.map((row) => ({ line: row.line, units: unitsOf(row) })) };
}

/** Returns a check box named `really`, which stays hidden until `guard` sees a write refused for an unusual quantity. */
export function unusualQuantities() {
  const node = checkbox(t("linesReally"), { name: "really" });
  node.hidden = true;
  /** @param {Promise<unknown>} writing */
  const guard = (writing) => writing.catch((failure) => {
    if (failure.reason === "QUANTITY_UNUSUAL") node.hidden = false;
    throw failure;
  });
  return { node, guard };
}
