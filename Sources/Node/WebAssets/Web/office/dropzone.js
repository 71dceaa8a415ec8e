// A place on which the user drops a file, or clicks to choose one.
import { h } from "../shared/dom.js";

/**
 * Returns a drop zone that takes one file at a time.
 * @param {{ accept: string, label: string, hint: string }} content
 * @param {(file: File) => Promise<void>} take
 */
export function dropzone({ accept, label, hint }, take) {
  /** @param {File | undefined} file */
  const send = async (file) => {
    if (!file || chooser.disabled) return;
    chooser.disabled = true;
    await take(file);
    chooser.disabled = false;
    chooser.value = "";
  };
  const chooser = h("input", { type: "file", class: "hidden", accept, onchange: () => send(chooser.files[0]) });
  /** @param {DragEvent} event */
  const drag = (event) => {
    event.preventDefault();
    zone.toggleAttribute("data-over", event.type === "dragover");
    if (event.type === "drop") send(event.dataTransfer.files[0]);
  };
  const zone = h("label", { class: "dropzone", ondragover: drag, ondragleave: drag, ondrop: drag },
    h("strong", {}, label), h("span", { class: "muted small" }, hint), chooser);
  return zone;
}
