// The back office's screen "Invoices": the place to drop an NF-e file, and the list of booked invoices.
import { h } from "../shared/dom.js";
import { costText, dayText, orderLink, readSuppliers, supplierLink } from "./buying.js";
import { locationName, may } from "./data.js";
import { dropzone } from "./dropzone.js";
import { locationFilter, toolbar } from "./forms.js";
import { reviewInvoice } from "./invoices-review.js";
import { card, emptyState, failureText, notice } from "./parts.js";
import { t } from "../shared/text.js";

/** @typedef {import("./view.js").View} View */

/** @param {View} view */
export async function show(view) {
  const { order } = view.query;
  view.title(t("officeScreen_invoices"), { lead: order && t("invoiceForOrder", { order }) });
  const sellers = await readSuppliers();
  const names = new Map(sellers.map(({ supplier, name }) => [supplier, name]));
  const review = h("div", { class: "review" });
  const status = h("div", { class: "complaint", role: "alert" });
  /** @param {File} file */
  const open = async (file) => {
    if (!view.mayLeave()) return;
    view.hasUnsavedChanges = () => false;
    review.replaceChildren();
    // The review takes the place of the list, which it would otherwise push off the screen.
    booked.hidden = true;
    status.replaceChildren(notice("info", t("invoiceReading", { name: file.name })));
    const refusal = await reviewInvoice(view, file, sellers, review).catch((failure) => notice("bad", failureText(failure)));
    status.replaceChildren(refusal ?? "");
    booked.hidden = !refusal;
  };
  const booked = card(t("invoicesBooked"), toolbar(locationFilter(view)), view.list({
    path: "/v1/invoices", parameters: () => ({ location: view.query.location }), member: "invoices", label: t("invoicesBooked"), key: (row) => row.key,
    columns: [
      { label: t("invoiceName"), cell: (row) => h("div", { class: "named" }, row.number, h("span", { class: "muted small" }, row.key)) },
      { label: t("buySupplier"), cell: (row) => supplierLink(row.supplier, names.get(row.supplier)) },
      { label: t("purchaseName"), cell: (row) => orderLink(row.order) },
      { label: t("officeLocation"), cell: (row) => locationName(row.location) },
      { label: t("invoiceIssued"), cell: (row) => dayText(row.issued) },
      { label: t("buyTotal"), kind: "number", cell: (row) => costText(row.total, row.currency) },
    ],
    empty: () => emptyState(t("invoicesNone")),
  }));
  view.add(may("purchasing") && card(null, dropzone({ accept: ".xml", label: t("invoiceDrop"), hint: t("invoiceDropHint") }, open), status), review, booked);
}
