// The five reports: for each, its route, its chart and its table.
import { h } from "../shared/dom.js";
import { formatQuantity, isMeasured } from "../shared/measure.js";
import { chart, shareBar } from "./chart.js";
import { isMine, may, url } from "./data.js";
import { field, filter, select, toolbar } from "./forms.js";
import { badge, figures, link, locationCell, productCell, table, when } from "./parts.js";
import { quantityColumn } from "./quantities.js";
import { dateFormat, money, number, t } from "../shared/text.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {import("./parts.js").Column} Column
 * @typedef {{ title: string, summary: unknown, table: unknown }} Content
 * @typedef {object} Report
 * @property {string} name
 * @property {string} path
 * @property {boolean} hasPeriod
 * @property {(query: Record<string, string>) => Record<string, string | undefined>} [parameters]
 * @property {(view: View) => unknown} [filter]
 * @property {(answer: any, view: View) => Content | null} draw Returns null if there is nothing to report.
 */

const RANKED = 10;
const SECONDS_PER_DAY = 86_400;

/**
 * Formats a store's calendar day or month, which must not move with the browser's time zone.
 * @param {string} text `2027-01-04` or `2027-01`.
 * @param {Intl.DateTimeFormatOptions} options
 */
const calendar = (text, options) => dateFormat({ ...options, timeZone: "UTC" }).format(new Date(text));

/** @param {string} day */
export const dayLabel = (day) => calendar(day, { weekday: "short", day: "numeric", month: "short" });

/** @param {{ from: string, to: string }} period */
export const periodLabel = ({ from, to }) => dateFormat({ dateStyle: "medium", timeZone: "UTC" }).formatRange(new Date(from), new Date(to));

/** @param {any} row */
const levelKey = (row) => `${row.sku}@${row.location ?? ""}`;

/** @param {any} row */
const levelLabel = (row) => `${row.title || row.sku} · ${row.name || row.location}`;

/**
 * Returns a chart of the largest values, as horizontal bars with their names.
 * @param {string} label
 * @param {{ label: string, value: number, text?: string }[]} points `text` replaces the formatted value.
 * @param {(value: number) => string} format
 */
function ranking(label, points, format = number) {
  const top = [...points].sort((one, other) => other.value - one.value).slice(0, RANKED);
  return h("ol", { class: "ranking", "aria-label": label }, top.map((point) => h("li", {},
    h("span", {}, point.label), shareBar(point.value, top[0].value), h("span", { class: "number" }, point.text ?? format(point.value)))));
}

/**
 * Returns one amount of a row in each of its currencies, which are never added up.
 * @param {API.SalesFigures} row
 * @param {"net" | "discounts" | "refunds"} name
 */
const amounts = (row, name) => (row.money.length
  ? row.money.map((one) => h("div", {}, money({ amount: one[name], currency: one.currency }))) : "–");

/**
 * Returns a row's true quantity if it is about one measured product, and otherwise its units.
 * @param {any} row
 * @param {string} units
 * @param {string} quantity
 */
const counted = (row, units, quantity) => formatQuantity(row[isMeasured(row) ? quantity : units], row);

/** @param {API.SalesFigures} row */
const sold = (row) => counted(row, "units", "quantity");
/** @param {API.SalesFigures} row */
const returned = (row) => counted(row, "returnedUnits", "returnedQuantity");
/** @param {any} row */
const missing = (row) => counted(row, "missingUnits", "missingQuantity");

/**
 * Explains the totals of a report in which measured products appear beside others.
 * @param {any[]} rows
 * @param {any} [total]
 */
const unitsRule = (rows, total) => !isMeasured(total) && rows.some(isMeasured) && h("p", { class: "muted small" }, t("reportsUnitsRule"));

/** @returns {Column} */
const productColumn = () => ({ label: t("officeProduct"), cell: (row) => productCell(row) });

/** @returns {Column} */
const locationColumn = () => ({ label: t("officeLocation"), cell: (row) => (row.location ? locationCell(row.location) : t("reportsAnyStore")) });

/**
 * Returns a column with a link to a new transfer that brings the row's product to its location.
 * @param {(row: any) => boolean} isWanted
 * @returns {Column | false}
 */
const restockColumn = (isWanted) => may("stock") && {
  label: t("officeActions"), kind: "actions",
  cell: (row) => isWanted(row) && isMine(row.location)
    && link(url("/office/transfers", { new: 1, sku: row.sku, to: row.location }), t("reportsRestock"), "button"),
};

/**
 * Returns the name of a row of sales.
 * @param {API.SalesRow} row
 */
function salesLabel({ day, month, name, location, title, sku }) {
  if (month) return calendar(month, { month: "long", year: "numeric" });
  return day ? dayLabel(day) : name || location || title || sku;
}

/**
 * @param {API.SalesReport} answer
 * @param {View} view
 * @param {string} preferred The currency to chart, or "units". It applies if the period has sales in it.
 * @returns {Content | null}
 */
function sales(answer, view, preferred) {
  const { by, total, rows } = answer;
  if (!total.sales && !total.units && !total.returnedUnits) return null;
  /** @type {string[]} */
  const currencies = total.money.map((one) => one.currency);
  const measures = [...currencies.map((currency) => [currency, t("reportsNetIn", { currency })]), ["units", t("reportsNetUnits")]];
  const [measure, label] = measures.find(([value]) => value === preferred) ?? measures[0];
  /** @param {number} amount */
  const format = (amount) => (measure === "units" ? formatQuantity(amount, total) : money({ amount, currency: measure }));
  /** @param {API.SalesRow} row */
  const pointOf = (row) => {
    if (measure !== "units") return { value: row.money.find((one) => one.currency === measure)?.net ?? 0 };
    // The total has a unit only if the whole report is about one measured product.
    if (isMeasured(total)) return { value: row.quantity - row.returnedQuantity };
    const value = row.units - row.returnedUnits;
    return { value, text: isMeasured(row) ? `${number(value)} (${formatQuantity(row.quantity - row.returnedQuantity, row)})` : undefined };
  };
  const points = rows.map((row) => ({ label: salesLabel(row), isIncomplete: row.incomplete, ...pointOf(row) }));
  const isOverTime = by === "day" || by === "month";
  const control = select("measure", measures, { value: measure, onchange: () => view.setQuery({ measure: control.value }) });
  /** @param {API.SalesRow} row */
  const name = (row) => (row.sku ? productCell(row) : [salesLabel(row), " ", row.incomplete && badge("warn", t("officeIncomplete"))]);
  return {
    title: periodLabel(answer),
    summary: [
      figures([[t("reportsNet"), amounts(total, "net")], [t("reportsSales"), total.sales], [t("reportsUnits"), sold(total)],
        [t("reportsReturned"), returned(total)]]),
      unitsRule(rows, total),
      total.unpricedUnits > 0 && h("p", { class: "muted small" }, t("reportsUnpriced", { count: total.unpricedUnits })),
      measures.length > 1 && toolbar(field(t(by === "product" ? "reportsRankBy" : "reportsMeasure"), control)),
      isOverTime ? chart({ label, points, format }) : ranking(label, points, format),
    ],
    table: table({
      label: t("reportsName_sales"), rows: isOverTime ? [...rows].reverse() : rows, key: (row) => row.day ?? row.month ?? row.location ?? row.sku,
      columns: [
        { label: t(`reportsBy_${by}`), cell: name },
        { label: t("reportsNet"), kind: "number", cell: (row) => amounts(row, "net") },
        { label: t("reportsSales"), kind: "number", cell: (row) => row.sales },
        { label: t("reportsUnits"), kind: "number", cell: sold },
        total.returnedUnits > 0 && { label: t("reportsReturned"), kind: "number", cell: returned },
        ...(/** @type {const} */ (["discounts", "refunds"])).map((kind) => total.money.some((one) => one[kind] !== 0)
          && /** @type {Column} */ ({ label: t(`reportsMoney_${kind}`), kind: "number", cell: (row) => amounts(row, kind) })),
      ],
    }),
  };
}

/** @type {Report["draw"]} */
function idleStock({ rows, rowCount, units, days }) {
  if (!rows.length) return null;
  return {
    title: t("reportsIdleTitle", { count: days }),
    summary: [
      figures([[t("reportsOnHand"), units], [t("reportsLevels"), rowCount]]),
      unitsRule(rows),
      ranking(t("reportsOnHand"), rows.map((/** @type {any} */ row) => ({
        label: levelLabel(row), value: isMeasured(row) ? 1 : row.onHand, text: formatQuantity(row.onHand, row) }))),
    ],
    table: table({
      label: t("reportsName_idle-stock"), rows, key: levelKey,
      columns: [
        productColumn(), locationColumn(),
        { label: t("reportsLastSale"), cell: (row) => (row.lastSale ? when(row.lastSale) : t("reportsNever")) },
        { label: t("reportsIdleDays"), kind: "number", cell: (row) => row.idleDays },
        quantityColumn("reportsOnHand", "onHand"),
        { label: t("reportsValue"), kind: "number", cell: (row) => money(row.value) || "–" },
      ],
    }),
  };
}

/** @type {Report["draw"]} */
function stockouts(answer) {
  const { rows, rowCount } = answer;
  if (!rows.length) return null;
  /** @param {number} seconds */
  const inDays = (seconds) => `${seconds < SECONDS_PER_DAY / 10 ? "< " : ""}${
    number(Math.max(0.1, seconds / SECONDS_PER_DAY), { minimumFractionDigits: 1, maximumFractionDigits: 1 })}`;
  return {
    title: periodLabel(answer),
    summary: [
      figures([[t("reportsLevels"), rowCount], [t("reportsLongestOut"), inDays(rows[0].secondsOut)]]),
      ranking(t("reportsDaysOut"), rows.map((/** @type {any} */ row) => ({ label: levelLabel(row), value: row.secondsOut })), inDays),
    ],
    table: table({
      label: t("reportsName_stockouts"), rows, key: levelKey,
      columns: [
        productColumn(), locationColumn(),
        { label: t("officeStatus"), cell: (row) => (row.stillOut ? badge("bad", t("reportsStillOut")) : badge("good", t("reportsBackInStock"))) },
        { label: t("reportsDaysOut"), kind: "number", cell: (row) => inDays(row.secondsOut) },
        { label: t("reportsTimesOut"), kind: "number", cell: (row) => row.times },
        restockColumn((row) => row.stillOut),
      ],
    }),
  };
}

/** @type {Report["draw"]} */
function refusedDemand(answer) {
  const { rows, total, days } = answer;
  if (!rows.length) return null;
  return {
    title: periodLabel(answer),
    summary: [
      figures([[t("reportsMissing"), missing(total)], [t("reportsRequests"), total.requests]]),
      unitsRule(rows, total),
      chart({ label: t("reportsMissing"), format: (value) => formatQuantity(value, total),
        points: days.map((/** @type {any} */ row) => ({ label: dayLabel(row.day), value: row.missingQuantity ?? row.missingUnits })) }),
    ],
    table: table({
      label: t("reportsName_refused-demand"), rows, key: levelKey,
      columns: [
        productColumn(), locationColumn(),
        { label: t("reportsMissing"), kind: "number", cell: missing },
        { label: t("reportsRequests"), kind: "number", cell: (row) => row.requests },
        restockColumn((row) => row.location !== null),
      ],
    }),
  };
}

/**
 * Products are ranked by the server, so their measure is a parameter, and is units unless the user has chosen a currency.
 * @param {Record<string, string>} query
 */
const byProduct = ({ measure }) => ({ by: "product", rank: measure === "units" ? undefined : measure });

/** @type {Report[]} */
export const REPORTS = [
  {
    name: "sales", path: "/v1/reports/sales", hasPeriod: true,
    parameters: (query) => (query.by === "product" ? byProduct(query) : { by: query.by }),
    filter: (view) => filter(view, "by", t("reportsBy"), ["", "month", "store", "product"].map((by) => [by, t(`reportsBy_${by || "day"}`)])),
    draw: (answer, view) => sales(answer, view, view.query.measure ?? (answer.by === "product" ? "units" : "")),
  },
  {
    name: "best-sellers", path: "/v1/reports/sales", hasPeriod: true, parameters: byProduct,
    draw: (answer, view) => sales(answer, view, view.query.measure ?? "units"),
  },
  { name: "idle-stock", path: "/v1/reports/idle-stock", hasPeriod: false, draw: idleStock },
  { name: "stockouts", path: "/v1/reports/stockouts", hasPeriod: true, draw: stockouts },
  { name: "refused-demand", path: "/v1/reports/refused-demand", hasPeriod: true, draw: refusedDemand },
];
