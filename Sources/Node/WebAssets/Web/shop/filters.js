// Categories, filters and sorting. All of it is in the address, so that a link or Back shows the same shelves.
import { get, moment, since } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { settings } from "../shared/settings.js";
import { currentLanguage, t } from "../shared/text.js";

const SORTS = { oldest: "sortUsual", newest: "sortNewest", title: "sortTitle", price: "sortCheapest", price_descending: "sortDearest" };
/** Filters that are offered where the shop names none. */
const FILTERS = 4;
const FACETS_KEPT = 60_000;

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
  return new Map(found.map(([name, values]) => [name, values.sort(compare)]));
}

const isOf = (name) => (attribute) => attribute.startsWith(`${name}:`);
let isOpen = matchMedia("(min-width: 48rem)").matches;

/** The controls above the shelves; `go(path, key)` is told which of them was used. */
export async function filters(wish, go) {
  const category = wish.attributes.filter(isOf(settings.category));
  const [all, within] = await Promise.all([facets({ text: wish.text }), facets({ text: wish.text, attributes: category })]);

  const chip = (label, attribute) => h("a", {
    class: "chip", href: shelfPath({ ...wish, attributes: [attribute] }), "aria-current": attribute === category[0] && "true",
  }, label);
  const select = (key, label, options, chosen, change) => h("div", { class: "field" }, h("label", { for: key }, label),
    h("select", { id: key, "data-key": key, onchange: (event) => go(shelfPath({ ...wish, ...change(event.target.value) }), key) },
      options.map(([value, text]) => h("option", { value, selected: value === chosen }, text))));
  function filter(name, index) {
    const chosen = wish.attributes.find(isOf(name));
    const options = [["", t("filterAny")], ...within.get(name).map((value) => [`${name}:${value}`, value])];
    return select(`filter-${index}`, name, options, chosen, (value) => ({ attributes: [...wish.attributes.filter((one) => one !== chosen), value] }));
  }

  const hasChoice = (name) => within.get(name)?.length > 1;
  const names = settings.filters?.filter(hasChoice)
    ?? [...within.keys()].filter((name) => ![settings.category, "restock"].includes(name) && hasChoice(name)).slice(0, FILTERS);
  const inUse = wish.attributes.length - category.length;
  // The browser tells of a toggle late, maybe after a choice that followed it.
  isOpen = document.querySelector(".filters details")?.open ?? isOpen;
  return h("div", { class: "filters" },
    all.has(settings.category) && h("nav", { class: "chips", "aria-label": t("categories") },
      chip(t("allCategories")), all.get(settings.category).map((value) => chip(value, `${settings.category}:${value}`))),
    h("details", { open: isOpen, ontoggle: (event) => { isOpen = event.target.open; } },
      h("summary", {}, t("filterAndSort"), inUse > 0 && ` (${inUse})`),
      h("div", { class: "filter-fields" }, names.map(filter),
        select("sort", t("sortBy"), Object.entries(SORTS).map(([value, key]) => [value, t(key)]), wish.sort, (sort) => ({ sort })))));
}
