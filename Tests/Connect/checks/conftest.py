"""Gives each check a new node and connector."""
import contextlib
import itertools

import pytest

from checks.harness import Site

numbers = itertools.count()


@pytest.fixture(scope="session")
def lasting():
    """Holds the database servers, which the checks of one process share."""
    with contextlib.ExitStack() as stack:
        yield stack


@pytest.fixture
def site(program, work, lasting, failure_logs):
    directory = work / str(next(numbers))
    failure_logs["the logs"] = lambda: "".join(f"--- {log.name}\n{log.read_text(errors='replace')[-2000:]}"
                                               for log in directory.glob("*.log"))
    with contextlib.ExitStack() as cleanup:
        yield Site(program, directory, cleanup, lasting)
