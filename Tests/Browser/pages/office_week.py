"""A buyer's week: from a low shelf through an order, its invoice and a short delivery at an offline till to the value of the stock."""
import json

from playwright.sync_api import expect

from checks.invoice_files import BUYER, SUPPLIER, Line, invoice, key_of
from checks.harness import check
from checks.store_agent import Link
from pages.office import cell, loaded, office, row, submit
from pages.office_buying import add_supplier, add_supplier_item, answer_line, book_invoice, drop_invoice, status, stock
from pages.office_transfers import book_units, open_screen
from pages.till import Scanner, agree, till_at
from pages.tillday import DONE
from pages.tilltransfers import note
from pages.twostores import assert_connection, assert_synced

COFFEE, COFFEE_CASE, SOAP_CASE = "7891000100103", "17891000100100", "17891000200206"


def receive_short_while_offline(o, till, link):
    """Scans the invoice, 20 of its 24 coffees and all of its soap, closes the order, and sells one of the coffees."""
    till.get_by_role("radio", name="Receive").click()
    expect(till.locator(".waiting")).to_contain_text("PO1 from Aurora Invoiced")
    link.cut()
    assert_connection(till, "cut-off")
    Scanner(till).read(key_of(1), COFFEE_CASE, *[COFFEE] * 8, *[SOAP_CASE] * 4)
    expect(note(till, "soap")).to_have_text("24 on order · 24 invoiced")
    expect(note(till, "coffee")).to_have_text("24 on order · 24 invoiced · 4 missing")
    till.keyboard.press("F2")
    till.get_by_label("The rest of the order").select_option(label="Won’t come: close the order")
    agree(till, "Confirm arrival")
    expect(till.locator(DONE)).to_contain_text("Coffee: 20 on the shelf now")

    till.get_by_role("radio", name="Sell").click()
    Scanner(till).read(COFFEE)
    till.keyboard.press("F2")
    expect(till.locator(DONE)).to_contain_text("Coffee: 19 on the shelf now")
    assert (stock(o, "coffee"), stock(o, "soap")) == ((0, 0, 24), (0, 0, 24))
    link.restore()
    assert_connection(till, "connected")
    assert_synced(till)


@check
def office_week_of_a_buyer_from_a_low_shelf_to_the_value_of_the_stock(shop):
    with office(shop, has_roles=True, is_stocked=False) as o, Link(int(o.node.rpc.split(":")[1])) as link:
        o.post("/v1/locations:upsert", {"location": "porto", "name": "Porto", "taxId": BUYER})
        o.post("/v1/items:upsert", {"sku": "coffee", "title": "Coffee", "barcodes": [COFFEE], "cases": [f"{COFFEE_CASE}=12"],
                                    "price": {"amount": 1890, "currency": "BRL"}})
        o.post("/v1/items:upsert", {"sku": "soap", "title": "Soap", "cases": [f"{SOAP_CASE}=6"]})
        o.post("/v1/items:upsert", {"sku": "rice", "title": "Rice"})
        o.post("/v1/receipts", {"location": "porto", "lines": [{"sku": "rice", "quantity": 50}]})
        for sku in ("coffee", "soap"):
            o.post("/v1/receipts", {"location": "porto", "lines": [{"sku": sku, "quantity": 10}]})
            o.post("/v1/reorder-points", {"points": [{"sku": sku, "location": "porto", "minimum": 5, "maximum": 24}]})
            o.sell("porto", sku, 10)

        agent_token = o.node.grant("porto-agent", "store", "--location", "porto")
        with (till_at(shop, "porto", "rice", node_ports=[link.port], node_token=agent_token) as till,
              o.visit(token=o.node.grant("bia", "manager")) as page):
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

            receive_short_while_offline(o, till, link)
            assert (stock(o, "coffee"), stock(o, "soap")) == ((19, 0, 0), (24, 0, 0))
            page.reload()
            expect(cell(loaded(page), "coffee", "Cancelled")).to_have_text("4")
            expect(status(page)).to_have_text("Closed")

            # 19 coffees at 10.50, and 24 soaps at 3.00.
            expect(open_screen(page, "Costs").locator(".figures")).to_contain_text("R$271.50")
        assert o.get("/v1/conflicts")["conflicts"] == []
        assert json.loads(o.node.run("cluster", "verify", "--output", "json"))["isWell"]
