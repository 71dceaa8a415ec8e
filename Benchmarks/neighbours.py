"""Other servers on loopback that do what a cluster does, as yardsticks: Debian's redis-server, postgresql and nginx.

Where `tls` is given it is the folder of a node's certificates, and every connection has TLS.
"""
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

LEVELS = 10_000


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
        yield
    finally:
        process.terminate()
        process.wait(60)


def ask_as_redis(port, callers, seconds, *words):
    def run(count, connecting=0):
        [row] = csv.DictReader(output("redis-benchmark", "-p", port, "-c", callers, "-n", count, "--csv", *words).splitlines())
        return count / (count / float(row["rps"]) - connecting), float(row["p50_latency_ms"]), float(row["p99_latency_ms"])

    # Its clock runs during the handshakes of TLS.
    connecting = callers / run(callers)[0] if "--tls" in words and callers > 1 else 0
    # It takes a count, not a time.
    return run(round(seconds * run(2_000 + 200 * callers, connecting)[0]), connecting)


class Redis:
    """One node that syncs before it answers; a reservation is a script."""
    IS_THERE = bool(shutil.which("redis-server"))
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
    def measure(cls, callers, seconds, is_hot, tls):
        [port] = free_ports(1)
        listening = ("--port", 0, "--tls-port", port, "--tls-auth-clients", "no", "--tls-cert-file", f"{tls}/certificate.pem",
                     "--tls-key-file", f"{tls}/key.pem") if tls else ("--port", port)
        trust = ("--tls", "--cacert", f"{tls}/authority.pem") if tls else ()
        with cls.node(port, *listening):
            script = output("redis-cli", "-p", port, *trust, "SCRIPT", "LOAD", cls.SCRIPT).strip()
            return ask_as_redis(port, callers, seconds, *trust, "-r", 1 if is_hot else LEVELS, "EVALSHA", script, 1, "level:__rand_int__")


def compiled(name, directory):
    output("clang", "-O2", pathlib.Path(__file__).with_name(f"{name}.c"), "-o", f"{directory}/{name}")
    return f"{directory}/{name}"


class ThreeRedis(Redis):
    """The same with two replicas that sync too, of which a caller waits for one. Nobody would take the primary's place."""
    IS_THERE = Redis.IS_THERE and bool(shutil.which("clang"))

    @classmethod
    def measure(cls, callers, seconds, is_hot, tls):
        assert not tls, "its callers have none"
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
            told = output(compiled("waiting_callers", directory), primary, callers, seconds, script, 1 if is_hot else LEVELS)
            return tuple(map(float, told.split()))


class BareReplicas:
    """What the machine allows three durable replicas that do nothing else; see bare_replicas.c."""
    IS_THERE = bool(shutil.which("redis-benchmark") and shutil.which("clang"))

    @staticmethod
    def measure(callers, seconds, is_hot, tls):
        assert not tls, "they have none"
        [port] = free_ports(1)
        with tempfile.TemporaryDirectory() as directory:
            with serving(port, compiled("bare_replicas", directory), port, directory):
                return ask_as_redis(port, callers, seconds, "ECHO", "x" * 64)


class PostgreSQL:
    """A primary and two standbys, of which one has synced before the answer; a reservation is one statement."""
    BIN = max(glob.glob("/usr/lib/postgresql/*/bin/postgres"), default="").removesuffix("postgres")
    IS_THERE = bool(BIN)
    SCHEMA = f"""
        CREATE TABLE level AS SELECT id, 100000000::bigint AS on_hand, 0::bigint AS reserved FROM generate_series(1, {LEVELS}) id;
        ALTER TABLE level ADD PRIMARY KEY (id);
        CREATE TABLE reservation (id uuid PRIMARY KEY, level int, units int, expires timestamptz);"""
    RESERVE = """
        WITH taken AS (UPDATE level SET reserved = reserved + 1 WHERE id = :level AND reserved < on_hand RETURNING id)
        INSERT INTO reservation SELECT gen_random_uuid(), id, 1, now() + interval '10 minutes' FROM taken;"""

    @classmethod
    def measure(cls, callers, seconds, is_hot, tls):
        with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
            options = {"cwd": directory, "env": os.environ | {"HOME": directory, "PGSSLMODE": "require" if tls else "disable"}}
            # It refuses to run as root.
            if os.geteuid() == 0:
                options["user"] = "postgres"
                shutil.chown(directory, "postgres")
            ports = free_ports(3)
            primary = ("-h", "127.0.0.1", "-p", ports[0], "-U", "bench")

            def start(name, port):
                stack.enter_context(serving(
                    port, cls.BIN + "postgres", "-D", name, "-h", "127.0.0.1", "-p", port, "-k", "", "-N", 300,
                    "-B", "512MB", "-c", "synchronous_standby_names=ANY 1 (a, b)", "-c", f"cluster_name={name}",
                    "-c", f"ssl={bool(tls)}", **options))

            output(cls.BIN + "initdb", "-D", "primary", "-U", "bench", "-A", "trust", **options)
            for ours, theirs in (("certificate.pem", "server.crt"), ("key.pem", "server.key")) if tls else ():
                shutil.chown(shutil.copy(f"{tls}/{ours}", f"{directory}/primary/{theirs}"), os.stat(directory).st_uid)
            start("primary", ports[0])
            Cluster.wait(lambda: not subprocess.run([cls.BIN + "pg_isready", "-q", *map(str, primary)]).returncode, "the primary")
            for name, port in zip("ab", ports[1:]):
                output(cls.BIN + "pg_basebackup", *primary, "-D", name, "-R", "-c", "fast", **options)
                start(name, port)
            output(cls.BIN + "psql", *primary, "-c", cls.SCHEMA, "postgres", **options)
            pathlib.Path(directory, "reserve.sql").write_text(f"\\set level random(1, {1 if is_hot else LEVELS})\n{cls.RESERVE}")
            bench = (cls.BIN + "pgbench", *primary, "-n", "-M", "prepared", "-f", "reserve.sql", "-c", callers)
            # Its time runs while it connects, for seconds with TLS; then it warms up for one at least, as Estoque's load does.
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
    def sending(body, tls):
        [port] = free_ports(1)
        secure = f"ssl; ssl_protocols TLSv1.3; ssl_certificate {tls}/certificate.pem; ssl_certificate_key {tls}/key.pem" if tls else ""
        with tempfile.TemporaryDirectory() as directory:
            os.chmod(directory, 0o755)
            pathlib.Path(directory, "page.json").write_bytes(body)
            paths = "".join(f"{kind}_temp_path {directory}/{kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
            pathlib.Path(directory, "nginx.conf").write_text(f"""
                daemon off; worker_processes 2; pid {directory}/pid; events {{}}
                http {{ access_log off; open_file_cache max=10; keepalive_requests 100000000; {paths}
                        server {{ listen 127.0.0.1:{port} {secure}; root {directory}; }} }}""")
            with serving(port, "nginx", "-e", "stderr", "-c", f"{directory}/nginx.conf"):
                yield f"{'https' if tls else 'http'}://127.0.0.1:{port}/page.json"
