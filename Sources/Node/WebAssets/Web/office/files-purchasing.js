// The kinds of file about purchasing and costs on the screen "Files".
import "./files-purchasing-words.js";

/** Each kind of file, with the permission that its lines need. */
export const PURCHASING_KINDS = [
  ["suppliers", "purchasing"], ["supplier-items", "purchasing"], ["minmax", "stock"], ["purchase-orders", "purchasing"], ["opening-costs", "purchasing"]];
/** The screen on which each kind of file shows its effect. */
export const PURCHASING_SCREENS = {
  suppliers: "suppliers", "supplier-items": "suppliers", minmax: "reorder", "purchase-orders": "purchases", "opening-costs": "costs" };
export const PURCHASING_EXPORTS = [
  ["minmax", "/v1/reorder-points"], ["purchases", "/v1/purchase-orders?state=all"], ["value", "/v1/reports/stock-value?by=level"]];
/** The lists that can't be filtered by location. */
export const SUPPLIER_EXPORTS = [["suppliers", "/v1/suppliers"], ["supplierItems", "/v1/supplier-items"]];
