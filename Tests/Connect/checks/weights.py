"""Weighed goods and variants in a store's database."""
import json
import signal

from checks.databases import SYSTEMS
from checks.harness import check_each, eventually
from checks.sources import await_problem, open_database, quarantine, store
from checks.stores import write_back

PRODUCTS = """
[store.products]
query = '''SELECT *, CASE code WHEN 'HAM' THEN '{unit}' ELSE 'UN' END AS unit, CASE code WHEN 'TEE-S' THEN 'tee' END AS style
           FROM products WHERE code <> 'ROPE' '''
sku = "code"
title = "name"
price = "price"
unit = "unit"
product = "style"
options = ["colour"]
"""


@check_each(*SYSTEMS)
def weighed_goods_are_counted_sold_and_handed_over_in_their_unit(site, system):
    database = open_database(site, system, [("HAM", "Ham", "24.90", "4.250"), ("ROPE", "Rope", "1.50", 30), ("TEE-S", "Tee", "9.00", 3)])
    database.run("UPDATE products SET colour = 'blue'")
    # The ham's unit comes from the source, and the rope's from head office.
    site.estoque("item", "upsert", "ROPE", "--title", "Rope", "--unit", "m")
    def settings(unit):
        return store(database, ("movements", "balances")) + PRODUCTS.format(unit=unit) + write_back(system)
    def level(sku):
        return site.get(f"/v1/stock/lisbon/{sku}?measured=true") or {}
    def await_stock(*expected):
        def found():
            return tuple(level(sku).get("onHand") for sku in ("HAM", "ROPE", "TEE-S"))
        eventually(lambda: found() == expected, lambda: f"{found()}; {site.problems()}")

    site.configure(settings("KG"))
    shown = {" ".join(line.split()) for line in site.connect("dry-run", "lisbon").stdout.splitlines()}
    assert {"count HAM 4.250 kg", "product TEE-S Tee 9.00 EUR variant of tee colour=blue"} <= shown, shown
    site.connector.start()
    await_stock(4250, 3000, 3)
    assert level("HAM")["safetyStock"] == 1000
    assert [item["sku"] for item in site.get("/v1/items?product=tee")["items"]] == ["TEE-S"]

    site.estoque("item", "edit", "HAM", "--tolerance", "10")
    site.estoque("reservation", "reserve", "HAM@lisbon=0.5", "--owner", "customer:c1", "--id", "cart")
    site.estoque("reservation", "confirm", "cart", "--order", "W7")
    eventually(lambda: database.run("SELECT qty FROM web_orders") == [(0.5,)], site.problems)
    database.ring_up([("HAM", 0.52, "24.90")], order="W7")
    database.ring_up([("HAM", 0.35, "24.90"), ("ROPE", 2, "1.50")], receipt="r2")
    database.ring_up([("ROPE", 0.125, "1.50")])
    await_stock(3380, 2800, 3)
    eventually(lambda: database.run("SELECT qty FROM web_orders") == [(0,)], site.problems)
    assert [row["reason"] for row in eventually(lambda: quarantine(site), "a row")] == ["qty has more than the item's 2 decimal places"]
    feed = [json.loads(line) for line in site.connect("feed", "stock", "-").stdout.splitlines()]
    assert {(row["available"], row.get("unit")) for row in feed} == {("2.380", "kg"), ("27.00", "m"), (2, None)}, feed
    assert "lisbon\tHAM\tlimited_availability\t2\t24.90 EUR" in site.connect("feed", "local-inventory", "-").stdout

    assert site.connector.kill(signal.SIGTERM) == 0
    site.start(settings("GR"))
    await_problem(site, "counts HAM in g, but the catalogue in kg")
