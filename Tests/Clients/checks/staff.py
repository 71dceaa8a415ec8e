"""The page on which staff import files, where a cluster has roles."""
import json
import secrets
import types

from estoque.v1 import books_pb2
from checks.access import closed, grant, places
from checks.apart import fetch
from checks.cluster import reserve_ports
from checks.harness import check, eventually
from checks.workbooks import damaged, saved


class Desk:
    """What whoever has a token asks of the page's node."""

    def __init__(self, own, port):
        self.node = types.SimpleNamespace(http_port=port)
        self.options = ("--cacert", str(own.folders.directory / "till/authority.pem"))

    def ask(self, token, path="", *options):
        shown = ("-H", f"authorization: Bearer {token}") if token else ()
        code, text = fetch(self.node, *self.options, *shown, *options, path=f"/v1/imports{path}")
        return json.loads(text) if code == 0 else {"phase": f"curl says {code}: {text}"}

    def wait(self, token, identity, phase):
        """How it stands with an import that has come so far."""
        def there():
            state = self.ask(token, f"/{identity}")
            return state if state["phase"] == phase else None
        return eventually(there, 60, f"the import is {phase}")


@check
def staff_import_what_their_tokens_may_and_go_on_after_the_nodes_end(cluster):
    (reserved,) = reserve_ports(1)
    port = reserved.getsockname()[1]

    def page(node):
        return ("--staff-address", f"127.0.0.1:{port}") if node.name == "s1" else ()

    with reserved, closed(cluster, "staff", page) as own:
        node, desk = own.nodes[0], Desk(own, port)
        mine, theirs = places(node)
        lisbon, porto, looker = (secrets.token_hex(16) for _ in range(3))
        grant(node, "looker", 5, (), looker)
        grant(node, "porto", 3, [theirs.location], porto)
        grant(node, "lisbon", 3, [mine.location], lisbon)
        eventually(lambda: "imports" in desk.ask(lisbon), 10, "the node knows the grants")
        assert desk.ask("")["reason"] == "UNAUTHENTICATED"
        assert desk.ask(looker)["reason"] == "ROLE"

        book = saved(node.directory / "note.xlsx", ("sku", "location", "receive"),
                     (mine.sku, mine.location, 177), (mine.sku, mine.location, "=3*6"))
        uploads = [desk.ask(porto, "?kind=stock&name=note.xlsx", "--data-binary", f"@{file}")["id"]
                   for file in (book, damaged(book, b">177<", b">197<"))]
        assert desk.wait(porto, uploads[0], "checked")["report"]["lines"]["refusedByReason"]["INVALID_CELL"] == 1
        assert "checksum" in desk.wait(porto, uploads[1], "asks")["message"]

        text = "sku,location,receive,document\n" + "".join(
            f"{mine.sku},{place.location},5,note-7\n" for place in (mine, theirs))
        identity = desk.ask(lisbon, "?kind=stock&name=note.csv", "--data-binary", text)["id"]
        checked = desk.wait(lisbon, identity, "checked")["report"]["lines"]
        assert (checked["imported"], checked["refusedByReason"]) == (1, {"STORE_SCOPE": 1}), checked
        assert desk.ask(porto, f"/{identity}")["reason"] == "NOT_FOUND"
        assert sorted(one["owner"] for one in desk.ask(own.admin_token)["imports"]) == ["lisbon", "porto", "porto"]

        # As a node leaves it that ends in the middle.
        node.process.terminate()
        assert node.process.wait(timeout=15) == 0
        node.channel.close()
        kept = node.directory / node.name / "imports" / identity
        assert not any(lisbon in file.read_text() for file in kept.iterdir())
        order = json.loads((kept / "order.json").read_text())
        (kept / "order.json").write_text(json.dumps({**order, "phase": "importing"}))
        node.start(own.binary, own.members, settings=own.settings(node))
        own.wait_ready(node, 30)
        desk.wait(lisbon, identity, "stopped")
        desk.ask(lisbon, f"/{identity}/run", "-X", "POST")
        done = desk.wait(lisbon, identity, "imported")["report"]["lines"]
        assert (done["imported"], done["refusedByReason"]) == (1, {"STORE_SCOPE": 1}), done
        history = eventually(lambda: node.books.ListHistory(books_pb2.ListHistoryRequest(document="note-7"), timeout=10).entries,
                             10, "the node has stored the import")
        assert [entry.actor for entry in history] == ["lisbon/staff"], history
