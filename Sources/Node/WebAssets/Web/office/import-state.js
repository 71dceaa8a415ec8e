// How it stands with one file, as people read it; and what can be said about a file.
import { h } from "../shared/dom.js";
import { changeName, changeText, movedStock, notes, spreadChoices } from "./import-notes.js";
import { reasonLabel } from "../shared/reasons.js";
import { hasText, number, t } from "../shared/text.js";

const SHOWN = 100;

export const rejection = (reason) => (hasText(`importWhy_${reason}`) ? t(`importWhy_${reason}`) : reasonLabel(reason));

function counts(report) {
  const { lines } = report;
  const rows = [
    ["importRead", lines.read, true], [report.dryRun ? "importWould" : "importDid", lines.imported, true],
    ["importThere", lines.alreadyThere], ["importPassedOver", lines.passedOver], ["importRefused", lines.refused],
  ].filter(([, count, always]) => always || count > 0)
    .map(([name, count]) => h("tr", { "data-count": name }, h("th", { scope: "row" }, t(name)), h("td", { class: "number" }, number(count))));
  const reasons = Object.entries(lines.refusedByReason)
    .map(([reason, count]) => h("tr", { class: "reason", "data-reason": reason },
      h("th", { scope: "row" }, rejection(reason)), h("td", { class: "number" }, number(count))));
  const silent = lines.unanswered > 0
    ? h("tr", {}, h("th", { scope: "row" }, t("importUnanswered")), h("td", { class: "number" }, number(lines.unanswered))) : null;
  return h("table", { class: "counts" }, h("tbody", {}, rows, reasons, silent));
}

function table(title, heads, rows) {
  if (rows.length === 0) return null;
  return h("div", { class: "effects", tabindex: "0", role: "region", "aria-label": t(title) },
    h("h3", {}, t(title)),
    h("table", {},
      heads ? h("thead", {}, h("tr", {}, heads.map(([name, isAmount]) => h("th", { scope: "col", class: isAmount && "amount" }, t(name))))) : null,
      h("tbody", {}, rows.slice(0, SHOWN))),
    rows.length > SHOWN ? h("p", { class: "muted" }, t("importFirst", { count: SHOWN })) : null);
}

function effects(report) {
  if (!report.effects) return [];
  const changes = report.effects.changes.map((change) => h("tr", {},
    h("th", { scope: "row" }, changeName(change)), h("td", {}, change.new ? t("importNew") : change.details.map(changeText).join("; "))));
  const movements = report.effects.movements.map((move) => h("tr", {},
    h("th", { scope: "row" }, move.sku), h("td", {}, move.location),
    h("td", { class: "amount number" }, movedStock(move, "before")), h("td", { class: "amount number" }, movedStock(move, "after"))));
  return [
    table("importChanges", null, changes),
    table("importMovements", [["importItem"], ["importPlace"], ["importBefore", true], ["importAfter", true]], movements),
  ];
}

/** What can be said about how a file is to be read; `check` gets it as names with values. */
function wishes(state, check) {
  const told = state.wishes;
  const text = (name, label) => h("label", {}, t(label), h("input", { name, value: told[name] ?? "", autocomplete: "off" }));
  const flag = (name, label) => h("label", { class: "flag" },
    h("input", { type: "checkbox", name, value: "true", checked: told[name] === "true" }), h("span", {}, t(label)));
  const columns = h("textarea", { name: "columns", rows: "3", spellcheck: "false" });
  columns.value = told.columns ?? "";
  const choice = (name, label, choices) => h("label", {}, t(label),
    h("select", { name }, choices.map(([value, words]) => h("option", { value, selected: (told[name] ?? "") === value }, words))));
  return h("form", {
    class: "wishes",
    onsubmit: (event) => {
      event.preventDefault();
      check(Object.fromEntries([...new FormData(event.target)].filter(([, value]) => value.trim() !== "")));
    },
  },
  choice("decimal", "importDecimal", [["", t("importDecimalAuto")], ["point", t("importPoint")], ["comma", t("importComma")]]),
  state.kind === "stock" || state.kind === "offers"
    ? [text("at", "importAt"), choice("perStore", "importPerStore", spreadChoices(state.kind)), choice("perSize", "importPerSize", spreadChoices(state.kind))]
    : null,
  state.kind === "items" || state.kind === "offers" ? text("currency", "importCurrency") : null,
  /\.xlsx$/i.test(state.name) ? text("sheet", "importSheet") : null,
  h("label", {}, t("importColumns"), columns),
  state.kind === "stock" ? [text("delivery", "importDelivery"), flag("continue", "importContinue")] : flag("clearEmpty", "importClearEmpty"),
  told.acceptShortHistory || state.message?.includes("--accept-short-history") || state.report?.lines?.refusedByReason.HISTORY_DROPPED
    ? flag("acceptShortHistory", "importShortHistory") : null,
  state.kind === "items" ? flag("newCodes", "importNewCodes") : null,
  h("button", { class: "button", type: "submit" }, t("importAgain")));
}

function bar(state) {
  const part = state.bytesTotal > 0 ? Math.min(1, state.bytes / state.bytesTotal) : null;
  return [
    h("progress", { max: "1", value: part, "aria-label": t(`importPhase_${state.phase}`) }),
    h("p", { class: "muted" }, `${t("importLines", { count: state.lines ?? 0 })} · ${t("importCloseLaptop")}`),
  ];
}

/** The elements for a state; `check` and `run` are what its buttons do. */
export function show(state, { check, run }) {
  const { phase, report } = state;
  const parts = [h("p", { class: "muted", "data-phase": phase }, t(`importPhase_${phase}`))];
  if (phase === "checking" || phase === "importing") return [...parts, ...bar(state)];
  // Two things may be one; the program says what it understood, and what it can't know.
  parts.push(...notes(state));
  if (report?.lines) {
    parts.push(counts(report));
    if (report.lines.refused > 0) parts.push(h("a", { href: `/v1/imports/${state.id}/refused.csv`, download: "refused.csv" }, t("importRefusedRows")));
  }
  if (phase === "stopped") parts.push(h("button", { type: "button", class: "button primary", id: "run", onclick: run }, t("importGoOn")));
  if (phase === "checked") {
    const count = report?.lines?.imported ?? 0;
    parts.push(count > 0
      ? h("button", { type: "button", class: "button primary", id: "run", onclick: run }, t("importDo", { count }))
      : h("p", {}, t("importNothing")));
    parts.push(...effects(report ?? {}));
    parts.push(h("details", {}, h("summary", {}, t("importDecide")), wishes(state, check)));
  }
  if (phase === "asks") parts.push(wishes(state, check));
  return parts.filter(Boolean);
}
