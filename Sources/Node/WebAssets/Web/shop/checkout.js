// Who gets the order, and how: picked up at a shop that has all of it, or delivered.
import { cart } from "./cart.js";
import { h, say } from "../shared/dom.js";
import { learn, placesOf, storeCard, sum } from "./lines.js";
import { Nearby } from "./nearby.js";
import { OfflineNotice } from "./offline.js";
import { noteRecipient } from "./order.js";
import { locationsOf, nameOf } from "./places.js";
import { settings } from "../shared/settings.js";
import { reservable } from "./stock.js";
import { t } from "../shared/text.js";

/** Stores that have everything, with what the cart holds there already. */
async function storesFor(lines) {
  const lists = await Promise.all([...new Set(lines.map((line) => line.sku))].map(async (sku) => {
    const missing = (place) => lines.filter((line) => line.sku === sku && line.location !== place.location).reduce((sum, line) => sum + line.quantity, 0);
    return (await locationsOf(sku)).locations.filter((place) => place.kind === "STORE" && reservable(place) >= missing(place));
  }));
  return lists.reduce((all, list) => all.filter((place) => list.some((one) => one.location === place.location)));
}

const isContact = (text) => /^\S+@\S+\.\S+$/.test(text) || (/^[\d\s()+./-]+$/.test(text) && text.replace(/\D/g, "").length >= 6);

/**
 * The form, hidden at first. `run(work)` does what it asks for and shows what went wrong.
 *
 * The form keeps `quote` at the prices of its `orderLines()`, and calls `onPrices` after each change.
 */
export function checkout(run, quote, onPrices) {
  const input = (id, autocomplete, maxlength) => h("input", { id, autocomplete, maxlength, required: true, pattern: ".*\\S.*" });
  const field = (key, control, ...below) => h("div", { class: "field" }, h("label", { for: control.id }, t(key)), control, below);
  const name = input("name", "name", 80);
  const contact = input("contact", "email", 120);
  const address = input("address", "street-address", 200);
  const store = h("select", { id: "store" });
  const submit = h("button", { type: "submit", class: "button primary" }, t("placeOrder"));
  let stores = [];
  const nearby = new Nearby(drawStores);
  const cards = h("div", { class: "store-cards" });
  const due = h("div", { role: "status" });
  /** The cart's lines, at the places that the order would come from; `held` is the line as the cart has it. */
  const orderLines = () => cart.lines.map((held) => ({ ...held, held, location: (!node.hidden && !store.disabled && store.value) || held.location }));
  const drawButton = () => say(submit, t(offline.locations.length ? "placeOrderAnyway" : quote.hasChanges ? "placeOrderAtNewPrice" : "placeOrder"));
  const offline = new OfflineNotice(() => (node.hidden ? [] : orderLines()), drawButton);
  const text = (control) => control.value.replace(/\s+/g, " ").trim();
  contact.addEventListener("input", () => contact.setCustomValidity(isContact(text(contact)) ? "" : t("contactWrong")));

  function use(chosen) {
    for (const control of [store, address]) control.disabled = control.parentNode.hidden = control !== chosen;
  }
  const way = (key, control) => h("label", { class: "place" },
    h("input", { type: "radio", name: "way", checked: control === store, onchange: () => use(control) }), t(key));

  async function order() {
    const recipient = { name: text(name), contact: text(contact), address: address.disabled ? "" : text(address) };
    const acknowledged = offline.locations;
    const agreed = quote.prices;
    if (!store.disabled && store.value) await cart.moveTo(store.value);
    // The customer must have seen the warning before a pick-up at an offline store is confirmed.
    if (!store.disabled && !(await offline.verify(acknowledged))) return offline.node.scrollIntoView({ block: "nearest" });
    if (!(await hasPrices(agreed))) return;
    noteRecipient(cart.hold.reservation, recipient);
    try {
      await cart.confirm(recipient, quote.prices);
    } catch (failure) {
      if (failure.reason !== "PRICE_CHANGED" || await hasPrices(agreed)) throw failure;
    }
  }

  /** Returns whether the cart still has the agreed prices. If not, the new ones are shown and wait for another click. */
  async function hasPrices(agreed) {
    if (await quote.verify(cart.lines, agreed)) return true;
    drawPrices();
    submit.scrollIntoView({ block: "nearest" });
    return false;
  }

  let isOrdering = false;
  async function onsubmit(event) {
    event.preventDefault();
    if (isOrdering) return;
    isOrdering = true;
    try { await run(order); } finally { isOrdering = false; }
  }
  // A double click or a key that is held down must not accept a notice that its first press has brought up.
  submit.addEventListener("click", (event) => { if (event.detail > 1) event.preventDefault(); });
  const onkeydown = (event) => { if (event.key === "Enter" && event.repeat) event.preventDefault(); };

  const node = h("form", { class: "panel checkout", hidden: true, onsubmit, onkeydown },
    h("h2", {}, t("yourDetails")), field("yourName", name), field("yourContact", contact),
    settings.delivery && h("div", { class: "ways", role: "radiogroup", "aria-label": t("handover") }, way("pickUp", store), way("deliver", address)),
    field("pickUpAt", store, nearby.node, cards), field("deliverTo", address),
    h("p", { class: "muted small" }, t("checkoutNote")), offline.node, due, submit);
  use(store);
  node.addEventListener("change", ({ target }) => {
    if (target !== store && target.name !== "way") return;
    offline.refresh();
    reprice();
  });

  function drawStores() {
    const chosen = store.value || cart.lines[0]?.location;
    store.replaceChildren(...nearby.arrange(stores).map((place) => h("option", { value: place.location, selected: place.location === chosen },
      [nearby.distanceOf(place.location), nameOf(place)].filter(Boolean).join(" · "))));
  }

  function drawPrices() {
    const lines = orderLines();
    const locations = [...new Set(lines.map((line) => line.location))];
    cards.replaceChildren(...locations.map(storeCard).filter(Boolean));
    due.replaceChildren(sum(lines.map((line) => ({ ...line, price: quote.priceOf(line) })), t("orderTotal"), "order-total") ?? "");
    // The notice belongs next to the button that accepts the new prices.
    if (!node.hidden && quote.node.parentNode !== node) due.before(quote.node);
    drawButton();
    onPrices();
  }

  /** Shows the prices of the selected store. If they can't be loaded, placing the order tries again. */
  async function reprice() {
    const lines = orderLines();
    await learn(lines);
    await quote.load(cart.phase === "held" ? orderLines() : []).catch(() => {});
    drawPrices();
  }

  /** Offers the stores that fit the cart as it is now; without any, its parts wait where they are. */
  async function loadStores() {
    const { lines } = cart;
    const [found] = await Promise.all([storesFor(lines).catch(() => []), learn(lines)]);
    stores = found.length ? found : [{ location: "", name: placesOf(lines) }];
    drawStores();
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
    offline.refresh();
    nearby.load();
    await reprice();
  }

  return { node, orderLines, refresh, open, end: () => offline.end() };
}
