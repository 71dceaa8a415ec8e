// Fields of the screen "Settings" that hold more than a text: time zone, currency, logo, hosts of pictures and periods.
import { h } from "../shared/dom.js";
import { currentLanguage, t } from "../shared/text.js";
import { field, input, Invalid, select } from "./forms.js";
import { button, notice } from "./parts.js";

/** The ledger's limits. */
const LOGO_BYTES_MAX = 65_536;
const HOSTS_BYTES_MAX = 1024;
/** Enough for a sharp logo in the header, on any screen. */
const LOGO_BOX = { width: 512, height: 192 };
const ORIGIN = /^https?:\/\/[a-z0-9-]+(\.[a-z0-9-]+)*(:\d{1,5})?$/;
/** The minutes of each unit, the longest first. */
const UNITS = { days: 1440, hours: 60, minutes: 1 };

/** @type {(kind: "timeZone" | "currency") => string[]} */
const supported = (kind) => /** @type {any} */ (Intl).supportedValuesOf(kind);

/** Returns the browser's time zone, or UTC if it has none with a name. */
export function browserZone() {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  return timeZone?.includes("/") && timeZone !== "Etc/Unknown" ? timeZone : "UTC";
}

/**
 * Returns a drop-down of time zones. Each label starts with the city, so that typing its name finds it.
 * @param {string} value
 * @param {string} [none] The label of the option without a zone, if there is one.
 */
export function zoneSelect(value, none) {
  const options = [...new Set([...supported("timeZone"), "UTC", value])].filter(Boolean).map((zone) => {
    const parts = zone.replaceAll("_", " ").split("/");
    return [zone, parts.length > 1 ? `${parts.at(-1)} (${parts[0]})` : zone];
  }).sort((one, other) => one[1].localeCompare(other[1]));
  return select("timeZone", [...(none ? [["", none]] : []), ...options], { value });
}

/**
 * @param {string} value
 * @param {boolean} required
 */
export function currencySelect(value, required) {
  const names = new Intl.DisplayNames(currentLanguage(), { type: "currency" });
  const codes = [...new Set([...supported("currency"), value])].filter(Boolean).sort();
  return select("currency", [...(value ? [] : [["", t("settingsChoose")]]), ...codes.map((code) => [code, `${code} · ${names.of(code)}`])], { value, required });
}

/**
 * Draws a picture small enough for the ledger, and returns the canvas and its file in base64.
 * Drawing also drops what else the file holds, such as the place of a photo.
 * @param {File} file
 */
async function scaled(file) {
  const picture = await createImageBitmap(file);
  for (let scale = Math.min(1, LOGO_BOX.width / picture.width, LOGO_BOX.height / picture.height); ; scale *= 0.8) {
    /** @type {HTMLCanvasElement} */
    const canvas = h("canvas", {
      width: Math.ceil(picture.width * scale), height: Math.ceil(picture.height * scale), role: "img", "aria-label": t("settingsLogoChosen") });
    const context = canvas.getContext("2d");
    context.imageSmoothingQuality = "high";
    context.drawImage(picture, 0, 0, canvas.width, canvas.height);
    for (const type of ["image/png", "image/webp"]) {
      const base64 = canvas.toDataURL(type).split(",")[1];
      if (base64.length * 3 / 4 <= LOGO_BYTES_MAX) return { canvas, base64 };
    }
  }
}

/**
 * Returns the field of the logo. `get` gives the new file in base64, "" to remove the logo, or undefined to keep it.
 * @param {string | null} current The address of the logo in use.
 * @param {boolean} isRemovable
 * @param {string} hint
 * @param {() => void} onChange
 */
export function logoField(current, isRemovable, hint, onChange) {
  /** @type {Promise<string | undefined>} */
  let chosen = Promise.resolve(undefined);
  const preview = h("div", { class: "logo-preview", "aria-live": "polite" });
  const remove = button(t("settingsLogoRemove"), () => {
    chosen = Promise.resolve("");
    control.value = "";
    preview.replaceChildren();
    control.focus();
    onChange();
  }, { kind: "quiet" });
  if (current) preview.append(h("img", { src: current, alt: t("settingsLogoCurrent") }), isRemovable ? remove : "");
  /** @type {HTMLInputElement} */
  const control = h("input", { type: "file", accept: "image/png,image/jpeg,image/webp", onchange: () => {
    const [file] = control.files;
    if (!file) return;
    const earlier = chosen;
    chosen = earlier.then(() => scaled(file)).then(({ canvas, base64 }) => {
      preview.replaceChildren(canvas, remove);
      return base64;
    }, () => {
      control.value = "";
      preview.querySelector(".notice")?.remove();
      preview.append(notice("bad", t("settingsLogoUnreadable", { name: file.name })));
      return earlier;
    });
  } });
  const node = field(t("settingsLogo"), control, hint);
  control.before(preview);
  return { node, get: () => chosen };
}

/**
 * Returns the field of the hosts of pictures. `get` gives their origins, and also takes the whole address of a picture.
 * @param {string[]} hosts
 * @param {string} hint
 */
export function hostsField(hosts, hint) {
  /** @type {HTMLTextAreaElement} */
  const control = h("textarea", { rows: 2, spellcheck: "false", autocapitalize: "none", placeholder: "https://images.example.com" }, hosts.join("\n"));
  /** @param {string} text */
  const origin = (text) => {
    try {
      const found = new URL(text.includes("://") ? text : `https://${text}`).origin;
      if (ORIGIN.test(found) && /[.:]/.test(text)) return found;
    } catch { /* The message below covers it. */ }
    throw new Invalid(t("settingsBadHost", { text }), control);
  };
  const get = () => {
    const all = [...new Set(control.value.split(/[,;]?(?:\s+|$)/).filter(Boolean).map(origin))].join(" ");
    if (all.length > HOSTS_BYTES_MAX) throw new Invalid(t("settingsManyHosts"), control);
    return all;
  };
  return { node: field(t("settingsHosts"), control, hint), get };
}

/**
 * Returns a field for a period, with its unit. `get` gives the minutes, or 0 if the field is empty.
 * @param {string} label
 * @param {number} minutes
 * @param {{ hint: string, daysMax: number, onlyDays?: boolean }} options
 */
export function periodField(label, minutes, { hint, daysMax, onlyDays = false }) {
  const [, size] = Object.entries(UNITS).find(([, length]) => minutes % length === 0);
  const control = input("", { value: minutes ? minutes / size : "", inputmode: "numeric", maxlength: 6 });
  const unit = select("", Object.entries(UNITS).map(([name, length]) => [String(length), t(`settingsUnit_${name}`)]),
    { value: String(size), "aria-label": t("settingsUnitOf", { label }) });
  const node = field(label, control, hint);
  const pair = h("div", { class: "period" });
  control.replaceWith(pair);
  pair.append(control, onlyDays ? t("settingsUnit_days") : unit);
  const get = () => {
    const text = control.value.trim();
    const total = Number(text) * Number(unit.value);
    if (text && (!/^\d+$/.test(text) || !total || total > daysMax * UNITS.days)) throw new Invalid(t("settingsBadPeriod", { days: daysMax }), control);
    return total;
  };
  return { node, get };
}
