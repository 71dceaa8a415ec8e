"""The work of a store's agent and its till that `features` times."""
from collections.abc import Callable, Iterator
from typing import Any

from feature_files import catalogue, importing
from feature_ledger import (
    AGENT, AGENT_CLI, CURRENCY, LINES, OPENING_STOCK, PRICE, ROWS, WORDS, Feature, Ledger, barcode, expect, now, repeated)

DAY = now()[:10]
# An agent books at most this many lines for one request.
LINES_PER_REQUEST = 200


def till(ledger: Ledger, path: str, body: object = None) -> Any:
    return ledger.http(path, body, ledger.agent.http)


def wait_for_agent(ledger: Ledger, is_done: Callable[[Any], bool], what: str) -> None:
    def check() -> bool:
        expect(ledger.agent.process and ledger.agent.process.poll(), None, "the agent's exit code")
        status = ledger.agent.status()
        return bool(status) and status["state"] == "CONNECTED" and not status["copying"] and is_done(status)

    ledger.wait(check, what)


def start(ledger: Ledger) -> int:
    """Starts the agent, or kills and restarts it. It is ready once it has the allotments of all items."""
    if ledger.agent.process:
        ledger.agent.kill()
    ledger.agent.start()
    wait_for_agent(ledger, lambda status: status["position"] > 0, "the download")
    wait_for_agent(ledger, lambda status: status["unitsAllotted"] >= ledger.items * OPENING_STOCK * 0.99, "the allotments")
    return ledger.items


def follow_prices(ledger: Ledger) -> int:
    importing("", catalogue("2.70")).run(ledger)
    ledger.wait(lambda: till(ledger, f"items/g{ledger.traded}")["price"]["amount"] == 270, "the new prices")
    position = ledger.peek("position")["position"]
    wait_for_agent(ledger, lambda status: status["position"] >= position, "the last new price")
    return ledger.items


def payment(amount: int) -> dict[str, object]:
    return {"day": DAY, "currency": CURRENCY, "tenders": [{"label": "CASH", "amount": amount}]}


def sell(ledger: Ledger, number: int) -> int:
    lines = [{"sku": f"g{3 * number + line}", "quantity": 1} for line in range(3)]
    receipt = till(ledger, "sales", {"lines": lines, "payment": payment(3 * PRICE)})
    ledger.saved[f"receipt-{number}"] = receipt["payment"]["receipt"]
    return len(receipt["lines"])


def take_back(ledger: Ledger, number: int) -> bool:
    body = {"sale": ledger.saved[f"receipt-{number}"], "lines": [{"sku": f"g{3 * number}", "quantity": 1}], "payment": payment(PRICE)}
    return till(ledger, "returns", body)["checked"]


def wait_until_reported(ledger: Ledger) -> int:
    wait_for_agent(ledger, lambda status: status["outboxDepth"] == 0, "the report of all facts")
    return 1


def chunks(ledger: Ledger, **fields: object) -> Iterator[list[dict[str, object]]]:
    for first in range(0, ledger.traded, LINES_PER_REQUEST):
        yield [{"sku": f"g{item}", **fields} for item in range(first, min(first + LINES_PER_REQUEST, ledger.traded))]


def booking(name: str, path: str, step: dict[str, object], change: int, **fields: object) -> Feature:
    """Books a line for half of the items, and waits until the cluster has them."""
    def run(ledger: Ledger) -> int:
        before = ledger.on_hand(ledger.traded - 1, "s0")
        for lines in chunks(ledger, **fields):
            till(ledger, path, step | {"lines": lines})
        wait_until_reported(ledger)
        expect(ledger.on_hand(ledger.traded - 1, "s0") - before, change, "the change of the stock on hand")
        return ledger.traded

    return Feature(name, AGENT, LINES, run)


def read_count(ledger: Ledger) -> int:
    page = till(ledger, "counts/open")
    rows = len(page["lines"])
    while page["nextAfter"]:
        page = till(ledger, f"counts/open?after={page['nextAfter']}")
        rows += len(page["lines"])
    expect(rows, ledger.traded, "lines of the open count")
    return rows


COUNTED = {"counted": OPENING_STOCK - 1, "book": OPENING_STOCK}
GROUPS = [[
    Feature("agent: first download and allotments", AGENT, LINES, start),
    repeated("till: search by words", AGENT, lambda ledger, n: bool(till(ledger, f"items?q={WORDS[n % 20]}+{WORDS[n % 5]}")["items"])),
    repeated("till: search that finds nothing", AGENT, lambda ledger, n: till(ledger, f"items?q=missing{n}")["items"], []),
    repeated("till: scan", AGENT, lambda ledger, n: till(ledger, f"scans?code={barcode(n)}")["item"]["sku"] == f"g{n}"),
    repeated("till: sale of three lines", AGENT, sell, 3),
    repeated("till: sale", AGENT_CLI, lambda ledger, n: "position" in ledger.cli("stock", "sell", f"g{n}@s0=1", node=ledger.agent.rpc)),
    Feature("wait for the report of the sales", AGENT, "", wait_until_reported),
    repeated("till: day report", AGENT, lambda ledger, _: till(ledger, f"days/{DAY}")["taken"][0]["amount"] == ledger.requests * 3 * PRICE),
    repeated("till: find a receipt", AGENT, lambda ledger, n: len(till(ledger, f"sales/{ledger.saved[f'receipt-{n}']}")["lines"]), 3),
    repeated("till: return", AGENT, take_back, is_slow=True),
    repeated("till: list pick-ups", AGENT, lambda ledger, _: bool(till(ledger, "pickups")["pickups"])),
    repeated("till: find a pick-up", AGENT, lambda ledger, n: len(till(ledger, f"pickups?q=customer-{n}@example.com")["pickups"]), 1,
             is_slow=True),
    repeated("till: hand over a pick-up", AGENT, lambda ledger, n: len(till(ledger, f"pickups/web:A{n}/fulfill", {})["lines"]), 2),
    repeated("till: status", AGENT, lambda ledger, _: till(ledger, "status")["state"], "CONNECTED"),
    booking("till: receive a delivery", "receipts", {}, 5, quantity=5),
    booking("till: count a section", "counts", {"step": "PART"}, 0, **COUNTED),
    Feature("till: show the open count", AGENT, ROWS, read_count),
    booking("till: book the count", "counts", {"step": "BOOK"}, -1, **COUNTED),
    Feature("agent: restart", AGENT, ROWS, start),
    Feature("agent: import and follow new prices", AGENT, LINES, follow_prices),
]]
