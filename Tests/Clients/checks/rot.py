"""Rule 28: a node whose database is damaged is given a sound one, and shows nothing of the damage."""
import subprocess

from checks.asking import ask, level, line, stocked
from checks.backup import kill, killed_later, run
from checks.metrics import exposition, samples
from checks.harness import check, eventually


def database(node):
    return node.directory / node.name / "ledger.sqlite"


def flip(node, text):
    """Changes a letter inside a row, which SQLite by itself wouldn't notice."""
    eventually(lambda: text.encode() in database(node).read_bytes(), 60, "a checkpoint")
    with open(database(node), "r+b") as file:
        file.seek(file.read().index(text.encode()))
        file.write(text[0].swapcase().encode())


def stop(node):
    node.process.terminate()
    assert node.process.wait(timeout=15) == 0


def counted(node, name):
    return samples(exposition(node)).get(f"estoque_store_{name}_total", 0)


def heals(own, node, damage):
    """`damage` is found and mended; then the new file has its sums."""
    known = len(node.log)
    damage()
    eventually(lambda: "installed a snapshot" in node.log[known:] or node.process.poll(), 60, f"{node.name} is healed")
    assert "database is damaged" in node.log[known:], node.log
    own.wait_ready(node, 30)
    patrols = counted(node, "patrols")
    eventually(lambda: counted(node, "patrols") > patrols, 60, "a round of the patrol")


def is_well(own):
    return run(own, "cluster", "verify", "--node", ",".join(f"127.0.0.1:{node.rpc_port}" for node in own.nodes))["isWell"]


@check
def rot_heals_in_a_follower_in_the_leader_and_in_a_node_that_was_stopped(cluster):
    with killed_later(cluster, ("r1", "r2", "r3"), has_staff=True) as own:
        sku, location = stocked(own.nodes[0], 100)

        def while_stopped(spoil):
            stop(node)
            spoil()
            node.start(own.binary, own.members)

        for choose, damage in (
                (lambda: own.followers()[0], lambda: flip(node, sku)),
                (own.leader, lambda: flip(node, sku)),
                (own.leader, lambda: while_stopped(lambda: flip(node, location))),
                (own.leader, lambda: while_stopped(lambda: database(node).write_bytes(b"Z" * 8_192)))):
            node = choose()
            heals(own, node, damage)
            assert counted(node, "damages") >= 1
            ask(node, "Sell", lines=[line(sku, location, 1)])
        assert [level(node, sku, location).on_hand for node in own.nodes] == [96] * 3
        assert is_well(own)


@check
def rot_in_a_majority_is_named_and_halts_until_a_sound_node_is_back(cluster):
    with killed_later(cluster, ("m1", "m2", "m3")) as own:
        *damaged, sound = own.nodes
        sku, location = stocked(sound, 100)
        for node in own.nodes:
            assert level(node, sku, location).on_hand == 100
        kill(sound)
        for node in damaged:
            stop(node)
            flip(node, sku)
        for node in damaged:
            node.start(own.binary, own.members)
        for node in damaged:
            assert node.process.wait(timeout=60) == 70, node.log
            assert "a majority are damaged (m1, m2)" in node.log and "estoque restore" in node.log, node.log
            subprocess.run([own.binary, "node", "clear-halt", "--data", database(node).parent], check=True, capture_output=True)
        own.start()
        eventually(lambda: all("installed a snapshot" in node.log for node in damaged), 60, "both are healed")
        assert [level(node, sku, location).on_hand for node in own.nodes] == [100] * 3
        assert is_well(own)


@check
def rot_in_a_node_that_is_alone_halts_it(cluster):
    with cluster.alone("rotting") as node:
        flip(node, stocked(node, 100)[0])
        assert node.process.wait(timeout=60) == 70, node.log
        assert "is not what was written" in node.log and "estoque restore" in node.log, node.log
