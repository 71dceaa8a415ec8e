// The cart's page: what is held and for how long, and every end that a hold can have.
import { announce, h, say } from "../shared/dom.js";
import { clock, t } from "../shared/text.js";
import { cart, LAST_MINUTE } from "./cart.js";
import { checkout } from "./checkout.js";
import { showFreshness } from "./freshness.js";
import { lineList, sum, titleOf, toleranceNote } from "./lines.js";
import { problem } from "./problem.js";
import { Quote } from "./quote.js";
import { RequestNotice } from "./requests.js";
import { stepper } from "./stepper.js";

/** The time left in minutes; only the last one is counted down in seconds. */
const timeLeft = () => (cart.left < LAST_MINUTE ? clock(cart.left) : t("minutesLeft", { count: Math.round(cart.left / 60_000) }));

/** Shows the cart in `root`; returns what ends it. */
export function basket(root, navigate) {
  showFreshness(false);
  const heading = h("h1", {}, t("cartTitle"));
  const left = h("strong", { class: "timer-value number" });
  const result = h("div", { class: "result" });
  const content = h("div");
  const goods = h("div");
  const quote = new Quote();
  const form = checkout((work) => run(work)(), quote, drawGoods);
  // The checkout form has its own notice, about the store that is selected there.
  const request = new RequestNotice();
  root.replaceChildren(h("div", { class: "narrow" }, heading, request.node, content, quote.node, form.node, result));
  const { ordered } = cart;
  let shown = "";
  let isGone = false;
  let ticking = null;
  let wasHeld = false;

  const run = (work, done) => async () => {
    if (cart.isBusy) return;
    result.replaceChildren();
    try {
      await work();
      if (done) announce(done());
    } catch (failure) {
      result.replaceChildren(problem(failure, {
        titleOf,
        retry: failure.isUncertain ? run(work, done) : null,
      }));
      result.firstChild.scrollIntoView({ block: "nearest" });
      shown = "";
      draw();
    }
  };
  const button = (kind, key, work) => h("button", { type: "button", class: `button ${kind}`, onclick: work }, t(key));

  function controls(line) {
    const title = titleOf(line.sku);
    return [
      stepper(line.quantity, line, (quantity) => { if (quantity !== line.quantity) run(() => form.change(line, quantity))(); }, `${t("quantity")}: ${title}`).node,
      h("button", { type: "button", class: "button quiet", "aria-label": t("removeItem", { title }), onclick: run(() => cart.remove(line.sku)) }, t("remove")),
    ];
  }

  /** Shows the lines at the prices of the stores that the order would come from. */
  function drawGoods() {
    const lines = form.orderLines().map((line) => ({ ...line, price: quote.priceOf(line), note: line.waiting > 0 && t("onRequest") }));
    request.show(cart.phase === "held" && form.node.hidden ? lines : []);
    goods.replaceChildren(...[lineList(lines, controls), sum(lines), toleranceNote(lines)].filter(Boolean));
  }

  const views = {
    loading: () => h("p", { class: "muted" }, t("cartLoading")),
    unknown: () => h("div", { class: "panel notice" }, h("h2", {}, t("cartUnknown")), h("p", {}, t("cartUnknownHint"))),
    empty: () => h("div", { class: "empty" }, h("h2", {}, t("cartEmpty")), h("p", {}, t("cartEmptyHint")),
      h("a", { class: "button primary", href: "/" }, t("browse"))),
    held: () => [
      goods,
      h("div", { class: "actions" }, button("quiet", "release", run(() => cart.release(), () => t("released"))), button("primary check-out", "checkOut", form.open)),
      h("section", { class: "timer", "aria-label": t("timeLeftLabel") },
        h("p", {}, t(cart.isRequest ? "timeLeftRequest" : "timeLeft"), " ", left), button("quiet", "extend", run(() => cart.extend(), () => t("extended", { time: timeLeft() })))),
    ],
    expired: () => [
      h("section", { class: "panel notice", "data-state": "expired" }, h("h2", { tabindex: "-1" }, t("expiredTitle")), h("p", {}, t("expiredHint")),
        h("div", { class: "actions start" }, button("primary", "again", run(() => cart.again())), button("quiet", "startOver", () => cart.forget()))),
      lineList(cart.lines),
    ],
  };

  const orders = () => cart.orders.length > 0 && h("section", { class: "orders" }, h("h2", {}, t("yourOrders")),
    h("div", { class: "actions start" }, cart.orders.map(({ id, number }) => h("a", { class: "button", href: `/order/${id}` }, number))));

  async function draw() {
    if (cart.ordered !== ordered) return navigate(`/order/${cart.ordered.reservation}`, { replaces: true, focuses: true });
    const state = JSON.stringify([cart.phase, cart.lines, cart.hold?.reservation]);
    content.parentNode.setAttribute("aria-busy", String(cart.isBusy));
    if (state === shown) return;
    shown = state;
    if (cart.phase !== "held") form.node.hidden = true;
    await form.refresh();
    if (isGone || state !== shown) return;
    content.replaceChildren(...[views[cart.phase](), cart.phase !== "loading" && orders()].flat().filter(Boolean));
    if (cart.phase === "expired" && wasHeld) { result.replaceChildren(); announce(t("expiredAnnounce")); }
    if (cart.phase !== "held" && wasHeld) content.querySelector("h2[tabindex]")?.focus();
    wasHeld = cart.phase === "held";
    tick();
  }

  let wasLow = false;
  function tick() {
    clearTimeout(ticking);
    if (isGone || cart.phase !== "held") return;
    say(left, timeLeft());
    const isLow = cart.left < LAST_MINUTE;
    if (isLow && !wasLow) announce(t("timeLow"));
    wasLow = isLow;
    left.closest(".timer")?.classList.toggle("low", isLow);
    ticking = setTimeout(tick, 250);
  }

  cart.addEventListener("change", draw);
  draw();
  return { title: t("cartTitle"), heading, end() { isGone = true; clearTimeout(ticking); form.end(); cart.removeEventListener("change", draw); } };
}
