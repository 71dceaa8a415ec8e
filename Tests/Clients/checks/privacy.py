"""Other users of the machine can't read the data, with the program alone or with its Debian package."""
import os
import pathlib
import re
import subprocess

import pytest

from checks.asking import stocked
from checks.backup import kill, killed_later
from checks.harness import check

CLUSTER = pathlib.Path(__file__).parents[3] / "cluster"


def open_to_others(directory):
    found = subprocess.run(["find", directory, "-ignore_readdir_race", "-perm", "/o=rwx"], capture_output=True, text=True, check=True)
    return found.stdout.splitlines()


@check
def a_data_directory_is_private_when_new_and_after_an_upgrade(cluster):
    mask = os.umask(0o022)
    try:
        with killed_later(cluster, ("private",)) as own:
            (node,) = own.nodes
            data = node.directory / node.name
            stocked(node, 1)
            assert open_to_others(data) == []

            kill(node)
            for folder in ("lost+found", "imports", "imports/1", "volumes"):
                (data / folder).mkdir(mode=0o700, exist_ok=True)
            (data / "imports/1/stock.csv").touch()
            subprocess.run(["chmod", "-R", "o+rX", *data.glob("*ledger.sqlite*"), data / "imports", data / "volumes"], check=True)
            data.chmod(0o755)
            own.start()
            assert open_to_others(data) == []
    finally:
        os.umask(mask)


def on_a_blank_machine(work, script):
    """Runs a script with its own copy of /etc, without our user or the id 990, and with empty /var/lib and /run."""
    setup = """
        set -e
        mount -t tmpfs none "$1"
        cp -a /etc/. "$1"
        mount --bind "$1" /etc
        mount -t tmpfs none /var/lib
        mount -t tmpfs none /run
        sed -i '/^estoque:/d; /^[^:]*:[^:]*:990:/d' /etc/passwd /etc/group /etc/shadow /etc/gshadow
        cd "$2"
    """
    (work / "etc").mkdir(exist_ok=True)
    done = subprocess.run(["unshare", "--mount", "sh", "-c", setup + script, "sh", work / "etc", CLUSTER / "debian"],
                          capture_output=True, text=True, timeout=60)
    assert done.returncode == 0, done.stderr
    return done.stdout.splitlines()


@check
def the_package_has_a_fixed_user_id_private_directories_and_a_complete_purge(cluster):
    for unit in ("estoque.service", "estoque-store.service"):
        assert {"StateDirectoryMode=0750", "UMask=0027"} <= set((CLUSTER / unit).read_text().splitlines()), unit
    if subprocess.run(["sh", "-c", "command -v adduser && unshare --mount true"], capture_output=True).returncode:
        pytest.skip("the package's scripts need root on Debian")
    work = cluster.nodes[0].directory
    image_id = re.search(r"--uid (\d+)", (CLUSTER / "containers" / "Containerfile").read_text())[1]
    assert on_a_blank_machine(work, """
        sh postinst configure
        stat -c '%a %u %g' /var/lib/estoque
        chmod 700 /var/lib/estoque
        mkdir -m 755 /var/lib/estoque-store
        sh postinst configure
        stat -c %a /var/lib/estoque /var/lib/estoque-store
        for unit in ../*.service ../*.timer; do
            for target in $(sed -n 's/^WantedBy=//p' "$unit"); do
                mkdir -p "/etc/systemd/system/$target.wants"
                ln -sf /nowhere "/etc/systemd/system/$target.wants/${unit#../}"
            done
        done
        sh postrm purge
        find /etc/systemd/system -name 'estoque*' -lname /nowhere
    """) == [f"750 {image_id} {image_id}", "700", "750"]

    warning, owner = on_a_blank_machine(work, """
        echo 'other:x:990:990::/:/bin/false' >>/etc/passwd
        echo 'other:x:990:' >>/etc/group
        sh postinst configure
        stat -c '%U %G' /var/lib/estoque
    """)
    assert "990 is taken" in warning and owner == "estoque estoque", (warning, owner)
