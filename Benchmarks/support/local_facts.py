"""Stores that report past events, as an agent does after a time offline."""
import hashlib
import json
import struct
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from local_cluster import Cluster, free_ports
from local_grpc import field, head, send, varint

LINES_PER_FACT = 200
FACTS_PER_SUBMISSION = 256
BYTES_PER_SUBMISSION = 100_000
RESOURCE_EXHAUSTED, UNAVAILABLE = 8, 14


class Fact(NamedTuple):
    """An encoded `SubmittedFact`, whose kind is also the number of its command's field in the payload."""

    microseconds: int
    kind: int
    version: int
    payload: bytes


def number(tag: int, value: int) -> bytes:
    return varint(tag << 3) + varint(value) if value else b""


class Store:
    """Encodes a store's facts, and submits them with their chain of hashes."""

    def __init__(self, cluster: Cluster, location: str, currency: str) -> None:
        self.cluster, self.location, self.currency = cluster, location, currency
        self.sequence, self.hash = 0, bytes(32)
        self.call("RegisterStore", field(3, location) + field(4, "benchmark"))

    def call(self, method: str, fields: bytes) -> None:
        message = head() + fields
        for _ in range(600):
            status = send(self.cluster.nodes["n1"]["rpc"], f"StoreService/{method}", message)
            if status not in (RESOURCE_EXHAUSTED, UNAVAILABLE):
                break
            time.sleep(0.1)
        if status:
            sys.exit(f"{method} for {self.location} failed with gRPC status {status}")

    def line(self, sku: str, quantity: int) -> bytes:
        return field(1, sku) + field(2, self.location) + number(3, quantity)

    def deliveries(self, seconds: float, units: Sequence[tuple[str, int]]) -> list[Fact]:
        parts = (units[start:start + LINES_PER_FACT] for start in range(0, len(units), LINES_PER_FACT))
        return [self.fact(seconds, 3, b"".join(field(3, self.line(*line)) for line in part)) for part in parts]

    def sale(self, seconds: float, sale_id: str, lines: Sequence[tuple[str, int, int]]) -> Fact:
        """Each line is a SKU, a quantity and a unit price."""
        command = b"".join(field(3, self.line(sku, quantity)) for sku, quantity, _ in lines) + field(5, sale_id)
        return self.fact(seconds, 5, command, b"".join(field(7, number(1, price) + field(2, self.currency)) for *_, price in lines))

    def refund(self, seconds: float, sale_id: str, sku: str, quantity: int, amount: int) -> Fact:
        command = field(3, sale_id) + field(5, self.line(sku, quantity)) + number(6, 1)
        payment = field(1, "refund") + field(2, self.currency) + field(3, field(1, "CASH") + number(2, amount))
        return self.fact(seconds, 15, command, field(8, payment))._replace(version=2)

    @staticmethod
    def fact(seconds: float, kind: int, command: bytes, money: bytes = b"") -> Fact:
        microseconds = int(seconds * 1_000_000)
        return Fact(microseconds, kind, 1, number(1, microseconds) + field(kind, command) + money)

    def submit(self, facts: Iterable[Fact]) -> None:
        """Submits the facts, and then reports that the store has no others."""
        batch: list[Fact] = []
        size = 0
        for fact in facts:
            batch.append(fact)
            size += len(fact.payload)
            if len(batch) == FACTS_PER_SUBMISSION or size > BYTES_PER_SUBMISSION:
                self.submit_batch(batch, b"")
                batch, size = [], 0
        self.submit_batch(batch, number(8, time.time_ns() // 1_000))

    def submit_batch(self, facts: Sequence[Fact], ending: bytes) -> None:
        fields = [field(3, self.location), number(4, 1), number(5, self.sequence + 1), field(6, self.hash)]
        for fact in facts:
            self.sequence += 1
            self.hash = hashlib.sha256(self.hash + struct.pack(">IQII", 1, self.sequence, fact.kind, fact.version) + fact.payload).digest()
            fields.append(field(7, number(1, fact.microseconds) + number(2, fact.kind) + number(3, fact.version) + field(4, fact.payload)))
        self.call("SubmitFacts", b"".join(fields) + ending)


class OfficeCluster(Cluster):
    """A cluster whose nodes have staff addresses."""

    def __init__(self, directory: str) -> None:
        self.staff = {f"n{index + 1}": f"127.0.0.1:{port}" for index, port in enumerate(free_ports(3))}
        super().__init__(directory, lambda name: ("--staff-address", self.staff[name]))

    def request(self, name: str, path: str, body: object = None, key: str = "") -> tuple[int, bytes]:
        """Returns the status and the body of a GET, or of a POST if there is a body."""
        headers = {"Content-Type": "application/json", "Idempotency-Key": key} if body else {}
        request = urllib.request.Request(f"http://{self.staff[name]}{path}", json.dumps(body).encode() if body else None, headers)
        try:
            with urllib.request.urlopen(request, timeout=120) as answer:
                return answer.status, answer.read()
        except urllib.error.HTTPError as error:
            return error.code, error.read()

    def read(self, name: str, path: str) -> Any:
        status, body = self.request(name, path)
        if status != 200:
            sys.exit(f"{path}: {status} {body.decode()}")
        return json.loads(body)

    def prepare_reports(self, name: str) -> None:
        """Waits until a node's reports include every acknowledged write."""
        def is_ready() -> bool:
            status, body = self.request(name, "/v1/reports/today?consistency=linearizable")
            return status == 200 and json.loads(body)["progress"] == 100

        self.wait(is_ready, "the reports are complete", 1_800)
