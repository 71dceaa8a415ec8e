// The description of the API, which the node writes in English: translated, searched, and with examples to try.
import { tryOut } from "./try.js";
import { h, say } from "../shared/dom.js";
import { currentLanguage, entry, onLanguage, startLanguage, t } from "../shared/text.js";

const find = document.getElementById("find");
const articles = [...document.querySelectorAll("article")];
/** As the description has them: code stands between backquotes. */
export const originals = new Map([...document.querySelectorAll("[data-words]")].map((node) => [node,
  [...node.childNodes].map((part) => (part.tagName ? `\`${part.textContent}\`` : part.textContent)).join("")]));

function translate() {
  for (const [node, english] of originals) {
    // The key is the English text, so that a text that changes loses its translation. The node translates error titles itself.
    const text = (currentLanguage() === "pt-BR" && node.dataset.words) || entry("descriptions")[english] || english;
    node.replaceChildren(...text.split("`").map((part, index) => (index % 2 ? h("code", {}, part) : part)));
  }
}

const plain = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

function search() {
  const wanted = plain(find.value).split(/\s+/).filter(Boolean);
  for (const article of articles) {
    const text = plain(article.textContent);
    article.hidden = !wanted.every((word) => text.includes(word));
    document.querySelector(`nav li:has([href="#${article.id}"])`)?.toggleAttribute("hidden", article.hidden);
  }
  document.querySelector(".introduction").hidden = wanted.length > 0;
  say(document.getElementById("found"), wanted.length ? t("docsFound", { count: articles.filter((one) => !one.hidden).length }) : "");
}

for (const article of articles) if (article.dataset.example) article.append(tryOut(article.dataset));
find.addEventListener("input", search);
// A link may lead to what the search has hidden.
document.addEventListener("click", (event) => {
  document.getElementById(event.target.closest("a")?.hash.slice(1))?.removeAttribute("hidden");
});
onLanguage(translate);
onLanguage(search);
startLanguage();
translate();
