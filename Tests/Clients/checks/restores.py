"""Backups and restores in the hands of a hurried operator."""
import contextlib
import datetime
import json
import os
import pathlib
import shlex
import shutil
import subprocess

import grpc

from checks import agents
from checks.archive import archived, back_up, new_folder, restore
from checks.asking import ask, level, line, make, stocked
from checks.backup import founded, kill, killed_later, run
from checks.http_reads import http_ask
from checks.harness import check, eventually


def address(node):
    return f"127.0.0.1:{node.rpc_port}"


@check
def a_wiped_pilot_never_mixes_with_the_ledger_that_replaces_it(cluster):
    folder = new_folder(cluster, "pilot-backups")
    till_data = folder.parent / "pilot-till"

    def settings(node):
        return ("--archive", folder)

    def open_shop(quantity):
        for words in ("item upsert tea --title Tea", "location upsert porto --name Porto", f"stock receive tea@porto={quantity}"):
            run(own, *words.split(), "--node", address(node))

    def sell(times):
        archived([node], [ask(node, "Sell", lines=[line("tea", "porto", 1)]) for _ in range(times)][-1].position)

    with killed_later(cluster, ("pilot1",), settings, has_staff=True) as own:
        (node,) = own.nodes
        open_shop(1000)
        with agents.agent(own, "porto", till_data) as till:
            eventually(lambda: agents.has_told_all(till), 60, "the agent is connected")
            sell(10)
            pilot = back_up(own, node, folder, "--keep", 1)
            sell(10)
            kill(node)
            agents.sell(till, "tea", 7)
            shutil.rmtree(node.directory / node.name)
            own.start(settings)
            open_shop(500)
            eventually(lambda: "store reprovision" in (http_ask(till, "/v1/status").json.get("cutOffBy") or ""),
                       60, "the pilot's agent names the remedy")
        live = back_up(own, node, folder, "--keep", 1)
        assert live["cluster"] == pilot["cluster"] and live["ledger"] != pilot["ledger"], (pilot, live)
        assert live["ledger"] == node.status().ledger_id and live["position"] < pilot["position"]
        assert {str(file) for file in folder.glob("*.backup")} == {pilot["file"], live["file"]}
        sell(10)

        run(own, "store", "reprovision", "--location", "porto", "--data", till_data, "--node", address(node))
        with agents.agent(own, "porto", till_data) as till:
            eventually(lambda: agents.has_told_all(till), 60, "the new database is connected")
        assert level(node, "tea", "porto").on_hand == 490

    refusal = restore(own, folder, "undecided", code=1)
    assert all(pathlib.Path(backup["file"]).name in refusal for backup in (pilot, live)), refusal
    for name, backup, on_hand in (("as-pilot", pilot, 980), ("as-live", live, 490)):
        def make_data(new, name=name, backup=backup):
            return run(own, "restore", backup["file"], "--archive", folder, "--data", folder.parent / name,
                       "--id", name, "--peer-address", new.peer)

        with founded(own, folder.parent, name, make_data) as new:
            assert level(new, "tea", "porto").on_hand == on_hand
            assert new.status().ledger_id == backup["ledger"]


@check
def a_restore_on_a_new_disk_prints_its_time_and_a_command_that_keeps_the_ledger_closed(cluster):
    folder = new_folder(cluster, "closed backups")
    data = new_folder(cluster, "new disk")
    (data / "lost+found").mkdir()
    began = datetime.datetime.now(datetime.UTC) - datetime.timedelta(seconds=2)
    with killed_later(cluster, ("closed1",)) as own:
        (node,) = own.nodes
        kill(node)
        node.start(own.binary, own.members, settings=("--access", "roles", "--archive", folder))
        token = node.directory / node.name / "admin.token"
        eventually(token.exists, 30, "the node has started with roles")
        admin = ("--node", address(node), "--token-file", token, "--timeout", "30s")
        run(cluster, "item", "upsert", "tea", "--title", "Tea", *admin)
        backup = run(cluster, "backup", "create", folder, *admin)
        run(cluster, "item", "upsert", "salt", "--title", "Salt", *admin)
        node.process.terminate()
        node.process.wait(15)
        # Files of another machine's user can be read at best.
        for file in folder.glob("*.entries"):
            assert not file.stat().st_mode & 0o007
            file.chmod(0o440)
        assert not os.stat(backup["file"]).st_mode & 0o007
        if os.geteuid() == 0:
            os.chown(data, 990, 990)

        words = ("restore", folder, "--data", data, "--id", "closed2", "--peer-address", f"127.0.0.1:{node.peer_port}")
        assert "archive ends" in run(cluster, *words, "--to-position", 1_000, code=1)
        assert os.listdir(data) == ["lost+found"]
        restored = run(cluster, *words)
        assert restored["restoredPosition"] > backup["position"]
        assert began < datetime.datetime.fromisoformat(restored["restoredTime"]) < datetime.datetime.now(datetime.UTC)
        assert {file.stat().st_uid for file in data.rglob("*") if file.name != "lost+found"} == {data.stat().st_uid}

        command = shlex.split(restored["startCommand"])
        assert command[command.index("--archive") + 1] == str(folder), command
        ports = ("--rpc-address", address(node), "--http-address", f"127.0.0.1:{node.http_port}")
        with subprocess.Popen([cluster.binary, *command[1:], *ports], stderr=subprocess.DEVNULL) as process:
            try:
                eventually(lambda: (data / "admin.token").exists(), 30, "the node has started with roles")
                stranger = ("access", "grant", "stranger", "--role", "admin", "--node", address(node), "--timeout", "30s")
                assert "UNAUTHENTICATED" in run(cluster, *stranger, code=1)
            finally:
                process.kill()


@check
def requests_that_a_restore_left_out_are_sent_again_once_and_only_if_chosen(cluster):
    folder = new_folder(cluster, "resend-backups")
    with cluster.alone("resend1", "--archive", folder, has_staff=True) as node:
        sku, location = stocked(node, 100)
        back_up(cluster, node, folder)
        mistake = ask(node, "Sell", lines=[line(sku, location, 90)]).position
        # Refused only because of the mistake: the customer went away, so it must not be booked afterwards.
        with contextlib.suppress(grpc.RpcError):
            node.ledger.Sell(make("Sell", lines=[line(sku, location, 50)]), timeout=15)
        ask(node, "Receive", lines=[line(sku, location, 5)])
        archived([node], ask(node, "Sell", lines=[line(sku, location, 2)]).position)

    def make_data(new):
        return restore(cluster, folder, "resend2", "--to-position", mistake - 1, peer=new.peer)

    with founded(cluster, folder.parent, "resend2", make_data) as new:
        listing = folder.parent / "resend2/left-out.jsonl"
        assert not listing.stat().st_mode & 0o007
        lines = [json.loads(text) for text in listing.read_text().splitlines()]
        assert [one.get("refused", False) for one in lines] == [False, True, False, False], lines

        def resend(*choice, code=0):
            return run(cluster, "resend", listing, *choice, "--node", address(new), code=code)

        assert "--except" in resend(code=2)
        assert "Nothing was sent" in resend("--except", mistake + 1_000, code=1)
        assert resend("--except", mistake, "--dry-run")["chosen"] == [one["position"] for one in lines[2:]]
        assert level(new, sku, location).on_hand == 100
        for _ in range(2):
            assert resend("--except", mistake)["applied"] == 2
            assert level(new, sku, location).on_hand == 103
        ask(new, "Sell", lines=[line(sku, location, 100)])
        assert "refused" in resend("--only", mistake, code=1)
