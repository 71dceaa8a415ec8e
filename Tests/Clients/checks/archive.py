"""Generations of backups, the entries that are archived beside them, and new clusters out of both."""
import contextlib
import datetime
import json
import pathlib
import time

from checks import agents
from checks.asking import ask, level, line, stocked
from checks.backup import founded, kill, killed_later, run
from checks.cluster import preloaded
from checks.http_reads import http_ask
from checks.metrics import exposition, samples
from checks.harness import check, eventually


def new_folder(cluster, name):
    folder = cluster.nodes[0].directory / name
    folder.mkdir()
    return folder


def back_up(cluster, node, folder, *more):
    return run(cluster, "backup", "create", folder, "--node", f"127.0.0.1:{node.rpc_port}", "--timeout", "30s", *more)


def archived(nodes, position):
    eventually(lambda: all(samples(exposition(node))["estoque_archive_position"] >= position for node in nodes),
               30, f"{position} is archived")
    return position


def restore(cluster, folder, name, *more, peer="127.0.0.1:1", code=0):
    return run(cluster, "restore", folder, "--data", folder.parent / name, "--id", name, "--peer-address", peer, *more, code=code)


@check
def an_archive_is_restored_to_its_end_or_to_before_a_mistake_and_damage_is_named(cluster):
    folder = new_folder(cluster, "archive")
    with killed_later(cluster, ("a1", "a2", "a3"), lambda node: ("--archive", folder, "--archive-seconds", "1"), has_staff=True) as own:
        node = own.nodes[0]
        sku, location = stocked(node, 100)
        first = back_up(own, node, folder)

        def sold(quantity):
            return archived(own.nodes, ask(node, "Sell", lines=[line(sku, location, quantity)]).position)

        good = sold(1)
        # The ledger's time agrees with the clock within a second.
        time.sleep(1.1)
        before = datetime.datetime.now(datetime.timezone.utc).isoformat()
        time.sleep(1.1)
        mistake, last = sold(90), sold(2)

    for name, goal, left in (("whole", (), 7), ("by-position", ("--to-position", good), 99), ("by-time", ("--until", before), 99)):
        with founded(own, folder.parent, name, lambda new: restore(own, folder, name, *goal, peer=new.peer)) as new:
            assert level(new, sku, location).on_hand == left
            assert run(own, "cluster", "verify", "--node", f"127.0.0.1:{new.rpc_port}")["isWell"]
    listed = [json.loads(text) for text in (folder.parent / "by-time/left-out.jsonl").read_text().splitlines()]
    assert [(one["position"], one["kind"], one["request"]["lines"][0]["quantity"]) for one in listed] \
        == [(mistake, "sell", "90"), (last, "sell", "2")], listed
    assert "archive ends" in restore(own, folder, "failed", "--to-position", last + 1_000, code=1)
    assert "later than --to-position or --until" in restore(own, folder, "failed", "--to-position", first["position"] - 1, code=1)

    pieces = [piece for piece in sorted(folder.glob("*.entries"))
              if int(piece.name.split("-")[1]) <= mistake <= int(piece.name.split("-")[2])]
    assert len(pieces) == 3, pieces
    for piece in pieces:
        assert restore(own, folder, f"spared-{pieces.index(piece)}")["restoredPosition"] >= last
        piece.write_bytes(piece.read_bytes()[:-1])
    assert "is damaged" in restore(own, folder, "failed", code=1)
    for piece in pieces:
        piece.unlink()
    said = restore(own, folder, "failed", code=1)
    assert "lacks positions" in said, said
    assert restore(own, folder, "failed", *said.split()[-2:])["leftOut"] == 1


@check
def an_archive_command_that_fails_is_tried_again_and_old_generations_go(cluster):
    folder = cluster.nodes[0].directory / "by command"
    with cluster.alone("archiving", "--archive-command", f'cp -t "{folder}" "$1"', "--archive-seconds", "1", has_staff=True) as node:
        sku, location = stocked(node, 100)
        eventually(lambda: "--archive-command exited with 1: cp:" in node.log, 20, "the log says why")
        assert samples(exposition(node))["estoque_archive_position"] == 0
        folder.mkdir()
        (folder / "mine.backup").write_text("somebody's own")
        backups = []
        for _ in range(3):
            archived([node], ask(node, "Sell", lines=[line(sku, location, 1)]).position)
            backups.append(back_up(cluster, node, folder, "--keep", 2))
        assert {file.name for file in folder.glob("*.backup")} == {"mine.backup", *(pathlib.Path(b["file"]).name for b in backups[1:])}
        assert min(int(piece.name.split("-")[2]) for piece in folder.glob("*.entries")) > backups[1]["position"]
        told = samples((folder / "backup.prom").read_text())
        assert abs(told["estoque_backup_timestamp_seconds"] - time.time()) < 60, told
        assert samples(exposition(node))["estoque_archive_gaps_total"] == 0 <= samples(exposition(node))["estoque_archive_lag_seconds"]
        # A node that is stopped archives the rest first.
        last = ask(node, "Sell", lines=[line(sku, location, 1)]).position
        node.process.terminate()
        assert node.process.wait(timeout=15) == 0
    assert restore(cluster, folder, "from-command")["restoredPosition"] >= last


@check
def a_node_starts_and_sells_while_its_share_does_not_answer_and_says_so(cluster):
    share = new_folder(cluster, "share")
    silence = share.with_suffix(".silent")
    silence.touch()
    with preloaded("silent_share", share.parent, SHARE=f"{share}"), \
            cluster.alone("with-a-share", "--volumes", share, "--archive", share, "--archive-seconds", "1", has_staff=True) as node:
        sku, location = stocked(node, 100)
        eventually(lambda: f"{share} doesn't answer" in node.log, 40, "the log says why")
        last = ask(node, "Sell", lines=[line(sku, location, 1)]).position
        assert samples(exposition(node))["estoque_archive_position"] == 0
        silence.unlink()
        archived([node], last)


@check
def a_node_starts_without_a_share_that_it_has_used_and_not_with_a_wrong_path(cluster):
    share = new_folder(cluster, "unmounted")
    with killed_later(cluster, ("unmounted1",), lambda node: ("--volumes", share)) as own:
        (node,) = own.nodes
        sku, location = stocked(node, 100)
        kill(node)
        node.start(own.binary, own.members, settings=("--volumes", f"{share}-mistyped"))
        assert node.process.wait(30) == 2 and "the directory doesn't exist" in node.log, node.log
        node.channel.close()
        share.rmdir()
        own.start(lambda node: ("--volumes", share))
        ask(node, "Sell", lines=[line(sku, location, 1)])
        assert "the volumes directory is unreachable" in node.log and not share.exists(), node.log


@check
def stores_tell_a_restored_ledger_what_it_lacks(cluster):
    folder = new_folder(cluster, "before-the-fire")
    with killed_later(cluster, ("f1", "f2", "f3")) as own, contextlib.ExitStack() as stack:
        node = own.nodes[0]
        goods = [stocked(node, 100) for _ in range(2)]
        tills = [stack.enter_context(agents.agent(own, location, node.directory / location)) for _, location in goods]

        def all_told(at_least=1):
            eventually(lambda: all(agents.has_told_all(till, at_least) for till in tills), 120, "the agents have told all")

        def each_sells(quantity):
            for till, (sku, _) in zip(tills, goods):
                agents.sell(till, sku, quantity)

        all_told()
        each_sells(1)
        all_told()
        back_up(own, node, folder)
        each_sells(2)
        # Nobody tells this again: it must leave the agent's copy, too.
        lost = ask(node, "Receive", lines=[line(*goods[0], 1_000)]).position
        all_told(lost)
        for one in own.nodes:
            kill(one)
        each_sells(4)
        with founded(own, folder.parent, "f4", lambda new: restore(own, folder, "f4", peer=new.peer), node.rpc_port) as new:
            all_told(1 << 40)
            for till, (sku, location) in zip(tills, goods):
                eventually(lambda: level(new, sku, location).on_hand == http_ask(till, f"/v1/items/{sku}").json["onHand"] == 93,
                           60, "the books are equal")
            assert run(own, "cluster", "verify", "--node", f"127.0.0.1:{new.rpc_port}")["isWell"]
