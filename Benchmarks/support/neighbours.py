"""Other servers on loopback that do the work of a cluster, for comparison. Those that write have three replicas each."""
import contextlib
import csv
import glob
import math
import os
import pathlib
import re
import shutil
import socket
import subprocess
import tempfile

from local_cluster import Cluster, free_ports


def output(*words, **options):
    return subprocess.run(list(map(str, words)), check=True, capture_output=True, text=True, timeout=300, **options).stdout


@contextlib.contextmanager
def serving(port, *words, **options):
    def listens():
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    process = subprocess.Popen(list(map(str, words)), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, **options)
    try:
        Cluster.wait(listens, f"{words[0]} listens")
        yield process
    finally:
        process.terminate()
        process.wait(60)


def compiled(name, directory):
    output("clang", "-O2", pathlib.Path(__file__).with_name(f"{name}.c"), "-o", f"{directory}/{name}")
    return f"{directory}/{name}"


def redis_benchmark(port, callers, seconds, *words):
    def run(count):
        [row] = csv.DictReader(output("redis-benchmark", "-p", port, "-c", callers, "-n", count, "--csv", *words).splitlines())
        return float(row["rps"]), float(row["p50_latency_ms"]), float(row["p99_latency_ms"])

    # redis-benchmark takes a count, not a time.
    return run(round(seconds * run(2_000 + 200 * callers)[0]))


class Redis:
    """A primary and two replicas with `appendfsync always`. A reservation is a script followed by `WAIT 1 0`.

    WAIT promises only that a replica has received the write, but a replica syncs before it sends its reply. WAITAOF
    promises the sync, and would make an unfair comparison: it waits for a report that replicas send once a second.
    """
    IS_THERE = bool(shutil.which("redis-server") and shutil.which("clang"))
    SCRIPT = """
        if tonumber(redis.call('HGET', KEYS[1], 'reserved') or 0) >= 100000000 then return 0 end
        redis.call('HINCRBY', KEYS[1], 'reserved', 1)
        local id = redis.call('INCR', 'last')
        redis.call('HSET', 'reservation:' .. id, 'level', KEYS[1], 'units', 1, 'state', 'held')
        return id"""

    @staticmethod
    @contextlib.contextmanager
    def node(port, *settings):
        with tempfile.TemporaryDirectory() as directory, serving(
                port, "redis-server", "--bind", "127.0.0.1", "--dir", directory, "--save", "",
                "--appendonly", "yes", "--appendfsync", "always", *settings):
            yield

    @classmethod
    def measure(cls, callers, seconds, levels, depth=1):
        """Each connection serves `depth` callers, who send their scripts and one WAIT together."""
        primary, *replicas = free_ports(3)

        def have_copied():
            states = (output("redis-cli", "-p", port, "INFO") for port in replicas)
            return all("master_link_status:up" in state and "aof_rewrite_in_progress:0" in state for state in states)

        with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
            stack.enter_context(cls.node(primary, "--port", primary, "--repl-diskless-sync", "no"))
            for port in replicas:
                stack.enter_context(cls.node(port, "--port", port, "--replicaof", "127.0.0.1", primary))
            Cluster.wait(have_copied, "the replicas")
            script = output("redis-cli", "-p", primary, "SCRIPT", "LOAD", cls.SCRIPT).strip()
            told = output(compiled("waiting_callers", directory), primary, callers // depth, seconds, levels, "redis", script, depth)
            return tuple(map(float, told.split()))

    @classmethod
    def read(cls, callers, seconds, items, value, count):
        """Reads `count` random items with each request, from one server that has the value for every item."""
        [port] = free_ports(1)
        with cls.node(port, "--port", port, "--appendonly", "no"):
            fill = "for n = 0, ARGV[1] - 1 do redis.call('SET', string.format('item:%012d', n), ARGV[2]) end"
            output("redis-cli", "-e", "-p", port, "EVAL", fill, 0, items, value)
            keys = ["item:__rand_int__"] * count
            return redis_benchmark(port, callers, seconds, "-r", items, "GET" if count == 1 else "MGET", *keys)


class BareReplicas:
    """What the machine allows three durable replicas that do nothing else; see bare_replicas.c."""
    IS_THERE = bool(shutil.which("redis-benchmark") and shutil.which("clang"))

    @staticmethod
    def measure(callers, seconds, levels):
        [port] = free_ports(1)
        with tempfile.TemporaryDirectory() as directory:
            with serving(port, compiled("bare_replicas", directory), port, directory):
                return redis_benchmark(port, callers, seconds, "ECHO", "x" * 64)


class PostgreSQL:
    """A primary and two standbys, of which one has synced before the answer; a reservation is one statement."""
    BIN = max(glob.glob("/usr/lib/postgresql/*/bin/postgres"), default="").removesuffix("postgres")
    IS_THERE = bool(BIN)
    SCHEMA = """
        CREATE TABLE level AS SELECT id, 100000000::bigint AS on_hand, 0::bigint AS reserved FROM generate_series(1, {levels}) id;
        ALTER TABLE level ADD PRIMARY KEY (id);
        CREATE TABLE reservation (id uuid PRIMARY KEY, level int, units int, expires timestamptz);"""
    RESERVE = """
        WITH taken AS (UPDATE level SET reserved = reserved + 1 WHERE id = :level AND reserved < on_hand RETURNING id)
        INSERT INTO reservation SELECT gen_random_uuid(), id, 1, now() + interval '10 minutes' FROM taken;"""

    @classmethod
    def measure(cls, callers, seconds, levels):
        with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
            options = {"cwd": directory, "env": os.environ | {"HOME": directory, "PGSSLMODE": "disable"}}
            # It refuses to run as root.
            if os.geteuid() == 0:
                options["user"] = "postgres"
                shutil.chown(directory, "postgres")
            ports = free_ports(3)
            primary = ("-h", "127.0.0.1", "-p", ports[0], "-U", "bench")

            def start(name, port):
                stack.enter_context(serving(
                    port, cls.BIN + "postgres", "-D", name, "-h", "127.0.0.1", "-p", port, "-k", "", "-N", 300,
                    "-B", "512MB", "-c", "synchronous_standby_names=ANY 1 (a, b)", "-c", f"cluster_name={name}", **options))

            output(cls.BIN + "initdb", "-D", "primary", "-U", "bench", "-A", "trust", **options)
            start("primary", ports[0])
            Cluster.wait(lambda: not subprocess.run([cls.BIN + "pg_isready", "-q", *map(str, primary)]).returncode, "the primary")
            for name, port in zip("ab", ports[1:]):
                output(cls.BIN + "pg_basebackup", *primary, "-D", name, "-R", "-c", "fast", **options)
                start(name, port)
            output(cls.BIN + "psql", *primary, "-c", cls.SCHEMA.format(levels=levels), "postgres", **options)
            pathlib.Path(directory, "reserve.sql").write_text(f"\\set level random(1, {levels})\n{cls.RESERVE}")
            bench = (cls.BIN + "pgbench", *primary, "-n", "-M", "prepared", "-f", "reserve.sql", "-c", callers)
            # Its time runs while it connects; then it warms up for one at least, as Estoque's load does.
            connecting = float(re.search(r"connection time = ([0-9.]+)", output(*bench, "-t", 1, "postgres", **options))[1]) / 1_000
            output(*bench, "-T", math.ceil(2 * connecting) + 1 + seconds, "--log", "postgres", **options)
            [log] = pathlib.Path(directory).glob("pgbench_log.*")
            return cls.figures(log, seconds)

    @staticmethod
    def figures(log, seconds):
        """Of the transactions that began in the last seconds of pgbench's log."""
        rows = [list(map(int, line.split())) for line in log.read_text().splitlines()]
        begun = [(second + (micros - took) / 1e6, took / 1_000) for _, _, took, _, second, micros in rows]
        start = max(begun)[0] - seconds
        assert min(begun)[0] < start, "connecting took too long"
        times = sorted(took for at, took in begun if at > start)
        return len(times) / seconds, times[len(times) // 2], times[len(times) * 99 // 100]


class Nginx:
    """Two workers that send a file."""
    IS_THERE = bool(shutil.which("nginx"))

    @staticmethod
    @contextlib.contextmanager
    def sending(body):
        [port] = free_ports(1)
        with tempfile.TemporaryDirectory() as directory:
            os.chmod(directory, 0o755)
            pathlib.Path(directory, "page.json").write_bytes(body)
            paths = "".join(f"{kind}_temp_path {directory}/{kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
            pathlib.Path(directory, "nginx.conf").write_text(f"""
                daemon off; worker_processes 2; pid {directory}/pid; events {{}}
                http {{ access_log off; open_file_cache max=10; keepalive_requests 100000000; {paths}
                        server {{ listen 127.0.0.1:{port}; root {directory}; }} }}""")
            with serving(port, "nginx", "-e", "stderr", "-c", f"{directory}/nginx.conf"):
                yield f"http://127.0.0.1:{port}/page.json"
