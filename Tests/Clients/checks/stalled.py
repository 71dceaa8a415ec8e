"""Clients that stop half-way, in an answer or in a request: together they keep no more than a node gives them."""
import contextlib
import http.client
import socket
import struct

from checks.asking import new_item
from checks.feed import metric
from checks.hostile import DATA, END_STREAM, PREFACE, SETTINGS, WINDOW, frame, literal, message, opened
from checks.http_reads import http_ask
from checks.harness import check, eventually
from estoque.v1 import books_pb2, books_pb2_grpc

BOUND = 1 << 20
ITEMS, ITEM_BYTES = 8, 50_000
PAGE = "/v1/items"
SEARCH = b"/estoque.v1.BookService/SearchItems"
INITIAL_WINDOW = 4


def grpc_page(window):
    """Asks for the page, and lets so many of its bytes come."""
    return (PREFACE + frame(SETTINGS, 0, 0, struct.pack(">HI", INITIAL_WINDOW, window)) + frame(WINDOW, 0, 0, struct.pack(">I", 1 << 30))
            + opened(path=SEARCH) + frame(DATA, END_STREAM, 1, message(b"")))


def grpc_requests(length):
    """Ten calls, each with 10,000 bytes of a message of that length, and without an end."""
    calls = (opened(stream) + frame(DATA, 0, stream, message(bytes(10_000), length)) for stream in range(1, 20, 2))
    return PREFACE + frame(SETTINGS, 0, 0) + b"".join(calls)


def grpc_calls():
    """Ten calls with a hundred headers each, which take some 20,000 bytes of a node, and no more."""
    calls = (opened(stream, more=literal(b"x-a", b"a" * 97) * 100) for stream in range(1, 20, 2))
    return PREFACE + frame(SETTINGS, 0, 0) + b"".join(calls)


def http_get(path):
    return f"GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode()


def http_body(path):
    return (f"POST {path} HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 120000\r\n\r\n"
            + " " * 100_000).encode()


def is_closed(one):
    """Reads all that has come."""
    try:
        while one.recv(1 << 20, socket.MSG_DONTWAIT):
            pass
    except BlockingIOError:
        return False
    except ConnectionResetError:
        pass
    return True


def stall(node, server, sent, bytes_each, is_read=False, is_ended=False):
    """One after another; then whoever takes answers at once gets the whole page, by either server."""
    def kept():
        return metric(node, f"estoque_{server}_buffer_bytes")

    def cut_off():
        return metric(node, f"estoque_{server}_connections_cut_off_total")

    def are_counted():
        if is_read:
            is_closed(crowd[-1])
        return kept() >= (len(crowd) - (cut_off() - before)) * bytes_each

    before, crowd, count = cut_off(), [], BOUND // bytes_each + 3
    with contextlib.ExitStack() as stack:
        for _ in range(count):
            crowd.append(stack.enter_context(socket.socket()))
            crowd[-1].setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4_096)
            crowd[-1].connect(("127.0.0.1", getattr(node, f"{server}_port")))
            crowd[-1].sendall(sent)
            if is_ended:
                crowd[-1].shutdown(socket.SHUT_WR)
            eventually(are_counted, 8, f"{len(crowd)} are counted or cut off")
            assert kept() <= BOUND
        assert 3 <= cut_off() - before < count
        # The check has a gRPC connection of its own.
        eventually(lambda: metric(node, f"estoque_{server}_connections") == (server == "rpc") + count - (cut_off() - before), 8,
                   "who was cut off is closed")
        assert not is_closed(crowd[0]) and not is_closed(crowd[-1])
        assert len(http_ask(node, PAGE).json["items"]) == ITEMS
        assert len(books_pb2_grpc.BookServiceStub(node.channel).SearchItems(books_pb2.SearchItemsRequest(), timeout=30).items) == ITEMS
    eventually(lambda: kept() == 0, 8, "nothing is kept for those who are gone")


@check
def clients_that_stall_keep_no_more_than_the_memory_for_them(cluster):
    with cluster.alone("stalled", "--buffer-memory", str(BOUND >> 20), has_staff=True) as node:
        for _ in range(ITEMS):
            new_item(node, attributes={f"text-{n}": "x" * 1_000 for n in range(ITEM_BYTES // 1_000)})
        eventually(lambda: len(http_ask(node, PAGE).json["items"]) == ITEMS, 30, "the database has the items")
        page = ITEMS * ITEM_BYTES
        stall(node, "http", http_get(PAGE), page)
        # A node reads to the end of those who have ended their side, and their requests wait behind the page.
        stall(node, "http", http_get(PAGE + "?page_size=5") + http_get("/") * 500, page, is_ended=True)
        stall(node, "http", http_body("/v1/availability:batchGet"), 100_000)
        stall(node, "http", http_body("/v1/holds"), 100_000)
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.http_port, timeout=30)) as regular:
            # Each body counts by itself, and no longer than it is on its way.
            for path in ["/v1/availability:batchGet", "/v1/holds"] * 2:
                regular.request("POST", path, " " * 100_000 + "{}", {"Content-Type": "application/json"})
                answer = regular.getresponse()
                assert (answer.status, answer.will_close) == (400, False), (answer.status, answer.read())
                answer.read()
                assert metric(node, "estoque_http_buffer_bytes") == 0
        stall(node, "rpc", grpc_page(window=0), page)
        stall(node, "rpc", grpc_page(window=1 << 30), page)
        # The rest of the page is short, and keeps all of it.
        stall(node, "rpc", grpc_page(window=page), page, is_read=True)
        stall(node, "rpc", grpc_requests(length=1_000_000), 100_000)
        stall(node, "rpc", grpc_requests(length=10_000), 100_000)
        stall(node, "rpc", grpc_calls(), 200_000)
