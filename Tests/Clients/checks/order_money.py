"""An order's payments, refunds and balance, through the command line and HTTP of a real node."""
import csv
import io
import re
from typing import Any

from checks.access import grant
from checks.asking import new_id
from checks.cluster import Cluster
from checks.corrections import failure, printed
from checks.harness import check
from checks.order_commands import euros
from checks.parity import CHANNEL, SECRET
from checks.purchasing_files import Chain, chain_of


def put_on_sale(chain: Chain) -> None:
    for sku, price in (("tea", "19.90"), ("mug", "49.90"), ("ham", "24.90")):
        chain.run("item", "edit", sku, "--price", price, "--currency", "EUR")
    chain.run("stock", "receive", "tea@centro=50", "mug@centro=50", "ham@centro=5")


def balance(answer: Any) -> dict[str, int]:
    """Returns the amounts of an order's balance that aren't 0."""
    (amounts,) = answer["reservation"]["balance"]
    return {name: amount for name, amount in amounts.items() if amount and name != "currency"}


@check
def an_order_shows_what_is_due_or_owed_until_that_is_settled(cluster: Cluster) -> None:
    with chain_of(cluster, "settled") as chain:
        manager = chain.shop.of("manager")
        put_on_sale(chain)
        # The amounts below are in their orders' currency, whatever the ledger's is.
        chain.run("settings", "set", "--currency", "JPY")

        def order(number: str, *lines: str, terms: tuple[str, ...] = ()) -> Any:
            hold = chain.run("reservation", "reserve", *lines, "--owner", "customer:c-1")["reservation"]["id"]
            return chain.run("reservation", "confirm", hold, "--order", number, *terms)

        def listed(name: str) -> list[str]:
            numbers = [one["orderReference"] for one in chain.run("order", "list", f"--{name}")["orders"]]
            part = manager.get("/v1/attention?consistency=linearizable")[f"money{name.title()}"]
            assert [one["order"] for one in part["first"]] == numbers, part
            return numbers

        order("A-1", "ham@centro=0.5")
        chain.run("reservation", "mark-paid", "A-1", "--payment", "pi_1")
        assert balance(chain.run("reservation", "fulfill", "A-1", "ham@centro=0.55")) == {"total": 1370, "paid": 1245, "due": 125}
        assert (listed("due"), listed("owed")) == (["A-1"], [])
        assert re.search(r"TO PAY\n.* 1\.25 EUR\n", printed(chain, "order", "get", "A-1"))
        back = ("reservation", "return", "A-1", "ham@centro=0.55", "--refund-id", "re_1", "--refund")
        assert "EXCEEDS_PAYMENT" in failure(chain, *back, "13.70")
        assert balance(chain.run(*back, "12.45")) == {"paid": 1245, "refunded": 1245}

        order("A-2", "mug@centro=1", "tea@centro=1")
        chain.run("reservation", "mark-paid", "A-2", "--payment", "pi_2", "--amount", "60.00")
        rest = ("reservation", "mark-paid", "A-2", "--payment", "pi_3")
        assert "must be EUR" in failure(chain, *rest, "--amount", "9.80", "--currency", "GBP")
        chain.run(*rest)
        assert balance(chain.run("reservation", "release", "A-2", "tea@centro=1")) == {"total": 4990, "paid": 6980, "owed": 1990}
        assert (listed("due"), listed("owed")) == ([], ["A-2"])
        file = manager.send("/v1/orders?filter=owed&format=csv").body.decode("utf-8-sig")
        rows = csv.DictReader(io.StringIO(file))
        assert [(row["amountOwed"], row["lineTotal"]) for row in rows] == [("19.90", "49.90"), ("19.90", "0.00")]
        refunded = chain.run("order", "refund", "A-2", "--refund-id", "re_2")
        assert balance(refunded) == {"total": 4990, "paid": 6980, "refunded": 1990}
        history = printed(chain, "history", "--document", "A-2", "--min-position", str(refunded["position"]))
        assert re.search(r"REFUND_ORDER .*-19\.90 EUR", history), history
        chain.run("reservation", "fulfill", "A-2")
        whole = chain.run("reservation", "return", "A-2", "mug@centro=1", "--refund", "49.90", "--refund-id", "re_3")
        assert balance(whole) == {"paid": 6980, "refunded": 6980}

        terms = ("--line-total", "tea@centro=50.00", "--shipping", "4.90", "--discount", "2.00")
        made = order("A-3", "tea@centro=3", terms=terms)
        assert (balance(made), made["reservation"]["lines"][0]["total"]) == ({"total": 5290, "due": 5290}, euros(5000))
        path = f"/v1/reservations/{made['reservation']['id']}"
        manager.post(f"{path}/mark-paid", {"payment": "pi_4", "amount": euros(5000)})
        chain.run("reservation", "fulfill", "A-3")
        assert balance(chain.run("order", "waive", "A-3")) == {"total": 5000, "paid": 5000}
        goodwill = manager.post(f"{path}/refund", {"refundId": "re_4", "amount": euros(500)})
        assert [(one["kind"], one["amount"]) for one in goodwill["reservation"]["adjustments"]] == [
            ("WAIVED", euros(-290)), ("GOODWILL", euros(-500))]
        booked = chain.run("order", "book", "7", "tea@centro=3:19.90", "--source", "market", "--payment", "p", "--currency", "EUR", *terms)
        assert balance(booked) == {"total": 5290, "paid": 5290}
        assert (listed("due"), listed("owed")) == ([], [])
        assert chain.run("cluster", "verify")["isWell"]


@check
def a_visitor_sets_no_amount_and_orders_nothing_without_a_price(cluster: Cluster) -> None:
    with chain_of(cluster, "visited") as chain:
        put_on_sale(chain)
        chain.run("item", "upsert", "sofa", "--title", "Sofa")
        chain.run("stock", "receive", "sofa@centro=5")
        chain.run("location", "edit", "centro", "--online")
        grant(chain.shop.admin, "anonymous", CHANNEL)

        def confirm(role: str | None, *skus: str, **members: Any) -> Any:
            caller, hold = chain.shop.of(role), new_id()
            lines = [{"sku": sku, "location": "centro", "quantity": 1} for sku in skus]
            assert "hold" in caller.post("/v1/holds", {"requestId": hold, "cart": SECRET, "lines": lines})
            return caller.post(f"/v1/holds/{hold}:confirm", {
                "requestId": new_id(), "cart": SECRET, "recipient": {"name": "Ada", "contact": "ada@example.com"}, **members})

        assert confirm(None, "tea", "sofa")["reason"] == "ITEM_NOT_PRICED"
        amounts = {"lineTotals": [{"sku": "tea", "location": "centro", "total": euros(1000)}],
                   "shipping": euros(490), "discount": euros(90)}
        for name, amount in amounts.items():
            assert confirm(None, "tea", **{name: amount})["detail"].startswith(f"{name} must be omitted by a visitor")
        assert confirm("channel", "tea", **amounts)["hold"]["amountDue"] == [euros(1400)]
