// The tab with today's count list.
import { countList } from "../shared/count-list.js";
import { t } from "../shared/text.js";
import { failureText } from "./answer.js";
import { titleOf } from "./items.js";
import { beep } from "./scanner.js";

/** @type {ReturnType<typeof countList> | null} */
let shown = null;

export function listView() {
  shown = countList(failureText);
  return shown.node;
}

/**
 * Begins the count of a product that was scanned or chosen.
 * @param {string} sku
 */
export function countListed(sku) {
  if (!shown?.open(sku, t("tillNotListed", { title: titleOf(sku) }))) beep();
}
