// The costs of a delivery without an order, which staff may copy from the delivery note.
import { parseUnitCost, totalCost, unitCostInput } from "../shared/costs.js";
import { h } from "../shared/dom.js";
import { isMeasured, unitSymbol } from "../shared/measure.js";
import { t } from "../shared/text.js";
import { field, question } from "./ask.js";
import { change, filled } from "./state.js";
import { isCashier } from "./status.js";

/** @typedef {import("./state.js").Line} Line */

/**
 * Returns the total cost of a line, if staff have given one. A cashier may have taken over their basket.
 * @param {Line} line
 */
export const costOf = (line) => (line.cost && !isCashier() ? { amount: totalCost(line.cost.unitCost, line.quantity, line), currency: line.cost.currency } : undefined);

/** Asks for the unit cost of each line of the slip. An empty field or 0 leaves the cost unknown. */
export async function askCosts() {
  const lines = filled();
  const code = h("input", {
    required: true, pattern: "[A-Za-z]{3}", maxlength: 3, autocapitalize: "characters",
    value: (lines.find((line) => line.cost)?.cost ?? lines.find((line) => line.price)?.price)?.currency, oninput: () => check(),
  });
  const currency = () => code.value.toUpperCase();
  const inputs = lines.map(({ cost }) => h("input", { inputmode: "decimal", value: cost && unitCostInput(cost.unitCost, cost.currency), oninput: () => check() }));
  /** @param {HTMLInputElement} input */
  const unitCost = (input) => parseUnitCost(input.value.trim() || "0", currency());
  const check = () => {
    for (const input of inputs) input.setCustomValidity(Number.isNaN(unitCost(input)) ? t("tillBadAmount") : "");
  };
  /** @param {Line} line */
  const label = (line) => (isMeasured(line) ? t("tillCostPerMeasure", { title: line.title, unit: unitSymbol(line) }) : t("tillCostPerUnit", line));
  const isAgreed = await question(t("tillCosts"), "tillApply", h("p", { class: "summary-end muted" }, t("tillCostsHint")),
    lines.map((line, index) => h("label", { class: "field" }, label(line), inputs[index])), field("tillCostCurrency", code));
  if (!isAgreed) return;
  change(() => {
    for (const [index, line] of lines.entries()) line.cost = unitCost(inputs[index]) ? { unitCost: unitCost(inputs[index]), currency: currency() } : undefined;
  });
}
