// The fields of an import's options, each of which stands either beside a question or under "Import options".
import { checkbox, field, input, locationOptions, select } from "./forms.js";
import { currencySelect } from "./settings-fields.js";
import { t } from "../shared/text.js";

const WITH_LOCATION = ["products", "stock", "offers", "minmax", "purchase-orders", "opening-costs"];
const WITH_CURRENCY = ["products", "items", "offers", "stock", "suppliers", "opening-costs"];
export const WITH_SUPPLIER = ["supplier-items", "purchase-orders"];

/**
 * Returns the values and labels of what a column for each store or size can mean in a kind of file.
 * @param {string} kind
 * @returns {string[][]}
 */
const spreadChoices = (kind) => [["", t("importSpreadNone")],
  ...(kind === "stock" ? ["opening", "receive", "adjust"] : ["price"]).map((name) => [name, t(`importSpread_${name}`)])];

/**
 * Returns the fields that apply to a file, by the names of their options.
 * @param {API.Import} job
 * @param {{ supplier: string, name: string }[]} suppliers
 * @returns {Map<string, HTMLElement>}
 */
export function optionFields({ kind, name, wishes, message, report, questions }, suppliers) {
  /**
   * @param {string} option
   * @param {string} label
   */
  const text = (option, label) => field(label, input(option, { value: wishes[option], maxlength: 200 }));
  /**
   * @param {string} option
   * @param {string} label
   */
  const flag = (option, label) => checkbox(label, { name: option, value: "true", checked: wishes[option] === "true" });
  /**
   * @param {string} option
   * @param {string} label
   * @param {string[][]} choices
   * @param {string} [proposed]
   */
  const choice = (option, label, choices, proposed) => field(label, select(option, choices, { value: wishes[option] || proposed }));
  const isSpread = kind === "stock" || kind === "offers";
  const isWorkbook = /\.xlsx$/i.test(name);
  const isHistoryShort = wishes.acceptShortHistory || message?.includes("--accept-short-history") || report?.lines?.refusedByReason.HISTORY_DROPPED;
  const fields = {
    decimal: choice("decimal", t("importDecimal"), [["", t("importDecimalAuto")], ["point", t("importPoint")], ["comma", t("importComma")]]),
    at: WITH_LOCATION.includes(kind) && choice("at", t("filesAt"), [["", t("filesAtColumn")], ...locationOptions()]),
    perStore: isSpread && choice("perStore", t("importPerStore"), spreadChoices(kind)),
    perSize: isSpread && choice("perSize", t("importPerSize"), spreadChoices(kind)),
    supplier: WITH_SUPPLIER.includes(kind)
      && choice("supplier", t("filesSupplier"), [["", t("filesSupplierColumn")], ...suppliers.map((one) => [one.supplier, one.name])]),
    currency: WITH_CURRENCY.includes(kind) && field(t("importCurrency"), currencySelect(wishes.currency, false)),
    makeSKUs: kind === "products" && flag("makeSKUs", t("importMakeSKUs")),
    allForSale: Boolean(wishes.allForSale || questions?.some(({ topic }) => topic === "kits" || topic === "disabled")) && flag("allForSale", t("importAllForSale")),
    place: kind === "purchase-orders" && flag("place", t("filesPlace")),
    sheet: isWorkbook && text("sheet", t("importSheet")),
    encoding: !isWorkbook
      && choice("encoding", t("importEncoding"), [["", t("importUTF8")], ["Windows-1252", t("importWindows1252")], ["UTF-16", t("importUTF16")]],
        message?.includes("--encoding") ? "Windows-1252" : undefined),
    delivery: kind === "stock" && text("delivery", t("importDelivery")),
    continue: kind === "stock" && flag("continue", t("importContinue")),
    clearEmpty: kind !== "stock" && flag("clearEmpty", t("importClearEmpty")),
    acceptShortHistory: Boolean(isHistoryShort) && flag("acceptShortHistory", t("importShortHistory")),
    newCodes: (kind === "items" || kind === "products") && flag("newCodes", t("importNewCodes")),
  };
  return new Map(Object.entries(fields).flatMap(([option, node]) => (node ? [[option, node]] : [])));
}
