"""Nodes on loopback with TLS and roles, as production runs them."""
import contextlib
import os
import pathlib
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Sequence

from local_cluster import Cluster, built


class SecureCluster(Cluster):
    """Grants the admin role to the commands' certificate, before `Cluster` first asks for the status."""

    def environment(self) -> dict[str, str]:
        return os.environ | {"ESTOQUE_CERTIFICATES": f"{self.directory}/admin-keys"}

    def start(self, name: str, joining: bool = False) -> None:
        super().start(name, joining)
        if name == self.members[-1]:
            token = pathlib.Path(self.directory, "n1/admin.token")
            self.wait(lambda: token.exists() and token.stat().st_size, "the first node's token")
            self.run("access", "grant", "admin", "--role", "admin", "--token-file", str(token), "--timeout", "30s", names=["n1"])


@contextlib.contextmanager
def new_cluster(program: str, is_secure: bool, settings_of: Callable[[str], Sequence[str]] = lambda _: ()) -> Iterator[Cluster]:
    """Yields three nodes. If they are secure, the cluster's commands run as their admin."""
    with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
        if not is_secure:
            yield stack.enter_context(Cluster(directory, settings_of, program))
            return

        def certify(*words: str) -> None:
            subprocess.run([built(program), "certificate", *words], cwd=directory, check=True, stdout=subprocess.DEVNULL, timeout=60)

        certify("authority", "authority")
        certify("client", "admin", "--authority", "authority", "--to", "admin-keys")
        for name in ("n1", "n2", "n3"):
            certify("node", name, "--host", "127.0.0.1", "--authority", "authority", "--to", f"{name}-keys")
        yield stack.enter_context(SecureCluster(
            directory, lambda name: [*settings_of(name), "--certificates", f"{directory}/{name}-keys", "--access", "roles"], program))
