// One invoice before it is booked. The node matches its lines again after each answer, and the page only shows the result.
import { post } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { costText, dayText, orderLink } from "./buying.js";
import { myLocations } from "./data.js";
import { checkbox, field, form, Invalid, locationOptions, select } from "./forms.js";
import { isOpen, linesTable } from "./invoices-lines.js";
import { button, card, facts, failureText, notice, toast, when } from "./parts.js";
import { go } from "./view.js";
import { write } from "./write.js";
import { currentLanguage, named, t } from "../shared/text.js";

/**
 * @typedef {import("./invoices-lines.js").Answer} Answer
 * @typedef {{ supplier?: string, location?: string, order?: string, deliveries?: { entry: number }[], answers?: Answer[], again?: boolean }} Choices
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

/**
 * Shows an invoice's review in `place`, or returns a notice that says why the file can't be booked.
 * @param {import("./view.js").View} view
 * @param {File} file
 * @param {API.Supplier[]} sellers
 * @param {HTMLElement} place
 * @param {() => void} [bookAgain] Opens the file again to book it in spite of its cancelled order; left out while doing so.
 * @returns {Promise<HTMLElement | undefined>}
 */
export async function reviewInvoice(view, file, sellers, place, bookAgain) {
  if (file.size > BYTES_MAX) return notice("bad", `${file.name}: ${t("invoiceRefused_FILE_TOO_LARGE")}`);
  const xml = await base64(file);
  /** @type {Choices} */
  let choices = { order: view.query.order, answers: [], again: !bookAgain };
  let { invoice, refusal } = (await post("/v1/invoices:check", { xml, ...choices }, TIMEOUT)).data;
  if (refusal) return notice("bad", `${file.name}: ${refusalText(refusal)}`);
  if (invoice.bookedTo) {
    return notice("warn", [t("invoiceBookedBefore", invoice), " ", orderLink(invoice.bookedTo), invoice.canBookAgain && `. ${t("invoiceOrderCancelled")}`],
      invoice.canBookAgain && button(t("invoiceBookAgain"), bookAgain));
  }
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
   * Checks the invoice with a control's new value, and returns the focus to the control, which is drawn anew.
   * @param {Choices} changes
   * @param {string} name
   */
  async function change(changes, name) {
    await check(changes).catch((failure) => {
      toast(failure instanceof Invalid ? failure.message : failureText(failure));
      draw();
    });
    /** @type {HTMLElement} */ (place.querySelector(`[name="${name}"]`))?.focus();
  }

  /** @param {API.InvoiceDelivery} delivery */
  function deliveryChoice({ entry, time, document }) {
    const name = `delivery-${entry}`;
    const others = (choices.deliveries ?? []).filter((chosen) => chosen.entry !== entry);
    const checked = others.length < (choices.deliveries ?? []).length;
    return checkbox([t("invoiceDelivery", { time: when(time) }), document].filter(Boolean).join(" · "),
      { name, checked, onchange: () => change({ order: undefined, deliveries: checked ? others : [...others, { entry }] }, name) });
  }

  /**
   * @param {"supplier" | "location" | "order"} name
   * @param {string} label
   * @param {string[][]} options
   */
  function choice(name, label, options) {
    // An order belongs to one supplier and one location.
    const onchange = () => change({ order: undefined, deliveries: [], [name]: control.value || undefined }, name);
    const control = select(name, invoice[name] ? options : [["", t("buyChoose")], ...options], { value: invoice[name], required: true, onchange });
    return field(label, control);
  }

  function draw() {
    const { currency, lines } = invoice;
    const open = lines.filter(isOpen).length;
    const known = sellers.map(({ supplier, name }) => [supplier, name]);
    const orders = [...new Set([...invoice.openOrders, ...invoice.arrivedOrders, invoice.order])].filter((order) => order && order !== "new");
    /** @param {string} order */
    const orderOption = (order) => [order, invoice.arrivedOrders.includes(order) ? t("invoiceArrivedOrder", { order }) : order];
    const hasArrived = invoice.arrivedOrders.length + invoice.deliveries.length > 0;
    const isNew = !sellers.some(({ taxId }) => taxId === invoice.supplierTaxId);
    place.replaceChildren(card(t("invoiceTitle", invoice), form({
      submit: t("invoiceBook"),
      body: [
        facts([[t("invoiceIssued"), dayText(invoice.issued)], [t("supplierTaxId"), invoice.supplierTaxId], [t("buyTotal"), costText(invoice.total, currency)]]),
        invoice.warnings.map((/** @type {string} */ warning) => notice("warn", t(`invoiceWarning_${warning}`))),
        invoice.order === null && hasArrived && notice("warn", t("invoiceMayHaveArrived")),
        h("div", { class: "row" },
          isNew && choice("supplier", t("buySupplier"), [[invoice.supplierTaxId, t("supplierNew")], ...known]),
          choice("location", t("purchaseDeliverTo"), locationOptions(myLocations())),
          choice("order", t("purchaseName"), [...orders.map(orderOption), ["new", t("invoiceNewOrder")]])),
        invoice.deliveries.map(deliveryChoice),
        invoice.order !== null && invoice.order !== "new" && isFinal,
        open > 0 && notice("warn", t("invoiceOpenLines", { count: open })), linesTable(invoice, send),
        !choices.deliveries?.length && !invoice.warnings.includes("ORDER_CLOSED") && h("p", { class: "muted" }, t("invoiceBookHint")),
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
