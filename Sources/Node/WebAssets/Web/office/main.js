// The back office's frame: it signs the user in, shows the screen that the URL names, and reports the connection's state.
import { h, s, say } from "../shared/dom.js";
import { loadLocations, loadSession, may, session, watchLedger } from "./data.js";
import { emptyState, failureText, link, notice } from "./parts.js";
import { View } from "./view.js";
import { showUnknownWrites } from "./write.js";
import { offerSignOut } from "../shared/signin.js";
import { named, onLanguage, startLanguage, t } from "../shared/text.js";

/**
 * The screens, in the order of the menu. `/office/NAME` is shown by `show` in NAME.js.
 * @type {{ name: string, icon: string, needs?: API.Caller["may"][number] }[]}
 */
const SCREENS = [
  { name: "today", icon: "M3 10l7-6.5 7 6.5M5 8.5V16h10V8.5" },
  { name: "products", icon: "M3 3h6.5l7.5 7.5-6.5 6.5L3 9.5zM6.5 6.5h.1" },
  { name: "stock", icon: "M10 2.5l7 3.5v8l-7 3.5-7-3.5V6zM3 6l7 3.5L17 6M10 9.5v8" },
  { name: "reorder", icon: "M16.5 10a6.5 6.5 0 11-2-4.7M15 2.5v3.5h-3.5M10 7.5v5M7.5 10h5" },
  { name: "transfers", icon: "M3 6.5h13M13 3l3.5 3.5L13 10M17 13.5H4M7 10l-3.5 3.5L7 17" },
  { name: "counts", icon: "M4 3h12v14H4zM7 10l2 2 4-4.5" },
  { name: "orders", icon: "M4 7h12l1 10H3zM7 9V6a3 3 0 016 0v3" },
  { name: "purchases", icon: "M2.5 5h9v8.5h-9zM11.5 8h3.5l2.5 3v2.5h-6M5.5 16h.1M14.5 16h.1" },
  { name: "invoices", icon: "M4.5 2.5h11v15l-2.75-1.5L10 17.5 7.25 16 4.5 17.5zM7.5 7h5M7.5 10.5h5" },
  { name: "suppliers", icon: "M3 17V8l4.5 2.5V8l4.5 2.5V3h5v14z" },
  { name: "stores", icon: "M2.5 8L4 3h12l1.5 5zM4 8v9h12V8M8 17v-5h4v5" },
  { name: "conflicts", icon: "M10 3l8 14H2zM10 8.5v3.5M10 14.5h.1" },
  { name: "reports", icon: "M3 3v14h14M7 13.5V10M11 13.5V5.5M15 13.5V8" },
  { name: "costs", icon: "M2.5 5.5h15v9h-15zM10 8a2 2 0 100 4 2 2 0 000-4M5 10h.1M15 10h.1" },
  { name: "files", icon: "M5 2.5h6l4 4v11H5zM11 2.5v4h4", needs: "imports" },
  { name: "people", icon: "M10 3a3 3 0 100 6 3 3 0 000-6M4 17c0-7 12-7 12 0", needs: "readAccess" },
];

const main = document.getElementById("main");
const menu = document.getElementById("menu");

/** @type {View | null} */
let current = null;

const allowedScreens = () => SCREENS.filter(({ needs }) => !needs || may(needs));

/** @param {string} active */
function drawMenu(active) {
  document.getElementById("screens").replaceChildren(h("ul", {}, allowedScreens().map(({ name, icon }) => h("li", {},
    h("a", { href: name === "today" ? "/office" : `/office/${name}`, "aria-current": name === active && "page" },
      s("svg", { viewBox: "0 0 20 20", "aria-hidden": "true" }, s("path", { d: icon })), t(`officeScreen_${name}`))))));
  menu.setAttribute("aria-expanded", "false");
  const { name, role } = session.caller;
  say(document.getElementById("caller"), name ? `${name} · ${named(`officeRole_${role}`)}` : "");
}

/** Returns the decoded segments after `/office`; a malformed path matches no screen. */
function segments() {
  try {
    return location.pathname.split("/").slice(2).filter(Boolean).map(decodeURIComponent);
  } catch {
    return [location.pathname];
  }
}

/** @param {boolean} takesFocus Whether the user has navigated, so that a screen reader should read the new heading. */
async function showScreen(takesFocus) {
  const [name = "today", ...path] = segments();
  current?.close();
  const view = new View(name, path);
  current = view;
  drawMenu(name);
  main.replaceChildren(view.node);
  if (takesFocus) {
    scrollTo(0, 0);
    // Someone else may have added a store. If this fails, the known locations stay in use.
    loadLocations().catch(() => {});
  }
  await view.open(async () => {
    if (!allowedScreens().some((screen) => screen.name === name)) {
      view.title(t("officeNoScreen"));
      view.add(emptyState(t("officeNoScreenHint"), "", link("/office", t("officeScreen_today"), "button")));
      return;
    }
    view.title(t(`officeScreen_${name}`));
    await (await import(`./${name}.js`)).show(view);
  });
  if (takesFocus && view === current && !view.node.contains(document.activeElement)) view.heading.focus({ preventScroll: true });
}

/** @param {MouseEvent} event */
function followLink(event) {
  const anchor = event.target instanceof Element ? event.target.closest("a") : null;
  if (!anchor || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  if (anchor.getAttribute("href") === "#main") {
    // A change of the fragment would count as navigation, and rebuild the screen.
    event.preventDefault();
    main.focus();
  } else if (anchor.origin === location.origin && /^\/office(\/|$)/.test(anchor.pathname) && !anchor.target) {
    event.preventDefault();
    if (!current?.mayLeave()) return;
    history.pushState(null, "", anchor.href);
    showScreen(true);
  }
}

/** @param {string | null} key The text of the problem, or null if the node answers and has a leader. */
function showConnection(key) {
  const place = document.getElementById("connection");
  if (place.textContent !== (key ? t(key) : "")) place.replaceChildren(...(key ? [notice("warn", t(key))] : []));
}

async function start() {
  try {
    await loadSession();
  } catch (failure) {
    main.replaceChildren(h("div", { class: "empty" }, h("h1", {}, t("officeTitle")), h("p", {}, failureText(failure))));
    // After 401 the sign-in dialog is open, and reloads the page.
    if (failure.status !== 401 && failure.status !== 403) setTimeout(start, 2000);
    return;
  }
  addEventListener("popstate", (event) => {
    // Only Back and Forward are trusted events; `go` is called when the work is saved.
    if (event.isTrusted && !current.mayLeave()) history.pushState(null, "", current.address);
    else showScreen(true);
  });
  // A change of language rebuilds the screen.
  document.querySelector(".language").addEventListener("click", (event) => current.mayLeave() || event.stopPropagation(), { capture: true });
  document.addEventListener("click", followLink);
  onLanguage(() => {
    showScreen(false);
    showUnknownWrites();
  });
  showScreen(false);
  watchLedger(showConnection);
}

// The root of the staff address is the screen "Files", and `/#ID` is one of its imports.
if (location.pathname === "/") history.replaceState(null, "", `/office/files${location.hash.replace("#", "/")}`);
startLanguage();
offerSignOut();
menu.addEventListener("click", () => menu.setAttribute("aria-expanded", String(menu.getAttribute("aria-expanded") !== "true")));
addEventListener("beforeunload", (event) => {
  if (current?.hasUnsavedChanges()) event.preventDefault();
});
start();
