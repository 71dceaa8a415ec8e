// Sends the back office's writes. A write keeps its idempotency key until its outcome is known, so it is applied at most once.
import { ask, Failure, post, uuid } from "../shared/api.js";
import { reloadAt } from "./data.js";
import { button, failureText, notice, toast } from "./parts.js";
import { t } from "../shared/text.js";

const ATTEMPTS = 4;
const TIMEOUT = 12_000;
/** @param {number} attempt */
const pause = (attempt) => new Promise((resume) => setTimeout(resume, 250 * 2 ** attempt));
/** With these reasons the node says that it didn't pass the write on to the log. */
const NOT_SENT = new Set(["NO_LEADER", "TERM_NOT_OPEN", "LEADERSHIP_MOVING", "NOT_READY", "OVERLOADED", "TOO_MANY_CONNECTIONS", "WRITES_REFUSED"]);

/** @type {Map<string, { key: string, path: string, body: unknown, label: string }>} The writes of unknown outcome, by request. */
const unknown = new Map();

/** The write may or may not have been applied. The same path and body are sent with the same key next time. */
export class UnknownOutcome extends Failure {
  constructor() { super(504, { reason: "OUTCOME_UNKNOWN" }); }
}

/**
 * Sends a write, and returns its answer once reads include it.
 * Throws `UnknownOutcome`, or a `Failure` if the write certainly wasn't applied.
 * @param {string} path
 * @param {unknown} body
 * @param {string} [label] Names the write in the message about an unknown outcome.
 * @param {string} [savedKey] The idempotency key, if the caller keeps it across reloads of the page.
 * @returns {Promise<any>}
 */
export async function write(path, body, label = (document.querySelector("dialog[open] h2") ?? document.querySelector("h1")).textContent, savedKey = null) {
  const request = JSON.stringify([path, body]);
  const key = unknown.get(request)?.key ?? savedKey ?? uuid();
  let mayBeApplied = unknown.has(request);
  try {
    for (let attempt = 1; ; attempt += 1) {
      try {
        const { data } = await post(path, body, TIMEOUT, { "idempotency-key": key });
        unknown.delete(request);
        await reloadAt(data.position);
        return data;
      } catch (failure) {
        // These statuses come before the ledger looks up the key, so they say nothing about an earlier attempt.
        if (!failure.isUncertain && !(mayBeApplied && [401, 403, 429].includes(failure.status))) {
          unknown.delete(request);
          throw failure;
        }
        mayBeApplied ||= !NOT_SENT.has(failure.reason);
        if (attempt === ATTEMPTS) {
          if (!mayBeApplied) throw new Failure(503, { reason: failure.reason === "OVERLOADED" ? "OVERLOADED" : "NO_LEADER" });
          unknown.set(request, { key, path, body, label });
          throw new UnknownOutcome();
        }
        await pause(attempt);
      }
    }
  } finally {
    showUnknownWrites();
  }
}

/**
 * Sends a request about an import, and repeats it with the same key while its outcome is unknown.
 * @param {string} address
 * @param {File | null} [file]
 * @param {number} [timeout]
 * @returns {Promise<API.Import>} The import's state.
 */
export async function writeImport(address, file = null, timeout = TIMEOUT) {
  const headers = { "idempotency-key": uuid(), ...(file && { "content-type": "application/octet-stream" }) };
  for (let attempt = 1; ; attempt += 1) {
    try {
      return (await ask(address, { method: "POST", body: file, headers }, timeout)).data;
    } catch (failure) {
      if (!failure.isUncertain || NOT_SENT.has(failure.reason) || attempt === ATTEMPTS) throw failure;
      await pause(attempt);
    }
  }
}

/** Lists the writes of unknown outcome on every screen, until each is settled or dismissed. */
export function showUnknownWrites() {
  document.getElementById("unknown").replaceChildren(...[...unknown].map(([request, { path, body, label }]) => notice("warn",
    t("officeUnknownWrite", { label }),
    button(t("tryAgain"), async (event) => {
      if (event.target instanceof HTMLButtonElement) event.target.disabled = true;
      toast(await write(path, body, label).then(() => t("officeSaved"), failureText));
    }),
    button(t("officeDismiss"), () => {
      unknown.delete(request);
      showUnknownWrites();
    }, { kind: "quiet" }))));
}

// The keys are only in memory, because a body can contain a token or a customer's details.
addEventListener("beforeunload", (event) => {
  if (unknown.size) event.preventDefault();
});
