"""What callers who never retry notice when the leader leaves.

Eight callers at each node that stays make holds by HTTP, one after the other. The exit code is 0 only if no hold failed
when the leader left on purpose.
"""
import concurrent.futures
import http.client
import sys
import tempfile
import threading
import time
import uuid

from command import figure, header, row
from local_cluster import NO_VISITOR_LIMITS, Cluster
from local_line import between_nodes
from local_store import ask

CALLERS, ITEMS = 8, 100


def hold_until(end, address):
    """Gives what came of each hold, and its milliseconds."""
    connection, results = http.client.HTTPConnection(address, timeout=20), []
    while not end.is_set():
        begun = time.monotonic()
        status, answer = ask(address, "POST", "/v1/holds", connection=connection, body={
            "requestId": str(uuid.uuid4()), "cart": str(uuid.uuid4()),
            "lines": [{"sku": "item-2", "quantity": 1, "location": "online"}]})
        results.append(("made" if status < 300 else answer["reason"], (time.monotonic() - begun) * 1_000))
    connection.close()
    return results


def hold_beside(cluster, names, event):
    end = threading.Event()
    with concurrent.futures.ThreadPoolExecutor(CALLERS * len(names)) as pool:
        callers = [pool.submit(hold_until, end, cluster.nodes[name]["http"]) for name in names * CALLERS]
        try:
            time.sleep(0.3)
            event()
            time.sleep(0.3)
        finally:
            end.set()
    return [result for caller in callers for result in caller.result()]


def transfer(cluster, leader, others):
    return hold_beside(cluster, [leader, *others], lambda: cluster.cluster("transfer-leader", others[0]))


def stop(cluster, leader, others, kill=False):
    results = hold_beside(cluster, others, lambda: cluster.stop(leader, kill))
    cluster.start(leader, joining=f"{leader}=" not in cluster.founding)
    cluster.wait(lambda: cluster.status([leader]).get("leader"), f"{leader} is back")
    return results


def remove(cluster, leader, others):
    new = cluster.join()
    cluster.cluster("add", f"{new}={cluster.nodes[new]['peer']}")
    cluster.members = [*others, new]
    results = hold_beside(cluster, cluster.members, lambda: cluster.cluster("remove", leader))
    cluster.stop(leader)
    return results


def all_are_made(cluster, name, leave, times):
    results = []
    for _ in range(times):
        leader = cluster.leader()
        results += leave(cluster, leader, [other for other in cluster.members if other != leader])
    failed = sum(outcome != "made" for outcome, _ in results)
    row(name, figure(len(results)), failed, figure(max(took for _, took in results)))
    return failed == 0


def main(times, milliseconds):
    with tempfile.TemporaryDirectory() as folder, Cluster(folder, lambda _: NO_VISITOR_LIMITS, way_to=between_nodes(milliseconds, 200)) as nodes:
        nodes.stock(ITEMS)
        header("the leader leaves by", "holds", "failed", "longest wait, ms")
        planned = {"`cluster transfer-leader`": transfer, "SIGTERM": stop, "`cluster remove`": remove}
        succeeded = [all_are_made(nodes, name, leave, times) for name, leave in planned.items()]
        all_are_made(nodes, "SIGKILL", lambda *nodes: stop(*nodes, kill=True), times)
    sys.exit(0 if all(succeeded) else 1)
