// Turns the numbers that staff entered for a transfer into requests to the agent.
import { segment, uuid } from "../shared/api.js";
import { LINES_MAX } from "./state.js";

/**
 * @typedef {object} TransferLine
 * @property {string} sku
 * @property {string} title
 * @property {number} expected The units that are still to be shipped, or that are in transit.
 * @property {number} limit The most units that the transfer accepts. For an arrival this exceeds `expected`
 *   if the sender has not booked the whole shipment yet, or if an offline store has not learned of it.
 * @property {number} quantity The good units that staff entered.
 * @property {number} damaged The damaged units that staff entered.
 * @property {number} [onOrder] The open units of a purchase order's line, for which `limit` includes the tolerance.
 * @property {boolean} [isInvoiced] Whether `expected` comes from the purchase order's invoices.
 * @property {string} [unit]
 * @property {number} [decimals]
 */

/**
 * @typedef {object} Step One request, which is repeated unchanged until its outcome is known.
 * @property {string} path
 * @property {Record<string, unknown>} body
 * @property {string} key The idempotency key.
 * @property {{sku: string, quantity: number, damaged: number}[]} covers The entered units that the request books.
 */

/** @typedef {{quantity: number, damaged: number, total: number}} Units Good units, damaged units, and their sum. */
/** @typedef {Units & {sku: string, lost: number}} Part */

/**
 * Splits an arrival into the units that were in transit, those that the transfer has but not as shipped yet,
 * the surplus, and the missing units. Damaged units are assigned first, so that the transfer's record shows the damage.
 * @param {TransferLine} line
 * @returns {{inTransit: Units, early: Units, surplus: Units, missing: number}}
 */
export function splitArrival({ expected, limit, quantity, damaged }) {
  const left = { quantity, damaged };
  /** @type {(capacity: number) => Units} */
  const take = (capacity) => {
    const taken = { quantity: 0, damaged: Math.min(left.damaged, capacity) };
    taken.quantity = Math.min(left.quantity, capacity - taken.damaged);
    left.damaged -= taken.damaged;
    left.quantity -= taken.quantity;
    return { ...taken, total: taken.quantity + taken.damaged };
  };
  const inTransit = take(expected);
  return { inTransit, early: take(limit - expected), surplus: take(Infinity), missing: expected - inTransit.total };
}

/**
 * Makes one step for each batch of lines that fits into a request.
 * @template {{sku: string}} Line
 * @param {string} path
 * @param {Line[]} lines
 * @param {(batch: Line[]) => Record<string, unknown>} body
 * @param {(line: Line) => {quantity: number, damaged: number}} covered
 * @returns {Step[]}
 */
export function batched(path, lines, body, covered) {
  const steps = [];
  for (let first = 0; first < lines.length; first += LINES_MAX) {
    const batch = lines.slice(first, first + LINES_MAX);
    steps.push({ path, key: uuid(), body: body(batch), covers: batch.map((line) => ({ sku: line.sku, ...covered(line) })) });
  }
  return steps;
}

/**
 * @param {string} id
 * @param {TransferLine[]} lines
 * @param {Set<string>} inHand The SKUs that staff confirmed to have, although the stock doesn't cover them.
 * @returns {Step[]}
 */
export function planShipment(id, lines, inHand) {
  // `inHand` applies to a whole request. The other lines go first and without it, so the agent still checks them.
  return [false, true].flatMap((isInHand) => batched(`/v1/transfers/${segment(id)}/ship`,
    lines.filter((line) => line.quantity > 0 && inHand.has(line.sku) === isInHand),
    (batch) => ({ lines: batch.map(({ sku, quantity }) => ({ sku, quantity })), ...(isInHand && { inHand: true }) }),
    ({ quantity }) => ({ quantity, damaged: 0 })));
}

/**
 * @param {string} id
 * @param {TransferLine[]} lines
 * @param {Map<string, number>} lostUnits The missing units that will never arrive, by SKU.
 * @returns {Step[]}
 */
export function planArrival(id, lines, lostUnits) {
  /** @type {(kind: "inTransit" | "early" | "surplus") => Part[]} */
  const partsOf = (kind) => lines.map((line) => ({ sku: line.sku, lost: 0, ...splitArrival(line)[kind] }));
  /** @type {(part: Part) => {quantity: number, damaged: number}} */
  const covered = ({ quantity, damaged }) => ({ quantity, damaged });
  /** @type {(parts: Part[]) => Step[]} */
  const arrive = (parts) => batched(`/v1/transfers/${segment(id)}/arrive`, parts.filter((part) => part.total + part.lost > 0),
    (batch) => ({ lines: batch.map(({ sku, quantity, damaged, lost }) => ({ sku, ok: quantity, rejected: damaged, lost })) }), covered);
  const surplus = partsOf("surplus").filter((part) => part.total > 0);
  return [
    ...arrive(partsOf("inTransit").map((part) => ({ ...part, lost: lostUnits.get(part.sku) ?? 0 }))),
    // The ledger turns a whole request into a conflict if it exceeds what was shipped, so these units go separately.
    ...arrive(partsOf("early")),
    ...batched("/v1/receipts", surplus,
      (batch) => ({ lines: batch.map((part) => ({ sku: part.sku, quantity: part.total })), document: id, really: true }), covered),
    // A receipt has no damaged units, so they are marked after it.
    ...batched("/v1/damage", surplus.filter((part) => part.damaged > 0),
      (batch) => ({ lines: batch.map((part) => ({ sku: part.sku, quantity: part.damaged })), document: id, reason: "broken" }),
      () => ({ quantity: 0, damaged: 0 })),
  ];
}
