"""The example that the documentation offers."""
import pathlib
import subprocess

from checks.databases import require
from checks.harness import check, environment

EXAMPLE = pathlib.Path(__file__).parents[3] / "cluster/examples/existing-store/demo"


@check
def the_example_runs_with_one_command(site):
    require("SQLite3")
    done = subprocess.run([EXAMPLE], env=environment() | {"ESTOQUE_BINARY": str(site.binary)}, capture_output=True, text=True, timeout=600)
    assert done.returncode == 0, done.stdout + done.stderr
    for words in ("earl-grey: 10 on hand, 0 reserved", "not a whole number", "teapot\tout_of_stock", "88.50 EUR",
                  "The web shop shows earl-grey: 9 in stock", "<estoque-availability"):
        assert words in done.stdout, done.stdout
