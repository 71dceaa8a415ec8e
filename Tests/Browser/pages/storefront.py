"""The storefront with the sample catalogue: pictures, search by options, stock in stores, and the progress of orders."""
import pathlib
import typing

from playwright.sync_api import Page, expect

from checks import asking
from checks.harness import check
from pages.accessible import assert_accessible, narrow_enough
from pages.carts import check_out, hold, kept
from pages.office import office
from pages.prices import fill_in, to_cart
from pages.shop import Shop
from pages.weights import assert_well_made, storefront

SAMPLE = pathlib.Path(__file__).parents[3] / "cluster/sample"


def expect_progress(page: Page, steps: dict[str, str], next_step: str | None = None) -> None:
    """Waits until the order's progress line has these steps in these states, and this text below it."""
    expect(page.locator(".step-name")).to_have_text(list(steps))
    for index, state in enumerate(steps.values()):
        expect(page.locator(".progress li").nth(index)).to_have_attribute("data-state", state)
    expect(page.locator(".next-step")).to_contain_text([next_step] if next_step else [])


@check
def the_sample_has_pictures_and_a_search_opens_the_variant_that_it_names(shop: Shop) -> None:
    with office(shop, is_stocked=False) as desk:
        for kind in ("locations", "items", "stock"):
            desk.node.run("import", kind, str(SAMPLE / f"{kind}.csv"))
        assert "jeans-indigo-40" in desk.node.run("search", "indigo", "40")
        items: list[dict[str, typing.Any]] = desk.get("/v1/items?consistency=linearizable")["items"]
        with storefront(shop, desk) as visitor:
            page = visitor.go("/")
            expect(page.locator(".card img")).to_have_count(24)
            page.evaluate("(paths) => Promise.all(paths.map((src) => Object.assign(new Image(), { src }).decode()))",
                          [item["image"] for item in items])
            page.get_by_role("group", name="Colour").get_by_role("button", name="Black").click()
            expect(page.locator(".card img")).to_have_attribute("src", "/assets/shop/sample/t-shirt-black.svg")
            expect(page.get_by_role("group", name="Size").get_by_role("button")).to_have_text(["S", "M", "L", "38", "40", "42"])
            assert_well_made(shop, page, "sample-catalogue")
            page.get_by_role("button", name="Remove Black").click()
            expect(page.locator(".card")).to_have_count(24)

            # The node's first hit for "l" is a size S, because "lambswool" begins with it. Light blue in 38 is sold out.
            for text, sku in (("jeans 40", "jeans-indigo-40"), ("jumper oatmeal l", "jumper-oatmeal-l"),
                              ("light blue jeans", "jeans-light-blue-40"), ("t-shirt-black-l", "t-shirt-black-l")):
                page.locator("#search").fill(text)
                expect(page.locator(".card-link")).to_have_count(1)
                expect(page.locator(".card-link")).to_have_attribute("href", f"/item/{sku}")

            page = visitor.go("/item/t-shirt-green-m")
            expect(page.locator(".place-name > :first-child")).to_have_text(
                ["Online", "Coimbra, Baixa", "Lisboa, Rua Garrett", "Porto, Rua das Flores"])
            expect(page.locator(".place-stock")).to_have_text(["48 in stock", "Only 2 left", "7 in stock", "Only 4 left"])
            expect(page.locator(".variant-stock tbody th")).to_have_count(4)
            expect(page.locator("main")).not_to_contain_text("Setúbal")
            assert_well_made(shop, page, "sample-product")
            hold(page, 49)
            expect(page.locator(".problem li")).to_contain_text("T-shirt, organic cotton · Green · M: you asked for 49")
            expect(visitor.go("/item/t-shirt-black-s").get_by_text("No store has this for pick-up right now, but")).to_be_visible()


@check
def a_delivery_needs_an_address_and_shows_its_progress_and_the_lines_that_have_left(shop: Shop) -> None:
    socks, place = shop.item("Wool socks", Lisboa=9)
    cap, belt = (asking.new_item(shop.node, title=title, price=900, currency="EUR") for title in ("Cap", "Belt"))
    asking.ask(shop.node, "Receive", lines=[asking.line(sku, place, 9) for sku in (cap, belt)])
    with shop.visitor(viewport={"width": 320, "height": 640}) as visitor:
        for sku, quantity in ((socks, 3), (cap, 1), (belt, 1)):
            page = to_cart(visitor, sku, quantity)
        expect(page.locator(".timer-value")).to_have_text("10 minutes")
        fill_in(page)
        page.get_by_label("Delivery", exact=True).check()
        for address in ("x", "xxxxxxxxxxxx", "1234 5678"):
            page.get_by_label("Address").fill(address)
            page.get_by_role("button", name="Place order").click()
            expect(page.locator("#address:invalid")).to_be_focused()
            expect(page.get_by_label("Address")).to_have_accessible_description(
                "Enter the full address, with street, number, town and postcode.")
        for address in ("東京都千代田区丸の内1-1", "Sítio Boa Vista, s/n, Cunha"):
            page.get_by_label("Address").fill(address)
            expect(page.locator("#address:valid")).to_have_accessible_description("")
        page.get_by_role("button", name="Place order").click()
        begun = {"Ordered": "done", "Reserved for you": "done"}
        expect_progress(page, {**begun, "Sent": "current"}, "Next: payment.")

        order = kept(page)["orders"][0]["id"]
        asking.ask(shop.node, "MarkPaid", reservation_id=order, payment_reference="pay-1")
        asking.ask(shop.node, "Fulfill", reservation_id=order, lines=[asking.line(socks, place, 2), asking.line(cap, place, 1)])
        expect_progress(page, {**begun, "Partly sent": "done", "Sent": "current"}, "Next: we send your items.")
        for title, badge in (("Wool socks", "2 of 3 sent"), ("Cap", "Sent"), ("Belt", "Not sent yet")):
            expect(page.locator(".line", has_text=title).locator(".line-badge")).to_have_text(badge)
        assert_accessible(page, "a partial shipment")
        narrow_enough(page, "a partial shipment")
        asking.ask(shop.node, "Fulfill", reservation_id=order)
        expect_progress(page, {**begun, "Sent": "done"})


@check
def a_pick_up_shows_its_progress_until_it_is_cancelled(shop: Shop) -> None:
    sku, _ = shop.item("Felt slippers", Lisboa=9)
    with shop.visitor() as visitor:
        page = to_cart(visitor, sku)
        check_out(page)
        expect_progress(page, {"Ordered": "done", "Reserved for you": "done", "Picked up": "current"}, "and pay at the store")
        asking.ask(shop.node, "Release", reservation_id=kept(page)["orders"][0]["id"])
        expect_progress(page, {"Ordered": "done", "Cancelled": "stopped"})
