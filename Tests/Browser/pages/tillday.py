"""A shop's day at the till, played with a scanner's timing."""
import datetime
import json
import os
import pathlib
import random
import re
import signal
import subprocess
import time
import zoneinfo

from playwright.sync_api import expect

from checks import asking
from checks.asking import line
from checks.harness import check, eventually
from pages.accessible import assert_accessible
from pages.shop import intercept, started
from pages.till import NOTICED_MS, Scanner, _picture, till, till_at

DONE, REFUSED = '.told[data-kind="done"]', '.told[data-kind="refused"]'


def new_code():
    """Returns 13 digits outside the range of scales' labels."""
    return str(random.randrange(3 * 10**12, 9 * 10**12))


def goods(shop, page, place, title, price, stock, **more):
    """The SKU and the barcode of a new item, once the till knows it."""
    code = new_code()
    sku = asking.new_item(shop.node, title=title, price=price, barcodes=[code], **more)
    if stock:
        asking.ask(shop.node, "Receive", lines=[line(sku, place, stock)])
    eventually(lambda: item(page, code).get("onHand") == stock and (not stock or item(page, code)["allotted"]), 30, "the till has it")
    return sku, code


def item(page, code):
    return page.request.get(f"{page.url}v1/items/{code}").json()


def ledger_rows(shop, page, **filters):
    """Returns the matching rows of the journal, once it has everything that this till booked."""
    eventually(lambda: page.request.get(f"{page.url}v1/status").json()["outboxDepth"] == 0, 60, "the agent has synced")
    url = f"http://127.0.0.1:{shop.node.staff_port}/v1/movements"
    return page.request.get(url, params={**filters, "consistency": "linearizable"}).json()["entries"]


def quantity(page, sku):
    return page.locator(f'.line[data-sku="{sku}"] input')


def by_hand(page, text):
    for key in [*text, "Enter"]:
        page.keyboard.press(key, delay=70)


def seen(shop, page, name):
    assert_accessible(page, name)
    _picture(shop, page, f"till-{name}")


@check
def a_shops_day_at_the_till(shop):
    # Noon there, so that the day doesn't end in the middle of this.
    with till(shop, timezone_id=f"Etc/GMT{time.gmtime().tm_hour - 12:+d}") as (page, tea, place):
        case, unknown = "1" + new_code(), new_code()
        mug, mug_code = goods(shop, page, place, "Stoneware mug, blue, 350 ml", 1290, 10, cases=[f"{case}=6"])
        _, jam_code = goods(shop, page, place, "Fig jam", 499, 5)
        cork, _ = goods(shop, page, place, "Cork coaster", 200, 0)
        expect(page.locator("#store-name")).to_have_text("Porto", timeout=NOTICED_MS)
        page.locator("#query").fill("")
        page.evaluate("window.print = () => {}")
        read, press = Scanner(page).read, page.keyboard.press

        # A delivery in cases.
        page.get_by_role("radio", name="Receive").click()
        read(case, case, "0" + mug_code)
        press("F2")
        expect(page.locator(DONE)).to_contain_text("23 on the shelf now")

        # The scanner alone.
        page.get_by_role("radio", name="Sell").click()
        began = time.monotonic()
        read(tea, mug_code, jam_code, "9900000000000002")
        expect(page.locator(DONE)).to_contain_text("Card €21.39")
        print(f"three items sold in {time.monotonic() - began:.1f} s")

        # An unknown code on something of which the book has none.
        read(unknown)
        expect(page.locator(REFUSED)).to_contain_text(unknown)
        expect(page.locator("#query")).to_have_value("")
        press("F9")
        page.get_by_label("Name or product code").fill(cork)
        expect(page.locator("dialog select")).to_have_value(cork)
        seen(shop, page, "attach")
        press("Enter")
        expect(quantity(page, cork)).to_have_value("1")
        press("F2")
        expect(page.locator(REFUSED)).to_contain_text("1 entered, but 0 available")
        seen(shop, page, "in-hand")
        press("F9")
        expect(page.locator(DONE)).to_contain_text("1 flagged as sold beyond available stock")
        eventually(lambda: item(page, unknown).get("sku") == cork, 30, "the code finds its item")

        for node in shop.cluster.nodes:
            node.process.send_signal(signal.SIGSTOP)
        try:
            read(mug_code, mug_code, jam_code, tea)
            press("F8")
            expect(page.get_by_role("dialog", name="Discount")).to_be_visible()
            by_hand(page, "10%")
            press("F6")
            by_hand(page, "5")
            expect(page.locator(REFUSED)).to_contain_text("is less than the total")
            page.locator("#cash").fill("50")
            seen(shop, page, "paying")
            press("Enter")
            expect(page.locator(DONE)).to_contain_text(re.compile("Total €30.86.*Change €19.14"))
            number = page.locator(".receipt").inner_text()
            assert re.fullmatch(rf"{place}-\d{{6}}-3", number), number
            press("F9")
            receipt = page.locator("#paper svg").get_attribute("aria-label")
            seen(shop, page, "sold")

            read(receipt, jam_code, jam_code)
            expect(page.locator(REFUSED)).to_contain_text("at most 1 can be returned")
            expect(page.locator(".paid")).to_contain_text("Total €30.86")
            seen(shop, page, "return")
            press("F2")
            expect(page.locator(DONE)).to_contain_text("Refund €4.49")
            by_hand(page, number[-8:])
            read(mug_code)
            press("F2")
            expect(page.locator(DONE)).to_contain_text("Refund €11.61")

            # Two people count mugs.
            other = page.context.new_page()
            other.goto(page.url)
            started(other)
            for counter, codes, found in ((other, [case] * 3, 18), (page, [mug_code] * 2, 20)):
                counter.get_by_role("radio", name="Count").click()
                Scanner(counter).read(*codes)
                counter.keyboard.press("F2")
                expect(counter.locator(".differences")).to_contain_text(f"counted {found}, expected 21")
            other.keyboard.press("F2")
            other.get_by_role("dialog").get_by_role("button", name="Adjust stock").click()
            expect(other.locator(REFUSED)).to_contain_text("Someone else has changed the count")
            other.close()
            assert item(page, mug)["onHand"] == 21
            expect(page.locator("#standing")).to_have_attribute("data-state", "cut-off", timeout=NOTICED_MS)
            seen(shop, page, "count")
            press("F2")
            page.get_by_role("dialog").get_by_role("button", name="Adjust stock").click()
            expect(page.locator(DONE)).to_contain_text("20 on the shelf now")
        finally:
            shop.resume_all()

        page.get_by_role("radio", name="Daily totals").click()
        expect(page.locator(".takings")).to_contain_text(re.compile("Card €21.39.*Cash €16.76.*Total €38.15.*€3.43.*beyond available stock 1"))
        expect(page.locator("#standing-outbox")).to_have_text("All synced", timeout=NOTICED_MS)
        seen(shop, page, "takings")
        for width in (58, 80):
            page.get_by_label("Paper").select_option(str(width))
            page.get_by_role("button", name="Print payment barcodes").click()
            box, = re.findall(rb"/MediaBox \[0 0 ([\d.]+)", page.pdf(prefer_css_page_size=True))
            assert round(float(box) / 72 * 25.4) == width, box
        told = page.request.get(f"http://127.0.0.1:{shop.node.staff_port}/v1/movements?sku={mug}&consistency=linearizable").json()
        assert f'"receipt": "{number}"' in json.dumps(told), told


@check
def no_mishap_of_a_scanner_happens_at_the_till(shop):
    with till(shop, stock=500) as (page, tea, place):
        jam, code = goods(shop, page, place, "Fig jam", 499, 500)
        read, chance = Scanner(page).read, random.Random(1)

        def focus_anywhere():
            page.evaluate("""(where) => {
              const all = [...document.querySelectorAll("a, main, :is(button, input, select):enabled")].filter((one) => one.checkVisibility());
              all[Math.floor(where * all.length)].focus();
            }""", chance.random())

        read(tea)
        for _ in range(20):
            plus = page.get_by_role("button", name="Increase quantity of Green tea")
            for count, mishap in enumerate((quantity(page, tea).focus, plus.click, focus_anywhere), 1):
                mishap()
                read(code)
                expect(quantity(page, jam)).to_have_value(str(count))
                expect(page.locator("#query")).to_be_focused()
            expect(quantity(page, tea)).to_have_value("2")
            page.locator(".do").click()
            focus_anywhere()
            read(tea)
            expect(quantity(page, tea)).to_have_value("1")
        assert [item(page, sku)["onHand"] for sku in (tea, jam)] == [460, 440]

        # A scanner as slow as a hand; and a scan's Enter doesn't answer a question.
        page.get_by_role("radio", name="Receive").click()
        read(tea)
        page.keyboard.press("F7")
        by_hand(page, code)
        expect(page.locator(REFUSED)).to_contain_text("The quantity of Green tea wasn’t changed")
        page.keyboard.press("F7")
        by_hand(page, "5000")
        page.keyboard.press("F2")
        page.get_by_role("button", name="Yes, continue").focus()
        seen(shop, page, "really")
        read(tea)
        expect(quantity(page, tea)).to_have_value("5001")
        page.keyboard.press("F2")
        page.get_by_role("button", name="Yes, continue").click()
        expect(page.locator(DONE)).to_contain_text("5,461 on the shelf now")


@check
def a_sale_by_keyboard_whose_answer_is_lost_is_made_once_at_the_till(shop):
    with till(shop) as (page, tea, place):
        asking.new_item(shop.node, title="Medlar", price=0, currency="")
        eventually(lambda: page.request.get(f"{page.url}v1/items?q=medlar").json()["items"], 30, "the till has it")
        page.keyboard.press("Enter")
        by_hand(page, "medlar")
        page.keyboard.press("F2")
        expect(page.get_by_role("dialog", name="Enter the price of Medlar")).to_be_visible()
        by_hand(page, "1,5")
        for key in ("F4", "F2"):
            page.keyboard.press(key)
        expect(page.locator(REFUSED)).to_be_visible()
        intercept(page, "**/v1/sales*", lambda route: (route.fetch(), route.abort()), times=1)
        page.keyboard.press("F9")
        expect(page.locator('.told[data-kind="unknown"]')).to_be_visible()
        page.reload()
        expect(page.locator(".do")).to_be_disabled()
        page.keyboard.press("F9")
        expect(page.locator(DONE)).to_contain_text("Card €5.00")
        assert item(page, tea)["onHand"] == 19


#: From a scan's Enter until the frame that has its line.
TIMED = """() => {
  window.times = [];
  let entered;
  addEventListener("keydown", () => { entered = performance.now(); }, true);
  new MutationObserver(() => requestAnimationFrame(() => times.push(performance.now() - entered)))
    .observe(document.getElementById("lines"), { childList: true });
}"""


@check
def each_scan_finds_its_line_among_many_products_at_the_till(shop):
    """Prints how long it takes; TILL_PRODUCTS says among how many."""
    codes = range(9_100_000_000_000, 9_100_000_000_000 + int(os.environ.get("TILL_PRODUCTS", 10)))
    file = pathlib.Path(shop.node.directory) / "products.csv"
    file.write_text("sku,title,price,currency,barcodes\n" + "".join(f"z{code},Product number {code},1.99,EUR,{code}\n" for code in codes))
    subprocess.run([shop.cluster.binary, "import", "items", file, "--node", f"127.0.0.1:{shop.node.rpc_port}"], check=True, capture_output=True)
    with till(shop) as (page, _, _):
        page.locator("#query").fill("")
        page.evaluate(TIMED)
        scanner = Scanner(page)
        for code in random.Random(1).sample(codes, min(100, len(codes))):
            scanner.read(str(code))
            page.wait_for_timeout(300)
            expect(page.locator(".line").last).to_contain_text(str(code))
        times = sorted(page.evaluate("times"))
        print(f"{len(times)} scans among {len(codes)} products: median {times[len(times) // 2]:.0f} ms, "
              f"95 % {times[len(times) * 95 // 100]:.0f} ms, slowest {times[-1]:.0f} ms")


@check
def a_till_in_another_time_zone_uses_its_stores_day(shop):
    # These two zones never have the same date.
    store_zone, browser_zone = zoneinfo.ZoneInfo("Pacific/Kiritimati"), "Pacific/Pago_Pago"
    sku = asking.new_item(shop.node, title="Green tea", price=350)
    place = asking.new_location(shop.node, name="Porto", time_zone=store_zone.key)
    asking.ask(shop.node, "Receive", lines=[line(sku, place, 5)])
    before = datetime.datetime.now(store_zone).date()
    with till_at(shop, place, sku, timezone_id=browser_zone) as page:
        expect(page.locator("#store-name")).to_have_text("Porto", timeout=NOTICED_MS)
        page.get_by_role("radio", name="Daily totals").click()
        assert page.locator("input[type=date]").input_value() in {str(before), str(datetime.datetime.now(store_zone).date())}
