// The back office's screen "Transfers": the list, and one transfer with its shipment, arrival and cancellation.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { isMine, locationName, may, read, url } from "./data.js";
import { dialog, filter, locationFilter, toolbar } from "./forms.js";
import { sum, unitsTable } from "./lines.js";
import { badge, button, card, emptyState, facts, link, locationCell, productCell, table, when } from "./parts.js";
import { quantityColumn, quantityTotal, totalText } from "./quantities.js";
import { showNewTransfer } from "./transfers-new.js";
import { go } from "./view.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/** @typedef {API.ListedTransfer["lines"][number]} Line */

/** @typedef {import("./view.js").View} View */

const FILTERS = ["to_ship", "overdue", "closed", "all"];

/** @param {Line} line */
const unshipped = (line) => line.requested - line.shipped;
/** @param {Line} line */
const inTransit = (line) => line.inTransit;

/** @param {API.ListedTransfer} transfer */
function status({ state, lines, overdue }) {
  const label = state === "IN_TRANSIT" && !sum(lines, inTransit) ? "transferPartlyShipped" : `transfer_${state}`;
  return h("div", { class: "actions" },
    badge(state === "IN_TRANSIT" ? "info" : state === "CLOSED" ? "good" : "plain", t(label)), overdue && badge("warn", t("transferOverdue")));
}

/** @param {API.ListedTransfer} transfer */
function ship({ transfer, from, lines }) {
  const units = unitsTable({ lines, limitLabel: t("transferLeftToShip"), limit: unshipped, columns: { quantity: t("transferUnits") } });
  dialog({
    title: t("transferShipTitle", { id: transfer }), lead: t("transferShipText", { store: locationName(from) }), isWide: true,
    body: units.node, submit: t("transferShip"),
    action: async () => {
      await write(`/v1/transfers/${segment(transfer)}/ship`, { lines: units.entered().map(({ sku, quantity }) => ({ sku, quantity })) });
      return t("transferShipDone");
    },
  });
}

/** @param {API.ListedTransfer} transfer */
function receive({ transfer, to, lines }) {
  const columns = { ok: t("transferGood"), rejected: t("transferDamaged"), lost: t("transferLost") };
  const units = unitsTable({ lines, limitLabel: t("transferInTransit"), limit: inTransit, columns });
  dialog({
    title: t("transferReceiveTitle", { id: transfer }), lead: t("transferReceiveText", { store: locationName(to) }), isWide: true,
    body: units.node, submit: t("transferReceive"),
    action: async () => {
      await write(`/v1/transfers/${segment(transfer)}/arrive`, { lines: units.entered().map(({ sku, ok, rejected, lost }) => ({ sku, ok, rejected, lost })) });
      return t("transferReceiveDone");
    },
  });
}

/** @param {API.ListedTransfer} transfer */
function cancel({ transfer, from, lines }) {
  const count = quantityTotal(lines, inTransit);
  dialog({
    title: t("transferCancelTitle", { id: transfer }), lead: t("transferCancelText"), isDangerous: true,
    body: count !== 0 && h("p", {}, totalText("transferCancelReturns", count, { store: locationName(from) })), submit: t("transferCancel"), dismiss: t("transferKeep"),
    action: async () => {
      await write(`/v1/transfers/${segment(transfer)}/cancel`, {});
      return t("transferCancelDone");
    },
  });
}

/**
 * Returns the buttons for the caller's side of an open transfer: the source ships and cancels, and the destination receives.
 * @param {API.ListedTransfer} transfer
 */
function actions(transfer) {
  if (!may("stock") || !["DRAFT", "IN_TRANSIT"].includes(transfer.state)) return null;
  const receives = isMine(transfer.to) && sum(transfer.lines, inTransit) > 0;
  return [
    receives && button(t("transferReceive"), () => receive(transfer), { kind: "primary" }),
    isMine(transfer.from) && sum(transfer.lines, unshipped) > 0 && button(t("transferShip"), () => ship(transfer), { kind: receives ? "" : "primary" }),
    isMine(transfer.from) && button(t("transferCancel"), () => cancel(transfer)),
  ];
}

/** @param {API.ListedTransfer} transfer */
const details = (transfer) => [
  card(null, facts([
    [t("officeStatus"), status(transfer)],
    [t("transferFrom"), locationCell(transfer.from)],
    [t("transferTo"), locationCell(transfer.to)],
    [t("transferCreatedAt"), when(transfer.createdAt)],
    [t("transferChangedAt"), when(transfer.changedAt)],
    transfer.document && [t("transferDocument"), transfer.document],
  ])),
  card({ title: t("transferProducts"), actions: actions(transfer) }, table({
    label: t("transferProducts"), rows: transfer.lines, key: (line) => line.sku,
    columns: [
      { label: t("officeProduct"), cell: (line) => productCell(line) },
      quantityColumn("transferRequested", "requested"), quantityColumn("transferShipped", "shipped"), quantityColumn("transferInTransit", "inTransit"),
      quantityColumn("transferReceived", "received"), quantityColumn("transferDamaged", "rejected"), quantityColumn("transferLost", "lost"),
    ],
  })),
];

/**
 * @param {View} view
 * @param {string} id
 */
function showTransfer(view, id) {
  view.title(t("transferTitle", { id }), { back: ["/office/transfers", t("officeScreen_transfers")] });
  view.add(view.live(async () => (await read("/v1/transfers", { transfer: id })).transfers[0] ?? null,
    (transfer) => (transfer ? details(transfer) : card(null, emptyState(t("transferMissing"), t("transferMissingHint"))))));
}

/** @param {View} view */
function showList(view) {
  /** @param {string} kind */
  const create = (kind) => may("stock") && button(t("transferNew"), () => go(url("/office/transfers", { new: 1, from: view.query.location })), { kind });
  view.title(t("officeScreen_transfers"), { actions: create("primary") });
  view.add(card(null,
    toolbar(filter(view, "filter", t("transfersShow"), [["", t("transfers_open")], ...FILTERS.map((name) => [name, t(`transfers_${name}`)])]), locationFilter(view)),
    view.list({
      path: "/v1/transfers", parameters: () => ({ state: view.query.filter, location: view.query.location }), member: "transfers",
      label: t("officeScreen_transfers"), key: (row) => row.transfer,
      columns: [
        { label: t("transferName"), cell: (row) => h("div", { class: "named" },
          link(`/office/transfers/${segment(row.transfer)}`, row.transfer), row.document && h("span", { class: "muted small" }, row.document)) },
        { label: t("transferFrom"), cell: (row) => locationName(row.from) },
        { label: t("transferTo"), cell: (row) => locationName(row.to) },
        { label: t("officeStatus"), cell: status },
        { label: t("transferChangedAt"), cell: (row) => when(row.changedAt) },
        { label: t("transferUnits"), kind: "number", cell: (row) => quantityTotal(row.lines, (line) => line.requested) },
      ],
      empty: () => emptyState(t("transfersNone"), t("transfersNoneHint"), create("")),
    })));
}

/** @param {View} view */
export function show(view) {
  if (view.path.length) return showTransfer(view, view.path[0]);
  return view.query.new && may("stock") ? showNewTransfer(view) : showList(view);
}
