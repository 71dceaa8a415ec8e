"""Agents of stores beside open nodes."""
import contextlib
import json
import subprocess
import types

from checks.asking import new_id
from checks.cluster import listens, reserve_ports
from checks.http_reads import http_ask
from checks.harness import eventually


@contextlib.contextmanager
def agent(cluster, location, data, ports=None):
    """One that runs until the block ends; `ports` are where it is told that nodes are."""
    nodes = ",".join(f"127.0.0.1:{port}" for port in ports or [node.rpc_port for node in cluster.nodes])
    with reserve_ports(1)[0] as reserved, open(data.with_suffix(".log"), "ab") as log:
        port = reserved.getsockname()[1]
        process = subprocess.Popen(
            [cluster.binary, "store", "run", "--location", location, "--data", data, "--node", nodes, "--patience", "2s",
             "--policy", "overdraw", "--rpc-address", "127.0.0.1:0", "--http-address", f"127.0.0.1:{port}"],
            stdout=log, stderr=log, stdin=subprocess.DEVNULL)
        try:
            eventually(lambda: listens(port), 30, "the agent listens")
            yield types.SimpleNamespace(http_port=port)
        finally:
            process.kill()
            process.wait()


def has_told_all(till, at_least=1):
    """Its copy is at a position, too."""
    status = http_ask(till, "/v1/status").json
    return status["outboxDepth"] == 0 and not status["copying"] and status["position"] >= at_least


def sell(till, sku, quantity):
    answer = http_ask(till, "/v1/sales", "POST", json.dumps({"lines": [{"sku": sku, "quantity": quantity}]}),
                      {"content-type": "application/json", "idempotency-key": new_id()})
    assert answer.status == 200, answer.body
