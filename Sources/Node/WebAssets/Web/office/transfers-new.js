// The page that creates a transfer.
import { segment, uuid } from "../shared/api.js";
import { h, say } from "../shared/dom.js";
import { formatQuantity, isMeasured } from "../shared/measure.js";
import { allLocations, myLocations, read, today } from "./data.js";
import { documentPage, linesEditor } from "./document-form.js";
import { field, Invalid, locationOptions, select } from "./forms.js";
import { LINES_MAX, referenceInput, titleOf } from "./lines.js";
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

  const lines = linesEditor({
    create(item, isBlank) {
      const label = labelIn(t("linesField", { column: t("transferUnits"), title: titleOf(item) }), item);
      const start = isBlank ? { min: 0, required: false } : { value: isMeasured(item) ? null : 1 };
      const line = { item, quantity: quantityField(item, { ...start, "aria-label": label }), stock: h("span") };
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
    lines: lines.nodes,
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
