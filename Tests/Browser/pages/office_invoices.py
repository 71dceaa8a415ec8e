"""The questions of the back office's screen Invoices, and taking an invoice back."""
from playwright.sync_api import expect

from checks.harness import check
from checks.invoice_files import BUYER, Line, cancelled, invoice, key_of
from pages.office import cell, office, row, submit
from pages.office_buying import book_invoice, drop_invoice, stock
from pages.office_transfers import enter, open_screen

SOAP, BRUSH = "7890000000017", "7890000000024"


@check
def office_invoice_shows_what_disagrees_finds_its_delivery_and_is_taken_back(shop):
    lines = [Line("S", "SABAO", 2, "60.00", unit="CX", gtin=SOAP, taxed=(BRUSH, "UN", 12), cfop=5949),
             Line("V", "VASILHAME", 2, "10.00", cfop=5920)]
    brushes = [Line("B", "ESCOVA", 10, "50.00", gtin=BRUSH)]
    with office(shop) as o:
        o.post("/v1/locations:upsert", {"location": "porto", "name": "Porto", "taxId": BUYER})
        o.post("/v1/items:upsert", {"sku": "soap", "title": "Soap", "barcodes": [SOAP]})
        o.post("/v1/items:upsert", {"sku": "brush", "title": "Brush", "barcodes": [BRUSH]})
        with o.visit("/invoices") as page:
            alert = page.get_by_role("main").get_by_role("alert")
            drop_invoice(page, invoice(1, lines))
            expect(row(page, "line-2")).to_contain_text("CFOP 5920 · Returnable packaging")
            expect(page.locator("form .badge")).to_have_text(["Is this a purchase?", "The codes disagree", "Left out"])
            row(page, "line-1").get_by_role("button").click()
            dialog = page.get_by_role("dialog")
            expect(dialog.locator(".notice-text")).to_have_text(["The barcode says Soap.", "The barcode of the taxed unit says Brush."])
            dialog.get_by_label("Book as").select_option("bonus")
            dialog.get_by_role("button", name="Choose Soap").click()
            o.assert_well_made(page, "invoice-evidence")
            enter(dialog, {"Units in one CX": 6})
            submit(page, "Match")
            expect(cell(page, "line-1", "Quantity")).to_have_text("12")
            book_invoice(page, "PO1")

            o.post("/v1/purchase-orders/PO1/update", {"action": "CANCEL"})
            drop_invoice(open_screen(page, "Invoices"), invoice(1, lines))
            page.get_by_role("button", name="Book it again").click()
            book_invoice(page, "PO2")
            assert stock(o, "soap") == (0, 0, 12)

            drop_invoice(open_screen(page, "Invoices"), cancelled(1, lines))
            expect(alert).to_contain_text("was cancelled by its issuer, but it is booked to order PO2")
            row(page, key_of(1)).get_by_role("button", name="Take back").click()
            submit(page, "Take back")
            expect(page.get_by_role("button", name="Take back")).to_have_count(0)
            assert stock(o, "soap") == (0, 0, 0)

            o.post("/v1/receipts", {"location": "porto", "lines": [{"sku": "brush", "quantity": 10}]})
            drop_invoice(page, invoice(2, brushes))
            page.get_by_label("They were received without an order").check()
            expect(page.get_by_role("combobox", name="Purchase order")).to_have_value("new")
            o.assert_well_made(page, "invoice-delivery")
            book_invoice(page, "PO3")
            assert stock(o, "brush") == (10, 0, 0)
