// The parts of the forms that move goods: a table of units for each product, and the confirmation of unusual quantities.
import { h } from "./dom.js";
import { checkbox, input, Invalid, quantityInput } from "./office-forms.js";
import { table } from "./office-parts.js";
import { addWords } from "./office-words.js";
import { number, t } from "./text.js";

/** One request to the HTTP API books at most this many lines. */
export const LINES_MAX = 200;

addWords({
  linesField: ["{column}: {title}", "{column}: {title}"],
  linesNothing: ["Enter at least one unit.", "Informe pelo menos uma unidade."],
  linesTooMany: ["Enter at most {count} products at a time.", "Informe no máximo {count} produtos de cada vez."],
  linesAboveLimit: ["{title}: enter at most {count} in total.", "{title}: informe no máximo {count} no total."],
  linesReally: ["These unusually large numbers are right", "Estes números, maiores que o normal, estão certos"],
  linesReferenceRule: ["Use no spaces or accents.", "Não use espaços nem acentos."],
});

/** @param {{ sku: string, title?: string | null }} product */
export const titleOf = ({ sku, title }) => title || sku;

/**
 * Returns a product's title and SKU without a link, which would lead away from a form.
 * @param {{ sku: string, title?: string | null }} product
 */
export const productName = (product) => h("div", { class: "named" }, titleOf(product), product.title ? h("span", { class: "muted small" }, product.sku) : null);

/** @param {number} change */
export const signed = (change) => number(change, { signDisplay: "exceptZero" });

/**
 * @param {any[]} lines
 * @param {(line: any) => number} units
 */
export const sum = (lines, units) => lines.reduce((all, line) => all + units(line), 0);

/**
 * Returns a field for a document's number, which the ledger takes as printable ASCII without spaces.
 * @param {string} name
 * @param {Record<string, unknown>} [attributes]
 */
export const referenceInput = (name, attributes) => input(name, { maxlength: 64, pattern: "\\s*[!-~]+\\s*", title: t("linesReferenceRule"), ...attributes });

/**
 * Returns a table in which the user enters units for the lines whose limit is above zero.
 * `entered` returns the lines with units, each with a member for each column, or throws `Invalid`.
 * @param {object} content
 * @param {any[]} content.lines
 * @param {string} content.limitLabel
 * @param {(line: any) => number} content.limit The maximum sum of a line's columns.
 * @param {Record<string, string>} content.columns The labels, by name.
 * @param {boolean} [content.isFilled] Whether the first column starts at the limit.
 */
export function unitsTable({ lines, limitLabel, limit, columns, isFilled = true }) {
  const names = Object.keys(columns);
  const rows = lines.filter((line) => limit(line) > 0).map((line, index) => ({
    line,
    inputs: names.map((name, column) => quantityInput("", {
      min: 0, max: limit(line), required: false, placeholder: "0",
      value: isFilled && column === 0 && index < LINES_MAX ? limit(line) : null,
      "aria-label": t("linesField", { column: columns[name], title: titleOf(line) }),
    })),
  }));
  const node = table({ label: limitLabel, rows, columns: [
    { label: t("officeProduct"), cell: ({ line }) => productName(line) },
    { label: limitLabel, kind: "number", cell: ({ line }) => limit(line) },
    ...names.map((name, column) => ({ label: columns[name], kind: /** @type {"number"} */ ("number"), cell: (/** @type {any} */ row) => row.inputs[column] })),
  ] });
  /** @param {(typeof rows)[0]} row */
  const unitsOf = (row) => sum(row.inputs, (control) => Number(control.value));
  const entered = () => {
    const filled = rows.filter((row) => unitsOf(row) > 0);
    const excess = filled.find((row) => unitsOf(row) > limit(row.line));
    if (excess) throw new Invalid(t("linesAboveLimit", { title: titleOf(excess.line), count: limit(excess.line) }), excess.inputs[0]);
    if (!filled.length) throw new Invalid(t("linesNothing"), rows[0]?.inputs[0]);
    if (filled.length > LINES_MAX) throw new Invalid(t("linesTooMany", { count: LINES_MAX }));
    return filled.map(({ line, inputs }) => ({ ...line, ...Object.fromEntries(names.map((name, column) => [name, Number(inputs[column].value)])) }));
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
