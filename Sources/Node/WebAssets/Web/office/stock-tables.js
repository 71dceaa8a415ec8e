// The tables of stock levels and of movements, and the explanation of their columns.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { locationName, may } from "./data.js";
import { correctCost, sourceName, undoDelivery, withDelivery } from "./deliveries.js";
import { signed } from "./lines.js";
import { badge, button, emptyState, facts, freshness, link, locationCell, productCell, when } from "./parts.js";
import { quantityColumn } from "./quantities.js";
import { updateLevel } from "./stock-actions.js";
import { splitReason } from "../shared/reasons.js";
import { hasText, named, t } from "../shared/text.js";

const BUCKETS = /** @type {const} */ (["onHand", "reserved", "unavailable", "incoming", "allotted", "safetyStock"]);

/** Returns the explanation of every bucket, which opens on request. */
export const legend = () => h("details", {}, h("summary", {}, t("stockLegend")),
  facts(["sellable", ...BUCKETS, "freshness"].map((bucket) => [t(`stockBucket_${bucket}`), t(`stockAbout_${bucket}`)])));

/** @param {API.ListedLevel} level */
const sellableCell = ({ sellable, status, archived, ...level }) => h("span", { class: "sellable" },
  archived ? badge("plain", t("stockArchived")) : status !== "IN_STOCK" && badge(status === "LOW_STOCK" ? "warn" : "bad", t(status === "LOW_STOCK" ? "stockLow" : "stockSoldOut")),
  h("strong", {}, formatQuantity(sellable, level)));

/**
 * @param {{ hasProduct: boolean, hasLocation: boolean, isPast: boolean }} layout
 * @returns {import("./parts.js").Column[]}
 */
export function levelColumns({ hasProduct, hasLocation, isPast }) {
  // A table of the whole chain needs the width for two names, so it has fewer buckets and marks only offline stores.
  const isChain = hasProduct && hasLocation;
  return [
    hasProduct && { label: t("officeProduct"), cell: (level) => productCell(level) },
    hasLocation && { label: t("officeLocation"), cell: (level) => h("div", { class: "named" }, locationCell(level.location),
      !isPast && (!isChain || level.connected === false) && freshness(level)) },
    { label: t("stockBucket_sellable"), kind: "number", cell: sellableCell },
    ...BUCKETS.slice(0, isChain ? 4 : BUCKETS.length).map((bucket) => /** @type {import("./parts.js").Column} */ ({
      label: t(`stockBucket_${bucket}`), kind: "number",
      cell: (level) => (level[bucket] ? formatQuantity(level[bucket], level) : h("span", { class: bucket === "onHand" ? "muted" : "muted zero" }, "0")) })),
    !isPast && may("stock") && { label: t("officeActions"), kind: "actions", cell: (level) => button(t("stockUpdate"), () => updateLevel(level), { kind: "update" }) },
  ];
}

/**
 * Returns the purchase order that a movement belongs to. The document of any other kind is the user's own text.
 * @param {API.ListedMovement} movement
 */
const orderOf = ({ kind, reason, document }) => (/PURCHASE/.test(kind) || (kind === "REVERSE_DELIVERY" && !splitReason(reason).entry))
  && /^PO[1-9]\d*$/.test(document) && document;

/** @param {API.ListedMovement} movement */
function causeCell(movement) {
  const { kind, reason, document, transfer, sale, receipt, sequence, location } = movement;
  const { code, entry } = splitReason(reason);
  const isVoid = kind === "RETURN" && movement.reserved > 0;
  const kindName = code === "SUPPLIER_RETURN" ? t("stockKindSupplierReturn") : isVoid ? t("stockKindVoid") : named(`stockKind_${kind}`, "stockKindOther");
  const label = kind === "RECEIVE" ? sourceName({ entry: sequence, location }) : kindName;
  // Other programs' reasons are shown as they are, and the ledger's own codes not at all.
  const why = hasText(`stockReason_${code}`) ? t(`stockReason_${code}`) : kind !== "TAKE_BACK_INVOICE" && !/^[A-Z_]+$/.test(code) && reason;
  const order = orderOf(movement);
  const delivery = kind === "REVERSE_DELIVERY" && entry && sourceName({ entry: Number(entry), location });
  const numbers = [movement.order && t("orderHeading", { number: movement.order }), receipt && t("searchKind_SALE", { number: receipt })];
  const reference = order ? sourceName({ order, location }) : document !== movement.order && document !== movement.reservation && document;
  const note = [why, delivery, ...numbers, reference].filter(Boolean).join(" · ");
  const [screen, id] = [["transfers", transfer], ["purchases", order], ["orders", movement.order && movement.reservation], ["receipts", sale]].find(([, one]) => one) ?? [];
  const href = screen && `/office/${screen}/${segment(id)}`;
  return h("div", { class: "named" }, href ? link(href, label) : label, note ? h("span", { class: "muted small" }, note) : null);
}

/** @param {API.ListedMovement} movement */
function correctionsCell(movement) {
  const { kind, sequence, location } = movement;
  const order = kind === "RECEIVE_PURCHASE" && orderOf(movement);
  if (kind !== "RECEIVE" && !order) return null;
  const source = order ? { order, location } : { entry: sequence, location };
  return h("div", { class: "actions" },
    button(t("stockUndo"), () => withDelivery(source, undoDelivery), { kind: "quiet" }),
    may("purchasing") && button(t("costsCorrect"), () => withDelivery(source, correctCost), { kind: "quiet" }));
}

/** @param {API.ListedMovement & { safetyStock?: number }} movement */
function changeCell(movement) {
  const others = BUCKETS.filter((bucket) => bucket !== "onHand" && movement[bucket]);
  return [movement.onHand !== 0 && h("strong", {}, signed(movement.onHand, movement)),
    others.map((bucket) => h("div", { class: "muted small" }, `${t(`stockBucket_${bucket}`)} ${signed(movement[bucket], movement)}`))];
}

/**
 * Returns the live list of movements, newest first.
 * @param {import("./view.js").View} view
 * @param {string} [sku]
 */
export const movementList = (view, sku) => view.list({
  path: "/v1/stock-movements", member: "movements", label: t("stockMovements"), pageSize: sku ? 15 : 50,
  key: (movement) => `${movement.position} ${movement.sku}@${movement.location}`,
  parameters: () => ({ sku, location: view.query.location, until: view.query.as_of, bucket: view.query.moves ? "" : "on_hand" }),
  columns: [
    { label: t("stockCause"), cell: causeCell },
    !sku && { label: t("officeProduct"), cell: (movement) => productCell(movement) },
    { label: t("officeWhen"), cell: ({ time, actor }) => h("div", { class: "named" }, h("time", {}, when(time)), actor ? h("span", { class: "muted small" }, actor) : null) },
    { label: t("officeLocation"), cell: (movement) => locationName(movement.location) },
    { label: t("stockChange"), kind: "number", cell: changeCell },
    quantityColumn("stockOnHandAfter", "onHandAfter"),
    may("stock") && { label: t("officeActions"), kind: "actions", cell: correctionsCell },
  ],
  empty: () => emptyState(t("stockNoMovements"), t("stockNoMovementsHint")),
});
