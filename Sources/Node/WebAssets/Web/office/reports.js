// The back office's screen "Reports": the choice of a report, its filters, and the notices that all reports share.
import { h } from "../shared/dom.js";
import { readReport, today, url } from "./data.js";
import { field, filter, input, locationFilter, productPicker, toolbar } from "./forms.js";
import { button, card, emptyState, exportLink, link, notice, tabs, when } from "./parts.js";
import { REPORTS } from "./reports-kinds.js";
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
 * @param {any} answer
 */
export function caveats({ progress, waitingFor = [], historyStart, from }) {
  const stores = waitingFor.slice(0, STORES_NAMED).map((/** @type {any} */ { name, location, knownThrough }) => (knownThrough
    ? t("reportsKnownThrough", { name: name || location, time: when(knownThrough) }) : name || location));
  if (waitingFor.length > STORES_NAMED) stores.push(t("reportsMoreStores", { count: waitingFor.length - STORES_NAMED }));
  return [
    progress < 100 && notice("info", t("reportsPreparing", { progress })),
    stores.length > 0 && notice("warn", t("reportsWaiting", { stores: stores.join("; ") }), link("/office/stores", t("reportsSeeStores"), "button")),
    Boolean(historyStart) && !(from > historyStart) && notice("plain", t("reportsHistoryStart", { time: when(historyStart) })),
  ];
}

/** @param {View} view */
export function show(view) {
  const [name = "sales"] = view.path;
  const report = REPORTS.find((one) => one.name === name);
  // The links are drawn again after each change of a filter, so that the filters apply to the next report too.
  const links = () => {
    const { days, from, to, location, sku } = view.query;
    return tabs(t("officeScreen_reports"), REPORTS.map((one) => ({
      href: url(`/office/reports/${one.name}`, { days, from, to, location, sku }), label: t(`reportsName_${one.name}`), isCurrent: one === report })));
  };
  view.title(t("officeScreen_reports"), { lead: report && t(`reportsLead_${name}`) });
  view.add(view.live(async () => null, links, { isLive: false }));
  if (!report) {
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
    clearTimeout(timer);
    const { location, sku, idle = DEFAULT_DAYS } = view.query;
    const days = report.hasPeriod ? period(view.query) : { days: idle };
    if ("from" in days && days.from > days.to) return null;
    const address = url(report.path, { ...days, location, sku, ...report.parameters?.(view.query) });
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
    const isReady = answer.progress === 100;
    const content = isReady && report.draw(answer, view);
    return [
      Boolean(sku) && notice("plain", t("reportsOneProduct", { sku }), button(t("reportsAllProducts"), () => view.setQuery({ sku: "" }))),
      caveats(answer),
      content && card({ title: content.title, actions: exportLink(address) }, content.summary),
      content && card(t("reportsDetails"), content.table, answer.rowCount > answer.rows.length
        && h("p", { class: "muted small" }, t("reportsFirstRows", { shown: answer.rows.length, count: answer.rowCount }))),
      !content && isReady && card(null, emptyState(t(`reportsEmpty_${name}`), t("reportsEmptyHint"))),
    ];
  };
  view.add(
    h("div", { class: "report-filters" }, toolbar(report.hasPeriod ? periodFilter(view) : idleFilter(view), locationFilter(view), report.filter?.(view),
      productPicker((item) => view.setQuery({ sku: item.sku }), t("officeProduct")))),
    view.live(load, draw, { isLive: false }));
}
