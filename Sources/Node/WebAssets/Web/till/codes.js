// What a code means: goods, a receipt, a purchase order, or the end of a sale; and what becomes of one that nobody knows.
import { get, post, segment, uuid } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { isMeasured, wholeUnit } from "../shared/measure.js";
import { itemName } from "../shared/names.js";
import { t } from "../shared/text.js";
import { complain, offer, refuse } from "./answer.js";
import { field, question } from "./ask.js";
import { NUMBER, numbersOf, PAYING, RECEIPT_CODE } from "./bars.js";
import { addScan, readCode } from "./goods.js";
import { look } from "./items.js";
import { payBy } from "./money.js";
import { isPurchaseCode, takePurchaseCode } from "./purchase-code.js";
import { boundedQuantityInput } from "./quantity.js";
import { findSale, openSale } from "./return.js";
import { send, settled } from "./send.js";
import { pick } from "./slip.js";
import { change, isLocked, isPaying, slip } from "./state.js";
import { agent } from "./status.js";
import { askStores, storeIds } from "./stores.js";

/** What goods that anybody can buy have on them: EAN and UPC codes. */
const BARCODE = /^(\d{8}|\d{12,14})$/;

async function attach(code) {
  const found = h("select", { name: "sku", size: 4, required: true });
  async function oninput({ target }) {
    const text = target.value;
    found.replaceChildren();
    const answer = await get(`/v1/items?q=${segment(text.trim())}`).catch(complain);
    if (!answer || text !== target.value) return;
    const { items } = answer.data;
    found.replaceChildren(...items.map((item) => h("option", { value: item.sku, selected: items.length === 1 }, `${itemName(item)} · ${item.sku}`)));
  }
  const said = await question(t("tillAttachCode", { code }), "tillAttach",
    field("tillSearch", h("input", { type: "text", maxlength: 60, oninput })), field("tillShelf", found),
    field("tillUnits", boundedQuantityInput("units", 1, 10000)));
  if (!said) return;
  try {
    await post("/v1/codes", { sku: said.sku, code, units: Number(said.units) }, 10000, { "idempotency-key": uuid() });
    const [item, units] = [await look(said.sku), Number(said.units)];
    await addScan({ item, quantity: isMeasured(item) && units === 1 ? null : units * wholeUnit(item) });
  } catch (failure) {
    if (failure.isUncertain) refuse("tillAttachOffline");
    else if (failure.reason === "BARCODE_TAKEN") refuse("tillCodeTaken", { code });
    else complain(failure);
  }
}

/** Two stores can have the same hash. If both have such a receipt, only the printed number says which one is meant. */
async function openBarcode(code) {
  const candidates = () => numbersOf(code, [...new Set([agent.status.location, ...storeIds()])]);
  const refreshed = askStores();
  if (candidates().length === 0) await refreshed;
  let numbers = candidates();
  if (numbers.length > 1) {
    const found = await Promise.all(numbers.map(findSale));
    numbers = numbers.filter((_, index) => found[index].sale);
  }
  if (numbers.length === 1) await openSale(numbers[0]);
  else {
    pick("return");
    refuse("tillTypeNumber");
  }
}

/** Takes a code. Returns null if it had a meaning, and else what the agent could read in it. */
export async function take(code) {
  // A sale on its way takes no more items; they are the next one's.
  await settled();
  const scan = await readCode(code);
  if (isLocked()) refuse("tillUnknown");
  else if (scan.item) await addScan(scan);
  else if (PAYING.has(code)) {
    if (!isPaying() || slip.lines.length === 0) refuse("tillSellHint");
    else {
      change(() => payBy(PAYING.get(code)));
      send();
    }
  } else if (RECEIPT_CODE.test(code)) await openBarcode(code);
  else if (NUMBER.test(code)) await openSale(code);
  else if (!await takePurchaseCode(code)) return scan;
  return null;
}

/** Takes a code that was scanned into the field for a delivery's document. A product's or an order's code keeps its meaning. */
export async function takeDocument(code) {
  await settled();
  if ((await readCode(code)).item) await take(code);
  else if (!await takePurchaseCode(code)) change(() => { slip.document = code; });
}

/** Under Return, an unknown code may be an order's number or a sale's id. */
export async function takeUnknown(text, { gtin, scaleLabel, scaleCode }) {
  if (isPurchaseCode(text)) return refuse("tillNoPurchase", { code: text });
  // A label belongs to one package, so linking it would sell every later package at that weight or price.
  if (scaleLabel) return refuse(scaleCode === undefined ? "tillNoScaleLayout" : "tillNoScaleCode", { code: String(scaleCode ?? text) });
  // For the same reason, only the product's number is linked from a code that also has a lot, a date or an add-on.
  const code = gtin && text.length > 14 ? gtin.replace(/^0/, "") : text;
  if (slip.mode !== "return" || slip.receipt.trim() || BARCODE.test(text)) {
    refuse("tillNoCode", { code }, () => /^[!-~]{6,64}$/.test(code) && offer("tillAttach", () => attach(code)));
  } else await openSale(text);
}
