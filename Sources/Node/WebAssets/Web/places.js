// Where a product is: the picker of shops, and what is said when the chosen one has none.
import { list, segment } from "./api.js";
import { stockLine } from "./catalogue.js";
import { h, say } from "./dom.js";
import { earliest } from "./freshness.js";
import { reservable } from "./stock.js";
import { calendarDay, t } from "./text.js";

/** Shops that a note names; the picker has all. */
const NAMED = 3;

export const nameOf = (place) => place.name || place.location;

export async function locationsOf(sku, position) {
  const { rows, answers } = await list(`/v1/items/${segment(sku)}/locations`, "locations", position);
  return { locations: rows, stamp: earliest(answers.map(({ stamp }) => stamp)) };
}

/** A choice of where the units come from: any shop, which is "", or one. */
export function picker(choose) {
  const rows = new Map();
  const chosen = h("strong", {}, t("anywhere"));
  const group = h("div", { class: "places", role: "radiogroup", "aria-label": t("where") });
  const node = h("details", { class: "picker" }, h("summary", {}, h("span", { class: "muted" }, t("where")), " ", chosen), group);
  function row(id, name, hint) {
    const stock = stockLine("stock place-stock");
    const radio = h("input", { type: "radio", name: "place", value: id, checked: id === "", onchange: () => { say(chosen, name); choose(id); } });
    // A finger has chosen, and the button is near again; arrow keys only pass by.
    const onclick = (event) => { if (event.detail > 0) setTimeout(() => { node.open = false; node.firstChild.focus(); }); };
    group.append(h("label", { class: "place", onclick }, radio,
      h("span", { class: "place-name" }, h("span", {}, name), h("span", { class: "muted" }, hint)), stock.node));
    rows.set(id, { radio, stock });
    return rows.get(id);
  }
  row("", t("anywhere"), t("anywhereHint"));
  return {
    node,
    select(id) { rows.get(id).radio.click(); },
    /** One place, as an event tells it. */
    told(place) { rows.get(place.location)?.stock.show(place, true); },
    show(total, locations, isLive) {
      rows.get("").stock.show(total, isLive);
      for (const place of locations) {
        const one = rows.get(place.location) ?? row(place.location, nameOf(place), t(place.kind === "WAREHOUSE" ? "warehouse" : "store"));
        one.stock.show(place, isLive);
      }
    },
  };
}

/** The day that a `restock` attribute names; one that has passed promises nothing. */
function comingDay(text) {
  // Clocks may skip the first or the last hour of a day, but never noon.
  const noon = new Date(`${text}T12:00:00`);
  return /^\d{4}-\d\d-\d\d$/.test(text) && noon >= new Date().setHours(0, 0, 0, 0) ? calendarDay(noon) : null;
}

/** Where there is some, and where and when there will be. `isOffline`: the chosen shelf is in a store that is offline. */
export function prospects(item, locations, isOffline, select) {
  const coming = locations.filter((place) => place.incoming).slice(0, NAMED).map((place) => t("onItsWayTo", { place: nameOf(place) }));
  const day = comingDay(item.attributes?.restock);
  if (day) coming.push(t("expected", { day }));
  return h("div", { class: "prospects" },
    (isOffline ? [t("offlineHint")] : coming.length ? coming : [t("notExpected")]).map((text) => h("p", {}, text)),
    locations.filter((place) => reservable(place) > 0).slice(0, NAMED).map((place) => (
      h("button", { type: "button", class: "button", onclick: () => select(place.location) }, t("takeFrom", { place: nameOf(place) })))));
}
