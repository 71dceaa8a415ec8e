"""A store's agent on loopback, and its line to the nodes."""
import http.client
import json
import pathlib
import socket
import subprocess
import threading
import time

from local_cluster import ESTOQUE, free_ports

STORE = "store-1"


class Lane:
    """One direction of a line, which all connections share."""

    def __init__(self, kilobits):
        self.bytes_per_second = kilobits * 125
        self.carried = 0
        self.free_at = 0
        self.lock = threading.Lock()

    def carry(self, count):
        with self.lock:
            self.carried += count
            through = self.free_at = max(self.free_at, time.monotonic()) + count / self.bytes_per_second
        time.sleep(max(0, through - time.monotonic()))


class Relay:
    """A wire between an agent and a node that can be cut; with two `lanes`, up and down, it is as slow as they are."""

    def __init__(self, target, lanes=(None, None)):
        self.target, self.lanes = target, lanes
        self.is_cut = False
        self.sockets = set()
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.address = "127.0.0.1:%d" % self.listener.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            try:
                near, _ = self.listener.accept()
            except OSError:
                return
            if self.is_cut:
                near.close()
                continue
            try:
                host, port = self.target.split(":")
                far = socket.create_connection((host, int(port)), 5)
            except OSError:
                near.close()
                continue
            self.sockets |= {near, far}
            for ends, lane in zip(((near, far), (far, near)), self.lanes):
                threading.Thread(target=self.pump, args=(*ends, lane), daemon=True).start()

    def pump(self, one, other, lane):
        try:
            while data := one.recv(1_400 if lane else 65_536):
                if lane:
                    lane.carry(len(data))
                other.sendall(data)
        except OSError:
            pass
        for end in (one, other):
            self.sockets.discard(end)
            end.close()

    def cut(self):
        self.is_cut = True
        for end in list(self.sockets):
            try:
                end.shutdown(socket.SHUT_RDWR)
            except OSError:
                pass

    def mend(self):
        self.is_cut = False


class Agent:
    """`estoque store run`, killed and started again."""

    def __init__(self, directory, nodes, *flags):
        self.directory, self.nodes, self.flags = directory, nodes, flags
        self.rpc, self.http = (f"127.0.0.1:{port}" for port in free_ports(2))
        self.process = None

    def start(self):
        words = [ESTOQUE, "store", "run", "--location", STORE, "--data", f"{self.directory}/agent",
                 "--rpc-address", self.rpc, "--http-address", self.http, *self.flags]
        for node in self.nodes:
            words += ["--node", node]
        log = open(f"{self.directory}/agent.log", "ab")
        self.process = subprocess.Popen(words, stdout=log, stderr=log)

    def kill(self):
        self.process.kill()
        self.process.wait(20)

    def status(self):
        try:
            return ask(self.http, "GET", "/v1/status")[1]
        except OSError:
            return None
        except http.client.HTTPException:
            return None

    def bytes(self):
        return sum(path.stat().st_size for path in pathlib.Path(f"{self.directory}/agent").rglob("*")
                   if path.is_file())


def ask(address, method, path, body=None, key=None, connection=None):
    """One request; gives its status and what it was told."""
    own = connection is None
    connection = connection or http.client.HTTPConnection(address, timeout=20)
    headers = {"Content-Type": "application/json"} if body is not None else {}
    if key:
        headers["Idempotency-Key"] = key
    connection.request(method, path, json.dumps(body) if body is not None else None, headers)
    answer = connection.getresponse()
    text = answer.read()
    if own:
        connection.close()
    return answer.status, json.loads(text) if text else None
