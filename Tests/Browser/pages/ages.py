"""The age at the foot holds for all that is shown, whichever nodes it came from, and is renewed wherever that can be."""
import re
import time

from playwright.sync_api import expect

from checks.harness import check, eventually
from pages.shop import intercept, ready, stock_of

#: Keeps the page's streams, and each state of its age.
WATCH_AGE = """
window.streams = [];
window.EventSource = class extends EventSource { constructor(path) { super(path); streams.push(this); } };
window.states = [];
document.addEventListener("freshness", (event) => states.push(event.detail));
"""


def shelf_of(visitor, title):
    """The page that shows one product alone, once its stream flows; and its line of stock."""
    visitor.context.add_init_script(WATCH_AGE)
    page = visitor.go(f"/?q={title}")
    page.wait_for_function("() => streams[0]?.readyState === EventSource.OPEN")
    return page, page.locator(".card .stock")


def answer_of_a_node_that_is_cut_off(page, path):
    """What answers requests with the state of this moment, as a node does that has heard nothing for a minute."""
    kept = page.request.get(re.match(r"http://[^/]+", page.url)[0] + path)
    return lambda route: route.fulfill(response=kept, headers={**kept.headers, "estoque-staleness-ms": "60000"})


@check
def shelves_whose_stock_changes_all_the_time_stay_confirmed(shop):
    sku, lisboa = shop.item("Bestseller", Lisboa=90)
    with shop.visitor() as visitor:
        page, stock = shelf_of(visitor, "bestseller")
        for _ in range(30):
            shop.sell(sku, lisboa, 1)
            time.sleep(0.2)
        expect(stock).to_have_text("60 in stock")
        assert page.evaluate("[states, streams.length]") == [["fresh"], 1]


@check
def a_stream_that_falls_silent_is_given_up_for_another(shop):
    sku, lisboa = shop.item("Muffler", Lisboa=9)
    with shop.visitor() as visitor:
        page, stock = shelf_of(visitor, "muffler")
        expect(stock).to_have_text("9 in stock")
        # The page is told nothing of it, as when a machine on the way is gone.
        page.evaluate("streams[0].close()")
        shop.sell(sku, lisboa, 4)
        expect(stock).to_have_text("Only 5 left", timeout=20_000)
        page.wait_for_function("() => streams[1]?.readyState === EventSource.OPEN")
        expect(page.locator("#certificate")).to_have_attribute("data-state", "fresh")


@check
def an_answer_from_before_the_last_event_brings_back_nothing_that_was_sold(shop):
    sku, lisboa = shop.item("Boomerang", Lisboa=9)
    with shop.visitor() as visitor:
        page, stock = shelf_of(visitor, "boomerang")
        expect(stock).to_have_text("9 in stock")
        intercept(page, re.compile("/v1/availability"), answer_of_a_node_that_is_cut_off(page, f"/v1/availability?sku={sku}"))
        shop.sell(sku, lisboa, 4)
        expect(stock).to_have_text("Only 5 left")
        with page.expect_request_finished(lambda request: "/v1/availability" in request.url):
            page.evaluate("streams[0].dispatchEvent(new Event('reset'))")
        page.wait_for_timeout(300)
        assert stock.inner_text() == "Only 5 left"


@check
def sales_bring_no_new_list_of_shops_and_a_late_one_undoes_none(shop):
    sku, lisboa, porto = shop.item("Weathercock", Lisboa=5, Porto=1)
    with shop.visitor() as visitor:
        # No list every 15 s.
        visitor.page.add_init_script("window.setInterval = () => 0")
        page = ready(visitor.go(f"/item/{sku}"))
        late = []
        intercept(page, re.compile(f"/v1/items/{sku}/locations"), lambda route: late.append((route, route.fetch())), times=1)
        shop.sell(sku, lisboa, 1)
        expect(stock_of(page)).to_have_text("Only 5 left")
        assert not late
        shop.sell(sku, porto, 1)
        eventually(lambda: page.wait_for_timeout(20) or late, 30, "an empty shelf brings a list")
        shop.sell(sku, lisboa, 2)
        expect(stock_of(page, lisboa)).to_have_text("Only 2 left")
        [(route, answer)] = late
        route.fulfill(response=answer)
        expect(stock_of(page)).to_have_text("Only 2 left")
        assert stock_of(page, lisboa).inner_text() == "Only 2 left"


@check
def a_page_is_as_old_as_the_oldest_of_its_parts(shop):
    sku, lisboa = shop.item("Patchwork", Lisboa=9)
    with shop.visitor() as visitor:
        visitor.page.route(re.compile("/v1/changes"), lambda route: route.abort())
        page = ready(visitor.go(f"/item/{sku}"))
        places = f"/v1/items/{sku}/locations"
        old = answer_of_a_node_that_is_cut_off(page, places)
        shop.sell(sku, lisboa, 4)
        expect(stock_of(page, lisboa)).to_have_text("Only 5 left")
        intercept(page, re.compile(places), old)
        expect(stock_of(page, lisboa)).to_have_text("9 in stock")
        assert page.locator("#certificate").get_attribute("data-state") == "old"
