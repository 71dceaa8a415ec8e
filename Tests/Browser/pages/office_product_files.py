"""One sheet of products, and the questions of the screen Files."""
import pathlib
import urllib.parse

from playwright.sync_api import Page, expect

from checks.harness import check
from pages.accessible import assert_accessible
from pages.office import office, row
from pages.office_desk import download, figure, reaches, run_import, upload

SHEET = """Referência;Nome;Cor;Tamanho;Preço;Custo;Porto;Quiosque;Fabricante
CAM;Camiseta;Preta;P;49,90;20,00;3;1;Malharia
CAM;Camiseta;Preta;M;49,90;20,00;2;;Malharia
BONE;Boné;;;consultar;5,00;1;;Malharia
MEIA;Meia;;;grátis;5,00;1;;Malharia
"""


def answer(page: Page, label: str = "Continue") -> None:
    button = page.get_by_role("button", name=label, exact=True).element_handle()
    button.click()
    button.wait_for_element_state("hidden")
    reaches(page, "checked", "asks")


def look(shop, page: Page, name: str) -> None:
    """Checks the screen's accessibility, and saves it at a phone's and a desktop's width if screenshots are wanted."""
    assert_accessible(page, name)
    for width in (390, 1440) if shop.shots else ():
        page.set_viewport_size({"width": width, "height": 900})
        page.screenshot(path=pathlib.Path(shop.shots) / f"{name}-{width}.png", full_page=True)


@check
def office_files_take_one_sheet_of_products_and_ask_what_it_leaves_open(shop):
    with office(shop) as o, o.visit("/files") as page:
        expect(page.get_by_label("What does the file contain?")).to_have_value("products")
        template = download(page, "Download a template")
        upload(page, "products", "template.csv", template)
        page.get_by_label("Currency of prices and costs").select_option("EUR")
        answer(page)
        expect(figure(page, "Stock levels")).to_have_text(str(2 * len(o.get("/v1/locations")["locations"])))

        upload(page, "products", "estoque.csv", SHEET)
        expect(page.locator(".question .notice")).to_contain_text(["looks like a store’s stock", "CAM-PRETA-P", "Which currency"])
        look(shop, page, "office-files-questions")
        page.get_by_label("The column “Quiosque” has").select_option("stock:lisbon")
        page.get_by_label("Make the missing product codes").check()
        page.get_by_label("Currency of prices and costs").select_option("EUR")
        answer(page)
        for label, count in (("Items", "2"), ("Stock levels", "3"), ("Costs", "2"), ("Rejected", "2")):
            expect(figure(page, label)).to_have_text(count)
        expect(page.get_by_role("table", name="Rejected lines").locator("tbody tr")).to_have_count(1)
        expect(row(page, "line-4")).to_contain_text("2 lines4–5")
        look(shop, page, "office-files-products")
        run_import(page)
        assert (o.level("porto", "CAM-PRETA-M")["onHand"], o.level("lisbon", "CAM-PRETA-P")["onHand"]) == (2, 1)

        o.post("/v1/suppliers:upsert", {"supplier": "leaf", "name": "Leaf & Co", "currency": "EUR"})
        upload(page, "supplier-items", "prices.csv", "sku,Price\ntea,2.10\n")
        page.get_by_label("Supplier of all lines").select_option("leaf")
        answer(page)
        page.get_by_label("Column with “Cost of a pack”").select_option("Price")
        answer(page)
        run_import(page)
        assert "2.10" in page.request.get(urllib.parse.urljoin(page.url, "/v1/supplier-items?format=csv&consistency=linearizable")).text()


@check
def office_files_say_in_portuguese_why_values_are_not_used(shop):
    with office(shop) as o, o.visit("/files", locale="pt-BR") as page:
        upload(page, "locations", "lojas.csv", "Código;Nome;Horário;Gerente\na;A;de manhã;Ana\nb;B;à tarde;Rui\nc;C;;Eva\n")
        expect(row(page, "line-2")).to_contain_text("Coluna “Horário”: Não foi possível ler o horário.")
        expect(row(page, "column-3")).to_contain_text("não tem uma coluna com este título")
        upload(page, "items", "precos.csv", "Código;Nome;Preço\nx;X;1,50\ny;Y;2,50\nz;Z;abc\n")
        expect(row(page, "line-4")).to_contain_text("“abc”")
        look(shop, page, "office-files-currency-pt")
        page.locator(".question").get_by_label("Moeda dos preços e custos").select_option("BRL")
        answer(page, "Continuar")
        expect(page.get_by_role("button", name="Importar 2 linhas")).to_be_visible()
        expect(page.locator("main")).to_contain_text("Preço: R$ 1,50")

        export = page.request.get(urllib.parse.urljoin(page.url, "/v1/levels?format=csv&language=pt-BR")).text()
        upload(page, "stock", "estoque.csv", export)
        expect(page.locator("main")).to_contain_text("Só “Físico” vale como contagem")
