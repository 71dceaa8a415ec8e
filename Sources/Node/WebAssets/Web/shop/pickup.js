// The stores at which a whole cart or order can be picked up, and the field in which the customer chooses one.
import { h } from "../shared/dom.js";
import { quantitiesOf } from "./lines.js";
import { Nearby } from "./nearby.js";
import { locationsOf, nameOf } from "./places.js";
import { reservable } from "./stock.js";
import { t } from "../shared/text.js";

/** @typedef {import("./lines.js").Line} Line */
/** @typedef {{ location: string, name: string, requested: string[] }} Store `requested` has the SKUs that the store can't promise now. */

/**
 * Returns the stores that have all of the lines' units, counting those that are already reserved there for the customer.
 *
 * @param {Line[]} lines
 * @param {{ backing?: Line[], position?: number }} known Further reserved units, and the position of the last change.
 * @returns {Promise<Store[]>}
 */
export async function storesFor(lines, { backing = [], position }) {
  const lists = await Promise.all([...quantitiesOf(lines)].map(async ([sku, quantity]) => {
    /** @type {Map<string, Store>} */
    const stores = new Map();
    for (const place of (await locationsOf(sku, position)).locations) {
      const own = [...lines, ...backing].filter((line) => line.sku === sku && line.location === place.location);
      const needed = own.reduce((rest, line) => rest - line.quantity + (line.waiting ?? 0), quantity);
      // The node doesn't say how many units a large stock or a backorder has, so the ledger decides.
      const isUnlimited = place.availableCapped || place.status === "BACKORDER";
      if (place.kind !== "STORE" || (place.available < needed && !isUnlimited)) continue;
      const isRequest = place.connected === false && place.available > 0 && reservable(place) < needed;
      stores.set(place.location, { location: place.location, name: nameOf(place), requested: isRequest ? [sku] : [] });
    }
    return stores;
  }));
  return [...(lists[0]?.values() ?? [])]
    .filter(({ location }) => lists.every((stores) => stores.has(location)))
    .map((store) => ({ ...store, requested: lists.flatMap((stores) => stores.get(store.location).requested) }));
}

/** A list of stores to choose one from, which the customer can sort by distance. */
export class StoreChoice {
  /** @type {HTMLSelectElement} */
  select = h("select", { id: "store", required: true, "aria-describedby": "store-hint" });
  hint = h("p", { id: "store-hint", class: "muted small", role: "status" });
  nearby = new Nearby(() => this.#draw(this.select.value));
  node = h("div", { class: "field" }, h("label", { for: "store" }, t("pickUpAt")), this.select, this.hint, this.nearby.node);
  /** @type {Store[]} */
  #stores = [];

  /** @returns {Store | undefined} */
  get chosen() { return this.#stores.find(({ location }) => location === this.select.value); }

  /**
   * Offers these stores. The selected one stays selected if it is among them, and no other takes its place unasked.
   *
   * @param {Store[]} stores
   * @param {string} [suggested] The store to select if none is selected yet.
   * @returns {void}
   */
  show(stores, suggested) {
    this.#stores = stores;
    this.#draw(this.select.value || suggested);
  }

  /**
   * @param {string | undefined} selected
   * @returns {void}
   */
  #draw(selected) {
    const options = this.nearby.arrange(this.#stores).map(({ location, name, requested }) => h("option", { value: location, selected: location === selected },
      [this.nearby.distanceOf(location), name, requested.length > 0 && t("onRequest")].filter(Boolean).join(" · ")));
    const isChosen = this.#stores.some(({ location }) => location === selected);
    this.select.replaceChildren(...(isChosen ? [] : [h("option", { value: "" }, t("chooseStore"))]), ...options);
  }
}
