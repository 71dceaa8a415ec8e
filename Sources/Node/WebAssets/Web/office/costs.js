// The back office's screen "Costs": the stock's value, margin, shrinkage, and the stock that has no cost yet.
import { h } from "../shared/dom.js";
import { formatQuantity, unitSymbol, wholeUnit } from "../shared/measure.js";
import { money, number, t } from "../shared/text.js";
import { unitCostCell } from "./cost-fields.js";
import { locationName, may, url } from "./data.js";
import { correctProductCost } from "./deliveries.js";
import { dialog, field, filter, input, Invalid, locationFilter } from "./forms.js";
import { button, card, emptyState, exportLink, failureText, figures, link, locationCell, notice, table, toast } from "./parts.js";
import { priceEditor } from "./products-fields.js";
import { numberInput } from "./quantities.js";
import { chooseReport, detailsCard, period, periodFilter, showReport } from "./reports.js";
import { comparedColumns, comparedFigures, comparisonNote, periodLabel } from "./reports-compare.js";
import { groupColumn, groupParameters, itemGroupings } from "./reports-groups.js";
import { dayLabel } from "./reports-parts.js";
import { write } from "./write.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {import("./parts.js").Column} Column
 * @typedef {{ title: string, summary: unknown, columns: (Column | false)[] }} Content
 */

/**
 * @param {{ currency: string | null }} answer
 * @param {number | null} amount
 */
const amountOf = ({ currency }, amount) => (currency && amount !== null ? money({ amount, currency }) : "–");

/**
 * Returns the columns or the figures for some amounts, of which those after the first two appear only if they aren't 0.
 * @param {{ currency: string | null, total: Record<string, number>, rows: Record<string, unknown>[] }} answer
 * @param {string[]} names
 */
function amounts(answer, names) {
  const shown = names.filter((name, index) => index < 2 || [answer.total, ...answer.rows].some((row) => row[name]));
  return {
    /** @type {import("./reports-compare.js").Figure[]} */
    totals: shown.map((name) => ({
      label: t(`costs_${name}`), show: (all) => amountOf(answer, all[name]), value: (all) => all[name], isCost: name !== "revenue" && name !== "margin" })),
    /** @type {Column[]} */
    columns: shown.map((name) => ({ label: t(`costs_${name}`), kind: "number", cell: (row) => amountOf(answer, row[name]) })),
  };
}

/**
 * Opens the dialog that gives a level an opening cost, or with `revalue` replaces its cost.
 * @param {View} view
 * @param {API.StockValueReport["rows"][number]} row
 * @param {string | null} currency
 * @param {boolean} revalue
 */
function editCost(view, row, currency, revalue) {
  const cost = priceEditor(currency ?? "", t("costsCost"));
  const per = numberInput("per", { value: 1 });
  dialog({
    title: t(revalue ? "costsRevalue" : "costsSet"), submit: t("officeSave"),
    lead: `${row.title || row.sku} · ${locationName(row.location)}. ${t(revalue ? "costsRevalueLead" : "costsSetLead")}`,
    body: [cost.node, field(row.unit ? t("costsPerMeasure", { unit: unitSymbol(row) }) : t("costsPer"), per, t("costsPerHint")),
      !currency && notice("info", t("costsFirstCurrency"))],
    action: async () => {
      const line = { sku: row.sku, location: row.location, cost: cost.get(), per: Number(per.value) };
      const [amountInput, currencyInput] = cost.node.querySelectorAll("input");
      if (!line.cost) throw new Invalid(t("costsMissing"), amountInput);
      if (currency && line.cost.currency !== currency) throw new Invalid(t("costsOtherCurrency", { currency }), currencyInput);
      await write("/v1/opening-costs", { lines: [line], revalue });
      view.reload();
      return t("officeSaved");
    },
  });
}

/**
 * Whether each row of a report is about one item.
 * @param {API.StockValueReport | API.CostReport} answer
 */
const isByItem = ({ by, group }) => by === "level" || (by === "product" && !group);

/**
 * @param {View} view
 * @param {API.StockValueReport | API.CostReport} answer
 * @param {boolean} revalue
 * @returns {Column | false}
 */
const editColumn = (view, answer, revalue) => may("catalogue") && isByItem(answer) && {
  label: t("officeActions"), kind: "actions",
  cell: (row) => h("div", { class: "actions" },
    revalue && correctButton(view, row),
    answer.by === "level" && button(t(revalue ? "costsRevalue" : "costsSet"), () => editCost(view, row, answer.currency, revalue), { kind: "quiet" })),
};

/**
 * @param {View} view
 * @param {{ sku: string, title?: string }} product
 */
const correctButton = (view, product) => button(t("costsCorrect"),
  () => correctProductCost(product, () => view.reload()).catch((failure) => toast(failureText(failure))), { kind: "quiet" });

/**
 * @param {string} name
 * @returns {Column}
 */
const quantityColumn = (name) => ({ label: t(`costs_${name}`), kind: "number", cell: (row) => formatQuantity(row[name], row) });

/**
 * Returns the average cost. The report rounds it to a minor unit, so it is derived from the value where units are on hand.
 * @param {API.StockValueReport["rows"][number]} row
 * @param {string} currency
 */
function averageCell(row, currency) {
  const costed = row.onHand - row.uncostedUnits;
  return costed > 0 ? unitCostCell(row.value, costed, currency, row) : unitCostCell(row.unitCost, wholeUnit(row), currency, row);
}

/** @type {Record<string, (answer: any, view: View) => Content>} */
const CONTENTS = {
  value(answer, view) {
    const { asOf, location, sku } = view.query;
    const { totals, columns } = amounts(answer, ["value", "inTransit"]);
    const { uncostedLevels: count } = answer.total;
    const ofItems = isByItem(answer);
    return {
      title: asOf ? t("costsAtEndOf", { day: periodLabel({ from: asOf, to: asOf }) }) : t("costsNow"),
      summary: [comparedFigures(answer, totals), count > 0 && notice("warn", t("costsSomeUncosted", { count }),
        link(url("/office/costs/uncosted", { location, sku }), t("costsSeeUncosted"), "button"))],
      columns: [
        ofItems && quantityColumn("onHand"), ofItems && count > 0 && quantityColumn("uncostedUnits"),
        ofItems && { label: t("costs_unitCost"), kind: "number", cell: (row) => averageCell(row, answer.currency) },
        ...columns, !asOf && editColumn(view, answer, true)],
    };
  },
  margin(answer, view) {
    const { totals, columns } = amounts(answer, ["revenue", "costOfSales", "margin"]);
    const { uncostedRevenue, unpricedCost } = answer.total;
    /** @param {API.CostReport["rows"][number]} row */
    const share = ({ margin, revenue }) => (revenue > 0 ? number(margin / revenue, { style: "percent", maximumFractionDigits: 1 }) : "–");
    return {
      title: periodLabel(answer),
      summary: [
        comparedFigures(answer, [...totals, { label: t("costsMarginShare"), show: share }]),
        comparisonNote(answer),
        uncostedRevenue !== 0 && h("p", { class: "muted small" }, t("costsUncostedRevenue", { amount: amountOf(answer, uncostedRevenue) })),
        unpricedCost !== 0 && h("p", { class: "muted small" }, t("costsUnpricedCost", { amount: amountOf(answer, unpricedCost) })),
        balance(answer)],
      columns: [...columns, { label: t("costsMarginShare"), kind: "number", cell: share },
        ...comparedColumns(answer, { label: t("costs_margin"), show: (all) => amountOf(answer, all.margin), value: (all) => all.margin }),
        may("catalogue") && isByItem(answer) && { label: t("officeActions"), kind: "actions", cell: (row) => correctButton(view, row) }],
    };
  },
  shrinkage(answer) {
    const { totals, columns } = amounts(answer, ["shrinkage", "writeOffs", "adjustments", "lostInTransit"]);
    return { title: periodLabel(answer), summary: [comparedFigures(answer, totals), comparisonNote(answer)], columns: [...columns, ...comparedColumns(answer, totals[0])] };
  },
  uncosted: (answer, view) => ({
    title: t("costsNow"), summary: figures([[t("costs_uncostedLevels"), answer.total.uncostedLevels]]),
    columns: [quantityColumn("onHand"), quantityColumn("uncostedUnits"), editColumn(view, answer, false)],
  }),
};

/**
 * Returns the sum that leads from the stock's value before the period to its value at the end.
 * @param {API.CostReport} answer
 */
function balance(answer) {
  const { opening, purchases, transfers, costOfSales, shrinkage, differences } = answer.total;
  const steps = Object.entries({ opening, purchases, transfers, costOfSales: -costOfSales, shrinkage: -shrinkage, differences });
  const rows = [["valueBefore", answer.valueBefore], ...steps.filter(([, amount]) => amount), ["valueAfter", answer.valueAfter]];
  return h("details", {}, h("summary", {}, t("costsBalance")), table({
    label: t("costsBalance"), rows, key: ([name]) => name,
    columns: [
      { label: t("costsBalanceStep"), cell: ([name]) => t(`costs_${name}`) },
      { label: t("costsAmount"), kind: "number", cell: ([, amount]) => amountOf(answer, amount) }],
  }));
}

/**
 * Returns the address of the report that a tab shows, or null if its period ends before it starts.
 * @param {string} name
 * @param {Record<string, string>} query
 */
function addressOf(name, query) {
  const { location, sku, by, asOf } = query;
  if (name === "value") return url("/v1/reports/stock-value", { location, sku, ...groupParameters(by), as_of: asOf });
  if (name === "uncosted") return url("/v1/reports/stock-value", { location, sku, by: "level", filter: "uncosted" });
  const days = period(query);
  if ("from" in days && days.from > days.to) return null;
  return url("/v1/reports/costs", { ...days, location, sku, ...groupParameters(by), compare: "previous", filter: name === "shrinkage" ? name : undefined });
}

/** @param {View} view */
function dayFilter(view) {
  const control = input("asOf", { type: "date", value: view.query.asOf, min: "2000-01-01", max: "2999-12-31" });
  // A date field reports every digit of a year as a change.
  control.addEventListener("change", () => control.validity.valid && view.setQuery({ asOf: control.value }));
  return field(t("costsAsOf"), control);
}

/**
 * @param {API.StockValueReport | API.CostReport} answer
 * @returns {(Column | false)[]}
 */
const nameColumns = ({ by, group }) => [
  by === "day" && { label: t("reportsBy_day"), cell: (row) => dayLabel(row.day) },
  (by === "product" || by === "level") && groupColumn({ group }),
  (by === "store" || by === "level") && { label: t("officeLocation"), cell: (row) => locationCell(row.location) },
];

/** @param {View} view */
export async function show(view) {
  const [name = "value"] = view.path;
  if (!chooseReport(view, "costs", Object.keys(CONTENTS), name)) return;
  const hasPeriod = name === "margin" || name === "shrinkage";
  const groupings = [...["", "level", ...(hasPeriod ? ["day"] : [])].map((by) => [by, t(`costsBy_${by || "store"}`)]), ...await itemGroupings()];
  const filters = [hasPeriod && periodFilter(view), name === "value" && dayFilter(view), locationFilter(view),
    name !== "uncosted" && filter(view, "by", t("reportsBy"), groupings)].filter(Boolean);
  showReport(view, filters, () => addressOf(name, view.query), (answer, address) => {
    const { title, summary, columns } = CONTENTS[name](answer, view);
    const { by, rows } = answer;
    return [
      card({ title, actions: rows.length > 0 && exportLink(address) }, summary),
      rows.length ? detailsCard(table({
        label: t(`costsName_${name}`), rows: by === "day" ? [...rows].reverse() : rows, columns: [...nameColumns(answer), ...columns],
        key: (row) => [row.day, row.sku, row.location].filter(Boolean).join("@") || `group ${row.group}`,
      }), answer)
        : card(null, emptyState(t(`costsEmpty_${name}`), name !== "uncosted" && t(answer.currency ? "reportsEmptyHint" : "costsNoneYet"))),
    ];
  });
}
