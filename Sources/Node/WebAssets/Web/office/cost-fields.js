// How costs are shown and entered. A unit cost and its total stand side by side, so that neither is taken for the other.
import { MINOR_UNIT, parseUnitCost, share, totalCost, unitCostInput, unitCostOf, unitCostText } from "../shared/costs.js";
import { h } from "../shared/dom.js";
import { isMeasured, parseQuantity, quantityText, unitSymbol, wholeUnit } from "../shared/measure.js";
import { readReport, session } from "./data.js";
import { field, input, Invalid } from "./forms.js";
import { titleOf } from "./lines.js";
import { decimalsOf, money, t } from "../shared/text.js";

/** @typedef {import("../shared/measure.js").Measured} Measured */

const unknown = () => h("span", { class: "muted" }, t("costUnknown"));

/**
 * @param {number | null | undefined} total
 * @param {string} currency
 */
export const totalCell = (total, currency) => (total ? money({ amount: total, currency }) : unknown());

/**
 * @param {number | null | undefined} total The cost of the quantity in minor units, which may have a fraction.
 * @param {number} quantity
 * @param {string} currency
 * @param {Measured} measure
 */
export const unitCostCell = (total, quantity, currency, measure) => (total && quantity > 0
  ? unitCostText(share(unitCostOf(Math.round(total * MINOR_UNIT), quantity, measure), 1, MINOR_UNIT), currency, measure) : unknown());

/**
 * Returns the cost of some quantity of an order's line. The total of a few units has lost the fraction of their cost.
 * @param {API.ListedPurchaseOrder["lines"][number]} line
 * @param {string} currency
 * @returns {{ cost: number | null, quantity: number }}
 */
export function rateOf(line, currency) {
  const unitCost = Math.round(Number(line.unitCost ?? 0) * 10 ** decimalsOf(currency) * MINOR_UNIT);
  return unitCost > 0 && totalCost(unitCost, line.ordered, line) === line.cost
    ? { cost: unitCost, quantity: wholeUnit(line) * MINOR_UNIT } : { cost: line.cost, quantity: line.ordered };
}

/** @param {Measured} measure */
export const unitCostLabel = (measure) => (isMeasured(measure) ? t("costPerMeasure", { unit: unitSymbol(measure) }) : t("costPerUnit"));

/**
 * Returns a field for a cost with fractions of a minor unit. `get` returns null if it is empty, or throws `Invalid`.
 * @param {() => string} currency
 * @param {Record<string, unknown>} [attributes]
 */
export function exactCostField(currency, attributes) {
  const control = input("", { inputmode: "decimal", class: "decimal", ...attributes });
  const get = () => {
    const cost = control.value.trim() ? parseUnitCost(control.value, currency()) : null;
    if (Number.isNaN(cost)) throw new Invalid(t("officeBadNumber", { example: unitCostInput(1250 * MINOR_UNIT, currency()) }), control);
    return cost;
  };
  /** @param {number | null} cost */
  const set = (cost) => { control.value = cost === null ? "" : unitCostInput(cost, currency()); };
  return { control, get, set };
}

/**
 * Returns the fields of a line's unit cost and total. The one that the user typed last stays, and the other follows it.
 * `get` returns the total, or null if there is none, or throws `Invalid`. Call `follow` when the quantity has changed.
 * @param {{ sku: string, title?: string | null } & Measured} item
 * @param {() => string} currency
 * @param {() => number} quantity Returns NaN or 0 while there is none.
 * @param {{ cost: number | null, quantity: number }} [start] The cost of some quantity, at whose rate the fields start.
 */
export function costFields(item, currency, quantity, start) {
  /** @param {string} column */
  const label = (column) => t("linesField", { column, title: titleOf(item) });
  const minor = () => ({ decimals: decimalsOf(currency()) });
  /** @type {"unit" | "total" | null} */
  let typed = null;
  /** @param {"unit" | "total"} name */
  const onInput = (name) => () => {
    typed = name;
    follow();
  };
  const unit = exactCostField(currency, { "aria-label": label(unitCostLabel(item)), oninput: onInput("unit") });
  const total = input("", { inputmode: "decimal", class: "decimal", "aria-label": label(t("costTotal")), oninput: onInput("total") });
  /** @param {number} amount */
  const setTotal = (amount) => { total.value = Number.isNaN(amount) ? "" : quantityText(amount, minor()); };

  function follow() {
    const units = quantity();
    if (typed === "total") {
      const amount = parseQuantity(total.value, minor());
      unit.set(units > 0 && amount >= 0 ? unitCostOf(amount, units, item) : null);
    } else if (typed === "unit") {
      const cost = parseUnitCost(unit.control.value, currency());
      setTotal(units > 0 && cost >= 0 ? totalCost(cost, units, item) : Number.NaN);
    } else if (start?.cost) {
      unit.set(unitCostOf(start.cost, start.quantity, item));
      setTotal(units > 0 ? share(start.cost, units, start.quantity) : Number.NaN);
    }
  }

  function get() {
    follow();
    if (typed === "unit") unit.get();
    const amount = total.value.trim() ? parseQuantity(total.value, minor()) : null;
    if (Number.isNaN(amount)) throw new Invalid(t("officeBadNumber", { example: quantityText(1250, minor()) }), total);
    return amount;
  }

  /**
   * Takes over the cost that the user has typed into other fields, if any.
   * @param {{ typed: () => typeof typed, unit: HTMLInputElement, total: HTMLInputElement }} other
   */
  function adopt(other) {
    typed = other.typed();
    if (typed) [unit.control.value, total.value] = [other.unit.value, other.total.value];
    follow();
  }

  follow();
  const unitNode = isMeasured(item) ? h("span", { class: "with-unit" }, unit.control, `/${unitSymbol(item)}`) : unit.control;
  return { unit: unit.control, unitNode, total, get, follow, adopt, typed: () => typed };
}

/**
 * Returns the two columns for rows whose member `cost` is a result of `costFields`.
 * @param {string} [currency]
 * @returns {import("./parts.js").Column[]}
 */
export function costColumns(currency) {
  const suffix = currency ? ` (${currency})` : "";
  return [
    { label: t("costPerUnit") + suffix, kind: "number", cell: ({ cost }) => cost.unitNode },
    { label: t("costTotal") + suffix, kind: "number", cell: ({ cost }) => cost.total },
  ];
}

/**
 * Returns the field for the currency of costs, which can be changed only until the ledger has one.
 * @param {string} [known]
 */
export function currencyField(known = session.settings.currency) {
  const control = input("", { maxlength: 3, autocapitalize: "characters", value: known, readonly: Boolean(known) });
  if (!known) {
    readReport("/v1/reports/stock-value", { page_size: 1 }).then(({ currency }) => {
      if (currency && !control.value) Object.assign(control, { value: currency, readOnly: true });
    }, () => {});
  }
  const code = () => control.value.trim().toUpperCase();
  /** Returns the currency for a write, or throws `Invalid`. */
  const get = () => {
    if (!/^[A-Z]{3}$/.test(code())) throw new Invalid(t("productsBadCurrency"), control);
    return code();
  };
  return { node: field(t("costCurrency"), control), code, get };
}
