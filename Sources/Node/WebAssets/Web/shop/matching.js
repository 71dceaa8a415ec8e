// Which variants of a product a search means, so that its card shows and opens one of them.

/** @typedef {import("./variants.js").Variant} Variant */

/**
 * Returns a text's words in lower case, without accents, and without the endings of plural and gender.
 * @param {string} text
 * @returns {string[]}
 */
const stems = (text) => (text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [])
  .map((word) => word.replace(/(?<=.{3})[ao]?s?$/, ""));

/**
 * Returns how well a variant matches each word: 3 as an option, 2 in a title, 1 as the beginning of a word, and otherwise 0.
 * @param {Variant} variant
 * @param {string[]} words
 * @returns {number[]}
 */
function scores({ title = "", productTitle = "", options = [] }, words) {
  const [values, titles] = [stems(options.map(({ value }) => value).join(" ")), stems(`${title} ${productTitle}`)];
  return words.map((word) => (values.includes(word) ? 3 : titles.includes(word) ? 2 : Number([...values, ...titles].some((one) => one.startsWith(word)))));
}

/**
 * Returns the variants that fit the filters and match the text best.
 *
 * The node's hit is only the first match, and "shirt s" matches every size as a prefix of "shirt".
 * @param {Variant} hit
 * @param {Variant[]} variants All of the product's variants, beginning with `hit`.
 * @param {{ text: string, attributes: string[] }} wish
 * @returns {Variant[]} At least one variant.
 */
export function bestMatches(hit, variants, { text, attributes }) {
  const words = stems(text);
  // The node has found this one variant by its code, or by correcting a typo.
  if (hit.sku.toLowerCase() === text.toLowerCase() || scores(hit, words).includes(0)) return [hit];
  /** @param {Variant} variant */
  const filtersMet = ({ options = [] }) => options.filter(({ name, value }) => attributes.includes(`${name}:${value}`)).length;
  const ranked = variants.filter((one) => filtersMet(one) >= filtersMet(hit))
    .map((one) => ({ one, each: scores(one, words) })).filter(({ each }) => !each.includes(0))
    .map(({ one, each }) => ({ one, score: each.reduce((sum, part) => sum + part, 0) }));
  const best = Math.max(...ranked.map(({ score }) => score));
  return ranked.filter(({ score }) => score === best).map(({ one }) => one);
}
