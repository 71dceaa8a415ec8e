// Knows which forms hold work that isn't saved, so that nothing discards it without asking.

/** @type {WeakMap<Element, () => boolean>} For each form, whether it has been edited. */
const watched = new WeakMap();
/** Searches and single choices are left out, because they are no loss. */
const TYPED = 'textarea, input:not([type="search"], [type="radio"], [type="checkbox"], [readonly])';

/**
 * Starts to follow the edits of a form, and returns the function that declares them saved.
 * @param {HTMLFormElement} form
 * @param {() => boolean} isRetained Whether the form's values survive it, as a write of unknown outcome does.
 */
export function watchEdits(form, isRetained) {
  /** @type {Map<HTMLInputElement, string>} The value of each field before the user came to it. */
  const before = new Map();
  let isMarked = false;
  for (const name of ["focusin", "beforeinput"]) {
    form.addEventListener(name, ({ target }) => {
      const control = /** @type {HTMLInputElement} */ (target);
      if (control.matches(TYPED) && !before.has(control)) before.set(control, control.value);
    });
  }
  form.addEventListener("edit", () => { isMarked = true; });
  watched.set(form, () => !isRetained() && (isMarked || [...before].some(([control, value]) => control.isConnected && control.value !== value)));
  return () => {
    before.clear();
    isMarked = false;
  };
}

/**
 * Records an edit that no field shows, such as a line that was added or removed.
 * @param {Element} node Any part of the form.
 */
export const markEdited = (node) => node.dispatchEvent(new Event("edit", { bubbles: true }));

/** @param {Element} root */
export const hasEdits = (root) => [...root.querySelectorAll("form")].some((form) => watched.get(form)?.());
