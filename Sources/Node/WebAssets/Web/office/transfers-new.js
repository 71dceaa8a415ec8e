// The page that creates a transfer.
import { segment, uuid } from "../shared/api.js";
import { h, say } from "../shared/dom.js";
import { formatQuantity, isMeasured } from "../shared/measure.js";
import { allLocations, myLocations, read, today } from "./data.js";
import { documentPage, linesEditor } from "./document-form.js";
import { markEdited } from "./edits.js";
import { field, Invalid, locationOptions, select } from "./forms.js";
import { LINES_MAX, referenceInput, titleOf } from "./lines.js";
import { button, failureText, toast } from "./parts.js";
import { labelIn, pickAgain, quantityField } from "./quantities.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/** @typedef {{ item: API.Item, quantity: ReturnType<typeof quantityField>, stock: HTMLElement }} Line */

/** Returns an id that people can read aloud, such as T-270104-3FA9C1. */
const newID = () => `T-${today().slice(2).replaceAll("-", "")}-${uuid().slice(0, 6).toUpperCase()}`;

/**
 * @param {string} name
 * @param {import("./data.js").Place[]} places
 * @param {string} [value]
 */
function placeSelect(name, places, value) {
  const options = locationOptions(places.filter(({ state }) => state !== "CLOSED"));
  return select(name, options.length === 1 ? options : [["", t("transferChoose")], ...options], { required: true, value });
}

/**
 * Returns a location's levels with sellable units, and stops once there are more than a transfer can have.
 * @param {string} location
 */
async function sellableLevels(location) {
  /** @type {API.ListedLevel[]} */
  const levels = [];
  let token;
  do {
    /** @type {API.ListedLevelPage} */
    const page = await read("/v1/levels", { location, filter: "in_stock", page_size: LINES_MAX, page_token: token });
    levels.push(...page.levels.filter((level) => level.sellable > 0));
    token = page.nextPageToken;
  } while (token && levels.length <= LINES_MAX);
  return levels;
}

/** @param {import("./view.js").View} view The form starts with its parameters `from`, `to` and `sku`. */
export async function showNewTransfer(view) {
  const transfer = newID();
  const from = placeSelect("from", myLocations(), view.query.from);
  const to = placeSelect("to", allLocations(), view.query.to);

  /** @param {Line} line */
  async function showStock({ item, stock }) {
    const location = from.value;
    say(stock, "–");
    // The number is only advice, because the ledger checks the stock when the goods are shipped.
    const page = location && await read("/v1/levels", { location, sku: item.sku }).catch(() => null);
    if (page && location === from.value) say(stock, formatQuantity(page.levels[0]?.sellable ?? 0, item));
  }

  /**
   * @param {any} item
   * @param {Parameters<typeof quantityField>[1]} start
   * @returns {Line}
   */
  function newLine(item, start) {
    const label = labelIn(t("linesField", { column: t("transferUnits"), title: titleOf(item) }), item);
    return { item, quantity: quantityField(item, { ...start, "aria-label": label }), stock: h("span") };
  }

  /** Adds the source's other products with all their sellable units, as when a store closes. */
  async function addAllStock() {
    if (!from.reportValidity()) return;
    const levels = await sellableLevels(from.value);
    markEdited(from);
    const listed = new Set(lines.all().map(({ item }) => item.sku));
    const missing = levels.filter(({ sku }) => !listed.has(sku));
    const added = missing.slice(0, Math.max(0, LINES_MAX - listed.size)).map((level) => {
      const line = newLine(level, { value: level.sellable });
      say(line.stock, formatQuantity(level.sellable, level));
      return line;
    });
    lines.replace([...lines.all(), ...added]);
    toast(added.length < missing.length ? t("transferFirstStock", { count: LINES_MAX }) : t("transferAddedStock", { count: added.length }));
  }

  const lines = linesEditor({
    create(item, isBlank) {
      const line = newLine(item, isBlank ? { min: 0, required: false } : { value: isMeasured(item) ? null : 1 });
      showStock(line);
      return line;
    },
    pickAgain: ({ quantity, item }) => pickAgain(quantity, item),
    columns: [
      { label: t("transferAtSource"), kind: "number", cell: (line) => line.stock },
      { label: t("transferUnits"), kind: "number", cell: (line) => line.quantity.node },
    ],
  });
  from.addEventListener("change", () => lines.all().forEach(showStock));
  if (view.query.sku) await read(`/v1/items/${segment(view.query.sku)}`).then(lines.add);
  documentPage(view, {
    title: t("transferNew"), lead: t("transferCreateHint"), back: ["/office/transfers", t("officeScreen_transfers")], submit: t("transferCreate"),
    details: h("div", { class: "row" }, field(t("transferFrom"), from), field(t("transferTo"), to),
      field(t("transferDocumentOptional"), referenceInput("document"), t("transferDocumentHint"))),
    lines: [lines.nodes, h("div", { class: "actions" }, button(t("transferAllStock"), () => addAllStock().catch((failure) => toast(failureText(failure)))))],
    action: async (values) => {
      if (values.from === values.to) throw new Invalid(t("transferSamePlace"), to);
      const entered = lines.entered();
      if (entered.length > LINES_MAX) throw new Invalid(t("linesTooMany", { count: LINES_MAX }));
      await write("/v1/transfers", {
        transfer, from: values.from, to: values.to, document: values.document || undefined,
        lines: entered.map(({ item, quantity }) => ({ sku: item.sku, quantity: quantity.get() })),
      });
      view.finish(`/office/transfers/${transfer}`);
      return t("transferCreated");
    },
  });
}
