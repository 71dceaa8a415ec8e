"""The settings for containers, as far as no container engine is needed to try them."""
import os
import pathlib
import re
import shlex
import signal
import subprocess

import yaml

from checks.apart import Folders
from checks.cluster import listens
from checks.http_reads import http_ask
from checks.harness import check, eventually

CONTAINERS = pathlib.Path(__file__).parents[3] / "cluster" / "containers"
IMAGE = (CONTAINERS / "Containerfile").read_text()
CERTIFICATES = re.search(r"ESTOQUE_CERTIFICATES=(\S+)", IMAGE)[1]


def shell_environment(cluster):
    return {"PATH": f"{pathlib.Path(cluster.binary).resolve().parent}:{os.environ['PATH']}"}


def member(cluster, environment, certificates, *arguments):
    """Who a container's node would be: its id, where it is reached, and where the members say that they are."""
    done = subprocess.run([cluster.binary, "node", "check-config", "--certificates", certificates, *arguments], text=True, timeout=20,
                          env=dict(re.findall(r"(ESTOQUE_\w+)=(\S+)", IMAGE)) | environment, capture_output=True)
    assert done.returncode == 0, done.stderr
    assert "peer listen   0.0.0.0:7001" in done.stdout, done.stdout
    assert re.search(r"^access +roles$.*^archive .* /var/backups/estoque$", done.stdout, re.M | re.S), done.stdout
    assert "warning" not in done.stdout, done.stdout
    told = dict(re.findall(r"^(id|peer address|members) +(\S+)$", done.stdout, re.M))
    return told["id"], told["peer address"], dict(one.split("=") for one in told["members"].split(","))


@check
def containers_on_one_machine_find_each_other(cluster):
    services = yaml.safe_load((CONTAINERS / "compose.yaml").read_text())["services"]
    made = cluster.nodes[0].directory / "compose-certificates"
    for volume in services["certificates"]["volumes"]:
        (made / pathlib.Path(volume).name).mkdir(parents=True)
    script = services["certificates"]["command"][0].replace("$$", "$").replace("990:990", f"{os.getuid()}:{os.getgid()}")
    for _ in range(2):
        subprocess.run(["sh", "-ec", script], cwd=made, env=shell_environment(cluster), check=True, capture_output=True, timeout=60)
    for name in ("n1", "n2", "n3"):
        service = services[name]
        assert f"{name}-certificates:{CERTIFICATES}:ro" in service["volumes"] and "backups:/var/backups/estoque" in service["volumes"]
        node, address, members = member(cluster, service["environment"], made / name)
        assert service["hostname"] == name and address == members[node] == f"{name}:7001", (address, members)
        assert len(members) == 3, members


@check
def pods_find_each_other_and_are_probed_where_nodes_answer(cluster):
    parts = {part["kind"]: part for part in yaml.safe_load_all((CONTAINERS / "kubernetes.yaml").read_text())}
    pods = parts["StatefulSet"]["spec"]
    container, _ = pods["template"]["spec"]["containers"]
    assert {"name": "certificates", "mountPath": CERTIFICATES} in container["volumeMounts"]
    folders = Folders(cluster, "pod-certificates")
    folders.run(*shlex.split(re.search(r"^estoque certificate (client .*)", (CONTAINERS / "README.md").read_text(), re.M)[1]))
    for number in range(pods["replicas"]):
        pod = {"POD_NAME": f"estoque-{number}"}

        def filled(text):
            return re.sub(r"\$\((\w+)\)", lambda name: pod[name[1]], text)

        environment = {one["name"]: filled(one["value"]) for one in container["env"] if "value" in one}
        settings = cluster.nodes[0].directory / pathlib.Path(filled(container["args"][-1])).name
        settings.write_text(parts["ConfigMap"]["data"][settings.name])
        node, address, members = member(cluster, environment, folders.directory / "nodes", "--config", settings)
        assert address == f"estoque-{number}.estoque:7001", address
        assert members[node] == f"estoque-{number}.estoque:7001" and len(members) == 3, members
    for probe in ("startupProbe", "readinessProbe", "livenessProbe"):
        assert http_ask(cluster.nodes[0], container[probe]["httpGet"]["path"]).status == 200, probe
        assert container[probe]["httpGet"]["scheme"] == "HTTPS", probe
    assert http_ask(cluster.nodes[0], re.search(r"HEALTHCHECK.*:7003(\S+)", IMAGE)[1]).status == 200


@check
def an_update_of_pods_waits_until_a_node_has_caught_up(cluster):
    parts = list(yaml.safe_load_all((CONTAINERS / "kubernetes.yaml").read_text()))
    pods = next(part["spec"] for part in parts if part["kind"] == "StatefulSet")
    container, _ = pods["template"]["spec"]["containers"]
    assert container["readinessProbe"]["httpGet"]["path"] == "/readyz/caught-up"
    # Catching up needs a majority, so pods must start together, find each other, and not be killed while they wait.
    peers = next(part["spec"] for part in parts if part["kind"] == "Service" and part["metadata"]["name"] == pods["serviceName"])
    assert pods["podManagementPolicy"] == "Parallel" and peers["publishNotReadyAddresses"]
    assert {container[probe]["httpGet"]["path"] for probe in ("startupProbe", "livenessProbe")} == {"/livez"}
    assert container["image"].startswith("localhost/") and container["imagePullPolicy"] == "IfNotPresent"
    assert container["lifecycle"]["preStop"] and container["resources"]["requests"].keys() == {"cpu", "memory"}


@check
def the_containers_back_up_a_node_with_tls_and_roles_and_check_its_health(cluster):
    script, = yaml.safe_load((CONTAINERS / "compose.yaml").read_text())["services"]["backup"]["command"]
    *_, pods = yaml.safe_load_all((CONTAINERS / "kubernetes.yaml").read_text())
    assert pods["spec"]["template"]["spec"]["containers"][1]["command"] == ["sh", "-c", script]
    folders = Folders(cluster, "container-backup")
    folders.run("node", "boxed", "--host", "localhost", "--authority", "ca", "--to", "boxed")
    certificates, backups = str(folders.directory / "boxed"), folders.directory / "backups"
    backups.mkdir()
    with cluster.extra_node("boxed", settings=("--certificates", certificates, "--access", "roles", "--archive", backups)) as node:
        environment = shell_environment(cluster) | {"ESTOQUE_CERTIFICATES": certificates, "ESTOQUE_NODE": f"127.0.0.1:{node.rpc_port}"}
        health = re.search(r"HEALTHCHECK .* CMD (.*)", IMAGE)[1].replace("7003", str(node.http_port))
        eventually(lambda: listens(node.rpc_port)
                   and subprocess.run(["sh", "-c", health], env=environment, capture_output=True).returncode == 0,
                   30, "the node is healthy")
        script = script.replace("/var/backups/estoque", str(backups)).replace("/var/lib/estoque", str(node.directory / node.name))
        with subprocess.Popen(["sh", "-c", script], env=environment, stdout=subprocess.DEVNULL, start_new_session=True) as shell:
            try:
                eventually((backups / "backup.prom").exists, 60, "a backup is taken")
            finally:
                os.killpg(shell.pid, signal.SIGKILL)


@check
def the_example_settings_have_tls_roles_and_an_archive(cluster):
    folders = Folders(cluster, "example-settings")
    folders.run("node", "n1", "--host", "localhost", "--authority", "ca", "--to", "n1")
    example = CONTAINERS.parent / "node.example.json"
    assert CERTIFICATES in example.read_text()
    done = subprocess.run([cluster.binary, "node", "check-config", "--config", example, "--certificates", folders.directory / "n1"],
                          capture_output=True, text=True, timeout=20)
    assert re.search(r"^access +roles$.*^archive .* /var/backups/estoque$", done.stdout, re.M | re.S), done
