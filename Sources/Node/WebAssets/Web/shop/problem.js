// What went wrong, in the reader's words, and what can be done about it.
import { amount } from "../shared/amounts.js";
import { h } from "../shared/dom.js";
import { t } from "../shared/text.js";

const KNOWN = new Set([
  "INSUFFICIENT_STOCK", "ITEM_NOT_FOUND", "ITEM_ARCHIVED", "LOCATION_NOT_FOUND", "LOCATION_CLOSED", "RESERVATION_EXPIRED",
  "RESERVATION_CLOSED", "RESERVATION_NOT_FOUND", "MAX_TTL_REACHED", "HOLD_QUOTA_EXCEEDED", "TOO_MANY_HOLDS", "NO_LEADER",
  "OVERLOADED", "OUTCOME_UNKNOWN", "UNREACHABLE", "UNAUTHENTICATED", "ROLE", "INVALID_ARGUMENT", "PRICE_CHANGED",
  "ORDER_WAITING", "ITEM_NOT_PRICED",
]);

/**
 * A panel about a failure; `retry` and `takeLeft` become buttons where they help.
 *
 * `added` units were asked for beside what the cart has; `seemedThere`: the page showed that many. `title` replaces the
 * usual words for the failure.
 */
export function problem(failure, { titleOf, retry = null, takeLeft = null, added = 0, seemedThere = false, title = null }) {
  const short = failure.reason === "INSUFFICIENT_STOCK" ? failure.problem.lines ?? [] : [];
  const lines = short.map((line) => {
    const title = titleOf(line.sku);
    const counts = { count: amount(line.available, line), asked: amount(line.requested, line) };
    if (line.unreachable) {
      return h("li", {}, t("unreachableUnits", { title, count: amount(line.unreachable, line) }),
        line.available > 0 && ` ${t("unreachableRest", counts)}`);
    }
    return h("li", {}, line.available > 0
      ? t("insufficientSome", { title, ...counts })
      : t("insufficientNone", { title }));
  });
  const usual = short.some((line) => line.unreachable) ? t("storeUnreachable")
    : short.length && seemedThere ? t("someoneFaster")
    : short.some((line) => line.available > 0) ? t("notThatMany")
    // The nodes are in the middle of an upgrade.
    : failure.problem.violations?.[0].field === "command" ? t("notYet")
    : KNOWN.has(failure.reason) ? t(failure.reason) : t("OTHER", { detail: failure.message });
  const left = short.length === 1 ? added - (short[0].requested - short[0].available) : 0;
  return h("div", { class: "problem", role: "alert", "data-reason": failure.reason },
    h("p", { class: "problem-title" }, title ?? usual),
    lines.length ? h("ul", {}, lines) : null,
    left > 0 && takeLeft ? h("button", { type: "button", class: "button", onclick: () => takeLeft(left) }, t(short[0].unreachable ? "takeReachable" : "takeLeft", { count: amount(left, short[0]) })) : null,
    retry ? h("button", { type: "button", class: "button", onclick: retry }, t("tryAgain")) : null);
}
