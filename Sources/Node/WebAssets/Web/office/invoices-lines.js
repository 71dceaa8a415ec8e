// The lines of an invoice that is being reviewed, and the dialog that asks about one of them.
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { costText } from "./buying.js";
import { dialog, field, Invalid, productPicker, select } from "./forms.js";
import { productName, titleOf } from "./lines.js";
import { badge, button, failureText, notice, table, toast } from "./parts.js";
import { decimalField } from "./quantities.js";
import { number, t } from "../shared/text.js";

/**
 * @typedef {{ line: number, sku?: string, packSize?: number, as?: string, skip?: boolean }} Answer
 * @typedef {(answer: Answer) => Promise<API.InvoiceReviewLine>} Send Returns the line as the node matches it with this answer.
 */

/** @param {API.InvoiceReviewLine} line */
export const isOpen = (line) => line.questions.length > 0;

/**
 * @param {string} count
 * @param {string} unit
 */
const countText = (count, unit) => `${number(count, { maximumFractionDigits: 4 })} ${unit}`;

/** @param {API.InvoiceReviewLine} line */
const soldText = (line) => countText(line.count, line.countUnit);

/** @param {API.InvoiceReviewLine} line */
const operationText = (line) => `CFOP ${line.cfop} · ${t(`invoiceOperation_${line.operation}`)}`;

/**
 * Returns a sentence that says what one source says about the line's product or pack.
 * @param {API.InvoiceReviewLine} line
 * @param {API.InvoiceEvidence} evidence
 */
const evidenceText = (line, evidence) => t(evidence.packSize === null ? "invoiceSaysProduct" : "invoiceSaysPack", {
  source: t(`invoiceSource_${evidence.source}`, { sold: soldText(line), taxed: countText(line.taxedCount, line.taxedUnit) }),
  title: titleOf(evidence), size: formatQuantity(evidence.packSize ?? 0, evidence), pack: line.countUnit,
});

/**
 * Asks which product a line is, how much of it one invoiced unit holds, and how it is booked unless it is a sale.
 * @param {API.InvoiceReviewLine} line
 * @param {Send} send
 */
function askAbout(line, send) {
  const [chosen, doubts] = [h("div", { class: "fields" }), h("div", { class: "fields" })];
  /** @type {{ sku: string, pack: ReturnType<typeof decimalField> } | undefined} */
  let product;
  /** @param {API.Item | API.InvoiceReviewLine | API.InvoiceEvidence} item */
  const choose = (item) => {
    const pack = decimalField(null, item);
    product = { sku: item.sku, pack };
    chosen.replaceChildren(productName(item), field(t(item.unit ? "invoiceAmountIn" : "invoiceUnitsIn", { pack: line.countUnit, unit: item.unit }),
      pack.control, t("invoicePackHint")));
  };
  /** @param {API.InvoiceReviewLine} asked */
  const showDoubts = (asked) => doubts.replaceChildren(...asked.evidence.map((evidence) => notice("info", evidenceText(asked, evidence),
    evidence.packSize === null && button(t("invoiceTakeProduct", { title: titleOf(evidence) }), () => choose(evidence)))));
  const picker = productPicker(choose);
  if (line.sku) choose(line);
  showDoubts(line);
  const isUndecided = line.skipped ? line.operation !== "BONUS" : line.questions.includes("OPERATION");
  const treatment = line.operation !== "SALE" && select("as",
    [["", t("buyChoose")], ["purchase", t("invoiceAs_purchase")], ["bonus", t("invoiceAs_bonus")]],
    { value: isUndecided ? "" : line.free || line.skipped ? "bonus" : "purchase", required: true });
  const skip = () => send({ line: line.line, skip: true }).then(() => node.close(), (failure) => toast(failureText(failure)));
  const node = dialog({
    title: line.description, lead: [line.code, line.gtin, soldText(line)].filter(Boolean).join(" · "),
    body: [treatment && field(t("invoiceAs"), treatment, operationText(line)), doubts, picker, chosen],
    submit: t("invoiceMatch"), actions: button(t("invoiceSkip"), skip),
    action: async (values) => {
      if (!product) throw new Invalid(t("buyChooseProduct"), picker.querySelector("input"));
      const packSize = product.pack.get() ?? undefined;
      if (packSize === 0) throw new Invalid(t("buyAboveZero"), product.pack.control);
      const matched = await send({ line: line.line, sku: product.sku, packSize, as: values.as });
      if (!isOpen(matched)) return;
      showDoubts(matched);
      const complaint = packSize ? "invoiceNotWhole" : matched.evidence.length ? "invoiceDoubtsPack" : "invoiceNeedsPack";
      throw new Invalid(t(complaint, { pack: line.countUnit, count: soldText(line) }), product.pack.control);
    },
  });
  node.classList.add("growing");
}

/** @param {API.InvoiceReviewLine} line */
function status(line) {
  if (line.skipped) return badge("plain", t("invoiceSkipped"));
  if (!isOpen(line)) return badge("good", t(`invoiceBy_${line.matchedBy}`));
  return h("div", { class: "named" }, line.questions.map((question) => badge("warn", t(`invoiceQuestion_${question}`))));
}

/**
 * @param {API.InvoiceReview} invoice
 * @param {Send} send
 */
export const linesTable = ({ lines, currency }, send) => table({
  label: t("invoiceLines"), key: (line) => `line-${line.line}`, rows: [...lines.filter(isOpen), ...lines.filter((line) => !isOpen(line))],
  columns: [
    { label: t("invoiceLine"), cell: (line) => h("div", { class: "named" }, `${line.line}. ${line.description}`,
      h("span", { class: "muted small" }, `${line.code} · ${operationText(line)}`)) },
    { label: t("purchaseInvoiced"), kind: "number", cell: soldText },
    { label: t("officeProduct"), cell: (line) => (line.sku ? productName(line) : "–") },
    { label: t("officeStatus"), cell: status },
    { label: t("officeQuantity"), kind: "number", cell: (line) => (line.quantity === null ? "–" : formatQuantity(line.quantity, line)) },
    { label: t("costTotal"), kind: "number", cell: (line) => costText(line.cost, currency) },
    { label: t("officeActions"), kind: "actions", cell: (line) => button(t(isOpen(line) ? "invoiceMatch" : "invoiceChange"), () => askAbout(line, send), { kind: isOpen(line) ? "" : "quiet" }) },
  ],
});
