// Tells the till of orders that nobody there has looked at, without taking the focus from a sale.
import { announce, h, say } from "../shared/dom.js";
import { onLanguage, t } from "../shared/text.js";

const KEY = "estoque.till.seen";
let seen = new Set();
try { seen = new Set(JSON.parse(localStorage.getItem(KEY))); } catch { /* all are new then */ }
let unseen = [];

const button = h("button", { type: "button", class: "news", hidden: true, onclick: () => document.querySelector('.mode[data-mode="pickups"]').click() });
document.querySelector(".standing-inner").append(button);

function draw() {
  button.hidden = unseen.length === 0;
  say(button, button.hidden ? "" : t("newOrders", { count: unseen.length, order: unseen[0].title }));
}
onLanguage(draw);

/** Takes the orders that wait now. */
export function tellOrders(cards) {
  const before = new Set(unseen.map((card) => card.id));
  unseen = cards.filter((card) => !seen.has(card.id));
  draw();
  if (unseen.some((card) => !before.has(card.id))) announce(button.textContent);
}

/** Their list is on the screen. */
export function seeOrders(cards) {
  if (unseen.length === 0) return;
  seen = new Set(cards.map((card) => card.id));
  try { localStorage.setItem(KEY, JSON.stringify([...seen])); } catch { /* it lasts as long as the page then */ }
  tellOrders(cards);
}
