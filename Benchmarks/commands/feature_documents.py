"""The writes that `features` times, through the CLI and over HTTP: long documents, the life of an order, and corrections."""
import base64
import re
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from feature_ledger import (
    CLI, COMMANDS, CURRENCY, HTTP, LINES, OPENING_STOCK, PRICE, REQUESTS, Feature, Ledger, barcode, expect, money)
from local_cluster import ROOT

LONG_DOCUMENTS, LINES_PER_ORDER = 3, 3
HERE, THERE = "s1", "s2"


class Document(NamedTuple):
    """The subject of a series of steps, such as one transfer."""

    ledger: Ledger
    id: str
    items: Sequence[int]

    def words(self, pattern: str) -> str:
        return " ".join(f"g{item}{pattern}" for item in self.items)

    def lines(self, **fields: object) -> list[dict[str, object]]:
        return [{"sku": f"g{item}", **fields} for item in self.items]

    def body(self, **fields: object) -> dict[str, object]:
        return {"location": HERE, "document": self.id, "lines": self.lines(**fields)}

    @property
    def purchase(self) -> str:
        return self.ledger.saved[self.id]

    @property
    def entry(self) -> int:
        return self.ledger.peek(f"movements?document={self.id}&order=oldest_first")["entries"][0]["sequence"]

    @property
    def recipient(self) -> dict[str, str]:
        return {"name": "Ada", "contact": f"{self.id}@example.com"}

    @property
    def spare_sku(self) -> str:
        return f"g{self.ledger.items - 1 - self.items[0] // LINES_PER_ORDER}"

    @property
    def invoice_key(self) -> str:
        digits = f"3527011122233300018155001{self.id.rpartition('-')[2]:0>9}112345678"
        remainder = sum(int(digit) * (2 + index % 8) for index, digit in enumerate(reversed(digits))) % 11
        return f"{digits}{0 if remainder < 2 else 11 - remainder}"

    def invoice(self) -> str:
        """Returns the sample invoice with this document's key, and with a line of 35.00 for each of its items."""
        sample = (ROOT / "cluster/sample/invoice.xml").read_text()
        line = re.findall(r'<det nItem="2">(.*)</det>', sample)[0]
        lines = "".join(
            f'<det nItem="{index + 1}">{line.replace("PALETE", f"C{item}").replace("SEM GTIN", barcode(item))}</det>'
            for index, item in enumerate(self.items))
        text = re.sub(r"(?s)<det .*</det>", lines, sample).replace("<vFrete>12.00", "<vFrete>0")
        text = re.sub(r"352701\d{38}", self.invoice_key, text).replace("<cDV>6", f"<cDV>{self.invoice_key[-1]}")
        return re.sub(r">2(75|87)\.00<", f">{35 * len(self.items)}.00<", text).replace("<nNF>4711", f"<nNF>{int(self.invoice_key[25:34])}")

    def invoice_body(self) -> dict[str, str]:
        return {"xml": base64.b64encode(self.invoice().encode()).decode(), "order": "new"}

    def invoice_file(self) -> str:
        self.ledger.path("invoice.xml").write_text(self.invoice())
        return str(self.ledger.path("invoice.xml"))


class Step(NamedTuple):
    """One write, as a command and as a request.

    `change` is what it adds to each item's stock on hand at `HERE`, and `shows` is a text that its answer must have.
    A slow step takes only a few of the documents.
    """

    name: str
    command: Callable[[Document], str]
    request: Callable[[Document], tuple[str, object]]
    change: int = 0
    shows: str = "position"
    is_slow: bool = False


def documents(ledger: Ledger, series: str, interface: str, is_long: bool) -> list[Document]:
    is_limited = interface == HTTP and series not in ("purchase", "invoice")
    size = LINES_PER_ORDER if not is_long else ledger.http_lines if is_limited else ledger.lines
    counts = (LONG_DOCUMENTS, LONG_DOCUMENTS) if is_long else (ledger.commands, ledger.requests)
    # The interfaces have different ids.
    numbers = range(counts[0]) if interface == CLI else range(counts[0], sum(counts))
    return [Document(ledger, f"{series}-{number + 1}", range(number * size, (number + 1) * size)) for number in numbers]


def series(name: str, steps: Sequence[Step], is_long: bool) -> list[list[Feature]]:
    """Returns a group for each interface, in which the same documents go through all steps."""
    def feature(step: Step, interface: str) -> Feature:
        def run(ledger: Ledger) -> int:
            subjects = documents(ledger, name, interface, is_long)[:ledger.commands if step.is_slow else None]
            before = ledger.on_hand(subjects[-1].items[-1], HERE)
            for document in subjects:
                answer: Any = ledger.cli(*step.command(document).split()) if interface == CLI else ledger.http(*step.request(document))
                expect(step.shows in str(answer), True, f"{step.shows} is in {str(answer)[:500]}")
                if "purchaseOrder" in answer:
                    ledger.saved[document.id] = answer["purchaseOrder"]["order"]
            expect(ledger.on_hand(subjects[-1].items[-1], HERE) - before, step.change, "the change of the stock on hand")
            return len(subjects) * (len(subjects[0].items) if is_long else 1)

        return Feature(step.name, interface, LINES if is_long else COMMANDS if interface == CLI else REQUESTS, run)

    return [[feature(step, interface) for step in steps] for interface in (CLI, HTTP)]


DELIVERY = [
    Step("long receipt", lambda d: f"stock receive {d.words(f'@{HERE}=10')} --document {d.id}",
         lambda d: ("receipts", d.body(quantity=10)), 10),
    Step("long receipt: correct its cost", lambda d: f"cost correct {d.words('=1.30')} --delivery {d.id}",
         lambda d: ("deliveries:correct-cost", {
             "entry": d.entry, "location": HERE, "currency": CURRENCY, "lines": d.lines(quantity=1, cost=130)})),
    Step("long receipt: reverse", lambda d: f"stock reverse {d.id}",
         lambda d: ("deliveries:reverse", {"entry": d.entry, "location": HERE}), -10),
]
STOCKTAKE = [
    Step("long count", lambda d: f"stock count {d.words(f'@{HERE}={OPENING_STOCK - 1}:{OPENING_STOCK}')} --document {d.id}",
         lambda d: ("counts", d.body(counted=OPENING_STOCK - 1, book=OPENING_STOCK)), -1),
    Step("long adjustment", lambda d: f"stock adjust {d.words(f'@{HERE}=2')} --reason found",
         lambda d: ("adjustments", d.body(quantity=2) | {"reason": "found"}), 2),
    Step("long list of damage", lambda d: f"stock mark-unavailable {d.words(f'@{HERE}=1')} --reason torn",
         lambda d: ("damage", d.body(quantity=1) | {"reason": "torn"})),
    Step("long write-off", lambda d: f"stock write-off {d.words(f'@{HERE}=1')} --reason torn",
         lambda d: ("write-offs", d.body(quantity=1) | {"reason": "torn"}), -1),
]
SALE = [
    Step("long sale", lambda d: f"stock sell {d.words(f'@{HERE}=1')} --sale {d.id}",
         lambda d: ("sales", d.body(quantity=1) | {"sale": d.id}), -1),
    Step("long sale: return", lambda d: f"sale return {d.id} {d.words(f'@{HERE}=1')}",
         lambda d: ("returns", d.body(quantity=1) | {"sale": d.id}), 1),
]
TRANSFER = [
    Step("long transfer: create", lambda d: f"transfer create {d.words('=2')} --from {THERE} --to {HERE} --id {d.id}",
         lambda d: ("transfers", {"transfer": d.id, "from": THERE, "to": HERE, "lines": d.lines(quantity=2)})),
    Step("long transfer: ship", lambda d: f"transfer ship {d.id} {d.words('=2')}",
         lambda d: (f"transfers/{d.id}/ship", {"lines": d.lines(quantity=2)})),
    Step("long transfer: receive", lambda d: f"transfer receive {d.id} {d.words('=2')}",
         lambda d: (f"transfers/{d.id}/arrive", {"lines": d.lines(ok=2)}), 2),
]
PURCHASE = [
    Step("long purchase order: create", lambda d: f"purchase create {d.words('=6@1.20')} --from v1 --to {HERE} --place",
         lambda d: ("purchase-orders", {"supplier": "v1", "location": HERE, "place": True, "lines": d.lines(quantity=6, cost=720)}),
         shows="ORDERED"),
    Step("long purchase order: edit", lambda d: f"purchase edit {d.purchase} {d.words('=12')}",
         lambda d: (f"purchase-orders/{d.purchase}/update", {"lines": d.lines(quantity=12)}), shows="'ordered': 12"),
    Step("long purchase order: receive", lambda d: f"purchase receive {d.purchase} {d.words('=12')}",
         lambda d: (f"purchase-orders/{d.purchase}/receive", {"location": HERE, "lines": d.lines(ok=12)}), 12),
    Step("long purchase order: reverse", lambda d: f"purchase reverse {d.purchase}",
         lambda d: ("deliveries:reverse", {"order": d.purchase, "location": HERE}), -12),
]
INVOICE = [
    Step("long NF-e invoice: dry run", lambda d: f"import invoice {d.invoice_file()} --order new --dry-run",
         lambda d: ("invoices:check", d.invoice_body()), shows="'ready': True"),
    Step("long NF-e invoice: import", lambda d: f"import invoice {d.invoice_file()} --order new",
         lambda d: ("invoices:import", d.invoice_body()), shows="'PO"),
    Step("long NF-e invoice: take back", lambda d: f"purchase take-back {d.invoice_key}",
         lambda d: ("invoices:take-back", {"key": d.invoice_key})),
]


def order_body(number: str, recipient: dict[str, str], lines: list[dict[str, object]]) -> dict[str, object]:
    return {"source": "web", "number": number, "recipient": recipient, "lines": [line | {"price": money(PRICE)} for line in lines]}


ORDER = [
    Step("order: book", lambda d: f"order book {d.id} {d.words(f'@{THERE}=2:2.50')} --source web --name Ada --contact {d.id}@example.com",
         lambda d: ("orders", order_body(d.id, d.recipient, d.lines(location=THERE, quantity=2))), shows="CONFIRMED"),
    Step("order: mark as paid", lambda d: f"reservation mark-paid web:{d.id} --payment pay-{d.id}",
         lambda d: (f"reservations/web:{d.id}/mark-paid", {"payment": f"pay-{d.id}"}), shows="'due': 0"),
    Step("order: move", lambda d: f"order move web:{d.id} --to {HERE}",
         lambda d: (f"reservations/web:{d.id}/move", {"destination": HERE}), shows=f"'{HERE}'"),
    Step("order: fulfil", lambda d: f"reservation fulfill web:{d.id}", lambda d: (f"pickups/web:{d.id}/fulfill", {}), -2),
    Step("order: return", lambda d: f"reservation return web:{d.id} {d.words(f'@{HERE}=1')}",
         lambda d: ("returns", d.body(quantity=1) | {"reservation": f"web:{d.id}"}), 1),
    Step("order: refund", lambda d: f"order refund web:{d.id} --refund-id back-{d.id}",
         lambda d: (f"reservations/web:{d.id}/refund", {"refundId": f"back-{d.id}"}), shows="'owed': 0"),
    Step("customer: export", lambda d: f"customer export --contact {d.id}@example.com",
         lambda d: ("customers:export", {"contact": f"{d.id}@example.com"}), shows="@example.com", is_slow=True),
    Step("customer: erase", lambda d: f"customer erase --contact {d.id}@example.com",
         lambda d: ("customers:erase", {"contact": f"{d.id}@example.com"}), shows="web:order-", is_slow=True),
]
CART = [
    Step("order: confirm", lambda d: f"reservation confirm {d.id} --name Ada --contact {d.id}@example.com",
         lambda d: (f"reservations/{d.id}/confirm", {"recipient": d.recipient}), shows="CONFIRMED"),
    Step("order: cancel", lambda d: f"reservation release {d.id}", lambda d: (f"reservations/{d.id}/cancel", {}), shows="RELEASED"),
]
ITEM = [
    Step("item: edit", lambda d: f"item edit {d.spare_sku} --title Olives",
         lambda d: ("items:upsert", {"sku": d.spare_sku, "title": "Olives", "only": ["title"]})),
    Step("item: change the unit", lambda d: f"item change-unit {d.spare_sku} --unit kg",
         lambda d: ("items:change-unit", {"sku": d.spare_sku, "unit": "kg", "decimals": 3})),
    Step("item: rename", lambda d: f"item rename {d.spare_sku} new-{d.spare_sku}",
         lambda d: ("items:rename", {"sku": d.spare_sku, "newSku": f"new-{d.spare_sku}"})),
]


def hold_carts(interface: str) -> Feature:
    def run(ledger: Ledger) -> int:
        file, carts = ledger.path("carts.csv"), documents(ledger, "cart", interface, is_long=False)
        lines = [f"{cart.id},customer:ada,g{item},{THERE},2" for cart in carts for item in cart.items]
        file.write_text("\n".join(["reservation,owner,sku,location,quantity", *lines]))
        return ledger.cli("import", "reservations", file)["lines"]["imported"]

    return Feature("hold the carts", interface, "", run)


def book_open_orders(ledger: Ledger) -> int:
    """Books pick-ups at s0. Each has one unit of g0, which gives that item a long history."""
    ledger.http("receipts", {"location": "s0", "lines": [{"sku": "g0", "quantity": ledger.orders}]})
    for number in range(ledger.orders):
        lines = [{"sku": f"g{item}", "location": "s0", "quantity": 1} for item in (0, 1 + number)]
        ledger.http("orders", order_body(f"A{number}", {"name": f"Customer {number}", "contact": f"customer-{number}@example.com"}, lines))
    expect(ledger.peek("stock/s0/g0?consistency=linearizable")["reserved"], ledger.orders, "units reserved")
    return ledger.orders


OPEN_ORDERS = Feature("order: book with a busy item", HTTP, REQUESTS, book_open_orders)
GROUPS = [
    *series("delivery", DELIVERY, True), *series("count", STOCKTAKE, True), *series("sale", SALE, True),
    *series("transfer", TRANSFER, True), *series("purchase", PURCHASE, True), *series("invoice", INVOICE, True),
    *([hold_carts(group[0].interface), *group] for group in series("cart", CART, False)),
    *series("order", ORDER, False), *series("item", ITEM, False)]
