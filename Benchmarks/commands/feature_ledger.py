"""The cluster on which `features` runs: its size, its clients, and the clocks that time them."""
import contextlib
import datetime
import http.client
import json
import pathlib
import resource
import subprocess
import time
import uuid
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from local_facts import OfficeCluster
from local_store import Agent

CLI, HTTP, GRPC = "CLI", "HTTP", "gRPC"
FILE, HTTP_FILE, AGENT, AGENT_CLI = "file, CLI", "file, HTTP", "agent, HTTP", "agent, CLI"
# A line is written and a row is read. Each command starts the program once.
LINES, ROWS, REQUESTS, COMMANDS = "lines", "rows", "requests", "commands"

STORES = [f"s{number}" for number in range(10)]
# An NF-e invoice needs a ledger whose costs are in reais.
CURRENCY = "BRL"
PRICE, OPENING_STOCK = 250, 1_000
WORDS = "green black tea cup pot fine large small set oak linen towel glass jar candle bread knife board salt oil".split()
TIMEOUT = 600


class Failure(Exception):
    """An operation failed, or did other work than it was asked to."""


class Feature(NamedTuple):
    """`run` returns the units of work that it did. A step without a unit only prepares later ones, and is not shown."""

    name: str
    interface: str
    unit: str
    run: Callable[["Ledger"], int]

    @property
    def label(self) -> str:
        return f"{self.name} ({self.interface})"


class Timing(NamedTuple):
    units: int
    seconds: float
    cpu_seconds: float


def expect(actual: object, expected: object, what: str) -> None:
    if actual != expected:
        raise Failure(f"{what}: expected {expected}, but got {actual}")


def expect_rows(rows: int, at_least: int) -> int:
    """Returns the rows. Only a lower bound is known, because other groups may have added some."""
    if rows < at_least:
        raise Failure(f"expected at least {at_least} rows, but got {rows}")
    return rows


def barcode(item: int) -> str:
    digits = f"789{item:09}"
    return f"{digits}{-sum(int(digit) * (3 if index % 2 else 1) for index, digit in enumerate(digits)) % 10}"


def now() -> str:
    return datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def money(amount: int) -> dict[str, object]:
    return {"amount": amount, "currency": CURRENCY}


class Ledger:
    """Only the time in `timed` counts, so the script's own work on files and answers is left out."""

    def __init__(self, cluster: OfficeCluster, scale: float, factor: int) -> None:
        def scaled(count: int) -> int:
            return max(1, round(count * scale)) * factor

        self.items, self.orders, self.records = scaled(2_000), scaled(500), scaled(200)
        self.requests, self.commands = scaled(10), scaled(2)
        # An invoice has at most 990 lines, and most requests over HTTP have at most 200.
        self.lines, self.http_lines = min(scaled(99), 99 * factor), min(scaled(20), 20 * factor)
        self.levels = self.items * len(STORES)
        # The other half of the items stays out of orders and transfers, so that their unit can still be changed.
        self.traded = self.items // 2
        self.cluster, self.leader = cluster, cluster.leader()
        self.follower = cluster.follower()
        self.agent = Agent(cluster.directory, [cluster.rpc([self.leader])], location=STORES[0])
        # The values that a feature leaves for later ones, such as the number of a purchase order.
        self.saved: dict[str, Any] = {}
        self.connections: dict[str, http.client.HTTPConnection] = {}
        self.seconds = 0.0

    def __enter__(self) -> "Ledger":
        return self

    def __exit__(self, *_: object) -> None:
        if self.agent.process:
            self.agent.kill()

    def measure(self, feature: Feature) -> Timing:
        self.seconds, cpu_before = 0.0, self.cpu_seconds()
        try:
            units = feature.run(self)
            self.settle()
        except (OSError, http.client.HTTPException, subprocess.SubprocessError) as error:
            raise Failure(repr(error)[:500]) from error
        finally:
            # A server closes a connection that has been idle.
            while self.connections:
                self.connections.popitem()[1].close()
        return Timing(units, self.seconds, self.cpu_seconds() - cpu_before)

    def cpu_seconds(self) -> float:
        """Adds the running servers to the processes that have ended, so that a restart loses nothing."""
        running = [one for one in [*self.cluster.processes.values(), self.agent.process] if one and one.poll() is None]
        ended = resource.getrusage(resource.RUSAGE_CHILDREN)
        # This is the clock of clock_getcpuclockid(3). The times in /proc have steps of 10 ms.
        return ended.ru_utime + ended.ru_stime + sum(time.clock_gettime(~process.pid << 3 | 2) for process in running)

    def settle(self) -> None:
        """Waits until each running node has every acknowledged write in its database."""
        for name in self.cluster.processes:
            self.peek("locations?page_size=1&consistency=linearizable", name)

    @contextlib.contextmanager
    def timed(self) -> Iterator[None]:
        before, start = self.seconds, time.monotonic()
        yield
        self.seconds = before + time.monotonic() - start

    def wait(self, is_done: Callable[[], object], what: str) -> None:
        deadline = time.monotonic() + TIMEOUT
        with self.timed():
            while not is_done():
                if time.monotonic() > deadline:
                    raise Failure(f"{what}: not within {TIMEOUT} s")
                time.sleep(0.01)

    def path(self, name: str) -> pathlib.Path:
        return pathlib.Path(self.cluster.directory, name)

    def output(self, *words: object) -> bytes:
        with self.timed():
            done = subprocess.run([self.cluster.program, *map(str, words), "--output", "json"], capture_output=True, timeout=TIMEOUT)
        if done.returncode:
            raise Failure(f"exit code {done.returncode}: {(done.stderr[:500] + done.stdout[:500]).decode(errors='replace')}")
        return done.stdout

    def cli(self, *words: object, node: str = "") -> Any:
        return json.loads(self.output(*words, "--node", node or self.cluster.rpc([self.leader])))

    def fetch(self, path: str, body: object = None, address: str = "") -> bytes:
        """Sends a GET, or a POST if there is a body, by default to the leader's staff address."""
        address = address or self.cluster.staff[self.leader]
        connection = self.connections.setdefault(address, http.client.HTTPConnection(address, timeout=TIMEOUT))
        kind = "application/octet-stream" if isinstance(body, bytes) else "application/json"
        headers = {} if body is None else {"Content-Type": kind, "Idempotency-Key": str(uuid.uuid4())}
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        with self.timed():
            connection.request("GET" if body is None else "POST", f"/v1/{path}", data, headers)
            answer = connection.getresponse()
            text = answer.read()
        if answer.status not in (200, 201):
            raise Failure(f"/v1/{path[:100]}: {answer.status} {text[:500].decode(errors='replace')}")
        return text

    def http(self, path: str, body: object = None, address: str = "") -> Any:
        return json.loads(self.fetch(path, body, address))

    def peek(self, path: str, node: str = "") -> Any:
        """Reads without timing, for a check."""
        seconds = self.seconds
        answer = self.http(path, address=self.cluster.staff[node or self.leader])
        self.seconds = seconds
        return answer

    def on_hand(self, item: int, store: str) -> int:
        return self.peek(f"stock/{store}/g{item}?consistency=linearizable")["onHand"]


def repeated(name: str, interface: str, call: Callable[[Ledger, int], object], expected: object = True, is_slow: bool = False) -> Feature:
    """Makes a feature of many short calls, or of a few if each is slow.

    `call` gets the call's number, and returns the part of its answer to check.
    """
    is_command = interface in (CLI, AGENT_CLI)

    def run(ledger: Ledger) -> int:
        count = ledger.commands if is_command or is_slow else ledger.requests
        for number in range(count):
            expect(call(ledger, number), expected, f"the answer to call {number}")
        return count

    return Feature(name, interface, COMMANDS if is_command else REQUESTS, run)
