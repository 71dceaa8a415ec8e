"""A sale whose outcome is unknown when its tab or its browser closes."""
from playwright.sync_api import BrowserContext, Page, Route, expect

from checks import asking
from checks.harness import check
from pages.shop import Shop, intercept, started
from pages.till import Scanner, till
from pages.tillday import DONE, item, quantity
from pages.tillorders import assert_readable

#: What a page is like that came over plain HTTP from another computer.
WITHOUT_LOCKS = "delete Navigator.prototype.locks"


def new_tab(context: BrowserContext, url: str) -> Page:
    tab = context.new_page()
    tab.goto(url)
    return started(tab)


def sell_unanswered(tab: Page, sku: str, arrives: bool) -> None:
    intercept(tab, "**/v1/sales*", lambda route: (arrives and route.fetch(), route.abort()), times=1)
    Scanner(tab).read(sku)
    tab.keyboard.press("F2")
    expect(tab.locator('.told[data-kind="unknown"]')).to_be_visible()


@check
def another_tab_settles_a_sale_once_when_its_own_has_closed(shop: Shop) -> None:
    with till(shop) as (page, tea, _):
        Scanner(page).read(tea, tea)
        for arrives, left in ((True, 19), (False, 18)):
            tab = new_tab(page.context, page.url)
            sell_unanswered(tab, tea, arrives)
            expect(page.locator(".leftover")).to_have_count(0)
            tab.close()
            expect(page.locator('.leftover[data-outcome="done"]')).to_contain_text("1 × Green tea")
            assert item(page, tea)["onHand"] == left
            expect(quantity(page, tea)).to_have_value("2")
            page.get_by_role("button", name="Close").click()
        assert "unsettled" not in page.evaluate("JSON.stringify(localStorage)")


@check
def a_refused_sale_of_a_closed_browser_waits_until_staff_decide(shop: Shop) -> None:
    with till(shop) as (page, tea, _):
        with shop.visitor_at(page.url.rstrip("/")) as first:
            sell_unanswered(first.go("/"), tea, arrives=False)
            stored = first.context.storage_state()
        everything = {"lines": [{"sku": tea, "quantity": 20}]}
        assert page.request.post(f"{page.url}v1/sales", data=everything, headers={"Idempotency-Key": asking.new_name("all")}).ok
        with shop.visitor_at(page.url.rstrip("/"), storage_state=stored) as second:
            for _ in range(2):
                tab = second.go("/")
                expect(tab.locator('.leftover[data-outcome="refused"]')).to_contain_text("Not enough stock")
            assert_readable(shop, tab, "leftover")
            tab.get_by_role("button", name="sell anyway").click()
            expect(tab.locator('.leftover[data-outcome="done"]')).to_contain_text("Total €3.50")
        assert item(page, tea)["onHand"] == -1


@check
def a_tab_whose_sale_another_has_taken_over_does_not_offer_it_again(shop: Shop) -> None:
    with till(shop) as (page, tea, _):
        page.context.add_init_script(WITHOUT_LOCKS)
        page.reload()
        started(page)
        held: list[Route] = []
        intercept(page, "**/v1/sales*", lambda route: held.append(route))
        Scanner(page).read(tea)
        with page.expect_request("**/v1/sales*"):
            page.keyboard.press("F2")
        other = new_tab(page.context, page.url)
        expect(other.locator('.leftover[data-outcome="done"]')).to_be_visible()
        held[0].fulfill(status=503, json={"reason": "OVERLOADED"})
        expect(page.locator("#answer")).to_contain_text("Another tab has taken this over")
        expect(page.locator(f".line, {DONE}")).to_have_count(0)
        assert item(page, tea)["onHand"] == 19
