// The dialog "Connect a till": the command for a store's computer, and whether that store's agent has connected.
import { post } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { copyableText } from "./copy.js";
import { locationName, read, readRows, reloaders } from "./data.js";
import { dialog } from "./forms.js";
import { failureText, notice } from "./parts.js";

const TIMEOUT = 12_000;
/** An agent's default ports. */
const PORTS = { http: 8090, rpc: 7070 };

/** @param {string} text */
const shellWord = (text) => (/^[\w.,:/+=@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

/**
 * Returns the command, and the address at which it will serve the till.
 * @param {string} id
 */
async function prepare(id) {
  /** @type {API.TillCode} */
  const { code, nodes } = (await post("/v1/till-codes", { location: id }, TIMEOUT)).data;
  // The agents of a cluster that listens on loopback all run on its machine, so each needs ports of its own.
  const others = /^(127\.|localhost:|\[::1\])/.test(nodes[0]) ? (await readRows("/v1/stores", "stores", {}, 500)).rows : [];
  const offset = others.filter(({ location }) => location !== id).length;
  const http = `127.0.0.1:${PORTS.http + offset}`;
  const words = [
    "estoque store run", `--location=${shellWord(id)}`, `--data ~/estoque-till-${id.replace(/[^\w.-]/g, "_")}`, `--node ${shellWord(nodes.join(","))}`,
    offset > 0 && `--http-address ${http} --rpc-address 127.0.0.1:${PORTS.rpc + offset}`, `--code ${code}`];
  return { command: words.filter(Boolean).join(" "), address: `http://${http}/` };
}

/** @param {string} id The store's location. */
export async function connectTill(id) {
  const place = h("div", { class: "form" }, h("p", { class: "muted" }, t("connectPreparing")));
  const node = dialog({ title: t("connectTitle", { store: locationName(id) }), lead: t("connectLead"), isWide: true, body: place });
  const prepared = await prepare(id).catch((failure) => void place.replaceChildren(notice("bad", failureText(failure))));
  if (!prepared || !node.open) return;
  const state = h("div", { role: "status" }, notice("info", t("connectWaiting")));
  place.replaceChildren(copyableText(t("connectCommand"), prepared.command, t("connectHint")), state);
  const poll = async () => {
    const status = await read("/v1/location-status", { location: id }).catch(() => null);
    if (!status?.locations[0]?.connected || !reloaders.delete(poll)) return;
    state.replaceChildren(notice("good", t("connectDone", { address: prepared.address }),
      h("a", { class: "button primary", href: prepared.address, target: "_blank", rel: "noopener" }, t("connectOpen"))));
  };
  reloaders.add(poll);
  node.addEventListener("close", () => reloaders.delete(poll));
}
