// What a slip comes to, and how it is paid; all in minor units.
import { h } from "../shared/dom.js";
import { money, t, todayIn } from "../shared/text.js";
import { field, question } from "./ask.js";
import { worthOf } from "./measure.js";
import { change, dueForOrder, exchanged, filled, isPaying, refundOf, slip, soldLine } from "./state.js";
import { agent } from "./status.js";

/** What the ledger is told, and how it is called here. */
const METHODS = { CASH: "tillCash", CARD: "tillCard", PIX: "tillPix", VOUCHER: "tillVoucher", OTHER: "tillOther" };
const DISCOUNTS = { promotion: "tillPromotion", damaged: "tillFlawed", staff: "tillStaff", goodwill: "tillGoodwill" };
/** The label of the part of an exchange that the return pays for, so that no money changes hands. */
export const EXCHANGE = "EXCHANGE";
const LABELS = new Map(Object.entries({ ...METHODS, ...DISCOUNTS, [EXCHANGE]: "tillExchange" }));
export const methods = Object.keys(METHODS);
/** Other programs' labels are shown as they are. */
export const labelled = (label) => (LABELS.has(label) ? t(LABELS.get(label)) : label);

export const sum = (list, amount = (part) => part.amount) => list.reduce((all, one) => all + amount(one), 0);
/** The store's day, which a till whose own zone is wrong must print too. */
export const today = () => todayIn(agent.status?.timeZone);

/** What somebody typed, with a point or a comma; NaN for all else, "1.000" euros too. */
export function amountOf(text, currency) {
  const decimals = money({ amount: 1, currency }).replace(/\D/g, "").length - 1;
  const [, whole, part = ""] = /^(\d{1,9})(?:[.,](\d*))?$/.exec(text.trim()) ?? [];
  return whole && part.length <= decimals ? Number(whole + part.padEnd(decimals, "0")) : NaN;
}

export const priceOf = (line) => (slip.mode === "sell" || slip.order ? line.price : soldLine(line.sku)?.price);

/**
 * Null where no money changes hands. `credit` is the refund that an exchange deducts, so `due` can be negative.
 * `other` is what an order's shipping, discounts and earlier payments add to the lines.
 * `back` is the change, and NaN when the cash that was typed can't be right.
 */
export function bill() {
  const refund = slip.mode === "return" && refundOf(slip);
  if (refund) return { currency: refund.currency, worth: refund.amount, off: 0, credit: 0, due: refund.amount, back: 0 };
  const priced = isPaying() ? filled().filter(priceOf) : [];
  const returned = exchanged() && refundOf(exchanged());
  const currency = (returned ?? priced[0]?.price)?.currency;
  if (!currency) return null;
  const isMixed = priced.some((line) => priceOf(line).currency !== currency);
  const listed = sum(priced, (line) => worthOf(line, priceOf(line)).amount);
  const quoted = dueForOrder();
  const worth = quoted ? sum(quoted.filter((part) => part.currency === currency)) : listed;
  const { percent = 0, amount = 0 } = slip.discount ?? {};
  const off = Math.min(worth, amount + Math.round((worth * percent) / 100));
  const credit = returned?.amount ?? 0;
  const due = worth - off - credit;
  const back = slip.method === "CASH" && slip.cash.trim() && due > 0 ? amountOf(slip.cash, currency) - due : 0;
  return { currency, isMixed, worth, other: worth - listed, off, credit, due, back: back >= 0 && back <= Math.max(100_000, due * 1000) ? back : NaN };
}

/** Returns the tenders of one side of the bill. Only an exchange has two sides, and the larger one gets the difference. */
function tenders(amount) {
  const { worth, off, credit } = bill();
  const paid = { label: slip.method, amount };
  return exchanged() ? [{ label: EXCHANGE, amount: Math.min(worth - off, credit) }, ...amount > 0 ? [paid] : []] : [paid];
}

export function payment() {
  if (!bill()) return undefined;
  const { currency, off, due, back } = bill();
  return {
    day: today(), currency, tenders: tenders(due + back), change: back,
    discounts: off ? [{ label: slip.discount.label, amount: off }] : [],
  };
}

/** Returns the payments of an exchange's sale and of its return. */
export function exchangePayments() {
  const sale = payment();
  return [sale, { ...sale, tenders: tenders(-bill().due), change: 0, discounts: [] }];
}

export const amountField = (isRight, more) => h("input", {
  name: "amount", ...more, oninput: ({ target }) => target.setCustomValidity(isRight(target.value) ? "" : t("tillBadAmount")),
});

export async function askDiscount() {
  const { currency, worth } = bill();
  function read(text) {
    const percent = Number(/^(\d+(?:\.\d+)?) ?%$/.exec(text.trim().replace(",", "."))?.[1]);
    const amount = amountOf(text || "0", currency);
    return percent <= 100 ? { percent } : amount <= worth ? { amount } : null;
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
