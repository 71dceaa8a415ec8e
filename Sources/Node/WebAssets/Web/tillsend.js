// Sending a slip: one request under one name, until it is known what became of it.
import { post, uuid } from "./api.js";
import { announce } from "./dom.js";
import { t } from "./text.js";
import { done, failed, offer, refuse, staysUnknown } from "./tillanswer.js";
import { areMeant } from "./tillask.js";
import { NUMBER } from "./tillbars.js";
import { askCount, bookCount, counted } from "./tillcount.js";
import { refusedField } from "./tilllines.js";
import { askPrice, bill, payment } from "./tillmoney.js";
import { beep } from "./tillscanner.js";
import { lookAll } from "./tillshelf.js";
import { empty, filled, isLocked, MODES, now, slip, switchTo, tell } from "./tillstate.js";
import { isTransferOpen } from "./tilltransfer.js";
import { bookTransfer, canBookTransfer, sendSteps } from "./tilltransfersend.js";

/** The refusals of a sale that `inHand` overrides. */
const OVERRIDABLE = ["INSUFFICIENT_STOCK", "ITEM_ARCHIVED", "LOCATION_CLOSED"];

let sending = Promise.resolve();
/** Waits until what is being sent has come to its end. */
export const settled = () => sending;

/** Whether the open count stands in the slip's place. */
export const isReviewing = () => slip.mode === "count" && slip.lines.length === 0 && counted.length > 0;
export const canSend = () => isReviewing() || (isTransferOpen() && canBookTransfer())
  || Boolean(MODES[slip.mode].path && filled().length && (slip.mode !== "return" || slip.receipt.trim()));

/** The ledger's references have no spaces, but numbers such as "GR 2026/15" are common on paper. */
const documentNumber = () => slip.document.trim().replace(/\s+/g, "-");

function body() {
  const lines = filled().map(({ sku, quantity }) => ({ sku, quantity }));
  switch (slip.mode) {
    case "sell": return { lines: filled().map(({ sku, quantity, price }) => ({ sku, quantity, price })), payment: payment() };
    case "return": return { lines, sale: slip.sale?.sale ?? slip.receipt.trim(), payment: payment() };
    case "count": return { lines: filled().map(({ sku, quantity, damaged, book }) => ({ sku, counted: quantity + damaged, damaged, book })), step: "PART" };
    case "receive": return { lines, document: documentNumber() || undefined, really: true };
    default: return { lines, reason: slip.reason };
  }
}

async function deliver(more) {
  const wasUnknown = slip.request !== null;
  const { path, said } = MODES[slip.mode];
  slip.request ??= uuid();
  slip.body ??= { ...body(), ...more };
  now.isSending = true;
  tell(null);
  let told = null;
  try {
    const { data } = await post(path, slip.body, 10000, { "idempotency-key": slip.request });
    const { document } = slip.body;
    empty();
    if (slip.mode === "count") await askCount();
    else told = () => done(said, { ...data, document });
    announce(t(said ?? "tillDoHandIn"));
    // The next customer buys.
    if (slip.mode === "return") switchTo("sell");
  } catch (failure) {
    beep();
    if (staysUnknown(failure, wasUnknown)) told = unknownView;
    else {
      Object.assign(slip, { request: null, body: null });
      // The refusal is explained with the item's stock, which must be as recent as the refusal.
      if (failure.reason === "INSUFFICIENT_STOCK") await lookAll(failure.problem.lines.map((line) => line.sku)).catch(() => {});
      told = () => failed(failure, null, slip.mode === "sell" && OVERRIDABLE.includes(failure.reason) && offer("tillInHand", () => start({ inHand: true })));
    }
  }
  now.isSending = false;
  tell(told);
}

function start(more) { if (!now.isSending) sending = isTransferOpen() ? sendSteps(true) : deliver(more); }

export const unknownView = () => failed({ isUncertain: true }, () => start());

async function checkAndDeliver() {
  const { isMixed, back } = bill() ?? {};
  const unpriced = slip.mode === "sell" && bill() && slip.lines.find((line) => !line.price);
  if (isReviewing()) await bookCount();
  else if (!/^[!-~]{0,64}$/.test(documentNumber())) refuse("tillBadDocument");
  else if (isMixed) refuse("tillMixed");
  else if (unpriced) await askPrice(unpriced);
  else if (Number.isNaN(back)) refuse("tillBadCash");
  else if (slip.mode === "return" && !slip.sale && NUMBER.test(slip.receipt.trim())) refuse("tillNoReceipt");
  else if (await areMeant(slip.lines)) await deliver();
}

/** `refusal` is the shortage of a shipment that staff want to override. */
export function send(refusal) {
  if (isLocked()) return;
  if (refusedField()) {
    if (now.told) beep(); else refuse("tillFixQuantity");
    refusedField().focus();
  } else if (canSend()) sending = isTransferOpen() ? bookTransfer(refusal) : checkAndDeliver();
}
