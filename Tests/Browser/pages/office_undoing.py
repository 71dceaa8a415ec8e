"""The back office takes back an order's hand-overs, payments, refunds and waivers, and shows a store whose stock may be wrong."""
from typing import Any

from playwright.sync_api import Page, expect

from checks.harness import check
from checks.stores import Outbox
from pages.office import PHONE, Office, cell, office, submit
from pages.office_conflicts import agents
from pages.office_orders import RUI, paid_order
from pages.office_transfers import book_units, press
from pages.shop import Shop


def undoes_a_hand_over(chain: Office, page: Page, order: str) -> None:
    chain.post(f"/v1/pickups/{order}/fulfill", {})
    press(chain.open(page, f"/orders/{order}"), "Undo hand-over").get_by_label("Units: Stoneware mug").fill("1")
    chain.assert_readable(page, "void")
    submit(page, "Undo hand-over")
    expect(page.locator(".badge")).to_have_text(["To hand over", "Paid"])
    level = chain.level("lisbon", "mug")
    assert (level["onHand"], level["reserved"]) == (11, 1), level
    chain.post(f"/v1/pickups/{order}/fulfill", {})
    expect(page.locator(".badge")).to_have_text(["Handed over", "Paid"])


def takes_entries_back(chain: Office, page: Page) -> None:
    book_units(page, "Take a return", {"Units: Stoneware mug": 1, "Refund in EUR": "10"}, "Record the return")
    book_units(page, "Waive")
    rows = page.get_by_role("table", name="Payments and refunds").locator("tbody tr")
    expect(rows).to_contain_text(["Payment pay-M-1€24.00", "€10.00", "Waiver€2.00"])

    dialog = press(page, "Take back: Payment pay-M-1")
    dialog.get_by_role("button", name="Take back").click()
    expect(dialog).to_contain_text("Take the refund back first")
    chain.assert_readable(page, "take-back")
    page.keyboard.press("Escape")
    book_units(page, "Take back: Waiver", None, "Take back")
    expect(rows.last).to_have_text("Waiver€2.00Taken back")
    chain.assert_readable(page, "entries")
    page.get_by_role("button", name="Take back: Refund").click()
    submit(page, "Take back")
    book_units(page, "Take back: Payment pay-M-1", None, "Take back")
    expect(rows.locator(".badge")).to_have_text(["Taken back"] * 3)
    expect(page.locator(".figures dd")).to_have_text(["€12.00", "€0.00", "€0.00", "€12.00"])


def shows_a_faulty_source(chain: Office, page: Page) -> None:
    def report(**health: Any) -> None:
        send("SubmitFacts", **Outbox("porto").write(), source_health=health)

    with agents(chain) as send:
        send("RegisterStore", location_id="porto", instance="connector")
        report()
        report(quarantined_rows=2, differing_items=1, silent_tables=["<b>sales"], is_halted=True)
        faults = ["The store’s system is no longer being read.", "2 rows of the store’s system couldn’t be booked.",
                  "1 product has a different stock in the store’s system.", "No changes arrive from: <b>sales."]
        task = chain.open(page, "").locator('[data-key="unhealthySources"]')
        expect(task.locator("li")).to_have_text("Porto" + " ".join(faults))
        chain.assert_readable(page, "today-source")
        task.get_by_role("link", name="Check").click()
        expect(cell(page, "porto", "Needs attention")).to_contain_text("Stock may be wrong" + "".join(faults))
        expect(page.locator("tbody tr")).to_have_count(1)
        chain.assert_readable(page, "stores-source")
        with chain.visit("/stores", locale="pt-BR", viewport=PHONE) as other:
            expect(other.get_by_text("2 linhas do sistema da loja não puderam ser lançadas.")).to_be_visible()
            chain.assert_readable(other, "stores-source-pt")
        assert "halted; quarantined rows: 2; differing items: 1; silent tables: <b>sales" in chain.node.run("store", "list")
        report()
        expect(page.get_by_text("No store reports a problem with its own system")).to_be_visible()


@check
def office_takes_back_entries_and_says_why_a_stores_stock_may_be_wrong(shop: Shop) -> None:
    with office(shop) as chain, chain.visit() as page:
        undoes_a_hand_over(chain, page, paid_order(chain, "M-1", RUI, ("mug", "lisbon", 2)))
        takes_entries_back(chain, page)
        shows_a_faulty_source(chain, page)
