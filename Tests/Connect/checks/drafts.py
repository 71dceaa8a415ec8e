"""`init` drafts settings that work for known and unknown layouts, and `check` refuses queries that don't fit together."""
import datetime

from checking import check
from checks.databases import Database
from checks.harness import Site, check_each, eventually
from checks.sources import quarantine

OPEN_SOURCE_POS = [
    "shop_stock_locations (location_id INT, location_name TEXT, deleted INT)",
    "shop_items (item_id INT, item_number VARCHAR(40), name TEXT, unit_price DECIMAL(9, 2), pack_name TEXT, stock_type INT, deleted INT)",
    "shop_item_quantities (item_id INT, location_id INT, quantity DECIMAL(9, 3))",
    "shop_sales_items (sale_id INT, item_id INT, quantity_purchased DECIMAL(9, 3), item_unit_price DECIMAL(9, 2), discount DECIMAL(9, 2), "
    "discount_type INT)",
    "shop_inventory (trans_id {serial}, trans_items INT, trans_location INT, trans_inventory DECIMAL(9, 3), trans_comment TEXT, "
    "trans_date TIMESTAMP DEFAULT CURRENT_TIMESTAMP)",
]
UNICENTA = [
    "locations (id VARCHAR, name VARCHAR)",
    "taxes (category VARCHAR, custcategory VARCHAR, parentid VARCHAR, rate FLOAT)",
    "products (id VARCHAR, reference VARCHAR, code VARCHAR, name VARCHAR, pricesell FLOAT, taxcat VARCHAR, isscale BOOL, isservice BOOL)",
    "stockcurrent (location VARCHAR, product VARCHAR, units FLOAT)",
    "stockdiary (id VARCHAR, datenew TIMESTAMP, reason INT, location VARCHAR, product VARCHAR, units FLOAT, price FLOAT)",
]
UNKNOWN = [
    "produtos (id INTEGER, codigo VARCHAR(20), descricao VARCHAR(80), preco NUMERIC(9, 2))",
    "saldos (id INTEGER, produto_id INTEGER, loja_id INTEGER, quantidade NUMERIC(9, 3))",
    "movimentos (id VARCHAR(36), produto_id INTEGER, loja_id INTEGER, quantidade NUMERIC(9, 3), emitido TIMESTAMP)",
]


def create(site: Site, system: str, tables: list[str], *inserts: str) -> Database:
    database = Database(system, site.directory, site.lasting, tables)
    for insert in inserts:
        database.run(f"INSERT INTO {insert}")
    return database


def draft(site: Site, database: Database) -> str:
    done = site.connect("init", "lisbon", "--connection", database.connection, with_settings=False)
    assert done.returncode == 0, done.stderr
    return done.stdout[done.stdout.index("[[store]]"):]


def dry_run(site: Site) -> set[str]:
    done = site.connect("dry-run", "lisbon")
    assert done.returncode == 0 and "quarantine" not in done.stdout, done.stdout + done.stderr
    return {" ".join(line.split()) for line in done.stdout.splitlines()}


def await_stock(site: Site, location: str, sku: str, steps: int) -> None:
    eventually(lambda: (site.get(f"/v1/stock/{location}/{sku}?measured=true") or {}).get("onHand") == steps,
               lambda: f"{steps} of {sku} at {location}: {site.problems()}")


def now() -> str:
    return f"{datetime.datetime.now(datetime.UTC):%Y-%m-%d %H:%M:%S}"


@check_each("MariaDB")
def the_draft_for_opensourcepos_books_each_locations_sales(site: Site, system: str) -> None:
    movements = "shop_inventory (trans_items, trans_location, trans_inventory, trans_comment) VALUES "
    database = create(
        site, system, OPEN_SOURCE_POS, "shop_stock_locations VALUES (1, 'São João', 0), (2, 'Lisbon', 0), (3, 'Closed', 1)",
        "shop_items VALUES (1, 'TEA', 'Old tea', 1, 'Each', 0, 1), (2, 'TEA', 'Chá', 2.5, 'Each', 0, 0), "
        "(3, NULL, 'Brie', 20, 'Kg', 0, 0), (4, 'WRAP', 'Wrapping', 1, 'Each', 1, 0)",
        "shop_item_quantities VALUES (1, 2, 0), (2, 2, 10), (3, 2, 1.5), (2, 1, 7), (4, 2, 0)",
        "shop_sales_items VALUES (8, 2, 2, 2.5, 20, 0)",
        movements + "(2, 2, 12, 'RECV 1'), (2, 2, -2, 'POS 8'), (2, 2, 2, 'Deleting sale 8'), (2, 2, -2, 'POS terminal fell on it')")
    site.configure(draft(site, database))
    shown = dry_run(site)
    assert {"product TEA Chá 2.50 EUR", "count TEA 10", "count lisbon-3 1.500 kg", "receipt TEA 12 document RECV_1",
            "adjustment TEA -2 SOURCE", "sale TEA 2 2.00 EUR document POS_8",
            "adjustment TEA 2 2.00 EUR RETURN document Deleting_sale_8"} <= shown, shown
    assert not any("WRAP" in line or "Old tea" in line for line in shown), shown

    site.estoque("location", "upsert", "sao-joao", "--name", "São João")
    site.connector.start()
    await_stock(site, "sao-joao", "TEA", 7)
    await_stock(site, "lisbon", "TEA", 10)
    database.run(f"INSERT INTO {movements}(2, 1, -3, 'POS 9'), (3, 2, -0.25, 'POS 10')")
    await_stock(site, "sao-joao", "TEA", 4)
    await_stock(site, "lisbon", "lisbon-3", 1250)
    assert quarantine(site) == []


@check_each("PostgreSQL")
def the_draft_for_unicenta_books_sales_with_their_tax(site: Site, system: str) -> None:
    database = create(
        site, system, UNICENTA, "locations VALUES ('0', 'General')", "taxes VALUES ('t', NULL, NULL, 0.25), ('t', 'export', NULL, 0.5)",
        "products VALUES ('f3a1', 'TEA', '5601234567892', 'Chá', 2, 't', false, false), "
        "('09bc', 'BRIE', '17', 'Brie', 16, 't', true, false)",
        "stockcurrent VALUES ('0', 'f3a1', 6), ('0', 'f3a1', 4), ('0', '09bc', 0.1::float + 0.2::float)",
        f"stockdiary VALUES ('e1', '{now()}', -1, '0', 'f3a1', -1, 2)")
    site.configure(draft(site, database))
    shown = dry_run(site)
    assert {"product TEA Chá 2.50 EUR 5601234567892", "count TEA 10", "count BRIE 0.300 kg"} <= shown, shown
    assert any(line.startswith("sale TEA 1 2.50 EUR") for line in shown), shown

    site.connector.start()
    await_stock(site, "lisbon", "TEA", 10)
    database.run(f"INSERT INTO stockdiary VALUES ('b7', '{now()}', -1, '0', 'f3a1', -3, 2), ('a2', '{now()}', -3, '0', '09bc', -0.1, 9)")
    await_stock(site, "lisbon", "TEA", 7)
    await_stock(site, "lisbon", "BRIE", 200)
    assert quarantine(site) == []


@check_each("PostgreSQL", "SQLite")
def an_unknown_layout_is_joined_and_split_by_location(site: Site, system: str) -> None:
    database = create(site, system, UNKNOWN, "produtos VALUES (1, 'CHA', 'Chá', 2.5)",
                      "saldos VALUES (1, 1, 1, 4), (2, 1, 1, 5), (3, 1, 2, 50)",
                      f"movimentos VALUES ('a', 1, 1, -2, '{now()}'), ('b', 1, 2, -7, '{now()}')")
    site.configure(draft(site, database))
    assert {line for line in dry_run(site) if "CHA" in line} == {"product CHA Chá 2.50 EUR", "count CHA 9", "sale CHA 2"}


@check
def check_and_dry_run_refuse_queries_that_do_not_fit_together(site: Site) -> None:
    database = create(site, "SQLite", UNKNOWN, "produtos VALUES (1, 'PAO', CAST(x'50E36F' AS TEXT), 1)",
                      "saldos VALUES (1, 1, 1, 4), (2, 1, 2, 5)")
    def refusal(command: list[str], products: str) -> str:
        site.configure(f'[[store]]\nlocation = "lisbon"\nconnection = "{database.connection}"\n'
                       '[store.balances]\nquery = "SELECT produto_id AS sku, quantidade AS quantity FROM saldos"\n'
                       f'[store.products]\nquery = "SELECT * FROM produtos"\nsku = "codigo"\n{products}')
        done = site.connect(*command)
        assert done.returncode == 1, done.stdout + done.stderr
        return done.stdout + done.stderr
    for command in ["check"], ["dry-run", "lisbon"]:
        said = refusal(command, "")
        assert "several rows for one item (1)" in said and "the balances (1) and the products (PAO) name different items" in said, said
    assert "descricao has text that is not UTF-8" in refusal(["check"], 'title = "descricao"')
