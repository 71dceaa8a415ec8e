"""Orders at the till: paid or unpaid, and handed over whole or in part."""
import pathlib
import re
import signal
from urllib.parse import urlparse

from playwright.sync_api import expect

from checks import asking
from checks.harness import check, eventually
from pages.accessible import assert_accessible, narrow_enough
from pages.shop import intercept, speak
from pages.till import NOTICED_MS, Scanner, agree, till
from pages.tillday import DONE, REFUSED, goods, item, quantity
from pages.tilltransfers import ledger_level, record_writes


def assert_readable(shop, page, name):
    """Checks the screen on a phone and on a laptop. With BROWSER_SHOTS, it keeps a picture of each, in both languages."""
    # A question is worded when it opens, and its page can't be clicked.
    languages = ("pt-BR", "en") if shop.shots and not page.get_by_role("dialog").count() else (None,)
    for language in languages:
        if language:
            speak(page, language)
        for width, height in ((360, 740), (1280, 800)):
            page.set_viewport_size({"width": width, "height": height})
            assert_accessible(page, name)
            narrow_enough(page, name)
            if shop.shots:
                page.screenshot(path=pathlib.Path(shop.shots) / f"till-{name}-{page.locator('html').get_attribute('lang')}-{width}.png")


def place_order(shop, place, quantities, is_paid=False, **confirmation):
    """Returns the id and the number of a new order."""
    number = asking.new_name("A")
    lines = [asking.line(sku, place, units) for sku, units in quantities.items()]
    order = asking.reserve(shop.node, "", place, 0, lines=lines).reservation_id
    asking.ask(shop.node, "Confirm", reservation_id=order, order_reference=number, **confirmation)
    if is_paid:
        mark_paid(shop, order)
    return order, number


def mark_paid(shop, order):
    asking.ask(shop.node, "MarkPaid", reservation_id=order, payment_reference=asking.new_name("pay"))


def card_of(page, number):
    page.get_by_role("radio", name="Pick-ups").click()
    return page.locator(".waiting", has_text=number)


def takings(page):
    page.get_by_role("radio", name="Daily totals").click()
    return page.locator(".takings")


@check
def the_till_takes_payment_for_each_part_of_an_order_once_and_cancels_the_rest(shop):
    with till(shop) as (page, tea, place):
        jam, _ = goods(shop, page, place, "Fig jam", 499, 5)
        _, number = place_order(shop, place, {tea: 4})
        card = card_of(page, number)
        card.get_by_role("button", name="Take payment").click()
        expect(page.locator("#due")).to_have_text("€14.00")
        Scanner(page).read(jam)
        expect(page.locator(REFUSED)).to_contain_text("Fig jam: this order has 0 to hand over.")
        quantity(page, tea).fill("1")
        intercept(page, "**/fulfill*", lambda route: (route.fetch(), route.abort()), times=1)
        page.keyboard.press("F2")
        expect(page.get_by_role("dialog")).to_contain_text("3 × Green tea €10.50")
        assert_readable(shop, page, "order-rest")
        agree(page, "Hand over")
        expect(page.locator('.told[data-kind="unknown"]')).to_be_visible()
        page.reload()
        page.get_by_role("button", name="Try again").click()
        expect(page.locator(DONE)).to_contain_text(re.compile("Part of the order handed over.*Total €3.50"))
        expect(card.locator(".payment")).to_have_text("Unpaid: €10.50")

        card.get_by_role("button", name="Take payment").click()
        quantity(page, tea).fill("2")
        quantity(page, tea).press("Enter")
        Scanner(page).read("9900000000000002")
        page.get_by_role("dialog").get_by_label("These products").select_option("Cancel them")
        agree(page, "Hand over")
        expect(page.locator(DONE)).to_contain_text(re.compile("Card €7.00.*The rest of the order is cancelled."))
        expect(card).to_have_count(0)
        expect(takings(page)).to_contain_text(re.compile("Cash €3.50.*Card €7.00.*Total €10.50"))
        assert ledger_level(shop, page, tea, place) == (17, 0, 0)
        assert asking.level(shop.node, tea, place).reserved == 0


@check
def no_order_leaves_the_till_unpaid_without_a_question_or_is_paid_twice(shop):
    with till(shop) as (page, tea, place):
        (late, late_number), (_, unpaid_number) = (place_order(shop, place, {tea: 2}) for _ in range(2))
        _, paid_number = place_order(shop, place, {tea: 2}, is_paid=True)
        writes = record_writes(page)
        expect(card_of(page, paid_number).locator(".payment")).to_have_text("Paid")
        assert_readable(shop, page, "orders")
        card_of(page, paid_number).get_by_role("button", name="Only a part").click()
        expect(page.locator("#pay")).to_be_hidden()
        quantity(page, tea).fill("1")
        page.keyboard.press("F2")
        expect(page.get_by_role("dialog")).to_contain_text("ask head office to refund €3.50")
        agree(page, "Cancel")
        page.get_by_role("button", name="Back").click()

        card_of(page, unpaid_number).get_by_role("button", name="Hand over unpaid").click()
        page.keyboard.press("F2")
        expect(page.get_by_role("dialog")).to_contain_text(f"Hand over order {unpaid_number} without payment?")
        assert writes == [], writes
        agree(page, "Yes, continue")
        expect(page.locator(DONE)).to_contain_text("Order handed over")

        # The customer pays online while the till has the order open.
        card_of(page, late_number).get_by_role("button", name="Take payment").click()
        expect(page.locator("#due")).to_have_text("€7.00")
        with page.expect_response(lambda reply: urlparse(reply.url).path == "/v1/pickups"
                                  and all(one["paid"] for one in reply.json()["pickups"])):
            mark_paid(shop, late)
        page.keyboard.press("F2")
        expect(page.locator(REFUSED)).to_contain_text("Don’t take payment again.")
        card_of(page, late_number).get_by_role("button", name="Hand over").click()
        expect(page.locator(DONE)).to_contain_text("16 on the shelf now")
        expect(takings(page)).to_contain_text("Sales 0")


@check
def an_order_without_a_recorded_price_is_paid_at_the_tills_price(shop):
    with till(shop) as (page, _, place):
        jam, _ = goods(shop, page, place, "Fig jam", 0, 5, currency="")
        _, number = place_order(shop, place, {jam: 2})
        card = card_of(page, number)
        expect(card.locator(".payment")).to_have_text("Unpaid, no recorded price")
        asking.ask(shop.node, "UpsertItem", sku=jam, title="Fig jam", state=1, price=499, currency="EUR")
        eventually(lambda: item(page, jam)["price"], 30, "the agent knows the price")
        card.get_by_role("button", name="Take payment").click()
        expect(page.locator("#guide")).to_contain_text("cost today’s price")
        page.keyboard.press("F2")
        expect(page.locator(DONE)).to_contain_text("Total €9.98")
        Scanner(page).read(page.locator(f"{DONE} .receipt").inner_text(), jam)
        expect(page.locator("#due")).to_have_text("€4.99")


@check
def an_offline_till_finds_an_order_by_name_and_reports_its_goods_as_not_found(shop):
    with till(shop, flags=("--patience", "2s")) as (page, tea, place):
        _, number = place_order(shop, place, {tea: 3}, is_paid=True, recipient={"name": "João Conceição", "contact": "joao@example.com"})
        _, other = place_order(shop, place, {tea: 1})
        expect(card_of(page, other)).to_be_visible()
        eventually(lambda: item(page, tea)["allotted"] == 16, 30, "the till may sell all units that no order has")
        for node in shop.cluster.nodes:
            node.process.send_signal(signal.SIGSTOP)
        try:
            expect(page.locator("#standing")).to_have_attribute("data-state", "cut-off", timeout=NOTICED_MS)
            page.get_by_label("Find an order").fill("conceicao")
            card = page.locator(".waiting")
            expect(card).to_have_count(1)
            card.get_by_role("button", name=f"Not found: Order {number}").click()
            page.get_by_label("Green tea: not found, of 3").fill("2")
            assert_readable(shop, page, "not-found-question")
            agree(page, "Report as not found")
            expect(page.locator(DONE)).to_contain_text(re.compile("2 × Green tea.*off sale.*choose another store.*online again"))
            expect(card.locator(".caution")).to_contain_text("At risk. Not found: 2 × Green tea.")
            expect(card.get_by_role("listitem")).to_have_text("1 × Green tea")
            assert_readable(shop, page, "not-found")
            Scanner(page).read(tea)
            page.keyboard.press("F2")
            expect(page.locator(REFUSED)).to_contain_text("0 in stock (20 on the shelf − 18 damaged or missing − 2 reserved)")
        finally:
            shop.resume_all()
        expect(page.locator("#standing-outbox")).to_have_text("All synced", timeout=NOTICED_MS)
        assert ledger_level(shop, page, tea, place) == (20, 18, 0)
        assert asking.level(shop.node, tea, place).reserved == 2
