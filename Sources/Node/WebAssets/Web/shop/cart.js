// One hold on everything in the cart: taken, changed, extended, confirmed or given back in one step each.
//
// The browser keeps identities only. The secret is random and makes the cart the reader's: there are no accounts.
import { Failure, command, get, moment, segment, since, uuid } from "../shared/api.js";
import { quantitiesOf } from "./lines.js";
import { isMeasured } from "../shared/measure.js";

const KEY = "estoque.cart";
/** How long a hold lasts, and is extended by. */
export const TTL = 10 * 60 * 1000;
/** The pages count down only when less time than this is left. */
export const LAST_MINUTE = 60_000;
const ORDERS_KEPT = 20;
const RETRY = 2000;
/** The refusals of a hold at one location that other locations may not share. */
const LOCAL_REFUSALS = ["INSUFFICIENT_STOCK", "LOCATION_CLOSED", "LOCATION_NOT_FOUND"];

function secret() {
  const bytes = crypto.getRandomValues(new Uint8Array(24));
  return btoa(String.fromCharCode(...bytes)).replaceAll("+", "-").replaceAll("/", "_");
}

class Cart extends EventTarget {
  /**
   * `secret`, the ids of the hold that stands and of the one that may have been taken, the `store` that the customer
   * chose, and the orders, each with the secret that can change it.
   */
  #kept = { secret: secret(), hold: null, pending: null, store: null, orders: [] };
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
  /** The position in the log of the last change from this page, or 0. */
  position = 0;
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
      if (kept?.secret) this.#kept = { hold: null, pending: null, store: null, orders: [], ...kept };
    } catch { /* a cart of its own, as long as the page lasts */ }
  }

  #keep(change) {
    Object.assign(this.#kept, change);
    try { localStorage.setItem(KEY, JSON.stringify(this.#kept)); } catch { /* as above */ }
  }

  /** Milliseconds until the hold ends. */
  get left() { return this.#toldAt ? this.#endsIn - since(this.#toldAt) : 0; }

  /** Open lines: what is held, by SKU and place. Their `waiting` units are at an offline store, and are not reserved. */
  get lines() {
    return (this.hold?.lines ?? [])
      .map((line) => ({ ...line, quantity: this.phase === "held" ? line.requested - line.fulfilled - line.released : line.requested }))
      .filter((line) => line.quantity > 0);
  }

  get #isKnown() { return !["loading", "unknown"].includes(this.phase); }

  get orders() { return this.#kept.orders; }

  /** The location that the customer chose for the whole cart, or null if the ledger chooses. */
  get store() { return this.#kept.store; }

  /** Whether placing the order would send a request to an offline store. */
  get isRequest() { return this.phase === "held" && this.lines.some((line) => line.waiting); }

  /** Returns the secret that can change an order, or undefined if the order was placed in another browser. */
  secretOf(id) {
    const order = this.orders.find((one) => one.id === id);
    return order && (order.secret ?? this.#kept.secret);
  }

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
      this.#keep({ orders: [{ id: hold.reservation, number: hold.order, secret: this.#kept.secret }, ...others].slice(0, ORDERS_KEPT) });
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
    this.#keep({ hold: null, pending: null, store: null });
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
    this.position = data.position;
    this.#take(data.hold, Date.parse(data.time), at);
  }

  async #hold(lines, mayRequest = true) {
    // One id until a hold is known to have it: where an answer was lost, the ledger takes no second hold beside the first.
    const reservation = this.#kept.pending ?? uuid();
    // Kept before it is sent, so that a page that is closed meanwhile finds it again.
    this.#keep({ pending: reservation });
    try {
      await this.#send("/v1/holds", {
        reservation, lines, ttlMs: TTL, ...(mayRequest && { mayRequest }), ...(this.phase === "held" ? { replaces: this.#kept.hold } : {}),
      });
      this.#keep({ hold: reservation, pending: null });
    } catch (failure) {
      // A cluster refuses `mayRequest` until all its nodes have been upgraded.
      if (failure.reason === "MALFORMED" && mayRequest) return this.#hold(lines, false);
      if (failure.reason !== "RESERVATION_EXISTS") throw failure;
      await this.#find();
      await this.#hold(lines, mayRequest);
    }
  }

  /** Holds these quantities in place of what is held, all or none: at `store`, or where the ledger finds the fewest parcels. */
  async #holdAt(quantities, store) {
    await this.#hold([...quantities].map(([sku, quantity]) => ({ sku, quantity, ...(store && { location: store }) })));
    this.#keep({ store });
  }

  /** Holds these quantities at the chosen store, or elsewhere if there is none or it lacks some of them. */
  async #route(quantities) {
    try {
      await this.#holdAt(quantities, this.store);
    } catch (failure) {
      if (!this.store || !LOCAL_REFUSALS.includes(failure.reason)) throw failure;
      await this.#holdAt(quantities, null);
    }
  }

  /** Holds everything at `location`. If that lacks other items than `sku`, the ledger chooses where those come from. */
  async #addAt(quantities, sku, location) {
    try {
      await this.#holdAt(quantities, location);
    } catch (failure) {
      if (failure.reason !== "INSUFFICIENT_STOCK" || failure.problem.lines.every((line) => line.sku === sku)) throw failure;
      await this.#hold([...quantities].map(([one, quantity]) => ({ sku: one, quantity, ...(one === sku && { location }) })));
      this.#keep({ store: null });
    }
  }

  /** Adds units of an item; without a place, the ledger chooses. What `isRepeated` may have been found done since. */
  async add(sku, quantity, location, isRepeated) {
    if (!isRepeated) this.#aim = null;
    // A new hold would take the place of one that nobody has seen.
    if (!this.#isKnown) await this.#find();
    const held = this.#sum((line) => line.quantity);
    if (held === this.#aim) return;
    this.#aim = held + quantity;
    if (this.phase !== "held") this.#keep({ store: null });
    const quantities = quantitiesOf([...(this.phase === "held" ? this.lines : []), { sku, quantity }]);
    return this.#do(() => (location ? this.#addAt(quantities, sku, location) : this.#route(quantities)));
  }

  #replace(lines) { return lines.length ? this.#do(() => this.#route(quantitiesOf(lines))) : this.release(); }

  /** Changes how many units a line has; none takes it out. */
  change(line, quantity) {
    return this.#replace(this.lines
      .map((other) => (other.sku === line.sku && other.location === line.location ? { ...other, quantity } : other))
      .filter((other) => other.quantity > 0));
  }

  /** Takes an item out, wherever its units are held. */
  remove(sku) { return this.#replace(this.lines.filter((line) => line.sku !== sku)); }

  /** Holds everything at one store, for a pick-up. */
  async moveTo(store) {
    if (this.lines.some((line) => line.location !== store)) await this.#do(() => this.#holdAt(quantitiesOf(this.lines), store));
  }

  /** Lets the ledger choose all places again, for a delivery. If it finds no new route, the hold stays as it is. */
  async reroute() {
    try {
      await this.#do(() => this.#holdAt(quantitiesOf(this.lines), null));
    } catch (failure) {
      if (!["INSUFFICIENT_STOCK", "TOO_MANY_HOLDS"].includes(failure.reason)) throw failure;
    }
  }

  /** Takes the lines of a hold that has ended again. */
  again() { return this.#replace(this.lines); }

  extend() { return this.#do(() => this.#send(`/v1/holds/${this.#kept.hold}:extend`, { ttlMs: TTL })); }
  release() { return this.#do(() => this.#send(`/v1/holds/${this.#kept.hold}:release`, {})); }

  /** Places the order; the ledger refuses it if its prices are not the expected ones. */
  confirm(recipient, expectedPrices) {
    const path = `/v1/holds/${this.#kept.hold}:confirm`;
    return this.#do(() => this.#send(path, { recipient, expectedPrices }));
  }
}

export const cart = new Cart();
