// Short labels for the ledger's refusals, and the rule for showing a server's own text.
import { currentLanguage, named } from "./text.js";

/**
 * Returns the label of a refusal in the reader's language, or a general label if the reason is unknown.
 * @param {string} reason
 * @returns {string}
 */
export function reasonLabel(reason) {
  // HTTP has its own name for MALFORMED.
  return named(`reason_${reason === "INVALID_ARGUMENT" ? "MALFORMED" : reason}`, "reasonOther");
}

/**
 * Splits a correction's reason, such as "REVERSAL:1042", into its code and the entry that it names.
 * @param {string | null | undefined} reason
 * @returns {{ code: string, entry?: string }}
 */
export function splitReason(reason) {
  const [, code = reason ?? "", entry] = /^([A-Z_]+):(\d+)$/.exec(reason ?? "") ?? [];
  return { code, entry };
}

const FLAG_OR_CODE = /(?<![\w-])--[a-z]|\b[A-Z]+(?:_[A-Z]+)+\b/;

/**
 * Returns a server's message if the page may show it. Servers write English, often for a terminal,
 * so the message is shown only on an English page, and only if it has no flag and no error code.
 * @param {string | null | undefined} message
 * @returns {string | null}
 */
export const presentable = (message) => (message && currentLanguage() === "en" && !FLAG_OR_CODE.test(message) ? message : null);
