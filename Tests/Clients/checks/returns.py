"""Returns, paid hand-overs and erasures at real stores' agents."""
import json
from typing import Any

from checks.access import closed, places
from checks.asking import ask, new_id, reserve, stocked
from checks.backup import run
from checks.cluster import Cluster
from checks.http_reads import http_ask
from checks.harness import check, eventually
from checks.store_agent import Link, StoreAgent
from checks.tills import people, running

DAY = "2026-12-25"
NAMES = ERASED, COLLECTED, WAITING = "Erasmo Apagado", "Coleta Feita", "Espera Ainda"


def post(agent: StoreAgent, path: str, body: dict[str, Any]) -> Any:
    headers = {"content-type": "application/json", "idempotency-key": new_id()}
    return http_ask(agent, path, "POST", json.dumps(body), headers, timeout=30)


def cash(amount: int) -> dict[str, Any]:
    return {"day": DAY, "currency": "EUR", "tenders": [{"label": "CASH", "amount": amount}]}


def wait_until_synced(agent: StoreAgent) -> None:
    def is_synced() -> bool:
        status = http_ask(agent, "/v1/status").json
        return bool(status["state"] == "CONNECTED" and status["outboxDepth"] == 0)

    eventually(is_synced, 60, f"{agent.location} is connected and has sent its facts")


def sell(agent: StoreAgent, sku: str, quantity: int) -> Any:
    lines = [{"sku": sku, "quantity": quantity, "price": {"amount": 2500, "currency": "EUR"}}]
    sold = post(agent, "/v1/sales", {"lines": lines, "payment": cash(2500 * quantity)})
    assert sold.status == 200, sold.json
    wait_until_synced(agent)
    return sold.json


def new_orders(node: Any, sku: str, location: str) -> dict[str, str]:
    """Confirms one order for each name, and returns the reservations by name."""
    orders = {name: reserve(node, sku, location, 1).reservation_id for name in NAMES}
    for name, order in orders.items():
        ask(node, "Confirm", reservation_id=order, recipient={"name": name, "contact": f"{new_id()}@example.com"})
    return orders


def waiting(agent: StoreAgent) -> dict[str, Any]:
    return {order["reservation"]: order for order in http_ask(agent, "/v1/pickups").json.get("pickups", [])}


def stored_names(agent: StoreAgent) -> set[str]:
    data = b"".join(path.read_bytes() for path in agent.data.iterdir() if path.is_file())
    return {name for name in NAMES if name.encode() in data}


@check
def a_till_refuses_a_second_refund_of_what_came_back_at_a_node(cluster: Cluster) -> None:
    node = cluster.followers()[0]
    (sku, north), (_, south) = stocked(node, 20), stocked(node, 1)
    with StoreAgent(cluster, north) as till:
        till.wait_for_allotment(node, sku)
        sale = sell(till, sku, 1)["sale"]
        run(cluster, "sale", "return", sale, f"{sku}@{north}=1", "--to", south, "--node", f"127.0.0.1:{node.rpc_port}")
        assert http_ask(till, f"/v1/sales/{sale}").json["lines"][0]["returned"] == 1
        again = post(till, "/v1/returns", {"sale": sale, "lines": [{"sku": sku, "quantity": 1}], "payment": cash(2500)})
        assert again.json.get("reason") == "EXCEEDS_SOLD_QUANTITY", again.json
        assert http_ask(till, f"/v1/days/{DAY}").json["refunded"] == []


@check
def a_receipt_is_returned_at_another_store_once_and_an_offline_till_says_what_it_cannot_check(cluster: Cluster) -> None:
    node = cluster.leader()
    (sku, north), (_, south) = stocked(node, 20), stocked(node, 1)
    with Link(node.rpc_port) as link, StoreAgent(cluster, north) as seller, StoreAgent(cluster, south, ports=[link.port]) as other:
        seller.wait_for_allotment(node, sku)
        wait_until_synced(other)
        sold = sell(seller, sku, 2)
        number = sold["payment"]["receipt"]
        assert {north, south} <= set(http_ask(other, "/v1/locations").json["locations"])
        assert http_ask(other, "/v1/sales/nobody-261225-1").json["checked"] == "LEDGER"
        found = http_ask(other, f"/v1/sales/{number}").json
        assert (found["sale"], found["checked"], found["paid"]["amount"]) == (sold["sale"], True, 5000), found

        one = {"sale": number, "lines": [{"sku": sku, "quantity": 1}]}
        assert post(other, "/v1/refunds:quote", one).json["refund"]["amount"] == 2500
        assert post(other, "/v1/returns", {**one, "payment": cash(5001)}).json["reason"] == "EXCEEDS_PAYMENT"
        back = post(other, "/v1/returns", {**one, "payment": cash(2500)}).json
        assert (back["checked"], back["payment"]["receipt"]) == (True, f"{south}-261225-1"), back
        assert http_ask(other, f"/v1/items/{sku}").json["onHand"] == 1

        # The link holds back all calls until the till has given up on them.
        link.stall()
        assert http_ask(other, f"/v1/sales/{number}", timeout=30).json["checked"] == "STORE"
        late = post(other, "/v1/returns", {**one, "payment": cash(2500)}).json
        assert late["unchecked"] == "OFFLINE", late
        link.restore()
        wait_until_synced(other)
        assert post(seller, "/v1/returns", {**one, "payment": cash(1)}).json["reason"] == "EXCEEDS_SOLD_QUANTITY"
        assert http_ask(seller, f"/v1/sales/{number}").json["refunded"]["amount"] == 5000
        assert [part["amount"] for part in http_ask(other, f"/v1/days/{DAY}").json["refunded"]] == [5000]
        assert http_ask(other, "/v1/status").json["sinceStart"]["conflicts"] == 0


@check
def an_agent_keeps_no_erased_or_collected_orders_recipient_and_its_receipt_finds_the_order(cluster: Cluster) -> None:
    node = cluster.leader()
    sku, location = stocked(node, 20)
    orders = new_orders(node, sku, location)
    with StoreAgent(cluster, location) as till:
        eventually(lambda: len(waiting(till)) == 3, 60, "the agent has the orders")
        assert stored_names(till) == set(NAMES)
        run(cluster, "customer", "erase", "--order", orders[ERASED], "--node", f"127.0.0.1:{node.rpc_port}")
        price = waiting(till)[orders[COLLECTED]]["lines"][0]["price"] or {"amount": 990, "currency": "EUR"}
        body = {"lines": [{"sku": sku, "quantity": 1, "price": price}], "payment": cash(price["amount"])}
        receipt = post(till, f"/v1/pickups/{orders[COLLECTED]}/fulfill", body).json
        eventually(lambda: stored_names(till) == {WAITING}, 30, "the agent's files have only the waiting customer")
        found = http_ask(till, f"/v1/sales/{receipt['payment']['receipt']}").json
        assert (found["reservation"], found["checked"], found["paid"]) == (orders[COLLECTED], True, price), found


@check
def the_role_of_a_store_is_enough_to_take_back_another_stores_order(cluster: Cluster) -> None:
    with closed(cluster, "returns") as own:
        node = own.leader()
        mine, theirs = places(node)
        tokens = people(node, mine, theirs)
        ask(node, "Confirm", reservation_id=theirs.hold, order_reference="W-other")
        ask(node, "Fulfill", reservation_id=theirs.hold)
        with running(own, mine, tokens.agent) as till:
            eventually(lambda: till.ask("/v1/sales/W-other", tokens.ana).status == 200, 30, "the till finds the order")
            assert theirs.location in till.ask("/v1/locations", tokens.ana).json["locations"]
            body = json.dumps({"sale": "W-other", "lines": [{"sku": mine.sku, "quantity": 1}]})

            def send(path: str, token: str | None) -> Any:
                headers = {"content-type": "application/json", "idempotency-key": new_id()}
                return till.ask(path, token, method="POST", body=body, headers=headers)

            assert [send(path, None).status for path in ("/v1/refunds:quote", "/v1/exchanges")] == [401, 401]
            assert till.ask("/v1/locations").status == 401
            eventually(lambda: till.ask("/v1/status", tokens.ana).json["state"] == "CONNECTED", 30, "the till is ready")
            back = send("/v1/returns", tokens.ana).json
            assert back.get("checked") is True, back
