// A barcode scanner is a keyboard: it types a code and Enter, wherever the focus is, faster than any hand.
import { isSeparator, literal, readingsOf, SEPARATOR } from "./keystrokes.js";

/** Longer than a scanner waits between two keys, in milliseconds. */
const PACE = 50;
/** No hand types so many keys in a row at that pace. */
const LEAST = 4;

/** The keys that only change the next one. Windows reports AltGr as Control and AltGraph. */
const MODIFIERS = ["Shift", "CapsLock", "NumLock", "Control", "Alt", "AltGraph"];

/**
 * Calls back with each scan; fields that had the focus are as they were before.
 * @param {(readings: import("./keystrokes.js").Readings) => void} scanned
 */
export function startScanner(scanned) {
  /** @type {import("./keystrokes.js").Stroke[]} */
  let strokes = [];
  /** The number of a character so far, which a scanner may type on the keypad while it holds Alt. */
  let digits = "";
  let last = -Infinity;
  const before = new Map();
  document.addEventListener("keydown", (event) => {
    const { key = "", code = "", shiftKey, ctrlKey, altKey, target } = event;
    if (event.timeStamp - last >= PACE) [strokes, digits] = [[], ""];
    last = event.timeStamp;
    if (strokes.length === 0 && !digits) before.clear();
    if (target.matches("input:not([type=radio]), select") && !before.has(target)) before.set(target, target.value);
    const isAltGraph = event.getModifierState?.("AltGraph") || (ctrlKey && altKey);
    if (altKey && !isAltGraph && /^Numpad\d$/.test(code)) {
      digits += code.at(-1);
      event.preventDefault();
      return;
    }
    if (digits) strokes.push(literal(String.fromCharCode(Number(digits))));
    digits = "";
    if (MODIFIERS.includes(key)) return;
    if (strokes.length > 0 && isSeparator(event)) {
      strokes.push(literal(SEPARATOR));
      event.preventDefault();
    // Keepers of passwords type as fast as scanners.
    } else if (event.repeat || ((ctrlKey || altKey) && !isAltGraph) || event.metaKey || target.type === "password") {
      strokes = [];
    } else if (key === "Enter" || key === "Tab") {
      const read = strokes;
      strokes = [];
      if (read.length < LEAST) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      for (const [field, value] of before) {
        field.value = value;
        for (const kind of ["input", "change"]) field.dispatchEvent(new Event(kind, { bubbles: true }));
      }
      scanned(readingsOf(read));
    // While an accent waits for its letter, some systems report the next key as "Process".
    } else if (key.length === 1 || key === "Dead" || key === "Process") {
      strokes.push({ key, code, shiftKey, isAltGraph });
      if (target.matches("input:not([type=radio])") || strokes.length === 1) return;
      // A blank would press the button that has the focus, and a slash go to the search.
      event.preventDefault();
      event.stopImmediatePropagation();
    }
  }, true);
}

/** Heard by who looks at the goods and not at the page. */
export function beep() {
  const sound = new AudioContext();
  const tone = sound.createOscillator();
  tone.frequency.value = 220;
  tone.connect(sound.destination);
  tone.onended = () => sound.close();
  tone.start();
  tone.stop(sound.currentTime + 0.25);
}
