"""More than an agent books, or lists, at once."""
from playwright.sync_api import expect

from checks import asking
from checks.asking import line
from checks.harness import check, eventually
from estoque.v1 import commands_pb2, types_pb2
from pages.shop import intercept
from pages.till import agree, till


@check
def a_long_delivery_arrives_whole_at_the_till_though_an_answer_is_lost(shop):
    skus = [asking.new_item(shop.node, title="Part") for _ in range(201)]
    depot, transfer = asking.new_location(shop.node, name="Braga"), asking.new_name("transfer")
    asking.ask(shop.node, "Receive", lines=[line(sku, depot, 3) for sku in skus])
    with till(shop) as (page, _, place):
        asking.ask(shop.node, "CreateTransfer", transfer_id=transfer, from_location_id=depot, to_location_id=place,
                   lines=[commands_pb2.ItemLine(sku=sku, quantity=3) for sku in skus])
        asking.ask(shop.node, "ShipTransfer", transfer_id=transfer)
        page.get_by_role("radio", name="Transfers 1").click()
        intercept(page, "**/arrive*", lambda route: (route.fetch(), route.abort()), times=1)
        page.get_by_role("button", name="Receive all").click()
        agree(page, "Confirm arrival")
        page.get_by_role("button", name="Try again").click()
        expect(page.locator('.told[data-kind="done"] li')).to_have_count(len(skus))
        expect(page.locator(".waiting")).to_have_count(0)
        eventually(lambda: page.request.get(f"{page.url}v1/status").json()["outboxDepth"] == 0, 30, "all is told")
        assert {asking.level(shop.node, sku, place).on_hand for sku in skus} == {3}


@check
def an_order_behind_a_thousand_carts_is_shown_at_the_till(shop):
    with till(shop, stock=2_000) as (page, sku, place):
        cart = {"owner": types_pb2.Owner(kind=1, reference="customer"), "ttl_ms": 600_000, "lines": [line(sku, place, 1)]}
        answers = asking.batch(shop.node, [
            commands_pb2.Command(reserve=asking.make("Reserve", reservation_id=asking.new_id(), **cart)) for _ in range(1_000)])
        assert all(told.answer.reservation.version for told in answers)
        # The agent lists them by name.
        last = asking.reserve(shop.node, sku, place, 1, reservation_id=asking.new_name("zz"))
        asking.ask(shop.node, "Confirm", reservation_id=last.reservation_id, order_reference="A-1001")
        page.get_by_role("radio", name="Pick-ups 1").click()
        expect(page.locator(".waiting")).to_contain_text("Order A-1001")
