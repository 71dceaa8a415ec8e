"""The settings of cluster/proxies as they are, but for their ports."""
import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import urllib.request

import grpc

from checks.asking import TIMEOUT, new_id, stocked
from checks.cluster import listens, reserve_ports
from checks.failing import leaderless
from checks.runner import check, eventually
from estoque.v1 import reads_pb2, reads_pb2_grpc

SETTINGS = pathlib.Path(__file__).parents[3] / "cluster" / "proxies"
# Whatever would be in the machine's own folders is in the check's.
OWN_FOLDERS = "access_log off; client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;"
NGINX = ("nginx.conf", "-p", ".", "-e", "stderr", "-g", "daemon off; master_process off; pid nginx.id;", "-c")
HAPROXY = ("haproxy.cfg", "-n", "100", "-f")


@contextlib.contextmanager
def proxy(program, file, flags, nodes, first_http_port):
    """Its ports for HTTP and gRPC."""
    directory = nodes[0].directory
    with contextlib.ExitStack() as stack:
        http, rpc = (stack.enter_context(one).getsockname()[1] for one in reserve_ports(2))
        ports = {8080: http, 8081: rpc}
        for number, node in enumerate(nodes, 1):
            ports |= {7010 + number: node.rpc_port, 7020 + number: node.http_port}
        ports[7021] = first_http_port
        settings = re.sub(r"(?<=127\.0\.0\.1:)\d+", lambda port: str(ports[int(port[0])]), (SETTINGS / file).read_text())
        (directory / file).write_text(settings.replace("\nhttp {", "\nhttp { " + OWN_FOLDERS))
        log = stack.enter_context(open(directory / f"{file}.log", "ab"))
        process = subprocess.Popen([program, *flags, file], cwd=directory, stdout=log, stderr=log)
        (directory / "proxy.pid").write_text(str(process.pid))
        try:
            eventually(lambda: listens(http) and listens(rpc), 10, f"{program} listens")
            yield http, rpc
        finally:
            process.kill()
            process.wait()
            (directory / "proxy.pid").unlink()


def hides_a_node_without_a_leader(cluster, name, file, *flags):
    program = shutil.which(name, path=os.environ["PATH"] + ":/usr/sbin")
    if not program:
        print(f"        {name} is not installed: it is not tried", flush=True)
        return
    sku, location = stocked(cluster.nodes[0], 50)
    with leaderless() as (port, asked), proxy(program, file, flags, cluster.nodes, port) as (http, rpc):
        for _ in range(9):
            hold = {"requestId": new_id(), "cart": new_id(), "lines": [{"sku": sku, "location": location, "quantity": 1}]}
            request = urllib.request.Request(
                f"http://127.0.0.1:{http}/v1/holds", json.dumps(hold).encode(), {"content-type": "application/json"})
            urllib.request.urlopen(request, timeout=TIMEOUT).close()
        assert asked, "no hold was sent there"
        with grpc.insecure_channel(f"127.0.0.1:{rpc}") as channel:
            found = reads_pb2_grpc.StockServiceStub(channel).GetStockLevel(reads_pb2.GetStockLevelRequest(
                sku=sku, location_id=location, consistency={"level": "LEVEL_LINEARIZABLE"}), timeout=TIMEOUT)
    assert found.level.reserved == 9, found


@check
def the_settings_for_nginx_hide_a_node_without_a_leader(cluster):
    hides_a_node_without_a_leader(cluster, "nginx", *NGINX)


@check
def the_settings_for_haproxy_hide_a_node_without_a_leader(cluster):
    hides_a_node_without_a_leader(cluster, "haproxy", *HAPROXY)
