// The items that the till has seen, with their titles and stock.
import { get, segment } from "../shared/api.js";
import { itemName } from "../shared/names.js";

/**
 * @typedef {import("./stock.js").Stock & {sku: string, title: string, price: import("./return.js").Money | null,
 *   tolerance?: number, productTitle?: string, options?: {name: string, value: string}[], variants?: Item[]}} Item
 */

/** Items that were seen, by SKU. */
export const known = new Map();

/**
 * Returns an item as it is now, or null if there is none.
 * @param {string} sku
 * @returns {Promise<Item | null>}
 */
export async function look(sku) {
  try {
    const { data } = await get(`/v1/items/${segment(sku)}`);
    known.set(data.sku, data);
    return data;
  } catch (failure) {
    // The status 400 means that the text can't be a SKU.
    if (failure.status === 404 || failure.status === 400) return null;
    throw failure;
  }
}

/**
 * Looks up many items, a few at a time, so that no request times out in the browser's queue.
 * @param {string[]} skus
 */
export async function lookAll(skus) {
  for (let first = 0; first < skus.length; first += 4) await Promise.all(skus.slice(first, first + 4).map(look));
}

/**
 * Returns the units that are here, fit for sale, and not reserved.
 * @param {import("./stock.js").Stock} item
 */
export const inStock = (item) => item.onHand - item.unavailable - item.reserved;

/**
 * Returns an item's title, with those of its options that the title doesn't have, so that variants differ on a receipt.
 * @param {string} sku
 */
export const titleOf = (sku) => itemName({ sku, ...known.get(sku) });

/**
 * Looks up the items of a receipt that the till hasn't seen, so that it can name them.
 * @param {Record<string, any>} receipt
 */
export const lookReceipt = (receipt) => lookAll(
  [...new Set([...receipt.lines, ...receipt.return?.lines ?? []].map(({ sku }) => sku))].filter((sku) => !known.has(sku)));
