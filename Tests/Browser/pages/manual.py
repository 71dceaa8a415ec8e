"""Takes the screenshots for docs/images. It is skipped unless cluster/screenshots sets MANUAL_IMAGES."""
import os
import pathlib
import random

import pytest
from playwright.sync_api import expect

from checks import asking
from checks.harness import check
from pages.office import office
from pages.offline import agent_at
from pages.shots import fill
from pages.till import NOTICED_MS, Scanner
from pages.window import searchable

SAMPLE = pathlib.Path(__file__).parents[3] / "cluster/sample"
WINDOW = {"viewport": {"width": 1200, "height": 760}, "reduced_motion": "reduce"}
TALL_WINDOW = {**WINDOW, "viewport": {"width": 1200, "height": 980}}
#: The operations page's shortest time range.
CHART_SECONDS = 120


def take_storefront(shop, path):
    with shop.visitor(**WINDOW) as visitor:
        searchable(visitor)
        page = visitor.go("/")
        expect(page.locator(".card")).to_have_count(24)
        expect(page.locator(".card .stock[data-kind=unknown]")).to_have_count(0)
        expect(page.locator("#certificate")).to_have_attribute("data-state", "fresh")
        page.screenshot(path=path)


def take_till(shop, agent, path):
    with shop.visitor_at(f"http://127.0.0.1:{agent.http_port}", **WINDOW) as visitor:
        page = visitor.go("/")
        expect(page.locator("#store-name")).to_contain_text("Lisboa, ", timeout=NOTICED_MS)
        expect(page.locator("#standing-outbox")).to_have_text("All synced")
        Scanner(page).read("coffee-beans-1kg", "espresso-cup", "espresso-cup", "oak-board")
        expect(page.locator(".line")).to_have_count(3)
        page.locator("#cash").fill("80")
        expect(page.locator("#change")).to_contain_text("Change")
        # A scan passes through the search field, which may filter the list for a moment.
        page.wait_for_timeout(500)
        expect(page.locator(".item")).to_have_count(21)
        page.screenshot(path=path)


def take_operations(shop, path):
    """Reserves and releases stock first, so that the charts have something to show."""
    chance = random.Random(1)
    with shop.visitor(**TALL_WINDOW) as visitor:
        page = visitor.go("/ops")
        page.get_by_label("Time range").select_option("2 min")
        for _ in range(CHART_SECONDS):
            for _ in range(chance.randint(2, 6)):
                hold = asking.reserve(shop.node, "moka-pot", "setubal", 1)
                asking.ask(shop.node, "Release", reservation_id=hold.reservation_id)
            page.wait_for_timeout(800)
        expect(page.locator("#verdict")).to_have_attribute("data-kind", "good")
        page.screenshot(path=path)


def take_office(shop, path):
    """Books a morning's orders, and hands over all but the last three."""
    chance = random.Random(1)
    with office(shop, is_stocked=False) as one:
        for kind in ("locations", "items", "stock"):
            one.node.run("import", kind, str(SAMPLE / f"{kind}.csv"))
        levels = one.get("/v1/levels?filter=in_stock&consistency=linearizable")["levels"]
        customers = [None] * 30 + ["Ana Lima", "Rui Tavares", "Marta Reis"]
        for number, (level, name) in enumerate(zip(chance.sample(levels, len(customers)), customers, strict=True), 1040):
            line = {"sku": level["sku"], "location": level["location"], "quantity": min(level["sellable"], chance.randint(1, 3)),
                    "price": one.get(f"/v1/items/{level['sku']}")["price"]}
            one.post("/v1/orders", {"source": "web", "number": f"W-{number}", "payment": f"pay-{number}", "lines": [line],
                                    "recipient": {"name": name or "Customer", "contact": "customer@example.com"}})
            if not name:
                one.post(f"/v1/pickups/web:W-{number}/fulfill", {})
        with one.visit(**{**WINDOW, "viewport": {"width": 1280, "height": 680}}) as page:
            expect(page.locator(".figures")).to_contain_text("€")
            page.screenshot(path=path)


@check
@pytest.mark.skipif("MANUAL_IMAGES" not in os.environ, reason="runs only for cluster/screenshots")
def screenshots_for_the_manual_are_taken_on_request(shop):
    folder = pathlib.Path(os.environ["MANUAL_IMAGES"])
    take_office(shop, folder / "office.png")
    fill(shop)
    take_storefront(shop, folder / "storefront.png")
    with agent_at(shop, "lisboa", "espresso-cup", 4) as agent:
        take_till(shop, agent, folder / "till.png")
        take_operations(shop, folder / "operations.png")
