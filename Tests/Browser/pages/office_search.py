"""The back office's search in the header, and the pages of the receipts and deliveries that it finds."""
import functools
import types

import grpc
from playwright.sync_api import expect

from checks.asking import line
from checks.harness import check
from checks.stores import Outbox, fact, tell
from estoque.v1 import commands_pb2, stores_pb2_grpc, types_pb2
from pages.office import PHONE, Office, cell, loaded, office
from pages.office_documents import add_shirts
from pages.office_orders import ANA, paid_order, timeline
from pages.shop import Shop, intercept


def sell_at_the_till(o: Office, location: str, receipt: str) -> None:
    """Reports a sale of two teas for €7.00, paid with €10.00 in cash."""
    payment = {"receipt": receipt, "currency": "EUR", "tenders": [{"label": "CASH", "amount": 1000}], "change": 300}
    sale = fact("sell", commands_pb2.SellRequest(lines=[line("tea", location, 2)], sale_id=f"sale-{location}"),
                prices=[types_pb2.Money(amount=350, currency="EUR")], payment=payment)
    # A fact with a payment has a later format.
    sale.version = 2
    with grpc.insecure_channel(o.node.rpc) as channel:
        signed_in = {name: functools.partial(call, metadata=[("authorization", f"Bearer {o.token}")])
                     for name, call in vars(stores_pb2_grpc.StoreServiceStub(channel)).items()}
        node = types.SimpleNamespace(stores=types.SimpleNamespace(**signed_in))
        tell(node, "RegisterStore", location_id=location, instance="till")
        tell(node, "SubmitFacts", **Outbox(location).write(sale))


def write_documents(o: Office) -> None:
    """Gives Porto one document of each kind."""
    tea = [{"sku": "tea", "quantity": 5}]
    sell_at_the_till(o, "porto", "porto-270110-0007")
    paid_order(o, "M-1", ANA, ("pot", "porto", 1))
    o.post("/v1/receipts", {"location": "porto", "lines": tea, "document": "NF-8812"})
    o.post("/v1/transfers", {"transfer": "T-77", "from": "depot", "to": "porto", "lines": tea, "document": "GR-5"})
    o.post("/v1/suppliers:upsert", {"supplier": "acme", "name": "Acme", "currency": "EUR"})
    o.post("/v1/invoices", {"key": "key-1", "number": "4410", "supplier": "acme", "location": "porto", "currency": "EUR",
                            "lines": [{"sku": "tea", "quantity": 5, "cost": 500}]})


#: What staff type, the only match, and the heading of its page.
AT_PORTO = [
    ("PORTO-270110-0007", "Receipt porto-270110-0007", "Receipt porto-270110-0007"), ("nf 8812", "Delivery note NF-8812", "Delivery no."),
    ("270110-0007", "Receipt porto-270110-0007", "Receipt porto-270110-0007"),
    ("8812", "Delivery note NF-8812", "Delivery no."), ("t-77", "Transfer T-77", "Transfer T-77"),
    ("GR 5", "Transfer GR-5", "Transfer T-77"),
    ("po 1", "Purchase order PO1", "Purchase order PO1"), ("NF-e 000.004.410", "Invoice 4410, of PO1", "Purchase order PO1"),
    ("m-1", "Order M-1", "Order M-1"), ("ana@exa", "Order M-1", "Order M-1")]


@check
def office_search_finds_products_orders_receipts_and_documents_within_the_role(shop: Shop) -> None:
    with office(shop, has_roles=True) as o:
        add_shirts(o)
        o.post("/v1/items:upsert", {"sku": "cup", "title": "Cup <b>tall</b>", "barcodes": ["4006381333931"]})
        write_documents(o)
        with o.visit() as page:
            field, matches = page.get_by_role("combobox", name="Search"), page.get_by_role("listbox").get_by_role("option")
            heading = page.get_by_role("heading", level=1)
            for text, match, title in [*AT_PORTO, ("t-shirt m", "T-shirt · M", "T-shirt")]:
                page.keyboard.press("Control+k")
                page.keyboard.insert_text(text)
                expect(matches.first).to_contain_text(match)
                page.keyboard.press("Enter")
                expect(field).to_have_value("")
                expect(loaded(page).get_by_role("heading", level=1)).to_contain_text(title)
            # A scanner doesn't wait for the matches.
            field.press_sequentially("4006381333931\n")
            expect(heading).to_have_text("Cup <b>tall</b>")

            field.fill("t-shirt")
            expect(matches).to_have_count(3)
            o.assert_readable(page, "search")
            page.keyboard.press("ArrowUp")
            expect(matches.last).to_have_attribute("aria-selected", "true")
            page.keyboard.press("Escape")
            expect(matches).to_have_count(0)

            intercept(page, "**/v1/documents*", lambda route: route.abort())
            field.fill("8812")
            expect(page.get_by_role("search")).to_contain_text("Not searched: Receipts and documents.")
            page.unroute("**/v1/documents*")

            o.post("/v1/returns", {"sale": "sale-porto", "location": "porto", "lines": [{"sku": "tea", "quantity": 1}]})
            o.open(page, "/stock/movements").get_by_role("link", name="Sale").click()
            expect(cell(page, "tea", "Returned")).to_have_text("1")
            expect(page.locator(".facts").last.locator("div")).to_have_text(["Total€7.00", "Cash€10.00", "Change€3.00"])
            expect(timeline(page)).to_contain_text(["Goods returned1 × Green tea", "Sold14 Nov 2023"])
            o.assert_readable(page, "receipt")

        token = o.node.grant("lia", "store", "--location", "lisbon")
        with o.visit("/receipts/sale-porto", token, viewport=PHONE) as page:
            expect(page.get_by_text("We can’t find this receipt")).to_be_visible()
            for text, _, _ in AT_PORTO:
                page.get_by_role("combobox", name="Search").fill(text)
                expect(page.get_by_role("search")).to_contain_text(f"Nothing matches “{text}”")
            page.get_by_role("combobox", name="Search").fill("mug")
            o.assert_readable(page, "search")
            page.get_by_role("option", name="Stoneware mug mug · 12 for sale").click()
            expect(page.get_by_role("heading", level=1)).to_have_text("Stoneware mug")
