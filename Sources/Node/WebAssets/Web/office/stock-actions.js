// The dialog that changes the stock of one level.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { formatQuantity, parseQuantity } from "../shared/measure.js";
import { costFields, currencyField, unitCostLabel } from "./cost-fields.js";
import { locationName, may, read } from "./data.js";
import { deliveryField, recentDeliveries, takeOut } from "./deliveries.js";
import { checkbox, dialog, field, Invalid, select } from "./forms.js";
import { referenceInput } from "./lines.js";
import { failureText, figures, notice } from "./parts.js";
import { labelIn, quantityField } from "./quantities.js";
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

export const documentField = () => field(t("stockDocument"), referenceInput("document"), t("stockDocumentHint"));

/** Returns a write that asks for confirmation if the ledger finds its quantity unusual, and the check box for that. */
export function confirmable() {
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
 * Returns the `cost` of a receipt's line, which is left out if it is unknown.
 * @param {ReturnType<typeof costFields>} cost
 * @param {ReturnType<typeof currencyField>} currency
 */
export const lineCost = (cost, currency) => (cost.get() ? { amount: cost.get(), currency: currency.get() } : undefined);

/**
 * @param {API.ListedLevel} level
 * @returns {Action}
 */
function receiveAction(level) {
  const { sku, location } = level;
  const [unusual, currency] = [confirmable(), currencyField()];
  const quantity = quantityField(level, { oninput: () => cost.follow() });
  const cost = costFields(level, currency.code, () => parseQuantity(quantity.control.value, level));
  return {
    body: [field(labelIn(t("officeQuantity"), level), quantity.control),
      h("div", { class: "row costs" }, field(unitCostLabel(level), cost.unit), field(t("costTotal"), cost.total), currency.node),
      h("p", { class: "muted small" }, t("stockCostHint")), documentField(), unusual.node],
    send: ({ document }) => unusual.send("/v1/receipts", {
      location, lines: [{ sku, quantity: quantity.get(), cost: lineCost(cost, currency) }], document: document || undefined }),
  };
}

/**
 * Returns a question for one of a level's recent deliveries, which appears once they have been read.
 * `get` returns the chosen one, or undefined if there is none or the user chose `other`.
 * @param {API.ListedLevel} level
 * @param {string} label
 * @param {string} [other]
 */
function askDelivery({ sku, location }, label, other) {
  const node = h("fieldset", { class: "fields" });
  const loading = recentDeliveries(sku, location).then((found) => {
    const rows = found.filter(({ kind }) => kind !== "SET_OPENING_COST");
    const choice = rows.length ? deliveryField(label, rows, other) : null;
    node.append(choice?.node ?? (other ? "" : notice("info", t("deliveryNoneRecent"))));
    return choice;
  });
  loading.catch((failure) => node.append(notice("bad", failureText(failure))));
  const get = async () => {
    const choice = await loading;
    if (choice && !choice.control.value) throw new Invalid(t("deliveryChoose"), choice.control);
    return choice?.get();
  };
  return { node, get };
}

/**
 * Returns the action that takes units of a delivery out again, which is no shrinkage.
 * @param {API.ListedLevel} level
 * @param {boolean} isReturn
 * @returns {Action}
 */
function takeOutAction(level, isReturn) {
  // Only a manager may return goods without naming their delivery.
  const mayOmit = isReturn && may("purchasing");
  const delivery = askDelivery(level, t("deliveryWhich"), mayOmit ? t("deliveryUnknown") : undefined);
  const asksDamaged = isReturn && level.unavailable > 0;
  const good = quantityField(level, asksDamaged ? { min: 0, required: false } : {});
  const damaged = quantityField(level, { min: 0, max: level.unavailable, required: false });
  return {
    body: [delivery.node, h("div", { class: "row" }, field(labelIn(t(isReturn ? "deliveryReturnUnits" : "deliveryUndoUnits"), level), good.control),
      asksDamaged && field(labelIn(t("purchaseDamaged"), level), damaged.control))],
    async send() {
      const source = await delivery.get();
      if (!source && !mayOmit) throw new Invalid(t("deliveryNoneRecent"));
      const line = { ...level, ok: good.get() ?? 0, rejected: damaged.get() ?? 0 };
      if (!line.ok && !line.rejected) throw new Invalid(t("linesNothing"), good.control);
      return takeOut(source ?? level, isReturn, [line]);
    },
  };
}

/**
 * Makes an action that removes units ask where a mistake was made, because units that never came are no shrinkage.
 * @param {API.ListedLevel} level
 * @param {Action} removal
 * @returns {Action}
 */
function askingForMistake(level, { body: [quantity, reason, ...rest], send }) {
  const delivery = askDelivery(level, t("stockWhichMistake"), t("stockOtherMistake"));
  const control = /** @type {HTMLElement} */ (reason).querySelector("select");
  const reveal = () => { delivery.node.hidden = delivery.node.disabled = control.value !== "correction"; };
  control.addEventListener("change", reveal);
  reveal();
  return {
    body: [quantity, reason, delivery.node, ...rest],
    async send(values) {
      const source = values.reason === "correction" && await delivery.get();
      return source ? takeOut(source, false, [{ ...level, ok: parseQuantity(values.quantity, level) }], values.document || undefined) : send(values);
    },
  };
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
   * @param {number} sign
   * @param {string[]} reasons
   * @returns {() => Action}
   */
  const adjustment = (sign, reasons) => () => {
    const unusual = confirmable();
    return { body: [askQuantity(), reasonField(reasons), documentField(), unusual.node], send: (values) => unusual.send("/v1/adjustments", body(values, sign)) };
  };
  return {
    receive: () => receiveAction(level),
    undoDelivery: () => takeOutAction(level, false),
    supplierReturn: () => takeOutAction(level, true),
    add: adjustment(1, ["found", "correction"]),
    remove: () => askingForMistake(level, adjustment(-1, ["lost", "stolen", "own-use", "correction"])()),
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
