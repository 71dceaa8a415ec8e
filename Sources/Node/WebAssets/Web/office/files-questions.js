// What a file leaves open, as questions with the fields that answer them.
// Some checks name the remedy only as a flag in their English message; nothing here depends on other wording.
import { h } from "../shared/dom.js";
import { columnProblem, fieldLabel, missingField, QUANTITIES, stockChoices } from "./files-columns.js";
import { field, select } from "./forms.js";
import { link } from "./parts.js";
import { t } from "../shared/text.js";

/**
 * @typedef {object} Question
 * @property {string} text
 * @property {string[]} [options] The import options whose fields answer the question.
 * @property {unknown} [fields] Further fields, which choose the meaning of columns.
 *
 * @typedef {(column: string, meaning: string) => void} Assign Gives a column of the file a meaning, or none.
 */

const NONE = "-";
/** @type {[string, string, string[]][]} For each flag that a message may recommend: the question's key, and the options that answer it. */
const FLAGS = [
  ["--encoding", "importAskEncoding", ["encoding"]], ["--at", "importAskLocation", ["at", "perStore", "perSize"]],
  ["--import-id", "importAskDelivery", ["delivery", "continue"]], ["--accept-short-history", "importAskHistory", ["acceptShortHistory"]],
  ["--new-codes", "importAskZeros", ["newCodes"]], ["--decimal", "importAskDecimal", ["decimal"]], ["--currency", "importAskCurrency", ["currency"]],
];

/**
 * @param {string} label
 * @param {string[][]} choices
 * @param {(value: string) => void} onChoice
 */
function chooser(label, choices, onChoice) {
  const control = select("", [["", t("filesChoose")], ...choices], { onchange: () => control.value && onChoice(control.value) });
  return field(label, control);
}

/**
 * Returns a drop-down that makes one of the columns the field, or none of them.
 * @param {string} name
 * @param {string[]} columns
 * @param {Assign} assign
 */
const columnChooser = (name, columns, assign) => chooser(t("filesColumnWith", { field: fieldLabel(name) }),
  [...columns.map((column, index) => [String(index), column]), [NONE, t("filesNoneOfThese")]],
  (value) => {
    for (const [index, column] of columns.entries()) assign(column, String(index) === value ? name : "");
  });

/**
 * @param {API.ImportQuestion} question
 * @param {Assign} assign
 * @returns {Question}
 */
function posed({ topic, field: name, columns, example }, assign) {
  switch (topic) {
    case "column":
      return { text: t("importAskColumn", { field: fieldLabel(name) }), fields: columnChooser(name, columns, assign) };
    case "stores":
      return { text: t("importAskStores", { count: columns.length }), fields: [
        columns.map((column) => chooser(t("filesColumnHas", { column }), [...stockChoices(), [NONE, t("filesNoStock")]],
          (value) => assign(column, value === NONE ? "" : value))),
        h("p", { class: "small" }, link("/office/stores", t("filesAddStore")))] };
    case "skus": return { text: t("importAskSKUs", { example }), options: ["makeSKUs"] };
    case "kits": case "disabled": return { text: t(`importAskUnmarked_${topic}`), options: ["allForSale"] };
    case "decimal": return { text: `${t("importAskNumber", { example })} ${t("importAskDecimal")}`, options: ["decimal"] };
    case "location": return { text: t("importAskPlace"), options: ["at"] };
    case "supplier": return { text: t("importAskSupplier"), options: ["supplier"] };
    default: return { text: t("importAskCurrency"), options: ["currency"] };
  }
}

/**
 * Returns the question about a required column that the file lacks, or about quantities without a meaning.
 * @param {API.Import} job
 * @param {API.ImportPreview} preview
 * @param {Assign} assign
 * @returns {Question | null}
 */
function aboutColumns({ kind, wishes, message = "" }, { fields, columns }, assign) {
  const chosen = columns.map((column) => column.field);
  const text = columnProblem(kind, fields, chosen, wishes);
  if (!text) return null;
  const missing = missingField(kind, fields, chosen, wishes);
  const free = columns.filter((column) => column.name && !column.field).map((column) => column.name);
  if (missing) {
    const choice = chooser(t("filesColumnWith", { field: fieldLabel(missing) }), free.map((name) => [name, name]), (name) => assign(name, missing));
    return { text, options: missing === "location" ? ["at"] : [], fields: free.length > 0 && choice };
  }
  const column = free.find((name) => message.includes(`--map "${name}=receive"`));
  if (!column) return { text, options: ["perStore", "perSize"] };
  return { text: t("importAskQuantity"),
    fields: chooser(t("filesColumnHas", { column }), QUANTITIES.map((name) => [name, fieldLabel(name)]), (name) => assign(column, name)) };
}

/**
 * Returns what the user must decide before the file, or some of its lines, can be imported.
 * @param {API.Import} job
 * @param {API.ImportPreview | null} preview
 * @param {API.ImportRefusals | null} refused
 * @param {Assign} assign
 * @returns {Question[]}
 */
export function questionsOf(job, preview, refused, assign) {
  if (job.questions) return job.questions.map((question) => posed(question, assign));
  const isStopped = job.phase === "asks";
  const remedies = isStopped ? job.message ?? "" : (refused?.kinds ?? []).map(({ flag }) => flag).join(" ");
  const flagged = FLAGS.filter(([flag]) => remedies.includes(flag)).map(([, key, options]) => ({ text: t(key), options }));
  if (!isStopped) return flagged;
  const question = flagged[0] ?? (preview && aboutColumns(job, preview, assign));
  return question ? [question] : [];
}
