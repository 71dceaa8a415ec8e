// Works out the variants that some options make, and their codes. This module touches neither the page nor the ledger.

/**
 * @typedef {{ name: string, value: string }} Option
 * @typedef {{ name: string, choices: string[] }} Axis An option with all its choices, such as Size with S, M and L.
 * @typedef {object} Combination
 * @property {string} key Tells the combination from the others, whatever the order and the case of its options.
 * @property {Option[]} options
 */

const CODE_MAX = 64;
const PART_MAX = 12;

/**
 * Returns the different choices in a text. They are separated by commas, or by semicolons if they contain commas, as "38,5; 39" does.
 * @param {string} text
 */
export function parseChoices(text) {
  const choices = text.split(text.includes(";") ? ";" : ",").map((choice) => choice.trim()).filter(Boolean);
  return choices.filter((choice, index) => choices.findIndex((other) => other.toLowerCase() === choice.toLowerCase()) === index);
}

/**
 * Returns the text that `parseChoices` reads as these choices.
 * @param {string[]} choices
 */
export const choicesText = (choices) => (choices.some((choice) => choice.includes(",")) ? `${choices.join("; ")};` : choices.join(", "));

/** @param {Option[]} options */
export const keyOf = (options) => JSON.stringify(options.map(({ name, value }) => `${name}=${value}`.toLowerCase()).sort());

/**
 * Returns the options that some variants have, each with its choices in the order of their first use.
 * @param {{ options?: Option[] }[]} variants
 * @returns {Axis[]}
 */
export function axesOf(variants) {
  const all = variants.flatMap(({ options = [] }) => options);
  return [...new Set(all.map(({ name }) => name))].map((name) => ({
    name, choices: [...new Set(all.filter((option) => option.name === name).map(({ value }) => value))] }));
}

/**
 * Returns every combination of one choice for each option. The last option changes fastest.
 * @param {Axis[]} axes
 * @returns {Combination[]}
 */
export const combinations = (axes) => axes
  .reduce((all, { name, choices }) => all.flatMap((options) => choices.map((value) => [...options, { name, value }])), /** @type {Option[][]} */ ([[]]))
  .filter((options) => options.length).map((options) => ({ key: keyOf(options), options }));

/**
 * Returns the letters and digits of a text, without accents.
 * @param {string} text
 */
const plain = (text) => text.normalize("NFD").replace(/[^A-Za-z0-9]/g, "");

/**
 * Proposes a code such as CAM-M-PRETA, in the case of the product's code, and adds it to the codes that are `taken`.
 * @param {string} base
 * @param {Option[]} options
 * @param {Set<string>} taken
 */
export function proposeCode(base, options, taken) {
  const start = base.normalize("NFD").replaceAll(" ", "-").replace(/[^!-~]/g, "");
  const ending = options.map(({ value }) => plain(value).slice(0, PART_MAX)).filter(Boolean).join("-");
  const whole = [start, /[a-z]/.test(start) ? ending.toLowerCase() : ending.toUpperCase()].filter(Boolean).join("-").slice(0, CODE_MAX - 4);
  let code = whole;
  for (let number = 2; taken.has(code); number += 1) code = `${whole}-${number}`;
  taken.add(code);
  return code;
}
