"""TLS on every port, and clusters that change over to it while they sell."""
import contextlib
import socket
import subprocess
import threading
import time

import grpc

from checks.apart import NAMES, Folders, apart, fetch
from checks.asking import level, line, make, stocked, until_answered
from checks.cluster import ended
from checks.harness import check, eventually


@contextlib.contextmanager
def selling(cluster):
    """Receives goods at one location through all nodes in turn, and counts what was answered."""
    sku, location = stocked(cluster.nodes[0], 0)
    is_over, answered, failures = threading.Event(), [], []

    def work():
        while not is_over.is_set():
            request = make("Receive", lines=[line(sku, location, 1)])
            for attempt in range(60):
                node = cluster.nodes[(len(answered) + attempt) % 3]
                try:
                    answered.append(node.ledger.Receive(request, timeout=2).position)
                    break
                except (grpc.RpcError, ValueError):  # a ValueError comes from a channel just closed
                    is_over.wait(0.05)
            else:
                failures.append("a request was not answered in sixty tries")
                return

    worker = threading.Thread(target=work)
    worker.start()
    try:
        yield location
    finally:
        is_over.set()
        worker.join(timeout=60)
    assert not failures and len(answered) > 20, (failures, len(answered))
    on_hand = eventually(lambda: level(cluster.nodes[0], sku, location).on_hand, 10, "a level")
    assert on_hand == len(answered), (on_hand, len(answered))


def restart(cluster, settings_of):
    """Each node once, with other settings."""
    for node in cluster.nodes:
        node.process.terminate()
        assert node.process.wait(timeout=15) == 0
        node.channel.close()
        node.start(cluster.binary, cluster.members, settings=settings_of(node))
        cluster.wait_ready(node, 30)


@check
def a_cluster_changes_over_to_tls_and_roles_while_it_sells(cluster):
    folders = Folders(cluster, "change-over")
    folders.nodes()
    with apart(cluster) as own:
        with selling(own) as location:
            restart(own, lambda node: folders.settings(node, "--allow-plaintext", "--access", "open"))
            for node in own.nodes:
                node.credentials = folders.credentials()
                node.call()
            restart(own, lambda node: folders.settings(node, "--access", "open"))
            granted = subprocess.run(
                [cluster.binary, "access", "grant", "till", "--role", "store", "--location", location,
                 "--node", f"127.0.0.1:{own.nodes[0].rpc_port}", "--certificates", str(folders.directory / "till")],
                capture_output=True, text=True, timeout=20)
            assert granted.returncode == 0, granted
            own.nodes[0].digest()
            restart(own, lambda node: folders.settings(node, "--access", "roles"))
        try:
            own.nodes[0].digest()
            raise AssertionError("a till may not see a node's digest")
        except grpc.RpcError as error:
            assert error.code() == grpc.StatusCode.PERMISSION_DENIED, error
        node = own.nodes[0]
        code, _ = fetch(node, scheme="http")
        assert code != 0, "plain HTTP is refused"
        trusted = ("--cacert", str(folders.directory / "till/authority.pem"))
        assert fetch(node, *trusted)[0] == 0
        node.credentials = None
        with node.connect() as plain:
            try:
                grpc.channel_ready_future(plain).result(timeout=1)
            except grpc.FutureTimeoutError:
                return
            raise AssertionError("plain gRPC is refused")


@check
def tls_is_what_other_programs_expect(cluster):
    folders = Folders(cluster, "others")
    folders.nodes()
    folders.authority("stranger")
    with apart(cluster, folders.settings, folders.credentials(), has_staff=True) as own:
        node = own.nodes[0]
        stranger = ("--cacert", str(folders.directory / "stranger/authority.pem"))
        code, text = fetch(node, *stranger)
        assert code == 60, (code, text)
        trusted = str(folders.directory / "till/authority.pem")
        for port, protocol in ((node.rpc_port, "h2"), (node.http_port, "http/1.1")):
            told = subprocess.run(
                ["openssl", "s_client", "-connect", f"127.0.0.1:{port}", "-alpn", protocol,
                 "-CAfile", trusted, "-verify_ip", "127.0.0.1", "-verify_return_error"],
                stdin=subprocess.DEVNULL, capture_output=True, timeout=20).stdout.decode(errors="replace")
            assert "TLSv1.3" in told and f"ALPN protocol: {protocol}" in told, told
        _, metrics = fetch(node.staff, "--cacert", trusted, path="/metrics")
        end = [text.split()[1] for text in metrics.splitlines()
               if text.startswith("estoque_certificate_expiry_timestamp_seconds")]
        assert len(end) == 1 and 729 < (float(end[0]) - time.time()) / 86_400 < 731, end
        status = subprocess.run(
            [cluster.binary, "cluster", "status", "--node", f"127.0.0.1:{node.rpc_port}",
             "--certificates", str(folders.directory / "till")],
            capture_output=True, text=True, timeout=20)
        assert status.returncode == 0 and "s3" in status.stdout, status


@check
def handshakes_that_never_end_hold_nobody_up(cluster):
    folders = Folders(cluster, "slow")
    folders.nodes()
    with apart(cluster, folders.settings, folders.credentials()) as own, contextlib.ExitStack() as stack:
        node = own.leader()
        request = make("Receive", lines=[line(*stocked(node, 0), 1)])
        slow = [stack.enter_context(socket.create_connection(("127.0.0.1", port)))
                for port in (node.peer_port, node.rpc_port, node.http_port) for _ in range(100)]
        for one in slow:
            # The head of a record of 512 bytes, which never come.
            one.sendall(b"\x16\x03\x01\x02\x00")
        start = time.monotonic()
        # By calls: grpcio looks only every 0.2 s whether a channel is ready.
        for _ in range(20):
            node.channel.close()
            node.call()
            node.status()
        until_answered(node, "Receive", request)
        assert time.monotonic() - start < 5
        assert fetch(node, "--cacert", str(folders.directory / "till/authority.pem"), path="/livez")[0] == 0
        # Newcomers were served before any of those who came earlier was given up; peers are given less time.
        assert all(ended(one) is None for one in slow[100:])
        # They are closed, without an answer or with an alert.
        for one in slow:
            one.settimeout(max(0.1, 20 - (time.monotonic() - start)))
            with contextlib.suppress(ConnectionResetError):
                while one.recv(1_000):
                    pass


@check
def an_authority_is_replaced_while_the_cluster_sells(cluster):
    folders = Folders(cluster, "rotation")
    folders.nodes()
    folders.authority("next")
    folders.nodes("next", to="next-")
    members = (*NAMES, "till")

    def everywhere(authorities, certificates=""):
        """Each node's files, and all have taken them."""
        taken = {node.name: node.log.count("new certificates") for node in own.nodes}
        text = b"".join(folders.read(f"{name}/authority.pem") for name in authorities)
        for name in members:
            for file in ("certificate.pem", "key.pem"):
                content = folders.read(f"{certificates}{name}/{file}")
                (folders.directory / name / file).write_bytes(content)
            (folders.directory / name / "authority.pem").write_bytes(text)
        eventually(lambda: all(node.log.count("new certificates") > taken[node.name]
                               for node in own.nodes), 30, "new certificates are taken")

    with apart(cluster, folders.settings, folders.credentials()) as own:
        with selling(own):
            everywhere(["ca", "next"])
            everywhere(["ca", "next"], "next-")
            everywhere(["next"], "next-")
            for node in own.nodes:
                node.credentials = folders.credentials()
                node.call()
        # Nodes that start now know each other by the new authority alone.
        restart(own, folders.settings)
