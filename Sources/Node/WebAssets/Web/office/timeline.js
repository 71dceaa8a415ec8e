// The history of an order or a sale, from the journal.
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { t } from "../shared/text.js";
import { readRows } from "./data.js";
import { card, failureText, notice, when } from "./parts.js";

/**
 * @typedef {object} Step
 * @property {string} text
 * @property {string} [detail]
 * @typedef {{ entries?: API.JournalEntry[], problem?: string }} History
 */

/**
 * Returns a function that reads a document's accepted entries, oldest first, and reads them again only for another version.
 * A failure is part of the result, because the rest of the page is useful without the history.
 * @param {"reservation" | "sale"} subject
 * @returns {(id: string, version: number) => Promise<History>}
 */
export function historyReader(subject) {
  let cached = { key: "", entries: /** @type {API.JournalEntry[]} */ ([]) };
  return async (id, version) => {
    const key = `${id} ${version}`;
    if (key === cached.key) return { entries: cached.entries };
    try {
      const { rows } = await readRows("/v1/movements", "entries", { [subject]: id, order: "oldest_first" }, Infinity);
      const entries = rows.filter((entry) => !entry.refused);
      // The database may not have the document's latest change yet.
      if ((entries.at(-1)?.[subject]?.version ?? 1) >= version && entries.length) cached = { key, entries };
      return { entries };
    } catch (failure) {
      return { problem: failureText(failure) };
    }
  };
}

/**
 * Returns the time of an entry's event, which an offline store may have reported much later.
 * @param {API.JournalEntry} entry
 */
export const timeOf = ({ fact, time }) => fact?.claimedTime ?? time;

/** @param {API.JournalEntry} entry */
function actorOf({ actor }) {
  if (!actor) return t("timelineAutomatic");
  return /^anonymous(\/|$)/.test(actor) ? t("timelineVisitor") : actor;
}

/**
 * Returns a text such as "2 × Green tea, 0.500 kg × Ham".
 * @param {({ sku: string, units: number } & import("../shared/measure.js").Measured)[]} lines
 * @param {(sku: string) => string} nameOf
 */
export const goodsText = (lines, nameOf) => lines.map((line) => `${formatQuantity(Math.abs(line.units), line)}\u00a0× ${nameOf(line.sku)}`).join(", ");

/**
 * Returns the card that lists what happened, newest first.
 * @param {History} history
 * @param {(entry: API.JournalEntry, earlier: API.JournalEntry[]) => Step[]} stepsOf
 */
export function timelineCard({ entries = [], problem }, stepsOf) {
  const steps = entries.flatMap((entry, index) => stepsOf(entry, entries.slice(0, index)).map((step) => ({ ...step, entry }))).reverse();
  if (problem) return card(t("timelineTitle"), notice("warn", problem));
  return steps.length > 0 && card(t("timelineTitle"), h("ol", { class: "timeline" }, steps.map(({ text, detail, entry }) => h("li", {},
    h("strong", {}, text), detail ? h("span", {}, detail) : null,
    h("span", { class: "muted small" }, h("time", { datetime: timeOf(entry) }, when(timeOf(entry))), ` · ${actorOf(entry)}`)))));
}
