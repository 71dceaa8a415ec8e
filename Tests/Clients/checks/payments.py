"""Orders that are marked as paid, at real nodes and a store's agent."""
import contextlib
import functools
from typing import Any

from checks.access import grant
from checks.archive import new_folder, restore
from checks.asking import ask, batch, failing, line, make, new_id, new_name, reserve, stocked
from checks.backup import founded, killed_later, run
from checks.cluster import Cluster
from checks.http_reads import http_ask
from checks.parity import CHANNEL, SECRET, bearer, by_grpc, post, with_roles
from checks.harness import check, eventually
from checks.store_agent import StoreAgent
from checks.volumes import Shop, days_ago
from estoque.v1 import commands_pb2, reads_pb2


def new_order(node: Any, sku: str, location: str) -> str:
    hold = reserve(node, sku, location, 1)
    ask(node, "Confirm", reservation_id=hold.reservation_id)
    return str(hold.reservation_id)


def pickups(agent: StoreAgent) -> dict[str, Any]:
    """The orders that wait at a store, by their reservation."""
    return {order["reservation"]: order for order in http_ask(agent, "/v1/pickups").json.get("pickups", [])}


@check
def an_order_is_marked_as_paid_over_every_api_and_its_store_sees_that(cluster: Cluster) -> None:
    node = cluster.followers()[0]
    at = ("--node", f"127.0.0.1:{node.rpc_port}")
    sku, location = stocked(node, 20)
    unary, batched, streamed, by_cli = (new_order(node, sku, location) for _ in range(4))
    payment = new_name("pi")
    with StoreAgent(cluster, location) as agent:
        eventually(lambda: unary in pickups(agent), 30, "the agent has the unpaid order")
        assert "payment" not in pickups(agent)[unary]

        answer = ask(node, "MarkPaid", reservation_id=unary, payment_reference=payment)
        paid = answer.reservation.payment
        assert (paid.reference, paid.time_us) == (payment, answer.log_time_us), answer
        again = failing(lambda: node.ledger.MarkPaid(make("MarkPaid", reservation_id=unary, payment_reference="pi_2"), timeout=15))
        assert (again.reason, again.metadata["payment_reference"]) == ("ALREADY_PAID", payment), again
        command = commands_pb2.Command(mark_paid=make("MarkPaid", reservation_id=batched, payment_reference="pi_3"))
        assert batch(node, [command])[0].answer.reservation.payment.reference == "pi_3"
        command = commands_pb2.Command(mark_paid=make("MarkPaid", reservation_id=streamed, payment_reference="pi_6"))
        message = commands_pb2.SessionRequest(commands=[commands_pb2.TaggedCommand(tag=1, command=command)])
        assert next(node.ledger.Session(iter([message]), timeout=15)).answers[0].answer.reservation.payment.reference == "pi_6"
        marked = run(cluster, "reservation", "mark-paid", by_cli, "--payment", "pi_4", *at)
        assert marked["reservation"]["payment"]["reference"] == "pi_4", marked

        hold = reserve(node, sku, location, 1).reservation_id
        assert "RESERVATION_NOT_CONFIRMED" in run(cluster, "reservation", "mark-paid", hold, "--payment", "pi_5", *at, code=1)
        both = ask(node, "AtomicBatch", commands=[
            commands_pb2.Command(confirm={"reservation_id": hold}),
            commands_pb2.Command(mark_paid={"reservation_id": hold, "payment_reference": "pi_5"})])
        assert both.batch.answers[1].reservation.payment.reference == "pi_5", both

        request = reads_pb2.GetReservationRequest(reservation_id=unary)
        assert node.stock.GetReservation(request, timeout=15).reservation.payment == paid
        shown = http_ask(node, f"/v1/reservations/{unary}?consistency=linearizable").json["payment"]
        assert shown["reference"] == payment, shown
        assert [row["kind"] for row in run(cluster, "history", "--document", payment, *at)["entries"]] == ["MARK_PAID"]

        eventually(lambda: pickups(agent).get(unary, {}).get("payment") == shown, 30, "the agent has the payment")
        agent.kill()
        agent.start()
        eventually(lambda: pickups(agent).get(unary, {}).get("payment") == shown, 30, "the agent reads its record again")


@check
def only_staff_can_mark_an_order_as_paid(cluster: Cluster) -> None:
    with with_roles(cluster, "paying") as (node, admin):
        sku, location = stocked(admin, 5)
        grant(admin, "anonymous", CHANNEL)
        grant(admin, "till", 3, [location], "the-stores-token")
        order, cart = new_id(), by_grpc("alone")
        hold = {"reservation_id": order, "ttl_ms": 60_000, "lines": [line(sku, location, 1)]}
        assert cart(node, "Reserve", hold, SECRET, {}) == cart(node, "Confirm", {"reservation_id": order}, SECRET, {}) == ""
        request = make("MarkPaid", reservation_id=order, payment_reference="pi_1")
        for metadata, reason in (((), "ROLE"), ((("estoque-cart", SECRET),), "MALFORMED")):
            failure = failing(functools.partial(node.ledger.MarkPaid, request, timeout=15, metadata=metadata))
            assert failure.reason == reason, failure

        path, key = f"/v1/reservations/{order}/mark-paid", {"idempotency-key": new_id()}
        assert post(node, path, {"payment": "pi_1"}, key).json["reason"] == "ROLE"
        first, retry = (post(node, path, {"payment": "pi_1"}, {**key, **bearer("the-stores-token")}).json for _ in range(2))
        assert first["reservation"]["payment"] == {"reference": "pi_1", "time": first["time"]}, first
        assert retry == {**first, "replayed": True}, retry


@check
def a_paid_order_survives_restarts_volumes_and_a_restore(cluster: Cluster) -> None:
    with contextlib.ExitStack() as stack:
        with days_ago(cluster.nodes[0].directory, 40):
            own = stack.enter_context(killed_later(cluster, ("paid1", "paid2", "paid3")))
        shop, payments = Shop(own), {}
        sku, location = stocked(own.nodes[0], 5)
        done, waiting = (new_order(own.nodes[0], sku, location) for _ in range(2))
        shop("reservation", "fulfill", done)
        for order in (done, waiting):
            payments[order] = shop("reservation", "mark-paid", order, "--payment", new_name("pi"))["reservation"]["payment"]
        shop("retention", "keep", "10")
        for days in (20, 0):
            shop.live(days)
            shop("stock", "sell", f"{sku}@{location}=1")
        eventually(lambda: shop("retention", "show")["rowsInDatabase"] == 2, 60, "the old rows are in volumes")

        def shown(node: Any) -> dict[str, Any]:
            return {order: shop("reservation", "get", order, at=node)["reservation"]["payment"] for order in payments}

        assert shown(own.nodes[0]) == payments
        assert shop.kinds("--reservation", done) == ["RESERVE", "CONFIRM", "FULFILL", "MARK_PAID"]
        assert shop("reservation", "return", done, f"{sku}@{location}=1")["reservation"]["payment"] == payments[done]
        assert run(own, "cluster", "verify", "--node", ",".join(f"127.0.0.1:{node.rpc_port}" for node in own.nodes))["isWell"]
        folder = new_folder(own, "paid-backup")
        shop("backup", "create", folder)
        with founded(own, shop.directory, "paid-restored", lambda new: restore(own, folder, "paid-restored", peer=new.peer)) as new:
            assert shown(new) == payments
