"""A till and a web customer race for the last unit of an item, while the store's agent is killed or disconnected."""
import collections
import concurrent.futures
import contextlib
import http.client
import os
import random
import time

from checks.agents import has_told_all
from checks.apart import apart
from checks.asking import ask, line, new_id, new_item, new_location
from checks.backup import run
from checks.cluster import NO_VISITOR_LIMITS
from checks.http_reads import http_ask
from checks.recalls import availability, hold, node_flag
from checks.harness import check, eventually
from checks.store_agent import Link, StoreAgent, current_level

ROUNDS = int(os.environ.get("CLIENTS_RACES", "120"))
STORES = 4
# This many rounds run at once in a store, and share one fault.
ROUNDS_PER_FAULT = 10


def wins(delay, send, *arguments):
    """Sends a request after the delay, and repeats it with the same id until its outcome is known."""
    time.sleep(delay)
    request_id = new_id()

    def outcome():
        with contextlib.suppress(OSError, http.client.HTTPException):
            answer = send(*arguments, request_id=request_id)
            return answer if answer.status not in (429, 503, 504) else None

    answer = eventually(outcome, 90, "the request has an outcome")
    assert answer.status in (200, 201, 409), answer.body
    return answer.status != 409


def start_times(chance, recall_seconds):
    """Returns the delays of the web customer and the till. The till comes before, during or after the recall."""
    web = chance.uniform(0.5, 5)
    till = web + chance.uniform(-0.25, 1) * chance.choice((1, 2, 8))
    return web * recall_seconds, max(0, till) * recall_seconds


def race(cluster, node, agent, link, chance, rounds):
    """Runs concurrent rounds with one fault among them, checks the books, and returns the counts."""
    store = agent.location
    with concurrent.futures.ThreadPoolExecutor(rounds) as pool:
        probe, *skus = pool.map(new_item, [node] * (1 + rounds))
    ask(node, "Receive", lines=[line(sku, store, 1) for sku in (probe, *skus)])
    for sku in (probe, *skus):
        agent.wait_for_allotment(node, sku)
    # Delays are multiples of an undisturbed recall, so that the race is equally close on slow and fast machines.
    begun = time.monotonic()
    hold(node, probe, store, 1)
    recall_seconds = time.monotonic() - begun

    fault, begin, end = chance.choice((
        ("kills", agent.kill, agent.start), ("cut links", link.cut, link.restore), ("stalled links", link.stall, link.restore)))
    with concurrent.futures.ThreadPoolExecutor(2 * rounds) as pool:
        rivals = {}
        for sku in skus:
            web_delay, till_delay = start_times(chance, recall_seconds)
            rivals[sku] = (pool.submit(wins, web_delay, hold, chance.choice(cluster.nodes), sku, store, 1),
                           pool.submit(wins, till_delay, agent.sell, sku, 1))
        time.sleep(chance.uniform(0.5, 8) * recall_seconds)
        begin()
        # Some faults end before the recall's timeout of 1.5 s, and some after it.
        time.sleep(chance.uniform(0, 2.5))
        end()

    eventually(lambda: has_told_all(agent) and availability(node, skus[0], store)["connected"], 60, "the store has reported its sales")
    counts = collections.Counter([fault])
    for sku, futures in rivals.items():
        web, till = (future.result() for future in futures)
        assert not (web and till), f"the last unit of {sku} had two winners ({fault})"
        books = current_level(node, sku, store)
        assert (books.on_hand, books.reserved) == (1 - till, int(web)), (fault, web, till, books)
        assert availability(node, sku, store)["available"] == 1 - web - till, (fault, web, till, books)
        eventually(lambda sku=sku, till=till: http_ask(agent, f"/v1/items/{sku}").json["onHand"] == 1 - till, 30, "the till agrees")
        counts["web wins" if web else "till wins" if till else "without a winner"] += 1
    return counts


def race_in_store(cluster, number):
    node = cluster.nodes[number % len(cluster.nodes)]
    chance = random.Random(number)
    rounds = len(range(number, ROUNDS, STORES))
    counts = collections.Counter()
    with Link(node.rpc_port) as link, StoreAgent(cluster, new_location(node), ports=[link.port]) as agent:
        for done in range(0, rounds, ROUNDS_PER_FAULT):
            counts += race(cluster, node, agent, link, chance, min(ROUNDS_PER_FAULT, rounds - done))
    return counts


@check
def a_race_for_the_last_unit_never_has_two_winners(cluster):
    with apart(cluster, lambda node: NO_VISITOR_LIMITS, has_staff=True) as own, concurrent.futures.ThreadPoolExecutor(STORES) as pool:
        counts = sum(pool.map(race_in_store, [own] * STORES, range(STORES)), collections.Counter())
        print(f"{ROUNDS} races: " + ", ".join(f"{count} {name}" for name, count in sorted(counts.items())), flush=True)
        assert counts["web wins"] and counts["till wins"], counts
        assert http_ask(own.leader().staff, "/v1/conflicts?consistency=linearizable").json["conflicts"] == []
        assert run(own, "cluster", "verify", *node_flag(own))["isWell"]
