// The operations page: asks its node once a second, and only looks.
import { refreshStores, storeProblems } from "./agents.js";
import { get, moment, since } from "../shared/api.js";
import { announce, h, say } from "../shared/dom.js";
import { refreshJournal } from "./journal.js";
import { duration, membersTable, nodesTable, verdict } from "./nodes.js";
import { presentable, reasonLabel } from "../shared/reasons.js";
import { offerSignOut } from "../shared/signin.js";
import { age, number, onLanguage, startLanguage, t, timeOfDay } from "../shared/text.js";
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
startLanguage();
document.title = `${t("opsTitle")} · Estoque`;
offerSignOut();
run();
