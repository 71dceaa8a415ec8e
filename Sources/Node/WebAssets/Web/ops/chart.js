// Lines over time in SVG, with axes; the pointer and the arrow keys read values off them.
import { h, s, say } from "../shared/dom.js";
import { t, time, timeOfDay } from "../shared/text.js";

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
