// Translates the import's findings. The server reports them as `estoque import` does: in English, and with flags.
// Only the flags and the field names are stable, so nothing here depends on the wording of a message.
import { formatQuantity } from "../shared/measure.js";
import { presentable, reasonLabel } from "../shared/reasons.js";
import { hasText, named, t } from "../shared/text.js";

/** For each flag that a message may recommend, the key of the text that points to the same option on the page. */
const QUESTIONS = new Map([
  ["--decimal", "importAskDecimal"], ["--map", "importAskColumns"], ["--import-id", "importAskDelivery"],
  ["--accept-short-history", "importAskHistory"], ["--new-codes", "importAskZeros"], ["--per-size", "importAskSizes"],
  ["--encoding", "importAskEncoding"],
]);

/** The fields whose values are fixed words, not the shop's own data. */
const ENUMERATED = ["state", "kind", "online"];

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
  return key ? t(key) : [t("importAskOther"), presentable(message)].filter(Boolean).join("\n\n");
}

/**
 * Returns why a line was refused.
 * @param {string} reason
 */
export const rejection = (reason) => (hasText(`importWhy_${reason}`) ? t(`importWhy_${reason}`) : reasonLabel(reason));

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
