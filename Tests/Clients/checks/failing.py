"""Stand-ins for nodes that clients have to leave, which count what they are asked."""
import concurrent.futures
import contextlib
import http.server
import itertools
import threading
import urllib.request

import grpc

from checks.asking import TIMEOUT
from estoque.v1 import books_pb2

OLD_MS = 60_000


class Failing:
    """Stands for a node that is silent, or else for one that is cut off as soon as somebody follows its changes."""

    def __init__(self, node, is_silent):
        self.node, self.is_silent = node, is_silent
        self.asked = []
        self.over = threading.Event()

    def answers(self, path):
        self.asked.append(path)
        return not (self.is_silent and self.over.wait(60))

    def while_it_is_followed(self):
        while not self.over.wait(0.1):
            yield


@contextlib.contextmanager
def by_grpc(failing):
    """Its address."""
    def command(path, request, context):
        try:
            return failing.node.channel.unary_unary(path)(request, timeout=TIMEOUT) if failing.answers(path) else b""
        except grpc.RpcError as error:
            context.abort(error.code(), error.details())

    def changes(path, request):
        idle = books_pb2.WatchChangesResponse(
            position=books_pb2.WatchChangesRequest.FromString(request).after_position, stamp={"staleness_ms": OLD_MS})
        if failing.answers(path):
            yield from (idle.SerializeToString() for _ in failing.while_it_is_followed())

    class Handler(grpc.GenericRpcHandler):
        def service(self, call):
            if call.method.endswith("/WatchChanges"):
                return grpc.unary_stream_rpc_method_handler(lambda request, _: changes(call.method, request))
            return grpc.unary_unary_rpc_method_handler(lambda request, context: command(call.method, request, context))

    server = grpc.server(concurrent.futures.ThreadPoolExecutor(8), [Handler()])
    port = server.add_insecure_port("127.0.0.1:0")
    server.start()
    try:
        yield f"127.0.0.1:{port}"
    finally:
        failing.over.set()
        server.stop(0)


@contextlib.contextmanager
def serving(handler):
    """The port of a server of HTTP."""
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()


class QuietHandler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass


@contextlib.contextmanager
def by_http(failing):
    """Its origin."""
    class Handler(QuietHandler):
        def reply(self, parts):
            with contextlib.suppress(OSError):
                if failing.answers(self.path):
                    for part in itertools.chain([b"HTTP/1.0 200 OK\r\n\r\n" + next(parts)], parts):
                        self.wfile.write(part)

        def passed_on(self):
            body = self.rfile.read(int(self.headers["content-length"]))
            request = urllib.request.Request(
                f"http://127.0.0.1:{failing.node.http_port}{self.path}", body, {"content-type": "application/json"})
            with urllib.request.urlopen(request, timeout=TIMEOUT) as answer:
                yield answer.read()

        def do_POST(self):
            self.reply(self.passed_on())

        def do_GET(self):
            self.reply(b'event: bookmark\ndata: {"stalenessMs":%d}\n\n' % OLD_MS for _ in failing.while_it_is_followed())

    with serving(Handler) as port:
        try:
            yield f"http://127.0.0.1:{port}"
        finally:
            failing.over.set()


@contextlib.contextmanager
def failing_nodes(cluster, serve):
    """The addresses of one of each kind. Whoever has left one stays with the next that answers."""
    silent, cut_off = (Failing(cluster.nodes[0], is_silent) for is_silent in (True, False))
    with serve(silent) as first, serve(cut_off) as second:
        yield first, second
    assert len(silent.asked) == 1, silent.asked
    # The hold, the same again, and the first stream; an election may send the client on before.
    assert 1 <= len(cut_off.asked) <= 3, cut_off.asked


@contextlib.contextmanager
def leaderless():
    """The HTTP port of a node that has just lost its leader and passes its probes still; and the writes that it got."""
    asked = []

    class Handler(QuietHandler):
        def do_GET(self):
            self.send_response(200)
            self.end_headers()

        def do_POST(self):
            asked.append(self.rfile.read(int(self.headers["content-length"])))
            self.send_response(504 if len(asked) == 1 else 503)
            self.send_header("content-length", "0")
            self.end_headers()

    with serving(Handler) as port:
        yield port, asked
