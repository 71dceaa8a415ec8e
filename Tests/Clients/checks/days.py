"""The ledger's time zone and currency, at real nodes and a store's agent."""
import concurrent.futures
import datetime
import os
import unittest.mock
import zoneinfo

import grpc

from checks.apart import apart
from checks.backup import run
from checks.http_reads import http_ask
from checks.harness import check, eventually
from checks.store_agent import StoreAgent

# At any moment, the date in at least one of these zones differs from that in UTC.
EAST, WEST = "Pacific/Kiritimati", "Pacific/Pago_Pago"


def in_zone(zone):
    """Processes that start meanwhile have this local time zone."""
    return unittest.mock.patch.dict(os.environ, TZ=zone)


def today(zone):
    return datetime.datetime.now(zoneinfo.ZoneInfo(zone)).date()


@check
def locations_and_imports_inherit_the_ledgers_zone_and_currency(cluster):
    with in_zone("America/Manaus"), apart(cluster) as own:
        node = own.leader()

        def estoque(*words, code=0):
            return run(own, *words, "--node", f"127.0.0.1:{node.rpc_port}", code=code)

        def zone(location):
            return estoque("location", "get", location)["location"]["timeZone"]

        def bring(kind, text, code=0):
            file = node.directory / f"days-{kind}.csv"
            file.write_text(text)
            return estoque("import", kind, str(file), code=code)

        def price(sku):
            item = estoque("item", "get", sku)["item"]
            return item["price"]["amount"], item["price"]["currency"]

        def settings():
            found = estoque("settings", "get")["settings"]
            return found["timeZone"], found["currency"]

        assert settings() == ("", "")
        with in_zone(EAST):
            estoque("location", "upsert", "east", "--name", "East", "--request-id", "once")
        with in_zone(WEST):
            assert estoque("location", "upsert", "east", "--name", "East", "--request-id", "once")["replayed"]
            estoque("location", "upsert", "east", "--name", "Far east")
            bring("locations", "id,name\nwest,West\n")
        with in_zone("UTC"):
            estoque("location", "upsert", "plain", "--name", "Plain")
        assert [zone(one) for one in ("east", "west", "plain")] == [EAST, WEST, "America/Manaus"]

        estoque("location", "upsert", "typo", "--name", "Typo", "--time-zone", "America/Sao_Paolo", code=1)
        estoque("settings", "set", "--time-zone", "America/Sao_Paolo", code=1)
        assert "check the spelling" in bring("locations", "id,name,time_zone\ntypo,Typo,America/Sao_Paolo\n", code=1)

        estoque("item", "upsert", "tea", "--title", "Tea", "--price", "1.50", code=2)
        estoque("settings", "set", "--time-zone", "America/Sao_Paulo")
        estoque("settings", "set", "--currency", "BRL")
        assert settings() == ("America/Sao_Paulo", "BRL")
        estoque("location", "upsert", "shop", "--name", "Shop")
        assert zone("shop") == "America/Sao_Paulo"
        estoque("item", "upsert", "tea", "--title", "Tea", "--price", "1.50")
        estoque("item", "upsert", "mug", "--title", "Mug", "--price", "9", "--currency", "GBP")
        estoque("item", "edit", "mug", "--price", "8")
        bring("items", "sku,title,price\npot,Pot,20.00\nmug,Mug,7.00\n")
        assert [price(sku) for sku in ("tea", "pot", "mug")] == [(150, "BRL"), (2000, "BRL"), (700, "GBP")]

        for place, midnight in ((("--at", "east"), "2026-11-24T10:00"), ((), "2026-11-25T03:00")):
            note, = estoque("history", "--from", "2026-11-25", *place)["notes"]
            assert midnight in note, note

        estoque("supplier", "set", "leaf", "--name", "Leaf", "--lead-days", "5")
        for location, name in (("east", EAST), ("west", WEST)):
            before = today(name)
            order = estoque("purchase", "create", "tea=1", "--from", "leaf", "--to", location, "--place")["purchaseOrder"]
            assert order["currency"] == "BRL", order
            assert order["expected"] in {str(day + datetime.timedelta(days=5)) for day in (before, today(name))}, order
        estoque("location", "edit", "shop", "--time-zone", "")
        with StoreAgent(own, "shop") as till:
            eventually(lambda: http_ask(till, "/v1/status").json.get("timeZone") == "America/Sao_Paulo", 45, "it has the ledger's zone")
        estoque("cluster", "verify")


@check
def a_time_is_not_read_in_another_zone_when_its_location_cannot_be_read(cluster):
    def fail(_, context):
        context.abort(grpc.StatusCode.FAILED_PRECONDITION, "the location is unreadable")

    stock = grpc.method_handlers_generic_handler("estoque.v1.StockService", {"GetLocation": grpc.unary_unary_rpc_method_handler(fail)})
    server = grpc.server(concurrent.futures.ThreadPoolExecutor(1), [stock])
    port = server.add_insecure_port("127.0.0.1:0")
    server.start()
    try:
        said = run(cluster, "history", "--from", "2026-11-25", "--at", "shop", "--node", f"127.0.0.1:{port}", code=1)
    finally:
        server.stop(0)
    assert "the location is unreadable" in said, said
