// The counts that are in progress. The browser stores them, one for each location, until they are booked.
import { uuid } from "../shared/api.js";
import { measureOf } from "../shared/measure.js";
import { itemName } from "../shared/names.js";
import { read, readRows } from "./data.js";
import { LINES_MAX } from "./lines.js";
import { UnknownOutcome, write } from "./write.js";

/**
 * @typedef {{ sku: string, title: string, unit?: string, decimals?: number, counted: number, book: number, time?: string }} CountLine
 *   `book` is the stock on hand when the number was entered, and `time` the ledger's time then.
 * @typedef {{ key: string, time: number, really: boolean }} Attempt A booking whose outcome isn't known yet.
 * @typedef {{ lines: CountLine[], attempt?: Attempt }} Draft While there is an attempt, the lines don't change.
 */

/** The ledger remembers an idempotency key for a day. The margin allows for a wrong clock. */
const KEY_LIFETIME = 20 * 3_600_000;

/** @type {Map<string, Draft>} The drafts that the browser refused to store. */
const unsaved = new Map();
/** The entries are recorded one after another, so that a correction can't overtake the number that it replaces. */
let recording = Promise.resolve();

/** @param {string} location */
const storageKey = (location) => `estoque.count.${location}`;

/**
 * Reads a draft from the storage each time, so that two tabs add to the same count.
 * @param {string} location
 * @returns {Draft}
 */
export function draftAt(location) {
  try {
    const draft = unsaved.get(location) ?? JSON.parse(localStorage.getItem(storageKey(location)));
    return Array.isArray(draft?.lines) ? draft : { lines: [] };
  } catch {
    return { lines: [] };
  }
}

/**
 * @param {string} location
 * @param {Draft} draft
 */
function save(location, draft) {
  try {
    if (draft.lines.length) localStorage.setItem(storageKey(location), JSON.stringify(draft));
    else localStorage.removeItem(storageKey(location));
    unsaved.delete(location);
  } catch {
    unsaved.set(location, draft);
  }
}

/** @param {string} location */
export const isUnsaved = (location) => unsaved.has(location);

/** @param {string} location */
export const discard = (location) => save(location, { lines: [] });

/** Resolves once every number that was entered is in its draft. */
export const recorded = () => recording;

/**
 * Records a product's count together with its stock at this moment. Null removes the product from the count.
 * @param {string} location
 * @param {{ sku: string, title: string, unit?: string, decimals?: number }} product
 * @param {number | null} counted
 */
export function record(location, product, counted) {
  const [sku, title] = [product.sku, itemName(product)];
  const done = recording.then(async () => {
    const { levels, time } = counted === null ? { levels: null, time: null } : await read("/v1/levels", { location, sku });
    const { lines, attempt } = draftAt(location);
    if (attempt) throw new UnknownOutcome();
    const others = lines.filter((line) => line.sku !== sku);
    save(location, { lines: levels ? [...others, { ...measureOf(product), sku, title, counted, book: levels[0]?.onHand ?? 0, time }] : others });
  });
  recording = done.catch(() => {});
  return done;
}

/**
 * Removes the lines whose stock a later count has corrected, because booking them would repeat that correction.
 * @param {string} location
 * @returns {Promise<CountLine[]>} The removed lines.
 */
export async function dropSuperseded(location) {
  const [from] = draftAt(location).lines.flatMap(({ time }) => time ?? []).sort();
  if (!from) return [];
  const parameters = { location, from, kind: "COUNT", bucket: "on_hand", consistency: "linearizable" };
  const { rows } = await readRows("/v1/stock-movements", "movements", parameters, Infinity);
  // The rows come newest first, and the map keeps the last entry of each product.
  const corrected = new Map(rows.reverse().map(({ sku, time }) => [sku, time]));
  const { lines, attempt } = draftAt(location);
  // The correction may be the attempt's own, which must be sent again unchanged.
  if (attempt) return [];
  /** @param {CountLine} line */
  const isSuperseded = ({ sku, time }) => corrected.get(sku) > time;
  if (lines.some(isSuperseded)) save(location, { lines: lines.filter((line) => !isSuperseded(line)) });
  return lines.filter(isSuperseded);
}

/** @param {Draft} draft */
export const canRetry = ({ attempt }) => !attempt || Date.now() - attempt.time < KEY_LIFETIME;

/**
 * Books as many lines as one request takes, and removes them from the draft.
 * A count adds differences, so booking it twice would do harm: its key is stored before it is sent.
 * @param {string} location
 * @param {boolean} really Confirms unusually large quantities.
 */
export async function book(location, really) {
  const { lines, attempt: earlier } = draftAt(location);
  if (!lines.length) return;
  const attempt = earlier ?? { key: uuid(), time: Date.now(), really };
  save(location, { lines, attempt });
  const batch = lines.slice(0, LINES_MAX).map(({ sku, counted, book }) => ({ sku, counted, book }));
  /** @param {CountLine[]} rest */
  const settle = (rest) => draftAt(location).attempt?.key === attempt.key && save(location, { lines: rest });
  try {
    await write("/v1/counts", { location, lines: batch, really: attempt.really }, undefined, attempt.key);
    settle(lines.slice(LINES_MAX));
  } catch (failure) {
    // Only the ledger's own refusal proves that an earlier attempt wasn't booked either.
    const isRefused = !failure.isUncertain && ![401, 403, 429].includes(failure.status);
    if (isRefused || !(earlier || failure instanceof UnknownOutcome)) settle(lines);
    else throw new UnknownOutcome();
    throw failure;
  }
}
