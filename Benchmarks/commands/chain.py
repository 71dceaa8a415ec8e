"""What the agents of many stores cost a cluster: the rate of sales beside them, CPU while they are idle, and recovery from a kill.

Each agent has a database, a thread and a connection, and all share one process.
"""
import statistics
import subprocess
import tempfile
import time

from command import figure, header, row
from local_cluster import Cluster

IDLE_SECONDS = 15


def sales_a_second(cluster: Cluster) -> float:
    return round(statistics.median(cluster.sales("--seconds", 2)()["perSecond"][0] for _ in range(5)))


def table(cluster: Cluster, counts: list[int]) -> None:
    """Compares each rate with those just before and after it, because the ledger grows and the machine's speed drifts."""
    header("connected agents", "sales a second", "of the rate without agents")
    before = sales_a_second(cluster)
    for count in counts:
        with cluster.agents(count):
            beside = sales_a_second(cluster)
        after = sales_a_second(cluster)
        row(figure(count), figure(beside), f"{2 * beside / (before + after):.2f}")
        before = after


def idle_cores(cluster: Cluster) -> float:
    """Returns the cores that the busiest node uses while nothing is sold."""
    before = {name: cluster.processor_seconds(name) for name in cluster.members}
    time.sleep(IDLE_SECONDS)
    return max(cluster.processor_seconds(name) - before[name] for name in cluster.members) / IDLE_SECONDS


def send_facts(agents: subprocess.Popen[str]) -> None:
    """Has every agent record a fact, and waits until the ledger has them all."""
    assert agents.stdin and agents.stdout
    agents.stdin.write("\n")
    assert agents.stdout.readline() == "told\n"


def kill(cluster: Cluster, agents: subprocess.Popen[str], is_leader: bool) -> None:
    leader = cluster.leader()
    others = [name for name in cluster.members if name != leader]
    victim, asked = (leader, others[0]) if is_leader else (others[0], leader)
    sales = cluster.sales("--rate", 200, "--seconds", 30, first=asked)
    time.sleep(10)
    cluster.stop(victim, kill=True)
    killed = time.monotonic()
    send_facts(agents)
    seconds = time.monotonic() - killed
    row("the leader" if is_leader else "a follower", f"{seconds:.1f}", figure(sales()["failures"][0]))
    cluster.start(victim)
    time.sleep(5)


def main(counts: list[int]) -> None:
    with tempfile.TemporaryDirectory() as directory, Cluster(directory) as cluster:
        cluster.stock(10)
        alone = idle_cores(cluster)
        table(cluster, counts)
        with cluster.agents(counts[-1]) as agents:
            time.sleep(10)
            cores = idle_cores(cluster)
            print(f"\nWith {counts[-1]:,} idle agents the busiest node uses {cores:.3f} of a core, and {alone:.3f} without any.")
            header("killed", "seconds until every store has sent a new fact", "failed sales")
            kill(cluster, agents, is_leader=False)
            kill(cluster, agents, is_leader=True)
        assert cluster.cluster("verify")["isWell"], "the ledger fails verification"
