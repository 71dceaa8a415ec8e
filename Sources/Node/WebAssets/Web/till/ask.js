// Questions to the person at the till, and the place to which the keyboard goes back.
import { openDialog } from "../shared/dialog.js";
import { h } from "../shared/dom.js";
import { wholeUnit } from "../shared/measure.js";
import { t } from "../shared/text.js";
import { lineText } from "./measure.js";
import { agent } from "./status.js";

/** On a touch screen the search field would bring up a keyboard over the slip. */
export function home() {
  document.getElementById(matchMedia("(pointer: coarse)").matches ? "main" : "query").focus({ preventScroll: true });
}

let end = null;
/** Answers the open question with no. */
export const dismiss = () => end?.(null);

export const field = (label, control) => h("label", { class: "field" }, t(label), control);

/** What the named fields say once the person agrees, else null. Without fields, Enter is no. */
export function question(title, yes, ...parts) {
  dismiss();
  return new Promise((resolve) => {
    const onsubmit = (event) => { event.preventDefault(); end(Object.fromEntries(new FormData(event.target))); };
    const dialog = openDialog({ title, kind: "question", oncancel: dismiss },
      h("form", { onsubmit, autocomplete: "off" }, parts,
        h("div", { class: "buttons" },
          h("button", { type: "button", class: "button", onclick: dismiss }, t("tillCancel")),
          h("button", { class: "button primary" }, t(yes)))));
    end = (answer) => { end = null; dialog.remove(); home(); resolve(answer); };
  });
}

/** Beyond it a quantity is asked about, also in a shop that has set no bound. */
export const bound = (measure) => (agent.status?.quantityBound || 999) * wholeUnit(measure);

/** The largest number that a quantity field accepts. No barcode is as short as five digits. */
export const quantityMax = (measure) => Math.max(99_999 * wholeUnit(measure), bound(measure));

/** Whether the quantities of these lines are meant. */
export async function areMeant(lines) {
  const unusual = lines.filter((line) => Math.abs(line.quantity) > bound(line));
  return unusual.length === 0 || Boolean(await question(t("tillReally"), "tillYesReally",
    h("ul", {}, unusual.map((line) => h("li", {}, lineText(line, line.title))))));
}
