// How an item is named on every page. `Item+Names.swift` follows the same rules for the lists and reports of a node.

/**
 * Returns a text's words, with a space at both ends. Only spaces and list marks end a word, so "Men's" doesn't say size S.
 * @param {string} text
 */
const words = (text) => ` ${text.toLowerCase().split(/[ ,;:/()[\]·|]/).filter(Boolean).join(" ")} `;

/**
 * @param {string | null | undefined} title
 * @param {{ value: string }} option
 */
const says = (title, { value }) => Boolean(title) && words(title).includes(words(value));

/**
 * Returns an item's title, or else its SKU, followed by the options that the title doesn't already say: "T-shirt · M · Black".
 * A row of a list or report has no `options`, because its `title` is this name already.
 * @param {{ sku?: string, title?: string | null, options?: { value: string }[] }} item
 * @returns {string}
 */
export const itemName = ({ sku, title, options = [] }) => [
  title || sku, ...options.filter((option) => !says(title, option)).map(({ value }) => value),
].filter(Boolean).join(" · ");

/**
 * Returns the name of a variant's product: its title, or else the item's if that says no option, or else its identifier.
 * @param {{ title?: string, product?: string, productTitle?: string, options?: { value: string }[] }} variant
 * @returns {string}
 */
export const productTitleOf = ({ title, product, productTitle, options = [] }) => productTitle
  || (options.length > 0 && !options.some((option) => says(title, option)) && title) || product;
