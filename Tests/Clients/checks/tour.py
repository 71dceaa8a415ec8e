"""Each command of docs/getting-started.md runs as it is typed, beside `cluster/local` on free ports."""
import contextlib
import os
import pathlib
import random
import re
import signal
import socket
import subprocess
import tempfile

from checks.harness import check, eventually

ROOT = pathlib.Path(__file__).parents[3]
UUID = re.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


def typed():
    """The commands of the tour, each with the first line that it is to print; empty where none is shown."""
    tour = (ROOT / "docs/getting-started.md").read_text(encoding="utf-8")
    for kind, block in re.findall("^```(console|sh)\n(.*?)^```", tour, re.MULTILINE | re.DOTALL):
        if kind == "sh":
            yield from ((line, "") for line in block.splitlines())
        else:
            for part in re.split(r"^\$ ", block, flags=re.MULTILINE)[1:]:
                command, _, shown = part.partition("\n")
                yield command, shown.partition("\n")[0]


def free_base():
    """Returns a base for `cluster/local` whose next 99 ports are free."""
    while True:
        base = random.randrange(20_000, 30_000, 100)
        with contextlib.suppress(OSError), contextlib.ExitStack() as held:
            for offset in range(1, 100):
                held.enter_context(socket.socket()).bind(("127.0.0.1", base + offset))
            return base


@contextlib.contextmanager
def local_cluster(binary, directory, base):
    """`cluster/local`, and the file with what it says."""
    environment = {**os.environ, "ESTOQUE_BINARY": binary, "SWIFT_BACKTRACE": "enable=no"}
    said = pathlib.Path(directory) / "said"
    with open(said, "wb") as out:
        local = subprocess.Popen([ROOT / "cluster" / "local", f"{directory}/data", str(base)], env=environment,
                                 stdout=out, stderr=subprocess.STDOUT)
    try:
        yield local, said
    finally:
        local.terminate()
        local.wait(timeout=30)


def run(command, binary, base, exports=""):
    command = re.sub(r"127\.0\.0\.1:70(\d\d)", lambda port: f"127.0.0.1:{base + int(port[1])}", command)
    command = command.replace("$PWD/.build/debug", str(pathlib.Path(binary).parent))
    done = subprocess.run(["bash", "-c", f"{exports}\n{command}"], cwd=ROOT, timeout=60, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    return command, done


def plain(line):
    return " ".join(UUID.sub("ID", line).split())


@check
def the_tour_runs_as_typed_and_goes_on_when_a_node_is_killed(cluster):
    (start, _), *commands = typed()
    assert start == "cluster/local", start
    binary, base = cluster.binary, free_base()
    with tempfile.TemporaryDirectory() as directory, local_cluster(binary, directory, base) as (local, said):
        def leads(node):
            status = run(f"{binary} cluster status --timeout 1s --node 127.0.0.1:70{node}", binary, base)[1].stdout
            return re.search(r"^n\d +leader", status, re.MULTILINE)

        eventually(lambda: leads(11), 30, "a leader")
        exports = ""
        for command, shown in commands:
            command, done = run(command, binary, base, exports)
            if command.startswith("export "):
                exports = command
            assert done.returncode == (1 if shown.startswith("estoque: refused") else 0), (command, done.stdout)
            assert plain(done.stdout.partition("\n")[0]) == plain(shown) or not shown, (command, done.stdout)

        children = pathlib.Path(f"/proc/{local.pid}/task/{local.pid}/children").read_text().split()
        os.kill(int(children[1]), signal.SIGKILL)
        again = eventually(lambda: re.search(r"n2 was killed\. To start it again.*\n +(.*)\n", said.read_text()), 10,
                           "it says how to start the node again")
        eventually(lambda: leads(13), 30, "the others go on")
        with open(f"{directory}/again", "wb") as log:
            node = subprocess.Popen(["bash", "-c", f"exec {again[1]}"], stdout=log, stderr=log, cwd=ROOT)
        try:
            eventually(lambda: leads(12), 30, "the node is back")
        finally:
            node.terminate()
            node.wait(timeout=30)
