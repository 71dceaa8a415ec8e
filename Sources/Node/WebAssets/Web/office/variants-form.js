// The part of a form that makes all sizes and colours at once, and the page that adds more of them to a product.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { productTitleOf } from "../shared/names.js";
import { t } from "../shared/text.js";
import { read, session } from "./data.js";
import { form, input, Invalid } from "./forms.js";
import { card, failureText, notice, table } from "./parts.js";
import { parsePrice } from "./products-fields.js";
import { checkOptionNames, pairList } from "./products-goods.js";
import { choicesOf, readVariants, WRITES_MAX } from "./variants.js";
import { axesOf, choicesText, combinations, keyOf, parseChoices, proposeCode } from "./variants-plan.js";
import { write } from "./write.js";

/**
 * @typedef {import("./variants-plan.js").Axis} Axis
 * @typedef {import("./variants-plan.js").Combination & Record<"tick" | "code" | "price" | "barcode", HTMLInputElement>} Row
 */

/** The table lists at most this many combinations, of which one save takes `WRITES_MAX`. */
const ROWS_MAX = 400;
/** The members that a new variant takes over from another item of its product. */
const INHERITED = ["price", "unit", "decimals", "tolerance", "image", "attributes"];

/** The options of a product, and a table of the variants that they make. */
export class VariantMaker {
  /** @type {Map<string, Row>} Every row that was ever shown, so that it keeps what the user typed. */
  #rows = new Map();
  /** @type {Row[]} */
  #shown = [];
  /** @type {WeakSet<Element>} The codes that the user has typed, which no proposal replaces. */
  #typed = new WeakSet();
  #preview = h("div", { class: "stack" });
  #existing;
  #known;
  #baseCode;
  #list;

  /**
   * @param {() => string} baseCode Returns the start of the proposed codes.
   * @param {Partial<API.Item>[]} existing The items that the product has already.
   * @param {() => void} [onChange]
   */
  constructor(baseCode, existing = [], onChange = () => {}) {
    this.#baseCode = baseCode;
    this.#existing = existing;
    this.#known = axesOf(existing);
    this.#list = pairList({
      legend: t("variantsTitle"), hint: t("variantsHint"), add: t("productsAddOption"), onChange: () => {
        this.update();
        onChange();
      },
      controls: ([name = this.#freeName(), choices = ""]) => [
        input("", { value: name, "aria-label": t("productsOptionName"), placeholder: t("productsOptionName"), readonly: this.#isKnown(name) }),
        input("", { value: choices, "aria-label": t("variantsChoices"), placeholder: t(name === t("variantsColour") ? "variantsColours" : "variantsSizes") })],
      isFixed: ([name]) => this.#isKnown(name),
    });
    this.#list.set(this.#known.map(({ name, choices }) => [name, choicesText(choices)]));
    this.node = h("div", { class: "stack" }, this.#list.node, this.#preview);
    this.update();
  }

  /** @param {string} name */
  #isKnown(name) { return this.#known.some((axis) => axis.name === name); }

  /** Returns the usual name for one more option. */
  #freeName() {
    const used = this.#list.controls().map(([name]) => name.value.trim().toLowerCase());
    return [t("variantsSize"), t("variantsColour")].find((name) => !used.includes(name.toLowerCase())) ?? "";
  }

  /** @returns {Axis[]} The options that have choices. */
  get #axes() {
    return this.#list.controls().map(([name, text]) => ({ name: name.value.trim(), choices: parseChoices(text.value) })).filter(({ choices }) => choices.length);
  }

  get isUsed() { return this.#axes.length > 0; }

  /** Returns the existing items, each with the first choice of every option that is new to the product. */
  get #extended() {
    // Variants that only their names tell apart would all get the same options, so they are left as they are.
    const areAlike = this.#existing.length > 1 && !this.#known.length;
    const added = this.#axes.filter(({ name }) => !areAlike && !this.#isKnown(name)).map(({ name, choices }) => ({ name, value: choices[0] }));
    return { added, items: this.#existing.map((item) => ({ ...item, options: [...item.options ?? [], ...added] })) };
  }

  /** @param {import("./variants-plan.js").Combination} combination */
  #row({ key, options }) {
    const name = choicesOf({ options });
    /** @param {string} column */
    const labelled = (column) => ({ "aria-label": t("linesField", { column: t(column), title: name }) });
    // A combination of old choices that doesn't exist was probably left out on purpose.
    const isOld = options.every((option) => this.#known.some(({ name: known, choices }) => known === option.name && choices.includes(option.value)));
    const row = this.#rows.get(key) ?? {
      tick: h("input", { type: "checkbox", checked: !isOld, ...labelled("variantsCreate") }),
      code: input("", { ...labelled("variantsCode"), autocapitalize: "none", spellcheck: "false", oninput: () => this.#typed.add(row.code) }),
      price: input("", { ...labelled("variantsPrice"), class: "decimal", inputmode: "decimal", placeholder: t("variantsSamePrice") }),
      // A scanner ends a code with Enter, which must not save the form.
      barcode: input("", { ...labelled("variantsBarcode"), onkeydown: (/** @type {KeyboardEvent} */ event) => {
        if (event.key !== "Enter") return;
        event.preventDefault();
        this.#shown[this.#shown.findIndex(({ barcode }) => barcode === event.target) + 1]?.barcode.focus();
      } }),
    };
    this.#rows.set(key, { ...row, key, options });
    return this.#rows.get(key);
  }

  /** Draws the table again, after a change of the options or of the product's code. */
  update() {
    const count = this.#axes.reduce((all, { choices }) => all * choices.length, 1);
    const { added, items } = this.#extended;
    const present = new Set(items.map(({ options }) => keyOf(options)));
    this.#shown = count > ROWS_MAX ? [] : combinations(this.#axes).filter(({ key }) => !present.has(key)).map((one) => this.#row(one));
    const taken = new Set([...items.map(({ sku }) => sku), ...this.#shown.filter(({ code }) => this.#typed.has(code)).map(({ code }) => code.value.trim())]);
    for (const { code, options } of this.#shown) {
      if (!this.#typed.has(code)) code.value = proposeCode(this.#baseCode(), options, taken);
    }
    this.#preview.replaceChildren(...[
      count > ROWS_MAX && notice("warn", t("variantsTooMany", { count: WRITES_MAX })),
      items.length > 0 && added.length > 0 && notice("info", t("variantsExtended", {
        count: items.length, options: added.map(({ name, value }) => `${name}: ${value}`).join(", ") })),
      this.#shown.length > 0 && table({ label: t("variantsNew"), rows: this.#shown, key: ({ options }) => choicesOf({ options }), columns: [
        { label: t("variantsCreate"), kind: "check", cell: (row) => row.tick },
        { label: t("variantsName"), cell: (row) => choicesOf(row) },
        { label: t("variantsCode"), cell: (row) => row.code },
        { label: t("variantsPrice"), cell: (row) => row.price },
        { label: t("variantsBarcode"), cell: (row) => row.barcode }] }),
    ].filter(Boolean));
  }

  /** Returns the ticked rows, or throws `Invalid`. */
  #chosen() {
    const filled = this.#list.controls().filter(([name, text]) => text.value.trim() || this.#isKnown(name.value));
    checkOptionNames(filled);
    const empty = filled.find(([, text]) => !parseChoices(text.value).length);
    if (empty) throw new Invalid(t("variantsNothing"), empty[1]);
    const rows = this.#shown.filter(({ tick }) => tick.checked);
    const extended = this.#extended.added.length ? this.#existing.length : 0;
    if (rows.length + extended > WRITES_MAX || this.#axes.reduce((all, { choices }) => all * choices.length, 1) > ROWS_MAX) {
      throw new Invalid(t("variantsTooMany", { count: WRITES_MAX }));
    }
    if (!rows.length && !extended) throw new Invalid(t("variantsNothing"), filled[0]?.[1]);
    const twice = rows.find(({ code }, index) => rows.findIndex((other) => other.code.value.trim() === code.value.trim()) < index);
    if (twice) throw new Invalid(t("variantsCodeTwice", { sku: twice.code.value.trim() }), twice.code);
    return rows;
  }

  /** The codes of the variants that a save would create. */
  get codes() { return this.#shown.filter(({ tick }) => tick.checked).map(({ code }) => code.value.trim()); }

  /**
   * Creates the ticked variants, and gives the existing items any new options, all in one write that replaces no item.
   * @param {Partial<API.Item>} shared The members that all new variants have.
   * @param {() => string} currency Returns the currency of a variant's own price.
   * @returns {Promise<number>} The number of new variants.
   */
  async save(shared, currency) {
    const rows = this.#chosen();
    const created = rows.map(({ code, price, barcode, options }) => ({
      ...shared, sku: code.value.trim(), options, expectedVersion: 0,
      ...(price.value.trim() && { price: parsePrice(price, currency()) }), ...(barcode.value.trim() && { barcodes: [barcode.value.trim()] }) }));
    const { added, items } = this.#extended;
    const changed = (added.length ? items : []).map(({ sku, options, version }) => ({
      sku, options, product: shared.product, productTitle: shared.productTitle, only: ["options", "product", "productTitle"], expectedVersion: version }));
    await write("/v1/batches", { writes: [...created, ...changed].map((body) => ({ path: "/v1/items:upsert", body })) }).catch((failure) => {
      throw explain(failure, rows[failure.problem?.write]);
    });
    return rows.length;
  }
}

/**
 * Returns an `Invalid` that points at the field for which a variant was refused, or else the failure itself.
 * @param {any} failure
 * @param {Row} [row]
 */
function explain(failure, row) {
  const member = failure.problem?.violations?.[0]?.field ?? "";
  if (!row) return failure.reason === "VERSION_MISMATCH" ? new Invalid(t("variantsOutdated")) : failure;
  if (failure.reason === "VERSION_MISMATCH") return new Invalid(t("productsCodeTaken", { sku: row.code.value.trim() }), row.code);
  if (/\bsku$/.test(member)) return new Invalid(t("productsBadCode"), row.code);
  if (failure.reason === "BARCODE_TAKEN" || member.includes("barcodes")) return new Invalid(`${choicesOf({ options: row.options })}: ${failureText(failure)}`, row.barcode);
  return failure;
}

/**
 * Returns an identifier that no product has, for an item that gets its first variants.
 * @param {string} sku
 */
async function freeProduct(sku) {
  for (let number = 1; ; number += 1) {
    const product = number > 1 ? `${sku}-${number}` : sku;
    if (!(await readVariants(product, "all")).length) return product;
  }
}

/**
 * Shows the form that adds sizes or colours to an item's product, or makes the item the first variant of a new one.
 * @param {import("./view.js").View} view
 * @param {string} sku
 */
export async function showMoreVariants(view, sku) {
  const path = `/office/products/${segment(sku)}`;
  view.title(t("variantsAdd"), { back: [path, sku] });
  /** @type {API.Item & Record<string, unknown>} */
  const item = await read(`/v1/items/${segment(sku)}`);
  const product = item.product || await freeProduct(item.sku);
  const title = item.product ? productTitleOf(item) : item.title || item.sku;
  view.title(t("variantsAdd"), { back: [path, title], lead: t("variantsInherit", { sku: item.sku }) });
  const maker = new VariantMaker(() => product, item.product ? await readVariants(product, "all") : [item]);
  const shared = { ...Object.fromEntries(INHERITED.filter((name) => item[name]).map((name) => [name, item[name]])), title, product, productTitle: title };
  view.add(h("div", { class: "editor wide" }, card(null, form({
    body: maker.node, submit: t("variantsSave"),
    action: async () => {
      const count = await maker.save(shared, () => item.price?.currency ?? session.settings.currency);
      view.finish(path);
      return count ? t("variantsAdded", { count }) : t("officeSaved");
    },
  }))));
}
