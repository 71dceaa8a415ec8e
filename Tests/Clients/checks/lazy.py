"""A cluster that starts when a check first uses one of its nodes.

Most checks start nodes of their own, and three idle nodes of a debug build take a quarter of a processor.
"""
import os
import threading
import unittest.mock

from checks.cluster import NO_VISITOR_LIMITS, Cluster


class LazyNode:
    """Stands for a node. Only `directory` can be read without starting the cluster."""

    def __init__(self, node, start_cluster):
        vars(self).update(directory=node.directory, _node=node, _start_cluster=start_cluster)

    def __getattr__(self, name):
        self._start_cluster()
        return getattr(self._node, name)

    def __setattr__(self, name, value):
        self._start_cluster()
        setattr(self._node, name, value)


class LazyCluster(Cluster):
    def __init__(self, binary, directory):
        super().__init__(binary, directory, has_staff=True)
        self.nodes = [LazyNode(node, self.start_once) for node in self.nodes]
        self.is_started = False
        self.lock = threading.RLock()
        # At the first use, a check may have set variables that are meant for nodes of its own.
        self.environment = dict(os.environ)

    def start_once(self):
        with self.lock:
            if not self.is_started:
                self.is_started = True
                with unittest.mock.patch.dict(os.environ, self.environment, clear=True):
                    self.start(lambda node: NO_VISITOR_LIMITS)
