"""gRPC and HTTP allow the same to each caller, and both leave the same traces in the log."""
import contextlib
import http.client
import json
import secrets
import subprocess
import types

import grpc

from estoque.v1 import books_pb2, cluster_pb2, commands_pb2, ledger_pb2_grpc, reads_pb2, types_pb2
from checks.access import METHODS, ROLES, ROUTES, SERVICES, WRITES, called, grant, places
from checks.asking import ask, failing, line, make, new_id, stocked, taken_apart
from checks.cluster import listens
from checks.http_reads import http_ask
from checks.harness import check, eventually

# The method that shows or does the same as a route, with its request if the table of methods has another one.
TWINS = {
    "/v1/items": "SearchItems", "/v1/items/{sku}": "GetItem", "/v1/items/{sku}/locations": "GetItem",
    "/v1/locations": ("ListTable", books_pb2.ListTableRequest(table=1)), "/v1/locations/{location}": "GetLocation",
    "/v1/availability?sku={sku}": "GetAvailability", "/v1/stock/{location}/{sku}": "GetStockLevel",
    "/v1/stock/{location}/{sku}?as_of=1": "GetStockAsOf", "/v1/offers/{location}/{sku}": "GetOffer",
    # The feed shows availabilities. WatchChanges shows the journal, like /v1/movements.
    "/v1/changes:poll?wait=0": "GetAvailability", "/v1/movements": "ListHistory",
    "/v1/reservations/{hold}": "GetReservation", "/v1/transfers/{outgoing}": "GetTransfer", "/v1/sales/none": "GetSale",
    "/v1/stores": "ListStores", "/v1/stores/{location}": "ListStores", "/v1/conflicts": "ListConflicts",
    "/v1/cluster": "GetRetention", "/metrics": "GetRetention",
    "/v1/sales": "Sell", "/v1/receipts": "Receive", "/v1/returns": "Return", "/v1/counts": "Count",
    "/v1/count-list/counts": "Count",
    "/v1/damage": "MarkUnavailable", "/v1/write-offs": "WriteOff", "/v1/adjustments": "Adjust",
    "/v1/prices": "SetOffer", "/v1/pickups/{hold}/fulfill": "Fulfill", "/v1/transfers": "CreateTransfer",
    "/v1/transfers/{outgoing}/ship": "ShipTransfer", "/v1/transfers/{incoming}/arrive": "ReceiveTransfer",
    "/v1/reservations/{hold}/mark-paid": "MarkPaid", "/v1/items:upsert": "UpsertItem", "/v1/locations:upsert": "UpsertLocation",
    "/v1/orders/none": "FindSale", "/v1/sales:find?number=none": "FindSale", "/v1/orders": "BookPaidOrder",
    "/v1/reservations/{hold}/move": "MoveOrder", "/v1/reservations/{hold}/decide": "DecideOrder",
    "/v1/reservations/{hold}/report-missing": "ReportMissing", "/v1/orders:search": "SearchOrders",
    "/v1/order-policy": "GetOrderPolicy", "/v1/order-policy:set": "SetOrderPolicy",
    "/v1/settings": "GetSettings", "/v1/settings:set": "SetSettings",
    "/v1/customers:export": "ExportCustomer", "/v1/customers:erase": "EraseCustomer",
    "/v1/stock-policies": "SetStockPolicy", "/v1/transfers/{outgoing}/cancel": "CancelTransfer", "/v1/batches": "AtomicBatch",
    "/v1/suppliers:upsert": "SetSupplier", "/v1/purchase-orders": "CreatePurchaseOrder", "/v1/invoices": "BookInvoice",
    "/v1/purchase-orders/PO1/update": "UpdatePurchaseOrder", "/v1/purchase-orders/PO1/receive": "ReceivePurchase",
    "/v1/invoices:check": "BookInvoice", "/v1/invoices:import": "BookInvoice",
    "/v1/reorder-points": "SetReorderPoints", "/v1/suppliers": "ListSuppliers", "/v1/supplier-items": "ListSupplierItems",
    "/v1/purchase-orders?state=all": "ListPurchaseOrders", "/v1/invoices?key=k": "ListInvoices",
    "/v1/reorder-points?sku={sku}": "ListReorderPoints", "/v1/count-list?location={location}": "GetCountLists",
    "/v1/opening-costs": "SetOpeningCost", "/v1/reports/stock-value": "GetStockValue", "/v1/reports/costs": "GetCosts",
    "/v1/deliveries:reverse": "ReverseDelivery", "/v1/deliveries:correct-cost": "CorrectCost", "/v1/invoices:take-back": "TakeBackInvoice",
    "/v1/items:rename": "RenameItem", "/v1/items:change-unit": "ChangeUnit",
    "/v1/reservations/{hold}/refund": "RefundOrder", "/v1/reservations/{hold}/waive": "WaiveBalance",
    "/v1/reservations/{hold}/take-back": "TakeBackPayment",
    # Unlike Release and Confirm, these routes are for staff only, as Fulfill is.
    "/v1/reservations/{hold}/cancel": "Fulfill", "/v1/reservations/{hold}/confirm": "Fulfill",
    "/v1/conflicts/5-100000001-0-0/resolve": "ResolveConflict",
    "/v1/access": "ListAccess", "/v1/access:grant": "SetAccess", "/v1/access:revoke": "SetAccess", "/v1/till-codes": "SetAccess",
}
DENIALS = ("UNAUTHENTICATED", "ROLE", "STORE_SCOPE")
CHANNEL, READER = 4, 5
SECRET = "the-secret-of-the-customers-cart"
PARENT = "00-0123456789abcdef0123456789abcdef-00000000000000a1-01"


class AsAdmin(grpc.UnaryUnaryClientInterceptor):
    """Adds a token to every call of a channel in plain text."""

    def __init__(self, token):
        self.token = token

    def intercept_unary_unary(self, continuation, details, request):
        return continuation(details._replace(metadata=[("authorization", f"Bearer {self.token}")]), request)


@contextlib.contextmanager
def with_roles(cluster, name, *settings):
    """A node with roles, and an admin's view of it."""
    with cluster.extra_node(name, settings=("--access", "roles", *settings)) as node:
        eventually(lambda: listens(node.rpc_port) and listens(node.http_port)
                   and http_ask(node, "/readyz/write").status == 200, 30, f"{name} takes writes")
        node.token = (node.directory / name / "admin.token").read_text().strip()
        channel = grpc.intercept_channel(node.channel, AsAdmin(node.token))
        yield node, types.SimpleNamespace(channel=channel, ledger=ledger_pb2_grpc.LedgerServiceStub(channel))


def bearer(token):
    return {"authorization": f"Bearer {token}"} if token else {}


def post(node, path, body, headers):
    return http_ask(node, path, "POST", json.dumps(body), {"content-type": "application/json", **headers})


@check
def grpc_and_http_refuse_the_same_callers(cluster):
    assert set(TWINS) == {*ROUTES, *WRITES}
    with with_roles(cluster, "parity") as (node, admin):
        mine, theirs = places(admin)
        tokens = {role: secrets.token_hex(16) for role in ROLES}
        for number, role in enumerate(ROLES, 1):
            grant(admin, f"the-{role}", number, [mine.location] if role in ("store", "cashier") else (), tokens[role])
        different, seen = [], set()

        def compare(caller, token):
            for route, twin in TWINS.items():
                for place in (mine, theirs) if caller == "store" else (mine,):
                    method, request = (twin, METHODS[twin][1](place)) if isinstance(twin, str) else twin
                    service = next(one for one in SERVICES if method in one.methods_by_name)
                    failure = called(node.channel, service, method, request, token)
                    path = route.format(**vars(place))
                    if route in WRITES:
                        answer = post(node, path, WRITES[route][1](place), {"idempotency-key": new_id(), **bearer(token)})
                    else:
                        answer = http_ask(node, path, headers=bearer(token))
                    by_http = answer.json["reason"] if answer.status in (401, 403) else None
                    seen.add(by_http)
                    # The back office's writes ask a visitor to sign in, where gRPC names the visitor's role.
                    if route in WRITES and not token and (by_http, failure and failure.reason) == ("UNAUTHENTICATED", "ROLE"):
                        continue
                    if by_http != (failure and failure.reason):
                        different.append((caller, route, by_http, failure))

        for caller, token in {**tokens, "admin.token": node.token, "nobody": None}.items():
            compare(caller, token)
        for role in (READER, CHANNEL):
            grant(admin, "anonymous", role)
            compare(f"anonymous with role {role}", None)
        assert not different and seen == {None, *DENIALS}, (different, seen)

        assert http_ask(node, f"/v1/stock/{mine.location}/{mine.sku}?as%5Fof=1").status == 401
        for of_leader in (False, True):
            request = cluster_pb2.GetStatusRequest(of_leader=of_leader)
            public = node.cluster.GetStatus(request, timeout=5)
            assert public.leader_id and not public.members and not public.cluster_id, public
            for caller, token in tokens.items():
                status = node.cluster.GetStatus(request, timeout=5, metadata=tuple(bearer(token).items()))
                is_shown = http_ask(node, "/v1/cluster", headers=bearer(token)).status == 200
                assert status.leader_id and status.cluster_id and bool(status.members) == bool(status.versions) == is_shown, caller


def by_http(node, kind, fields, secret, headers):
    """Sends a cart's command over HTTP, and returns the reason of its refusal, or nothing."""
    body = {"requestId": fields["request_id"], "cart": secret, "ttlMs": fields.get("ttl_ms"),
            "order": fields.get("order_reference"), "recipient": fields.get("recipient")}
    path = f"/v1/holds/{fields['reservation_id']}:{kind.lower()}"
    if "lines" in fields:
        body["lines"] = [{"sku": one.sku, "location": one.location_id, "quantity": one.quantity}
                         for one in fields["lines"]]
    if kind == "Reserve":
        path = "/v1/holds"
        body.update(reservation=fields["reservation_id"], replaces=fields.get("replaces_id"))
    answer = post(node, path, {name: value for name, value in body.items() if value is not None}, headers)
    return "" if answer.status < 300 else answer.json["reason"].replace("INVALID_ARGUMENT", "MALFORMED")


def by_grpc(way):
    """The same for gRPC, with the command alone, in a Batch or in a Session."""

    def send(node, kind, fields, secret, headers):
        if kind == "Reserve":
            fields = {"owner": types_pb2.Owner(kind=1, reference="cart"), **fields}
        request = make(kind, **fields)
        command = commands_pb2.Command(**{kind.lower(): request})
        options = {"timeout": 15, "metadata": [*headers.items(), *([("estoque-cart", secret)] if secret else [])]}
        try:
            if way == "alone":
                getattr(node.ledger, kind)(request, **options)
                return ""
            if way == "batch":
                reply = node.ledger.Batch(commands_pb2.BatchRequest(commands=[command]), **options)
            else:
                message = commands_pb2.SessionRequest(commands=[commands_pb2.TaggedCommand(tag=1, command=command)])
                [reply] = node.ledger.Session(iter([message]), **options)
        except grpc.RpcError as error:
            return taken_apart(error).reason
        [answer] = reply.answers
        return answer.problem.reason or answer.refusal.problem.reason

    return send


def shop_with_a_cart(node, admin, send, address):
    """Takes a cart through everything that it may and may not do."""
    sku, location = stocked(admin, 10)
    ask(admin, "SetStockPolicy", sku=sku, location_id=location, safety_stock=2)
    one = [line(sku, location, 1)]
    counter, order, hold = new_id(), new_id(), new_id()
    ask(admin, "Reserve", reservation_id=counter, ttl_ms=60_000, lines=one,
        owner=types_pb2.Owner(kind=1, reference="cart"))

    def expect(reason, kind, reservation_id, secret=SECRET, token=None, **fields):
        if kind in ("Reserve", "Extend"):
            fields.setdefault("ttl_ms", 60_000)
        if kind == "Reserve":
            fields.setdefault("lines", one)
        fields = {"request_id": new_id(), "reservation_id": reservation_id, **fields}
        found = send(node, kind, fields, secret, {"x-forwarded-for": address, **bearer(token)})
        assert found in reason.split("|"), (address, kind, fields, found, reason)

    maria = {"name": "Maria", "contact": "maria@example.org"}
    expect("", "Reserve", order)
    expect("MALFORMED", "Confirm", order, recipient=maria, order_reference="paid-by-another")
    expect("MALFORMED", "Confirm", order, order_reference="the-shops-next-number")
    expect("MALFORMED", "Extend", order, ttl_ms=1_800_001)
    expect("", "Extend", order, ttl_ms=1_800_000)
    expect("RESERVATION_NOT_FOUND", "Reserve", new_id(), SECRET + "-not", replaces_id=order)
    expect("", "Confirm", order, recipient=maria)
    for kind in ("Extend", "Confirm", "Release"):
        expect("MALFORMED|UNAUTHENTICATED", kind, order, secret=None)
        expect("MALFORMED", kind, order, secret="short")
        expect("RESERVATION_NOT_FOUND", kind, order, SECRET + "-not")
        expect("RESERVATION_NOT_FOUND", kind, counter)
        expect("RESERVATION_NOT_FOUND", kind, counter, token="the-channels-token")
        expect("MALFORMED", kind, "counter-1")
    expect("MALFORMED", "Release", order, lines=one)
    expect("MALFORMED|UNAUTHENTICATED", "Reserve", new_id(), secret=None)
    expect("MALFORMED", "Reserve", "cart-1")
    expect("MALFORMED", "Reserve", new_id(), request_id="1")
    expect("MALFORMED", "Reserve", new_id(), ttl_ms=1_800_001)
    expect("MALFORMED", "Reserve", new_id(), lines=one * 51)
    expect("MALFORMED", "Reserve", new_id(), lines=[line(sku, location, 1_001)])
    expect("ROLE", "Reserve", new_id(), token="the-stores-token")
    # Eight units are left, of which two are safety stock. Visitors may hold half of the six.
    expect("INSUFFICIENT_STOCK", "Reserve", new_id(), token="the-channels-token", lines=[line(sku, location, 7)])
    expect("TOO_MANY_HOLDS", "Reserve", new_id(), lines=[line(sku, location, 4)])
    expect("", "Reserve", hold)
    expect("TOO_MANY_HOLDS", "Reserve", new_id())
    expect("", "Reserve", new_id(), token="the-channels-token")
    expect("", "Release", hold)
    expect("", "Reserve", new_id())
    seen = node.stock.GetReservation(reads_pb2.GetReservationRequest(reservation_id=order), timeout=5).reservation
    assert seen.state == seen.STATE_CONFIRMED and not seen.HasField("recipient"), seen
    assert b"Maria" not in http_ask(node, f"/v1/reservations/{order}").body
    return one, order


@check
def a_cart_has_the_same_rules_over_http_and_grpc(cluster):
    with with_roles(cluster, "carts", "--visitor-holds", "2", "--trusted-proxies", "127.0.0.1") as (node, admin):
        grant(admin, "anonymous", CHANNEL)
        grant(admin, "web", CHANNEL, token="the-channels-token")
        grant(admin, "till", 3, [stocked(admin, 0)[1]], "the-stores-token")
        alone = by_grpc("alone")
        for number, send in enumerate((by_http, alone, by_grpc("batch"), by_grpc("session"))):
            lines, order = shop_with_a_cart(node, admin, send, f"203.0.113.{number}")

        def new_hold(**fields):
            return {"request_id": new_id(), "reservation_id": new_id(), "ttl_ms": 60_000, "lines": lines, **fields}

        # The protocols count together: this address has its hold and its unpaid order from HTTP.
        assert alone(node, "Reserve", new_hold(), SECRET, {"x-forwarded-for": "203.0.113.0"}) == "TOO_MANY_HOLDS"
        assert alone(node, "Reserve", new_hold(owner={"kind": 2, "reference": "porto"}), SECRET, {}) == "MALFORMED"
        release = {"reservation_id": order}
        atomic = make("AtomicBatch", commands=[commands_pb2.Command(release=release)])
        for metadata, reason in (((), "UNAUTHENTICATED"), ((("estoque-cart", SECRET),), "MALFORMED")):
            assert failing(lambda m=metadata: node.ledger.AtomicBatch(atomic, timeout=5, metadata=m)).reason == reason
        trial = {**release, "validate_only": True}
        assert alone(node, "Release", trial, SECRET + "-not", {}) == "RESERVATION_NOT_FOUND"
        assert alone(node, "Release", trial, SECRET, {}) == ""
        # A program with a name needs no secret, and has no cart's limits.
        named = bearer("the-channels-token")
        assert alone(node, "Release", release, None, named) == ""
        assert alone(node, "Reserve", new_hold(reservation_id="cart-1", ttl_ms=3_600_000), None, named) == ""


def logged(node, *words):
    """Waits for a line of the log that has all these words."""
    return eventually(lambda: [one for one in node.log.splitlines() if all(word in one for word in words)], 10,
                      f"a line with {words}")


def command_line(cluster, node, token=""):
    def run(*arguments):
        done = subprocess.run([cluster.binary, *arguments, "--node", f"127.0.0.1:{node.rpc_port}"], text=True,
                              capture_output=True, timeout=60, env={"ESTOQUE_TOKEN": token})
        assert done.returncode == 0, done
        return done

    return run


@check
def the_audit_trail_shows_who_granted_revoked_backed_up_and_changed_members(cluster):
    with with_roles(cluster, "audit") as (node, admin):
        grant(admin, "eve", 1, token="the-token-of-eve-0123")
        run = command_line(cluster, node, "the-token-of-eve-0123")
        run("access", "grant", "porto-till", "--role", "reader")
        typo = run("access", "revoke", "porto-til")
        assert "Done" not in typo.stdout and "'porto-til' has no access" in typo.stderr, typo
        revocation = ("access", "revoke", "porto-till", "--request-id", new_id())
        assert "Done" in run(*revocation).stdout
        retried = run(*revocation)
        assert "was already applied" in retried.stdout and not retried.stderr, retried
        again = json.loads(run("access", "revoke", "porto-till", "--output", "json").stdout)
        assert again["hadAccess"] is False, again
        history = run("history", "--document", "porto-till", "--min-position", str(again["position"])).stdout
        assert "GRANT_READER" in history and "REVOKE" in history and "eve/" in history, history

        run("backup", "create", str(node.directory / "audit.backup"))
        request = cluster_pb2.AddMemberRequest(node_id="n9", peer_address=f"127.0.0.1:{node.http_port}", as_learner=True)
        assert not called(node.channel, SERVICES[4], "AddMember", request, "the-token-of-eve-0123")
        eve = ("audit=true", "caller.name=eve", "caller.address=127.0.0.1")
        logged(node, "access granted", "access.name=porto-till", "access.role=reader", *eve)
        logged(node, "access revoked", "access.name=porto-till", *eve)
        logged(node, "backup started", *eve)
        logged(node, "backup ended", "outcome=ok", *eve)
        logged(node, "cluster change", "change=add_learner", "member=n9", *eve)
        assert "request.path" not in node.log and "NODE IS OPEN" not in node.log
        assert b"\nestoque_access_grants_unenforced 0\n" in http_ask(node, "/metrics", headers=bearer(node.token)).body


@check
def requests_are_logged_with_their_address_and_trace_ids_and_without_secrets(cluster):
    with with_roles(cluster, "traced", "--access-log", "--trusted-proxies", "127.0.0.1") as (node, admin):
        sku, location = stocked(admin, 5)

        def headers(name, token=None):
            return {"x-request-id": name, "traceparent": PARENT, "x-forwarded-for": "2001:db8::7", **bearer(token)}

        traced = (f"request.traceparent={PARENT}", "caller.address=2001:db8::7")
        read = reads_pb2.GetItemRequest(sku=sku)

        def denied_by_grpc():
            try:
                node.stock.GetItem(read, timeout=5, metadata=tuple(headers("g-1").items()))
            except grpc.RpcError as error:
                assert dict(error.trailing_metadata())["x-request-id"] == "g-1"
            # At most one denial a second is logged.
            return any("access denied" in one and "request.id=g-1" in one for one in node.log.splitlines())

        def denied_by_http():
            assert http_ask(node, "/v1/items", headers=headers("h-1")).status == 401
            return any("access denied" in one and "request.id=h-1" in one for one in node.log.splitlines())

        for denied, name in ((denied_by_grpc, "g-1"), (denied_by_http, "h-1")):
            eventually(denied, 10, "the denial is logged")
            logged(node, "access denied", f"request.id={name}", *traced)
        logged(node, "request.id=g-1", "request.status=unauthenticated")
        logged(node, "request.id=h-1", "request.status=401", "caller.name=anonymous")

        _, call = node.stock.GetItem.with_call(read, timeout=5, metadata=tuple(headers("g-2", node.token).items()))
        assert {("x-request-id", "g-2"), ("traceparent", PARENT)} <= set(call.initial_metadata())
        logged(node, "request.id=g-2", "StockService/GetItem", "request.status=ok", "caller.name=admin", *traced)
        for send, name in ((by_http, "h-2"), (by_grpc("alone"), "g-3")):
            hold = {"request_id": new_id(), "reservation_id": new_id(), "ttl_ms": 60_000,
                    "lines": [line(sku, location, 1)]}
            assert send(node, "Reserve", hold, SECRET, headers(name, node.token)) == ""
            logged(node, f"request.id={name}", "caller.name=admin", *traced)
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.http_port, timeout=10)) as connection:
            connection.request("GET", f"/v1/changes?sku={sku}", headers=headers("h-3", node.token))
            assert connection.getresponse().headers["x-request-id"] == "h-3"
        logged(node, "request.id=h-3", "request.path=/v1/changes ", "request.status=200")
        assert node.token not in node.log and SECRET not in node.log


@check
def a_ledger_with_grants_warns_when_it_is_served_open(cluster):
    with cluster.alone("open", "--access", "open", has_staff=True) as node:
        def unenforced(count):
            return f"\nestoque_access_grants_unenforced {count}\n".encode() in http_ask(node.staff, "/metrics").body

        assert unenforced(0) and "NODE IS OPEN" not in node.log
        grant(node, "ana", 1)
        grant(node, "eve", 1)
        assert unenforced(2) and len(logged(node, "warning", "NODE IS OPEN", "--access roles")) == 1
        node.process.terminate()
        node.process.wait()
        node.channel.close()
        node.start(cluster.binary, f"open=127.0.0.1:{node.peer_port}", settings=("--access", "open"))
        eventually(lambda: node.log.count("NODE IS OPEN") == 2, 30, "the warning comes at the start, too")
