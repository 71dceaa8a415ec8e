// The screen "Settings": the shop's name and logo, its currency and time zone, and the times that apply to orders.
import { settings as brand } from "../shared/settings.js";
import { t } from "../shared/text.js";
import { may, read } from "./data.js";
import { field, form, input, Invalid } from "./forms.js";
import { card, notice, toast } from "./parts.js";
import { quantityField } from "./quantities.js";
import { browserZone, currencySelect, hostsField, logoField, periodField, zoneSelect } from "./settings-fields.js";
import { write } from "./write.js";

const DAY_MINUTES = 1440;

/**
 * Returns a field's hint, which also says if the value in use comes from the node's `--storefront` file.
 * @param {string} member
 * @param {string} text
 */
const hint = (member, text) => (brand.fromFile.includes(member) ? `${text} ${t("settingsFromFile")}` : text);

/**
 * Returns the reason for which the ledger refused a setting, at its field if there is one.
 * @param {any} failure
 * @param {HTMLFormElement} node
 */
function explained(failure, node) {
  const [{ field: name = "", description = "" } = {}] = failure.problem?.violations ?? [];
  const fixed = /^must be ([A-Z]{3})\b/.exec(description)?.[1];
  if (name === "currency" && fixed) return new Invalid(t("settingsCurrencyFixed", { currency: fixed }), node.currency);
  if (/^time_?zone$/i.test(name)) return new Invalid(t("settingsUnknownZone"), node.timeZone);
  return failure;
}

/** @param {import("./view.js").View} view */
export async function show(view) {
  const isFromChecklist = view.query.from === "today";
  view.title(t("officeScreen_settings"), { lead: t("settingsIntro"), back: isFromChecklist ? ["/office", t("officeScreen_today")] : undefined });
  /** @type {[API.Settings, API.OrderPolicy]} */
  const [stored, policy] = await Promise.all([read("/v1/settings"), read("/v1/order-policy")]);
  let isChanged = false;
  const noteChange = () => { isChanged = true; };
  view.hasUnsavedChanges = () => isChanged;

  /** @type {API.Settings & Record<string, unknown>} */
  const shown = {
    ...stored,
    shopName: stored.shopName || (brand.fromFile.includes("name") ? brand.name : ""),
    imageHosts: stored.imageHosts || (brand.fromFile.includes("imageHosts") ? brand.imageHosts.join(" ") : ""),
  };
  const mayChange = may("changeAccess");
  const logo = logoField(brand.logo, !brand.fromFile.includes("logo"), hint("logo", t("settingsLogoHint")), noteChange);
  const hosts = hostsField(shown.imageHosts.split(" ").filter(Boolean), hint("imageHosts", t("settingsHostsHint")));
  const toPay = periodField(t("settingsToPay"), policy.unpaidMinutes, { hint: t("settingsToPayHint"), daysMax: 365 });
  const toAnswer = periodField(t("settingsToAnswer"), stored.requestMinutes, { hint: t("settingsToAnswerHint"), daysMax: 60 });
  const toSend = periodField(t("settingsToSend"), stored.backingDays * DAY_MINUTES, { hint: t("settingsToSendHint"), daysMax: 60, onlyDays: true });
  const dailyCounts = quantityField(null, { name: "dailyCounts", min: 5, max: 500, required: false, value: stored.dailyCounts || null, placeholder: "20" });
  const isZoneProposed = !stored.timeZone && mayChange;

  /**
   * @param {Record<string, string>} values
   * @param {HTMLFormElement} node
   */
  const save = async ({ shopName, currency, timeZone }, node) => {
    const unpaidMinutes = toPay.get();
    const entered = { shopName, currency, timeZone, imageHosts: hosts.get(), requestMinutes: toAnswer.get(), backingDays: toSend.get() / DAY_MINUTES,
      dailyCounts: dailyCounts.get() ?? 0, logo: await logo.get() };
    // Only what was changed is sent, so that nobody else's change is undone.
    const changes = Object.fromEntries(Object.entries(entered).filter(([name, value]) => value !== shown[name]));
    if (Object.keys(changes).length) await write("/v1/settings:set", changes).catch((failure) => { throw explained(failure, node); });
    Object.assign(shown, changes);
    if (unpaidMinutes !== policy.unpaidMinutes) await write("/v1/order-policy:set", { ...await read("/v1/order-policy"), unpaidMinutes });
    isChanged = false;
    // The name, the logo and the allowed hosts come with the page, so it is loaded again.
    if (!view.isClosed) location.replace(isFromChecklist ? "/office" : "/office/settings?saved=1");
  };
  const node = form({ submit: t("officeSave"), action: save, body: [
    card(t("settingsShop"),
      field(t("settingsName"), input("shopName", { value: shown.shopName, maxlength: 60, required: isFromChecklist }), hint("name", t("settingsNameHint"))),
      field(t("settingsCurrency"), currencySelect(stored.currency, isFromChecklist), t("settingsCurrencyHint")),
      field(t("settingsZone"), zoneSelect(isZoneProposed ? browserZone() : stored.timeZone || "UTC"), t(isZoneProposed ? "settingsZoneProposed" : "settingsZoneHint")),
      logo.node, hosts.node),
    // The first setup asks only what the first sale needs.
    !isFromChecklist && card(t("settingsOrders"), toPay.node, toAnswer.node, toSend.node),
    !isFromChecklist && card(t("officeScreen_counts"), field(t("settingsDailyCounts"), dailyCounts.control, t("settingsDailyCountsHint"))),
  ] });
  node.classList.add("settings");
  node.addEventListener("input", noteChange);
  if (!mayChange) {
    node.querySelector("fieldset").disabled = true;
    node.lastElementChild.remove();
  }
  view.add(!mayChange && notice("info", t("settingsOnlyAdmins")), node);
  if (view.query.saved) {
    view.setQuery({ saved: "" });
    toast(t("officeSaved"));
  }
}
