"""Posting the events that the real Debezium engine has produced, as its HTTP sink does."""
import contextlib
import json
import pathlib
from http.client import HTTPConnection

from checking import check
from checks.harness import Site, check_each, eventually, http
from checks.sources import COLUMNS, await_levels, await_problem, journal, quarantine

RECORDED = pathlib.Path(__file__).parents[2] / "StoreSourcesTests/Recorded/postgresql-precise-schemas.jsonl"
SECRET = "0123456789abcdef"
TABLES = {"movements": "movements", "balances": "stock", "products": "products"}


@check_each("movements", "balances")
def debeziums_events_are_accepted_without_the_cluster_and_booked_once(site, kind):
    (site.directory / "secret").write_text(SECRET)
    site.link.cut()
    site.start('[[store]]\nlocation = "lisbon"\ndebeziumSecretFile = "secret"\ncurrency = "EUR"\n' + "".join(
        f'[store.{name}]\ntable = "{TABLES[name]}"\n{COLUMNS[name]}' for name in {kind, "balances", "products"}))
    def post(body, secret=SECRET):
        return http(site.connector.port, f"/debezium/lisbon/{secret}", body)[0]
    events = RECORDED.read_bytes().splitlines()
    assert (post(events[0], SECRET[::-1]), post(b"not JSON"), post(b'{"code": "unwrapped"}')) == (403, 400, 204)
    # Java's client, which the sink uses, offers HTTP/2 in each request, and reuses its connection unless that is closed.
    with contextlib.closing(HTTPConnection("127.0.0.1", site.connector.port, timeout=30)) as connection:
        for event in events[:12]:
            connection.request("POST", f"/debezium/lisbon/{SECRET}", event, {"Connection": "Upgrade", "Upgrade": "h2c"})
            with connection.getresponse() as answer:
                assert answer.status == 204
    site.connector.kill()
    site.link.restore()
    site.connector.start()
    for _ in range(2):
        assert post(b"[" + b",".join(events) + b"]") == 204
    # The events are booked in order, so a new item shows that the repeats have been read.
    assert post(events[0].replace(b'"TEA"', b'"LAST"')) == post(events[5].replace(b'"TEA"', b'"LAST"')) == 204

    await_levels(site, {"LAST": 19, "TEA": 17, "CAFÉ 250": 8, "OWED": -4})
    assert [change for _, sku, change in journal(site) if sku == "TEA"] == [19, -3, 1]
    assert ["unwraps" in row["reason"] for row in quarantine(site)] == [True]
    assert "2.75" in [row["price"] for row in site.export("items") + site.export("offers")]


@check
def one_debezium_feeds_several_locations_and_a_silent_table_is_a_problem(site: Site) -> None:
    (site.directory / "secret").write_text(SECRET)
    site.estoque("location", "upsert", "porto", "--name", "Porto")
    site.start('[[store]]\nlocations = { lisbon = "1", porto = "2" }\ndebeziumSecretFile = "secret"\npoll = "50ms"\nrefresh = "50ms"\n'
               '[store.products]\ntable = "stock"\n[store.balances]\ntable = "public.stock"\nkey = ["id"]\nwhere = { shop = ":location" }\n'
               '[store.movements]\ntable = "moves"\nwhere = { shop = ":location" }\n')
    def post(*events: dict) -> None:
        assert http(site.connector.port, f"/debezium/lisbon/{SECRET}", json.dumps(events).encode())[0] == 204
    def event(operation: str, table: str, key: int, shop: int, quantity: int, snapshot: str = "false") -> dict:
        return {"op": operation, "after": {"id": key, "shop": shop, "sku": "TEA", "quantity": quantity},
                "source": {"schema": "public", "table": table, "lsn": 10, "ts_ms": 1, "snapshot": snapshot}}
    def await_stock(*expected: int) -> None:
        def is_reached() -> bool:
            post({"ts_ms": 2})
            return tuple((site.get(f"/v1/stock/{name}/TEA") or {}).get("onHand") for name in ("lisbon", "porto")) == expected
        eventually(is_reached, site.problems)

    post(event("r", "stock", 1, 1, 4, "first"), event("r", "stock", 2, 1, 50, "true"), event("r", "stock", 3, 2, 7, "last"))
    await_stock(54, 7)
    await_problem(site, "moves")
    # Porto sells 2, and a depot in Lisbon loses 4 without a movement.
    post(event("c", "moves", 1, 2, 2), event("u", "stock", 3, 2, 5), event("u", "stock", 1, 1, 0))
    await_stock(50, 5)
    eventually(lambda: post({"ts_ms": 2}) or not site.problems(), site.problems)


@check_each("movements", "balances")
def a_changed_code_stays_the_same_item_and_a_stopped_debezium_is_a_problem(site: Site, kind: str) -> None:
    (site.directory / "secret").write_text(SECRET)
    site.start('[[store]]\nlocation = "lisbon"\ndebeziumSecretFile = "secret"\npoll = "50ms"\nrefresh = "50ms"\n'
               + "".join(f'[store.{name}]\ntable = "{name}"\n' for name in {kind, "balances", "products"}))
    def post(*events: dict) -> None:
        assert http(site.connector.port, f"/debezium/lisbon/{SECRET}", json.dumps(events).encode())[0] == 204
    def event(operation: str, table: str, position: int, sku: str, quantity: int = 0, snapshot: str = "false") -> dict:
        return {"op": operation, "before" if operation == "d" else "after": {"id": 1, "sku": sku, "quantity": quantity},
                "source": {"schema": "public", "table": table, "lsn": position, "ts_ms": 1, "snapshot": snapshot}}

    post(event("r", "products", 1, "TEA", snapshot="first"), event("r", "balances", 1, "TEA", 10, "last"))
    post(event("c", "movements", 2, "TEA", 2), event("u", "balances", 3, "TEA", 8))
    await_levels(site, {"TEA": 8})
    post(event("d", "products", 4, "TEA"), event("c", "products", 4, "SENCHA"), event("u", "movements", 5, "SENCHA", 2),
         event("d", "balances", 6, "TEA"), event("c", "balances", 6, "SENCHA", 8))
    await_problem(site, "estoque item rename TEA SENCHA")
    site.estoque("item", "rename", "TEA", "SENCHA")
    sale = event("c", "movements", 7, "SENCHA", 1)
    sale["after"]["id"] = 2
    post(sale, event("u", "balances", 8, "SENCHA", 7))
    await_levels(site, {"SENCHA": 7})
    eventually(lambda: post({"ts_ms": 2}) or not site.problems(), site.problems)
    assert [change for _, _, change in journal(site)] == [10, -2, -1]
    if kind == "balances":
        await_problem(site, "Debezium sends nothing")
