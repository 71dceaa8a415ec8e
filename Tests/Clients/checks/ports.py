"""Ports that are mistaken or taken, as people are told of them."""
import contextlib
import http.client
import socket
import subprocess
import tempfile
import threading
import time

from checks.cluster import reserve_ports
from checks.harness import check


def run(cluster, *arguments):
    return subprocess.run([cluster.binary, *map(str, arguments)], capture_output=True, text=True, timeout=60)


@check
def a_wrong_port_is_named_in_plain_words(cluster):
    node = cluster.nodes[0]
    for port, words in ((node.http_port, "is it the HTTP address?"), (node.peer_port, "the address for other nodes")):
        asked = run(cluster, "item", "list", "--node", f"127.0.0.1:{port}", "--timeout", "2s")
        assert asked.returncode == 69 and words in asked.stderr, asked

    browser = http.client.HTTPConnection("127.0.0.1", node.rpc_port, timeout=10)
    browser.request("GET", "/")
    answer = browser.getresponse()
    assert answer.status == 400 and b"This port speaks gRPC" in answer.read(), answer.status
    browser.close()


@check
def a_reset_before_the_first_word_is_a_wrong_port_too(cluster):
    def hang_up():
        with contextlib.suppress(OSError):
            while True:
                # Closed with bytes unread, a connection is reset.
                with listener.accept()[0] as connection:
                    connection.recv(1)

    with socket.create_server(("127.0.0.1", 0)) as listener:
        threading.Thread(target=hang_up, daemon=True).start()
        asked = run(cluster, "item", "list", "--node", f"127.0.0.1:{listener.getsockname()[1]}", "--timeout", "2s")
        listener.shutdown(socket.SHUT_RDWR)
    assert asked.returncode == 69 and "the address for other nodes" in asked.stderr, asked


@check
def who_calls_while_a_program_starts_is_refused_or_answered(cluster):
    def first_connection():
        deadline = time.monotonic() + 60
        while time.monotonic() < deadline:
            with contextlib.suppress(ConnectionRefusedError):
                return socket.create_connection(("127.0.0.1", http_port), timeout=20)
        raise AssertionError("it never listens")

    reserved = reserve_ports(2)
    peer_port, http_port = (one.getsockname()[1] for one in reserved)
    node = ("node", "start", "--id", "x", "--members", f"x=127.0.0.1:{peer_port}", "--peer-address", f"127.0.0.1:{peer_port}")
    agent = ("store", "run", "--location", "x", "--node", f"127.0.0.1:{peer_port}")
    for words in (node, agent) * 3:
        with tempfile.TemporaryDirectory() as directory, subprocess.Popen(
                [cluster.binary, *words, "--data", directory, "--rpc-address", "127.0.0.1:0",
                 "--http-address", f"127.0.0.1:{http_port}"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
            try:
                with first_connection() as one:
                    one.sendall(b"GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n")
                    assert one.recv(100).startswith(b"HTTP/1.1 "), words
            finally:
                process.kill()
    for one in reserved:
        one.close()


@check
def a_taken_port_is_named_with_the_flag_that_changes_it(cluster):
    taken = cluster.nodes[0]
    reserved = reserve_ports(3)
    free = [one.getsockname()[1] for one in reserved]
    flags = ("--peer-address", "--rpc-address", "--http-address")
    for index, flag in enumerate(flags):
        ports = [*free[:index], taken.http_port, *free[index + 1:]]
        with tempfile.TemporaryDirectory() as directory:
            started = run(cluster, "node", "start", "--id", "x", "--data", directory,
                          "--members", f"x=127.0.0.1:{ports[0]}",
                          *(word for pair in zip(flags, (f"127.0.0.1:{port}" for port in ports)) for word in pair))
        assert started.returncode == 1, started
        assert f"can't listen on 127.0.0.1:{taken.http_port}" in started.stderr, started
        assert flag in started.stderr, started
    for one in reserved:
        one.close()
