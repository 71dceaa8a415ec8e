"""Another shop's revisions, voided hand-overs and entries that are taken back, through HTTP and the command line of a real node."""
import re
from typing import Any

from checks.cluster import Cluster
from checks.corrections import failure, printed
from checks.harness import check
from checks.order_commands import euros
from checks.order_money import balance, put_on_sale
from checks.purchasing_files import Chain, chain_of


def listed(chain: Chain, query: str) -> list[str]:
    orders = chain.shop.of("manager").get(f"/v1/orders?{query}&consistency=linearizable")["orders"]
    return [order["order"] for order in orders]


def follows_revisions_over_http(chain: Chain) -> None:
    manager = chain.shop.of("manager")

    def state(number: str, revision: int, teas: int, price: int | None = 1000, **members: Any) -> Any:
        lines = [{"sku": "tea", "location": "centro", "quantity": teas, "price": price and euros(price)}]
        return manager.post("/v1/orders", {"source": "shop", "number": number, "revision": revision, "lines": lines, **members})

    def reserved() -> int:
        return int(manager.get("/v1/stock/centro/tea?consistency=linearizable")["reserved"])

    assert state("1", 1, 2, price=None)["detail"] == "lines[0].price is required"
    assert balance(state("1", 1, 2)) == {"total": 2000, "due": 2000}
    booking = state("1", 3, 53, payment="pi_1")["reservation"]["booking"]
    assert (booking["revision"], booking["uncovered"]) == (3, [{"sku": "tea", "location": "centro", "quantity": 3}])
    assert state("1", 2, 5)["reason"] == "RESERVATION_EXISTS" and reserved() == 53
    refunded = state("1", 4, 3, payment="pi_1", refunds=[{"id": "re_1", "amount": euros(50_000)}])
    assert (balance(refunded), reserved()) == ({"total": 3000, "paid": 53_000, "refunded": 50_000}, 3)
    history = printed(chain, "history", "--document", "1", "--min-position", str(refunded["position"]))
    assert re.search(r"REVISE_ORDER .* -500\.00 EUR", history) and re.search(r"REVISE_ORDER .* 530\.00 EUR", history), history

    # A cancellation overtakes its order.
    assert state("2", 2, 1, cancelled=True)["reservation"]["state"] == "RELEASED"
    assert state("2", 1, 1)["reason"] == "RESERVATION_EXISTS" and reserved() == 3
    assert (listed(chain, "state=open"), listed(chain, "state=closed")) == (["1"], ["2"])
    state("2", 3, 1)
    assert (listed(chain, "state=open"), listed(chain, "state=closed")) == (["1", "2"], [])
    for number in "12":
        state(number, 9, 1, cancelled=True)
    assert (listed(chain, "filter=owed"), reserved()) == (["1"], 0)


def undoes_mistakes_on_the_command_line(chain: Chain) -> None:
    book = ("order", "book", "3", "--source", "shop", "--currency", "EUR")
    short = chain.run(*book, "ham@centro=5.5:20.00", "--revision", "1", "--name", "Ada", "--contact", "ada@example.com")
    assert short["reservation"]["booking"]["uncovered"][0]["quantity"] == "0.500"
    said = printed(chain, *book, "ham@centro=6:20.00", "--revision", "2", with_notes=True)
    assert "the stock didn't cover 0.500 kg of ham at centro" in said, said
    chain.run(*book, "ham@centro=1:20.00", "--revision", "3", "--payment", "pi_3", "--paid", "19.00", "--refund", "re_3=1.00")

    chain.run("reservation", "fulfill", "3")
    void = ("reservation", "return", "3", "ham@centro=1", "--void")
    assert "--void can't be combined" in failure(chain, *void, "--damaged", code=2)
    assert listed(chain, "state=open") == []
    assert chain.run(*void)["reservation"]["state"] == "CONFIRMED"
    assert listed(chain, "state=open") == ["3"]

    take_back = ("order", "take-back", "3")
    assert "exactly one of" in failure(chain, *take_back, code=2)
    assert "take the refund back first" in failure(chain, *take_back, "--payment", "pi_3")
    chain.run("order", "waive", "3")
    chain.run(*take_back, "--waiver")
    chain.run(*take_back, "--refund-id", "re_3")
    last = chain.run(*take_back, "--payment", "pi_3")
    assert balance(last) == {"total": 2000, "due": 2000}
    assert [(one["kind"], one["reference"]) for one in last["reservation"]["takenBack"]] == [
        ("WAIVER", None), ("REFUND", "re_3"), ("PAYMENT", "pi_3")]
    assert re.search(r"pi_3 +PAYMENT TAKEN BACK +19\.00 EUR", printed(chain, "order", "get", "3"))
    history = printed(chain, "history", "--document", "pi_3", "--min-position", str(last["position"]))
    assert re.search(r"TAKE_BACK_PAYMENT .* -19\.00 EUR", history), history


@check
def an_order_of_another_shop_follows_its_revisions_and_its_mistakes_can_be_undone(cluster: Cluster) -> None:
    with chain_of(cluster, "revised") as chain:
        put_on_sale(chain)
        follows_revisions_over_http(chain)
        undoes_mistakes_on_the_command_line(chain)
        assert chain.run("cluster", "verify")["isWell"]
