"""A store's agent that wants to know who sells, connected and cut off."""
import contextlib
import json
import os
import secrets
import signal
import subprocess
import types

import grpc

from estoque.v1 import access_pb2, access_pb2_grpc, ledger_pb2_grpc, reads_pb2, reads_pb2_grpc, types_pb2
from checks.access import closed, grant, places
from checks.asking import TIMEOUT, ask, failing, line, make, new_id, taken_apart
from checks.cluster import reserve_ports
from checks.http_reads import http_ask
from checks.harness import check, eventually

STORE = 3


class Agent:
    """`estoque store run --access roles` of one location."""

    def __init__(self, own, place, token):
        self.own, self.place = own, place
        self.directory = own.nodes[0].directory / place.location
        self.log = self.directory.with_suffix(".log")
        self.token_file = self.directory.with_suffix(".token")
        self.token_file.write_text(token)
        roots = self.directory.with_suffix(".roots")
        roots.mkdir()
        (roots / "authority.pem").write_bytes(own.folders.read("till/authority.pem"))
        self.roots = roots
        self.reserved = reserve_ports(2)
        self.rpc_port, self.http_port = [one.getsockname()[1] for one in self.reserved]
        self.process = None

    def start(self):
        environment = {k: v for k, v in os.environ.items() if not k.startswith("ESTOQUE_")}
        environment["SWIFT_BACKTRACE"] = "enable=no"
        begun = self.log.read_text().count("store agent started") if self.log.exists() else 0
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(
                [self.own.binary, "store", "run", "--location", self.place.location, "--data", str(self.directory),
                 "--node", ",".join(f"127.0.0.1:{node.rpc_port}" for node in self.own.nodes),
                 "--rpc-address", f"127.0.0.1:{self.rpc_port}", "--http-address", f"127.0.0.1:{self.http_port}",
                 "--certificates", str(self.roots), "--token-file", str(self.token_file),
                 "--patience", "2s", "--access", "roles"],
                stdout=log, stderr=log, stdin=subprocess.DEVNULL, env=environment)
        eventually(lambda: self.log.read_text().count("store agent started") > begun, 30, "the agent runs")

    def stop(self):
        self.process.send_signal(signal.SIGTERM)
        assert self.process.wait(timeout=20) == 0, self.log.read_text()

    def ask(self, path, token=None, **options):
        headers = {"authorization": f"Bearer {token}"} if token else {}
        return http_ask(self, path, headers={**headers, **options.pop("headers", {})}, **options)

    def sell(self, token=None, **headers):
        """The reason why one unit isn't sold over HTTP; empty when it is."""
        headers = {"content-type": "application/json", "idempotency-key": new_id(), **headers}
        body = json.dumps({"lines": [{"sku": self.place.sku, "quantity": 1}]})
        answer = self.ask("/v1/sales", token, method="POST", body=body, headers=headers)
        return "" if answer.status == 200 else answer.json["reason"]


@contextlib.contextmanager
def running(own, place, token):
    agent = Agent(own, place, token)
    agent.start()
    try:
        yield agent
        agent.stop()
    finally:
        if agent.process.poll() is None:
            agent.process.kill()
            agent.process.wait()
        for one in agent.reserved:
            one.close()


def people(node, mine, theirs):
    """Tokens of the agent itself, of a till there, and of one elsewhere."""
    tokens = types.SimpleNamespace(agent=secrets.token_hex(16), ana=secrets.token_hex(16), eve=secrets.token_hex(16))
    grant(node, "the-agent", STORE, [mine.location], tokens.agent)
    grant(node, "ana", STORE, [mine.location], tokens.ana)
    grant(node, "eve", STORE, [theirs.location], tokens.eve)
    return tokens


@check
def a_till_shows_who_it_is_to_its_agent_also_while_that_is_cut_off(cluster):
    with closed(cluster, "tills") as own:
        node = own.leader()
        mine, theirs = places(node)
        tokens = people(node, mine, theirs)
        with running(own, mine, tokens.agent) as agent:
            eventually(lambda: agent.sell(tokens.ana) == "", 30, "ana sells")
            assert agent.sell() == agent.sell(tokens.eve) == "UNAUTHENTICATED"
            kept = agent.directory / "access.json"
            # What the agent hears counts at once; its disk follows.
            eventually(lambda: kept.exists() and '"ana"' in kept.read_text(), 10, "it is kept")
            assert kept.stat().st_mode & 0o777 == 0o600
            try:
                for other in own.nodes:
                    other.stop()
                assert agent.sell(tokens.ana) == "" and agent.sell() == "UNAUTHENTICATED"
                agent.stop()
                agent.start()
                assert agent.sell(tokens.ana) == "" and agent.sell() == "UNAUTHENTICATED"
                agent.stop()
                kept.write_text('{"version":1,"grants":')
                agent.start()
                assert agent.sell(tokens.ana) == agent.sell() == "NOT_READY"
                assert f"{kept} is damaged" in agent.log.read_text()
                # Whoever can read the agent's directory is let in all the same.
                status = subprocess.run(
                    [own.binary, "store", "status", "--http", f"127.0.0.1:{agent.http_port}",
                     "--token-file", str(agent.directory / "admin.token")], capture_output=True, text=True, timeout=20)
                assert status.returncode == 0 and mine.location in status.stdout, status
            finally:
                own.resume_all()
            eventually(lambda: agent.sell(tokens.ana) == "", 60, "the agent has heard again who may sell")
            eventually(lambda: '"ana"' in kept.read_text(), 10, "and has kept it")
            grant(own.leader(), "ana", 0)
            eventually(lambda: agent.sell(tokens.ana) == "UNAUTHENTICATED", 30, "what was taken away is taken there")


@check
def a_till_works_at_its_agent_over_grpc_as_at_a_node(cluster):
    with closed(cluster, "tills-grpc") as own:
        node = own.leader()
        mine, theirs = places(node)
        tokens = people(node, mine, theirs)
        grant(node, "anonymous", 4)
        with running(own, mine, tokens.agent) as agent, \
                grpc.insecure_channel(f"127.0.0.1:{agent.rpc_port}") as channel:
            ledger = ledger_pb2_grpc.LedgerServiceStub(channel)

            def reason(kind, token, /, **fields):
                """Why a command isn't done; empty when it is."""
                metadata = [("authorization", f"Bearer {token}")] if token else None
                try:
                    getattr(ledger, kind)(make(kind, **fields), timeout=TIMEOUT, metadata=metadata)
                except grpc.RpcError as error:
                    return taken_apart(error).reason
                return ""

            def one(place):
                return [line(place.sku, place.location, 1)]

            eventually(lambda: reason("Sell", tokens.ana, lines=one(mine)) == "", 30, "ana sells")
            assert reason("Sell", None, lines=one(mine)) == "ROLE"
            # The agent would forward this under its own name.
            assert reason("Release", None, reservation_id=mine.hold) == "UNAUTHENTICATED"
            assert reason("Sell", tokens.eve, lines=one(mine)) == "UNAUTHENTICATED"
            assert reason("Sell", tokens.ana, lines=one(theirs)) == "STORE_SCOPE"
            assert reason("UpsertItem", tokens.ana, sku="x", title="x", state=1) == "ROLE"
            # An order that has just come is handed over: the agent needn't know it to send on what isn't its own.
            order = new_id()
            assert reason("Reserve", tokens.ana, reservation_id=order, ttl_ms=600_000, lines=one(mine),
                          owner=types_pb2.Owner(kind=1, reference="ada")) == ""
            assert reason("Confirm", tokens.ana, reservation_id=order) == ""
            eventually(lambda: reason("Fulfill", tokens.ana, reservation_id=order) == "", 10, "it is handed over")

            def read(method, **fields):
                return getattr(reads_pb2_grpc.StockServiceStub(channel), method)(
                    getattr(reads_pb2, f"{method}Request")(**fields), timeout=TIMEOUT,
                    metadata=[("authorization", f"Bearer {tokens.ana}")])

            def on_hand():
                return read("GetStockLevel", sku=mine.sku, location_id=mine.location).level.on_hand

            def titles():
                return [item.title for item in read("BatchGetItems", skus=[mine.sku, "none"]).items]

            before = on_hand()
            assert reason("Receive", tokens.ana, lines=one(mine)) == ""
            assert on_hand() == before + 1
            for sku, place, why in (("none", mine, "ITEM_NOT_FOUND"), ("none", theirs, "ITEM_NOT_FOUND"), (mine.sku, theirs, "NO_QUORUM")):
                assert failing(lambda: read("GetStockLevel", sku=sku, location_id=place.location)).reason == why
            ask(node, "UpsertItem", sku=mine.sku, title="Edited", state=1)
            eventually(lambda: titles() == ["Edited"], 10, "the agent has fetched the edit")

        access = access_pb2_grpc.AccessServiceStub(node.channel)
        told = access.ListStoreAccess(access_pb2.ListStoreAccessRequest(location_id=mine.location), timeout=TIMEOUT)
        assert {one.name: len(one.token_digests) for one in told.grants} == {
            "ana": 1, "anonymous": 0, "the-agent": 1}, told
