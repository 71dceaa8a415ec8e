"""The pages on which documents are written, and the question before typed work is discarded."""
from playwright.sync_api import Page, expect

from checks.harness import check
from pages.office import PHONE, Office, cell, editor, office, submit
from pages.office_orders import unpaid_order
from pages.office_transfers import enter, press
from pages.shop import Shop


def add_shirts(o: Office) -> None:
    for size in "SML":
        o.post("/v1/items:upsert", {"sku": f"shirt-{size}", "title": "T-shirt", "product": "shirt", "productTitle": "T-shirt",
                                    "options": [{"name": "Size", "value": size}]})


def add_all_shirts(page: Page) -> None:
    """Adds all sizes by keyboard, and enters 4 of the first and 6 of the last."""
    page.get_by_label("Add a product").fill("shirt")
    expect(page.get_by_role("button", name="Add all variants of T-shirt")).to_be_visible()
    page.keyboard.press("ArrowDown")
    page.keyboard.press("Enter")
    expect(page.locator("tbody input").first).to_be_focused()
    page.keyboard.type("4\n\n6\n")
    expect(page.get_by_label("Add a product")).to_be_focused()


@check
def office_documents_take_all_variants_at_once_and_numbers_as_people_spell_them(shop: Shop) -> None:
    with office(shop) as o:
        add_shirts(o)
        for supplier, cost in (("acme", 500), ("bolt", 700)):
            o.post("/v1/suppliers:upsert", {"supplier": supplier, "name": supplier, "currency": "EUR",
                                            "items": [{"sku": "shirt-S", "packCost": cost}]})
        unpaid_order(o, "A-17", "pot@porto=2")
        with o.visit("/stock?location=depot") as page:
            press(page, "Receive goods")
            add_all_shirts(page)
            enter(page, {"Total cost: T-shirt · S": "1.299,90", "Currency of costs": "EUR", "Reference (optional)": "NF 八"})
            o.assert_readable(page, "receiving")
            page.get_by_role("button", name="Receive", exact=True).click()
            expect(editor(page).get_by_role("alert")).to_contain_text("as in NF 8812")
            enter(page, {"Reference (optional)": "NF  8812"})
            submit(page, "Receive")
            expect(cell(page, "shirt-L@depot", "On hand")).to_have_text("6")
            delivery, = o.get("/v1/deliveries?sku=shirt-S")["deliveries"]
            assert (delivery["document"], delivery["quantity"], delivery["cost"]["amount"]) == ("NF-8812", 4, 129990), delivery

            o.open(page, "/transfers?new=1&from=depot&to=porto")
            add_all_shirts(page)
            enter(page, {"Reference (optional)": "Guia nº 12 – São João"})
            submit(page, "Create transfer")
            expect(page.locator("tbody th a")).to_have_text(["T-shirt · S", "T-shirt · L"])
            expect(page.locator(".facts")).to_contain_text("Guia-no-12-Sao-Joao")

            # Another supplier brings its own costs, and what was typed stays.
            o.open(page, "/purchases?new=1&supplier=acme&location=depot")
            add_all_shirts(page)
            enter(page, {"Unit cost: T-shirt · L": "9"})
            expect(page.get_by_label("Total cost: T-shirt · S")).to_have_value("20.00")
            page.get_by_label("Supplier").select_option("bolt")
            expect(page.get_by_label("Total cost: T-shirt · S")).to_have_value("28.00")
            submit(page, "Create draft")
            order, = o.get("/v1/purchase-orders")["purchaseOrders"]
            assert [(one["sku"], one["ordered"], one["cost"]) for one in order["lines"]] == [("shirt-S", 4, 2800), ("shirt-L", 6, 5400)]

            enter(press(o.open(page, "/orders/A-17"), "Record payment"), {"Amount (EUR)": "1.299,90", "Payment reference": "PIX 17"})
            submit(page, "Record payment")
            payment, = o.get("/v1/orders/A-17")["payments"]
            assert (payment["reference"], payment["amount"]["amount"]) == ("PIX-17", 129990), payment


@check
def office_asks_before_it_discards_anything_typed(shop: Shop) -> None:
    with office(shop) as o:
        unpaid_order(o, "A-17", "pot@porto=2")
        with o.visit("/transfers", viewport=PHONE) as page:
            asked: list[str] = []
            agrees = False
            page.on("dialog", lambda question: (asked.append(question.type), question.accept() if agrees else question.dismiss()))
            press(page, "New transfer").get_by_label("Add a product").press_sequentially("tea\n")
            units = page.get_by_label("Units: Green tea")
            expect(units).to_have_value("1")
            page.keyboard.press("Escape")
            page.get_by_role("link", name="Cancel").click()
            with page.expect_event("dialog"):
                page.evaluate("history.back()")
            expect(page).to_have_url(f"{o.base}/office/transfers?new=1")
            expect(units).to_be_visible()
            assert asked == ["confirm"] * 2, asked

            agrees = True
            o.open(page, "/orders/A-17")
            assert asked[2:] == ["beforeunload"], asked
            asked.clear()
            agrees = False
            dialog = press(page, "Record payment")
            page.keyboard.press("Escape")
            expect(dialog).to_have_count(0)
            enter(press(page, "Record payment"), {"Payment reference": "pi_17"})
            # Chromium would close a dialog at the second Escape, whatever the page says to its `cancel` event.
            for _ in range(3):
                page.keyboard.press("Escape")
            dialog.get_by_role("button", name="Cancel").click()
            expect(dialog.get_by_label("Payment reference")).to_have_value("pi_17")
            agrees = True
            page.keyboard.press("Escape")
            expect(dialog).to_have_count(0)
            assert asked == ["confirm"] * 5, asked
