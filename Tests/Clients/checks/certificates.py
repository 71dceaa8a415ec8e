"""Certificates from a company's authority: bad renewals, browsers, and resumed sessions."""
import contextlib
import http.client
import json
import shutil
import socket
import ssl
import subprocess
import time
import types

from checks.apart import Folders, fetch
from checks.cluster import Cluster, reserve_ports
from checks.harness import check, eventually

AUTHORITY = """
[ca]
default_ca = company
[company]
database = issued
new_certs_dir = .
rand_serial = yes
unique_subject = no
default_md = sha256
policy = names
[names]
commonName = supplied
"""


def issue(folders, name, usage="serverAuth,clientAuth", seconds=30 * 86_400, key=("ec", "-pkeyopt", "ec_paramgen_curve:P-256")):
    """Replaces a folder with one that OpenSSL issues. Its certificate names the node, and no host. Returns its expiry."""
    def openssl(*arguments):
        subprocess.run(["openssl", *arguments], cwd=folders.directory, capture_output=True, check=True, timeout=20)

    (folders.directory / "issued").touch()
    (folders.directory / "company.cnf").write_text(AUTHORITY)
    (folders.directory / "extensions").write_text(f"subjectAltName=URI:estoque:node:{name}\nextendedKeyUsage={usage}\n")
    (folders.directory / name).mkdir(exist_ok=True)
    shutil.copy(folders.directory / "ca/authority.pem", folders.directory / name)
    end = time.time() + seconds
    openssl("req", "-new", "-newkey", *key, "-nodes", "-keyout", f"{name}/key.pem", "-subj", f"/CN={name}", "-out", "request")
    openssl("ca", "-batch", "-notext", "-config", "company.cnf", "-cert", "ca/certificate.pem", "-keyfile", "ca/key.pem",
            "-extfile", "extensions", "-enddate", time.strftime("%y%m%d%H%M%SZ", time.gmtime(end)),
            "-in", "request", "-out", f"{name}/certificate.pem")
    return end


def visit(node, context, session=None):
    """Returns the status of a request or None if it is refused, whether the session was resumed, and the session."""
    address = ("127.0.0.1", node.http_port)
    with context.wrap_socket(socket.create_connection(address, timeout=10), session=session) as one:
        is_resumed = one.session_reused
        try:
            one.sendall(b"GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n")
            response = http.client.HTTPResponse(one)
            response.begin()
            response.read()
        except (ConnectionError, ssl.SSLError):
            return None, is_resumed, None
        return response.status, is_resumed, one.session


def visiting_context(folders, name):
    context = ssl.create_default_context(cafile=folders.directory / "ca/authority.pem")
    context.check_hostname = False
    context.load_cert_chain(folders.directory / name / "certificate.pem", folders.directory / name / "key.pem")
    return context


def estoque(folders, *arguments):
    return subprocess.run([folders.binary, *arguments], cwd=folders.directory, capture_output=True, text=True, timeout=60)


def ask(folders, node, *arguments):
    """Runs a command with the node's own folder at 127.0.0.1, as in its container."""
    return estoque(folders, *arguments, "--node", f"127.0.0.1:{node.rpc_port}", "--certificates", node.name, "--timeout", "30s")


@contextlib.contextmanager
def running(folders, names, *settings, has_staff=False):
    """Runs a cluster without waiting for it, since Python's gRPC accepts no certificate that names no host."""
    own = Cluster(folders.binary, folders.directory.parent, names, has_staff)
    try:
        for node in own.nodes:
            node.start(own.binary, own.members, settings=folders.settings(node, *settings))
        yield own
    finally:
        own.end()
        for one in own.reserved:
            one.close()


@check
def certificates_that_peers_would_reject_or_that_have_expired_are_not_used(cluster):
    folders = Folders(cluster, "company")
    issue(folders, "company1")
    issue(folders, "company2", key=("ed25519",))
    issue(folders, "company3", key=("ec", "-pkeyopt", "ec_paramgen_curve:P-521"))
    with running(folders, ("company1", "company2", "company3"), has_staff=True) as own:
        first = own.nodes[0]
        for node in own.nodes:
            done = ask(folders, node, "location", "upsert", node.name, "--name", node.name)
            assert done.returncode == 0, done

        issue(folders, first.name, usage="serverAuth")
        for command in ("check-config", "start"):
            done = estoque(folders, "node", command, "--id", first.name, "--data", "unused", "--members", own.members,
                           "--peer-address", f"127.0.0.1:{first.peer_port}", "--rpc-address", "127.0.0.1:0",
                           "--http-address", "127.0.0.1:0", "--certificates", first.name)
            assert done.returncode == 2 and "lacks the extended key usage clientAuth" in done.stderr, done

        hello = subprocess.run(["openssl", "s_client", "-connect", f"127.0.0.1:{first.http_port}"],
                               stdin=subprocess.DEVNULL, capture_output=True, timeout=20).stdout.decode(errors="replace")
        assert "Estoque authority" in hello.partition("Acceptable client certificate CA names")[2][:40], hello

        end = issue(folders, "visitor", seconds=5)
        context = visiting_context(folders, "visitor")
        status, _, session = visit(first, context)
        assert status == 200
        status, is_resumed, session = visit(first, context, session)
        assert (status, is_resumed) == (200, True)
        time.sleep(max(0, end + 1 - time.time()))
        assert visit(first, context, session)[:2] == (None, True)

        eventually(lambda: "renewal rejected" in first.log, 30, "the renewal is rejected")
        assert "lacks the extended key usage clientAuth" in first.log and "new certificates" not in first.log
        assert "\nestoque_certificate_renewal_rejected 1" in fetch(first.staff, "--insecure", path="/metrics")[1]


@check
def a_single_node_with_a_certificate_for_servers_only_starts_and_imports(cluster):
    folders = Folders(cluster, "server-only")
    issue(folders, "server-only1", usage="serverAuth")
    (reserved,) = reserve_ports(1)
    staff = types.SimpleNamespace(http_port=reserved.getsockname()[1])
    with reserved, running(folders, ("server-only1",), "--staff-address", f"127.0.0.1:{staff.http_port}") as own:
        (node,) = own.nodes
        done = ask(folders, node, "location", "upsert", "faro", "--name", "Faro")
        assert done.returncode == 0, done
        eventually(lambda: "no other node can accept" in node.log, 10, "a warning")
        eventually(lambda: fetch(staff, "--insecure", path="/v1/imports")[0] == 0, 10, "the staff's page")
        started = fetch(staff, "--insecure", "--data-binary", "sku,title\ntea,Tea\n", path="/v1/imports?kind=items&name=items.csv")
        path = f"/v1/imports/{json.loads(started[1])['id']}"
        eventually(lambda: json.loads(fetch(staff, "--insecure", path=path)[1])["phase"] == "checked", 30, "the file is checked")
