"""Two languages, and the reader's own forms of money and numbers."""
import re

from playwright.sync_api import expect

from checks.harness import check
from pages.shop import intercept, ready, speak, stock_of
from pages.sources import LANGUAGES, catalogue


@check
def the_browsers_language_is_spoken_and_the_switch_is_remembered(shop):
    sku, _ = shop.item("Cork bowl", price=123450, Coruche=7)
    with shop.visitor(locale="pt-BR") as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        assert page.locator("html").get_attribute("lang") == "pt-BR"
        expect(stock_of(page)).to_have_text("7 em estoque")
        expect(page.locator(".product-price")).to_have_text(re.compile(r"€\s1\.234,50"))
        expect(page.locator("#certificate-text")).to_contain_text("O estoque está atualizado")
        page.get_by_role("button", name="English").click()
        expect(page.locator("html")).to_have_attribute("lang", "en")
        expect(stock_of(page)).to_have_text("7 in stock")
        page.reload()
        expect(stock_of(page)).to_have_text("7 in stock")
        expect(page.get_by_role("button", name="English")).to_have_attribute("aria-pressed", "true")
        # The staff address is another origin, so the browser's language applies there again.
        page = visitor.go("/ops")
        page.get_by_role("button", name="English").click()
        expect(page.get_by_role("heading", name="Operations", level=1)).to_be_visible()
        page.get_by_role("button", name="Português").click()
        expect(page.get_by_role("heading", name="Operações", level=1)).to_be_visible()
        expect(page.locator("#nodes")).to_contain_text("líder")


@check
def other_languages_get_english_and_a_page_loads_only_its_language(shop):
    with shop.visitor(locale="de-DE") as visitor:
        loaded = []
        visitor.page.on("request", lambda request: loaded.extend(re.findall(r"/assets/(.*\.json)", request.url)))
        page = visitor.go("/")
        assert page.locator("html").get_attribute("lang") == "en"
        assert sorted(loaded) == ["shared/texts/en.json", "shop/texts/en.json"]
        # Without the other language's texts, the page stays as it is, and a later click tries again.
        intercept(page, "**/shop/texts/pt-BR.json", lambda route: route.abort(), times=1)
        with page.expect_event("requestfailed", lambda request: request.url.endswith(".json")):
            page.get_by_role("button", name="Português").click()
        expect(page.get_by_role("heading", level=1)).to_have_text("Our products")
        speak(page, "pt-BR")
        expect(page.get_by_role("heading", level=1)).to_have_text(catalogue("shop", "pt-BR")["catalogue"])


@check
def a_shop_finds_the_keys_of_the_storefronts_texts_at_the_documented_address(shop):
    with shop.visitor() as visitor:
        words = visitor.go("/").evaluate("import('/assets/words.js').then((module) => module.words)")
    assert words == {language: catalogue("shared", language) | catalogue("shop", language) for language in LANGUAGES}
