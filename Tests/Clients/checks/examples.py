"""The examples for clients, run as whoever has just found them would."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys

from checks.asking import TIMEOUT, level, stocked
from checks.cluster import reserve_ports
from checks.failing import by_grpc, by_http, failing_nodes
from checks.harness import check, missing
from estoque.v1 import books_pb2

EXAMPLES = pathlib.Path(__file__).parents[3] / "cluster" / "examples"
GO_PACKAGES = pathlib.Path("/usr/share/gocode")


def run(command, addresses, sku, location, scheme="", errors=subprocess.STDOUT):
    """The lines that an example prints."""
    # The first address is nobody's: whoever asks has to turn to the next one.
    with reserve_ports(1)[0] as nobody:
        done = subprocess.run(
            [*command, ",".join([f"{scheme}127.0.0.1:{nobody.getsockname()[1]}", *addresses]), sku, location],
            timeout=60, stdout=subprocess.PIPE, stderr=errors, text=True)
    assert done.returncode == 0, (done.stdout, done.stderr)
    return done.stdout.splitlines()


def holds_once_and_misses_nothing(cluster, *command, before=()):
    """Runs an example on new stock, and holds what it tells against the journal."""
    sku, location = stocked(cluster.nodes[0], 5)
    told = run(command, [*before, *(f"127.0.0.1:{node.rpc_port}" for node in cluster.nodes)], sku, location)
    first, again, *followed = told
    now = level(cluster.nodes[0], sku, location)
    assert (now.on_hand, now.reserved) == (5, 0), now
    history = cluster.nodes[0].books.ListHistory(books_pb2.ListHistoryRequest(
        sku=sku, oldest_first=True, min_position=int(followed[-1].split()[0])), timeout=TIMEOUT).entries
    held, released = history[-2:]
    # The item, its stock, and one hold of two units that was given back.
    assert [entry.kind for entry in history[1:]] == ["RECEIVE", "RESERVE", "RELEASE"], history
    assert held.movements[0].change.reserved == 2, held
    assert first == f"held: {held.position}", told
    assert re.fullmatch(f"asked again: {held.position} replayed: true", again, re.I), told
    changes = [f"{entry.position} {entry.kind} {entry.request_id}" for entry in (held, released)]
    assert [line for line in followed if line.split()[1] in ("RESERVE", "RELEASE")] == changes, told


@check
def the_example_in_python_holds_once_and_misses_nothing(cluster):
    with failing_nodes(cluster, by_grpc) as failing:
        holds_once_and_misses_nothing(cluster, sys.executable, EXAMPLES / "stock.py", before=failing)


@check
def the_example_in_swift_holds_once_and_misses_nothing(cluster):
    example = pathlib.Path(cluster.binary).with_name("StockExample")
    if not example.exists():
        missing("StockExample is not built")
    holds_once_and_misses_nothing(cluster, example)


@check
def the_example_in_go_holds_once_and_misses_nothing(cluster):
    tools = ("go", "protoc", "protoc-gen-go", "protoc-gen-go-grpc")
    packages = ("google.golang.org/grpc", "google.golang.org/protobuf")
    if not all(map(shutil.which, tools)) or not all((GO_PACKAGES / "src" / p).exists() for p in packages):
        missing("Go or its gRPC packages are not installed")
    # Beside the Python packages, so that the next run finds what Go has built already.
    stubs = pathlib.Path(sys.prefix) / "go"
    subprocess.run([EXAMPLES / "stubs", "go", stubs / "src"], check=True, timeout=60)
    subprocess.run(["go", "build", "-o", stubs / "stock", EXAMPLES / "stock.go"], check=True, timeout=300,
                   env={**os.environ, "GO111MODULE": "off", "GOPATH": f"{stubs}:{GO_PACKAGES}"})
    with failing_nodes(cluster, by_grpc) as failing:
        holds_once_and_misses_nothing(cluster, stubs / "stock", before=failing)


@check
def the_example_in_javascript_holds_once_and_misses_nothing(cluster):
    if not shutil.which("node"):
        missing("Node.js is not installed")
    sku, location = stocked(cluster.nodes[0], 5)
    with failing_nodes(cluster, by_http) as failing:
        addresses = [*failing, *(f"http://127.0.0.1:{node.http_port}" for node in cluster.nodes)]
        # It names each node that it leaves.
        first, again, *followed = run(
            ["node", EXAMPLES / "stock.mjs"], addresses, sku, location, scheme="http://", errors=subprocess.PIPE)
    held, released = map(json.loads, followed)
    assert (first, again) == (f"held: {held['position']}", f"asked again: {held['position']} replayed: true")
    assert (held["available"], released["available"]) == (3, 5), followed
