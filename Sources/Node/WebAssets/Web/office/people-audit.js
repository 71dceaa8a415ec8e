// The audit trail on the screen "People": who changed what, newest first.
import { field, filter, input, toolbar } from "./forms.js";
import { badge, card, emptyState, when } from "./parts.js";
import { named, t } from "../shared/text.js";

/**
 * Returns what an entry did. The words for the kinds of entry are those of the operations page.
 * @param {{ kind: string, reason: string | null }} entry
 */
function action({ kind, reason }) {
  const code = kind.replace(/([a-z])([A-Z])/g, "$1_$2").toUpperCase();
  if (code === "SET_ACCESS" && reason === "REVOKE") return t("peopleAuditRevoked");
  if (code === "SET_ACCESS" && reason?.startsWith("GRANT_")) {
    return t("peopleAuditGranted", { role: named(`officeRole_${reason.replace("GRANT_", "").toLowerCase()}`) });
  }
  const text = named(code, "otherKind");
  return text[0].toUpperCase() + text.slice(1);
}

/** @param {import("./view.js").View} view */
export function auditTrail(view) {
  const actor = input("actor", {
    type: "search", value: view.query.actor, maxlength: 64, placeholder: t("peopleAuditActorHint"), autocapitalize: "none",
    onchange: () => view.setQuery({ actor: actor.value.trim() }),
  });
  return card(null,
    toolbar(filter(view, "topic", t("peopleAuditTopic"), [["", t("peopleAuditAccess")], ["all", t("peopleAuditAll")]]), field(t("peopleAuditActor"), actor)),
    view.list({
      path: "/v1/audit", member: "entries", label: t("peopleAudit"), key: (entry) => String(entry.position),
      parameters: () => ({ topic: view.query.topic ?? "access", actor: view.query.actor }),
      columns: [
        { label: t("officeWhen"), cell: (entry) => when(entry.time) },
        { label: t("peopleAuditAction"), cell: (entry) => [action(entry), " ", entry.refused && badge("bad", t("peopleAuditRefused"))] },
        { label: t("peopleAuditSubject"), cell: (entry) => entry.subject ?? "–" },
        { label: t("peopleAuditActor"), cell: (entry) => entry.actor || "–" },
      ],
      empty: () => emptyState(t("peopleAuditEmpty"), t("peopleAuditEmptyHint")),
    }));
}
