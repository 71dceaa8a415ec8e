"""The back office's screen Reordering."""
import types

import grpc
from playwright.sync_api import expect

from checks.past_sales import noon_zone, sell_daily
from checks.harness import check
from estoque.v1 import stores_pb2_grpc
from pages.office import PHONE, cell, loaded, office, row, submit
from pages.office_transfers import enter


def open_tab(page, name):
    tab = page.get_by_role("main").get_by_role("link", name=name)
    tab.click()
    expect(tab).to_have_attribute("aria-current", "page")
    loaded(page)


@check
def office_sets_and_accepts_minimums_and_drafts_their_refills(shop):
    with office(shop) as chain:
        chain.post("/v1/locations:upsert", {"location": "faro", "name": "Faro", "timeZone": noon_zone()})
        chain.post("/v1/suppliers:upsert",
                   {"supplier": "acme", "name": "Acme", "currency": "EUR", "leadDays": 4, "items": [{"sku": "pot", "packSize": 6}]})
        with grpc.insecure_channel(chain.node.rpc) as channel:
            sell_daily(types.SimpleNamespace(stores=stores_pb2_grpc.StoreServiceStub(channel)), "pot", "faro", 2, 10, left=3)
        with chain.visit("/reorder?filter=all") as page:
            for key, minimum, maximum in (("porto tea", 4, 30), ("lisbon mug", 12, 20)):
                row(page, key).get_by_role("button", name="Edit").click()
                enter(page.get_by_role("dialog"), {"Minimum": maximum + 1, "Maximum": maximum})
                page.get_by_role("dialog").get_by_role("button", name="Save").click()
                expect(page.get_by_role("dialog").get_by_role("alert")).to_have_text("The maximum must be at least the minimum.")
                enter(page.get_by_role("dialog"), {"Minimum": minimum})
                submit(page, "Save")
                expect(cell(page, key, "Minimum / maximum")).to_have_text(f"{minimum} / {maximum}")
            chain.assert_well_made(page, "reorder-all")

            open_tab(page, "To refill")
            for suggestion in chain.get("/v1/reorder-suggestions")["suggestions"]:
                expect(cell(page, f"{suggestion['location']} {suggestion['sku']}", "Suggestion")).to_have_text(suggestion["reason"])
            expect(page.locator("tbody tr")).to_have_count(3)
            chain.assert_well_made(page, "reorder")
            with chain.visit("/reorder", viewport=PHONE, locale="pt-BR") as phone:
                expect(row(phone, "porto tea")).to_contain_text(
                    "Com 3 à venda, o estoque chegou ao mínimo de 4, então transfira 27 de Central depot.")
                chain.assert_well_made(phone, "reorder")

            open_tab(page, "Suggested minimums")
            row(page, "faro pot").get_by_role("button", name="Accept").click()
            expect(page.get_by_text("No new suggestions")).to_be_visible()

            task = chain.open(page, "").locator('.task[data-key="atMinimum"]')
            expect(task.get_by_role("listitem")).to_have_text([
                "Stoneware mugLisboa · 12 left, minimum 12", "Green teaPorto · 3 left, minimum 4", "Moka potFaro · 3 left, minimum 10"])
            task.get_by_role("link", name="Reorder").click()
            enter(page, {"Quantity: Green tea for Porto, from Central depot": "2,5", "Quantity: Moka pot for Faro, from Acme": 42})
            row(page, "porto tea").get_by_role("button", name="Create draft").click()
            expect(page.locator("input:invalid")).to_be_focused()
            page.locator("input:invalid").fill("25")
            row(page, "porto tea").get_by_role("button", name="Create draft").click()
            expect(page.locator("tbody tr")).to_have_count(2)
            page.get_by_role("button", name="Create all drafts").click()
            expect(page.get_by_text("Nothing needs refilling")).to_be_visible()
            expect(page.get_by_role("link", name="PO1 → Faro")).to_have_attribute("href", "/office/purchases/PO1")
        order, = chain.get("/v1/purchase-orders")["purchaseOrders"]
        assert (order["state"], order["lines"][0]["ordered"]) == ("DRAFT", 42), order
        transfers = chain.get("/v1/transfers")["transfers"]
        assert [(one["from"], one["to"], one["lines"][0]["requested"]) for one in transfers] == [
            ("depot", "lisbon", 8), ("depot", "porto", 25)]
