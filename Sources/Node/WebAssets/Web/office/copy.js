// A secret that the back office shows once, such as a token or a till's command, with a button that copies it.
import { h } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { field } from "./forms.js";
import { button } from "./parts.js";

/**
 * @param {string} label
 * @param {string} text
 * @param {string} hint
 */
export function copyableText(label, text, hint) {
  const control = h("textarea", { class: "token", readonly: true, rows: text.length > 100 ? 5 : 3, spellcheck: "false", onfocus: () => control.select() }, text);
  const status = h("p", { class: "small token-status", role: "status" });
  const copy = async () => {
    control.select();
    // Over plain HTTP a browser offers no clipboard, but the text is now selected.
    status.textContent = t(await navigator.clipboard?.writeText(text).then(() => "peopleCopied", () => null) ?? "peopleCopyByHand");
  };
  return h("div", { class: "form" }, field(label, control, hint), h("div", { class: "actions" }, button(t("peopleCopy"), copy, { kind: "primary" }), status));
}
