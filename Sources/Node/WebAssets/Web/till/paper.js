// Receipts, on the screen and on a roll of 58 or 80 mm.
import { unitPrice } from "../shared/amounts.js";
import { h } from "../shared/dom.js";
import { isMeasured } from "../shared/measure.js";
import { currentLanguage, knownZone, money, t } from "../shared/text.js";
import { field } from "./ask.js";
import { barcode, codeOf } from "./bars.js";
import { titleOf } from "./items.js";
import { lineText, worthOf } from "./measure.js";
import { EXCHANGE, labelled, sum } from "./money.js";
import { agent, shopName } from "./status.js";

const KEY = "estoque.till.paper";
const paper = document.getElementById("paper");
const page = new CSSStyleSheet();
document.adoptedStyleSheets = [page];
try { paper.dataset.width = localStorage.getItem(KEY) ?? "80"; } catch { /* the usual one then */ }

export function paperField() {
  function onchange({ target }) {
    paper.dataset.width = target.value;
    try { localStorage.setItem(KEY, target.value); } catch { /* it lasts as long as the page then */ }
  }
  return field("tillPaper", h("select", { onchange },
    ["58", "80"].map((value) => h("option", { value, selected: value === paper.dataset.width }, `${value} mm`))));
}

export function printOut(...parts) {
  paper.replaceChildren(h("div", {}, h("h2", {}, shopName()), parts));
  // A roll has no length, but a page must have one.
  page.replaceSync(`@page { size: ${paper.dataset.width}mm ${Math.max(paper.offsetHeight, paper.offsetWidth) + 8}px; margin: 0; }`);
  print();
}

export const row = (name, value, kind = "") => h("p", { class: `row ${kind}` }, h("span", {}, name), " ", h("span", {}, value));

/** An exchange shows both halves, and then only the money that changed hands. */
export function paidRows(receipt) {
  const { kind, payment: { currency, tenders, change, discounts }, return: returned } = receipt;
  const shown = (amount) => money({ amount, currency });
  const refunds = returned?.payment.tenders ?? [];
  const due = sum(tenders) - change - sum(refunds);
  const other = kind === "HAND_OVER" ? due + sum(discounts) - sum(receipt.lines, (line) => worthOf(line)?.amount ?? 0) : 0;
  return [
    other ? row(t("tillOtherAmounts"), shown(other)) : null,
    discounts.map((part) => row(`${t("tillDiscount")}: ${labelled(part.label)}${part.sku ? ` (${titleOf(part.sku)})` : ""}`, shown(-part.amount))),
    returned && [row(t("tillNewProducts"), shown(due + sum(refunds))), row(t("tillReturnedProducts"), shown(-sum(refunds) || 0))],
    row(t(kind === "RETURN" || due < 0 ? "tillRefund" : "tillTotal"), shown(Math.abs(due)), "large"),
    [...tenders, ...refunds].filter((part) => !returned || part.label !== EXCHANGE).map((part) => row(labelled(part.label), shown(part.amount))),
    change > 0 ? row(t("tillChange"), shown(change), "large") : null,
  ];
}

/** A returned line has no amount, because its refund can be less than its price. */
const lineRows = ({ lines, kind }) => lines.map((line) => {
  const text = lineText(line, titleOf(line.sku));
  const rate = isMeasured(line) && line.price ? ` (${unitPrice(line.price, line)})` : "";
  return kind === "RETURN" ? row(`${t("tillReturn")}: ${text}`, "") : row(text + rate, money(worthOf(line)));
});

export function printReceipt(receipt) {
  const { time, order, kind, payment } = receipt;
  printOut(
    h("p", { class: "centred" }, new Date(time).toLocaleString(currentLanguage(), { dateStyle: "medium", timeStyle: "short", timeZone: knownZone(agent.status?.timeZone) })),
    order && h("p", { class: "centred" }, `${t("tillOrder")} ${order}`), h("hr"),
    lineRows(receipt), receipt.return && lineRows(receipt.return),
    h("hr"), paidRows(receipt),
    kind === "RETURN" ? null : barcode(codeOf(payment.receipt)), h("p", { class: "centred" }, payment.receipt));
}
