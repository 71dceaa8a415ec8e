"""Clusters beside the common one, with certificates of their own."""
import contextlib
import shutil
import subprocess

import grpc

from checks.cluster import Cluster

NAMES = ("s1", "s2", "s3")


class Folders:
    """Certificates of the program's own making."""

    def __init__(self, cluster, name):
        self.binary = cluster.binary
        self.directory = cluster.nodes[0].directory / name
        self.directory.mkdir()
        self.authority("ca")

    def run(self, *arguments):
        result = subprocess.run([self.binary, "certificate", *arguments], cwd=self.directory,
                                capture_output=True, text=True, timeout=20)
        assert result.returncode == 0, result.stderr

    def authority(self, name):
        self.run("authority", name)

    def nodes(self, authority="ca", to=""):
        """A folder for each node, and one for a client."""
        for name in NAMES:
            self.run("node", name, "--host", "localhost", "--authority", authority, "--to", f"{to}{name}")
        self.run("client", "till", "--authority", authority, "--to", f"{to}till")

    def read(self, path):
        return (self.directory / path).read_bytes()

    def credentials(self, folder="till"):
        return grpc.ssl_channel_credentials(*(
            self.read(f"{folder}/{name}.pem") for name in ("authority", "key", "certificate")))

    def settings(self, node, *more):
        return ("--certificates", str(self.directory / node.name), *more)


@contextlib.contextmanager
def apart(cluster, settings_of=lambda node: (), credentials=None, has_one_port=False, has_staff=False):
    """Three nodes beside the common ones; they end with the block."""
    own = Cluster(cluster.binary, cluster.nodes[0].directory, NAMES, has_staff)
    for node in own.nodes:
        shutil.rmtree(node.directory / node.name, ignore_errors=True)
        node.credentials = credentials
        if has_one_port:
            node.http_port = node.rpc_port
    try:
        own.start(settings_of)
        yield own
        for node, code in zip(own.nodes, own.end(), strict=True):
            assert code == 0, f"{node.name} exited with {code}:\n{node.log[-4000:]}"
    finally:
        for node in own.nodes:
            if node.process and node.process.poll() is None:
                node.process.kill()
                node.process.wait()
        for one in own.reserved:
            one.close()


def fetch(node, *options, scheme="https", path="/readyz"):
    """curl's exit code and what it wrote."""
    result = subprocess.run(
        ["curl", "-sS", "--max-time", "10", *options, f"{scheme}://127.0.0.1:{node.http_port}{path}"],
        capture_output=True, text=True, timeout=20)
    return result.returncode, result.stdout + result.stderr
