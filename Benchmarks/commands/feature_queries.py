"""The history, the change feed and the care of nodes that `features` times."""
import contextlib
import json
import time
from collections.abc import Callable
from typing import Any

from feature_files import delivery, importing
from feature_ledger import CLI, GRPC, HTTP, HTTP_FILE, ROWS, STORES, Failure, Feature, Ledger, expect, expect_rows, now, repeated
from local_grpc import send


def paging(name: str, command: str, path: str, key: str, at_least: Callable[[Ledger], int]) -> list[list[Feature]]:
    """Reads every page of a list, through each interface."""
    def feature(interface: str, page: Callable[[Ledger, str], Any]) -> Feature:
        def run(ledger: Ledger) -> int:
            answer = page(ledger, "")
            rows = len(answer[key])
            while answer["nextPageToken"]:
                answer = page(ledger, answer["nextPageToken"])
                rows += len(answer[key])
            return expect_rows(rows, at_least(ledger))

        return Feature(name, interface, ROWS, run)

    def cli_page(ledger: Ledger, token: str) -> Any:
        return ledger.cli(*command.split(), "--page-size=1000", *([f"--page-token={token}"] if token else []))

    def http_page(ledger: Ledger, token: str) -> Any:
        return ledger.http(f"{path}&page_size=200" + (f"&page_token={token}" if token else ""))

    return [[feature(CLI, cli_page)], [feature(HTTP, http_page)]]


def lookups(name: str, command: Callable[[Ledger, int], object], request: Callable[[Ledger, int], object]) -> list[list[Feature]]:
    return [[repeated(name, CLI, command)], [repeated(name, HTTP, request)]]


def past_stock_of_store(ledger: Ledger) -> int:
    expect(ledger.fetch(f"levels?location=s3&as_of={now()}&format=csv").count(b"\n") - 1, ledger.items, "rows")
    return ledger.items


def save_position(ledger: Ledger) -> int:
    ledger.saved["position"] = ledger.http("position")["position"]
    return 1


def watch(ledger: Ledger) -> int:
    printed = ledger.output(
        "watch", "--after", ledger.saved["position"], "--limit", ledger.items, "--node", ledger.cluster.rpc([ledger.leader]))
    expect(sum(len(json.loads(line)["movements"]) for line in printed.splitlines()), ledger.items, "movements")
    return ledger.items


def poll(ledger: Ledger, after: int) -> Any:
    return ledger.http(f"changes:poll?mode=log&after={after}&wait=60s", address=ledger.cluster.nodes[ledger.follower]["http"])


def wake_feed(ledger: Ledger) -> int:
    """The first watcher makes a node read its recent journal."""
    expect(bool(poll(ledger, ledger.peek("position")["position"] - 1)["events"]), True, "the last change has arrived")
    return journal_rows(ledger)


def poll_changes(ledger: Ledger) -> int:
    after, events = ledger.saved["position"], 0
    while events < ledger.items:
        page = poll(ledger, after)
        if not page["events"]:
            raise Failure(f"the feed ended after {events} events")
        after, events = page["next"], events + len(page["events"])
    return events


def stream_changes(ledger: Ledger) -> int:
    events = 0
    with ledger.timed(), ledger.cluster.open(f"/v1/changes?mode=log&after={ledger.saved['position']}", ledger.follower) as stream:
        deadline = time.monotonic() + 30
        for line in stream:
            events += line == b"event: availability\n"
            if events == ledger.items or time.monotonic() > deadline:
                break
    expect(events, ledger.items, "events")
    return events


def verify(ledger: Ledger) -> int:
    report = ledger.cli("cluster", "verify", node=ledger.cluster.rpc(ledger.cluster.members))
    expect((report["isWell"], len(report["nodes"])), (True, 3), "the verdict, and the nodes")
    return sum(node["journalRows"] for node in report["nodes"])


def journal_rows(ledger: Ledger) -> int:
    return ledger.peek("movements?page_size=1")["entries"][0]["sequence"]


def digest(ledger: Ledger) -> int:
    with ledger.timed():
        expect(send(ledger.cluster.rpc([ledger.leader]), "ClusterService/GetDigest", b""), 0, "the gRPC status")
    return journal_rows(ledger)


def restart(ledger: Ledger, kill: bool) -> int:
    """Stops a follower, and starts it. It is back once it answers a linearizable read."""
    def is_back() -> bool:
        expect(ledger.cluster.processes[ledger.follower].poll(), None, "the node's exit code")
        with contextlib.suppress(OSError):
            return ledger.cluster.request(ledger.follower, "/v1/stock/s0/g0?consistency=linearizable")[0] == 200
        return False

    with ledger.timed():
        ledger.cluster.stop(ledger.follower, kill)
        ledger.cluster.start(ledger.follower)
    ledger.wait(is_back, "the node's restart")
    return ledger.levels


GROUPS = [
    [repeated("start the program, and read one item", CLI, lambda ledger, n: f"g{n}" in str(ledger.cli("item", "get", f"g{n}")))],
    *paging("history of a busy item", "history --item g0", "movements?sku=g0", "entries", lambda ledger: ledger.orders),
    *paging("history of a store", "history --at s3", "movements?location=s3", "entries", lambda ledger: ledger.items),
    *paging("list a store's stock", "stock list --at s3", "levels?location=s3", "levels", lambda ledger: ledger.items),
    *lookups(
        "history of a quiet item",
        lambda ledger, n: len(ledger.cli("history", "--item", f"g{ledger.traded + n}")["entries"]) >= len(STORES),
        lambda ledger, n: len(ledger.http(f"movements?sku=g{ledger.traded + n}")["entries"]) >= len(STORES)),
    *lookups(
        "history of a document",
        lambda ledger, n: len(ledger.cli("history", "--document", f"A{n}")["entries"]) == 1,
        lambda ledger, n: len(ledger.http(f"movements?document=A{n}")["entries"]) == 1),
    *lookups(
        "stock as of a time",
        lambda ledger, n: ledger.cli("stock", "as-of", f"g{n}", "--at", "s3", "--time", now())["levels"][0]["onHand"] > 0,
        lambda ledger, n: ledger.http(f"stock/s3/g{n}?as_of={now()}")["onHand"] > 0),
    [Feature("a store's stock as of a time", HTTP_FILE, ROWS, past_stock_of_store)],
    *lookups(
        "order: get by number",
        lambda ledger, n: f"web:A{n}" in str(ledger.cli("order", "get", f"A{n}")),
        lambda ledger, n: f"web:A{n}" in str(ledger.http(f"orders/A{n}"))),
    *lookups(
        "order: find by contact",
        lambda ledger, n: len(ledger.cli("order", "find", f"customer-{n}@example.com")["orders"]) == 1,
        lambda ledger, n: len(ledger.http("orders:search", {"text": f"customer-{n}@example.com"})["orders"]) == 1),
    [Feature("verify three nodes, by journal row", CLI, ROWS, verify)],
    [Feature("digest of one node, by journal row", GRPC, ROWS, digest)],
    # A feed stays awake for a minute. It is the follower's, so the restarts keep its work out of later features.
    [Feature("save the position", HTTP, "", save_position), importing("make changes", delivery("feed"), unit=""),
     Feature("catch up with changes", CLI, ROWS, watch), Feature("wake the change feed, by journal row", HTTP, ROWS, wake_feed),
     Feature("catch up with changes, by polling", HTTP, ROWS, poll_changes),
     Feature("catch up with changes, as a stream", HTTP, ROWS, stream_changes)],
    [Feature("restart a node, by stock level", "node", ROWS, lambda ledger: restart(ledger, kill=False))],
    [Feature("restart a killed node, by stock level", "node", ROWS, lambda ledger: restart(ledger, kill=True))],
]
