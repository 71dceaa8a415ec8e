// The back office's screen "Invoices": the place to drop an NF-e file, and the list of booked invoices.
import { h } from "../shared/dom.js";
import { costText, dayText, orderLink, readSuppliers, supplierLink } from "./buying.js";
import { locationName, may } from "./data.js";
import { dropzone } from "./dropzone.js";
import { dialog, locationFilter, toolbar } from "./forms.js";
import { reviewInvoice } from "./invoices-review.js";
import { badge, button, card, emptyState, failureText, notice } from "./parts.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/** @typedef {import("./view.js").View} View */

/** @param {API.Invoice} invoice */
const takeBack = ({ key, number, order }) => dialog({
  title: t("invoiceTakeBackTitle", { number: number || key }), body: h("p", {}, t("invoiceTakeBackHint", { order })),
  submit: t("invoiceTakeBack"), isDangerous: true,
  action: async () => {
    await write("/v1/invoices:take-back", { key });
    return t("invoiceTakenBackDone");
  },
});

/** @param {View} view */
export async function show(view) {
  const { order } = view.query;
  view.title(t("officeScreen_invoices"), { lead: order && t("invoiceForOrder", { order }) });
  const sellers = await readSuppliers();
  const names = new Map(sellers.map(({ supplier, name }) => [supplier, name]));
  const review = h("div", { class: "review" });
  const status = h("div", { class: "complaint", role: "alert" });
  /**
   * @param {File} file
   * @param {boolean} [isAgain] Whether to book it although its order was cancelled.
   */
  const open = async (file, isAgain) => {
    if (!view.mayLeave()) return;
    view.hasUnsavedChanges = () => false;
    review.replaceChildren();
    // The review takes the place of the list, which it would otherwise push off the screen.
    booked.hidden = true;
    status.replaceChildren(notice("info", t("invoiceReading", { name: file.name })));
    const bookAgain = isAgain ? undefined : () => open(file, true);
    const refusal = await reviewInvoice(view, file, sellers, review, bookAgain).catch((failure) => notice("bad", failureText(failure)));
    status.replaceChildren(refusal ?? "");
    booked.hidden = !refusal;
  };
  const booked = card(t("invoicesBooked"), toolbar(locationFilter(view)), view.list({
    path: "/v1/invoices", parameters: () => ({ location: view.query.location }), member: "invoices", label: t("invoicesBooked"),
    key: (row) => row.key + (row.takenBack ?? ""),
    columns: [
      { label: t("invoiceName"), cell: (row) => h("div", { class: "named" }, row.number, h("span", { class: "muted small" }, row.key)) },
      { label: t("buySupplier"), cell: (row) => supplierLink(row.supplier, names.get(row.supplier)) },
      { label: t("purchaseName"), cell: (row) => orderLink(row.order) },
      { label: t("officeLocation"), cell: (row) => locationName(row.location) },
      { label: t("invoiceIssued"), cell: (row) => dayText(row.issued) },
      { label: t("buyTotal"), kind: "number", cell: (row) => costText(row.total, row.currency) },
      { label: t("officeActions"), kind: "actions", cell: (row) => (row.takenBack ? badge("plain", t("invoiceTakenBack"))
        : may("purchasing") && button(t("invoiceTakeBack"), () => takeBack(row), { kind: "quiet" })) },
    ],
    empty: () => emptyState(t("invoicesNone")),
  }));
  view.add(may("purchasing") && card(null, dropzone({ accept: ".xml", label: t("invoiceDrop"), hint: t("invoiceDropHint") }, (file) => open(file)), status), review, booked);
}
