// Sending a slip: one request under one name, until it is known what became of it.
import { post, uuid } from "./api.js";
import { announce } from "./dom.js";
import { t } from "./text.js";
import { done, failed, offer, refuse, staysUnknown } from "./tillanswer.js";
import { areMeant } from "./tillask.js";
import { NUMBER } from "./tillbars.js";
import { askCount, bookCount, counted } from "./tillcount.js";
import { askPrice, bill, payment } from "./tillmoney.js";
import { beep } from "./tillscanner.js";
import { empty, filled, isLocked, MODES, now, slip, tell } from "./tillstate.js";

let sending = Promise.resolve();
/** Waits until what is being sent has come to its end. */
export const settled = () => sending;

/** Whether the open count stands in the slip's place. */
export const isReviewing = () => slip.mode === "count" && slip.lines.length === 0 && counted.length > 0;
export const canSend = () => isReviewing() || Boolean(MODES[slip.mode].path && filled().length && (slip.mode !== "return" || slip.receipt.trim()));

function body() {
  const lines = filled().map(({ sku, quantity }) => ({ sku, quantity }));
  switch (slip.mode) {
    case "sell": return { lines: filled().map(({ sku, quantity, price }) => ({ sku, quantity, price })), payment: payment() };
    case "return": return { lines, sale: slip.sale?.sale ?? slip.receipt.trim(), payment: payment() };
    case "count": return { lines: filled().map(({ sku, quantity, book }) => ({ sku, counted: quantity, book })), step: "PART" };
    case "receive": return { lines, really: true };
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
    empty();
    if (slip.mode === "count") await askCount();
    else told = () => done(said, data);
    announce(t(said ?? "tillDoHandIn"));
    // The next customer buys.
    if (slip.mode === "return") slip.mode = "sell";
  } catch (failure) {
    beep();
    if (staysUnknown(failure, wasUnknown)) told = unknownView;
    else {
      Object.assign(slip, { request: null, body: null });
      told = () => failed(failure, null, failure.reason === "INSUFFICIENT_STOCK" && offer("tillInHand", () => start({ inHand: true })));
    }
  }
  now.isSending = false;
  tell(told);
}

function start(more) { if (!now.isSending) sending = deliver(more); }

export const unknownView = () => failed({ isUncertain: true }, () => start());

async function checkAndDeliver() {
  const { isMixed, back } = bill() ?? {};
  const unpriced = slip.mode === "sell" && bill() && slip.lines.find((line) => !line.price);
  if (isReviewing()) await bookCount();
  else if (isMixed) refuse("tillMixed");
  else if (unpriced) await askPrice(unpriced);
  else if (Number.isNaN(back)) refuse("tillBadCash");
  else if (slip.mode === "return" && !slip.sale && NUMBER.test(slip.receipt.trim())) refuse("tillNoReceipt");
  else if (await areMeant(slip.lines)) await deliver();
}

export function send() { if (!isLocked() && canSend()) sending = checkAndDeliver(); }
