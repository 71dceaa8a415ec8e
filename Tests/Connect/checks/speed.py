"""Measures how fast a store is read, if CONNECT_MEASURE gives the size of a backlog; use a release build."""
import random
import time

import pytest

from checks.databases import SYSTEMS
from checks.harness import MEASURED_ROWS as ROWS
from checks.harness import check_each, eventually
from checks.sources import await_levels, level, open_database, peak_megabytes, store

pytestmark = pytest.mark.skipif(not ROWS, reason="runs only if CONNECT_MEASURE is set")


@check_each(*SYSTEMS)
def measure_a_backlog_and_single_sales(site, system):
    database = read_backlog(site, system, ROWS)
    def shown():
        return site.get("/v1/availability?sku=ITEM-0&location=lisbon")["items"][0]["available"]
    # The storefront shows at most 100 units, and one more is safety stock.
    database.ring_up([("ITEM-0", 10**6 - 102, "1.00")])
    eventually(lambda: level(site, "ITEM-0")["onHand"] == 101, site.problems)
    delays, chance = [], random.Random(1)
    for left in range(99, -1, -1):
        # Without a pause, each sale would come at the same point between two polls.
        time.sleep(chance.random() / 2)
        database.ring_up([("ITEM-0", 1, "1.00")])
        began = time.monotonic()
        eventually(lambda left=left: shown() == left, site.problems)
        delays.append(time.monotonic() - began)
    delays.sort()
    print(f"{system}: from a commit to the storefront, p50 {delays[49]:.2f} s and p99 {delays[98]:.2f} s of 100 sales, polled every 0.1 s")


@check_each("SQLite")
def measure_ten_times_the_backlog(site, system):
    read_backlog(site, system, 10 * ROWS)


def read_backlog(site, system, count):
    """Prints how fast a backlog reaches the ledger, from the connector's start, and returns the database."""
    database = open_database(site, system, [(f"ITEM-{number}", "Item", "1.00", 10**6) for number in range(1000)])
    site.start(store(database).replace('poll = "100ms"', ""))
    await_levels(site, database.levels())
    site.connector.kill()
    # Receipts of five lines, of which the last has the only sale of ITEM-0.
    rows = [(f"ITEM-{1 + row % 999}" if row < count - 1 else "ITEM-0", str(row // 5)) for row in range(count)]
    with database.open() as connection:
        connection.cursor().executemany("INSERT INTO movements (code, kind, qty, price, receipt) VALUES (?, 'S', 1, 1, ?)", rows)
        connection.commit()
    began = time.monotonic()
    site.connector.start()
    eventually(lambda: level(site, "ITEM-0")["onHand"] == 10**6 - 1, site.problems, 3600)
    print(f"{system}: a backlog of {count} rows at {count / (time.monotonic() - began):.0f} rows/s, in {peak_megabytes(site)} MB at most")
    return database
