"""Each command of docs/runbooks.md as it is written, with the paths and addresses of a cluster on loopback."""
import pathlib
import re
import shutil
import subprocess

from checks.archive import archived, back_up, new_folder
from checks.asking import ask, level, line, stocked
from checks.backup import kill
from checks.cluster import Cluster
from checks.harness import check, eventually

PAGE = pathlib.Path(__file__).parents[3] / "docs/runbooks.md"


@check
def the_runbooks_work_as_written(cluster):
    commands = iter(re.findall(r"^estoque .*", PAGE.read_text(), re.MULTILINE))
    work, backups = new_folder(cluster, "runbooks"), new_folder(cluster, "runbooks/backups")
    own = Cluster(cluster.binary, work, has_staff=True)
    n1, n2, n3 = own.nodes
    ours = {"/var/lib/estoque": work / "n1", "/var/backups/estoque": backups,
            "10.0.0.1:7001": f"127.0.0.1:{n1.peer_port}", "10.0.0.1:7011": f"127.0.0.1:{n1.rpc_port}",
            "10.0.0.3:7011": f"127.0.0.1:{n3.rpc_port}"}

    def follow(words, succeeds=True):
        command = next(commands)
        assert words in command, command
        command = re.sub("|".join(map(re.escape, ours)), lambda found: str(ours[found[0]]), command.removeprefix("estoque"))
        done = subprocess.run(["sh", "-c", f'"$0" {command}', own.binary], cwd=work, capture_output=True, text=True, timeout=90)
        assert (done.returncode == 0) == succeeds, done
        return done.stdout + done.stderr

    def on_hand_after(printed):
        n1.start(own.binary, re.search(r"--members (\S+)", printed)[1], settings=re.search(r"--cluster-id \S+", printed)[0].split())
        own.wait_ready(n1, 30)
        on_hand = level(n1, sku, location).on_hand
        kill(n1)
        shutil.rmtree(work / "n1")
        return on_hand

    try:
        own.start(lambda node: ("--archive", backups, "--archive-seconds", "1"))
        sku, location = stocked(n1, 100)
        back_up(own, n1, backups)
        with own.joiner("n4") as n4:
            eventually(lambda: "node started" in n4.log, 30, "n4 runs")
            kill(n2)
            ours["8120"] = ask(n1, "Sell", lines=[line(sku, location, 1)]).position
            ours["10.0.0.4:7001"] = f"127.0.0.1:{n4.peer_port}"
            follow("replace")
            assert "n3" in follow("transfer-leader")
            archived([n1], ask(n1, "Sell", lines=[line(sku, location, 90)]).position)
        kill(n3)
        follow("--without-quorum")
        assert sku in (work / "stock.csv").read_text()
        kill(n1)
        follow("backup create")
        assert "--accept-loss" in follow("recover", succeeds=False)
        assert on_hand_after(follow("--accept-loss")) == 9
        assert on_hand_after(follow("restore")) == 9
        assert on_hand_after(follow("--to-position")) == 99
        assert not list(commands)
    finally:
        for node in own.nodes:
            kill(node)
        for one in own.reserved:
            one.close()
