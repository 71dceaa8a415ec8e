"""/docs: in both languages, searched, and with examples that run."""
import subprocess

from playwright.sync_api import expect

from checks.harness import check
from pages.sources import catalogue


def _try(page, name):
    article = page.locator("article").filter(has=page.get_by_role("heading", name=name, exact=True))
    article.get_by_text("Try it on this cluster").click()
    article.get_by_role("button", name="Send").click()
    return article


@check
def the_description_is_whole_in_portuguese_and_is_searched_in_it(shop):
    with shop.visitor(locale="pt-BR") as visitor:
        page = visitor.go("/docs")
        english = set(page.evaluate("""import('/assets/docs/main.js').then(
            (docs) => [...docs.originals].filter(([node]) => !node.dataset.words).map(([, text]) => text))"""))
        translated = set(catalogue("docs", "pt-BR")["descriptions"])
        assert english == translated, f"not translated: {english - translated}; not needed: {translated - english}"
        page.get_by_label("Buscar").fill("ULTIMA hora ponto")
        expect(page.locator("nav a:visible")).to_have_text(["GET /v1/cluster/history"])
        expect(page.locator("#found")).to_have_text("1 resultado")
        page.get_by_role("link", name="ClusterHistory").click()
        expect(page.locator("#schema-ClusterHistory")).to_be_in_viewport()


@check
def the_descriptions_examples_are_of_this_cluster_and_write_only_when_told_to(shop):
    sku, _ = shop.item("Sample tin", Lisboa=9)
    with shop.visitor() as visitor:
        page = visitor.go("/docs")
        for name in ("GET /v1/availability", "POST /v1/availability:batchGet", "GET /v1/items/{sku}", "GET /v1/changes"):
            answer = _try(page, name).locator(".answer")
            expect(answer).to_contain_text("200 OK")
            expect(answer).to_contain_text(sku)
        # A question that nobody listens to is answered with no.
        hold = _try(page, "POST /v1/holds")
        expect(hold.locator(".answer")).to_be_empty()
        page.on("dialog", lambda dialog: dialog.accept())
        hold.get_by_role("button", name="Send").click()
        expect(hold.locator(".answer")).to_contain_text('"replayed": false')
        again = subprocess.run(hold.locator(".command").inner_text(), shell=True, capture_output=True, text=True, timeout=20)
        assert '"replayed":true' in again.stdout, again
        expect(_try(page, "GET /v1/movements").locator(".answer")).to_contain_text("--staff-address")
        page.goto(f"{visitor.staff}/docs")
        for name in ("GET /v1/movements", "GET /v1/reservations/{reservation}"):
            expect(_try(page, name).locator(".answer")).to_contain_text(sku)
