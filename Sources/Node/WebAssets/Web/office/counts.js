// The back office's screen "Counts": the booked counts, today's list, the sheet on which a count is entered, and its review.
import { segment } from "../shared/api.js";
import { countList } from "../shared/count-list.js";
import { h, say } from "../shared/dom.js";
import { isMeasured } from "../shared/measure.js";
import { book, canRetry, discard, draftAt, dropSuperseded, isUnsaved, record, recorded } from "./counts-draft.js";
import { locationName, may, myLocations, read } from "./data.js";
import { dialog, field, form, locationFilter, locationOptions, searchFilter, select, toolbar } from "./forms.js";
import { LINES_MAX, productName, signed, titleOf, unusualQuantities } from "./lines.js";
import { badge, button, card, emptyState, failureText, figures, link, locationCell, notice, productCell, table, when } from "./parts.js";
import { labelIn, quantityColumn, quantityField, quantityTotal } from "./quantities.js";
import { go } from "./view.js";
import { t } from "../shared/text.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {import("./counts-draft.js").CountLine} CountLine
 */

/** @param {string} location */
const sheetPath = (location) => `/office/counts/${segment(location)}`;
/** @param {CountLine} line */
const difference = (line) => line.counted - line.book;
/**
 * @param {number} change
 * @param {import("../shared/measure.js").Measured} measure
 */
const differenceBadge = (change, measure) => (change ? badge(change < 0 ? "bad" : "warn", signed(change, measure)) : badge("good", t("countMatches")));
/** Returns the units by which a line differs, where a measured line counts as one, as in the reports. */
const unitsOff = (/** @type {CountLine} */ line) => Math.abs(isMeasured(line) ? Math.sign(difference(line)) : difference(line));

/** @param {CountLine[]} lines */
const supersededText = (lines) => t("countSuperseded", { count: lines.length, title: lines[0].title });

/** @param {HTMLInputElement} control */
function startTyping(control) {
  control.focus();
  control.select();
}

/**
 * Opens a location's sheet, or its list for today.
 * @param {string | undefined} location
 * @param {"countStart" | "countToday"} task
 */
function start(location, task) {
  const pathOf = (/** @type {string} */ id) => `${sheetPath(id)}${task === "countToday" ? "/list" : ""}`;
  const options = locationOptions(myLocations().filter(({ state }) => state !== "CLOSED"));
  if (options.length === 1) return go(pathOf(options[0][0]));
  dialog({
    title: t(task), submit: t(task), body: field(t("countStore"), select("location", options, { value: location, required: true })),
    action: async (values) => go(pathOf(values.location)),
  });
}

/** @param {string} location */
const discardButton = (location) => button(t("countDiscard"), () => dialog({
  title: t("countDiscard"), lead: t("countDiscardText"), submit: t("countDiscard"), isDangerous: true,
  action: async () => {
    await recorded();
    discard(location);
    go("/office/counts");
  },
}));

/** @param {View} view */
function showOverview(view) {
  /** @param {string} kind */
  const startButton = (kind) => may("stock") && button(t("countStart"), () => start(view.query.location, "countStart"), { kind });
  const drafts = myLocations().map(({ id, name }) => ({ id, name, count: draftAt(id).lines.length })).filter(({ count }) => count > 0);
  view.title(t("officeScreen_counts"), { lead: t("countsIntro"), actions: [
    link("/office/reports/accuracy", t("reportsName_accuracy"), "button"),
    may("stock") && button(t("countToday"), () => start(view.query.location, "countToday")), startButton("primary")] });
  view.add(
    may("stock") && drafts.map(({ id, name, count }) => notice("info", t("countInProgress", { store: name, count }), link(sheetPath(id), t("countContinue"), "button"))),
    card(t("countsPast"), toolbar(locationFilter(view)), view.list({
      path: "/v1/stock-movements", parameters: () => ({ kind: "COUNT", location: view.query.location }), member: "movements",
      label: t("countsPast"), key: (row) => `${row.position}/${row.location}/${row.sku}`,
      columns: [
        { label: t("officeProduct"), cell: (row) => productCell(row) },
        { label: t("officeLocation"), cell: (row) => locationCell(row.location) },
        { label: t("officeWhen"), cell: (row) => when(row.time) },
        { label: t("countWho"), cell: (row) => row.actor },
        { label: t("countDifference"), kind: "number", cell: (row) => differenceBadge(row.onHand, row) },
        quantityColumn("countAfter", "onHandAfter"),
      ],
      empty: () => emptyState(t("countsNone"), t("countsNoneHint"), startButton("")),
    })));
}

/**
 * Returns the advice to count at the till, if the location has one.
 * @param {View} view
 * @param {string} location
 */
const tillHint = (view, location) => view.live(async () => (await read("/v1/location-status", { location })).locations[0]?.connected ?? null,
  (connected) => connected !== null && (connected ? notice("info", t("countTillHint")) : notice("warn", t("countOfflineHint"))));

/**
 * @param {View} view
 * @param {string} location
 */
function showList(view, location) {
  view.title(t("countTodayAt", { store: locationName(location) }), { lead: t("countTodayHint"), back: ["/office/counts", t("officeScreen_counts")] });
  view.add(tillHint(view, location), card(null, countList(failureText, location).node));
}

/**
 * Shows the catalogue with a field for each product. The expected stock stays hidden, so that it can't bias the count.
 * @param {View} view
 * @param {string} location
 */
function showSheet(view, location) {
  const progress = h("p", { class: "muted", role: "status" });
  const complaint = h("div", { class: "complaint", role: "alert" });
  const showProgress = () => say(progress, [t("countProgress", { count: draftAt(location).lines.length }), isUnsaved(location) ? t("countNotSaved") : ""].join(" "));

  /**
   * @param {API.Product} product
   * @param {Map<string, number>} counts
   */
  function countField(product, counts) {
    const { control, node, get, set } = quantityField(product, {
      min: 0, required: false, placeholder: "–", enterkeyhint: "next", value: counts.get(product.sku),
      "aria-label": labelIn(t("linesField", { column: t("countCounted"), title: titleOf(product) }), product),
      onchange: async () => {
        if (!control.reportValidity()) return;
        try {
          await record(location, product, get());
        } catch (failure) {
          set(draftAt(location).lines.find(({ sku }) => sku === product.sku)?.counted);
          complaint.replaceChildren(notice("bad", `${t("countEnterAgain", { title: titleOf(product) })} ${failureText(failure)}`));
          complaint.scrollIntoView({ block: "nearest" });
        }
        showProgress();
      },
      onkeydown: (/** @type {KeyboardEvent} */ event) => {
        if (event.key !== "Enter") return;
        // After the last row, the next scan should replace the search.
        startTyping(control.closest("tr").nextElementSibling?.querySelector("input") ?? search.querySelector("input"));
      },
    });
    return node;
  }

  const review = () => {
    const invalid = sheet.querySelector("input:invalid");
    if (invalid instanceof HTMLInputElement) invalid.reportValidity();
    else go(`${sheetPath(location)}/review`);
  };
  // A scanner ends its code with Enter, and the product's number comes next.
  const search = searchFilter(view, t("officeFindProduct"), t("officeFindProductHint"),
    (control) => startTyping(sheet.querySelector("input") ?? control));
  const sheet = view.list({
    path: "/v1/products", parameters: () => ({ location, q: view.query.q, sort: "title" }), member: "products",
    label: t("countProducts"), key: (row) => row.sku, exports: false, isLive: false,
    columns: () => {
      const counts = new Map(draftAt(location).lines.map(({ sku, counted }) => [sku, counted]));
      return [{ label: t("officeProduct"), cell: productName }, { label: t("countCounted"), kind: "number", cell: (row) => countField(row, counts) }];
    },
    empty: () => emptyState(t("countNoProducts"), t("countNoProductsHint")),
  });
  sheet.classList.add("count-sheet");
  showProgress();
  view.title(t("countTitle", { store: locationName(location) }), {
    lead: t("countHint"), back: ["/office/counts", t("officeScreen_counts")], actions: [button(t("countReview"), review, { kind: "primary" }), discardButton(location)],
  });
  view.add(tillHint(view, location), card(null, toolbar(search), progress, complaint, sheet));
}

/**
 * @param {View} view
 * @param {string} location
 */
async function showReview(view, location) {
  const dropped = await dropSuperseded(location);
  const draft = draftAt(location);
  const { lines, attempt } = draft;
  view.title(t("countReviewTitle", { store: locationName(location) }), {
    back: attempt ? ["/office/counts", t("officeScreen_counts")] : [sheetPath(location), t("countBack")],
  });
  if (dropped.length > 0) view.add(notice("warn", supersededText(dropped)));
  if (!lines.length) return view.add(card(null, emptyState(t("countNothing"), t("countNothingHint"), link(sheetPath(location), t("countBack"), "button"))));
  const unusual = unusualQuantities();
  const action = async (/** @type {Record<string, string>} */ values) => {
    const late = await dropSuperseded(location);
    // Only the lines that the user has reviewed may be booked, and another tab may have changed them.
    if (JSON.stringify(draftAt(location).lines) !== JSON.stringify(lines) || !canRetry(draftAt(location))) {
      go(`${sheetPath(location)}/review`);
      return late.length > 0 ? supersededText(late) : t("countChanged");
    }
    await unusual.guard(book(location, Boolean(values.really)));
    const count = draftAt(location).lines.length;
    go(count ? `${sheetPath(location)}/review` : "/office/counts");
    return count ? t("countPartBooked", { count }) : t("countBooked");
  };
  view.add(
    attempt && notice("warn", t(canRetry(draft) ? "countUnknown" : "countUnknownOld")),
    card(null, figures([
      [t("countProductsCounted"), lines.length],
      [t("countDifferent"), lines.filter(difference).length],
      [t("countMissing"), quantityTotal(lines, (line) => Math.max(0, -difference(line)))],
      [t("countExtra"), quantityTotal(lines, (line) => Math.max(0, difference(line)))],
    ]), canRetry(draft) ? form({
      body: [h("p", { class: "muted" }, t("countBookText")), unusual.node], action, actions: !attempt && discardButton(location),
      submit: lines.length > LINES_MAX ? t("countBookPart", { count: LINES_MAX }) : t("countBook"),
    }) : h("div", { class: "actions" }, discardButton(location))),
    card(t("countProducts"), table({
      label: t("countProducts"), key: (line) => line.sku, rows: [...lines].sort((one, other) => unitsOff(other) - unitsOff(one)),
      columns: [
        { label: t("officeProduct"), cell: (line) => productCell(line) },
        quantityColumn("countExpected", "book"), quantityColumn("countCounted", "counted"),
        { label: t("countDifference"), kind: "number", cell: (line) => differenceBadge(difference(line), line) },
      ],
    })));
}

/** @param {View} view */
export async function show(view) {
  const [location, step] = view.path;
  await recorded();
  if (!location) return showOverview(view);
  if (!may("stock") || !myLocations().some(({ id }) => id === location)) {
    return view.add(card(null, emptyState(t("officeNoScreen"), t("officeNoScreenHint"), link("/office/counts", t("officeScreen_counts"), "button"))));
  }
  if (step === "list") showList(view, location);
  else if (step === "review" || draftAt(location).attempt) await showReview(view, location);
  else showSheet(view, location);
}
