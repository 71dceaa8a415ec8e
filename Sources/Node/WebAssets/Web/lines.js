// The lines of a cart or an order, and what they come to.
import { get, segment } from "./api.js";
import { h } from "./dom.js";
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

/** `controls(line)` gives what stands before and behind its price, where it can be changed. */
export function lineList(lines, controls = (line) => [h("span", { class: "number line-amount" }, `× ${line.quantity}`)]) {
  return h("ul", { class: "lines" }, lines.map((line) => {
    const item = items.get(line.sku) ?? { sku: line.sku };
    const [before, behind] = controls(line);
    return h("li", { class: "line" }, picture(item),
      h("div", { class: "line-text" }, h("a", { href: `/item/${segment(line.sku)}`, class: "line-title" }, titleOf(line.sku)),
        h("p", { class: "muted small" }, t("fromPlace", { place: placesOf([line]) }))),
      h("div", { class: "line-amounts" }, before, h("p", { class: "number line-price" }, money(item.price, line.quantity)), behind));
  }));
}

export function sum(lines, label = t("total")) {
  const text = total(lines.map((line) => [items.get(line.sku)?.price, line.quantity]));
  return text ? h("p", { class: "total" }, h("span", {}, label), h("strong", { class: "number" }, text)) : null;
}
