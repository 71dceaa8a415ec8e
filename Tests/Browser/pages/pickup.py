"""A pick-up store's address and opening hours, and sorting stores by distance."""
import datetime

from playwright.sync_api import expect

from checks import asking
from checks.harness import check
from pages.accessible import assert_accessible, narrow_enough
from pages.carts import hold
from pages.prices import fill_in, to_cart
from pages.shop import ready
from pages.window import PHONE, searchable

NEAR_PORTO = {"latitude": 41.23457, "longitude": -8.65432}


def stocked_stores(shop, **stores):
    """Returns a new item's SKU and the ids of new stores that have it."""
    sku = asking.new_item(shop.node, title="Moka pot")
    ids = [asking.new_location(shop.node, name=name, priority=index + 1, **fields) for index, (name, fields) in enumerate(stores.items())]
    asking.ask(shop.node, "Receive", lines=[asking.line(sku, place, 5) for place in ids])
    return sku, *ids


@check
def pick_up_shows_the_address_and_the_hours_in_the_stores_time_zone(shop):
    hours = "Mo-Fr 09:00-13:00,15:00-19:00; Sa 10:00-14:00"
    sku, _, manaus = stocked_stores(
        shop, Lisboa={"address": "Rua <b>Garrett</b> 50", "time_zone": "Europe/Lisbon", "opening_hours": hours},
        Manaus={"address": "Rua 10 de Julho 1", "time_zone": "America/Manaus", "opening_hours": hours})
    with shop.visitor(viewport=PHONE, timezone_id="Europe/Lisbon") as visitor:
        # On this Monday it is 10:00 in Lisbon, and 06:00 in Manaus.
        visitor.page.clock.set_fixed_time(datetime.datetime(2027, 1, 4, 10, tzinfo=datetime.UTC))
        page = to_cart(visitor, sku)
        fill_in(page)
        card = page.locator(".store-card")
        expect(card.locator("p")).to_have_text(["Lisboa", "Rua <b>Garrett</b> 50", "Open now"])
        expect(card.locator("dt, dd")).to_have_text(["Mon–Fri", "09:00–13:00, 15:00–19:00", "Sat", "10:00–14:00", "Sun", "Closed"])
        page.get_by_label("Pick-up store").select_option(manaus)
        expected = ["Manaus", "Rua 10 de Julho 1", "Closed now", "These are the store’s local times (Amazon Standard Time)."]
        expect(card.locator("p")).to_have_text(expected)
        expect(page.locator(".nearby")).to_be_hidden()
        assert_accessible(page, "a pick-up store")
        narrow_enough(page, "a pick-up store")
        page.get_by_role("button", name="Place order").click()
        expect(page.locator(".done .store-card p")).to_have_text(expected)


@check
def opening_hours_cover_nights_ranges_past_sunday_and_later_rules(shop):
    # 4 January 2027 is a Monday.
    cases = [
        ("24/7", "01-04T03:00", True), ("24/7; Mo off", "01-04T03:00", False), ("09:00-18:00", "01-10T09:00", True),
        ("Mo 09:00-18:00", "01-04T18:00", False), ("Su 22:00-02:00", "01-04T01:59", True), ("Su 22:00-02:00", "01-04T02:00", False),
        ("Su 22:00-02:00", "01-10T01:00", False), ("Sa-Mo 10:00-12:00", "01-10T11:00", True), ("Sa-Mo 10:00-12:00", "01-05T11:00", False),
        ("Mo-We,Fr 10:00-24:00", "01-08T23:59", True), ("Mo-Fr 09:00-19:00; We 09:00-12:00", "01-06T15:00", False),
        # Lisbon is an hour ahead of UTC in summer.
        ("Mo 09:00-18:00", "07-05T08:30", True), ("Mo 09:00-18:00", "01-04T08:30", False),
        ("sunrise-sunset", "01-04T12:00", None)]
    with shop.visitor() as visitor:
        found = visitor.go("/").evaluate("""async (cases) => {
          const { isOpen, parseHours } = await import("/assets/shop/hours.js");
          return cases.map(([text, time]) => parseHours(text) && isOpen(parseHours(text), "Europe/Lisbon", new Date(`2027-${time}Z`)));
        }""", cases)
    wrong = [case for case, result in zip(cases, found, strict=True) if result != case[2]]
    assert not wrong, wrong


@check
def stores_are_sorted_by_distance_and_the_position_stays_in_the_browser(shop):
    sku, faro, *_ = stocked_stores(shop, Faro={"coordinates": "37.0164,-7.9322"}, Braga={},
                                   Porto={"coordinates": "41.1441, -8.6139", "address": "Rua das Flores 120"})
    with shop.visitor(permissions=["geolocation"], geolocation=NEAR_PORTO) as visitor:
        searchable(visitor)
        sent = []
        visitor.page.on("request", lambda request: sent.append(f"{request.url} {request.headers} {request.post_data}"))
        page = ready(visitor.go(f"/item/{sku}"))
        expect(page.locator(".place-name")).to_contain_text(
            ["Online", "Porto11 km · Rua das Flores 120", "Faro473 km · Store", "BragaStore"])
        assert_accessible(page, "stores by distance")
        hold(page)
        page.get_by_role("link", name="View cart").click()
        fill_in(page)
        expect(page.locator("#store option")).to_have_text(["11 km · Porto", "473 km · Faro", "Braga"])
        expect(page.get_by_label("Pick-up store")).to_have_value(faro)
        page.get_by_role("button", name="Place order").click()
        expect(page.locator(".order-number")).to_be_visible()
        sent.append(page.evaluate("JSON.stringify([localStorage, sessionStorage, document.cookie])"))
        assert not [text for text in sent if "41.23" in text or "-8.65" in text]

    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        page.get_by_role("button", name="Sort stores by distance").click()
        expect(page.locator(".nearby")).to_contain_text("We couldn’t get your location.")
