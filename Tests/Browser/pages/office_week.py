"""A buyer's week: from a low shelf through an order, its invoice and a short delivery to the value of the stock."""
from playwright.sync_api import expect

from checks.invoice_files import BUYER, SUPPLIER, Line, invoice
from checks.runner import check
from pages.office import cell, loaded, office, row, submit
from pages.office_buying import add_supplier, add_supplier_item, answer_line, book_invoice, drop_invoice, status, stock
from pages.office_transfers import book_units, enter, open_screen, press

COFFEE = "7891000100103"


@check
def office_week_of_a_buyer_from_a_low_shelf_to_the_value_of_the_stock(shop):
    with office(shop, has_roles=True, is_stocked=False) as o:
        o.post("/v1/locations:upsert", {"location": "porto", "name": "Porto", "taxId": BUYER})
        o.post("/v1/items:upsert", {"sku": "coffee", "title": "Coffee", "barcodes": [COFFEE]})
        o.post("/v1/items:upsert", {"sku": "soap", "title": "Soap"})
        for sku in ("coffee", "soap"):
            o.post("/v1/receipts", {"location": "porto", "lines": [{"sku": sku, "quantity": 10}]})
            o.post("/v1/reorder-points", {"points": [{"sku": sku, "location": "porto", "minimum": 5, "maximum": 24}]})
            o.sell("porto", sku, 10)

        with o.visit(token=o.node.grant("bia", "manager")) as page:
            expect(page.locator('.task[data-key="atMinimum"]').get_by_role("listitem")).to_have_count(2)
            add_supplier(page, {"Name": "Aurora", "Tax ID": SUPPLIER, "Currency": "BRL"})
            add_supplier_item(page, "Coffee", {"Pack size": 12, "Cost of a pack (BRL)": "120"})
            add_supplier_item(page, "Soap", {"Pack size": 6, "Cost of a pack (BRL)": "18"})

            expect(open_screen(page, "Reordering").locator("tbody tr")).to_have_count(2)
            page.get_by_role("button", name="Create all drafts").click()
            page.get_by_role("link", name="PO1 → Porto").click()
            expect(page.locator(".facts")).to_contain_text("R$312.00")
            book_units(page, "Place order")
            expect(status(page)).to_have_text("Ordered")

            # The coffee costs more than was ordered, because of freight.
            drop_invoice(open_screen(page, "Invoices"), invoice(1, [
                Line("CAF", "CAFE 500G", 2, "240.00", unit="CX", gtin=COFFEE, freight="12.00", order="PO1"),
                Line("SAB", "SABAO", 4, "72.00", unit="FD", order="PO1")]))
            expect(row(page, "line-1")).to_contain_text("By barcode")
            answer_line(page, 2, "Soap", {"Units in one FD": 6})
            submit(page, "Match")
            book_invoice(page, "PO1")
            assert (stock(o, "coffee"), stock(o, "soap")) == ((0, 0, 24), (0, 0, 24))

            dialog = press(loaded(page), "Receive")
            enter(dialog, {"Received: Coffee": 20})
            dialog.get_by_label("Nothing more will come").check()
            submit(page, "Receive")
            expect(cell(page, "coffee", "Cancelled")).to_have_text("4")
            assert (stock(o, "coffee"), stock(o, "soap")) == ((20, 0, 0), (24, 0, 0))

            # 20 coffees at 10.50, and 24 soaps at 3.00.
            expect(open_screen(page, "Costs").locator(".figures")).to_contain_text("R$282.00")
