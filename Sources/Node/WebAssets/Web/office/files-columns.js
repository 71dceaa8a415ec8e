// The form that says how an uploaded file is read: a field for each of its columns, and the import's options.
import { h } from "../shared/dom.js";
import { spreadChoices } from "./files-notes.js";
import { checkbox, field, form, input, Invalid, locationOptions, select } from "./forms.js";
import { card, table } from "./parts.js";
import { hasText, t } from "../shared/text.js";

const SAMPLES = 3;
const SAMPLE_LENGTH = 60;
const QUANTITIES = ["receive", "counted", "adjust", "opening"];
/** Each of these fields of a stock file needs its partner, and is allowed only with it. */
const PARTNERS = [["adjust", "reason"], ["counted", "book"]];

/** @param {string} name */
const fieldLabel = (name) => (hasText(`filesField_${name}`) ? t(`filesField_${name}`) : name);

/**
 * Returns what the user must change in a choice of fields, or null if the file can be checked with it.
 * @param {string} kind
 * @param {API.ImportPreview["fields"]} fields
 * @param {(string | null)[]} chosen
 * @param {Record<string, string>} options The import's options, some of which stand in for a column of locations or quantities.
 */
export function columnProblem(kind, fields, chosen, options) {
  if (options.perStore && (options.at || options.perSize)) return t("filesPerStoreAlone");
  const hasLocation = options.at || options.perStore;
  const missing = fields.find(({ name, required }) => required && !chosen.includes(name) && !(name === "location" && hasLocation));
  if (missing) return t("filesFieldMissing", { field: fieldLabel(missing.name) });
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
 * Returns the table of the file's columns, and their drop-downs.
 * @param {API.ImportPreview} preview
 */
function columnTable({ fields, prefix, columns, rows }) {
  const controls = columns.map((column) => {
    const attribute = prefix && (column.field?.startsWith(prefix) ? column.field : prefix + mappable(column.name));
    const options = [["", t("filesIgnore")], ...fields.map(({ name }) => [name, fieldLabel(name)])];
    if (attribute) options.push([attribute, t("filesAttribute", { name: attribute.slice(prefix.length) })]);
    const control = select("", options, {
      // A field that isn't offered is one that exports include and imports ignore.
      value: column.field, disabled: !mappable(column.name), "aria-label": t("filesFieldOf", { column: column.name || t("filesUnnamed") }),
      onchange: () => {
        for (const other of controls) {
          if (other !== control && other.value === control.value) other.value = "";
        }
      },
    });
    return control;
  });
  /** @param {number} index */
  const samples = (index) => h("ul", { class: "samples" }, rows.map((row) => row[index]).filter(Boolean).slice(0, SAMPLES)
    .map((text) => h("li", {}, text.length > SAMPLE_LENGTH ? `${text.slice(0, SAMPLE_LENGTH)}…` : text)));
  const node = table({
    label: t("filesColumns"), rows: [...columns.keys()], key: (index) => `column-${index}`,
    columns: [
      { label: t("filesColumn"), cell: (index) => columns[index].name || t("filesUnnamed") },
      { label: t("filesSamples"), cell: samples },
      { label: t("filesImportAs"), cell: (index) => controls[index] },
    ],
  });
  node.classList.add("mapping");
  return { node, controls };
}

/** @param {API.Import} job */
function optionFields({ kind, name, wishes, message, report }) {
  /**
   * @param {string} option
   * @param {string} key
   */
  const text = (option, key) => field(t(key), input(option, { value: wishes[option], maxlength: 200 }));
  /**
   * @param {string} option
   * @param {string} key
   */
  const flag = (option, key) => checkbox(t(key), { name: option, value: "true", checked: wishes[option] === "true" });
  const isHistoryShort = wishes.acceptShortHistory || message?.includes("--accept-short-history") || report?.lines?.refusedByReason.HISTORY_DROPPED;
  return h("div", { class: "stack import-options" },
    field(t("importDecimal"), select("decimal", [["", t("importDecimalAuto")], ["point", t("importPoint")], ["comma", t("importComma")]],
      { value: wishes.decimal })),
    (kind === "stock" || kind === "offers") && [
      field(t("filesAt"), select("at", [["", t("filesAtColumn")], ...locationOptions()], { value: wishes.at })),
      field(t("importPerStore"), select("perStore", spreadChoices(kind), { value: wishes.perStore })),
      field(t("importPerSize"), select("perSize", spreadChoices(kind), { value: wishes.perSize }))],
    ["minmax", "purchase-orders", "opening-costs"].includes(kind)
      && field(t("filesAt"), select("at", [["", t("filesAtColumn")], ...locationOptions()], { value: wishes.at })),
    ["items", "offers", "stock", "suppliers", "opening-costs"].includes(kind) && text("currency", "importCurrency"),
    kind === "purchase-orders" && flag("place", "filesPlace"),
    /\.xlsx$/i.test(name) ? text("sheet", "importSheet") : field(t("importEncoding"),
      select("encoding", [["", t("importUTF8")], ["Windows-1252", t("importWindows1252")], ["UTF-16", t("importUTF16")]], { value: wishes.encoding })),
    kind === "stock" ? [text("delivery", "importDelivery"), flag("continue", "importContinue")] : flag("clearEmpty", "importClearEmpty"),
    Boolean(isHistoryShort) && flag("acceptShortHistory", "importShortHistory"),
    kind === "items" && flag("newCodes", "importNewCodes"));
}

/**
 * Returns the form, and a function that says whether it differs from what the last check used.
 * @param {API.Import} job
 * @param {API.ImportPreview | null} preview
 * @param {(options: Record<string, string>) => Promise<void>} check
 */
export function readingForm(job, preview, check) {
  const columns = preview && columnTable(preview);
  const chosen = () => columns?.controls.map((control) => control.value) ?? [];
  const checked = chosen();
  const isMatched = !preview || !columnProblem(job.kind, preview.fields, checked, job.wishes);
  /** @param {Record<string, string>} options */
  const action = (options) => {
    // Another sheet or encoding gives other columns, so the present choices don't apply.
    if (!preview || ["sheet", "encoding"].some((name) => (options[name] ?? "") !== (job.wishes[name] ?? ""))) return check(options);
    const problem = columnProblem(job.kind, preview.fields, chosen(), options);
    if (problem) throw new Invalid(problem);
    // A choice applies to every column of that name.
    const names = preview.columns.map(({ name }) => mappable(name).toLowerCase());
    const twin = preview.columns.find((_, index) => chosen()[index] && names.indexOf(names[index]) !== names.lastIndexOf(names[index]));
    if (twin) throw new Invalid(t("filesSameName", twin));
    // Columns that the user left alone stay with the import's own matching. Of two lines for a column, the later applies.
    const lines = chosen().flatMap((name, index) => (name === checked[index] ? [] : [`${mappable(preview.columns[index].name)}=${name}`]));
    return check({ ...options, columns: [job.wishes.columns, ...lines].filter(Boolean).join("\n") });
  };
  const options = h("details", { open: job.phase === "asks" && (isMatched || /--at|--per-size|--encoding/.test(job.message ?? "")) }, h("summary", {}, t("importDecide")), optionFields(job));
  const node = form({ body: [columns?.node, options], submit: t("importAgain"), action });
  if (job.phase === "checked") node.querySelector(".primary").classList.remove("primary");
  const snapshot = () => JSON.stringify([chosen(), [...options.querySelectorAll("input, select")].map((one) => [one.value, one.checked])]);
  const initial = snapshot();
  return { node: card(preview && { title: t("filesColumns"), lead: t("filesColumnsLead") }, node), isChanged: () => snapshot() !== initial };
}
