// How an item is named on every page. `Item.displayName` follows the same rule for the lists and reports of a node.

/**
 * Returns a text's words, with a space at both ends. Only spaces and list marks end a word, so "Men's" doesn't say size S.
 * @param {string} text
 */
const words = (text) => ` ${text.toLowerCase().split(/[ ,;:/()[\]·|]/).filter(Boolean).join(" ")} `;

/**
 * Returns an item's title, or else its SKU, followed by the options that the title doesn't already say: "T-shirt · M · Black".
 * A row of a list or report has no `options`, because its `title` is this name already.
 * @param {{ sku?: string, title?: string | null, options?: { value: string }[] }} item
 * @returns {string}
 */
export const itemName = ({ sku, title, options = [] }) => [
  title || sku, ...options.map(({ value }) => value).filter((value) => !title || !words(title).includes(words(value))),
].filter(Boolean).join(" · ");
