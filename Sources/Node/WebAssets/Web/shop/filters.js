// Categories, filters and sorting. All of it is in the address, so that a link or Back shows the same shelves.
import { get, moment, since } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { swatch } from "./pictures.js";
import { settings } from "../shared/settings.js";
import { currentLanguage, t } from "../shared/text.js";

const SORTS = { oldest: "sortUsual", newest: "sortNewest", title: "sortTitle", price: "sortCheapest", price_descending: "sortDearest" };
/** Filters that are offered where the shop names none. */
const FILTERS = 4;
const FACETS_KEPT = 60_000;
/** A filter with more values than this begins folded. */
const UNFOLDED_MAX = 10;
/** Sizes of clothes from small to large, in English and Brazilian letters. */
const SIZES = ["XXS", "XS", "PP", "S", "P", "M", "L", "G", "XL", "GG", "XXL", "XG", "XGG"];

/** What the address asks for; attributes are `name:value`. */
export function wanted() {
  const query = new URLSearchParams(location.search);
  const sort = query.get("sort");
  return { text: query.get("q")?.trim() ?? "", attributes: query.getAll("attribute"), sort: Object.hasOwn(SORTS, sort) ? sort : "oldest" };
}

const parameters = ({ text, attributes = [], sort = "oldest" }) => [
  ["q", text], ...attributes.map((one) => ["attribute", one]), ["sort", sort !== "oldest" && sort],
].filter(([, value]) => value).map(([name, value]) => `${name}=${encodeURIComponent(value)}`);

export const shelfPath = (wish) => `/?${parameters(wish).join("&")}`.replace(/\?$/, "");
export const itemsPath = (wish) => `/v1/items?${["match=forgiving", ...parameters(wish)].join("&")}`;

const known = new Map();

/** The values of each attribute among what is wished for; without an answer the shelves do without. */
async function facets(wish) {
  const path = `${itemsPath(wish)}&page_size=1&facets=true`;
  if (!known.has(path) || since(known.get(path).at) > FACETS_KEPT) known.set(path, { at: moment(), answer: get(path) });
  const found = Object.entries(await known.get(path).answer.then(({ data }) => data.facets, () => ({})));
  if (found.length === 0) known.delete(path);
  const { compare } = new Intl.Collator(currentLanguage(), { numeric: true });
  const rank = (value) => SIZES.indexOf(value.toUpperCase()) + 1 || SIZES.length + 1;
  return new Map(found.map(([name, values]) => [name, values.sort((one, other) => rank(one) - rank(other) || compare(one, other))]));
}

const isOf = (name) => (attribute) => attribute.startsWith(`${name}:`);
const valueOf = (attribute) => attribute.slice(attribute.indexOf(":") + 1);

/** Whether the customer has left each folding part open, by its `data-fold`. */
const folds = new Map();

/** The controls around the shelves; `go(path, key)` is told which of them was used. */
export async function filters(wish, go) {
  const category = wish.attributes.filter(isOf(settings.category));
  const [all, within] = await Promise.all([facets({ text: wish.text }), facets({ text: wish.text, attributes: category })]);
  // The browser tells of a toggle late, maybe after a choice that followed it, so the page is asked.
  for (const node of document.querySelectorAll("[data-fold]")) folds.set(node.dataset.fold, node.open);
  const fold = (key, isOpen, ...children) => h("details", { "data-fold": key, open: folds.get(key) ?? isOpen }, children);

  /** A button that replaces one attribute of the wish with another; either may be missing. */
  const change = (key, removed, added, attributes, ...children) => h("button", {
    type: "button", class: "chip", "data-key": key, ...attributes,
    onclick: () => go(shelfPath({ ...wish, attributes: [...wish.attributes.filter((one) => one !== removed), added] }), key),
  }, children);

  function filter(name) {
    const chosen = wish.attributes.find(isOf(name));
    const buttons = within.get(name).map((value) => {
      const attribute = `${name}:${value}`;
      const isChosen = attribute === chosen;
      return change(`filter ${attribute}`, chosen, !isChosen && attribute, { "aria-pressed": String(isChosen) }, swatch({ name, value }), value);
    });
    return fold(`filter ${name}`, buttons.length <= UNFOLDED_MAX,
      h("summary", {}, h("span", { class: "filter-name" }, name), h("span", { class: "muted" }, chosen ? valueOf(chosen) : t("filterAny"))),
      h("div", { class: "chips", role: "group", "aria-label": name }, buttons));
  }

  const link = (label, attribute) => h("a", {
    href: shelfPath({ ...wish, attributes: [attribute] }), "aria-current": attribute === category[0] && "true",
  }, label);
  const hasChoice = (name) => within.get(name)?.length > 1;
  const names = settings.filters?.filter(hasChoice)
    ?? [...within.keys()].filter((name) => ![settings.category, "restock"].includes(name) && hasChoice(name)).slice(0, FILTERS);
  const inUse = wish.attributes.filter((one) => !category.includes(one));
  return [
    all.has(settings.category) && h("nav", { class: "categories", "aria-label": t("categories") },
      link(t("allCategories")), all.get(settings.category).map((value) => link(value, `${settings.category}:${value}`))),
    h("div", { class: "sort" }, h("label", { for: "sort" }, t("sortBy")),
      h("select", { id: "sort", "data-key": "sort", onchange: (event) => go(shelfPath({ ...wish, sort: event.target.value }), "sort") },
        Object.entries(SORTS).map(([value, key]) => h("option", { value, selected: value === wish.sort }, t(key))))),
    names.length > 0 && h("div", { class: "filters" }, fold("filters", matchMedia("(min-width: 60rem)").matches,
      h("summary", {}, t("filterAndSort"), inUse.length > 0 && ` (${inUse.length})`), names.map(filter))),
    inUse.length > 0 && h("div", { class: "chips in-use" },
      inUse.map((one) => change(`remove ${one}`, one, null, { "aria-label": t("removeItem", { title: valueOf(one) }) }, valueOf(one)))),
  ].filter(Boolean);
}
