"""What the commands share: options, loads, and Markdown tables in the form that the README uses."""
import argparse
import json
import math
import pathlib
import re
import statistics
import subprocess
import sys
from collections.abc import Sequence
from typing import NamedTuple

from local_cluster import Cluster, built, load_generator


class HelpFormatter(argparse.RawDescriptionHelpFormatter, argparse.ArgumentDefaultsHelpFormatter):
    pass


def option_parser(description: str | None) -> argparse.ArgumentParser:
    # An abbreviation could swallow an option that is meant for a load generator.
    return argparse.ArgumentParser(
        prog=f"Benchmarks/run {pathlib.Path(sys.argv[0]).name}", description=description, formatter_class=HelpFormatter, allow_abbrev=False)


def row(*cells: object) -> None:
    print("| " + " | ".join(map(str, cells)) + " |", flush=True)


def header(*titles: str) -> None:
    print()
    row(*titles)
    print("|---" * len(titles) + "|", flush=True)


def figure(value: float) -> str:
    """Rounds to three significant digits, or to two below 100."""
    return f"{float(f'{value:.3g}'):,.0f}" if value >= 99.5 else f"{value:.2g}"


def percentile(values: Sequence[float], percent: int) -> float:
    return sorted(values)[math.ceil(len(values) * percent / 100) - 1]


def spread(ratios: Sequence[float]) -> str:
    return f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"


class Load(NamedTuple):
    """A row of the peers' table. `callers` is the number of connections for other servers, which have no batches."""

    name: str
    flags: str
    callers: int | None


LOADS = [
    Load("1, unary", "--mode unary --clients 1", 1),
    Load("64, unary, a connection each", "--mode unary --clients 64 --connections 64", 64),
    Load("64, unary", "--mode unary --clients 64", 64),
    Load("64, session", "--mode session --clients 64", 64),
    Load("64, session, one hot item", "--mode session --clients 64 --hot", 64),
    Load("256, session", "--mode session --clients 256", 256),
    Load("batches of 64, 4 in flight", "--mode batch --batch 64 --clients 4", None),
    Load("batches of 1,000, 2 in flight", "--mode batch --batch 1000 --clients 2", None),
]


def bench(program: str, load: Load, seconds: int, *flags: str) -> dict[str, float]:
    """Runs `estoque bench` on a new cluster, and exits if its books do not balance."""
    done = subprocess.run(
        [built(program), "bench", "--duration", f"{seconds}s", "--output", "json", *load.flags.split(), *flags],
        capture_output=True, text=True, timeout=seconds + 300)
    if done.returncode:
        sys.exit(f"{program}, {load.name}: {done.stdout}{done.stderr}")
    return json.loads(done.stdout)


def returning_stores(cluster: Cluster, *flags: object) -> dict[str, float]:
    """Runs FactBench, and exits if a stock level is not what the facts leave."""
    leader = cluster.leader()
    # FactBench sends the timed sales to the first node.
    nodes = cluster.rpc(sorted(cluster.members, key=lambda name: name != leader))
    done = subprocess.run([load_generator("FactBench"), "--node", nodes, *map(str, flags)], stdout=subprocess.PIPE, text=True, timeout=900)
    if done.returncode:
        sys.exit(f"FactBench failed: {done.stdout}")
    return json.loads(done.stdout)


def wrk(url: str, connections: int, seconds: int) -> float:
    """Returns the requests a second, and exits if a response was an error."""
    report = subprocess.check_output(["wrk", "-t1", f"-c{connections}", f"-d{seconds}s", url], text=True, timeout=seconds + 30)
    rate = re.search(r"Requests/sec: +([0-9.]+)", report)
    if not rate or "Non-2xx" in report:
        sys.exit(f"wrk: {report}")
    return float(rate[1])
