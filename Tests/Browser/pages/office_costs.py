"""The back office's screen Costs."""
from typing import Any

from playwright.sync_api import expect

from checks.harness import check
from pages.office import cell, office, row, submit
from pages.office_desk import download, figure, go_to, records, sell

PHONE = {"width": 390, "height": 844}


@check
def office_costs_are_set_revalued_and_reported(shop: Any) -> None:
    with office(shop, is_stocked=False) as o:
        o.post("/v1/locations:upsert", {"location": "lisbon", "name": "Lisbon"})
        o.post("/v1/items:upsert", {"sku": "tea", "title": "<b>Tea</b>"})
        o.post("/v1/receipts", {"location": "lisbon", "lines": [{"sku": "tea", "quantity": 24}]})
        with o.visit("/costs") as page:
            page.get_by_role("link", name="See which").click()
            expect(cell(page, "tea@lisbon", "Without a cost")).to_have_text("24")
            o.assert_well_made(page, "costs-uncosted")
            row(page, "tea@lisbon").get_by_role("button", name="Set cost").click()
            page.get_by_label("Cost", exact=True).fill("24,00")
            page.get_by_label("Currency").fill("eur")
            page.get_by_label("For how many units").fill("12")
            o.assert_well_made(page, "costs-dialog")
            submit(page, "Save")
            expect(page.get_by_text("All stock has a cost")).to_be_visible()

        sell(o, "lisbon", "tea", 5, 350)
        o.post("/v1/adjustments", {"location": "lisbon", "reason": "theft", "lines": [{"sku": "tea", "quantity": -1}]})
        with o.visit("/costs?by=level") as page:
            expect(figure(page, "Value on hand")).to_have_text("€36.00")
            expect(row(page, "tea@lisbon")).to_contain_text("<b>Tea</b>")
            row(page, "tea@lisbon").get_by_role("button", name="Revalue").click()
            page.get_by_label("Cost", exact=True).fill("2.50")
            submit(page, "Save")
            expect(cell(page, "tea@lisbon", "Value on hand")).to_have_text("€45.00")
            assert records(download(page, "Export"))[0]["unit_cost"] == "2.50"
            page.get_by_label("At the end of").fill("2020-12-31")
            expect(figure(page, "Value on hand")).to_have_text("€0.00")
            go_to(page, "/costs/margin")
            expect(figure(page, "Margin")).to_have_text("€7.50")
            page.get_by_text("How the stock’s value changed").first.click()
            expect(cell(page, "differences", "Amount")).to_have_text("€9.00")
            o.assert_well_made(page, "costs-balance")
            expect(figure(go_to(page, "/costs/shrinkage"), "Shrinkage")).to_have_text("€2.00")
        for options in ({}, {"viewport": PHONE, "locale": "pt-BR"}):
            for name in ("value", "margin", "shrinkage"):
                with o.visit(f"/costs/{name}?by=level", **options) as page:
                    expect(row(page, "tea@lisbon")).to_be_visible()
                    o.assert_well_made(page, f"costs-{name}")
