"""The build script, in a copy of its own."""
import os
import pathlib
import shutil
import subprocess

from checks.harness import check

ROOT = pathlib.Path(__file__).parents[3]


@check
def the_precompiled_header_is_made_again_after_a_system_header_has_changed(cluster):
    work = cluster.nodes[0].directory / "building"
    (work / "cluster").mkdir(parents=True)
    for script in ("build", "compiler", "prepare"):
        shutil.copy(ROOT / "cluster" / script, work / "cluster")
    # This folder stands for the system's headers, which a test must not touch.
    header = work / "system/bitset"
    header.parent.mkdir()
    environment = {**os.environ, "CPLUS_INCLUDE_PATH": str(header.parent)}

    def precompiled():
        subprocess.run([work / "cluster/build", "--with", "--help"], env=environment, capture_output=True, check=True)
        (file,) = work.glob(".build/*.pch")
        return file.stat().st_mtime_ns, file.read_bytes()

    header.write_text("#include_next <bitset>\n")
    first = precompiled()
    assert precompiled() == first
    header.write_text("#include_next <bitset>\nextern int added_by_an_upgrade;\n")
    assert b"added_by_an_upgrade" in precompiled()[1]
