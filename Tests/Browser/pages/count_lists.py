"""The daily count list at the till and in the back office, and the reports that come of it."""
import re
import signal

from playwright.sync_api import expect

from checks import asking
from checks.harness import check, eventually
from pages.office import PHONE, cell, office, row
from pages.till import NOTICED_MS, Scanner, till
from pages.tilltransfers import assert_fits_wide_and_narrow, ledger_level


def current(page):
    """Returns the SKU that the page asks for."""
    return page.locator(".count-panel").get_attribute("data-sku")


def enter(page, counted):
    """Saves a number, and returns the server's result once the page has taken it in."""
    panel = page.locator(".count-panel").element_handle()
    page.locator(".count-panel input").fill(str(counted))
    with page.expect_response("**/v1/count-list/counts") as answer:
        page.keyboard.press("Enter")
    page.wait_for_function("(panel) => !panel.isConnected", arg=panel)
    return answer.value.json()["result"]


@check
def a_days_list_is_counted_blind_at_an_offline_till_while_another_till_sells(shop):
    with till(shop, viewport={"width": 390, "height": 844}) as (page, tea, place):
        shelf = {tea: 20, **{asking.new_item(shop.node, title=f"Cup {number}", price=100): 20 for number in range(24)}}
        asking.ask(shop.node, "Receive", lines=[asking.line(sku, place, 20) for sku in shelf if sku != tea])
        eventually(lambda: all(page.request.get(f"{page.url}v1/items/{sku}").json().get("allotted") == 20 for sku in shelf),
                   60, "the store may sell everything")
        entries = eventually(lambda: (found := page.request.get(f"{page.url}v1/count-list").json().get("entries", []))
                             and len(found) == 20 and found, 30, "the agent has the list")
        listed = [entry["sku"] for entry in entries]
        assert all(set(entry) == {"sku", "name", "reason", "why", "lastCounted", "isCounted"} for entry in entries), entries
        # Nobody saw these go: one unit of the first item, and most of the second.
        shelf[listed[0]], shelf[listed[1]] = 19, 4
        other = page.context.new_page()
        other.goto(page.url)

        def sell(sku):
            other.locator("#query").fill(sku)
            other.locator("#query").press("Enter")
            expect(other.locator(".line")).to_have_count(1)
            other.locator(".do").click()
            expect(other.locator(".line")).to_have_count(0)
            shelf[sku] -= 1

        for node in shop.cluster.nodes:
            node.process.send_signal(signal.SIGSTOP)
        try:
            expect(page.locator("#standing")).to_have_attribute("data-state", "cut-off", timeout=NOTICED_MS)
            page.locator("#query").fill("")
            page.get_by_role("radio", name="Daily list").click()
            expect(page.locator(".count-progress")).to_have_text("0 of 20 counted today")
            Scanner(page).read(next(sku for sku in shelf if sku not in listed))
            expect(page.locator(".count-complaint")).to_contain_text("isn’t waiting on today’s list")
            Scanner(page).read(listed[0])
            results = {}
            for number, sku in enumerate(listed):
                assert current(page) == sku
                seen = shelf[sku]
                # The other till sells this product just after it was counted, just before, or another product.
                if number % 4 >= 2:
                    sell(sku)
                    seen = seen if number % 4 == 2 else shelf[sku]
                elif number < 19:
                    sell(listed[-1])
                results[sku] = [enter(page, seen)]
                while results[sku][-1] != "BOOKED":
                    expect(page.locator("[data-again] .count-guide")).to_contain_text("Not saved yet")
                    if number == 1:
                        assert_fits_wide_and_narrow(shop, page, "count-list")
                    results[sku].append(enter(page, shelf[sku]))
            expect(page.locator(".count-progress")).to_have_text("Today’s list is done. Thank you.")
        finally:
            shop.resume_all()
        assert [results[sku] for sku in listed[:5]] == [
            ["BOOKED"], ["LARGE_DIFFERENCE", "BOOKED"], ["STOCK_MOVED", "BOOKED"], ["STOCK_MOVED", "BOOKED"], ["BOOKED"]], results
        expect(page.locator("#standing-outbox")).to_have_text("All synced", timeout=NOTICED_MS)
        assert {sku: ledger_level(shop, page, sku, place)[0] for sku in shelf} == shelf
        page.get_by_role("button", name="Refresh").click()
        expect(page.locator(".count-entries [data-counted]")).to_have_count(20)


@check
def a_section_at_the_till_does_not_book_what_the_list_has_booked_since_its_first_scan(shop):
    with till(shop, stock=12) as (page, tea, place):
        page.get_by_role("radio", name="Count").click()
        Scanner(page).read(*[tea] * 10)
        expect(page.get_by_label("Good units of Green tea")).to_have_value("10")
        page.get_by_role("radio", name="Daily list").click()
        expect(page.locator(".item-stock")).to_be_hidden()
        page.locator(".count-entries button").click()
        assert enter(page, 10) == "BOOKED"
        page.get_by_role("radio", name="Count").click()
        page.locator(".do").click()
        expect(page.locator(".differences")).to_contain_text("With a difference: 0.")
        assert ledger_level(shop, page, tea, place)[0] == 10


@check
def a_count_in_the_office_leaves_out_what_somebody_has_counted_since(shop):
    with office(shop) as chain, chain.visit("/counts/lisbon") as page:
        book = {sku: chain.level("lisbon", sku)["onHand"] for sku in ("tea", "mug")}
        for sku, units in book.items():
            row(page, sku).locator("input").fill(str(units - 2))
            page.keyboard.press("Tab")
        page.get_by_role("button", name="Review").click()
        expect(page.locator("tbody tr")).to_have_count(2)
        chain.post("/v1/counts", {"location": "lisbon", "lines": [{"sku": "tea", "counted": book["tea"] - 2, "book": book["tea"]}]})
        page.get_by_role("button", name="Book").click()
        expect(page.get_by_text("Somebody has counted Green tea since you did")).to_be_visible()
        expect(page.locator("tbody tr")).to_have_count(1)
        page.get_by_role("button", name="Book").click()
        expect(page).to_have_url(re.compile(r"/office/counts$"))
        assert {sku: chain.level("lisbon", sku)["onHand"] + 2 for sku in book} == book


@check
def the_office_counts_a_list_and_shows_accuracy_last_counts_and_lost_sales(shop):
    with office(shop) as chain:
        entries = chain.get("/v1/count-list?location=lisbon&consistency=linearizable")["entries"]
        book = {entry["sku"]: chain.level("lisbon", entry["sku"])["onHand"] for entry in entries}
        assert len(entries) >= 2 and all(entry["reason"] == "RANDOM" for entry in entries), entries
        first = entries[0]["sku"]
        with chain.visit("/counts/lisbon/list") as page:
            page.locator(f'li[data-sku="{first}"] button').click()
            assert enter(page, book[first] + 30) == "LARGE_DIFFERENCE"
            chain.assert_readable(page, "count-list")
            assert enter(page, book[first] + 30) == "BOOKED"
            second = current(page)
            chain.sell("lisbon", second, 1)
            chain.post("/v1/receipts", {"location": "lisbon", "lines": [{"sku": second, "quantity": 1}]})
            assert enter(page, book[second] - 1) == "STOCK_MOVED"
            for entry in entries[1:]:
                assert (current(page), enter(page, book[entry["sku"]])) == (entry["sku"], "BOOKED")
            expect(page.locator(".count-progress")).to_have_text("Today’s list is done. Thank you.")
            assert {sku: chain.level("lisbon", sku)["onHand"] for sku in book} == {**book, first: book[first] + 30}

            chain.open(page, "/reports/accuracy")
            expect(cell(page, "lisbon", "Records that are right")).to_have_text(f"{1 - 1 / len(entries):.0%}")
            expect(cell(page, "lisbon", "Margin of error")).to_have_text(re.compile(r"^\d+% to 9\d%$"))
            expect(cell(page, "porto", "Records that are right")).to_have_text("–")
            chain.assert_well_made(page, "accuracy")
            chain.open(page, "/reports/accuracy?by=week")
            expect(page.locator(".plot-bar")).to_have_count(1)
            chain.open(page, f"/stock/product/{first}")
            expect(page.get_by_role("table", name="Last counted").locator(f'[data-key="{first}@lisbon"]')).not_to_contain_text("Never")

            sale = {"location": "porto", "lines": [{"sku": "tea", "quantity": chain.level("porto", "tea")["onHand"] + 2}]}
            assert chain.request("/v1/sales", sale)[0] == 409
            price = chain.get("/v1/items/tea")["price"]["amount"]
            chain.open(page, "/reports/lost-sales")
            expect(cell(page, "porto/SOLD_OUT/REFUSED", "Value")).to_have_text(f"€{2 * price / 100:.2f}")
            chain.assert_well_made(page, "lost-sales")
        for path, key in (("accuracy", "lisbon"), ("lost-sales", "SOLD_OUT")):
            with chain.visit(f"/reports/{path}", viewport=PHONE, locale="pt-BR") as phone:
                expect(row(phone, key)).to_be_visible()
                chain.assert_well_made(phone, path)
