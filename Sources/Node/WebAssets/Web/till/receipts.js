// The store's receipts of a day, newest first, to print again or to return from. The agent has them offline too.
import { get } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { dateFormat, knownZone, money, t } from "../shared/text.js";
import { failureText } from "./answer.js";
import { field, home } from "./ask.js";
import { lookReceipt, titleOf } from "./items.js";
import { lineText } from "./measure.js";
import { EXCHANGE, labelled, sum, today } from "./money.js";
import { printReceipt } from "./paper.js";
import { openSale } from "./return.js";
import { inTurn } from "./send.js";
import { agent } from "./status.js";

/** @typedef {Record<string, any>} Receipt */

const PAGE = 20;
/** The number of products that a row names. */
const PREVIEW = 3;
/** @type {Record<string, string>} */
const KINDS = { SALE: "tillSale", RETURN: "tillReturn", EXCHANGE: "tillExchange", HAND_OVER: "tillOrder" };

/** @param {Receipt} receipt */
function receiptRow(receipt) {
  const { kind = "RETURN", lines, order, payment: { receipt: number, currency, tenders, change } } = receipt;
  const refunds = receipt.return?.payment.tenders ?? [];
  const amount = (kind === "RETURN" ? -1 : 1) * (sum(tenders) - change - sum(refunds)) || 0;
  const methods = [...tenders, ...refunds].filter(({ label }) => label !== EXCHANGE).map(({ label }) => labelled(label));
  const time = dateFormat({ timeStyle: "short", timeZone: knownZone(agent.status?.timeZone) }).format(new Date(receipt.time));
  const products = lines.slice(0, PREVIEW).map((/** @type {import("./state.js").Line} */ line) => lineText(line, titleOf(line.sku))).join(", ");
  /** @type {(name: string, act: () => Promise<void>) => HTMLElement} */
  const button = (name, act) => h("button", {
    type: "button", class: "button", "aria-label": `${t(name)}: ${number}`, onclick: () => { home(); inTurn(act); },
  }, t(name));
  return h("li", { "data-receipt": number },
    h("div", {},
      h("p", { class: "row" }, h("b", {}, `${time} · ${t(KINDS[kind])} ${order ?? ""}`), " ", h("b", {}, money({ amount, currency }))), " ",
      h("p", {}, products, lines.length > PREVIEW && ` ${t("tillMoreProducts", { count: lines.length - PREVIEW })}`), " ",
      h("p", { class: "muted" }, [number, methods.join(" + ")].filter(Boolean).join(" · "))),
    h("div", { class: "buttons" },
      button("tillPrint", async () => { await lookReceipt(receipt); printReceipt(receipt); }),
      kind !== "RETURN" && button("tillReturnFrom", () => openSale(number))));
}

export function receiptsView() {
  const list = h("ul", { class: "receipts" });
  const note = h("p", { class: "slip-hint", role: "status" });
  const date = h("input", { type: "date", value: today(), onchange: () => ask(null) });
  const older = h("button", { type: "button", class: "button", hidden: true, onclick: () => ask(next) }, t("tillOlder"));
  /** @type {string | null} */
  let next = null;
  let asked = 0;
  /** @param {string | null} after */
  async function ask(after) {
    asked += 1;
    const turn = asked;
    if (!after) {
      list.replaceChildren();
      older.hidden = true;
    }
    try {
      const { data } = await get(`/v1/days/${date.value || today()}/receipts?limit=${PAGE}${after ? `&after=${after}` : ""}`);
      await lookReceipt({ lines: data.receipts.flatMap((/** @type {Receipt} */ { lines }) => lines.slice(0, PREVIEW)) });
      if (turn !== asked) return;
      const rows = data.receipts.map(receiptRow);
      list.append(...rows);
      if (after) rows[0]?.querySelector("button").focus();
      next = data.nextAfter;
      older.hidden = next === null;
      note.textContent = list.firstChild || next ? "" : t("tillNoReceipts");
    } catch (failure) {
      if (turn === asked) note.textContent = failureText(failure);
    }
  }
  ask(null);
  return h("div", {}, h("div", { class: "pair" }, field("tillDate", date),
    h("button", { type: "button", class: "button quiet", onclick: () => ask(null) }, t("tillRefresh"))), list, note, older);
}
