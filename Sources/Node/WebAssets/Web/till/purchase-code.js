// Opens a purchase order by its number, or by the key that is printed on its invoice.
import { refuse } from "./answer.js";
import { pick } from "./slip.js";
import { slip } from "./state.js";
import { openTransfer } from "./transfer.js";
import { askWaiting, cards } from "./waiting.js";

const ORDER_NUMBER = /^PO[1-9]\d*$/;
/** The access key of an NF-e, in which the supplier's CNPJ may have letters. */
const INVOICE_KEY = /^\d{6}[0-9A-Z]{12}\d{26}$/;

/**
 * A key is printed in groups of four digits, and staff may type it that way.
 * @param {string} text
 * @returns {string}
 */
const normalized = (text) => text.replace(/\s/g, "").toUpperCase();

/**
 * Returns whether a text has the form of an order's number or an invoice's key. Under Return, a number is a customer's.
 * @param {string} text
 * @returns {boolean}
 */
export const isPurchaseCode = (text) => INVOICE_KEY.test(normalized(text)) || (slip.mode !== "return" && ORDER_NUMBER.test(normalized(text)));

/**
 * @param {string} text
 * @returns {Promise<boolean>} Whether the text names an order that the store expects.
 */
export async function takePurchaseCode(text) {
  if (!isPurchaseCode(text)) return false;
  await askWaiting(true);
  const code = normalized(text);
  const card = cards.receive.find((one) => one.id === code || one.invoices.includes(code));
  if (!card) return false;
  pick("receive");
  const draft = slip.transfer;
  if (draft?.id === card.id) return true;
  if (draft?.lines.some((line) => line.quantity + line.damaged > 0)) refuse("tillFinishDelivery", draft);
  else await openTransfer(card, false);
  return true;
}
