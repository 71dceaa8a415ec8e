// Charts of the back office. The pointer and the arrow keys read single values.
import { h, s, say } from "../shared/dom.js";
import { number, t } from "../shared/text.js";

/**
 * @typedef {object} Point
 * @property {string} label
 * @property {number} value
 * @property {number} [time] For steps: the milliseconds since 1970 from which the value holds.
 * @property {number} [previous] For bars: the value one period earlier, which a line across the bar marks.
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
  const values = points.flatMap(({ value, previous = value }) => [value, previous]);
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
  const earlier = s("path", { class: "plot-previous",
    d: points.map(({ previous }, index) => (previous ? `M${xs[index] - slot * 0.45} ${y(previous)}h${slot * 0.9}` : "")).join("") });
  const cursor = s("path", { class: "plot-cursor" });
  const readout = h("p", { class: "plot-readout number small", role: "status" });
  let chosen = -1;
  /** @param {number} index */
  const pick = (index) => {
    chosen = index;
    const point = points[index];
    cursor.setAttribute("d", point ? `M${xs[index]} 0V${HEIGHT}` : "");
    const notes = [point?.isIncomplete && t("officeIncomplete"), point?.previous && `${t("reportsBefore")} ${format(point.previous)}`].filter(Boolean);
    say(readout, point ? `${point.label}: ${format(point.value)}${notes.length ? ` (${notes.join("; ")})` : ""}` : "");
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
    "aria-label": t("officeChart", { label, most: format(Math.max(bottom, ...points.map(({ value }) => value))) }),
    onpointermove: follow, onpointerdown: follow, onkeydown: step, onblur: () => pick(-1),
  }, s("path", { class: "plot-grid", d: [top, (top + bottom) / 2, bottom, 0].map((value) => `M0 ${y(value)}H${WIDTH}`).join("") }), marks, earlier, cursor);
  const ends = points.length > 1 ? [points[0], points.at(-1)] : points;
  return h("figure", { class: "plot" }, readout,
    h("div", { class: "plot-values muted number", "aria-hidden": "true" }, [top, (top + bottom) / 2, bottom].map((value) => h("span", {}, format(value)))),
    picture,
    h("div", { class: "plot-labels muted", "aria-hidden": "true" }, ends.map((point) => h("span", {}, point.label))),
    points.some(({ previous }) => previous) && h("figcaption", { class: "plot-key muted small" }, t("reportsPrevious")));
}

/**
 * Returns a horizontal bar for a table's cell, which shows a value's share of the largest one.
 * @param {number} value
 * @param {number} most
 */
export const shareBar = (value, most) => s("svg", { class: "share", viewBox: "0 0 100 1", preserveAspectRatio: "none", "aria-hidden": "true" },
  s("rect", { height: 1, width: most > 0 ? Math.max(0, (100 * value) / most) : 0 }));
