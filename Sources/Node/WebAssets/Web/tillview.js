// Shows the slip. Its fields and buttons stand in the page for good, so that the keyboard stays where it is.
import { h, say } from "./dom.js";
import { currentLanguage, money, number, t, total } from "./text.js";
import { home } from "./tillask.js";
import { counted, countView } from "./tillcount.js";
import { dayView } from "./tillday.js";
import { drawLines } from "./tilllines.js";
import { bill } from "./tillmoney.js";
import { paidRows, printReceipt } from "./tillpaper.js";
import { canSend, isReviewing } from "./tillsend.js";
import { basketOf, isLocked, MODES, now, slip } from "./tillstate.js";
import { drawShelfNotes } from "./tillstock.js";
import { isTransferOpen, transferEditor } from "./tilltransfer.js";
import { drawWaiting, waitingAnswer, waitingCount } from "./tillwaiting.js";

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
    const left = mode === slip.mode ? [] : basketOf(mode).lines.filter((line) => line.quantity + line.damaged > 0);
    const count = MODES[mode].waiting ? waitingCount(mode) : left.length;
    button.setAttribute("aria-checked", String(mode === slip.mode));
    button.tabIndex = mode === slip.mode ? 0 : -1;
    if (mode !== "day") say(button.lastChild, count ? number(count) : "");
  }
}

const paidView = () => h("div", { class: "paid" }, paidRows(slip.sale),
  h("button", { type: "button", class: "button quiet", onclick: () => { home(); printReceipt(slip.sale); } }, t("tillPrint")));

function drawBody() {
  const { mode, lines, sale } = slip;
  const { waiting, hint } = MODES[mode];
  if (isTransferOpen()) fill("view", null);
  else if (waiting) fill("view", {}, () => drawWaiting(mode));
  else if (mode === "day") fill("view", mode, dayView);
  else if (isReviewing()) fill("view", counted, countView);
  else if (sale?.payment) fill("view", sale, paidView);
  else if (lines.length === 0 && !now.told) fill("view", hint, () => h("p", { class: "slip-hint" }, t(hint)));
  else if (mode === "return" && !sale && slip.receipt) fill("view", mode, () => h("p", { class: "slip-hint" }, t("tillOtherReceipt")));
  else fill("view", null);
  if (waiting && !now.told) fill("answer", {}, () => waitingAnswer(mode));
  else fill("answer", now.told, now.told);
}

/** Says what to scan. It stays above the lines, because a count is wrong if people count different things. */
function drawGuide() {
  const transfer = isTransferOpen() ? slip.transfer : null;
  const [title, text] = !transfer ? ["tillWhatToCount", "tillCountGuide"]
    : transfer.act === "ship" ? ["tillShipTitle", "tillShipGuide"] : ["tillArriveTitle", "tillArriveGuide"];
  part("guide").hidden = !transfer && (slip.mode !== "count" || isReviewing());
  say(part("guide-title"), t(title, transfer ?? {}));
  say(part("guide-text"), t(text));
}

function drawEnd() {
  const { currency, due, off, back, isMixed } = bill() ?? {};
  const amount = (minor) => money({ amount: minor, currency });
  const isSale = slip.mode === "sell";
  const act = isTransferOpen() ? slip.transfer.act : null;
  part("pay").hidden = part("total").hidden = !isSale && !slip.sale;
  part("condition").parentNode.dataset.condition = slip.condition;
  part("cash").parentNode.hidden = part("discount").hidden = !isSale;
  part("cash").disabled = slip.method !== "CASH";
  part("discount").disabled = !currency;
  say(part("total-name"), t(isSale ? "tillTotal" : "tillRefund"));
  say(part("total-note"), [off > 0 && `${t("tillDiscount")} ${amount(off)}`, back > 0 && `${t("tillChange")} ${amount(back)}`].filter(Boolean).join("\n"));
  say(part("due"), isMixed ? total(slip.lines.map((line) => [line.price, line.quantity])) : currency ? amount(due) : "–");
  say(part("do"), t(now.isSending ? "tillDoing" : isReviewing() ? "tillDoCount" : { ship: "tillShip", arrive: "tillBookArrival" }[act] ?? MODES[slip.mode].go));
  say(part("undo"), t(act ? "tillCancel" : "tillClear"));
  part("do").disabled = !canSend();
}

export function draw() {
  const hasLines = Boolean(MODES[slip.mode].path);
  part("fields").disabled = part("end").disabled = isLocked();
  part("receipt").parentNode.hidden = slip.mode !== "return";
  part("document").parentNode.hidden = slip.mode !== "receive";
  part("reason").parentNode.hidden = slip.mode !== "damage";
  part("condition").parentNode.hidden = slip.mode !== "count" && !(isTransferOpen() && slip.transfer.act === "arrive");
  part("end").hidden = !hasLines && !isTransferOpen();
  for (const id of ["receipt", "document", "reason", "method", "cash", "condition"]) if (part(id).value !== slip[id]) part(id).value = slip[id];
  drawModes();
  drawGuide();
  if (!part("end").hidden) drawEnd();
  if (isTransferOpen()) drawLines(slip.transfer.lines, transferEditor);
  else drawLines(hasLines ? slip.lines : []);
  drawBody();
  drawShelfNotes();
}
