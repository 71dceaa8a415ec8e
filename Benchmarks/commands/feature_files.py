"""The imports and exports that `features` times."""
import csv
import pathlib
import zipfile
from collections.abc import Callable, Iterable
from typing import NamedTuple

from feature_ledger import (
    CURRENCY, FILE, HTTP_FILE, LINES, OPENING_STOCK, ROWS, STORES, WORDS, Feature, Ledger, barcode, expect, expect_rows, now)

# These are the tax ids in cluster/sample/invoice.xml.
STORE_TAX_ID, SUPPLIER_TAX_ID = "44555666000181", "11222333000181"


class Table(NamedTuple):
    """A kind of import, and the lines of its file."""

    kind: str
    columns: str
    lines: Callable[[Ledger], Iterable[str]]

    def write(self, ledger: Ledger) -> tuple[pathlib.Path, int]:
        lines, file = list(self.lines(ledger)), ledger.path(f"{self.kind}.csv")
        file.write_text("\n".join([self.columns, *lines]))
        return file, len(lines)


def each_item(line: Callable[[int], str]) -> Callable[[Ledger], Iterable[str]]:
    return lambda ledger: map(line, range(ledger.items))


def catalogue(price: str) -> Table:
    return Table("items", "sku,title,price,currency,barcodes,attribute:colour", each_item(
        lambda n: f"g{n},{WORDS[n % 20]} {WORDS[n // 20 % 20]} {n},{price},{CURRENCY},{barcode(n)},colour-{n % 12}"))


def delivery(document: str) -> Table:
    return Table("stock", "sku,location,receive,document", each_item(lambda n: f"g{n},s4,5,{document}-{n // 100}"))


SHOPS = Table("locations", "id,name,tax_id", lambda _: (f"{one},Shop {one},{STORE_TAX_ID if one == 's1' else ''}" for one in STORES))
LOCATIONS = Table("locations", "id,name,time_zone", lambda ledger: (f"k{n},Kiosk {n},Europe/Lisbon" for n in range(ledger.records)))
ITEMS = catalogue("2.50")
STOCK = Table("stock", "sku,location,opening", lambda ledger: (
    f"g{n},{one},{OPENING_STOCK}" for one in STORES for n in range(ledger.items)))
SUPPLIERS = Table("suppliers", "supplier,name,currency,tax_id", lambda ledger: (
    f"v{n},Supplier {n},{CURRENCY},{'' if n else SUPPLIER_TAX_ID}" for n in range(ledger.records)))
SUPPLIER_ITEMS = Table("supplier-items", "supplier,sku,code,pack_size,pack_cost", each_item(lambda n: f"v{1 + n % 5},g{n},C{n},6,7.20"))
COSTS = Table("opening-costs", "sku,location,unit_cost", each_item(lambda n: f"g{n},s1,1.20"))
OFFERS = Table("offers", "sku,location,price,currency", each_item(lambda n: f"g{n},s5,2.40,{CURRENCY}"))
ADJUSTMENTS = Table("stock", "sku,location,adjust,reason,document", each_item(lambda n: f"g{n},s5,-1,shrinkage,loss"))
COUNTS = Table("stock", "sku,location,counted,book,document", each_item(lambda n: f"g{n},s6,{OPENING_STOCK - 1},{OPENING_STOCK},count"))
MINIMUMS = Table("minmax", "sku,location,minimum,maximum", each_item(lambda n: f"g{n},s7,10,50"))
HOLDS = Table("reservations", "reservation,owner,sku,location,quantity", lambda ledger: (
    f"r{n // 4},customer:c{n // 4},g{n % ledger.traded},s8,1" for n in range(ledger.items)))
PURCHASES = Table("purchase-orders", "order,supplier,location,sku,quantity,unit_cost,state", lambda ledger: (
    f"old-{n // 20},v{1 + n // 20 % 5},s9,g{n % ledger.traded},12,1.20,placed" for n in range(ledger.items)))
# The Online Retail data set is the only file of past sales that can be imported.
PAST_SALES = Table("online-retail", "InvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country", each_item(
    lambda n: f"{500_000 + n // 20},P{n % 100},Gift {n % 100},6,2010-12-01 08:26:00,2.55,17850,France"))


def importing(name: str, table: Table, *flags: str, outcome: str = "imported", unit: str = LINES) -> Feature:
    def run(ledger: Ledger) -> int:
        file, count = table.write(ledger)
        lines = ledger.cli("import", table.kind, file, *flags)["lines"]
        expect(lines[outcome], count, f"lines {outcome} of {lines}")
        return count

    return Feature(name, FILE, unit, run)


def imports(name: str, table: Table) -> list[Feature]:
    return [
        importing(f"import {name}, dry run", table, "--dry-run"), importing(f"import {name}", table),
        importing(f"import {name} again", table, outcome="alreadyThere")]


def exporting(kind: str, at_least: Callable[[Ledger], int], *flags: str, suffix: str = "csv") -> Feature:
    def run(ledger: Ledger) -> int:
        file = ledger.path(f"export.{suffix}")
        ledger.cli("export", kind, file, *flags)
        if suffix == "csv":
            rows = file.read_bytes().count(b"\n") - 1
        else:
            with zipfile.ZipFile(file) as workbook:
                rows = workbook.read("xl/worksheets/sheet1.xml").count(b"</row>") - 1
        return expect_rows(rows, at_least(ledger))

    return Feature(" ".join(["export", kind, *flags]) + ("" if suffix == "csv" else f" as {suffix}"), FILE, ROWS, run)


def downloading(name: str, path: str, at_least: Callable[[Ledger], int]) -> Feature:
    def run(ledger: Ledger) -> int:
        rows = ledger.fetch(f"{path}{'&' if '?' in path else '?'}format=csv").count(b"\n") - 1
        return expect_rows(rows, at_least(ledger))

    return Feature(f"export {name}", HTTP_FILE, ROWS, run)


def uploading(name: str, table: Table) -> list[Feature]:
    def finish(ledger: Ledger, phase: str) -> int:
        path = f"imports/{ledger.saved['upload']}"
        ledger.wait(lambda: ledger.http(path)["phase"] not in ("checking", "importing"), "the import")
        state = ledger.peek(path)
        expect(state["phase"], phase, f"the phase ({state.get('message')})")
        expect(state["report"]["lines"]["imported"], ledger.items, "lines imported")
        return ledger.items

    def check(ledger: Ledger) -> int:
        ledger.saved["upload"] = ledger.http(f"imports?name=upload.csv&kind={table.kind}", table.write(ledger)[0].read_bytes())["id"]
        return finish(ledger, "checked")

    def run(ledger: Ledger) -> int:
        ledger.http(f"imports/{ledger.saved['upload']}/run", b"")
        return finish(ledger, "imported")

    return [Feature(f"import {name}, dry run", HTTP_FILE, LINES, check), Feature(f"import {name}", HTTP_FILE, LINES, run)]


def set_currency(ledger: Ledger) -> int:
    ledger.cli("settings", "set", "--currency", CURRENCY)
    return 1


def import_workbook(ledger: Ledger) -> int:
    """Imports the exported catalogue, which restores the prices that have changed since."""
    expect(ledger.cli("import", "items", ledger.path("export.xlsx"))["lines"]["imported"], ledger.items, "lines imported")
    return ledger.items


def compare(ledger: Ledger) -> int:
    file, count = Table("other-system", "sku,location,quantity", each_item(lambda n: f"g{n},s3,{OPENING_STOCK + 1}")).write(ledger)
    details = ledger.path("differences.csv")
    expect(ledger.cli("compare", file, "--as-of", now(), "--details", details)["total"]["overstated"]["units"], count, "units overstated")
    with details.open(newline="") as differences:
        expect(sum(1 for _ in csv.DictReader(differences)), count, "differences listed")
    return count


def items(ledger: Ledger) -> int:
    return ledger.items


def levels(ledger: Ledger) -> int:
    return ledger.levels


def records(ledger: Ledger) -> int:
    return ledger.records


OPENING = [
    Feature("set the currency", FILE, "", set_currency), importing("import the stores", SHOPS, unit=""),
    *imports("items", ITEMS), *imports("opening stock", STOCK), *imports("suppliers", SUPPLIERS), *imports("opening costs", COSTS)]

GROUPS = [
    [exporting("items", items), downloading("items", "products", items), exporting("items", items, suffix="xlsx"),
     importing("import new prices", catalogue("2.60")), Feature("import items as xlsx", FILE, LINES, import_workbook)],
    [*imports("offers", OFFERS), exporting("offers", items), downloading("offers", "offers", items)],
    [*imports("receipts", delivery("note")), importing("import receipts with --hurry", delivery("urgent"), "--hurry")],
    uploading("receipts", delivery("upload")),
    imports("adjustments", ADJUSTMENTS),
    imports("counts", COUNTS),
    [*imports("reservations", HOLDS), exporting("reservations", items)],
    [*imports("supplier items", SUPPLIER_ITEMS), exporting("supplier-items", items),
     downloading("supplier-items", "supplier-items", items)],
    [*imports("minimums", MINIMUMS), exporting("minmax", items), downloading("minmax", "reorder-points", items)],
    [*imports("purchase orders", PURCHASES), exporting("purchase-orders", items), downloading("purchase-orders", "purchase-orders", items)],
    [exporting("suppliers", records)],
    [exporting("stock", levels)],
    [exporting("stock", items, "--at", "s2")],
    [downloading("stock", "levels", levels)],
    [exporting("opening-costs", levels)],
    [exporting("journal", levels)],
    [downloading("a store's movements", "stock-movements?location=s2", items)],
    [downloading("orders", "orders", lambda ledger: ledger.orders)],
    [Feature("compare another system's stock", FILE, ROWS, compare)],
]

# These add items and locations, which would change the work of the other groups.
LAST_GROUPS = [[importing("import past sales", PAST_SALES)], [*imports("locations", LOCATIONS), exporting("locations", records)]]
