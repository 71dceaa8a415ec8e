"""The lists for staff: their contents, pages and files, their schemas, and what a store may see of them."""
import csv
import http.client
import io
import json
import secrets
import ssl
import urllib.parse

import jsonschema

from checks.access import closed, grant
from checks.asking import ask, line, reserve
from checks.harness import check, eventually
from checks.stores import Outbox, sale, tell
from estoque.v1 import commands_pb2, types_pb2

FORMULA = '=HYPERLINK("http://example.com", "Chá")'
#: Each list that has pages, with the member that holds its rows.
LISTS = {
    "/v1/products": "products", "/v1/offers": "offers", "/v1/levels": "levels", "/v1/stock-movements": "movements",
    "/v1/orders": "orders", "/v1/transfers": "transfers", "/v1/location-status": "locations",
    "/v1/open-conflicts": "conflicts"}


class Caller:
    """Sends requests with one token, and checks each JSON answer against the API's description."""

    def __init__(self, own, token):
        self.token = token
        context = ssl.create_default_context(cafile=own.folders.directory / "till/authority.pem")
        self.connection = http.client.HTTPSConnection("localhost", own.followers()[0].http_port, context=context, timeout=30)
        self.description = json.loads(self.send("/openapi.json")[1])

    def send(self, target, body=None):
        headers = {"Authorization": f"Bearer {self.token}"} if self.token else {}
        if body:
            headers |= {"Content-Type": "application/json", "Idempotency-Key": secrets.token_hex(8)}

        def exchange():
            self.connection.request("POST" if body else "GET", target, body and json.dumps(body), headers)
            response = self.connection.getresponse()
            return response.status, response.read().decode()

        try:
            return exchange()
        except (ConnectionError, ssl.SSLError):
            # The node closes a connection that has been idle.
            self.connection.close()
            return exchange()

    def fetch(self, path, **query):
        return self.send(f"{path}?{urllib.parse.urlencode(query, quote_via=urllib.parse.quote)}")

    def get(self, path, **query):
        status, text = self.fetch(path, consistency="linearizable", **query)
        assert status == 200, (path, query, text)
        schema = self.description["paths"][path]["get"]["responses"]["200"]["content"]["application/json"]["schema"]
        jsonschema.Draft202012Validator({**schema, "components": self.description["components"]}).validate(json.loads(text))
        return json.loads(text)

    def rows(self, path, *keys, **query):
        """Returns the rows of all pages, or only some of their values."""
        rows, paging = [], {}
        while True:
            page = self.get(path, **query, **paging)
            rows += page[LISTS[path]]
            if page["nextPageToken"] is None:
                return [tuple(row[key] for key in keys) for row in rows] if keys else rows
            paging = {"page_token": page["nextPageToken"]}

    def file(self, path, **query):
        status, text = self.fetch(path, format="csv", consistency="linearizable", **query)
        assert status == 200 and text.startswith("\ufeff"), (path, text)
        return list(csv.DictReader(io.StringIO(text[1:])))

    def refusal(self, path, **query):
        status, text = self.fetch(path, **query)
        return status, json.loads(text)["reason"]


def fill(node, admin):
    """Creates two stores and a warehouse. Everything that concerns only Porto has `porto` in its names."""
    ask(node, "UpsertItem", sku="tea", title=FORMULA, state=1, price=650, currency="EUR", barcodes=["4006381333931"])
    ask(node, "UpsertItem", sku="mug", title="Blue mug", state=1, price=900, currency="EUR")
    ask(node, "UpsertItem", sku="old", title="Old mug", state=2)
    for place, kind in (("lisbon", 1), ("porto", 1), ("depot", 2)):
        ask(node, "UpsertLocation", location_id=place, name=place.title(), kind=kind, state=1, sells_online=True)
    ask(node, "Receive", lines=[line("tea", "lisbon", 20), line("tea", "porto", 7777), line("mug", "lisbon", 2),
                                line("mug", "porto", 1), line("mug", "depot", 4)])
    for place, price in (("lisbon", 600), ("porto", 700)):
        ask(node, "SetOffer", sku="tea", location_id=place, price=types_pb2.Money(amount=price, currency="EUR"))
        ask(node, "CreateTransfer", transfer_id=f"to-{place}", from_location_id="depot", to_location_id=place,
            lines=[commands_pb2.ItemLine(sku="mug", quantity=1)])
        tell(node, "RegisterStore", location_id=place, instance=f"till-{place}")
        tell(node, "SubmitFacts", **Outbox(place).write(sale("mug", place, 3)))
    reserve(node, "tea", "lisbon", 1)
    for number, name, lines in (("split", "@Ana", [("tea", "lisbon"), ("tea", "porto")]),
                                ("only-porto", "Rui of Porto", [("tea", "porto")]), ("shipped", "Eva", [("mug", "depot")])):
        status, text = admin.send("/v1/orders", {
            "source": "market", "number": number, "payment": "paid", "recipient": {"name": name, "contact": "+351 1"},
            "lines": [{"sku": sku, "location": place, "quantity": 2, "price": {"amount": 650, "currency": "EUR"}}
                      for sku, place in lines]})
        assert status == 200, text
    ask(node, "Fulfill", reservation_id=admin.rows("/v1/orders", number="shipped")[0]["reservation"])


def check_contents(admin):
    assert admin.rows("/v1/products", "sku", "onHand", "sellable") == [("tea", 7797, 7790), ("mug", -1, -1)]
    assert admin.rows("/v1/products", "sku", state="archived") == [("old",)]
    assert admin.rows("/v1/products", "sku", q="mugs", state="all", sort="newest") == [("old",), ("mug",)]
    assert admin.rows("/v1/products", "sku", "title", q="4006381333931") == [("tea", FORMULA)]
    assert admin.rows("/v1/products", "state", "price", sku="old") == [("ARCHIVED", None)]
    assert admin.rows("/v1/levels", "location", "sellable", "status", sku="mug") == [
        ("lisbon", -1, "OUT_OF_STOCK"), ("porto", -2, "OUT_OF_STOCK"), ("depot", 2, "LOW_STOCK")]
    assert admin.rows("/v1/levels", "sku", "location", "connected", filter="low") == [("mug", "depot", None)]
    (received,) = admin.rows("/v1/stock-movements", sku="mug", location="lisbon", kind="RECEIVE")
    for moment in (received["position"], received["time"]):
        assert admin.rows("/v1/levels", "onHand", q="mug", as_of=moment) == [(2,), (1,), (4,)]
    points = admin.get("/v1/level-history", sku="mug", points=2, **{"from": received["time"]})["points"]
    assert [point["onHand"] for point in points] == [7, -1]
    assert admin.rows("/v1/stock-movements", "kind", "onHand", "onHandAfter", location="depot", bucket="on_hand") == [
        ("FULFILL", -2, 2), ("RECEIVE", 4, 4)]
    assert admin.rows("/v1/orders", "order", "recipientName") == [("split", "@Ana"), ("only-porto", "Rui of Porto")]
    assert admin.rows("/v1/orders", "order", "state", state="closed") == [("shipped", "FULFILLED")]
    assert admin.rows("/v1/transfers", "transfer", "overdue") == [("to-porto", False), ("to-lisbon", False)]
    assert admin.rows("/v1/open-conflicts", "kind", "locationName", "title") == [
        (kind, name, "Blue mug") for name in ("Lisbon", "Porto") for kind in ("OVERSOLD", "NEGATIVE_ON_HAND")]
    assert admin.rows("/v1/location-status", "location", "facts", "openConflicts") == [
        ("lisbon", 1, 2), ("porto", 1, 2), ("depot", 0, 0)]
    attention = admin.get("/v1/attention")
    assert [attention[part]["count"] for part in ("conflicts", "orders", "overdueTransfers", "soldOut")] == [4, 2, 0, 2]


def check_pages_and_files(node, admin):
    for path in LISTS:
        rows = admin.rows(path)
        assert len(admin.rows(path, page_size=1)) == len(rows) > 1, path
        assert len(admin.file(path)) == sum(len(row.get("lines", [row])) for row in rows), path
    tea = admin.file("/v1/products")[0]
    assert (tea["title"], tea["price"], tea["priceCurrency"]) == ("'" + FORMULA, "6.50", "EUR"), tea
    assert admin.file("/v1/products")[1]["onHand"] == "-1"
    order = admin.file("/v1/orders")[0]
    assert (order["recipientName"], order["recipientContact"], order["total"]) == ("'@Ana", "'+351 1", "26.00"), order
    assert len(admin.file("/v1/level-history", sku="tea")) == 60
    # A file has all pages.
    for _ in range(6):
        ask(node, "AtomicBatch", commands=[commands_pb2.Command(receive=commands_pb2.ReceiveRequest(
            lines=[line("tea", "depot", 1)]))] * 100)
    after = [int(row["onHandAfter"]) for row in admin.file("/v1/stock-movements", sku="tea", location="depot")]
    assert after == list(range(600, 0, -1))


def check_measured_items(admin):
    """Each list and report gives a weight with its unit, and a file gives it as a decimal number."""
    def post(path, status=200, **body):
        answer = admin.send(f"/v1/{path}?measured=true", body)
        assert answer[0] == status, (path, answer)

    def ham(quantity, **more):
        return [{"sku": "ham", "quantity": quantity, **more}]

    price = {"amount": 2490, "currency": "EUR"}
    post("items:upsert", sku="ham", title="Ham", price=price, unit="kg", decimals=3)
    post("prices", sku="ham", location="depot", price=price)
    post("receipts", location="depot", lines=ham(4250))
    post("sales", location="depot", lines=ham(350))
    post("sales", 409, location="depot", lines=ham(4000))
    post("transfers", transfer="ham", to="lisbon", lines=ham(1250), **{"from": "depot"})
    post("orders", source="web", number="ham", payment="ham", lines=ham(500, location="depot", price=price))
    for path, query, column, text in (
            ("products", {"sku": "ham"}, "onHand", "3.900"), ("offers", {"sku": "ham"}, "price", "24.90"),
            ("levels", {"filter": "low", "location": "depot"}, "sellable", "3.400"), ("level-history", {"sku": "ham"}, "reserved", "0.500"),
            ("stock-movements", {"sku": "ham", "kind": "SELL"}, "onHand", "-0.350"), ("orders", {"number": "ham"}, "open", "0.500"),
            ("transfers", {"transfer": "ham"}, "requested", "1.250"), ("reports/sales", {"sku": "ham", "days": 1}, "quantity", "0.350"),
            ("reports/refused-demand", {"sku": "ham"}, "missing_quantity", "0.100")):
        assert '"unit": "kg", "decimals": 3' in json.dumps(admin.get(f"/v1/{path}", **query)), path
        record = admin.file(f"/v1/{path}", **query)[-1]
        assert (record[column], record["unit"]) == (text, "kg"), (path, record)


def check_bad_requests(admin):
    token = admin.get("/v1/levels", page_size=1)["nextPageToken"]
    for path, query in (
            ("/v1/levels", {"page_size": 0}), ("/v1/levels", {"page_size": 501}), ("/v1/levels", {"filter": "few"}),
            ("/v1/levels", {"as_of": "yesterday"}), ("/v1/levels", {"sku": "tea", "q": "tea"}),
            ("/v1/levels", {"page_token": token, "filter": "low"}), ("/v1/offers", {"page_token": token}),
            ("/v1/levels", {"page_token": token[:-2], "format": "csv"}), ("/v1/products", {"q": "x" * 257}),
            ("/v1/products", {"attribute": "red"}), ("/v1/level-history", {}), ("/v1/orders", {"state": "late"}),
            ("/v1/level-history", {"sku": "tea", "points": 1}), ("/v1/level-history", {"sku": "tea", "points": "many"}),
            ("/v1/level-history", {"sku": "tea", "from": "2026-02-01T00:00:00Z", "until": "2026-01-01T00:00:00Z"}),
            ("/v1/transfers", {"transfer": "to-porto", "state": "open"}), ("/v1/attention", {"format": "csv"})):
        assert admin.refusal(path, **query) == (400, "INVALID_ARGUMENT"), (path, query)
    assert admin.refusal("/v1/levels", sku="coffee", format="csv") == (404, "ITEM_NOT_FOUND")
    assert admin.refusal("/v1/orders", location="faro") == (404, "LOCATION_NOT_FOUND")


def check_store(lisbon):
    requests = [(path, {}) for path in LISTS] + [
        ("/v1/attention", {}), ("/v1/level-history", {"sku": "tea"}), ("/v1/levels", {"sku": "tea"}),
        ("/v1/levels", {"q": "mug"}), ("/v1/levels", {"filter": "sold_out"}), ("/v1/products", {"sku": "tea"}),
        ("/v1/levels", {"as_of": "2200-01-01T00:00:00Z"}), ("/v1/offers", {"sku": "tea"}),
        ("/v1/stock-movements", {"sku": "tea"}), ("/v1/orders", {"number": "split"}), ("/v1/transfers", {"state": "all"})]
    for path, query in requests:
        texts = [json.dumps(lisbon.get(path, **query))]
        if path != "/v1/attention":
            records = lisbon.file(path, **query)
            assert records, (path, query)
            texts.append(json.dumps(records))
        assert not any("porto" in text.lower() for text in texts), (path, query, texts)
        for other in ("porto", "nowhere"):
            assert lisbon.refusal(path, location=other, **query) == (403, "STORE_SCOPE"), (path, query)
    assert lisbon.rows("/v1/products", "onHand") == [(20,), (-1,)]
    assert lisbon.get("/v1/level-history", sku="tea")["points"][-1]["onHand"] == 20
    assert lisbon.rows("/v1/orders", "order", "otherLines") == [("split", 1)]
    assert lisbon.rows("/v1/orders", number="only-porto") == lisbon.rows("/v1/orders", state="closed") == []
    assert lisbon.rows("/v1/transfers", transfer="to-porto") == []


@check
def the_lists_for_staff_are_as_described_and_show_a_store_only_its_own(cluster):
    with closed(cluster, "lists") as own:
        node, admin = own.leader(), Caller(own, own.admin_token)
        eventually(lambda: admin.fetch("/v1/levels")[0] == 200, 20, "the follower knows the admin")
        fill(node, admin)
        lisbon, reader = (Caller(own, secrets.token_hex(16)) for _ in range(2))
        grant(node, "reader", 5, (), reader.token)
        grant(node, "lisbon", 3, ["lisbon"], lisbon.token)
        eventually(lambda: lisbon.fetch("/v1/levels")[0] == 200, 20, "the follower knows the grants")
        check_contents(admin)
        check_store(lisbon)
        check_bad_requests(admin)
        check_pages_and_files(node, admin)
        check_measured_items(admin)
        anonymous = Caller(own, "")
        for path in (*LISTS, "/v1/attention", "/v1/level-history"):
            assert (anonymous.refusal(path), reader.refusal(path)) == ((401, "UNAUTHENTICATED"), (403, "ROLE")), path
