"""A port that leads to another, as NAT does."""
import contextlib
import math
import selectors
import socket
import threading


def carry(near, port, bytes_max):
    with contextlib.suppress(OSError), near, socket.create_connection(("127.0.0.1", port)) as far, \
            selectors.DefaultSelector() as both:
        for one, other in ((near, far), (far, near)):
            one.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            both.register(one, selectors.EVENT_READ, other)
        while True:
            for key, _ in both.select():
                if not (bytes_ := key.fileobj.recv(min(65_536, bytes_max))):
                    return
                key.data.sendall(bytes_)
                bytes_max -= len(bytes_)


@contextlib.contextmanager
def relay(outer, inner, bytes_max=math.inf):
    """Gives a list that has one element for each connection so far; each breaks after `bytes_max`."""
    carried = []

    def accept():
        with contextlib.suppress(OSError):
            while True:
                near, address = listener.accept()
                carried.append(address)
                threading.Thread(target=carry, args=(near, inner, bytes_max), daemon=True).start()

    with socket.create_server(("127.0.0.1", outer)) as listener:
        threading.Thread(target=accept, daemon=True).start()
        try:
            yield carried
        finally:
            listener.shutdown(socket.SHUT_RDWR)
