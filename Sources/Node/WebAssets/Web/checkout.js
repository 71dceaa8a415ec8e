// Who gets the order, and how: picked up at a shop that has all of it, or delivered.
import { cart } from "./cart.js";
import { h, say } from "./dom.js";
import { placesOf } from "./lines.js";
import { OfflineNotice } from "./offline.js";
import { noteRecipient } from "./order.js";
import { locationsOf, nameOf } from "./places.js";
import { settings } from "./settings.js";
import { reservable } from "./stock.js";
import { t } from "./text.js";

/** Stores that have everything, with what the cart holds there already. */
async function storesFor(lines) {
  const lists = await Promise.all([...new Set(lines.map((line) => line.sku))].map(async (sku) => {
    const missing = (place) => lines.filter((line) => line.sku === sku && line.location !== place.location).reduce((sum, line) => sum + line.quantity, 0);
    return (await locationsOf(sku)).locations.filter((place) => place.kind === "STORE" && reservable(place) >= missing(place));
  }));
  return lists.reduce((all, list) => all.filter((place) => list.some((one) => one.location === place.location)));
}

const isContact = (text) => /^\S+@\S+\.\S+$/.test(text) || (/^[\d\s()+./-]+$/.test(text) && text.replace(/\D/g, "").length >= 6);

/** The form, hidden at first; `run(work)` does what it asks for and tells what went wrong. */
export function checkout(run) {
  const input = (id, autocomplete, maxlength) => h("input", { id, autocomplete, maxlength, required: true, pattern: ".*\\S.*" });
  const field = (key, control) => h("div", { class: "field" }, h("label", { for: control.id }, t(key)), control);
  const name = input("name", "name", 80);
  const contact = input("contact", "email", 120);
  const address = input("address", "street-address", 200);
  const store = h("select", { id: "store" });
  const submit = h("button", { type: "submit", class: "button primary" }, t("placeOrder"));
  /** The cart's lines, at the places that the order would come from. */
  const orderLines = () => cart.lines.map((line) => ({ ...line, location: (!store.disabled && store.value) || line.location }));
  const offline = new OfflineNotice(() => (node.hidden ? [] : orderLines()),
    () => say(submit, t(offline.locations.length ? "placeOrderAnyway" : "placeOrder")));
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
    if (!store.disabled && store.value) await cart.moveTo(store.value);
    // The customer must have seen the warning before a pick-up at an offline store is confirmed.
    if (!store.disabled && !(await offline.verify(acknowledged))) return offline.node.scrollIntoView({ block: "nearest" });
    noteRecipient(cart.hold.reservation, recipient);
    await cart.confirm(recipient);
  }

  const node = h("form", { class: "panel checkout", hidden: true, onsubmit: (event) => { event.preventDefault(); run(order); } },
    h("h2", {}, t("yourDetails")), field("yourName", name), field("yourContact", contact),
    settings.delivery && h("div", { class: "ways", role: "radiogroup", "aria-label": t("handover") }, way("pickUp", store), way("deliver", address)),
    field("pickUpAt", store), field("deliverTo", address),
    h("p", { class: "muted small" }, t("checkoutNote")), offline.node, submit);
  use(store);
  node.addEventListener("change", ({ target }) => { if (target === store || target.name === "way") offline.refresh(); });

  /** Offers the stores that fit the cart as it is now; without any, its parts wait where they are. */
  async function refresh() {
    const { lines } = cart;
    const stores = await storesFor(lines).catch(() => []);
    const chosen = store.value || lines[0]?.location;
    store.replaceChildren(...(stores.length ? stores : [{ location: "", name: placesOf(lines) }])
      .map((place) => h("option", { value: place.location, selected: place.location === chosen }, nameOf(place))));
  }

  return { node, refresh, end: () => offline.end(), async open() {
    await refresh();
    node.hidden = false;
    name.focus({ preventScroll: true });
    node.scrollIntoView();
    offline.refresh();
  } };
}
