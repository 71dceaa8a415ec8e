// One product's page. A save sends only the changed members, with the version on which they are based.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { itemName } from "../shared/names.js";
import { may, read } from "./data.js";
import { dialog, field, form, input, Invalid } from "./forms.js";
import { badge, button, card, facts, link, notice } from "./parts.js";
import { layOut, priceLabel, productEditors } from "./products-fields.js";
import { changeUnit, renameProduct } from "./products-identity.js";
import { storePrices } from "./products-prices.js";
import { readVariants, variantsCard } from "./variants.js";
import { showMoreVariants, VariantMaker } from "./variants-form.js";
import { keyOf } from "./variants-plan.js";
import { write } from "./write.js";
import { presentable } from "../shared/reasons.js";
import { t } from "../shared/text.js";

/** @typedef {import("./view.js").View} View */
/** @typedef {Partial<API.Item> & Record<string, unknown>} Members An item, whose members the editors read by name. */

/** The editors that follow a product's name, price and variants. */
const DETAILS = [["unit", "scaleCode"], ["decimals", "tolerance"], "barcodes", "cases", "image", "attributes"];
/** The members that no two items may share, so that the variants of a new product can't all get them. */
const OWN_MEMBERS = ["scaleCode", "barcodes", "cases"];

/** @returns {[string, string]} */
const backToList = () => ["/office/products", t("officeScreen_products")];

/** The editors of a product, and the version of it on which the user's changes are based. */
class Draft {
  /** @type {Record<string, string | null>} What each editor held before the user changed it. */
  #untouched = {};

  /**
   * @param {Members} item
   * @param {string} [currency]
   */
  constructor(item, currency) {
    this.editors = productEditors(currency);
    this.item = item;
    this.adopt(item, []);
  }

  /** Returns the names of the members that the user has changed. */
  get changed() { return Object.keys(this.editors).filter((name) => this.#text(name) !== this.#untouched[name]); }

  /** @param {string} name */
  #text(name) {
    try {
      return JSON.stringify(this.editors[name].get());
    } catch {
      return null;
    }
  }

  /** @param {string[]} names */
  values(names) { return Object.fromEntries(names.map((name) => [name, this.editors[name].get()])); }

  /**
   * Bases the draft on another version, whose values replace all but the `kept` members.
   * @param {Members} item
   * @param {string[]} kept
   */
  adopt(item, kept) {
    const stored = productEditors();
    for (const [name, editor] of Object.entries(this.editors)) {
      stored[name].set(item[name]);
      this.#untouched[name] = JSON.stringify(stored[name].get());
      // An editor that is right already is left alone, so that it keeps the focus.
      if (!kept.includes(name) && (item === this.item || this.#text(name) !== this.#untouched[name])) editor.set(item[name]);
    }
    this.item = item;
  }

  /**
   * Returns an `Invalid` that names the member that the server rejected, or else the failure itself.
   * @param {any} failure
   */
  explain(failure) {
    const [path] = /^\w*/.exec(failure.problem?.violations?.[0]?.field ?? "");
    const name = path.replace(/_(\w)/g, (_, letter) => letter.toUpperCase());
    if (!Object.hasOwn(this.editors, name)) return failure;
    const text = [t("productsBadMember", { name: t(`productsMember_${name}`) }), presentable(failure.problem.detail)].filter(Boolean).join(" ");
    return new Invalid(text, this.editors[name].node.querySelector("input, select, textarea"));
  }

  /**
   * Lists the members in which a newer version differs from the draft's base.
   * @param {Members} item
   */
  differences(item) {
    return Object.entries(this.editors).filter(([name, { describe }]) => describe(item[name]) !== describe(this.item[name]))
      .map(([name, editor]) => `${t(`productsMember_${name}`)}: ${editor.describe(item[name]) || "–"}`);
  }
}

/**
 * Throws `Invalid` if another variant of the draft's product has the same options, because customers couldn't choose between them.
 * @param {Draft} draft
 * @param {string} sku
 */
async function checkOptionsDiffer({ editors: { product, options } }, sku) {
  if (!product.get() || !options.get().length) return;
  const twin = (await readVariants(product.get())).find((variant) => variant.sku !== sku && keyOf(variant.options) === keyOf(options.get()));
  if (twin) throw new Invalid(t("productsSameOptions", twin), options.node.querySelector("input + input"));
}

/**
 * Creates a product with all its variants, whose codes start with the product's.
 * @param {VariantMaker} maker
 * @param {Draft} draft
 * @param {HTMLInputElement} code
 */
async function createVariants(maker, draft, code) {
  const product = code.value.trim();
  // After a lost answer, the variants themselves may exist already.
  const { codes } = maker;
  if ((await readVariants(product, "all")).some(({ sku }) => !codes.includes(sku))) throw new Invalid(t("productsCodeTaken", { sku: product }), code);
  const shared = draft.values(draft.changed.filter((name) => !OWN_MEMBERS.includes(name)));
  const currency = () => draft.editors.price.node.querySelectorAll("input")[1].value.trim().toUpperCase();
  const count = await maker.save({ ...shared, product, productTitle: shared.title }, currency).catch((failure) => { throw draft.explain(failure); });
  return { sku: codes[0], confirmation: t("variantsAdded", { count }) };
}

/**
 * @param {Draft} draft
 * @param {HTMLInputElement} code
 */
async function createItem(draft, code) {
  const sku = code.value.trim();
  try {
    await write("/v1/items:upsert", { sku, ...draft.values(draft.changed), expectedVersion: 0 });
  } catch (failure) {
    if (failure.reason === "VERSION_MISMATCH") throw new Invalid(t("productsCodeTaken", { sku }), code);
    if (failure.problem?.violations?.[0]?.field === "sku") throw new Invalid(t("productsBadCode"), code);
    throw draft.explain(failure);
  }
  return { sku, confirmation: t("productsAdded") };
}

/** @param {View} view */
async function showNew(view) {
  view.title(t("productsAdd"), { back: backToList() });
  const { items } = await read("/v1/items", { page_size: 20 });
  const draft = new Draft({}, items.find((/** @type {API.Item} */ item) => item.price)?.price.currency);
  const { editors } = draft;
  const code = input("sku", { required: true, autocapitalize: "none", spellcheck: "false", oninput: () => maker.update() });
  const maker = new VariantMaker(() => code.value.trim(), [], () => {
    for (const name of OWN_MEMBERS) editors[name].node.hidden = maker.isUsed;
  });
  view.hasUnsavedChanges = () => draft.changed.length > 0 || maker.isUsed;
  view.add(h("div", { class: "editor wide" }, card(null, form({
    body: [editors.title.node, field(t("productsCode"), code, t("productsCodeHint")), editors.price.node, maker.node, layOut(editors, DETAILS)],
    submit: t("productsAdd"),
    action: async () => {
      const { sku, confirmation } = await (maker.isUsed ? createVariants(maker, draft, code) : createItem(draft, code));
      view.finish(`/office/products/${segment(sku)}`);
      return confirmation;
    },
  }))));
}

/**
 * Asks before it archives a product, or restores an archived one.
 * @param {Members} item
 */
function toggleArchived(item) {
  const { sku, state, version } = item;
  const verb = state === "ARCHIVED" ? "Restore" : "Archive";
  dialog({
    title: t(`products${verb}Title`, { title: itemName(item) }), lead: t(`products${verb}Hint`), submit: t(`products${verb}`),
    action: async () => {
      await write("/v1/items:upsert", { sku, state: state === "ARCHIVED" ? "ACTIVE" : "ARCHIVED", only: ["state"], expectedVersion: version });
      return t("officeSaved");
    },
  });
}

/**
 * Saves a draft. If someone else saved first, it shows their changes, and the user's next save is based on those.
 * @param {Draft} draft
 * @param {() => Promise<API.Item>} load
 */
async function save(draft, load) {
  const only = draft.changed;
  if (!only.length) return t("productsUnchanged");
  const changes = draft.values(only);
  if (only.includes("options") || only.includes("product")) await checkOptionsDiffer(draft, draft.item.sku);
  try {
    const { version } = await write("/v1/items:upsert", { sku: draft.item.sku, ...changes, only, expectedVersion: draft.item.version });
    draft.adopt({ ...draft.item, ...changes, version }, only);
    return t("officeSaved");
  } catch (failure) {
    if (failure.reason !== "VERSION_MISMATCH") throw draft.explain(failure);
    const current = await load();
    const differences = draft.differences(current).join("; ") || t("officeStatus");
    draft.adopt(current, draft.changed);
    throw new Invalid(t("productsNotSaved", { differences }));
  }
}

/**
 * @param {View} view
 * @param {string} [sku] Without one, the page adds a product.
 */
export async function showEditor(view, sku) {
  if (sku === undefined) return view.query.like ? showMoreVariants(view, view.query.like) : showNew(view);
  view.title(sku, { back: backToList() });
  const path = `/v1/items/${segment(sku)}`;
  const draft = new Draft(await read(path));
  let isSaving = false;
  view.hasUnsavedChanges = () => draft.changed.length > 0;
  const news = view.live(async () => ({ item: await read(path), base: draft.item.version }), ({ item }) => {
    view.title(itemName(item), {
      back: backToList(),
      lead: [item.sku, item.aliases?.length > 0 && ` · ${t("productsAliases", { codes: item.aliases.join(", ") })}`, " ",
        item.state === "ARCHIVED" && badge("plain", t("productsArchived"))],
      actions: [link(`/office/stock/product/${segment(item.sku)}`, t("productsSeeStock"), "button"),
        may("catalogue") && [button(t("productsRename"), () => view.mayLeave() && renameProduct(item)), button(t("productsChangeUnit"), () => changeUnit(item))],
        may("catalogue") && button(t(item.state === "ARCHIVED" ? "productsRestore" : "productsArchive"), () => toggleArchived(item))],
    });
    if (isSaving || item.version <= draft.item.version) return null;
    const differences = draft.differences(item);
    if (draft.changed.length && differences.length) {
      return h("div", { role: "status" }, notice("warn", [t("productsChangedMeanwhile"), h("ul", { class: "changes" }, differences.map((text) => h("li", {}, text)))]));
    }
    draft.adopt(item, draft.changed);
    return null;
  });
  const action = async () => {
    isSaving = true;
    try {
      return await save(draft, () => read(path, { consistency: "linearizable" }));
    } finally {
      isSaving = false;
      view.reload();
    }
  };
  const details = may("catalogue")
    ? form({ body: layOut(draft.editors, ["title", "price", "product", "options", ...DETAILS]), submit: t("officeSave"), action })
    : view.live(() => read(path), (item) => facts(Object.entries(draft.editors).filter(([name]) => name !== "product").map(([name, editor]) => [
      name === "price" ? priceLabel(item) : t(`productsMember_${name}`), editor.describe(item[name]) || "–"])));
  view.add(news, h("div", { class: "editor" }, card(t("productsDetails"), details), h("div", { class: "beside" },
    variantsCard(view, () => draft.item), storePrices(view, sku, () => draft.item))));
}
