// swift-format-ignore-file
// Made by WebAssets/generate; do not edit.

extension EmbeddedFile {
    /// Every file of WebAssets/Web.
    static let all: [EmbeddedFile] = [
        EmbeddedFile(
name: "agents.js",
text: ##"""
// Stores that sell while they are cut off: how much of each is known, and what waits for a person.
import { get, list } from "./api.js";
import { h } from "./dom.js";
import { formatQuantity } from "./measure.js";
import { table } from "./nodes.js";
import { age, named, number, t, time } from "./text.js";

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

"""##
        ),
        EmbeddedFile(
name: "amounts.js",
text: ##"""
// Quantities and unit prices as customers read and enter them: "3", "500 g", "€24.90/kg".
import { h } from "./dom.js";
import { formatQuantity, isMeasured, parseQuantity, quantityText, unitSymbol, wholeUnit } from "./measure.js";
import { money, t } from "./text.js";

/** @typedef {import("./measure.js").Measured} Measured */

const PIECES_MAX = 99;
/** A cart's line holds at most this many whole units. */
const UNITS_MAX = 1000;
/** @type {Map<unknown, string>} */
const THOUSANDTHS = new Map([["kg", "g"], ["l", "ml"]]);

/**
 * Returns a quantity for a text's `{count}`: a number for pieces, so that the plural fits, and otherwise text such as "500 g".
 * @param {number} quantity
 * @param {Measured} measure
 */
export function amount(quantity, measure) {
  if (!isMeasured(measure)) return quantity;
  const small = THOUSANDTHS.get(measure?.unit);
  const one = wholeUnit(measure);
  if (!small || quantity <= 0 || quantity >= one || one > 1000) return formatQuantity(quantity, measure, { minimumFractionDigits: 0 });
  return formatQuantity(quantity * (1000 / one), { unit: small });
}

/**
 * Returns the price of one piece or one whole unit, or "" if there is none.
 * @param {{ amount: number, currency: string } | null | undefined} price
 * @param {Measured} measure
 */
export const unitPrice = (price, measure) => (price && isMeasured(measure) ? `${money(price)}/${unitSymbol(measure)}` : money(price));

/**
 * Returns the quantity that a product's page offers first: one piece, or half a unit.
 * @param {Measured} measure
 */
export const firstQuantity = (measure) => Math.ceil(wholeUnit(measure) / 2);

/**
 * Returns a field for a quantity, with a step down and a step up beside it.
 *
 * A wrong number of pieces is corrected. A wrong weight is reported instead, because no guess at it is safe.
 * @param {number} initial
 * @param {Measured} measure
 * @param {(quantity: number) => void} changed
 * @param {string} label
 */
export function stepper(initial, measure, changed, label = t("quantity")) {
  const isPieces = !isMeasured(measure);
  const most = isPieces ? PIECES_MAX : UNITS_MAX * wholeUnit(measure);
  const stride = Math.ceil(wholeUnit(measure) / 10);
  const kind = isPieces ? { type: "number", inputmode: "numeric", min: 1, max: most } : { type: "text", inputmode: "decimal", autocomplete: "off" };
  const input = h("input", {
    ...kind, class: "stepper-value number", value: quantityText(initial, measure), onchange: typed,
    "aria-label": isPieces ? label : `${label} (${unitSymbol(measure)})`,
  });
  let value = initial;

  /** @param {number} next */
  function set(next) {
    value = Math.min(Math.max(next, 1), most);
    input.value = quantityText(value, measure);
    input.setCustomValidity("");
    changed(value);
  }

  function typed() {
    if (isPieces) return set(Math.round(Number(input.value)) || 1);
    const next = parseQuantity(input.value, measure);
    if (next >= 1 && next <= most) return set(next);
    const example = quantityText(firstQuantity(measure), measure);
    input.setCustomValidity(t("quantityWrong", { unit: unitSymbol(measure), example, most: amount(most, measure) }));
    input.reportValidity();
  }

  /**
   * @param {number} by
   * @param {string} sign
   * @param {string} name
   */
  const step = (by, sign, name) => h("button", {
    type: "button", class: "stepper-step", "aria-label": name, onclick: () => set(value + by > 0 ? value + by : value),
  }, sign);
  const unit = !isPieces && h("span", { class: "stepper-unit", "aria-hidden": "true" }, unitSymbol(measure));
  return {
    node: h("div", { class: "stepper" }, step(-stride, "−", t("less")), input, unit, step(stride, "+", t("moreOne"))),
    set,
    get value() { return value; },
  };
}

"""##
        ),
        EmbeddedFile(
name: "api.js",
text: ##"""
// Questions to the node that served the page, and what it says about its answers.
import { signIn } from "./signin.js";

/** Why there is no answer: `status` 0 means that the node couldn't be reached. */
export class Failure extends Error {
  constructor(status, problem = {}) {
    super(problem.detail ?? problem.title ?? `status ${status}`);
    this.status = status;
    this.problem = problem;
    this.reason = problem.reason ?? (status === 0 ? "UNREACHABLE" : "UNKNOWN");
  }

  /** Nothing is known of what became of it: the same request may be sent again. */
  get isUncertain() { return this.status === 0 || this.status >= 500 || this.status === 408; }
}

/** A moment on both clocks: the steady one stops while some machines sleep, the other may be set. */
export const moment = () => ({ steady: performance.now(), wall: Date.now() });
/** How long ago that was, by the clock that says longer. */
export const since = (then) => Math.max(performance.now() - then.steady, Date.now() - then.wall, 0);

/** Returns a path with one more query parameter, such as `page_size=10`. */
const withParameter = (path, parameter) => `${path}${path.includes("?") ? "&" : "?"}${parameter}`;

let isMeasuredIncluded = false;
/** Makes all further requests include goods that are sold by measure; a page calls it once it can show their quantities. */
export function includeMeasured() { isMeasuredIncluded = true; }

/** Returns the path with the parameter that includes measured goods, if the page has asked for them. */
export const measuredPath = (path) => (isMeasuredIncluded && !/[?&]measured=/.test(path)
  && /^\/v1\/(?!cluster|session|locations(\/|\?|$))/.test(path) ? withParameter(path, "measured=true") : path);

export async function ask(path, options, patience) {
  try {
    return await request(measuredPath(path), options, patience);
  } catch (failure) {
    // During an upgrade a proxy may choose an older node, which refuses the parameter. No measured goods exist then.
    const isOlder = failure.status === 400 && (failure.problem.parameter === "measured" || failure.message === "no parameters are known here");
    if (!isOlder || measuredPath(path) === path) throw failure;
    return request(path, options, patience);
  }
}

async function request(path, options, patience) {
  const asked = moment();
  let response;
  try {
    response = await fetch(path, {
      cache: "no-store", credentials: "same-origin", referrerPolicy: "no-referrer",
      signal: AbortSignal.timeout(patience), ...options,
    });
  } catch {
    throw new Failure(0);
  }
  let data;
  try {
    data = response.status === 304 ? null : await response.json();
  } catch {
    throw new Failure(response.ok ? 0 : response.status);
  }
  // What the reader wants done is worth a second question; what the page looks up by itself isn't.
  if (response.status === 401) signIn({ isWanted: options.method === "POST" });
  if (!response.ok) throw new Failure(response.status, data);
  return { data, stamp: stamp(response.headers, asked), at: asked, date: new Date(response.headers.get("estoque-ledger-time") ?? response.headers.get("date") ?? Date.now()) };
}

/** By node: how far its clock seems to be behind ours at least. Of a fresh answer that is all there is. */
const lags = new Map();

/** How long an answer lay in a cache on its way, in milliseconds: its node's clock seems further behind than it is. */
function kept(headers, staleness, asked) {
  const asOf = headers.get("estoque-as-of-ms");
  if (asOf === null) return 0;
  const received = performance.now();
  const node = headers.get("estoque-node");
  const lag = received - (Number(asOf) + staleness);
  const least = Math.min(lag, lags.get(node) ?? Infinity);
  lags.set(node, least);
  // The way itself is in the age already.
  return Math.max(0, lag - least - (received - asked.steady));
}

/**
 * What a read says of itself. Its age was true when it left the node, after the question was sent; counted from
 * then on it can only be too old, never too young.
 */
function stamp(headers, asked) {
  const text = headers.get("estoque-staleness-ms");
  if (text === null) return null;
  const staleness = /^\d+$/.test(text) ? Number(text) : null;
  return {
    staleness: staleness === null ? null : staleness + kept(headers, staleness, asked),
    node: headers.get("estoque-node"),
    position: Number(headers.get("estoque-position")),
    at: asked,
  };
}

/** The path of a read that must include a position of the log, if there is one; no cache answers it. */
export const including = (position, path) => (position ? withParameter(path, `consistency=session&min_position=${position}`) : path);

export const get = (path, patience = 4000) => ask(path, {}, patience);

const PAGE_SIZE = 500;
const PAGES_MAX = 20;

/** The answers with all pages of a node's list, and their `member`s as `rows`. */
export async function list(path, member, position) {
  const answers = [];
  let token = null;
  do {
    answers.push(await get(including(position, withParameter(path, `page_size=${PAGE_SIZE}${token ? `&page_token=${segment(token)}` : ""}`))));
    token = answers.at(-1).data.nextPageToken;
  } while (token && answers.length < PAGES_MAX);
  return { answers, rows: answers.flatMap(({ data }) => data[member]) };
}

export const post = (path, body, patience = 8000, headers = {}) => ask(path, {
  method: "POST", headers: { "content-type": "application/json", ...headers }, body: JSON.stringify(body),
}, patience);

const pause = (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));

/** Sends a command until its outcome is known, with the same `requestId` each time, so that it is done once at most. */
export async function command(path, body, tries = 4) {
  const sent = { requestId: uuid(), ...body };
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await post(path, sent);
    } catch (failure) {
      if (!failure.isUncertain || attempt === tries) throw failure;
      await pause(200 * 2 ** attempt);
    }
  }
}

/** A random UUID, also where the page came over plain HTTP from another machine. */
export function uuid() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = (bytes[6] & 0x0f) | 0x40;
  bytes[8] = (bytes[8] & 0x3f) | 0x80;
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`;
}

export const segment = encodeURIComponent;

"""##
        ),
        EmbeddedFile(
name: "base.css",
text: ##"""
/* What both pages share: colours, type, and the parts that look alike. */
:root {
  color-scheme: light dark;
  --paper: #faf7f0;
  --surface: #fffdf8;
  --raised: #f3eee2;
  --ink: #1b2430;
  --muted: #56606d;
  --line: #ddd5c4;
  --field: #827b6c;
  --accent: #1d4e9e;
  --accent-ink: #ffffff;
  --accent-soft: #e4ecf8;
  --good: #1a6644;
  --warn: #854800;
  --bad: #a12b2b;
  --warn-soft: #fcefd3;
  --bad-soft: #fbe6e1;
  --shadow: 0 1px 2px rgb(27 36 48 / 6%), 0 6px 20px rgb(27 36 48 / 6%);
  --serif: "Iowan Old Style", "Palatino Linotype", Palatino, "URW Palladio L", "Book Antiqua", Georgia, "DejaVu Serif", serif;
  --sans: system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "DejaVu Sans", sans-serif;
  --mono: ui-monospace, "SF Mono", "Cascadia Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace;
}
@media (prefers-color-scheme: dark) {
  :root {
    --paper: #0e131a;
    --surface: #151c26;
    --raised: #1c2531;
    --ink: #e9ecf0;
    --muted: #a0abb9;
    --line: #2a3543;
    --field: #6d7a8b;
    --accent: #92b8ff;
    --accent-ink: #0b1a33;
    --accent-soft: #1a2a46;
    --good: #79d2a4;
    --warn: #f2b863;
    --bad: #ff9f94;
    --warn-soft: #302511;
    --bad-soft: #351a18;
    --shadow: 0 1px 2px rgb(0 0 0 / 30%), 0 8px 24px rgb(0 0 0 / 25%);
  }
}
*, *::before, *::after { box-sizing: border-box; }
html { -webkit-text-size-adjust: 100%; text-size-adjust: 100%; }
body {
  margin: 0;
  min-height: 100vh;
  min-height: 100dvh;
  display: flex;
  flex-direction: column;
  background: var(--paper);
  color: var(--ink);
  font: 1rem/1.55 var(--sans);
  overflow-wrap: break-word;
}
main { flex: 1; width: 100%; max-width: 76rem; margin: 0 auto; padding: 1.5rem clamp(1rem, 4vw, 2.5rem) 4rem; outline: none; }
h1, h2, h3 { font-family: var(--serif); font-weight: 600; line-height: 1.15; letter-spacing: -.01em; margin: 0; text-wrap: balance; }
p { margin: 0; }
a { color: var(--accent); text-underline-offset: .18em; text-decoration-thickness: .06em; }
img, svg { display: block; }
button, input, select { font: inherit; color: inherit; }
:focus-visible { outline: 3px solid var(--accent); outline-offset: 2px; border-radius: 4px; }
.hidden { position: absolute; width: 1px; height: 1px; margin: -1px; overflow: hidden; clip-path: inset(50%); white-space: nowrap; }
[hidden] { display: none !important; }
.skip { position: absolute; left: 1rem; top: -4rem; z-index: 20; padding: .6rem 1rem; background: var(--accent); color: var(--accent-ink); border-radius: 0 0 8px 8px; }
.skip:focus { top: 0; }
.number { font-variant-numeric: tabular-nums lining-nums; }
.muted { color: var(--muted); }
.bar { background: var(--surface); border-bottom: 1px solid var(--line); }
.bar-inner { max-width: 76rem; margin: 0 auto; padding: .7rem clamp(1rem, 4vw, 2.5rem); display: flex; align-items: center; gap: .75rem 1.25rem; flex-wrap: wrap; }
.brand { display: inline-flex; align-items: center; gap: .6rem; font: 600 1.35rem/1 var(--serif); letter-spacing: -.02em; color: var(--ink); text-decoration: none; min-height: 44px; }
.signout { border: 0; background: none; color: var(--muted); min-height: 44px; padding: 0; font: inherit; font-size: .85rem; cursor: pointer; }
.signin { border: 1px solid var(--line); border-radius: 12px; background: var(--paper); color: var(--ink); width: min(24rem, 100vw - 2rem); padding: 1.5rem; }
.signin h2 { margin-bottom: .5rem; }
.signin input { display: block; width: 100%; min-height: 46px; padding: 0 .75rem; margin: 1rem 0; background: var(--surface); border: 1px solid var(--field); border-radius: 10px; }
.signin-complaint:not(:empty) { margin-bottom: 1rem; color: var(--bad); font-weight: 600; }
.signin-buttons { display: flex; flex-wrap: wrap; gap: .75rem; }
.signin::backdrop { background: rgb(0 0 0 / .4); }
.language { display: inline-flex; border: 1px solid var(--line); border-radius: 999px; padding: 2px; background: var(--paper); }
.language button { border: 0; background: none; color: var(--muted); border-radius: 999px; min-width: 40px; min-height: 36px; padding: 0 .6rem; font-size: .8rem; font-weight: 600; letter-spacing: .04em; cursor: pointer; }
.language button[aria-pressed="true"] { background: var(--ink); color: var(--paper); }
.button { display: inline-flex; align-items: center; justify-content: center; gap: .5rem; min-height: 46px; padding: .55rem 1.25rem; border-radius: 10px; border: 1px solid var(--field); background: var(--surface); color: var(--ink); font-weight: 600; text-decoration: none; cursor: pointer; }
.button:hover { background: var(--raised); }
.button.primary { background: var(--accent); border-color: var(--accent); color: var(--accent-ink); }
.button.primary:hover { filter: brightness(1.08); }
.button.quiet { border-color: transparent; background: none; color: var(--accent); padding-inline: .75rem; }
.button.quiet:hover { background: var(--accent-soft); }
.button[disabled], .button[aria-disabled="true"] { cursor: not-allowed; color: var(--muted); background: var(--raised); border-color: var(--line); filter: none; }
.news { min-height: 26px; margin-block: -4px; padding: 0 .75rem; border: 0; border-radius: 999px; background: var(--accent); color: var(--accent-ink); font-weight: 600; cursor: pointer; }
.standing-inner:has(.news:not([hidden])) { row-gap: .6rem; }
.panel { background: var(--surface); border: 1px solid var(--line); border-radius: 14px; padding: clamp(1rem, 3vw, 1.5rem); }
.foot { border-top: 1px solid var(--line); padding: 1.25rem max(clamp(1rem, 4vw, 2.5rem), calc((100% - 76rem) / 2 + 2.5rem)); display: flex; flex-wrap: wrap; gap: .5rem 2rem; justify-content: space-between; color: var(--muted); font-size: .9rem;}
.foot a { display: inline-block; padding: .6rem 0; margin: -.6rem 0; }
.empty { max-width: 38rem; margin: 8vh auto; text-align: center; color: var(--muted); }
.empty h1, .empty h2 { color: var(--ink); margin-bottom: .75rem; font-size: 1.6rem; }
.empty .button { margin-top: 1.25rem; }
.empty pre { text-align: left; background: var(--raised); color: var(--ink); padding: .9rem 1.1rem; border-radius: 10px; overflow-x: auto; font: .85rem/1.7 var(--mono); margin: 1.25rem 0 0; }
@media (max-width: 400px) {
  .bar-inner { column-gap: .75rem; }
  .signout { margin-left: auto; }
}
@media (prefers-reduced-motion: no-preference) {
  .button, .language button, a { transition: background-color .15s, color .15s, border-color .15s; }
}
@media (forced-colors: active) {
  .language button[aria-pressed="true"] { outline: 2px solid Highlight; }
}

"""##
        ),
        EmbeddedFile(
name: "basket.js",
text: ##"""
// The cart's page: what is held and for how long, and every end that a hold can have.
import { stepper } from "./amounts.js";
import { TTL, cart } from "./cart.js";
import { checkout } from "./checkout.js";
import { announce, h, say } from "./dom.js";
import { showFreshness } from "./freshness.js";
import { lineList, sum, titleOf, toleranceNote } from "./lines.js";
import { OfflineNotice } from "./offline.js";
import { problem } from "./problem.js";
import { Quote } from "./quote.js";
import { clock, t } from "./text.js";

/** Shows the cart in `root`; returns what ends it. */
export function basket(root, navigate) {
  showFreshness(false);
  const heading = h("h1", {}, t("cartTitle"));
  const left = h("strong", { class: "timer-value number" });
  const bar = h("div", { class: "timer-bar" }, h("span"));
  const result = h("div", { class: "result" });
  const content = h("div");
  const goods = h("div");
  const quote = new Quote();
  const form = checkout((work) => run(work)(), quote, drawGoods);
  // The checkout form has its own notice, about the store that is selected there.
  const offline = new OfflineNotice(() => (cart.phase === "held" && form.node.hidden ? cart.lines : []));
  root.replaceChildren(h("div", { class: "narrow" }, heading, offline.node, content, quote.node, form.node, result));
  const { ordered } = cart;
  let shown = "";
  let isGone = false;
  let ticking = null;
  let wasHeld = false;

  const run = (work, done) => async () => {
    if (cart.isBusy) return;
    result.replaceChildren();
    try {
      await work();
      if (done) announce(done());
    } catch (failure) {
      result.replaceChildren(problem(failure, {
        titleOf,
        retry: failure.isUncertain ? run(work, done) : null,
      }));
      result.firstChild.scrollIntoView({ block: "nearest" });
      shown = "";
      draw();
    }
  };
  const button = (kind, key, work) => h("button", { type: "button", class: `button ${kind}`, onclick: work }, t(key));

  function controls({ held: line }) {
    const title = titleOf(line.sku);
    return [
      stepper(line.quantity, line, (quantity) => { if (quantity !== line.quantity) run(() => cart.change(line, quantity))(); }, `${t("quantity")}: ${title}`).node,
      h("button", { type: "button", class: "button quiet", "aria-label": t("removeItem", { title }), onclick: run(() => cart.change(line, 0)) }, t("remove")),
    ];
  }

  /** Shows the lines at the prices of the stores that the order would come from. */
  function drawGoods() {
    const lines = form.orderLines().map((line) => ({ ...line, price: quote.priceOf(line) }));
    goods.replaceChildren(...[lineList(lines, controls), sum(lines), toleranceNote(lines)].filter(Boolean));
  }

  const views = {
    loading: () => h("p", { class: "muted" }, t("cartLoading")),
    unknown: () => h("div", { class: "panel notice" }, h("h2", {}, t("cartUnknown")), h("p", {}, t("cartUnknownHint"))),
    empty: () => h("div", { class: "empty" }, h("h2", {}, t("cartEmpty")), h("p", {}, t("cartEmptyHint")),
      h("a", { class: "button primary", href: "/" }, t("browse"))),
    held: () => [
      h("section", { class: "panel timer", "aria-label": t("timeLeftLabel") },
        h("p", { class: "timer-text" }, t("timeLeft"), " ", left), bar, button("", "extend", run(() => cart.extend(), () => t("extended", { time: clock(cart.left) })))),
      goods,
      h("div", { class: "actions" }, button("quiet", "release", run(() => cart.release(), () => t("released"))), button("primary check-out", "checkOut", form.open)),
    ],
    expired: () => [
      h("section", { class: "panel notice", "data-state": "expired" }, h("h2", { tabindex: "-1" }, t("expiredTitle")), h("p", {}, t("expiredHint")),
        h("div", { class: "actions start" }, button("primary", "again", run(() => cart.again())), button("quiet", "startOver", () => cart.forget()))),
      lineList(cart.lines),
    ],
  };

  const orders = () => cart.orders.length > 0 && h("section", { class: "orders" }, h("h2", {}, t("yourOrders")),
    h("div", { class: "actions start" }, cart.orders.map(({ id, number }) => h("a", { class: "button", href: `/order/${id}` }, number))));

  async function draw() {
    if (cart.ordered !== ordered) return navigate(`/order/${cart.ordered.reservation}`, { replaces: true, focuses: true });
    const state = JSON.stringify([cart.phase, cart.lines, cart.hold?.reservation]);
    content.parentNode.setAttribute("aria-busy", String(cart.isBusy));
    if (state === shown) return;
    shown = state;
    if (cart.phase !== "held") form.node.hidden = true;
    await form.refresh();
    if (isGone || state !== shown) return;
    content.replaceChildren(...[views[cart.phase](), cart.phase !== "loading" && orders()].flat().filter(Boolean));
    if (cart.phase === "expired" && wasHeld) { result.replaceChildren(); announce(t("expiredAnnounce")); }
    if (cart.phase !== "held" && wasHeld) content.querySelector("h2[tabindex]")?.focus();
    wasHeld = cart.phase === "held";
    offline.refresh();
    tick();
  }

  let wasLow = false;
  function tick() {
    clearTimeout(ticking);
    if (isGone || cart.phase !== "held") return;
    say(left, clock(cart.left));
    bar.firstChild.style.inlineSize = `${Math.min(100, Math.max(0, (100 * cart.left) / TTL))}%`;
    const isLow = cart.left < 60_000;
    if (isLow && !wasLow) announce(t("timeLow"));
    wasLow = isLow;
    bar.parentNode?.classList.toggle("low", isLow);
    ticking = setTimeout(tick, 250);
  }

  cart.addEventListener("change", draw);
  draw();
  return { title: t("cartTitle"), heading, end() { isGone = true; clearTimeout(ticking); offline.end(); form.end(); cart.removeEventListener("change", draw); } };
}

"""##
        ),
        EmbeddedFile(
name: "brand.css",
text: ##"""
/* A node with --storefront serves the shop's own colours in place of this file. */

"""##
        ),
        EmbeddedFile(
name: "brand.js",
text: ##"""
// A node with --storefront serves the shop's own settings in place of this file.
export const brand = {};

"""##
        ),
        EmbeddedFile(
name: "cart.js",
text: ##"""
// One hold on everything in the cart: taken, changed, extended, confirmed or given back in one step each.
//
// The browser keeps identities only. The secret is random and makes the cart the reader's: there are no accounts.
import { Failure, command, get, moment, segment, since, uuid } from "./api.js";
import { isMeasured } from "./measure.js";

const KEY = "estoque.cart";
/** How long a hold lasts, and is extended by. */
export const TTL = 10 * 60 * 1000;
const ORDERS_KEPT = 20;
const RETRY = 2000;

function secret() {
  const bytes = crypto.getRandomValues(new Uint8Array(24));
  return btoa(String.fromCharCode(...bytes)).replaceAll("+", "-").replaceAll("/", "_");
}

class Cart extends EventTarget {
  /** `secret`, the ids of the hold that stands and of the one that may have been taken, and those of orders. */
  #kept = { secret: secret(), hold: null, pending: null, orders: [] };
  #timer = null;
  /** Grows with whatever tells of the cart: an answer to a question from before is of no use. */
  #turn = 0;
  /** How many units the cart was to have after the last addition. */
  #aim = null;

  /** The reservation as the ledger last told, or null. */
  hold = null;
  /** The hold that last became an order while this page was open. */
  ordered = null;
  /** empty, loading, held, expired, or unknown while nobody can say. */
  phase = "loading";
  isBusy = false;
  #endsIn = 0;
  #toldAt = null;

  constructor() {
    super();
    this.#restore();
    addEventListener("storage", (event) => {
      if (event.key !== KEY) return;
      this.#restore();
      // Another tab is taking a hold, and will tell how it went unless it is closed.
      if (this.#kept.pending) this.#loadAfter(RETRY);
      else this.load();
    });
    addEventListener("online", () => this.load());
  }

  #restore() {
    try {
      const kept = JSON.parse(localStorage.getItem(KEY));
      if (kept?.secret) this.#kept = { secret: kept.secret, hold: kept.hold ?? null, pending: kept.pending ?? null, orders: kept.orders ?? [] };
    } catch { /* a cart of its own, as long as the page lasts */ }
  }

  #keep(change) {
    Object.assign(this.#kept, change);
    try { localStorage.setItem(KEY, JSON.stringify(this.#kept)); } catch { /* as above */ }
  }

  /** Milliseconds until the hold ends. */
  get left() { return this.#toldAt ? this.#endsIn - since(this.#toldAt) : 0; }

  /** Open lines: what is really held, by SKU and place. */
  get lines() {
    return (this.hold?.lines ?? [])
      .map((line) => ({ ...line, quantity: this.phase === "held" ? line.requested - line.fulfilled - line.released : line.requested }))
      .filter((line) => line.quantity > 0);
  }

  get #isKnown() { return !["loading", "unknown"].includes(this.phase); }

  get orders() { return this.#kept.orders; }

  #sum(quantityOf) { return this.phase === "held" ? this.lines.reduce((sum, line) => sum + quantityOf(line), 0) : 0; }

  /** The number of items; a line that is sold by measure is one item, whatever it weighs. */
  get count() { return this.#sum((line) => (isMeasured(line) ? 1 : line.quantity)); }

  #loadAfter(milliseconds) {
    this.#turn += 1;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.load(), milliseconds);
  }

  #become(phase) {
    this.phase = phase;
    this.#turn += 1;
    clearTimeout(this.#timer);
    if (phase === "held") this.#loadAfter(Math.max(this.left + 400, 400));
    if (phase === "unknown") this.#loadAfter(RETRY);
    this.dispatchEvent(new Event("change"));
  }

  #take(hold, now, at) {
    this.hold = hold;
    this.#endsIn = hold.expireTime ? Date.parse(hold.expireTime) - now : 0;
    this.#toldAt = at;
    if (hold.order) {
      this.ordered = hold;
      const others = this.orders.filter(({ id }) => id !== hold.reservation);
      this.#keep({ orders: [{ id: hold.reservation, number: hold.order }, ...others].slice(0, ORDERS_KEPT) });
    }
    const phases = { HELD: "held", EXPIRED: "expired" };
    this.#become(phases[hold.state] ?? "empty");
    if (this.phase === "empty") this.forget();
  }

  /** Asks what has become of the hold; gives the failure if nobody can say. */
  async load() {
    const turn = ++this.#turn;
    for (const id of [this.#kept.pending, this.#kept.hold]) {
      if (!id) continue;
      try {
        // A node that is behind would say that there is none, and the cart would be forgotten.
        const { data, date, at } = await get(`/v1/reservations/${segment(id)}?consistency=linearizable`);
        if (turn !== this.#turn) return;
        this.#keep({ hold: id, pending: null });
        // The header may have whole seconds: the later end of this one, so that no time is promised that isn't there.
        this.#take(data, date.getTime() + 999, at);
        return;
      } catch (failure) {
        if (turn !== this.#turn) return;
        if (failure.status === 404) continue;
        this.#become("unknown");
        // Whoever signs in begins the page anew.
        if (failure.status === 401) clearTimeout(this.#timer);
        return failure;
      }
    }
    this.forget();
  }

  /** Like `load`, but fails if nobody can say. */
  async #find() {
    const failure = await this.load();
    if (!this.#isKnown) throw failure ?? new Failure(0);
  }

  /** An empty cart. */
  forget() {
    this.#keep({ hold: null, pending: null });
    this.hold = null;
    this.#become("empty");
  }

  async #do(work) {
    this.isBusy = true;
    this.dispatchEvent(new Event("change"));
    try {
      await work();
    } catch (failure) {
      if (!(failure instanceof Failure)) throw failure;
      if (["RESERVATION_EXPIRED", "RESERVATION_CLOSED", "RESERVATION_NOT_FOUND"].includes(failure.reason)) await this.load();
      throw failure;
    } finally {
      this.isBusy = false;
      this.dispatchEvent(new Event("change"));
    }
  }

  async #send(path, body) {
    // The answer to a later attempt may be that of the first.
    const at = moment();
    const { data } = await command(path, { cart: this.#kept.secret, ...body });
    this.#take(data.hold, Date.parse(data.time), at);
  }

  async #hold(lines) {
    // One id until a hold is known to have it: where an answer was lost, the ledger takes no second hold beside the first.
    const reservation = this.#kept.pending ?? uuid();
    // Kept before it is sent, so that a page that is closed meanwhile finds it again.
    this.#keep({ pending: reservation });
    try {
      await this.#send("/v1/holds", {
        reservation, lines, ttlMs: TTL, ...(this.phase === "held" ? { replaces: this.#kept.hold } : {}),
      });
      this.#keep({ hold: reservation, pending: null });
    } catch (failure) {
      if (failure.reason !== "RESERVATION_EXISTS") throw failure;
      await this.#find();
      await this.#hold(lines);
    }
  }

  /** Holds exactly these lines, in place of what is held; all or none. */
  #replace(lines) { return this.#do(() => this.#hold(lines)); }

  #wanted() { return this.lines.map(({ sku, location, quantity }) => ({ sku, location, quantity })); }

  /** Adds units of an item; without a place, the ledger chooses. What `isRepeated` may have been found done since. */
  async add(sku, quantity, location, isRepeated) {
    if (!isRepeated) this.#aim = null;
    // A new hold would take the place of one that nobody has seen.
    if (!this.#isKnown) await this.#find();
    const held = this.#sum((line) => line.quantity);
    if (held === this.#aim) return;
    this.#aim = held + quantity;
    const lines = this.phase === "held" ? this.#wanted() : [];
    const same = lines.find((line) => line.sku === sku && line.location === location);
    if (same) same.quantity += quantity;
    else lines.push(location ? { sku, quantity, location } : { sku, quantity });
    return this.#replace(lines);
  }

  /** Changes how many units a line has; none takes it out. */
  change(line, quantity) {
    const lines = this.#wanted()
      .map((other) => (other.sku === line.sku && other.location === line.location ? { ...other, quantity } : other))
      .filter((other) => other.quantity > 0);
    return lines.length ? this.#replace(lines) : this.release();
  }

  /** Holds everything at one place. */
  async moveTo(location) {
    if (this.lines.some((line) => line.location !== location)) await this.#replace(this.#wanted().map((line) => ({ ...line, location })));
  }

  /** Takes the lines of a hold that has ended again. */
  again() { return this.#replace(this.#wanted()); }

  extend() { return this.#do(() => this.#send(`/v1/holds/${this.#kept.hold}:extend`, { ttlMs: TTL })); }
  release() { return this.#do(() => this.#send(`/v1/holds/${this.#kept.hold}:release`, {})); }

  /** Places the order; the ledger refuses it if its prices are not the expected ones. */
  confirm(recipient, expectedPrices) {
    const path = `/v1/holds/${this.#kept.hold}:confirm`;
    return this.#do(() => this.#send(path, { recipient, expectedPrices }).catch((failure) => {
      // During an upgrade the cluster can't compare prices yet, and the page's own check has to do.
      const isUnsupported = failure.problem?.parameter === "expectedPrices" || failure.problem?.violations?.[0].field === "command";
      if (!isUnsupported) throw failure;
      return this.#send(path, { recipient });
    }));
  }
}

export const cart = new Cart();

"""##
        ),
        EmbeddedFile(
name: "catalogue.js",
text: ##"""
// The shelves: a search, and a card for each product.
import { unitPrice } from "./amounts.js";
import { get, segment } from "./api.js";
import { announce, glow, h, say } from "./dom.js";
import { signIn } from "./signin.js";
import { availability, canWatch, gathered, needsLocations, shelf, watch, withReservable } from "./stock.js";
import { certify, showFreshness } from "./freshness.js";
import { filters, itemsPath } from "./filters.js";
import { hasPicture, picture } from "./picture.js";
import { locationsOf } from "./places.js";
import { t } from "./text.js";
import { isOnOffer, productTitle } from "./variants.js";

const PAGE = 24;
const PAGE_MAX = 500;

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
      const hasChanged = last !== undefined && last !== JSON.stringify([kind, values]);
      last = JSON.stringify([kind, values]);
      if (hasChanged && isLive) glow(node);
      return hasChanged;
    },
  };
}

/** Returns the words and the kind for the stock of a product's variants, given the availability of each. */
function variantsShelf(entries) {
  if (entries.includes(undefined)) return shelf(undefined);
  const count = entries.filter(isOnOffer).length;
  return count ? { kind: "in", key: "variantsInStock", values: { count, all: entries.length } } : { kind: "out", key: "outOfStock", values: {} };
}

/** Returns the lowest price among items or availabilities, with "From" if another is higher. */
function lowestPrice(entries) {
  const priced = entries.filter(({ price }) => price).sort((one, other) => one.price.amount - other.price.amount);
  const [low, high] = [priced[0], priced.at(-1)].map((entry) => unitPrice(entry?.price, entry));
  return low === high ? low || t("noPrice") : t("priceFrom", { price: low });
}

/** Returns the card of an item, or of a whole product if it has several variants. */
function card(item, all, wish) {
  const isProduct = all.length > 1;
  const variants = isProduct ? [item, ...all.filter(({ sku }) => sku !== item.sku)] : [item];
  const filtersOf = ({ options = [] }) => options.map(({ name, value }) => `${name}:${value}`).filter((one) => wish.attributes.includes(one));
  // A search may be for one variant, by its barcode for example, so its result keeps its link.
  const fitting = wish.text ? [item] : variants.filter((one) => filtersOf(one).length >= filtersOf(item).length);
  const titleOf = (one) => (isProduct ? productTitle(one) : one.title || one.sku);
  const entries = new Map();
  const stock = stockLine("stock", isProduct ? variantsShelf : shelf);
  const price = h("p", { class: "price number" }, lowestPrice(variants));
  const title = h("h2", { class: "card-title" }, titleOf(item));
  const link = h("a", { href: `/item/${segment(item.sku)}`, class: "card-link", "data-key": `item ${item.sku}` }, picture(item), title, price, stock.node);
  return {
    node: h("li", { class: "card" }, link),
    skus: variants.map(({ sku }) => sku),
    get news() { return t("changedTo", { title: title.textContent, stock: stock.node.textContent }); },
    rename(edited) { if (edited.sku === item.sku) say(title, titleOf(edited)); },
    show(entry, isLive) {
      entries.set(entry.sku, entry);
      if (entry.price) say(price, lowestPrice(variants.map((one) => entries.get(one.sku) ?? one)));
      if (!isProduct) return stock.show(entry, isLive);
      // The link leads to a variant that fits the filters and can be ordered, if there is one.
      const offered = fitting.find(({ sku }) => isOnOffer(entries.get(sku))) ?? item;
      link.setAttribute("href", `/item/${segment(offered.sku)}`);
      return stock.show(variants.map(({ sku }) => entries.get(sku)), isLive);
    },
  };
}

/** Shows the shelves that are wished for in `root`, as they were left; returns what ends it. */
export function catalogue(root, wish, navigate) {
  const { text } = wish;
  const left = history.state ?? {};
  /** The card of each SKU; the variants of a product share one. */
  const cards = new Map();
  let stop = () => {};
  let retry = null;
  let token = null;
  let isGrouped = true;
  let isGone = false;
  /** Of the last event: an answer from before it would bring back what was sold. */
  let position = 0;

  const heading = h("h1", { class: "shelf-title" }, text ? t("catalogueFor", { query: text }) : t("catalogue"));
  const count = h("p", { class: "shelf-count muted" });
  const grid = h("ul", { class: "shelf", "aria-busy": "true" });
  const more = h("button", { type: "button", class: "button", hidden: true, onclick: () => load() }, t("more"));
  const below = h("div", { class: "shelf-more" }, more);
  const head = h("div", { class: "shelf-head" }, heading, count);
  // Shelves that are there stay until the next have come: nothing blinks while one types or chooses.
  const before = root.querySelector(".shelf-head");
  if (before) before.replaceWith(head);
  else root.replaceChildren(head, h("p", { class: "muted" }, t("loading")));
  root.querySelector(".shelf")?.setAttribute("aria-busy", "true");
  const controls = filters(wish, (path, key) => navigate(path, { replaces: true, state: { key } }));

  const path = (size = PAGE) => `${itemsPath(wish)}${isGrouped ? "&group=product" : ""}&page_size=${size}${token ? `&page_token=${segment(token)}` : ""}`;

  let news = null;
  /** One sentence for a rush: a screen reader must not read a whole sale out. */
  function tell(card) {
    if (news === null) setTimeout(() => { if (!isGone) announce(news); news = null; }, 1500);
    news = card.news;
  }

  function draw(entry, isLive) {
    const card = cards.get(entry.sku);
    if (card?.show(entry, isLive) && isLive) tell(card);
  }

  /** By SKU, the latest totals that include an offline store. Only the list of shops says how much of each can be reserved. */
  const unresolved = new Map();
  const resolve = gathered(() => Promise.all([...unresolved].map(async ([sku, total]) => {
    const found = await locationsOf(sku, position).catch(() => null);
    if (isGone || unresolved.get(sku) !== total) return;
    if (!found) return void setTimeout(resolve, 2000);
    unresolved.delete(sku);
    draw(withReservable(total.entry, found.locations), total.isLive);
  })));

  function show(entry, isLive) {
    unresolved.delete(entry.sku);
    if (!needsLocations(entry)) return draw(entry, isLive);
    unresolved.set(entry.sku, { entry, isLive });
    resolve();
  }

  function told(kind, data) {
    position = data.position;
    if (kind === "item") cards.get(data.sku)?.rename(data);
    if (kind === "availability") show(data, true);
  }

  async function refresh(skus, isLive = true) {
    const { found, stamp } = await availability(skus);
    if (isLive && stamp?.position < position) return;
    certify(stamp);
    for (const entry of found.values()) show(entry, isLive);
  }
  const ask = gathered(() => refresh([...cards.keys()]));

  async function load() {
    more.disabled = true;
    clearTimeout(retry);
    try {
      const isFirst = cards.size === 0;
      const { data } = await get(path(isFirst ? Math.min(Math.max(left.count ?? 0, PAGE), PAGE_MAX) : PAGE));
      const above = await controls;
      if (isGone) return;
      token = data.nextPageToken;
      const variants = new Map(Object.entries(data.variants ?? {}));
      const added = data.items.filter((item) => !cards.has(item.sku)).map((item) => card(item, variants.get(item.product) ?? [], wish));
      for (const one of added) for (const sku of one.skus) cards.set(sku, one);
      grid.append(...added.map(({ node }) => node));
      if (isFirst) {
        grid.classList.toggle("compact", 2 * data.items.filter(hasPicture).length < data.items.length);
        while (head.nextSibling) head.nextSibling.remove();
        head.after(above, grid, below);
      }
      grid.setAttribute("aria-busy", "false");
      more.hidden = !token || !canWatch([...[...new Set(cards.values())].map(({ skus }) => skus[0]), ...Array(PAGE).fill("x".repeat(64))]);
      more.disabled = false;
      say(count, t(token ? "resultsMore" : "results", { count: grid.childElementCount }));
      if (isFirst) goOn();
      else added[0]?.node.firstChild.focus({ preventScroll: true });
      if (cards.size === 0) return nothing();
      showFreshness(true);
      await refresh(added.flatMap(({ skus }) => skus), false).catch(() => {});
      if (text || wish.attributes.length) announce(count.textContent);
      stop();
      if (!isGone) stop = watch([...cards.keys()], { told, ask });
    } catch (failure) {
      if (isGone) return;
      // During an upgrade a proxy may choose an older node, which knows no variants.
      if (failure.problem?.parameter !== "group" || !isGrouped) return failed(failure);
      isGrouped = false;
      await load();
    }
  }

  function goOn() {
    const chip = root.querySelector(".chip[aria-current]");
    chip?.parentNode.scrollTo(chip.offsetLeft - chip.offsetWidth, 0);
    if (left.key) root.querySelector(`[data-key="${CSS.escape(left.key)}"]`)?.focus({ preventScroll: true });
    if (left.scroll !== undefined) scrollTo(0, left.scroll);
  }

  function nothing() {
    showFreshness(false);
    count.textContent = "";
    if (wish.attributes.length) {
      grid.replaceWith(h("div", { class: "empty" }, h("h2", {}, t("nothingFits")), h("a", { class: "button", href: "/" }, t("back"))));
      return announce(t("nothingFits"));
    }
    root.replaceChildren(text
      ? h("div", { class: "empty" }, h("h1", {}, t("nothingFound")), h("p", {}, t("nothingFoundHint")),
        h("button", { type: "button", class: "button", onclick: () => navigate("/") }, t("clearSearch")))
      : h("div", { class: "empty" }, h("h1", {}, t("noItems")), h("p", {}, t("noItemsHint")),
        h("pre", { tabindex: "0" }, "estoque import locations locations.csv\nestoque import items items.csv\nestoque import stock stock.csv")));
    announce(t(text ? "nothingFound" : "noItems"));
    if (!text) retry = setTimeout(again, 3000);
  }

  function again() {
    if (isGone) return;
    get(path()).then(({ data }) => {
      if (data.items.length) navigate(location.pathname + location.search, { replaces: true });
      else retry = setTimeout(again, 3000);
    }, () => { retry = setTimeout(again, 3000); });
  }

  function failed({ status }) {
    more.disabled = false;
    if (cards.size) return;
    grid.setAttribute("aria-busy", "false");
    // Whoever signs in begins the page anew.
    if (status === 401) {
      showFreshness(false);
      root.replaceChildren(h("div", { class: "empty" }, h("h1", {}, t("signIn")), h("p", {}, t("signInHint")),
        h("button", { type: "button", class: "button", onclick: () => signIn({ isWanted: true }) }, t("signIn"))));
      return;
    }
    root.replaceChildren(h("div", { class: "empty" }, h("h1", {}, t("failed")), h("p", {}, t("failedHint")),
      h("button", { type: "button", class: "button", onclick: () => navigate(location.pathname + location.search, { replaces: true }) }, t("tryAgain"))));
    retry = setTimeout(again, 2000);
  }

  load();
  const place = () => cards.size > 0 && { count: grid.childElementCount, scroll: scrollY };
  return { title: text || null, heading, place, end() { isGone = true; clearTimeout(retry); stop(); } };
}

"""##
        ),
        EmbeddedFile(
name: "chart.js",
text: ##"""
// Lines over time in SVG, with axes; the pointer and the arrow keys read values off them.
import { h, s, say } from "./dom.js";
import { t, time, timeOfDay } from "./text.js";

const WIDTH = 480;
const HEIGHT = 96;
/** Points further apart than this aren't joined: no line is drawn through what wasn't seen. */
const GAP = 3000;

/** The next round number above: 1, 2 or 5 times a power of ten. */
function ceiling(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 5, 10].map((step) => step * power).find((step) => step >= value) ?? value;
}

function path(points, key, x, y) {
  return points.map((point, index) => {
    if (point[key] === null) return "";
    const before = points[index - 1];
    const place = `${x(point.time).toFixed(1)} ${y(point[key]).toFixed(1)}`;
    // A line of no length is a dot.
    return before && before[key] !== null && point.time - before.time < GAP ? `L${place}` : `M${place}L${place}`;
  }).join("");
}

/** A chart of the points' `keys`, named by the words `name` and `nameHint`; `least` is the smallest scale. */
export function chart({ name, keys, format, least }) {
  const stroke = (className, d) => s("path", { class: className, d, "vector-effect": "non-scaling-stroke" });
  const lines = keys.map((_, index) => stroke(index ? "chart-line second" : "chart-line"));
  const cursor = stroke("chart-cursor");
  const picture = s("svg", {
    class: "chart-picture", viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", role: "img", tabindex: 0,
    onpointermove: follow, onpointerdown: follow, onpointerleave: () => pick(null), onblur: () => pick(null), onkeydown: step,
  }, stroke("chart-grid", `M0 .5H${WIDTH}M0 ${HEIGHT / 2}H${WIDTH}M0 ${HEIGHT - 0.5}H${WIDTH}`), lines, cursor);
  const axis = (className) => h("div", { class: `${className} muted number`, "aria-hidden": "true" }, [0, 1, 2].map(() => h("span")));
  const [values, times] = [axis("chart-values"), axis("chart-times")];
  const now = h("p", { class: "chart-now number", id: `now-${name}` });
  const picked = h("p", { class: "chart-picked number", role: "status" });
  const node = h("figure", { class: "panel chart" },
    h("figcaption", {}, h("h3", { class: "chart-name", "data-text": name }), now),
    h("p", { class: "muted small chart-hint", "data-text": `${name}Hint` }),
    h("div", { class: "chart-box" }, picked, values, picture, times));
  let shown = { points: [], from: 0, span: 1 };
  let chosen = null;

  const x = (when) => (WIDTH * (when - shown.from)) / shown.span;
  const text = (point) => (point && point[keys[0]] !== null ? keys.map((key) => format(point[key])).join(" · ") : "–");

  function pick(point) {
    chosen = point && point.time >= shown.from ? point : null;
    cursor.setAttribute("d", chosen ? `M${x(chosen.time)} 0V${HEIGHT}` : "");
    say(picked, chosen ? `${timeOfDay(chosen.time)}: ${text(chosen)}` : "");
  }

  /** Of the points under the pointer the highest, since an hour has ten of them to a pixel and one aims at peaks. */
  function follow(event) {
    const box = picture.getBoundingClientRect();
    const away = (point) => Math.max(2, Math.abs(box.left + (x(point.time) * box.width) / WIDTH - event.clientX));
    pick(shown.points.toSorted((a, b) => away(a) - away(b) || b[keys.at(-1)] - a[keys.at(-1)])[0]);
  }

  function step(event) {
    const by = { ArrowLeft: -1, ArrowRight: 1, PageUp: -60, PageDown: 60 }[event.key];
    if (!by) return;
    event.preventDefault();
    const { points } = shown;
    pick(points[Math.max(0, Math.min(points.length - 1, (chosen ? points.indexOf(chosen) : points.length) + by))]);
  }

  /** Draws the `span` of milliseconds up to now. */
  function draw(all, span) {
    const from = Date.now() - span;
    const points = all.filter((point) => point.time >= from);
    shown = { points, from, span };
    const most = Math.max(0, ...points.flatMap((point) => keys.map((key) => point[key])));
    const top = ceiling(Math.max(least, most));
    const y = (value) => HEIGHT - 1 - (value / top) * (HEIGHT - 2);
    keys.forEach((key, index) => lines[index].setAttribute("d", path(points, key, x, y)));
    [0, 0.5, 1].forEach((part, index) => {
      say(values.children[index], format(top * (1 - part)));
      say(times.children[index], time(from + span * part));
    });
    say(now, text(points.findLast((point) => from + span - point.time < GAP)));
    picture.setAttribute("aria-label", t("chartNow", { name: t(name), value: now.textContent, most: format(most), minutes: span / 60_000 }));
    pick(chosen);
  }

  return { node, draw };
}

"""##
        ),
        EmbeddedFile(
name: "checkout.js",
text: ##"""
// Who gets the order, and how: picked up at a shop that has all of it, or delivered.
import { cart } from "./cart.js";
import { h, say } from "./dom.js";
import { learn, placesOf, storeCard, sum } from "./lines.js";
import { Nearby } from "./nearby.js";
import { OfflineNotice } from "./offline.js";
import { noteRecipient } from "./order.js";
import { locationsOf, nameOf } from "./places.js";
import { settings } from "./settings.js";
import { reservable } from "./stock.js";
import { t } from "./text.js";

/** Stores that have everything, with what the cart holds there already. */
async function storesFor(lines) {
  const lists = await Promise.all([...new Set(lines.map((line) => line.sku))].map(async (sku) => {
    const missing = (place) => lines.filter((line) => line.sku === sku && line.location !== place.location).reduce((sum, line) => sum + line.quantity, 0);
    return (await locationsOf(sku)).locations.filter((place) => place.kind === "STORE" && reservable(place) >= missing(place));
  }));
  return lists.reduce((all, list) => all.filter((place) => list.some((one) => one.location === place.location)));
}

const isContact = (text) => /^\S+@\S+\.\S+$/.test(text) || (/^[\d\s()+./-]+$/.test(text) && text.replace(/\D/g, "").length >= 6);

/**
 * The form, hidden at first. `run(work)` does what it asks for and shows what went wrong.
 *
 * The form keeps `quote` at the prices of its `orderLines()`, and calls `onPrices` after each change.
 */
export function checkout(run, quote, onPrices) {
  const input = (id, autocomplete, maxlength) => h("input", { id, autocomplete, maxlength, required: true, pattern: ".*\\S.*" });
  const field = (key, control, ...below) => h("div", { class: "field" }, h("label", { for: control.id }, t(key)), control, below);
  const name = input("name", "name", 80);
  const contact = input("contact", "email", 120);
  const address = input("address", "street-address", 200);
  const store = h("select", { id: "store" });
  const submit = h("button", { type: "submit", class: "button primary" }, t("placeOrder"));
  let stores = [];
  const nearby = new Nearby(drawStores);
  const cards = h("div", { class: "store-cards" });
  const due = h("div", { role: "status" });
  /** The cart's lines, at the places that the order would come from; `held` is the line as the cart has it. */
  const orderLines = () => cart.lines.map((held) => ({ ...held, held, location: (!node.hidden && !store.disabled && store.value) || held.location }));
  const drawButton = () => say(submit, t(offline.locations.length ? "placeOrderAnyway" : quote.hasChanges ? "placeOrderAtNewPrice" : "placeOrder"));
  const offline = new OfflineNotice(() => (node.hidden ? [] : orderLines()), drawButton);
  const text = (control) => control.value.replace(/\s+/g, " ").trim();
  contact.addEventListener("input", () => contact.setCustomValidity(isContact(text(contact)) ? "" : t("contactWrong")));

  function use(chosen) {
    for (const control of [store, address]) control.disabled = control.parentNode.hidden = control !== chosen;
  }
  const way = (key, control) => h("label", { class: "place" },
    h("input", { type: "radio", name: "way", checked: control === store, onchange: () => use(control) }), t(key));

  async function order() {
    const recipient = { name: text(name), contact: text(contact), address: address.disabled ? "" : text(address) };
    const acknowledged = offline.locations;
    const agreed = quote.prices;
    if (!store.disabled && store.value) await cart.moveTo(store.value);
    // The customer must have seen the warning before a pick-up at an offline store is confirmed.
    if (!store.disabled && !(await offline.verify(acknowledged))) return offline.node.scrollIntoView({ block: "nearest" });
    if (!(await hasPrices(agreed))) return;
    noteRecipient(cart.hold.reservation, recipient);
    try {
      await cart.confirm(recipient, quote.prices);
    } catch (failure) {
      if (failure.reason !== "PRICE_CHANGED" || await hasPrices(agreed)) throw failure;
    }
  }

  /** Returns whether the cart still has the agreed prices. If not, the new ones are shown and wait for another click. */
  async function hasPrices(agreed) {
    if (await quote.verify(cart.lines, agreed)) return true;
    drawPrices();
    submit.scrollIntoView({ block: "nearest" });
    return false;
  }

  let isOrdering = false;
  async function onsubmit(event) {
    event.preventDefault();
    if (isOrdering) return;
    isOrdering = true;
    try { await run(order); } finally { isOrdering = false; }
  }
  // A double click or a key that is held down must not accept a notice that its first press has brought up.
  submit.addEventListener("click", (event) => { if (event.detail > 1) event.preventDefault(); });
  const onkeydown = (event) => { if (event.key === "Enter" && event.repeat) event.preventDefault(); };

  const node = h("form", { class: "panel checkout", hidden: true, onsubmit, onkeydown },
    h("h2", {}, t("yourDetails")), field("yourName", name), field("yourContact", contact),
    settings.delivery && h("div", { class: "ways", role: "radiogroup", "aria-label": t("handover") }, way("pickUp", store), way("deliver", address)),
    field("pickUpAt", store, nearby.node, cards), field("deliverTo", address),
    h("p", { class: "muted small" }, t("checkoutNote")), offline.node, due, submit);
  use(store);
  node.addEventListener("change", ({ target }) => {
    if (target !== store && target.name !== "way") return;
    offline.refresh();
    reprice();
  });

  function drawStores() {
    const chosen = store.value || cart.lines[0]?.location;
    store.replaceChildren(...nearby.arrange(stores).map((place) => h("option", { value: place.location, selected: place.location === chosen },
      [nearby.distanceOf(place.location), nameOf(place)].filter(Boolean).join(" · "))));
  }

  function drawPrices() {
    const lines = orderLines();
    const locations = [...new Set(lines.map((line) => line.location))];
    cards.replaceChildren(...locations.map(storeCard).filter(Boolean));
    due.replaceChildren(sum(lines.map((line) => ({ ...line, price: quote.priceOf(line) })), t("orderTotal"), "order-total") ?? "");
    // The notice belongs next to the button that accepts the new prices.
    if (!node.hidden && quote.node.parentNode !== node) due.before(quote.node);
    drawButton();
    onPrices();
  }

  /** Shows the prices of the selected store. If they can't be loaded, placing the order tries again. */
  async function reprice() {
    const lines = orderLines();
    await learn(lines);
    await quote.load(cart.phase === "held" ? orderLines() : []).catch(() => {});
    drawPrices();
  }

  /** Offers the stores that fit the cart as it is now; without any, its parts wait where they are. */
  async function loadStores() {
    const { lines } = cart;
    const [found] = await Promise.all([storesFor(lines).catch(() => []), learn(lines)]);
    stores = found.length ? found : [{ location: "", name: placesOf(lines) }];
    drawStores();
  }

  async function refresh() {
    if (!node.hidden) await loadStores();
    await reprice();
  }

  async function open() {
    await loadStores();
    node.hidden = false;
    name.focus({ preventScroll: true });
    node.scrollIntoView();
    offline.refresh();
    nearby.load();
    await reprice();
  }

  return { node, orderLines, refresh, open, end: () => offline.end() };
}

"""##
        ),
        EmbeddedFile(
name: "docs.css",
text: ##"""
/* The description of the API: a list at the side, a panel for each resource. */
.brand::before { content: ""; width: 26px; height: 26px; background: url("/assets/icon.svg") center / contain; }
.elsewhere { margin-left: auto; padding: .6rem 0; }
.manual { display: grid; grid-template-columns: minmax(0, 1fr); gap: 0 2.5rem; width: 100%; max-width: 76rem; margin: 0 auto; padding: 0 clamp(1rem, 4vw, 2.5rem); }
main { padding-inline: 0; overflow-wrap: anywhere; }
main p, dl, details { margin: .6rem 0 0; }
h2 { margin-top: 2.5rem; }
h3 { font: 600 1rem/1.4 var(--mono); letter-spacing: 0; }
article { margin-top: 1rem; font-size: .9375rem; scroll-margin-top: 1rem; }
article:target { border-color: var(--accent); }
code, pre, .try input, textarea { font: .85rem/1.5 var(--mono); }
small { color: var(--muted); }
dt { margin-top: .4rem; }
dt code { font-weight: 600; }
dd { margin-left: 1rem; }
dd a { display: inline-block; min-width: 24px; line-height: 24px; }
summary { cursor: pointer; color: var(--accent); font-weight: 600; padding: .2rem 0; }
nav { display: flex; flex-direction: column; max-height: 15rem; padding-top: 1.5rem; border-bottom: 1px solid var(--line); }
.contents { overflow-y: auto; padding: 0 5px 1rem; }
.contents p { margin-top: .9rem; font-weight: 600; }
.contents ul { list-style: none; margin: 0; padding: 0; }
.contents a { display: flex; gap: .4rem; padding: .25rem 0; font: .78rem/1.4 var(--mono); color: inherit; text-decoration: none; overflow-wrap: anywhere; }
.contents a:hover { background: var(--accent-soft); }
.method { flex: 0 0 4.2ch; color: var(--good); font-weight: 600; }
.method.post { color: var(--warn); }
.find, .try label { display: block; font-size: .85rem; color: var(--muted); }
.manual input, textarea { display: block; width: 100%; min-height: 40px; padding: .4rem .6rem; color: var(--ink); background: var(--surface); border: 1px solid var(--field); border-radius: 10px; }
.try form > * { margin: .6rem 0 0; }
pre { max-height: 24rem; overflow: auto; padding: .7rem .9rem; background: var(--raised); border-radius: 10px; white-space: pre-wrap; }
pre:empty, section:not(:has(article:not([hidden]))), .contents div:not(:has(li:not([hidden]))) { display: none; }
@media (min-width: 56rem) {
  .manual { grid-template-columns: 19rem minmax(0, 1fr); }
  nav { position: sticky; top: 0; max-height: 100vh; border: 0; }
  article > dl { display: grid; grid-template-columns: 12rem minmax(0, 1fr); align-items: baseline; }
}
@media (scripting: none) { .find, .language { display: none; } }

"""##
        ),
        EmbeddedFile(
name: "docs.js",
text: ##"""
// The description of the API, which the node writes in English: translated, searched, and with examples to try.
import { tryOut } from "./docstry.js";
import { portuguese } from "./docswords.js";
import { h, say } from "./dom.js";
import { currentLanguage, onLanguage, startLanguage, t } from "./text.js";

const find = document.getElementById("find");
const articles = [...document.querySelectorAll("article")];
/** As the description has them: code stands between backquotes. */
export const originals = new Map([...document.querySelectorAll("[data-words]")].map((node) => [node,
  [...node.childNodes].map((part) => (part.tagName ? `\`${part.textContent}\`` : part.textContent)).join("")]));

function translate() {
  for (const [node, english] of originals) {
    const text = currentLanguage() === "en" ? english : node.dataset.words || portuguese[english] || english;
    node.replaceChildren(...text.split("`").map((part, index) => (index % 2 ? h("code", {}, part) : part)));
  }
}

const plain = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

function search() {
  const wanted = plain(find.value).split(/\s+/).filter(Boolean);
  for (const article of articles) {
    const text = plain(article.textContent);
    article.hidden = !wanted.every((word) => text.includes(word));
    document.querySelector(`nav li:has([href="#${article.id}"])`)?.toggleAttribute("hidden", article.hidden);
  }
  document.querySelector(".introduction").hidden = wanted.length > 0;
  say(document.getElementById("found"), wanted.length ? t("docsFound", { count: articles.filter((one) => !one.hidden).length }) : "");
}

for (const article of articles) if (article.dataset.example) article.append(tryOut(article.dataset));
find.addEventListener("input", search);
// A link may lead to what the search has hidden.
document.addEventListener("click", (event) => {
  document.getElementById(event.target.closest("a")?.hash.slice(1))?.removeAttribute("hidden");
});
onLanguage(translate);
onLanguage(search);
startLanguage();
translate();

"""##
        ),
        EmbeddedFile(
name: "docsexamples.js",
text: ##"""
// The description's examples, with the names of things that this cluster has.
import { uuid } from "./api.js";

/** What the reader may not see, or what isn't there, leaves an example as it is written. */
const read = (path) => fetch(path, { cache: "no-store" }).then((answer) => (answer.ok ? answer.json() : {})).catch(() => ({}));
/** The holds that are taken here can be changed here. */
const cart = uuid();
let description;

async function realNames() {
  const [{ items = [] }, { locations = [] }, { entries = [] }, { stores = [] }] = await Promise.all(
    ["items", "locations", "movements", "stores"].map((name) => read(`/v1/${name}?page_size=100`)));
  const newest = (kind) => entries.find((entry) => entry[kind])?.[kind];
  const stocked = entries.flatMap((entry) => entry.movements).find((movement) => movement.after.onHand > 0);
  const sku = stocked?.sku ?? items[0]?.sku ?? "earl-grey";
  const location = stocked?.location ?? locations[0]?.location ?? "lisbon";
  return {
    sku, location, from: location, to: locations.find((one) => one.location !== location)?.location, title: items[0]?.title,
    other: items.find((one) => one.sku !== sku)?.sku ?? sku, store: stores[0]?.location, offer: newest("offer"),
    order: entries.find((entry) => entry.reservation?.order)?.reservation.order,
    sale: newest("sale")?.sale, transfer: newest("transfer")?.transfer, reservation: newest("reservation")?.reservation,
  };
}

function target(example, names) {
  const { sku, location } = (example.startsWith("/v1/offers") && names.offer) || names;
  const real = new Map(Object.entries({
    "earl-grey": sku, oolong: names.other, "earl%20gr": names.title, lisbon: (example.startsWith("/v1/stores") && names.store) || location,
    W1042: names.order, "receipt-881": names.sale, "t-1": names.transfer, "2c80e766-d348-43e6-847c-fe45112c746e": names.reservation,
  }));
  return example.replace(/[^/?&=:]+/g, (word) => (real.get(word) ? encodeURIComponent(real.get(word)) : word));
}

/** The least that a schema asks for. */
function sample(schema, name, known, schemas) {
  if (known[name] !== undefined) return known[name];
  if (schema.$ref) return sample(schemas[schema.$ref.split("/").at(-1)], name, known, schemas);
  if (schema.items) return [sample(schema.items, name.slice(0, -1), known, schemas)];
  if (schema.properties) return Object.fromEntries(schema.required.map((key) => [key, sample(schema.properties[key], key, known, schemas)]));
  return schema.enum?.[0] ?? (schema.format === "uuid" ? uuid() : schema.type === "integer" ? 1 : "example");
}

/** What a body needs beyond that; nothing of the catalogue is replaced by an example. */
const additions = (names) => ({
  AdjustmentRequest: { reason: "example" },
  StockRequest: { reason: "example" },
  ReturnRequest: { sale: names.sale ?? "receipt-881" },
  PaidOrderRequest: { number: uuid() },
  // Sent as they are, these examples erase nobody and let no order expire.
  CustomerRequest: { contact: "nobody@example.com" },
  OrderPolicy: { unpaidMinutes: 0, recipientDays: 0 },
  GrantRequest: { role: "reader" },
  StockPolicyRequest: { safetyStock: 0 },
  BatchRequest: { writes: [{ path: "/v1/items:upsert", body: { sku: "example-item", title: "Example" } }] },
  TransferRequest: { transfer: uuid() },
  ItemRequest: { sku: "example-item", title: "Example" },
  LocationRequest: { location: "example-shop", name: "Example" },
});

/** The target and, by the name of its schema, the body of a request. */
export async function example(written, schema) {
  if (!description?.components) description = await read("/openapi.json");
  const names = await realNames();
  const schemas = description.components?.schemas;
  const known = { ...names, cart, token: "", price: { amount: 990, currency: "EUR" } };
  const body = schemas?.[schema] ? { ...sample(schemas[schema], "", known, schemas), ...additions(names)[schema] } : {};
  return { path: target(written, names), body: JSON.stringify(body, null, 2) };
}

"""##
        ),
        EmbeddedFile(
name: "docstry.js",
text: ##"""
// A request that the reader may change, copy for curl, and send to this node.
import { uuid } from "./api.js";
import { example } from "./docsexamples.js";
import { h, say } from "./dom.js";
import { signIn } from "./signin.js";
import { t } from "./text.js";

const SHOWN = 20_000;
const PATIENCE = 30_000;
const quoted = (text) => `'${text.replaceAll("'", "'\\''")}'`;
const words = (key) => h("span", { "data-text": key }, t(key));

function pretty(text) {
  try { return JSON.stringify(JSON.parse(text), null, 2); } catch { return text; }
}

/** Shows the answer as it comes, since a stream has no end. */
async function send(url, options, output) {
  let text = "";
  say(output, "…");
  try {
    const answer = await fetch(url, { ...options, cache: "no-store" });
    if (answer.status === 401) signIn({ isWanted: true });
    const own = [...answer.headers].filter(([name]) => name.startsWith("estoque-")).map((field) => field.join(": "));
    const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      text += part.value;
      say(output, [`${answer.status} ${answer.statusText}`, ...own, "", pretty(text).slice(0, SHOWN)].join("\n"));
    }
  } catch {
    if (!text) say(output, t("docsUnanswered"));
  }
}

function form(made, { body: schema, writes }, closed) {
  const path = h("input", { value: made.path, pattern: "/.*", required: true, spellcheck: "false" });
  const body = h("textarea", { rows: made.body.split("\n").length, spellcheck: "false" }, made.body);
  const command = h("pre", { class: "command", tabindex: 0 });
  const output = h("pre", { class: "answer", tabindex: 0, role: "status" });
  let options = {};

  // The key stays until the request is changed: sent twice, it is done once.
  function prepare() {
    if (schema) options = { method: "POST", body: body.value, headers: { "Content-Type": "application/json", "Idempotency-Key": uuid() } };
    const fields = Object.entries(options.headers ?? {}).map((field) => `-H ${quoted(field.join(": "))}`);
    const data = schema ? [`--data-raw ${quoted(body.value.replace(/\n\s*/g, ""))}`] : [];
    say(command, [`curl ${quoted(location.origin + path.value)}`, ...fields, ...data].join(" \\\n  "));
  }

  function submit(event) {
    event.preventDefault();
    if (writes !== undefined && !confirm(t("docsReally"))) return;
    send(location.origin + path.value, { ...options, signal: AbortSignal.any([closed, AbortSignal.timeout(PATIENCE)]) }, output);
  }

  prepare();
  return h("form", { oninput: prepare, onsubmit: submit },
    h("label", {}, words("docsPath"), path), schema ? h("label", {}, words("docsBody"), body) : null,
    command, h("button", { class: "button primary" }, words("docsSend")), output);
}

/** Made anew each time that it is opened, with what the cluster has then. */
export function tryOut(operation) {
  const summary = h("summary", {}, words("docsTry"));
  let opening;
  return h("details", {
    class: "try",
    async ontoggle({ target }) {
      opening?.abort();
      target.querySelector("form")?.remove();
      if (!target.open) return;
      opening = new AbortController();
      const { signal } = opening;
      const made = await example(operation.example, operation.body);
      if (!signal.aborted) target.append(form(made, operation, signal));
    },
  }, summary);
}

"""##
        ),
        EmbeddedFile(
name: "docswords.js",
text: ##"""
// The words of the API's description.
import { words } from "./words.js";

Object.assign(words.en, {
  docsFound: { one: "{count} result", other: "{count} results" },
  docsTry: "Try it on this cluster",
  docsPath: "Path",
  docsBody: "Body",
  docsSend: "Send",
  docsReally: "This changes the real data of this cluster. Send it?",
  docsUnanswered: "The node didn’t answer. Sending it again is safe.",
});

Object.assign(words["pt-BR"], {
  docsFound: { one: "{count} resultado", other: "{count} resultados" },
  docsTry: "Experimentar neste cluster",
  docsPath: "Caminho",
  docsBody: "Corpo",
  docsSend: "Enviar",
  docsReally: "Isto altera os dados reais deste cluster. Enviar?",
  docsUnanswered: "O nó não respondeu. Enviar de novo é seguro.",
});

/** By the English text, so that one that changes loses its translation; a check of the pages names it. */
export const portuguese = {
  "HTTP API": "API HTTP",
  "Search": "Buscar",
  "OpenAPI document": "Documento OpenAPI",
  "Request body:": "Corpo da requisição:",
  "Response:": "Resposta:",
  "Errors": "Erros",
  "Schemas": "Esquemas",
  "One of": "Um de",
  "list of": "lista de",
  "path": "caminho",
  "query": "consulta",
  "header": "cabeçalho",
  "Choose a consistency level for each read with `consistency=`: `stale` (whatever the node has, with its staleness bound), `bounded` (no staler than you allow), `session` (includes a position that you have seen) or `linearizable` (includes every write acknowledged before the read). A node that can't meet the level replies 503 with `Retry-After`, and never falls back to a weaker one. Errors are `application/problem+json` with a stable `type`. Every GET route also supports HEAD and OPTIONS.":
    "Escolha o nível de consistência de cada leitura com `consistency=`: `stale` (o que o nó tiver, com a defasagem máxima informada), `bounded` (no máximo a defasagem que você permitir), `session` (inclui uma posição que você já viu) ou `linearizable` (inclui toda gravação confirmada antes da leitura). Um nó que não consegue atender o nível responde 503 com `Retry-After`, e nunca recorre a um nível mais fraco. Os erros são `application/problem+json` com um `type` estável. Toda rota GET também aceita HEAD e OPTIONS.",
  "Digital channel": "Canal digital",
  "The catalogue and availability for customers. Any node answers, and states how stale its data may be.":
    "O catálogo e a disponibilidade para os clientes. Qualquer nó responde e informa a defasagem máxima dos dados.",
  "Carts": "Carrinhos",
  "Customers' holds on stock. Any node accepts these writes.": "As reservas de estoque dos clientes. Qualquer nó aceita estas gravações.",
  "Shops": "Lojas",
  "A store's sales and stock changes. Any node accepts them from authenticated callers, or at its staff address.":
    "As vendas e movimentações de estoque de uma loja. Qualquer nó as aceita de usuários autenticados, ou no endereço da equipe.",
  "Staff": "Equipe",
  "Exact stock, documents and history.": "Estoque exato, documentos e histórico.",
  "Operations": "Operações",
  "The node's health, its cluster's status and this reference.": "A saúde do nó, o estado do cluster e esta referência.",
  "Pages": "Páginas",
  "The web pages, which get all their data from this API.": "As páginas web, que obtêm todos os dados desta API.",
  "The availability of up to 100 items": "A disponibilidade de até 100 produtos",
  "Counts the stock of all locations that sell online, or of the one in `location`, whose own price then applies. An unknown or archived SKU gets an entry with the status UNKNOWN_ITEM, and does not fail the request.":
    "Soma o estoque de todos os locais que vendem online, ou usa o de `location`, com o preço desse local. Um SKU desconhecido ou arquivado recebe uma entrada com status UNKNOWN_ITEM, sem que a requisição falhe.",
  "An item's SKU; may be repeated.": "O SKU de um produto; pode ser repetido.",
  "A location's id.": "O id de um local.",
  "The consistency that the read requires. The default is `stale`.": "A consistência que a leitura exige. O padrão é `stale`.",
  "With `bounded`: the maximum staleness, in ms or with a unit (`500ms`, `2s`), at most 24 h.":
    "Com `bounded`: a defasagem máxima, em ms ou com unidade (`500ms`, `2s`), até 24 h.",
  "With `session`: the log position that the response must include.": "Com `session`: a posição do log que a resposta deve incluir.",
  "The availability of up to 1,000 items": "A disponibilidade de até 1.000 produtos",
  "Use this for lists that are too long for a URL. The response is not cacheable.":
    "Use para listas longas demais para uma URL. A resposta não pode ficar em cache.",
  "One item of the catalogue": "Um produto do catálogo",
  "Archived items are returned too, with the state ARCHIVED.": "Produtos arquivados também são retornados, com o estado ARCHIVED.",
  "An item's SKU.": "O SKU de um produto.",
  "Where an item can be picked up": "Onde um produto pode ser retirado",
  "Lists the locations that sell online and have ever stocked the item, sorted by id. The quantities exclude safety stock.":
    "Lista os locais que vendem online e têm ou já tiveram o produto, ordenados por id. As quantidades não incluem o estoque de segurança.",
  "The maximum number of entries in a page. The default is 100.": "O número máximo de entradas por página. O padrão é 100.",
  "The previous page's `nextPageToken`. The other parameters must stay the same.":
    "O `nextPageToken` da página anterior. Os demais parâmetros devem ser os mesmos.",
  "Lists or searches the catalogue, by title or SKU": "Lista o catálogo ou busca nele, por título ou SKU",
  "The title must contain every word of `q`; the last word may be a prefix. Case and accents are ignored. Archived items are omitted.":
    "O título deve conter todas as palavras de `q`; da última basta o começo. Maiúsculas e acentos são ignorados. Produtos arquivados são omitidos.",
  "Words that the title must contain.": "Palavras que o título deve conter.",
  "A prefix that the SKU must have.": "O prefixo que o SKU deve ter.",
  "All stores and warehouses": "Todas as lojas e depósitos",
  "Sorted by creation, including closed locations.": "Em ordem de criação, inclusive os locais fechados.",
  "One store or warehouse": "Uma loja ou um depósito",
  "Streams changes as server-sent events": "Transmite as mudanças como server-sent events",
  "The event types are `availability`, `price`, `item` and `location`. Each event's data is the current state of its subject, plus `position` and `prev`. `prev` is the previous event's position, so a client can detect a gap. An event's `id` is a position that you can resume from on any node. Without a cursor, the stream starts with the state of each requested SKU and location. A `bookmark` event reports the staleness bound every second. After a `reset` event, reconnect without a cursor.":
    "Os tipos de evento são `availability`, `price`, `item` e `location`. Cada evento traz o estado atual do seu objeto, além de `position` e `prev`. `prev` é a posição do evento anterior, o que permite detectar lacunas. O `id` de um evento é uma posição a partir da qual se pode retomar em qualquer nó. Sem cursor, o fluxo começa com o estado de cada SKU e local solicitado. Um evento `bookmark` informa a defasagem máxima a cada segundo. Após um evento `reset`, reconecte sem cursor.",
  "A location's id; may be repeated.": "O id de um local; pode ser repetido.",
  "`latest` (the default) sends the current state first, and may skip superseded changes. `log` sends every change in order.":
    "`latest` (o padrão) envia primeiro o estado atual e pode pular mudanças já superadas. `log` envia todas as mudanças, em ordem.",
  "The cursor: only changes after this position are sent. A `Last-Event-ID` header overrides it.":
    "O cursor: só as mudanças após esta posição são enviadas. O cabeçalho `Last-Event-ID` tem precedência.",
  "Waits for changes and returns them in one response (long poll)": "Espera por mudanças e as retorna em uma só resposta (long polling)",
  "The events are those of the stream. To continue, pass `next` as `after`.":
    "Os eventos são os mesmos do fluxo. Para continuar, passe `next` como `after`.",
  "How long to wait for a change, at most 60 s. The default is 20 s.": "Quanto esperar por uma mudança, no máximo 60 s. O padrão é 20 s.",
  "Places a hold on all lines, or on none": "Reserva todas as linhas, ou nenhuma",
  "For a line without a location, the ledger chooses one. A location that does not sell online has no stock for carts (INSUFFICIENT_STOCK with 0 `available`). `replaces` releases another hold of the same cart in the same step. The same `requestId` always gets the same answer, so it is safe to retry. Shoppers have no accounts: a hold belongs to whoever knows `cart`, a random secret of which the ledger stores only a digest. Cross-origin requests are rejected. A node may limit the holds of anonymous callers (TOO_MANY_HOLDS).":
    "Para uma linha sem local, o sistema escolhe um. Um local que não vende online não tem estoque para carrinhos (INSUFFICIENT_STOCK com `available` 0). `replaces` libera outra reserva do mesmo carrinho no mesmo passo. O mesmo `requestId` sempre recebe a mesma resposta, então é seguro reenviar. Os clientes não têm conta: a reserva é de quem conhece `cart`, um segredo aleatório do qual o sistema só guarda um hash. Requisições de outras origens são recusadas. Um nó pode limitar as reservas de anônimos (TOO_MANY_HOLDS).",
  "Extends, confirms or releases a hold": "Prorroga, confirma ou libera uma reserva",
  "End the path with `:extend`, `:confirm` or `:release`. `:extend` takes `ttlMs`. `:confirm` takes `order` or `recipient`, and reserves an expired hold's stock again if it is still available. It records the current prices with the order, and fails with PRICE_CHANGED if one differs from `expectedPrices`.":
    "Termine o caminho com `:extend`, `:confirm` ou `:release`. `:extend` aceita `ttlMs`. `:confirm` aceita `order` ou `recipient` e, se a reserva expirou, reserva o estoque de novo caso ainda esteja disponível. Ele registra os preços atuais no pedido, e falha com PRICE_CHANGED se algum for diferente de `expectedPrices`.",
  "The reservation's id (a UUID), followed by a colon and the action.": "O id da reserva (um UUID), seguido de dois-pontos e da ação.",
  "The status of this node, its leader and the members, with this node's counters":
    "O estado deste nó, do líder e dos membros, com os contadores deste nó",
  "Each member reports its own status, and is queried at most twice a second however many clients call this. A member that does not reply in time has a null `state`.":
    "Cada membro informa o próprio estado e é consultado no máximo duas vezes por segundo, qualquer que seja o número de clientes. Um membro que não responde a tempo tem `state` nulo.",
  "The node's key metrics over the last hour, one point per second": "As principais métricas do nó na última hora, um ponto por segundo",
  "The history is kept in memory, so a restart clears it.": "O histórico fica na memória, então um reinício o apaga.",
  "Signs a browser in with a token, or signs it out": "Abre a sessão de um navegador com um token, ou a encerra",
  "A node started with `--access roles` identifies callers by `Authorization: Bearer`, by a certificate, or by the cookie that this request sets. Scripts can't read the cookie.":
    "Um nó iniciado com `--access roles` identifica o usuário por `Authorization: Bearer`, por certificado ou pelo cookie que esta requisição define. Scripts não conseguem ler o cookie.",
  "The storefront": "A vitrine",
  "`/item/{sku}`, `/order/{reservation}` and `/cart` serve the storefront too. `/ops` is the operations page.":
    "`/item/{sku}`, `/order/{reservation}` e `/cart` também servem a vitrine. `/ops` é a página de operações.",
  "The pages' scripts, styles and images": "Os scripts, estilos e imagens das páginas",
  "The name of a file.": "O nome de um arquivo.",
  "Records a sale, for all lines or for none": "Registra uma venda, de todas as linhas ou de nenhuma",
  "Set `sale` to the id on the receipt, so that goods can be returned later. Sale prices are not recorded.":
    "Informe em `sale` o id que consta no recibo, para permitir devoluções depois. Os preços de venda não são registrados.",
  "A unique id for the request, such as a UUID. A retry with the same key is applied only once, and gets the same answer.":
    "Um id único para a requisição, como um UUID. Um reenvio com a mesma chave é aplicado uma só vez e recebe a mesma resposta.",
  "Records a delivery of goods": "Registra o recebimento de mercadoria",
  "Records a return of goods from a sale or a reservation": "Registra a devolução de mercadoria de uma venda ou reserva",
  "Give either `sale` or `reservation`. Set `soldAt` if a line was sold at another location. A `refund` is refused if it exceeds what is left of the payment.":
    "Informe `sale` ou `reservation`. Use `soldAt` se a linha foi vendida em outro local. Um `refund` é recusado se exceder o que resta do pagamento.",
  "Records a stock count": "Registra uma contagem de estoque",
  "`book` is the stock on hand that was shown when counting began. The stock changes by the difference, so sales during the count are preserved.":
    "`book` é o estoque físico mostrado no início da contagem. O estoque muda pela diferença, então as vendas feitas durante a contagem são preservadas.",
  "Marks goods as damaged, so that they can't be sold": "Marca mercadoria como avariada, para que não seja vendida",
  "The goods stay on hand until they are written off.": "A mercadoria continua no estoque físico até a baixa.",
  "Writes off goods that are marked as damaged": "Dá baixa em mercadoria marcada como avariada",
  "Corrects stock by a difference, up or down": "Ajusta o estoque por uma diferença, para mais ou para menos",
  "`reason` is required.": "`reason` é obrigatório.",
  "Sets an item's price at a location": "Define o preço de um produto em um local",
  "A null `price` restores the item's catalogue price there.": "Com `price` nulo, o preço do catálogo volta a valer no local.",
  "Hands over reserved goods": "Entrega a mercadoria reservada",
  "Without `lines`, everything that is still open is handed over, at any location. Give `location` only together with `lines`. With `releasesRest`, the units that are not handed over are cancelled.":
    "Sem `lines`, entrega tudo o que ainda está em aberto, em qualquer local. Informe `location` apenas junto com `lines`. Com `releasesRest`, as unidades não entregues são canceladas.",
  "The id of a reservation.": "O id de uma reserva.",
  "Records that an order has been paid": "Registra que um pedido foi pago",
  "The reservation must be confirmed or fulfilled. `payment` is the payment's id in your system.":
    "A reserva deve estar confirmada ou entregue. `payment` é o id do pagamento no seu sistema.",
  "Creates a transfer of goods to another location": "Cria uma transferência de mercadoria para outro local",
  "No stock moves until the transfer is shipped.": "O estoque só muda quando a transferência é enviada.",
  "Ships the goods of a transfer": "Envia a mercadoria de uma transferência",
  "Without `lines`, everything that has not been shipped yet is shipped.": "Sem `lines`, envia tudo o que ainda não foi enviado.",
  "The id of a transfer.": "O id de uma transferência.",
  "Receives the goods of a transfer": "Recebe a mercadoria de uma transferência",
  "Without `lines`, everything in transit is received in saleable condition.":
    "Sem `lines`, recebe tudo o que está em trânsito, em condição de venda.",
  "Creates or replaces an item": "Cria ou substitui um produto",
  "For admins and managers. Omitted members are cleared, except the barcodes and the image, and the state defaults to ACTIVE. To update only some members, use `only`.":
    "Para administradores e gerentes. Os campos omitidos são apagados, exceto os códigos de barras e a imagem, e o estado padrão é ACTIVE. Para atualizar só alguns campos, use `only`.",
  "Creates or replaces a location": "Cria ou substitui um local",
  "For admins and managers. By default, a location is an ACTIVE STORE that sells online, with priority 100.":
    "Para administradores e gerentes. Por padrão, um local é STORE, está ACTIVE, vende online e tem prioridade 100.",
  "The exact stock of an item at a location": "O estoque exato de um produto em um local",
  "Returns every quantity; all are zero if the location has never stocked the item. With `as_of`, returns the stock at a past position or time, and `consistency` must be omitted.":
    "Retorna todas as quantidades; são zero se o local nunca teve o produto. Com `as_of`, retorna o estoque em uma posição ou um instante do passado, e `consistency` deve ser omitido.",
  "A past log position, or a time (RFC 3339).": "Uma posição passada do log, ou um instante (RFC 3339).",
  "An item's own price and attributes at a location": "O preço e os atributos próprios de um produto em um local",
  "Returns 404 if the item has no offer at the location.": "Retorna 404 se o produto não tem oferta no local.",
  "The journal: what happened, when, by whom and why": "O diário: o que aconteceu, quando, por quem e por quê",
  "Filter by item, location or both, or by exactly one of reservation, document, request, sale and transfer. Without a filter, all entries are listed. Refused requests are included.":
    "Filtre por produto, local ou ambos, ou por apenas um entre reserva, documento, requisição, venda e transferência. Sem filtro, todas as entradas são listadas. Requisições recusadas são incluídas.",
  "The reference of a document.": "A referência de um documento.",
  "The id of a request.": "O id de uma requisição.",
  "The id of a sale.": "O id de uma venda.",
  "Only entries at or after this time (RFC 3339).": "Só entradas a partir deste instante (RFC 3339).",
  "Only entries before this time (RFC 3339).": "Só entradas antes deste instante (RFC 3339).",
  "The default is `newest_first`.": "O padrão é `newest_first`.",
  "A reservation with its lines": "Uma reserva com suas linhas",
  "A transfer between locations": "Uma transferência entre locais",
  "A sale with its returned quantities": "Uma venda com as quantidades devolvidas",
  "The stores that have an agent, and how up to date each one is": "As lojas que têm agente, e quão atualizada está cada uma",
  "A store's agent keeps selling while it is offline, and reports its sales afterwards.":
    "O agente de uma loja continua vendendo sem conexão e informa as vendas depois.",
  "The agent of one store": "O agente de uma loja",
  "The open conflicts that stores' late facts have caused": "Os conflitos abertos causados por fatos tardios das lojas",
  "Lists the conflicts of all stores, or of the one in `location`. Conflicts are resolved through gRPC or the command line.":
    "Lista os conflitos de todas as lojas, ou da loja em `location`. Os conflitos são resolvidos por gRPC ou pela linha de comando.",
  "Whether the process is alive": "Se o processo está ativo",
  "Responds even when the node has reached its connection limit.": "Responde mesmo com o nó no limite de conexões.",
  "Whether the node can serve reads": "Se o nó pode atender leituras",
  "Succeeds once the node has loaded its state.": "Tem sucesso depois que o nó carrega seu estado.",
  "Whether the node has caught up since it started": "Se o nó se atualizou desde que foi iniciado",
  "Wait for this before you restart the next node. A later outage does not change it.":
    "Espere por isto antes de reiniciar o próximo nó. Uma falha posterior não altera a resposta.",
  "Whether the node can accept writes": "Se o nó pode aceitar gravações",
  "Succeeds if the node knows a leader and is not refusing writes.":
    "Tem sucesso se o nó conhece um líder e não está recusando gravações.",
  "Counters and gauges for Prometheus": "Contadores e medidores para o Prometheus",
  "The API's OpenAPI document": "O documento OpenAPI da API",
  "The API reference as a web page": "A referência da API como página web",
  "The style sheet of the API reference": "A folha de estilo da referência da API",
  "1 to 64 printable ASCII characters without spaces.": "De 1 a 64 caracteres ASCII imprimíveis, sem espaços.",
  "1 to 64 bytes of letters, digits and symbols, with single spaces inside.":
    "De 1 a 64 bytes de letras, dígitos e símbolos, com espaços simples no meio.",
  "A number of pieces, or of a measured item's smallest steps: 1250 with 3 `decimals` is 1.250. It can be negative, such as after a store's late sale.":
    "Um número de peças, ou das menores frações de um item vendido por medida: 1250 com 3 `decimals` é 1,250. Pode ser negativo, por exemplo após uma venda informada com atraso.",
  "The quantity on the shelf as the ledger last knew it, up to 100 whole units.":
    "A quantidade na prateleira segundo o último registro, até 100 unidades inteiras.",
  "With `true`, the request may name items that are sold by weight, length or volume, and the response includes them. Otherwise naming one fails with MEASURED_ITEM, and responses leave them out.":
    "Com `true`, a requisição pode citar itens vendidos por peso, comprimento ou volume, e a resposta os inclui. Caso contrário, citar um deles falha com MEASURED_ITEM, e as respostas os omitem.",
  "The earliest day on which a purchase order should bring more. It may have passed.":
    "O primeiro dia em que um pedido de compra deve trazer mais. Ele pode já ter passado.",
  "A product's id, to list only its variants.":
    "O id de um produto, para listar só as suas variantes.",
  "With `product`, a product's variants count as one result, and `variants` lists them all.":
    "Com `product`, as variantes de um produto contam como um só resultado, e `variants` lista todas.",
  "With `group=product`: up to 250 variants of each product in `items`, by its id.":
    "Com `group=product`: até 250 variantes de cada produto de `items`, pelo id dele.",
  "The unit of a measured item, such as `kg`. A price is for one whole unit.":
    "A unidade de um item vendido por medida, como `kg`. O preço é de uma unidade inteira.",
  "The number of decimal places of a measured item's quantities.":
    "O número de casas decimais das quantidades de um item vendido por medida.",
  "What each line came to, in minor units. Present if a line is measured.":
    "O total de cada linha, na menor unidade da moeda. Presente se alguma linha é vendida por medida.",
  "Increases with each change of the record; 0 if the record doesn't exist.":
    "Aumenta a cada mudança do registro; 0 se o registro não existe.",
  "A time by the ledger's clock, in UTC, with microseconds.": "Um instante pelo relógio do sistema, em UTC, com microssegundos.",
  "Null if there is no price.": "Nulo se não há preço.",
  "In minor units, such as cents.": "Na menor unidade da moeda, como centavos.",
  "ISO 4217.": "ISO 4217.",
  "Pass it as `page_token` to get the next page; null on the last page.":
    "Passe como `page_token` para obter a próxima página; nulo na última página.",
  "The name of the invalid parameter.": "O nome do parâmetro inválido.",
  "With STALE: the node's current staleness bound.": "Com STALE: a defasagem máxima atual do nó.",
  "With SESSION_AHEAD: the position that the node has reached.": "Com SESSION_AHEAD: a posição a que o nó chegou.",
  "Every invalid field.": "Todos os campos inválidos.",
  "With INSUFFICIENT_STOCK: the lines that lack stock.": "Com INSUFFICIENT_STOCK: as linhas sem estoque suficiente.",
  "With RESERVATION_CLOSED: the reservation's state.": "Com RESERVATION_CLOSED: o estado da reserva.",
  "With HOLD_QUOTA_EXCEEDED: the maximum number of open holds.": "Com HOLD_QUOTA_EXCEEDED: o número máximo de reservas abertas.",
  "The part of `available` that can be reserved without contacting any store.":
    "A parte de `available` que pode ser reservada sem consultar nenhuma loja.",
  "False if a store is offline. Then only `guaranteed` units are sure to be reservable.":
    "Falso se uma loja está offline. Nesse caso, só é certo poder reservar as unidades de `guaranteed`.",
  "The stores' sales up to this time are included. Null without an agent, or before its first report.":
    "As vendas das lojas até este momento estão incluídas. Nulo sem agente, ou antes do primeiro contato dele.",
  "Whether there may be more units than `available` shows.": "Se pode haver mais unidades do que `available` mostra.",
  "The item's display name.": "O nome de exibição do produto.",
  "The location's display name.": "O nome de exibição do local.",
  "The item's properties, as names with values.": "As propriedades do produto, como nomes com valores.",
  "The default price. An offer overrides it at one location.": "O preço padrão. Uma oferta o substitui em um local.",
  "The price at this location, which overrides the item's own price.": "O preço neste local, que substitui o preço do produto.",
  "Attributes at this location, which override the item's own.": "Os atributos neste local, que substituem os do produto.",
  "An ARCHIVED item can't be sold.": "Um produto ARCHIVED não pode ser vendido.",
  "The item's barcodes. No other item may have the same barcode.": "Os códigos de barras do produto. Nenhum outro produto pode ter o mesmo código.",
  "The URL of the item's picture.": "A URL da imagem do produto.",
  "The kind of location. The default is STORE.": "O tipo de local. O padrão é STORE.",
  "The rank used when the ledger chooses a location for an order. Lower values are tried first.": "A ordem em que o sistema escolhe um local para um pedido. Valores menores são tentados primeiro.",
  "Whether the digital channel may sell this location's stock.": "Se o canal digital pode vender o estoque deste local.",
  "A DRAINING location accepts no new goods or holds.": "Um local DRAINING não aceita novas mercadorias nem reservas.",
  "The time since the agent was last seen, by the ledger's clock. It grows while the store is offline.":
    "O tempo desde o último contato do agente, pelo relógio do sistema. Cresce enquanto a loja está sem conexão.",
  "The cursor to pass as `after` in the next poll.": "O cursor a passar como `after` na próxima consulta.",
  "An Availability (with `location` if it is for one location), a price, an Item or a Location, plus `position` and `prev`.":
    "Uma Availability (com `location`, se for de um só local), um preço, um Item ou uma Location, além de `position` e `prev`.",
  "The command's index, if it was part of an atomic batch.": "O índice do comando, se ele fez parte de um lote atômico.",
  "Increases when allotments are revoked or another agent takes over.": "Aumenta quando cotas são revogadas ou outro agente assume.",
  "The sequence number of the last fact accepted; 0 if there is none yet.":
    "O número de sequência do último fato aceito; 0 se ainda não há nenhum.",
  "The time since `lastSeen`, by the ledger's clock.": "O tempo desde `lastSeen`, pelo relógio do sistema.",
  "The ledger has every fact that happened at the store up to this time.":
    "O sistema tem todos os fatos ocorridos na loja até este instante.",
  "The time since `knownThrough`, by the ledger's clock; null if the store has never been fully in sync.":
    "O tempo desde `knownThrough`, pelo relógio do sistema; nulo se a loja nunca esteve totalmente sincronizada.",
  "The number of facts accepted.": "O número de fatos aceitos.",
  "The number of open conflicts, capped at 1,000.": "O número de conflitos abertos, limitado a 1.000.",
  "The number of quarantined facts, capped at 1,000.": "O número de fatos em quarentena, limitado a 1.000.",
  "The percentage of the stock on hand that is never allotted to the store.":
    "O percentual do estoque físico que nunca entra na cota da loja.",
  "Whether holds are released automatically when a late fact has taken their stock.":
    "Se as reservas são liberadas automaticamente quando um fato tardio consome o estoque delas.",
  "The id with which the conflict is resolved.": "O id usado para resolver o conflito.",
  "Identifies one fact of one store; null if there is no fact.": "Identifica um fato de uma loja; nulo se não há fato.",
  "A UUID in lower case.": "Um UUID em minúsculas.",
  "A random secret that authorizes changes to the cart's holds. Don't share it.":
    "Um segredo aleatório que autoriza alterar as reservas do carrinho. Não o compartilhe.",
  "The hold's lifetime from now, in ms. The default is ten minutes.":
    "A duração da reserva a partir de agora, em ms. O padrão é dez minutos.",
  "Whether this repeats the answer to an earlier request with the same id.":
    "Se esta é a resposta repetida de uma requisição anterior com o mesmo id.",
  "The access token, or an empty string to sign out.": "O token de acesso, ou um texto vazio para sair.",
  "The cluster's id.": "O id do cluster.",
  "The leader's NodeState; null if no leader replies.": "O NodeState do líder; nulo se nenhum líder responde.",
  "Whether a membership change is in joint consensus.": "Se uma mudança de membros está em consenso conjunto.",
  "Whether no majority of the voters' clocks agrees.": "Se não há acordo entre a maioria dos relógios dos votantes.",
  "This node's counters, by their names in `/metrics`.": "Os contadores deste nó, pelos nomes em `/metrics`.",
  "The last applied position, which reads reflect.": "A última posição aplicada, que as leituras refletem.",
  "The node's staleness bound at the time of this response; for other nodes it includes the time since they were queried. Null if unknown.":
    "A defasagem máxima do nó no momento desta resposta; para outros nós, inclui o tempo desde a consulta. Nulo se desconhecida.",
  "When the node's last certificate expires, in seconds since 1970.": "Quando o último certificado do nó expira, em segundos desde 1970.",
  "Addresses that other machines can reach and that don't use TLS.": "Endereços acessíveis a outras máquinas e que não usam TLS.",
  "Addresses that other machines can reach and that have no access control.":
    "Endereços acessíveis a outras máquinas e sem controle de acesso.",
  "The last position that the leader knows the member to have.": "A última posição que o líder sabe que o membro tem.",
  "The number of the leader's log entries that the member lacks.": "O número de entradas do log do líder que faltam ao membro.",
  "The time since the leader's last message from the member.": "O tempo desde a última mensagem que o líder recebeu do membro.",
  "The NodeState that the member itself reports; null if it does not reply.":
    "O NodeState informado pelo próprio membro; nulo se ele não responde.",
  "For how long the member has failed to answer this node's status queries.":
    "Há quanto tempo o membro não responde às consultas de estado deste nó.",
  "For how long this node has had no connection to the member.": "Há quanto tempo este nó está sem conexão com o membro.",
  "How far the member's clock is ahead of the others; negative if behind, and 0 if within a second.":
    "Quanto o relógio do membro está adiantado em relação aos outros; negativo se atrasado, e 0 se a diferença é menor que um segundo.",
  "The buckets' upper bounds. One more bucket has no bound.": "Os limites superiores das faixas. Há mais uma faixa, sem limite.",
  "Updates only these members of an existing record. Without `only`, `title` is required.":
    "Atualiza só estes campos de um registro existente. Sem `only`, `title` é obrigatório.",
  "Updates only these members of an existing record. Without `only`, `name` is required.":
    "Atualiza só estes campos de um registro existente. Sem `only`, `name` é obrigatório.",
  "The write's log position. Pass it as `min_position` of a `session` read to see the write.":
    "A posição da gravação no log. Passe como `min_position` de uma leitura `session` para ver a gravação.",
  "For a sale: its id.": "Para uma venda: o id dela.",
  "Barcodes of packs that contain several units, each written as CODE=UNITS.": "Códigos de barras de embalagens com várias unidades, cada um no formato CÓDIGO=UNIDADES.",
  "The largest stock change that one line may make unless the command sets `really`. 0 means no limit.":
    "A maior alteração de estoque que uma linha pode fazer sem `really`. 0 significa sem limite.",
  "Confirms quantities that exceed the location's `quantityBound`.": "Confirma quantidades acima do `quantityBound` do local.",
  "The delivery address. Omit it for a pickup.": "O endereço de entrega. Omita em caso de retirada.",
  "The attribute values among the results, by attribute name.": "Os valores de atributos entre os resultados, por nome de atributo.",
  "Whether more units are in transit to the location.": "Se há mais unidades a caminho do local.",
  "With `forgiving`, `q` also matches plurals, SKU prefixes and words with one wrong letter.":
    "Com `forgiving`, `q` também encontra plurais, começos de SKU e palavras com uma letra errada.",
  "An attribute that items must have, as `name:value`; may be repeated.":
    "Um atributo que os produtos devem ter, como `nome:valor`; pode ser repetido.",
  "The sort order. Prices are compared within each currency.": "A ordenação. Os preços são comparados dentro de cada moeda.",
  "Whether the response also lists the attribute values of all matching items.":
    "Se a resposta também lista os valores de atributos de todos os produtos encontrados.",
  "The stock levels after the write.": "Os níveis de estoque após a gravação.",
  "Orders": "Pedidos",
  "Orders, receipts and customers' data. Any node answers authenticated callers, or at its staff address. Every answer includes all earlier writes.":
    "Pedidos, recibos e dados de clientes. Qualquer nó responde a usuários autenticados, ou no endereço da equipe. Toda resposta inclui todas as gravações anteriores.",
  "Books an order that was paid elsewhere, such as on a marketplace": "Registra um pedido pago em outro canal, como um marketplace",
  "The order is never refused for lack of stock: missing units open a conflict. The same `source` and `number` are booked only once, and get RESERVATION_EXISTS afterwards.":
    "O pedido nunca é recusado por falta de estoque: as unidades que faltam abrem um conflito. Os mesmos `source` e `number` são registrados uma só vez, e depois recebem RESERVATION_EXISTS.",
  "Sets when unpaid orders expire, and when recipients are erased":
    "Define quando os pedidos não pagos expiram e quando os destinatários são apagados",
  "For admins. Existing orders keep their `payBy`.": "Para administradores. Os pedidos existentes mantêm seu `payBy`.",
  "An order with its prices, payment and recipient": "Um pedido com seus preços, pagamento e destinatário",
  "A store sees the recipient only if the order has a line at one of its locations.":
    "Uma loja só vê o destinatário se o pedido tiver uma linha em um de seus locais.",
  "An order's number, or its reservation's id.": "O número de um pedido, ou o id da reserva dele.",
  "The sale or the order that has a number, with what was paid and refunded":
    "A venda ou o pedido que tem um número, com o que foi pago e reembolsado",
  "A receipt's number, an order's number, or the id of a sale or a reservation.":
    "O número de um recibo ou de um pedido, ou o id de uma venda ou de uma reserva.",
  "When unpaid orders expire, and when recipients are erased":
    "Quando os pedidos não pagos expiram e quando os destinatários são apagados",
  "Erases a customer's name, contact and address from their orders":
    "Apaga o nome, o contato e o endereço de um cliente dos pedidos dele",
  "For admins and managers. The orders and the stock history stay. The request is safe to repeat, and can't be undone.":
    "Para administradores e gerentes. Os pedidos e o histórico do estoque permanecem. A requisição pode ser repetida com segurança, e não pode ser desfeita.",
  "A customer's orders, with their personal data": "Os pedidos de um cliente, com seus dados pessoais",
  "For admins and operators.": "Para administradores e operadores.",
  "With PRICE_CHANGED: the current prices of the lines that differ.": "Com PRICE_CHANGED: os preços atuais das linhas que diferem.",
  "The unit prices that the customer has seen.": "Os preços unitários que o cliente viu.",
  "The total as agreed, for each currency. Absent if the order has no recorded price.":
    "O total combinado, em cada moeda. Ausente se o pedido não tem preço registrado.",
  "The total without the cancelled units.": "O total sem as unidades canceladas.",
  "What is still to be paid.": "O que ainda falta pagar.",
  "Whether the order was cancelled because it wasn't paid by `payBy`.":
    "Se o pedido foi cancelado por não ter sido pago até `payBy`.",
  "Present once the whole order is paid.": "Presente quando todo o pedido está pago.",
  "What stores' tills have taken for the order, after discounts.":
    "O que os caixas das lojas receberam pelo pedido, após os descontos.",
  "Where the order was placed, such as a marketplace's name. It must not contain a colon.":
    "Onde o pedido foi feito, como o nome de um marketplace. Não pode conter dois-pontos.",
  "The `returnId` of the return.": "O `returnId` da devolução.",
  "The minutes after which a new order expires if it isn't paid. 0 means never.":
    "Os minutos após os quais um novo pedido expira se não for pago. 0 significa nunca.",
  "The days after which a closed order's recipient is erased. 0 means never.":
    "Os dias após os quais o destinatário de um pedido encerrado é apagado. 0 significa nunca.",
  "The number of one order. Give either `order` or `contact`.": "O número de um pedido. Informe `order` ou `contact`.",
  "An e-mail address or a phone number. Case and a phone number's punctuation are ignored.":
    "Um e-mail ou um telefone. Maiúsculas e a pontuação do telefone são ignoradas.",
  "The location's postal address, on one line.": "O endereço postal do local, em uma linha.",
  "The latitude and the longitude in decimal degrees, such as 38.7223,-9.1393.":
    "A latitude e a longitude em graus decimais, como 38.7223,-9.1393.",
  "The IANA name of the time zone, such as Europe/Lisbon.": "O nome IANA do fuso horário, como Europe/Lisbon.",
  "The weekly opening hours in local time, such as Mo-Fr 09:00-19:00; Sa 10:00-14:00.":
    "O horário de funcionamento semanal, na hora local, como Mo-Fr 09:00-19:00; Sa 10:00-14:00.",
  "The layouts of the store's scale labels, such as 20IIIIIWWWWWC, separated by spaces.":
    "Os formatos das etiquetas de balança da loja, como 20IIIIIWWWWWC, separados por espaços.",
  "The location's tax number, such as a CNPJ, without punctuation.":
    "O número fiscal do local, como o CNPJ, sem pontuação.",
  "The unit of an item that is not sold by the piece, such as kg, l or m. The price is for one whole unit.":
    "A unidade de um produto que não é vendido por peça, como kg, l ou m. O preço é o de uma unidade inteira.",
  "The decimal places of the item's quantities, from 0 to 4. With 3, the quantity 1250 means 1.250.":
    "As casas decimais das quantidades do produto, de 0 a 4. Com 3, a quantidade 1250 significa 1,250.",
  "The percentage by which a hand-over of a measured item may differ from the order.":
    "A porcentagem em que a entrega de um produto vendido por medida pode diferir do pedido.",
  "The identifier that all variants of one product share.":
    "O identificador comum a todas as variações de um produto.",
  "The product's display name, without the variant's options.":
    "O nome de exibição do produto, sem as opções da variação.",
  "The options that distinguish this variant, such as size and colour, in display order.":
    "As opções que distinguem esta variação, como tamanho e cor, na ordem de exibição.",
  "The item's number on the labels of scales. No other item may have the same number.":
    "O número do produto nas etiquetas de balança. Nenhum outro produto pode ter o mesmo número.",

  // Lists.
  "The units on hand that are neither reserved nor unavailable, including allotted ones.":
    "As unidades físicas que não estão reservadas nem indisponíveis, incluindo as da cota da loja.",
  "Null if the location has no agent, and for a past level.":
    "Nulo se o local não tem agente, e para um nível passado.",
  "Null if the location has no agent.":
    "Nulo se o local não tem agente.",
  "The number of lines that are left out because they are at other locations.":
    "O número de linhas omitidas por serem de outros locais.",
  "The time since `knownThrough`, whose sales may still arrive.":
    "O tempo desde `knownThrough`, cujas vendas ainda podem chegar.",
  "Whether the list has a next page, so that the count may be too low.":
    "Se a lista tem outra página, caso em que a contagem pode ser baixa demais.",
  "Items with their total stock": "Itens com o seu estoque total",
  "The stock is added up over the caller's locations. With `sku`, only that item is listed.":
    "O estoque é somado nos locais de quem chama. Com `sku`, só esse item é listado.",
  "Which items to list. The default is `active`.": "Quais itens listar. O padrão é `active`.",
  "Words of a title, the beginning of a SKU, or a barcode.":
    "Palavras de um título, o início de um SKU ou um código de barras.",
  "The prices and attributes that locations override": "Os preços e atributos próprios de cada local",
  "Stock levels, now or at a past moment": "Níveis de estoque, agora ou em um momento passado",
  "Use `sku` for one item at all locations, and `location` for all items at one location.":
    "Use `sku` para um item em todos os locais, e `location` para todos os itens de um local.",
  "Which levels to list. `low` means from 1 sellable unit up to the level's minimum, or without one, up to 5 or the safety stock. `at_minimum` means at or below a stored minimum.":
    "Quais níveis listar. `low` significa de 1 unidade vendável até o mínimo do nível ou, sem ele, até 5 ou o estoque de segurança. `at_minimum` significa no mínimo definido ou abaixo dele.",
  "An item's total stock at evenly spaced times": "O estoque total de um item em intervalos iguais",
  "The points come in one page, oldest first. An item at many locations gets fewer points.":
    "Os pontos vêm em uma só página, a partir do mais antigo. Um item em muitos locais tem menos pontos.",
  "The first point's time. The default is 30 days before the last.":
    "O horário do primeiro ponto. O padrão é 30 dias antes do último.",
  "The last point's time. The default is now.": "O horário do último ponto. O padrão é agora.",
  "The number of points. The default is 60.": "O número de pontos. O padrão é 60.",
  "Stock movements, newest first, with one row for each level":
    "Movimentos de estoque, a partir do mais recente, com uma linha para cada nível",
  "The quantities are changes, except for `onHandAfter` and `sellableAfter`.":
    "As quantidades são variações, exceto `onHandAfter` e `sellableAfter`.",
  "Only movements of this kind.": "Só os movimentos deste tipo.",
  "Only movements that change the units on hand.": "Só os movimentos que alteram as unidades físicas.",
  "Orders with their recipients": "Pedidos com os seus destinatários",
  "Open orders come oldest first, and closed ones newest first. Only the lines at the selected locations are listed.":
    "Os pedidos abertos começam pelo mais antigo, e os encerrados pelo mais recente. Só as linhas dos locais escolhidos são listadas.",
  "Which documents to list. The default is `open`.": "Quais documentos listar. O padrão é `open`.",
  "Transfers from or to the selected locations, newest first":
    "Transferências de ou para os locais escolhidos, a partir da mais recente",
  "A transfer is overdue if it is open and has not changed for three days.":
    "Uma transferência está atrasada se está aberta e não muda há três dias.",
  "Locations with their connection and backlog": "Locais com a sua conexão e o seu atraso",
  "Only stores that have not been seen for a minute.": "Só as lojas sem contato há um minuto.",
  "Open conflicts, with the names of their items and locations":
    "Conflitos abertos, com os nomes dos seus itens e locais",
  "What needs attention": "O que precisa de atenção",
  "Each part counts the first page of its list, up to 100 rows, and shows the first five.":
    "Cada parte conta a primeira página da sua lista, até 100 linhas, e mostra as cinco primeiras.",

  "Back office": "Retaguarda",
  "Lists, reports, access and files. Any node answers authenticated callers, or at its staff address. A store sees only its own locations.":
    "Listas, relatórios, acessos e arquivos. Qualquer nó responde a quem se autentica, ou no endereço da equipe. Uma loja vê só os seus locais.",

  // Reordering.

  "Suggested minimums, maximums, transfers and purchases": "Mínimos, máximos, transferências e compras sugeridos",
  "The rows are ordered by item and then by location. A short or empty page need not be the last.":
    "As linhas vêm por item e depois por local. Uma página curta ou vazia pode não ser a última.",
  "Which levels to list: those that need a refill (the default), those whose suggested minimum or maximum differs from the stored one, or all.":
    "Quais níveis listar: os que precisam de reposição (o padrão), aqueles cujo mínimo ou máximo sugerido difere do definido, ou todos.",
  "The intended chance, in percent, that a suggested minimum lasts until the delivery. The default is 95.":
    "A chance desejada, em porcentagem, de que um mínimo sugerido dure até a entrega. O padrão é 95.",
  "The days of demand between a suggested minimum and maximum. The default is 14.":
    "Os dias de demanda entre o mínimo e o máximo sugeridos. O padrão é 14.",

  // Reports.

  "Today's sales by store": "As vendas de hoje por loja",
  "Each store's row is for the current day in its own time zone.": "A linha de cada loja é do dia atual no fuso horário dela.",
  "Sales by day, month, store or product": "Vendas por dia, mês, loja ou produto",
  "A sale counts on the store's own day, and an order when it is shipped or handed over. Products are ranked, so the first rows are the best sellers.":
    "Uma venda conta no dia local da loja, e um pedido quando é enviado ou entregue. Os produtos vêm em ordem, com os mais vendidos primeiro.",
  "What each row sums up. The default is `day`.": "O que cada linha soma. O padrão é `day`.",
  "Ranks products by their net sales in this currency, instead of by units.":
    "Ordena os produtos pelas vendas líquidas nesta moeda, em vez de por unidades.",
  "The value of stock, now or at a past moment":
    "O valor do estoque, agora ou em um momento passado",
  "Stock is valued at its moving average cost. The largest value comes first.":
    "O estoque é avaliado pelo custo médio móvel. O maior valor vem primeiro.",
  "A past log position, a time (RFC 3339), or a day, which means its end at each location.":
    "Uma posição passada do log, um instante (RFC 3339) ou um dia, que significa o fim desse dia em cada local.",
  "Only the stock levels that have uncosted units, with the most units first.":
    "Só os níveis de estoque com unidades sem custo, começando pelos que têm mais.",
  "Cost of sales, margin and shrinkage":
    "Custo das vendas, margem e perdas",
  "Each change of value counts on the day on which the ledger booked it. The largest margin comes first.":
    "Cada mudança de valor conta no dia em que foi lançada. A maior margem vem primeiro.",
  "Only the rows that have shrinkage, with the largest first.":
    "Só as linhas com perdas, começando pela maior.",
  "What each row sums up; a `level` is one product at one store. The default is `store`.":
    "O que cada linha soma; um `level` é um produto em uma loja. O padrão é `store`.",
  "Gives a cost to uncosted stock":
    "Atribui um custo ao estoque sem custo",
  "For admins and managers. The answer has the levels that changed. With `revalue`, units that have a cost get the new one too.":
    "Para administradores e gerentes. A resposta traz os níveis que mudaram. Com `revalue`, as unidades que já têm custo também recebem o novo.",
  "The number of whole units that `cost` buys. The default is 1.":
    "O número de unidades inteiras que `cost` compra. O padrão é 1.",
  "The value on hand and in transit before the period.":
    "O valor em estoque e em trânsito antes do período.",
  "The value on hand and in transit at the period's end.":
    "O valor em estoque e em trânsito no fim do período.",
  "The currency of all amounts. Null until the ledger has a cost.":
    "A moeda de todos os valores. É nula até o primeiro custo ser lançado.",
  "The total cost of the line's units.":
    "O custo total das unidades da linha.",
  "Stock that doesn't sell": "Estoque parado",
  "The stock that has been on hand for `days` days without a sale, with the most units first.":
    "O estoque que está há `days` dias sem nenhuma venda, com as maiores quantidades primeiro.",
  "Time out of stock": "Tempo sem estoque",
  "How long each store had nothing of an item to sell, with the longest time first.":
    "Por quanto tempo cada loja ficou sem um item para vender, com o maior tempo primeiro.",
  "Demand that was refused for lack of stock": "Demanda recusada por falta de estoque",
  "The sales and holds that the cluster refused, with the most missing units first.":
    "As vendas e reservas que o cluster recusou, com as maiores faltas primeiro.",
  "The length of the period in days. The default is 30.": "A duração do período em dias. O padrão é 30.",
  "The period's first day, instead of `days`.": "O primeiro dia do período, em vez de `days`.",
  "The period's last day. The default is today.": "O último dia do período. O padrão é hoje.",
  "Whether a store has yet to report sales that belong in this row.": "Se alguma loja ainda não enviou vendas que pertencem a esta linha.",
  "The value of the sold units before discounts, in minor units.": "O valor das unidades vendidas antes dos descontos, em centavos ou equivalente.",
  "The gross amount less discounts and refunds, which may be negative.": "O valor bruto menos descontos e reembolsos, que pode ser negativo.",
  "The number of receipts and of orders that were shipped or handed over.": "O número de recibos e de pedidos enviados ou entregues.",
  "The units that were sold without a recorded price, which `money` lacks.": "As unidades vendidas sem preço registrado, que faltam em `money`.",
  "The number of rows in the whole report, all of which the CSV file has.": "O número de linhas do relatório inteiro; o arquivo CSV tem todas.",
  "The percentage of the journal that the node has read. Below 100, the figures are partial.":
    "A porcentagem do diário que o nó já leu. Abaixo de 100, os números são parciais.",
  "The start of the history, if the node has dropped older rows.": "O início do histórico, se o nó descartou linhas mais antigas.",
  "With `csv`, the response is a file with all pages.": "Com `csv`, a resposta é um arquivo com todas as páginas.",

  // Writes, access and files.

  "Sets an item's safety stock and backorder limit at a location":
    "Define o estoque de segurança e o limite de encomendas de um item em um local",
  "A member that is omitted keeps its value.": "Um membro omitido mantém o seu valor.",
  "Suppliers, in the order of their creation": "Fornecedores, na ordem em que foram cadastrados",
  "The codes, packs and costs of suppliers' items": "Os códigos, embalagens e custos dos produtos dos fornecedores",
  "Purchase orders, newest first": "Pedidos de compra, dos mais novos aos mais antigos",
  "The invoices that were booked, newest first": "As notas fiscais lançadas, das mais novas às mais antigas",
  "The minimums and maximums of stock levels": "Os estoques mínimos e máximos",
  "An invoice's key.": "A chave de uma nota fiscal.",
  "A supplier's id.": "O id de um fornecedor.",
  "A purchase order's number. It is found in any state.": "O número de um pedido de compra. Ele é encontrado em qualquer situação.",
  "A purchase order's number.": "O número de um pedido de compra.",
  "Creates or edits a supplier and its items": "Cadastra ou altera um fornecedor e seus produtos",
  "Creates a purchase order": "Cria um pedido de compra",
  "It is a draft unless `place` is true. A line without a `cost` takes the supplier's.":
    "É um rascunho, a menos que `place` seja verdadeiro. Uma linha sem `cost` usa o custo do fornecedor.",
  "Edits, places, closes or cancels a purchase order": "Altera, emite, encerra ou cancela um pedido de compra",
  "Only a draft's `lines` can be replaced.": "Só as `lines` de um rascunho podem ser substituídas.",
  "Records a delivery against a purchase order": "Registra uma entrega de um pedido de compra",
  "Without `lines`, everything that is open arrived. `closes` cancels what is still missing.":
    "Sem `lines`, chegou tudo o que estava pendente. `closes` cancela o que ainda falta.",
  "Books a supplier's invoice whose lines are matched to items":
    "Lança uma nota fiscal de fornecedor cujas linhas já estão associadas a produtos",
  "Without `order`, it creates a placed order. It puts nothing on hand.":
    "Sem `order`, cria um pedido já emitido. Não dá entrada no estoque físico.",
  "Sets the minimums and maximums of up to 1,000 stock levels": "Define até 1.000 estoques mínimos e máximos",
  "A `maximum` of 0 removes both.": "Um `maximum` de 0 remove os dois.",
  "Cancels a transfer": "Cancela uma transferência",
  "Goods in transit return to their source.": "A mercadoria em trânsito volta à origem.",
  "Cancels an order, or some of its units": "Cancela um pedido, ou algumas das suas unidades",
  "Without `lines`, everything that is still open is cancelled.": "Sem `lines`, cancela tudo o que ainda está em aberto.",
  "Closes a conflict": "Encerra um conflito",
  "For admins and managers. `APPLY` books the pending units or adopts the store's price. `DISMISS` changes nothing else.":
    "Para administradores e gerentes. `APPLY` lança as unidades pendentes ou adota o preço da loja. `DISMISS` não muda mais nada.",
  "The id of a conflict.": "O id de um conflito.",
  "Applies up to 100 writes, all of them or none": "Aplica até 100 escritas, todas ou nenhuma",
  "Each write has the `path` and the `body` of another route of this group.":
    "Cada escrita tem o `path` e o `body` de outra rota deste grupo.",
  "The caller's name, role and locations, and the tasks that the role allows":
    "O nome, o papel e os locais de quem chama, e as tarefas que o papel permite",
  "The log position that this node has applied": "A posição do log que este nó já aplicou",
  "It is cheap to poll. Reload your data when the position changes.":
    "A consulta é barata. Recarregue os seus dados quando a posição mudar.",
  "The names that have access, with their roles": "Os nomes que têm acesso, com os seus papéis",
  "Grants a role to a name, replacing any role that it had": "Concede um papel a um nome, no lugar do que ele tinha",
  "For admins.": "Para administradores.",
  "Revokes a name's role and tokens, on all nodes": "Revoga o papel e os tokens de um nome, em todos os nós",
  "Who changed what, newest first": "Quem mudou o quê, do mais recente ao mais antigo",
  "For admins and operators. A short or empty page may still have a next page.":
    "Para administradores e operadores. Uma página curta ou vazia ainda pode ter uma próxima.",
  "`access` (the default) lists grants and revocations. `all` lists every change but sales, carts and agents' messages.":
    "`access` (o padrão) lista concessões e revogações. `all` lista todas as mudanças, exceto vendas, carrinhos e mensagens dos agentes.",
  "Only the changes that this caller made.": "Só as mudanças feitas por este usuário.",
  "Only the changes to this name or document.": "Só as mudanças neste nome ou documento.",
  "Reads an NF-e, and matches its lines to items": "Lê uma NF-e e vincula seus itens aos produtos",
  "For admins and managers. Nothing changes. Repeat the request with answers until `ready` is true.":
    "Para administradores e gerentes. Nada muda. Repita a requisição com as respostas até que `ready` seja verdadeiro.",
  "Books an NF-e whose check is ready": "Lança uma NF-e cuja verificação está pronta",
  "For admins and managers. The request is safe to repeat, because an invoice is booked only once.":
    "Para administradores e gerentes. É seguro repetir a requisição, pois uma nota é lançada só uma vez.",
  "The caller's imports, newest first": "As importações de quem chama, da mais recente à mais antiga",
  "An admin sees everybody's imports. Each node has its own.":
    "Um administrador vê as importações de todos. Cada nó tem as suas.",
  "Uploads a CSV file or a workbook, and starts to check it":
    "Envia um arquivo CSV ou uma planilha, e começa a verificá-lo",
  "Nothing changes until the import is run.": "Nada muda até que a importação seja executada.",
  "What the file contains.": "O que o arquivo contém.",
  "An import's phase, progress and report": "A fase, o progresso e o relatório de uma importação",
  "The id of an import.": "O id de uma importação.",
  "Checks a file again, with other options": "Verifica um arquivo de novo, com outras opções",
  "One line of the form `name in the file=column` for each column to match. An empty `column` ignores it.":
    "Uma linha no formato `name in the file=column` para cada coluna a associar. Com `column` vazio, a coluna é ignorada.",
  "The decimal separator, if the file doesn't show it.": "O separador decimal, se o arquivo não o deixar claro.",
  "The currency of prices that have none.": "A moeda dos preços que não têm uma.",
  "The sheet of a workbook.": "A aba de uma planilha.",
  "The location of all lines, for a file that names none.": "O local de todas as linhas, para um arquivo que não indica nenhum.",
  "What the numbers mean in a file with a column for each store.": "O que significam os números de um arquivo com uma coluna por loja.",
  "What the numbers mean in a file with a column for each size.": "O que significam os números de um arquivo com uma coluna por tamanho.",
  "A name that makes this a new import, even if the same file was imported before.":
    "Um nome que faz desta uma nova importação, mesmo que o mesmo arquivo já tenha sido importado.",
  "Continues an earlier import of the same file.": "Continua uma importação anterior do mesmo arquivo.",
  "An empty cell clears its value.": "Uma célula vazia apaga o valor.",
  "Accepts SKUs that look like existing ones that a spreadsheet has changed.":
    "Aceita SKUs parecidos com SKUs existentes que uma planilha alterou.",
  "Imports even if the history is too short to rule out an earlier import.":
    "Importa mesmo que o histórico seja curto demais para descartar uma importação anterior.",
  "Starts or resumes the import of a checked file": "Inicia ou retoma a importação de um arquivo verificado",
  "Each line is applied only once, however often the import is resumed.":
    "Cada linha é aplicada uma só vez, por mais que a importação seja retomada.",
  "The refused rows of a file, to be corrected and uploaded again":
    "As linhas recusadas de um arquivo, para corrigir e enviar de novo",
  "A file's first rows, and how its columns are matched":
    "As primeiras linhas de um arquivo, e como as suas colunas foram associadas",
  "It exists once a check has read the file, even if a required column is missing.":
    "Existe assim que uma verificação lê o arquivo, mesmo que falte uma coluna obrigatória.",
  "The first 200 refused lines of a file, each with its reason":
    "As primeiras 200 linhas recusadas de um arquivo, cada uma com o seu motivo",
  "A CSV file to fill in, with the usual columns and an example row":
    "Um arquivo CSV para preencher, com as colunas usuais e uma linha de exemplo",
  "The kind of file: `items`, `locations`, `offers`, `stock` or `reservations`.":
    "O tipo de arquivo: `items`, `locations`, `offers`, `stock` ou `reservations`.",
  "For a batch: the index of the write that was refused.": "Em um lote: o índice da escrita que foi recusada.",
  "The write is refused unless the record has this version. 0 means that it must not exist yet.":
    "A escrita é recusada se o registro não tiver esta versão. 0 significa que ele ainda não pode existir.",
  "Null if the node has no roles.": "Nulo se o nó não usa papéis.",
  "The locations to which the caller is limited. Null means all.":
    "Os locais a que quem chama está limitado. Nulo significa todos.",
  "Writes need a leader.": "As escritas precisam de um líder.",
  "Whether this node runs with `--access roles`.": "Se este nó roda com `--access roles`.",
  "A new token of at least 32 random characters. You make it, so that a retry sends the same one. Only its digest is stored.":
    "Um novo token de pelo menos 32 caracteres aleatórios. Você o cria, para que uma nova tentativa envie o mesmo. Só o seu hash é guardado.",
  "The time of the upload, in seconds since 1970.": "A hora do envio, em segundos desde 1970.",
  "The options of the last check.": "As opções da última verificação.",
  "Why the check or the import stopped.": "Por que a verificação ou a importação parou.",
  "What `estoque import --output json` prints.": "O que `estoque import --output json` imprime.",
  "The prefix of further columns with free names, such as `attribute:`.":
    "O prefixo das colunas adicionais de nome livre, como `attribute:`.",
};

"""##
        ),
        EmbeddedFile(
name: "dom.js",
text: ##"""
// Elements made by hand. Text goes in as text only: nothing that came from the ledger is ever read as HTML.

function make(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (value === undefined || value === null || value === false) continue;
    if (name.startsWith("on")) node.addEventListener(name.slice(2), value);
    else node.setAttribute(name, value === true ? "" : String(value));
  }
  node.append(...children.flat(Infinity).filter((child) => child !== null && child !== undefined && child !== false));
  return node;
}

/** An HTML element with attributes, `on…` listeners and children; strings become text. */
export function h(tag, attributes, ...children) {
  return make(document.createElement(tag), attributes, children);
}

/** The same in SVG. */
export function s(tag, attributes, ...children) {
  return make(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
}

/** Sets the text of an element, and leaves it alone when it says so already. */
export function say(node, text) {
  if (node.textContent !== text) node.textContent = text;
}

/** Marks an element for a moment as changed. */
export function glow(node) {
  node.classList.remove("changed");
  void node.offsetWidth; // begins the animation anew
  node.classList.add("changed");
}

const announcer = document.getElementById("announcer");
let silence;

/** Tells a screen reader, politely. */
export function announce(text) {
  clearTimeout(silence);
  announcer.textContent = "";
  // Emptied first, or the same words twice would be heard once.
  silence = setTimeout(() => { announcer.textContent = text; }, 60);
}

"""##
        ),
        EmbeddedFile(
name: "filters.js",
text: ##"""
// Categories, filters and sorting. All of it is in the address, so that a link or Back shows the same shelves.
import { get, moment, since } from "./api.js";
import { h } from "./dom.js";
import { settings } from "./settings.js";
import { currentLanguage, t } from "./text.js";

const SORTS = { oldest: "sortUsual", newest: "sortNewest", title: "sortTitle", price: "sortCheapest", price_descending: "sortDearest" };
/** Filters that are offered where the shop names none. */
const FILTERS = 4;
const FACETS_KEPT = 60_000;

/** What the address asks for; attributes are `name:value`. */
export function wanted() {
  const query = new URLSearchParams(location.search);
  const sort = query.get("sort");
  return { text: query.get("q")?.trim() ?? "", attributes: query.getAll("attribute"), sort: Object.hasOwn(SORTS, sort) ? sort : "oldest" };
}

const parameters = ({ text, attributes = [], sort = "oldest" }) => [
  ["q", text], ...attributes.map((one) => ["attribute", one]), ["sort", sort !== "oldest" && sort],
].filter(([, value]) => value).map(([name, value]) => `${name}=${encodeURIComponent(value)}`);

export const shelfPath = (wish) => `/?${parameters(wish).join("&")}`.replace(/\?$/, "");
export const itemsPath = (wish) => `/v1/items?${["match=forgiving", ...parameters(wish)].join("&")}`;

const known = new Map();

/** The values of each attribute among what is wished for; without an answer the shelves do without. */
async function facets(wish) {
  const path = `${itemsPath(wish)}&page_size=1&facets=true`;
  if (!known.has(path) || since(known.get(path).at) > FACETS_KEPT) known.set(path, { at: moment(), answer: get(path) });
  const found = Object.entries(await known.get(path).answer.then(({ data }) => data.facets, () => ({})));
  if (found.length === 0) known.delete(path);
  const { compare } = new Intl.Collator(currentLanguage(), { numeric: true });
  return new Map(found.map(([name, values]) => [name, values.sort(compare)]));
}

const isOf = (name) => (attribute) => attribute.startsWith(`${name}:`);
let isOpen = matchMedia("(min-width: 48rem)").matches;

/** The controls above the shelves; `go(path, key)` is told which of them was used. */
export async function filters(wish, go) {
  const category = wish.attributes.filter(isOf(settings.category));
  const [all, within] = await Promise.all([facets({ text: wish.text }), facets({ text: wish.text, attributes: category })]);

  const chip = (label, attribute) => h("a", {
    class: "chip", href: shelfPath({ ...wish, attributes: [attribute] }), "aria-current": attribute === category[0] && "true",
  }, label);
  const select = (key, label, options, chosen, change) => h("div", { class: "field" }, h("label", { for: key }, label),
    h("select", { id: key, "data-key": key, onchange: (event) => go(shelfPath({ ...wish, ...change(event.target.value) }), key) },
      options.map(([value, text]) => h("option", { value, selected: value === chosen }, text))));
  function filter(name, index) {
    const chosen = wish.attributes.find(isOf(name));
    const options = [["", t("filterAny")], ...within.get(name).map((value) => [`${name}:${value}`, value])];
    return select(`filter-${index}`, name, options, chosen, (value) => ({ attributes: [...wish.attributes.filter((one) => one !== chosen), value] }));
  }

  const hasChoice = (name) => within.get(name)?.length > 1;
  const names = settings.filters?.filter(hasChoice)
    ?? [...within.keys()].filter((name) => ![settings.category, "restock"].includes(name) && hasChoice(name)).slice(0, FILTERS);
  const inUse = wish.attributes.length - category.length;
  // The browser tells of a toggle late, maybe after a choice that followed it.
  isOpen = document.querySelector(".filters details")?.open ?? isOpen;
  return h("div", { class: "filters" },
    all.has(settings.category) && h("nav", { class: "chips", "aria-label": t("categories") },
      chip(t("allCategories")), all.get(settings.category).map((value) => chip(value, `${settings.category}:${value}`))),
    h("details", { open: isOpen, ontoggle: (event) => { isOpen = event.target.open; } },
      h("summary", {}, t("filterAndSort"), inUse > 0 && ` (${inUse})`),
      h("div", { class: "filter-fields" }, names.map(filter),
        select("sort", t("sortBy"), Object.entries(SORTS).map(([value, key]) => [value, t(key)]), wish.sort, (sort) => ({ sort })))));
}

"""##
        ),
        EmbeddedFile(
name: "freshness.js",
text: ##"""
// The line at the foot: how old what is shown may be, counted on from the node's last certificate.
import { moment, since } from "./api.js";
import { announce, say } from "./dom.js";
import { age, t } from "./text.js";

/** Older than this, the page says so plainly. */
export const OLD = 4000;

const strip = document.getElementById("certificate");
const text = document.getElementById("certificate-text");

let certificate = null;
/** The node answers, but has no certificate: it has just started, or never had a leader. */
let isUnknown = false;
let state = "waiting";

/** An upper bound on the age of what is shown, in milliseconds; null when nobody can say. */
export function currentAge() {
  return certificate ? certificate.staleness + since(certificate.at) : null;
}

/** Of answers that are shown together, the one from the earliest state: it tells the age of all. */
export const earliest = (stamps) => stamps.reduce((one, other) => (other?.position < one?.position ? other : one), stamps[0]);

/** Takes a read's or the stream's word: `staleness` in milliseconds was true at `at`. */
export function certify(stamp) {
  if (!stamp) return;
  isUnknown = stamp.staleness === null;
  // An older bound may still be the better one, but says nothing of a node that is behind it.
  if (stamp.position < certificate?.position) certificate = null;
  if (!isUnknown && (certificate === null || stamp.staleness + since(stamp.at) <= currentAge())) certificate = stamp;
  draw();
}

/** Whether the page shows stock at all: an empty cart has no age. */
export function showFreshness(isShown) { strip.hidden = !isShown; }

// A page that was out of sight has asked nothing meanwhile; it asks first and complains afterwards.
let seenAt = null;
document.addEventListener("visibilitychange", () => {
  if (!document.hidden) seenAt = moment();
  draw();
});
const GRACE = 2500;

function draw() {
  const milliseconds = currentAge();
  const isBack = document.hidden || (seenAt !== null && since(seenAt) < GRACE && state !== "old");
  const next = milliseconds === null ? (isUnknown ? "old" : "waiting")
    : milliseconds <= OLD ? "fresh" : isBack ? "waiting" : "old";
  if (next !== state) {
    if (next === "old" && !strip.hidden) announce(milliseconds === null ? t("cutOffUnknown") : t("cutOff", { age: age(milliseconds) }));
    if (next === "fresh" && state === "old" && !strip.hidden) announce(t("recovered"));
    state = next;
    strip.dataset.state = next;
    document.dispatchEvent(new CustomEvent("freshness", { detail: next }));
  }
  if (next === "waiting") say(text, t("asking"));
  else if (milliseconds === null) say(text, t("cutOffUnknown"));
  else say(text, next === "old" ? t("cutOff", { age: age(milliseconds) }) : t("asOf", { age: age(milliseconds) }));
  strip.dataset.node = certificate?.node ?? "";
}

const calm = matchMedia("(prefers-reduced-motion: reduce)");
/** Counts on by itself. */
export function startFreshness() {
  draw();
  setTimeout(startFreshness, calm.matches ? 1000 : 250);
}

"""##
        ),
        EmbeddedFile(
name: "hours.js",
text: ##"""
// A store's opening hours, which apply in the store's own time zone.
import { h } from "./dom.js";
import { dateFormat, t } from "./text.js";

/** @typedef {[number, number]} Span The minutes since midnight at which a store opens and closes. */

const DAYS = ["Mo", "Tu", "We", "Th", "Fr", "Sa", "Su"];
const DAY_MINUTES = 24 * 60;
const DAY = `(?:${DAYS.join("|")})`;
const SPAN = "\\d\\d:\\d\\d-\\d\\d:\\d\\d";
const RULE = new RegExp(`^(${DAY}(?:[-,]${DAY})*)?(off|${SPAN}(?:,${SPAN})*)$`);

/**
 * Returns the indices of days such as "Mo-We,Sa". A range may continue past Sunday.
 *
 * @param {string} text
 * @returns {number[]}
 */
function parseDays(text) {
  return text.split(",").flatMap((range) => {
    const [first, last] = [range.slice(0, 2), range.slice(-2)].map((name) => DAYS.indexOf(name));
    return Array.from({ length: ((last - first + 7) % 7) + 1 }, (_, offset) => (first + offset) % 7);
  });
}

/**
 * @param {string} text
 * @returns {Span} A span that ends after midnight closes at more than 24 hours.
 */
function parseSpan(text) {
  const [opens, closes] = text.split("-").map((time) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3)));
  return [opens, closes > opens ? closes : closes + DAY_MINUTES];
}

/**
 * Parses hours such as "Mo-Fr 09:00-19:00; Sa 10:00-14:00". A later rule replaces an earlier one for its days.
 *
 * @param {string} text
 * @returns {Span[][] | null} The spans of each day from Monday on, or null if the notation is unknown.
 */
export function parseHours(text) {
  /** @type {Span[][]} */
  const week = DAYS.map(() => []);
  for (const rule of text.replaceAll(" ", "").replace("24/7", "00:00-24:00").split(";")) {
    const [, days = "Mo-Su", times] = RULE.exec(rule) ?? [];
    if (!times) return null;
    for (const day of parseDays(days)) week[day] = times.includes(":") ? times.split(",").map(parseSpan) : [];
  }
  return week;
}

/**
 * @param {Span[][]} week
 * @param {string} timeZone
 * @param {Date} now
 * @returns {boolean}
 */
export function isOpen(week, timeZone, now) {
  const parts = new Intl.DateTimeFormat("en-US", { timeZone, weekday: "short", hour: "numeric", minute: "numeric", hourCycle: "h23" }).formatToParts(now);
  const { weekday, hour, minute } = Object.fromEntries(parts.map(({ type, value }) => [type, value]));
  const today = DAYS.indexOf(weekday.slice(0, 2));
  const minutes = Number(hour) * 60 + Number(minute);
  return week[today].some(([opens, closes]) => opens <= minutes && minutes < closes)
    || week[(today + 6) % 7].some(([, closes]) => minutes + DAY_MINUTES < closes);
}

/**
 * @param {number} day
 * @returns {string}
 */
function dayName(day) {
  // 1 January 2024 was a Monday.
  return dateFormat({ weekday: "short", timeZone: "UTC" }).format(Date.UTC(2024, 0, 1 + day));
}

/**
 * @param {Span[]} spans
 * @returns {string}
 */
function spansText(spans) {
  const clock = dateFormat({ timeStyle: "short", timeZone: "UTC" });
  const texts = spans.map(([opens, closes]) => (closes - opens === DAY_MINUTES && opens === 0
    ? t("openAllDay") : `${clock.format(opens * 60_000)}–${clock.format(closes * 60_000)}`));
  return texts.join(", ") || t("closedAllDay");
}

/**
 * Returns the week as a list in which consecutive days with the same hours share a row.
 *
 * @param {Span[][]} week
 * @returns {HTMLElement}
 */
function weekList(week) {
  /** @type {{ first: number, last: number, text: string }[]} */
  const rows = [];
  for (const [day, text] of week.map(spansText).entries()) {
    const previous = rows.at(-1);
    if (previous?.text === text) previous.last = day;
    else rows.push({ first: day, last: day, text });
  }
  return h("dl", { class: "hours number" }, rows.map(({ first, last, text }) => [
    h("dt", {}, first === last ? dayName(first) : `${dayName(first)}–${dayName(last)}`),
    h("dd", {}, text.split(/(?<=,) /).map((span, index) => [index > 0 && " ", h("span", {}, span)]))]));
}

/**
 * Returns the name of a time zone in the reader's language, or null if there is none or the browser doesn't know it.
 *
 * @param {string | undefined} timeZone
 * @returns {string | null}
 */
function zoneName(timeZone) {
  if (!timeZone) return null;
  try {
    return dateFormat({ timeZone, timeZoneName: "long" }).formatToParts().find((/** @type {{ type: string }} */ part) => part.type === "timeZoneName").value;
  } catch {
    return null;
  }
}

/**
 * Returns a store's opening hours, and whether it is open now if its time zone is known.
 *
 * @param {{ openingHours?: string, timeZone?: string }} store
 * @returns {HTMLElement[]}
 */
export function openingHours({ openingHours: text, timeZone }) {
  if (!text) return [];
  const week = parseHours(text);
  if (!week) return [h("p", {}, text)];
  const zone = zoneName(timeZone);
  if (!timeZone || !zone) return [weekList(week)];
  const isOpenNow = isOpen(week, timeZone, new Date());
  const isElsewhere = zone !== zoneName(Intl.DateTimeFormat().resolvedOptions().timeZone);
  return [
    h("p", { class: "open-state", "data-open": String(isOpenNow) }, t(isOpenNow ? "openNow" : "closedNow")),
    weekList(week),
    ...(isElsewhere ? [h("p", { class: "muted small" }, t("storeTime", { zone }))] : []),
  ];
}

"""##
        ),
        EmbeddedFile(
name: "icon.svg",
text: ##"""
<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32">
<rect width="32" height="32" rx="6" fill="#1d4e9e"/>
<g fill="#faf7f0"><path d="M16 4c4 3 6 6 6 8a6 6 0 0 1-12 0c0-2 2-5 6-8z"/><path d="M28 16c-3 4-6 6-8 6a6 6 0 0 1 0-12c2 0 5 2 8 6z"/><path d="M16 28c-4-3-6-6-6-8a6 6 0 0 1 12 0c0 2-2 5-6 8z"/><path d="M4 16c3-4 6-6 8-6a6 6 0 0 1 0 12c-2 0-5-2-8-6z"/></g>
<circle cx="16" cy="16" r="3.5" fill="#d79a2b"/>
</svg>

"""##
        ),
        EmbeddedFile(
name: "import.css",
text: ##"""
/* Bringing in files: one column, in the order in which it is done. */
.import { max-width: 58rem; display: grid; grid-template-columns: minmax(0, 1fr); gap: 1.75rem; align-content: start; }
.to-end { margin-left: auto; }
.lead h1 { font-size: clamp(1.7rem, 5vw, 2.3rem); margin-bottom: .4rem; }
.kinds { border: 0; min-width: 0; margin: 0 0 1.1rem; padding: 0; display: flex; flex-wrap: wrap; gap: .4rem 1.4rem; }
.kinds legend { font-weight: 600; margin-bottom: .4rem; padding: 0; }
.kinds label { display: inline-flex; align-items: center; gap: .5rem; min-height: 44px; cursor: pointer; }
.kinds input { width: 1.2rem; height: 1.2rem; accent-color: var(--accent); margin: 0; }
.file { display: grid; grid-template-columns: minmax(0, 1fr); gap: .8rem; justify-items: center; text-align: center; padding: clamp(1.5rem, 6vw, 3rem) 1rem; border: 2px dashed var(--field); border-radius: 12px; cursor: pointer; font-weight: 600; }
.file input { max-width: 100%; font-weight: 400; min-height: 44px; }
.drop[data-over] .file { border-color: var(--accent); background: var(--accent-soft); }
#current h2 { font-size: 1.35rem; margin-bottom: .8rem; overflow-wrap: anywhere; }
#state { display: grid; gap: 1rem; justify-items: start; }
#state > * { max-width: 100%; }
#state progress { width: 100%; height: 1.1rem; accent-color: var(--accent); }
.counts { border-collapse: collapse; }
.counts th { text-align: left; font-weight: 400; padding: .25rem 1.5rem .25rem 0; }
.counts td { text-align: right; font-weight: 600; }
.counts .reason th { padding-left: 1.2rem; color: var(--muted); overflow-wrap: anywhere; }
.effects { width: 100%; overflow-x: auto; }
.effects table { border-collapse: collapse; width: 100%; }
.effects th, .effects td { text-align: left; padding: .4rem 1rem .4rem 0; border-bottom: 1px solid var(--line); vertical-align: top; }
.effects .amount { text-align: right; }
.notice { background: var(--warn-soft); border-radius: 10px; padding: .8rem 1rem; white-space: pre-wrap; overflow-wrap: anywhere; }
.wishes { display: grid; gap: .9rem; width: min(100%, 30rem); }
.wishes label { display: grid; gap: .3rem; font-weight: 600; }
.wishes .flag { display: inline-flex; align-items: center; gap: .6rem; min-height: 44px; font-weight: 400; }
.wishes :is(input:not([type="checkbox"]), select, textarea) { min-height: 46px; padding: .5rem .8rem; border: 1px solid var(--field); border-radius: 10px; background: var(--surface); font: inherit; font-weight: 400; color: inherit; width: 100%; }
.wishes input[type="checkbox"] { width: 1.2rem; height: 1.2rem; accent-color: var(--accent); margin: 0; }
.actions { display: flex; flex-wrap: wrap; gap: .75rem; align-items: center; }
.earlier { list-style: none; margin: .8rem 0 0; padding: 0; }
.earlier li { border-top: 1px solid var(--line); }
.earlier a { display: flex; flex-wrap: wrap; justify-content: space-between; gap: .2rem 1.5rem; padding: .8rem 0; min-height: 44px; overflow-wrap: anywhere; }
.earlier span { color: var(--muted); }

"""##
        ),
        EmbeddedFile(
name: "import.html",
text: ##"""
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="description" content="Check and import spreadsheets of products, prices and stock.">
<title>Import a file · Estoque</title>
<link rel="icon" href="/assets/icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="/assets/base.css">
<link rel="stylesheet" href="/assets/import.css">
<link rel="modulepreload" href="/assets/dom.js">
<link rel="modulepreload" href="/assets/text.js">
<link rel="modulepreload" href="/assets/words.js">
<link rel="modulepreload" href="/assets/importwords.js">
<link rel="modulepreload" href="/assets/importstate.js">
<link rel="modulepreload" href="/assets/importnotes.js">
<link rel="modulepreload" href="/assets/measure.js">
<link rel="modulepreload" href="/assets/reasons.js">
<link rel="modulepreload" href="/assets/api.js">
<link rel="modulepreload" href="/assets/signin.js">
<script type="module" src="/assets/import.js"></script>
</head>
<body>
<a class="skip" href="#main" data-text="skip">Skip to the content</a>
<header class="bar">
  <div class="bar-inner">
    <a class="brand" href="/"><img src="/assets/icon.svg" alt="" width="26" height="26"><span>Estoque</span></a>
    <div class="language to-end" role="group" aria-label="Language" data-label="language">
      <button type="button" lang="en" data-language="en" aria-pressed="true" aria-label="English">EN</button>
      <button type="button" lang="pt-BR" data-language="pt-BR" aria-pressed="false" aria-label="Português">PT</button>
    </div>
  </div>
</header>
<main id="main" tabindex="-1" class="import">
  <div class="lead"><h1 data-text="importTitle">Import a file</h1><p class="muted" data-text="importLead"></p></div>
  <form id="drop" class="drop panel">
    <fieldset class="kinds">
      <legend data-text="importWhat">What does the file contain?</legend>
      <label><input type="radio" name="kind" value="stock" checked><span data-text="importKind_stock">Deliveries and stock counts</span></label>
      <label><input type="radio" name="kind" value="items"><span data-text="importKind_items">Products</span></label>
      <label><input type="radio" name="kind" value="offers"><span data-text="importKind_offers">Store prices</span></label>
      <label><input type="radio" name="kind" value="locations"><span data-text="importKind_locations">Stores</span></label>
      <label><input type="radio" name="kind" value="reservations"><span data-text="importKind_reservations">Reservations</span></label>
    </fieldset>
    <label class="file"><span data-text="importChoose">Drop a spreadsheet here, or choose a file</span>
      <input type="file" id="file" accept=".csv,.tsv,.txt,.xlsx,.gz,.xz"></label>
  </form>
  <section id="current" aria-live="polite" aria-labelledby="h-current" hidden>
    <h2 id="h-current"></h2>
    <div id="state"></div>
  </section>
  <section aria-labelledby="h-earlier" id="earlier-panel" hidden>
    <h2 id="h-earlier" data-text="importEarlier">Recent files</h2>
    <ul id="earlier" class="earlier"></ul>
  </section>
  <noscript><p class="empty">Turn on JavaScript to import files here.</p></noscript>
</main>
<div id="announcer" class="hidden" aria-live="polite" role="status"></div>
</body>
</html>

"""##
        ),
        EmbeddedFile(
name: "import.js",
text: ##"""
// The page on which staff bring in files: a file is sent, checked, and imported when they say so.
import "./importwords.js";
import { ask, get, segment } from "./api.js";
import { announce, h, say } from "./dom.js";
import { show } from "./importstate.js";
import { offerSignOut } from "./signin.js";
import { named, onLanguage, startLanguage, t, timeOfDay } from "./text.js";

const $ = (id) => document.getElementById(id);
const drop = $("drop");
const PATIENCE = 8000;
const SENDING = 600_000;

let current = null;
let shown = "";
let timer;
/** Grows with each question: the answer to an earlier one may be of another file. */
let turn = 0;

const parameters = (values) => Object.entries(values).map(([name, value]) => `${segment(name)}=${segment(value)}`).join("&");
const post = (path, options = {}, patience = PATIENCE) => ask(path, { method: "POST", ...options }, patience);

function draw(state) {
  const text = JSON.stringify(state);
  if (text === shown) return;
  shown = text;
  if (current && current.phase !== state.phase) announce(`${state.name}: ${t(`importPhase_${state.phase}`)}`);
  current = state;
  $("current").hidden = false;
  say($("h-current"), state.name);
  $("state").replaceChildren(...show(state, {
    check: (wishes) => act(`/v1/imports/${segment(state.id)}/check?${parameters(wishes)}`),
    run: () => act(`/v1/imports/${segment(state.id)}/run`),
  }));
}

/** Whether the reader may bring in nothing; the page says so then, and begins anew when somebody signs in. */
function refuse({ status }) {
  if (status !== 401 && status !== 403) return false;
  if (drop.hidden) return true;
  const why = status === 401 ? "signInHint" : "ROLE";
  drop.after(h("p", { class: "notice", role: "alert", "data-text": why }, t(why)));
  drop.hidden = true;
  $("current").hidden = true;
  return true;
}

function complain(failure) {
  if (refuse(failure)) return;
  const notice = h("p", { class: "notice", role: "alert" }, named(`importFailed_${failure.reason}`, "importFailed"));
  $("current").hidden = false;
  $("state").append(notice);
}

/** Shows the file that an answer tells of, unless the reader has turned to another meanwhile. */
async function turnTo(asking, failed = complain) {
  clearTimeout(timer);
  const mine = turn += 1;
  try {
    const { data } = await asking;
    if (mine === turn) follow(data);
    else earlier();
  } catch (failure) {
    if (mine === turn) failed(failure);
  }
}

const act = (path) => turnTo(post(path));

/** Shows a file, and how it gets on for as long as it does. */
function follow(state) {
  draw(state);
  if (location.hash !== `#${state.id}`) history.replaceState(null, "", `#${state.id}`);
  if (state.phase !== "checking" && state.phase !== "importing") {
    earlier();
    return;
  }
  timer = setTimeout(() => open(state.id), 400);
}

function open(id) {
  turnTo(get(`/v1/imports/${segment(id)}`), (failure) => {
    // A node that is starting again goes on with it; one that doesn't know the file never will.
    if (failure.status === 404) complain(failure);
    else if (!refuse(failure)) timer = setTimeout(() => open(id), 2000);
  });
}

async function send(file) {
  if (!file) return;
  const kind = new FormData(drop).get("kind");
  current = null;
  shown = "";
  $("current").hidden = false;
  say($("h-current"), file.name);
  $("state").replaceChildren(h("p", { class: "muted" }, t("importSending", { name: file.name })));
  const options = { body: file, headers: { "content-type": "application/octet-stream" } };
  await turnTo(post(`/v1/imports?${parameters({ kind, name: file.name })}`, options, SENDING));
  $("file").value = "";
}

async function earlier() {
  try {
    const { imports } = (await get("/v1/imports")).data;
    $("earlier-panel").hidden = imports.length === 0;
    $("earlier").replaceChildren(...imports.map((one) => h("li", {}, h("a", { href: `#${one.id}` }, one.name,
      h("span", {}, [one.owner, t(`importPhase_${one.phase}`), timeOfDay(new Date(one.takenAt * 1000))].filter(Boolean).join(" · "))))));
  } catch (failure) {
    // Otherwise it is asked for again after the next file.
    refuse(failure);
  }
}

function title() { document.title = `${t("importTitle")} · Estoque`; }

startLanguage();
title();
offerSignOut();
onLanguage(() => {
  title();
  shown = "";
  if (current) draw(current);
  earlier();
});
$("file").addEventListener("change", () => send($("file").files[0]));
drop.addEventListener("submit", (event) => event.preventDefault());
for (const name of ["dragenter", "dragover"]) {
  drop.addEventListener(name, (event) => { event.preventDefault(); drop.dataset.over = ""; });
}
drop.addEventListener("dragleave", () => { delete drop.dataset.over; });
drop.addEventListener("drop", (event) => {
  event.preventDefault();
  delete drop.dataset.over;
  send(event.dataTransfer.files[0]);
});
const fromAddress = () => { if (location.hash.length > 1 && location.hash !== `#main`) open(location.hash.slice(1)); };
addEventListener("hashchange", fromAddress);
fromAddress();
earlier();

"""##
        ),
        EmbeddedFile(
name: "importnotes.js",
text: ##"""
// Translates the import's findings. The server reports them as `estoque import` does: in English, and with flags.
// Only the flags and the field names are stable, so nothing here depends on the wording of a message.
import { h } from "./dom.js";
import { formatQuantity } from "./measure.js";
import { presentable } from "./reasons.js";
import { named, t } from "./text.js";

/** @typedef {{phase: string, message?: string, report?: {understood?: string | null, cameBefore?: string | null}}} ImportState */

/** For each flag that a message may recommend, the key of the text that points to the same option on the page. */
const QUESTIONS = new Map([
  ["--decimal", "importAskDecimal"], ["--map", "importAskColumns"], ["--import-id", "importAskDelivery"],
  ["--accept-short-history", "importAskHistory"], ["--new-codes", "importAskZeros"], ["--per-size", "importAskSizes"],
]);

/** The fields whose values are fixed words, not the shop's own data. */
const ENUMERATED = ["state", "kind", "online"];

/**
 * Returns a general text, followed by the server's message if the page may show it.
 * @param {string} key
 * @param {string | undefined} message
 * @returns {string}
 */
const withCause = (key, message) => [t(key), presentable(message)].filter(Boolean).join("\n\n");

/**
 * Returns what staff must decide or correct before the file can be checked.
 * @param {string} message
 * @returns {string}
 */
export function question(message) {
  if (message.includes("--at")) return t("importAskLocation");
  const [, name, column] = /--map "([^"]+)=([a-z_]+)"/.exec(message) ?? [];
  if (column) return t(column === "receive" ? "importAskQuantity" : "importAskColumn", { name, column });
  const [, key] = [...QUESTIONS].find(([flag]) => message.includes(flag)) ?? [];
  return key ? t(key) : withCause("importAskOther", message);
}

/**
 * Returns the paragraphs that say how a file was read, and why its check or import stopped.
 * @param {ImportState} state
 * @returns {HTMLElement[]}
 */
export function notes({ phase, message, report }) {
  const { understood, cameBefore } = report ?? {};
  const problem = phase === "asks" || phase === "stopped" ? message : null;
  const originals = [understood, cameBefore, problem].filter(Boolean);
  const remarks = [
    understood && (presentable(understood) ?? t("importUnderstood")),
    originals.some((text) => text.includes("--sheet NAME")) && t("importOtherSheets"),
    cameBefore && t("importCameBefore"),
  ];
  const notice = phase === "stopped" ? withCause("importStopped", message) : phase === "asks" && question(message ?? "");
  // The server's text names the lines and values concerned, so it stays available as a file.
  const details = `data:text/plain;charset=utf-8,${encodeURIComponent(`${originals.join("\n")}\n`)}`;
  return [
    ...remarks.filter(Boolean).map((text) => h("p", { class: "understood" }, text)),
    notice && h("p", { class: "notice", role: "alert" }, notice),
    originals.length > 0 && h("p", {}, h("a", { href: details, download: "import.txt" }, t("importDetails"))),
  ].filter(Boolean);
}

/**
 * Translates one change of a dry run, which the server writes as "FIELD OLD → NEW".
 * @param {string} change
 * @returns {string}
 */
export function changeText(change) {
  const [field] = change.split(" ", 1);
  const values = change.slice(field.length + 1);
  const shown = ENUMERATED.includes(field) ? values.replace(/\w+/g, (word) => named(`importValue_${word.toLowerCase()}`)) : values;
  return `${named(`importField_${field}`, "importFieldOther")}: ${shown}`;
}

/**
 * Returns the stock before or after a dry run's movement, which the server writes as decimal text for a measured item.
 * @param {{before: number | string, after: number | string, unit?: string, decimals?: number}} movement
 * @param {"before" | "after"} moment
 * @returns {string}
 */
export const movedStock = (movement, moment) => formatQuantity(Number(String(movement[moment]).replace(".", "")), movement);

/**
 * Returns the values and labels of what a column for each store or size can mean in a kind of file.
 * @param {string} kind
 * @returns {string[][]}
 */
export const spreadChoices = (kind) => [["", t("importSpreadNone")],
  ...(kind === "stock" ? ["opening", "receive", "adjust"] : ["price"]).map((name) => [name, t(`importSpread_${name}`)])];

/**
 * Returns the name of a changed record. The server names a store's price "SKU at LOCATION".
 * @param {{noun: string, name: string}} change
 * @returns {string}
 */
export const changeName = ({ noun, name }) => (noun === "offer" ? name.replace(/ at (?=\S+$)/, " @ ") : name);

"""##
        ),
        EmbeddedFile(
name: "importstate.js",
text: ##"""
// How it stands with one file, as people read it; and what can be said about a file.
import { h } from "./dom.js";
import { changeName, changeText, movedStock, notes, spreadChoices } from "./importnotes.js";
import { reasonLabel } from "./reasons.js";
import { hasText, number, t } from "./text.js";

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

"""##
        ),
        EmbeddedFile(
name: "importwords.js",
text: ##"""
// The words of the page on which staff import files, beside those of the other pages.
import { words } from "./words.js";

export const importWords = {
  en: {
    importTitle: "Import a file",
    importLead: "Every line is checked first. Nothing changes until you confirm the import.",
    importWhat: "What does the file contain?",
    importKind_stock: "Deliveries and stock counts",
    importKind_items: "Products",
    importKind_offers: "Store prices",
    importKind_locations: "Stores",
    importKind_reservations: "Reservations",
    importChoose: "Drop a spreadsheet here, or choose a file",
    importEarlier: "Recent files",
    importSending: "Uploading {name} …",
    importPhase_checking: "Checking",
    importPhase_checked: "Checked, not imported yet",
    importPhase_asks: "Needs your attention",
    importPhase_importing: "Importing",
    importPhase_imported: "Imported",
    importPhase_stopped: "Interrupted",
    importLines: { one: "{count} line so far", other: "{count} lines so far" },
    importCloseLaptop: "You can close this page; the work continues.",
    importRead: "Lines in the file",
    importWould: "To be imported",
    importDid: "Imported",
    importThere: "Already recorded",
    importPassedOver: "Skipped",
    importRefused: "Rejected",
    importUnanswered: "Not confirmed",
    importRefusedRows: "Download the rejected lines, with the reason for each",
    importDo: { one: "Import {count} line", other: "Import {count} lines" },
    importNothing: "There is nothing to import.",
    importGoOn: "Resume import",
    importDecide: "Import options",
    importAgain: "Check again",
    importDecimal: "Decimal separator",
    importDecimalAuto: "Detect automatically",
    importPoint: "Point: 12.90",
    importComma: "Comma: 12,90",
    importAt: "Location of all lines, if the file names none",
    importPerStore: "A column for each store",
    importPerSize: "A column for each size",
    importSpreadNone: "No",
    importSpread_opening: "Yes, with the opening stock",
    importSpread_receive: "Yes, with the quantity received",
    importSpread_adjust: "Yes, with the quantity adjusted",
    importSpread_price: "Yes, with the price",
    importCurrency: "Currency for prices without one, such as EUR",
    importSheet: "Name of the sheet to import",
    importColumns: "Column mapping: one per line, such as Qty=receive",
    importDelivery: "Delivery name, if this is a new delivery that repeats an earlier one",
    importContinue: "This delivery was partly imported before: add only the missing lines",
    importClearEmpty: "Erase the current value where a cell is empty",
    importShortHistory: "I have checked that this delivery was not imported before",
    importNewCodes: "Treat codes that differ only by leading zeros (123 and 00123) as different products",
    importNew: "new",
    importChanges: "Changes",
    importMovements: "Stock changes",
    importItem: "Product",
    importPlace: "Store",
    importBefore: "Before",
    importAfter: "After",
    importFirst: "Showing the first {count}.",
    importFailed: "Something went wrong. Try again, and ask your administrator if it keeps happening.",
    importFailed_BODY_TOO_LARGE: "The file is too large. Split it into smaller files.",
    importFailed_INVALID_ARGUMENT: "The file is empty, or its name or an option is too long. Correct that and try again.",
    importFailed_NOT_FOUND: "This file is no longer available. Upload it again.",
    importFailed_OVERLOADED: "This file or others are being processed. Wait a moment, then reload the page.",
    importFailed_UNREACHABLE: "The server isn’t responding. Check your connection and try again.",
    importAskDecimal: "It isn’t clear whether this file writes decimals with a point or a comma. Choose the decimal separator below, then check again.",
    importAskColumn: "The column “{column}” is missing. If the file calls it something else, enter Name={column} under “Column mapping”, with the file’s name for it. Then check again.",
    importAskColumns: "A required column is missing. Add it to the file, or fill in “Column mapping” below and check again.",
    importAskQuantity: "It isn’t clear what the column “{name}” means. Under “Column mapping”, enter {name}=receive for a delivery, {name}=counted for a stock count, or {name}=adjust for a correction. Then check again.",
    importAskDelivery: "Lines like these were imported before. If this is a new delivery, enter a delivery name below. If it is the same one, tick “This delivery was partly imported before”. Then check again.",
    importAskHistory: "Older records have been deleted, so this delivery may have been imported before. If you are sure that it wasn’t, confirm that below and check again.",
    importAskZeros: "Some product codes seem to have lost their leading zeros. Format the column as text, enter the codes again and upload the file again. If they really are different products, confirm that below.",
    importAskLocation: "Say where these goods are, in one of three ways: a column with the location, one location for all lines, or a column for each store. Then check again.",
    importAskSizes: "The file needs exactly one column of quantities, or a column for each size. Choose that below, then check again.",
    importAskOther: "The file couldn’t be checked, and nothing was imported. Make sure that it opens in a spreadsheet, that you chose the right kind of file above, and that it has the right columns. Then try again.",
    importStopped: "The import stopped before the end. You can resume it: no line is imported twice.",
    importOtherSheets: "The file has several sheets, and only one was read. To use another, enter its name in the import options.",
    importUnderstood: "The file’s format was detected automatically. Some columns may have been renamed or ignored, and hidden rows are included. Check the result.",
    importCameBefore: "Some of these lines were imported before, and aren’t added again. If this is a new delivery, enter a delivery name in the import options.",
    importDetails: "Download the technical details",
    importWhy_BELOW_ZERO: "The count would make the stock negative. Count again.",
    importWhy_HAS_STOCK: "The store already has stock of this product. Correct it with a count.",
    importWhy_COUNT_OUTDATED: "The stock has changed since the count began. Count again.",
    importWhy_HISTORY_DROPPED: "The line may have been imported before. Check that, then confirm it in the import options.",
    importWhy_INVALID_CELL: "A cell has an error, a formula without a result, or a rounded code. Correct it in the spreadsheet.",
    importWhy_INVALID_DOCUMENT: "The document number or reason isn’t valid. Correct it.",
    importWhy_INVALID_LOCATION: "The store code isn’t valid. Correct it.",
    importWhy_INVALID_NUMBER: "A number isn’t valid. Check it and the decimal separator.",
    importWhy_INVALID_PRICE: "The price isn’t valid or has no currency. Check it and the import options.",
    importWhy_INVALID_QUANTITY: "The quantity isn’t valid. Correct it.",
    importWhy_INVALID_SKU: "The product code isn’t valid. Correct it.",
    importWhy_INVALID_WORD: "A cell has a value that its column doesn’t accept. Correct it.",
    importWhy_ITEM_NOT_FOUND: "Product not found. Check the code, or import the product first.",
    importWhy_LOCATION_NOT_FOUND: "Store not found. Check the code, or import the store first.",
    importWhy_MALFORMED_CSV: "The line can’t be read. Check its quotation marks.",
    importWhy_NOT_THERE_YET: "The product or store is new, and needs a name. Add it.",
    importWhy_REPEATED: "Several lines are about the same product or store. Combine them.",
    importWhy_ROLE: "You don’t have permission to import this. Ask your administrator.",
    importWhy_STORE_SCOPE: "You don’t have permission for this store. Ask your administrator.",
    importWhy_WRONG_COLUMNS: "The line has too many or too few columns. Check its separators.",
    importField_attributes: "Attributes",
    importField_barcodes: "Barcodes",
    importField_bound: "Quantity limit",
    importField_cases: "Case barcodes",
    importField_image: "Image",
    importField_kind: "Type",
    importField_name: "Name",
    importField_online: "Sells online",
    importField_price: "Price",
    importField_priority: "Priority",
    importField_state: "Status",
    importField_title: "Name",
    importField_decimals: "Decimal places",
    importField_options: "Options",
    importField_product: "Group of variants",
    importField_product_title: "Name of the group of variants",
    importField_scale_code: "Code on the scale",
    importField_scale_labels: "Scale labels",
    importField_tax_id: "Tax number",
    importField_tolerance: "Tolerance",
    importField_unit: "Unit",
    importFieldOther: "Other field",
    importValue_active: "active",
    importValue_archived: "archived",
    importValue_closed: "closed",
    importValue_draining: "closing down",
    importValue_no: "no",
    importValue_store: "store",
    importValue_warehouse: "warehouse",
    importValue_yes: "yes",
  },
  "pt-BR": {
    importTitle: "Importar um arquivo",
    importLead: "Todas as linhas são conferidas primeiro. Nada muda até você confirmar a importação.",
    importWhat: "O que o arquivo contém?",
    importKind_stock: "Entradas e contagens de estoque",
    importKind_items: "Produtos",
    importKind_offers: "Preços por loja",
    importKind_locations: "Lojas",
    importKind_reservations: "Reservas",
    importChoose: "Arraste uma planilha para cá ou escolha um arquivo",
    importEarlier: "Arquivos recentes",
    importSending: "Enviando {name} …",
    importPhase_checking: "Conferindo",
    importPhase_checked: "Conferido, ainda não importado",
    importPhase_asks: "Precisa da sua atenção",
    importPhase_importing: "Importando",
    importPhase_imported: "Importado",
    importPhase_stopped: "Interrompido",
    importLines: { one: "{count} linha até agora", other: "{count} linhas até agora" },
    importCloseLaptop: "Você pode fechar esta página; o processamento continua.",
    importRead: "Linhas no arquivo",
    importWould: "A importar",
    importDid: "Importadas",
    importThere: "Já registradas",
    importPassedOver: "Ignoradas",
    importRefused: "Rejeitadas",
    importUnanswered: "Sem confirmação",
    importRefusedRows: "Baixar as linhas rejeitadas, com o motivo de cada uma (em inglês)",
    importDo: { one: "Importar {count} linha", other: "Importar {count} linhas" },
    importNothing: "Não há nada a importar.",
    importGoOn: "Retomar importação",
    importDecide: "Opções de importação",
    importAgain: "Conferir de novo",
    importDecimal: "Separador decimal",
    importDecimalAuto: "Detectar automaticamente",
    importPoint: "Ponto: 12.90",
    importComma: "Vírgula: 12,90",
    importAt: "Local de todas as linhas, se o arquivo não indicar",
    importPerStore: "Uma coluna por loja",
    importPerSize: "Uma coluna por tamanho",
    importSpreadNone: "Não",
    importSpread_opening: "Sim, com o estoque inicial",
    importSpread_receive: "Sim, com a quantidade recebida",
    importSpread_adjust: "Sim, com a quantidade ajustada",
    importSpread_price: "Sim, com o preço",
    importCurrency: "Moeda dos preços sem moeda, como BRL",
    importSheet: "Nome da aba a importar",
    importColumns: "Correspondência de colunas: uma por linha, como Qtd=receive",
    importDelivery: "Nome da entrega, se for uma entrega nova igual a uma anterior",
    importContinue: "Esta entrega já foi importada em parte: incluir só as linhas que faltam",
    importClearEmpty: "Apagar o valor atual quando a célula estiver vazia",
    importShortHistory: "Conferi que esta entrega não foi importada antes",
    importNewCodes: "Tratar códigos que só diferem nos zeros à esquerda (123 e 00123) como produtos diferentes",
    importNew: "novo",
    importChanges: "Alterações",
    importMovements: "Alterações de estoque",
    importItem: "Produto",
    importPlace: "Loja",
    importBefore: "Antes",
    importAfter: "Depois",
    importFirst: "Mostrando as primeiras {count} linhas.",
    importFailed: "Algo deu errado. Tente de novo e, se o problema continuar, fale com o administrador.",
    importFailed_BODY_TOO_LARGE: "O arquivo é grande demais. Divida-o em arquivos menores.",
    importFailed_INVALID_ARGUMENT: "O arquivo está vazio, ou o nome dele ou uma opção é longa demais. Corrija e tente de novo.",
    importFailed_NOT_FOUND: "Este arquivo não está mais disponível. Envie-o de novo.",
    importFailed_OVERLOADED: "Este ou outros arquivos estão sendo processados. Aguarde um pouco e recarregue a página.",
    importFailed_UNREACHABLE: "O servidor não responde. Verifique a conexão e tente de novo.",
    importAskDecimal: "Não está claro se este arquivo usa ponto ou vírgula nos decimais. Escolha o separador decimal abaixo e confira de novo.",
    importAskColumn: "Falta a coluna “{column}”. Se ela tem outro nome no arquivo, digite Nome={column} em “Correspondência de colunas”, com o nome usado no arquivo. Depois, confira de novo.",
    importAskColumns: "Falta uma coluna obrigatória. Inclua-a no arquivo, ou preencha “Correspondência de colunas” abaixo e confira de novo.",
    importAskQuantity: "Não está claro o que a coluna “{name}” significa. Em “Correspondência de colunas”, digite {name}=receive para uma entrada, {name}=counted para uma contagem ou {name}=adjust para um ajuste. Depois, confira de novo.",
    importAskDelivery: "Linhas como estas já foram importadas. Se a entrega é nova, dê um nome a ela abaixo. Se é a mesma, marque “Esta entrega já foi importada em parte”. Depois, confira de novo.",
    importAskHistory: "Os registros mais antigos foram apagados, e esta entrega pode já ter sido importada. Se tiver certeza de que não foi, confirme abaixo e confira de novo.",
    importAskZeros: "Alguns códigos de produto parecem ter perdido os zeros à esquerda. Formate a coluna como texto, digite os códigos de novo e reenvie o arquivo. Se forem mesmo produtos diferentes, confirme abaixo.",
    importAskLocation: "Diga onde estão estes produtos, de uma destas três formas: uma coluna com o local, um local para todas as linhas ou uma coluna por loja. Depois, confira de novo.",
    importAskSizes: "O arquivo precisa de exatamente uma coluna de quantidades, ou de uma coluna por tamanho. Indique isso abaixo e confira de novo.",
    importAskOther: "Não foi possível conferir o arquivo, e nada foi importado. Verifique se ele abre em uma planilha, se você escolheu o tipo certo acima e se ele tem as colunas certas. Depois, tente de novo.",
    importStopped: "A importação parou antes do fim. Você pode retomá-la: nenhuma linha é importada duas vezes.",
    importOtherSheets: "O arquivo tem várias abas, e só uma foi lida. Para usar outra, informe o nome dela nas opções de importação.",
    importUnderstood: "O formato do arquivo foi detectado automaticamente. Algumas colunas podem ter sido renomeadas ou ignoradas, e as linhas ocultas são incluídas. Confira o resultado.",
    importCameBefore: "Algumas destas linhas já foram importadas e não entram de novo. Se a entrega é nova, dê um nome a ela nas opções de importação.",
    importDetails: "Baixar os detalhes técnicos (em inglês)",
    importWhy_BELOW_ZERO: "A contagem deixaria o estoque negativo. Conte de novo.",
    importWhy_HAS_STOCK: "A loja já tem estoque deste produto. Corrija com uma contagem.",
    importWhy_COUNT_OUTDATED: "O estoque mudou desde o início da contagem. Conte de novo.",
    importWhy_HISTORY_DROPPED: "A linha pode já ter sido importada. Verifique e confirme nas opções de importação.",
    importWhy_INVALID_CELL: "Uma célula tem um erro, uma fórmula sem resultado ou um código arredondado. Corrija-a na planilha.",
    importWhy_INVALID_DOCUMENT: "O número do documento ou o motivo não é válido. Corrija-o.",
    importWhy_INVALID_LOCATION: "O código da loja não é válido. Corrija-o.",
    importWhy_INVALID_NUMBER: "Um número não é válido. Confira o valor e o separador decimal.",
    importWhy_INVALID_PRICE: "O preço não é válido ou está sem moeda. Confira o valor e as opções de importação.",
    importWhy_INVALID_QUANTITY: "A quantidade não é válida. Corrija-a.",
    importWhy_INVALID_SKU: "O código do produto não é válido. Corrija-o.",
    importWhy_INVALID_WORD: "Uma célula tem um valor que a coluna não aceita. Corrija-a.",
    importWhy_ITEM_NOT_FOUND: "Produto não encontrado. Confira o código ou importe o produto primeiro.",
    importWhy_LOCATION_NOT_FOUND: "Loja não encontrada. Confira o código ou importe a loja primeiro.",
    importWhy_MALFORMED_CSV: "Não foi possível ler a linha. Confira as aspas.",
    importWhy_NOT_THERE_YET: "O produto ou a loja ainda não existe e precisa de um nome. Informe-o.",
    importWhy_REPEATED: "Há várias linhas sobre o mesmo produto ou a mesma loja. Junte-as.",
    importWhy_ROLE: "Você não tem permissão para importar isto. Fale com o administrador.",
    importWhy_STORE_SCOPE: "Você não tem permissão para esta loja. Fale com o administrador.",
    importWhy_WRONG_COLUMNS: "A linha tem colunas a mais ou a menos. Confira os separadores.",
    importField_attributes: "Atributos",
    importField_barcodes: "Códigos de barras",
    importField_bound: "Limite de quantidade",
    importField_cases: "Códigos de caixa",
    importField_image: "Imagem",
    importField_kind: "Tipo",
    importField_name: "Nome",
    importField_online: "Vende on-line",
    importField_price: "Preço",
    importField_priority: "Prioridade",
    importField_state: "Situação",
    importField_title: "Nome",
    importField_decimals: "Casas decimais",
    importField_options: "Opções",
    importField_product: "Grupo de variações",
    importField_product_title: "Nome do grupo de variações",
    importField_scale_code: "Código na balança",
    importField_scale_labels: "Etiquetas de balança",
    importField_tax_id: "CNPJ ou NIF",
    importField_tolerance: "Tolerância",
    importField_unit: "Unidade",
    importFieldOther: "Outro campo",
    importValue_active: "ativo",
    importValue_archived: "arquivado",
    importValue_closed: "fechado",
    importValue_draining: "em encerramento",
    importValue_no: "não",
    importValue_store: "loja",
    importValue_warehouse: "depósito",
    importValue_yes: "sim",
  },
};

Object.assign(words.en, importWords.en);
Object.assign(words["pt-BR"], importWords["pt-BR"]);

"""##
        ),
        EmbeddedFile(
name: "journal.js",
text: ##"""
// The newest rows of the journal, as they are written; filtered, and further back on request.
import { get } from "./api.js";
import { h, say } from "./dom.js";
import { formatQuantity } from "./measure.js";
import { table } from "./nodes.js";
import { presentable, reasonLabel } from "./reasons.js";
import { hasText, named, number, onLanguage, t, timeOfDay } from "./text.js";

const ROWS = 30;
/** So many rows are looked through at a time for those that a filter lets pass. */
const SEARCHED = 500;
const [root, filters, pause, older, reach] = ["journal", "filters", "pause", "older", "reach"].map((id) => document.getElementById(id));
let page = { entries: [], nextPageToken: null };
let isPaused = false;
let asked = 0;
let shown = "";
let last = 0;

const quantitiesOf = (line) => Object.fromEntries(["requested", "available", "unreachable"].map((name) => [name, formatQuantity(line[name] ?? 0, line)]));

function refusal({ reason, detail, lines, sku, location }, documentId) {
  const short = lines?.slice(0, 3).map((line) => h("span", { class: "move" },
    `${line.sku}${line.location ? ` @ ${line.location}` : ""}: ${t(line.unreachable ? "shortLineUnreachable" : "shortLine", quantitiesOf(line))}`));
  const subject = presentable(detail) ?? ([sku, location].filter(Boolean).join(" @ ") || documentId);
  return [h("strong", { class: "move", "data-reason": reason }, reasonLabel(reason)), " ", short ?? subject];
}

/** Translates the reasons that the ledger writes itself. Any other reason is the user's own text. */
const cause = (reason) => (hasText(`cause_${reason}`) ? t(`cause_${reason}`) : reason);

function effect(entry) {
  if (entry.refusal) return refusal(entry.refusal, entry.document);
  const buckets = ["onHand", "reserved", "allotted", "unavailable", "incoming"];
  const moves = entry.movements.slice(0, 3).map((movement) => {
    const changes = buckets.filter((bucket) => movement[bucket] !== 0)
      .map((bucket) => `${t({ incoming: "onItsWay", allotted: "allottedUnits" }[bucket] ?? bucket)} ${formatQuantity(movement[bucket], movement, { signDisplay: "always" })}`);
    return h("span", { class: "move" }, `${movement.sku} @ ${movement.location} `, h("span", { class: "number" }, changes.join(", ")));
  });
  if (entry.movements.length > 3) moves.push(h("span", { class: "muted" }, `+ ${number(entry.movements.length - 3)}`));
  return moves.length ? moves : h("span", { class: "muted" }, entry.document ?? entry.fact?.location ?? cause(entry.reason) ?? "–");
}

/** The labels of rows whose reason says more than their kind. */
const KINDS_BY_REASON = { "SUBMIT_FACTS CONNECTED": "storeConnected", "RELEASE UNPAID": "orderExpired" };
const kindName = (entry) => named(KINDS_BY_REASON[`${entry.kind} ${entry.reason}`] ?? entry.kind, "otherKind");

function row(entry) {
  return h("tr", { class: entry.sequence > last && last > 0 ? "new" : null, "data-kind": entry.kind },
    h("td", { class: "number right" }, number(entry.position)),
    h("td", { class: "number" }, timeOfDay(new Date(entry.time))),
    h("td", {}, h("span", { class: "kind" }, kindName(entry)), entry.refused ? h("span", { class: "bad" }, ` ${t("refused")}`) : null),
    h("td", { class: "who" }, entry.actor ?? h("span", { class: "muted" }, t(entry.curedBy ? "lateFact" : "expiry"))),
    h("td", { class: "effect" }, effect(entry)));
}

const wanted = () => filters.words.value.toLowerCase().split(/\s+/).filter(Boolean);
const isFiltered = () => filters.refused.checked || wanted().length > 0;

function passes(entry) {
  const places = [...entry.movements, ...entry.refusal?.lines ?? []].flatMap(({ sku, location }) => [sku, location]);
  const label = entry.refusal && reasonLabel(entry.refusal.reason);
  const text = [kindName(entry), label, entry.actor, entry.document, entry.reason, entry.refusal?.reason, entry.refusal?.detail, ...places]
    .join(" ").toLowerCase();
  return (entry.refused || !filters.refused.checked) && wanted().every((word) => text.includes(word));
}

/** Nothing is drawn when nothing is new. */
function draw() {
  const entries = page.entries.filter(passes);
  older.disabled = !page.nextPageToken;
  say(reach, page.entries.length ? t("journalReach", { from: page.entries.at(-1).position, to: page.entries[0].position }) : "");
  const key = JSON.stringify([entries.map((entry) => entry.sequence), isFiltered(), document.documentElement.lang]);
  if (key === shown) return;
  shown = key;
  root.replaceChildren(entries.length
    ? table("journal", ["position", "time", "what", "who", "effect"], entries.map(row), [0])
    : h("p", { class: "muted" }, t(isFiltered() ? "journalNoMatch" : "journalEmpty")));
  last = Math.max(last, page.entries[0]?.sequence ?? 0);
}

async function load(token) {
  const turn = ++asked;
  const query = new URLSearchParams({ page_size: isFiltered() ? SEARCHED : ROWS, ...(token && { page_token: token }) });
  const { data } = await get(`/v1/movements?${query}`);
  if (turn !== asked) return;
  page = data;
  draw();
}

function setPaused(isSo) {
  isPaused = isSo;
  asked += 1;
  pause.dataset.text = isPaused ? "resume" : "pause";
  pause.setAttribute("aria-pressed", String(isPaused));
  say(pause, t(pause.dataset.text));
}

export async function refreshJournal() {
  if (!isPaused) await load();
}

pause.addEventListener("click", () => setPaused(!isPaused));
older.addEventListener("click", () => {
  setPaused(true);
  load(page.nextPageToken).catch(() => say(reach, t("journalFailed")));
});
filters.addEventListener("input", draw);
filters.addEventListener("submit", (event) => event.preventDefault());
onLanguage(draw);

"""##
        ),
        EmbeddedFile(
name: "lines.js",
text: ##"""
// The lines of a cart or an order, and what they come to.
import { amount, unitPrice } from "./amounts.js";
import { get, segment } from "./api.js";
import { h } from "./dom.js";
import { openingHours } from "./hours.js";
import { isMeasured, linePrice } from "./measure.js";
import { picture } from "./picture.js";
import { money, t, total } from "./text.js";
import { optionsText } from "./variants.js";

/** Items and places by their ids; asked for once. */
const items = new Map();
const places = new Map();

export async function learn(lines) {
  const ask = (known, path, ids) => [...new Set(ids)].filter((id) => !known.has(id)).map(async (id) => {
    try { known.set(id, (await get(`${path}/${segment(id)}`)).data); } catch { /* the id has to do */ }
  });
  await Promise.all([...ask(items, "/v1/items", lines.map((line) => line.sku)), ...ask(places, "/v1/locations", lines.map((line) => line.location))]);
}

export const itemOf = (sku) => items.get(sku) ?? { sku };
export const titleOf = (sku) => itemOf(sku).title || sku;
/** The percentage by which the quantity that is handed over may differ from the line's. */
export const toleranceOf = (line) => (isMeasured(line) && itemOf(line.sku).tolerance) || 0;
export const placesOf = (lines) => [...new Set(lines.map((line) => places.get(line.location)?.name || line.location))].join(" + ");

/** Returns a store's address and opening hours, or null if it has neither. */
export function storeCard(id) {
  const store = places.get(id);
  if (!store?.address && !store?.openingHours) return null;
  return h("div", { class: "store-card" }, h("p", { class: "store-name" }, store.name || id),
    store.address && h("p", { class: "store-address" }, store.address), openingHours(store));
}

/** Lists lines at their own `price`. `controls(line)` gives what stands before and behind it, where it can be changed. */
export function lineList(lines, controls = (line) => [h("span", { class: "number line-amount" }, isMeasured(line) ? amount(line.quantity, line) : `× ${line.quantity}`)]) {
  return h("ul", { class: "lines" }, lines.map((line) => {
    const item = itemOf(line.sku);
    const [before, behind] = controls(line);
    const each = line.price && (isMeasured(line) ? unitPrice(line.price, line) : line.quantity > 1 && t("each", { price: money(line.price) }));
    return h("li", { class: "line" }, picture(item),
      h("div", { class: "line-text" }, h("a", { href: `/item/${segment(line.sku)}`, class: "line-title" }, titleOf(line.sku)),
        h("p", { class: "muted small" }, [optionsText(item), t("fromPlace", { place: placesOf([line]) }), each].filter(Boolean).join(" · "))),
      h("div", { class: "line-amounts" }, before, h("p", { class: "number line-price" }, money(linePrice(line.price, line.quantity, line))), behind));
  }));
}

/** Returns a note that the total may still change with the weight, or null if no line has a tolerance. */
export function toleranceNote(lines) {
  const percent = Math.max(0, ...lines.map(toleranceOf));
  return percent > 0 ? h("p", { class: "muted small tolerance-note" }, t("toleranceNote", { percent })) : null;
}

export function sum(lines, label = t("total"), className = "total") {
  const text = total(lines.map((line) => [linePrice(line.price, line.quantity, line), 1]));
  return text ? h("p", { class: className }, h("span", {}, label), h("strong", { class: "number" }, text)) : null;
}

"""##
        ),
        EmbeddedFile(
name: "measure.js",
text: ##"""
// Quantities of goods that are sold by weight, length or volume; the twin of `Measure` in the ledger.
//
// A quantity is a whole number of the item's smallest step: 1250 with 3 decimals is 1.250 kg. A price is for one whole
// unit. No function here computes with fractions, so a page and the ledger always agree to the cent.
import { number } from "./text.js";

/**
 * Any object that the API gave `unit` and `decimals`, such as an item, a stock level or a line.
 * Without them, it is sold by the piece.
 * @typedef {{ unit?: string | null, decimals?: number | null } | null | undefined} Measured
 */

/** @type {Record<string, string>} */
const SYMBOLS = { l: "L", ml: "mL", m2: "m²", m3: "m³" };

/** @param {Measured} measure */
export const isMeasured = (measure) => Boolean(measure?.unit) && measure?.unit?.toUpperCase() !== "PIECE";

/** @param {Measured} measure */
const placesOf = (measure) => measure?.decimals ?? 0;

/**
 * Returns only the `unit` and `decimals` of an object, to copy them into another one.
 * @param {Measured} measure
 */
export const measureOf = (measure) => (isMeasured(measure) ? { unit: measure?.unit, decimals: placesOf(measure) } : {});

/**
 * Returns the quantity of one whole unit: 1000 for kilograms with 3 decimals, and 1 for pieces.
 * @param {Measured} measure
 */
export const wholeUnit = (measure) => 10 ** placesOf(measure);

/**
 * Returns the unit's symbol, such as "kg", or "" for pieces.
 * @param {Measured} measure
 */
export function unitSymbol(measure) {
  const unit = isMeasured(measure) ? String(measure?.unit).toLowerCase() : "";
  return Object.hasOwn(SYMBOLS, unit) ? SYMBOLS[unit] : unit;
}

/**
 * Parses typed text with a point or a comma, such as "0,350", into a quantity.
 *
 * The result is NaN for a sign, a thousands separator, or more decimal places than the item has.
 * @param {string} text
 * @param {Measured} measure
 */
export function parseQuantity(text, measure) {
  const [, whole = "", fraction = ""] = /^(\d*)(?:[.,](\d+))?$/.exec(text.trim()) ?? [];
  if (!(whole || fraction) || fraction.length > placesOf(measure)) return Number.NaN;
  const quantity = Number(whole + fraction.padEnd(placesOf(measure), "0"));
  return Number.isSafeInteger(quantity) ? quantity : Number.NaN;
}

/**
 * Returns a quantity as text with a point and all its decimal places, such as "1.250".
 * @param {number} quantity
 * @param {Measured} measure
 */
function decimalText(quantity, measure) {
  const places = placesOf(measure);
  const digits = String(Math.abs(quantity)).padStart(places + 1, "0");
  const point = digits.length - places;
  return `${quantity < 0 ? "-" : ""}${digits.slice(0, point)}${places ? "." : ""}${digits.slice(point)}`;
}

/**
 * Returns a quantity for an input field, in the reader's language, which `parseQuantity` reads back: "1,250".
 * @param {number} quantity
 * @param {Measured} measure
 */
export const quantityText = (quantity, measure) => decimalText(quantity, measure).replace(".", number(0.5).includes(",") ? "," : ".");

/**
 * Returns a quantity for reading, in the reader's language: "1.250 kg", or "1,250" for pieces.
 * @param {number} quantity
 * @param {Measured} measure
 * @param {object} options Further options of `Intl.NumberFormat`, such as `signDisplay`.
 */
export function formatQuantity(quantity, measure, options = {}) {
  const places = placesOf(measure);
  // `Intl.NumberFormat` takes decimal text exactly, without converting it to floating point.
  const digits = number(decimalText(quantity, measure), { minimumFractionDigits: places, maximumFractionDigits: places, ...options });
  return isMeasured(measure) ? `${digits}\u00a0${unitSymbol(measure)}` : digits;
}

/**
 * Returns a line's total in minor units, rounded once, with halves away from zero.
 * @param {number} amount The price of one whole unit, in minor units.
 * @param {number} quantity
 * @param {Measured} measure
 */
export function lineTotal(amount, quantity, measure) {
  const exact = BigInt(amount) * BigInt(quantity);
  const unit = BigInt(wholeUnit(measure));
  return Number((exact + (exact < 0n ? -unit : unit) / 2n) / unit);
}

/**
 * Returns a line's total as a price that `money` can show, or null if the line has no price.
 * @param {{ amount: number, currency: string } | null | undefined} price The price of one whole unit.
 * @param {number} quantity
 * @param {Measured} measure
 */
export const linePrice = (price, quantity, measure) => (price ? { amount: lineTotal(price.amount, quantity, measure), currency: price.currency } : null);

"""##
        ),
        EmbeddedFile(
name: "nearby.js",
text: ##"""
// Sorts stores by their distance from the customer. The position stays in this page: it is never sent or stored.
import { list } from "./api.js";
import { h, say } from "./dom.js";
import { number, t } from "./text.js";

/** @typedef {{ latitude: number, longitude: number }} Point */
/** @typedef {{ location: string, address?: string, coordinates?: string }} Store */

const EARTH_RADIUS_KM = 6371;
const POSITION_TIMEOUT_MS = 15_000;

/**
 * The customer's position, once they have chosen to share it with the page.
 *
 * @type {Point | null}
 */
let position = null;

/**
 * Returns the distance along the earth's surface, by the haversine formula.
 *
 * @param {Point} from
 * @param {Point} to
 * @returns {number}
 */
function kilometres(from, to) {
  const radians = Math.PI / 180;
  const north = Math.sin(((to.latitude - from.latitude) * radians) / 2) ** 2;
  const east = Math.sin(((to.longitude - from.longitude) * radians) / 2) ** 2;
  const haversine = north + east * Math.cos(from.latitude * radians) * Math.cos(to.latitude * radians);
  return 2 * EARTH_RADIUS_KM * Math.asin(Math.sqrt(Math.min(haversine, 1)));
}

/** The details of all stores, and a button that sorts them by distance. */
export class Nearby {
  #message = h("p", { class: "muted small", role: "status" });
  /** The element is hidden unless there is something to sort, and the browser can locate the customer. */
  node = h("div", { class: "nearby", hidden: true },
    h("button", { type: "button", class: "button", onclick: () => this.#locate() }, t("sortByDistance")), this.#message);
  /** @type {Map<string, Store>} */
  #stores = new Map();
  #onChange;

  /** @param {() => void} onChange Is called when the stores' details or the customer's position have arrived. */
  constructor(onChange) { this.#onChange = onChange; }

  /**
   * Loads the stores' details, unless they are loaded already. If that fails, the stores are shown without them.
   *
   * @returns {Promise<void>}
   */
  async load() {
    if (this.#stores.size) return;
    const { rows } = await list("/v1/locations", "locations").catch(() => ({ rows: [] }));
    for (const store of rows) this.#stores.set(store.location, store);
    this.#onChange();
  }

  /**
   * @param {string} id
   * @returns {string | undefined}
   */
  addressOf(id) { return this.#stores.get(id)?.address; }

  /**
   * @param {string} id
   * @returns {string | null} A text such as "2.4 km", or null if the distance is unknown.
   */
  distanceOf(id) {
    const distance = this.#kilometresTo(id);
    if (distance === Infinity) return null;
    return number(distance, { style: "unit", unit: "kilometer", maximumFractionDigits: distance < 10 ? 1 : 0 });
  }

  /**
   * Returns the stores with the nearest first, and shows the button if it can change that order.
   *
   * @template {{ location: string }} Place
   * @param {Place[]} places
   * @returns {Place[]} Stores whose distance is unknown come last, in their original order.
   */
  arrange(places) {
    const located = places.filter(({ location }) => this.#stores.get(location)?.coordinates);
    // Browsers give the position only to pages that came over HTTPS or from the same machine.
    this.node.hidden = !isSecureContext || !navigator.geolocation || places.length < 2 || located.length === 0;
    const measured = places.map((place) => ({ place, distance: this.#kilometresTo(place.location) }));
    return measured.sort((one, other) => one.distance - other.distance || 0).map(({ place }) => place);
  }

  /**
   * @param {string} id
   * @returns {number}
   */
  #kilometresTo(id) {
    const coordinates = this.#stores.get(id)?.coordinates;
    if (!position || !coordinates) return Infinity;
    const [latitude, longitude] = coordinates.split(",").map(Number);
    return kilometres(position, { latitude, longitude });
  }

  /** @returns {void} */
  #locate() {
    say(this.#message, t("locating"));
    navigator.geolocation.getCurrentPosition(({ coords }) => {
      position = { latitude: coords.latitude, longitude: coords.longitude };
      say(this.#message, t("sortedByDistance"));
      this.#onChange();
    }, () => say(this.#message, t("noPosition")), { timeout: POSITION_TIMEOUT_MS });
  }
}

"""##
        ),
        EmbeddedFile(
name: "nodes.js",
text: ##"""
// The nodes and members of the cluster as tables.
import { h } from "./dom.js";
import { presentable } from "./reasons.js";
import { age, hasText, named, number, t } from "./text.js";

const dash = () => h("span", { class: "muted" }, "–");
const cell = (content, className) => h("td", { class: className }, content ?? dash());

/** An age that may be hours or days. */
export function duration(milliseconds) {
  const hours = Math.floor(milliseconds / 3_600_000);
  if (hours < 2) return age(milliseconds);
  return hours < 48 ? `${number(hours)}\u00a0h` : `${number(Math.floor(hours / 24))}\u00a0d`;
}

/** What is known of each member: what it says of itself, and what the leader says of it. */
export function nodeRows({ node, leader, members }) {
  return members.map((member) => {
    const own = member.state;
    const isLost = member.silentMs !== null && member.silentMs > 1500;
    const isSilent = own === null && member.unansweredMs !== null;
    // A new leader begins by knowing nothing of a member, which is not the same as its having nothing.
    const isUnknown = own === null && !member.position;
    return {
      id: member.id,
      hasVote: member.part === "voter" || member.part === "incoming",
      isHere: member.id === node.id,
      url: /^https?:\/\//.test(member.url) ? `${member.url}/ops` : null,
      role: own?.role ?? null,
      term: own?.term ?? null,
      position: isUnknown ? null : own?.position ?? member.position,
      lag: isUnknown ? null : member.id === leader?.id ? 0 : member.lag,
      age: own ? own.stalenessMs : undefined,
      state: member.connection,
      silent: isSilent || isLost ? Math.max(member.unansweredMs ?? 0, isLost ? member.silentMs : 0, member.disconnectedMs ?? 0) : null,
    };
  });
}

/** Whether writes go on, what would stop them and what to do, and for how long that has been so. */
export function verdict(state) {
  const voters = nodeRows(state).filter((row) => row.hasVote);
  const lost = voters.filter((row) => row.silent !== null);
  const spare = voters.length - lost.length - Math.floor(voters.length / 2) - 1;
  const values = { all: voters.length, up: voters.length - lost.length, lost: lost.map((row) => row.id).join(", "), count: Math.max(0, spare) };
  if (lost.length === 0) return spare === 0 ? ["warn", t("verdictAlone", values)] : ["good", t("verdictWell", values)];
  const lasted = Math.min(...lost.map((row) => row.silent));
  if (spare < 0) return ["bad", t("verdictStopped", values), lasted];
  return ["warn", t(spare === 0 ? "verdictLast" : "verdictSome", values), lasted];
}

/** A connection that has failed is described by the node, in English. */
const connection = (state) => (hasText(state) ? t(state) : presentable(state) ?? t("notConnected"));

/** The table of nodes. */
export function nodesTable(state) {
  const rows = nodeRows(state).map((row) => h("tr", { "data-node": row.id, "data-role": row.role },
    h("th", { scope: "row" }, h("a", { class: "node-name", href: !row.isHere && row.url }, row.id), row.isHere ? h("span", { class: "here" }, t("askedHere")) : null),
    cell(row.role ? h("span", { class: "role", "data-role": row.role }, named(row.role)) : null),
    cell(row.term === null ? null : number(row.term), "number right"),
    cell(row.position === null ? null : number(row.position), "number right"),
    cell(row.lag === null ? null : t("lagEntries", { count: row.lag }), "number right"),
    cell(row.age === undefined ? h("span", { class: "muted", title: t("ageNotTold") }, "–", h("span", { class: "hidden" }, t("ageNotTold")))
      : row.age === null ? t("ageUnknown") : `${number(row.age)} ms`, "number right"),
    cell(row.silent ? h("span", { class: "bad" }, t("silent", { age: duration(row.silent) })) : connection(row.state))));
  return table("nodes", ["node", "role", "term", "position", "lag", "ageColumn", "state"], rows, [2, 3, 4, 5]);
}

/** The table of members, with their part in the configuration. */
export function membersTable({ members }) {
  return table("members", ["node", "part", "sending", "address", "programVersion"], members.map((member) => h("tr", {},
    h("th", { scope: "row" }, member.id), cell(named(member.part)), cell(member.mode && member.state ? named(member.mode) : null),
    cell(h("code", {}, member.peerAddress)), cell(member.version))));
}

/** A table with a caption for those who don't see its heading. */
export function table(caption, columns, rows, right = []) {
  return h("table", {}, h("caption", { class: "hidden" }, t(caption)),
    h("thead", {}, h("tr", {}, columns.map((column, index) => h("th", { scope: "col", class: right.includes(index) ? "right" : null }, t(column))))),
    h("tbody", {}, rows));
}

"""##
        ),
        EmbeddedFile(
name: "office-buying-words.js",
text: ##"""
// The words of the back office's screens "Purchases" and "Suppliers".
import { addWords } from "./office-words.js";

addWords({
  buySupplier: ["Supplier", "Fornecedor"],
  buyProducts: ["Products", "Produtos"],
  buyTotal: ["Total", "Total"],
  buyEdit: ["Edit", "Editar"],
  buyChoose: ["Choose…", "Escolha…"],
  buyChooseProduct: ["Search for a product and choose it.", "Busque um produto e escolha-o."],
  buyAboveZero: ["Enter a quantity above zero.", "Informe uma quantidade maior que zero."],
  buyBadNumber: ["Enter a number such as {example}.", "Informe um número como {example}."],
  invoiceImport: ["Import invoice", "Importar nota fiscal"],

  suppliersNone: ["No suppliers yet", "Nenhum fornecedor ainda"],
  suppliersNoneHint: [
    "Add a supplier first. Importing an invoice adds its supplier too.",
    "Cadastre primeiro um fornecedor. Importar uma nota fiscal também cadastra o fornecedor."],
  supplierNew: ["New supplier", "Novo fornecedor"],
  supplierEdit: ["Edit supplier", "Editar fornecedor"],
  supplierId: ["ID", "Código"],
  supplierName: ["Name", "Nome"],
  supplierTaxId: ["Tax ID", "CNPJ ou CPF"],
  supplierTaxIdHint: ["Invoices find their supplier by this number.", "As notas fiscais encontram o fornecedor por este número."],
  supplierContact: ["Contact", "Contato"],
  supplierCurrency: ["Currency", "Moeda"],
  supplierLeadDays: ["Days to deliver", "Prazo em dias"],
  supplierTolerance: ["Surplus accepted (%)", "Excedente aceito (%)"],
  supplierToleranceHint: ["A delivery may exceed the order by this much.", "Uma entrega pode passar do pedido até este limite."],
  supplierAddItem: ["Add a product", "Adicionar um produto"],
  supplierEditItem: ["Edit the supplier’s product", "Editar o produto do fornecedor"],
  supplierRemoveItem: ["Remove {title}", "Remover {title}"],
  supplierRemoveText: ["Existing orders don’t change.", "Os pedidos existentes não mudam."],
  supplierCode: ["Supplier’s code", "Código no fornecedor"],
  supplierCodeHint: ["As it appears on invoices.", "Como aparece nas notas fiscais."],
  supplierPack: ["Pack size", "Quantidade por embalagem"],
  supplierPackIn: ["Pack size ({unit})", "Quantidade por embalagem ({unit})"],
  supplierPackCost: ["Cost of a pack", "Custo da embalagem"],
  supplierNoItems: ["No products yet", "Nenhum produto ainda"],
  supplierNoItemsHint: [
    "Add what this supplier sells, so that orders get its packs and costs.",
    "Adicione o que este fornecedor vende, para que os pedidos usem suas embalagens e custos."],

  purchasesShow: ["Show", "Mostrar"],
  purchases_open: ["Open", "Abertos"],
  purchases_draft: ["Drafts", "Rascunhos"],
  purchases_expected: ["On the way", "A caminho"],
  purchases_closed: ["Finished", "Encerrados"],
  purchases_all: ["All", "Todos"],
  purchasesAllSuppliers: ["All suppliers", "Todos os fornecedores"],
  purchasesNone: ["No purchase orders here", "Nenhum pedido de compra aqui"],
  purchasesNoneHint: [
    "A purchase order brings goods from a supplier to a store or warehouse.",
    "Um pedido de compra traz mercadorias de um fornecedor para uma loja ou depósito."],
  purchase_DRAFT: ["Draft", "Rascunho"],
  purchase_ORDERED: ["Ordered", "Pedido feito"],
  purchase_PARTLY_RECEIVED: ["Partly received", "Recebido em parte"],
  purchase_CLOSED: ["Closed", "Encerrado"],
  purchase_CANCELLED: ["Cancelled", "Cancelado"],
  purchaseLate: ["Late", "Atrasado"],
  purchaseName: ["Purchase order", "Pedido de compra"],
  purchaseTitle: ["Purchase order {order}", "Pedido de compra {order}"],
  purchaseDeliverTo: ["Deliver to", "Entregar em"],
  purchaseExpected: ["Expected on", "Previsão de entrega"],
  purchaseExpectedHint: ["If empty, the supplier’s usual time.", "Se vazio, o prazo habitual do fornecedor."],
  purchaseCreatedAt: ["Created", "Criado em"],
  purchaseNote: ["Note", "Observação"],
  purchaseOrdered: ["Ordered", "Pedido"],
  purchaseInvoiced: ["Invoiced", "Faturado"],
  purchaseGood: ["Received", "Recebido"],
  purchaseDamaged: ["Damaged", "Avariado"],
  purchaseSurplus: ["Surplus", "Excedente"],
  purchaseCancelled: ["Cancelled", "Cancelado"],
  purchaseOpen: ["Still to come", "Falta chegar"],
  purchaseLineCost: ["Total cost", "Custo total"],
  purchaseInvoicedCost: ["Invoiced cost", "Custo faturado"],
  purchaseNew: ["New purchase order", "Novo pedido de compra"],
  purchaseNewHint: ["A draft changes no stock, and you can still edit it.", "Um rascunho não muda o estoque e ainda pode ser editado."],
  purchaseNoLines: ["Search for the products that you want to buy.", "Busque os produtos que você quer comprar."],
  purchaseCreate: ["Create draft", "Criar rascunho"],
  purchaseCreated: ["Draft created.", "Rascunho criado."],
  purchaseEditTitle: ["Edit order {order}", "Editar o pedido {order}"],
  purchasePrint: ["Print", "Imprimir"],
  purchaseBack: ["Back", "Voltar"],
  purchaseDo_PLACE: ["Place order", "Fazer o pedido"],
  purchaseTitle_PLACE: ["Place order {order}", "Fazer o pedido {order}"],
  purchaseText_PLACE: [
    "Its goods then count as on the way, and its lines can’t be edited. Print the order and send it to the supplier yourself.",
    "As mercadorias passam a contar como a caminho, e os itens não podem mais ser editados. Imprima o pedido e envie-o ao fornecedor."],
  purchaseDone_PLACE: ["Order placed.", "Pedido feito."],
  purchaseDo_CLOSE: ["Close order", "Encerrar pedido"],
  purchaseTitle_CLOSE: ["Close order {order}", "Encerrar o pedido {order}"],
  purchaseText_CLOSE: [
    "What hasn’t arrived is cancelled. This can’t be undone.",
    "O que não chegou é cancelado. Não é possível desfazer."],
  purchaseDone_CLOSE: ["Order closed.", "Pedido encerrado."],
  purchaseDo_CANCEL: ["Cancel order", "Cancelar pedido"],
  purchaseTitle_CANCEL: ["Cancel order {order}", "Cancelar o pedido {order}"],
  purchaseText_CANCEL: [
    "This can’t be undone. Estoque doesn’t notify the supplier.",
    "Não é possível desfazer. O Estoque não avisa o fornecedor."],
  purchaseDone_CANCEL: ["Order cancelled.", "Pedido cancelado."],
  purchaseReceive: ["Receive", "Receber"],
  purchaseReceiveTitle: ["Receive order {order}", "Receber o pedido {order}"],
  purchaseReceiveText: [
    "Enter what has arrived at {store}, with damaged goods in their own column. A surplus of up to {percent}% is accepted.",
    "Informe o que chegou em {store}, com as avarias na coluna própria. É aceito um excedente de até {percent}%."],
  purchaseCloses: ["Nothing more will come: close the order", "Nada mais vai chegar: encerrar o pedido"],
  purchaseTooMuch: [
    "{title}: the order allows at most {allowed} more. Receive the excess under Stock, or send it back.",
    "{title}: o pedido permite no máximo mais {allowed}. Receba o excesso em Estoque ou devolva-o."],
  purchaseReceived: ["Goods received.", "Mercadorias recebidas."],
});

"""##
        ),
        EmbeddedFile(
name: "office-buying.js",
text: ##"""
// What the screens "Purchases", "Suppliers" and "Invoices" share: fields for amounts, and links to their records.
import "./office-buying-words.js";
import { segment } from "./api.js";
import { h } from "./dom.js";
import { formatQuantity, isMeasured, parseQuantity, quantityText, unitSymbol } from "./measure.js";
import { readRows } from "./office-data.js";
import { input, Invalid } from "./office-forms.js";
import { link } from "./office-parts.js";
import { dateFormat, decimalsOf, money, t } from "./text.js";

/** @typedef {import("./measure.js").Measured} Measured */

const SUPPLIERS_MAX = 5000;

/**
 * Returns a field for a number with a fixed number of decimals, such as a weight or a cost.
 * `get` returns it in its smallest step, or null if the field is empty, or throws `Invalid`.
 * @param {number | null | undefined} value
 * @param {Measured} measure
 * @param {Record<string, unknown>} [attributes]
 */
export function decimalField(value, measure, attributes) {
  const control = input("", { inputmode: measure?.decimals ? "decimal" : "numeric", class: "decimal", ...attributes });
  /** @param {number | null | undefined} next */
  const set = (next) => { control.value = next === null || next === undefined ? "" : quantityText(next, measure); };
  const get = () => {
    if (!control.value.trim()) return null;
    const parsed = parseQuantity(control.value, measure);
    if (Number.isNaN(parsed)) throw new Invalid(t("buyBadNumber", { example: quantityText(1250, measure) }), control);
    return parsed;
  };
  set(value);
  return { control, get, set, node: isMeasured(measure) ? h("span", { class: "with-unit" }, control, unitSymbol(measure)) : control };
}

/**
 * @param {number | null | undefined} amount
 * @param {string} currency
 * @param {Record<string, unknown>} [attributes]
 */
export const costField = (amount, currency, attributes) => decimalField(amount, { decimals: decimalsOf(currency) }, attributes);

/**
 * @param {number | null | undefined} amount
 * @param {string} currency
 */
export const costText = (amount, currency) => (amount === null || amount === undefined ? "–" : money({ amount, currency }));

/**
 * Returns a column that shows one of a line's quantities in the line's unit.
 * @param {string} key The key of the column's label.
 * @param {string} member
 * @returns {import("./office-parts.js").Column}
 */
export const quantityColumn = (key, member) => ({ label: t(key), kind: "number", cell: (line) => formatQuantity(line[member], line) });

/** @param {string | null} day A date without a time, which is the same day in every time zone. */
export const dayText = (day) => (day ? dateFormat({ dateStyle: "medium", timeZone: "UTC" }).format(new Date(day)) : "–");

/** @param {string} order */
export const orderLink = (order) => link(`/office/purchases/${segment(order)}`, order);

/**
 * @param {string} supplier
 * @param {string} [name]
 */
export const supplierLink = (supplier, name) => link(`/office/suppliers/${segment(supplier)}`, name || supplier);

/** Returns all suppliers, by name. */
export async function readSuppliers() {
  const { rows } = await readRows("/v1/suppliers", "suppliers", {}, SUPPLIERS_MAX);
  return rows.sort((one, other) => one.name.localeCompare(other.name));
}

"""##
        ),
        EmbeddedFile(
name: "office-catalogue.css",
text: ##"""
/* What only the screens Today, Products and Stock need. */
.today { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 27rem), 1fr)); gap: 1rem; align-items: start; }
.today .card-head { flex-wrap: nowrap; }
.today .card-head .actions { flex: none; }
.task { display: grid; gap: .4rem; padding-top: .9rem; border-top: 1px solid var(--line); }
.task-head { display: flex; align-items: center; justify-content: space-between; gap: .75rem; }
.task-head h3 { display: flex; align-items: center; gap: .5rem; font-size: .95rem; }
.task-head .button, .task-head .badge { flex: none; }
.task ul { list-style: none; margin: 0; padding: 0; }
.task li { display: flex; flex-wrap: wrap; align-items: baseline; justify-content: space-between; gap: 0 1rem; padding: .15rem 0; overflow-wrap: anywhere; }
.task li a { min-height: 24px; min-width: 24px; text-decoration: none; }
.task li a:hover { text-decoration: underline; }
.product-name { display: flex; align-items: center; gap: .7rem; }
.office .picture { flex: none; display: grid; place-items: center; width: 38px; height: 38px; overflow: hidden; border-radius: 8px; background: var(--raised); color: var(--muted); font: 600 1.05rem var(--serif); text-transform: uppercase; }
.office .picture img { width: 100%; height: 100%; min-height: 0; object-fit: cover; }
.with-picture { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: .75rem; align-items: start; }
.office .with-picture .picture { width: 5.5rem; height: 5.5rem; font-size: 2rem; }
.selection { display: flex; flex-wrap: wrap; align-items: center; gap: .25rem 1rem; }
.editor { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); gap: 1rem; align-items: start; }
.group { display: grid; grid-template-columns: minmax(0, 1fr); gap: .5rem; justify-items: start; min-width: 0; margin: 0; padding: 0; border: 0; }
.group legend { padding: 0; margin-bottom: .2rem; }
.pairs { display: grid; gap: .5rem; width: 100%; }
.pair { display: grid; grid-template-columns: minmax(0, 2fr) minmax(0, 3fr) auto; gap: .5rem; align-items: center; }
.pair.delivery { grid-template-columns: minmax(0, 1fr) 6rem auto; overflow-wrap: anywhere; }
.changes { margin: .4rem 0 0; padding-left: 1.2rem; }
.table:not(.stacked) td .named .badge { white-space: normal; }
.sellable { display: inline-flex; flex-wrap: nowrap; align-items: center; gap: .5rem; }
.stacked .sellable { flex-direction: row-reverse; flex-wrap: wrap-reverse; justify-content: flex-end; gap: 0 .4rem; }
.table.stacked tbody tr > td:has(> .zero) { display: none; }
.table.stacked td:has(> .update) { position: absolute; top: .7rem; right: 0; grid-column: auto; }
.table.stacked tr:has(.update) > th { padding-right: 6rem; }
.editor .form > .actions { position: sticky; bottom: 0; padding-block: .6rem; border-top: 1px solid var(--line); background: var(--surface); }
.editor :is(input, textarea, button), .editor .complaint { scroll-margin-bottom: 5rem; }
@media (max-width: 1150px) {
  .editor { grid-template-columns: minmax(0, 1fr); }
}
.toolbar > .field.moment { flex: 0 1 15.5rem; }
@media (max-width: 560px) {
  .toolbar > .field.moment { flex: 1 1 100%; }
}

"""##
        ),
        EmbeddedFile(
name: "office-chart.js",
text: ##"""
// Charts of the back office. The pointer and the arrow keys read single values.
import { h, s, say } from "./dom.js";
import { number, t } from "./text.js";

/**
 * @typedef {object} Point
 * @property {string} label
 * @property {number} value
 * @property {number} [time] For steps: the milliseconds since 1970 from which the value holds.
 * @property {boolean} [isIncomplete] For bars: the value may still change.
 */

const WIDTH = 1000;
const HEIGHT = 200;

/**
 * Returns the next round number at or above a magnitude; half of it is a whole number too.
 * @param {number} value
 */
function ceiling(value) {
  if (value <= 0) return 0;
  const power = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 3, 4, 6, 8, 10].map((step) => step * power).find((step) => step >= value && step % 2 === 0);
}

/**
 * Returns a chart of bars, or of a value that changes in steps over time.
 * @param {{ label: string, points: Point[], kind?: "bars" | "steps", format?: (value: number) => string }} content
 */
export function chart({ label, points, kind = "bars", format = number }) {
  const values = points.map(({ value }) => value);
  const bottom = -ceiling(-Math.min(0, ...values)) || 0;
  const top = ceiling(Math.max(bottom ? 0 : 1, ...values));
  /** @param {number} value */
  const y = (value) => 1 + ((top - value) / (top - bottom)) * (HEIGHT - 2);
  const slot = WIDTH / points.length;
  const xs = points.map(({ time }, index) => (kind === "bars" ? slot * (index + 0.5)
    : (WIDTH * (time - points[0].time)) / (points.at(-1).time - points[0].time || 1)));
  const steps = points.map(({ value }, index) => (index ? `H${xs[index]}V${y(value)}` : `M0 ${y(value)}`)).join("");
  const width = Math.min(slot * 0.72, 70);
  const marks = kind === "bars"
    ? points.map(({ value, isIncomplete }, index) => s("rect", {
      class: isIncomplete ? "plot-bar incomplete" : "plot-bar", x: xs[index] - width / 2, width, y: Math.min(y(value), y(0)), height: Math.abs(y(value) - y(0)) }))
    : points.length > 0 && [s("path", { class: "plot-area", d: `${steps}H${WIDTH}V${y(0)}H0Z` }), s("path", { class: "plot-line", d: `${steps}H${WIDTH}` })];
  const cursor = s("path", { class: "plot-cursor" });
  const readout = h("p", { class: "plot-readout number small", role: "status" });
  let chosen = -1;
  /** @param {number} index */
  const pick = (index) => {
    chosen = index;
    const point = points[index];
    cursor.setAttribute("d", point ? `M${xs[index]} 0V${HEIGHT}` : "");
    say(readout, point ? `${point.label}: ${format(point.value)}${point.isIncomplete ? ` (${t("officeIncomplete")})` : ""}` : "");
  };
  /** @param {PointerEvent} event */
  const follow = (event) => {
    const box = picture.getBoundingClientRect();
    const x = ((event.clientX - box.left) / box.width) * WIDTH;
    pick(kind === "bars" ? Math.floor(x / slot) : xs.filter((start) => start <= x).length - 1);
  };
  /** @param {KeyboardEvent} event */
  const step = (event) => {
    const from = chosen < 0 ? points.length : chosen;
    const to = new Map([["ArrowLeft", from - 1], ["ArrowRight", from + 1], ["Home", 0], ["End", points.length]]).get(event.key);
    if (to === undefined) return;
    event.preventDefault();
    pick(Math.max(0, Math.min(points.length - 1, to)));
  };
  const picture = s("svg", {
    viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", role: "img", tabindex: 0,
    "aria-label": t("officeChart", { label, most: format(Math.max(bottom, ...values)) }),
    onpointermove: follow, onpointerdown: follow, onkeydown: step, onblur: () => pick(-1),
  }, s("path", { class: "plot-grid", d: [top, (top + bottom) / 2, bottom, 0].map((value) => `M0 ${y(value)}H${WIDTH}`).join("") }), marks, cursor);
  const ends = points.length > 1 ? [points[0], points.at(-1)] : points;
  return h("figure", { class: "plot" }, readout,
    h("div", { class: "plot-values muted number", "aria-hidden": "true" }, [top, (top + bottom) / 2, bottom].map((value) => h("span", {}, format(value)))),
    picture,
    h("div", { class: "plot-labels muted", "aria-hidden": "true" }, ends.map((point) => h("span", {}, point.label))));
}

/**
 * Returns a horizontal bar for a table's cell, which shows a value's share of the largest one.
 * @param {number} value
 * @param {number} most
 */
export const shareBar = (value, most) => s("svg", { class: "share", viewBox: "0 0 100 1", preserveAspectRatio: "none", "aria-hidden": "true" },
  s("rect", { height: 1, width: most > 0 ? Math.max(0, (100 * value) / most) : 0 }));

"""##
        ),
        EmbeddedFile(
name: "office-conflicts-words.js",
text: ##"""
// The words of the back office's screen "Conflicts".
import { addWords } from "./office-words.js";

addWords({
  conflictsIntro: [
    "Every sale of a store is recorded, even one that doesn’t fit the books. These cases need your decision.",
    "Toda venda de uma loja é registrada, mesmo a que não bate com os registros. Estes casos precisam da sua decisão."],
  conflictsNone: ["No conflicts", "Nenhum conflito"],
  conflictsNoneHint: ["The stores’ records and the books agree.", "Os registros das lojas e os da central estão de acordo."],
  conflictsNoneNext: ["See the stores", "Ver as lojas"],
  conflictsMore: [
    "These are the first {count}. Choose a store, or resolve some, to see the others.",
    "Estes são os primeiros {count}. Escolha uma loja, ou resolva alguns, para ver os outros."],
  conflictClosesItself: ["This conflict closes by itself once the stock is right.", "Este conflito se encerra sozinho quando o estoque estiver certo."],
  conflictNeedsManager: ["Only a manager or an administrator can decide this.", "Só um gerente ou um administrador pode decidir isto."],
  conflictResolved: ["Conflict resolved.", "Conflito resolvido."],
  conflictOversold: ["More promised than in stock", "Mais prometido do que há em estoque"],
  conflictOversoldText: [
    { one: "{store} has sold or promised {count} more unit of {product} than it has. Bring in more, or cancel an order.",
      other: "{store} has sold or promised {count} more units of {product} than it has. Bring in more, or cancel an order." },
    { one: "{store} vendeu ou prometeu {count} unidade de {product} a mais do que tem. Reponha o estoque ou cancele um pedido.",
      other: "{store} vendeu ou prometeu {count} unidades de {product} a mais do que tem. Reponha o estoque ou cancele um pedido." }],
  conflictNegative: ["Stock below zero", "Estoque negativo"],
  conflictNegativeText: [
    { one: "{store} sold {count} more unit of {product} than the books had. Usually a delivery wasn’t recorded.",
      other: "{store} sold {count} more units of {product} than the books had. Usually a delivery wasn’t recorded." },
    { one: "{store} vendeu {count} unidade de {product} a mais do que constava no estoque. Em geral, uma entrega não foi registrada.",
      other: "{store} vendeu {count} unidades de {product} a mais do que constava no estoque. Em geral, uma entrega não foi registrada." }],
  conflictCount: ["Stock moved during a count", "O estoque mudou durante uma contagem"],
  conflictCountText: [
    "{product} was sold or moved at {store} at about the time of a count. If that was before the shelf was counted, the stock must change by {change}. If you don’t know, count again.",
    "Houve venda ou movimentação de {product} em {store} perto da hora de uma contagem. Se foi antes de contarem a prateleira, o estoque deve mudar em {change}. Se você não sabe, conte de novo."],
  conflictCountEvenText: [
    "{product} moved both in and out at {store} at about the time of a count, so the stock may be wrong. Count again to be sure.",
    "Houve entrada e saída de {product} em {store} perto da hora de uma contagem, e o estoque pode estar errado. Conte de novo para ter certeza."],
  conflictPaid: ["Order paid twice", "Pedido pago duas vezes"],
  conflictPaidText: [
    "While {store} was offline, its till took money for an order that was already paid. Check the receipt, and refund the customer.",
    "Enquanto {store} estava sem conexão, o caixa cobrou um pedido que já estava pago. Confira o recibo e reembolse o cliente."],
  conflictRefund: ["Refund too large", "Reembolso alto demais"],
  conflictRefundText: [
    "A till at {store} refunded more than the customer had paid. Check the receipt with the store.",
    "Um caixa de {store} reembolsou mais do que o cliente tinha pago. Confira o recibo com a loja."],
  conflictUnmatched: ["Doesn’t match its document", "Não bate com o documento"],
  conflictUnmatchedText: [
    "{store} recorded a handover, return or transfer of {product} that doesn’t match its order, receipt or transfer ({why}). The stock already includes it, so only the paperwork needs a check.",
    "{store} registrou uma entrega, devolução ou transferência de {product} que não bate com o pedido, o recibo ou a transferência ({why}). O estoque já inclui isso, e só falta conferir os documentos."],
  conflictUnknown: ["Product not in the catalogue", "Produto fora do catálogo"],
  conflictUnknownText: [
    "{store} sold or moved “{product}”, which wasn’t in the catalogue. The stock doesn’t include that change ({change}) yet.",
    "{store} vendeu ou movimentou “{product}”, que não estava no catálogo. Essa mudança ({change}) ainda não entrou no estoque."],
  conflictEdit: ["Price changed twice", "Preço alterado duas vezes"],
  conflictEditText: [
    "{store} set the price of {product} to {price}, while head office set it to {current}. Head office’s price applies for now.",
    "{store} mudou o preço de {product} para {price}, enquanto a central o mudava para {current}. Por enquanto, vale o preço da central."],
  conflictEditRemovedText: [
    "{store} went back to the catalogue price of {product} while head office changed the store’s price. Head office’s price applies for now.",
    "{store} voltou ao preço de catálogo de {product} enquanto a central alterava o preço da loja. Por enquanto, vale o preço da central."],
  conflictFork: ["Store frozen", "Loja congelada"],
  conflictForkText: [
    "Two computers have reported as {store}, usually after a copy or an old backup was started. Its sales don’t reach the books until your administrator sets the store up again. Count the shelves afterwards.",
    "Dois computadores se apresentaram como {store}, em geral porque uma cópia ou um backup antigo foi iniciado. As vendas da loja só voltam a ser registradas quando o administrador a configurar de novo. Depois, conte as prateleiras."],
  conflictOther: ["Needs a check", "Precisa de conferência"],
  conflictOtherText: [
    "A record of {store} doesn’t fit the books. Ask your administrator to check it.",
    "Um registro de {store} não bate com os da central. Peça ao administrador que o confira."],
  conflictSomeGoods: ["goods", "mercadorias"],
  conflictReceive: ["Record a delivery", "Registrar uma entrega"],
  conflictReceiveText: ["Record the units of {product} that have arrived at {store}.", "Registre as unidades de {product} que chegaram em {store}."],
  conflictReceiveUnits: ["Units delivered", "Unidades entregues"],
  conflictReceived: ["Delivery recorded.", "Entrega registrada."],
  conflictTransfer: ["Transfer from another store", "Transferir de outra loja"],
  conflictOrders: ["See the orders", "Ver os pedidos"],
  conflictRecount: ["Count this product", "Contar este produto"],
  conflictCountStore: ["Count the shelves", "Contar as prateleiras"],
  conflictBefore: ["It was before the count", "Foi antes da contagem"],
  conflictAfter: ["It was after the count", "Foi depois da contagem"],
  conflictStockStays: ["The conflict will close, and the stock will stay as it is.", "O conflito será encerrado, e o estoque fica como está."],
  conflictChecked: ["Mark as checked", "Marcar como conferido"],
  conflictMovements: ["See the movements", "Ver as movimentações"],
  conflictCreate: ["Add the product", "Cadastrar o produto"],
  conflictCreateText: [
    "This adds {product} to the catalogue. You can then add the store’s change to the stock.",
    "Isto inclui {product} no catálogo. Depois, você pode lançar no estoque a mudança da loja."],
  conflictProductName: ["Product name", "Nome do produto"],
  conflictBook: ["Book the change", "Lançar no estoque"],
  conflictIgnore: ["Ignore it", "Ignorar"],
  conflictStorePrice: ["Use the store’s price", "Usar o preço da loja"],
  conflictStorePriceText: ["The store’s price for {product} will apply at {store}.", "O preço da loja para {product} passa a valer em {store}."],
  conflictOfficePrice: ["Keep head office’s price", "Manter o preço da central"],
  conflictOfficePriceText: ["Head office’s price for {product} will stay at {store}.", "O preço da central para {product} continua valendo em {store}."],
  conflictResolve: ["Resolve conflict", "Resolver o conflito"],
  conflictStockChanges: ["The stock of {product} at {store} will change by {change}.", "O estoque de {product} em {store} vai mudar em {change}."],
  conflictCreated: ["Product added.", "Produto cadastrado."],
  conflictSeeStore: ["See the store", "Ver a loja"],
  conflictCataloguePrice: ["the catalogue price", "o preço de catálogo"],
});

"""##
        ),
        EmbeddedFile(
name: "office-conflicts.js",
text: ##"""
// The back office's screen "Conflicts": each conflict in a sentence, with the remedies of docs/runbooks.md as buttons.
import "./office-conflicts-words.js";
import { segment } from "./api.js";
import { h } from "./dom.js";
import { locationName, may, myLocations, readRows, url } from "./office-data.js";
import { dialog, field, input, locationFilter, quantityInput, toolbar } from "./office-forms.js";
import { signed, unusualQuantities } from "./office-lines.js";
import { button, card, emptyState, exportLink, link, notice, when } from "./office-parts.js";
import { write } from "./office-write.js";
import { reasonLabel } from "./reasons.js";
import { money, t } from "./text.js";

/**
 * @typedef {object} Explanation
 * @property {string} title The key of the heading. With "Text" appended, it is the key of the sentence.
 * @property {string} [text] The key of another sentence.
 * @property {unknown[]} [decisions] The buttons that need the permission to resolve conflicts.
 * @property {unknown[]} [steps] The other buttons and links.
 * @property {boolean} [closesItself]
 */

const CONFLICTS_MAX = 100;

/**
 * Returns the values for the placeholders of a conflict's texts.
 * @param {any} conflict
 */
const wording = ({ location, sku, title, quantity, wanted, price, mismatch }) => ({
  store: locationName(location), product: title || sku || t("conflictSomeGoods"), count: Math.abs(quantity), change: signed(quantity),
  price: money(wanted), current: money(price) || t("conflictCataloguePrice"), why: mismatch ? reasonLabel(mismatch) : t("reasonOther"),
});

/**
 * Returns a button that resolves a conflict after a dialog has said what will happen.
 * @param {any} conflict
 * @param {"APPLY" | "DISMISS"} decision
 * @param {string} reason The code for the journal.
 * @param {string} label
 * @param {string} [effect]
 */
const decide = (conflict, decision, reason, label, effect = "conflictStockStays") => button(t(label), () => dialog({
  title: t(label), lead: t(effect, wording(conflict)), submit: t("conflictResolve"),
  action: async () => {
    await write(`/v1/conflicts/${segment(conflict.conflict)}/resolve`, { decision, reason });
    return t("conflictResolved");
  },
}));

/** @param {any} conflict */
const receive = (conflict) => may("stock") && button(t("conflictReceive"), () => {
  const { location, sku, quantity } = conflict;
  const unusual = unusualQuantities();
  dialog({
    title: t("conflictReceive"), lead: t("conflictReceiveText", wording(conflict)), submit: t("conflictReceive"),
    body: [field(t("conflictReceiveUnits"), quantityInput("units", { value: quantity })), unusual.node],
    action: async ({ units, really }) => {
      await unusual.guard(write("/v1/receipts", { location, lines: [{ sku, quantity: Number(units) }], really: Boolean(really) }));
      return t("conflictReceived");
    },
  });
});

/** @param {any} conflict */
const createProduct = (conflict) => may("catalogue") && button(t("conflictCreate"), () => dialog({
  title: t("conflictCreate"), lead: t("conflictCreateText", wording(conflict)), submit: t("conflictCreate"),
  body: field(t("conflictProductName"), input("title", { required: true, maxlength: 128 })),
  action: async ({ title }) => {
    await write("/v1/items:upsert", { sku: conflict.sku, title, expectedVersion: 0 });
    return t("conflictCreated");
  },
}));

/** @param {any} conflict */
const count = ({ location, sku }) => may("stock")
  && link(url(`/office/counts/${segment(location)}`, { q: sku }), t(sku ? "conflictRecount" : "conflictCountStore"), "button");

/** @param {any} conflict */
const movements = ({ sku }) => sku && link(`/office/stock/product/${segment(sku)}`, t("conflictMovements"), "button quiet");

/**
 * @param {any} conflict
 * @returns {Explanation}
 */
function explainMismatch(conflict) {
  const { mismatch, quantity } = conflict;
  const checked = decide(conflict, "DISMISS", "checked", "conflictChecked");
  if (mismatch === "ALREADY_PAID") return { title: "conflictPaid", decisions: [checked], steps: [movements(conflict)] };
  if (mismatch === "EXCEEDS_PAYMENT") return { title: "conflictRefund", decisions: [checked], steps: [movements(conflict)] };
  if (mismatch !== "COUNT_OUTDATED") return { title: "conflictUnmatched", decisions: [checked], steps: [movements(conflict)] };
  if (quantity === 0) return { title: "conflictCount", text: "conflictCountEvenText", decisions: [checked], steps: [count(conflict)] };
  return { title: "conflictCount", steps: [count(conflict)], decisions: [
    decide(conflict, "APPLY", "moved-before-count", "conflictBefore", "conflictStockChanges"), decide(conflict, "DISMISS", "moved-after-count", "conflictAfter"),
  ] };
}

/**
 * @param {any} conflict
 * @returns {Explanation}
 */
function explain(conflict) {
  const { kind, location, sku, title, wanted } = conflict;
  switch (kind) {
    case "OVERSOLD":
      return { title: "conflictOversold", closesItself: true, steps: [
        receive(conflict),
        may("stock") && myLocations().length > 1 && link(url("/office/transfers", { new: 1, sku, to: location }), t("conflictTransfer"), "button"),
        link(url("/office/orders", { list: "picking", location, sku }), t("conflictOrders"), "button"),
      ] };
    case "NEGATIVE_ON_HAND":
      return { title: "conflictNegative", closesItself: true, steps: [receive(conflict), count(conflict)] };
    case "UNKNOWN_ITEM":
      // A title means that the product has been added to the catalogue since.
      return { title: "conflictUnknown", decisions: [
        title === null ? createProduct(conflict) : decide(conflict, "APPLY", "item-created", "conflictBook", "conflictStockChanges"),
        decide(conflict, "DISMISS", "not-our-item", "conflictIgnore"),
      ] };
    case "UNMATCHED":
      return explainMismatch(conflict);
    case "EDIT":
      return { title: "conflictEdit", text: wanted ? null : "conflictEditRemovedText", decisions: [
        decide(conflict, "APPLY", "store-price", "conflictStorePrice", "conflictStorePriceText"),
        decide(conflict, "DISMISS", "office-price", "conflictOfficePrice", "conflictOfficePriceText"),
      ] };
    case "FORK":
      return { title: "conflictFork", steps: [link(url("/office/stores", { location }), t("conflictSeeStore"), "button")] };
    default:
      return { title: "conflictOther" };
  }
}

/** @param {any} conflict */
function conflictCard(conflict) {
  const { title, text, decisions = [], steps = [], closesItself } = explain(conflict);
  const remark = closesItself ? "conflictClosesItself" : decisions.length > 0 && !may("conflicts") && "conflictNeedsManager";
  const node = card({ title: t(title), lead: `${locationName(conflict.location)} · ${when(conflict.time)}` },
    h("p", {}, t(text ?? `${title}Text`, wording(conflict)), remark && h("span", { class: "muted" }, ` ${t(remark)}`)),
    h("div", { class: "actions" }, may("conflicts") && decisions, steps));
  node.classList.add("conflict");
  node.dataset.key = conflict.conflict;
  return node;
}

/** @param {import("./office-view.js").View} view */
export function show(view) {
  const parameters = () => ({ location: view.query.location });
  view.title(t("officeScreen_conflicts"), { lead: t("conflictsIntro") });
  view.add(toolbar(locationFilter(view)), view.live(() => readRows("/v1/open-conflicts", "conflicts", parameters(), CONFLICTS_MAX), ({ rows, hasMore }) => {
    if (!rows.length) return card(null, emptyState(t("conflictsNone"), t("conflictsNoneHint"), link("/office/stores", t("conflictsNoneNext"), "button")));
    return [rows.map(conflictCard), hasMore && notice("info", t("conflictsMore", { count: rows.length })),
      h("div", { class: "pager" }, exportLink(url("/v1/open-conflicts", parameters())))];
  }));
}

"""##
        ),
        EmbeddedFile(
name: "office-costs-words.js",
text: ##"""
// The words of the screen "Costs".
import { addWords } from "./office-words.js";

addWords({
  costsName_value: ["Stock value", "Valor do estoque"],
  costsName_margin: ["Margin", "Margem"],
  costsName_shrinkage: ["Shrinkage", "Perdas"],
  costsName_uncosted: ["Without a cost", "Sem custo"],
  costsLead_value: ["What the stock is worth at its average cost.", "Quanto vale o estoque ao custo médio."],
  costsLead_margin: [
    "Net sales less the cost of the goods. A sale counts on the day on which it was booked.",
    "Vendas líquidas menos o custo das mercadorias. Cada venda conta no dia em que foi lançada."],
  costsLead_shrinkage: [
    "The cost of goods that were written off, found missing or lost in transit.",
    "O custo das mercadorias baixadas, em falta ou extraviadas no transporte."],
  costsLead_uncosted: [
    "Stock that is missing from the value and the margin until it gets an opening cost.",
    "Estoque que fica fora do valor e da margem até receber um custo inicial."],
  costsEmpty_value: ["There is no stock here", "Não há estoque aqui"],
  costsEmpty_margin: ["Nothing with a cost moved in this period", "Nada com custo foi movimentado neste período"],
  costsEmpty_shrinkage: ["Nothing was lost in this period", "Nada se perdeu neste período"],
  costsEmpty_uncosted: ["All stock has a cost", "Todo o estoque tem custo"],
  costsNoneYet: [
    "Costs begin when you receive a purchase order or set an opening cost.",
    "Os custos começam quando você recebe um pedido de compra ou define um custo inicial."],
  costsBy_store: ["Location", "Local"],
  costsBy_product: ["Product", "Produto"],
  costsBy_level: ["Product and location", "Produto e local"],
  costsBy_day: ["Day", "Dia"],
  costsAsOf: ["At the end of", "No fim do dia"],
  costsAtEndOf: ["At the end of {day}", "No fim de {day}"],
  costsNow: ["Now", "Agora"],
  costs_value: ["Value on hand", "Valor em estoque"],
  costs_inTransit: ["Value in transit", "Valor em trânsito"],
  costs_onHand: ["On hand", "Em estoque"],
  costs_uncostedUnits: ["Without a cost", "Sem custo"],
  costs_uncostedLevels: ["Products at locations", "Produtos em locais"],
  costs_unitCost: ["Average cost", "Custo médio"],
  costs_revenue: ["Net sales", "Vendas líquidas"],
  costs_costOfSales: ["Cost of sales", "Custo das vendas"],
  costs_margin: ["Margin", "Margem"],
  costs_shrinkage: ["Shrinkage", "Perdas"],
  costs_writeOffs: ["Written off", "Baixas"],
  costs_adjustments: ["Counts and corrections", "Contagens e ajustes"],
  costs_lostInTransit: ["Lost in transit", "Extravios"],
  costs_opening: ["Opening costs", "Custos iniciais"],
  costs_purchases: ["Purchases", "Compras"],
  costs_transfers: ["Transfers", "Transferências"],
  costs_differences: ["Cost differences", "Diferenças de custo"],
  costs_valueBefore: ["Value at the start", "Valor no início"],
  costs_valueAfter: ["Value at the end", "Valor no fim"],
  costsMarginShare: ["Share of sales", "Parte das vendas"],
  costsBalance: ["How the stock’s value changed", "Como o valor do estoque mudou"],
  costsBalanceStep: ["Entry", "Lançamento"],
  costsAmount: ["Amount", "Valor"],
  costsUncostedRevenue: [
    "The margin leaves out sales of {amount}, because their goods had no cost.",
    "A margem não inclui vendas de {amount}, porque as mercadorias não tinham custo."],
  costsUnpricedCost: [
    "The margin leaves out a cost of {amount}, because those sales have no price in this currency.",
    "A margem não inclui um custo de {amount}, porque essas vendas não têm preço nesta moeda."],
  costsSomeUncosted: [
    "The value leaves out stock that has no cost. Products at locations: {count}.",
    "O valor não inclui o estoque sem custo. Produtos em locais: {count}."],
  costsSeeUncosted: ["See which", "Ver quais"],
  costsSet: ["Set cost", "Definir custo"],
  costsSetLead: ["Only the units without a cost get this one.", "Só as unidades sem custo recebem este custo."],
  costsCorrect: ["Correct cost", "Corrigir custo"],
  costsCorrectLead: [
    "All units on hand get this cost. Past sales keep theirs.", "Todas as unidades em estoque recebem este custo. As vendas passadas mantêm o seu."],
  costsCost: ["Cost", "Custo"],
  costsPer: ["For how many units", "Por quantas unidades"],
  costsPerMeasure: ["For how many {unit}", "Por quantos {unit}"],
  costsPerHint: ["Enter 12 if the cost is for a case of 12.", "Digite 12 se o custo for de uma caixa com 12."],
  costsMissing: ["Enter the cost.", "Digite o custo."],
  costsOtherCurrency: ["All costs are in {currency}. Convert this one.", "Todos os custos estão em {currency}. Converta este."],
  costsFirstCurrency: [
    "This is the first cost. All later costs must be in its currency.", "Este é o primeiro custo. Todos os próximos deverão estar na mesma moeda."],
});

"""##
        ),
        EmbeddedFile(
name: "office-costs.js",
text: ##"""
// The back office's screen "Costs": the stock's value, margin, shrinkage, and the stock that has no cost yet.
import "./office-costs-words.js";
import "./office-products-words.js";
import { h } from "./dom.js";
import { formatQuantity, unitSymbol } from "./measure.js";
import { locationName, may, read, url } from "./office-data.js";
import { dialog, field, filter, input, Invalid, locationFilter, productPicker, quantityInput, toolbar } from "./office-forms.js";
import { button, card, emptyState, exportLink, figures, link, locationCell, notice, productCell, table, tabs } from "./office-parts.js";
import { priceEditor } from "./office-products-fields.js";
import { caveats, period, periodFilter } from "./office-reports.js";
import { dayLabel, periodLabel } from "./office-reports-kinds.js";
import { write } from "./office-write.js";
import { money, number, t } from "./text.js";

/**
 * @typedef {import("./office-view.js").View} View
 * @typedef {import("./office-parts.js").Column} Column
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
  const per = quantityInput("per", { value: 1 });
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
        ofItems && { label: t("costs_unitCost"), kind: "number", cell: (row) => amountOf(answer, row.unitCost) },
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
    const answer = await read(address, { page_size: ROWS_MAX }).catch((failure) => {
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
    const { title, summary, columns } = CONTENTS[name](answer, view);
    const { by, rows, rowCount } = answer;
    return [
      Boolean(sku) && notice("plain", t("reportsOneProduct", { sku }), button(t("reportsAllProducts"), () => view.setQuery({ sku: "" }))),
      caveats(answer),
      answer.progress === 100 && [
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

"""##
        ),
        EmbeddedFile(
name: "office-counts-draft.js",
text: ##"""
// The counts that are in progress. The browser stores them, one for each location, until they are booked.
import { uuid } from "./api.js";
import { read } from "./office-data.js";
import { LINES_MAX } from "./office-lines.js";
import { UnknownOutcome, write } from "./office-write.js";

/**
 * @typedef {{ sku: string, title: string, counted: number, book: number }} CountLine
 *   `book` is the stock on hand when the number was entered.
 * @typedef {{ key: string, time: number, really: boolean }} Attempt A booking whose outcome isn't known yet.
 * @typedef {{ lines: CountLine[], attempt?: Attempt }} Draft While there is an attempt, the lines don't change.
 */

/** The ledger remembers an idempotency key for a day. The margin allows for a wrong clock. */
const KEY_LIFETIME = 20 * 3_600_000;

/** @type {Map<string, Draft>} The drafts that the browser refused to store. */
const unsaved = new Map();
/** The entries are recorded one after another, so that a correction can't overtake the number that it replaces. */
let recording = Promise.resolve();

/** @param {string} location */
const storageKey = (location) => `estoque.count.${location}`;

/**
 * Reads a draft from the storage each time, so that two tabs add to the same count.
 * @param {string} location
 * @returns {Draft}
 */
export function draftAt(location) {
  try {
    const draft = unsaved.get(location) ?? JSON.parse(localStorage.getItem(storageKey(location)));
    return Array.isArray(draft?.lines) ? draft : { lines: [] };
  } catch {
    return { lines: [] };
  }
}

/**
 * @param {string} location
 * @param {Draft} draft
 */
function save(location, draft) {
  try {
    if (draft.lines.length) localStorage.setItem(storageKey(location), JSON.stringify(draft));
    else localStorage.removeItem(storageKey(location));
    unsaved.delete(location);
  } catch {
    unsaved.set(location, draft);
  }
}

/** @param {string} location */
export const isUnsaved = (location) => unsaved.has(location);

/** @param {string} location */
export const discard = (location) => save(location, { lines: [] });

/** Resolves once every number that was entered is in its draft. */
export const recorded = () => recording;

/**
 * Records a product's count together with its stock at this moment. Null removes the product from the count.
 * @param {string} location
 * @param {{ sku: string, title: string }} product
 * @param {number | null} counted
 */
export function record(location, { sku, title }, counted) {
  const done = recording.then(async () => {
    const levels = counted === null ? null : (await read("/v1/levels", { location, sku })).levels;
    const { lines, attempt } = draftAt(location);
    if (attempt) throw new UnknownOutcome();
    const others = lines.filter((line) => line.sku !== sku);
    save(location, { lines: levels ? [...others, { sku, title, counted, book: levels[0]?.onHand ?? 0 }] : others });
  });
  recording = done.catch(() => {});
  return done;
}

/** @param {Draft} draft */
export const canRetry = ({ attempt }) => !attempt || Date.now() - attempt.time < KEY_LIFETIME;

/**
 * Books as many lines as one request takes, and removes them from the draft.
 * A count adds differences, so booking it twice would do harm: its key is stored before it is sent.
 * @param {string} location
 * @param {boolean} really Confirms unusually large quantities.
 */
export async function book(location, really) {
  const { lines, attempt: earlier } = draftAt(location);
  if (!lines.length) return;
  const attempt = earlier ?? { key: uuid(), time: Date.now(), really };
  save(location, { lines, attempt });
  const batch = lines.slice(0, LINES_MAX).map(({ sku, counted, book }) => ({ sku, counted, book }));
  /** @param {CountLine[]} rest */
  const settle = (rest) => draftAt(location).attempt?.key === attempt.key && save(location, { lines: rest });
  try {
    await write("/v1/counts", { location, lines: batch, really: attempt.really }, undefined, attempt.key);
    settle(lines.slice(LINES_MAX));
  } catch (failure) {
    // Only the ledger's own refusal proves that an earlier attempt wasn't booked either.
    const isRefused = !failure.isUncertain && ![401, 403, 429].includes(failure.status);
    if (isRefused || !(earlier || failure instanceof UnknownOutcome)) settle(lines);
    else throw new UnknownOutcome();
    throw failure;
  }
}

"""##
        ),
        EmbeddedFile(
name: "office-counts-words.js",
text: ##"""
// The words of the back office's screen "Counts".
import { addWords } from "./office-words.js";

addWords({
  countsIntro: [
    "Count a few products or a whole store, review the differences, and book them. The store can keep selling.",
    "Conte alguns produtos ou a loja inteira, revise as diferenças e lance-as. A loja pode continuar vendendo."],
  countStore: ["Store or warehouse", "Loja ou depósito"],
  countStart: ["Start a count", "Iniciar contagem"],
  countContinue: ["Continue", "Continuar"],
  countProgress: [
    { one: "{count} product counted.", other: "{count} products counted." },
    { one: "{count} produto contado.", other: "{count} produtos contados." }],
  countsPast: ["Booked counts", "Contagens lançadas"],
  countsNone: ["No counts yet", "Nenhuma contagem ainda"],
  countsNoneHint: ["Each product that you count and book is listed here.", "Cada produto que você contar e lançar aparece aqui."],
  countTitle: ["Count at {store}", "Contagem em {store}"],
  countHint: [
    "Enter each number right after you count it, and include damaged and reserved units. Products that you leave empty don’t change.",
    "Digite cada número logo depois de contar, incluindo as unidades avariadas e reservadas. Os produtos deixados em branco não mudam."],
  countTillHint: [
    "This store has a till. If it sells a product just as you count it, Conflicts will ask you which came first.",
    "Esta loja tem caixa. Se ele vender um produto bem na hora da contagem, a tela Conflitos vai perguntar o que veio primeiro."],
  countOfflineHint: [
    "This store is offline, so the books lack its latest sales. Count at its till if you can.",
    "Esta loja está sem conexão, e faltam as últimas vendas dela nos registros. Se puder, conte pelo caixa."],
  countNoProducts: ["No products found", "Nenhum produto encontrado"],
  countNoProductsHint: ["Check the spelling, or add the product to the catalogue first.", "Confira a grafia ou cadastre o produto primeiro."],
  countCounted: ["Counted", "Contado"],
  countExpected: ["Expected", "Esperado"],
  countDifference: ["Difference", "Diferença"],
  countWho: ["By", "Por"],
  countAfter: ["Stock afterwards", "Estoque depois"],
  countMatches: ["Matches", "Confere"],
  countReview: ["Review differences", "Revisar diferenças"],
  countReviewTitle: ["Review the count at {store}", "Revisar a contagem em {store}"],
  countBack: ["Keep counting", "Continuar contando"],
  countBook: ["Book the count", "Lançar a contagem"],
  countBookText: [
    "The stock changes by each difference, so sales made since you counted are kept.",
    "O estoque muda pelo valor de cada diferença, e as vendas feitas depois da contagem são mantidas."],
  countBookPart: ["Book the next {count} products", "Lançar os próximos {count} produtos"],
  countBooked: ["Count booked.", "Contagem lançada."],
  countPartBooked: [
    { one: "Booked. {count} product is left to book.", other: "Booked. {count} products are left to book." },
    { one: "Lançado. Falta lançar {count} produto.", other: "Lançado. Falta lançar {count} produtos." }],
  countUnknown: [
    "We don’t know whether this count was booked. Book it again to find out; it can’t be booked twice.",
    "Não sabemos se esta contagem foi lançada. Lance-a de novo para descobrir; ela não será lançada duas vezes."],
  countNothing: ["Nothing counted yet", "Nada foi contado ainda"],
  countNothingHint: ["Enter a number for at least one product.", "Digite um número para pelo menos um produto."],
  countDiscard: ["Discard count", "Descartar contagem"],
  countDiscardText: ["The numbers that you entered will be lost. The stock won’t change.", "Os números digitados serão perdidos. O estoque não muda."],
  countNotSaved: [
    "This browser can’t save the count, so keep this page open until you have booked it.",
    "Este navegador não consegue salvar a contagem. Mantenha a página aberta até lançá-la."],
  countInProgress: [
    { one: "A count at {store} is in progress, with {count} product so far.",
      other: "A count at {store} is in progress, with {count} products so far." },
    { one: "Há uma contagem em andamento em {store}, com {count} produto até agora.",
      other: "Há uma contagem em andamento em {store}, com {count} produtos até agora." }],
  countEnterAgain: ["The number for {title} wasn’t saved. Enter it again.", "O número de {title} não foi salvo. Digite-o de novo."],
  countProducts: ["Products", "Produtos"],
  countChanged: ["This count has changed. Review it again.", "Esta contagem mudou. Revise-a de novo."],
  countUnknownOld: [
    "We don’t know whether this count was booked, and it is too old to send again safely. Look for it among the booked counts, and then discard it.",
    "Não sabemos se esta contagem foi lançada, e ela é antiga demais para ser reenviada com segurança. Procure-a nas contagens lançadas e depois descarte-a."],
  countProductsCounted: ["Products counted", "Produtos contados"],
  countDifferent: ["With a difference", "Com diferença"],
  countMissing: ["Units missing", "Unidades em falta"],
  countExtra: ["Extra units", "Unidades a mais"],
});

"""##
        ),
        EmbeddedFile(
name: "office-counts.js",
text: ##"""
// The back office's screen "Counts": the booked counts, the sheet on which a count is entered, and its review.
import "./office-counts-words.js";
import { segment } from "./api.js";
import { h, say } from "./dom.js";
import { book, canRetry, discard, draftAt, isUnsaved, record, recorded } from "./office-counts-draft.js";
import { locationName, may, myLocations, read } from "./office-data.js";
import { dialog, field, form, locationFilter, locationOptions, quantityInput, searchFilter, select, toolbar } from "./office-forms.js";
import { LINES_MAX, productName, signed, sum, titleOf, unusualQuantities } from "./office-lines.js";
import { badge, button, card, emptyState, failureText, figures, link, locationCell, notice, productCell, table, when } from "./office-parts.js";
import { go } from "./office-view.js";
import { t } from "./text.js";

/**
 * @typedef {import("./office-view.js").View} View
 * @typedef {import("./office-counts-draft.js").CountLine} CountLine
 */

/** @param {string} location */
const sheetPath = (location) => `/office/counts/${segment(location)}`;
/** @param {CountLine} line */
const difference = (line) => line.counted - line.book;
/** @param {number} change */
const differenceBadge = (change) => (change ? badge(change < 0 ? "bad" : "warn", signed(change)) : badge("good", t("countMatches")));

/** @param {HTMLInputElement} control */
function startTyping(control) {
  control.focus();
  control.select();
}

/** @param {string} [location] */
function start(location) {
  const options = locationOptions(myLocations().filter(({ state }) => state !== "CLOSED"));
  if (options.length === 1) return go(sheetPath(options[0][0]));
  dialog({
    title: t("countStart"), submit: t("countStart"), body: field(t("countStore"), select("location", options, { value: location, required: true })),
    action: async (values) => go(sheetPath(values.location)),
  });
}

/** @param {string} location */
const discardButton = (location) => button(t("countDiscard"), () => dialog({
  title: t("countDiscard"), lead: t("countDiscardText"), submit: t("countDiscard"), isDangerous: true,
  action: async () => {
    await recorded();
    discard(location);
    go("/office/counts");
  },
}));

/** @param {View} view */
function showOverview(view) {
  /** @param {string} kind */
  const startButton = (kind) => may("stock") && button(t("countStart"), () => start(view.query.location), { kind });
  const drafts = myLocations().map(({ id, name }) => ({ id, name, count: draftAt(id).lines.length })).filter(({ count }) => count > 0);
  view.title(t("officeScreen_counts"), { lead: t("countsIntro"), actions: startButton("primary") });
  view.add(
    may("stock") && drafts.map(({ id, name, count }) => notice("info", t("countInProgress", { store: name, count }), link(sheetPath(id), t("countContinue"), "button"))),
    card(t("countsPast"), toolbar(locationFilter(view)), view.list({
      path: "/v1/stock-movements", parameters: () => ({ kind: "COUNT", location: view.query.location }), member: "movements",
      label: t("countsPast"), key: (row) => `${row.position}/${row.location}/${row.sku}`,
      columns: [
        { label: t("officeProduct"), cell: (row) => productCell(row) },
        { label: t("officeLocation"), cell: (row) => locationCell(row.location) },
        { label: t("officeWhen"), cell: (row) => when(row.time) },
        { label: t("countWho"), cell: (row) => row.actor },
        { label: t("countDifference"), kind: "number", cell: (row) => differenceBadge(row.onHand) },
        { label: t("countAfter"), kind: "number", cell: (row) => row.onHandAfter },
      ],
      empty: () => emptyState(t("countsNone"), t("countsNoneHint"), startButton("")),
    })));
}

/**
 * Shows the catalogue with a field for each product. The expected stock stays hidden, so that it can't bias the count.
 * @param {View} view
 * @param {string} location
 */
function showSheet(view, location) {
  const progress = h("p", { class: "muted", role: "status" });
  const complaint = h("div", { class: "complaint", role: "alert" });
  const showProgress = () => say(progress, [t("countProgress", { count: draftAt(location).lines.length }), isUnsaved(location) ? t("countNotSaved") : ""].join(" "));

  /**
   * @param {any} product
   * @param {Map<string, number>} counts
   */
  function countField(product, counts) {
    const control = quantityInput("", {
      min: 0, required: false, placeholder: "–", enterkeyhint: "next", value: counts.get(product.sku),
      "aria-label": t("linesField", { column: t("countCounted"), title: titleOf(product) }),
      onchange: async () => {
        if (!control.reportValidity()) return;
        try {
          await record(location, product, control.value === "" ? null : Number(control.value));
        } catch (failure) {
          control.value = String(draftAt(location).lines.find(({ sku }) => sku === product.sku)?.counted ?? "");
          complaint.replaceChildren(notice("bad", `${t("countEnterAgain", { title: titleOf(product) })} ${failureText(failure)}`));
          complaint.scrollIntoView({ block: "nearest" });
        }
        showProgress();
      },
      onkeydown: (/** @type {KeyboardEvent} */ event) => {
        if (event.key !== "Enter") return;
        // After the last row, the next scan should replace the search.
        startTyping(control.closest("tr").nextElementSibling?.querySelector("input") ?? search.querySelector("input"));
      },
    });
    return control;
  }

  const review = () => {
    const invalid = sheet.querySelector("input:invalid");
    if (invalid instanceof HTMLInputElement) invalid.reportValidity();
    else go(`${sheetPath(location)}/review`);
  };
  // A scanner ends its code with Enter, and the product's number comes next.
  const search = searchFilter(view, t("officeFindProduct"), t("officeFindProductHint"),
    (control) => startTyping(sheet.querySelector("input") ?? control));
  const sheet = view.list({
    path: "/v1/products", parameters: () => ({ location, q: view.query.q, sort: "title" }), member: "products",
    label: t("countProducts"), key: (row) => row.sku, exports: false, isLive: false,
    columns: () => {
      const counts = new Map(draftAt(location).lines.map(({ sku, counted }) => [sku, counted]));
      return [{ label: t("officeProduct"), cell: productName }, { label: t("countCounted"), kind: "number", cell: (row) => countField(row, counts) }];
    },
    empty: () => emptyState(t("countNoProducts"), t("countNoProductsHint")),
  });
  sheet.classList.add("count-sheet");
  showProgress();
  view.title(t("countTitle", { store: locationName(location) }), {
    lead: t("countHint"), back: ["/office/counts", t("officeScreen_counts")], actions: [button(t("countReview"), review, { kind: "primary" }), discardButton(location)],
  });
  view.add(
    view.live(async () => (await read("/v1/location-status", { location })).locations[0]?.connected ?? null,
      (connected) => connected !== null && (connected ? notice("info", t("countTillHint")) : notice("warn", t("countOfflineHint")))),
    card(null, toolbar(search), progress, complaint, sheet));
}

/**
 * @param {View} view
 * @param {string} location
 */
function showReview(view, location) {
  const draft = draftAt(location);
  const { lines, attempt } = draft;
  view.title(t("countReviewTitle", { store: locationName(location) }), {
    back: attempt ? ["/office/counts", t("officeScreen_counts")] : [sheetPath(location), t("countBack")],
  });
  if (!lines.length) return view.add(card(null, emptyState(t("countNothing"), t("countNothingHint"), link(sheetPath(location), t("countBack"), "button"))));
  const unusual = unusualQuantities();
  const action = async (/** @type {Record<string, string>} */ values) => {
    // Only the lines that the user has reviewed may be booked, and another tab may have changed them.
    if (JSON.stringify(draftAt(location).lines) !== JSON.stringify(lines) || !canRetry(draftAt(location))) {
      go(`${sheetPath(location)}/review`);
      return t("countChanged");
    }
    await unusual.guard(book(location, Boolean(values.really)));
    const count = draftAt(location).lines.length;
    go(count ? `${sheetPath(location)}/review` : "/office/counts");
    return count ? t("countPartBooked", { count }) : t("countBooked");
  };
  view.add(
    attempt && notice("warn", t(canRetry(draft) ? "countUnknown" : "countUnknownOld")),
    card(null, figures([
      [t("countProductsCounted"), lines.length],
      [t("countDifferent"), lines.filter(difference).length],
      [t("countMissing"), sum(lines, (line) => Math.max(0, -difference(line)))],
      [t("countExtra"), sum(lines, (line) => Math.max(0, difference(line)))],
    ]), canRetry(draft) ? form({
      body: [h("p", { class: "muted" }, t("countBookText")), unusual.node], action, actions: !attempt && discardButton(location),
      submit: lines.length > LINES_MAX ? t("countBookPart", { count: LINES_MAX }) : t("countBook"),
    }) : h("div", { class: "actions" }, discardButton(location))),
    card(t("countProducts"), table({
      label: t("countProducts"), key: (line) => line.sku, rows: [...lines].sort((one, other) => Math.abs(difference(other)) - Math.abs(difference(one))),
      columns: [
        { label: t("officeProduct"), cell: (line) => productCell(line) },
        { label: t("countExpected"), kind: "number", cell: (line) => line.book },
        { label: t("countCounted"), kind: "number", cell: (line) => line.counted },
        { label: t("countDifference"), kind: "number", cell: (line) => differenceBadge(difference(line)) },
      ],
    })));
}

/** @param {View} view */
export async function show(view) {
  const [location, step] = view.path;
  await recorded();
  if (!location) return showOverview(view);
  if (!may("stock") || !myLocations().some(({ id }) => id === location)) {
    return view.add(card(null, emptyState(t("officeNoScreen"), t("officeNoScreenHint"), link("/office/counts", t("officeScreen_counts"), "button"))));
  }
  if (step === "review" || draftAt(location).attempt) showReview(view, location);
  else showSheet(view, location);
}

"""##
        ),
        EmbeddedFile(
name: "office-data.js",
text: ##"""
// What every screen of the back office reads: the caller, the locations, and the signal that the ledger has changed.
import { get, including, list } from "./api.js";

/**
 * @typedef {{ name: string | null, role: string | null, locations: string[] | null, may: string[] }} Caller
 * @typedef {{ id: string, name: string, kind: string, state: string, timeZone?: string, version: number }} Place
 * @typedef {Record<string, string | number | boolean | null | undefined>} Parameters
 */

const POLL_INTERVAL = 1000;
/** Some answers change with time alone, such as whether a transfer is overdue. */
const RELOAD_INTERVAL = 15_000;
const READ_TIMEOUT = 15_000;

/** @type {{ caller: Caller, locations: Map<string, Place> }} */
export const session = { caller: { name: null, role: null, locations: [], may: [] }, locations: new Map() };

export async function loadLocations() {
  const { rows } = await list("/v1/locations", "locations");
  /** @type {Place[]} */
  const places = rows.map((place) => ({ ...place, id: place.location, name: place.name || place.location }));
  places.sort((one, other) => one.name.localeCompare(other.name, undefined, { numeric: true }));
  session.locations = new Map(places.map((place) => [place.id, place]));
}

export async function loadSession() {
  session.caller = (await get("/v1/caller")).data;
  await loadLocations();
}

/** @param {string} permission An entry of `may` in `/v1/caller`. */
export const may = (permission) => session.caller.may.includes(permission);

/** @param {string} id */
export const isMine = (id) => session.caller.locations?.includes(id) ?? true;

/** Returns all locations of the chain, by name. */
export const allLocations = () => [...session.locations.values()];

/** Returns the locations that the caller may see and change, by name. */
export const myLocations = () => allLocations().filter(({ id }) => isMine(id));

/** @param {string} id */
export const locationName = (id) => session.locations.get(id)?.name ?? id;

/**
 * Returns a path with a query, leaving out the parameters that are empty.
 * @param {string} path
 * @param {Parameters} [parameters]
 */
export function url(path, parameters = {}) {
  const query = Object.entries(parameters)
    .filter(([, value]) => value !== null && value !== undefined && value !== "" && value !== false)
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join("&");
  return query ? `${path}${path.includes("?") ? "&" : "?"}${query}` : path;
}

/**
 * Returns the JSON of a GET, or throws a `Failure`.
 * @param {string} path
 * @param {Parameters} [parameters]
 * @returns {Promise<any>}
 */
export const read = async (path, parameters) => (await get(url(path, parameters), READ_TIMEOUT)).data;

/**
 * Reads pages of a list until it has `limit` rows or the list ends.
 * @param {string} path
 * @param {string} member The key of the rows in the route's answer.
 * @param {Parameters} parameters
 * @param {number} limit
 * @returns {Promise<{ rows: any[], hasMore: boolean }>}
 */
export async function readRows(path, member, parameters, limit) {
  const rows = [];
  let token = "";
  do {
    const page = await read(path, { ...parameters, page_size: Math.min(limit, 500), page_token: token });
    rows.push(...page[member]);
    token = page.nextPageToken;
  } while (token && rows.length < limit);
  return { rows, hasMore: Boolean(token) };
}

/** @type {Set<() => unknown>} The callbacks that reload the data on the screen. */
export const reloaders = new Set();

/**
 * Waits until the node's database includes a position, and then reloads the screen's data.
 * The database lags behind the log, so an immediate reload could miss the change.
 * @param {number} [position]
 */
export async function reloadAt(position) {
  // If the wait fails, the next poll reloads again.
  if (position) await get(including(position, "/v1/locations?page_size=1")).catch(() => {});
  for (const reload of reloaders) reload();
}

/**
 * Polls the node's position while the page is visible, and reloads the screen's data when it has moved.
 * @param {(problem: string | null) => void} report Receives the key of the text for the connection's state.
 */
export async function watchLedger(report) {
  let seen = { position: -1, time: 0 };
  for (;;) {
    await new Promise((resume) => setTimeout(resume, POLL_INTERVAL));
    if (document.hidden) continue;
    try {
      const { position, hasLeader } = (await get("/v1/position")).data;
      report(hasLeader ? null : "officeNoLeader");
      if (position === seen.position && performance.now() - seen.time < RELOAD_INTERVAL) continue;
      seen = { position, time: performance.now() };
      await reloadAt(position);
    } catch (failure) {
      report(failure.status === 401 ? "officeSignedOut" : "officeOffline");
      seen.position = -1;
    }
  }
}

"""##
        ),
        EmbeddedFile(
name: "office-desk.css",
text: ##"""
/* The screens "Reports", "People" and "Files". */
.report-filters .picker { position: relative; }
.report-filters .matches:not(:empty) { position: absolute; z-index: 5; inset: 100% 0 auto; background: var(--surface); border: 1px solid var(--line); border-radius: 8px; box-shadow: var(--shadow); }
.ranking { display: grid; grid-template-columns: fit-content(40%) minmax(3rem, 1fr) auto; gap: .5rem 1rem; margin: 0; padding: 0; list-style: none; }
.ranking li { display: grid; grid-column: 1 / -1; grid-template-columns: subgrid; align-items: center; line-height: 1.3; }
.ranking li > :first-child { overflow-wrap: anywhere; }
.ranking .share { height: .9rem; }
.ranking .number { text-align: right; font-weight: 600; }
@media (max-width: 560px) {
  .ranking { grid-template-columns: minmax(0, 1fr) auto; }
  .ranking li > :first-child { grid-column: 1 / -1; }
}

[data-screen="people"] .table:not(.stacked) .actions { flex-wrap: nowrap; }
.choices { min-width: 0; max-height: 16rem; overflow-y: auto; margin: 0; padding: 0 4px; border: 0; overflow-wrap: anywhere; }
.choices legend { margin-left: -4px; padding: 0; }
.office .dialog .token { font-family: var(--mono); word-break: break-all; resize: none; }
.token-status { min-height: 1.3rem; }

.dropzone { position: relative; display: grid; gap: .25rem; padding: 2.25rem 1rem; border: 2px dashed var(--field); border-radius: 12px; text-align: center; cursor: pointer; }
.dropzone strong { color: var(--accent); }
.dropzone:is(:hover, [data-over]) { border-color: var(--accent); background: var(--accent-soft); }
.dropzone:has(:focus-visible) { outline: 3px solid var(--accent); outline-offset: 2px; }
.downloads { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 13rem), 1fr)); column-gap: 1.5rem; margin: 0; padding: 0; list-style: none; }
.downloads a { display: flex; align-items: center; justify-content: space-between; gap: .5rem; min-height: 44px; border-top: 1px solid var(--line); font-weight: 600; text-decoration: none; }
.downloads a::after { content: "↓" / ""; }
.downloads a:hover { background: var(--accent-soft); }
.office progress { width: 100%; height: 1.1rem; accent-color: var(--accent); }
.samples { display: flex; flex-wrap: wrap; gap: .25rem; margin: 0; padding: 0; list-style: none; }
.samples li { padding: .05rem .45rem; border-radius: 6px; background: var(--raised); font-size: .83rem; }
.office .mapping:not(.stacked) select { min-width: 15rem; }
.mapping.stacked tbody tr > td { grid-column: 1 / -1; }
.import-options { max-width: 34rem; gap: .75rem; }

"""##
        ),
        EmbeddedFile(
name: "office-documents.css",
text: ##"""
/* The screens Transfers, Counts, Orders, Stores and Conflicts. */
.conflict > p { max-width: 48rem; overflow-wrap: anywhere; }
.conflict .button { max-width: 100%; overflow-wrap: anywhere; }
.references { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 .75rem; }
.facts a { display: inline-block; min-height: 24px; }
[data-screen="orders"] .facts { grid-template-columns: repeat(auto-fill, minmax(9rem, 1fr)); }
[data-screen="orders"] .table:not(.stacked) .badge { white-space: nowrap; }
/* A centred dialog would jump with each line that is added. */
.dialog.growing { margin-top: 6vh; max-height: 88vh; }
.card:has(> .count-sheet) { max-width: 48rem; }
.count-sheet tr:has(input:not(:placeholder-shown)) > th::after { content: " ✓"; color: var(--good); }
.count-sheet tbody th > .named { display: inline-grid; }

/* The screens Purchases, Invoices and Suppliers. */
.office .table input.decimal { width: 6.5rem; max-width: 100%; text-align: right; }
.with-unit { display: inline-flex; align-items: center; gap: .35rem; max-width: 100%; }
.states { display: flex; flex-wrap: wrap; gap: .5rem; }
.review:empty { display: none; }
@media print {
  [data-screen="purchases"] .card { padding: 0; border: 0; }
  [data-screen="purchases"] a { color: inherit; text-decoration: none; }
  [data-screen="purchases"] tr { break-inside: avoid; }
}

"""##
        ),
        EmbeddedFile(
name: "office-dropzone.js",
text: ##"""
// A place on which the user drops a file, or clicks to choose one.
import { h } from "./dom.js";

/**
 * Returns a drop zone that takes one file at a time.
 * @param {{ accept: string, label: string, hint: string }} content
 * @param {(file: File) => Promise<void>} take
 */
export function dropzone({ accept, label, hint }, take) {
  /** @param {File | undefined} file */
  const send = async (file) => {
    if (!file || chooser.disabled) return;
    chooser.disabled = true;
    await take(file);
    chooser.disabled = false;
    chooser.value = "";
  };
  const chooser = h("input", { type: "file", class: "hidden", accept, onchange: () => send(chooser.files[0]) });
  /** @param {DragEvent} event */
  const drag = (event) => {
    event.preventDefault();
    zone.toggleAttribute("data-over", event.type === "dragover");
    if (event.type === "drop") send(event.dataTransfer.files[0]);
  };
  const zone = h("label", { class: "dropzone", ondragover: drag, ondragleave: drag, ondrop: drag },
    h("strong", {}, label), h("span", { class: "muted small" }, hint), chooser);
  return zone;
}

"""##
        ),
        EmbeddedFile(
name: "office-files-columns.js",
text: ##"""
// The form that says how an uploaded file is read: a field for each of its columns, and the import's options.
import { h } from "./dom.js";
import { spreadChoices } from "./importnotes.js";
import { checkbox, field, form, input, Invalid, locationOptions, select } from "./office-forms.js";
import { card, table } from "./office-parts.js";
import { hasText, t } from "./text.js";

/**
 * @typedef {object} Preview
 * @property {{ name: string, required: boolean }[]} fields
 * @property {string | null} prefix With this prefix, any name is a field.
 * @property {{ name: string, field: string | null }[]} columns
 * @property {string[][]} rows
 */

const SAMPLES = 3;
const SAMPLE_LENGTH = 60;
const QUANTITIES = ["receive", "counted", "adjust", "opening"];
/** Each of these fields of a stock file needs its partner, and is allowed only with it. */
const PARTNERS = [["adjust", "reason"], ["counted", "book"]];

/** @param {string} name */
const fieldLabel = (name) => (hasText(`filesField_${name}`) ? t(`filesField_${name}`) : name);

/**
 * Returns what the user must change in a choice of fields, or null if the file can be checked with it.
 * @param {string} kind
 * @param {Preview["fields"]} fields
 * @param {(string | null)[]} chosen
 * @param {Record<string, string>} options The import's options, some of which stand in for a column of locations or quantities.
 */
export function columnProblem(kind, fields, chosen, options) {
  if (options.perStore && (options.at || options.perSize)) return t("filesPerStoreAlone");
  const hasLocation = options.at || options.perStore;
  const missing = fields.find(({ name, required }) => required && !chosen.includes(name) && !(name === "location" && hasLocation));
  if (missing) return t("filesFieldMissing", { field: fieldLabel(missing.name) });
  if (kind !== "stock" || options.perStore || options.perSize) return null;
  if (QUANTITIES.filter((name) => chosen.includes(name)).length !== 1) return t("filesQuantityMissing");
  const broken = PARTNERS.find(([one, other]) => chosen.includes(one) !== chosen.includes(other));
  return broken ? t("filesPartners", { one: fieldLabel(broken[0]), other: fieldLabel(broken[1]) }) : null;
}

/**
 * Returns a column's name as it can stand in a line `name=field`. The import ignores its spaces and punctuation.
 * @param {string} name
 */
const mappable = (name) => name.replace(/[\s=]+/g, " ").trim();

/**
 * Returns the table of the file's columns, and their drop-downs.
 * @param {Preview} preview
 */
function columnTable({ fields, prefix, columns, rows }) {
  const controls = columns.map((column) => {
    const attribute = prefix && (column.field?.startsWith(prefix) ? column.field : prefix + mappable(column.name));
    const options = [["", t("filesIgnore")], ...fields.map(({ name }) => [name, fieldLabel(name)])];
    if (attribute) options.push([attribute, t("filesAttribute", { name: attribute.slice(prefix.length) })]);
    const control = select("", options, {
      // A field that isn't offered is one that exports include and imports ignore.
      value: column.field, disabled: !mappable(column.name), "aria-label": t("filesFieldOf", { column: column.name || t("filesUnnamed") }),
      onchange: () => {
        for (const other of controls) {
          if (other !== control && other.value === control.value) other.value = "";
        }
      },
    });
    return control;
  });
  /** @param {number} index */
  const samples = (index) => h("ul", { class: "samples" }, rows.map((row) => row[index]).filter(Boolean).slice(0, SAMPLES)
    .map((text) => h("li", {}, text.length > SAMPLE_LENGTH ? `${text.slice(0, SAMPLE_LENGTH)}…` : text)));
  const node = table({
    label: t("filesColumns"), rows: [...columns.keys()], key: (index) => `column-${index}`,
    columns: [
      { label: t("filesColumn"), cell: (index) => columns[index].name || t("filesUnnamed") },
      { label: t("filesSamples"), cell: samples },
      { label: t("filesImportAs"), cell: (index) => controls[index] },
    ],
  });
  node.classList.add("mapping");
  return { node, controls };
}

/** @param {any} job */
function optionFields({ kind, name, wishes, message, report }) {
  /**
   * @param {string} option
   * @param {string} key
   */
  const text = (option, key) => field(t(key), input(option, { value: wishes[option], maxlength: 200 }));
  /**
   * @param {string} option
   * @param {string} key
   */
  const flag = (option, key) => checkbox(t(key), { name: option, value: "true", checked: wishes[option] === "true" });
  const isHistoryShort = wishes.acceptShortHistory || message?.includes("--accept-short-history") || report?.lines?.refusedByReason.HISTORY_DROPPED;
  return h("div", { class: "stack import-options" },
    field(t("importDecimal"), select("decimal", [["", t("importDecimalAuto")], ["point", t("importPoint")], ["comma", t("importComma")]],
      { value: wishes.decimal })),
    (kind === "stock" || kind === "offers") && [
      field(t("filesAt"), select("at", [["", t("filesAtColumn")], ...locationOptions()], { value: wishes.at })),
      field(t("importPerStore"), select("perStore", spreadChoices(kind), { value: wishes.perStore })),
      field(t("importPerSize"), select("perSize", spreadChoices(kind), { value: wishes.perSize }))],
    ["minmax", "purchase-orders", "opening-costs"].includes(kind)
      && field(t("filesAt"), select("at", [["", t("filesAtColumn")], ...locationOptions()], { value: wishes.at })),
    ["items", "offers", "stock", "suppliers", "opening-costs"].includes(kind) && text("currency", "importCurrency"),
    kind === "purchase-orders" && flag("place", "filesPlace"),
    /\.xlsx$/i.test(name) && text("sheet", "importSheet"),
    kind === "stock" ? [text("delivery", "importDelivery"), flag("continue", "importContinue")] : flag("clearEmpty", "importClearEmpty"),
    Boolean(isHistoryShort) && flag("acceptShortHistory", "importShortHistory"),
    kind === "items" && flag("newCodes", "importNewCodes"));
}

/**
 * Returns the form, and a function that says whether it differs from what the last check used.
 * @param {any} job
 * @param {Preview | null} preview
 * @param {(options: Record<string, string>) => Promise<void>} check
 */
export function readingForm(job, preview, check) {
  const columns = preview && columnTable(preview);
  const chosen = () => columns?.controls.map((control) => control.value) ?? [];
  const checked = chosen();
  const isMatched = !preview || !columnProblem(job.kind, preview.fields, checked, job.wishes);
  /** @param {Record<string, string>} options */
  const action = (options) => {
    // Another sheet has other columns, so the choices for this one don't apply to it.
    if (!preview || (options.sheet ?? "") !== (job.wishes.sheet ?? "")) return check(options);
    const problem = columnProblem(job.kind, preview.fields, chosen(), options);
    if (problem) throw new Invalid(problem);
    // A choice applies to every column of that name.
    const names = preview.columns.map(({ name }) => mappable(name).toLowerCase());
    const twin = preview.columns.find((_, index) => chosen()[index] && names.indexOf(names[index]) !== names.lastIndexOf(names[index]));
    if (twin) throw new Invalid(t("filesSameName", twin));
    // Columns that the user left alone stay with the import's own matching. Of two lines for a column, the later applies.
    const lines = chosen().flatMap((name, index) => (name === checked[index] ? [] : [`${mappable(preview.columns[index].name)}=${name}`]));
    return check({ ...options, columns: [job.wishes.columns, ...lines].filter(Boolean).join("\n") });
  };
  const options = h("details", { open: job.phase === "asks" && (isMatched || /--at|--per-size/.test(job.message ?? "")) }, h("summary", {}, t("importDecide")), optionFields(job));
  const node = form({ body: [columns?.node, options], submit: t("importAgain"), action });
  if (job.phase === "checked") node.querySelector(".primary").classList.remove("primary");
  const snapshot = () => JSON.stringify([chosen(), [...options.querySelectorAll("input, select")].map((one) => [one.value, one.checked])]);
  const initial = snapshot();
  return { node: card(preview && { title: t("filesColumns"), lead: t("filesColumnsLead") }, node), isChanged: () => snapshot() !== initial };
}

"""##
        ),
        EmbeddedFile(
name: "office-files-import.js",
text: ##"""
// One uploaded file on the screen "Files": its progress, its refused lines, what it would change, and the button that imports it.
import { segment } from "./api.js";
import { announce, h } from "./dom.js";
import { changeName, changeText, movedStock, question } from "./importnotes.js";
import { rejection } from "./importstate.js";
import { loadLocations, locationName, read, url } from "./office-data.js";
import { columnProblem, readingForm } from "./office-files-columns.js";
import { PURCHASING_SCREENS } from "./office-files-purchasing.js";
import { form, Invalid } from "./office-forms.js";
import { badge, card, failureText, figures, link, notice, table } from "./office-parts.js";
import { writeImport } from "./office-write.js";
import { presentable } from "./reasons.js";
import { hasText, named, t } from "./text.js";

/** @typedef {import("./office-parts.js").Tone} Tone */

const POLL_INTERVAL = 400;
const CHANGES_SHOWN = 100;
/** @type {Record<string, Tone>} */
const TONES = { checking: "info", importing: "info", checked: "warn", asks: "bad", stopped: "bad", imported: "good" };
/** @type {Record<string, string>} The screen on which each kind of file shows its effect. */
const SCREENS = { stock: "stock", items: "products", offers: "products", locations: "stores", reservations: "stock", ...PURCHASING_SCREENS };

/** @param {string} phase */
const isRunning = (phase) => phase === "checking" || phase === "importing";

/** @param {string} phase */
export const phaseBadge = (phase) => badge(TONES[phase] ?? "plain", named(`importPhase_${phase}`));

/** @param {any} failure */
export const importFailure = (failure) => (hasText(`importFailed_${failure.reason}`) ? t(`importFailed_${failure.reason}`) : failureText(failure));

/** @param {any} job */
const progress = (job) => card(null,
  h("progress", { max: 1, value: job.bytesTotal > 0 ? Math.min(1, job.bytes / job.bytesTotal) : null, "aria-label": t(`importPhase_${job.phase}`) }),
  h("p", { class: "muted" }, `${t("importLines", { count: job.lines ?? 0 })} · ${t("importCloseLaptop")}`));

/**
 * Returns why a check or an import stopped, in the reader's language.
 * @param {any} job
 * @param {import("./office-files-columns.js").Preview | null} preview
 */
function problem({ phase, kind, name, wishes, message: original = "" }, preview) {
  // The server names the file by the path of its own copy.
  const message = original.replace(/\S*\/imports\/[\w-]+\/file(\.\w+)?/g, () => name);
  if (phase === "stopped") return [t("importStopped"), presentable(message)].filter(Boolean).join(" ");
  if (phase !== "asks") return null;
  if (message.includes("--at")) return question(message);
  const mismatch = preview && columnProblem(kind, preview.fields, preview.columns.map(({ field }) => field), wishes);
  return mismatch ?? (message.includes("--map") ? t("filesMatchColumns") : question(message));
}

/** @param {any} report */
function lineCounts({ lines, dryRun }) {
  /** @type {[string, number][]} */
  const others = [["importThere", lines.alreadyThere], ["importPassedOver", lines.passedOver], ["importRefused", lines.refused],
    ["importUnanswered", lines.unanswered]];
  return figures([["importRead", lines.read], [dryRun ? "importWould" : "importDid", lines.imported], ...others.filter(([, count]) => count > 0)]
    .map(([key, count]) => [t(key), count]));
}

/**
 * Returns what the check or the import found, and the next step.
 * @param {any} job
 * @param {string | null} complaint
 * @param {unknown} nextStep
 */
function outcome({ phase, message, report }, complaint, nextStep) {
  const originals = [report?.understood, report?.cameBefore, complaint && message].filter(Boolean);
  const details = `data:text/plain;charset=utf-8,${encodeURIComponent(`${originals.join("\n")}\n`)}`;
  const remarks = [
    phase !== "imported" && report?.understood && (presentable(report.understood) ?? t("importUnderstood")),
    originals.some((text) => text.includes("--sheet NAME")) && t("importOtherSheets"),
    phase !== "imported" && report?.cameBefore && t("importCameBefore"),
  ];
  return card(null,
    complaint ? notice("bad", complaint) : null,
    report?.lines ? lineCounts(report) : null,
    remarks.filter(Boolean).map((text) => h("p", { class: "muted" }, text)),
    nextStep,
    originals.length > 0 && h("p", { class: "small" }, h("a", { href: details, download: "import.txt" }, t("importDetails"))));
}

/**
 * @param {string} path
 * @param {{ refusals: { line: number, reason: string, message: string }[], more: boolean }} answer
 */
const refusedLines = (path, { refusals, more }) => card(
  { title: t("filesRefused"), lead: t("filesRefusedLead"),
    actions: h("a", { class: "button", href: `${path}/refused.csv`, download: "refused.csv" }, t("filesRefusedDownload")) },
  table({
    label: t("filesRefused"), rows: refusals, key: ({ line }) => `line-${line}`,
    columns: [
      { label: t("filesLine"), cell: ({ line }) => t("filesLineNumber", { line: String(line) }) },
      { label: t("officeReason"), cell: ({ reason, message }) => h("div", { class: "named" },
        rejection(reason), presentable(message) && h("span", { class: "muted small" }, message)) },
    ],
  }),
  more && h("p", { class: "muted small" }, t("importFirst", { count: refusals.length })));

/**
 * @param {string} label
 * @param {any[]} rows
 * @param {import("./office-parts.js").Column[]} columns
 */
const effectsCard = (label, rows, columns) => rows.length > 0 && card(label, table({ label, rows: rows.slice(0, CHANGES_SHOWN), columns }),
  rows.length > CHANGES_SHOWN && h("p", { class: "muted small" }, t("importFirst", { count: CHANGES_SHOWN })));

/** @param {{ changes: any[], movements: any[] }} effects */
const effects = ({ changes, movements }) => [
  effectsCard(t("importChanges"), changes, [
    { label: t("filesRecord"), cell: changeName },
    { label: t("filesChange"), cell: (change) => (change.new ? badge("info", t("importNew")) : change.details.map(changeText).join("; ")) }]),
  effectsCard(t("importMovements"), movements, [
    { label: t("officeProduct"), cell: (move) => move.sku },
    { label: t("officeLocation"), cell: (move) => locationName(move.location) },
    { label: t("importBefore"), kind: "number", cell: (move) => movedStock(move, "before") },
    { label: t("importAfter"), kind: "number", cell: (move) => movedStock(move, "after") }]),
];

/**
 * @param {import("./office-view.js").View} view
 * @param {string} id
 */
export function showImport(view, id) {
  const path = `/v1/imports/${segment(id)}`;
  /** @type {[string, string]} */
  const back = ["/office/files", t("officeScreen_files")];
  let phase = "";
  /** @type {ReturnType<typeof setTimeout>} */
  let timer;
  view.onClose(() => clearTimeout(timer));

  const load = async () => {
    clearTimeout(timer);
    try {
      const job = await read(path);
      const isOpen = job.phase === "checked" || job.phase === "asks";
      const [preview, refused] = await Promise.all([
        // A file that can't be read has no preview, and the job's message says why.
        isOpen ? read(`${path}/preview`).catch((failure) => (failure.isUncertain ? Promise.reject(failure) : null)) : null,
        job.report?.lines?.refused > 0 ? read(`${path}/refusals`) : null,
        job.phase === "imported" && job.kind === "locations" && loadLocations()]);
      if (phase && phase !== job.phase) announce(`${job.name}: ${t(`importPhase_${job.phase}`)}`);
      phase = job.phase;
      return { job, preview, refused };
    } finally {
      // Polling goes on after a failure, because a node that restarts resumes the job.
      if (isRunning(phase) && !view.isClosed) timer = setTimeout(() => view.reload(), POLL_INTERVAL);
    }
  };

  /**
   * Starts a check or the import. If no answer arrives, the job's state says what happened.
   * @param {string} address
   */
  const start = async (address) => {
    try {
      await writeImport(address);
    } catch (failure) {
      throw new Invalid(failure.isUncertain ? t("filesUnknown") : importFailure(failure));
    } finally {
      await view.reload();
    }
  };

  /** @param {{ job: any, preview: any, refused: any }} data */
  const draw = ({ job, preview, refused }) => {
    view.title(job.name, { back, lead: [named(`importKind_${job.kind}`), " ", h("span", { "data-phase": job.phase }, phaseBadge(job.phase))] });
    if (isRunning(job.phase)) return progress(job);
    const count = job.report?.lines?.imported ?? 0;
    /** @param {string} submit */
    const importForm = (submit) => form({ body: null, submit, action: async () => {
      // The import would use the options of the last check, not those on the screen.
      if (reading?.isChanged()) throw new Invalid(t("filesCheckFirst"));
      await start(`${path}/run`);
    } });
    const reading = job.phase === "checked" || job.phase === "asks" ? readingForm(job, preview, (options) => start(url(`${path}/check`, options))) : null;
    const nextStep = [
      job.phase === "checked" && (count > 0 ? importForm(t("importDo", { count })) : h("p", {}, t("importNothing"))),
      job.phase === "stopped" && importForm(t("importGoOn")),
      job.phase === "imported" && h("div", { class: "actions" },
        link(`/office/${SCREENS[job.kind]}`, t(`filesSee_${SCREENS[job.kind]}`), "button primary"), link(back[0], t("filesAnother"), "button")),
    ];
    return [
      outcome(job, problem(job, preview), nextStep),
      refused?.refusals.length > 0 && refusedLines(path, refused),
      reading?.node,
      job.phase === "checked" && job.report?.effects ? effects(job.report.effects) : null,
    ];
  };

  view.title(t("importTitle"), { back });
  view.add(view.live(load, draw, { isLive: false }));
}

"""##
        ),
        EmbeddedFile(
name: "office-files-purchasing-words.js",
text: ##"""
// The words for the files about purchasing and costs.
import { addWords } from "./office-words.js";

addWords({
  importKind_suppliers: ["Suppliers", "Fornecedores"],
  "importKind_supplier-items": ["Suppliers’ products", "Produtos dos fornecedores"],
  importKind_minmax: ["Minimums and maximums", "Mínimos e máximos"],
  "importKind_purchase-orders": ["Purchase orders", "Pedidos de compra"],
  "importKind_opening-costs": ["Opening costs", "Custos iniciais"],
  filesKind_suppliers: ["One line for each supplier.", "Uma linha por fornecedor."],
  "filesKind_supplier-items": [
    "One line for each product of a supplier, with the supplier’s code, pack and cost.",
    "Uma linha para cada produto de um fornecedor, com o código, a embalagem e o custo dele."],
  filesKind_minmax: ["One line for each product and location. Two zeros remove both values.", "Uma linha por produto e local. Dois zeros removem os dois valores."],
  "filesKind_purchase-orders": [
    "One line for each product of an order. Orders that were imported before aren’t created again.",
    "Uma linha para cada produto de um pedido. Pedidos já importados não são criados de novo."],
  "filesKind_opening-costs": [
    "One line for each product, with or without a location. Only stock without a cost changes, so import the stock first.",
    "Uma linha por produto, com ou sem local. Só muda o estoque sem custo, então importe o estoque antes."],
  filesExport_suppliers: ["Suppliers", "Fornecedores"],
  filesExport_supplierItems: ["Suppliers’ products", "Produtos dos fornecedores"],
  filesExport_minmax: ["Minimums and maximums", "Mínimos e máximos"],
  filesExport_purchases: ["Purchase orders", "Pedidos de compra"],
  filesExport_value: ["Stock value", "Valor do estoque"],
  filesSee_suppliers: ["See the suppliers", "Ver os fornecedores"],
  filesSee_reorder: ["See what to refill", "Ver o que repor"],
  filesSee_purchases: ["See the purchases", "Ver as compras"],
  filesSee_costs: ["See the costs", "Ver os custos"],
  filesPlace: ["Place the orders that have no status, instead of creating drafts", "Enviar os pedidos sem situação, em vez de criar rascunhos"],
  filesField_supplier: ["Supplier", "Fornecedor"],
  filesField_contact: ["Contact", "Contato"],
  filesField_lead_days: ["Lead time in days", "Prazo de entrega em dias"],
  filesField_code: ["Supplier’s code for the product", "Código do produto no fornecedor"],
  filesField_pack_size: ["Quantity in a pack", "Quantidade por embalagem"],
  filesField_pack_unit: ["Name of the pack", "Nome da embalagem"],
  filesField_pack_cost: ["Cost of a pack", "Custo da embalagem"],
  filesField_unit_cost: ["Cost of one unit", "Custo unitário"],
  filesField_total_cost: ["Cost of the whole line", "Custo total da linha"],
  filesField_cost: ["Cost of the whole line", "Custo total da linha"],
  filesField_minimum: ["Minimum", "Mínimo"],
  filesField_maximum: ["Maximum", "Máximo"],
  filesField_order: ["Order number", "Número do pedido"],
  filesField_received: ["Quantity already received", "Quantidade já recebida"],
  filesField_open: ["Quantity still to come", "Quantidade pendente"],
  filesField_expected: ["Expected date", "Previsão de entrega"],
  filesField_note: ["Note", "Observação"],
  importField_contact: ["Contact", "Contato"],
  importField_currency: ["Currency", "Moeda"],
  importField_lead_days: ["Lead time in days", "Prazo de entrega em dias"],
  importField_packs: ["Codes and packs", "Códigos e embalagens"],
  importField_minimum: ["Minimum", "Mínimo"],
  importField_maximum: ["Maximum", "Máximo"],
  importField_unit_cost: ["Cost of one unit", "Custo unitário"],
  importWhy_INVALID_SUPPLIER: [
    "The supplier is unknown, or its code isn’t valid. Check it, or import the supplier first.",
    "O fornecedor é desconhecido, ou o código dele não é válido. Confira, ou importe o fornecedor antes."],
  importWhy_INVALID_DATE: ["The date isn’t valid. Write it like 2027-01-31.", "A data não é válida. Escreva-a como 2027-01-31."],
  importWhy_ORDER_INCOMPLETE: [
    "Another line of this order was rejected, and an order is imported only as a whole.",
    "Outra linha deste pedido foi rejeitada, e um pedido só é importado inteiro."],
  importWhy_ORDER_DIFFERS: [
    "This order exists with other lines. Edit or cancel it under Purchases, or use another number.",
    "Este pedido já existe com outras linhas. Edite-o ou cancele-o em Compras, ou use outro número."],
});

"""##
        ),
        EmbeddedFile(
name: "office-files-purchasing.js",
text: ##"""
// The kinds of file about purchasing and costs on the screen "Files".
import "./office-files-purchasing-words.js";

/** Each kind of file, with the permission that its lines need. */
export const PURCHASING_KINDS = [
  ["suppliers", "purchasing"], ["supplier-items", "purchasing"], ["minmax", "stock"], ["purchase-orders", "purchasing"], ["opening-costs", "purchasing"]];
/** The screen on which each kind of file shows its effect. */
export const PURCHASING_SCREENS = {
  suppliers: "suppliers", "supplier-items": "suppliers", minmax: "reorder", "purchase-orders": "purchases", "opening-costs": "costs" };
export const PURCHASING_EXPORTS = [
  ["minmax", "/v1/reorder-points"], ["purchases", "/v1/purchase-orders?state=all"], ["value", "/v1/reports/stock-value?by=level"]];
/** The lists that can't be filtered by location. */
export const SUPPLIER_EXPORTS = [["suppliers", "/v1/suppliers"], ["supplierItems", "/v1/supplier-items"]];

"""##
        ),
        EmbeddedFile(
name: "office-files-words.js",
text: ##"""
// The words of the screen "Files", beside those that it shares with the import page.
import "./importwords.js";
import { addWords } from "./office-words.js";

addWords({
  filesKind_stock: [
    "One line for each product and location, with the quantity received, counted or adjusted.",
    "Uma linha por produto e local, com a quantidade recebida, contada ou ajustada."],
  filesKind_items: [
    "One line for each product. Existing products change only in the columns that the file has.",
    "Uma linha por produto. Os produtos existentes só mudam nas colunas que o arquivo tiver."],
  filesKind_offers: ["One line for each product and location that has its own price.", "Uma linha para cada produto e local com preço próprio."],
  filesKind_locations: ["One line for each store or warehouse.", "Uma linha por loja ou depósito."],
  filesKind_reservations: ["One line for each product of a reservation.", "Uma linha para cada produto de uma reserva."],
  filesTemplate: ["Download a template", "Baixar um modelo"],
  filesFormats: ["An Excel workbook (.xlsx) or a text table (.csv)", "Uma pasta de trabalho do Excel (.xlsx) ou uma tabela em texto (.csv)"],
  filesExports: ["Export a list", "Exportar uma lista"],
  filesExportsLead: [
    "Each file has all rows, and opens in a spreadsheet. To export fewer, filter a list on its own screen.",
    "Cada arquivo traz todas as linhas e abre em uma planilha. Para exportar menos, filtre a lista na tela dela."],
  filesExport_products: ["Products", "Produtos"],
  filesExport_offers: ["Store prices", "Preços por loja"],
  filesExport_levels: ["Stock levels", "Níveis de estoque"],
  filesExport_movements: ["Stock movements", "Movimentações de estoque"],
  filesExport_orders: ["Open orders", "Pedidos em aberto"],
  filesExport_pastOrders: ["Closed orders", "Pedidos encerrados"],
  filesExport_transfers: ["Transfers", "Transferências"],
  filesExport_stores: ["Locations", "Locais"],
  filesExport_conflicts: ["Open conflicts", "Conflitos em aberto"],
  filesExport_audit: ["Changes of access", "Alterações de acesso"],
  filesFile: ["File", "Arquivo"],
  filesContent: ["Content", "Conteúdo"],
  filesOwner: ["Uploaded by", "Enviado por"],
  filesUnknown: [
    "No answer arrived, so we don’t know whether this has started. Trying again is safe: no line is imported twice.",
    "A resposta não chegou, então não sabemos se isto começou. Pode tentar de novo: nenhuma linha é importada duas vezes."],
  filesCheckFirst: [
    "You have changed the columns or options below. Press “Check again” first.",
    "Você alterou as colunas ou as opções abaixo. Clique antes em “Conferir de novo”."],
  filesSee_stock: ["See the stock", "Ver o estoque"],
  filesSee_products: ["See the products", "Ver os produtos"],
  filesSee_stores: ["See the stores", "Ver as lojas"],
  filesAnother: ["Import another file", "Importar outro arquivo"],
  filesRefused: ["Rejected lines", "Linhas rejeitadas"],
  filesRefusedLead: [
    "These lines are left out. Correct them in the file and upload it again.", "Estas linhas ficam de fora. Corrija-as no arquivo e envie-o de novo."],
  filesRefusedDownload: ["Download these lines", "Baixar estas linhas"],
  filesLine: ["Line", "Linha"],
  filesLineNumber: ["Line {line}", "Linha {line}"],
  filesRecord: ["Code", "Código"],
  filesChange: ["Change", "Alteração"],
  filesColumns: ["Columns", "Colunas"],
  filesColumnsLead: ["Choose what each column of the file means.", "Escolha o que cada coluna do arquivo significa."],
  filesColumn: ["Column in the file", "Coluna no arquivo"],
  filesSamples: ["First values", "Primeiros valores"],
  filesImportAs: ["Import as", "Importar como"],
  filesFieldOf: ["Import “{column}” as", "Importar “{column}” como"],
  filesUnnamed: ["Column without a name", "Coluna sem nome"],
  filesIgnore: ["Don’t import", "Não importar"],
  filesAttribute: ["Attribute: {name}", "Atributo: {name}"],
  filesMatchColumns: [
    "Some columns weren’t recognized. Choose their meaning below, or correct the file’s first line.",
    "Algumas colunas não foram reconhecidas. Escolha o significado delas abaixo ou corrija a primeira linha do arquivo."],
  filesFieldMissing: [
    "No column is imported as “{field}”. Choose the column that has it, then check again.",
    "Nenhuma coluna é importada como “{field}”. Escolha a coluna que traz esse dado e confira de novo."],
  filesQuantityMissing: [
    "Choose what the quantities mean: exactly one column must be the quantity received, counted or adjusted. If each size has a column, say so in the import options. Then check again.",
    "Escolha o que as quantidades significam: exatamente uma coluna deve ser a quantidade recebida, contada ou ajustada. Se cada tamanho tem uma coluna, indique isso nas opções de importação. Depois, confira de novo."],
  filesSameName: [
    "Several columns are named “{name}”. Rename or delete one in the file, and upload it again.",
    "Há várias colunas com o nome “{name}”. Renomeie ou apague uma delas no arquivo e envie-o de novo."],
  filesPartners: [
    "“{one}” and “{other}” go together. The file needs both columns, or neither.",
    "“{one}” e “{other}” andam juntas. O arquivo precisa ter as duas colunas, ou nenhuma."],
  filesField_sku: ["Product code", "Código do produto"],
  filesField_title: ["Product name", "Nome do produto"],
  filesField_price: ["Price", "Preço"],
  filesField_currency: ["Currency", "Moeda"],
  filesField_state: ["Status", "Situação"],
  filesField_barcodes: ["Barcodes", "Códigos de barras"],
  filesField_image_url: ["Picture’s address", "Endereço da imagem"],
  filesField_case_codes: ["Barcodes of packs", "Códigos de barras de caixas"],
  filesField_unit: ["Unit, such as kg", "Unidade, como kg"],
  filesField_decimals: ["Decimal places", "Casas decimais"],
  filesField_tolerance: ["Tolerance (%)", "Tolerância (%)"],
  filesField_scale_code: ["Code on the scale", "Código na balança"],
  filesField_product: ["Code of the group of variants", "Código do grupo de variações"],
  filesField_product_title: ["Name of the group of variants", "Nome do grupo de variações"],
  filesField_options: ["Options, such as Size=M", "Opções, como Tamanho=M"],
  filesField_id: ["Location code", "Código do local"],
  filesField_location: ["Location code", "Código do local"],
  filesField_name: ["Name", "Nome"],
  filesField_kind: ["Store or warehouse", "Loja ou depósito"],
  filesField_priority: ["Priority", "Prioridade"],
  filesField_sells_online: ["Sells online", "Vende on-line"],
  filesField_quantity_bound: ["Quantity limit", "Limite de quantidade"],
  filesField_address: ["Address", "Endereço"],
  filesField_coordinates: ["Coordinates", "Coordenadas"],
  filesField_time_zone: ["Time zone", "Fuso horário"],
  filesField_opening_hours: ["Opening hours", "Horário de funcionamento"],
  filesField_scale_labels: ["Layouts of scale labels", "Formatos das etiquetas de balança"],
  filesField_tax_id: ["Tax number", "CNPJ ou NIF"],
  filesField_receive: ["Quantity received", "Quantidade recebida"],
  filesField_opening: ["Opening stock", "Estoque inicial"],
  filesAt: ["Location of all lines", "Local de todas as linhas"],
  filesAtColumn: ["The file names the locations", "O arquivo indica os locais"],
  filesPerStoreAlone: ["A file with a column for each store can’t also have one location, or a column for each size.",
    "Um arquivo com uma coluna por loja não pode ter também um único local, nem uma coluna por tamanho."],
  filesField_counted: ["Quantity counted", "Quantidade contada"],
  filesField_adjust: ["Quantity adjusted (+ or −)", "Quantidade ajustada (+ ou −)"],
  filesField_book: ["Stock when the count began", "Estoque no início da contagem"],
  filesField_book_version: ["Version when the count began", "Versão no início da contagem"],
  filesField_really: ["Unusual quantity confirmed", "Quantidade incomum confirmada"],
  filesField_reason: ["Reason for the adjustment", "Motivo do ajuste"],
  filesField_document: ["Document number", "Número do documento"],
  filesField_reservation: ["Reservation", "Reserva"],
  filesField_owner: ["Reserved for", "Reservado para"],
  filesField_quantity: ["Quantity", "Quantidade"],
  filesField_ttl: ["Duration", "Duração"],
  filesField_expires: ["Expiry time", "Vencimento"],
});

"""##
        ),
        EmbeddedFile(
name: "office-files.js",
text: ##"""
// The back office's screen "Files": uploads, templates, recent imports and the exports of all lists.
import "./office-files-words.js";
import { segment } from "./api.js";
import { h } from "./dom.js";
import { may, read, url } from "./office-data.js";
import { dropzone } from "./office-dropzone.js";
import { importFailure, phaseBadge, showImport } from "./office-files-import.js";
import { PURCHASING_EXPORTS, PURCHASING_KINDS, SUPPLIER_EXPORTS } from "./office-files-purchasing.js";
import { field, locationFilter, select, toolbar } from "./office-forms.js";
import { card, link, notice, table, when } from "./office-parts.js";
import { go } from "./office-view.js";
import { writeImport } from "./office-write.js";
import { named, t } from "./text.js";

/** @typedef {import("./office-view.js").View} View */

const UPLOAD_TIMEOUT = 600_000;
/** The kinds of file, each with the permission that its lines need. */
const KINDS = [["stock", "stock"], ["items", "catalogue"], ["offers", "stock"], ["locations", "catalogue"], ["reservations", "stock"],
  ...PURCHASING_KINDS];
const EXPORTS = [
  ["products", "/v1/products?state=all"], ["offers", "/v1/offers"], ["levels", "/v1/levels"], ["movements", "/v1/stock-movements"],
  ["orders", "/v1/orders"], ["pastOrders", "/v1/orders?state=closed"], ["transfers", "/v1/transfers?state=all"],
  ["stores", "/v1/location-status"], ["conflicts", "/v1/open-conflicts"], ...PURCHASING_EXPORTS,
];

/** @param {View} view */
function upload(view) {
  const kinds = KINDS.filter(([, permission]) => may(permission)).map(([name]) => [name, t(`importKind_${name}`)]);
  const kind = select("kind", kinds, { value: view.query.kind });
  const kindField = field(t("importWhat"), kind, t(`filesKind_${kind.value}`));
  const template = h("a", { class: "button", download: true }, t("filesTemplate"));
  const describe = () => {
    kindField.lastElementChild.textContent = t(`filesKind_${kind.value}`);
    template.href = `/v1/import-templates/${kind.value}`;
  };
  kind.addEventListener("change", () => {
    describe();
    view.setQuery({ kind: kind.value });
  });
  describe();
  const status = h("div", { class: "complaint", role: "alert" });
  /** @param {File} file */
  const send = async (file) => {
    status.replaceChildren(notice("info", t("importSending", { name: file.name })));
    try {
      const job = await writeImport(url("/v1/imports", { kind: kind.value, name: file.name }), file, UPLOAD_TIMEOUT);
      if (!view.isClosed) go(`/office/files/${segment(job.id)}`);
    } catch (failure) {
      status.replaceChildren(notice("bad", importFailure(failure)));
    }
  };
  const zone = dropzone({ accept: ".csv,.tsv,.txt,.xlsx,.gz,.xz", label: t("importChoose"), hint: t("filesFormats") }, send);
  return card({ title: t("importTitle"), lead: t("importLead") }, kindField, h("div", { class: "actions" }, template), zone, status);
}

/** @param {View} view */
const exportsCard = (view) => card({ title: t("filesExports"), lead: t("filesExportsLead") }, toolbar(locationFilter(view)),
  view.live(async () => view.query.location, (location) => h("ul", { class: "downloads" },
    EXPORTS.map(([name, path]) => h("li", {}, h("a", { href: url(path, { location, format: "csv" }), download: true }, t(`filesExport_${name}`)))),
    SUPPLIER_EXPORTS.map(([name, path]) => h("li", {}, h("a", { href: url(path, { format: "csv" }), download: true }, t(`filesExport_${name}`)))),
    may("audit") && h("li", {}, h("a", { href: "/v1/audit?topic=access&format=csv", download: true }, t("filesExport_audit")))), { isLive: false }));

/** @param {{ imports: any[] }} answer */
const recentFiles = ({ imports }) => imports.length > 0 && card(t("importEarlier"), table({
  label: t("importEarlier"), rows: imports, key: (job) => job.id,
  columns: [
    { label: t("filesFile"), cell: (job) => link(`/office/files/${segment(job.id)}`, job.name) },
    { label: t("filesContent"), cell: (job) => named(`importKind_${job.kind}`) },
    { label: t("officeStatus"), cell: (job) => phaseBadge(job.phase) },
    imports.some((job) => job.owner) && { label: t("filesOwner"), cell: (job) => job.owner ?? "–" },
    { label: t("officeWhen"), cell: (job) => when(job.takenAt * 1000) },
  ],
}));

/** @param {View} view */
export function show(view) {
  if (view.path.length) {
    showImport(view, view.path[0]);
    return;
  }
  view.title(t("officeScreen_files"));
  view.add(h("div", { class: "columns" }, upload(view), exportsCard(view)), view.live(() => read("/v1/imports"), recentFiles));
}

"""##
        ),
        EmbeddedFile(
name: "office-forms.js",
text: ##"""
// Fields, filters, forms and dialogs of the back office.
import { Failure, segment } from "./api.js";
import { h } from "./dom.js";
import { myLocations, read } from "./office-data.js";
import { button, failureText, notice, toast } from "./office-parts.js";
import { UnknownOutcome } from "./office-write.js";
import { t } from "./text.js";

/**
 * @typedef {import("./office-view.js").View} View
 * @typedef {object} Form
 * @property {unknown} body
 * @property {string} submit The label of the main button.
 * @property {(values: Record<string, string>, form: HTMLFormElement) => Promise<string | void>} action
 *   Receives the trimmed values of the named fields, and returns the text that confirms success.
 * @property {boolean} [isDangerous]
 * @property {unknown} [actions] Further buttons.
 */

const TYPING_PAUSE = 200;
let lastID = 0;

/** An action throws this to reject what the user entered; `control` gets the focus. */
export class Invalid extends Error {
  /**
   * @param {string} message
   * @param {HTMLElement} [control]
   */
  constructor(message, control) {
    super(message);
    this.control = control;
  }
}

/**
 * @param {string} label
 * @param {HTMLElement} control
 * @param {string} [hint]
 */
export function field(label, control, hint) {
  control.id ||= `field-${++lastID}`;
  if (hint) control.setAttribute("aria-describedby", `${control.id}-hint`);
  return h("div", { class: "field" }, h("label", { for: control.id }, label), control,
    hint ? h("p", { class: "muted small", id: `${control.id}-hint` }, hint) : null);
}

/**
 * @param {string} name
 * @param {Record<string, unknown>} [attributes]
 * @returns {HTMLInputElement}
 */
export const input = (name, attributes) => h("input", { name, type: "text", autocomplete: "off", ...attributes });

/**
 * Returns a field for a whole number of units, which is required and at least 1 unless `attributes` say otherwise.
 * @param {string} name
 * @param {Record<string, unknown>} [attributes]
 */
export const quantityInput = (name, attributes) => input(name, { type: "number", inputmode: "numeric", min: 1, max: 1_000_000_000, step: 1, required: true, ...attributes });

/**
 * @param {string} name
 * @param {string[][]} options Values and labels.
 * @param {Record<string, unknown>} attributes `value` selects an option.
 * @returns {HTMLSelectElement}
 */
export const select = (name, options, { value, ...attributes } = {}) => h("select", { name, ...attributes },
  options.map(([option, label]) => h("option", { value: option, selected: option === value }, label)));

/**
 * @param {string} label
 * @param {Record<string, unknown>} attributes
 */
export const checkbox = (label, attributes) => h("label", { class: "check" }, h("input", { type: "checkbox", ...attributes }), label);

/** Returns the options of a `select` of locations. */
export const locationOptions = (places = myLocations()) => places.map(({ id, name }) => [id, name]);

/** @param {unknown[]} children */
export const toolbar = (...children) => h("div", { class: "toolbar" }, children);

/**
 * Returns a drop-down that is bound to a parameter of the URL's query.
 * @param {View} view
 * @param {string} name
 * @param {string} label
 * @param {string[][]} options The value "" stands for an absent parameter.
 */
export function filter(view, name, label, options) {
  const control = select(name, options, { value: view.query[name] ?? "", onchange: () => view.setQuery({ [name]: control.value }) });
  return field(label, control);
}

/** @param {View} view */
export const locationFilter = (view) => myLocations().length > 1
  && filter(view, "location", t("officeLocation"), [["", t("officeAllLocations")], ...locationOptions()]);

/**
 * Returns a search field that is bound to the parameter `q` of the URL's query.
 * @param {View} view
 * @param {string} label
 * @param {string} [placeholder]
 * @param {(control: HTMLInputElement) => void} [onEnter] Runs when the screen shows the results that Enter asked for.
 */
export function searchFilter(view, label, placeholder, onEnter) {
  /** @type {ReturnType<typeof setTimeout>} */
  let timer;
  const control = input("q", { type: "search", value: view.query.q, placeholder, maxlength: 200, oninput: () => {
    clearTimeout(timer);
    timer = setTimeout(() => view.setQuery({ q: control.value.trim() }), TYPING_PAUSE);
  }, onkeydown: async (/** @type {KeyboardEvent} */ event) => {
    if (event.key !== "Enter") return;
    clearTimeout(timer);
    await view.setQuery({ q: control.value.trim() });
    if (document.activeElement === control) onEnter?.(control);
  } });
  const node = field(label, control);
  node.classList.add("grow");
  return node;
}

/**
 * Returns a field that finds products by title, SKU or barcode. Enter picks the best match, so a scanner works too.
 * @param {(item: any) => void} onPick Receives an item of `/v1/items`.
 * @param {string} [label]
 * @param {{ measured?: boolean }} [scope] With `measured`, it also finds goods that are sold by weight, length or volume.
 */
export function productPicker(onPick, label = t("officeFindProduct"), scope = {}) {
  const results = h("div", { class: "matches", "aria-live": "polite" });
  /** @type {ReturnType<typeof setTimeout>} */
  let timer;
  /** @param {string} text */
  const find = async (text) => {
    const [exact, { items }] = await Promise.all([
      read(`/v1/items/${segment(text)}`, scope).catch(() => null), read("/v1/items", { ...scope, q: text, match: "forgiving", page_size: 6 })]);
    return exact?.sku ? [exact, ...items.filter((/** @type {any} */ item) => item.sku !== exact.sku)] : items;
  };
  /** @param {any} item */
  const pick = (item) => {
    control.value = "";
    results.replaceChildren();
    control.focus();
    onPick(item);
  };
  /** @param {boolean} picksFirst */
  const search = async (picksFirst) => {
    clearTimeout(timer);
    const text = control.value.trim();
    if (!text) return results.replaceChildren();
    // A scanner may type the next code before this one is found.
    if (picksFirst) control.value = "";
    try {
      const items = await find(text);
      if (picksFirst && items.length) {
        results.replaceChildren();
        onPick(items[0]);
      } else if (picksFirst || text === control.value.trim()) {
        results.replaceChildren(...items.map((/** @type {any} */ item) => h("button", { type: "button", onclick: () => pick(item) },
          item.title || item.sku, " ", h("span", { class: "muted small" }, item.sku))));
        if (!items.length) results.append(h("p", { class: "muted" }, t("officeNoMatch", { text })));
      }
    } catch (failure) {
      results.replaceChildren(h("p", { class: "muted" }, failureText(failure)));
    }
  };
  const control = input("", {
    type: "search", maxlength: 200, placeholder: t("officeFindProductHint"),
    oninput: () => {
      clearTimeout(timer);
      timer = setTimeout(search, TYPING_PAUSE, false);
    },
    onkeydown: (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== "Enter") return;
      event.preventDefault();
      search(true);
    },
  });
  return h("div", { class: "picker" }, field(label, control), results);
}

/**
 * Returns a form that runs its action once at a time, and explains a failure in place.
 * After an unknown outcome the fields stay locked, so that the button repeats the same request.
 * @param {Form} content
 * @param {() => void} [onDone]
 * @returns {HTMLFormElement}
 */
export function form({ body, submit, action, isDangerous, actions }, onDone) {
  const fields = h("fieldset", { class: "fields" }, body);
  const complaint = h("div", { class: "complaint", role: "alert" });
  const main = h("button", { type: "submit", class: `button ${isDangerous ? "danger" : "primary"}` }, submit);
  /** @type {Record<string, string>} */
  let values = {};
  let isLocked = false;
  /** @param {SubmitEvent} event */
  const onsubmit = async (event) => {
    event.preventDefault();
    if (node.ariaBusy) return;
    if (!isLocked) {
      values = {};
      new FormData(node).forEach((value, name) => { values[name] = String(value).trim(); });
    }
    node.ariaBusy = "true";
    main.ariaDisabled = "true";
    complaint.replaceChildren();
    let focus = document.activeElement;
    // An edit during the request would turn a retry into a different write.
    fields.disabled = true;
    if (fields.contains(focus)) main.focus({ preventScroll: true });
    try {
      const confirmation = await action(values, node);
      isLocked = false;
      onDone?.();
      if (confirmation) toast(confirmation);
    } catch (failure) {
      isLocked = failure instanceof UnknownOutcome;
      const text = failure instanceof Invalid ? failure.message : failureText(failure);
      complaint.replaceChildren(notice(isLocked ? "warn" : "bad", text));
      // The user may have closed the dialog or left the screen without waiting.
      if (!node.isConnected && !isLocked) toast(text);
      complaint.scrollIntoView({ block: "nearest" });
      if (!(failure instanceof Invalid || failure instanceof Failure)) console.error(failure);
      focus = failure.control ?? focus;
    }
    fields.disabled = isLocked;
    if (focus instanceof HTMLElement && fields.contains(focus)) focus.focus();
    main.textContent = isLocked ? t("tryAgain") : submit;
    node.ariaBusy = null;
    main.ariaDisabled = null;
  };
  const node = h("form", { class: "form", onsubmit }, fields, complaint, h("div", { class: "actions" }, main, actions));
  return node;
}

/**
 * Opens a modal dialog. With an `action` it is a form that closes on success; without one it only shows its body.
 * @param {Partial<Form> & { title: string, lead?: string, isWide?: boolean, dismiss?: string }} content
 *   `dismiss` replaces the label "Cancel", for an action that itself cancels something.
 * @returns {HTMLDialogElement}
 */
export function dialog({ title, lead, isWide, body, submit, action, isDangerous, actions, dismiss = t("officeCancel") }) {
  const id = `dialog-${++lastID}`;
  const opener = document.activeElement;
  const region = opener?.closest(".region");
  const close = () => node.close();
  const onclose = () => {
    node.remove();
    // A live region may have replaced the button that opened the dialog.
    if (!opener?.isConnected && region instanceof HTMLElement) region.focus({ preventScroll: true });
  };
  const node = h("dialog", { class: `dialog ${isWide ? "wide" : ""}`, "aria-labelledby": id, onclose },
    h("h2", { id }, title), lead ? h("p", { class: "muted" }, lead) : null,
    action
      ? form({ body, submit, action, isDangerous, actions: [actions, button(dismiss, close, { kind: "quiet" })] }, close)
      : [body, h("div", { class: "actions" }, actions, button(t("officeClose"), close))]);
  document.body.append(node);
  node.showModal();
  return node;
}

"""##
        ),
        EmbeddedFile(
name: "office-invoices-review.js",
text: ##"""
// One invoice before it is booked. The node matches its lines again after each answer, and the page only shows the result.
import { post } from "./api.js";
import { h } from "./dom.js";
import { formatQuantity } from "./measure.js";
import { costText, dayText, decimalField, orderLink } from "./office-buying.js";
import { myLocations } from "./office-data.js";
import { checkbox, dialog, field, form, Invalid, locationOptions, productPicker, select } from "./office-forms.js";
import { productName } from "./office-lines.js";
import { badge, button, card, facts, failureText, notice, table, toast } from "./office-parts.js";
import { go } from "./office-view.js";
import { write } from "./office-write.js";
import { currentLanguage, named, number, t } from "./text.js";

/**
 * @typedef {{ line: number, sku?: string, packSize?: number, skip?: boolean }} Answer
 * @typedef {{ supplier?: string, location?: string, order?: string, answers?: Answer[] }} Choices
 */

const BYTES_MAX = 4 << 20;
const TIMEOUT = 60_000;

/**
 * @param {File} file
 * @returns {Promise<string>}
 */
const base64 = (file) => new Promise((resolve, reject) => {
  const reader = Object.assign(new FileReader(), { onload: () => resolve(String(reader.result).split(",")[1] ?? ""), onerror: reject });
  reader.readAsDataURL(file);
});

/** @param {{ reason: string, message: string }} refusal The node's message is in English, and names the invoice or field. */
const refusalText = ({ reason, message }) => (currentLanguage() === "en" ? `${message}.` : named(`invoiceRefused_${reason}`));

/** @param {any} line */
const isOpen = (line) => !line.skipped && line.quantity === null;

/** @param {any} line */
const soldText = (line) => `${number(line.count, { maximumFractionDigits: 4 })} ${line.countUnit}`;

/**
 * Asks which product a line is, and how much of it one invoiced unit holds.
 * @param {any} line
 * @param {(answer: Answer) => Promise<any>} send Returns the line as the node matches it with this answer.
 */
function askAbout(line, send) {
  const chosen = h("div", { class: "fields" });
  /** @type {{ sku: string, pack: ReturnType<typeof decimalField> } | undefined} */
  let product;
  /** @param {any} item */
  const choose = (item) => {
    const pack = decimalField(null, item);
    product = { sku: item.sku, pack };
    chosen.replaceChildren(productName(item), field(t(item.unit ? "invoiceAmountIn" : "invoiceUnitsIn", { pack: line.countUnit, unit: item.unit }),
      pack.control, t("invoicePackHint")));
  };
  const picker = productPicker(choose, undefined, { measured: true });
  if (line.sku) choose(line);
  const skip = () => send({ line: line.line, skip: true }).then(() => node.close(), (failure) => toast(failureText(failure)));
  const node = dialog({
    title: line.description, lead: [line.code, line.gtin, soldText(line)].filter(Boolean).join(" · "), body: [picker, chosen],
    submit: t("invoiceMatch"), actions: button(t("invoiceSkip"), skip),
    action: async () => {
      if (!product) throw new Invalid(t("buyChooseProduct"), picker.querySelector("input"));
      const packSize = product.pack.get() ?? undefined;
      if (packSize === 0) throw new Invalid(t("buyAboveZero"), product.pack.control);
      const matched = await send({ line: line.line, sku: product.sku, packSize });
      if (isOpen(matched)) throw new Invalid(t(packSize ? "invoiceNotWhole" : "invoiceNeedsPack", { pack: line.countUnit, count: soldText(line) }), product.pack.control);
    },
  });
  node.classList.add("growing");
}

/**
 * @param {any} invoice
 * @param {(answer: Answer) => Promise<any>} send
 */
const linesTable = ({ lines, currency }, send) => table({
  label: t("invoiceLines"), key: (line) => `line-${line.line}`, rows: [...lines.filter(isOpen), ...lines.filter((/** @type {any} */ line) => !isOpen(line))],
  columns: [
    { label: t("invoiceLine"), cell: (line) => h("div", { class: "named" }, `${line.line}. ${line.description}`, h("span", { class: "muted small" }, line.code)) },
    { label: t("purchaseInvoiced"), kind: "number", cell: soldText },
    { label: t("officeProduct"), cell: (line) => (line.sku ? productName(line) : "–") },
    { label: t("officeStatus"), cell: (line) => (line.skipped ? badge("plain", t("invoiceSkipped"))
      : isOpen(line) ? badge("warn", t(line.sku ? "invoiceWhichPack" : "invoiceWhichProduct")) : badge("good", t(`invoiceBy_${line.matchedBy}`))) },
    { label: t("officeQuantity"), kind: "number", cell: (line) => (line.quantity === null ? "–" : formatQuantity(line.quantity, line)) },
    { label: t("purchaseLineCost"), kind: "number", cell: (line) => costText(line.cost, currency) },
    { label: t("officeActions"), kind: "actions", cell: (line) => button(t(isOpen(line) ? "invoiceMatch" : "invoiceChange"), () => askAbout(line, send), { kind: isOpen(line) ? "" : "quiet" }) },
  ],
});

/**
 * Shows an invoice's review in `place`, or returns a notice that says why the file can't be booked.
 * @param {import("./office-view.js").View} view
 * @param {File} file
 * @param {any[]} sellers
 * @param {HTMLElement} place
 * @returns {Promise<HTMLElement | undefined>}
 */
export async function reviewInvoice(view, file, sellers, place) {
  if (file.size > BYTES_MAX) return notice("bad", `${file.name}: ${t("invoiceRefused_FILE_TOO_LARGE")}`);
  const xml = await base64(file);
  /** @type {Choices} */
  let choices = { order: view.query.order, answers: [] };
  let { invoice, refusal } = (await post("/v1/invoices:check", { xml, ...choices }, TIMEOUT)).data;
  if (refusal) return notice("bad", `${file.name}: ${refusalText(refusal)}`);
  if (invoice.bookedTo) return notice("warn", [t("invoiceBookedBefore", invoice), " ", orderLink(invoice.bookedTo)]);
  const isFinal = checkbox(t("invoiceFinal"), { name: "final" });

  /** @param {Choices} changes */
  async function check(changes) {
    const next = { ...choices, ...changes };
    // What is booked must be what the page shows, so the form waits for the node.
    place.inert = true;
    const { data } = await post("/v1/invoices:check", { xml, ...next }, TIMEOUT).finally(() => { place.inert = false; });
    if (data.refusal) throw new Invalid(refusalText(data.refusal));
    choices = next;
    ({ invoice } = data);
    view.hasUnsavedChanges = () => choices.answers.length > 0;
    draw();
  }

  /** @param {Answer} answer */
  async function send(answer) {
    await check({ answers: [...choices.answers.filter(({ line }) => line !== answer.line), answer] });
    return invoice.lines[answer.line - 1];
  }

  /**
   * @param {"supplier" | "location" | "order"} name
   * @param {string} label
   * @param {string[][]} options
   */
  function choice(name, label, options) {
    const onchange = async () => {
      // An order belongs to one supplier and one location.
      await check({ order: undefined, [name]: control.value || undefined }).catch((failure) => {
        toast(failure instanceof Invalid ? failure.message : failureText(failure));
        draw();
      });
      /** @type {HTMLElement} */ (place.querySelector(`[name="${name}"]`)).focus();
    };
    const control = select(name, invoice[name] ? options : [["", t("buyChoose")], ...options], { value: invoice[name], required: true, onchange });
    return field(label, control);
  }

  function draw() {
    const { currency, lines } = invoice;
    const open = lines.filter(isOpen).length;
    const known = sellers.map(({ supplier, name }) => [supplier, name]);
    const orders = [...new Set([...invoice.openOrders, invoice.order])].filter((order) => order && order !== "new");
    const isNew = !sellers.some(({ taxId }) => taxId === invoice.supplierTaxId);
    place.replaceChildren(card(t("invoiceTitle", invoice), form({
      submit: t("invoiceBook"),
      body: [
        facts([[t("invoiceIssued"), dayText(invoice.issued)], [t("supplierTaxId"), invoice.supplierTaxId], [t("buyTotal"), costText(invoice.total, currency)]]),
        invoice.warnings.map((/** @type {string} */ warning) => notice("warn", t(`invoiceWarning_${warning}`))),
        h("div", { class: "row" },
          isNew && choice("supplier", t("buySupplier"), [[invoice.supplierTaxId, t("supplierNew")], ...known]),
          choice("location", t("purchaseDeliverTo"), locationOptions(myLocations())),
          choice("order", t("purchaseName"), [...orders.map((order) => [order, order]), ["new", t("invoiceNewOrder")]])),
        invoice.order !== null && invoice.order !== "new" && isFinal,
        open > 0 && notice("warn", t("invoiceOpenLines", { count: open })), linesTable(invoice, send), h("p", { class: "muted" }, t("invoiceBookHint")),
      ],
      action: async (values) => {
        if (open) throw new Invalid(t("invoiceOpenLines", { count: open }), place.querySelector("tbody button"));
        if (lines.every((/** @type {any} */ line) => line.skipped)) throw new Invalid(t("invoiceAllSkipped"));
        const { order, bookedBefore } = await write("/v1/invoices:import", { xml, ...choices, final: Boolean(values.final) });
        view.hasUnsavedChanges = () => false;
        go(`/office/purchases/${order}`);
        return bookedBefore ? `${t("invoiceBookedBefore", invoice)} ${order}.` : t("invoiceBooked");
      },
    })));
  }

  draw();
}

"""##
        ),
        EmbeddedFile(
name: "office-invoices-words.js",
text: ##"""
// The words of the back office's screen "Invoices".
import { addWords } from "./office-words.js";

addWords({
  invoiceDrop: ["Choose an invoice, or drop it here", "Escolha uma nota fiscal ou solte-a aqui"],
  invoiceDropHint: ["The XML file of an NF-e. Nothing changes until you book it.", "O arquivo XML da NF-e. Nada muda até você lançar a nota."],
  invoiceForOrder: ["For purchase order {order}", "Para o pedido de compra {order}"],
  invoiceReading: ["Reading {name} …", "Lendo {name} …"],
  invoicesBooked: ["Booked invoices", "Notas lançadas"],
  invoicesNone: ["No invoices here", "Nenhuma nota fiscal aqui"],
  invoiceName: ["Invoice", "Nota fiscal"],
  invoiceTitle: ["Invoice {number} of {supplierName}", "Nota fiscal {number} de {supplierName}"],
  invoiceIssued: ["Issued on", "Emitida em"],
  invoiceNewOrder: ["New purchase order", "Novo pedido de compra"],
  invoiceFinal: [
    "This is the order’s last invoice: cancel what wasn’t invoiced",
    "Esta é a última nota do pedido: cancelar o que não foi faturado"],
  invoiceLines: ["Lines of the invoice", "Itens da nota"],
  invoiceLine: ["On the invoice", "Na nota"],
  invoiceBy_GTIN: ["By barcode", "Pelo GTIN"],
  invoiceBy_CODE: ["By supplier’s code", "Pelo código"],
  invoiceBy_ANSWER: ["Your answer", "Sua resposta"],
  invoiceWhichProduct: ["Which product?", "Qual produto?"],
  invoiceWhichPack: ["How many in a pack?", "Quantos por embalagem?"],
  invoiceSkipped: ["Left out", "Ignorado"],
  invoiceSkip: ["Leave out", "Ignorar"],
  invoiceMatch: ["Match", "Vincular"],
  invoiceChange: ["Change", "Alterar"],
  invoiceUnitsIn: ["Units in one {pack}", "Unidades em 1 {pack}"],
  invoiceAmountIn: ["Amount in one {pack} ({unit})", "Quantidade em 1 {pack} ({unit})"],
  invoicePackHint: [
    "Leave it empty if the invoice already counts in your unit. Your answer is remembered for this supplier.",
    "Deixe vazio se a nota já usa a sua unidade. A resposta fica salva para este fornecedor."],
  invoiceNeedsPack: ["The invoice doesn’t say how much one {pack} holds. Enter it.", "A nota não diz quanto há em 1 {pack}. Informe a quantidade."],
  invoiceNotWhole: [
    "With this pack size, {count} is not a quantity that the product can have.",
    "Com esta embalagem, {count} não dá uma quantidade possível para o produto."],
  invoiceOpenLines: [
    { one: "{count} line needs your answer.", other: "{count} lines need your answer." },
    { one: "{count} item precisa da sua resposta.", other: "{count} itens precisam da sua resposta." }],
  invoiceAllSkipped: ["All lines are left out, so there is nothing to book.", "Todos os itens foram ignorados, então não há o que lançar."],
  invoiceBook: ["Book invoice", "Lançar a nota"],
  invoiceBookHint: [
    "The goods then count as on the way. Stock on hand rises only when they are received.",
    "As mercadorias passam a contar como a caminho. O estoque físico só aumenta no recebimento."],
  invoiceBooked: ["Invoice booked.", "Nota lançada."],
  invoiceBookedBefore: [
    "Invoice {number} of {supplierName} is already booked, to order",
    "A nota fiscal {number} de {supplierName} já foi lançada, no pedido"],
  invoiceWarning_TOTAL_DIFFERS: [
    "The lines don’t add up to the invoice’s total. The difference won’t be part of any product’s cost.",
    "A soma dos itens difere do total da nota. A diferença não entra no custo de nenhum produto."],
  invoiceWarning_OTHER_RECIPIENT: [
    "The invoice is addressed to a tax ID that isn’t this location’s.",
    "A nota é destinada a um CNPJ que não é o deste local."],
  invoiceWarning_ORDER_CLOSED: [
    "The order is closed, so the invoice is only recorded: no more goods are expected, and costs don’t change.",
    "O pedido está encerrado, então a nota é apenas registrada: nada mais é esperado, e os custos não mudam."],
  invoiceRefused_FILE_TOO_LARGE: ["the file is too large for an invoice.", "o arquivo é grande demais para uma nota fiscal."],
  invoiceRefused_FILE_TOO_DEEP: ["the file is nested too deeply for an invoice.", "o arquivo tem níveis demais para uma nota fiscal."],
  invoiceRefused_NOT_XML: ["this is not valid XML. Use the invoice’s XML file, not its PDF.", "não é um XML válido. Use o XML da nota, não o DANFE em PDF."],
  invoiceRefused_HAS_DTD: ["the file has a DTD. Ask the supplier for the original.", "o arquivo tem uma DTD. Peça o XML original ao fornecedor."],
  invoiceRefused_NOT_AN_INVOICE: ["the file holds no NF-e.", "o arquivo não contém uma NF-e."],
  invoiceRefused_OTHER_VERSION: ["only version 4.00 can be read.", "só é possível ler a versão 4.00 da NF-e."],
  invoiceRefused_INVALID_FIELD: [
    "a field is missing or damaged. Ask the supplier for the original.",
    "um campo está ausente ou danificado. Peça o XML original ao fornecedor."],
  invoiceRefused_TEST_INVOICE: ["this is a test without fiscal value.", "é uma nota de homologação, sem valor fiscal. Peça a nota de produção."],
  invoiceRefused_NOT_AUTHORIZED: ["this invoice is not authorized.", "a nota não está autorizada. Peça o XML com o protocolo de autorização."],
  invoiceRefused_CONSUMER_RECEIPT: ["this is a consumer’s receipt (NFC-e).", "é uma NFC-e. Peça uma NF-e ou crie um pedido de compra."],
  invoiceRefused_RETURN_INVOICE: ["this is a return of goods.", "é uma nota de devolução. Lance-a como devolução ou ajuste."],
  invoiceRefused_CORRECTION_INVOICE: ["this only corrects another invoice.", "é uma nota complementar, de ajuste, de crédito ou de débito. Importe a nota original."],
  invoiceRefused_INBOUND_INVOICE: ["this records goods that its issuer received.", "é uma nota de entrada do próprio emitente. Crie um pedido de compra."],
  invoiceRefused_OWN_INVOICE: ["one of your own locations issued this. Use a transfer.", "a nota foi emitida por um dos seus locais. Use uma transferência."],
  invoiceRefused_CHOICE_REFUSED: [
    "The order, supplier or location doesn’t fit this invoice.",
    "O pedido, o fornecedor ou o local não combina com esta nota."],
});

"""##
        ),
        EmbeddedFile(
name: "office-invoices.js",
text: ##"""
// The back office's screen "Invoices": the place to drop an NF-e file, and the list of booked invoices.
import "./office-invoices-words.js";
import { h } from "./dom.js";
import { costText, dayText, orderLink, readSuppliers, supplierLink } from "./office-buying.js";
import { locationName, may } from "./office-data.js";
import { dropzone } from "./office-dropzone.js";
import { locationFilter, toolbar } from "./office-forms.js";
import { reviewInvoice } from "./office-invoices-review.js";
import { card, emptyState, failureText, notice } from "./office-parts.js";
import { t } from "./text.js";

/** @typedef {import("./office-view.js").View} View */

/** @param {View} view */
export async function show(view) {
  const { order } = view.query;
  view.title(t("officeScreen_invoices"), { lead: order && t("invoiceForOrder", { order }) });
  const sellers = await readSuppliers();
  const names = new Map(sellers.map(({ supplier, name }) => [supplier, name]));
  const review = h("div", { class: "review" });
  const status = h("div", { class: "complaint", role: "alert" });
  /** @param {File} file */
  const open = async (file) => {
    if (!view.mayLeave()) return;
    view.hasUnsavedChanges = () => false;
    review.replaceChildren();
    status.replaceChildren(notice("info", t("invoiceReading", { name: file.name })));
    const refusal = await reviewInvoice(view, file, sellers, review).catch((failure) => notice("bad", failureText(failure)));
    status.replaceChildren(refusal ?? "");
  };
  view.add(may("purchasing") && card(null, dropzone({ accept: ".xml", label: t("invoiceDrop"), hint: t("invoiceDropHint") }, open), status), review,
    card(t("invoicesBooked"), toolbar(locationFilter(view)), view.list({
      path: "/v1/invoices", parameters: () => ({ location: view.query.location }), member: "invoices", label: t("invoicesBooked"), key: (row) => row.key,
      columns: [
        { label: t("invoiceName"), cell: (row) => h("div", { class: "named" }, row.number, h("span", { class: "muted small" }, row.key)) },
        { label: t("buySupplier"), cell: (row) => supplierLink(row.supplier, names.get(row.supplier)) },
        { label: t("purchaseName"), cell: (row) => orderLink(row.order) },
        { label: t("officeLocation"), cell: (row) => locationName(row.location) },
        { label: t("invoiceIssued"), cell: (row) => dayText(row.issued) },
        { label: t("buyTotal"), kind: "number", cell: (row) => costText(row.total, row.currency) },
      ],
      empty: () => emptyState(t("invoicesNone")),
    })));
}

"""##
        ),
        EmbeddedFile(
name: "office-lines.js",
text: ##"""
// The parts of the forms that move goods: a table of units for each product, and the confirmation of unusual quantities.
import { h } from "./dom.js";
import { checkbox, input, Invalid, quantityInput } from "./office-forms.js";
import { table } from "./office-parts.js";
import { addWords } from "./office-words.js";
import { number, t } from "./text.js";

/** One request to the HTTP API books at most this many lines. */
export const LINES_MAX = 200;

addWords({
  linesField: ["{column}: {title}", "{column}: {title}"],
  linesNothing: ["Enter at least one unit.", "Informe pelo menos uma unidade."],
  linesTooMany: ["Enter at most {count} products at a time.", "Informe no máximo {count} produtos de cada vez."],
  linesAboveLimit: ["{title}: enter at most {count} in total.", "{title}: informe no máximo {count} no total."],
  linesReally: ["These unusually large numbers are right", "Estes números, maiores que o normal, estão certos"],
  linesReferenceRule: ["Use no spaces or accents.", "Não use espaços nem acentos."],
});

/** @param {{ sku: string, title?: string | null }} product */
export const titleOf = ({ sku, title }) => title || sku;

/**
 * Returns a product's title and SKU without a link, which would lead away from a form.
 * @param {{ sku: string, title?: string | null }} product
 */
export const productName = (product) => h("div", { class: "named" }, titleOf(product), product.title ? h("span", { class: "muted small" }, product.sku) : null);

/** @param {number} change */
export const signed = (change) => number(change, { signDisplay: "exceptZero" });

/**
 * @param {any[]} lines
 * @param {(line: any) => number} units
 */
export const sum = (lines, units) => lines.reduce((all, line) => all + units(line), 0);

/**
 * Returns a field for a document's number, which the ledger takes as printable ASCII without spaces.
 * @param {string} name
 * @param {Record<string, unknown>} [attributes]
 */
export const referenceInput = (name, attributes) => input(name, { maxlength: 64, pattern: "\\s*[!-~]+\\s*", title: t("linesReferenceRule"), ...attributes });

/**
 * Returns a table in which the user enters units for the lines whose limit is above zero.
 * `entered` returns the lines with units, each with a member for each column, or throws `Invalid`.
 * @param {object} content
 * @param {any[]} content.lines
 * @param {string} content.limitLabel
 * @param {(line: any) => number} content.limit The maximum sum of a line's columns.
 * @param {Record<string, string>} content.columns The labels, by name.
 * @param {boolean} [content.isFilled] Whether the first column starts at the limit.
 */
export function unitsTable({ lines, limitLabel, limit, columns, isFilled = true }) {
  const names = Object.keys(columns);
  const rows = lines.filter((line) => limit(line) > 0).map((line, index) => ({
    line,
    inputs: names.map((name, column) => quantityInput("", {
      min: 0, max: limit(line), required: false, placeholder: "0",
      value: isFilled && column === 0 && index < LINES_MAX ? limit(line) : null,
      "aria-label": t("linesField", { column: columns[name], title: titleOf(line) }),
    })),
  }));
  const node = table({ label: limitLabel, rows, columns: [
    { label: t("officeProduct"), cell: ({ line }) => productName(line) },
    { label: limitLabel, kind: "number", cell: ({ line }) => limit(line) },
    ...names.map((name, column) => ({ label: columns[name], kind: /** @type {"number"} */ ("number"), cell: (/** @type {any} */ row) => row.inputs[column] })),
  ] });
  /** @param {(typeof rows)[0]} row */
  const unitsOf = (row) => sum(row.inputs, (control) => Number(control.value));
  const entered = () => {
    const filled = rows.filter((row) => unitsOf(row) > 0);
    const excess = filled.find((row) => unitsOf(row) > limit(row.line));
    if (excess) throw new Invalid(t("linesAboveLimit", { title: titleOf(excess.line), count: limit(excess.line) }), excess.inputs[0]);
    if (!filled.length) throw new Invalid(t("linesNothing"), rows[0]?.inputs[0]);
    if (filled.length > LINES_MAX) throw new Invalid(t("linesTooMany", { count: LINES_MAX }));
    return filled.map(({ line, inputs }) => ({ ...line, ...Object.fromEntries(names.map((name, column) => [name, Number(inputs[column].value)])) }));
  };
  return { node, entered, totals: () => rows.map((row) => ({ line: row.line, units: unitsOf(row) })) };
}

/** Returns a check box named `really`, which stays hidden until `guard` sees a write refused for an unusual quantity. */
export function unusualQuantities() {
  const node = checkbox(t("linesReally"), { name: "really" });
  node.hidden = true;
  /** @param {Promise<unknown>} writing */
  const guard = (writing) => writing.catch((failure) => {
    if (failure.reason === "QUANTITY_UNUSUAL") node.hidden = false;
    throw failure;
  });
  return { node, guard };
}

"""##
        ),
        EmbeddedFile(
name: "office-orders-actions.js",
text: ##"""
// The dialogs that change an order: ship or hand over, cancel, record a payment, take a return, and erase its customer.
import { segment, uuid } from "./api.js";
import { h } from "./dom.js";
import { locationName, myLocations } from "./office-data.js";
import { dialog, field, input, locationOptions, select } from "./office-forms.js";
import { referenceInput, sum, unitsTable } from "./office-lines.js";
import { notice } from "./office-parts.js";
import { write } from "./office-write.js";
import { money, t } from "./text.js";

/** @param {any} order */
export const numberOf = (order) => order.order ?? order.reservation;
/** @param {any} order */
export const isDelivery = (order) => order.handover === "DELIVERY";
/** @param {any} line */
export const returnable = (line) => line.fulfilled - line.returned;
/** @param {{ amount: number, currency: string }[]} prices One for each currency. */
export const amounts = (prices) => prices.map((price) => money(price)).join(" + ") || "–";

/** @param {any[]} lines */
const openUnits = (lines) => unitsTable({ lines, limitLabel: t("orderOpen"), limit: (line) => line.open, columns: { quantity: t("orderUnits") } });

/**
 * @param {any} order
 * @param {string} location
 * @param {any[]} lines The order's lines at that location.
 */
export function fulfil(order, location, lines) {
  const units = openUnits(lines);
  const step = isDelivery(order) ? "orderShip" : "orderHandOver";
  dialog({
    title: t(`${step}Title`, { number: numberOf(order) }), lead: t("orderFulfilText", { store: locationName(location) }), isWide: true, submit: t(step),
    body: [!order.paid && order.amountDue.length > 0 && notice("warn", t("orderUnpaidWarning", { amount: amounts(order.amountDue) })), units.node],
    action: async () => {
      await write(`/v1/pickups/${segment(order.reservation)}/fulfill`, { location, lines: units.entered().map(({ sku, quantity }) => ({ sku, quantity })) });
      return t(`${step}Done`);
    },
  });
}

/** @param {any} order */
export function cancel(order) {
  const isSplit = order.lines.some((/** @type {any} */ line) => line.location !== order.lines[0].location);
  const units = openUnits(order.lines.map((/** @type {any} */ line) => (isSplit ? { ...line, title: `${line.title || line.sku} (${locationName(line.location)})` } : line)));
  dialog({
    title: t("orderCancelTitle", { number: numberOf(order) }), lead: t("orderCancelText"), isWide: true, isDangerous: true,
    submit: t("orderCancel"), dismiss: t("orderKeep"),
    body: [order.paid && notice("warn", t("orderCancelPaid")), units.node],
    action: async () => {
      await write(`/v1/reservations/${segment(order.reservation)}/cancel`, { lines: units.entered().map(({ sku, location, quantity }) => ({ sku, location, quantity })) });
      return t("orderCancelDone");
    },
  });
}

/** @param {any} order */
export const markPaid = (order) => dialog({
  title: t("orderMarkPaid"), lead: t("orderMarkPaidText"), submit: t("orderMarkPaid"),
  body: field(t("orderPaymentId"), referenceInput("payment", { required: true }), t("orderPaymentIdHint")),
  action: async ({ payment }) => {
    await write(`/v1/reservations/${segment(order.reservation)}/mark-paid`, { payment });
    return t("orderMarkPaidDone");
  },
});

/**
 * Returns a field for a refund, which follows the price of the returned units until the user edits it.
 * @param {string} currency
 * @param {ReturnType<typeof unitsTable>} units
 */
function refundField(currency, units) {
  const decimals = money({ amount: 1, currency }).replace(/\D/g, "").length - 1;
  const control = input("", { type: "number", inputmode: "decimal", min: 0, max: 1_000_000_000, step: (10 ** -decimals).toFixed(decimals) });
  const suggest = () => {
    const amount = sum(units.totals(), ({ line, units }) => (line.price?.currency === currency ? line.price.amount * units : 0));
    control.value = (amount / 10 ** decimals).toFixed(decimals);
  };
  units.node.addEventListener("input", suggest);
  control.addEventListener("input", () => units.node.removeEventListener("input", suggest));
  return { node: field(t("orderRefund", { currency }), control, t("orderRefundHint")), amount: () => Math.round(Number(control.value) * 10 ** decimals) };
}

/**
 * @param {any} order
 * @param {string} soldAt
 * @param {any[]} lines The order's lines at that location.
 */
export function takeReturn(order, soldAt, lines) {
  const returnId = `R-${uuid().slice(0, 13)}`;
  const units = unitsTable({ lines, limitLabel: t("orderReturnable"), limit: returnable, columns: { quantity: t("orderUnits") }, isFilled: false });
  // The ledger allows no refund of an order that nobody has paid.
  const currency = order.paid && lines.find((line) => line.price)?.price.currency;
  const refund = currency && refundField(currency, units);
  const places = locationOptions(myLocations().filter(({ state }) => state !== "CLOSED"));
  dialog({
    title: t("orderReturnTitle", { number: numberOf(order) }), lead: t("orderReturnText"), isWide: true, submit: t("orderReturnSubmit"),
    body: [units.node, h("div", { class: "row" },
      field(t("orderReturnTo"), select("location", places, { value: soldAt, required: true })),
      field(t("orderCondition"), select("disposition", [["RESTOCK", t("orderRestock")], ["DAMAGED", t("orderDamaged")]]))), refund ? refund.node : null],
    action: async ({ location, disposition }) => {
      const amount = refund ? refund.amount() : 0;
      await write("/v1/returns", {
        reservation: order.reservation, location, disposition, returnId,
        lines: units.entered().map(({ sku, quantity }) => ({ sku, quantity, soldAt })),
        refund: amount ? { receipt: returnId, currency, tenders: [{ label: "OTHER", amount }] } : undefined,
      });
      return t("orderReturnDone");
    },
  });
}

/** @param {any} [order] Without an order, the dialog asks for the customer's contact. */
export function erase(order) {
  const scopes = [...(order?.recipientContact ? [["contact", t("orderEraseAll")]] : []), ["order", t("orderEraseOne")]];
  dialog({
    title: t("orderErase"), lead: t("orderEraseText"), isDangerous: true, submit: t("orderErase"),
    body: order ? field(t("orderEraseScope"), select("scope", scopes))
      : field(t("orderEraseContact"), input("contact", { required: true, maxlength: 200 }), t("orderEraseContactHint")),
    action: async ({ scope, contact = order.recipientContact }) => {
      const { erasedOrders } = await write("/v1/customers:erase", scope === "order" ? { order: order.reservation } : { contact });
      return erasedOrders.length ? t("orderErased", { count: erasedOrders.length }) : t("orderErasedNone");
    },
  });
}

"""##
        ),
        EmbeddedFile(
name: "office-orders-words.js",
text: ##"""
// The words of the back office's screen "Orders".
import { addWords } from "./office-words.js";

addWords({
  ordersShow: ["Show", "Mostrar"],
  orders_open: ["Open", "Abertos"],
  orders_closed: ["Finished", "Encerrados"],
  ordersSearch: ["Find an order by its number", "Buscar pedido pelo número"],
  ordersNone: ["No orders here", "Nenhum pedido aqui"],
  ordersNoneHint: [
    "Orders from your online shop and marketplaces appear here as they come in.",
    "Os pedidos da loja virtual e dos marketplaces aparecem aqui assim que chegam."],
  ordersNoneNext: ["See finished orders", "Ver pedidos encerrados"],
  ordersNoMatch: ["No order has this number", "Nenhum pedido tem este número"],
  ordersNoMatchHint: [
    "Enter the whole number, as it is on the customer’s confirmation.",
    "Digite o número completo, como aparece na confirmação do cliente."],
  orderMissingHint: ["Check the address, or find the order in the list.", "Confira o endereço ou procure o pedido na lista."],
  orderPlacedAt: ["Placed", "Feito em"],
  orderCustomer: ["Customer", "Cliente"],
  orderNoCustomer: ["No details", "Sem dados"],
  orderErasedCustomer: ["Details erased", "Dados apagados"],
  orderContact: ["Contact", "Contato"],
  orderAddress: ["Address", "Endereço"],
  orderHandover: ["Handover", "Forma de entrega"],
  order_PICKUP: ["Pick-up", "Retirada"],
  order_DELIVERY: ["Delivery", "Entrega"],
  orderToShip: ["To ship", "A enviar"],
  orderToHandOver: ["To hand over", "A entregar"],
  orderWasShipped: ["Shipped", "Enviado"],
  orderWasHandedOver: ["Handed over", "Entregue"],
  orderWasCancelled: ["Cancelled", "Cancelado"],
  orderWasNotPaid: ["Expired unpaid", "Expirou sem pagamento"],
  orderHasReturns: ["Has returns", "Com devolução"],
  orderPayment: ["Payment", "Pagamento"],
  orderIsPaid: ["Paid", "Pago"],
  orderIsUnpaid: ["Not paid", "Não pago"],
  orderAmountDue: ["{amount} to pay", "{amount} a pagar"],
  orderPayBy: ["Pay by", "Pagar até"],
  orderSum: ["Total", "Total"],
  orderRefunded: ["Refunded", "Reembolsado"],
  orderUnitPrice: ["Price", "Preço"],
  orderOrdered: ["Ordered", "Pedidas"],
  orderOpen: ["Open", "Em aberto"],
  orderFulfilled: ["Handed over", "Entregues"],
  orderReleased: ["Cancelled", "Canceladas"],
  orderReturned: ["Returned", "Devolvidas"],
  orderGoodsAt: ["Goods from {store}", "Mercadorias de {store}"],
  orderOtherLines: [
    { one: "{count} more product comes from another store, so only head office can hand over or cancel this order here.",
      other: "{count} more products come from other stores, so only head office can hand over or cancel this order here." },
    { one: "Mais {count} produto vem de outra loja, então só a central pode entregar ou cancelar este pedido aqui.",
      other: "Mais {count} produtos vêm de outras lojas, então só a central pode entregar ou cancelar este pedido aqui." }],
  orderShip: ["Ship", "Enviar"],
  orderHandOver: ["Hand over", "Entregar"],
  orderFulfilText: [
    "These units leave the stock of {store}. Units that you leave out stay reserved.",
    "Estas unidades saem do estoque de {store}. As que você não informar continuam reservadas."],
  orderUnpaidWarning: ["This order isn’t paid yet. {amount} is still due.", "Este pedido ainda não foi pago. Falta pagar {amount}."],
  orderShipDone: ["Goods shipped.", "Mercadorias enviadas."],
  orderHandOverDone: ["Goods handed over.", "Mercadorias entregues."],
  orderCancel: ["Cancel order", "Cancelar pedido"],
  orderKeep: ["Keep it", "Manter"],
  orderCancelText: [
    "These units can be sold again. To cancel only a part, lower the numbers. This can’t be undone.",
    "Estas unidades voltam a ficar à venda. Para cancelar só uma parte, diminua os números. Não é possível desfazer."],
  orderCancelPaid: [
    "The order is paid, and cancelling doesn’t refund it. Refund the customer in your payment system.",
    "O pedido está pago, e o cancelamento não faz o reembolso. Reembolse o cliente no seu sistema de pagamentos."],
  orderCancelDone: ["Units cancelled.", "Unidades canceladas."],
  orderMarkPaid: ["Record payment", "Registrar pagamento"],
  orderMarkPaidText: ["This records that the whole order is paid. It takes no money.", "Isto registra que o pedido inteiro foi pago. Nada é cobrado."],
  orderPaymentId: ["Payment reference", "Referência do pagamento"],
  orderPaymentIdHint: [
    "The payment’s number in your bank or payment system, without spaces or accents.",
    "O número do pagamento no banco ou no sistema de pagamentos, sem espaços nem acentos."],
  orderMarkPaidDone: ["Payment recorded.", "Pagamento registrado."],
  orderReturn: ["Take a return", "Receber devolução"],
  orderReturnText: ["Enter the units that the customer has brought or sent back.", "Informe as unidades que o cliente trouxe ou enviou de volta."],
  orderReturnable: ["Can come back", "Podem voltar"],
  orderReturnTo: ["Returned to", "Devolvido em"],
  orderCondition: ["Condition", "Estado"],
  orderRestock: ["Good", "Bom"],
  orderDamaged: ["Damaged", "Avariado"],
  orderRefund: ["Refund in {currency}", "Reembolso em {currency}"],
  orderRefundHint: [
    "This only records the refund; pay it out in your payment system. Enter 0 for no refund.",
    "Isto só registra o reembolso; faça-o no seu sistema de pagamentos. Digite 0 se não houver reembolso."],
  orderReturnDone: ["Return recorded.", "Devolução registrada."],
  orderErase: ["Erase customer", "Apagar cliente"],
  orderEraseText: [
    "The customer’s name, contact and address are erased for good, also from open orders. The orders and their prices stay.",
    "O nome, o contato e o endereço do cliente são apagados para sempre, também dos pedidos abertos. Os pedidos e seus preços ficam."],
  orderEraseScope: ["Erase from", "Apagar de"],
  orderEraseAll: ["All orders with this contact", "Todos os pedidos com este contato"],
  orderEraseOne: ["Only this order", "Só este pedido"],
  orderEraseContact: ["E-mail address or telephone number", "E-mail ou telefone"],
  orderEraseContactHint: [
    "A telephone number with a country code counts as another contact than the one without it.",
    "Um telefone com o código do país conta como um contato diferente do mesmo número sem o código."],
  orderErased: [
    { one: "The customer was erased from {count} order.", other: "The customer was erased from {count} orders." },
    { one: "O cliente foi apagado de {count} pedido.", other: "O cliente foi apagado de {count} pedidos." }],
  orderErasedNone: ["No order has these details. They may have been erased already.", "Nenhum pedido tem estes dados. Talvez já tenham sido apagados."],
  pickingList: ["Picking list", "Lista de separação"],
  pickingHint: ["Everything that open orders still need, by store.", "Tudo o que os pedidos abertos ainda precisam, por loja."],
  pickingPrint: ["Print", "Imprimir"],
  pickingUnits: ["Units to pick", "Unidades a separar"],
  pickingOrders: ["Orders:", "Pedidos:"],
  pickingNone: ["Nothing to pick", "Nada a separar"],
  pickingNoneHint: ["No open order needs goods from here.", "Nenhum pedido aberto precisa de mercadorias daqui."],
  pickingPartial: [
    "This list covers the oldest {count} orders. Choose a store, or ship some orders, to see the others.",
    "Esta lista cobre os {count} pedidos mais antigos. Escolha uma loja, ou envie alguns pedidos, para ver os outros."],
  orderColumn: ["Order", "Pedido"],
  orderHeading: ["Order {number}", "Pedido {number}"],
  orderSummary: ["Summary", "Resumo"],
  orderName: ["Name", "Nome"],
  orderUnits: ["Units", "Unidades"],
  orderShipTitle: ["Ship order {number}", "Enviar o pedido {number}"],
  orderHandOverTitle: ["Hand over order {number}", "Entregar o pedido {number}"],
  orderCancelTitle: ["Cancel order {number}", "Cancelar o pedido {number}"],
  orderReturnTitle: ["Return for order {number}", "Devolução do pedido {number}"],
  orderReturnSubmit: ["Record the return", "Registrar a devolução"],
  pickingOneProduct: ["This list shows only one product.", "Esta lista mostra só um produto."],
  pickingAllProducts: ["Show all products", "Mostrar todos os produtos"],
});

"""##
        ),
        EmbeddedFile(
name: "office-orders.js",
text: ##"""
// The back office's screen "Orders": the list, the picking list, and one order.
import "./office-orders-words.js";
import { segment } from "./api.js";
import { h } from "./dom.js";
import { locationName, may, read, readRows, url } from "./office-data.js";
import { filter, locationFilter, searchFilter, toolbar } from "./office-forms.js";
import { sum, titleOf } from "./office-lines.js";
import { amounts, cancel, erase, fulfil, isDelivery, markPaid, numberOf, returnable, takeReturn } from "./office-orders-actions.js";
import { badge, button, card, emptyState, exportLink, facts, link, notice, productCell, table, when } from "./office-parts.js";
import { go } from "./office-view.js";
import { money, number, t } from "./text.js";

/** @typedef {import("./office-view.js").View} View */

const PICKING_ORDERS_MAX = 500;

/** @param {any} line */
const open = (line) => line.open;
/** @param {any} order */
const orderLink = (order) => link(`/office/orders/${segment(order.reservation)}`, numberOf(order));
/** @param {any[]} lines */
const locationsOf = (lines) => [...new Set(lines.map((line) => line.location))].sort((one, other) => locationName(one).localeCompare(locationName(other)));
/** @param {any} order */
const customer = (order) => order.recipientName || h("span", { class: "muted" }, t(order.handover ? "orderErasedCustomer" : "orderNoCustomer"));

/** @param {any} order */
function status(order) {
  if (order.state === "CONFIRMED") return badge("info", t(isDelivery(order) ? "orderToShip" : "orderToHandOver"));
  if (order.state === "EXPIRED") return badge("plain", t("orderWasNotPaid"));
  if (order.state === "RELEASED") return badge("plain", t("orderWasCancelled"));
  if (order.lines.some((/** @type {any} */ line) => line.returned > 0)) return badge("warn", t("orderHasReturns"));
  return badge("good", t(isDelivery(order) ? "orderWasShipped" : "orderWasHandedOver"));
}

/** @param {any} order */
function payment({ paid, amountDue, state }) {
  if (paid) return badge("good", t("orderIsPaid"));
  const isDue = amountDue.length > 0 && (state === "CONFIRMED" || state === "FULFILLED");
  return isDue ? badge("warn", t("orderAmountDue", { amount: amounts(amountDue) })) : badge("plain", t("orderIsUnpaid"));
}

/** Whether the caller may change the order, which takes access to the locations of all its lines. */
const mayChange = (/** @type {any} */ order) => may("stock") && order.otherLines === 0;

/**
 * Returns the lines at one location, because each location ships and takes back its own goods.
 * @param {any} order
 * @param {string} location
 */
function goods(order, location) {
  const lines = order.lines.filter((/** @type {any} */ line) => line.location === location);
  const title = t("orderGoodsAt", { store: locationName(location) });
  const actions = [
    mayChange(order) && sum(lines, open) > 0 && button(t(isDelivery(order) ? "orderShip" : "orderHandOver"), () => fulfil(order, location, lines), { kind: "primary" }),
    may("stock") && sum(lines, returnable) > 0 && button(t("orderReturn"), () => takeReturn(order, location, lines)),
  ];
  const node = card({ title, actions }, table({
    label: title, rows: lines, key: (line) => `${location}/${line.sku}`,
    columns: [
      { label: t("officeProduct"), cell: (line) => productCell(line) },
      { label: t("orderUnitPrice"), kind: "number", cell: (line) => money(line.price) || "–" },
      { label: t("orderOrdered"), kind: "number", cell: (line) => line.requested },
      { label: t("orderOpen"), kind: "number", cell: open },
      { label: t("orderFulfilled"), kind: "number", cell: (line) => line.fulfilled },
      { label: t("orderReleased"), kind: "number", cell: (line) => line.released },
      { label: t("orderReturned"), kind: "number", cell: (line) => line.returned },
    ],
  }));
  node.dataset.key = location;
  return node;
}

/** @param {any} order */
function details(order) {
  const isOpen = order.state === "CONFIRMED";
  const actions = [
    mayChange(order) && !order.paid && (isOpen || order.state === "FULFILLED") && button(t("orderMarkPaid"), () => markPaid(order)),
    mayChange(order) && isOpen && button(t("orderCancel"), () => cancel(order)),
  ];
  return [
    h("div", { class: "columns" },
      card({ title: t("orderSummary"), actions }, facts([
        [t("officeStatus"), status(order)],
        [t("orderPayment"), payment(order)],
        [t("orderPlacedAt"), when(order.createdAt)],
        [t("orderSum"), amounts(order.total)],
        isOpen && !order.paid && order.payBy && [t("orderPayBy"), when(order.payBy)],
        order.refunded.length > 0 && [t("orderRefunded"), amounts(order.refunded)],
      ])),
      card({ title: t("orderCustomer"), actions: may("erase") && order.recipientName && button(t("orderErase"), () => erase(order)) }, facts([
        [t("orderName"), customer(order)],
        order.recipientContact && [t("orderContact"), order.recipientContact],
        order.handover && [t("orderHandover"), t(`order_${order.handover}`)],
        order.recipientAddress && [t("orderAddress"), order.recipientAddress],
      ]))),
    order.otherLines > 0 && notice("info", t("orderOtherLines", { count: order.otherLines })),
    locationsOf(order.lines).map((location) => goods(order, location)),
  ];
}

/**
 * @param {View} view
 * @param {string} id
 */
function showOrder(view, id) {
  /** @param {string} name */
  const title = (name) => view.title(t("orderHeading", { number: name }), { back: ["/office/orders", t("officeScreen_orders")] });
  title(id);
  view.add(view.live(async () => (await read("/v1/orders", { number: id })).orders[0] ?? null, (order) => {
    if (!order) return card(null, emptyState(t("ordersNoMatch"), t("orderMissingHint")));
    if (!view.heading.textContent.endsWith(` ${numberOf(order)}`)) title(numberOf(order));
    return details(order);
  }));
}

/**
 * Adds up the open units of each product at one location.
 * @param {any[]} lines Open lines, each with its order.
 * @param {string} location
 */
function pickingCard(lines, location) {
  /** @type {Map<string, any[]>} */
  const products = new Map();
  for (const line of lines.filter((one) => one.location === location)) {
    if (!products.has(line.sku)) products.set(line.sku, []);
    products.get(line.sku).push(line);
  }
  return card(locationName(location), table({
    label: locationName(location), key: ([line]) => `${location}/${line.sku}`,
    rows: [...products.values()].sort(([one], [other]) => titleOf(one).localeCompare(titleOf(other))),
    columns: [
      { label: t("officeProduct"), cell: (row) => [productCell(row[0]), h("div", { class: "references small" }, t("pickingOrders"),
        row.map((/** @type {any} */ line) => h("span", {}, orderLink(line.order), `\u00a0×\u00a0${number(line.open)}`)))] },
      { label: t("pickingUnits"), kind: "number", cell: (row) => h("strong", {}, number(sum(row, open))) },
    ],
  }));
}

/** @param {View} view */
function showPicking(view) {
  view.title(t("pickingList"), { lead: t("pickingHint"), back: ["/office/orders", t("officeScreen_orders")], actions: button(t("pickingPrint"), () => print()) });
  view.add(toolbar(locationFilter(view)), view.query.sku && notice("info", t("pickingOneProduct"), link(url("/office/orders", { ...view.query, sku: "" }), t("pickingAllProducts"), "button")));
  view.add(view.live(() => readRows("/v1/orders", "orders", { location: view.query.location }, PICKING_ORDERS_MAX), ({ rows, hasMore }) => {
    const lines = rows.flatMap((order) => order.lines.filter(open).map((/** @type {any} */ line) => ({ ...line, order })))
      .filter(({ sku }) => !view.query.sku || sku === view.query.sku);
    if (!lines.length && !hasMore) return card(null, emptyState(t("pickingNone"), t("pickingNoneHint")));
    return [hasMore && notice("warn", t("pickingPartial", { count: rows.length })), locationsOf(lines).map((location) => pickingCard(lines, location)),
      h("div", { class: "pager" }, exportLink(url("/v1/orders", { location: view.query.location })))];
  }));
}

/** @param {View} view */
function showList(view) {
  view.title(t("officeScreen_orders"), { actions: [
    button(t("pickingList"), () => go(url("/office/orders", { list: "picking", location: view.query.location })), { kind: "primary" }),
    may("erase") && button(t("orderErase"), () => erase()),
  ] });
  view.add(card(null,
    toolbar(searchFilter(view, t("ordersSearch")), filter(view, "state", t("ordersShow"), [["", t("orders_open")], ["closed", t("orders_closed")]]), locationFilter(view)),
    view.list({
      path: "/v1/orders", member: "orders", label: t("officeScreen_orders"), key: (order) => order.reservation,
      parameters: () => (view.query.q ? { number: view.query.q } : { state: view.query.state, location: view.query.location }),
      // The API refuses a text that can't be an order's number, such as a customer's name.
      isNoMatch: (failure) => Boolean(view.query.q) && failure.status === 400,
      columns: [
        { label: t("orderColumn"), cell: (order) => h("div", { class: "named" }, orderLink(order), h("span", { class: "muted small" }, when(order.createdAt))) },
        { label: t("orderCustomer"), cell: customer },
        { label: t("officeLocation"), cell: (order) => locationsOf(order.lines).map(locationName).join(", ") },
        { label: t("officeStatus"), cell: status },
        { label: t("orderPayment"), cell: payment },
        { label: t("orderSum"), kind: "number", cell: (order) => amounts(order.total) },
      ],
      empty: () => (view.query.q ? emptyState(t("ordersNoMatch"), t("ordersNoMatchHint"))
        : emptyState(t("ordersNone"), t("ordersNoneHint"), !view.query.state && link("/office/orders?state=closed", t("ordersNoneNext"), "button"))),
    })));
}

/** @param {View} view */
export function show(view) {
  if (view.path.length) showOrder(view, view.path[0]);
  else if (view.query.list === "picking") showPicking(view);
  else showList(view);
}

"""##
        ),
        EmbeddedFile(
name: "office-parts.css",
text: ##"""
/* The parts of the back office's screens: buttons, cards, tables, fields, dialogs and charts. */
.small { font-size: .83rem; }
.actions { display: flex; flex-wrap: wrap; align-items: center; gap: .5rem; }
.actions:empty { display: none; }
.office .button { min-height: 38px; padding: .3rem .9rem; border-radius: 8px; font-size: .9rem; line-height: 1.25; }
.office .button.danger { background: var(--bad); border-color: var(--bad); color: var(--paper); }
.columns { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr)); gap: 1rem; align-items: start; }
.card { display: grid; grid-template-columns: minmax(0, 1fr); gap: .9rem; align-content: start; padding: clamp(.8rem, 2vw, 1.25rem); background: var(--surface); border: 1px solid var(--line); border-radius: 12px; }
.card-head { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: .5rem 1rem; overflow-wrap: anywhere; }
.card h2, .card h3, .dialog h3 { font: 650 1.02rem/1.4 var(--sans); letter-spacing: 0; }
.badge { display: inline-block; padding: .1rem .55rem; border-radius: .75rem; font-size: .8rem; font-weight: 600; background: var(--raised); color: var(--muted); }
.badge[data-tone="good"] { background: color-mix(in srgb, var(--good) 12%, var(--surface)); color: var(--good); }
.badge[data-tone="warn"] { background: var(--warn-soft); color: var(--warn); }
.badge[data-tone="bad"] { background: var(--bad-soft); color: var(--bad); }
.badge[data-tone="info"] { background: var(--accent-soft); color: var(--accent); }
.notice { display: flex; flex-wrap: wrap; align-items: center; gap: .5rem 1rem; padding: .7rem 1rem; border-radius: 10px; background: var(--raised); }
.notice-text { flex: 1 1 16rem; min-width: 0; overflow-wrap: anywhere; }
.notice[data-tone="good"] { background: color-mix(in srgb, var(--good) 12%, var(--surface)); }
.notice[data-tone="warn"] { background: var(--warn-soft); }
.notice[data-tone="bad"] { background: var(--bad-soft); }
.notice[data-tone="info"] { background: var(--accent-soft); }
.nothing { display: grid; justify-items: center; gap: .4rem; padding: 2rem 1rem; text-align: center; overflow-wrap: anywhere; }
.nothing-title { font-weight: 650; font-size: 1.02rem; }
.nothing .actions { margin-top: .5rem; justify-content: center; }
.loading { padding: 2rem 0; text-align: center; }
.facts, .figures { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 13rem), 1fr)); gap: .75rem 1.5rem; margin: 0; }
.figures { display: flex; flex-wrap: wrap; }
.figures > div { flex: 1 1 auto; min-width: 7.5rem; }
:is(.facts, .figures) dt { color: var(--muted); font-size: .83rem; }
:is(.facts, .figures) dd { margin: 0; overflow-wrap: anywhere; }
.figures dd { font-size: clamp(1.15rem, 3vw, 1.5rem); font-weight: 650; line-height: 1.25; }
.tabs { display: flex; flex-wrap: wrap; gap: .25rem; }
.tabs a { display: inline-flex; align-items: center; min-height: 38px; padding: 0 .85rem; border-radius: 8px; color: var(--muted); font-weight: 600; text-decoration: none; }
.tabs a:hover { background: var(--raised); }
.tabs a[aria-current] { background: var(--accent-soft); color: var(--accent); }
.office summary { min-height: 28px; color: var(--accent); cursor: pointer; }
.office details[open] > summary { margin-bottom: .5rem; }

.table { min-width: 0; }
.table table { width: 100%; border-collapse: collapse; }
.table :is(th, td) { padding: .5rem .6rem; text-align: left; font-weight: 400; border-bottom: 1px solid var(--line); }
.table :is(th, td):first-child { padding-left: 0; }
.table :is(th, td):last-child { padding-right: 0; }
.table thead th { position: relative; color: var(--muted); font-size: .8rem; font-weight: 600; line-height: 1.25; vertical-align: bottom; }
.table tbody th { min-width: 8rem; overflow-wrap: anywhere; }
.table td:not([data-kind]) { min-width: 6.5rem; overflow-wrap: anywhere; }
.table tbody tr:last-child > * { border-bottom: 0; }
.table a:not(.button) { display: inline-block; min-height: 24px; min-width: 24px; text-decoration: none; }
.table a:not(.button):hover { text-decoration: underline; }
.table tbody th a { font-weight: 600; }
.table [data-kind="number"] { text-align: right; font-variant-numeric: tabular-nums; }
.table td[data-kind="number"] { white-space: nowrap; }
.table [data-kind="actions"] { text-align: right; }
.table [data-kind="actions"] .actions { justify-content: flex-end; }
.table [data-kind="check"] { width: 2rem; }
.table .button { min-height: 32px; white-space: nowrap; }
.table:not(.stacked) :is(td .badge, time) { white-space: nowrap; }
.named { display: grid; justify-items: start; line-height: 1.35; }
.pager { display: flex; flex-wrap: wrap; justify-content: space-between; gap: .5rem; }
.pager:empty { display: none; }
.pager .actions { margin-left: auto; }
/* A table that lacks the width for its columns becomes a list of blocks. `table` in office-parts.js sets the class. */
.table.stacked :is(table, tbody) { display: block; }
:is(.card, .card > .region:first-child) > .table.stacked:first-child tbody tr:first-child { border-top: 0; }
.table.stacked thead { display: none; }
.table.stacked tbody tr { position: relative; display: grid; grid-template-columns: repeat(auto-fill, minmax(6rem, 1fr)); gap: .35rem .75rem; padding: .7rem 0; border-top: 1px solid var(--line); }
.table.stacked tbody tr > * { display: block; min-width: 0; padding: 0; border: 0; text-align: left; white-space: normal; overflow-wrap: anywhere; }
.table.stacked tbody tr > :is(th, [data-kind="actions"]) { grid-column: 1 / -1; }
.table.stacked tbody tr > th { font-weight: 600; }
.table.stacked th .muted { font-weight: 400; }
.table.stacked tbody tr > td[data-long] { grid-column: 1 / -1; }
.table.stacked tbody tr > td:empty { display: none; }
.table.stacked td[data-name]::before { content: attr(data-name); display: block; color: var(--muted); font-size: .78rem; }
.table.stacked [data-kind="actions"] .actions { justify-content: flex-start; }
.table.stacked td[data-kind="check"] { position: absolute; top: .8rem; right: 0; width: auto; }
.table.stacked td[data-kind="check"] + th { padding-right: 2.25rem; }

.toolbar { display: flex; flex-wrap: wrap; align-items: flex-end; gap: .6rem .75rem; }
.toolbar:empty { display: none; }
.toolbar > .field { flex: 0 1 13rem; }
.toolbar > .field:has(select) { flex-basis: auto; min-width: 9rem; max-width: min(100%, 22rem); }
.toolbar > :is(.grow, .picker) { flex: 1 1 19rem; }
.field { display: grid; grid-template-columns: minmax(0, 1fr); gap: .2rem; align-content: start; min-width: 0; }
.field > label, .fields legend { font-size: .85rem; font-weight: 600; }
:is(.screen, .dialog) :is(input:not([type="checkbox"], [type="radio"], [type="file"]), select, textarea) { width: 100%; min-width: 0; min-height: 38px; padding: .3rem .6rem; border: 1px solid var(--field); border-radius: 8px; background: var(--surface); color: inherit; font: inherit; }
:is(.screen, .dialog) :is(input, select, textarea):disabled { color: var(--muted); background: var(--raised); }
.office ::placeholder { color: var(--muted); }
.office input:is([type="checkbox"], [type="radio"]) { flex: none; width: 24px; height: 24px; margin: 0; vertical-align: middle; accent-color: var(--accent); }
.office .table input[type="number"] { width: 6rem; text-align: right; }
.check { display: flex; align-items: center; gap: .6rem; min-height: 38px; cursor: pointer; }
.form, .fields { display: grid; grid-template-columns: minmax(0, 1fr); gap: 1rem; min-width: 0; margin: 0; padding: 0; border: 0; }
.fields:empty, .complaint:empty { position: absolute; }
.row { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 10rem), 1fr)); gap: .75rem; }
.matches { display: grid; }
.matches > * { min-height: 40px; padding: .5rem .6rem; border: 0; border-bottom: 1px solid var(--line); background: none; text-align: left; overflow-wrap: anywhere; }
.matches button:hover { background: var(--accent-soft); cursor: pointer; }
.dialog { width: min(30rem, 100vw - 1.5rem); max-width: none; padding: clamp(1rem, 3vw, 1.5rem); padding-bottom: 1rem; border: 1px solid var(--line); border-radius: 14px; background: var(--surface); color: var(--ink); box-shadow: var(--shadow); }
.dialog[open] { display: grid; grid-template-columns: minmax(0, 1fr); gap: .9rem; }
.dialog.wide { width: min(48rem, 100vw - 1.5rem); }
.dialog > :is(h2, p) { overflow-wrap: anywhere; }
.dialog > h2 { font-size: 1.3rem; }
.dialog .figures > div { min-width: 0; }
/* The buttons of a long dialog stay in view. The offset is the dialog's padding. */
.dialog .form > .actions { position: sticky; bottom: -1rem; margin-bottom: -1rem; padding-block: .6rem 1rem; background: var(--surface); }
.dialog { scroll-padding-bottom: 4.5rem; }
.dialog::backdrop { background: rgb(0 0 0 / .45); }

.plot { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: .3rem .6rem; margin: 0; }
.plot-readout { grid-column: 1 / -1; min-height: 1.4rem; text-align: right; font-weight: 600; }
.plot-values, .plot-labels { display: flex; justify-content: space-between; font-size: .75rem; }
.plot-values { flex-direction: column; margin-block: -.55em; text-align: right; }
.plot-labels { grid-column: 2; gap: 1rem; overflow-wrap: anywhere; }
.plot-labels > :nth-child(2) { text-align: right; }
.plot svg { width: 100%; height: 12rem; overflow: visible; touch-action: pan-y; }
.plot svg * { vector-effect: non-scaling-stroke; }
.plot-grid { stroke: var(--line); }
.plot-cursor { stroke: var(--ink); stroke-dasharray: 3 3; }
.plot-bar, .share rect { fill: var(--accent); }
.plot-bar.incomplete { fill: var(--warn-soft); stroke: var(--warn); stroke-dasharray: 3 2; }
.plot-line { fill: none; stroke: var(--accent); stroke-width: 2; }
.plot-area { fill: var(--accent-soft); opacity: .7; }
.share { width: 100%; min-width: 3rem; height: .5rem; border-radius: 4px; background: var(--raised); }
@media (max-width: 999px) {
  .table :is(th, td) { padding-inline: .35rem; }
  .table thead th { font-size: .75rem; }
}
@media (max-width: 560px) {
  .toolbar > .field { flex: 1 1 9rem; }
  .toolbar > .field:has(select) { flex: 1 1 auto; max-width: 100%; }
  .toolbar > .field.grow { flex-basis: 100%; }
}
@media (pointer: coarse) {
  .office .button, .office .table .button, .tabs a { min-height: 44px; }
  /* A phone zooms in on a field whose text is smaller than this. */
  :is(.screen, .dialog) :is(input:not([type="checkbox"], [type="radio"], [type="file"]), select, textarea) { min-height: 44px; font-size: 1rem; }
}

"""##
        ),
        EmbeddedFile(
name: "office-parts.js",
text: ##"""
// The parts from which the back office's screens are built: tables, badges, notices and the like.
import { segment } from "./api.js";
import { h } from "./dom.js";
import { isMine, locationName, url } from "./office-data.js";
import { presentable, reasonLabel } from "./reasons.js";
import { currentLanguage, dateFormat, hasText, number, t } from "./text.js";

/**
 * @typedef {"good" | "warn" | "bad" | "info" | "plain"} Tone
 * @typedef {object} Column
 * @property {string} label
 * @property {(row: any) => unknown} cell A number is formatted for the reader's language.
 * @property {"number" | "actions" | "check"} [kind] The labels of actions and check boxes are only read aloud.
 * @property {unknown} [head] Replaces the label in the table's head.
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

/** @param {string} address A list's route, with its filters. */
export const exportLink = (address) => h("a", { class: "button export", href: url(address, { format: "csv" }), download: true }, t("officeExport"));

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

/** @param {[string, unknown][]} pairs Labels and values, shown as large figures. */
export const figures = (pairs) => h("dl", { class: "figures" }, pairs.map(([label, value]) => h("div", {}, h("dt", {}, label), h("dd", { class: "number" }, formatted(value)))));

/**
 * Returns links that switch between the parts of a screen.
 * @param {string} label
 * @param {{ href: string, label: string, isCurrent: boolean }[]} parts
 */
export const tabs = (label, parts) => h("nav", { class: "tabs", "aria-label": label },
  parts.map((part) => h("a", { href: part.href, "aria-current": part.isCurrent && "page" }, part.label)));

/**
 * Returns a table whose first column names the row. Where it is narrow, each row becomes a block of labelled values.
 * @param {{ label: string, columns: (Column | false | null)[], rows: any[], key?: (row: any) => string }} content
 */
export function table({ label, columns: all, rows, key }) {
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
      h("tbody", {}, rows.map((row) => h("tr", { "data-key": key?.(row) }, columns.map((column) => cell(row, column)))))));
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
 * @param {{ sku: string, title?: string | null }} product
 * @param {string} [href]
 */
export const productCell = ({ sku, title }, href = `/office/stock/product/${segment(sku)}`) => h("div", { class: "named" },
  link(href, title || sku), title ? h("span", { class: "muted small" }, sku) : null);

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
    return problem.lines.map((/** @type {any} */ line) => t("officeShort", { ...line, location: locationName(line.location) })).join(" ");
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

"""##
        ),
        EmbeddedFile(
name: "office-people-audit.js",
text: ##"""
// The audit trail on the screen "People": who changed what, newest first.
import "./opswords.js";
import { field, filter, input, toolbar } from "./office-forms.js";
import { badge, card, emptyState, when } from "./office-parts.js";
import { named, t } from "./text.js";

/**
 * Returns what an entry did. The words for the kinds of entry are those of the operations page.
 * @param {{ kind: string, reason: string | null }} entry
 */
function action({ kind, reason }) {
  const code = kind.replace(/([a-z])([A-Z])/g, "$1_$2").toUpperCase();
  if (code === "SET_ACCESS" && reason === "REVOKE") return t("peopleAuditRevoked");
  if (code === "SET_ACCESS" && reason?.startsWith("GRANT_")) {
    return t("peopleAuditGranted", { role: named(`officeRole_${reason.replace("GRANT_", "").toLowerCase()}`) });
  }
  const text = named(code, "otherKind");
  return text[0].toUpperCase() + text.slice(1);
}

/** @param {import("./office-view.js").View} view */
export function auditTrail(view) {
  const actor = input("actor", {
    type: "search", value: view.query.actor, maxlength: 64, placeholder: t("peopleAuditActorHint"), autocapitalize: "none",
    onchange: () => view.setQuery({ actor: actor.value.trim() }),
  });
  return card(null,
    toolbar(filter(view, "topic", t("peopleAuditTopic"), [["", t("peopleAuditAccess")], ["all", t("peopleAuditAll")]]), field(t("peopleAuditActor"), actor)),
    view.list({
      path: "/v1/audit", member: "entries", label: t("peopleAudit"), key: (entry) => String(entry.position),
      parameters: () => ({ topic: view.query.topic ?? "access", actor: view.query.actor }),
      columns: [
        { label: t("officeWhen"), cell: (entry) => when(entry.time) },
        { label: t("peopleAuditAction"), cell: (entry) => [action(entry), " ", entry.refused && badge("bad", t("peopleAuditRefused"))] },
        { label: t("peopleAuditSubject"), cell: (entry) => entry.subject ?? "–" },
        { label: t("peopleAuditActor"), cell: (entry) => entry.actor || "–" },
      ],
      empty: () => emptyState(t("peopleAuditEmpty"), t("peopleAuditEmptyHint")),
    }));
}

"""##
        ),
        EmbeddedFile(
name: "office-people-words.js",
text: ##"""
// The words of the screen "People".
import { addWords } from "./office-words.js";

addWords({
  peopleLead: ["Who can sign in, and what each person may do.", "Quem pode entrar e o que cada pessoa pode fazer."],
  peopleAccess: ["Access", "Acessos"],
  peopleName: ["Name", "Nome"],
  peopleNameHint: ["The history records changes under this name, such as ana.lima.", "O histórico registra as alterações com este nome, como ana.lima."],
  peopleNameInvalid: ["Write the name without spaces or accents, such as ana.lima.", "Escreva o nome sem espaços nem acentos, como ana.lima."],
  peopleNameTaken: [
    "The name {name} is taken. Choose another, or change that person’s access in the list.",
    "O nome {name} já está em uso. Escolha outro ou altere o acesso dessa pessoa na lista."],
  peopleYou: ["{name} (you)", "{name} (você)"],
  peopleVisitors: ["Visitors who haven’t signed in", "Visitantes não identificados"],
  peopleRole: ["Role", "Perfil"],
  peopleRole_store: [
    "Runs stock, prices, transfers and orders, only at the locations that you choose.",
    "Cuida de estoque, preços, transferências e pedidos, apenas nos locais que você escolher."],
  peopleRole_manager: [
    "Runs products, stock and orders at all locations. Can’t manage people or servers.",
    "Cuida de produtos, estoque e pedidos em todos os locais. Não gerencia pessoas nem servidores."],
  peopleRole_admin: ["Can do everything, including giving and revoking access.", "Pode fazer tudo, inclusive conceder e revogar acessos."],
  peopleRole_operator: ["Sees everything and takes backups, but changes nothing.", "Vê tudo e faz backups, mas não altera nada."],
  peopleRole_channel: [
    "For a program such as a web shop: reads stock and takes orders. Has no back office.",
    "Para um programa, como uma loja virtual: lê o estoque e recebe pedidos. Não tem acesso à retaguarda."],
  peopleRole_reader: [
    "For a program that only reads products and stock. Has no back office.",
    "Para um programa que só lê produtos e estoque. Não tem acesso à retaguarda."],
  peopleStores: ["Locations", "Locais"],
  peopleMoreStores: ["{names} and {count} more", "{names} e mais {count}"],
  peopleNoStores: ["There are no locations yet. Add a store first.", "Ainda não há locais. Cadastre uma loja primeiro."],
  peopleChooseStore: ["Choose at least one location.", "Escolha pelo menos um local."],
  peopleSignIn: ["Signs in with", "Entra com"],
  peopleByToken: ["Token", "Token"],
  peopleByCertificate: ["Certificate", "Certificado"],
  peopleAdd: ["Give access", "Conceder acesso"],
  peopleChange: ["Change", "Alterar"],
  peopleChangeTitle: ["Change access: {name}", "Alterar acesso: {name}"],
  peopleOwnAccess: [
    "This is your own access. If you give it up, only another administrator can restore it.",
    "Este é o seu próprio acesso. Se abrir mão dele, só outro administrador poderá restaurá-lo."],
  peopleRenew: ["New token", "Novo token"],
  peopleRenewTitle: ["New token for {name}", "Novo token para {name}"],
  peopleRenewLead: [
    "The latest token stays valid beside the new one. If a token was stolen, revoke the access and give it again instead.",
    "O token mais recente continua válido junto com o novo. Se um token foi roubado, revogue o acesso e conceda-o de novo."],
  peopleRenewSubmit: ["Create token", "Criar token"],
  peopleRevoke: ["Revoke", "Revogar"],
  peopleRevokeTitle: ["Revoke access: {name}", "Revogar acesso: {name}"],
  peopleRevokeLead: [
    "The access ends at once, on every device. The history keeps all past changes.",
    "O acesso termina na hora, em todos os dispositivos. O histórico mantém as alterações já feitas."],
  peopleRevokeSubmit: ["Revoke access", "Revogar acesso"],
  peopleRevoked: ["Access revoked: {name}.", "Acesso revogado: {name}."],
  peopleTokenTitle: ["Token for {name}", "Token de {name}"],
  peopleTokenLead: [
    "This token is shown only once. Copy it now, and pass it on as you would a password.",
    "Este token só é mostrado uma vez. Copie-o agora e entregue-o com o mesmo cuidado que uma senha."],
  peopleTokenHint: ["Staff sign in with it at {address}", "A equipe entra com ele em {address}"],
  peopleCopy: ["Copy", "Copiar"],
  peopleCopied: ["The token is copied.", "Token copiado."],
  peopleCopyByHand: ["The token is selected. Copy it with the keyboard or the menu.", "O token está selecionado. Copie-o pelo teclado ou pelo menu."],
  peopleNotEnforced: [
    "This server doesn’t check roles, so anyone who reaches it can do everything. These roles apply once your administrator turns the check on.",
    "Este servidor não verifica perfis, então qualquer pessoa que o acesse pode fazer tudo. Os perfis passam a valer quando o administrador ativar a verificação."],
  peopleEmpty: ["Nobody has a role yet", "Ninguém tem perfil ainda"],
  peopleEmptyHint: [
    "Give each employee their own access, so that the history shows who did what.",
    "Conceda um acesso a cada funcionário, para que o histórico mostre quem fez o quê."],
  peopleAudit: ["Audit trail", "Auditoria"],
  peopleAuditLead: ["Who changed what, newest first.", "Quem alterou o quê, do mais recente ao mais antigo."],
  peopleAuditTopic: ["Show", "Mostrar"],
  peopleAuditAccess: ["Access only", "Só acessos"],
  peopleAuditAll: ["All changes", "Tudo"],
  peopleAuditActor: ["Done by", "Feito por"],
  peopleAuditActorHint: ["Exact name", "Nome exato"],
  peopleAuditAction: ["Action", "Ação"],
  peopleAuditSubject: ["Concerns", "Refere-se a"],
  peopleAuditGranted: ["Access given: {role}", "Acesso concedido: {role}"],
  peopleAuditRevoked: ["Access revoked", "Acesso revogado"],
  peopleAuditRefused: ["Refused", "Recusado"],
  peopleAuditEmpty: ["No changes found", "Nenhuma alteração encontrada"],
  peopleAuditEmptyHint: ["Show all changes, or clear the name.", "Mostre todas as alterações ou apague o nome."],
});

"""##
        ),
        EmbeddedFile(
name: "office-people.js",
text: ##"""
// The back office's screen "People": who has which role, and the audit trail.
import "./office-people-words.js";
import { h } from "./dom.js";
import { allLocations, locationName, may, read, session } from "./office-data.js";
import { checkbox, dialog, field, input, Invalid, select } from "./office-forms.js";
import { button, card, emptyState, notice, table, tabs } from "./office-parts.js";
import { auditTrail } from "./office-people-audit.js";
import { write } from "./office-write.js";
import { named, t } from "./text.js";

/** @typedef {{ name: string, role: string, locations: string[], tokens: number }} Grant */

const ROLES = ["store", "manager", "admin", "operator", "channel", "reader"];
/** The name whose role applies to callers who haven't signed in. It can have no token, and only these roles. */
const VISITORS = "anonymous";
const VISITOR_ROLES = ["channel", "reader"];
const LOCATIONS_NAMED = 4;

/** The page makes the token, so that repeating a request of unknown outcome grants the same one. */
const newToken = () => `estoque-${Array.from(crypto.getRandomValues(new Uint8Array(32)), (byte) => byte.toString(16).padStart(2, "0")).join("")}`;

/** @param {string} name */
const displayName = (name) => (name === VISITORS ? t("peopleVisitors") : name);

/** @param {string} name */
const ownAccessWarning = (name) => name === session.caller.name && notice("warn", t("peopleOwnAccess"));

/**
 * @param {string} name
 * @param {string} token
 */
function showToken(name, token) {
  const control = h("textarea", { class: "token", readonly: true, rows: 3, spellcheck: "false", onfocus: () => control.select() }, token);
  const status = h("p", { class: "small token-status", role: "status" });
  const copy = async () => {
    control.select();
    // Over plain HTTP a browser offers no clipboard, but the token is now selected.
    status.textContent = t(await navigator.clipboard?.writeText(token).then(() => "peopleCopied", () => null) ?? "peopleCopyByHand");
  };
  dialog({
    title: t("peopleTokenTitle", { name }), lead: t("peopleTokenLead"),
    body: [field(t("token"), control, t("peopleTokenHint", { address: `${location.origin}/office` })), status],
    actions: button(t("peopleCopy"), copy, { kind: "primary" }),
  });
}

/**
 * Returns the fields for a role and its stores, and a function that reads them.
 * @param {Grant} [grant]
 */
function roleFields(grant) {
  const roles = grant?.name === VISITORS ? VISITOR_ROLES : ROLES;
  const role = select("role", roles.map((one) => [one, t(`officeRole_${one}`)]), { value: grant?.role });
  const roleField = field(t("peopleRole"), role, t(`peopleRole_${role.value}`));
  // A grant may name a location that doesn't exist yet, and saving must not drop it.
  const ids = new Set([...allLocations().map(({ id }) => id), ...grant?.locations ?? []]);
  const stores = h("fieldset", { class: "choices" }, h("legend", {}, t("peopleStores")),
    ids.size ? [...ids].map((id) => checkbox(locationName(id), { value: id, checked: grant?.locations.includes(id) })) : h("p", {}, t("peopleNoStores")));
  const update = () => {
    stores.hidden = role.value !== "store";
    roleField.lastElementChild.textContent = t(`peopleRole_${role.value}`);
  };
  role.addEventListener("change", update);
  update();
  const values = () => {
    if (role.value !== "store") return { role: role.value };
    const locations = [...stores.querySelectorAll(":checked")].map((box) => box.value);
    if (!locations.length) throw new Invalid(t("peopleChooseStore"), stores.querySelector("input") ?? role);
    return { role: role.value, locations };
  };
  return { nodes: [roleField, stores], values };
}

/** @param {() => Grant[]} grants */
function add(grants) {
  const token = newToken();
  const name = input("name", { required: true, maxlength: 64, autocapitalize: "none", spellcheck: "false" });
  const role = roleFields();
  let sent = "";
  const node = dialog({
    title: t("peopleAdd"), submit: t("peopleAdd"), body: [field(t("peopleName"), name, t("peopleNameHint")), role.nodes],
    action: async (values) => {
      if (!/^[!-~]+$/.test(values.name)) throw new Invalid(t("peopleNameInvalid"), name);
      // Granting a name again would change that person's role. After an unknown outcome, the name may be our own grant.
      const isTaken = values.name === VISITORS || grants().some((grant) => grant.name === values.name);
      if (isTaken && values.name !== sent) throw new Invalid(t("peopleNameTaken", values), name);
      const request = { name: values.name, ...role.values(), token };
      sent = values.name;
      await write("/v1/access:grant", request);
      node.close();
      showToken(values.name, token);
    },
  });
}

/** @param {Grant} grant */
function change(grant) {
  const role = roleFields(grant);
  dialog({
    title: t("peopleChangeTitle", { name: displayName(grant.name) }), submit: t("officeSave"), body: [ownAccessWarning(grant.name), role.nodes],
    action: async () => {
      await write("/v1/access:grant", { name: grant.name, ...role.values() });
      if (grant.name === session.caller.name) location.reload();
      return t("officeSaved");
    },
  });
}

/** @param {Grant} grant */
function renewToken({ name, role, locations }) {
  const token = newToken();
  const node = dialog({
    title: t("peopleRenewTitle", { name }), lead: t("peopleRenewLead"), submit: t("peopleRenewSubmit"),
    action: async () => {
      await write("/v1/access:grant", { name, role, ...(role === "store" && { locations }), token });
      node.close();
      showToken(name, token);
    },
  });
}

/** @param {Grant} grant */
const revoke = ({ name }) => dialog({
  title: t("peopleRevokeTitle", { name: displayName(name) }), lead: t("peopleRevokeLead"), submit: t("peopleRevokeSubmit"), isDangerous: true,
  body: ownAccessWarning(name),
  action: async () => {
    await write("/v1/access:revoke", { name });
    return t("peopleRevoked", { name: displayName(name) });
  },
});

/** @param {Grant} grant */
function storesCell({ role, locations }) {
  if (role !== "store") return t("officeAllLocations");
  const names = locations.slice(0, LOCATIONS_NAMED).map(locationName).join(", ");
  return locations.length > LOCATIONS_NAMED ? t("peopleMoreStores", { names, count: locations.length - LOCATIONS_NAMED }) : names;
}

/** @param {Grant[]} grants */
const grantsTable = (grants) => table({
  label: t("peopleAccess"), rows: grants, key: (grant) => grant.name,
  columns: [
    { label: t("peopleName"), cell: ({ name }) => (name === session.caller.name ? t("peopleYou", { name }) : displayName(name)) },
    { label: t("peopleRole"), cell: ({ role }) => named(`officeRole_${role}`) },
    { label: t("peopleStores"), cell: storesCell },
    { label: t("peopleSignIn"), cell: ({ name, tokens }) => (name === VISITORS ? "–" : t(tokens ? "peopleByToken" : "peopleByCertificate")) },
    may("changeAccess") && {
      label: t("officeActions"), kind: "actions",
      cell: (grant) => h("div", { class: "actions" },
        button(t("peopleChange"), () => change(grant)),
        grant.name !== VISITORS && button(t("peopleRenew"), () => renewToken(grant)),
        button(t("peopleRevoke"), () => revoke(grant))),
    },
  ],
});

/** @param {import("./office-view.js").View} view */
export function show(view) {
  const isAudit = view.path[0] === "audit";
  /** @type {Grant[]} */
  let latest = [];
  view.title(t("officeScreen_people"), {
    lead: t(isAudit ? "peopleAuditLead" : "peopleLead"),
    actions: !isAudit && may("changeAccess") && button(t("peopleAdd"), () => add(() => latest), { kind: "primary" }),
  });
  view.add(tabs(t("officeScreen_people"), [
    { href: "/office/people", label: t("peopleAccess"), isCurrent: !isAudit },
    { href: "/office/people/audit", label: t("peopleAudit"), isCurrent: isAudit }]));
  view.add(isAudit ? auditTrail(view) : view.live(() => read("/v1/access"), ({ enforced, grants }) => {
    latest = grants;
    return [
      !enforced && notice("warn", t("peopleNotEnforced")),
      card(null, grants.length ? grantsTable(grants) : emptyState(t("peopleEmpty"), t("peopleEmptyHint"))),
    ];
  }));
}

"""##
        ),
        EmbeddedFile(
name: "office-products-bulk.js",
text: ##"""
// Selecting products in the list, and changing them all in one batch.
import { segment } from "./api.js";
import { h, say } from "./dom.js";
import { read } from "./office-data.js";
import { checkbox, dialog, field, input, Invalid, select } from "./office-forms.js";
import { button, failureText, table, toast } from "./office-parts.js";
import { priceEditor } from "./office-products-fields.js";
import { write } from "./office-write.js";
import { money, t } from "./text.js";

/**
 * @typedef {object} Change
 * @property {HTMLElement} node
 * @property {(item: any) => object | null} of Returns the members to replace, or null to skip the item; may throw `Invalid`.
 * @property {(item: any) => string} describe
 */

/** The most writes that `/v1/batches` takes. */
const BATCH_MAX = 100;

/**
 * @param {string} [currency]
 * @returns {Record<string, Change>}
 */
function changes(currency) {
  const percent = input("", { type: "number", step: "any" });
  const price = priceEditor(currency);
  const [name, value] = [input(""), input("")];
  /** @param {any} item */
  const priceText = (item) => money(item.price) || "–";
  /** @param {string} state */
  const stateChange = (state) => ({
    node: h("p", { class: "muted" }, t(state === "ACTIVE" ? "productsRestoreHint" : "productsArchiveHint")),
    of: (/** @type {any} */ item) => (item.state === state ? null : { state }),
    describe: (/** @type {any} */ item) => t(item.state === "ACTIVE" ? "productsActive" : "productsArchived"),
  });
  return {
    percent: {
      node: field(t("productsPercent"), percent, t("productsPercentHint")),
      of(item) {
        if (!(percent.valueAsNumber > -100 && percent.valueAsNumber <= 1000)) throw new Invalid(t("productsBadPercent"), percent);
        // In hundredths of a percent, so that half a cent is exactly half and rounds up.
        const factor = 10_000 + Math.round(percent.valueAsNumber * 100);
        return item.price && { price: { ...item.price, amount: Math.round((item.price.amount * factor) / 10_000) } };
      },
      describe: priceText,
    },
    price: {
      node: price.node,
      of() {
        if (!price.get()) throw new Invalid(t("productsNeedsPrice"), price.node.querySelector("input"));
        return { price: price.get() };
      },
      describe: priceText,
    },
    attribute: {
      node: h("div", { class: "row" }, field(t("productsAttributeName"), name), field(t("productsAttributeValue"), value, t("productsEmptyRemoves"))),
      of(item) {
        if (!name.value.trim()) throw new Invalid(t("productsBadAttribute"), name);
        const others = Object.entries(item.attributes).filter(([other]) => other !== name.value.trim());
        return { attributes: Object.fromEntries(value.value.trim() ? [...others, [name.value.trim(), value.value.trim()]] : others) };
      },
      describe: (item) => new Map(Object.entries(item.attributes)).get(name.value.trim()) ?? "–",
    },
    archive: stateChange("ARCHIVED"),
    restore: stateChange("ACTIVE"),
  };
}

/**
 * Opens the dialog that previews a change of these items, and applies it to all of them or to none.
 * @param {any[]} items
 * @param {() => void} onDone
 */
function changeAll(items, onDone) {
  const all = changes(items.find(({ price }) => price)?.price.currency);
  const kind = select("", Object.keys(all).map((name) => [name, t(`productsBulk_${name}`)]));
  const preview = h("div");
  const draw = () => {
    const change = all[kind.value];
    for (const { node } of Object.values(all)) node.hidden = node !== change.node;
    /** @param {any} item */
    const after = (item) => {
      try {
        return change.describe({ ...item, ...change.of(item) });
      } catch {
        return "…";
      }
    };
    preview.replaceChildren(table({ label: t("productsPreview"), rows: items, key: (item) => item.sku, columns: [
      { label: t("officeProduct"), cell: (item) => item.title || item.sku },
      { label: t("productsBefore"), kind: "number", cell: change.describe }, { label: t("productsAfter"), kind: "number", cell: after }] }));
  };
  const action = async () => {
    const edits = items.map((item) => ({ item, members: all[kind.value].of(item) })).filter(({ members }) => members);
    if (!edits.length) throw new Invalid(t("productsNothingToChange"));
    try {
      await write("/v1/batches", { writes: edits.map(({ item, members }) => (
        { path: "/v1/items:upsert", body: { sku: item.sku, ...members, only: Object.keys(members), expectedVersion: item.version } })) });
    } catch (failure) {
      const culprit = edits[failure.problem?.write]?.item;
      if (!culprit) throw failure;
      const title = culprit.title || culprit.sku;
      if (failure.reason !== "VERSION_MISMATCH") throw new Invalid(`${title}: ${failureText(failure)}`);
      items[items.indexOf(culprit)] = await read(`/v1/items/${segment(culprit.sku)}`, { consistency: "linearizable" });
      draw();
      throw new Invalid(t("productsBulkOutdated", { title }));
    }
    onDone();
    return t("productsBulkDone", { count: edits.length });
  };
  draw();
  dialog({
    title: t("productsBulkTitle", { count: items.length }), isWide: true, submit: t("productsBulkApply"), action,
    body: h("div", { class: "stack", oninput: draw }, field(t("productsChange"), kind), Object.values(all).map(({ node }) => node), preview),
  });
}

/** Returns the parts of a selection, which lasts across pages and searches: the table's column, and the bar above it. */
export function selection() {
  /** @type {Map<string, any>} */
  const chosen = new Map();
  /** @type {any[]} */
  let page = [];
  const refresh = () => {
    for (const box of document.querySelectorAll("input")) {
      if (box.dataset.sku) box.checked = chosen.has(box.dataset.sku);
    }
    whole.firstChild.checked = page.length > 0 && page.every(({ sku }) => chosen.has(sku));
    bar.hidden = !page.length && !chosen.size;
    change.disabled = !chosen.size;
    clear.hidden = !chosen.size;
    say(change, chosen.size ? t("productsBulkTitle", { count: chosen.size }) : t("productsBulkNone"));
  };
  /**
   * @param {any[]} items
   * @param {boolean} isChosen
   */
  const choose = (items, isChosen) => {
    for (const item of items) {
      if (!isChosen) chosen.delete(item.sku);
      else if (chosen.size < BATCH_MAX) chosen.set(item.sku, item);
      else if (!chosen.has(item.sku)) toast(t("productsBulkLimit", { count: BATCH_MAX }));
    }
    refresh();
  };
  const chooseNone = () => choose([...chosen.values()], false);
  const whole = checkbox(t("productsSelectPage"), { onchange: () => choose(page, whole.firstChild.checked) });
  const change = button("", () => changeAll([...chosen.values()], chooseNone));
  const clear = button(t("productsSelectNone"), chooseNone, { kind: "quiet" });
  const bar = h("div", { class: "selection" }, whole, h("div", { class: "actions" }, change, clear));
  refresh();
  return {
    bar,
    /** @type {import("./office-parts.js").Column} */
    column: { label: t("productsSelect"), kind: "check", cell: (item) => h("input", {
      type: "checkbox", checked: chosen.has(item.sku), "data-sku": item.sku, "aria-label": `${t("productsSelect")} ${item.title || item.sku}`,
      onchange: () => choose([item], !chosen.has(item.sku)) }) },
    /** @param {any[]} items The products that the list shows now. */
    showing(items) {
      page = items;
      for (const item of items) {
        if (chosen.has(item.sku)) chosen.set(item.sku, item);
      }
      refresh();
    },
  };
}

"""##
        ),
        EmbeddedFile(
name: "office-products-edit.js",
text: ##"""
// One product's page. A save sends only the changed members, with the version on which they are based.
import { segment } from "./api.js";
import { h } from "./dom.js";
import { may, read } from "./office-data.js";
import { dialog, field, form, input, Invalid } from "./office-forms.js";
import { badge, button, card, facts, link, notice } from "./office-parts.js";
import { productEditors } from "./office-products-fields.js";
import { storePrices } from "./office-products-prices.js";
import { go } from "./office-view.js";
import { write } from "./office-write.js";
import { presentable } from "./reasons.js";
import { t } from "./text.js";

/** @typedef {import("./office-view.js").View} View */

/** @returns {[string, string]} */
const backToList = () => ["/office/products", t("officeScreen_products")];

/** The editors of a product, and the version of it on which the user's changes are based. */
class Draft {
  /** @type {Record<string, string | null>} What each editor held before the user changed it. */
  #untouched = {};

  /**
   * @param {any} item
   * @param {string} [currency]
   */
  constructor(item, currency) {
    this.editors = productEditors(currency);
    this.item = item;
    this.adopt(item, []);
  }

  get nodes() { return Object.values(this.editors).map(({ node }) => node); }

  /** Returns the names of the members that the user has changed. */
  get changed() { return Object.keys(this.editors).filter((name) => this.#text(name) !== this.#untouched[name]); }

  /** @param {string} name */
  #text(name) {
    try {
      return JSON.stringify(this.editors[name].get());
    } catch {
      return null;
    }
  }

  /** @param {string[]} names */
  values(names) { return Object.fromEntries(names.map((name) => [name, this.editors[name].get()])); }

  /**
   * Bases the draft on another version, whose values replace all but the `kept` members.
   * @param {any} item
   * @param {string[]} kept
   */
  adopt(item, kept) {
    const stored = productEditors();
    for (const [name, editor] of Object.entries(this.editors)) {
      stored[name].set(item[name]);
      this.#untouched[name] = JSON.stringify(stored[name].get());
      // An editor that is right already is left alone, so that it keeps the focus.
      if (!kept.includes(name) && (item === this.item || this.#text(name) !== this.#untouched[name])) editor.set(item[name]);
    }
    this.item = item;
  }

  /**
   * Returns an `Invalid` that names the member that the server rejected, or else the failure itself.
   * @param {any} failure
   */
  explain(failure) {
    const [name] = /^[a-z]*/.exec(failure.problem?.violations?.[0]?.field ?? "");
    if (!Object.hasOwn(this.editors, name)) return failure;
    const text = [t("productsBadMember", { name: t(`productsMember_${name}`) }), presentable(failure.problem.detail)].filter(Boolean).join(" ");
    return new Invalid(text, this.editors[name].node.querySelector("input, textarea"));
  }

  /**
   * Lists the members in which a newer version differs from the draft's base.
   * @param {any} item
   */
  differences(item) {
    return Object.entries(this.editors).filter(([name]) => JSON.stringify(item[name]) !== JSON.stringify(this.item[name]))
      .map(([name, editor]) => `${t(`productsMember_${name}`)}: ${editor.describe(item[name]) || "–"}`);
  }
}

/** @param {View} view */
async function showNew(view) {
  view.title(t("productsAdd"), { back: backToList() });
  const { items } = await read("/v1/items", { page_size: 20 });
  const draft = new Draft({}, items.find((/** @type {any} */ item) => item.price)?.price.currency);
  const sku = input("sku", { required: true, autocapitalize: "none", spellcheck: "false" });
  view.hasUnsavedChanges = () => draft.changed.length > 0;
  const [title, ...rest] = draft.nodes;
  view.add(h("div", { class: "editor" }, card(null, form({
    body: [title, field(t("productsCode"), sku, t("productsCodeHint")), rest], submit: t("productsAdd"),
    action: async (values) => {
      try {
        await write("/v1/items:upsert", { sku: values.sku, ...draft.values(draft.changed), expectedVersion: 0 });
      } catch (failure) {
        if (failure.reason === "VERSION_MISMATCH") throw new Invalid(t("productsCodeTaken", { sku: values.sku }), sku);
        if (failure.problem?.violations?.[0]?.field === "sku") throw new Invalid(t("productsBadCode"), sku);
        throw draft.explain(failure);
      }
      if (!view.isClosed) go(`/office/products/${segment(values.sku)}`);
      return t("productsAdded");
    },
  }))));
}

/**
 * Asks before it archives a product, or restores an archived one.
 * @param {any} item
 */
function toggleArchived({ sku, title, state, version }) {
  const verb = state === "ARCHIVED" ? "Restore" : "Archive";
  dialog({
    title: t(`products${verb}Title`, { title: title || sku }), lead: t(`products${verb}Hint`), submit: t(`products${verb}`),
    action: async () => {
      await write("/v1/items:upsert", { sku, state: state === "ARCHIVED" ? "ACTIVE" : "ARCHIVED", only: ["state"], expectedVersion: version });
      return t("officeSaved");
    },
  });
}

/**
 * Saves a draft. If someone else saved first, it shows their changes, and the user's next save is based on those.
 * @param {Draft} draft
 * @param {() => Promise<any>} load
 */
async function save(draft, load) {
  const only = draft.changed;
  if (!only.length) return t("productsUnchanged");
  const changes = draft.values(only);
  try {
    const { version } = await write("/v1/items:upsert", { sku: draft.item.sku, ...changes, only, expectedVersion: draft.item.version });
    draft.adopt({ ...draft.item, ...changes, version }, only);
    return t("officeSaved");
  } catch (failure) {
    if (failure.reason !== "VERSION_MISMATCH") throw draft.explain(failure);
    const current = await load();
    const differences = draft.differences(current).join("; ") || t("officeStatus");
    draft.adopt(current, draft.changed);
    throw new Invalid(t("productsNotSaved", { differences }));
  }
}

/**
 * @param {View} view
 * @param {string} [sku] Without one, the page adds a product.
 */
export async function showEditor(view, sku) {
  if (sku === undefined) return showNew(view);
  view.title(sku, { back: backToList() });
  const path = `/v1/items/${segment(sku)}`;
  const draft = new Draft(await read(path));
  let isSaving = false;
  view.hasUnsavedChanges = () => draft.changed.length > 0;
  const news = view.live(async () => ({ item: await read(path), base: draft.item.version }), ({ item }) => {
    view.title(item.title || sku, {
      back: backToList(), lead: [sku, " ", item.state === "ARCHIVED" && badge("plain", t("productsArchived"))],
      actions: [link(`/office/stock/product/${segment(sku)}`, t("productsSeeStock"), "button"),
        may("catalogue") && button(t(item.state === "ARCHIVED" ? "productsRestore" : "productsArchive"), () => toggleArchived(item))],
    });
    if (isSaving || item.version <= draft.item.version) return null;
    const differences = draft.differences(item);
    if (draft.changed.length && differences.length) {
      return h("div", { role: "status" }, notice("warn", [t("productsChangedMeanwhile"), h("ul", { class: "changes" }, differences.map((text) => h("li", {}, text)))]));
    }
    draft.adopt(item, draft.changed);
    return null;
  });
  const action = async () => {
    isSaving = true;
    try {
      return await save(draft, () => read(path, { consistency: "linearizable" }));
    } finally {
      isSaving = false;
      view.reload();
    }
  };
  const details = may("catalogue")
    ? form({ body: draft.nodes, submit: t("officeSave"), action })
    : view.live(() => read(path), (item) => facts(Object.entries(draft.editors).map(([name, editor]) => [t(`productsMember_${name}`), editor.describe(item[name]) || "–"])));
  view.add(news, h("div", { class: "editor" }, card(t("productsDetails"), details), storePrices(view, sku, () => draft.item.price)));
}

"""##
        ),
        EmbeddedFile(
name: "office-products-fields.js",
text: ##"""
// The fields in which a product's members are edited.
import { h } from "./dom.js";
import { field, input, Invalid } from "./office-forms.js";
import { button } from "./office-parts.js";
import { hasPicture, picture } from "./picture.js";
import { decimalsOf, money, number, t } from "./text.js";

/**
 * @typedef {{ amount: number, currency: string }} Money
 * @typedef {object} Editor
 * @property {HTMLElement} node
 * @property {() => any} get Returns the member's value for the API, or throws `Invalid`.
 * @property {(value: any) => void} set Takes the member's value from the API; an absent member is undefined.
 * @property {(value: any) => string} describe
 */

/**
 * @param {string} [currency] The currency that is offered while there is no price.
 * @returns {Editor}
 */
export function priceEditor(currency = "", label = t("productsPrice")) {
  const amount = input("", { inputmode: "decimal" });
  const code = input("", { maxlength: 3, autocapitalize: "characters", value: currency });
  return {
    node: h("div", { class: "row" }, field(label, amount), field(t("productsCurrency"), code)),
    get() {
      if (!amount.value.trim()) return null;
      const currency = code.value.trim().toUpperCase();
      if (!/^[A-Z]{3}$/.test(currency)) throw new Invalid(t("productsBadCurrency"), code);
      const decimals = decimalsOf(currency);
      // "1.000" has too many decimals for euros, so a thousands separator is rejected and never misread.
      const [, whole, part = ""] = /^(\d{1,12})(?:[.,](\d*))?$/.exec(amount.value.trim()) ?? [];
      if (!whole || part.length > decimals) throw new Invalid(t("productsBadPrice", { example: plainAmount({ amount: 1250, currency }) }), amount);
      return { amount: Number(whole + part.padEnd(decimals, "0")), currency };
    },
    set(price) {
      amount.value = price ? plainAmount(price) : "";
      code.value = price?.currency ?? currency;
    },
    describe: (price) => money(price),
  };
}

/** @param {Money} price */
function plainAmount({ amount, currency }) {
  const decimals = decimalsOf(currency);
  return number(amount / 10 ** decimals, { minimumFractionDigits: decimals, useGrouping: false, numberingSystem: "latn" });
}

/** @returns {Editor} */
function titleEditor() {
  const control = input("", { required: true });
  return {
    node: field(t("productsTitle"), control),
    get: () => control.value.trim(),
    set(title) { control.value = title ?? ""; },
    describe: (title) => title,
  };
}

/**
 * @param {string} label
 * @param {string} hint
 * @returns {Editor}
 */
function codesEditor(label, hint) {
  // In a text area, the Enter that ends a scanned code starts a new line instead of saving the form.
  const control = h("textarea", { rows: 2, spellcheck: "false" });
  return {
    node: field(label, control, hint),
    get: () => control.value.split("\n").map((/** @type {string} */ code) => code.trim()).filter(Boolean),
    set(codes = []) { control.value = codes.join("\n"); },
    describe: (codes = []) => codes.join(", "),
  };
}

/** @returns {Editor} */
function imageEditor() {
  const preview = h("div");
  const control = input("", { type: "url", oninput: () => draw() });
  const block = field(t("productsImage"), control, t("productsImageHint"));
  const draw = () => {
    const item = { image: control.value.trim(), sku: "" };
    preview.replaceChildren(picture(item));
    block.lastChild.textContent = t(item.image && !hasPicture(item) ? "productsImageBlocked" : "productsImageHint");
  };
  return {
    node: h("div", { class: "with-picture" }, block, preview),
    get: () => control.value.trim(),
    set(image) {
      control.value = image ?? "";
      draw();
    },
    describe: (image) => image,
  };
}

/** @returns {Editor} */
function attributesEditor() {
  const rows = h("div", { class: "pairs" });
  /** @param {string[]} attribute */
  const append = ([name, value]) => {
    // A single-line field would drop the line breaks of a description.
    const text = h("textarea", { rows: value.length > 40 || value.includes("\n") ? 3 : 1, "aria-label": t("productsAttributeValue"), placeholder: t("productsAttributeValue") }, value);
    const row = h("div", { class: "pair" },
      input("", { value: name, "aria-label": t("productsAttributeName"), placeholder: t("productsAttributeName") }), text,
      button("✕", () => {
        row.remove();
        add.focus();
      }, { kind: "quiet", "aria-label": `${t("officeRemove")} ${name}`.trim() }));
    rows.append(row);
    return row;
  };
  const add = button(t("productsAddAttribute"), () => append(["", ""]).firstChild.focus());
  return {
    node: h("fieldset", { class: "group" }, h("legend", {}, t("productsAttributes")), h("p", { class: "muted small" }, t("productsAttributesHint")), rows, add),
    get() {
      const attributes = new Map();
      for (const { children: [name, value] } of rows.children) {
        if (!name.value.trim() && !value.value) continue;
        if (!name.value.trim() || attributes.has(name.value.trim())) throw new Invalid(t("productsBadAttribute"), name);
        attributes.set(name.value.trim(), value.value);
      }
      return Object.fromEntries(attributes);
    },
    set(attributes = {}) {
      rows.replaceChildren();
      Object.entries(attributes).forEach(append);
    },
    describe: (attributes = {}) => Object.entries(attributes).map(([name, value]) => `${name}: ${value}`).join(", "),
  };
}

/**
 * Returns an editor for each member of an item, in the order of the form.
 * @param {string} [currency]
 * @returns {Record<string, Editor>}
 */
export const productEditors = (currency) => ({
  title: titleEditor(),
  price: priceEditor(currency),
  barcodes: codesEditor(t("productsMember_barcodes"), t("productsBarcodesHint")),
  cases: codesEditor(t("productsMember_cases"), t("productsCasesHint")),
  image: imageEditor(),
  attributes: attributesEditor(),
});

"""##
        ),
        EmbeddedFile(
name: "office-products-prices.js",
text: ##"""
// The prices that single stores have for a product, in place of its usual price.
import { h } from "./dom.js";
import { locationName, may, myLocations, readRows, url } from "./office-data.js";
import { dialog, field, Invalid, locationOptions, select } from "./office-forms.js";
import { button, card, exportLink, table } from "./office-parts.js";
import { priceEditor } from "./office-products-fields.js";
import { write } from "./office-write.js";
import { money, t } from "./text.js";

/**
 * @param {import("./office-view.js").View} view
 * @param {string} sku
 * @param {() => { currency: string } | null} usualPrice
 */
export function storePrices(view, sku, usualPrice) {
  /** @type {any[]} */
  let shown = [];
  const load = async (consistency = "") => (await readRows("/v1/offers", "offers", { sku, consistency }, Infinity)).rows;

  /** @param {string} [location] */
  const edit = (location) => {
    // The dialog keeps the versions that it opened with, so it can't overwrite a change that the user hasn't seen.
    let offers = shown;
    const offer = () => offers.find((one) => one.location === place.value);
    const price = priceEditor(usualPrice()?.currency);
    const place = select("location", locationOptions(), { value: location, onchange: () => price.set(offer()?.price) });
    price.set(offer()?.price);
    dialog({
      title: t("productsSetStorePrice"), lead: t("productsStorePriceHint"), submit: t("officeSave"),
      body: [field(t("officeLocation"), place), price.node],
      action: async () => {
        try {
          await write("/v1/prices", { location: place.value, sku, price: price.get(), expectedVersion: offer()?.version ?? 0 });
        } catch (failure) {
          if (failure.reason !== "VERSION_MISMATCH") throw failure;
          offers = await load("linearizable");
          throw new Invalid(t("productsNotSaved", { differences: `${t("productsPrice")}: ${money(offer()?.price) || "–"}` }));
        }
        return t("officeSaved");
      },
    });
  };

  const mayEdit = may("stock") && myLocations().length > 0;
  return card({ title: t("productsStorePrices"), actions: mayEdit && button(t("productsSetStorePrice"), () => edit()) },
    view.live(load, (offers) => {
      shown = offers;
      const rows = offers.filter(({ price }) => price);
      if (!rows.length) return h("p", { class: "muted" }, t("productsNoStorePrices"));
      return [table({
        label: t("productsStorePrices"), rows, key: (row) => row.location,
        columns: [
          { label: t("officeLocation"), cell: (row) => locationName(row.location) },
          { label: t("productsPrice"), kind: "number", cell: (row) => money(row.price) },
          mayEdit && { label: t("officeActions"), kind: "actions", cell: (row) => button(t("productsChange"), () => edit(row.location), { kind: "quiet" }) },
        ],
      }), h("div", { class: "pager" }, exportLink(url("/v1/offers", { sku })))];
    }));
}

"""##
        ),
        EmbeddedFile(
name: "office-products-words.js",
text: ##"""
// The words of the screen "Products".
import { addWords } from "./office-words.js";

addWords({
  productsAdd: ["Add product", "Adicionar produto"],
  productsAdded: ["Product added.", "Produto adicionado."],
  productsImport: ["Import", "Importar"],
  productsCategory: ["Category", "Categoria"],
  productsAllCategories: ["All", "Todas"],
  productsActive: ["Active", "Ativo"],
  productsArchived: ["Archived", "Arquivado"],
  productsAll: ["All", "Todos"],
  productsSellable: ["For sale", "À venda"],
  productsIncoming: ["On the way", "A caminho"],
  productsNone: ["No products yet", "Ainda não há produtos"],
  productsNoneHint: ["Add them one by one, or import a spreadsheet.", "Adicione um por um ou importe uma planilha."],
  productsNoMatch: ["No product matches", "Nenhum produto encontrado"],
  productsNoMatchHint: ["Try fewer words, or another filter.", "Tente menos palavras ou outro filtro."],
  productsShowAll: ["Show all products", "Ver todos os produtos"],
  productsDetails: ["Details", "Detalhes"],
  productsSeeStock: ["See stock", "Ver estoque"],
  productsTitle: ["Name", "Nome"],
  productsCode: ["Product code", "Código do produto"],
  productsCodeHint: ["Your own unique code for the product. It can’t be changed later.", "Seu código único para o produto. Não pode ser alterado depois."],
  productsCodeTaken: ["A product with the code “{sku}” already exists. Choose another code.", "Já existe um produto com o código “{sku}”. Escolha outro código."],
  productsBadCode: [
    "This code can’t be used. Choose a short one, made of letters, digits and hyphens.",
    "Este código não pode ser usado. Escolha um curto, com letras, números e hifens."],
  productsBadMember: ["Not saved. Check the field “{name}”: it is too long, or has the wrong format.", "Não foi salvo. Confira o campo “{name}”: está longo demais ou em formato errado."],
  productsPrice: ["Price", "Preço"],
  productsCurrency: ["Currency", "Moeda"],
  productsBadCurrency: ["Enter the currency as three letters, such as EUR or BRL.", "Informe a moeda com três letras, como BRL ou EUR."],
  productsBadPrice: ["Enter the price without a thousands separator, such as {example}.", "Informe o preço sem separador de milhar, como {example}."],
  productsNeedsPrice: ["Enter the new price.", "Informe o novo preço."],
  productsMember_title: ["Name", "Nome"],
  productsMember_price: ["Price", "Preço"],
  productsMember_barcodes: ["Barcodes", "Códigos de barras"],
  productsMember_cases: ["Barcodes of packs", "Códigos de barras de caixas"],
  productsMember_image: ["Picture", "Imagem"],
  productsMember_attributes: ["Attributes", "Atributos"],
  productsBarcodesHint: ["Scan or type one on each line.", "Leia ou digite um por linha."],
  productsCasesHint: ["One on each line, with its units: 15601234567899=12", "Um por linha, com as unidades: 15601234567899=12"],
  productsImage: ["Picture’s web address", "Endereço da imagem"],
  productsImageHint: ["The storefront shows this picture.", "A loja virtual mostra esta imagem."],
  productsImageBlocked: [
    "Pictures from this site aren’t shown until your administrator allows it in the storefront’s settings.",
    "Imagens deste site só aparecem depois que o administrador o liberar nas configurações da loja virtual."],
  productsAttributes: ["Attributes", "Atributos"],
  productsAttributesHint: ["Such as category, colour or size. Customers can filter by them.", "Como categoria, cor ou tamanho. Os clientes podem filtrar por eles."],
  productsAttributeName: ["Attribute", "Atributo"],
  productsAttributeValue: ["Value", "Valor"],
  productsAddAttribute: ["Add attribute", "Adicionar atributo"],
  productsBadAttribute: ["Give each attribute a name of its own.", "Dê a cada atributo um nome próprio."],
  productsUnchanged: ["There are no changes to save.", "Não há alterações para salvar."],
  productsChangedMeanwhile: ["Someone else has changed this product while you were editing it:", "Outra pessoa alterou este produto enquanto você o editava:"],
  productsNotSaved: [
    "Not saved, because someone else changed this first ({differences}). Your changes are still here. Save again to apply them on top.",
    "Não foi salvo, porque outra pessoa alterou isto antes ({differences}). Suas alterações continuam aqui. Salve de novo para aplicá-las por cima."],
  productsArchive: ["Archive", "Arquivar"],
  productsArchiveTitle: ["Archive {title}?", "Arquivar {title}?"],
  productsArchiveHint: [
    "An archived product can’t be sold. Its history stays, and you can restore it. Only a product without stock can be archived.",
    "Um produto arquivado não pode ser vendido. O histórico fica, e você pode restaurá-lo. Só é possível arquivar um produto sem estoque."],
  productsRestore: ["Restore", "Restaurar"],
  productsRestoreTitle: ["Restore {title}?", "Restaurar {title}?"],
  productsRestoreHint: ["A restored product can be sold again.", "Um produto restaurado pode ser vendido de novo."],
  productsStorePrices: ["Prices by store", "Preços por loja"],
  productsNoStorePrices: ["Every store sells at the usual price.", "Todas as lojas vendem pelo preço normal."],
  productsSetStorePrice: ["Set a store’s price", "Definir preço de loja"],
  productsStorePriceHint: ["Leave the price empty to use the usual price again.", "Deixe o preço vazio para voltar ao preço normal."],
  productsChange: ["Change", "Alterar"],
  productsSelect: ["Select", "Selecionar"],
  productsSelectPage: ["Select this page", "Selecionar esta página"],
  productsSelectNone: ["Clear selection", "Limpar seleção"],
  productsBulkNone: ["Change selected", "Alterar seleção"],
  productsBulkTitle: [{ one: "Change {count} product", other: "Change {count} products" }, { one: "Alterar {count} produto", other: "Alterar {count} produtos" }],
  productsBulkDone: [{ one: "{count} product changed.", other: "{count} products changed." }, { one: "{count} produto alterado.", other: "{count} produtos alterados." }],
  productsBulkLimit: [
    "You can change {count} products at once. For more, export the list, edit it and import it.",
    "Você pode alterar {count} produtos de uma vez. Para mais, exporte a lista, edite e importe."],
  productsBulkApply: ["Apply to all", "Aplicar a todos"],
  productsBulkOutdated: [
    "Nothing was saved, because someone else has just changed {title}. The preview now includes that change. Check it, and apply again.",
    "Nada foi salvo, porque outra pessoa acabou de alterar {title}. A prévia já inclui essa alteração. Confira e aplique de novo."],
  productsBulk_percent: ["Raise or lower the price", "Aumentar ou reduzir o preço"],
  productsBulk_price: ["Set the price", "Definir o preço"],
  productsBulk_attribute: ["Set an attribute", "Definir um atributo"],
  productsBulk_archive: ["Archive", "Arquivar"],
  productsBulk_restore: ["Restore", "Restaurar"],
  productsPercent: ["Percent", "Porcentagem"],
  productsPercentHint: ["10 raises prices by a tenth, and -10 lowers them. Stores’ own prices stay.", "10 aumenta os preços em um décimo, e -10 os reduz. Os preços por loja não mudam."],
  productsBadPercent: ["Enter a percentage above -100, and up to 1000.", "Informe uma porcentagem acima de -100 e até 1000."],
  productsEmptyRemoves: ["Leave it empty to remove the attribute.", "Deixe vazio para remover o atributo."],
  productsNothingToChange: ["This changes none of the selected products.", "Isso não altera nenhum dos produtos selecionados."],
  productsPreview: ["Preview", "Prévia"],
  productsBefore: ["Now", "Agora"],
  productsAfter: ["After", "Depois"],
});

"""##
        ),
        EmbeddedFile(
name: "office-products.js",
text: ##"""
// The screen "Products": the catalogue as a list, from which one product or many are changed.
import "./office-products-words.js";
import { segment } from "./api.js";
import { h } from "./dom.js";
import { may, read } from "./office-data.js";
import { filter, searchFilter, toolbar } from "./office-forms.js";
import { badge, card, emptyState, link, productCell } from "./office-parts.js";
import { selection } from "./office-products-bulk.js";
import { showEditor } from "./office-products-edit.js";
import { picture } from "./picture.js";
import { settings } from "./settings.js";
import { money, t } from "./text.js";

/** @typedef {import("./office-view.js").View} View */

/**
 * Returns a drop-down of the catalogue's categories, or nothing if it has none.
 * @param {View} view
 */
async function categoryFilter(view) {
  // The list is useful without this filter, so a failure only hides it.
  const { facets = {} } = await read("/v1/items", { facets: true, page_size: 1 }).catch(() => ({}));
  /** @type {string[]} */
  const values = facets[settings.category] ?? [];
  return values.length > 0 && filter(view, "attribute", t("productsCategory"),
    [["", t("productsAllCategories")], ...values.map((value) => [`${settings.category}:${value}`, value])]);
}

/** @param {View} view */
async function showList(view) {
  const mayEdit = may("catalogue");
  const add = () => mayEdit && link("/office/products?new=1", t("productsAdd"), "button primary");
  const bring = () => mayEdit && link("/office/files?kind=items", t("productsImport"), "button");
  view.title(t("officeScreen_products"), { actions: [bring(), add()] });
  const chosen = mayEdit ? selection() : null;
  const list = view.list({
    path: "/v1/products", member: "products", label: t("officeScreen_products"), key: (product) => product.sku,
    parameters: () => ({ q: view.query.q, state: view.query.state, attribute: view.query.attribute, sort: view.query.sort ?? "title" }),
    above: (page) => chosen?.showing(page.products),
    columns: [
      chosen?.column,
      { label: t("officeProduct"), cell: (product) => h("div", { class: "product-name" }, picture(product),
        productCell(product, `/office/products/${segment(product.sku)}`), product.state === "ARCHIVED" && badge("plain", t("productsArchived"))) },
      { label: t("productsPrice"), kind: "number", cell: (product) => money(product.price) || "–" },
      { label: t("productsSellable"), kind: "number", cell: (product) => product.sellable },
      { label: t("productsIncoming"), kind: "number", cell: (product) => product.incoming },
    ],
    empty: () => (view.query.q || view.query.state || view.query.attribute
      ? emptyState(t("productsNoMatch"), t("productsNoMatchHint"), link("/office/products", t("productsShowAll"), "button"))
      : emptyState(t("productsNone"), t("productsNoneHint"), add())),
  });
  view.add(card(null,
    toolbar(searchFilter(view, t("officeFindProduct"), t("officeFindProductHint")), await categoryFilter(view),
      filter(view, "state", t("officeStatus"), [["", t("productsActive")], ["archived", t("productsArchived")], ["all", t("productsAll")]]),
      filter(view, "sort", t("sortBy"), [["", t("productsTitle")], ["newest", t("sortNewest")], ["price", t("sortCheapest")], ["price_descending", t("sortDearest")]])),
    chosen?.bar, list));
}

/** @param {View} view */
export function show(view) {
  return view.path.length || (view.query.new && may("catalogue")) ? showEditor(view, view.path[0]) : showList(view);
}

"""##
        ),
        EmbeddedFile(
name: "office-purchases-actions.js",
text: ##"""
// The buttons of a purchase order: place, receive, close and cancel.
import { segment } from "./api.js";
import { formatQuantity, measureOf } from "./measure.js";
import { decimalField, quantityColumn } from "./office-buying.js";
import { isMine, locationName, may, url } from "./office-data.js";
import { checkbox, dialog, Invalid } from "./office-forms.js";
import { productName, titleOf } from "./office-lines.js";
import { button, link, table } from "./office-parts.js";
import { editOrder } from "./office-purchases-draft.js";
import { write } from "./office-write.js";
import { t } from "./text.js";

/**
 * Asks for confirmation, and then changes the order's state.
 * @param {any} order
 * @param {"PLACE" | "CLOSE" | "CANCEL"} action
 */
const confirmAction = (order, action) => dialog({
  title: t(`purchaseTitle_${action}`, order), lead: t(`purchaseText_${action}`), submit: t(`purchaseDo_${action}`),
  isDangerous: action !== "PLACE", dismiss: t("purchaseBack"),
  action: async () => {
    await write(`/v1/purchase-orders/${segment(order.order)}/update`, { action, expectedVersion: order.version });
    return t(`purchaseDone_${action}`);
  },
});

/** @param {any} line */
const arrived = (line) => line.received + line.rejected;

/** @param {any} order */
function receive(order) {
  const rows = order.lines.map((/** @type {any} */ line) => {
    /** @param {string} key */
    const attributes = (key) => ({ placeholder: "0", "aria-label": t("linesField", { column: t(key), title: titleOf(line) }) });
    // An invoice says what is on its way, which may be a part of the order.
    const announced = order.invoices.length ? Math.min(line.open, Math.max(0, line.invoiced - arrived(line))) : line.open;
    return { ...line, good: decimalField(announced || null, measureOf(line), attributes("purchaseGood")),
      damaged: decimalField(null, measureOf(line), attributes("purchaseDamaged")) };
  });
  dialog({
    title: t("purchaseReceiveTitle", order), isWide: true, submit: t("purchaseReceive"),
    lead: t("purchaseReceiveText", { store: locationName(order.location), percent: order.tolerance }),
    body: [table({ label: t("buyProducts"), rows, columns: [
      { label: t("officeProduct"), cell: productName }, quantityColumn("purchaseOpen", "open"),
      { label: t("purchaseGood"), kind: "number", cell: (row) => row.good.node },
      { label: t("purchaseDamaged"), kind: "number", cell: (row) => row.damaged.node },
    ] }), checkbox(t("purchaseCloses"), { name: "closes" })],
    action: async ({ closes }) => {
      const lines = rows.map((/** @type {any} */ row) => ({ sku: row.sku, ok: row.good.get() ?? 0, rejected: row.damaged.get() ?? 0 }))
        .filter((/** @type {any} */ line) => line.ok + line.rejected > 0);
      if (!lines.length) throw new Invalid(t("linesNothing"), rows[0].good.control);
      await write(`/v1/purchase-orders/${segment(order.order)}/receive`, { location: order.location, lines, closes: Boolean(closes) })
        .catch((failure) => {
          const row = failure.reason === "EXCEEDS_ORDERED" && rows.find((/** @type {any} */ one) => one.sku === failure.problem.sku);
          if (!row) throw failure;
          const allowed = formatQuantity(Number(failure.problem.limit), row);
          throw new Invalid(t("purchaseTooMuch", { title: titleOf(row), allowed }), row.good.control);
        });
      return t("purchaseReceived");
    },
  });
}

/**
 * Returns the buttons that the order's state and the caller's role allow.
 * @param {any} order
 */
export function orderActions(order) {
  const buys = may("purchasing");
  const isDraft = order.state === "DRAFT";
  const isExpected = order.state === "ORDERED" || order.state === "PARTLY_RECEIVED";
  const ending = order.state === "PARTLY_RECEIVED" ? "CLOSE" : "CANCEL";
  return [
    buys && isDraft && button(t("purchaseDo_PLACE"), () => confirmAction(order, "PLACE"), { kind: "primary" }),
    isExpected && may("stock") && isMine(order.location) && button(t("purchaseReceive"), () => receive(order), { kind: "primary" }),
    buys && (isExpected || order.state === "CLOSED") && order.currency === "BRL"
      && link(url("/office/invoices", { order: order.order }), t("invoiceImport"), "button"),
    buys && (isDraft || isExpected) && [
      button(t("buyEdit"), () => editOrder(order)), button(t(`purchaseDo_${ending}`), () => confirmAction(order, ending))],
    button(t("purchasePrint"), () => print()),
  ];
}

"""##
        ),
        EmbeddedFile(
name: "office-purchases-draft.js",
text: ##"""
// The form that creates a purchase order, or changes a draft.
import { segment } from "./api.js";
import { h } from "./dom.js";
import { measureOf, parseQuantity, wholeUnit } from "./measure.js";
import { costField, decimalField, readSuppliers } from "./office-buying.js";
import { myLocations, readRows } from "./office-data.js";
import { dialog, field, input, Invalid, locationOptions, productPicker, select } from "./office-forms.js";
import { productName, titleOf } from "./office-lines.js";
import { button, link, table } from "./office-parts.js";
import { go } from "./office-view.js";
import { write } from "./office-write.js";
import { t } from "./text.js";

/**
 * @typedef {object} Line
 * @property {any} item
 * @property {ReturnType<typeof decimalField>} quantity
 * @property {ReturnType<typeof decimalField>} cost
 * @property {number} pack The quantity that one more scan adds.
 */

/**
 * Returns the fields of a line, whose cost follows its quantity until the user types a cost.
 * @param {any} item
 * @param {string} currency
 * @param {{ quantity: number, cost: number | null, pack: number }} start
 * @returns {Line}
 */
function lineFields(item, currency, start) {
  /** @param {string} key */
  const label = (key) => t("linesField", { column: t(key), title: titleOf(item) });
  let follows = start.cost !== null;
  const cost = costField(start.cost, currency, { "aria-label": label("purchaseLineCost"), oninput: () => { follows = false; } });
  const quantity = decimalField(start.quantity, measureOf(item), { required: true, "aria-label": label("officeQuantity"), oninput: () => {
    const units = parseQuantity(quantity.control.value, item);
    if (!follows || Number.isNaN(units)) return;
    const whole = BigInt(start.quantity);
    cost.set(Number((BigInt(start.cost) * BigInt(units) + whole / 2n) / whole));
  } });
  return { item, quantity, cost, pack: start.pack };
}

/**
 * Returns the editable lines of an order. `entered` returns them for the API, or throws `Invalid`.
 * @param {{ supplier: string, currency: string }} seller
 * @param {any[]} given
 */
function linesEditor({ supplier, currency }, given) {
  // Without the supplier's products, a line starts at one unit, and the ledger fills in its cost.
  const offers = readRows("/v1/supplier-items", "items", { supplier }, Infinity).then(({ rows }) => rows, () => /** @type {any[]} */ ([]));
  /** @type {Map<string, Line>} */
  const lines = new Map(given.map((line) => [line.sku, lineFields(line, currency, { quantity: line.ordered, cost: line.cost, pack: line.packSize })]));
  const listed = h("div");

  /** @param {string} sku */
  function remove(sku) {
    lines.delete(sku);
    draw();
    picker.querySelector("input").focus();
  }

  function draw() {
    listed.replaceChildren(lines.size ? table({
      label: t("buyProducts"), rows: [...lines.values()], key: ({ item }) => item.sku,
      columns: [
        { label: t("officeProduct"), cell: ({ item }) => productName(item) },
        { label: t("officeQuantity"), kind: "number", cell: ({ quantity }) => quantity.node },
        { label: `${t("purchaseLineCost")} (${currency})`, kind: "number", cell: ({ cost }) => cost.node },
        { label: t("officeActions"), kind: "actions", cell: ({ item }) => button(t("officeRemove"), () => remove(item.sku),
          { kind: "quiet", "aria-label": t("supplierRemoveItem", { title: titleOf(item) }) }) },
      ],
    }) : h("p", { class: "muted" }, t("purchaseNoLines")));
  }

  /** @param {any} item */
  async function add(item) {
    const offer = (await offers).find(({ sku }) => sku === item.sku);
    const known = lines.get(item.sku);
    if (known) {
      known.quantity.set((parseQuantity(known.quantity.control.value, item) || 0) + known.pack);
      known.quantity.control.dispatchEvent(new Event("input"));
      return;
    }
    const pack = offer?.packSize ?? wholeUnit(item);
    lines.set(item.sku, lineFields(item, currency, { quantity: pack, cost: offer?.packCost ?? null, pack }));
    draw();
  }

  const picker = productPicker(add, t("supplierAddItem"), { measured: true });
  draw();
  const entered = () => {
    if (!lines.size) throw new Invalid(t("buyChooseProduct"), picker.querySelector("input"));
    return [...lines.values()].map(({ item, quantity, cost }) => {
      if (!quantity.get()) throw new Invalid(t("buyAboveZero"), quantity.control);
      return { sku: item.sku, quantity: quantity.get(), cost: cost.get() ?? undefined };
    });
  };
  return { nodes: [picker, listed], entered, items: () => [...lines.values()].map(({ item }) => item), add };
}

/** @param {{ expected?: string | null, note?: string }} order */
const dateAndNote = ({ expected, note }) => h("div", { class: "row" },
  field(t("purchaseExpected"), input("expected", { type: "date", value: expected }), expected ? "" : t("purchaseExpectedHint")),
  field(t("purchaseNote"), input("note", { maxlength: 200, value: note })));

/**
 * Opens the form of an order's date and note, and of its lines while it is a draft.
 * @param {any} order
 */
export function editOrder(order) {
  const lines = order.state === "DRAFT" ? linesEditor(order, order.lines) : null;
  dialog({
    title: t("purchaseEditTitle", order), isWide: Boolean(lines), submit: t("officeSave"), body: [lines?.nodes, dateAndNote(order)],
    action: async ({ expected, note }) => {
      await write(`/v1/purchase-orders/${segment(order.order)}/update`, {
        lines: lines?.entered(), expected: expected || undefined, note, expectedVersion: order.version });
      return t("officeSaved");
    },
  }).classList.add("growing");
}

/** @param {{ supplier?: string, location?: string }} given The values with which the form starts. */
export async function newOrder(given) {
  const sellers = await readSuppliers();
  if (!sellers.length) {
    dialog({ title: t("purchaseNew"), lead: t("suppliersNoneHint"), actions: link("/office/suppliers", t("officeScreen_suppliers"), "button primary") });
    return;
  }
  /**
   * @param {string} name
   * @param {string[][]} options
   * @param {string} [value]
   */
  const choice = (name, options, value) => select(name, options.length === 1 ? options : [["", t("buyChoose")], ...options], { required: true, value });
  const supplier = choice("supplier", sellers.map((one) => [one.supplier, one.name]), given.supplier);
  const place = choice("location", locationOptions(myLocations().filter(({ state }) => state !== "CLOSED")), given.location);
  const shown = h("div", { class: "fields" });
  /** @type {ReturnType<typeof linesEditor> | undefined} */
  let lines;
  // Another supplier has other packs and costs, so only the products carry over.
  const restart = () => {
    const seller = sellers.find((one) => one.supplier === supplier.value);
    if (!seller) return;
    const items = lines?.items() ?? [];
    lines = linesEditor(seller, []);
    items.forEach(lines.add);
    shown.replaceChildren(...lines.nodes);
  };
  supplier.addEventListener("change", restart);
  restart();
  dialog({
    title: t("purchaseNew"), lead: t("purchaseNewHint"), isWide: true, submit: t("purchaseCreate"),
    body: [h("div", { class: "row" }, field(t("buySupplier"), supplier), field(t("purchaseDeliverTo"), place)), shown, dateAndNote({})],
    action: async (values) => {
      const { purchaseOrder } = await write("/v1/purchase-orders", {
        supplier: values.supplier, location: values.location, lines: lines.entered(), expected: values.expected || undefined, note: values.note });
      go(`/office/purchases/${purchaseOrder.order}`);
      return t("purchaseCreated");
    },
  }).classList.add("growing");
}

"""##
        ),
        EmbeddedFile(
name: "office-purchases.js",
text: ##"""
// The back office's screen "Purchases": the list of purchase orders, and one order as it is shown and printed.
import { h } from "./dom.js";
import { costText, dayText, orderLink, quantityColumn, readSuppliers, supplierLink } from "./office-buying.js";
import { locationName, may, read, session } from "./office-data.js";
import { filter, locationFilter, toolbar } from "./office-forms.js";
import { badge, button, card, emptyState, facts, failureText, locationCell, productCell, table, toast, when } from "./office-parts.js";
import { orderActions } from "./office-purchases-actions.js";
import { newOrder } from "./office-purchases-draft.js";
import { t } from "./text.js";

/** @typedef {import("./office-view.js").View} View */

const FILTERS = ["draft", "expected", "closed", "all"];
/** @type {Record<string, import("./office-parts.js").Tone>} */
const TONES = { ORDERED: "info", PARTLY_RECEIVED: "info", CLOSED: "good" };

/** @param {any} order */
function status({ state, expected }) {
  const isLate = TONES[state] === "info" && expected !== null && new Date(`${expected}T23:59:59`) < new Date();
  return h("div", { class: "states" }, badge(TONES[state] ?? "plain", t(`purchase_${state}`)), isLate && badge("warn", t("purchaseLate")));
}

/**
 * @param {any} order
 * @param {any[]} invoices
 */
function details(order, invoices) {
  const { lines, currency } = order;
  const { address, taxId } = /** @type {any} */ (session.locations.get(order.location) ?? {});
  /**
   * Returns a column unless it is zero in every line, so that a new order prints as the supplier needs it.
   * @param {string} key
   * @param {string} member
   */
  const optional = (key, member) => lines.some((/** @type {any} */ line) => line[member]) && quantityColumn(key, member);
  const hasChanged = lines.some((/** @type {any} */ line) => line.open !== line.ordered);
  return [
    card(null, facts([
      [t("officeStatus"), status(order)],
      [t("buySupplier"), supplierLink(order.supplier, order.supplierName)],
      [t("purchaseDeliverTo"), h("div", { class: "named" }, locationCell(order.location),
        [address, taxId].filter(Boolean).map((text) => h("span", { class: "muted small" }, text)))],
      [t("purchaseExpected"), dayText(order.expected)],
      [t("purchaseCreatedAt"), when(order.created)],
      [t("buyTotal"), costText(order.totalCost, currency)],
      order.note && [t("purchaseNote"), order.note],
      invoices.length > 0 && [t("officeScreen_invoices"), invoices.map(({ number, key }) => number || key).join(", ")],
    ])),
    card({ title: t("buyProducts"), actions: orderActions(order) }, table({
      label: t("buyProducts"), rows: lines, key: (line) => line.sku,
      columns: [
        { label: t("officeProduct"), cell: (line) => productCell(line) },
        lines.some((/** @type {any} */ line) => line.code) && { label: t("supplierCode"), cell: (line) => line.code || "–" },
        quantityColumn("purchaseOrdered", "ordered"), optional("purchaseInvoiced", "invoiced"), optional("purchaseGood", "received"),
        optional("purchaseDamaged", "rejected"), optional("purchaseSurplus", "surplus"), optional("purchaseCancelled", "cancelled"),
        hasChanged && quantityColumn("purchaseOpen", "open"),
        { label: t("purchaseLineCost"), kind: "number", cell: (line) => costText(line.cost, currency) },
        invoices.length > 0 && { label: t("purchaseInvoicedCost"), kind: "number", cell: (line) => costText(line.invoicedCost, currency) },
      ],
    })),
  ];
}

/**
 * @param {View} view
 * @param {string} order
 */
function showOrder(view, order) {
  view.title(t("purchaseTitle", { order }), { back: ["/office/purchases", t("officeScreen_purchases")] });
  const missing = card(null, emptyState(t("officeNotFound")));
  const load = () => Promise.all([read("/v1/purchase-orders", { order }), read("/v1/invoices", { order })]);
  view.add(/^PO[1-9]\d{0,8}$/.test(order) ? view.live(async () => {
    const [{ purchaseOrders }, { invoices }] = await load();
    return { found: purchaseOrders[0], invoices };
  }, ({ found, invoices }) => (found ? details(found, invoices) : missing)) : missing);
}

/** @param {View} view */
async function showList(view) {
  const create = () => newOrder(view.query).catch((failure) => toast(failureText(failure)));
  view.title(t("officeScreen_purchases"), { actions: may("purchasing") && button(t("purchaseNew"), create, { kind: "primary" }) });
  const sellers = await readSuppliers();
  view.add(card(null,
    toolbar(filter(view, "filter", t("purchasesShow"), [["", t("purchases_open")], ...FILTERS.map((name) => [name, t(`purchases_${name}`)])]),
      filter(view, "supplier", t("buySupplier"), [["", t("purchasesAllSuppliers")], ...sellers.map((one) => [one.supplier, one.name])]), locationFilter(view)),
    view.list({
      path: "/v1/purchase-orders", member: "purchaseOrders", label: t("officeScreen_purchases"), key: (row) => row.order,
      parameters: () => ({ state: view.query.filter, supplier: view.query.supplier, location: view.query.location }),
      columns: [
        { label: t("purchaseName"), cell: (row) => orderLink(row.order) },
        { label: t("buySupplier"), cell: (row) => row.supplierName },
        { label: t("purchaseDeliverTo"), cell: (row) => locationName(row.location) },
        { label: t("officeStatus"), cell: status },
        { label: t("purchaseExpected"), cell: (row) => dayText(row.expected) },
        { label: t("buyTotal"), kind: "number", cell: (row) => costText(row.totalCost, row.currency) },
      ],
      empty: () => emptyState(t("purchasesNone"), t("purchasesNoneHint")),
    })));
}

/** @param {View} view */
export function show(view) {
  return view.path.length ? showOrder(view, view.path[0]) : showList(view);
}

"""##
        ),
        EmbeddedFile(
name: "office-reorder-actions.js",
text: ##"""
// The writes of the screen "Reordering": drafts, and minimums and maximums.
import { segment, uuid } from "./api.js";
import { h } from "./dom.js";
import { isMeasured, parseQuantity, quantityText, unitSymbol } from "./measure.js";
import { isMine, locationName, may } from "./office-data.js";
import { dialog, field, input, Invalid } from "./office-forms.js";
import { failureText, toast } from "./office-parts.js";
import { write } from "./office-write.js";
import { t } from "./text.js";

/** @typedef {import("./office-view.js").View} View */

/** @type {Map<string, string>} The ids of transfers that may have been created, so that a second click repeats the same request. */
const transferIDs = new Map();
let isWriting = false;

/** @param {any} row */
export const isChanged = ({ stored, suggested }) => Boolean(suggested)
  && (suggested.minimum !== (stored?.minimum ?? 0) || suggested.maximum !== (stored?.maximum ?? 0));

/**
 * Returns the parts of a suggestion that the caller may draft; a store's staff can't buy, or take another store's goods.
 * @param {any} row
 * @returns {{ from?: string, supplier?: string, quantity: number }[]}
 */
const refills = (row) => [
  ...row.transfers.filter((/** @type {any} */ { from }) => isMine(from)),
  ...(row.purchase && row.supplier && may("purchasing") ? [{ supplier: row.supplier, quantity: row.purchase }] : []),
];

/** @param {any} row */
export const canDraft = (row) => refills(row).length > 0;

/**
 * Runs a button's writes unless others are in flight, and then reloads the list.
 * @param {View} view
 * @param {MouseEvent} event
 * @param {() => Promise<void>} work
 */
async function act(view, { currentTarget }, work) {
  if (isWriting || !(currentTarget instanceof HTMLElement)) return;
  isWriting = true;
  currentTarget.ariaDisabled = "true";
  await work().catch((failure) => toast(failureText(failure)));
  await view.reload();
  currentTarget.ariaDisabled = null;
  isWriting = false;
}

/**
 * Creates one draft for each pair of a source and a location, and passes the links of those that were created.
 * @param {View} view
 * @param {any[]} rows
 * @param {MouseEvent} event
 * @param {(drafts: string[][]) => void} onDrafted
 */
export function draft(view, rows, event, onDrafted) {
  /** @type {Map<string, { from?: string, supplier?: string, location: string, lines: object[] }>} */
  const documents = new Map();
  for (const row of rows) {
    for (const { quantity, ...source } of refills(row)) {
      const key = JSON.stringify([source, row.location]);
      if (!documents.has(key)) documents.set(key, { ...source, location: row.location, lines: [] });
      documents.get(key).lines.push({ sku: row.sku, quantity });
    }
  }
  return act(view, event, async () => {
    const drafts = [];
    for (const { from, supplier, location, lines } of documents.values()) {
      if (supplier) {
        const { purchaseOrder: { order } } = await write("/v1/purchase-orders", { supplier, location, lines });
        drafts.push([`/office/purchases/${segment(order)}`, `${order} → ${locationName(location)}`]);
      } else {
        const key = JSON.stringify([from, location, lines]);
        if (!transferIDs.has(key)) transferIDs.set(key, `R-${uuid().slice(0, 8).toUpperCase()}`);
        const transfer = transferIDs.get(key);
        await write("/v1/transfers", { transfer, from, to: location, lines });
        transferIDs.delete(key);
        drafts.push([`/office/transfers/${transfer}`, `${locationName(from)} → ${locationName(location)}`]);
      }
      onDrafted(drafts);
    }
  });
}

/**
 * Stores the rows' suggested minimums and maximums.
 * @param {View} view
 * @param {any[]} rows
 * @param {MouseEvent} event
 */
export const accept = (view, rows, event) => act(view, event, async () => {
  await write("/v1/reorder-points", { points: rows.map(({ sku, location, suggested }) => ({ sku, location, ...suggested })) });
  toast(t("officeSaved"));
});

/**
 * Opens the form for a level's minimum and maximum.
 * @param {View} view
 * @param {any} row
 */
export function editBounds(view, row) {
  const current = row.stored ?? row.suggested;
  const [minimum, maximum] = ["minimum", "maximum"].map((name) => input(name, {
    inputmode: isMeasured(row) ? "decimal" : "numeric", required: true, value: current ? quantityText(current[name], row) : "" }));
  /** @param {HTMLInputElement} control */
  const parse = (control) => {
    const quantity = parseQuantity(control.value, row);
    if (Number.isNaN(quantity)) throw new Invalid(t("reorderNotAQuantity", { example: quantityText(0, row) }), control);
    return quantity;
  };
  const unit = isMeasured(row) ? ` (${unitSymbol(row)})` : "";
  dialog({
    title: t("reorderEditTitle"), lead: `${row.title || row.sku} · ${locationName(row.location)}`, submit: t("officeSave"),
    body: [h("div", { class: "row" }, field(t("reorderMinimum") + unit, minimum), field(t("reorderMaximum") + unit, maximum)),
      h("p", { class: "muted small" }, t("reorderEditHint"))],
    action: async () => {
      const point = { sku: row.sku, location: row.location, minimum: parse(minimum), maximum: parse(maximum) };
      if (point.maximum < point.minimum) throw new Invalid(t("reorderMaximumTooLow"), maximum);
      await write("/v1/reorder-points", { points: [point] });
      await view.reload();
      return t("officeSaved");
    },
  });
}

"""##
        ),
        EmbeddedFile(
name: "office-reorder-words.js",
text: ##"""
// The words of the screen "Reordering".
import { addWords } from "./office-words.js";

addWords({
  reorderIntro: [
    "What has reached its minimum, and where to get more. A draft moves no goods until you ship or order it.",
    "O que chegou ao mínimo e de onde repor. Um rascunho não movimenta nada até você enviar ou fazer o pedido."],
  reorderBoundsIntro: [
    "Stock is refilled from its minimum to its maximum. Where you have set none, the suggested ones apply.",
    "O estoque é reposto do mínimo até o máximo. Onde você não definiu nenhum, valem os sugeridos."],
  reorderTab_: ["To refill", "A repor"],
  reorderTab_changed: ["Suggested minimums", "Mínimos sugeridos"],
  reorderTab_all: ["All products", "Todos os produtos"],
  reorderNone_: ["Nothing needs refilling", "Nada precisa de reposição"],
  reorderNone_changed: ["No new suggestions", "Nenhuma sugestão nova"],
  reorderNone_all: ["No stock yet", "Ainda não há estoque"],
  reorderNoneHint_: [
    "A product appears here when its stock, with all that is coming, reaches its minimum.",
    "Um produto aparece aqui quando o estoque, somado ao que está a caminho, chega ao mínimo."],
  reorderNoneHint_changed: [
    "A minimum is suggested once a location has sold a product for a week.",
    "Um mínimo é sugerido depois que um local vende o produto por uma semana."],
  reorderNoneHint_all: ["A product appears here after its first delivery.", "Um produto aparece aqui depois da primeira entrega."],
  reorderPreparing: ["Adding up the sales … {progress}%", "Somando as vendas … {progress}%"],
  reorderWaiting: [
    { one: "{count} store hasn’t reported its latest sales, so it may need more.", other: "{count} stores haven’t reported their latest sales, so they may need more." },
    { one: "{count} loja ainda não enviou as últimas vendas e pode precisar de mais.", other: "{count} lojas ainda não enviaram as últimas vendas e podem precisar de mais." }],
  reorderServiceLevel: ["Service level", "Nível de serviço"],
  reorderCover: ["A refill lasts", "Uma reposição dura"],
  reorderDays: [{ one: "{count} day", other: "{count} days" }, { one: "{count} dia", other: "{count} dias" }],
  reorderOnlyProduct: ["Only {sku} is shown.", "Apenas {sku} é mostrado."],
  reorderAllProducts: ["Show all", "Mostrar todos"],
  reorderSellable: ["For sale", "À venda"],
  reorderLow: ["Low", "Baixo"],
  reorderBounds: ["Minimum / maximum", "Mínimo / máximo"],
  reorderSuggested: ["Suggested", "Sugerido"],
  reorderSuggestion: ["Suggestion", "Sugestão"],
  reorderTooFewSales: ["Too few sales", "Poucas vendas"],
  reorderBasis: ["{sold} sold in {days} with stock and a lead time of {lead}", "venda de {sold} em {days} com estoque e prazo de entrega de {lead}"],
  reorderStock: ["{sellable} for sale", "{sellable} à venda"],
  reorderStockComing: ["{sellable} for sale and {planned} coming", "{sellable} à venda e {planned} a caminho"],
  reorderStockLeaving: ["{sellable} for sale and {planned} to ship", "{sellable} à venda e {planned} a enviar"],
  reorderWhy: ["With {stock}, stock has reached the minimum of {minimum}, so {steps}.", "Com {stock}, o estoque chegou ao mínimo de {minimum}, então {steps}."],
  reorderWhySuggested: [
    "With {stock}, stock has reached the suggested minimum of {minimum} ({basis}), so {steps}.",
    "Com {stock}, o estoque chegou ao mínimo sugerido de {minimum} ({basis}), então {steps}."],
  reorderTransfer: ["transfer {quantity} from {from}", "transfira {quantity} de {from}"],
  reorderBuy: ["buy {quantity} from {from}", "compre {quantity} de {from}"],
  reorderBuyLater: ["buy {quantity} once it has a supplier", "compre {quantity} quando houver um fornecedor"],
  reorderDraft: ["Create draft", "Criar rascunho"],
  reorderDraftAll: ["Create all drafts", "Criar todos os rascunhos"],
  reorderDrafted: [
    { one: "{count} draft was created.", other: "{count} drafts were created." }, { one: "{count} rascunho foi criado.", other: "{count} rascunhos foram criados." }],
  reorderAccept: ["Accept", "Aceitar"],
  reorderAcceptAll: ["Accept all", "Aceitar todos"],
  reorderOnThisPage: ["{count} suggestions on this page", "{count} sugestões nesta página"],
  reorderEdit: ["Edit", "Editar"],
  reorderEditTitle: ["Minimum and maximum", "Mínimo e máximo"],
  reorderEditHint: ["Set both to 0 to follow the suggested ones.", "Defina os dois como 0 para seguir os sugeridos."],
  reorderMinimum: ["Minimum", "Mínimo"],
  reorderMaximum: ["Maximum", "Máximo"],
  reorderNotAQuantity: ["Enter a quantity of {example} or more, with no further decimal places.", "Informe uma quantidade de {example} ou mais, sem outras casas decimais."],
  reorderMaximumTooLow: ["The maximum must be at least the minimum.", "O máximo não pode ser menor que o mínimo."],
});

"""##
        ),
        EmbeddedFile(
name: "office-reorder.js",
text: ##"""
// The screen "Reordering": what is low, the drafts that would refill it, and each level's minimum and maximum.
import "./office-reorder-words.js";
import { h } from "./dom.js";
import { formatQuantity } from "./measure.js";
import { locationName, may, read, url } from "./office-data.js";
import { filter, locationFilter, productPicker, toolbar } from "./office-forms.js";
import { badge, button, card, emptyState, link, locationCell, notice, productCell, tabs } from "./office-parts.js";
import { accept, canDraft, draft, editBounds, isChanged } from "./office-reorder-actions.js";
import { currentLanguage, t } from "./text.js";

/** @typedef {import("./office-view.js").View} View */

/** @param {unknown} text */
const note = (text) => h("span", { class: "muted small" }, text);

/** @param {any} row */
const basis = (row) => t("reorderBasis", {
  sold: formatQuantity(row.sold, row), days: t("reorderDays", { count: row.daysInStock }), lead: t("reorderDays", { count: row.leadDays }) });

/**
 * Says why a level needs its refills, as the row's `reason` does in English.
 * @param {any} row
 * @param {Map<string, string>} suppliers The names by id.
 */
function reason(row, suppliers) {
  /** @param {number} quantity */
  const text = (quantity) => formatQuantity(quantity, row);
  const steps = row.transfers.map((/** @type {any} */ { from, quantity }) => t("reorderTransfer", { quantity: text(quantity), from: locationName(from) }));
  if (row.purchase) steps.push(t(row.supplier ? "reorderBuy" : "reorderBuyLater", { quantity: text(row.purchase), from: suppliers.get(row.supplier) ?? row.supplier }));
  const planned = row.incoming + row.drafted;
  const stockKey = planned === 0 ? "reorderStock" : planned > 0 ? "reorderStockComing" : "reorderStockLeaving";
  return t(row.stored ? "reorderWhy" : "reorderWhySuggested", {
    stock: t(stockKey, { sellable: text(row.sellable), planned: text(Math.abs(planned)) }),
    minimum: text((row.stored ?? row.suggested).minimum), basis: basis(row), steps: new Intl.ListFormat(currentLanguage()).format(steps),
  });
}

/**
 * @param {any} row
 * @param {{ minimum: number, maximum: number } | null} bounds
 */
const range = (row, bounds) => (bounds ? `${formatQuantity(bounds.minimum, row)}\u00a0/\u00a0${formatQuantity(bounds.maximum, row)}` : "–");

/**
 * @param {View} view
 * @param {Map<string, string>} suppliers
 * @param {(drafts: string[][]) => void} onDrafted
 * @returns {import("./office-parts.js").Column[]}
 */
function columns(view, suppliers, onDrafted) {
  const isRefills = !view.query.filter;
  return [
    { label: t("officeProduct"), cell: (row) => productCell(row) },
    { label: t("officeLocation"), cell: (row) => locationCell(row.location) },
    !isRefills && { label: t("reorderSellable"), kind: "number", cell: (row) => h("span", { class: "sellable" },
      row.stored && row.sellable <= row.stored.minimum && badge("warn", t("reorderLow")), formatQuantity(row.sellable, row)) },
    { label: t("reorderBounds"), kind: "number", cell: (row) => range(row, isRefills ? row.stored ?? row.suggested : row.stored) },
    { label: t(isRefills ? "reorderSuggestion" : "reorderSuggested"), cell: (row) => (isRefills ? reason(row, suppliers)
      : h("div", { class: "named" }, row.suggested && h("strong", {}, range(row, row.suggested)), note(row.suggested ? basis(row) : t("reorderTooFewSales")))) },
    may("stock") && { label: t("officeActions"), kind: "actions", cell: (row) => h("div", { class: "actions" },
      isRefills && canDraft(row) && button(t("reorderDraft"), (event) => draft(view, [row], event, onDrafted)),
      !isRefills && isChanged(row) && button(t("reorderAccept"), (event) => accept(view, [row], event)),
      button(t("reorderEdit"), () => editBounds(view, row), { kind: "quiet" })) },
  ];
}

/**
 * Returns the buttons that act on all rows of the page.
 * @param {View} view
 * @param {any} page
 * @param {(drafts: string[][]) => void} onDrafted
 */
function pageActions(view, { suggestions, waitingFor }, onDrafted) {
  const rows = may("stock") ? suggestions.filter(view.query.filter ? isChanged : canDraft) : [];
  return [
    waitingFor.length > 0 && notice("warn", t("reorderWaiting", { count: waitingFor.length })),
    rows.length > 1 && h("div", { class: "actions" }, view.query.filter
      ? button(t("reorderAcceptAll"), (event) => accept(view, rows, event), { kind: "primary" })
      : button(t("reorderDraftAll"), (event) => draft(view, rows, event, onDrafted), { kind: "primary" }), note(t("reorderOnThisPage", { count: rows.length }))),
  ];
}

/**
 * Waits until the node has added up all sales, which suggestions need.
 * @param {View} view
 */
async function waitForReports(view) {
  const status = h("p", { class: "muted loading" });
  while (!view.isClosed) {
    const { progress } = await read("/v1/reports/today");
    if (progress === 100) break;
    status.textContent = t("reorderPreparing", { progress });
    view.add(status);
    await new Promise((resume) => setTimeout(resume, 500));
  }
  status.remove();
}

/** @param {View} view */
export async function show(view) {
  const shown = view.query.filter;
  view.title(t("officeScreen_reorder"), { lead: t(shown ? "reorderBoundsIntro" : "reorderIntro") });
  await waitForReports(view);
  const { suppliers } = await read("/v1/suppliers", { page_size: 500 });
  const names = new Map(suppliers.map((/** @type {any} */ { supplier, name }) => [supplier, name]));
  const created = h("div", { role: "status" });
  /** @param {string[][]} drafts Each has a path and a label. */
  const onDrafted = (drafts) => created.replaceChildren(notice("good", t("reorderDrafted", { count: drafts.length }), ...drafts.map(([path, label]) => link(path, label, "button"))));
  const parts = view.live(async () => view.query, (query) => [
    tabs(t("officeScreen_reorder"), ["", "changed", "all"].map((name) => ({
      href: url("/office/reorder", { ...query, filter: name }), label: t(`reorderTab_${name}`), isCurrent: name === (shown ?? "") }))),
    query.sku && notice("info", t("reorderOnlyProduct", { sku: query.sku }), button(t("reorderAllProducts"), () => view.setQuery({ sku: "" }))),
  ], { isLive: false });
  const levels = ["", "50", "80", "90", "98", "99"].sort((one, other) => Number(one || 95) - Number(other || 95));
  const covers = ["7", "", "28", "56"];
  view.add(parts, created, card(null,
    toolbar(locationFilter(view),
      filter(view, "service_level", t("reorderServiceLevel"), levels.map((level) => [level, `${level || 95}%`])),
      filter(view, "cover_days", t("reorderCover"), covers.map((days) => [days, t("reorderDays", { count: Number(days || 14) })])),
      productPicker(({ sku }) => view.setQuery({ sku }))),
    view.list({
      path: "/v1/reorder-suggestions", member: "suggestions", label: t("officeScreen_reorder"), key: (row) => `${row.location} ${row.sku}`,
      parameters: () => Object.fromEntries(["filter", "location", "sku", "service_level", "cover_days"].map((name) => [name, view.query[name]])),
      // A buyer's click must order what the row showed, so sales don't redraw the list.
      isLive: false,
      columns: () => columns(view, names, onDrafted),
      above: (page) => pageActions(view, page, onDrafted),
      empty: () => emptyState(t(`reorderNone_${shown ?? ""}`), t(`reorderNoneHint_${shown ?? ""}`)),
    })));
}

"""##
        ),
        EmbeddedFile(
name: "office-reports-kinds.js",
text: ##"""
// The five reports: for each, its route, its chart and its table.
import { h } from "./dom.js";
import { chart, shareBar } from "./office-chart.js";
import { isMine, may, url } from "./office-data.js";
import { field, filter, select, toolbar } from "./office-forms.js";
import { badge, figures, link, locationCell, productCell, table, when } from "./office-parts.js";
import { dateFormat, money, number, t } from "./text.js";

/**
 * @typedef {import("./office-view.js").View} View
 * @typedef {import("./office-parts.js").Column} Column
 * @typedef {{ title: string, summary: unknown, table: unknown }} Content
 * @typedef {object} Report
 * @property {string} name
 * @property {string} path
 * @property {boolean} hasPeriod
 * @property {(query: Record<string, string>) => Record<string, string | undefined>} [parameters]
 * @property {(view: View) => unknown} [filter]
 * @property {(answer: any, view: View) => Content | null} draw Returns null if there is nothing to report.
 */

const RANKED = 10;
const SECONDS_PER_DAY = 86_400;

/**
 * Formats a store's calendar day or month, which must not move with the browser's time zone.
 * @param {string} text `2027-01-04` or `2027-01`.
 * @param {Intl.DateTimeFormatOptions} options
 */
const calendar = (text, options) => dateFormat({ ...options, timeZone: "UTC" }).format(new Date(text));

/** @param {string} day */
export const dayLabel = (day) => calendar(day, { weekday: "short", day: "numeric", month: "short" });

/** @param {{ from: string, to: string }} period */
export const periodLabel = ({ from, to }) => dateFormat({ dateStyle: "medium", timeZone: "UTC" }).formatRange(new Date(from), new Date(to));

/** @param {any} row */
const levelKey = (row) => `${row.sku}@${row.location ?? ""}`;

/** @param {any} row */
const levelLabel = (row) => `${row.title || row.sku} · ${row.name || row.location}`;

/**
 * Returns a chart of the largest values, as horizontal bars with their names.
 * @param {string} label
 * @param {{ label: string, value: number }[]} points
 * @param {(value: number) => string} format
 */
function ranking(label, points, format = number) {
  const top = [...points].sort((one, other) => other.value - one.value).slice(0, RANKED);
  return h("ol", { class: "ranking", "aria-label": label }, top.map((point) => h("li", {},
    h("span", {}, point.label), shareBar(point.value, top[0].value), h("span", { class: "number" }, format(point.value)))));
}

/**
 * Returns one amount of a row in each of its currencies, which are never added up.
 * @param {any} row
 * @param {"net" | "discounts" | "refunds"} name
 */
const amounts = (row, name) => (row.money.length
  ? row.money.map((/** @type {any} */ one) => h("div", {}, money({ amount: one[name], currency: one.currency }))) : "–");

/** @returns {Column} */
const productColumn = () => ({ label: t("officeProduct"), cell: (row) => productCell(row) });

/** @returns {Column} */
const locationColumn = () => ({ label: t("officeLocation"), cell: (row) => (row.location ? locationCell(row.location) : t("reportsAnyStore")) });

/**
 * Returns a column with a link to a new transfer that brings the row's product to its location.
 * @param {(row: any) => boolean} isWanted
 * @returns {Column | false}
 */
const restockColumn = (isWanted) => may("stock") && {
  label: t("officeActions"), kind: "actions",
  cell: (row) => isWanted(row) && isMine(row.location)
    && link(url("/office/transfers", { new: 1, sku: row.sku, to: row.location }), t("reportsRestock"), "button"),
};

/**
 * Returns the name of a row of sales.
 * @param {any} row
 */
function salesLabel({ day, month, name, location, title, sku }) {
  if (month) return calendar(month, { month: "long", year: "numeric" });
  return day ? dayLabel(day) : name || location || title || sku;
}

/**
 * @param {any} answer
 * @param {View} view
 * @param {string} preferred The currency to chart, or "units". It applies if the period has sales in it.
 * @returns {Content | null}
 */
function sales(answer, view, preferred) {
  const { by, total, rows } = answer;
  if (!total.sales && !total.units && !total.returnedUnits) return null;
  /** @type {string[]} */
  const currencies = total.money.map((/** @type {any} */ one) => one.currency);
  const measures = [...currencies.map((currency) => [currency, t("reportsNetIn", { currency })]), ["units", t("reportsNetUnits")]];
  const [measure, label] = measures.find(([value]) => value === preferred) ?? measures[0];
  /** @param {number} amount */
  const format = (amount) => (measure === "units" ? number(amount) : money({ amount, currency: measure }));
  const points = rows.map((/** @type {any} */ row) => ({
    label: salesLabel(row), isIncomplete: row.incomplete,
    value: measure === "units" ? row.units - row.returnedUnits : row.money.find((/** @type {any} */ one) => one.currency === measure)?.net ?? 0,
  }));
  const isOverTime = by === "day" || by === "month";
  const control = select("measure", measures, { value: measure, onchange: () => view.setQuery({ measure: control.value }) });
  /** @param {any} row */
  const name = (row) => (row.sku ? productCell(row) : [salesLabel(row), " ", row.incomplete && badge("warn", t("officeIncomplete"))]);
  return {
    title: periodLabel(answer),
    summary: [
      figures([[t("reportsNet"), amounts(total, "net")], [t("reportsSales"), total.sales], [t("reportsUnits"), total.units],
        [t("reportsReturned"), total.returnedUnits]]),
      total.unpricedUnits > 0 && h("p", { class: "muted small" }, t("reportsUnpriced", { count: total.unpricedUnits })),
      measures.length > 1 && toolbar(field(t(by === "product" ? "reportsRankBy" : "reportsMeasure"), control)),
      isOverTime ? chart({ label, points, format }) : ranking(label, points, format),
    ],
    table: table({
      label: t("reportsName_sales"), rows: isOverTime ? [...rows].reverse() : rows, key: (row) => row.day ?? row.month ?? row.location ?? row.sku,
      columns: [
        { label: t(`reportsBy_${by}`), cell: name },
        { label: t("reportsNet"), kind: "number", cell: (row) => amounts(row, "net") },
        { label: t("reportsSales"), kind: "number", cell: (row) => row.sales },
        { label: t("reportsUnits"), kind: "number", cell: (row) => row.units },
        total.returnedUnits > 0 && { label: t("reportsReturned"), kind: "number", cell: (row) => row.returnedUnits },
        ...(/** @type {const} */ (["discounts", "refunds"])).map((kind) => total.money.some((/** @type {any} */ one) => one[kind] !== 0)
          && /** @type {Column} */ ({ label: t(`reportsMoney_${kind}`), kind: "number", cell: (row) => amounts(row, kind) })),
      ],
    }),
  };
}

/** @type {Report["draw"]} */
function idleStock({ rows, rowCount, units, days }) {
  if (!rows.length) return null;
  return {
    title: t("reportsIdleTitle", { count: days }),
    summary: [
      figures([[t("reportsOnHand"), units], [t("reportsLevels"), rowCount]]),
      ranking(t("reportsOnHand"), rows.map((/** @type {any} */ row) => ({ label: levelLabel(row), value: row.onHand }))),
    ],
    table: table({
      label: t("reportsName_idle-stock"), rows, key: levelKey,
      columns: [
        productColumn(), locationColumn(),
        { label: t("reportsLastSale"), cell: (row) => (row.lastSale ? when(row.lastSale) : t("reportsNever")) },
        { label: t("reportsIdleDays"), kind: "number", cell: (row) => row.idleDays },
        { label: t("reportsOnHand"), kind: "number", cell: (row) => row.onHand },
        { label: t("reportsValue"), kind: "number", cell: (row) => money(row.value) || "–" },
      ],
    }),
  };
}

/** @type {Report["draw"]} */
function stockouts(answer) {
  const { rows, rowCount } = answer;
  if (!rows.length) return null;
  /** @param {number} seconds */
  const inDays = (seconds) => `${seconds < SECONDS_PER_DAY / 10 ? "< " : ""}${
    number(Math.max(0.1, seconds / SECONDS_PER_DAY), { minimumFractionDigits: 1, maximumFractionDigits: 1 })}`;
  return {
    title: periodLabel(answer),
    summary: [
      figures([[t("reportsLevels"), rowCount], [t("reportsLongestOut"), inDays(rows[0].secondsOut)]]),
      ranking(t("reportsDaysOut"), rows.map((/** @type {any} */ row) => ({ label: levelLabel(row), value: row.secondsOut })), inDays),
    ],
    table: table({
      label: t("reportsName_stockouts"), rows, key: levelKey,
      columns: [
        productColumn(), locationColumn(),
        { label: t("officeStatus"), cell: (row) => (row.stillOut ? badge("bad", t("reportsStillOut")) : badge("good", t("reportsBackInStock"))) },
        { label: t("reportsDaysOut"), kind: "number", cell: (row) => inDays(row.secondsOut) },
        { label: t("reportsTimesOut"), kind: "number", cell: (row) => row.times },
        restockColumn((row) => row.stillOut),
      ],
    }),
  };
}

/** @type {Report["draw"]} */
function refusedDemand(answer) {
  const { rows, total, days } = answer;
  if (!rows.length) return null;
  return {
    title: periodLabel(answer),
    summary: [
      figures([[t("reportsMissing"), total.missingUnits], [t("reportsRequests"), total.requests]]),
      chart({ label: t("reportsMissing"), points: days.map((/** @type {any} */ row) => ({ label: dayLabel(row.day), value: row.missingUnits })) }),
    ],
    table: table({
      label: t("reportsName_refused-demand"), rows, key: levelKey,
      columns: [
        productColumn(), locationColumn(),
        { label: t("reportsMissing"), kind: "number", cell: (row) => row.missingUnits },
        { label: t("reportsRequests"), kind: "number", cell: (row) => row.requests },
        restockColumn((row) => row.location !== null),
      ],
    }),
  };
}

/**
 * Products are ranked by the server, so their measure is a parameter, and is units unless the user has chosen a currency.
 * @param {Record<string, string>} query
 */
const byProduct = ({ measure }) => ({ by: "product", rank: measure === "units" ? undefined : measure });

/** @type {Report[]} */
export const REPORTS = [
  {
    name: "sales", path: "/v1/reports/sales", hasPeriod: true,
    parameters: (query) => (query.by === "product" ? byProduct(query) : { by: query.by }),
    filter: (view) => filter(view, "by", t("reportsBy"), ["", "month", "store", "product"].map((by) => [by, t(`reportsBy_${by || "day"}`)])),
    draw: (answer, view) => sales(answer, view, view.query.measure ?? (answer.by === "product" ? "units" : "")),
  },
  {
    name: "best-sellers", path: "/v1/reports/sales", hasPeriod: true, parameters: byProduct,
    draw: (answer, view) => sales(answer, view, view.query.measure ?? "units"),
  },
  { name: "idle-stock", path: "/v1/reports/idle-stock", hasPeriod: false, draw: idleStock },
  { name: "stockouts", path: "/v1/reports/stockouts", hasPeriod: true, draw: stockouts },
  { name: "refused-demand", path: "/v1/reports/refused-demand", hasPeriod: true, draw: refusedDemand },
];

"""##
        ),
        EmbeddedFile(
name: "office-reports-words.js",
text: ##"""
// The words of the screen "Reports".
import { addWords } from "./office-words.js";

addWords({
  reportsName_sales: ["Sales", "Vendas"],
  "reportsName_best-sellers": ["Best sellers", "Mais vendidos"],
  "reportsName_idle-stock": ["Not selling", "Estoque parado"],
  reportsName_stockouts: ["Out of stock", "Rupturas"],
  "reportsName_refused-demand": ["Missed demand", "Demanda não atendida"],
  reportsLead_sales: [
    "Sales after discounts and refunds. Each sale counts on its store’s own calendar day.",
    "Vendas após descontos e reembolsos. Cada venda conta no dia do fuso horário da loja."],
  "reportsLead_best-sellers": ["The products that sold most, after returns.", "Os produtos que mais venderam, descontadas as devoluções."],
  "reportsLead_idle-stock": [
    "Stock that hasn’t sold. Move it to another store, or lower its price.",
    "Estoque que não vende. Transfira-o para outra loja ou baixe o preço."],
  reportsLead_stockouts: ["How long each product had nothing left to sell.", "Por quanto tempo cada produto ficou sem estoque para vender."],
  "reportsLead_refused-demand": [
    "Sales and reservations that were refused for lack of stock.", "Vendas e reservas recusadas por falta de estoque."],
  reportsEmpty_sales: ["No sales in this period", "Nenhuma venda neste período"],
  "reportsEmpty_best-sellers": ["No sales in this period", "Nenhuma venda neste período"],
  "reportsEmpty_idle-stock": ["No stock has been idle for that long", "Nenhum estoque está parado há tanto tempo"],
  reportsEmpty_stockouts: ["Nothing ran out in this period", "Nada esgotou neste período"],
  "reportsEmpty_refused-demand": ["Nothing was refused for lack of stock", "Nada foi recusado por falta de estoque"],
  reportsEmptyHint: ["Change the filters above to look further.", "Altere os filtros acima para ampliar a busca."],
  reportsChoose: ["Choose one of the reports above.", "Escolha um dos relatórios acima."],
  reportsPeriod: ["Period", "Período"],
  reportsToday: ["Today", "Hoje"],
  reportsLastDays: ["Last {count} days", "Últimos {count} dias"],
  reportsDays: ["{count} days", "{count} dias"],
  reportsDates: ["Choose dates", "Escolher datas"],
  reportsDate_from: ["From", "De"],
  reportsDate_to: ["To", "Até"],
  reportsDatesReversed: ["The first day is after the last. Correct one of the dates.", "O primeiro dia é posterior ao último. Corrija uma das datas."],
  reportsIdleFor: ["No sale for", "Sem vender há"],
  reportsBy: ["Group by", "Agrupar por"],
  reportsBy_day: ["Day", "Dia"],
  reportsBy_month: ["Month", "Mês"],
  reportsBy_store: ["Store", "Loja"],
  reportsBy_product: ["Product", "Produto"],
  reportsMeasure: ["Chart", "Gráfico"],
  reportsRankBy: ["Rank by", "Classificar por"],
  reportsNetIn: ["Net sales in {currency}", "Vendas líquidas em {currency}"],
  reportsNetUnits: ["Units less returns", "Unidades líquidas"],
  reportsOneProduct: ["This report shows only the product {sku}.", "Este relatório mostra apenas o produto {sku}."],
  reportsAllProducts: ["Show all products", "Mostrar todos os produtos"],
  reportsPreparing: [
    "The report is being prepared: {progress}% of the history is read. These figures are partial.",
    "O relatório está sendo preparado: {progress}% do histórico foi lido. Estes números são parciais."],
  reportsWaiting: [
    "These figures are incomplete, because some stores haven’t reported all their sales: {stores}.",
    "Estes números estão incompletos, porque algumas lojas ainda não enviaram todas as vendas: {stores}."],
  reportsKnownThrough: ["{name} (known until {time})", "{name} (dados até {time})"],
  reportsMoreStores: ["and {count} more", "e mais {count}"],
  reportsSeeStores: ["See the stores", "Ver as lojas"],
  reportsHistoryStart: ["History before {time} has been deleted, and isn’t included.", "O histórico anterior a {time} foi apagado e não está incluído."],
  reportsFirstRows: [
    "These are the first {shown} of {count} rows. The export has them all.", "Estas são as primeiras {shown} de {count} linhas. A exportação traz todas."],
  reportsDetails: ["Details", "Detalhes"],
  reportsNet: ["Net sales", "Vendas líquidas"],
  reportsSales: ["Receipts", "Vendas"],
  reportsUnits: ["Units sold", "Unidades"],
  reportsReturned: ["Units returned", "Devolvidas"],
  reportsMoney_discounts: ["Discounts", "Descontos"],
  reportsMoney_refunds: ["Refunds", "Reembolsos"],
  reportsUnpriced: [
    { one: "{count} unit was sold without a recorded price, and isn’t in the amounts.",
      other: "{count} units were sold without a recorded price, and aren’t in the amounts." },
    { one: "{count} unidade foi vendida sem preço registrado e não entra nos valores.",
      other: "{count} unidades foram vendidas sem preço registrado e não entram nos valores." }],
  reportsIdleTitle: ["No sale for {count} days or more", "Sem vendas há {count} dias ou mais"],
  reportsOnHand: ["Units on hand", "Unidades em estoque"],
  reportsLevels: ["Products by location", "Produtos por local"],
  reportsLastSale: ["Last sale", "Última venda"],
  reportsNever: ["None", "Nenhuma"],
  reportsIdleDays: ["Days without a sale", "Dias sem vender"],
  reportsValue: ["Value at today’s price", "Valor ao preço atual"],
  reportsDaysOut: ["Days out of stock", "Dias sem estoque"],
  reportsLongestOut: ["Most days out of stock", "Máximo de dias sem estoque"],
  reportsTimesOut: ["Times sold out", "Vezes que esgotou"],
  reportsStillOut: ["Sold out", "Esgotado"],
  reportsBackInStock: ["Back in stock", "Reposto"],
  reportsRestock: ["Restock", "Repor"],
  reportsMissing: ["Units missing", "Unidades em falta"],
  reportsRequests: ["Refused requests", "Solicitações recusadas"],
  reportsAnyStore: ["Online, any store", "On-line, qualquer loja"],
});

"""##
        ),
        EmbeddedFile(
name: "office-reports.js",
text: ##"""
// The back office's screen "Reports": the choice of a report, its filters, and the notices that all reports share.
import "./office-reports-words.js";
import { h } from "./dom.js";
import { read, url } from "./office-data.js";
import { field, filter, input, locationFilter, productPicker, toolbar } from "./office-forms.js";
import { button, card, emptyState, exportLink, link, notice, tabs, when } from "./office-parts.js";
import { REPORTS } from "./office-reports-kinds.js";
import { t } from "./text.js";

/** @typedef {import("./office-view.js").View} View */

const DEFAULT_DAYS = "30";
const ROWS_MAX = 100;
const STORES_NAMED = 5;
const POLL_INTERVAL = 1000;

/** @param {number} daysAgo */
function localDay(daysAgo) {
  const date = new Date();
  return new Date(Date.UTC(date.getFullYear(), date.getMonth(), date.getDate() - daysAgo)).toISOString().slice(0, 10);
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
    dates[0].value ||= localDay(Number(DEFAULT_DAYS) - 1);
    dates[1].value ||= localDay(0);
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
export const period = ({ days, from, to }) => (days === "dates"
  ? { from: from ?? localDay(Number(DEFAULT_DAYS) - 1), to: to ?? localDay(0) } : { days: days ?? DEFAULT_DAYS });

/** @param {View} view */
const idleFilter = (view) => filter(view, "idle", t("reportsIdleFor"),
  ["7", "14", "", "90", "180"].map((days) => [days, t("reportsDays", { count: Number(days || DEFAULT_DAYS) })]));

/**
 * Returns the notices that say why a report's figures may be partial.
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
    const answer = await read(address, { page_size: ROWS_MAX }).catch((failure) => {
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
    const content = report.draw(answer, view);
    return [
      Boolean(sku) && notice("plain", t("reportsOneProduct", { sku }), button(t("reportsAllProducts"), () => view.setQuery({ sku: "" }))),
      caveats(answer),
      content && card({ title: content.title, actions: isReady && exportLink(address) }, content.summary),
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

"""##
        ),
        EmbeddedFile(
name: "office-stock-actions.js",
text: ##"""
// The dialogs that change stock: a delivery of many products, and the corrections of one level.
import { segment } from "./api.js";
import { h } from "./dom.js";
import { locationName, read } from "./office-data.js";
import { checkbox, dialog, field, input, Invalid, locationOptions, productPicker, quantityInput, select } from "./office-forms.js";
import { button, figures } from "./office-parts.js";
import { write } from "./office-write.js";
import { t } from "./text.js";

/**
 * @typedef {object} Action
 * @property {unknown[]} body
 * @property {(values: Record<string, string>) => Promise<unknown>} send
 */

const DAMAGE_REASONS = ["broken", "spoiled", "faulty"];
/** How often a change of the policy is sent, if sales keep changing the level's version. */
const POLICY_ATTEMPTS = 5;

/** @param {string[]} reasons */
const reasonField = (reasons) => field(t("officeReason"),
  select("reason", [["", t("stockChooseReason")], ...reasons.map((reason) => [reason, t(`stockReason_${reason}`)])], { required: true }));

const documentField = () => field(t("stockDocument"), input("document", { pattern: "[!-~]*", maxlength: 64, title: t("stockDocumentHint") }), t("stockDocumentHint"));

/** Returns a write that asks for confirmation if the ledger finds its quantity unusual, and the check box for that. */
function confirmable() {
  const node = checkbox(t("stockReally"), {});
  node.hidden = true;
  /**
   * @param {string} path
   * @param {object} body
   */
  const send = (path, body) => write(path, { ...body, really: node.firstChild.checked }).catch((failure) => {
    if (failure.reason !== "QUANTITY_UNUSUAL") throw failure;
    node.hidden = false;
    throw new Invalid(t("stockUnusual"), node.firstChild);
  });
  return { node, send };
}

/**
 * Opens the dialog for a delivery.
 * @param {string} [location]
 * @param {any} [firstItem]
 */
export function receiveGoods(location, firstItem) {
  /** @type {Map<string, HTMLInputElement>} */
  const quantities = new Map();
  const rows = h("div", { class: "pairs" });
  const unusual = confirmable();
  /** @param {any} item */
  const add = ({ sku, title }) => {
    if (quantities.has(sku)) return quantities.get(sku).stepUp();
    quantities.set(sku, quantityInput("", { value: 1, "aria-label": `${t("officeQuantity")}: ${title || sku}` }));
    const row = h("div", { class: "pair delivery" }, h("div", { class: "named" }, title || sku, h("span", { class: "muted small" }, sku)), quantities.get(sku),
      button("✕", () => {
        quantities.delete(sku);
        row.remove();
        picker.querySelector("input").focus();
      }, { kind: "quiet", "aria-label": `${t("officeRemove")} ${title || sku}` }));
    rows.append(row);
  };
  const picker = productPicker(add);
  if (firstItem) add(firstItem);
  const places = locationOptions();
  dialog({
    title: t("stockReceiveGoods"), submit: t("stockAction_receive"),
    body: [field(t("officeLocation"), select("location", places.length > 1 ? [["", t("stockChooseLocation")], ...places] : places, { value: location, required: true })),
      picker, rows, documentField(), unusual.node],
    action: async (values) => {
      const lines = [...quantities].map(([sku, control]) => ({ sku, quantity: control.valueAsNumber }));
      if (!lines.length) throw new Invalid(t("stockNeedsProduct"), picker.querySelector("input"));
      await unusual.send("/v1/receipts", { location: values.location, lines, document: values.document || undefined });
      return t("stockReceived", { count: lines.reduce((sum, { quantity }) => sum + quantity, 0), location: locationName(values.location) });
    },
  });
}

/**
 * Returns the action that sets safety stock. Every sale changes a level's version, so a mismatch is an error only if
 * the policy itself has changed.
 * @param {any} level
 * @returns {Action}
 */
function policyAction(level) {
  const { sku, location } = level;
  let known = level;
  return {
    body: [h("div", { class: "row" },
      field(t("stockBucket_safetyStock"), quantityInput("safetyStock", { min: 0, value: level.safetyStock }), t("stockAbout_safetyStock")),
      field(t("stockBackorders"), quantityInput("backorderLimit", { min: 0, value: level.backorderLimit }), t("stockBackordersHint")))],
    async send(values) {
      for (let attempt = 1; ; attempt += 1) {
        try {
          return await write("/v1/stock-policies", {
            location, sku, safetyStock: Number(values.safetyStock), backorderLimit: Number(values.backorderLimit), expectedVersion: known.version });
        } catch (failure) {
          if (failure.reason !== "VERSION_MISMATCH" || attempt === POLICY_ATTEMPTS) throw failure;
          const before = known;
          known = await read(`/v1/stock/${segment(location)}/${segment(sku)}`, { consistency: "linearizable" });
          if (known.safetyStock !== before.safetyStock || known.backorderLimit !== before.backorderLimit) throw new Invalid(t("stockPolicyChanged", known));
        }
      }
    },
  };
}

/**
 * Returns what can be done to a level; each entry builds its fields when it is chosen.
 * @param {any} level
 * @returns {Record<string, () => Action>}
 */
function levelActions(level) {
  const { sku, location } = level;
  /**
   * @param {Record<string, string>} values
   * @param {number} [sign]
   */
  const body = ({ quantity, reason, document }, sign = 1) => ({ location, lines: [{ sku, quantity: sign * Number(quantity) }], reason, document: document || undefined });
  /** @param {number} [max] */
  const quantityField = (max) => field(t("officeQuantity"), quantityInput("quantity", max ? { max } : {}));
  /**
   * @param {string} path
   * @param {number} sign
   * @param {string[]} [reasons]
   * @returns {() => Action}
   */
  const booking = (path, sign, reasons) => () => {
    const unusual = confirmable();
    return { body: [quantityField(), reasons && reasonField(reasons), documentField(), unusual.node], send: (values) => unusual.send(path, body(values, sign)) };
  };
  return {
    receive: booking("/v1/receipts", 1),
    add: booking("/v1/adjustments", 1, ["found", "correction"]),
    remove: booking("/v1/adjustments", -1, ["lost", "stolen", "own-use", "correction"]),
    damage: () => ({ body: [quantityField(), reasonField(DAMAGE_REASONS)], send: (values) => write("/v1/damage", body(values)) }),
    // The ledger writes off only damaged units, so others are marked as damaged in the same batch.
    writeOff: () => ({
      body: [quantityField(), reasonField(DAMAGE_REASONS)],
      send: (values) => write("/v1/batches", { writes: ["/v1/damage", "/v1/write-offs"].map((path) => ({ path, body: body(values) })) }),
    }),
    ...(level.unavailable > 0 && {
      writeOffDamaged: () => ({ body: [quantityField(level.unavailable), reasonField(DAMAGE_REASONS)], send: (values) => write("/v1/write-offs", body(values)) }),
      repair: () => ({ body: [quantityField(level.unavailable)], send: (values) => write("/v1/damage", body({ ...values, reason: "repaired" }, -1)) }),
    }),
    policy: () => policyAction(level),
  };
}

/**
 * Opens the dialog that changes one product's stock at one location.
 * @param {any} level A row of `/v1/levels`.
 */
export function updateLevel(level) {
  const actions = levelActions(level);
  const fields = h("div", { class: "stack" });
  /** @type {Action} */
  let chosen;
  const choose = () => {
    chosen = actions[kind.value]();
    fields.replaceChildren(...h("div", {}, h("p", { class: "muted small" }, t(`stockActionHint_${kind.value}`)), chosen.body).childNodes);
  };
  const kind = select("", Object.keys(actions).map((name) => [name, t(`stockAction_${name}`)]), { onchange: choose });
  choose();
  dialog({
    title: `${level.title || level.sku}\u00a0· ${locationName(level.location)}`, submit: t("officeSave"),
    body: [figures(["sellable", "onHand", "unavailable"].map((bucket) => [t(`stockBucket_${bucket}`), level[bucket]])), field(t("stockWhat"), kind), fields],
    action: async (values) => {
      await chosen.send(values);
      return t("stockUpdated");
    },
  });
}

"""##
        ),
        EmbeddedFile(
name: "office-stock-tables.js",
text: ##"""
// The tables of stock levels and of movements, and the explanation of their columns.
import { segment } from "./api.js";
import { h } from "./dom.js";
import { locationName, may } from "./office-data.js";
import { badge, button, emptyState, facts, freshness, link, locationCell, productCell, when } from "./office-parts.js";
import { updateLevel } from "./office-stock-actions.js";
import { hasText, named, number, t } from "./text.js";

const BUCKETS = ["onHand", "reserved", "unavailable", "incoming", "allotted", "safetyStock"];

/** Returns the explanation of every bucket, which opens on request. */
export const legend = () => h("details", {}, h("summary", {}, t("stockLegend")),
  facts(["sellable", ...BUCKETS, "freshness"].map((bucket) => [t(`stockBucket_${bucket}`), t(`stockAbout_${bucket}`)])));

/** @param {any} level */
const sellableCell = ({ sellable, status, archived }) => h("span", { class: "sellable" },
  archived ? badge("plain", t("stockArchived")) : status !== "IN_STOCK" && badge(status === "LOW_STOCK" ? "warn" : "bad", t(status === "LOW_STOCK" ? "stockLow" : "stockSoldOut")),
  h("strong", {}, number(sellable)));

/**
 * @param {{ hasProduct: boolean, hasLocation: boolean, isPast: boolean }} layout
 * @returns {import("./office-parts.js").Column[]}
 */
export function levelColumns({ hasProduct, hasLocation, isPast }) {
  // A table of the whole chain needs the width for two names, so it has fewer buckets and marks only offline stores.
  const isChain = hasProduct && hasLocation;
  return [
    hasProduct && { label: t("officeProduct"), cell: (level) => productCell(level) },
    hasLocation && { label: t("officeLocation"), cell: (level) => h("div", { class: "named" }, locationCell(level.location),
      !isPast && (!isChain || level.connected === false) && freshness(level)) },
    { label: t("stockBucket_sellable"), kind: "number", cell: sellableCell },
    ...BUCKETS.slice(0, isChain ? 4 : BUCKETS.length).map((bucket) => /** @type {import("./office-parts.js").Column} */ ({
      label: t(`stockBucket_${bucket}`), kind: "number", cell: (level) => level[bucket] || h("span", { class: bucket === "onHand" ? "muted" : "muted zero" }, "0") })),
    !isPast && may("stock") && { label: t("officeActions"), kind: "actions", cell: (level) => button(t("stockUpdate"), () => updateLevel(level), { kind: "update" }) },
  ];
}

/** @param {number} change */
const signed = (change) => number(change, { signDisplay: "exceptZero" });

/** @param {any} movement */
function causeCell({ kind, reason, document, transfer }) {
  const label = named(`stockKind_${kind}`, "stockKindOther");
  // Other programs' reasons are shown as they are, and the ledger's own codes not at all.
  const why = hasText(`stockReason_${reason}`) ? t(`stockReason_${reason}`) : !/^[A-Z_]+$/.test(reason) && reason;
  const note = [why, document].filter(Boolean).join(" · ");
  return h("div", { class: "named" }, transfer ? link(`/office/transfers/${segment(transfer)}`, label) : label, note ? h("span", { class: "muted small" }, note) : null);
}

/** @param {any} movement */
function changeCell(movement) {
  const others = BUCKETS.filter((bucket) => bucket !== "onHand" && movement[bucket]);
  return [movement.onHand !== 0 && h("strong", {}, signed(movement.onHand)),
    others.map((bucket) => h("div", { class: "muted small" }, `${t(`stockBucket_${bucket}`)} ${signed(movement[bucket])}`))];
}

/**
 * Returns the live list of movements, newest first.
 * @param {import("./office-view.js").View} view
 * @param {string} [sku]
 */
export const movementList = (view, sku) => view.list({
  path: "/v1/stock-movements", member: "movements", label: t("stockMovements"), pageSize: sku ? 15 : 50,
  key: (movement) => `${movement.position} ${movement.sku}@${movement.location}`,
  parameters: () => ({ sku, location: view.query.location, until: view.query.as_of, bucket: view.query.moves ? "" : "on_hand" }),
  columns: [
    { label: t("stockCause"), cell: causeCell },
    !sku && { label: t("officeProduct"), cell: (movement) => productCell(movement) },
    { label: t("officeWhen"), cell: ({ time, actor }) => h("div", { class: "named" }, h("time", {}, when(time)), actor ? h("span", { class: "muted small" }, actor) : null) },
    { label: t("officeLocation"), cell: (movement) => locationName(movement.location) },
    { label: t("stockChange"), kind: "number", cell: changeCell },
    { label: t("stockOnHandAfter"), kind: "number", cell: (movement) => movement.onHandAfter },
  ],
  empty: () => emptyState(t("stockNoMovements"), t("stockNoMovementsHint")),
});

"""##
        ),
        EmbeddedFile(
name: "office-stock-words.js",
text: ##"""
// The words of the screen "Stock".
import { addWords } from "./office-words.js";

addWords({
  stockLevels: ["Levels", "Saldos"],
  stockMovements: ["Movements", "Movimentações"],
  stockByLocation: ["By location", "Por local"],
  stockHistory: ["Units for sale over time", "Unidades à venda ao longo do tempo"],
  stockPeriod: ["Period", "Período"],
  stockDays: [{ one: "{count} day", other: "{count} days" }, { one: "{count} dia", other: "{count} dias" }],
  stockShow: ["Show", "Mostrar"],
  stockFilter_: ["Everything", "Tudo"],
  stockFilter_low: ["Running low", "Estoque baixo"],
  stockFilter_sold_out: ["Sold out", "Esgotado"],
  stockFilter_negative: ["Below zero", "Abaixo de zero"],
  stockFilter_in_stock: ["In stock", "Em estoque"],
  stockGoodsOnly: ["Goods in and out", "Entradas e saídas"],
  stockAllMoves: ["All changes", "Todas as alterações"],
  stockAsOf: ["As it was on", "Como estava em"],
  stockPast: ["This is the stock as it was recorded on {time}.", "Este é o estoque como estava registrado em {time}."],
  stockBackToNow: ["Back to now", "Voltar para agora"],
  stockLow: ["Low", "Baixo"],
  stockSoldOut: ["Sold out", "Esgotado"],
  stockArchived: ["Archived", "Arquivado"],
  stockNone: ["No stock recorded", "Nenhum estoque registrado"],
  stockNoneHint: ["Receive a delivery, or import your stock from a spreadsheet.", "Receba uma entrega ou importe o estoque de uma planilha."],
  stockNoneOfProduct: ["The product appears here with its first delivery.", "O produto aparece aqui com a primeira entrega."],
  stockNoMatch: ["No stock matches these filters", "Nenhum saldo corresponde a estes filtros"],
  stockShowAll: ["Show everything", "Mostrar tudo"],
  stockImport: ["Import stock", "Importar estoque"],
  stockSeeProduct: ["See product", "Ver produto"],
  stockTransfer: ["Transfer", "Transferir"],
  stockLegend: ["What the columns mean", "O que significam as colunas"],
  stockBucket_sellable: ["For sale", "À venda"],
  stockBucket_onHand: ["On hand", "Físico"],
  stockBucket_reserved: ["Reserved", "Reservado"],
  stockBucket_unavailable: ["Damaged", "Avariado"],
  stockBucket_incoming: ["On the way", "A caminho"],
  stockBucket_allotted: ["For the till", "Para o caixa"],
  stockBucket_safetyStock: ["Safety stock", "Estoque de segurança"],
  stockBucket_freshness: ["Live or offline", "Ao vivo ou sem conexão"],
  stockAbout_sellable: ["On hand, minus reserved and damaged units.", "O físico, menos as unidades reservadas e avariadas."],
  stockAbout_onHand: ["Every unit that is physically there.", "Todas as unidades que estão no local."],
  stockAbout_reserved: ["Promised to orders, or held in customers’ carts.", "Prometido a pedidos ou guardado em carrinhos de clientes."],
  stockAbout_unavailable: ["Still there, but not fit for sale.", "Ainda está no local, mas não pode ser vendido."],
  stockAbout_incoming: ["Shipped from another location, and not yet received.", "Enviado de outro local e ainda não recebido."],
  stockAbout_allotted: [
    "The part of the units for sale that the store’s till can sell even without a connection.",
    "A parte das unidades à venda que o caixa da loja pode vender mesmo sem conexão."],
  stockAbout_safetyStock: ["Units that are kept for the shop floor, and not offered online.", "Unidades guardadas para a loja física e não oferecidas online."],
  stockAbout_freshness: [
    "An offline store keeps selling. Its numbers here lack the sales since the time shown.",
    "Uma loja sem conexão continua vendendo. Os números dela não incluem as vendas desde o horário indicado."],
  stockCause: ["What happened", "O que aconteceu"],
  stockChange: ["Change", "Variação"],
  stockOnHandAfter: ["On hand after", "Físico depois"],
  stockNoMovements: ["No movements", "Nenhuma movimentação"],
  stockNoMovementsHint: ["Deliveries, sales and corrections appear here.", "Entregas, vendas e correções aparecem aqui."],
  stockKind_RECEIVE: ["Delivery", "Entrega recebida"],
  stockKind_SELL: ["Sale", "Venda"],
  stockKind_ADJUST: ["Adjustment", "Ajuste"],
  stockKind_COUNT: ["Count", "Contagem"],
  stockKind_RETURN: ["Return", "Devolução"],
  stockKind_WRITE_OFF: ["Write-off", "Baixa"],
  stockKind_MARK_UNAVAILABLE: ["Damaged units changed", "Avarias alteradas"],
  stockKind_RESERVE: ["Reserved", "Reserva"],
  stockKind_CONFIRM: ["Order placed", "Pedido feito"],
  stockKind_FULFILL: ["Order handed over", "Pedido entregue"],
  stockKind_RELEASE: ["Reservation cancelled", "Reserva cancelada"],
  stockKind_EXPIRE: ["Reservation expired", "Reserva expirada"],
  stockKind_SHIP_TRANSFER: ["Transfer shipped", "Transferência enviada"],
  stockKind_RECEIVE_TRANSFER: ["Transfer received", "Transferência recebida"],
  stockKind_CANCEL_TRANSFER: ["Transfer cancelled", "Transferência cancelada"],
  stockKind_CREATE_PURCHASE_ORDER: ["Purchase order created", "Pedido de compra criado"],
  stockKind_UPDATE_PURCHASE_ORDER: ["Purchase order changed", "Pedido de compra alterado"],
  stockKind_RECEIVE_PURCHASE: ["Purchase received", "Compra recebida"],
  stockKind_BOOK_INVOICE: ["Invoice booked", "Nota fiscal lançada"],
  stockKind_GRANT_ALLOTMENT: ["Set aside for the till", "Separado para o caixa"],
  stockKind_RETURN_ALLOTMENT: ["Given back by the till", "Devolvido pelo caixa"],
  stockKind_REVOKE_ALLOTMENT: ["Taken back from the till", "Retirado do caixa"],
  stockKind_RESOLVE_CONFLICT: ["Conflict resolved", "Conflito resolvido"],
  stockKindOther: ["Other change", "Outra alteração"],
  stockReceiveGoods: ["Receive goods", "Receber mercadoria"],
  stockReceived: [
    { one: "{count} unit received at {location}.", other: "{count} units received at {location}." },
    { one: "{count} unidade recebida em {location}.", other: "{count} unidades recebidas em {location}." }],
  stockNeedsProduct: ["Add at least one product.", "Adicione pelo menos um produto."],
  stockChooseLocation: ["Choose a location", "Escolha um local"],
  stockDocument: ["Reference (optional)", "Referência (opcional)"],
  stockDocumentHint: ["Such as a delivery note’s number, without spaces or accents.", "Como o número da nota, sem espaços nem acentos."],
  stockUnusual: [
    "This quantity is unusually large for the location, so nothing was saved. Correct it, or confirm that it is right.",
    "Esta quantidade é alta demais para o local, então nada foi salvo. Corrija ou confirme que está certa."],
  stockReally: ["The quantity is right", "A quantidade está certa"],
  stockUpdate: ["Update", "Alterar"],
  stockUpdated: ["Stock updated.", "Estoque atualizado."],
  stockWhat: ["What do you want to do?", "O que você quer fazer?"],
  stockAction_receive: ["Receive", "Receber"],
  stockAction_add: ["Adjust: add units", "Ajustar: somar unidades"],
  stockAction_remove: ["Adjust: remove units", "Ajustar: retirar unidades"],
  stockAction_damage: ["Mark as damaged", "Marcar como avariado"],
  stockAction_writeOff: ["Write off units for sale", "Dar baixa em unidades à venda"],
  stockAction_writeOffDamaged: ["Write off damaged units", "Dar baixa em unidades avariadas"],
  stockAction_repair: ["Put damaged units back on sale", "Recolocar avariados à venda"],
  stockAction_policy: ["Set safety stock", "Definir estoque de segurança"],
  stockActionHint_receive: ["Adds the units of a supplier’s delivery.", "Soma as unidades da entrega de um fornecedor."],
  stockActionHint_add: ["There are more units than recorded.", "Há mais unidades do que o registrado."],
  stockActionHint_remove: ["There are fewer units than recorded.", "Há menos unidades do que o registrado."],
  stockActionHint_damage: ["The units stay on hand, but can’t be sold.", "As unidades continuam no local, mas não podem ser vendidas."],
  stockActionHint_writeOff: ["The units leave your stock for good.", "As unidades saem do estoque de vez."],
  stockActionHint_writeOffDamaged: ["Units that were marked as damaged leave your stock for good.", "Unidades marcadas como avariadas saem do estoque de vez."],
  stockActionHint_repair: ["The units can be sold again.", "As unidades podem ser vendidas de novo."],
  stockActionHint_policy: ["Controls how many units are offered online.", "Controla quantas unidades são oferecidas online."],
  stockBackorders: ["Backorder limit", "Limite de encomendas"],
  stockBackordersHint: ["Units that customers may order beyond the stock.", "Unidades que os clientes podem pedir além do estoque."],
  stockPolicyChanged: [
    "Not saved, because someone else has just set the safety stock to {safetyStock} and the backorder limit to {backorderLimit}. Save again to replace them.",
    "Não foi salvo, porque outra pessoa acabou de definir o estoque de segurança como {safetyStock} e o limite de encomendas como {backorderLimit}. Salve de novo para substituir."],
  stockChooseReason: ["Choose a reason", "Escolha um motivo"],
  stockReason_found: ["Found", "Encontrado"],
  stockReason_correction: ["Correction of a mistake", "Correção de um erro"],
  stockReason_lost: ["Lost", "Extraviado"],
  stockReason_stolen: ["Stolen", "Furtado"],
  "stockReason_own-use": ["Used in the shop", "Uso interno"],
  stockReason_broken: ["Broken", "Quebrado"],
  stockReason_spoiled: ["Spoiled or out of date", "Estragado ou vencido"],
  stockReason_faulty: ["Faulty", "Com defeito"],
  stockReason_repaired: ["Fit for sale again", "Em condições de venda"],
});

"""##
        ),
        EmbeddedFile(
name: "office-stock.js",
text: ##"""
// The screen "Stock": the levels of a store or of the chain, one product across stores, and the movements behind them.
import "./office-stock-words.js";
import { segment } from "./api.js";
import { h } from "./dom.js";
import { chart } from "./office-chart.js";
import { locationName, may, myLocations, read, readRows, url } from "./office-data.js";
import { field, filter, input, locationFilter, searchFilter, toolbar } from "./office-forms.js";
import { button, card, emptyState, exportLink, figures, freshness, link, notice, table, tabs, when } from "./office-parts.js";
import { receiveGoods } from "./office-stock-actions.js";
import { legend, levelColumns, movementList } from "./office-stock-tables.js";
import { t } from "./text.js";

/** @typedef {import("./office-view.js").View} View */

const DAY = 86_400_000;

/**
 * @param {{ location: string }} one
 * @param {{ location: string }} other
 */
const byLocationName = (one, other) => locationName(one.location).localeCompare(locationName(other.location), undefined, { numeric: true });

/**
 * Returns the field that chooses a past moment, in the reader's time zone.
 * @param {View} view
 */
function momentFilter(view) {
  /** @param {Date} date */
  const local = (date) => (Number.isNaN(date.getTime()) ? "" : new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19));
  const control = input("as_of", { type: "datetime-local", value: local(new Date(view.query.as_of)), onchange: () => {
    const date = new Date(control.value);
    // While a year is being typed it is 2, 20 and 202; a future moment is the present.
    if (!(date.getFullYear() < 1970)) view.setQuery({ as_of: date.getTime() < Date.now() ? date.toISOString() : "" });
  } });
  const node = field(t("stockAsOf"), control);
  node.classList.add("moment");
  return node;
}

/** @param {View} view */
const pastNotice = (view) => Boolean(view.query.as_of) && notice("info", t("stockPast", { time: when(view.query.as_of) }),
  link(url(location.pathname, { ...view.query, as_of: "" }), t("stockBackToNow"), "button"));

/**
 * @param {View} view
 * @param {any} [item]
 */
const receiveButton = (view, item) => may("stock") && myLocations().length > 0
  && button(t("stockReceiveGoods"), () => receiveGoods(view.query.location, item), { kind: "primary" });

/** @param {View} view */
function showHeading(view) {
  view.title(t("officeScreen_stock"), { actions: receiveButton(view) });
  view.add(tabs(t("officeScreen_stock"), [
    { href: "/office/stock", label: t("stockLevels"), isCurrent: !view.path.length },
    { href: "/office/stock/movements", label: t("stockMovements"), isCurrent: view.path.length > 0 }]));
}

/** @param {View} view */
function showLevels(view) {
  showHeading(view);
  const isOneLocation = () => Boolean(view.query.location) || myLocations().length === 1;
  view.add(card(null,
    toolbar(searchFilter(view, t("officeFindProduct"), t("officeFindProductHint")), locationFilter(view),
      filter(view, "filter", t("stockShow"), ["", "low", "sold_out", "negative", "in_stock"].map((name) => [name, t(`stockFilter_${name}`)])), momentFilter(view)),
    legend(),
    view.list({
      path: "/v1/levels", member: "levels", label: t("stockLevels"), key: (level) => `${level.sku}@${level.location}`,
      parameters: () => ({ q: view.query.q, location: view.query.location, filter: view.query.filter, as_of: view.query.as_of }),
      above: ({ levels: [first] }) => pastNotice(view) || (isOneLocation() && first && h("p", {}, `${locationName(first.location)} `, freshness(first))),
      columns: () => levelColumns({ hasProduct: true, hasLocation: !isOneLocation(), isPast: Boolean(view.query.as_of) }),
      empty: () => (view.query.q || view.query.filter || view.query.as_of
        ? emptyState(t("stockNoMatch"), "", link(url("/office/stock", { location: view.query.location }), t("stockShowAll"), "button"))
        : emptyState(t("stockNone"), t("stockNoneHint"), may("imports") && link("/office/files?kind=stock", t("stockImport"), "button"))),
    })));
}

/**
 * Returns the chart of the units for sale over time.
 * @param {View} view
 * @param {string} sku
 */
function history(view, sku) {
  let cached = { key: "", points: /** @type {any[]} */ ([]) };
  const load = async () => {
    const { location, as_of: until, days = "30" } = view.query;
    // A history costs many look-ups, so it is read again only when this product has moved.
    const { movements } = await read("/v1/stock-movements", { sku, location, until, page_size: 1 });
    const key = JSON.stringify([view.query, movements[0]?.position]);
    if (key === cached.key) return cached.points;
    const from = new Date((Date.parse(until) || Date.now()) - (Number.parseInt(days, 10) % 10_000 || 30) * DAY).toISOString();
    const { points } = await read("/v1/level-history", { sku, location, from, until, points: 120 });
    cached = { key, points };
    return points;
  };
  return view.live(load, (/** @type {any[]} */ points) => chart({
    label: t("stockHistory"), kind: "steps", points: points.map(({ time, sellable }) => ({ time: Date.parse(time), label: when(time), value: sellable })) }));
}

/**
 * @param {View} view
 * @param {string} sku
 */
async function showProduct(view, sku) {
  /** @type {[string, string]} */
  const back = ["/office/stock", t("officeScreen_stock")];
  view.title(sku, { back });
  const item = await read(`/v1/items/${segment(sku)}`);
  view.title(item.title || sku, { back, lead: sku, actions: [
    link(`/office/products/${segment(sku)}`, t("stockSeeProduct"), "button"),
    may("stock") && link(url("/office/transfers", { new: 1, sku }), t("stockTransfer"), "button"), receiveButton(view, item)] });
  const parameters = () => ({ sku, location: view.query.location, as_of: view.query.as_of });
  const levels = view.live(() => readRows("/v1/levels", "levels", parameters(), Infinity), ({ rows }) => [
    pastNotice(view),
    figures(["sellable", "onHand", "reserved", "incoming"].map((bucket) => [t(`stockBucket_${bucket}`), rows.reduce((sum, row) => sum + row[bucket], 0)])),
    rows.length
      ? [table({ label: t("stockByLocation"), rows: rows.sort(byLocationName), key: (level) => level.location,
        columns: levelColumns({ hasProduct: false, hasLocation: true, isPast: Boolean(view.query.as_of) }) }),
        h("div", { class: "pager" }, exportLink(url("/v1/levels", parameters())))]
      : emptyState(t("stockNone"), t("stockNoneOfProduct")),
  ]);
  view.add(
    toolbar(locationFilter(view), momentFilter(view)),
    card(t("stockByLocation"), levels, legend()),
    card({ title: t("stockHistory"), actions: filter(view, "days", t("stockPeriod"), ["1", "7", "", "90", "365"].map((days) => [days, t("stockDays", { count: Number(days || 30) })])) },
      history(view, sku)),
    card({ title: t("stockMovements"), actions: movementFilter(view) }, movementList(view, sku)));
}

/** @param {View} view */
const movementFilter = (view) => filter(view, "moves", t("stockShow"), [["", t("stockGoodsOnly")], ["all", t("stockAllMoves")]]);

/** @param {View} view */
export async function show(view) {
  if (view.query.as_of && Number.isNaN(Date.parse(view.query.as_of))) view.setQuery({ as_of: "" });
  const [part, sku] = view.path;
  if (part === "product" && sku) return showProduct(view, sku);
  if (!part) return showLevels(view);
  showHeading(view);
  view.add(card(null, toolbar(locationFilter(view), movementFilter(view), momentFilter(view)), movementList(view)));
}

"""##
        ),
        EmbeddedFile(
name: "office-stores-words.js",
text: ##"""
// The words of the back office's screen "Stores".
import { addWords } from "./office-words.js";

addWords({
  storesIntro: [
    "A till keeps selling while its store is offline, and sends those sales when it is back.",
    "O caixa continua vendendo enquanto a loja está sem conexão, e envia essas vendas quando ela volta."],
  storesShow: ["Show", "Mostrar"],
  storesAll: ["All", "Todos"],
  storesSilentOnly: ["Silent", "Sem contato"],
  storesNone: ["No stores yet", "Ainda não há lojas"],
  storesNoneHint: ["Import your stores and warehouses from a spreadsheet.", "Importe suas lojas e depósitos de uma planilha."],
  storesNoneNext: ["Import stores", "Importar lojas"],
  storesNoneSilent: ["No store is silent", "Nenhuma loja sem contato"],
  storesNoneSilentHint: ["Every till has been in contact within the last minute.", "Todos os caixas fizeram contato no último minuto."],
  storesConnection: ["Connection", "Conexão"],
  storesBacklog: ["Backlog", "Atraso"],
  storesAttention: ["Needs attention", "Precisa de atenção"],
  storesWarehouse: ["Warehouse", "Depósito"],
  storesClosed: ["Closed", "Fechada"],
  storesConnected: ["Connected", "Conectada"],
  storesOffline: ["Offline", "Sem conexão"],
  storesSilent: ["Silent", "Sem contato"],
  storesFrozen: ["Frozen", "Congelada"],
  storesNoTill: ["No till", "Sem caixa"],
  storesLastSeen: ["Last contact: {time}", "Último contato: {time}"],
  storesUpToDate: ["Up to date", "Em dia"],
  storesBehind: ["Sales since {time} are still to come", "Faltam as vendas desde {time}"],
  storesSilentAdvice: [
    "Call the store, and ask whether the till is on and has internet.",
    "Ligue para a loja e pergunte se o caixa está ligado e com internet."],
  storesFrozenAdvice: [
    "Ask your administrator to set the store up again, then count its shelves.",
    "Peça ao administrador que configure a loja de novo e depois conte as prateleiras."],
  storesConflicts: [{ one: "{count} conflict", other: "{count} conflicts" }, { one: "{count} conflito", other: "{count} conflitos" }],
  storesQuarantined: [
    { one: "{count} record couldn’t be read. Ask your administrator to review it.",
      other: "{count} records couldn’t be read. Ask your administrator to review them." },
    { one: "{count} registro não pôde ser lido. Peça ao administrador que o revise.",
      other: "{count} registros não puderam ser lidos. Peça ao administrador que os revise." }],
});

"""##
        ),
        EmbeddedFile(
name: "office-stores.js",
text: ##"""
// The back office's screen "Stores": each location's connection and backlog, and what to do about them.
import "./office-stores-words.js";
import { h } from "./dom.js";
import { may, url } from "./office-data.js";
import { filter, locationFilter, toolbar } from "./office-forms.js";
import { ago, badge, card, emptyState, link, locationCell, when } from "./office-parts.js";
import { t } from "./text.js";

/** A connected store's `knownThrough` trails by up to 15 seconds, so only a longer delay is a backlog. */
const BACKLOG_MIN = 60_000;

/** @param {unknown} text */
const note = (text) => h("span", { class: "muted small" }, text);

/** @param {any} store */
function connection({ connected, frozen, silent, lastSeen }) {
  if (connected === null) return badge("plain", t("storesNoTill"));
  if (connected && !frozen && !silent) return badge("good", t("storesConnected"));
  return h("div", { class: "named" },
    frozen ? badge("bad", t("storesFrozen")) : badge("warn", t(silent ? "storesSilent" : "storesOffline")),
    lastSeen && note(t("storesLastSeen", { time: ago(lastSeen) })));
}

/** @param {any} store */
function backlog({ connected, knownThrough, behindMs }) {
  if (connected === null) return t("storesUpToDate");
  if (!knownThrough) return t("officeNeverReported");
  return connected && behindMs < BACKLOG_MIN ? t("storesUpToDate") : t("storesBehind", { time: when(knownThrough) });
}

/** @param {any} store */
function attention({ location, frozen, silent, openConflicts, quarantined }) {
  const steps = [
    openConflicts > 0 && link(url("/office/conflicts", { location }), t("storesConflicts", { count: openConflicts })),
    frozen ? note(t("storesFrozenAdvice")) : silent && note(t("storesSilentAdvice")),
    quarantined > 0 && note(t("storesQuarantined", { count: quarantined })),
  ].filter(Boolean);
  return steps.length ? h("div", { class: "named" }, steps) : null;
}

/** @param {any} store */
const name = ({ location, kind, state }) => h("div", { class: "named" }, locationCell(location),
  state === "CLOSED" ? note(t("storesClosed")) : kind === "WAREHOUSE" && note(t("storesWarehouse")));

/** @param {import("./office-view.js").View} view */
export function show(view) {
  view.title(t("officeScreen_stores"), { lead: t("storesIntro") });
  view.add(card(null,
    toolbar(filter(view, "filter", t("storesShow"), [["", t("storesAll")], ["silent", t("storesSilentOnly")]]), locationFilter(view)),
    view.list({
      path: "/v1/location-status", parameters: () => ({ filter: view.query.filter, location: view.query.location }), member: "locations",
      label: t("officeScreen_stores"), key: (store) => store.location,
      columns: [
        { label: t("officeLocation"), cell: name },
        { label: t("storesConnection"), cell: connection },
        { label: t("storesBacklog"), cell: backlog },
        { label: t("storesAttention"), cell: attention },
      ],
      empty: () => (view.query.filter ? emptyState(t("storesNoneSilent"), t("storesNoneSilentHint"))
        : emptyState(t("storesNone"), t("storesNoneHint"), may("catalogue") && link("/office/files?kind=locations", t("storesNoneNext"), "button"))),
    })));
}

"""##
        ),
        EmbeddedFile(
name: "office-suppliers.js",
text: ##"""
// The back office's screen "Suppliers": the list, and one supplier with the products that it sells.
import { uuid } from "./api.js";
import { h } from "./dom.js";
import { formatQuantity, wholeUnit } from "./measure.js";
import { costField, costText, decimalField, supplierLink } from "./office-buying.js";
import { may, read, readRows, url } from "./office-data.js";
import { dialog, field, input, Invalid, productPicker, quantityInput } from "./office-forms.js";
import { productName, titleOf } from "./office-lines.js";
import { button, card, emptyState, facts, link, productCell } from "./office-parts.js";
import { go } from "./office-view.js";
import { write } from "./office-write.js";
import { t } from "./text.js";

/** @typedef {import("./office-view.js").View} View */

/**
 * Opens the form of a supplier, or of a new one.
 * @param {any} [known]
 */
function editSupplier(known) {
  // A new supplier gets an id of its own, so that the form can't overwrite another one.
  const supplier = known?.supplier ?? `S-${uuid().slice(0, 8).toUpperCase()}`;
  dialog({
    title: t(known ? "supplierEdit" : "supplierNew"), submit: t("officeSave"),
    body: [
      field(t("supplierName"), input("name", { required: true, maxlength: 120, value: known?.name })),
      field(t("supplierTaxId"), input("taxId", { maxlength: 32, value: known?.taxId }), t("supplierTaxIdHint")),
      field(t("supplierContact"), input("contact", { maxlength: 200, value: known?.contact })),
      h("div", { class: "row" },
        field(t("supplierCurrency"), input("currency", { required: true, pattern: "[A-Za-z]{3}", maxlength: 3, placeholder: "BRL", value: known?.currency })),
        field(t("supplierLeadDays"), quantityInput("leadDays", { min: 0, max: 730, value: known?.leadDays ?? 7 }))),
      field(t("supplierTolerance"), quantityInput("tolerance", { min: 0, max: 100, value: known?.tolerance ?? 0 }), t("supplierToleranceHint")),
    ],
    action: async ({ name, taxId, contact, currency, leadDays, tolerance }) => {
      await write("/v1/suppliers:upsert", {
        supplier, name, contact, taxId: taxId.toUpperCase().replace(/[^0-9A-Z]/g, ""), currency: currency.toUpperCase(),
        leadDays: Number(leadDays), tolerance: Number(tolerance), expectedVersion: known?.version,
      });
      if (!known) go(`/office/suppliers/${supplier}`);
      return t("officeSaved");
    },
  });
}

/**
 * Replaces or removes one of the supplier's codes for a product. A write replaces all of them, so it repeats the others.
 * @param {string} supplier
 * @param {string} sku
 * @param {any} old The entry to replace, if there is one.
 * @param {object | null} entry
 */
async function replaceEntry(supplier, sku, old, entry) {
  const { rows } = await readRows("/v1/supplier-items", "items", { supplier, consistency: "linearizable" }, Infinity);
  const others = rows.filter((row) => row.sku === sku && row.code !== old?.code && row.code !== /** @type {any} */ (entry)?.code)
    .map(({ code, packSize, packUnit, packCost }) => ({ sku, code, packSize, packUnit, packCost: packCost ?? undefined }));
  const items = entry ? [entry, ...others] : others;
  await write("/v1/suppliers:upsert", items.length ? { supplier, items } : { supplier, removing: [sku] });
}

/**
 * Opens the form of a supplier's product, or of a new one.
 * @param {any} seller
 * @param {any} [known]
 */
function editItem({ supplier, currency }, known) {
  const chosen = h("div", { class: "fields" });
  const cost = costField(known?.packCost, currency);
  /** @type {{ sku: string, pack: ReturnType<typeof decimalField> } | undefined} */
  let product;
  /** @param {any} item */
  const choose = (item) => {
    const pack = decimalField(known?.packSize ?? wholeUnit(item), item, { required: true });
    product = { sku: item.sku, pack };
    chosen.replaceChildren(productName(item), field(item.unit ? t("supplierPackIn", item) : t("supplierPack"), pack.control));
  };
  const picker = !known && productPicker(choose, undefined, { measured: true });
  if (known) choose(known);
  dialog({
    title: t(known ? "supplierEditItem" : "supplierAddItem"), submit: t("officeSave"),
    body: [picker, chosen, field(`${t("supplierPackCost")} (${currency})`, cost.control),
      field(t("supplierCode"), input("code", { maxlength: 60, value: known?.code }), t("supplierCodeHint"))],
    action: async ({ code }) => {
      if (!product) throw new Invalid(t("buyChooseProduct"), picker.querySelector("input"));
      const { sku, pack } = product;
      if (!pack.get()) throw new Invalid(t("buyAboveZero"), pack.control);
      // The name that invoices gave the pack doesn't describe a pack of another size.
      const packUnit = pack.get() === known?.packSize ? known.packUnit : undefined;
      await replaceEntry(supplier, sku, known, { sku, code, packSize: pack.get(), packUnit, packCost: cost.get() ?? undefined });
      return t("officeSaved");
    },
  }).classList.add("growing");
}

/**
 * @param {any} seller
 * @param {any} item
 */
const removeItem = ({ supplier }, item) => dialog({
  title: t("supplierRemoveItem", { title: titleOf(item) }), lead: t("supplierRemoveText"), submit: t("officeRemove"), isDangerous: true,
  action: async () => {
    await replaceEntry(supplier, item.sku, item, null);
    return t("officeSaved");
  },
});

/**
 * @param {View} view
 * @param {string} supplier
 */
async function showSupplier(view, supplier) {
  const load = async () => (await read("/v1/suppliers", { supplier })).suppliers[0];
  let seller = await load();
  /** @type {[string, string]} */
  const back = ["/office/suppliers", t("officeScreen_suppliers")];
  if (!seller) {
    view.title(supplier, { back });
    view.add(card(null, emptyState(t("officeNotFound"))));
    return;
  }
  const edits = may("purchasing");
  view.add(view.live(load, (current) => {
    seller = current;
    view.title(seller.name, { back, actions: [
      link(url("/office/purchases", { supplier, filter: "all" }), t("officeScreen_purchases"), "button"),
      edits && button(t("supplierEdit"), () => editSupplier(seller))] });
    return card(null, facts([
      [t("supplierId"), supplier], [t("supplierTaxId"), seller.taxId || "–"], [t("supplierContact"), seller.contact || "–"],
      [t("supplierCurrency"), seller.currency], [t("supplierLeadDays"), seller.leadDays], [t("supplierTolerance"), seller.tolerance]]));
  }), card({ title: t("buyProducts"), actions: edits && button(t("supplierAddItem"), () => editItem(seller), { kind: "primary" }) }, view.list({
    path: "/v1/supplier-items", parameters: () => ({ supplier }), member: "items", label: t("buyProducts"), key: (row) => `${row.sku} ${row.code}`,
    columns: [
      { label: t("officeProduct"), cell: (row) => productCell(row) },
      { label: t("supplierCode"), cell: (row) => row.code || "–" },
      { label: t("supplierPack"), kind: "number", cell: (row) => formatQuantity(row.packSize, row) },
      { label: t("supplierPackCost"), kind: "number", cell: (row) => costText(row.packCost, row.currency) },
      edits && { label: t("officeActions"), kind: "actions", cell: (row) => h("div", { class: "actions" },
        button(t("buyEdit"), () => editItem(seller, row)), button(t("officeRemove"), () => removeItem(seller, row), { kind: "quiet" })) },
    ],
    empty: () => emptyState(t("supplierNoItems"), t("supplierNoItemsHint")),
  })));
}

/** @param {View} view */
function showList(view) {
  view.title(t("officeScreen_suppliers"), { actions: may("purchasing") && button(t("supplierNew"), () => editSupplier(), { kind: "primary" }) });
  view.add(card(null, view.list({
    path: "/v1/suppliers", member: "suppliers", label: t("officeScreen_suppliers"), key: (row) => row.supplier,
    columns: [
      { label: t("buySupplier"), cell: (row) => supplierLink(row.supplier, row.name) },
      { label: t("supplierTaxId"), cell: (row) => row.taxId || "–" },
      { label: t("supplierContact"), cell: (row) => row.contact || "–" },
      { label: t("supplierLeadDays"), kind: "number", cell: (row) => row.leadDays },
    ],
    empty: () => emptyState(t("suppliersNone"), t("suppliersNoneHint")),
  })));
}

/** @param {View} view */
export function show(view) {
  return view.path.length ? showSupplier(view, view.path[0]) : showList(view);
}

"""##
        ),
        EmbeddedFile(
name: "office-today-words.js",
text: ##"""
// The words of the screen "Today".
import { addWords } from "./office-words.js";

addWords({
  todayAttention: ["Needs attention", "Precisa de atenção"],
  todayAllClear: ["Nothing needs your attention", "Nada precisa da sua atenção"],
  todayAllClearHint: [
    "Conflicts, silent stores, waiting orders, late transfers and sold-out products appear here.",
    "Conflitos, lojas sem conexão, pedidos em espera, transferências atrasadas e produtos esgotados aparecem aqui."],
  todayTask_conflicts: ["Conflicts", "Conflitos"],
  todayTask_silentStores: ["Silent stores", "Lojas sem conexão"],
  todayTask_orders: ["Orders waiting", "Pedidos em espera"],
  todayTask_overdueTransfers: ["Overdue transfers", "Transferências atrasadas"],
  todayTask_atMinimum: ["At the minimum", "No estoque mínimo"],
  todayTask_soldOut: ["Sold out", "Esgotados"],
  todayWhy_conflicts: ["A store’s records disagree with the chain’s.", "Os registros de uma loja divergem dos da rede."],
  todayWhy_silentStores: [
    "Their latest sales are missing here. Ask the store to check its connection.",
    "As últimas vendas delas ainda não chegaram. Peça à loja que confira a conexão."],
  todayWhy_orders: ["Pick the goods, then ship them or hand them over.", "Separe os produtos e depois envie ou entregue."],
  todayWhy_overdueTransfers: ["Nothing has happened for three days. Ship, receive or cancel them.", "Nada aconteceu em três dias. Envie, receba ou cancele."],
  todayWhy_atMinimum: ["These have reached the minimum that was set for them.", "Estes produtos chegaram ao mínimo definido para eles."],
  todayWhy_soldOut: ["Receive a delivery, or transfer units from another location.", "Receba uma entrega ou transfira unidades de outro local."],
  todayStep_conflicts: ["Resolve", "Resolver"],
  todayStep_silentStores: ["Check", "Conferir"],
  todayStep_orders: ["Prepare", "Preparar"],
  todayStep_overdueTransfers: ["Follow up", "Acompanhar"],
  todayStep_atMinimum: ["Reorder", "Ver reposição"],
  todayStep_soldOut: ["Restock", "Repor"],
  todayLastSeen: ["last seen {time}", "último contato {time}"],
  todayOfMinimum: ["{sellable} left, minimum {minimum}", "saldo {sellable}, mínimo {minimum}"],
  todayComing: ["{quantity} on the way", "{quantity} a caminho"],
  todayIncoming: ["{count} on the way", "{count} a caminho"],
  todaySales: ["Today’s sales", "Vendas de hoje"],
  todaySalesHint: ["Live, by each store’s own clock.", "Ao vivo, pelo horário de cada loja."],
  todayTakings: ["Net sales", "Vendas líquidas"],
  todaySalesCount: ["Receipts", "Vendas"],
  todayUnits: ["Units", "Unidades"],
  todayPreparing: ["Adding up the sales … {progress}%", "Somando as vendas … {progress}%"],
  todayWaiting: [
    { one: "{count} store hasn’t reported all of today’s sales.", other: "{count} stores haven’t reported all of today’s sales." },
    { one: "{count} loja ainda não enviou todas as vendas de hoje.", other: "{count} lojas ainda não enviaram todas as vendas de hoje." }],
  todayMoreStores: [
    { one: "The totals include {count} more store. The reports list all of them.", other: "The totals include {count} more stores. The reports list all of them." },
    { one: "Os totais incluem mais {count} loja. Os relatórios mostram todas.", other: "Os totais incluem mais {count} lojas. Os relatórios mostram todas." }],
  todayUnpriced: [
    { one: "{count} unit was sold without a recorded price, and isn’t in the amounts.", other: "{count} units were sold without a recorded price, and aren’t in the amounts." },
    { one: "{count} unidade foi vendida sem preço registrado e não entra nos valores.", other: "{count} unidades foram vendidas sem preço registrado e não entram nos valores." }],
  todayWelcome: ["Welcome to your back office", "Boas-vindas à sua retaguarda"],
  todayWelcomeHint: [
    "Start with your stores and warehouses. Then add products, and receive their stock.",
    "Comece pelas lojas e pelos depósitos. Depois cadastre os produtos e dê entrada no estoque."],
  todayImportStores: ["Import stores", "Importar lojas"],
});

"""##
        ),
        EmbeddedFile(
name: "office-today.js",
text: ##"""
// The screen "Today": what needs attention, each with its next step, and today's sales by store.
import "./office-conflicts-words.js";
import "./office-today-words.js";
import { segment } from "./api.js";
import { h } from "./dom.js";
import { formatQuantity } from "./measure.js";
import { shareBar } from "./office-chart.js";
import { allLocations, locationName, may, read, url } from "./office-data.js";
import { ago, badge, card, emptyState, figures, link, locationCell, notice, table } from "./office-parts.js";
import { dateFormat, money, named, number, t } from "./text.js";

/** The number of stores whose sales are listed; the reports have all of them. */
const STORES_SHOWN = 12;
const CONFLICT_TITLES = new Map([
  ["OVERSOLD", "conflictOversold"], ["NEGATIVE_ON_HAND", "conflictNegative"], ["UNKNOWN_ITEM", "conflictUnknown"], ["EDIT", "conflictEdit"], ["FORK", "conflictFork"]]);

/**
 * The sections of `/v1/attention`, the most urgent first. `row` returns a link's target, its text and a note.
 * @type {{ name: string, tone: import("./office-parts.js").Tone, href: string, row: (row: any) => string[] }[]}
 */
const TASKS = [
  { name: "conflicts", tone: "bad", href: "/office/conflicts", row: (conflict) => [
    url("/office/conflicts", { location: conflict.location }),
    [named(CONFLICT_TITLES.get(conflict.kind), "conflictOther"), conflict.title || conflict.sku].filter(Boolean).join(": "), locationName(conflict.location)] },
  { name: "silentStores", tone: "warn", href: "/office/stores", row: (store) => [
    "/office/stores", locationName(store.location), store.lastSeen ? t("todayLastSeen", { time: ago(store.lastSeen) }) : t("officeNeverReported")] },
  { name: "orders", tone: "info", href: "/office/orders", row: (order) => [
    `/office/orders/${segment(order.reservation)}`, [order.order ?? order.reservation, order.recipientName].filter(Boolean).join(" · "), ago(order.createdAt)] },
  { name: "overdueTransfers", tone: "warn", href: "/office/transfers?filter=overdue", row: (transfer) => [
    `/office/transfers/${segment(transfer.transfer)}`, `${locationName(transfer.from)} → ${locationName(transfer.to)}`, ago(transfer.changedAt)] },
  { name: "atMinimum", tone: "warn", href: "/office/reorder", row: (level) => [
    url("/office/reorder", { filter: "all", sku: level.sku }), level.title || level.sku,
    [locationName(level.location), t("todayOfMinimum", { sellable: formatQuantity(level.sellable, level), minimum: formatQuantity(level.minimum, level) }),
      level.incoming > 0 && t("todayComing", { quantity: formatQuantity(level.incoming, level) })].filter(Boolean).join(" · ")] },
  { name: "soldOut", tone: "warn", href: "/office/stock?filter=sold_out", row: (level) => [
    `/office/stock/product/${segment(level.sku)}`, level.title || level.sku,
    [locationName(level.location), level.incoming > 0 && t("todayIncoming", { count: level.incoming })].filter(Boolean).join(" · ")] },
];

/** @param {any} attention */
function drawTasks(attention) {
  const open = TASKS.filter(({ name }) => attention[name].count > 0 || attention[name].more);
  if (!open.length) return emptyState(t("todayAllClear"), t("todayAllClearHint"));
  return open.map(({ name, tone, href, row }) => {
    const { count, more, first } = attention[name];
    return h("section", { class: "task", "data-key": name },
      h("div", { class: "task-head" },
        h("h3", {}, badge(tone, `${number(count)}${more ? "+" : ""}`), t(`todayTask_${name}`)), link(href, t(`todayStep_${name}`), "button")),
      h("p", { class: "muted small" }, t(`todayWhy_${name}`)),
      h("ul", {}, first.map(row).map((/** @type {string[]} */ [target, text, note]) => h("li", {}, link(target, text), h("span", { class: "muted small" }, note)))));
  });
}

/** @param {{ money: { currency: string, net: number }[] }} sales */
const takings = (sales) => sales.money.map(({ currency, net }) => money({ amount: net, currency })).join(" + ") || "–";

/** @param {any} report */
function drawSales({ progress, total, rows, waitingFor }) {
  if (progress < 100) return h("p", { class: "muted loading" }, t("todayPreparing", { progress }));
  const stores = rows
    .filter((/** @type {any} */ row) => row.sales || row.returnedUnits || allLocations().some(({ id, kind }) => id === row.location && kind === "STORE"))
    .sort((/** @type {any} */ one, /** @type {any} */ other) => other.units - one.units);
  return [
    figures([[t("todayTakings"), takings(total)], [t("todaySalesCount"), total.sales], [t("todayUnits"), total.units]]),
    waitingFor.length > 0 && notice("warn", t("todayWaiting", { count: waitingFor.length })),
    stores.length > 0 && table({
      label: t("todaySales"), rows: stores.slice(0, STORES_SHOWN), key: (row) => row.location,
      columns: [
        { label: t("officeLocation"), cell: (row) => [locationCell(row.location), " ", row.incomplete && badge("warn", t("officeIncomplete")), shareBar(row.units, stores[0].units)] },
        { label: t("todayUnits"), kind: "number", cell: (row) => row.units },
        { label: t("todayTakings"), kind: "number", cell: takings },
      ],
    }),
    stores.length > STORES_SHOWN && h("p", { class: "muted small" }, t("todayMoreStores", { count: stores.length - STORES_SHOWN })),
    total.unpricedUnits > 0 && h("p", { class: "muted small" }, t("todayUnpriced", { count: total.unpricedUnits })),
  ];
}

/** @param {import("./office-view.js").View} view */
export function show(view) {
  view.title(t("officeScreen_today"), { lead: dateFormat({ dateStyle: "full" }).format(new Date()) });
  if (!allLocations().length) {
    view.add(card(null, emptyState(t("todayWelcome"), t("todayWelcomeHint"),
      may("catalogue") && [link("/office/files?kind=locations", t("todayImportStores"), "button primary"), link("/office/products", t("officeScreen_products"), "button")])));
    return;
  }
  /** @type {ReturnType<typeof setTimeout>} */
  let timer;
  const loadSales = async () => {
    const { progress, total, rows, waitingFor } = await read("/v1/reports/today");
    clearTimeout(timer);
    // While the node reads its journal, the report changes although the ledger doesn't.
    if (progress < 100 && !view.isClosed) timer = setTimeout(() => view.reload(), 500);
    return { progress, total, rows, waitingFor };
  };
  view.onClose(() => clearTimeout(timer));
  view.add(h("div", { class: "today" },
    card(t("todayAttention"), view.live(() => read("/v1/attention"), drawTasks)),
    card({ title: t("todaySales"), lead: t("todaySalesHint"), actions: link("/office/reports", t("officeScreen_reports"), "button quiet") },
      view.live(loadSales, drawSales))));
}

"""##
        ),
        EmbeddedFile(
name: "office-transfers-new.js",
text: ##"""
// The form that creates a transfer.
import { uuid } from "./api.js";
import { h, say } from "./dom.js";
import { allLocations, myLocations, read } from "./office-data.js";
import { dialog, field, Invalid, locationOptions, productPicker, quantityInput, select } from "./office-forms.js";
import { LINES_MAX, productName, referenceInput, titleOf } from "./office-lines.js";
import { button, table } from "./office-parts.js";
import { go } from "./office-view.js";
import { write } from "./office-write.js";
import { number, t } from "./text.js";

/** @typedef {{ sku: string, title: string, units: HTMLInputElement, stock: HTMLElement }} Line */

/** Returns an id that people can read aloud, such as T-270104-3FA9C1. */
const newID = () => `T-${new Date().toISOString().slice(2, 10).replaceAll("-", "")}-${uuid().slice(0, 6).toUpperCase()}`;

/**
 * @param {string} name
 * @param {import("./office-data.js").Place[]} places
 * @param {string} [value]
 */
function placeSelect(name, places, value) {
  const options = locationOptions(places.filter(({ state }) => state !== "CLOSED"));
  return select(name, options.length === 1 ? options : [["", t("transferChoose")], ...options], { required: true, value });
}

/** @param {{ from?: string, to?: string, item?: { sku: string, title: string } }} given The values with which the form starts. */
export function newTransfer(given) {
  const transfer = newID();
  const from = placeSelect("from", myLocations(), given.from);
  const to = placeSelect("to", allLocations(), given.to);
  /** @type {Map<string, Line>} */
  const lines = new Map();
  const listed = h("div");

  /** @param {Line} line */
  async function showStock({ sku, stock }) {
    const location = from.value;
    say(stock, "–");
    // The number is only advice, because the ledger checks the stock when the goods are shipped.
    const page = location && await read("/v1/levels", { location, sku }).catch(() => null);
    if (page && location === from.value) say(stock, number(page.levels[0]?.sellable ?? 0));
  }

  /** @param {Line} line */
  function remove(line) {
    lines.delete(line.sku);
    draw();
    picker.querySelector("input").focus();
  }

  function draw() {
    listed.replaceChildren(lines.size ? table({
      label: t("transferProducts"), rows: [...lines.values()], key: (line) => line.sku,
      columns: [
        { label: t("officeProduct"), cell: productName },
        { label: t("transferAtSource"), kind: "number", cell: (line) => line.stock },
        { label: t("transferUnits"), kind: "number", cell: (line) => line.units },
        { label: t("officeActions"), kind: "actions",
          cell: (line) => button(t("officeRemove"), () => remove(line), { kind: "quiet", "aria-label": t("transferRemoveProduct", { title: titleOf(line) }) }) },
      ],
    }) : h("p", { class: "muted" }, t("transferNoLines")));
  }

  /**
   * Adds a product, or one more unit of it, as a second scan should.
   * @param {{ sku: string, title: string }} item
   */
  function add({ sku, title }) {
    const known = lines.get(sku);
    if (known) {
      known.units.value = String(Number(known.units.value) + 1);
      return;
    }
    const label = t("linesField", { column: t("transferUnits"), title: title || sku });
    const line = { sku, title, units: quantityInput("", { value: 1, "aria-label": label }), stock: h("span") };
    lines.set(sku, line);
    showStock(line);
    draw();
  }

  const picker = productPicker(add, t("transferAddProduct"));
  from.addEventListener("change", () => lines.forEach(showStock));
  draw();
  if (given.item) add(given.item);
  dialog({
    title: t("transferNew"), lead: t("transferCreateHint"), isWide: true, submit: t("transferCreate"),
    body: [h("div", { class: "row" }, field(t("transferFrom"), from), field(t("transferTo"), to)), picker, listed,
      field(t("transferDocumentOptional"), referenceInput("document"), t("transferDocumentHint"))],
    action: async (values) => {
      if (values.from === values.to) throw new Invalid(t("transferSamePlace"), to);
      if (!lines.size) throw new Invalid(t("transferNeedsLines"), picker.querySelector("input"));
      if (lines.size > LINES_MAX) throw new Invalid(t("linesTooMany", { count: LINES_MAX }));
      await write("/v1/transfers", {
        transfer, from: values.from, to: values.to, document: values.document || undefined,
        lines: [...lines.values()].map(({ sku, units }) => ({ sku, quantity: Number(units.value) })),
      });
      go(`/office/transfers/${transfer}`);
      return t("transferCreated");
    },
  }).classList.add("growing");
}

"""##
        ),
        EmbeddedFile(
name: "office-transfers-words.js",
text: ##"""
// The words of the back office's screen "Transfers".
import { addWords } from "./office-words.js";

addWords({
  transfersShow: ["Show", "Mostrar"],
  transfers_open: ["Open", "Abertas"],
  transfers_overdue: ["Overdue", "Atrasadas"],
  transfers_closed: ["Finished", "Encerradas"],
  transfers_all: ["All", "Todas"],
  transfersNone: ["No transfers here", "Nenhuma transferência aqui"],
  transfersNoneHint: [
    "A transfer moves goods from one store or warehouse to another.",
    "Uma transferência leva mercadorias de uma loja ou depósito para outro."],
  transferNew: ["New transfer", "Nova transferência"],
  transferName: ["Transfer", "Transferência"],
  transferTitle: ["Transfer {id}", "Transferência {id}"],
  transferMissing: ["We can’t find this transfer", "Não encontramos esta transferência"],
  transferMissingHint: ["Check the address, or find the transfer in the list.", "Confira o endereço ou procure a transferência na lista."],
  transferFrom: ["From", "Origem"],
  transferTo: ["To", "Destino"],
  transferUnits: ["Units", "Unidades"],
  transferCreatedAt: ["Created", "Criada em"],
  transferChangedAt: ["Last change", "Última alteração"],
  transferDocument: ["Reference", "Referência"],
  transferDocumentOptional: ["Reference (optional)", "Referência (opcional)"],
  transferDocumentHint: [
    "For example, the number of a delivery note. Use no spaces or accents.",
    "Por exemplo, o número da nota. Não use espaços nem acentos."],
  transfer_DRAFT: ["Not shipped yet", "Ainda não enviada"],
  transfer_IN_TRANSIT: ["On the way", "A caminho"],
  transferPartlyShipped: ["Partly shipped", "Enviada em parte"],
  transfer_CLOSED: ["Completed", "Concluída"],
  transfer_CANCELLED: ["Cancelled", "Cancelada"],
  transferOverdue: ["Overdue", "Atrasada"],
  transferProducts: ["Products", "Produtos"],
  transferRequested: ["Requested", "Solicitadas"],
  transferShipped: ["Shipped", "Enviadas"],
  transferInTransit: ["On the way", "A caminho"],
  transferReceived: ["Received", "Recebidas"],
  transferDamaged: ["Damaged", "Avariadas"],
  transferLost: ["Lost", "Extraviadas"],
  transferChoose: ["Choose…", "Escolha…"],
  transferSamePlace: ["Choose two different locations.", "Escolha dois locais diferentes."],
  transferAddProduct: ["Add a product", "Adicionar um produto"],
  transferAtSource: ["Stock at source", "Estoque na origem"],
  transferRemoveProduct: ["Remove {title}", "Remover {title}"],
  transferNoLines: ["Search for the products that you want to move.", "Busque os produtos que você quer transferir."],
  transferNeedsLines: ["Add at least one product.", "Adicione pelo menos um produto."],
  transferCreate: ["Create transfer", "Criar transferência"],
  transferCreateHint: ["No stock moves until you ship the transfer.", "O estoque só muda quando você envia a transferência."],
  transferCreated: ["Transfer created.", "Transferência criada."],
  transferShip: ["Ship", "Enviar"],
  transferShipText: [
    "These units leave the stock of {store}. You can ship the rest later.",
    "Estas unidades saem do estoque de {store}. Você pode enviar o restante depois."],
  transferLeftToShip: ["Left to ship", "Falta enviar"],
  transferShipDone: ["Goods shipped.", "Mercadorias enviadas."],
  transferReceive: ["Receive", "Receber"],
  transferReceiveText: [
    "Enter what has arrived at {store}. Units that you leave out stay on the way.",
    "Informe o que chegou em {store}. As unidades que você não informar continuam a caminho."],
  transferGood: ["Good", "Em bom estado"],
  transferReceiveDone: ["Goods received.", "Mercadorias recebidas."],
  transferCancel: ["Cancel transfer", "Cancelar transferência"],
  transferKeep: ["Keep it", "Manter"],
  transferCancelText: [
    "Nothing more can be shipped or received. This can’t be undone.",
    "Nada mais poderá ser enviado nem recebido. Não é possível desfazer."],
  transferCancelReturns: [
    { one: "The {count} unit that is on the way goes back into the stock of {store}.",
      other: "The {count} units that are on the way go back into the stock of {store}." },
    { one: "A {count} unidade a caminho volta para o estoque de {store}.", other: "As {count} unidades a caminho voltam para o estoque de {store}." }],
  transferCancelDone: ["Transfer cancelled.", "Transferência cancelada."],
  transferShipTitle: ["Ship transfer {id}", "Enviar a transferência {id}"],
  transferReceiveTitle: ["Receive transfer {id}", "Receber a transferência {id}"],
  transferCancelTitle: ["Cancel transfer {id}", "Cancelar a transferência {id}"],
});

"""##
        ),
        EmbeddedFile(
name: "office-transfers.js",
text: ##"""
// The back office's screen "Transfers": the list, and one transfer with its shipment, arrival and cancellation.
import "./office-transfers-words.js";
import { segment } from "./api.js";
import { h } from "./dom.js";
import { isMine, locationName, may, read } from "./office-data.js";
import { dialog, filter, locationFilter, toolbar } from "./office-forms.js";
import { sum, unitsTable } from "./office-lines.js";
import { badge, button, card, emptyState, facts, link, locationCell, productCell, table, when } from "./office-parts.js";
import { newTransfer } from "./office-transfers-new.js";
import { write } from "./office-write.js";
import { t } from "./text.js";

/** @typedef {import("./office-view.js").View} View */

const FILTERS = ["overdue", "closed", "all"];

/** @param {any} line */
const unshipped = (line) => line.requested - line.shipped;
/** @param {any} line */
const inTransit = (line) => line.inTransit;

/** @param {any} transfer */
function status({ state, lines, overdue }) {
  const label = state === "IN_TRANSIT" && !sum(lines, inTransit) ? "transferPartlyShipped" : `transfer_${state}`;
  return h("div", { class: "actions" },
    badge(state === "IN_TRANSIT" ? "info" : state === "CLOSED" ? "good" : "plain", t(label)), overdue && badge("warn", t("transferOverdue")));
}

/** @param {any} transfer */
function ship({ transfer, from, lines }) {
  const units = unitsTable({ lines, limitLabel: t("transferLeftToShip"), limit: unshipped, columns: { quantity: t("transferUnits") } });
  dialog({
    title: t("transferShipTitle", { id: transfer }), lead: t("transferShipText", { store: locationName(from) }), isWide: true,
    body: units.node, submit: t("transferShip"),
    action: async () => {
      await write(`/v1/transfers/${segment(transfer)}/ship`, { lines: units.entered().map(({ sku, quantity }) => ({ sku, quantity })) });
      return t("transferShipDone");
    },
  });
}

/** @param {any} transfer */
function receive({ transfer, to, lines }) {
  const columns = { ok: t("transferGood"), rejected: t("transferDamaged"), lost: t("transferLost") };
  const units = unitsTable({ lines, limitLabel: t("transferInTransit"), limit: inTransit, columns });
  dialog({
    title: t("transferReceiveTitle", { id: transfer }), lead: t("transferReceiveText", { store: locationName(to) }), isWide: true,
    body: units.node, submit: t("transferReceive"),
    action: async () => {
      await write(`/v1/transfers/${segment(transfer)}/arrive`, { lines: units.entered().map(({ sku, ok, rejected, lost }) => ({ sku, ok, rejected, lost })) });
      return t("transferReceiveDone");
    },
  });
}

/** @param {any} transfer */
function cancel({ transfer, from, lines }) {
  const count = sum(lines, inTransit);
  dialog({
    title: t("transferCancelTitle", { id: transfer }), lead: t("transferCancelText"), isDangerous: true,
    body: count > 0 && h("p", {}, t("transferCancelReturns", { count, store: locationName(from) })), submit: t("transferCancel"), dismiss: t("transferKeep"),
    action: async () => {
      await write(`/v1/transfers/${segment(transfer)}/cancel`, {});
      return t("transferCancelDone");
    },
  });
}

/**
 * Returns the buttons for the caller's side of an open transfer: the source ships and cancels, and the destination receives.
 * @param {any} transfer
 */
function actions(transfer) {
  if (!may("stock") || !["DRAFT", "IN_TRANSIT"].includes(transfer.state)) return null;
  const receives = isMine(transfer.to) && sum(transfer.lines, inTransit) > 0;
  return [
    receives && button(t("transferReceive"), () => receive(transfer), { kind: "primary" }),
    isMine(transfer.from) && sum(transfer.lines, unshipped) > 0 && button(t("transferShip"), () => ship(transfer), { kind: receives ? "" : "primary" }),
    isMine(transfer.from) && button(t("transferCancel"), () => cancel(transfer)),
  ];
}

/** @param {any} transfer */
const details = (transfer) => [
  card(null, facts([
    [t("officeStatus"), status(transfer)],
    [t("transferFrom"), locationCell(transfer.from)],
    [t("transferTo"), locationCell(transfer.to)],
    [t("transferCreatedAt"), when(transfer.createdAt)],
    [t("transferChangedAt"), when(transfer.changedAt)],
    transfer.document && [t("transferDocument"), transfer.document],
  ])),
  card({ title: t("transferProducts"), actions: actions(transfer) }, table({
    label: t("transferProducts"), rows: transfer.lines, key: (line) => line.sku,
    columns: [
      { label: t("officeProduct"), cell: (line) => productCell(line) },
      { label: t("transferRequested"), kind: "number", cell: (line) => line.requested },
      { label: t("transferShipped"), kind: "number", cell: (line) => line.shipped },
      { label: t("transferInTransit"), kind: "number", cell: inTransit },
      { label: t("transferReceived"), kind: "number", cell: (line) => line.received },
      { label: t("transferDamaged"), kind: "number", cell: (line) => line.rejected },
      { label: t("transferLost"), kind: "number", cell: (line) => line.lost },
    ],
  })),
];

/**
 * @param {View} view
 * @param {string} id
 */
function showTransfer(view, id) {
  view.title(t("transferTitle", { id }), { back: ["/office/transfers", t("officeScreen_transfers")] });
  view.add(view.live(async () => (await read("/v1/transfers", { transfer: id })).transfers[0] ?? null,
    (transfer) => (transfer ? details(transfer) : card(null, emptyState(t("transferMissing"), t("transferMissingHint"))))));
}

/** @param {View} view */
async function showList(view) {
  /** @param {string} kind */
  const create = (kind) => may("stock") && button(t("transferNew"), () => newTransfer({ from: view.query.location }), { kind });
  view.title(t("officeScreen_transfers"), { actions: create("primary") });
  view.add(card(null,
    toolbar(filter(view, "filter", t("transfersShow"), [["", t("transfers_open")], ...FILTERS.map((name) => [name, t(`transfers_${name}`)])]), locationFilter(view)),
    view.list({
      path: "/v1/transfers", parameters: () => ({ state: view.query.filter, location: view.query.location }), member: "transfers",
      label: t("officeScreen_transfers"), key: (row) => row.transfer,
      columns: [
        { label: t("transferName"), cell: (row) => h("div", { class: "named" },
          link(`/office/transfers/${segment(row.transfer)}`, row.transfer), row.document && h("span", { class: "muted small" }, row.document)) },
        { label: t("transferFrom"), cell: (row) => locationName(row.from) },
        { label: t("transferTo"), cell: (row) => locationName(row.to) },
        { label: t("officeStatus"), cell: status },
        { label: t("transferChangedAt"), cell: (row) => when(row.changedAt) },
        { label: t("transferUnits"), kind: "number", cell: (row) => sum(row.lines, (line) => line.requested) },
      ],
      empty: () => emptyState(t("transfersNone"), t("transfersNoneHint"), create("")),
    })));
  const { new: opensForm, sku, to } = view.query;
  if (!opensForm || !may("stock")) return;
  // Going back to this address must not open the form again.
  view.setQuery({ new: "", sku: "", to: "" });
  const item = sku && await read(`/v1/items/${segment(sku)}`).catch(() => null);
  if (!view.isClosed) newTransfer({ item, to });
}

/** @param {View} view */
export function show(view) {
  return view.path.length ? showTransfer(view, view.path[0]) : showList(view);
}

"""##
        ),
        EmbeddedFile(
name: "office-view.js",
text: ##"""
// One visit to a screen: its heading, its URL's query, and the regions that follow the ledger.
import { Failure } from "./api.js";
import { h } from "./dom.js";
import { read, reloaders, url } from "./office-data.js";
import { button, exportLink, failureText, link, notice, table } from "./office-parts.js";
import { t } from "./text.js";

/** @typedef {import("./office-data.js").Parameters} Parameters */

const PAGE_SIZE = 50;
/** A screen stays invisible until its data has arrived, so that nothing jumps, but no longer than this. */
const REVEAL_TIMEOUT = 1500;
const FOCUSABLE = "a[href], button, input, select, textarea, summary, [tabindex]";

/** Resolves when no mouse button or finger is down. A redraw in between would swallow the click. */
let pointerReleased = Promise.resolve();
addEventListener("pointerdown", () => {
  pointerReleased = new Promise((resolve) => {
    const listening = new AbortController();
    const release = () => {
      listening.abort();
      setTimeout(resolve);
    };
    // A native menu takes the `pointerup`, so the next movement without a button counts too.
    addEventListener("pointermove", (event) => event.buttons || release(), { signal: listening.signal });
    for (const name of ["pointerup", "pointercancel", "keydown"]) addEventListener(name, release, { signal: listening.signal });
  });
});

/**
 * Replaces a region's content, and moves the focus to the control that corresponds to the focused one.
 * @param {HTMLElement} region
 * @param {unknown} content
 */
function redraw(region, content) {
  /** @param {Element} node */
  const identity = (node) => [node.closest("[data-key]")?.getAttribute("data-key"), node.tagName, node.getAttribute("href") ?? node.textContent].join();
  const focused = region.contains(document.activeElement) ? identity(document.activeElement) : null;
  const opened = [...region.querySelectorAll("details[open] > summary")].map(identity);
  // New tables are shorter until they are stacked, and a page that shrinks loses its scroll position.
  region.style.minHeight = `${region.offsetHeight}px`;
  requestAnimationFrame(() => { region.style.minHeight = ""; });
  region.replaceChildren(...h("div", {}, content).childNodes);
  for (const summary of region.querySelectorAll("summary")) {
    if (opened.includes(identity(summary))) summary.parentElement.setAttribute("open", "");
  }
  if (focused === null) return;
  const successor = [...region.querySelectorAll(FOCUSABLE)].find((node) => identity(node) === focused);
  (successor instanceof HTMLElement || successor instanceof SVGElement ? successor : region).focus({ preventScroll: true });
}

/**
 * Shows another screen, as a click on a link would.
 * @param {string} path
 */
export function go(path) {
  history.pushState(null, "", path);
  dispatchEvent(new PopStateEvent("popstate"));
}

export class View {
  /** @type {Set<() => Promise<void>>} */
  #regions = new Set();
  /** @type {Promise<unknown>[]} */
  #firstLoads = [];
  /** @type {(() => void)[]} */
  #cleanups = [];
  #header = h("div", { class: "heading" });
  #pathname = location.pathname;

  /**
   * @param {string} name
   * @param {string[]} path The decoded segments after the screen's name.
   */
  constructor(name, path) {
    this.path = path;
    /** @type {Record<string, string>} */
    this.query = Object.fromEntries(new URLSearchParams(location.search));
    this.isClosed = false;
    /** A screen with a form replaces this, so that leaving asks first. */
    this.hasUnsavedChanges = () => false;
    this.heading = h("h1", { tabindex: -1 });
    this.node = h("div", { class: "screen", "data-screen": name, "aria-busy": "true" }, this.#header);
  }

  /** @param {() => Promise<void>} build */
  async open(build) {
    const reveal = () => this.node.classList.add("revealed");
    const timer = setTimeout(reveal, REVEAL_TIMEOUT);
    try {
      await build();
      // A region's first drawing may add further regions.
      while (this.#firstLoads.length) await this.#firstLoads.shift();
    } catch (failure) {
      this.add(notice("bad", failureText(failure), button(t("tryAgain"), () => location.reload())));
      if (!(failure instanceof Failure)) console.error(failure);
    }
    clearTimeout(timer);
    reveal();
    this.node.removeAttribute("aria-busy");
  }

  close() {
    this.isClosed = true;
    for (const cleanup of this.#cleanups) cleanup();
    for (const dialog of document.querySelectorAll("dialog")) {
      if (dialog.matches(".dialog")) dialog.close();
    }
  }

  /** @param {() => void} cleanup Runs when the user leaves the screen. */
  onClose(cleanup) {
    if (this.isClosed) cleanup();
    else this.#cleanups.push(cleanup);
  }

  get address() { return url(this.#pathname, this.query); }

  mayLeave() { return !this.hasUnsavedChanges() || confirm(t("officeLeave")); }

  /**
   * Sets the heading, with a line below it, a link to the parent screen, and buttons beside it.
   * @param {string} text
   * @param {{ lead?: unknown, back?: [string, string], actions?: unknown }} more `back` is a path and a label.
   */
  title(text, { lead, back, actions } = {}) {
    if (this.isClosed) return;
    document.title = `${text} · Estoque`;
    this.heading.textContent = text;
    this.#header.replaceChildren(
      h("div", { class: "heading-text" }, back && link(back[0], back[1], "back"), this.heading, lead ? h("p", { class: "muted" }, lead) : null),
      h("div", { class: "actions" }, actions));
  }

  /** @param {unknown[]} nodes */
  add(...nodes) { this.node.append(...h("div", {}, nodes).childNodes); }

  /**
   * Changes the URL's query, and reloads the regions without rebuilding the screen. An empty value removes a parameter.
   * @param {Record<string, string>} changes
   */
  setQuery(changes) {
    if (this.isClosed) return;
    this.query = Object.fromEntries(Object.entries({ ...this.query, ...changes }).filter(([, value]) => value));
    history.replaceState(null, "", this.address);
    return this.reload();
  }

  reload() { return Promise.all([...this.#regions].map((load) => load())); }

  /**
   * Returns a region that shows `draw(await load())`, and is drawn again whenever the loaded data differs.
   * @template T
   * @param {() => Promise<T>} load
   * @param {(data: T) => unknown} draw
   * @param {{ isLive?: boolean }} options A region that isn't live reloads only on `setQuery` and `reload`.
   * @returns {HTMLElement}
   */
  live(load, draw, { isLive = true } = {}) {
    const region = h("div", { class: "region", tabindex: -1 }, h("p", { class: "muted loading" }, t("officeLoading")));
    let shown = "";
    let turn = 0;
    let isLoading = false;
    let isOutdated = false;
    /** @param {boolean} isRefresh A failed refresh leaves the last data on the screen, unless access was lost. */
    const update = async (isRefresh) => {
      const mine = ++turn;
      isLoading = true;
      isOutdated = false;
      try {
        const data = await load();
        await pointerReleased;
        const text = JSON.stringify([data, this.query]);
        if (mine === turn && !this.isClosed && text !== shown) {
          redraw(region, draw(data));
          shown = text;
        }
      } catch (failure) {
        if (!(failure instanceof Failure)) console.error(failure);
        if (mine === turn && !(isRefresh && shown && failure.isUncertain)) {
          shown = "";
          redraw(region, notice("bad", failureText(failure), button(t("tryAgain"), () => update(false))));
        }
      }
      if (mine !== turn) return;
      isLoading = false;
      if (isOutdated && !this.isClosed) update(true);
    };
    const refresh = () => {
      if (isLoading) isOutdated = true;
      else update(true);
    };
    this.#regions.add(() => update(false));
    if (isLive) reloaders.add(refresh);
    this.onClose(() => reloaders.delete(refresh));
    this.#firstLoads.push(update(false));
    return region;
  }

  /**
   * Returns a live table of a paged route, with buttons for the pages and a link to its export.
   * @param {object} list
   * @param {string} list.path
   * @param {() => Parameters} [list.parameters] When they change, the list returns to its first page.
   * @param {string} list.member The key of the rows in the route's answer.
   * @param {string} list.label
   * @param {import("./office-parts.js").Column[] | ((page: any) => import("./office-parts.js").Column[])} list.columns
   * @param {(row: any) => string} list.key
   * @param {() => unknown} list.empty
   * @param {(page: any) => unknown} [list.above] Draws what belongs above the table.
   * @param {boolean} [list.exports]
   * @param {number} [list.pageSize]
   * @param {boolean} [list.isLive] A list with input fields must not be redrawn while the user types.
   * @param {(failure: Failure) => boolean} [list.isNoMatch] Whether a failed read means that the list is empty.
   */
  list({ path, parameters = () => ({}), member, label, columns, key, empty, above, exports = true, pageSize = PAGE_SIZE, isLive = true, isNoMatch }) {
    /** @type {string[]} The tokens that led to the current page. */
    let tokens = [];
    let address = "";
    const load = async () => {
      if (address !== url(path, parameters())) tokens = [];
      address = url(path, parameters());
      const asked = address;
      let page = await read(asked, { page_size: pageSize, page_token: tokens.at(-1) }).catch((failure) => {
        if (isNoMatch?.(failure)) return { [member]: [] };
        throw failure;
      });
      // The server bounds the work for one page, so a rare filter can yield an empty page that isn't the last.
      while (!page[member].length && page.nextPageToken && asked === address && !this.isClosed) {
        page = await read(asked, { page_size: pageSize, page_token: page.nextPageToken });
      }
      return { page, depth: tokens.length };
    };
    /** @param {string[]} next */
    const turnTo = async (next) => {
      tokens = next;
      await this.reload();
      if (region.getBoundingClientRect().top < 0) region.scrollIntoView();
    };
    const region = this.live(load, ({ page, depth }) => {
      if (!page[member].length && !depth) return [above?.(page), empty()];
      return [above?.(page), table({ label, columns: Array.isArray(columns) ? columns : columns(page), rows: page[member], key }),
        h("div", { class: "pager" }, exports && exportLink(address),
          (depth > 0 || Boolean(page.nextPageToken)) && h("div", { class: "actions" },
            button(t("officePrevious"), () => turnTo(tokens.slice(0, depth - 1)), { disabled: !depth }),
            button(t("officeNext"), () => turnTo([...tokens.slice(0, depth), page.nextPageToken]), { disabled: !page.nextPageToken })))];
    }, { isLive });
    return region;
  }
}

"""##
        ),
        EmbeddedFile(
name: "office-words.js",
text: ##"""
// The words that all screens of the back office share.
import { words } from "./words.js";

/**
 * Adds texts, each as a pair of English and Portuguese.
 * @param {Record<string, (string | { one: string, other: string })[]>} texts
 */
export function addWords(texts) {
  for (const [key, [english, portuguese]] of Object.entries(texts)) {
    Object.assign(words.en, { [key]: english });
    Object.assign(words["pt-BR"], { [key]: portuguese });
  }
}

addWords({
  officeTitle: ["Back office", "Retaguarda"],
  officeMenu: ["Menu", "Menu"],
  officeMessages: ["Messages", "Mensagens"],
  officeScreen_today: ["Today", "Hoje"],
  officeScreen_products: ["Products", "Produtos"],
  officeScreen_stock: ["Stock", "Estoque"],
  officeScreen_reorder: ["Reordering", "Reposição"],
  officeScreen_transfers: ["Transfers", "Transferências"],
  officeScreen_counts: ["Counts", "Contagens"],
  officeScreen_orders: ["Orders", "Pedidos"],
  officeScreen_purchases: ["Purchases", "Compras"],
  officeScreen_invoices: ["Invoices", "Notas fiscais"],
  officeScreen_suppliers: ["Suppliers", "Fornecedores"],
  officeScreen_stores: ["Stores", "Lojas"],
  officeScreen_conflicts: ["Conflicts", "Conflitos"],
  officeScreen_costs: ["Costs", "Custos"],
  officeScreen_reports: ["Reports", "Relatórios"],
  officeScreen_files: ["Files", "Arquivos"],
  officeScreen_people: ["People", "Pessoas"],
  officeRole_admin: ["Administrator", "Administrador"],
  officeRole_manager: ["Manager", "Gerente"],
  officeRole_operator: ["Operator", "Operador"],
  officeRole_store: ["Store staff", "Equipe da loja"],
  officeRole_channel: ["Sales channel", "Canal de vendas"],
  officeRole_reader: ["Reader", "Leitor"],
  officeNoScreen: ["Page not found", "Página não encontrada"],
  officeNoScreenHint: ["This page doesn’t exist, or your role doesn’t include it.", "Esta página não existe ou não faz parte do seu perfil."],
  officeLoading: ["Loading …", "Carregando …"],
  officeLeave: ["Leave without saving your changes?", "Sair sem salvar as alterações?"],
  officeCancel: ["Cancel", "Cancelar"],
  officeClose: ["Close", "Fechar"],
  officeDismiss: ["Dismiss", "Dispensar"],
  officeSave: ["Save", "Salvar"],
  officeSaved: ["Saved.", "Salvo."],
  officeRemove: ["Remove", "Remover"],
  officePrevious: ["Previous", "Anterior"],
  officeNext: ["Next", "Próxima"],
  officeExport: ["Export", "Exportar"],
  officeActions: ["Actions", "Ações"],
  officeProduct: ["Product", "Produto"],
  officeLocation: ["Location", "Local"],
  officeAllLocations: ["All locations", "Todos os locais"],
  officeQuantity: ["Quantity", "Quantidade"],
  officeStatus: ["Status", "Situação"],
  officeReason: ["Reason", "Motivo"],
  officeWhen: ["When", "Quando"],
  officeUnits: [{ one: "{count} unit", other: "{count} units" }, { one: "{count} unidade", other: "{count} unidades" }],
  officeFindProduct: ["Find a product", "Buscar produto"],
  officeFindProductHint: ["Name, code or barcode", "Nome, código ou código de barras"],
  officeNoMatch: ["No product matches “{text}”.", "Nenhum produto corresponde a “{text}”."],
  officeJustNow: ["just now", "agora mesmo"],
  officeLive: ["Live", "Ao vivo"],
  officeKnownThrough: ["Offline since {time}", "Sem conexão desde {time}"],
  officeNeverReported: ["Hasn’t reported yet", "Ainda não enviou dados"],
  officeIncomplete: ["incomplete", "incompleto"],
  officeChart: [
    "Chart: {label}. The highest value is {most}. Use the arrow keys to read each value.",
    "Gráfico: {label}. O maior valor é {most}. Use as setas para ler cada valor."],
  officeOffline: [
    "The server isn’t answering, so these numbers may be out of date. Reconnecting …",
    "O servidor não responde, e estes números podem estar desatualizados. Reconectando …"],
  officeNoLeader: [
    "Changes can’t be saved right now: the servers have no leader. These numbers may be out of date.",
    "Não é possível salvar agora: os servidores estão sem líder. Estes números podem estar desatualizados."],
  officeSignedOut: ["Sign in to continue.", "Entre para continuar."],
  officeForbidden: ["Your role doesn’t allow this. Ask your administrator for access.", "Seu perfil não permite isso. Peça acesso ao administrador."],
  officeBusy: ["The server can’t answer right now. Try again in a moment.", "O servidor não pode responder agora. Tente de novo em instantes."],
  officeFailed: ["Something went wrong. Reload the page and try again.", "Algo deu errado. Recarregue a página e tente de novo."],
  officeNotFound: ["This wasn’t found. Check the address.", "Não encontrado. Confira o endereço."],
  officeUpgrading: [
    "This becomes available once all servers are upgraded. Nothing was changed.",
    "Isso fica disponível quando todos os servidores forem atualizados. Nada foi alterado."],
  officeShort: [
    "Not enough stock of {sku} at {location}: {requested} needed, {available} available.",
    "Estoque insuficiente de {sku} em {location}: necessário {requested}, disponível {available}."],
  officeUnknownWrite: [
    "We don’t know whether “{label}” was saved. Trying again is safe: it won’t be saved twice.",
    "Não sabemos se “{label}” foi salvo. Pode tentar de novo: nada será salvo duas vezes."],
  officeFailure_OUTCOME_UNKNOWN: [
    "We don’t know whether this was saved, because no answer arrived. Trying again is safe: it won’t be saved twice.",
    "Não sabemos se isto foi salvo, porque a resposta não chegou. Pode tentar de novo: nada será salvo duas vezes."],
  officeFailure_NO_LEADER: [
    "The servers have no leader right now, so nothing was changed. Try again in a moment.",
    "Os servidores estão sem líder agora, então nada foi alterado. Tente de novo em instantes."],
  officeFailure_OVERLOADED: [
    "The server is busy, and nothing was changed. Try again in a moment.",
    "O servidor está ocupado, e nada foi alterado. Tente de novo em instantes."],
  officeFailure_STOCK_REMAINS: [
    "There is still stock, so nothing was changed. Sell the remaining units or write them off first.",
    "Ainda há estoque, então nada foi alterado. Venda as unidades restantes ou dê baixa nelas antes."],
  officeFailure_UNREACHABLE: ["The server isn’t answering. Check your connection.", "O servidor não responde. Confira sua conexão."],
  officeFailure_VERSION_MISMATCH: [
    "Someone else changed this in the meantime, so nothing was saved. Review the current values, and try again.",
    "Outra pessoa alterou isto nesse meio-tempo, então nada foi salvo. Confira os valores atuais e tente de novo."],
});

"""##
        ),
        EmbeddedFile(
name: "office-write.js",
text: ##"""
// Sends the back office's writes. A write keeps its idempotency key until its outcome is known, so it is applied at most once.
import { ask, Failure, post, uuid } from "./api.js";
import { reloadAt } from "./office-data.js";
import { button, failureText, notice, toast } from "./office-parts.js";
import { t } from "./text.js";

const ATTEMPTS = 4;
const TIMEOUT = 12_000;
/** @param {number} attempt */
const pause = (attempt) => new Promise((resume) => setTimeout(resume, 250 * 2 ** attempt));
/** With these reasons the node says that it didn't pass the write on to the log. */
const NOT_SENT = new Set(["NO_LEADER", "TERM_NOT_OPEN", "LEADERSHIP_MOVING", "NOT_READY", "OVERLOADED", "TOO_MANY_CONNECTIONS", "WRITES_REFUSED"]);

/** @type {Map<string, { key: string, path: string, body: unknown, label: string }>} The writes of unknown outcome, by request. */
const unknown = new Map();

/** The write may or may not have been applied. The same path and body are sent with the same key next time. */
export class UnknownOutcome extends Failure {
  constructor() { super(504, { reason: "OUTCOME_UNKNOWN" }); }
}

/**
 * Sends a write, and returns its answer once reads include it.
 * Throws `UnknownOutcome`, or a `Failure` if the write certainly wasn't applied.
 * @param {string} path
 * @param {unknown} body
 * @param {string} [label] Names the write in the message about an unknown outcome.
 * @param {string} [savedKey] The idempotency key, if the caller keeps it across reloads of the page.
 * @returns {Promise<any>}
 */
export async function write(path, body, label = (document.querySelector("dialog[open] h2") ?? document.querySelector("h1")).textContent, savedKey = null) {
  const request = JSON.stringify([path, body]);
  const key = unknown.get(request)?.key ?? savedKey ?? uuid();
  let mayBeApplied = unknown.has(request);
  try {
    for (let attempt = 1; ; attempt += 1) {
      try {
        const { data } = await post(path, body, TIMEOUT, { "idempotency-key": key });
        unknown.delete(request);
        await reloadAt(data.position);
        return data;
      } catch (failure) {
        // These statuses come before the ledger looks up the key, so they say nothing about an earlier attempt.
        if (!failure.isUncertain && !(mayBeApplied && [401, 403, 429].includes(failure.status))) {
          unknown.delete(request);
          throw failure;
        }
        mayBeApplied ||= !NOT_SENT.has(failure.reason);
        if (attempt === ATTEMPTS) {
          if (!mayBeApplied) throw new Failure(503, { reason: failure.reason === "OVERLOADED" ? "OVERLOADED" : "NO_LEADER" });
          unknown.set(request, { key, path, body, label });
          throw new UnknownOutcome();
        }
        await pause(attempt);
      }
    }
  } finally {
    showUnknownWrites();
  }
}

/**
 * Sends a request about an import, and repeats it with the same key while its outcome is unknown.
 * @param {string} address
 * @param {File | null} [file]
 * @param {number} [timeout]
 * @returns {Promise<any>} The import's state.
 */
export async function writeImport(address, file = null, timeout = TIMEOUT) {
  const headers = { "idempotency-key": uuid(), ...(file && { "content-type": "application/octet-stream" }) };
  for (let attempt = 1; ; attempt += 1) {
    try {
      return (await ask(address, { method: "POST", body: file, headers }, timeout)).data;
    } catch (failure) {
      if (!failure.isUncertain || NOT_SENT.has(failure.reason) || attempt === ATTEMPTS) throw failure;
      await pause(attempt);
    }
  }
}

/** Lists the writes of unknown outcome on every screen, until each is settled or dismissed. */
export function showUnknownWrites() {
  document.getElementById("unknown").replaceChildren(...[...unknown].map(([request, { path, body, label }]) => notice("warn",
    t("officeUnknownWrite", { label }),
    button(t("tryAgain"), async (event) => {
      if (event.target instanceof HTMLButtonElement) event.target.disabled = true;
      toast(await write(path, body, label).then(() => t("officeSaved"), failureText));
    }),
    button(t("officeDismiss"), () => {
      unknown.delete(request);
      showUnknownWrites();
    }, { kind: "quiet" }))));
}

// The keys are only in memory, because a body can contain a token or a customer's details.
addEventListener("beforeunload", (event) => {
  if (unknown.size) event.preventDefault();
});

"""##
        ),
        EmbeddedFile(
name: "office.css",
text: ##"""
/* The back office's frame: the bar, the menu, the screen and the messages. */
.office { font-size: .94rem; }
.office .bar-inner { max-width: none; padding: .35rem 1.25rem; flex-wrap: nowrap; gap: 1rem; }
.caller { flex: 1; min-width: 0; text-align: right; font-size: .85rem; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.office .signout { flex: none; min-width: 24px; }
.frame { flex: 1; display: grid; grid-template-columns: 13.5rem minmax(0, 1fr); }
.office main { max-width: 82rem; padding: 1.5rem clamp(.75rem, 2.5vw, 2rem) 5rem; }
.menu { display: none; }
.screens { border-right: 1px solid var(--line); }
.screens ul { position: sticky; top: 0; list-style: none; margin: 0; padding: 1rem .75rem; display: grid; gap: 2px; }
.screens a { display: flex; align-items: center; gap: .7rem; min-height: 40px; padding: 0 .75rem; border-radius: 8px; color: var(--ink); text-decoration: none; font-weight: 500; }
.screens a:hover { background: var(--raised); }
.screens a[aria-current] { background: var(--accent-soft); color: var(--accent); font-weight: 650; }
.screens svg { flex: none; width: 20px; height: 20px; fill: none; stroke: currentColor; stroke-width: 1.5; stroke-linecap: round; stroke-linejoin: round; }
.screen, .region, .stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: 1rem; align-content: start; }
.screen:not(.revealed) { visibility: hidden; }
.region:empty { display: none; }
.region:focus-visible, .heading h1:focus-visible { outline: none; }
.heading { display: flex; flex-wrap: wrap; align-items: flex-end; justify-content: space-between; gap: .75rem 1.5rem; }
.heading-text { display: grid; gap: .25rem; justify-items: start; min-width: 0; overflow-wrap: anywhere; }
.heading h1 { font-size: clamp(1.45rem, 4vw, 1.8rem); }
.back { min-height: 24px; font-size: .875rem; text-decoration: none; }
.back::before { content: "‹ " / ""; }
.messages { position: fixed; z-index: 10; inset: auto 0 1rem; margin: 0 auto; width: min(40rem, 100vw - 1.5rem); pointer-events: none; }
.messages .notice { margin-top: .5rem; box-shadow: var(--shadow); border: 1px solid var(--warn); }
.messages .button { pointer-events: auto; }
/* A locked form has its own button for the retry, which would send a new write once this one had settled it. */
.office:has(dialog[open], .fields:disabled) #unknown { display: none; }
.toast { width: fit-content; margin: .5rem auto 0; padding: .65rem 1.1rem; border-radius: 10px; background: var(--ink); color: var(--paper); box-shadow: var(--shadow); overflow-wrap: anywhere; }
@media (max-width: 999px) {
  .office .bar-inner { padding-inline: .25rem .75rem; gap: .5rem; }
  .frame { display: block; }
  .menu { display: grid; place-items: center; flex: none; width: 44px; height: 44px; padding: 0; border: 0; background: none; cursor: pointer; }
  .menu::before { content: ""; width: 20px; height: 16px; border-block: 2px solid; background: linear-gradient(currentColor 0 0) center / 100% 2px no-repeat; }
  .screens { display: none; border-right: 0; border-bottom: 1px solid var(--line); background: var(--surface); }
  .office:has(.menu[aria-expanded="true"]) .screens { display: block; }
  .screens ul { grid-template-columns: repeat(auto-fill, minmax(9.5rem, 1fr)); padding: .5rem; }
  .screens a { min-height: 44px; }
  .office main { padding-top: 1rem; }
}
@media (max-width: 560px) {
  .caller { visibility: hidden; }
  .office .brand img { display: none; }
}
@media print {
  .office :is(.bar, .screens, .messages, .skip, .toolbar, .actions, .pager, .back, .tabs) { display: none; }
  .frame { display: block; }
}

"""##
        ),
        EmbeddedFile(
name: "office.html",
text: ##"""
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="description" content="Manage the products, stock and orders of all stores.">
<title>Back office · Estoque</title>
<link rel="icon" href="/assets/icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="/assets/base.css">
<link rel="stylesheet" href="/assets/office.css">
<link rel="stylesheet" href="/assets/office-parts.css">
<link rel="stylesheet" href="/assets/office-documents.css">
<link rel="stylesheet" href="/assets/office-catalogue.css">
<link rel="stylesheet" href="/assets/office-desk.css">
<link rel="modulepreload" href="/assets/api.js">
<link rel="modulepreload" href="/assets/dom.js">
<link rel="modulepreload" href="/assets/reasons.js">
<link rel="modulepreload" href="/assets/signin.js">
<link rel="modulepreload" href="/assets/text.js">
<link rel="modulepreload" href="/assets/words.js">
<link rel="modulepreload" href="/assets/office-data.js">
<link rel="modulepreload" href="/assets/office-forms.js">
<link rel="modulepreload" href="/assets/office-parts.js">
<link rel="modulepreload" href="/assets/office-view.js">
<link rel="modulepreload" href="/assets/office-words.js">
<link rel="modulepreload" href="/assets/office-write.js">
<script type="module" src="/assets/office.js"></script>
</head>
<body class="office">
<a class="skip" href="#main" data-text="skip">Skip to the content</a>
<header class="bar">
  <div class="bar-inner">
    <button type="button" id="menu" class="menu" aria-expanded="false" aria-controls="screens" aria-label="Menu" data-label="officeMenu"></button>
    <a class="brand" href="/office"><img src="/assets/icon.svg" alt="" width="26" height="26"><span>Estoque</span></a>
    <span id="caller" class="caller muted"></span>
    <div class="language" role="group" aria-label="Language" data-label="language">
      <button type="button" lang="en" data-language="en" aria-pressed="true" aria-label="English">EN</button>
      <button type="button" lang="pt-BR" data-language="pt-BR" aria-pressed="false" aria-label="Português">PT</button>
    </div>
  </div>
</header>
<div class="frame">
  <nav id="screens" class="screens" aria-label="Back office" data-label="officeTitle"></nav>
  <main id="main" tabindex="-1"><noscript><p class="empty">Turn on JavaScript to use the back office.</p></noscript></main>
</div>
<aside class="messages" aria-label="Messages" data-label="officeMessages">
  <div id="connection" role="status"></div>
  <div id="unknown" role="alert"></div>
  <div id="toast" role="status"></div>
</aside>
<div id="announcer" class="hidden" aria-live="polite" role="status"></div>
</body>
</html>

"""##
        ),
        EmbeddedFile(
name: "office.js",
text: ##"""
// The back office's frame: it signs the user in, shows the screen that the URL names, and reports the connection's state.
import "./office-words.js";
import { h, s, say } from "./dom.js";
import { loadLocations, loadSession, may, session, watchLedger } from "./office-data.js";
import { emptyState, failureText, link, notice } from "./office-parts.js";
import { View } from "./office-view.js";
import { showUnknownWrites } from "./office-write.js";
import { offerSignOut } from "./signin.js";
import { named, onLanguage, startLanguage, t } from "./text.js";

/**
 * The screens, in the order of the menu. `/office/NAME` is shown by `show` in office-NAME.js.
 * @type {{ name: string, icon: string, needs?: string }[]}
 */
const SCREENS = [
  { name: "today", icon: "M3 10l7-6.5 7 6.5M5 8.5V16h10V8.5" },
  { name: "products", icon: "M3 3h6.5l7.5 7.5-6.5 6.5L3 9.5zM6.5 6.5h.1" },
  { name: "stock", icon: "M10 2.5l7 3.5v8l-7 3.5-7-3.5V6zM3 6l7 3.5L17 6M10 9.5v8" },
  { name: "reorder", icon: "M16.5 10a6.5 6.5 0 11-2-4.7M15 2.5v3.5h-3.5M10 7.5v5M7.5 10h5" },
  { name: "transfers", icon: "M3 6.5h13M13 3l3.5 3.5L13 10M17 13.5H4M7 10l-3.5 3.5L7 17" },
  { name: "counts", icon: "M4 3h12v14H4zM7 10l2 2 4-4.5" },
  { name: "orders", icon: "M4 7h12l1 10H3zM7 9V6a3 3 0 016 0v3" },
  { name: "purchases", icon: "M2.5 5h9v8.5h-9zM11.5 8h3.5l2.5 3v2.5h-6M5.5 16h.1M14.5 16h.1" },
  { name: "invoices", icon: "M4.5 2.5h11v15l-2.75-1.5L10 17.5 7.25 16 4.5 17.5zM7.5 7h5M7.5 10.5h5" },
  { name: "suppliers", icon: "M3 17V8l4.5 2.5V8l4.5 2.5V3h5v14z" },
  { name: "stores", icon: "M2.5 8L4 3h12l1.5 5zM4 8v9h12V8M8 17v-5h4v5" },
  { name: "conflicts", icon: "M10 3l8 14H2zM10 8.5v3.5M10 14.5h.1" },
  { name: "reports", icon: "M3 3v14h14M7 13.5V10M11 13.5V5.5M15 13.5V8" },
  { name: "costs", icon: "M2.5 5.5h15v9h-15zM10 8a2 2 0 100 4 2 2 0 000-4M5 10h.1M15 10h.1" },
  { name: "files", icon: "M5 2.5h6l4 4v11H5zM11 2.5v4h4", needs: "imports" },
  { name: "people", icon: "M10 3a3 3 0 100 6 3 3 0 000-6M4 17c0-7 12-7 12 0", needs: "readAccess" },
];

const main = document.getElementById("main");
const menu = document.getElementById("menu");

/** @type {View | null} */
let current = null;

const allowedScreens = () => SCREENS.filter(({ needs }) => !needs || may(needs));

/** @param {string} active */
function drawMenu(active) {
  document.getElementById("screens").replaceChildren(h("ul", {}, allowedScreens().map(({ name, icon }) => h("li", {},
    h("a", { href: name === "today" ? "/office" : `/office/${name}`, "aria-current": name === active && "page" },
      s("svg", { viewBox: "0 0 20 20", "aria-hidden": "true" }, s("path", { d: icon })), t(`officeScreen_${name}`))))));
  menu.setAttribute("aria-expanded", "false");
  const { name, role } = session.caller;
  say(document.getElementById("caller"), name ? `${name} · ${named(`officeRole_${role}`)}` : "");
}

/** Returns the decoded segments after `/office`; a malformed path matches no screen. */
function segments() {
  try {
    return location.pathname.split("/").slice(2).filter(Boolean).map(decodeURIComponent);
  } catch {
    return [location.pathname];
  }
}

/** @param {boolean} takesFocus Whether the user has navigated, so that a screen reader should read the new heading. */
async function showScreen(takesFocus) {
  const [name = "today", ...path] = segments();
  current?.close();
  const view = new View(name, path);
  current = view;
  drawMenu(name);
  main.replaceChildren(view.node);
  if (takesFocus) {
    scrollTo(0, 0);
    // Someone else may have added a store. If this fails, the known locations stay in use.
    loadLocations().catch(() => {});
  }
  await view.open(async () => {
    if (!allowedScreens().some((screen) => screen.name === name)) {
      view.title(t("officeNoScreen"));
      view.add(emptyState(t("officeNoScreenHint"), "", link("/office", t("officeScreen_today"), "button")));
      return;
    }
    view.title(t(`officeScreen_${name}`));
    await (await import(`./office-${name}.js`)).show(view);
  });
  if (takesFocus && view === current && !view.node.contains(document.activeElement)) view.heading.focus({ preventScroll: true });
}

/** @param {MouseEvent} event */
function followLink(event) {
  const anchor = event.target instanceof Element ? event.target.closest("a") : null;
  if (!anchor || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  if (anchor.getAttribute("href") === "#main") {
    // A change of the fragment would count as navigation, and rebuild the screen.
    event.preventDefault();
    main.focus();
  } else if (anchor.origin === location.origin && /^\/office(\/|$)/.test(anchor.pathname) && !anchor.target) {
    event.preventDefault();
    if (!current?.mayLeave()) return;
    history.pushState(null, "", anchor.href);
    showScreen(true);
  }
}

/** @param {string | null} key The text of the problem, or null if the node answers and has a leader. */
function showConnection(key) {
  const place = document.getElementById("connection");
  if (place.textContent !== (key ? t(key) : "")) place.replaceChildren(...(key ? [notice("warn", t(key))] : []));
}

async function start() {
  try {
    await loadSession();
  } catch (failure) {
    main.replaceChildren(h("div", { class: "empty" }, h("h1", {}, t("officeTitle")), h("p", {}, failureText(failure))));
    // After 401 the sign-in dialog is open, and reloads the page.
    if (failure.status !== 401 && failure.status !== 403) setTimeout(start, 2000);
    return;
  }
  addEventListener("popstate", (event) => {
    // Only Back and Forward are trusted events; `go` is called when the work is saved.
    if (event.isTrusted && !current.mayLeave()) history.pushState(null, "", current.address);
    else showScreen(true);
  });
  // A change of language rebuilds the screen.
  document.querySelector(".language").addEventListener("click", (event) => current.mayLeave() || event.stopPropagation(), { capture: true });
  document.addEventListener("click", followLink);
  onLanguage(() => {
    showScreen(false);
    showUnknownWrites();
  });
  showScreen(false);
  watchLedger(showConnection);
}

startLanguage();
offerSignOut();
menu.addEventListener("click", () => menu.setAttribute("aria-expanded", String(menu.getAttribute("aria-expanded") !== "true")));
addEventListener("beforeunload", (event) => {
  if (current?.hasUnsavedChanges()) event.preventDefault();
});
start();

"""##
        ),
        EmbeddedFile(
name: "offline.js",
text: ##"""
// Warns a customer when a cart or an order depends on a store that is offline.
import { get, segment } from "./api.js";
import { h } from "./dom.js";
import { learn, placesOf } from "./lines.js";
import { knownAt } from "./stock.js";
import { t } from "./text.js";

const POLL_INTERVAL_MS = 2000;

/** @typedef {{ sku: string, location: string }} Line */
/** @typedef {Line & { knownThrough: string | null }} OfflineLine */

/**
 * Returns one line for each offline store that the lines name.
 *
 * @param {Line[]} lines
 * @param {boolean} isLinearizable
 * @returns {Promise<OfflineLine[]>}
 */
async function findOffline(lines, isLinearizable) {
  const skuByLocation = new Map(lines.map(({ sku, location }) => [location, sku]));
  const consistency = isLinearizable ? "&consistency=linearizable" : "";
  const found = await Promise.all([...skuByLocation].map(async ([location, sku]) => {
    const { data } = await get(`/v1/availability?sku=${segment(sku)}&location=${segment(location)}${consistency}`);
    const { connected, knownThrough } = data.items[0];
    return connected === false ? [{ sku, location, knownThrough }] : [];
  }));
  return found.flat();
}

/** A notice that names the offline stores among some lines, and updates itself until `end` is called. */
export class OfflineNotice {
  /** The element is empty while all the stores are connected. */
  node = h("div", { class: "offline-notice", role: "status" });
  /**
   * The ids of the stores that the notice names now.
   *
   * @type {string[]}
   */
  locations = [];
  #getLines;
  #onChange;
  #timer;
  #latestQuery = 0;

  /**
   * @param {() => Line[]} getLines Returns the lines that matter at the moment.
   * @param {() => void} [onChange] Is called after the notice has changed.
   */
  constructor(getLines, onChange = () => {}) {
    this.#getLines = getLines;
    this.#onChange = onChange;
    this.#timer = setInterval(() => { if (!document.hidden) this.refresh(); }, POLL_INTERVAL_MS);
  }

  /**
   * Updates the notice. If the node doesn't answer, the notice stays as it is until the next poll.
   *
   * @returns {Promise<void>}
   */
  async refresh() {
    await this.#query(false).catch(() => {});
  }

  /**
   * Updates the notice from the cluster's latest state, and throws if that can't be read.
   *
   * @param {string[]} acknowledged The ids of the stores that the customer knows to be offline.
   * @returns {Promise<boolean>} Whether no other store is offline.
   */
  async verify(acknowledged) {
    const offline = await this.#query(true);
    return offline.every(({ location }) => acknowledged.includes(location));
  }

  /** @returns {void} */
  end() { clearInterval(this.#timer); }

  /**
   * @param {boolean} isLinearizable
   * @returns {Promise<OfflineLine[]>}
   */
  async #query(isLinearizable) {
    const query = ++this.#latestQuery;
    const offline = await findOffline(this.#getLines(), isLinearizable);
    await learn(offline);
    // A slow poll may be about a store that is no longer selected.
    if (isLinearizable || query === this.#latestQuery) this.#draw(offline);
    return offline;
  }

  /**
   * @param {OfflineLine[]} offline
   * @returns {void}
   */
  #draw(offline) {
    this.locations = offline.map(({ location }) => location);
    const texts = offline.map((line) => t(line.knownThrough ? "storeOfflineSince" : "storeOffline", { place: placesOf([line]), when: knownAt(line) }));
    if (texts.length) texts.push(t("storeOfflineOrder"));
    // A screen reader would announce the same text again if it were replaced.
    if (texts.join("") === this.node.textContent) return;
    this.node.replaceChildren(...texts.map((text) => h("p", {}, text)));
    this.#onChange();
  }
}

"""##
        ),
        EmbeddedFile(
name: "ops.css",
text: ##"""
/* The operations page: the storefront's colours, set closer. */
body { font-size: .9375rem; }
main { max-width: 84rem; padding-top: 1.25rem; }
.bar-inner { max-width: 84rem; }
.cluster-name { min-height: 1.2rem; color: var(--muted); font: .85rem/1.4 var(--mono); }
.bar nav { margin-left: auto; display: flex; gap: 1rem; }
.bar nav a { padding: .6rem .1rem; }
.lead { display: flex; flex-wrap: wrap; align-items: baseline; gap: .25rem 1.25rem; margin-bottom: 1.25rem; }
.lead h1 { font-size: 1.9rem; }
.panel { margin-bottom: 1.25rem; min-width: 0; }
main h2 { font-size: 1.2rem; margin-bottom: .75rem; }
.panel h3 { font: 600 .9rem/1.4 var(--sans); letter-spacing: 0; margin: 1.1rem 0 .4rem; }
.panel-head { display: flex; align-items: center; flex-wrap: wrap; gap: .25rem 1rem; margin-bottom: .75rem; }
.panel-head h2 { margin: 0; }
.panel-head .button { margin-left: auto; min-height: 40px; padding-block: .3rem; }
.panel-foot { margin: .75rem 0 0; }
select, [type="search"] { min-height: 40px; padding: 0 .6rem; background: var(--surface); border: 1px solid var(--field); border-radius: 10px; }
#span { margin-left: auto; }
#filters [type="search"] { flex: 0 1 24rem; min-width: 0; }
#filters label { display: flex; align-items: center; gap: .4rem; min-height: 40px; }
.node-name { display: inline-block; min-width: 24px; line-height: 24px; }
.node-name:not([href]) { color: inherit; }
.small { font-size: .8125rem; }
.right { text-align: right; }
.bad { color: var(--bad); font-weight: 600; }
.halves { display: grid; gap: 0 1.25rem; }
.charts { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr)); gap: 0 1.25rem; }
.chart { margin-inline: 0; margin-top: 0; display: flex; flex-direction: column; padding: 1rem 1.1rem; }
.chart figcaption { display: flex; justify-content: space-between; align-items: baseline; gap: 1rem; }
.panel .chart-name, .chart .chart-name { margin: 0; font: 600 .95rem/1.4 var(--sans); letter-spacing: 0; }
.chart-now { font: 600 1.1rem/1.2 var(--serif); font-variant-numeric: tabular-nums lining-nums; white-space: nowrap; }
.chart-hint { margin: .1rem 0 0; }
.chart-box { display: grid; grid-template-columns: 3.9rem minmax(0, 1fr); gap: .45rem; margin-top: auto; }
.chart-picture { width: 100%; height: 96px; overflow: visible; }
.chart-line { fill: none; stroke: var(--accent); stroke-width: 1.75; stroke-linejoin: round; stroke-linecap: round; }
.chart-line.second { stroke: var(--warn); }
.chart-grid { fill: none; stroke: var(--line); stroke-width: 1; stroke-dasharray: 2 3; }
.chart-cursor { stroke: var(--ink); }
.chart-values, .chart-times { display: flex; justify-content: space-between; font-size: .72rem; line-height: 1; white-space: nowrap; }
.chart-values { flex-direction: column; text-align: right; margin-block: -.36rem; }
.chart-times, .chart-picked { grid-column: 2; }
.chart-picked { height: 1rem; font-size: .8125rem; font-weight: 600; white-space: nowrap; }
/* A shadow at the edge behind which a table goes on: covers that scroll with it hide the shadows at its ends. */
.scroll {
  --shade: color-mix(in srgb, var(--ink) 35%, transparent);
  position: relative; overflow-x: auto; margin: 0 -.5rem; padding: 0 .5rem;
  background:
    linear-gradient(var(--surface) 0 0) left / 1.25rem 100% no-repeat local,
    linear-gradient(var(--surface) 0 0) right / 1.25rem 100% no-repeat local,
    linear-gradient(to right, var(--shade), transparent) left / 1rem 100% no-repeat,
    linear-gradient(to left, var(--shade), transparent) right / 1rem 100% no-repeat;
}
.scroll:focus-visible { outline-offset: 2px; }
table { border-collapse: collapse; width: 100%; }
th, td { text-align: left; padding: .5rem .75rem .5rem 0; border-bottom: 1px solid var(--line); vertical-align: baseline; white-space: nowrap; }
th:last-child, td:last-child { padding-right: 0; }
th.right, td.right { text-align: right; padding-right: 1.25rem; }
tbody tr:last-child > * { border-bottom: 0; }
thead th { font-size: .78rem; font-weight: 600; color: var(--muted); }
tbody th { font-weight: 600; }
.here { margin-left: .6rem; font-size: .75rem; font-weight: 500; color: var(--muted); border: 1px solid var(--line); border-radius: 999px; padding: .05rem .5rem; }
/* Numbers of a node that doesn't answer are what they were. */
.unheard td, .unheard .tally dd { color: var(--muted); font-style: italic; }
.role { display: inline-block; border-radius: 999px; padding: .05rem .65rem; border: 1px solid var(--line); }
.role[data-role="leader"] { background: var(--accent); border-color: var(--accent); color: var(--accent-ink); font-weight: 600; }
code { font: .85em/1.4 var(--mono); }
.tally { display: grid; grid-template-columns: repeat(auto-fit, minmax(5.2rem, 1fr)); gap: .75rem 1rem; margin: .75rem 0 0; }
.tally dt { color: var(--muted); font-size: .8125rem; }
.tally dd { margin: 0; font: 600 1.5rem/1.2 var(--serif); font-variant-numeric: tabular-nums lining-nums; }
.reasons { list-style: none; margin: 0; padding: 0; }
.reasons li { display: flex; justify-content: space-between; gap: 1rem; padding: .25rem 0; }
#stores, #conflicts { max-height: 24rem; overflow-y: auto; }
#journal { height: 30rem; overflow-y: auto; }
#journal td { font-size: .875rem; }
#journal thead th { position: sticky; top: 0; background: var(--surface); }
.who { max-width: 14rem; overflow: hidden; text-overflow: ellipsis; }
.effect { width: 50%; min-width: 17rem; white-space: normal; }
.move { display: inline-block; margin-right: 1.1rem; }
.kind { font-weight: 600; }
/* How tall the panels are is known with the first answers; they appear then, each where it stays. */
.loading main > :not(.lead, noscript) { visibility: hidden; }
.standing { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 1rem; min-height: 1.7rem; margin-bottom: 1.25rem; }
.verdict { font: 600 1.15rem/1.5 var(--serif); }
.verdict[data-kind="good"] { color: var(--good); }
.verdict[data-kind="warn"] { color: var(--warn); }
.verdict[data-kind="bad"] { color: var(--bad); }
.alert { padding: .8rem 1.1rem; border-radius: 10px; border: 1px solid; margin-bottom: 1.25rem; color: var(--ink); font-weight: 600; }
.alert.bad { background: var(--bad-soft); border-color: var(--bad); color: var(--ink); }
.alert.warn { background: var(--warn-soft); border-color: var(--warn); }
@media (min-width: 60rem) { .halves { grid-template-columns: 1fr 1fr; } }
@media (max-width: 56rem) { .here { display: block; margin: 0; padding: 0; border: 0; } }
@media (max-width: 40rem) {
  .cluster-name { order: 5; flex-basis: 8.5rem; }
  .bar nav { order: 6; }
  .language { margin-left: auto; }
  #machine { order: 1; flex-basis: 100%; }
  .lead h1 { font-size: 1.6rem; }
}
@media (prefers-reduced-motion: no-preference) {
  tr.new > td { animation: arrived 1.8s ease-out; }
}
@keyframes arrived { from { background: var(--accent-soft); } }

"""##
        ),
        EmbeddedFile(
name: "ops.html",
text: ##"""
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Operations · Estoque</title>
<link rel="icon" href="/assets/icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="/assets/base.css">
<link rel="stylesheet" href="/assets/ops.css">
<link rel="modulepreload" href="/assets/dom.js">
<link rel="modulepreload" href="/assets/text.js">
<link rel="modulepreload" href="/assets/words.js">
<link rel="modulepreload" href="/assets/opswords.js">
<link rel="modulepreload" href="/assets/reasons.js">
<link rel="modulepreload" href="/assets/api.js">
<link rel="modulepreload" href="/assets/signin.js">
<link rel="modulepreload" href="/assets/chart.js">
<link rel="modulepreload" href="/assets/vitals.js">
<link rel="modulepreload" href="/assets/nodes.js">
<link rel="modulepreload" href="/assets/journal.js">
<link rel="modulepreload" href="/assets/agents.js">
<script type="module" blocking="render" src="/assets/ops.js"></script>
</head>
<body class="loading">
<a class="skip" href="#main" data-text="skip">Skip to the content</a>
<header class="bar">
  <div class="bar-inner">
    <a class="brand" href="/ops"><img src="/assets/icon.svg" alt="" width="26" height="26"><span>Estoque</span></a>
    <p class="cluster-name number" id="cluster-name"></p>
    <nav><a href="/" data-text="storefront">Storefront</a><a href="/docs">API</a></nav>
    <div class="language" role="group" aria-label="Language" data-label="language">
      <button type="button" lang="en" data-language="en" aria-pressed="true" aria-label="English">EN</button>
      <button type="button" lang="pt-BR" data-language="pt-BR" aria-pressed="false" aria-label="Português">PT</button>
    </div>
  </div>
</header>
<main id="main" tabindex="-1">
  <div class="lead"><h1 data-text="opsTitle">Operations</h1><p class="muted" data-text="opsLead"></p></div>
  <div class="standing"><p id="verdict" class="verdict" role="status"></p><p id="since" class="muted number"></p></div>
  <div id="notices" role="status"></div>
  <section class="panel">
    <h2 id="h-nodes" data-text="nodes">Nodes</h2>
    <div class="scroll" id="nodes" tabindex="0" role="region" aria-labelledby="h-nodes"></div>
  </section>
  <section aria-labelledby="h-charts">
    <div class="panel-head">
      <h2 id="h-charts" data-text="thisNode">This node</h2><p id="machine" class="muted small number"></p>
      <select id="span" aria-label="Time range" data-label="span"><option value="2">2 min</option><option value="15" selected>15 min</option><option value="60">1 h</option></select>
    </div>
    <div class="charts" id="charts"></div>
  </section>
  <div class="halves">
    <section aria-labelledby="h-reservations" class="panel">
      <h2 id="h-reservations" data-text="reservations">Reservations</h2>
      <p class="muted small" data-text="reservationsHint"></p>
      <div id="reservations"></div>
    </section>
    <section class="panel">
      <h2 id="h-members" data-text="members">Members</h2>
      <div class="scroll" id="members" tabindex="0" role="region" aria-labelledby="h-members"></div>
    </section>
  </div>
  <section class="panel" id="stores-panel" hidden>
    <h2 id="h-stores" data-text="stores">Stores</h2>
    <p class="muted small" data-text="storesHint"></p>
    <div class="scroll" id="stores" tabindex="0" role="region" aria-labelledby="h-stores"></div>
    <h3 id="h-conflicts" data-text="openConflicts">Open conflicts</h3>
    <div class="scroll" id="conflicts" tabindex="0" role="region" aria-labelledby="h-conflicts"></div>
  </section>
  <section class="panel">
    <div class="panel-head"><h2 id="h-journal" data-text="journal">Journal</h2><p class="muted small" data-text="journalHint"></p><button type="button" class="button" id="pause" aria-pressed="false" data-text="pause">Pause</button></div>
    <form id="filters" class="panel-head">
      <input type="search" name="words" data-label="journalWords" data-placeholder="journalWords" autocomplete="off">
      <label><input type="checkbox" name="refused"><span data-text="onlyRefused">Only refused</span></label>
    </form>
    <div class="scroll" id="journal" tabindex="0" role="region" aria-labelledby="h-journal"></div>
    <div class="panel-head panel-foot"><p id="reach" class="muted small number"></p><button type="button" class="button" id="older" data-text="older">Older</button></div>
  </section>
  <noscript><p class="empty">Turn on JavaScript to use this page. The same figures are at /v1/cluster and /metrics.</p></noscript>
</main>
<div id="announcer" class="hidden" aria-live="polite" role="status"></div>
</body>
</html>

"""##
        ),
        EmbeddedFile(
name: "ops.js",
text: ##"""
// The operations page: asks its node once a second, and only looks.
import "./opswords.js";
import { refreshStores, storeProblems } from "./agents.js";
import { get, includeMeasured, moment, since } from "./api.js";
import { announce, h, say } from "./dom.js";
import { refreshJournal } from "./journal.js";
import { duration, membersTable, nodesTable, verdict } from "./nodes.js";
import { presentable, reasonLabel } from "./reasons.js";
import { offerSignOut } from "./signin.js";
import { age, number, onLanguage, startLanguage, t, timeOfDay } from "./text.js";
import { bytes, drawVitals, takeVitals } from "./vitals.js";

const element = (id) => document.getElementById(id);

let state = null;
let heard = null;
let notice = "";
/** Why the node tells this reader nothing; whoever signs in begins the page anew. */
let refusal = null;

/** What is wrong, in whole sentences; nothing when all is well. */
function problems() {
  if (refusal) return [["bad", t(refusal)]];
  if (heard && since(heard) > 3000) return [["bad", t("nodeGone", { age: age(since(heard)) })]];
  if (!state) return [];
  const found = [];
  if (!state.leader) found.push(["bad", `${t("noLeaderTitle")}. ${t("noLeaderHint")}`]);
  const why = presentable(state.node.writeRefusal);
  if (state.node.writeRefusal) found.push(["bad", `${t("writeRefused")}${why ? ` ${t("writeRefusedCause", { why })}` : ""}`]);
  if (state.joint) found.push(["warn", t("isJoint")]);
  if (state.clocksDisputed) found.push(["warn", t("clocksDisputed")]);
  for (const { id, clockAheadMs } of state.members) {
    if (clockAheadMs) found.push(["warn", t(clockAheadMs > 0 ? "clockAhead" : "clockBehind", { node: id, by: duration(Math.abs(clockAheadMs)) })]);
  }
  const { diskFreeBytes: free, diskSizeBytes: size } = state.recent.at(-1) ?? {};
  if (free < Math.min(size / 10, 1e9)) found.push(["warn", t("diskLow", { free: bytes(free) })]);
  const { certificatesEndSeconds: end, plaintext, unguarded } = state.ports;
  const days = end === null ? Infinity : Math.floor((end - Date.now() / 1000) / 86400);
  // The alert for the metric begins then, too.
  if (days < 14) found.push(["warn", days < 0 ? t("certificatesEnded") : t("certificatesEnd", { days })]);
  if (plaintext.length) found.push(["warn", t("speaksPlaintext", { where: plaintext.join(", ") })]);
  if (unguarded.length) found.push(["warn", t("isUnguarded", { where: unguarded.join(", ") })]);
  return found;
}

/** The verdict on the nodes, preceded by what is wrong with the stores. */
function overallVerdict() {
  const [kind, text, lasted] = verdict(state);
  // While nothing can be written, every store falls silent, and only the nodes need attention.
  const found = kind === "bad" ? [] : storeProblems();
  if (!found.length) return [kind, text, lasted];
  return [found.some(([severity]) => severity === "bad") ? "bad" : "warn", [...found.map(([, sentence]) => sentence), text].join(" "), lasted];
}

function drawNotices() {
  const found = problems();
  document.body.classList.toggle("unheard", heard !== null && since(heard) > 3000);
  const isKnown = state && !refusal && since(heard) <= 3000;
  const [kind, text, lasted] = isKnown ? overallVerdict() : ["unknown", ""];
  element("verdict").dataset.kind = kind;
  say(element("verdict"), text);
  say(element("since"), lasted ? t("since", { time: timeOfDay(heard.wall - lasted), age: duration(lasted) }) : "");
  const root = element("notices");
  root.replaceChildren(...found.map(([kind, text]) => h("p", { class: `alert ${kind}` }, text)));
  const kinds = found.map(([kind]) => kind).join();
  if (kinds !== notice && found.length) announce(found[0][1]);
  notice = kinds;
}

/** The counters of a family by the value of their label: `name{reason="X"}`. */
function byLabel(counters, name, label) {
  const pattern = new RegExp(`^${name}\\{(?:.*,)?${label}="([^"]*)"`);
  return Object.entries(counters).filter(([key]) => pattern.test(key)).map(([key, value]) => [key.match(pattern)[1], value]);
}

/** The reservations that this node has seen come and go. */
function drawReservations() {
  const counters = state.counters;
  const family = "estoque_reservations_total";
  const outcomes = new Map(byLabel(counters, family, "state"));
  const count = (name) => outcomes.get(name) ?? 0;
  const refused = byLabel(counters, "estoque_reservations_refused_total", "reason").filter(([, value]) => value > 0)
    .sort((a, b) => b[1] - a[1]);
  const tally = [["heldCount", count("held")], ["confirmedCount", count("confirmed")], ["expiredCount", count("expired")],
    ["releasedCount", count("released")], ["refusedCount", refused.reduce((sum, [, value]) => sum + value, 0)]];
  element("reservations").replaceChildren(
    h("dl", { class: "tally" }, tally.map(([key, value]) => h("div", {}, h("dt", {}, t(key)), h("dd", { class: "number", id: key }, number(value))))),
    h("h3", {}, t("refusedBy")),
    refused.length ? h("ul", { class: "reasons" }, refused.slice(0, 12).map(([reason, value]) => h("li", {}, h("span", {}, reasonLabel(reason.toUpperCase())), h("span", { class: "number" }, number(value)))))
      : h("p", { class: "muted small" }, t("noneRefused")));
}

function draw() {
  say(element("cluster-name"), state.cluster ? t("cluster", { id: state.cluster.slice(0, 8) }) : "");
  const { id } = state.node;
  const version = state.members.find((member) => member.id === id)?.version ?? "–";
  say(element("machine"), t("machine", { node: id, version, uptime: duration(state.uptimeMs), clock: timeOfDay(state.clock) }));
  const focused = document.activeElement.closest("#nodes tr")?.dataset.node;
  element("nodes").replaceChildren(nodesTable(state));
  if (focused) element("nodes").querySelector(`[data-node="${CSS.escape(focused)}"] a`)?.focus({ preventScroll: true });
  element("members").replaceChildren(membersTable(state));
  drawReservations();
}

async function ask() {
  try {
    const { data, date } = await get("/v1/cluster", 2500);
    state = { ...data, clock: date };
    heard = moment();
    draw();
    await Promise.all([takeVitals(data), refreshJournal(), refreshStores(element("stores-panel"))]);
  } catch (failure) {
    if (failure.status === undefined) throw failure;
    refusal = { 401: "signInHint", 403: "ROLE" }[failure.status] ?? null;
  }
  drawVitals();
  drawNotices();
  document.body.classList.remove("loading");
}

async function run() {
  if (!document.hidden && !refusal) await ask().catch((error) => { console.error(error); });
  setTimeout(run, 1000);
}

onLanguage(() => {
  drawVitals();
  document.title = `${t("opsTitle")} · Estoque`;
  if (state) draw();
  drawNotices();
});
includeMeasured();
startLanguage();
document.title = `${t("opsTitle")} · Estoque`;
offerSignOut();
run();

"""##
        ),
        EmbeddedFile(
name: "opswords.js",
text: ##"""
// The words of the operations page, beside those of the other pages.
import { words } from "./words.js";

Object.assign(words.en, {
  opsTitle: "Operations",
  opsLead: "The live state of the cluster and its stores. This page is read-only; use the command line to make changes.",
  nodes: "Nodes",
  node: "Node",
  role: "Role",
  term: "Term",
  position: "Position",
  lag: "Lag",
  ageColumn: "Staleness",
  state: "State",
  leader: "leader",
  follower: "follower",
  candidate: "candidate",
  learner: "learner",
  askedHere: "this node",
  ageUnknown: "unknown",
  ageNotTold: "unknown, because the node isn’t responding",
  lagEntries: { one: "{count} entry", other: "{count} entries" },
  self: "up",
  connected: "connected",
  connecting: "connecting",
  notConnected: "not connected",
  removed: "removed",
  unknown: "unknown",
  silent: "no response for {age}",
  noLeaderTitle: "No leader is reachable",
  verdictWell: { one: "All {all} nodes are up. Writes continue if one fails.", other: "All {all} nodes are up. Writes continue if up to {count} fail." },
  verdictAlone: "All nodes are up, but one failure would stop writes. Run three nodes to survive a failure.",
  verdictSome: "{up} of {all} nodes are up, and writes continue. Restart or replace {lost}.",
  verdictLast: "{up} of {all} nodes are up: one more failure stops writes. Restart or replace {lost}.",
  verdictStopped: "{up} of {all} nodes are up: writes have stopped. Restart {lost}.",
  verdictFrozen: { one: "{count} store is frozen ({names}).", other: "{count} stores are frozen ({names})." },
  verdictSilent: { one: "{count} store has been silent for over a minute ({names}).", other: "{count} stores have been silent for over a minute ({names})." },
  verdictConflicts: { one: "{count} conflict is open.", other: "{count} conflicts are open." },
  verdictManyConflicts: "More than {count} conflicts are open.",
  verdictQuarantine: { one: "{count} store has facts in quarantine ({names}).", other: "{count} stores have facts in quarantine ({names})." },
  verdictStoresUnknown: "The status of the stores couldn’t be loaded.",
  noLeaderHint: "Writes are refused until a leader is elected, and reads may be stale. Check that a majority of the nodes are up and connected.",
  nodeGone: "This node isn’t responding. It was last seen {age} ago. Check it, or open this page on another node.",
  writeRefused: "This node refuses writes because of a problem with its disk or database. Check its free space and its log.",
  writeRefusedCause: "Cause: {why}",
  certificatesEnd: "This node’s certificates expire in {days} days. Renew them.",
  certificatesEnded: "This node’s certificates have expired. Renew them now.",
  speaksPlaintext: "Unencrypted connections are accepted at {where}. Anyone on the network can read or change that traffic. Require TLS.",
  isUnguarded: "Anyone who can reach {where} has full access. Turn on roles.",
  isJoint: "A membership change is in progress. Writes need a majority of both the old and the new voters.",
  members: "Members",
  part: "Membership",
  voter: "voter",
  incoming: "incoming voter",
  outgoing: "outgoing voter",
  address: "Peer address",
  connection: "Connection",
  sending: "Replication",
  probe: "probing",
  replicate: "replicating",
  snapshot: "receiving a snapshot",
  writes: "Writes",
  writesHint: "log entries per second, whole cluster",
  perSecond: "{value} / s",
  latency: "Write latency",
  latencyHint: "median · 99th percentile, on this node",
  reads: "HTTP latency",
  readsHint: "99th percentile, on this node",
  age: "Staleness",
  ageHint: "upper bound for reads on this node",
  reservations: "Reservations",
  reservationsHint: "Since this node started",
  heldCount: "created",
  confirmedCount: "confirmed",
  expiredCount: "expired",
  releasedCount: "released",
  refusedCount: "refused",
  refusedBy: "Refused, by reason",
  noneRefused: "No reservations were refused.",
  journal: "Journal",
  journalHint: "The latest transactions, updated live",
  journalEmpty: "No transactions yet.",
  time: "Time",
  what: "Type",
  who: "By",
  effect: "Details",
  refused: "refused",
  expiry: "automatic",
  thisNode: "This node",
  machine: "{node} · version {version} · up for {uptime} · clock {clock}",
  span: "Time range",
  since: "Since {time} ({age}).",
  memory: "Memory",
  memoryHint: "used by this node’s process",
  disk: "Free disk space",
  diskHint: "on this node’s data disk",
  diskLow: "This node’s disk has only {free} left. Free up space, or the node will refuse writes.",
  clocksDisputed: "The nodes’ clocks disagree. Check time synchronization on every node.",
  clockAhead: "The clock of {node} is {by} ahead. Check its time synchronization.",
  clockBehind: "The clock of {node} is {by} behind. Check its time synchronization.",
  shortLine: "{requested} requested, {available} available",
  shortLineUnreachable: "{requested} requested, {available} available, {unreachable} in an offline store",
  journalWords: "Item, store, type, user or reason",
  onlyRefused: "Only refused",
  journalReach: "Positions {from} to {to}",
  journalNoMatch: "No matching transactions at these positions.",
  older: "Older",
  chartNow: "{name}: {value} now, at most {most} in the last {minutes} minutes",
  pause: "Pause",
  resume: "Resume",
  stores: "Stores",
  storesHint: "Stores keep selling while offline, and sync when they reconnect. The most out of date come first.",
  epoch: "Epoch",
  knownAge: "Staleness",
  heardOf: "Last seen",
  ago: "{age} ago",
  neverTold: "never fully synced",
  lastFact: "Last fact",
  allotted: "Allotted",
  conflicts: "Conflicts",
  putAside: "In quarantine",
  openConflicts: "Open conflicts",
  noConflicts: "No open conflicts.",
  moreStores: "Showing {shown} of {all} stores: those that need attention, and the most out of date. The full list is at /v1/stores.",
  moreConflicts: "Showing the first {count}. The full list is at /v1/conflicts.",
  kind: "Type",
  item: "Item",
  units: "Units",
  fact: "Fact",
  factName: "{sequence} of epoch {epoch}",
  conflictName: "Conflict id",
  lateFact: "late store sync",
  ACTIVE: "active", FROZEN: "frozen",
  OVERSOLD: "oversold", NEGATIVE_ON_HAND: "negative stock", UNKNOWN_ITEM: "unknown item",
  UNMATCHED: "document doesn’t match", EDIT: "price changed both centrally and in store", FORK: "two databases for one store",
  COUNT_OUTDATED: "stock moved around the time of a count",
  ALREADY_PAID: "order paid twice",
  EXCEEDS_PAYMENT: "refund above what was paid",
  cluster: "Cluster {id}",
  programVersion: "Version",
  onHand: "on hand", reserved: "reserved", allottedUnits: "allotted", unavailable: "unavailable", onItsWay: "incoming",
  UPSERT_ITEM: "item saved", UPSERT_LOCATION: "location saved", RECEIVE: "goods received", ADJUST: "adjustment", SELL: "sale",
  RESERVE: "reservation", EXTEND: "reservation extended", CONFIRM: "order confirmed", FULFILL: "order fulfilled", RELEASE: "reservation released", EXPIRE: "reservation expired",
  MARK_UNAVAILABLE: "unavailable stock changed", WRITE_OFF: "write-off", SET_STOCK_POLICY: "stock policy", RETURN: "return", COUNT: "count",
  CREATE_TRANSFER: "transfer created", SHIP_TRANSFER: "transfer shipped", RECEIVE_TRANSFER: "transfer received", CANCEL_TRANSFER: "transfer cancelled",
  MARK_PAID: "payment", SET_OFFER: "store offer", BATCH: "batch",
  REGISTER_STORE: "store registered", SUBMIT_FACTS: "store sync", GRANT_ALLOTMENT: "allotment granted", RECALL_ALLOTMENT: "allotment recalled",
  REVOKE_ALLOTMENT: "allotment revoked", RESOLVE_CONFLICT: "conflict resolved", REPLAY_FACT: "fact replayed", RETURN_ALLOTMENT: "allotment returned",
  SET_ASIDE_FACT: "fact quarantined", SET_RETENTION: "retention changed", REOPEN: "reopened for a return",
  SET_ACCESS: "access changed",
  BOOK_PAID_ORDER: "order paid elsewhere",
  SET_OPENING_COST: "cost set",
  SET_ORDER_POLICY: "order policy changed",
  ERASE_RECIPIENTS: "customer data erased",
  SET_SUPPLIER: "supplier saved", CREATE_PURCHASE_ORDER: "purchase order created",
  UPDATE_PURCHASE_ORDER: "purchase order changed", RECEIVE_PURCHASE: "purchase received",
  BOOK_INVOICE: "invoice booked", SET_REORDER_POINTS: "minimum and maximum set",
  orderExpired: "unpaid order expired",
  DISCONNECT_STORE: "store offline", storeConnected: "store connected",
  otherKind: "other",
  journalFailed: "Older transactions couldn’t be loaded. Try again, or open this page on another node.",
  cause_GRANT_ADMIN: "admin role granted",
  cause_GRANT_CHANNEL: "channel role granted",
  cause_GRANT_OPERATOR: "operator role granted",
  cause_GRANT_READER: "reader role granted",
  cause_GRANT_STORE: "store role granted",
  cause_REVOKE: "access revoked",
  cause_CONNECTED: "store connected",
  cause_COUNT: "stock count",
  cause_LATE_ITEM: "item created after its sale",
  cause_LOST_IN_TRANSIT: "lost in transit",
  cause_UNPAID: "not paid in time",
  cause_UNMATCHED_FACT: "document doesn’t match",
});

Object.assign(words["pt-BR"], {
  opsTitle: "Operações",
  opsLead: "O estado atual do cluster e das lojas. Esta página é somente para consulta; faça alterações pela linha de comando.",
  nodes: "Nós",
  node: "Nó",
  role: "Papel",
  term: "Mandato",
  position: "Posição",
  lag: "Atraso",
  ageColumn: "Defasagem",
  state: "Estado",
  leader: "líder",
  follower: "seguidor",
  candidate: "candidato",
  learner: "aprendiz",
  askedHere: "este nó",
  ageUnknown: "desconhecida",
  ageNotTold: "desconhecida, pois o nó não responde",
  lagEntries: { one: "{count} entrada", other: "{count} entradas" },
  self: "no ar",
  connected: "conectado",
  connecting: "conectando",
  notConnected: "sem conexão",
  removed: "removido",
  unknown: "desconhecido",
  silent: "sem resposta há {age}",
  noLeaderTitle: "Nenhum líder está acessível",
  verdictWell: { one: "Os {all} nós estão no ar. As gravações continuam se um falhar.", other: "Os {all} nós estão no ar. As gravações continuam se até {count} falharem." },
  verdictAlone: "Todos os nós estão no ar, mas uma falha interromperia as gravações. Use três nós para tolerar uma falha.",
  verdictSome: "{up} de {all} nós no ar, e as gravações continuam. Reinicie ou substitua {lost}.",
  verdictLast: "{up} de {all} nós no ar: mais uma falha interrompe as gravações. Reinicie ou substitua {lost}.",
  verdictStopped: "{up} de {all} nós no ar: as gravações pararam. Reinicie {lost}.",
  verdictFrozen: { one: "{count} loja está congelada ({names}).", other: "{count} lojas estão congeladas ({names})." },
  verdictSilent: { one: "{count} loja está sem comunicação há mais de um minuto ({names}).", other: "{count} lojas estão sem comunicação há mais de um minuto ({names})." },
  verdictConflicts: { one: "{count} conflito está aberto.", other: "{count} conflitos estão abertos." },
  verdictManyConflicts: "Mais de {count} conflitos estão abertos.",
  verdictQuarantine: { one: "{count} loja tem fatos em quarentena ({names}).", other: "{count} lojas têm fatos em quarentena ({names})." },
  verdictStoresUnknown: "Não foi possível carregar o estado das lojas.",
  noLeaderHint: "As gravações são recusadas até a eleição de um líder, e as leituras podem estar defasadas. Verifique se a maioria dos nós está no ar e conectada.",
  nodeGone: "Este nó não responde. O último contato foi há {age}. Verifique-o ou abra esta página em outro nó.",
  writeRefused: "Este nó recusa gravações por um problema no disco ou no banco de dados. Verifique o espaço livre e o log dele.",
  writeRefusedCause: "Causa: {why}",
  certificatesEnd: "Os certificados deste nó expiram em {days} dias. Renove-os.",
  certificatesEnded: "Os certificados deste nó expiraram. Renove-os agora.",
  speaksPlaintext: "Conexões sem criptografia são aceitas em {where}. Qualquer pessoa na rede pode ler ou alterar esse tráfego. Exija TLS.",
  isUnguarded: "Qualquer pessoa que alcance {where} tem acesso total. Ative o controle de acesso por papéis.",
  isJoint: "Há uma mudança de membros em andamento. As gravações precisam da maioria dos votantes antigos e da maioria dos novos.",
  members: "Membros",
  part: "Participação",
  voter: "votante",
  incoming: "votante entrando",
  outgoing: "votante saindo",
  address: "Endereço de replicação",
  connection: "Conexão",
  sending: "Replicação",
  probe: "em sondagem",
  replicate: "replicando",
  snapshot: "recebendo cópia do banco",
  writes: "Gravações",
  writesHint: "entradas de log por segundo, em todo o cluster",
  perSecond: "{value} / s",
  latency: "Latência de gravação",
  latencyHint: "mediana · percentil 99, neste nó",
  reads: "Latência HTTP",
  readsHint: "percentil 99, neste nó",
  age: "Defasagem",
  ageHint: "limite máximo nas leituras deste nó",
  reservations: "Reservas",
  reservationsHint: "Desde que este nó foi iniciado",
  heldCount: "criadas",
  confirmedCount: "confirmadas",
  expiredCount: "expiradas",
  releasedCount: "liberadas",
  refusedCount: "recusadas",
  refusedBy: "Recusadas, por motivo",
  noneRefused: "Nenhuma reserva foi recusada.",
  journal: "Diário",
  journalHint: "As operações mais recentes, em tempo real",
  journalEmpty: "Ainda não há operações.",
  time: "Hora",
  what: "Tipo",
  who: "Autor",
  effect: "Detalhes",
  refused: "recusado",
  expiry: "automático",
  thisNode: "Este nó",
  machine: "{node} · versão {version} · no ar há {uptime} · relógio {clock}",
  span: "Período",
  since: "Desde {time} ({age}).",
  memory: "Memória",
  memoryHint: "usada pelo processo deste nó",
  disk: "Espaço livre em disco",
  diskHint: "no disco de dados deste nó",
  diskLow: "Restam só {free} no disco deste nó. Libere espaço, ou ele recusará gravações.",
  clocksDisputed: "Os relógios dos nós divergem. Verifique a sincronização de horário em todos eles.",
  clockAhead: "O relógio de {node} está {by} adiantado. Verifique a sincronização de horário.",
  clockBehind: "O relógio de {node} está {by} atrasado. Verifique a sincronização de horário.",
  shortLine: "solicitado {requested}, disponível {available}",
  shortLineUnreachable: "solicitado {requested}, disponível {available}, {unreachable} em uma loja sem conexão",
  journalWords: "Item, loja, tipo, autor ou motivo",
  onlyRefused: "Só recusados",
  journalReach: "Posições {from} a {to}",
  journalNoMatch: "Nenhuma operação correspondente nestas posições.",
  older: "Anteriores",
  chartNow: "{name}: {value} agora, no máximo {most} nos últimos {minutes} minutos",
  pause: "Pausar",
  resume: "Retomar",
  stores: "Lojas",
  storesHint: "As lojas continuam vendendo sem conexão e sincronizam ao reconectar. As mais defasadas aparecem primeiro.",
  epoch: "Época",
  knownAge: "Defasagem",
  heardOf: "Último contato",
  ago: "há {age}",
  neverTold: "nunca sincronizou tudo",
  lastFact: "Último fato",
  allotted: "Alocado",
  conflicts: "Conflitos",
  putAside: "Em quarentena",
  openConflicts: "Conflitos abertos",
  noConflicts: "Nenhum conflito aberto.",
  moreStores: "Mostrando {shown} de {all} lojas: as que precisam de atenção e as mais defasadas. A lista completa está em /v1/stores.",
  moreConflicts: "Mostrando os primeiros {count}. A lista completa está em /v1/conflicts.",
  kind: "Tipo",
  item: "Item",
  units: "Unidades",
  fact: "Fato",
  factName: "{sequence} da época {epoch}",
  conflictName: "Identificador",
  lateFact: "sincronização tardia",
  ACTIVE: "ativa", FROZEN: "congelada",
  OVERSOLD: "vendido além do estoque", NEGATIVE_ON_HAND: "estoque negativo", UNKNOWN_ITEM: "item desconhecido",
  UNMATCHED: "documento não confere", EDIT: "preço alterado na central e na loja", FORK: "dois bancos de dados para uma loja",
  COUNT_OUTDATED: "estoque movimentado perto do horário de uma contagem",
  ALREADY_PAID: "pedido pago duas vezes",
  EXCEEDS_PAYMENT: "reembolso acima do valor pago",
  cluster: "Cluster {id}",
  programVersion: "Versão",
  onHand: "físico", reserved: "reservado", allottedUnits: "alocado", unavailable: "indisponível", onItsWay: "a caminho",
  UPSERT_ITEM: "cadastro de item", UPSERT_LOCATION: "cadastro de local", RECEIVE: "entrada", ADJUST: "ajuste", SELL: "venda",
  RESERVE: "reserva", EXTEND: "reserva renovada", CONFIRM: "pedido confirmado", FULFILL: "pedido atendido", RELEASE: "reserva liberada", EXPIRE: "reserva expirada",
  MARK_UNAVAILABLE: "estoque indisponível alterado", WRITE_OFF: "baixa", SET_STOCK_POLICY: "política de estoque", RETURN: "devolução", COUNT: "contagem",
  CREATE_TRANSFER: "transferência criada", SHIP_TRANSFER: "transferência enviada", RECEIVE_TRANSFER: "transferência recebida", CANCEL_TRANSFER: "transferência cancelada",
  MARK_PAID: "pagamento", SET_OFFER: "oferta da loja", BATCH: "lote",
  REGISTER_STORE: "loja registrada", SUBMIT_FACTS: "sincronização da loja", GRANT_ALLOTMENT: "alocação concedida", RECALL_ALLOTMENT: "alocação pedida de volta",
  REVOKE_ALLOTMENT: "alocação revogada", RESOLVE_CONFLICT: "conflito resolvido", REPLAY_FACT: "fato reprocessado", RETURN_ALLOTMENT: "alocação devolvida",
  SET_ASIDE_FACT: "fato em quarentena", SET_RETENTION: "retenção alterada", REOPEN: "reaberto para devolução",
  SET_ACCESS: "acesso alterado",
  BOOK_PAID_ORDER: "pedido pago em outro canal",
  SET_OPENING_COST: "custo definido",
  SET_ORDER_POLICY: "política de pedidos alterada",
  ERASE_RECIPIENTS: "dados de cliente apagados",
  SET_SUPPLIER: "fornecedor salvo", CREATE_PURCHASE_ORDER: "pedido de compra criado",
  UPDATE_PURCHASE_ORDER: "pedido de compra alterado", RECEIVE_PURCHASE: "compra recebida",
  BOOK_INVOICE: "nota fiscal lançada", SET_REORDER_POINTS: "mínimo e máximo definidos",
  orderExpired: "pedido não pago expirado",
  DISCONNECT_STORE: "loja sem conexão", storeConnected: "loja conectada",
  otherKind: "outro",
  journalFailed: "Não foi possível carregar as operações anteriores. Tente de novo ou abra esta página em outro nó.",
  cause_GRANT_ADMIN: "papel de administrador concedido",
  cause_GRANT_CHANNEL: "papel de canal concedido",
  cause_GRANT_OPERATOR: "papel de operador concedido",
  cause_GRANT_READER: "papel de leitor concedido",
  cause_GRANT_STORE: "papel de loja concedido",
  cause_REVOKE: "acesso revogado",
  cause_CONNECTED: "loja conectada",
  cause_COUNT: "contagem",
  cause_LATE_ITEM: "item cadastrado após a venda",
  cause_LOST_IN_TRANSIT: "extraviado em trânsito",
  cause_UNPAID: "não pago no prazo",
  cause_UNMATCHED_FACT: "documento não confere",
});

"""##
        ),
        EmbeddedFile(
name: "order.js",
text: ##"""
// How an order stands. Its address has the reservation's random id; the node tells nobody who has ordered.
import { get, segment } from "./api.js";
import { cart } from "./cart.js";
import { announce, h, say } from "./dom.js";
import { showFreshness } from "./freshness.js";
import { learn, lineList, placesOf, storeCard, sum, toleranceNote, toleranceOf } from "./lines.js";
import { OfflineNotice } from "./offline.js";
import { settings } from "./settings.js";
import { calendarDay, t, time, total } from "./text.js";

const EVERY = 3000;
const KEY = "estoque.recipient";

/** What was typed is shown again in this tab, and ends with it. */
export function noteRecipient(id, recipient) {
  try { sessionStorage.setItem(KEY, JSON.stringify({ [id]: recipient })); } catch { /* the page does without */ }
}

function recipientOf(id) {
  try { return Object.values(JSON.parse(sessionStorage.getItem(KEY))[id]).filter(Boolean).join(" · "); } catch { return null; }
}

const openLines = (hold) => hold.lines.filter((line) => line.requested > line.fulfilled + line.released);

/** Returns a line's cancelled units. A weight that was handed over a little short, within the tolerance, is no cancellation. */
const cancelledOf = (line) => (line.fulfilled > 0 && 100 * line.released <= toleranceOf(line) * line.requested ? 0 : line.released);

/** The keys of its title and of what that means. */
function standing(hold) {
  const isSent = hold.handover === "DELIVERY";
  const hasLeft = hold.lines.some((line) => line.fulfilled > 0);
  const isCut = hold.lines.some((line) => cancelledOf(line) > 0);
  if (openLines(hold).length) return [hasLeft ? "partlyTitle" : isCut ? "partlyCancelledTitle" : "confirmedTitle", isSent ? "toBeSent" : "toBePickedUp"];
  if (hasLeft && isCut) return [isSent ? "partlySentTitle" : "partlyPickedUpTitle", "restCancelled"];
  if (hasLeft) return [isSent ? "sentTitle" : "pickedUpTitle", "thanks"];
  return hold.expired ? ["orderExpiredTitle", "orderExpiredHint"] : ["cancelledTitle", "cancelledHint"];
}

/** Says whether the order is paid, and what is due by when. A closed order without a recorded payment says nothing. */
function paymentState(hold) {
  const line = (state, text) => h("p", { class: "payment-state", "data-payment": state }, text);
  if (hold.payment) return line("paid", t("orderPaid"));
  if (hold.state !== "CONFIRMED") return null;
  const isPriced = openLines(hold).every(({ price }) => price);
  if (hold.tillPayments) return line("partly", isPriced ? t("orderPartlyPaidDue", { due: amounts(hold.amountDue) }) : t("orderPartlyPaid"));
  const expires = hold.payBy && hold.lines.every(({ fulfilled }) => fulfilled === 0);
  const deadline = expires && new Date(hold.payBy);
  return [line("unpaid", t("orderUnpaid")), expires && h("p", { class: "pay-by" }, t("payBy", { day: calendarDay(deadline), time: time(deadline) }))];
}

const amounts = (prices) => total(prices.map((price) => [price, 1]));

/** The total at the agreed prices, and what a till has taken or refunded if that says more. */
function totals(hold, kept) {
  if (kept.length === 0) return null;
  const row = (key, prices) => prices.length > 0 && h("p", { class: "subtotal" }, h("span", {}, t(key)), h("span", { class: "number" }, amounts(prices)));
  const amountsOf = (entries = []) => entries.map(({ amount }) => amount).filter(Boolean);
  const isChanged = hold.lines.every(({ price }) => price) && amounts(hold.agreedTotal) !== amounts(hold.currentTotal);
  return [
    sum(kept) ?? h("p", { class: "unpriced muted" }, t(hold.agreedTotal ? "somePricesOnRequest" : "noRecordedPrice")),
    toleranceNote(openLines(hold)), isChanged && row(hold.lines.some(cancelledOf) ? "totalAsOrdered" : "totalBeforeWeighing", hold.agreedTotal),
    row("paidAtTill", amountsOf(hold.tillPayments)), row("refundedTotal", amountsOf(hold.refunds)),
  ];
}

function details(hold, hint) {
  const lines = (count) => hold.lines.map((line) => ({ ...line, quantity: count(line) })).filter((line) => line.quantity > 0);
  const [kept, cancelled, returned] = [lines((line) => line.requested - line.released), lines(cancelledOf), lines((line) => line.returned)];
  const section = (key, some) => some.length > 0 && [h("h2", { class: "other-lines" }, t(key)), lineList(some)];
  const recipient = recipientOf(hold.reservation);
  const isUnpaid = hold.state === "CONFIRMED" && !hold.payment && !hold.tillPayments;
  const payment = isUnpaid && settings.paymentUrl?.replace(/\{(order|reservation)\}/g, (_, name) => segment(hold[name]));
  const stores = hold.handover === "DELIVERY" ? [] : [...new Set(openLines(hold).map((line) => line.location))];
  return h("div", {},
    h("section", { class: "panel done", "data-state": hold.state },
      h("h2", {}, t("order"), " ", h("span", { class: "order-number number" }, hold.order)),
      h("p", {}, t(hint, { place: placesOf(openLines(hold)) })),
      paymentState(hold),
      recipient && h("p", {}, recipient),
      stores.map(storeCard),
      h("p", { class: "muted small" }, t("keepPage")),
      h("div", { class: "actions start" }, payment && h("a", { class: "button primary", href: payment }, t("pay")),
        h("a", { class: "button", href: "/" }, t("keepShopping")))),
    lineList(kept), totals(hold, kept), section("cancelledLines", cancelled), section("returnedLines", returned));
}

/** Shows an order in `root`; returns what ends it. */
export function order(root, id) {
  showFreshness(false);
  const heading = h("h1", {}, t("loading"));
  const content = h("div");
  const trouble = h("p", { class: "muted", role: "status" });
  let waitingLines = [];
  const offline = new OfflineNotice(() => waitingLines);
  root.replaceChildren(h("div", { class: "narrow" }, heading, trouble, offline.node, content));
  let version = 0;
  let isGone = false;

  async function draw(hold) {
    // A node that is behind takes nothing back.
    if (!hold?.order || hold.version <= version) return;
    await learn(hold.lines);
    const [title, hint] = standing(hold);
    if (version && !isGone) announce(t(title));
    version = hold.version;
    say(heading, t(title));
    content.replaceChildren(details(hold, hint));
    waitingLines = openLines(hold);
    offline.refresh();
  }

  async function ask() {
    if (isGone) return;
    try {
      if (!document.hidden || !version) await draw((await get(`/v1/reservations/${segment(id)}`)).data);
      say(trouble, "");
    } catch (failure) {
      say(trouble, [400, 404].includes(failure.status) ? "" : t(failure.status === 401 ? "UNAUTHENTICATED" : "failedHint"));
    }
    if (!version) say(heading, t(trouble.textContent ? "order" : "noOrder"));
    setTimeout(ask, EVERY);
  }

  draw(cart.ordered?.reservation === id ? cart.ordered : null).then(ask);
  return { title: t("order"), heading, end() { isGone = true; offline.end(); } };
}

"""##
        ),
        EmbeddedFile(
name: "picture.js",
text: ##"""
// A product's picture, or its initial where it has none. The title stands beside it, so nothing is read out.
import { h } from "./dom.js";
import { settings } from "./settings.js";

function origin(address) {
  try { return new URL(address).origin; } catch { return null; }
}

/** What the page's policy lets in; others aren't even tried. */
const allowed = new Set([location.origin, ...settings.imageHosts.map(origin).filter(Boolean)]);

export const hasPicture = (item) => allowed.has(origin(item.image));

export function picture(item) {
  const initial = h("span", { class: "initial" }, (item.title || item.sku).match(/[\p{L}\p{N}]/u)?.[0]);
  return h("div", { class: "picture", "aria-hidden": "true" }, hasPicture(item)
    ? h("img", { alt: "", loading: "lazy", src: item.image, onerror: (event) => event.target.replaceWith(initial) })
    : initial);
}

"""##
        ),
        EmbeddedFile(
name: "places.js",
text: ##"""
// Where a product is: the picker of shops, and what is said when the chosen one has none.
import { unitPrice } from "./amounts.js";
import { list, segment } from "./api.js";
import { stockLine } from "./catalogue.js";
import { h, say } from "./dom.js";
import { earliest } from "./freshness.js";
import { Nearby } from "./nearby.js";
import { reservable } from "./stock.js";
import { calendarDay, money, t } from "./text.js";

/** Shops that a note names; the picker has all. */
const NAMED = 3;

export const nameOf = (place) => place.name || place.location;

export async function locationsOf(sku, position) {
  const { rows, answers } = await list(`/v1/items/${segment(sku)}/locations`, "locations", position);
  return { locations: rows, stamp: earliest(answers.map(({ stamp }) => stamp)) };
}

/** A choice of where the units come from: any shop, which is "", or one. */
export function picker(choose) {
  const rows = new Map();
  const chosen = h("strong", {}, t("anywhere"));
  const group = h("div", { class: "places", role: "radiogroup", "aria-label": t("where") });
  const nearby = new Nearby(arrange);
  const node = h("details", { class: "picker", ontoggle: () => { if (node.open) nearby.load(); } },
    h("summary", {}, h("span", { class: "muted" }, t("where")), " ", chosen), nearby.node, group);
  function row(id, name, hint) {
    const stock = stockLine("stock place-stock");
    const about = h("span", { class: "muted" }, hint);
    const price = h("span", { class: "place-price number" });
    const radio = h("input", { type: "radio", name: "place", value: id, checked: id === "", onchange: () => { say(chosen, name); choose(id); } });
    // A finger has chosen, and the button is near again; arrow keys only pass by.
    const onclick = (event) => { if (event.detail > 0) setTimeout(() => { node.open = false; node.firstChild.focus(); }); };
    const label = h("label", { class: "place", onclick }, radio, h("span", { class: "place-name" }, h("span", {}, name), about), price, stock.node);
    group.append(label);
    rows.set(id, { location: id, hint, label, radio, about, price, stock });
    return rows.get(id);
  }

  /** Shows each store's address and distance, with the nearest store first. */
  function arrange() {
    const stores = nearby.arrange([...rows.values()].slice(1));
    for (const { location, hint, about } of stores) {
      say(about, [nearby.distanceOf(location), nearby.addressOf(location) ?? hint].filter(Boolean).join(" · "));
    }
    // Moving a row would take the focus from it.
    const shown = [...group.children].slice(1);
    if (stores.some(({ label }, index) => label !== shown[index])) group.append(...stores.map(({ label }) => label));
  }
  row("", t("anywhere"), t("anywhereHint"));
  return {
    node,
    select(id) { rows.get(id)?.radio.click(); },
    /** One place, as an event tells it. */
    told(place) { rows.get(place.location)?.stock.show(place, true); },
    show(total, locations, isLive) {
      rows.get("").stock.show(total, isLive);
      const count = rows.size;
      const hasOwnPrices = locations.some((place) => money(place.price) !== money(total?.price));
      for (const place of locations) {
        const one = rows.get(place.location) ?? row(place.location, nameOf(place), t(place.kind === "WAREHOUSE" ? "warehouse" : "store"));
        one.stock.show(place, isLive);
        say(one.price, hasOwnPrices ? unitPrice(place.price, place) : "");
      }
      if (rows.size > count) arrange();
    },
  };
}

/**
 * Returns the price at the chosen store. Without a choice, it is the range over the stores that could supply the item.
 */
export function priceText(item, locations, chosen) {
  const stocked = locations.filter((place) => (chosen ? place.location === chosen : reservable(place) > 0 || place.status === "BACKORDER"));
  const prices = (stocked.length ? stocked : [item]).map(({ price }) => price).filter(Boolean)
    .sort((one, other) => one.currency.localeCompare(other.currency) || one.amount - other.amount);
  const [low, high] = [unitPrice(prices[0], item), unitPrice(prices.at(-1), item)];
  return low === high ? low || t("noPrice") : t("priceRange", { low, high });
}

/** Formats a day such as 2027-03-04; one that has passed promises nothing. */
function comingDay(text) {
  // Clocks may skip the first or the last hour of a day, but never noon.
  const noon = new Date(`${text}T12:00:00`);
  return /^\d{4}-\d\d-\d\d$/.test(text) && noon >= new Date().setHours(0, 0, 0, 0) ? calendarDay(noon) : null;
}

/** Where there is some, and where and when there will be. `isOffline`: the chosen shelf is in a store that is offline. */
export function prospects(item, locations, isOffline, select) {
  const dated = locations.filter((place) => comingDay(place.expected)).sort((one, other) => one.expected.localeCompare(other.expected));
  const coming = [...new Set([...dated, ...locations.filter((place) => place.incoming)])].slice(0, NAMED)
    .map((place) => t(dated.includes(place) ? "expectedAt" : "onItsWayTo", { place: nameOf(place), day: comingDay(place.expected) }));
  // A purchase order's date is more current than one that was written into the item.
  const day = dated.length === 0 && comingDay(item.attributes?.restock);
  if (day) coming.push(t("expected", { day }));
  return h("div", { class: "prospects" },
    (isOffline ? [t("offlineHint")] : coming.length ? coming : [t("notExpected")]).map((text) => h("p", {}, text)),
    locations.filter((place) => reservable(place) > 0).slice(0, NAMED).map((place) => (
      h("button", { type: "button", class: "button", onclick: () => select(place.location) }, t("takeFrom", { place: nameOf(place) })))));
}

"""##
        ),
        EmbeddedFile(
name: "problem.js",
text: ##"""
// What went wrong, in the reader's words, and what can be done about it.
import { amount } from "./amounts.js";
import { h } from "./dom.js";
import { t } from "./text.js";

const KNOWN = new Set([
  "INSUFFICIENT_STOCK", "ITEM_NOT_FOUND", "ITEM_ARCHIVED", "LOCATION_NOT_FOUND", "LOCATION_CLOSED", "RESERVATION_EXPIRED",
  "RESERVATION_CLOSED", "RESERVATION_NOT_FOUND", "MAX_TTL_REACHED", "HOLD_QUOTA_EXCEEDED", "TOO_MANY_HOLDS", "NO_LEADER",
  "OVERLOADED", "OUTCOME_UNKNOWN", "UNREACHABLE", "UNAUTHENTICATED", "ROLE", "INVALID_ARGUMENT", "PRICE_CHANGED",
]);

/**
 * A panel about a failure; `retry` and `takeLeft` become buttons where they help.
 *
 * `added` units were asked for beside what the cart has; `seemedThere`: the page showed that many.
 */
export function problem(failure, { titleOf, retry = null, takeLeft = null, added = 0, seemedThere = false }) {
  const short = failure.reason === "INSUFFICIENT_STOCK" ? failure.problem.lines ?? [] : [];
  const lines = short.map((line) => {
    const title = titleOf(line.sku);
    const counts = { count: amount(line.available, line), asked: amount(line.requested, line) };
    if (line.unreachable) {
      return h("li", {}, t("unreachableUnits", { title, count: amount(line.unreachable, line) }),
        line.available > 0 && ` ${t("unreachableRest", counts)}`);
    }
    return h("li", {}, line.available > 0
      ? t("insufficientSome", { title, ...counts })
      : t("insufficientNone", { title }));
  });
  const title = short.some((line) => line.unreachable) ? t("storeUnreachable")
    : short.length && seemedThere ? t("someoneFaster")
    : short.some((line) => line.available > 0) ? t("notThatMany")
    // The nodes are in the middle of an upgrade.
    : failure.problem.violations?.[0].field === "command" ? t("notYet")
    : KNOWN.has(failure.reason) ? t(failure.reason) : t("OTHER", { detail: failure.message });
  const left = short.length === 1 ? added - (short[0].requested - short[0].available) : 0;
  return h("div", { class: "problem", role: "alert", "data-reason": failure.reason },
    h("p", { class: "problem-title" }, title),
    lines.length ? h("ul", {}, lines) : null,
    left > 0 && takeLeft ? h("button", { type: "button", class: "button", onclick: () => takeLeft(left) }, t(short[0].unreachable ? "takeReachable" : "takeLeft", { count: amount(left, short[0]) })) : null,
    retry ? h("button", { type: "button", class: "button", onclick: retry }, t("tryAgain")) : null);
}

"""##
        ),
        EmbeddedFile(
name: "product.js",
text: ##"""
// One product: its picture, price and details, where it is, and a hold on it.
import { amount, firstQuantity, stepper, unitPrice } from "./amounts.js";
import { get, including, segment } from "./api.js";
import { cart } from "./cart.js";
import { stockLine } from "./catalogue.js";
import { announce, glow, h, say } from "./dom.js";
import { certify, earliest, showFreshness } from "./freshness.js";
import { isMeasured, linePrice } from "./measure.js";
import { hasPicture, picture } from "./picture.js";
import { locationsOf, picker, priceText, prospects } from "./places.js";
import { problem } from "./problem.js";
import { entitle } from "./settings.js";
import { availability, canWatch, gathered, reservable, shelf, watch, withReservable } from "./stock.js";
import { money, t } from "./text.js";
import { productTitle, variantPicker, variantsOf } from "./variants.js";

/** How often the shops are listed again. The stream doesn't cover a shop that gets the product for the first time. */
const RELIST_EVERY = 15_000;

/** The focused control, the chosen store and the table's state, while one variant's page replaces another's. */
let carried = null;

/** Shows a product in `root`; returns what ends it. */
export function product(root, sku, navigate) {
  const before = carried;
  carried = null;
  let stop = () => {};
  let isGone = false;
  let retry = null;
  let listener = null;
  /** Of the last event: an answer from before it, out of a cache, would bring back what was sold. */
  let position = 0;
  /** The last event of each place. */
  const events = new Map();
  const heading = h("h1", { class: "product-title" }, t("loading"));
  const body = h("div", { class: "product" }, heading);
  const attach = () => { if (!body.isConnected) root.replaceChildren(h("p", { class: "trail" }, h("a", { href: "/" }, "← ", t("back"))), body); };
  // Another variant's page stays until this one has loaded, so that nothing blinks.
  if (!before) attach();
  const view = { title: sku, heading, end() { isGone = true; clearTimeout(retry); clearInterval(listener); stop(); } };

  /** All at once, so that nothing jumps when a part comes later. Places that the stream keeps up to date may be given. */
  async function look(kept) {
    const [item, total, places] = await Promise.all([
      get(including(position, `/v1/items/${segment(sku)}`)), availability([sku], position),
      kept ?? locationsOf(sku, position)]);
    if (!kept) certify(earliest([item.stamp, total.stamp, places.stamp]));
    const newest = (place) => {
      const event = events.get(place.location);
      return event?.position > places.stamp.position ? { ...place, ...event } : place;
    };
    const locations = places.locations.map(newest);
    return { item: item.data, entry: withReservable(total.found.get(sku), locations), locations, places };
  }

  async function load() {
    try {
      const found = await look();
      const variants = await variantsOf(found.item);
      if (!isGone) show(found, variants);
    } catch (failure) {
      if (isGone) return;
      if (failure.status === 404 || failure.status === 400) return missing();
      attach();
      // Whoever signs in begins the page anew.
      const isStranger = failure.status === 401;
      say(heading, t(isStranger ? "signIn" : "failed"));
      heading.nextSibling?.remove();
      heading.after(h("p", { class: "muted" }, t(isStranger ? "signInHint" : "failedHint")));
      showFreshness(!isStranger);
      if (!isStranger) retry = setTimeout(load, 2000);
    }
  }

  function missing() {
    showFreshness(false);
    root.replaceChildren(h("div", { class: "empty" }, h("h1", {}, t("notFoundTitle")), h("p", {}, t("notFoundHint")),
      h("a", { class: "button", href: "/" }, t("back"))));
  }

  function show(first, variants) {
    const { item } = first;
    showFreshness(true);
    const price = h("p", { class: "product-price number" });
    const options = variants.length > 0 && variantPicker(item, variants, chooseVariant, before?.isTableOpen);
    const order = orderForm(item, price, (place) => options && options.showAt(place));
    const facts = [[t("skuLabel"), item.sku], ...Object.entries(item.attributes ?? {}).filter(([name]) => name !== "restock")];
    // The heading stays where it is: taken out it would lose the focus.
    heading.nextSibling?.remove();
    heading.after(h("div", { class: "product-body" }, price, options.node, order.node, options.table), h("section", { class: "facts", "aria-label": t("details") },
      h("dl", {}, facts.map(([name, value]) => [h("dt", {}, name), h("dd", {}, value)]))));
    if (hasPicture(item)) heading.after(picture(item));

    function chooseVariant(next, key) {
      carried = { key, place: order.place, isTableOpen: options.table.open };
      // Until the next page has loaded, the form would add this variant.
      order.node.inert = true;
      navigate(`/item/${segment(next)}`, { replaces: true, state: history.state });
    }

    function draw(found, isLive) {
      if (isGone) return;
      say(heading, options ? productTitle(found.item) : found.item.title || sku);
      entitle(heading.textContent);
      order.show(found, isLive);
    }
    draw(first, false);
    attach();
    if (before?.place) order.select(before.place);
    if (before) body.querySelector(`[data-key="${CSS.escape(before.key)}"]`)?.focus({ preventScroll: true });
    // What is nowhere in an event, such as the sum over all places, is asked for; a rush makes few questions.
    // The places are kept unless they are wished for: else each sale costs a chain's whole list for everybody who looks.
    let { places } = first;
    let [wishes, granted] = [0, 0];
    const refresh = gathered(async () => {
      const wish = wishes;
      const found = await look(wish === granted ? places : null);
      [places, granted] = [found.places, wish];
      draw(found, true);
    }, 300);
    const ask = () => { wishes += 1; refresh(); options.refresh?.(); };
    const told = (kind, data) => {
      options.refresh?.();
      if (data.sku !== sku) return;
      position = Math.max(position, data.position);
      if (kind !== "availability" || !data.location) return ask();
      events.set(data.location, data);
      order.told(data);
      // Only the list says what is on its way to an empty shelf.
      return data.available > 0 ? refresh() : ask();
    };
    listener = setInterval(() => { if (!document.hidden) ask(); }, RELIST_EVERY);
    // By places, since a sum that is capped doesn't move with each of them.
    const ids = first.locations.map((place) => place.location);
    const skus = options ? options.skus : [sku];
    stop = watch(canWatch(skus, ids) ? skus : [sku], { told, ask }, ids);
  }

  load();
  return view;
}

/** The form that adds to the cart; it keeps `price` at the chosen store's price, and reports each choice of a store to `onPlace`. */
function orderForm(item, price, onPlace) {
  let place = "";
  let known = null;
  let isHolding = false;
  /** Held by the reader since the stock was last told: that is nobody who was faster. */
  let taken = 0;
  const where = picker((id) => { place = id; draw(); onPlace(id); });
  const stock = stockLine("stock product-stock");
  const quantity = stepper(firstQuantity(item), item, () => draw());
  const estimate = isMeasured(item) && h("p", { class: "estimate number", role: "status" });
  const result = h("div", { class: "result", role: "status" });
  const button = h("button", { type: "submit", class: "button primary wide" });
  let note = h("p");
  const chosen = () => (place ? known.locations.find((one) => one.location === place) : known.entry);

  function draw(isLive = false) {
    const { kind, key } = shelf(chosen());
    const isOffline = kind === "offline";
    stock.show(chosen(), isLive);
    const text = priceText(known.item, known.locations, place);
    if (isLive && text !== price.textContent) glow(price);
    say(price, text);
    if (estimate) {
      // While the price depends on the store, there is no single total.
      const one = [chosen(), ...known.locations].find((entry) => entry?.price && unitPrice(entry.price, item) === text)?.price;
      say(estimate, one ? t("estimate", { amount: amount(quantity.value, item), total: money(linePrice(one, quantity.value, item)) }) : "");
    }
    // Not `disabled`, which would drop the focus of whoever has just taken the last one.
    button.setAttribute("aria-disabled", String(isHolding || isOffline || kind === "out"));
    say(button, t(isHolding ? "holding" : isOffline ? "cannotReserve" : kind !== "out" ? "hold" : place ? "outOfStockHere" : key));
    const next = isOffline || key === "outOfStock"
      ? prospects(known.item, known.locations, isOffline, (id) => { where.select(id); button.focus(); })
      : h("p", { class: "muted small" }, kind !== "out" && t("holdNote"));
    if (next.textContent !== note.textContent) { note.replaceWith(next); note = next; }
  }

  async function hold(added, isRepeated = false) {
    const seemedThere = chosen() && reservable(chosen()) - taken >= added;
    isHolding = true;
    draw();
    result.replaceChildren();
    try {
      await cart.add(item.sku, added, place || undefined, isRepeated);
      taken += added;
      result.replaceChildren(h("p", { class: "held-note" }, h("span", {}, t(isMeasured(item) ? "heldAmount" : "held", { count: amount(added, item) })), " ",
        h("a", { href: "/cart" }, t("toCart"))));
    } catch (failure) {
      result.replaceChildren(problem(failure, {
        titleOf: (sku) => (sku === item.sku && item.title) || sku, added, seemedThere,
        retry: failure.isUncertain ? () => hold(added, true) : null,
        takeLeft: (left) => { quantity.set(left); hold(left); },
      }));
    } finally {
      result.firstChild?.scrollIntoView({ block: "nearest" });
      isHolding = false;
      draw();
    }
  }

  const node = h("form", { class: "order", onsubmit: (event) => {
    event.preventDefault();
    if (button.getAttribute("aria-disabled") !== "true") hold(quantity.value);
  } }, h("div", { class: "order-row" }, quantity.node, button), estimate, result, stock.node, note, where.node);

  return { node, told: where.told, select: where.select, get place() { return place; }, show(found, isLive) {
    where.show(found.entry, found.locations, isLive);
    const { key, values } = shelf(found.entry);
    if (isLive && JSON.stringify(shelf(found.entry)) !== JSON.stringify(shelf(known.entry))) {
      announce(t("changedTo", { title: item.title || item.sku, stock: t(key, values) }));
    }
    known = found;
    taken = 0;
    draw(isLive);
  } };
}

"""##
        ),
        EmbeddedFile(
name: "quote.js",
text: ##"""
// The prices that a cart shows, which are the prices that the customer agrees to.
import { unitPrice } from "./amounts.js";
import { get, segment } from "./api.js";
import { h } from "./dom.js";
import { itemOf, titleOf } from "./lines.js";
import { t } from "./text.js";

/** @typedef {{ amount: number, currency: string } | null} Price Null if the item has no price. */
/** @typedef {{ sku: string, location: string }} Line */
/** @typedef {Line & { price: Price }} LinePrice */

/** @param {Line} line */
const keyOf = ({ sku, location }) => `${location} ${sku}`;

/**
 * @param {Price | undefined} one
 * @param {Price | undefined} other
 * @returns {boolean}
 */
const isSamePrice = (one, other) => one?.amount === other?.amount && one?.currency === other?.currency;

/**
 * Returns the current price of each item at each location that the lines name.
 *
 * @param {Line[]} lines
 * @returns {Promise<Map<string, LinePrice>>}
 */
async function currentPrices(lines) {
  const found = new Map();
  await Promise.all([...new Set(lines.map((line) => line.location))].map(async (location) => {
    const skus = new Set(lines.filter((line) => line.location === location).map((line) => `sku=${segment(line.sku)}`));
    const { data } = await get(`/v1/availability?${[...skus].join("&")}&location=${segment(location)}&consistency=linearizable`);
    for (const { sku, price } of data.items) found.set(keyOf({ sku, location }), { sku, location, price });
  }));
  return found;
}

/** The prices on the screen, and a notice about those that have changed since the customer first saw them. */
export class Quote {
  /** The element is empty while no price has changed. */
  node = h("div", { class: "price-notice", role: "status" });
  /** @type {Map<string, LinePrice>} */
  #shown = new Map();
  /**
   * The price that the notice compares with, for each item at each location: the last that the customer accepted or first saw.
   *
   * @type {Map<string, Price>}
   */
  #first = new Map();
  #latestQuery = 0;

  /** @returns {LinePrice[]} */
  get prices() { return [...this.#shown.values()]; }

  /** @returns {boolean} */
  get hasChanges() { return this.node.hasChildNodes(); }

  /**
   * @param {Line} line
   * @returns {Price | undefined} Undefined if the price couldn't be loaded.
   */
  priceOf(line) { return this.#shown.get(keyOf(line))?.price; }

  /**
   * Loads the prices of the lines, and throws if the node doesn't answer. The caller must then show them.
   *
   * @param {Line[]} lines
   * @returns {Promise<void>}
   */
  async load(lines) {
    const query = ++this.#latestQuery;
    const prices = await currentPrices(lines);
    // A slow answer may be about a store that the customer has deselected since.
    if (query === this.#latestQuery) this.#show(prices);
  }

  /**
   * Loads the prices of the lines as `load` does, and compares them with those that the customer has agreed to.
   *
   * @param {Line[]} lines
   * @param {LinePrice[]} agreed The prices that were on the screen when the customer pressed the button.
   * @returns {Promise<boolean>} Whether every price is as agreed.
   */
  async verify(lines, agreed) {
    const prices = await currentPrices(lines);
    let isAgreed = true;
    for (const [key, { sku, price }] of prices) {
      // If the customer was quick, the screen still had the prices of the store that was selected before.
      const seen = agreed.find((one) => keyOf(one) === key) ?? agreed.find((one) => one.sku === sku);
      if (seen && isSamePrice(seen.price, price)) continue;
      isAgreed = false;
      if (seen) this.#first.set(key, seen.price);
    }
    this.#latestQuery += 1;
    this.#show(prices);
    return isAgreed;
  }

  /**
   * @param {Map<string, LinePrice>} prices
   * @returns {void}
   */
  #show(prices) {
    this.#shown = prices;
    const texts = [];
    for (const [key, { sku, price }] of prices) {
      if (!this.#first.has(key)) this.#first.set(key, price);
      const first = this.#first.get(key);
      if (isSamePrice(first, price)) continue;
      const text = (/** @type {Price | undefined} */ one) => unitPrice(one, itemOf(sku)) || t("noPrice");
      texts.push(t("priceChangedFrom", { title: titleOf(sku), before: text(first), now: text(price) }));
    }
    if (texts.length) texts.push(t("priceChangedHint"));
    // A screen reader would announce the same text again if it were replaced.
    if (texts.join("") !== this.node.textContent) this.node.replaceChildren(...texts.map((text) => h("p", {}, text)));
  }
}

"""##
        ),
        EmbeddedFile(
name: "reasons.js",
text: ##"""
// Short labels for the ledger's refusals, and the rule for showing a server's own text.
import { currentLanguage, named } from "./text.js";
import { words } from "./words.js";

Object.assign(words.en, {
  reason_ALREADY_PAID: "Order already paid",
  reason_BARCODE_TAKEN: "Barcode belongs to another product",
  reason_BATCH_REFUSED: "A command in the batch was refused",
  reason_CONFLICT_NOT_FOUND: "Conflict not found",
  reason_CONFLICT_STANDS: "The cause of the conflict must be fixed first",
  reason_COUNT_OUTDATED: "Stock changed during the count",
  reason_EPOCH_FENCED: "The store’s database has been replaced",
  reason_EXCEEDS_IN_TRANSIT: "More than is in transit",
  reason_EXCEEDS_OPEN_QUANTITY: "More than is still reserved",
  reason_EXCEEDS_ORDERED: "More than was ordered",
  reason_EXCEEDS_PAYMENT: "Refund above what is left of the payment",
  reason_EXCEEDS_REQUESTED: "More than is left to ship",
  reason_EXCEEDS_SOLD_QUANTITY: "More than was sold",
  reason_EXCEEDS_UNAVAILABLE: "More than is marked as unavailable",
  reason_FACT_NOT_FOUND: "Fact not in quarantine",
  reason_FORKED: "Two databases for one store",
  reason_HOLD_QUOTA_EXCEEDED: "Too many open reservations",
  reason_IDEMPOTENCY_KEY_REUSED: "Request id already used for another request",
  reason_INSUFFICIENT_STOCK: "Not enough stock",
  reason_INVOICE_EXISTS: "Invoice already booked",
  reason_ITEM_ARCHIVED: "Product no longer sold",
  reason_ITEM_NOT_FOUND: "Product not found",
  reason_LOCATION_CLOSED: "Location closed",
  reason_LOCATION_NOT_FOUND: "Location not found",
  reason_MALFORMED: "A value is missing or invalid",
  reason_MAX_TTL_REACHED: "Reservation can’t be extended again",
  reason_NOT_OVERDUE: "Order isn’t overdue",
  reason_PRICE_CHANGED: "Price changed before the order was confirmed",
  reason_PURCHASE_ORDER_NOT_FOUND: "Purchase order not found",
  reason_PURCHASE_ORDER_STATE: "Not possible in the purchase order’s state",
  reason_QUANTITY_OVERFLOW: "Quantity too large",
  reason_QUANTITY_UNUSUAL: "Quantity above the location’s limit",
  reason_MEASURED_ITEM: "The program can’t handle goods sold by measure",
  reason_UNIT_FIXED: "The unit can’t change once there has been stock",
  reason_REASON_REQUIRED: "A reason is required",
  reason_RESERVATION_CLOSED: "Reservation already confirmed or closed",
  reason_RESERVATION_EXISTS: "Reservation already exists",
  reason_RESERVATION_EXPIRED: "Reservation expired",
  reason_RESERVATION_NOT_CONFIRMED: "Reservation not confirmed yet",
  reason_RESERVATION_NOT_FOUND: "Reservation not found",
  reason_RETURN_EXISTS: "Return already recorded",
  reason_SALE_EXISTS: "Sale already recorded",
  reason_SALE_NOT_FOUND: "Sale not found",
  reason_SEQUENCE_GAP: "Earlier facts of the store are missing",
  reason_STALE_EPOCH: "Allotment of a replaced database",
  reason_STOCK_REMAINS: "There is still stock",
  reason_STORE_FROZEN: "Store frozen",
  reason_STORE_NOT_REGISTERED: "Store has no registered agent",
  reason_STORE_TAKEN: "Another agent runs this store",
  reason_SUPPLIER_EXISTS: "Another supplier has this tax id",
  reason_SUPPLIER_NOT_FOUND: "Supplier not found",
  reason_TRANSFER_CLOSED: "Transfer already completed or cancelled",
  reason_TRANSFER_EXISTS: "Transfer already exists",
  reason_TRANSFER_NOT_FOUND: "Transfer not found",
  reason_VERSION_MISMATCH: "Changed by someone else in the meantime",
  reasonOther: "Other reason",
});

Object.assign(words["pt-BR"], {
  reason_ALREADY_PAID: "Pedido já pago",
  reason_BARCODE_TAKEN: "Código de barras de outro produto",
  reason_BATCH_REFUSED: "Um comando do lote foi recusado",
  reason_CONFLICT_NOT_FOUND: "Conflito não encontrado",
  reason_CONFLICT_STANDS: "A causa do conflito precisa ser corrigida antes",
  reason_COUNT_OUTDATED: "O estoque mudou durante a contagem",
  reason_EPOCH_FENCED: "O banco de dados da loja foi substituído",
  reason_EXCEEDS_IN_TRANSIT: "Mais do que está em trânsito",
  reason_EXCEEDS_OPEN_QUANTITY: "Mais do que ainda está reservado",
  reason_EXCEEDS_ORDERED: "Mais do que foi pedido",
  reason_EXCEEDS_PAYMENT: "Reembolso acima do que resta do pagamento",
  reason_EXCEEDS_REQUESTED: "Mais do que falta enviar",
  reason_EXCEEDS_SOLD_QUANTITY: "Mais do que foi vendido",
  reason_EXCEEDS_UNAVAILABLE: "Mais do que está marcado como indisponível",
  reason_FACT_NOT_FOUND: "Fato não encontrado na quarentena",
  reason_FORKED: "Dois bancos de dados para uma loja",
  reason_HOLD_QUOTA_EXCEEDED: "Reservas abertas demais",
  reason_IDEMPOTENCY_KEY_REUSED: "Identificador já usado em outra requisição",
  reason_INSUFFICIENT_STOCK: "Estoque insuficiente",
  reason_INVOICE_EXISTS: "Nota fiscal já lançada",
  reason_ITEM_ARCHIVED: "Produto fora de linha",
  reason_ITEM_NOT_FOUND: "Produto não encontrado",
  reason_LOCATION_CLOSED: "Local fechado",
  reason_LOCATION_NOT_FOUND: "Local não encontrado",
  reason_MALFORMED: "Um valor está ausente ou é inválido",
  reason_MAX_TTL_REACHED: "A reserva não pode mais ser renovada",
  reason_NOT_OVERDUE: "O pedido não está vencido",
  reason_PRICE_CHANGED: "O preço mudou antes da confirmação do pedido",
  reason_PURCHASE_ORDER_NOT_FOUND: "Pedido de compra não encontrado",
  reason_PURCHASE_ORDER_STATE: "A situação do pedido de compra não permite",
  reason_QUANTITY_OVERFLOW: "Quantidade grande demais",
  reason_QUANTITY_UNUSUAL: "Quantidade acima do limite do local",
  reason_MEASURED_ITEM: "O programa não aceita produtos vendidos por medida",
  reason_UNIT_FIXED: "A unidade não pode mudar depois de ter havido estoque",
  reason_REASON_REQUIRED: "É preciso informar o motivo",
  reason_RESERVATION_CLOSED: "Reserva já confirmada ou encerrada",
  reason_RESERVATION_EXISTS: "A reserva já existe",
  reason_RESERVATION_EXPIRED: "Reserva expirada",
  reason_RESERVATION_NOT_CONFIRMED: "Reserva ainda não confirmada",
  reason_RESERVATION_NOT_FOUND: "Reserva não encontrada",
  reason_RETURN_EXISTS: "Devolução já registrada",
  reason_SALE_EXISTS: "Venda já registrada",
  reason_SALE_NOT_FOUND: "Venda não encontrada",
  reason_SEQUENCE_GAP: "Faltam fatos anteriores da loja",
  reason_STALE_EPOCH: "Alocação de um banco de dados substituído",
  reason_STOCK_REMAINS: "Ainda há estoque",
  reason_STORE_FROZEN: "Loja congelada",
  reason_STORE_NOT_REGISTERED: "Loja sem agente registrado",
  reason_STORE_TAKEN: "Outro agente atende esta loja",
  reason_SUPPLIER_EXISTS: "Outro fornecedor tem este CNPJ ou CPF",
  reason_SUPPLIER_NOT_FOUND: "Fornecedor não encontrado",
  reason_TRANSFER_CLOSED: "Transferência já concluída ou cancelada",
  reason_TRANSFER_EXISTS: "A transferência já existe",
  reason_TRANSFER_NOT_FOUND: "Transferência não encontrada",
  reason_VERSION_MISMATCH: "Alterado por outra pessoa nesse meio-tempo",
  reasonOther: "Outro motivo",
});

/**
 * Returns the label of a refusal in the reader's language, or a general label if the reason is unknown.
 * @param {string} reason
 * @returns {string}
 */
export function reasonLabel(reason) {
  // HTTP has its own name for MALFORMED.
  return named(`reason_${reason === "INVALID_ARGUMENT" ? "MALFORMED" : reason}`, "reasonOther");
}

const FLAG_OR_CODE = /(?<![\w-])--[a-z]|\b[A-Z]+(?:_[A-Z]+)+\b/;

/**
 * Returns a server's message if the page may show it. Servers write English, often for a terminal,
 * so the message is shown only on an English page, and only if it has no flag and no error code.
 * @param {string | null | undefined} message
 * @returns {string | null}
 */
export const presentable = (message) => (message && currentLanguage() === "en" && !FLAG_OR_CODE.test(message) ? message : null);

"""##
        ),
        EmbeddedFile(
name: "settings.js",
text: ##"""
// The shop's settings, with what holds where it says nothing.
import { brand } from "./brand.js";
import { words } from "./words.js";

export const settings = { name: "Estoque", imageHosts: [], category: "category", filters: null, delivery: true, paymentUrl: null, ...brand };

for (const [language, texts] of Object.entries(brand.texts ?? {})) Object.assign(words[language], texts);

export function entitle(title) { document.title = title ? `${title} · ${settings.name}` : settings.name; }

"""##
        ),
        EmbeddedFile(
name: "signin.js",
text: ##"""
// Signing in where a node wants to know who asks: the token goes into a cookie that no script can read.
import { h, say } from "./dom.js";
import { t } from "./text.js";

/** Only that somebody has signed in here, so that the page can offer to sign out. */
const MARK = "estoque-signed-in";
let dialog = null;
/** The reader went on without: a page that asks its node again and again must not ask them each time. */
let isDeclined = false;

function isMarked() {
  try { return localStorage.getItem(MARK) === "yes"; } catch { return false; }
}

function mark(isIn) {
  // Without storage there is only no button to sign out; the cookie ends with the browser.
  try { if (isIn) localStorage.setItem(MARK, "yes"); else localStorage.removeItem(MARK); } catch { /* as above */ }
}

/** The status of the answer; 0 without one. */
async function send(token) {
  try {
    const response = await fetch("/v1/session", {
      method: "POST", credentials: "same-origin", headers: { "content-type": "application/json" },
      body: JSON.stringify({ token }), signal: AbortSignal.timeout(4000),
    });
    return response.status;
  } catch {
    return 0;
  }
}

/** Puts the way in, or out, into the page's head. */
function offer(key, onclick) {
  document.querySelector(".signout")?.remove();
  document.querySelector(".bar-inner")?.append(h("button", { type: "button", class: "signout", "data-text": key, onclick }, t(key)));
}

/** Asks for a token, once at a time; the page begins anew with it. After a no, only what the reader does asks again. */
export function signIn({ isWanted = false } = {}) {
  if (dialog || (isDeclined && !isWanted)) return;
  const complaint = h("p", { class: "signin-complaint", role: "alert" });
  const field = h("input", { type: "password", name: "token", required: true, autocomplete: "current-password", "aria-label": t("token") });
  const submit = async (event) => {
    event.preventDefault();
    say(complaint, "");
    const status = await send(field.value.trim());
    if (status === 200) {
      mark(true);
      location.reload();
      return;
    }
    say(complaint, t(status === 401 ? "tokenUnknown" : "signInFailed"));
    field.select();
  };
  const decline = () => {
    dialog.remove();
    dialog = null;
    isDeclined = true;
    offer("signIn", () => signIn({ isWanted: true }));
  };
  dialog = h("dialog", { class: "signin", "aria-labelledby": "signin-title", onclose: decline },
    h("form", { onsubmit: submit },
      h("h2", { id: "signin-title" }, t("signIn")), h("p", { class: "muted" }, t("signInHint")), field, complaint,
      h("div", { class: "signin-buttons" },
        h("button", { type: "submit", class: "button primary" }, t("signIn")),
        h("button", { type: "button", class: "button quiet", onclick: () => dialog.close() }, t("notNow")))));
  document.body.append(dialog);
  dialog.showModal();
}

async function signOut(event) {
  if (await send("") !== 200) {
    say(event.target, t("tryAgain"));
    return;
  }
  mark(false);
  location.reload();
}

/** A way out for those who came in. */
export function offerSignOut() {
  if (isMarked()) offer("signOut", signOut);
}

"""##
        ),
        EmbeddedFile(
name: "stock.js",
text: ##"""
// What is available of some SKUs, and how that changes: by the stream of events, or by asking while there is none.
import { amount } from "./amounts.js";
import { get, including, measuredPath, moment, segment } from "./api.js";
import { OLD, certify, earliest } from "./freshness.js";
import { shortDay, t, time } from "./text.js";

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

const streamPath = (skus, locations) => measuredPath(`/v1/changes?mode=latest&${query(skus)}${locations.map((id) => `&location=${segment(id)}`).join("")}`);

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
export function knownAt({ knownThrough }) {
  if (!knownThrough) return t("atLastReport");
  const date = new Date(knownThrough);
  return t(date.toDateString() === new Date().toDateString() ? "atTime" : "onDayAtTime", { day: shortDay(date), time: time(date) });
}

/** The words and the kind for an offline store's shelf. The kind is "offline" if none of it can be reserved. */
function offlineShelf(entry) {
  const count = reservable(entry);
  const units = t(entry.availableCapped ? "orMore" : "exactCount", { count: amount(entry.available, entry) });
  // A shop's own texts for the `notReporting` keys may use `{time}`.
  const values = { units, count: amount(count, entry), when: knownAt(entry), time: entry.knownThrough && time(new Date(entry.knownThrough)) };
  if (count === 0) return { kind: "offline", key: entry.available > 0 ? "offlineNone" : "offlineEmpty", values };
  return { kind: "partly", key: entry.availableCapped && count === entry.available ? "notReportingMany" : "notReporting", values };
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

"""##
        ),
        EmbeddedFile(
name: "store.css",
text: ##"""
/* The storefront. */
/* The foot is out of sight until the page has come, so that it doesn't jump. */
main { flex: 1 0 auto; min-height: calc(100vh - 4rem); }
html { scroll-padding-bottom: 5rem; }
.bar-inner { flex-wrap: nowrap; }
.cart-link, .signout { flex: none; }
.narrow { max-width: 48rem; margin: 0 auto; }
.brand img { width: auto; max-width: 8rem; object-fit: contain; }
.search { position: relative; flex: 1 0 8rem; max-width: 34rem; }
.search input { width: 100%; min-height: 44px; padding: .5rem 2.6rem; border: 1px solid var(--field); border-radius: 999px; background: var(--paper); }
.search input::placeholder { color: var(--muted); opacity: 1; }
.search input::-webkit-search-cancel-button { cursor: pointer; }
.search input:focus-visible { outline-offset: 0; border-radius: 999px; }
.search-glass { position: absolute; left: .95rem; top: 50%; width: 18px; height: 18px; margin-top: -9px; fill: none; stroke: var(--muted); stroke-width: 1.8; stroke-linecap: round; pointer-events: none; }
.search-key { position: absolute; right: .8rem; top: 50%; transform: translateY(-50%); font: .8rem/1.5 var(--mono); color: var(--muted); border: 1px solid var(--line); border-radius: 5px; padding: 0 .45rem; pointer-events: none; }
.search:focus-within .search-key, .search input:not(:placeholder-shown) ~ .search-key { visibility: hidden; }
.bar .language { margin-left: auto; }
.cart-link { display: inline-flex; align-items: center; gap: .5rem; min-height: 44px; padding: 0 1.1rem; border-radius: 999px; border: 1px solid var(--field); font-weight: 600; color: var(--ink); text-decoration: none; background: var(--surface); }
.cart-basket { width: 18px; height: 18px; fill: none; stroke: currentcolor; stroke-width: 1.6; stroke-linejoin: round; stroke-linecap: round; }
.cart-link:hover { background: var(--raised); }
.cart-time { font: 600 .85rem/1.6 var(--sans); font-variant-numeric: tabular-nums; background: var(--accent); color: var(--accent-ink); border-radius: 999px; padding: 0 .6rem; margin-right: -.5rem; }
.cart-count:not(:empty)::after { content: " · "; white-space: pre; }
.cart-link[data-phase="expired"] .cart-time { background: var(--warn); color: var(--paper); }

.certificate { background: var(--paper); font-size: .875rem; }
.foot { padding-bottom: .5rem; }
.certificate-inner { max-width: 76rem; margin: 0 auto; padding: .45rem clamp(1rem, 4vw, 2.5rem); display: flex; gap: .1rem .6rem; align-items: baseline; flex-wrap: wrap; min-height: 2.2rem; color: var(--muted); font-variant-numeric: tabular-nums; }
.certificate-dot { width: .6rem; height: .6rem; border-radius: 50%; background: var(--good); align-self: center; flex: none; }
.certificate:not([data-state="fresh"]) .certificate-dot { background: none; border: 2px solid var(--muted); }
.certificate[data-state="old"] { position: sticky; bottom: 0; z-index: 5; background: var(--warn-soft); border-top: 1px solid var(--warn); }
.certificate[data-state="old"] .certificate-inner { color: var(--ink); padding-block: .75rem; }
.certificate[data-state="old"] #certificate-text { font-weight: 600; flex: 1 1 12rem; }
.certificate[data-state="old"] .certificate-dot { border-color: var(--warn); border-radius: 2px; transform: rotate(45deg); }

.shelf-head { margin: .25rem 0 1rem; }
.shelf-count { min-height: 1.55em; margin-top: .25rem; }
.filters { margin-bottom: 1.25rem; }
.filters summary { width: fit-content; padding: .6rem 0; color: var(--accent); font-weight: 600; cursor: pointer; }
.filter-fields { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(10rem, 40vw), 1fr)); gap: .75rem; align-items: end; }
.chips { position: relative; display: flex; flex-wrap: wrap; gap: .5rem; }
.chip { flex: none; padding: .5rem 1rem; border: 1px solid var(--field); border-radius: 999px; color: var(--ink); background: var(--surface); text-decoration: none; }
.chip[aria-current], .chip[aria-pressed="true"] { background: var(--accent); border-color: var(--accent); color: var(--accent-ink); }
.field { display: grid; gap: .25rem; min-width: 0; }
.field label { font-size: .875rem; color: var(--muted); }
.field label::first-letter { text-transform: uppercase; }
.field select, .field input { width: 100%; min-width: 0; min-height: 44px; padding: 0 .6rem; border: 1px solid var(--field); border-radius: 10px; background: var(--surface); text-overflow: ellipsis; }
.shelf-title { font-size: clamp(1.6rem, 1.1rem + 2.2vw, 2.4rem); }
.shelf { list-style: none; margin: 0; padding: 0; display: grid; grid-template-columns: repeat(auto-fill, minmax(min(13.5rem, 40vw), 1fr)); gap: clamp(1.25rem, 2.5vw, 2.25rem) clamp(.9rem, 2vw, 1.75rem); }
.card { display: flex; min-width: 0; }
.card-link { display: flex; flex-direction: column; width: 100%; color: inherit; text-decoration: none; border-radius: 12px; }
.picture { position: relative; display: grid; place-items: center; aspect-ratio: 1; border-radius: 10px; overflow: hidden; background: var(--raised); }
.picture img { position: absolute; width: 100%; height: 100%; object-fit: contain; }
.initial { font: 600 1.35rem/1 var(--serif); color: var(--muted); text-transform: uppercase; }
.card .picture { margin-bottom: .8rem; }
.compact { grid-template-columns: repeat(auto-fill, minmax(min(20rem, 100%), 1fr)); gap: 0 2rem; }
.compact .card { border-top: 1px solid var(--line); }
.compact .card-link { display: grid; grid-template-columns: 3rem auto minmax(0, 1fr); gap: 0 .75rem; align-content: start; align-items: baseline; padding: .75rem 0; }
.compact .picture { grid-row: span 2; align-self: start; margin: 0; }
.compact .card-title { grid-column: span 2; margin: 0; text-wrap: wrap; overflow-wrap: anywhere; }
.compact .card .stock { margin: 0; padding: 0; align-self: center; font-size: .8125rem; }
.card-title { font: 500 1rem/1.35 var(--sans); letter-spacing: 0; margin-bottom: .25rem; }
.card-link:hover .card-title { text-decoration: underline; text-decoration-thickness: .06em; text-underline-offset: .2em; }
.price { font-weight: 650; }
.card .stock { margin-top: auto; padding-top: .3rem; }
.stock { display: inline-flex; align-items: center; gap: .5rem; font-size: .9rem; color: var(--muted); border-radius: 6px; align-self: flex-start; }
.stock-mark { width: .55rem; height: .55rem; border-radius: 50%; flex: none; background: var(--good); }
.stock[data-kind="in"] { color: var(--good); }
.stock[data-kind="low"] { color: var(--warn); font-weight: 600; }
.stock[data-kind="low"] .stock-mark { background: linear-gradient(var(--warn) 0 0) bottom / 100% 50% no-repeat; border: 1.5px solid var(--warn); }
.stock[data-kind="out"] .stock-mark { background: none; border: 1.5px solid var(--muted); }
.stock:is([data-kind="offline"], [data-kind="partly"]) { color: var(--warn); }
.stock:is([data-kind="offline"], [data-kind="partly"]) .stock-mark { background: none; border: 1.5px dashed var(--warn); }
.stock[data-kind="back"] .stock-mark { background: var(--muted); border-radius: 1px; transform: rotate(45deg); }
.stock[data-kind="unknown"] .stock-mark { background: var(--line); }
/* What can't be confirmed doesn't look confirmed. */
main:has(~ .certificate[data-state="old"]) .stock { color: var(--muted); font-style: italic; font-weight: 400; }
main:has(~ .certificate[data-state="old"]) .stock-mark { background: none; border: 1.5px dashed var(--muted); }
.shelf-more { text-align: center; margin-top: 2.5rem; }

.trail { margin: -.75rem 0 .25rem; }
.trail a { display: inline-block; padding: .6rem 0; text-decoration: none; font-weight: 500; }
.trail a:hover { text-decoration: underline; }
.product { display: grid; grid-template-columns: minmax(0, 1fr); gap: .75rem 3rem; align-items: start; }
.product > .picture { width: 100%; max-height: 26vh; }
.product-title { font-size: clamp(1.5rem, 1rem + 2.2vw, 2.6rem); }
.product-price { font-size: 1.35rem; font-weight: 600; margin: 0 0 .75rem; border-radius: 6px; display: inline-block; }
.picker { border: 1px solid var(--field); border-radius: 12px; background: var(--surface); }
.picker summary { padding: .75rem 1rem; cursor: pointer; }
.picker:not([open]) :is(.places, .nearby) { display: none; }
.picker strong { margin-left: .35rem; }
.places { border-top: 1px solid var(--line); border-radius: 0 0 12px 12px; max-height: 24rem; overflow-y: auto; }
.prospects { display: grid; gap: .5rem; justify-items: start; padding: .9rem 1.1rem; border-radius: 10px; background: var(--raised); }
.product-stock { justify-self: start; }
.place { display: flex; align-items: center; gap: .3rem .8rem; padding: .75rem 1rem; min-height: 56px; cursor: pointer; flex-wrap: wrap; }
.place + .place { border-top: 1px solid var(--line); }
.place:hover { background: var(--raised); }
.place:has(:checked) { background: var(--accent-soft); }
.place:focus-within { outline: 3px solid var(--accent); outline-offset: -3px; border-radius: 12px; }
.place input { width: 1.15rem; height: 1.15rem; accent-color: var(--accent); margin: 0; flex: none; outline: none; }
.place-name { display: flex; flex-direction: column; line-height: 1.3; flex: 1 1 8rem; }
.place-name .muted, .small { font-size: .875rem; }
.place-price { font-weight: 600; }
.place-price:empty { display: none; }
.nearby { display: flex; flex-wrap: wrap; align-items: center; gap: .25rem .75rem; margin-top: .5rem; }
.picker .nearby { margin: 0 1rem .75rem; }
.store-cards { display: grid; gap: .5rem; }
.store-card { margin-top: .5rem; padding: .9rem 1.1rem; border-radius: 10px; background: var(--raised); overflow-wrap: anywhere; }
.done .store-card { margin-block: .9rem; background: var(--surface); }
.store-name, .open-state { font-weight: 600; }
.open-state { margin-top: .5rem; }
.open-state[data-open="true"] { color: var(--good); }
.hours { display: grid; grid-template-columns: auto 1fr; gap: .1rem 1rem; margin: .25rem 0; font-size: .95rem; }
.hours dt { color: var(--muted); }
.hours dd { margin: 0; }
.hours span { display: inline-block; }
.place-stock { align-self: center; padding: .1rem .3rem; }
.place-stock:is([data-kind="offline"], [data-kind="partly"]) { flex-basis: 100%; padding-left: 1.95rem; }
.order { display: grid; gap: .75rem; }
.order-row { display: flex; gap: .75rem; flex-wrap: wrap; }
.wide { flex: 1 1 14rem; }
.stepper { display: inline-flex; border: 1px solid var(--field); border-radius: 10px; background: var(--surface); overflow: hidden; }
.stepper:focus-within { outline: 3px solid var(--accent); outline-offset: 2px; }
.stepper-step { width: 44px; min-height: 44px; border: 0; background: none; font-size: 1.2rem; cursor: pointer; }
.stepper-step:hover { background: var(--raised); }
.stepper-step:focus-visible { background: var(--accent-soft); outline: none; }
.stepper-value { width: 3.2rem; border: 0; text-align: center; background: none; appearance: textfield; -moz-appearance: textfield; outline: none; }
.stepper-value::-webkit-inner-spin-button { appearance: none; }
.stepper-value[type="text"] { width: 3.9rem; text-align: right; }
.stepper:has(:invalid) { border-color: var(--bad); }
.stepper-unit { align-self: center; padding-left: .25rem; color: var(--muted); }
.estimate { font-weight: 600; }
.estimate:empty { margin-top: -.75rem; }
.tolerance-note { margin-bottom: 1rem; }
.variants fieldset { display: flex; flex-wrap: wrap; gap: .5rem; min-width: 0; margin: 0 0 1rem; padding: 0; border: 0; }
.variants legend { padding: 0; margin-bottom: .35rem; font-size: .875rem; color: var(--muted); }
.variants .chip { min-width: 3rem; max-width: 100%; min-height: 44px; font: inherit; cursor: pointer; overflow-wrap: anywhere; }
.variants .chip[data-kind="out"] { border-style: dashed; text-decoration: line-through; }
.variants .chip[data-kind="out"][aria-pressed="false"] { color: var(--muted); background: none; }
.variant-stock { margin-top: .75rem; }
.variant-frame { position: relative; max-height: 24rem; overflow: auto; padding: .75rem 1rem; border-top: 1px solid var(--line); }
.variant-frame table { width: 100%; border-collapse: collapse; font-size: .95rem; }
.variant-frame caption { text-align: left; font-size: .875rem; color: var(--muted); }
.variant-frame :is(th, td) { padding: .45rem .5rem; text-align: center; }
.variant-frame tr > :first-child { padding-left: 0; text-align: left; }
.variant-frame tbody th { font-weight: 400; }
.variant-frame tbody tr { border-top: 1px solid var(--line); }
.variant-frame td { white-space: nowrap; font-weight: 600; color: var(--warn); }
.variant-frame td[data-kind="in"] { color: var(--good); }
.variant-frame td:is([data-kind="out"], [data-kind="back"]) { color: var(--muted); }
/* Nothing yet: it takes no room, and is there for screen readers. */
.order .result:empty { margin-top: -.75rem; }
.narrow .problem { margin-top: 1rem; }
.held-note { background: var(--accent-soft); border-radius: 10px; padding: .9rem 1.1rem; }
.held-note a { white-space: nowrap; font-weight: 600; }
.problem { background: var(--bad-soft); border: 1px solid var(--bad); border-radius: 10px; padding: .9rem 1.1rem; }
.problem-title { font-weight: 600; color: var(--bad); }
.problem ul { margin: .4rem 0 0; padding-left: 1.1rem; }
.problem .button { margin-top: .8rem; }
.facts { margin-top: .75rem; border-top: 1px solid var(--line); padding-top: 1.25rem; }
.facts dl { display: grid; grid-template-columns: minmax(7rem, auto) 1fr; gap: .45rem 1.5rem; margin: 0; font-size: .95rem; }
.facts dt { color: var(--muted); }
.facts dt::first-letter { text-transform: uppercase; }
.facts dd { margin: 0; overflow-wrap: anywhere; }

.timer { display: grid; gap: .9rem; margin: 1.25rem 0 .75rem; justify-items: start; }
.timer-value { font: 600 1.6rem/1 var(--serif); font-variant-numeric: tabular-nums lining-nums; margin-left: .2rem; }
.timer-bar { width: 100%; height: 6px; border-radius: 3px; background: var(--raised); overflow: hidden; }
.timer-bar span { display: block; height: 100%; background: var(--accent); border-radius: 3px; }
.timer.low .timer-value { color: var(--warn); }
.timer.low .timer-bar span { background: var(--warn); }
.lines { list-style: none; margin: 0; padding: 0; }
.line { display: grid; grid-template-columns: 3.5rem minmax(0, 1fr); gap: .75rem 1rem; align-items: center; padding: 1.1rem 0; border-bottom: 1px solid var(--line); }
.line-title { display: inline-block; padding: .15rem 0; color: inherit; font-weight: 600; text-decoration: none; }
.line-title:hover { text-decoration: underline; }
.line-amounts { grid-column: 1 / -1; display: flex; align-items: center; gap: .75rem; flex-wrap: wrap; }
.line-price { margin-left: auto; font-weight: 600; min-width: 5rem; text-align: right; }
.line-amount { color: var(--muted); }
.total, .order-total, .subtotal { display: flex; gap: 1rem; justify-content: space-between; align-items: baseline; padding: 1.1rem 0; font-size: 1.1rem; }
.total strong, .order-total strong { font-size: 1.4rem; }
.order-total { padding: 0; }
.subtotal { padding: 0 0 .5rem; font-size: 1rem; color: var(--muted); }
.payment-state { font-weight: 600; }
.unpriced { padding: 1.1rem 0; }
.other-lines { margin-top: 1.5rem; }
.actions { display: flex; flex-wrap: wrap; justify-content: flex-end; gap: .75rem; margin-top: .5rem; }
.actions.start { justify-content: flex-start; margin-top: 1.1rem; }
.checkout { display: grid; gap: 1rem; margin-top: 1.25rem; scroll-margin-top: 1rem; }
.narrow:has(.checkout:not([hidden])) :is(.check-out, .orders) { display: none; }
.ways { border: 1px solid var(--field); border-radius: 12px; overflow: hidden; }
.orders { margin-top: 2rem; }
.done > p + p { margin-top: .5rem; }
.notice { background: var(--warn-soft); border-color: var(--warn); margin: 1.25rem 0; }
:is(.offline-notice, .price-notice):not(:empty) { display: grid; gap: .25rem; padding: .9rem 1.1rem; border: 1px solid var(--warn); border-radius: 10px; background: var(--warn-soft); }
:is(.offline-notice, .price-notice) p:not(:last-child) { font-weight: 600; }
.narrow > :is(.offline-notice, .price-notice):not(:empty) { margin-top: 1.25rem; }
.narrow:has(.checkout:not([hidden])) > .offline-notice { display: none; }
/* An empty notice takes no room, but stays in the page so that screen readers announce its text. */
.checkout :is(.offline-notice, .price-notice):empty { margin-top: -1rem; }
.done { background: var(--accent-soft); border-color: var(--accent); margin: 1.25rem 0; }
.notice h2, .done h2 { font-size: 1.5rem; margin-bottom: .5rem; outline: none; }
h1:focus { outline: none; }
[aria-busy="true"] .button { cursor: progress; }

@media (min-width: 48rem) {
  .timer { grid-template-columns: 1fr auto; align-items: center; }
  .timer-text { grid-area: 1 / 1; }
  .timer .button { grid-area: 1 / 2; }
  .timer-bar { grid-column: 1 / -1; }
  .product { grid-template-columns: repeat(2, minmax(0, 1fr)); grid-template-rows: auto auto 1fr; }
  .product-title { grid-column: 1 / -1; margin-bottom: .5rem; }
  .product > .picture { grid-row: span 2; max-height: 65vh; }
  .line { grid-template-columns: 3.5rem minmax(0, 1fr) auto; }
  .line-amounts { grid-column: auto; flex-wrap: nowrap; }
}
@media (max-width: 56rem) {
  .bar-inner { gap: .5rem .75rem; }
  .cart-word, .search-key { display: none; }
  .search input { padding-right: .75rem; }
}
@media (max-width: 40rem) {
  .chips { flex-wrap: nowrap; overflow-x: auto; margin: -6px -1rem; padding: 6px 1rem; }
  .brand { flex: 1 1 calc(100% - 7rem); }
  .bar-inner { flex-wrap: wrap; }
  .brand span { font-size: 1.2rem; }
  .cart-link { padding: 0 .85rem; }
  .place-stock { flex-basis: 100%; padding-left: 1.95rem; }
  .search { order: 3; flex: 1 1 8rem; max-width: none; }
  .cart-link { order: 4; }
  .cart-count { display: none; }
  .line-amounts { gap: .5rem; }
  .line-price { min-width: 0; }
  .line-amounts .button { padding-inline: .25rem; font-size: .875rem; }
  .actions .button { flex: 1 1 auto; }
}
@media (prefers-reduced-motion: no-preference) {
  .changed { animation: changed 2.4s ease-out; }
  .timer-bar span { transition: inline-size .25s linear; }
}
@keyframes changed { 0%, 35% { background: var(--accent-soft); box-shadow: 0 0 0 5px var(--accent-soft); } 100% { background: transparent; box-shadow: 0 0 0 5px transparent; } }
@media (forced-colors: active) {
  .stock-mark, .certificate-dot { forced-color-adjust: none; }
}

"""##
        ),
        EmbeddedFile(
name: "store.html",
text: ##"""
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Estoque</title>
<link rel="icon" href="/assets/icon.svg">
<link rel="stylesheet" href="/assets/base.css">
<link rel="stylesheet" href="/assets/store.css">
<link rel="stylesheet" href="/assets/brand.css">
<link rel="modulepreload" href="/assets/dom.js">
<link rel="modulepreload" href="/assets/text.js">
<link rel="modulepreload" href="/assets/words.js">
<link rel="modulepreload" href="/assets/api.js">
<link rel="modulepreload" href="/assets/signin.js">
<link rel="modulepreload" href="/assets/freshness.js">
<link rel="modulepreload" href="/assets/measure.js">
<link rel="modulepreload" href="/assets/amounts.js">
<link rel="modulepreload" href="/assets/stock.js">
<link rel="modulepreload" href="/assets/variants.js">
<link rel="modulepreload" href="/assets/brand.js">
<link rel="modulepreload" href="/assets/settings.js">
<link rel="modulepreload" href="/assets/picture.js">
<link rel="modulepreload" href="/assets/filters.js">
<link rel="modulepreload" href="/assets/places.js">
<link rel="modulepreload" href="/assets/nearby.js">
<link rel="modulepreload" href="/assets/hours.js">
<link rel="modulepreload" href="/assets/quote.js">
<link rel="modulepreload" href="/assets/lines.js">
<link rel="modulepreload" href="/assets/problem.js">
<link rel="modulepreload" href="/assets/cart.js">
<link rel="modulepreload" href="/assets/catalogue.js">
<link rel="modulepreload" href="/assets/product.js">
<link rel="modulepreload" href="/assets/offline.js">
<link rel="modulepreload" href="/assets/basket.js">
<link rel="modulepreload" href="/assets/checkout.js">
<link rel="modulepreload" href="/assets/order.js">
<script type="module" src="/assets/store.js"></script>
</head>
<body>
<a class="skip" href="#main" data-text="skip">Skip to the content</a>
<header class="bar">
  <div class="bar-inner">
    <a class="brand" href="/"><img src="/assets/icon.svg" alt="" width="26" height="26"><span>Estoque</span></a>
    <form class="search" role="search" action="/" method="get">
      <label class="hidden" for="search" data-text="search">Search</label>
      <svg class="search-glass" viewBox="0 0 20 20" aria-hidden="true"><circle cx="8.5" cy="8.5" r="5.5"/><path d="m13 13 4.5 4.5"/></svg>
      <input id="search" name="q" type="search" autocomplete="off" spellcheck="false" maxlength="120" enterkeyhint="search" placeholder="Search" data-placeholder="search">
      <kbd class="search-key" aria-hidden="true">/</kbd>
    </form>
    <div class="language" role="group" aria-label="Language" data-label="language">
      <button type="button" lang="en" data-language="en" aria-pressed="true" aria-label="English">EN</button>
      <button type="button" lang="pt-BR" data-language="pt-BR" aria-pressed="false" aria-label="Português">PT</button>
    </div>
    <a class="cart-link" href="/cart" id="cart-link"><svg class="cart-basket" viewBox="0 0 20 20" aria-hidden="true"><path d="M2.5 8h15l-1.6 8.5H4.1zM6.5 8l2-5M13.5 8l-2-5"/></svg><span class="cart-word" data-text="cart">Cart</span> <span class="cart-time" id="cart-time" hidden><span class="cart-count"></span><span></span></span></a>
  </div>
</header>
<main id="main" tabindex="-1">
  <noscript><p class="empty">Please turn on JavaScript to see our products.</p></noscript>
</main>
<footer class="foot">
  <p data-text="footer">Items in your cart are reserved for you.</p>
</footer>
<aside class="certificate" id="certificate" aria-label="Last stock update" data-label="freshness">
  <div class="certificate-inner"><span class="certificate-dot" aria-hidden="true"></span><p id="certificate-text"></p></div>
</aside>
<div id="announcer" class="hidden" aria-live="polite" role="status"></div>
</body>
</html>

"""##
        ),
        EmbeddedFile(
name: "store.js",
text: ##"""
// The storefront: which page is shown, the search, and the way from one to the other.
import { includeMeasured } from "./api.js";
import { basket } from "./basket.js";
import { cart } from "./cart.js";
import { catalogue } from "./catalogue.js";
import { say } from "./dom.js";
import { shelfPath, wanted } from "./filters.js";
import { startFreshness } from "./freshness.js";
import { order } from "./order.js";
import { product } from "./product.js";
import { entitle } from "./settings.js";
import { offerSignOut } from "./signin.js";
import { clock, onLanguage, startLanguage, t } from "./text.js";

const main = document.getElementById("main");
const search = document.getElementById("search");
let view = null;
/** The address of what is shown. */
let shown = "";
const address = () => location.pathname + location.search;

/** Shows the page of the address. */
function show({ focuses = false } = {}) {
  view?.end();
  shown = address();
  const [, kind, name] = location.pathname.match(/^\/(item|order)\/([^/]+)$/) ?? [];
  if (kind) view = (kind === "item" ? product : order)(main, decoded(name), navigate);
  else if (location.pathname === "/cart") view = basket(main, navigate);
  else view = catalogue(main, wanted(), navigate);
  entitle(view.title);
  if (document.activeElement !== search) search.value = wanted().text;
  if (focuses) {
    scrollTo(0, 0);
    // A screen reader goes on where the new page begins.
    view.heading.tabIndex = -1;
    view.heading.focus({ preventScroll: true });
  }
}

function decoded(text) {
  try { return decodeURIComponent(text); } catch { return text; }
}

// The shelves come too late for the browser to find the place again, so history keeps it for them.
history.scrollRestoration = "manual";
function notePlace(key = document.activeElement?.dataset.key) {
  const place = view.place?.();
  if (place && address() === shown) history.replaceState({ ...place, key }, "");
}
let scrolling = null;
addEventListener("scroll", () => { clearTimeout(scrolling); scrolling = setTimeout(notePlace, 300); });

/** Goes to a page of this shop without loading it anew. */
function navigate(path, { replaces = false, focuses = !replaces, state = { isAfterShelves: location.pathname === "/" } } = {}) {
  if (replaces) history.replaceState(state, "", path);
  else history.pushState(state, "", path);
  show({ focuses });
}

document.addEventListener("click", (event) => {
  const link = event.target.closest?.("a[href]");
  if (!link || event.defaultPrevented || event.button || event.metaKey || event.ctrlKey || event.shiftKey || event.altKey) return;
  const url = new URL(link.href);
  if (url.origin !== location.origin || !/^\/($|item\/|order\/|cart$)/.test(url.pathname) || url.hash) return;
  event.preventDefault();
  if (link.matches(".trail a") && history.state?.isAfterShelves) return history.back();
  notePlace(link.dataset.key);
  navigate(url.pathname + url.search);
});
// A leap within the page, such as to its content, is told in the same way, and shows nothing new.
addEventListener("popstate", () => { if (address() !== shown) show(); });

// The search begins as one types, and each pause is one question.
let typing = null;
function find() {
  clearTimeout(typing);
  const path = shelfPath({ text: search.value.trim(), sort: wanted().sort });
  if (address() === path) return;
  navigate(path, { replaces: location.pathname === "/", focuses: false });
}
search.addEventListener("input", () => {
  clearTimeout(typing);
  typing = setTimeout(find, 250);
});
search.form.addEventListener("submit", (event) => { event.preventDefault(); find(); });
document.addEventListener("keydown", (event) => {
  const isTyping = /^(INPUT|TEXTAREA|SELECT)$/.test(document.activeElement?.tagName ?? "");
  if (event.key === "/" && !isTyping && !event.metaKey && !event.ctrlKey && !event.altKey) {
    event.preventDefault();
    search.focus();
    search.select();
  } else if (event.key === "ArrowDown" && document.activeElement === search) {
    const first = main.querySelector(".card-link");
    if (first) { event.preventDefault(); first.focus(); }
  } else if (/^Arrow/.test(event.key) && document.activeElement?.matches(".card-link")) {
    move(event);
  }
});

/** Arrow keys go from card to card, by where they are. */
function move(event) {
  const links = [...main.querySelectorAll(".card-link")];
  const here = links.indexOf(document.activeElement);
  const top = links[here].getBoundingClientRect();
  const column = links.filter((link) => Math.abs(link.getBoundingClientRect().left - top.left) < 4);
  const next = {
    ArrowRight: links[here + 1], ArrowLeft: links[here - 1],
    ArrowDown: column[column.indexOf(links[here]) + 1], ArrowUp: column[column.indexOf(links[here]) - 1],
  }[event.key];
  if (next) { event.preventDefault(); next.focus(); }
  else if (event.key === "ArrowUp") { event.preventDefault(); search.focus(); }
}

const cartLink = document.getElementById("cart-link");
const cartTime = document.getElementById("cart-time");
const [cartCount, cartClock] = cartTime.children;
function drawCart() {
  const isHeld = cart.phase === "held";
  cartTime.hidden = !isHeld && cart.phase !== "expired";
  cartLink.dataset.phase = cart.phase;
  if (isHeld) { say(cartCount, String(cart.count)); say(cartClock, clock(cart.left)); }
  else if (cart.phase === "expired") { say(cartCount, ""); say(cartClock, "!"); }
  cartLink.setAttribute("aria-label", isHeld ? `${t("cart")}: ${t("held", { count: cart.count })}`
    : cart.phase === "expired" ? `${t("cart")}: ${t("expiredTitle")}` : t("cart"));
}
cart.addEventListener("change", drawCart);
setInterval(drawCart, 1000);

onLanguage(() => { drawCart(); show(); });
includeMeasured();
startLanguage();
startFreshness();
offerSignOut();
cart.load();
show();

"""##
        ),
        EmbeddedFile(
name: "text.js",
text: ##"""
// The reader's language: words, plurals, money, numbers and times.
import { words } from "./words.js";

const KEY = "estoque.language";
const LANGUAGES = ["en", "pt-BR"];

function remembered() {
  try { return localStorage.getItem(KEY); } catch { return null; }
}

function preferred() {
  for (const tag of navigator.languages ?? []) {
    if (/^pt\b/i.test(tag)) return "pt-BR";
    if (/^en\b/i.test(tag)) return "en";
  }
  return "en";
}

let language = LANGUAGES.includes(remembered()) ? remembered() : preferred();
/** English as it is written where the reader is: dates and numbers differ. */
const english = (navigator.languages ?? []).find((tag) => /^en\b/i.test(tag)) ?? "en";
const locale = () => (language === "en" ? english : language);

let formats = new Map();
function format(kind, options) {
  const key = JSON.stringify([kind.name, options]);
  if (!formats.has(key)) formats.set(key, new kind(locale(), options));
  return formats.get(key);
}

/** The words for a key, with `{name}` filled in; with `count`, the plural that fits. */
export function t(key, values = {}) {
  let text = words[language][key];
  // Nothing is many in both languages, whatever Portuguese's rules for numbers say.
  if (typeof text === "object") text = text[values.count === 0 ? "other" : format(Intl.PluralRules, {}).select(values.count)] ?? text.other;
  return text.replace(/\{(\w+)\}/g, (_, name) => {
    const value = values[name];
    return typeof value === "number" ? number(value) : String(value ?? "");
  });
}

export const hasText = (key) => Object.hasOwn(words[language], key);

/** Returns the text for a key that comes from a server, or the text of `fallback` if the page doesn't know the key. */
export const named = (key, fallback = "unknownValue") => t(hasText(key) ? key : fallback);

export const number = (value, options = {}) => format(Intl.NumberFormat, options).format(value);

/** Decimals by ISO 4217 where they aren't two; what browsers know of is what price tags show. */
const DECIMALS = new Map([
  [0, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF"],
  [3, "BHD IQD JOD KWD LYD OMR TND"],
  [4, "CLF UYW"],
].flatMap(([decimals, currencies]) => currencies.split(" ").map((currency) => [currency, decimals])));

export const decimalsOf = (currency) => DECIMALS.get(currency) ?? 2;

/** A price in minor units of its currency. */
export function money(price, quantity = 1) {
  if (!price) return "";
  const { currency } = price;
  const decimals = decimalsOf(currency);
  try {
    const shown = format(Intl.NumberFormat, { style: "currency", currency }).resolvedOptions().maximumFractionDigits;
    return format(Intl.NumberFormat, {
      style: "currency", currency, minimumFractionDigits: decimals, maximumFractionDigits: decimals,
      trailingZeroDisplay: shown < decimals ? "stripIfInteger" : "auto",
    }).format((price.amount * quantity) / 10 ** decimals);
  } catch {
    return `${price.amount * quantity} ${currency}`;
  }
}

/** What pairs of price and quantity come to, a sum for each currency; nothing unless all have a price. */
export function total(pairs) {
  const amounts = new Map();
  for (const [price, quantity] of pairs) {
    if (!price) return "";
    amounts.set(price.currency, (amounts.get(price.currency) ?? 0) + price.amount * quantity);
  }
  return [...amounts].map(([currency, amount]) => money({ amount, currency })).join(" + ");
}

/** `0.3 s`, `14 s`, `3 min`: an age, in as many digits as it deserves; rounded up, as a bound is. */
export function age(milliseconds) {
  const seconds = milliseconds / 1000;
  if (seconds < 9.95) return `${number(Math.ceil(seconds * 10) / 10, { minimumFractionDigits: 1 })}\u00a0s`;
  if (seconds < 119) return `${number(Math.ceil(seconds))}\u00a0s`;
  return `${number(Math.ceil(seconds / 60))}\u00a0min`;
}

/** `9:05`, for what runs down. */
export function clock(milliseconds) {
  const seconds = Math.max(0, Math.ceil(milliseconds / 1000));
  const rest = String(seconds % 60).padStart(2, "0");
  return seconds < 3600
    ? `${Math.floor(seconds / 60)}:${rest}`
    : `${Math.floor(seconds / 3600)}:${String(Math.floor(seconds / 60) % 60).padStart(2, "0")}:${rest}`;
}

export const dateFormat = (options) => format(Intl.DateTimeFormat, options);
export const time = (date) => format(Intl.DateTimeFormat, { timeStyle: "short" }).format(date);
export const shortDay = (date) => format(Intl.DateTimeFormat, { day: "numeric", month: "short" }).format(date);
export const calendarDay = (date) => format(Intl.DateTimeFormat, { dateStyle: "long" }).format(date);
export const timeOfDay = (date) => format(Intl.DateTimeFormat, { timeStyle: "medium" }).format(date);

const listeners = new Set();
/** Calls back after each change of the language. */
export const onLanguage = (listener) => listeners.add(listener);
export const currentLanguage = () => language;

/** Puts words into what the server sent: `data-text` is content, `data-label` and `data-placeholder` are attributes. */
function translateDocument() {
  document.documentElement.lang = language;
  for (const node of document.querySelectorAll("[data-text]")) node.textContent = t(node.dataset.text);
  for (const node of document.querySelectorAll("[data-label]")) node.setAttribute("aria-label", t(node.dataset.label));
  for (const node of document.querySelectorAll("[data-placeholder]")) node.placeholder = t(node.dataset.placeholder);
  for (const button of document.querySelectorAll("[data-language]")) {
    button.setAttribute("aria-pressed", String(button.dataset.language === language));
  }
}

/** Takes up the language and listens to its switch. */
export function startLanguage() {
  translateDocument();
  for (const button of document.querySelectorAll("[data-language]")) {
    button.addEventListener("click", () => {
      language = button.dataset.language;
      try { localStorage.setItem(KEY, language); } catch { /* it lasts as long as the page then */ }
      formats = new Map();
      translateDocument();
      for (const listener of listeners) listener();
    });
  }
}

"""##
        ),
        EmbeddedFile(
name: "till.css",
text: ##"""
/* The till: big enough for fingers, and readable at an arm's length. */
body { height: 100dvh; min-height: 0; }
.bar-inner, .standing-inner, .till { max-width: 90rem; padding-inline: clamp(.5rem, 2vw, 1.5rem); }
.bar-inner { padding-block: .15rem; flex-wrap: nowrap; }
.store-name { flex: 1; font: 600 1.05rem/1.2 var(--serif); overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.standing { background: var(--paper); border-bottom: 1px solid var(--line); font-size: .9rem; line-height: 1.3; }
.standing-inner { margin: 0 auto; padding-block: .35rem; display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 .7rem; min-height: 1.9rem; }
.standing-dot { width: .7rem; height: .7rem; border-radius: 50%; border: 2px solid var(--muted); align-self: center; flex: none; }
#standing-text { flex: 1 1 8rem; }
#standing-outbox { color: var(--muted); }
.standing[data-state="connected"] .standing-dot { background: var(--good); border-color: var(--good); }
.standing[data-state="cut-off"] { background: var(--warn-soft); border-color: var(--warn); }
.standing[data-state="cut-off"] .standing-dot { border-color: var(--warn); border-radius: 2px; transform: rotate(45deg); }
.standing[data-state="stopped"] { background: var(--bad-soft); border-color: var(--bad); }
.standing[data-state="stopped"] .standing-dot { background: var(--bad); border-color: var(--bad); border-radius: 2px; }
.standing:is([data-state="cut-off"], [data-state="stopped"]) #standing-text { font-weight: 600; }
.standing:is([data-state="cut-off"], [data-state="stopped"]) #standing-outbox { color: var(--ink); }

/* The page itself doesn't scroll: the total and its button have one place. */
.till { min-height: 0; display: flex; flex-direction: column; gap: .5rem; padding-block: .5rem; }
.shelf { position: relative; overflow-y: auto; }
.slip { flex: 1; min-height: 0; display: flex; flex-direction: column; background: var(--surface); border: 1px solid var(--line); border-radius: 14px; --side: clamp(.6rem, 2vw, 1.25rem); }
#slip { flex: 1 1 0; overflow-y: auto; padding: .4rem var(--side); }
#answer { min-height: 0; display: flex; flex-direction: column; padding: 0 var(--side); }
fieldset { border: 0; margin: 0; padding: 0; min-width: 0; }
.find input { width: 100%; min-height: 48px; padding: .4rem .8rem; border: 2px solid var(--field); border-radius: 12px; background: var(--surface); }
.find input::placeholder { color: var(--muted); opacity: 1; }
.items { list-style: none; margin: 0; padding: 0; display: grid; gap: .4rem; grid-template-columns: repeat(auto-fill, minmax(min(100%, 17rem), 1fr)); }
.item { display: grid; grid-template-columns: minmax(0, 1fr) fit-content(60%); gap: .1rem .75rem; width: 100%; height: 100%; text-align: left; padding: .5rem .8rem; border: 1px solid var(--line); border-radius: 12px; background: var(--surface); cursor: pointer; align-content: start; }
.item:hover { border-color: var(--accent); }
.item-title { font: 600 1.05rem/1.25 var(--serif); overflow-wrap: anywhere; }
.item-price { font-weight: 600; font-variant-numeric: tabular-nums lining-nums; text-align: right; }
.item-sku { color: var(--muted); font: .8rem/1.5 var(--mono); overflow-wrap: anywhere; }
.item-stock { font-size: .88rem; color: var(--muted); text-align: right; }
.item-stock[data-level="none"] { color: var(--bad); }
.item-stock[data-level="low"] { color: var(--warn); }
.item:focus-visible { outline-offset: -3px; }
.product { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: .4rem .75rem; align-content: start; grid-column: 1 / -1; padding: .5rem .8rem .7rem; border: 1px solid var(--line); border-radius: 12px; background: var(--surface); }
.variants { grid-column: 1 / -1; display: grid; gap: .4rem; grid-template-columns: repeat(auto-fill, minmax(min(100%, 6rem), 1fr)); }
.variant { display: grid; align-content: start; min-height: 44px; padding: .3rem .6rem; border: 1px solid var(--field); border-radius: 10px; background: none; text-align: left; overflow-wrap: anywhere; cursor: pointer; }
.variant:hover { border-color: var(--accent); }
.variant .item-stock { text-align: left; }
.note:not(:empty) { margin: .5rem; }

.modes { display: grid; grid-template-columns: repeat(4, 1fr); gap: 2px; border: 1px solid var(--line); border-radius: 12px; padding: 3px; }
.mode { position: relative; white-space: nowrap; border: 0; background: none; border-radius: 9px; min-height: 36px; padding: 0 .1rem; font-size: clamp(.75rem, 1.7vw, 1rem); font-weight: 600; color: var(--muted); cursor: pointer; }
.mode .badge:empty { display: none; }
.mode[aria-checked="true"] { background: var(--ink); color: var(--paper); }
.mode .badge { position: absolute; top: -.45em; right: 0; min-width: 1.5em; outline: 1px solid var(--line); padding: 0 .4em; border-radius: 1em; background: var(--accent); color: var(--paper); font-size: .85em; font-variant-numeric: tabular-nums lining-nums; }
.mode[aria-checked="true"] .badge { background: var(--paper); color: var(--ink); }
.waitings { list-style: none; margin: 0; padding: 0; display: grid; gap: .8rem; }
.waiting { border: 1px solid var(--line); border-radius: 12px; padding: .9rem 1rem; background: var(--surface); }
.waiting h3 { font-size: 1.05rem; overflow-wrap: anywhere; }
.waiting-head { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; gap: .2rem .75rem; margin-bottom: .3rem; }
.payment { padding: .1rem .6rem; border: 1px solid var(--warn); border-radius: 1em; background: var(--warn-soft); font-size: .9rem; font-weight: 600; }
.payment[data-paid] { border-color: var(--good); background: none; color: var(--good); }
.waiting ul { margin: .4rem 0 .8rem; padding-left: 1.1rem; }
.waiting .receipt { font: 600 .95rem/1.5 var(--mono); }
.waiting .button { width: 100%; min-height: 50px; }
.waiting .buttons .button { flex: 1 1 12rem; }
.guide { padding: .3rem 0 .5rem; border-bottom: 1px solid var(--line); }
.guide h3 { font-size: 1.05rem; margin-bottom: .2rem; overflow-wrap: anywhere; }
.guide p { font-size: .88rem; line-height: 1.3; }
.slip-hint { color: var(--muted); padding: 1.25rem 0; text-align: center; }
.field { display: grid; gap: .3rem; margin-bottom: 1rem; font-weight: 600; }
.field select { min-height: 46px; padding: .4rem; border: 1px solid var(--field); border-radius: 10px; background: var(--surface); color: inherit; font: inherit; font-weight: 400; width: 100%; }
.field input { min-height: 46px; padding: .4rem .8rem; border: 1px solid var(--field); border-radius: 10px; background: var(--surface); font: 1rem/1.4 var(--mono); width: 100%; }
.lines { list-style: none; margin: 0; padding: 0; }
.line { display: grid; grid-template: "title title sum" "left tools tools" / minmax(0, 1fr) 5.5rem auto; gap: 0 .4rem; padding: .35rem 0 .35rem .7rem; border-bottom: 1px solid var(--line); align-items: center; }
.line-title { grid-area: title; font-weight: 600; overflow-wrap: anywhere; }
.line-sum { grid-area: sum; text-align: right; font-variant-numeric: tabular-nums lining-nums; font-weight: 600; }
.line-left { grid-area: left; line-height: 1.25; color: var(--muted); font-size: .88rem; }
.line[data-over] .line-left { color: var(--warn); font-weight: 600; }
.line-tools { grid-area: tools; display: flex; gap: .4rem; justify-content: flex-end; }
.stepper { display: inline-flex; border: 1px solid var(--field); border-radius: 10px; background: var(--surface); overflow: hidden; }
.stepper:focus-within { outline: 3px solid var(--accent); outline-offset: 2px; }
.stepper button { width: 44px; min-height: 44px; border: 0; background: none; font-size: 1.2rem; cursor: pointer; }
.stepper button:hover { background: var(--raised); }
.stepper :focus-visible { outline: none; background: var(--accent-soft); }
.stepper input { width: 4rem; border: 0; text-align: center; background: none; font-variant-numeric: tabular-nums lining-nums; }
.stepper[data-measured] { align-items: center; width: calc(4rem + 90px); max-width: 100%; }
.stepper[data-measured] input { flex: 1; min-height: 44px; text-align: right; }
.stepper[data-measured] span { padding: 0 .7rem 0 .4rem; color: var(--muted); }
.stepper input[aria-invalid="true"] { background: var(--bad-soft); color: var(--bad); font-weight: 600; text-decoration: underline wavy; }
.remove { width: 44px; min-height: 44px; border: 0; background: none; border-radius: 10px; color: var(--muted); font-size: 1.2rem; cursor: pointer; }
.remove:hover { background: var(--bad-soft); color: var(--bad); }
.line[data-last] { box-shadow: inset 4px 0 var(--accent); }
.line[data-split] { grid-template: "title" "left" "tools" / minmax(0, 1fr); }
.line[data-split] .line-sum { display: none; }
.line[data-split] .line-tools { align-items: end; }
.line[data-split] .remove { flex: none; width: clamp(26px, 8vw, 44px); }
.captioned { flex: 0 1 9.6rem; min-width: 0; display: grid; grid-template-columns: minmax(0, 1fr); }
.captioned > span { font-size: .8rem; color: var(--muted); }
.captioned .stepper > * { min-width: 26px; padding: 0; }
.condition { grid-column: 1 / -1; grid-template-columns: auto minmax(0, 1fr); gap: .6rem; align-items: center; margin: 0; font-size: .85rem; }
.condition[data-condition="damaged"] select { border-color: var(--warn); background: var(--warn-soft); font-weight: 600; }
.slip-end { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: .3rem .5rem; padding: .4rem var(--side) .6rem; border-top: 1px solid var(--line); }
.pay, .total { grid-column: 1 / -1; }
.pay { display: grid; grid-template-columns: 1.2fr 1fr auto; gap: .5rem; align-items: end; }
.pay .field { margin: 0; gap: 0; font-size: .85rem; }
.pay .button { padding-inline: .6rem; font-size: .85rem; }
.pay :focus-visible { outline-offset: -2px; }
.pay input:disabled { background: var(--raised); border-color: var(--line); }
.total { display: flex; align-items: center; gap: .6rem; font-size: 1.1rem; }
#total-note { white-space: pre-line; font-size: clamp(.75rem, 2vw, 1.05rem); line-height: 1.2; font-weight: 600; }
.total strong { flex: 1; text-align: right; font: 600 clamp(1.6rem, 5vw, 2.6rem)/1.2 var(--serif); font-variant-numeric: tabular-nums lining-nums; }
.do { min-height: 54px; font-size: 1.2rem; line-height: 1.1; }
.row { display: flex; justify-content: space-between; align-items: center; gap: .75em; font-variant-numeric: tabular-nums lining-nums; }
.row > :first-child { overflow-wrap: anywhere; }
.row > :last-child:not(:first-child) { flex: none; }
.large { font-size: 1.35em; line-height: 1.3; font-weight: 700; }
.paid, .takings { margin-top: .75rem; }
.caution { margin: .4rem 0; padding: .4rem .7rem; border-left: 4px solid var(--warn); background: var(--warn-soft); font-size: .9rem; line-height: 1.3; }
.exchange { margin-top: .75rem; padding: .6rem .8rem; border: 1px dashed var(--field); border-radius: 12px; }
.exchange ul { margin: .3rem 0 .5rem; padding-left: 1.1rem; }
.paid { font-size: .88rem; }
.differences li { padding: .5rem 0; border-top: 1px solid var(--line); }
.pair { display: grid; grid-template-columns: 3fr 2fr; gap: .5rem; }
.buttons { display: flex; flex-wrap: wrap; gap: .5rem; }
hr { border: 0; border-top: 1px dashed; }
.question { width: min(28rem, 100vw - 1rem); padding: 1.25rem; border: 1px solid var(--field); border-radius: 14px; background: var(--paper); color: var(--ink); }
.question::backdrop { background: rgb(0 0 0 / .4); }
.question h2 { font-size: 1.25rem; margin-bottom: 1rem; }
.question .button { flex: auto; }
.summary { list-style: none; margin: 0 0 .75rem; padding: 0; max-height: 50dvh; overflow-y: auto; line-height: 1.35; }
.summary li { padding: .5rem .6rem; border-top: 1px solid var(--line); overflow-wrap: anywhere; }
.summary li[data-over] { background: var(--warn-soft); }
.summary-end { margin-bottom: .75rem; }
.lost { grid-template-columns: minmax(0, 1fr) 5.5rem; align-items: center; margin: .3rem 0 0; }

.told { margin-bottom: .5rem; border-radius: 12px; padding: .6rem .9rem; border: 1px solid; overflow-y: auto; }
.told h3 { font-size: 1.15rem; }
.told ul { margin: .5rem 0 0; padding-left: 1.1rem; }
.told .receipt { font: 600 .95rem/1.5 var(--mono); overflow-wrap: anywhere; user-select: all; }
.told[data-kind="done"] { border-color: var(--good); }
.told[data-kind="done"] h3 { color: var(--good); }
.told[data-kind="refused"] { border-color: var(--bad); background: var(--bad-soft); }
.told[data-kind="unknown"] { border-color: var(--warn); background: var(--warn-soft); }
.told > .button { margin-top: .5rem; line-height: 1.2; }
@media (max-width: 39.99rem) {
  .line[data-long]:not([data-split]) { grid-template: "title sum" "left left" "tools tools" / minmax(0, 1fr) auto; }
}
@media (max-width: 30rem) {
  .brand span { position: absolute; clip-path: inset(50%); pointer-events: none; }
  .find input::placeholder, .told { font-size: .88rem; }
  .told h3 { font-size: 1rem; }
}
/* Four Portuguese tabs must fit side by side. */
@media (max-width: 22rem) {
  .mode { font-size: .6875rem; }
}
@media (min-width: 40rem) {
  .modes { grid-template-columns: repeat(8, 1fr); }
  .mode { min-height: 42px; }
  .line { grid-template: "title tools sum" "left tools sum" / minmax(0, 1fr) auto minmax(6.5rem, auto); font-size: 1.1rem; }
  .line[data-split] { grid-template: "title tools" "left tools" / minmax(0, 1fr) auto; }
  .captioned { width: 9.6rem; }
  .button[aria-keyshortcuts]::after, [data-shortcut]::after { content: attr(aria-keyshortcuts) attr(data-shortcut) / ""; margin-left: .4rem; padding: .1rem .25rem; border: 1px solid; border-radius: 4px; font: 400 .7rem/1 var(--mono); }
}
@media (max-width: 59.99rem) {
  .shelf { flex: none; max-height: 22dvh; }
  .shelf:not([data-searching]) { display: none; }
}
@media (min-width: 60rem) {
  .till { display: grid; grid-template: auto auto minmax(0, 1fr) / minmax(18rem, 1fr) minmax(0, 2fr); column-gap: 1rem; }
  .modes { grid-column: 1 / -1; }
  .slip { grid-area: 2 / 2 / 4; }
}
/* Too low for that, as when it is zoomed: the page scrolls under the total. */
@media (max-height: 38rem) {
  html { scroll-padding-bottom: 8.5rem; }
  body { height: auto; min-height: 100dvh; }
  .shelf { max-height: 50dvh; }
  #slip { flex: auto; overflow: visible; }
  .slip-end { position: sticky; bottom: 0; background: var(--surface); border-radius: 0 0 14px 14px; }
}
@media (max-height: 38rem) and (min-width: 40rem) {
  .slip-end { grid-template-columns: minmax(0, 1fr) 14rem auto; }
  .total { grid-column: 1; }
  .total strong { font-size: 1.6rem; }
  .do { grid-column: 2; min-height: 46px; }
  .pay .field { grid-template-columns: auto 1fr; gap: .4rem; align-items: center; }
}
@media (max-height: 38rem) and (max-width: 39.99rem) {
  html { scroll-padding-bottom: 12rem; }
}

/* Laid out unseen, so that its length is known before it is printed. */
#paper { position: fixed; top: 0; visibility: hidden; width: 80mm; padding: 4mm 5mm; font: 9pt/1.35 var(--sans); color: #000; }
#paper[data-width="58"] { width: 58mm; font-size: 8pt; }
#paper h2, .centred { text-align: center; }
#paper svg { margin: 3mm auto 1mm; shape-rendering: crispEdges; }
.paying { padding: 8mm 0; }
@media print {
  :root { color-scheme: light; }
  body { height: auto; min-height: 0; background: #fff; }
  body > :not(#paper) { display: none; }
  #paper { position: static; visibility: visible; }
}
@media (prefers-reduced-motion: no-preference) {
  .item, .mode, .standing { transition: background-color .15s, border-color .15s, color .15s; }
}
@media (forced-colors: active) {
  .mode[aria-checked="true"] { outline: 2px solid Highlight; }
  .standing-dot { forced-color-adjust: none; }
}

"""##
        ),
        EmbeddedFile(
name: "till.html",
text: ##"""
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="description" content="The store’s till. It keeps selling while the store is offline.">
<title>Till · Estoque</title>
<link rel="icon" href="/assets/icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="/assets/base.css">
<link rel="stylesheet" href="/assets/till.css">
<link rel="modulepreload" href="/assets/dom.js">
<link rel="modulepreload" href="/assets/text.js">
<link rel="modulepreload" href="/assets/words.js">
<link rel="modulepreload" href="/assets/tillwords.js">
<link rel="modulepreload" href="/assets/api.js">
<link rel="modulepreload" href="/assets/signin.js">
<link rel="modulepreload" href="/assets/tillstatus.js">
<link rel="modulepreload" href="/assets/tillscanner.js">
<link rel="modulepreload" href="/assets/tillshelf.js">
<link rel="modulepreload" href="/assets/tillslip.js">
<link rel="modulepreload" href="/assets/tillwaiting.js">
<link rel="modulepreload" href="/assets/tillanswer.js">
<link rel="modulepreload" href="/assets/tillask.js">
<link rel="modulepreload" href="/assets/tillbars.js">
<link rel="modulepreload" href="/assets/tillcodes.js">
<link rel="modulepreload" href="/assets/tillcount.js">
<link rel="modulepreload" href="/assets/tillday.js">
<link rel="modulepreload" href="/assets/tillgoods.js">
<link rel="modulepreload" href="/assets/tillmeasure.js">
<link rel="modulepreload" href="/assets/measure.js">
<link rel="modulepreload" href="/assets/tillkeys.js">
<link rel="modulepreload" href="/assets/tilllines.js">
<link rel="modulepreload" href="/assets/tillmoney.js">
<link rel="modulepreload" href="/assets/tillorder.js">
<link rel="modulepreload" href="/assets/tillpaper.js">
<link rel="modulepreload" href="/assets/tillquantity.js">
<link rel="modulepreload" href="/assets/tillreturn.js">
<link rel="modulepreload" href="/assets/tillreturnview.js">
<link rel="modulepreload" href="/assets/tillsend.js">
<link rel="modulepreload" href="/assets/tillstate.js">
<link rel="modulepreload" href="/assets/tillstock.js">
<link rel="modulepreload" href="/assets/tilltransfer.js">
<link rel="modulepreload" href="/assets/tilltransferask.js">
<link rel="modulepreload" href="/assets/tilltransferplan.js">
<link rel="modulepreload" href="/assets/tilltransfersend.js">
<link rel="modulepreload" href="/assets/tillview.js">
<script type="module" src="/assets/till.js"></script>
</head>
<body>
<a class="skip" href="#main" data-text="skip">Skip to the content</a>
<header class="bar">
  <div class="bar-inner">
    <a class="brand" href="/"><img src="/assets/icon.svg" alt="" width="26" height="26"><span>Estoque</span></a>
    <p class="store-name" id="store-name"></p>
    <div class="language" role="group" aria-label="Language" data-label="language">
      <button type="button" lang="en" data-language="en" aria-pressed="true" aria-label="English">EN</button>
      <button type="button" lang="pt-BR" data-language="pt-BR" aria-pressed="false" aria-label="Português">PT</button>
    </div>
  </div>
</header>
<aside class="standing" id="standing" data-state="unknown" aria-label="Connection" data-label="tillStanding">
  <div class="standing-inner">
    <span class="standing-dot" aria-hidden="true"></span>
    <p id="standing-text"></p>
    <p id="standing-outbox" class="number"></p>
  </div>
</aside>
<main id="main" tabindex="-1" class="till">
  <h1 class="hidden" data-text="tillTitle">Till</h1>
  <div id="modes" class="modes" role="radiogroup" aria-label="Sales and stock" data-label="tillSlip">
    <button type="button" class="mode" role="radio" aria-checked="false" data-mode="sell"><span data-text="tillSell">Sell</span> <span class="badge"></span></button>
    <button type="button" class="mode" role="radio" aria-checked="false" data-mode="return"><span data-text="tillReturn">Return</span> <span class="badge"></span></button>
    <button type="button" class="mode" role="radio" aria-checked="false" data-mode="count"><span data-text="tillCount">Count</span> <span class="badge"></span></button>
    <button type="button" class="mode" role="radio" aria-checked="false" data-mode="receive"><span data-text="tillReceive">Receive</span> <span class="badge"></span></button>
    <button type="button" class="mode" role="radio" aria-checked="false" data-mode="damage"><span data-text="tillDamage">Damaged</span> <span class="badge"></span></button>
    <button type="button" class="mode" role="radio" aria-checked="false" data-mode="pickups"><span data-text="tillPickups">Pick-ups</span> <span class="badge"></span></button>
    <button type="button" class="mode" role="radio" aria-checked="false" data-mode="deliveries"><span data-text="tillDeliveries">Transfers</span> <span class="badge"></span></button>
    <button type="button" class="mode" role="radio" aria-checked="false" data-mode="day"><span data-text="tillDay">Daily totals</span></button>
  </div>
  <form id="find" class="find" role="search">
    <label class="hidden" for="query" data-text="tillFind">Scan or search for a product</label>
    <input id="query" name="q" type="search" autocomplete="off" autocapitalize="off" spellcheck="false" maxlength="120" enterkeyhint="go" placeholder="Scan or search for a product" data-placeholder="tillFind">
  </form>
  <section class="shelf" aria-labelledby="h-shelf">
    <h2 id="h-shelf" class="hidden" data-text="tillShelf">Products</h2>
    <ul id="items" class="items"></ul>
    <p id="items-note" class="muted note"></p>
  </section>
  <section class="slip" aria-labelledby="h-slip">
    <h2 id="h-slip" class="hidden" data-text="tillSlip">Sales and stock</h2>
    <div id="slip">
      <fieldset id="fields">
        <label class="field" hidden><span data-text="tillReceipt">Receipt or order number</span>
          <input id="receipt" type="text" autocomplete="off" autocapitalize="off" spellcheck="false" maxlength="64"></label>
        <label class="field" hidden><span data-text="tillDocument">Delivery note or invoice number (optional)</span>
          <input id="document" type="text" autocomplete="off" autocapitalize="off" spellcheck="false" maxlength="64"></label>
        <label class="field" hidden><span data-text="tillReason">Reason</span>
          <select id="reason">
            <option value="broken" data-text="tillBroken">Broken</option>
            <option value="spoiled" data-text="tillSpoiled">Spoiled or out of date</option>
            <option value="faulty" data-text="tillFaulty">Faulty</option>
          </select></label>
        <div id="guide" class="guide" hidden><h3 id="guide-title"></h3><p id="guide-text" class="muted"></p></div>
        <div id="caution" role="status"></div>
        <ul id="lines" class="lines"></ul>
        <div id="view"></div>
      </fieldset>
    </div>
    <div id="answer"></div>
    <fieldset id="end" class="slip-end">
      <div id="pay" class="pay">
        <label class="field"><span data-text="tillPaidBy" data-shortcut="F4">Payment</span>
          <select id="method" aria-keyshortcuts="F4">
            <option value="CASH" data-text="tillCash">Cash</option>
            <option value="CARD" data-text="tillCard">Card</option>
            <option value="PIX" data-text="tillPix">Pix</option>
            <option value="VOUCHER" data-text="tillVoucher">Voucher</option>
            <option value="OTHER" data-text="tillOther">Other</option>
          </select></label>
        <label class="field"><span data-text="tillCashGiven" data-shortcut="F6">Cash given</span>
          <input id="cash" type="text" inputmode="decimal" autocomplete="off" aria-keyshortcuts="F6"></label>
        <label class="field" hidden><span data-text="tillDisposition">Condition</span>
          <select id="disposition">
            <option value="RESTOCK" data-text="tillAsGood">Good</option>
            <option value="DAMAGED" data-text="tillAsDamaged">Damaged</option>
          </select></label>
        <button id="exchange" type="button" class="button" aria-keyshortcuts="F8" data-text="tillExchange" hidden>Exchange</button>
        <button id="discount" type="button" class="button" aria-keyshortcuts="F8" data-text="tillDiscount">Discount</button>
      </div>
      <label class="field condition" hidden><span data-text="tillCondition" data-shortcut="F4">Scan as</span>
        <select id="condition" aria-keyshortcuts="F4">
          <option value="good" data-text="tillGood">Good</option>
          <option value="damaged" data-text="tillDamagedUnits">Damaged</option>
        </select></label>
      <p id="total" class="total"><span id="total-name">Total</span><span id="total-note"></span><strong id="due">–</strong></p>
      <button id="do" type="button" class="button primary do" aria-keyshortcuts="F2" disabled>Sell</button>
      <button id="undo" type="button" class="button quiet undo">Clear</button>
    </fieldset>
  </section>
  <noscript><p class="empty">Turn on JavaScript to use the till.</p></noscript>
</main>
<div id="paper" data-width="80"></div>
<div id="announcer" class="hidden" aria-live="polite" role="status"></div>
</body>
</html>

"""##
        ),
        EmbeddedFile(
name: "till.js",
text: ##"""
// The till of one store: what is on its shelves, what is done with it, and how it stands with the cluster.
import "./tillwords.js";
import { includeMeasured } from "./api.js";
import { offerSignOut } from "./signin.js";
import { onLanguage, startLanguage, t } from "./text.js";
import { dismiss, home } from "./tillask.js";
import { askStores, take, takeDocument, takeUnknown } from "./tillcodes.js";
import { askCount } from "./tillcount.js";
import { addItem } from "./tillgoods.js";
import { inTurn, startKeys } from "./tillkeys.js";
import { drawLines } from "./tilllines.js";
import { askRefund } from "./tillreturn.js";
import { startScanner } from "./tillscanner.js";
import { settled, unknownView } from "./tillsend.js";
import { look, startShelf } from "./tillshelf.js";
import { isLocked, onChange, slip, tell } from "./tillstate.js";
import { drawStatus, onStatus, startStatus } from "./tillstatus.js";
import { shelfNotes } from "./tillstock.js";
import { isTransferOpen } from "./tilltransfer.js";
import { draw } from "./tillview.js";
import { askWaiting, startWaiting } from "./tillwaiting.js";

function title() { document.title = `${t("tillTitle")} · Estoque`; }

includeMeasured();
startLanguage();
const shelf = startShelf((item) => {
  home();
  inTurn(async () => { await settled(); await addItem(item); });
}, (text) => inTurn(async () => {
  const unknown = await take(text);
  if (!unknown) return;
  const found = await shelf.find(text);
  if (found.length === 1) await addItem(found[0]);
  else if (found.length === 0) await takeUnknown(text, unknown);
}));
onChange(() => {
  draw();
  // The large button reports a failure, and asks again.
  askRefund().catch(() => {});
});
startWaiting(draw);
startKeys();
tell(isLocked() ? unknownView : null);
if (slip.mode === "count") askCount();
startStatus();
offerSignOut();
askStores();
startScanner((code) => {
  const isInDocument = document.activeElement.id === "document";
  dismiss();
  home();
  inTurn(async () => {
    const unknown = await (isInDocument ? takeDocument(code) : take(code));
    if (unknown) await takeUnknown(code, unknown);
  });
});
// Whatever has happened at the store, here or at another till, changes what may be sold.
let due = null;
onStatus(() => {
  due ??= setTimeout(async () => {
    due = null;
    await shelf.ask();
    await askWaiting();
    // One after another, so that a scan never waits behind them.
    const lines = isTransferOpen() ? slip.transfer.lines : slip.mode === "count" ? [] : slip.lines;
    for (const { sku } of [...lines.slice(-10), ...shelfNotes().map((note) => note.dataset)]) await look(sku).catch(() => null);
    draw();
  }, 120);
});
onLanguage(() => { title(); shelf.draw(); drawLines([]); draw(); drawStatus(); });
title();
home();

"""##
        ),
        EmbeddedFile(
name: "tillanswer.js",
text: ##"""
// What came of it, in words that a customer may read too.
import { Failure } from "./api.js";
import { h } from "./dom.js";
import { named, t } from "./text.js";
import { home } from "./tillask.js";
import { quantified } from "./tillmeasure.js";
import { paidRows, printReceipt } from "./tillpaper.js";
import { caution } from "./tillreturnview.js";
import { beep } from "./tillscanner.js";
import { titleOf } from "./tillshelf.js";
import { isLocked, slip, tell } from "./tillstate.js";
import { shelfNote, shortageText } from "./tillstock.js";

/** Whether nobody knows what became of a request: the agent says of these that it did nothing. */
const isUnknown = (failure) => failure.isUncertain
  && !["STORE_FROZEN", "NOT_READY", "OUTBOX_FULL", "DISK_FULL", "OVERLOADED"].includes(failure.reason);

/** The same for a request that `wasUnknown` already: that the agent does nothing now doesn't say what it did before. */
export const staysUnknown = (failure, wasUnknown) => isUnknown(failure)
  || (wasUnknown && (failure.isUncertain || [401, 403].includes(failure.status)));

/** The reasons that have the same text as a status or a hint of the till. */
const SHARED_TEXTS = new Map(Object.entries({
  UNREACHABLE: "tillGone", UNAUTHENTICATED: "tillUnknownPerson", ROLE: "tillWrongPerson", STORE_SCOPE: "tillWrongPerson",
  NOT_READY: "tillNotReady", OUTBOX_FULL: "tillFull", DISK_FULL: "tillDiskFull", SALE_NOT_FOUND: "tillNoReceipt",
  TRANSFER_NOT_FOUND: "tillTransferGone", TRANSFER_CLOSED: "tillTransferGone",
}));

/** Returns what went wrong and what to do, in the reader's language. The agent's own message is English, and is never shown. */
export function failureText({ reason, problem }) {
  if (problem?.state && reason === "STORE_FROZEN") return t("tillFrozen", { reason: named(problem.state, "STORE_FROZEN") });
  return named(SHARED_TEXTS.get(reason) ?? `tillWhy_${reason}`, "tillWhyOther");
}

/** The one thing that an answer offers to do. */
export const offer = (name, act) => h("button", {
  type: "button", class: "button offer", "aria-keyshortcuts": "F9", onclick: () => { home(); act(); },
}, t(name));

/** Says and sounds why nothing came of it. With a `measure` among the values, the numbers are quantities in its unit. */
export function refuse(key, values = {}, more = null) {
  beep();
  // That nobody knows what became of a sale is more important.
  if (!isLocked()) tell(() => h("div", { class: "told", "data-kind": "refused", role: "alert" }, h("h3", {}, quantified(key, values, values.measure)), more?.()));
}

export function complain(failure) {
  if (!(failure instanceof Failure)) console.error(failure);
  refuse(failure.status === 0 ? "tillGone" : "tillRefused", {}, () => failure.status !== 0 && h("p", {}, failureText(failure)));
}

/** Done, under a heading: what was paid, the receipt's number, and what is on the shelf now. */
export function done(said, receipt) {
  const { payment } = receipt;
  const returned = receipt.return ?? receipt;
  // A product that is exchanged for the same one is on both sides, and the sale has its latest stock.
  const lines = [...new Map([...returned.lines, ...receipt.lines].map((line) => [line.sku, line])).values()];
  const name = payment?.receipt ?? receipt.sale;
  const item = (key, line, count, note) => h("li", {}, quantified(key, { title: line.title ?? titleOf(line.sku), count }, line), note);
  return h("div", { class: "told", "data-kind": "done", tabindex: 0 },
    h("div", { class: "row" }, h("h3", {}, t(said)), payment && offer("tillPrint", () => printReceipt(receipt))),
    payment && paidRows(receipt),
    returned.checked === false && caution(`tillUnchecked_${returned.unchecked === "NOT_FOUND" ? "LEDGER" : "STORE"}`),
    receipt.disposition === "DAMAGED" && h("p", {}, t("tillReturnedDamaged")),
    receipt.releasesRest && h("p", {}, t("tillRestCancelled")),
    name ? h("p", {}, `${t("tillReceiptIs")} `, h("span", { class: "receipt" }, name)) : null,
    receipt.document && h("p", {}, `${t("tillDocumentIs")} `, h("span", { class: "receipt" }, receipt.document)),
    h("ul", {},
      lines.filter((line) => line.overdrawn > 0).map((line) => item("tillOverdrawn", line, line.overdrawn)),
      lines.map((line) => item("tillNowOnShelf", line, line.onHand, shelfNote(line)))));
}

function shortLine(failure, line) {
  const values = { title: titleOf(line.sku), count: line.available, asked: line.requested };
  if (failure.reason !== "INSUFFICIENT_STOCK") return quantified(failure.reason === "EXCEEDS_SOLD_QUANTITY" ? "tillExceeds" : "tillExceedsOpen", values, line);
  const wasOffline = Boolean(failure.problem.cutOffSince);
  const key = slip.mode === "deliveries" ? "tillShortToShip" : wasOffline ? "tillShortCutOff" : "tillShortLine";
  return `${quantified(key, values, line)}. ${shortageText(line, wasOffline)}`;
}

/** Returns the sentence for a refusal that has no lines. */
function explanation({ reason, problem }) {
  const isSale = slip.mode === "sell";
  switch (reason) {
    case "ITEM_ARCHIVED": return t(isSale ? "tillArchivedSale" : "tillArchivedReceipt", { title: titleOf(problem.sku) });
    case "LOCATION_CLOSED": return t(isSale ? "tillClosedSale" : "tillClosedReceipt");
    default: return failureText({ reason, problem });
  }
}

/** Refused, or not known: `again` sends the very same request. */
export function failed(failure, again, more) {
  if (isUnknown(failure)) {
    return h("div", { class: "told", "data-kind": "unknown", role: "alert" },
      h("h3", {}, t("tillUnknown")), h("p", {}, t("tillUnknownHint")),
      offer("tillAskAgain", again));
  }
  const lines = failure.problem.lines ?? [];
  const isShort = failure.reason === "INSUFFICIENT_STOCK";
  return h("div", { class: "told", "data-kind": "refused", "data-reason": failure.reason, role: "alert" },
    h("h3", {}, t(!isShort ? "tillRefused" : slip.mode === "deliveries" ? "tillShortShipment" : "tillShort")),
    failure.reason === "COUNT_OUTDATED" ? h("p", {}, t("tillCountMoved")) : lines.length
      ? h("ul", {}, lines.map((line) => h("li", {}, shortLine(failure, line))))
      : h("p", {}, explanation(failure)),
    more);
}

"""##
        ),
        EmbeddedFile(
name: "tillask.js",
text: ##"""
// Questions to the person at the till, and the place to which the keyboard goes back.
import { h } from "./dom.js";
import { wholeUnit } from "./measure.js";
import { t } from "./text.js";
import { lineText } from "./tillmeasure.js";
import { agent } from "./tillstatus.js";

/** On a touch screen the search field would bring up a keyboard over the slip. */
export function home() {
  document.getElementById(matchMedia("(pointer: coarse)").matches ? "main" : "query").focus({ preventScroll: true });
}

let end = null;
/** Answers the open question with no. */
export const dismiss = () => end?.(null);

export const field = (label, control) => h("label", { class: "field" }, t(label), control);

/** What the named fields say once the person agrees, else null. Without fields, Enter is no. */
export function question(title, yes, ...parts) {
  dismiss();
  return new Promise((resolve) => {
    const onsubmit = (event) => { event.preventDefault(); end(Object.fromEntries(new FormData(event.target))); };
    const dialog = h("dialog", { class: "question", "aria-label": title, oncancel: dismiss },
      h("form", { onsubmit, autocomplete: "off" }, h("h2", {}, title), parts,
        h("div", { class: "buttons" },
          h("button", { type: "button", class: "button", onclick: dismiss }, t("tillCancel")),
          h("button", { class: "button primary" }, t(yes)))));
    end = (answer) => { end = null; dialog.remove(); home(); resolve(answer); };
    document.body.append(dialog);
    dialog.showModal();
  });
}

/** Beyond it a quantity is asked about, also in a shop that has set no bound. */
export const bound = (measure) => (agent.status?.quantityBound || 999) * wholeUnit(measure);

/** The largest number that a quantity field accepts. No barcode is as short as five digits. */
export const quantityMax = (measure) => Math.max(99_999 * wholeUnit(measure), bound(measure));

/** Whether the quantities of these lines are meant. */
export async function areMeant(lines) {
  const unusual = lines.filter((line) => Math.abs(line.quantity) > bound(line));
  return unusual.length === 0 || Boolean(await question(t("tillReally"), "tillYesReally",
    h("ul", {}, unusual.map((line) => h("li", {}, lineText(line, line.title))))));
}

"""##
        ),
        EmbeddedFile(
name: "tillbars.js",
text: ##"""
// The till's own barcodes: digits alone, which every layout of a keyboard types alike and which fit on 58 mm.
import { s } from "./dom.js";
import { agent } from "./tillstatus.js";

/** Code 128: the widths of bars and gaps of the symbols 0 to 102. */
const SYMBOLS = `212222 222122 222221 121223 121322 131222 122213 122312 132212 221213 221312 231212 112232 122132 122231 113222 123122 123221 223211 221132
221231 213212 223112 312131 311222 321122 321221 312212 322112 322211 212123 212321 232121 111323 131123 131321 112313 132113 132311 211313
231113 231311 112133 112331 132131 113123 113321 133121 313121 211331 231131 213113 213311 213131 311123 311321 331121 312113 312311 332111
314111 221411 431111 111224 111422 121124 121421 141122 141221 112214 112412 122114 122411 142112 142211 241211 221114 413111 241112 134111
111242 121142 121241 114212 124112 124211 411212 421112 421211 212141 214121 412121 111143 111341 131141 114113 114311 411113 411311 113141
114131 311141 411131`.split(/\s/);
const [START_C, STOP, QUIET] = ["211232", "2331112", 10];

/** Of an even number of digits; the thinnest bar is two dots of a receipt printer. */
export function barcode(digits) {
  const pairs = digits.match(/../g).map(Number);
  const check = pairs.reduce((all, pair, index) => all + pair * (index + 1), 105) % 103;
  let [x, d] = [QUIET, ""];
  [...START_C + [...pairs, check].map((pair) => SYMBOLS[pair]).join("") + STOP].forEach((width, index) => {
    if (index % 2 === 0) d += `M${x} 0h${width}v48h-${width}z`;
    x += Number(width);
  });
  x += QUIET;
  return s("svg", { role: "img", "aria-label": digits, viewBox: `0 0 ${x} 48`, width: `${x / 4}mm`, height: "12mm" }, s("path", { d }));
}

/** Scanned, they end a sale by a way of payment. */
export const PAYING = new Map([["9900000000000001", "CASH"], ["9900000000000002", "CARD"]]);
/** The end of a receipt's number: day, counter, and which of the shop's databases counted. */
export const NUMBER = /(?:^|-)(\d{6})-(\d+)(?:\.(\d+))?$/;
export const RECEIPT_CODE = /^98(\d{4})(\d{6})(\d{5})(\d{3})$/;
/** The agent shortens a longer store id in receipt numbers. */
const PREFIX_MAX = 32;
/** A receipt's number without its store. */
export const SHORT_NUMBER = /^\d{6}-\d+(?:\.\d+)?$/;

/** A store's id doesn't fit into the barcode, so the barcode has a hash of it. */
const storeDigits = (store) => String([...store].reduce((all, letter) => (all * 131 + letter.charCodeAt(0)) % 9973, 0)).padStart(4, "0");

export function codeOf(number) {
  const [, day, counter, epoch = ""] = NUMBER.exec(number);
  return `98${storeDigits(agent.status.location)}${day}${counter.padStart(5, "0")}${epoch.padStart(3, "0")}`;
}

/** Returns the receipt numbers that a barcode can stand for: one for each of these stores whose hash it has. */
export function numbersOf(code, stores) {
  const [, digits, day, counter, epoch] = RECEIPT_CODE.exec(code);
  return stores.filter((store) => storeDigits(store) === digits)
    .map((store) => `${store.slice(0, PREFIX_MAX)}-${day}-${Number(counter)}${Number(epoch) ? `.${Number(epoch)}` : ""}`);
}

"""##
        ),
        EmbeddedFile(
name: "tillcodes.js",
text: ##"""
// What a code means: goods, a receipt, or the end of a sale; and what becomes of one that nobody knows.
import { get, post, segment, uuid } from "./api.js";
import { h } from "./dom.js";
import { isMeasured, wholeUnit } from "./measure.js";
import { t } from "./text.js";
import { complain, offer, refuse } from "./tillanswer.js";
import { field, question } from "./tillask.js";
import { NUMBER, numbersOf, PAYING, RECEIPT_CODE } from "./tillbars.js";
import { addScan, readCode } from "./tillgoods.js";
import { boundedQuantityInput } from "./tillquantity.js";
import { findSale, openSale } from "./tillreturn.js";
import { send, settled } from "./tillsend.js";
import { look } from "./tillshelf.js";
import { pick } from "./tillslip.js";
import { change, isLocked, isPaying, slip } from "./tillstate.js";
import { agent } from "./tillstatus.js";

/** What goods that anybody can buy have on them: EAN and UPC codes. */
const BARCODE = /^(\d{8}|\d{12,14})$/;

async function attach(code) {
  const found = h("select", { name: "sku", size: 4, required: true });
  async function oninput({ target }) {
    const text = target.value;
    found.replaceChildren();
    const answer = await get(`/v1/items?q=${segment(text.trim())}`).catch(complain);
    if (!answer || text !== target.value) return;
    const { items } = answer.data;
    found.replaceChildren(...items.map((item) => h("option", { value: item.sku, selected: items.length === 1 }, `${item.title} · ${item.sku}`)));
  }
  const said = await question(t("tillAttachCode", { code }), "tillAttach",
    field("tillSearch", h("input", { type: "text", maxlength: 60, oninput })), field("tillShelf", found),
    field("tillUnits", boundedQuantityInput("units", 1, 10000)));
  if (!said) return;
  try {
    await post("/v1/codes", { sku: said.sku, code, units: Number(said.units) }, 10000, { "idempotency-key": uuid() });
    const [item, units] = [await look(said.sku), Number(said.units)];
    await addScan({ item, quantity: isMeasured(item) && units === 1 ? null : units * wholeUnit(item) });
  } catch (failure) {
    if (failure.isUncertain) refuse("tillAttachOffline");
    else if (failure.reason === "BARCODE_TAKEN") refuse("tillCodeTaken", { code });
    else complain(failure);
  }
}

const STORES_KEY = "estoque.till.stores";

/** The ids of all stores. The browser keeps them, so that an offline till can read other stores' barcodes too. */
let stores = [];
try { stores = JSON.parse(localStorage.getItem(STORES_KEY)) ?? []; } catch { /* the agent's answer fills the list */ }

export async function askStores() {
  try {
    stores = (await get("/v1/locations")).data.locations;
    localStorage.setItem(STORES_KEY, JSON.stringify(stores));
  } catch { /* the store is offline, or the browser stores nothing */ }
}

/** Two stores can have the same hash. If both have such a receipt, only the printed number says which one is meant. */
async function openBarcode(code) {
  const candidates = () => numbersOf(code, [...new Set([agent.status.location, ...stores])]);
  const refreshed = askStores();
  if (candidates().length === 0) await refreshed;
  let numbers = candidates();
  if (numbers.length > 1) {
    const found = await Promise.all(numbers.map(findSale));
    numbers = numbers.filter((_, index) => found[index].sale);
  }
  if (numbers.length === 1) await openSale(numbers[0]);
  else {
    pick("return");
    refuse("tillTypeNumber");
  }
}

/** Takes a code. Returns null if it had a meaning, and else what the agent could read in it. */
export async function take(code) {
  // A sale on its way takes no more items; they are the next one's.
  await settled();
  const scan = await readCode(code);
  if (isLocked()) refuse("tillUnknown");
  else if (scan.item) await addScan(scan);
  else if (PAYING.has(code)) {
    if (!isPaying() || slip.lines.length === 0) refuse("tillSellHint");
    else {
      change(() => { slip.method = PAYING.get(code); });
      send();
    }
  } else if (RECEIPT_CODE.test(code)) await openBarcode(code);
  else if (NUMBER.test(code)) await openSale(code);
  else return scan;
  return null;
}

/** Takes a code that was scanned into the field for a delivery's document. A product's code still adds the product. */
export async function takeDocument(code) {
  await settled();
  if ((await readCode(code)).item) await take(code);
  else change(() => { slip.document = code; });
}

/** Under Return, an unknown code may be an order's number or a sale's id. */
export async function takeUnknown(text, { gtin, scaleLabel, scaleCode }) {
  // A label belongs to one package, so linking it would sell every later package at that weight or price.
  if (scaleLabel) return refuse(scaleCode === undefined ? "tillNoScaleLayout" : "tillNoScaleCode", { code: String(scaleCode ?? text) });
  // For the same reason, only the product's number is linked from a code that also has a lot, a date or an add-on.
  const code = gtin && text.length > 14 ? gtin.replace(/^0/, "") : text;
  if (slip.mode !== "return" || slip.receipt.trim() || BARCODE.test(text)) {
    refuse("tillNoCode", { code }, () => /^[!-~]{6,64}$/.test(code) && offer("tillAttach", () => attach(code)));
  } else await openSale(text);
}

"""##
        ),
        EmbeddedFile(
name: "tillcount.js",
text: ##"""
// The shop's open count: what everybody has handed in, shown as differences before it is booked.
import { get, post, segment, uuid } from "./api.js";
import { h } from "./dom.js";
import { formatQuantity } from "./measure.js";
import { t } from "./text.js";
import { complain, done, failed } from "./tillanswer.js";
import { areMeant, question } from "./tillask.js";
import { quantified } from "./tillmeasure.js";
import { now, tell } from "./tillstate.js";

export const LINES_MAX = 200;
/** Never renewed behind the reader's back: what is shown is what is booked. */
export let counted = [];

export async function askCount() {
  const lines = [];
  try {
    for (let after = ""; after !== null;) {
      const { data } = await get(`/v1/counts/open?limit=${LINES_MAX}${after && `&after=${segment(after)}`}`);
      lines.push(...data.lines.map((line) => ({ ...line, title: line.title || line.sku, quantity: line.counted - line.book })));
      after = data.nextAfter;
    }
    counted = lines;
    tell(now.told);
  } catch (failure) {
    complain(failure);
  }
}

const differs = (line) => line.quantity !== 0 || line.damaged !== line.bookDamaged;

/** Shows one comparison with the books; `current` is the stock now, to which booking adds the difference. */
const comparison = (label, found, book, current, line) => h("p", { class: "row" },
  h("span", { class: "muted" }, `${t(label)}: ${quantified("tillCountLine", { counted: found, book, after: current + found - book }, line)}`), " ",
  h("b", {}, formatQuantity(found - book, line, { signDisplay: "exceptZero" })));

/** A part that another program submitted may have no number of damaged units. */
const comparisons = (line) => (typeof line.damaged !== "number" ? comparison("tillAllUnits", line.counted, line.book, line.onHand, line) : [
  comparison("tillGood", line.counted - line.damaged, line.book - line.bookDamaged, line.onHand - line.unavailable, line),
  comparison("tillDamagedUnits", line.damaged, line.bookDamaged, line.unavailable, line),
]);

export function countView() {
  const differing = counted.filter(differs);
  return h("div", { class: "differences" },
    h("div", { class: "row" }, h("p", {}, t("tillCountSoFar", { count: counted.length, differing: differing.length })),
      h("button", { type: "button", class: "button quiet", onclick: askCount }, t("tillRefresh"))),
    h("ul", { class: "lines" }, differing.map((line) => h("li", {}, h("p", {}, h("b", {}, line.title)), comparisons(line)))));
}

/** Lines leave the open count with the request that books them, so that none is booked twice, whoever asks. */
async function end(step) {
  const [shown, booked] = [counted, []];
  now.isSending = true;
  tell(null);
  try {
    for (let first = 0; first < shown.length; first += LINES_MAX) {
      const lines = shown.slice(first, first + LINES_MAX).map((line) => ({ sku: line.sku, counted: line.counted, book: line.book }));
      booked.push(...(await post("/v1/counts", { step, lines, really: true }, 10000, { "idempotency-key": uuid() })).data.lines);
    }
    const lines = booked.map((line, index) => ({ ...line, title: shown[index].title })).filter((_, index) => differs(shown[index]));
    if (step === "BOOK") now.told = () => done("tillCounted", { lines });
  } catch (failure) {
    now.told = () => failed(failure, () => { tell(null); askCount(); });
  }
  await askCount();
  now.isSending = false;
  tell(now.told);
}

/** It asks, since the same key has just handed in a part. */
export async function bookCount() {
  if (await question(t("tillAllCounted"), "tillDoCount") && await areMeant(counted)) await end("BOOK");
}

export async function discardCount() { if (await question(t("tillDiscardCount"), "tillYesReally")) await end("DISCARD"); }

"""##
        ),
        EmbeddedFile(
name: "tillday.js",
text: ##"""
// The close of a day: what all tills of the shop took, by way of payment.
import { get } from "./api.js";
import { h } from "./dom.js";
import { money, number, t } from "./text.js";
import { failureText } from "./tillanswer.js";
import { field } from "./tillask.js";
import { barcode, PAYING } from "./tillbars.js";
import { EXCHANGE, labelled, sum, today } from "./tillmoney.js";
import { paperField, printOut, row } from "./tillpaper.js";

/** The agent reads every receipt of the day, and its tills go first. */
const PATIENCE = 30_000;

const distinct = (list, name) => [...new Set(list.map((one) => one[name]))];

function rows(day) {
  const net = [...day.taken, ...day.refunded.map((part) => ({ ...part, amount: -part.amount }))];
  // An exchange is on both sides, and nobody counts it in the drawer.
  const isMoney = (label) => label !== EXCHANGE;
  return [
    distinct(net, "currency").map((currency) => {
      const parts = net.filter((part) => part.currency === currency);
      const shown = (some) => money({ amount: sum(some), currency });
      return [
        distinct(parts, "label").filter(isMoney).map((label) => row(labelled(label), shown(parts.filter((part) => part.label === label)))),
        row(t("tillTotal"), shown(parts), "large"), h("hr")];
    }),
    row(t("tillSales"), number(day.sales)), row(t("tillReturns"), number(day.returns)),
    day.refunded.map((part) => row(`${t("tillRefund")}: ${labelled(part.label)}`, money(part))),
    day.discounts.map((part) => row(`${t("tillDiscount")}: ${labelled(part.label)}`, money(part))),
    row(t("tillMarked"), number(day.overdrawnUnits)),
  ];
}

export function dayView() {
  const sums = h("div", { class: "takings" });
  const date = h("input", { type: "date", value: today(), onchange: ask });
  async function ask() {
    const day = date.value;
    const parts = await get(`/v1/days/${day || today()}`, PATIENCE).then(({ data }) => rows(data), failureText);
    if (day === date.value) sums.replaceChildren(h("div", {}, parts));
  }
  async function printDay() {
    await ask();
    printOut(h("p", { class: "centred" }, `${t("tillDay")} ${date.value || today()}`), h("hr"), sums.firstChild.cloneNode(true));
  }
  const printCodes = () => printOut([...PAYING].map(([code, method]) => (
    h("div", { class: "paying" }, barcode(code), h("p", { class: "centred" }, `${t("tillDoSell")}: ${labelled(method)}`)))));
  ask();
  return h("div", {}, h("div", { class: "pair" }, field("tillDate", date), paperField()),
    h("div", { class: "buttons" },
      h("button", { type: "button", class: "button primary", onclick: printDay }, t("tillPrint")),
      h("button", { type: "button", class: "button", onclick: printCodes }, t("tillPrintCodes"))), sums);
}

"""##
        ),
        EmbeddedFile(
name: "tillgoods.js",
text: ##"""
// Puts scanned or chosen goods on the slip, after asking for a missing weight and warning about an expiry date.
import { get, segment } from "./api.js";
import { h } from "./dom.js";
import { isMeasured, unitSymbol } from "./measure.js";
import { calendarDay, t } from "./text.js";
import { refuse } from "./tillanswer.js";
import { quantityMax, question } from "./tillask.js";
import { today } from "./tillmoney.js";
import { boundedQuantityInput, readQuantity } from "./tillquantity.js";
import { beep } from "./tillscanner.js";
import { known, titleOf } from "./tillshelf.js";
import { choose } from "./tillslip.js";
import { isLocked, slip } from "./tillstate.js";

/** @typedef {import("./tillshelf.js").Item} Item */

/**
 * @typedef {object} Scan The answer of `GET /v1/scans`.
 * @property {Item | null} item
 * @property {number | null} quantity Null if the code doesn't say how much it is.
 * @property {number} [total] The price that a scale printed.
 * @property {string} [expiry]
 * @property {string} [gtin]
 * @property {boolean} [scaleLabel] Whether the code is in the range of scales' labels.
 * @property {number} [scaleCode] The item's number, if the label fits one of the store's layouts.
 */

/** The tabs for goods that may well have expired. */
const TAKES_EXPIRED = ["return", "count", "damage"];

/**
 * Asks the agent what a code stands for.
 * @param {string} code
 * @returns {Promise<Scan>}
 */
export async function readCode(code) {
  try {
    const { data } = await get(`/v1/scans?code=${segment(code)}`);
    if (data.item) known.set(data.item.sku, data.item);
    return data;
  } catch (failure) {
    // A text that is too long for the agent is no product's code.
    if ([400, 414, 431].includes(failure.status)) return { item: null, quantity: null };
    throw failure;
  }
}

/**
 * @param {Item} item
 * @returns {Promise<number | null>} Null if the question was cancelled.
 */
async function askQuantity(item) {
  const input = boundedQuantityInput("quantity", slip.mode === "count" ? 0 : 1, quantityMax(item), item);
  input.value = "";
  const label = isMeasured(item) ? t("tillQuantityIn", { unit: unitSymbol(item) }) : t("tillPieces");
  const answer = await question(t("tillQuantity", { title: titleOf(item.sku) }), "tillAdd", h("label", { class: "field" }, label, input));
  return answer && readQuantity(answer.quantity, item);
}

/**
 * @param {Item} item
 * @param {string} expiry
 * @returns {Promise<boolean>}
 */
async function acceptsExpired(item, expiry) {
  beep();
  const values = { title: titleOf(item.sku), date: calendarDay(new Date(`${expiry}T12:00`)) };
  return Boolean(await question(t("tillExpired", values), "tillAddAnyway", h("p", { class: "summary-end" }, t("tillExpiredHint"))));
}

/**
 * Adds the goods of a scan to the open slip or transfer.
 * @param {Scan & {item: Item}} scan
 * @returns {Promise<void>}
 */
export async function addScan({ item, quantity, total, expiry }) {
  if (isLocked()) return;
  const isWanted = !expiry || expiry >= today() || TAKES_EXPIRED.includes(slip.mode) || await acceptsExpired(item, expiry);
  const units = isWanted ? quantity ?? await askQuantity(item) : null;
  // The next scan cancels a question too, so staff must hear that these goods are not on the slip.
  if (units === null) refuse("tillNotAdded", { title: titleOf(item.sku) });
  else await choose(item, units, total);
}

/**
 * Adds an item that staff picked from the list: one piece, or the quantity that they type.
 * @param {Item} item
 * @returns {Promise<void>}
 */
export const addItem = (item) => addScan({ item, quantity: isMeasured(item) ? null : 1 });

"""##
        ),
        EmbeddedFile(
name: "tillkeys.js",
text: ##"""
// What the slip's buttons and fields do, and the keys for them.
import { complain } from "./tillanswer.js";
import { home } from "./tillask.js";
import { discardCount } from "./tillcount.js";
import { askDiscount, methods } from "./tillmoney.js";
import { nameReceipt, openSale, startExchange } from "./tillreturn.js";
import { isReady, isReviewing, send } from "./tillsend.js";
import { pick } from "./tillslip.js";
import { change, empty, MODES, slip } from "./tillstate.js";
import { closeTransfer, isTransferOpen } from "./tilltransfer.js";
import { part } from "./tillview.js";

let turn = Promise.resolve();
/** In the order in which it was asked for: Sell mustn't overtake the last scan. */
export function inTurn(work) { turn = turn.then(work).catch(complain); }

const beside = (list, one, step) => list.at((list.indexOf(one) + step) % list.length);

function finish() {
  home();
  inTurn(() => send());
}

const KEYS = {
  F2: finish,
  F4: () => {
    if (part("condition").parentNode.hidden) change(() => { slip.method = beside(methods, slip.method, 1); });
    // The scans that are still queued must keep their condition.
    else inTurn(() => change(() => { slip.condition = beside(["good", "damaged"], slip.condition, 1); }));
  },
  F6: () => { change(() => { slip.method = "CASH"; }); part("cash").focus(); },
  F7: () => inTurn(() => document.querySelector(".line[data-last] input")?.focus()),
  F8: () => inTurn(() => {
    const button = document.querySelector("#pay > button:not([hidden])");
    // A click would queue the exchange behind later scans, which belong to its sale and not to its return.
    if (button?.id !== "exchange") return button?.click();
    home();
    return isReady() && startExchange();
  }),
  F9: () => document.querySelector(".offer")?.click(),
  Escape: home,
};

export function startKeys() {
  const on = (id, kind, listener) => part(id).addEventListener(kind, listener);
  const onEnter = (id, act) => on(id, "keydown", (event) => { if (event.key === "Enter" && !event.ctrlKey) { event.preventDefault(); act(); } });
  on("do", "click", finish);
  on("undo", "click", () => { home(); if (isTransferOpen()) closeTransfer(); else if (isReviewing()) discardCount(); else change(empty); });
  on("discount", "click", askDiscount);
  on("exchange", "click", () => { home(); inTurn(() => isReady() && startExchange()); });
  for (const id of ["document", "disposition", "reason", "method", "cash", "condition"]) on(id, "input", () => change(() => { slip[id] = part(id).value; }));
  onEnter("cash", finish);
  onEnter("receipt", home);
  onEnter("document", home);
  on("receipt", "input", () => change(() => nameReceipt(part("receipt").value)));
  on("receipt", "blur", () => inTurn(() => !slip.sale && !slip.unknownTo && slip.receipt.trim() && openSale(slip.receipt.trim())));
  on("modes", "click", ({ target }) => {
    const mode = target.closest(".mode")?.dataset.mode;
    home();
    if (mode) inTurn(() => pick(mode));
  });
  on("modes", "keydown", (event) => {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    pick(beside(Object.keys(MODES), event.target.dataset.mode, step));
    part("modes").querySelector('[aria-checked="true"]').focus();
  });
  document.addEventListener("keydown", (event) => {
    const act = event.ctrlKey ? event.key === "Enter" && finish : KEYS[event.key];
    if (!act || event.altKey || event.metaKey || document.querySelector("dialog[open]")) return;
    if (event.key !== "Escape") event.preventDefault();
    if (!event.repeat) act();
  });
}

"""##
        ),
        EmbeddedFile(
name: "tilllines.js",
text: ##"""
// The lines of the slip. They are changed in place: a field that was replaced would lose what is being typed or scanned.
import { h, say } from "./dom.js";
import { isMeasured, quantityText, unitSymbol, wholeUnit } from "./measure.js";
import { money, t } from "./text.js";
import { bound, home } from "./tillask.js";
import { quantified, worthOf } from "./tillmeasure.js";
import { priceOf } from "./tillmoney.js";
import { quantityInput, readQuantity } from "./tillquantity.js";
import { known, priceText } from "./tillshelf.js";
import { least, most, ordered, remove, set, unitsOf } from "./tillslip.js";
import { isPaying, slip, soldLine } from "./tillstate.js";
import { isOffline, saleText, sellable, stockText } from "./tillstock.js";

/** @typedef {import("./tillstate.js").Line & {expected?: number, limit?: number}} Line */
/** @typedef {"quantity" | "damaged"} Field */

/**
 * @typedef {object} Editor How lines are shown and edited. The slip has one, and a transfer has another.
 * @property {(line: Line) => [string, boolean]} note The text under the title, and whether it is a warning.
 * @property {(line: Line, units: number, field: Field) => boolean} set Returns whether the number was accepted.
 * @property {(line: Line) => void} remove
 * @property {() => number} least
 * @property {(line: Line) => number} most
 * @property {() => string} last
 * @property {() => boolean} hasDamaged
 * @property {(line: Line) => string} sum
 */

const list = document.getElementById("lines");
const rows = new Map();

/** @type {Editor["note"]} */
function note(line) {
  const item = known.get(line.sku);
  if (slip.order) return [quantified(most(line.sku) > ordered(line.sku) ? "tillOrderedUpTo" : "tillOrdered", { count: ordered(line.sku), most: most(line.sku) }, line), false];
  if (slip.sale) return [soldLine(line.sku) ? quantified("tillSoldLine", soldLine(line.sku), line) : t("tillNotSold"), line.quantity > most(line.sku)];
  if (line.quantity + (slip.mode === "count" ? line.damaged : 0) > bound(line)) return [t("tillReally"), true];
  // Who counts isn't told what to find.
  if (!item || slip.mode === "count") return ["", false];
  if (slip.mode !== "sell") return [stockText(item), false];
  return [(isMeasured(line) && line.price ? `${priceText(line)} · ` : "") + saleText(item),  unitsOf(line.sku) > sellable(item) || item.state === "ARCHIVED"];
}

/** @type {Editor} */
const slipEditor = {
  note,
  set: (line, units, field) => set(line, units, field),
  remove: (line) => remove(line),
  least: () => least(),
  most: (line) => most(line.sku),
  last: () => slip.last,
  hasDamaged: () => slip.mode === "count",
  sum: (line) => (isPaying() && !line.price ? t("tillNoPrice") : money(worthOf(line, priceOf(line) ?? null))),
};

/**
 * @param {Line} line
 * @param {Editor} editor
 */
function makeRow(line, editor) {
  const hasDamaged = editor.hasDamaged();
  /** @type {(label: string, sign: string, act: () => void, kind?: string) => HTMLElement} */
  const button = (label, sign, act, kind) => h("button", {
    type: "button", class: kind, "aria-label": t(label, line), onclick: () => { act(); home(); },
  }, sign);
  /**
   * @param {Field} field
   * @param {string} label
   * @param {string} less
   * @param {string} more
   */
  function stepper(field, label, less, more) {
    const input = quantityInput({
      role: "spinbutton", "aria-label": isMeasured(line) ? `${t(label, line)} (${unitSymbol(line)})` : t(label, line),
      // Refused text stays in the field, and stops the large button until someone corrects it.
      onblur: () => { if (rows.has(line)) input.setAttribute("aria-invalid", String(!editor.set(line, readQuantity(input.value, line), field))); },
      onkeydown: (/** @type {KeyboardEvent} */ event) => {
        const act = { Enter: home, ArrowUp: step(1), ArrowDown: step(-1) }[event.key];
        if (act) { event.preventDefault(); act(); }
      },
    }, line);
    const show = () => Object.assign(input, { value: quantityText(line[field], line), ariaValueNow: line[field] / wholeUnit(line), ariaInvalid: "false" });
    const step = (/** @type {number} */ units) => () => { editor.set(line, Math.max(editor.least(), line[field] + units), field); show(); };
    // A weight is typed, so it has its unit in place of the buttons.
    const parts = isMeasured(line) ? [input, h("span", { "aria-hidden": "true" }, unitSymbol(line))] : [button(less, "−", step(-1)), input, button(more, "+", step(1))];
    return { field, input, show, shown: NaN, node: h("div", { class: "stepper", "data-measured": isMeasured(line) }, parts) };
  }
  const steppers = hasDamaged
    ? [stepper("quantity", "tillGoodQuantity", "tillLess", "tillMoreOf"), stepper("damaged", "tillDamagedQuantity", "tillLessDamaged", "tillMoreDamaged")]
    : [stepper("quantity", "tillQuantity", "tillLess", "tillMoreOf")];
  /** @param {{field: Field, node: HTMLElement}} stepper */
  const captioned = ({ field, node }) => h("div", { class: "captioned" },
    h("span", { "aria-hidden": "true" }, t(field === "damaged" ? "tillDamagedUnits" : "tillGood")), node);
  const [sum, left] = [h("span", { class: "line-sum" }), h("span", { class: "line-left" })];
  const node = h("li", { class: "line", "data-sku": line.sku, "data-split": hasDamaged }, h("span", { class: "line-title" }, line.title), sum, left,
    h("div", { class: "line-tools" },
      hasDamaged ? steppers.map(captioned) : steppers[0].node,
      button("tillRemove", "×", () => editor.remove(line), "remove")));
  /** @type {unknown[]} */
  let drawnOf = [];
  /**
   * Returns whether the line's quantity is new.
   * @param {boolean} isLast
   */
  function draw(isLast) {
    // A scan changes one line of up to 200.
    const of = [line.quantity, isMeasured(line) && unitsOf(line.sku), line.damaged, line.expected, line.limit, line.price, isLast, slip.mode, slip.sale, known.get(line.sku), bound(), isOffline()];
    if (of.every((one, index) => one === drawnOf[index])) return false;
    drawnOf = of;
    const [text, isOver] = editor.note(line);
    say(left, text);
    say(sum, editor.sum(line));
    node.toggleAttribute("data-over", isOver);
    // On a phone, only a few words fit beside the stepper.
    node.toggleAttribute("data-long", text.length > 18);
    node.toggleAttribute("data-last", isLast);
    for (const { input } of steppers) Object.assign(input, { ariaValueMin: editor.least() / wholeUnit(line), ariaValueMax: editor.most(line) / wholeUnit(line) });
    const changed = steppers.filter((one) => one.shown !== line[one.field]);
    for (const one of changed) {
      one.shown = line[one.field];
      one.show();
    }
    return changed.length > 0;
  }
  list.append(node);
  return { node, draw, hasDamaged };
}

/** @returns {HTMLInputElement | null} The first field that still shows a refused quantity. */
export const refusedField = () => list.querySelector('input[aria-invalid="true"]');

/**
 * @param {Line[]} lines
 * @param {Editor} editor
 */
export function drawLines(lines, editor = slipEditor) {
  for (const [line, row] of rows) {
    if (lines.includes(line) && row.hasDamaged === editor.hasDamaged()) continue;
    rows.delete(line);
    row.node.remove();
  }
  for (const line of lines) if (!rows.has(line)) rows.set(line, makeRow(line, editor));
  const last = lines.filter((line) => line.sku === editor.last()).at(-1);
  const changed = lines.filter((line) => rows.get(line).draw(line === last));
  if (changed.includes(last)) rows.get(last).node.scrollIntoView({ block: "nearest" });
}

"""##
        ),
        EmbeddedFile(
name: "tillmeasure.js",
text: ##"""
// Quantities and amounts of lines that may be sold by weight, length or volume. Lines by the piece pass through unchanged.
import { formatQuantity, isMeasured, linePrice } from "./measure.js";
import { t, total } from "./text.js";

/** @typedef {import("./measure.js").Measured} Measured */
/** @typedef {import("./tillreturn.js").Money} Money */
/** @typedef {{quantity: number, price?: Money | null, total?: number | null, unit?: string | null, decimals?: number | null}} Priced */

/**
 * Returns the text for a key, with every number among the values shown as a quantity in the measure's unit.
 * @param {string} key
 * @param {Record<string, unknown>} values
 * @param {Measured} measure
 * @returns {string}
 */
export function quantified(key, values, measure) {
  if (!isMeasured(measure)) return t(key, values);
  const shown = Object.entries(values).map(([name, value]) => [name, typeof value === "number" ? formatQuantity(value, measure) : value]);
  return t(key, Object.fromEntries(shown));
}

/**
 * Returns a text such as "3 × Green tea" or "0.350 kg Ham".
 * @param {Priced} line
 * @param {string} title
 * @returns {string}
 */
export const lineText = (line, title) => quantified(isMeasured(line) ? "tillAmountOf" : "tillTimes", { count: line.quantity, title }, line);

/**
 * Returns what a line costs: the amount that a scale or the agent gave it, or else its price times its quantity.
 * @param {Priced} line
 * @param {Money | null} [price]
 * @returns {Money | null}
 */
export function worthOf(line, price = line.price) {
  return price && typeof line.total === "number" ? { amount: line.total, currency: price.currency } : linePrice(price, line.quantity, line);
}

/**
 * Returns the sum of the lines as text, or "" unless all have a price.
 * @param {Priced[]} lines
 * @returns {string}
 */
export const totalText = (lines) => total(lines.map((line) => [worthOf(line), 1]));

"""##
        ),
        EmbeddedFile(
name: "tillmoney.js",
text: ##"""
// What a slip comes to, and how it is paid; all in minor units.
import { h } from "./dom.js";
import { money, t } from "./text.js";
import { field, question } from "./tillask.js";
import { worthOf } from "./tillmeasure.js";
import { exchanged, refundOf } from "./tillreturn.js";
import { change, filled, isPaying, slip, soldLine } from "./tillstate.js";

/** What the ledger is told, and how it is called here. */
const METHODS = { CASH: "tillCash", CARD: "tillCard", PIX: "tillPix", VOUCHER: "tillVoucher", OTHER: "tillOther" };
const DISCOUNTS = { promotion: "tillPromotion", damaged: "tillFlawed", staff: "tillStaff", goodwill: "tillGoodwill" };
/** The label of the part of an exchange that the return pays for, so that no money changes hands. */
export const EXCHANGE = "EXCHANGE";
const LABELS = new Map(Object.entries({ ...METHODS, ...DISCOUNTS, [EXCHANGE]: "tillExchange" }));
export const methods = Object.keys(METHODS);
/** Other programs' labels are shown as they are. */
export const labelled = (label) => (LABELS.has(label) ? t(LABELS.get(label)) : label);

export const sum = (list, amount = (part) => part.amount) => list.reduce((all, one) => all + amount(one), 0);
export const today = () => new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 10);

/** What somebody typed, with a point or a comma; NaN for all else, "1.000" euros too. */
export function amountOf(text, currency) {
  const decimals = money({ amount: 1, currency }).replace(/\D/g, "").length - 1;
  const [, whole, part = ""] = /^(\d{1,9})(?:[.,](\d*))?$/.exec(text.trim()) ?? [];
  return whole && part.length <= decimals ? Number(whole + part.padEnd(decimals, "0")) : NaN;
}

export const priceOf = (line) => (slip.mode === "sell" || slip.order ? line.price : soldLine(line.sku)?.price);

/**
 * Null where no money changes hands. `credit` is the refund that an exchange deducts, so `due` can be negative.
 * `back` is the change, and NaN when the cash that was typed can't be right.
 */
export function bill() {
  const refund = slip.mode === "return" && refundOf(slip);
  if (refund) return { currency: refund.currency, worth: refund.amount, off: 0, credit: 0, due: refund.amount, back: 0 };
  const priced = isPaying() ? filled().filter(priceOf) : [];
  const returned = exchanged() && refundOf(exchanged());
  const currency = (returned ?? priced[0]?.price)?.currency;
  if (!currency) return null;
  const isMixed = priced.some((line) => priceOf(line).currency !== currency);
  const worth = sum(priced, (line) => worthOf(line, priceOf(line)).amount);
  const { percent = 0, amount = 0 } = slip.discount ?? {};
  const off = Math.min(worth, amount + Math.round((worth * percent) / 100));
  const credit = returned?.amount ?? 0;
  const due = worth - off - credit;
  const back = slip.method === "CASH" && slip.cash.trim() && due > 0 ? amountOf(slip.cash, currency) - due : 0;
  return { currency, isMixed, worth, off, credit, due, back: back >= 0 && back <= Math.max(100_000, due * 1000) ? back : NaN };
}

/** Returns the tenders of one side of the bill. Only an exchange has two sides, and the larger one gets the difference. */
function tenders(amount) {
  const { worth, off, credit } = bill();
  const paid = { label: slip.method, amount };
  return exchanged() ? [{ label: EXCHANGE, amount: Math.min(worth - off, credit) }, ...amount > 0 ? [paid] : []] : [paid];
}

export function payment() {
  if (!bill()) return undefined;
  const { currency, off, due, back } = bill();
  return {
    day: today(), currency, tenders: tenders(due + back), change: back,
    discounts: off ? [{ label: slip.discount.label, amount: off }] : [],
  };
}

/** Returns the payments of an exchange's sale and of its return. */
export function exchangePayments() {
  const sale = payment();
  return [sale, { ...sale, tenders: tenders(-bill().due), change: 0, discounts: [] }];
}

export const amountField = (isRight, more) => h("input", {
  name: "amount", ...more, oninput: ({ target }) => target.setCustomValidity(isRight(target.value) ? "" : t("tillBadAmount")),
});

export async function askDiscount() {
  const { currency, worth } = bill();
  function read(text) {
    const percent = Number(/^(\d+(?:\.\d+)?) ?%$/.exec(text.trim().replace(",", "."))?.[1]);
    const amount = amountOf(text || "0", currency);
    return percent <= 100 ? { percent } : amount <= worth ? { amount } : null;
  }
  const said = await question(t("tillDiscount"), "tillApply", field("tillDiscountHow", amountField(read)),
    field("tillReason", h("select", { name: "label" }, Object.keys(DISCOUNTS).map((value) => h("option", { value }, labelled(value))))));
  if (said) change(() => { slip.discount = { ...read(said.amount), label: said.label }; });
}

/** What has no price isn't given away with what has one. */
export async function askPrice(line) {
  const { currency } = bill();
  const said = await question(t("tillPriceOf", line), "tillApply",
    field("tillUnitPrice", amountField((text) => amountOf(text, currency) >= 0, { required: true, inputmode: "decimal" })));
  if (said) change(() => { line.price = { amount: amountOf(said.amount, currency), currency }; });
}

"""##
        ),
        EmbeddedFile(
name: "tillnews.js",
text: ##"""
// Tells the till of orders that nobody there has looked at, without taking the focus from a sale.
import { announce, h, say } from "./dom.js";
import { onLanguage, t } from "./text.js";

const KEY = "estoque.till.seen";
let seen = new Set();
try { seen = new Set(JSON.parse(localStorage.getItem(KEY))); } catch { /* all are new then */ }
let unseen = [];

const button = h("button", { type: "button", class: "news", hidden: true, onclick: () => document.querySelector('.mode[data-mode="pickups"]').click() });
document.querySelector(".standing-inner").append(button);

function draw() {
  button.hidden = unseen.length === 0;
  say(button, button.hidden ? "" : t("newOrders", { count: unseen.length, order: unseen[0].title }));
}
onLanguage(draw);

/** Takes the orders that wait now. */
export function tellOrders(cards) {
  const before = new Set(unseen.map((card) => card.id));
  unseen = cards.filter((card) => !seen.has(card.id));
  draw();
  if (unseen.some((card) => !before.has(card.id))) announce(button.textContent);
}

/** Their list is on the screen. */
export function seeOrders(cards) {
  if (unseen.length === 0) return;
  seen = new Set(cards.map((card) => card.id));
  try { localStorage.setItem(KEY, JSON.stringify([...seen])); } catch { /* it lasts as long as the page then */ }
  tellOrders(cards);
}

"""##
        ),
        EmbeddedFile(
name: "tillorder.js",
text: ##"""
// Handing over an order: all or a part of it, with its payment if it is unpaid. It uses the basket of the Pick-ups tab.
import { h } from "./dom.js";
import { isMeasured, measureOf } from "./measure.js";
import { money, t } from "./text.js";
import { field, question } from "./tillask.js";
import { LINES_MAX } from "./tillcount.js";
import { lineText, totalText, worthOf } from "./tillmeasure.js";
import { known, lookAll } from "./tillshelf.js";
import { allowance, newLine } from "./tillslip.js";
import { change, empty, filled, slip } from "./tillstate.js";

/** @typedef {{sku: string, quantity: number, requested: number, price: import("./tillreturn.js").Money | null, unit?: string, decimals?: number}} OpenLine */
/** @typedef {{id: string, title: string, isPaid: boolean, lines: OpenLine[]}} Card An order's units that wait at this store. */
/** @typedef {Card & {takesPayment: boolean}} Order The value of `slip.order`. */

/**
 * Returns a text such as "Unpaid: €76.80".
 * @param {Card} card
 * @returns {string}
 */
export function paymentText({ isPaid, lines }) {
  const amount = totalText(lines);
  return isPaid ? t("tillPaid") : amount ? t("tillUnpaid", { amount }) : t("tillUnpaidNoPrice");
}

/**
 * Fills the basket with the order's open units. A line without an agreed price gets the shelf price.
 * @param {Card} card
 * @param {boolean} takesPayment
 * @returns {Promise<void>}
 */
export async function openOrder({ id, title, isPaid, lines }, takesPayment) {
  // One request has at most this many lines. The others stay in the list.
  const first = lines.slice(0, LINES_MAX);
  await lookAll(first.filter((line) => !line.price || isMeasured(line) || !known.has(line.sku)).map((line) => line.sku));
  if (slip.mode !== "pickups") return;
  change(() => {
    empty();
    slip.order = { id, title, isPaid, lines, takesPayment };
    slip.lines = first.map((line) => ({ ...newLine(line.sku), ...measureOf(line), quantity: line.quantity, ...line.price && { price: line.price } }));
    slip.last = first[0].sku;
  });
}

/**
 * Returns the order's units that the basket leaves behind. A weight that is short within its tolerance leaves none.
 * @returns {OpenLine[]}
 */
export function restOfOrder() {
  const taken = new Map(slip.lines.map((line) => [line.sku, line.quantity]));
  return slip.order.lines.map((line) => ({ ...line, quantity: line.quantity - (taken.get(line.sku) ?? 0) }))
    .filter((line) => line.quantity > (taken.get(line.sku) ? allowance(line) : 0));
}

/**
 * Returns the text above an order's lines, which for weighed goods says what happens to the money.
 * @returns {string}
 */
export function orderGuide() {
  const { isPaid, takesPayment, lines } = slip.order;
  if (lines.some(isMeasured)) return t(isPaid ? "tillOrderGuideWeighPaid" : "tillOrderGuideWeigh");
  return t(takesPayment && lines.some((line) => !line.price) ? "tillOrderGuideNoPrice" : "tillOrderGuide");
}

/**
 * Asks before goods leave unpaid, and asks what becomes of the units that stay.
 * @returns {Promise<{releasesRest?: true} | null>} Null if the answer is no.
 */
export async function askHandOver() {
  const { title, isPaid, takesPayment, lines } = slip.order;
  if (!isPaid && !takesPayment && !await question(t("tillAskUnpaid", { title }), "tillYesReally", h("p", { class: "summary-end" }, t("tillUnpaidHint")))) return null;
  const rest = restOfOrder();
  if (rest.length === 0 || lines.length > LINES_MAX) return {};
  const amount = totalText(rest);
  const answer = await question(t("tillAskRest"), "tillDoHandOver",
    h("ul", { class: "summary" }, rest.map((line) => (
      h("li", { class: "row" }, h("span", {}, lineText(line, newLine(line.sku).title)), " ", h("span", {}, money(worthOf(line))))))),
    field("tillRest", h("select", { name: "rest" },
      h("option", { value: "keep" }, t("tillKeepRest")), h("option", { value: "cancel" }, t("tillCancelRest")))),
    isPaid && h("p", { class: "summary-end" }, amount ? t("tillRestIsPaid", { amount }) : t("tillRestIsPaidNoPrice")));
  return answer && (answer.rest === "cancel" ? { releasesRest: true } : {});
}

/**
 * Returns the lines of `POST /v1/pickups/{id}/fulfill`.
 * @returns {object[]}
 */
export const handedOverLines = () => filled().map(({ sku, quantity, price }) => ({ sku, quantity, price: slip.order.takesPayment ? price : undefined }));

"""##
        ),
        EmbeddedFile(
name: "tillpaper.js",
text: ##"""
// Receipts, on the screen and on a roll of 58 or 80 mm.
import { h } from "./dom.js";
import { isMeasured } from "./measure.js";
import { currentLanguage, money, t } from "./text.js";
import { field } from "./tillask.js";
import { barcode, codeOf } from "./tillbars.js";
import { lineText, worthOf } from "./tillmeasure.js";
import { EXCHANGE, labelled, sum } from "./tillmoney.js";
import { priceText, titleOf } from "./tillshelf.js";
import { shopName } from "./tillstatus.js";

const KEY = "estoque.till.paper";
const paper = document.getElementById("paper");
const page = new CSSStyleSheet();
document.adoptedStyleSheets = [page];
try { paper.dataset.width = localStorage.getItem(KEY) ?? "80"; } catch { /* the usual one then */ }

export function paperField() {
  function onchange({ target }) {
    paper.dataset.width = target.value;
    try { localStorage.setItem(KEY, target.value); } catch { /* it lasts as long as the page then */ }
  }
  return field("tillPaper", h("select", { onchange },
    ["58", "80"].map((value) => h("option", { value, selected: value === paper.dataset.width }, `${value} mm`))));
}

export function printOut(...parts) {
  paper.replaceChildren(h("div", {}, h("h2", {}, shopName()), parts));
  // A roll has no length, but a page must have one.
  page.replaceSync(`@page { size: ${paper.dataset.width}mm ${Math.max(paper.offsetHeight, paper.offsetWidth) + 8}px; margin: 0; }`);
  print();
}

export const row = (name, value, kind = "") => h("p", { class: `row ${kind}` }, h("span", {}, name), " ", h("span", {}, value));

/** An exchange shows both halves, and then only the money that changed hands. */
export function paidRows(receipt) {
  const { kind, payment: { currency, tenders, change, discounts }, return: returned } = receipt;
  const shown = (amount) => money({ amount, currency });
  const refunds = returned?.payment.tenders ?? [];
  const due = sum(tenders) - change - sum(refunds);
  return [
    discounts.map((part) => row(`${t("tillDiscount")}: ${labelled(part.label)}`, shown(-part.amount))),
    returned && [row(t("tillNewProducts"), shown(due + sum(refunds))), row(t("tillReturnedProducts"), shown(-sum(refunds) || 0))],
    row(t(kind === "RETURN" || due < 0 ? "tillRefund" : "tillTotal"), shown(Math.abs(due)), "large"),
    [...tenders, ...refunds].filter((part) => !returned || part.label !== EXCHANGE).map((part) => row(labelled(part.label), shown(part.amount))),
    change > 0 ? row(t("tillChange"), shown(change), "large") : null,
  ];
}

/** A returned line has no amount, because its refund can be less than its price. */
const lineRows = ({ lines, kind }) => lines.map((line) => {
  const text = lineText(line, titleOf(line.sku));
  const rate = isMeasured(line) && line.price ? ` (${priceText(line)})` : "";
  return kind === "RETURN" ? row(`${t("tillReturn")}: ${text}`, "") : row(text + rate, money(worthOf(line)));
});

export function printReceipt(receipt) {
  const { time, order, kind, payment } = receipt;
  printOut(
    h("p", { class: "centred" }, new Date(time).toLocaleString(currentLanguage(), { dateStyle: "medium", timeStyle: "short" })),
    order && h("p", { class: "centred" }, `${t("tillOrder")} ${order}`), h("hr"),
    lineRows(receipt), receipt.return && lineRows(receipt.return),
    h("hr"), paidRows(receipt),
    kind === "RETURN" ? null : barcode(codeOf(payment.receipt)), h("p", { class: "centred" }, payment.receipt));
}

"""##
        ),
        EmbeddedFile(
name: "tillquantity.js",
text: ##"""
// The till's quantity fields. They are text fields, because a browser's number field drops the comma of "0,350" and reports 350.
import { h } from "./dom.js";
import { isMeasured, parseQuantity, quantityText } from "./measure.js";
import { quantified } from "./tillmeasure.js";

/** @typedef {import("./measure.js").Measured} Measured */

/**
 * Reads a quantity, with a point or a comma only where the item has decimal places. For pieces, "1.000" means one in
 * English and a thousand in Portuguese. "0350" may be a weight from a keypad without a comma, and is never accepted.
 * @param {string} text
 * @param {Measured} [measure]
 * @returns {number} NaN for any other text.
 */
export const readQuantity = (text, measure) => (/^0\d/.test(text.trim()) ? NaN : parseQuantity(text, measure));

/**
 * @param {Record<string, unknown>} attributes
 * @param {Measured} [measure]
 * @returns {HTMLInputElement}
 */
export function quantityInput(attributes, measure) {
  const inputmode = isMeasured(measure) ? "decimal" : "numeric";
  const input = h("input", { type: "text", inputmode, autocomplete: "off", onfocus: () => input.select(), ...attributes });
  return input;
}

/**
 * Makes a field for a question, which can't be confirmed while the field is out of range. It starts at `least`.
 * @param {string} name
 * @param {number} least
 * @param {number} most
 * @param {Measured} [measure]
 * @returns {HTMLInputElement}
 */
export function boundedQuantityInput(name, least, most, measure) {
  const input = quantityInput({ name, value: quantityText(least, measure), required: true }, measure);
  input.addEventListener("input", () => {
    const units = readQuantity(input.value, measure);
    const hint = quantified(isMeasured(measure) ? "tillDecimalNumber" : "tillWholeNumber", { least, most }, measure);
    input.setCustomValidity(units >= least && units <= most ? "" : hint);
  });
  return input;
}

"""##
        ),
        EmbeddedFile(
name: "tillreturn.js",
text: ##"""
// Returns: finding the sale or order, asking the agent for the refund, and asking staff where the till can't check.
import { get, post, segment } from "./api.js";
import { h } from "./dom.js";
import { t } from "./text.js";
import { complain, failed, refuse } from "./tillanswer.js";
import { field, question } from "./tillask.js";
import { SHORT_NUMBER } from "./tillbars.js";
import { totalText } from "./tillmeasure.js";
import { amountField, amountOf, methods } from "./tillmoney.js";
import { beep } from "./tillscanner.js";
import { lookAll } from "./tillshelf.js";
import { newLine } from "./tillslip.js";
import { basketOf, change, now, slip, switchTo, tell } from "./tillstate.js";

/** @typedef {{amount: number, currency: string}} Money */
/** @typedef {{sku: string, quantity: number, returned: number, price: Money | null}} SoldLine */
/** @typedef {import("./tillstate.js").Basket} Basket */

/**
 * @typedef {object} Purchase A sale or an order, as `GET /v1/sales/{number}` gives it.
 * @property {string | null} sale
 * @property {string | null} reservation
 * @property {string | null} order
 * @property {string | null} location
 * @property {string | null} time
 * @property {number} [epoch] Only this store's own receipts have one.
 * @property {boolean} checked Whether the ledger answered.
 * @property {SoldLine[]} lines
 * @property {{receipt: string, tenders: {label: string, amount: number}[], change: number}} [payment]
 * @property {Money | null} paid
 * @property {Money | null} refunded
 */

/** The agent waits up to four seconds for the ledger before it answers by itself. */
const TIMEOUT = 10_000;

/**
 * Returns the purchase, or who doesn't know the number: the ledger, or only the store if it is offline.
 * @param {string} number
 * @returns {Promise<{sale: Purchase | null, unknownTo: "LEDGER" | "STORE" | null}>} Both are null for text that can't be a number.
 */
export async function findSale(number) {
  try {
    return { sale: (await get(`/v1/sales/${segment(number)}`, TIMEOUT)).data, unknownTo: null };
  } catch (failure) {
    if (failure.status !== 404) throw failure;
    if (failure.problem.checked === "LEDGER" && /^w\d[-\w]*$/.test(number)) return findSale(number.toUpperCase());
    return { sale: null, unknownTo: failure.problem.checked ?? null };
  }
}

/**
 * Adds up the lines of each product, because an order can have it from several locations.
 * @param {SoldLine[]} lines
 * @returns {SoldLine[]}
 */
function byProduct(lines) {
  const merged = new Map();
  for (const line of lines) {
    const { quantity = 0, returned = 0 } = merged.get(line.sku) ?? {};
    merged.set(line.sku, { ...line, quantity: line.quantity + quantity, returned: line.returned + returned });
  }
  return [...merged.values()];
}

/**
 * Replaces the number of the return, and forgets what the previous number found.
 * @param {string} receipt
 * @returns {void}
 */
export function nameReceipt(receipt) {
  // A scan passes through the field, and leaves it as it was.
  if (receipt === slip.receipt) return;
  Object.assign(slip, { receipt, sale: null, unknownTo: null, quote: null, lines: slip.lines.filter((line) => line.quantity > 0) });
}

/**
 * Opens the Return tab with the lines of a sale or an order, or with a note that the number is unknown.
 * @param {string} number
 * @returns {Promise<void>}
 */
export async function openSale(number) {
  const { sale, unknownTo } = await findSale(number);
  // Without the store's name, the ledger could never match the return to its sale.
  if (!sale && (!unknownTo || SHORT_NUMBER.test(number))) return refuse("tillNoReceipt");
  if (!sale) beep();
  const sold = byProduct(sale?.lines ?? []);
  await lookAll(sold.map((line) => line.sku));
  change(() => {
    switchTo("return");
    const isAnother = slip.sale && (slip.sale.sale !== sale?.sale || slip.sale.reservation !== sale?.reservation);
    if (isAnother) slip.disposition = "RESTOCK";
    // Products that were scanned before the receipt stay, also if the receipt lacks them, so that staff see the mismatch.
    const scanned = isAnother ? [] : slip.lines.filter((line) => line.quantity > 0);
    const others = sold.filter(({ sku }) => !scanned.some((line) => line.sku === sku)).map(({ sku }) => newLine(sku));
    const paidBy = sale?.payment?.tenders.find(({ label }) => methods.includes(label))?.label;
    Object.assign(slip, {
      sale: sale && { ...sale, lines: sold }, unknownTo, quote: null, lines: [...scanned, ...others],
      receipt: sale?.order ?? sale?.payment?.receipt ?? number,
    });
    if (sale) slip.method = paidBy ?? (sale.reservation ? "OTHER" : "CASH");
  });
}

/**
 * @param {Basket} basket
 * @returns {{sku: string, quantity: number}[]}
 */
const returnedLines = (basket) => basket.lines.filter((line) => line.quantity > 0).map(({ sku, quantity }) => ({ sku, quantity }));

/**
 * Returns the refund for exactly the units in the basket, or null if it isn't known.
 * @param {Basket} basket
 * @returns {Money | null}
 */
export const refundOf = (basket) => (basket.quote?.units === JSON.stringify(returnedLines(basket)) ? basket.quote.refund : null);

/**
 * Returns the return that the open sale is an exchange for, or null.
 * @returns {Basket | null}
 */
export const exchanged = () => (slip.mode === "sell" && basketOf("return").isExchange ? basketOf("return") : null);

/**
 * Returns the body of `POST /v1/returns`, without its payment.
 * @param {Basket} basket
 * @returns {object}
 */
export function returnBody(basket) {
  const { sale, receipt, disposition } = basket;
  const origin = sale?.reservation ? { reservation: sale.reservation } : { sale: sale?.sale ?? receipt.trim() };
  return { ...origin, lines: returnedLines(basket), disposition };
}

/** @type {{sale: Purchase, units: string, reply: Promise<void>} | null} */
let lastQuery = null;

/**
 * Asks the agent what the basket's units are refunded with. It asks once for each state of the basket.
 * @returns {Promise<void>}
 */
export async function askRefund() {
  const { sale } = slip;
  const lines = returnedLines(slip);
  const units = JSON.stringify(lines);
  if (!sale || lines.length === 0 || slip.quote?.units === units) return;
  if (lastQuery?.sale !== sale || lastQuery.units !== units) {
    const reply = post("/v1/refunds:quote", { sale: sale.reservation ?? sale.sale, lines }, TIMEOUT).then(({ data }) => {
      if (lastQuery?.reply !== reply) return;
      lastQuery = null;
      if (slip.sale !== sale) return;
      slip.quote = { units, refund: data.refund, isTyped: false };
      tell(now.told);
    });
    lastQuery = { sale, units, reply };
  }
  await lastQuery.reply;
}

/**
 * Asks staff whether to accept a return whose refund the till can't work out, and how much they pay out.
 * @param {string} explanation The key of the text that says why.
 * @returns {Promise<boolean>}
 */
async function askStaff(explanation) {
  const lines = slip.lines.filter((line) => line.quantity > 0);
  const currency = lines.find((line) => line.price)?.price.currency;
  const amount = totalText(lines);
  const answer = await question(t(slip.sale ? "tillAskRefund" : "tillAskUnchecked"), "tillYesReally",
    h("p", { class: "summary-end" }, t(explanation)),
    currency && field("tillRefundAmount",
      amountField((/** @type {string} */ text) => amountOf(text, currency) >= 0, { required: true, inputmode: "decimal" })),
    amount && h("p", { class: "summary-end muted" }, t("tillShelfWorth", { amount })));
  if (!answer) return false;
  const refund = currency ? { amount: amountOf(answer.amount, currency), currency } : null;
  change(() => { slip.quote = { units: JSON.stringify(returnedLines(slip)), refund, isTyped: true }; });
  return true;
}

/**
 * Locks the till while it waits for the agent, so that the basket stays as it was asked about.
 * @template T
 * @param {() => Promise<T>} work
 * @returns {Promise<T>}
 */
async function whileLocked(work) {
  now.isSending = true;
  tell(null);
  try {
    return await work();
  } finally {
    now.isSending = false;
    tell(null);
  }
}

/**
 * Settles the refund of the open return, with the agent or else with staff.
 * @returns {Promise<boolean>} Whether the return can be sent.
 */
export async function settleRefund() {
  try {
    if (slip.sale) {
      if (slip.quote?.isTyped) slip.quote = null;
      // A query in the background may have failed for a reason that has passed.
      await whileLocked(() => askRefund().catch(() => { lastQuery = null; return askRefund(); }));
      return refundOf(slip) !== null || await askStaff("tillNoRecordedPrice");
    }
    // The store may have come online since the number was entered.
    const number = slip.receipt.trim();
    const { sale, unknownTo } = await whileLocked(() => findSale(number));
    if (!sale && unknownTo && !SHORT_NUMBER.test(number)) return await askStaff(`tillUnknownTo_${unknownTo}`);
    await openSale(number);
  } catch (failure) {
    if (failure.problem?.checked === "STORE") return askStaff("tillWentOffline");
    if (failure.reason !== "EXCEEDS_SOLD_QUANTITY") complain(failure);
    else {
      await openSale(slip.receipt).catch(() => {});
      beep();
      tell(() => failed(failure));
    }
  }
  return false;
}

/**
 * Continues the return as a sale, from whose total the refund is deducted.
 * @returns {Promise<void>}
 */
export async function startExchange() {
  if (!await settleRefund()) return;
  if (!refundOf(slip)) return refuse("tillNoExchange");
  change(() => {
    slip.isExchange = true;
    switchTo("sell");
  });
}

"""##
        ),
        EmbeddedFile(
name: "tillreturnview.js",
text: ##"""
// Shows what a return refers to, and what the till could not check.
import { h } from "./dom.js";
import { calendarDay, money, t } from "./text.js";
import { home } from "./tillask.js";
import { inTurn } from "./tillkeys.js";
import { lineText } from "./tillmeasure.js";
import { sum } from "./tillmoney.js";
import { paidRows, printReceipt, row } from "./tillpaper.js";
import { refundOf } from "./tillreturn.js";
import { pick } from "./tillslip.js";

/** @typedef {import("./tillreturn.js").Purchase} Purchase */
/** @typedef {import("./tillstate.js").Basket} Basket */

/**
 * @param {string} key
 * @returns {HTMLElement}
 */
export const caution = (key) => h("p", { class: "caution" }, t(key));

/**
 * Returns the key of the text that staff must read before they accept a return, or null.
 * @param {Basket} basket
 * @returns {string | null}
 */
export function cautionFor({ sale, unknownTo }) {
  if (!sale) return unknownTo && `tillUnknownTo_${unknownTo}`;
  if (sale.lines.length === 0) return "tillNotHandedOver";
  if (sale.lines.every((line) => line.returned >= line.quantity)) return "tillAllReturned";
  if (!sale.checked) return "tillOwnReceiptOffline";
  return sale.paid?.amount ? null : "tillNoPaymentRecorded";
}

/**
 * Shows where and when the goods were bought, and what was paid and refunded.
 * @param {Purchase} sale
 * @returns {HTMLElement}
 */
export function purchaseView(sale) {
  const origin = [sale.order && `${t("tillOrder")} ${sale.order}`, sale.location, sale.time && calendarDay(new Date(sale.time))];
  // Only this store's receipts have its name and barcode, and an order that was paid in parts has several receipts.
  const canPrint = sale.epoch !== undefined && sale.payment && sum(sale.payment.tenders) - sale.payment.change === sale.paid?.amount;
  const print = () => { home(); printReceipt(sale); };
  return h("div", { class: "paid" },
    h("p", { class: "muted" }, origin.filter(Boolean).join(" · ")),
    sale.payment && !sale.reservation ? paidRows(sale) : sale.paid && row(t("tillPaid"), money(sale.paid), "large"),
    sale.refunded?.amount > 0 && row(t("tillRefundedSoFar"), money(sale.refunded)),
    canPrint && h("button", { type: "button", class: "button quiet", onclick: print }, t("tillPrint")));
}

/**
 * Shows the returned half of an exchange, under the new products.
 * @param {Basket} basket
 * @returns {HTMLElement}
 */
export function exchangeView(basket) {
  const lines = basket.lines.filter((line) => line.quantity > 0);
  const warning = cautionFor(basket);
  return h("div", { class: "exchange" },
    row(h("b", {}, t("tillExchangeFor", { number: basket.receipt })), money(refundOf(basket), -1)),
    h("ul", {}, lines.map((line) => h("li", {}, lineText(line, line.title)))),
    basket.disposition === "DAMAGED" && h("p", {}, t("tillDamagedUnits")),
    warning && caution(warning),
    h("button", { type: "button", class: "button", onclick: () => { home(); inTurn(() => pick("return")); } }, t("tillBackToReturn")));
}

"""##
        ),
        EmbeddedFile(
name: "tillscanner.js",
text: ##"""
// A barcode scanner is a keyboard: it types a code and Enter, wherever the focus is, faster than any hand.

/** Longer than a scanner waits between two keys, in milliseconds. */
const PACE = 50;
/** No hand types so many keys in a row at that pace. */
const LEAST = 4;

/** Calls back with each code; fields that had the focus are as they were before. */
export function startScanner(scanned) {
  let code = "";
  let last = -Infinity;
  const before = new Map();
  document.addEventListener("keydown", (event) => {
    const isQuick = event.timeStamp - last < PACE;
    last = event.timeStamp;
    if (!isQuick) code = "";
    // Inside a GS1 code, a scanner types the separator of fields as Ctrl+].
    if (code && event.ctrlKey && ["Control", "]"].includes(event.key)) {
      if (event.key === "]") code += "\x1d";
      event.preventDefault();
    // Keepers of passwords type as fast as scanners.
    } else if (event.repeat || event.ctrlKey || event.altKey || event.metaKey || event.target.type === "password") {
      code = "";
    } else if (event.key === "Enter" || event.key === "Tab") {
      const read = code;
      code = "";
      if (read.length < LEAST) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      for (const [field, value] of before) {
        field.value = value;
        for (const kind of ["input", "change"]) field.dispatchEvent(new Event(kind, { bubbles: true }));
      }
      scanned(read);
    } else if (event.key?.length === 1) {
      if (!code) before.clear();
      const { target } = event;
      if (target.matches("input, select") && !before.has(target)) before.set(target, target.value);
      code += event.key;
      if (target.matches("input") || code.length === 1) return;
      // A blank would press the button that has the focus, and a slash go to the search.
      event.preventDefault();
      event.stopImmediatePropagation();
    }
  }, true);
}

/** Heard by who looks at the goods and not at the page. */
export function beep() {
  const sound = new AudioContext();
  const tone = sound.createOscillator();
  tone.frequency.value = 220;
  tone.connect(sound.destination);
  tone.onended = () => sound.close();
  tone.start();
  tone.stop(sound.currentTime + 0.25);
}

"""##
        ),
        EmbeddedFile(
name: "tillsend.js",
text: ##"""
// Sending a slip: one request under one name, until it is known what became of it.
import { post, segment, uuid } from "./api.js";
import { announce } from "./dom.js";
import { t } from "./text.js";
import { done, failed, offer, refuse, staysUnknown } from "./tillanswer.js";
import { areMeant } from "./tillask.js";
import { askCount, bookCount, counted } from "./tillcount.js";
import { refusedField } from "./tilllines.js";
import { askPrice, bill, exchangePayments, payment } from "./tillmoney.js";
import { askHandOver, handedOverLines, restOfOrder } from "./tillorder.js";
import { exchanged, openSale, returnBody, settleRefund } from "./tillreturn.js";
import { beep } from "./tillscanner.js";
import { lookAll } from "./tillshelf.js";
import { empty, filled, hasBasket, isLocked, isPaying, MODES, now, slip, switchTo, tell } from "./tillstate.js";
import { isTransferOpen } from "./tilltransfer.js";
import { bookTransfer, canBookTransfer, sendSteps } from "./tilltransfersend.js";
import { askWaiting } from "./tillwaiting.js";

/** The refusals of a sale that `inHand` overrides. */
const OVERRIDABLE = ["INSUFFICIENT_STOCK", "ITEM_ARCHIVED", "LOCATION_CLOSED"];

let sending = Promise.resolve();
/** Waits until what is being sent has come to its end. */
export const settled = () => sending;

/** Whether the open count stands in the slip's place. */
export const isReviewing = () => slip.mode === "count" && slip.lines.length === 0 && counted.length > 0;
export const canSend = () => isReviewing() || (isTransferOpen() && canBookTransfer())
  || Boolean(hasBasket() && filled().length && (slip.mode !== "return" || slip.receipt.trim()));

/** The ledger's references have no spaces, but numbers such as "GR 2026/15" are common on paper. */
const documentNumber = () => slip.document.trim().replace(/\s+/g, "-");

function path() {
  if (slip.order) return `/v1/pickups/${segment(slip.order.id)}/fulfill`;
  return exchanged() ? "/v1/exchanges" : MODES[slip.mode].path;
}

/** @param {object} [more] */
function saleBody(more) {
  const sale = { lines: filled().map(({ sku, quantity, price, total }) => ({ sku, quantity, price, total })), ...more };
  if (!exchanged()) return { ...sale, payment: payment() };
  const [paid, refunded] = exchangePayments();
  return { sale: { ...sale, payment: paid }, return: { ...returnBody(exchanged()), payment: refunded } };
}

/** @param {object} [more] The members that staff decided on in a question. */
function body(more) {
  const lines = filled().map(({ sku, quantity }) => ({ sku, quantity }));
  switch (slip.mode) {
    case "sell": return saleBody(more);
    case "return": return { ...returnBody(slip), payment: payment() };
    case "pickups": return { lines: handedOverLines(), payment: payment(), ...more };
    case "count": return { lines: filled().map(({ sku, quantity, damaged, book }) => ({ sku, counted: quantity + damaged, damaged, book })), step: "PART" };
    case "receive": return { lines, document: documentNumber() || undefined, really: true };
    default: return { lines, reason: slip.reason };
  }
}

/** @param {object} [more] */
async function deliver(more) {
  const wasUnknown = slip.request !== null;
  const said = exchanged() ? "tillExchanged" : slip.order && restOfOrder().length > 0 ? "tillPartHandedOver" : MODES[slip.mode].said;
  slip.request ??= uuid();
  slip.body ??= body(more);
  now.isSending = true;
  tell(null);
  let told = null;
  let isSaleOutdated = false;
  try {
    const { data } = await post(path(), slip.body, 10000, { "idempotency-key": slip.request });
    const { document, releasesRest } = slip.body;
    const { disposition } = exchanged() ?? slip;
    if (slip.order) await askWaiting();
    if (exchanged()) delete slip.parked.return;
    empty();
    if (slip.mode === "count") await askCount();
    else told = () => done(said, { ...data, document, releasesRest, disposition });
    announce(t(said ?? "tillDoHandIn"));
    // The next customer buys.
    if (slip.mode === "return") switchTo("sell");
  } catch (failure) {
    beep();
    if (staysUnknown(failure, wasUnknown)) told = unknownView;
    else {
      Object.assign(slip, { request: null, body: null });
      // The refusal is explained with the item's stock, which must be as recent as the refusal.
      if (failure.reason === "INSUFFICIENT_STOCK") await lookAll(failure.problem.lines.map((/** @type {{sku: string}} */ { sku }) => sku)).catch(() => {});
      // The order has changed, and the list shows what is left of it.
      if (slip.order && failure.status !== 400 && !failure.isUncertain) {
        await askWaiting();
        empty();
      }
      isSaleOutdated = slip.mode === "return" && ["EXCEEDS_SOLD_QUANTITY", "EXCEEDS_PAYMENT"].includes(failure.reason);
      told = () => failed(failure, null, slip.mode === "sell" && OVERRIDABLE.includes(failure.reason) && offer("tillInHand", () => start({ inHand: true })));
    }
  }
  now.isSending = false;
  if (isSaleOutdated) await openSale(slip.receipt).catch(() => {});
  tell(told);
}

/** @param {object} [more] */
function start(more) { if (!now.isSending) sending = isTransferOpen() ? sendSteps(true) : deliver(more); }

export const unknownView = () => failed({ isUncertain: true }, () => start());

async function checkAndDeliver() {
  const { isMixed, back } = bill() ?? {};
  const unpriced = isPaying() && bill() && filled().find((line) => !line.price);
  if (isReviewing()) await bookCount();
  else if (!/^[!-~]{0,64}$/.test(documentNumber())) refuse("tillBadDocument");
  else if (isMixed) refuse(slip.order ? "tillMixedOrder" : "tillMixed");
  else if (unpriced) await askPrice(unpriced);
  else if (Number.isNaN(back)) refuse("tillBadCash");
  else if (slip.order?.takesPayment && !bill()) refuse("tillOrderHasNoPrice");
  else if (slip.order) {
    const decided = await askHandOver();
    if (decided) await deliver(decided);
  } else if (await areMeant(slip.lines) && (slip.mode !== "return" || await settleRefund())) await deliver();
}

/** Returns whether the basket can be sent now, and points at a refused quantity if that is why it can't. */
export function isReady() {
  if (isLocked()) return false;
  if (!refusedField()) return canSend();
  if (now.told) beep(); else refuse("tillFixQuantity");
  refusedField().focus();
  return false;
}

/** @param {import("./tilltransferask.js").Shortage} [refusal] The shortage of a shipment that staff want to override. */
export function send(refusal) { if (isReady()) sending = isTransferOpen() ? bookTransfer(refusal) : checkAndDeliver(); }

"""##
        ),
        EmbeddedFile(
name: "tillshelf.js",
text: ##"""
// The items of the store: found by words or by their number, with how many are in stock.
import { get, segment } from "./api.js";
import { h } from "./dom.js";
import { isMeasured, unitSymbol, wholeUnit } from "./measure.js";
import { money, t } from "./text.js";
import { isOffline, saleText, stockText } from "./tillstock.js";

/**
 * @typedef {import("./tillstock.js").Stock & {sku: string, title: string, price: import("./tillreturn.js").Money | null,
 *   tolerance?: number, productTitle?: string, options?: {name: string, value: string}[], variants?: Item[]}} Item
 */

const list = document.getElementById("items");
const note = document.getElementById("items-note");
const query = document.getElementById("query");
const LIMIT = 24;
const LOW = 3;

/** Items that were seen, by SKU. */
export const known = new Map();
/** What is shown, and for which words. */
let shown = [];
let asked = 0;

/** An item as it is now; nil when there is none. */
export async function look(sku) {
  try {
    const { data } = await get(`/v1/items/${segment(sku)}`);
    known.set(data.sku, data);
    return data;
  } catch (failure) {
    // What can't be a number of an item (400) isn't one's.
    if (failure.status === 404 || failure.status === 400) return null;
    throw failure;
  }
}

/** Looks up many items, a few at a time, so that no request times out in the browser's queue. */
export async function lookAll(skus) {
  for (let first = 0; first < skus.length; first += 4) await Promise.all(skus.slice(first, first + 4).map(look));
}

const level = (item) => (inStock(item) <= 0 ? "none" : inStock(item) <= LOW * wholeUnit(item) ? "low" : "enough");

/** The one number: what is here, fit for sale, and not put by for anybody. */
export const inStock = (item) => item.onHand - item.unavailable - item.reserved;
const optionsText = (item) => (item.options ?? []).map((option) => option.value).join(" · ");

/** Returns an item's title, with those of its options that the title doesn't have, so that variants differ on a receipt. */
export function titleOf(sku) {
  const { title, options = [] } = known.get(sku) ?? {};
  const words = (text) => ` ${text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, " ").trim()} `;
  return [title || sku, ...options.map((option) => option.value).filter((value) => !words(title ?? "").includes(words(value)))].join(" · ");
}

/** Returns a unit price, such as "€24.90/kg". */
export const priceText = (item) => money(item.price) + (item.price && isMeasured(item) ? `/${unitSymbol(item)}` : "");

function card(item, choose) {
  return h("li", {}, h("button", { type: "button", class: "item", "data-sku": item.sku, onclick: () => choose(item) },
    h("span", { class: "item-title" }, titleOf(item.sku)),
    h("span", { class: "item-price" }, priceText(item)),
    h("span", { class: "item-sku" }, item.sku),
    h("span", { class: "item-stock", "data-level": level(item) }, saleText(item))));
}

const SIZES = ["XXS", "XS", "PP", "S", "P", "M", "L", "G", "XL", "GG", "XXL", "XXXL"];

/** Sizes are sorted from small to large, and other options by the alphabet. */
const sortKey = (item) => (item.options ?? []).map(({ value }) => SIZES.indexOf(value.toUpperCase()) + 1 || value).join(" ");

/** A product is one card, with a button for each variant. A variant shows its price only if the prices differ. */
function productCard({ title, productTitle, variants: unsorted }, choose) {
  const variants = unsorted.toSorted((one, other) => sortKey(one).localeCompare(sortKey(other), undefined, { numeric: true }));
  const hasOnePrice = new Set(variants.map(priceText)).size === 1;
  const name = productTitle || title;
  return h("li", { class: "product" },
    h("span", { class: "item-title" }, name),
    h("span", { class: "item-price" }, hasOnePrice ? priceText(variants[0]) : ""),
    h("div", { class: "variants" }, variants.map((item) => h("button", { type: "button", class: "variant", "data-sku": item.sku, onclick: () => choose(item) },
      h("b", {}, optionsText(item) || item.title || item.sku), " ", !hasOnePrice && [h("span", {}, priceText(item)), " "],
      h("span", { class: "item-stock", "data-level": level(item) }, stockText(item))))));
}

/** The shelf; `choose` gets an item that was picked, and `enter` a text that was typed. */
export function startShelf(choose, enter) {
  let wasOffline = false;
  function draw() {
    wasOffline = isOffline();
    const focused = document.activeElement?.dataset?.sku;
    list.replaceChildren(...shown.map((item) => (item.variants?.length > 1 ? productCard : card)(item, choose)));
    if (focused) list.querySelector(`[data-sku="${CSS.escape(focused)}"]`)?.focus({ preventScroll: true });
    note.textContent = shown.length === 0 ? t(query.value.trim() ? "tillNoItems" : "tillEmptyShelf")
      : shown.length === LIMIT ? t("tillMore", { count: LIMIT }) : "";
  }

  async function ask() {
    const turn = asked += 1;
    const text = query.value.trim();
    try {
      const { data } = await get(`/v1/items?limit=${LIMIT}&group=product&q=${segment(text)}`);
      if (turn !== asked) return;
      // By the answer, not by the field, or the list would flash with each scan.
      list.parentNode.toggleAttribute("data-searching", text !== "");
      const isSame = shown.length > 0 && JSON.stringify(shown) === JSON.stringify(data.items);
      shown = data.items;
      for (const item of shown.flatMap((one) => [one, ...one.variants ?? []])) known.set(item.sku, item);
      if (!isSame || wasOffline !== isOffline()) draw();
    } catch { /* the strip above says that the agent doesn't answer */ }
  }

  /** Where several are called so, they are listed. */
  async function find(text) {
    const { items } = (await get(`/v1/items?limit=2&q=${segment(text)}`)).data;
    for (const item of items) known.set(item.sku, item);
    if (items.length > 1) {
      query.value ||= text;
      ask();
    }
    return items;
  }

  let typing = null;
  query.addEventListener("input", () => { clearTimeout(typing); typing = setTimeout(ask, 150); });
  document.getElementById("find").addEventListener("submit", (event) => {
    event.preventDefault();
    const text = query.value.trim();
    // At once: the next code may be on its way.
    query.value = "";
    query.dispatchEvent(new Event("input"));
    if (text) enter(text);
  });
  document.addEventListener("keydown", (event) => {
    const isTyping = /^(INPUT|TEXTAREA|SELECT)$/.test(document.activeElement?.tagName ?? "");
    if (event.key === "/" && !isTyping && !event.metaKey && !event.ctrlKey && !event.altKey) {
      event.preventDefault();
      query.focus();
      query.select();
    }
  });
  ask();
  return { ask, draw, find };
}

"""##
        ),
        EmbeddedFile(
name: "tillslip.js",
text: ##"""
// What people do to the slip: lines come and go, and it becomes a sale, a return, a count.
import { announce } from "./dom.js";
import { isMeasured, measureOf } from "./measure.js";
import { t } from "./text.js";
import { refuse } from "./tillanswer.js";
import { quantityMax } from "./tillask.js";
import { askCount, LINES_MAX } from "./tillcount.js";
import { send, settled } from "./tillsend.js";
import { known, titleOf } from "./tillshelf.js";
import { change, hasBasket, slip, soldLine, switchTo } from "./tillstate.js";
import { addToTransfer, isTransferOpen } from "./tilltransfer.js";

/** @typedef {import("./tillstate.js").Line} Line */

/**
 * Price and book are those of the first scan: what the customer saw, and what counting began with.
 * @param {string} sku
 * @returns {Line}
 */
export const newLine = (sku) => ({
  sku, title: titleOf(sku), price: known.get(sku)?.price ?? null, book: known.get(sku)?.onHand ?? 0, quantity: 0, damaged: 0, ...measureOf(known.get(sku)),
});

/**
 * Returns the quantity of an item on the slip, where a sale has a line for each weighing.
 * @param {string} sku
 */
export const unitsOf = (sku) => slip.lines.reduce((sum, line) => sum + (line.sku === sku ? line.quantity : 0), 0);

/** @param {string} sku */
const orderLine = (sku) => slip.order.lines.find((line) => line.sku === sku);

/**
 * Returns the quantity of an item that the open order still has to hand over.
 * @param {string} sku
 */
export const ordered = (sku) => orderLine(sku)?.quantity ?? 0;

/**
 * Returns by how much the weight that is handed over may differ from an order's line.
 * @param {import("./tillorder.js").OpenLine} line
 */
export const allowance = (line) => (isMeasured(line) ? Math.floor((line.requested * (known.get(line.sku)?.tolerance ?? 0)) / 100) : 0);

export const least = () => (slip.mode === "count" || slip.sale || slip.order ? 0 : 1);

/**
 * Returns the most units that the open basket accepts: what is left of a sale or an order, if it has one.
 * @param {string} sku
 */
export function most(sku) {
  if (slip.order) return ordered(sku) + allowance(orderLine(sku));
  const sold = soldLine(sku);
  return sold ? Math.max(0, sold.quantity - sold.returned) : slip.sale ? 0 : quantityMax(known.get(sku));
}

/**
 * @param {Line} line
 * @param {number} quantity
 */
function fits(line, quantity) {
  const { sku, title, quantity: before } = line;
  // A line that was scanned before its receipt can be over the limit, and may then be reduced step by step.
  if (quantity >= least() && quantity <= Math.max(most(sku), before)) return true;
  const limit = slip.order ? "tillNotInOrder" : slip.sale && "tillNotOnReceipt";
  refuse(quantity > 0 && limit || (isMeasured(line) ? "tillNoWeight" : "tillNoQuantity"), { title, least: least(), count: most(sku), measure: line });
  return false;
}

/**
 * Returns whether the line has that quantity now. A change drops the price that a scale printed.
 * @param {Line} line
 * @param {number} quantity
 * @param {"quantity" | "damaged"} field
 */
export function set(line, quantity, field) {
  if (quantity !== line[field] && fits(line, quantity)) change(() => Object.assign(line, { [field]: quantity, total: undefined, isWeighed: true }));
  return quantity === line[field];
}

/**
 * A line of an order stays visible, with its agreed price.
 * @param {Line} line
 */
export const remove = (line) => change(() => {
  if (slip.order) line.quantity = 0;
  else slip.lines = slip.lines.filter((one) => one !== line);
});

/**
 * Puts a quantity of an item on the slip. In a sale, a `total` that a scale printed is charged as it is.
 * @param {import("./tillshelf.js").Item} item
 * @param {number} units
 * @param {number} [total]
 */
export async function choose(item, units, total) {
  if (isTransferOpen()) return addToTransfer(item, units);
  if (!hasBasket()) change(() => switchTo("sell"));
  const { condition } = slip;
  const field = slip.mode === "count" && condition === "damaged" ? "damaged" : "quantity";
  // Each package that a customer buys is a line of its own, which shows the amount on its label.
  const isPackage = slip.mode === "sell" && (isMeasured(item) || total !== undefined);
  const existing = () => (isPackage ? undefined : slip.lines.find((line) => line.sku === item.sku && line.total === undefined));
  const isFull = () => !existing() && slip.lines.length >= LINES_MAX;
  if (isFull() && slip.mode === "count") {
    send();
    await settled();
    slip.condition = condition;
  }
  const line = existing() ?? { ...newLine(item.sku), ...isPackage && { total } };
  // An order's line starts at the weight that was ordered, which the first real weight replaces.
  const quantity = units + (slip.order && isMeasured(item) && !line.isWeighed ? 0 : line[field]);
  if (isFull()) refuse("tillSlipFull", { count: LINES_MAX });
  else if (fits(line, quantity)) {
    change(() => {
      if (!slip.lines.includes(line)) slip.lines.push(line);
      Object.assign(line, { [field]: quantity, isWeighed: true });
      slip.last = line.sku;
      announce(t("tillAdded", line));
    });
  }
}

/** @param {string} mode */
export function pick(mode) {
  change(() => {
    switchTo(mode);
    if (mode === "count") askCount();
  });
}

"""##
        ),
        EmbeddedFile(
name: "tillstate.js",
text: ##"""
// The slip: what is being sold, taken back, counted or received, and what was said about it last.
const KEY = "estoque.till";

/** @type {Record<string, {name: string, path?: string, hint?: string, go?: string, said?: string, waiting?: boolean}>} */
export const MODES = {
  sell: { path: "/v1/sales", name: "tillSell", hint: "tillSellHint", go: "tillDoSell", said: "tillSold" },
  return: { path: "/v1/returns", name: "tillReturn", hint: "tillReturnHint", go: "tillDoReturn", said: "tillReturned" },
  count: { path: "/v1/counts", name: "tillCount", hint: "tillCountHint", go: "tillDoHandIn" },
  receive: { path: "/v1/receipts", name: "tillReceive", hint: "tillReceiveHint", go: "tillDoReceive", said: "tillReceived" },
  damage: { path: "/v1/damage", name: "tillDamage", hint: "tillDamageHint", go: "tillDoDamage", said: "tillDamaged" },
  pickups: { name: "tillPickups", waiting: true, go: "tillDoHandOver", said: "tillHandedOver" },
  deliveries: { name: "tillDeliveries", waiting: true },
  day: { name: "tillDay" },
};

/** @typedef {import("./tillreturn.js").Money} Money */
/**
 * @typedef {{sku: string, title: string, price: Money | null, book: number, quantity: number, damaged: number,
 *   unit?: string, decimals?: number, total?: number, isWeighed?: boolean}} Line `total` is the price that a scale printed.
 */

/**
 * @typedef {object} Basket What staff have entered under one tab.
 * @property {Line[]} lines
 * @property {string | null} last The SKU that was scanned last.
 * @property {string} receipt The number that a return refers to.
 * @property {import("./tillreturn.js").Purchase | null} sale What that number found.
 * @property {"LEDGER" | "STORE" | null} unknownTo Who was asked, if the number found nothing.
 * @property {{units: string, refund: Money | null, isTyped: boolean} | null} quote The refund, and the units that it is for.
 * @property {"RESTOCK" | "DAMAGED"} disposition
 * @property {boolean} isExchange Whether the return is sent together with the basket of the Sell tab.
 * @property {import("./tillorder.js").Order | null} order The order that is being handed over.
 * @property {string} document
 * @property {string} reason
 * @property {string} condition
 * @property {string} method
 * @property {string} cash
 * @property {{label: string, percent?: number, amount?: number} | null} discount
 * @property {string | null} request The idempotency key. It locks the till until the outcome is known, also after a reload.
 * @property {Record<string, any> | null} body The body that was sent under that key.
 */

/** @returns {Basket} */
const fresh = () => ({
  lines: [], last: null, receipt: "", sale: null, reason: "broken", method: "CASH", cash: "", discount: null, request: null, body: null,
  condition: "good", document: "", unknownTo: null, quote: null, disposition: "RESTOCK", isExchange: false, order: null,
});
/**
 * The members of `fresh` are the basket of the open tab, and `parked` has the baskets of the other tabs.
 * `transfer` is the draft of tilltransfer.js.
 */
export const slip = { mode: "sell", parked: /** @type {Record<string, Basket>} */ ({}), transfer: null, ...fresh() };
/** `told` makes what was said last, in the language of the moment. */
export const now = { isSending: false, told: null };

try {
  const kept = JSON.parse(sessionStorage.getItem(KEY));
  if (MODES[kept.mode] && Array.isArray(kept.lines)) Object.assign(slip, kept);
  // A slip that an earlier release stored has no damaged units.
  for (const line of slip.lines) line.damaged ??= 0;
} catch { /* a new one then */ }

let draw = () => {};
export function onChange(listener) { draw = listener; }

/** Keeps and shows the slip as it is, with these words under it. */
export function tell(told) {
  now.told = told;
  try { sessionStorage.setItem(KEY, JSON.stringify(slip)); } catch { /* it lasts as long as the page then */ }
  draw();
}

export const isLocked = () => now.isSending || slip.request !== null || slip.transfer?.steps.length > 0;

export function change(body) {
  if (isLocked()) return;
  body();
  tell(null);
}

export function empty() { Object.assign(slip, fresh()); }

/** Returns the basket of any tab. */
export const basketOf = (mode) => (mode === slip.mode ? slip : slip.parked[mode] ?? fresh());

/** Opens a tab with its own basket, so that a product scanned for one task is never booked by another. */
export function switchTo(mode) {
  if (mode === slip.mode) return;
  slip.parked[slip.mode] = Object.fromEntries(Object.keys(fresh()).map((name) => [name, slip[name]]));
  Object.assign(slip, fresh(), slip.parked[mode], { mode });
  delete slip.parked[mode];
  // The return may be edited now, so its refund has to be settled again.
  slip.isExchange = false;
}

/** Whether the open tab shows a basket, and not a list or the daily totals. */
export const hasBasket = () => Boolean(MODES[slip.mode].path || slip.order);
/** Whether the customer pays for the open basket. */
export const isPaying = () => slip.mode === "sell" || Boolean(slip.order?.takesPayment);

/** The line of the sale that something comes back from. */
export const soldLine = (sku) => slip.sale?.lines.find((line) => line.sku === sku);
/** The lines that are sent: that none is there is news only in a count. */
export const filled = () => slip.lines.filter((line) => line.quantity > 0 || slip.mode === "count");

"""##
        ),
        EmbeddedFile(
name: "tillstatus.js",
text: ##"""
// How it stands with the store's agent: by its stream, or by asking while there is none.
import { get, moment, since as elapsed } from "./api.js";
import { announce, say } from "./dom.js";
import { age, named, t, time } from "./text.js";

const standing = document.getElementById("standing");
const text = document.getElementById("standing-text");
const outbox = document.getElementById("standing-outbox");
const store = document.getElementById("store-name");
const POLL = 2000;
/** The agent speaks every ten seconds at least; a connection that is lost on its way says nothing. */
const SILENCE = 15_000;

/** What the agent said last; `refusal` is why it says nothing, if it has said that. */
export const agent = { status: null, isGone: false, refusal: null };
export const shopName = () => agent.status?.name || agent.status?.location;
/** What is said of refusals that a person can do something about. */
const REFUSALS = { UNAUTHENTICATED: "tillUnknownPerson", ROLE: "tillWrongPerson", STORE_SCOPE: "tillWrongPerson" };
/** The agent's clock less the reader's, so that ages are the agent's. */
let skew = 0;
const listeners = new Set();
/** Calls back whenever something has changed at the store. */
export const onStatus = (listener) => listeners.add(listener);

const since = (stamp) => Math.max(0, Date.now() + skew - Date.parse(stamp));

function words(status) {
  switch (status.state) {
    case "CONNECTED": return ["connected", t("tillConnected")];
    case "CUT_OFF": {
      const values = { since: time(new Date(Date.parse(status.cutOffSince) - skew)), age: age(since(status.cutOffSince)) };
      return ["cut-off", t(status.policy === "BLOCK" ? "tillCutOffBlock" : "tillCutOffOverdraw", values)];
    }
    case "NOT_READY": return ["stopped", t("tillNotReady")];
    case "OUTBOX_FULL": return ["stopped", t("tillFull")];
    case "DISK_FULL": return ["stopped", t("tillDiskFull")];
    default: return ["stopped", t("tillFrozen", { reason: named(status.reason, "STORE_FROZEN") })];
  }
}

/** Says it anew; ages run on by themselves. */
export function drawStatus() {
  const { status, isGone, refusal } = agent;
  if (!status || isGone) {
    standing.dataset.state = isGone ? "stopped" : "unknown";
    say(text, t(isGone ? REFUSALS[refusal] ?? "tillGone" : "tillAsking"));
    say(outbox, "");
    return;
  }
  const [state, sentence] = words(status);
  if (standing.dataset.state !== state && standing.dataset.state !== "unknown") announce(sentence);
  standing.dataset.state = state;
  say(text, sentence);
  say(store, shopName());
  // Each sale waits for a moment; the longer words would make a narrow page jump.
  const isLate = status.oldestUnacknowledged && (state !== "connected" || since(status.oldestUnacknowledged) > 10_000);
  const oldest = isLate ? `, ${t("tillOutboxAge", { age: age(since(status.oldestUnacknowledged)) })}` : "";
  say(outbox, status.outboxDepth === 0 ? t("tillOutboxEmpty") : t("tillOutbox", { count: status.outboxDepth }) + oldest);
}

function take(status) {
  skew = Date.parse(status.time) - Date.now();
  const before = agent.status;
  agent.status = status;
  agent.isGone = false;
  drawStatus();
  const hasMoved = !before || ["sequence", "position", "acknowledged", "state"].some((name) => before[name] !== status[name])
    || before.sinceStart.grants !== status.sinceStart.grants;
  if (hasMoved) for (const listener of listeners) listener();
}

async function ask() {
  try {
    take((await get("/v1/status")).data);
  } catch (failure) {
    agent.isGone = true;
    agent.refusal = failure.reason;
    drawStatus();
  }
}

/** Begins to follow; a page that nobody sees holds no connection. */
export function startStatus() {
  let stream = null;
  let poll = null;
  let heardAt = null;
  const stopPolling = () => { clearInterval(poll); poll = null; };
  const startPolling = () => { poll ??= setInterval(() => { ask(); if (stream?.readyState === EventSource.CLOSED) connect(); }, POLL); };
  function connect() {
    stream?.close();
    heardAt = moment();
    stream = new EventSource("/v1/changes");
    stream.addEventListener("status", (event) => { heardAt = moment(); stopPolling(); take(JSON.parse(event.data)); });
    stream.addEventListener("error", startPolling);
  }
  function seen() {
    if (document.hidden) {
      stream?.close();
      stopPolling();
    } else {
      connect();
      ask();
    }
  }
  document.addEventListener("visibilitychange", seen);
  seen();
  setInterval(() => {
    if (!document.hidden && heardAt && elapsed(heardAt) > SILENCE) {
      startPolling();
      connect();
    }
    drawStatus();
  }, 1000);
}

"""##
        ),
        EmbeddedFile(
name: "tillstock.js",
text: ##"""
// Describes an item's stock so that the numbers on the screen add up:
// on the shelf = in stock + damaged + reserved, and while offline, in stock = set aside + open to online orders.
import { h, say } from "./dom.js";
import { t } from "./text.js";
import { quantified } from "./tillmeasure.js";
import { inStock, known } from "./tillshelf.js";
import { agent } from "./tillstatus.js";

/** @typedef {{onHand: number, unavailable: number, reserved: number, allotted: number, state: string, unit?: string, decimals?: number}} Stock */

/** @returns {boolean} */
export const isOffline = () => agent.status?.state === "CUT_OFF";

/**
 * Returns the units that the till can sell without an override.
 * @param {Stock} item
 * @returns {number}
 */
export const sellable = (item) => (isOffline() ? Math.min(item.allotted, inStock(item)) : inStock(item));

/**
 * Lists the units that are on the shelf but not in stock, such as "1 damaged".
 * @param {Stock} item
 * @returns {string[]}
 */
const withheld = (item) => Object.entries({ tillUnitsDamaged: item.unavailable, tillUnitsReserved: item.reserved })
  .filter(([, count]) => count > 0).map(([key, count]) => quantified(key, { count }, item));

/**
 * Returns a text such as "26 in stock (27 on the shelf − 1 damaged)".
 * @param {Stock} item
 * @returns {string}
 */
export function stockText(item) {
  const text = quantified("tillLeft", { count: inStock(item) }, item);
  const parts = withheld(item);
  return parts.length ? `${text} (${[quantified("tillOnShelf", { count: item.onHand }, item), ...parts].join(" − ")})` : text;
}

/**
 * Returns the stock text for a seller, with the reason why less than the stock can be sold.
 * @param {Stock} item
 * @returns {string}
 */
export function saleText(item) {
  if (item.state === "ARCHIVED") return `${stockText(item)}: ${t("tillNoLongerSold")}`;
  const rest = inStock(item) - sellable(item);
  return rest > 0 ? `${stockText(item)}: ${quantified("tillOfflineSplit", { count: sellable(item), rest }, item)}` : stockText(item);
}

/**
 * Explains the difference between the stock and the `available` of an INSUFFICIENT_STOCK refusal.
 * @param {{sku: string, available: number}} line
 * @param {boolean} wasOffline
 * @returns {string} Empty if there is nothing to explain.
 */
export function shortageText(line, wasOffline) {
  const item = known.get(line.sku);
  if (!item) return "";
  const count = inStock(item) - line.available;
  if (count > 0) return quantified(wasOffline ? "tillRestOffline" : "tillRestUnconfirmed", { count, stock: inStock(item) }, item);
  return count === 0 && withheld(item).length ? `${stockText(item)}.` : "";
}

/**
 * Makes a placeholder that splits a result's "on the shelf now" into its parts. A reply carries only `onHand`,
 * so `drawShelfNotes` fills the placeholder once the item has been looked up again.
 * @param {{sku: string, onHand: number}} line
 * @returns {HTMLElement}
 */
export const shelfNote = (line) => h("span", { class: "shelf-note", "data-sku": line.sku, "data-on-hand": line.onHand });

/** Each note costs a lookup after every change at the store, so a long result explains only its first lines. */
const NOTES_MAX = 20;

/** @returns {HTMLElement[]} */
export const shelfNotes = () => [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".shelf-note"))].slice(0, NOTES_MAX);

/** @returns {void} */
export function drawShelfNotes() {
  for (const note of shelfNotes()) {
    const item = known.get(note.dataset.sku);
    // After a later movement, the item's parts no longer add up to the number in the result.
    const parts = item?.onHand === Number(note.dataset.onHand) ? withheld(item) : [];
    say(note, parts.length ? ` (${[quantified("tillLeft", { count: inStock(item) }, item), ...parts].join(" + ")})` : "");
  }
}

"""##
        ),
        EmbeddedFile(
name: "tilltransfer.js",
text: ##"""
// The transfer that staff are packing or unpacking. It is stored beside the slip's lines, so a sale can be made in between.
import { announce } from "./dom.js";
import { isMeasured, measureOf } from "./measure.js";
import { t } from "./text.js";
import { refuse } from "./tillanswer.js";
import { quantityMax } from "./tillask.js";
import { quantified } from "./tillmeasure.js";
import { inStock, known, lookAll, titleOf } from "./tillshelf.js";
import { change, slip } from "./tillstate.js";
import { stockText } from "./tillstock.js";
import { splitArrival } from "./tilltransferplan.js";

/** @typedef {import("./tilltransferplan.js").TransferLine} TransferLine */
/** @typedef {{sku: string, expected: number, limit: number, unit?: string, decimals?: number}} OpenLine */

/**
 * @typedef {object} Draft The value of `slip.transfer`.
 * @property {"ship" | "arrive"} act
 * @property {string} id
 * @property {string} title The other location.
 * @property {TransferLine[]} lines
 * @property {string} last The SKU that was scanned last.
 * @property {boolean} isWhole Whether an "All of it" button filled in the numbers.
 * @property {import("./tilltransferplan.js").Step[]} steps The confirmed requests that have not been answered yet.
 * @property {{sku: string, onHand: number}[]} booked The lines of the replies so far.
 */

/** @returns {Draft} */
export const currentDraft = () => slip.transfer;

/** @returns {boolean} */
export const isTransferOpen = () => slip.mode === "deliveries" && slip.transfer !== null;

/** @returns {boolean} */
const isShipment = () => currentDraft().act === "ship";

/**
 * @param {OpenLine} open
 * @returns {TransferLine}
 */
const newLine = (open) => ({ ...open, title: titleOf(open.sku), quantity: 0, damaged: 0 });

/**
 * Opens a card of the deliveries list, with all numbers at zero unless `isWhole` is set.
 * @param {{act: "ship" | "arrive", id: string, title: string, open: OpenLine[]}} card
 * @param {boolean} isWhole
 * @returns {Promise<void>}
 */
export async function openTransfer({ act, id, title, open }, isWhole) {
  await lookAll(open.map((line) => line.sku).filter((sku) => act === "ship" || !known.has(sku)));
  const lines = open.map((line) => ({ ...newLine(line), quantity: isWhole ? line.expected : 0 }));
  change(() => {
    slip.transfer = { act, id, title, lines, last: lines[0].sku, isWhole, steps: [], booked: [] };
    slip.condition = "good";
  });
}

/** @returns {void} */
export const closeTransfer = () => change(() => { slip.transfer = null; });

/**
 * Replaces the draft's expected numbers with the current ones, and keeps what staff entered.
 * @param {OpenLine[]} open
 * @returns {boolean} Whether any number changed.
 */
export function updateExpected(open) {
  const { lines } = currentDraft();
  const before = JSON.stringify(lines);
  const current = new Map(open.map((line) => [line.sku, line]));
  for (const line of lines) Object.assign(line, current.get(line.sku) ?? { expected: 0, limit: 0 });
  return JSON.stringify(lines) !== before;
}

/**
 * @param {TransferLine} line
 * @returns {number}
 */
const most = (line) => (isShipment() ? line.limit : Math.max(line.limit, quantityMax(line)));

/**
 * Sets the good or the damaged units of a line, or shows why that number is not possible.
 * @param {TransferLine} line
 * @param {number} units
 * @param {"quantity" | "damaged"} field
 * @returns {boolean} Whether the line has that number now.
 */
function set(line, units, field) {
  if (units === line[field]) return true;
  if (!Number.isInteger(units) || units > most(line)) {
    const invalid = isMeasured(line) ? "tillNoWeight" : "tillNoQuantity";
    const key = !isShipment() || !Number.isInteger(units) ? invalid : line.limit ? "tillShipLimit" : "tillNotToShip";
    refuse(key, { title: line.title, least: 0, count: most(line), measure: line });
    return false;
  }
  change(() => {
    line[field] = units;
    if (!currentDraft().lines.includes(line)) currentDraft().lines.push(line);
    currentDraft().last = line.sku;
  });
  return true;
}

/**
 * Adds scanned units. An item that is not on the transfer can arrive as surplus, but can't be shipped.
 * @param {{sku: string}} item
 * @param {number} units
 * @returns {void}
 */
export function addToTransfer({ sku }, units) {
  const line = currentDraft().lines.find((one) => one.sku === sku) ?? newLine({ sku, expected: 0, limit: 0, ...measureOf(known.get(sku)) });
  const field = !isShipment() && slip.condition === "damaged" ? "damaged" : "quantity";
  if (set(line, line[field] + units, field)) announce(t("tillAdded", line));
}

/**
 * @param {TransferLine} line
 * @returns {[string, boolean]} The text under the line's title, and whether it is a warning.
 */
function note(line) {
  if (isShipment()) {
    const item = known.get(line.sku);
    const texts = [quantified("tillToShip", { count: line.expected }, line), item && stockText(item)];
    return [texts.filter(Boolean).join(" · "), Boolean(item) && line.quantity > Math.max(0, inStock(item))];
  }
  const { missing, early: { total: early }, surplus: { total: surplus } } = splitArrival(line);
  const texts = [
    line.limit ? quantified("tillExpected", { count: line.expected }, line) : t("tillNotOnTransfer"),
    missing > 0 && quantified("tillMissing", { count: missing }, line),
    early > 0 && quantified("tillEarly", { count: early }, line),
    surplus > 0 && quantified("tillSurplus", { count: surplus }, line),
  ];
  return [texts.filter(Boolean).join(" · "), surplus > 0 || early > 0];
}

/** How `drawLines` shows and edits the lines of a transfer. */
export const transferEditor = {
  note, set, most,
  least: () => 0,
  sum: () => "",
  last: () => currentDraft().last,
  hasDamaged: () => !isShipment(),
  /** @param {TransferLine} line */
  remove: (line) => change(() => {
    // A line of the transfer stays visible, because its units are missing now.
    if (line.limit > 0) Object.assign(line, { quantity: 0, damaged: 0 });
    else currentDraft().lines = currentDraft().lines.filter((one) => one !== line);
  }),
};

"""##
        ),
        EmbeddedFile(
name: "tilltransferask.js",
text: ##"""
// The questions that staff answer before a shipment or an arrival is booked.
import { h } from "./dom.js";
import { isMeasured, measureOf } from "./measure.js";
import { number, t } from "./text.js";
import { areMeant, question } from "./tillask.js";
import { lineText, quantified } from "./tillmeasure.js";
import { boundedQuantityInput, readQuantity } from "./tillquantity.js";
import { inStock, known } from "./tillshelf.js";
import { shortageText, stockText } from "./tillstock.js";
import { planArrival, planShipment, splitArrival } from "./tilltransferplan.js";

/** @typedef {import("./tilltransfer.js").Draft} Draft */
/** @typedef {import("./tilltransferplan.js").Step} Step */
/** @typedef {{lines?: {sku: string, available: number}[], cutOffSince?: string}} Shortage An INSUFFICIENT_STOCK problem. */

/**
 * Lists the lines, with the warnings first so that a long list doesn't hide them.
 * @param {{isWarning: boolean, content: unknown[]}[]} rows
 * @returns {HTMLElement}
 */
const summary = (rows) => h("ul", { class: "summary" }, [true, false].map((isWarning) => (
  rows.filter((row) => row.isWarning === isWarning).map((row) => h("li", { "data-over": isWarning }, row.content)))));

/**
 * Asks whether to ship. If the stock doesn't cover a line, the question shows the stock and asks if the units are in hand.
 * @param {Draft} draft
 * @param {Shortage} refusal The agent's last refusal, if any.
 * @returns {Promise<Step[] | null>} Null if the answer is no.
 */
export async function askShipment({ id, title, lines }, refusal) {
  const short = new Set();
  const rows = lines.filter((line) => line.quantity > 0).map((line) => {
    const item = known.get(line.sku);
    const refused = refusal.lines?.find((one) => one.sku === line.sku);
    const free = Math.max(0, refused?.available ?? (item ? inStock(item) : 0));
    if (line.quantity > free) short.add(line.sku);
    return {
      isWarning: short.has(line.sku),
      content: [h("b", {}, lineText(line, line.title)),
        item && h("p", {}, stockText(item)),
        short.has(line.sku) && h("p", {}, quantified("tillShipBeyond", { count: line.quantity - free }, line)),
        refused && item && inStock(item) > free && h("p", {}, shortageText(refused, Boolean(refusal.cutOffSince)))],
    };
  });
  const left = lines.map((line) => ({ ...line, quantity: line.expected - line.quantity })).filter((line) => line.quantity > 0);
  // Pieces add up, but kilograms and metres are listed by item.
  const pieces = left.reduce((sum, line) => sum + (isMeasured(line) ? 0 : line.quantity), 0);
  const rest = [...pieces ? [number(pieces)] : [], ...left.filter(isMeasured).map((line) => lineText(line, line.title))].join(" + ");
  const answer = await question(t(short.size ? "tillAskShipShort" : "tillAskShip", { title }), short.size ? "tillShipInHand" : "tillShip",
    summary(rows), rest !== "" && h("p", { class: "summary-end" }, t("tillShipLater", { count: rest })));
  return answer && planShipment(id, lines, short);
}

/**
 * Asks whether to book an arrival, and how many of the missing units are lost.
 * @param {Draft} draft
 * @returns {Promise<Step[] | null>} Null if the answer is no.
 */
export async function askArrival({ id, title, lines }) {
  const shown = lines.filter((line) => line.expected + line.quantity + line.damaged > 0);
  const rows = shown.map((line, index) => {
    const { missing, early: { total: early }, surplus: { total: surplus } } = splitArrival(line);
    return {
      isWarning: missing + early + surplus > 0,
      content: [h("b", {}, line.title), h("p", {}, quantified("tillArrivalLine", line, line)),
        early > 0 && h("p", {}, quantified("tillEarly", { count: early }, line)),
        surplus > 0 && h("p", {}, quantified("tillSurplusBooked", { count: surplus }, line)),
        missing > 0 && h("label", { class: "field lost" }, quantified("tillHowManyLost", { count: missing }, line),
          boundedQuantityInput(`lost${index}`, 0, missing, line))],
    };
  });
  const isShort = shown.some((line) => splitArrival(line).missing > 0);
  const answer = await question(t("tillAskArrive", { title }), "tillBookArrival",
    summary(rows), isShort && h("p", { class: "summary-end" }, t("tillStillToCome")));
  if (!answer || !await areMeant(shown.map((line) => ({ ...measureOf(line), title: line.title, quantity: splitArrival(line).surplus.total })))) return null;
  return planArrival(id, lines, new Map(shown.map((line, index) => [line.sku, readQuantity(answer[`lost${index}`] ?? "0", line)])));
}

"""##
        ),
        EmbeddedFile(
name: "tilltransferplan.js",
text: ##"""
// Turns the numbers that staff entered for a transfer into requests to the agent.
import { segment, uuid } from "./api.js";
import { LINES_MAX } from "./tillcount.js";

/**
 * @typedef {object} TransferLine
 * @property {string} sku
 * @property {string} title
 * @property {number} expected The units that are still to be shipped, or that are in transit.
 * @property {number} limit The most units that the transfer accepts. For an arrival this exceeds `expected`
 *   if the sender has not booked the whole shipment yet, or if an offline store has not learned of it.
 * @property {number} quantity The good units that staff entered.
 * @property {number} damaged The damaged units that staff entered.
 * @property {string} [unit]
 * @property {number} [decimals]
 */

/**
 * @typedef {object} Step One request, which is repeated unchanged until its outcome is known.
 * @property {string} path
 * @property {object} body
 * @property {string} key The idempotency key.
 * @property {{sku: string, quantity: number, damaged: number}[]} covers The entered units that the request books.
 */

/** @typedef {{quantity: number, damaged: number, total: number}} Units Good units, damaged units, and their sum. */
/** @typedef {Units & {sku: string, lost: number}} Part */

/**
 * Splits an arrival into the units that were in transit, those that the transfer has but not as shipped yet,
 * the surplus, and the missing units. Damaged units are assigned first, so that the transfer's record shows the damage.
 * @param {TransferLine} line
 * @returns {{inTransit: Units, early: Units, surplus: Units, missing: number}}
 */
export function splitArrival({ expected, limit, quantity, damaged }) {
  const left = { quantity, damaged };
  /** @type {(capacity: number) => Units} */
  const take = (capacity) => {
    const taken = { quantity: 0, damaged: Math.min(left.damaged, capacity) };
    taken.quantity = Math.min(left.quantity, capacity - taken.damaged);
    left.damaged -= taken.damaged;
    left.quantity -= taken.quantity;
    return { ...taken, total: taken.quantity + taken.damaged };
  };
  const inTransit = take(expected);
  return { inTransit, early: take(limit - expected), surplus: take(Infinity), missing: expected - inTransit.total };
}

/**
 * Makes one step for each batch of lines that fits into a request.
 * @template {{sku: string}} Line
 * @param {string} path
 * @param {Line[]} lines
 * @param {(batch: Line[]) => object} body
 * @param {(line: Line) => {quantity: number, damaged: number}} covered
 * @returns {Step[]}
 */
function batched(path, lines, body, covered) {
  const steps = [];
  for (let first = 0; first < lines.length; first += LINES_MAX) {
    const batch = lines.slice(first, first + LINES_MAX);
    steps.push({ path, key: uuid(), body: body(batch), covers: batch.map((line) => ({ sku: line.sku, ...covered(line) })) });
  }
  return steps;
}

/**
 * @param {string} id
 * @param {TransferLine[]} lines
 * @param {Set<string>} inHand The SKUs that staff confirmed to have, although the stock doesn't cover them.
 * @returns {Step[]}
 */
export function planShipment(id, lines, inHand) {
  // `inHand` applies to a whole request. The other lines go first and without it, so the agent still checks them.
  return [false, true].flatMap((isInHand) => batched(`/v1/transfers/${segment(id)}/ship`,
    lines.filter((line) => line.quantity > 0 && inHand.has(line.sku) === isInHand),
    (batch) => ({ lines: batch.map(({ sku, quantity }) => ({ sku, quantity })), ...(isInHand && { inHand: true }) }),
    ({ quantity }) => ({ quantity, damaged: 0 })));
}

/**
 * @param {string} id
 * @param {TransferLine[]} lines
 * @param {Map<string, number>} lostUnits The missing units that will never arrive, by SKU.
 * @returns {Step[]}
 */
export function planArrival(id, lines, lostUnits) {
  /** @type {(kind: "inTransit" | "early" | "surplus") => Part[]} */
  const partsOf = (kind) => lines.map((line) => ({ sku: line.sku, lost: 0, ...splitArrival(line)[kind] }));
  /** @type {(part: Part) => {quantity: number, damaged: number}} */
  const covered = ({ quantity, damaged }) => ({ quantity, damaged });
  /** @type {(parts: Part[]) => Step[]} */
  const arrive = (parts) => batched(`/v1/transfers/${segment(id)}/arrive`, parts.filter((part) => part.total + part.lost > 0),
    (batch) => ({ lines: batch.map(({ sku, quantity, damaged, lost }) => ({ sku, ok: quantity, rejected: damaged, lost })) }), covered);
  const surplus = partsOf("surplus").filter((part) => part.total > 0);
  return [
    ...arrive(partsOf("inTransit").map((part) => ({ ...part, lost: lostUnits.get(part.sku) ?? 0 }))),
    // The ledger turns a whole request into a conflict if it exceeds what was shipped, so these units go separately.
    ...arrive(partsOf("early")),
    ...batched("/v1/receipts", surplus,
      (batch) => ({ lines: batch.map((part) => ({ sku: part.sku, quantity: part.total })), document: id, really: true }), covered),
    // A receipt has no damaged units, so they are marked after it.
    ...batched("/v1/damage", surplus.filter((part) => part.damaged > 0),
      (batch) => ({ lines: batch.map((part) => ({ sku: part.sku, quantity: part.damaged })), document: id, reason: "broken" }),
      () => ({ quantity: 0, damaged: 0 })),
  ];
}

"""##
        ),
        EmbeddedFile(
name: "tilltransfersend.js",
text: ##"""
// Books the open transfer. The confirmed requests are stored with their idempotency keys before the first one is sent,
// and the till stays locked until each has a known outcome, also after a reload.
import { post } from "./api.js";
import { announce, h } from "./dom.js";
import { t } from "./text.js";
import { complain, done, failed, offer, refuse, staysUnknown } from "./tillanswer.js";
import { beep } from "./tillscanner.js";
import { send, unknownView } from "./tillsend.js";
import { lookAll } from "./tillshelf.js";
import { now, slip, tell } from "./tillstate.js";
import { closeTransfer, currentDraft, updateExpected } from "./tilltransfer.js";
import { askArrival, askShipment } from "./tilltransferask.js";
import { askWaiting, fetchOpenLines } from "./tillwaiting.js";

/** @typedef {import("./tilltransferask.js").Shortage} Shortage */

/**
 * Returns whether the large button is enabled. An arrival can be booked without units, because all of them may be lost.
 * @returns {boolean}
 */
export const canBookTransfer = () => currentDraft().act === "arrive" || currentDraft().lines.some((line) => line.quantity > 0);

/**
 * Reads the transfer and the stock again. If another till has booked the same units meanwhile,
 * they would otherwise be received a second time as surplus.
 * @returns {Promise<boolean>} Whether the transfer is still as staff saw it.
 */
async function isCurrent() {
  const { act, id, lines } = currentDraft();
  now.isSending = true;
  tell(null);
  try {
    if (act === "ship") await lookAll(lines.filter((line) => line.quantity > 0).map((line) => line.sku));
    return !updateExpected(await fetchOpenLines(id, act));
  } finally {
    now.isSending = false;
    tell(null);
  }
}

/**
 * Asks for confirmation, then books what staff entered.
 * @param {Shortage} [refusal] The INSUFFICIENT_STOCK problem that staff want to override.
 * @returns {Promise<void>}
 */
export async function bookTransfer(refusal = {}) {
  const draft = currentDraft();
  const { isWhole } = draft;
  draft.isWhole = false;
  try {
    if (!await isCurrent()) return refuse("tillTransferChanged");
  } catch (failure) {
    return complain(failure);
  }
  const steps = await (draft.act === "ship" ? askShipment(draft, refusal) : askArrival(draft));
  if (steps?.length) {
    Object.assign(draft, { steps, booked: [] });
    await sendSteps(false);
  } else if (steps) refuse("tillNothingEntered");
  // Later scans must not be added to numbers that nobody counted.
  else if (isWhole) closeTransfer();
}

/**
 * Removes the first step, and its units from the draft, so that they aren't booked again if a later step is refused.
 * @param {{sku: string, onHand: number}[]} replyLines
 * @returns {void}
 */
function completeStep(replyLines) {
  const draft = currentDraft();
  for (const { sku, quantity, damaged } of draft.steps.shift().covers) {
    const line = draft.lines.find((one) => one.sku === sku);
    line.quantity -= quantity;
    line.damaged -= damaged;
  }
  draft.booked = [...new Map([...draft.booked, ...replyLines].map((line) => [line.sku, line])).values()];
}

/**
 * Drops the remaining steps after a refusal, and leaves their units in the draft for staff to correct.
 * @param {import("./api.js").Failure} failure
 * @returns {Promise<() => HTMLElement>} The view of the refusal.
 */
async function abandonSteps(failure) {
  const draft = currentDraft();
  const isPartlyBooked = draft.booked.length > 0;
  draft.steps = [];
  // If this read fails, the next attempt to book repeats it.
  if (isPartlyBooked) await fetchOpenLines(draft.id, draft.act).then(updateExpected, () => {});
  const isShort = draft.act === "ship" && failure.reason === "INSUFFICIENT_STOCK";
  const shortage = /** @type {Shortage} */ (failure.problem);
  if (isShort) await lookAll(shortage.lines.map((line) => line.sku)).catch(() => {});
  return () => failed(failure, null, [
    isPartlyBooked && h("p", {}, t("tillPartlyBooked")),
    isShort && offer("tillShipInHand", () => send(shortage)),
  ]);
}

/**
 * Sends the stored steps in order.
 * @param {boolean} isRetry Whether the first step may have reached the agent before.
 * @returns {Promise<void>}
 */
export async function sendSteps(isRetry) {
  const draft = currentDraft();
  const retried = isRetry ? draft.steps[0] : null;
  const heading = draft.act === "ship" ? "tillShipped" : "tillArrived";
  let view;
  now.isSending = true;
  try {
    while (draft.steps.length > 0) {
      // This stores the progress, so a reload continues at the request that is in flight.
      tell(null);
      const { path, body, key } = draft.steps[0];
      completeStep((await post(path, body, 10000, { "idempotency-key": key })).data.lines);
    }
    // The stored draft still has its last step until the list is current, and repeating that step is harmless.
    await askWaiting();
    slip.transfer = null;
    view = () => done(heading, { lines: draft.booked });
    announce(t(heading));
  } catch (failure) {
    beep();
    // A temporary refusal in the middle keeps the remaining steps too, so that the booking can be completed.
    const isStarted = draft.steps[0] === retried || draft.booked.length > 0;
    view = staysUnknown(failure, isStarted) ? unknownView : await abandonSteps(failure);
  }
  now.isSending = false;
  tell(view);
}

"""##
        ),
        EmbeddedFile(
name: "tillview.js",
text: ##"""
// Shows the slip. Its fields and buttons stand in the page for good, so that the keyboard stays where it is.
import { h, say } from "./dom.js";
import { currentLanguage, money, number, t } from "./text.js";
import { home } from "./tillask.js";
import { counted, countView } from "./tillcount.js";
import { dayView } from "./tillday.js";
import { drawLines } from "./tilllines.js";
import { totalText } from "./tillmeasure.js";
import { bill } from "./tillmoney.js";
import { orderGuide, paymentText } from "./tillorder.js";
import { exchanged } from "./tillreturn.js";
import { caution, cautionFor, exchangeView, purchaseView } from "./tillreturnview.js";
import { canSend, isReviewing } from "./tillsend.js";
import { basketOf, hasBasket, isLocked, isPaying, MODES, now, slip } from "./tillstate.js";
import { drawShelfNotes } from "./tillstock.js";
import { isTransferOpen, transferEditor } from "./tilltransfer.js";
import { drawWaiting, waitingCount } from "./tillwaiting.js";

export const part = (id) => document.getElementById(id);

const shown = new Map();
/** Makes a part anew when it is of something else than before. */
function fill(id, subject, make) {
  const before = shown.get(id);
  if (before && before.subject === subject && before.language === currentLanguage()) return;
  shown.set(id, { subject, language: currentLanguage() });
  const focused = part(id).contains(document.activeElement) ? document.activeElement.dataset.key ?? "" : null;
  part(id).replaceChildren(...[make?.()].filter(Boolean));
  if (subject === now.told || subject === counted) part(id).firstChild?.scrollIntoView({ block: "nearest" });
  if (focused === null) return;
  const again = part(id).querySelector(`[data-key="${CSS.escape(focused)}"]:enabled`);
  if (again) again.focus(); else home();
}

function drawModes() {
  for (const button of part("modes").children) {
    const { mode } = button.dataset;
    // A badge on another tab is a reminder of the products that were left there.
    const left = mode === slip.mode ? [] : basketOf(mode).lines.filter((line) => line.quantity + line.damaged > 0);
    const count = MODES[mode].waiting ? waitingCount(mode) : left.length;
    button.setAttribute("aria-checked", String(mode === slip.mode));
    button.tabIndex = mode === slip.mode ? 0 : -1;
    if (mode !== "day") say(button.lastChild, count ? number(count) : "");
  }
}

function drawBody() {
  const { mode, lines, sale } = slip;
  const { waiting, hint } = MODES[mode];
  const warning = cautionFor(slip);
  fill("caution", warning, warning && (() => caution(warning)));
  if (isTransferOpen() || slip.order) fill("view", null);
  else if (waiting) fill("view", {}, () => drawWaiting(mode));
  else if (mode === "day") fill("view", mode, dayView);
  else if (isReviewing()) fill("view", counted, countView);
  else if (sale) fill("view", sale, () => purchaseView(sale));
  else if (exchanged()) fill("view", exchanged(), () => exchangeView(exchanged()));
  else if (lines.length === 0 && !now.told) fill("view", hint, () => h("p", { class: "slip-hint" }, t(hint)));
  else fill("view", null);
  fill("answer", now.told, now.told);
}

/** Says what to scan. It stays above the lines, because a count is wrong if people count different things. */
function drawGuide() {
  const { order } = slip;
  if (order) {
    part("guide").hidden = false;
    say(part("guide-title"), `${t("tillOrder")} ${order.title} · ${paymentText(order)}`);
    say(part("guide-text"), orderGuide());
    return;
  }
  const transfer = isTransferOpen() ? slip.transfer : null;
  const [title, text] = !transfer ? ["tillWhatToCount", "tillCountGuide"]
    : transfer.act === "ship" ? ["tillShipTitle", "tillShipGuide"] : ["tillArriveTitle", "tillArriveGuide"];
  part("guide").hidden = !transfer && (slip.mode !== "count" || isReviewing());
  say(part("guide-title"), t(title, transfer ?? {}));
  say(part("guide-text"), t(text));
}

/** Returns the key of the large button's text. */
function action() {
  if (now.isSending) return "tillDoing";
  if (isTransferOpen()) return slip.transfer.act === "ship" ? "tillShip" : "tillBookArrival";
  if (isReviewing()) return "tillDoCount";
  if (exchanged()) return "tillDoExchange";
  return slip.order?.takesPayment ? "tillDoPayAndHandOver" : MODES[slip.mode].go;
}

function drawEnd() {
  const { currency, due, off, credit, back, isMixed } = bill() ?? {};
  const amount = (minor) => money({ amount: minor, currency });
  const isSale = slip.mode === "sell";
  const act = isTransferOpen() ? slip.transfer.act : null;
  const isReturn = slip.mode === "return";
  part("pay").hidden = part("total").hidden = !isPaying() && !isReturn;
  part("condition").parentNode.dataset.condition = slip.condition;
  part("cash").parentNode.hidden = !isPaying();
  part("discount").hidden = !isSale;
  part("disposition").parentNode.hidden = part("exchange").hidden = !isReturn;
  part("exchange").disabled = !canSend();
  part("cash").disabled = slip.method !== "CASH" || due < 0;
  part("discount").disabled = !currency;
  say(part("total-name"), t(isReturn || due < 0 ? "tillRefund" : "tillTotal"));
  const notes = [["tillDiscount", off], ["tillLessReturned", credit], ["tillChange", back]].filter(([, minor]) => minor > 0);
  say(part("total-note"), notes.map(([key, minor]) => `${t(key)} ${amount(minor)}`).join("\n"));
  say(part("due"), isMixed ? totalText(slip.lines) : currency ? amount(Math.abs(due)) : "–");
  say(part("do"), t(action()));
  say(part("undo"), t(act ? "tillCancel" : slip.order ? "tillBack" : "tillClear"));
  part("do").disabled = !canSend();
}

export function draw() {
  const hasLines = hasBasket();
  part("fields").disabled = part("end").disabled = isLocked();
  part("receipt").parentNode.hidden = slip.mode !== "return";
  part("document").parentNode.hidden = slip.mode !== "receive";
  part("reason").parentNode.hidden = slip.mode !== "damage";
  part("condition").parentNode.hidden = slip.mode !== "count" && !(isTransferOpen() && slip.transfer.act === "arrive");
  part("end").hidden = !hasLines && !isTransferOpen();
  for (const id of ["receipt", "document", "disposition", "reason", "method", "cash", "condition"]) if (part(id).value !== slip[id]) part(id).value = slip[id];
  drawModes();
  drawGuide();
  if (!part("end").hidden) drawEnd();
  if (isTransferOpen()) drawLines(slip.transfer.lines, transferEditor);
  else drawLines(hasLines ? slip.lines : []);
  drawBody();
  drawShelfNotes();
}

"""##
        ),
        EmbeddedFile(
name: "tillwaiting.js",
text: ##"""
// What waits at the store: orders to hand over, and goods that come from or go to other stores.
import { get, segment } from "./api.js";
import { h } from "./dom.js";
import { formatQuantity, isMeasured, measureOf } from "./measure.js";
import { t } from "./text.js";
import { home } from "./tillask.js";
import { inTurn } from "./tillkeys.js";
import { seeOrders, tellOrders } from "./tillnews.js";
import { openOrder, paymentText } from "./tillorder.js";
import { send } from "./tillsend.js";
import { known, look, titleOf } from "./tillshelf.js";
import { slip } from "./tillstate.js";
import { agent } from "./tillstatus.js";
import { isTransferOpen, openTransfer } from "./tilltransfer.js";

const PAGE = 100;

/** The texts of a transfer's buttons. */
const ACTS = {
  ship: { go: "tillDoShip", scan: "tillScanShipment" },
  arrive: { go: "tillDoArrive", scan: "tillScanArrival" },
};

let cards = { pickups: [], deliveries: [] };
let redraw = () => {};

async function all(path, member) {
  const found = [];
  for (let after = ""; after !== null;) {
    const { data } = await get(`${path}?limit=${PAGE}${after ? `&after=${segment(after)}` : ""}`);
    found.push(...data[member]);
    after = data.nextAfter;
  }
  return found;
}

const filled = (lines) => lines.filter((line) => line.quantity > 0);

function pickUp(found, place) {
  const lines = filled(found.lines.filter((line) => line.location === place).map((line) => (
    { sku: line.sku, quantity: line.requested - line.fulfilled - line.released, requested: line.requested - line.released, price: line.price ?? null, ...measureOf(line) })));
  return {
    act: "handOver", id: found.reservation, title: found.order ?? found.owner.reference, about: "tillOrder", lines,
    recipient: found.recipient, isPaid: found.paid, isDelivery: found.handover === "DELIVERY",
  };
}

/** Returns the lines of a transfer that can still be shipped or received. */
const openLines = (found, act) => found.lines.map((line) => {
  const unshipped = line.requested - line.shipped;
  const expected = act === "ship" ? unshipped : line.inTransit;
  return { sku: line.sku, expected: Math.max(0, expected), limit: act === "ship" ? unshipped : line.inTransit + unshipped, ...measureOf(line) };
}).filter((line) => line.limit > 0);

function delivery(found, place) {
  const [act, title, about] = found.to === place ? ["arrive", found.from, "tillFrom"] : ["ship", found.to, "tillTo"];
  const open = openLines(found, act);
  return { act, id: found.transfer, title, about, open, lines: filled(open.map((line) => ({ ...line, quantity: line.expected }))) };
}

/** Reads a transfer's open lines from the agent. A closed or cancelled transfer has none. */
export async function fetchOpenLines(id, act) {
  const found = (await all("/v1/transfers", "transfers")).find((one) => one.transfer === id);
  return found ? openLines(found, act) : [];
}

/** Asks for both lists. */
export async function askWaiting() {
  const place = agent.status?.location;
  if (!place) return;
  try {
    const [orders, transfers] = await Promise.all([all("/v1/pickups", "pickups"), all("/v1/transfers", "transfers")]);
    const hasLines = (card) => card.lines.length > 0;
    cards = {
      // What nobody has confirmed is no order yet.
      pickups: orders.filter((found) => found.state === "CONFIRMED").map((found) => pickUp(found, place)).filter(hasLines),
      deliveries: transfers.map((found) => delivery(found, place)).filter(hasLines),
    };
    tellOrders(cards.pickups);
    const unseen = Object.values(cards).flat().flatMap((card) => card.lines).map((line) => line.sku).filter((sku) => !known.has(sku));
    await Promise.all([...new Set(unseen)].slice(0, 100).map((sku) => look(sku).catch(() => null)));
    redraw();
  } catch { /* the strip above says that the agent doesn't answer */ }
}

/** How many wait in a list. */
export const waitingCount = (list) => cards[list].length;

/** Makes a card's button, which opens the card and sends it at once if `open` returns true. */
const cardButton = (card, label, kind, open) => h("button", {
  type: "button", class: kind, "data-key": `${label} ${card.id}`, "aria-label": `${t(label)}: ${t(card.about)} ${card.title}`,
  onclick: () => { home(); inTurn(async () => { if (await open()) send(); }); },
}, t(label));

/** A transfer is booked only after a question, whether staff scan its units or accept all of them. */
function transferButtons(card) {
  const open = (isWhole) => async () => { await openTransfer(card, isWhole); return isWhole && isTransferOpen(); };
  return [cardButton(card, ACTS[card.act].scan, "button primary", open(false)), cardButton(card, ACTS[card.act].go, "button", open(true))];
}

/** Only a paid order with nothing to weigh leaves with one click. */
function orderButtons(card) {
  const open = (takesPayment, isWhole) => async () => { await openOrder(card, takesPayment); return isWhole && slip.order?.id === card.id; };
  if (card.isPaid && card.lines.some(isMeasured)) return cardButton(card, "tillWeigh", "button primary", open(false, false));
  return card.isPaid
    ? [cardButton(card, card.isDelivery ? "tillDoShip" : "tillDoHandOver", "button primary", open(false, true)),
      cardButton(card, "tillChooseUnits", "button", open(false, false))]
    : [cardButton(card, "tillTakePayment", "button primary", open(true, false)), cardButton(card, "tillSkipPayment", "button", open(false, false))];
}

function cardView(card) {
  const { recipient } = card;
  const isOrder = card.act === "handOver";
  return h("li", { class: "waiting", "data-id": card.id, "data-act": card.act },
    h("div", { class: "waiting-head" }, h("h3", {}, t(card.about), " ", h("span", { class: "receipt" }, card.title)), " ",
      isOrder && h("p", { class: "payment", "data-paid": card.isPaid }, paymentText(card))),
    recipient && [
      h("p", {}, h("strong", {}, recipient.name), ` · ${recipient.contact}`),
      h("p", {}, t(recipient.address ? "sendTo" : "comesBy", recipient)),
    ],
    h("ul", {}, card.lines.map((line) => h("li", {}, h("b", {}, formatQuantity(line.quantity, line)), `${isMeasured(line) ? "" : " ×"} ${titleOf(line.sku)}`))),
    h("div", { class: "buttons" }, isOrder ? orderButtons(card) : transferButtons(card)));
}

/** A list as it is now, for the place where a slip is else. */
export function drawWaiting(list) {
  if (list === "pickups") seeOrders(cards.pickups);
  return cards[list].length === 0
    ? h("p", { class: "slip-hint" }, t(list === "pickups" ? "tillNoPickups" : "tillNoDeliveries"))
    : h("ul", { class: "waitings" }, cards[list].map(cardView));
}

/** Begins; `draw` is called when there is something new. */
export function startWaiting(draw) { redraw = draw; }

"""##
        ),
        EmbeddedFile(
name: "tillwords.js",
text: ##"""
// The till's words, beside those of the other pages.
import { words } from "./words.js";

export const tillWords = {
  en: {
    tillTitle: "Till",
    tillStanding: "Connection",
    tillShelf: "Products",
    tillFind: "Scan or search for a product",
    tillSlip: "Sales and stock",
    tillAsking: "Connecting …",
    signInHint: "Enter your access token to use this till. If you don’t have one, ask your administrator.",
    tillUnknownPerson: "Sign in to use this till.",
    tillWrongPerson: "Your token doesn’t work at this till. Sign out and use another, or ask your administrator.",
    tillGone: "The till can’t reach the store’s computer, so it can’t sell. Check that the computer is on and connected.",
    tillConnected: "Online",
    tillCutOffBlock: "Offline since {since} ({age}). You can keep selling the stock set aside for this store.",
    tillCutOffOverdraw: "Offline since {since} ({age}). You can keep selling. Sales beyond the stock set aside for this store are flagged.",
    tillNotReady: "The till isn’t ready yet. It must connect to head office to load the products. Check the connection.",
    tillFull: "Too many transactions are waiting to sync, so the till has stopped. Check the connection to head office.",
    tillDiskFull: "The disk of the store’s computer is full, so nothing can be recorded. Call your administrator.",
    tillFrozen: "This till is blocked: {reason}. Call your administrator.",
    OLD_COPY: "the store’s data is an outdated copy",
    FORKED: "two copies of the store’s data are in use",
    STORE_TAKEN: "another computer has taken over this store",
    STORE_FROZEN: "head office has suspended this store",
    LEDGER_LOST: "head office has lost records that this store can’t send again",
    tillOutboxEmpty: "All synced",
    tillOutbox: { one: "{count} waiting to sync", other: "{count} waiting to sync" },
    tillOutboxAge: "the oldest from {age} ago",

    tillNoItems: "No products found. Try another name or code.",
    tillNoCode: "No product has the code {code}.",
    tillEmptyShelf: "This store has no products yet.",
    tillMore: "Showing the first {count}. Search to find other products.",
    tillAdded: "{title} added.",

    tillSell: "Sell",
    tillReturn: "Return",
    tillCount: "Count",
    tillReceive: "Receive",
    tillDamage: "Damaged",
    tillPickups: "Pick-ups",
    tillDeliveries: "Transfers",
    tillSellHint: "Scan the first product, or search for it.",
    tillReturnHint: "Scan a receipt from any store, or type a receipt or order number. Then scan the returned products.",
    tillCountHint: "Scan every unit in your section of the store. Colleagues can count other sections at the same time.",
    tillReceiveHint: "Scan the products that were delivered.",
    tillDamageHint: "Scan the damaged products. They stay in the store’s records, but can’t be sold or reserved.",
    tillNoPickups: "No orders are waiting for pick-up.",
    tillNoDeliveries: "No transfers to ship or receive.",
    tillOrder: "Order",
    tillFrom: "From",
    tillTo: "To",
    tillReceipt: "Receipt or order number",
    tillReason: "Reason",
    tillBroken: "Broken",
    tillSpoiled: "Spoiled or out of date",
    tillFaulty: "Faulty",
    tillQuantity: "Quantity of {title}",
    tillLess: "Decrease quantity of {title}",
    tillMoreOf: "Increase quantity of {title}",
    tillRemove: "Remove {title}",
    tillLeft: "{count} in stock",
    tillTotal: "Total",
    tillDoSell: "Sell",
    tillDoReturn: "Accept return",
    tillDoCount: "Adjust stock",
    tillDoReceive: "Add to stock",
    tillDoDamage: "Mark as damaged",
    tillDoHandOver: "Hand over",
    tillDoShip: "Ship all",
    tillDoArrive: "Receive all",
    tillDoing: "One moment …",
    tillClear: "Clear",

    tillSold: "Sale complete",
    tillReturned: "Return complete",
    tillCounted: "Stock adjusted",
    tillReceived: "Added to stock",
    tillDamaged: "Marked as damaged",
    tillHandedOver: "Order handed over",
    tillShipped: "Shipped",
    tillArrived: "Received",
    tillReceiptIs: "Receipt",
    tillNowOnShelf: { one: "{title}: {count} on the shelf now", other: "{title}: {count} on the shelf now" },
    tillOverdrawn: "{title}: {count} flagged as sold beyond available stock",
    tillRefused: "That didn’t work",
    tillShort: "Not enough stock for this sale",
    tillShortCutOff: { one: "{title}: {asked} entered, but {count} available while offline", other: "{title}: {asked} entered, but {count} available while offline" },
    tillShortLine: { one: "{title}: {asked} entered, but {count} available", other: "{title}: {asked} entered, but {count} available" },
    tillExceeds: { one: "{title}: {asked} entered, but {count} can be returned from this sale", other: "{title}: {asked} entered, but {count} can be returned from this sale" },
    tillUnknown: "Not confirmed yet",
    tillUnknownHint: "The till can’t tell if this was recorded. Press “Try again”. It won’t be recorded twice.",
    tillAskAgain: "Try again",
    tillWhyOther: "Check the details and try again. If it keeps happening, call your administrator.",
    tillWhy_ALREADY_PAID: "This order has been paid in the meantime. Don’t take payment again. Hand it over from the list.",
    tillWhy_EXCEEDS_PAYMENT: "The refund is more than what is left of the payment. Check the receipt again.",
    tillWhy_INVALID_ARGUMENT: "Some of the details aren’t valid. Check the codes, quantities and amounts, and try again.",
    tillWhy_ITEM_NOT_FOUND: "One of these products isn’t in the catalogue. Remove it, or ask head office to add it.",
    tillWhy_OVERLOADED: "The store’s computer is busy. Try again in a moment.",
    tillWhy_QUANTITY_OVERFLOW: "A quantity is too large. Correct it and try again.",
    tillWhy_QUANTITY_UNUSUAL: "A quantity is above this store’s limit. Check it and try again.",
    tillWhy_RESERVATION_CLOSED: "This order has already been handed over or cancelled. Check with head office before you hand over anything.",
    tillWhy_RESERVATION_NOT_FOUND: "This order is no longer open at this store. Check with head office before you hand over anything.",

    tillCancel: "Cancel",
    tillApply: "Apply",
    tillTimes: "{count} × {title}",
    tillReally: "Is this quantity correct?",
    tillYesReally: "Yes, continue",
    tillNoQuantity: "Enter a whole number from {least} to {count}, without a comma or point. The quantity of {title} wasn’t changed.",
    tillWholeNumber: "Enter a whole number from {least} to {most}, without a comma or point.",
    tillFixQuantity: "Correct the marked quantity first.",
    tillDocument: "Delivery note or invoice number (optional)",
    tillDocumentIs: "Document",
    tillBadDocument: "Type the document’s number with digits, punctuation and letters without accents, in at most 64 characters.",
    tillSlipFull: "The list can have at most {count} products. Finish these first.",
    tillInHand: "It’s here: sell anyway",
    tillAttach: "Link to a product",
    tillAttachCode: "Which product has the code {code}?",
    tillAttachOffline: "Codes can be linked only while the till is online. For now, search for the product by name.",
    tillCodeTaken: "The code {code} is already in use. Ask head office to check it.",
    tillSearch: "Name or product code",
    tillUnits: "Units per scan",
    tillPaidBy: "Payment",
    tillCash: "Cash",
    tillCard: "Card",
    tillPix: "Pix",
    tillVoucher: "Voucher",
    tillOther: "Other",
    tillCashGiven: "Cash given",
    tillChange: "Change",
    tillBadCash: "The cash given is less than the total, or isn’t a valid amount. Correct it, or leave it empty.",
    tillBadAmount: "Enter a valid amount without thousands separators. A discount can’t exceed the total.",
    tillMixed: "These products are priced in different currencies. Make a separate sale for each currency.",
    tillNoPrice: "No price",
    tillPriceOf: "Enter the price of {title}",
    tillUnitPrice: "Unit price",
    tillDiscount: "Discount",
    tillDiscountHow: "Percentage or amount, such as 10% or 2.50. Leave empty for no discount.",
    tillPromotion: "Promotion",
    tillFlawed: "Damaged goods",
    tillStaff: "Staff",
    tillGoodwill: "Goodwill",
    tillRefund: "Refund",
    tillSoldLine: "sold: {quantity}, returned: {returned}",
    tillNotOnReceipt: "{title}: at most {count} can be returned with this receipt.",
    tillNoReceipt: "Receipt not found. Check the number. For another store’s receipt, type all of it, with the store’s name.",
    tillTypeNumber: "The till can’t identify the store from this barcode. Type the number that is printed under it.",
    tillUnknownTo_LEDGER: "Head office has no sale or order with this number. Check the number. If it is right, the other store may be offline.",
    tillUnknownTo_STORE: "The till can’t reach head office, so it can’t check this number, what was paid, or whether the products were already returned.",
    tillOwnReceiptOffline: "The till can’t reach head office, so it can’t check whether these products were returned at another store.",
    tillWentOffline: "The till has lost its connection to head office, so it can’t work out the refund.",
    tillNoRecordedPrice: "No price is recorded for these products in one currency, so the till can’t work out the refund.",
    tillNoPaymentRecorded: "No payment is recorded for these products.",
    tillNotHandedOver: "Nothing of this order has been handed over, so nothing can be returned.",
    tillAllReturned: "Everything on this receipt has already been returned.",
    tillNotSold: "Not on this receipt",
    tillAskUnchecked: "Accept a return that can’t be checked?",
    tillAskRefund: "How much is the refund?",
    tillRefundAmount: "Refund, from the customer’s receipt (0 for none)",
    tillShelfWorth: "At today’s prices, these products cost {amount}.",
    tillUnchecked_STORE: "This return wasn’t checked. Head office checks it when the store has synced.",
    tillUnchecked_LEDGER: "This return matches no known sale. It is flagged for head office.",
    tillPaid: "Paid",
    tillRefundedSoFar: "Already refunded",
    tillDisposition: "Condition",
    tillAsGood: "Good",
    tillAsDamaged: "Damaged",
    tillLessReturned: "after a credit of",
    tillReturnedDamaged: "The returned products are marked as damaged.",
    tillExchange: "Exchange",
    tillExchangeFor: "Returned from {number}",
    tillBackToReturn: "Back to the return",
    tillDoExchange: "Complete exchange",
    tillExchanged: "Exchange complete",
    tillNoExchange: "These products have no price. Accept the return, then make a separate sale.",
    tillNewProducts: "New products",
    tillReturnedProducts: "Returned",
    tillUnpaid: "Unpaid: {amount}",
    tillUnpaidNoPrice: "Unpaid, no recorded price",
    tillTakePayment: "Take payment",
    tillSkipPayment: "Hand over unpaid",
    tillChooseUnits: "Only a part",
    tillDoPayAndHandOver: "Paid: hand over",
    tillBack: "Back",
    tillOrdered: "{count} ordered",
    tillOrderGuide: "To hand over only a part, lower the quantities.",
    tillOrderGuideNoPrice: "Products without an agreed price cost today’s price. To hand over only a part, lower the quantities.",
    tillNotInOrder: "{title}: this order has {count} to hand over. Sell other units under “Sell”.",
    tillOrderHasNoPrice: "None of these products has a price. Ask head office to set one, or hand the order over unpaid.",
    tillMixedOrder: "This order has several currencies. Hand over the products of one currency at a time.",
    tillAskUnpaid: "Hand over order {title} without payment?",
    tillUnpaidHint: "The order stays unpaid, and isn’t part of the daily totals.",
    tillAskRest: "What happens to the rest of the order?",
    tillRest: "These products",
    tillKeepRest: "Keep them for later",
    tillCancelRest: "Cancel them",
    tillRestIsPaid: "The customer has paid for them. If you cancel them, ask head office to refund {amount}.",
    tillRestIsPaidNoPrice: "The customer has paid for them. If you cancel them, ask head office to refund them.",
    tillPartHandedOver: "Part of the order handed over",
    tillRestCancelled: "The rest of the order is cancelled.",
    tillDoHandIn: "Show differences",
    tillCountSoFar: "Products counted so far, at all tills: {count}. With a difference: {differing}.",
    tillCountLine: "counted {counted}, expected {book}, new stock {after}",
    tillCountMoved: "Someone else has changed the count. Check the differences again.",
    tillAllCounted: "Has everyone finished counting these products?",
    tillDiscardCount: "Discard the whole count, including what colleagues have counted?",
    tillRefresh: "Refresh",
    tillDay: "Daily totals",
    tillDate: "Date",
    tillSales: "Sales",
    tillReturns: "Returns",
    tillMarked: "Units sold beyond available stock",
    tillPaper: "Paper width",
    tillPrint: "Print",
    tillPrintCodes: "Print payment barcodes",

    tillOnShelf: "{count} on the shelf",
    tillUnitsDamaged: "{count} damaged",
    tillUnitsReserved: "{count} reserved",
    tillNoLongerSold: "no longer sold",
    tillOfflineSplit: "{count} to sell while offline + {rest} kept for online orders",
    tillRestOffline: "The rest of the {stock} in stock ({count}) may have been ordered online since the connection was lost.",
    tillRestUnconfirmed: "Head office hasn’t released the rest of the {stock} in stock ({count}). Try again in a moment.",
    tillExceedsOpen: "{title}: {asked} entered, but {count} outstanding",
    tillArchivedSale: "{title} is no longer sold: head office has archived it.",
    tillArchivedReceipt: "{title} can’t be received: head office has archived it. Remove it from the list, or ask head office to restore it.",
    tillClosedSale: "Head office has closed this store for sales.",
    tillClosedReceipt: "This store can’t receive goods until head office makes it active again.",

    tillAmountOf: "{count} {title}",
    tillQuantityIn: "Quantity in {unit}",
    tillPieces: "Number of pieces",
    tillAdd: "Add",
    tillNotAdded: "{title} wasn’t added.",
    tillNoWeight: "Enter a quantity from {least} to {count}, with no more decimal places than these. The quantity of {title} wasn’t changed.",
    tillDecimalNumber: "Enter a quantity from {least} to {most}, with no more decimal places than these.",
    tillExpired: "{title} expired on {date}",
    tillExpiredHint: "The date on its label has passed. Set it aside, and mark it under “Damaged”.",
    tillAddAnyway: "Add anyway",
    tillNoScaleCode: "No product has the scale code {code}. Search for it by name, and ask head office to add the code.",
    tillNoScaleLayout: "{code} looks like a scale’s label, but this store has no layout for it. Search for the product by name, and ask head office to set the layout.",
    tillWeigh: "Weigh and hand over",
    tillOrderedUpTo: "{count} ordered, at most {most}",
    tillOrderGuideWeigh: "Scan each scale label, or type the real weight. The total follows the weight, at the agreed price.",
    tillOrderGuideWeighPaid: "Scan each scale label, or type the real weight. Take no money here: head office sees any difference.",

    tillGood: "Good",
    tillDamagedUnits: "Damaged",
    tillAllUnits: "All units",
    tillCondition: "Scan as",
    tillGoodQuantity: "Good units of {title}",
    tillDamagedQuantity: "Damaged units of {title}",
    tillLessDamaged: "Decrease damaged quantity of {title}",
    tillMoreDamaged: "Increase damaged quantity of {title}",
    tillWhatToCount: "Count every unit in the store",
    tillCountGuide: "Good: units fit for sale, including those reserved for orders. Damaged: all others, even if already marked. Damaged units that you don’t count are written off.",

    tillScanShipment: "Scan to ship",
    tillScanArrival: "Scan to receive",
    tillShipTitle: "Transfer to {title}",
    tillArriveTitle: "Transfer from {title}",
    tillShipGuide: "Scan each unit that you pack, or type the quantities. You can ship the rest later.",
    tillArriveGuide: "Scan each unit that arrived, or type the quantities. Include damaged and extra units.",
    tillShip: "Ship",
    tillBookArrival: "Confirm arrival",
    tillToShip: "{count} to ship",
    tillExpected: "{count} expected",
    tillMissing: "{count} missing",
    tillSurplus: "{count} extra",
    tillEarly: "{count} not yet marked as shipped",
    tillNotOnTransfer: "Not on this transfer",
    tillShipLimit: "{title}: this transfer has only {count} left to ship.",
    tillNotToShip: "{title} isn’t on this transfer. Don’t pack it.",
    tillAskShip: "Ship these products to {title}?",
    tillAskShipShort: "Ship more to {title} than is available?",
    tillShipBeyond: "That is {count} more than is available.",
    tillShipInHand: "It’s all here: ship anyway",
    tillShipLater: "Units left to ship later: {count}.",
    tillShortShipment: "Not enough stock to ship",
    tillShortToShip: "{title}: {count} available, {asked} to ship",
    tillAskArrive: "Did these products arrive from {title}?",
    tillArrivalLine: "{quantity} good, {damaged} damaged, {expected} expected",
    tillSurplusBooked: "{count} extra will be added to this store’s stock.",
    tillHowManyLost: "{count} missing. How many are lost and won’t arrive?",
    tillStillToCome: "Missing units that aren’t lost stay in transit.",
    tillNothingEntered: "Nothing was recorded. Enter the units that arrived, or say how many are lost.",
    tillTransferChanged: "This transfer has changed, perhaps at another till. Check the quantities, so that nothing is recorded twice.",
    tillTransferGone: "This transfer has already been completed or cancelled.",
    tillPartlyBooked: "The other units were recorded. The list shows only the units that weren’t.",
  },
  "pt-BR": {
    tillTitle: "Caixa",
    tillStanding: "Conexão",
    tillShelf: "Produtos",
    tillFind: "Leia o código ou busque um produto",
    tillSlip: "Vendas e estoque",
    tillAsking: "Conectando …",
    signInHint: "Informe seu token de acesso para usar este caixa. Se você não tem um, peça ao administrador.",
    tillUnknownPerson: "Entre para usar este caixa.",
    tillWrongPerson: "Seu token não vale para este caixa. Saia e use outro, ou fale com o administrador.",
    tillGone: "O caixa não consegue acessar o computador da loja e não pode vender. Verifique se ele está ligado e conectado.",
    tillConnected: "On-line",
    tillCutOffBlock: "Off-line desde {since} ({age}). Você pode continuar vendendo o estoque separado para esta loja.",
    tillCutOffOverdraw: "Off-line desde {since} ({age}). Você pode continuar vendendo. Vendas além do estoque separado para esta loja ficam sinalizadas.",
    tillNotReady: "O caixa ainda não está pronto. Ele precisa se conectar à central para carregar os produtos. Verifique a conexão.",
    tillFull: "Há operações demais aguardando sincronização, e o caixa parou. Verifique a conexão com a central.",
    tillDiskFull: "O disco do computador da loja está cheio, e nada pode ser registrado. Chame o administrador.",
    tillFrozen: "Este caixa está bloqueado: {reason}. Chame o administrador.",
    OLD_COPY: "os dados da loja são uma cópia desatualizada",
    FORKED: "há duas cópias dos dados da loja em uso",
    STORE_TAKEN: "outro computador assumiu esta loja",
    STORE_FROZEN: "a central suspendeu esta loja",
    LEDGER_LOST: "a central perdeu registros que esta loja não consegue reenviar",
    tillOutboxEmpty: "Tudo sincronizado",
    tillOutbox: { one: "{count} a sincronizar", other: "{count} a sincronizar" },
    tillOutboxAge: "o mais antigo há {age}",

    tillNoItems: "Nenhum produto encontrado. Tente outro nome ou código.",
    tillNoCode: "Nenhum produto tem o código {code}.",
    tillEmptyShelf: "Esta loja ainda não tem produtos.",
    tillMore: "Mostrando os primeiros {count}. Use a busca para ver outros produtos.",
    tillAdded: "{title} adicionado.",

    tillSell: "Venda",
    tillReturn: "Devolução",
    tillCount: "Contagem",
    tillReceive: "Entrada",
    tillDamage: "Avarias",
    tillPickups: "Retiradas",
    tillDeliveries: "Transferências",
    tillSellHint: "Leia o código do primeiro produto ou busque pelo nome.",
    tillReturnHint: "Leia um recibo de qualquer loja ou digite o número do recibo ou do pedido. Depois, leia os produtos devolvidos.",
    tillCountHint: "Leia cada unidade da sua seção da loja. Colegas podem contar outras seções ao mesmo tempo.",
    tillReceiveHint: "Leia os códigos dos produtos recebidos.",
    tillDamageHint: "Leia os códigos dos produtos avariados. Eles continuam registrados na loja, mas não podem ser vendidos nem reservados.",
    tillNoPickups: "Nenhum pedido aguardando retirada.",
    tillNoDeliveries: "Nenhuma transferência a enviar ou receber.",
    tillOrder: "Pedido",
    tillFrom: "De",
    tillTo: "Para",
    tillReceipt: "Número do recibo ou do pedido",
    tillReason: "Motivo",
    tillBroken: "Quebrado",
    tillSpoiled: "Estragado ou vencido",
    tillFaulty: "Com defeito",
    tillQuantity: "Quantidade de {title}",
    tillLess: "Diminuir quantidade de {title}",
    tillMoreOf: "Aumentar quantidade de {title}",
    tillRemove: "Remover {title}",
    tillLeft: "{count} em estoque",
    tillTotal: "Total",
    tillDoSell: "Vender",
    tillDoReturn: "Aceitar devolução",
    tillDoCount: "Ajustar estoque",
    tillDoReceive: "Dar entrada",
    tillDoDamage: "Registrar avaria",
    tillDoHandOver: "Entregar ao cliente",
    tillDoShip: "Enviar tudo",
    tillDoArrive: "Receber tudo",
    tillDoing: "Um momento …",
    tillClear: "Limpar",

    tillSold: "Venda concluída",
    tillReturned: "Devolução concluída",
    tillCounted: "Estoque ajustado",
    tillReceived: "Entrada registrada",
    tillDamaged: "Avaria registrada",
    tillHandedOver: "Pedido entregue",
    tillShipped: "Envio registrado",
    tillArrived: "Recebimento registrado",
    tillReceiptIs: "Recibo",
    tillNowOnShelf: { one: "{title}: agora {count} na prateleira", other: "{title}: agora {count} na prateleira" },
    tillOverdrawn: "{title}: {count} além do estoque disponível (venda sinalizada)",
    tillRefused: "Não foi possível concluir",
    tillShort: "Estoque insuficiente para esta venda",
    tillShortCutOff: { one: "{title}: quantidade {asked}, mas há {count} disponível off-line", other: "{title}: quantidade {asked}, mas há {count} disponíveis off-line" },
    tillShortLine: { one: "{title}: quantidade {asked}, mas há {count} disponível", other: "{title}: quantidade {asked}, mas há {count} disponíveis" },
    tillExceeds: { one: "{title}: quantidade {asked}, mas esta venda permite devolver {count}", other: "{title}: quantidade {asked}, mas esta venda permite devolver {count}" },
    tillUnknown: "Ainda sem confirmação",
    tillUnknownHint: "O caixa não sabe se a operação foi registrada. Pressione “Tentar de novo”. Ela não será registrada duas vezes.",
    tillAskAgain: "Tentar de novo",
    tillWhyOther: "Confira os dados e tente de novo. Se o problema continuar, chame o administrador.",
    tillWhy_ALREADY_PAID: "Este pedido acabou de ser pago. Não cobre de novo. Entregue-o pela lista.",
    tillWhy_EXCEEDS_PAYMENT: "O reembolso é maior que o saldo do pagamento. Confira o recibo de novo.",
    tillWhy_INVALID_ARGUMENT: "Alguns dados não são válidos. Confira os códigos, as quantidades e os valores, e tente de novo.",
    tillWhy_ITEM_NOT_FOUND: "Um destes produtos não está no catálogo. Remova-o ou peça à central que o cadastre.",
    tillWhy_OVERLOADED: "O computador da loja está ocupado. Tente de novo em instantes.",
    tillWhy_QUANTITY_OVERFLOW: "Uma das quantidades é grande demais. Corrija-a e tente de novo.",
    tillWhy_QUANTITY_UNUSUAL: "Uma das quantidades passa do limite desta loja. Confira-a e tente de novo.",
    tillWhy_RESERVATION_CLOSED: "Este pedido já foi entregue ou cancelado. Confirme com a central antes de entregar qualquer item.",
    tillWhy_RESERVATION_NOT_FOUND: "Este pedido não está mais aberto nesta loja. Confirme com a central antes de entregar qualquer item.",

    tillCancel: "Cancelar",
    tillApply: "Aplicar",
    tillTimes: "{count} × {title}",
    tillReally: "A quantidade está certa?",
    tillYesReally: "Sim, continuar",
    tillNoQuantity: "Digite um número inteiro de {least} a {count}, sem vírgula nem ponto. A quantidade de {title} não foi alterada.",
    tillWholeNumber: "Digite um número inteiro de {least} a {most}, sem vírgula nem ponto.",
    tillFixQuantity: "Corrija primeiro a quantidade marcada.",
    tillDocument: "Número da nota de entrega ou fiscal (opcional)",
    tillDocumentIs: "Documento",
    tillBadDocument: "Digite o número do documento com dígitos, pontuação e letras sem acento, em até 64 caracteres.",
    tillSlipFull: "A lista aceita no máximo {count} produtos. Conclua estes primeiro.",
    tillInHand: "Está aqui: vender assim mesmo",
    tillAttach: "Vincular a um produto",
    tillAttachCode: "Qual produto tem o código {code}?",
    tillAttachOffline: "Só é possível vincular códigos com o caixa on-line. Por enquanto, busque o produto pelo nome.",
    tillCodeTaken: "O código {code} já está em uso. Peça à central que o confira.",
    tillSearch: "Nome ou código do produto",
    tillUnits: "Unidades por leitura",
    tillPaidBy: "Pagamento",
    tillCash: "Dinheiro",
    tillCard: "Cartão",
    tillPix: "Pix",
    tillVoucher: "Vale",
    tillOther: "Outro",
    tillCashGiven: "Valor recebido",
    tillChange: "Troco",
    tillBadCash: "O valor recebido é menor que o total ou não é válido. Corrija-o ou deixe o campo vazio.",
    tillBadAmount: "Digite um valor válido, sem separador de milhar. Um desconto não pode passar do total.",
    tillMixed: "Estes produtos têm preços em moedas diferentes. Faça uma venda para cada moeda.",
    tillNoPrice: "Sem preço",
    tillPriceOf: "Informe o preço de {title}",
    tillUnitPrice: "Preço unitário",
    tillDiscount: "Desconto",
    tillDiscountHow: "Percentual ou valor, como 10% ou 2,50. Deixe vazio para não dar desconto.",
    tillPromotion: "Promoção",
    tillFlawed: "Produto avariado",
    tillStaff: "Funcionário",
    tillGoodwill: "Cortesia",
    tillRefund: "Reembolso",
    tillSoldLine: "vendido: {quantity}, devolvido: {returned}",
    tillNotOnReceipt: "{title}: este recibo permite devolver no máximo {count}.",
    tillNoReceipt: "Recibo não encontrado. Confira o número. Se o recibo for de outra loja, digite-o inteiro, com o nome da loja.",
    tillTypeNumber: "O caixa não identificou a loja por este código de barras. Digite o número impresso abaixo dele.",
    tillUnknownTo_LEDGER: "A central não tem venda nem pedido com este número. Confira o número. Se estiver certo, a outra loja pode estar off-line.",
    tillUnknownTo_STORE: "O caixa está sem acesso à central e não pode conferir este número, o valor pago nem se os produtos já foram devolvidos.",
    tillOwnReceiptOffline: "O caixa está sem acesso à central e não pode conferir se estes produtos foram devolvidos em outra loja.",
    tillWentOffline: "O caixa perdeu a conexão com a central e não pode calcular o reembolso.",
    tillNoRecordedPrice: "Não há preço registrado para estes produtos em uma única moeda, e o caixa não pode calcular o reembolso.",
    tillNoPaymentRecorded: "Não há pagamento registrado para estes produtos.",
    tillNotHandedOver: "Nada deste pedido foi entregue, então não há o que devolver.",
    tillAllReturned: "Tudo o que consta deste recibo já foi devolvido.",
    tillNotSold: "Não consta deste recibo",
    tillAskUnchecked: "Aceitar uma devolução sem conferência?",
    tillAskRefund: "Qual é o valor do reembolso?",
    tillRefundAmount: "Reembolso, conforme o recibo do cliente (0 se não houver)",
    tillShelfWorth: "Pelos preços de hoje, estes produtos custam {amount}.",
    tillUnchecked_STORE: "Esta devolução não foi conferida. A central a confere quando a loja sincronizar.",
    tillUnchecked_LEDGER: "Esta devolução não corresponde a nenhuma venda conhecida. Ela foi sinalizada para a central.",
    tillPaid: "Pago",
    tillRefundedSoFar: "Já reembolsado",
    tillDisposition: "Estado",
    tillAsGood: "Bom",
    tillAsDamaged: "Avariado",
    tillLessReturned: "com crédito de",
    tillReturnedDamaged: "Os produtos devolvidos foram registrados com avaria.",
    tillExchange: "Troca",
    tillExchangeFor: "Devolução de {number}",
    tillBackToReturn: "Voltar à devolução",
    tillDoExchange: "Concluir troca",
    tillExchanged: "Troca concluída",
    tillNoExchange: "Estes produtos não têm preço. Aceite a devolução e depois faça uma venda separada.",
    tillNewProducts: "Produtos novos",
    tillReturnedProducts: "Devolvido",
    tillUnpaid: "A pagar: {amount}",
    tillUnpaidNoPrice: "A pagar, sem preço registrado",
    tillTakePayment: "Receber pagamento",
    tillSkipPayment: "Entregar sem cobrar",
    tillChooseUnits: "Só uma parte",
    tillDoPayAndHandOver: "Pago: entregar",
    tillBack: "Voltar",
    tillOrdered: "{count} no pedido",
    tillOrderGuide: "Para entregar só uma parte, diminua as quantidades.",
    tillOrderGuideNoPrice: "Produtos sem preço combinado custam o preço de hoje. Para entregar só uma parte, diminua as quantidades.",
    tillNotInOrder: "{title}: este pedido tem {count} a entregar. Venda outras unidades em “Venda”.",
    tillOrderHasNoPrice: "Nenhum destes produtos tem preço. Peça à central que o cadastre ou entregue o pedido sem cobrar.",
    tillMixedOrder: "Este pedido tem várias moedas. Entregue os produtos de uma moeda por vez.",
    tillAskUnpaid: "Entregar o pedido {title} sem cobrar?",
    tillUnpaidHint: "O pedido continua sem pagamento e não entra no fechamento.",
    tillAskRest: "O que fazer com o restante do pedido?",
    tillRest: "Estes produtos",
    tillKeepRest: "Guardar para depois",
    tillCancelRest: "Cancelar do pedido",
    tillRestIsPaid: "O cliente já pagou por eles. Se você os cancelar, peça à central que reembolse {amount}.",
    tillRestIsPaidNoPrice: "O cliente já pagou por eles. Se você os cancelar, peça o reembolso à central.",
    tillPartHandedOver: "Parte do pedido entregue",
    tillRestCancelled: "O restante do pedido foi cancelado.",
    tillDoHandIn: "Ver diferenças",
    tillCountSoFar: "Produtos contados até agora, em todos os caixas: {count}. Com diferença: {differing}.",
    tillCountLine: "contado {counted}, esperado {book}, novo estoque {after}",
    tillCountMoved: "Outra pessoa alterou a contagem. Confira as diferenças de novo.",
    tillAllCounted: "Todos já terminaram de contar estes produtos?",
    tillDiscardCount: "Descartar toda a contagem, inclusive a dos colegas?",
    tillRefresh: "Atualizar",
    tillDay: "Fechamento",
    tillDate: "Data",
    tillSales: "Vendas",
    tillReturns: "Devoluções",
    tillMarked: "Unidades vendidas além do estoque disponível",
    tillPaper: "Largura do papel",
    tillPrint: "Imprimir",
    tillPrintCodes: "Imprimir códigos de pagamento",

    tillOnShelf: "{count} na prateleira",
    tillUnitsDamaged: "{count} com avaria",
    tillUnitsReserved: "{count} em reserva",
    tillNoLongerSold: "fora de linha",
    tillOfflineSplit: "{count} para vender off-line + {rest} para pedidos on-line",
    tillRestOffline: "O restante do estoque ({count} de {stock}) pode ter sido pedido on-line desde que a conexão caiu.",
    tillRestUnconfirmed: "A central não liberou o restante do estoque ({count} de {stock}). Tente de novo em instantes.",
    tillExceedsOpen: "{title}: quantidade {asked}, mas há {count} em aberto",
    tillArchivedSale: "{title} não é mais vendido: a central arquivou o produto.",
    tillArchivedReceipt: "{title} não pode ser recebido: a central arquivou o produto. Remova-o da lista ou peça à central que o reative.",
    tillClosedSale: "A central fechou esta loja para vendas.",
    tillClosedReceipt: "Esta loja não pode receber mercadorias até que a central a reative.",

    tillAmountOf: "{count} de {title}",
    tillQuantityIn: "Quantidade em {unit}",
    tillPieces: "Número de unidades",
    tillAdd: "Adicionar",
    tillNotAdded: "{title} não entrou na lista.",
    tillNoWeight: "Digite uma quantidade de {least} a {count}, sem casas decimais a mais. A quantidade de {title} não foi alterada.",
    tillDecimalNumber: "Digite uma quantidade de {least} a {most}, sem casas decimais a mais.",
    tillExpired: "{title} venceu em {date}",
    tillExpiredHint: "A data da etiqueta já passou. Separe o produto e registre-o em “Avarias”.",
    tillAddAnyway: "Adicionar mesmo assim",
    tillNoScaleCode: "Nenhum produto tem o código de balança {code}. Busque pelo nome e peça à central para cadastrar o código.",
    tillNoScaleLayout: "{code} parece uma etiqueta de balança, mas esta loja não tem um formato para ela. Busque o produto pelo nome e peça à central para cadastrar o formato.",
    tillWeigh: "Pesar e entregar",
    tillOrderedUpTo: "pedido: {count}, no máximo {most}",
    tillOrderGuideWeigh: "Leia cada etiqueta da balança ou digite o peso real. O total segue o peso, pelo preço combinado.",
    tillOrderGuideWeighPaid: "Leia cada etiqueta da balança ou digite o peso real. Não cobre nada aqui: a central vê a diferença.",

    tillGood: "Em bom estado",
    tillDamagedUnits: "Com avaria",
    tillAllUnits: "Todas as unidades",
    tillCondition: "Ler como",
    tillGoodQuantity: "Unidades em bom estado de {title}",
    tillDamagedQuantity: "Unidades com avaria de {title}",
    tillLessDamaged: "Diminuir quantidade com avaria de {title}",
    tillMoreDamaged: "Aumentar quantidade com avaria de {title}",
    tillWhatToCount: "Conte todas as unidades da loja",
    tillCountGuide: "Em bom estado: unidades próprias para venda, inclusive as reservadas. Com avaria: as demais, mesmo se já registradas. As avariadas que não forem contadas recebem baixa.",

    tillScanShipment: "Conferir e enviar",
    tillScanArrival: "Conferir e receber",
    tillShipTitle: "Transferência para {title}",
    tillArriveTitle: "Transferência de {title}",
    tillShipGuide: "Leia cada unidade que embalar ou digite as quantidades. O restante pode ser enviado depois.",
    tillArriveGuide: "Leia cada unidade que chegou ou digite as quantidades. Inclua as avariadas e as excedentes.",
    tillShip: "Enviar",
    tillBookArrival: "Confirmar chegada",
    tillToShip: "{count} a enviar",
    tillExpected: "{count} a receber",
    tillMissing: "{count} em falta",
    tillSurplus: "{count} a mais",
    tillEarly: "{count} ainda sem registro de envio",
    tillNotOnTransfer: "Não consta desta transferência",
    tillShipLimit: "{title}: esta transferência tem só {count} a enviar.",
    tillNotToShip: "{title} não consta desta transferência. Não o envie.",
    tillAskShip: "Enviar estes produtos para {title}?",
    tillAskShipShort: "Enviar para {title} mais do que há disponível?",
    tillShipBeyond: "A quantidade excede o disponível em {count}.",
    tillShipInHand: "Está tudo aqui: enviar assim mesmo",
    tillShipLater: "Unidades para enviar depois: {count}.",
    tillShortShipment: "Estoque insuficiente para o envio",
    tillShortToShip: "{title}: {count} em estoque, {asked} a enviar",
    tillAskArrive: "Estes produtos chegaram de {title}?",
    tillArrivalLine: "{quantity} em bom estado, {damaged} com avaria, {expected} a receber",
    tillSurplusBooked: "{count} a mais, com entrada no estoque desta loja.",
    tillHowManyLost: "{count} em falta. Quantas unidades foram extraviadas e não vão chegar?",
    tillStillToCome: "As unidades em falta que não foram extraviadas continuam em trânsito.",
    tillNothingEntered: "Nada foi registrado. Informe as unidades que chegaram ou quantas foram extraviadas.",
    tillTransferChanged: "Esta transferência mudou, talvez em outro caixa. Confira as quantidades para não registrar nada duas vezes.",
    tillTransferGone: "Esta transferência já foi concluída ou cancelada.",
    tillPartlyBooked: "As outras unidades foram registradas. A lista mostra só o que falta registrar.",
  },
};

Object.assign(words.en, tillWords.en);
Object.assign(words["pt-BR"], tillWords["pt-BR"]);

"""##
        ),
        EmbeddedFile(
name: "variants.js",
text: ##"""
// The variants of one product: a picker of their options, and a table of what is in stock in which store.
import { amount } from "./amounts.js";
import { list, segment } from "./api.js";
import { h } from "./dom.js";
import { locationsOf, nameOf } from "./places.js";
import { availability, gathered, shelf } from "./stock.js";
import { t } from "./text.js";

/** @typedef {{ sku: string, title?: string, product?: string, productTitle?: string, options?: { name: string, value: string }[] }} Variant */

/** The table has at most this many columns, each of which costs a request. */
const COLUMNS_MAX = 20;

/**
 * Returns the title of an item's whole product.
 * @param {Variant} item
 */
export const productTitle = (item) => item.productTitle || item.title || item.sku;

/**
 * Returns an item's options as text, such as "Size: M", or "" if it has none.
 * @param {Variant} item
 */
export const optionsText = (item) => (item.options ?? []).map(({ name, value }) => `${name}: ${value}`).join(" · ");

/**
 * Returns whether an availability lets a customer order now, or may once an offline store is back.
 * @param {any} entry
 */
export const isOnOffer = (entry) => ["IN_STOCK", "LOW_STOCK", "BACKORDER"].includes(entry?.status);

/**
 * Returns the active variants of an item's product, or nothing if there is no choice among them.
 * @param {Variant} item
 * @returns {Promise<Variant[]>}
 */
export async function variantsOf(item) {
  if (!item.product) return [];
  const { rows } = await list(`/v1/items?product=${segment(item.product)}`, "items");
  // The list comes from the database, which may not have a new item yet.
  const variants = rows.some(({ sku }) => sku === item.sku) ? rows : [...rows, item];
  return variants.length > 1 ? variants : [];
}

/**
 * Returns the product's option names, and a function that gives a variant's value for each.
 *
 * If the options don't distinguish all variants, there is one option whose values are the variants' titles, so that each can be chosen.
 * @param {Variant[]} variants
 * @returns {{ names: string[], valuesOf: (variant: Variant) => string[] }}
 */
function optionsOf(variants) {
  const names = [...new Set(variants.flatMap(({ options = [] }) => options.map(({ name }) => name)))];
  /** @param {Variant} variant */
  const valuesOf = ({ options = [] }) => names.map((name) => options.find((one) => one.name === name)?.value ?? "–");
  if (new Set(variants.map((one) => JSON.stringify(valuesOf(one)))).size === variants.length) return { names, valuesOf };
  const hasOwnTitles = new Set(variants.map(({ title }) => title)).size === variants.length;
  return { names: [t("variant")], valuesOf: ({ sku, title }) => [(hasOwnTitles && title) || sku] };
}

/**
 * Returns, for each option, its values with the variant that choosing each leads to.
 *
 * That is the variant that keeps most of the other options. It is `isExact` if it keeps them all.
 * @param {Variant} item
 * @param {Variant[]} variants
 */
function choicesFor(item, variants) {
  const { names, valuesOf } = optionsOf(variants);
  const own = valuesOf(variants.find(({ sku }) => sku === item.sku) ?? item);
  return names.map((name, index) => {
    /** @type {Map<string, { value: string, sku: string, changes: number, isExact: boolean }>} */
    const nearest = new Map();
    for (const variant of variants) {
      const values = valuesOf(variant);
      const changes = values.filter((value, at) => at !== index && value !== own[at]).length;
      if (changes >= (nearest.get(values[index])?.changes ?? Infinity)) continue;
      nearest.set(values[index], { value: values[index], sku: variant.sku, changes, isExact: changes === 0 });
    }
    return { name, own: own[index], choices: [...nearest.values()] };
  });
}

/**
 * Returns a table's cell with the stock of one variant at one store.
 * @param {any} entry
 */
function stockCell(entry) {
  const { kind, key, values } = entry ? shelf(entry) : { kind: "out", key: "outOfStock", values: {} };
  const short = entry?.available > 0 ? t(entry.availableCapped ? "cappedCount" : "exactCount", { count: amount(entry.available, entry) }) : "–";
  return h("td", { class: "number", "data-kind": kind, title: t(key, values) },
    h("span", { "aria-hidden": "true" }, short), h("span", { class: "hidden" }, t(key, values)));
}

/**
 * Returns the table of stock by store for the option with the most values, such as the size. It loads only while it is open.
 * @param {ReturnType<typeof choicesFor>} options
 * @param {boolean} isOpen
 */
function stockTable(options, isOpen) {
  const across = options.reduce((most, one) => (one.choices.length > most.choices.length ? one : most));
  const columns = across.choices.filter(({ isExact }) => isExact).slice(0, COLUMNS_MAX);
  const fixed = options.filter((one) => one !== across).map(({ name, own }) => `${name}: ${own}`).join(", ");
  const caption = fixed ? `${across.name} (${fixed})` : across.name;
  const frame = h("div", { class: "variant-frame", tabindex: "0", role: "group", "aria-label": t("stockByStore") }, h("p", { class: "muted" }, t("loading")));
  const refresh = gathered(async () => {
    if (!node.open) return;
    const lists = await Promise.all(columns.map(async ({ sku }) => new Map((await locationsOf(sku)).locations.map((place) => [place.location, place]))));
    const places = [...new Map(lists.flatMap((one) => [...one])).values()].sort((one, other) => nameOf(one).localeCompare(nameOf(other)));
    frame.replaceChildren(h("table", {}, h("caption", {}, caption),
      h("thead", {}, h("tr", {}, h("th", { scope: "col" }, t("store")), columns.map(({ value }) => h("th", { scope: "col" }, value)))),
      h("tbody", {}, places.map((place) => h("tr", {}, h("th", { scope: "row" }, nameOf(place)), lists.map((one) => stockCell(one.get(place.location))))))));
  }, 300);
  const node = h("details", { class: "picker variant-stock", open: isOpen, ontoggle: refresh }, h("summary", {}, t("stockByStore")), frame);
  return { node, refresh };
}

/**
 * Returns the picker of an item's variants, and their table of stock.
 * @param {Variant} item
 * @param {Variant[]} variants
 * @param {(sku: string, key: string) => void} choose Gets the chosen variant, and the `data-key` of the control that chose it.
 * @param {boolean} isTableOpen
 */
export function variantPicker(item, variants, choose, isTableOpen) {
  const options = choicesFor(item, variants);
  const table = stockTable(options, isTableOpen);
  const groups = options.map(({ name, own, choices }, index) => ({
    name,
    buttons: choices.map(({ value, sku, isExact }) => {
      const key = `option ${index} ${value}`;
      const note = h("span", { class: "hidden" });
      const node = h("button", {
        type: "button", class: "chip", "data-key": key, "aria-pressed": String(value === own), onclick: () => choose(sku, key),
      }, h("span", {}, value), note);
      return { sku, isExact, node, note };
    }),
  }));
  const buttons = groups.flatMap((group) => group.buttons);
  const skus = [...new Set(buttons.map(({ sku }) => sku))];
  let place = "";
  const refresh = gathered(async () => {
    table.refresh();
    const { found } = await availability(skus, 0, place);
    for (const { sku, isExact, node, note } of buttons) {
      const isOut = !isExact || !isOnOffer(found.get(sku));
      node.dataset.kind = isOut ? "out" : "in";
      note.textContent = isOut ? ` (${t(isExact ? "outOfStock" : "noSuchCombination")})` : "";
    }
  });
  refresh();
  return {
    node: h("div", { class: "variants" }, groups.map((group) => h("fieldset", {}, h("legend", {}, group.name), group.buttons.map(({ node }) => node)))),
    table: table.node,
    /** The variants whose stock the picker shows. */
    skus,
    refresh,
    /**
     * Marks what is sold out at one store, or everywhere for "".
     * @param {string} location
     */
    showAt(location) { place = location; refresh(); },
  };
}

"""##
        ),
        EmbeddedFile(
name: "vitals.js",
text: ##"""
// The hour that the node keeps of itself, as charts.
import { get } from "./api.js";
import { chart } from "./chart.js";
import { number, t } from "./text.js";

const HOUR = 3_600_000;
const small = (value) => number(value, { maximumFractionDigits: value < 10 ? 1 : 0 });
const milliseconds = (value) => `${small(value)}\u00a0ms`;
const microseconds = (value) => milliseconds(value / 1000);
export const bytes = (value) => (value < 1e9 ? `${small(value / 1e6)}\u00a0MB` : `${small(value / 1e9)}\u00a0GB`);

const charts = [
  { name: "writes", keys: ["writesPerSecond"], format: (value) => t("perSecond", { value: small(value) }), least: 10 },
  { name: "latency", keys: ["writeP50Us", "writeP99Us"], format: microseconds, least: 1000 },
  { name: "reads", keys: ["httpP99Us"], format: microseconds, least: 1000 },
  { name: "age", keys: ["ageMs"], format: milliseconds, least: 100 },
  { name: "memory", keys: ["memoryBytes"], format: bytes, least: 1e8 },
  { name: "disk", keys: ["diskFreeBytes"], format: bytes, least: 1e8 },
].map(chart);
const span = document.getElementById("span");
let points = [];

/** Takes the newest points of a cluster's state, and all anew where they don't join those that are known. */
export async function takeVitals({ recent, uptimeMs }) {
  const started = Date.now() - uptimeMs;
  const timed = (point) => ({ ...point, time: started + point.uptimeMs });
  const joint = recent.findIndex((point) => point.uptimeMs === points.at(-1)?.uptimeMs);
  points = joint < 0
    ? (await get("/v1/cluster/history")).data.points.map(timed)
    : [...points.filter((point) => uptimeMs - point.uptimeMs < HOUR), ...recent.slice(joint + 1).map(timed)];
}

export function drawVitals() {
  for (const one of charts) one.draw(points, span.value * 60_000);
}

document.getElementById("charts").append(...charts.map((one) => one.node));
span.addEventListener("change", drawVitals);

"""##
        ),
        EmbeddedFile(
name: "words.js",
text: ##"""
// Every word of the pages, in both languages. A test holds the two lists to the same keys and the same holes.
export const words = {
  en: {
    skip: "Skip to the content",
    search: "Search",
    language: "Language",
    cart: "Cart",
    freshness: "Last stock update",
    operations: "Operations",
    footer: "Items in your cart are reserved for you.",
    signIn: "Sign in",
    signInHint: "Enter your access token to continue. If you don’t have one, ask your administrator.",
    token: "Access token",
    tokenUnknown: "This token isn’t valid. Check it, or ask your administrator for a new one.",
    signInFailed: "We couldn’t sign you in. Check your connection and try again.",
    notNow: "Not now",
    signOut: "Sign out",
    storefront: "Storefront",
    unknownValue: "unknown",

    asking: "Checking stock …",
    asOf: "Stock updated {age} ago",
    cutOff: "We can’t confirm stock right now. Last updated {age} ago.",
    cutOffUnknown: "We can’t confirm stock right now. The quantities shown may be out of date.",
    recovered: "Stock is up to date again.",

    catalogue: "Our products",
    catalogueFor: "Results for “{query}”",
    results: { one: "{count} product", other: "{count} products" },
    resultsMore: "Showing the first {count} products",
    more: "Show more",
    clearSearch: "Clear search",
    nothingFound: "No products found",
    nothingFoundHint: "Try fewer words, a product code or a barcode.",
    nothingFits: "No products match these filters",
    categories: "Categories",
    allCategories: "All",
    filterAndSort: "Filter and sort",
    filterAny: "Any",
    sortBy: "Sort by",
    sortUsual: "Default",
    sortNewest: "Newest",
    sortTitle: "Name",
    sortCheapest: "Lowest price",
    sortDearest: "Highest price",
    noItems: "No products yet",
    noItemsHint: "Please come back soon. If you run this store, import your products with these commands:",
    failed: "We couldn’t load the products",
    failedHint: "Check your connection. This page keeps trying automatically.",
    tryAgain: "Try again",
    loading: "Loading …",

    inStock: { one: "{count} in stock", other: "{count} in stock" },
    inStockMany: "{count} or more in stock",
    lowStock: { one: "Only {count} left", other: "Only {count} left" },
    outOfStock: "Out of stock",
    outOfStockHere: "Out of stock at this store",
    onItsWayTo: "More stock is on its way to {place}.",
    expected: "Expected back in stock on {day}.",
    notExpected: "We don’t know yet when it will be back in stock.",
    takeFrom: "In stock at {place}",
    backorder: "Available on backorder",
    notSold: "No longer sold",
    stockUnknown: "Availability unknown",
    noPrice: "Price on request",
    priceRange: "{low} to {high}, depending on the store",
    sortByDistance: "Sort stores by distance",
    locating: "Finding your location …",
    sortedByDistance: "The nearest stores come first. Your location stays on this device.",
    noPosition: "We couldn’t get your location. Allow it in your browser, or choose a store from the list.",
    openNow: "Open now",
    closedNow: "Closed now",
    openAllDay: "Open 24 hours",
    closedAllDay: "Closed",
    storeTime: "These are the store’s local times ({zone}).",

    back: "All products",
    notFoundTitle: "Product not found",
    notFoundHint: "The link may be wrong or out of date. Try searching for the product.",
    details: "Details",
    skuLabel: "Product code",
    where: "Store",
    anywhere: "Any store",
    anywhereHint: "We choose the store for you",
    store: "Store",
    warehouse: "Warehouse",
    quantity: "Quantity",
    less: "Decrease quantity",
    moreOne: "Increase quantity",
    hold: "Add to cart",
    holding: "Adding …",
    holdNote: "Items in your cart are reserved for 10 minutes. You pay nothing yet.",
    held: { one: "{count} item is reserved for you.", other: "{count} items are reserved for you." },
    variant: "Option",
    variantsInStock: "{count} of {all} options available",
    noSuchCombination: "Not offered in this combination",
    stockByStore: "Stock in each store",
    exactCount: "{count}",
    cappedCount: "{count}+",
    priceFrom: "From {price}",
    expectedAt: "Expected at {place} on {day}.",
    estimate: "{amount} for {total}",
    heldAmount: "We have reserved {count} for you.",
    quantityWrong: "Enter an amount in {unit}, such as {example}, up to {most}.",
    toleranceNote: "We weigh or measure some items for you, so they may differ by up to {percent}%. The final price follows the actual amount.",
    totalBeforeWeighing: "Total as ordered",
    toCart: "View cart",
    changedTo: "{title}: {stock}",
    atTime: "at {time}",
    onDayAtTime: "on {day} at {time}",
    atLastReport: "at the last update",
    orMore: "{count} or more",
    offlineNone: "{units} in store {when}; can’t be reserved right now",
    notReporting: { one: "{units} in store {when}; {count} can be reserved right now", other: "{units} in store {when}; {count} can be reserved right now" },
    notReportingMany: "{units} in store {when}; {count} or more can be reserved right now",
    offlineEmpty: "None in store {when}",
    cannotReserve: "Can’t be reserved right now",
    offlineHint: "The store is offline, so we can’t check its stock. This page updates when the store is back online.",
    storeOffline: "{place} is offline.",
    storeOfflineSince: "{place} is offline. Its last update was {when}.",
    storeOfflineOrder: "Your items stay reserved, but the store may not see your order until it is back online. For a pick-up, check with the store before you go.",
    placeOrderAnyway: "Place order anyway",

    cartTitle: "Your cart",
    cartEmpty: "Your cart is empty",
    cartEmptyHint: "Add a product, and we reserve it for you for 10 minutes.",
    browse: "Browse products",
    cartLoading: "Loading your cart …",
    cartUnknown: "We couldn’t load your cart",
    cartUnknownHint: "Your items stay reserved until their time runs out. Check your connection; this page keeps trying.",
    timeLeft: "Reserved for you for another",
    timeLeftLabel: "Time left",
    timeLow: "Your reservation ends in one minute",
    extend: "Renew for 10 minutes",
    extended: "Reserved for another {time}.",
    checkOut: "Check out",
    release: "Empty cart",
    released: "Your cart is now empty.",
    remove: "Remove",
    removeItem: "Remove {title}",
    fromPlace: "from {place}",
    total: "Total",
    each: "{price} each",
    expiredTitle: "Your reservation has expired",
    expiredHint: "These items are no longer reserved for you. You can reserve them again if they are still in stock.",
    expiredAnnounce: "Your reservation has expired.",
    again: "Reserve again",
    confirmedTitle: "Order confirmed",
    order: "Order",
    yourDetails: "Your details",
    yourName: "Name",
    yourContact: "E-mail or phone",
    contactWrong: "Enter an e-mail address or a phone number.",
    handover: "Pick-up or delivery",
    pickUp: "Pick up in store",
    deliver: "Delivery",
    pickUpAt: "Pick-up store",
    deliverTo: "Address, with town and postcode",
    checkoutNote: "We keep these details with your order. You pay nothing at this step.",
    placeOrder: "Place order",
    orderTotal: "Order total",
    priceChangedFrom: "{title}: the price has changed from {before} to {now}.",
    priceChangedHint: "Your order hasn’t been placed yet. Check the new total before you continue.",
    placeOrderAtNewPrice: "Place order at the new price",
    toBePickedUp: "Pick up your order at {place}. Give the order number at the till.",
    toBeSent: "Your order will be sent from {place}.",
    partlyTitle: "Order partly completed",
    sentTitle: "Order sent",
    pickedUpTitle: "Order picked up",
    thanks: "Thank you for shopping with us.",
    cancelledTitle: "Order cancelled",
    cancelledHint: "If you didn’t expect this, contact us and give the order number.",
    cancelledLines: "Cancelled items",
    returnedLines: "Returned items",
    partlyCancelledTitle: "Order partly cancelled",
    partlySentTitle: "Order partly sent",
    partlyPickedUpTitle: "Order partly picked up",
    restCancelled: "The rest of this order was cancelled.",
    orderExpiredTitle: "Order expired",
    orderExpiredHint: "This order wasn’t paid in time, so it was cancelled. You can order the items again if they are still in stock.",
    orderPaid: "Paid",
    orderUnpaid: "Not paid yet",
    orderPartlyPaid: "Partly paid",
    orderPartlyPaidDue: "Partly paid. Still to pay: {due}",
    payBy: "Pay by {day} at {time}, or the order will be cancelled.",
    noRecordedPrice: "This order has no recorded price.",
    somePricesOnRequest: "Some items have no recorded price. Ask the store for the total.",
    totalAsOrdered: "Total before cancellations",
    paidAtTill: "Paid in store",
    refundedTotal: "Refunded",
    keepPage: "Save the link to this page to track your order.",
    pay: "Go to payment",
    keepShopping: "Continue shopping",
    // No page shows this text, but a shop's settings may name its key.
    totalToday: "Total at today’s prices",
    noOrder: "We can’t find this order",
    yourOrders: "Your orders",
    sendTo: "Deliver to {address}",
    comesBy: "Pick-up in store",
    newOrders: { one: "New order {order}", other: "{count} new orders" },
    startOver: "Start a new cart",

    problemTitle: "Something went wrong",
    INSUFFICIENT_STOCK: "Out of stock.",
    someoneFaster: "Sorry, another customer got there first.",
    notThatMany: "Not enough in stock.",
    insufficientNone: "{title}: none left.",
    insufficientSome: { one: "{title}: you asked for {asked}, but only {count} is left.", other: "{title}: you asked for {asked}, but only {count} are left." },
    storeUnreachable: "We can’t reach the store right now.",
    unreachableUnits: { one: "{title}: {count} is in a store that is offline.", other: "{title}: {count} are in a store that is offline." },
    unreachableRest: { one: "Only {count} can be reserved; you asked for {asked}.", other: "Only {count} can be reserved; you asked for {asked}." },
    takeReachable: "Add {count} instead",
    takeLeft: { one: "Add the last one", other: "Add the last {count}" },
    ITEM_NOT_FOUND: "This product is no longer sold. Please choose another.",
    ITEM_ARCHIVED: "This product is no longer sold. Please choose another.",
    LOCATION_NOT_FOUND: "We can’t find this store. Please choose another.",
    LOCATION_CLOSED: "This store isn’t taking orders. Please choose another.",
    RESERVATION_EXPIRED: "Your reservation has expired. Reserve the items again if they are still in stock.",
    RESERVATION_CLOSED: "This cart has already been ordered or emptied. Please start a new one.",
    RESERVATION_NOT_FOUND: "We can’t find your reservation. Please add the items to your cart again.",
    MAX_TTL_REACHED: "This reservation can’t be renewed again. Check out before it expires.",
    HOLD_QUOTA_EXCEEDED: "You have too many reservations. Check out or empty your cart first.",
    TOO_MANY_HOLDS: "We can’t reserve that many items right now. Choose fewer, check out or empty your cart, or try again in a few minutes.",
    NO_LEADER: "We can’t update your cart right now. Nothing has changed. Please try again in a moment.",
    OVERLOADED: "We are very busy right now. Nothing has changed. Please try again in a moment.",
    OUTCOME_UNKNOWN: "This is taking too long, and we can’t confirm that it worked. You can safely try again.",
    UNREACHABLE: "The connection failed, and we can’t confirm that it worked. You can safely try again.",
    INVALID_ARGUMENT: "We can’t accept some of these details. Check them and try again.",
    UNAUTHENTICATED: "Please sign in to continue.",
    ROLE: "You don’t have permission for this. Sign out and use another token, or ask your administrator.",
    notYet: "We can’t take orders right now. Your items stay reserved. Please try again in a few minutes.",
    PRICE_CHANGED: "A price has just changed, so your order wasn’t placed. Check the total and try again.",
    OTHER: "Something went wrong. Try again in a moment, and contact us if it keeps happening.",
  },

  "pt-BR": {
    skip: "Ir para o conteúdo",
    search: "Buscar",
    language: "Idioma",
    cart: "Carrinho",
    freshness: "Última atualização do estoque",
    operations: "Operações",
    footer: "Os itens do seu carrinho ficam reservados para você.",
    signIn: "Entrar",
    signInHint: "Informe seu token de acesso para continuar. Se você não tem um, peça ao administrador.",
    token: "Token de acesso",
    tokenUnknown: "Este token não é válido. Confira-o ou peça um novo ao administrador.",
    signInFailed: "Não foi possível entrar. Verifique a conexão e tente de novo.",
    notNow: "Agora não",
    signOut: "Sair",
    storefront: "Loja virtual",
    unknownValue: "desconhecido",

    asking: "Consultando o estoque …",
    asOf: "Estoque atualizado há {age}",
    cutOff: "Não conseguimos confirmar o estoque agora. Última atualização há {age}.",
    cutOffUnknown: "Não conseguimos confirmar o estoque agora. As quantidades podem estar desatualizadas.",
    recovered: "O estoque voltou a ser atualizado.",

    catalogue: "Nossos produtos",
    catalogueFor: "Resultados para “{query}”",
    results: { one: "{count} produto", other: "{count} produtos" },
    resultsMore: "Mostrando os primeiros {count} produtos",
    more: "Mostrar mais",
    clearSearch: "Limpar busca",
    nothingFound: "Nenhum produto encontrado",
    nothingFoundHint: "Tente menos palavras, o código do produto ou o código de barras.",
    nothingFits: "Nenhum produto corresponde a esses filtros",
    categories: "Categorias",
    allCategories: "Todas",
    filterAndSort: "Filtrar e ordenar",
    filterAny: "Todos",
    sortBy: "Ordenar por",
    sortUsual: "Padrão",
    sortNewest: "Novidades",
    sortTitle: "Nome",
    sortCheapest: "Menor preço",
    sortDearest: "Maior preço",
    noItems: "Ainda não há produtos",
    noItemsHint: "Volte em breve. Se você administra esta loja, importe os produtos com estes comandos:",
    failed: "Não foi possível carregar os produtos",
    failedHint: "Verifique a conexão. Esta página continua tentando automaticamente.",
    tryAgain: "Tentar de novo",
    loading: "Carregando …",

    inStock: { one: "{count} em estoque", other: "{count} em estoque" },
    inStockMany: "{count} ou mais em estoque",
    lowStock: { one: "Última unidade", other: "Últimas {count} unidades" },
    outOfStock: "Esgotado",
    outOfStockHere: "Esgotado nesta loja",
    onItsWayTo: "Reposição a caminho de {place}.",
    expected: "Previsão de chegada: {day}.",
    notExpected: "Ainda não há previsão de reposição.",
    takeFrom: "Disponível em {place}",
    backorder: "Sob encomenda",
    notSold: "Fora de linha",
    stockUnknown: "Disponibilidade não informada",
    noPrice: "Preço sob consulta",
    priceRange: "De {low} a {high}, conforme a loja",
    sortByDistance: "Ordenar lojas por distância",
    locating: "Buscando sua localização …",
    sortedByDistance: "As lojas mais próximas aparecem primeiro. Sua localização não sai deste aparelho.",
    noPosition: "Não conseguimos obter sua localização. Permita o acesso no navegador ou escolha uma loja da lista.",
    openNow: "Aberta agora",
    closedNow: "Fechada agora",
    openAllDay: "Aberta 24 horas",
    closedAllDay: "Fechada",
    storeTime: "Horários locais da loja ({zone}).",

    back: "Todos os produtos",
    notFoundTitle: "Produto não encontrado",
    notFoundHint: "O link pode estar errado ou desatualizado. Tente buscar o produto.",
    details: "Detalhes",
    skuLabel: "Código do produto",
    where: "Loja",
    anywhere: "Qualquer loja",
    anywhereHint: "Escolhemos a loja para você",
    store: "Loja",
    warehouse: "Depósito",
    quantity: "Quantidade",
    less: "Diminuir quantidade",
    moreOne: "Aumentar quantidade",
    hold: "Adicionar ao carrinho",
    holding: "Adicionando …",
    holdNote: "Os itens do carrinho ficam reservados por 10 minutos. Você ainda não paga nada.",
    held: { one: "{count} item reservado para você.", other: "{count} itens reservados para você." },
    variant: "Opção",
    variantsInStock: "Opções disponíveis: {count} de {all}",
    noSuchCombination: "Não existe nesta combinação",
    stockByStore: "Estoque em cada loja",
    exactCount: "{count}",
    cappedCount: "{count}+",
    priceFrom: "A partir de {price}",
    expectedAt: "Previsão de chegada em {place}: {day}.",
    estimate: "{amount} por {total}",
    heldAmount: "Reservamos {count} para você.",
    quantityWrong: "Informe a quantidade em {unit}, por exemplo {example}, até {most}.",
    toleranceNote: "Alguns itens são pesados ou medidos para você e podem variar até {percent}%. O preço final segue a quantidade entregue.",
    totalBeforeWeighing: "Total original do pedido",
    toCart: "Ver carrinho",
    changedTo: "{title}: {stock}",
    atTime: "às {time}",
    onDayAtTime: "em {day} às {time}",
    atLastReport: "na última atualização",
    orMore: "{count} ou mais",
    offlineNone: "{units} na loja {when}; não é possível reservar agora",
    notReporting: { one: "{units} na loja {when}; {count} pode ser reservado agora", other: "{units} na loja {when}; {count} podem ser reservados agora" },
    notReportingMany: "{units} na loja {when}; {count} ou mais podem ser reservados agora",
    offlineEmpty: "Nenhum na loja {when}",
    cannotReserve: "Não é possível reservar agora",
    offlineHint: "A loja está sem conexão, e não conseguimos conferir o estoque. Esta página será atualizada quando a conexão voltar.",
    storeOffline: "{place} está sem conexão.",
    storeOfflineSince: "{place} está sem conexão. A última atualização foi {when}.",
    storeOfflineOrder: "Seus itens continuam reservados, mas a loja talvez só veja o pedido quando a conexão voltar. Para retirar, confirme com a loja antes de ir.",
    placeOrderAnyway: "Fazer pedido mesmo assim",

    cartTitle: "Seu carrinho",
    cartEmpty: "Seu carrinho está vazio",
    cartEmptyHint: "Adicione um produto, e ele fica reservado para você por 10 minutos.",
    browse: "Ver produtos",
    cartLoading: "Carregando seu carrinho …",
    cartUnknown: "Não foi possível carregar seu carrinho",
    cartUnknownHint: "Seus itens continuam reservados até o fim do prazo. Verifique a conexão; esta página continua tentando.",
    timeLeft: "Reservado para você por mais",
    timeLeftLabel: "Tempo restante",
    timeLow: "Sua reserva termina em um minuto",
    extend: "Renovar por 10 minutos",
    extended: "Reservado por mais {time}.",
    checkOut: "Finalizar compra",
    release: "Esvaziar carrinho",
    released: "Seu carrinho foi esvaziado.",
    remove: "Remover",
    removeItem: "Remover {title}",
    fromPlace: "de {place}",
    total: "Total",
    each: "{price} cada",
    expiredTitle: "Sua reserva expirou",
    expiredHint: "Estes itens não estão mais reservados para você. Se ainda houver estoque, você pode reservá-los de novo.",
    expiredAnnounce: "Sua reserva expirou.",
    again: "Reservar de novo",
    confirmedTitle: "Pedido confirmado",
    order: "Pedido",
    yourDetails: "Seus dados",
    yourName: "Nome",
    yourContact: "E-mail ou telefone",
    contactWrong: "Informe um e-mail ou um número de telefone.",
    handover: "Retirada ou entrega",
    pickUp: "Retirar na loja",
    deliver: "Entrega",
    pickUpAt: "Loja de retirada",
    deliverTo: "Endereço, com cidade e CEP",
    checkoutNote: "Guardamos estes dados com o seu pedido. Nada é cobrado nesta etapa.",
    placeOrder: "Fazer pedido",
    orderTotal: "Total do pedido",
    priceChangedFrom: "{title}: o preço mudou de {before} para {now}.",
    priceChangedHint: "Seu pedido ainda não foi feito. Confira o novo total antes de continuar.",
    placeOrderAtNewPrice: "Fazer pedido com o novo preço",
    toBePickedUp: "Retire seu pedido em {place}. Informe o número do pedido no caixa.",
    toBeSent: "Seu pedido será enviado de {place}.",
    partlyTitle: "Pedido parcialmente atendido",
    sentTitle: "Pedido enviado",
    pickedUpTitle: "Pedido retirado",
    thanks: "Agradecemos a sua compra.",
    cancelledTitle: "Pedido cancelado",
    cancelledHint: "Se você não esperava por isso, fale conosco e informe o número do pedido.",
    cancelledLines: "Itens cancelados",
    returnedLines: "Itens devolvidos",
    partlyCancelledTitle: "Pedido parcialmente cancelado",
    partlySentTitle: "Pedido parcialmente enviado",
    partlyPickedUpTitle: "Pedido parcialmente retirado",
    restCancelled: "O restante deste pedido foi cancelado.",
    orderExpiredTitle: "Pedido expirado",
    orderExpiredHint: "Este pedido não foi pago no prazo e foi cancelado. Se ainda houver estoque, você pode pedir os itens de novo.",
    orderPaid: "Pago",
    orderUnpaid: "Ainda não pago",
    orderPartlyPaid: "Parcialmente pago",
    orderPartlyPaidDue: "Parcialmente pago. Falta pagar: {due}",
    payBy: "Pague até {day} às {time}, ou o pedido será cancelado.",
    noRecordedPrice: "Este pedido não tem preço registrado.",
    somePricesOnRequest: "Alguns itens não têm preço registrado. Consulte o total na loja.",
    totalAsOrdered: "Total antes dos cancelamentos",
    paidAtTill: "Pago na loja",
    refundedTotal: "Reembolsado",
    keepPage: "Guarde o link desta página para acompanhar o pedido.",
    pay: "Ir para o pagamento",
    keepShopping: "Continuar comprando",
    totalToday: "Total com os preços de hoje",
    noOrder: "Não encontramos este pedido",
    yourOrders: "Seus pedidos",
    sendTo: "Entregar em {address}",
    comesBy: "Retirada na loja",
    newOrders: { one: "Novo pedido {order}", other: "{count} novos pedidos" },
    startOver: "Começar um novo carrinho",

    problemTitle: "Algo deu errado",
    INSUFFICIENT_STOCK: "Esgotado.",
    someoneFaster: "Outro cliente reservou antes de você.",
    notThatMany: "Estoque insuficiente.",
    insufficientNone: "{title}: nenhuma unidade disponível.",
    insufficientSome: { one: "{title}: você pediu {asked}, mas só resta {count}.", other: "{title}: você pediu {asked}, mas só restam {count}." },
    storeUnreachable: "A loja está sem conexão no momento.",
    unreachableUnits: { one: "{title}: {count} está em uma loja sem conexão.", other: "{title}: {count} estão em uma loja sem conexão." },
    unreachableRest: { one: "Só {count} pode ser reservado; você pediu {asked}.", other: "Só {count} podem ser reservados; você pediu {asked}." },
    takeReachable: "Adicionar só {count}",
    takeLeft: { one: "Adicionar a última unidade", other: "Adicionar as últimas {count}" },
    ITEM_NOT_FOUND: "Este produto não é mais vendido. Escolha outro.",
    ITEM_ARCHIVED: "Este produto não é mais vendido. Escolha outro.",
    LOCATION_NOT_FOUND: "Não encontramos esta loja. Escolha outra.",
    LOCATION_CLOSED: "Esta loja não está aceitando pedidos. Escolha outra.",
    RESERVATION_EXPIRED: "Sua reserva expirou. Reserve os itens de novo, se ainda houver estoque.",
    RESERVATION_CLOSED: "Este carrinho já foi finalizado ou esvaziado. Comece um novo.",
    RESERVATION_NOT_FOUND: "Não encontramos sua reserva. Adicione os itens ao carrinho de novo.",
    MAX_TTL_REACHED: "Esta reserva não pode mais ser renovada. Finalize a compra antes que ela expire.",
    HOLD_QUOTA_EXCEEDED: "Você tem reservas demais. Finalize a compra ou esvazie o carrinho primeiro.",
    TOO_MANY_HOLDS: "Não podemos reservar tantos itens agora. Escolha menos, finalize ou esvazie o carrinho, ou tente de novo em alguns minutos.",
    NO_LEADER: "Não conseguimos atualizar seu carrinho agora. Nada mudou. Tente de novo em instantes.",
    OVERLOADED: "Estamos com muitos acessos agora. Nada mudou. Tente de novo em instantes.",
    OUTCOME_UNKNOWN: "A resposta demorou, e não conseguimos confirmar se deu certo. Você pode tentar de novo com segurança.",
    UNREACHABLE: "A conexão falhou, e não conseguimos confirmar se deu certo. Você pode tentar de novo com segurança.",
    INVALID_ARGUMENT: "Não foi possível aceitar alguns destes dados. Confira-os e tente de novo.",
    UNAUTHENTICATED: "Entre para continuar.",
    ROLE: "Você não tem permissão para isso. Saia e use outro token, ou fale com o administrador.",
    notYet: "Não podemos receber pedidos agora. Seus itens continuam reservados. Tente de novo em alguns minutos.",
    PRICE_CHANGED: "Um preço acabou de mudar, e seu pedido não foi feito. Confira o total e tente de novo.",
    OTHER: "Algo deu errado. Tente de novo em instantes e, se o problema continuar, fale conosco.",
  },
};

"""##
        ),
    ]
}
