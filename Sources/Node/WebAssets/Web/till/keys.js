// What the slip's buttons and fields do, and the keys for them.
import { home } from "./ask.js";
import { askCosts } from "./costs.js";
import { discardCount } from "./count.js";
import { methods, payBy } from "./money.js";
import { askDiscount, askSplit } from "./money-ask.js";
import { nameReceipt, openSale, startExchange } from "./return.js";
import { inTurn, isReady, isReviewing, send } from "./send.js";
import { pick } from "./slip.js";
import { change, empty, isTransferOpen, MODES, slip } from "./state.js";
import { closeTransfer } from "./transfer.js";
import { part } from "./view.js";
import { findOrders } from "./waiting.js";

const beside = (list, one, step) => list.at((list.indexOf(one) + step) % list.length);

function finish() {
  home();
  inTurn(() => send());
}

const KEYS = {
  F2: finish,
  F3: () => inTurn(() => part("split").checkVisibility() && part("split").click()),
  F4: () => {
    if (part("condition").parentNode.hidden) change(() => payBy(beside(methods, slip.method, 1)));
    // The scans that are still queued must keep their condition.
    else inTurn(() => change(() => { slip.condition = beside(["good", "damaged"], slip.condition, 1); }));
  },
  F6: () => { change(() => payBy("CASH")); part("cash").focus(); },
  F7: () => inTurn(() => document.querySelector(".line[data-last] input")?.focus()),
  F8: ({ shiftKey }) => inTurn(() => {
    if (slip.mode === "sell") return (shiftKey ? document.querySelector(".line[data-last] .line-discount:not([hidden])") : part("discount"))?.click();
    // A click would queue the exchange behind later scans, which belong to its sale and not to its return.
    if (slip.mode !== "return") return null;
    home();
    return isReady() && startExchange();
  }),
  F9: () => document.querySelector(".offer")?.click(),
  Escape: home,
};

export function startKeys() {
  const on = (id, kind, listener) => part(id).addEventListener(kind, listener);
  const onEnter = (id, act) => on(id, "keydown", (event) => { if (event.key === "Enter" && !event.ctrlKey) { event.preventDefault(); act(); } });
  on("do", "click", finish);
  on("undo", "click", () => { home(); if (isTransferOpen()) closeTransfer(); else if (isReviewing()) discardCount(); else change(empty); });
  on("costs", "click", askCosts);
  on("discount", "click", () => askDiscount());
  on("split", "click", askSplit);
  // A click on the method that is chosen already ends a refund's division too.
  on("methods", "click", ({ target }) => { if (target.matches("input")) change(() => payBy(target.value)); });
  on("exchange", "click", () => { home(); inTurn(() => isReady() && startExchange()); });
  for (const id of ["document", "disposition", "reason", "cash", "condition"]) on(id, "input", () => change(() => { slip[id] = part(id).value; }));
  on("order-query", "input", () => findOrders(part("order-query").value));
  onEnter("cash", finish);
  onEnter("receipt", home);
  onEnter("document", home);
  on("receipt", "input", () => change(() => nameReceipt(part("receipt").value)));
  on("receipt", "blur", () => inTurn(() => !slip.sale && !slip.unknownTo && slip.receipt.trim() && openSale(slip.receipt.trim())));
  on("modes", "click", ({ target }) => {
    const mode = target.closest(".mode")?.dataset.mode;
    home();
    if (mode) inTurn(() => pick(mode));
  });
  on("modes", "keydown", (event) => {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    pick(beside(Object.keys(MODES), event.target.dataset.mode, step));
    part("modes").querySelector('[aria-checked="true"]').focus();
  });
  document.addEventListener("keydown", (event) => {
    const act = event.ctrlKey ? event.key === "Enter" && finish : KEYS[event.key];
    if (!act || event.altKey || event.metaKey || document.querySelector("dialog[open]")) return;
    if (event.key !== "Escape") event.preventDefault();
    if (!event.repeat) act(event);
  });
}
