"""Who may do what: every method and route, by every role, at one's own place and at another's."""
import contextlib
import hashlib
import http.client
import json
import queue
import secrets
import ssl
import subprocess
import types

import grpc
from google.protobuf import message_factory

from estoque.v1 import (access_pb2, access_pb2_grpc, books_pb2, cluster_pb2, commands_pb2, ledger_pb2, orders_pb2,
                        purchasing_pb2, purchasing_types_pb2, reads_pb2, store_types_pb2, stores_pb2, types_pb2)
from estoque.v1 import cost_pb2, counting_pb2, measures_pb2, reordering_pb2
from checks.apart import Folders, apart, fetch
from checks.asking import ask, line, make, make_store, new_id, new_item, new_location, taken_apart
from checks.harness import check, eventually

#: In the order of their numbers in the API.
ROLES = ("admin", "operator", "store", "channel", "reader", "manager", "cashier")
ADMIN = {"admin"}
MANAGERS = {"admin", "manager"}
OPERATIONS = {"admin", "operator"}
BOOKS = {"admin", "operator", "manager", "store"}
HOLDS = {"admin", "operator", "manager", "store", "channel"}
ALL = set(ROLES)
SHOP = {"admin", "manager", "store"}
AGENTS = {"admin", "store"}
CARTS = {"admin", "manager", "store", "channel"}

DENIED = (grpc.StatusCode.UNAUTHENTICATED, grpc.StatusCode.PERMISSION_DENIED)
STREAMS = ("WatchChanges", "Verify", "Backup", "GetStockValue", "GetCosts")
SERVICES = [module.DESCRIPTOR.services_by_name[name] for module, name in (
    (ledger_pb2, "LedgerService"), (reads_pb2, "StockService"), (books_pb2, "BookService"),
    (stores_pb2, "StoreService"), (cluster_pb2, "ClusterService"), (access_pb2, "AccessService"),
    (purchasing_pb2, "PurchasingService"), (orders_pb2, "OrderService"), (cost_pb2, "CostService"),
    (measures_pb2, "MeasureService"), (reordering_pb2, "ReorderService"), (counting_pb2, "CountService"))]


def tried(kind, /, **fields):
    """A command that is only asked about, so that every role can ask the same."""
    return make(kind, validate_only=True, **fields)


def tried_store(kind, /, **fields):
    return make_store(kind, validate_only=True, **fields)


def tried_purchasing(kind, /, **fields):
    return getattr(purchasing_types_pb2, kind + "Request")(request_id=new_id(), actor="checks", validate_only=True, **fields)


def lines(place):
    return [line(place.sku, place.location, 1)]


def items(place):
    return [commands_pb2.ItemLine(sku=place.sku, quantity=1)]


def reserve(place):
    return tried("Reserve", reservation_id=new_id(), ttl_ms=60_000, lines=lines(place),
                 owner=types_pb2.Owner(kind=1, reference="ada"))


def sale(place):
    return tried("Sell", lines=lines(place))


def in_batch(place):
    return commands_pb2.Command(sell=sale(place))


# Whoever may, and how it is asked at a place. Where that makes a difference, a store may only at its own.
METHODS = {
    "UpsertItem": (MANAGERS, lambda p: tried("UpsertItem", sku=p.sku, title="Tea", state=1)),
    "UpsertLocation": (MANAGERS, lambda p: tried("UpsertLocation", location_id=p.location, kind=1, state=1)),
    "Receive": (SHOP, lambda p: tried("Receive", lines=lines(p))),
    "Adjust": (SHOP, lambda p: tried("Adjust", lines=lines(p), reason="found")),
    "Sell": (SHOP, sale),
    "Reserve": (CARTS, reserve),
    "Extend": (CARTS, lambda p: tried("Extend", reservation_id=p.hold, ttl_ms=60_000)),
    "Confirm": (CARTS, lambda p: tried("Confirm", reservation_id=p.hold)),
    "Fulfill": (SHOP, lambda p: tried("Fulfill", reservation_id=p.hold)),
    "Release": (CARTS, lambda p: tried("Release", reservation_id=p.hold)),
    "MarkPaid": (SHOP, lambda p: tried("MarkPaid", reservation_id=p.hold, payment_reference="pi_1")),
    "RefundOrder": (SHOP, lambda p: tried("RefundOrder", reservation_id=p.hold, refund_id="re_1")),
    "WaiveBalance": (SHOP, lambda p: tried("WaiveBalance", reservation_id=p.hold)),
    "TakeBackPayment": (SHOP, lambda p: tried("TakeBackPayment", reservation_id=p.hold, waiver=True)),
    "RenameItem": (MANAGERS, lambda p: tried("RenameItem", sku="none", new_sku="other")),
    "ChangeUnit": (MANAGERS, lambda p: tried("ChangeUnit", sku="none", unit="kg", decimals=3)),
    "MoveOrder": (MANAGERS, lambda p: tried("MoveOrder", reservation_id=p.hold, destination_location_id=p.neighbour)),
    "ReportMissing": (SHOP, lambda p: tried("ReportMissing", reservation_id=p.hold, lines=lines(p))),
    "MarkUnavailable": (SHOP, lambda p: tried("MarkUnavailable", lines=lines(p), reason="torn")),
    "WriteOff": (SHOP, lambda p: tried("WriteOff", lines=lines(p), reason="torn")),
    "SetStockPolicy": (SHOP, lambda p: tried("SetStockPolicy", sku=p.sku, location_id=p.location, safety_stock=1)),
    "SetOpeningCost": (MANAGERS, lambda p: tried("SetOpeningCost", lines=[
        {"sku": p.sku, "location_id": p.location, "cost": {"amount": 100, "currency": "EUR"}}])),
    "GetStockValue": (BOOKS, lambda p: cost_pb2.GetStockValueRequest()),
    "GetCosts": (BOOKS, lambda p: cost_pb2.GetCostsRequest()),
    "Return": (SHOP, lambda p: tried("Return", sale_id="none", lines=[
        commands_pb2.ReturnLine(sku=p.sku, sold_at_location_id=p.location, quantity=1)], disposition=1)),
    "Count": (SHOP, lambda p: tried("Count", lines=[
        commands_pb2.CountLine(sku=p.sku, location_id=p.location, counted=1, book=1)])),
    "CreateTransfer": (SHOP, lambda p: tried(
        "CreateTransfer", transfer_id=new_id(), from_location_id=p.location, to_location_id=p.neighbour,
        lines=items(p))),
    "ShipTransfer": (SHOP, lambda p: tried("ShipTransfer", transfer_id=p.outgoing)),
    "ReceiveTransfer": (SHOP, lambda p: tried("ReceiveTransfer", transfer_id=p.incoming)),
    "CancelTransfer": (SHOP, lambda p: tried("CancelTransfer", transfer_id=p.outgoing, reason="no")),
    "SetOffer": (SHOP, lambda p: tried("SetOffer", sku=p.sku, location_id=p.location)),
    "SetSupplier": (MANAGERS, lambda p: tried_purchasing("SetSupplier", supplier_id="none")),
    "CreatePurchaseOrder": (MANAGERS, lambda p: tried_purchasing(
        "CreatePurchaseOrder", supplier_id="none", location_id=p.location, lines=[{"sku": p.sku, "quantity": 1}])),
    "UpdatePurchaseOrder": (MANAGERS, lambda p: tried_purchasing("UpdatePurchaseOrder", order="PO1", action=1)),
    "ReceivePurchase": (SHOP, lambda p: tried_purchasing("ReceivePurchase", order="PO1", location_id=p.location)),
    "BookInvoice": (MANAGERS, lambda p: tried_purchasing(
        "BookInvoice", key="k", supplier_id="none", location_id=p.location, currency="EUR",
        lines=[{"sku": p.sku, "quantity": 1, "pack_size": 1}])),
    "ReverseDelivery": (SHOP, lambda p: tried_purchasing("ReverseDelivery", order="PO1", location_id=p.location)),
    "CorrectCost": (MANAGERS, lambda p: tried_purchasing(
        "CorrectCost", order="PO1", location_id=p.location, currency="EUR", lines=[{"sku": p.sku, "quantity": 1, "cost": 1}])),
    "TakeBackInvoice": (MANAGERS, lambda p: tried_purchasing("TakeBackInvoice", key="k")),
    "SetReorderPoints": (SHOP, lambda p: tried_purchasing("SetReorderPoints", points=[{"sku": p.sku, "location_id": p.location}])),
    "ListSuppliers": (BOOKS, lambda p: purchasing_pb2.ListSuppliersRequest()),
    "ListSupplierItems": (BOOKS, lambda p: purchasing_pb2.ListSupplierItemsRequest()),
    "ListPurchaseOrders": (BOOKS, lambda p: purchasing_pb2.ListPurchaseOrdersRequest()),
    "ListInvoices": (BOOKS, lambda p: purchasing_pb2.ListInvoicesRequest()),
    "ListSuggestions": (BOOKS, lambda p: reordering_pb2.ListSuggestionsRequest()),
    "GetCountLists": (BOOKS, lambda p: counting_pb2.GetCountListsRequest(location_id=p.location)),
    "GetMinimums": (BOOKS, lambda p: reordering_pb2.GetMinimumsRequest(levels=[{"sku": p.sku, "location_id": p.location}])),
    "ListReorderPoints": (BOOKS, lambda p: purchasing_pb2.ListReorderPointsRequest()),
    "AtomicBatch": (SHOP, lambda p: tried("AtomicBatch", commands=[
        commands_pb2.Command(sell=commands_pb2.SellRequest(lines=lines(p)))])),
    "Batch": (SHOP, lambda p: commands_pb2.BatchRequest(commands=[in_batch(p)])),
    "Session": (SHOP, lambda p: commands_pb2.SessionRequest(commands=[
        commands_pb2.TaggedCommand(tag=1, command=in_batch(p))])),
    "GetItem": (ALL, lambda p: reads_pb2.GetItemRequest(sku=p.sku)),
    "GetLocation": (ALL, lambda p: reads_pb2.GetLocationRequest(location_id=p.location)),
    "GetStockLevel": (ALL, lambda p: reads_pb2.GetStockLevelRequest(sku=p.sku, location_id=p.location)),
    "BatchGetStockLevels": (ALL, lambda p: reads_pb2.BatchGetStockLevelsRequest(levels=[{"sku": p.sku, "location_id": p.location}])),
    "BatchGetItems": (ALL, lambda p: reads_pb2.BatchGetItemsRequest(skus=[p.sku])),
    "GetAvailability": (ALL, lambda p: reads_pb2.GetAvailabilityRequest(skus=[p.sku])),
    "GetOnlineStock": (BOOKS, lambda p: reads_pb2.GetOnlineStockRequest(skus=[p.sku])),
    "GetReservation": (HOLDS, lambda p: reads_pb2.GetReservationRequest(reservation_id=p.hold)),
    "GetSale": (BOOKS, lambda p: reads_pb2.GetSaleRequest(sale_id="none")),
    "GetTransfer": (BOOKS, lambda p: reads_pb2.GetTransferRequest(transfer_id=p.outgoing)),
    "GetOffer": (ALL, lambda p: reads_pb2.GetOfferRequest(sku=p.sku, location_id=p.location)),
    "GetMeasures": (ALL, lambda p: measures_pb2.GetMeasuresRequest(skus=[p.sku])),
    "ListHistory": (BOOKS, lambda p: books_pb2.ListHistoryRequest(sku=p.sku)),
    "GetStockAsOf": (ALL, lambda p: books_pb2.GetStockAsOfRequest(sku=p.sku, position=1)),
    "SearchItems": (ALL, lambda p: books_pb2.SearchItemsRequest(text="tea")),
    "ListTable": (BOOKS, lambda p: books_pb2.ListTableRequest(table=4)),
    "WatchChanges": (BOOKS, lambda p: books_pb2.WatchChangesRequest()),
    "Verify": (OPERATIONS, lambda p: books_pb2.VerifyRequest()),
    "Backup": (OPERATIONS, lambda p: books_pb2.BackupRequest()),
    "ReadVolume": (OPERATIONS, lambda p: books_pb2.ReadVolumeRequest()),
    "RegisterStore": (AGENTS, lambda p: tried_store("RegisterStore", location_id=p.location, instance="till")),
    "SubmitFacts": (AGENTS, lambda p: make_store(
        "SubmitFacts", location_id=p.location, epoch=1, first_sequence=1, previous_hash=bytes(32))),
    "GrantAllotment": (AGENTS, lambda p: tried_store("GrantAllotment", location_id=p.location, epoch=1, lines=items(p))),
    "RecallAllotment": (MANAGERS, lambda p: tried_store("RecallAllotment", location_id=p.location, lines=items(p))),
    "RevokeAllotment": (ADMIN, lambda p: tried_store("RevokeAllotment", location_id=p.location, reason="lost")),
    "ResolveConflict": (MANAGERS, lambda p: tried_store(
        "ResolveConflict", conflict_id="5-100000001-0-0", decision=1, reason="seen")),
    "ReplayFact": (ADMIN, lambda p: tried_store(
        "ReplayFact", mark=store_types_pb2.FactMark(location_id=p.location, epoch=1, sequence=1), reason="read")),
    "ListStores": (BOOKS, lambda p: stores_pb2.ListStoresRequest()),
    "ListConflicts": (BOOKS, lambda p: stores_pb2.ListConflictsRequest()),
    "ListQuarantined": (BOOKS, lambda p: stores_pb2.ListQuarantinedRequest()),
    "ListAllotments": (BOOKS, lambda p: stores_pb2.ListAllotmentsRequest(location_id=p.location)),
    "ListStoreRows": (BOOKS, lambda p: stores_pb2.ListStoreRowsRequest(location_id=p.location, table=1)),
    "GetStatus": (ALL, lambda p: cluster_pb2.GetStatusRequest()),
    "GetDigest": (OPERATIONS, lambda p: cluster_pb2.GetDigestRequest()),
    "AddMember": (ADMIN, lambda p: cluster_pb2.AddMemberRequest()),
    "RemoveMember": (ADMIN, lambda p: cluster_pb2.RemoveMemberRequest(node_id="none")),
    "ReplaceMember": (ADMIN, lambda p: cluster_pb2.ReplaceMemberRequest(node_id="none", new_node_id="nobody")),
    "PromoteMember": (ADMIN, lambda p: cluster_pb2.PromoteMemberRequest(node_id="none")),
    "DemoteMember": (ADMIN, lambda p: cluster_pb2.DemoteMemberRequest(node_id="none")),
    "TransferLeadership": (ADMIN, lambda p: cluster_pb2.TransferLeadershipRequest(node_id="none")),
    "SetAccess": (ADMIN, lambda p: access_pb2.SetAccessRequest(
        request_id=new_id(), actor="checks", name="x", role=5, validate_only=True)),
    "SetRetention": (ADMIN, lambda p: books_pb2.SetRetentionRequest(
        request_id=new_id(), actor="checks", days=90, validate_only=True)),
    "SetSettings": (ADMIN, lambda p: books_pb2.SetSettingsRequest(request_id=new_id(), actor="checks", currency="", validate_only=True)),
    "GetSettings": (BOOKS, lambda p: books_pb2.GetSettingsRequest()),
    "GetRetention": (OPERATIONS, lambda p: books_pb2.GetRetentionRequest()),
    "ListAccess": (OPERATIONS, lambda p: access_pb2.ListAccessRequest()),
    "ListStoreAccess": (AGENTS, lambda p: access_pb2.ListStoreAccessRequest(location_id=p.location)),
    "ConnectTill": (set(), lambda p: access_pb2.ConnectTillRequest(location_id=p.location, code="no-such-code-exists", token_digest=bytes(32))),
    "FindSale": (BOOKS, lambda p: orders_pb2.FindSaleRequest(number="none")),
    "SearchOrders": (BOOKS, lambda p: orders_pb2.SearchOrdersRequest(text="nobody")),
    "DecideOrder": (MANAGERS, lambda p: tried("DecideOrder", reservation_id=p.hold)),
    "BookPaidOrder": (SHOP, lambda p: orders_pb2.BookPaidOrderRequest(
        request_id=new_id(), actor="checks", source="market", number=new_id(), payment_reference="pi_1", validate_only=True,
        lines=[{"sku": p.sku, "location_id": p.location, "quantity": 1, "price": {"amount": 250, "currency": "EUR"}}])),
    "SetOrderPolicy": (ADMIN, lambda p: orders_pb2.SetOrderPolicyRequest(request_id=new_id(), actor="checks", validate_only=True)),
    "GetOrderPolicy": (BOOKS, lambda p: orders_pb2.GetOrderPolicyRequest()),
    "ExportCustomer": (OPERATIONS, lambda p: orders_pb2.ExportCustomerRequest(customer={"contact": "nobody@example.com"})),
    "EraseCustomer": (MANAGERS, lambda p: orders_pb2.EraseCustomerRequest(actor="checks", customer={"contact": "nobody@example.com"})),
    "EraseRecipients": (MANAGERS, lambda p: orders_pb2.EraseRecipientsRequest(
        request_id=new_id(), actor="checks", orders=["none"], validate_only=True)),
}

ROUTES = {
    "/v1/items": ALL, "/v1/items/{sku}": ALL, "/v1/items/{sku}/locations": ALL, "/v1/locations": ALL,
    "/v1/locations/{location}": ALL, "/v1/availability?sku={sku}": ALL, "/v1/stock/{location}/{sku}": ALL,
    "/v1/offers/{location}/{sku}": ALL, "/v1/changes:poll?wait=0": ALL, "/v1/reservations/{hold}": HOLDS,
    "/v1/transfers/{outgoing}": BOOKS, "/v1/sales/none": BOOKS, "/v1/movements": BOOKS, "/v1/stores": BOOKS,
    "/v1/stores/{location}": BOOKS, "/v1/conflicts": BOOKS, "/v1/cluster": OPERATIONS, "/metrics": OPERATIONS,
    "/v1/stock/{location}/{sku}?as_of=1": ALL, "/v1/reports/stock-value": BOOKS, "/v1/reports/costs": BOOKS,
    "/v1/suppliers": BOOKS, "/v1/supplier-items": BOOKS, "/v1/purchase-orders?state=all": BOOKS, "/v1/invoices?key=k": BOOKS,
    "/v1/reorder-points?sku={sku}": BOOKS, "/v1/count-list?location={location}": BOOKS,
    "/v1/orders/none": BOOKS, "/v1/sales:find?number=none": BOOKS, "/v1/order-policy": BOOKS, "/v1/settings": BOOKS, "/v1/access": OPERATIONS,
}


def shelf(place, **more):
    """A body about one unit at a place."""
    return {"location": place.location, "lines": [{"sku": place.sku, "quantity": 1}], **more}


# What is written over HTTP, in an order in which it can be done.
WRITES = {
    "/v1/sales": (SHOP, shelf),
    "/v1/receipts": (SHOP, shelf),
    "/v1/returns": (SHOP, lambda p: shelf(p, sale="none")),
    "/v1/counts": (SHOP, lambda p: {
        "location": p.location, "lines": [{"sku": p.sku, "counted": 1, "book": 1}]}),
    "/v1/count-list/counts": (SHOP, lambda p: {"location": p.location, "sku": p.sku, "attempt": "none", "counted": 1}),
    "/v1/damage": (SHOP, shelf),
    "/v1/write-offs": (SHOP, lambda p: shelf(p, reason="torn")),
    "/v1/adjustments": (SHOP, lambda p: shelf(p, reason="found")),
    "/v1/prices": (SHOP, lambda p: {"location": p.location, "sku": p.sku, "price": None}),
    "/v1/reservations/{hold}/mark-paid": (SHOP, lambda p: {"payment": "pi_1"}),
    "/v1/reservations/{hold}/confirm": (SHOP, lambda p: {"lineTotals": [
        {"sku": "none", "location": p.location, "total": {"amount": 1, "currency": "EUR"}}]}),
    "/v1/reservations/{hold}/refund": (SHOP, lambda p: {"refundId": "re_1"}),
    "/v1/reservations/{hold}/waive": (SHOP, lambda p: {}),
    "/v1/reservations/{hold}/take-back": (SHOP, lambda p: {"waiver": True}),
    "/v1/reservations/{hold}/move": (MANAGERS, lambda p: {"destination": p.neighbour}),
    "/v1/reservations/{hold}/decide": (MANAGERS, lambda p: {}),
    "/v1/reservations/{hold}/report-missing": (SHOP, lambda p: {"lines": [{"sku": p.sku, "location": p.location, "quantity": 1}]}),
    "/v1/pickups/{hold}/fulfill": (SHOP, lambda p: {}),
    "/v1/transfers": (SHOP, lambda p: {
        "transfer": new_id(), "from": p.location, "to": p.neighbour, "lines": [{"sku": p.sku, "quantity": 1}]}),
    "/v1/transfers/{outgoing}/ship": (SHOP, lambda p: {}),
    "/v1/transfers/{incoming}/arrive": (SHOP, lambda p: {}),
    "/v1/items:upsert": (MANAGERS, lambda p: {"sku": p.sku, "title": "Tea"}),
    "/v1/locations:upsert": (MANAGERS, lambda p: {"location": p.location, "name": "Lisbon"}),
    "/v1/orders": (SHOP, lambda p: {"source": "market", "number": new_id(), "payment": "pi_1", "lines": [
        {"sku": p.sku, "location": p.location, "quantity": 1, "price": {"amount": 250, "currency": "EUR"}}]}),
    "/v1/settings:set": (ADMIN, lambda p: {"currency": ""}),
    "/v1/order-policy:set": (ADMIN, lambda p: {"unpaidMinutes": 0, "recipientDays": 0}),
    "/v1/opening-costs": (MANAGERS, lambda p: {"lines": [{"sku": p.sku, "location": p.location, "cost": {"amount": 100, "currency": "EUR"}}]}),
    "/v1/stock-policies": (SHOP, lambda p: {"location": p.location, "sku": p.sku, "safetyStock": 1}),
    "/v1/transfers/{outgoing}/cancel": (SHOP, lambda p: {}),
    "/v1/reservations/{hold}/cancel": (SHOP, lambda p: {}),
    "/v1/suppliers:upsert": (MANAGERS, lambda p: {"supplier": "none"}),
    "/v1/purchase-orders": (MANAGERS, lambda p: shelf(p, supplier="none")),
    "/v1/purchase-orders/PO1/update": (MANAGERS, lambda p: {"action": "PLACE"}),
    "/v1/purchase-orders/PO1/receive": (SHOP, lambda p: {"location": p.location}),
    "/v1/invoices": (MANAGERS, lambda p: {
        "key": "k", "supplier": "none", "location": p.location, "currency": "EUR", "lines": [{"sku": p.sku, "quantity": 1, "cost": 1}]}),
    "/v1/deliveries:reverse": (SHOP, lambda p: {"order": "PO1", "location": p.location}),
    "/v1/deliveries:correct-cost": (MANAGERS, lambda p: {
        "order": "PO1", "location": p.location, "currency": "EUR", "lines": [{"sku": p.sku, "quantity": 1, "cost": 1}]}),
    "/v1/invoices:take-back": (MANAGERS, lambda p: {"key": "k"}),
    "/v1/items:rename": (MANAGERS, lambda p: {"sku": "none", "newSku": "other"}),
    "/v1/items:change-unit": (MANAGERS, lambda p: {"sku": "none", "unit": "kg"}),
    "/v1/invoices:check": (MANAGERS, lambda p: {"xml": "PGEvPg=="}),
    "/v1/invoices:import": (MANAGERS, lambda p: {"xml": "PGEvPg=="}),
    "/v1/reorder-points": (SHOP, lambda p: {"points": [{"sku": p.sku, "location": p.location, "minimum": 0, "maximum": 0}]}),
    "/v1/batches": (SHOP, lambda p: {"writes": [{"path": "/v1/receipts", "body": shelf(p)}]}),
    "/v1/conflicts/5-100000001-0-0/resolve": (MANAGERS, lambda p: {"decision": "DISMISS", "reason": "seen"}),
    "/v1/access:grant": (ADMIN, lambda p: {"name": "x", "role": "reader"}),
    "/v1/till-codes": (ADMIN, lambda p: {"location": p.location}),
    "/v1/access:revoke": (ADMIN, lambda p: {"name": "x"}),
    "/v1/orders:search": (BOOKS, lambda p: {"text": "nobody"}),
    "/v1/customers:export": (OPERATIONS, lambda p: {"contact": "nobody@example.com"}),
    "/v1/customers:erase": (MANAGERS, lambda p: {"contact": "nobody@example.com"}),
}
PUBLIC = ("/livez", "/readyz", "/", "/ops", "/office", "/docs", "/openapi.json", "/assets/base.css")


def called(channel, service, method, request, token):
    """The failure of a call, or None when its caller was let in."""
    descriptor = service.methods_by_name[method]
    kind = message_factory.GetMessageClass(descriptor.output_type)
    path = f"/{service.full_name}/{method}"
    options = {"timeout": 15, "metadata": [("authorization", f"Bearer {token}")] if token else None}
    coding = {"request_serializer": type(request).SerializeToString, "response_deserializer": kind.FromString}
    try:
        if method == "Session":
            answer = next(channel.stream_stream(path, **coding)(iter([request]), **options))
        elif method in STREAMS:
            stream = channel.unary_stream(path, **coding)(request, **options)
            answer = next(stream)
            stream.cancel()
        else:
            answer = channel.unary_unary(path, **coding)(request, **options)
    except grpc.RpcError as error:
        return taken_apart(error) if error.code() in DENIED else None
    problems = [one.problem for one in getattr(answer, "answers", ())]
    codes = [code for code in DENIED if any(one.code == code.value[0] for one in problems)]
    return types.SimpleNamespace(code=codes[0], reason=problems[0].reason) if codes else None


@contextlib.contextmanager
def closed(cluster, name, more=lambda node: ()):
    """Three nodes with TLS and roles, and `more` settings; their admin token is known."""
    folders = Folders(cluster, name)
    folders.nodes()
    token = "estoque-" + secrets.token_hex(32)

    def settings(node):
        data = node.directory / node.name
        data.mkdir(exist_ok=True)
        (data / "admin.token").write_text(token)
        return folders.settings(node, "--access", "roles", *more(node))

    admin = grpc.composite_channel_credentials(
        grpc.ssl_channel_credentials(folders.read("till/authority.pem")), grpc.access_token_call_credentials(token))
    with apart(cluster, settings, admin) as own:
        own.admin_token, own.folders, own.settings = token, folders, settings
        yield own


def grant(node, name, role, locations=(), token=""):
    stub = access_pb2_grpc.AccessServiceStub(node.channel)
    digest = hashlib.sha256(token.encode()).digest() if token else b""
    return stub.SetAccess(access_pb2.SetAccessRequest(
        request_id=new_id(), actor="checks", name=name, role=role, location_ids=locations, token_digest=digest),
        timeout=15)


def places(node):
    """Two locations with goods, a hold at each, and a transfer in each direction."""
    sku = new_item(node)
    both = [types.SimpleNamespace(sku=sku, location=new_location(node), hold=new_id()) for _ in range(2)]
    for one, other in zip(both, reversed(both)):
        one.neighbour = other.location
        ask(node, "Receive", lines=[line(sku, one.location, 100)])
        ask(node, "Reserve", reservation_id=one.hold, ttl_ms=600_000, lines=lines(one),
            owner=types_pb2.Owner(kind=1, reference="ada"))
        one.outgoing = other.incoming = new_id()
        ask(node, "CreateTransfer", transfer_id=one.outgoing, from_location_id=one.location,
            to_location_id=other.location, lines=items(one))
    return both


@check
def every_method_and_route_is_for_those_roles_alone(cluster):
    with closed(cluster, "roles") as own:
        node, follower = own.leader(), own.followers()[0]
        mine, theirs = places(node)
        tokens = {role: secrets.token_hex(16) for role in ROLES}
        for number, role in enumerate(ROLES, 1):
            grant(node, f"the-{role}", number, [mine.location] if role in ("store", "cashier") else (), tokens[role])
        named = {method for service in SERVICES for method in service.methods_by_name}
        assert named == set(METHODS), f"without a row, or without a method: {named ^ set(METHODS)}"

        plain = grpc.ssl_channel_credentials(own.folders.read("till/authority.pem"))
        with grpc.secure_channel(f"127.0.0.1:{follower.rpc_port}", plain) as channel:
            eventually(lambda: not called(channel, SERVICES[1], "GetItem", reads_pb2.GetItemRequest(sku="x"),
                                          tokens["reader"]), 10, "the follower knows the grants")
            wrong = []
            for service in SERVICES:
                for method in service.methods_by_name:
                    allowed, request = METHODS[method]
                    for role in (None, *ROLES):
                        for place in (mine, theirs):
                            failure = called(channel, service, method, request(place), tokens.get(role))
                            reason = failure and failure.reason
                            expected = None if role in allowed else "ROLE"
                            if role is None or method == "ConnectTill":
                                expected = "UNAUTHENTICATED"
                            elif role == "store" and method != "CreateTransfer" and place is theirs and (
                                    allowed in (SHOP, AGENTS, CARTS) or method == "GetCountLists"):
                                expected = "STORE_SCOPE"
                            if reason != expected:
                                wrong.append((method, role, "own" if place is mine else "other", reason, expected))
            assert not wrong, wrong

        # The requests share a connection, because a thousand TLS handshakes take a debug build more than a minute.
        trusted = ssl.create_default_context(cafile=own.folders.directory / "till/authority.pem")
        connection = http.client.HTTPSConnection("127.0.0.1", follower.http_port, timeout=10, context=trusted)

        def send(path, role=None, body=None):
            headers = {"Authorization": f"Bearer {tokens[role]}"} if role else {}
            if body:
                headers |= {"Content-Type": "application/json", "Idempotency-Key": new_id()}
            connection.request("POST" if body else "GET", path, body, headers)
            response = connection.getresponse()
            return response.status, response.read()

        wrong = []
        for route, allowed in ROUTES.items():
            for role in (None, *ROLES):
                code, _ = send(route.format(**vars(mine)), role)
                expected = 401 if role is None else None if role in allowed else 403
                if (code if code in (401, 403) else None) != expected:
                    wrong.append((route, role, code, expected))
        described = json.loads(send("/openapi.json")[1])["paths"]
        shops = {path for path, methods in described.items() if {"Shops", "Orders", "Back office"} & {*methods.get("post", {}).get("tags", ())}
                 and not path.startswith("/v1/imports")}
        assert len(shops) == len(WRITES), f"without a row, or without a route: {shops}, {set(WRITES)}"
        for route, (allowed, body) in WRITES.items():
            for role in (None, *ROLES):
                for place in (mine, theirs):
                    answer = json.loads(send(route.format(**vars(place)), role, json.dumps(body(place)))[1])
                    reason = answer.get("reason")
                    expected = "ROLE"
                    if role is None:
                        expected = "UNAUTHENTICATED"
                    elif role in allowed:
                        # The other store's transfer goes to this one, which may request it.
                        is_foreign = place is theirs and allowed is SHOP and route != "/v1/transfers"
                        expected = "STORE_SCOPE" if role == "store" and is_foreign else None
                    if (reason if reason in ("UNAUTHENTICATED", "ROLE", "STORE_SCOPE") else None) != expected:
                        wrong.append((route, role, "own" if place is mine else "other", answer, expected))
        wrong += [(path, code) for path in PUBLIC if (code := send(path)[0]) != 200]
        connection.close()
        assert not wrong, wrong


@check
def what_is_taken_from_somebody_is_taken_on_every_node_and_from_open_sessions(cluster):
    with closed(cluster, "revoked") as own:
        node = own.leader()
        mine, _ = places(node)
        token = secrets.token_hex(16)
        grant(node, "till", 3, [mine.location], token)
        # By its certificate the same name needs no token.
        known = own.folders.credentials()
        for other in own.followers():
            with grpc.secure_channel(f"127.0.0.1:{other.rpc_port}", known) as channel:
                eventually(lambda: not called(channel, SERVICES[0], "Sell", sale(mine), None), 10,
                           "a sale by certificate")
        roots = grpc.ssl_channel_credentials(own.folders.read("till/authority.pem"))
        with contextlib.ExitStack() as stack:
            channels = [stack.enter_context(grpc.secure_channel(f"127.0.0.1:{one.rpc_port}", roots))
                        for one in own.nodes]
            for channel in channels:
                eventually(lambda: not called(channel, SERVICES[0], "Sell", sale(mine), token), 10, "a sale by token")
            requests = queue.SimpleQueue()
            session = channels[0].stream_stream(
                "/estoque.v1.LedgerService/Session",
                request_serializer=commands_pb2.SessionRequest.SerializeToString,
                response_deserializer=commands_pb2.SessionResponse.FromString,
            )(iter(requests.get, None), metadata=[("authorization", f"Bearer {token}")], timeout=30)

            def reason():
                """Why the open session doesn't sell; empty when it does."""
                requests.put(commands_pb2.SessionRequest(commands=[
                    commands_pb2.TaggedCommand(tag=1, command=in_batch(mine))]))
                return next(session).answers[0].problem.reason

            assert reason() == ""
            grant(node, "till", 0)
            eventually(lambda: reason() == "UNAUTHENTICATED", 10, "the session sells no more")
            requests.put(None)
            for channel in channels:
                eventually(lambda: called(channel, SERVICES[0], "Sell", sale(mine), token), 10,
                           "nobody knows the token")


@check
def a_browser_signs_in_once_and_strangers_see_what_they_may(cluster):
    with closed(cluster, "browser") as own:
        node = own.leader()
        sku = new_item(node)
        trusted = ("--cacert", str(own.folders.directory / "till/authority.pem"))
        assert json.loads(fetch(node, *trusted, path="/v1/items")[1])["reason"] == "UNAUTHENTICATED"
        grant(node, "anonymous", 5)
        assert json.loads(fetch(node, *trusted, path=f"/v1/items/{sku}")[1])["sku"] == sku
        assert json.loads(fetch(node, *trusted, path="/v1/movements")[1])["reason"] == "UNAUTHENTICATED"
        jar = own.folders.directory / "cookies"

        def sign_in(token, *more):
            return fetch(node, *trusted, "-i", "-c", str(jar), "-b", str(jar), "-H", "content-type: application/json",
                         "-d", json.dumps({"token": token}), *more, path="/v1/session")[1]

        assert "401" in sign_in("estoque-" + "0" * 64).splitlines()[0]
        assert "403" in sign_in(own.admin_token, "-H", "origin: https://elsewhere.example").splitlines()[0]
        answer = sign_in(own.admin_token).lower()
        assert all(word in answer for word in ("httponly", "secure", "samesite=strict", '"role":"admin"')), answer
        cookies = (*trusted, "-b", str(jar))
        assert "entries" in fetch(node, *cookies, path="/v1/movements")[1]
        assert "max-age=0" in sign_in("").lower()
        assert json.loads(fetch(node, *cookies, path="/v1/movements")[1])["reason"] == "UNAUTHENTICATED"


@check
def the_command_line_gives_and_takes_access(cluster):
    with closed(cluster, "command-line") as own:
        node = own.leader()
        mine, theirs = places(node)
        file = node.directory / node.name / "admin.token"
        common = ("--node", f"127.0.0.1:{node.rpc_port}", "--certificates", str(own.folders.directory / "roots"))
        (own.folders.directory / "roots").mkdir()
        (own.folders.directory / "roots/authority.pem").write_bytes(own.folders.read("till/authority.pem"))

        def run(*arguments, token=""):
            return subprocess.run([own.binary, *arguments, *common], capture_output=True, text=True, timeout=20,
                                  env={"ESTOQUE_TOKEN": token})

        assert "UNAUTHENTICATED" in run("access", "list").stderr
        made = run("access", "grant", "lisbon-till", "--role", "store", "--location", mine.location, "--token",
                   "--output", "json", "--token-file", str(file))
        assert made.returncode == 0, made
        token = json.loads(made.stdout)["token"]
        sold = run("stock", "sell", f"{mine.sku}@{mine.location}=1", "--output", "json", token=token)
        assert sold.returncode == 0, sold
        assert "STORE_SCOPE" in run("stock", "sell", f"{mine.sku}@{theirs.location}=1", token=token).stderr
        listed = run("access", "list", "--token-file", str(file)).stdout
        assert "lisbon-till" in listed and mine.location in listed and token not in listed, listed
        assert run("access", "revoke", "lisbon-till", "--token-file", str(file)).returncode == 0
        assert "UNAUTHENTICATED" in run("stock", "sell", f"{mine.sku}@{mine.location}=1", token=token).stderr
        history = run("history", "--item", mine.sku, "--at", mine.location, "--token-file", str(file),
                      "--min-position", str(json.loads(sold.stdout)["position"])).stdout
        assert "lisbon-till/" in history, history
