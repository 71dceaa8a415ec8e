"""Pictures of every page for people to look at, where they are asked for; nothing is compared."""
import csv
import os
import pathlib

import pytest
from playwright.sync_api import expect

from checks import asking
from checks.harness import check
from pages.carts import kept
from pages.shop import ready

SAMPLE = pathlib.Path(__file__).parents[3] / "cluster" / "sample"
pytestmark = pytest.mark.skipif(not os.environ.get("BROWSER_SHOTS"), reason="runs only if BROWSER_SHOTS names a directory")


def _rows(name):
    with open(SAMPLE / name, newline="", encoding="utf-8") as file:
        return list(csv.DictReader(file))


def fill(shop):
    """The sample catalogue, as `estoque import` would bring it in."""
    for row in _rows("locations.csv"):
        asking.ask(shop.node, "UpsertLocation", location_id=row["id"], name=row["name"], state=1,
                   kind={"store": 1, "warehouse": 2}[row["kind"]], priority=int(row["priority"]), sells_online=True,
                   **{name: row[name] for name in ("address", "coordinates", "time_zone", "opening_hours")})
    for row in _rows("items.csv"):
        attributes = {name[10:]: value for name, value in row.items() if name.startswith("attribute:") and value}
        options = [dict(zip(("name", "value"), one.split("="))) for one in row["options"].split("|") if one]
        asking.ask(shop.node, "UpsertItem", sku=row["sku"], title=row["title"], state=1, currency=row["currency"],
                   price=round(float(row["price"]) * 100), attributes=attributes, image=row["image_url"],
                   product=row["product"], product_title=row["product_title"], options=options)
    lines = [asking.line(row["sku"], row["location"], int(row["receive"])) for row in _rows("stock.csv")]
    asking.ask(shop.node, "Receive", lines=lines)


def take_order(shop, visitor, take):
    """Follows one order from the product's page, through a price change, to its partial cancellation and payment."""
    sku = asking.new_item(shop.node, title="Cast iron pan, 26 cm", price=5990)
    asking.ask(shop.node, "Receive", lines=[asking.line(sku, place, 9) for place in ("lisboa", "porto", "faro")])
    asking.ask(shop.node, "SetOffer", sku=sku, location_id="faro", price={"amount": 6990, "currency": "EUR"})
    page = ready(visitor.go(f"/item/{sku}"))
    page.locator(".nearby button").click()
    expect(page.locator(".place").nth(1)).to_contain_text("km")
    take("stores")
    page.locator(".stepper-value").fill("2")
    page.locator("button.primary").click()
    page.locator(".held-note a").click()
    page.locator(".check-out").click()
    page.locator("#name").fill("Ana Lima")
    page.locator("#contact").fill("ana@example.com")
    page.locator("#store").select_option("faro")
    expect(page.locator(".order-total")).to_contain_text("139")
    asking.ask(shop.node, "SetOffer", sku=sku, location_id="faro", price={"amount": 7490, "currency": "EUR"})
    page.locator(".checkout .primary").click()
    expect(page.locator(".price-notice p")).to_have_count(2)
    take("checkout")
    page.locator(".checkout .primary").click()
    expect(page.locator(".payment-state")).to_be_visible()
    take("order")
    order = kept(page)["orders"][0]["id"]
    asking.ask(shop.node, "Release", reservation_id=order, lines=[asking.line(sku, "faro", 1)])
    asking.ask(shop.node, "MarkPaid", reservation_id=order, payment_reference="pay-1")
    expect(page.locator(".payment-state")).to_have_attribute("data-payment", "paid")
    take("order-paid")


@check
def pictures_of_an_order_are_taken_where_they_are_asked_for(shop):
    folder = pathlib.Path(shop.shots)
    folder.mkdir(parents=True, exist_ok=True)
    fill(shop)
    for width, height in ((360, 740), (1280, 860)):
        for locale in ("en-GB", "pt-BR"):
            with shop.visitor(locale=locale, viewport={"width": width, "height": height}, permissions=["geolocation"],
                              geolocation={"latitude": 37.1, "longitude": -8.0}, timezone_id="America/Sao_Paulo") as visitor:
                take_order(shop, visitor, lambda name: visitor.page.screenshot(
                    path=folder / f"{name}-{locale}-{width}.png", full_page=True))


@check
def pictures_are_taken_where_they_are_asked_for(shop):
    folder = pathlib.Path(shop.shots)
    folder.mkdir(parents=True, exist_ok=True)
    fill(shop)
    for scheme in ("light", "dark"):
        for width, height, locale in ((320, 720, "pt-BR"), (768, 1024, "en-GB"), (1280, 860, "en-GB"), (1920, 1080, "pt-BR")):
            with shop.visitor(color_scheme=scheme, locale=locale, viewport={"width": width, "height": height}) as visitor:
                def take(name, full=False):
                    visitor.page.screenshot(path=folder / f"{name}-{scheme}-{width}.png", full_page=full)

                page = visitor.go("/?q=")
                expect(page.locator(".card .stock[data-kind=unknown]")).to_have_count(0)
                take("catalogue")
                page = ready(visitor.go("/item/wool-blanket"))
                take("product")
                page.locator(".stepper-value").fill("9")
                page.locator("button.primary").click()
                expect(page.locator(".problem")).to_be_visible()
                take("refused")
                page = ready(visitor.go("/item/moka-pot"))
                page.locator("button.primary").click()
                expect(page.locator(".held-note")).to_be_visible()
                take("held", full=True)
                page = visitor.go("/cart")
                expect(page.locator(".timer")).to_be_visible()
                take("cart")
                asking.ask(shop.node, "Extend", reservation_id=kept(page)["hold"], ttl_ms=500)
                page = visitor.go("/cart")
                expect(page.locator(".notice")).to_be_visible()
                take("expired")
                page = visitor.go("/ops")
                expect(page.locator("#journal tbody tr").first).to_be_visible()
                for _ in range(4):
                    asking.ask(shop.node, "Sell", lines=[asking.line("sea-salt", "setubal", 1)])
                    page.wait_for_timeout(700)
                take("operations", full=True)
