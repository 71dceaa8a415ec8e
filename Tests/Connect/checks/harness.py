"""What every check gets: a directory, a node, and a connector that it configures and starts."""
import contextlib
import csv
import io
import json
import os
import signal
import socket
import subprocess
import threading
import time
import urllib.error
import urllib.request

import pytest

from checking import check

FULL = bool(os.environ.get("CONNECT_FULL"))
MEASURED_ROWS = int(os.environ.get("CONNECT_MEASURE", 0))


def check_each(*variants):
    """Runs a check once for each variant, which is its second parameter. Checks of one database server share a process."""
    def declare(function):
        values = [pytest.param(one, marks=[pytest.mark.xdist_group(one)] if one in ("PostgreSQL", "MariaDB") else []) for one in variants]
        return check(pytest.mark.parametrize(function.__code__.co_varnames[1], values)(function))
    return declare


def eventually(condition, what, seconds=90):
    """Waits until `condition` returns something true, and returns that."""
    deadline = time.monotonic() + seconds
    while not (value := condition()):
        assert time.monotonic() < deadline, f"not within {seconds} s: {what() if callable(what) else what}"
        time.sleep(0.1)
    return value


def free_port(cleanup):
    """Returns a port that a server can listen on, and that stays reserved while the server is down."""
    holder = cleanup.enter_context(socket.socket())
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind(("127.0.0.1", 0))
    return holder.getsockname()[1]


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def http(port, path, body=None):
    """Sends a GET, or a POST of the bytes, and returns the status and the text of the answer."""
    request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", body, {"Content-Type": "application/json"})
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as answer:
            return answer.status, answer.read().decode()
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode()


def environment():
    return {name: value for name, value in os.environ.items() if not name.startswith("ESTOQUE_")} | {"SWIFT_BACKTRACE": "enable=no"}


class Server:
    """A process that listens on a port, and can be killed and started again."""

    def __init__(self, command, port, log, cleanup, kill_signal=signal.SIGKILL, **options):
        self.command, self.port, self.log, self.kill_signal, self.options = command, port, log, kill_signal, options
        self.process = None
        cleanup.callback(self.kill)

    def start(self):
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(self.command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=environment(),
                                            **self.options)
        eventually(lambda: self.process.poll() is not None or listens(self.port), f"{self.log.stem} listens")
        assert self.process.poll() is None, f"{self.log.stem} has ended: {self.log.read_text()[-2000:]}"

    def kill(self, with_signal=None):
        """Ends the process, and returns its exit status."""
        if self.process:
            self.process.send_signal(with_signal or self.kill_signal)
            return self.process.wait(60)


class Link:
    """A relay to a port on loopback, which can be cut."""

    def __init__(self, target, cleanup):
        self.target, self.sockets, self.is_cut = target, [], False
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        cleanup.callback(self.close)
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        with contextlib.suppress(OSError):
            while True:
                near = self.listener.accept()[0]
                far = socket.socket()
                self.sockets += [near, far]
                if self.is_cut or far.connect_ex(("127.0.0.1", self.target)) != 0:
                    near.close()
                    far.close()
                    continue
                for pair in (near, far), (far, near):
                    pair[0].setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    threading.Thread(target=self.copy, args=pair, daemon=True).start()

    def copy(self, source, sink):
        with contextlib.suppress(OSError):
            while (data := source.recv(65536)) and not self.is_cut:
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)

    def cut(self):
        self.is_cut = True
        for one in list(self.sockets):
            with contextlib.suppress(OSError):
                one.shutdown(socket.SHUT_RDWR)

    def restore(self):
        self.is_cut = False

    def close(self):
        self.cut()
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()


class Site:
    """A cluster of one node with the location `lisbon`, and a connector that reaches it over `link`."""

    def __init__(self, binary, directory, cleanup, lasting):
        # What `cleanup` holds ends with the check, and what `lasting` holds with the whole run.
        self.binary, self.directory, self.cleanup, self.lasting = binary, directory, cleanup, lasting
        directory.mkdir()
        peer, self.rpc_port, self.http_port, self.staff_port, port = (free_port(cleanup) for _ in range(5))
        self.node = Server(
            [binary, "node", "start", "--id", "n1", "--data", directory / "n1", "--members", f"n1=127.0.0.1:{peer}",
             "--peer-address", f"127.0.0.1:{peer}", "--rpc-address", f"127.0.0.1:{self.rpc_port}",
             "--http-address", f"127.0.0.1:{self.http_port}", "--staff-address", f"127.0.0.1:{self.staff_port}"],
            self.rpc_port, directory / "node.log", cleanup)
        self.link = Link(self.rpc_port, cleanup)
        self.settings = directory / "connect.toml"
        self.connector = Server([binary.with_name("estoque-connect"), "run", "--config", self.settings], port,
                                directory / "connector.log", cleanup)
        # Further arguments of `estoque`, such as a token.
        self.credentials = []
        self.node.start()
        self.estoque("location", "upsert", "lisbon", "--name", "Lisbon")

    def configure(self, sections):
        """Writes the connector's settings, which end with `sections`."""
        self.settings.write_text(f'data = "data"\nlisten = "127.0.0.1:{self.connector.port}"\n'
                                 f'[cluster]\nnodes = ["127.0.0.1:{self.link.port}"]\n{sections}')

    def start(self, sections):
        self.configure(sections)
        self.connector.start()

    def estoque(self, *arguments):
        """Runs a command of `estoque` that must succeed, and returns what it prints."""
        done = subprocess.run([self.binary, *arguments, "--node", f"127.0.0.1:{self.rpc_port}", "--timeout", "60s", *self.credentials],
                              capture_output=True, text=True, env=environment(), timeout=300)
        assert done.returncode == 0, f"estoque {arguments}: {done.stdout}{done.stderr}"
        return done.stdout

    def json(self, *arguments):
        return json.loads(self.estoque(*arguments, "--output", "json"))

    def export(self, kind):
        """Returns the rows of `estoque export`."""
        return list(csv.DictReader(io.StringIO(self.estoque("export", kind, "-").removeprefix("\ufeff"))))

    def connect(self, *arguments, with_settings=True):
        """Runs a command of `estoque-connect`, and returns the completed process."""
        settings = ["--config", self.settings] if with_settings else []
        return subprocess.run([self.binary.with_name("estoque-connect"), *arguments, *settings], capture_output=True, text=True,
                              env=environment(), timeout=300)

    def get(self, path):
        """Returns the node's answer to an HTTP request, or None if it is an error."""
        status, text = http(self.http_port, path)
        return json.loads(text) if status == 200 else None

    def problems(self):
        """Returns all that the connector's health check finds wrong, as one text."""
        components = json.loads(http(self.connector.port, "/healthz")[1])["components"]
        return "; ".join(one["problem"] for one in components if one["problem"])

    def metric(self, name):
        """Returns the sum of the connector's samples of a metric, which is named without `estoque_connect_`."""
        lines = http(self.connector.port, "/metrics")[1].splitlines()
        return sum(float(line.split()[-1]) for line in lines if line.split()[0].split("{")[0] == f"estoque_connect_{name}")
