// One uploaded file on the screen "Files": its progress, its refused lines, what it would change, and the button that imports it.
import { segment } from "../shared/api.js";
import { announce, h } from "../shared/dom.js";
import { readSuppliers } from "./buying.js";
import { loadLocations, read, url } from "./data.js";
import { WITH_SUPPLIER } from "./files-options.js";
import { readingForms } from "./files-reading.js";
import { effects, lineCounts, omissions, refusedLines } from "./files-report.js";
import { form, Invalid } from "./forms.js";
import { badge, card, failureText, link, notice } from "./parts.js";
import { writeImport } from "./write.js";
import { presentable } from "../shared/reasons.js";
import { hasText, named, t } from "../shared/text.js";

/** @typedef {import("./parts.js").Tone} Tone */

const POLL_INTERVAL = 400;
/** @type {Record<string, Tone>} */
const TONES = { checking: "info", importing: "info", checked: "warn", asks: "bad", stopped: "bad", imported: "good" };
/** @type {Record<string, string>} The screen on which each kind of file shows its effect. */
const SCREENS = {
  products: "products", stock: "stock", items: "products", offers: "products", locations: "stores", reservations: "stock",
  suppliers: "suppliers", "supplier-items": "suppliers", minmax: "reorder", "purchase-orders": "purchases", "opening-costs": "costs",
};

/** @param {string} phase */
const isRunning = (phase) => phase === "checking" || phase === "importing";

/** @param {string} phase */
export const phaseBadge = (phase) => badge(TONES[phase] ?? "plain", named(`importPhase_${phase}`));

/** @param {any} failure */
export const importFailure = (failure) => (hasText(`importFailed_${failure.reason}`) ? t(`importFailed_${failure.reason}`) : failureText(failure));

/** @param {API.Import} job */
const progress = (job) => card(null,
  h("progress", { max: 1, value: job.bytesTotal > 0 ? Math.min(1, job.bytes / job.bytesTotal) : null, "aria-label": t(`importPhase_${job.phase}`) }),
  h("p", { class: "muted" }, `${t("importLines", { count: job.lines ?? 0 })} · ${t("importCloseLaptop")}`));

/**
 * Returns why a check or an import stopped, in the reader's language, if no question says so.
 * @param {API.Import} job
 */
function problem({ phase, kind, name, message: original = "" }) {
  // The server names the file by the path of its own copy.
  const message = original.replace(/\S*\/imports\/[\w-]+\/file(\.\w+)?/g, () => name);
  if (phase === "stopped") return [t("importStopped"), presentable(message)].filter(Boolean).join(" ");
  if (phase !== "asks") return null;
  if (message.includes("--map")) return t("filesMatchColumns");
  const otherKind = kind !== "stock" && t("filesOtherKind", { kind: named(`importKind_${kind}`), stock: t("importKind_stock") });
  return [t("importAskOther"), otherKind, presentable(message)].filter(Boolean).join("\n\n");
}

/**
 * Returns what the check or the import found, and the next step.
 * @param {import("./files-reading.js").Upload} upload
 * @param {string | null} complaint
 * @param {unknown} nextStep
 */
function outcome({ job: { phase, message, report }, preview }, complaint, nextStep) {
  const originals = [report?.understood, report?.cameBefore, complaint && message].filter(Boolean);
  const details = `data:text/plain;charset=utf-8,${encodeURIComponent(`${originals.join("\n")}\n`)}`;
  const remarks = [
    ...(report ? omissions(report, preview) : []),
    phase !== "imported" && report?.understood && ((!report.parts && presentable(report.understood)) || t("importUnderstood")),
    originals.some((text) => text.includes("--sheet NAME")) && t("importOtherSheets"),
    phase !== "imported" && report?.cameBefore && t("importCameBefore"),
  ];
  return card(null,
    complaint ? notice("bad", complaint) : null,
    report?.lines ? lineCounts(report) : null,
    remarks.filter(Boolean).map((text) => h("p", { class: "muted" }, text)),
    nextStep,
    originals.length > 0 && h("p", { class: "small" }, h("a", { href: details, download: "import.txt" }, t("importDetails"))));
}

/**
 * @param {import("./view.js").View} view
 * @param {string} id
 */
export function showImport(view, id) {
  const path = `/v1/imports/${segment(id)}`;
  /** @type {[string, string]} */
  const back = ["/office/files", t("officeScreen_files")];
  let phase = "";
  /** @type {ReturnType<typeof setTimeout>} */
  let timer;
  view.onClose(() => clearTimeout(timer));

  const load = async () => {
    clearTimeout(timer);
    try {
      const job = await read(path);
      const isOpen = job.phase === "checked" || job.phase === "asks";
      const [preview, refused, suppliers] = await Promise.all([
        // A file that can't be read has no preview, and the job's message says why.
        isOpen ? read(`${path}/preview`).catch((failure) => (failure.isUncertain ? Promise.reject(failure) : null)) : null,
        job.report?.lines?.refused > 0 ? read(`${path}/refusals`) : null,
        isOpen && WITH_SUPPLIER.includes(job.kind) ? readSuppliers() : [],
        job.phase === "imported" && job.kind === "locations" && loadLocations()]);
      if (phase && phase !== job.phase) announce(`${job.name}: ${t(`importPhase_${job.phase}`)}`);
      phase = job.phase;
      return { job, preview, refused, suppliers };
    } finally {
      // Polling goes on after a failure, because a node that restarts resumes the job.
      if (isRunning(phase) && !view.isClosed) timer = setTimeout(() => view.reload(), POLL_INTERVAL);
    }
  };

  /**
   * Starts a check or the import. If no answer arrives, the job's state says what happened.
   * @param {string} address
   */
  const start = async (address) => {
    try {
      await writeImport(address);
    } catch (failure) {
      throw new Invalid(failure.isUncertain ? t("filesUnknown") : importFailure(failure));
    } finally {
      await view.reload();
    }
  };

  /** @param {import("./files-reading.js").Upload} upload */
  const draw = (upload) => {
    const { job, preview, refused } = upload;
    view.title(job.name, { back, lead: [named(`importKind_${job.kind}`), " ", h("span", { "data-phase": job.phase }, phaseBadge(job.phase))] });
    if (isRunning(job.phase)) return progress(job);
    const count = (job.report?.lines?.imported ?? 0) + (job.report?.refusedInPart ?? 0);
    /** @param {string} submit */
    const importForm = (submit) => form({ body: null, submit, action: async () => {
      // The import would use the options of the last check, not those on the screen.
      if (reading?.isChanged()) throw new Invalid(t("filesCheckFirst"));
      await start(`${path}/run`);
    } });
    const reading = job.phase === "checked" || job.phase === "asks" ? readingForms(upload, (options) => start(url(`${path}/check`, options))) : null;
    const nextStep = [
      job.phase === "checked" && (count > 0 ? importForm(t("importDo", { count })) : h("p", {}, t("importNothing"))),
      job.phase === "asks" && h("div", { class: "actions" }, link(back[0], t("filesAnother"), "button")),
      job.phase === "stopped" && importForm(t("importGoOn")),
      job.phase === "imported" && h("div", { class: "actions" },
        link(`/office/${SCREENS[job.kind]}`, t(`filesSee_${SCREENS[job.kind]}`), "button primary"), link(back[0], t("filesAnother"), "button")),
    ];
    return [
      reading?.questions,
      (job.report || !reading?.questions) && outcome(upload, problem(job), nextStep),
      refused?.kinds.length > 0 && refusedLines(path, refused, preview, t(job.kind === "products" ? "filesRefusedParts" : "filesRefusedLead")),
      reading?.details,
      job.phase === "checked" && job.report?.effects ? effects(job.report.effects) : null,
    ];
  };

  view.title(t("importTitle"), { back });
  view.add(view.live(load, draw, { isLive: false }));
}
