// The back office's screen "Costs": the stock's value, margin, shrinkage, and the stock that has no cost yet.
import { unitPrice } from "../shared/amounts.js";
import { h } from "../shared/dom.js";
import { formatQuantity, unitSymbol } from "../shared/measure.js";
import { locationName, may, readReport, url } from "./data.js";
import { dialog, field, filter, input, Invalid, locationFilter, productPicker, numberInput, toolbar } from "./forms.js";
import { button, card, emptyState, exportLink, figures, link, locationCell, notice, productCell, table, tabs } from "./parts.js";
import { priceEditor } from "./products-fields.js";
import { caveats, period, periodFilter } from "./reports.js";
import { dayLabel, periodLabel } from "./reports-kinds.js";
import { write } from "./write.js";
import { money, number, t } from "../shared/text.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {import("./parts.js").Column} Column
 * @typedef {{ title: string, summary: unknown, columns: (Column | false)[] }} Content
 */

const ROWS_MAX = 100;
const POLL_INTERVAL = 1000;

/**
 * @param {any} answer
 * @param {number | null} amount
 */
const amountOf = ({ currency }, amount) => (currency && amount !== null ? money({ amount, currency }) : "–");

/**
 * Returns the columns or the figures for some amounts, of which those after the first two appear only if they aren't 0.
 * @param {any} answer
 * @param {string[]} names
 */
function amounts(answer, names) {
  const shown = names.filter((name, index) => index < 2 || [answer.total, ...answer.rows].some((row) => row[name]));
  return {
    /** @type {[string, unknown][]} */
    totals: shown.map((name) => [t(`costs_${name}`), amountOf(answer, answer.total[name])]),
    /** @type {Column[]} */
    columns: shown.map((name) => ({ label: t(`costs_${name}`), kind: "number", cell: (row) => amountOf(answer, row[name]) })),
  };
}

/**
 * Opens the dialog that gives a level an opening cost, or with `revalue` replaces its cost.
 * @param {View} view
 * @param {any} row
 * @param {string | null} currency
 * @param {boolean} revalue
 */
function editCost(view, row, currency, revalue) {
  const cost = priceEditor(currency ?? "", t("costsCost"));
  const per = numberInput("per", { value: 1 });
  dialog({
    title: t(revalue ? "costsCorrect" : "costsSet"), submit: t("officeSave"),
    lead: `${row.title || row.sku} · ${locationName(row.location)}. ${t(revalue ? "costsCorrectLead" : "costsSetLead")}`,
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
 * @param {View} view
 * @param {any} answer
 * @param {boolean} revalue
 * @returns {Column | false}
 */
const editColumn = (view, answer, revalue) => may("catalogue") && answer.by === "level" && {
  label: t("officeActions"), kind: "actions",
  cell: (row) => button(t(revalue ? "costsCorrect" : "costsSet"), () => editCost(view, row, answer.currency, revalue), { kind: "quiet" }),
};

/**
 * @param {string} name
 * @returns {Column}
 */
const quantityColumn = (name) => ({ label: t(`costs_${name}`), kind: "number", cell: (row) => formatQuantity(row[name], row) });

/** @type {Record<string, (answer: any, view: View) => Content>} */
const CONTENTS = {
  value(answer, view) {
    const { asOf, location, sku } = view.query;
    const { totals, columns } = amounts(answer, ["value", "inTransit"]);
    const { uncostedLevels: count } = answer.total;
    const ofItems = answer.by !== "store";
    return {
      title: asOf ? t("costsAtEndOf", { day: periodLabel({ from: asOf, to: asOf }) }) : t("costsNow"),
      summary: [figures(totals), count > 0 && notice("warn", t("costsSomeUncosted", { count }),
        link(url("/office/costs/uncosted", { location, sku }), t("costsSeeUncosted"), "button"))],
      columns: [
        ofItems && quantityColumn("onHand"), ofItems && count > 0 && quantityColumn("uncostedUnits"),
        ofItems && { label: t("costs_unitCost"), kind: "number", cell: (row) => (answer.currency && row.unitCost !== null
          ? unitPrice({ amount: row.unitCost, currency: answer.currency }, row) : "–") },
        ...columns, !asOf && editColumn(view, answer, true)],
    };
  },
  margin(answer) {
    const { totals, columns } = amounts(answer, ["revenue", "costOfSales", "margin"]);
    const { uncostedRevenue, unpricedCost } = answer.total;
    /** @param {any} row */
    const share = ({ margin, revenue }) => (revenue > 0 ? number(margin / revenue, { style: "percent", maximumFractionDigits: 1 }) : "–");
    return {
      title: periodLabel(answer),
      summary: [
        figures([...totals, [t("costsMarginShare"), share(answer.total)]]),
        uncostedRevenue !== 0 && h("p", { class: "muted small" }, t("costsUncostedRevenue", { amount: amountOf(answer, uncostedRevenue) })),
        unpricedCost !== 0 && h("p", { class: "muted small" }, t("costsUnpricedCost", { amount: amountOf(answer, unpricedCost) })),
        balance(answer)],
      columns: [...columns, { label: t("costsMarginShare"), kind: "number", cell: share }],
    };
  },
  shrinkage(answer) {
    const { totals, columns } = amounts(answer, ["shrinkage", "writeOffs", "adjustments", "lostInTransit"]);
    return { title: periodLabel(answer), summary: figures(totals), columns };
  },
  uncosted: (answer, view) => ({
    title: t("costsNow"), summary: figures([[t("costs_uncostedLevels"), answer.total.uncostedLevels]]),
    columns: [quantityColumn("onHand"), quantityColumn("uncostedUnits"), editColumn(view, answer, false)],
  }),
};

/**
 * Returns the sum that leads from the stock's value before the period to its value at the end.
 * @param {any} answer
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
  if (name === "value") return url("/v1/reports/stock-value", { location, sku, by, as_of: asOf });
  if (name === "uncosted") return url("/v1/reports/stock-value", { location, sku, by: "level", filter: "uncosted" });
  const days = period(query);
  if ("from" in days && days.from > days.to) return null;
  return url("/v1/reports/costs", { ...days, location, sku, by, filter: name === "shrinkage" ? name : undefined });
}

/** @param {View} view */
function dayFilter(view) {
  const control = input("asOf", { type: "date", value: view.query.asOf, min: "2000-01-01", max: "2999-12-31" });
  // A date field reports every digit of a year as a change.
  control.addEventListener("change", () => control.validity.valid && view.setQuery({ asOf: control.value }));
  return field(t("costsAsOf"), control);
}

/**
 * @param {string} by
 * @returns {(Column | false)[]}
 */
const nameColumns = (by) => [
  by === "day" && { label: t("reportsBy_day"), cell: (row) => dayLabel(row.day) },
  (by === "product" || by === "level") && { label: t("officeProduct"), cell: (row) => productCell(row) },
  (by === "store" || by === "level") && { label: t("officeLocation"), cell: (row) => locationCell(row.location) },
];

/** @param {View} view */
export function show(view) {
  const [name = "value"] = view.path;
  const isKnown = Object.hasOwn(CONTENTS, name);
  const links = () => {
    const { days, from, to, location, sku } = view.query;
    return tabs(t("officeScreen_costs"), Object.keys(CONTENTS).map((one) => ({
      href: url(`/office/costs/${one}`, { days, from, to, location, sku }), label: t(`costsName_${one}`), isCurrent: one === name })));
  };
  view.title(t("officeScreen_costs"), { lead: isKnown && t(`costsLead_${name}`) });
  view.add(view.live(async () => null, links, { isLive: false }));
  if (!isKnown) {
    view.add(emptyState(t("officeNoScreen"), t("reportsChoose")));
    return;
  }
  /** @type {ReturnType<typeof setTimeout>} */
  let timer;
  view.onClose(() => clearTimeout(timer));
  const reloadSoon = () => {
    clearTimeout(timer);
    if (!view.isClosed) timer = setTimeout(() => view.reload(), POLL_INTERVAL);
  };
  const load = async () => {
    const address = addressOf(name, view.query);
    if (!address) return null;
    const answer = await readReport(address, { page_size: ROWS_MAX }).catch((failure) => {
      // A report isn't live, so nothing else would load it once the node is back.
      if (failure.reason === "UNREACHABLE") reloadSoon();
      throw failure;
    });
    if (answer.progress < 100) reloadSoon();
    return { address, answer };
  };
  /** @param {{ address: string, answer: any } | null} data */
  const draw = (data) => {
    if (!data) return notice("bad", t("reportsDatesReversed"));
    const { address, answer } = data;
    const { sku } = view.query;
    if (answer.progress < 100) return caveats(answer);
    const { title, summary, columns } = CONTENTS[name](answer, view);
    const { by, rows, rowCount } = answer;
    return [
      Boolean(sku) && notice("plain", t("reportsOneProduct", { sku }), button(t("reportsAllProducts"), () => view.setQuery({ sku: "" }))),
      caveats(answer),
      [
        card({ title, actions: rows.length > 0 && exportLink(address) }, summary),
        rows.length ? card(t("reportsDetails"), table({
          label: t(`costsName_${name}`), rows: by === "day" ? [...rows].reverse() : rows, columns: [...nameColumns(by), ...columns],
          key: (row) => [row.day, row.sku, row.location].filter(Boolean).join("@"),
        }), rowCount > rows.length && h("p", { class: "muted small" }, t("reportsFirstRows", { shown: rows.length, count: rowCount })))
          : card(null, emptyState(t(`costsEmpty_${name}`), name !== "uncosted" && t(answer.currency ? "reportsEmptyHint" : "costsNoneYet")))],
    ];
  };
  const hasPeriod = name === "margin" || name === "shrinkage";
  const groupings = ["", "product", "level", ...(hasPeriod ? ["day"] : [])].map((by) => [by, t(`costsBy_${by || "store"}`)]);
  view.add(
    h("div", { class: "report-filters" }, toolbar(hasPeriod && periodFilter(view), name === "value" && dayFilter(view), locationFilter(view),
      name !== "uncosted" && filter(view, "by", t("reportsBy"), groupings),
      productPicker((item) => view.setQuery({ sku: item.sku }), t("officeProduct")))),
    view.live(load, draw, { isLive: false }));
}
