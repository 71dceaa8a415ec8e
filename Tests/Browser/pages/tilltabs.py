"""Each tab of the till has its own basket, and no quantity field books a number that nobody meant."""
from playwright.sync_api import expect

from checks.harness import check
from pages.shop import started
from pages.till import Scanner, till
from pages.tillday import DONE, REFUSED, goods, ledger_rows, new_code, quantity
from pages.tilltransfers import assert_fits_wide_and_narrow, record_writes, send_to

NOT_WHOLE = ("0,350", "0.350", "1.000", "1,000", "0350", "1e2", "-3", "2 3", "")


def open_tab(page, name):
    page.get_by_role("radio", name=name).click()
    expect(page.locator("#modes").get_by_role("radio", checked=True)).to_contain_text(name.rstrip(" 0123456789"))


def type_into(field, text):
    """Presses each key, because a browser filters keys that `fill` would pass on."""
    field.fill("")
    field.press_sequentially(text, delay=70)


@check
def each_tab_of_the_till_books_only_its_own_basket(shop):
    with till(shop) as (page, tea, place):
        jam, _ = goods(shop, page, place, "Fig jam", 499, 5)
        read, writes = Scanner(page).read, record_writes(page)
        read(tea, tea)
        for tab in ("Return", "Count", "Damaged", "Receive"):
            open_tab(page, tab)
            expect(page.locator(".line")).to_have_count(0)
        read(jam)
        number = page.get_by_label("Delivery note or invoice number")
        number.focus()
        read("NF-2026-77")
        expect(number).to_have_value("NF-2026-77")
        number.fill("Guia nº 15")
        page.keyboard.press("F2")
        expect(page.locator(REFUSED)).to_contain_text("letters without accents")
        number.fill("GR 2026/15")

        # A scan under a tab that has no basket continues the sale.
        open_tab(page, "Daily totals")
        read(tea)
        expect(quantity(page, tea)).to_have_value("3")
        page.reload()
        open_tab(started(page), "Receive 1")
        assert_fits_wide_and_narrow(shop, page, "receive")
        page.keyboard.press("F2")
        expect(page.locator(DONE)).to_contain_text("Document GR-2026/15")
        open_tab(page, "Sell 1")
        page.keyboard.press("F2")
        expect(page.locator(DONE)).to_contain_text("Total €10.50")
        booked = [(path, [(line["sku"], line["quantity"]) for line in body["lines"]]) for path, body in writes]
        assert booked == [("receipts", [(jam, 1)]), ("sales", [(tea, 3)])], booked
        assert [row["kind"] for row in ledger_rows(shop, page, document="GR-2026/15")] == ["RECEIVE"]


@check
def no_quantity_field_of_the_till_accepts_a_fraction(shop):
    with till(shop) as (page, tea, place):
        send_to(shop, place, {tea: 400})
        read, writes = Scanner(page).read, record_writes(page)

        def assert_refused(field, texts=("0,350",)):
            for text in texts:
                type_into(field, text)
                page.locator(".do").click()
                expect(page.locator(REFUSED)).to_contain_text("Enter a whole number")
                expect(field).to_be_focused()
                expect(field).to_have_value(text)

        def assert_question_refuses(label):
            field = page.get_by_role("dialog").get_by_label(label)
            type_into(field, "0,350")
            field.press("Enter")
            assert field.evaluate("field => field.validationMessage").startswith("Enter a whole number")
            page.get_by_role("dialog").get_by_role("button", name="Cancel").click()

        read(tea)
        assert_refused(quantity(page, tea), (*NOT_WHOLE, "0"))
        assert_fits_wide_and_narrow(shop, page, "fraction")
        read("9900000000000001")
        expect(page.locator(REFUSED)).to_have_text("Correct the marked quantity first.")
        for tab in ("Count", "Receive", "Damaged"):
            open_tab(page, tab)
            read(tea)
            assert_refused(page.get_by_role("spinbutton").last)
        read(new_code())
        page.get_by_role("button", name="Link to a product").click()
        assert_question_refuses("Units per scan")
        open_tab(page, "Transfers 1")
        page.get_by_role("button", name="Scan to receive").click()
        assert_refused(page.get_by_label("Good units of Green tea"))
        page.get_by_label("Good units of Green tea").fill("2")
        page.keyboard.press("F2")
        assert_question_refuses("How many are lost")
        assert writes == [], writes
