"""Measures what it costs to show and reserve the units that a connected store holds.

With three nodes and a store agent on loopback, it times at a follower:
  - a hold by HTTP that needs a recall, because all units of its item are allotted;
  - a till's sale, from its request until its event arrives on an open /v1/changes stream.
"""
import contextlib
import json
import subprocess
import sys
import tempfile
import time
import uuid
from collections.abc import Iterator
from typing import NamedTuple

from command import figure, header, percentile, row
from local_cluster import ESTOQUE, NO_VISITOR_LIMITS, Cluster, free_ports
from local_store import STORE, ask

# Each sample uses an item of its own, so that none has to wait for a new allotment.
SAMPLES = 500
UNITS = 5
HELD = [f"held-{number}" for number in range(SAMPLES)]
SOLD = [f"sold-{number}" for number in range(SAMPLES)]


class Setup(NamedTuple):
    """A cluster with the name of a follower and the HTTP address of the agent."""

    cluster: Cluster
    follower: str
    till: str

    @property
    def http(self) -> str:
        return self.cluster.nodes[self.follower]["http"]


@contextlib.contextmanager
def started() -> Iterator[Setup]:
    """Runs three nodes and an agent, and waits until the agent holds every unit."""
    with tempfile.TemporaryDirectory() as directory, Cluster(directory, lambda _: NO_VISITOR_LIMITS) as cluster:
        cluster.run("location", "upsert", STORE, "--name", "Store")
        cluster.bring("items", "sku,title,price,currency", (f"{sku},Thing,2.50,EUR" for sku in HELD + SOLD))
        cluster.bring("stock", "sku,location,receive", (f"{sku},{STORE},{UNITS}" for sku in HELD + SOLD))
        rpc, till = (f"127.0.0.1:{port}" for port in free_ports(2))
        with open(f"{directory}/agent.log", "wb") as log:
            cluster.processes["agent"] = subprocess.Popen(
                [ESTOQUE, "store", "run", "--location", STORE, "--data", f"{directory}/agent",
                 "--node", cluster.rpc(cluster.members), "--rpc-address", rpc, "--http-address", till],
                stdout=log, stderr=log)
        cluster.wait(lambda: all(is_allotted(till, sku) for sku in HELD + SOLD), "the agent holds every unit", seconds=120)
        yield Setup(cluster, cluster.follower(), till)


def is_allotted(till: str, sku: str) -> bool:
    try:
        return ask(till, "GET", f"/v1/items/{sku}")[1].get("allotted") == UNITS
    except ConnectionError:
        return False


def post(address: str, path: str, body: dict[str, object], key: str | None = None) -> None:
    status, answer = ask(address, "POST", path, body, key)
    if status >= 300:
        sys.exit(f"POST {path}: {status} {answer}")


def percentiles(seconds: list[float]) -> list[str]:
    return [figure(percentile(seconds, percent) * 1_000) for percent in (50, 99)]


def time_holds(setup: Setup) -> list[float]:
    seconds = []
    for sku in HELD:
        request_id = str(uuid.uuid4())
        begun = time.monotonic()
        post(setup.http, "/v1/holds",
             {"requestId": request_id, "cart": request_id, "lines": [{"sku": sku, "location": STORE, "quantity": 1}]})
        seconds.append(time.monotonic() - begun)
    return seconds


def time_sales(setup: Setup) -> list[float]:
    seconds = []
    for sku in SOLD:
        with setup.cluster.open(f"/v1/changes?sku={sku}", setup.follower) as stream:
            wait_for_event(stream, UNITS)
            begun = time.monotonic()
            post(setup.till, "/v1/sales", {"lines": [{"sku": sku, "quantity": 1}]}, key=str(uuid.uuid4()))
            wait_for_event(stream, UNITS - 1)
            seconds.append(time.monotonic() - begun)
    return seconds


def wait_for_event(stream: Iterator[bytes], available: int) -> None:
    # Bookmarks arrive each second, so the socket's own timeout would never end the wait.
    deadline = time.monotonic() + 30
    for line in stream:
        if line.startswith(b"data:") and json.loads(line.removeprefix(b"data:")).get("available") == available:
            return
        if time.monotonic() > deadline:
            break
    sys.exit(f"no event showed {available} units as available")


def main() -> None:
    with started() as setup:
        header("at a follower", "p50, ms", "p99, ms")
        row("a hold that needs a recall", *percentiles(time_holds(setup)))
        row("from a till's request until its event arrives on an open stream", *percentiles(time_sales(setup)))
