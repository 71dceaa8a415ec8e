"""The back office with orders that can't be served where they were placed, and the search for orders."""
from playwright.sync_api import expect

from checks.harness import check
from pages.office import PHONE, Office, cell, office, row, submit
from pages.office_conflicts import agents, conflict
from pages.office_orders import ANA, RUI, paid_order
from pages.office_transfers import book_units, levels, open_screen, press
from pages.shop import Shop


def request_at_offline_store(chain: Office, number: str, sku: str, store: str) -> None:
    """Allots a store's whole shelf to an agent that never connects, and orders one unit there for pick-up."""
    with agents(chain) as send:
        send("RegisterStore", location_id=store, instance="till")
        send("GrantAllotment", location_id=store, epoch=1, lines=[{"sku": sku, "quantity": chain.level(store, sku)["onHand"]}])
    chain.node.run("reservation", "reserve", f"{sku}@{store}=1", "--owner", "customer:c-1", "--id", number, "--may-request")
    chain.node.run("reservation", "confirm", number, "--order", number, "--name", "João Conceição", "--contact", "(11) 98765-4321")


@check
def office_reports_goods_as_not_found_and_moves_orders(shop: Shop) -> None:
    with office(shop) as chain:
        delivery = paid_order(chain, "M-1", ANA, ("mug", "lisbon", 2), ("tea", "lisbon", 1))
        pick_up = paid_order(chain, "M-2", RUI, ("tea", "porto", 1))
        with chain.visit(f"/orders/{delivery}") as page:
            book_units(page, "Not found", {"Not found: Stoneware mug": 2}, "Report as not found")
            expect(cell(page, "depot/mug", "Open")).to_have_text("2")
            assert chain.level("lisbon", "mug")["available"] == 0

            oversold = paid_order(chain, "M-3", ANA, ("tea", "porto", 3))
            card = conflict(open_screen(page, "Conflicts"), "More promised than in stock", "Porto")
            expect(card.locator("li")).to_contain_text(["Order M-3At risk", "Order M-2Move"])
            chain.assert_well_made(page, "conflict-orders")
            card.get_by_role("button", name="Move order M-3").click()
            expect(page.get_by_role("dialog")).to_contain_text("In stock at Central depot, Lisboa.")
            page.get_by_label("Units: Green tea").fill("1")
            page.get_by_label("Move to").select_option(label="Central depot")
            chain.assert_well_made(page, "move")
            submit(page, "Move order")
            expect(card).to_have_count(0)
            lines = chain.get(f"/v1/orders/{oversold}")["lines"]
            assert [(line["location"], line["requested"]) for line in lines] == [("porto", 2), ("depot", 1)]

            book_units(chain.open(page, f"/orders/{pick_up}"), "Not found", None, "Report as not found")
            open_screen(page, "Today").locator('[data-key="ordersAtRisk"]').get_by_role("link", name="M-2").click()
            expect(page.locator(".notice")).to_contain_text("Not found at Porto: Green tea.")
            chain.assert_well_made(page, "order-at-risk")
            destination = press(page, "Move order").get_by_label("Move to")
            expect(destination.locator("option")).to_have_text(["Choose a location", "Lisboa", "Porto (lacks Green tea)"])
            destination.select_option(label="Lisboa")
            submit(page, "Move order")
            expect(page.locator(".badge")).to_have_text(["To hand over", "Paid"])


@check
def office_finds_a_request_by_name_and_brings_its_goods_to_the_store(shop: Shop) -> None:
    with office(shop, has_roles=True) as chain:
        paid_order(chain, "M-1", RUI, ("pot", "porto", 1))
        request_at_offline_store(chain, "W1042", "mug", "lisbon")
        store = chain.node.grant("rui", "store", "--location", "porto")
        for token, found in ((store, []), (None, ["W1042"])):
            status, page = chain.request("/v1/orders:search?consistency=linearizable", {"text": "joao"}, token)
            assert (status, [order["order"] for order in page["orders"]]) == (200, found)
        assert chain.request("/v1/orders:search", {"text": " "})[1]["parameter"] == "text"
        with chain.visit("/orders", viewport=PHONE) as page:
            addresses: list[str] = []
            page.on("request", lambda request: addresses.append(request.url))
            expect(cell(page, "W1042", "Status")).to_have_text("Request")
            for text, number in (("#1042", "W1042"), ("rui@", "M-1"), ("conceicao", "W1042")):
                page.get_by_label("Find an order").fill(text)
                expect(page.locator("tbody th a")).to_have_text([number])
            assert not [address for address in [*addresses, page.url] if "conceicao" in address]
            row(page, "W1042").get_by_role("link").click()
            expect(page.locator(".notice")).to_contain_text("The goods are also held at Central depot")
            expect(page.get_by_role("main").get_by_role("button")).to_have_text(
                ["Don’t wait for the store", "Move order", "Cancel order", "Erase customer", "Record payment", "Waive"])
            chain.assert_well_made(page, "request")
            book_units(page, "Don’t wait for the store", None, "Decide now")
            chain.open(page, "").locator('[data-key="pickUpsToSend"]').get_by_role("link", name="W1042").click()
            expect(page.locator(".notice")).to_contain_text("Send the goods there from Central depot")
            chain.assert_well_made(page, "pick-up-to-send")
            book_units(page, "Goods have arrived", None, "Record the arrival")
            expect(page.locator(".badge")).to_have_text(["To hand over", "€12.00 to pay"])
            assert levels(chain, "mug", "lisbon", "depot") == [13, 59]
        assert "conceicao" not in (chain.node.directory / "log").read_text()
