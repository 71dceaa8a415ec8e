// The page on which staff bring in files: a file is sent, checked, and imported when they say so.
import "./import-words.js";
import { ask, get, segment } from "../shared/api.js";
import { announce, h, say } from "../shared/dom.js";
import { show } from "./import-state.js";
import { offerSignOut } from "../shared/signin.js";
import { named, onLanguage, startLanguage, t, timeOfDay, uploadParameters } from "../shared/text.js";

const $ = (id) => document.getElementById(id);
const drop = $("drop");
const PATIENCE = 8000;
const SENDING = 600_000;

let current = null;
let shown = "";
let timer;
/** Grows with each question: the answer to an earlier one may be of another file. */
let turn = 0;

const parameters = (values) => Object.entries(values).map(([name, value]) => `${segment(name)}=${segment(value)}`).join("&");
const post = (path, options = {}, patience = PATIENCE) => ask(path, { method: "POST", ...options }, patience);

function draw(state) {
  const text = JSON.stringify(state);
  if (text === shown) return;
  shown = text;
  if (current && current.phase !== state.phase) announce(`${state.name}: ${t(`importPhase_${state.phase}`)}`);
  current = state;
  $("current").hidden = false;
  say($("h-current"), state.name);
  $("state").replaceChildren(...show(state, {
    check: (wishes) => act(`/v1/imports/${segment(state.id)}/check?${parameters(wishes)}`),
    run: () => act(`/v1/imports/${segment(state.id)}/run`),
  }));
}

/** Whether the reader may bring in nothing; the page says so then, and begins anew when somebody signs in. */
function refuse({ status }) {
  if (status !== 401 && status !== 403) return false;
  if (drop.hidden) return true;
  const why = status === 401 ? "signInHint" : "ROLE";
  drop.after(h("p", { class: "notice", role: "alert", "data-text": why }, t(why)));
  drop.hidden = true;
  $("current").hidden = true;
  return true;
}

function complain(failure) {
  if (refuse(failure)) return;
  const notice = h("p", { class: "notice", role: "alert" }, named(`importFailed_${failure.reason}`, "importFailed"));
  $("current").hidden = false;
  $("state").append(notice);
}

/** Shows the file that an answer tells of, unless the reader has turned to another meanwhile. */
async function turnTo(asking, failed = complain) {
  clearTimeout(timer);
  const mine = turn += 1;
  try {
    const { data } = await asking;
    if (mine === turn) follow(data);
    else earlier();
  } catch (failure) {
    if (mine === turn) failed(failure);
  }
}

const act = (path) => turnTo(post(path));

/** Shows a file, and how it gets on for as long as it does. */
function follow(state) {
  draw(state);
  if (location.hash !== `#${state.id}`) history.replaceState(null, "", `#${state.id}`);
  if (state.phase !== "checking" && state.phase !== "importing") {
    earlier();
    return;
  }
  timer = setTimeout(() => open(state.id), 400);
}

function open(id) {
  turnTo(get(`/v1/imports/${segment(id)}`), (failure) => {
    // A node that is starting again goes on with it; one that doesn't know the file never will.
    if (failure.status === 404) complain(failure);
    else if (!refuse(failure)) timer = setTimeout(() => open(id), 2000);
  });
}

async function send(file) {
  if (!file) return;
  const kind = new FormData(drop).get("kind");
  current = null;
  shown = "";
  $("current").hidden = false;
  say($("h-current"), file.name);
  $("state").replaceChildren(h("p", { class: "muted" }, t("importSending", { name: file.name })));
  const options = { body: file, headers: { "content-type": "application/octet-stream" } };
  await turnTo(post(`/v1/imports?${parameters(uploadParameters(kind, file.name))}`, options, SENDING));
  $("file").value = "";
}

async function earlier() {
  try {
    const { imports } = (await get("/v1/imports")).data;
    $("earlier-panel").hidden = imports.length === 0;
    $("earlier").replaceChildren(...imports.map((one) => h("li", {}, h("a", { href: `#${one.id}` }, one.name,
      h("span", {}, [one.owner, t(`importPhase_${one.phase}`), timeOfDay(new Date(one.takenAt * 1000))].filter(Boolean).join(" · "))))));
  } catch (failure) {
    // Otherwise it is asked for again after the next file.
    refuse(failure);
  }
}

function title() { document.title = `${t("importTitle")} · Estoque`; }

startLanguage();
title();
offerSignOut();
onLanguage(() => {
  title();
  shown = "";
  if (current) draw(current);
  earlier();
});
$("file").addEventListener("change", () => send($("file").files[0]));
drop.addEventListener("submit", (event) => event.preventDefault());
for (const name of ["dragenter", "dragover"]) {
  drop.addEventListener(name, (event) => { event.preventDefault(); drop.dataset.over = ""; });
}
drop.addEventListener("dragleave", () => { delete drop.dataset.over; });
drop.addEventListener("drop", (event) => {
  event.preventDefault();
  delete drop.dataset.over;
  send(event.dataTransfer.files[0]);
});
const fromAddress = () => { if (location.hash.length > 1 && location.hash !== `#main`) open(location.hash.slice(1)); };
addEventListener("hashchange", fromAddress);
fromAddress();
earlier();
