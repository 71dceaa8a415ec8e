// The labels, notes and rankings that several reports share.
import { h } from "../shared/dom.js";
import { formatQuantity, isMeasured } from "../shared/measure.js";
import { dateFormat, number, t } from "../shared/text.js";
import { shareBar } from "./chart.js";

const RANKED = 10;

/**
 * Formats a store's calendar day or month, which must not move with the browser's time zone.
 * @param {string} text `2027-01-04` or `2027-01`.
 * @param {Intl.DateTimeFormatOptions} options
 */
export const calendar = (text, options) => dateFormat({ ...options, timeZone: "UTC" }).format(new Date(text));

/** @param {string} day */
export const dayLabel = (day) => calendar(day, { weekday: "short", day: "numeric", month: "short" });

/**
 * Returns a chart of the largest values, as horizontal bars with their names.
 * @param {string} label
 * @param {{ label: string, value: number, text?: string }[]} points `text` replaces the formatted value.
 * @param {(value: number) => string} format
 */
export function ranking(label, points, format = number) {
  const top = [...points].sort((one, other) => other.value - one.value).slice(0, RANKED);
  return h("ol", { class: "ranking", "aria-label": label }, top.map((point) => h("li", {},
    h("span", {}, point.label), shareBar(point.value, top[0].value), h("span", { class: "number" }, point.text ?? format(point.value)))));
}

/**
 * Returns a row's true quantity if it is about one measured product, and otherwise its units.
 * @param {any} row
 * @param {string} units
 * @param {string} quantity
 */
export const counted = (row, units, quantity) => formatQuantity(row[isMeasured(row) ? quantity : units], row);

/**
 * Explains the totals of a report in which measured products appear beside others.
 * @param {any[]} rows
 * @param {any} [total]
 */
export const unitsRule = (rows, total) => !isMeasured(total) && rows.some(isMeasured) && h("p", { class: "muted small" }, t("reportsUnitsRule"));
