"""Products that come in variants."""
from playwright.sync_api import expect

from checks.harness import check
from pages.office import office
from pages.weights import assert_well_made, storefront

#: For each colour and size: the price in cents, and the units at each location. There is no white L.
SHIRTS = {
    ("Blue", "S"): (5900, {}),
    ("Blue", "M"): (5900, {"lisbon": 7, "porto": 1}),
    ("Blue", "L"): (6400, {"porto": 120}),
    ("White <b>", "S"): (5900, {"lisbon": 2}),
    ("White <b>", "M"): (5900, {"lisbon": 1}),
}


def add_variant(desk, sku, price, units, **fields):
    desk.post("/v1/items:upsert", {"sku": sku, "price": {"amount": price, "currency": "EUR"}, **fields})
    for location, quantity in units.items():
        desk.post("/v1/receipts", {"location": location, "lines": [{"sku": sku, "quantity": quantity}]})


def chips(page, selector):
    return page.locator(f".variants .chip{selector} > :first-child")


@check
def variants_share_a_card_and_are_picked_with_their_stock_in_each_store(shop):
    with office(shop) as desk:
        for (colour, size), (price, units) in SHIRTS.items():
            add_variant(desk, f"shirt-{colour[0]}{size}", price, units, title=f"Linen shirt {size}", product="shirt",
                        productTitle="Linen shirt", options=[{"name": "Colour", "value": colour}, {"name": "Size", "value": size}])
        with storefront(shop, desk) as visitor:
            page = visitor.go("/")
            expect(page.locator(".shelf-count")).to_have_text("4 products")
            card = page.locator(".card", has_text="Linen shirt")
            expect(card.locator("h2, p")).to_have_text(["Linen shirt", "From €59.00", "4 of 5 options available"])
            desk.sell("lisbon", "shirt-WM", 1)
            expect(card.locator(".stock")).to_have_text("3 of 5 options available")
            assert_well_made(shop, page, "variants-catalogue")

            card.get_by_role("link").click()
            expect(page.get_by_role("heading", level=1)).to_have_text("Linen shirt")
            expect(chips(page, "[aria-pressed=true]")).to_have_text(["Blue", "M"])
            expect(chips(page, "[data-kind=out]")).to_have_text(["White <b>", "S"])
            cells = page.locator(".variant-stock").locator("th, td > :first-child")
            expect(cells).to_have_text(["Store", "S", "M", "L", "Lisboa", "–", "7", "–", "Porto", "–", "1", "100+"])
            desk.sell("porto", "shirt-BL", 118)
            expect(cells.last).to_have_text("2")
            page.locator(".place", has_text="Lisboa").click()
            expect(chips(page, "[data-kind=out]")).to_have_text(["White <b>", "S", "L"])
            assert_well_made(shop, page, "variants-product")

            large = page.get_by_role("group", name="Size").get_by_role("button").last
            large.click()
            expect(page.locator(".product-price")).to_have_text("€64.00")
            expect(large).to_be_focused()
            expect(page.locator(".variant-stock table")).to_be_visible()
            # There is no white L, so choosing white leads to another size.
            page.get_by_role("button", name="White <b> (Not offered in this combination)").click()
            expect(chips(page, "[aria-pressed=true]")).to_have_text(["White <b>", "S"])
            assert page.url.endswith("/item/shirt-WS"), page.url
            page.get_by_role("button", name="Add to cart").click()
            page.get_by_role("link", name="View cart").click()
            expect(page.locator(".line")).to_contain_text("Colour: White <b> · Size: S · from Lisboa")
            page.go_back()
            page.get_by_role("link", name="All products").click()
            page.get_by_role("group", name="Size").get_by_role("button", name="S", exact=True).click()
            expect(card.get_by_role("link")).to_have_attribute("href", "/item/shirt-WS")


@check
def variants_without_distinct_options_are_picked_by_title(shop):
    with office(shop) as desk:
        for sku, title in (("jar-1", "Small jar"), ("jar-2", "Large jar")):
            add_variant(desk, sku, 450, {"lisbon": 3}, title=title, product="constructor")
        with storefront(shop, desk) as visitor:
            page = visitor.go("/item/jar-1")
            page.get_by_role("button", name="Large jar").click()
            expect(page.get_by_role("heading", level=1)).to_have_text("Large jar")
