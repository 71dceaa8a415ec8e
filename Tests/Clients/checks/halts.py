"""Rule 17: a node whose log's disk has failed says nothing more, and stays down until somebody has looked."""
import subprocess

import grpc

from checks.asking import ASK_AGAIN, level, line, make, stocked
from checks.backup import killed_later
from checks.cluster import preloaded
from checks.harness import check


@check
def a_failed_sync_halts_a_node_which_says_why_until_it_is_cleared(cluster):
    work = cluster.nodes[0].directory
    sign = work / "disk.fails"
    with preloaded("failing_syncs", work, DISK_FAILS=str(sign)), killed_later(cluster, ("failing",)) as own:
        (node,) = own.nodes
        sku, location = stocked(node, 5)
        sign.touch()
        try:
            node.ledger.Receive(make("Receive", lines=[line(sku, location, 1)]), timeout=10)
            raise AssertionError("a write was acknowledged that no disk has")
        except grpc.RpcError as error:
            assert error.code() in ASK_AGAIN, error
        assert node.process.wait(20) == 70, node.log
        sign.unlink()
        node.channel.close()
        node.start(own.binary, own.members)
        assert node.process.wait(20) == 70, node.log
        refusal = node.log.splitlines()[-1]
        assert "the log's disk failed: sync" in refusal and "Input/output error" in refusal, refusal
        subprocess.run([own.binary, "node", "clear-halt", "--data", work / node.name], check=True, capture_output=True)
        node.channel.close()
        own.start()
        # The write that got no answer may be there.
        assert level(node, sku, location).on_hand in (5, 6)
