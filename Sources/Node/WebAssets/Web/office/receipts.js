// The page of one sale: its goods, how it was paid, and what has come back.
import { unitPrice } from "../shared/amounts.js";
import { segment } from "../shared/api.js";
import { linePrice } from "../shared/measure.js";
import { itemName } from "../shared/names.js";
import { hasText, money, t, total } from "../shared/text.js";
import { isMine, read } from "./data.js";
import { sum } from "./lines.js";
import { button, card, emptyState, facts, locationCell, productCell, table, when } from "./parts.js";
import { quantityColumn } from "./quantities.js";
import { goodsText, historyReader, timelineCard, timeOf } from "./timeline.js";

/** @typedef {API.Sale["lines"][number]} Line */

/** @param {Line} line */
const totalOf = (line) => line.total ?? linePrice(line.price, line.sold, line);

/**
 * Returns the name of a way to pay. A shop's own label is shown as it is.
 * @param {string} label
 */
const partName = (label) => (hasText(`receiptPart_${label}`) ? t(`receiptPart_${label}`) : label);

/** @param {API.Sale} sale */
function moneyCard({ lines, payment, refunds = [] }) {
  const goods = total(lines.map((line) => [totalOf(line), 1]));
  if (!payment) return goods !== "" && card(t("orderMoney"), facts([[t("orderSum"), goods]]));
  const { currency, tenders, change = 0, discounts = [] } = payment;
  /** @param {number} amount */
  const text = (amount) => money({ amount, currency });
  const refunded = total(refunds.filter(({ amount }) => amount).map(({ amount }) => [amount, 1]));
  const off = sum(discounts, (part) => part.amount);
  return card(t("orderMoney"), facts([
    off > 0 && [t("orderDiscount"), text(-off)],
    [t("orderSum"), text(sum(tenders, (part) => part.amount) - change)],
    ...tenders.map(({ label, amount }) => /** @type {[string, string]} */ ([partName(label), text(amount)])),
    change > 0 && [t("receiptChange"), text(change)],
    refunded !== "" && [t("orderRefunded"), refunded],
  ]));
}

/**
 * @param {API.JournalEntry} entry
 * @param {API.JournalEntry[]} earlier
 * @param {(sku: string) => string} nameOf
 * @returns {import("./timeline.js").Step[]}
 */
function stepsOf({ kind, sale, refund }, earlier, nameOf) {
  if (kind === "SELL") return [{ text: t("timelineSold") }];
  if (kind !== "RETURN" || !sale) return [];
  const before = earlier.filter((entry) => entry.sale).at(-1)?.sale.lines;
  const lines = sale.lines.map((line, index) => ({ ...line, units: line.returned - (before?.[index].returned ?? 0) })).filter(({ units }) => units > 0);
  const steps = [{ text: t("timelineReturned"), detail: goodsText(lines, nameOf) }];
  return refund?.amount ? [...steps, { text: t("timelineMoney_refunded"), detail: money(refund.amount) }] : steps;
}

/**
 * @param {API.Sale} sale
 * @param {Record<string, string>} names By SKU.
 * @param {import("./timeline.js").History} history
 */
function details(sale, names, history) {
  const sold = history.entries?.find(({ kind }) => kind === "SELL");
  const [discounts, currency] = [sale.payment?.discounts ?? [], sale.payment?.currency];
  const lines = sale.lines.map((line) => ({ ...line, title: names[line.sku], off: sum(discounts, (part) => (part.sku === line.sku ? part.amount : 0)) }));
  return [
    card(null, facts([[t("officeLocation"), locationCell(lines[0].location)], [t("officeWhen"), when(sold && timeOf(sold))]])),
    card({ title: t("buyProducts"), actions: button(t("pickingPrint"), () => print()) }, table({
      label: t("buyProducts"), rows: lines, key: (line) => line.sku,
      columns: [
        { label: t("officeProduct"), cell: (line) => productCell(line) },
        { label: t("orderUnitPrice"), kind: "number", cell: (line) => unitPrice(line.price, line) || "–" },
        quantityColumn("receiptSold", "sold"), lines.some((line) => line.returned) && quantityColumn("orderReturned", "returned"),
        { label: t("orderSum"), kind: "number", cell: (line) => money(totalOf(line)) || "–" },
        lines.some((line) => line.off) && { label: t("orderDiscount"), kind: "number", cell: ({ off }) => (off ? money({ amount: -off, currency }) : "–") },
      ],
    })),
    moneyCard(sale),
    timelineCard(history, (entry, earlier) => stepsOf(entry, earlier, (sku) => names[sku] ?? sku)),
  ];
}

/** @param {import("./view.js").View} view */
export function show(view) {
  const [id] = view.path;
  if (!id) return view.notFound();
  /** @param {string} number */
  const title = (number) => view.title(t("searchKind_SALE", { number }), { back: ["/office/stock/movements", t("stockMovements")] });
  title(id);
  const readHistory = historyReader("sale");
  /** @type {Record<string, string>} */
  let names;
  const load = async () => {
    /** @type {{ sale?: API.Sale }} */
    const { sale } = await read("/v1/sales:find", { number: id }).catch((failure) => {
      if (failure.status !== 404) throw failure;
      return {};
    });
    if (!sale?.lines.every((line) => isMine(line.location))) return null;
    names ??= Object.fromEntries(await Promise.all(sale.lines.map(async ({ sku }) => [sku, itemName(await read(`/v1/items/${segment(sku)}`))])));
    return { sale, history: await readHistory(sale.sale, sale.version) };
  };
  view.add(view.live(load, (found) => {
    if (!found) return card(null, emptyState(t("receiptMissing"), t("receiptMissingHint")));
    const number = found.sale.payment?.receipt ?? id;
    if (!view.heading.textContent.endsWith(` ${number}`)) title(number);
    return details(found.sale, names, found.history);
  }));
}
