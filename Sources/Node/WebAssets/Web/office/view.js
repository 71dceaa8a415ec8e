// One visit to a screen: its heading, its URL's query, and the regions that follow the ledger.
import { Failure } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { read, readMatches, reloaders, url } from "./data.js";
import { hasEdits } from "./edits.js";
import { button, emptyState, exportLink, failureText, link, notice, table } from "./parts.js";
import { entitle } from "../shared/settings.js";
import { t } from "../shared/text.js";

/** @typedef {import("./data.js").Parameters} Parameters */

const PAGE_SIZE = 50;
/** A screen stays invisible until its data has arrived, so that nothing jumps, but no longer than this. */
const REVEAL_TIMEOUT = 1500;
const FOCUSABLE = "a[href], button, input, select, textarea, summary, [tabindex]";

/** Resolves when no mouse button or finger is down. A redraw in between would swallow the click. */
let pointerReleased = Promise.resolve();
addEventListener("pointerdown", () => {
  pointerReleased = new Promise((resolve) => {
    const listening = new AbortController();
    const release = () => {
      listening.abort();
      setTimeout(resolve);
    };
    // A native menu takes the `pointerup`, so the next movement without a button counts too.
    addEventListener("pointermove", (event) => event.buttons || release(), { signal: listening.signal });
    for (const name of ["pointerup", "pointercancel", "keydown"]) addEventListener(name, release, { signal: listening.signal });
  });
});

/**
 * Replaces a region's content, and moves the focus to the control that corresponds to the focused one.
 * @param {HTMLElement} region
 * @param {unknown} content
 */
function redraw(region, content) {
  /** @param {Element} node */
  const identity = (node) => [node.closest("[data-key]")?.getAttribute("data-key"), node.tagName, node.getAttribute("href") ?? node.textContent].join();
  const focused = region.contains(document.activeElement) ? identity(document.activeElement) : null;
  const opened = [...region.querySelectorAll("details[open] > summary")].map(identity);
  // New tables are shorter until they are stacked, and a page that shrinks loses its scroll position.
  region.style.minHeight = `${region.offsetHeight}px`;
  requestAnimationFrame(() => { region.style.minHeight = ""; });
  region.replaceChildren(...h("div", {}, content).childNodes);
  for (const summary of region.querySelectorAll("summary")) {
    if (opened.includes(identity(summary))) summary.parentElement.setAttribute("open", "");
  }
  if (focused === null) return;
  const successor = [...region.querySelectorAll(FOCUSABLE)].find((node) => identity(node) === focused);
  (successor instanceof HTMLElement || successor instanceof SVGElement ? successor : region).focus({ preventScroll: true });
}

/**
 * Shows another screen, as a click on a link would.
 * @param {string} path
 */
export function go(path) {
  history.pushState(null, "", path);
  dispatchEvent(new PopStateEvent("popstate"));
}

export class View {
  /** @type {Set<() => Promise<void>>} */
  #regions = new Set();
  /** @type {Promise<unknown>[]} */
  #firstLoads = [];
  /** @type {(() => void)[]} */
  #cleanups = [];
  #header = h("div", { class: "heading" });
  #pathname = location.pathname;

  /**
   * @param {string} name
   * @param {string[]} path The decoded segments after the screen's name.
   */
  constructor(name, path) {
    this.path = path;
    /** @type {Record<string, string>} */
    this.query = Object.fromEntries(new URLSearchParams(location.search));
    this.isClosed = false;
    /** A screen replaces this if it knows better than its forms do. */
    this.hasUnsavedChanges = () => hasEdits(this.node);
    this.heading = h("h1", { tabindex: -1 });
    this.node = h("div", { class: "screen", "data-screen": name, "aria-busy": "true" }, this.#header);
  }

  /** @param {() => Promise<void>} build */
  async open(build) {
    const reveal = () => this.node.classList.add("revealed");
    const timer = setTimeout(reveal, REVEAL_TIMEOUT);
    try {
      await build();
      // A region's first drawing may add further regions.
      while (this.#firstLoads.length) await this.#firstLoads.shift();
    } catch (failure) {
      this.add(notice("bad", failureText(failure), button(t("tryAgain"), () => location.reload())));
      if (!(failure instanceof Failure)) console.error(failure);
    }
    clearTimeout(timer);
    reveal();
    this.node.removeAttribute("aria-busy");
  }

  close() {
    this.isClosed = true;
    for (const cleanup of this.#cleanups) cleanup();
    for (const dialog of document.querySelectorAll("dialog")) {
      if (dialog.matches(".dialog")) dialog.close();
    }
  }

  /** @param {() => void} cleanup Runs when the user leaves the screen. */
  onClose(cleanup) {
    if (this.isClosed) cleanup();
    else this.#cleanups.push(cleanup);
  }

  get address() { return url(this.#pathname, this.query); }

  wouldLoseWork() { return this.hasUnsavedChanges() || [...document.querySelectorAll("dialog[open]")].some(hasEdits); }

  mayLeave() { return !this.wouldLoseWork() || confirm(t("officeLeave")); }

  /**
   * Leaves a form that has been saved, so that Back doesn't return to it. A user who has gone elsewhere stays there.
   * @param {string} path
   */
  finish(path) {
    if (this.isClosed) return;
    history.replaceState(null, "", path);
    dispatchEvent(new PopStateEvent("popstate"));
  }

  /** Says that the address names no page, or none that the caller's role includes. */
  notFound() {
    this.title(t("officeNoScreen"));
    this.add(emptyState(t("officeNoScreenHint"), "", link("/office", t("officeScreen_today"), "button")));
  }

  /**
   * Sets the heading, with a line below it, a link to the parent screen, and buttons beside it.
   * @param {string} text
   * @param {{ lead?: unknown, back?: [string, string], actions?: unknown }} more `back` is a path and a label.
   */
  title(text, { lead, back, actions } = {}) {
    if (this.isClosed) return;
    entitle(text);
    this.heading.textContent = text;
    this.#header.replaceChildren(
      h("div", { class: "heading-text" }, back && link(back[0], back[1], "back"), this.heading, lead ? h("p", { class: "muted" }, lead) : null),
      h("div", { class: "actions" }, actions));
  }

  /** @param {unknown[]} nodes */
  add(...nodes) { this.node.append(...h("div", {}, nodes).childNodes); }

  /**
   * Changes the URL's query, and reloads the regions without rebuilding the screen. An empty value removes a parameter.
   * @param {Record<string, string>} changes
   */
  setQuery(changes) {
    if (this.isClosed) return;
    this.query = Object.fromEntries(Object.entries({ ...this.query, ...changes }).filter(([, value]) => value));
    history.replaceState(null, "", this.address);
    return this.reload();
  }

  reload() { return Promise.all([...this.#regions].map((load) => load())); }

  /**
   * Returns a region that shows `draw(await load())`, and is drawn again whenever the loaded data differs.
   * @template T
   * @param {() => Promise<T>} load
   * @param {(data: T) => unknown} draw
   * @param {{ isLive?: boolean }} options A region that isn't live reloads only on `setQuery` and `reload`.
   * @returns {HTMLElement}
   */
  live(load, draw, { isLive = true } = {}) {
    const region = h("div", { class: "region", tabindex: -1 }, h("p", { class: "muted loading" }, t("officeLoading")));
    let shown = "";
    let turn = 0;
    let isLoading = false;
    let isOutdated = false;
    /** @param {boolean} isRefresh A failed refresh leaves the last data on the screen, unless access was lost. */
    const update = async (isRefresh) => {
      const mine = ++turn;
      isLoading = true;
      isOutdated = false;
      try {
        const data = await load();
        await pointerReleased;
        const text = JSON.stringify([data, this.query]);
        if (mine === turn && !this.isClosed && text !== shown) {
          redraw(region, draw(data));
          shown = text;
        }
      } catch (failure) {
        if (!(failure instanceof Failure)) console.error(failure);
        if (mine === turn && !(isRefresh && shown && failure.isUncertain)) {
          shown = "";
          redraw(region, notice("bad", failureText(failure), button(t("tryAgain"), () => update(false))));
        }
      }
      if (mine !== turn) return;
      isLoading = false;
      if (isOutdated && !this.isClosed) update(true);
    };
    const refresh = () => {
      if (isLoading) isOutdated = true;
      else update(true);
    };
    this.#regions.add(() => update(false));
    if (isLive) reloaders.add(refresh);
    this.onClose(() => reloaders.delete(refresh));
    this.#firstLoads.push(update(false));
    return region;
  }

  /**
   * Returns a live table of a paged route, with buttons for the pages and a link to its export.
   * @param {object} list
   * @param {string} list.path
   * @param {() => Parameters} [list.parameters] When they change, the list returns to its first page.
   * @param {() => Parameters} [list.details] Further parameters, which change only what a row contains, and keep the page.
   * @param {(page: any) => unknown} [list.draw] Replaces the table, and with it `label`, `columns` and `key`.
   * @param {string} list.member The key of the rows in the route's answer.
   * @param {string} [list.label]
   * @param {import("./parts.js").Column[] | ((page: any) => import("./parts.js").Column[])} [list.columns]
   * @param {(row: any) => string} [list.key]
   * @param {import("./parts.js").Grouping} [list.group]
   * @param {() => unknown} list.empty
   * @param {(page: any) => unknown} [list.above] Draws what belongs above the table.
   * @param {boolean} [list.exports]
   * @param {number} [list.pageSize]
   * @param {boolean} [list.isLive] A list with input fields must not be redrawn while the user types.
   * @param {() => string} [list.search] While this text isn't empty, the list shows its matches, whatever the parameters.
   */
  list({ path, parameters = () => ({}), details = () => ({}), draw, member, label, columns, key, group, empty, above, exports = true, pageSize = PAGE_SIZE, isLive = true, search = () => "" }) {
    /** @type {string[]} The tokens that led to the current page. */
    let tokens = [];
    let selection = "";
    const load = async () => {
      const [address, text] = [url(path, parameters()), search()];
      const asked = JSON.stringify([address, text]);
      if (selection !== asked) tokens = [];
      selection = asked;
      /** @param {string} [token] */
      const readPage = (token) => {
        const paging = { ...details(), page_size: pageSize, page_token: token };
        return text ? readMatches(path, text, paging) : read(address, paging);
      };
      let page = await readPage(tokens.at(-1));
      // The server bounds the work for one page, so a rare filter can yield an empty page that isn't the last.
      while (!page[member].length && page.nextPageToken && asked === selection && !this.isClosed) {
        page = await readPage(page.nextPageToken);
      }
      return { page, depth: tokens.length, address, text };
    };
    /** @param {string[]} next */
    const turnTo = async (next) => {
      tokens = next;
      await this.reload();
      if (region.getBoundingClientRect().top < 0) region.scrollIntoView();
    };
    const region = this.live(load, ({ page, depth, address, text }) => {
      if (!page[member].length && !depth) return [above?.(page), empty()];
      return [above?.(page), draw?.(page) ?? table({ label, columns: Array.isArray(columns) ? columns : columns(page), rows: page[member], key, group }),
        h("div", { class: "pager" }, exports && !text && exportLink(address),
          (depth > 0 || Boolean(page.nextPageToken)) && h("div", { class: "actions" },
            button(t("officePrevious"), () => turnTo(tokens.slice(0, depth - 1)), { disabled: !depth }),
            button(t("officeNext"), () => turnTo([...tokens.slice(0, depth), page.nextPageToken]), { disabled: !page.nextPageToken })))];
    }, { isLive });
    return region;
  }
}
