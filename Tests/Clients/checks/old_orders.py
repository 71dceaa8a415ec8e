"""Orders as time passes and after a restore: they expire, they stay findable, and their numbers stay unique."""
import contextlib
import pathlib
import time

from checks.archive import back_up, new_folder, restore
from checks.asking import ask, level, line, stocked
from checks.backup import founded, kill, killed_later, run
from checks.customers import at, customer, files_with, order, recipients
from checks.harness import check, eventually
from checks.stores import Outbox, tell
from checks.volumes import days_ago


@contextlib.contextmanager
def in_the_past(cluster, days, names, *settings):
    """Yields nodes whose clocks are set back, and a function that restarts them some other number of days ago."""
    directory = cluster.nodes[0].directory
    with contextlib.ExitStack() as stack:
        with days_ago(directory, days):
            own = stack.enter_context(killed_later(cluster, names, lambda node: settings))

        def restart(days):
            for node in own.nodes:
                kill(node)
            with days_ago(directory, days):
                own.start(lambda node: settings)

        yield own, restart


@check
def order_numbers_are_not_reused_after_a_restore(cluster):
    folder = new_folder(cluster, "order-numbers")

    def numbers(node):
        return [order(node, sku, location, customer(n)).reservation.order_reference for n in range(6)]

    with cluster.alone("numbering") as node:
        sku, location = stocked(node, 100)
        back_up(cluster, node, folder)
        given = numbers(node)
    # Two restores of one backup continue at the same position.
    for name in ("renumbered", "renumbered-again"):
        with founded(cluster, folder.parent, name, lambda new, name=name: restore(cluster, folder, name, peer=new.peer)) as new:
            given += numbers(new)
            found = run(cluster, "order", "get", given[-1], *at(new))["reservation"]
            assert found["recipient"]["name"] == customer(5).name, found
        second = int(time.time())
        eventually(lambda second=second: int(time.time()) > second, 5, "the suffix of order numbers has moved on")
    assert len(set(given)) == 18, given


@check
def unpaid_orders_and_old_recipients_expire_by_the_order_policy(cluster):
    with in_the_past(cluster, 3, ("policy1", "policy2", "policy3")) as (own, restart):
        node = own.nodes[0]
        sku, location = stocked(node, 10)
        before_policy = order(node, sku, location, customer(0)).reservation.reservation_id
        run(own, "order", "policy", "--pay-within", "30m", "--keep-recipients", "2d", *at(node))
        unpaid, paid, closed = (order(node, sku, location, customer(n)).reservation.reservation_id for n in (1, 2, 3))
        ask(node, "MarkPaid", reservation_id=paid, payment_reference="card-1")
        ask(node, "Fulfill", reservation_id=closed)
        restart(0)

        recent = order(node, sku, location, customer(4)).reservation.reservation_id
        eventually(lambda: level(node, sku, location).reserved == 3, 60, "the unpaid order is cancelled")
        last = run(own, "history", "--reservation", unpaid, *at(node))["entries"][0]
        assert (last["kind"], last["reason"], last["actor"]) == ("RELEASE", "UNPAID", "cluster"), last
        eventually(lambda: recipients(node)[closed].name == "", 60, "the closed order's recipient is erased")
        found = recipients(node)
        assert [found[one] for one in (before_policy, unpaid, paid, recent)] == [customer(n) for n in (0, 1, 2, 4)]
        assert run(own, "cluster", "verify", *at(*own.nodes))["isWell"]


@check
def unpaid_orders_wait_for_their_offline_store_and_delay_no_others(cluster):
    with in_the_past(cluster, 3, ("waiting",)) as (own, restart):
        (node,) = own.nodes
        (sku, store), (other, depot) = stocked(node, 300), stocked(node, 1)
        tell(node, "RegisterStore", location_id=store, instance="till")
        run(own, "order", "policy", "--pay-within", "30m", *at(node))
        # One sweep reads 256 orders, oldest first.
        waiting = [order(node, sku, store, customer(n)).reservation.reservation_id for n in range(300)]
        order(node, other, depot, customer(300))
        restart(0)

        eventually(lambda: level(node, other, depot).reserved == 0, 60, "the order at the depot is cancelled")
        assert level(node, sku, store).reserved == 300
        last = run(own, "order", "get", waiting[-1], "--consistency", "linearizable", *at(node))
        assert (last["reservation"]["state"], last["reservation"]["routing"]["wait"]["kind"]) == ("CONFIRMED", "CANCELLATION"), last

        for start in range(0, len(waiting), 64):
            tell(node, "SubmitFacts", complete_through_us=int(time.time()) * 10**6, reviewed_orders=waiting[start:start + 64],
                 reviewed_through=last["position"], **Outbox(store).write())
        assert level(node, sku, store).reserved == 0


def age(node, restart, sku, location):
    """Lets weeks pass, until the rows of the first day have left the database."""
    for days in (20, 0):
        restart(days)
        ask(node, "Receive", lines=[line(sku, location, 1)])


@check
def retired_orders_are_found_paid_and_erased_and_never_booked_twice(cluster):
    with in_the_past(cluster, 40, ("retiring",)) as (own, restart):
        (node,) = own.nodes
        sku, location = stocked(node, 10)
        run(own, "retention", "keep", "10", *at(node))
        book = ("order", "book", "A-1", f"{sku}@{location}=1:2.50", "--source", "market", "--payment", "card-1",
                "--currency", "EUR", *at(node))
        run(own, *book)
        web = order(node, sku, location, customer(1)).reservation
        for one in ("market:A-1", web.reservation_id):
            ask(node, "Fulfill", reservation_id=one)
        age(node, restart, sku, location)
        eventually(lambda: run(own, "retention", "show", *at(node))["rowsInVolumes"] >= 9, 60, "the orders are in a volume")

        assert "RESERVATION_EXISTS" in run(own, *book, code=1)
        assert run(own, "order", "get", web.order_reference, *at(node))["reservation"]["recipient"]["name"] == customer(1).name
        assert run(own, "customer", "erase", "--order", web.order_reference, *at(node))["erased"] == [web.reservation_id]
        assert ask(node, "MarkPaid", reservation_id=web.reservation_id, payment_reference="late").reservation.HasField("payment")
        assert recipients(node)[web.reservation_id].name == ""
        assert level(node, sku, location).reserved == 0
        assert run(own, "cluster", "verify", *at(node))["isWell"]


@check
def dropping_volumes_drops_closed_orders_recipients_and_leaves_open_orders_findable(cluster):
    with in_the_past(cluster, 40, ("dropping",), "--volumes-days", "0") as (own, restart):
        (node,) = own.nodes
        sku, location = stocked(node, 10)
        run(own, "retention", "keep", "10", *at(node))
        closed, still_open = (order(node, sku, location, customer(n)).reservation for n in (1, 2))
        ask(node, "Fulfill", reservation_id=closed.reservation_id)
        age(node, restart, sku, location)
        eventually(lambda: run(own, "retention", "show", *at(node))["rowsDropped"] >= 9, 60, "the first rows are dropped")

        for name in (still_open.order_reference, still_open.reservation_id):
            assert run(own, "order", "get", name, *at(node))["reservation"]["recipient"]["name"] == customer(2).name
        assert len(run(own, "customer", "export", "--contact", customer(2).contact, *at(node))["orders"]) == 1
        assert "NOT_FOUND" in run(own, "order", "get", closed.order_reference, *at(node), code=1)
        folder = new_folder(cluster, "after-dropping")
        eventually(lambda: not files_with(customer(1), pathlib.Path(back_up(own, node, folder)["file"])), 30,
                   "a new backup lacks the dropped order's recipient")
