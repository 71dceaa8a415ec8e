// A product's picture, or a placeholder where it has none. The title stands beside it, so nothing is read out.
import { h } from "./dom.js";
import { settings } from "./settings.js";

function origin(address) {
  try { return new URL(address, address.startsWith("/") ? location.origin : undefined).origin; } catch { return null; }
}

/** What the page's policy lets in; others aren't even tried. */
const allowed = new Set([location.origin, ...settings.imageHosts.map(origin).filter(Boolean)]);

export const hasPicture = (item) => allowed.has(origin(item.image));

const initial = (item) => h("span", { class: "initial" }, (item.title || item.sku).match(/[\p{L}\p{N}]/u)?.[0]);

export function picture(item, placeholder = initial(item)) {
  return h("div", { class: "picture", "aria-hidden": "true" }, hasPicture(item)
    ? h("img", { alt: "", loading: "lazy", src: item.image, onerror: (event) => event.target.replaceWith(placeholder) })
    : placeholder);
}
