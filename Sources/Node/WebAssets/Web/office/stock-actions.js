// The dialogs that change stock: a delivery of many products, and the corrections of one level.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { formatQuantity, isMeasured, measureOf, parseQuantity } from "../shared/measure.js";
import { locationName, read } from "./data.js";
import { checkbox, dialog, field, input, Invalid, locationOptions, productPicker, select } from "./forms.js";
import { button, figures } from "./parts.js";
import { labelIn, pickAgain, quantityField, quantityTotal, totalText } from "./quantities.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/**
 * @typedef {object} Action
 * @property {unknown[]} body
 * @property {(values: Record<string, string>) => Promise<unknown>} send
 */

const DAMAGE_REASONS = ["broken", "spoiled", "faulty"];
/** How often a change of the policy is sent, if sales keep changing the level's version. */
const POLICY_ATTEMPTS = 5;

/** @param {string[]} reasons */
const reasonField = (reasons) => field(t("officeReason"),
  select("reason", [["", t("stockChooseReason")], ...reasons.map((reason) => [reason, t(`stockReason_${reason}`)])], { required: true }));

const documentField = () => field(t("stockDocument"), input("document", { pattern: "[!-~]*", maxlength: 64, title: t("stockDocumentHint") }), t("stockDocumentHint"));

/** Returns a write that asks for confirmation if the ledger finds its quantity unusual, and the check box for that. */
function confirmable() {
  const node = checkbox(t("stockReally"), {});
  node.hidden = true;
  /**
   * @param {string} path
   * @param {object} body
   */
  const send = (path, body) => write(path, { ...body, really: node.firstChild.checked }).catch((failure) => {
    if (failure.reason !== "QUANTITY_UNUSUAL") throw failure;
    node.hidden = false;
    throw new Invalid(t("stockUnusual"), node.firstChild);
  });
  return { node, send };
}

/**
 * Opens the dialog for a delivery.
 * @param {string} [location]
 * @param {API.Item} [firstItem]
 */
export function receiveGoods(location, firstItem) {
  /** @type {Map<string, { item: API.Item, quantity: ReturnType<typeof quantityField> }>} */
  const quantities = new Map();
  const rows = h("div", { class: "pairs" });
  const unusual = confirmable();
  /** @param {API.Item} item */
  const add = (item) => {
    const { sku, title } = item;
    if (quantities.has(sku)) return pickAgain(quantities.get(sku).quantity, item);
    const quantity = quantityField(item, { value: isMeasured(item) ? null : 1, "aria-label": labelIn(`${t("officeQuantity")}: ${title || sku}`, item) });
    quantities.set(sku, { item, quantity });
    const row = h("div", { class: "pair delivery" }, h("div", { class: "named" }, title || sku, h("span", { class: "muted small" }, sku)), quantity.node,
      button("✕", () => {
        quantities.delete(sku);
        row.remove();
        picker.querySelector("input").focus();
      }, { kind: "quiet", "aria-label": `${t("officeRemove")} ${title || sku}` }));
    rows.append(row);
    if (isMeasured(item)) quantity.control.focus();
  };
  const picker = productPicker(add);
  if (firstItem) add(firstItem);
  const places = locationOptions();
  dialog({
    title: t("stockReceiveGoods"), submit: t("stockAction_receive"),
    body: [field(t("officeLocation"), select("location", places.length > 1 ? [["", t("stockChooseLocation")], ...places] : places, { value: location, required: true })),
      picker, rows, documentField(), unusual.node],
    action: async (values) => {
      const lines = [...quantities].map(([sku, { item, quantity }]) => ({ ...measureOf(item), sku, quantity: quantity.get() }));
      if (!lines.length) throw new Invalid(t("stockNeedsProduct"), picker.querySelector("input"));
      await unusual.send("/v1/receipts", { location: values.location, lines: lines.map(({ sku, quantity }) => ({ sku, quantity })), document: values.document || undefined });
      return totalText("stockReceived", quantityTotal(lines, (line) => line.quantity), { location: locationName(values.location) });
    },
  });
}

/**
 * Returns the action that sets safety stock. Every sale changes a level's version, so a mismatch is an error only if
 * the policy itself has changed.
 * @param {API.ListedLevel} level
 * @returns {Action}
 */
function policyAction(level) {
  const { sku, location } = level;
  let known = level;
  const [safety, backorders] = [level.safetyStock, level.backorderLimit].map((value) => quantityField(level, { min: 0, value }));
  return {
    body: [h("div", { class: "row" },
      field(labelIn(t("stockBucket_safetyStock"), level), safety.control, t("stockAbout_safetyStock")),
      field(labelIn(t("stockBackorders"), level), backorders.control, t("stockBackordersHint")))],
    async send() {
      for (let attempt = 1; ; attempt += 1) {
        try {
          return await write("/v1/stock-policies", {
            location, sku, safetyStock: safety.get(), backorderLimit: backorders.get(), expectedVersion: known.version });
        } catch (failure) {
          if (failure.reason !== "VERSION_MISMATCH" || attempt === POLICY_ATTEMPTS) throw failure;
          const before = known;
          known = await read(`/v1/stock/${segment(location)}/${segment(sku)}`, { consistency: "linearizable" });
          if (known.safetyStock !== before.safetyStock || known.backorderLimit !== before.backorderLimit) {
            throw new Invalid(t("stockPolicyChanged", { safetyStock: formatQuantity(known.safetyStock, level), backorderLimit: formatQuantity(known.backorderLimit, level) }));
          }
        }
      }
    },
  };
}

/**
 * Returns what can be done to a level; each entry builds its fields when it is chosen.
 * @param {API.ListedLevel} level
 * @returns {Record<string, () => Action>}
 */
function levelActions(level) {
  const { sku, location } = level;
  /**
   * @param {Record<string, string>} values
   * @param {number} [sign]
   */
  const body = ({ quantity, reason, document }, sign = 1) => ({ location, lines: [{ sku, quantity: sign * parseQuantity(quantity, level) }], reason, document: document || undefined });
  /** @param {number} [max] */
  const askQuantity = (max) => field(labelIn(t("officeQuantity"), level), quantityField(level, { name: "quantity", max }).control);
  /**
   * @param {string} path
   * @param {number} sign
   * @param {string[]} [reasons]
   * @returns {() => Action}
   */
  const booking = (path, sign, reasons) => () => {
    const unusual = confirmable();
    return { body: [askQuantity(), reasons && reasonField(reasons), documentField(), unusual.node], send: (values) => unusual.send(path, body(values, sign)) };
  };
  return {
    receive: booking("/v1/receipts", 1),
    add: booking("/v1/adjustments", 1, ["found", "correction"]),
    remove: booking("/v1/adjustments", -1, ["lost", "stolen", "own-use", "correction"]),
    damage: () => ({ body: [askQuantity(), reasonField(DAMAGE_REASONS)], send: (values) => write("/v1/damage", body(values)) }),
    // The ledger writes off only damaged units, so others are marked as damaged in the same batch.
    writeOff: () => ({
      body: [askQuantity(), reasonField(DAMAGE_REASONS)],
      send: (values) => write("/v1/batches", { writes: ["/v1/damage", "/v1/write-offs"].map((path) => ({ path, body: body(values) })) }),
    }),
    ...(level.unavailable > 0 && {
      writeOffDamaged: () => ({ body: [askQuantity(level.unavailable), reasonField(DAMAGE_REASONS)], send: (values) => write("/v1/write-offs", body(values)) }),
      repair: () => ({ body: [askQuantity(level.unavailable)], send: (values) => write("/v1/damage", body({ ...values, reason: "repaired" }, -1)) }),
    }),
    policy: () => policyAction(level),
  };
}

/**
 * Opens the dialog that changes one product's stock at one location.
 * @param {API.ListedLevel} level A row of `/v1/levels`.
 */
export function updateLevel(level) {
  const actions = levelActions(level);
  const fields = h("div", { class: "stack" });
  /** @type {Action} */
  let chosen;
  const choose = () => {
    chosen = actions[kind.value]();
    fields.replaceChildren(...h("div", {}, h("p", { class: "muted small" }, t(`stockActionHint_${kind.value}`)), chosen.body).childNodes);
  };
  const kind = select("", Object.keys(actions).map((name) => [name, t(`stockAction_${name}`)]), { onchange: choose });
  choose();
  dialog({
    title: `${level.title || level.sku}\u00a0· ${locationName(level.location)}`, submit: t("officeSave"),
    body: [figures(/** @type {const} */ (["sellable", "onHand", "unavailable"]).map((bucket) => [t(`stockBucket_${bucket}`), formatQuantity(level[bucket], level)])), field(t("stockWhat"), kind), fields],
    action: async (values) => {
      await chosen.send(values);
      return t("stockUpdated");
    },
  });
}
