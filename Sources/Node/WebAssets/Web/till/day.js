// The close of a day: what all tills of the shop took, by way of payment.
import { get } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { money, number, t } from "../shared/text.js";
import { failureText } from "./answer.js";
import { field } from "./ask.js";
import { barcode, PAYING } from "./bars.js";
import { EXCHANGE, labelled, sum, today } from "./money.js";
import { paperField, printOut, row } from "./paper.js";

/** The agent reads every receipt of the day, and its tills go first. */
const PATIENCE = 30_000;

const distinct = (list, name) => [...new Set(list.map((one) => one[name]))];

function rows(day) {
  const net = [...day.taken, ...day.refunded.map((part) => ({ ...part, amount: -part.amount }))];
  // An exchange is on both sides, and nobody counts it in the drawer.
  const isMoney = (label) => label !== EXCHANGE;
  return [
    distinct(net, "currency").map((currency) => {
      const parts = net.filter((part) => part.currency === currency);
      const shown = (some) => money({ amount: sum(some), currency });
      return [
        distinct(parts, "label").filter(isMoney).map((label) => row(labelled(label), shown(parts.filter((part) => part.label === label)))),
        row(t("tillTotal"), shown(parts), "large"), h("hr")];
    }),
    row(t("tillSales"), number(day.sales)), row(t("tillReturns"), number(day.returns)),
    day.refunded.map((part) => row(`${t("tillRefund")}: ${labelled(part.label)}`, money(part))),
    day.discounts.map((part) => row(`${t("tillDiscount")}: ${labelled(part.label)}`, money(part))),
    row(t("tillMarked"), number(day.overdrawnUnits)),
  ];
}

export function dayView() {
  const sums = h("div", { class: "takings" });
  const date = h("input", { type: "date", value: today(), onchange: ask });
  async function ask() {
    const day = date.value;
    const parts = await get(`/v1/days/${day || today()}`, PATIENCE).then(({ data }) => rows(data), failureText);
    if (day === date.value) sums.replaceChildren(h("div", {}, parts));
  }
  async function printDay() {
    await ask();
    printOut(h("p", { class: "centred" }, `${t("tillDay")} ${date.value || today()}`), h("hr"), sums.firstChild.cloneNode(true));
  }
  const printCodes = () => printOut([...PAYING].map(([code, method]) => (
    h("div", { class: "paying" }, barcode(code), h("p", { class: "centred" }, `${t("tillDoSell")}: ${labelled(method)}`)))));
  ask();
  return h("div", {}, h("div", { class: "pair" }, field("tillDate", date), paperField()),
    h("div", { class: "buttons" },
      h("button", { type: "button", class: "button primary", onclick: printDay }, t("tillPrint")),
      h("button", { type: "button", class: "button", onclick: printCodes }, t("tillPrintCodes"))), sums);
}
