// The reports "Sales" and "Best sellers": their figures, chart and table.
import { h } from "../shared/dom.js";
import { formatQuantity, isMeasured } from "../shared/measure.js";
import { money, number, t } from "../shared/text.js";
import { chart } from "./chart.js";
import { field, select, toolbar } from "./forms.js";
import { badge, table } from "./parts.js";
import { comparedColumns, comparedFigures, comparisonNote, hasPrevious, periodLabel } from "./reports-compare.js";
import { groupColumn, groupLabel } from "./reports-groups.js";
import { calendar, counted, dayLabel, ranking, unitsRule } from "./reports-parts.js";

/** @typedef {import("./parts.js").Column} Column */

/**
 * Returns one amount of a row in each of its currencies, which are never added up.
 * @param {API.SalesFigures} row
 * @param {"net" | "discounts" | "refunds"} name
 */
const amounts = (row, name) => (row.money.length
  ? row.money.map((one) => h("div", {}, money({ amount: one[name], currency: one.currency }))) : "–");

/** @param {API.SalesFigures} row */
const sold = (row) => counted(row, "units", "quantity");
/** @param {API.SalesFigures} row */
const returned = (row) => counted(row, "returnedUnits", "returnedQuantity");
/** @param {API.SalesFigures} figures */
const isEmpty = ({ sales: count, units, returnedUnits }) => !count && !units && !returnedUnits;

/**
 * @param {{ money: API.Takings[] }} row
 * @param {string} currency
 */
const netIn = (row, currency) => row.money.find((one) => one.currency === currency)?.net ?? 0;

/**
 * Returns what a customer paid on average, before later refunds. It is known only if all sales have prices in one currency.
 * @param {API.SalesFigures} figures
 */
function averageSale({ sales: count, unpricedUnits, money: [one, other] }) {
  return one && !other && count > 0 && !unpricedUnits ? { amount: Math.round((one.gross - one.discounts) / count), currency: one.currency } : undefined;
}

/** @param {API.SalesRow} row */
function salesLabel(row) {
  if (row.month) return calendar(row.month, { month: "long", year: "numeric" });
  return row.day ? dayLabel(row.day) : row.name || row.location || groupLabel(row);
}

/**
 * @param {API.SalesReport} answer
 * @param {string[]} currencies Those of both periods.
 * @param {boolean} isOneItem A receipt's other lines are then missing, so there is no average.
 */
const totals = (answer, [currency, other], isOneItem) => comparedFigures(answer, [
  { label: t("reportsNet"), show: (all) => amounts(all, "net"), value: (all) => (other ? undefined : netIn(all, currency)) },
  { label: t("reportsSales"), show: (all) => number(all.sales), value: (all) => all.sales },
  !isOneItem && Boolean(averageSale(answer.total))
    && { label: t("reportsAverage"), show: (all) => money(averageSale(all)) || "–", value: (all) => (other ? undefined : averageSale(all)?.amount) },
  { label: t("reportsUnits"), show: sold, value: (all) => all.quantity ?? all.units },
  { label: t("reportsReturned"), show: returned, value: (all) => all.returnedQuantity ?? all.returnedUnits, isCost: true },
]);

/**
 * @param {API.SalesReport} answer
 * @param {import("./view.js").View} view
 * @param {string} preferred The currency to chart, or "units". It applies if the period has sales in it.
 * @returns {import("./reports-kinds.js").Content | null}
 */
export function sales(answer, view, preferred) {
  const { by, total, rows, previous } = answer;
  if (isEmpty(total) && isEmpty(previous.total)) return null;
  const currencies = [...new Set([...total.money, ...previous.total.money].map((one) => one.currency))];
  const measures = [...currencies.map((currency) => [currency, t("reportsNetIn", { currency })]), ["units", t("reportsNetUnits")]];
  const [measure, label] = measures.find(([value]) => value === preferred) ?? measures[0];
  /** @param {number} amount */
  const format = (amount) => (measure === "units" ? formatQuantity(amount, total) : money({ amount, currency: measure }));
  /** @param {Omit<API.SalesFigures, "sales">} row The total has a unit only if the whole report is about one measured product. */
  const value = (row) => (measure !== "units" ? netIn(row, measure) : isMeasured(total) ? row.quantity - row.returnedQuantity : row.units - row.returnedUnits);
  /** @param {any} row A measured product's row is compared by its quantity, although the chart counts its lines. */
  const compared = (row) => (measure === "units" && isMeasured(row) ? row.quantity - row.returnedQuantity : value(row));
  /** @param {any} row */
  const comparedText = (row) => (measure === "units" ? formatQuantity(compared(row), row) : format(value(row)));
  const isOverTime = by === "day" || by === "month";
  // A month's days, moved back by the period's length, are no month that a reader knows.
  const isCompared = by !== "month" && hasPrevious(answer);
  const points = rows.map((row) => ({
    label: salesLabel(row), isIncomplete: row.incomplete, value: value(row), previous: isCompared ? value(row.previous) : undefined,
    text: measure === "units" && isMeasured(row) && !isMeasured(total) ? `${number(value(row))} (${formatQuantity(row.quantity - row.returnedQuantity, row)})` : undefined }));
  const control = select("measure", measures, { value: measure, onchange: () => view.setQuery({ measure: control.value }) });
  return {
    title: periodLabel(answer),
    summary: [
      totals(answer, currencies, Boolean(view.query.sku)),
      comparisonNote(answer),
      unitsRule(rows, total),
      total.unpricedUnits > 0 && h("p", { class: "muted small" }, t("reportsUnpriced", { count: total.unpricedUnits })),
      measures.length > 1 && toolbar(field(t(by === "product" ? "reportsRankBy" : "reportsMeasure"), control)),
      isOverTime ? chart({ label, points, format }) : ranking(label, points, format),
    ],
    table: table({
      label: t("reportsName_sales"), rows: isOverTime ? [...rows].reverse() : rows, key: (row) => row.day ?? row.month ?? row.location ?? (row.sku || `group ${row.group}`),
      columns: [
        by === "product" ? groupColumn(answer) : { label: t(`reportsBy_${by}`), cell: (row) => [salesLabel(row), " ", row.incomplete && badge("warn", t("officeIncomplete"))] },
        { label: t("reportsNet"), kind: "number", cell: (row) => amounts(row, "net") },
        rows.every((row) => "sales" in row) && { label: t("reportsSales"), kind: "number", cell: (row) => row.sales },
        { label: t("reportsUnits"), kind: "number", cell: sold },
        total.returnedUnits > 0 && { label: t("reportsReturned"), kind: "number", cell: returned },
        ...(/** @type {const} */ (["discounts", "refunds"])).map((kind) => total.money.some((one) => one[kind] !== 0)
          && /** @type {Column} */ ({ label: t(`reportsMoney_${kind}`), kind: "number", cell: (row) => amounts(row, kind) })),
        ...isCompared ? comparedColumns(answer, { label, show: comparedText, value: compared }) : [],
      ],
    }),
  };
}
