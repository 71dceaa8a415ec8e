"""A node that is a cluster of its own, with settings of its own; it can be ended and started again."""
import contextlib
import json
import os
import pathlib
import signal
import ssl
import subprocess
import urllib.request

from checks.apart import Folders
from checks.cluster import NO_VISITOR_LIMITS, reserve_ports
from checks.harness import eventually


class Alone:
    """The process, its ports, and the command line of its admin."""

    def __init__(self, shop, settings, is_secure, has_desk):
        self.binary = shop.cluster.binary
        self.directory = pathlib.Path(shop.cluster.nodes[0].directory) / f"alone-{os.urandom(4).hex()}"
        (self.directory / "data").mkdir(parents=True)
        self.token = "estoque-" + os.urandom(32).hex()
        (self.directory / "data/admin.token").write_text(self.token)
        self.reserved = reserve_ports(4)
        self.peer, self.rpc, self.http, self.staff = (
            f"127.0.0.1:{one.getsockname()[1]}" for one in self.reserved)
        self.scheme = "https" if is_secure else "http"
        self.settings, self.trust = list(settings), []
        if "roles" not in settings:
            self.settings += NO_VISITOR_LIMITS
        if has_desk:
            self.settings += ["--staff-address", self.staff]
        if is_secure:
            folders = Folders(shop.cluster, f"{self.directory.name}-certificates")
            folders.run("node", "n1", "--host", "localhost", "--authority", "ca", "--to", "n1")
            folders.run("client", "admin", "--authority", "ca", "--to", "admin")
            self.settings += ["--certificates", str(folders.directory / "n1")]
            self.trust = ["--certificates", str(folders.directory / "admin")]

    def start(self):
        """Returns once it takes writes."""
        environment = {k: v for k, v in os.environ.items() if not k.startswith("ESTOQUE_")}
        environment["SWIFT_BACKTRACE"] = "enable=no"
        with open(self.directory / "log", "ab") as log:
            self.process = subprocess.Popen(
                [self.binary, "node", "start", "--id", "n1", "--data", str(self.directory / "data"),
                 "--members", f"n1={self.peer}", "--peer-address", self.peer, "--rpc-address", self.rpc,
                 "--http-address", self.http, *self.settings],
                stdout=log, stderr=log, stdin=subprocess.DEVNULL, env=environment)
        eventually(self._is_ready, 30, "the node takes writes")

    def _is_ready(self):
        assert self.process.poll() is None, (self.directory / "log").read_text()
        # Who it is, clients with the authority's certificate have checked elsewhere.
        context = ssl._create_unverified_context()
        try:
            with urllib.request.urlopen(f"{self.scheme}://{self.http}/readyz/write", timeout=2, context=context):
                return True
        except OSError:
            return False

    def run(self, *arguments):
        """What the command line prints."""
        result = subprocess.run([self.binary, *arguments, "--node", self.rpc, *self.trust], capture_output=True,
                                text=True, timeout=20, env={"ESTOQUE_TOKEN": self.token})
        assert result.returncode == 0, result.stderr
        return result.stdout

    def grant(self, name, role, *more):
        """A token for somebody who may do so much."""
        told = self.run("access", "grant", name, "--role", role, *more, "--token", "--output", "json")
        return json.loads(told)["token"]

    def end(self):
        """SIGTERM; the exit code."""
        self.process.send_signal(signal.SIGTERM)
        try:
            return self.process.wait(20)
        except subprocess.TimeoutExpired:
            self.process.kill()
            return self.process.wait()


@contextlib.contextmanager
def alone(shop, *settings, is_secure=False, has_desk=False):
    """Such a node; it ends with the block."""
    node = Alone(shop, settings, is_secure, has_desk)
    try:
        node.start()
        yield node
    finally:
        code = node.end()
        for one in node.reserved:
            one.close()
    assert code == 0, f"the node ended with {code}"
