"""What callers without a name may hold over HTTP, through proxies and several nodes."""
import concurrent.futures
import datetime
import itertools
import json

from checks.apart import apart
from checks.asking import new_id, stocked
from checks.http_reads import http_ask, is_problem
from checks.metrics import exposition, samples
from checks.harness import check, eventually

FLAGS = ("--visitor-holds", "2", "--visitor-share", "50", "--trusted-proxies", "127.0.0.0/8")
CART = "a-secret-of-a-cart-that-nobody-guesses"


def post(node, path, client, **members):
    """A write of a cart, as a proxy on this machine passes it on."""
    body = json.dumps({"requestId": new_id(), "cart": CART, **members})
    headers = {"Content-Type": "application/json", "X-Forwarded-For": f"198.51.100.1, {client}"}
    return http_ask(node, path, "POST", body, headers)


def take(node, sku, quantity, client):
    return post(node, "/v1/holds", client, lines=[{"sku": sku, "quantity": quantity}])


def shown(node, quantity):
    """An item with so many units, which this very node has heard of."""
    sku, _ = stocked(node, quantity)
    path = f"/v1/availability?sku={sku}"
    eventually(lambda: http_ask(node, path).json["items"][0]["available"] == quantity, 10, "stock is shown")
    return sku


@check
def visitors_hold_no_more_than_they_may(cluster):
    with apart(cluster, lambda node: FLAGS, has_staff=True) as own:
        node, other = own.followers()
        sku = shown(node, 10)
        first, second = (take(node, sku, 1, "203.0.113.1") for _ in range(2))
        assert (first.status, second.status) == (201, 201), (first.body, second.body)
        told = is_problem(take(node, sku, 1, "203.0.113.1"), 429, "too-many-holds")
        assert "this address has 2 holds or unpaid orders" in told["detail"], told

        # Half of what the address with the most has left.
        told = is_problem(take(node, sku, 5, "2001:db8::1"), 429, "too-many-holds")
        assert told["sku"] == sku and "4 more may be held" in told["detail"], told
        assert take(node, sku, 4, "2001:db8::1").status == 201
        is_problem(take(node, sku, 2, "203.0.113.2"), 429, "too-many-holds")

        # Given back through another node, it makes room here as well.
        hold = first.json["hold"]["reservation"]
        assert post(other, f"/v1/holds/{hold}:release", "203.0.113.1").status == 200
        eventually(lambda: take(node, sku, 1, "203.0.113.1").status == 201, 10, "there is room again")

        now = samples(exposition(node))
        assert now["estoque_visitor_holds"] == 3, now
        assert now['estoque_visitor_holds_refused_total{limit="client"}'] >= 1, now
        assert now['estoque_visitor_holds_refused_total{limit="item"}'] >= 2, now


@check
def by_default_one_visitor_orders_half_of_an_item_at_most_and_must_pay_in_time(cluster):
    with cluster.alone("one-visitor") as node:
        sku = shown(node, 100)
        is_problem(take(node, sku, 100, "203.0.113.1"), 429, "too-many-holds")
        hold = take(node, sku, 50, "203.0.113.1").json["hold"]["reservation"]
        order = post(node, f"/v1/holds/{hold}:confirm", "203.0.113.1", recipient={"name": "Ana", "contact": "ana@example.com"}).json
        due, ordered = map(datetime.datetime.fromisoformat, (order["hold"]["payBy"], order["time"]))
        assert due - ordered == datetime.timedelta(days=3), order
        # No proxy is trusted, so this is the same visitor.
        is_problem(take(node, sku, 1, "203.0.113.2"), 429, "too-many-holds")


@check
def many_visitors_at_once_leave_half_of_an_item(cluster):
    with apart(cluster, lambda node: FLAGS) as own:
        node = own.followers()[0]
        sku = shown(node, 20)

        addresses = (f"203.0.{number // 250}.{number % 250}" for number in itertools.count())
        taken = []

        def hold(address):
            if take(node, sku, 1, address).status == 201:
                taken.append(address)

        with concurrent.futures.ThreadPoolExecutor(40) as pool:
            list(pool.map(hold, itertools.islice(addresses, 100)))
        assert 0 < len(taken) <= 10, taken
        # A node that is still behind with its own state gives less, and then the rest.
        eventually(lambda: hold(next(addresses)) or len(taken) == 10, 10, "half of it is held")
        is_problem(take(node, sku, 1, next(addresses)), 429, "too-many-holds")
