// Shows what a return refers to, and what the till could not check.
import { h } from "../shared/dom.js";
import { dateFormat, knownZone, money, t } from "../shared/text.js";
import { caution } from "./answer.js";
import { home } from "./ask.js";
import { lineText } from "./measure.js";
import { sum } from "./money.js";
import { paidRows, printReceipt, row } from "./paper.js";
import { inTurn } from "./send.js";
import { pick } from "./slip.js";
import { refundOf } from "./state.js";
import { agent } from "./status.js";
import { storeName } from "./stores.js";

/** @typedef {import("./return.js").Purchase} Purchase */
/** @typedef {import("./state.js").Basket} Basket */

/**
 * Returns the key of the text that staff must read before they accept a return, or null.
 * @param {Basket} basket
 * @returns {string | null}
 */
export function cautionFor({ sale, unknownTo }) {
  if (!sale) return unknownTo && `tillUnknownTo_${unknownTo}`;
  if (sale.lines.length === 0) return "tillNotHandedOver";
  if (sale.lines.every((line) => line.returned >= line.quantity)) return "tillAllReturned";
  if (!sale.checked) return "tillOwnReceiptOffline";
  return sale.paid?.amount ? null : "tillNoPaymentRecorded";
}

/**
 * Shows where and when the goods were bought, and what was paid and refunded.
 * @param {Purchase} sale
 * @returns {HTMLElement}
 */
export function purchaseView(sale) {
  const origin = [sale.order && `${t("tillOrder")} ${sale.order}`, sale.location && storeName(sale.location), sale.time && dateFormat({ dateStyle: "long", timeZone: knownZone(agent.status?.timeZone) }).format(new Date(sale.time))];
  // Only this store's receipts have its name and barcode, and an order that was paid in parts has several receipts.
  const canPrint = sale.epoch !== undefined && sale.payment && sum(sale.payment.tenders) - sale.payment.change === sale.paid?.amount;
  const print = () => { home(); printReceipt(sale); };
  return h("div", { class: "paid" },
    h("p", { class: "muted" }, origin.filter(Boolean).join(" · ")),
    sale.payment && !sale.reservation ? paidRows(sale) : sale.paid && row(t("tillPaid"), money(sale.paid), "large"),
    sale.refunded?.amount > 0 && row(t("tillRefundedSoFar"), money(sale.refunded)),
    canPrint && h("button", { type: "button", class: "button quiet", onclick: print }, t("tillPrint")));
}

/**
 * Shows the returned half of an exchange, under the new products.
 * @param {Basket} basket
 * @returns {HTMLElement}
 */
export function exchangeView(basket) {
  const lines = basket.lines.filter((line) => line.quantity > 0);
  const warning = cautionFor(basket);
  return h("div", { class: "exchange" },
    row(h("b", {}, t("tillExchangeFor", { number: basket.receipt })), money(refundOf(basket), -1)),
    h("ul", {}, lines.map((line) => h("li", {}, lineText(line, line.title)))),
    basket.disposition === "DAMAGED" && h("p", {}, t("tillDamagedUnits")),
    warning && caution(warning),
    h("button", { type: "button", class: "button", onclick: () => { home(); inTurn(() => pick("return")); } }, t("tillBackToReturn")));
}
