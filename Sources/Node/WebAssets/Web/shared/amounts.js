// Quantities and unit prices as customers read and enter them: "3", "500 g", "€24.90/kg".
import { h } from "./dom.js";
import { formatQuantity, isMeasured, parseQuantity, quantityText, unitSymbol, wholeUnit } from "./measure.js";
import { money, t } from "./text.js";

/** @typedef {import("./measure.js").Measured} Measured */

const PIECES_MAX = 99;
/** A cart's line holds at most this many whole units. */
const UNITS_MAX = 1000;
/** @type {Map<unknown, string>} */
const THOUSANDTHS = new Map([["kg", "g"], ["l", "ml"]]);

/**
 * Returns a quantity for a text's `{count}`: a number for pieces, so that the plural fits, and otherwise text such as "500 g".
 * @param {number} quantity
 * @param {Measured} measure
 */
export function amount(quantity, measure) {
  if (!isMeasured(measure)) return quantity;
  const small = THOUSANDTHS.get(measure?.unit);
  const one = wholeUnit(measure);
  if (!small || quantity <= 0 || quantity >= one || one > 1000) return formatQuantity(quantity, measure, { minimumFractionDigits: 0 });
  return formatQuantity(quantity * (1000 / one), { unit: small });
}

/**
 * Returns the price of one piece or one whole unit, or "" if there is none.
 * @param {{ amount: number, currency: string } | null | undefined} price
 * @param {Measured} measure
 */
export const unitPrice = (price, measure) => (price && isMeasured(measure) ? `${money(price)}/${unitSymbol(measure)}` : money(price));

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
  const kind = isPieces ? { type: "number", inputmode: "numeric", min: 1, max: most } : { type: "text", inputmode: "decimal", autocomplete: "off" };
  const input = h("input", {
    ...kind, class: "stepper-value number", value: quantityText(initial, measure), onchange: typed,
    "aria-label": isPieces ? label : `${label} (${unitSymbol(measure)})`,
  });
  let value = initial;

  /** @param {number} next */
  function set(next) {
    value = Math.min(Math.max(next, 1), most);
    input.value = quantityText(value, measure);
    input.setCustomValidity("");
    changed(value);
  }

  function typed() {
    if (isPieces) return set(Math.round(Number(input.value)) || 1);
    const next = parseQuantity(input.value, measure);
    if (next >= 1 && next <= most) return set(next);
    const example = quantityText(firstQuantity(measure), measure);
    input.setCustomValidity(t("quantityWrong", { unit: unitSymbol(measure), example, most: amount(most, measure) }));
    input.reportValidity();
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
    node: h("div", { class: "stepper" }, step(-stride, "−", t("less")), input, unit, step(stride, "+", t("moreOne"))),
    set,
    get value() { return value; },
  };
}
