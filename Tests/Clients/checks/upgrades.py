"""What the released program has written opens whole; nodes tell which program they run.

`Tests/Released/VERSION` has three nodes and the agent of `porto`, all killed, the agent with sales that it has not sent; and the
exports that the same program had made of them. From 0.2.0 on it also has a backup, with the entries that were archived after it.
"""
import csv
import json
import os
import pathlib
import re
import subprocess

from checks import agents
from checks.archive import restore
from checks.asking import TIMEOUT, make_store
from checks.backup import exported, founded, kill, run
from checks.cluster import Cluster, Node
from checks.http_reads import http_ask
from checks.metrics import exposition, samples
from checks.harness import check, eventually
from checks.stores import Outbox
from estoque.v1 import stores_pb2_grpc

RELEASES = pathlib.Path(__file__).parents[2] / "Released"
RELEASE = os.environ.get("CLIENTS_RELEASE")
# The nodes of 0.3.0 had the same addresses, so their cluster has this id too.
CLUSTER_ID_OF_0_2_0 = "aced3aa9816fb9d307530c9e404fb30f"
# The ledgers have grants, but the checks have no certificates.
OPEN = ("--access", "open")


def holds_what(file, rows, columns=None):
    with open(file, encoding="utf-8-sig", newline="") as text:
        expected = list(csv.DictReader(text))
    assert len(rows) == len(expected) > 0, (file.name, len(rows), len(expected))
    for row, wanted in zip(rows, expected):
        assert all(row[name] == wanted[name] for name in columns or wanted), (file.name, row, wanted)


def unpacked(cluster, name):
    work = cluster.nodes[0].directory / name
    work.mkdir()
    for packed in (RELEASES / RELEASE).iterdir():
        subprocess.run(["tar", "-xf", packed, "-C", work], check=True)
    return work


def has_the_purchasing_costs_and_orders(cluster, work, *at):
    """Compares what 0.3.0 added with that release's own exports."""
    if RELEASE in ("0.1.0", "0.2.0"):
        return
    for what in ("suppliers", "supplier-items", "minmax", "purchase-orders", "opening-costs"):
        holds_what(work / f"{what}.csv", exported(cluster, what, *at)[0])
    value = subprocess.run([cluster.binary, "cost", "value", "--by", "level", "--csv", *at], capture_output=True, timeout=60, check=True)
    holds_what(work / "value.csv", list(csv.DictReader(value.stdout.decode("utf-8-sig").splitlines(keepends=True))))
    # The first order has a weighed line, a refund and an erased customer. The second was paid elsewhere.
    for number in ("A-17", "702-118"):
        wanted = json.loads((work / f"order-{number}.json").read_text())["reservation"]
        found = run(cluster, "order", "get", number, *at)["reservation"]
        # A line has gained its total since.
        assert all(line.pop("total") for line in found["lines"])
        assert {name: found.get(name) for name in wanted} == wanted, found
    assert run(cluster, "order", "get", "W161", *at)["reservation"]["recipient"]["contact"] == "recipient1@example.com"
    assert run(cluster, "customer", "export", "--contact", "recipient3@example.com", *at)["orders"] == []


def ignores_the_health_of_a_source(cluster: Cluster, node: Node, location: str) -> None:
    """While a member has not shown that it reads the newest entries, a connector's heartbeat must still succeed."""
    stores = stores_pb2_grpc.StoreServiceStub(node.channel)
    stores.RegisterStore(make_store("RegisterStore", location_id=location, instance="connector"), timeout=TIMEOUT)
    # The first heartbeat connects the store through the log, and the second is answered from memory.
    for _ in range(2):
        heartbeat = make_store("SubmitFacts", **Outbox(location).write(), complete_through_us=1, source_health={"is_halted": True})
        position = stores.SubmitFacts(heartbeat, timeout=TIMEOUT).position
    listed = run(cluster, "store", "list", "--min-position", str(position), "--node", f"127.0.0.1:{node.rpc_port}")["stores"]
    assert [store["sourceHealth"]["healthy"] for store in listed if store["location"] == location] == [True]


def finds_variants_by_their_options(cluster: Cluster, node: Node) -> None:
    """The release indexed only titles, so the node must have replaced its search index."""
    at = ("--node", f"127.0.0.1:{node.rpc_port}")

    def found(*words: str) -> list[str]:
        return [item["sku"] for item in run(cluster, "search", *words, *at)["items"]]

    assert found("shirt", "m") == ["tee-M"]
    run(cluster, "item", "edit", "tee-M", "--option", "Size=Medium", *at)
    eventually(lambda: found("shirt", "medium") == ["tee-M"], 20, "the variant is found by its option")


def the_data_that_the_release_stored_opens_whole(cluster):
    work = unpacked(cluster, "released")
    database = [work / "data/n1" / name for name in ("ledger.sqlite", "ledger.sqlite-wal")]
    stored = [file.read_bytes() for file in database]
    # Of a stopped node, since holds expire as soon as it runs.
    for what in ("items", "locations", "offers", "stock", "reservations", "journal"):
        rows, _ = exported(cluster, what, "--data", work / "data/n1")
        if what == "journal" and RELEASE == "0.1.0":
            # The agent was heard of once more between the exports and the kill.
            assert rows.pop()["kind"] == "SUBMIT_FACTS"
        holds_what(work / f"{what}.csv", rows)
    assert [file.read_bytes() for file in database] == stored, "an export has changed the node's database"
    # n3 must apply old entries again: all of them, or since its last checkpoint if an erasure has purged its log.
    for file in (work / "data/n3").glob("ledger.sqlite-*" if RELEASE == "0.3.0" else "*ledger.sqlite*"):
        file.unlink()
    old = Cluster(cluster.binary, work / "data")
    *early, late = old.nodes
    nodes = ("--node", ",".join(f"127.0.0.1:{node.rpc_port}" for node in old.nodes))
    try:
        cluster_id = json.loads((work / "status.json").read_text())["clusterID"] if RELEASE == "0.1.0" else CLUSTER_ID_OF_0_2_0
        for node in early:
            node.start(old.binary, old.members, settings=("--cluster-id", cluster_id, *OPEN))
        for node in early:
            old.wait_ready(node, 30)
        run(old, "location", "upsert", "missed", "--name", "Missed by n3", "--node", f"127.0.0.1:{early[0].rpc_port}")
        ignores_the_health_of_a_source(old, early[0], "missed")
        late.start(old.binary, old.members, settings=("--cluster-id", cluster_id, *OPEN))
        old.wait_ready(late, 30)
        if RELEASE != "0.1.0":
            assert run(old, "access", "list", *nodes)["grants"] == json.loads((work / "access.json").read_text())["grants"]
        has_the_purchasing_costs_and_orders(old, work, *nodes)
        with agents.agent(old, "porto", work / "data/agent") as till:
            eventually(lambda: agents.has_told_all(till), 60, "the agent has told its sales")
        holds_what(work / "stock-after-agent.csv", exported(old, "stock", *nodes)[0], ("sku", "location", "book"))
        assert run(old, "cluster", "verify", *nodes)["isWell"]
        assert "installed a snapshot" not in late.log
        if RELEASE == "0.3.0":
            finds_variants_by_their_options(old, early[0])
    finally:
        for node in old.nodes:
            if node.process:
                kill(node)
        for one in old.reserved:
            one.close()


def the_backup_and_archive_that_the_release_stored_are_restored(cluster):
    work = unpacked(cluster, "released-backup")
    folder = work / "data/backups"
    run(cluster, "backup", "verify", next(folder.glob("*.backup")))
    with founded(cluster, folder.parent, "r1", lambda new: restore(cluster, folder, "r1", peer=new.peer), settings=OPEN) as node:
        at = ("--node", f"127.0.0.1:{node.rpc_port}")
        for what in ("items", "locations", "offers", "stock", "reservations"):
            holds_what(work / f"{what}.csv", exported(cluster, what, *at)[0])
        has_the_purchasing_costs_and_orders(cluster, work, *at)
        assert run(cluster, "cluster", "verify", *at)["isWell"]


if RELEASE:
    check(the_data_that_the_release_stored_opens_whole)
if RELEASE not in (None, "0.1.0"):
    check(the_backup_and_archive_that_the_release_stored_are_restored)


@check
def each_node_tells_the_versions_of_all(cluster):
    version = subprocess.run([cluster.binary, "--version"], capture_output=True, text=True).stdout.split()[1].rstrip(",")
    assert re.fullmatch(r"\d+\.\d+\.\d+(\+.*)?", version), version
    node = cluster.followers()[0]
    for members in (lambda: run(cluster, "cluster", "status", "--node", f"127.0.0.1:{node.rpc_port}")["members"],
                    lambda: http_ask(node.staff, "/v1/cluster").json["members"]):
        eventually(lambda: [member["version"] for member in members()] == [version] * 3, 20, "three versions")
    assert samples(exposition(node))[f'estoque_build_info{{version="{version}"}}'] == 1
