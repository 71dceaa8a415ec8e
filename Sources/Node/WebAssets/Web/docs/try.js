// A request that the reader may change, copy for curl, and send to this node.
import { uuid } from "../shared/api.js";
import { example } from "./examples.js";
import { h, say } from "../shared/dom.js";
import { signIn } from "../shared/signin.js";
import { t } from "../shared/text.js";

const SHOWN = 20_000;
const PATIENCE = 30_000;
const quoted = (text) => `'${text.replaceAll("'", "'\\''")}'`;
const words = (key) => h("span", { "data-text": key }, t(key));

function pretty(text) {
  try { return JSON.stringify(JSON.parse(text), null, 2); } catch { return text; }
}

/** Shows the answer as it comes, since a stream has no end. */
async function send(url, options, output) {
  let text = "";
  say(output, "…");
  try {
    const answer = await fetch(url, { ...options, cache: "no-store" });
    if (answer.status === 401) signIn({ isWanted: true });
    const own = [...answer.headers].filter(([name]) => name.startsWith("estoque-")).map((field) => field.join(": "));
    const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      text += part.value;
      say(output, [`${answer.status} ${answer.statusText}`, ...own, "", pretty(text).slice(0, SHOWN)].join("\n"));
    }
  } catch {
    if (!text) say(output, t("docsUnanswered"));
  }
}

function form(made, { body: schema, writes }, closed) {
  const path = h("input", { value: made.path, pattern: "/.*", required: true, spellcheck: "false" });
  const body = h("textarea", { rows: made.body.split("\n").length, spellcheck: "false" }, made.body);
  const command = h("pre", { class: "command", tabindex: 0 });
  const output = h("pre", { class: "answer", tabindex: 0, role: "status" });
  let options = {};

  // The key stays until the request is changed: sent twice, it is done once.
  function prepare() {
    if (schema) options = { method: "POST", body: body.value, headers: { "Content-Type": "application/json", "Idempotency-Key": uuid() } };
    const fields = Object.entries(options.headers ?? {}).map((field) => `-H ${quoted(field.join(": "))}`);
    const data = schema ? [`--data-raw ${quoted(body.value.replace(/\n\s*/g, ""))}`] : [];
    say(command, [`curl ${quoted(location.origin + path.value)}`, ...fields, ...data].join(" \\\n  "));
  }

  function submit(event) {
    event.preventDefault();
    if (writes !== undefined && !confirm(t("docsReally"))) return;
    send(location.origin + path.value, { ...options, signal: AbortSignal.any([closed, AbortSignal.timeout(PATIENCE)]) }, output);
  }

  prepare();
  return h("form", { oninput: prepare, onsubmit: submit },
    h("label", {}, words("docsPath"), path), schema ? h("label", {}, words("docsBody"), body) : null,
    command, h("button", { class: "button primary" }, words("docsSend")), output);
}

/** Made anew each time that it is opened, with what the cluster has then. */
export function tryOut(operation) {
  const summary = h("summary", {}, words("docsTry"));
  let opening;
  return h("details", {
    class: "try",
    async ontoggle({ target }) {
      opening?.abort();
      target.querySelector("form")?.remove();
      if (!target.open) return;
      opening = new AbortController();
      const { signal } = opening;
      const made = await example(operation.example, operation.body);
      if (!signal.aborted) target.append(form(made, operation, signal));
    },
  }, summary);
}
