// The writes of the screen "Reordering": drafts, and minimums and maximums.
import { segment, uuid } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { isMeasured, parseQuantity, quantityText, unitSymbol } from "../shared/measure.js";
import { locationName } from "./data.js";
import { dialog, field, Invalid } from "./forms.js";
import { failureText, toast } from "./parts.js";
import { draftsOf } from "./refills.js";
import { isAllowed } from "./reorder-quantities.js";
import { write } from "./write.js";
import { quantityField } from "../shared/quantity.js";
import { t } from "../shared/text.js";

/** @typedef {import("./view.js").View} View */
/** @typedef {{ quantities: import("./reorder-quantities.js").RefillQuantities, onDrafted: (drafts: string[][]) => void }} Drafting */

/** @type {Map<string, string>} The ids of transfers that may have been created, so that a second click repeats the same request. */
const transferIDs = new Map();
let isWriting = false;

/** @param {API.ReorderSuggestion} row */
export const isChanged = ({ stored, suggested }) => Boolean(suggested)
  && (suggested.minimum !== (stored?.minimum ?? 0) || suggested.maximum !== (stored?.maximum ?? 0));

/** @param {API.ReorderSuggestion} row */
export const canDraft = (row) => draftsOf([row], isAllowed).length > 0;

/**
 * Runs a button's writes unless others are in flight, and then reloads the list.
 * @param {View} view
 * @param {MouseEvent} event
 * @param {() => Promise<void>} work
 */
async function act(view, { currentTarget }, work) {
  if (isWriting || !(currentTarget instanceof HTMLElement)) return;
  isWriting = true;
  currentTarget.ariaDisabled = "true";
  await work().catch((failure) => toast(failureText(failure)));
  await view.reload();
  currentTarget.ariaDisabled = null;
  isWriting = false;
}

/**
 * Creates one draft for each pair of a source and a location, and passes the links of those that were created.
 * @param {View} view
 * @param {API.ReorderSuggestion[]} rows
 * @param {MouseEvent} event
 * @param {Drafting} drafting
 */
export function draft(view, rows, event, { quantities, onDrafted }) {
  const invalid = (rows.length === 1 && /** @type {Element} */ (event.currentTarget).closest("tr") || view.node).querySelector(".refills input:invalid");
  if (invalid instanceof HTMLInputElement) return invalid.reportValidity();
  const wanted = draftsOf(rows.map((row) => quantities.applied(row)), isAllowed);
  if (!wanted.length) return toast(t("linesNothing"));
  return act(view, event, async () => {
    const drafts = [];
    for (const one of wanted) {
      const { from, supplier, location, lines } = one;
      if (supplier) {
        const { purchaseOrder: { order } } = await write("/v1/purchase-orders", { supplier, location, lines });
        drafts.push([`/office/purchases/${segment(order)}`, `${order} → ${locationName(location)}`]);
      } else {
        const key = JSON.stringify([from, location, lines]);
        if (!transferIDs.has(key)) transferIDs.set(key, `R-${uuid().slice(0, 8).toUpperCase()}`);
        const transfer = transferIDs.get(key);
        await write("/v1/transfers", { transfer, from, to: location, lines });
        transferIDs.delete(key);
        drafts.push([`/office/transfers/${transfer}`, `${locationName(from)} → ${locationName(location)}`]);
      }
      quantities.forget(one);
      onDrafted(drafts);
    }
  });
}

/**
 * Stores the rows' suggested minimums and maximums.
 * @param {View} view
 * @param {API.ReorderSuggestion[]} rows
 * @param {MouseEvent} event
 */
export const accept = (view, rows, event) => act(view, event, async () => {
  await write("/v1/reorder-points", { points: rows.map(({ sku, location, suggested }) => ({ sku, location, ...suggested })) });
  toast(t("officeSaved"));
});

/**
 * Opens the form for a level's minimum and maximum.
 * @param {View} view
 * @param {API.ReorderSuggestion} row
 */
export function editBounds(view, row) {
  const current = row.stored ?? row.suggested;
  const [minimum, maximum] = /** @type {const} */ (["minimum", "maximum"]).map((name) => (
    quantityField(row, { name, required: true, value: current?.[name] }).control));
  /** @param {HTMLInputElement} control */
  const parse = (control) => {
    const quantity = parseQuantity(control.value, row);
    if (Number.isNaN(quantity)) throw new Invalid(t("reorderNotAQuantity", { example: quantityText(0, row) }), control);
    return quantity;
  };
  const unit = isMeasured(row) ? ` (${unitSymbol(row)})` : "";
  dialog({
    title: t("reorderEditTitle"), lead: `${row.title || row.sku} · ${locationName(row.location)}`, submit: t("officeSave"),
    body: [h("div", { class: "row" }, field(t("reorderMinimum") + unit, minimum), field(t("reorderMaximum") + unit, maximum)),
      h("p", { class: "muted small" }, t("reorderEditHint"))],
    action: async () => {
      const point = { sku: row.sku, location: row.location, minimum: parse(minimum), maximum: parse(maximum) };
      if (point.maximum < point.minimum) throw new Invalid(t("reorderMaximumTooLow"), maximum);
      await write("/v1/reorder-points", { points: [point] });
      await view.reload();
      return t("officeSaved");
    },
  });
}
