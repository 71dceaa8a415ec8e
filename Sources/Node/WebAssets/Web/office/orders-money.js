// An order's money: what was paid and refunded, what is due or owed, and the dialogs that settle it.
import { segment, uuid } from "../shared/api.js";
import { h, say } from "../shared/dom.js";
import { costField } from "./buying.js";
import { dialog, field, Invalid } from "./forms.js";
import { referenceInput, sum } from "./lines.js";
import { amounts, numberOf, unsettled } from "./orders-actions.js";
import { isPromised } from "./orders-routing.js";
import { badge, button, card, facts, figures } from "./parts.js";
import { write } from "./write.js";
import { money, named, t } from "../shared/text.js";

/** @typedef {API.ListedOrder["balance"][number]} Balance */
/** @typedef {import("./orders-actions.js").WholeOrder} WholeOrder */

/** @param {API.ListedOrder} order */
export const totalOf = (order) => amounts(order.balance?.map(({ total, currency }) => ({ amount: total, currency })) ?? order.total);

/** @param {API.ListedOrder} order */
export function paymentBadge(order) {
  const [due, owed] = [unsettled(order, "due"), unsettled(order, "owed")];
  if (owed.length) return badge("warn", t("orderAmountOwed", { amount: amounts(owed) }));
  if (due.length) return badge("warn", t("orderAmountDue", { amount: amounts(due) }));
  if (order.balance?.length && order.balance.every(({ paid, refunded }) => paid > 0 && paid === refunded)) return badge("plain", t("orderRefunded"));
  if (order.paid && order.balance?.every(({ paid }) => paid === 0)) return badge("plain", t("orderNothingDue"));
  return order.paid ? badge("good", t("orderIsPaid")) : badge("plain", t("orderIsUnpaid"));
}

/**
 * @param {API.ListedOrder} order
 * @param {string} verb
 * @param {object} body
 */
const send = (order, verb, body) => write(`/v1/reservations/${segment(order.reservation)}/${verb}`, body);

/**
 * Returns a field for an amount, which says what becomes of the part above the expected one.
 * @param {number} expected
 * @param {string} currency
 * @param {string} excessKey
 */
function amountField(expected, currency, excessKey) {
  const excess = h("p", { class: "small", role: "status" });
  const { control, get } = costField(expected || null, currency, { required: true, oninput: () => {
    let more = 0;
    try { more = get() - expected; } catch { /* saving explains the text */ }
    say(excess, more > 0 ? t(excessKey, { amount: money({ amount: more, currency }) }) : "");
  } });
  const node = field(t("orderAmount", { currency }), control);
  node.append(excess);
  const entered = () => {
    if (!get()) throw new Invalid(t("orderAmountAboveZero"), control);
    return { amount: get(), currency };
  };
  return { node, entered };
}

/**
 * @param {API.ListedOrder} order
 * @param {Balance} [balance] An order without prices has none, and is marked as paid without an amount.
 */
function recordPayment(order, balance) {
  const amount = balance?.due ? amountField(balance.due, balance.currency, "orderPaysTooMuch") : null;
  dialog({
    title: t("orderMarkPaid"), lead: t(amount ? "orderPaymentText" : "orderMarkPaidText"), submit: t("orderMarkPaid"),
    body: [amount?.node, field(t("orderPaymentId"), referenceInput("payment", { required: true }), t("orderPaymentIdHint"))],
    action: async ({ payment }) => {
      await send(order, "mark-paid", { payment, amount: amount?.entered() });
      return t("orderMarkPaidDone");
    },
  });
}

/**
 * @param {API.ListedOrder} order
 * @param {Balance} balance
 */
function recordRefund(order, { currency, owed, paid, refunded }) {
  const ownId = `R-${uuid().slice(0, 13)}`;
  const amount = amountField(owed, currency, "orderIsGoodwill");
  dialog({
    title: t("orderRecordRefund"), lead: t("orderRecordRefundText", { amount: money({ amount: paid - refunded, currency }) }), submit: t("orderRecordRefund"),
    body: [amount.node, field(t("orderRefundId"), referenceInput("refundId"), t("orderRefundIdHint"))],
    action: async ({ refundId }) => {
      await send(order, "refund", { refundId: refundId || ownId, amount: amount.entered() }).catch((failure) => {
        throw failure.reason === "RETURN_EXISTS" ? new Invalid(t("orderRefundExists")) : failure;
      });
      return t("orderRecordRefundDone");
    },
  });
}

/** @param {API.ListedOrder} order */
function waive(order) {
  const [due, owed] = [unsettled(order, "due"), unsettled(order, "owed")];
  dialog({
    title: t("orderWaiveTitle", { number: numberOf(order) }), submit: t("orderWaive"), isDangerous: true,
    lead: [due.length > 0 && t("orderWaiveDue", { amount: amounts(due) }), owed.length > 0 && t("orderWaiveOwed", { amount: amounts(owed) })].filter(Boolean).join(" "),
    action: async () => {
      await send(order, "waive", {});
      return t("orderWaiveDone");
    },
  });
}

/**
 * Lists what the total has besides the goods.
 * @param {WholeOrder} order
 * @param {string} currency
 */
function extras({ shipping, discount, adjustments = [] }, currency) {
  // The lines' prices already show a revision.
  const own = adjustments.filter(({ kind, amount }) => kind !== "REPRICED" && amount.currency === currency);
  /** @type {[string, number][]} */
  const parts = [
    [t("orderShipping"), shipping?.currency === currency ? shipping.amount : 0],
    [t("orderDiscount"), discount?.currency === currency ? -discount.amount : 0],
  ];
  for (const kind of new Set(own.map((one) => one.kind))) {
    parts.push([named(`orderAdjustment_${kind}`), sum(own, (one) => (one.kind === kind ? one.amount.amount : 0))]);
  }
  const shown = parts.filter(([, amount]) => amount);
  return shown.length > 0 && facts(shown.map(([label, amount]) => [label, money({ amount, currency })]));
}

/**
 * Returns a card for each currency of the order, or one that only says whether an order without prices is paid.
 * @param {WholeOrder} order
 * @param {boolean} mayChange
 */
export function moneyCards(order, mayChange) {
  const awaitsMark = !order.paid && (isPromised(order) || order.state === "FULFILLED");
  /** @param {Balance} [balance] */
  const payButton = (balance) => (balance?.due > 0 || (awaitsMark && !unsettled(order, "due").length && !balance?.paid))
    && button(t("orderMarkPaid"), () => recordPayment(order, balance));
  if (!order.balance?.length) {
    return card({ title: t("orderMoney"), actions: mayChange && payButton() }, figures([[t("orderSum"), amounts(order.total)]]));
  }
  return order.balance.map((balance) => {
    const { currency, total, paid, refunded, due, owed } = balance;
    const actions = mayChange && [
      payButton(balance),
      paid > refunded && button(t("orderRecordRefund"), () => recordRefund(order, balance), { kind: owed > 0 ? "primary" : "" }),
      due + owed > 0 && button(t("orderWaive"), () => waive(order), { kind: "quiet" }),
    ];
    /** @type {[string, number][]} */
    const shown = [[t("orderSum"), total], [t("orderIsPaid"), paid], [t("orderRefunded"), refunded], owed > 0 ? [t("orderOwed"), owed] : [t("orderDue"), due]];
    return card({ title: t("orderMoney"), actions }, figures(shown.map(([label, amount]) => [label, money({ amount, currency })])), extras(order, currency));
  });
}
