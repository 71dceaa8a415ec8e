// Settles what a closed page left unconfirmed, and says above the slip what became of it. The slip itself isn't touched.
import { post, uuid } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { onLanguage, t } from "../shared/text.js";
import { failureText, OVERRIDABLE, staysUnknown } from "./answer.js";
import { home } from "./ask.js";
import { lookReceipt } from "./items.js";
import { lineText } from "./measure.js";
import { paidRows, printReceipt } from "./paper.js";
import { MODES } from "./state.js";
import { agent, onStatus } from "./status.js";
import { isOwn, keep, release, takeOver } from "./unsettled.js";

/**
 * @typedef {object} Leftover
 * @property {import("./unsettled.js").Unsettled} request
 * @property {"unknown" | "done" | "refused" | "unknowable"} outcome
 * @property {boolean} [isSending]
 * @property {Record<string, any>} [receipt]
 */

/** @type {Leftover[]} */
let leftovers = [];

/** @param {Leftover} leftover */
async function settle(leftover) {
  const { request } = leftover;
  if (leftover.outcome !== "unknown" || leftover.isSending || !agent.status) return;
  leftover.isSending = true;
  try {
    // Another database would take the keys for new ones, and record everything a second time.
    if (request.instance && request.instance !== agent.status.instance) leftover.outcome = "unknowable";
    else {
      for (const { path, body, key } of request.steps) leftover.receipt = (await post(path, body, 10_000, { "idempotency-key": key })).data;
      await lookReceipt(leftover.receipt).catch(() => {});
      leftover.outcome = "done";
      release(request.id);
    }
  } catch (failure) {
    // The agent remembers an old key, but no longer its answer.
    if (failure.reason === "IDEMPOTENCY_KEY_REUSED") leftover.outcome = "unknowable";
    else if (!staysUnknown(failure, true)) {
      leftover.outcome = "refused";
      request.refusal = { reason: failure.reason, problem: failure.problem };
      if (isOwn(request.id)) keep(request);
    }
  }
  leftover.isSending = false;
  draw();
}

/** @param {Leftover} leftover */
function dismiss(leftover) {
  release(leftover.request.id);
  leftovers = leftovers.filter((one) => one !== leftover);
  draw();
}

/**
 * Records a refused sale under a new key, because the customer has left with the goods.
 * @param {Leftover} leftover
 */
function sellAnyway(leftover) {
  const [{ path, body }] = leftover.request.steps;
  if (!release(leftover.request.id)) return draw();
  const key = uuid();
  const inHand = body.sale ? { ...body, sale: { ...body.sale, inHand: true } } : { ...body, inHand: true };
  Object.assign(leftover, { outcome: "unknown", request: { ...leftover.request, id: key, refusal: undefined, steps: [{ path, body: inHand, key }] } });
  keep(leftover.request);
  draw();
  settle(leftover);
}

/** @param {Leftover} leftover */
function view(leftover) {
  const { request, request: { refusal: failure }, outcome, receipt } = leftover;
  /** @type {(name: string, act: () => unknown) => HTMLElement} */
  const button = (name, act) => h("button", { type: "button", class: "button", onclick: () => { home(); act(); } }, t(name));
  const payment = outcome === "done" && receipt.payment;
  const isRefused = outcome === "refused";
  return h("div", { class: "leftover", "data-outcome": outcome },
    h("h3", {}, t(`tillLeftover_${outcome}`, { task: t(MODES[request.mode].name) })),
    h("p", {}, request.lines.map((line) => lineText(line, line.title)).join(", ")),
    payment && [paidRows(receipt), h("p", {}, `${t("tillReceiptIs")} ${payment.receipt}`)],
    isRefused && h("p", {}, failure.reason === "INSUFFICIENT_STOCK" ? t("tillShort") : failureText(failure)),
    isRefused && request.steps.length > 1 && h("p", {}, t("tillLeftoverInPart")),
    h("div", { class: "buttons" },
      payment && button("tillPrint", () => printReceipt(receipt)),
      isRefused && request.mode === "sell" && OVERRIDABLE.includes(failure.reason) && button("tillInHand", () => sellAnyway(leftover)),
      outcome === "unknown" ? button("tillAskAgain", () => settle(leftover)) : button("tillClose", () => dismiss(leftover))));
}

/** What the page shows, so that a button isn't replaced under a finger for nothing. */
let shown = "";

function draw() {
  leftovers = leftovers.filter(({ outcome, request }) => outcome === "done" || isOwn(request.id));
  const state = JSON.stringify([t("tillClose"), leftovers.map(({ outcome, request }) => [outcome, request.id])]);
  if (state !== shown) document.getElementById("leftovers").replaceChildren(...leftovers.map(view));
  shown = state;
}

export function startLeftovers() {
  takeOver((request) => {
    leftovers.push({ request, outcome: request.refusal ? "refused" : "unknown" });
    draw();
    settle(leftovers.at(-1));
  }, draw);
  onStatus(() => leftovers.forEach(settle));
  onLanguage(draw);
}
