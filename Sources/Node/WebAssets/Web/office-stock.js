// The back office's screen "Stock".
import { t } from "./text.js";

/** @param {import("./office-view.js").View} view */
export function show(view) {
  view.title(t("officeScreen_stock"));
}
