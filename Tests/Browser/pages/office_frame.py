"""The back office's frame and its screen Today: signing in, navigation, languages, and writes whose answer is lost."""
from playwright.sync_api import expect

from checks.harness import check
from pages.office import PHONE, cell, loaded, office
from pages.office_stock import fill_update
from pages.shop import intercept, speak
from pages.signin import assert_asks_for_a_token_once, question


@check
def office_today_shows_what_needs_attention_and_live_sales(shop):
    with office(shop, is_stocked=False) as one, one.visit() as page:
        page.goto(one.base)
        expect(loaded(page).get_by_role("heading", level=1)).to_have_text("Today")
        expect(page.get_by_role("button", name="Add a store")).to_be_visible()
        one.stock_up()
        one.get("/v1/locations?consistency=linearizable")
        one.open(page, "")
        expect(page.get_by_text("Nothing needs your attention")).to_be_visible()
        one.sell("porto", "pot", 8)
        one.post("/v1/orders", {
            "source": "market", "number": "M-1", "payment": "pay-1", "recipient": {"name": "Ana Lima", "contact": "ana@example.com"},
            "lines": [{"sku": "tea", "location": "depot", "quantity": 1, "price": {"amount": 350, "currency": "EUR"}}]})
        expect(page.locator(".task h3")).to_have_text(["1Orders waiting", "1Sold out"])
        expect(page.locator(".task li a")).to_have_text(["M-1 · Ana Lima", "Moka pot"])
        expect(cell(page, "porto", "Units")).to_have_text("8")
        one.assert_well_made(page, "today")
        page.get_by_role("link", name="Restock").click()
        expect(page.locator("tbody th a")).to_have_text(["Moka pot"])


@check
def office_asks_for_a_token_and_has_a_menu_in_both_languages(shop):
    with office(shop, has_roles=True) as one, shop.visitor_at(f"http://{one.node.http}", viewport=PHONE, color_scheme="dark") as visitor:
        page = visitor.go("/office/stock")
        assert_asks_for_a_token_once(page, one.node.grant("rita", "manager"), "tbody tr")
        page.get_by_role("button", name="Menu").press("Enter")
        menu = page.get_by_role("navigation", name="Back office")
        expect(menu.get_by_role("link", name="People")).to_have_count(0)
        menu.get_by_role("link", name="Products").press("Enter")
        expect(page.get_by_role("heading", name="Products", level=1)).to_be_focused()
        expect(menu).to_be_hidden()
        speak(page, "pt-BR")
        expect(page).to_have_title("Produtos · Estoque")
        expect(cell(loaded(page), "tea", "Preço")).to_have_text("€ 3,50")
        one.assert_well_made(page, "products-dark")
        for path, text in (("people", "Página não encontrada"), ("products/none", "Produto não encontrado")):
            expect(visitor.go(f"/office/{path}").locator("main")).to_contain_text(text)
        page.get_by_role("button", name="Sair").click()
        expect(page.get_by_role("dialog")).to_be_visible()
        page.keyboard.press("Escape")
        speak(page, "en")
        page.get_by_role("button", name="Sign in").click()
        expect(question(page)).to_be_visible()


@check
def office_writes_whose_answers_are_lost_are_applied_once(shop):
    def lose_answer(route):
        route.fetch()
        route.abort()

    with office(shop) as one, one.visit("/stock/product/tea") as page:
        intercept(page, "**/v1/receipts*", lambda route: route.fulfill(status=503, json={"reason": "NO_LEADER"}))
        dialog = fill_update(page, "lisbon", "Receive", 5)
        dialog.get_by_role("button", name="Save").click()
        expect(dialog.get_by_role("alert")).to_contain_text("no leader right now, so nothing was changed")
        expect(dialog.get_by_label("Quantity", exact=True)).to_be_enabled()

        intercept(page, "**/v1/receipts*", lose_answer)
        dialog.get_by_role("button", name="Save").click()
        expect(dialog.get_by_role("alert")).to_contain_text("We don’t know whether this was saved")
        expect(dialog.get_by_label("Quantity", exact=True)).to_be_disabled()
        page.unroute("**/v1/receipts*")
        dialog.get_by_role("button", name="Try again").click()
        expect(dialog).to_have_count(0)
        assert one.level("lisbon", "tea")["onHand"] == 45

        # The same request again is a new delivery. Its unknown outcome stays on the page after the dialog is closed.
        intercept(page, "**/v1/receipts*", lose_answer)
        fill_update(page, "lisbon", "Receive", 5).get_by_role("button", name="Save").click()
        expect(dialog.get_by_role("alert")).to_contain_text("We don’t know")
        page.keyboard.press("Escape")
        page.get_by_role("link", name="Products").click()
        page.unroute("**/v1/receipts*")
        expect(page.locator("#unknown")).to_contain_text("whether “Green tea · Lisboa” was saved")
        page.locator("#unknown").get_by_role("button", name="Try again").click()
        expect(page.locator("#unknown")).to_be_empty()
        assert one.level("lisbon", "tea")["onHand"] == 50


@check
def office_keeps_its_numbers_while_the_node_is_down_and_then_catches_up(shop):
    with office(shop) as one, one.visit("/stock/product/tea") as page:
        assert one.node.end() == 0
        expect(page.locator("#connection")).to_contain_text("The server isn’t answering")
        expect(cell(page, "lisbon", "On hand")).to_have_text("40")
        one.node.start()
        one.node.run("stock", "receive", "tea@lisbon=2")
        expect(cell(page, "lisbon", "On hand")).to_have_text("42")
        expect(page.locator("#connection")).to_be_empty()
