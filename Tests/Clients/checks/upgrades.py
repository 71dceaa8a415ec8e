"""What the released program has written opens whole; nodes tell which program they run.

`released/COMMIT` has three nodes and the agent of `porto`, all killed, the agent with five sales untold; and the exports
that the same program had made of them.
"""
import csv
import json
import pathlib
import subprocess

from checks import agents
from checks.backup import exported, kill, run
from checks.cluster import Cluster
from checks.http_reads import http_ask
from checks.metrics import exposition, samples
from checks.runner import check, eventually

RELEASED = pathlib.Path(__file__).parent.parent / "released"


def holds_what(file, rows, columns=None):
    with open(file, encoding="utf-8-sig", newline="") as text:
        expected = list(csv.DictReader(text))
    assert len(rows) == len(expected) > 0, (file.name, len(rows), len(expected))
    for row, wanted in zip(rows, expected):
        assert all(row[name] == wanted[name] for name in columns or wanted), (file.name, row, wanted)


@check
def the_data_of_the_released_program_opens_whole(cluster):
    work = cluster.nodes[0].directory / "released"
    work.mkdir()
    for packed in (RELEASED / "5bb1487").iterdir():
        subprocess.run(["tar", "-xf", packed, "-C", work], check=True)
    # Of a stopped node, since holds expire as soon as it runs.
    for what in ("items", "locations", "offers", "stock", "reservations", "journal"):
        rows, _ = exported(cluster, what, "--data", work / "data/n1")
        if what == "journal":
            # The agent was heard of once more between the exports and the kill.
            assert rows.pop()["kind"] == "SUBMIT_FACTS"
        holds_what(work / f"{what}.csv", rows)
    old = Cluster(cluster.binary, work / "data")
    nodes = ("--node", ",".join(f"127.0.0.1:{node.rpc_port}" for node in old.nodes))
    try:
        old.start(lambda node: ("--cluster-id", json.loads((work / "status.json").read_text())["clusterID"]))
        with agents.agent(old, "porto", work / "data/agent") as till:
            eventually(lambda: agents.has_told_all(till), 60, "the agent has told its sales")
        holds_what(work / "stock-after-agent.csv", exported(old, "stock", *nodes)[0], ("sku", "location", "book"))
        assert run(old, "cluster", "verify", *nodes)["isWell"]
    finally:
        for node in old.nodes:
            kill(node)
        for one in old.reserved:
            one.close()


@check
def each_node_tells_the_versions_of_all(cluster):
    version = subprocess.run([cluster.binary, "--version"], capture_output=True, text=True).stdout.split()[1].rstrip(",")
    node = cluster.followers()[0]
    for members in (lambda: run(cluster, "cluster", "status", "--node", f"127.0.0.1:{node.rpc_port}")["members"],
                    lambda: http_ask(node, "/v1/cluster").json["members"]):
        eventually(lambda: [member["version"] for member in members()] == [version] * 3, 20, "three versions")
    assert samples(exposition(node))[f'estoque_build_info{{version="{version}"}}'] == 1
