// The forms that say how an uploaded file is read: the open questions, a field for each column, and the import's options.
import { h } from "../shared/dom.js";
import { columnProblem, columnTable } from "./files-columns.js";
import { optionFields } from "./files-options.js";
import { questionsOf } from "./files-questions.js";
import { form, Invalid } from "./forms.js";
import { card, notice } from "./parts.js";
import { t } from "../shared/text.js";

/**
 * @typedef {object} Upload A file with all that its last check has found.
 * @property {API.Import} job
 * @property {API.ImportPreview | null} preview
 * @property {API.ImportRefusals | null} refused
 * @property {{ supplier: string, name: string }[]} suppliers
 */

/**
 * Returns the card of questions, if there are any, the card of columns and options, and a function that says whether
 * they differ from what the last check used. The button of either card checks the file with the fields of both.
 * @param {Upload} upload
 * @param {(options: Record<string, string>) => Promise<void>} check
 */
export function readingForms({ job, preview, refused, suppliers }, check) {
  const columns = preview && columnTable(job.kind, preview);
  const fields = optionFields(job, suppliers);
  const controls = [...fields.values()].map((node) => /** @type {HTMLInputElement} */ (node.querySelector("input, select")));
  const options = () => Object.fromEntries(controls.filter((one) => one.type !== "checkbox" || one.checked).map((one) => [one.name, one.value.trim()]));
  const snapshot = () => JSON.stringify([columns?.lines(), options()]);
  const initial = snapshot();
  const isChanged = () => snapshot() !== initial;

  const action = () => {
    const chosen = options();
    // Another sheet or encoding gives other columns, so the present choices don't apply.
    if (!preview || ["sheet", "encoding"].some((name) => (chosen[name] ?? "") !== (job.wishes[name] ?? ""))) return check(chosen);
    const problem = columnProblem(job.kind, preview.fields, columns.chosen(), chosen);
    if (problem) throw new Invalid(problem);
    const twin = columns.twin();
    if (twin) throw new Invalid(t("filesSameName", twin));
    // Of two lines for a column, the later applies.
    return check({ ...chosen, columns: [job.wishes.columns, ...columns.lines()].filter(Boolean).join("\n") });
  };

  const questions = questionsOf(job, preview, refused, (column, meaning) => columns?.assign(column, meaning));
  const asked = questions.flatMap((question) => question.options ?? []);
  const body = questions.map((question) => h("div", { class: "stack question" }, notice("warn", question.text),
    question.fields, question.options?.map((name) => fields.get(name))));
  const others = h("details", {}, h("summary", {}, t("importDecide")),
    h("div", { class: "stack import-options" }, [...fields].filter(([name]) => !asked.includes(name)).map(([, node]) => node)));
  const details = form({ body: [columns?.node, others], submit: t("importAgain"), action });
  if (job.phase === "checked" || questions.length > 0) details.querySelector(".primary").classList.remove("primary");
  return {
    questions: questions.length > 0 && card({ title: t("filesQuestions"), lead: t("filesQuestionsLead") }, form({ body, submit: t("filesContinue"), action })),
    details: card(preview && { title: t("filesColumns"), lead: t("filesColumnsLead") }, details),
    isChanged,
  };
}
