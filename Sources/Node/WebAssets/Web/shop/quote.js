// The prices that a cart shows, which are the prices that the customer agrees to.
import { unitPrice } from "../shared/amounts.js";
import { get, segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { itemOf, titleOf } from "./lines.js";
import { t } from "../shared/text.js";

/** @typedef {{ amount: number, currency: string } | null} Price Null if the item has no price. */
/** @typedef {{ sku: string, location: string }} Line */
/** @typedef {Line & { price: Price }} LinePrice */

/** @param {Line} line */
const keyOf = ({ sku, location }) => `${location} ${sku}`;

/**
 * @param {Price | undefined} one
 * @param {Price | undefined} other
 * @returns {boolean}
 */
const isSamePrice = (one, other) => one?.amount === other?.amount && one?.currency === other?.currency;

/**
 * Returns the current price of each item at each location that the lines name.
 *
 * @param {Line[]} lines
 * @returns {Promise<Map<string, LinePrice>>}
 */
async function currentPrices(lines) {
  const found = new Map();
  await Promise.all([...new Set(lines.map((line) => line.location))].map(async (location) => {
    const skus = new Set(lines.filter((line) => line.location === location).map((line) => `sku=${segment(line.sku)}`));
    const { data } = await get(`/v1/availability?${[...skus].join("&")}&location=${segment(location)}&consistency=linearizable`);
    for (const { sku, price } of data.items) found.set(keyOf({ sku, location }), { sku, location, price });
  }));
  return found;
}

/** The prices on the screen, and a notice about those that have changed since the customer first saw them. */
export class Quote {
  /** The element is empty while no price has changed. */
  node = h("div", { class: "price-notice", role: "status" });
  /** @type {Map<string, LinePrice>} */
  #shown = new Map();
  /**
   * The price that the notice compares with, for each item at each location: the last that the customer accepted or first saw.
   *
   * @type {Map<string, Price>}
   */
  #first = new Map();
  #latestQuery = 0;

  /** @returns {LinePrice[]} */
  get prices() { return [...this.#shown.values()]; }

  /** @returns {boolean} */
  get hasChanges() { return this.node.hasChildNodes(); }

  /**
   * @param {Line} line
   * @returns {Price | undefined} Undefined if the price couldn't be loaded.
   */
  priceOf(line) { return this.#shown.get(keyOf(line))?.price; }

  /**
   * Loads the prices of the lines, and throws if the node doesn't answer. The caller must then show them.
   *
   * @param {Line[]} lines
   * @returns {Promise<void>}
   */
  async load(lines) {
    const query = ++this.#latestQuery;
    const prices = await currentPrices(lines);
    // A slow answer may be about a store that the customer has deselected since.
    if (query === this.#latestQuery) this.#show(prices);
  }

  /**
   * Loads the prices of the lines as `load` does, and compares them with those that the customer has agreed to.
   *
   * @param {Line[]} lines
   * @param {LinePrice[]} agreed The prices that were on the screen when the customer pressed the button.
   * @returns {Promise<boolean>} Whether every price is as agreed.
   */
  async verify(lines, agreed) {
    const prices = await currentPrices(lines);
    let isAgreed = true;
    for (const [key, { sku, price }] of prices) {
      // If the customer was quick, the screen still had the prices of the store that was selected before.
      const seen = agreed.find((one) => keyOf(one) === key) ?? agreed.find((one) => one.sku === sku);
      if (seen && isSamePrice(seen.price, price)) continue;
      isAgreed = false;
      if (seen) this.#first.set(key, seen.price);
    }
    this.#latestQuery += 1;
    this.#show(prices);
    return isAgreed;
  }

  /**
   * @param {Map<string, LinePrice>} prices
   * @returns {void}
   */
  #show(prices) {
    const before = this.prices;
    this.#shown = prices;
    const texts = [];
    for (const [key, { sku, price }] of prices) {
      // An item that now comes from another place is compared with its price at the former one.
      const former = before.find((one) => one.sku === sku);
      if (!this.#first.has(key)) this.#first.set(key, former ? this.#first.get(keyOf(former)) : price);
      const first = this.#first.get(key);
      if (isSamePrice(first, price)) continue;
      const text = (/** @type {Price | undefined} */ one) => unitPrice(one, itemOf(sku)) || t("noPrice");
      texts.push(t("priceChangedFrom", { title: titleOf(sku), before: text(first), now: text(price) }));
    }
    if (texts.length) texts.push(t("priceChangedHint"));
    // A screen reader would announce the same text again if it were replaced.
    if (texts.join("") !== this.node.textContent) this.node.replaceChildren(...texts.map((text) => h("p", {}, text)));
  }
}
