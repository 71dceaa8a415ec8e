"""This program and the released one in one cluster; `Tests/Released/run` builds that one, and asks for these."""
import os
import subprocess
import types

from checks.archive import back_up, new_folder, restore
from checks.asking import ask, level, line, stocked
from checks.backup import founded, joined, kill, run
from checks.runner import check, eventually

RELEASED = os.environ.get("CLIENTS_RELEASED")


def both_programs_give_each_other_copies_and_step_back_until_something_new_is_used(cluster):
    released = types.SimpleNamespace(binary=RELEASED, wait_ready=cluster.wait_ready)
    folder = new_folder(cluster, "mixed")
    sku, location = stocked(cluster.nodes[0], 100)
    back_up(cluster, cluster.nodes[0], folder)
    # The log of a restored cluster has no beginning, so whoever joins needs a copy.
    with founded(cluster, folder.parent, "v1", lambda new: restore(cluster, folder, "v1", peer=new.peer)) as first, \
            joined(released, first, "v2") as old:
        def at(*nodes):
            return "--node", ",".join(f"127.0.0.1:{node.rpc_port}" for node in nodes)

        def restart(node, program):
            kill(node)
            node.start(program.binary, f"v1={first.peer}", joining=first.id)

        run(cluster, "cluster", "transfer-leader", "v2", *at(first))
        with joined(cluster, first, "v3") as new:
            assert "took a copy" in old.log and "installed a copy" in old.log and "installed a copy" in new.log
            for program in (released, cluster):
                restart(new, program)
                cluster.wait_ready(new, 30)
                ask(new, "Sell", lines=[line(sku, location, 1)])
                # Each program's client, at nodes of both.
                assert run(program, "cluster", "verify", *at(first, old, new))["isWell"]
            assert level(old, sku, location).on_hand == 98

            novelty = [cluster.binary, "item", "upsert", "chá verde", "--title", "Chá", "--price", "1", "--currency", "EUR", *at(first)]
            assert subprocess.run(novelty, capture_output=True, timeout=60).returncode != 0
            restart(old, cluster)
            eventually(lambda: subprocess.run(novelty, capture_output=True, timeout=60).returncode == 0, 60, "all read it")
            assert level(old, sku, location).on_hand == 98
            restart(old, released)
            assert old.process.wait(timeout=30) != 0
            (old.directory / "v2.pid").unlink()
            assert "can't be read" in old.log, old.log
            assert not any("is damaged;" in node.log for node in (first, old, new))


if RELEASED:
    check(both_programs_give_each_other_copies_and_step_back_until_something_new_is_used)
