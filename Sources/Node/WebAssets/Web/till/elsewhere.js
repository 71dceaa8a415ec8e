// A product's stock at the other stores, and the request that one of them sends it here. Both need head office.
import { get, post, segment, uuid } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { parseQuantity, quantityText, wholeUnit } from "../shared/measure.js";
import { t } from "../shared/text.js";
import { complain, failureText, offer, refuse } from "./answer.js";
import { field, quantityMax, question } from "./ask.js";
import { inStock, titleOf } from "./items.js";
import { lineText, quantified } from "./measure.js";
import { boundedQuantityInput } from "./quantity.js";
import { isLocked, tell } from "./state.js";
import { askStores, knowsStores, storeName } from "./stores.js";
import { askWaiting, cards } from "./waiting.js";

/** @typedef {import("./items.js").Item} Item */

/** The agent waits up to five seconds for head office. */
const TIMEOUT = 10_000;

/**
 * Sends a request. Its id is also the idempotency key, so trying again makes no second transfer.
 * @param {Item} item
 * @param {{transfer: string, from: string, lines: {sku: string, quantity: number}[]}} body
 */
async function request(item, body) {
  try {
    await post("/v1/transfer-requests", body, TIMEOUT, { "idempotency-key": body.transfer });
  } catch (failure) {
    if (failure.isUncertain) refuse("tillRequestUnconfirmed", {}, () => offer("tillAskAgain", () => request(item, body)));
    else if (failure.reason === "LOCATION_CLOSED" || failure.reason === "ITEM_ARCHIVED") refuse("tillRequestRefused");
    else complain(failure);
    return;
  }
  const product = () => lineText({ ...item, quantity: body.lines[0].quantity }, titleOf(item.sku));
  if (isLocked()) return;
  tell(() => h("div", { class: "told", "data-kind": "done", role: "status" },
    h("h3", {}, t("tillRequested")), h("p", {}, t("tillRequestedHint", { product: product(), store: storeName(body.from) }))));
  await askWaiting();
}

/**
 * Lists what this store has asked for already, so that a colleague doesn't ask again.
 * @param {Item} item
 */
const earlierRequests = (item) => cards.requested.flatMap((card) => card.lines.filter(({ sku }) => sku === item.sku).map((line) => (
  h("p", { class: "caution" }, quantified("tillAlreadyRequested", { count: line.quantity, store: card.title }, line)))));

/**
 * Shows where else an item is in stock, and offers to request it.
 * @param {Item[]} variants One item, or the variants of a product.
 * @param {string} title
 */
export async function askElsewhere(variants, title) {
  let item = variants.find((one) => inStock(one) <= 0) ?? variants[0];
  const found = h("div", { "aria-live": "polite" });

  /** @param {{location: string, available: number}[]} stocks */
  function choices(stocks) {
    const quantity = boundedQuantityInput("quantity", 1, quantityMax(item), item);
    quantity.value = quantityText(Math.min(wholeUnit(item), stocks[0].available), item);
    return [
      h("div", { class: "choices", role: "radiogroup", "aria-label": t("tillElsewhere") }, stocks.map(({ location, available }, index) => h("label", {},
        h("input", { type: "radio", name: "from", value: location, checked: index === 0 }),
        h("b", {}, storeName(location)), " ", h("span", {}, quantified("tillLeft", { count: available }, item))))),
      h("label", { class: "field" }, t("tillQuantity", { title: titleOf(item.sku) }), quantity)];
  }

  async function show() {
    const asked = item;
    /** @type {(parts: unknown, canRequest?: boolean) => void} */
    const fill = (parts, canRequest = false) => {
      if (asked !== item) return;
      found.replaceChildren(h("div", {}, earlierRequests(item), parts));
      found.closest("form").querySelector(".primary").disabled = !canRequest;
    };
    const sentence = (/** @type {string} */ text) => h("p", { class: "summary-end" }, text);
    fill(sentence(t("tillDoing")));
    try {
      const { locations } = (await get(`/v1/items/${segment(item.sku)}/locations`, TIMEOUT)).data;
      if (!knowsStores(locations.map((/** @type {{location: string}} */ { location }) => location))) await askStores();
      fill(locations.length > 0 ? choices(locations) : sentence(t("tillNowhereElse")), locations.length > 0);
    } catch (failure) {
      fill(sentence(failure.reason === "NOT_READY" ? t("tillElsewhereOffline") : failureText(failure)));
    }
  }

  const variant = h("select", { onchange: () => { item = variants[variant.selectedIndex]; show(); } },
    variants.map((one) => h("option", { selected: one === item }, titleOf(one.sku))));
  const answered = question(t("tillElsewhereOf", { title }), "tillRequest", variants.length > 1 && field("tillVariant", variant), found);
  show();
  const answer = await answered;
  if (!answer?.from) return;
  const transfer = `T-${uuid().replaceAll("-", "").slice(0, 12).toUpperCase()}`;
  await request(item, { transfer, from: answer.from, lines: [{ sku: item.sku, quantity: parseQuantity(answer.quantity, item) }] });
}

/**
 * @param {Item[]} variants
 * @param {string} title
 */
export const elsewhereButton = (variants, title) => h("button", {
  type: "button", class: "elsewhere", "data-key": variants[0].sku, "aria-label": t("tillElsewhereOf", { title }), onclick: () => askElsewhere(variants, title),
}, t("tillElsewhere"));
