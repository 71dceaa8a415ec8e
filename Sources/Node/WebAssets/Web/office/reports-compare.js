// Compares a report with the previous period. A change is shown only if that whole period has records.
import { h } from "../shared/dom.js";
import { dateFormat, number, t } from "../shared/text.js";

/** @typedef {{ previous?: Omit<API.SalesReport["previous"], "total"> & { total: any } }} Answer */

/** @param {{ from: string, to: string }} period */
export const periodLabel = ({ from, to }) => dateFormat({ dateStyle: "medium", timeZone: "UTC" }).formatRange(new Date(from), new Date(to));

/**
 * Whether the previous period has records for at least some of its days.
 * @param {Answer} answer
 */
export const hasPrevious = ({ previous }) => Boolean(previous?.recordedFrom) && previous.recordedFrom <= previous.to;

/** @param {Answer} answer */
const isComparable = (answer) => hasPrevious(answer) && !answer.previous.partial && !answer.previous.incomplete;

/**
 * Returns a change in percent. There is none from zero or below.
 * @param {number} now
 * @param {number} before
 * @param {boolean} isCost Whether less is better.
 */
function change(now, before, isCost) {
  if (before <= 0) return h("span", { class: "muted" }, "–");
  return h("span", { class: "change", "data-tone": now !== before && (now > before === isCost ? "bad" : "good") },
    number(now / before - 1, { style: "percent", maximumFractionDigits: 1, signDisplay: "exceptZero" }));
}

/**
 * @typedef {object} Figure
 * @property {string} label
 * @property {(figures: any) => unknown} show
 * @property {(figures: any) => number | undefined} [value] The number whose change is shown, if both periods have one.
 * @property {boolean} [isCost] Whether less is better.
 */

/**
 * Returns a report's totals as large figures, each with its change and its previous value.
 * @param {Answer & { total: any }} answer
 * @param {(Figure | false)[]} all
 */
export function comparedFigures(answer, all) {
  /** @param {Figure} figure */
  const below = ({ show, value, isCost = false }) => {
    const [now, before] = [answer.total, answer.previous.total].map((figures) => value?.(figures));
    return h("dd", { class: "before" }, isComparable(answer) && now !== undefined && before > 0 && [change(now, before, isCost), " · "],
      t("reportsBefore"), " ", show(answer.previous.total));
  };
  return h("dl", { class: "figures" }, all.map((figure) => figure && h("div", {},
    h("dt", {}, figure.label), h("dd", { class: "number" }, figure.show(answer.total)), hasPrevious(answer) && below(figure))));
}

/**
 * Returns the columns with each row's previous value of a figure, and its change.
 * @param {Answer} answer
 * @param {Figure} figure
 * @returns {(import("./parts.js").Column | false)[]}
 */
export const comparedColumns = (answer, { label, show, value, isCost = false }) => [
  hasPrevious(answer) && { label: t("reportsPreviousOf", { label }), kind: "number", cell: (row) => show(row.previous) },
  isComparable(answer) && { label: t("reportsChange"), kind: "number", cell: (row) => change(value(row), value(row.previous), isCost) },
];

/**
 * Says what the report is compared with, or why it isn't.
 * @param {Answer} answer
 */
export function comparisonNote(answer) {
  const { previous } = answer;
  const values = { period: periodLabel(previous), day: previous.recordedFrom && periodLabel({ from: previous.recordedFrom, to: previous.recordedFrom }) };
  const text = !hasPrevious(answer) ? t("reportsNoPrevious", values) : previous.partial ? t("reportsPartialPrevious", values)
    : previous.incomplete ? t("reportsLatePrevious", values) : t(previous.currentIsOpen ? "reportsComparedOpen" : "reportsCompared", values);
  return h("p", { class: "muted small comparison" }, text);
}
