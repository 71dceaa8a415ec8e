"""A store agent with default settings, which a check can kill, restart and disconnect."""
import contextlib
import json
import socket
import subprocess
import threading

import grpc

from checks.asking import level, new_id, new_name
from checks.cluster import listens, reserve_ports
from checks.http_reads import http_ask
from checks.harness import eventually


def current_level(node, sku, location):
    """Reads the stock level linearizably, and repeats the read if the quorum is slow to answer."""
    def read():
        with contextlib.suppress(grpc.RpcError):
            return level(node, sku, location)

    return eventually(read, 30, f"{node.name} returns the level of {sku}")


class StoreAgent:
    """Runs from the start of a `with` block to its end. `ports` replaces the gRPC ports of the nodes."""

    def __init__(self, cluster, location, binary=None, ports=None):
        self.location = location
        self.data = cluster.nodes[0].directory / new_name(location)
        self.reserved = reserve_ports(2)
        self.rpc_port, self.http_port = (one.getsockname()[1] for one in self.reserved)
        nodes = ",".join(f"127.0.0.1:{port}" for port in ports or [node.rpc_port for node in cluster.nodes])
        self.command = [
            binary or cluster.binary, "store", "run", "--location", location, "--data", self.data, "--node", nodes,
            "--rpc-address", f"127.0.0.1:{self.rpc_port}", "--http-address", f"127.0.0.1:{self.http_port}"]

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.kill()
        for one in self.reserved:
            one.close()

    def start(self):
        with open(self.data.with_suffix(".log"), "ab") as log:
            self.process = subprocess.Popen(self.command, stdout=log, stderr=log, stdin=subprocess.DEVNULL)
        eventually(lambda: listens(self.http_port), 30, "the agent listens")

    def kill(self):
        self.process.kill()
        self.process.wait()

    def sell(self, sku, quantity, request_id=None):
        body = json.dumps({"lines": [{"sku": sku, "quantity": quantity}]})
        headers = {"content-type": "application/json", "idempotency-key": request_id or new_id()}
        return http_ask(self, "/v1/sales", "POST", body, headers, timeout=30)

    def wait_for_allotment(self, node, sku):
        """Waits until the ledger and the agent agree on an allotment of the item, and returns its size."""
        def agreed():
            allotted = current_level(node, sku, self.location).allotted
            return http_ask(self, f"/v1/items/{sku}").json.get("allotted") == allotted and allotted

        return eventually(agreed, 60, f"{self.location} has an allotment of {sku}")


class Link:
    """A loopback relay to a node's port, open for the length of a `with` block."""

    def __init__(self, target_port):
        self.target_port = target_port
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        self.sockets = []
        self.is_cut = False
        self.flowing = threading.Event()
        self.flowing.set()

    def __enter__(self):
        threading.Thread(target=self._accept, daemon=True).start()
        return self

    def __exit__(self, *_):
        self.restore()
        self.cut()
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    def cut(self):
        """Closes all connections, and each new one."""
        self.is_cut = True
        while self.sockets:
            with contextlib.suppress(OSError):
                self.sockets.pop().shutdown(socket.SHUT_RDWR)

    def stall(self):
        """Holds back all bytes without closing anything, so that they arrive late."""
        self.flowing.clear()

    def restore(self):
        self.is_cut = False
        self.flowing.set()

    def _accept(self):
        with contextlib.suppress(OSError):
            while True:
                near, _ = self.listener.accept()
                if self.is_cut:
                    near.close()
                    continue
                far = socket.create_connection(("127.0.0.1", self.target_port))
                self.sockets += [near, far]
                for source, sink in ((near, far), (far, near)):
                    sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    threading.Thread(target=self._forward, args=(source, sink), daemon=True).start()

    def _forward(self, source, sink):
        with contextlib.suppress(OSError):
            while data := source.recv(65_536):
                self.flowing.wait()
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)
