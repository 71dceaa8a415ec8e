// A product's picture, or its initial where it has none. The title stands beside it, so nothing is read out.
import { h } from "./dom.js";
import { settings } from "./settings.js";

function origin(address) {
  try { return new URL(address).origin; } catch { return null; }
}

/** What the page's policy lets in; others aren't even tried. */
const allowed = new Set([location.origin, ...settings.imageHosts.map(origin).filter(Boolean)]);

export const hasPicture = (item) => allowed.has(origin(item.image));

export function picture(item) {
  const initial = h("span", { class: "initial" }, (item.title || item.sku).match(/[\p{L}\p{N}]/u)?.[0]);
  return h("div", { class: "picture", "aria-hidden": "true" }, hasPicture(item)
    ? h("img", { alt: "", loading: "lazy", src: item.image, onerror: (event) => event.target.replaceWith(initial) })
    : initial);
}
