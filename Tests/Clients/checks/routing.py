"""Requests, moves and goods that are not found, with real nodes, real agents and the command line."""
import contextlib
import csv
import io
from collections.abc import Iterator
from typing import Any

from checks.asking import ask, line, new_id, new_item, new_location, new_name, stocked
from checks.cluster import Cluster
from checks.harness import check, eventually
from checks.old_orders import in_the_past
from checks.order_commands import Program
from checks.returns import post, wait_until_synced, waiting
from checks.store_agent import Link, StoreAgent, current_level
from checks.stores import tell

WAREHOUSE = 2
PICK_UP = ("--name", "Ada Lovelace", "--contact", "ada@example.com")
DELIVERY = (*PICK_UP, "--address", "Rua Augusta 24")


class Shop(Program):
    """The command line, with short ways to place and follow orders."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.node = cluster, cluster.leader()
        self.at = ("--node", f"127.0.0.1:{self.node.rpc_port}")

    def stock(self, *locations: str, units: int = 2) -> str:
        """Returns a new item that each of the locations has."""
        sku = new_item(self.node)
        ask(self.node, "Receive", lines=[line(sku, location, units) for location in locations])
        return sku

    def place(self, units: str, recipient: tuple[str, ...] = DELIVERY) -> Any:
        hold = self("reservation", "reserve", units, "--owner", f"customer:{new_id()}", "--may-request")["reservation"]["id"]
        return self("reservation", "confirm", hold, *recipient)["reservation"]

    def settled(self, order: Any) -> Any:
        """Waits until the order waits for no store, and returns it."""
        def read() -> Any:
            current = self("order", "get", order["id"], "--consistency", "linearizable")["reservation"]
            return "wait" not in current["routing"] and current

        return eventually(read, 60, "the order's wait ends")

    def reserved(self, sku: str, *locations: str) -> list[int]:
        return [current_level(self.node, sku, location).reserved for location in locations]

    def rows(self, *command: str) -> Any:
        """Runs a command that lists rows, with every write so far."""
        return self(*command, "--min-position", str(self("settings", "get", "--consistency", "linearizable")["position"]))

    @contextlib.contextmanager
    def till(self, store: str, *skus: str) -> Iterator[tuple[StoreAgent, Link]]:
        """Runs the store's agent behind a link that can be cut, once it has allotments of the items."""
        with Link(self.node.rpc_port) as link, StoreAgent(self.cluster, store, ports=[link.port]) as agent:
            for sku in skus:
                agent.wait_for_allotment(self.node, sku)
            wait_until_synced(agent)
            yield agent, link

    def verify(self) -> None:
        assert self("cluster", "verify")["isWell"]


def summary(order: Any) -> tuple[str, str, list[str]]:
    return order["state"], order["routing"]["lastStep"], [one["location"] for one in order["lines"]]


@check
def requests_to_an_offline_store_are_accepted_served_from_a_backing_or_declined(cluster: Cluster) -> None:
    shop = Shop(cluster)
    store, depot = new_location(shop.node), new_location(shop.node, kind=WAREHOUSE)
    kept, backed, lost = shop.stock(store, depot), shop.stock(store, depot), shop.stock(store)
    shop("cost", "set", f"{backed}@{depot}=1.50", f"{backed}@{store}=1.00", "--currency", "EUR")
    with shop.till(store, kept, backed, lost) as (till, link):
        link.cut()
        assert "INSUFFICIENT_STOCK" in shop("reservation", "reserve", f"{kept}@{store}=1", "--owner", "customer:c", code=1)
        accepted, served, declined = (shop.place(f"{sku}@{store}=1", PICK_UP) for sku in (kept, backed, lost))
        assert (accepted["state"], accepted["lines"][0]["waiting"], accepted["lines"][0]["open"]) == ("REQUESTED", 1, 0), accepted
        assert accepted["routing"]["wait"]["backing"] == [{"sku": kept, "location": depot, "quantity": 1}], accepted
        text = shop.text("order", "get", declined["orderReference"], "--consistency", "linearizable")
        assert "Nothing is promised yet" in text and "estoque order decide" in text and "CONFIRMED" not in text, text
        assert "RESERVATION_NOT_CONFIRMED" in shop("reservation", "mark-paid", declined["id"], "--payment", "p", code=1)
        export = shop.text("export", "reservations", "-").lstrip("\ufeff")
        exported = {row["reservation"]: row for row in csv.DictReader(io.StringIO(export))}
        assert (exported[declined["id"]]["state"], exported[declined["id"]]["waiting"]) == ("REQUESTED", "1")
        assert [till.sell(sku, 2).status for sku in (backed, lost)] == [200, 200]

        link.restore()
        assert summary(shop.settled(accepted)) == ("CONFIRMED", "ACCEPTED", [store])
        assert summary(shop.settled(served)) == ("CONFIRMED", "SERVED_FROM_BACKING", [depot])
        assert summary(shop.settled(declined)) == ("RELEASED", "DECLINED", [store])
        assert shop.reserved(kept, store, depot) == [1, 0]
        entries = shop.rows("history", "--document", accepted["orderReference"], "--oldest-first")["entries"]
        assert [entry["kind"] for entry in entries] == ["RESERVE", "CONFIRM", "DECIDE_ORDER"], entries
        watched = shop.text("watch", "--orders", "--sku", lost, "--after", "0", "--limit", "2")
        assert "CONFIRM: REQUESTED" in watched and "DECIDE_ORDER: DECLINED" in watched, watched

        # The customer still collects at the store, so the warehouse's unit travels there with its cost.
        assert f"--to {store} --with-goods" in shop.text("order", "get", served["id"])
        brought = shop("order", "move", served["orderReference"], "--to", store, "--with-goods")["reservation"]
        assert summary(brought) == ("CONFIRMED", "MOVED", [store]) and "pickUp" not in brought["routing"], brought
        values = shop.rows("cost", "value", "--by", "level", "--item", backed)["rows"]
        assert {row["location"]: (row["onHand"], row["value"]) for row in values} == {store: (1, 150), depot: (1, 150)}, values
        eventually(lambda: served["id"] in waiting(till), 30, "the till has the order")
        assert post(till, f"/v1/pickups/{served['id']}/fulfill", {}).status == 200
        wait_until_synced(till)
    assert not [one for one in shop.rows("conflict", "list")["conflicts"] if one["location"] == store]
    shop.verify()


@check
def a_request_is_decided_at_its_deadline_or_by_staff_if_its_store_stays_away(cluster: Cluster) -> None:
    with in_the_past(cluster, 1, ("deadline",)) as (own, restart):
        shop = Shop(own)
        store, depot = new_location(shop.node), new_location(shop.node, kind=WAREHOUSE)
        backed, lost = shop.stock(store, depot), shop.stock(store)
        tell(shop.node, "RegisterStore", location_id=store, instance="till")
        tell(shop.node, "GrantAllotment", location_id=store, epoch=1, lines=[{"sku": sku, "quantity": 2} for sku in (backed, lost)])
        shop("settings", "set", "--request-minutes", "2880", "--backing-days", "5")
        settings = shop("settings", "get", "--consistency", "linearizable")["settings"]
        assert (settings["requestMinutes"], settings["backingDays"]) == (2880, 5), settings
        patient = shop.place(f"{backed}@{store}=1")
        shop("settings", "set", "--request-minutes", "60")
        served, declined = shop.place(f"{backed}@{store}=1"), shop.place(f"{lost}@{store}=1")

        restart(0)
        assert summary(shop.settled(served)) == ("CONFIRMED", "SERVED_FROM_BACKING", [depot])
        assert summary(shop.settled(declined)) == ("RELEASED", "DECLINED", [store])
        assert shop.rows("history", "--reservation", declined["id"])["entries"][0]["reason"] == "DEADLINE"
        decided = shop("order", "decide", patient["orderReference"])["reservation"]
        assert summary(decided) == ("CONFIRMED", "SERVED_FROM_BACKING", [depot])
        assert "nothing to decide" in shop("order", "decide", patient["id"], code=1)
        shop.verify()


@check
def changes_wait_for_an_offline_store_and_lose_to_its_hand_over_unless_they_are_forced(cluster: Cluster) -> None:
    shop = Shop(cluster)
    store, other = new_location(shop.node), new_location(shop.node)
    sku = shop.stock(store, other, units=9)
    moved, collected, forced, cancelled = orders = [shop.place(f"{sku}@{store}=1", PICK_UP) for _ in range(4)]
    with shop.till(store, sku) as (till, link):
        eventually(lambda: len(waiting(till)) == len(orders), 30, "the till has the orders")
        link.cut()
        text = shop.text("order", "move", moved["orderReference"], "--to", other)
        assert f"The move to {other} has not taken effect yet: it waits for {store}" in text, text
        assert summary(shop("order", "move", collected["id"], "--to", other)["reservation"]) == ("CONFIRMED", "WAITING", [store])
        assert summary(shop("order", "move", forced["id"], "--to", other, "--force")["reservation"]) == ("CONFIRMED", "MOVED", [other])
        wait = shop("reservation", "release", cancelled["id"], "--wait-for-store")["reservation"]["routing"]["wait"]
        assert (wait["kind"], wait["stores"]) == ("CANCELLATION", [store]), wait
        assert "ORDER_WAITING" in shop("order", "move", cancelled["id"], "--to", other, code=1)
        assert shop.reserved(sku, store, other) == [3, 3]
        assert [post(till, f"/v1/pickups/{order['id']}/fulfill", {}).status for order in (collected, forced)] == [200, 200]

        link.restore()
        assert summary(shop.settled(moved)) == ("CONFIRMED", "MOVED", [other])
        assert summary(shop.settled(collected)) == ("FULFILLED", "UNCHANGED", [store])
        assert summary(shop.settled(cancelled)) == ("RELEASED", "CANCELLED", [store])
        assert summary(shop.settled(forced)) == ("FULFILLED", "UNCHANGED", [store])
        assert shop.reserved(sku, store, other) == [0, 1]
        (conflict,) = [one for one in shop.rows("conflict", "list")["conflicts"] if one["location"] == store]
        assert (conflict["kind"], conflict["sku"]) == ("UNMATCHED", sku), conflict
        eventually(lambda: not waiting(till), 30, "the till has no order left")
    shop.verify()


@check
def a_delivery_that_is_not_found_moves_into_another_stores_allotment_and_a_pick_up_stays_at_risk(cluster: Cluster) -> None:
    shop = Shop(cluster)
    sku, first = stocked(shop.node, 5)
    second = new_location(shop.node)
    ask(shop.node, "Receive", lines=[line(sku, second, 2)])
    delivery, pick_up = shop.place(f"{sku}@{first}=1"), shop.place(f"{sku}@{first}=1", PICK_UP)
    with shop.till(second, sku) as (till, _):
        asked = shop("order", "not-found", delivery["orderReference"], f"{sku}@{first}=1")["reservation"]
        assert summary(asked) == ("CONFIRMED", "MOVED", [second]) and asked["routing"]["wait"]["stores"] == [second], asked
        (moved,) = shop.settled(delivery)["lines"]
        assert (moved["location"], moved["open"], moved["price"]) == (second, 1, delivery["lines"][0]["price"]), moved
        eventually(lambda: delivery["id"] in waiting(till), 30, "the other store has the order")

        stays = shop("order", "not-found", pick_up["id"], f"{sku}@{first}=1")["reservation"]
        assert stays["atRisk"] and summary(stays) == ("CONFIRMED", "NOT_FOUND", [first]), stays
        assert current_level(shop.node, sku, first).unavailable == 5
        number = pick_up["orderReference"]
        assert [(one["id"], one["atRisk"]) for one in shop("order", "find", f"w {number[1:]}")["orders"]] == [(pick_up["id"], True)]
        assert {pick_up["id"], delivery["id"]} <= {one["id"] for one in shop("order", "find", "lovelace")["orders"]}
        assert "atRisk" not in shop("order", "move", pick_up["id"], "--to", second)["reservation"]
        assert shop.reserved(sku, first, second) == [0, 2]
        assert "RESERVATION_NOT_FOUND" in shop("order", "move", new_name("W"), "--to", second, code=1)
    shop.verify()
