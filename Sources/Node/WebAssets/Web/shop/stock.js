// What is available of some SKUs, and how that changes: by the stream of events, or by asking while there is none.
import { amount } from "../shared/amounts.js";
import { get, including, moment, segment } from "../shared/api.js";
import { glow, h, say } from "../shared/dom.js";
import { t, time } from "../shared/text.js";
import { atMoment, certify, earliest, OLD } from "./freshness.js";

/** SKUs in one question; the node takes no more. */
const BATCH = 100;
const POLL = 2000;
/** A stream that vouches for nothing so long is given up; each further one gets twice as long, since all nodes may be old. */
const PATIENCE = 4000;
const PATIENCE_MAX = 60_000;

const query = (skus) => skus.map((sku) => `sku=${segment(sku)}`).join("&");

/** The availability of SKUs, by SKU, and its stamp; at one location if one is given. */
export async function availability(skus, position, location = "") {
  const where = location && `&location=${segment(location)}`;
  const found = new Map();
  const stamps = [];
  for (let start = 0; start < skus.length; start += BATCH) {
    const { data, stamp } = await get(including(position, `/v1/availability?${query(skus.slice(start, start + BATCH))}${where}`));
    for (const entry of data.items) found.set(entry.sku, entry);
    stamps.push(stamp);
  }
  return { found, stamp: earliest(stamps) };
}

/** Bytes of a question that a node reads; SKUs are short, so it is some hundred of them. */
const QUERY_MAX = 14000;

/** A stream follows at most this many pairs of a SKU and a location. */
const PAIRS_MAX = 1000;

const streamPath = (skus, locations) => `/v1/changes?mode=latest&${query(skus)}${locations.map((id) => `&location=${segment(id)}`).join("")}`;

/** Whether one stream can follow these SKUs, at these locations or over all of them. */
export const canWatch = (skus, locations = []) => skus.length * Math.max(locations.length, 1) <= PAIRS_MAX && streamPath(skus, locations).length <= QUERY_MAX;

/**
 * Watches SKUs, at some places or over all of them, until the function that it returns is called.
 *
 * `told(kind, data)` gets each event: the whole state of its key, so one that comes twice does no harm. `ask()` is
 * called when events may be missing, and again and again while there is no stream.
 */
export function watch(skus, { told, ask }, locations = []) {
  let stream = null;
  let poll = null;
  let retry = null;
  let patience = PATIENCE;

  const startPolling = () => { poll ??= setInterval(ask, POLL); };
  const stopPolling = () => { clearInterval(poll); poll = null; };

  /** Another connection may lead to another node. Pages that lost theirs together don't come back together. */
  function replaceAfter(milliseconds) {
    clearTimeout(retry);
    retry = setTimeout(() => {
      patience = Math.min(2 * patience, PATIENCE_MAX);
      connect();
    }, milliseconds + Math.random() * POLL);
  }

  function connect() {
    stream?.close();
    if (document.hidden) return;
    // Until the stream's first word it isn't known whether there is one.
    startPolling();
    // No question has room for all shops of a large chain.
    if (!canWatch(skus, locations)) return;
    replaceAfter(patience);
    stream = new EventSource(streamPath(skus, locations));
    stream.addEventListener("bookmark", (event) => {
      const { stalenessMs, node, position } = JSON.parse(event.data);
      // The stream flows: asking on would only be a load.
      stopPolling();
      certify({ staleness: stalenessMs ?? null, node, position, at: moment() });
      if ((stalenessMs ?? Infinity) > OLD) return;
      patience = PATIENCE;
      replaceAfter(patience);
    });
    for (const kind of ["availability", "price", "item"]) {
      stream.addEventListener(kind, (event) => told(kind, JSON.parse(event.data)));
    }
    stream.addEventListener("reset", ask);
    stream.addEventListener("error", () => {
      startPolling();
      // The browser comes back by itself after a lost connection, but not after a refusal.
      if (stream.readyState === EventSource.CLOSED) replaceAfter(POLL);
    });
  }

  function disconnect() {
    stopPolling();
    clearTimeout(retry);
    stream?.close();
  }

  // A page that nobody sees holds no connection: browsers have few for each server, and nodes have others to serve.
  function seen() {
    if (document.hidden) return disconnect();
    connect();
    ask();
  }

  connect();
  document.addEventListener("visibilitychange", seen);
  return () => {
    disconnect();
    document.removeEventListener("visibilitychange", seen);
  };
}

/** Gathers calls that come in a rush into one, and never runs two at once. */
export function gathered(work, pause = 120) {
  let timer = null;
  let isRunning = false;
  async function run() {
    timer = null;
    if (isRunning) { timer = setTimeout(run, pause); return; }
    isRunning = true;
    try { await work(); } catch { /* the age of what is shown tells the reader */ } finally { isRunning = false; }
  }
  return () => { timer ??= setTimeout(run, pause); };
}

/** The units that a customer can reserve now. A total over all shops needs `withReservable` first. */
export const reservable = (entry) => entry.reservable ?? (entry.connected === false ? entry.guaranteed : entry.available);

/** Whether a total over all shops may include units that can't be reserved. */
export const needsLocations = (total) => total?.connected === false && total.guaranteed < total.available;

/**
 * Adds to a total over all shops how many of its units can be reserved.
 *
 * The total's own `guaranteed` is too low for that: it leaves out the allotments of the stores that are still connected.
 */
export function withReservable(total, locations) {
  if (!needsLocations(total)) return total;
  return { ...total, reservable: Math.min(total.available, locations.reduce((sum, place) => sum + reservable(place), 0)) };
}

/** The time up to which a store's sales are known: "at 14:05", with the day if that isn't today. */
export const knownAt = ({ knownThrough }) => (knownThrough ? atMoment(new Date(knownThrough)) : t("atLastReport"));

/** The words and the kind for an offline store's shelf. The kind is "offline" if none of it can be promised. */
function offlineShelf(entry) {
  const count = reservable(entry);
  const units = t(entry.availableCapped ? "orMore" : "exactCount", { count: amount(entry.available, entry) });
  // A shop's own texts may use `{units}`, `{when}` and `{time}`.
  const values = { units, count: amount(count, entry), when: knownAt(entry), time: entry.knownThrough && time(new Date(entry.knownThrough)) };
  if (count === 0) return { kind: "offline", key: entry.available > 0 ? "offlineNone" : "offlineEmpty", values };
  return { kind: "partly", key: count < entry.available ? "notReporting" : entry.availableCapped ? "notReportingMany" : "notReportingAll", values };
}

/** The words and the kind of a status. */
export function shelf(entry) {
  if (!entry) return { kind: "unknown", key: "stockUnknown", values: {} };
  // An offline store changes nothing about a total whose units can all be reserved.
  const isOffline = entry.connected === false && (entry.location || reservable(entry) < entry.available);
  if (isOffline && ["IN_STOCK", "LOW_STOCK", "OUT_OF_STOCK"].includes(entry.status)) return offlineShelf(entry);
  const values = { count: amount(entry.available, entry) };
  switch (entry.status) {
    case "IN_STOCK": return { kind: "in", key: entry.availableCapped ? "inStockMany" : "inStock", values };
    case "LOW_STOCK": return { kind: "low", key: "lowStock", values };
    case "BACKORDER": return { kind: "back", key: "backorder", values };
    case "OUT_OF_STOCK": return { kind: "out", key: "outOfStock", values };
    default: return { kind: "out", key: "notSold", values };
  }
}

/** The line of a product's availability; keeps itself when nothing has changed. */
export function stockLine(className = "stock", describe = shelf) {
  const words = h("span");
  const node = h("p", { class: className, "data-kind": "unknown" }, h("span", { class: "stock-mark", "aria-hidden": "true" }), words);
  let last;
  return {
    node,
    show(entry, isLive) {
      const { kind, key, values } = describe(entry);
      const text = t(key, values);
      node.dataset.kind = kind;
      say(words, text);
      const hasChanged = last !== undefined && last !== text;
      last = text;
      if (hasChanged && isLive) glow(node);
      return hasChanged;
    },
  };
}
