"""Old tills write into each database while the connector, the database and the link are killed."""
import collections
import contextlib
import csv
import itertools
import lzma
import os
import random
import threading
import time

from checks.databases import ERRORS, SYSTEMS, write
from checks.harness import FULL, check_each, eventually
from checks.sources import await_levels, await_problem, open_database, peak_megabytes, quarantine, store

LINES, KILLS = (100_000, 10) if FULL else (1_500, 1)


def invoices():
    """Returns lists of code, quantity and price, of which a negative quantity is a return."""
    if path := os.environ.get("CONNECT_DATA"):
        with lzma.open(path, "rt") as file:
            groups = itertools.groupby(itertools.islice(csv.DictReader(file), LINES), lambda row: row["InvoiceNo"])
            return [[(row["StockCode"], int(row["Quantity"]), row["UnitPrice"]) for row in rows] for _, rows in groups]
    chance = random.Random(1)
    def line():
        return f"ITEM-{chance.randrange(LINES // 30)}", chance.choice([-1, 1, 1, 2, 6, 12]), f"{chance.randrange(900) / 100:.2f}"
    return [[line() for _ in range(10)] for _ in range(LINES // 10)]


class Tills:
    """Four tills that work through a queue of invoices, and roll back one attempt in ten."""

    def __init__(self, database, cleanup):
        self.database, self.queue, self.is_closed = database, collections.deque(), False
        self.threads = [threading.Thread(target=self.work, args=[random.Random(seed)]) for seed in range(4)]
        for thread in self.threads:
            thread.start()
        cleanup.callback(self.close)

    def work(self, chance):
        while not self.is_closed:
            with contextlib.suppress(IndexError, *ERRORS), self.database.open() as connection:
                while not self.is_closed:
                    self.ring_up(connection, self.queue.popleft(), chance)
            time.sleep(0.1)

    def ring_up(self, connection, invoice, chance):
        number, lines = invoice
        try:
            write(connection, lines, receipt=str(number))
            if chance.random() < 0.1:
                connection.rollback()
                self.queue.append(invoice)
            else:
                connection.commit()
        except ERRORS:
            # The commit may have succeeded. The sale is then there twice, in the stock as well, which is all that matters.
            self.queue.append(invoice)
            raise

    def close(self):
        self.is_closed = True
        for thread in self.threads:
            thread.join()


@check_each(*SYSTEMS)
def every_level_equals_the_sources_after_kills(site, system):
    work = list(enumerate(invoices()))
    codes = sorted({code for _, lines in work for code, _, _ in lines})
    database = open_database(site, system, [(code, f"Item {code}", "1.00", 500) for code in codes])
    tills = Tills(database, site.cleanup)
    parts = [work[start::3 * KILLS + 1] for start in range(3 * KILLS + 1)]
    def begin_part():
        """Gives the tills more work, and returns when they are in the middle of it."""
        part = parts.pop()
        tills.queue.extend(part)
        eventually(lambda: len(tills.queue) <= len(part) / 2, "the tills work", 600)

    # The first load happens while the tills are writing.
    site.start(store(database))
    begin_part()
    eventually(lambda: site.metric("store_rows_total"), site.problems, 600)
    for _ in range(KILLS):
        begin_part()
        site.connector.kill()
        site.connector.start()
        begin_part()
        with database.outage():
            await_problem(site, "can't be read")
        site.link.cut()
        begin_part()
        eventually(lambda: not site.metric("store_connected"), "the connector notices the cut")
        site.link.restore()
        eventually(lambda: site.metric("store_connected"), site.problems)
    eventually(lambda: len(database.run("SELECT DISTINCT receipt FROM movements")) == len(work), "the tills finish", 600)
    tills.close()

    await_levels(site, database.levels(), 600)
    assert quarantine(site) == []
    assert peak_megabytes(site) < 150, peak_megabytes(site)
