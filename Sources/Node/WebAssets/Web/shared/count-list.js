// Today's count list, as the till and the back office show it. No quantity of the ledger's ever reaches this module.
import { get, post, segment, uuid } from "./api.js";
import { announce, h, say } from "./dom.js";
import { isMeasured, unitSymbol, wholeUnit } from "./measure.js";
import { quantityField } from "./quantity.js";
import { dateFormat, named, t } from "./text.js";

/** @typedef {API.CountListEntry} Entry */

const TIMEOUT = 12_000;
/** The most whole units that the field accepts. No barcode is as short as five digits. */
const UNITS_MAX = 99_999;

/** @param {Entry} entry */
const why = ({ reason, lastCounted }) => `${named(`countWhy_${reason}`, "countWhy_VALUE")} ${lastCounted
  ? t("countListLast", { day: dateFormat({ dateStyle: "medium" }).format(new Date(lastCounted)) }) : t("countListNever")}`;

/**
 * Returns the list, and a function that begins the count of one of its items and returns whether there is such an item.
 * @param {(failure: any) => string} failureText
 * @param {string} [location] The location, which a store's agent needn't be told.
 */
export function countList(failureText, location) {
  // A node's answer must include the count that was just booked through it.
  const place = location ? `location=${segment(location)}&consistency=linearizable` : "";
  const progress = h("p", { class: "count-progress", role: "status" });
  const complaint = h("p", { class: "count-complaint", role: "alert" });
  const panel = h("div");
  const list = h("ul", { class: "count-entries" });
  /** @type {Entry[]} */
  let entries = [];
  let turn = 0;

  /** @param {any} failure */
  const complain = (failure) => say(complaint, failure.reason === "NOT_READY" ? t("countListNotReady") : failureText(failure));

  /** Loads the list, and returns whether that worked. */
  async function load() {
    try {
      ({ entries } = (await get(`/v1/count-list?${place}`, TIMEOUT)).data);
    } catch (failure) {
      complain(failure);
      return false;
    }
    const done = entries.filter((entry) => entry.isCounted).length;
    const key = entries.length === 0 ? "countListEmpty" : done === entries.length ? "countListDone" : "countListProgress";
    say(progress, t(key, { done, count: entries.length }));
    list.replaceChildren(...entries.map((entry) => h("li", { "data-sku": entry.sku, "data-counted": entry.isCounted },
      h("div", {}, h("p", {}, h("b", {}, entry.name), " ", h("span", { class: "muted" }, entry.sku)), !entry.isCounted && h("p", { class: "muted" }, why(entry))),
      entry.isCounted ? h("span", {}, t("countListCounted"))
        : h("button", { type: "button", class: "button", "aria-label": `${t("countListCount")}: ${entry.name}`, onclick: () => begin(entry) }, t("countListCount")))));
    return true;
  }

  /** @param {Entry | undefined} entry */
  async function begin(entry) {
    turn += 1;
    const mine = turn;
    panel.replaceChildren();
    say(complaint, "");
    if (!entry) return;
    try {
      const { data } = await get(`/v1/count-list/attempt?sku=${segment(entry.sku)}&${place}`, TIMEOUT);
      if (mine === turn) ask(entry, data.attempt, t("countListGuide"));
    } catch (failure) {
      if (failure.reason === "ITEM_NOT_FOUND" && await load()) say(complaint, t("countListGone", { name: entry.name }));
      else complain(failure);
    }
  }

  /**
   * @param {Entry} entry
   * @param {string} attempt
   * @param {string} guide
   */
  function ask(entry, attempt, guide) {
    const hint = t(isMeasured(entry) ? "countListNoWeight" : "countListNoNumber");
    const field = quantityField(entry, { min: 0, max: UNITS_MAX * wholeUnit(entry), hint, required: true, enterkeyhint: "done" });
    const save = h("button", { class: "button primary" }, t("countListSave"));
    const later = entries.filter((one) => !one.isCounted && one.sku !== entry.sku && entries.indexOf(one) > entries.findIndex(({ sku }) => sku === entry.sku));
    // A number whose answer was lost is sent again under the same key, so that it is booked once.
    const key = uuid();
    const mine = turn;
    /** @param {SubmitEvent} event */
    async function onsubmit(event) {
      event.preventDefault();
      if (save.disabled) return;
      save.disabled = true;
      say(complaint, "");
      try {
        const body = { location, sku: entry.sku, attempt, counted: field.get() };
        const { data } = await post("/v1/count-list/counts", body, TIMEOUT, { "idempotency-key": `${key}:${body.counted}` });
        if (data.result === "BOOKED") {
          announce(t("countListSaved", { name: entry.name }));
          const isLoaded = await load();
          if (mine === turn && isLoaded) await begin(nextOf(later));
          else if (mine === turn) panel.replaceChildren();
        } else {
          // What moved the stock may be a colleague's count, or this person's own whose answer was lost.
          const isCounted = data.result === "STOCK_MOVED" && await load() && entries.some((one) => one.sku === entry.sku && one.isCounted);
          if (mine !== turn) return say(complaint, t("countListNotSaved", { name: entry.name }));
          ask(entry, data.attempt, t(isCounted ? "countListAgain_COUNTED" : `countListAgain_${data.result}`));
          panel.firstChild.dataset.again = "";
        }
      } catch (failure) {
        say(complaint, failure.isUncertain ? t("countListUnknown") : failureText(failure));
        save.disabled = false;
      }
    }
    panel.replaceChildren(h("form", { class: "count-panel", "data-sku": entry.sku, onsubmit },
      h("p", {}, h("b", {}, entry.name), " ", h("span", { class: "muted" }, entry.sku)),
      h("p", { class: "count-guide", role: "status" }, guide),
      h("label", { class: "field" }, isMeasured(entry) ? t("countListFoundIn", { unit: unitSymbol(entry) }) : t("countListFound"), field.control),
      h("div", { class: "count-buttons" },
        h("button", { type: "button", class: "button", onclick: () => begin(nextOf(later)) }, t("countListSkip")), save)));
    field.control.focus();
    panel.scrollIntoView({ block: "nearest" });
  }

  /**
   * Returns the first of these items that is still open. Skipped items stay on the list, and aren't offered again.
   * @param {Entry[]} later
   */
  const nextOf = (later) => later.map(({ sku }) => entries.find((one) => one.sku === sku && !one.isCounted)).find(Boolean);

  const refresh = () => {
    say(complaint, "");
    return load();
  };
  refresh();
  return {
    node: h("div", { class: "count-list" },
      h("div", { class: "count-head" }, progress, h("button", { type: "button", class: "button quiet", onclick: refresh }, t("countListRefresh"))),
      complaint, panel, list),
    /**
     * @param {string} sku
     * @param {string} refusal What to say if the item isn't open.
     */
    open(sku, refusal) {
      const entry = entries.find((one) => one.sku === sku && !one.isCounted);
      if (entry && panel.firstChild?.dataset.sku !== sku) begin(entry);
      else {
        say(complaint, entry ? "" : refusal);
        panel.querySelector("input")?.focus();
        complaint.scrollIntoView({ block: "nearest" });
      }
      return Boolean(entry);
    },
  };
}
