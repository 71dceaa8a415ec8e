"""Runs the checks, each with a new node and connector."""
import concurrent.futures
import contextlib
import importlib
import os
import pathlib
import pkgutil
import shutil
import signal
import sys
import tempfile
import time
import traceback

from checks import harness


def run(name, function, binary, directory, lasting):
    """Runs one check, prints its verdict, and returns whether it counts as passed."""
    began, verdict = time.monotonic(), "ok"
    try:
        with contextlib.ExitStack() as cleanup:
            site = harness.Site(binary, directory, cleanup, lasting)
            function(site)
    except harness.Skip as reason:
        print(f"SKIP: {name}: {reason}")
        return os.environ.get("CI") != "true"
    except Exception:
        logs = "".join(f"--- {log.name}\n{log.read_text(errors='replace')[-2000:]}" for log in directory.glob("*.log"))
        verdict = f"FAILED\n{traceback.format_exc()}{logs}"
    print(f"{time.monotonic() - began:6.1f} s  {name}: {verdict}")
    return verdict == "ok"


def main(binary, *patterns):
    for module in pkgutil.iter_modules([str(pathlib.Path(__file__).parent)]):
        if module.name != "__main__":
            importlib.import_module(f"checks.{module.name}")
    chosen = [(name, function) for name, function in harness.CHECKS if not patterns or any(p in name for p in patterns)]
    if not chosen:
        sys.exit(f"FAILED: no check's name contains any of {patterns}")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    work = pathlib.Path(tempfile.mkdtemp(prefix="estoque-connect."))
    # PostgreSQL runs as another user if the tests run as root.
    work.chmod(0o755)
    with contextlib.ExitStack() as lasting:
        if os.environ.get("CONNECT_KEEP"):
            print(f"kept: {work}")
        else:
            lasting.callback(shutil.rmtree, work, ignore_errors=True)
        binary = pathlib.Path(binary).absolute()
        # The checks mostly wait, so they run side by side, except those that share a database server.
        lanes = {}
        for index, (name, function) in enumerate(chosen):
            server = next((system for system in ("PostgreSQL", "MariaDB") if system in name), name)
            lanes.setdefault(server, []).append((name, function, binary, work / str(index), lasting))
        pool = concurrent.futures.ThreadPoolExecutor(1 if harness.FULL or harness.MEASURED_ROWS else 5)
        try:
            passed = sum(pool.map(lambda lane: sum(run(*one) for one in lane if not harness.STOPPING.is_set()), lanes.values()))
        finally:
            harness.STOPPING.set()
            pool.shutdown()
    print(f"{passed} passed, {len(chosen) - passed} failed")
    sys.exit(passed != len(chosen))


main(*sys.argv[1:])
