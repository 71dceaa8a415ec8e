// Translates the import's findings. The server reports them as `estoque import` does: in English.
// Only the reasons and the field names are stable, so nothing here depends on the wording of a message.
import { formatQuantity } from "../shared/measure.js";
import { reasonLabel } from "../shared/reasons.js";
import { hasText, named, number, t } from "../shared/text.js";

/** The fields whose values are fixed words, not the shop's own data. */
const ENUMERATED = ["state", "kind", "online"];

const AMOUNT = /\b(\d+(?:\.(\d+))?) ([A-Z]{3})\b/g;

/** @type {(match: string, amount: string, decimals: string | undefined, currency: string) => string} */
const localAmount = (_, amount, decimals, currency) => number(amount, { style: "currency", currency, minimumFractionDigits: decimals?.length ?? 0 });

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
  if (field === "options") return `${t("importField_options")}: ${values.replaceAll("=", " ").replaceAll("|", ", ")}`;
  if (/^(price|cost|unit_cost)$/.test(field)) return `${named(`importField_${field}`, "importFieldOther")}: ${values.replace(AMOUNT, localAmount)}`;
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
 * Returns the name of a changed record. The server names a store's price "SKU at LOCATION".
 * @param {{noun: string, name: string}} change
 * @returns {string}
 */
export const changeName = ({ noun, name }) => (noun === "offer" ? name.replace(/ at (?=\S+$)/, " @ ") : name);
