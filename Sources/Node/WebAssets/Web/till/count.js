// The shop's open count: what everybody has handed in, shown as differences before it is booked.
import { get, post, segment, uuid } from "../shared/api.js";
import { h } from "../shared/dom.js";
import { formatQuantity } from "../shared/measure.js";
import { itemName } from "../shared/names.js";
import { t } from "../shared/text.js";
import { complain, done, failed } from "./answer.js";
import { areMeant, question } from "./ask.js";
import { quantified } from "./measure.js";
import { LINES_MAX, now, tell } from "./state.js";

/** Never renewed behind the reader's back: what is shown is what is booked. */
export let counted = [];

export async function askCount() {
  const lines = [];
  try {
    for (let after = ""; after !== null;) {
      const { data } = await get(`/v1/counts/open?limit=${LINES_MAX}${after && `&after=${segment(after)}`}`);
      lines.push(...data.lines.map((line) => ({ ...line, title: itemName(line), quantity: line.counted - line.book })));
      after = data.nextAfter;
    }
    counted = lines;
    tell(now.told);
  } catch (failure) {
    complain(failure);
  }
}

const differs = (line) => line.quantity !== 0 || line.damaged !== line.bookDamaged;

/** Shows one comparison with the books; `current` is the stock now, to which booking adds the difference. */
const comparison = (label, found, book, current, line) => h("p", { class: "row" },
  h("span", { class: "muted" }, `${t(label)}: ${quantified("tillCountLine", { counted: found, book, after: current + found - book }, line)}`), " ",
  h("b", {}, formatQuantity(found - book, line, { signDisplay: "exceptZero" })));

/** A part that another program submitted may have no number of damaged units. */
const comparisons = (line) => (typeof line.damaged !== "number" ? comparison("tillAllUnits", line.counted, line.book, line.onHand, line) : [
  comparison("tillGood", line.counted - line.damaged, line.book - line.bookDamaged, line.onHand - line.unavailable, line),
  comparison("tillDamagedOrMissing", line.damaged, line.bookDamaged, line.unavailable, line),
]);

export function countView() {
  const differing = counted.filter(differs);
  return h("div", { class: "differences" },
    h("div", { class: "row" }, h("p", {}, t("tillCountSoFar", { count: counted.length, differing: differing.length })),
      h("button", { type: "button", class: "button quiet", onclick: askCount }, t("tillRefresh"))),
    h("ul", { class: "lines" }, differing.map((line) => h("li", {}, h("p", {}, h("b", {}, line.title)), comparisons(line)))));
}

/** Lines leave the open count with the request that books them, so that none is booked twice, whoever asks. */
async function end(step) {
  const [shown, booked] = [counted, []];
  now.isSending = true;
  tell(null);
  try {
    for (let first = 0; first < shown.length; first += LINES_MAX) {
      const lines = shown.slice(first, first + LINES_MAX).map((line) => ({ sku: line.sku, counted: line.counted, book: line.book }));
      booked.push(...(await post("/v1/counts", { step, lines, really: true }, 10000, { "idempotency-key": uuid() })).data.lines);
    }
    const lines = booked.map((line, index) => ({ ...line, title: shown[index].title })).filter((_, index) => differs(shown[index]));
    if (step === "BOOK") now.told = () => done("tillCounted", { lines });
  } catch (failure) {
    now.told = () => failed(failure, () => { tell(null); askCount(); });
  }
  await askCount();
  now.isSending = false;
  tell(now.told);
}

/** It asks, since the same key has just handed in a part. */
export async function bookCount() {
  if (await question(t("tillAllCounted"), "tillDoCount") && await areMeant(counted)) await end("BOOK");
}

export async function discardCount() { if (await question(t("tillDiscardCount"), "tillYesReally")) await end("DISCARD"); }
