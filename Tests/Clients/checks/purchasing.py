"""Suppliers, purchase orders and invoices, through the command line, HTTP and gRPC of real nodes."""
import csv
import io
import json
import secrets
from typing import Any

import grpc

from checks.access import grant
from checks.asking import new_id, new_item, new_location, new_name
from checks.backup import run
from checks.cluster import Cluster
from checks.http_reads import http_ask
from checks.order_commands import STORE, Program
from checks.parity import AsAdmin, bearer, post, with_roles
from checks.harness import check, eventually
from checks.store_agent import Link, StoreAgent
from estoque.v1 import books_pb2, books_pb2_grpc, purchasing_pb2, purchasing_pb2_grpc


def terms(order: Any) -> list[list[Any]]:
    return [[line[name] for name in ("ordered", "surplus", "received", "rejected", "cancelled", "open")] for line in order["lines"]]


@check
def a_buyer_orders_and_receives_pieces_and_kilos_on_the_command_line(cluster: Cluster) -> None:
    estoque, supplier, ham = Program(cluster), new_name("maker"), new_name("ham")
    tea, store = new_item(estoque.node), new_location(estoque.node)
    estoque("item", "upsert", ham, "--title", "Ham", "--price", "30", "--currency", "EUR", "--unit", "kg")
    estoque("supplier", "set", supplier, "--name", "Maker & Co", "--currency", "EUR", "--lead-days", "4", "--tolerance", "10")
    estoque("supplier", "item", supplier, tea, "--code", "T 24", "--pack", "12", "--cost", "10.00")
    reprice = ("supplier", "item", supplier, tea, "--cost", "11.00", "--request-id", new_name("cost"))
    estoque(*reprice)
    estoque("supplier", "item", supplier, tea, "--code", "T 25")
    # A request has only the given fields, so it can't undo another buyer's edit, and its retry is the same request.
    assert estoque(*reprice)["replayed"]
    (item,) = estoque("supplier", "items", supplier)["items"]
    assert (item["code"], item["packSize"], item["packCost"]) == ("T 25", 12, 1100), item

    number = estoque("purchase", "create", f"{tea}=1", "--from", supplier, "--to", store)["purchaseOrder"]["order"]
    draft = estoque("purchase", "edit", number, f"{tea}=24", f"{ham}=2,5:40.10")["purchaseOrder"]
    assert (draft["state"], draft["totalCost"]) == ("DRAFT", 6210), draft
    estoque("purchase", "place", number.lower(), "--expected", "2031-02-03")
    (listed,) = estoque("purchase", "list", "--state", "expected", "--to", store)["purchaseOrders"]
    assert (listed["order"], listed["expected"]) == (number, "2031-02-03"), listed

    assert "at most 2.750 kg more" in estoque("purchase", "receive", number, f"{ham}=2.751", code=1)
    assert "must be a whole number" in estoque("purchase", "receive", number, f"{tea}=1.5", code=2)
    estoque("purchase", "receive", number, f"{tea}=20:1", f"{ham}=2.7")
    assert "is PARTLY_RECEIVED" in estoque("purchase", "cancel", number, code=1)
    estoque("purchase", "close", number)
    closed = estoque("purchase", "get", number)["purchaseOrder"]
    assert terms(closed) == [[24, 0, 20, 1, 3, 0], ["2.500", "0.200", "2.700", "0.000", "0.000", "0.000"]], closed
    assert "2.700 kg" in estoque.text("purchase", "get", number)
    assert "PURCHASE_ORDER_NOT_FOUND" in estoque("purchase", "get", "PO999999", code=1)

    estoque("minmax", "set", f"{tea}=6:30", f"{ham}=0.5:3", "--at", store)
    estoque("minmax", "set", f"{tea}=0", "--at", store)
    assert [(one["sku"], one["minimum"]) for one in estoque("minmax", "list", "--at", store)["reorderPoints"]] == [(ham, "0.500")]


@check
def an_offline_agent_receives_purchase_orders_over_grpc_and_http_across_a_restart(cluster: Cluster) -> None:
    estoque, supplier, ham = Program(cluster), new_name("maker"), new_name("ham")
    tea, store = new_item(estoque.node), new_location(estoque.node)
    estoque("item", "upsert", ham, "--title", "Ham", "--price", "30", "--currency", "EUR", "--unit", "kg")
    estoque("supplier", "set", supplier, "--name", "Maker & Co", "--currency", "EUR", "--tolerance", "10")

    def place() -> str:
        created = estoque("purchase", "create", f"{tea}=20:98.76", f"{ham}=2.5", "--from", supplier, "--to", store, "--place")
        return str(created["purchaseOrder"]["order"])

    downloaded = place()
    with Link(estoque.node.rpc_port) as link, StoreAgent(cluster, store, ports=[link.port]) as agent:
        def listed(query: str = "") -> Any:
            return http_ask(agent, f"/v1/purchase-orders{query}").json

        def at_agent(*arguments: str, code: int = 0) -> Any:
            return run(cluster, "purchase", *arguments, "--node", f"127.0.0.1:{agent.rpc_port}", code=code)

        def receive(body: Any, key: str) -> Any:
            return post(agent, f"/v1/purchase-orders/{downloaded}/receive", body, {"idempotency-key": key})

        eventually(lambda: listed()["purchaseOrders"], 60, "the agent has downloaded the order")
        followed = place()
        eventually(lambda: len(listed()["purchaseOrders"]) == 2, 60, "the agent has followed the new order")
        link.cut()
        agent.kill()
        agent.start()
        key, body = new_id(), {"lines": [{"sku": tea, "ok": 12, "rejected": 1}, {"sku": ham, "ok": 1250}]}
        first = receive(body, key)
        assert first.status == 200, first.body
        agent.kill()
        agent.start()
        assert receive(body, key).json == first.json
        page = listed("?limit=1")
        assert [(one["open"], one["receivable"]) for one in page["purchaseOrders"][0]["lines"]] == [(7, 9), (1250, 1500)], page
        assert "cost" not in json.dumps(page).lower(), page
        assert [one["order"] for one in listed(f"?after={page['nextAfter']}")["purchaseOrders"]] == [followed]
        assert receive({"lines": [{"sku": tea, "ok": 10}]}, new_id()).json["reason"] == "EXCEEDS_ORDERED"

        assert [(one["order"], one["totalCost"]) for one in at_agent("list")["purchaseOrders"]] == [(followed, None), (downloaded, None)]
        assert "at most 1.500 kg more" in at_agent("receive", downloaded, f"{ham}=1.501", code=1)
        closed = at_agent("receive", downloaded, f"{ham}=1.4", "--close")["purchaseOrder"]
        assert terms(closed) == [[20, 0, 12, 1, 7, 0], ["2.500", "0.150", "2.650", "0.000", "0.000", "0.000"]], closed
        assert agent.sell(tea, 12).status == 200
        link.restore()
        eventually(lambda: http_ask(agent, "/v1/status").json["outboxDepth"] == 0, 60, "the agent has synced")
        assert terms(estoque("purchase", "get", downloaded)["purchaseOrder"]) == terms(closed)
        assert at_agent("receive", followed)["purchaseOrder"]["state"] == "CLOSED"


@check
def a_store_sees_its_own_purchase_orders_and_the_journal_shows_no_costs(cluster: Cluster) -> None:
    with with_roles(cluster, "purchasing") as (node, admin):
        sku, mine, theirs, token = new_item(admin), new_location(admin), new_location(admin), secrets.token_hex(16)
        grant(admin, "shop", STORE, [mine], token)

        def write(path: str, body: Any, by: str = node.token, status: int = 200) -> Any:
            answer = post(node, path, body, {"idempotency-key": new_id(), **bearer(by)})
            assert answer.status == status, answer.body
            return answer.json

        def read(target: str, by: str = node.token) -> Any:
            answer = http_ask(node, f"{target}&consistency=linearizable", headers=bearer(by))
            assert answer.status == 200, answer.body
            return answer

        write("/v1/suppliers:upsert", {"supplier": "maker", "name": "=Maker", "currency": "EUR"})
        for location in (mine, theirs):
            invoice = {"key": f"key-{location}", "supplier": "maker", "location": location, "currency": "EUR",
                       "lines": [{"sku": sku, "quantity": 24, "cost": 987654, "code": "T", "packSize": 12}]}
            write("/v1/invoices", invoice)
        assert write("/v1/invoices", invoice, status=409)["reason"] == "INVOICE_EXISTS"
        assert "must be a date" in write("/v1/purchase-orders/PO1/update", {"expected": "2031-02-30"}, status=400)["detail"]
        assert write("/v1/purchase-orders/PO2/receive", {"location": mine}, token, 404)["reason"] == "PURCHASE_ORDER_NOT_FOUND"
        received = write("/v1/purchase-orders/PO1/receive", {"location": mine, "lines": [{"sku": sku, "ok": 5}]}, token)

        (order,) = read("/v1/purchase-orders?state=all", token).json["purchaseOrders"]
        assert terms(order) == terms(received["purchaseOrder"]) == [[24, 0, 5, 0, 0, 19]], order
        assert (order["lines"][0]["code"], order["lines"][0]["packSize"]) == ("T", 12), order
        assert read("/v1/purchase-orders?order=PO2", token).json["purchaseOrders"] == []
        assert [one["order"] for one in read("/v1/invoices?page_size=9", token).json["invoices"]] == ["PO1"]
        rows = list(csv.DictReader(io.StringIO(read("/v1/purchase-orders?format=csv").body.decode("utf-8-sig"))))
        cells = [(row["order"], row["cost"], row["supplierName"]) for row in rows]
        assert cells == [("PO2", "9876.54", "'=Maker"), ("PO1", "9876.54", "'=Maker")], rows

        shop = purchasing_pb2_grpc.PurchasingServiceStub(grpc.intercept_channel(node.channel, AsAdmin(token)))
        assert [one.order for one in shop.ListPurchaseOrders(purchasing_pb2.ListPurchaseOrdersRequest(), timeout=15).orders] == ["PO1"]

        # Released clients read a journal row only if they know its result.
        request = books_pb2.ListHistoryRequest(document="PO1", min_position=received["position"])
        entries = books_pb2_grpc.BookServiceStub(admin.channel).ListHistory(request, timeout=15).entries
        assert [(one.kind, one.answer.WhichOneof("result"), one.answer.purchase_order.order) for one in entries] == [
            ("RECEIVE_PURCHASE", "done", "PO1"), ("BOOK_INVOICE", "done", "PO1")], entries
        lines = [one.answer.purchase_order.lines[0] for one in entries]
        assert not any(line.cost or line.invoiced_cost or line.due_cost for line in lines), lines
        history = http_ask(node, "/v1/movements?document=PO1", headers=bearer(node.token)).json
        assert len(history["entries"]) == 2 and "cost" not in json.dumps(history).lower(), history
