"""Backups of a cluster that sells, new clusters of them, and a way on when most nodes are lost."""
import contextlib
import csv
import fcntl
import json
import os
import signal
import subprocess
import termios
import threading

import grpc

from checks.asking import ask, level, line, make, new_id, stocked
from checks.cluster import Cluster, Node, reserve_ports
from checks.relay import relay
from checks.harness import check, eventually
from estoque.v1 import books_pb2


def run(cluster, *arguments, code=0):
    """What the program told as JSON; with another exit code, what it said about it."""
    result = subprocess.run([cluster.binary, *map(str, arguments), "--output", "json"],
                            capture_output=True, text=True, timeout=60)
    assert result.returncode == code, (result.returncode, result.stdout, result.stderr)
    return json.loads(result.stdout) if code == 0 else result.stderr


def kill(node):
    if node.process and node.process.returncode is None:
        node.channel.close()
        node.process.kill()
        node.process.wait()


@contextlib.contextmanager
def founded(cluster, directory, name, make_data, rpc_port=None, settings=()):
    """The node of a new cluster, whose data `make_data` makes; it ends with the block."""
    reserved = reserve_ports(3)
    node = Node(name, directory, [one.getsockname()[1] for one in reserved])
    node.rpc_port = rpc_port or node.rpc_port
    node.peer = f"127.0.0.1:{node.peer_port}"
    try:
        node.id = make_data(node)["clusterId"]
        node.start(cluster.binary, f"{name}={node.peer}", settings=("--cluster-id", node.id, *settings))
        cluster.wait_ready(node, 30)
        yield node
    finally:
        kill(node)
        for one in reserved:
            one.close()


@contextlib.contextmanager
def joined(cluster, first, name):
    """One more voter of a new cluster."""
    reserved = reserve_ports(3)
    node = Node(name, first.directory, [one.getsockname()[1] for one in reserved])
    node.start(cluster.binary, f"{first.name}={first.peer}", joining=first.id)
    try:
        run(cluster, "cluster", "add", f"{name}=127.0.0.1:{node.peer_port}",
            "--node", f"127.0.0.1:{first.rpc_port}", "--timeout", "40s")
        cluster.wait_ready(node, 30)
        yield node
    finally:
        kill(node)
        for one in reserved:
            one.close()


def grown_and_sound(cluster, first, names, sku, location):
    """Two more nodes join; then all sell, and hold the same."""
    with joined(cluster, first, names[0]) as second, joined(cluster, first, names[1]) as third:
        before = level(first, sku, location).on_hand
        ask(third, "Sell", lines=[line(sku, location, 1)])
        assert level(second, sku, location).on_hand == before - 1
        nodes = ",".join(f"127.0.0.1:{n.rpc_port}" for n in (first, second, third))
        assert run(cluster, "cluster", "verify", "--node", nodes)["isWell"]


@check
def a_backup_taken_while_selling_makes_a_new_cluster(cluster):
    node = cluster.followers()[0]
    sku, location = stocked(node, 100_000)
    first_sale = make("Sell", lines=[line(sku, location, 7)])
    node.ledger.Sell(first_sale, timeout=15)
    hold = ask(node, "Reserve", reservation_id=new_id(), ttl_ms=600_000, owner={"kind": 1, "reference": "ada"},
               lines=[line(sku, location, 5)]).reservation
    sold, is_over = [7], threading.Event()

    def sell():
        while not is_over.is_set():
            ask(node, "Sell", lines=[line(sku, location, 1)])
            sold[0] += 1

    seller = threading.Thread(target=sell)
    seller.start()
    directory = cluster.nodes[0].directory / "restored"
    directory.mkdir()
    file = directory / "ledger.backup"
    try:
        eventually(lambda: sold[0] > 20, 20, "some sales")
        sold_before = sold[0]
        backup = run(cluster, "backup", "create", file, "--node", f"127.0.0.1:{node.rpc_port}", "--timeout", "30s")
    finally:
        is_over.set()
        seller.join()
    proof = run(cluster, "backup", "verify", file)
    assert proof["isWell"] and proof["position"] == backup["position"], proof

    damaged = bytearray(file.read_bytes())
    # A single bit may be padding, or point to an equal run of bytes, and then the file unpacks to the same database.
    for offset in range(len(damaged) // 2, len(damaged) // 2 + 32):
        damaged[offset] ^= 0x55
    (directory / "damaged").write_bytes(damaged)
    (directory / "short").write_bytes(file.read_bytes()[:-9])
    for name in ("damaged", "short"):
        assert "damaged" in run(cluster, "backup", "verify", directory / name, code=1)

    def restore(new, code=0):
        return run(cluster, "restore", file, "--data", directory / new.name, "--id", new.name,
                   "--peer-address", new.peer, code=code)

    with founded(cluster, directory, "r1", restore) as first:
        assert "is not empty" in restore(first, code=1)
        left = level(first, sku, location)
        assert 100_000 - sold[0] <= left.on_hand <= 100_000 - sold_before, (left, sold, sold_before)
        assert left.reserved == 5, left
        # Known by its id: done once, in the old cluster.
        first.ledger.Sell(first_sale, timeout=15)
        assert level(first, sku, location).on_hand == left.on_hand
        assert first.status().applied_position > node.status().applied_position
        ask(first, "Fulfill", reservation_id=hold.reservation_id)
        assert level(first, sku, location).reserved == 0
        grown_and_sound(cluster, first, ("r2", "r3"), sku, location)


@check
def a_node_says_that_it_gives_one_backup_at_a_time(cluster):
    node = cluster.followers()[0]

    def second_is_refused():
        calls = [node.books.Backup(books_pb2.BackupRequest(), timeout=60) for _ in range(2)]
        refusals = []
        for call in calls:
            try:
                assert len(list(call)) > 1
            except grpc.RpcError:
                refusals.append(call.details())
        assert all("runs one backup at a time" in words for words in refusals), refusals
        return len(refusals) == 1

    eventually(second_is_refused, 60, "two backups meet")


@check
def a_restore_that_was_cut_off_is_named_by_the_next_one_and_by_a_node(cluster):
    node = cluster.followers()[0]
    file, half = node.directory / "cut-off.backup", node.directory / "half"
    run(cluster, "backup", "create", file, "--node", f"127.0.0.1:{node.rpc_port}")
    there = ["--data", half, "--id", "r0", "--peer-address", "127.0.0.1:1"]
    with subprocess.Popen([cluster.binary, "restore", "-", *there], stdin=subprocess.PIPE) as cut_off:
        # The label, and more empty blocks than are read at once.
        whole = file.read_bytes()
        cut_off.stdin.write(whole[:whole.index(0, 10) + 3] + b"\0\0\0\xff\xff" * 60_000)
        cut_off.stdin.flush()
        eventually((half / "ledger.sqlite").exists, 20, "the restore has begun")
        cut_off.kill()
    assert "was interrupted" in run(cluster, "restore", file, *there, code=1)
    start = subprocess.run([cluster.binary, "node", "start", "--members", "r0=127.0.0.1:1", *there,
                            "--rpc-address", "127.0.0.1:2", "--http-address", "127.0.0.1:3"],
                           capture_output=True, text=True, timeout=20)
    assert start.returncode == 1 and "was interrupted" in start.stderr, start


@check
def a_backup_that_breaks_off_begins_anew_at_another_node(cluster):
    lost, other = cluster.followers()
    file = lost.directory / "anew.backup"
    with reserve_ports(1)[0] as reserved, relay(port := reserved.getsockname()[1], lost.rpc_port, bytes_max=20_000):
        nodes = f"127.0.0.1:{port},127.0.0.1:{other.rpc_port}"
        assert run(cluster, "backup", "create", file, "--node", nodes)["node"] == other.name
        assert run(cluster, "backup", "verify", file)["isWell"]
        # What has gone into a pipe can't be taken back.
        piped = subprocess.run([cluster.binary, "backup", "create", "-", "--node", nodes], capture_output=True, timeout=60)
        assert piped.returncode == 69, piped.stderr


@check
def a_backup_is_verified_as_it_trickles_in_and_leaves_no_copy_when_that_is_cut_short(cluster):
    node = cluster.followers()[0]
    file, scratch = node.directory / "piped.backup", node.directory / "scratch"
    scratch.mkdir()
    run(cluster, "backup", "create", file, "--node", f"127.0.0.1:{node.rpc_port}")
    whole = file.read_bytes()

    def verify():
        return subprocess.Popen([cluster.binary, "backup", "verify", "-"], stdin=subprocess.PIPE, bufsize=0,
                                stdout=subprocess.DEVNULL, env={**os.environ, "TMPDIR": str(scratch)})

    with verify() as process:
        process.stdin.write(whole[:20])
        eventually(lambda: fcntl.ioctl(process.stdin, termios.FIONREAD, bytes(4)) == bytes(4), 30, "the beginning of the label is read")
        process.communicate(whole[20:], timeout=60)
        assert process.returncode == 0
    for number in (signal.SIGTERM, signal.SIGKILL):
        with verify() as process:
            # The header with its checksum, and empty blocks: it waits for more.
            process.stdin.write(whole[:whole.index(0, 10) + 3] + bytes.fromhex("000000ffff") * 100_000)
            eventually(lambda: list(scratch.glob("*/ledger.sqlite")), 30, "it is being unpacked")
            process.send_signal(number)
            process.wait(30)
        eventually(lambda: not list(scratch.iterdir()), 30, "the copy is gone")


@contextlib.contextmanager
def killed_later(cluster, names=("k1", "k2", "k3"), settings_of=lambda node: (), has_staff=False):
    """Nodes of their own that a check kills; none is left behind."""
    own = Cluster(cluster.binary, cluster.nodes[0].directory, names, has_staff)
    try:
        own.start(settings_of)
        yield own
    finally:
        for node in own.nodes:
            kill(node)
        for one in own.reserved:
            one.close()


@check
def a_survivor_goes_on_when_the_others_are_lost(cluster):
    with killed_later(cluster) as own:
        survivor = own.followers()[0]
        sku, location = stocked(survivor, 50)
        known = own.leader().status().commit_position
        eventually(lambda: survivor.status().applied_position >= known, 10, "the survivor has it")

        def recover(new, *more, code=0):
            return run(own, "node", "recover", "--data", survivor.directory / survivor.name, "--id", survivor.name,
                       "--peer-address", new.peer, *more, code=code)

        def accept(new):
            assert "another process uses" in recover(new, code=1)
            for node in own.nodes:
                kill(node)
            refusal = recover(new, code=1)
            assert "Nothing was changed" in refusal
            told = recover(new, "--accept-loss")
            assert f"up to position {told['knownPosition']}." in refusal, refusal
            assert told["knownPosition"] >= known, told
            return told

        with founded(own, survivor.directory, survivor.name, accept) as first:
            assert level(first, sku, location).on_hand == 50
            grown_and_sound(own, first, ("k4", "k5"), sku, location)


def exported(cluster, what, *source):
    """The rows of an export, and what was said beside them."""
    done = subprocess.run([cluster.binary, "export", what, "-", *map(str, source)], capture_output=True, timeout=60)
    assert done.returncode == 0, done.stderr
    return list(csv.DictReader(done.stdout.decode("utf-8-sig").splitlines(keepends=True))), done.stderr.decode()


@check
def a_lone_node_gives_exports_and_backups_running_or_stopped_and_says_what_they_are(cluster):
    with killed_later(cluster, ("l1", "l2", "l3")) as own:
        lone, *others = own.nodes
        sku, location = stocked(lone, 50)
        known = own.leader().status().commit_position
        eventually(lambda: lone.status().stored_position >= known, 10, "its database has it")
        for node in others:
            kill(node)
        file, at = lone.directory / "lone.backup", ("--node", f"127.0.0.1:{lone.rpc_port}")
        refused = subprocess.run([own.binary, "backup", "create", file, *at, "--timeout", "2s"], capture_output=True)
        assert refused.returncode == 69 and b"--without-quorum" in refused.stderr and not file.exists(), refused
        assert "another process uses" in run(own, "backup", "create", file, "--data", lone.directory / lone.name, code=1)
        for source in ((*at, "--without-quorum"), ("--data", lone.directory / lone.name)):
            (row,), said = exported(own, "stock", *source)
            assert (row["sku"], row["book"]) == (sku, "50") and "Not confirmed" in said, (row, said)
            run(own, "backup", "create", file, *source)
            proof = run(own, "backup", "verify", file)
            assert proof["isWell"] and proof["position"] >= known and not proof["confirmed"], proof
            kill(lone)
