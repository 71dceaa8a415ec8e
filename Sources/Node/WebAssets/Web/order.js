// How an order stands. Its address has the reservation's random id; the node tells nobody who has ordered.
import { get, segment } from "./api.js";
import { cart } from "./cart.js";
import { announce, h, say } from "./dom.js";
import { showFreshness } from "./freshness.js";
import { learn, lineList, placesOf, sum } from "./lines.js";
import { OfflineNotice } from "./offline.js";
import { settings } from "./settings.js";
import { t } from "./text.js";

const EVERY = 3000;
const KEY = "estoque.recipient";

/** What was typed is shown again in this tab, and ends with it. */
export function noteRecipient(id, recipient) {
  try { sessionStorage.setItem(KEY, JSON.stringify({ [id]: recipient })); } catch { /* the page does without */ }
}

function recipientOf(id) {
  try { return Object.values(JSON.parse(sessionStorage.getItem(KEY))[id]).filter(Boolean).join(" · "); } catch { return null; }
}

const openLines = (hold) => hold.lines.filter((line) => line.requested > line.fulfilled + line.released);

/** The keys of its title and of what that means. */
function standing(hold) {
  const isSent = hold.handover === "DELIVERY";
  const hasLeft = hold.lines.some((line) => line.fulfilled > 0);
  if (openLines(hold).length) return [hasLeft ? "partlyTitle" : "confirmedTitle", isSent ? "toBeSent" : "toBePickedUp"];
  return hasLeft ? [isSent ? "sentTitle" : "pickedUpTitle", "thanks"] : ["cancelledTitle", "cancelledHint"];
}

function details(hold, hint) {
  const lines = (count) => hold.lines.map((line) => ({ ...line, quantity: count(line) })).filter((line) => line.quantity > 0);
  const [kept, cancelled] = [lines((line) => line.requested - line.released), lines((line) => line.released)];
  const recipient = recipientOf(hold.reservation);
  const payment = hold.state === "CONFIRMED" && settings.paymentUrl?.replace(/\{(order|reservation)\}/g, (_, name) => segment(hold[name]));
  return h("div", {},
    h("section", { class: "panel done", "data-state": hold.state },
      h("h2", {}, t("order"), " ", h("span", { class: "order-number number" }, hold.order)),
      h("p", {}, t(hint, { place: placesOf(openLines(hold)) })),
      recipient && h("p", {}, recipient),
      h("p", { class: "muted small" }, t("keepPage")),
      h("div", { class: "actions start" }, payment && h("a", { class: "button primary", href: payment }, t("pay")),
        h("a", { class: "button", href: "/" }, t("keepShopping")))),
    lineList(kept), sum(kept, t("totalToday")),
    cancelled.length > 0 && [h("h2", {}, t("cancelledLines")), lineList(cancelled)]);
}

/** Shows an order in `root`; returns what ends it. */
export function order(root, id) {
  showFreshness(false);
  const heading = h("h1", {}, t("loading"));
  const content = h("div");
  const trouble = h("p", { class: "muted", role: "status" });
  let waitingLines = [];
  const offline = new OfflineNotice(() => waitingLines);
  root.replaceChildren(h("div", { class: "narrow" }, heading, trouble, offline.node, content));
  let version = 0;
  let isGone = false;

  async function draw(hold) {
    // A node that is behind takes nothing back.
    if (!hold?.order || hold.version <= version) return;
    await learn(hold.lines);
    const [title, hint] = standing(hold);
    if (version && !isGone) announce(t(title));
    version = hold.version;
    say(heading, t(title));
    content.replaceChildren(details(hold, hint));
    waitingLines = openLines(hold);
    offline.refresh();
  }

  async function ask() {
    if (isGone) return;
    try {
      if (!document.hidden || !version) await draw((await get(`/v1/reservations/${segment(id)}`)).data);
      say(trouble, "");
    } catch (failure) {
      say(trouble, [400, 404].includes(failure.status) ? "" : t(failure.status === 401 ? "UNAUTHENTICATED" : "failedHint"));
    }
    if (!version) say(heading, t(trouble.textContent ? "order" : "noOrder"));
    setTimeout(ask, EVERY);
  }

  draw(cart.ordered?.reservation === id ? cart.ordered : null).then(ask);
  return { title: t("order"), heading, end() { isGone = true; offline.end(); } };
}
