"""A renamed item keeps its documents, history, watchers and agents, and so does one whose unit was changed."""
import json
from typing import Any

from checks.cluster import Cluster
from checks.connector import chain, fetch
from checks.feed import Stream
from checks.harness import check, eventually
from checks.http_reads import http_ask
from checks.purchasing_files import chain_of
from checks.store_agent import Link, StoreAgent
from checks.webhooks import Receiver, connected


def skus(value: Any) -> set[str]:
    """Returns every SKU in a JSON value."""
    if isinstance(value, dict):
        return {sku for key, part in value.items() for sku in ({part} if key == "sku" else skus(part))}
    return {sku for part in value for sku in skus(part)} if isinstance(value, list) else set()


@check
def a_renamed_item_has_its_new_sku_everywhere_and_those_who_know_the_old_one_go_on(cluster: Cluster) -> None:
    with chain(cluster, "renames") as ledger, Receiver(ledger, "stock", 'events = ["stock.changed"]') as receiver:
        def get(path: str) -> Any:
            status, text = fetch(f"http://127.0.0.1:{ledger.node.http_port}{path}")
            assert status == 200, text
            return json.loads(text)

        ledger.run("reservation", "reserve", "lamp@north=3", "--owner", "customer:c1", "--id", "cart")
        ledger.run("reservation", "confirm", "cart", "--order", "W1")
        ledger.run("transfer", "create", "lamp=2", "--from", "north", "--to", "depot", "--id", "haul")
        ledger.run("offer", "set", "lamp@south", "--price", "27.00", "--currency", "EUR")
        assert fetch(f"http://127.0.0.1:{ledger.node.http_port}/v1/items/light")[0] == 404
        with connected(ledger, receiver) as connector, Stream(ledger.node, {"sku": "lamp", "location": "south"}) as watcher:
            ledger.run("item", "rename", "lamp", "light")
            assert skus(ledger.run("stock", "sell", "lamp@south=1")) == {"light"}
            assert [(event["data"]["sku"], event["data"].get("aliasOf")) for event in receiver.events(2)] == [
                ("light", None), ("lamp", "light")]
            while (event := watcher.changes(1)[0]).data.get("available") != 1:
                assert event.data.get("sku", "lamp") == "lamp", event
            assert event.data["sku"] == "lamp", event
            connector.run("feed", "stock", ledger.directory / "stock.jsonl")
            rows = [json.loads(line) for line in (ledger.directory / "stock.jsonl").read_text().splitlines()]
            assert [(row["sku"], row["available"], row.get("aliasOf")) for row in rows if row["location"] == "south"] == [
                ("light", 1, None), ("lamp", 1, "light")], rows
        assert get("/v1/items/light")["aliases"] == ["lamp"]

        ledger.stop()
        ledger.start()
        assert skus(ledger.run("reservation", "fulfill", "cart", "light@north=1", "lamp@north=1")) == {"light"}
        ledger.load("items", "sku,title\nlamp,Reading lamp\n")
        for read in (("item", "get", "lamp"), ("reservation", "get", "cart"), ("transfer", "get", "haul"), ("transfer", "list"),
                     ("history", "--item", "lamp"), ("order", "list"), ("search", "lamp")):
            assert skus(ledger.run(*read)) - {"tea", "cup"} == {"light"}, read
        assert len(ledger.run("item", "list")["items"]) == 3
        assert ledger.run("cluster", "verify")["isWell"]


@check
def staff_lists_and_reports_stay_whole_under_a_new_sku_and_unit(cluster: Cluster) -> None:
    with chain_of(cluster, "renames-staff") as shop:
        def get(path: str) -> Any:
            return shop.shop.of("manager").get(f"/v1/{path}{'&' if '?' in path else '?'}consistency=linearizable")

        shop.run("supplier", "set", "near", "--name", "Near", "--currency", "EUR")
        shop.run("supplier", "item", "near", "tea", "--cost", "2.00")
        shop.run("purchase", "create", "tea=10", "--from", "near", "--to", "centro", "--place")
        shop.run("purchase", "receive", "PO1", "tea=6")
        shop.run("order", "book", "W1", "tea@centro=2:4.50", "--currency", "EUR", "--source", "market", "--payment", "p1")
        shop.run("stock", "sell", "tea@centro=1")
        shop.run("stock", "receive", "mug@centro=12", "--cost", "mug=36.00", "--currency", "EUR")
        costs = get("reports/costs")["total"]
        shop.run("item", "change-unit", "mug", "--unit", "kg")
        shop.run("item", "rename", "tea", "sencha")
        assert get("reports/costs")["total"] == costs

        assert skus(shop.run("purchase", "receive", "PO1", "sencha=1")) == {"sencha"}
        shop.run("stock", "sell", "sencha@centro=1")
        for path in ("orders", "levels?sku=tea", "stock-movements?sku=tea", "supplier-items", "purchase-orders",
                     "reports/sales?by=product"):
            assert skus(get(path)) == {"sencha"}, path
        assert shop.values() == {("sencha", "centro"): 1000, ("mug", "centro"): 3600}
        assert shop.run("cluster", "verify")["isWell"]


@check
def an_agent_follows_a_change_of_unit_and_a_rename_that_it_missed(cluster: Cluster) -> None:
    with chain(cluster, "renames-agent") as ledger, Link(ledger.node.rpc_port) as link, \
            StoreAgent(cluster, "north", ports=[link.port]) as agent:
        def at_till(sku: str) -> dict[str, Any]:
            return http_ask(agent, f"/v1/items/{sku}").json

        def on_hand(sku: str) -> Any:
            return http_ask(ledger.node, f"/v1/stock/north/{sku}").json.get("onHand")

        assert agent.wait_for_allotment(ledger.node, "tea") == 4
        assert agent.wait_for_allotment(ledger.node, "lamp") == 500
        eventually(lambda: ledger.try_to_run("item", "change-unit", "tea", "--unit", "kg").returncode == 0, 60, "the unit changes")
        eventually(lambda: at_till("tea").get("unit") == "kg", 30, "the agent has the unit")
        assert agent.sell("tea", 250).status < 300
        eventually(lambda: on_hand("tea") == 3750, 30, "the sale is booked in grams")
        # History is read from the database, which may lag behind the stock.
        eventually(lambda: any(one["kind"] == "SELL" for one in ledger.run("history", "--item", "tea")["entries"]), 30, "it has the sale")
        moves = [(entry["kind"], move) for entry in ledger.run("history", "--item", "tea")["entries"] for move in entry["movements"]]
        assert [(kind, move["change"]["onHand"]) for kind, move in moves if kind in ("RECEIVE", "CHANGE_UNIT")] == [
            ("CHANGE_UNIT", "0.000"), ("RECEIVE", "4.000")], moves

        assert agent.sell("lamp", 100).status < 300
        link.cut()
        assert agent.sell("lamp", 50).status < 300
        ledger.run("item", "rename", "lamp", "light")
        ledger.run("stock", "receive", "light@north=10")
        link.restore()
        eventually(lambda: at_till("light").get("allotted") == 360, 60, "the agent has its allotment under the new SKU")
        assert [skus(agent.sell(sku, 5).json) for sku in ("lamp", "light")] == [{"light"}, {"light"}]
        eventually(lambda: on_hand("light") == 350, 30, "every sale is booked")
        assert agent.wait_for_allotment(ledger.node, "light") == 350
        assert ledger.run("cluster", "verify")["isWell"]
