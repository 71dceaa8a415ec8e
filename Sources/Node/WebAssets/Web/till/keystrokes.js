// Turns a scanner's keys into text. A scanner presses key positions, and the computer's layout gives them their characters.
// So a scanner that is set to a US keyboard types "A'1" for "A-1" on a Portuguese one, and each scan has two readings.

/**
 * @typedef {object} Readings Each is null if no scanner of its kind would have pressed these keys.
 * @property {string | null} layout The code, if the scanner is set to the computer's layout.
 * @property {string | null} us The code, if the scanner is set to a US keyboard.
 */
/** @typedef {Pick<KeyboardEvent, "key" | "code" | "shiftKey"> & {isAltGraph?: boolean}} Stroke */

/** @type {Record<string, string>} What a US keyboard types without and with Shift, apart from letters. */
const US = {
  Backquote: "`~", Digit1: "1!", Digit2: "2@", Digit3: "3#", Digit4: "4$", Digit5: "5%", Digit6: "6^", Digit7: "7&", Digit8: "8*",
  Digit9: "9(", Digit0: "0)", Minus: "-_", Equal: "=+", BracketLeft: "[{", BracketRight: "]}", Backslash: "\\|", Semicolon: ";:",
  Quote: "'\"", Comma: ",<", Period: ".>", Slash: "/?", Space: "  ", NumpadDecimal: "..",
};
/** @type {Record<string, string>} The dead keys of the Brazilian (ABNT2) and Portuguese layouts, which a browser doesn't name. */
const ACCENTS = { BracketLeft: "´`", BracketRight: "´`", Quote: "~^", Backslash: "~^" };

/** The separator of fields inside a GS1 code. */
export const SEPARATOR = "\x1d";

/** @param {Stroke} stroke */
function onUSKeyboard({ key, code, shiftKey, isAltGraph }) {
  if (isAltGraph || code.startsWith("Intl")) return null;
  if (code in US) return US[code][Number(shiftKey)];
  const letter = /^Key([A-Z])$/.exec(code)?.[1];
  // A scanner makes up for Caps Lock, so a letter that arrived as itself has the right case.
  if (letter && letter !== key.toUpperCase()) return shiftKey ? letter : letter.toLowerCase();
  return key.length === 1 ? key : null;
}

/**
 * @param {Stroke} stroke
 * @param {Stroke} [previous]
 */
function onLayout({ key, code, shiftKey }, previous) {
  if (key === "Dead") return ACCENTS[code]?.[Number(shiftKey)] ?? null;
  // A space only makes the accent before it stand alone.
  if (previous?.key === "Dead" && code === "Space") return "";
  return key.length === 1 ? key : null;
}

/** @param {(string | null)[]} characters */
const joined = (characters) => (characters.includes(null) ? null : characters.join(""));

/**
 * @param {Stroke[]} strokes
 * @returns {Readings}
 */
export const readingsOf = (strokes) => ({
  layout: joined(strokes.map((stroke, index) => onLayout(stroke, strokes[index - 1]))),
  us: joined(strokes.map(onUSKeyboard)),
});

/**
 * Whether a key is Ctrl+], by its character or by its place on a US or a Portuguese keyboard.
 * @param {KeyboardEvent} event
 */
export const isSeparator = ({ ctrlKey, altKey, key, code }) => key === SEPARATOR
  || (ctrlKey && !altKey && (key === "]" || key === "+" || code === "BracketRight"));

/**
 * Returns the stroke for a character that is the same on every layout.
 * @param {string} key
 * @returns {Stroke}
 */
export const literal = (key) => ({ key, code: "", shiftKey: false });
