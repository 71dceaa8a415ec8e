"""An agent that doesn't get to the ledger says why."""
import subprocess

from checks.agents import agent
from checks.asking import ask, new_name
from checks.cluster import reserve_ports
from checks.http_reads import http_ask
from checks.harness import check, eventually


def cause(till):
    return http_ask(till, "/v1/status").json["cutOffBy"] or ""


def logs(data, *words):
    def has_line():
        return any(all(word in line for word in words) for line in data.with_suffix(".log").read_text().splitlines())
    # An agent pauses for up to 30 s between attempts.
    eventually(has_line, 45, f"a line with {words}")


@check
def an_agent_says_what_keeps_it_from_the_ledger_until_that_is_mended(cluster):
    location = new_name("loc")
    first, second = (cluster.nodes[0].directory / f"{location}-{name}" for name in ("first", "second"))
    with reserve_ports(1)[0] as nobody, agent(cluster, location, first, [nobody.getsockname()[1]]) as till:
        eventually(lambda: "Connection refused" in cause(till), 20, "the address is named")
        logs(first, " warning ", f"127.0.0.1:{nobody.getsockname()[1]}")
    with agent(cluster, location, first) as till:
        logs(first, " warning ", "LOCATION_NOT_FOUND", "--location")
        shown = subprocess.run([cluster.binary, "store", "status", "--http", f"127.0.0.1:{till.http_port}"],
                               capture_output=True, text=True, timeout=30).stdout
        assert f"there is no location {location}" in shown, shown
        ask(cluster.leader(), "UpsertLocation", location_id=location, name="Place", kind=1, state=1)
        logs(first, " notice ", "state=CONNECTED")
        assert cause(till) == ""
    with agent(cluster, location, second) as till:
        eventually(lambda: "--take-over" in cause(till), 20, "the other agent is named")
