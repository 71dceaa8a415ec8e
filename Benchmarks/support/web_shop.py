"""A chain's catalogue, and the HTTP requests that its web shop makes: each for other, random items."""
import itertools
import json
import pathlib
import random
import subprocess
import sys
import tempfile
import time
import uuid
from collections.abc import Callable, Iterator
from typing import NamedTuple

from local_cluster import Cluster

# The requests are made beforehand, so that the load takes little from the servers. Reads may repeat, but writes must not.
READS, WRITES_A_SECOND = 200_000, 50_000

# wrk sends the requests of a file, which end with a zero byte, and prints its counts and two percentiles.
REPLAY = """
    local requests, sent = {}, 0
    function init(words)
        for text in io.open(words[1]):read("*a"):gmatch("%Z+") do requests[#requests + 1] = text end
    end
    function request()
        sent = sent % #requests + 1
        return requests[sent]
    end
    function done(run, latency)
        local errors = run.errors
        print(run.requests, errors.status, errors.connect + errors.read + errors.write, run.duration,
              latency:percentile(50), latency:percentile(99))
    end"""


class Result(NamedTuple):
    """A rate of successes, with latencies in milliseconds where they apply, and the share of answers that were errors."""

    value: float
    p50: float | None = None
    p99: float | None = None
    refused: float = 0


class Request(NamedTuple):
    path: str
    body: object = None
    idempotency_key: str | None = None


def replay(url: str, make: Callable[[], Request], connections: int, seconds: int, token: str | None = None) -> Result:
    """Sends a server new requests from `make`, with one in flight on each connection. The time to connect counts too."""
    headers = f"Host: {url.partition('//')[2]}\r\n" + (f"Authorization: Bearer {token}\r\n" if token else "")

    def text(request: Request) -> str:
        if request.body is None:
            return f"GET {request.path} HTTP/1.1\r\n{headers}\r\n\0"
        body = json.dumps(request.body, separators=(",", ":"))
        key = f"Idempotency-Key: {request.idempotency_key}\r\n" if request.idempotency_key else ""
        return (f"POST {request.path} HTTP/1.1\r\n{headers}{key}"
                f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n{body}\0")

    is_write = make().body is not None
    count = WRITES_A_SECOND * seconds if is_write else READS
    with tempfile.TemporaryDirectory() as directory:
        pathlib.Path(directory, "replay.lua").write_text(REPLAY)
        pathlib.Path(directory, "requests").write_text("".join(text(make()) for _ in range(count)), newline="")
        report = subprocess.check_output(
            ["wrk", "-t1", f"-c{connections}", f"-d{seconds}s", "--timeout", "30s", "-s", "replay.lua", url, "--", "requests"],
            cwd=directory, text=True, timeout=seconds + 60)
    answers, refused, broken, microseconds, p50, p99 = map(float, report.splitlines()[-1].split())
    if broken or answers == refused:
        sys.exit(f"{url}{make().path}: {report}")
    if is_write and answers > count:
        sys.exit(f"{url} answered more than {count} writes, so some were repeats. Raise WRITES_A_SECOND.")
    return Result((answers - refused) / microseconds * 1e6, p50 / 1_000, p99 / 1_000, refused / answers)


class Catalogue:
    """Items with titles of three made-up words, in stock at every store. Its size decides all of it."""

    def __init__(self, items: int, stores: int) -> None:
        self.random = random.Random(1)
        self.skus = [f"item-{number}" for number in range(items)]
        self.stores = [f"store-{number}" for number in range(stores)]
        syllables = ["".join(letters) for letters in itertools.product("bdfgklmnprstv", "aeiou")]
        self.words = ["".join(self.random.sample(syllables, 3)) for _ in range(2_000)]

    def item_lines(self) -> Iterator[str]:
        for number, sku in enumerate(self.skus):
            yield f"{sku},{' '.join(self.random.sample(self.words, 3))},{number % 90 + 1}.50,EUR,colour-{number % 12}"

    def bring_into(self, cluster: Cluster) -> Result:
        """Imports everything, and returns the lines of opening stock a second."""
        cluster.bring("locations", "id,name", (f"{store},{store}" for store in self.stores))
        cluster.bring("items", "sku,title,price,currency,attribute:colour", self.item_lines(), "--hurry")
        lines = [f"{sku},{store},100000" for sku in self.skus for store in self.stores]
        began = time.monotonic()
        cluster.bring("stock", "sku,location,opening", lines, "--hurry")
        return Result(len(lines) / (time.monotonic() - began))

    def new_id(self) -> str:
        return str(uuid.UUID(int=self.random.getrandbits(128), version=4))

    def lines(self, count: int) -> list[dict[str, object]]:
        return [{"sku": sku, "quantity": 1} for sku in self.random.sample(self.skus, count)]

    def read(self, count: int = 1) -> Request:
        return Request("/v1/availability?sku=" + "&sku=".join(self.random.sample(self.skus, count)))

    def search(self) -> Request:
        return Request(f"/v1/items?match=forgiving&facets=true&q={self.random.choice(self.words)}")

    def hold(self) -> Request:
        lines = [line | {"location": self.random.choice(self.stores)} for line in self.lines(1)]
        return Request("/v1/holds", {"requestId": self.new_id(), "cart": self.new_id(), "lines": lines})

    def cart(self) -> Request:
        """Five lines, for which the ledger chooses the stores."""
        return Request("/v1/holds", {"requestId": self.new_id(), "cart": self.new_id(), "lines": self.lines(5)})

    def sale(self) -> Request:
        return Request("/v1/sales", {"location": self.random.choice(self.stores), "lines": self.lines(1)}, self.new_id())
