"""The back office's API at both addresses: who may use it, what a store sees, and its writes, audit trail and files."""
import contextlib
import csv
import io
import json
import secrets
import types
import urllib.parse

import jsonschema

from checks.access import BOOKS, OPERATIONS, ROLES, SHOP, WRITES, grant, lines, places
from checks.asking import ask, line, new_id, new_location, new_name
from checks.cluster import listens, reserve_ports
from checks.http_description import fill_in_examples, fuzz
from checks.http_reads import http_ask
from checks.parity import DENIALS, bearer, logged, with_roles
from checks.harness import check, eventually
from estoque.v1 import commands_pb2, stores_pb2_grpc, types_pb2


class Office:
    """A caller at one address, whose every JSON answer is validated against the API's description."""

    def __init__(self, port, description, token):
        self.address, self.description, self.token = types.SimpleNamespace(http_port=port), description, token

    def send(self, path, method="GET", body=None, headers=None):
        answer = http_ask(self.address, path, method, body, {**bearer(self.token), **(headers or {})}, timeout=30)
        segments = path.split("?")[0].split("/")
        operation = next(methods[method.lower()] for pattern, methods in self.description["paths"].items()
                         if method.lower() in methods and len(pattern.split("/")) == len(segments)
                         and all(one == other or one.startswith("{") for one, other in zip(pattern.split("/"), segments, strict=True)))
        kind = answer.headers["content-type"].split(";")[0]
        assert str(answer.status) in operation["responses"], (path, answer.status, answer.body)
        schema = operation["responses"][str(answer.status)]["content"][kind]["schema"]
        if kind.endswith("json"):
            jsonschema.Draft202012Validator({**schema, "components": self.description["components"]}).validate(answer.json)
        return answer

    def get(self, path):
        answer = self.send(path)
        assert answer.status == 200, (path, answer.body)
        return answer.json

    def post(self, path, body, key=None):
        headers = {"content-type": "application/json", "idempotency-key": key or new_id()}
        return self.send(path, "POST", json.dumps(body), headers).json

    def checked(self, identity):
        """The state of an import, once its check or its run has ended."""
        def ended():
            state = self.get(f"/v1/imports/{identity}")
            return state["phase"] not in ("checking", "importing") and state
        return eventually(ended, 60, "the import has ended")

    def upload(self, kind, text):
        return self.checked(self.send(f"/v1/imports?kind={kind}&name=file.csv", "POST", text.encode()).json["id"])


@contextlib.contextmanager
def office(cluster, name):
    """A node with roles and a staff address, two stocked locations, and a caller for each role."""
    (reserved,) = reserve_ports(1)
    port = reserved.getsockname()[1]
    with reserved, with_roles(cluster, name, "--staff-address", f"127.0.0.1:{port}") as (node, admin):
        eventually(lambda: listens(port), 30, "the staff address listens")
        mine, theirs = places(admin)
        tokens = {role: secrets.token_hex(16) for role in ROLES}
        for number, role in enumerate(ROLES, 1):
            grant(admin, f"the-{role}", number, [mine.location] if role in ("store", "cashier") else (), tokens[role])
        description = http_ask(node, "/openapi.json").json
        yield types.SimpleNamespace(
            node=node, admin=admin, mine=mine, theirs=theirs, description=description, ports=(node.http_port, port),
            of=lambda role, at=node.http_port: Office(at, description, tokens.get(role)))


def reads(shop):
    """Each read of the back office, with its required parameters, and the names of all its parameters."""
    values = {"sku": shop.mine.sku, "location": shop.mine.location}
    for path, methods in shop.description["paths"].items():
        if "Back office" not in methods.get("get", {}).get("tags", ()):
            continue
        parameters = methods["get"].get("parameters", [])
        query = {}
        for one in parameters:
            value = values.get(one["name"], one.get("example"))
            if one["in"] == "path":
                path = path.replace("{" + one["name"] + "}", value)
            # The list of deliveries needs one of two parameters, so its description requires neither.
            elif one.get("required") or (path, one["name"]) == ("/v1/deliveries", "sku"):
                query[one["name"]] = value
        yield path, query, {one["name"] for one in parameters}


def target(path, query, **more):
    return f"{path}?{urllib.parse.urlencode({**query, **more})}"


def denial(answer):
    return answer.json["reason"] if answer.status in (401, 403) else None


@check
def the_back_office_answers_each_role_alike_at_both_addresses(cluster):
    with office(cluster, "office-roles") as shop:
        # Visitors have the most that they can be given.
        grant(shop.admin, "anonymous", 4)
        wrong = []
        for port in shop.ports:
            for role in (None, *ROLES):
                caller = shop.of(role, port)
                for path, query, _ in reads(shop):
                    allowed = OPERATIONS if path in ("/v1/access", "/v1/audit") else SHOP if "/imports" in path else BOOKS
                    answer = caller.send(target(path, query))
                    if denial(answer) != (None if role in allowed else "ROLE" if role else "UNAUTHENTICATED"):
                        wrong.append((port, role, path, answer.body))
                    elif role in allowed and answer.status != (404 if path.startswith("/v1/imports/") else 200):
                        wrong.append((port, role, path, answer.body))
                for route, (allowed, body) in WRITES.items():
                    reason = caller.post(route.format(**vars(shop.mine)), body(shop.mine)).get("reason")
                    if (reason in DENIALS) == (role in allowed):
                        wrong.append((port, role, route, reason))
        assert not wrong, wrong
        assert shop.of("manager").get("/v1/caller") == {
            "name": "the-manager", "role": "manager", "locations": None,
            "may": ["stock", "catalogue", "purchasing", "conflicts", "erase", "imports"]}
        assert shop.of("store").get("/v1/caller") == {
            "name": "the-store", "role": "store", "locations": [shop.mine.location], "may": ["stock", "imports"]}
        assert shop.of("operator").get("/v1/caller")["may"] == ["readAccess", "audit"]


@check
def a_store_neither_sees_nor_changes_another_store_in_the_back_office(cluster):
    with office(cluster, "office-scope") as shop:
        # This location has no transfer to or from the store, which would rightly name it.
        far = types.SimpleNamespace(sku=shop.mine.sku, location=new_location(shop.admin), neighbour=shop.theirs.location,
                                    hold=new_id(), outgoing=new_id(), incoming=new_id())
        ask(shop.admin, "Receive", lines=[line(far.sku, far.location, 7)])
        ask(shop.admin, "Sell", lines=lines(far))
        ask(shop.admin, "SetOffer", sku=far.sku, location_id=far.location, price=types_pb2.Money(amount=5, currency="EUR"))
        ask(shop.admin, "Reserve", reservation_id=far.hold, ttl_ms=600_000, lines=lines(far),
            owner=types_pb2.Owner(kind=1, reference="ada"))
        ask(shop.admin, "Confirm", reservation_id=far.hold)
        for transfer, source, destination in ((far.outgoing, far.location, far.neighbour), (far.incoming, far.neighbour, far.location)):
            ask(shop.admin, "CreateTransfer", transfer_id=transfer, from_location_id=source, to_location_id=destination,
                lines=[commands_pb2.ItemLine(sku=far.sku, quantity=1)])
        manager = shop.of("manager")

        def history():
            return manager.get("/v1/movements?consistency=linearizable&page_size=1")["entries"]

        before = history()
        for port in shop.ports:
            store = shop.of("store", port)
            for path, query, names in reads(shop):
                for more in ({}, {"format": "csv"}) if "format" in names else ({},):
                    assert far.location.encode() not in store.send(target(path, query, **more)).body, path
                    if "location" in names and path != "/v1/audit":
                        assert denial(store.send(target(path, query, **more, location=far.location))) == "STORE_SCOPE", path
            for route, (allowed, body) in WRITES.items():
                write = {"path": route.format(**vars(far)), "body": body(far)}
                if allowed is BOOKS:
                    assert store.post(write["path"], {"text": far.hold})["orders"] == [], route
                    continue
                assert store.post(write["path"], write["body"])["reason"] == ("STORE_SCOPE" if allowed is SHOP else "ROLE"), route
                # A write at the store's own location doesn't carry another one in.
                own = {"path": "/v1/receipts", "body": WRITES["/v1/receipts"][1](shop.mine)}
                assert "reason" in store.post("/v1/batches", {"writes": [own, write]}), route
            file = store.upload("stock", f"sku,location,receive\n{far.sku},{far.location},5\n")
            store.send(f"/v1/imports/{file['id']}/run", "POST")
            assert store.checked(file["id"])["report"]["lines"]["refusedByReason"] == {"STORE_SCOPE": 1}
        assert history() == before


@check
def an_edit_of_an_outdated_version_changes_nothing_even_in_a_batch(cluster):
    with office(cluster, "office-edits") as shop:
        manager = shop.of("manager")
        skus = [new_name("mug") for _ in range(3)]

        def rename(title, versions):
            return {"writes": [{"path": "/v1/items:upsert", "body": {"sku": sku, "title": title, "expectedVersion": version}}
                               for sku, version in zip(skus, versions, strict=True)]}

        def titles():
            return [manager.get(f"/v1/items/{sku}?consistency=linearizable")["title"] for sku in skus]

        key = new_id()
        first, again = (manager.post("/v1/batches", rename("Mug", (0, 0, 0)), key) for _ in range(2))
        assert again == {**first, "replayed": True}, again
        assert shop.of("admin").post("/v1/items:upsert", {"sku": skus[1], "title": "Cup", "expectedVersion": 1})["version"] == 2
        refused = manager.post("/v1/batches", rename("Jug", (1, 1, 1)))
        assert (refused["reason"], refused["write"]) == ("VERSION_MISMATCH", 1), refused
        assert titles() == ["Mug", "Cup", "Mug"]
        moved = manager.post("/v1/batches", rename("Jug", (1, 2, 1)))
        assert titles() == ["Jug"] * 3
        assert moved["position"] > first["position"]
        eventually(lambda: manager.get("/v1/position")["position"] >= moved["position"], 10, "the node's position has moved")

        place = {"sku": shop.mine.sku, "location": shop.mine.location}
        price = {**place, "price": {"amount": 700, "currency": "EUR"}, "expectedVersion": 0}
        assert manager.post("/v1/prices", price)["offer"]["version"] == 1
        assert manager.post("/v1/prices", price)["reason"] == "VERSION_MISMATCH"
        assert manager.post("/v1/stock-policies", {**place, "safetyStock": 4})["lines"][0]["safetyStock"] == 4
        assert manager.post(f"/v1/transfers/{shop.mine.outgoing}/cancel", {})["transfer"]["state"] == "CANCELLED"
        assert manager.post(f"/v1/reservations/{shop.mine.hold}/cancel", {})["reservation"]["state"] == "RELEASED"

        # A price that a store changed from an outdated one opens a conflict, and APPLY adopts it.
        ask(shop.admin, "SetOffer", sku=shop.mine.sku, location_id=shop.mine.location, update_mask={"paths": ["price"]},
            price=types_pb2.Money(amount=650, currency="EUR"), base_price=commands_pb2.BasePrice())
        (conflict,) = manager.get("/v1/conflicts?consistency=linearizable")["conflicts"]
        resolved = manager.post(f"/v1/conflicts/{conflict['conflict']}/resolve", {"decision": "APPLY", "reason": "agreed"})
        assert resolved["offer"]["price"]["amount"] == 650, resolved


@check
def grants_over_http_take_effect_and_leave_an_audit_trail(cluster):
    with office(cluster, "office-people") as shop:
        admin, name = shop.of("admin"), "=eva"
        token, key = "estoque-" + secrets.token_hex(32), new_id()
        eva = Office(shop.ports[1], shop.description, token)
        assert admin.post("/v1/access:grant", {"name": name, "role": "manager", "token": "x" * 20})["parameter"] == "token"
        assert admin.post("/v1/access:grant", {"name": name, "role": "store"})["violations"][0]["field"] == "locations"
        granted = [admin.post("/v1/access:grant", {"name": name, "role": "manager", "token": token}, key) for _ in range(2)]
        assert [one["replayed"] for one in granted] == [False, True]
        assert {"name": name, "role": "manager", "locations": [], "tokens": 1} in admin.get("/v1/access")["grants"]
        assert len(logged(shop.node, "access granted", name, "access.role=manager", "caller.name=the-admin")) == 1
        assert token not in shop.node.log

        # The role is read back from the disk as it was granted.
        shop.node.process.terminate()
        shop.node.process.wait()
        shop.node.channel.close()
        shop.node.start(cluster.binary, f"office-people=127.0.0.1:{shop.node.peer_port}",
                        settings=("--access", "roles", "--staff-address", f"127.0.0.1:{shop.ports[1]}"))
        eventually(lambda: all(map(listens, shop.ports)) and http_ask(shop.node, "/readyz/write").status == 200, 30, "the node is back")
        assert "lines" in eva.post("/v1/adjustments", WRITES["/v1/adjustments"][1](shop.theirs))
        admin.post("/v1/access:revoke", {"name": name})
        assert eva.send("/v1/caller").status == 401

        def trail(**query):
            entries, more = [], {}
            while True:
                page = admin.get(target("/v1/audit", query, consistency="linearizable", page_size=2, **more))
                entries += [(one["kind"], one["actor"], one["subject"], one["reason"]) for one in page["entries"]]
                if not page["nextPageToken"]:
                    return entries
                more = {"page_token": page["nextPageToken"]}

        hers = [("SET_ACCESS", "the-admin", name, reason) for reason in ("REVOKE", "GRANT_MANAGER")]
        assert trail()[:2] == trail(subject=name) == trail(actor="the-admin") == hers
        assert len(trail()) == len(trail(actor="admin")) + 2 == len(ROLES) + 2
        assert trail(topic="all", actor=name) == [("ADJUST", name, shop.theirs.sku, "found")]
        rows = list(csv.DictReader(io.StringIO(admin.send("/v1/audit?format=csv&page_size=3").body.decode("utf-8-sig"))))
        assert len(rows) == len(ROLES) + 2 and (rows[0]["subject"], rows[0]["refused"]) == ("'=eva", "false"), rows


@check
def templates_import_as_they_are_and_columns_are_matched_from_a_preview(cluster):
    with office(cluster, "office-files") as shop:
        manager = shop.of("manager")
        for kind in ("items", "locations", "offers", "stock", "reservations"):
            file = manager.upload(kind, manager.send(f"/v1/import-templates/{kind}").body.decode())
            assert all(column["field"] for column in manager.get(f"/v1/imports/{file['id']}/preview")["columns"]), kind
            manager.send(f"/v1/imports/{file['id']}/run", "POST")
            assert manager.checked(file["id"])["report"]["lines"]["imported"] == 1, kind

        # The file is far larger than any other body that the HTTP address takes.
        rows = [f"example-mug;example-store;2;7;{'x' * 1_000}"] * 100 + [f"<b>no</b>;example-store;1;7;{'x' * 1_000}"] * 201
        file = manager.upload("stock", "\n".join(["Delivery of Monday", "Thing;Loja;Boxes;Motivo;Remark", *rows]))
        assert file["phase"] == "asks", file
        path = f"/v1/imports/{file['id']}"

        def matches():
            return [(column["name"], column["field"]) for column in manager.get(f"{path}/preview")["columns"]]

        preview = manager.get(f"{path}/preview")
        assert matches() == [("Thing", None), ("Loja", "location"), ("Boxes", None), ("Motivo", "reason"), ("Remark", None)]
        assert preview["rows"] == [["example-mug", "example-store", "2", "7", "x" * 200]] * 10
        assert {"name": "sku", "required": True} in preview["fields"]
        manager.send(target(f"{path}/check", {"columns": "Thing=sku\nBoxes=receive\nMotivo="}), "POST")
        assert manager.checked(file["id"])["report"]["lines"]["imported"] == 100
        assert matches() == [("Thing", "sku"), ("Loja", "location"), ("Boxes", "receive"), ("Motivo", None), ("Remark", None)]
        refusals = manager.get(f"{path}/refusals")
        assert refusals["more"] and [one["line"] for one in refusals["refusals"]] == list(range(103, 303)), refusals
        assert "<b>no</b>" in refusals["refusals"][0]["message"]
        for part in ("preview", "refusals"):
            assert shop.of("store").send(f"{path}/{part}").status == 404
        # A caller who may not import is refused before the file is read.
        assert shop.of(None).send("/v1/imports?kind=stock&name=a.csv", "POST", headers={"content-length": "99999999"}).status == 401


@check
def generated_requests_to_the_back_office_are_answered_as_described(cluster):
    with office(cluster, "office-fuzzed") as shop:
        shop.admin.stores = stores_pb2_grpc.StoreServiceStub(shop.admin.channel)
        fill_in_examples(shop.admin)
        writes = "setStockPolicy|cancelTransfer|cancelOrder|resolveConflict|writeBatch"
        # An upload starts a process, which is too slow to repeat.
        fuzz(shop.node, "--phases", "examples,fuzzing", "--max-examples", "4", "--header", f"Authorization: Bearer {shop.node.token}",
             "--include-tag", "Back office", "--include-operation-id-regex", f"^({writes})$", "--exclude-operation-id", "uploadImport",
             "--checks", "not_a_server_error,status_code_conformance,content_type_conformance,response_schema_conformance")
        assert http_ask(shop.node, "/readyz/write").status == 200
