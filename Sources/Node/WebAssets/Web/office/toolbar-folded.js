// A toolbar whose further filters fold away on a phone, where they would push the data off the screen.
import { h, say } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { toolbar } from "./forms.js";
import { button } from "./parts.js";

/**
 * Returns a toolbar with a button that shows the further fields on a narrow screen, and counts those that are set.
 * @param {import("./view.js").View} view
 * @param {unknown} main The fields that always show.
 * @param {unknown[]} further Fields whose controls are named after parameters of the URL's query.
 */
export function foldedToolbar(view, main, ...further) {
  const folded = h("div", { class: "folded" }, further);
  const toggle = button("", () => { toggle.ariaExpanded = String(toggle.ariaExpanded !== "true"); }, { kind: "unfold", "aria-expanded": "false" });
  const recount = () => {
    const count = [...folded.querySelectorAll("input, select")].filter(({ name }) => view.query[name]).length;
    say(toggle, count ? t("stockFiltersSet", { count }) : t("stockFilters"));
  };
  folded.addEventListener("change", recount);
  recount();
  return toolbar(main, toggle, folded);
}
