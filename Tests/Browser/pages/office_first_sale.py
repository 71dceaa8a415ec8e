"""An owner's whole way from an empty ledger to a till's sale and a web order, with the number of its clicks and fields."""
from playwright.sync_api import Locator, Page, expect

from checks.harness import check, eventually
from checks.till_codes import agent
from pages.office import PHONE, loaded, office
from pages.office_desk import reaches
from pages.shop import Shop, started

SHEET = """Código;Nome;Cor;Tamanho;Preço;Custo;Loja São João;Loja Norte
CAM-P;Camiseta;Preta;P;49,90;20,00;8;6
CAM-M;Camiseta;Preta;M;49,90;20,00;9;7
BONE;Boné;;;29,90;12,00;10;5
"""


class Person:
    """Counts the buttons and links that someone presses, and the fields that they fill in."""

    def __init__(self) -> None:
        self.clicks = self.fields = 0

    def click(self, control: Locator) -> None:
        self.clicks += 1
        control.click()

    def fill(self, control: Locator, text: str) -> None:
        self.fields += 1
        control.fill(text)

    def choose(self, control: Locator, value: str) -> None:
        self.fields += 1
        control.select_option(value)

    def upload(self, control: Locator, text: str) -> None:
        self.fields += 1
        control.set_input_files({"name": "produtos.csv", "mimeType": "text/csv", "buffer": text.encode()})


def step(page: Page, name: str) -> Locator:
    return page.locator(f'.checklist [data-key="{name}"]')


def button(page: Page, name: str) -> Locator:
    return page.get_by_role("button", name=name, exact=True)


def enter_settings_and_stores(owner: Person, page: Page) -> None:
    owner.click(page.get_by_role("link", name="Open settings"))
    owner.fill(page.get_by_label("Shop name"), "Casa do Chá")
    owner.choose(page.get_by_label("Currency"), "BRL")
    with page.expect_navigation():
        owner.click(button(page, "Save"))
    for label, name in (("Add a store", "Loja São João"), ("Add another", "Loja Norte")):
        owner.click(button(loaded(page), label))
        owner.fill(page.get_by_label("Name", exact=True), name)
        owner.click(button(page, "Add"))
        expect(button(page, f"Connect {name}")).to_be_visible()
        expect(page.get_by_role("dialog")).to_have_count(0)


def import_products(owner: Person, page: Page) -> None:
    owner.click(page.get_by_role("link", name="Import a spreadsheet"))
    owner.upload(page.locator("input[type=file]"), SHEET)
    reaches(page, "checked")
    owner.click(button(page, "Import 3 lines"))
    reaches(page, "imported")
    owner.click(page.get_by_role("link", name="Today", exact=True))


def order_online(shopper: Person, page: Page) -> None:
    expect(page.locator(".brand")).to_have_text("Casa do Chá")
    shopper.click(page.get_by_role("link", name="Boné").first)
    shopper.click(button(page, "Add to cart"))
    shopper.click(page.get_by_role("link", name="View cart"))
    shopper.click(page.get_by_role("button", name="Check out"))
    shopper.fill(page.get_by_label("Name", exact=True), "Ana Lima")
    shopper.fill(page.get_by_label("E-mail or phone"), "ana@example.com")
    shopper.click(page.get_by_role("button", name="Place order"))
    expect(page.get_by_role("heading", name="Order confirmed")).to_be_visible()


@check
def office_setup_leads_from_an_empty_ledger_to_the_first_sale(shop: Shop) -> None:
    owner, cashier, shopper = Person(), Person(), Person()
    with office(shop, is_stocked=False) as one, one.visit(timezone_id="America/Sao_Paulo") as page:
        expect(page.locator(".checklist li:not([data-done])")).to_have_count(6)
        one.assert_well_made(page, "checklist")
        enter_settings_and_stores(owner, page)
        assert one.get("/v1/locations/loja-sao-joao")["timeZone"] == "America/Sao_Paulo"
        import_products(owner, page)

        owner.click(button(page, "Connect Loja São João"))
        dialog = page.get_by_role("dialog")
        owner.click(dialog.get_by_role("button", name="Copy"))
        command = dialog.get_by_label("Command").input_value().replace("estoque", str(shop.cluster.binary), 1)
        with agent(command, one.node.directory / "till.log") as till, shop.visitor_at(f"http://127.0.0.1:{till.http_port}") as counter:
            expect(dialog).to_contain_text("The till is connected")
            owner.click(button(page, "Close"))
            expect(page.locator(".checklist [data-done]")).to_have_count(4)
            expect(step(page, "people").get_by_role("link")).to_be_visible()
            page.set_viewport_size(PHONE)
            one.assert_readable(page, "checklist")

            # This stands for the dialog's link, which has the default port; a check's agent takes a free one.
            cashier.clicks += 1
            cashier.click(counter.go("/").locator('.item[data-sku="BONE"]'))
            cashier.click(counter.page.locator("#do"))
            eventually(lambda: one.level("loja-sao-joao", "BONE")["onHand"] == 9, 30, "the sale reaches the ledger")
            expect(page.get_by_text("You are in business")).to_be_visible()

            with page.expect_popup() as opened:
                shopper.click(step(page, "storefront").get_by_role("link"))
            order_online(shopper, started(opened.value))

        expect(one.open(page, "").locator(".checklist")).to_have_count(0)
        expect(page.locator('.task[data-key="orders"]')).to_contain_text("Ana Lima")
        expect(page.locator(".figures")).to_contain_text("29.90")
        expect(page.get_by_role("link", name="Online shop")).to_have_attribute("href", f"http://{one.node.http}/")
    for task, person in (("setting up", owner), ("the till's sale", cashier), ("the web order", shopper)):
        print(f"{task}: {person.clicks} clicks, {person.fields} fields")
