"""This program and the released one in one cluster; `Tests/Released/run` builds that one, and asks for these."""
import os
import signal
import subprocess
import types

from checks.apart import apart
from checks.archive import back_up, new_folder, restore
from checks.asking import ask, level, line, new_item, stocked
from checks.backup import exported, founded, joined, kill, run
from checks.http_reads import http_ask
from checks.recalls import availability, hold, node_flag
from checks.runner import check, eventually
from checks.store_agent import StoreAgent
from checks.upgrades import RELEASE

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
            assert "took a copy" in old.log and "installed a copy" in old.log and "installed a snapshot" in new.log
            for program in (released, cluster):
                restart(new, program)
                cluster.wait_ready(new, 30)
                ask(new, "Sell", lines=[line(sku, location, 1)])
                # Each program's client, at nodes of both.
                assert run(program, "cluster", "verify", *at(first, old, new))["isWell"]
            assert level(old, sku, location).on_hand == 98

            if RELEASE == "0.1.0":
                novelty = [cluster.binary, "item", "upsert", "chá verde", "--title", "Chá", "--price", "1", "--currency", "EUR", *at(first)]
                assert subprocess.run(novelty, capture_output=True, timeout=60).returncode != 0
                restart(old, cluster)
                cluster.wait_ready(old, 30)
                eventually(lambda: subprocess.run(novelty, capture_output=True, timeout=60).returncode == 0, 60, "all read it")
            else:
                def grant_has_a_reason():
                    run(cluster, "access", "grant", "ana", "--role", "reader", *at(first))
                    return any(row["reason"] == "GRANT_READER" for row in exported(cluster, "journal", *at(old))[0])

                assert not grant_has_a_reason()
                manager = [cluster.binary, "access", "grant", "eva", "--role", "manager", *at(new)]
                assert subprocess.run(manager, capture_output=True, timeout=60).returncode != 0
                restart(old, cluster)
                cluster.wait_ready(old, 30)
                eventually(grant_has_a_reason, 60, "the feature version has risen")
                assert subprocess.run(manager, capture_output=True, timeout=60).returncode == 0
            assert level(old, sku, location).on_hand == 98
            restart(old, released)
            assert old.process.wait(timeout=30) != 0
            (old.directory / "v2.pid").unlink()
            assert ("can't be read" if RELEASE == "0.1.0" else "a later version has written it") in old.log, old.log
            assert not any("is damaged;" in node.log for node in (first, old, new))


def both_programs_share_a_shelf_when_only_the_nodes_are_upgraded(cluster):
    with apart(types.SimpleNamespace(binary=RELEASED, nodes=cluster.nodes)) as own:
        node = own.nodes[0]
        sku, store = stocked(node, 5)
        with StoreAgent(own, store, binary=RELEASED) as agent:
            agent.wait_for_allotment(node, sku)
            for member in own.nodes:
                kill(member)
                member.start(cluster.binary, own.members)
                own.wait_ready(member, 30)
            assert agent.sell(sku, 1).status == 200
            eventually(lambda: availability(node, sku, store)["available"] == 4, 60, "the sale is booked and the allotment is shown")

            # Going offline puts a kind of row into the agent's feed that the released program doesn't know.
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

            # The rows of a purchase order are of kinds that the released program doesn't know, and it must follow their stock.
            at = ("--node", f"127.0.0.1:{node.rpc_port}")
            run(cluster, "supplier", "set", "maker", "--name", "Maker", "--currency", "EUR", *at)
            run(cluster, "purchase", "create", f"{sku}=3", "--from", "maker", "--to", store, "--place", *at)
            run(cluster, "purchase", "receive", "PO1", f"{sku}=0:2", "--close", *at)
            eventually(lambda: http_ask(agent, f"/v1/items/{sku}").json["onHand"] == 5, 60, "the agent has followed the delivery")
        assert run(cluster, "cluster", "verify", *node_flag(own))["isWell"]


def both_programs_run_one_store_whose_weighed_goods_appear_when_its_agent_is_upgraded(cluster):
    with apart(cluster) as own:
        node = own.nodes[0]
        tea, store = stocked(node, 5)
        ham = new_item(node, price=2490, unit="kg", decimals=3, scale_code="42")
        run(own, "stock", "receive", f"{ham}@{store}=5", *node_flag(own))
        with StoreAgent(own, store, binary=RELEASED) as agent:
            agent.wait_for_allotment(node, tea)
            assert agent.sell(ham, 1).status == 409
            agent.kill()
            agent.command[0] = cluster.binary
            agent.start()
            eventually(lambda: http_ask(agent, f"/v1/items/{ham}?measured=true").json.get("allotted") == 5000, 60, "the agent has the ham")
            item = http_ask(agent, f"/v1/items/{ham}?measured=true").json
            assert [item[name] for name in ("state", "unit", "scaleCode", "onHand")] == ["ACTIVE", "kg", "42", 5000], item


if RELEASED:
    check(both_programs_run_one_store_whose_weighed_goods_appear_when_its_agent_is_upgraded)
    check(both_programs_share_a_shelf_when_only_the_nodes_are_upgraded)
    check(both_programs_give_each_other_copies_and_step_back_until_something_new_is_used)
