// The quantities in the rows of "Reordering", which the user can change before drafting them.
import { h } from "../shared/dom.js";
import { formatQuantity, parseQuantity, quantityText } from "../shared/measure.js";
import { t } from "../shared/text.js";
import { isMine, locationName, may } from "./data.js";
import { titleOf } from "./lines.js";
import { labelIn, quantityField } from "./quantities.js";

/** @typedef {import("./refills.js").Source} Source */

/**
 * Returns whether the caller may draft from a source; a store's staff can't buy, or take another store's goods.
 * @param {Source} source
 */
export const isAllowed = ({ from, supplier }) => may("stock") && (from ? isMine(from) : Boolean(supplier) && may("purchasing"));

/**
 * @param {{ location: string, sku: string }} level
 * @param {Source} source
 */
const keyOf = ({ location, sku }, { from }) => JSON.stringify([location, sku, from ?? ""]);

/** The typed quantities outlive the list's redrawing, its filters and its pages, until they are drafted. */
export class RefillQuantities {
  /** @type {Map<string, string>} The texts that differ from their suggestions. */
  #typed = new Map();
  #suppliers;

  /** @param {Map<string, string>} suppliers The names by id. */
  constructor(suppliers) { this.#suppliers = suppliers; }

  get isEdited() { return this.#typed.size > 0; }

  /**
   * Returns a field for each of a row's refills, or only its number if the caller can't draft it.
   * @param {API.ReorderSuggestion} row
   */
  cell(row) {
    const refills = [...row.transfers, ...(row.purchase ? [{ supplier: row.supplier, quantity: row.purchase }] : [])];
    return h("div", { class: "refills" }, refills.map(({ quantity, ...source }) => {
      const name = "from" in source ? locationName(source.from) : this.#suppliers.get(source.supplier) ?? source.supplier;
      const origin = name ? t("reorderFrom", { name }) : t("reorderNoSupplier");
      return h("div", { class: "named" }, isAllowed(source) ? this.#field(row, source, quantity, origin) : h("strong", {}, formatQuantity(quantity, row)),
        h("span", { class: "muted small" }, origin));
    }));
  }

  /**
   * @param {API.ReorderSuggestion} row
   * @param {Source} source
   * @param {number} suggested
   * @param {string} origin
   */
  #field(row, source, suggested, origin) {
    const key = keyOf(row, source);
    const label = labelIn(t("reorderField", { title: titleOf(row), store: locationName(row.location), origin }), row);
    const { node, control } = quantityField(row, { min: 0, required: false, placeholder: "0", "aria-label": label });
    control.addEventListener("input", () => {
      if (parseQuantity(control.value, row) === suggested) this.#typed.delete(key);
      else this.#typed.set(key, control.value);
    });
    control.value = this.#typed.get(key) ?? quantityText(suggested, row);
    control.dispatchEvent(new Event("input"));
    return node;
  }

  /**
   * Returns a row with the quantities that its fields show, without the refills that were set to nothing.
   * @param {API.ReorderSuggestion} row
   * @returns {API.ReorderSuggestion}
   */
  applied(row) {
    /**
     * @param {Source} source
     * @param {number} suggested
     */
    const quantityOf = (source, suggested) => {
      const text = this.#typed.get(keyOf(row, source));
      return text === undefined || !suggested ? suggested : parseQuantity(text, row) || 0;
    };
    const transfers = row.transfers.map(({ from, quantity }) => ({ from, quantity: quantityOf({ from }, quantity) }));
    return { ...row, transfers: transfers.filter(({ quantity }) => quantity > 0), purchase: quantityOf({}, row.purchase) };
  }

  /** @param {import("./refills.js").Draft} draft A draft that was created. */
  forget({ location, lines, from }) {
    for (const { sku } of lines) this.#typed.delete(keyOf({ location, sku }, { from }));
  }
}
