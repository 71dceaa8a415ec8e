// Signing in where a node wants to know who asks: the token goes into a cookie that no script can read.
import { openDialog } from "./dialog.js";
import { h, say } from "./dom.js";
import { t } from "./text.js";

/** Only that somebody has signed in here, so that the page can offer to sign out. */
const MARK = "estoque-signed-in";
let dialog = null;
/** The reader went on without: a page that asks its node again and again must not ask them each time. */
let isDeclined = false;

function isMarked() {
  try { return localStorage.getItem(MARK) === "yes"; } catch { return false; }
}

function mark(isIn) {
  // Without storage there is only no button to sign out; the cookie ends with the browser.
  try { if (isIn) localStorage.setItem(MARK, "yes"); else localStorage.removeItem(MARK); } catch { /* as above */ }
}

/** The status of the answer; 0 without one. */
async function send(token) {
  try {
    const response = await fetch("/v1/session", {
      method: "POST", credentials: "same-origin", headers: { "content-type": "application/json" },
      body: JSON.stringify({ token }), signal: AbortSignal.timeout(4000),
    });
    return response.status;
  } catch {
    return 0;
  }
}

/** Puts the way in, or out, into the page's head. */
function offer(key, onclick) {
  document.querySelector(".signout")?.remove();
  document.querySelector(".bar-inner")?.append(h("button", { type: "button", class: "signout", "data-text": key, onclick }, t(key)));
}

/** Asks for a token, once at a time; the page begins anew with it. After a no, only what the reader does asks again. */
export function signIn({ isWanted = false } = {}) {
  if (dialog || (isDeclined && !isWanted)) return;
  const complaint = h("p", { class: "signin-complaint", role: "alert" });
  const field = h("input", { type: "password", name: "token", required: true, autocomplete: "current-password", "aria-label": t("token") });
  const submit = async (event) => {
    event.preventDefault();
    say(complaint, "");
    const status = await send(field.value.trim());
    if (status === 200) {
      mark(true);
      location.reload();
      return;
    }
    say(complaint, t(status === 401 ? "tokenUnknown" : "signInFailed"));
    field.select();
  };
  const decline = () => {
    dialog = null;
    isDeclined = true;
    offer("signIn", () => signIn({ isWanted: true }));
  };
  dialog = openDialog({ title: t("signIn"), lead: t("signInHint"), kind: "signin", onclose: decline },
    h("form", { onsubmit: submit }, field, complaint,
      h("div", { class: "signin-buttons" },
        h("button", { type: "submit", class: "button primary" }, t("signIn")),
        h("button", { type: "button", class: "button quiet", onclick: () => dialog.close() }, t("notNow")))));
}

/**
 * Signs in with a token that the page has made, and returns whether the node knows it.
 * @param {string} token
 */
export async function signInWith(token) {
  if (await send(token) !== 200) return false;
  mark(true);
  // A request that was sent with the old token may ask for a new one, before or after this point.
  isDeclined = true;
  dialog?.close();
  return true;
}

async function signOut(event) {
  if (await send("") !== 200) {
    say(event.target, t("tryAgain"));
    return;
  }
  mark(false);
  location.reload();
}

/** A way out for those who came in. */
export function offerSignOut() {
  if (isMarked()) offer("signOut", signOut);
}
