// The tab with today's count list.
import { countList } from "../shared/count-list.js";
import { failureText, refuse } from "./answer.js";
import { titleOf } from "./items.js";
import { tell } from "./state.js";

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
  if (shown?.open(sku)) tell(null);
  else refuse("tillNotListed", { title: titleOf(sku) });
}
