// The lines of the slip. They are changed in place: a field that was replaced would lose what is being typed or scanned.
import { unitPrice } from "../shared/amounts.js";
import { h, say } from "../shared/dom.js";
import { isMeasured, parseQuantity, quantityText, unitSymbol, wholeUnit } from "../shared/measure.js";
import { money, t } from "../shared/text.js";
import { bound, home } from "./ask.js";
import { costOf } from "./costs.js";
import { askElsewhere } from "./elsewhere.js";
import { known } from "./items.js";
import { quantified, worthOf } from "./measure.js";
import { discountOf, labelled, priceOf } from "./money.js";
import { askDiscount } from "./money-ask.js";
import { quantityInput } from "./quantity.js";
import { least, most, ordered, remove, set, unitsOf } from "./slip.js";
import { isPaying, slip, soldLine } from "./state.js";
import { isCashier } from "./status.js";
import { isOffline, saleText, sellable, stockText } from "./stock.js";

/** @typedef {import("./state.js").Line & {expected?: number, limit?: number, isInvoiced?: boolean}} Line */
/** @typedef {"quantity" | "damaged"} Field */

/**
 * @typedef {object} Editor How lines are shown and edited. The slip has one, and a transfer has another.
 * @property {(line: Line) => [string, boolean]} note The text under the title, and whether it is a warning.
 * @property {(line: Line, units: number, field: Field) => boolean} set Returns whether the number was accepted.
 * @property {(line: Line) => void} remove
 * @property {() => number} least
 * @property {(line: Line) => number} most
 * @property {() => string} last
 * @property {() => boolean} hasDamaged
 * @property {(line: Line) => string} sum
 */

const list = document.getElementById("lines");
const rows = new Map();

/** @type {Editor["note"]} */
function note(line) {
  const item = known.get(line.sku);
  if (slip.order) return [quantified(most(line.sku) > ordered(line.sku) ? "tillOrderedUpTo" : "tillOrdered", { count: ordered(line.sku), most: most(line.sku) }, line), false];
  if (slip.sale) return [soldLine(line.sku) ? quantified("tillSoldLine", soldLine(line.sku), line) : t("tillNotSold"), line.quantity > most(line.sku)];
  if (line.quantity + (slip.mode === "count" ? line.damaged : 0) > bound(line)) return [t("tillReally"), true];
  // Who counts isn't told what to find.
  if (!item || slip.mode === "count") return ["", false];
  if (slip.mode !== "sell") return [stockText(item), false];
  return [(isMeasured(line) && line.price ? `${unitPrice(line.price, line)} · ` : "") + saleText(item),  unitsOf(line.sku) > sellable(item) || item.state === "ARCHIVED"];
}

/** @param {Line} line */
function netWorth(line) {
  const worth = worthOf(line, priceOf(line) ?? null);
  return worth && { ...worth, amount: worth.amount - discountOf(line) };
}

/** @param {Line} line */
function discountText(line) {
  const amount = discountOf(line);
  if (!amount) return "";
  return `${t("tillDiscount")}${line.discount ? `: ${labelled(line.discount.label)}` : ""} ${money({ ...priceOf(line), amount: -amount })}`;
}

/** @type {Editor} */
const slipEditor = {
  note,
  set: (line, units, field) => set(line, units, field),
  remove: (line) => remove(line),
  least: () => least(),
  most: (line) => most(line.sku),
  last: () => slip.last,
  hasDamaged: () => slip.mode === "count",
  sum: (line) => (isPaying() && !line.price ? t("tillNoPrice") : money(costOf(line) ?? netWorth(line))),
};

/**
 * @param {Line} line
 * @param {Editor} editor
 */
function makeRow(line, editor) {
  const hasDamaged = editor.hasDamaged();
  /** @type {(label: string, sign: string, act: () => void, kind?: string) => HTMLElement} */
  const button = (label, sign, act, kind) => h("button", {
    type: "button", class: kind, "aria-label": t(label, line), onclick: () => { act(); home(); },
  }, sign);
  /**
   * @param {Field} field
   * @param {string} label
   * @param {string} less
   * @param {string} more
   */
  function stepper(field, label, less, more) {
    const input = quantityInput({
      role: "spinbutton", "aria-label": isMeasured(line) ? `${t(label, line)} (${unitSymbol(line)})` : t(label, line),
      // Refused text stays in the field, and stops the large button until someone corrects it.
      onblur: () => { if (rows.has(line)) input.setAttribute("aria-invalid", String(!editor.set(line, parseQuantity(input.value, line), field))); },
      onkeydown: (/** @type {KeyboardEvent} */ event) => {
        const act = { Enter: home, ArrowUp: step(1), ArrowDown: step(-1) }[event.key];
        if (act) { event.preventDefault(); act(); }
      },
    }, line);
    const show = () => Object.assign(input, { value: quantityText(line[field], line), ariaValueNow: line[field] / wholeUnit(line), ariaInvalid: "false" });
    const step = (/** @type {number} */ units) => () => { editor.set(line, Math.max(editor.least(), line[field] + units), field); show(); };
    // A weight is typed, so it has its unit in place of the buttons.
    const parts = isMeasured(line) ? [input, h("span", { "aria-hidden": "true" }, unitSymbol(line))] : [button(less, "−", step(-1)), input, button(more, "+", step(1))];
    return { field, input, show, shown: NaN, node: h("div", { class: "stepper", "data-measured": isMeasured(line) }, parts) };
  }
  const steppers = hasDamaged
    ? [stepper("quantity", "tillGoodQuantity", "tillLess", "tillMoreOf"), stepper("damaged", "tillDamagedQuantity", "tillLessDamaged", "tillMoreDamaged")]
    : [stepper("quantity", "tillQuantity", "tillLess", "tillMoreOf")];
  /** @param {{field: Field, node: HTMLElement}} stepper */
  const captioned = ({ field, node }) => h("div", { class: "captioned" },
    h("span", { "aria-hidden": "true" }, t(field === "damaged" ? "tillDamagedUnits" : "tillGood")), node);
  const [sum, left] = [h("span", { class: "line-sum" }), h("span", { class: "line-left" })];
  const off = h("span", { class: "line-off" });
  const discount = h("button", { type: "button", class: "line-discount", "aria-label": t("tillDiscountOn", line), onclick: () => askDiscount(line) }, "%");
  const elsewhere = h("button", {
    type: "button", class: "elsewhere", "aria-label": t("tillElsewhereOf", line), onclick: () => askElsewhere([known.get(line.sku)], line.title),
  }, t("tillElsewhere"));
  const node = h("li", { class: "line", "data-sku": line.sku, "data-split": hasDamaged }, h("span", { class: "line-title" }, line.title),
    h("div", { class: "line-end" }, discount, sum), h("div", { class: "line-notes" }, left, off, elsewhere),
    h("div", { class: "line-tools" },
      hasDamaged ? steppers.map(captioned) : steppers[0].node,
      button("tillRemove", "×", () => editor.remove(line), "remove")));
  /** @type {unknown[]} */
  let drawnOf = [];
  /**
   * Returns whether the line's quantity is new.
   * @param {boolean} isLast
   */
  function draw(isLast) {
    // A scan changes one line of up to 200.
    const of = [line.quantity, isMeasured(line) && unitsOf(line.sku), line.damaged, line.expected, line.limit, line.isInvoiced, line.price, line.cost, line.discount, isCashier(), isLast, slip.mode, slip.sale, known.get(line.sku), bound(), isOffline()];
    if (of.every((one, index) => one === drawnOf[index])) return false;
    drawnOf = of;
    const [text, isOver] = editor.note(line);
    say(left, text);
    say(sum, editor.sum(line));
    say(off, discountText(line));
    discount.hidden = slip.mode !== "sell" || !line.price;
    elsewhere.hidden = slip.mode !== "sell" || !isOver || !known.has(line.sku);
    node.toggleAttribute("data-over", isOver);
    // On a phone, only a few words fit beside the stepper.
    node.toggleAttribute("data-long", text.length > 18 || off.textContent !== "" || !elsewhere.hidden);
    node.toggleAttribute("data-last", isLast);
    for (const { input } of steppers) Object.assign(input, { ariaValueMin: editor.least() / wholeUnit(line), ariaValueMax: editor.most(line) / wholeUnit(line) });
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

/**
 * @param {Line[]} lines
 * @param {Editor} editor
 */
export function drawLines(lines, editor = slipEditor) {
  for (const [line, row] of rows) {
    if (lines.includes(line) && row.hasDamaged === editor.hasDamaged()) continue;
    rows.delete(line);
    row.node.remove();
  }
  for (const line of lines) if (!rows.has(line)) rows.set(line, makeRow(line, editor));
  const last = lines.filter((line) => line.sku === editor.last()).at(-1);
  const changed = lines.filter((line) => rows.get(line).draw(line === last));
  if (changed.includes(last)) rows.get(last).node.scrollIntoView({ block: "nearest" });
}
