"""Undoing mistakes in deliveries, invoices, costs and items, through the command line and HTTP of real nodes."""
import csv
import io
import re
import subprocess
from typing import Any

import grpc

from checks.asking import new_id, new_item, new_location, new_name
from checks.cluster import Cluster
from checks.harness import check, eventually
from checks.http_reads import http_ask
from checks.order_commands import Program
from checks.purchasing_files import Chain, chain_of
from checks.store_agent import StoreAgent
from estoque.v1 import ledger_pb2_grpc, purchasing_types_pb2


def failure(chain: Chain, *arguments: str, code: int = 1) -> str:
    """Runs a command that must fail, and returns its message."""
    result = chain.call(*arguments)
    assert result.returncode == code, result
    return str(result.stderr)


def printed(chain: Chain, *arguments: str, with_notes: bool = False) -> str:
    """Returns a command's tables."""
    result = subprocess.run([chain.binary, *arguments, "--node", f"127.0.0.1:{chain.shop.node.rpc_port}"], capture_output=True, text=True,
                            timeout=60, check=True, env={"ESTOQUE_TOKEN": chain.shop.node.token})
    return result.stdout + (result.stderr if with_notes else "")


def figures(chain: Chain) -> dict[str, int]:
    """Returns the figures of the cost report that aren't 0."""
    total = chain.shop.of("manager").get("/v1/reports/costs?consistency=linearizable")["total"]
    return {name: amount for name, amount in total.items() if amount}


@check
def a_reversed_delivery_is_no_shrinkage_and_is_found_by_its_document(cluster: Cluster) -> None:
    with chain_of(cluster, "reversed") as chain:
        manager = chain.shop.of("manager")
        # The ledger's setting stays empty, so the later costs take the currency of this first one.
        chain.run("stock", "receive", "tea@centro=100", "--cost", "tea=1500.00", "--currency", "BRL", "--document", "8812")
        advice = failure(chain, "stock", "adjust", "tea@centro=-90", "--reason", "correction", "--document", "8812")
        assert "estoque stock reverse 8812 tea=90" in advice, advice
        reversal = ("stock", "reverse", "8812", "tea=90", "--request-id", new_id())
        assert chain.run(*reversal)["levels"][0]["onHand"] == 10
        assert chain.run(*reversal)["replayed"]
        assert figures(chain) == {"purchases": 15000}
        assert "DELIVERY_NOT_FOUND" in failure(chain, "stock", "reverse", "8813")

        chain.run("stock", "receive", "tea@centro=5", "mug@centro=1000", "--document", "8812")
        rows = manager.get("/v1/stock-movements?sku=tea&kind=RECEIVE&consistency=linearizable")["movements"]
        entries = [str(row["sequence"]) for row in rows]
        assert re.findall(r"entry:(\d+) --at centro", failure(chain, "stock", "reverse", "8812", "tea=5")) == entries
        assert re.search(rf"ENTRY.*\n.* {entries[0]} +RECEIVE", printed(chain, "history", "--document", "8812"))
        assert "needs --at" in failure(chain, "stock", "reverse", f"entry:{entries[0]}", code=2)
        assert "EXCEEDS_DELIVERED" in failure(chain, "stock", "reverse", f"entry:{entries[0]}", "tea=6", "--at", "centro")
        chain.run("stock", "reverse", f"entry:{entries[0]}", "tea=5", "--at", "centro")
        # Only one of the two deliveries brought mugs.
        chain.run("cost", "correct", "mug=0.0149", "--delivery", "8812")
        chain.run("stock", "return-to-supplier", "tea=2", "--at", "centro", "--document", "RMA-1")
        assert chain.values() == {("tea", "centro"): 12000, ("mug", "centro"): 1490}

        chain.run("stock", "receive", "ham@praia=2")
        chain.run("cost", "set", "ham@praia=90.00", "--document", "opening")
        chain.run("cost", "correct", "ham=18.00", "--per", "2", "--delivery", "opening")
        assert figures(chain) == {"purchases": 13490, "opening": 1800}
        days = "/v1/reports/costs?by=day&filter=shrinkage&consistency=linearizable"
        assert manager.get(days)["rows"] == []
        chain.run("stock", "adjust", "tea@centro=-1", "--reason", "stolen", "--document", "8812")
        assert [row["shrinkage"] for row in manager.get(days)["rows"]] == [1500]
        assert chain.run("cluster", "verify")["isWell"]


@check
def a_purchase_order_and_its_invoice_are_corrected(cluster: Cluster) -> None:
    with chain_of(cluster, "corrected") as chain:
        manager, store, place = chain.shop.of("manager"), chain.shop.of("store"), chain.shop.mine.location

        def line(*arguments: str) -> Any:
            return chain.run("purchase", *arguments)["purchaseOrder"]["lines"][0]

        chain.run("supplier", "set", "leaf", "--name", "Leaf", "--currency", "EUR")
        assert line("create", "tea=5000@0.0149", "--from", "leaf", "--to", place, "--place")["cost"] == 7450
        few = line("edit", "PO1", "tea=10")
        assert (few["cost"], few["unitCost"]) == (15, "0.0149")
        assert line("edit", "PO1", "tea=10000")["unitCost"] == "0.0149"
        assert "0.0149 EUR" in printed(chain, "purchase", "get", "PO1")
        line("receive", "PO1", "tea=9900:100")
        reversal = {"order": "PO1", "location": place, "lines": [{"sku": "tea", "ok": 1000}]}
        assert store.post("/v1/deliveries:reverse", reversal)["purchaseOrder"]["lines"][0]["open"] == 1000
        assert line("reverse", "PO1", "tea=900")["received"] == 8000
        assert line("return", "PO1", "tea=0:100")["returned"] == 100
        line("close", "PO1")
        assert line("reopen", "PO1")["open"] == 2000
        assert chain.values() == {("tea", place): 11920}
        assert "must be EUR" in failure(chain, "cost", "correct", "tea=0.02", "--order", "PO1", "--currency", "GBP")
        chain.run("cost", "correct", "tea=0.02", "--order", "PO1")
        assert figures(chain) == {"purchases": 16000}

        def invoice(cost: int, code: str) -> Any:
            return manager.post("/v1/invoices", {"key": "nf-1", "supplier": "leaf", "location": place, "order": "PO1", "currency": "EUR",
                                                 "lines": [{"sku": "tea", "quantity": 8100, "cost": cost, "code": code}]})

        assert invoice(810_000, "WRONG")["purchaseOrder"]["lines"][0]["invoicedUnitCost"] == "1.00"
        assert invoice(8100, "T-1")["reason"] == "INVOICE_EXISTS"
        assert line("take-back", "nf-1")["invoiced"] == 0
        assert chain.run("purchase", "invoices")["invoices"][0]["takenBack"]
        assert figures(chain) == {"purchases": 16000}
        invoice(8100, "T-1")
        assert [row["code"] for row in chain.run("supplier", "items")["items"]] == ["T-1"]
        assert figures(chain) == {"purchases": 8000}
        assert [bool(row["takenBack"]) for row in manager.get("/v1/invoices?consistency=linearizable")["invoices"]] == [False, True]
        shown = manager.send("/v1/movements?consistency=linearizable").body.decode() + printed(chain, "history", "--output", "json")
        assert "CORRECT_COST" in shown and not re.search(r'nitCost": ?"', shown), shown
        assert chain.run("cluster", "verify")["isWell"]


@check
def a_suppliers_edit_keeps_the_rest_and_never_relabels_a_cost(cluster: Cluster) -> None:
    with chain_of(cluster, "relabelled") as chain:
        manager = chain.shop.of("manager")

        def items() -> list[tuple[Any, ...]]:
            rows = manager.get("/v1/supplier-items?supplier=near&consistency=linearizable")["items"]
            return [(row["code"], row["packSize"], row["packCost"], row["packCostFraction"]) for row in rows]

        def edit(**members: Any) -> Any:
            return manager.post("/v1/suppliers:upsert", {"supplier": "near", **members})

        chain.run("supplier", "set", "near", "--name", "Near", "--currency", "EUR", "--lead-days", "5")
        chain.run("supplier", "item", "near", "tea", "--code", "T-12", "--pack", "12", "--cost", "0.0149")
        assert items() == [("T-12", 12, 1, 4900)]
        file = manager.send("/v1/supplier-items?format=csv").body.decode("utf-8-sig")
        assert [row["packCost"] for row in csv.DictReader(io.StringIO(file))] == ["0.0149"]
        chain.run("supplier", "item", "near", "tea", "--cost", "0")
        assert items() == [("T-12", 12, None, 0)]
        supplier = edit(items=[{"sku": "tea", "packCost": 3900}])["supplier"]
        assert (supplier["leadDays"], supplier["version"], items()) == (5, 4, [("T-12", 12, 3900, 0)])
        assert "have costs in EUR" in failure(chain, "supplier", "set", "near", "--currency", "JPY")

        manager.post("/v1/invoices", {"key": "nf-2", "supplier": "near", "location": "centro", "currency": "EUR",
                                      "lines": [{"sku": "tea", "quantity": 10, "cost": 10000, "code": "T-1", "packSize": 1}]})
        assert edit(expectedVersion=4, items=[{"sku": "tea", "packCost": 1}])["reason"] == "VERSION_MISMATCH"
        assert "VERSION_MISMATCH" in failure(chain, "supplier", "item", "near", "tea", "--remove", "--expected-version", "4")
        edit(items=[{"sku": "tea", "packCost": 0}])
        assert items() == [("T-1", 1, None, 0), ("T-12", 12, 3900, 0)]

        chain.run("supplier", "set", "far", "--name", "Far", "--currency", "GBP")
        chain.run("supplier", "item", "far", "tea", "--cost", "50.00")
        assert "EUR" in failure(chain, "purchase", "create", "tea=10", "--from", "far", "--to", "centro", "--place")
        assert "must be EUR" in failure(chain, "stock", "receive", "tea@centro=1", "--cost", "tea=50.00", "--currency", "GBP")
        chain.run("purchase", "receive", "PO1")
        assert chain.values() == {("tea", "centro"): 10000}

        chain.run("stock", "receive", "mug@centro=12", "--document", "n1")
        chain.run("item", "change-unit", "mug", "--unit", "kg")
        chain.run("item", "rename", "mug", "olives")
        found = chain.run("item", "get", "mug", "--consistency", "linearizable")
        assert (found["item"]["sku"], found["item"]["aliases"], found["levels"][0]["onHand"]) == ("olives", ["mug"], "12.000"), found
        assert manager.post("/v1/items:rename", {"sku": "tea", "newSku": "mug"})["reason"] == "SKU_TAKEN"
        assert manager.post("/v1/items:change-unit", {"sku": "tea", "unit": "kg"})["reason"] == "UNIT_FIXED"
        assert manager.get("/v1/items/mug")["aliases"] == ["mug"]
        assert manager.get("/v1/products?sku=olives&consistency=linearizable")["products"][0]["aliases"] == ["mug"]
        assert chain.run("cluster", "verify")["isWell"]


@check
def an_agent_forwards_the_reversal_of_its_own_delivery(cluster: Cluster) -> None:
    estoque, note = Program(cluster), new_name("note")
    sku, location = new_item(estoque.node), new_location(estoque.node)
    with StoreAgent(cluster, location) as agent, grpc.insecure_channel(f"127.0.0.1:{agent.rpc_port}") as channel:
        def on_hand() -> Any:
            return http_ask(agent, f"/v1/items/{sku}").json.get("onHand")

        eventually(lambda: on_hand() == 0, 60, "the agent knows the item")
        till = Program(cluster)
        till.at = ("--node", f"127.0.0.1:{agent.rpc_port}")
        till("stock", "receive", f"{sku}@{location}=10", "--document", note)
        (entry,) = eventually(lambda: estoque("history", "--document", note)["entries"], 60, "the delivery is booked")
        request = purchasing_types_pb2.ReverseDeliveryRequest(
            request_id=new_id(), actor="till", entry=entry["sequence"], location_id=location, lines=[{"sku": sku, "ok": 9}])
        assert ledger_pb2_grpc.LedgerServiceStub(channel).ReverseDelivery(request, timeout=30).position
        eventually(lambda: on_hand() == 1, 60, "the agent has the reversal")
