// Tells a customer that a cart has units which only an offline store can promise, so that its order will be a request.
import { h } from "../shared/dom.js";
import { placesOf, titleOf } from "./lines.js";
import { t } from "../shared/text.js";

/** A notice about the waiting units among some lines. */
export class RequestNotice {
  /** The element is empty while every unit is reserved. */
  node = h("div", { class: "request-notice", role: "status" });

  /** @returns {boolean} */
  get isShown() { return this.node.hasChildNodes(); }

  /**
   * @param {{ sku: string, location: string, waiting?: number }[]} lines
   * @returns {void}
   */
  show(lines) {
    const waiting = lines.filter((line) => line.waiting);
    const titles = [...new Set(waiting.map(({ sku }) => titleOf(sku)))].join(", ");
    const texts = waiting.length ? [t("cannotPromise", { place: placesOf(waiting), titles }), t("willBeRequest")] : [];
    // A screen reader would announce the same text again if it were replaced.
    if (texts.join("") !== this.node.textContent) this.node.replaceChildren(...texts.map((text) => h("p", {}, text)));
  }
}
