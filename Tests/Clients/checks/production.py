"""The commands of docs/production.md as they are written, with loopback addresses and directories in place of servers."""
import contextlib
import os
import pathlib
import re
import signal
import subprocess

import yaml

from checks.harness import check
from checks.metrics import promtool

ROOT = pathlib.Path(__file__).parents[3]
MARK = "=== a command of the last step"


def script_and_outputs(page):
    """Returns all commands of the page as one script, and the output that the page shows for those at a prompt."""
    script, outputs = [], []
    for language, block in re.findall(r"^```(\w+)\n(.*?)^```", page, re.MULTILINE | re.DOTALL):
        if language == "sh":
            script.append(block)
            continue
        for command, output in re.findall(r"^\$ (.*)\n((?:[^$].*\n)*)", block, re.MULTILINE):
            script.append(f"echo '{MARK}'\n{command}")
            outputs.append(output)
    return "\n".join(script), outputs


def scrape_job(path):
    """Returns the settings of Prometheus's job for the nodes, and its targets."""
    job = next(job for job in yaml.safe_load(path.read_text())["scrape_configs"] if job["job_name"] == "estoque")
    return job, job.pop("static_configs")[0]["targets"]


@check
def going_to_production_works_as_written(cluster):
    work = cluster.nodes[0].directory
    machines = work / "production"
    # The ports are fixed, so each run has loopback addresses of its own.
    network = f"127.{1 + os.getpid() // 256 % 254}.{os.getpid() % 256}."
    hosts = [network + number for number in "123"]
    page = (ROOT / "docs/production.md").read_text()
    script, outputs = script_and_outputs(page.replace("10.0.0.", network).replace("/usr/share/doc/estoque/examples", f"{ROOT}/cluster"))
    environment = {
        "PATH": os.environ["PATH"], "SYSTEM_PATH": os.environ["PATH"], "SWIFT_BACKTRACE": "enable=no",
        "ESTOQUE": cluster.binary, "UNITS": str(ROOT / "cluster"), "NETWORK": str(machines), "PIDS": str(work)}
    start = '. "$0"; log_in admin; touch estoque_1_amd64.deb; set -e -o pipefail'
    try:
        done = subprocess.run(["bash", "-c", f"{start}\n{script}", ROOT / "Tests/Clients/servers.sh"], env=environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=180)
        logs = "".join(log.read_text()[-2_000:] for log in machines.glob("*/estoque.log"))
        assert done.returncode == 0, done.stdout + done.stderr + logs
        assert len(outputs) == 5 and done.stdout.split(MARK + "\n")[1:] == outputs, done.stdout + done.stderr

        prometheus = machines / f"{network}9/etc/prometheus"
        job, targets = scrape_job(prometheus / "prometheus.yml")
        assert job == scrape_job(ROOT / "cluster/monitoring/prometheus.yml")[0], job
        assert targets == [f"{host}:7021" for host in hosts], targets
        token = (prometheus / job["authorization"]["credentials_file"]).read_text().strip()
        authority_key = (machines / "admin/home/shops/authority/key.pem").read_bytes()
        for host, target in zip(hosts, targets, strict=True):
            subprocess.run(["curl", "-fsS", "--noproxy", "*", "--cacert", prometheus / job["tls_config"]["ca_file"],
                            "-H", f"Authorization: Bearer {token}", f"{job['scheme']}://{target}/metrics"],
                           stdout=subprocess.DEVNULL, check=True, timeout=20)
            server = machines / host
            assert "estoque_backup_timestamp_seconds" in (server / "var/lib/prometheus/node-exporter/estoque.prom").read_text()
            assert all(file.read_bytes() != authority_key for file in server.rglob("*.pem"))
        subprocess.run([promtool(), "check", "config", prometheus / "prometheus.yml"], stdout=subprocess.DEVNULL, check=True, timeout=60)
    finally:
        for file in work.glob("production-*.pid"):
            with contextlib.suppress(ProcessLookupError):
                os.kill(int(file.read_text()), signal.SIGKILL)
            file.unlink()
