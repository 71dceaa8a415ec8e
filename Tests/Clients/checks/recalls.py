"""Units allotted to a connected store are shown and can be used. Those of an unreachable store are shown as such."""
import concurrent.futures
import contextlib
import csv
import datetime
import json
import pathlib
import signal
import time

import grpc

from checks.apart import apart
from checks.asking import ask, level, line, new_id, new_item, new_location, refused, reserve, stocked
from checks.backup import run
from checks.cluster import NO_VISITOR_LIMITS
from checks.feed import Stream
from checks.http_reads import http_ask
from checks.harness import check, eventually
from checks.store_agent import StoreAgent

SAMPLE = pathlib.Path(__file__).parents[3] / "cluster/sample"
AVAILABLE_MAX = 100


def hold(node, sku, location, quantity, request_id=None):
    """Puts units into a web customer's cart. Repeating `request_id` repeats the same request."""
    request_id = request_id or new_id()
    body = {"requestId": request_id, "cart": request_id, "lines": [{"sku": sku, "location": location, "quantity": quantity}]}
    return http_ask(node, "/v1/holds", "POST", json.dumps(body), {"content-type": "application/json"}, timeout=30)


def availability(node, sku, location=None):
    query = f"sku={sku}&consistency=linearizable" + (f"&location={location}" if location else "")
    # A linearizable read is refused while the quorum is slow to answer.
    return eventually(lambda: http_ask(node, f"/v1/availability?{query}").json.get("items"), 30, "the node has a quorum")[0]


def node_flag(cluster):
    return "--node", ",".join(f"127.0.0.1:{node.rpc_port}" for node in cluster.nodes)


def sample_rows(table):
    with open(SAMPLE / f"{table}.csv", encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


@check
def the_sample_with_four_connected_stores_shows_and_reserves_every_unit(cluster):
    shelves = {(row["sku"], row["location"]): int(row["receive"]) for row in sample_rows("stock")}
    stores = [row["id"] for row in sample_rows("locations") if row["kind"] == "store"]
    with apart(cluster, lambda node: NO_VISITOR_LIMITS) as own, contextlib.ExitStack() as stack:
        for table in ("locations", "items", "stock"):
            run(own, "import", table, SAMPLE / f"{table}.csv", *node_flag(own))
        agents = {store: stack.enter_context(StoreAgent(own, store)) for store in stores}
        node = own.followers()[0]
        for sku, location in shelves:
            if location in agents:
                agents[location].wait_for_allotment(node, sku)

        for (sku, location), units in shelves.items():
            shown = availability(node, sku, location)
            assert shown["status"] != "OUT_OF_STOCK" and shown["available"] == min(units, AVAILABLE_MAX), (location, units, shown)
        for sku in {sku for sku, _ in shelves}:
            units = sum(units for (stocked_sku, _), units in shelves.items() if stocked_sku == sku)
            assert availability(node, sku)["available"] == min(units, AVAILABLE_MAX), sku

        for (sku, location), units in shelves.items():
            reserve(node, sku, location, units, online=True)
            assert availability(node, sku, location)["status"] == "OUT_OF_STOCK", (sku, location)
            if location in agents:
                assert http_ask(agents[location], f"/v1/items/{sku}").json["allotted"] == 0, (sku, location)
        assert run(own, "cluster", "verify", *node_flag(own))["isWell"]


@check
def every_command_that_needs_stock_recalls_allotted_units(cluster):
    with apart(cluster, lambda node: NO_VISITOR_LIMITS) as own:
        node = own.followers()[0]
        store, warehouse = new_location(node), new_location(node)

        def hold_by_grpc(sku):
            reserve(node, sku, store, 3)

        def hold_by_http(sku):
            answer = hold(node, sku, store, 3)
            assert answer.status == 201, answer.body

        def place(sku):
            reserve(node, sku, "", 3, placement="PLACEMENT_WHOLE")

        def sell(sku):
            ask(node, "Sell", lines=[line(sku, store, 3)])

        def ship(sku):
            transfer = new_id()
            ask(node, "CreateTransfer", transfer_id=transfer, from_location_id=store, to_location_id=warehouse,
                lines=[{"sku": sku, "quantity": 3}])
            run(own, "transfer", "ship", transfer, *node_flag(own))

        def write_off(sku):
            ask(node, "MarkUnavailable", lines=[line(sku, store, 3)], reason="damaged")
            ask(node, "WriteOff", lines=[line(sku, store, 3)], reason="damaged")

        # Each command takes all three units of its own item, and leaves these on hand and reserved.
        expected = {hold_by_grpc: (3, 3), hold_by_http: (3, 3), place: (3, 3), sell: (0, 0), ship: (0, 0), write_off: (0, 0)}
        skus = {command: new_item(node) for command in expected}
        ask(node, "Receive", lines=[line(sku, store, 3) for sku in skus.values()])
        with StoreAgent(own, store) as agent:
            for command, sku in skus.items():
                assert agent.wait_for_allotment(node, sku) == 3
                command(sku)
                after = level(node, sku, store)
                assert (after.on_hand, after.reserved, after.allotted) == (*expected[command], 0), (command.__name__, after)
                assert agent.sell(sku, 1).status == 409, command.__name__


def next_event(stream, connected):
    """Skips events until one has this value of `connected`."""
    deadline = time.monotonic() + 30
    while (event := stream.next()).data.get("connected") is not connected:
        assert time.monotonic() < deadline, f"no event with connected={connected}"
    return event.data


def known_through(entry):
    return datetime.datetime.fromisoformat(entry["knownThrough"]).timestamp()


@check
def a_stopped_store_is_reported_as_unreachable_until_it_returns(cluster):
    with apart(cluster, lambda node: NO_VISITOR_LIMITS) as own, concurrent.futures.ThreadPoolExecutor() as pool:
        node = own.followers()[0]
        wanted, store = stocked(node, 7)
        elsewhere = stocked(node, 1)
        # No command touches this item, so only the store's state can invalidate its cached reply.
        watched = new_item(node)
        ask(node, "Receive", lines=[line(watched, store, 7)])
        paths = [f"/v1/availability?sku={watched}&location={store}", f"/v1/availability?sku={watched}"]

        def expect_cached(connected):
            """Reads each path twice, because the second reply comes from the node's cache."""
            for path in paths * 2:
                entry = http_ask(node, path).json["items"][0]
                assert (entry["connected"], entry["available"], entry["guaranteed"]) == (connected, 7, 0), (path, entry)
            return entry

        with StoreAgent(own, store) as agent:
            assert agent.wait_for_allotment(node, wanted) == agent.wait_for_allotment(node, watched) == 7
            with Stream(node, {"sku": watched}) as stream:
                online = next_event(stream, connected=True)
                expect_cached(connected=True)
                etag = http_ask(node, paths[0]).headers["etag"]

                agent.process.send_signal(signal.SIGSTOP)
                stopped_at = time.time()
                waiting = pool.submit(hold, node, wanted, store, 1)
                time.sleep(0.2)
                assert hold(node, *elsewhere, 1).status == 201
                assert not waiting.done(), "another request waited behind the recall"
                refusal = waiting.result().json
                assert 1.3 < time.time() - stopped_at < 4, time.time() - stopped_at
                assert refusal["reason"] == "INSUFFICIENT_STOCK" and refusal["lines"][0]["unreachable"] == 7, refusal

                offline = next_event(stream, connected=False)
                assert offline["available"] == 7 and offline["version"] > online["version"], (online, offline)
                for entry in (offline, expect_cached(connected=False)):
                    assert stopped_at - 30 < known_through(entry) < stopped_at + 1, (stopped_at, entry)
                assert http_ask(node, paths[0], headers={"if-none-match": etag}).status == 200
                failure = refused(node, "Sell", "INSUFFICIENT_STOCK", grpc.StatusCode.FAILED_PRECONDITION, lines=[line(wanted, store, 1)])
                assert failure.details["estoque.v1.InsufficientStock"].shortages[0].unreachable == 7, failure

                agent.process.send_signal(signal.SIGCONT)
                returned = next_event(stream, connected=True)
                assert returned["version"] > offline["version"], (offline, returned)
                assert known_through(expect_cached(connected=True)) > known_through(offline)
                answer = hold(node, wanted, store, 7)
                assert answer.status == 201, answer.body
