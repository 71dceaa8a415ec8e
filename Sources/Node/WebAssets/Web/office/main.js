// The back office's frame: it signs the user in, shows the screen that the URL names, and reports the connection's state.
import { h, say } from "../shared/dom.js";
import { loadLocations, loadSession, session, watchLedger } from "./data.js";
import { menuList, screenNamed } from "./menu.js";
import { failureText, notice } from "./parts.js";
import { clearSearch, startSearch } from "./search.js";
import { View } from "./view.js";
import { showUnknownWrites } from "./write.js";
import { offerSignOut } from "../shared/signin.js";
import { named, onLanguage, startLanguage, t } from "../shared/text.js";

const main = document.getElementById("main");
const menu = document.getElementById("menu");

/** @type {View | null} */
let current = null;

/** @param {string} active */
function drawMenu(active) {
  document.getElementById("screens").replaceChildren(menuList(active));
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
  clearSearch();
  main.replaceChildren(view.node);
  if (takesFocus) {
    scrollTo(0, 0);
    // Someone else may have added a store. If this fails, the known locations stay in use.
    loadLocations().catch(() => {});
  }
  await view.open(async () => {
    const screen = screenNamed(name);
    if (!screen) return view.notFound();
    view.title(t(`officeScreen_${screen.under ?? name}`));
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
  startSearch();
  showScreen(false);
  watchLedger(showConnection);
}

// The root of the staff address is the screen "Today", and `/#ID` is an import.
if (location.pathname === "/") history.replaceState(null, "", location.hash ? `/office/files/${location.hash.slice(1)}` : "/office");
startLanguage();
offerSignOut();
menu.addEventListener("click", () => menu.setAttribute("aria-expanded", String(menu.getAttribute("aria-expanded") !== "true")));
addEventListener("beforeunload", (event) => {
  if (current?.wouldLoseWork()) event.preventDefault();
});
start();
