// Warns a customer whose pick-up is ready at a store that is offline, because its till may not have seen the order.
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
 * @returns {Promise<OfflineLine[]>}
 */
async function findOffline(lines) {
  const skuByLocation = new Map(lines.map(({ sku, location }) => [location, sku]));
  const found = await Promise.all([...skuByLocation].map(async ([location, sku]) => {
    const { data } = await get(`/v1/availability?sku=${segment(sku)}&location=${segment(location)}`);
    const { connected, knownThrough } = data.items[0];
    return connected === false ? [{ sku, location, knownThrough }] : [];
  }));
  return found.flat();
}

/** A notice that names the offline stores among some lines, and updates itself until `end` is called. */
export class OfflineNotice {
  /** The element is empty while all the stores are connected. */
  node = h("div", { class: "offline-notice", role: "status" });
  #getLines;
  #timer;
  #latestQuery = 0;

  /** @param {() => Line[]} getLines Returns the lines that matter at the moment. */
  constructor(getLines) {
    this.#getLines = getLines;
    this.#timer = setInterval(() => { if (!document.hidden) this.refresh(); }, POLL_INTERVAL_MS);
  }

  /**
   * Updates the notice. If the node doesn't answer, the notice stays as it is until the next poll.
   *
   * @returns {Promise<void>}
   */
  async refresh() {
    const query = ++this.#latestQuery;
    const offline = await findOffline(this.#getLines()).catch(() => null);
    if (!offline) return;
    await learn(offline);
    // A slow poll may be about a store that the order has left since.
    if (query === this.#latestQuery) this.#draw(offline);
  }

  /** @returns {void} */
  end() { clearInterval(this.#timer); }

  /**
   * @param {OfflineLine[]} offline
   * @returns {void}
   */
  #draw(offline) {
    const texts = offline.map((line) => t(line.knownThrough ? "storeOfflineSince" : "storeOffline", { place: placesOf([line]), when: knownAt(line) }));
    if (texts.length) texts.push(t("storeOfflineOrder"));
    // A screen reader would announce the same text again if it were replaced.
    if (texts.join("") === this.node.textContent) return;
    this.node.replaceChildren(...texts.map((text) => h("p", {}, text)));
  }
}
