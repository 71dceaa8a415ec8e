// The progress line of an order: the steps that it has taken, those that are left, and what the customer can expect next.
import { h } from "../shared/dom.js";
import { settings } from "../shared/settings.js";
import { isAtRisk, openLines } from "./standing.js";
import { t } from "../shared/text.js";

/** @typedef {API.Reservation} Order */
/** @typedef {"done" | "current" | "later" | "stopped"} State */
/** @typedef {{ steps: [key: string, state: State][], next?: string }} Progress `next` is the key of a text. */

/** The words that a screen reader says for the mark of each state. */
const STATE_TEXTS = { done: "stepDone", current: "stepCurrent", later: "stepLater", stopped: "stepStopped" };

/**
 * Returns what an open order waits for before it can be handed over, as the keys of a step and of its explanation.
 *
 * @param {Order} order
 * @returns {[step: string, next: string] | null}
 */
function obstacle(order) {
  const { wait, pickUp } = order.routing ?? {};
  if (wait?.kind === "MOVE") return ["stepMoving", "nextMove"];
  if (isAtRisk(order)) return ["stepSearching", "nextSolution"];
  if (wait) return ["stepAnswer", "nextAnswer"];
  return pickUp ? ["stepToStore", "nextArrival"] : null;
}

/**
 * The ledger doesn't record when a store has packed an order, so no step claims that it is ready.
 *
 * @param {Order} order
 * @param {boolean} isDue Whether the customer still has to pay.
 * @returns {Progress}
 */
function progressOf(order, isDue) {
  const isSent = order.handover === "DELIVERY";
  const isRequest = order.state === "REQUESTED" || order.routing?.lastStep === "DECLINED";
  const hasLeft = order.lines.some((line) => line.fulfilled > 0);
  const handOver = isSent ? "stepSent" : "stepPickedUp";
  /** @type {Progress["steps"]} */
  const taken = [[isRequest ? "stepRequested" : "stepOrdered", "done"]];
  if (openLines(order).length === 0) {
    if (hasLeft) return { steps: [...taken, ["stepReserved", "done"], [handOver, "done"]] };
    return { steps: [...taken, [isRequest ? "stepDeclined" : order.expired ? "stepExpired" : "stepCancelled", "stopped"]] };
  }
  if (hasLeft) taken.push(["stepReserved", "done"], [isSent ? "stepPartlySent" : "stepPartlyPickedUp", "done"]);
  if (order.routing?.wait?.kind === "CANCELLATION") {
    return { steps: [...taken, ["stepAnswer", "current"], ["stepCancelled", "later"]], next: "nextCancellation" };
  }
  const [step, next] = obstacle(order) ?? [];
  if (step) return { steps: [...taken, [step, "current"], [handOver, "later"]], next };
  if (!hasLeft) taken.push(["stepReserved", "done"]);
  const unpaid = settings.paymentUrl ? "nextPay" : isSent ? "nextArrangePayment" : "nextPickUpAndPay";
  return { steps: [...taken, [handOver, "current"]], next: isDue ? unpaid : isSent ? "nextSend" : "nextPickUp" };
}

/**
 * Returns the line of steps, with the next one in words below it.
 *
 * @param {Order} order
 * @param {boolean} isDue Whether the customer still has to pay.
 * @returns {HTMLElement}
 */
export function progressLine(order, isDue) {
  const { steps, next } = progressOf(order, isDue);
  return h("section", { class: "progress", "aria-label": t("progress") },
    h("ol", {}, steps.map(([key, state]) => h("li", { "data-state": state, "aria-current": state === "current" && "step" },
      h("span", { class: "step-name" }, t(key)), h("span", { class: "hidden" }, ` (${t(STATE_TEXTS[state])})`)))),
    next && h("p", { class: "next-step" }, t(next)));
}
