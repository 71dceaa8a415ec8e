"""A node that has all the connections that it serves, or all the files that it may open."""
import contextlib
import http.client
import os
import queue
import resource
import socket
import subprocess

import grpc

from checks.asking import level, line, make, stocked
from checks.backup import kill, killed_later, run
from checks.cluster import ended, limited, listens, reserve_ports
from checks.feed import metric
from checks.harness import check, eventually
from estoque.v1 import cluster_pb2, cluster_pb2_grpc, ledger_pb2_grpc


def status(channel):
    return cluster_pb2_grpc.ClusterServiceStub(channel).GetStatus(cluster_pb2.GetStatusRequest(), timeout=10)


@check
def a_node_that_is_full_says_where_there_is_room(cluster):
    with killed_later(cluster, ("full1", "full2", "full3")) as own:
        full = own.nodes[0]
        kill(full)
        full.start(own.binary, own.members, settings=("--connections-max", "8"))
        own.wait_ready(full, 30)
        with contextlib.ExitStack() as stack:
            for channel in [full.channel] + [stack.enter_context(full.connect()) for _ in range(7)]:
                # With an open call, as an agent has one.
                requests = queue.SimpleQueue()
                stack.callback(requests.put, None)
                stack.callback(ledger_pb2_grpc.LedgerServiceStub(channel).Session(iter(requests.get, None)).cancel)
                status(channel)
            alone = ("location", "upsert", "x", "--name", "X", "--node", f"127.0.0.1:{full.rpc_port}")
            eventually(lambda: "there are free slots at full2, full3" in run(own, *alone, "--timeout", "1s", code=69).replace(
                "full3, full2", "full2, full3"), 20, "the others are named")
            run(own, *alone[:-1], f"{alone[-1]},127.0.0.1:{own.nodes[1].rpc_port}")
        run(own, *alone)


@check
def a_program_that_forgets_its_connections_keeps_nobody_out(cluster):
    with contextlib.ExitStack() as stack, cluster.alone("forgotten", "--connections-max", "8", files=256, has_staff=True) as node:
        def is_served(channel):
            with contextlib.suppress(grpc.RpcError):
                return status(channel).ready

        # The check's own channel has the first place, and is the first to give way.
        forgotten = [stack.enter_context(node.connect()) for _ in range(8)]
        for channel in forgotten:
            eventually(lambda: is_served(channel), 10, "a place")
        run(cluster, "location", "upsert", "x", "--name", "X", "--node", f"127.0.0.1:{node.rpc_port}")
        assert metric(node, "estoque_rpc_connections_replaced_total") >= 2
        # Who has given way comes back by itself, and its call doesn't fail.
        for channel in forgotten[1:]:
            channel.close()
        eventually(lambda: metric(node, "estoque_rpc_connections") == 0, 10, "the others are gone")
        assert status(forgotten[0]).ready

        # With so few files it has some ten places.
        for _ in range(25):
            connection = stack.enter_context(contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.staff_port, timeout=10)))
            connection.request("GET", "/none")
            assert connection.getresponse().status == 404


@check
def a_crowd_at_every_port_leaves_a_node_files_of_its_own(cluster):
    (reserved,) = reserve_ports(1)
    staff = reserved.getsockname()[1]
    with reserved, contextlib.ExitStack() as crowd, cluster.alone(
            "few-files", "--staff-address", f"127.0.0.1:{staff}", files=256) as node:
        assert "fewer connections are accepted" in node.log and "files.limit=256" in node.log, node.log
        eventually(lambda: listens(staff), 10, "the staff's port")
        for port, count in ((node.http_port, 200), (staff, 100), (node.rpc_port, 200)):
            for _ in range(count):
                last = crowd.enter_context(socket.create_connection(("127.0.0.1", port), timeout=5))
        eventually(lambda: ended(last) is not None, 5, "the last is turned away")
        assert len(os.listdir(f"/proc/{node.process.pid}/fd")) < 256 - 8
        stocked(node, 1)


@check
def a_node_that_runs_out_of_files_starts_again_with_all_that_it_had(cluster):
    with killed_later(cluster, ("no-files",)) as own:
        (node,) = own.nodes
        sku, location = stocked(node, 100_000)
        resource.prlimit(node.process.pid, resource.RLIMIT_NOFILE, (3, 3))
        sold = 0

        def fails_to_sell():
            nonlocal sold
            try:
                node.ledger.Sell(make("Sell", lines=[line(sku, location, 1)]), timeout=10)
            except grpc.RpcError:
                return True
            sold += 1
            return False

        eventually(fails_to_sell, 30, "a checkpoint, which opens a file")
        assert node.process.wait(30) == 1 and "open files" in node.log, node.log
        node.channel.close()
        own.start()
        # The sale that got no answer may be there.
        assert 100_000 - level(node, sku, location).on_hand in (sold, sold + 1)


@check
def a_command_needs_few_files_however_many_processors_there_are(cluster):
    # NIO takes this for the number of processors.
    large = {**os.environ, "NIO_SINGLETON_GROUP_LOOP_COUNT": "384"}
    done = subprocess.run([*limited(256), cluster.binary, "cluster", "status", "--node", f"127.0.0.1:{cluster.nodes[0].rpc_port}"],
                          env=large, capture_output=True, text=True, timeout=60)
    assert done.returncode == 0, done
