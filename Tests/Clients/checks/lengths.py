"""Changes that are longer together than a message that gRPC's clients usually take."""
import grpc

from checks.asking import ask, new_item, new_location
from checks.backup import killed_later
from checks.harness import check
from estoque.v1 import books_pb2, books_pb2_grpc

LONGEST = {f"property-{n}": "x" * 1_024 for n in range(64)}


@check
def a_watcher_with_the_usual_limit_catches_up_on_more_than_that(cluster):
    with killed_later(cluster, ("le1",)) as own:
        node = own.nodes[0]
        offer = {"sku": new_item(node), "location_id": new_location(node), "attributes": LONGEST}
        positions = [ask(node, "SetOffer", **offer).position for _ in range(66)]
        told = []
        with grpc.insecure_channel(f"127.0.0.1:{node.rpc_port}") as plain:
            question = books_pb2.WatchChangesRequest(after_position=positions[0] - 1)
            for message in books_pb2_grpc.BookServiceStub(plain).WatchChanges(question, timeout=60):
                told += [entry.position for entry in message.entries if entry.answer.offer.attributes == LONGEST]
                if message.position >= positions[-1]:
                    break
        assert told == positions, told
