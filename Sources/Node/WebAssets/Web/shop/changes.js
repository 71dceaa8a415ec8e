// What a customer can change on an order's page: cancel the order, or pick it up at another store.
import { Failure, command, segment } from "../shared/api.js";
import { cart } from "./cart.js";
import { openDialog } from "../shared/dialog.js";
import { h, say } from "../shared/dom.js";
import { learn, storeCard, titleOf } from "./lines.js";
import { StoreChoice, storesFor } from "./pickup.js";
import { problem } from "./problem.js";
import { isAtRisk, openLines } from "./standing.js";
import { t } from "../shared/text.js";

/** @typedef {API.Reservation} Order */
/** @typedef {(order: Order) => void} OnChange Is called with the order as the ledger has changed it. */

/** The refusals that the customer can act on. Any other means that the page was behind the order. */
const ACTIONABLE = ["INSUFFICIENT_STOCK", "LOCATION_CLOSED", "ORDER_WAITING", "UNAUTHENTICATED", "ROLE"];

/**
 * Returns the buttons for the changes that an order allows now, or advice if this browser can't make them.
 *
 * @param {Order} order
 * @param {OnChange} onChange
 * @returns {(HTMLElement | false)[]}
 */
export function orderChanges(order, onChange) {
  const waitsFor = order.routing?.wait?.kind;
  if (openLines(order).length === 0 || waitsFor === "CANCELLATION") return [];
  if (!cart.secretOf(order.reservation)) return [h("p", { class: "muted small other-browser" }, t("otherBrowser"))];
  const mayMove = order.handover === "PICKUP" && waitsFor !== "MOVE" && (order.state === "REQUESTED" || isAtRisk(order));
  return [
    mayMove && h("button", { type: "button", class: "button", onclick: () => chooseStore(order, onChange) }, t("chooseOtherStore")),
    h("button", { type: "button", class: "button", onclick: () => cancel(order, onChange) }, t("cancelOrder")),
  ];
}

/**
 * Opens a dialog whose form sends one change of the order, and that stays open if the change fails.
 *
 * @param {Order} order
 * @param {OnChange} onChange
 * @param {{ title: string, lead: string, submit: string, action: string, members?: () => object, fields?: Node[] }} change
 * @returns {void}
 */
function confirmChange(order, onChange, { title, lead, submit, action, members = () => ({}), fields = [] }) {
  const result = h("div", { class: "result" });
  /** @param {SubmitEvent} event */
  async function onsubmit(event) {
    event.preventDefault();
    if (form.ariaBusy === "true") return;
    form.ariaBusy = "true";
    result.replaceChildren();
    try {
      const { data } = await command(`/v1/holds/${segment(order.reservation)}:${action}`, { cart: cart.secretOf(order.reservation), ...members() });
      dialog.close();
      onChange(data.hold);
    } catch (failure) {
      if (!(failure instanceof Failure)) throw failure;
      const title = failure.isUncertain ? t("changeUnknown") : ACTIONABLE.includes(failure.reason) ? null : t("changeRefused");
      result.replaceChildren(problem(failure, { titleOf, title }));
    } finally {
      form.ariaBusy = "false";
    }
  }
  const form = h("form", { class: "order-change", onsubmit }, fields, result, h("div", { class: "actions" },
    h("button", { type: "button", class: "button", onclick: () => dialog.close() }, t("keepOrder")),
    h("button", { type: "submit", class: "button primary" }, submit)));
  const dialog = openDialog({ title, lead }, form);
}

/**
 * @param {Order} order
 * @param {OnChange} onChange
 * @returns {void}
 */
function cancel(order, onChange) {
  const lead = [t("cancelHint"), (order.payment || order.payments?.length > 0 || order.tillPayments) && t("cancelPaidHint")].filter(Boolean).join(" ");
  confirmChange(order, onChange, { title: t("cancelQuestion", { order: order.order }), lead, submit: t("cancelConfirm"), action: "release" });
}

/**
 * @param {Order} order
 * @param {OnChange} onChange
 * @returns {Promise<void>}
 */
async function chooseStore(order, onChange) {
  const choice = new StoreChoice();
  const card = h("div");
  choice.select.addEventListener("change", async () => {
    if (choice.chosen) await learn([], [choice.chosen.location]);
    card.replaceChildren(storeCard(choice.select.value) ?? "");
  });
  choice.show([]);
  say(choice.hint, t("loading"));
  confirmChange(order, onChange, {
    title: t("chooseOtherStore"), lead: t("otherStoreHint"), submit: t("pickUpHere"), fields: [choice.node, card],
    action: "move", members: () => ({ location: choice.select.value }),
  });
  const lines = openLines(order);
  try {
    const found = await storesFor(lines, { backing: order.routing?.wait?.backing });
    // A move needs a promise, so an offline store's shelf doesn't count.
    const stores = found.filter(({ location, requested }) => requested.length === 0 && lines.some((line) => line.location !== location));
    choice.show(stores);
    say(choice.hint, t(stores.length ? "storesWithOrder" : "noOtherStore"));
    await choice.nearby.load();
  } catch (failure) {
    if (!(failure instanceof Failure)) throw failure;
    say(choice.hint, t("storesFailed"));
  }
}
