// The line at the foot: whether what is shown is up to date, counted on from the node's last certificate.
import { moment, since } from "../shared/api.js";
import { announce, say } from "../shared/dom.js";
import { age, shortDay, t, time } from "../shared/text.js";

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

/** A past moment in words: "at 14:05", with the day if that isn't today. */
export const atMoment = (date) => t(date.toDateString() === new Date().toDateString() ? "atTime" : "onDayAtTime", { day: shortDay(date), time: time(date) });

/** A shop's own texts may use `{age}`. */
const worded = (key, milliseconds) => t(key, { age: age(milliseconds), when: atMoment(new Date(Date.now() - milliseconds)) });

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
    if (next === "old" && !strip.hidden) announce(milliseconds === null ? t("cutOffUnknown") : worded("cutOff", milliseconds));
    if (next === "fresh" && state === "old" && !strip.hidden) announce(t("recovered"));
    state = next;
    strip.dataset.state = next;
    document.dispatchEvent(new CustomEvent("freshness", { detail: next }));
  }
  if (next === "waiting") say(text, t("asking"));
  else if (milliseconds === null) say(text, t("cutOffUnknown"));
  else say(text, worded(next === "old" ? "cutOff" : "asOf", milliseconds));
  strip.dataset.node = certificate?.node ?? "";
}

const calm = matchMedia("(prefers-reduced-motion: reduce)");
/** Counts on by itself. */
export function startFreshness() {
  draw();
  setTimeout(startFreshness, calm.matches ? 1000 : 250);
}
