"""Lines on loopback that are slow, long, or cut."""
import queue
import socket
import threading
import time


class Lane:
    """One direction of a line, which all connections share; what has passed it arrives `milliseconds` later."""

    def __init__(self, kilobits, milliseconds=0):
        self.bytes_per_second = kilobits * 125
        self.delay = milliseconds / 1_000
        self.piece = max(1_400, self.bytes_per_second // 500)
        self.carried = 0
        self.free_at = 0
        self.lock = threading.Lock()

    def carry(self, count):
        """Waits until the line has taken so many bytes; gives the time at which they arrive."""
        with self.lock:
            self.carried += count
            through = self.free_at = max(self.free_at, time.monotonic()) + count / self.bytes_per_second
        wait_until(through)
        return through + self.delay


def wait_until(instant):
    if (rest := instant - time.monotonic()) > 0:
        time.sleep(rest)


class Relay:
    """A wire to a server that can be cut; with two `lanes`, up and down, it is as slow and as long as they are."""

    def __init__(self, target, lanes=(None, None)):
        self.target, self.lanes = target, lanes
        self.is_cut = False
        self.sockets = set()
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.address = "127.0.0.1:%d" % self.listener.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            try:
                near, _ = self.listener.accept()
            except OSError:
                return
            if self.is_cut:
                near.close()
                continue
            try:
                host, port = self.target.split(":")
                far = socket.create_connection((host, int(port)), 5)
            except OSError:
                near.close()
                continue
            far.settimeout(None)
            self.sockets |= {near, far}
            for ends, lane in zip(((near, far), (far, near)), self.lanes):
                ends[1].setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                # Bounded, so that a receiver who takes nothing holds up the sender.
                on_the_way = queue.Queue(1_024 if lane and lane.delay else 1)
                threading.Thread(target=self.take, args=(ends[0], lane, on_the_way), daemon=True).start()
                threading.Thread(target=self.deliver, args=(on_the_way, *ends), daemon=True).start()

    @staticmethod
    def take(sender, lane, on_the_way):
        try:
            while data := sender.recv(lane.piece if lane else 65_536):
                on_the_way.put((lane.carry(len(data)) if lane else 0, data))
        except OSError:
            pass
        on_the_way.put(None)

    def deliver(self, on_the_way, sender, receiver):
        try:
            for due, data in iter(on_the_way.get, None):
                wait_until(due)
                receiver.sendall(data)
        except OSError:
            pass
        for end in (sender, receiver):
            self.hang_up(end)
            self.sockets.discard(end)
            end.close()

    @staticmethod
    def hang_up(end):
        try:
            end.shutdown(socket.SHUT_RDWR)
        except OSError:
            pass

    def cut(self):
        self.is_cut = True
        for end in list(self.sockets):
            self.hang_up(end)

    def mend(self):
        self.is_cut = False


def between_nodes(milliseconds, megabits):
    """A cluster's `way_to` for a round trip that takes so long; without any, nodes reach each other directly."""
    def way_to(address):
        lanes = [Lane(megabits * 1_000, milliseconds / 2) for _ in range(2)]
        return Relay(address, lanes).address if milliseconds else address

    return way_to
