"""The settings for containers, as far as no container engine is needed to try them."""
import pathlib
import re
import subprocess

import yaml

from checks.http_reads import http_ask
from checks.runner import check

CONTAINERS = pathlib.Path(__file__).parents[3] / "cluster" / "containers"
IMAGE = (CONTAINERS / "Containerfile").read_text()


def member(cluster, environment, *arguments):
    """Who a container's node would be: its id, where it is reached, and where the members say that they are."""
    done = subprocess.run([cluster.binary, "node", "check-config", *arguments], text=True, timeout=20,
                          env=dict(re.findall(r"(ESTOQUE_\w+)=(\S+)", IMAGE)) | environment, capture_output=True)
    assert done.returncode == 0, done.stderr
    assert "peer listen   0.0.0.0:7001" in done.stdout, done.stdout
    told = dict(re.findall(r"^(id|peer address|members) +(\S+)$", done.stdout, re.M))
    return told["id"], told["peer address"], dict(one.split("=") for one in told["members"].split(","))


@check
def containers_on_one_machine_find_each_other(cluster):
    services = yaml.safe_load((CONTAINERS / "compose.yaml").read_text())["services"]
    assert len(services) == 3
    for name, service in services.items():
        node, address, members = member(cluster, service["environment"])
        assert service["hostname"] == name and address == members[node] == f"{name}:7001", (address, members)
        assert len(members) == 3, members


@check
def pods_find_each_other_and_are_probed_where_nodes_answer(cluster):
    parts = {part["kind"]: part for part in yaml.safe_load_all((CONTAINERS / "kubernetes.yaml").read_text())}
    pods = parts["StatefulSet"]["spec"]
    container, = pods["template"]["spec"]["containers"]
    for number in range(pods["replicas"]):
        pod = {"POD_NAME": f"estoque-{number}"}

        def filled(text):
            return re.sub(r"\$\((\w+)\)", lambda name: pod[name[1]], text)

        environment = {one["name"]: filled(one["value"]) for one in container["env"] if "value" in one}
        settings = cluster.nodes[0].directory / pathlib.Path(filled(container["args"][-1])).name
        settings.write_text(parts["ConfigMap"]["data"][settings.name])
        node, address, members = member(cluster, environment, "--config", settings)
        assert address == f"estoque-{number}.estoque:7001", address
        assert members[node] == f"estoque-{number}.estoque:7001" and len(members) == 3, members
    for probe in ("startupProbe", "readinessProbe", "livenessProbe"):
        assert http_ask(cluster.nodes[0], container[probe]["httpGet"]["path"]).status == 200, probe
    assert http_ask(cluster.nodes[0], re.search(r"HEALTHCHECK.*:7003(\S+)", IMAGE)[1]).status == 200


@check
def an_update_of_pods_waits_until_a_node_has_caught_up(cluster):
    parts = list(yaml.safe_load_all((CONTAINERS / "kubernetes.yaml").read_text()))
    pods = next(part["spec"] for part in parts if part["kind"] == "StatefulSet")
    container, = pods["template"]["spec"]["containers"]
    assert container["readinessProbe"]["httpGet"]["path"] == "/readyz/caught-up"
    # Catching up needs a majority, so pods must start together, find each other, and not be killed while they wait.
    peers = next(part["spec"] for part in parts if part["kind"] == "Service" and part["metadata"]["name"] == pods["serviceName"])
    assert pods["podManagementPolicy"] == "Parallel" and peers["publishNotReadyAddresses"]
    assert {container[probe]["httpGet"]["path"] for probe in ("startupProbe", "livenessProbe")} == {"/livez"}
    assert container["image"].startswith("localhost/") and container["imagePullPolicy"] == "IfNotPresent"
    assert container["lifecycle"]["preStop"] and container["resources"]["requests"].keys() == {"cpu", "memory"}
