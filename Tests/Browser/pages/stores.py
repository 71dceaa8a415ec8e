"""Stores that sell while they are cut off: what the pages say of them."""
import json
import re

import grpc
from playwright.sync_api import expect

from checks.asking import TIMEOUT, line, make_store, new_name
from checks.harness import check
from estoque.v1 import commands_pb2, stores_pb2, stores_pb2_grpc
from pages.alone import alone
from pages.shop import ready, stock_of


def tell(shop, kind, /, **fields):
    return getattr(shop.cluster.leader().stores, kind)(make_store(kind, **fields), timeout=TIMEOUT)


def sold(shop, sku, place, quantity):
    """The first fact of a store: a sale."""
    sell = commands_pb2.SellRequest(lines=[line(sku, place, quantity)], sale_id=new_name("sale"))
    payload = stores_pb2.FactPayload(occurred_at_us=1_700_000_000_000_000, sell=sell)
    fact = stores_pb2.SubmittedFact(claimed_time_us=1, kind=5, version=1,
                                    payload=payload.SerializeToString())
    tell(shop, "SubmitFacts", location_id=place, epoch=1, first_sequence=1,
         previous_hash=bytes(32), facts=[fact])


@check
def stores_show_how_much_is_known_of_each_and_what_waits(shop):
    sku, place = shop.item("Sea salt", Tavira=20)
    with shop.visitor() as visitor:
        page = visitor.go("/ops")
        expect(page.locator("#journal tbody tr").first).to_be_visible()
        tell(shop, "RegisterStore", location_id=place, instance=new_name("db"))
        tell(shop, "GrantAllotment", location_id=place, epoch=1,
             lines=[commands_pb2.ItemLine(sku=sku, quantity=8)])
        row = page.locator(f'#stores tr[data-store="{place}"]')
        expect(row).to_contain_text("active")
        expect(row).to_contain_text("never fully synced")
        expect(row.locator("td").nth(5)).to_have_text("8")
        expect(row.locator("td").nth(4)).to_have_text("0")
        sold(shop, new_name("unheard-of"), place, 2)
        conflict = page.locator("#conflicts tr", has_text=place)
        expect(conflict).to_contain_text("unknown item")
        expect(conflict).to_contain_text("1 of epoch 1")
        expect(row.locator("td").nth(4)).to_have_text("1")
        expect(row.locator("td").nth(6)).to_have_text("1")
        page.get_by_role("button", name="Português").click()
        expect(conflict).to_contain_text("item desconhecido")
        expect(page.get_by_role("heading", name="Lojas", level=2)).to_be_visible()


@check
def of_a_large_chain_the_stores_are_drawn_that_need_a_look(shop):
    stores = [{"location": f"s{number}", "state": "ACTIVE", "epoch": 1, "ageMs": number, "silentMs": 1, "lastFact": 1,
               "allotted": 0, "openConflicts": 0, "quarantined": 0} for number in range(10_000)]
    stores[1]["state"], stores[2]["openConflicts"], stores[3]["quarantined"] = "FROZEN", 1, 1
    with shop.visitor(locale="en-GB") as visitor:
        visitor.page.route(re.compile(r"/v1/stores\?"), lambda route: route.fulfill(
            response=route.fetch(), body=json.dumps({"stores": stores, "nextPageToken": None})))
        page = visitor.go("/ops")
        expect(page.locator("#stores")).to_contain_text("1,000 of 10,000 stores")
        expect(page.locator("#verdict")).to_contain_text("1 store is frozen (s1).")
        expect(page.locator("#verdict")).to_contain_text("1 store has facts in quarantine (s3).")
        expect(page.locator("#verdict")).to_have_attribute("data-kind", "bad")
        drawn = page.locator("#stores tbody tr").evaluate_all("rows => rows.map((row) => row.dataset.store)")
        assert drawn == [f"s{number}" for number in [*range(9_999, 9_002, -1), 3, 2, 1]], drawn


@check
def the_pages_show_all_stores_of_a_large_chain(shop):
    # One more than a page of a list has, and too long for one question.
    places = [f"shopping-centre-north-{number:03}" for number in range(501)]
    files = {"locations": ["id,name", *(f"{place},{place}" for place in places)], "items": ["sku,title", "tea,Tea"],
             "stock": ["sku,location,receive,document", *(f"tea,{place},9,opening" for place in places)]}
    with (alone(shop, has_desk=True) as node, shop.visitor_at(f"http://{node.http}", f"http://{node.staff}") as visitor,
          grpc.insecure_channel(node.rpc) as channel):
        for kind, rows in files.items():
            (file := node.directory / f"{kind}.csv").write_text("\n".join(rows))
            node.run("import", kind, str(file))
        register = stores_pb2_grpc.StoreServiceStub(channel).RegisterStore
        for place in places:
            register(make_store("RegisterStore", location_id=place, instance=place), timeout=TIMEOUT)
        expect(visitor.go("/ops").locator("#stores tbody tr")).to_have_count(501, timeout=30_000)
        page = ready(visitor.go("/item/tea"))
        # No agent runs, so the stores may go offline at any moment: "9 in stock" or "9 in store at …".
        expect(stock_of(page, places[-1])).to_have_text(re.compile("^9 in sto"))
        node.run("stock", "sell", f"tea@{places[-1]}=2")
        expect(stock_of(page, places[-1])).to_have_text(re.compile("^7 in sto"))
        expect(page.locator("#certificate")).to_have_attribute("data-state", "fresh")
