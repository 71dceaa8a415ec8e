// How it stands with the store's agent: by its stream, or by asking while there is none.
import { get, moment, since as elapsed } from "../shared/api.js";
import { announce, say } from "../shared/dom.js";
import { age, named, t, time } from "../shared/text.js";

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
/** A cashier sees no costs and sets no prices, which the agent enforces. */
export const isCashier = () => agent.status?.role === "cashier";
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
  const hasMoved = !before || ["sequence", "position", "acknowledged", "state", "role"].some((name) => before[name] !== status[name])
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
