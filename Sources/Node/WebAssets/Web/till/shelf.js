// The items of the store: found by words or by their number, with how many are in stock.
import { unitPrice } from "../shared/amounts.js";
import { get, segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { wholeUnit } from "../shared/measure.js";
import { t } from "../shared/text.js";
import { elsewhereButton } from "./elsewhere.js";
import { inStock, known, titleOf } from "./items.js";
import { quantified } from "./measure.js";
import { isOffline, saleText } from "./stock.js";

const list = document.getElementById("items");
const note = document.getElementById("items-note");
const query = document.getElementById("query");
const LIMIT = 24;
const LOW = 3;

/** What is shown, and for which words. */
let shown = [];
let asked = 0;

const level = (item) => (inStock(item) <= 0 ? "none" : inStock(item) <= LOW * wholeUnit(item) ? "low" : "enough");

const optionsText = (item) => (item.options ?? []).map((option) => option.value).join(" · ");

const priceText = (item) => unitPrice(item.price, item);

function card(item, choose) {
  return h("li", { class: "single" }, h("button", { type: "button", class: "item", "data-sku": item.sku, onclick: () => choose(item) },
    h("span", { class: "item-title" }, titleOf(item.sku)),
    h("span", { class: "item-price" }, priceText(item)),
    h("span", { class: "item-sku" }, item.sku),
    h("span", { class: "item-stock", "data-level": level(item) }, saleText(item))),
  elsewhereButton([item], titleOf(item.sku)));
}

const SIZES = ["XXS", "XS", "PP", "S", "P", "M", "L", "G", "XL", "GG", "XXL", "XXXL"];

/** Sizes are sorted from small to large, and other options by the alphabet. */
const sortKey = (item) => (item.options ?? []).map(({ value }) => SIZES.indexOf(value.toUpperCase()) + 1 || value).join(" ");

/** A product is one card, with a button for each variant. A variant shows its price only if the prices differ. */
function productCard({ title, productTitle, variants: unsorted }, choose) {
  const variants = unsorted.toSorted((one, other) => sortKey(one).localeCompare(sortKey(other), undefined, { numeric: true }));
  const hasOnePrice = new Set(variants.map(priceText)).size === 1;
  const name = productTitle || title;
  return h("li", { class: "product" },
    h("span", { class: "item-title" }, name),
    h("span", { class: "item-price" }, hasOnePrice ? priceText(variants[0]) : ""),
    h("div", { class: "variants" }, variants.map((item) => h("button", { type: "button", class: "variant", "data-sku": item.sku, onclick: () => choose(item) },
      h("b", {}, optionsText(item) || item.title || item.sku), " ", !hasOnePrice && [h("span", {}, priceText(item)), " "],
      h("span", { class: "item-stock", "data-level": level(item) }, quantified("tillLeft", { count: inStock(item) }, item))))),
    elsewhereButton(variants, name));
}

/** The shelf; `choose` gets an item that was picked, and `enter` a text that was typed. */
export function startShelf(choose, enter) {
  let wasOffline = false;
  function draw() {
    wasOffline = isOffline();
    const { sku, key } = list.contains(document.activeElement) ? document.activeElement.dataset : {};
    list.replaceChildren(...shown.map((item) => (item.variants?.length > 1 ? productCard : card)(item, choose)));
    if (sku ?? key) list.querySelector(`[data-${sku ? "sku" : "key"}="${CSS.escape(sku ?? key)}"]`)?.focus({ preventScroll: true });
    note.textContent = shown.length === 0 ? t(query.value.trim() ? "tillNoItems" : "tillEmptyShelf")
      : shown.length === LIMIT ? t("tillMore", { count: LIMIT }) : "";
  }

  async function ask() {
    const turn = asked += 1;
    const text = query.value.trim();
    try {
      const { data } = await get(`/v1/items?limit=${LIMIT}&group=product&q=${segment(text)}`);
      if (turn !== asked) return;
      // By the answer, not by the field, or the list would flash with each scan.
      list.parentNode.toggleAttribute("data-searching", text !== "");
      const isSame = shown.length > 0 && JSON.stringify(shown) === JSON.stringify(data.items);
      shown = data.items;
      for (const item of shown.flatMap((one) => [one, ...one.variants ?? []])) known.set(item.sku, item);
      if (!isSame || wasOffline !== isOffline()) draw();
    } catch { /* the strip above says that the agent doesn't answer */ }
  }

  /** Where several are called so, they are listed. */
  async function find(text) {
    const { items } = (await get(`/v1/items?limit=2&q=${segment(text)}`)).data;
    for (const item of items) known.set(item.sku, item);
    if (items.length > 1) {
      query.value ||= text;
      ask();
    }
    return items;
  }

  let typing = null;
  query.addEventListener("input", () => { clearTimeout(typing); typing = setTimeout(ask, 150); });
  document.getElementById("find").addEventListener("submit", (event) => {
    event.preventDefault();
    const text = query.value.trim();
    // At once: the next code may be on its way.
    query.value = "";
    query.dispatchEvent(new Event("input"));
    if (text) enter(text);
  });
  document.addEventListener("keydown", (event) => {
    const isTyping = /^(INPUT|TEXTAREA|SELECT)$/.test(document.activeElement?.tagName ?? "");
    if (event.key === "/" && !isTyping && !event.metaKey && !event.ctrlKey && !event.altKey) {
      event.preventDefault();
      query.focus();
      query.select();
    }
  });
  ask();
  return { ask, draw, find };
}
