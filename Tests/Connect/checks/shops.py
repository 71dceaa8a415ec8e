"""A web shop of the chain's own making, in PostgreSQL, MariaDB or SQLite."""
import datetime
import signal

from checks.databases import SYSTEMS, Database
from checks.harness import Site, check, check_each, eventually

TABLES = [
    "articles (code VARCHAR(64) PRIMARY KEY, stock INTEGER, price NUMERIC(12, 2))",
    "sales (id INTEGER PRIMARY KEY, state VARCHAR(10), created {time}, updated {time}, paid NUMERIC(12, 2), postage NUMERIC(12, 2))",
    "sale_lines (sale INTEGER, code VARCHAR(64), units INTEGER, amount NUMERIC(12, 2))",
    "credits (id INTEGER PRIMARY KEY, sale INTEGER, amount NUMERIC(12, 2))",
]
SETTINGS = '''
[[shop]]
name = "web"
kind = "sql"
currency = "EUR"
locations = ["lisbon"]
prices = true
pollInterval = "100ms"
settleTime = "200ms"
connection = "{connection}"
orders = """
    SELECT id AS order_id, created AS placed_at, updated AS changed_at, paid, postage AS shipping, 'Ana' AS name,
           CASE state WHEN 'new' THEN 'open' WHEN 'sent' THEN 'shipped' WHEN 'void' THEN 'cancelled' END AS status
    FROM sales"""
lines = "SELECT sale AS order_id, code AS sku, units AS quantity, amount AS total FROM sale_lines"
refunds = "SELECT sale AS order_id, id AS refund_id, amount FROM credits"
products = "SELECT code AS sku, stock, price FROM articles"
setStock = "UPDATE articles SET stock = :stock WHERE code = :sku AND stock = :expected"
setPrice = "UPDATE articles SET price = :price WHERE code = :sku"
markShipped = "UPDATE sales SET state = 'sent' WHERE id = :order_id"
markCancelled = "UPDATE sales SET state = 'void' WHERE id = :order_id"
'''


def now(seconds_ago: int = 0) -> str:
    return f"{datetime.datetime.now(datetime.UTC) - datetime.timedelta(seconds=seconds_ago):%Y-%m-%d %H:%M:%S}"


class Shop:
    """A shop whose products the ledger has too: 10 of each in the ledger, and 99 in the shop."""

    def __init__(self, site: Site, system: str, skus: list[str]) -> None:
        self.site = site
        tables = [table.replace("{time}", "DATETIME" if system == "MariaDB" else "TIMESTAMP") for table in TABLES]
        self.database = Database(system, site.directory, site.lasting, tables)
        self.settings = SETTINGS.format(connection=self.database.connection)
        items = site.directory / "items.csv"
        items.write_text("sku,title,price,currency\n" + "".join(f"{sku},{sku},4.50,EUR\n" for sku in skus))
        site.estoque("import", "items", items)
        site.estoque("stock", "receive", *(f"{sku}@lisbon=10" for sku in skus))
        self.database.run("INSERT INTO articles VALUES " + ", ".join(f"('{sku}', 99, 1)" for sku in skus))

    def sell(self, number: int, sku: str, units: int, state: str = "new", seconds_ago: int = 0) -> None:
        with self.database.open() as connection:
            connection.execute("UPDATE articles SET stock = stock - ? WHERE code = ?", (units, sku))
            connection.execute("INSERT INTO sales VALUES (?, ?, ?, ?, NULL, 2.5)", (number, state, now(seconds_ago), now(seconds_ago)))
            connection.execute("INSERT INTO sale_lines VALUES (?, ?, ?, ?)", (number, sku, units, 4 * units))
            connection.commit()

    def edit(self, number: int, changes: str) -> None:
        self.database.run(f"UPDATE sales SET {changes}, updated = ? WHERE id = ?", now(), number)

    def stock(self) -> dict[str, int]:
        return dict(self.database.run("SELECT code, stock FROM articles"))

    def expect(self, sku: str, shown: int, on_hand: int, reserved: int) -> None:
        def state() -> tuple[int, int, int]:
            level = self.site.get(f"/v1/stock/lisbon/{sku}")
            return self.stock()[sku], level["onHand"], level["reserved"]
        eventually(lambda: state() == (shown, on_hand, reserved), lambda: f"{sku} is {state()}; {self.site.problems()}")


@check_each(*SYSTEMS)
def a_sql_shop_stays_in_step_both_ways(site: Site, system: str) -> None:
    shop = Shop(site, system, ["tea", "cup"])
    shop.sell(1, "tea", 1, state="sent", seconds_ago=9)
    shop.sell(2, "tea", 2, seconds_ago=3_600)
    site.configure(shop.settings)
    done = site.connect("check")
    assert done.returncode == 0 and "1 orders are open" in done.stdout, done.stdout + done.stderr
    site.connector.start()
    shop.expect("tea", 8, 10, 2)
    eventually(lambda: [float(price) for price, in shop.database.run("SELECT price FROM articles")] == [4.5, 4.5], "the prices arrive")

    site.estoque("stock", "sell", "tea@lisbon=3")
    shop.expect("tea", 5, 7, 2)
    site.estoque("reservation", "fulfill", "web:2")
    eventually(lambda: shop.database.run("SELECT state FROM sales WHERE id = 2") == [("sent",)], "the shipment is reported")

    # The second order commits after the first, with an earlier time.
    shop.sell(3, "cup", 1)
    shop.expect("cup", 9, 10, 1)
    site.connector.kill()
    shop.sell(4, "cup", 2, seconds_ago=5)
    shop.database.run("INSERT INTO credits VALUES (1, 3, 6.5)")
    shop.edit(3, "paid = 6.5, state = 'void'")
    site.connector.start()
    shop.expect("cup", 8, 10, 2)
    [balance] = site.json("reservation", "get", "web:3")["reservation"]["balance"]
    assert (balance["paid"], balance["refunded"]) == (650, 650), balance

    site.link.cut()
    shop.edit(4, "state = 'sent'")
    shop.sell(5, "tea", 1)
    site.link.restore()
    shop.expect("cup", 8, 8, 0)
    shop.expect("tea", 4, 5, 1)
    shop.database.run("DELETE FROM sales WHERE id = 5")
    assert site.connect("shop", "compare", "web").returncode == 0
    shop.expect("tea", 5, 5, 0)
    eventually(lambda: not site.problems(), site.problems)
    assert site.connector.kill(signal.SIGTERM) == 0


@check
def a_shop_shows_its_problems_until_they_are_solved(site: Site) -> None:
    skus = [f"item-{number}" for number in range(12)]
    shop = Shop(site, "SQLite", skus)
    for right, wrong, words in [("AS shipping", "AS shiping", "has the column shiping"), ('["lisbon"]', '["porto"]', "no location porto"),
                                ("code AS sku, stock", "'x' || code AS sku, stock", "no SKU of the shop")]:
        site.configure(shop.settings.replace(right, wrong))
        done = site.connect("check")
        assert done.returncode == 1 and words in done.stdout, done.stdout + done.stderr

    # More open orders than fit into a page.
    for number in range(1_000, 1_105):
        shop.sell(number, "POST", 1)
    shop.sell(1, "pot", 1)
    shop.sell(2, "item-0", 1, state="odd")
    site.start(shop.settings + 'ignoreSKUs = ["POST"]')
    eventually(lambda: "order 1: the ledger has no item pot" in site.problems(), site.problems)
    eventually(lambda: "order 2: status is NULL" in site.problems(), site.problems)
    eventually(lambda: site.metric("shop_orders_followed") == 107, "every open order is read")
    site.estoque("item", "upsert", "pot", "--title", "Pot")
    assert site.connect("shop", "skip", "web", "2").returncode == 0
    assert "follows no order 7" in site.connect("shop", "skip", "web", "7").stderr
    eventually(lambda: not site.problems() and site.get("/v1/stock/lisbon/pot")["reserved"] == 1, site.problems)

    shop.expect("item-11", 10, 10, 0)
    site.estoque("stock", "adjust", *(f"{sku}@lisbon=-10" for sku in skus), "--reason", "mistake")
    eventually(lambda: "12 products would fall to zero" in site.problems(), site.problems)
    assert set(shop.stock().values()) == {10}
    assert site.connect("shop", "release", "web").returncode == 0
    eventually(lambda: set(shop.stock().values()) == {0} and not site.problems(), site.problems)


@check
def with_roles_a_manager_books_orders_and_finds_a_void_that_it_missed(site: Site) -> None:
    shop = Shop(site, "SQLite", ["tea"])
    site.node.kill()
    site.node.command += ["--access", "roles"]
    site.node.start()
    site.credentials = ["--token-file", site.directory / "n1/admin.token"]
    for role, status in ("operator", 1), ("manager", 0):
        (site.directory / role).write_text(site.json("access", "grant", role, "--role", role, "--token")["token"])
        site.configure(f'tokenFile = "{role}"\n{shop.settings}')
        done = site.connect("check")
        assert (done.returncode, "grant the role manager" in done.stdout) == (status, bool(status)), done.stdout + done.stderr
    shop.sell(1, "tea", 2)
    site.connector.start()
    eventually(lambda: shop.stock() == {"tea": 8} and not site.problems(), site.problems)
    shop.edit(1, "state = 'sent'")
    eventually(lambda: [row["book"] for row in site.export("stock")] == ["8"], site.problems)

    eventually(lambda: site.metric("shop_orders_followed") == 0, "the order is finished")
    site.connector.kill()
    site.estoque("reservation", "return", "web:1", "tea@lisbon=2", "--void")
    site.connector.start()
    eventually(lambda: "its hand-over was voided" in site.problems(), site.problems)
