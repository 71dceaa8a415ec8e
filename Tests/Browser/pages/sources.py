"""The pages' source files: imports run one way, and the catalogues of texts are complete. These checks need no browser."""
import graphlib
import json
import pathlib
import re

from checks.harness import check

SOURCES = pathlib.Path(__file__).resolve().parents[3] / "Sources"
WEB = SOURCES / "Node/WebAssets/Web"
FOLDERS = sorted(path.name for path in WEB.iterdir() if path.is_dir())
LANGUAGES = sorted(path.stem for path in WEB.glob("shared/texts/*.json"))
#: No page shows these texts, but a shop's settings may name their keys.
ONLY_IN_SETTINGS = {"operations", "problemTitle", "totalToday", "warehouse"}


def catalogue(folder, language):
    def without_duplicates(pairs):
        keys = [key for key, _ in pairs]
        assert len(set(keys)) == len(keys), (folder, language, {key for key in keys if keys.count(key) > 1})
        return dict(pairs)

    paths = [*WEB.glob(f"{folder}/texts/{language}.json"), *WEB.glob(f"{folder}/texts/{language}/*.json")]
    return without_duplicates([pair for path in paths
                               for pair in json.loads(path.read_text(), object_pairs_hook=without_duplicates).items()])


def texts(folder, language="en"):
    """Returns a catalogue without the API's descriptions, which description.py compares with the node's."""
    return {key: text for key, text in catalogue(folder, language).items() if key != "descriptions"}


def forms(text):
    return list(text.values()) if isinstance(text, dict) else [text]


def code_of(folder):
    paths = [*WEB.glob(f"{folder}/*.js"), *WEB.glob(f"{folder}/*.html")]
    if folder == "docs":
        paths += SOURCES.rglob("DocsPage.swift")
    return "\n".join(path.read_text() for path in paths)


def imports():
    """Returns the modules that each module imports. A type in a comment is no import."""
    statement = re.compile(r'^(?:import|export) (?:[^;]* from )?"(.+)";', re.MULTILINE)
    return {path: {(path.parent / name).resolve() for name in statement.findall(path.read_text())} for path in WEB.rglob("*.js")}


@check
def no_page_has_a_number_field_because_browsers_misread_separators_in_it():
    assert [folder for folder in FOLDERS if re.search(r'type(: |=)"number"', code_of(folder))] == []


@check
def the_modules_of_the_pages_import_each_other_without_cycles():
    graph = imports()
    assert WEB / "till/state.js" in graph[WEB / "till/main.js"]
    graphlib.TopologicalSorter(graph).prepare()


@check
def a_page_imports_only_its_own_modules_and_the_shared_ones():
    foreign = [(path, other) for path, others in imports().items() for other in others
               if other.parent not in (path.parent, WEB / "shared", WEB)]
    assert not foreign, foreign


@check
def all_languages_have_the_same_keys_and_placeholders():
    def shapes(folder, language):
        return {key: (isinstance(text, dict), set(re.findall(r"\{\w+\}", " ".join(forms(text)))))
                for key, text in texts(folder, language).items()}

    offered = re.search(r"const LANGUAGES = (.*)", code_of("shared"))[1]
    assert sorted(re.findall(r'\["([\w-]+)",', offered)) == LANGUAGES
    for folder in FOLDERS:
        english = shapes(folder, "en")
        for language in LANGUAGES:
            assert shapes(folder, language) == english, (folder, language)
            assert all("other" in text for text in texts(folder, language).values() if isinstance(text, dict)), (folder, language)


@check
def every_key_that_a_page_names_has_a_text():
    for folder in FOLDERS:
        code, known = code_of(folder), texts("shared") | texts(folder)
        named = set(re.findall(r'\bdata-(?:text|label|placeholder)="(\w+)"', code))
        # The first argument is a key, or a choice between keys.
        for argument in re.findall(r"\b(?:t|quantified|refuse)\(((?:[^,()]|\([^()]*\))*)", code):
            named.update(re.findall(r'(?:^|[?:] )"(\w+)"', argument))
        if folder in ("office", "till"):
            named.update(re.findall(rf'"({folder}[A-Z]\w+)"', code))
        if folder == "shop":
            named.update(re.findall(r'"([A-Z][A-Z_]+)"', (WEB / "shop/problem.js").read_text()))
        assert named and not named - known.keys(), (folder, named - known.keys())


@check
def every_text_is_used():
    server = set(re.findall(r"\w+", "".join(path.read_text() for kind in ("*.swift", "*.proto") for path in SOURCES.rglob(kind))))
    # A server's codes and states are keys too. A code may be the name of an enumeration's case in capitals.
    codes = {re.sub(r"(?<=[a-z])(?=[A-Z])", "_", word).upper() for word in server}
    for folder in FOLDERS:
        code = "".join(map(code_of, FOLDERS)) if folder == "shared" else code_of(folder) + code_of("shared")
        words = set(re.findall(r"\w+", code)) | codes | (server if folder == "ops" else set())
        # A key may be built from parts, as in `importKind_${kind}` or `${step}Title`.
        prefixes = tuple(re.findall(r"`(\w{4,})\$\{", code))
        # The screens "Reports" and "Costs" put their own name in front.
        prefixes += tuple(screen + middle for middle in re.findall(r"`\$\{screen\}(\w+)", code) for screen in ("reports", "costs"))
        suffixes = "|".join(re.findall(r"`\$\{\w+\}([A-Z]\w+)`", code))
        unused = {key for key in texts(folder).keys() - words - ONLY_IN_SETTINGS
                  if not key.startswith(prefixes) and re.sub(f"({suffixes})+$", "", key) not in words}
        assert not unused, (folder, unused)
