"""Holds in a cart, and every end that they can have."""
import json

from playwright.sync_api import expect

from checks import asking
from checks.harness import check, eventually
from estoque.v1 import reads_pb2
from pages.shop import intercept, ready, stock_of


def hold(page, quantity=None):
    """Presses the button; what comes of it shows in `.result`."""
    if quantity is not None:
        page.get_by_label("Quantity", exact=True).fill(str(quantity))
    page.get_by_role("button", name="Add to cart").click()


def check_out(page, address=None):
    """Orders what is in the cart; the order's number."""
    page.get_by_role("button", name="Check out").click()
    page.get_by_label("Name", exact=True).fill("Ana <b>Lima</b>")
    page.get_by_label("E-mail or phone").fill("ana@example.com")
    if address:
        page.get_by_label("Delivery", exact=True).check()
        page.get_by_label("Address").fill(address)
    page.get_by_role("button", name="Place order").click()
    expect(page.get_by_role("heading", name="Order confirmed")).to_be_focused()
    return page.locator(".order-number").inner_text()


def kept(page):
    """What the browser keeps of the cart."""
    return json.loads(page.evaluate("localStorage.getItem('estoque.cart')"))


def reservation(shop, page):
    """The hold of the cart, or else its last order, as the ledger has it."""
    request = reads_pb2.GetReservationRequest(
        reservation_id=kept(page)["hold"] or kept(page)["orders"][0]["id"],
        consistency=reads_pb2.Consistency(level=reads_pb2.Consistency.LEVEL_LINEARIZABLE))
    return shop.node.stock.GetReservation(request, timeout=10).reservation


@check
def a_hold_is_taken_kept_longer_and_checked_out(shop):
    sku, lisboa = shop.item("Linen towel", price=1250, Lisboa=8)
    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        hold(page, 3)
        expect(page.locator(".held-note")).to_contain_text("3 items are reserved for you.")
        expect(stock_of(page, lisboa)).to_have_text("Only 5 left")
        page.get_by_role("link", name="View cart").click()
        expect(page.locator(".line-title")).to_have_text("Linen towel")
        expect(page.locator(".total strong")).to_have_text("€37.50")
        before = reservation(shop, page)
        assert before.lines[0].requested == 3 and before.owner.reference.startswith("web:")
        assert kept(page)["secret"] not in before.owner.reference
        page.get_by_role("button", name="Renew for 10 minutes").click()
        eventually(lambda: reservation(shop, page).version > before.version, 10, "extended")
        assert check_out(page) == reservation(shop, page).order_reference
        page.reload()
        expect(page.get_by_role("heading", name="Order confirmed")).to_be_visible()
        page.get_by_role("link", name="Continue shopping").click()
        expect(page.locator(".card").first).to_be_visible()
        assert kept(page)["hold"] is None


@check
def a_cart_has_one_hold_that_changes_as_a_whole(shop):
    cup, lisboa = shop.item("Espresso cup", price=690, Lisboa=6)
    # Two decimals in the ledger, none on price tags.
    pot, _ = shop.item("Moka pot", price=1_199_000, currency="HUF", Lisboa=6)
    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{cup}"))
        hold(page, 2)
        expect(page.locator(".held-note")).to_be_visible()
        first = kept(page)["hold"]
        page = ready(visitor.go(f"/item/{pot}"))
        hold(page)
        expect(page.locator(".held-note")).to_be_visible()
        assert kept(page)["hold"] != first
        page = visitor.go("/cart")
        expect(page.locator(".line")).to_have_count(2)
        expect(page.locator(".total strong")).to_have_text("€13.80 + HUF 11,990")
        page.locator(".line", has_text="Espresso cup").get_by_role("button", name="Increase quantity").click()
        expect(page.locator(".total strong")).to_have_text("€20.70 + HUF 11,990")
        page.get_by_role("button", name="Remove Moka pot").click()
        expect(page.locator(".line")).to_have_count(1)
        level = asking.level(shop.node, cup, lisboa)
        assert level.reserved == 3, level
        page.get_by_role("button", name="Empty cart").click()
        expect(page.get_by_role("heading", name="Your cart is empty")).to_be_visible()
        level = asking.level(shop.node, cup, lisboa)
        assert level.reserved == 0 and level.on_hand == 6, level


@check
def the_last_unit_goes_to_one_visitor_and_the_other_is_told(shop):
    sku, _ = shop.item("Copper cataplana", Porto=1)
    with shop.visitor() as ana, shop.visitor(shop.cluster.leader()) as rui:
        first, second = ready(ana.go(f"/item/{sku}")), ready(rui.go(f"/item/{sku}"))
        expect(stock_of(second)).to_have_text("Only 1 left")
        # The second has pressed while it was there, and the request is on its way.
        waiting = []
        intercept(second, "**/v1/holds*", lambda route: waiting.append(route), times=1)
        hold(second)
        hold(first)
        expect(first.locator(".held-note")).to_contain_text("1 item is reserved for you.")
        eventually(lambda: second.evaluate("true") and waiting, 10, "the request has left")
        waiting[0].continue_()
        expect(second.locator('.problem[data-reason="INSUFFICIENT_STOCK"]')).to_contain_text(
            "Sorry, another customer got there first.Copper cataplana: none left.")
        expect(stock_of(second)).to_have_text("Out of stock")
        expect(second.get_by_role("button", name="Out of stock")).to_be_disabled()


@check
def who_asks_for_too_many_is_told_what_is_left_and_can_take_that(shop):
    sku, _ = shop.item("Wool blanket", Manteigas=2)
    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        hold(page, 5)
        expect(page.locator(".problem")).to_contain_text("Not enough in stock.")
        expect(page.locator(".problem")).to_contain_text("Wool blanket: you asked for 5, but only 2 are left.")
        page.get_by_role("button", name="Add the last 2").click()
        expect(page.locator(".held-note")).to_contain_text("2 items are reserved for you.")


@check
def a_hold_that_expires_says_so_and_can_be_tried_again(shop):
    sku, lisboa = shop.item("Bread knife", Lisboa=2)
    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        hold(page)
        expect(page.locator(".held-note")).to_be_visible()
        asking.ask(shop.node, "Extend", reservation_id=kept(page)["hold"], ttl_ms=4_000)
        page = visitor.go("/cart")
        expect(page.locator(".timer-value")).to_have_text("0:01")
        expect(page.get_by_role("heading", name="Your reservation has expired")).to_be_focused()
        expect(page.locator("#announcer")).to_have_text("Your reservation has expired.")
        assert asking.level(shop.node, sku, lisboa).reserved == 0
        page.get_by_role("button", name="Reserve again").click()
        expect(page.locator(".timer")).to_be_visible()
        assert asking.level(shop.node, sku, lisboa).reserved == 1


@check
def an_expired_hold_whose_stock_is_gone_says_what_is_left(shop):
    sku, lisboa = shop.item("Straw basket", Lisboa=1)
    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        hold(page)
        expect(page.locator(".held-note")).to_be_visible()
        asking.ask(shop.node, "Extend", reservation_id=kept(page)["hold"], ttl_ms=500)
        page = visitor.go("/cart")
        expect(page.get_by_role("heading", name="Your reservation has expired")).to_be_visible()
        shop.sell(sku, lisboa, 1)
        page.get_by_role("button", name="Reserve again").click()
        expect(page.locator(".problem")).to_contain_text("Out of stock.Straw basket: none left.")
        expect(page.get_by_role("heading", name="Your reservation has expired")).to_be_visible()


@check
def a_cart_outlives_its_page_and_belongs_to_its_browser(shop):
    sku, _ = shop.item("Sewn notebook", Lousa=5)
    with shop.visitor() as visitor, shop.visitor() as stranger:
        page = ready(visitor.go(f"/item/{sku}"))
        hold(page)
        expect(page.locator(".held-note")).to_be_visible()
        page.reload()
        expect(page.locator(".cart-count")).to_have_text("1")
        expect(page.locator("#cart-time")).to_have_text("1")
        other = stranger.go("/cart")
        expect(other.get_by_role("heading", name="Your cart is empty")).to_be_visible()
        # Whoever knows the reservation's id doesn't have the cart's secret.
        status = other.evaluate("""async (id) => (await fetch(`/v1/holds/${id}:release`, {
            method: "POST", headers: {"content-type": "application/json"},
            body: JSON.stringify({requestId: crypto.randomUUID(), cart: "0123456789012345678901"}),
        })).status""", kept(page)["hold"])
        assert status == 404, status
        assert reservation(shop, page).lines[0].released == 0


@check
def a_node_that_is_behind_does_not_empty_a_cart(shop):
    sku, _ = shop.item("Slow cooker", Lisboa=9)
    with shop.visitor() as visitor:
        hold(ready(visitor.go(f"/item/{sku}")))
        expect(visitor.page.locator(".held-note")).to_be_visible()
        # What such a node says of a new hold, unless it has to catch up first.
        visitor.page.route(lambda url: "/v1/reservations/" in url and "consistency=linearizable" not in url,
                           lambda route: route.fulfill(status=404, json={"reason": "RESERVATION_NOT_FOUND"}))
        expect(visitor.go("/cart").locator(".line-title")).to_have_text("Slow cooker")


@check
def a_second_tab_that_asks_too_early_does_not_empty_a_cart(shop):
    sku, _ = shop.item("Twin mugs", Lisboa=9)
    with shop.visitor() as visitor:
        second = visitor.context.new_page()
        second.goto(f"{visitor.base}/cart")
        first = ready(visitor.go(f"/item/{sku}"))
        holds, questions = [], []
        intercept(first, "**/v1/holds*", lambda route: holds.append(route))
        intercept(second, "**/v1/reservations/*", lambda route: questions.append((route, route.fetch())), times=1)
        hold(first)
        # Its answer is from before the hold, and comes after it.
        eventually(lambda: first.wait_for_timeout(10) or (holds and questions), 10, "both tabs ask")
        holds[0].continue_()
        expect(second.locator(".line-title")).to_have_text("Twin mugs")
        route, answer = questions[0]
        assert answer.status == 404
        route.fulfill(response=answer)
        second.wait_for_timeout(300)
        assert kept(first)["hold"] and second.locator(".line-title").count() == 1


@check
def adding_while_it_is_not_known_does_not_empty_a_cart(shop):
    sku, _ = shop.item("Stacking chair", Lisboa=9)
    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        hold(page)
        expect(page.locator(".held-note")).to_be_visible()
        page.route("**/v1/reservations/*", lambda route: route.abort())
        page.reload()
        hold(page)
        expect(page.locator(".problem")).to_be_visible()
        page.unroute("**/v1/reservations/*")
        page.get_by_role("button", name="Try again").click()
        expect(page.locator(".cart-count")).to_have_text("2")


def lose_answers(page, press):
    """The ledger does what `press` asks for, and the page never hears of it."""
    intercept(page, "**/v1/holds*", lambda route: (route.fetch(), route.abort()))
    press()
    expect(page.locator('.problem[data-reason="UNREACHABLE"]')).to_be_visible()
    page.unroute("**/v1/holds*")


@check
def a_hold_whose_answers_are_lost_is_taken_once(shop):
    sku, lisboa = shop.item("Salt cellar", Lisboa=9)
    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{sku}"))

        def try_again(units):
            page.get_by_role("button", name="Try again").click()
            expect(page.locator(".held-note")).to_be_visible()
            expect(page.locator(".cart-count")).to_have_text(str(units))
            assert asking.level(shop.node, sku, lisboa).reserved == units

        lose_answers(page, lambda: hold(page, 2))
        try_again(2)
        # A phone that is online again looks for its cart by itself.
        lose_answers(page, lambda: hold(page, 1))
        page.evaluate("dispatchEvent(new Event('online'))")
        expect(page.locator(".cart-count")).to_have_text("3")
        try_again(3)
        # Whoever goes on with something else gets the cart that the page shows, and no other beside it.
        page = visitor.go("/cart")
        lose_answers(page, page.get_by_role("button", name="Increase quantity").click)
        page.get_by_role("button", name="Decrease quantity").click()
        expect(page.locator(".cart-count")).to_have_text("2")
        assert asking.level(shop.node, sku, lisboa).reserved == 2


@check
def a_hold_that_is_answered_late_shows_no_more_time_than_it_has(shop):
    sku, _ = shop.item("Egg timer", Lisboa=9)
    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        intercept(page, "**/v1/holds*", lambda route: (route.fetch(), route.abort()), times=3)
        hold(page)
        expect(page.locator(".held-note")).to_be_visible()
        # The pauses between four attempts take 2.8 s.
        assert page.evaluate("import('/assets/shop/cart.js').then(({ cart, TTL }) => TTL - cart.left)") >= 2_800
