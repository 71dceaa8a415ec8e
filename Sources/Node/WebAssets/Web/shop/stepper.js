// The field in which a customer chooses how much to buy.
import { amount } from "../shared/amounts.js";
import { h } from "../shared/dom.js";
import { isMeasured, quantityText, unitSymbol, wholeUnit } from "../shared/measure.js";
import { quantityField } from "../shared/quantity.js";
import { t } from "../shared/text.js";

/** @typedef {import("../shared/measure.js").Measured} Measured */

const PIECES_MAX = 99;
/** A cart's line holds at most this many whole units. */
const UNITS_MAX = 1000;

/**
 * Returns the quantity that a product's page offers first: one piece, or half a unit.
 * @param {Measured} measure
 */
export const firstQuantity = (measure) => Math.ceil(wholeUnit(measure) / 2);

/**
 * Returns a field for a quantity, with a step down and a step up beside it.
 *
 * A wrong number of pieces is corrected. A wrong weight is reported instead, because no guess at it is safe.
 * @param {number} initial
 * @param {Measured} measure
 * @param {(quantity: number) => void} changed
 * @param {string} label
 */
export function stepper(initial, measure, changed, label = t("quantity")) {
  const isPieces = !isMeasured(measure);
  const most = isPieces ? PIECES_MAX : UNITS_MAX * wholeUnit(measure);
  const stride = Math.ceil(wholeUnit(measure) / 10);
  const example = quantityText(firstQuantity(measure), measure);
  const field = quantityField(measure, {
    value: initial, min: 1, max: most, required: true, class: "stepper-value number", onchange: typed,
    hint: isPieces ? undefined : t("quantityWrong", { unit: unitSymbol(measure), example, most: amount(most, measure) }),
    "aria-label": isPieces ? label : `${label} (${unitSymbol(measure)})`,
  });
  let value = initial;

  /** @param {number} next */
  function set(next) {
    value = Math.min(Math.max(next, 1), most);
    field.set(value);
    changed(value);
  }

  function typed() {
    if (isPieces) set(Number.isNaN(field.get()) ? value : field.get() ?? 1);
    else if (field.control.reportValidity()) set(field.get());
  }

  /**
   * @param {number} by
   * @param {string} sign
   * @param {string} name
   */
  const step = (by, sign, name) => h("button", {
    type: "button", class: "stepper-step", "aria-label": name, onclick: () => set(value + by > 0 ? value + by : value),
  }, sign);
  const unit = !isPieces && h("span", { class: "stepper-unit", "aria-hidden": "true" }, unitSymbol(measure));
  return {
    node: h("div", { class: "stepper" }, step(-stride, "−", t("less")), field.control, unit, step(stride, "+", t("moreOne"))),
    set,
    get value() { return value; },
  };
}
