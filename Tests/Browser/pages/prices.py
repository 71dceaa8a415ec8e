"""The storefront shows the chosen store's price, and an order keeps the prices that the customer saw."""
import json

from playwright.sync_api import expect

from checks import asking
from checks.harness import check
from pages.accessible import assert_accessible, narrow_enough
from pages.alone import alone
from pages.carts import check_out, hold, kept, reservation
from pages.shop import intercept, ready
from pages.signin import stock_up
from pages.window import PHONE


def set_price(shop, sku, place, amount):
    asking.ask(shop.node, "SetOffer", sku=sku, location_id=place, price={"amount": amount, "currency": "EUR"})


def to_cart(visitor, sku, quantity=1):
    page = visitor.go(f"/item/{sku}")
    hold(page, quantity)
    page.get_by_role("link", name="View cart").click()
    return page


def fill_in(page):
    page.get_by_role("button", name="Check out").click()
    page.get_by_label("Name", exact=True).fill("Ana Lima")
    page.get_by_label("E-mail or phone").fill("ana@example.com")


def heading(page):
    return page.get_by_role("heading", level=1)


@check
def the_chosen_stores_own_price_is_shown_from_the_product_to_the_order(shop):
    sku, braga, porto = shop.item("Cast iron pan", price=5990, Braga=5, Porto=5)
    set_price(shop, sku, porto, 6990)
    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        expect(page.locator(".product-price")).to_have_text("€59.90 to €69.90, depending on the store")
        expect(page.locator(".place", has_text="Porto").locator(".place-price")).to_have_text("€69.90")
        page.locator(".place", has_text="Braga").click()
        expect(page.locator(".product-price")).to_have_text("€59.90")
        set_price(shop, sku, braga, 5500)
        expect(page.locator(".product-price")).to_have_text("€55.00")
        hold(page, 2)
        page.get_by_role("link", name="View cart").click()
        expect(page.locator(".total strong")).to_have_text("€110.00")
        fill_in(page)
        page.get_by_label("Pick-up store").select_option(porto)
        expect(page.locator(".line")).to_contain_text("from Porto · €69.90 each")
        expect(page.locator(".total strong, .order-total strong")).to_have_text(["€139.80", "€139.80"])
        expect(page.locator(".price-notice:not(:empty)")).to_contain_text("the price has changed from €55.00 to €69.90.")
        page.get_by_role("button", name="Place order at the new price").click()
        expect(heading(page)).to_have_text("Order confirmed")
        set_price(shop, sku, porto, 7990)
        page.reload()
        expect(page.locator(".total strong")).to_have_text("€139.80")


@check
def a_price_change_is_shown_before_the_order_is_placed(shop):
    sku, place = shop.item("Tea kettle", price=3840, Lisboa=9)
    with shop.visitor(viewport=PHONE) as visitor:
        page = to_cart(visitor, sku, 2)
        fill_in(page)
        expect(page.locator(".order-total strong")).to_have_text("€76.80")
        set_price(shop, sku, place, 4340)
        page.get_by_role("button", name="Place order", exact=True).click()
        notice, again = page.locator(".price-notice:not(:empty)"), page.get_by_role("button", name="Place order at the new price")
        expect(notice).to_contain_text("Tea kettle: the price has changed from €38.40 to €43.40.")
        expect(notice).to_be_in_viewport()
        expect(page.locator(".order-total strong")).to_have_text("€86.80")
        assert_accessible(page, "a price change")
        narrow_enough(page, "a price change")
        # The second half of a double click accepts nothing.
        assert not again.evaluate("(button) => button.dispatchEvent(new MouseEvent('click', { detail: 2, cancelable: true }))")

        # This change comes after the page's own check, so only the ledger can notice it.
        intercept(page, "**/v1/holds/*:confirm*", lambda route: (set_price(shop, sku, place, 4840), route.continue_()), times=1)
        again.click()
        expect(notice).to_contain_text("from €43.40 to €48.40.")
        assert not reservation(shop, page).order_reference
        again.click()
        expect(heading(page)).to_have_text("Order confirmed")
        expect(page.locator(".total strong")).to_have_text("€96.80")


@check
def an_order_is_not_placed_at_a_price_that_the_cart_could_not_show(shop):
    sku, _ = shop.item("Oak board", price=3900, Lisboa=9)
    with shop.visitor() as visitor:
        visitor.page.route("**/v1/availability?*linearizable*", lambda route: route.abort())
        page = to_cart(visitor, sku)
        with page.expect_event("requestfailed"):
            fill_in(page)
        expect(page.locator(".total")).to_have_count(0)
        page.unroute("**/v1/availability?*linearizable*")
        page.get_by_role("button", name="Place order").click()
        expect(page.locator(".order-total strong")).to_have_text("€39.00")
        assert not reservation(shop, page).order_reference


@check
def an_item_without_a_price_is_shown_but_not_sold(shop):
    _, place = shop.item("Last teapot", price=2000, Lisboa=9)
    unpriced = asking.new_item(shop.node, title="Custom shelf", price=0, currency="")
    asking.ask(shop.node, "Receive", lines=[asking.line(unpriced, place, 1)])
    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{unpriced}"))
        expect(page.locator(".product-price")).to_have_text("Price on request")
        expect(page.get_by_role("button", name="Not sold online")).to_have_attribute("aria-disabled", "true")
        set_price(shop, unpriced, place, 1800)
        expect(page.get_by_role("button", name="Add to cart")).to_have_attribute("aria-disabled", "false")


@check
def an_orders_page_shows_what_is_paid_cancelled_and_refunded(shop):
    with alone(shop, has_desk=True) as node, shop.visitor_at(f"http://{node.http}", f"http://{node.staff}", viewport=PHONE) as visitor:
        def post(path, **body):
            answer = visitor.context.request.post(f"http://{node.staff}/v1/{path}", data=json.dumps(body), headers={
                "Content-Type": "application/json", "Idempotency-Key": asking.new_id()})
            assert answer.ok, answer.text()

        stock_up(node)
        post("order-policy:set", unpaidMinutes=600, recipientDays=0)
        page = to_cart(visitor, "tea", 3)
        check_out(page)
        order = kept(page)["orders"][0]["id"]
        expect(page.locator(".payment-state")).to_have_text("Not paid yet")
        expect(page.locator(".pay-by")).to_contain_text("or the order will be cancelled")
        assert_accessible(page, "an unpaid order")

        post(f"reservations/{order}/mark-paid", payment="pay-1")
        expect(page.locator(".payment-state")).to_have_text("Paid")
        expect(page.locator(".pay-by")).to_have_count(0)
        post(f"pickups/{order}/fulfill", location="lisbon", lines=[{"sku": "tea", "quantity": 2}], releasesRest=True)
        post("returns", location="lisbon", reservation=order, lines=[{"sku": "tea", "quantity": 1}],
             refund={"receipt": "r-1", "currency": "EUR", "tenders": [{"label": "CARD", "amount": 350}]})
        expect(heading(page)).to_have_text("Order partly picked up")
        expect(page.locator(".total, .subtotal")).to_have_text(["Total€7.00", "Total before cancellations€10.50", "Refunded€3.50"])
        expect(page.locator(".other-lines")).to_have_text(["Cancelled items", "Returned items"])
        expect(page.locator(".payment-state")).to_have_text("We owe you €3.50")
        narrow_enough(page, "a partly cancelled order")

        post("orders", source="market", number="M-1", payment="pay-2",
             shipping={"amount": 490, "currency": "EUR"}, discount={"amount": 500, "currency": "EUR"},
             lines=[{"sku": "tea", "location": "lisbon", "quantity": 20, "price": {"amount": 300, "currency": "EUR"}}])
        booked = visitor.context.request.get(f"http://{node.staff}/v1/reservations/market:M-1").json()
        page.route("**/v1/reservations/booked*", lambda route: route.fulfill(json=booked))
        page = visitor.go("/order/booked")
        expect(page.locator(".total, .subtotal")).to_have_text(["Shipping€4.90", "Discount-€5.00", "Total€59.90"])
        post("customers:export", contact="ana@example.com")
        post("customers:erase", contact="ana@example.com")
        log = (node.directory / "log").read_text()
        assert "customer exported" in log and "customer erased" in log and "ana@" not in log, log
        page = visitor.go("/ops")
        expect(page.locator("#journal .kind")).to_contain_text(["customer data erased", "order from another shop", "order policy changed"])
        expect(page.locator("#conflicts .kind")).to_have_text("oversold")


@check
def an_orders_page_says_when_it_has_expired_or_has_no_recorded_price(shop):
    line = {"sku": shop.item("Linen towel")[0], "location": "nowhere", "requested": 2, "fulfilled": 0, "released": 0, "returned": 0}
    old = {"reservation": "r", "order": "W5", "state": "CONFIRMED", "handover": "PICKUP", "lines": [line], "version": 2}
    expired = {**old, "state": "RELEASED", "expired": True, "lines": [{**line, "released": 2}]}
    with shop.visitor() as visitor:
        visitor.page.route("**/v1/reservations/old*", lambda route: route.fulfill(json=old))
        visitor.page.route("**/v1/reservations/expired*", lambda route: route.fulfill(json=expired))
        page = visitor.go("/order/old")
        expect(page.locator(".unpriced")).to_have_text("This order has no recorded price.")
        expect(page.locator("main")).not_to_contain_text("€")
        expect(heading(visitor.go("/order/expired"))).to_have_text("Order expired")
        expect(page.locator(".payment-state")).to_have_count(0)
