// Decides which of a scan's two readings is the code. The browser remembers which kind of scanner it has.
import { h } from "../shared/dom.js";
import { t } from "../shared/text.js";
import { refuse } from "./answer.js";
import { question } from "./ask.js";
import { readCode } from "./goods.js";
import { titleOf } from "./items.js";
import { SEPARATOR } from "./keystrokes.js";

/** @typedef {keyof import("./keystrokes.js").Readings} Kind */

const KEY = "estoque.till.scanner";
/** @type {Kind[]} */
const KINDS = ["layout", "us"];
/** What labels have: a symbol's name such as "]d2" or not, and then a web address or the signs of product codes. */
const USUAL = /^(\]\w\w)?(https?:\/\/[!-~]+|[\w ./:+^~-]+)$/;

/** @type {Kind | null} The kind, if the browser refuses to store it. */
let unstored = null;

function remembered() {
  try { return unstored ?? localStorage.getItem(KEY); } catch { return null; }
}

/** @param {Kind} kind */
function remember(kind) {
  try { localStorage.setItem(KEY, kind); } catch { unstored = kind; }
}

/** @param {import("./goods.js").Scan} scan */
const meaning = ({ item, quantity, total, expiry }) => JSON.stringify([item?.sku, quantity, total, expiry]);

/**
 * Returns the code that was scanned, or null if staff didn't say which it was.
 *
 * That only one reading is a product proves nothing: the label may belong to a product that the catalogue lacks.
 * @param {import("./keystrokes.js").Readings} readings
 * @returns {Promise<string | null>}
 */
export async function codeOfScan(readings) {
  const { layout, us } = readings;
  if (layout === null && us === null) refuse("tillScanDropped");
  if (layout === null || us === null || layout === us) return layout ?? us;
  const scans = { layout: await readCode(layout), us: await readCode(us) };
  if (scans.us.item && meaning(scans.us) === meaning(scans.layout)) return us;
  const usual = KINDS.filter((kind) => USUAL.test(readings[kind].replaceAll(SEPARATOR, "")));
  const fitting = (usual.length > 0 ? usual : KINDS).filter((kind) => kind === (remembered() ?? kind));
  const likely = fitting.length === 1 && fitting[0];
  if (likely && !scans[likely === "us" ? "layout" : "us"].item) {
    if (scans[likely].item) remember(likely);
    return readings[likely];
  }
  const answer = await question(t("tillWhichCode"), "tillYesReally", h("p", { class: "summary-end" }, t("tillWhichCodeHint")),
    h("div", { class: "choices" }, KINDS.map((kind) => h("label", {},
      h("input", { type: "radio", name: "kind", value: kind, required: true }),
      h("span", {}, h("b", {}, readings[kind].replaceAll(SEPARATOR, " ")), " ", scans[kind].item && titleOf(scans[kind].item.sku))))));
  if (!answer) {
    refuse("tillScanDropped");
    return null;
  }
  remember(answer.kind);
  return readings[/** @type {Kind} */ (answer.kind)];
}
