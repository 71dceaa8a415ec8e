"""A ledger of one node with two stores, and estoque-connect beside it, for the checks of webhooks and feeds."""
import contextlib
import json
import pathlib
import subprocess
import tempfile
import urllib.error
import urllib.request

from checks.cluster import listens, reserve_ports
from checks.harness import eventually

FILES = {
    "locations": "id,name,kind\nnorth,North shop,store\nsouth,South shop,store\ndepot,Depot,warehouse\n",
    "items": "sku,title,price,currency\nlamp,Desk lamp,25.00,EUR\ntea,Tea,4.50,EUR\ncup,Cup,8.00,EUR\n",
    "stock": "sku,location,receive,document\nlamp,north,500,opening\ntea,north,4,opening\nlamp,south,2,opening\ncup,depot,9,opening\n",
}


def fetch(url, headers=None, body=None):
    """Returns the status and the text of a response."""
    data = json.dumps(body).encode() if body else None
    request = urllib.request.Request(url, data, {"Content-Type": "application/json", **(headers or {})})
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=20) as response:
            return response.status, response.read().decode()
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode()


class Chain:
    """The node, and the commands that an admin runs against it."""

    def __init__(self, binary, node):
        self.binary = binary
        self.node = node
        self.address = f"127.0.0.1:{node.rpc_port}"
        self.directory = pathlib.Path(tempfile.mkdtemp(dir=node.directory))

    def try_to_run(self, *arguments):
        token = self.node.directory / self.node.name / "admin.token"
        command = [self.binary, *map(str, arguments), "--node", self.address, *(["--token-file", token] if token.exists() else [])]
        return subprocess.run(command, capture_output=True, text=True, timeout=60)

    def run(self, *arguments):
        result = self.try_to_run(*arguments, "--output", "json")
        assert result.returncode == 0, result
        return json.loads(result.stdout)

    def wait_ready(self):
        url = f"http://127.0.0.1:{self.node.http_port}/readyz/write"
        eventually(lambda: listens(self.node.http_port) and fetch(url)[0] == 200, 30, "the node is ready")

    def stop(self):
        self.node.process.terminate()
        self.node.process.wait()

    def start(self, *settings):
        self.node.start(self.binary, f"{self.node.name}=127.0.0.1:{self.node.peer_port}", settings=settings)
        self.wait_ready()

    def file(self, name, text):
        (self.directory / name).write_text(text)
        return self.directory / name

    def load(self, kind, text):
        return self.run("import", kind, self.file(f"{kind}.csv", text))


@contextlib.contextmanager
def chain(cluster, name, *settings):
    with cluster.extra_node(name, settings=settings) as node:
        one = Chain(cluster.binary, node)
        one.wait_ready()
        for kind, text in FILES.items():
            one.load(kind, text)
        yield one


class Connector:
    """A connector's settings and process, which is killed at the end of a `with` block."""

    def __init__(self, ledger, name, top="", cluster="", sections=""):
        self.reserved = reserve_ports(1)[0]
        self.port = self.reserved.getsockname()[1]
        self.program = f"{ledger.binary}-connect"
        self.log = ledger.directory / f"{name}.log"
        self.data = ledger.directory / name
        self.settings = ledger.file(f"{name}.toml", f'data = "{name}"\nlisten = "127.0.0.1:{self.port}"\n{top}\n'
                                                    f'[cluster]\nnodes = ["{ledger.address}"]\n{cluster}\n{sections}')
        self.process = None

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.kill()
        self.reserved.close()

    def start(self):
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen([self.program, "run", "--config", self.settings], stdout=log, stderr=log)
        eventually(lambda: listens(self.port) or self.process.poll() is not None, 30, "the connector listens")
        assert self.process.poll() is None, self.log.read_text()

    def kill(self):
        self.process.kill()
        self.process.wait()

    def stop(self):
        self.process.terminate()
        assert self.process.wait(timeout=20) == 0, self.log.read_text()

    def run(self, *arguments, code=0):
        command = [self.program, *map(str, arguments), "--config", self.settings]
        result = subprocess.run(command, capture_output=True, text=True, timeout=60)
        assert result.returncode == code, result
        return result.stderr if code else result.stdout

    def get(self, path, headers=None):
        return fetch(f"http://127.0.0.1:{self.port}{path}", headers)
