// The chain's stores. The browser keeps them, so that an offline till can name other stores and read their barcodes.
import { get } from "../shared/api.js";

const KEY = "estoque.till.storeNames";

/** @type {Map<string, string>} The name of each store, by its id. */
let names = new Map();
try { names = new Map(JSON.parse(localStorage.getItem(KEY))); } catch { /* the agent's answer fills the list */ }

export const storeIds = () => [...names.keys()];

/** @param {string[]} ids */
export const knowsStores = (ids) => ids.every((id) => names.has(id));

/** @param {string} id */
export const storeName = (id) => names.get(id) || id;

export async function askStores() {
  try {
    const { data } = await get("/v1/locations");
    names = new Map(data.locations.map((/** @type {string} */ id, /** @type {number} */ index) => [id, data.names[index]]));
    localStorage.setItem(KEY, JSON.stringify([...names]));
  } catch { /* the store is offline, or the browser stores nothing */ }
}
