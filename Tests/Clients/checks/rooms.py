"""A node that has all the connections that it serves."""
import contextlib

from checks.backup import kill, killed_later, run
from checks.runner import check, eventually
from estoque.v1 import cluster_pb2, cluster_pb2_grpc


@check
def a_node_that_is_full_says_where_there_is_room(cluster):
    with killed_later(cluster, ("full1", "full2", "full3")) as own:
        full = own.nodes[0]
        kill(full)
        full.start(own.binary, own.members, settings=("--connections-max", "8"))
        own.wait_ready(full, 30)
        with contextlib.ExitStack() as stack:
            for _ in range(7):
                stub = cluster_pb2_grpc.ClusterServiceStub(stack.enter_context(full.connect()))
                stub.GetStatus(cluster_pb2.GetStatusRequest(), timeout=10)
            alone = ("location", "upsert", "x", "--name", "X", "--node", f"127.0.0.1:{full.rpc_port}")
            eventually(lambda: "there is room at full2, full3" in run(own, *alone, "--timeout", "1s", code=69).replace(
                "full3, full2", "full2, full3"), 20, "the others are named")
            run(own, *alone[:-1], f"{alone[-1]},127.0.0.1:{own.nodes[1].rpc_port}")
        run(own, *alone)
