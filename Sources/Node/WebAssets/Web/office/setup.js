// The checklist on "Today" that leads from an empty ledger to its first sale. Each step's state is read from the ledger.
import { h } from "../shared/dom.js";
import { settings as brand } from "../shared/settings.js";
import { t } from "../shared/text.js";
import { connectTill } from "./connect.js";
import { loadLocations, may, read, session } from "./data.js";
import { badge, button, card, link } from "./parts.js";
import { addStore, lacksTill } from "./stores-edit.js";

/**
 * @typedef {object} Progress
 * @property {boolean} isSetUp
 * @property {boolean} hasSettings
 * @property {boolean} hasLocations
 * @property {boolean} hasProducts
 * @property {boolean} hasTill
 * @property {boolean} hasPeople
 * @property {{ location: string, name: string }[]} withoutTill The first open stores that have no till.
 * @typedef {{ name: string, isDone: boolean, actions: (kind: string) => unknown }} Step `kind` marks the next step's button.
 */

/** With more stores than this, their tills are connected on the screen "Stores". */
const STORES_OFFERED = 3;

/** A ledger that has sold something stays set up, so it isn't asked again. */
let isSetUp = false;

/**
 * Returns whether a list has a row.
 * @param {string} path
 * @param {string} member
 * @param {import("./data.js").Parameters} [parameters]
 */
const hasAny = async (path, member, parameters) => (await read(path, { ...parameters, page_size: 1 }))[member].length > 0;

/**
 * A ledger is set up once it has products, and a sale, an order or a till at work.
 * @param {boolean} isShown A list that is on the screen stays there, so that nothing jumps.
 * @returns {Promise<Progress | null>} Null if there is nothing to show.
 */
async function loadProgress(isShown) {
  if (isSetUp && !isShown) return null;
  const [{ locations }, hasProducts, ...hasOrders] = await Promise.all([
    read("/v1/location-status", { page_size: 500 }), hasAny("/v1/items", "items"),
    hasAny("/v1/orders", "orders"), hasAny("/v1/orders", "orders", { state: "closed" })]);
  /** @type {API.LocationStatus[]} */
  const places = locations;
  // The search of the journal comes last, because it costs the most.
  isSetUp ||= hasProducts && (hasOrders.includes(true) || places.some(({ facts }) => facts > 0) || await hasAny("/v1/stock-movements", "movements", { kind: "SELL" }));
  if (isSetUp && !isShown) return null;
  const [access] = await Promise.all([may("changeAccess") ? read("/v1/access") : null, loadLocations()]);
  return {
    isSetUp, hasSettings: Boolean(session.settings.currency && session.settings.timeZone), hasLocations: places.length > 0, hasProducts,
    hasTill: places.some(({ connected }) => connected !== null), hasPeople: Boolean(access?.enforced),
    withoutTill: places.filter(lacksTill).slice(0, STORES_OFFERED + 1).map(({ location, name }) => ({ location, name: name || location })),
  };
}

/** Returns the storefront's address. A node that listens on all interfaces has it under the host name of this page. */
function storefrontAddress() {
  if (!brand.storefront) return "/";
  const { host, port } = brand.storefront;
  const isThisHost = ["0.0.0.0", "::", "[::]", "127.0.0.1", "::1", "[::1]", "localhost"].includes(host);
  return `${location.protocol}//${isThisHost ? location.hostname : host.replace(/^[^[].*:.*$/, "[$&]")}:${port}/`;
}

/**
 * @param {string} label
 * @param {string} kind
 */
const storefrontLink = (label, kind) => h("a", { class: `button ${kind}`, href: storefrontAddress(), target: "_blank", rel: "noopener" }, label);

/** Returns a link to the storefront, unless this page has no port of its own. A proxy then hides the public address. */
export const storefrontShortcut = () => (!brand.storefront || location.port !== "") && storefrontLink(t("setupStorefront"), "");

/**
 * Returns the steps that the caller's role allows.
 * @param {Progress} progress
 * @returns {Step[]}
 */
function steps({ hasSettings, hasLocations, hasProducts, hasTill, hasPeople, withoutTill }) {
  const isAdmin = may("changeAccess");
  return [
    isAdmin && { name: "settings", isDone: hasSettings, actions: (/** @type {string} */ kind) => !hasSettings && link("/office/settings?from=today", t("setupOpenSettings"), `button ${kind}`) },
    { name: "stores", isDone: hasLocations, actions: (/** @type {string} */ kind) => button(t(hasLocations ? "setupAddAnother" : "storesAdd"), addStore, { kind }) },
    { name: "products", isDone: hasProducts, actions: (/** @type {string} */ kind) => !hasProducts && [
      link("/office/files?kind=products", t("setupImport"), `button ${kind}`), link("/office/products?new=1", t("setupTypeProduct"), "button")] },
    isAdmin && { name: "till", isDone: hasTill, actions: (/** @type {string} */ kind) => {
      if (withoutTill.length > STORES_OFFERED) return link("/office/stores", t("setupChooseStore"), `button ${kind}`);
      if (!withoutTill.length && !hasTill) return h("span", { class: "muted small" }, t("setupNeedsStore"));
      return withoutTill.map(({ location, name }, index) => button(t("setupConnect", { store: name }), () => connectTill(location), { kind: index ? "" : kind }));
    } },
    { name: "storefront", isDone: false, actions: (/** @type {string} */ kind) => storefrontLink(t("setupOpenStorefront"), kind) },
    isAdmin && { name: "people", isDone: hasPeople, actions: () => !hasPeople && link("/office/people", t("setupGiveAccess"), "button") },
  ].filter(Boolean);
}

/** @param {Progress | null} progress */
function draw(progress) {
  if (!progress) return null;
  const all = steps(progress);
  const next = all.find(({ isDone }) => !isDone);
  return card({ title: t("setupTitle"), lead: t(progress.isSetUp ? "setupFinished" : "setupLead") },
    h("ol", { class: "checklist" }, all.map((step) => h("li", { "data-key": step.name, "data-done": step.isDone },
      h("div", { class: "checklist-text" },
        h("h3", {}, t(`setupStep_${step.name}`), " ", step.isDone && badge("good", t("setupDone"))),
        !step.isDone && h("p", { class: "muted small" }, t(`setupWhy_${step.name}`))),
      h("div", { class: "actions" }, step.actions(step === next ? "primary" : ""))))));
}

/**
 * Returns the region of the checklist, for callers who can set the shop up.
 * @param {import("./view.js").View} view
 */
export function checklist(view) {
  let isShown = false;
  return may("catalogue") && !isSetUp && view.live(() => loadProgress(isShown), (progress) => {
    isShown = progress !== null;
    return draw(progress);
  });
}
