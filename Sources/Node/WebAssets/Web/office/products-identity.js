// The dialogs that correct what a product's form can't change: its code, and the unit of a product that has stock.
import { segment } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { locationName } from "./data.js";
import { dialog, field, input, Invalid } from "./forms.js";
import { titleOf } from "./lines.js";
import { measureEditors } from "./products-goods.js";
import { go } from "./view.js";
import { write } from "./write.js";
import { hasText, t } from "../shared/text.js";

/** @param {API.Item} item */
export function renameProduct(item) {
  const control = input("newSku", { required: true, value: item.sku, autocapitalize: "none", spellcheck: "false" });
  dialog({
    title: `${t("productsRename")}: ${titleOf(item)}`, lead: t("productsRenameText", item), submit: t("productsRename"),
    body: field(t("productsNewCode"), control),
    action: async ({ newSku }) => {
      if (newSku === item.sku) throw new Invalid(t("productsSameCode"), control);
      await write("/v1/items:rename", { sku: item.sku, newSku, expectedVersion: item.version }).catch((failure) => {
        if (failure.reason === "SKU_TAKEN") throw new Invalid(t("productsCodeUsed", { sku: newSku }), control);
        throw /^new_?sku$/i.test(failure.problem?.violations?.[0]?.field ?? "") ? new Invalid(t("productsBadCode"), control) : failure;
      });
      go(`/office/products/${segment(newSku)}`);
      return t("productsRenameDone");
    },
  });
}

/** @param {API.Item} item */
export function changeUnit(item) {
  const { unit, decimals } = measureEditors(() => {});
  unit.set(item.unit);
  decimals.set(item.decimals);
  // The form's hint about the unit leads to this dialog.
  unit.node.lastChild.remove();
  unit.node.querySelector("select").removeAttribute("aria-describedby");
  dialog({
    title: `${t("productsChangeUnit")}: ${titleOf(item)}`, lead: t("productsChangeUnitText"), submit: t("productsChangeUnit"),
    body: h("div", { class: "row" }, unit.node, decimals.node),
    action: async () => {
      if (unit.get() === (item.unit ?? "") && decimals.get() === (item.decimals ?? 0)) throw new Invalid(t("productsSameUnit"), unit.node.querySelector("select"));
      await write("/v1/items:change-unit", { sku: item.sku, unit: unit.get(), decimals: decimals.get(), expectedVersion: item.version }).catch((failure) => {
        const { obstacle, location } = failure.problem ?? {};
        if (!hasText(`productsUnitKept_${obstacle}`)) throw failure;
        throw new Invalid([t(`productsUnitKept_${obstacle}`), location && t("productsUnitKeptAt", { store: locationName(location) })].filter(Boolean).join(" "));
      });
      return t("productsChangeUnitDone");
    },
  });
}
