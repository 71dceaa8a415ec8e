// The back office's screen "Stores": each location's connection and backlog, and what to do about them.
import "./office-stores-words.js";
import { h } from "./dom.js";
import { may, url } from "./office-data.js";
import { filter, locationFilter, toolbar } from "./office-forms.js";
import { ago, badge, card, emptyState, link, locationCell, when } from "./office-parts.js";
import { t } from "./text.js";

/** A connected store's `knownThrough` trails by up to 15 seconds, so only a longer delay is a backlog. */
const BACKLOG_MIN = 60_000;

/** @param {unknown} text */
const note = (text) => h("span", { class: "muted small" }, text);

/** @param {any} store */
function connection({ connected, frozen, silent, lastSeen }) {
  if (connected === null) return badge("plain", t("storesNoTill"));
  if (connected && !frozen && !silent) return badge("good", t("storesConnected"));
  return h("div", { class: "named" },
    frozen ? badge("bad", t("storesFrozen")) : badge("warn", t(silent ? "storesSilent" : "storesOffline")),
    lastSeen && note(t("storesLastSeen", { time: ago(lastSeen) })));
}

/** @param {any} store */
function backlog({ connected, knownThrough, behindMs }) {
  if (connected === null) return t("storesUpToDate");
  if (!knownThrough) return t("officeNeverReported");
  return connected && behindMs < BACKLOG_MIN ? t("storesUpToDate") : t("storesBehind", { time: when(knownThrough) });
}

/** @param {any} store */
function attention({ location, frozen, silent, openConflicts, quarantined }) {
  const steps = [
    openConflicts > 0 && link(url("/office/conflicts", { location }), t("storesConflicts", { count: openConflicts })),
    frozen ? note(t("storesFrozenAdvice")) : silent && note(t("storesSilentAdvice")),
    quarantined > 0 && note(t("storesQuarantined", { count: quarantined })),
  ].filter(Boolean);
  return steps.length ? h("div", { class: "named" }, steps) : null;
}

/** @param {any} store */
const name = ({ location, kind, state }) => h("div", { class: "named" }, locationCell(location),
  state === "CLOSED" ? note(t("storesClosed")) : kind === "WAREHOUSE" && note(t("storesWarehouse")));

/** @param {import("./office-view.js").View} view */
export function show(view) {
  view.title(t("officeScreen_stores"), { lead: t("storesIntro") });
  view.add(card(null,
    toolbar(filter(view, "filter", t("storesShow"), [["", t("storesAll")], ["silent", t("storesSilentOnly")]]), locationFilter(view)),
    view.list({
      path: "/v1/location-status", parameters: () => ({ filter: view.query.filter, location: view.query.location }), member: "locations",
      label: t("officeScreen_stores"), key: (store) => store.location,
      columns: [
        { label: t("officeLocation"), cell: name },
        { label: t("storesConnection"), cell: connection },
        { label: t("storesBacklog"), cell: backlog },
        { label: t("storesAttention"), cell: attention },
      ],
      empty: () => (view.query.filter ? emptyState(t("storesNoneSilent"), t("storesNoneSilentHint"))
        : emptyState(t("storesNone"), t("storesNoneHint"), may("catalogue") && link("/office/files?kind=locations", t("storesNoneNext"), "button"))),
    })));
}
