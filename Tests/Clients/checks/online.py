"""Webhooks, feeds, `estoque compare` and /v1/availability give one number for what is available online."""
import contextlib
import csv
import datetime
import json
import random
import time
from collections.abc import Callable
from typing import Any

import grpc

from checks.asking import ask, failing, line, new_id
from checks.cluster import Cluster
from checks.connector import Chain, Connector, chain, fetch
from checks.harness import check, eventually
from checks.stores import Outbox, sale, tell
from checks.webhooks import Receiver, connected
from estoque.v1 import orders_pb2, orders_pb2_grpc, reads_pb2

Stock = dict[tuple[str, str], int]
SKUS, LOCATIONS = ("lamp", "tea", "cup"), ("north", "south", "depot")


def now() -> str:
    return datetime.datetime.now(datetime.UTC).isoformat()


def euros(cents: int) -> dict[str, Any]:
    return {"amount": cents, "currency": "EUR"}


class Channels:
    """The four interfaces. The web shop's copy is one stock list, and the webhooks after its position."""

    def __init__(self, ledger: Chain, connector: Connector, shop: Receiver) -> None:
        self.ledger, self.connector, self.shop = ledger, connector, shop
        self.seen = 0
        ledger.run("item", "upsert", "marker", "--title", "Marker")
        self.reload()

    def stock_list(self) -> list[dict[str, Any]]:
        return [json.loads(row) for row in self.connector.get("/feeds/stock.jsonl")[1].splitlines()]

    def reload(self) -> None:
        self.first_copy = self.stock_list()
        self.position = max((row["position"] for row in self.first_copy), default=0)

    def news(self) -> list[dict[str, Any]]:
        """Waits until the shop has every event so far, and returns those since the last call."""
        position = ask(self.ledger.node, "UpsertItem", sku="marker", title=new_id(), state=1).position
        eventually(lambda: self.shop.accepted and self.shop.accepted[-1]["data"].get("position", 0) >= position, 40, "the marker's event")
        events, self.seen = self.shop.accepted[self.seen:], len(self.shop.accepted)
        return [event for event in events if event["data"].get("sku") != "marker" and not event["type"].startswith("conflict")]

    def availability(self) -> Stock:
        stock = {}
        for location in LOCATIONS:
            query = "".join(f"&sku={sku}" for sku in SKUS)
            _, text = fetch(f"http://127.0.0.1:{self.ledger.node.http_port}/v1/availability?consistency=linearizable&location={location}{query}")
            stock |= {(item["sku"], location): item["available"] for item in json.loads(text)["items"]}
        return stock

    def wrong_items(self, stock: Stock, moment: str, *options: str) -> int:
        text = "sku,location,quantity\n" + "".join(f"{sku},{location},{units}\n" for (sku, location), units in stock.items())
        total = self.ledger.run("compare", self.ledger.file("shown.csv", text), "--as-of", moment, *options)["total"]
        return total["overstated"]["items"] + total["hidden"]["items"]

    def agree(self) -> tuple[Stock, list[dict[str, Any]]]:
        """Asserts that all four have the same numbers, and returns those with the new events."""
        events, expected = self.news(), self.availability()
        nothing = dict.fromkeys(expected, 0)
        changes = [event["data"] for event in self.shop.accepted if event["type"] == "stock.changed"]
        copy = self.first_copy + [data for data in changes if data["position"] > self.position]
        for name, rows in ("webhooks", copy), ("the stock list", self.stock_list()):
            assert nothing | {(row["sku"], row["location"]): row["available"] for row in rows} == expected, name
        assert self.wrong_items(expected, now()) == 0
        return expected, events


def brief(events: list[dict[str, Any]]) -> list[tuple[Any, ...]]:
    return [(event["type"], *(event["data"][key] for key in ("sku", "location", "available", "online") if key in event["data"]))
            for event in events if event["type"] != "price.updated"]


def locations_send_events(channels: Channels) -> None:
    ledger = channels.ledger
    ledger.run("stock", "policy", "lamp@north", "--safety-stock", 1)
    before, _ = channels.agree()
    then = now()
    assert before["lamp", "north"] == 9
    assert [channels.wrong_items(before, then, *options) for options in ([], ["--sellable"], ["--on-hand"])] == [0, 1, 1]
    assert "exclude each other" in ledger.try_to_run("compare", "-", "--as-of", then, "--sellable", "--on-hand").stderr

    ledger.run("location", "edit", "depot", "--no-online")
    assert brief(channels.agree()[1]) == [("location.updated", "depot", False), ("stock.changed", "cup", "depot", 0)]
    ledger.run("stock", "receive", "tea@depot=10")
    ledger.run("location", "edit", "depot", "--name", "Main depot")
    assert brief(channels.news()) == [("stock.changed", "tea", "depot", 0), ("location.updated", "depot", False)]

    ledger.run("location", "edit", "north", "--state", "draining")
    ledger.run("location", "edit", "south", "--no-online")
    assert not any(channels.agree()[0].values())
    # Google lists what a visitor finds, also in a store that doesn't sell online.
    google = csv.DictReader(channels.connector.get("/feeds/local-inventory.tsv")[1].splitlines(), delimiter="\t")
    assert {row["store_code"]: row["quantity"] for row in google if row["id"] == "lamp"} == {"north": "0", "south": "2"}
    assert channels.wrong_items(before, then) == 0, "a comparison takes the locations as they were at its time"

    for location in LOCATIONS:
        ledger.run("location", "edit", location, "--online", "--state", "active")
    assert channels.agree()[0] == before | {("tea", "depot"): 10}


def archiving_sends_events(channels: Channels) -> None:
    ledger = channels.ledger
    before, then = channels.availability(), now()
    ask(ledger.node, "Sell", sale_id="cups", lines=[line("cup", "depot", 9)])
    ledger.run("item", "edit", "cup", "--archive")
    ask(ledger.node, "Return", sale_id="cups", disposition=1, lines=[{"sku": "cup", "sold_at_location_id": "depot", "quantity": 2}])
    archived, events = channels.agree()
    assert ("item.archived", "cup") in brief(events) and archived["cup", "depot"] == 0
    assert channels.wrong_items(before, then) == 0
    then = now()
    ledger.run("item", "edit", "cup", "--restore")
    assert brief(channels.agree()[1]) == [("item.restored", "cup"), ("stock.changed", "cup", "depot", 2)]
    assert channels.wrong_items(archived, then) == 0


def a_store_s_link_sends_events(channels: Channels) -> None:
    node = channels.ledger.node

    def south() -> tuple[int, int, bool]:
        request = reads_pb2.GetOnlineStockRequest(skus=["lamp", "none"], location_ids=["south"],
                                                  consistency={"level": "LEVEL_LINEARIZABLE"})
        [level] = node.stock.GetOnlineStock(request, timeout=20).levels
        return level.available, level.guaranteed, level.connected

    tell(node, "RegisterStore", location_id="south", instance="first")
    tell(node, "GrantAllotment", location_id="south", epoch=1, lines=[{"sku": "lamp", "quantity": 2}])
    tell(node, "SubmitFacts", complete_through_us=time.time_ns() // 1000, **Outbox("south").write())
    assert south() == (2, 0, True)
    # The store doesn't answer the recall for this hold, and so goes offline.
    failing(lambda: ask(node, "Reserve", reservation_id="late", owner={"kind": 1, "reference": "c"}, ttl_ms=60_000,
                        lines=[line("lamp", "south", 1)]))
    assert south() == (2, 0, False)
    assert [event[0] for event in brief(channels.agree()[1])] == ["location.disconnected", "location.connected", "location.disconnected"]
    assert {row["location"]: row["connected"] for row in channels.stock_list()} == {"north": True, "south": False, "depot": True}

    tell(node, "RegisterStore", location_id="south", instance="second", takeover=True)
    assert brief(channels.agree()[1]) == [("location.disconnected", "south"), ("stock.changed", "lamp", "south", 0)]
    tell(node, "RevokeAllotment", location_id="south", epoch=1, skus=["lamp"], reason="LOST")
    assert brief(channels.agree()[1]) == [("stock.changed", "lamp", "south", 2)]

    for bad in {}, {"skus": ["lamp"], "location_ids": ["no such"]}, {"skus": ["lamp"], "levels": [{"sku": "lamp", "location_id": "south"}]}:
        assert failing(lambda bad=bad: node.stock.GetOnlineStock(reads_pb2.GetOnlineStockRequest(**bad), timeout=20)).reason == "MALFORMED"


def the_orders_of_another_shop_send_events(channels: Channels) -> None:
    node = channels.ledger.node

    def book(number: str, revision: int, quantity: int, **fields: Any) -> str:
        lines = [{"sku": "lamp", "location_id": "north", "quantity": quantity, "price": euros(2500)}]
        request = orders_pb2.BookPaidOrderRequest(request_id=new_id(), actor="shop", source="web", number=number, revision=revision,
                                                  lines=lines, **fields)
        return orders_pb2_grpc.OrderServiceStub(node.channel).BookPaidOrder(request, timeout=20).reservation.reservation_id

    order = book("1", 1, 2)
    book("1", 2, 3, payment_reference="p")
    failing(lambda: book("1", 2, 5))
    book("1", 3, 2, payment_reference="p", refunds=[{"refund_id": "r", "amount": euros(2500)}])
    ask(node, "Fulfill", reservation_id=order)
    ask(node, "Return", reservation_id=order, voids=True, disposition=1,
        lines=[{"sku": "lamp", "sold_at_location_id": "north", "quantity": 2}])
    ask(node, "TakeBackPayment", reservation_id=order, refund="r", reason="MISTAKE")
    ask(node, "TakeBackPayment", reservation_id=order, payment="p", reason="MISTAKE")
    book("1", 4, 2, is_cancelled=True)
    book("2", 1, 1, is_cancelled=True)
    events = [event for event in channels.agree()[1] if "order" in event["data"]]
    assert [(event["type"].removeprefix("order."), *(part["amount"] for part in event["data"].get("amounts", []))) for event in events] == [
        ("confirmed",), ("revised",), ("paid", 7500), ("revised",), ("cancelled",), ("refunded", 2500), ("fulfilled",), ("reopened",),
        ("taken_back", 2500), ("taken_back", 7500), ("revised",), ("cancelled",), ("cancelled",)], events
    assert [(event["data"]["entry"], event["data"]["reference"]) for event in events[8:10]] == [("REFUND", "r"), ("PAYMENT", "p")]


@check
def locations_archiving_outages_and_revised_orders_send_webhooks_and_all_interfaces_agree(cluster: Cluster) -> None:
    with chain(cluster, "online-steps") as ledger, Receiver(ledger, "shop") as shop:
        ledger.run("stock", "sell", "lamp@north=490")
        with connected(ledger, shop, top="feeds = true") as connector:
            channels = Channels(ledger, connector, shop)
            locations_send_events(channels)
            archiving_sends_events(channels)
            a_store_s_link_sends_events(channels)
            the_orders_of_another_shop_send_events(channels)


class RandomChanges:
    """Changes everything on which the number depends. `south` has an agent that is offline."""

    def __init__(self, ledger: Chain, seed: int) -> None:
        self.node, self.dice = ledger.node, random.Random(seed)
        self.holds = ["none"]
        self.take_over()

    def take_over(self) -> None:
        self.outbox = Outbox("south", tell(self.node, "RegisterStore", location_id="south", instance=new_id(), takeover=True).store.epoch)

    def hold(self, units: list[Any], owner: int) -> None:
        self.holds.append(new_id())
        ask(self.node, "Reserve", reservation_id=self.holds[-1], owner={"kind": owner, "reference": units[0].location_id}, ttl_ms=600_000,
            lines=units)

    def make_one(self) -> None:
        node, dice = self.node, self.dice
        sku, location, quantity = dice.choice(SKUS), dice.choice(LOCATIONS), dice.randint(1, 4)
        units = [line(sku, location, quantity)]
        choices: list[tuple[int, Callable[[], object]]] = [
            (5, lambda: ask(node, "Receive", lines=units)),
            (2, lambda: ask(node, "Sell", lines=units)),
            (1, lambda: ask(node, "MarkUnavailable", lines=units, reason="DAMAGED")),
            (2, lambda: ask(node, "SetStockPolicy", sku=sku, location_id=location, safety_stock=quantity - 1)),
            (3, lambda: self.hold(units, dice.choice([1, 2]))),
            (2, lambda: ask(node, "Release", reservation_id=dice.choice(self.holds))),
            (1, lambda: ask(node, "Count", lines=[{"sku": sku, "location_id": "south", "counted": 5, "book": 5}])),
            (3, lambda: ask(node, "UpsertLocation", location_id=location, name=location, kind=1, state=dice.choice([1, 1, 1, 2]),
                            sells_online=dice.random() < 0.7)),
            (3, lambda: tell(node, "GrantAllotment", location_id="south", epoch=self.outbox.epoch,
                             lines=[{"sku": sku, "quantity": quantity}])),
            (1, lambda: tell(node, "SubmitFacts", **self.outbox.write(sale(sku, "south", 1)))),
            (1, lambda: tell(node, "RevokeAllotment", location_id="south", epoch=max(1, self.outbox.epoch - 1), skus=[sku], reason="LOST")),
            (1, self.take_over),
        ]
        # A refusal, such as for lack of stock, must change nothing either.
        with contextlib.suppress(grpc.RpcError):
            dice.choices([change for _, change in choices], [weight for weight, _ in choices])[0]()


@check
def webhooks_feeds_compare_and_availability_agree_through_random_changes(cluster: Cluster) -> None:
    with chain(cluster, "online-random") as ledger, Receiver(ledger, "shop") as shop:
        ledger.run("stock", "sell", "lamp@north=490")
        with connected(ledger, shop, top="feeds = true") as connector:
            channels, changes = Channels(ledger, connector, shop), RandomChanges(ledger, 96)
            states = []
            for turn in range(9):
                if turn % 3 == 1:
                    connector.kill()
                for step in range(25):
                    changes.make_one()
                    if turn % 3 == 2 and step == 12:
                        channels.reload()
                if turn % 3 == 1:
                    connector.start()
                states.append(channels.agree()[0])
            assert all(one != other for one, other in zip(states, states[1:], strict=False)), states
            causes = {event["data"].get("cause") for event in shop.accepted}
            assert causes >= {"UPSERT_LOCATION", "REGISTER_STORE", "RESERVE", "RELEASE", "SET_STOCK_POLICY"}, causes
