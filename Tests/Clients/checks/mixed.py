"""This program and the previous release in one cluster; `Tests/Released/upgrade` builds that one, and asks for these."""
import concurrent.futures
import os
import signal
import subprocess
import threading
import types

from checks.apart import apart
from checks.archive import back_up, new_folder, restore
from checks.asking import ask, level, line, stocked
from checks.backup import founded, joined, kill, run
from checks.cluster import NO_VISITOR_LIMITS
from checks.recalls import availability, hold, node_flag
from checks.harness import check, eventually
from checks.store_agent import StoreAgent

RELEASED = os.environ.get("CLIENTS_RELEASED")


def both_programs_give_each_other_copies_and_step_back_until_all_are_upgraded(cluster):
    released = types.SimpleNamespace(binary=RELEASED, wait_ready=cluster.wait_ready)
    folder = new_folder(cluster, "mixed")
    with apart(types.SimpleNamespace(binary=RELEASED, nodes=cluster.nodes)) as own:
        sku, location = stocked(own.nodes[0], 100)
        back_up(own, own.nodes[0], folder)
    # The log of a restored cluster has no beginning, so whoever joins needs a copy.
    with founded(released, folder.parent, "v1", lambda new: restore(released, folder, "v1", peer=new.peer)) as first, \
            joined(released, first, "v2") as old:
        def at(*nodes):
            return "--node", ",".join(f"127.0.0.1:{node.rpc_port}" for node in nodes)

        def restart(node, program):
            kill(node)
            node.start(program.binary, f"v1={first.peer}", joining=first.id)

        run(cluster, "cluster", "transfer-leader", "v2", *at(first))
        with joined(cluster, first, "v3") as new:
            assert "installed a snapshot" in new.log
            kill(first)
            first.start(cluster.binary, f"v1={first.peer}", settings=("--cluster-id", first.id))
            cluster.wait_ready(first, 30)
            run(cluster, "cluster", "transfer-leader", "v1", *at(first))
            with joined(released, first, "v4") as late:
                assert "installed a snapshot" in late.log and level(late, sku, location).on_hand == 100
                run(cluster, "cluster", "remove", "v4", *at(first))
            for program in (released, cluster):
                restart(new, program)
                cluster.wait_ready(new, 30)
                ask(new, "Sell", lines=[line(sku, location, 1)])
                # Each program's client, at nodes of both.
                assert run(program, "cluster", "verify", *at(first, old, new))["isWell"]
            assert level(old, sku, location).on_hand == 98

            novelty = [cluster.binary, "settings", "set", "--currency", "EUR", *at(first)]
            run(cluster, "supplier", "set", "leaf", "--name", "Leaf", "--currency", "EUR", *at(old))
            # The older node would skip the edit's fields, and report success.
            edit = [cluster.binary, "supplier", "item", "leaf", sku, "--pack", "6", *at(old)]
            for command in (novelty, edit):
                refused = subprocess.run(command, capture_output=True, text=True, timeout=60)
                assert refused.returncode != 0 and "v2 runs an older release" in refused.stderr, refused.stderr
            restart(old, cluster)
            cluster.wait_ready(old, 30)
            eventually(lambda: subprocess.run(novelty, capture_output=True, timeout=60).returncode == 0, 60, "all read it")
            assert level(old, sku, location).on_hand == 98
            restart(old, released)
            assert old.process.wait(timeout=30) != 0
            assert "later version" in old.log, old.log
            assert not any("is damaged;" in node.log for node in (first, old, new))


def both_programs_share_a_shelf_when_only_the_nodes_are_upgraded(cluster):
    with apart(types.SimpleNamespace(binary=RELEASED, nodes=cluster.nodes)) as own:
        node = own.nodes[0]
        sku, store = stocked(node, 5)
        with StoreAgent(own, store, binary=RELEASED) as agent:
            agent.wait_for_allotment(node, sku)
            for member in own.nodes:
                kill(member)
                member.start(cluster.binary, own.members, settings=NO_VISITOR_LIMITS)
                own.wait_ready(member, 30)
            assert agent.sell(sku, 1).status == 200
            eventually(lambda: availability(node, sku, store)["available"] == 4, 60, "the sale is booked and the allotment is shown")

            assert agent.wait_for_allotment(node, sku) == 4
            eventually(lambda: availability(node, sku, store)["available"] == 4, 60, "the new allotment is shown too")
            agent.process.send_signal(signal.SIGSTOP)
            # Until all its threads have stopped, the agent could still answer the recall.
            os.waitid(os.P_PID, agent.process.pid, os.WSTOPPED)
            answer = hold(node, sku, store, 4)
            assert answer.json["lines"][0].get("unreachable") == 4, answer.body
            eventually(lambda: not availability(node, sku, store)["connected"], 10, "the store is offline")
            agent.process.send_signal(signal.SIGCONT)
            eventually(lambda: availability(node, sku, store)["connected"], 60, "the store is connected")

            assert agent.sell(sku, 1).status == 200
            eventually(lambda: level(node, sku, store).on_hand == 3, 60, "the second sale is booked")
            assert agent.wait_for_allotment(node, sku) == 3
            answer = hold(node, sku, store, 3)
            assert answer.status == 201, answer.body
            assert agent.sell(sku, 1).status == 409
        assert run(cluster, "cluster", "verify", *node_flag(own))["isWell"]


def both_programs_lose_no_sale_while_the_nodes_are_upgraded_one_by_one(cluster):
    with apart(types.SimpleNamespace(binary=RELEASED, nodes=cluster.nodes)) as own:
        sku, location = stocked(own.nodes[0], 1_000_000)
        everywhere = ("--node", ",".join(f"127.0.0.1:{node.rpc_port}" for node in own.nodes), "--timeout", "40s")
        sold, is_over = [], threading.Event()

        def sell():
            while not is_over.is_set():
                sold.append(run(own, "stock", "sell", f"{sku}@{location}=1", *everywhere))

        with concurrent.futures.ThreadPoolExecutor() as pool:
            seller = pool.submit(sell)
            try:
                for member in own.nodes:
                    kill(member)
                    member.start(cluster.binary, own.members)
                    own.wait_ready(member, 30)
                    goal = len(sold) + 3
                    eventually(lambda goal=goal: len(sold) >= goal or seller.done(), 60, "sales go on")
            finally:
                is_over.set()
            seller.result()
        run(cluster, "settings", "set", "--currency", "EUR", *everywhere)
        assert level(own.nodes[0], sku, location).on_hand == 1_000_000 - len(sold)
        assert run(cluster, "cluster", "verify", *everywhere)["isWell"]


if RELEASED:
    check(both_programs_lose_no_sale_while_the_nodes_are_upgraded_one_by_one)
    check(both_programs_share_a_shelf_when_only_the_nodes_are_upgraded)
    check(both_programs_give_each_other_copies_and_step_back_until_all_are_upgraded)
