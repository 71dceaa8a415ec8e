// The reports about the real shelves: lost sales with their causes, the records' accuracy, and the last counts.
import { h } from "../shared/dom.js";
import { number, t, total } from "../shared/text.js";
import { chart } from "./chart.js";
import { filter } from "./forms.js";
import { figures, locationCell, productCell, table, when } from "./parts.js";
import { periodLabel } from "./reports-compare.js";
import { calendar } from "./reports-parts.js";

/** @typedef {import("./reports-kinds.js").Report} Report */

/** @param {API.LostSales[]} parts */
const worth = (...parts) => total(parts.flatMap(({ money }) => money.map((amount) => [amount, 1]))) || "–";

/** @param {API.LostSalesReport} answer */
function lostSales(answer) {
  const { rows } = answer;
  if (!rows.length) return null;
  const causes = answer.causes.filter(({ lost, moved }) => lost.count + moved.count + lost.units + moved.units > 0);
  const byStock = causes.filter(({ cause }) => cause !== "OTHER");
  return {
    title: periodLabel(answer),
    summary: [
      figures([[t("reportsLostByStock"), worth(...byStock.map(({ lost }) => lost))], [t("reportsMovedByStock"), worth(...byStock.map(({ moved }) => moved))]]),
      table({
        label: t("reportsCause"), rows: causes, key: (row) => row.cause,
        columns: [
          { label: t("reportsCause"), cell: (row) => h("div", { class: "named" }, t(`reportsCause_${row.cause}`), h("span", { class: "muted small" }, t(`reportsCauseHint_${row.cause}`))) },
          { label: t("reportsLost"), kind: "number", cell: (row) => worth(row.lost) },
          { label: t("reportsMoved"), kind: "number", cell: (row) => worth(row.moved) },
        ],
      }),
      h("p", { class: "muted small" }, t("reportsLostRule")),
    ],
    table: table({
      label: t("reportsName_lost-sales"), rows, key: (row) => `${row.location}/${row.cause}/${row.outcome}`,
      columns: [
        { label: t("officeLocation"), cell: (row) => (row.location ? locationCell(row.location) : t("reportsAnyStore")) },
        { label: t("reportsCause"), cell: (row) => t(`reportsCause_${row.cause}`) },
        { label: t("reportsOutcome"), cell: (row) => t(`reportsOutcome_${row.outcome}`) },
        { label: t("reportsTimes"), kind: "number", cell: (row) => row.count },
        { label: t("reportsLostUnits"), kind: "number", cell: (row) => row.units },
        rows.some((row) => row.unpricedUnits > 0) && { label: t("reportsWithoutPrice"), kind: "number", cell: (row) => row.unpricedUnits },
        { label: t("reportsLostValue"), kind: "number", cell: (row) => worth(row) },
      ],
    }),
  };
}

/** @param {number | null} value */
const percent = (value) => (value === null ? "–" : number(value / 100, { style: "percent" }));

/** @param {API.AccuracyReport["total"]} row */
const range = (row) => (row.accuracy === null ? "–" : t("reportsRange", { lower: percent(row.accuracyLower), upper: percent(row.accuracyUpper) }));

/** @param {API.AccuracyReport["rows"][number]} row */
const periodName = ({ week, month }) => (week
  ? t("reportsWeekOf", { day: calendar(week, { day: "numeric", month: "short" }) }) : calendar(month, { month: "long", year: "numeric" }));

/** @param {API.AccuracyReport} answer */
function accuracy(answer) {
  const { rows, total: all, by } = answer;
  if (all.randomCounts + all.chosenCounts === 0) return null;
  const points = by === "store" ? [] : rows.filter((row) => row.accuracy !== null).map((row) => ({ label: `${periodName(row)} (${range(row)})`, value: row.accuracy }));
  return {
    title: periodLabel(answer),
    summary: [
      figures([[t("reportsAccuracy"), percent(all.accuracy)], [t("reportsMargin"), range(all)], [t("reportsRandomCounts"), all.randomCounts]]),
      h("p", { class: "muted small" }, t("reportsAccuracyRule")),
      points.length > 0 && chart({ label: t("reportsAccuracy"), points, format: percent }),
    ],
    table: table({
      label: t("reportsName_accuracy"), rows, key: (row) => row.location ?? row.week ?? row.month,
      columns: [
        by === "store" ? { label: t("officeLocation"), cell: (row) => locationCell(row.location) } : { label: t(`reportsBy_${by}`), cell: periodName },
        { label: t("reportsAccuracy"), kind: "number", cell: (row) => percent(row.accuracy) },
        { label: t("reportsMargin"), kind: "number", cell: range },
        { label: t("reportsRandomCounts"), kind: "number", cell: (row) => row.randomCounts },
        { label: t("reportsChosenCounts"), kind: "number", cell: (row) => row.chosenCounts },
        { label: t("reportsCorrected"), kind: "number", cell: (row) => row.randomCounts - row.randomRight + row.chosenCounts - row.chosenRight },
      ],
    }),
  };
}

/**
 * @param {API.LastCountedReport["rows"]} rows
 * @param {boolean} hasProduct
 */
export const lastCountedTable = (rows, hasProduct) => table({
  label: t("reportsName_last-counted"), rows, key: (row) => `${row.sku}@${row.location}`,
  columns: [
    hasProduct && { label: t("officeProduct"), cell: (row) => productCell(row) },
    { label: t("officeLocation"), cell: (row) => locationCell(row.location) },
    { label: t("reportsName_last-counted"), cell: (row) => (row.lastCounted ? when(row.lastCounted) : t("reportsNever")) },
    { label: t("reportsDaysUncounted"), kind: "number", cell: (row) => row.daysUncounted },
  ],
});

/** @type {Report[]} */
export const SHELF_REPORTS = [
  { name: "lost-sales", path: "/v1/reports/lost-sales", days: "period", draw: lostSales },
  {
    name: "accuracy", path: "/v1/reports/accuracy", days: "period", parameters: ({ by }) => ({ by }), draw: accuracy,
    filter: async (view) => filter(view, "by", t("reportsBy"), ["", "week", "month"].map((by) => [by, t(`reportsBy_${by || "store"}`)])),
  },
  {
    name: "last-counted", path: "/v1/reports/last-counted",
    draw: ({ rows, rowCount }) => (rows.length === 0 ? null : {
      title: t("reportsOldestFirst"),
      summary: figures([[t("reportsLevels"), rowCount], [t("reportsLongestUncounted"), rows[0].daysUncounted]]),
      table: lastCountedTable(rows, true),
    }),
  },
];
