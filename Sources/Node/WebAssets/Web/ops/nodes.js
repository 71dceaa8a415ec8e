// The nodes and members of the cluster as tables.
import { h } from "../shared/dom.js";
import { presentable } from "../shared/reasons.js";
import { age, hasText, named, number, t } from "../shared/text.js";

const dash = () => h("span", { class: "muted" }, "–");
const cell = (content, className) => h("td", { class: className }, content ?? dash());

/** An age that may be hours or days. */
export function duration(milliseconds) {
  const hours = Math.floor(milliseconds / 3_600_000);
  if (hours < 2) return age(milliseconds);
  return hours < 48 ? `${number(hours)}\u00a0h` : `${number(Math.floor(hours / 24))}\u00a0d`;
}

/** What is known of each member: what it says of itself, and what the leader says of it. */
export function nodeRows({ node, leader, members }) {
  return members.map((member) => {
    const own = member.state;
    const isLost = member.silentMs !== null && member.silentMs > 1500;
    const isSilent = own === null && member.unansweredMs !== null;
    // A new leader begins by knowing nothing of a member, which is not the same as its having nothing.
    const isUnknown = own === null && !member.position;
    return {
      id: member.id,
      hasVote: member.part === "voter" || member.part === "incoming",
      isHere: member.id === node.id,
      url: /^https?:\/\//.test(member.url) ? `${member.url}/ops` : null,
      role: own?.role ?? null,
      term: own?.term ?? null,
      position: isUnknown ? null : own?.position ?? member.position,
      lag: isUnknown ? null : member.id === leader?.id ? 0 : member.lag,
      age: own ? own.stalenessMs : undefined,
      state: member.connection,
      silent: isSilent || isLost ? Math.max(member.unansweredMs ?? 0, isLost ? member.silentMs : 0, member.disconnectedMs ?? 0) : null,
    };
  });
}

/** Whether writes go on, what would stop them and what to do, and for how long that has been so. */
export function verdict(state) {
  const voters = nodeRows(state).filter((row) => row.hasVote);
  const lost = voters.filter((row) => row.silent !== null);
  const spare = voters.length - lost.length - Math.floor(voters.length / 2) - 1;
  const values = { all: voters.length, up: voters.length - lost.length, lost: lost.map((row) => row.id).join(", "), count: Math.max(0, spare) };
  if (lost.length === 0) return spare === 0 ? ["warn", t("verdictAlone", values)] : ["good", t("verdictWell", values)];
  const lasted = Math.min(...lost.map((row) => row.silent));
  if (spare < 0) return ["bad", t("verdictStopped", values), lasted];
  return ["warn", t(spare === 0 ? "verdictLast" : "verdictSome", values), lasted];
}

/** A connection that has failed is described by the node, in English. */
const connection = (state) => (hasText(state) ? t(state) : presentable(state) ?? t("notConnected"));

/** The table of nodes. */
export function nodesTable(state) {
  const rows = nodeRows(state).map((row) => h("tr", { "data-node": row.id, "data-role": row.role },
    h("th", { scope: "row" }, h("a", { class: "node-name", href: !row.isHere && row.url }, row.id), row.isHere ? h("span", { class: "here" }, t("askedHere")) : null),
    cell(row.role ? h("span", { class: "role", "data-role": row.role }, named(row.role)) : null),
    cell(row.term === null ? null : number(row.term), "number right"),
    cell(row.position === null ? null : number(row.position), "number right"),
    cell(row.lag === null ? null : t("lagEntries", { count: row.lag }), "number right"),
    cell(row.age === undefined ? h("span", { class: "muted", title: t("ageNotTold") }, "–", h("span", { class: "hidden" }, t("ageNotTold")))
      : row.age === null ? t("ageUnknown") : `${number(row.age)} ms`, "number right"),
    cell(row.silent ? h("span", { class: "bad" }, t("silent", { age: duration(row.silent) })) : connection(row.state))));
  return table("nodes", ["node", "role", "term", "position", "lag", "ageColumn", "state"], rows, [2, 3, 4, 5]);
}

/** The table of members, with their part in the configuration. */
export function membersTable({ members }) {
  return table("members", ["node", "part", "sending", "address", "programVersion"], members.map((member) => h("tr", {},
    h("th", { scope: "row" }, member.id), cell(named(member.part)), cell(member.mode && member.state ? named(member.mode) : null),
    cell(h("code", {}, member.peerAddress)), cell(member.version))));
}

/** A table with a caption for those who don't see its heading. */
export function table(caption, columns, rows, right = []) {
  return h("table", {}, h("caption", { class: "hidden" }, t(caption)),
    h("thead", {}, h("tr", {}, columns.map((column, index) => h("th", { scope: "col", class: right.includes(index) ? "right" : null }, t(column))))),
    h("tbody", {}, rows));
}
