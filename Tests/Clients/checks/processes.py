"""How the process of a node ends when it crashes, and when its parent dies."""
import contextlib
import os
import resource
import signal
import subprocess

from checks.cluster import listens, reserve_ports
from checks.runner import check, eventually


@contextlib.contextmanager
def started(cluster, name, *prefix):
    """Runs a node as a user would, without the variables that the other checks set. Yields the process and its HTTP port."""
    reserved = reserve_ports(3)
    peer, rpc, http = (one.getsockname()[1] for one in reserved)
    environment = {k: v for k, v in os.environ.items() if not k.startswith(("ESTOQUE_", "SWIFT_BACKTRACE", "GLIBC_TUNABLES"))}
    process = subprocess.Popen(
        [*prefix, cluster.binary, "node", "start", "--id", name, "--data", cluster.nodes[0].directory / name,
         "--members", f"{name}=127.0.0.1:{peer}", "--peer-address", f"127.0.0.1:{peer}",
         "--rpc-address", f"127.0.0.1:{rpc}", "--http-address", f"127.0.0.1:{http}"],
        stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, env=environment, start_new_session=True)
    try:
        eventually(lambda: listens(http), 30, "the node listens")
        yield process, http
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.communicate()
        for one in reserved:
            one.close()


@check
def a_crashed_node_ends_without_the_backtracer(cluster):
    for crash in (signal.SIGILL, signal.SIGBUS):
        with started(cluster, crash.name.lower()) as (process, _):
            resource.prlimit(process.pid, resource.RLIMIT_CORE, (0, 0))
            process.send_signal(crash)
            assert process.wait(30) == -crash
            assert "***" not in process.stderr.read()


@check
def a_node_keeps_its_parent_death_signal(cluster):
    with started(cluster, "orphan", "sh", "-c", 'setpriv --pdeathsig KILL "$@" & wait', "sh") as (parent, http):
        parent.kill()
        eventually(lambda: not listens(http), 10, "the node ends with its parent")
