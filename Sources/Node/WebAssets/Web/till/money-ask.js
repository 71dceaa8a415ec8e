// The questions about money: a discount, a price, and a payment in parts.
import { h } from "../shared/dom.js";
import { money, t } from "../shared/text.js";
import { field, question } from "./ask.js";
import { worthOf } from "./measure.js";
import { amountOf, bill, DISCOUNTS, labelled, methods } from "./money.js";
import { change, slip } from "./state.js";

/** @typedef {import("./state.js").Line} Line */

/**
 * @param {(text: string) => unknown} isRight
 * @param {Record<string, unknown>} [more]
 * @param {string} [complaint] The key of the text for an amount that isn't right.
 */
export const amountField = (isRight, more, complaint = "tillBadAmount") => h("input", {
  name: "amount", ...more,
  oninput: (/** @type {{target: HTMLInputElement}} */ { target }) => target.setCustomValidity(isRight(target.value) ? "" : t(complaint)),
});

/** @type {(name: string, labels: string[], chosen?: string) => HTMLElement} */
const choice = (name, labels, chosen) => h("select", { name }, labels.map((value) => h("option", { value, selected: value === chosen }, labelled(value))));

/**
 * Asks for the discount on one line, or on the whole sale.
 * @param {Line} [line]
 */
export async function askDiscount(line) {
  const { currency, amount: worth } = line ? worthOf(line) : { ...bill(), amount: bill().worth - bill().offLines };
  /** @param {string} text */
  function read(text) {
    const percent = Number(/^(\d+(?:\.\d+)?) ?%$/.exec(text.trim().replace(",", "."))?.[1]);
    const amount = amountOf(text || "0", currency);
    return percent <= 100 ? { percent } : amount <= worth ? { amount } : null;
  }
  const said = await question(line ? t("tillDiscountOn", line) : t("tillDiscount"), "tillApply", field("tillDiscountHow", amountField(read)),
    field("tillReason", choice("label", Object.keys(DISCOUNTS), (line ?? slip).discount?.label)));
  if (said) change(() => { (line ?? slip).discount = { ...read(said.amount), label: said.label }; });
}

/**
 * What has no price isn't given away with what has one.
 * @param {Line} line
 */
export async function askPrice(line) {
  const { currency } = bill();
  const said = await question(t("tillPriceOf", line), "tillApply",
    field("tillUnitPrice", amountField((text) => amountOf(text, currency) >= 0, { required: true, inputmode: "decimal" })));
  if (said) change(() => { line.price = { amount: amountOf(said.amount, currency), currency }; });
}

/** Asks for one part of the payment, and for the method of the rest. Only the rest can be cash with change. */
export async function askSplit() {
  const { currency, parts, rest } = bill();
  const isPart = (/** @type {string} */ text) => amountOf(text, currency) > 0 && amountOf(text, currency) < rest;
  const first = slip.method === "CASH" ? "CARD" : slip.method;
  const said = await question(t("tillSplitOf", { amount: money({ amount: rest, currency }) }), "tillApply",
    field("tillSplitAmount", amountField(isPart, { required: true, inputmode: "decimal" }, "tillBadPart")),
    field("tillSplitMethod", choice("label", methods, first)), field("tillSplitRest", choice("rest", methods, "CASH")));
  if (!said) return;
  const amount = amountOf(said.amount, currency) + (parts.find(({ label }) => label === said.label)?.amount ?? 0);
  change(() => Object.assign(slip, {
    parts: [...parts.filter(({ label }) => label !== said.label), { label: said.label, amount }], method: said.rest, cash: "", refundsAsPaid: false,
  }));
}
