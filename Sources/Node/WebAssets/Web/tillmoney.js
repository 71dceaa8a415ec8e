// What a slip comes to, and how it is paid; all in minor units.
import { h } from "./dom.js";
import { money, t } from "./text.js";
import { field, question } from "./tillask.js";
import { change, slip, soldLine } from "./tillstate.js";

/** What the ledger is told, and how it is called here. */
const METHODS = { CASH: "tillCash", CARD: "tillCard", PIX: "tillPix", VOUCHER: "tillVoucher", OTHER: "tillOther" };
const DISCOUNTS = { promotion: "tillPromotion", damaged: "tillFlawed", staff: "tillStaff", goodwill: "tillGoodwill" };
const LABELS = new Map(Object.entries({ ...METHODS, ...DISCOUNTS }));
export const methods = Object.keys(METHODS);
/** Other programs' labels are shown as they are. */
export const labelled = (label) => (LABELS.has(label) ? t(LABELS.get(label)) : label);

export const sum = (list, amount = (part) => part.amount) => list.reduce((all, one) => all + amount(one), 0);
export const today = () => new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 10);

/** What somebody typed, with a point or a comma; NaN for all else, "1.000" euros too. */
function amountOf(text, currency) {
  const decimals = money({ amount: 1, currency }).replace(/\D/g, "").length - 1;
  const [, whole, part = ""] = /^(\d{1,9})(?:[.,](\d*))?$/.exec(text.trim()) ?? [];
  return whole && part.length <= decimals ? Number(whole + part.padEnd(decimals, "0")) : NaN;
}

export const priceOf = (line) => (slip.mode === "sell" ? line.price : slip.mode === "return" ? soldLine(line.sku)?.price : null);

/** The share of what was paid, rounded so that all returns of a sale add up to just that. */
function refund(worth) {
  const { lines, payment } = slip.sale;
  const whole = sum(lines, (line) => line.price.amount * line.quantity);
  const before = sum(lines, (line) => line.price.amount * line.returned);
  const share = (part) => Math.round((part / (whole || 1)) * (whole - sum(payment?.discounts ?? [])));
  return share(before + worth) - share(before);
}

/** Null where no money changes hands. `back` is the change, and NaN when the cash that was typed can't be right. */
export function bill() {
  const priced = slip.lines.filter(priceOf);
  if (priced.length === 0) return null;
  const { currency } = priceOf(priced[0]);
  const isMixed = priced.some((line) => priceOf(line).currency !== currency);
  const worth = sum(priced, (line) => priceOf(line).amount * line.quantity);
  if (slip.mode === "return") return isMixed ? null : { currency, off: 0, due: refund(worth), back: 0 };
  const { percent = 0, amount = 0 } = slip.discount ?? {};
  const off = Math.min(worth, amount + Math.round((worth * percent) / 100));
  const due = worth - off;
  const back = slip.method === "CASH" && slip.cash.trim() ? amountOf(slip.cash, currency) - due : 0;
  return { currency, isMixed, off, due, back: back >= 0 && back <= Math.max(100_000, due * 1000) ? back : NaN };
}

export function payment() {
  if (!bill()) return undefined;
  const { currency, off, due, back } = bill();
  return {
    day: today(), currency, tenders: [{ label: slip.method, amount: due + back }], change: back,
    discounts: off ? [{ label: slip.discount.label, amount: off }] : [],
  };
}

const amountField = (isRight, more) => h("input", {
  name: "amount", ...more, oninput: ({ target }) => target.setCustomValidity(isRight(target.value) ? "" : t("tillBadAmount")),
});

export async function askDiscount() {
  const { currency, due, off } = bill();
  function read(text) {
    const percent = Number(/^(\d+(?:\.\d+)?) ?%$/.exec(text.trim().replace(",", "."))?.[1]);
    const amount = amountOf(text || "0", currency);
    return percent <= 100 ? { percent } : amount <= due + off ? { amount } : null;
  }
  const said = await question(t("tillDiscount"), "tillApply", field("tillDiscountHow", amountField(read)),
    field("tillReason", h("select", { name: "label" }, Object.keys(DISCOUNTS).map((value) => h("option", { value }, labelled(value))))));
  if (said) change(() => { slip.discount = { ...read(said.amount), label: said.label }; });
}

/** What has no price isn't given away with what has one. */
export async function askPrice(line) {
  const { currency } = bill();
  const said = await question(t("tillPriceOf", line), "tillApply",
    field("tillUnitPrice", amountField((text) => amountOf(text, currency) >= 0, { required: true, inputmode: "decimal" })));
  if (said) change(() => { line.price = { amount: amountOf(said.amount, currency), currency }; });
}
