"""What a reservation costs real nodes, counted and not timed, so that it is the same on every machine."""
import collections
import contextlib
import os
import pathlib
import re
import struct
import subprocess
import time
from unittest import mock

import pytest

from checks.asking import ask, level, line, new_id, reserve, stocked
from checks.backup import killed_later
from checks.feed import metric
from checks.harness import check
from checks.sessions import session, tagged
from estoque.v1 import reads_pb2, types_pb2

COUNTED_CALLS = pathlib.Path(__file__).parent.parent / "counted_calls.c"
Counts = collections.namedtuple("Counts", "allocations syncs pages unsynced_pages_max unsent_bytes_max")

# For each reservation, at the three nodes together, of the program that `cluster/build` makes.
# That build does not specialize the replica core for the ledger, so a release build allocates less.
# A tenth more fails. Whoever makes it less lowers the figure.
USUAL = {
    "alone": {"allocations": 365, "syncs": 3.1},
    "in a session": {"allocations": 52},
}
# The less that a reservation costs, the more it takes to stand out from what idle nodes do.
SESSIONS = 60
TRICKLE = 80


def counts(node, process=None):
    """Of a node, or of a process beside it."""
    return Counts(*struct.unpack("5Q", (node.directory / "counts" / str((process or node.process).pid)).read_bytes()))


@contextlib.contextmanager
def counted(cluster):
    """Three nodes whose calls are counted."""
    directory = cluster.nodes[0].directory
    (directory / "counts").mkdir()
    library = directory / "counted-calls.so"
    subprocess.run(["clang", "-shared", "-fPIC", COUNTED_CALLS, "-o", library, "-ldl"], check=True, timeout=60)
    with mock.patch.dict(os.environ, LD_PRELOAD=str(library), COUNTS=str(directory / "counts")):
        with killed_later(cluster, ("cost1", "cost2", "cost3")) as own:
            yield own


def cost(own, work, count, trickle):
    """What the nodes do for each of the `count` reservations of `work`, until their databases have them.

    What they do by the clock is subtracted, because a busy machine takes longer. Some of that happens only after a
    write, so it is measured during `trickle`, which makes TRICKLE reservations slowly.
    """
    def spent(during):
        begun, before = time.monotonic(), [counts(node) for node in own.nodes]
        until_stored(during)
        after = [counts(node) for node in own.nodes]
        return time.monotonic() - begun, {
            name: sum(getattr(late, name) - getattr(early, name) for early, late in zip(before, after))
            for name in ("allocations", "syncs")}

    def until_stored(during):
        leader = own.leader()
        during(leader)
        # A status is of the last tick, and may lack the last of it.
        position = leader.stock.GetAvailability(reads_pb2.GetAvailabilityRequest(
            skus=["-"], consistency=reads_pb2.Consistency(level="LEVEL_LINEARIZABLE")), timeout=10).stamp.position
        while min(node.status().stored_position for node in own.nodes) < position:
            assert time.monotonic() < deadline, "the databases don't catch up"
            time.sleep(0.25)

    deadline = time.monotonic() + 120
    quiet_seconds, quiet = spent(trickle)
    seconds, busy = spent(work)
    share = seconds / quiet_seconds
    return {name: round((busy[name] - quiet[name] * share) / (count - TRICKLE * share), 2) for name in busy}


@check
def a_reservation_costs_no_more_than_usual(cluster):
    with counted(cluster) as own:
        # Swift keeps up to 15 bytes without an allocation; `new_name` gives fewer or more, by how many checks ran before.
        sku, location = "item-that-is-counted", "place-that-is-counted"
        ask(own.leader(), "UpsertItem", sku=sku, title="Thing", state=1, price=250, currency="EUR")
        ask(own.leader(), "UpsertLocation", location_id=location, name="Place", kind=1, state=1, sells_online=True)
        ask(own.leader(), "Receive", lines=[line(sku, location, 1_000_000)])

        def owner():
            return types_pb2.Owner(kind=1, reference=new_id())

        def alone(leader):
            for _ in range(1_000):
                reserve(leader, sku, location, 1, owner=owner())

        def trickle(leader):
            for _ in range(TRICKLE):
                reserve(leader, sku, location, 1, owner=owner())
                time.sleep(0.05)

        def in_a_session(leader):
            for _ in range(SESSIONS):
                session(leader, [[tagged(tag, "Reserve", reservation_id=new_id(), owner=owner(), ttl_ms=600_000,
                                         lines=[line(sku, location, 1)]) for tag in range(500)]])

        for way, work, count in (("alone", alone, 1_000), ("in a session", in_a_session, SESSIONS * 500)):
            # An election, or a stall in which ticks are lost, spoils a count; what has grown is so each time.
            for _ in range(3):
                found = cost(own, work, count, trickle)
                print(f"          {way}: {found}", flush=True)
                if all(found[name] <= 1.1 * usual for name, usual in USUAL[way].items()):
                    break
            else:
                raise AssertionError(f"{way}: {found}, and usually {USUAL[way]}")

        # The log's syncs wait for all that the disk was given before them.
        for node in own.nodes:
            assert counts(node).pages > 256
            assert counts(node).unsynced_pages_max <= 128, counts(node)
        leader = own.leader()
        file = leader.directory / "counted.backup"
        backup = subprocess.Popen(
            [cluster.binary, "backup", "create", file, "--node", f"127.0.0.1:{leader.rpc_port}"], stdout=subprocess.DEVNULL)
        try:
            assert backup.wait(60) == 0
        finally:
            backup.kill()
        assert 0 < counts(leader, backup).unsent_bytes_max < file.stat().st_size * 2 / 3, (counts(leader, backup), file.stat())


def threads(process):
    """Their ids by name."""
    found = {}
    for thread in pathlib.Path(f"/proc/{process}/task").iterdir():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            found[(thread / "comm").read_text().strip()] = int(thread.name)
    return found


@check
def the_threads_that_writes_may_wait_for_have_a_priority_that_does_not_starve(cluster):
    """Linux gives a thread at 5 a third of what it gives one at 0, and one at 19 a seventieth: that starves."""
    process = cluster.nodes[0].process.pid
    for name in ("log-prepare", "store-writer", "store-checkpoin"):
        priority = os.getpriority(os.PRIO_PROCESS, threads(process)[name])
        assert priority <= os.getpriority(os.PRIO_PROCESS, process) + 5, (name, priority)


@check
def the_writer_of_the_log_goes_first_and_that_of_the_database_last(cluster):
    process = cluster.nodes[0].process.pid
    in_order = [threads(process)["log-writer"], process, threads(process)["store-writer"]]
    if os.sched_getscheduler(0) != os.SCHED_OTHER or tuple(map(int, re.findall(r"\d+", os.uname().release)[:2])) < (6, 15):
        pytest.skip("needs the usual scheduling policy, and Linux 6.15 to show the length of turns")
    assert [os.sched_getscheduler(thread) for thread in in_order] == [os.SCHED_OTHER, os.SCHED_OTHER, os.SCHED_BATCH]
    log, usual, database = (int(re.search(r"se\.slice +: +(\d+)", pathlib.Path(f"/proc/{thread}/sched").read_text())[1])
                            for thread in in_order)
    assert log < usual < database, (log, usual, database)


@check
def readers_get_the_memory_that_was_given_to_them(cluster):
    with cluster.alone("readers", "--read-memory", "16", has_staff=True) as node:
        assert level(node, *stocked(node, 1)).on_hand == 1
        for page in range(700):
            node.stock.GetAvailability(
                reads_pb2.GetAvailabilityRequest(skus=[f"none-{page}-{n}" for n in range(100)]), timeout=30)
        deadline = time.monotonic() + 30
        while metric(node, "estoque_view_items_fetched_total") < 70_000:
            assert time.monotonic() < deadline, "not all were fetched"
            time.sleep(0.1)
        assert metric(node, "estoque_view_items_fetched_total") == 70_000, "one level was read with all of its item's"
        assert 15 << 20 < metric(node, "estoque_view_bytes") <= 16 << 20
