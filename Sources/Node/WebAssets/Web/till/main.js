// The till of one store: what is on its shelves, what is done with it, and how it stands with the cluster.
import { offerSignOut } from "../shared/signin.js";
import { onLanguage, startLanguage, t } from "../shared/text.js";
import { dismiss, home } from "./ask.js";
import { take, takeDocument, takeUnknown } from "./codes.js";
import { askCount } from "./count.js";
import { addItem } from "./goods.js";
import { look } from "./items.js";
import { startKeys } from "./keys.js";
import { startLeftovers } from "./leftovers.js";
import { drawLines } from "./lines.js";
import { askDue } from "./order.js";
import { codeOfScan } from "./reading.js";
import { askRefund } from "./return.js";
import { startScanner } from "./scanner.js";
import { inTurn, settled, unknownView } from "./send.js";
import { startShelf } from "./shelf.js";
import { hasUnsentLines, isLocked, isTransferOpen, onChange, slip, tell, unsettledID } from "./state.js";
import { drawStatus, onStatus, startStatus } from "./status.js";
import { shelfNotes } from "./stock.js";
import { askStores } from "./stores.js";
import { reclaim } from "./unsettled.js";
import { draw } from "./view.js";
import { askWaiting, startWaiting } from "./waiting.js";

function title() { document.title = `${t("tillTitle")} · Estoque`; }

startLanguage();
const shelf = startShelf((item) => {
  home();
  inTurn(async () => { await settled(); await addItem(item); });
}, (text) => inTurn(async () => {
  const unknown = await take(text);
  if (!unknown) return;
  const found = await shelf.find(text);
  if (found.length === 1) await addItem(found[0]);
  else if (found.length === 0) await takeUnknown(text, unknown);
}));
onChange(() => {
  draw();
  // The large button reports a failure, and asks again.
  askRefund().catch(() => {});
  askDue().catch(() => {});
});
startWaiting(draw);
startKeys();
if (unsettledID()) reclaim(unsettledID());
startLeftovers();
tell(isLocked() ? unknownView : null);
if (slip.mode === "count") askCount();
startStatus();
offerSignOut();
askStores().then(() => askWaiting());
startScanner((readings) => {
  const isInDocument = document.activeElement.id === "document";
  dismiss();
  home();
  inTurn(async () => {
    const code = await codeOfScan(readings);
    if (code === null) return;
    const unknown = await (isInDocument ? takeDocument(code) : take(code));
    if (unknown) await takeUnknown(code, unknown);
  });
});
// Whatever has happened at the store, here or at another till, changes what may be sold.
let due = null;
onStatus(() => {
  due ??= setTimeout(async () => {
    due = null;
    await shelf.ask();
    await askWaiting();
    // One after another, so that a scan never waits behind them.
    const lines = isTransferOpen() ? slip.transfer.lines : slip.mode === "count" ? [] : slip.lines;
    for (const { sku } of [...lines.slice(-10), ...shelfNotes().map((note) => note.dataset)]) await look(sku).catch(() => null);
    draw();
  }, 120);
});
addEventListener("beforeunload", (event) => { if (hasUnsentLines()) event.preventDefault(); });
onLanguage(() => { title(); shelf.draw(); drawLines([]); draw(); drawStatus(); });
title();
home();
