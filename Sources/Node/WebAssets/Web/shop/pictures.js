// A product's picture, a placeholder for one that has none, and the swatches of colours.
import { h, s } from "../shared/dom.js";
import { picture } from "../shared/picture.js";

/** The number of background tints in the style sheet. */
const TINTS = 5;

/** The colours that have a swatch, by their English and Portuguese names. Other colours are only named. */
const SWATCHES = new Map([
  ["#222428", "black preto preta"], ["#ffffff", "white branco branca"], ["#9a9ea5", "grey gray cinza"], ["#c5372f", "red vermelho vermelha"],
  ["#3a72b5", "blue azul"], ["#4f7a5e", "green verde"], ["#efc93d", "yellow amarelo amarela"], ["#ec8a33", "orange laranja"],
  ["#eea5b8", "pink rosa"], ["#7b4fa3", "purple roxo roxa"], ["#6b4a32", "brown marrom"], ["#d9c7a7", "beige oatmeal bege"],
  ["#22344d", "navy navy-blue marinho azul-marinho"], ["#2f4670", "indigo índigo"], ["#86a7c8", "light-blue azul-claro"],
  ["#bd6444", "terracotta terracota"], ["#7c2238", "burgundy vinho"], ["#f5eedb", "cream creme"],
].flatMap(([colour, names]) => names.split(" ").map((name) => [name, colour])));

/**
 * Returns a dot in an option's colour, or null if the option is no colour or the colour is unknown.
 * @param {{ name: string, value: string }} option
 * @returns {HTMLElement | null}
 */
export function swatch({ name, value }) {
  const colour = /^(colou?r|cor)$/i.test(name) && SWATCHES.get(value.toLowerCase().replaceAll(" ", "-"));
  if (!colour) return null;
  const node = h("i", { class: "swatch", "aria-hidden": "true" });
  node.style.backgroundColor = colour;
  return node;
}

/**
 * Returns an item's picture, or else a shopping bag on a tint that all variants of its product share.
 * @param {{ sku: string, product?: string, image?: string }} item
 * @returns {HTMLElement}
 */
export function productPicture(item) {
  const tint = [...(item.product || item.sku)].reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % TINTS;
  return picture(item, h("div", { class: "placeholder", "data-tint": tint },
    s("svg", { viewBox: "0 0 48 48" }, s("path", { d: "M11 16h26l2 24a2 2 0 0 1-2 2H11a2 2 0 0 1-2-2z" }), s("path", { d: "M18 22v-9a6 6 0 0 1 12 0v9" }))));
}
