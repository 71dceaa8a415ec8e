"""The exit codes of docs/commands.md, for each kind of failure."""
import concurrent.futures
import contextlib
import json
import os
import re
import shlex
import subprocess

from checks.cluster import Cluster, listens, reserve_ports
from checks.http_reads import http_ask
from checks.harness import check, eventually

FILES = {
    "junk": "junk\n",
    "items.csv": "sku,title\ncup,Cup\n",
    "refused.csv": "sku,location,receive\nnothing,porto,1\n",
    # These are named by the examples in the help.
    "catalogue.csv": "sku,title\ncup,Cup\n",
    "stores.csv": "id,name\nfaro,Faro\n",
    "offers.csv": "sku,location,price,currency\ntea,porto,1.00,EUR\n",
    "delivery-1007.csv": "sku,location,receive\ntea,porto,1\n",
}

# Each row has the exit code and the command. `{down}` is an address at which nothing listens.
# A command that ends in `| closed` or `| full` writes to a pipe without a reader, or to a full disk.
TABLE = """
0   item get tea
2   nonsense
2   item get
2   stock sell tea@porto=0
2   cluster add n4
2   item list --token-file missing
2   item list --certificates missing
2   node check-config --config missing
2   node start --config junk
2   node start --id other --data new {addresses}
2   store run --location porto --data new --node {down} --policy wrong
1   node start --id main --data new {addresses}
1   node clear-halt --data missing
1   node recover --data missing --id n1 --peer-address {down} --output json
1   item get nothing --output json
1   stock sell tea@porto=99 --output json
1   cluster remove main --output json
1   import items missing --output json
1   import stock refused.csv --output json
0   import stock refused.csv --accept-refused
1   export items missing/items.csv --output json
1   backup create missing/ledger.backup --output json
1   backup verify missing --output json
1   backup verify junk --output=json
1   restore junk --data restored --id n1 --peer-address {down} --output json
1   store salvage --data missing --location porto --output json
1   store reprovision --data junk/data --location porto --output json
1   certificate authority junk
69  item get tea --node {down} --timeout 100ms --output json
69  stock receive tea@porto=1 --node {down} --timeout 100ms --output json
69  cluster status --node {down} --timeout 100ms --output json
69  cluster verify --node {down} --timeout 100ms --output json
69  cluster promote n4 --node {down} --timeout 100ms --output json
69  import items items.csv --node {down} --timeout 100ms --output json
69  export items out.csv --node {down} --timeout 100ms --output json
69  backup create out.backup --node {down} --timeout 100ms --output json
69  watch --node {down} --timeout 100ms --output json
69  store status --http {down} --output json
0   --help | closed
0   item list | closed
0   watch --after 0 --output json | closed
1   item get nothing --output json | closed
1   export items - | closed
1   backup create - | closed
1   --help | full
1   item list | full
1   watch --after 0 | full
"""


def run(binary, node, command):
    """Runs a command of the table against a node, in the node's folder."""
    words, _, sink = command.partition(" | ")
    environment = {name: value for name, value in os.environ.items() if not name.startswith("ESTOQUE_")}
    environment["ESTOQUE_NODE"] = f"127.0.0.1:{node.rpc_port}"
    reader, writer = os.pipe()
    os.close(reader)
    with open(writer, "wb") as closed, open("/dev/full", "wb") as full:
        return subprocess.run(
            [binary, *shlex.split(words)], cwd=node.directory, env=environment, text=True, timeout=60, check=False,
            stdin=subprocess.DEVNULL, stdout={"closed": closed, "full": full, "": subprocess.PIPE}[sink], stderr=subprocess.PIPE)


def mismatch(binary, node, code, command):
    """Describes how a command's end differs from the manual, or returns None."""
    done = run(binary, node, command)
    if done.returncode != code or (code and not done.stderr):
        return f"{command}: exit code {done.returncode}, not {code}: {done.stderr}"
    if command.endswith("json") and code in (1, 69):
        try:
            json.loads(done.stdout)
        except ValueError:
            return f"{command}: no JSON object in {done.stdout!r}"
    return None


def examples(command):
    """Yields the help's example of each command that calls a node, without its address and output format."""
    for subcommand in command.get("subcommands", []):
        yield from examples(subcommand)
    example = re.search(r"Example: estoque (.*)", command.get("discussion", ""))
    if example and any(argument.get("preferredName", {}).get("name") == "timeout" for argument in command["arguments"]):
        yield re.sub(r" --(node|output) \S+", "", example[1]).replace("/var/lib/", "")


@contextlib.contextmanager
def lone_node(cluster, name, *settings):
    """Runs a node in a folder of its own, beside the files that the commands read."""
    folder = cluster.nodes[0].directory / name
    folder.mkdir()
    for file, text in FILES.items():
        (folder / file).write_text(text)
    own = Cluster(cluster.binary, folder, ["main"])
    node, = own.nodes
    node.start(cluster.binary, own.members, settings=settings)
    try:
        eventually(lambda: listens(node.http_port) and http_ask(node, "/readyz/write").status == 200, 30, "it takes writes")
        yield node
    finally:
        own.end()


def assert_exit_codes(binary, node, rows):
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        mismatches = [found for found in pool.map(lambda row: mismatch(binary, node, *row), rows) if found]
    assert not mismatches, "\n".join(mismatches)


@check
def exit_codes_match_the_manual(cluster):
    binary = cluster.binary
    with lone_node(cluster, "exit-codes") as node, reserve_ports(1)[0] as unused:
        for command in ("item upsert tea --title Tea", "location upsert porto --name Porto"):
            assert_exit_codes(binary, node, [(0, command)])
        table = TABLE.format(
            down=f"127.0.0.1:{unused.getsockname()[1]}",
            addresses=f"--members {node.name}=127.0.0.1:{node.peer_port} --peer-address 127.0.0.1:{node.peer_port} "
                      f"--rpc-address 127.0.0.1:{node.rpc_port} --http-address 127.0.0.1:{node.http_port}")
        assert_exit_codes(binary, node, [(int(row[:4]), row[4:]) for row in table.strip().splitlines()])

    # Every command that calls a node fails with 1, not 69, when the node denies it.
    commands = list(examples(json.loads(run(binary, node, "--experimental-dump-help").stdout)["command"]))
    assert len(commands) > 70, commands
    with lone_node(cluster, "exit-codes-with-roles", "--access", "roles") as node:
        assert_exit_codes(binary, node, [(1, f"{command} --timeout 2s --output json") for command in commands])
