// Stores that sell while they are cut off: how much of each is known, and what waits for a person.
import { get, list } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { table } from "./nodes.js";
import { age, named, number, t, time } from "../shared/text.js";

/** Older than this, what is known of a store is said to be old. */
const OLD = 60_000;
const EVERY = 5_000;
const CONFLICTS = 50;
/** The table is drawn anew with every answer, and the page stands still meanwhile. */
const STORES = 1000;
/** The maximum number of stores that one sentence of the verdict names. */
const NAMED = 3;
/** The mismatches that have a label of their own, which says more than their conflict's kind. */
const NAMED_MISMATCHES = ["COUNT_OUTDATED", "ALREADY_PAID", "EXCEEDS_PAYMENT"];
let askedAt = -Infinity;
let shown = "";
let last = null;
/** Whether the latest query for stores and conflicts was answered. */
let isAnswered = false;

const muted = (text) => h("span", { class: "muted" }, text);
const right = (value) => h("td", { class: "number right" }, value);

/** A count that may be too long to be counted to its end. */
const capped = (count) => (count >= 1000 ? `${number(1000)}+` : number(count));

/** The metric `estoque_store_silent` uses the same limit. */
const isSilent = (store) => store.silentMs > OLD;

function known(store) {
  if (store.ageMs === null) return h("span", { class: "bad" }, t("neverTold"));
  const text = age(store.ageMs);
  return store.ageMs > OLD ? h("span", { class: "bad" }, text) : text;
}

/** Those of which least is known come first. */
export const byAge = (stores) => [...stores].sort((a, b) => (b.ageMs ?? Infinity) - (a.ageMs ?? Infinity)
  || a.location.localeCompare(b.location));

function storeRow(store) {
  return h("tr", { "data-store": store.location, "data-state": store.state },
    h("th", { scope: "row" }, store.location),
    h("td", {}, store.state === "FROZEN" ? h("span", { class: "bad" }, named(store.state)) : named(store.state)),
    right(number(store.epoch)),
    right(known(store)),
    right(h("span", { class: isSilent(store) ? "bad" : null }, t("ago", { age: age(store.silentMs) }))),
    right(number(store.lastFact)),
    right(number(store.allotted)),
    right(store.openConflicts ? h("span", { class: "bad" }, capped(store.openConflicts)) : number(0)),
    right(store.quarantined ? h("span", { class: "bad" }, capped(store.quarantined)) : number(0)));
}

function conflictRow(conflict) {
  const when = new Date(conflict.time);
  const fact = conflict.fact ? t("factName", { epoch: conflict.fact.epoch, sequence: conflict.fact.sequence }) : null;
  return h("tr", { "data-conflict": conflict.conflict, "data-kind": conflict.kind },
    h("th", { scope: "row" }, h("span", { class: "kind" }, named(NAMED_MISMATCHES.includes(conflict.mismatch) ? conflict.mismatch : conflict.kind, "otherKind"))),
    h("td", {}, conflict.location),
    h("td", {}, conflict.sku ?? muted("–")),
    right(conflict.quantity === 0 ? muted("–") : formatQuantity(conflict.quantity, conflict)),
    h("td", { class: "number" }, h("time", { datetime: conflict.time }, time(when))),
    h("td", {}, fact ?? muted("–")),
    h("td", {}, h("code", {}, conflict.conflict)));
}

const needsPerson = (store) => store.state === "FROZEN" || store.openConflicts > 0 || store.quarantined > 0;

function storesTable(stores) {
  const drawn = byAge(stores).sort((a, b) => needsPerson(b) - needsPerson(a)).slice(0, STORES);
  const rows = table("stores", ["store", "state", "epoch", "knownAge", "heardOf", "lastFact", "allotted", "conflicts", "putAside"],
    byAge(drawn).map(storeRow), [2, 3, 4, 5, 6, 7, 8]);
  if (drawn.length === stores.length) return [rows];
  return [h("p", { class: "muted small" }, t("moreStores", { shown: number(drawn.length), all: number(stores.length) })), rows];
}

function conflictsTable({ conflicts, nextPageToken }) {
  if (!conflicts.length) return [h("p", { class: "muted" }, t("noConflicts"))];
  const rows = table("openConflicts", ["kind", "store", "item", "units", "time", "fact", "conflictName"], conflicts.map(conflictRow), [3]);
  return nextPageToken ? [rows, h("p", { class: "muted small" }, t("moreConflicts", { count: conflicts.length }))] : [rows];
}

function draw(panel) {
  const [stores, conflicts] = last;
  // A location without an agent can have conflicts too.
  panel.hidden = stores.length === 0 && conflicts.conflicts.length === 0;
  panel.querySelector("#stores").replaceChildren(...(stores.length ? storesTable(stores) : []));
  panel.querySelector("#conflicts").replaceChildren(...conflictsTable(conflicts));
}

/** What is wrong with the stores, as pairs of a severity and a sentence. */
export function storeProblems() {
  if (!isAnswered) return [["warn", t("verdictStoresUnknown")]];
  const [stores, { conflicts, nextPageToken }] = last;
  const about = (severity, key, matches) => {
    const ids = stores.filter(matches).map((store) => store.location);
    const names = [...ids.slice(0, NAMED), ...(ids.length > NAMED ? ["…"] : [])].join(", ");
    return ids.length > 0 && [severity, t(key, { count: ids.length, names })];
  };
  return [
    about("bad", "verdictFrozen", (store) => store.state === "FROZEN"),
    about("warn", "verdictSilent", isSilent),
    conflicts.length > 0 && ["warn", t(nextPageToken ? "verdictManyConflicts" : "verdictConflicts", { count: conflicts.length })],
    about("warn", "verdictQuarantine", (store) => store.quarantined > 0),
  ].filter(Boolean);
}

/** Asks now and then, and shows what has changed; a cluster without such stores shows nothing of them. */
export async function refreshStores(panel) {
  const now = performance.now();
  if (now - askedAt > EVERY) {
    askedAt = now;
    const [stores, conflicts] = await Promise.all([list("/v1/stores", "stores"), get(`/v1/conflicts?page_size=${CONFLICTS}`)])
      .catch((failure) => { isAnswered = false; throw failure; });
    last = [stores.rows, conflicts.data];
    isAnswered = true;
  }
  if (!last) return;
  const key = JSON.stringify([last, document.documentElement.lang]);
  if (key === shown) return;
  shown = key;
  draw(panel);
}
