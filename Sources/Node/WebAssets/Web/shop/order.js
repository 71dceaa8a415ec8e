// How an order stands. Its address has the reservation's random id; the node tells nobody who has ordered.
import { get, segment } from "../shared/api.js";
import { cart } from "./cart.js";
import { announce, h, say } from "../shared/dom.js";
import { showFreshness } from "./freshness.js";
import { learn, lineList, placesOf, storeCard, sum, toleranceNote, toleranceOf } from "./lines.js";
import { OfflineNotice } from "./offline.js";
import { settings } from "../shared/settings.js";
import { calendarDay, t, time, total } from "../shared/text.js";

const EVERY = 3000;
const KEY = "estoque.recipient";

/** What was typed is shown again in this tab, and ends with it. */
export function noteRecipient(id, recipient) {
  try { sessionStorage.setItem(KEY, JSON.stringify({ [id]: recipient })); } catch { /* the page does without */ }
}

function recipientOf(id) {
  try { return Object.values(JSON.parse(sessionStorage.getItem(KEY))[id]).filter(Boolean).join(" · "); } catch { return null; }
}

const openLines = (hold) => hold.lines.filter((line) => line.requested > line.fulfilled + line.released);

/** Returns a line's cancelled units. A weight that was handed over a little short, within the tolerance, is no cancellation. */
const cancelledOf = (line) => (line.fulfilled > 0 && 100 * line.released <= toleranceOf(line) * line.requested ? 0 : line.released);

/** The keys of its title and of what that means. */
function standing(hold) {
  const isSent = hold.handover === "DELIVERY";
  const hasLeft = hold.lines.some((line) => line.fulfilled > 0);
  const isCut = hold.lines.some((line) => cancelledOf(line) > 0);
  if (openLines(hold).length) return [hasLeft ? "partlyTitle" : isCut ? "partlyCancelledTitle" : "confirmedTitle", isSent ? "toBeSent" : "toBePickedUp"];
  if (hasLeft && isCut) return [isSent ? "partlySentTitle" : "partlyPickedUpTitle", "restCancelled"];
  if (hasLeft) return [isSent ? "sentTitle" : "pickedUpTitle", "thanks"];
  return hold.expired ? ["orderExpiredTitle", "orderExpiredHint"] : ["cancelledTitle", "cancelledHint"];
}

/** Says whether the order is paid, and what is due by when. A closed order without a recorded payment says nothing. */
function paymentState(hold) {
  const line = (state, text) => h("p", { class: "payment-state", "data-payment": state }, text);
  if (hold.payment) return line("paid", t("orderPaid"));
  if (hold.state !== "CONFIRMED") return null;
  const isPriced = openLines(hold).every(({ price }) => price);
  if (hold.tillPayments) return line("partly", isPriced ? t("orderPartlyPaidDue", { due: amounts(hold.amountDue) }) : t("orderPartlyPaid"));
  const expires = hold.payBy && hold.lines.every(({ fulfilled }) => fulfilled === 0);
  const deadline = expires && new Date(hold.payBy);
  return [line("unpaid", t("orderUnpaid")), expires && h("p", { class: "pay-by" }, t("payBy", { day: calendarDay(deadline), time: time(deadline) }))];
}

const amounts = (prices) => total(prices.map((price) => [price, 1]));

/** The total at the agreed prices, and what a till has taken or refunded if that says more. */
function totals(hold, kept) {
  if (kept.length === 0) return null;
  const row = (key, prices) => prices.length > 0 && h("p", { class: "subtotal" }, h("span", {}, t(key)), h("span", { class: "number" }, amounts(prices)));
  const amountsOf = (entries = []) => entries.map(({ amount }) => amount).filter(Boolean);
  const isChanged = hold.lines.every(({ price }) => price) && amounts(hold.agreedTotal) !== amounts(hold.currentTotal);
  return [
    sum(kept) ?? h("p", { class: "unpriced muted" }, t(hold.agreedTotal ? "somePricesOnRequest" : "noRecordedPrice")),
    toleranceNote(openLines(hold)), isChanged && row(hold.lines.some(cancelledOf) ? "totalAsOrdered" : "totalBeforeWeighing", hold.agreedTotal),
    row("paidAtTill", amountsOf(hold.tillPayments)), row("refundedTotal", amountsOf(hold.refunds)),
  ];
}

function details(hold, hint) {
  const lines = (count) => hold.lines.map((line) => ({ ...line, quantity: count(line) })).filter((line) => line.quantity > 0);
  const [kept, cancelled, returned] = [lines((line) => line.requested - line.released), lines(cancelledOf), lines((line) => line.returned)];
  const section = (key, some) => some.length > 0 && [h("h2", { class: "other-lines" }, t(key)), lineList(some)];
  const recipient = recipientOf(hold.reservation);
  const isUnpaid = hold.state === "CONFIRMED" && !hold.payment && !hold.tillPayments;
  const payment = isUnpaid && settings.paymentUrl?.replace(/\{(order|reservation)\}/g, (_, name) => segment(hold[name]));
  const stores = hold.handover === "DELIVERY" ? [] : [...new Set(openLines(hold).map((line) => line.location))];
  return h("div", {},
    h("section", { class: "panel done", "data-state": hold.state },
      h("h2", {}, t("order"), " ", h("span", { class: "order-number number" }, hold.order)),
      h("p", {}, t(hint, { place: placesOf(openLines(hold)) })),
      paymentState(hold),
      recipient && h("p", {}, recipient),
      stores.map(storeCard),
      h("p", { class: "muted small" }, t("keepPage")),
      h("div", { class: "actions start" }, payment && h("a", { class: "button primary", href: payment }, t("pay")),
        h("a", { class: "button", href: "/" }, t("keepShopping")))),
    lineList(kept), totals(hold, kept), section("cancelledLines", cancelled), section("returnedLines", returned));
}

/** Shows an order in `root`; returns what ends it. */
export function order(root, id) {
  showFreshness(false);
  const heading = h("h1", {}, t("loading"));
  const content = h("div");
  const trouble = h("p", { class: "muted", role: "status" });
  let waitingLines = [];
  const offline = new OfflineNotice(() => waitingLines);
  root.replaceChildren(h("div", { class: "narrow" }, heading, trouble, offline.node, content));
  let version = 0;
  let isGone = false;

  async function draw(hold) {
    // A node that is behind takes nothing back.
    if (!hold?.order || hold.version <= version) return;
    await learn(hold.lines);
    const [title, hint] = standing(hold);
    if (version && !isGone) announce(t(title));
    version = hold.version;
    say(heading, t(title));
    content.replaceChildren(details(hold, hint));
    waitingLines = openLines(hold);
    offline.refresh();
  }

  async function ask() {
    if (isGone) return;
    try {
      if (!document.hidden || !version) await draw((await get(`/v1/reservations/${segment(id)}`)).data);
      say(trouble, "");
    } catch (failure) {
      say(trouble, [400, 404].includes(failure.status) ? "" : t(failure.status === 401 ? "UNAUTHENTICATED" : "failedHint"));
    }
    if (!version) say(heading, t(trouble.textContent ? "order" : "noOrder"));
    setTimeout(ask, EVERY);
  }

  draw(cart.ordered?.reservation === id ? cart.ordered : null).then(ask);
  return { title: t("order"), heading, end() { isGone = true; offline.end(); } };
}
