"""The settings of cluster/proxies as they are, but for their ports."""
import contextlib
import json
import pathlib
import re
import urllib.request

import grpc

from checks.asking import TIMEOUT, new_id, stocked
from checks.cluster import reserve_ports
from checks.failing import leaderless
from checks.proxying import installed, running
from checks.runner import check
from estoque.v1 import reads_pb2, reads_pb2_grpc

SETTINGS = pathlib.Path(__file__).parents[3] / "cluster" / "proxies"


@contextlib.contextmanager
def proxy(program, file, nodes, first_http_port):
    """Its ports for HTTP and gRPC."""
    with contextlib.ExitStack() as stack:
        http, rpc = (stack.enter_context(one).getsockname()[1] for one in reserve_ports(2))
        ports = {8080: http, 8081: rpc}
        for number, node in enumerate(nodes, 1):
            ports |= {7010 + number: node.rpc_port, 7020 + number: node.http_port}
        ports[7021] = first_http_port
        settings = re.sub(r"(?<=127\.0\.0\.1:)\d+", lambda port: str(ports[int(port[0])]), (SETTINGS / file).read_text())
        with running(program, settings, nodes[0].directory, http, rpc):
            yield http, rpc


def hides_a_node_without_a_leader(cluster, name, file):
    if not (program := installed(name)):
        return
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
