"""The reports about costs over HTTP, gRPC and the CLI, and that no cost reaches a caller without the right to it."""
import csv
import datetime
import io
import json
import re
import secrets
import subprocess
from collections.abc import Iterator
from typing import Any

import grpc
from google.protobuf import message_factory

from checks.access import METHODS, SERVICES, STREAMS, closed, grant, places
from checks.asking import ask, failing, line, new_id
from checks.backup import run
from checks.cluster import Cluster
from checks.cost_movements import euros
from checks.http_reads import http_ask
from checks.lists import FORMULA, Caller
from checks.parity import bearer, with_roles
from checks.harness import check, eventually
from checks.stores import Outbox, sale, tell
from estoque.v1 import cost_pb2, cost_pb2_grpc

VALUE, COSTS = "/v1/reports/stock-value", "/v1/reports/costs"
STORE, CHANNEL, READER = 3, 4, 5
#: A unit cost whose digits appear in no answer by chance.
SECRET = 987_654_321


def fill(node: Any, admin: Caller) -> int:
    """Trades at two stores, and returns the position before the first cost."""
    ask(node, "UpsertItem", sku="tea", title=FORMULA, state=1, price=250, currency="EUR")
    for location in ("lisbon", "porto"):
        ask(node, "UpsertLocation", location_id=location, name=location.title(), kind=1, state=1)
        before = ask(node, "Receive", lines=[line("tea", location, 10)]).position
    for path, body in (
            ("/v1/opening-costs", {"lines": [{"sku": "tea", "location": "lisbon", "cost": euros(1200), "per": 12}]}),
            ("/v1/receipts", {"location": "lisbon", "lines": [{"sku": "tea", "quantity": 10, "cost": euros(1400)}]}),
            ("/v1/adjustments", {"location": "lisbon", "reason": "theft", "lines": [{"sku": "tea", "quantity": -1}]})):
        status, text = admin.send(path, body)
        assert status == 200, text
    for location in ("lisbon", "porto"):
        tell(node, "RegisterStore", location_id=location, instance="till")
        tell(node, "SubmitFacts", **Outbox(location).write(sale("tea", location, 4)))
    return int(before)


@check
def costs_are_reported_as_json_and_files_and_a_store_gets_only_its_own(cluster: Cluster) -> None:
    with closed(cluster, "valued") as own:
        node, token = own.leader(), secrets.token_hex(16)
        admin = Caller(own, own.admin_token)
        eventually(lambda: admin.fetch(VALUE, consistency="linearizable")[0] == 200, 30, "the node answers reports")
        assert (admin.get(VALUE)["currency"], admin.get(COSTS)["rows"]) == (None, [])
        before = fill(node, admin)
        grant(node, "porto", STORE, ["porto"], token)

        assert admin.get(VALUE)["total"] == {"value": 1800, "inTransit": 0, "uncostedLevels": 1}
        assert admin.get(VALUE, by="product")["rows"] == [
            {"sku": "tea", "title": FORMULA, "onHand": 21, "uncostedUnits": 6, "unitCost": 120, "value": 1800, "inTransit": 0}]
        assert [(row["location"], row["unitCost"]) for row in admin.get(VALUE, by="level", filter="uncosted")["rows"]] == [("porto", None)]
        assert [row["uncostedUnits"] for row in admin.get(VALUE, by="level", as_of=before)["rows"]] == [10, 10]
        assert admin.get(VALUE, as_of="2020-01-01")["rows"] == admin.get(VALUE, as_of="2020-01-01T00:00:00Z")["rows"] == []
        assert admin.get(VALUE, as_of="2999-01-01")["total"]["value"] == 1800
        for by in ("store", "product", "level", "day"):
            answer = admin.get(COSTS, by=by)
            assert {name: amount for name, amount in answer["total"].items() if amount} == {
                "revenue": 1000, "costOfSales": 480, "margin": 520, "uncostedRevenue": 1000, "shrinkage": 120,
                "adjustments": 120, "opening": 1000, "purchases": 1400}, answer
            assert (answer["valueBefore"], answer["valueAfter"]) == (0, 1800), answer
        assert [row["location"] for row in admin.get(COSTS, filter="shrinkage")["rows"]] == ["lisbon"]
        record = admin.file(VALUE, by="level")[0]
        assert (record["title"], record["unit_cost"], record["value"], record["currency"]) == ("'" + FORMULA, "1.20", "18.00",
                                                                                               "EUR"), record
        assert [one["margin"] for one in admin.file(COSTS)] == ["5.20", "0.00"]
        for query in ({"as_of": "yesterday"}, {"by": "day"}, {"filter": "shrinkage"}):
            assert admin.fetch(VALUE, **query)[0] == 400, query
        status, text = admin.send("/v1/opening-costs", {"lines": [{"sku": "tea", "location": "porto",
                                                                   "cost": {"amount": 1, "currency": "USD"}}]})
        assert status == 400 and "must be EUR" in text, text

        store = Caller(own, token)
        assert store.get(VALUE)["total"]["value"] == store.get(COSTS)["valueAfter"] == store.get(COSTS)["total"]["costOfSales"] == 0
        assert store.fetch(VALUE, location="lisbon")[0] == store.fetch(COSTS, location="lisbon")[0] == 403
        trusted = grpc.ssl_channel_credentials(own.folders.read("till/authority.pem"))
        with grpc.secure_channel(f"127.0.0.1:{node.rpc_port}", trusted) as channel:
            def value(**selection: str) -> list[Any]:
                request = cost_pb2.GetStockValueRequest(selection={"consistency": {"level": "LEVEL_LINEARIZABLE"}, **selection})
                return list(cost_pb2_grpc.CostServiceStub(channel).GetStockValue(request, timeout=15,
                                                                                 metadata=tuple(bearer(token).items())))

            assert [(row.subject.location_id, row.value) for row in value()[0].rows] == [("porto", 0)]
            assert failing(lambda: value(location_id="lisbon")).reason == "STORE_SCOPE"


@check
def the_cli_sets_costs_and_prints_their_reports(cluster: Cluster) -> None:
    with with_roles(cluster, "costed") as (node, admin):
        at = ("--node", f"127.0.0.1:{node.rpc_port}", "--token-file", str(node.directory / "costed/admin.token"))
        ask(admin, "UpsertLocation", location_id="deli", name="Deli", kind=1, state=1)
        ask(admin, "UpsertItem", sku="ham", title="Ham", state=1, unit="kg", decimals=3)
        run(cluster, "stock", "receive", "ham@deli=1.5", *at)
        fresh = ("--consistency", "linearizable", *at)
        assert [row["uncostedUnits"] for row in run(cluster, "cost", "uncosted", *fresh)["rows"]] == ["1.500"]
        assert len(run(cluster, "cost", "set", "ham@deli=12.90", "--currency", "BRL", *at)["levels"]) == 1
        assert run(cluster, "cost", "set", "ham@deli=1.00", "--currency", "BRL", *at)["levels"] == []
        run(cluster, "stock", "receive", "ham@deli=0.5", "--cost", "ham=10.65", "--currency", "BRL", *at)
        run(cluster, "stock", "adjust", "ham@deli=-0.1", "--reason", "dried", *at)
        assert run(cluster, "cost", "shrinkage", *fresh)["total"]["shrinkage"] == 150
        tomorrow = (datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=1)).date()
        printed = subprocess.run([cluster.binary, "cost", "value", "--by", "level", "--as-of", str(tomorrow), "--csv", *fresh],
                                 capture_output=True, encoding="utf-8-sig", timeout=60, check=True).stdout
        record, = csv.DictReader(io.StringIO(printed))
        assert [record[name] for name in ("on_hand", "unit", "unit_cost", "value", "currency")] == ["1.900", "kg", "15.00", "28.50",
                                                                                                    "BRL"], record
        # The costs so far give the currency.
        run(cluster, "stock", "receive", "ham@deli=1", "--cost", "ham=1", *at)
        assert run(cluster, "cost", "value", *fresh)["total"]["value"] == 2950


def grpc_answers(node: Any, place: Any, token: str) -> Iterator[tuple[str, str]]:
    """Calls every method, and yields its first answer or its error as text."""
    for service in SERVICES:
        for name, method in service.methods_by_name.items():
            request = METHODS[name][1](place)
            coding = {"request_serializer": type(request).SerializeToString,
                      "response_deserializer": message_factory.GetMessageClass(method.output_type).FromString}
            path, options = f"/{service.full_name}/{name}", {"timeout": 15, "metadata": tuple(bearer(token).items())}
            try:
                if name == "Session":
                    answer = next(node.channel.stream_stream(path, **coding)(iter([request]), **options))
                elif name in STREAMS:
                    answer = next(node.channel.unary_stream(path, **coding)(request, **options))
                else:
                    answer = node.channel.unary_unary(path, **coding)(request, **options)
                yield name, str(answer)
            except grpc.RpcError as error:
                yield name, str(error.details())


def http_answers(node: Any, place: Any, token: str) -> Iterator[tuple[str, str]]:
    """Requests every route that the API describes, with the names of costed goods, and yields each answer."""
    names = {"sku": place.sku, "location": place.location, "reservation": place.hold, "hold": place.hold,
             "sale": "sold", "transfer": place.outgoing, "order": "PO1"}
    for path, operations in http_ask(node, "/openapi.json").json["paths"].items():
        target = re.sub(r"\{(\w+)\}", lambda match: names.get(match[1], place.hold), path)
        # The feed's stream never ends, and its poll has the same records.
        if "get" in operations and path != "/v1/changes":
            queries = ("wait=0", "wait=0&after=1") if path == "/v1/changes:poll" else (
                "", f"sku={place.sku}", "format=csv", "by=level", f"location={place.location}")
            for query in queries:
                yield path, http_ask(node, f"{target}?{query}", headers=bearer(token)).body.decode(errors="replace")
        if "post" in operations:
            headers = {"content-type": "application/json", "idempotency-key": new_id(), **bearer(token)}
            yield path, http_ask(node, target, "POST", json.dumps({}), headers).body.decode(errors="replace")


@check
def no_method_or_route_shows_a_cost_to_a_channel_a_reader_or_a_visitor(cluster: Cluster) -> None:
    with with_roles(cluster, "secret") as (node, admin):
        place, _ = places(admin)
        one = [line(place.sku, place.location, 1)]
        ask(admin, "SetOpeningCost", lines=[{"sku": place.sku, "location_id": place.location, "cost": euros(SECRET)}])
        ask(admin, "Receive", lines=one, costs=[{"cost": euros(SECRET)}])
        ask(admin, "Sell", lines=one, sale_id="sold")
        ask(admin, "ShipTransfer", transfer_id=place.outgoing)
        # An order carries its cost from the hand-over on, and a channel may read orders.
        ask(admin, "Confirm", reservation_id=place.hold)
        ask(admin, "Fulfill", reservation_id=place.hold)
        for path, body in (
                ("/v1/suppliers:upsert", {"supplier": "leaf", "name": "Leaf", "currency": "EUR",
                                          "items": [{"sku": place.sku, "packCost": SECRET}]}),
                ("/v1/purchase-orders", {"supplier": "leaf", "location": place.location, "place": True,
                                         "lines": [{"sku": place.sku, "quantity": 1}]})):
            headers = {"content-type": "application/json", "idempotency-key": new_id(), **bearer(node.token)}
            assert http_ask(node, path, "POST", json.dumps(body), headers).status == 200, path
        tokens = {role: secrets.token_hex(16) for role in ("channel", "reader", "operator")}
        for role, number in (("channel", CHANNEL), ("reader", READER), ("operator", 2)):
            grant(admin, role, number, (), tokens[role])
        assert http_ask(node, f"{VALUE}?consistency=linearizable", headers=bearer(node.token)).status == 200
        amounts = {str(SECRET * units) for units in (1, 98, 99, 100, 101)}
        digits = re.compile("|".join(f"{amount[:-2]}\\.?{amount[-2:]}" for amount in amounts))

        def leaks(token: str) -> set[str]:
            return {name for name, text in (*grpc_answers(node, place, token), *http_answers(node, place, token)) if digits.search(text)}

        # The same search finds costs for a role that may see them, so it would also find a leak.
        assert {"GetStockValue", "GetCosts", VALUE, COSTS, "/v1/purchase-orders", "/v1/supplier-items"} <= leaks(tokens["operator"])
        assert leaks(tokens["channel"]) == leaks(tokens["reader"]) == leaks("") == set()
        for role in (CHANNEL, READER):
            grant(admin, "anonymous", role)
            assert leaks("") == set(), role
        refused = failing(lambda: grant(admin, "anonymous", 2))
        assert refused.code == grpc.StatusCode.INVALID_ARGUMENT, refused
    # Without roles, the public address serves no cost either.
    for path in (VALUE, COSTS):
        assert http_ask(cluster.nodes[0], path).json["reason"] == "STAFF_ONLY", path
