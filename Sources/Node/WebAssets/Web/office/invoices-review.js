// One invoice before it is booked. The node matches its lines again after each answer, and the page only shows the result.
import { post } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { costText, dayText, orderLink } from "./buying.js";
import { myLocations } from "./data.js";
import { checkbox, dialog, field, form, Invalid, locationOptions, productPicker, select } from "./forms.js";
import { productName } from "./lines.js";
import { badge, button, card, facts, failureText, notice, table, toast } from "./parts.js";
import { decimalField } from "./quantities.js";
import { go } from "./view.js";
import { write } from "./write.js";
import { currentLanguage, named, number, t } from "../shared/text.js";

/**
 * @typedef {{ line: number, sku?: string, packSize?: number, skip?: boolean }} Answer
 * @typedef {{ supplier?: string, location?: string, order?: string, answers?: Answer[] }} Choices
 */

const BYTES_MAX = 4 << 20;
const TIMEOUT = 60_000;

/**
 * @param {File} file
 * @returns {Promise<string>}
 */
const base64 = (file) => new Promise((resolve, reject) => {
  const reader = Object.assign(new FileReader(), { onload: () => resolve(String(reader.result).split(",")[1] ?? ""), onerror: reject });
  reader.readAsDataURL(file);
});

/** @param {{ reason: string, message: string }} refusal The node's message is in English, and names the invoice or field. */
const refusalText = ({ reason, message }) => (currentLanguage() === "en" ? `${message}.` : named(`invoiceRefused_${reason}`));

/** @param {API.InvoiceReviewLine} line */
const isOpen = (line) => !line.skipped && line.quantity === null;

/** @param {API.InvoiceReviewLine} line */
const soldText = (line) => `${number(line.count, { maximumFractionDigits: 4 })} ${line.countUnit}`;

/**
 * Asks which product a line is, and how much of it one invoiced unit holds.
 * @param {API.InvoiceReviewLine} line
 * @param {(answer: Answer) => Promise<API.InvoiceReviewLine>} send Returns the line as the node matches it with this answer.
 */
function askAbout(line, send) {
  const chosen = h("div", { class: "fields" });
  /** @type {{ sku: string, pack: ReturnType<typeof decimalField> } | undefined} */
  let product;
  /** @param {API.Item | API.InvoiceReviewLine} item */
  const choose = (item) => {
    const pack = decimalField(null, item);
    product = { sku: item.sku, pack };
    chosen.replaceChildren(productName(item), field(t(item.unit ? "invoiceAmountIn" : "invoiceUnitsIn", { pack: line.countUnit, unit: item.unit }),
      pack.control, t("invoicePackHint")));
  };
  const picker = productPicker(choose);
  if (line.sku) choose(line);
  const skip = () => send({ line: line.line, skip: true }).then(() => node.close(), (failure) => toast(failureText(failure)));
  const node = dialog({
    title: line.description, lead: [line.code, line.gtin, soldText(line)].filter(Boolean).join(" · "), body: [picker, chosen],
    submit: t("invoiceMatch"), actions: button(t("invoiceSkip"), skip),
    action: async () => {
      if (!product) throw new Invalid(t("buyChooseProduct"), picker.querySelector("input"));
      const packSize = product.pack.get() ?? undefined;
      if (packSize === 0) throw new Invalid(t("buyAboveZero"), product.pack.control);
      const matched = await send({ line: line.line, sku: product.sku, packSize });
      if (isOpen(matched)) throw new Invalid(t(packSize ? "invoiceNotWhole" : "invoiceNeedsPack", { pack: line.countUnit, count: soldText(line) }), product.pack.control);
    },
  });
  node.classList.add("growing");
}

/**
 * @param {API.InvoiceReview} invoice
 * @param {(answer: Answer) => Promise<API.InvoiceReviewLine>} send
 */
const linesTable = ({ lines, currency }, send) => table({
  label: t("invoiceLines"), key: (line) => `line-${line.line}`, rows: [...lines.filter(isOpen), ...lines.filter((line) => !isOpen(line))],
  columns: [
    { label: t("invoiceLine"), cell: (line) => h("div", { class: "named" }, `${line.line}. ${line.description}`, h("span", { class: "muted small" }, line.code)) },
    { label: t("purchaseInvoiced"), kind: "number", cell: soldText },
    { label: t("officeProduct"), cell: (line) => (line.sku ? productName(line) : "–") },
    { label: t("officeStatus"), cell: (line) => (line.skipped ? badge("plain", t("invoiceSkipped"))
      : isOpen(line) ? badge("warn", t(line.sku ? "invoiceWhichPack" : "invoiceWhichProduct")) : badge("good", t(`invoiceBy_${line.matchedBy}`))) },
    { label: t("officeQuantity"), kind: "number", cell: (line) => (line.quantity === null ? "–" : formatQuantity(line.quantity, line)) },
    { label: t("purchaseLineCost"), kind: "number", cell: (line) => costText(line.cost, currency) },
    { label: t("officeActions"), kind: "actions", cell: (line) => button(t(isOpen(line) ? "invoiceMatch" : "invoiceChange"), () => askAbout(line, send), { kind: isOpen(line) ? "" : "quiet" }) },
  ],
});

/**
 * Shows an invoice's review in `place`, or returns a notice that says why the file can't be booked.
 * @param {import("./view.js").View} view
 * @param {File} file
 * @param {API.Supplier[]} sellers
 * @param {HTMLElement} place
 * @returns {Promise<HTMLElement | undefined>}
 */
export async function reviewInvoice(view, file, sellers, place) {
  if (file.size > BYTES_MAX) return notice("bad", `${file.name}: ${t("invoiceRefused_FILE_TOO_LARGE")}`);
  const xml = await base64(file);
  /** @type {Choices} */
  let choices = { order: view.query.order, answers: [] };
  let { invoice, refusal } = (await post("/v1/invoices:check", { xml, ...choices }, TIMEOUT)).data;
  if (refusal) return notice("bad", `${file.name}: ${refusalText(refusal)}`);
  if (invoice.bookedTo) return notice("warn", [t("invoiceBookedBefore", invoice), " ", orderLink(invoice.bookedTo)]);
  const isFinal = checkbox(t("invoiceFinal"), { name: "final" });

  /** @param {Choices} changes */
  async function check(changes) {
    const next = { ...choices, ...changes };
    // What is booked must be what the page shows, so the form waits for the node.
    place.inert = true;
    const { data } = await post("/v1/invoices:check", { xml, ...next }, TIMEOUT).finally(() => { place.inert = false; });
    if (data.refusal) throw new Invalid(refusalText(data.refusal));
    choices = next;
    ({ invoice } = data);
    view.hasUnsavedChanges = () => choices.answers.length > 0;
    draw();
  }

  /** @param {Answer} answer */
  async function send(answer) {
    await check({ answers: [...choices.answers.filter(({ line }) => line !== answer.line), answer] });
    return invoice.lines[answer.line - 1];
  }

  /**
   * @param {"supplier" | "location" | "order"} name
   * @param {string} label
   * @param {string[][]} options
   */
  function choice(name, label, options) {
    const onchange = async () => {
      // An order belongs to one supplier and one location.
      await check({ order: undefined, [name]: control.value || undefined }).catch((failure) => {
        toast(failure instanceof Invalid ? failure.message : failureText(failure));
        draw();
      });
      /** @type {HTMLElement} */ (place.querySelector(`[name="${name}"]`)).focus();
    };
    const control = select(name, invoice[name] ? options : [["", t("buyChoose")], ...options], { value: invoice[name], required: true, onchange });
    return field(label, control);
  }

  function draw() {
    const { currency, lines } = invoice;
    const open = lines.filter(isOpen).length;
    const known = sellers.map(({ supplier, name }) => [supplier, name]);
    const orders = [...new Set([...invoice.openOrders, invoice.order])].filter((order) => order && order !== "new");
    const isNew = !sellers.some(({ taxId }) => taxId === invoice.supplierTaxId);
    place.replaceChildren(card(t("invoiceTitle", invoice), form({
      submit: t("invoiceBook"),
      body: [
        facts([[t("invoiceIssued"), dayText(invoice.issued)], [t("supplierTaxId"), invoice.supplierTaxId], [t("buyTotal"), costText(invoice.total, currency)]]),
        invoice.warnings.map((/** @type {string} */ warning) => notice("warn", t(`invoiceWarning_${warning}`))),
        h("div", { class: "row" },
          isNew && choice("supplier", t("buySupplier"), [[invoice.supplierTaxId, t("supplierNew")], ...known]),
          choice("location", t("purchaseDeliverTo"), locationOptions(myLocations())),
          choice("order", t("purchaseName"), [...orders.map((order) => [order, order]), ["new", t("invoiceNewOrder")]])),
        invoice.order !== null && invoice.order !== "new" && isFinal,
        open > 0 && notice("warn", t("invoiceOpenLines", { count: open })), linesTable(invoice, send), h("p", { class: "muted" }, t("invoiceBookHint")),
      ],
      action: async (values) => {
        if (open) throw new Invalid(t("invoiceOpenLines", { count: open }), place.querySelector("tbody button"));
        if (lines.every((/** @type {any} */ line) => line.skipped)) throw new Invalid(t("invoiceAllSkipped"));
        const { order, bookedBefore } = await write("/v1/invoices:import", { xml, ...choices, final: Boolean(values.final) });
        view.hasUnsavedChanges = () => false;
        go(`/office/purchases/${order}`);
        return bookedBefore ? `${t("invoiceBookedBefore", invoice)} ${order}.` : t("invoiceBooked");
      },
    })));
  }

  draw();
}
