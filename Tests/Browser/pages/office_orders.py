"""The back office's screen Orders."""
from playwright.sync_api import expect

from checks.harness import check
from pages.office import PHONE, PRODUCTS, cell, office, row, submit
from pages.office_transfers import book_units, enter, levels, open_screen, press

ANA = {"name": "Ana <b>Lima</b>", "contact": "ana@example.com", "address": "Rua do Ouro 1, 1100-060 Lisboa"}
RUI = {"name": "Rui Costa", "contact": "rui@example.com"}


def paid_order(chain, number, recipient, *lines):
    """Books a marketplace's order with lines of SKU, location and quantity, and returns its id."""
    chain.post("/v1/orders", {"source": "market", "number": number, "payment": f"pay-{number}", "recipient": recipient, "lines": [
        {"sku": sku, "location": location, "quantity": quantity, "price": {"amount": PRODUCTS[sku][1], "currency": "EUR"}}
        for sku, location, quantity in lines]})
    return f"market:{number}"


def unpaid_order(chain, number, line):
    chain.node.run("reservation", "reserve", line, "--owner", "customer:c-1", "--id", f"cart-{number}")
    chain.node.run("reservation", "confirm", f"cart-{number}", "--order", number, "--name", RUI["name"], "--contact", RUI["contact"])


def open_order(page, number):
    open_screen(page, "Orders").get_by_label("Find an order").fill(number)
    expect(page.locator("tbody th a")).to_have_text([number])
    page.get_by_role("link", name=number).click()
    expect(page.get_by_role("heading", level=1)).to_have_text(f"Order {number}")


def open_picking_list(page):
    open_screen(page, "Orders").get_by_role("button", name="Picking list").click()


def timeline(page):
    return page.locator(".timeline li")


def take_return(page, values):
    book_units(page, "Take a return", values, "Record the return")


@check
def office_picks_ships_takes_back_and_erases_a_warehouses_order(shop):
    with office(shop) as chain:
        first = paid_order(chain, "M-1", ANA, ("tea", "depot", 4), ("mug", "depot", 2))
        chain.post("/v1/settings:set", {"shopName": "Casa Aurora"})
        with chain.visit("/orders") as page:
            expect(cell(page, first, "Customer")).to_have_text(ANA["name"])
            second = paid_order(chain, "M-2", ANA, ("tea", "depot", 3), ("pot", "porto", 1))
            expect(cell(page, second, "Location")).to_have_text("Central depot, Porto")
            chain.assert_well_made(page, "orders")
            open_picking_list(page)
            expect(row(page, "depot/tea").locator(".references span, td")).to_have_text(["M-1 × 4", "M-2 × 3", "7"])
            chain.assert_well_made(page, "picking")
            page.get_by_label("Location").select_option(label="Porto")
            expect(page.locator("tbody .named a")).to_have_text(["Moka pot"])

            open_order(page, "M-1")
            book_units(page, "Ship", {"Units: Stoneware mug": 1})
            expect(cell(page, "depot/mug", "Open")).to_have_text("1")
            chain.assert_well_made(page, "order")
            page.get_by_role("link", name="Packing slip").click()
            page.emulate_media(media="print")
            expect(page.locator(".facts")).to_contain_text(ANA["address"])
            expect(page.locator(".facts")).to_contain_text("Casa Aurora")
            expect(page.locator("tbody td")).to_have_text(["1", "1"])
            expect(page.locator("tbody th")).to_contain_text(["Stoneware mug"])
            expect(page.locator("body")).not_to_contain_text("€")
            chain.assert_readable(page, "slip")
            page.emulate_media(media="screen")
            page.go_back()
            expect(press(page, "Cancel order")).to_contain_text("cancelling doesn’t refund it")
            submit(page, "Cancel order")
            expect(page.locator(".badge")).to_have_text(["Shipped", "€12.00 to refund"])

            dialog = press(page, "Take a return")
            enter(dialog, {"Units: Green tea": 2})
            expect(dialog.get_by_label("Refund in EUR")).to_have_value("7.00")
            enter(dialog, {"Refund in EUR": "38.01"})
            dialog.get_by_label("Returned to").select_option(label="Lisboa")
            dialog.get_by_role("button", name="Record the return").click()
            expect(dialog.get_by_role("alert")).to_contain_text("Refund above what is left of the payment")
            enter(dialog, {"Refund in EUR": "4,35"})
            submit(page, "Record the return")
            expect(cell(page, "depot/tea", "Returned")).to_have_text("2")
            expect(page.locator(".figures dd")).to_have_text(["€19.00", "€38.00", "€4.35", "€14.65"])
            assert levels(chain, "tea", "depot", "lisbon") + levels(chain, "mug", "depot") == [196, 42, 59]
            assert [refund["amount"] for refund in chain.get("/v1/orders/M-1")["refunds"]] == [{"amount": 435, "currency": "EUR"}]

            expect(timeline(page)).to_contain_text([
                "Refund given€4.35", "Goods returned2 × Green tea", "Cancelled1 × Stoneware mug",
                "Shipped from Central depot4 × Green tea, 1 × Stoneware mug", "Payment received€38.00", "Order placed"])
            expect(timeline(page)).to_have_count(6)

            book_units(page, "Erase customer")
            expect(page.locator("#toast")).to_have_text("The customer was erased from 2 orders.")
            expect(page.get_by_text("Details erased")).to_be_visible()
            assert "recipient" not in chain.get("/v1/orders/M-2")


@check
def office_records_a_payment_and_hands_over_on_a_phone(shop):
    with office(shop) as chain:
        unpaid_order(chain, "A-17", "pot@porto=2")
        with chain.visit("/orders", viewport=PHONE) as page:
            page.get_by_role("link", name="A-17").click()
            expect(press(page, "Hand over")).to_contain_text("€59.80 is still due")
            page.keyboard.press("Escape")
            book_units(page, "Record payment", {"Payment reference": "pi_17"})
            book_units(page, "Hand over")
            expect(page.locator(".badge")).to_have_text(["Handed over", "Paid"])
            chain.assert_well_made(page, "order")
            assert levels(chain, "pot", "porto") == [6]

            chain.open(page, "/orders?state=closed")
            for contact, answer in (("ana@example.com", "No order has these details."), (RUI["contact"], "erased from 1 order.")):
                book_units(page, "Erase customer", {"E-mail address or telephone number": contact})
                expect(page.locator("#toast")).to_contain_text(answer)
            expect(cell(page, "cart-A-17", "Customer")).to_have_text("Details erased")
            for text in ("A-18", RUI["name"]):
                page.get_by_label("Find an order").fill(text)
                expect(page.get_by_text("No order matches")).to_be_visible()
                page.get_by_label("Find an order").fill("")
                expect(row(page, "cart-A-17")).to_be_visible()


@check
def office_suggests_refunds_that_follow_a_lines_total_and_the_discount(shop):
    def euros(amount):
        return {"amount": amount, "currency": "EUR"}

    with office(shop) as chain:
        chain.post("/v1/orders", {
            "source": "web", "number": "W1", "payment": "pay-1", "shipping": euros(490), "discount": euros(100),
            "lines": [{"sku": "tea", "location": "depot", "quantity": 3, "price": euros(350)}],
            "lineTotals": [{"sku": "tea", "location": "depot", "total": euros(1000)}]})
        chain.post("/v1/pickups/web:W1/fulfill", {})
        with chain.visit("/orders/W1") as page:
            # Each suggestion is what the return takes off the total, so nothing is left owed, and nothing is goodwill.
            for total, refunded in (("10.90", "3.00"), ("7.89", "6.01"), ("4.90", "9.00")):
                take_return(page, {"Units: Green tea": 1})
                expect(page.locator(".figures dd")).to_have_text([f"€{total}", "€13.90", f"€{refunded}", "€0.00"])
            expect(page.locator(".facts").last.locator("div")).to_have_text(["Shipping€4.90", "Discount-€1.00"])


@check
def office_timeline_says_who_moved_paid_and_handed_over_and_what_was_undone(shop):
    with office(shop, has_roles=True) as chain:
        unpaid_order(chain, "A-17", "tea@porto=2")
        rita = chain.node.grant("rita", "manager")
        for path, body in (("reservations/cart-A-17/move", {"destination": "lisbon"}),
                           ("reservations/cart-A-17/mark-paid", {"payment": "p"}), ("reservations/cart-A-17/take-back", {"payment": "p"}),
                           ("pickups/cart-A-17/fulfill", {}), ("reservations/cart-A-17/waive", {}),
                           ("returns", {"reservation": "cart-A-17", "location": "lisbon", "voids": True,
                                        "lines": [{"sku": "tea", "quantity": 1}]})):
            assert chain.request(f"/v1/{path}", body, rita)[0] == 200, path
        assert chain.request("/v1/reservations/cart-A-17/move", {"destination": "nowhere"})[0] != 200
        with chain.visit("/orders/A-17") as page:
            expect(timeline(page).locator("strong")).to_have_text([
                "Hand-over undone", "Balance waived", "Handed over at Lisboa", "Payment taken back", "Payment received", "Moved to Lisboa",
                "Order placed"])
            expect(timeline(page).filter(has_text="· rita")).to_have_count(6)
