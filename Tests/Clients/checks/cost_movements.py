"""A real node and an independent model value the same random movements, and must agree to the cent."""
import os
import random
from collections.abc import Callable
from fractions import Fraction
from typing import Any

from checks.asking import ask, line, new_id
from checks.backup import run
from checks.cluster import Cluster
from checks.cost_model import Goods, Level
from checks.http_reads import http_ask
from checks.harness import check, eventually
from checks.stores import Outbox, sale, tell
from estoque.v1 import commands_pb2

MOVEMENTS = int(os.environ.get("CLIENTS_MOVEMENTS", "4000"))
STORES = ("north", "south", "east")
FLOWS = ("opening", "purchases", "transfers", "costOfSales", "writeOffs", "adjustments", "lostInTransit", "differences")
Key = tuple[str, str]
Commands = list[dict[str, Any]]


def euros(amount: int) -> dict[str, Any]:
    return {"amount": amount, "currency": "EUR"}


class Trader:
    """Invents movements that the ledger accepts, and applies each to the model."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.levels: dict[Key, Level] = {}
        self.reserved: dict[Key, int] = {}
        self.skus: list[str] = []
        #: The store at which each item last got a cost.
        self.last_costed: dict[str, str] = {}
        #: What customers took and can return: the document's field, its level, and the goods.
        self.sold: list[tuple[dict[str, str], Key, Goods]] = []
        self.orders: list[dict[str, Any]] = []
        self.transfers: list[dict[str, Any]] = []

    def new_item(self) -> Commands:
        """Adds an item, whose stock starts uncosted and may go below zero."""
        sku = f"item-{len(self.skus)}"
        self.skus.append(sku)
        commands: Commands = [{"upsert_item": {"sku": sku, "title": sku, "state": 1}}]
        for store in STORES:
            self.levels[sku, store], self.reserved[sku, store] = Level(), 0
            commands.append({"set_stock_policy": {"sku": sku, "location_id": store, "backorder_limit": 10**9}})
        return commands

    def key(self) -> Key:
        return self.random.choice(self.skus[-3:]), self.random.choice(STORES)

    def units(self) -> int:
        return self.random.randint(1, self.random.choice((3, 12, 40)))

    def free(self, key: Key) -> int:
        return self.levels[key].stock.units - self.reserved[key]

    def movement(self) -> Commands:
        """Returns the commands of one movement."""
        kinds: dict[Callable[[Key], Commands], int] = {
            self.receive: 32, self.sell: 20, self.adjust: 8, self.write_off: 4, self.order: 6, self.hand_over: 6,
            self.take_back: 10, self.ship: 10, self.unload: 10, self.set_cost: 2}
        while not (commands := self.random.choices(list(kinds), list(kinds.values()))[0](self.key())):
            pass
        return commands

    def receive(self, key: Key) -> Commands:
        units = self.units()
        cost = self.random.choice((None, self.random.randint(0, 20), self.random.randint(0, 10**6)))
        places = [key[1], self.last_costed.get(key[0], key[1]), *STORES]
        self.levels[key].receive(units, cost, next(filter(None, (self.levels[key[0], place].average for place in places)), None))
        self.note_cost(key, is_stated=cost is not None)
        return [{"receive": {"lines": [line(*key, units)], "costs": [] if cost is None else [{"cost": euros(cost)}]}}]

    def note_cost(self, key: Key, *, is_stated: bool) -> None:
        if self.levels[key].average and (is_stated or key[0] not in self.last_costed):
            self.last_costed[key[0]] = key[1]

    def sell(self, key: Key) -> Commands:
        units, origin = self.units(), {"sale_id": new_id()}
        self.sold.append((origin, key, self.levels[key].sell(units)))
        return [{"sell": {"lines": [line(*key, units)], **origin}}]

    def adjust(self, key: Key) -> Commands:
        change, book = self.units() * self.random.choice((1, -1)), self.levels[key].stock.units
        self.levels[key].adjust(change)
        if book >= 0 and book + change >= 0:
            return [{"count": {"lines": [{"sku": key[0], "location_id": key[1], "counted": book + change, "book": book}]}}]
        return [{"adjust": {"lines": [line(*key, change)], "reason": "found"}}]

    def write_off(self, key: Key) -> Commands:
        if (units := min(self.units(), self.free(key))) <= 0:
            return []
        self.levels[key].sums["writeOffs"] += self.levels[key].take(units).value
        return [{kind: {"lines": [line(*key, units)], "reason": "torn"}} for kind in ("mark_unavailable", "write_off")]

    def order(self, key: Key) -> Commands:
        order = {"origin": {"reservation_id": new_id()}, "key": key, "open": self.units(), "goods": Goods()}
        self.reserved[key] += order["open"]
        self.orders.append(order)
        self.sold.append((order["origin"], key, order["goods"]))
        hold = {"owner": {"kind": 1, "reference": "ada"}, "ttl_ms": 60_000, "lines": [line(*key, order["open"])], **order["origin"]}
        return [{"reserve": hold}, {"confirm": order["origin"]}, *self.hand_over(key)]

    def hand_over(self, _: Key) -> Commands:
        if not self.orders:
            return []
        order = self.random.choice(self.orders)
        key, units = order["key"], min(self.units(), order["open"])
        order["goods"].merge(self.levels[key].sell(units))
        order["open"] -= units
        self.reserved[key] -= units
        self.orders = [one for one in self.orders if one["open"]]
        return [{"fulfill": {"lines": [line(*key, units)], **order["origin"]}}]

    def take_back(self, at: Key) -> Commands:
        origin, (sku, store), goods = self.random.choice(self.sold[-50:] or [({}, at, Goods())])
        if not (units := min(self.units(), goods.units)):
            return []
        self.levels[sku, at[1]].take_back(goods.split(units))
        back = {"sku": sku, "sold_at_location_id": store, "location_id": at[1], "quantity": units}
        return [{"return": {"lines": [back], "disposition": 1, **origin}}]

    def ship(self, key: Key) -> Commands:
        """Ships more of an open transfer, or the first part of a new one."""
        is_new = not self.transfers or self.random.random() < 0.6
        to = key[0], self.random.choice([store for store in STORES if store != key[1]])
        transfer = {"id": new_id(), "from": key, "to": to, "goods": Goods()} if is_new else self.random.choice(self.transfers)
        if (units := min(self.units(), self.free(transfer["from"]))) <= 0:
            return []
        transfer["goods"].merge(self.levels[transfer["from"]].ship(units, self.levels[transfer["to"]]))
        shipment = {"ship_transfer": {"transfer_id": transfer["id"], "lines": [{"sku": transfer["from"][0], "quantity": units}]}}
        if not is_new:
            return [shipment]
        self.transfers.append(transfer)
        route = {"transfer_id": transfer["id"], "from_location_id": key[1], "to_location_id": to[1]}
        return [{"create_transfer": {**route, "lines": [{"sku": key[0], "quantity": 10**6}]}}, shipment]

    def unload(self, _: Key) -> Commands:
        """Receives a part of a transfer, with some units lost, or cancels it."""
        if not self.transfers:
            return []
        transfer = self.random.choice(self.transfers)
        goods, destination = transfer["goods"], self.levels[transfer["to"]]
        if not goods.units or self.random.random() < 0.2:
            self.levels[transfer["from"]].recall(goods, destination)
            self.transfers.remove(transfer)
            return [{"cancel_transfer": {"transfer_id": transfer["id"], "reason": "late"}}]
        units = min(self.units(), goods.units)
        lost = self.random.choice((0, self.random.randint(0, units)))
        destination.unload(goods.split(units), lost)
        return [{"receive_transfer": {"transfer_id": transfer["id"], "lines": [{"sku": transfer["to"][0], "ok": units - lost,
                                                                                "lost": lost}]}}]

    def set_cost(self, key: Key) -> Commands:
        cost, per, revalue = self.random.randint(0, 5_000), self.random.choice((1, 7, 12)), self.random.random() < 0.3
        if self.levels[key].set_cost(Fraction(cost, per), revalue):
            self.note_cost(key, is_stated=True)
        return [{"set_opening_cost": {"lines": [{"sku": key[0], "location_id": key[1], "cost": euros(cost), "per": per}],
                                      "revalue": revalue}}]

    def worth(self) -> dict[Key, tuple[int, ...]]:
        found = {key: (one.stock.units, one.stock.uncosted, one.stock.value, one.in_transit) for key, one in self.levels.items()}
        return {key: values for key, values in found.items() if any(values)}

    def flows(self) -> dict[Key, tuple[int, ...]]:
        found = {key: tuple(one.sums[name] for name in FLOWS) for key, one in self.levels.items()}
        return {key: values for key, values in found.items() if any(values)}


def trade(node: Any, trader: Trader) -> dict[int, dict[Key, tuple[int, ...]]]:
    """Sends the movements in rounds, and returns what the model's stock was worth at the positions between them."""
    outbox, history = Outbox(STORES[0]), {}
    tell(node, "RegisterStore", location_id=STORES[0], instance="till")
    for done in range(0, MOVEMENTS, 25):
        commands = trader.new_item() if done % 100 == 0 else []
        for _ in range(24):
            commands += trader.movement()
        ask(node, "AtomicBatch", commands=[commands_pb2.Command(**one) for one in commands])
        # This sale claims to be years old, and is still valued in the order of the log.
        key, units = (trader.key()[0], STORES[0]), trader.units()
        trader.levels[key].sell(units)
        position = tell(node, "SubmitFacts", **outbox.write(sale(*key, units))).position
        if done % (MOVEMENTS // 100 * 25) == 0:
            history[position] = trader.worth()
    return history | {position: trader.worth()}


@check
def an_independent_model_agrees_on_the_value_of_random_movements(cluster: Cluster) -> None:
    with cluster.extra_node("valuer") as node:
        eventually(lambda: is_ready(node), 30, "the node takes writes")
        for store in STORES:
            ask(node, "UpsertLocation", location_id=store, name=store, kind=1, state=1)
        trader = Trader(seed=85)
        history = trade(node, trader)
        at = ("--node", f"127.0.0.1:{node.rpc_port}")

        def report(names: tuple[str, ...], *arguments: object) -> tuple[dict[str, Any], dict[Key, tuple[int, ...]]]:
            answer = run(cluster, "cost", *arguments, "--by", "level", "--limit", 10**6, "--consistency", "linearizable", *at)
            rows = {(row["sku"], row["location"]): tuple(row[name] for name in names) for row in answer["rows"]}
            return answer, {key: values for key, values in rows.items() if any(values)}

        for position, expected in history.items():
            found = report(("onHand", "uncostedUnits", "value", "inTransit"), "value", "--as-of", position)[1]
            assert found == expected, (position, sorted(set(found.items()) ^ set(expected.items()))[:6])
        answer, found = report(FLOWS, "margin")
        assert found == trader.flows(), sorted(set(found.items()) ^ set(trader.flows().items()))[:6]
        total = answer["total"]
        assert all(total[name] for name in FLOWS if name != "transfers"), total
        assert answer["valueBefore"] == total["transfers"] == 0, total
        assert total["opening"] + total["purchases"] - total["costOfSales"] - total["shrinkage"] + total["differences"] \
            == answer["valueAfter"] == sum(values[2] + values[3] for values in trader.worth().values())
        run(cluster, "cluster", "verify", *at)


def is_ready(node: Any) -> bool:
    try:
        return bool(http_ask(node, "/readyz/write").status == 200)
    except OSError:
        return False
