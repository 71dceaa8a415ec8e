// What a slip comes to, and how it is paid; all in minor units.
import { ungrouped } from "../shared/measure.js";
import { money, number, t, todayIn } from "../shared/text.js";
import { worthOf } from "./measure.js";
import { dueForOrder, exchanged, filled, isPaying, refundOf, slip, soldLine } from "./state.js";
import { agent } from "./status.js";

/** What the ledger is told, and how it is called here. */
const METHODS = { CASH: "tillCash", CARD: "tillCard", PIX: "tillPix", VOUCHER: "tillVoucher", OTHER: "tillOther" };
export const DISCOUNTS = { promotion: "tillPromotion", damaged: "tillFlawed", staff: "tillStaff", goodwill: "tillGoodwill" };
/** The label of the part of an exchange that the return pays for, so that no money changes hands. */
export const EXCHANGE = "EXCHANGE";
const LABELS = new Map(Object.entries({ ...METHODS, ...DISCOUNTS, [EXCHANGE]: "tillExchange" }));
export const methods = Object.keys(METHODS);
/** Other programs' labels are shown as they are. */
export const labelled = (label) => (LABELS.has(label) ? t(LABELS.get(label)) : label);

export const sum = (list, amount = (part) => part.amount) => list.reduce((all, one) => all + amount(one), 0);
/** The store's day, which a till whose own zone is wrong must print too. */
export const today = () => todayIn(agent.status?.timeZone);

/** What somebody typed, with a point or a comma; NaN for all else. "1.000" is a thousand only in a language that writes it so. */
export function amountOf(text, currency) {
  const decimals = money({ amount: 1, currency }).replace(/\D/g, "").length - 1;
  const [, whole, part = ""] = /^(\d{1,9})(?:[.,](\d*))?$/.exec(ungrouped(text).trim()) ?? [];
  const thousands = Number(whole + part);
  if (part.length > decimals && number(thousands) === text.trim()) return thousands * 10 ** decimals;
  return whole && part.length <= decimals ? Number(whole + part.padEnd(decimals, "0")) : NaN;
}

export const priceOf = (line) => (slip.mode === "sell" || slip.order ? line.price : soldLine(line.sku)?.price);

/**
 * Returns what a discount takes off an amount.
 * @param {import("./state.js").Discount | null | undefined} discount
 * @param {number} worth
 */
const deduction = (discount, worth) => Math.min(worth, (discount?.amount ?? 0) + Math.round((worth * (discount?.percent ?? 0)) / 100));

/**
 * Returns the discount on one line of a sale, or the returned units' share of it.
 * @param {import("./state.js").Line} line
 */
export function discountOf(line) {
  if (slip.mode === "sell") return line.price ? deduction(line.discount, worthOf(line).amount) : 0;
  const off = sum((slip.sale?.payment?.discounts ?? []).filter(({ sku }) => sku === line.sku));
  return off && Math.round((off * line.quantity) / soldLine(line.sku).quantity);
}

/**
 * Returns the money that each method brought in, without change, and without what an exchange paid.
 * @param {{tenders: {label: string, amount: number}[], change: number}} [paid]
 */
export const takenBy = (paid) => methods
  .map((label) => ({ label, amount: sum((paid?.tenders ?? []).filter((part) => part.label === label)) - (label === "CASH" ? paid?.change ?? 0 : 0) }))
  .filter(({ amount }) => amount > 0);

/**
 * Divides what changes hands into the `parts` that other methods pay, and the `rest` for the chosen one, which is negative if they are too large.
 * @param {number} amount
 */
function split(amount) {
  const taken = slip.refundsAsPaid ? takenBy(slip.sale?.payment) : null;
  const parts = !taken ? slip.parts : taken.filter(({ label }) => label !== slip.method)
    .map((part) => ({ ...part, amount: Math.floor((amount * part.amount) / sum(taken)) })).filter((part) => part.amount > 0);
  return { parts, rest: amount - sum(parts) };
}

/**
 * Chooses the method of the whole payment, or of what its parts leave.
 * @param {string} method
 */
export const payBy = (method) => Object.assign(slip, { method, refundsAsPaid: false });

/**
 * Null where no money changes hands. `credit` is the refund that an exchange deducts, so `due` can be negative.
 * `other` is what an order's shipping, discounts and earlier payments add to the lines. `off` has all discounts, and `offLines` those on single lines.
 * `back` is the change, and NaN when the cash that was typed can't be right.
 */
export function bill() {
  const refund = slip.mode === "return" && refundOf(slip);
  if (refund) return { currency: refund.currency, worth: refund.amount, off: 0, offLines: 0, credit: 0, due: refund.amount, back: 0, ...split(refund.amount) };
  const priced = isPaying() ? filled().filter(priceOf) : [];
  const returned = exchanged() && refundOf(exchanged());
  const currency = (returned ?? priced[0]?.price)?.currency;
  if (!currency) return null;
  const isMixed = priced.some((line) => priceOf(line).currency !== currency);
  const listed = sum(priced, (line) => worthOf(line, priceOf(line)).amount);
  const quoted = dueForOrder();
  const worth = quoted ? sum(quoted.filter((part) => part.currency === currency)) : listed;
  const offLines = sum(priced, discountOf);
  const off = offLines + deduction(slip.discount, worth - offLines);
  const credit = returned?.amount ?? 0;
  const due = worth - off - credit;
  const { parts, rest } = split(Math.abs(due));
  const back = slip.method === "CASH" && slip.cash.trim() && due > 0 && rest > 0 ? amountOf(slip.cash, currency) - rest : 0;
  return {
    currency, isMixed, worth, other: worth - listed, off, offLines, credit, due, parts, rest,
    back: back >= 0 && back <= Math.max(100_000, due * 1000) ? back : NaN,
  };
}

/** Returns the tenders of one side of the bill. Only an exchange has two sides, and the larger one gets the difference. */
function tenders(amount) {
  const { worth, off, credit, parts } = bill();
  const others = parts.filter(({ label }) => label !== slip.method);
  const rest = amount - sum(others);
  const paid = [...others, ...rest > 0 || others.length === 0 ? [{ label: slip.method, amount: rest }] : []];
  return exchanged() ? [{ label: EXCHANGE, amount: Math.min(worth - off, credit) }, ...amount > 0 ? paid : []] : paid;
}

export function payment() {
  if (!bill()) return undefined;
  const { currency, off, offLines, due, back } = bill();
  const onLines = (offLines ? filled() : []).filter(discountOf).map((line) => ({ label: line.discount.label, amount: discountOf(line), sku: line.sku }));
  return {
    day: today(), currency, tenders: tenders(due + back), change: back,
    discounts: [...onLines, ...off > offLines ? [{ label: slip.discount.label, amount: off - offLines }] : []],
  };
}

/** Returns the payments of an exchange's sale and of its return. */
export function exchangePayments() {
  const sale = payment();
  return [sale, { ...sale, tenders: tenders(-bill().due), change: 0, discounts: [] }];
}
