// Requests with an unknown outcome, kept by the browser so that they outlive their page.
//
// A request has one owner among the open pages. Any page may repeat it, because its key makes that harmless. But only the
// owner may offer the goods again after a refusal, or two pages could each record them under a new key.
import { uuid } from "../shared/api.js";

/**
 * @typedef {object} Unsettled
 * @property {string} id
 * @property {{path: string, body: Record<string, any>, key: string}[]} steps The requests that are still to be confirmed, in order.
 * @property {string} mode The tab in which they were made.
 * @property {{title: string, quantity: number, unit?: string, decimals?: number}[]} lines
 * @property {string} [instance] The agent's database, which alone recognizes the keys.
 * @property {{reason: string, problem: object}} [refusal] It is kept until staff have seen it, and the request isn't sent again.
 * @property {string} [owner]
 */

const PREFIX = "estoque.till.unsettled.";
const PAGE = uuid();
/** The ids of the requests that the browser refused to store, which no other page can know of. */
const unstored = new Set();

// The browser frees this lock when the page closes, however it does. Pages from plain HTTP on another machine have no locks.
navigator.locks?.request(PREFIX + PAGE, () => new Promise(() => {}));

/**
 * @param {string} id
 * @returns {Unsettled | null}
 */
function read(id) {
  try { return JSON.parse(localStorage.getItem(PREFIX + id)); } catch { return null; }
}

/**
 * Stores a request as this page's own.
 * @param {Unsettled} request
 */
export function keep(request) {
  try {
    localStorage.setItem(PREFIX + request.id, JSON.stringify({ ...request, owner: PAGE }));
  } catch {
    unstored.add(request.id);
  }
}

/** @param {string} id */
export const isOwn = (id) => unstored.has(id) || read(id)?.owner === PAGE;

/**
 * Takes a request back after a reload, unless another page has settled it.
 * @param {string} id
 */
export function reclaim(id) {
  const request = read(id);
  if (request) keep(request);
}

/**
 * Forgets a request whose outcome is known. Returns false if another page has taken it over.
 * @param {string} id
 */
export function release(id) {
  if (!isOwn(id)) return false;
  if (!unstored.delete(id)) localStorage.removeItem(PREFIX + id);
  return true;
}

/** @returns {Unsettled[]} */
function ofOtherPages() {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(PREFIX)).map((key) => read(key.slice(PREFIX.length)))
      .filter((request) => request && request.owner !== PAGE);
  } catch {
    return [];
  }
}

/**
 * Takes over the requests of other pages: when those close or, without locks to tell that, once at the start.
 * @param {(request: Unsettled) => void} onTaken
 * @param {() => void} onChange Is called when another page has stored or removed something.
 */
export function takeOver(onTaken, onChange) {
  /** @param {string} owner */
  function takeFrom(owner) {
    for (const request of ofOtherPages().filter((one) => one.owner === owner)) {
      keep(request);
      onTaken(request);
    }
  }
  const awaited = new Set();
  function watch() {
    for (const { owner } of ofOtherPages()) {
      if (awaited.has(owner)) continue;
      awaited.add(owner);
      if (!navigator.locks) takeFrom(owner);
      else navigator.locks.request(PREFIX + owner, () => { awaited.delete(owner); takeFrom(owner); });
    }
  }
  watch();
  addEventListener("storage", () => {
    onChange();
    if (navigator.locks) watch();
  });
}
