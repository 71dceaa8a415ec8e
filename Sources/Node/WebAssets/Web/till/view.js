// Shows the slip. Its fields and buttons stand in the page for good, so that the keyboard stays where it is.
import { h, say } from "../shared/dom.js";
import { currentLanguage, money, number, t } from "../shared/text.js";
import { caution } from "./answer.js";
import { home } from "./ask.js";
import { counted, countView } from "./count.js";
import { dayView } from "./day.js";
import { drawLines } from "./lines.js";
import { listView } from "./list.js";
import { totalText } from "./measure.js";
import { bill, labelled } from "./money.js";
import { orderGuide, paymentText } from "./order.js";
import { receiptsView } from "./receipts.js";
import { cautionFor, exchangeView, purchaseView } from "./return-view.js";
import { canSend, isReviewing } from "./send.js";
import { basketOf, change, exchanged, hasBasket, isLocked, isPaying, isTransferOpen, MODES, now, slip } from "./state.js";
import { isCashier } from "./status.js";
import { drawShelfNotes } from "./stock.js";
import { transferEditor } from "./transfer.js";
import { waitingCount } from "./waiting.js";
import { drawWaiting } from "./waiting-view.js";

export const part = (id) => document.getElementById(id);

const shown = new Map();
/** Makes a part anew when it is of something else than before. */
function fill(id, subject, make) {
  const before = shown.get(id);
  if (before && before.subject === subject && before.language === currentLanguage()) return;
  shown.set(id, { subject, language: currentLanguage() });
  const focused = part(id).contains(document.activeElement) ? document.activeElement.dataset.key ?? "" : null;
  part(id).replaceChildren(...[make?.()].filter(Boolean));
  if (subject === now.told || subject === counted) part(id).firstChild?.scrollIntoView({ block: "nearest" });
  if (focused === null) return;
  const again = part(id).querySelector(`[data-key="${CSS.escape(focused)}"]:enabled`);
  if (again) again.focus(); else home();
}

function drawModes() {
  for (const button of part("modes").children) {
    const { mode } = button.dataset;
    // A badge on another tab is a reminder of the products that were left there.
    const basket = basketOf(mode);
    const left = mode === slip.mode ? [] : (basket.transfer ?? basket).lines.filter((line) => line.quantity + line.damaged > 0);
    const count = MODES[mode].waiting ? waitingCount(mode) : left.length;
    button.setAttribute("aria-checked", String(mode === slip.mode));
    button.tabIndex = mode === slip.mode ? 0 : -1;
    if (button.lastChild.matches(".badge")) say(button.lastChild, count ? number(count) : "");
  }
}

/** The purchase orders take the place of an empty basket under Receive. */
const listsPurchases = () => slip.mode === "receive" && !isTransferOpen() && slip.lines.length === 0 && !slip.document && waitingCount("receive") > 0;

function drawBody() {
  const { mode, lines, sale } = slip;
  const { waiting, hint } = MODES[mode];
  const warning = cautionFor(slip);
  fill("caution", warning, warning && (() => caution(warning)));
  if (isTransferOpen() || slip.order) fill("view", null);
  else if (waiting) fill("view", {}, () => drawWaiting(mode));
  else if (listsPurchases()) fill("view", {}, () => h("div", {}, h("p", { class: "slip-hint" }, t("tillPurchaseHint")), drawWaiting(mode)));
  else if (mode === "day") fill("view", mode, dayView);
  else if (mode === "list") fill("view", mode, listView);
  else if (mode === "receipts") fill("view", mode, receiptsView);
  else if (isReviewing()) fill("view", counted, countView);
  else if (sale) fill("view", sale, () => purchaseView(sale));
  else if (exchanged()) fill("view", exchanged(), () => exchangeView(exchanged()));
  else if (lines.length === 0 && !now.told) fill("view", hint, () => h("p", { class: "slip-hint" }, t(hint)));
  else fill("view", null);
  fill("answer", now.told, now.told);
}

const GUIDES = {
  count: ["tillWhatToCount", "tillCountGuide"],
  ship: ["tillShipTitle", "tillShipGuide"],
  arrive: ["tillArriveTitle", "tillArriveGuide"],
  deliver: ["tillDeliverTitle", "tillArriveGuide"],
};

/** Says what to scan. It stays above the lines, because a count is wrong if people count different things. */
function drawGuide() {
  const { order } = slip;
  if (order) {
    part("guide").hidden = false;
    say(part("guide-title"), `${t("tillOrder")} ${order.title} · ${paymentText(order)}`);
    say(part("guide-text"), orderGuide());
    return;
  }
  const transfer = isTransferOpen() ? slip.transfer : null;
  const [title, text] = GUIDES[transfer?.act ?? "count"];
  part("guide").hidden = !transfer && (slip.mode !== "count" || isReviewing());
  say(part("guide-title"), t(title, transfer ?? {}));
  say(part("guide-text"), t(text));
}

/** Returns the key of the large button's text. */
function action() {
  if (now.isSending) return "tillDoing";
  if (isTransferOpen()) return slip.transfer.act === "ship" ? "tillShip" : "tillBookArrival";
  if (isReviewing()) return "tillDoCount";
  if (exchanged()) return "tillDoExchange";
  if (slip.order?.isMissing) return "tillDoReportMissing";
  return slip.order?.takesPayment ? "tillDoPayAndHandOver" : MODES[slip.mode].go;
}

/** Lists the parts of a split payment, each with a button that removes it, and then the rest. */
function partsView() {
  const { currency, parts, rest } = bill();
  /** @type {(label: string, amount: number) => string} */
  const text = (label, amount) => `${labelled(label)} ${money({ amount, currency })}`;
  /** @param {string} label */
  const remove = (label) => change(() => Object.assign(slip, { parts: parts.filter((one) => one.label !== label), refundsAsPaid: false }));
  return h("ul", { class: "parts" },
    parts.map(({ label, amount }) => h("li", {}, h("button", {
      type: "button", "aria-label": t("tillRemove", { title: text(label, amount) }), onclick: () => { remove(label); home(); },
    }, `${text(label, amount)} `, h("span", { "aria-hidden": "true" }, "×")), " ")),
    h("li", { "data-over": rest < 0 }, `${t("tillTheRest")} ${text(slip.method, rest)}`));
}

function drawEnd() {
  const { currency, due, other, off, credit, back, isMixed, parts = [], rest } = bill() ?? {};
  const amount = (minor) => money({ amount: minor, currency });
  const isSale = slip.mode === "sell";
  const act = isTransferOpen() ? slip.transfer.act : null;
  const isReturn = slip.mode === "return";
  part("pay").hidden = part("total-note").hidden = part("total").hidden = !isPaying() && !isReturn;
  part("condition").parentNode.dataset.condition = slip.condition;
  part("cash").parentNode.hidden = !isPaying();
  part("discount").hidden = !isSale;
  part("disposition").parentNode.hidden = part("exchange").hidden = !isReturn;
  part("exchange").disabled = !canSend();
  part("cash").disabled = slip.method !== "CASH" || due < 0;
  part("discount").disabled = !currency;
  part("split").disabled = !(rest > 1) || isMixed;
  part("methods").querySelector(`[value="${slip.method}"]`).checked = true;
  fill("parts", JSON.stringify([parts, rest, slip.method]), parts.length > 0 ? partsView : null);
  part("change").hidden = !(back > 0);
  say(part("change-due"), back > 0 ? amount(back) : "");
  say(part("total-name"), t(isReturn || due < 0 ? "tillRefund" : "tillTotal"));
  const notes = [["tillDiscount", off], ["tillLessReturned", credit]].filter(([, minor]) => minor > 0);
  if (other) notes.unshift(["tillOtherAmounts", other]);
  say(part("total-note"), notes.map(([key, minor]) => `${t(key)} ${amount(minor)}`).join(" · "));
  say(part("due"), isMixed ? totalText(slip.lines) : currency ? amount(Math.abs(due)) : "–");
  say(part("do"), t(action()));
  say(part("undo"), t(act ? "tillCancel" : slip.order ? "tillBack" : "tillClear"));
  part("do").disabled = !canSend();
}

export function draw() {
  const hasLines = hasBasket() && !listsPurchases();
  part("fields").disabled = part("end").disabled = isLocked();
  part("receipt").parentNode.hidden = slip.mode !== "return";
  part("document").parentNode.hidden = slip.mode !== "receive" || isTransferOpen() || !hasLines;
  part("costs").hidden = part("document").parentNode.hidden || slip.lines.length === 0 || isCashier();
  part("order-query").parentNode.hidden = slip.mode !== "pickups" || hasLines || (waitingCount("pickups") === 0 && !part("order-query").value);
  part("reason").parentNode.hidden = slip.mode !== "damage";
  part("condition").parentNode.hidden = slip.mode !== "count" && !(isTransferOpen() && slip.transfer.act !== "ship");
  part("main").toggleAttribute("data-lists", !hasBasket() && !isTransferOpen());
  part("main").toggleAttribute("data-blind", slip.mode === "list");
  part("end").hidden = !hasLines && !isTransferOpen();
  for (const id of ["receipt", "document", "disposition", "reason", "cash", "condition"]) if (part(id).value !== slip[id]) part(id).value = slip[id];
  drawModes();
  drawGuide();
  if (!part("end").hidden) drawEnd();
  if (isTransferOpen()) drawLines(slip.transfer.lines, transferEditor);
  else drawLines(hasLines ? slip.lines : []);
  drawBody();
  drawShelfNotes();
}
