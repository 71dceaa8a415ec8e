"""Erased customers leave every file of real nodes and agents, and a restore doesn't bring them back."""
import gzip
import json
import pathlib
import time

from checks import agents
from checks.archive import archived, back_up, new_folder, restore
from checks.asking import ask, batch, line, make, reserve, stocked
from checks.backup import founded, killed_later, run
from checks.http_reads import http_ask
from checks.metrics import exposition, samples
from checks.harness import check, eventually
from estoque.v1 import books_pb2, commands_pb2, reads_pb2, types_pb2

# The time within which docs/privacy.md promises that an erased customer has left the live files.
BOUND_SECONDS = 60


def customer(number):
    return types_pb2.Recipient(name=f"Name{number:04}Quillon", contact=f"buyer{number:04}@example.com",
                               address=f"Street{number:04}Way 1", delivery=True)


def order(node, sku, location, recipient):
    """Confirms a new hold, and returns the answer."""
    return ask(node, "Confirm", reservation_id=reserve(node, sku, location, 1).reservation_id, recipient=recipient)


def at(*nodes):
    return "--node", ",".join(f"127.0.0.1:{node.rpc_port}" for node in nodes)


def files_with(recipient, *paths):
    """Returns the files at or below these paths that contain any part of a recipient; backups are unpacked."""
    found = []
    for file in (one for path in paths for one in (path, *path.rglob("*")) if one.is_file()):
        try:
            content = file.read_bytes()
        except FileNotFoundError:
            continue
        if file.suffix == ".backup":
            content = gzip.decompress(content)
        if any(text.encode() in content for text in (recipient.name, recipient.contact, recipient.address)):
            found.append(str(file))
    return found


def files_of(*nodes):
    """Returns the nodes' data directories and their output."""
    return [node.directory / name for node in nodes for name in (node.name, f"{node.name}.log")]


def wait_until_gone(recipient, paths, since):
    """Waits until no file has the recipient, which must happen within the bound."""
    while found := files_with(recipient, *paths):
        assert time.monotonic() < since + BOUND_SECONDS, found
        time.sleep(0.5)


def recipients(node):
    """Returns the recipient of each order, from the list of reservations."""
    # The position in a node's status may be a tick older than its last answer.
    newest = reads_pb2.GetAvailabilityRequest(skus=["-"], consistency={"level": "LEVEL_LINEARIZABLE"})
    request = books_pb2.ListTableRequest(table=books_pb2.ListTableRequest.TABLE_RESERVATIONS, page_size=5_000,
                                         min_position=node.stock.GetAvailability(newest, timeout=30).stamp.position)
    found = {}
    while True:
        page = node.books.ListTable(request, timeout=30)
        found |= {one.reservation_id: one.recipient for one in page.reservations}
        if not page.next_page_token:
            return found
        request.page_token = page.next_page_token


@check
def an_erased_customer_among_a_thousand_is_in_no_file_of_nodes_agent_or_new_backup(cluster):
    with killed_later(cluster, ("erase1", "erase2", "erase3"), has_staff=True) as own:
        node = own.nodes[0]
        sku, location = stocked(node, 2_000)
        owner = types_pb2.Owner(kind=1, reference="customer")
        for commands in (
                [commands_pb2.Command(reserve=make("Reserve", reservation_id=f"order-{n}", owner=owner, ttl_ms=600_000,
                                                   lines=[line(sku, location, 1)])) for n in range(1_000)],
                [commands_pb2.Command(confirm=make("Confirm", reservation_id=f"order-{n}", recipient=customer(n)))
                 for n in range(1_000)]):
            assert not any(answer.HasField("problem") for answer in batch(node, commands))
        erased = customer(500)
        closed = order(node, sku, location, erased).reservation
        position = ask(node, "Fulfill", reservation_id=closed.reservation_id).position
        folder, store = new_folder(cluster, "erase-backups"), node.directory / "erase-agent"
        with agents.agent(own, location, store) as till:
            eventually(lambda: agents.has_told_all(till, position), 60, "the agent has the orders")
            # This backup also leaves a cached snapshot on the node.
            older = pathlib.Path(back_up(own, node, folder)["file"])
            for place in (*(node.directory / one.name for one in own.nodes), store, older):
                assert files_with(erased, place), place

            exported = run(own, "customer", "export", "--contact", erased.contact, *at(own.nodes[1]))
            assert [one["recipient"]["name"] for one in exported["orders"]] == [erased.name] * 2, exported
            answer = run(own, "customer", "erase", "--contact", erased.contact.upper(), *at(own.nodes[2]))
            since = time.monotonic()
            assert sorted(answer["erased"]) == sorted(["order-500", closed.reservation_id]), answer
            assert files_with(erased, pathlib.Path(back_up(own, own.nodes[1], folder)["file"])) == []
            wait_until_gone(erased, [*files_of(*own.nodes), store, store.with_suffix(".log")], since)
            for one in own.nodes:
                eventually(lambda one=one: samples(exposition(one))["estoque_erasure_pending"] == 0, 60, "the purge is reported")
            assert files_with(customer(501), store)
            assert erased.name.encode() not in http_ask(till, "/v1/pickups").body

        assert run(own, "cluster", "verify", *at(*own.nodes))["isWell"]
        for one in own.nodes:
            found = recipients(one)
            assert all(found[f"order-{n}"] == customer(n) or n == 500 for n in range(1_000)), one.name
            assert found["order-500"].name == found[closed.reservation_id].name == ""
        history = run(own, "history", "--reservation", closed.reservation_id, "--oldest-first", *at(node))
        assert [row["kind"] for row in history["entries"]] == ["RESERVE", "CONFIRM", "FULFILL"], history


@check
def a_restore_repeats_the_erasures_in_its_archive_even_beyond_its_goal(cluster):
    folder = new_folder(cluster, "erasure-archive")
    early, late, kept, also_kept = (customer(n) for n in range(4))
    with cluster.alone("erasing", "--archive", folder, "--archive-seconds", "1", has_staff=True) as node:
        sku, location = stocked(node, 100)
        first, second = (order(node, sku, location, one).reservation.reservation_id for one in (early, kept))
        goal = back_up(cluster, node, folder)["position"]
        third, fourth = (order(node, sku, location, one).reservation.reservation_id for one in (late, also_kept))
        for one in (early, late):
            position = run(cluster, "customer", "erase", "--contact", one.contact, *at(node))["position"]
        archived([node], position)

    for name, flags, repeated in (("erased-whole", (), 0), ("erased-until", ("--to-position", goal), 2)):
        def restored(new, name=name, flags=flags, repeated=repeated):
            report = restore(cluster, folder, name, *flags, peer=new.peer)
            assert report["erasuresRepeated"] == repeated, report
            assert files_with(early, folder.parent / name) == files_with(late, folder.parent / name) == []
            return report

        with founded(cluster, folder.parent, name, restored) as new:
            if repeated:
                left_out = folder.parent / name / "left-out.jsonl"
                assert [json.loads(text)["kind"] for text in left_out.read_text().splitlines()] == ["reserve", "confirm"] * 2
                run(cluster, "resend", left_out, "--all", *at(new))
            found = recipients(new)
            assert [found[one].name for one in (first, second, third, fourth)] == ["", kept.name, "", also_kept.name]
            assert run(cluster, "cluster", "verify", *at(new))["isWell"]
