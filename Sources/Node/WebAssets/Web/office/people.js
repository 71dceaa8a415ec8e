// The back office's screen "People": who has which role, and the audit trail.
import { post, uuid } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { copyableText } from "./copy.js";
import { allLocations, locationName, may, read, session } from "./data.js";
import { checkbox, dialog, field, input, Invalid, select } from "./forms.js";
import { button, card, emptyState, notice, table, tabs } from "./parts.js";
import { auditTrail } from "./people-audit.js";
import { write } from "./write.js";
import { signInWith } from "../shared/signin.js";
import { named, t } from "../shared/text.js";

/** @typedef {{ name: string, role: string, locations: string[], tokens: number }} Grant */

const ROLES = ["cashier", "store", "manager", "admin", "operator", "channel", "reader"];
/** The name whose role applies to callers who haven't signed in. It can have no token, and only these roles. */
const VISITORS = "anonymous";
const SHOPPERS = { name: VISITORS, role: "channel" };
const VISITOR_ROLES = ["channel", "reader"];
/** The beginning of the name of a store's agent that has connected by a code. Its grant doesn't turn roles on. */
const TILL_PREFIX = "till:";
const LOCATIONS_NAMED = 4;
const TIMEOUT = 12_000;

/** The page makes the token, so that repeating a request of unknown outcome grants the same one. */
const newToken = () => `estoque-${Array.from(crypto.getRandomValues(new Uint8Array(32)), (byte) => byte.toString(16).padStart(2, "0")).join("")}`;

/** @param {string} role */
const hasLocations = (role) => role === "store" || role === "cashier";

/** @param {Grant} grant */
const isTill = ({ name, role }) => role === "store" && name.startsWith(TILL_PREFIX);

/** @param {string} name */
function displayName(name) {
  if (name === VISITORS) return t("peopleVisitors");
  return name.startsWith(TILL_PREFIX) ? t("peopleTill", { store: locationName(name.slice(TILL_PREFIX.length)) }) : name;
}

/** @param {string} name */
const ownAccessWarning = (name) => name === session.caller.name && notice("warn", t("peopleOwnAccess"));

/** @param {{ name: string, role: string, token: string }} grant */
const showToken = ({ name, role, token }) => dialog({
  title: t("peopleTokenTitle", { name }), lead: t("peopleTokenLead"),
  body: copyableText(t("token"), token, t(role === "cashier" ? "peopleTokenHintTill" : "peopleTokenHint", { address: `${location.origin}/office` })),
});

/**
 * Grants access with a new token, closes the form and shows the token.
 * @param {HTMLDialogElement} form
 * @param {{ name: string, token: string, role: string, locations?: string[], rotate?: boolean }} request
 * @param {boolean} isOwn Whether the grant ends the page's present access, so that it must sign in with the token.
 * @param {boolean} [admitsShoppers]
 */
async function grantToken(form, request, isOwn, admitsShoppers = false) {
  if (isOwn) {
    const failure = await post("/v1/access:grant", request, TIMEOUT, { "idempotency-key": uuid() }).then(() => null, (error) => error);
    // If the answer was lost, a retry is refused. Only the new token can show that the grant was applied.
    if (!await signInWith(request.token) && failure) throw failure;
  } else {
    await write("/v1/access:grant", request);
  }
  // The token must be shown in any case. If this fails, the screen offers to let shoppers in.
  if (admitsShoppers) await post("/v1/access:grant", SHOPPERS, TIMEOUT, { "idempotency-key": uuid() }).catch(() => {});
  form.close();
  const shown = showToken(request);
  if (isOwn) shown.addEventListener("close", () => location.reload());
}

/**
 * Returns the fields for a role and its stores, and a function that reads them.
 * @param {Grant} [grant]
 * @param {string[]} [roles]
 */
function roleFields(grant, roles = grant?.name === VISITORS ? VISITOR_ROLES : ROLES) {
  const role = select("role", roles.map((one) => [one, t(`officeRole_${one}`)]), { value: grant?.role });
  const roleField = field(t("peopleRole"), role, t(`peopleRole_${role.value}`));
  // A grant may name a location that doesn't exist yet, and saving must not drop it.
  const ids = new Set([...allLocations().map(({ id }) => id), ...grant?.locations ?? []]);
  const stores = h("fieldset", { class: "choices" }, h("legend", {}, t("peopleStores")),
    ids.size ? [...ids].map((id) => checkbox(locationName(id), { value: id, checked: grant?.locations.includes(id) })) : h("p", {}, t("peopleNoStores")));
  const update = () => {
    stores.hidden = !hasLocations(role.value);
    roleField.lastElementChild.textContent = t(`peopleRole_${role.value}`);
  };
  role.addEventListener("change", update);
  update();
  const values = () => {
    if (!hasLocations(role.value)) return { role: role.value };
    const locations = [...stores.querySelectorAll(":checked")].map((box) => box.value);
    if (!locations.length) throw new Invalid(t("peopleChooseStore"), stores.querySelector("input") ?? role);
    return { role: role.value, locations };
  };
  return { nodes: [roleField, stores], values };
}

/** @param {() => { enforced: boolean, grants: Grant[] }} access */
function add(access) {
  const isFirst = !access().enforced && access().grants.every(isTill);
  const token = newToken();
  const name = input("name", { required: true, maxlength: 64, autocapitalize: "none", spellcheck: "false" });
  const role = roleFields(undefined, isFirst ? ["admin"] : ROLES);
  let sent = "";
  const node = dialog({
    title: t("peopleAdd"), lead: isFirst ? t("peopleFirstLead") : "", submit: t("peopleAdd"),
    body: [field(t("peopleName"), name, t("peopleNameHint")), role.nodes, isFirst && checkbox(t("peopleKeepShoppers"), { name: "shoppers", checked: true })],
    action: async (values) => {
      if (!/^[!-~]+$/.test(values.name)) throw new Invalid(t("peopleNameInvalid"), name);
      // Granting a name again would change that person's role. After an unknown outcome, the name may be our own grant.
      const isTaken = values.name === VISITORS || values.name.startsWith(TILL_PREFIX) || access().grants.some((grant) => grant.name === values.name);
      if (isTaken && values.name !== sent) throw new Invalid(t("peopleNameTaken", values), name);
      const request = { name: values.name, ...role.values(), token };
      sent = values.name;
      await grantToken(node, request, isFirst, "shoppers" in values);
    },
  });
}

/** @param {Grant} grant */
function change(grant) {
  const role = roleFields(grant);
  dialog({
    title: t("peopleChangeTitle", { name: displayName(grant.name) }), submit: t("officeSave"), body: [ownAccessWarning(grant.name), role.nodes],
    action: async () => {
      await write("/v1/access:grant", { name: grant.name, ...role.values() });
      if (grant.name === session.caller.name) location.reload();
      return t("officeSaved");
    },
  });
}

/** @param {Grant} grant */
function renewToken({ name, role, locations }) {
  const token = newToken();
  const node = dialog({
    title: t("peopleRenewTitle", { name }), lead: t("peopleRenewLead"), submit: t("peopleRenewSubmit"),
    body: checkbox(t("peopleRotate"), { name: "rotate" }),
    action: (values) => grantToken(
      node, { name, role, ...(hasLocations(role) && { locations }), token, rotate: "rotate" in values }, name === session.caller.name),
  });
}

/** @param {Grant} grant */
const revoke = ({ name }) => dialog({
  title: t("peopleRevokeTitle", { name: displayName(name) }), lead: t("peopleRevokeLead"), submit: t("peopleRevokeSubmit"), isDangerous: true,
  body: ownAccessWarning(name),
  action: async () => {
    await write("/v1/access:revoke", { name });
    return t("peopleRevoked", { name: displayName(name) });
  },
});

const admitShoppers = () => dialog({
  title: t("peopleShoppersAdmit"), lead: t("peopleShoppersLead"), submit: t("officeSave"),
  action: async () => {
    await write("/v1/access:grant", SHOPPERS);
    return t("officeSaved");
  },
});

/** @param {Grant} grant */
function storesCell({ role, locations }) {
  if (!hasLocations(role)) return t("officeAllLocations");
  const names = locations.slice(0, LOCATIONS_NAMED).map(locationName).join(", ");
  return locations.length > LOCATIONS_NAMED ? t("peopleMoreStores", { names, count: locations.length - LOCATIONS_NAMED }) : names;
}

/** @param {Grant[]} grants */
const grantsTable = (grants) => table({
  label: t("peopleAccess"), rows: grants, key: (grant) => grant.name,
  columns: [
    { label: t("peopleName"), cell: ({ name }) => (name === session.caller.name ? t("peopleYou", { name }) : displayName(name)) },
    { label: t("peopleRole"), cell: ({ role }) => named(`officeRole_${role}`) },
    { label: t("peopleStores"), cell: storesCell },
    { label: t("peopleSignIn"), cell: ({ name, tokens }) => (name === VISITORS ? "–" : t(tokens ? "peopleByToken" : "peopleByCertificate")) },
    may("changeAccess") && {
      label: t("officeActions"), kind: "actions",
      cell: (grant) => h("div", { class: "actions" },
        !isTill(grant) && button(t("peopleChange"), () => change(grant)),
        grant.name !== VISITORS && !isTill(grant) && button(t("peopleRenew"), () => renewToken(grant)),
        button(t("peopleRevoke"), () => revoke(grant))),
    },
  ],
});

/** @param {import("./view.js").View} view */
export function show(view) {
  const isAudit = view.path[0] === "audit";
  /** @type {{ enforced: boolean, grants: Grant[] }} */
  let latest = { enforced: session.caller.name !== null, grants: [] };
  view.title(t("officeScreen_people"), {
    lead: t(isAudit ? "peopleAuditLead" : "peopleLead"),
    actions: !isAudit && may("changeAccess") && button(t("peopleAdd"), () => add(() => latest), { kind: "primary" }),
  });
  view.add(tabs(t("officeScreen_people"), [
    { href: "/office/people", label: t("peopleAccess"), isCurrent: !isAudit },
    { href: "/office/people/audit", label: t("peopleAudit"), isCurrent: isAudit }]));
  view.add(isAudit ? auditTrail(view) : view.live(() => read("/v1/access"), ({ enforced, grants }) => {
    latest = { enforced, grants };
    return [
      !enforced && notice("warn", t(grants.every(isTill) ? "peopleNotEnforcedYet" : "peopleNotEnforced")),
      enforced && !latest.grants.some(({ name }) => name === VISITORS)
        && notice("info", t("peopleShoppersRefused"), may("changeAccess") && button(t("peopleShoppersAdmit"), admitShoppers)),
      card(null, grants.length ? grantsTable(grants) : emptyState(t("peopleEmpty"), t("peopleEmptyHint"))),
    ];
  }));
}
