// Translates the import's findings. The server reports them as `estoque import` does: in English, and with flags.
// Only the flags and the field names are stable, so nothing here depends on the wording of a message.
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { presentable } from "../shared/reasons.js";
import { named, t } from "../shared/text.js";

/** @typedef {{phase: string, message?: string, report?: {understood?: string | null, cameBefore?: string | null}}} ImportState */

/** For each flag that a message may recommend, the key of the text that points to the same option on the page. */
const QUESTIONS = new Map([
  ["--decimal", "importAskDecimal"], ["--map", "importAskColumns"], ["--import-id", "importAskDelivery"],
  ["--accept-short-history", "importAskHistory"], ["--new-codes", "importAskZeros"], ["--per-size", "importAskSizes"],
]);

/** The fields whose values are fixed words, not the shop's own data. */
const ENUMERATED = ["state", "kind", "online"];

/**
 * Returns a general text, followed by the server's message if the page may show it.
 * @param {string} key
 * @param {string | undefined} message
 * @returns {string}
 */
const withCause = (key, message) => [t(key), presentable(message)].filter(Boolean).join("\n\n");

/**
 * Returns what staff must decide or correct before the file can be checked.
 * @param {string} message
 * @returns {string}
 */
export function question(message) {
  if (message.includes("--at")) return t("importAskLocation");
  const [, name, column] = /--map "([^"]+)=([a-z_]+)"/.exec(message) ?? [];
  if (column) return t(column === "receive" ? "importAskQuantity" : "importAskColumn", { name, column });
  const [, key] = [...QUESTIONS].find(([flag]) => message.includes(flag)) ?? [];
  return key ? t(key) : withCause("importAskOther", message);
}

/**
 * Returns the paragraphs that say how a file was read, and why its check or import stopped.
 * @param {ImportState} state
 * @returns {HTMLElement[]}
 */
export function notes({ phase, message, report }) {
  const { understood, cameBefore } = report ?? {};
  const problem = phase === "asks" || phase === "stopped" ? message : null;
  const originals = [understood, cameBefore, problem].filter(Boolean);
  const remarks = [
    understood && (presentable(understood) ?? t("importUnderstood")),
    originals.some((text) => text.includes("--sheet NAME")) && t("importOtherSheets"),
    cameBefore && t("importCameBefore"),
  ];
  const notice = phase === "stopped" ? withCause("importStopped", message) : phase === "asks" && question(message ?? "");
  // The server's text names the lines and values concerned, so it stays available as a file.
  const details = `data:text/plain;charset=utf-8,${encodeURIComponent(`${originals.join("\n")}\n`)}`;
  return [
    ...remarks.filter(Boolean).map((text) => h("p", { class: "understood" }, text)),
    notice && h("p", { class: "notice", role: "alert" }, notice),
    originals.length > 0 && h("p", {}, h("a", { href: details, download: "import.txt" }, t("importDetails"))),
  ].filter(Boolean);
}

/**
 * Translates one change of a dry run, which the server writes as "FIELD OLD → NEW".
 * @param {string} change
 * @returns {string}
 */
export function changeText(change) {
  const [field] = change.split(" ", 1);
  const values = change.slice(field.length + 1);
  const shown = ENUMERATED.includes(field) ? values.replace(/\w+/g, (word) => named(`importValue_${word.toLowerCase()}`)) : values;
  return `${named(`importField_${field}`, "importFieldOther")}: ${shown}`;
}

/**
 * Returns the stock before or after a dry run's movement, which the server writes as decimal text for a measured item.
 * @param {{before: number | string, after: number | string, unit?: string, decimals?: number}} movement
 * @param {"before" | "after"} moment
 * @returns {string}
 */
export const movedStock = (movement, moment) => formatQuantity(Number(String(movement[moment]).replace(".", "")), movement);

/**
 * Returns the values and labels of what a column for each store or size can mean in a kind of file.
 * @param {string} kind
 * @returns {string[][]}
 */
export const spreadChoices = (kind) => [["", t("importSpreadNone")],
  ...(kind === "stock" ? ["opening", "receive", "adjust"] : ["price"]).map((name) => [name, t(`importSpread_${name}`)])];

/**
 * Returns the name of a changed record. The server names a store's price "SKU at LOCATION".
 * @param {{noun: string, name: string}} change
 * @returns {string}
 */
export const changeName = ({ noun, name }) => (noun === "offer" ? name.replace(/ at (?=\S+$)/, " @ ") : name);
