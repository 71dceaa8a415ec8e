"""An order's way through an outage, missing goods and a cancellation, as its customer sees it, with real agents."""
import contextlib
import re

from playwright.sync_api import expect

from checks import asking
from checks.harness import check
from pages.accessible import assert_accessible, narrow_enough
from pages.carts import check_out, hold, kept, reservation
from pages.offline import OFFLINE_MS, agent_at, screenshot
from pages.prices import fill_in, heading, set_price, to_cart
from pages.shop import intercept, ready, speak
from pages.storefront import expect_progress
from pages.window import PHONE

ADDRESS = "Rua do Ouro 1, Lisboa"


def stock(shop, title, units_by_place):
    """Returns a new item's SKU."""
    sku = asking.new_item(shop.node, title=title, price=1250)
    asking.ask(shop.node, "Receive", lines=[asking.line(sku, place, units) for place, units in units_by_place.items()])
    return sku


def stores(shop, *names):
    """Returns the ids of new stores, in the order in which routing prefers them."""
    return [asking.new_location(shop.node, name=name, priority=index + 1) for index, name in enumerate(names)]


def add_from(visitor, sku, place):
    page = ready(visitor.go(f"/item/{sku}"))
    page.locator(f'.place input[value="{place}"]').press("Space")
    hold(page)
    expect(page.locator(".held-note")).to_be_visible()
    return page


def request(visitor, sku, place):
    """Orders one unit for pick-up at an offline store."""
    page = add_from(visitor, sku, place)
    expect(page.locator(".held-note")).to_contain_text("Added to your cart as a request")
    page.get_by_role("link", name="View cart").click()
    expect(page.locator(".request-notice:visible")).to_contain_text("Porto is offline, so we can’t promise these items yet")
    fill_in(page)
    expect(page.locator("#store option:checked")).to_have_text("Porto · on request")
    return page


def send(page, title):
    page.get_by_role("button", name="Place order as a request").click()
    expect(heading(page)).to_have_text(title)
    expect(page.locator("main")).not_to_contain_text(re.compile("confirm", re.I))


def choose_store(page, offered):
    page.get_by_role("button", name="Choose another store").click()
    expect(page.locator("#store option")).to_have_text(["Choose a store", offered])
    page.get_by_label("Pick-up store").select_option(label=offered)


def cancel(page):
    page.get_by_role("button", name="Cancel order").click()
    page.get_by_role("button", name="Yes, cancel it").click()


@check
def the_whole_cart_is_routed_again_and_a_pick_up_is_at_one_store(shop):
    centro, faro = stores(shop, "Centro", "Faro")
    depot = asking.new_location(shop.node, name="Depot", kind=2, priority=9)
    socks, cap = stock(shop, "Socks", {centro: 9, depot: 9}), stock(shop, "Cap", {faro: 9, depot: 9})
    with shop.visitor(viewport=PHONE) as visitor:
        expect(to_cart(visitor, socks).locator(".line")).to_contain_text("from Centro")
        page = to_cart(visitor, cap)
        expect(page.locator(".line")).to_contain_text(["from Depot", "from Depot"])
        fill_in(page)
        expect(page.locator("#store-hint")).to_have_text("No store has your whole cart. Choose delivery, or remove some items.")
        page.get_by_role("button", name="Place order").click()
        expect(page.locator("#store:invalid")).to_be_focused()
        screenshot(shop, page, "routing-no-store")

        # Centro now has everything, at its own price, and only the routing at "Place order" can find that out.
        asking.ask(shop.node, "Receive", lines=[asking.line(cap, centro, 9)])
        set_price(shop, cap, centro, 1500)
        page.get_by_label("Delivery", exact=True).check()
        page.get_by_label("Address").fill(ADDRESS)
        page.get_by_role("button", name="Place order", exact=True).click()
        expect(page.locator(".price-notice:not(:empty)")).to_contain_text("Cap: the price has changed from €12.50 to €15.00.")
        assert not reservation(shop, page).order_reference
        page.get_by_role("button", name="Place order at the new price").click()
        expect(page.locator(".done")).to_contain_text("Your order will be sent from Centro.")
        expect(page.locator(".total strong")).to_have_text("€27.50")


@check
def a_cart_works_while_the_cluster_refuses_requests_during_an_upgrade(shop):
    sku, _ = shop.item("Tin cup", Lisboa=9)
    problem = {"reason": "MALFORMED", "violations": [{"field": "command", "description": "uses a feature of a newer version"}]}
    refused = []

    def refuse_requests(route):
        if not route.request.post_data_json.get("mayRequest"):
            return route.continue_()
        refused.append(route.request.url)
        route.fulfill(status=400, json=problem)

    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        intercept(page, "**/v1/holds", refuse_requests)
        hold(page)
        page.get_by_role("link", name="View cart").click()
        check_out(page, ADDRESS)
    assert len(refused) == 2, refused


@check
def requests_to_an_offline_store_are_accepted_served_from_the_backing_or_declined(shop):
    porto, braga = stores(shop, "Porto", "Braga")
    mug, bowl = stock(shop, "Enamel mug", {porto: 9}), stock(shop, "Clay bowl", {porto: 1})
    jug, plate = stock(shop, "Glass jug", {porto: 1, braga: 9}), stock(shop, "Tin plate", {porto: 1, braga: 9})
    with agent_at(shop, porto, plate, 1) as agent, contextlib.ExitStack() as stack:
        ana, rui, eva, ivo, leo = (stack.enter_context(shop.visitor(viewport=PHONE)) for _ in range(5))
        cancelled = to_cart(leo, mug)
        check_out(cancelled)
        agent.wait_for_allotment(mug, 8)
        agent.kill()
        agent.start(is_cut_off=True)
        for sku in (jug, bowl):
            agent.sell(sku, 1)

        # The first hold waits for a recall, after which the store counts as offline.
        accepted = request(ana, mug, porto)
        assert_accessible(accepted, "checkout with a request")
        screenshot(shop, accepted, "routing-checkout")
        send(accepted, "Request sent")
        expect(accepted.locator(".payment-state")).to_have_text("Nothing to pay yet")
        expect(accepted.locator(".done")).to_contain_text("This page will show the answer by")
        expect_progress(accepted, {"Requested": "done", "Store’s answer": "current", "Picked up": "later"}, "the store checks")
        assert_accessible(accepted, "a request")
        narrow_enough(accepted, "a request")
        screenshot(shop, accepted, "routing-request")
        served = request(rui, jug, porto)
        send(served, "Request sent, items promised")
        expect(served.locator(".done")).to_contain_text(re.compile("answer by .*You will have your items by .*Not paid yet"))
        screenshot(shop, served, "routing-promised")
        declined = request(eva, bowl, porto)
        send(declined, "Request sent")
        moved = request(ivo, plate, porto)
        send(moved, "Request sent, items promised")
        choose_store(moved, "Braga")
        moved.get_by_role("button", name="Pick up at this store").click()
        expect(moved.locator(".done")).to_contain_text("Pick up your order at Braga.")

        expect(cancelled.locator(".offline-notice")).to_contain_text("Porto is offline.")
        cancel(cancelled)
        expect(heading(cancelled)).to_have_text("Cancellation waiting for the store")
        expect_progress(cancelled, {"Ordered": "done", "Store’s answer": "current", "Cancelled": "later"}, "confirms the cancellation")
        screenshot(shop, cancelled, "routing-cancelling")

        agent.kill()
        agent.start()
        for page, title, text in ((accepted, "Order confirmed", "The store has accepted your request.Pick up your order at Porto."),
                                  (served, "Order on its way to the store", "Porto couldn’t confirm everything"),
                                  (declined, "Request declined", "You have nothing to pay."),
                                  (cancelled, "Order cancelled", "contact us")):
            expect(heading(page)).to_have_text(title, timeout=OFFLINE_MS)
            expect(page.locator(".done")).to_contain_text(text)
        expect_progress(served, {"Ordered": "done", "On its way to the store": "current", "Picked up": "later"}, "arrive at the store")
        expect_progress(declined, {"Requested": "done", "Declined": "stopped"})
        screenshot(shop, served, "routing-served")
        speak(declined, "pt-BR")
        expect(heading(declined)).to_have_text("Solicitação recusada")
        screenshot(shop, declined, "routing-declined")


@check
def goods_that_are_not_found_move_a_delivery_at_once_and_a_pick_up_when_the_customer_agrees(shop):
    porto, braga = stores(shop, "Porto", "Braga")
    lamp, vase = (stock(shop, title, {porto: 5, braga: 5}) for title in ("Desk lamp", "Blue vase"))
    with (agent_at(shop, porto, vase, 5) as agent, agent_at(shop, braga, vase, 5),
          shop.visitor() as ana, shop.visitor(viewport=PHONE) as rui):
        delivery, pick_up = to_cart(ana, lamp), to_cart(rui, vase)
        check_out(delivery, ADDRESS)
        number = check_out(pick_up)
        expect(delivery.locator(".done")).to_contain_text("Your order will be sent from Porto.")
        for page, sku in ((delivery, lamp), (pick_up, vase)):
            agent.report_missing(kept(page)["orders"][0]["id"], sku, 1)

        expect(delivery.locator(".done")).to_contain_text("Your order will be sent from Braga.")
        expect(heading(delivery)).to_have_text("Order moved")
        screenshot(shop, delivery, "routing-moved")
        expect(heading(pick_up)).to_have_text("We couldn’t find all your items")
        expect(pick_up.locator(".line")).to_contain_text("from Porto")
        screenshot(shop, pick_up, "routing-not-found")
        choose_store(pick_up, "Braga")
        assert_accessible(pick_up, "choosing another store")
        screenshot(shop, pick_up, "routing-choose-store")
        pick_up.get_by_role("button", name="Pick up at this store").click()
        expect(heading(pick_up)).to_have_text("Order moved")
        expect(pick_up.locator(".done")).to_contain_text(re.compile(f"{number}.*Pick up your order at Braga."))


@check
def an_order_at_risk_says_so_and_only_the_browser_that_placed_it_can_cancel_it(shop):
    sku, place = shop.item("Reed mat", Lisboa=2)
    with shop.visitor() as visitor, shop.visitor() as stranger:
        check_out(to_cart(visitor, sku))
        address = visitor.page.url
        asking.ask(shop.node, "Count", lines=[{"sku": sku, "location_id": place, "counted": 0, "book": 2}])
        expect(heading(visitor.page)).to_have_text("Your order is at risk")
        expect_progress(visitor.page, {"Ordered": "done", "Looking for your items": "current", "Picked up": "later"}, "another way")
        screenshot(shop, visitor.page, "routing-at-risk")
        stranger.page.goto(address)
        expect(stranger.page.locator(".other-browser")).to_contain_text("open this page in the browser in which you ordered")
        expect(stranger.page.get_by_role("button", name="Cancel order")).to_have_count(0)

        page = visitor.context.new_page()
        page.goto(address)
        page.get_by_role("button", name="Cancel order").click()
        assert_accessible(page, "cancelling an order")
        screenshot(shop, page, "routing-cancel")
        page.get_by_role("button", name="Keep order as it is").click()
        assert asking.level(shop.node, sku, place).reserved == 1
        cancel(page)
        expect(page.get_by_role("heading", name="Order cancelled")).to_be_focused()
        assert asking.level(shop.node, sku, place).reserved == 0
