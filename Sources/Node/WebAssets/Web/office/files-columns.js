// The table of an uploaded file's columns, with a drop-down for the meaning of each.
import { h } from "../shared/dom.js";
import { locationOptions, select } from "./forms.js";
import { table } from "./parts.js";
import { hasText, t } from "../shared/text.js";

const SAMPLES = 3;
const SAMPLE_LENGTH = 60;
export const QUANTITIES = ["receive", "counted", "adjust", "opening"];
/** Each of these fields of a stock file needs its partner, and is allowed only with it. */
const PARTNERS = [["adjust", "reason"], ["counted", "book"]];

/** @param {string} name */
export const fieldLabel = (name) => (hasText(`filesField_${name}`) ? t(`filesField_${name}`) : name);

/** Returns the meanings of a column with one location's stock in a products file, with their labels. */
export const stockChoices = () => locationOptions().map(([id, name]) => [`stock:${id}`, t("filesStockAt", { name })]);

/**
 * Returns the first required field that neither a column nor an option gives.
 * @param {string} kind
 * @param {API.ImportPreview["fields"]} fields
 * @param {(string | null)[]} chosen
 * @param {Record<string, string>} options
 * @returns {string | undefined}
 */
export function missingField(kind, fields, chosen, options) {
  if (kind === "products" && !chosen.includes("title") && !chosen.includes("sku")) return "title";
  const given = [...chosen, (options.at || options.perStore) && "location", options.supplier && "supplier"];
  return fields.find(({ name, required }) => required && !given.includes(name))?.name;
}

/**
 * Returns what the user must change in a choice of fields, or null if the file can be checked with it.
 * @param {string} kind
 * @param {API.ImportPreview["fields"]} fields
 * @param {(string | null)[]} chosen
 * @param {Record<string, string>} options The import's options, some of which stand in for a column of locations or quantities.
 */
export function columnProblem(kind, fields, chosen, options) {
  if (options.perStore && (options.at || options.perSize)) return t("filesPerStoreAlone");
  const missing = missingField(kind, fields, chosen, options);
  if (missing) return t("filesFieldMissing", { field: fieldLabel(missing) });
  if (kind !== "stock" || options.perStore || options.perSize) return null;
  if (QUANTITIES.filter((name) => chosen.includes(name)).length !== 1) return t("filesQuantityMissing");
  const broken = PARTNERS.find(([one, other]) => chosen.includes(one) !== chosen.includes(other));
  return broken ? t("filesPartners", { one: fieldLabel(broken[0]), other: fieldLabel(broken[1]) }) : null;
}

/**
 * Returns a column's name as it can stand in a line `name=field`. The import ignores its spaces and punctuation.
 * @param {string} name
 */
const mappable = (name) => name.replace(/[\s=]+/g, " ").trim();

/**
 * Returns the meanings that a column may have, with their labels.
 * @param {string} kind
 * @param {API.ImportPreview} preview
 * @param {API.ImportPreview["columns"][number]} column
 */
function meanings(kind, { fields, prefix }, column) {
  /**
   * @param {string} start
   * @param {(values: { name: string }) => string} label
   */
  const free = (start, label) => {
    const meaning = column.field?.startsWith(start) ? column.field : start + mappable(column.name);
    return [meaning, label({ name: meaning.slice(start.length) })];
  };
  return [["", t("filesIgnore")], ...fields.map(({ name }) => [name, fieldLabel(name)]),
    ...(kind === "products" ? [...stockChoices(), free("option:", (values) => t("filesOption", values))] : []),
    ...(prefix ? [free(prefix, (values) => t("filesAttribute", values))] : [])];
}

/**
 * Returns the table of the file's columns, and the functions that read and set its drop-downs.
 * @param {string} kind
 * @param {API.ImportPreview} preview
 */
export function columnTable(kind, preview) {
  const { columns, rows } = preview;
  /** @param {HTMLSelectElement} control */
  const takeFromOthers = (control) => {
    for (const other of controls) {
      if (other !== control && other.value === control.value) other.value = "";
    }
  };
  const controls = columns.map((column) => {
    const control = select("", meanings(kind, preview, column), {
      // A field that isn't offered is one that exports include and imports ignore.
      value: column.field, disabled: !mappable(column.name), "aria-label": t("filesFieldOf", { column: column.name || t("filesUnnamed") }),
      onchange: () => takeFromOthers(control),
    });
    return control;
  });
  /** @param {number} index */
  const samples = (index) => h("ul", { class: "samples" }, rows.map((row) => row[index]).filter(Boolean).slice(0, SAMPLES)
    .map((text) => h("li", {}, text.length > SAMPLE_LENGTH ? `${text.slice(0, SAMPLE_LENGTH)}…` : text)));
  /** @param {number} index */
  const meaning = (index) => h("div", { class: "named" }, controls[index],
    columns[index].unused && h("span", { class: "muted small" }, t(`filesUnused_${columns[index].unused}`)));
  const node = table({
    label: t("filesColumns"), rows: [...columns.keys()], key: (index) => `column-${index}`,
    columns: [
      { label: t("filesColumn"), cell: (index) => columns[index].name || t("filesUnnamed") },
      { label: t("filesSamples"), cell: samples },
      { label: t("filesImportAs"), cell: meaning },
    ],
  });
  node.classList.add("mapping");
  const chosen = () => controls.map((control) => control.value);
  const checked = chosen();
  /** @type {Set<number>} The columns whose meaning answers a question, even if the table showed it already. */
  const answered = new Set();
  const names = columns.map(({ name }) => mappable(name).toLowerCase());
  return {
    node,
    chosen,
    /** Returns a line `name=field` for each choice of the user; the other columns stay with the import's own matching. */
    lines: () => chosen().flatMap((name, index) => (name === checked[index] && !answered.has(index) ? [] : [`${mappable(columns[index].name)}=${name}`])),
    /** Returns a column that is imported although another has its name; a choice applies to every column of that name. */
    twin: () => columns.find((_, index) => controls[index].value && names.indexOf(names[index]) !== names.lastIndexOf(names[index])),
    /** @type {import("./files-questions.js").Assign} */
    assign(column, name) {
      const index = columns.findIndex((one) => one.name === column);
      controls[index].value = name;
      answered.add(index);
      takeFromOthers(controls[index]);
    },
  };
}
