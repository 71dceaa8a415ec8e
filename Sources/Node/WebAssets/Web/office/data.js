// What every screen of the back office reads: the caller, the locations, and the signal that the ledger has changed.
import { get, including, list, post } from "../shared/api.js";
import { knownZone, todayIn } from "../shared/text.js";

/**
 * @typedef {API.Location & { id: string }} Place
 * @typedef {Record<string, string | string[] | number | boolean | null | undefined>} Parameters
 */

const POLL_INTERVAL = 1000;
/** Some answers change with time alone, such as whether a transfer is overdue. */
const RELOAD_INTERVAL = 15_000;
const READ_TIMEOUT = 15_000;

/** @type {{ caller: API.Caller, locations: Map<string, Place>, settings: Partial<API.Settings> }} */
export const session = { caller: { name: null, role: null, locations: [], may: [] }, locations: new Map(), settings: {} };

export async function loadLocations() {
  const [{ rows }, settings] = await Promise.all([list("/v1/locations", "locations"), read("/v1/settings").catch(() => session.settings)]);
  session.settings = settings;
  /** @type {Place[]} */
  const places = rows.map((place) => ({ ...place, id: place.location, name: place.name || place.location }));
  places.sort((one, other) => one.name.localeCompare(other.name, undefined, { numeric: true }));
  session.locations = new Map(places.map((place) => [place.id, place]));
}

export async function loadSession() {
  session.caller = (await get("/v1/caller")).data;
  await loadLocations();
}

/** @param {API.Caller["may"][number]} permission */
export const may = (permission) => session.caller.may.includes(permission);

/** @param {string} id */
export const isMine = (id) => session.caller.locations?.includes(id) ?? true;

/** Returns all locations of the chain, by name. */
export const allLocations = () => [...session.locations.values()];

/** Returns the locations that the caller may see and change, by name. */
export const myLocations = () => allLocations().filter(({ id }) => isMine(id));

/** @param {string} id */
export const locationName = (id) => session.locations.get(id)?.name ?? id;

/**
 * Returns the current day at a location, as the node counts it; without a location, the latest day of the caller's.
 * @param {string} [id]
 * @returns {string}
 */
export function today(id) {
  const zones = new Set((id ? [session.locations.get(id)] : myLocations()).map((place) => place?.timeZone));
  return [...(zones.size ? zones : [undefined])].map((zone) => todayIn(knownZone(zone) ?? knownZone(session.settings.timeZone) ?? "UTC")).sort().at(-1);
}

/**
 * Returns a path with a query, leaving out the parameters that are empty, and repeating those that are lists.
 * @param {string} path
 * @param {Parameters} [parameters]
 */
export function url(path, parameters = {}) {
  const query = Object.entries(parameters)
    .filter(([, value]) => value !== null && value !== undefined && value !== "" && value !== false)
    .flatMap(([name, value]) => [value].flat().map((one) => `${name}=${encodeURIComponent(one)}`)).join("&");
  return query ? `${path}${path.includes("?") ? "&" : "?"}${query}` : path;
}

/**
 * Returns the JSON of a GET, or throws a `Failure`.
 * @param {string} path
 * @param {Parameters} [parameters]
 * @returns {Promise<any>}
 */
export const read = async (path, parameters) => (await get(url(path, parameters), READ_TIMEOUT)).data;

/**
 * Returns a page of a list's search, whose text travels in the body because it may be personal data.
 * @param {string} path
 * @param {string} text
 * @param {Parameters} parameters
 * @returns {Promise<any>}
 */
export const readMatches = async (path, text, parameters) => (await post(url(`${path}:search`, parameters), { text }, READ_TIMEOUT)).data;

/**
 * Returns a report, or only its `progress` while the node is still adding up its history.
 * @param {string} path
 * @param {Parameters} [parameters]
 * @returns {Promise<any>}
 */
export const readReport = (path, parameters) => read(path, parameters).catch((failure) => {
  if (failure.problem?.progress === undefined) throw failure;
  return { progress: failure.problem.progress };
});

/**
 * Reads pages of a list until it has `limit` rows or the list ends.
 * @param {string} path
 * @param {string} member The key of the rows in the route's answer.
 * @param {Parameters} parameters
 * @param {number} limit
 * @returns {Promise<{ rows: any[], hasMore: boolean }>}
 */
export async function readRows(path, member, parameters, limit) {
  const rows = [];
  let token = "";
  do {
    const page = await read(path, { ...parameters, page_size: Math.min(limit, 500), page_token: token });
    rows.push(...page[member]);
    token = page.nextPageToken;
  } while (token && rows.length < limit);
  return { rows, hasMore: Boolean(token) };
}

/** @type {Set<() => unknown>} The callbacks that reload the data on the screen. */
export const reloaders = new Set();

/**
 * Waits until the node's database includes a position, and then reloads the screen's data.
 * The database lags behind the log, so an immediate reload could miss the change.
 * @param {number} [position]
 */
export async function reloadAt(position) {
  // If the wait fails, the next poll reloads again.
  if (position) await get(including(position, "/v1/locations?page_size=1")).catch(() => {});
  for (const reload of reloaders) reload();
}

/**
 * Polls the node's position while the page is visible, and reloads the screen's data when it has moved.
 * @param {(problem: string | null) => void} report Receives the key of the text for the connection's state.
 */
export async function watchLedger(report) {
  let seen = { position: -1, time: 0 };
  for (;;) {
    await new Promise((resume) => setTimeout(resume, POLL_INTERVAL));
    if (document.hidden) continue;
    try {
      const { position, hasLeader } = (await get("/v1/position")).data;
      report(hasLeader ? null : "officeNoLeader");
      if (position === seen.position && performance.now() - seen.time < RELOAD_INTERVAL) continue;
      seen = { position, time: performance.now() };
      await reloadAt(position);
    } catch (failure) {
      report(failure.status === 401 ? "officeSignedOut" : "officeOffline");
      seen.position = -1;
    }
  }
}
