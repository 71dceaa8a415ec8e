"""Nodes in network namespaces of their own, between which packets are late or lost; the kernel's TCP deals with that."""
import contextlib
import ctypes
import fcntl
import heapq
import itertools
import os
import random
import select
import socket
import struct
import subprocess
import sys
import threading
import time

from local_cluster import Cluster

LIBC = ctypes.CDLL(None, use_errno=True)
CLONE_NEWNET, TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x4000_0000, 0x4004_54CA, 0x0001, 0x1000
CALLERS = "10.0.0.254"
# A packet that would wait longer for its line is lost.
QUEUE_SECONDS = 0.05


def leave_the_machines_network():
    """Starts this script again where it has no network at all, and may make some."""
    if sys.argv[-1] != "--unshared":
        os.execvp("unshare", ["unshare", "--map-root-user", "--net", sys.executable, *sys.argv, "--unshared"])


def check(result):
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


class Network:
    """A switch. This script is the host CALLERS, whose packets are neither late nor lost by chance."""

    def __init__(self, milliseconds):
        self.milliseconds = milliseconds
        self.loss = 0
        # Of each line from one node to another, if they have a limit; what they have carried, and when each is free.
        self.megabits = None
        self.carried, self.free_at = 0, {}
        # Hosts that get nothing and whose packets go nowhere, with no word to anybody.
        self.dark = set()
        # Pairs of hosts between which it is the same.
        self.cut = set()
        self.devices, self.namespaces = {}, {}
        self.poll = select.epoll()
        check(LIBC.unshare(CLONE_NEWNET))
        self.plug_in(CALLERS)
        threading.Thread(target=self.switch, daemon=True).start()

    def add(self, host):
        with self.at(CALLERS):
            check(LIBC.unshare(CLONE_NEWNET))
            self.plug_in(host)

    @contextlib.contextmanager
    def at(self, host):
        """What this thread starts meanwhile runs on that host."""
        check(LIBC.setns(self.namespaces[host], CLONE_NEWNET))
        try:
            yield
        finally:
            check(LIBC.setns(self.namespaces[CALLERS], CLONE_NEWNET))

    def plug_in(self, host):
        device = os.open("/dev/net/tun", os.O_RDWR)
        fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", b"line", IFF_TUN | IFF_NO_PI))
        subprocess.run(["ip", "-batch", "-"], check=True, text=True,
                       input=f"link set lo up\naddress add {host}/24 dev line\nlink set line up\n")
        self.namespaces[host], self.devices[host] = os.open("/proc/thread-self/ns/net", os.O_RDONLY), device
        self.poll.register(device, select.EPOLLIN)

    def carry(self, line, count):
        """When the line will have taken so many bytes; None if they find no room."""
        now = time.monotonic()
        if not self.megabits:
            return now
        start = max(now, self.free_at.get(line, 0))
        if start - now > QUEUE_SECONDS:
            return None
        self.carried += count
        self.free_at[line] = start + count / (self.megabits * 125_000)
        return self.free_at[line]

    def switch(self):
        chance, numbers, on_the_way = random.Random(1), itertools.count(), []
        while True:
            for device, _ in self.poll.poll(max(0, on_the_way[0][0] - time.monotonic()) if on_the_way else None):
                packet = os.read(device, 2_048)
                ends = [socket.inet_ntoa(packet[start:start + 4]) for start in (12, 16)]
                if packet[0] >> 4 != 4 or ends[1] not in self.devices or not self.dark.isdisjoint(ends) or frozenset(ends) in self.cut:
                    continue
                if CALLERS in ends:
                    os.write(self.devices[ends[1]], packet)
                elif chance.random() >= self.loss and (through := self.carry(tuple(ends), len(packet))):
                    due = through + self.milliseconds / 1_000
                    heapq.heappush(on_the_way, (due, next(numbers), self.devices[ends[1]], packet))
            while on_the_way and on_the_way[0][0] <= time.monotonic():
                os.write(*heapq.heappop(on_the_way)[2:])


class NetworkedCluster(Cluster):
    """Each node is a host of its own."""

    def __init__(self, directory, network):
        self.network = network
        super().__init__(directory)

    def host(self, name):
        return f"10.0.0.{name[1:]}"

    def addresses(self, name):
        self.network.add(self.host(name))
        return [f"{self.host(name)}:{port}" for port in (7001, 7002, 7003)]

    def start(self, name, joining=False):
        with self.network.at(self.host(name)):
            super().start(name, joining)

    def darken(self, *names):
        self.network.dark = {self.host(name) for name in names}

    def cut(self, *links):
        self.network.cut = {frozenset(map(self.host, link)) for link in links}

    def cut_off(self, name):
        """From the other nodes; callers reach it as before."""
        self.cut(*((name, other) for other in self.members))

    def bring_back(self):
        self.darken()
        self.cut()
        for name in self.members:
            self.wait(lambda: self.status([name]).get("leader"), f"{name} knows a leader")
        # TCP takes its time after a silence, also on the connections that aren't needed for that.
        time.sleep(2)
