"""Real nodes on disks that fill up or lose power."""
import contextlib
import os
import shutil
import signal
import subprocess

import grpc
import pytest

from checks.asking import ASK_AGAIN, ask, level, line, make, stocked
from checks.backup import kill, killed_later
from checks.cluster import preloaded
from checks.http_reads import http_ask
from checks.rot import flip, stop
from checks.harness import check, eventually, missing
from estoque.v1 import reads_pb2


def is_sold(node, sku, location):
    """Returns whether a sale was acknowledged."""
    try:
        node.ledger.Sell(make("Sell", lines=[line(sku, location, 1)]), timeout=1)
        return True
    except grpc.RpcError as error:
        assert error.code() in ASK_AGAIN, error
        return False


def settle(own, node):
    """Restarts the node, whose clean stop copies the write-ahead log into the database."""
    stop(node)
    node.channel.close()
    own.start()


@contextlib.contextmanager
def btrfs(path):
    """Mounts a small btrfs at the path. Yields false where that is not possible."""
    image = path.with_suffix(".image")
    path.mkdir()
    script = 'truncate -s 160M "$1" && mkfs.btrfs -q -m single "$1" && mount -o loop "$1" "$2"'
    is_mounted = subprocess.run(["sh", "-c", script, "sh", image, path], capture_output=True).returncode == 0
    image.unlink(missing_ok=True)
    try:
        yield is_mounted
    finally:
        if is_mounted:
            subprocess.run(["umount", "--lazy", path], check=True)


def fill(ballast):
    """Takes all free space. Each sync releases blocks that earlier writes have replaced."""
    for size in ("1M", "4k", "4k"):
        subprocess.run(["dd", "if=/dev/zero", f"of={ballast}", f"bs={size}", "oflag=append", "conv=notrunc"], capture_output=True)
        subprocess.run(["sync", "-f", ballast], check=True)


@check
def a_node_on_a_full_btrfs_serves_reads_and_sells_again_once_there_is_space(cluster):
    if os.geteuid() == 0 and not shutil.which("mkfs.btrfs"):
        missing("btrfs-progs is not installed")
    data = cluster.nodes[0].directory / "cow"
    with btrfs(data) as is_mounted:
        if not is_mounted:
            pytest.skip("mounting btrfs needs root and a kernel that has it")
        with killed_later(cluster, ("cow",)) as own:
            (node,) = own.nodes
            sku, location = stocked(node, 1_000)
            sold = tried = 0
            # Either file may find no space first. If the database does, the node writes no more to its log.
            while "log disk full" not in node.log and "store.trouble=full" not in node.log:
                assert tried < 20 and node.process.poll() is None, node.log
                fill(data / "ballast")
                sold += is_sold(node, sku, location)
                tried += 1
            assert level(node, sku, location, level=reads_pb2.Consistency.LEVEL_STALE).on_hand == 1_000 - sold
            eventually(lambda: http_ask(node, "/readyz/write").status == 503, 10, "the node refuses writes")

            (data / "ballast").unlink()
            subprocess.run(["sync", "-f", data], check=True)
            eventually(lambda: http_ask(node, "/readyz/write").status == 200, 30, "the node takes writes again")
            ask(node, "Sell", lines=[line(sku, location, 1)])
            on_hand = level(node, sku, location).on_hand
            assert 999 - tried <= on_hand <= 999 - sold
            kill(node)
            own.start()
            assert level(node, sku, location).on_hand == on_hand


@check
def a_sync_that_finds_no_space_ends_a_node_without_a_halt(cluster):
    work = cluster.nodes[0].directory
    for name, suffix in (("nospace1", ".segment"), ("nospace2", "/ledger.sqlite-wal")):
        sign = work / f"{name}.full"
        with preloaded("failing_syncs", work, DISK_FAILS=str(sign), FULL_FILE=suffix), killed_later(cluster, (name,)) as own:
            (node,) = own.nodes
            sku, location = stocked(node, 5)
            sign.touch()
            # Only the log's sync comes before the reply.
            sold = is_sold(node, sku, location)
            assert not (sold and suffix == ".segment")
            assert node.process.wait(30) == 1 and "space left" in node.log, node.log
            sign.unlink()
            node.channel.close()
            own.start()
            assert level(node, sku, location).on_hand in ((4,) if sold else (4, 5))


@check
def page_checksums_survive_a_power_cut_in_a_checkpoint_and_their_loss_is_logged(cluster):
    work = cluster.nodes[0].directory
    sign, synced, sums = work / "power.cut", work / "synced.sums", work / "cut" / "sums-ledger.sqlite"
    with preloaded("power_cut", work, POWER_CUT=str(sign), SYNCED_SUMS=str(synced)), killed_later(cluster, ("cut",)) as own:
        (node,) = own.nodes
        old_sums = synced.read_bytes()
        sku, location = stocked(node, 5)
        settle(own, node)
        stop(node)
        shutil.copytree(work / "cut", work / "cut.copy")

        own.start()
        sign.touch()
        is_sold(node, sku, location)
        node.process.terminate()
        assert node.process.wait(30) == -signal.SIGKILL, node.log
        sign.unlink()
        shutil.copyfile(synced, sums)
        # The page of the item's row is not part of the interrupted checkpoint.
        flip(node, sku + "Thing")
        node.start(own.binary, own.members)
        assert node.process.wait(30) != 0 and "is not what was written" in node.log, node.log
        assert "page checksums" not in node.log, node.log

        shutil.rmtree(work / "cut")
        os.rename(work / "cut.copy", work / "cut")
        sums.write_bytes(old_sums)
        own.start()
        assert "dropped the page checksums" in node.log, node.log
