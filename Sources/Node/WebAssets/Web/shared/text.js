// The reader's language: words, plurals, money, numbers and times.
import { h } from "./dom.js";

const KEY = "estoque.language";
/** Each language has a catalogue in the folder `texts` of `shared` and of every page. */
const LANGUAGES = new Map([["en", "English"], ["pt-BR", "Português"]]);
const primary = (tag) => tag.split("-")[0].toLowerCase();

function remembered() {
  try { return localStorage.getItem(KEY); } catch { return null; }
}

function preferred() {
  for (const tag of navigator.languages ?? []) {
    for (const known of LANGUAGES.keys()) if (primary(known) === primary(tag)) return known;
  }
  return "en";
}

/** Returns the page's texts in a language. Its own catalogue takes precedence over the shared one. */
async function load(tag) {
  const folders = ["shared", document.documentElement.dataset.page];
  const files = await Promise.all(folders.map(async (folder) => (await fetch(`/assets/${folder}/texts/${tag}.json`)).json()));
  return Object.assign({}, ...files.flat());
}

let language = LANGUAGES.has(remembered()) ? remembered() : preferred();
const catalogues = { [language]: await load(language) };
let replaced = {};
/** Takes a shop's own texts, by language and key. */
export function replaceTexts(texts) { replaced = texts; }
/** Returns an entry of the catalogue as it is written. */
export const entry = (key) => replaced[language]?.[key] ?? catalogues[language][key];

/** English as it is written where the reader is: dates and numbers differ. */
const english = (navigator.languages ?? []).find((tag) => /^en\b/i.test(tag)) ?? "en";
const locale = () => (language === "en" ? english : language);

let formats = new Map();
function format(kind, options) {
  const key = JSON.stringify([kind.name, options]);
  if (!formats.has(key)) formats.set(key, new kind(locale(), options));
  return formats.get(key);
}

/** The words for a key, with `{name}` filled in; with `count`, the plural that fits. */
export function t(key, values = {}) {
  let text = entry(key);
  // Nothing is many in both languages, whatever Portuguese's rules for numbers say.
  if (typeof text === "object") text = text[values.count === 0 ? "other" : format(Intl.PluralRules, {}).select(values.count)] ?? text.other;
  return text.replace(/\{(\w+)\}/g, (_, name) => {
    const value = values[name];
    return typeof value === "number" ? number(value) : String(value ?? "");
  });
}

export const hasText = (key) => Object.hasOwn(catalogues[language], key);

/** Returns the text for a key that comes from a server, or the text of `fallback` if the page doesn't know the key. */
export const named = (key, fallback = "unknownValue") => t(hasText(key) ? key : fallback);

export const number = (value, options = {}) => format(Intl.NumberFormat, options).format(value);

/** Decimals by ISO 4217 where they aren't two; what browsers know of is what price tags show. */
const DECIMALS = new Map([
  [0, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF"],
  [3, "BHD IQD JOD KWD LYD OMR TND"],
  [4, "CLF UYW"],
].flatMap(([decimals, currencies]) => currencies.split(" ").map((currency) => [currency, decimals])));

export const decimalsOf = (currency) => DECIMALS.get(currency) ?? 2;

/** A price in minor units of its currency. */
export function money(price, quantity = 1) {
  if (!price) return "";
  const { currency } = price;
  const decimals = decimalsOf(currency);
  try {
    const shown = format(Intl.NumberFormat, { style: "currency", currency }).resolvedOptions().maximumFractionDigits;
    return format(Intl.NumberFormat, {
      style: "currency", currency, minimumFractionDigits: decimals, maximumFractionDigits: decimals,
      trailingZeroDisplay: shown < decimals ? "stripIfInteger" : "auto",
    }).format((price.amount * quantity) / 10 ** decimals);
  } catch {
    return `${price.amount * quantity} ${currency}`;
  }
}

/** What pairs of price and quantity come to, a sum for each currency; nothing unless all have a price. */
export function total(pairs) {
  const amounts = new Map();
  for (const [price, quantity] of pairs) {
    if (!price) return "";
    amounts.set(price.currency, (amounts.get(price.currency) ?? 0) + price.amount * quantity);
  }
  return [...amounts].map(([currency, amount]) => money({ amount, currency })).join(" + ");
}

/** `0.3 s`, `14 s`, `3 min`: an age, in as many digits as it deserves; rounded up, as a bound is. */
export function age(milliseconds) {
  const seconds = milliseconds / 1000;
  if (seconds < 9.95) return `${number(Math.ceil(seconds * 10) / 10, { minimumFractionDigits: 1 })}\u00a0s`;
  if (seconds < 119) return `${number(Math.ceil(seconds))}\u00a0s`;
  return `${number(Math.ceil(seconds / 60))}\u00a0min`;
}

/** `9:05`, for what runs down. */
export function clock(milliseconds) {
  const seconds = Math.max(0, Math.ceil(milliseconds / 1000));
  const rest = String(seconds % 60).padStart(2, "0");
  return seconds < 3600
    ? `${Math.floor(seconds / 60)}:${rest}`
    : `${Math.floor(seconds / 3600)}:${String(Math.floor(seconds / 60) % 60).padStart(2, "0")}:${rest}`;
}

export const dateFormat = (options) => format(Intl.DateTimeFormat, options);
export const time = (date) => format(Intl.DateTimeFormat, { timeStyle: "short" }).format(date);
export const shortDay = (date) => format(Intl.DateTimeFormat, { day: "numeric", month: "short" }).format(date);
export const calendarDay = (date) => format(Intl.DateTimeFormat, { dateStyle: "long" }).format(date);
export const timeOfDay = (date) => format(Intl.DateTimeFormat, { timeStyle: "medium" }).format(date);

/**
 * Returns the name of a time zone if the browser knows it.
 * @param {string | null | undefined} timeZone
 */
export function knownZone(timeZone) {
  try {
    return timeZone && dateFormat({ timeZone }) ? timeZone : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns the parameters of an upload, with the browser's time zone for a file that can create locations.
 * @param {string} kind
 * @param {string} name
 */
export const uploadParameters = (kind, name) => ({ kind, name, ...(kind === "locations" && { time_zone: dateFormat({}).resolvedOptions().timeZone }) });

/**
 * Returns the current day in a time zone, or without one in the browser's, as in 2027-03-04.
 * @param {string | null | undefined} timeZone
 */
export function todayIn(timeZone) {
  const parts = dateFormat({ timeZone: knownZone(timeZone), year: "numeric", month: "2-digit", day: "2-digit" }).formatToParts(new Date());
  return ["year", "month", "day"].map((type) => parts.find((/** @type {{ type: string }} */ part) => part.type === type).value).join("-");
}

const listeners = new Set();
/** Calls back after each change of the language. */
export const onLanguage = (listener) => listeners.add(listener);
export const currentLanguage = () => language;

/** Puts words into what the server sent: `data-text` is content, `data-label` and `data-placeholder` are attributes. */
function translateDocument() {
  document.documentElement.lang = language;
  for (const node of document.querySelectorAll("[data-text]")) node.textContent = t(node.dataset.text);
  for (const node of document.querySelectorAll("[data-label]")) node.setAttribute("aria-label", t(node.dataset.label));
  for (const node of document.querySelectorAll("[data-placeholder]")) node.placeholder = t(node.dataset.placeholder);
  for (const button of document.querySelectorAll("[data-language]")) {
    button.setAttribute("aria-pressed", String(button.dataset.language === language));
  }
}

let chosen = language;

/** Changes the language once its texts have arrived. Without a connection, the page stays as it is. */
async function switchTo(tag) {
  chosen = tag;
  try { catalogues[tag] ??= await load(tag); } catch { return; }
  if (chosen !== tag) return;
  language = tag;
  try { localStorage.setItem(KEY, language); } catch { /* it lasts as long as the page then */ }
  formats = new Map();
  translateDocument();
  for (const listener of listeners) listener();
}

/** Translates the page, and fills the switch with a button for each language. */
export function startLanguage() {
  document.querySelector(".language").append(...[...LANGUAGES].map(([tag, name]) => h("button", {
    type: "button", lang: tag, "data-language": tag, "aria-label": `${name} (${primary(tag).toUpperCase()})`, onclick: () => switchTo(tag),
  }, primary(tag).toUpperCase())));
  translateDocument();
}
