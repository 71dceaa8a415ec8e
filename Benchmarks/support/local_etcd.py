"""Three members of etcd on loopback, with its default settings. It is the peer that also fails over by itself."""
import base64
import contextlib
import json
import shutil
import subprocess
import tempfile
import urllib.request
import uuid
from collections.abc import Iterator
from typing import Any

from failover import pause_after
from local_cluster import Cluster, free_ports
from neighbours import compiled, output, serving


def post(port: int, path: str, body: object, timeout: float = 5) -> dict[str, Any]:
    with urllib.request.urlopen(f"http://127.0.0.1:{port}/v3/{path}", json.dumps(body).encode(), timeout) as answer:
        return json.load(answer)


def leads(port: int) -> bool:
    with contextlib.suppress(OSError):
        status = post(port, "maintenance/status", {})
        return status.get("leader") == status["header"]["member_id"]
    return False


@contextlib.contextmanager
def members() -> Iterator[dict[int, subprocess.Popen[bytes]]]:
    """Yields each member's process by its client port, with the leader first."""
    peers = {port: f"http://127.0.0.1:{free_ports(1)[0]}" for port in free_ports(3)}
    founders = ",".join(f"{port}={peer}" for port, peer in peers.items())
    with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
        processes = {}
        for port, peer in peers.items():
            url = f"http://127.0.0.1:{port}"
            processes[port] = stack.enter_context(serving(
                port, "etcd", "--name", port, "--data-dir", f"{directory}/{port}", "--initial-cluster", founders,
                "--listen-client-urls", url, "--advertise-client-urls", url,
                "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer))
            # On SIGTERM, a leader without followers would wait for seconds to hand over.
            stack.callback(processes[port].kill)
        leader = Cluster.wait(lambda: next(filter(leads, peers), None), "a leader of etcd")
        yield {leader: processes[leader]} | processes


class Etcd:
    """A reservation is one transaction over gRPC, which stores a key if it is new.

    That is less than the others do: etcd can't add to a number, so checking the stock would take a read and a retry loop.
    """

    IS_THERE = bool(shutil.which("etcd") and shutil.which("clang"))

    @staticmethod
    def measure(callers: int, seconds: int, levels: int) -> tuple[float, ...]:
        with tempfile.TemporaryDirectory() as directory, members() as (leader, *_):
            return tuple(map(float, output(compiled("waiting_callers", directory), leader, callers, seconds, levels, "etcd").split()))

    @staticmethod
    def failover_pause() -> float:
        with members() as processes:
            leader, follower, _ = processes

            def write(timeout: float) -> None:
                post(follower, "kv/put", {"key": base64.b64encode(uuid.uuid4().bytes).decode()}, timeout)

            return pause_after(processes[leader].kill, write)
