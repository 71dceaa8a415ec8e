"""Nodes on loopback for measurements: started, asked, stopped."""
import contextlib
import json
import os
import pathlib
import socket
import ssl
import subprocess
import sys
import time
import urllib.request

ROOT = pathlib.Path(__file__).resolve().parent.parent
ESTOQUE = os.environ.get("ESTOQUE", str(ROOT / ".build/release/estoque"))
RESERVED = []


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


def issue_certificates(authority, nodes):
    """Makes an authority in a folder of that name, and beside it AUTHORITY-NAME for each node and for a till."""
    def make(*words):
        subprocess.run([ESTOQUE, "certificate", *words], check=True, stdout=subprocess.DEVNULL)

    make("authority", authority)
    for name in nodes:
        make("node", name, "--host", "localhost", "--authority", authority, "--to", f"{authority}-{name}")
    make("client", "till", "--authority", authority, "--to", f"{authority}-till")


class Cluster:
    """Nodes on loopback, by name; `way_to` gives the address by which peers reach a node that listens on another."""

    def __init__(self, directory, settings_of=lambda name: (), program=ESTOQUE, way_to=lambda address: address):
        # What nodes run from their next start on.
        self.program = program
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

    def addresses(self, name):
        return [f"127.0.0.1:{port}" for port in free_ports(3)]

    def new_node(self):
        self.last += 1
        name = f"n{self.last}"
        peer, rpc, http = self.addresses(name)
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
        self.processes[name] = subprocess.Popen(words, stdout=log, stderr=log)

    def stop(self, name, kill=False):
        process = self.processes.pop(name)
        process.kill() if kill else process.terminate()
        try:
            process.wait(20)
        except subprocess.TimeoutExpired:
            process.kill()

    def rpc(self, names):
        return ",".join(self.nodes[name]["rpc"] for name in names)

    def cluster(self, *words, names=None):
        return self.run("cluster", *words, names=names)

    def open(self, path, name):
        """Asks a node by HTTP; with TLS where the commands do."""
        folder = os.environ.get("ESTOQUE_CERTIFICATES")
        trust = ssl.create_default_context(cafile=f"{folder}/authority.pem") if folder else None
        origin = self.nodes[name]["http"].replace("127.0.0.1", "https://localhost" if folder else "http://127.0.0.1")
        return urllib.request.urlopen(origin + path, timeout=10, context=trust)

    def get(self, path, name=None):
        with self.open(path, name or self.members[0]) as answer:
            return json.load(answer)

    def bench(self, *words, program=ESTOQUE):
        """Starts a load, whose report comes as JSON on its standard output."""
        self.processes["bench"] = subprocess.Popen(
            [program, "bench", *words, "--node", self.rpc(self.members), "--output", "json"], stdout=subprocess.PIPE)
        return self.processes["bench"]

    def run(self, *words, names=None, seconds=120):
        """Runs a command; gives what it printed."""
        done = subprocess.run(
            [ESTOQUE, *words, "--node", self.rpc(names or self.members),
             "--output", "json"],
            capture_output=True, text=True, timeout=seconds)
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
            [pathlib.Path(ESTOQUE).with_name("SaleBench"), "--node", nodes, *map(str, words)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        return lambda: json.loads(process.communicate(timeout=900)[0])

    def sales_during(self, work, items):
        """500 a second; every one counts, from the work's beginning to its end."""
        end = self.sales("--rate", 500, "--skus", items, "--seconds", 600, "--until-input-ends")
        time.sleep(0.2)
        work()
        return end()

    def harm_of(self, work, items):
        """What the work costs the leader and those sales."""
        term, found = self.term(), self.sales_during(work, items)
        return {"elections": self.term() - term} | {key: round(found[key][0], 1) for key in ("p99", "longest", "failures")}

    @contextlib.contextmanager
    def agents(self, count, *before):
        """The agents of so many stores, connected, in one process; gives that. `before` is a command that starts it."""
        process = self.processes["agents"] = subprocess.Popen(
            [*before, pathlib.Path(ESTOQUE).with_name("estoque-lab"), "agents", "--stores", str(count), "--node", self.rpc(self.members)],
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

    def metric(self, name, sample):
        with self.open("/metrics", name) as answer:
            return next(float(line.split()[1]) for line in answer.read().decode().splitlines()
                        if line.startswith(sample + " "))

    def status(self, names=None):
        """What `estoque cluster status` says; empty when nobody answers."""
        done = subprocess.run(
            [ESTOQUE, "cluster", "status", "--node", self.rpc(names or self.members),
             "--output", "json"], capture_output=True, text=True, timeout=60)
        try:
            return json.loads(done.stdout)
        except ValueError:
            return {}

    def term(self):
        return max(node.get("term", 0) for node in self.status()["asked"])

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

    def join(self):
        name = self.new_node()
        self.start(name, joining=True)
        self.wait(lambda: any("node" in one for one in self.status([name]).get("asked", [])),
                  f"{name} waits to be added")
        return name
