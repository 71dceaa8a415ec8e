// The back office's screen "Files": uploads, templates, recent imports and the exports of all lists.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { may, read, url } from "./data.js";
import { dropzone } from "./dropzone.js";
import { importFailure, phaseBadge, showImport } from "./files-import.js";
import { field, locationFilter, locationOptions, select, toolbar } from "./forms.js";
import { card, exportAddress, link, notice, table, when } from "./parts.js";
import { go } from "./view.js";
import { writeImport } from "./write.js";
import { named, number, t, uploadParameters } from "../shared/text.js";

/** @typedef {import("./view.js").View} View */

const UPLOAD_TIMEOUT = 600_000;
/** @type {[string, API.Caller["may"][number]][]} The kinds of file, each with the permission that its lines need. */
const KINDS = [["products", "catalogue"], ["stock", "stock"], ["items", "catalogue"], ["offers", "stock"], ["locations", "catalogue"], ["reservations", "stock"],
  ["suppliers", "purchasing"], ["supplier-items", "purchasing"], ["minmax", "stock"], ["purchase-orders", "purchasing"], ["opening-costs", "purchasing"]];
const EXPORTS = [
  ["products", "/v1/products?state=all"], ["offers", "/v1/offers"], ["levels", "/v1/levels"], ["movements", "/v1/stock-movements"],
  ["orders", "/v1/orders"], ["pastOrders", "/v1/orders?state=closed"], ["transfers", "/v1/transfers?state=all"],
  ["stores", "/v1/location-status"], ["conflicts", "/v1/open-conflicts"],
  ["minmax", "/v1/reorder-points"], ["purchases", "/v1/purchase-orders?state=all"], ["value", "/v1/reports/stock-value?by=level"],
];
/** The lists that can't be filtered by location. */
const SUPPLIER_EXPORTS = [["suppliers", "/v1/suppliers"], ["supplierItems", "/v1/supplier-items"]];

/** Returns the address of a products sheet in the reader's language, with a column for each store. */
function productsTemplate() {
  const stores = locationOptions().map(([, name]) => name);
  const quantities = stores.length > 0 ? stores : [t("filesField_quantity")];
  const [price, cost] = [49.9, 20].map((amount) => number(amount, { minimumFractionDigits: 2 }));
  const rows = [[...t("filesTemplateColumns").split(","), ...quantities],
    ...["M", t("filesTemplateSize")].map((size) => [`TS-${size}`, t("filesTemplateName"), t("filesTemplateColour"), size, price, cost, "", "", "", ...quantities.map(() => "2")])];
  // A spreadsheet expects semicolons where decimals have a comma, and computes a cell that begins like a formula.
  const text = rows.map((row) => row.map((cell) => `"${cell.replace(/^[=+@-]/, "'$&").replaceAll('"', '""')}"`).join(price.includes(",") ? ";" : ",")).join("\r\n");
  return `data:text/csv;charset=utf-8,${encodeURIComponent(`\uFEFF${text}\r\n`)}`;
}

/** @param {View} view */
function upload(view) {
  const kinds = KINDS.filter(([, permission]) => may(permission)).map(([name]) => [name, t(`importKind_${name}`)]);
  const kind = select("kind", kinds, { value: view.query.kind });
  const kindField = field(t("importWhat"), kind, t(`filesKind_${kind.value}`));
  const template = h("a", { class: "button" }, t("filesTemplate"));
  const describe = () => {
    kindField.lastElementChild.textContent = t(`filesKind_${kind.value}`);
    template.href = kind.value === "products" ? productsTemplate() : `/v1/import-templates/${kind.value}`;
    template.download = `${kind.value}.csv`;
  };
  kind.addEventListener("change", () => {
    describe();
    view.setQuery({ kind: kind.value });
  });
  describe();
  const status = h("div", { class: "complaint", role: "alert" });
  /** @param {File} file */
  const send = async (file) => {
    status.replaceChildren(notice("info", t("importSending", { name: file.name })));
    try {
      const job = await writeImport(url("/v1/imports", uploadParameters(kind.value, file.name)), file, UPLOAD_TIMEOUT);
      if (!view.isClosed) go(`/office/files/${segment(job.id)}`);
    } catch (failure) {
      status.replaceChildren(notice("bad", importFailure(failure)));
    }
  };
  const zone = dropzone({ accept: ".csv,.tsv,.txt,.xlsx,.gz,.xz", label: t("importChoose"), hint: t("filesFormats") }, send);
  return card({ title: t("importTitle"), lead: t("importLead") }, kindField, h("div", { class: "actions" }, template), zone, status);
}

/** @param {View} view */
const exportsCard = (view) => card({ title: t("filesExports"), lead: t("filesExportsLead") }, toolbar(locationFilter(view)),
  view.live(async () => view.query.location, (location) => h("ul", { class: "downloads" },
    EXPORTS.map(([name, path]) => h("li", {}, h("a", { href: exportAddress(url(path, { location })), download: true }, t(`filesExport_${name}`)))),
    SUPPLIER_EXPORTS.map(([name, path]) => h("li", {}, h("a", { href: exportAddress(path), download: true }, t(`filesExport_${name}`)))),
    may("audit") && h("li", {}, h("a", { href: exportAddress("/v1/audit?topic=access"), download: true }, t("filesExport_audit")))), { isLive: false }));

/** @param {API.ImportList} answer */
const recentFiles = ({ imports }) => imports.length > 0 && card(t("importEarlier"), table({
  label: t("importEarlier"), rows: imports, key: (job) => job.id,
  columns: [
    { label: t("filesFile"), cell: (job) => link(`/office/files/${segment(job.id)}`, job.name) },
    { label: t("filesContent"), cell: (job) => named(`importKind_${job.kind}`) },
    { label: t("officeStatus"), cell: (job) => phaseBadge(job.phase) },
    imports.some((job) => job.owner) && { label: t("filesOwner"), cell: (job) => job.owner ?? "–" },
    { label: t("officeWhen"), cell: (job) => when(job.takenAt * 1000) },
  ],
}));

/** @param {View} view */
export function show(view) {
  if (view.path.length) {
    showImport(view, view.path[0]);
    return;
  }
  view.title(t("officeScreen_files"));
  view.add(h("div", { class: "columns" }, upload(view), exportsCard(view)), view.live(() => read("/v1/imports"), recentFiles));
}
