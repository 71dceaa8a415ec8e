"""Gives each file a new cluster, which its checks share from top to bottom."""
import contextlib
import re
import time

import grpc
import pytest

from checks.harness import eventually
from checks.lazy import LazyCluster


@pytest.fixture(scope="module")
def cluster_of_file(request, program, work):
    directory = work / request.path.stem
    directory.mkdir()
    cluster = LazyCluster(str(program), directory)
    yield cluster
    if cluster.is_started:
        assert cluster.end() == [0, 0, 0], "the nodes' exit codes after SIGTERM"


@pytest.fixture
def cluster(cluster_of_file, failure_logs):
    """Three nodes, which must still run after the check."""
    began = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime())
    failure_logs["the nodes' logs"] = lambda: cluster_of_file.logged_since(began) if cluster_of_file.is_started else ""
    yield cluster_of_file
    if cluster_of_file.is_started:
        cluster_of_file.resume_all()
        cluster_of_file.assert_healthy()


@pytest.fixture(scope="module", autouse=True)
def balance(cluster_of_file):
    """After a file's last check, all running nodes hold the same ledger, and no node has logged an error."""
    yield
    if not cluster_of_file.is_started:
        return
    first, *others = [node for node in cluster_of_file.nodes if node.process.poll() is None]

    def take_digest():
        # The last check may have left the nodes in an election.
        with contextlib.suppress(grpc.RpcError):
            return first.digest()

    digest = eventually(take_digest, 30, "a digest of the ledger")
    for node in others:
        assert node.digest(digest.position) == digest, node.name
    for node in cluster_of_file.nodes:
        alarming = re.findall(r"^\S+ (?:critical|error) .*$|Fatal error.*", node.log, re.M)
        assert not alarming, (node.name, alarming[:5])
