"""The cluster that the checks share."""
import time

import pytest

from checks.cluster import NO_VISITOR_LIMITS, Cluster

# The files share one cluster, so their order matters. A file that is not listed runs first.
ORDER = """
    commands backup workbooks shop_lists http_reads feed metrics archive customers stores measured measured_files exit_codes examples
    refusals documents books malformed reads http_documents http_requests http_forms http_manners http_description containers manual
    ports addresses tour documentation proxies calls sessions upgrades membership restores rewinding rot halts processes privacy
    volumes old_orders disks rooms costs barcodes scans access tills counters cost_movements lists parity cost_access building runbooks
    logs causes recalls security certificates production closed_by_default office_api visitors staff reports days payments returns
    order_commands last_unit purchasing purchasing_files old_recipients invoices webhooks reordering feeds lengths hostile stalled
    http_hostile faults ending
""".split()


def pytest_collection_modifyitems(items):
    items.sort(key=lambda item: ORDER.index(item.path.stem) if item.path.stem in ORDER else -1)


@pytest.fixture(scope="session")
def shared_cluster(program, work):
    cluster = Cluster(str(program), work, has_staff=True)
    cluster.start(lambda node: NO_VISITOR_LIMITS)
    yield cluster
    assert cluster.end() == [0, 0, 0], "the nodes' exit codes after SIGTERM"


@pytest.fixture
def cluster(shared_cluster, failure_logs):
    """Three nodes, which must still run after the check."""
    began = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime())
    failure_logs["the nodes' logs"] = lambda: shared_cluster.logged_since(began)
    yield shared_cluster
    shared_cluster.resume_all()
    shared_cluster.assert_healthy()
