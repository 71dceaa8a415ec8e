"""A store's database that still has an item's old SKU, and later gets the new one."""
from checks.harness import check, eventually
from checks.sources import await_levels, open_database, store
from checks.stores import write_back


@check
def a_store_goes_on_under_an_old_sku_until_it_has_the_new_one(site):
    database = open_database(site, "SQLite", [("TEA", "Tea", "2.50", 20)])
    site.start(store(database, ("balances", "products"), keys='refresh = "200ms"') + write_back("SQLite"))
    await_levels(site, {"TEA": 20})

    site.estoque("item", "rename", "TEA", "SENCHA")
    site.estoque("offer", "set", "SENCHA@lisbon", "--price", "3.99", "--currency", "EUR")
    site.estoque("reservation", "reserve", "SENCHA@lisbon=2", "--owner", "customer:c1", "--id", "cart")
    site.estoque("reservation", "confirm", "cart", "--order", "W7")
    database.ring_up([("TEA", 3, "2.50")])
    await_levels(site, {"SENCHA": 17})
    eventually(lambda: database.run("SELECT code, qty FROM web_orders") == [("TEA", 2)], site.problems)
    eventually(lambda: database.run("SELECT code FROM new_prices") == [("TEA",)], site.problems)

    database.run("UPDATE products SET code = 'SENCHA'")
    database.run("UPDATE stock SET code = 'SENCHA', on_hand = 16")
    await_levels(site, {"SENCHA": 16})
    eventually(lambda: sorted(database.run("SELECT code, qty FROM web_orders")) == [("SENCHA", 2), ("TEA", 0)], site.problems)
    assert [row["sku"] for row in site.export("items")] == ["SENCHA"]
