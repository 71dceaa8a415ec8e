// The lines of the slip. They are changed in place: a field that was replaced would lose what is being typed or scanned.
import { h, say } from "./dom.js";
import { money, t } from "./text.js";
import { bound, home } from "./tillask.js";
import { priceOf } from "./tillmoney.js";
import { inStock, known } from "./tillshelf.js";
import { least, most, remove, set } from "./tillslip.js";
import { slip, soldLine } from "./tillstate.js";

const list = document.getElementById("lines");
const rows = new Map();

function note(line) {
  const item = known.get(line.sku);
  if (line.quantity > bound()) return [t("tillReally"), true];
  if (slip.sale) return [t("tillSoldLine", soldLine(line.sku)), false];
  // Who counts isn't told what to find.
  if (!item || slip.mode === "count") return ["", false];
  return [t("tillLeft", { count: inStock(item) }), slip.mode === "sell" && line.quantity > inStock(item)];
}

function makeRow(line) {
  const button = (label, sign, act, kind) => h("button", {
    type: "button", class: kind, "aria-label": t(label, line), onclick: () => { act(); home(); },
  }, sign);
  const input = h("input", {
    type: "number", inputmode: "numeric", "aria-label": t("tillQuantity", line),
    onfocus: () => input.select(),
    onblur: () => { if (rows.has(line)) set(line, input.valueAsNumber); input.value = line.quantity; },
    onkeydown: (event) => { if (event.key === "Enter") { event.preventDefault(); home(); } },
  });
  const [sum, left] = [h("span", { class: "line-sum" }), h("span", { class: "line-left" })];
  const node = h("li", { class: "line", "data-sku": line.sku }, h("span", { class: "line-title" }, line.title), sum, left,
    h("div", { class: "line-tools" },
      h("div", { class: "stepper" },
        button("tillLess", "−", () => set(line, line.quantity - 1)), input, button("tillMoreOf", "+", () => set(line, line.quantity + 1))),
      button("tillRemove", "×", () => remove(line), "remove")));
  let shown = null;
  let drawnOf = [];
  /** Whether its quantity is new. */
  function draw() {
    // A scan changes one line of up to 200.
    const of = [line.quantity, line.price, slip.last === line.sku, slip.mode, slip.sale, known.get(line.sku), bound()];
    if (of.every((one, index) => one === drawnOf[index])) return false;
    drawnOf = of;
    const [text, isOver] = note(line);
    say(left, text);
    say(sum, slip.mode === "sell" && !line.price ? t("tillNoPrice") : money(priceOf(line), line.quantity));
    node.toggleAttribute("data-over", isOver);
    node.toggleAttribute("data-last", slip.last === line.sku);
    Object.assign(input, { min: least(), max: most(line.sku) });
    if (shown === line.quantity) return false;
    input.value = shown = line.quantity;
    return true;
  }
  list.append(node);
  return { node, draw };
}

export function drawLines(lines) {
  for (const [line, row] of rows) {
    if (lines.includes(line)) continue;
    rows.delete(line);
    row.node.remove();
  }
  for (const line of lines) if (!rows.has(line)) rows.set(line, makeRow(line));
  const changed = lines.filter((line) => rows.get(line).draw());
  rows.get(changed.find((line) => line.sku === slip.last))?.node.scrollIntoView({ block: "nearest" });
}
