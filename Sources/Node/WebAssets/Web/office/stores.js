// The back office's screen "Stores": each location's connection and backlog, and what to do about them.
import { h } from "../shared/dom.js";
import { loadLocations, locationName, may, url } from "./data.js";
import { dialog, field, filter, input, Invalid, locationFilter, toolbar } from "./forms.js";
import { ago, badge, button, card, emptyState, link, locationCell, when } from "./parts.js";
import { sourceFaults } from "./sources.js";
import { write } from "./write.js";
import { t } from "../shared/text.js";

/** A connected store's `knownThrough` trails by up to 15 seconds, so only a longer delay is a backlog. */
const BACKLOG_MIN = 60_000;

/** @param {unknown} text */
const note = (text) => h("span", { class: "muted small" }, text);

/** @param {API.LocationStatus} store */
function connection({ connected, frozen, silent, lastSeen }) {
  if (connected === null) return badge("plain", t("storesNoTill"));
  if (connected && !frozen && !silent) return badge("good", t("storesConnected"));
  return h("div", { class: "named" },
    frozen ? badge("bad", t("storesFrozen")) : badge("warn", t(silent ? "storesSilent" : "storesOffline")),
    lastSeen && note(t("storesLastSeen", { time: ago(lastSeen) })));
}

/** @param {API.LocationStatus} store */
function backlog({ connected, knownThrough, behindMs }) {
  if (connected === null) return t("storesUpToDate");
  if (!knownThrough) return t("officeNeverReported");
  return connected && behindMs < BACKLOG_MIN ? t("storesUpToDate") : t("storesBehind", { time: when(knownThrough) });
}

/** @param {API.LocationStatus} store */
function attention({ location, frozen, silent, openConflicts, quarantined, sourceHealth }) {
  const steps = [
    ...(sourceHealth?.healthy === false ? [h("span", {}, badge("bad", t("sourceUnhealthy"))), ...sourceFaults(sourceHealth).map(note), note(t("sourceAdvice"))] : []),
    openConflicts > 0 && link(url("/office/conflicts", { location }), t("storesConflicts", { count: openConflicts })),
    frozen ? note(t("storesFrozenAdvice")) : silent && note(t("storesSilentAdvice")),
    quarantined > 0 && note(t("storesQuarantined", { count: quarantined })),
  ].filter(Boolean);
  return steps.length ? h("div", { class: "named" }, steps) : null;
}

/** @param {API.LocationStatus} store */
const name = ({ location, kind, state }) => h("div", { class: "named" }, locationCell(location),
  state === "CLOSED" ? note(t("storesClosed")) : kind === "WAREHOUSE" && note(t("storesWarehouse")));

/**
 * Opens the form of a location's tax number and scale labels.
 * @param {API.LocationStatus} store
 */
function editSettings({ location, version, ...store }) {
  const labels = input("scaleLabels", { value: store.scaleLabels, autocapitalize: "characters", spellcheck: "false" });
  dialog({
    title: t("storesSettingsTitle", { store: locationName(location) }), submit: t("officeSave"),
    body: [field(t("storesTaxId"), input("taxId", { value: store.taxId, maxlength: 32 }), t("storesTaxIdHint")),
      field(t("storesScaleLabels"), labels, t("storesScaleLabelsHint"))],
    action: async (values) => {
      const settings = { taxId: values.taxId, scaleLabels: values.scaleLabels.toUpperCase().split(/[\s,;]+/).filter(Boolean).join(" ") };
      await write("/v1/locations:upsert", { location, ...settings, only: Object.keys(settings), expectedVersion: version }).catch((failure) => {
        throw /^scale/.test(failure.problem?.violations?.[0]?.field) ? new Invalid(t("storesBadScaleLabels"), labels) : failure;
      });
      // A printed purchase order has the tax number. If this fails, the next change of screen loads it.
      await loadLocations().catch(() => {});
      return t("officeSaved");
    },
  });
}

/** @param {import("./view.js").View} view */
export function show(view) {
  view.title(t("officeScreen_stores"), { lead: t("storesIntro") });
  view.add(card(null,
    toolbar(filter(view, "filter", t("storesShow"), [["", t("storesAll")], ["silent", t("storesSilentOnly")], ["unhealthy", t("sourceUnhealthy")]]), locationFilter(view)),
    view.list({
      path: "/v1/location-status", parameters: () => ({ filter: view.query.filter, location: view.query.location }), member: "locations",
      label: t("officeScreen_stores"), key: (store) => store.location,
      columns: [
        { label: t("officeLocation"), cell: name },
        { label: t("storesConnection"), cell: connection },
        { label: t("storesBacklog"), cell: backlog },
        { label: t("storesAttention"), cell: attention },
        may("catalogue") && { label: t("officeActions"), kind: "actions", cell: (store) => button(t("storesSettings"), () => editSettings(store)) },
      ],
      empty: () => {
        if (view.query.filter === "unhealthy") return emptyState(t("storesNoneUnhealthy"));
        if (view.query.filter) return emptyState(t("storesNoneSilent"), t("storesNoneSilentHint"));
        return emptyState(t("storesNone"), t("storesNoneHint"), may("catalogue") && link("/office/files?kind=locations", t("storesNoneNext"), "button"));
      },
    })));
}
