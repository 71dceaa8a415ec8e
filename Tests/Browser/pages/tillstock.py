"""The stock numbers at the till: counts of good and damaged units, and why something can't be sold."""
from playwright.sync_api import expect

from checks import asking
from checks.harness import check, eventually
from pages.till import NOTICED_MS, Scanner, agree, till
from pages.tillday import DONE, REFUSED, goods, item
from pages.tilltransfers import assert_fits_wide_and_narrow, ledger_level


def mark_one_of_twelve_and_count_eleven(page, tea):
    page.get_by_role("radio", name="Damaged").click()
    Scanner(page).read(tea)
    page.keyboard.press("F2")
    expect(page.locator(DONE)).to_contain_text("12 on the shelf now (11 in stock + 1 damaged or missing)")
    page.get_by_role("radio", name="Count").click()
    Scanner(page).read(*[tea] * 11)
    expect(page.get_by_label("Good units of Green tea")).to_have_value("11")
    expect(page.get_by_role("heading", name="Count every unit in the store")).to_be_visible()


def book_count(page):
    page.keyboard.press("F2")
    agree(page, "Adjust stock")
    expect(page.locator(DONE)).to_contain_text("Stock adjusted")


@check
def a_count_at_the_till_with_the_damaged_unit_keeps_the_good_ones_in_stock(shop):
    with till(shop, stock=12) as (page, tea, place):
        mark_one_of_twelve_and_count_eleven(page, tea)
        page.keyboard.press("F4")
        Scanner(page).read(tea)
        expect(page.get_by_label("Damaged units of Green tea")).to_have_value("1")
        assert_fits_wide_and_narrow(shop, page, "count-entry")
        page.keyboard.press("F2")
        expect(page.locator(".differences")).to_contain_text("With a difference: 0.")
        book_count(page)
        assert ledger_level(shop, page, tea, place) == (12, 1, 0)


@check
def a_count_at_the_till_without_the_damaged_unit_keeps_the_good_ones_in_stock(shop):
    with till(shop, stock=12) as (page, tea, place):
        mark_one_of_twelve_and_count_eleven(page, tea)
        page.keyboard.press("F2")
        expect(page.locator(".differences li .row")).to_have_text([
            "Good: counted 11, expected 11, new stock 11 0", "Damaged or reported missing: counted 0, expected 1, new stock 0 -1"])
        assert_fits_wide_and_narrow(shop, page, "count-differences")
        book_count(page)
        assert ledger_level(shop, page, tea, place) == (11, 0, 0)


@check
def a_count_at_the_till_shows_and_books_damage_although_the_total_is_right(shop):
    with till(shop, stock=12) as (page, tea, place):
        page.get_by_role("radio", name="Count").click()
        Scanner(page).read(tea)
        page.get_by_label("Good units of Green tea").fill("10")
        page.get_by_label("Damaged units of Green tea").fill("2")
        page.keyboard.press("F2")
        expect(page.locator(".differences")).to_contain_text("Damaged or reported missing: counted 2, expected 0, new stock 2 +2")
        book_count(page)
        assert ledger_level(shop, page, tea, place) == (12, 2, 0)

        asking.reserve(shop.node, tea, place, 1, ttl_ms=600_000)
        expect(page.locator(f'.item[data-sku="{tea}"] .item-stock')).to_have_text(
            "9 in stock (12 on the shelf − 2 damaged or missing − 1 reserved)")
        assert_fits_wide_and_narrow(shop, page, "stock-parts")


@check
def the_till_explains_an_archived_item_and_a_closed_shop(shop):
    with till(shop) as (page, tea, place):
        def assert_refused(mode, sku, sentence):
            page.get_by_role("radio", name=mode).click()
            page.get_by_role("button", name="Clear").click()
            Scanner(page).read(sku)
            page.keyboard.press("F2")
            expect(page.locator(REFUSED)).to_contain_text(sentence)
            expect(page.get_by_role("button", name="sell anyway")).to_have_count(1 if mode == "Sell" else 0)

        # Only an item without stock can be archived, and only a shop without stock can be closed.
        jam, _ = goods(shop, page, place, "Fig jam", 499, 0)
        asking.ask(shop.node, "UpsertItem", sku=jam, title="Fig jam", state=2, price=499, currency="EUR")
        eventually(lambda: item(page, jam)["state"] == "ARCHIVED", 30, "the agent knows that the item is archived")
        Scanner(page).read(jam)
        expect(page.locator(".line-left")).to_have_text("0 in stock: no longer sold")
        assert_refused("Receive", jam, "Fig jam can’t be received: head office has archived it.")
        assert_refused("Sell", jam, "Fig jam is no longer sold: head office has archived it.")

        shop.sell(tea, place, 20)
        asking.ask(shop.node, "UpsertLocation", location_id=place, name="Old Porto", kind=1, state=3)
        expect(page.locator("#store-name")).to_have_text("Old Porto", timeout=NOTICED_MS)
        assert_refused("Receive", tea, "This store can’t receive goods until head office makes it active again.")
        assert_refused("Sell", tea, "Head office has closed this store for sales.")
        page.keyboard.press("F9")
        expect(page.locator(DONE)).to_contain_text("1 flagged as sold beyond available stock")
