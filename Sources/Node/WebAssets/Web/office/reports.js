// The back office's screen "Reports": the choice of a report, its filters, and the notices that all reports share.
import { h } from "../shared/dom.js";
import { readReport, today, url } from "./data.js";
import { field, filter, input, locationFilter, productPicker } from "./forms.js";
import { button, card, emptyState, exportLink, link, notice, tabs, when } from "./parts.js";
import { REPORTS } from "./reports-kinds.js";
import { foldedToolbar } from "./toolbar-folded.js";
import { t } from "../shared/text.js";

/** @typedef {import("./view.js").View} View */

const DEFAULT_DAYS = "30";
const ROWS_MAX = 100;
const STORES_NAMED = 5;
const POLL_INTERVAL = 1000;

/**
 * Returns the default period, which ends with the current day at the chosen location.
 * @param {string} [location]
 */
function recentDays(location) {
  const to = today(location);
  return { from: new Date(Date.parse(to) - (Number(DEFAULT_DAYS) - 1) * 86_400_000).toISOString().slice(0, 10), to };
}

/**
 * Returns a drop-down of recent periods, and the two date fields that its last option reveals.
 * @param {View} view
 */
export function periodFilter(view) {
  const dates = ["from", "to"].map((name) => input(name, { type: "date", value: view.query[name], min: "2000-01-01", max: "2999-12-31" }));
  const fields = dates.map((control) => field(t(`reportsDate_${control.name}`), control));
  const choice = filter(view, "days", t("reportsPeriod"), [
    ["1", t("reportsToday")], ...["7", "", "90", "365"].map((days) => [days, t("reportsLastDays", { count: Number(days || DEFAULT_DAYS) })]),
    ["dates", t("reportsDates")]]);
  const reveal = () => {
    for (const node of fields) node.hidden = view.query.days !== "dates";
    const recent = recentDays(view.query.location);
    dates[0].value ||= recent.from;
    dates[1].value ||= recent.to;
  };
  const apply = () => {
    // A date field reports every digit of a year as a change.
    if (dates.every((control) => control.value && control.validity.valid)) view.setQuery({ from: dates[0].value, to: dates[1].value });
  };
  for (const control of dates) control.addEventListener("change", apply);
  choice.addEventListener("change", reveal);
  reveal();
  return [choice, fields];
}

/** @param {Record<string, string>} query */
export const period = ({ days, from, to, location }) => (days === "dates"
  ? { from: from ?? recentDays(location).from, to: to ?? today(location) } : { days: days ?? DEFAULT_DAYS });

/** @param {View} view */
const idleFilter = (view) => filter(view, "idle", t("reportsIdleFor"),
  ["7", "14", "", "90", "180"].map((days) => [days, t("reportsDays", { count: Number(days || DEFAULT_DAYS) })]));

/**
 * Returns the notices that say why a report isn't there yet, or may lack sales.
 * @param {Partial<API.SalesReport | API.TodayReport> & { from?: string }} answer
 */
function caveats({ progress, waitingFor = [], historyStart, from }) {
  const stores = waitingFor.slice(0, STORES_NAMED).map(({ name, location, knownThrough }) => (knownThrough
    ? t("reportsKnownThrough", { name: name || location, time: when(knownThrough) }) : name || location));
  if (waitingFor.length > STORES_NAMED) stores.push(t("reportsMoreStores", { count: waitingFor.length - STORES_NAMED }));
  return [
    progress < 100 && notice("info", t("reportsPreparing", { progress })),
    stores.length > 0 && notice("warn", t("reportsWaiting", { stores: stores.join("; ") }), link("/office/stores", t("reportsSeeStores"), "button")),
    Boolean(historyStart) && !(from > historyStart) && notice("plain", t("reportsHistoryStart", { time: when(historyStart) })),
  ];
}

/**
 * Shows a screen's title and the links to its reports, and returns whether it has the named report.
 * @param {View} view
 * @param {"reports" | "costs"} screen
 * @param {string[]} names
 * @param {string} name
 */
export function chooseReport(view, screen, names, name) {
  const isKnown = names.includes(name);
  // The links are drawn again after each change of a filter, so that the filters apply to the next report too.
  const links = () => {
    const { days, from, to, location, sku } = view.query;
    return tabs(t(`officeScreen_${screen}`), names.map((one) => ({
      href: url(`/office/${screen}/${one}`, { days, from, to, location, sku }), label: t(`${screen}Name_${one}`), isCurrent: one === name })));
  };
  view.title(t(`officeScreen_${screen}`), { lead: isKnown && t(`${screen}Lead_${name}`) });
  view.add(view.live(async () => null, links, { isLive: false }));
  if (!isKnown) view.add(emptyState(t("officeNoScreen"), t("reportsChoose")));
  return isKnown;
}

/**
 * Shows a report below its filters, and loads it again until the node has added up its history.
 * @param {View} view
 * @param {unknown[]} filters On a phone, all but the first are folded away.
 * @param {() => string | null} addressOf Returns null if the period ends before it starts.
 * @param {(answer: any, address: string) => unknown} draw
 */
export function showReport(view, filters, addressOf, draw) {
  /** @type {ReturnType<typeof setTimeout>} */
  let timer;
  view.onClose(() => clearTimeout(timer));
  const reloadSoon = () => {
    clearTimeout(timer);
    if (!view.isClosed) timer = setTimeout(() => view.reload(), POLL_INTERVAL);
  };
  const load = async () => {
    clearTimeout(timer);
    const address = addressOf();
    if (!address) return null;
    const answer = await readReport(address, { page_size: ROWS_MAX }).catch((failure) => {
      // A report isn't live, so nothing else would load it once the node is back.
      if (failure.reason === "UNREACHABLE") reloadSoon();
      throw failure;
    });
    if (answer.progress < 100) reloadSoon();
    return { address, answer };
  };
  /** @param {Awaited<ReturnType<typeof load>>} data */
  const drawAll = (data) => {
    if (!data) return notice("bad", t("reportsDatesReversed"));
    const { sku } = view.query;
    return [
      Boolean(sku) && notice("plain", t("reportsOneProduct", { sku }), button(t("reportsAllProducts"), () => view.setQuery({ sku: "" }))),
      caveats(data.answer),
      data.answer.progress === 100 && draw(data.answer, data.address),
    ];
  };
  view.add(
    h("div", { class: "report-filters" }, foldedToolbar(view, filters[0], filters.slice(1), productPicker((item) => view.setQuery({ sku: item.sku }), t("officeProduct")))),
    view.live(load, drawAll, { isLive: false }));
}

/**
 * Returns the card with a report's table, which says so if the report has more rows.
 * @param {unknown} table
 * @param {{ rows: unknown[], rowCount: number }} answer
 */
export const detailsCard = (table, { rows, rowCount }) => card(t("reportsDetails"), table,
  rowCount > rows.length && h("p", { class: "muted small" }, t("reportsFirstRows", { shown: rows.length, count: rowCount })));

/** @param {View} view */
export async function show(view) {
  const [name = "sales"] = view.path;
  if (!chooseReport(view, "reports", REPORTS.map((one) => one.name), name)) return;
  const report = REPORTS.find((one) => one.name === name);
  const addressOf = () => {
    const { location, sku, idle = DEFAULT_DAYS } = view.query;
    const days = report.days === "period" ? period(view.query) : { days: report.days && idle };
    return "from" in days && days.from > days.to ? null : url(report.path, { ...days, location, sku, ...report.parameters?.(view.query) });
  };
  const filters = [report.days && { period: periodFilter, idle: idleFilter }[report.days](view), locationFilter(view), await report.filter?.(view)].filter(Boolean);
  showReport(view, filters, addressOf, (answer, address) => {
    const content = report.draw(answer, view);
    return content
      ? [card({ title: content.title, actions: exportLink(address) }, content.summary), detailsCard(content.table, answer)]
      : card(null, emptyState(t(`reportsEmpty_${name}`), t("reportsEmptyHint")));
  });
}
