"""The metrics, and what is built on them: the alert rules and the dashboard."""
import json
import os
import pathlib
import re
import shutil
import subprocess

from checks.asking import ask, level, line, new_id, refused, reserve, stocked
from checks.feed import Stream, known
from checks.http_reads import http_ask
from checks.harness import check, eventually, missing
import grpc

MONITORING = pathlib.Path(__file__).resolve().parents[3] / "cluster" / "monitoring"
NAME = re.compile(r"\bestoque_[a-z0-9_]+\b")


def exposition(node):
    answer = http_ask(node.staff, "/metrics")
    assert answer.status == 200 and answer.headers["content-type"].startswith("text/plain; version=0.0.4")
    return answer.body.decode()


def samples(text):
    """Values by name with labels, as they are printed."""
    values = {}
    for entry in text.splitlines():
        if not entry.startswith("#"):
            name, _, value = entry.rpartition(" ")
            assert name not in values, f"{name} comes twice"
            values[name] = float(value.replace("+Inf", "inf"))
    return values


def promtool():
    """The program, without which the rest of the check is skipped; PROMTOOL names another."""
    return os.environ.get("PROMTOOL") or shutil.which("promtool") or missing("promtool is not installed")


def exercised(cluster):
    """A node whose every kind of metric has something to tell."""
    leader = cluster.leader()
    sku, location = stocked(leader, 10)
    hold = reserve(leader, sku, location, 2)
    ask(leader, "Confirm", reservation_id=hold.reservation_id)
    refused(leader, "Sell", "INSUFFICIENT_STOCK", grpc.StatusCode.FAILED_PRECONDITION,
            lines=[line(sku, location, 1000)])
    position = ask(leader, "Sell", lines=[line(sku, location, 1)]).position
    known(leader, position)
    with Stream(leader, {"sku": sku}) as stream:
        stream.changes(1)
        http_ask(leader, f"/v1/items/{sku}")
    return leader


@check
def metrics_named_in_rules_and_dashboard_exist(cluster):
    text = exposition(exercised(cluster))
    known_names = {name.partition("{")[0] for name in samples(text)}
    dashboard = json.loads((MONITORING / "dashboard.json").read_text())
    expressions = [t["expr"] for panel in dashboard["panels"] for t in panel.get("targets", [])]
    rules = (MONITORING / "alerts.yml").read_text()
    expressions += [entry for entry in re.findall(r"(?<=expr: )(?:\|\n(?: {10,}.*\n)+|.*)", rules)]
    assert len(expressions) > 50, len(expressions)
    named = {name for expression in expressions for name in NAME.findall(expression)}
    # They come with certificates, roles, archives and backups, whose checks ask for them.
    missing = sorted(named - known_names - {"estoque_certificate_expiry_timestamp_seconds", "estoque_archive_lag_seconds",
                                            "estoque_archive_gaps_total", "estoque_backup_timestamp_seconds",
                                            "estoque_access_denied_total", "estoque_certificate_renewal_rejected",
                                            "estoque_backup_volumes_missing"})
    assert not missing, missing
    # And each rule is tried: by a name of its own among those that must fire.
    tried = (MONITORING / "alerts_test.yml").read_text()
    for alert in re.findall(r"- alert: (\w+)", rules):
        assert f"name: {alert} fires" in tried and f"alertname: {alert}, eval_time" in tried, alert


@check
def metrics_have_help_a_type_and_base_units(cluster):
    text = exposition(exercised(cluster))
    types = dict(re.findall(r"^# TYPE (\S+) (\S+)$", text, re.M))
    helps = dict(re.findall(r"^# HELP (\S+) (.+)$", text, re.M))
    for name in samples(text):
        family = name.partition("{")[0]
        base = re.sub(r"_(bucket|sum|count)$", "", family)
        kind = types.get(family) or types[base]
        assert helps.get(family) or helps[base], family
        assert (kind == "counter") == family.endswith("_total"), (family, kind)
        assert not re.search(r"_(ms|milliseconds|kb|mib|percent)(_|$)", family), family
    # Parsers name a counter's family without `_total`.
    families = [name.removesuffix("_total") if kind == "counter" else name for name, kind in types.items()]
    assert len(families) == len(set(families)), sorted(name for name in families if families.count(name) > 1)
    done = subprocess.run([promtool(), "check", "metrics"], input=text, text=True, capture_output=True, timeout=30)
    assert done.returncode == 0 and not done.stderr and not done.stdout, done


@check
def metrics_alert_rules_pass_their_tests(cluster):
    done = subprocess.run([promtool(), "test", "rules", "alerts_test.yml"], cwd=MONITORING,
                          capture_output=True, text=True, timeout=60)
    assert done.returncode == 0, done.stdout + done.stderr


@check
def metrics_dashboard_and_scrape_example_are_valid(cluster):
    panels = json.loads((MONITORING / "dashboard.json").read_text())["panels"]
    expressions = [target["expr"] for panel in panels for target in panel.get("targets", [])]
    for name in ("backup_timestamp", "archive_lag", "archive_gaps", "volumes_missing", "access_denied"):
        assert any(f"estoque_{name}" in expression for expression in expressions), name
    folder = shutil.copytree(MONITORING, cluster.nodes[0].directory / "monitoring")
    (folder / "estoque").mkdir()
    for name in ("authority.pem", "token"):
        (folder / "estoque" / name).touch()
    rules = [{"record": f"panel{number}", "expr": expression}
             for number, expression in enumerate(expressions)]
    (folder / "panels.yml").write_text(json.dumps({"groups": [{"name": "panels", "rules": rules}]}))
    for arguments in (("config", "prometheus.yml"), ("rules", "panels.yml")):
        done = subprocess.run([promtool(), "check", *arguments], cwd=folder, capture_output=True, text=True, timeout=60)
        assert done.returncode == 0, done.stdout + done.stderr


@check
def metrics_count_what_was_applied_alike_on_every_node(cluster):
    leader = cluster.leader()
    tallies = ("estoque_reservations_", "estoque_commands_")

    def counted(node):
        return {k: v for k, v in samples(exposition(node)).items() if k.startswith(tallies)}

    sku, location = stocked(leader, 10)
    for node in cluster.nodes:
        # Whoever lags behind would count what came before.
        level(node, sku, location)

    def tick():
        return ask(leader, "Receive", lines=[line(sku, location, 1)])

    def counted_by_now(node):
        # A node prepares its numbers once in a while: those that know of a new command are no older than it.
        known_of = 'estoque_commands_total{kind="receive"}'
        older = counted(node)[known_of]
        tick()
        return eventually(lambda: (now := counted(node))[known_of] > older and now, 10,
                          f"{node.name} tells new numbers")
    before = {node.name: counted_by_now(node) for node in cluster.nodes}
    holds = [reserve(leader, sku, location, 2) for _ in range(3)]
    ask(leader, "Confirm", reservation_id=holds[0].reservation_id)
    ask(leader, "Release", reservation_id=holds[1].reservation_id)
    refused(leader, "Reserve", "INSUFFICIENT_STOCK", grpc.StatusCode.FAILED_PRECONDITION,
            reservation_id=new_id(), owner={"kind": 1, "reference": "c"}, ttl_ms=60_000,
            lines=[line(sku, location, 100)])
    reserve(leader, sku, location, 1, ttl_ms=1)
    expected = {
        'estoque_reservations_total{state="held"}': 4,
        'estoque_reservations_total{state="confirmed"}': 1,
        'estoque_reservations_total{state="released"}': 1,
        'estoque_reservations_total{state="expired"}': 1,
        'estoque_reservations_refused_total{reason="insufficient_stock"}': 1,
        'estoque_commands_refused_total{reason="insufficient_stock"}': 1,
        'estoque_commands_total{kind="reserve"}': 4,
    }

    def told(node):
        now = counted(node)
        more = {k: now[k] - before[node.name][k] for k in expected}
        # Holds of other checks may end meanwhile.
        ended = more.pop('estoque_reservations_total{state="expired"}')
        return ended >= 1 and all(more[k] == expected[k] for k in more)
    for node in cluster.nodes:
        eventually(lambda: told(node) or (tick() and False), 10, f"{node.name} counts the same")
