// Where a product is: the picker of shops, and what is said when the chosen one has none.
import { unitPrice } from "../shared/amounts.js";
import { list, segment } from "../shared/api.js";
import { h, say } from "../shared/dom.js";
import { settings } from "../shared/settings.js";
import { calendarDay, money, t } from "../shared/text.js";
import { earliest } from "./freshness.js";
import { Nearby } from "./nearby.js";
import { reservable, stockLine } from "./stock.js";

/** Shops that a note names; the picker has all. */
const NAMED = 3;
/** Stores that the picker shows until the customer asks for all. */
const LISTED = 5;

export const nameOf = (place) => place.name || place.location;

/** Whether customers can go there. A warehouse's stock is only part of the total. */
export const isStore = (place) => place.kind !== "WAREHOUSE";

export async function locationsOf(sku, position) {
  const { rows, answers } = await list(`/v1/items/${segment(sku)}/locations`, "locations", position);
  return { locations: rows, stamp: earliest(answers.map(({ stamp }) => stamp)) };
}

/** A choice of where the units come from: wherever the ledger finds them, which is "", or one store. */
export function picker(choose) {
  const rows = new Map();
  let showsAll = false;
  const group = h("div", { class: "places", role: "radiogroup", "aria-label": t("where") });
  const nearby = new Nearby(arrange);
  const more = h("button", { type: "button", class: "button quiet", hidden: true, onclick: showAll });
  const onlineOnly = h("p", { class: "muted small online-only", hidden: true }, t(settings.delivery ? "onlineOnly" : "inNoStore"));
  const node = h("section", { class: "picker" }, h("div", { class: "picker-head" }, h("h2", {}, t("where")), nearby.node), group, onlineOnly, more);
  function row(id, name, hint) {
    const stock = stockLine("stock place-stock");
    const about = h("span", { class: "muted" }, hint);
    const price = h("span", { class: "place-price number" });
    const radio = h("input", { type: "radio", name: "place", value: id, checked: id === "", onchange: () => choose(id) });
    const label = h("label", { class: "place" }, radio, h("span", { class: "place-name" }, h("span", {}, name), about), price, stock.node);
    group.append(label);
    rows.set(id, { location: id, hint, label, radio, about, price, stock });
    return rows.get(id);
  }

  function showAll() {
    const first = group.querySelector("[hidden] input");
    showsAll = true;
    arrange();
    first.focus();
  }

  /** Shows each store's address and distance, with the nearest store first. */
  function arrange() {
    const stores = nearby.arrange([...rows.values()].slice(1));
    for (const [index, { location, hint, about, label, radio }] of stores.entries()) {
      say(about, [nearby.distanceOf(location), nearby.addressOf(location) || hint].filter(Boolean).join(" · "));
      label.hidden = !showsAll && index >= LISTED && !radio.checked;
    }
    more.hidden = !stores.some(({ label }) => label.hidden);
    say(more, t("allStores", { count: stores.length }));
    // Moving a row would take the focus from it.
    const shown = [...group.children].slice(1);
    if (stores.some(({ label }, index) => label !== shown[index])) group.append(...stores.map(({ label }) => label));
  }
  row("", t("anywhere"), t(settings.delivery ? "anywhereHint" : "anywherePickUpHint"));
  nearby.load();
  return {
    node,
    select(id) { rows.get(id)?.radio.click(); arrange(); },
    /** One place, as an event tells it. */
    told(place) { rows.get(place.location)?.stock.show(place, true); },
    show(total, locations, isLive) {
      rows.get("").stock.show(total, isLive);
      const count = rows.size;
      const hasOwnPrices = locations.some((place) => money(place.price) !== money(total?.price));
      // Stores that have the product come first. A row keeps its place when its store sells out.
      const stores = locations.filter(isStore).sort((one, other) => (other.available > 0) - (one.available > 0));
      for (const place of stores) {
        const one = rows.get(place.location) ?? row(place.location, nameOf(place), t("store"));
        one.stock.show(place, isLive);
        say(one.price, hasOwnPrices ? unitPrice(place.price, place) : "");
      }
      onlineOnly.hidden = !(total?.available > 0) || stores.some((place) => place.available > 0);
      if (rows.size > count) arrange();
    },
  };
}

/**
 * Returns the price at the chosen store. Without a choice, it is the range over the stores that could supply the item.
 */
export function priceText(item, locations, chosen) {
  const stocked = locations.filter((place) => (chosen ? place.location === chosen : reservable(place) > 0 || place.status === "BACKORDER"));
  const prices = (stocked.length ? stocked : [item]).map(({ price }) => price).filter(Boolean)
    .sort((one, other) => one.currency.localeCompare(other.currency) || one.amount - other.amount);
  const [low, high] = [unitPrice(prices[0], item), unitPrice(prices.at(-1), item)];
  return low === high ? low || t("noPrice") : t("priceRange", { low, high });
}

/** Formats a day such as 2027-03-04; one that has passed promises nothing. */
function comingDay(text) {
  // Clocks may skip the first or the last hour of a day, but never noon.
  const noon = new Date(`${text}T12:00:00`);
  return /^\d{4}-\d\d-\d\d$/.test(text) && noon >= new Date().setHours(0, 0, 0, 0) ? calendarDay(noon) : null;
}

/** Where there is some, and where and when there will be. `isOffline`: the chosen shelf was empty when its store went offline. */
export function prospects(item, locations, isOffline, select) {
  const dated = locations.filter((place) => comingDay(place.expected)).sort((one, other) => one.expected.localeCompare(other.expected));
  const arrival = (place) => t(dated.includes(place) ? (isStore(place) ? "expectedAt" : "expected") : isStore(place) ? "onItsWayTo" : "onItsWay",
    { place: nameOf(place), day: comingDay(place.expected) });
  const coming = [...new Set([...dated, ...locations.filter((place) => place.incoming)].map(arrival))].slice(0, NAMED);
  const stocked = locations.filter((place) => reservable(place) > 0);
  const button = (id, text) => h("button", { type: "button", class: "button", onclick: () => select(id) }, text);
  // A purchase order's date is more current than one that was written into the item.
  const day = dated.length === 0 && comingDay(item.attributes?.restock);
  if (day) coming.push(t("expected", { day }));
  return h("div", { class: "prospects" },
    (isOffline ? [t("offlineHint")] : coming.length ? coming : [t("notExpected")]).map((text) => h("p", {}, text)),
    stocked.filter(isStore).slice(0, NAMED).map((place) => button(place.location, t("takeFrom", { place: nameOf(place) }))),
    settings.delivery && !stocked.every(isStore) && button("", t("takeOnline")));
}
