// How an order stands. Its address has the reservation's random id; the node tells nobody who has ordered.
import { amount } from "../shared/amounts.js";
import { get, segment } from "../shared/api.js";
import { cart } from "./cart.js";
import { orderChanges } from "./changes.js";
import { announce, h, say } from "../shared/dom.js";
import { showFreshness } from "./freshness.js";
import { learn, lineList, storeCard, toleranceNote } from "./lines.js";
import { OfflineNotice } from "./offline.js";
import { progressLine } from "./progress.js";
import { settings } from "../shared/settings.js";
import { cancelledOf, isMissing, isPromised, openLines, routedPlaces, standing } from "./standing.js";
import { calendarDay, t, time, total } from "../shared/text.js";

/** @typedef {API.Reservation} Order */
/** @typedef {import("./lines.js").Line} Line */

const EVERY = 3000;
const KEY = "estoque.recipient";

/**
 * What was typed is shown again in this tab, and ends with it.
 *
 * @param {string} id
 * @param {API.Recipient} recipient
 */
export function noteRecipient(id, recipient) {
  try { sessionStorage.setItem(KEY, JSON.stringify({ [id]: recipient })); } catch { /* the page does without */ }
}

/** @param {string} id */
function recipientOf(id) {
  try { return Object.values(JSON.parse(sessionStorage.getItem(KEY))[id]).filter(Boolean).join(" · "); } catch { return null; }
}

/**
 * Whether the page asks for payment.
 *
 * @param {Order} hold
 */
const isPayable = (hold) => isPromised(hold) && hold.routing?.wait?.kind !== "CANCELLATION";

/**
 * Returns one figure of the order's balance, in each currency in which it isn't 0.
 *
 * @param {Order} hold
 * @param {"total" | "paid" | "refunded" | "due" | "owed"} figure
 * @returns {API.Price[]}
 */
const balance = (hold, figure) => (hold.balance ?? []).map((one) => ({ amount: one[figure], currency: one.currency })).filter(({ amount }) => amount !== 0);

/** @param {Order} hold */
const hasPayments = (hold) => Boolean(hold.payment || hold.payments?.length || hold.tillPayments);

/**
 * Says whether the order is paid, and what is owed, or due by when. A closed order without a recorded payment says nothing.
 *
 * @param {Order} hold
 */
function paymentState(hold) {
  /** @type {(state: string, text: string) => HTMLElement} */
  const line = (state, text) => h("p", { class: "payment-state", "data-payment": state }, text);
  const [due, owed] = [balance(hold, "due"), balance(hold, "owed")];
  if (owed.length > 0) return line("owed", t("orderOwed", { owed: amounts(owed) }));
  if (hold.payment && due.length === 0) return line("paid", t("orderPaid"));
  if (hasPayments(hold) && due.length > 0 && hold.state === "FULFILLED") return line("partly", t("orderPartlyPaidDue", { due: amounts(due) }));
  if (hold.state === "REQUESTED" && !isPromised(hold)) return line("none", t("nothingDue"));
  if (!isPayable(hold)) return null;
  const isPriced = openLines(hold).every(({ price }) => price);
  const state = hasPayments(hold)
    ? line("partly", isPriced ? t("orderPartlyPaidDue", { due: amounts(hold.amountDue) }) : t("orderPartlyPaid")) : line("unpaid", t("orderUnpaid"));
  const expires = hold.payBy && !hold.payment && hold.lines.every(({ fulfilled }) => fulfilled === 0);
  const deadline = expires && new Date(hold.payBy);
  return [state, expires && h("p", { class: "pay-by" }, t("payBy", { day: calendarDay(deadline), time: time(deadline) }))];
}

/** @param {API.Price[]} prices */
const amounts = (prices) => total(prices.map((price) => [price, 1]));

/**
 * Returns the part of the order's discount that its remaining lines have, as a negative amount.
 *
 * @param {Order} hold
 * @returns {API.Price[]}
 */
function discountOf({ discount, shipping, lines, currentTotal }) {
  if (!discount) return [];
  /** @type {(prices: (API.Price | null | undefined)[]) => number} */
  const sum = (prices) => prices.reduce((all, price) => all + (price?.currency === discount.currency ? price.amount : 0), 0);
  return [{ ...discount, amount: sum(currentTotal) - sum([shipping, ...lines.map((line) => line.total)]) }];
}

/**
 * The total at the agreed prices with its shipping and discount, and what was paid or refunded if that says more.
 *
 * @param {Order} hold
 * @param {Line[]} kept
 */
function totals(hold, kept) {
  /** @type {(key: string, prices: API.Price[]) => HTMLElement | false} */
  const row = (key, prices) => prices.length > 0 && h("p", { class: "subtotal" }, h("span", {}, t(key)), h("span", { class: "number" }, amounts(prices)));
  /** @param {{ amount: API.Price }[]} entries */
  const amountsOf = (entries = []) => entries.map(({ amount }) => amount).filter(Boolean);
  const refunded = row("refundedTotal", balance(hold, "refunded").length > 0 ? balance(hold, "refunded") : amountsOf(hold.refunds));
  if (kept.length === 0) return refunded;
  const isChanged = hold.lines.every(({ price }) => price) && amounts(hold.agreedTotal) !== amounts(hold.currentTotal);
  return [
    row("shipping", hold.shipping ? [hold.shipping] : []), row("discount", discountOf(hold)),
    kept.every(({ price }) => price)
      ? h("p", { class: "total" }, h("span", {}, t("total")), h("strong", { class: "number" }, amounts(hold.currentTotal)))
      : h("p", { class: "unpriced muted" }, t(hold.agreedTotal ? "somePricesOnRequest" : "noRecordedPrice")),
    toleranceNote(openLines(hold)), isChanged && row(hold.lines.some(cancelledOf) ? "totalAsOrdered" : "totalBeforeWeighing", hold.agreedTotal),
    row("paidAtTill", amountsOf(hold.tillPayments)), refunded,
  ];
}

/**
 * Says how much of a line has been sent or picked up.
 *
 * @param {Order["lines"][number] & Line} line
 * @param {Order} hold
 */
function handOverBadge(line, { handover }) {
  const state = line.fulfilled === 0 ? "none" : line.fulfilled < line.quantity ? "some" : "all";
  const keys = handover === "DELIVERY"
    ? { none: "lineNotSent", some: "linePartlySent", all: "stepSent" } : { none: "lineNotPickedUp", some: "linePartlyPickedUp", all: "stepPickedUp" };
  return h("p", { class: "line-badge", "data-left": state }, t(keys[state], { count: amount(line.fulfilled, line), all: amount(line.quantity, line) }));
}

/**
 * @param {Order} hold
 * @param {import("./standing.js").Standing} standing
 * @param {(order: Order) => void} onChange
 */
function details(hold, { texts, isUnsettled, stores = [] }, onChange) {
  /**
   * A line's total is for its units that aren't cancelled. Other quantities are shown at the unit price.
   *
   * @type {(line: Order["lines"][number], quantity: number) => API.Price | null | undefined}
   */
  const totalOf = (line, quantity) => (quantity === line.requested - line.released ? line.total : undefined);
  /** @param {(line: Order["lines"][number]) => number} count */
  const lines = (count) => hold.lines.map((line) => ({ ...line, quantity: count(line), total: totalOf(line, count(line)) })).filter((line) => line.quantity > 0);
  const [kept, cancelled, returned] = [lines((line) => line.requested - line.released), lines(cancelledOf), lines((line) => line.returned)];
  const isPartial = hold.lines.some((line) => line.fulfilled > 0) && openLines(hold).length > 0;
  const noted = kept.map((line) => ({
    ...line, note: line.waiting > 0 && t(isMissing(line, hold) ? "lineMissing" : "onRequest"), badge: isPartial && handOverBadge(line, hold),
  }));
  /** @type {(key: string, some: Line[]) => HTMLElement[] | false} */
  const section = (key, some) => some.length > 0 && [h("h2", { class: "other-lines" }, t(key)), lineList(some)];
  const recipient = recipientOf(hold.reservation);
  const isUnpaid = isPayable(hold) && !hasPayments(hold);
  const payment = isUnpaid && settings.paymentUrl?.replace(/\{(order|reservation)\}/g, (/** @type {string} */ _, /** @type {string} */ name) => segment(name === "order" ? hold.order : hold.reservation));
  return h("div", { class: "order-page" },
    progressLine(hold, isUnpaid && balance(hold, "due").length > 0),
    h("section", { class: isUnsettled ? "panel done unsettled" : "panel done", "data-state": hold.state },
      h("h2", {}, t("order"), " ", h("span", { class: "order-number number" }, hold.order)),
      texts.map((text) => h("p", {}, text)),
      paymentState(hold),
      recipient && h("p", {}, recipient),
      stores.map(storeCard),
      h("p", { class: "muted small" }, t("keepPage")),
      h("div", { class: "actions start" }, payment && h("a", { class: "button primary", href: payment }, t("pay")),
        h("a", { class: "button", href: "/" }, t("keepShopping")), orderChanges(hold, onChange))),
    h("div", { class: "order-goods" }, lineList(noted), totals(hold, kept), section("cancelledLines", cancelled), section("returnedLines", returned)));
}

/**
 * Shows an order in `root`; returns what ends it.
 *
 * @param {HTMLElement} root
 * @param {string} id
 */
export function order(root, id) {
  showFreshness(false);
  const heading = h("h1", {}, t("loading"));
  const content = h("div");
  const trouble = h("p", { class: "muted", role: "status" });
  /** @type {Line[]} */
  let readyLines = [];
  const offline = new OfflineNotice(() => readyLines);
  root.replaceChildren(h("div", { class: "narrow roomy" }, heading, trouble, offline.node, content));
  /** @type {Order | null} */
  let shown = null;
  let isGone = false;

  /**
   * A node that is behind takes nothing back. An order's risk changes without its version.
   *
   * @param {Order} hold
   */
  const isNews = (hold) => !shown || hold.version > shown.version || (hold.version === shown.version && hold.atRisk !== shown.atRisk);

  /** @param {Order} hold */
  async function draw(hold) {
    if (!hold?.order || !isNews(hold)) return;
    await learn(hold.lines, routedPlaces(hold));
    if (!isNews(hold)) return;
    const found = standing(hold);
    if (shown && !isGone) announce(found.title);
    shown = hold;
    say(heading, found.title);
    content.replaceChildren(details(hold, found, showChange));
    readyLines = found.stores?.length && !hold.routing?.pickUp ? openLines(hold) : [];
    offline.refresh();
  }

  /**
   * Shows the customer's own change. The button that had the focus is gone afterwards.
   *
   * @param {Order} hold
   */
  async function showChange(hold) {
    await draw(hold);
    heading.tabIndex = -1;
    heading.focus();
  }

  async function ask() {
    if (isGone) return;
    try {
      if (!document.hidden || !shown) await draw((await get(`/v1/reservations/${segment(id)}`)).data);
      say(trouble, "");
    } catch (failure) {
      say(trouble, [400, 404].includes(failure.status) ? "" : t(failure.status === 401 ? "UNAUTHENTICATED" : "failedHint"));
    }
    if (!shown) say(heading, t(trouble.textContent ? "order" : "noOrder"));
    setTimeout(ask, EVERY);
  }

  draw(cart.ordered?.reservation === id ? cart.ordered : null).then(ask);
  return { title: t("order"), heading, end() { isGone = true; offline.end(); } };
}
