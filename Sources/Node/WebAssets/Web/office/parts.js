// The parts from which the back office's screens are built: tables, badges, notices and the like.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { itemName } from "../shared/names.js";
import { isMine, locationName, url } from "./data.js";
import { presentable, reasonLabel } from "../shared/reasons.js";
import { currentLanguage, dateFormat, hasText, number, t } from "../shared/text.js";

/**
 * @typedef {"good" | "warn" | "bad" | "info" | "plain"} Tone
 * @typedef {object} Column
 * @property {string} label
 * @property {(row: any) => unknown} cell A number is formatted for the reader's language.
 * @property {"number" | "actions" | "check"} [kind] The labels of actions and check boxes are only read aloud.
 * @property {unknown} [head] Replaces the label in the table's head.
 * @typedef {object} Grouping
 * @property {(row: any) => string} key The rows with the same key are listed together, unless it is empty.
 * @property {(rows: any[]) => unknown} heading
 */

/** In a stacked table, a cell with more characters than this gets a line of its own. */
const LONG_TEXT = 26;

/**
 * @param {string} label
 * @param {(event: MouseEvent) => unknown} onclick
 * @param {Record<string, unknown>} attributes `kind` is "primary", "quiet" or "danger".
 */
export const button = (label, onclick, { kind = "", ...attributes } = {}) => h("button", { type: "button", class: `button ${kind}`, onclick, ...attributes }, label);

/**
 * @param {string} href
 * @param {unknown} label
 * @param {string} [className]
 */
export const link = (href, label, className) => h("a", { href, class: className }, label);

/**
 * Returns the address of a list as a file for a spreadsheet, in the reader's language.
 * @param {string} address A list's route, with its filters.
 */
export const exportAddress = (address) => url(address, { format: "csv", language: currentLanguage() });

/** @param {string} address A list's route, with its filters. */
export const exportLink = (address) => h("a", { class: "button export", href: exportAddress(address), download: true }, t("officeExport"));

/**
 * @param {Tone} tone
 * @param {string} text
 */
export const badge = (tone, text) => h("span", { class: "badge", "data-tone": tone }, text);

/**
 * @param {Tone} tone
 * @param {unknown} text
 * @param {unknown[]} actions
 */
export const notice = (tone, text, ...actions) => h("div", { class: "notice", "data-tone": tone },
  h("div", { class: "notice-text" }, text), actions.some(Boolean) && h("div", { class: "actions" }, actions));

/**
 * @param {string} title
 * @param {string} [hint]
 * @param {unknown[]} actions
 */
export const emptyState = (title, hint, ...actions) => h("div", { class: "nothing" },
  h("p", { class: "nothing-title" }, title), hint ? h("p", { class: "muted" }, hint) : null, actions.some(Boolean) && h("div", { class: "actions" }, actions));

/**
 * Returns a panel, with a heading if `title` isn't null.
 * @param {string | null | { title: string, lead?: string, actions?: unknown }} head
 * @param {unknown[]} children
 */
export function card(head, ...children) {
  const { title, lead, actions } = typeof head === "object" && head ? head : { title: head, lead: null, actions: null };
  return h("section", { class: "card" },
    title && h("div", { class: "card-head" },
      h("div", {}, h("h2", {}, title), lead ? h("p", { class: "muted small" }, lead) : null), h("div", { class: "actions" }, actions)),
    children);
}

/** @param {unknown} value */
const formatted = (value) => (typeof value === "number" ? number(value) : value);

/** @param {([string, unknown] | false | null)[]} pairs Labels and values. */
export const facts = (pairs) => h("dl", { class: "facts" }, pairs.map((pair) => pair && h("div", {}, h("dt", {}, pair[0]), h("dd", {}, formatted(pair[1])))));

/** @param {([string, unknown] | false)[]} pairs Labels and values, shown as large figures. */
export const figures = (pairs) => h("dl", { class: "figures" }, pairs.map((pair) => pair && h("div", {}, h("dt", {}, pair[0]), h("dd", { class: "number" }, formatted(pair[1])))));

/**
 * Returns links that switch between the parts of a screen.
 * @param {string} label
 * @param {{ href: string, label: string, isCurrent: boolean }[]} parts
 */
export const tabs = (label, parts) => h("nav", { class: "tabs", "aria-label": label },
  parts.map((part) => h("a", { href: part.href, "aria-current": part.isCurrent && "page" }, part.label)));

/**
 * Splits rows into groups, each at the place of its first row, and into the runs of other rows between them.
 * @param {any[]} rows
 * @param {Grouping} [group]
 */
function sections(rows, group) {
  /** @type {{ key: string, rows: any[] }[]} */
  const all = [];
  for (const row of rows) {
    const key = group?.key(row) ?? "";
    const section = key ? all.find((one) => one.key === key) : all.at(-1);
    if (section?.key === key) section.rows.push(row);
    else all.push({ key, rows: [row] });
  }
  return all;
}

/**
 * Returns a table whose first column names the row. Where it is narrow, each row becomes a block of labelled values.
 * @param {{ label: string, columns: (Column | false | null)[], rows: any[], key?: (row: any) => string, group?: Grouping }} content
 */
export function table({ label, columns: all, rows, key, group }) {
  const columns = all.flatMap((column) => (column ? [column] : []));
  const first = columns.find(({ kind }) => kind !== "check");
  /** @param {Column} column */
  const isQuiet = ({ kind }) => kind === "actions" || kind === "check";
  /**
   * @param {any} row
   * @param {Column} column
   */
  const cell = (row, column) => {
    if (column === first) return h("th", { scope: "row" }, formatted(column.cell(row)));
    const node = h("td", { "data-kind": column.kind, "data-name": !isQuiet(column) && column.label }, formatted(column.cell(row)));
    node.toggleAttribute("data-long", node.textContent.length > LONG_TEXT || node.querySelector("select") !== null);
    return node;
  };
  return h("div", { class: "table" },
    h("table", { "aria-label": label },
      h("thead", {}, h("tr", {}, columns.map((column) => h("th", { scope: "col", "data-kind": column.kind },
        column.head ?? h("span", { class: isQuiet(column) && "hidden" }, column.label))))),
      sections(rows, group).map((section) => h("tbody", { "data-group": section.key || null },
        section.key !== "" && h("tr", { class: "group-head" }, h("th", { scope: "rowgroup", colspan: columns.length }, h("div", {}, group.heading(section.rows)))),
        section.rows.map((row) => h("tr", { "data-key": key?.(row) }, columns.map((column) => cell(row, column))))))));
}

/** Stacks each table that is wider than its place. CSS can't do this, because the width depends on the content. */
function fitTables() {
  for (const node of document.querySelectorAll(".table")) {
    if (fittedWidths.get(node) === node.clientWidth) continue;
    node.classList.remove("stacked");
    node.classList.toggle("stacked", node.firstElementChild.clientWidth > node.clientWidth + 1);
    fittedWidths.set(node, node.clientWidth);
  }
}

/** @type {WeakMap<Element, number>} */
const fittedWidths = new WeakMap();
new MutationObserver(fitTables).observe(document.body, { childList: true, subtree: true, attributeFilter: ["open", "hidden"] });
addEventListener("resize", fitTables);

/**
 * Returns a product's title as a link to its stock, with its SKU below.
 * @param {{ sku?: string, title?: string | null }} product
 * @param {string} [href]
 */
export const productCell = (product, href = `/office/stock/product/${segment(product.sku)}`) => h("div", { class: "named" },
  link(href, itemName(product)), product.title ? h("span", { class: "muted small" }, product.sku) : null);

/**
 * Returns a location's name, as a link to its stock if the caller may see that.
 * @param {string} id
 */
export const locationCell = (id) => (isMine(id) ? link(url("/office/stock", { location: id }), locationName(id)) : locationName(id));

/** @param {string | number | Date | null | undefined} time */
export const when = (time) => (time ? dateFormat({ dateStyle: "medium", timeStyle: "short" }).format(new Date(time)) : "–");

/**
 * Returns a text such as "5 minutes ago".
 * @param {string | number | Date} time
 */
export function ago(time) {
  const minutes = Math.floor((Date.now() - new Date(time).getTime()) / 60_000);
  if (minutes < 1) return t("officeJustNow");
  const format = new Intl.RelativeTimeFormat(currentLanguage());
  if (minutes < 120) return format.format(-minutes, "minute");
  return minutes < 2880 ? format.format(-Math.floor(minutes / 60), "hour") : format.format(-Math.floor(minutes / 1440), "day");
}

/**
 * Returns a badge that says how current a location's numbers are.
 * @param {{ connected?: boolean, knownThrough?: string | null }} store
 */
export function freshness({ connected, knownThrough }) {
  if (connected !== false) return badge("good", t("officeLive"));
  return badge("warn", knownThrough ? t("officeKnownThrough", { time: when(knownThrough) }) : t("officeNeverReported"));
}

/**
 * Explains in the reader's language why a request failed.
 * @param {any} failure
 * @returns {string}
 */
export function failureText(failure) {
  const { status, reason, problem } = failure;
  if (status === undefined) return t("officeFailed");
  if (hasText(`officeFailure_${reason}`)) return t(`officeFailure_${reason}`);
  if (status === 401) return t("officeSignedOut");
  if (status === 403) return t("officeForbidden");
  if (status === 429 || status >= 500) return t("officeBusy");
  if (problem.violations?.[0]?.field === "command") return t("officeUpgrading");
  if (reason === "INSUFFICIENT_STOCK" && problem.lines?.length) {
    return problem.lines.map((/** @type {any} */ line) => t("officeShort", {
      sku: line.sku, location: locationName(line.location), requested: formatQuantity(line.requested, line), available: formatQuantity(line.available, line),
    })).join(" ");
  }
  const isInvalid = reason === "INVALID_ARGUMENT" || reason === "MALFORMED";
  if (status === 404 && !hasText(`reason_${reason}`)) return t("officeNotFound");
  return [`${reasonLabel(reason)}.`, isInvalid && presentable(problem.detail)].filter(Boolean).join(" ");
}

/** @type {ReturnType<typeof setTimeout>} */
let toastTimer;

/**
 * Confirms a finished action for a few seconds.
 * @param {string} text
 */
export function toast(text) {
  const place = document.getElementById("toast");
  clearTimeout(toastTimer);
  place.replaceChildren(h("p", { class: "toast" }, text));
  toastTimer = setTimeout(() => place.replaceChildren(), 6000);
}
