"""Orders, receipts and customers, through the command line and gRPC of real nodes."""
import csv
import decimal
import functools
import io
import json
import subprocess
from typing import Any

from checks.access import grant
from checks.asking import ask, failing, line, make, new_id, new_item, new_location, new_name, reserve, stocked
from checks.backup import run
from checks.cluster import Cluster
from checks.parity import CHANNEL, post, with_roles
from checks.harness import check, eventually
from checks.store_agent import StoreAgent
from estoque.v1 import (books_pb2, books_pb2_grpc, commands_pb2, orders_pb2, orders_pb2_grpc, reads_pb2, stores_pb2,
                        stores_pb2_grpc)

OPERATOR, STORE = 2, 3


class Program:
    """Runs `estoque` against a follower."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.node = cluster.followers()[0]
        self.at = ("--node", f"127.0.0.1:{self.node.rpc_port}")

    def __call__(self, *arguments: str, code: int = 0) -> Any:
        return run(self.cluster, *arguments, *self.at, code=code)

    def text(self, *arguments: str) -> str:
        return subprocess.run([self.cluster.binary, *arguments, *self.at], capture_output=True, text=True, timeout=60, check=True).stdout

    def journal(self, since: str, column: str, value: str) -> list[dict[str, str]]:
        """The rows of the journal's export that have this value."""
        rows = csv.DictReader(io.StringIO(self.text("export", "journal", "-", "--from", since)))
        return [row for row in rows if row[column] == value]

    def order(self, sku: str, location: str, quantity: int, *recipient: str) -> Any:
        hold = reserve(self.node, sku, location, quantity).reservation_id
        return self("reservation", "confirm", hold, *recipient)


def euros(amount: int) -> dict[str, Any]:
    return {"amount": amount, "currency": "EUR"}


@check
def goods_come_back_after_their_item_was_archived(cluster: Cluster) -> None:
    estoque, sale = Program(cluster), new_name("sale")
    sku, location = stocked(estoque.node, 1)
    estoque("stock", "sell", f"{sku}@{location}=1", "--sale", sale)
    estoque("item", "edit", sku, "--archive")
    returned = estoque("sale", "return", sale, f"{sku}@{location}=1", "--damaged", "--reason", "faulty")
    assert returned["sale"]["lines"][0]["returned"] == 1, returned
    (entry,) = estoque("history", "--request", returned["requestID"], "--min-position", str(returned["position"]))["entries"]
    (movement,) = entry["movements"]
    assert (movement["balance"]["onHand"], movement["balance"]["unavailable"]) == (1, 1), movement


@check
def an_order_keeps_its_price_through_payment_and_refund_on_the_command_line(cluster: Cluster) -> None:
    estoque = Program(cluster)
    sku, location = stocked(estoque.node, 10)
    estoque("offer", "set", f"{sku}@{location}", "--price", "25.60", "--currency", "EUR")
    hold = reserve(estoque.node, sku, location, 3).reservation_id
    seen = {"sku": sku, "location_id": location, "price": euros(250)}
    refusal = failing(lambda: estoque.node.ledger.Confirm(make("Confirm", reservation_id=hold, expected_prices=[seen]), timeout=15))
    assert refusal.reason == "PRICE_CHANGED", refusal
    assert [one.price.amount for one in refusal.details["estoque.v1.PriceChanged"].prices] == [2560], refusal

    confirmed = estoque("reservation", "confirm", hold, "--name", "Ada", "--contact", f"{new_id()}@example.com")
    number = confirmed["reservation"]["orderReference"]
    estoque("offer", "set", f"{sku}@{location}", "--price", "99", "--currency", "EUR")
    order = estoque("order", "get", number)["reservation"]
    assert (order["id"], order["agreedTotal"], order["amountDue"]) == (hold, [euros(7680)], [euros(7680)]), order
    assert (order["lines"][0]["price"], order["recipient"]["name"]) == (euros(2560), "Ada"), order
    assert "76.80 EUR" in estoque.text("sale", "get", number)

    estoque("reservation", "mark-paid", hold, "--payment", new_name("pi"))
    closed = estoque("reservation", "fulfill", hold, f"{sku}@{location}=2", "--release-rest")["reservation"]
    assert (closed["lines"][0]["released"], closed["currentTotal"], closed["amountDue"]) == (1, [euros(5120)], []), closed

    def refund(amount: str, refund_id: str, code: int = 0) -> Any:
        return estoque("reservation", "return", hold, f"{sku}@{location}=1", "--refund", amount, "--currency", "EUR",
                       "--refund-id", refund_id, code=code)

    assert refund("25.60", "re_1")["reservation"]["refunds"] == [{"id": "re_1", "receipt": "re_1", "amount": euros(2560)}]
    assert "RETURN_EXISTS" in refund("25.60", "re_1", code=1)
    assert "EXCEEDS_PAYMENT: the refund exceeds what remains of the payment: 51.20 EUR" in refund("51.21", "re_2", code=1)

    rows = estoque.journal(confirmed["logTime"], "order", number)
    assert [(row["kind"], row["price"], row["paid"]) for row in rows] == [
        ("CONFIRM", "", ""), ("MARK_PAID", "", "76.80"), ("FULFILL", "25.60", ""), ("RETURN", "25.60", "-25.60")], rows
    kinds = [entry["kind"] for entry in estoque("history", "--document", number, "--oldest-first")["entries"]
             if "refused" not in entry["result"]]
    assert kinds == ["RESERVE", "CONFIRM", "MARK_PAID", "FULFILL", "RETURN"], kinds

    # A number that is also another entry's document still lists that entry.
    position = estoque("stock", "receive", f"{sku}@{location}=1", "--document", number)["position"]
    entries = estoque("history", "--document", number, "--oldest-first", "--min-position", str(position))["entries"]
    assert [entry["kind"] for entry in entries] == ["CONFIRM", "RECEIVE"], entries
    estoque("stock", "sell", f"{sku}@{location}=1", "--sale", number)
    assert (estoque("sale", "get", number)["sale"]["id"], estoque("order", "get", number)["reservation"]["id"]) == (number, hold)
    assert "SALE_NOT_FOUND" in estoque("order", "get", new_name("W"), code=1)


@check
def a_receipts_number_finds_its_sale_and_the_export_adds_up_to_the_takings(cluster: Cluster) -> None:
    estoque = Program(cluster)
    (sku, location), other = stocked(estoque.node, 20), new_item(estoque.node, price=1000)
    begun = estoque("stock", "receive", f"{other}@{location}=20")["logTime"]
    sale = new_name("sale")

    def payment(amount: int, **more: Any) -> dict[str, Any]:
        return {"day": begun[:10], "currency": "EUR", "tenders": [{"label": "CARD", "amount": amount}], **more}

    with StoreAgent(cluster, location) as agent:
        for one in (sku, other):
            agent.wait_for_allotment(estoque.node, one)
        sold = post(agent, "/v1/sales", {
            "sale": sale, "lines": [{"sku": sku, "quantity": 2}, {"sku": other, "quantity": 1}],
            "payment": payment(1350, discounts=[{"label": "STAFF", "amount": 150}])}, {"idempotency-key": new_id()})
        assert sold.status == 200, sold.body
        receipt = sold.json["payment"]["receipt"]
        back = post(agent, "/v1/returns", {"sale": sale, "lines": [{"sku": other, "quantity": 1}], "payment": payment(900)},
                    {"idempotency-key": new_id()})
        assert back.status == 200, back.body
        rows = eventually(lambda: (found := estoque.journal(begun, "sale", sale))[2:] and found, 60, "the ledger has the return")
        assert run(cluster, "sale", "get", sale, "--node", agent.command[-3])["sale"]["id"] == sale

    assert [(row["kind"], row["sku"], row["price"], row["paid"], row["discount"]) for row in rows] == [
        ("SELL", sku, "2.50", "13.50", "1.50"), ("SELL", other, "10.00", "", ""), ("RETURN", other, "10.00", "-9.00", "0.00")], rows
    assert [row["receipt"] for row in rows] == [receipt, receipt, back.json["payment"]["receipt"]], rows
    assert sum(decimal.Decimal(row["paid"] or 0) for row in rows) == decimal.Decimal("4.50")
    found = estoque("sale", "get", receipt)["sale"]
    assert (found["id"], found["paid"], [one["amount"] for one in found["refunds"]]) == (sale, euros(1350), [euros(900)]), found
    assert [(one["price"], one["returned"]) for one in found["lines"]] == [(euros(250), 0), (euros(1000), 1)], found
    table = estoque.text("history", "--document", receipt)
    assert "13.50 EUR" in table and "-9.00 EUR" in table, table
    assert f"estoque sale get {receipt}" in estoque("order", "get", receipt, code=1)


@check
def a_paid_order_is_booked_once_without_stock_and_its_customer_is_exported_and_erased(cluster: Cluster) -> None:
    estoque, number, contact = Program(cluster), new_name("702"), f"{new_id()}@example.com"
    sku, location = stocked(estoque.node, 3)
    first = estoque.order(sku, location, 1, "--name", "Quillon Testbuyer", "--contact", contact)
    bystander = estoque.order(sku, location, 1, "--name", "Bo", "--contact", f"other-{contact}")["reservation"]["id"]
    booking = ("order", "book", number, f"{sku}@{location}=2:4.90", "--currency", "EUR", "--source", "market", "--payment", "pi_1",
               "--name", "Quillon Testbuyer", "--contact", contact, "--address", "Rua Nova, 1")
    booked = estoque(*booking)
    order = booked["reservation"]
    assert (order["state"], order["agreedTotal"], order["payment"]["reference"]) == ("CONFIRMED", [euros(980)], "pi_1"), order
    assert "RESERVATION_EXISTS" in estoque(*booking, code=1)
    conflicts = estoque("conflict", "list", "--location", location, "--min-position", str(booked["position"]))["conflicts"]
    assert [(one["kind"], one["quantity"]) for one in conflicts] == [("OVERSOLD", 1)], conflicts

    both = [first["reservation"]["id"], order["id"]]
    exported = estoque("customer", "export", "--contact", contact.upper())["orders"]
    assert [(one["id"], one["recipient"]["address"]) for one in exported] == list(zip(both, ("", "Rua Nova, 1"), strict=True)), exported
    assert estoque("customer", "erase", "--contact", contact, "--validate-only")["erased"] == both
    assert "Testbuyer" in estoque.text("order", "get", number)
    erased = estoque("customer", "erase", "--contact", contact)
    assert sorted(erased["erased"]) == sorted(both), erased
    assert estoque("customer", "erase", "--contact", contact)["erased"] == []
    assert estoque("customer", "export", "--contact", contact)["orders"] == []
    recipient = estoque("order", "get", number)["reservation"]["recipient"]
    assert recipient == {"name": "", "contact": "", "address": "", "handover": "DELIVERY", "redacted": True}, recipient

    watched = estoque.text("watch", "--orders", "--location", location, "--after", str(first["position"] - 1), "--limit", "3",
                           "--output", "json")
    names = {(one := json.loads(text)["result"]["reservation"])["id"]: one["recipient"]["name"] for text in watched.splitlines()}
    assert names == {both[0]: "", bystander: "Bo", both[1]: ""}, names
    estoque("stock", "receive", f"{sku}@{location}=1")


@check
def the_order_policy_and_a_locations_address_are_set_field_by_field(cluster: Cluster) -> None:
    estoque = Program(cluster)
    sku, location = stocked(estoque.node, 1)

    def policy(*options: str) -> tuple[Any, Any]:
        shown = estoque("order", "policy", *options)
        return shown["unpaidMinutes"], shown["recipientDays"]

    try:
        assert policy("--pay-within", "2d") == (2880, None)
        assert policy("--keep-recipients", "90d") == policy() == (2880, 90)
        assert estoque.order(sku, location, 1)["reservation"]["payBy"]
        assert "whole minutes" in estoque("order", "policy", "--pay-within", "90s", code=2)
    finally:
        assert policy("--pay-within", "forever", "--keep-recipients", "forever") == (None, None)

    place = {"address": "Av. Paulista, 1", "coordinates": "-23.5505,-46.6333", "timeZone": "America/Sao_Paulo", "openingHours": "24/7"}
    estoque("location", "edit", location, "--address", place["address"], "--coordinates", place["coordinates"],
            "--time-zone", place["timeZone"], "--opening-hours", place["openingHours"])
    assert "decimal degrees" in estoque("location", "edit", location, "--coordinates", "91,0", code=2)
    file = estoque.node.directory / f"{location}.csv"
    estoque("export", "locations", str(file))
    estoque("location", "edit", location, "--opening-hours", "")
    shown = estoque("location", "get", location)["location"]
    assert {key: shown.get(key) for key in place} == {**place, "openingHours": None}, shown
    assert estoque("import", "locations", str(file))["lines"]["imported"] == 1
    assert place.items() <= estoque("location", "get", location)["location"].items()


@check
def a_store_sees_only_the_recipients_of_its_own_orders_on_every_grpc_path(cluster: Cluster) -> None:
    with with_roles(cluster, "recipients") as (node, admin):
        sku = new_item(admin)
        mine, theirs = new_location(admin), new_location(admin)
        ask(admin, "Receive", lines=[line(sku, mine, 9), line(sku, theirs, 9)])
        grant(admin, "till", STORE, [mine], "till-token")
        grant(admin, "office", OPERATOR, [], "office-token")
        grant(admin, "anonymous", CHANNEL)
        books, stores = books_pb2_grpc.BookServiceStub(node.channel), stores_pb2_grpc.StoreServiceStub(node.channel)
        orders = orders_pb2_grpc.OrderServiceStub(node.channel)

        def confirm(name: str, *locations: str) -> str:
            hold = reserve(admin, sku, mine, 1, lines=[line(sku, one, 2) for one in locations]).reservation_id
            command = commands_pb2.Command(confirm={"reservation_id": hold, "recipient": {"name": name, "contact": "555 0100"}})
            ask(admin, "AtomicBatch", commands=[command])
            return str(hold)

        holds = [confirm("OwnBuyer", mine), confirm("SharedBuyer", mine, theirs), confirm("ForeignBuyer", theirs)]
        # The foreign order's goods come back at this store, which puts the order into this store's feed.
        ask(admin, "Fulfill", reservation_id=holds[2], lines=[line(sku, theirs, 1)])
        returned = {"sku": sku, "sold_at_location_id": theirs, "quantity": 1, "location_id": mine}
        end = ask(admin, "Return", reservation_id=holds[2], lines=[returned], disposition=1).position

        def seen(token: str) -> dict[str, set[str]]:
            options = {"timeout": 15, "metadata": [("authorization", f"Bearer {token}")]}

            def watched(location: str) -> list[Any]:
                stream, messages = books.WatchChanges(books_pb2.WatchChangesRequest(location_id=location), **options), []
                while not messages or messages[-1].position < end:
                    messages.append(next(stream))
                stream.cancel()
                return messages

            answers = {
                "history": [books.ListHistory(books_pb2.ListHistoryRequest(min_position=end), **options)],
                "table": [books.ListTable(books_pb2.ListTableRequest(table=4, min_position=end), **options)],
                "rows": [stores.ListStoreRows(stores_pb2.ListStoreRowsRequest(location_id=one, table=3, min_position=end), **options)
                         for one in (mine, theirs)],
                "find": [orders.FindSale(orders_pb2.FindSaleRequest(number=hold), **options) for hold in holds],
                "watch": watched(""),
                "feeds": watched(mine) + watched(theirs),
            }
            return {path: {name for name in ("OwnBuyer", "SharedBuyer", "ForeignBuyer") if name in str(messages)}
                    for path, messages in answers.items()}

        # The operator reads first, so that any encoding that subscribers share already has every name.
        for token, names in (("office-token", {"OwnBuyer", "SharedBuyer", "ForeignBuyer"}), ("till-token", {"OwnBuyer", "SharedBuyer"})):
            found = seen(token)
            assert found == dict.fromkeys(found, names), (token, found)

        # A store that loses a location also loses its recipients in a stream that is already waiting.
        grant(admin, "till", STORE, [mine, theirs])
        stream = books.WatchChanges(books_pb2.WatchChangesRequest(location_id=theirs, after_position=end), timeout=30,
                                    metadata=[("authorization", "Bearer till-token")])
        late = reserve(admin, sku, theirs, 1).reservation_id
        assert next(entry for message in stream for entry in message.entries).kind == "RESERVE"
        grant(admin, "till", STORE, [mine])
        ask(admin, "Confirm", reservation_id=late, recipient={"name": "LateBuyer", "contact": "late@example.com"})
        confirmed = next(entry for message in stream for entry in message.entries if entry.kind == "CONFIRM")
        stream.cancel()
        assert confirmed.answer.reservation.HasField("recipient") and "Late" not in str(confirmed), confirmed

        as_admin = orders_pb2_grpc.OrderServiceStub(admin.channel)
        booked = as_admin.BookPaidOrder(orders_pb2.BookPaidOrderRequest(
            request_id=new_id(), actor="checks", source="market", number="1", payment_reference="pi_1",
            lines=[{"sku": sku, "location_id": mine, "quantity": 1, "price": euros(250)}]), timeout=15).reservation.reservation_id
        read = functools.partial(node.stock.GetReservation, reads_pb2.GetReservationRequest(reservation_id=booked), timeout=15)
        assert read(metadata=[("authorization", "Bearer till-token")]).reservation.order_reference == "1"
        assert failing(read).reason == "RESERVATION_NOT_FOUND"

        erased = as_admin.EraseCustomer(orders_pb2.EraseCustomerRequest(actor="ana", customer={"contact": "555-0100"}), timeout=15)
        assert sorted(erased.orders) == sorted(holds), erased
        end = erased.position
        assert not any((found := seen("office-token")).values()), found
        request = books_pb2.ListHistoryRequest(page_size=1, min_position=erased.position)
        (row,) = books_pb2_grpc.BookServiceStub(admin.channel).ListHistory(request, timeout=15).entries
        assert (row.kind, row.actor.endswith("/ana")) == ("ERASE_RECIPIENTS", True), row
        eventually(lambda: "customer erased" in node.log, 10, "the erasure is in the audit log")
        assert "555-0100" not in node.log and "Buyer" not in node.log
