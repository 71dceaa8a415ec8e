"""With default settings, the first grant closes nodes and agents, and nothing is open beyond loopback."""
import json
import os
import queue
import secrets
import sqlite3
import subprocess
import types

from estoque.v1 import commands_pb2
from checks.access import grant, in_batch, places
from checks.apart import Folders, apart
from checks.asking import failing, new_id
from checks.cluster import listens, reserve_ports
from checks.http_reads import http_ask
from checks.parity import bearer, with_roles
from checks.harness import check, eventually
from checks.store_agent import StoreAgent

ADMIN, STORE = 1, 3


def estoque(cluster, *words, token=""):
    return subprocess.run([cluster.binary, *map(str, words)], env={**os.environ, "ESTOQUE_TOKEN": token},
                          capture_output=True, text=True, timeout=60)


def status(server, path="/v1/locations", token=None, **headers):
    return http_ask(server, path, headers={**bearer(token), **headers}).status


def kill(node):
    node.process.kill()
    node.process.wait()
    node.channel.close()


@check
def the_first_grant_closes_a_running_node_but_not_to_its_maker_and_for_good(cluster):
    with cluster.alone("first-grant") as node:
        def access(*words, token=""):
            return estoque(cluster, "access", *words, "--node", f"127.0.0.1:{node.rpc_port}", "--output", "json", token=token)

        def new_token(*flags):
            return json.loads(access("grant", "eva", "--role", "manager", "--token", *flags, token=ana).stdout)["token"]

        mine, _ = places(node)
        requests = queue.SimpleQueue()
        session = node.ledger.Session(iter(requests.get, None), timeout=120)

        def sell_in_session():
            requests.put(commands_pb2.SessionRequest(commands=[commands_pb2.TaggedCommand(tag=1, command=in_batch(mine))]))
            return next(session).answers[0].problem.reason

        for flags in (("--role", "manager", "--token"), ("--role", "admin")):
            assert "lock you out" in access("grant", "ana", *flags).stdout
        assert sell_in_session() == "" and status(node) == 200

        first = access("grant", "ana", "--role", "admin", "--token")
        ana = json.loads(first.stdout)["token"]
        assert "grant anonymous --role channel" in first.stderr, first
        assert sell_in_session() == failing(node.digest).reason == "UNAUTHENTICATED"
        requests.put(None)
        assert (status(node), status(node, "/v1/orders", ana)) == (401, 200)

        lost, second, third = new_token(), new_token(), new_token("--rotate")
        assert [status(node, token=token) for token in (lost, second, third)] == [401, 200, 200]

        for name in ("eva", "ana"):
            assert access("revoke", name, token=ana).returncode == 0
        assert status(node) == 401
        node.process.terminate()
        node.process.wait()
        node.channel.close()
        node.start(cluster.binary, f"first-grant=127.0.0.1:{node.peer_port}")
        eventually(lambda: listens(node.http_port) and status(node, "/readyz/write") == 200, 30, "the node runs again")
        local = (node.directory / node.name / "admin.token").read_text().strip()
        assert (status(node), status(node, token=local)) == (401, 200)


@check
def open_addresses_refuse_a_foreign_host_until_a_first_grant_over_http_closes_them(cluster):
    with reserve_ports(1)[0] as reserved:
        staff = types.SimpleNamespace(http_port=reserved.getsockname()[1])
        with cluster.alone("hosts", "--staff-address", f"127.0.0.1:{staff.http_port}", "--host-names", "Shop.example") as node:
            def grant_by_http(key, signed_in=None, **body):
                headers = {"content-type": "application/json", "idempotency-key": key, **bearer(signed_in)}
                return http_ask(staff, "/v1/access:grant", "POST", json.dumps({"name": "ana", **body}), headers)

            eventually(lambda: listens(staff.http_port) and listens(node.http_port), 30, "both addresses answer")
            for server in (node, staff):
                for host in ("other.example:80", "127.0.0.1.other.example", "shop.example.other.example"):
                    assert http_ask(server, "/v1/locations", headers={"Host": host}).json["reason"] == "HOST_UNKNOWN", host
                for host in ("shop.EXAMPLE:80", "localhost", "192.0.2.1:80", "[::1]:80"):
                    assert status(server, Host=host) == 200, host

            old, new, key = secrets.token_hex(16), secrets.token_hex(16), new_id()
            assert grant_by_http(new_id(), role="reader", token=old).status == 400
            assert "anonymous" in grant_by_http(key, role="admin", token=old).json["note"]
            assert grant_by_http(key, old, role="admin", token=old).json["replayed"]
            assert "note" not in grant_by_http(new_id(), old, role="admin", token=new, rotate=True).json
            for server in (node, staff):
                assert [status(server, token=token, Host="other.example") for token in (None, old, new)] == [401, 200, 200]


@check
def a_node_stays_closed_while_the_first_grant_is_only_in_its_log(cluster):
    with apart(cluster) as own:
        node, token = own.leader(), secrets.token_hex(16)
        database = node.directory / node.name / "ledger.sqlite"
        eventually(lambda: node.status().stored_position == node.status().commit_position, 10, "the database is current")
        # While this transaction lasts, the node can't write the grant to its database.
        lock = sqlite3.connect(f"file:{database}?mode=rw", uri=True)
        lock.execute("BEGIN IMMEDIATE")
        grant(node, "ana", ADMIN, token=token)
        for member in own.nodes:
            kill(member)
        lock.close()

        node.start(own.binary, own.members)
        eventually(lambda: listens(node.http_port), 30, "the node runs without a quorum")
        assert http_ask(node, "/v1/locations").json["reason"] == "NOT_READY"
        for member in own.nodes:
            if member is not node:
                member.start(own.binary, own.members)
        eventually(lambda: status(node, token=token) == 200, 30, "the grant is applied")
        assert status(node) == 401
        eventually(lambda: all(listens(member.http_port) and status(member, token=token) == 200 for member in own.nodes), 30, "all run")


@check
def an_agent_follows_its_cluster_into_roles_and_remembers_that_offline(cluster):
    with cluster.alone("followed") as node:
        mine, _ = places(node)
        with StoreAgent(cluster, mine.location, ports=[node.rpc_port]) as agent:
            eventually(lambda: status(agent, "/v1/pickups") == 200, 30, "the agent is open")
            assert status(agent, "/v1/pickups", Host="other.example") == 403
            grant(node, "ana", ADMIN, token=secrets.token_hex(16))
            eventually((agent.data / "access.json").exists, 30, "the agent has noticed the roles")
            assert status(agent, "/v1/pickups") == 401
            node.process.kill()
            agent.kill()
            agent.start()
            assert status(agent, "/v1/pickups") == 401


@check
def an_agent_of_a_cluster_with_roles_is_never_open(cluster):
    with with_roles(cluster, "agent-roles") as (node, admin):
        mine, _ = places(admin)
        token, file = secrets.token_hex(16), node.directory / "agent-roles.token"
        file.write_text(token)
        grant(admin, "agent", STORE, [mine.location], token)
        agent = StoreAgent(cluster, mine.location, ports=[node.rpc_port])
        agent.command += ["--token-file", file]
        with agent:
            assert status(agent, "/v1/pickups") in (401, 503)
            eventually(lambda: status(agent, "/v1/pickups", token) == 200, 30, "the agent knows its tills")
            assert status(agent, "/v1/pickups") == 401
            node.process.kill()
            agent.kill()
            (agent.data / "access.json").unlink(missing_ok=True)
            agent.start()
            assert status(agent, "/v1/pickups") == 503


@check
def beyond_loopback_a_node_needs_tls_and_roles_or_an_explicit_choice(cluster):
    folders = Folders(cluster, "beyond")
    folders.run("node", "a", "--host", "localhost", "--authority", "ca", "--to", "a")
    tls, roles = ("--certificates", folders.directory / "a"), ("--access", "roles")
    local = {"--peer-listen": "127.0.0.1:1", "--rpc-address": "127.0.0.1:2",
             "--http-address": "127.0.0.1:3", "--staff-address": "127.0.0.1:4"}

    def check_config(exposed, *flags):
        addresses = [word for pair in {**local, exposed: "0.0.0.0:5"}.items() for word in pair]
        return estoque(cluster, "node", "check-config", "--id", "a", "--data", "a", "--members", "a=127.0.0.1:1",
                       "--peer-address", "127.0.0.1:1", *addresses, *flags)

    for exposed, flags in [*((flag, ()) for flag in local), ("--rpc-address", tls), ("--rpc-address", roles)]:
        refused = check_config(exposed, *flags)
        assert refused.returncode == 2, refused
        assert all(words in refused.stderr for words in ("0.0.0.0:5", "--certificates FOLDER --access roles", "--access open")), refused
    for flags in ((*tls, *roles), ("--access", "open")):
        assert check_config("--rpc-address", *flags).returncode == 0, flags
