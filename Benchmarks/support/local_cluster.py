"""Nodes on loopback for measurements: started, asked, stopped."""
import contextlib
import json
import os
import pathlib
import socket
import subprocess
import sys
import time
import urllib.request

ROOT = pathlib.Path(__file__).resolve().parents[2]
ESTOQUE = os.path.abspath(os.environ.get("ESTOQUE", ROOT / ".build/release/estoque"))
LOAD_GENERATORS = os.path.abspath(os.environ.get("LOAD_GENERATORS", os.path.dirname(ESTOQUE)))
RESERVED = []
AS_IN_THE_UNIT_FILE = {"GLIBC_TUNABLES": "glibc.malloc.tcache_count=1024"}
# For loads whose carts all come from one address.
NO_VISITOR_LIMITS = ("--visitor-holds", "none", "--visitor-share", "none", "--visitor-holds-all", "none")


def built(path):
    """Returns the path of a program, or exits with the command that builds it."""
    if not os.access(path, os.X_OK):
        sys.exit(f"{path} is missing. Build it with: swift build -c release --product {os.path.basename(path)}")
    return os.path.abspath(path)


def load_generator(name):
    return built(f"{LOAD_GENERATORS}/{name}")


def free_ports(count):
    """Ports that the kernel gives to nobody else while this script runs, though a server can listen on them.

    Their sockets stay bound and never listen; both sides allow the reuse of the address.
    """
    sockets = [socket.socket() for _ in range(count)]
    for one in sockets:
        one.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        one.bind(("127.0.0.1", 0))
    RESERVED.extend(sockets)
    return [one.getsockname()[1] for one in sockets]


class Cluster:
    """Nodes on loopback, by name; `way_to` gives the address by which peers reach a node that listens on another."""

    def __init__(self, directory, settings_of=lambda name: (), program=ESTOQUE, way_to=lambda address: address):
        # Commands run the nodes' program too, because an import and a backup do part of their work in the client.
        self.program = built(program)
        self.directory = directory
        self.settings_of = settings_of
        self.way_to = way_to
        self.nodes = {}
        self.processes = {}
        self.last = 0
        founders = [self.new_node() for _ in range(3)]
        self.founding = ",".join(f"{name}={self.nodes[name]['peer']}" for name in founders)
        self.members = founders
        try:
            for name in founders:
                self.start(name)
            # Two have a leader as well, and would be measured as three.
            for name in founders:
                self.wait(lambda: self.status([name]).get("leader"), f"{name} knows a leader")
            self.cluster_id = self.status()["clusterID"]
        except BaseException:
            self.__exit__()
            raise

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for name in list(self.processes):
            self.stop(name, kill=True)

    def new_node(self):
        self.last += 1
        name = f"n{self.last}"
        peer, rpc, http = (f"127.0.0.1:{port}" for port in free_ports(3))
        self.nodes[name] = {"peer": self.way_to(peer), "listens": peer, "rpc": rpc, "http": http}
        return name

    def start(self, name, joining=False):
        node = self.nodes[name]
        words = [self.program, "node", "start", "--id", name, "--data", f"{self.directory}/{name}",
                 "--members", self.founding, "--peer-address", node["peer"],
                 "--rpc-address", node["rpc"], "--http-address", node["http"], *self.settings_of(name)]
        if node["listens"] != node["peer"]:
            words += ["--peer-listen", node["listens"]]
        if joining:
            words += ["--join", "--cluster-id", self.cluster_id]
        log = open(f"{self.directory}/{name}.log", "ab")
        self.processes[name] = subprocess.Popen(words, stdout=log, stderr=log, env=os.environ | AS_IN_THE_UNIT_FILE)

    def stop(self, name, kill=False):
        process = self.processes.pop(name)
        process.kill() if kill else process.terminate()
        try:
            process.wait(20)
        except subprocess.TimeoutExpired:
            process.kill()

    def environment(self):
        """Returns the environment of the commands that call the nodes."""
        return dict(os.environ)

    def rpc(self, names):
        return ",".join(self.nodes[name]["rpc"] for name in names)

    def cluster(self, *words, names=None):
        return self.run("cluster", *words, names=names)

    def open(self, path, name):
        return urllib.request.urlopen(f"http://{self.nodes[name]['http']}{path}", timeout=10)

    def get(self, path, name=None):
        with self.open(path, name or self.members[0]) as answer:
            return json.load(answer)

    def bench(self, *words):
        """Starts a load, whose report comes as JSON on its standard output."""
        self.processes["bench"] = subprocess.Popen(
            [self.program, "bench", *words, "--node", self.rpc(self.members), "--output", "json"],
            stdout=subprocess.PIPE, env=self.environment())
        return self.processes["bench"]

    def run(self, *words, names=None, seconds=120):
        """Runs a command; gives what it printed."""
        done = subprocess.run(
            [self.program, *words, "--node", self.rpc(names or self.members),
             "--output", "json"],
            capture_output=True, text=True, timeout=seconds, env=self.environment())
        if done.returncode != 0:
            sys.exit(f"estoque {' '.join(words)}: {done.stdout}{done.stderr}")
        return json.loads(done.stdout or "null")

    def bring(self, table, columns, rows, *flags):
        """Imports lines of CSV."""
        file = pathlib.Path(self.directory) / f"{table}.csv"
        file.write_text("\n".join([columns, *rows]))
        self.run("import", table, str(file), *flags, seconds=900)

    def stock(self, count):
        """Items for `sales`."""
        self.run("location", "upsert", "online", "--name", "Online")
        self.bring("items", "sku,title,price,currency", (f"item-{n},Thing {n},2.50,EUR" for n in range(count)))
        self.bring("stock", "sku,location,receive", (f"item-{n},online,100000000" for n in range(count)))

    def stock_shops(self, shops, goods):
        """1,000 of each of the goods g0, g1, … at each of the shops s0, s1, …"""
        self.bring("locations", "id,name", (f"s{n},Shop {n}" for n in range(shops)))
        self.bring("items", "sku,title", (f"g{n},Good {n}" for n in range(goods)))
        self.bring("stock", "sku,location,receive", (f"g{n},s{shop},1000" for shop in range(shops) for n in range(goods)), "--hurry")

    def sales(self, *words, first=None):
        """Starts SaleBench, at the leader unless another is named; gives what ends its input and waits for its figures."""
        first = first or self.leader()
        nodes = self.rpc([first] + [name for name in self.members if name != first])
        process = self.processes["sales"] = subprocess.Popen(
            [load_generator("SaleBench"), "--node", nodes, *map(str, words)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        return lambda: json.loads(process.communicate(timeout=900)[0])

    def sales_during(self, work, items):
        """500 a second; every one counts, from the work's beginning to its end."""
        end = self.sales("--rate", 500, "--skus", items, "--seconds", 600, "--until-input-ends")
        time.sleep(0.2)
        work()
        return end()

    @contextlib.contextmanager
    def agents(self, count):
        """The agents of so many stores, connected, in one process; gives that."""
        process = self.processes["agents"] = subprocess.Popen(
            [built(pathlib.Path(self.program).with_name("estoque-lab")), "agents", "--stores", str(count), "--node", self.rpc(self.members)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1)
        assert process.stdout.readline() == "connected\n"
        # Their new databases would be on disks of their own.
        os.sync()
        time.sleep(3)
        yield process
        process.communicate(timeout=120)

    def processor_seconds(self, name):
        fields = pathlib.Path(f"/proc/{self.processes[name].pid}/stat").read_text().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def health(self, name):
        """What the node's readiness probe says, such as its `commit` and `applied` positions."""
        request = urllib.request.Request(f"http://{self.nodes[name]['http']}/readyz", headers={"Accept": "application/json"})
        with urllib.request.urlopen(request, timeout=10) as answer:
            return json.load(answer)

    def status(self, names=None):
        """What `estoque cluster status` says; empty when nobody answers."""
        done = subprocess.run(
            [self.program, "cluster", "status", "--node", self.rpc(names or self.members),
             "--output", "json"], capture_output=True, text=True, timeout=60, env=self.environment())
        try:
            return json.loads(done.stdout)
        except ValueError:
            return {}

    def leader(self):
        return self.wait(lambda: self.status().get("leader"), "a leader")

    @staticmethod
    def wait(question, what, seconds=30):
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            answer = question()
            if answer:
                return answer
            time.sleep(0.1)
        sys.exit(f"{what}: not within {seconds} s")

    def follower(self):
        leader = self.leader()
        return next(name for name in self.members if name != leader)

    def join(self):
        name = self.new_node()
        self.start(name, joining=True)
        self.wait(lambda: any("node" in one for one in self.status([name]).get("asked", [])),
                  f"{name} waits to be added")
        return name
