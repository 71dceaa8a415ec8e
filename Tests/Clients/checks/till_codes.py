"""A store's agent connects with a one-time code."""
import contextlib
import json
import os
import secrets
import signal
import ssl
import subprocess
import types
import urllib.request

from checks.access import closed, grant, places
from checks.asking import new_id
from checks.cluster import reserve_ports
from checks.harness import check, eventually
from checks.http_reads import http_ask

CASHIER = 7


@contextlib.contextmanager
def agent(command, log):
    """Runs a shell's command `estoque store run` on free ports, and yields the process, with its `http_port`."""
    reserved = reserve_ports(2)
    rpc, http = [one.getsockname()[1] for one in reserved]
    with open(log, "wb") as output:
        process = subprocess.Popen(
            ["bash", "-c", f"exec {command} --rpc-address 127.0.0.1:{rpc} --http-address 127.0.0.1:{http}"], stdout=output, stderr=output,
            stdin=subprocess.DEVNULL, env={"HOME": str(log.parent), "PATH": os.environ["PATH"], "SWIFT_BACKTRACE": "enable=no"})
    try:
        eventually(lambda: process.poll() is not None or "store agent started" in log.read_text(), 40, "the agent starts or ends")
        yield types.SimpleNamespace(http_port=http, code=process.poll(), said=log.read_text())
    finally:
        process.send_signal(signal.SIGTERM)
        process.wait(timeout=20)
        for one in reserved:
            one.close()


def sell(till, sku, token=None):
    """Returns the reason why one unit isn't sold, or an empty text."""
    headers = {"content-type": "application/json", "idempotency-key": new_id(), **({"authorization": f"Bearer {token}"} if token else {})}
    answer = http_ask(till, "/v1/sales", method="POST", body=json.dumps({"lines": [{"sku": sku, "quantity": 1}]}), headers=headers)
    return "" if answer.status == 200 else answer.json["reason"]


@check
def a_code_connects_one_agent_to_a_cluster_with_tls_and_roles(cluster):
    with closed(cluster, "till-codes") as own:
        leader, maker = own.leader(), own.followers()[0]
        mine, theirs = places(leader)
        cashier = secrets.token_hex(16)
        grant(leader, "bia", CASHIER, [mine.location], cashier)
        request = urllib.request.Request(
            f"https://127.0.0.1:{maker.http_port}/v1/till-codes", json.dumps({"location": mine.location}).encode(),
            {"Content-Type": "application/json", "Authorization": f"Bearer {own.admin_token}"})
        trusted = ssl.create_default_context(cafile=own.folders.directory / "till/authority.pem")
        with urllib.request.urlopen(request, timeout=20, context=trusted) as answer:
            made = json.load(answer)
        assert made["nodes"][0] == f"127.0.0.1:{maker.rpc_port}"

        def run(folder, location=mine.location, code=made["code"]):
            # The first node doesn't know the code.
            nodes = f"127.0.0.1:{leader.rpc_port},{made['nodes'][0]}"
            command = f"{own.binary} store run --location {location} --data ~/{folder} --node {nodes}"
            return agent(command + (f" --code {code}" if code else ""), leader.directory / f"{folder}.log")

        with run("other-store", theirs.location) as till:
            assert till.code == 1 and f"is not for {theirs.location}" in till.said, till
        with run("cut-short", code=made["code"][:-41]) as till:
            assert till.code and "copy the whole command" in till.said, till
        with run("first") as till:
            assert till.code is None, till
            eventually(lambda: sell(till, mine.sku, cashier) == "", 30, "the cashier sells")
            assert sell(till, mine.sku) == "UNAUTHENTICATED"
        assert (leader.directory / "first/till.token").stat().st_mode & 0o777 == 0o600
        with run("second") as till:
            assert till.code == 1 and "this code is used" in till.said, till
        with run("first", code=None) as till:
            status = {"authorization": f"Bearer {cashier}"}
            eventually(lambda: http_ask(till, "/v1/status", headers=status).json["state"] == "CONNECTED", 30, "the saved token works")
        try:
            for node in own.nodes:
                node.stop()
            with run("first") as till:
                assert sell(till, mine.sku, cashier) == "", "the same command must start the till while it is offline"
        finally:
            own.resume_all()
