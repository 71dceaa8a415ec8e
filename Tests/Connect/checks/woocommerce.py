"""Keeping a WooCommerce shop in step, against a mock of its API."""
from collections.abc import Callable
from typing import Any

from checks.harness import FULL, Site, check, check_each, eventually
from checks.sources import await_problem, level
from checks.woocommerce_mock import KEY, SECRET, Answer, Order, Product, WooCommerce


def settings(site: Site, url: str, more: str = "") -> str:
    (site.directory / "woo.key").write_text(f"{KEY}\n{SECRET}\n")
    return f"""
[[shop]]
name = "web"
kind = "woocommerce"
url = "{url}"
keyFile = "woo.key"
currency = "EUR"
locations = ["lisbon"]
prices = true
pollInterval = "100ms"
settleTime = "200ms"
{more}
"""


def stock_up(site: Site, units: dict[str, int]) -> None:
    """Creates items that cost 10.00, with stock in Lisbon."""
    items = site.directory / "items.csv"
    items.write_text("sku,title,price,currency\n" + "".join(f'"{sku}",Goods,10.00,EUR\n' for sku in units))
    site.estoque("import", "items", items)
    site.estoque("stock", "receive", *(f"{sku}@lisbon={count}" for sku, count in units.items()))


def await_equal(site: Site, found: Callable[[], Any], expected: Any) -> None:
    eventually(lambda: found() == expected, lambda: f"{found()} is {expected}; {site.problems()}")


def await_stock(site: Site, product: Product, shown: int, on_hand: int, reserved: int) -> None:
    """Waits for the shop's number, and for the ledger's."""
    await_equal(site, lambda: (product.stock, *map(level(site, product.sku).get, ("onHand", "reserved"))), (shown, on_hand, reserved))


def booked(site: Site, order: Order) -> dict[str, Any]:
    return site.json("reservation", "get", f"web:{order.id}")["reservation"]


def await_balance(site: Site, order: Order, total: int, paid: int, refunded: int = 0) -> None:
    await_equal(site, lambda: [booked(site, order)["balance"][0][name] for name in ("total", "paid", "refunded")], [total, paid, refunded])


def follow_orders(site: Site, shop: WooCommerce) -> None:
    """Takes orders through all that customers and staff do to them."""
    tea, tee, cap = shop.add("TEA", 99, "9.00"), shop.add("TEE", None), shop.add("CAP", 1)
    small, large = shop.add("TEE,S é", 0, parent=tee), shop.add("TEE-L", 5, parent=tee)
    # The colours of the cap have no SKUs, and share its stock.
    red, card = shop.add("", None, parent=cap), shop.add("", None, "25.00", is_virtual=True)
    shop.place((tea, 4), status="completed", age=30)
    waiting = shop.place((tea, 1), status="on-hold", age=600)
    stock_up(site, {"TEA": 20, "TEE,S é": 8, "TEE-L": 5, "CAP": 6})
    site.start(settings(site, shop.url))
    await_stock(site, tea, 19, 20, 1)
    await_equal(site, lambda: (tea.price, small.stock, large.stock, cap.stock), ("10.00", 8, 5, 6))
    await_balance(site, waiting, 900, 0)

    paid = shop.place((tea, 3), (small, 2), (red, 1), (card, 1), shipping="4.90", fee="1.50", coupon_percent=10)
    unpaid = shop.place((large, 2), status="pending")
    await_stock(site, small, 6, 8, 2)
    await_stock(site, cap, 5, 6, 1)
    await_balance(site, paid, 8290, 8290)
    # The shop holds the units of an order that awaits payment, and subtracts them later.
    site.estoque("stock", "sell", "TEE-L@lisbon=1")
    await_stock(site, large, 4, 4, 2)
    shop.set_status(unpaid, "processing")
    await_balance(site, unpaid, 2000, 2000)
    await_stock(site, large, 2, 4, 2)

    # The shop doesn't date an edit, so only a read of all open orders finds it.
    shop.edit(waiting, tea, 2)
    assert site.connect("shop", "compare", "web").returncode == 0
    await_stock(site, tea, 15, 20, 5)
    shop.set_status(waiting, "cancelled")
    await_stock(site, tea, 17, 20, 3)
    shop.set_status(waiting, "processing")
    await_stock(site, tea, 15, 20, 5)
    shop.set_status(waiting, "trash")
    await_stock(site, tea, 17, 20, 3)

    # A unit that is refunded before shipping is free again, even if staff forget to restock it.
    shop.refund(paid, (tea, 1), restock=False)
    await_stock(site, tea, 18, 20, 2)
    await_balance(site, paid, 7390, 8290, 900)
    site.estoque("reservation", "fulfill", f"web:{paid.id}")
    await_equal(site, lambda: paid.status, "completed")
    # One that is refunded afterwards is on no shelf until a store takes it back.
    # The shop shows a line with the SKU that its product has now.
    red.sku = "TEE-L"
    shop.refund(paid, (small, 1))
    await_balance(site, paid, 6490, 8290, 1800)
    red.sku = ""
    await_stock(site, small, 6, 6, 0)

    shop.set_status(unpaid, "completed")
    await_stock(site, large, 2, 2, 0)
    # Tidying up changes nothing.
    shop.set_status(paid, "trash")
    last = shop.place((tea, 1))
    await_stock(site, tea, 17, 18, 1)
    site.estoque("reservation", "release", f"web:{last.id}")
    await_equal(site, lambda: last.status, "cancelled")
    await_stock(site, tea, 18, 18, 0)
    await_balance(site, paid, 6490, 8290, 1800)
    await_equal(site, site.problems, "")


# The versions differ only in how changed orders are listed, and the next check has the newer one.
@check_each("Classic Commerce", *["WooCommerce"] * FULL)
def woocommerce_orders_are_followed_from_checkout_to_refund(site: Site, version: str) -> None:
    follow_orders(site, WooCommerce(site.cleanup, is_old=version == "Classic Commerce"))


@check
def woocommerce_stays_in_step_through_races_lost_answers_and_outages(site: Site) -> None:
    shop = WooCommerce(site.cleanup)
    tea, mug, twin = shop.add("TEA", 200), shop.add("MUG", 9), shop.add("TWIN", 3)
    forgotten = shop.place((mug, 2), age=86_400)
    stock_up(site, {"TEA": 200, "MUG": 9, "TWIN": 3})
    site.start(settings(site, shop.url))
    first = shop.place((tea, 1))
    await_stock(site, tea, 199, 200, 1)
    await_stock(site, mug, 7, 9, 2)

    # An order that is deleted for good leaves no trace in the list of changes.
    with shop.lock:
        del shop.orders[forgotten.id]
    assert site.connect("shop", "compare", "web").returncode == 0
    await_stock(site, mug, 9, 9, 0)
    shop.written.clear()

    # A sale between the read and the write, whose order shows late, is not undone.
    late: list[Order] = []

    def sell_first(carry_out: Callable[[], Answer]) -> Answer:
        late.append(shop.place((tea, 2), age=20, is_late=True))
        return carry_out()
    shop.intercept("POST products/batch", sell_first)
    site.estoque("stock", "sell", "TEA@lisbon=10")
    eventually(lambda: shop.written, site.problems)
    assert shop.written[0] == (tea.id, 187)
    late[0].is_late = False
    await_stock(site, tea, 187, 190, 3)

    # A write and a report whose answers are lost count once.
    def lose_answer(carry_out: Callable[[], Answer]) -> None:
        carry_out()
    shop.intercept("POST products/batch", lose_answer)
    shop.intercept(r"POST orders/\d+", lose_answer)
    site.estoque("stock", "receive", "MUG@lisbon=5")
    site.estoque("reservation", "fulfill", f"web:{first.id}")
    await_equal(site, lambda: (mug.stock, first.status), (14, "completed"))

    throttled: list[int] = []

    def throttle(_: Callable[[], Answer]) -> Answer:
        throttled.append(len(shop.requests))
        return 429, {"Retry-After": "1"}, "<html>Slow down</html>"
    shop.intercept(".*", throttle)
    eventually(lambda: throttled and len(shop.requests) > throttled[0], site.problems)
    assert shop.requests[throttled[0]][0] - shop.requests[throttled[0] - 1][0] >= 1
    assert [stock for product, stock in shop.written if product == mug.id] == [14] and first.reported == ["completed"]

    # After a restart, more than a page of orders is read, although one leaves the list meanwhile.
    site.connector.kill()
    backlog = [shop.place((tea, 1)) for _ in range(103)]

    def trash_one(carry_out: Callable[[], Answer]) -> Answer:
        answer = carry_out()
        if isinstance(answer[2], list) and len(answer[2]) == 100:
            for order in backlog[:2]:
                shop.set_status(order, "trash")
        else:
            shop.intercept("GET orders", trash_one)
        return answer
    shop.intercept("GET orders", trash_one)
    site.connector.start()
    await_stock(site, tea, 86, 189, 103)

    shop.outage = 502, {}, "<html>Bad Gateway</html>"
    await_problem(site, "the shop answered 502")
    site.estoque("stock", "sell", "MUG@lisbon=4")
    shop.place((mug, 1))
    shop.outage = None
    await_stock(site, mug, 9, 10, 1)

    # What the shop refuses, and what can't be understood, stop nothing else.
    mug.lock = "A supplier owns this product."
    copy, odd = shop.add("TWIN", 3), shop.place((tea, 1))
    shop.statuses.append("packing")
    shop.set_status(odd, "packing")
    site.estoque("stock", "sell", "MUG@lisbon=1", "TWIN@lisbon=1", "TEA@lisbon=6")
    await_equal(site, lambda: tea.stock <= 80, True)
    shop.settings["woocommerce_prices_include_tax"] = "no"
    site.estoque("item", "upsert", "TEA", "--title", "Tea", "--price", "12.00", "--currency", "EUR")
    for words in "A supplier owns", f"the products {twin.id} and {copy.id} have this SKU", "its status packing", "would add tax":
        await_problem(site, words)
    assert (twin.stock, copy.stock, tea.price) == (3, 3, "10.00")
    assert SECRET not in shop.transcript and KEY not in site.connector.log.read_text() + site.problems()


@check
def a_check_of_woocommerce_names_the_cause_and_the_remedy(site: Site) -> None:
    shop, elsewhere = WooCommerce(site.cleanup), WooCommerce(site.cleanup)
    shop.statuses.append("packing")
    shop.set_status(shop.place((shop.add("TEA", 5), 1)), "packing")
    stock_up(site, {"TEA": 5})
    statuses = '[shop.statuses]\npacking = "open"'

    def fails(words: str, url: str = shop.url, more: str = statuses) -> None:
        site.configure(settings(site, url, more))
        done = site.connect("check")
        printed = done.stdout + done.stderr
        assert done.returncode != 0 and words in printed and KEY not in printed and SECRET not in printed, printed

    site.configure(settings(site, shop.url + "/", statuses))
    assert (done := site.connect("check")).returncode == 0, done.stdout + done.stderr
    fails("url must be the address of the shop's home page", url=shop.url + "/wp-json/wc/v3")
    fails("permalinks", url=shop.url + "/blog")
    fails("orders have the status packing", more="")
    shop.outage = 301, {"Location": f"{elsewhere.url}/?oauth_consumer_key={KEY}"}, ""
    fails("redirects are not followed")
    shop.outage = 200, {}, "<b>Warning</b>: a plugin speaks"
    fails("is not WooCommerce's JSON")
    shop.outage = 403, {}, {"code": "blocked", "message": f"Requests of {KEY} are blocked."}
    fails("are blocked")
    shop.outage, shop.may_write = None, False
    fails("Read/Write")
    shop.settings["woocommerce_prices_include_tax"] = "no"
    fails("would add tax")
    shop.settings["woocommerce_currency"] = "BRL"
    fails("the shop's currency is BRL")
    assert not elsewhere.requests and not shop.written
