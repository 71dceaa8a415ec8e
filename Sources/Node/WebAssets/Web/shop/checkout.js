// Who gets the order, and how: picked up at a shop that has all of it, or delivered.
import { cart } from "./cart.js";
import { h, say } from "../shared/dom.js";
import { learn, quantitiesOf, storeCard, sum } from "./lines.js";
import { noteRecipient } from "./order.js";
import { StoreChoice, storesFor } from "./pickup.js";
import { RequestNotice } from "./requests.js";
import { settings } from "../shared/settings.js";
import { t } from "../shared/text.js";

/** @typedef {import("./lines.js").Line} Line */
/** @typedef {import("./quote.js").LinePrice} LinePrice */
/** @typedef {HTMLInputElement | HTMLSelectElement} Control */

const RETRY = 2000;

/** @param {string} text */
const isContact = (text) => /^\S+@\S+\.\S+$/.test(text) || (/^[\d\s()+./-]+$/.test(text) && text.replace(/\D/g, "").length >= 6);

/**
 * Whether a text can be a street with its town. Countries differ too much for a stricter rule, and some write no spaces.
 *
 * @param {string} text
 */
const isAddress = (text) => /\p{L}/u.test(text) && (text.match(/[\p{L}\p{N}]/gu) ?? []).length >= 8 && /[\s,]|[^\p{Script=Latin}\P{L}]/u.test(text);

/**
 * The form, hidden at first. `run(work)` does what it asks for and shows what went wrong.
 *
 * The form keeps `quote` at the prices of its `orderLines()`, and calls `onPrices` after each change.
 *
 * @param {(work: () => Promise<void>) => Promise<void>} run
 * @param {import("./quote.js").Quote} quote
 * @param {() => void} onPrices
 */
export function checkout(run, quote, onPrices) {
  /** @type {(id: string, autocomplete: string, maxlength: number) => HTMLInputElement} */
  const input = (id, autocomplete, maxlength) => h("input", { id, autocomplete, maxlength, required: true, pattern: ".*\\S.*" });
  /** @type {(key: string, control: Control) => HTMLElement} */
  const field = (key, control) => h("div", { class: "field" }, h("label", { for: control.id }, t(key)), control);
  const name = input("name", "name", 80);
  const contact = input("contact", "email", 120);
  const address = input("address", "street-address", 200);
  const choice = new StoreChoice();
  const store = choice.select;
  const submit = h("button", { type: "submit", class: "button primary" }, t("placeOrder"));
  const cards = h("div", { class: "store-cards" });
  const due = h("div", { role: "status" });
  const totalNotice = h("div", { class: "price-notice", role: "status" });
  const request = new RequestNotice();
  /** @type {number | undefined} */
  let retry;
  /**
   * Ends when the cart has been routed for a delivery that the customer has just chosen.
   *
   * @type {Promise<void> | null}
   */
  let routing = null;
  /** @param {Control} control */
  const text = (control) => control.value.replace(/\s+/g, " ").trim();

  /**
   * Returns a field that refuses an invalid text, and then explains below it until the text is corrected.
   *
   * @param {string} key
   * @param {HTMLInputElement} control
   * @param {(text: string) => boolean} isValid
   * @param {string} advice
   */
  function checkedField(key, control, isValid, advice) {
    const message = h("p", { class: "field-error", id: `${control.id}-error` });
    /** @param {boolean} isWrong */
    const mark = (isWrong) => { say(message, isWrong ? advice : ""); control.setAttribute("aria-invalid", String(isWrong)); };
    control.setAttribute("aria-describedby", message.id);
    control.addEventListener("invalid", (event) => {
      // The browser's own bubble would cover the message. Without the bubble, the field doesn't get the focus by itself.
      event.preventDefault();
      mark(true);
      if (control.form.querySelector(":invalid") === control) control.focus();
    });
    control.addEventListener("input", () => {
      control.setCustomValidity(isValid(text(control)) ? "" : advice);
      if (control.validity.valid) mark(false);
    });
    const node = field(key, control);
    node.append(message);
    return node;
  }

  /** The store at which the customer wants to pick up, while the cart is held somewhere else. */
  function otherStore() {
    const chosen = !node.hidden && !store.disabled && choice.chosen;
    return chosen && cart.lines.some((/** @type {Line} */ line) => line.location !== chosen.location) ? chosen : null;
  }

  /**
   * The cart's lines, at the places that the order would come from.
   *
   * @returns {Line[]}
   */
  function orderLines() {
    const chosen = otherStore();
    if (!chosen) return cart.lines;
    return [...quantitiesOf(cart.lines)].map(([sku, quantity]) => ({
      ...cart.lines.find((/** @type {Line} */ line) => line.sku === sku), quantity, location: chosen.location, waiting: chosen.requested.includes(sku) ? quantity : 0,
    }));
  }

  /**
   * Changes the quantity of one of the `orderLines()`.
   *
   * @param {Line} line
   * @param {number} quantity
   */
  async function change(line, quantity) {
    if (otherStore()) await cart.moveTo(store.value);
    await cart.change(line, quantity);
  }

  const pricedLines = () => orderLines().map((line) => ({ ...line, price: quote.priceOf(line) }));
  /** The total as text, or undefined while a price is unknown. */
  const totalText = () => (pricedLines().some(({ price }) => price === undefined) ? undefined : sum(pricedLines())?.textContent);

  /** @param {Control} chosen */
  function use(chosen) {
    for (const control of [store, address]) control.disabled = control.parentElement.hidden = control !== chosen;
  }
  /** @type {(key: string, control: Control) => HTMLElement} */
  const way = (key, control) => h("label", { class: "place" },
    h("input", { type: "radio", name: "way", checked: control === store, onchange: () => use(control) }), t(key));

  /** What the customer has on the screen when they press the button. */
  const onScreen = () => ({ prices: quote.prices, total: totalText(), isRequest: request.isShown });

  /**
   * Places the order, unless its last routing brings up something that the customer hasn't `seen`.
   *
   * @param {ReturnType<typeof onScreen>} seen
   */
  async function order(seen) {
    const recipient = { name: text(name), contact: text(contact), address: address.disabled ? "" : text(address) };
    totalNotice.replaceChildren();
    await (store.disabled ? cart.reroute() : cart.moveTo(store.value));
    await learn(cart.lines);
    if (!(await hasPrices(seen.prices))) return;
    // The same prices come to another total if more units now come from the dearer of two places.
    if (seen.total && seen.total !== totalText()) totalNotice.append(h("p", {}, t("totalChanged")), h("p", {}, t("priceChangedHint")));
    if (totalNotice.hasChildNodes() || (cart.isRequest && !seen.isRequest)) return showNews();
    noteRecipient(cart.hold.reservation, recipient);
    try {
      await cart.confirm(recipient, quote.prices);
    } catch (failure) {
      if (failure.reason !== "PRICE_CHANGED" || await hasPrices(seen.prices)) throw failure;
    }
  }

  function showNews() {
    drawPrices();
    submit.scrollIntoView({ block: "nearest" });
  }

  /**
   * Returns whether the cart still has the agreed prices. If not, the new ones are shown and wait for another click.
   *
   * @param {LinePrice[]} agreed
   */
  async function hasPrices(agreed) {
    if (await quote.verify(cart.lines, agreed)) return true;
    showNews();
    return false;
  }

  let isOrdering = false;
  /** @param {SubmitEvent} event */
  async function onsubmit(event) {
    event.preventDefault();
    if (isOrdering) return;
    isOrdering = true;
    const seen = onScreen();
    try {
      await routing;
      await run(() => order(seen));
    } finally {
      isOrdering = false;
    }
  }
  // A double click or a key that is held down must not accept a notice that its first press has brought up.
  submit.addEventListener("click", (/** @type {MouseEvent} */ event) => { if (event.detail > 1) event.preventDefault(); });
  /** @param {KeyboardEvent} event */
  const onkeydown = (event) => { if (event.key === "Enter" && event.repeat) event.preventDefault(); };

  const node = h("form", { class: "panel checkout", hidden: true, onsubmit, onkeydown },
    h("h2", {}, t("yourDetails")), field("yourName", name), checkedField("yourContact", contact, isContact, t("contactWrong")),
    settings.delivery && h("div", { class: "ways", role: "radiogroup", "aria-label": t("handover") }, way("pickUp", store), way("deliver", address)),
    choice.node, checkedField("deliverTo", address, isAddress, t("addressWrong")),
    h("p", { class: "muted small" }, t("checkoutNote")), request.node, totalNotice, due, submit);
  choice.node.append(cards);
  use(store);
  node.addEventListener("change", (/** @type {Event & { target: Control }} */ { target }) => {
    if (target !== store && target.name !== "way") return;
    if (store.disabled && cart.store) routing = run(() => cart.reroute());
    reprice();
  });

  function drawPrices() {
    const lines = pricedLines();
    cards.replaceChildren(storeCard(store.value) ?? "");
    due.replaceChildren(sum(lines, t("orderTotal"), "order-total") ?? "");
    // The notice belongs next to the button that accepts the new prices.
    if (!node.hidden && quote.node.parentNode !== node) due.before(quote.node);
    request.show(node.hidden ? [] : lines);
    const isRepriced = quote.hasChanges || totalNotice.hasChildNodes();
    say(submit, t(request.isShown ? "placeOrderAnyway" : isRepriced ? "placeOrderAtNewPrice" : "placeOrder"));
    onPrices();
  }

  /** Shows the prices of the selected store. If they can't be loaded, placing the order tries again. */
  async function reprice() {
    const lines = orderLines();
    await learn(lines);
    await quote.load(cart.phase === "held" ? orderLines() : []).catch(() => {});
    drawPrices();
  }

  /** Offers the stores that have the whole cart as it is now. One is suggested only if the cart is held there. */
  async function loadStores() {
    clearTimeout(retry);
    /** @type {{ lines: Line[], position: number }} */
    const { lines, position } = cart;
    const [stores] = await Promise.all([storesFor(lines, { position }).catch(() => null), learn(lines)]);
    if (!stores) {
      retry = setTimeout(refresh, RETRY);
      return say(choice.hint, t("storesFailed"));
    }
    choice.show(stores, lines.every(({ location }) => location === lines[0].location) ? lines[0]?.location : "");
    say(choice.hint, stores.length ? t("storesWithCart", { count: stores.length }) : t(settings.delivery ? "noStoreButDelivery" : "noStore"));
  }

  async function refresh() {
    if (!node.hidden) await loadStores();
    await reprice();
  }

  async function open() {
    await loadStores();
    node.hidden = false;
    name.focus({ preventScroll: true });
    node.scrollIntoView();
    choice.nearby.load();
    await reprice();
  }

  return { node, orderLines, change, refresh, open, end: () => clearTimeout(retry) };
}
