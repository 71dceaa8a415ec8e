"""A small clothes shop with two weeks of receipts, and a tally of them that shares no code with the reports."""
import collections
import dataclasses
import time
from collections.abc import Callable
from typing import Any

from checks.asking import line
from checks.past_sales import DAY, noon_zone
from checks.stores import Outbox, fact, tell
from estoque.v1 import commands_pb2, types_pb2


@dataclasses.dataclass(frozen=True)
class Item:
    title: str
    price: int
    cost: int
    category: str = ""
    product: str = ""
    size: str = ""
    colour: str = ""


ITEMS = {
    "cam-p-b": Item("Camiseta básica", 4990, 2000, "Tops", "cam", "P", "Branca"),
    "cam-m-b": Item("Camiseta básica", 4990, 2000, "Tops", "cam", "M", "Branca"),
    "cam-p-p": Item("Camiseta básica", 5490, 2100, "Tops", "cam", "P", "Preta"),
    "cam-m-p": Item("Camiseta básica", 5490, 2100, "Tops", "cam", "M", "Preta"),
    "cal-m": Item("Calça jeans M", 15990, 7000, "=Bottoms", "cal", "M"),
    "bone": Item("Boné", 3990, 1500),
    "meia": Item("Meia", 1990, 600, "=Bottoms"),
}
STORES = {"centro": "Loja Centro", "praia": "Praia"}
#: Each store starts with this many units of every item, except that Praia never has socks.
OPENING = 20
#: For each receipt: the days since it, its store, and its units by SKU.
RECEIPTS = [
    (13, "centro", {"meia": 3}), (13, "praia", {"cam-p-b": 1}), (9, "centro", {"cam-m-p": 1, "bone": 2}), (7, "praia", {"bone": 2}),
    (6, "centro", {"cam-p-b": 1, "cam-m-b": 1}), (4, "praia", {"cam-p-p": 2, "cal-m": 1}), (1, "centro", {"bone": 3}),
    (0, "praia", {"cam-m-p": 1}),
]


def receipt(seconds: int, location: str, units: dict[str, int]) -> Any:
    sell = commands_pb2.SellRequest(lines=[line(sku, location, count) for sku, count in units.items()], sale_id=f"{location}-{seconds}")
    return fact("sell", sell, time=seconds * 10**6, prices=[types_pb2.Money(amount=ITEMS[sku].price, currency="BRL") for sku in units])


def open_shop(post: Callable[[str, dict[str, Any]], object], node: object) -> None:
    """Creates the stores, the items and their costs with `post`, and reports the receipts as the stores' agents would."""
    now = int(time.time())
    for location, name in STORES.items():
        post("/v1/locations:upsert", {"location": location, "name": name, "kind": "STORE", "timeZone": noon_zone()})
    for sku, item in ITEMS.items():
        options = [{"name": name, "value": value} for name, value in (("Tamanho", item.size), ("Cor", item.colour)) if value]
        post("/v1/items:upsert", {
            "sku": sku, "title": item.title, "price": {"amount": item.price, "currency": "BRL"}, "product": item.product,
            "productTitle": "Calça jeans" if item.product == "cal" else "", "options": options,
            "attributes": {"category": item.category} if item.category else {}})
    for location in STORES:
        skus = [sku for sku in ITEMS if (sku, location) != ("meia", "praia")]
        post("/v1/receipts", {"location": location, "lines": [{"sku": sku, "quantity": OPENING} for sku in skus]})
        post("/v1/opening-costs", {"lines": [
            {"sku": sku, "location": location, "cost": {"amount": ITEMS[sku].cost, "currency": "BRL"}} for sku in skus]})
        tell(node, "RegisterStore", location_id=location, instance="till")
        sales = [receipt(now - ago * DAY, store, units) for ago, store, units in RECEIPTS if store == location]
        tell(node, "SubmitFacts", complete_through_us=now * 10**6, **Outbox(location).write(*sales))


def tally(days: range, key: Callable[[str, str], str], worth: Callable[[Item], int] = lambda item: 1) -> collections.Counter[str]:
    """Adds up the worth of the units that were sold so many days ago, under the key of their SKU and store."""
    sums: collections.Counter[str] = collections.Counter()
    for ago, store, units in RECEIPTS:
        for sku, count in units.items():
            if ago in days:
                sums[key(sku, store)] += count * worth(ITEMS[sku])
    return sums
