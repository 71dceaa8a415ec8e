// The back office's screen "Stores": the chain's locations, with each one's connection and backlog, and what to do about them.
import { h } from "../shared/dom.js";
import { connectTill } from "./connect.js";
import { may, url } from "./data.js";
import { filter, locationFilter, toolbar } from "./forms.js";
import { ago, badge, button, card, emptyState, link, locationCell, when } from "./parts.js";
import { sourceFaults } from "./sources.js";
import { addStore, editStore, lacksTill, reopenStore } from "./stores-edit.js";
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

/** @param {API.LocationStatus} store */
const actions = (store) => h("div", { class: "actions" },
  may("changeAccess") && lacksTill(store) && button(t("storesConnect"), () => connectTill(store.location)),
  store.state === "CLOSED" && button(t("storesReopen"), () => reopenStore(store)),
  button(t("storesEdit"), () => editStore(store)));

/** @param {import("./view.js").View} view */
export function show(view) {
  view.title(t("officeScreen_stores"), { lead: t("storesIntro"), actions: may("catalogue") && button(t("storesAdd"), addStore, { kind: "primary" }) });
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
        may("catalogue") && { label: t("officeActions"), kind: "actions", cell: actions },
      ],
      empty: () => {
        if (view.query.filter === "unhealthy") return emptyState(t("storesNoneUnhealthy"));
        if (view.query.filter) return emptyState(t("storesNoneSilent"), t("storesNoneSilentHint"));
        return emptyState(t("storesNone"), t("storesNoneHint"), may("catalogue") && link("/office/files?kind=locations", t("storesNoneNext"), "button"));
      },
    })));
}
