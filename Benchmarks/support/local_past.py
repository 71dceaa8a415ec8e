"""A cluster with a past of some weeks, for rows that are old enough to move into volumes."""
import os
import subprocess

from local_cluster import ROOT, Cluster


class PastCluster(Cluster):
    """All processes that start from now on have the nodes' clock."""

    def __init__(self, directory, days_ago, **others):
        subprocess.run(["clang", "-shared", "-fPIC", ROOT / "Tests/Clients/shifted_clock.c", "-o", f"{directory}/clock.so"], check=True)
        os.environ.update(LD_PRELOAD=f"{directory}/clock.so", SECONDS_BACK=str(days_ago * 86_400))
        super().__init__(directory, **others)

    def live(self, days_ago):
        for name in self.members:
            self.stop(name)
        os.environ["SECONDS_BACK"] = str(days_ago * 86_400)
        for name in self.members:
            self.start(name)
        self.leader()

    def has_moved(self, rows):
        return all(self.run("retention", "show", names=[name])["rowsInVolumes"] > rows for name in self.members)
