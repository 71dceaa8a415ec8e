// One product: its picture, price and details, where it is, and a hold on it.
import { amount, unitPrice } from "../shared/amounts.js";
import { get, including, segment } from "../shared/api.js";
import { announce, glow, h, say } from "../shared/dom.js";
import { isMeasured, linePrice } from "../shared/measure.js";
import { itemName } from "../shared/names.js";
import { entitle } from "../shared/settings.js";
import { money, t } from "../shared/text.js";
import { cart } from "./cart.js";
import { certify, earliest, showFreshness } from "./freshness.js";
import { learn, titleOf } from "./lines.js";
import { productPicture } from "./pictures.js";
import { locationsOf, picker, priceText, prospects } from "./places.js";
import { problem } from "./problem.js";
import { firstQuantity, stepper } from "./stepper.js";
import { availability, canWatch, gathered, knownAt, reservable, shelf, stockLine, watch, withReservable } from "./stock.js";
import { productTitle, variantPicker, variantsOf } from "./variants.js";

/** How often the shops are listed again. The stream doesn't cover a shop that gets the product for the first time. */
const RELIST_EVERY = 15_000;

/** The focused control and the chosen store, while one variant's page replaces another's. */
let carried = null;

/** Shows a product in `root`; returns what ends it. */
export function product(root, sku, navigate) {
  const before = carried;
  carried = null;
  let stop = () => {};
  let isGone = false;
  let retry = null;
  let listener = null;
  /** Of the last event: an answer from before it, out of a cache, would bring back what was sold. */
  let position = 0;
  /** The last event of each place. */
  const events = new Map();
  const heading = h("h1", { class: "product-title" }, t("loading"));
  const body = h("div", { class: "product" }, heading);
  const attach = () => { if (!body.isConnected) root.replaceChildren(h("p", { class: "trail" }, h("a", { href: "/" }, "← ", t("back"))), body); };
  // Another variant's page stays until this one has loaded, so that nothing blinks.
  if (!before) attach();
  const view = { title: sku, heading, end() { isGone = true; clearTimeout(retry); clearInterval(listener); stop(); } };

  /** All at once, so that nothing jumps when a part comes later. Places that the stream keeps up to date may be given. */
  async function look(kept) {
    const [item, total, places] = await Promise.all([
      get(including(position, `/v1/items/${segment(sku)}`)), availability([sku], position),
      kept ?? locationsOf(sku, position)]);
    if (!kept) certify(earliest([item.stamp, total.stamp, places.stamp]));
    const newest = (place) => {
      const event = events.get(place.location);
      return event?.position > places.stamp.position ? { ...place, ...event } : place;
    };
    const locations = places.locations.map(newest);
    return { item: item.data, entry: withReservable(total.found.get(sku), locations), locations, places };
  }

  async function load() {
    try {
      const found = await look();
      const variants = await variantsOf(found.item);
      if (!isGone) show(found, variants);
    } catch (failure) {
      if (isGone) return;
      if (failure.status === 404 || failure.status === 400) return missing();
      attach();
      // Whoever signs in begins the page anew.
      const isStranger = failure.status === 401;
      say(heading, t(isStranger ? "signIn" : "failed"));
      heading.nextSibling?.remove();
      heading.after(h("p", { class: "muted" }, t(isStranger ? "signInHint" : "failedHint")));
      showFreshness(!isStranger);
      if (!isStranger) retry = setTimeout(load, 2000);
    }
  }

  function missing() {
    showFreshness(false);
    root.replaceChildren(h("div", { class: "empty" }, h("h1", {}, t("notFoundTitle")), h("p", {}, t("notFoundHint")),
      h("a", { class: "button", href: "/" }, t("back"))));
  }

  function show(first, variants) {
    const { item } = first;
    showFreshness(true);
    const price = h("p", { class: "product-price number" });
    const options = variants.length > 0 && variantPicker(item, variants, chooseVariant);
    const order = orderForm(item, price, (place) => options && options.showAt(place));
    const facts = [[t("skuLabel"), item.sku], ...Object.entries(item.attributes ?? {}).filter(([name]) => name !== "restock")];
    // The heading stays where it is: taken out it would lose the focus.
    heading.nextSibling?.remove();
    heading.before(productPicture(item));
    heading.after(h("div", { class: "product-body" }, price, options.node, order.node), h("div", { class: "product-more" },
      h("section", { class: "facts" }, h("h2", {}, t("details")), h("dl", {}, facts.map(([name, value]) => [h("dt", {}, name), h("dd", {}, value)]))),
      options.table));

    function chooseVariant(next, key) {
      carried = { key, place: order.place };
      // Until the next page has loaded, the form would add this variant.
      order.node.inert = true;
      navigate(`/item/${segment(next)}`, { replaces: true, state: history.state });
    }

    function draw(found, isLive) {
      if (isGone) return;
      say(heading, options ? productTitle(found.item) : itemName(found.item));
      entitle(itemName(found.item));
      order.show(found, isLive);
    }
    draw(first, false);
    attach();
    if (before?.place) order.select(before.place);
    if (before) body.querySelector(`[data-key="${CSS.escape(before.key)}"]`)?.focus({ preventScroll: true });
    // What is nowhere in an event, such as the sum over all places, is asked for; a rush makes few questions.
    // The places are kept unless they are wished for: else each sale costs a chain's whole list for everybody who looks.
    let { places } = first;
    let [wishes, granted] = [0, 0];
    const refresh = gathered(async () => {
      const wish = wishes;
      const found = await look(wish === granted ? places : null);
      [places, granted] = [found.places, wish];
      draw(found, true);
    }, 300);
    const ask = () => { wishes += 1; refresh(); options.refresh?.(); };
    const told = (kind, data) => {
      options.refresh?.();
      if (data.sku !== sku) return;
      position = Math.max(position, data.position);
      if (kind !== "availability" || !data.location) return ask();
      events.set(data.location, data);
      order.told(data);
      // Only the list says what is on its way to an empty shelf.
      return data.available > 0 ? refresh() : ask();
    };
    listener = setInterval(() => { if (!document.hidden) ask(); }, RELIST_EVERY);
    // By places, since a sum that is capped doesn't move with each of them.
    const ids = first.locations.map((place) => place.location);
    const skus = options ? options.skus : [sku];
    stop = watch(canWatch(skus, ids) ? skus : [sku], { told, ask }, ids);
  }

  load();
  return view;
}

/** The form that adds to the cart; it keeps `price` at the chosen store's price, and reports each choice of a store to `onPlace`. */
function orderForm(item, price, onPlace) {
  let place = "";
  let known = null;
  let isHolding = false;
  /** Held by the reader since the stock was last told: that is nobody who was faster. */
  let taken = 0;
  const where = picker((id) => { place = id; draw(); onPlace(id); });
  const stock = stockLine("stock product-stock");
  const quantity = stepper(firstQuantity(item), item, () => draw());
  const estimate = isMeasured(item) && h("p", { class: "estimate number", role: "status" });
  const result = h("div", { class: "result", role: "status" });
  const button = h("button", { type: "submit", class: "button primary wide" });
  let note = h("p");
  const chosen = () => (place ? known.locations.find((one) => one.location === place) : known.entry);

  function draw(isLive = false) {
    const { kind, key } = shelf(chosen());
    // The last known units of an offline store can be requested, so only an empty shelf there can't be ordered from.
    const isOffline = key === "offlineEmpty";
    const isRequest = ["offline", "partly"].includes(kind) && quantity.value > reservable(chosen());
    stock.show(chosen(), isLive);
    const text = priceText(known.item, known.locations, place);
    const isUnpriced = text === t("noPrice");
    if (isLive && text !== price.textContent) glow(price);
    say(price, text);
    if (estimate) {
      // While the price depends on the store, there is no single total.
      const one = [chosen(), ...known.locations].find((entry) => entry?.price && unitPrice(entry.price, item) === text)?.price;
      say(estimate, one ? t("estimate", { amount: amount(quantity.value, item), total: money(linePrice(one, quantity.value, item)) }) : "");
    }
    // Not `disabled`, which would drop the focus of whoever has just taken the last one.
    button.setAttribute("aria-disabled", String(isHolding || isOffline || isUnpriced || kind === "out"));
    say(button, t(isHolding ? "holding" : isOffline ? "cannotReserve" : kind !== "out" ? (isUnpriced ? "notSoldOnline" : "hold") : place ? "outOfStockHere" : key));
    const next = isOffline || key === "outOfStock"
      ? prospects(known.item, known.locations, isOffline, (id) => { where.select(id); button.focus(); })
      : h("p", { class: "muted small" }, kind !== "out" && t(isUnpriced ? "askForPrice" : isRequest ? "requestNote" : "holdNote", { when: knownAt(chosen() ?? {}) }));
    if (next.textContent !== note.textContent) { note.replaceWith(next); note = next; }
  }

  async function hold(added, isRepeated = false) {
    const seemedThere = chosen() && reservable(chosen()) - taken >= added;
    isHolding = true;
    draw();
    result.replaceChildren();
    try {
      await cart.add(item.sku, added, place || undefined, isRepeated);
      taken += added;
      const isRequest = cart.lines.some((line) => line.sku === item.sku && line.waiting);
      const text = t(isRequest ? "heldAsRequest" : isMeasured(item) ? "heldAmount" : "held", { count: amount(added, item) });
      result.replaceChildren(h("p", { class: "held-note" }, h("span", {}, text), " ",
        h("a", { href: "/cart" }, t("toCart"))));
    } catch (failure) {
      // The refusal may be about other items of the cart.
      await learn(failure.problem?.lines ?? []);
      result.replaceChildren(problem(failure, {
        titleOf, added, seemedThere,
        retry: failure.isUncertain ? () => hold(added, true) : null,
        takeLeft: (left) => { quantity.set(left); hold(left); },
      }));
    } finally {
      result.firstChild?.scrollIntoView({ block: "nearest" });
      isHolding = false;
      draw();
    }
  }

  const node = h("form", { class: "order", onsubmit: (event) => {
    event.preventDefault();
    if (button.getAttribute("aria-disabled") !== "true") hold(quantity.value);
  } }, stock.node, h("div", { class: "order-row" }, quantity.node, button), estimate, result, note, where.node);

  return { node, told: where.told, select: where.select, get place() { return place; }, show(found, isLive) {
    where.show(found.entry, found.locations, isLive);
    const { key, values } = shelf(found.entry);
    if (isLive && JSON.stringify(shelf(found.entry)) !== JSON.stringify(shelf(known.entry))) {
      announce(t("changedTo", { title: itemName(item), stock: t(key, values) }));
    }
    known = found;
    taken = 0;
    draw(isLive);
  } };
}
