// The lines of the slip. They are changed in place: a field that was replaced would lose what is being typed or scanned.
import { h, say } from "./dom.js";
import { money, t } from "./text.js";
import { bound, home } from "./tillask.js";
import { priceOf } from "./tillmoney.js";
import { quantityInput, readQuantity } from "./tillquantity.js";
import { known } from "./tillshelf.js";
import { least, most, remove, set } from "./tillslip.js";
import { slip, soldLine } from "./tillstate.js";
import { isOffline, saleText, sellable, stockText } from "./tillstock.js";

const list = document.getElementById("lines");
const rows = new Map();

function note(line) {
  const item = known.get(line.sku);
  if (line.quantity + (slip.mode === "count" ? line.damaged : 0) > bound()) return [t("tillReally"), true];
  if (slip.sale) return [t("tillSoldLine", soldLine(line.sku)), false];
  // Who counts isn't told what to find.
  if (!item || slip.mode === "count") return ["", false];
  if (slip.mode !== "sell") return [stockText(item), false];
  return [saleText(item), line.quantity > sellable(item) || item.state === "ARCHIVED"];
}

/** How the slip's own lines are shown and edited. A transfer has an editor with the same members. */
const slipEditor = {
  note,
  set: (line, units, field) => set(line, units, field),
  remove: (line) => remove(line),
  least: () => least(),
  most: (line) => most(line.sku),
  last: () => slip.last,
  hasDamaged: () => slip.mode === "count",
  sum: (line) => (slip.mode === "sell" && !line.price ? t("tillNoPrice") : money(priceOf(line), line.quantity)),
};

function makeRow(line, editor) {
  const hasDamaged = editor.hasDamaged();
  const button = (label, sign, act, kind) => h("button", {
    type: "button", class: kind, "aria-label": t(label, line), onclick: () => { act(); home(); },
  }, sign);
  function stepper(field, label, less, more) {
    const input = quantityInput({
      role: "spinbutton", "aria-label": t(label, line),
      // Refused text stays in the field, and stops the large button until someone corrects it.
      onblur: () => { if (rows.has(line)) input.ariaInvalid = String(!editor.set(line, readQuantity(input.value), field)); },
      onkeydown: (event) => {
        const act = { Enter: home, ArrowUp: step(1), ArrowDown: step(-1) }[event.key];
        if (act) { event.preventDefault(); act(); }
      },
    });
    const show = () => Object.assign(input, { value: line[field], ariaValueNow: line[field], ariaInvalid: "false" });
    const step = (units) => () => { editor.set(line, Math.max(editor.least(), line[field] + units), field); show(); };
    return { field, input, show, shown: null, node: h("div", { class: "stepper" }, button(less, "−", step(-1)), input, button(more, "+", step(1))) };
  }
  const steppers = hasDamaged
    ? [stepper("quantity", "tillGoodQuantity", "tillLess", "tillMoreOf"), stepper("damaged", "tillDamagedQuantity", "tillLessDamaged", "tillMoreDamaged")]
    : [stepper("quantity", "tillQuantity", "tillLess", "tillMoreOf")];
  const captioned = ({ field, node }) => h("div", { class: "captioned" },
    h("span", { "aria-hidden": "true" }, t(field === "damaged" ? "tillDamagedUnits" : "tillGood")), node);
  const [sum, left] = [h("span", { class: "line-sum" }), h("span", { class: "line-left" })];
  const node = h("li", { class: "line", "data-sku": line.sku, "data-split": hasDamaged }, h("span", { class: "line-title" }, line.title), sum, left,
    h("div", { class: "line-tools" },
      hasDamaged ? steppers.map(captioned) : steppers[0].node,
      button("tillRemove", "×", () => editor.remove(line), "remove")));
  let drawnOf = [];
  /** Whether its quantity is new. */
  function draw() {
    // A scan changes one line of up to 200.
    const isLast = editor.last() === line.sku;
    const of = [line.quantity, line.damaged, line.expected, line.limit, line.price, isLast, slip.mode, slip.sale, known.get(line.sku), bound(), isOffline()];
    if (of.every((one, index) => one === drawnOf[index])) return false;
    drawnOf = of;
    const [text, isOver] = editor.note(line);
    say(left, text);
    say(sum, editor.sum(line));
    node.toggleAttribute("data-over", isOver);
    // On a phone, only a few words fit beside the stepper.
    node.toggleAttribute("data-long", text.length > 18);
    node.toggleAttribute("data-last", isLast);
    for (const { input } of steppers) Object.assign(input, { ariaValueMin: editor.least(), ariaValueMax: editor.most(line) });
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

/** Returns the first field that still shows a refused quantity, or null. */
export const refusedField = () => list.querySelector('input[aria-invalid="true"]');

export function drawLines(lines, editor = slipEditor) {
  for (const [line, row] of rows) {
    if (lines.includes(line) && row.hasDamaged === editor.hasDamaged()) continue;
    rows.delete(line);
    row.node.remove();
  }
  for (const line of lines) if (!rows.has(line)) rows.set(line, makeRow(line, editor));
  const changed = lines.filter((line) => rows.get(line).draw());
  rows.get(changed.find((line) => line.sku === editor.last()))?.node.scrollIntoView({ block: "nearest" });
}
