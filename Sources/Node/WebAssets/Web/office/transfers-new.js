// The form that creates a transfer.
import { uuid } from "../shared/api.js";
import { h, say } from "../shared/dom.js";
import { formatQuantity, isMeasured, measureOf } from "../shared/measure.js";
import { allLocations, myLocations, read, today } from "./data.js";
import { dialog, field, Invalid, locationOptions, productPicker, select } from "./forms.js";
import { LINES_MAX, productName, referenceInput, titleOf } from "./lines.js";
import { button, table } from "./parts.js";
import { labelIn, pickAgain, quantityField } from "./quantities.js";
import { go } from "./view.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/** @typedef {{ sku: string, title: string, unit?: string, decimals?: number, units: ReturnType<typeof quantityField>, stock: HTMLElement }} Line */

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

/** @param {{ from?: string, to?: string, item?: { sku: string, title: string } }} given The values with which the form starts. */
export function newTransfer(given) {
  const transfer = newID();
  const from = placeSelect("from", myLocations(), given.from);
  const to = placeSelect("to", allLocations(), given.to);
  /** @type {Map<string, Line>} */
  const lines = new Map();
  const listed = h("div");

  /** @param {Line} line */
  async function showStock(line) {
    const { sku, stock } = line;
    const location = from.value;
    say(stock, "–");
    // The number is only advice, because the ledger checks the stock when the goods are shipped.
    const page = location && await read("/v1/levels", { location, sku }).catch(() => null);
    if (page && location === from.value) say(stock, formatQuantity(page.levels[0]?.sellable ?? 0, line));
  }

  /** @param {Line} line */
  function remove(line) {
    lines.delete(line.sku);
    draw();
    picker.querySelector("input").focus();
  }

  function draw() {
    listed.replaceChildren(lines.size ? table({
      label: t("transferProducts"), rows: [...lines.values()], key: (line) => line.sku,
      columns: [
        { label: t("officeProduct"), cell: productName },
        { label: t("transferAtSource"), kind: "number", cell: (line) => line.stock },
        { label: t("transferUnits"), kind: "number", cell: (line) => line.units.node },
        { label: t("officeActions"), kind: "actions",
          cell: (line) => button(t("officeRemove"), () => remove(line), { kind: "quiet", "aria-label": t("transferRemoveProduct", { title: titleOf(line) }) }) },
      ],
    }) : h("p", { class: "muted" }, t("transferNoLines")));
  }

  /**
   * Adds a product, or one more unit of it, as a second scan should.
   * @param {Partial<API.Item>} item
   */
  function add(item) {
    const { sku, title } = item;
    if (lines.has(sku)) return pickAgain(lines.get(sku).units, item);
    const label = labelIn(t("linesField", { column: t("transferUnits"), title: title || sku }), item);
    const line = { ...measureOf(item), sku, title, units: quantityField(item, { value: isMeasured(item) ? null : 1, "aria-label": label }), stock: h("span") };
    lines.set(sku, line);
    showStock(line);
    draw();
    if (isMeasured(item)) line.units.control.focus();
  }

  const picker = productPicker(add, t("transferAddProduct"));
  from.addEventListener("change", () => lines.forEach(showStock));
  draw();
  if (given.item) add(given.item);
  dialog({
    title: t("transferNew"), lead: t("transferCreateHint"), isWide: true, submit: t("transferCreate"),
    body: [h("div", { class: "row" }, field(t("transferFrom"), from), field(t("transferTo"), to)), picker, listed,
      field(t("transferDocumentOptional"), referenceInput("document"), t("transferDocumentHint"))],
    action: async (values) => {
      if (values.from === values.to) throw new Invalid(t("transferSamePlace"), to);
      if (!lines.size) throw new Invalid(t("transferNeedsLines"), picker.querySelector("input"));
      if (lines.size > LINES_MAX) throw new Invalid(t("linesTooMany", { count: LINES_MAX }));
      await write("/v1/transfers", {
        transfer, from: values.from, to: values.to, document: values.document || undefined,
        lines: [...lines.values()].map(({ sku, units }) => ({ sku, quantity: units.get() })),
      });
      go(`/office/transfers/${transfer}`);
      return t("transferCreated");
    },
  }).classList.add("growing");
}
