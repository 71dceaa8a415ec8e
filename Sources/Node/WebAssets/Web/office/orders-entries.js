// An order's payments, refunds and waiver, and the dialog that takes back one that was recorded by mistake.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { dialog, Invalid } from "./forms.js";
import { amounts, numberOf } from "./orders-actions.js";
import { badge, button, card, table } from "./parts.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/** @typedef {import("./orders-actions.js").WholeOrder} WholeOrder */
/**
 * @typedef {object} Entry
 * @property {"PAYMENT" | "REFUND" | "WAIVER"} kind
 * @property {string | null} reference
 * @property {{ amount: number, currency: string }[]} amounts
 * @property {"standing" | "atTill" | "takenBack"} state
 */

/**
 * Returns one entry for each reference, because a payment or a refund has a record for each of its currencies.
 * @param {Entry["kind"]} kind
 * @param {Entry["state"]} state
 * @param {[string, API.Price][]} records
 * @returns {Entry[]}
 */
function grouped(kind, state, records) {
  /** @type {Map<string, Entry>} */
  const entries = new Map();
  for (const [reference, amount] of records) {
    if (!entries.has(reference)) entries.set(reference, { kind, reference, amounts: [], state });
    if (amount) entries.get(reference).amounts.push(amount);
  }
  return [...entries.values()];
}

/**
 * @param {WholeOrder} order
 * @returns {Entry[]}
 */
function entriesOf({ payments = [], tillPayments = [], refunds = [], waiver, takenBack = [] }) {
  /** @type {Entry[]} */
  const waivers = waiver ? [{ kind: "WAIVER", reference: null, amounts: waiver, state: "standing" }] : [];
  return [
    ...grouped("PAYMENT", "standing", payments.map(({ reference, amount }) => [reference, amount])),
    ...grouped("PAYMENT", "atTill", tillPayments.map(({ receipt, amount }) => [receipt, amount])),
    ...grouped("REFUND", "standing", refunds.filter(({ amount }) => amount).map(({ id, receipt, amount }) => [id ?? receipt, amount])),
    ...waivers,
    ...takenBack.map((entry) => /** @type {Entry} */ ({ ...entry, state: "takenBack" })),
  ];
}

/** @param {Entry} entry */
const nameOf = ({ kind, reference }) => [t(`orderEntry_${kind}`), reference].filter(Boolean).join(" ");

/**
 * @param {WholeOrder} order
 * @param {Entry} entry
 */
function takeBack(order, entry) {
  const { kind, reference } = entry;
  const body = { PAYMENT: { payment: reference }, REFUND: { refund: reference }, WAIVER: { waiver: true } }[kind];
  dialog({
    title: t("orderTakeBackTitle", { entry: nameOf(entry), number: numberOf(order) }), lead: t(`orderTakeBackText_${kind}`),
    submit: t("orderTakeBack"), isDangerous: true,
    action: async () => {
      await write(`/v1/reservations/${segment(order.reservation)}/take-back`, body).catch((failure) => {
        throw failure.problem?.violations ? new Invalid(t(`orderTakeBackRefused_${kind}`)) : failure;
      });
      return t("orderTakeBackDone");
    },
  });
}

/**
 * Returns the card with the order's entries, or nothing if it has none.
 * @param {WholeOrder} order
 * @param {boolean} mayChange
 */
export function entriesCard(order, mayChange) {
  const entries = entriesOf(order).map((entry, index) => ({ ...entry, key: `${index}/${entry.state}/${entry.kind}/${entry.reference}` }));
  /** @param {Entry} entry */
  const action = (entry) => {
    if (entry.state === "takenBack") return badge("plain", t("orderEntryTakenBack"));
    if (entry.state === "atTill") return h("span", { class: "muted small" }, t("orderEntryAtTill"));
    const label = t("orderTakeBackEntry", { entry: nameOf(entry) });
    return mayChange && button(t("orderTakeBack"), () => takeBack(order, entry), { kind: "quiet", "aria-label": label });
  };
  return entries.length > 0 && card(t("orderEntries"), table({
    label: t("orderEntries"), rows: entries, key: (entry) => entry.key,
    columns: [
      { label: t("orderEntry"), cell: nameOf },
      { label: t("orderEntryAmount"), kind: "number", cell: (entry) => (entry.state === "takenBack" ? h("s", {}, amounts(entry.amounts)) : amounts(entry.amounts)) },
      { label: t("officeActions"), kind: "actions", cell: action },
    ],
  }));
}
