// The lines of a cart or an order, and what they come to.
import { get, segment } from "./api.js";
import { h } from "./dom.js";
import { openingHours } from "./hours.js";
import { picture } from "./picture.js";
import { money, t, total } from "./text.js";

/** Items and places by their ids; asked for once. */
const items = new Map();
const places = new Map();

export async function learn(lines) {
  const ask = (known, path, ids) => [...new Set(ids)].filter((id) => !known.has(id)).map(async (id) => {
    try { known.set(id, (await get(`${path}/${segment(id)}`)).data); } catch { /* the id has to do */ }
  });
  await Promise.all([...ask(items, "/v1/items", lines.map((line) => line.sku)), ...ask(places, "/v1/locations", lines.map((line) => line.location))]);
}

export const titleOf = (sku) => items.get(sku)?.title || sku;
export const placesOf = (lines) => [...new Set(lines.map((line) => places.get(line.location)?.name || line.location))].join(" + ");

/** Returns a store's address and opening hours, or null if it has neither. */
export function storeCard(id) {
  const store = places.get(id);
  if (!store?.address && !store?.openingHours) return null;
  return h("div", { class: "store-card" }, h("p", { class: "store-name" }, store.name || id),
    store.address && h("p", { class: "store-address" }, store.address), openingHours(store));
}

/** Lists lines at their own `price`. `controls(line)` gives what stands before and behind it, where it can be changed. */
export function lineList(lines, controls = (line) => [h("span", { class: "number line-amount" }, `× ${line.quantity}`)]) {
  return h("ul", { class: "lines" }, lines.map((line) => {
    const item = items.get(line.sku) ?? { sku: line.sku };
    const [before, behind] = controls(line);
    return h("li", { class: "line" }, picture(item),
      h("div", { class: "line-text" }, h("a", { href: `/item/${segment(line.sku)}`, class: "line-title" }, titleOf(line.sku)),
        h("p", { class: "muted small" }, t("fromPlace", { place: placesOf([line]) }),
          line.price && line.quantity > 1 ? ` · ${t("each", { price: money(line.price) })}` : null)),
      h("div", { class: "line-amounts" }, before, h("p", { class: "number line-price" }, money(line.price, line.quantity)), behind));
  }));
}

export function sum(lines, label = t("total"), className = "total") {
  const text = total(lines.map((line) => [line.price, line.quantity]));
  return text ? h("p", { class: className }, h("span", {}, label), h("strong", { class: "number" }, text)) : null;
}
