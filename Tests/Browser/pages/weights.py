"""Goods that are sold by weight, from the catalogue to the hand-over."""
import contextlib
import pathlib
import random

from playwright.sync_api import expect

from checks.harness import check
from pages.accessible import assert_accessible, narrow_enough
from pages.carts import check_out, kept
from pages.office import LAPTOP, PHONE, office


@contextlib.contextmanager
def storefront(shop, desk, **options):
    """Yields a visitor of the storefront, once the node's database has all that the staff have written."""
    desk.get("/v1/locations?consistency=linearizable")
    with shop.visitor_at(f"http://{desk.node.http}", desk.base, **options) as visitor:
        yield visitor


def assert_well_made(shop, page, name):
    """Checks the page on a phone and on a laptop, and saves screenshots if BROWSER_SHOTS is set."""
    for viewport in (PHONE, LAPTOP):
        page.set_viewport_size(viewport)
        assert_accessible(page, name)
        narrow_enough(page, name)
        if shop.shots:
            page.screenshot(path=pathlib.Path(shop.shots) / f"{name}-{viewport['width']}.png", full_page=True)


def add_weighed(desk, sku, title, price, grams):
    desk.post("/v1/items:upsert?measured=true", {"sku": sku, "title": title, "unit": "kg", "decimals": 3, "tolerance": 10,
                                                 "price": {"amount": price, "currency": "EUR"}})
    desk.post("/v1/receipts?measured=true", {"location": "lisbon", "lines": [{"sku": sku, "quantity": grams}]})


def hand_over(desk, page, **quantities):
    lines = [{"sku": sku, "quantity": quantity} for sku, quantity in quantities.items()]
    path = f"/v1/pickups/{kept(page)['orders'][0]['id']}/fulfill"
    return desk.post(path, {"location": "lisbon", "lines": lines})["reservation"]


@check
def weighed_goods_are_ordered_by_the_gram_and_charged_as_handed_over(shop):
    with office(shop) as desk:
        add_weighed(desk, "cheese", "Sheep's cheese", 2490, 4350)
        add_weighed(desk, "olives", "Green olives", 899, 250_000)
        with storefront(shop, desk) as visitor:
            page = visitor.go("/")
            expect(page.locator(".card", has_text="cheese").locator("p")).to_have_text(["€24.90/kg", "Only 4.35 kg left"])
            expect(page.locator(".card", has_text="olives").locator(".stock")).to_have_text("In stock")
            page.get_by_role("link", name="Sheep's cheese").click()
            expect(page.locator(".estimate")).to_have_text("500 g for €12.45")
            page.get_by_role("button", name="Add to cart").click()
            expect(page.locator(".held-note")).to_contain_text("We have reserved 500 g for you.")
            expect(page.locator(".product-stock")).to_have_text("Only 3.85 kg left")
            assert_well_made(shop, page, "weighed-product")

            visitor.go("/item/olives")
            page.get_by_label("Quantity (kg)").fill("0,350")
            page.keyboard.press("Enter")
            expect(page.locator(".held-note")).to_contain_text("350 g")
            visitor.go("/item/mug")
            page.get_by_role("button", name="Add to cart").click()
            page.get_by_role("link", name="View cart").click()
            expect(page.locator(".cart-count")).to_have_text("3")
            page.locator(".line", has_text="olives").get_by_role("button", name="Increase quantity").click()
            # 450 g at 8.99 are 4.0455.
            expect(page.locator(".line", has_text="olives").locator(".line-price")).to_have_text("€4.05")
            expect(page.locator(".total strong")).to_have_text("€28.50")
            expect(page.locator(".tolerance-note")).to_contain_text("up to 10%")
            assert_well_made(shop, page, "weighed-cart")
            check_out(page)
            expect(page.locator(".line", has_text="cheese").locator(".line-amount")).to_have_text("500 g")

            order = hand_over(desk, page, cheese=520, olives=430, mug=1)
            assert order["currentTotal"] == [{"amount": 1295 + 387 + 1200, "currency": "EUR"}], order
            assert {line["sku"]: line["total"]["amount"] for line in order["lines"]} == {"cheese": 1295, "olives": 387, "mug": 1200}
            expect(page.get_by_role("heading", level=1)).to_have_text("Order picked up")
            expect(page.locator(".line", has_text="cheese").locator(".line-amounts > *")).to_have_text(["520 g", "€12.95"])
            expect(page.locator(".total strong")).to_have_text("€28.82")
            expect(page.locator(".subtotal")).to_have_text("Total as ordered€28.50")
            expect(page.locator(".other-lines")).to_have_count(0)
            assert_well_made(shop, page, "weighed-order")

            visitor.go("/ops")
            expect(page.locator("#journal")).to_contain_text("-0.520 kg")


@check
def a_wrong_or_excessive_weight_is_explained_in_portuguese(shop):
    with office(shop) as desk:
        add_weighed(desk, "cheese", "Queijo de ovelha", 2490, 1250)
        with storefront(shop, desk, locale="pt-BR") as visitor:
            page = visitor.go("/item/cheese")
            field = page.get_by_label("Quantidade (kg)")
            expect(field).to_have_value("0,500")
            for text in ("0,3505", "0", "-1", "meio", "1.000,5", "1001"):
                field.fill(text)
                page.keyboard.press("Enter")
                expect(field).to_have_js_property("validationMessage", "Informe a quantidade em kg, por exemplo 0,500, até 1.000\u00a0kg.")
            field.fill("2")
            page.keyboard.press("Enter")
            expect(page.locator(".problem li")).to_contain_text("2 kg")
            assert desk.get("/v1/stock/lisbon/cheese?measured=true&consistency=linearizable")["reserved"] == 0
            page.locator(".problem").get_by_role("button", name="1,25").click()
            expect(page.locator(".held-note")).to_contain_text("Reservamos 1,25 kg para você.")


@check
def the_pages_arithmetic_of_measures_is_exact(shop):
    generator = random.Random(7)
    cases = [(generator.randrange(10 ** generator.randrange(1, 8)), generator.randrange(10 ** generator.randrange(1, 9)),
              generator.randrange(5)) for _ in range(2000)] + [(1, 500, 3), (1, 499, 3), (999_999_999, 999_995_000, 4)]
    with shop.visitor(locale="pt-BR") as visitor:
        results = visitor.go("/").evaluate("""async (cases) => {
          const { lineTotal, parseQuantity, quantityText } = await import("/assets/shared/measure.js");
          return cases.map(([price, quantity, decimals]) => {
            const measure = { unit: "kg", decimals };
            return [lineTotal(price, quantity, measure), parseQuantity(quantityText(quantity, measure), measure)];
          });
        }""", cases)
    assert results == [[(2 * price * quantity + 10 ** places) // (2 * 10 ** places), quantity] for price, quantity, places in cases]
