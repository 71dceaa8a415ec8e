"""Variants in the lists and reports for staff: their names, their sums by product or attribute, and the previous period."""
import collections
import datetime
import json
import secrets
import subprocess
from typing import Any

from checks.access import closed, grant
from checks.clothes import ITEMS, OPENING, open_shop, tally
from checks.harness import check, eventually
from checks.lists import Caller

SALES, COSTS, VALUE = (f"/v1/reports/{name}" for name in ("sales", "costs", "stock-value"))
THIS_WEEK, LAST_WEEK, ALL = range(7), range(7, 14), range(14)
#: For each value of `group`, the name of the row that includes a SKU.
GROUPS = {
    "product": lambda sku, _: ITEMS[sku].product or sku,
    "attribute:Tamanho": lambda sku, _: ITEMS[sku].size,
    "attribute:Cor": lambda sku, _: ITEMS[sku].colour,
    "attribute:category": lambda sku, _: ITEMS[sku].category,
    "attribute:manho": lambda sku, _: "",
}


def sums(rows: list[dict[str, Any]], value: Any) -> collections.Counter[str]:
    names = [row.get("location") or row.get("group") or row["sku"] for row in rows]
    assert len(set(names)) == len(names), rows
    return collections.Counter({name: value(row) for name, row in zip(names, rows, strict=True)})


def net(figures: dict[str, Any]) -> int:
    return sum(one["net"] for one in figures["money"])


def check_names(admin: Caller) -> None:
    names = {"cam-m-p": "Camiseta básica · M · Preta", "cal-m": "Calça jeans M", "bone": "Boné"}.items()
    assert names <= set(admin.rows("/v1/levels", "sku", "title"))
    assert names <= set(admin.rows("/v1/stock-movements", "sku", "title"))
    for path in (SALES, COSTS, VALUE):
        assert names <= {(row["sku"], row["title"]) for row in admin.get(path, by="product")["rows"]}, path
    assert admin.rows("/v1/products", "title", sku="cam-m-p") == [("Camiseta básica",)]


def check_sales(admin: Caller) -> None:
    for query, key in [*(({"by": "product", "group": group}, key) for group, key in GROUPS.items()),
                       ({"by": "product"}, lambda sku, _: sku), ({"by": "store"}, lambda _, store: store)]:
        report = admin.get(SALES, days=7, compare="previous", **query)
        for days, part in ((THIS_WEEK, lambda row: row), (LAST_WEEK, lambda row: row["previous"])):
            figures = [row | part(row) for row in report["rows"]]
            assert sums(figures, lambda row: row["units"]) == tally(days, key), (query, report)
            assert sums(figures, net) == tally(days, key, lambda item: item.price), (query, report)
            assert net(part(report)["total"]) == sum(map(net, figures)), (query, report)
    best = admin.get(SALES, days=7, by="product", group="product", compare="previous")
    assert [(row["title"], row["units"], row.get("sales")) for row in best["rows"]] == [
        ("Camiseta básica", 5, None), ("Boné", 3, 1), ("Calça jeans", 1, None), ("Meia", 0, 0)], best
    assert [best["previous"][name] for name in ("partial", "incomplete", "currentIsOpen")] == [False, False, True], best
    days = admin.get(SALES, days=7, compare="previous")["rows"]
    assert [(row["units"], row["previous"]["units"]) for row in days] == [(2, 4), (0, 0), (3, 0), (0, 0), (0, 3), (3, 0), (1, 2)], days
    longer = admin.get(SALES, days=8, compare="previous")["previous"]
    assert longer["partial"] and longer["recordedFrom"] == best["previous"]["from"], longer
    assert not admin.get(SALES, days=1, to=days[0]["day"], compare="previous")["previous"]["currentIsOpen"]
    assert "previous" not in admin.get(SALES, days=7)
    records = admin.file(SALES, days=7, by="product", group="attribute:category", compare="previous")
    assert [(one["group"], one["sales"], one["net"], one["previous_net"]) for one in records] == [
        ("Tops", "", "264.50", "104.80"), ("", "", "119.70", "159.60"), ("'=Bottoms", "", "159.90", "59.70")], records


def check_costs(admin: Caller) -> None:
    # Costs count on the day of their booking, so the day after it has them all as its previous period.
    tomorrow = datetime.date.fromisoformat(admin.get(COSTS)["to"]) + datetime.timedelta(1)
    for group, key in GROUPS.items():
        margins = tally(ALL, key, lambda item: item.price - item.cost)
        assert sums(admin.get(COSTS, by="product", group=group)["rows"], lambda row: row["margin"]) == margins, group
        later = admin.get(COSTS, by="product", group=group, to=tomorrow, days=1, compare="previous")
        assert sums(later["rows"], lambda row: row["previous"]["margin"]) == margins and later["total"]["margin"] == 0, later
        values: collections.Counter[str] = collections.Counter()
        for sku, item in ITEMS.items():
            values[key(sku, "")] += OPENING * item.cost * (1 if sku == "meia" else 2)
        values.subtract(tally(ALL, key, lambda item: item.cost))
        assert sums(admin.get(VALUE, by="product", group=group)["rows"], lambda row: row["value"]) == values, group
    day, = admin.file(COSTS, by="day", to=tomorrow, days=1, compare="previous")
    assert (day["margin"], day["previous_margin"]) == ("0.00", f"{sum(margins.values()) / 100:.2f}"), day


@check
def variants_are_named_added_up_and_compared_with_the_previous_period(cluster):
    with closed(cluster, "variants") as own:
        node, admin, token = own.leader(), Caller(own, own.admin_token), secrets.token_hex(16)

        def post(path: str, body: dict[str, Any]) -> None:
            status, text = admin.send(path, body)
            assert status == 200, text

        open_shop(post, node)
        grant(node, "praia", 3, ["praia"], token)
        eventually(lambda: admin.fetch(SALES, consistency="linearizable")[0] == 200, 30, "the node answers reports")
        check_names(admin)
        check_sales(admin)
        check_costs(admin)

        grid = "/v1/products?sku=cam-m-p&level_at=centro&level_at=praia&consistency=linearizable"
        for caller, levels in ((admin, [("centro", 19), ("praia", 19)]), (Caller(own, token), [("praia", 19)])):
            item, = json.loads(caller.send(grid)[1])["products"]
            assert [(level["location"], level["sellable"]) for level in item["levels"]] == levels, item
        assert [row["sku"] for row in admin.rows("/v1/products", level_at="praia") if "levels" not in row] == ["meia"]
        assert admin.refusal("/v1/products", level_at="nowhere") == (404, "LOCATION_NOT_FOUND")
        for query in ({"group": "product"}, {"by": "store", "group": "product"}, {"by": "product", "group": "attribute:"},
                      {"by": "product", "group": "size"}, {"compare": "year"}, {"compare": "previous", "to": "1970-01-31"}):
            for path in (SALES, COSTS):
                assert admin.refusal(path, **query) == (400, "INVALID_ARGUMENT"), (path, query)

        def command(*arguments: str) -> subprocess.CompletedProcess[str]:
            connection = ["--node", f"localhost:{node.rpc_port}", "--certificates", str(own.folders.directory / "till")]
            return subprocess.run([own.binary, "cost", *arguments, *connection, "--output", "json"],
                                  capture_output=True, text=True, timeout=30, env={"ESTOQUE_TOKEN": own.admin_token})

        result = command("margin", "--by", "product", "--group", "attribute:Cor")
        assert result.returncode == 0, result
        margins = tally(ALL, GROUPS["attribute:Cor"], lambda item: item.price - item.cost)
        assert sums(json.loads(result.stdout)["rows"], lambda row: row["margin"]) == margins
        assert "needs --by product" in command("value", "--group", "product").stderr
