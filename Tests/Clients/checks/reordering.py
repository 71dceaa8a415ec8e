"""Reorder suggestions over HTTP, gRPC and the command line, and the webhook for a level that reaches its minimum."""
import csv
import io
import secrets

import grpc
from google.protobuf import json_format

from checks.access import closed, grant
from checks.asking import ask, failing, line
from checks.connector import chain
from checks.lists import FORMULA, Caller
from checks.past_sales import noon_zone, sell_daily
from checks.harness import check, eventually
from checks.webhooks import Receiver, connected
from estoque.v1 import reordering_pb2, reordering_pb2_grpc

PATH = "/v1/reorder-suggestions"


@check
def reorder_suggestions_are_the_same_in_http_and_grpc_and_show_a_store_only_its_own(cluster):
    with closed(cluster, "reorder") as own:
        node, token = own.leader(), secrets.token_hex(16)
        ask(node, "UpsertItem", sku="tea", title=FORMULA, state=1)
        for location, kind in (("lisbon", 1), ("porto", 1), ("depot", 2)):
            ask(node, "UpsertLocation", location_id=location, name=location.title(), kind=kind, state=1, time_zone=noon_zone())
        ask(node, "Receive", lines=[line("tea", "depot", 4), line("tea", "porto", 9)])
        sell_daily(node, "tea", "lisbon", 2, 10, left=3)
        grant(node, "porto", 3, ["porto"], token)
        admin, store = Caller(own, own.admin_token), Caller(own, token)
        supplier = {"supplier": "acme", "name": "Acme", "currency": "EUR", "leadDays": 4,
                    "items": [{"sku": "tea", "packSize": 12, "packCost": 987}]}
        assert admin.send("/v1/suppliers:upsert", supplier)[0] == 200
        assert admin.send("/v1/reorder-points", {"points": [{"sku": "tea", "location": "porto", "minimum": 9, "maximum": 20}]})[0] == 200
        eventually(lambda: admin.fetch(PATH, consistency="linearizable")[0] == 200, 30, "the node answers suggestions")

        page = admin.get(PATH)
        lisbon, porto = page["suggestions"]
        assert lisbon["reason"] == ("With 3 for sale, stock has reached the suggested minimum of 10 (20 sold in 10 days with stock and a "
                                    "lead time of 4 days), so transfer 4 from Depot and buy 36 from Acme."), lisbon
        assert (porto["stored"], porto["suggested"], porto["purchase"]) == ({"minimum": 9, "maximum": 20}, None, 12), porto
        first = admin.get(PATH, page_size=1)
        assert first["suggestions"] + admin.get(PATH, page_token=first["nextPageToken"])["suggestions"] == [lisbon, porto]
        assert admin.get(PATH, filter="changed", cover_days=1)["suggestions"][0]["suggested"] == {"minimum": 10, "maximum": 12}
        assert [(one["title"], one["transfer_from"], one["purchase"]) for one in admin.file(PATH)] == [
            ("'" + FORMULA, "depot", "36"), ("'" + FORMULA, "", "12")]
        assert store.get(PATH, filter="all")["suggestions"] == [porto]
        assert store.refusal(PATH, location="lisbon") == (403, "STORE_SCOPE")
        for query in ({"service_level": 100}, {"service_level": "high"}, {"cover_days": 366}, {"filter": "low"}, {"page_token": "x"},
                      {"page_token": first["nextPageToken"], "filter": "all"}):
            assert admin.refusal(PATH, **query) == (400, "INVALID_ARGUMENT"), query
        assert admin.refusal(PATH, sku="none") == (404, "ITEM_NOT_FOUND")

        assert admin.rows("/v1/levels", "location", "minimum", "status", filter="low") == [
            ("lisbon", None, "LOW_STOCK"), ("porto", 9, "LOW_STOCK"), ("depot", None, "LOW_STOCK")]
        assert [one["location"] for one in admin.get("/v1/attention")["atMinimum"]["first"]] == ["porto"]

        def listed(**fields):
            request = reordering_pb2.ListSuggestionsRequest(min_position=page["position"], **fields)
            return reordering_pb2_grpc.ReorderServiceStub(node.channel).ListSuggestions(request, timeout=20).suggestions

        assert [one.reason for one in listed()] == [lisbon["reason"], porto["reason"]]
        assert json_format.MessageToDict(listed(location_id="lisbon")[0].transfers[0]) == {"fromLocationId": "depot", "quantity": "4"}
        for fields in ({"service_level": 7}, {"page_size": 2001}, {"filter": 9}, {"sku": " "}):
            assert failing(lambda: listed(**fields)).code == grpc.StatusCode.INVALID_ARGUMENT, fields  # noqa: B023


@check
def reorder_commands_accept_minimums_and_draft_each_suggestion_once(cluster):
    with chain(cluster, "reorder-cli") as ledger:
        ledger.run("location", "upsert", "east", "--name", "East", "--time-zone", noon_zone())
        sell_daily(ledger.node, "tea", "east", 2, 10, left=3)
        ledger.run("minmax", "set", "cup=2:20", "--at", "north")
        ledger.run("minmax", "set", "lamp=5:8", "--at", "south")
        ledger.run("supplier", "set", "acme", "--name", "Acme", "--currency", "EUR", "--lead-days", 4)
        ledger.run("supplier", "item", "acme", "tea", "--pack", 12)
        assert ledger.run("reorder", "accept")["accepted"] == 1
        assert ledger.run("reorder", "accept", "--cover-days", 1)["accepted"] == 0
        records = csv.DictReader(io.StringIO(ledger.try_to_run("reorder", "list", "--csv").stdout))
        assert [(one["sku"], one["minimum"], one["transfer"], one["purchase"]) for one in records] == [
            ("lamp", "5", "0", "6"), ("tea", "10", "0", "36"), ("cup", "2", "9", "0")]
        drafted = ledger.run("reorder", "draft")
        assert [(one["from"], one["to"]) for one in drafted["drafts"]] == [("acme", "east"), ("depot", "north")], drafted
        assert ledger.run("reorder", "draft") == {"drafts": [], "withoutSupplier": 1}
        assert [one["sku"] for one in ledger.run("reorder", "list")["suggestions"]] == ["lamp"]


@check
def webhooks_report_each_crossing_of_a_minimum_once(cluster):
    with chain(cluster, "hooks-low") as ledger, Receiver(ledger, "buyer", 'events = ["stock.low"]') as buyer, connected(ledger, buyer):
        ledger.run("minmax", "set", "lamp=490:600", "--at", "north")
        for command, lines in [("sell", "lamp@north=9"), ("sell", "tea@north=4"), ("sell", "lamp@north=1"), ("sell", "lamp@north=5"),
                               ("receive", "lamp@north=10"), ("sell", "lamp@north=95")]:
            ledger.run("stock", command, lines)
        assert [(event["type"], event["data"]["sellable"], event["data"]["minimum"]) for event in buyer.events(2)] == [
            ("stock.low", 490, 490), ("stock.low", 400, 490)], buyer.accepted
