"""A node is told to stop while it works."""
import queue
import signal
import time

import grpc

from checks.asking import line, stocked
from checks.harness import check
from checks.sessions import tagged
from estoque.v1 import commands_pb2


@check
def a_node_told_to_stop_answers_what_it_took_and_ends(cluster):
    """Even for a client that goes on sending on its stream. The last check: the node stays down."""
    node = cluster.leader()
    sku, location = stocked(node, 1_000_000)
    waiting, asked, answered = queue.Queue(), 0, {}

    def send():
        waiting.put(commands_pb2.SessionRequest(commands=[
            tagged(asked + n, "Sell", lines=[line(sku, location, 1)]) for n in range(10)]))

    send()
    stream = node.ledger.Session(iter(waiting.get, None), timeout=20)
    try:
        for response in stream:
            for answer in response.answers:
                answered[answer.tag] = answer
            if len(answered) == asked + 10:
                asked += 10
                if asked == 200:
                    node.process.send_signal(signal.SIGTERM)
                    told = time.monotonic()
                send()
    except grpc.RpcError as error:
        assert error.code() == grpc.StatusCode.UNAVAILABLE, error
    waiting.put(None)
    assert node.process.wait(timeout=15) == 0
    assert time.monotonic() - told < 10
    kinds = {a.problem.reason for a in answered.values() if a.WhichOneof("result") == "problem"}
    assert asked >= 200 and kinds <= {"NOT_READY"}, kinds
    assert all(tag in answered for tag in range(asked)), "an answer is missing"
