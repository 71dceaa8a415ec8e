// Books the open transfer or delivery. The confirmed requests are stored with their idempotency keys before the first is sent,
// and the till stays locked until each has a known outcome, also after a reload.
import { post } from "../shared/api.js";
import { announce, h } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { complain, done, failed, offer, refuse, staysUnknown, takenOverView } from "./answer.js";
import { lookAll } from "./items.js";
import { askDelivery } from "./purchase.js";
import { beep } from "./scanner.js";
import { now, slip, tell, unsettledID, whileLocked } from "./state.js";
import { agent } from "./status.js";
import { closeTransfer, currentDraft, updateExpected } from "./transfer.js";
import { askArrival, askShipment } from "./transfer-ask.js";
import { keep, release } from "./unsettled.js";
import { askWaiting, fetchOpenLines } from "./waiting.js";

/** @typedef {import("./transfer-ask.js").Shortage} Shortage */
/** @typedef {{send: (refusal: Shortage) => void, unknownView: () => HTMLElement}} Retry How staff try again after a failure. */

/**
 * Returns whether the large button is enabled. A transfer's arrival can be booked without units, because all of them may be lost.
 * @returns {boolean}
 */
export const canBookTransfer = () => currentDraft().act === "arrive" || currentDraft().lines.some((line) => line.quantity + line.damaged > 0);

/**
 * Reads the transfer and the stock again. If another till has booked the same units meanwhile,
 * they would otherwise be received a second time as surplus.
 * @returns {Promise<boolean>} Whether the transfer is still as staff saw it.
 */
const isCurrent = () => whileLocked(async () => {
  const { act, id, lines } = currentDraft();
  if (act === "ship") await lookAll(lines.filter((line) => line.quantity > 0).map((line) => line.sku));
  return !updateExpected(await fetchOpenLines(id, act));
});

/**
 * Asks for confirmation, then books what staff entered.
 * @param {Retry} retry
 * @param {Shortage} [refusal] The INSUFFICIENT_STOCK problem that staff want to override.
 * @returns {Promise<void>}
 */
export async function bookTransfer(retry, refusal = {}) {
  const draft = currentDraft();
  const { isWhole } = draft;
  draft.isWhole = false;
  try {
    const isSame = await isCurrent();
    if (draft.act === "deliver" && draft.lines.every((line) => line.limit === 0)) return refuse("tillPurchaseGone");
    if (!isSame) return refuse(draft.act === "deliver" ? "tillPurchaseChanged" : "tillTransferChanged");
  } catch (failure) {
    return complain(failure);
  }
  const steps = await { ship: askShipment, arrive: askArrival, deliver: askDelivery }[draft.act](draft, refusal);
  if (steps?.length) {
    Object.assign(draft, { steps, booked: [] });
    await sendSteps(retry, false);
  } else if (steps) refuse("tillNothingEntered");
  // Later scans must not be added to numbers that nobody counted.
  else if (isWhole) closeTransfer();
}

/**
 * Removes the first step, and its units from the draft, so that they aren't booked again if a later step is refused.
 * @param {{sku: string, onHand: number}[]} replyLines
 * @returns {void}
 */
function completeStep(replyLines) {
  const draft = currentDraft();
  for (const { sku, quantity, damaged } of draft.steps.shift().covers) {
    const line = draft.lines.find((one) => one.sku === sku);
    line.quantity -= quantity;
    line.damaged -= damaged;
  }
  draft.booked = [...new Map([...draft.booked, ...replyLines].map((line) => [line.sku, line])).values()];
}

/**
 * Drops the remaining steps after a refusal, and leaves their units in the draft for staff to correct.
 * @param {import("../shared/api.js").Failure} failure
 * @param {Retry} retry
 * @returns {Promise<() => HTMLElement>} The view of the refusal.
 */
async function abandonSteps(failure, retry) {
  const draft = currentDraft();
  const isPartlyBooked = draft.booked.length > 0;
  draft.steps = [];
  // If this read fails, the next attempt to book repeats it.
  if (isPartlyBooked) await fetchOpenLines(draft.id, draft.act).then(updateExpected, () => {});
  const isShort = draft.act === "ship" && failure.reason === "INSUFFICIENT_STOCK";
  const shortage = /** @type {Shortage} */ (failure.problem);
  if (isShort) await lookAll(shortage.lines.map((line) => line.sku)).catch(() => {});
  return () => failed(failure, null, [
    isPartlyBooked && h("p", {}, t("tillPartlyBooked")),
    isShort && offer("tillShipInHand", () => retry.send(shortage)),
  ]);
}

/**
 * Sends the stored steps in order.
 * @param {Retry} retry
 * @param {boolean} isRetry Whether the first step may have reached the agent before.
 * @returns {Promise<void>}
 */
export async function sendSteps(retry, isRetry) {
  const draft = currentDraft();
  const retried = isRetry ? draft.steps[0] : null;
  const heading = draft.act === "ship" ? "tillShipped" : "tillArrived";
  const releasesRest = draft.steps.at(-1).body.closes;
  const id = unsettledID();
  if (!isRetry) {
    const lines = draft.lines.map((line) => ({ ...line, quantity: line.quantity + line.damaged })).filter((line) => line.quantity > 0);
    keep({ id, steps: draft.steps, mode: slip.mode, lines, instance: agent.status?.instance });
  }
  let view;
  now.isSending = true;
  try {
    while (draft.steps.length > 0) {
      // This stores the progress, so a reload continues at the request that is in flight.
      tell(null);
      const { path, body, key } = draft.steps[0];
      completeStep((await post(path, body, 10000, { "idempotency-key": key })).data.lines);
    }
    release(id);
    // The stored draft still has its last step until the list is current, and repeating that step is harmless.
    await askWaiting();
    slip.transfer = null;
    view = () => done(heading, { lines: draft.booked, releasesRest, document: draft.act === "deliver" && draft.id });
    announce(t(heading));
  } catch (failure) {
    beep();
    // A temporary refusal in the middle keeps the remaining steps too, so that the booking can be completed.
    const isStarted = draft.steps[0] === retried || draft.booked.length > 0;
    if (staysUnknown(failure, isStarted)) view = retry.unknownView;
    else if (release(id)) view = await abandonSteps(failure, retry);
    else {
      slip.transfer = null;
      view = takenOverView;
    }
  }
  now.isSending = false;
  tell(view);
}
