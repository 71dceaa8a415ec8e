// The back office's screens, and the menu that leads to them.
import { h, s } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { may } from "./data.js";

/**
 * `/office/NAME` is shown by `show` in NAME.js.
 * @typedef {object} Screen
 * @property {string} name
 * @property {string} [icon]
 * @property {string} [under] The entry of the menu that stands for a screen without one of its own.
 * @property {API.Caller["may"][number]} [needs]
 */

/** @type {Record<string, Screen[]>} The groups of the menu, of which the first has no heading. */
const GROUPS = {
  "": [
    { name: "today", icon: "M3 10l7-6.5 7 6.5M5 8.5V16h10V8.5" },
    { name: "orders", icon: "M4 7h12l1 10H3zM7 9V6a3 3 0 016 0v3" },
    { name: "conflicts", icon: "M10 3l8 14H2zM10 8.5v3.5M10 14.5h.1" },
  ],
  inventory: [
    { name: "products", icon: "M3 3h6.5l7.5 7.5-6.5 6.5L3 9.5zM6.5 6.5h.1" },
    { name: "stock", icon: "M10 2.5l7 3.5v8l-7 3.5-7-3.5V6zM3 6l7 3.5L17 6M10 9.5v8" },
    { name: "transfers", icon: "M3 6.5h13M13 3l3.5 3.5L13 10M17 13.5H4M7 10l-3.5 3.5L7 17" },
    { name: "counts", icon: "M4 3h12v14H4zM7 10l2 2 4-4.5" },
    { name: "receiving", under: "stock" },
    { name: "receipts", under: "stock" },
  ],
  buying: [
    { name: "reorder", icon: "M16.5 10a6.5 6.5 0 11-2-4.7M15 2.5v3.5h-3.5M10 7.5v5M7.5 10h5" },
    { name: "purchases", icon: "M2.5 5h9v8.5h-9zM11.5 8h3.5l2.5 3v2.5h-6M5.5 16h.1M14.5 16h.1" },
    { name: "invoices", icon: "M4.5 2.5h11v15l-2.75-1.5L10 17.5 7.25 16 4.5 17.5zM7.5 7h5M7.5 10.5h5" },
    { name: "suppliers", icon: "M3 17V8l4.5 2.5V8l4.5 2.5V3h5v14z" },
  ],
  analysis: [
    { name: "reports", icon: "M3 3v14h14M7 13.5V10M11 13.5V5.5M15 13.5V8" },
    { name: "costs", icon: "M2.5 5.5h15v9h-15zM10 8a2 2 0 100 4 2 2 0 000-4M5 10h.1M15 10h.1" },
  ],
  administration: [
    { name: "stores", icon: "M2.5 8L4 3h12l1.5 5zM4 8v9h12V8M8 17v-5h4v5" },
    { name: "people", icon: "M10 3a3 3 0 100 6 3 3 0 000-6M4 17c0-7 12-7 12 0", needs: "readAccess" },
    { name: "files", icon: "M5 2.5h6l4 4v11H5zM11 2.5v4h4", needs: "imports" },
    { name: "settings", icon: "M3 6h8M15 6h2M3 14h2M9 14h8M13 4a2 2 0 100 4 2 2 0 000-4M7 12a2 2 0 100 4 2 2 0 000-4", needs: "catalogue" },
  ],
};

/** @param {Screen} screen */
const isAllowed = ({ needs }) => !needs || may(needs);

/**
 * Returns the screen with this name, unless the caller's role doesn't include it.
 * @param {string} name
 */
export const screenNamed = (name) => Object.values(GROUPS).flat().find((screen) => screen.name === name && isAllowed(screen));

/** @param {string} shown The name of the screen that is shown. */
export function menuList(shown) {
  const active = screenNamed(shown)?.under ?? shown;
  /** @param {Screen} screen */
  const entry = ({ name, icon }) => h("li", {}, h("a", { href: name === "today" ? "/office" : `/office/${name}`, "aria-current": name === active && "page" },
    s("svg", { viewBox: "0 0 20 20", "aria-hidden": "true" }, s("path", { d: icon })), t(`officeScreen_${name}`)));
  return h("ul", {}, Object.entries(GROUPS).map(([group, screens]) => {
    const entries = screens.filter((screen) => !screen.under && isAllowed(screen));
    return entries.length > 0 && h("li", {}, group !== "" && h("span", {}, t(`officeGroup_${group}`)), h("ul", {}, entries.map(entry)));
  }));
}
