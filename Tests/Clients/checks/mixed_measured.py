"""The released program as a client and as an agent, once the nodes are upgraded and have an item by weight."""
import json
import subprocess
import types

from checks.apart import apart
from checks.backup import exported, kill
from checks.customers import at
from checks.http_reads import http_ask
from checks.measured import deli, make_documents
from checks.mixed import RELEASED
from checks.runner import check, eventually
from checks.store_agent import StoreAgent

STAMP = ("position", "stalenessMs", "node", "role")
READS_OF_PIECES = (
    "item get mug", "stock get mug depot", "sale get mugs", "reservation get mugs", "history --item mug", "search mug")


def upgrade(cluster, own):
    for member in own.nodes:
        kill(member)
        member.start(cluster.binary, own.members)
        own.wait_ready(member, 30)
    weigh = [cluster.binary, "item", "edit", "cheese", "--unit", "kg", *at(*own.nodes)]
    eventually(lambda: subprocess.run(weigh, capture_output=True, timeout=60).returncode == 0, 60, "all nodes know units")


def both_programs_agree_on_pieces_and_the_released_one_never_gets_a_weight(cluster):
    with apart(types.SimpleNamespace(binary=RELEASED, nodes=cluster.nodes)) as own:
        node = own.nodes[0]
        old, new = deli(own, node), deli(cluster, node)
        for place in ("shop", "depot"):
            old(f"location upsert {place} --name {place}")
        for sku in ("tea", "mug", "cheese"):
            old(f"item upsert {sku} --title {sku} --price 2.50 --currency EUR")
        old("stock receive tea@shop=20 mug@depot=5")
        # The new program finds that a released node has no measures.
        new("stock sell mug@depot=1 --sale mugs")
        position = old("reservation reserve mug@depot=1 --owner customer:ada --id mugs")["position"]

        def pieces():
            answers = (old(f"{read} --min-position {position}") for read in READS_OF_PIECES)
            return [{key: value for key, value in answer.items() if key not in STAMP} for answer in answers]

        before = pieces()
        with StoreAgent(own, "shop", binary=RELEASED) as agent:
            agent.wait_for_allotment(node, "tea")
            # The agent knows the cheese from when it was sold by the piece.
            upgrade(cluster, own)
            new("stock receive cheese@shop=10")
            position = make_documents(new)
            stock = new("stock get cheese shop")["level"]

            eventually(lambda: http_ask(agent, "/v1/status").json["position"] >= position, 60, "the agent has followed")
            eventually(lambda: http_ask(agent, "/v1/items/cheese").json["state"] == "ARCHIVED", 60, "the cheese is off sale")
            assert http_ask(agent, "/v1/items/cheese").json["onHand"] == 0
            assert agent.sell("cheese", 1).status == 409
            for documents in ("pickups", "transfers"):
                assert b"cheese" not in http_ask(agent, f"/v1/{documents}").body
            on_hand = old("stock get tea shop")["level"]["onHand"]
            agent.wait_for_allotment(node, "tea")
            assert agent.sell("tea", 1).status == 200
            eventually(lambda: old("stock get tea shop")["level"]["onHand"] == on_hand - 1, 60, "the sale of tea is booked")

        assert pieces() == before
        for command in (
                "item get cheese", "stock get cheese shop", "stock availability cheese", "history --item cheese",
                "offer get cheese shop", "sale get sale-only", "reservation get hold-only", "transfer get transfer-only",
                "stock sell cheese@shop=1", "stock receive cheese@shop=1", "stock adjust cheese@shop=1 --reason found",
                "stock count cheese@shop=2:1", "sale return sale-both cheese@shop=1", "reservation confirm hold-both",
                "reservation reserve --place cheese=1 --owner customer:bob", "reservation release hold-both cheese@shop=1",
                "transfer receive transfer-both", "transfer create cheese=1 --from shop --to depot",
                "offer set cheese shop --price 1 --currency EUR", "item upsert cheese --title Cheese"):
            assert "MEASURED_ITEM" in old(command, code=1), command
        position = new("stock adjust tea@shop=1 --reason found")["position"]
        for command in (
                "history", "history --at shop", "search", "reservation list", "transfer list", "sale get sale-both",
                "reservation get hold-both", "transfer get transfer-both", "store allotments shop"):
            shown = json.dumps(old(f"{command} --min-position {position}"))
            # The row that created the item is left out too.
            assert "tea" in shown and "cheese" not in shown, (command, shown)
        for what in ("stock", "offers", "reservations", "journal"):
            assert "cheese" not in str(exported(own, what, *at(node))[0]), what
        assert [row["state"] for row in exported(own, "items", *at(node))[0] if row["sku"] == "cheese"] == ["archived"]
        assert new("stock get cheese shop")["level"] == stock

        # An agent that is set up now copies the catalogue, instead of following the edit.
        new("stock receive tea@depot=5 cheese@depot=3")
        with StoreAgent(own, "depot", binary=RELEASED) as agent:
            agent.wait_for_allotment(node, "tea")
            item = http_ask(agent, "/v1/items/cheese").json
            assert (item["state"], item["onHand"], agent.sell("cheese", 1).status) == ("ARCHIVED", 0, 409), item
        assert new("cluster verify")["isWell"]


if RELEASED:
    check(both_programs_agree_on_pieces_and_the_released_one_never_gets_a_weight)
