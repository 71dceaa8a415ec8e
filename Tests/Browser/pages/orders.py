"""From the cart to the till and to a shop's own system; and who may know who has ordered."""
import json

from playwright.sync_api import expect

from checks import asking
from checks.harness import check
from pages.accessible import assert_accessible
from pages.carts import check_out, hold, kept, reservation
from pages.shop import ready
from pages.signin import stock_up
from pages.till import till
from pages.window import PHONE, branded, searchable


def press(page, target, key="Enter"):
    """Gets there by Tab alone."""
    expect(target).to_be_visible()
    for _ in range(30):
        if target.evaluate("(node) => node === document.activeElement"):
            return page.keyboard.press(key)
        page.keyboard.press("Tab")
    raise AssertionError(f"Tab doesn't reach {target}")


@check
def an_order_by_keyboard_reaches_the_till_and_nobody_else_learns_whose_it_is(shop):
    with till(shop) as (counter, sku, place), shop.visitor(viewport=PHONE) as visitor, shop.visitor() as stranger:
        elsewhere = asking.new_location(shop.node, name="Braga")
        asking.ask(shop.node, "Receive", lines=[asking.line(sku, elsewhere, 9)])
        page = ready(visitor.go(f"/item/{sku}"))
        # Held at another shop than the one where it will be picked up.
        page.locator(f'.place input[value="{elsewhere}"]').press("Space")
        page.locator("main").focus()
        press(page, page.get_by_role("button", name="Add to cart"))
        press(page, page.get_by_role("link", name="View cart"))
        press(page, page.get_by_role("button", name="Check out"))
        expect(page.get_by_label("Name", exact=True)).to_be_focused()
        assert_accessible(page, "checkout")
        page.keyboard.type("Ana <b>Lima</b>")
        page.keyboard.press("Tab")
        page.keyboard.type("ana\n")
        expect(page.locator("#contact:invalid")).to_be_focused()
        page.keyboard.type("@example.com")
        press(page, page.get_by_label("Pick-up store"), "P")
        press(page, page.get_by_role("button", name="Place order"))
        expect(page.locator(".done")).to_contain_text("Pick up your order at Porto.")
        number, order = page.locator(".order-number").inner_text(), reservation(shop, page)
        assert [line.location_id for line in order.lines] == [place] and not order.HasField("recipient"), order

        other = stranger.go(f"/order/{number}")
        expect(other.get_by_role("heading", level=1)).to_have_text("We can’t find this order")
        searchable(stranger)
        for path, has in ((f"reservations/{order.reservation_id}", number),
                          (f"movements?document={number}&consistency=linearizable", number),
                          (f"changes:poll?sku={sku}&after=1&wait=1s", sku)):
            text = other.request.get(f"{stranger.staff if path.startswith('movements') else stranger.base}/v1/{path}").text()
            assert has in text and "Lima" not in text and "ana@" not in text, text
        assert "Lima" not in page.evaluate("JSON.stringify(localStorage)")

        counter.get_by_role("button", name=f"New order {number}").click()
        card = counter.locator(".waiting")
        expect(card).to_contain_text("Ana <b>Lima</b> · ana@example.com")
        assert_accessible(counter, "an order at the till")
        card.get_by_role("button", name="Take payment").click()
        counter.get_by_role("button", name="Paid: hand over").click()
        expect(page.get_by_role("heading", level=1)).to_have_text("Order picked up")


@check
def a_shops_own_system_follows_orders_and_ships_or_cancels_them(shop):
    with branded(shop, "--access", "roles", paymentUrl="https://pay.example/{order}") as node:
        stock_up(node)
        node.run("access", "grant", "anonymous", "--role", "channel")
        position = 0
        with shop.visitor_at(f"http://{node.http}") as visitor:
            for command, title in (("fulfill", "Order sent"), ("release", "Order cancelled")):
                page = visitor.go("/item/tea")
                hold(page)
                page.get_by_role("link", name="View cart").click()
                number = check_out(page, address="Rua do Ouro 1, Lisboa")
                expect(page.get_by_role("link", name="Go to payment")).to_have_attribute("href", f"https://pay.example/{number}")
                assert node.end() == 0
                node.start()
                node.run("reservation", command, kept(page)["orders"][0]["id"])
                told = node.run("watch", "--orders", "--location", "lisbon", "--after", str(position), "--limit", "2", "--output", "json")
                events = [json.loads(line) for line in told.splitlines()]
                assert [event["kind"] for event in events] == ["CONFIRM", command.upper()], events
                for order in (event["result"]["reservation"] for event in events):
                    assert order["orderReference"] == number and order["recipient"] == {
                        "name": "Ana <b>Lima</b>", "contact": "ana@example.com", "address": "Rua do Ouro 1, Lisboa",
                        "handover": "DELIVERY", "redacted": False}, order
                position = events[-1]["position"]
                expect(page.get_by_role("heading", level=1)).to_have_text(title)
            expect(visitor.go("/cart").locator(".orders a")).to_have_count(2)
