// Sending a slip: one request under one name, until it is known what became of it.
import { post, segment, uuid } from "../shared/api.js";
import { announce } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { complain, done, failed, offer, OVERRIDABLE, refuse, staysUnknown, takenOverView } from "./answer.js";
import { areMeant } from "./ask.js";
import { costOf } from "./costs.js";
import { askCount, bookCount, counted } from "./count.js";
import { known, lookAll } from "./items.js";
import { reportedView } from "./missing.js";
import { bill, exchangePayments, payment } from "./money.js";
import { askPrice } from "./money-ask.js";
import { askHandOver, handedOverLines, restOfOrder, settleDue } from "./order.js";
import { refusedField } from "./quantity.js";
import { openSale, returnBody, settleRefund } from "./return.js";
import { beep } from "./scanner.js";
import { empty, exchanged, filled, hasBasket, isLocked, isPaying, isTransferOpen, MODES, now, slip, switchTo, tell } from "./state.js";
import { agent, isCashier } from "./status.js";
import { bookTransfer, canBookTransfer, sendSteps } from "./transfer-send.js";
import { keep, release } from "./unsettled.js";
import { askWaiting } from "./waiting.js";

/** @type {Promise<unknown>} */
let turn = Promise.resolve();
/**
 * Queues work, so that Sell can't overtake the last scan.
 * @param {() => unknown} work
 */
export function inTurn(work) { turn = turn.then(work).catch(complain); }

let sending = Promise.resolve();
/** Waits until what is being sent has come to its end. */
export const settled = () => sending;

/** Whether the open count stands in the slip's place. */
export const isReviewing = () => slip.mode === "count" && slip.lines.length === 0 && counted.length > 0;
export const canSend = () => isReviewing() || (isTransferOpen() && canBookTransfer())
  || Boolean(hasBasket() && filled().length && (slip.mode !== "return" || slip.receipt.trim()));

/** The ledger's references have no spaces, but numbers such as "GR 2026/15" are common on paper. */
const documentNumber = () => slip.document.trim().replace(/\s+/g, "-");

function path() {
  if (slip.order) return `/v1/pickups/${segment(slip.order.id)}/${slip.order.isMissing ? "report-missing" : "fulfill"}`;
  return exchanged() ? "/v1/exchanges" : MODES[slip.mode].path;
}

/** @param {object} [more] */
function saleBody(more) {
  const sale = { lines: filled().map(({ sku, quantity, price, total }) => ({ sku, quantity, price, total })), ...more };
  if (!exchanged()) return { ...sale, payment: payment() };
  const [paid, refunded] = exchangePayments();
  return { sale: { ...sale, payment: paid }, return: { ...returnBody(exchanged()), payment: refunded } };
}

/** @param {object} [more] The members that staff decided on in a question. */
function body(more) {
  const lines = filled().map(({ sku, quantity }) => ({ sku, quantity }));
  switch (slip.mode) {
    case "sell": return saleBody(more);
    case "return": return { ...returnBody(slip), payment: payment() };
    case "pickups": return slip.order.isMissing ? { lines } : { lines: handedOverLines(), payment: payment(), ...more };
    case "count": return {
      lines: filled().map(({ sku, quantity, damaged, book, corrections }) => ({ sku, counted: quantity + damaged, damaged, book, corrections })), step: "PART" };
    case "receive": return {
      lines: filled().map((line) => ({ sku: line.sku, quantity: line.quantity, cost: costOf(line) })), document: documentNumber() || undefined, really: true };
    default: return { lines, reason: slip.reason };
  }
}

/** Returns the key of the heading that says that the basket was recorded. */
function heading() {
  if (slip.order?.isMissing) return "tillReportedMissing";
  return exchanged() ? "tillExchanged" : slip.order && restOfOrder().length > 0 ? "tillPartHandedOver" : MODES[slip.mode].said;
}

/** Replaces the basket's prices by the store's, after the agent has refused a cashier's outdated ones. */
async function renewPrices() {
  const isAgreed = (/** @type {string} */ sku) => slip.order?.lines.some((line) => line.sku === sku && line.price);
  await lookAll(slip.lines.map(({ sku }) => sku)).catch(() => {});
  for (const line of slip.lines.filter(({ sku }) => !isAgreed(sku))) line.price = known.get(line.sku)?.price ?? null;
}

/** @param {object} [more] */
async function deliver(more) {
  const wasUnknown = slip.request !== null;
  const said = heading();
  const { order } = slip;
  slip.request ??= uuid();
  slip.body ??= body(more);
  const key = slip.request;
  if (!wasUnknown) {
    const lines = filled().map((line) => ({ ...line, quantity: line.quantity + line.damaged }));
    keep({ id: key, steps: [{ path: path(), body: slip.body, key }], mode: slip.mode, lines, instance: agent.status?.instance });
  }
  now.isSending = true;
  tell(null);
  let told = null;
  let isSaleOutdated = false;
  try {
    const { data } = await post(path(), slip.body, 10000, { "idempotency-key": key });
    release(key);
    const { document, releasesRest } = slip.body;
    const { disposition } = exchanged() ?? slip;
    if (slip.order) await askWaiting();
    if (exchanged()) delete slip.parked.return;
    empty();
    if (slip.mode === "count") await askCount();
    else if (order?.isMissing) told = () => reportedView(order, data);
    else told = () => done(said, { ...data, document, releasesRest, disposition });
    announce(t(said ?? "tillDoHandIn"));
    // The next customer buys.
    if (slip.mode === "return") switchTo("sell");
  } catch (failure) {
    beep();
    if (staysUnknown(failure, wasUnknown)) told = unknownView;
    else if (!release(key)) {
      if (exchanged()) delete slip.parked.return;
      empty();
      told = takenOverView;
    } else if (isCashier() && failure.problem.violations?.some((/** @type {{field: string}} */ { field }) => field === "lines.price")) {
      Object.assign(slip, { request: null, body: null });
      await renewPrices();
      told = () => failed({ reason: "PRICE_CHANGED", problem: {} });
    } else {
      Object.assign(slip, { request: null, body: null });
      // The refusal is explained with the item's stock, which must be as recent as the refusal.
      if (failure.reason === "INSUFFICIENT_STOCK") await lookAll(failure.problem.lines.map((/** @type {{sku: string}} */ { sku }) => sku)).catch(() => {});
      // The order has changed, and the list shows what is left of it.
      if (slip.order && failure.status !== 400 && !failure.isUncertain) {
        await askWaiting();
        empty();
      }
      isSaleOutdated = slip.mode === "return" && ["EXCEEDS_SOLD_QUANTITY", "EXCEEDS_PAYMENT"].includes(failure.reason);
      told = () => failed(failure, null, slip.mode === "sell" && OVERRIDABLE.includes(failure.reason) && offer("tillInHand", () => start({ inHand: true })));
    }
  }
  now.isSending = false;
  if (isSaleOutdated) await openSale(slip.receipt).catch(() => {});
  tell(told);
}

/** @param {object} [more] */
function start(more) { if (!now.isSending) sending = isTransferOpen() ? sendSteps({ send, unknownView }, true) : deliver(more); }

export const unknownView = () => failed({ isUncertain: true }, () => start());

async function checkAndDeliver() {
  if (slip.order && !slip.order.isMissing && !await settleDue()) return;
  const { isMixed, back, rest } = bill() ?? {};
  const unpriced = isPaying() && bill() && filled().find((line) => !line.price);
  if (isReviewing()) await bookCount();
  else if (slip.order?.isMissing) await deliver();
  else if (!/^[!-~]{0,64}$/.test(documentNumber())) refuse("tillBadDocument");
  else if (isMixed) refuse(slip.order ? "tillMixedOrder" : "tillMixed");
  else if (unpriced && isCashier()) refuse("tillWhy_ITEM_NOT_PRICED");
  else if (unpriced) await askPrice(unpriced);
  else if (rest < 0) refuse("tillPartsTooLarge");
  else if (Number.isNaN(back)) refuse("tillBadCash");
  else if (slip.order?.takesPayment && !bill()) refuse("tillOrderHasNoPrice");
  else if (slip.order) {
    const decided = await askHandOver();
    if (decided) await deliver(decided);
  } else if (await areMeant(slip.lines) && (slip.mode !== "return" || await settleRefund())) {
    // The refund may be known only now.
    if (bill()?.rest < 0) refuse("tillPartsTooLarge"); else await deliver();
  }
}

/** Returns whether the basket can be sent now, and points at a refused quantity if that is why it can't. */
export function isReady() {
  if (isLocked()) return false;
  if (!refusedField()) return canSend();
  if (now.told) beep(); else refuse("tillFixQuantity");
  refusedField().focus();
  return false;
}

/** @param {import("./transfer-ask.js").Shortage} [refusal] The shortage of a shipment that staff want to override. */
export function send(refusal) { if (isReady()) sending = isTransferOpen() ? bookTransfer({ send, unknownView }, refusal) : checkAndDeliver(); }
