// Adds <estoque-availability sku="…"> to a page of any site: the stores that have the item, live.
// The node serves this file as /availability.js, followed by a call of `define` with the texts. It imports nothing, and adds no styles.

/** @typedef {Record<string, string | Record<string, string>>} Catalogue */
/**
 * What the page knows of one item, which all its tags share.
 *
 * @typedef {object} Item
 * @property {string} sku
 * @property {Set<AvailabilityTag>} tags
 * @property {"loading" | "known" | "unknown" | "invalid"} state "invalid" means that the node refuses the SKU's spelling.
 * @property {API.ItemLocation[]} stores The stores that have it.
 * @property {number} position The log position that `stores` reflects.
 * @property {number} wanted The position of its newest change on the stream.
 * @property {boolean} isBusy Whether a read is in flight, or has only just ended.
 * @property {boolean} hasFailed Whether the last read failed.
 */

/** The shortest time between two reads of an item. */
const READ_PAUSE_MS = 1000;
/** The interval at which the items that no stream covers are read, and a refused stream is tried again. */
const POLL_MS = 10_000;
/** The stream has a bookmark each second, so this much silence means that it is broken. */
const SILENCE_MS = 6000;
const STALENESS_MAX_MS = 15_000;
/** Proxies commonly refuse a request line of 8 KB. This also keeps the SKUs below the node's limit of 1,000. */
const QUERY_LENGTH_MAX = 5000;

/** @type {Record<string, Catalogue>} */
let catalogues = {};
/** @type {Map<string, Item>} */
const items = new Map();
/** The page's one stream, which only says when to read an item again. */
const stream = {
  source: /** @type {EventSource | null} */ (null),
  query: "",
  skus: /** @type {Set<string>} */ (new Set()),
  isOutdated: false,
  watchdog: 0,
  update: 0,
};

/**
 * @param {string} path
 * @returns {URL} The address of a route at the node that served this script, also behind a proxy's prefix.
 */
const address = (path) => new URL(path, import.meta.url);

/**
 * Reads all pages of an item's locations.
 *
 * @param {Item} item
 * @returns {Promise<Pick<Item, "state" | "stores" | "position">>}
 */
async function fetchStores({ sku, wanted }) {
  // A URL would take these two for steps along its path.
  if (sku === "." || sku === "..") return { state: "invalid", stores: [], position: Infinity };
  const url = address(`v1/items/${encodeURIComponent(sku)}/locations?page_size=500`);
  if (wanted) url.search += `&consistency=session&min_position=${wanted}`;
  const stores = [];
  let position = Infinity;
  for (;;) {
    const timeout = new AbortController();
    setTimeout(() => timeout.abort(), POLL_MS);
    const response = await fetch(url, { credentials: "omit", signal: timeout.signal });
    if (response.status === 400 && position === Infinity) return { state: "invalid", stores: [], position: Infinity };
    if (response.status === 404) return { state: "unknown", stores: [], position: wanted };
    if (!response.ok) throw new Error(`${url} answered ${response.status}`);
    position = Math.min(position, Number(response.headers.get("Estoque-Position") ?? wanted));
    /** @type {API.ItemLocations} */
    const page = await response.json();
    stores.push(...page.locations.filter(({ kind, available }) => kind === "STORE" && available > 0));
    if (!page.nextPageToken) return { state: "known", stores, position };
    url.searchParams.set("page_token", page.nextPageToken);
  }
}

/**
 * Reads an item and shows it, until it includes the newest change.
 *
 * @param {Item} item
 * @returns {Promise<void>}
 */
async function read(item) {
  if (item.isBusy) return;
  item.isBusy = true;
  do {
    try {
      Object.assign(item, await fetchStores(item), { hasFailed: false });
    } catch {
      // A restored cluster may never reach the wanted position.
      Object.assign(item, { hasFailed: true, wanted: 0 });
    }
    for (const tag of item.tags) tag.show();
    updateStreamSoon();
    await new Promise((resolve) => { setTimeout(resolve, READ_PAUSE_MS); });
  } while (!item.hasFailed && item.position < item.wanted && item.tags.size > 0);
  item.isBusy = false;
}

/**
 * @param {boolean} isOutdated
 * @returns {void}
 */
function setOutdated(isOutdated) {
  if (stream.isOutdated === isOutdated) return;
  stream.isOutdated = isOutdated;
  for (const item of items.values()) for (const tag of item.tags) tag.show();
}

/** @returns {void} */
function closeStream() {
  stream.source?.close();
  clearTimeout(stream.watchdog);
  Object.assign(stream, { source: null, query: "", skus: new Set() });
}

/**
 * Gives the stream up unless a bookmark comes in time. The next poll then opens another.
 *
 * @returns {void}
 */
function expectBookmark() {
  clearTimeout(stream.watchdog);
  stream.watchdog = setTimeout(() => {
    closeStream();
    setOutdated(true);
  }, SILENCE_MS);
}

/**
 * Makes the stream follow the items that are on the page now.
 *
 * @returns {void}
 */
function updateStream() {
  // A browser has only six connections to a host, so hidden tabs must not keep theirs.
  const shown = document.hidden ? [] : [...items.values()];
  if (shown.some(({ state, hasFailed }) => state === "loading" && !hasFailed)) return;
  const skus = new Set();
  let query = "";
  // One invalid SKU would make the node refuse the whole stream.
  for (const { sku } of shown.filter(({ state }) => state === "known" || state === "unknown")) {
    const longer = `${query}${query && "&"}sku=${encodeURIComponent(sku)}`;
    if (longer.length > QUERY_LENGTH_MAX) break;
    query = longer;
    skus.add(sku);
  }
  if (query === stream.query) return;
  closeStream();
  if (!query) return;
  const source = new EventSource(address(`v1/changes?${query}`));
  Object.assign(stream, { source, query, skus });
  expectBookmark();
  source.addEventListener("availability", ({ data }) => {
    const { sku, position } = JSON.parse(data);
    const item = items.get(sku);
    if (!item) return;
    item.wanted = position;
    if (item.position < position) read(item);
  });
  source.addEventListener("bookmark", ({ data }) => {
    expectBookmark();
    setOutdated((JSON.parse(data).stalenessMs ?? Infinity) > STALENESS_MAX_MS);
  });
  // Positions may start again after a reset, for example in a restored cluster.
  source.addEventListener("reset", () => { for (const item of items.values()) item.position = -1; });
}

/**
 * Lets the tags that a page adds or removes together change the stream only once.
 *
 * @returns {void}
 */
function updateStreamSoon() {
  stream.update ||= setTimeout(() => {
    stream.update = 0;
    updateStream();
  }, 50);
}

/** @returns {void} */
function poll() {
  for (const item of document.hidden ? [] : items.values()) {
    if (item.state !== "invalid" && (item.hasFailed || !stream.skus.has(item.sku))) read(item);
  }
  updateStreamSoon();
}

/**
 * @param {string} name
 * @param {string} part The end of the element's class, by which the page styles it.
 * @param {(Node | string)[]} children
 * @returns {HTMLElement}
 */
function element(name, part, ...children) {
  const node = document.createElement(name);
  node.className = `estoque-${part}`;
  node.append(...children);
  return node;
}

/**
 * Returns a text with its placeholders filled in.
 *
 * @param {string} key
 * @param {string} language
 * @param {Record<string, string | number>} values
 * @returns {string}
 */
function t(key, language, values = {}) {
  const forms = catalogues[language][key];
  const text = typeof forms === "string" ? forms : forms[new Intl.PluralRules(language).select(Number(values.count))] ?? forms.other;
  return text.replace(/\{(\w+)\}/g, (_, name) => values[name].toLocaleString(language));
}

/**
 * @param {API.ItemLocation} store
 * @param {string} language
 * @returns {HTMLElement}
 */
function storeRow({ location, name, status, available, availableCapped, connected, knownThrough, unit, decimals = 0 }, language) {
  const number = (available / 10 ** decimals).toLocaleString(language, { maximumFractionDigits: decimals });
  let stock = t(availableCapped ? "inStockMany" : "inStock", language, { quantity: unit ? `${number} ${unit}` : number });
  if (!connected) {
    const time = knownThrough ? new Date(knownThrough).toLocaleString(language, { dateStyle: "medium", timeStyle: "short" }) : "";
    stock = t(time ? "lastKnown" : "unconfirmed", language, { stock, time });
  }
  const row = element("li", "store", element("span", "name", name || location), ": ", element("span", "stock", stock));
  Object.assign(row.dataset, { location, status, connected });
  return row;
}

/** The tag, whose own content stays until the node has answered. */
class AvailabilityTag extends HTMLElement {
  static observedAttributes = ["sku", "lang"];
  /** @type {Item | undefined} */
  #item;
  #summary = element("p", "summary");
  #list = element("ul", "stores");
  #notice = element("p", "notice");
  #content = element("div", "availability", this.#summary, this.#list, this.#notice);

  connectedCallback() { this.#follow(); }
  disconnectedCallback() { this.#follow(); }
  attributeChangedCallback() { this.#follow(); }

  /** @returns {void} */
  #follow() {
    const sku = (this.isConnected && this.getAttribute("sku")?.trim().normalize()) || undefined;
    if (this.#item && this.#item.sku !== sku) {
      this.#item.tags.delete(this);
      if (this.#item.tags.size === 0) items.delete(this.#item.sku);
      this.#item = undefined;
      updateStreamSoon();
    }
    if (sku && !this.#item) {
      this.#item = items.get(sku) ?? { sku, tags: new Set(), state: "loading", stores: [], position: -1, wanted: 0, isBusy: false, hasFailed: false };
      this.#item.tags.add(this);
      if (!items.has(sku)) read(this.#item);
      items.set(sku, this.#item);
    }
    this.show();
  }

  /** @returns {string} The language of the nearest element that names one, or else the browser's, or else English. */
  #language() {
    const primary = (/** @type {string} */ tag) => tag.split(/[-_]/)[0].toLowerCase();
    const wanted = primary(this.closest("[lang]")?.getAttribute("lang") || navigator.language);
    return Object.keys(catalogues).find((known) => primary(known) === wanted) ?? "en";
  }

  /** @returns {void} */
  show() {
    const { state = "loading", hasFailed = false } = this.#item ?? {};
    const stores = this.#item?.stores ?? [];
    const language = this.#language();
    const isOutdated = hasFailed || stream.isOutdated;
    let summary = "";
    if (state === "known") {
      summary = t(stores.length ? "inStores" : "inNoStore", language, { count: stores.length });
      this.dataset.state = stores.length ? "available" : "unavailable";
    } else if (state === "loading") {
      if (hasFailed) summary = t("unreadable", language);
      this.dataset.state = hasFailed ? "error" : "loading";
    } else {
      this.dataset.state = "unknown";
    }
    if (this.#content.parentNode !== this) {
      if (!summary || (state === "loading" && this.textContent?.trim())) return;
      this.replaceChildren(this.#content);
    }
    this.#content.lang = language;
    // A screen reader announces the summary whenever it is written, so the numbers are outside it.
    this.#summary.setAttribute("role", "status");
    if (this.#summary.textContent !== summary) this.#summary.textContent = summary;
    const { compare } = new Intl.Collator(language);
    this.#list.replaceChildren(...[...stores].sort((a, b) => compare(a.name, b.name)).map((store) => storeRow(store, language)));
    this.#list.hidden = stores.length === 0;
    this.#notice.textContent = state === "known" && isOutdated ? t("outdated", language) : "";
    this.#notice.hidden = !this.#notice.textContent;
  }
}

/**
 * Makes the tag known to the page, unless another copy of the script has.
 *
 * @param {Record<string, Catalogue>} texts
 * @returns {void}
 */
export function define(texts) {
  if (customElements.get("estoque-availability")) return;
  catalogues = texts;
  customElements.define("estoque-availability", AvailabilityTag);
  setInterval(poll, POLL_MS);
  document.addEventListener("visibilitychange", poll);
}
