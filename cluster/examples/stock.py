"""Holds two units of an item, asks again without holding more, and follows what changes.

    python3 stock.py HOST:PORT[,HOST:PORT…] SKU LOCATION
"""
import collections
import sys
import time
import uuid

import grpc

from estoque.v1 import books_pb2, books_pb2_grpc, commands_pb2, ledger_pb2_grpc, types_pb2

# After these it was perhaps done, perhaps not. The same request_id makes it safe to ask again.
ASK_AGAIN = (grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.DEADLINE_EXCEEDED,
             grpc.StatusCode.RESOURCE_EXHAUSTED)

addresses, sku, location = sys.argv[1].split(","), sys.argv[2], sys.argv[3]
# Pings notice a node whose machine is gone without a word.
PINGS = [("grpc.keepalive_time_ms", 10_000), ("grpc.keepalive_timeout_ms", 5_000), ("grpc.http2.ping_timeout_ms", 5_000)]
# All changes of an atomic batch come in one message.
ROOM = [("grpc.max_receive_message_length", 1 << 30)]
# The first is asked until it fails: taking them in turn would wait for a lost one again and again.
nodes = collections.deque(grpc.insecure_channel(address, PINGS + ROOM) for address in addresses)


def turn_to_the_next_node():
    nodes.rotate(-1)
    time.sleep(0.1)


def ask(method, request):
    """The ledger's answer, from whichever node gives one."""
    give_up = time.monotonic() + 30
    while True:
        try:
            # A node waits 2 s for a leader.
            return getattr(ledger_pb2_grpc.LedgerServiceStub(nodes[0]), method)(request, timeout=3)
        except grpc.RpcError as error:
            if error.code() not in ASK_AGAIN or time.monotonic() > give_up:
                raise
        turn_to_the_next_node()


def is_cut_off(message):
    """Such a node has nothing to tell, and shows it only by its age."""
    return message.HasField("stamp") and (not message.stamp.HasField("staleness_ms") or message.stamp.staleness_ms > 5_000)


def follow(position, until):
    """Prints what changed behind one position, up to another. Positions are the same on every node."""
    while True:
        changes = books_pb2_grpc.BookServiceStub(nodes[0]).WatchChanges(books_pb2.WatchChangesRequest(after_position=position))
        try:
            for message in changes:
                for entry in message.entries:
                    print(entry.position, entry.kind, entry.request_id)
                position = message.position
                if position >= until:
                    return position
                if is_cut_off(message):
                    break
        except grpc.RpcError as error:
            if error.code() not in ASK_AGAIN:
                raise
        finally:
            changes.cancel()
        turn_to_the_next_node()


hold = commands_pb2.ReserveRequest(
    request_id=str(uuid.uuid4()), reservation_id=str(uuid.uuid4()), actor="example", ttl_ms=600_000,
    owner=types_pb2.Owner(kind=types_pb2.Owner.KIND_CUSTOMER, reference="ada"),
    lines=[types_pb2.StockLine(sku=sku, location_id=location, quantity=2)])
held = ask("Reserve", hold)
print("held:", held.position)

# As if that answer had been lost on its way.
again = ask("Reserve", hold)
print("asked again:", again.position, "replayed:", again.replayed)

seen = follow(held.position - 1, until=held.position)
released = ask("Release", commands_pb2.ReleaseRequest(
    request_id=str(uuid.uuid4()), reservation_id=hold.reservation_id, actor="example"))
# Nobody followed meanwhile, and nothing is missed.
follow(seen, until=released.position)
