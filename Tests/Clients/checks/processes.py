"""How the process of a server ends when it crashes, when its parent dies, when it is stopped early and when its files are damaged."""
import contextlib
import fcntl
import json
import os
import pathlib
import resource
import select
import signal
import subprocess
import urllib.request

from checks.asking import new_location, stocked
from checks.backup import killed_later
from checks.cluster import listens, reserve_ports
from checks.harness import check, eventually
from checks.store_agent import StoreAgent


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


def handles_sigterm(process):
    status = pathlib.Path(f"/proc/{process.pid}/status").read_text()
    return int(status.split("SigCgt:")[1].split()[0], 16) >> (signal.SIGTERM - 1) & 1


def stopped_while_starting(command):
    """Returns the exit code after SIGTERM. The start fails, but can't end, because its message waits at a full pipe."""
    reader, writer = os.pipe()
    os.write(writer, bytes(fcntl.fcntl(writer, fcntl.F_GETPIPE_SZ)))
    with open(reader, "rb"), open(writer, "wb"), subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=writer) as process:
        try:
            eventually(lambda: process.poll() is not None or handles_sigterm(process), 20, "the program handles SIGTERM")
            process.terminate()
            return process.wait(20)
        finally:
            process.kill()


@check
def sigterm_during_a_start_exits_with_0(cluster):
    directory = cluster.nodes[0].directory
    commands = {"node": [cluster.binary, "node", "start", "--config"],
                "agent": [cluster.binary, "store", "run", "--location", "shop", "--data", directory / "unborn", "--token-file"],
                "connector": [f"{cluster.binary}-connect", "run", "--config"]}
    for name, command in commands.items():
        assert stopped_while_starting([*command, directory / "missing"]) == 0, name


@check
def a_node_or_an_agent_with_a_damaged_file_exits_with_70(cluster):
    with killed_later(cluster, ("spoiled",)) as own:
        (node,) = own.nodes
        sku, _ = stocked(node, 5)
        stocked(node, 5)
        assert own.end() == [0]
        for file, text in ((min((node.directory / "spoiled/log").glob("*.segment")), sku.encode()),
                           (node.directory / "spoiled/ledger.sqlite", b"SQLite format")):
            whole = file.read_bytes()
            file.write_bytes(whole.replace(text, b"X" * len(text), 1))
            # Without its list of peers, a node can't hope for another's snapshot.
            (node.directory / "spoiled/peers").unlink(missing_ok=True)
            node.start(own.binary, own.members)
            assert node.process.wait(30) == 70 and "damaged" in node.log.splitlines()[-1], node.log
            node.channel.close()
            file.write_bytes(whole)
    with StoreAgent(cluster, new_location(cluster.leader())) as agent:
        agent.process.terminate()
        assert agent.process.wait(20) == 0
        for file in agent.data.glob("*.sqlite*"):
            file.write_bytes(b"X" * 8192)
        again = subprocess.run(agent.command, capture_output=True, text=True, timeout=30)
        assert again.returncode == 70, again


@check
def the_check_of_an_upload_ends_with_its_node(cluster):
    (reserved,) = reserve_ports(1)
    port = reserved.getsockname()[1]
    with reserved, cluster.alone("orphaning", "--staff-address", f"127.0.0.1:{port}") as node:
        eventually(lambda: listens(port), 20, "the staff address listens")
        staff = f"http://127.0.0.1:{port}/v1/imports"
        upload = json.load(urllib.request.urlopen(f"{staff}?name=a.csv&kind=items", b"sku,title\na,A\n"))["id"]
        eventually(lambda: json.load(urllib.request.urlopen(f"{staff}/{upload}"))["phase"] == "checked", 60, "the file is checked")
        # A pipe in place of the file keeps the next check waiting. It reports an error once nothing reads it.
        file = node.directory / "orphaning/imports" / upload / "file.csv"
        file.unlink()
        os.mkfifo(file)
        urllib.request.urlopen(f"{staff}/{upload}/check", b"").close()
        with open(file, "wb", buffering=0) as pipe:
            node.process.kill()
            poll = select.poll()
            poll.register(pipe, select.POLLERR)
            assert poll.poll(20_000), "the check still reads its file"
