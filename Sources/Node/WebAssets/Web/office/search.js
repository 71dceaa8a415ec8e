// The search in the header, which finds documents, orders and products. The node limits each list to the caller's locations.
import { segment } from "../shared/api.js";
import { h, say } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { itemName } from "../shared/names.js";
import { t } from "../shared/text.js";
import { locationName, read, readMatches, url } from "./data.js";
import { failureText, when } from "./parts.js";

/** @typedef {{ href: string, label: string, note?: string }} Match */

const TYPING_PAUSE = 150;
const MATCHES_MAX = 6;

/** @param {unknown[]} parts */
const joined = (...parts) => parts.filter(Boolean).join(" · ");

/** @param {API.FoundDocument} found */
function documentPath({ kind, id, location }) {
  const screen = { SALE: "receipts", ORDER: "orders", TRANSFER: "transfers", PURCHASE_ORDER: "purchases", INVOICE: "purchases", DELIVERY: `receiving/${segment(location)}` }[kind];
  return `/office/${screen}/${segment(id)}`;
}

/** @type {Record<string, (text: string) => Promise<Match[]>>} Documents come first, because they match only by a whole number. */
const SOURCES = {
  async documents(text) {
    const { documents } = await read("/v1/documents", { q: text, page_size: MATCHES_MAX });
    return documents.map((/** @type {API.FoundDocument} */ found) => ({
      href: documentPath(found), label: t(`searchKind_${found.kind}`, found), note: joined(locationName(found.location), when(found.time)) }));
  },
  async orders(text) {
    const { orders } = await readMatches("/v1/orders", text, { page_size: MATCHES_MAX });
    return orders.map((/** @type {API.ListedOrder} */ order) => ({
      href: `/office/orders/${segment(order.reservation)}`, label: t("orderHeading", { number: order.order ?? order.reservation }),
      note: joined(order.recipientName, when(order.createdAt)) }));
  },
  async products(text) {
    const { products, nextPageToken } = await read("/v1/products", { q: text, page_size: MATCHES_MAX });
    const matches = products.map((/** @type {API.Product} */ product) => ({
      href: `/office/stock/product/${segment(product.sku)}`, label: itemName(product),
      note: joined(product.sku, t("searchForSale", { quantity: formatQuantity(product.sellable, product) })) }));
    return nextPageToken && matches.length ? [...matches, { href: url("/office/products", { q: text }), label: t("searchAllProducts") }] : matches;
  },
};

const control = /** @type {HTMLInputElement} */ (document.getElementById("search"));
const panel = document.getElementById("search-panel");
const results = document.getElementById("search-results");
const status = document.getElementById("search-status");

/** @type {ReturnType<typeof setTimeout>} */
let timer;
/** Counts the searches, so that a late answer doesn't replace a newer one. */
let turn = 0;
/** The text whose matches are shown. */
let shown = "";

const options = () => [...results.querySelectorAll("a")];
const selected = () => options().find((option) => option.ariaSelected === "true");

/** @param {HTMLElement} [option] */
function select(option) {
  for (const one of options()) one.ariaSelected = String(one === option);
  if (option) control.setAttribute("aria-activedescendant", option.id);
  else control.removeAttribute("aria-activedescendant");
  option?.scrollIntoView({ block: "nearest" });
}

/**
 * @param {HTMLElement[]} groups
 * @param {string} message
 */
function draw(groups, message) {
  results.replaceChildren(...groups);
  results.hidden = !groups.length;
  control.ariaExpanded = String(groups.length > 0);
  panel.classList.toggle("open", groups.length > 0 || message !== "");
  say(status, message);
  select(options()[0]);
}

function close() {
  clearTimeout(timer);
  turn += 1;
  shown = "";
  draw([], "");
}

/** Empties the search, as when another screen is shown. */
export function clearSearch() {
  control.value = "";
  close();
}

/**
 * @param {string} name
 * @param {Match[]} matches
 */
const group = (name, matches) => h("div", { role: "group", "aria-label": t(`searchGroup_${name}`) },
  h("p", { class: "muted small", "aria-hidden": "true" }, t(`searchGroup_${name}`)),
  matches.map(({ href, label, note }, index) => h("a", { href, id: `search-${name}-${index}`, role: "option", tabindex: -1 },
    h("span", {}, label), " ", note && h("span", { class: "muted small" }, note))));

/** Shows the matches of the field's text, and returns whether it still is the latest search. */
async function search() {
  const text = control.value.trim();
  clearTimeout(timer);
  if (!text) {
    close();
    return false;
  }
  const mine = ++turn;
  const names = Object.keys(SOURCES);
  const answers = await Promise.allSettled(names.map((name) => SOURCES[name](text)));
  if (mine !== turn) return false;
  const groups = answers.flatMap((answer, index) => (answer.status === "fulfilled" && answer.value.length ? [group(names[index], answer.value)] : []));
  // A role that may not read a list has nothing to find in it. Any other failure must not pass for "no match".
  const failures = answers.flatMap((answer, index) => (answer.status === "rejected" && answer.reason.status !== 403
    ? [t("searchFailed", { group: t(`searchGroup_${names[index]}`), reason: failureText(answer.reason) })] : []));
  draw(groups, failures.join(" ") || (groups.length ? "" : t("searchNoMatch", { text })));
  shown = failures.length ? "" : text;
  return true;
}

/** @param {KeyboardEvent} event */
async function onKey(event) {
  if (event.isComposing) return;
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step) {
    event.preventDefault();
    const all = options();
    select(all.at((all.indexOf(selected()) + step) % all.length));
  } else if (event.key === "Escape") {
    clearSearch();
  } else if (event.key === "Enter") {
    // A scanner presses Enter before its code has been searched for.
    if (shown === control.value.trim() || await search()) selected()?.click();
  }
}

export function startSearch() {
  const isApple = /Mac|iPhone|iPad/.test(navigator.userAgent);
  say(document.getElementById("search-keys"), isApple ? "⌘K" : "Ctrl K");
  control.disabled = false;
  control.addEventListener("input", () => {
    clearTimeout(timer);
    turn += 1;
    timer = setTimeout(search, TYPING_PAUSE);
  });
  control.addEventListener("keydown", onKey);
  control.addEventListener("focus", search);
  control.addEventListener("blur", close);
  // The field keeps the focus, or the match would be gone before the click ends.
  panel.addEventListener("mousedown", (event) => event.preventDefault());
  addEventListener("keydown", (event) => {
    if (event.key?.toLowerCase() !== "k" || !(isApple ? event.metaKey : event.ctrlKey) || event.shiftKey || event.altKey) return;
    event.preventDefault();
    control.focus();
    control.select();
  });
}
