// The back office's screen "Conflicts": each conflict in a sentence, with the remedies of docs/runbooks.md as buttons.
import { unitPrice } from "../shared/amounts.js";
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { formatQuantity, isMeasured } from "../shared/measure.js";
import { locationName, may, myLocations, read, readRows, url } from "./data.js";
import { dialog, field, input, locationFilter, toolbar } from "./forms.js";
import { signed, unusualQuantities } from "./lines.js";
import { numberOf } from "./orders-actions.js";
import { mayRoute, move } from "./orders-move.js";
import { badge, button, card, emptyState, exportLink, failureText, link, notice, toast, when } from "./parts.js";
import { labelIn, quantityField } from "./quantities.js";
import { write } from "./write.js";
import { reasonLabel } from "../shared/reasons.js";
import { hasText, t } from "../shared/text.js";

/**
 * @typedef {object} Explanation
 * @property {string} title The key of the heading. With "Text" appended, it is the key of the sentence.
 * @property {string} [text] The key of another sentence.
 * @property {unknown[]} [decisions] The buttons that need the permission to resolve conflicts.
 * @property {unknown[]} [steps] The other buttons and links.
 * @property {boolean} [closesItself]
 */

const CONFLICTS_MAX = 100;

/**
 * Returns the values for the placeholders of a conflict's texts.
 * @param {API.ListedConflict} conflict
 */
const wording = ({ location, sku, title, quantity, wanted, price, mismatch, ...measure }) => ({
  store: locationName(location), product: title || sku || t("conflictSomeGoods"), change: signed(quantity, measure),
  count: isMeasured(measure) ? formatQuantity(Math.abs(quantity), measure) : Math.abs(quantity),
  total: unitPrice(wanted, {}), price: unitPrice(wanted, measure), current: unitPrice(price, measure) || t("conflictCataloguePrice"), why: mismatch ? reasonLabel(mismatch) : t("reasonOther"),
});

/**
 * Returns a button that resolves a conflict after a dialog has said what will happen.
 * @param {API.ListedConflict} conflict
 * @param {"APPLY" | "DISMISS"} decision
 * @param {string} reason The code for the journal.
 * @param {string} label
 * @param {string} [effect]
 */
const decide = (conflict, decision, reason, label, effect = "conflictStockStays") => button(t(label), () => dialog({
  title: t(label), lead: t(effect, wording(conflict)), submit: t("conflictResolve"),
  action: async () => {
    await write(`/v1/conflicts/${segment(conflict.conflict)}/resolve`, { decision, reason });
    return t("conflictResolved");
  },
}));

/** @param {API.ListedConflict} conflict */
const receive = (conflict) => may("stock") && button(t("conflictReceive"), () => {
  const { location, sku, quantity } = conflict;
  const unusual = unusualQuantities();
  const units = quantityField(conflict, { value: quantity });
  dialog({
    title: t("conflictReceive"), lead: t("conflictReceiveText", wording(conflict)), submit: t("conflictReceive"),
    body: [field(labelIn(t("conflictReceiveUnits"), conflict), units.control), unusual.node],
    action: async ({ really }) => {
      await unusual.guard(write("/v1/receipts", { location, lines: [{ sku, quantity: units.get() }], really: Boolean(really) }));
      return t("conflictReceived");
    },
  });
});

/** @param {API.ListedConflict} conflict */
const createProduct = (conflict) => may("catalogue") && button(t("conflictCreate"), () => dialog({
  title: t("conflictCreate"), lead: t("conflictCreateText", wording(conflict)), submit: t("conflictCreate"),
  body: field(t("conflictProductName"), input("title", { required: true, maxlength: 128 })),
  action: async ({ title }) => {
    await write("/v1/items:upsert", { sku: conflict.sku, title, expectedVersion: 0 });
    return t("conflictCreated");
  },
}));

/** @param {API.ListedConflict} conflict */
const count = ({ location, sku }) => may("stock")
  && link(url(`/office/counts/${segment(location)}`, { q: sku }), t(sku ? "conflictRecount" : "conflictCountStore"), "button");

/** @param {API.ListedConflict} conflict */
const movements = ({ sku }) => sku && link(`/office/stock/product/${segment(sku)}`, t("conflictMovements"), "button quiet");

/**
 * @param {API.ListedConflict} conflict
 * @returns {Explanation}
 */
function explainMismatch(conflict) {
  const { mismatch, quantity } = conflict;
  const checked = decide(conflict, "DISMISS", "checked", "conflictChecked");
  if (mismatch === "ALREADY_PAID") return { title: "conflictPaid", decisions: [checked], steps: [movements(conflict)] };
  if (mismatch === "EXCEEDS_PAYMENT") return { title: "conflictRefund", decisions: [checked], steps: [movements(conflict)] };
  if (conflict.wanted) return { title: "conflictCurrency", decisions: [checked], steps: [movements(conflict)] };
  const text = conflict.orders.length > 0 ? "conflictHandOverText" : null;
  if (mismatch !== "COUNT_OUTDATED") return { title: "conflictUnmatched", text, decisions: [checked], steps: [movements(conflict)] };
  if (quantity === 0) return { title: "conflictCount", text: "conflictCountEvenText", decisions: [checked], steps: [count(conflict)] };
  return { title: "conflictCount", steps: [count(conflict)], decisions: [
    decide(conflict, "APPLY", "moved-before-count", "conflictBefore", "conflictStockChanges"), decide(conflict, "DISMISS", "moved-after-count", "conflictAfter"),
  ] };
}

/**
 * @param {API.ListedConflict} conflict
 * @returns {Explanation}
 */
function explain(conflict) {
  const { kind, location, sku, title, wanted } = conflict;
  switch (kind) {
    case "OVERSOLD":
      return { title: "conflictOversold", closesItself: true, steps: [
        receive(conflict),
        may("stock") && myLocations().length > 1 && link(url("/office/transfers", { new: 1, sku, to: location }), t("conflictTransfer"), "button"),
        link(url("/office/orders", { list: "picking", location, sku }), t("conflictOrders"), "button"),
      ] };
    case "NEGATIVE_ON_HAND":
      return { title: "conflictNegative", closesItself: true, steps: [receive(conflict), count(conflict)] };
    case "UNKNOWN_ITEM":
      // A title means that the product has been added to the catalogue since.
      return { title: "conflictUnknown", decisions: [
        title === null ? createProduct(conflict) : decide(conflict, "APPLY", "item-created", "conflictBook", "conflictBookText"),
        decide(conflict, "DISMISS", "not-our-item", "conflictIgnore"),
      ] };
    case "UNMATCHED":
      return explainMismatch(conflict);
    case "EDIT":
      return { title: "conflictEdit", text: wanted ? null : "conflictEditRemovedText", decisions: [
        decide(conflict, "APPLY", "store-price", "conflictStorePrice", "conflictStorePriceText"),
        decide(conflict, "DISMISS", "office-price", "conflictOfficePrice", "conflictOfficePriceText"),
      ] };
    case "FORK":
      return { title: "conflictFork", steps: [link(url("/office/stores", { location }), t("conflictSeeStore"), "button")] };
    default:
      return { title: "conflictOther" };
  }
}

/**
 * Lists the orders that a conflict is about. In a shortage, moving any of them frees its units.
 * @param {API.ListedConflict} conflict
 */
function namedOrders({ kind, orders, sku, location }) {
  /** @param {string} id */
  const moveOrder = (id) => read("/v1/orders", { number: id }).then(
    (page) => move(page.orders[0], (line) => line.sku === sku && line.location === location), (failure) => toast(failureText(failure)));
  return orders.length > 0 && h("ul", { class: "named-orders" }, orders.map((order) => h("li", { "data-key": order.reservation },
    link(`/office/orders/${segment(order.reservation)}`, t("orderHeading", { number: numberOf(order) })), order.atRisk && badge("bad", t("orderAtRisk")),
    kind === "OVERSOLD" && mayRoute() && button(t("orderMove"), () => moveOrder(order.reservation), { "aria-label": t("orderMoveTitle", { number: numberOf(order) }) }))));
}

/** @param {API.ListedConflict} conflict */
function conflictCard(conflict) {
  const { title, text, decisions = [], steps = [], closesItself } = explain(conflict);
  const remark = closesItself ? "conflictClosesItself" : decisions.length > 0 && !may("conflicts") && "conflictNeedsManager";
  const sentence = text ?? `${title}Text`;
  const node = card({ title: t(title), lead: `${locationName(conflict.location)} · ${when(conflict.time)}` },
    h("p", {}, t(isMeasured(conflict) && hasText(`${sentence}Measured`) ? `${sentence}Measured` : sentence, wording(conflict)),
      conflict.damaged > 0 && ` ${t("conflictDamaged", { units: formatQuantity(conflict.damaged, conflict) })}`,
      remark && h("span", { class: "muted" }, ` ${t(remark)}`)),
    namedOrders(conflict),
    h("div", { class: "actions" }, may("conflicts") && decisions, steps));
  node.classList.add("conflict");
  node.dataset.key = conflict.conflict;
  return node;
}

/** @param {import("./view.js").View} view */
export function show(view) {
  const parameters = () => ({ location: view.query.location });
  view.title(t("officeScreen_conflicts"), { lead: t("conflictsIntro") });
  view.add(toolbar(locationFilter(view)), view.live(() => readRows("/v1/open-conflicts", "conflicts", parameters(), CONFLICTS_MAX), ({ rows, hasMore }) => {
    if (!rows.length) return card(null, emptyState(t("conflictsNone"), t("conflictsNoneHint"), link("/office/stores", t("conflictsNoneNext"), "button")));
    return [rows.map(conflictCard), hasMore && notice("info", t("conflictsMore", { count: rows.length })),
      h("div", { class: "pager" }, exportLink(url("/v1/open-conflicts", parameters())))];
  }));
}
