"""The manual pages that packages bring."""
import pathlib
import re
import subprocess
import tempfile

from checks.harness import check

ROOT = pathlib.Path(__file__).parents[3]


@check
def every_command_of_the_help_has_its_place_in_the_manual(cluster):
    told = subprocess.run([cluster.binary, "--help"], capture_output=True, text=True, check=True, timeout=60).stdout
    nouns = re.findall("^  ([a-z][a-z-]*) ", told, re.MULTILINE)
    assert "stock" in nouns, told
    with tempfile.TemporaryDirectory() as directory:
        subprocess.run([ROOT / "cluster" / "manual", cluster.binary, directory], check=True, timeout=60)
        pages = {page.name: page.read_text(encoding="utf-8") for page in pathlib.Path(directory).iterdir()}
    assert set(pages) == {"estoque.1"} | {f"estoque-{noun}.1" for noun in nouns}
    for text in ("estoque stock sell", r"\-\-document <document>", "(INSUFFICIENT_STOCK)"):
        assert text in pages["estoque-stock.1"], text
