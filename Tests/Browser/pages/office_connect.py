"""The back office connects a till, which keeps working when roles are turned on."""
from playwright.sync_api import expect

from checks.harness import check, eventually
from checks.till_codes import agent, sell
from pages.office import office, row
from pages.office_desk import fill_in_access, take_token


@check
def a_till_connects_by_one_command_and_still_sells_once_roles_are_on(shop):
    with office(shop) as o, o.visit("/stores") as page:
        row(page, "lisbon").get_by_role("button", name="Connect a till").click()
        dialog = page.get_by_role("dialog")
        expect(dialog).to_contain_text("Waiting for the till")
        o.assert_readable(page, "connect-a-till")
        command = dialog.get_by_label("Command").input_value().replace("estoque", str(shop.cluster.binary), 1)
        with agent(command, o.node.directory / "till.log") as till:
            expect(dialog).to_contain_text("The till is connected")
            assert o.get("/v1/access")["enforced"] is False
            eventually(lambda: sell(till, "tea") == "", 30, "anyone sells while the ledger is open")

            o.open(page, "/people")
            expect(row(page, "till:lisbon")).to_contain_text("Till at Lisboa")
            fill_in_access(page, "ada", "admin", [])
            dialog.get_by_role("button", name="Give access").click()
            with page.expect_event("load"):
                o.token = take_token(page)
            expect(row(page, "anonymous")).to_be_visible()
            fill_in_access(page, "bia", "cashier", ["Lisboa"])
            dialog.get_by_role("button", name="Give access").click()
            cashier = take_token(page)
            assert o.request("/v1/reports/stock-value", token=cashier)[0] == 403

            # Polling with a real item would sell it out before the grants arrive.
            eventually(lambda: sell(till, "unknown") == "UNAUTHENTICATED", 30, "the till asks who sells")
            eventually(lambda: sell(till, "tea", cashier) == "", 30, "the cashier sells")
            before = o.level("lisbon", "tea")["onHand"]
            assert sell(till, "tea", cashier) == ""
            eventually(lambda: o.level("lisbon", "tea")["onHand"] < before, 30, "the sale reaches the ledger")
