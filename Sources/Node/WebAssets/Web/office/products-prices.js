// The prices that single stores have for a product, in place of its usual price.
import { unitPrice } from "../shared/amounts.js";
import { h } from "../shared/dom.js";
import { locationName, may, myLocations, readRows, url } from "./data.js";
import { dialog, field, Invalid, locationOptions, select } from "./forms.js";
import { button, card, exportLink, table } from "./parts.js";
import { priceEditor, priceLabel } from "./products-fields.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/**
 * @param {import("./view.js").View} view
 * @param {string} sku
 * @param {() => Partial<API.Item>} current Returns the item.
 */
export function storePrices(view, sku, current) {
  /** @type {API.ListedOffer[]} */
  let shown = [];
  const load = async (consistency = "") => (await readRows("/v1/offers", "offers", { sku, consistency }, Infinity)).rows;

  /** @param {string} [location] */
  const edit = (location) => {
    // The dialog keeps the versions that it opened with, so it can't overwrite a change that the user hasn't seen.
    let offers = shown;
    const offer = () => offers.find((one) => one.location === place.value);
    const price = priceEditor(current().price?.currency, priceLabel(current()));
    const place = select("location", locationOptions(), { value: location, onchange: () => price.set(offer()?.price) });
    price.set(offer()?.price);
    dialog({
      title: t("productsSetStorePrice"), lead: t("productsStorePriceHint"), submit: t("officeSave"),
      body: [field(t("officeLocation"), place), price.node],
      action: async () => {
        try {
          await write("/v1/prices", { location: place.value, sku, price: price.get(), expectedVersion: offer()?.version ?? 0 });
        } catch (failure) {
          if (failure.reason !== "VERSION_MISMATCH") throw failure;
          offers = await load("linearizable");
          throw new Invalid(t("productsNotSaved", { differences: `${t("productsPrice")}: ${unitPrice(offer()?.price, current()) || "–"}` }));
        }
        return t("officeSaved");
      },
    });
  };

  const mayEdit = may("stock") && myLocations().length > 0;
  return card({ title: t("productsStorePrices"), actions: mayEdit && button(t("productsSetStorePrice"), () => edit()) },
    view.live(load, (offers) => {
      shown = offers;
      const rows = offers.filter(({ price }) => price);
      if (!rows.length) return h("p", { class: "muted" }, t("productsNoStorePrices"));
      return [table({
        label: t("productsStorePrices"), rows, key: (row) => row.location,
        columns: [
          { label: t("officeLocation"), cell: (row) => locationName(row.location) },
          { label: t("productsPrice"), kind: "number", cell: (row) => unitPrice(row.price, row) },
          mayEdit && { label: t("officeActions"), kind: "actions", cell: (row) => button(t("productsChange"), () => edit(row.location), { kind: "quiet" }) },
        ],
      }), h("div", { class: "pager" }, exportLink(url("/v1/offers", { sku })))];
    }));
}
