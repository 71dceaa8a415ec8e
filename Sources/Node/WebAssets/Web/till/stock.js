// Describes an item's stock so that the numbers on the screen add up:
// on the shelf = in stock + damaged or missing + reserved, and while offline, in stock = set aside + open to online orders.
import { h, say } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { inStock, known } from "./items.js";
import { quantified } from "./measure.js";
import { agent } from "./status.js";

/** @typedef {{onHand: number, unavailable: number, reserved: number, allotted: number, state: string, unit?: string, decimals?: number}} Stock */

/** @returns {boolean} */
export const isOffline = () => agent.status?.state === "CUT_OFF";

/**
 * Returns the units that the till can sell without an override.
 * @param {Stock} item
 * @returns {number}
 */
export const sellable = (item) => (isOffline() ? Math.min(item.allotted, inStock(item)) : inStock(item));

/**
 * Lists the units that are on the shelf but not in stock, such as "1 reserved".
 * @param {Stock} item
 * @returns {string[]}
 */
const withheld = (item) => Object.entries({ tillUnitsDamaged: item.unavailable, tillUnitsReserved: item.reserved })
  .filter(([, count]) => count > 0).map(([key, count]) => quantified(key, { count }, item));

/**
 * Returns a text such as "26 in stock (27 on the shelf − 1 reserved)".
 * @param {Stock} item
 * @returns {string}
 */
export function stockText(item) {
  const text = quantified("tillLeft", { count: inStock(item) }, item);
  const parts = withheld(item);
  return parts.length ? `${text} (${[quantified("tillOnShelf", { count: item.onHand }, item), ...parts].join(" − ")})` : text;
}

/**
 * Returns the stock text for a seller, with the reason why less than the stock can be sold.
 * @param {Stock} item
 * @returns {string}
 */
export function saleText(item) {
  if (item.state === "ARCHIVED") return `${stockText(item)}: ${t("tillNoLongerSold")}`;
  const rest = inStock(item) - sellable(item);
  return rest > 0 ? `${stockText(item)}: ${quantified("tillOfflineSplit", { count: sellable(item), rest }, item)}` : stockText(item);
}

/**
 * Explains the difference between the stock and the `available` of an INSUFFICIENT_STOCK refusal.
 * @param {{sku: string, available: number}} line
 * @param {boolean} wasOffline
 * @returns {string} Empty if there is nothing to explain.
 */
export function shortageText(line, wasOffline) {
  const item = known.get(line.sku);
  if (!item) return "";
  const count = inStock(item) - line.available;
  if (count > 0) return quantified(wasOffline ? "tillRestOffline" : "tillRestUnconfirmed", { count, stock: inStock(item) }, item);
  return count === 0 && withheld(item).length ? `${stockText(item)}.` : "";
}

/**
 * Makes a placeholder that splits a result's "on the shelf now" into its parts. A reply carries only `onHand`,
 * so `drawShelfNotes` fills the placeholder once the item has been looked up again.
 * @param {{sku: string, onHand: number}} line
 * @returns {HTMLElement}
 */
export const shelfNote = (line) => h("span", { class: "shelf-note", "data-sku": line.sku, "data-on-hand": line.onHand });

/** Each note costs a lookup after every change at the store, so a long result explains only its first lines. */
const NOTES_MAX = 20;

/** @returns {HTMLElement[]} */
export const shelfNotes = () => [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".shelf-note"))].slice(0, NOTES_MAX);

/** @returns {void} */
export function drawShelfNotes() {
  for (const note of shelfNotes()) {
    const item = known.get(note.dataset.sku);
    // After a later movement, the item's parts no longer add up to the number in the result.
    const parts = item?.onHand === Number(note.dataset.onHand) ? withheld(item) : [];
    say(note, parts.length ? ` (${[quantified("tillLeft", { count: inStock(item) }, item), ...parts].join(" + ")})` : "");
  }
}
