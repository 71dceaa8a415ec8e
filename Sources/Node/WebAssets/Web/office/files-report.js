// What a check or an import has found: its figures, each kind of refused line, and the changes that it would make.
import { h } from "../shared/dom.js";
import { locationName } from "./data.js";
import { fieldLabel } from "./files-columns.js";
import { changeName, changeText, movedStock, rejection } from "./files-notes.js";
import { badge, card, figures, table } from "./parts.js";
import { presentable } from "../shared/reasons.js";
import { hasText, t } from "../shared/text.js";

/** @typedef {API.ImportRefusals["kinds"][number]} RefusalKind */

const CHANGES_SHOWN = 100;
/** The fields by which a reader recognizes a new record. */
const TELLING = /^(title|name|options|price) /;

/**
 * Returns the counts of lines; those of a products file are counted as items, stock levels and costs.
 * @param {any} report
 */
export function lineCounts({ lines, parts, dryRun }) {
  /** @type {[string, number][]} */
  const others = [["importThere", lines.alreadyThere], ["importPassedOver", lines.passedOver], ["importRefused", lines.refused],
    ["importUnanswered", lines.unanswered]];
  /** @type {[string, number][]} */
  const imported = parts ? Object.entries(parts).map(([part, tally]) => [`importPart_${part}`, tally.imported])
    : [[dryRun ? "importWould" : "importDid", lines.imported]];
  return figures([["importRead", lines.read], ...imported, ...others.filter(([, count]) => count > 0)].map(([key, count]) => [t(key), count]));
}

/**
 * Returns sentences on what the file has, and the import leaves out.
 * @param {any} report
 * @param {API.ImportPreview | null} preview
 * @returns {string[]}
 */
export function omissions(report, preview) {
  const unused = (preview?.columns ?? []).filter((column, index) => column.unused && column.unused !== "shown" && preview.rows.some((row) => row[index]));
  const names = unused.slice(0, 8).map(({ name }) => name || t("filesUnnamed")).join(", ") + (unused.length > 8 ? " …" : "");
  const [counted, book] = ["counted", "book"].map((name) => preview?.columns.find(({ field }) => field === name)?.name);
  return [
    ...(counted && book && report.lines?.passedOver > 0 ? [t("filesOnlyCounted", { counted, book })] : []),
    ...Object.entries(report.omissions ?? {}).filter(([, count]) => count > 0).map(([reason, count]) => t(`importOmitted_${reason}`, { count })),
    ...(report.parts?.costs?.passedOver > 0 ? [t("importCostsPassedOver")] : []),
    ...(unused.length > 0 ? [t("filesUnusedColumns", { count: unused.length, names })] : []),
  ];
}

/** @param {RefusalKind} kind */
function lineList({ lines, count }) {
  if (count === 1) return t("filesLineNumber", { line: String(lines[0][0]) });
  const listed = lines.reduce((sum, [first, last]) => sum + last - first + 1, 0);
  const runs = lines.map(([first, last]) => (first === last ? String(first) : `${first}–${last}`));
  return h("div", { class: "named" }, t("filesLineCount", { count }), h("span", { class: "muted small" }, runs.join(", ") + (listed < count ? " …" : "")));
}

/**
 * Says what is wrong in the reader's language: the column, its rule, and the first messages or else the first values.
 * @param {RefusalKind} kind
 * @param {API.ImportPreview | null} preview
 */
function explanation({ reason, field, flag, messages, values }, preview) {
  const name = field === "cost" ? "unit_cost" : field;
  const columns = (preview?.columns ?? []).filter((column) => name && column.field === name);
  const subject = columns.length === 1 ? t("filesInColumn", { column: columns[0].name }) : hasText(`filesField_${name}`) && `${fieldLabel(name)}:`;
  const rule = flag === "--currency" ? t("importNoCurrency") : hasText(`importRule_${name}`) && t(`importRule_${name}`);
  const originals = messages.filter(presentable);
  const quoted = values.map((value) => `“${value}”`).join(", ");
  const examples = originals.length === 0 && quoted ? [t("filesValues", { values: quoted })] : originals;
  return h("div", { class: "named" }, [subject, rule || rejection(reason)].filter(Boolean).join(" "),
    examples.map((text) => h("span", { class: "muted small" }, text)));
}

/**
 * @param {string} path
 * @param {API.ImportRefusals} answer
 * @param {API.ImportPreview | null} preview
 * @param {string} lead
 */
export const refusedLines = (path, { kinds }, preview, lead) => card(
  { title: t("filesRefused"), lead, actions: h("a", { class: "button", href: `${path}/refused.csv`, download: "refused.csv" }, t("filesRefusedDownload")) },
  table({
    label: t("filesRefused"), rows: kinds, key: ({ lines }) => `line-${lines[0][0]}`,
    columns: [{ label: t("filesLine"), cell: lineList }, { label: t("officeReason"), cell: (kind) => explanation(kind, preview) }],
  }));

/**
 * @param {string} label
 * @param {any[]} rows
 * @param {import("./parts.js").Column[]} columns
 */
const effectsCard = (label, rows, columns) => rows.length > 0 && card(label, table({ label, rows: rows.slice(0, CHANGES_SHOWN), columns }),
  rows.length > CHANGES_SHOWN && h("p", { class: "muted small" }, t("importFirst", { count: CHANGES_SHOWN })));

/** @param {{ new: boolean, details: string[] }} change */
const changeCell = (change) => (change.new
  ? h("span", {}, badge("info", t("importNew")), " ", change.details.filter((detail) => TELLING.test(detail)).map(changeText).join("; "))
  : change.details.map(changeText).join("; "));

/** @param {{ changes: any[], movements: any[] }} effects */
export const effects = ({ changes, movements }) => [
  effectsCard(t("importChanges"), changes, [{ label: t("filesRecord"), cell: changeName }, { label: t("filesChange"), cell: changeCell }]),
  effectsCard(t("importMovements"), movements, [
    { label: t("officeProduct"), cell: (move) => move.sku },
    { label: t("officeLocation"), cell: (move) => locationName(move.location) },
    { label: t("importBefore"), kind: "number", cell: (move) => movedStock(move, "before") },
    { label: t("importAfter"), kind: "number", cell: (move) => movedStock(move, "after") }]),
];
