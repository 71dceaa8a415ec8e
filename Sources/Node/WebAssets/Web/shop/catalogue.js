// The shelves: a search, and a card for each product.
import { get, segment } from "../shared/api.js";
import { announce, h, say } from "../shared/dom.js";
import { signIn } from "../shared/signin.js";
import { t } from "../shared/text.js";
import { card } from "./card.js";
import { filters, itemsPath } from "./filters.js";
import { certify, showFreshness } from "./freshness.js";
import { locationsOf } from "./places.js";
import { availability, canWatch, gathered, needsLocations, watch, withReservable } from "./stock.js";

const PAGE = 24;
const PAGE_MAX = 500;

/** Shows the shelves that are wished for in `root`, as they were left; returns what ends it. */
export function catalogue(root, wish, navigate) {
  const { text } = wish;
  const left = history.state ?? {};
  /** The card of each SKU; the variants of a product share one. */
  const cards = new Map();
  let stop = () => {};
  let retry = null;
  let token = null;
  let isGone = false;
  /** Of the last event: an answer from before it would bring back what was sold. */
  let position = 0;

  const heading = h("h1", { class: "shelf-title" }, text ? t("catalogueFor", { query: text }) : t("catalogue"));
  const count = h("p", { class: "shelf-count muted" });
  const grid = h("ul", { class: "shelf", "aria-busy": "true" });
  const more = h("button", { type: "button", class: "button", hidden: true, onclick: () => load() }, t("more"));
  const below = h("div", { class: "shelf-more" }, more);
  const head = h("div", { class: "shelf-head" }, heading, count);
  // Shelves that are there stay until the next have come: nothing blinks while one types or chooses.
  const before = root.querySelector(".shelf-head");
  if (before) before.replaceWith(head);
  else root.replaceChildren(head, h("p", { class: "muted" }, t("loading")));
  root.querySelector(".shelf")?.setAttribute("aria-busy", "true");
  const controls = filters(wish, (path, key) => navigate(path, { replaces: true, state: { key } }));

  const path = (size = PAGE) => `${itemsPath(wish)}&group=product&page_size=${size}${token ? `&page_token=${segment(token)}` : ""}`;

  let news = null;
  /** One sentence for a rush: a screen reader must not read a whole sale out. */
  function tell(card) {
    if (news === null) setTimeout(() => { if (!isGone) announce(news); news = null; }, 1500);
    news = card.news;
  }

  function draw(entry, isLive) {
    const card = cards.get(entry.sku);
    if (card?.show(entry, isLive) && isLive) tell(card);
  }

  /** By SKU, the latest totals that include an offline store. Only the list of shops says how much of each can be reserved. */
  const unresolved = new Map();
  const resolve = gathered(() => Promise.all([...unresolved].map(async ([sku, total]) => {
    const found = await locationsOf(sku, position).catch(() => null);
    if (isGone || unresolved.get(sku) !== total) return;
    if (!found) return void setTimeout(resolve, 2000);
    unresolved.delete(sku);
    draw(withReservable(total.entry, found.locations), total.isLive);
  })));

  function show(entry, isLive) {
    unresolved.delete(entry.sku);
    if (!needsLocations(entry)) return draw(entry, isLive);
    unresolved.set(entry.sku, { entry, isLive });
    resolve();
  }

  function told(kind, data) {
    position = data.position;
    if (kind === "item") cards.get(data.sku)?.rename(data);
    if (kind === "availability") show(data, true);
  }

  async function refresh(skus, isLive = true) {
    const { found, stamp } = await availability(skus);
    if (isLive && stamp?.position < position) return;
    certify(stamp);
    for (const entry of found.values()) show(entry, isLive);
  }
  const ask = gathered(() => refresh([...cards.keys()]));

  async function load() {
    more.disabled = true;
    clearTimeout(retry);
    try {
      const isFirst = cards.size === 0;
      const { data } = await get(path(isFirst ? Math.min(Math.max(left.count ?? 0, PAGE), PAGE_MAX) : PAGE));
      const above = await controls;
      if (isGone) return;
      token = data.nextPageToken;
      const variants = new Map(Object.entries(data.variants ?? {}));
      const added = data.items.filter((item) => !cards.has(item.sku)).map((item) => card(item, variants.get(item.product) ?? [], wish));
      for (const one of added) for (const sku of one.skus) cards.set(sku, one);
      grid.append(...added.map(({ node }) => node));
      if (isFirst) {
        while (head.nextSibling) head.nextSibling.remove();
        head.after(...above, grid, below);
      }
      grid.setAttribute("aria-busy", "false");
      more.hidden = !token || !canWatch([...[...new Set(cards.values())].map(({ skus }) => skus[0]), ...Array(PAGE).fill("x".repeat(64))]);
      more.disabled = false;
      say(count, t(token ? "resultsMore" : "results", { count: grid.childElementCount }));
      if (isFirst) goOn();
      else added[0]?.node.firstChild.focus({ preventScroll: true });
      if (cards.size === 0) return nothing();
      showFreshness(true);
      await refresh(added.flatMap(({ skus }) => skus), false).catch(() => {});
      if (text || wish.attributes.length) announce(count.textContent);
      stop();
      if (!isGone) stop = watch([...cards.keys()], { told, ask });
    } catch (failure) {
      if (isGone) return;
      failed(failure);
    }
  }

  function goOn() {
    const category = root.querySelector(".categories [aria-current]");
    category?.parentNode.scrollTo(category.offsetLeft - category.offsetWidth, 0);
    // A filter's button is gone once it has been used to remove that filter.
    if (left.key) (root.querySelector(`[data-key="${CSS.escape(left.key)}"]`) ?? grid.querySelector("a"))?.focus({ preventScroll: true });
    if (left.scroll !== undefined) scrollTo(0, left.scroll);
  }

  function nothing() {
    showFreshness(false);
    count.textContent = "";
    if (wish.attributes.length) {
      grid.replaceWith(h("div", { class: "empty" }, h("h2", {}, t("nothingFits")), h("a", { class: "button", href: "/" }, t("back"))));
      return announce(t("nothingFits"));
    }
    root.replaceChildren(text
      ? h("div", { class: "empty" }, h("h1", {}, t("nothingFound")), h("p", {}, t("nothingFoundHint")),
        h("button", { type: "button", class: "button", onclick: () => navigate("/") }, t("clearSearch")))
      : h("div", { class: "empty" }, h("h1", {}, t("noItems")), h("p", {}, t("noItemsHint")),
        h("pre", { tabindex: "0" }, "estoque import locations locations.csv\nestoque import items items.csv\nestoque import stock stock.csv")));
    announce(t(text ? "nothingFound" : "noItems"));
    if (!text) retry = setTimeout(again, 3000);
  }

  function again() {
    if (isGone) return;
    get(path()).then(({ data }) => {
      if (data.items.length) navigate(location.pathname + location.search, { replaces: true });
      else retry = setTimeout(again, 3000);
    }, () => { retry = setTimeout(again, 3000); });
  }

  function failed({ status }) {
    more.disabled = false;
    if (cards.size) return;
    grid.setAttribute("aria-busy", "false");
    // Whoever signs in begins the page anew.
    if (status === 401) {
      showFreshness(false);
      root.replaceChildren(h("div", { class: "empty" }, h("h1", {}, t("signIn")), h("p", {}, t("signInHint")),
        h("button", { type: "button", class: "button", onclick: () => signIn({ isWanted: true }) }, t("signIn"))));
      return;
    }
    root.replaceChildren(h("div", { class: "empty" }, h("h1", {}, t("failed")), h("p", {}, t("failedHint")),
      h("button", { type: "button", class: "button", onclick: () => navigate(location.pathname + location.search, { replaces: true }) }, t("tryAgain"))));
    retry = setTimeout(again, 2000);
  }

  load();
  const place = () => cards.size > 0 && { count: grid.childElementCount, scroll: scrollY };
  return { title: text || null, heading, place, end() { isGone = true; clearTimeout(retry); stop(); } };
}
