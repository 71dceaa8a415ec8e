"""The till of a store: an agent of its own beside the cluster, with its page."""
import contextlib
import json
import os
import pathlib
import re
import signal
import subprocess
import time
import urllib.request

from playwright.sync_api import expect

from checks import asking
from checks.apart import apart
from checks.asking import line
from checks.cluster import reserve_ports
from checks.harness import check, eventually
from estoque.v1 import commands_pb2
from pages.accessible import assert_accessible
from pages.ages import WATCH_AGE
from pages.shop import Shop, Visitor, WATCH_POLICY, intercept, started

#: An agent gives up a call to its cluster after some seconds.
NOTICED_MS = 45_000


def sign_in(page, token):
    dialog = page.get_by_role("dialog", name="Sign in")
    expect(dialog).to_be_visible()
    dialog.get_by_label("Access token").fill(token)
    dialog.get_by_role("button", name="Sign in").click()


def token_for(shop, name, place):
    """A new token by which somebody may sell at a place."""
    made = subprocess.run(
        [shop.cluster.binary, "access", "grant", name, "--role", "store", "--location", place, "--token",
         "--output", "json", "--node", f"127.0.0.1:{shop.node.rpc_port}"], capture_output=True, text=True, timeout=20)
    assert made.returncode == 0, made
    return json.loads(made.stdout)["token"]


def rights(page, sku):
    return page.request.get(f"{page.url}v1/items/{sku}").json().get("allotted", 0)


@contextlib.contextmanager
def till(shop, stock=20, seller=None, **options):
    """A visitor at the till of a new store that has some tea; its agent ends with the block.

    With a seller's name the agent wants to know who sells, and the visitor has signed in.
    """
    sku = asking.new_item(shop.node, title="Green tea", price=350)
    place = asking.new_location(shop.node, name="Porto")
    asking.ask(shop.node, "Receive", lines=[line(sku, place, stock)])
    with till_at(shop, place, sku, seller, **options) as page:
        yield page, sku, place


@contextlib.contextmanager
def till_at(shop, place, sku, seller=None, node_ports=None, node_token=None, flags=(), **options):
    """The till's page of an existing store that has this item in stock.

    `node_ports` replaces the nodes' gRPC ports, and the agent presents `node_token` to them. `flags` are the agent's further options.
    """
    token = token_for(shop, seller, place) if seller else None
    node_ports = node_ports or [node.rpc_port for node in shop.cluster.nodes]
    directory = pathlib.Path(shop.cluster.nodes[0].directory)
    reserved = reserve_ports(2)
    rpc, http = [one.getsockname()[1] for one in reserved]
    environment = {k: v for k, v in os.environ.items() if not k.startswith("ESTOQUE_")}
    environment["SWIFT_BACKTRACE"] = "enable=no"
    if node_token:
        environment["ESTOQUE_TOKEN"] = node_token
    with open(directory / f"{place}.log", "ab") as log:
        process = subprocess.Popen(
            [shop.cluster.binary, "store", "run", "--location", place, "--data", str(directory / place),
             "--node", ",".join(f"127.0.0.1:{port}" for port in node_ports),
             "--rpc-address", f"127.0.0.1:{rpc}", "--http-address", f"127.0.0.1:{http}",
             "--access", "roles" if seller else "open", *flags],
            stdout=log, stderr=log, stdin=subprocess.DEVNULL, env=environment)
    context = shop.browser.new_context(**{"locale": "en-GB", "viewport": {"width": 1280, "height": 900}, **options})
    context.add_init_script(WATCH_POLICY)
    try:
        visitor = Visitor(context, f"http://127.0.0.1:{http}")
        eventually(lambda: "store agent started" in (directory / f"{place}.log").read_text(), 30, "the agent runs")
        page = visitor.go("/")
        if seller:
            sign_in(page, token)
            expect(page.get_by_role("button", name="Sign out")).to_be_visible()
        # It has rights before anything is sold. Of many items the page lists the first: this one is looked for.
        eventually(lambda: rights(page, sku) > 3, 120, "the agent has rights")
        page.locator("#query").fill(sku)
        expect(page.locator(f'.item[data-sku="{sku}"] [data-level="enough"]')).to_be_visible()
        yield page
        visitor.assert_clean()
    finally:
        context.close()
        process.send_signal(signal.SIGTERM)
        try:
            code = process.wait(20)
        except subprocess.TimeoutExpired:
            process.kill()
            code = process.wait()
        for one in reserved:
            one.close()
    assert code == 0, f"the agent ended with {code}"


def scan(page, sku):
    page.locator("#query").fill(sku)
    page.locator("#query").press("Enter")
    expect(page.locator(".line-title")).to_be_visible()


def agree(page, answer):
    page.get_by_role("dialog").get_by_role("button", name=answer, exact=True).click()


class Scanner:
    """Types as a scanner does, a key each five milliseconds, however busy this machine is."""

    def __init__(self, page):
        self.browser = page.context.new_cdp_session(page)

    def read(self, *codes):
        start = time.time()
        for number, key in enumerate(key for code in codes for key in (*code, "Enter")):
            event = {"key": key, "text": "\r" if key == "Enter" else key, "timestamp": start + number * 0.005}
            if key == "\x1d":
                # A scanner types the separator of GS1 fields as Ctrl+].
                event.update(key="]", text="", modifiers=2)
            for kind in ("keyDown", "keyUp"):
                self.browser.send("Input.dispatchKeyEvent", {"type": kind, **event})


def _picture(shop, page, name):
    if shop.shots:
        page.screenshot(path=pathlib.Path(shop.shots) / f"{name}.png", full_page=True)


@check
def a_till_sells_takes_back_counts_and_receives(shop):
    with till(shop) as (page, sku, place):
        scan(page, sku)
        page.get_by_role("button", name="Increase quantity of Green tea").click()
        expect(page.locator(".total strong")).to_have_text("€7.00")
        page.locator(".do").click()
        expect(page.locator('.told[data-kind="done"]')).to_contain_text("18 on the shelf now")
        receipt = page.locator(".receipt").inner_text()
        page.get_by_role("radio", name="Return").click()
        scan(page, sku)
        expect(page.locator(".do")).to_be_disabled()
        page.get_by_label("Receipt or order number").fill(receipt)
        page.locator(".do").click()
        expect(page.locator('.told[data-kind="done"]')).to_contain_text("19 on the shelf now")
        page.get_by_role("radio", name="Return").press("ArrowRight")
        expect(page.get_by_role("radio", name="Count")).to_be_focused()
        scan(page, sku)
        page.get_by_label("Good units of Green tea").fill("17")
        page.get_by_label("Good units of Green tea").press("Tab")
        page.locator(".do").click()
        expect(page.locator(".differences")).to_contain_text("counted 17, expected 19")
        page.locator(".do").click()
        page.get_by_role("dialog").get_by_role("button", name="Adjust stock").click()
        expect(page.locator('.told[data-kind="done"]')).to_contain_text("17 on the shelf now")
        page.get_by_role("radio", name="Receive").click()
        scan(page, sku)
        page.locator(".do").click()
        expect(page.locator('.told[data-kind="done"]')).to_contain_text("18 on the shelf now")
        expect(page.locator("#standing-outbox")).to_have_text("All synced")


@check
def what_a_scanner_reads_is_goods_wherever_the_focus_is(shop):
    with till(shop) as (page, sku, place):
        scanner = Scanner(page)
        quantity = page.get_by_role("spinbutton")
        page.locator("#query").fill("green")
        page.locator("body").click(position={"x": 1, "y": 1})
        scanner.read(sku)
        expect(quantity).to_have_value("1")
        for count, focused in enumerate((
                quantity, page.get_by_role("button", name="Increase quantity of Green tea"), page.locator("#query"),
                page.get_by_role("radio", name="Sell"), page.locator(".do")), 2):
            focused.focus()
            scanner.read(sku)
            expect(quantity).to_have_value(str(count))
        expect(page.locator("#query")).to_have_value("green")
        scanner.read("4006381333931")
        expect(page.locator('.told[data-kind="refused"] h3')).to_have_text("No product has the code 4006381333931.")
        page.locator(".do").click()
        scanner.read(sku)
        expect(quantity).to_have_value("1")
        # A sale that was read while the one before was on its way is a new one.
        page.get_by_role("radio", name="Return").click()
        scanner.read("receipt-17")
        expect(page.get_by_label("Receipt or order number")).to_have_value("receipt-17")


@check
def what_is_sold_and_the_button_for_it_stay_in_view(shop):
    with till(shop) as (page, sku, place):
        items = [sku, *(asking.new_item(shop.node, title=f"{number} espresso cups, white") for number in range(2, 8))]
        for item in items[1:]:
            asking.ask(shop.node, "Receive", lines=[line(item, place, 9)])
            eventually(lambda: page.request.get(f"{page.url}v1/items/{item}").ok, 10, "the store knows the item")
        scanner = Scanner(page)
        for count, item in enumerate(items, 1):
            scanner.read(item)
            expect(page.locator(".line")).to_have_count(count)
        for width, height in ((1366, 768), (768, 1024), (360, 740)):
            page.set_viewport_size({"width": width, "height": height})
            for part in (".total", ".do"):
                box = page.locator(part).bounding_box()
                assert 0 <= box["y"] and box["y"] + box["height"] <= height, (width, part, box)
            _picture(shop, page, f"till-long-{width}")
        page.keyboard.press("Control+Enter")
        expect(page.locator('.told[data-kind="done"]')).to_be_visible()


@check
def a_till_hands_over_orders_and_moves_goods_between_stores(shop):
    with till(shop) as (page, sku, place):
        elsewhere = asking.new_location(shop.node, name="Braga")
        asking.ask(shop.node, "Receive", lines=[line(sku, elsewhere, 9)])
        order = asking.reserve(shop.node, sku, place, 3, ttl_ms=600_000)
        asking.ask(shop.node, "Confirm", reservation_id=order.reservation_id, order_reference="A-1027")
        asking.ask(shop.node, "MarkPaid", reservation_id=order.reservation_id, payment_reference="pay-1")
        # One that nobody has confirmed is no order yet.
        asking.reserve(shop.node, sku, place, 1, ttl_ms=600_000)
        leaving, coming = asking.new_name("transfer"), asking.new_name("transfer")
        asking.ask(shop.node, "CreateTransfer", transfer_id=leaving, from_location_id=place,
                   to_location_id=elsewhere, lines=[commands_pb2.ItemLine(sku=sku, quantity=2)])
        asking.ask(shop.node, "CreateTransfer", transfer_id=coming, from_location_id=elsewhere,
                   to_location_id=place, lines=[commands_pb2.ItemLine(sku=sku, quantity=4)])
        asking.ask(shop.node, "ShipTransfer", transfer_id=coming)
        page.get_by_role("radio", name="Pick-ups 1").click()
        card = page.locator(".waiting")
        expect(card).to_have_count(1)
        expect(card).to_contain_text("Order A-1027")
        expect(card).to_contain_text("3 × Green tea")
        assert_accessible(page, "orders to hand over")
        _picture(shop, page, "till-pickups")
        expect(card.locator(".payment")).to_have_text("Paid")
        card.get_by_role("button", name="Hand over").click()
        expect(page.locator('.told[data-kind="done"]')).to_contain_text("17 on the shelf now")
        expect(page.locator(".slip-hint")).to_have_text("No orders are waiting for pick-up.")
        page.get_by_role("radio", name="Transfers 2").click()
        _picture(shop, page, "till-deliveries")
        page.set_viewport_size({"width": 320, "height": 720})
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth"), "it is wider than a phone"
        _picture(shop, page, "till-deliveries-320")
        page.set_viewport_size({"width": 1280, "height": 900})
        page.locator(f'.waiting[data-id="{coming}"]').get_by_role("button", name="Receive all").click()
        agree(page, "Confirm arrival")
        expect(page.locator('.told[data-kind="done"]')).to_contain_text("21 on the shelf now")
        page.locator(f'.waiting[data-id="{leaving}"]').get_by_role("button", name="Ship all").click()
        agree(page, "Ship")
        expect(page.locator('.told[data-kind="done"]')).to_contain_text("19 on the shelf now")
        expect(card).to_have_count(0)
        expect(page.locator("#standing-outbox")).to_have_text("All synced")
        page.get_by_role("radio", name="Damaged").click()
        scan(page, sku)
        page.get_by_label("Reason").select_option("Faulty")
        assert_accessible(page, "what is damaged")
        page.locator(".do").click()
        expect(page.locator('.told[data-kind="done"] h3')).to_have_text("Marked as damaged")
        expect(page.locator("#standing-outbox")).to_have_text("All synced")
        told = json.load(urllib.request.urlopen(
            f"http://127.0.0.1:{shop.node.staff_port}/v1/movements?sku={sku}&consistency=linearizable", timeout=10))
        assert "faulty" in [row.get("reason") for row in told["entries"]], told


@check
def arrivals_whose_answers_are_lost_are_booked_once_each_at_the_till(shop):
    with till(shop) as (page, sku, place):
        elsewhere, transfer = asking.new_location(shop.node, name="Braga"), asking.new_name("transfer")
        asking.ask(shop.node, "Receive", lines=[line(sku, elsewhere, 9)])
        asking.ask(shop.node, "CreateTransfer", transfer_id=transfer, from_location_id=elsewhere,
                   to_location_id=place, lines=[commands_pb2.ItemLine(sku=sku, quantity=9)])
        page.get_by_role("radio", name="Transfers").click()

        def arrive_unanswered(quantity):
            asking.ask(shop.node, "ShipTransfer", transfer_id=transfer, lines=[commands_pb2.ItemLine(sku=sku, quantity=quantity)])
            intercept(page, "**/arrive*", lambda route: (route.fetch(), route.abort()), times=1)
            page.get_by_role("button", name="Receive all").click()
            agree(page, "Confirm arrival")
            expect(page.locator('.told[data-kind="unknown"]')).to_be_visible()
            expect(page.locator(".do")).to_be_disabled()

        arrive_unanswered(4)
        page.reload()
        page.get_by_role("button", name="Try again").click()
        expect(page.locator('.told[data-kind="done"]')).to_contain_text("24 on the shelf now")
        arrive_unanswered(5)
        intercept(page, "**/arrive*", lambda route: route.fulfill(status=503, json={"reason": "OVERLOADED"}), times=1)
        with page.expect_response("**/arrive*"):
            page.keyboard.press("F9")
        page.get_by_role("button", name="Try again").click()
        expect(page.locator('.told[data-kind="done"]')).to_contain_text("29 on the shelf now")


@check
def a_till_that_is_cut_off_says_so_and_what_it_may_still_sell(shop):
    with till(shop, flags=("--on-shortage", "2/8"), viewport={"width": 390, "height": 844}, color_scheme="dark") as (page, sku, place):
        for node in shop.cluster.nodes:
            node.process.send_signal(signal.SIGSTOP)
        try:
            expect(page.locator("#standing")).to_have_attribute("data-state", "cut-off", timeout=NOTICED_MS)
            expect(page.locator("#standing-text")).to_have_text(re.compile(r"^Offline since .*set aside for this store\.$"))
            left = rights(page, sku)
            split = f"20 in stock: {left} to sell while offline + {20 - left} kept for online orders"
            expect(page.locator(f'.item[data-sku="{sku}"] .item-stock')).to_have_text(split)
            _picture(shop, page, "till-offline-shelf")
            scan(page, sku)
            expect(page.locator(".line-left")).to_have_text(split)
            page.get_by_role("spinbutton").fill(str(left + 1))
            page.get_by_role("spinbutton").press("Tab")
            page.locator(".do").click()
            expect(page.locator('.told[data-reason="INSUFFICIENT_STOCK"]')).to_contain_text(
                f"Green tea: {left + 1} entered, but {left} available while offline. "
                f"The rest of the 20 in stock ({20 - left}) may have been ordered online")
            expect(page.locator(".line[data-over]")).to_be_visible()
            _picture(shop, page, "till-offline-refused")
            assert_accessible(page, "a till that is cut off")
            assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
            page.get_by_role("spinbutton").fill("1")
            page.get_by_role("spinbutton").press("Tab")
            page.locator(".do").click()
            expect(page.locator('.told[data-kind="done"]')).to_be_visible()
            expect(page.locator("#standing-outbox")).to_have_text(re.compile(r"^\d+ waiting to sync, "))
        finally:
            shop.resume_all()
        expect(page.locator("#standing")).to_have_attribute("data-state", "connected", timeout=NOTICED_MS)
        expect(page.locator("#standing-outbox")).to_have_text("All synced", timeout=NOTICED_MS)
        page.locator("#query").fill(sku)
        expect(page.locator(f'.item[data-sku="{sku}"] .item-stock')).to_have_text("19 in stock")


@check
def a_till_that_wants_to_know_who_sells_asks_once(shop):
    # A grant would turn roles on in the cluster that all checks share.
    with (apart(shop.cluster, lambda _: ("--access", "open")) as own,
          till(Shop(own, shop.browser, shop.shots), seller="ana") as (page, sku, place)):
        page.reload()
        scan(started(page), sku)
        page.locator(".do").click()
        expect(page.locator('.told[data-kind="done"]')).to_contain_text("19 on the shelf now")
        page.set_viewport_size({"width": 320, "height": 720})
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth"), "it is wider than a phone"
        page.get_by_role("button", name="Sign out").click()
        expect(page.get_by_role("dialog", name="Sign in")).to_be_visible()
        expect(page.locator("#standing-text")).to_have_text("Sign in to use this till.")
        assert_accessible(page, "a till that wants to know who sells")
        _picture(shop, page, "till-sign-in-320")


@check
def a_till_speaks_portuguese_and_can_be_read(shop):
    with till(shop, locale="pt-BR") as (page, sku, place):
        scan(page, sku)
        expect(page.locator(".do")).to_have_text("Vender")
        assert_accessible(page, "a till")
        page.get_by_role("button", name="English").click()
        expect(page.locator(".do")).to_have_text("Sell")


@check
def a_till_whose_stream_falls_silent_connects_anew(shop):
    with till(shop) as (page, _, _):
        page.context.add_init_script(WATCH_AGE)
        page.reload()
        page.wait_for_function("() => streams[0]?.readyState === EventSource.OPEN")
        # The page is told nothing of it, as when the agent's machine has lost its power.
        page.evaluate("streams[0].close()")
        page.clock.set_system_time(time.time() + 20)
        page.wait_for_function("() => streams[1]?.readyState === EventSource.OPEN")
