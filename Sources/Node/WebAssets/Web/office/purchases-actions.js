// The buttons of a purchase order: place, receive, close and cancel it, and put it right afterwards.
import { segment } from "../shared/api.js";
import { formatQuantity, measureOf } from "../shared/measure.js";
import { isMine, locationName, may, url } from "./data.js";
import { correctCost, deliveryOf, returnDelivery, undoDelivery } from "./deliveries.js";
import { checkbox, dialog, field, input, Invalid } from "./forms.js";
import { productName, titleOf } from "./lines.js";
import { button, card, link, table } from "./parts.js";
import { decimalField, quantityColumn } from "./quantities.js";
import { go } from "./view.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/**
 * Asks for confirmation, and then changes the order's state.
 * @param {API.ListedPurchaseOrder} order
 * @param {"PLACE" | "CLOSE" | "CANCEL"} action
 */
const confirmAction = (order, action) => dialog({
  title: t(`purchaseTitle_${action}`, order), lead: t(`purchaseText_${action}`), submit: t(`purchaseDo_${action}`),
  isDangerous: action !== "PLACE", dismiss: t("purchaseBack"),
  action: async () => {
    await write(`/v1/purchase-orders/${segment(order.order)}/update`, { action, expectedVersion: order.version });
    return t(`purchaseDone_${action}`);
  },
});

/** @param {API.ListedPurchaseOrder["lines"][number]} line */
const arrived = (line) => line.received + line.rejected;

/** @param {API.ListedPurchaseOrder} order */
function receive(order) {
  const rows = order.lines.map((line) => {
    /** @param {string} key */
    const attributes = (key) => ({ placeholder: "0", "aria-label": t("linesField", { column: t(key), title: titleOf(line) }) });
    // An invoice says what is on its way, which may be a part of the order.
    const announced = order.invoices.length ? Math.min(line.open, Math.max(0, line.invoiced - arrived(line))) : line.open;
    return { ...line, good: decimalField(announced || null, measureOf(line), attributes("purchaseGood")),
      damaged: decimalField(null, measureOf(line), attributes("purchaseDamaged")) };
  });
  dialog({
    title: t("purchaseReceiveTitle", order), isWide: true, submit: t("purchaseReceive"),
    lead: t("purchaseReceiveText", { store: locationName(order.location), percent: order.tolerance }),
    body: [table({ label: t("buyProducts"), rows, columns: [
      { label: t("officeProduct"), cell: productName }, quantityColumn("purchaseOpen", "open"),
      { label: t("purchaseGood"), kind: "number", cell: (row) => row.good.node },
      { label: t("purchaseDamaged"), kind: "number", cell: (row) => row.damaged.node },
    ] }), checkbox(t("purchaseCloses"), { name: "closes" })],
    action: async ({ closes }) => {
      const lines = rows.map((row) => ({ sku: row.sku, ok: row.good.get() ?? 0, rejected: row.damaged.get() ?? 0 }))
        .filter((line) => line.ok + line.rejected > 0);
      if (!lines.length) throw new Invalid(t("linesNothing"), rows[0].good.control);
      await write(`/v1/purchase-orders/${segment(order.order)}/receive`, { location: order.location, lines, closes: Boolean(closes) })
        .catch((failure) => {
          const row = failure.reason === "EXCEEDS_ORDERED" && rows.find((one) => one.sku === failure.problem.sku);
          if (!row) throw failure;
          const allowed = formatQuantity(Number(failure.problem.limit), row);
          throw new Invalid(t("purchaseTooMuch", { title: titleOf(row), allowed }), row.good.control);
        });
      return t("purchaseReceived");
    },
  });
}

/**
 * Returns the buttons that the order's state and the caller's role allow.
 * @param {API.ListedPurchaseOrder} order
 */
export function orderActions(order) {
  const buys = may("purchasing");
  const isDraft = order.state === "DRAFT";
  const isExpected = order.state === "ORDERED" || order.state === "PARTLY_RECEIVED";
  const ending = order.state === "PARTLY_RECEIVED" ? "CLOSE" : "CANCEL";
  return [
    buys && isDraft && button(t("purchaseDo_PLACE"), () => confirmAction(order, "PLACE"), { kind: "primary" }),
    isExpected && may("stock") && isMine(order.location) && button(t("purchaseReceive"), () => receive(order), { kind: "primary" }),
    buys && (isExpected || order.state === "CLOSED") && order.currency === "BRL"
      && link(url("/office/invoices", { order: order.order }), t("invoiceImport"), "button"),
    buys && (isDraft || isExpected) && [
      button(t("buyEdit"), () => go(`/office/purchases/${order.order}/edit`)), button(t(`purchaseDo_${ending}`), () => confirmAction(order, ending))],
    button(t("purchasePrint"), () => print()),
  ];
}

/**
 * Returns the units that a line still lacks: those that never came, and replacements for the damaged or the returned ones.
 * @param {API.ListedPurchaseOrder["lines"][number]} line
 */
const lacking = (line) => Math.max(line.open, Math.max(line.ordered, line.invoiced) - arrived(line) + Math.max(line.rejected, line.returned));

/**
 * @param {API.ListedPurchaseOrder} order
 * @param {string} label
 */
function reopen(order, label) {
  const rows = order.lines.map((line) => ({ ...line, wanted: decimalField(lacking(line) || null, measureOf(line), {
    placeholder: "0", "aria-label": t("linesField", { column: t("purchaseOpen"), title: titleOf(line) }) }) }));
  dialog({
    title: `${label}: ${order.order}`, lead: t("purchaseReopenText"), isWide: true, submit: label,
    body: [table({ label: t("buyProducts"), rows, columns: [
      { label: t("officeProduct"), cell: productName }, quantityColumn("purchaseOrdered", "ordered"), quantityColumn("purchaseGood", "received"),
      rows.some((row) => row.rejected) && quantityColumn("purchaseDamaged", "rejected"),
      rows.some((row) => row.returned) && quantityColumn("purchaseReturned", "returned"),
      { label: t("purchaseOpen"), kind: "number", cell: (row) => row.wanted.node },
    ] }), field(t("purchaseExpected"), input("expected", { type: "date" }), t("purchaseExpectedHint"))],
    action: async ({ expected }) => {
      const lines = rows.map((row) => ({ sku: row.sku, quantity: row.wanted.get() ?? 0 })).filter(({ quantity }) => quantity > 0);
      if (!lines.length) throw new Invalid(t("linesNothing"), rows[0].wanted.control);
      await write(`/v1/purchase-orders/${segment(order.order)}/update`, { action: "REOPEN", lines, expected: expected || undefined, expectedVersion: order.version });
      return t("purchaseReopenDone");
    },
  });
}

/**
 * Returns the card with the remedies that the order's state and the caller's role allow, if there are any.
 * @param {API.ListedPurchaseOrder} order
 */
export function corrections(order) {
  const delivery = deliveryOf(order);
  const hasGoods = delivery.lines.length > 0;
  const hasEnded = order.state === "CLOSED" || order.state === "CANCELLED";
  const reopening = t(hasEnded ? "purchaseReopen" : "purchaseExpectMore");
  const actions = [
    ...(hasGoods && may("stock") && isMine(order.location)
      ? [button(t("deliveryUndo"), () => undoDelivery(delivery)), button(t("deliveryReturn"), () => returnDelivery(delivery))] : []),
    hasGoods && may("purchasing") && button(t("costsCorrect"), () => correctCost(delivery)),
    (hasEnded || order.lines.some((line) => lacking(line) > line.open)) && may("purchasing") && button(reopening, () => reopen(order, reopening)),
  ];
  if (!actions.some(Boolean)) return null;
  const node = card({ title: t("purchaseCorrections"), lead: t("purchaseCorrectionsText"), actions });
  node.classList.add("corrections");
  return node;
}
