"""Thousands of gRPC callers in one process: just enough of HTTP/2 to ask, and to count answers."""
import collections
import selectors
import socket
import struct
import time

DATA, HEADERS, RESET, SETTINGS, PING, WINDOW_UPDATE = 0, 1, 3, 4, 6, 8
END_STREAM = ACK = 1
END_HEADERS, FRAME_BYTES = 4, 16_384


def frame(kind, flags, stream, payload=b""):
    return len(payload).to_bytes(3, "big") + struct.pack(">BBI", kind, flags, stream) + payload


def header_block(path):
    fields = {":method": "POST", ":scheme": "http", ":path": f"/estoque.v1.{path}", ":authority": "node",
              "content-type": "application/grpc", "te": "trailers"}
    return b"".join(bytes([0, len(name)]) + name.encode() + bytes([len(value)]) + value.encode() for name, value in fields.items())


class Connection:
    """It doesn't heed the node's window: what it has under way must stay below 2 MiB."""

    def __init__(self, address):
        host, port = address.split(":")
        self.socket = socket.create_connection((host, int(port)), timeout=30)
        self.socket.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(SETTINGS, 0, 0, struct.pack(">HI", 4, 1 << 30))
                            + frame(WINDOW_UPDATE, 0, 0, struct.pack(">I", 1 << 30)))
        self.socket.recv(1, socket.MSG_PEEK)
        self.socket.sendall(frame(SETTINGS, ACK, 0))
        self.unread, self.next_stream = b"", 1
        # By stream, what a call has come to so far.
        self.open = {}

    def ask(self, block, messages):
        frames = []
        for message in messages:
            body = struct.pack(">BI", 0, len(message)) + message
            assert len(body) <= FRAME_BYTES
            frames += frame(HEADERS, END_HEADERS, self.next_stream, block), frame(DATA, END_STREAM, self.next_stream, body)
            self.open[self.next_stream] = "refused"
            self.next_stream += 2
        self.socket.sendall(b"".join(frames))

    def ended(self):
        """Reads once; tells of each call that has ended whether it brought a message."""
        more = self.socket.recv(1 << 20)
        assert more, "the node has closed a connection"
        unread, at, ended = self.unread + more, 0, []
        while len(unread) - at >= 9 and (end := at + 9 + int.from_bytes(unread[at:at + 3], "big")) <= len(unread):
            kind, flags, stream = struct.unpack_from(">BBI", unread, at + 3)
            if kind == DATA:
                self.open[stream] = "answered"
            elif stream in self.open and (kind == RESET or kind == HEADERS and flags & END_STREAM):
                ended.append(self.open.pop(stream))
            elif kind == PING and not flags & ACK:
                self.socket.sendall(frame(PING, ACK, 0, unread[at + 9:end]))
            at = end
        self.unread = unread[at:]
        return ended


def keep_asking(connections, callers, path, message, seconds):
    """Each connection has so many callers, who ask again as soon as they are answered; gives what came of the calls, and closes."""
    block, outcomes, end = header_block(path), collections.Counter(), time.monotonic() + seconds
    with selectors.DefaultSelector() as selector:
        for connection in connections:
            selector.register(connection.socket, selectors.EVENT_READ, connection)
            connection.ask(block, (message() for _ in range(callers)))
        while selector.get_map():
            ready = selector.select(60)
            assert ready, "no answer for a minute"
            for key, _ in ready:
                ended = key.data.ended()
                outcomes.update(ended)
                if ended and time.monotonic() < end:
                    key.data.ask(block, (message() for _ in ended))
                if not key.data.open:
                    selector.unregister(key.fileobj)
                    key.fileobj.close()
    return outcomes
