"""A store's agent on loopback."""
import http.client
import json
import pathlib
import subprocess

from local_cluster import ESTOQUE, free_ports

STORE = "store-1"


class Agent:
    """`estoque store run`, killed and started again."""

    def __init__(self, directory, nodes, *flags, program=ESTOQUE, location=STORE):
        self.location = location
        self.directory, self.nodes, self.flags, self.program = directory, nodes, flags, program
        self.rpc, self.http = (f"127.0.0.1:{port}" for port in free_ports(2))
        self.process = None

    def start(self):
        words = [self.program, "store", "run", "--location", self.location, "--data", f"{self.directory}/agent",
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
