"""Old rows leave the databases of real nodes, whose clocks are set back for a past of some weeks."""
import contextlib
import csv
import os
import subprocess

import grpc

from checks.archive import new_folder, restore
from checks.backup import founded, kill, killed_later, run
from checks.cluster import preloaded
from checks.harness import check, eventually
from estoque.v1 import books_pb2


def days_ago(directory, days):
    """Processes that start meanwhile live so many days in the past."""
    return preloaded("shifted_clock", directory, SECONDS_BACK=str(days * 86_400))


class Shop:
    """Three nodes, of which the last drops its volumes, and the commands of somebody at a terminal."""

    def __init__(self, own):
        self.own = own
        self.directory = own.nodes[0].directory

    def __call__(self, *words, at=None, code=0):
        return run(self.own, *words, "--node", f"127.0.0.1:{(at or self.own.nodes[0]).rpc_port}", code=code)

    def live(self, days):
        for node in self.own.nodes:
            kill(node)
        with days_ago(self.directory, days):
            for node in self.own.nodes:
                dropping = ("--volumes-days", "0") if node is self.own.nodes[2] else ()
                node.start(self.own.binary, self.own.members, settings=dropping)
        for node in self.own.nodes:
            self.own.wait_ready(node, 30)

    def kinds(self, *words, at=None):
        return [row["kind"] for row in self("history", "--oldest-first", *words, at=at)["entries"]]

    def exported(self, table, *source):
        file = self.directory / f"{table}.csv"
        subprocess.run([self.own.binary, "export", table, file, *source], check=True, capture_output=True, timeout=60)
        return list(csv.DictReader(file.read_text(encoding="utf-8-sig").splitlines()))


def backups_bring_volumes_along(shop, names):
    first, _, dropper = shop.own.nodes
    folder = new_folder(shop.own, "with-volumes")
    dropped = shop("backup", "create", folder, at=dropper)
    assert (dropped["volumes"], dropped["volumesMissing"]) == (0, 0), dropped
    with founded(shop.own, shop.directory, "dropped", lambda new: restore(shop.own, folder, "dropped", peer=new.peer)) as new:
        shown = shop("retention", "show", at=new)
        assert (shown["rowsDropped"], shown["volumesMissing"]) == (10, 0), shown
        assert f"dropped-{dropped['ledger']}" in os.listdir(shop.directory / "dropped/volumes")

    file = shop("backup", "create", folder)["file"]
    assert sorted(os.listdir(folder / "volumes")) == names
    (folder / "volumes" / names[0]).write_bytes(b"damaged")
    assert run(shop.own, "backup", "verify", file)["volumesMissing"] == 1
    inodes = [(folder / "volumes" / name).stat().st_ino for name in names[1:]]
    file = shop("backup", "create", folder, "--keep", 1)["file"]
    assert inodes == [(folder / "volumes" / name).stat().st_ino for name in names[1:]]
    assert run(shop.own, "backup", "verify", file)["volumes"] == len(names)
    with founded(shop.own, shop.directory, "whole-history", lambda new: restore(shop.own, folder, "whole-history", peer=new.peer)) as new:
        assert shop.kinds("--item", "tea", at=new) == shop.kinds("--item", "tea", at=first)


@check
def old_rows_move_into_volumes_that_history_exports_returns_and_new_nodes_use(cluster):
    with days_ago(cluster.nodes[0].directory, 40), contextlib.ExitStack() as stack:
        own = stack.enter_context(killed_later(cluster, ("vol1", "vol2", "vol3")))
        later = stack.pop_all()
    with later:
        shop, (first, second, dropper) = Shop(own), own.nodes
        shop("item", "upsert", "tea", "--title", "Tea", "--price", "2", "--currency", "EUR")
        shop("location", "upsert", "shop", "--name", "Shop")
        shop("stock", "receive", "tea@shop=100")
        sold = shop("stock", "sell", "tea@shop=2", "--request-id", "old-sale")
        for name in ("done", "open"):
            shop("reservation", "reserve", "--id", name, "--owner", "customer:c", "--ttl", "10m", "tea@shop=3")
            shop("reservation", "confirm", name)
        shop("reservation", "fulfill", "done")
        assert "8 to 36500" in shop("retention", "keep", "7", code=2)
        shop("retention", "keep", "10")
        for days in (20, 0):
            shop.live(days)
            shop("stock", "sell", "tea@shop=1")

        for node in own.nodes:
            eventually(lambda: shop("retention", "show", at=node)["rowsInDatabase"] == 2, 60, "rows have left")
        shown = shop("retention", "show")
        assert (shown["days"], shown["rowsDropped"], shown["volumesMissing"]) == (10, 0, 0), shown
        assert shop("retention", "show", at=dropper)["rowsDropped"] == shown["rowsInVolumes"] == 10
        names = sorted(os.listdir(first.directory / first.name / "volumes"))
        assert names == sorted(os.listdir(second.directory / second.name / "volumes"))

        assert shop.kinds("--reservation", "done") == ["RESERVE", "CONFIRM", "FULFILL"]
        assert shop.kinds("--item", "tea", at=dropper) == ["SELL", "SELL"]
        then = books_pb2.GetStockAsOfRequest(sku="tea", position=sold["position"])
        assert first.books.GetStockAsOf(then, timeout=10).levels[0].on_hand == 98
        assert dropper.books.GetStockAsOf.future(then, timeout=10).code() == grpc.StatusCode.OUT_OF_RANGE
        assert shop("sale", "get", "old-sale")["sale"]["lines"][0]["sold"] == 2
        assert "NOT_KEPT" in shop("watch", "--after", "1", code=1)

        # The first sale is in a volume, where a node finds the answer to its repetition.
        for flags in ((), ("--validate-only",)):
            again = shop("stock", "sell", "tea@shop=2", "--request-id", "old-sale", *flags, at=second)
            assert (again["position"], again["replayed"]) == (sold["position"], True), again
        assert "IDEMPOTENCY_KEY_REUSED" in shop("stock", "receive", "tea@shop=2", "--request-id", "old-sale", code=1)

        # The first delivery is in a volume, so only the node that has dropped it can't recognize it.
        delivery = shop.directory / "delivery.csv"
        delivery.write_text("sku,location,receive\ntea,shop,100\n")
        assert "were imported before" in shop("import", "stock", delivery, code=1)
        assert "--accept-short-history" in shop("import", "stock", delivery, at=dropper, code=1)
        assert shop("import", "stock", delivery, "--accept-short-history", "--dry-run", at=dropper)["lines"]["imported"] == 1

        # The node that takes a return brings the sale along, also to the one that has dropped it.
        back = ("sale", "return", "old-sale", "tea@shop=1")
        shop(*back, "--validate-only")
        shop(*back)
        shop(*back, at=dropper)
        assert "EXCEEDS_SOLD_QUANTITY" in shop(*back, at=second, code=1)
        shop("reservation", "return", "done", "tea@shop=1")
        shop("reservation", "fulfill", "open")
        at_first = ("--node", f"127.0.0.1:{first.rpc_port}")
        assert sorted(row["reservation"] for row in shop.exported("reservations", *at_first)) == ["done", "open"]

        # A damaged volume is put aside, and fetched anew.
        volume = second.directory / second.name / "volumes" / names[0]
        sound = volume.read_bytes()
        volume.write_bytes(sound[:9] + bytes([sound[9] ^ 1]) + sound[10:])
        shop.kinds("--reservation", "done", "--timeout", "40s", at=second)
        assert volume.read_bytes() == sound and volume.with_name(volume.name + ".damaged").exists()

        with own.joiner("vol4") as new:
            shop("cluster", "add", f"vol4=127.0.0.1:{new.peer_port}", "--learner", "--timeout", "40s")
            eventually(lambda: shop("retention", "show", at=new)["rowsInDatabase"] < 15, 60, "a new node's volumes")
            assert shop.kinds("--sale", "old-sale", at=new)[:4] == ["SELL", "REOPEN", "RETURN", "RETURN"]
            nodes = ",".join(f"127.0.0.1:{node.rpc_port}" for node in [*own.nodes, new])
            assert run(own, "cluster", "verify", "--node", nodes)["isWell"]

        backup = shop.directory / "volumes.backup"
        assert shop("backup", "create", backup)["volumesMissing"] == len(names)
        proof = run(own, "backup", "verify", backup)
        assert proof["isWell"] and proof["volumesMissing"] == len(names), proof
        assert restore(own, backup, "without-volumes")["volumesMissing"] == len(names)
        backups_bring_volumes_along(shop, names)
        journal = shop.exported("journal", *at_first)
        kill(first)
        offline = run(own, "backup", "create", new_folder(own, "offline-volumes"), "--data", first.directory / first.name)
        assert (offline["volumes"], offline["volumesMissing"]) == (len(names), 0), offline
        assert shop.exported("journal", "--data", first.directory / first.name) == journal and journal[0]["sequence"] == "1"
