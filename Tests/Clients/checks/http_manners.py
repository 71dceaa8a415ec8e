"""Clients of HTTP as they are, at a node's port and at that for staff, whose server is the tills' too."""
import contextlib
import os
import pathlib
import socket
import subprocess
import sys

from checks.asking import level
from checks.cluster import listens, reserve_ports
from checks.http_reads import http_ask
from checks.harness import check, eventually


@contextlib.contextmanager
def with_staff(cluster, name):
    """A node of its own, and its port for staff."""
    with reserve_ports(1)[0] as reserved:
        port = reserved.getsockname()[1]
        with cluster.alone(name, "--staff-address", f"127.0.0.1:{port}") as node:
            for one in (port, node.http_port):
                eventually(lambda: listens(one), 10, "it listens")
            yield node, port


def until_closed(port, *lines):
    """Status, head and body of what comes until the server ends the connection, long before it is idle for too long."""
    with socket.create_connection(("127.0.0.1", port), timeout=8) as one:
        one.sendall("\r\n".join((*lines, "", "")).encode())
        head, _, body = one.makefile("rb").read().partition(b"\r\n\r\n")
    return int(head.split()[1]), head.decode().lower(), body


@check
def connections_end_however_that_is_asked_for_and_two_hosts_are_refused(cluster):
    with with_staff(cluster, "manners") as (node, staff):
        for port, path in ((node.http_port, "/openapi.json"), (node.http_port, "/livez"), (staff, "/v1/imports")):
            for version, *fields in (("1.0",), ("1.0", "Connection: Keep-Alive"), ("1.1", "Connection: Close"),
                                     ("1.1", "CONNECTION: TE, CLOSE")):
                status, head, body = until_closed(port, f"GET {path} HTTP/{version}", "Host: localhost", *fields)
                assert status == 200 and "connection: close" in head and body, (path, version, fields, head)
                assert version == "1.1" or "chunked" not in head, head
            for version in ("1.0", "1.1"):
                status, head, _ = until_closed(port, f"GET {path} HTTP/{version}", "Host: localhost", "Host: other")
                assert status == 400, (path, version, head)


@check
def head_is_answered_wherever_get_is_described(cluster):
    node = cluster.leader()
    for path, methods in http_ask(node, "/openapi.json").json["paths"].items():
        if "get" not in methods:
            continue
        path = path.replace("{", "").replace("}", "")
        status, head, body = until_closed(node.http_port, f"HEAD {path} HTTP/1.1", "Host: localhost", "Connection: close")
        assert body == b"", (path, body)
        if path == "/v1/changes":
            assert status == 200 and "text/event-stream" in head, head
        else:
            assert status == http_ask(node, path).status, (path, head)


@check
def a_client_generated_from_the_description_writes(cluster):
    with with_staff(cluster, "generated") as (node, staff):
        tools = pathlib.Path(sys.executable).parent
        description = node.directory / "openapi.json"
        description.write_bytes(http_ask(node, "/openapi.json").body)
        for command in (
                [tools / "openapi-python-client", "generate", "--path", description, "--meta", "none",
                 "--output-path", "generated_client"],
                [sys.executable, pathlib.Path(__file__).parent.parent / "generated_shop.py", f"http://127.0.0.1:{staff}"]):
            done = subprocess.run(
                command, cwd=node.directory, timeout=120, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                env={"PATH": f"{tools}:{os.environ['PATH']}", "PYTHONPATH": str(node.directory)})
            assert done.returncode == 0, done.stdout
        assert level(node, "tea", "faro").on_hand == 7
