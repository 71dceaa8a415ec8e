"""Reading a store's database by SQL."""
import datetime
import json
import re
import shutil
import signal

from checks.databases import SYSTEMS, write
from checks.harness import check, check_each, eventually
from checks.sources import await_levels, await_problem, journal, level, open_database, quarantine, store

WRITE_BACK = """
[store.writeOrders]
statement = "{orders}"
parameters = ["order", "sku", "quantity", "paid"]
[store.writePrices]
statement = "{prices}"
parameters = ["sku", "title", "price"]
"""


def write_back(system):
    if system == "PostgreSQL":
        return WRITE_BACK.format(
            orders="INSERT INTO web_orders VALUES (?, ?, ?, ?) ON CONFLICT (order_no, code) DO UPDATE SET qty = excluded.qty, "
                   "paid = excluded.paid",
            prices="INSERT INTO new_prices VALUES (?, ?, CAST(? AS NUMERIC)) ON CONFLICT (code) DO UPDATE SET price = excluded.price")
    return WRITE_BACK.format(orders="REPLACE INTO web_orders VALUES (?, ?, ?, ?)", prices="REPLACE INTO new_prices VALUES (?, ?, ?)")


@check_each(*SYSTEMS)
def a_store_is_drafted_counted_read_and_written_back(site, system):
    database = open_database(site, system)
    database.ring_up([("TEA", 1, "2.50")], receipt="history")

    draft = site.connect("init", "lisbon", "--connection", database.connection, with_settings=False)
    assert draft.returncode == 0, draft.stderr
    site.configure(draft.stdout[draft.stdout.index("[[store]]"):].replace("# Say what each kind means, as in: ", ""))
    assert (checked := site.connect("check")).returncode == 0, checked.stdout + checked.stderr
    shown = [" ".join(line.split()) for line in site.connect("dry-run", "lisbon").stdout.splitlines()]
    assert {"product TEA Chá verde 2.50 EUR", "count TEA 19", "count OWED -3", "sale TEA 1 2.50 EUR document history"} <= set(shown), shown
    assert site.export("items") == [] and not (site.directory / "data").exists()

    site.start(store(database, keys='refresh = "200ms"') + write_back(system))
    await_levels(site, {"TEA": 19, "CAFÉ 250": 10, "OWED": -3})
    assert sorted(journal(site)) == [("ADJUST", "OWED", -3), ("COUNT", "CAFÉ 250", 10), ("COUNT", "TEA", 19)]
    assert (level(site, "TEA")["safetyStock"], level(site, "TEA")["allotted"]) == (1, 0)

    site.estoque("reservation", "reserve", "TEA@lisbon=2", "CAFÉ 250@lisbon=1", "--owner", "customer:c1", "--id", "cart")
    site.estoque("reservation", "confirm", "cart", "--order", "W7")
    def written_orders():
        return sorted(database.run("SELECT order_no, code, qty FROM web_orders"))
    eventually(lambda: written_orders() == [("W7", "CAFÉ 250", 1), ("W7", "TEA", 2)], site.problems)
    database.ring_up([("TEA", 3, "2.50"), ("CAFÉ 250", 1, "4.90")], receipt="r 1", order="W7")
    database.ring_up([("TEA", 1, "2.50")], kind="R")
    database.ring_up([("TEA", 12, "1.10")], kind="D", receipt="note-1")
    await_levels(site, database.levels())
    assert sorted(journal(site)[3:]) == [
        ("ADJUST", "TEA", 1), ("FULFILL", "CAFÉ 250", -1), ("FULFILL", "TEA", -2), ("RECEIVE", "TEA", 12), ("SELL", "TEA", -1)]
    assert level(site, "TEA")["reserved"] == 0
    eventually(lambda: written_orders() == [("W7", "CAFÉ 250", 0), ("W7", "TEA", 0)], site.problems)

    # Head office's price reaches the store, and the store's own doesn't come back to it.
    database.run("UPDATE products SET price = 2.75, colour = 'green', ean = '5601234567892' WHERE code = 'TEA'")
    eventually(lambda: site.export("offers"), "the store's price is an offer")
    site.estoque("offer", "set", "CAFÉ 250@lisbon", "--price", "3.99", "--currency", "EUR")
    prices = eventually(lambda: database.run("SELECT * FROM new_prices"), site.problems)
    assert [(code, name, str(price)) for code, name, price in prices] == [("CAFÉ 250", "Coffee'); DROP TABLE stock; --", "3.99")]
    offers = {row["sku"]: row for row in site.export("offers")}
    assert (offers["TEA"]["price"], offers["CAFÉ 250"]["price"]) == ("2.75", "3.99") and "green" in str(offers["TEA"]), offers
    assert "5601234567892" in site.estoque("item", "get", "TEA")
    assert site.connector.kill(signal.SIGTERM) == 0

    # The store adopts the price that it was sent, which must not undo head office's next one.
    site.estoque("offer", "set", "CAFÉ 250@lisbon", "--price", "4.11", "--currency", "EUR")
    database.run("UPDATE products SET price = 3.99 WHERE code = ?", "CAFÉ 250")
    site.connector.start()
    eventually(lambda: [str(price) for price, in database.run("SELECT price FROM new_prices")] == ["4.11"], site.problems, 30)
    database.ring_up([("TEA", 1, "2.75")])
    await_levels(site, database.levels())
    assert {row["sku"]: row["price"] for row in site.export("offers")} == {"TEA": "2.75", "CAFÉ 250": "4.11"}


@check_each("PostgreSQL", "MariaDB")
def rows_that_commit_late_are_booked(site, system):
    database = open_database(site, system)
    with database.open() as before_load, database.open() as slow:
        write(before_load, [("OWED", 1, "1.00")])
        database.ring_up([("TEA", 1, "2.50")])
        site.start(store(database))
        await_levels(site, {"TEA": 19, "CAFÉ 250": 10, "OWED": -3})
        write(slow, [("CAFÉ 250", 2, "4.90")])
        database.ring_up([("TEA", 1, "2.50")])
        await_levels(site, {"TEA": 18, "CAFÉ 250": 10, "OWED": -3})
        site.connector.kill()
        slow.commit()
        before_load.commit()
    site.connector.start()
    await_levels(site, {"TEA": 18, "CAFÉ 250": 8, "OWED": -4})


@check
def bad_rows_are_quarantined_and_a_new_product_precedes_its_sale(site):
    database = open_database(site, "SQLite")
    site.start(store(database))
    await_levels(site, database.levels())
    bad = [("TEA", "S", 0.25), ("TEA", "S", 5601234567892), ("TEA", "S", None), ("TEA", "X", 1), ("TE\tA", "S", 1), (None, "S", 1)]
    for row in bad:
        database.run("INSERT INTO movements (code, kind, qty) VALUES (?, ?, ?)", *row)
    database.add_products([("NEW", "New", "1.00", 0)])
    database.ring_up([("NEW", 5, None)], kind="D")
    await_levels(site, database.levels())
    assert [row["row"]["id"] for row in quarantine(site)] == list("123456")
    for row, words in zip(quarantine(site), ["whole number", "beyond", "qty is empty", "kinds", "code must", "code is empty"], strict=True):
        assert words in row["reason"], row
    assert site.metric("store_quarantined_rows_total") == 6 and "6 rows are quarantined" in site.problems()
    assert "UNKNOWN_ITEM" not in site.estoque("conflict", "list")


@check
def a_connector_that_lost_its_data_takes_the_store_over_and_counts_it(site):
    database = open_database(site, "SQLite")
    site.start(store(database))
    await_levels(site, database.levels())
    database.ring_up([("TEA", 2, "2.50")], order="not an order")
    await_levels(site, database.levels())
    assert "not open here" in site.connector.log.read_text()
    site.connector.kill()
    shutil.rmtree(site.directory / "data")
    database.ring_up([("TEA", 3, "2.50")])
    site.connector.start()
    await_problem(site, "another agent")
    site.estoque(*re.search("run: estoque (.*)", site.problems())[1].split())
    await_levels(site, database.levels())
    assert [(kind, change) for kind, sku, change in journal(site) if sku == "TEA"] == [("COUNT", 20), ("SELL", -2), ("COUNT", -3)]


@check
def an_order_from_elsewhere_is_written_back_without_its_recipient_and_erased(site):
    database = open_database(site, "SQLite")
    site.start(store(database) + write_back("SQLite"))
    await_levels(site, database.levels())
    site.estoque("order", "book", "702-118", "TEA@lisbon=2:2.40", "--currency", "EUR", "--source", "market", "--payment", "pay-118",
                 "--name", "Ada", "--contact", "ada@example.com")
    [(number, *line)] = eventually(lambda: database.run("SELECT * FROM web_orders"), site.problems)
    assert line == ["TEA", 2, 1]

    def files_with_contact():
        files = [database.path, site.connector.log, *(path for path in (site.directory / "data").rglob("*") if path.is_file())]
        return [path.name for path in files if b"ada@example.com" in path.read_bytes()]
    assert {name.split("-")[0] for name in files_with_contact()} == {"agent.sqlite"}
    site.estoque("customer", "erase", "--contact", "ada@example.com")
    eventually(lambda: not files_with_contact(), files_with_contact)
    database.ring_up([("TEA", 2, "2.40")], order=number)
    await_levels(site, database.levels())
    assert journal(site)[-1] == ("FULFILL", "TEA", -2) and level(site, "TEA")["reserved"] == 0


@check
def written_orders_follow_moves_cancellations_and_missing_goods(site):
    database = open_database(site, "SQLite")
    site.start(store(database) + write_back("SQLite"))
    await_levels(site, database.levels())
    site.estoque("location", "upsert", "depot", "--name", "Depot")
    site.estoque("stock", "receive", "TEA@depot=5")
    for number, location in {"moved": "lisbon", "cancelled": "lisbon", "missing": "lisbon", "arriving": "depot"}.items():
        site.estoque("reservation", "reserve", f"TEA@{location}=2", "--owner", "customer:c", "--id", number)
        site.estoque("reservation", "confirm", number, "--order", number)

    def written():
        return dict(database.run("SELECT order_no, qty FROM web_orders"))
    eventually(lambda: written() == {"moved": 2, "cancelled": 2, "missing": 2}, written)
    site.estoque("order", "move", "arriving", "--to", "lisbon")
    site.estoque("order", "move", "moved", "--to", "depot")
    site.estoque("reservation", "release", "cancelled", "--wait-for-store")
    site.estoque("order", "not-found", "missing", "TEA@lisbon=1")
    eventually(lambda: written() == {"moved": 0, "cancelled": 0, "missing": 1, "arriving": 2}, written)
    eventually(lambda: level(site, "TEA")["reserved"] == 3, "the connector has answered the move and the cancellation")


@check
def a_restored_database_is_noticed_and_counted_again(site):
    database = open_database(site, "SQLite")
    site.start(store(database))
    await_levels(site, database.levels())
    database.ring_up([("TEA", 1, "2.50")], receipt="1")
    backup = shutil.copy(database.path, site.directory / "backup.db")
    database.add_products([("LOST", "Lost", "1.00", 0)])
    database.ring_up([("LOST", 4, None)], kind="D")
    database.ring_up([("TEA", 2, "2.50")], receipt="2")
    await_levels(site, booked := database.levels())

    # The restored database has given the ids to other rows, and passed the cursor, before the connector sees it.
    original, database.path = database.path, backup
    for number in range(3):
        database.ring_up([("CAFÉ 250", 1, "4.90")], receipt=f"again {number}")
    database.path = backup.replace(original)
    await_problem(site, "estoque-connect recount lisbon")
    site.connector.kill()
    site.connector.start()
    await_problem(site, "restored")
    await_levels(site, booked)

    assert site.connect("recount", "lisbon").returncode == 0
    await_levels(site, database.levels())
    database.ring_up([("TEA", 1, "2.50")])
    await_levels(site, {"TEA": 18, "CAFÉ 250": 7, "OWED": -3})
    lost = (site.directory / "data/stores/lisbon/lost.jsonl").read_text().splitlines()
    assert [json.loads(line)["row"]["code"] for line in lost] == ["LOST", "TEA"]
    # Both the sale that the store has lost and those between the restore and the recount stay in the reports.
    assert [(sku, change) for kind, sku, change in journal(site) if kind == "SELL"] == [
        ("TEA", -1), ("TEA", -2), *[("CAFÉ 250", -1)] * 3, ("TEA", -1)]


@check
def balances_become_adjustments_and_the_store_is_known_only_as_far_as_they_were_read(site):
    database = open_database(site, "SQLite")
    site.start(store(database, ["balances", "products"], keys="safetyStock = 2"))
    await_levels(site, database.levels())
    database.run("UPDATE stock SET on_hand = 17 WHERE code = 'TEA'")
    database.run("DELETE FROM stock WHERE code = 'CAFÉ 250'")
    await_levels(site, database.levels())
    assert journal(site)[3:] == [("ADJUST", "TEA", -3), ("ADJUST", "CAFÉ 250", -10)]
    assert level(site, "TEA")["availableOnline"] == 15

    def availability():
        return site.get("/v1/availability?sku=TEA&location=lisbon")["items"][0]
    eventually(lambda: availability()["connected"], "the store is connected")
    database.run("ALTER TABLE stock RENAME TO hidden")
    hidden_at = datetime.datetime.now(datetime.UTC)
    await_problem(site, "no such table: stock")
    eventually(lambda: not availability()["connected"], "the store counts as offline")
    assert datetime.datetime.fromisoformat(availability()["knownThrough"]) <= hidden_at
    database.run("ALTER TABLE hidden RENAME TO stock")
    eventually(lambda: availability()["connected"], "the store is connected again")


@check
def a_store_works_with_the_store_role_alone(site):
    site.estoque("item", "upsert", "TEA", "--title", "Tea", "--price", "2.00", "--currency", "EUR")
    site.node.kill()
    site.node.command += ["--access", "roles"]
    site.node.start()
    site.credentials = ["--token-file", site.directory / "n1/admin.token"]
    token = site.json("access", "grant", "old-till", "--role", "store", "--location", "lisbon", "--token")["token"]
    (site.directory / "token").write_text(token)
    database = open_database(site, "SQLite", [("TEA", "Chá", "2.50", 20), ("OWN", "Not in the catalogue", "1.00", 0)])
    site.start(store(database, keys='tokenFile = "token"'))
    eventually(lambda: [row["book"] for row in site.export("stock")] == ["20"], site.problems)
    assert [row["price"] for row in site.export("offers")] == ["2.50"]
    assert [row["row"] for row in quarantine(site)] == [{"sku": "OWN"}]
