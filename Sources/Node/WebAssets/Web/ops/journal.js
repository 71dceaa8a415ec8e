// The newest rows of the journal, as they are written; filtered, and further back on request.
import { get } from "../shared/api.js";
import { h, say } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { table } from "./nodes.js";
import { presentable, reasonLabel, splitReason } from "../shared/reasons.js";
import { hasText, named, number, onLanguage, t, timeOfDay } from "../shared/text.js";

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
function cause(reason) {
  const { code, entry } = splitReason(reason);
  return hasText(`cause_${code}`) ? [t(`cause_${code}`), entry && t("ofEntry", { entry })].filter(Boolean).join(" ") : reason;
}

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
const KINDS_BY_REASON = { "SUBMIT_FACTS CONNECTED": "storeConnected", "RELEASE UNPAID": "orderExpired", "REVERSE_DELIVERY SUPPLIER_RETURN": "cause_SUPPLIER_RETURN" };
const kindName = (entry) => named(KINDS_BY_REASON[`${entry.kind} ${splitReason(entry.reason).code}`] ?? entry.kind, "otherKind");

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
