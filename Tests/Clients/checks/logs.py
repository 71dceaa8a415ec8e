"""Nodes whose log lines nobody takes."""
import contextlib
import os
import subprocess

from checks.asking import ask, line, stocked
from checks.backup import killed_later
from checks.harness import check, eventually


@contextlib.contextmanager
def pipe_at(path):
    os.mkfifo(path)
    with open(os.open(path, os.O_RDWR | os.O_NONBLOCK), "r+b", buffering=0) as pipe:
        yield pipe


@check
def nodes_sell_on_while_their_collector_of_logs_hangs_and_say_how_many_lines_it_missed(cluster):
    names = ("mute1", "mute2", "mute3")
    paths = [cluster.nodes[0].directory / f"{name}.log" for name in names]
    with contextlib.ExitStack() as stack:
        pipes = [stack.enter_context(pipe_at(path)) for path in paths]
        own = stack.enter_context(killed_later(cluster, names))
        for path, pipe in zip(paths, pipes):
            # Whoever reads it by its name, for a report, must not wait.
            path.unlink()
            path.touch()
            while pipe.write(b"\n" * 4096):
                pass

        def change_leader():
            # The one wait for the reader is a third of the time that a handover has.
            command = [own.binary, "cluster", "transfer-leader", "--node", f"127.0.0.1:{own.leader().rpc_port}"]
            eventually(lambda: subprocess.run(command, capture_output=True, timeout=60).returncode == 0, 20, "another leads")

        sku, location = stocked(own.leader(), 5)
        change_leader()
        ask(own.leader(), "Sell", lines=[line(sku, location, 1)])
        for pipe in pipes:
            pipe.read()
        change_leader()
        for pipe in pipes:
            eventually(lambda: b" log.dropped=" in (pipe.read() or b""), 20, "a line says how many are missing")
