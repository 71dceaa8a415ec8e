// Sorts stores by their distance from the customer. The position stays in this page: it is never sent or stored.
import { list } from "../shared/api.js";
import { h, say } from "../shared/dom.js";
import { number, t } from "../shared/text.js";

/** @typedef {{ latitude: number, longitude: number }} Point */
/** @typedef {{ location: string, address?: string, coordinates?: string }} Store */

const EARTH_RADIUS_KM = 6371;
const POSITION_TIMEOUT_MS = 15_000;

/**
 * The customer's position, once they have chosen to share it with the page.
 *
 * @type {Point | null}
 */
let position = null;

/**
 * The details of all stores by their ids, which are loaded once for all pages.
 *
 * @type {Map<string, Store>}
 */
const stores = new Map();

/**
 * Returns the distance along the earth's surface, by the haversine formula.
 *
 * @param {Point} from
 * @param {Point} to
 * @returns {number}
 */
function kilometres(from, to) {
  const radians = Math.PI / 180;
  const north = Math.sin(((to.latitude - from.latitude) * radians) / 2) ** 2;
  const east = Math.sin(((to.longitude - from.longitude) * radians) / 2) ** 2;
  const haversine = north + east * Math.cos(from.latitude * radians) * Math.cos(to.latitude * radians);
  return 2 * EARTH_RADIUS_KM * Math.asin(Math.sqrt(Math.min(haversine, 1)));
}

/** The details of all stores, and a button that sorts them by distance. */
export class Nearby {
  #message = h("p", { class: "muted small", role: "status" });
  /** The element is hidden unless there is something to sort, and the browser can locate the customer. */
  node = h("div", { class: "nearby", hidden: true },
    h("button", { type: "button", class: "button quiet", onclick: () => this.#locate() }, t("sortByDistance")), this.#message);
  #onChange;

  /** @param {() => void} onChange Is called when the stores' details or the customer's position have arrived. */
  constructor(onChange) { this.#onChange = onChange; }

  /**
   * Loads the stores' details, unless they are loaded already. If that fails, the stores are shown without them.
   *
   * A customer who has allowed the page to read their position gets the nearest stores first, without being asked again.
   *
   * @returns {Promise<void>}
   */
  async load() {
    if (stores.size === 0) {
      const { rows } = await list("/v1/locations", "locations").catch(() => ({ rows: [] }));
      for (const store of rows) stores.set(store.location, store);
    }
    const permission = await navigator.permissions?.query({ name: "geolocation" }).catch(() => null);
    this.#onChange();
    if (!position && !this.node.hidden && permission?.state === "granted") this.#locate();
  }

  /**
   * @param {string} id
   * @returns {string | undefined}
   */
  addressOf(id) { return stores.get(id)?.address; }

  /**
   * @param {string} id
   * @returns {string | null} A text such as "2.4 km", or null if the distance is unknown.
   */
  distanceOf(id) {
    const distance = this.#kilometresTo(id);
    if (distance === Infinity) return null;
    return number(distance, { style: "unit", unit: "kilometer", maximumFractionDigits: distance < 10 ? 1 : 0 });
  }

  /**
   * Returns the stores with the nearest first, and shows the button if it can change that order.
   *
   * @template {{ location: string }} Place
   * @param {Place[]} places
   * @returns {Place[]} Stores whose distance is unknown come last, in their original order.
   */
  arrange(places) {
    const located = places.filter(({ location }) => stores.get(location)?.coordinates);
    // Browsers give the position only to pages that came over HTTPS or from the same machine.
    this.node.hidden = !isSecureContext || !navigator.geolocation || places.length < 2 || located.length === 0;
    const measured = places.map((place) => ({ place, distance: this.#kilometresTo(place.location) }));
    return measured.sort((one, other) => one.distance - other.distance || 0).map(({ place }) => place);
  }

  /**
   * @param {string} id
   * @returns {number}
   */
  #kilometresTo(id) {
    const coordinates = stores.get(id)?.coordinates;
    if (!position || !coordinates) return Infinity;
    const [latitude, longitude] = coordinates.split(",").map(Number);
    return kilometres(position, { latitude, longitude });
  }

  /** @returns {void} */
  #locate() {
    say(this.#message, t("locating"));
    navigator.geolocation.getCurrentPosition(({ coords }) => {
      position = { latitude: coords.latitude, longitude: coords.longitude };
      say(this.#message, t("sortedByDistance"));
      this.#onChange();
    }, () => say(this.#message, t("noPosition")), { timeout: POSITION_TIMEOUT_MS });
  }
}
