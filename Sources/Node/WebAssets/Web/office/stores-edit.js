// The forms that add, edit, close and reopen a store or a warehouse.
import { h } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { allLocations, loadLocations, locationName, session, url } from "./data.js";
import { checkbox, dialog, field, input, Invalid, select } from "./forms.js";
import { button, link } from "./parts.js";
import { browserZone, zoneSelect } from "./settings-fields.js";
import { write } from "./write.js";

/** @typedef {Pick<API.LocationStatus, "location" | "version" | "state" | keyof typeof BLANK>} Store */

/** The members that the form edits, as a new location has them. */
const BLANK = {
  name: "", kind: "STORE", address: "", timeZone: "", openingHours: "", sellsOnline: true, taxId: "", scaleLabels: "", coordinates: "", priority: 100,
};
/** The words of the ledger's notation for opening hours. */
const HOURS_WORDS = ["Mo", "Tu", "We", "Th", "Fr", "Sa", "Su", "off"];
const ID_LENGTH_MAX = 64;
/** The members for which a refusal has an explanation of its own. */
const EXPLAINED = ["name", "address", "timeZone", "openingHours", "taxId", "scaleLabels", "coordinates"];

/** @param {API.LocationStatus} place */
export const lacksTill = ({ kind, state, connected }) => kind === "STORE" && state !== "CLOSED" && connected === null;

/** @param {string} text */
const plain = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

/**
 * Returns an id that no known location has, such as "loja-centro" for "Loja Centro".
 * @param {string} name
 */
function proposedID(name) {
  const stem = plain(name).match(/[a-z0-9]+/g)?.join("-").slice(0, 40).replace(/-$/, "") ?? "store";
  let id = stem;
  for (let count = 2; session.locations.has(id); count += 1) id = `${stem}-${count}`;
  return id;
}

/**
 * Returns opening hours with the days in the reader's language, which the node reads too.
 * @param {string} hours
 */
function readableHours(hours) {
  const words = t("storesHoursWords").split(" ");
  return hours.replace(/[a-z]+/gi, (word) => words[HOURS_WORDS.indexOf(word)] ?? word);
}

/**
 * Returns a complaint about a field, which is unfolded so that it can take the focus.
 * @param {string} text
 * @param {HTMLFormElement} node
 * @param {string} name
 */
function complaint(text, node, name) {
  /** @type {HTMLElement} */
  const control = node.querySelector(`[name="${name}"]`);
  control.closest("details")?.setAttribute("open", "");
  return new Invalid(text, control);
}

/** @param {Record<string, unknown>} body */
async function upsert(body) {
  await write("/v1/locations:upsert", body);
  // If this fails, the next change of screen loads them.
  await loadLocations().catch(() => {});
}

/**
 * Changes some members of a location, unless someone else has changed it since it was read.
 * @param {Store} store
 * @param {Record<string, unknown>} changes
 */
const update = ({ location, version }, changes) => upsert({ location, ...changes, only: Object.keys(changes), expectedVersion: version });

/**
 * @param {typeof BLANK} shown
 * @param {string} [id] The id of an existing location, which can't be changed.
 */
function fields(shown, id) {
  let isProposed = !id;
  const code = input("location", {
    value: id, readonly: Boolean(id), required: true, maxlength: ID_LENGTH_MAX, autocapitalize: "none", spellcheck: "false", oninput: () => { isProposed = false; } });
  const name = input("name", { value: shown.name, required: !id, maxlength: 100, oninput: () => {
    if (isProposed) code.value = name.value.trim() && proposedID(name.value);
  } });
  const more = h("details", { open: Boolean(id) }, h("summary", {}, t("storesMore")), h("div", { class: "fields" },
    h("div", { class: "row" },
      field(t("storesTaxId"), input("taxId", { value: shown.taxId, maxlength: 32 }), t("storesTaxIdHint")),
      field(t("storesCoordinates"), input("coordinates", { value: shown.coordinates }), t("storesCoordinatesHint")),
      field(t("storesPriority"), input("priority", { value: shown.priority, inputmode: "numeric", maxlength: 11 }), t("storesPriorityHint"))),
    field(t("storesScaleLabels"), input("scaleLabels", { value: shown.scaleLabels, autocapitalize: "characters", spellcheck: "false" }), t("storesScaleLabelsHint"))));
  return [
    h("div", { class: "row" }, field(t("storesName"), name), field(t("storesCode"), code, t("storesCodeHint"))),
    h("div", { class: "row" },
      field(t("storesKind"), select("kind", [["STORE", t("storesStore")], ["WAREHOUSE", t("storesWarehouse")]], { value: shown.kind })),
      field(t("settingsZone"), zoneSelect(shown.timeZone, shown.timeZone ? undefined : t("storesChainZone")))),
    field(t("storesAddress"), input("address", { value: shown.address })),
    field(t("storesHours"), input("openingHours", { value: shown.openingHours }), t("storesHoursHint")),
    checkbox(t("storesSellsOnline"), { name: "sellsOnline", checked: shown.sellsOnline }),
    more,
  ];
}

/**
 * Returns the form's values as members of a location.
 * @param {Record<string, string>} values
 * @param {HTMLFormElement} node
 * @returns {typeof BLANK}
 */
function entered({ name, kind, address, timeZone, openingHours, sellsOnline, taxId, scaleLabels, coordinates, priority }, node) {
  if (!/^-?\d{1,9}$/.test(priority)) throw complaint(t("storesBadPriority"), node, "priority");
  return {
    name, kind, address, timeZone, openingHours, taxId, sellsOnline: Boolean(sellsOnline), priority: Number(priority),
    scaleLabels: scaleLabels.toUpperCase().split(/[\s,;]+/).filter(Boolean).join(" "), coordinates: coordinates.replace(/\s*,\s*/, ","),
  };
}

/**
 * Refuses a name that another location has, because lists and the columns of a spreadsheet tell locations apart by name.
 * @param {string} name
 * @param {string} id
 * @param {HTMLFormElement} node
 */
function checkName(name, id, node) {
  if (!name) throw complaint(t("storesNoName"), node, "name");
  const twin = allLocations().find((place) => place.id !== id && plain(place.name) === plain(name));
  if (twin) throw complaint(t(twin.state === "CLOSED" ? "storesNameClosed" : "storesNameTaken", { store: twin.name }), node, "name");
}

/**
 * @param {any} failure
 * @param {HTMLFormElement} node
 */
function explained(failure, node) {
  const refused = failure.problem?.violations?.[0]?.field?.replaceAll("_", "").toLowerCase();
  const name = EXPLAINED.find((one) => one.toLowerCase() === refused);
  return name ? complaint(t(`storesBad_${name}`), node, name) : failure;
}

export function addStore() {
  dialog({
    title: t("storesAddTitle"), submit: t("storesAddSubmit"), isWide: true,
    body: fields({ ...BLANK, timeZone: session.settings.timeZone || browserZone() }),
    action: async (values, node) => {
      const { location } = values;
      if (!/^[!-~]+$/.test(location)) throw complaint(t("storesBadCode"), node, "location");
      checkName(values.name, location, node);
      // Version 0 makes the ledger refuse an id that exists, even one that this page hasn't seen yet.
      await upsert({ location, ...entered(values, node), expectedVersion: 0 }).catch((failure) => {
        throw failure.reason === "VERSION_MISMATCH" ? complaint(t("storesCodeTaken", { code: location }), node, "location") : explained(failure, node);
      });
      return t("storesAdded", { store: values.name });
    },
  });
}

/** @param {Store} store */
export function editStore(store) {
  /** @type {typeof BLANK & Record<string, unknown>} */
  const shown = { ...BLANK, ...Object.fromEntries(Object.entries(store).filter(([, value]) => value !== null)) };
  shown.openingHours = readableHours(shown.openingHours);
  const opened = dialog({
    title: t("storesEditTitle", { store: locationName(store.location) }), submit: t("officeSave"), isWide: true, body: fields(shown, store.location),
    actions: store.state !== "CLOSED" && button(t("storesClose"), () => closeStore(store, opened)),
    action: async (values, node) => {
      const changes = Object.fromEntries(Object.entries(entered(values, node)).filter(([name, value]) => value !== shown[name]));
      if ("name" in changes) checkName(values.name, store.location, node);
      if (Object.keys(changes).length) await update(store, changes).catch((failure) => { throw explained(failure, node); });
      return t("officeSaved");
    },
  });
}

/**
 * @param {Store} store
 * @param {HTMLDialogElement} editor Stays open below the question, and closes with the store.
 */
function closeStore(store, editor) {
  const name = { store: locationName(store.location) };
  dialog({
    title: t("storesCloseTitle", name), lead: t("storesCloseLead"), submit: t("storesClose"), isDangerous: true,
    body: h("ul", {},
      h("li", {}, link(url("/office/stock", { location: store.location }), t("storesSeeStock"))),
      h("li", {}, link(url("/office/transfers", { new: 1, from: store.location }), t("storesTransferStock")))),
    action: async () => {
      await update(store, { state: "CLOSED" }).catch((failure) => {
        throw failure.reason === "STOCK_REMAINS" ? new Invalid(t("storesStockRemains", name)) : failure;
      });
      editor.close();
      return t("storesClosedDone", name);
    },
  });
}

/** @param {Store} store */
export function reopenStore(store) {
  const name = { store: locationName(store.location) };
  dialog({
    title: t("storesReopenTitle", name), lead: t("storesReopenLead"), submit: t("storesReopen"),
    action: async () => {
      await update(store, { state: "ACTIVE" });
      return t("storesReopened", name);
    },
  });
}
