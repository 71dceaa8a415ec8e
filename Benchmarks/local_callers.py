"""Callers who go on asking a cluster, whatever becomes of it."""
import concurrent.futures
import json
import statistics
import time
import uuid

from local_store import ask

ITEMS = 100
READ = "/v1/availability?sku=item-1&consistency=linearizable"


def tell(step, **figures):
    print(json.dumps({"step": step, **figures}), flush=True)


def timed(node, method, path, body=None):
    """Whether a request by HTTP was served, and after how many milliseconds."""
    begun = time.monotonic()
    status, _ = ask(node["http"], method, path, body)
    return status < 300, (time.monotonic() - begun) * 1_000


def failures(results):
    return sum(not served for served, _ in results)


def hold(node):
    return timed(node, "POST", "/v1/holds", {"requestId": str(uuid.uuid4()), "cart": str(uuid.uuid4()),
                                             "lines": [{"sku": "item-2", "quantity": 1, "location": "online"}]})


def roles(cluster):
    leader = cluster.leader()
    return leader, next(name for name in cluster.members if name != leader)


def steadily(requests, count, meanwhile=lambda: None):
    """Makes each of the requests 50 times a second, answered or not; gives their results. After a quarter comes `meanwhile`."""
    with concurrent.futures.ThreadPoolExecutor(count * len(requests)) as pool:
        rounds = []
        for number in range(count):
            if number == count // 4:
                meanwhile()
            rounds.append([pool.submit(request) for request in requests])
            time.sleep(0.02)
    return [[future.result() for future in kind] for kind in zip(*rounds)]


def ask_beside(cluster, event, first=None):
    """Three kinds of callers go on for three seconds, early in which comes `event`; gives each kind's longest wait and failures."""
    node = cluster.nodes[roles(cluster)[1]]
    end = cluster.sales("--rate", 200, "--skus", ITEMS, "--seconds", 3, first=first)
    by_http = steadily([lambda: hold(node), lambda: timed(node, "GET", READ)], 100, event)
    sales = end()
    found = [(sales["longest"][0], sales["failures"][0]), *((max(took for _, took in one), failures(one)) for one in by_http)]
    return dict(zip(("sales of the Swift client", "holds by HTTP", "linearizable reads"), found))


def tell_waits(step, trials):
    for kind in trials[0]:
        waits, failed = zip(*(trial[kind] for trial in trials))
        tell(f"{step}: {kind}", longestWaitMedian=round(statistics.median(waits)), longestWait=round(max(waits)), failed=sum(failed))
