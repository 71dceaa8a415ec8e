"""Nodes that listen elsewhere than they are reached, and one port for gRPC and HTTP."""
import contextlib
import json
import socket
import time

from checks.apart import Folders, apart, fetch
from checks.asking import ask, level, line, stocked
from checks.cluster import preloaded, reserve_ports
from checks.ports import run
from checks.relay import relay
from checks.harness import check, eventually


@check
def a_node_behind_nat_joins_at_the_address_that_it_advertises(cluster):
    with reserve_ports(1)[0] as reserved, apart(cluster) as own:
        inner = reserved.getsockname()[1]
        sku, location = stocked(own.leader(), 9)
        with own.joiner("behind-nat", "--peer-listen", f"127.0.0.1:{inner}") as node, \
                relay(node.peer_port, inner) as carried:
            # No admin has named that address yet.
            eventually(lambda: carried, 30, "the others call back where it says")
            added = run(own, "cluster", "add", f"behind-nat=127.0.0.1:{node.peer_port}",
                        "--node", f"127.0.0.1:{own.leader().rpc_port}", "--timeout", "40s")
            assert added.returncode == 0, added
            own.wait_ready(node, 30)
            assert level(node, sku, location).on_hand == 9


@check
def nodes_and_commands_find_a_name_whose_lookup_takes_longer_than_a_connection_may(cluster):
    names = cluster.nodes[0].directory / "names"
    names.mkdir()
    (names / "slow.test").write_text("2500 127.0.0.1")
    (names / "silent.test").write_text("0 silence")
    with preloaded("slow_names", names, NAMES=str(names)), apart(cluster) as own, reserve_ports(1)[0] as reserved:
        port, leader = reserved.getsockname()[1], own.leader().rpc_port
        with own.joiner("by-name", "--peer-address", f"slow.test:{port}", "--peer-listen", f"127.0.0.1:{port}") as node:
            added = run(own, "cluster", "add", f"by-name=slow.test:{port}", "--learner", "--node", f"127.0.0.1:{leader}", "--timeout", "40s")
            assert added.returncode == 0, added
            own.wait_ready(node, 30)
        listed = run(own, "item", "list", "--node", f"slow.test:{leader}", "--timeout", "30s")
        assert listed.returncode == 0, listed
        for host, words in (("silent.test", "no name server answered the lookup of"), ("other.test", "unknown host name")):
            refused = run(own, "item", "list", "--node", f"{host}:{leader}", "--timeout", "2s")
            assert f"{words} {host}" in refused.stderr, refused
        start = run(own, "node", "start", "--id", "a", "--data", names / "a", "--members", f"a=silent.test:{port}",
                    "--peer-address", f"silent.test:{port}", "--rpc-address", "127.0.0.1:2", "--http-address", "127.0.0.1:3",
                    "--access", "open")
        assert "the host name can't be resolved; use --peer-listen 0.0.0.0" in start.stderr, start


@check
def a_member_that_listens_everywhere_advertises_its_address_among_the_members(cluster):
    told = run(cluster, "node", "check-config", "--id", "a", "--data", "a", "--members", "a=alpha:7001",
               "--peer-address", "0.0.0.0:7001", "--rpc-address", "0.0.0.0:7002", "--http-address", "0.0.0.0:7002", "--access", "open")
    assert "peer address  alpha:7001\npeer listen   0.0.0.0:7001" in told.stdout, told


def sells_by_grpc_and_shows_by_http(own, *options, scheme):
    sku, location = stocked(own.nodes[0], 9)
    for left, node in zip((8, 7, 6), own.nodes):
        ask(node, "Sell", lines=[line(sku, location, 1)])
        code, text = fetch(node, *options, scheme=scheme, path=f"/v1/stock/{location}/{sku}?consistency=linearizable")
        assert code == 0 and json.loads(text)["onHand"] == left, text


@check
def one_port_speaks_grpc_and_http(cluster):
    with contextlib.ExitStack() as open_to_the_end, apart(cluster, has_one_port=True) as own:
        sells_by_grpc_and_shows_by_http(own, scheme="http")
        node = own.nodes[0]
        silent, slow, idle = (
            open_to_the_end.enter_context(socket.create_connection(("127.0.0.1", node.http_port), timeout=10))
            for _ in range(3))
        # Its first letter is that of HTTP/2's preface.
        slow.sendall(b"P")
        time.sleep(0.1)
        slow.sendall(b"UT /livez HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n")
        assert slow.recv(100).startswith(b"HTTP/1.1 405")
        idle.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + bytes([0, 0, 0, 4, 0, 0, 0, 0, 0]))
        assert idle.recv(100)[3] == 4, "SETTINGS come first"
    # None of the three has kept the node from ending in good order.
    assert "did not close" not in node.log, node.log


@check
def one_port_speaks_both_over_tls(cluster):
    folders = Folders(cluster, "one-port")
    folders.nodes()
    with apart(cluster, folders.settings, folders.credentials(), has_one_port=True) as own:
        # curl offers HTTP/2 first, as browsers do.
        sells_by_grpc_and_shows_by_http(own, "--cacert", str(folders.directory / "till/authority.pem"), scheme="https")
