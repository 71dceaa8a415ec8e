"""Replays an Online Retail file as stores' sales and returns, and compares the monthly report with sums from the file.

Each country is a store in London's time zone, in which the file gives its times. A cancellation is a return to the customer's
last sale of the item, or to an unknown sale. Lines with a price that isn't whole pence, and corrections of stock, are left out.
"""
import collections
import csv
import datetime
import decimal
import json
import tempfile
import zoneinfo
from collections.abc import Iterator
from typing import NamedTuple

import online_retail
from local_facts import LINES_PER_FACT, Fact, OfficeCluster, Store

ZONE = "Europe/London"


class Line(NamedTuple):
    invoice: str
    sku: str
    quantity: int
    pence: int
    time: str
    customer: str


def read(path: str) -> tuple[dict[str, list[Line]], int]:
    """Returns each store's lines in the order of their times, and the number of lines that were left out."""
    stores: dict[str, list[Line]] = collections.defaultdict(list)
    left_out = 0
    with online_retail.opened(path) as text:
        for row in csv.DictReader(text):
            quantity, pence = int(row["Quantity"]), decimal.Decimal(row["UnitPrice"]) * 100
            if pence < 0 or pence % 1 or quantity == 0 or (quantity < 0) != row["InvoiceNo"].startswith("C"):
                left_out += 1
                continue
            line = Line(row["InvoiceNo"], row["StockCode"].strip(), quantity, int(pence), row["InvoiceDate"], row["CustomerID"])
            stores[online_retail.place_of(row["Country"])].append(line)
    return {store: sorted(lines, key=lambda line: line.time) for store, lines in stores.items()}, left_out


def expected_months(lines: list[Line]) -> dict[str, list[int]]:
    """Returns each month's sold units, returned units, gross sales and refunds, taking the month from the date's text."""
    months: dict[str, list[int]] = collections.defaultdict(lambda: [0, 0, 0, 0])
    for line in lines:
        sums, is_return = months[line.time[:7]], line.quantity < 0
        sums[is_return] += abs(line.quantity)
        sums[2 + is_return] += abs(line.quantity) * line.pence
    return dict(months)


def seconds(text: str) -> float:
    return datetime.datetime.fromisoformat(text).replace(tzinfo=zoneinfo.ZoneInfo(ZONE)).timestamp()


def receipts(lines: list[Line]) -> Iterator[list[Line]]:
    """Groups lines by invoice and time, and starts another group where a fact would be too long or name an item twice."""
    group: dict[str, Line] = {}
    for line in lines:
        first = next(iter(group.values()), line)
        if (first.invoice, first.time) != (line.invoice, line.time) or line.sku in group or len(group) == LINES_PER_FACT:
            yield list(group.values())
            group = {}
        group[line.sku] = line
    yield list(group.values())


def facts(store: Store, lines: list[Line]) -> Iterator[Fact]:
    sold: collections.Counter[str] = collections.Counter()
    for line in lines:
        sold[line.sku] += max(0, line.quantity)
    yield from store.deliveries(seconds(lines[0].time), list((+sold).items()))
    last_sale: dict[tuple[str, str], str] = {}
    for index, group in enumerate(receipts(lines)):
        time, sale_id = seconds(group[0].time), f"{store.location}-{index}"
        if group[0].quantity > 0:
            last_sale.update({(line.customer, line.sku): sale_id for line in group})
            yield store.sale(time, sale_id, [(line.sku, line.quantity, line.pence) for line in group])
            continue
        for line in group:
            origin = last_sale.get((line.customer, line.sku), "unknown")
            yield store.refund(time, origin, line.sku, -line.quantity, -line.quantity * line.pence)


def reported_months(cluster: OfficeCluster, query: str) -> dict[str, list[int]]:
    rows = cluster.read("n2", f"/v1/reports/sales?by=month&{query}")["rows"]
    return {
        row["month"]: [row["units"], row["returnedUnits"], money["gross"], money["refunds"]] for row in rows for money in row["money"]}


def main(path: str) -> int:
    """Prints the comparison as JSON, and returns the exit code."""
    stores, left_out = read(path)
    everything = [line for lines in stores.values() for line in lines]
    period = f"from={min(line.time for line in everything)[:10]}&to={max(line.time for line in everything)[:10]}"
    with tempfile.TemporaryDirectory(prefix="monthly-sales-") as directory, OfficeCluster(directory) as cluster:
        cluster.bring("locations", "id,name,time_zone", (f"{store},{store},{ZONE}" for store in stores))
        cluster.bring("items", "sku,title", (f"{sku},Item {sku}" for sku in {line.sku for line in everything}))
        for location, lines in stores.items():
            store = Store(cluster, location, "GBP")
            store.submit(facts(store, lines))
        cluster.prepare_reports("n2")
        months = reported_months(cluster, period)
        wrong = [
            store for store, lines in stores.items() if reported_months(cluster, f"{period}&location={store}") != expected_months(lines)]
    is_match = months == expected_months(everything) and not wrong
    print(json.dumps({
        "match": is_match, "lines": len(everything), "linesLeftOut": left_out, "storesCompared": len(stores), "storesThatDiffer": wrong,
        "netPenceByMonth": {month: sums[2] - sums[3] for month, sums in months.items()}}))
    return 0 if is_match else 1
