// The reports: for each, its route, its chart and its table.
import { formatQuantity, isMeasured } from "../shared/measure.js";
import { chart } from "./chart.js";
import { isMine, may, url } from "./data.js";
import { filter } from "./forms.js";
import { badge, figures, link, locationCell, productCell, table, when } from "./parts.js";
import { quantityColumn } from "./quantities.js";
import { periodLabel } from "./reports-compare.js";
import { groupParameters, itemGroupings } from "./reports-groups.js";
import { counted, dayLabel, ranking, unitsRule } from "./reports-parts.js";
import { sales } from "./reports-sales.js";
import { SHELF_REPORTS } from "./reports-shelves.js";
import { money, number, t } from "../shared/text.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {import("./parts.js").Column} Column
 * @typedef {{ title: string, summary: unknown, table: unknown }} Content
 * @typedef {object} Report
 * @property {string} name
 * @property {string} path
 * @property {"period" | "idle"} [days] What its filter of days chooses, if it has one.
 * @property {(query: Record<string, string>) => Record<string, string | undefined>} [parameters]
 * @property {(view: View) => Promise<unknown>} [filter]
 * @property {(answer: any, view: View) => Content | null} draw Returns null if there is nothing to report.
 */

const SECONDS_PER_DAY = 86_400;

/** @param {any} row */
const levelKey = (row) => `${row.sku}@${row.location ?? ""}`;

/** @param {any} row */
const levelLabel = (row) => `${row.title || row.sku} · ${row.name || row.location}`;

/** @param {any} row */
const missing = (row) => counted(row, "missingUnits", "missingQuantity");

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
 * Items are ranked by the server, so their measure is a parameter, and is units unless the user has chosen a currency.
 * @param {string} by
 * @param {string} [measure]
 */
function salesParameters(by, measure) {
  const grouping = groupParameters(by);
  return { ...grouping, compare: "previous", rank: grouping.by === "product" && measure !== "units" ? measure : undefined };
}

/** @type {Report[]} */
export const REPORTS = [
  {
    name: "sales", path: "/v1/reports/sales", days: "period", parameters: ({ by, measure }) => salesParameters(by, measure),
    filter: async (view) => filter(view, "by", t("reportsBy"), [...["", "month", "store"].map((by) => [by, t(`reportsBy_${by || "day"}`)]), ...await itemGroupings()]),
    draw: (answer, view) => sales(answer, view, view.query.measure ?? (answer.by === "product" ? "units" : "")),
  },
  {
    name: "best-sellers", path: "/v1/reports/sales", days: "period", parameters: ({ by = "products", measure }) => salesParameters(by, measure),
    filter: async (view) => filter(view, "by", t("reportsBy"), (await itemGroupings()).map(([by, label]) => [by === "products" ? "" : by, label])),
    draw: (answer, view) => sales(answer, view, view.query.measure ?? "units"),
  },
  { name: "idle-stock", path: "/v1/reports/idle-stock", days: "idle", draw: idleStock },
  { name: "stockouts", path: "/v1/reports/stockouts", days: "period", draw: stockouts },
  { name: "refused-demand", path: "/v1/reports/refused-demand", days: "period", draw: refusedDemand },
  ...SHELF_REPORTS,
];
