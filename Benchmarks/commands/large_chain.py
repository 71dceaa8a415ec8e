"""A large chain with eight weeks of sales, for the benchmarks of what is computed from the journal."""
import collections
import concurrent.futures
import math
import pathlib
import random
import re
import sys
import time

from local_facts import OfficeCluster, Store

DAYS = 56
SALE_ITEMS = 1_000
LINES_PER_SALE = 50
LINES_PER_COMMAND = 500
MINIMUM = 10


class Chain:
    """The size of the chain, and the steps that load it."""

    def __init__(self, cluster: OfficeCluster, fraction: float, sales_lines: int) -> None:
        self.cluster = cluster
        self.items, self.locations = max(200, round(20_000 * math.sqrt(fraction))), max(3, round(200 * math.sqrt(fraction)))
        self.sales_per_store = max(1, round(sales_lines * fraction / (self.locations - 1) / LINES_PER_SALE))

    def post(self, path: str, key: str, body: object) -> None:
        for _ in range(600):
            status, answer = self.cluster.request("n1", f"/v1/{path}", body, key)
            if status not in (429, 503, 504):
                break
            time.sleep(0.1)
        if status != 200:
            sys.exit(f"/v1/{path}: {status} {answer.decode()}")

    def load(self) -> int:
        """Returns the number of levels that are at or below a stored minimum."""
        self.cluster.stock(SALE_ITEMS)
        self.cluster.bring("locations", "id,name,kind", (f"s{n},Shop {n},{'STORE' if n else 'WAREHOUSE'}" for n in range(self.locations)))
        self.cluster.bring("items", "sku,title,price,currency", (f"g{n},Good {n},2.50,EUR" for n in range(self.items)), "--hurry")
        for start in range(0, self.items, LINES_PER_COMMAND):
            items = [{"sku": f"g{n}", "packSize": 6, "packCost": 900} for n in range(start, min(start + LINES_PER_COMMAND, self.items))]
            self.post("suppliers:upsert", f"supplier-{start}",
                      {"supplier": f"v{start}", "name": f"Supplier {start}", "currency": "EUR", "leadDays": 5, "items": items})
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            return sum(pool.map(self.trade, range(self.locations)))

    def trade(self, index: int) -> int:
        """Reports a location's deliveries and sales, sets some minimums, and returns how many of those are reached."""
        chance, store = random.Random(index), Store(self.cluster, f"s{index}", "EUR")
        start, sales = time.time() - (DAYS + 1) * 86_400, []
        sold: collections.Counter[int] = collections.Counter()
        for number in range(self.sales_per_store if index else 0):
            basket: set[int] = set()
            while len(basket) < LINES_PER_SALE:
                basket.add(int(self.items * chance.random() ** 2))
            sold.update(basket)
            lines = [(f"g{n}", 1, 250) for n in basket]
            sales.append(store.sale(start + DAYS * 86_400 * number / self.sales_per_store, f"s{index}-{number}", lines))
        left = chance.choices(range(1, 30), k=self.items)
        store.submit([*store.deliveries(start, [(f"g{n}", sold[n] + left[n]) for n in range(self.items)]), *sales])
        chosen = range(index % 20, self.items, 20)
        points = [{"sku": f"g{n}", "location": f"s{index}", "minimum": MINIMUM, "maximum": 3 * MINIMUM} for n in chosen]
        for first in range(0, len(points), LINES_PER_COMMAND):
            self.post("reorder-points", f"points-{index}-{first}", {"points": points[first:first + LINES_PER_COMMAND]})
        return sum(left[n] <= MINIMUM for n in chosen)


def megabytes(process: pathlib.Path, name: str) -> float:
    found = re.search(rf"{name}:\s+(\d+) kB", (process / "status").read_text())
    return int(found[1]) / 1_024 if found else 0
