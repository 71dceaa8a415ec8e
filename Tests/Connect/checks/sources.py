"""The settings for the old till's database, and what the checks of stores ask of the ledger."""
import json
import pathlib
import re
import urllib.parse

from checks.databases import Database
from checks.harness import eventually

COLUMNS = {
    "movements": 'sku = "code"\nquantity = "qty"\nkind = "kind"\nkinds = { S = "sale", R = "return", D = "receipt" }\n'
                 'price = "price"\ndocument = "receipt"\norder = "web_order"\n',
    "balances": 'sku = "code"\nquantity = "on_hand"\n',
    "products": 'sku = "code"\ntitle = "name"\nprice = "price"\nbarcode = "ean"\nattributes = ["colour"]\n',
}
QUERIES = {
    "movements": "SELECT * FROM movements WHERE id BETWEEN ? AND ? ORDER BY id LIMIT 1000",
    "balances": "SELECT * FROM stock",
    "products": "SELECT * FROM products",
}
PRODUCTS = [("TEA", "Chá verde", "2.50", 20), ("CAFÉ 250", "Coffee'); DROP TABLE stock; --", "4.90", 10), ("OWED", "Owed", "1.00", -3)]


def open_database(site, system, products=PRODUCTS):
    database = Database(system, site.directory, site.lasting)
    database.add_products(products)
    return database


def store(database, sections=tuple(QUERIES), keys=""):
    text = f'[[store]]\nlocation = "lisbon"\nconnection = "{database.connection}"\ncurrency = "EUR"\npoll = "100ms"\n{keys}\n'
    return text + "".join(f'[store.{name}]\nquery = "{QUERIES[name]}"\n{COLUMNS[name]}' for name in sections)


def level(site, sku):
    return site.get(f"/v1/stock/lisbon/{urllib.parse.quote(sku)}") or {}


def await_levels(site, expected, seconds=90):
    """Waits until the ledger has exactly this stock on hand."""
    def differences():
        found = {row["sku"]: int(row["book"]) for row in site.export("stock")}
        return {sku: (found.get(sku, 0), expected.get(sku, 0)) for sku in found | expected if found.get(sku, 0) != expected.get(sku, 0)}
    # An export starts a process, so a few levels are awaited by HTTP first.
    def is_equal():
        return all(level(site, sku).get("onHand") == expected[sku] for sku in list(expected)[:5]) and not differences()
    eventually(is_equal, lambda: f"the levels (ledger, source) {list(differences().items())[:10]}; {site.problems()}", seconds)


def await_problem(site, words):
    eventually(lambda: words in site.problems(), lambda: f"the health check says '{words}', and not '{site.problems()}'")


def journal(site):
    """Returns the kind, SKU and change of each movement of goods."""
    return [(row["kind"], row["sku"], int(row["on_hand"])) for row in site.export("journal") if int(row["on_hand"] or 0)]


def quarantine(site):
    path = site.directory / "data/stores/lisbon/quarantine.jsonl"
    return [json.loads(line) for line in path.read_text().splitlines()] if path.exists() else []


def peak_megabytes(site):
    status = pathlib.Path(f"/proc/{site.connector.process.pid}/status").read_text()
    return int(re.search(r"VmHWM:\s*(\d+)", status)[1]) // 1024
