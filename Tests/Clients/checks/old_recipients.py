"""Recipients leave a node's files when their rows are dropped, and when they were stored by 0.2.0 and are erased."""
import contextlib
import gzip
import json
import subprocess
import uuid

from checks.archive import archived, restore
from checks.backup import founded, kill, killed_later, run
from checks.cluster import Cluster
from checks.http_reads import http_ask
from checks.harness import check, eventually
from checks.upgrades import CLUSTER_ID_OF_0_2_0, OPEN, RELEASES
from checks.volumes import days_ago


def place_order(node, name):
    """Orders one lamp for pick-up, and returns the reservation's id."""
    hold, cart = str(uuid.uuid4()), f"the-cart-of-{uuid.uuid4()}"
    requests = {
        "/v1/holds": {"requestId": hold, "lines": [{"sku": "lamp", "quantity": 1, "location": "north"}]},
        f"/v1/holds/{hold}:confirm": {"requestId": str(uuid.uuid4()), "recipient": {"name": name, "contact": "buyer@example.com"}},
    }
    for path, body in requests.items():
        answer = http_ask(node, path, "POST", json.dumps({"cart": cart, **body}), {"Content-Type": "application/json"})
        assert answer.status < 300, answer.body
    return hold


def files_with(text, directory):
    found = []
    for file in directory.rglob("*"):
        # A running node may remove a file between the listing and the read.
        with contextlib.suppress(FileNotFoundError, IsADirectoryError):
            if text in file.read_bytes():
                found.append(file)
    return found


@check
def a_new_backup_lacks_the_recipient_of_an_order_whose_rows_were_dropped(cluster):
    directory, dropping = cluster.nodes[0].directory, ("--volumes-days", "0")
    with contextlib.ExitStack() as stack:
        with days_ago(directory, 16):
            own = stack.enter_context(killed_later(cluster, ("forgetting",), lambda node: dropping))
        node, = own.nodes

        def estoque(*words):
            return run(own, *words, "--node", f"127.0.0.1:{node.rpc_port}")

        def backup(name):
            estoque("backup", "create", directory / name)
            return gzip.decompress((directory / name).read_bytes())

        estoque("item", "upsert", "lamp", "--title", "Lamp", "--price", "2", "--currency", "EUR")
        estoque("location", "upsert", "north", "--name", "North")
        estoque("stock", "receive", "lamp@north=100")
        estoque("retention", "keep", "8")
        estoque("reservation", "fulfill", place_order(node, "Quillon Closed"))
        place_order(node, "Quillon Open")
        assert b"Quillon Closed" in backup("before-dropping.backup")
        for days in (2, 0):
            kill(node)
            with days_ago(directory, days):
                node.start(own.binary, own.members, settings=dropping)
            own.wait_ready(node, 30)
            estoque("stock", "sell", "lamp@north=1")
        eventually(lambda: estoque("retention", "show")["rowsDropped"] > 0, 60, "the rows are dropped")
        eventually(lambda: b"Quillon Closed" not in backup("after-dropping.backup"), 10, "a new backup lacks the recipient")
        assert b"Quillon Open" in backup("after-dropping.backup")


@check
def recipients_that_an_older_release_stored_are_erased_from_every_node_and_by_a_restore(cluster):
    work = cluster.nodes[0].directory / "old-recipients"
    work.mkdir()
    subprocess.run(["tar", "-xf", RELEASES / "0.2.0/data.tar.xz", "-C", work], check=True)
    old = Cluster(cluster.binary, work / "data", has_staff=True)
    nodes = ("--node", ",".join(f"127.0.0.1:{node.rpc_port}" for node in old.nodes))
    erased = (b"Test Recipient 2", b"recipient2@example.com", b"Example Street 2")

    def traces():
        return [file for node in old.nodes for text in erased for file in files_with(text, work / "data" / node.name)]

    folder = work / "data/backups"
    try:
        old.start(lambda node: ("--cluster-id", CLUSTER_ID_OF_0_2_0, "--archive", folder, "--archive-seconds", "1", *OPEN))
        assert traces()
        erasure = run(old, "customer", "erase", "--contact", "recipient2@example.com", *nodes)
        assert run(old, "cluster", "verify", *nodes)["isWell"]
        eventually(lambda: not traces(), 90, "no file of a node has the recipient")
        archived(old.nodes, erasure["position"])
        assert run(old, "cluster", "verify", *nodes)["isWell"]
        run(old, "backup", "create", work / "later.backup", *nodes)
        later = gzip.decompress((work / "later.backup").read_bytes())
        assert not any(text in later for text in erased)
        assert "Example Street 1" in json.dumps(run(old, "customer", "export", "--contact", "recipient1@example.com", *nodes))
    finally:
        for node in old.nodes:
            kill(node)
        for one in old.reserved:
            one.close()

    # The old release's archive ends at this position, with the recipient's order among its entries.
    def restored(new):
        return restore(cluster, folder, "r1", "--to-position", 152, peer=new.peer)

    with founded(cluster, folder.parent, "r1", restored, settings=OPEN) as new:
        eventually(lambda: not any(files_with(text, folder.parent / "r1") for text in erased), 90, "the restored node lacks the recipient")
        assert files_with(b"Test Recipient 1", folder.parent / "r1")
        assert run(cluster, "cluster", "verify", "--node", f"127.0.0.1:{new.rpc_port}")["isWell"]
