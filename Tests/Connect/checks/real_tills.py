"""Stores whose tables are laid out as those of real tills, and whose staff void, edit, backdate and restore."""
import datetime
import json
import shutil
import uuid
import zoneinfo
from typing import Any

from checks.databases import Database
from checks.harness import Site, check, check_each, eventually, http
from checks.sources import await_problem, open_database, store
from checks.stores import write_back

ZONE = "Asia/Tokyo"
EAN = "5601234567892"


def local_time(days_ago: int = 0, hour: int | None = None) -> str:
    time = datetime.datetime.now(zoneinfo.ZoneInfo(ZONE)) - datetime.timedelta(days=days_ago)
    return f"{time if hour is None else time.replace(hour=hour):%Y-%m-%d %H:%M:%S}"


def staff(site: Site, path: str) -> Any:
    return json.loads(http(site.staff_port, path)[1])


def await_value(site: Site, read: Any, expected: Any) -> None:
    eventually(lambda: read() == expected, lambda: f"{read()} is {expected}; {site.problems()}")


def await_stock(site: Site, sku: str, expected: int, location: str = "lisbon", field: str = "onHand") -> None:
    await_value(site, lambda: (site.get(f"/v1/stock/{location}/{sku}?measured=true") or {}).get(field), expected)


def await_revenue(site: Site, by_days_ago: dict[int, int]) -> None:
    """Waits until Lisbon's net sales, in cents, are these on some days and 0 on all others."""
    def revenue() -> dict[str, int]:
        rows = staff(site, "/v1/reports/sales?by=day&days=9&location=lisbon").get("rows", [])
        return {row["day"]: net for row in rows if (net := sum(money["net"] for money in row["money"]))}
    await_value(site, revenue, {DAYS[days]: net for days, net in by_days_ago.items()})


# The checks date their sales before today, so that midnight can't come between a sale and its report.
DAYS = [local_time(days)[:10] for days in range(5)]


def source_health(site: Site) -> dict[str, Any]:
    return staff(site, "/v1/stores/lisbon")["sourceHealth"]


def quarantined_ids(site: Site) -> list[str]:
    listed = site.connect("quarantine", "list", "lisbon").stdout
    return [] if listed.startswith("No rows") else [line.split()[0] for line in listed.splitlines()]


OSPOS_TABLES = [f"{table} ENGINE=MyISAM" for table in [
    "ospos_items (item_id INT PRIMARY KEY, name VARCHAR(99), unit_price DECIMAL(15, 2), deleted INT DEFAULT 0)",
    "ospos_item_quantities (item_id INT, location_id INT, quantity DECIMAL(15, 3))",
    "ospos_inventory (trans_id INT AUTO_INCREMENT PRIMARY KEY, trans_items INT, trans_date DATETIME, trans_comment TEXT, "
    "trans_location INT, trans_inventory DECIMAL(15, 3))"]]
OSPOS = """
[[store]]
locations = {{ lisbon = "1", porto = "2" }}
connection = "{connection}"
currency = "EUR"
poll = "50ms"
refresh = "200ms"
[store.movements]
query = '''SELECT v.*, unit_price, SUBSTRING_INDEX(trans_comment, ' ', 1) AS kind
           FROM ospos_inventory v JOIN ospos_items ON item_id = trans_items
           WHERE trans_location = :location AND trans_id BETWEEN ? AND ? ORDER BY trans_id LIMIT 1000'''
cursor = "trans_id"
time = "trans_date"
sku = "trans_items"
quantity = "trans_inventory"
signed = true
price = "unit_price"
document = "trans_comment"
kind = "kind"
kinds = {{ POS = "sale", RECV = "receipt" }}
[store.balances]
query = "SELECT item_id AS sku, quantity FROM ospos_item_quantities WHERE location_id = :location"
[store.products]
query = "SELECT * FROM ospos_items"
sku = "item_id"
title = "name"
price = "unit_price"
discontinued = "deleted"
"""


@check_each("MariaDB")
def two_locations_laid_out_as_in_opensourcepos_keep_their_stock_and_revenue(site: Site, system: str) -> None:
    database = Database(system, site.directory, site.lasting, OSPOS_TABLES)
    database.run("INSERT INTO ospos_items (item_id, name, unit_price) VALUES (1, 'Lamp', 20), (2, 'Rope', 3)")
    database.run("INSERT INTO ospos_item_quantities VALUES (1, 1, 30), (1, 2, 8), (2, 1, 10)")

    def shelve(item: int, change: float, location: int = 1) -> None:
        database.run("UPDATE ospos_item_quantities SET quantity = quantity + ? WHERE item_id = ? AND location_id = ?",
                     change, item, location)

    def move(item: int, change: float, comment: str, days_ago: int = 1, location: int = 1) -> None:
        # Read as UTC, this time would fall on the next day in Tokyo.
        database.run("INSERT INTO ospos_inventory VALUES (NULL, ?, ?, ?, ?, ?)",
                     item, f"{DAYS[days_ago]} 23:30:00", comment, location, change)
        shelve(item, change, location)

    site.estoque("location", "edit", "lisbon", "--time-zone", ZONE)
    site.estoque("location", "upsert", "porto", "--name", "Porto")
    site.start(OSPOS.format(connection=database.connection))
    await_stock(site, "1", 30)
    await_stock(site, "1", 8, "porto")

    # Sales count on their own days, and a void takes its money back.
    move(1, -1, "POS 1", days_ago=3)
    move(1, -2, "POS 2", location=2)
    move(1, -5, "POS 3", days_ago=2)
    move(1, -1, "POS 4")
    move(1, 1, "POS 4")
    move(1, -2, "POS 5")
    await_revenue(site, {3: 2000, 2: 10000, 1: 4000})
    await_stock(site, "1", 6, "porto")

    database.run("UPDATE ospos_inventory SET trans_inventory = -1 WHERE trans_comment = 'POS 3'")
    database.run("DELETE FROM ospos_inventory WHERE trans_comment = 'POS 5'")
    shelve(1, 6)
    await_revenue(site, {3: 2000, 2: 2000})
    await_stock(site, "1", 28)

    # Goods that were booked in Estoque are no drift, and aren't added again when the store types them in.
    site.estoque("stock", "receive", "1@lisbon=5", "2@lisbon=4")
    shelve(1, -8)
    await_stock(site, "1", 25)
    shelve(2, 4)
    shelve(1, -1)
    await_stock(site, "1", 24)
    await_stock(site, "2", 14)
    assert site.metric("store_corrected_items_total") >= 2

    # A row that is dismissed books nothing, and the comparison corrects its stock.
    move(2, -3, "GIFT 1")
    await_problem(site, "1 row is quarantined")
    await_value(site, lambda: source_health(site).get("quarantinedRows"), 1)
    await_stock(site, "2", 11)
    assert site.connect("quarantine", "dismiss", "lisbon", "unknown").returncode == 1
    assert site.connect("quarantine", "dismiss", "lisbon", *quarantined_ids(site)).returncode == 0
    await_value(site, site.problems, "")
    await_value(site, lambda: source_health(site).get("quarantinedRows"), 0)

    database.run("UPDATE ospos_items SET deleted = 1 WHERE item_id = 2")
    await_value(site, lambda: site.get("/v1/availability?sku=2&location=lisbon")["items"][0]["available"], 0)
    database.run("UPDATE ospos_items SET deleted = 0")
    await_stock(site, "2", 10, field="availableOnline")


UNICENTA_TABLES = [
    "products (id VARCHAR PRIMARY KEY, reference VARCHAR, code VARCHAR, name VARCHAR, pricesell DOUBLE PRECISION)",
    "stockcurrent (location VARCHAR, product VARCHAR, units DOUBLE PRECISION)",
    "stockdiary (id VARCHAR PRIMARY KEY, datenew TIMESTAMP, reason INTEGER, location VARCHAR, product VARCHAR, units DOUBLE PRECISION, "
    "price DOUBLE PRECISION)"]
UNICENTA = """
[[store]]
location = "lisbon"
connection = "{connection}"
currency = "EUR"
poll = "50ms"
refresh = "200ms"
[store.movements]
query = "SELECT d.*, reference AS sku FROM stockdiary d JOIN products p ON p.id = d.product WHERE datenew BETWEEN ? AND ?"
cursor = "datenew"
key = ["id"]
quantity = "units"
signed = true
price = "price"
kind = "reason"
kinds = {{ -1 = "sale", 1 = "receipt", 2 = "return" }}
[store.balances]
query = "SELECT reference AS sku, units AS quantity FROM stockcurrent JOIN products ON id = product"
[store.products]
query = "SELECT reference AS sku, code, name, pricesell FROM products"
title = "name"
price = "pricesell"
barcode = "code"
[store.writePrices]
statement = "UPDATE products SET pricesell = CAST(? AS DOUBLE PRECISION) WHERE reference = ?"
parameters = ["price", "sku"]
"""


@check_each("PostgreSQL")
def a_diary_laid_out_as_in_unicenta_is_read_by_time_and_key(site: Site, system: str) -> None:
    database = Database(system, site.directory, site.lasting, UNICENTA_TABLES)
    database.run(f"INSERT INTO products VALUES ('p1', '0017', '{EAN}', 'Chá', 2), ('p2', 'brie', NULL, 'Brie', 20)")
    database.run("INSERT INTO stockcurrent VALUES ('0', 'p1', 50), ('0', 'p2', 5)")

    def sell(connection: Any, time: str, lines: list[tuple[str, float, float]]) -> None:
        for product, units, price in lines:
            connection.execute("INSERT INTO stockdiary VALUES (?, CAST(? AS TIMESTAMP), -1, '0', ?, ?, ?)",
                               str(uuid.uuid4()), time, product, -units, price)
            connection.execute("UPDATE stockcurrent SET units = units - ? WHERE product = ?", units, product)

    def ring_up(time: str, *lines: tuple[str, float, float]) -> None:
        with database.open() as connection:
            sell(connection, time, list(lines))
            connection.commit()

    site.estoque("location", "edit", "lisbon", "--time-zone", ZONE)
    site.estoque("item", "upsert", "tea", "--title", "Tea", "--barcode", EAN, "--price", "2.00", "--currency", "EUR")
    site.estoque("item", "upsert", "brie", "--title", "Brie", "--unit", "kg", "--price", "20.00", "--currency", "EUR")
    ring_up(f"{DAYS[4]} 12:00:00", ("p1", 1, 2))
    site.start(UNICENTA.format(connection=database.connection))
    # The store's 0017 is the chain's tea, by its barcode.
    await_stock(site, "tea", 49)

    with database.open() as slow:
        sell(slow, f"{DAYS[1]} 12:00:00.25", [("p2", 0.1 + 0.2, 20)])
        ring_up(f"{DAYS[1]} 12:00:00.25", ("p1", 1, 2), ("p1", 2, 2))
        ring_up(f"{DAYS[1]} 23:59:59", ("p1", 1, 2))
        await_stock(site, "tea", 45)
        slow.commit()
    ring_up(f"{DAYS[3]} 00:00:00", ("p1", 5, 2))
    await_revenue(site, {1: 1400, 3: 1000})
    await_stock(site, "brie", 4700)
    assert site.metric("store_corrected_items_total") == 0 and site.problems() == ""

    # A weight of a new product, which the catalogue has by the piece, is booked once its unit is right.
    database.run("INSERT INTO products VALUES ('p3', 'ham', NULL, 'Ham', 10)")
    database.run("INSERT INTO stockcurrent VALUES ('0', 'p3', 4)")
    await_stock(site, "ham", 4)
    ring_up(f"{DAYS[2]} 10:00:00", ("p3", 0.5, 10), ("p3", 1.5, 10))
    await_stock(site, "ham", 2)
    assert site.metric("store_open_quarantined_rows") == 2
    site.estoque("item", "change-unit", "ham", "--unit", "kg")
    await_stock(site, "ham", 2000)
    eventually(lambda: site.connect("quarantine", "retry", "lisbon", "--all").returncode == 0 and not quarantined_ids(site), site.problems)
    assert site.connect("quarantine", "retry", "lisbon", "--all").returncode == 0
    await_revenue(site, {1: 1400, 2: 2000, 3: 1000})
    await_stock(site, "ham", 2000)

    site.estoque("offer", "set", "tea@lisbon", "--price", "2.25", "--currency", "EUR")
    await_value(site, lambda: database.run("SELECT pricesell FROM products WHERE id = 'p1'"), [(2.25,)])
    assert sorted(row["sku"] for row in site.export("items")) == ["brie", "ham", "tea"]

    # A product that gets another code stays its item, which can then be renamed.
    database.run("UPDATE products SET reference = reference || '-1' WHERE id IN ('p1', 'p3')")
    ring_up(f"{DAYS[1]} 10:00:00", ("p3", 0.5, 10), ("p1", 1, 2))
    await_problem(site, "estoque item rename ham ham-1")
    await_stock(site, "ham", 1500)
    site.estoque("item", "rename", "ham", "ham-1")
    await_value(site, site.problems, "")
    await_revenue(site, {1: 2100, 2: 2000, 3: 1000})
    await_stock(site, "tea", 39)
    assert sorted(row["sku"] for row in site.export("items")) == ["brie", "ham-1", "tea"]


@check
def the_right_order_is_handed_over_through_shared_numbers_voids_and_a_restore(site: Site) -> None:
    database = open_database(site, "SQLite", [("TEA", "Tea", "2.50", 20)])
    site.start(store(database, keys='refresh = "200ms"') + write_back("SQLite"))
    await_stock(site, "TEA", 20)

    def await_written(expected: dict[str, int]) -> None:
        await_value(site, lambda: dict(database.run("SELECT order_no, qty FROM web_orders WHERE qty > 0")), expected)

    def book(source: str, units: int) -> None:
        site.estoque("order", "book", "7", f"TEA@lisbon={units}:2.50", "--currency", "EUR", "--source", source, "--payment", source)

    book("shop", 1)
    await_written({"7": 1})
    book("market", 4)
    await_written({"shop:7": 1, "market:7": 4})
    database.ring_up([("TEA", 1, "2.50")], order="shop:7")
    await_written({"market:7": 4})
    database.ring_up([("TEA", 1, "2.50")], order="7")
    await_stock(site, "TEA", 18)
    await_stock(site, "TEA", 4, field="reserved")
    assert "ambiguous" in site.connector.log.read_text()

    database.ring_up([("TEA", -1, "2.50")], order="shop:7")
    await_written({"shop:7": 1, "market:7": 4})
    await_stock(site, "TEA", 5, field="reserved")
    assert staff(site, "/v1/reservations/shop:7")["state"] == "CONFIRMED"

    backup = shutil.copy(database.path, site.directory / "backup.db")
    site.estoque("reservation", "release", "market:7", "--wait-for-store")
    await_written({"shop:7": 1})
    for receipt in "ab":
        database.ring_up([("TEA", 1, "2.50")], receipt=receipt)
    await_stock(site, "TEA", 17)
    backup.replace(database.path)
    await_value(site, lambda: source_health(site).get("halted"), True)
    assert site.connect("recount", "lisbon").returncode == 0
    await_stock(site, "TEA", 19)
    await_written({"shop:7": 1})
    await_value(site, site.problems, "")
