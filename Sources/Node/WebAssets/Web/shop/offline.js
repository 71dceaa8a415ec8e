// Warns a customer when a cart or an order depends on a store that is offline.
import { get, segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { learn, placesOf } from "./lines.js";
import { knownAt } from "./stock.js";
import { t } from "../shared/text.js";

const POLL_INTERVAL_MS = 2000;

/** @typedef {{ sku: string, location: string }} Line */
/** @typedef {Line & { knownThrough: string | null }} OfflineLine */

/**
 * Returns one line for each offline store that the lines name.
 *
 * @param {Line[]} lines
 * @param {boolean} isLinearizable
 * @returns {Promise<OfflineLine[]>}
 */
async function findOffline(lines, isLinearizable) {
  const skuByLocation = new Map(lines.map(({ sku, location }) => [location, sku]));
  const consistency = isLinearizable ? "&consistency=linearizable" : "";
  const found = await Promise.all([...skuByLocation].map(async ([location, sku]) => {
    const { data } = await get(`/v1/availability?sku=${segment(sku)}&location=${segment(location)}${consistency}`);
    const { connected, knownThrough } = data.items[0];
    return connected === false ? [{ sku, location, knownThrough }] : [];
  }));
  return found.flat();
}

/** A notice that names the offline stores among some lines, and updates itself until `end` is called. */
export class OfflineNotice {
  /** The element is empty while all the stores are connected. */
  node = h("div", { class: "offline-notice", role: "status" });
  /**
   * The ids of the stores that the notice names now.
   *
   * @type {string[]}
   */
  locations = [];
  #getLines;
  #onChange;
  #timer;
  #latestQuery = 0;

  /**
   * @param {() => Line[]} getLines Returns the lines that matter at the moment.
   * @param {() => void} [onChange] Is called after the notice has changed.
   */
  constructor(getLines, onChange = () => {}) {
    this.#getLines = getLines;
    this.#onChange = onChange;
    this.#timer = setInterval(() => { if (!document.hidden) this.refresh(); }, POLL_INTERVAL_MS);
  }

  /**
   * Updates the notice. If the node doesn't answer, the notice stays as it is until the next poll.
   *
   * @returns {Promise<void>}
   */
  async refresh() {
    await this.#query(false).catch(() => {});
  }

  /**
   * Updates the notice from the cluster's latest state, and throws if that can't be read.
   *
   * @param {string[]} acknowledged The ids of the stores that the customer knows to be offline.
   * @returns {Promise<boolean>} Whether no other store is offline.
   */
  async verify(acknowledged) {
    const offline = await this.#query(true);
    return offline.every(({ location }) => acknowledged.includes(location));
  }

  /** @returns {void} */
  end() { clearInterval(this.#timer); }

  /**
   * @param {boolean} isLinearizable
   * @returns {Promise<OfflineLine[]>}
   */
  async #query(isLinearizable) {
    const query = ++this.#latestQuery;
    const offline = await findOffline(this.#getLines(), isLinearizable);
    await learn(offline);
    // A slow poll may be about a store that is no longer selected.
    if (isLinearizable || query === this.#latestQuery) this.#draw(offline);
    return offline;
  }

  /**
   * @param {OfflineLine[]} offline
   * @returns {void}
   */
  #draw(offline) {
    this.locations = offline.map(({ location }) => location);
    const texts = offline.map((line) => t(line.knownThrough ? "storeOfflineSince" : "storeOffline", { place: placesOf([line]), when: knownAt(line) }));
    if (texts.length) texts.push(t("storeOfflineOrder"));
    // A screen reader would announce the same text again if it were replaced.
    if (texts.join("") === this.node.textContent) return;
    this.node.replaceChildren(...texts.map((text) => h("p", {}, text)));
    this.#onChange();
  }
}
