// The dialogs that change an order: ship or hand over, undo that, cancel, take a return, and erase its customer.
import { segment, uuid } from "../shared/api.js";
import { share } from "../shared/costs.js";
import { h } from "../shared/dom.js";
import { allowanceOf, formatQuantity } from "../shared/measure.js";
import { costField } from "./buying.js";
import { locationName, myLocations } from "./data.js";
import { dialog, field, input, locationOptions, select } from "./forms.js";
import { sum, titleOf, unitsTable } from "./lines.js";
import { notice } from "./parts.js";
import { write } from "./write.js";
import { money, t } from "../shared/text.js";

/** @typedef {API.ListedOrder["lines"][number]} Line */
/**
 * @typedef {API.ListedOrder
 *   & Partial<Pick<API.Reservation, "agreedTotal" | "adjustments" | "payments" | "tillPayments" | "refunds" | "waiver" | "takenBack">>} WholeOrder
 *   An order of the list, with the amounts that only its own route has.
 */

/** @param {Pick<API.ListedOrder, "order" | "reservation">} order */
export const numberOf = (order) => order.order ?? order.reservation;
/** @param {API.ListedOrder} order */
export const isDelivery = (order) => order.handover === "DELIVERY";
/** @param {Line} line */
export const returnable = (line) => line.fulfilled - line.returned;
/** @param {Line} line */
export const outstanding = (line) => line.open + (line.waiting ?? 0);
/** @param {Line[]} lines */
export const locationsOf = (lines) => [...new Set(lines.map((line) => line.location))].sort((one, other) => locationName(one).localeCompare(locationName(other)));
/** @param {Line & { quantity: number }} line */
export const stockLine = ({ sku, location, quantity }) => ({ sku, location, quantity });
/** @param {{ amount: number, currency: string }[]} prices One for each currency. */
export const amounts = (prices) => prices.map((price) => money(price)).join(" + ") || "–";

/**
 * Returns the amounts that the customer has yet to pay, or to get back.
 * @param {API.ListedOrder} order
 * @param {"due" | "owed"} side
 */
export const unsettled = (order, side) => (order.balance ?? []).filter((one) => one[side] > 0).map((one) => ({ amount: one[side], currency: one.currency }));

/**
 * Returns the most by which the hand-over of a line may differ from its open quantity.
 * @param {Line} line
 */
const allowance = (line) => allowanceOf(line.requested - line.released, line);

/**
 * Returns a table for choosing among the units that the customer is still to get.
 * @param {API.ListedOrder} order
 * @param {Line[]} lines
 */
export function outstandingUnits(order, lines) {
  const isSplit = locationsOf(order.lines).length > 1;
  return unitsTable({
    lines: lines.map((line) => (isSplit ? { ...line, title: `${titleOf(line)} (${locationName(line.location)})` } : line)),
    limitLabel: t("orderOpen"), limit: outstanding, columns: { quantity: t("orderUnits") },
  });
}

/**
 * Returns the `lines` of a move or a cancellation. They are left out for the whole order, because only such a change can replace one that waits.
 * @param {API.ListedOrder} order
 * @param {(Line & { quantity: number })[]} entered
 */
export const changedLines = (order, entered) => (sum(entered, (line) => line.quantity) === sum(order.lines, outstanding) ? undefined : entered.map(stockLine));

/**
 * @param {API.ListedOrder} order
 * @param {string} location
 * @param {Line[]} lines The order's lines at that location.
 */
export function fulfil(order, location, lines) {
  const units = unitsTable({ lines, limitLabel: t("orderOpen"), limit: (line) => line.open, excess: allowance, columns: { quantity: t("orderUnits") } });
  const ranges = lines.filter((line) => line.open > 0 && allowance(line) > 0).map((line) => h("p", { class: "muted small" }, t("orderTolerance", {
    title: titleOf(line), least: formatQuantity(Math.max(1, line.open - allowance(line)), line), most: formatQuantity(line.open + allowance(line), line) })));
  const step = isDelivery(order) ? "orderShip" : "orderHandOver";
  const due = unsettled(order, "due");
  dialog({
    title: t(`${step}Title`, { number: numberOf(order) }), lead: t("orderFulfilText", { store: locationName(location) }), isWide: true, submit: t(step),
    body: [due.length > 0 && notice("warn", t("orderUnpaidWarning", { amount: amounts(due) })), units.node, ranges],
    action: async () => {
      await write(`/v1/pickups/${segment(order.reservation)}/fulfill`, { location, lines: units.entered().map(({ sku, quantity }) => ({ sku, quantity })) });
      return t(`${step}Done`);
    },
  });
}

/** @param {API.ListedOrder} order */
export function cancel(order) {
  const units = outstandingUnits(order, order.lines);
  dialog({
    title: t("orderCancelTitle", { number: numberOf(order) }), lead: t("orderCancelText"), isWide: true, isDangerous: true,
    submit: t("orderCancel"), dismiss: t("orderKeep"),
    body: [(order.paid || order.balance?.some(({ paid }) => paid > 0)) && notice("warn", t("orderCancelPaid")), units.node],
    action: async () => {
      const { reservation } = await write(`/v1/reservations/${segment(order.reservation)}/cancel`, { lines: changedLines(order, units.entered()), waitsForStore: true });
      return t(reservation.routing?.wait?.kind === "CANCELLATION" ? "orderCancelWaits" : "orderCancelDone");
    },
  });
}

/**
 * Returns the worth of some units of a line. It is a share of the line's total, so that all parts add up to that.
 * @param {Line} line
 * @param {number} quantity
 */
const worthOf = (line, quantity) => (quantity ? share(line.lineTotal.amount, quantity, Math.max(line.requested - line.released, line.fulfilled)) : 0);

/**
 * Returns the worth of an order's returned units, less their part of its discount.
 * @param {WholeOrder} order
 * @param {string} currency
 * @param {(line: Line) => number} further The units that come back besides the earlier returns.
 */
function returnedWorth({ lines, agreedTotal = [], shipping, discount }, currency, further) {
  /** @param {(Partial<API.Price> | null | undefined)[]} prices */
  const inCurrency = (prices) => sum(prices, (price) => (price?.currency === currency ? price.amount : 0));
  const worth = sum(lines, (line) => (line.lineTotal?.currency === currency ? worthOf(line, line.returned + further(line)) : 0));
  const off = inCurrency([discount]);
  const goods = inCurrency(agreedTotal) - inCurrency([shipping]) + off;
  return off && goods > off ? worth - Math.min(off, Number((BigInt(off) * BigInt(worth)) / BigInt(goods))) : worth;
}

/**
 * Returns a field for a refund, which follows the worth of the returned units until the user edits it.
 * @param {WholeOrder} order
 * @param {API.ListedOrder["balance"][number]} balance
 * @param {ReturnType<typeof unitsTable>} units
 */
function refundField(order, { currency, paid, refunded, due }, units) {
  const { control, get, set } = costField(null, currency);
  const suggest = () => {
    const entered = new Map(units.totals().map(({ line, units }) => [line, units]));
    const credit = returnedWorth(order, currency, (line) => entered.get(line) ?? 0) - returnedWorth(order, currency, () => 0);
    // A return first cancels what the customer has yet to pay.
    set(Math.max(0, Math.min(credit - due, paid - refunded)));
  };
  units.node.addEventListener("input", suggest);
  control.addEventListener("input", () => units.node.removeEventListener("input", suggest));
  return { node: field(t("orderRefund", { currency }), control, t("orderRefundHint")), amount: () => get() ?? 0 };
}

/**
 * @param {WholeOrder} order
 * @param {string} soldAt
 * @param {Line[]} lines The order's lines at that location.
 */
export function takeReturn(order, soldAt, lines) {
  const returnId = `R-${uuid().slice(0, 13)}`;
  const units = unitsTable({ lines, limitLabel: t("orderReturnable"), limit: returnable, columns: { quantity: t("orderUnits") }, isFilled: false });
  // The ledger allows no refund of an order that nobody has paid.
  const currency = lines.find((line) => line.price)?.price.currency;
  const balance = order.balance?.find((one) => one.currency === currency && one.paid > one.refunded);
  const refund = balance && refundField(order, balance, units);
  const places = locationOptions(myLocations().filter(({ state }) => state !== "CLOSED"));
  dialog({
    title: t("orderReturnTitle", { number: numberOf(order) }), lead: t("orderReturnText"), isWide: true, submit: t("orderReturnSubmit"),
    body: [units.node, h("div", { class: "row" },
      field(t("orderReturnTo"), select("location", places, { value: soldAt, required: true })),
      field(t("orderCondition"), select("disposition", [["RESTOCK", t("orderRestock")], ["DAMAGED", t("orderDamaged")]]))), refund ? refund.node : null],
    action: async ({ location, disposition }) => {
      const amount = refund ? refund.amount() : 0;
      await write("/v1/returns", {
        reservation: order.reservation, location, disposition, returnId,
        lines: units.entered().map(({ sku, quantity }) => ({ sku, quantity, soldAt })),
        refund: amount ? { receipt: returnId, currency, tenders: [{ label: "EXTERNAL", amount }] } : undefined,
      });
      return t("orderReturnDone");
    },
  });
}

/**
 * Undoes a hand-over or a shipment that was recorded by mistake.
 * @param {API.ListedOrder} order
 * @param {string} location
 * @param {Line[]} lines The order's lines at that location.
 */
export function voidHandOver(order, location, lines) {
  const label = t(isDelivery(order) ? "orderVoidShipment" : "orderVoidHandOver");
  const units = unitsTable({ lines, limitLabel: t("orderVoidable"), limit: returnable, columns: { quantity: t("orderUnits") } });
  dialog({
    title: label, lead: t("orderVoidText"), isWide: true, isDangerous: true, submit: label, body: units.node,
    action: async () => {
      await write("/v1/returns", {
        reservation: order.reservation, location, voids: true, lines: units.entered().map(({ sku, quantity }) => ({ sku, quantity })),
      });
      return t("orderVoidDone");
    },
  });
}

/** @param {API.ListedOrder} [order] Without an order, the dialog asks for the customer's contact. */
export function erase(order) {
  const scopes = [...(order?.recipientContact ? [["contact", t("orderEraseAll")]] : []), ["order", t("orderEraseOne")]];
  dialog({
    title: t("orderErase"), lead: t("orderEraseText"), isDangerous: true, submit: t("orderErase"),
    body: order ? field(t("orderEraseScope"), select("scope", scopes))
      : field(t("orderEraseContact"), input("contact", { required: true, maxlength: 200 }), t("orderEraseContactHint")),
    action: async ({ scope, contact = order.recipientContact }) => {
      const { erasedOrders } = await write("/v1/customers:erase", scope === "order" ? { order: order.reservation } : { contact });
      return erasedOrders.length ? t("orderErased", { count: erasedOrders.length }) : t("orderErasedNone");
    },
  });
}
