"""Returns at the till that need more than a receipt: unknown numbers, damaged and archived goods, and exchanges."""
import functools
import itertools
import re

from playwright.sync_api import expect

from checks import asking
from checks.harness import check, eventually
from pages.shop import intercept
from pages.till import Scanner, agree, till, till_at
from pages.tillday import DONE, REFUSED, goods, item, ledger_rows
from pages.tillorders import assert_readable, card_of, place_order, takings
from pages.tilltransfers import ledger_level, record_writes


def sell(page, *skus):
    """Sells for cash, and returns the receipt's number and its barcode."""
    page.get_by_role("radio", name="Sell").click()
    Scanner(page).read(*skus)
    page.keyboard.press("F2")
    expect(page.locator(DONE)).to_contain_text("Sale complete")
    return print_receipt(page)


def print_receipt(page):
    page.evaluate("window.print = () => {}")
    page.locator(DONE).get_by_role("button", name="Print").click()
    return page.locator(f"{DONE} .receipt").inner_text(), page.locator("#paper svg").get_attribute("aria-label")


def type_number(page, number):
    page.get_by_role("radio", name="Return").click()
    page.get_by_label("Receipt or order number").fill(number)
    page.keyboard.press("Enter")


def barcode_hash(store):
    """Printed receipts have this hash of their store's id, so it must never change."""
    return functools.reduce(lambda digits, letter: (digits * 131 + ord(letter)) % 9973, store, 0)


def new_store(shop, name, accepts_hash):
    """Creates a store whose barcodes have a hash that the function accepts, and returns its id."""
    prefix = asking.new_name("loc")
    store = next(one for one in (f"{prefix}-{number:x}" for number in itertools.count()) if accepts_hash(barcode_hash(one)))
    asking.ask(shop.node, "UpsertLocation", location_id=store, name=name, kind=1, state=1, sells_online=True)
    return store


@check
def a_till_never_guesses_between_two_stores_whose_barcodes_are_alike(shop):
    with till(shop) as (porto, tea, place):
        twin = new_store(shop, "Faro", lambda digits: digits == barcode_hash(place))
        asking.ask(shop.node, "Receive", lines=[asking.line(tea, twin, 20)])
        number, barcode = sell(porto, tea)
        ledger_rows(shop, porto, sku=tea)
        with till_at(shop, twin, tea) as faro:
            Scanner(faro).read(barcode)
            expect(faro.get_by_label("Receipt or order number")).to_have_value(number)
            assert sell(faro, tea)[1] == barcode
            Scanner(faro).read(barcode)
            expect(faro.locator(REFUSED)).to_contain_text("Type the number that is printed under it.")


@check
def the_till_accepts_a_return_with_an_unknown_number_only_after_a_question(shop):
    with till(shop) as (page, tea, _):
        writes = record_writes(page)
        page.get_by_role("radio", name="Return").click()
        Scanner(page).read(tea)
        # No store could match these later: a number without its store, and text that is no number.
        for number in ("261225-42", "my receipt"):
            type_number(page, number)
            page.keyboard.press("F2")
            expect(page.locator(REFUSED)).to_contain_text("Receipt not found")
        Scanner(page).read("98999926122500042000")
        expect(page.locator(REFUSED)).to_contain_text("Type the number that is printed under it.")
        type_number(page, "nowhere-261225-42")
        expect(page.locator("#caution")).to_contain_text("Head office has no sale or order with this number.")
        page.keyboard.press("F2")
        question = page.get_by_role("dialog", name="Accept a return that can’t be checked?")
        expect(question).to_contain_text("these products cost €3.50")
        page.keyboard.press("Enter")
        assert_readable(shop, page, "return-unknown")
        assert writes == [], writes
        question.get_by_label("Refund").fill("3,20")
        agree(page, "Yes, continue")
        expect(page.locator(DONE)).to_contain_text(re.compile("Refund €3.20.*matches no known sale"))
        expect(takings(page)).to_contain_text("Total -€3.20")


@check
def the_till_takes_back_an_archived_item_as_damaged_and_refunds_only_paid_orders(shop):
    with till(shop) as (page, tea, place):
        jam, _ = goods(shop, page, place, "Fig jam", 499, 4)
        _, barcode = sell(page, *[jam] * 4)
        assert ledger_level(shop, page, jam, place) == (0, 0, 0)
        asking.ask(shop.node, "UpsertItem", sku=jam, title="Fig jam", state=2, price=499, currency="EUR")
        eventually(lambda: item(page, jam)["state"] == "ARCHIVED", 30, "the agent knows that the item is archived")
        Scanner(page).read(barcode, jam)
        page.get_by_label("Condition").select_option("Damaged")
        page.keyboard.press("F2")
        expect(page.locator(DONE)).to_contain_text(re.compile("Refund €4.99.*marked as damaged"))
        assert ledger_level(shop, page, jam, place) == (1, 1, 0)

        order, number = place_order(shop, place, {tea: 2})
        expect(card_of(page, number)).to_be_visible()
        type_number(page, number)
        expect(page.locator("#caution")).to_contain_text("Nothing of this order has been handed over")
        page.get_by_role("button", name="Clear").click()
        asking.ask(shop.node, "Fulfill", reservation_id=order)
        type_number(page, number)
        Scanner(page).read(tea)
        expect(page.locator("#caution")).to_have_text("No payment is recorded for these products.")
        expect(page.locator("#due")).to_have_text("€0.00")
        page.keyboard.press("F2")
        expect(page.locator(DONE)).to_contain_text("Refund €0.00")


@check
def an_exchange_at_the_till_pays_out_only_the_difference_and_only_once(shop):
    with till(shop) as (page, tea, place):
        jam, _ = goods(shop, page, place, "Fig jam", 499, 5)
        cork, _ = goods(shop, page, place, "Cork coaster", 200, 0)
        _, barcode = sell(page, jam, tea)
        read = Scanner(page).read
        # All keys arrive while the till still waits for the receipt, and must take effect in their order.
        lookups = []
        intercept(page, "**/v1/sales/*", lambda route: lookups.append(route), times=1)
        read(barcode, jam)
        page.keyboard.press("F8")
        read(cork)
        eventually(lambda: page.evaluate("true") and lookups, 10, "the till asks for the receipt")[0].continue_()
        expect(page.locator("#total-note")).to_have_text("Credit for the return €4.99")
        expect(page.locator(".due")).to_have_text("Refund €2.99")
        page.keyboard.press("F2")
        expect(page.locator(REFUSED)).to_contain_text("Not enough stock")
        assert ledger_level(shop, page, jam, place) == (4, 0, 0), "a refused exchange returns nothing"
        intercept(page, "**/v1/exchanges*", lambda route: (route.fetch(), route.abort()), times=1)
        page.keyboard.press("F9")
        expect(page.locator('.told[data-kind="unknown"]')).to_be_visible()
        page.reload()
        page.get_by_role("button", name="Try again").click()
        expect(page.locator(DONE)).to_contain_text(re.compile("Exchange complete.*Refund €2.99.*Cash €2.99"))

        # The same product for the same price: no money changes hands.
        read(barcode, tea)
        page.get_by_label("Condition").select_option("Damaged")
        page.get_by_role("button", name="Exchange").click()
        read(tea)
        page.keyboard.press("F2")
        expect(page.locator(DONE)).to_contain_text("Total €0.00")
        expect(takings(page)).to_contain_text(re.compile("^Cash €5.50.?Total €5.50"))
        assert [ledger_level(shop, page, sku, place) for sku in (jam, tea)] == [(5, 0, 0), (19, 1, 0)]
        assert [row["kind"] for row in ledger_rows(shop, page, sku=jam)].count("RETURN") == 1
