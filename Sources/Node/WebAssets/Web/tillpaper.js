// Receipts, on the screen and on a roll of 58 or 80 mm.
import { h } from "./dom.js";
import { currentLanguage, money, t } from "./text.js";
import { field } from "./tillask.js";
import { barcode, codeOf } from "./tillbars.js";
import { labelled, sum } from "./tillmoney.js";
import { titleOf } from "./tillshelf.js";
import { shopName } from "./tillstatus.js";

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

export function paidRows({ sale, payment: { currency, tenders, change, discounts } }) {
  const shown = (amount) => money({ amount, currency });
  return [
    discounts.map((part) => row(`${t("tillDiscount")}: ${labelled(part.label)}`, shown(-part.amount))),
    row(t(sale ? "tillTotal" : "tillRefund"), shown(sum(tenders) - change), "large"),
    tenders.map((part) => row(labelled(part.label), shown(part.amount))),
    change > 0 ? row(t("tillChange"), shown(change), "large") : null,
  ];
}

export function printReceipt(receipt) {
  printOut(
    h("p", { class: "centred" }, new Date(receipt.time).toLocaleString(currentLanguage(), { dateStyle: "medium", timeStyle: "short" })), h("hr"),
    receipt.lines.map((line) => row(t("tillTimes", { count: line.quantity, title: titleOf(line.sku) }), money(line.price, line.quantity))),
    h("hr"), paidRows(receipt),
    receipt.sale ? barcode(codeOf(receipt.payment.receipt)) : null, h("p", { class: "centred" }, receipt.payment.receipt));
}
