"""The till within its chain: other stores' stock, requests for transfers, and the role cashier."""
import json
import os
import pathlib
import re
import subprocess

from playwright.sync_api import expect

from checks import asking
from checks.apart import apart
from checks.asking import line
from checks.harness import check, eventually
from pages.shop import Shop, intercept
from pages.till import Scanner, agree, sign_in, till, till_at
from pages.tillday import DONE, REFUSED, item
from pages.tillorders import assert_readable, place_order


@check
def a_till_requests_goods_from_another_store_which_ships_them(shop: Shop) -> None:
    with till(shop) as (porto, tea, place):
        # These open after the till has learned the stores' names.
        braga, faro = asking.new_location(shop.node, name="Braga"), asking.new_location(shop.node, name="Faro")
        asking.ask(shop.node, "Receive", lines=[line(tea, braga, 9), line(tea, faro, 3)])
        place_order(shop, faro, {tea: 1})
        with till_at(shop, braga, tea) as other:
            porto.get_by_role("button", name="Other stores: Green tea").click()
            expect(porto.locator(".choices label")).to_have_text(["Braga 9 in stock", "Faro 2 in stock"])
            porto.get_by_role("dialog").get_by_label("Quantity").fill("4")
            assert_readable(shop, porto, "elsewhere")
            intercept(porto, "**/v1/transfer-requests", lambda route: (route.fetch(), route.abort()), times=1)
            agree(porto, "Request transfer")
            porto.get_by_role("button", name="Try again").click()
            expect(porto.locator(DONE)).to_contain_text("Braga now sees 4 × Green tea")
            porto.get_by_role("radio", name="Transfers").click()
            expect(porto.locator(".requested li")).to_have_text(["Braga: 4 × Green tea"])
            other.get_by_role("radio", name="Transfers").click()
            expect(other.locator(".waiting")).to_have_text([re.compile("To Porto.*4 × Green tea")])
            other.get_by_role("button", name="Ship all").click()
            agree(other, "Ship")
            expect(porto.locator(".waiting")).to_contain_text("From Braga")
            porto.get_by_role("button", name="Receive all").click()
            agree(porto, "Confirm arrival")
            expect(porto.locator(DONE)).to_contain_text("24 on the shelf now")
            assert item(other, tea)["onHand"] == 5

        numbers = [place_order(shop, place, {tea: 1})[1] for _ in range(4)]
        porto.locator("#query").fill("")
        porto.get_by_role("radio", name="Pick-ups").click()
        expect(porto.locator(".waiting")).to_have_text([re.compile(rf"{number}.*Ordered \d") for number in numbers])
        expect(porto.locator(".shelf")).to_be_hidden()
        assert_readable(shop, porto, "oldest-first")


@check
def a_cashier_sells_but_sets_no_prices_or_costs(shop: Shop) -> None:
    # A grant would turn roles on in the cluster that all checks share.
    with apart(shop.cluster, lambda _: ("--access", "open")) as cluster:
        own = Shop(cluster, shop.browser, shop.shots)
        tea, place = own.item("Green tea", price=350, Porto=20)

        def estoque(*arguments: str, port: int = own.node.rpc_port, **environment: str) -> subprocess.CompletedProcess[str]:
            command = [cluster.binary, *arguments, "--output", "json", "--node", f"127.0.0.1:{port}"]
            return subprocess.run(command, capture_output=True, text=True, timeout=20, check=False, env=os.environ | environment)

        token = json.loads(estoque("access", "grant", "bia", "--role", "cashier", "--location", place, "--token").stdout)["token"]
        with till_at(own, place, tea, seller="ana") as page:
            page.get_by_role("radio", name="Receive").click()
            Scanner(page).read(tea)
            expect(page.get_by_role("button", name="Enter costs")).to_be_visible()
            page.get_by_role("button", name="Sign out").click()
            sign_in(page, token)
            expect(page.locator("#standing-text")).to_have_text("Online")
            expect(page.get_by_role("button", name="Enter costs")).to_be_hidden()
            page.keyboard.press("F2")
            expect(page.locator(DONE)).to_contain_text("21 on the shelf now")

            cent = {"amount": 1, "currency": "EUR"}
            for path, body, status in (("prices", {"sku": tea, "price": cent}, 403),
                                       ("receipts", {"lines": [{"sku": tea, "quantity": 1, "cost": cent}]}, 403),
                                       ("sales", {"lines": [{"sku": tea, "quantity": 1, "price": cent}]}, 400)):
                reply = page.request.post(f"{page.url}v1/{path}", data=body, headers={"Idempotency-Key": path})
                assert reply.status == status, (path, reply.text())
            log = pathlib.Path(cluster.nodes[0].directory, f"{place}.log").read_text()
            port = int(re.findall(r"rpc.address=[\d.]+:(\d+)", log)[0])
            for command in (("offer", "set", f"{tea}@{place}", "--price", "0.01"),
                            ("stock", "receive", f"{tea}@{place}=1", "--cost", f"{tea}=0.01")):
                refused = estoque(*command, "--currency", "EUR", port=port, ESTOQUE_TOKEN=token)
                assert refused.returncode != 0 and "ROLE" in refused.stdout + refused.stderr, refused
            assert estoque("stock", "receive", f"{tea}@{place}=1", port=port, ESTOQUE_TOKEN=token).returncode == 0

            page.get_by_role("radio", name="Sell").click()
            Scanner(page).read(tea)
            expect(page.locator("#due")).to_have_text("€3.50")
            assert estoque("item", "edit", tea, "--price", "4.00", "--currency", "EUR").returncode == 0
            eventually(lambda: item(page, tea)["price"]["amount"] == 400, 30, "the agent has the price")
            page.keyboard.press("F2")
            expect(page.locator(REFUSED)).to_contain_text("A price has changed")
            page.keyboard.press("F2")
            expect(page.locator(DONE)).to_contain_text("Total €4.00")
            assert item(page, tea)["onHand"] == 21
