"""A day across two stores and the web, after which the tills' takings and the journal agree to the cent."""
import json
import re
import time
import urllib.request

from playwright.sync_api import expect

from checks import asking
from checks.harness import check, eventually
from checks.store_agent import Link
from pages.carts import check_out, hold
from pages.shop import ready
from pages.till import NOTICED_MS, Scanner, agree, rights, till_at
from pages.tillday import DONE, REFUSED, ledger_rows
from pages.tillorders import assert_readable, card_of, takings
from pages.tillreturns import barcode_hash, new_store, print_receipt, sell, type_number


def order_on_the_web(shop, sku, place, units):
    """Orders for pick-up at the store, and returns the order's number."""
    with shop.visitor() as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        page.locator(f'.place input[value="{place}"]').press("Space")
        hold(page, units)
        page.get_by_role("link", name="View cart").click()
        return check_out(page)


def node_list(shop, name):
    url = f"http://127.0.0.1:{shop.node.staff_port}/v1/{name}?page_size=500&consistency=linearizable"
    with urllib.request.urlopen(url, timeout=15) as reply:
        return json.load(reply)[name]


def journal_total(rows):
    """Adds up what the rows took, less what they refunded, in cents."""
    total = 0
    for row in rows:
        if "refund" in row:
            total -= row["refund"]["amount"]["amount"]
        elif payment := row.get("fact", {}).get("payment"):
            total += sum(tender["amount"] for tender in payment["tenders"]) - payment["change"]
    return total


def assert_connection(page, state):
    expect(page.locator("#standing")).to_have_attribute("data-state", state, timeout=NOTICED_MS)


def assert_synced(page):
    expect(page.locator("#standing-outbox")).to_have_text("All synced", timeout=NOTICED_MS)


@check
def two_tills_and_the_web_play_a_day_and_the_takings_agree_with_the_journal(shop):
    # Offline, Faro can read Porto's barcodes only if no other store has the same hash.
    taken = {barcode_hash(one["location"]) for one in node_list(shop, "locations")}
    north = new_store(shop, "Porto", lambda digits: digits not in taken)
    south = new_store(shop, "Faro", lambda digits: digits != barcode_hash(north))
    lamp = asking.new_item(shop.node, title="Brass lamp", price=3840)
    mug = asking.new_item(shop.node, title="Stoneware mug", price=1299)
    asking.ask(shop.node, "Receive", lines=[asking.line(sku, place, 20) for sku in (lamp, mug) for place in (north, south)])
    # It is noon at both tills, so that the day doesn't end in the middle of the check.
    noon = f"Etc/GMT{time.gmtime().tm_hour - 12:+d}"
    with (Link(shop.node.rpc_port) as link,
          till_at(shop, north, lamp, timezone_id=noon) as porto,
          till_at(shop, south, lamp, node_ports=[link.port], timezone_id=noon) as faro):
        for page in (porto, faro):
            page.locator("#query").fill("")
            eventually(lambda page=page: rights(page, mug) > 3, 60, "the store has an allotment of mugs")

        # The order keeps its price when the lamp becomes dearer, and is paid at pick-up.
        order = order_on_the_web(shop, lamp, north, 2)
        asking.ask(shop.node, "UpsertItem", sku=lamp, title="Brass lamp", state=1, price=4340, currency="EUR")
        for page in (porto, faro):
            eventually(lambda page=page: page.request.get(f"{page.url}v1/items/{lamp}").json()["price"]["amount"] == 4340, 30, "repriced")
        card = card_of(porto, order)
        expect(card.locator(".payment")).to_have_text("Unpaid: €76.80")
        assert_readable(shop, porto, "day-list")
        card.get_by_role("button", name="Take payment").click()
        porto.get_by_label("Cash given").fill("80")
        assert_readable(shop, porto, "day-payment")
        porto.keyboard.press("F2")
        expect(porto.locator(DONE)).to_contain_text(re.compile("Total €76.80.*Change €3.20"))
        assert_readable(shop, porto, "day-handed-over")
        _, order_barcode = print_receipt(porto)
        expect(porto.locator("#paper")).to_contain_text(re.compile(f"Order {order}.*2 × Brass lamp €76.80"))

        # Three mugs with a discount, whose price doesn't divide by three.
        porto.get_by_role("radio", name="Sell").click()
        Scanner(porto).read(mug, mug, mug)
        porto.get_by_role("button", name="Discount", exact=True).click()
        porto.get_by_role("dialog").get_by_label("Percentage or amount").fill("1,00")
        agree(porto, "Apply")
        mugs_number, mugs_barcode = sell(porto)
        expect(porto.locator(DONE)).to_contain_text("Total €37.97")
        assert_synced(porto)

        # Faro takes back a lamp by the order's number, at the price that was paid, while Porto has the same order open.
        Scanner(porto).read(order_barcode, lamp, lamp)
        expect(porto.locator("#due")).to_have_text("€76.80")
        type_number(faro, order)
        Scanner(faro).read(lamp)
        expect(faro.locator("#due")).to_have_text("€38.40")
        faro.get_by_role("radio", name="Cash").check()
        assert_readable(shop, faro, "day-return")
        faro.keyboard.press("F2")
        expect(faro.locator(DONE)).to_contain_text("Refund €38.40")
        porto.keyboard.press("F2")
        expect(porto.locator(REFUSED)).to_contain_text("Brass lamp: 2 entered, but 1 can be returned")
        expect(porto.locator(".line-left")).to_have_text("sold: 2, returned: 1")
        assert_readable(shop, porto, "day-second-attempt")
        porto.get_by_role("button", name="Clear").click()

        # Faro scans Porto's receipt, and exchanges a mug for a lamp.
        Scanner(faro).read(mugs_barcode, mug)
        expect(faro.get_by_label("Receipt or order number")).to_have_value(mugs_number)
        faro.get_by_role("button", name="Exchange").click()
        Scanner(faro).read(lamp)
        expect(faro.locator("#due")).to_have_text("€30.75")
        faro.get_by_role("radio", name="Card").check()
        assert_readable(shop, faro, "day-exchange")
        faro.keyboard.press("F2")
        expect(faro.locator(DONE)).to_contain_text(re.compile("New products €43.40.*Returned -€12.65.*Total €30.75.*Card €30.75"))
        assert_readable(shop, faro, "day-exchanged")
        _, exchange_barcode = print_receipt(faro)
        expect(faro.locator("#paper")).to_contain_text(re.compile("1 × Brass lamp €43.40.*Return: 1 × Stoneware mug"))

        # Offline, Faro takes payment for an order, and says what it can't check of its own receipt and of Porto's.
        card = card_of(faro, order_on_the_web(shop, mug, south, 1))
        expect(card).to_be_visible()
        link.cut()
        assert_connection(faro, "cut-off")
        card.get_by_role("button", name="Take payment").click()
        faro.keyboard.press("F2")
        expect(faro.locator(DONE)).to_contain_text("Total €12.99")
        Scanner(faro).read(exchange_barcode, lamp)
        expect(faro.locator("#caution")).to_contain_text("can’t check whether these products were returned at another store")
        assert_readable(shop, faro, "day-offline-own")
        faro.keyboard.press("F2")
        expect(faro.locator(DONE)).to_contain_text(re.compile("Refund €43.40.*This return wasn’t checked."))
        Scanner(faro).read(mugs_barcode, mug)
        expect(faro.locator("#caution")).to_contain_text("can’t check this number, what was paid, or whether")
        assert_readable(shop, faro, "day-offline-other")
        faro.keyboard.press("F2")
        faro.get_by_role("dialog").get_by_label("Refund").fill("12.66")
        agree(faro, "Yes, continue")
        expect(faro.locator(DONE)).to_contain_text(re.compile("Refund €12.66.*This return wasn’t checked."))
        assert_readable(shop, faro, "day-offline-returned")
        link.restore()
        assert_connection(faro, "connected")
        assert_synced(faro)

        # The last mug gets the rest of the payment, and then the receipt is used up at both stores.
        Scanner(porto).read(mugs_barcode, mug)
        expect(porto.locator(".line-left")).to_have_text("sold: 3, returned: 2")
        porto.keyboard.press("F2")
        expect(porto.locator(DONE)).to_contain_text("Refund €12.66")
        type_number(faro, mugs_number)
        expect(faro.locator("#caution")).to_have_text("Everything on this receipt has already been returned.")
        Scanner(faro).read(mug)
        expect(faro.locator(REFUSED)).to_contain_text("at most 0 can be returned")
        expect(faro.locator(".do")).to_be_disabled()

        for page, place, shown, cents, lamps, mugs in (
                (porto, north, "€102.11", 7680 + 3797 - 1266, 18, 18),
                (faro, south, "-€50.72", -3840 + 3075 + 1299 - 4340 - 1266, 21, 21)):
            expect(takings(page).locator(".large")).to_have_text(f"Total {shown}")
            rows = ledger_rows(shop, page, location=place, page_size=500)
            assert journal_total(rows) == cents, (place, journal_total(rows), rows)
            assert [asking.level(shop.node, sku, place).on_hand for sku in (lamp, mug)] == [lamps, mugs]
        assert_readable(shop, faro, "day-takings")
        conflicts = node_list(shop, "conflicts")
        assert not [one for one in conflicts if one["location"] in (north, south)], conflicts
