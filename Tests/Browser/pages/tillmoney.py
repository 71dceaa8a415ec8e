"""Split payments, discounts on one line and the list of receipts, compared with a tally that is kept by hand."""
import re
import signal
import time

from playwright.sync_api import Page, expect

from checks import asking
from checks.harness import check, eventually
from pages.shop import Shop
from pages.till import Scanner, agree, till
from pages.tillday import DONE, REFUSED, goods, ledger_rows
from pages.tillorders import assert_readable, takings

#: A zone in which it is noon, so that no day ends during a check.
NOON = f"Etc/GMT{time.gmtime().tm_hour - 12:+d}"


def split(page: Page, amount: str, method: str, rest: str) -> None:
    page.keyboard.press("F3")
    page.get_by_label("Amount of this part").fill(amount)
    page.get_by_label("This part by").select_option(method)
    page.get_by_label("The rest by").select_option(rest)
    agree(page, "Apply")


def return_from_list(page: Page, number: str, sku: str) -> None:
    page.get_by_role("radio", name="Receipts").click()
    page.get_by_role("button", name=f"Return: {number}", exact=True).click()
    expect(page.get_by_label("Receipt or order number")).to_have_value(number)
    Scanner(page).read(sku)


@check
def a_split_payment_and_a_discount_on_one_line_add_up_everywhere(shop: Shop) -> None:
    with till(shop, timezone_id=NOON) as (page, _, place):
        page.evaluate("window.print = () => {}")
        jeans, _ = goods(shop, page, place, "Jeans", 16000, 5, options=[{"name": "Size", "value": "40"}], product=asking.new_name("jeans"))
        socks, _ = goods(shop, page, place, "Socks", 3500, 5)
        page.locator("#query").fill("")
        Scanner(page).read(socks, socks, jeans)
        page.keyboard.press("Shift+F8")
        dialog = page.get_by_role("dialog", name="Discount on Jeans · 40")
        dialog.get_by_label("Percentage or amount").fill("160,01")
        agree(page, "Apply")
        dialog.get_by_label("Percentage or amount").fill("30")
        dialog.get_by_label("Reason").select_option("Damaged goods")
        agree(page, "Apply")
        # 2 × 35 + 160 − 30 = 200: 150 by Pix, and 50 from a note of 100.
        expect(page.locator(".line-sum")).to_have_text(["€70.00", "€130.00"])
        split(page, "150", "Pix", "Cash")
        page.get_by_label("Cash given").fill("100")
        expect(page.locator("#change")).to_have_text("Change €50.00")
        assert_readable(shop, page, "split")
        page.get_by_role("button", name="Remove Socks").click()
        page.keyboard.press("F2")
        expect(page.locator(REFUSED)).to_contain_text("The parts add up to more than the total")
        Scanner(page).read(socks, socks)
        page.keyboard.press("F2")
        expect(page.locator(DONE)).to_contain_text(re.compile(
            r"\(Jeans · 40\) -€30.00.*Total €200.00.*Pix €150.00.*Cash €100.00.*Change €50.00"))
        number = page.locator(f"{DONE} .receipt").inner_text()
        payment = ledger_rows(shop, page, sku=jeans)[0]["fact"]["payment"]
        assert payment["discounts"] == [{"label": "damaged", "amount": 3000, "sku": jeans}], payment

        # The ledger prices this return: the full 35, of which a quarter was cash.
        return_from_list(page, number, socks)
        expect(page.locator("#parts")).to_have_text(re.compile("Cash €8.75.*Pix €26.25"))
        page.keyboard.press("F2")
        expect(page.locator(DONE)).to_contain_text(re.compile("Refund €35.00.*Cash €8.75.*Pix €26.25"))

        for node in shop.cluster.nodes:
            node.process.send_signal(signal.SIGSTOP)
        try:
            # The agent prices this one: 130 for the jeans, against new ones for 160 less 10%.
            return_from_list(page, number, jeans)
            expect(page.locator("#due")).to_have_text("€130.00")
            page.keyboard.press("F8")
            Scanner(page).read(jeans)
            page.get_by_role("button", name="Discount on Jeans").click()
            page.get_by_label("Percentage or amount").fill("10%")
            agree(page, "Apply")
            split(page, "4", "Voucher", "Card")
            page.keyboard.press("F2")
            expect(page.locator(DONE)).to_contain_text(re.compile("Total €14.00.*Voucher €4.00.*Card €10.00"))
            page.get_by_role("radio", name="Receipts").click()
            listed = "Exchange +€14.00", "Return +-€35.00", "Sale +€200.00"
            expect(page.locator(".receipts .row")).to_have_text([re.compile(text) for text in listed])
            page.reload()
            page.evaluate("window.print = () => {}")
            page.get_by_role("button", name=f"Print: {number}", exact=True).click()
            expect(page.locator("#paper")).to_contain_text(re.compile(f"1 × Jeans · 40 €160.00.*-€30.00.*Change €50.00.*{number}"))
        finally:
            shop.resume_all()
        assert_readable(shop, page, "receipts")
        expect(takings(page)).to_contain_text(re.compile(
            "Pix €123.75.*Cash €41.25.*Voucher €4.00.*Card €10.00.*Total €179.00.*Damaged goods €30.00.*Promotion €16.00"))

        def reported() -> dict[str, list[int]]:
            url = f"http://127.0.0.1:{shop.node.staff_port}/v1/reports/sales"
            rows = page.request.get(url, params={"by": "product", "location": place}).json().get("rows", [])
            return {row["sku"]: [row["money"][0][name] for name in ("gross", "discounts", "refunds")] for row in rows}

        eventually(lambda: reported() == {jeans: [32000, 4600, 13000], socks: [7000, 0, 3500]}, 45, "the report agrees with the tally")


@check
def a_days_receipts_are_listed_page_by_page(shop: Shop) -> None:
    with till(shop, stock=40, timezone_id=NOON) as (page, tea, _):
        page.get_by_role("radio", name="Receipts").click()
        expect(page.locator("#view")).to_contain_text("No receipts on this day.")
        day = page.get_by_role("textbox", name="Date").input_value()
        payment = {"day": day, "currency": "EUR", "tenders": [{"label": "CARD", "amount": 350}]}
        for count in range(22):
            sale = {"lines": [{"sku": tea, "quantity": 1}], "payment": payment}
            assert page.request.post(f"{page.url}v1/sales", data=sale, headers={"Idempotency-Key": f"sale-{count}"}).ok
        page.get_by_role("button", name="Refresh").click()
        expect(page.locator(".receipts li")).to_have_count(20)
        page.get_by_role("button", name="Show older receipts").click()
        expect(page.locator(".receipts .muted")).to_have_text([re.compile(f"-{counter} · Card$") for counter in range(22, 0, -1)])
        expect(page.get_by_role("button", name="Show older receipts")).to_be_hidden()


@check
def the_till_takes_names_amounts_and_clicks_as_people_give_them(shop: Shop) -> None:
    with till(shop) as (page, _, place):
        coat, _ = goods(shop, page, place, "Calça de couro", 132980, 5)
        page.locator("#query").fill("calca couro")
        page.locator(f'.item[data-sku="{coat}"]').click()
        split(page, "1,000", "CARD", "CASH")
        page.locator("#cash").fill("400")
        expect(page.locator("#change")).to_contain_text("€70.20")

        # The second click of a double click lands on whatever the closed dialog has uncovered.
        page.keyboard.press("F8")
        page.get_by_role("dialog").get_by_role("button", name="Cancel").click()
        voucher = page.get_by_role("radio", name="Voucher")
        box = voucher.bounding_box()
        page.mouse.move(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
        page.mouse.down(click_count=2)
        page.mouse.up(click_count=2)
        expect(voucher).not_to_be_checked()
        voucher.click()
        expect(voucher).to_be_checked()

        with page.expect_event("dialog") as asked:
            page.close(run_before_unload=True)
        assert asked.value.type == "beforeunload"
        asked.value.dismiss()
        expect(page.locator(".line")).to_have_count(1)
