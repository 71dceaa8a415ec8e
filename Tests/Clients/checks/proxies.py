"""The settings of cluster/proxies as they are, but for their ports."""
import concurrent.futures
import contextlib
import json
import pathlib
import re
import types
import urllib.request

import grpc

from checks.apart import Folders
from checks.asking import TIMEOUT, new_id, stocked
from checks.cluster import Cluster, reserve_ports
from checks.failing import leaderless
from checks.feed import Stream
from checks.http_reads import http_ask
from checks.proxying import installed, running
from checks.harness import check
from estoque.v1 import cluster_pb2, cluster_pb2_grpc, reads_pb2, reads_pb2_grpc

SETTINGS = pathlib.Path(__file__).parents[3] / "cluster" / "proxies"
FILES = {"nginx": "nginx.conf", "haproxy": "haproxy.cfg"}


@contextlib.contextmanager
def proxy(program, file, nodes, first_http_port, edit=lambda settings: settings):
    """Its ports for HTTP and gRPC."""
    with contextlib.ExitStack() as stack:
        http, rpc = (stack.enter_context(one).getsockname()[1] for one in reserve_ports(2))
        ports = {8080: http, 8081: rpc}
        for number, node in enumerate(nodes, 1):
            ports |= {7010 + number: node.rpc_port, 7020 + number: node.http_port}
        ports[7021] = first_http_port
        settings = re.sub(r"(?<=127\.0\.0\.1:)\d+", lambda port: str(ports[int(port[0])]), (SETTINGS / file).read_text())
        with running(program, edit(settings), nodes[0].directory, http, rpc):
            yield http, rpc


def hides_a_node_without_a_leader(cluster, name, file):
    program = installed(name)
    sku, location = stocked(cluster.nodes[0], 50)
    with leaderless() as (port, asked), proxy(program, file, cluster.nodes, port) as (http, rpc):
        for _ in range(9):
            hold = {"requestId": new_id(), "cart": new_id(), "lines": [{"sku": sku, "location": location, "quantity": 1}]}
            request = urllib.request.Request(
                f"http://127.0.0.1:{http}/v1/holds", json.dumps(hold).encode(), {"content-type": "application/json"})
            urllib.request.urlopen(request, timeout=TIMEOUT).close()
        assert asked, "no hold was sent there"
        many = "&".join(f"location=shopping-centre-{number:03}" for number in range(480))
        urllib.request.urlopen(f"http://127.0.0.1:{http}/v1/changes:poll?sku={sku}&{many}", timeout=TIMEOUT).close()
        with grpc.insecure_channel(f"127.0.0.1:{rpc}") as channel:
            found = reads_pb2_grpc.StockServiceStub(channel).GetStockLevel(reads_pb2.GetStockLevelRequest(
                sku=sku, location_id=location, consistency={"level": "LEVEL_LINEARIZABLE"}), timeout=TIMEOUT)
    assert found.level.reserved == 9, found


@check
def the_settings_for_nginx_hide_a_node_without_a_leader(cluster):
    hides_a_node_without_a_leader(cluster, "nginx", "nginx.conf")


@check
def the_settings_for_haproxy_hide_a_node_without_a_leader(cluster):
    hides_a_node_without_a_leader(cluster, "haproxy", "haproxy.cfg")


@check
def the_settings_for_proxies_carry_hundreds_of_open_storefronts(cluster):
    sku, _ = stocked(cluster.nodes[0], 5)
    for name, file in FILES.items():
        program = installed(name)
        with proxy(program, file, cluster.nodes, cluster.nodes[0].http_port) as (http, _), contextlib.ExitStack() as stack:
            front = types.SimpleNamespace(http_port=http)
            with concurrent.futures.ThreadPoolExecutor(100) as pool:
                streams = list(pool.map(lambda _: stack.enter_context(Stream(front, {"sku": sku})), range(400)))
            assert all(stream.response.status == 200 and stream.changes(1) for stream in streams), name
            assert http_ask(front, f"/v1/items/{sku}?consistency=linearizable").status == 200, name


@check
def the_settings_for_proxies_outlast_the_longest_poll(cluster):
    refusal = http_ask(cluster.nodes[0], "/v1/changes:poll?sku=tea&wait=1000s").body.decode()
    longest = int(re.search(r"must be at most (\d+)s", refusal)[1])
    for name, setting in (("nginx", "proxy_read_timeout"), ("haproxy", "timeout client"), ("haproxy", "timeout server")):
        seconds = re.search(rf"^ *{setting} (\d+)s", (SETTINGS / FILES[name]).read_text(), re.M)
        assert seconds and int(seconds[1]) > longest, (name, setting)


def with_tls(name, authority):
    """Returns a function that changes a proxy's settings as the README describes."""
    readme = (SETTINGS / "README.md").read_text()
    prose, lines = re.search(rf"\n\n(For [^\n]+)\n\n```{name}\n(.*?)```", readme, re.S).groups()
    section = {"nginx": "\nhttp {\n", "haproxy": "\ndefaults\n"}[name]

    def edit(settings):
        for old, new in re.findall(r"`([^`]+)` to `([^`]+)`", prose):
            settings = settings.replace(old, new)
        return settings.replace(section, section + lines.replace("/etc/estoque/authority.pem", str(authority)))
    return edit


@check
def the_settings_for_proxies_verify_nodes_with_tls(cluster):
    folders = Folders(cluster, "behind-proxies")
    folders.nodes()
    folders.authority("other")
    secure = Cluster(cluster.binary, folders.directory, ["proxied"])
    node, = secure.nodes
    folders.run("node", node.name, "--host", "127.0.0.1", "--authority", "ca", "--to", "certificates")
    node.credentials = folders.credentials()
    try:
        secure.start(lambda _: ("--certificates", str(folders.directory / "certificates")))
        for name, file in FILES.items():
            program = installed(name)
            trusting = with_tls(name, folders.directory / "ca" / "authority.pem")
            with proxy(program, file, [node] * 3, node.http_port, trusting) as (http, rpc):
                assert http_ask(types.SimpleNamespace(http_port=http), "/readyz").status == 200, name
                with grpc.insecure_channel(f"127.0.0.1:{rpc}") as channel:
                    status = cluster_pb2_grpc.ClusterServiceStub(channel).GetStatus(cluster_pb2.GetStatusRequest(), timeout=TIMEOUT)
                assert status.node_id == node.name, name
            distrusting = with_tls(name, folders.directory / "other" / "authority.pem")
            with proxy(program, file, [node] * 3, node.http_port, distrusting) as (http, _):
                # HAProxy closes the connection if its health check fails while the request waits.
                with contextlib.suppress(ConnectionError):
                    assert http_ask(types.SimpleNamespace(http_port=http), "/readyz").status in (502, 503), name
    finally:
        secure.end()
