// A store's opening hours, which apply in the store's own time zone.
import { h } from "../shared/dom.js";
import { dateFormat, t } from "../shared/text.js";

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
