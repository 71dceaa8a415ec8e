// One hold on everything in the cart: taken, changed, extended, confirmed or given back in one step each.
//
// The browser keeps identities only. The secret is random and makes the cart the reader's: there are no accounts.
import { Failure, command, get, moment, segment, since, uuid } from "../shared/api.js";
import { isMeasured } from "../shared/measure.js";

const KEY = "estoque.cart";
/** How long a hold lasts, and is extended by. */
export const TTL = 10 * 60 * 1000;
const ORDERS_KEPT = 20;
const RETRY = 2000;

function secret() {
  const bytes = crypto.getRandomValues(new Uint8Array(24));
  return btoa(String.fromCharCode(...bytes)).replaceAll("+", "-").replaceAll("/", "_");
}

class Cart extends EventTarget {
  /** `secret`, the ids of the hold that stands and of the one that may have been taken, and those of orders. */
  #kept = { secret: secret(), hold: null, pending: null, orders: [] };
  #timer = null;
  /** Grows with whatever tells of the cart: an answer to a question from before is of no use. */
  #turn = 0;
  /** How many units the cart was to have after the last addition. */
  #aim = null;

  /** The reservation as the ledger last told, or null. */
  hold = null;
  /** The hold that last became an order while this page was open. */
  ordered = null;
  /** empty, loading, held, expired, or unknown while nobody can say. */
  phase = "loading";
  isBusy = false;
  #endsIn = 0;
  #toldAt = null;

  constructor() {
    super();
    this.#restore();
    addEventListener("storage", (event) => {
      if (event.key !== KEY) return;
      this.#restore();
      // Another tab is taking a hold, and will tell how it went unless it is closed.
      if (this.#kept.pending) this.#loadAfter(RETRY);
      else this.load();
    });
    addEventListener("online", () => this.load());
  }

  #restore() {
    try {
      const kept = JSON.parse(localStorage.getItem(KEY));
      if (kept?.secret) this.#kept = { secret: kept.secret, hold: kept.hold ?? null, pending: kept.pending ?? null, orders: kept.orders ?? [] };
    } catch { /* a cart of its own, as long as the page lasts */ }
  }

  #keep(change) {
    Object.assign(this.#kept, change);
    try { localStorage.setItem(KEY, JSON.stringify(this.#kept)); } catch { /* as above */ }
  }

  /** Milliseconds until the hold ends. */
  get left() { return this.#toldAt ? this.#endsIn - since(this.#toldAt) : 0; }

  /** Open lines: what is really held, by SKU and place. */
  get lines() {
    return (this.hold?.lines ?? [])
      .map((line) => ({ ...line, quantity: this.phase === "held" ? line.requested - line.fulfilled - line.released : line.requested }))
      .filter((line) => line.quantity > 0);
  }

  get #isKnown() { return !["loading", "unknown"].includes(this.phase); }

  get orders() { return this.#kept.orders; }

  #sum(quantityOf) { return this.phase === "held" ? this.lines.reduce((sum, line) => sum + quantityOf(line), 0) : 0; }

  /** The number of items; a line that is sold by measure is one item, whatever it weighs. */
  get count() { return this.#sum((line) => (isMeasured(line) ? 1 : line.quantity)); }

  #loadAfter(milliseconds) {
    this.#turn += 1;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.load(), milliseconds);
  }

  #become(phase) {
    this.phase = phase;
    this.#turn += 1;
    clearTimeout(this.#timer);
    if (phase === "held") this.#loadAfter(Math.max(this.left + 400, 400));
    if (phase === "unknown") this.#loadAfter(RETRY);
    this.dispatchEvent(new Event("change"));
  }

  #take(hold, now, at) {
    this.hold = hold;
    this.#endsIn = hold.expireTime ? Date.parse(hold.expireTime) - now : 0;
    this.#toldAt = at;
    if (hold.order) {
      this.ordered = hold;
      const others = this.orders.filter(({ id }) => id !== hold.reservation);
      this.#keep({ orders: [{ id: hold.reservation, number: hold.order }, ...others].slice(0, ORDERS_KEPT) });
    }
    const phases = { HELD: "held", EXPIRED: "expired" };
    this.#become(phases[hold.state] ?? "empty");
    if (this.phase === "empty") this.forget();
  }

  /** Asks what has become of the hold; gives the failure if nobody can say. */
  async load() {
    const turn = ++this.#turn;
    for (const id of [this.#kept.pending, this.#kept.hold]) {
      if (!id) continue;
      try {
        // A node that is behind would say that there is none, and the cart would be forgotten.
        const { data, date, at } = await get(`/v1/reservations/${segment(id)}?consistency=linearizable`);
        if (turn !== this.#turn) return;
        this.#keep({ hold: id, pending: null });
        // The header may have whole seconds: the later end of this one, so that no time is promised that isn't there.
        this.#take(data, date.getTime() + 999, at);
        return;
      } catch (failure) {
        if (turn !== this.#turn) return;
        if (failure.status === 404) continue;
        this.#become("unknown");
        // Whoever signs in begins the page anew.
        if (failure.status === 401) clearTimeout(this.#timer);
        return failure;
      }
    }
    this.forget();
  }

  /** Like `load`, but fails if nobody can say. */
  async #find() {
    const failure = await this.load();
    if (!this.#isKnown) throw failure ?? new Failure(0);
  }

  /** An empty cart. */
  forget() {
    this.#keep({ hold: null, pending: null });
    this.hold = null;
    this.#become("empty");
  }

  async #do(work) {
    this.isBusy = true;
    this.dispatchEvent(new Event("change"));
    try {
      await work();
    } catch (failure) {
      if (!(failure instanceof Failure)) throw failure;
      if (["RESERVATION_EXPIRED", "RESERVATION_CLOSED", "RESERVATION_NOT_FOUND"].includes(failure.reason)) await this.load();
      throw failure;
    } finally {
      this.isBusy = false;
      this.dispatchEvent(new Event("change"));
    }
  }

  async #send(path, body) {
    // The answer to a later attempt may be that of the first.
    const at = moment();
    const { data } = await command(path, { cart: this.#kept.secret, ...body });
    this.#take(data.hold, Date.parse(data.time), at);
  }

  async #hold(lines) {
    // One id until a hold is known to have it: where an answer was lost, the ledger takes no second hold beside the first.
    const reservation = this.#kept.pending ?? uuid();
    // Kept before it is sent, so that a page that is closed meanwhile finds it again.
    this.#keep({ pending: reservation });
    try {
      await this.#send("/v1/holds", {
        reservation, lines, ttlMs: TTL, ...(this.phase === "held" ? { replaces: this.#kept.hold } : {}),
      });
      this.#keep({ hold: reservation, pending: null });
    } catch (failure) {
      if (failure.reason !== "RESERVATION_EXISTS") throw failure;
      await this.#find();
      await this.#hold(lines);
    }
  }

  /** Holds exactly these lines, in place of what is held; all or none. */
  #replace(lines) { return this.#do(() => this.#hold(lines)); }

  #wanted() { return this.lines.map(({ sku, location, quantity }) => ({ sku, location, quantity })); }

  /** Adds units of an item; without a place, the ledger chooses. What `isRepeated` may have been found done since. */
  async add(sku, quantity, location, isRepeated) {
    if (!isRepeated) this.#aim = null;
    // A new hold would take the place of one that nobody has seen.
    if (!this.#isKnown) await this.#find();
    const held = this.#sum((line) => line.quantity);
    if (held === this.#aim) return;
    this.#aim = held + quantity;
    const lines = this.phase === "held" ? this.#wanted() : [];
    const same = lines.find((line) => line.sku === sku && line.location === location);
    if (same) same.quantity += quantity;
    else lines.push(location ? { sku, quantity, location } : { sku, quantity });
    return this.#replace(lines);
  }

  /** Changes how many units a line has; none takes it out. */
  change(line, quantity) {
    const lines = this.#wanted()
      .map((other) => (other.sku === line.sku && other.location === line.location ? { ...other, quantity } : other))
      .filter((other) => other.quantity > 0);
    return lines.length ? this.#replace(lines) : this.release();
  }

  /** Holds everything at one place. */
  async moveTo(location) {
    if (this.lines.some((line) => line.location !== location)) await this.#replace(this.#wanted().map((line) => ({ ...line, location })));
  }

  /** Takes the lines of a hold that has ended again. */
  again() { return this.#replace(this.#wanted()); }

  extend() { return this.#do(() => this.#send(`/v1/holds/${this.#kept.hold}:extend`, { ttlMs: TTL })); }
  release() { return this.#do(() => this.#send(`/v1/holds/${this.#kept.hold}:release`, {})); }

  /** Places the order; the ledger refuses it if its prices are not the expected ones. */
  confirm(recipient, expectedPrices) {
    const path = `/v1/holds/${this.#kept.hold}:confirm`;
    return this.#do(() => this.#send(path, { recipient, expectedPrices }));
  }
}

export const cart = new Cart();
