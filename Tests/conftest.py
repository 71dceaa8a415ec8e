"""The options and fixtures that all suites share."""
import pathlib

import pytest

LOGS = pytest.StashKey[dict]()


def pytest_addoption(parser):
    parser.addoption("--program", required=True, help="the estoque executable")
    parser.addoption("--work", required=True, help="an empty directory for data and logs")
    parser.addoption("--words", action="append", default=[], help="run only the checks whose names contain these words")


def title(item):
    return item.name.replace("_", " ").replace("[", " (").replace("]", ")")


def pytest_collection_modifyitems(config, items):
    selections = [words.replace("_", " ") for words in config.getoption("words")]
    for words in selections:
        if not any(words in title(item) for item in items):
            raise pytest.UsageError(f"No check's name contains '{words}'. List the checks with --collect-only.")
    if selections:
        items[:] = [item for item in items if any(words in title(item) for words in selections)]


@pytest.fixture(scope="session")
def program(pytestconfig):
    """The executable. Its folder is resolved, because every build replaces the link .build/debug."""
    path = pathlib.Path(pytestconfig.getoption("program"))
    return path.parent.resolve() / path.name


@pytest.fixture(scope="session")
def work(pytestconfig, worker_id):
    """A directory that belongs to this process of pytest."""
    directory = pathlib.Path(pytestconfig.getoption("work")) / worker_id
    directory.mkdir()
    return directory


@pytest.fixture
def failure_logs(request):
    """Maps a heading to a function, whose text is shown if the check fails."""
    return request.node.stash.setdefault(LOGS, {})


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    if report.failed:
        report.sections += [(heading, read()) for heading, read in item.stash.get(LOGS, {}).items()]
    return report
