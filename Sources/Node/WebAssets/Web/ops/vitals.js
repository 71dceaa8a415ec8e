// The hour that the node keeps of itself, as charts.
import { get } from "../shared/api.js";
import { chart } from "./chart.js";
import { number, t } from "../shared/text.js";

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
