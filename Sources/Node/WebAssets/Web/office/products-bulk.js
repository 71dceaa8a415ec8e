// Selecting products in the list, and changing them all in one batch.
import { unitPrice } from "../shared/amounts.js";
import { segment } from "../shared/api.js";
import { itemName } from "../shared/names.js";
import { h, say } from "../shared/dom.js";
import { parseQuantity } from "../shared/measure.js";
import { read } from "./data.js";
import { checkbox, dialog, field, input, Invalid, select } from "./forms.js";
import { button, failureText, table, toast } from "./parts.js";
import { priceEditor } from "./products-fields.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/**
 * @typedef {object} Change
 * @property {HTMLElement} node
 * @property {(item: API.Item) => object | null} of Returns the members to replace, or null to skip the item; may throw `Invalid`.
 * @property {(item: API.Item) => string} describe
 */

/** The most writes that `/v1/batches` takes. */
const BATCH_MAX = 100;

/**
 * @param {string} [currency]
 * @returns {Record<string, Change>}
 */
function changes(currency) {
  const percent = input("");
  const price = priceEditor(currency);
  const [name, value] = [input(""), input("")];
  /** @param {API.Item} item */
  const priceText = (item) => unitPrice(item.price, item) || "–";
  /** @param {string} state */
  const stateChange = (state) => ({
    node: h("p", { class: "muted" }, t(state === "ACTIVE" ? "productsRestoreHint" : "productsArchiveHint")),
    of: (/** @type {any} */ item) => (item.state === state ? null : { state }),
    describe: (/** @type {any} */ item) => t(item.state === "ACTIVE" ? "productsActive" : "productsArchived"),
  });
  return {
    percent: {
      node: field(t("productsPercent"), percent, t("productsPercentHint")),
      of(item) {
        // In hundredths of a percent, so that half a cent is exactly half and rounds up.
        const [, sign, digits] = /^\s*([-+]?)(.*)$/.exec(percent.value);
        const factor = 10_000 + (sign === "-" ? -1 : 1) * parseQuantity(digits, { decimals: 2 });
        if (!(factor > 0 && factor <= 110_000)) throw new Invalid(t("productsBadPercent"), percent);
        return item.price && { price: { ...item.price, amount: Math.round((item.price.amount * factor) / 10_000) } };
      },
      describe: priceText,
    },
    price: {
      node: price.node,
      of() {
        if (!price.get()) throw new Invalid(t("productsNeedsPrice"), price.node.querySelector("input"));
        return { price: price.get() };
      },
      describe: priceText,
    },
    attribute: {
      node: h("div", { class: "row" }, field(t("productsAttributeName"), name), field(t("productsAttributeValue"), value, t("productsEmptyRemoves"))),
      of(item) {
        if (!name.value.trim()) throw new Invalid(t("productsBadAttribute"), name);
        const others = Object.entries(item.attributes).filter(([other]) => other !== name.value.trim());
        return { attributes: Object.fromEntries(value.value.trim() ? [...others, [name.value.trim(), value.value.trim()]] : others) };
      },
      describe: (item) => new Map(Object.entries(item.attributes)).get(name.value.trim()) ?? "–",
    },
    archive: stateChange("ARCHIVED"),
    restore: stateChange("ACTIVE"),
  };
}

/**
 * Opens the dialog that previews a change of these items, and applies it to all of them or to none.
 * @param {API.Item[]} items
 * @param {() => void} onDone
 */
function changeAll(items, onDone) {
  const all = changes(items.find(({ price }) => price)?.price.currency);
  const kind = select("", Object.keys(all).map((name) => [name, t(`productsBulk_${name}`)]));
  const preview = h("div");
  const draw = () => {
    const change = all[kind.value];
    for (const { node } of Object.values(all)) node.hidden = node !== change.node;
    /** @param {API.Item} item */
    const after = (item) => {
      try {
        return change.describe({ ...item, ...change.of(item) });
      } catch {
        return "…";
      }
    };
    preview.replaceChildren(table({ label: t("productsPreview"), rows: items, key: (item) => item.sku, columns: [
      { label: t("officeProduct"), cell: (item) => itemName(item) },
      { label: t("productsBefore"), kind: "number", cell: change.describe }, { label: t("productsAfter"), kind: "number", cell: after }] }));
  };
  const action = async () => {
    const edits = items.map((item) => ({ item, members: all[kind.value].of(item) })).filter(({ members }) => members);
    if (!edits.length) throw new Invalid(t("productsNothingToChange"));
    try {
      await write("/v1/batches", { writes: edits.map(({ item, members }) => (
        { path: "/v1/items:upsert", body: { sku: item.sku, ...members, only: Object.keys(members), expectedVersion: item.version } })) });
    } catch (failure) {
      const culprit = edits[failure.problem?.write]?.item;
      if (!culprit) throw failure;
      const title = itemName(culprit);
      if (failure.reason !== "VERSION_MISMATCH") throw new Invalid(`${title}: ${failureText(failure)}`);
      items[items.indexOf(culprit)] = await read(`/v1/items/${segment(culprit.sku)}`, { consistency: "linearizable" });
      draw();
      throw new Invalid(t("productsBulkOutdated", { title }));
    }
    onDone();
    return t("productsBulkDone", { count: edits.length });
  };
  draw();
  dialog({
    title: t("productsBulkTitle", { count: items.length }), isWide: true, submit: t("productsBulkApply"), action,
    body: h("div", { class: "stack", oninput: draw }, field(t("productsChange"), kind), Object.values(all).map(({ node }) => node), preview),
  });
}

/** Returns the parts of a selection, which lasts across pages and searches: the table's column, and the bar above it. */
export function selection() {
  /** @type {Map<string, API.Item>} */
  const chosen = new Map();
  /** @type {API.Item[]} */
  let page = [];
  const refresh = () => {
    for (const box of document.querySelectorAll("input")) {
      if (box.dataset.sku) box.checked = chosen.has(box.dataset.sku);
    }
    whole.firstChild.checked = page.length > 0 && page.every(({ sku }) => chosen.has(sku));
    bar.hidden = !page.length && !chosen.size;
    change.disabled = !chosen.size;
    clear.hidden = !chosen.size;
    say(change, chosen.size ? t("productsBulkTitle", { count: chosen.size }) : t("productsBulkNone"));
  };
  /**
   * @param {API.Item[]} items
   * @param {boolean} isChosen
   */
  const choose = (items, isChosen) => {
    for (const item of items) {
      if (!isChosen) chosen.delete(item.sku);
      else if (chosen.size < BATCH_MAX) chosen.set(item.sku, item);
      else if (!chosen.has(item.sku)) toast(t("productsBulkLimit", { count: BATCH_MAX }));
    }
    refresh();
  };
  const chooseNone = () => choose([...chosen.values()], false);
  const whole = checkbox(t("productsSelectPage"), { onchange: () => choose(page, whole.firstChild.checked) });
  const change = button("", () => changeAll([...chosen.values()], chooseNone));
  const clear = button(t("productsSelectNone"), chooseNone, { kind: "quiet" });
  const bar = h("div", { class: "selection" }, whole, h("div", { class: "actions" }, change, clear));
  refresh();
  return {
    bar,
    /** @type {import("./parts.js").Column} */
    column: { label: t("productsSelect"), kind: "check", cell: (item) => h("input", {
      type: "checkbox", checked: chosen.has(item.sku), "data-sku": item.sku, "aria-label": `${t("productsSelect")} ${itemName(item)}`,
      onchange: () => choose([item], !chosen.has(item.sku)) }) },
    /** @param {API.Item[]} items The products that the list shows now. */
    showing(items) {
      page = items;
      for (const item of items) {
        if (chosen.has(item.sku)) chosen.set(item.sku, item);
      }
      refresh();
    },
  };
}
