"""The connector's webhooks, verified by the Standard Webhooks library at receivers that fail, stall and restart."""
import contextlib
import http.server
import json
import signal
import sqlite3
import subprocess
import threading
import uuid

import standardwebhooks

from checks.cluster import NO_VISITOR_LIMITS, reserve_ports
from checks.connector import Connector, chain, fetch
from checks.returns import cash, post, waiting
from checks.harness import check, eventually
from checks.store_agent import StoreAgent
from checks.stores import tell
from checks.volumes import days_ago


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        receiver = self.server.receiver
        event = standardwebhooks.Webhook(receiver.secret).verify(self.rfile.read(int(self.headers["content-length"])), dict(self.headers))
        event["id"] = self.headers["webhook-id"]
        receiver.attempts.append(event)
        status = receiver.answer(event)
        if receiver.server is not self.server:
            self.close_connection = True
            return
        if status == 204:
            receiver.accepted.append(event)
        with contextlib.suppress(OSError):
            self.send_response(status)
            self.send_header("Content-Length", "0")
            self.send_header("Location", receiver.redirect)
            self.end_headers()

    def log_message(self, *_):
        pass


class Receiver:
    """An endpoint on loopback, whose `answer` gives each event's status."""

    def __init__(self, ledger, name, settings="", answer=lambda event: 204):
        self.reserved = reserve_ports(1)[0]
        self.url = self.redirect = f"http://127.0.0.1:{self.reserved.getsockname()[1]}/events"
        self.secret = subprocess.check_output([f"{ledger.binary}-connect", "webhook", "secret"], text=True).strip()
        ledger.file(f"{name}.secret", self.secret + "\n")
        self.section = f'[[webhook]]\nname = "{name}"\nurl = "{self.url}"\nsecretFile = "{name}.secret"\n{settings}\n'
        self.answer = answer
        self.attempts, self.accepted = [], []
        self.server = None

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.stop()
        self.reserved.close()

    def start(self):
        self.server = http.server.ThreadingHTTPServer(self.reserved.getsockname(), Handler)
        self.server.receiver = self
        threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()

    def stop(self):
        server, self.server = self.server, None
        if server:
            server.shutdown()
            server.server_close()

    def events(self, count):
        """Waits for that many different events, and returns them in the order of their first arrival."""
        def distinct():
            return list({event["id"]: event for event in list(self.accepted)}.values())
        eventually(lambda: len(distinct()) >= count, 40, f"{count} events")
        return distinct()


@contextlib.contextmanager
def connected(ledger, *receivers, name="connector", top=""):
    """Runs a connector, from the moment at which each endpoint has its starting position."""
    with Connector(ledger, name, top=top, sections="".join(receiver.section for receiver in receivers)) as connector:
        with contextlib.closing(sqlite3.connect(connector.data / "webhooks.sqlite")) as database:
            eventually(lambda: database.execute("SELECT count(*) FROM progress").fetchall() == [(len(receivers),)], 20, "a start")
        yield connector


def deliver(ledger, count, name):
    """Books `count` deliveries of one lamp."""
    ledger.load("stock", "sku,location,receive,document\n" + "".join(f"lamp,north,1,{name}-{n}\n" for n in range(count)))


def order(ledger, name, quantity=1):
    holds, hold, cart = f"http://127.0.0.1:{ledger.node.http_port}/v1/holds", str(uuid.uuid4()), str(uuid.uuid4())
    lines = [{"sku": "lamp", "quantity": quantity, "location": "south"}]
    assert fetch(holds, body={"requestId": hold, "cart": cart, "lines": lines})[0] < 300
    recipient = {"name": name, "contact": "buyer@example.com"}
    assert fetch(f"{holds}/{hold}:confirm", body={"requestId": str(uuid.uuid4()), "cart": cart, "recipient": recipient})[0] == 200
    return hold


@check
def webhooks_report_stock_orders_and_prices_to_the_endpoints_that_select_them(cluster):
    with (chain(cluster, "hooks-kinds", *NO_VISITOR_LIMITS) as ledger, Receiver(ledger, "all") as everything,
          Receiver(ledger, "orders", 'events = ["order"]\nrecipients = true') as orders,
          Receiver(ledger, "north", 'locations = ["north"]') as north, connected(ledger, everything, orders, north) as connector):
        first, second = order(ledger, "Quillon Testbuyer"), order(ledger, "Second Buyer")
        ledger.run("reservation", "mark-paid", first, "--payment", "p-1")
        ledger.run("reservation", "fulfill", first)
        ledger.run("reservation", "release", second)
        ledger.load("offers", "sku,location,price,currency\nlamp,south,27.00,EUR\n")
        ledger.load("items", "sku,price,currency\ntea,4.75,EUR\n")
        ledger.run("stock", "sell", "lamp@north=2")

        events = everything.events(12)
        assert [event["type"] for event in events] == [
            "stock.changed", "order.confirmed", "stock.changed", "order.confirmed", "order.paid", "order.fulfilled", "stock.changed",
            "order.cancelled", "stock.changed", "price.updated", "price.updated", "stock.changed"], events
        assert [event["data"]["available"] for event in events if event["type"] == "stock.changed"] == [1, 0, 0, 1, 498]
        assert [(event["data"]["location"], event["data"]["price"]["amount"]) for event in events[9:11]] == [("south", 2700), (None, 475)]
        assert "Testbuyer" not in json.dumps(events)
        assert orders.events(5)[0]["data"]["order"]["recipient"]["name"] == "Quillon Testbuyer"
        assert north.events(2) == events[10:]
        ledger.run("stock", "policy", "lamp@north", "--safety-stock", 8)
        assert north.events(3)[2]["data"]["available"] == 490
        assert "accepted" in connector.run("webhook", "test", "north") and north.accepted[-1]["type"] == "webhook.test"
        assert connector.get("/healthz")[0] == 200 and "FAILED" not in connector.run("check")
        assert 'estoque_connect_webhook_delivered_total{webhook="north"} 3' in connector.get("/metrics")[1]

        assert events[4]["data"]["amounts"] == events[4]["data"]["order"]["agreedTotal"]
        ledger.run("order", "refund", first, "--refund-id", "r-1", "--amount", "1.50")
        refund = orders.events(6)[5]
        assert (refund["type"], [part["amount"] for part in refund["data"]["amounts"]]) == ("order.refunded", [150]), refund
        connector.stop()


@check
def webhooks_report_each_thing_that_one_command_does_to_an_order(cluster):
    with (chain(cluster, "hooks-orders", *NO_VISITOR_LIMITS) as ledger, Receiver(ledger, "shop", 'events = ["order"]') as shop,
          connected(ledger, shop)):
        ledger.run("order", "book", "M-1", "lamp@north=1:25.00", "--currency", "EUR", "--source", "market", "--payment", "p-1")
        hold = order(ledger, "Some Buyer", quantity=2)
        with StoreAgent(cluster, "south", ports=[ledger.node.rpc_port]) as till:
            eventually(lambda: hold in waiting(till), 30, "the agent has the order")
            body = {"lines": [{"sku": "lamp", "quantity": 1}], "releasesRest": True, "payment": cash(2500)}
            assert post(till, f"/v1/pickups/{hold}/fulfill", body).status == 200
            assert [event["type"].removeprefix("order.") for event in shop.events(6)] == [
                "confirmed", "paid", "confirmed", "paid", "fulfilled", "cancelled"], shop.accepted


@check
def webhooks_report_each_step_of_requests_moves_and_cancellations_that_wait(cluster):
    with (chain(cluster, "hooks-routing") as ledger, Receiver(ledger, "shop") as shop,
          Receiver(ledger, "south", 'events = ["order.moved"]\nlocations = ["south"]') as south, connected(ledger, shop, south)):
        # A store that never answers holds all its stock as allotments.
        tell(ledger.node, "RegisterStore", location_id="south", instance="till")
        ledger.run("stock", "receive", "lamp@south=7", "tea@south=9")
        tell(ledger.node, "GrantAllotment", location_id="south", epoch=1, lines=[{"sku": sku, "quantity": 9} for sku in ("lamp", "tea")])

        def place(name, *units):
            ledger.run("reservation", "reserve", *units, "--id", name, "--owner", "customer:c", "--may-request")
            ledger.run("reservation", "confirm", name, "--order", name)

        place("served", "lamp@south=1")
        ledger.run("order", "decide", "served")
        ledger.run("order", "not-found", "served", "lamp@north=1")
        place("declined", "tea@south=5")
        ledger.run("order", "decide", "declined")
        place("shortened", "tea@south=1", "cup@depot=1")
        ledger.run("reservation", "release", "shortened", "tea@south=1")
        place("moved", "tea@south=1")
        ledger.run("order", "move", "moved", "--to", "north")
        ledger.run("order", "move", "moved", "--to", "south", "--with-goods")
        ledger.run("reservation", "release", "moved")
        ledger.run("order", "decide", "moved")
        ledger.run("stock", "sell", "cup@depot=2")

        eventually(lambda: any(event["data"].get("cause") == "SELL" for event in shop.accepted), 40, "the last event")
        steps, stock = {}, []
        for event in shop.events(1):
            data = event["data"]
            if "order" in data:
                steps.setdefault(data["order"]["id"], []).append(event["type"].removeprefix("order."))
            elif data.get("sku") == "lamp" and data["location"] == "north":
                stock.append((data["cause"], data["reserved"], data["available"]))
        assert steps == {
            "served": ["requested", "confirmed", "at_risk"], "declined": ["requested", "declined"],
            "shortened": ["requested", "cancelled", "confirmed"],
            "moved": ["requested", "moved", "confirmed", "moved", "updated", "cancelled"]}, steps
        assert stock == [("CONFIRM", 1, 499), ("REPORT_MISSING", 0, 0)], stock
        assert [event["data"]["order"]["lines"][0]["location"] for event in south.events(2)] == ["north", "south"]


@check
def webhooks_survive_failing_endpoints_and_a_killed_connector_and_keep_their_ids(cluster):
    released = threading.Event()
    with (chain(cluster, "hooks-faults") as ledger, Receiver(ledger, "steady") as steady, Receiver(ledger, "flaky") as flaky,
          Receiver(ledger, "latest", 'mode = "latest"', lambda event: 503) as latest, Receiver(ledger, "twin") as twin,
          Receiver(ledger, "stalled", answer=lambda event: released.wait(60) and 204) as stalled,
          connected(ledger, steady, flaky, latest, stalled) as connector, connected(ledger, twin, name="second")):
        flaky.answer = lambda event: 500 if len(flaky.attempts) in (1, 100) else 204
        deliver(ledger, 600, "a")
        expected = steady.events(600)
        assert [event["data"]["onHand"] for event in expected] == list(range(501, 1101)) and not stalled.accepted
        eventually(lambda: "the endpoint answered 503" in connector.get("/healthz")[1], 20, "the health names the cause")

        flaky.events(150)
        flaky.stop()
        connector.kill()
        deliver(ledger, 600, "b")
        latest.answer = lambda event: 204
        released.set()
        connector.start()
        expected = steady.events(1200)
        flaky.start()
        assert flaky.events(1200) == stalled.events(1200) == twin.events(1200) == expected
        assert latest.events(1) == expected[-1:]


@check
def a_webhook_follows_no_redirect_and_replays_what_it_gave_up(cluster):
    with (chain(cluster, "hooks-replay") as ledger, Receiver(ledger, "elsewhere") as elsewhere,
          Receiver(ledger, "gone", answer=lambda event: 410) as gone,
          Receiver(ledger, "shop", 'giveUpAfter = "500ms"') as shop, connected(ledger, shop, gone) as connector):
        shop.redirect = elsewhere.url
        shop.answer = lambda event: 307 if event["data"]["sku"] == "tea" else 204
        before = ledger.run("stock", "sell", "tea@north=1")["position"] - 1
        ledger.run("stock", "sell", "lamp@north=1")
        assert shop.events(1)[0]["data"]["sku"] == "lamp" and not elsewhere.attempts
        [failure] = json.loads(connector.run("webhook", "failures", "shop", "--output", "json"))["failures"]
        assert failure["setAside"] and failure["attempts"] == 2 and "redirects are not followed" in failure["cause"], failure
        assert "307" in connector.run("webhook", "replay", "shop", code=1)

        shop.answer = lambda event: 204
        assert connector.run("webhook", "replay", "shop") == "Sent 1 event.\n" and shop.accepted[-1]["id"] == failure["id"]
        assert connector.run("webhook", "failures", "shop") == "No event has failed.\n"
        assert connector.run("webhook", "replay", "shop", "--after", before) == "Sent 2 events.\n"
        assert shop.accepted[-2:] == [shop.accepted[1], shop.accepted[0]]
        assert len(gone.attempts) == 1 and "410" in connector.get("/healthz")[1]


@check
def a_webhook_is_asked_to_resynchronize_after_a_restore(cluster):
    with (chain(cluster, "hooks-restore") as ledger, Receiver(ledger, "shop", 'events = ["stock"]') as shop,
          connected(ledger, shop) as connector):
        node = ledger.node
        ledger.run("backup", "create", ledger.directory / "night.backup")
        ledger.run("stock", "sell", "lamp@north=1")
        shop.events(1)
        peer = f"127.0.0.1:{node.peer_port}"
        printed = subprocess.check_output([cluster.binary, "restore", ledger.directory / "night.backup", "--data",
                                           ledger.directory / "restored", "--id", node.name, "--peer-address", peer], text=True).split()
        assert "erasures of customers after the backup are undone" in " ".join(printed), printed
        # The connector is paused while it waits for changes, so it is the restored cluster that answers the waiting call.
        connector.process.send_signal(signal.SIGSTOP)
        node.process.kill()
        node.process.wait()
        (node.directory / node.name).rename(ledger.directory / "lost")
        (ledger.directory / "restored").rename(node.directory / node.name)
        ledger.start("--cluster-id", printed[printed.index("--cluster-id") + 1])
        ledger.run("stock", "sell", "lamp@north=3")
        connector.process.send_signal(signal.SIGCONT)
        _, resync, sale = shop.events(3)
        assert (resync["type"], resync["data"]["reason"], sale["data"]["onHand"]) == ("resync.required", "CLUSTER_REPLACED", 497)


@check
def a_webhook_behind_the_retention_is_asked_to_resynchronize(cluster):
    with contextlib.ExitStack() as stack:
        with days_ago(cluster.nodes[0].directory, 30):
            ledger = stack.enter_context(chain(cluster, "hooks-retention"))
        ledger.run("retention", "keep", 8)
        shop = stack.enter_context(Receiver(ledger, "shop"))
        connector = stack.enter_context(connected(ledger, shop))
        connector.stop()
        deliver(ledger, 3, "missed")
        for days in (15, 0):
            ledger.stop()
            with days_ago(ledger.node.directory, days):
                ledger.start()
            ledger.run("stock", "sell", "lamp@north=1")
        eventually(lambda: "NOT_KEPT" in ledger.try_to_run("watch", "--after", 12, "--limit", 1).stderr, 40, "old rows have left")
        connector.start()
        assert shop.events(1)[0]["data"]["reason"] == "BEHIND_RETENTION", shop.accepted
        ledger.run("stock", "sell", "lamp@north=1")
        assert shop.events(2)[1]["data"]["onHand"] == 500


@check
def webhooks_report_a_conflict_that_opened_and_closed_while_the_endpoint_was_down(cluster):
    with (chain(cluster, "hooks-conflict", *NO_VISITOR_LIMITS) as ledger, Receiver(ledger, "steady", 'events = ["conflict"]') as steady,
          Receiver(ledger, "down", 'events = ["conflict"]', lambda event: 503) as down, connected(ledger, steady, down)):
        order(ledger, "Some Buyer")
        ledger.load("stock", "sku,location,counted,book\nlamp,south,0,2\n")
        [opened] = steady.events(1)
        assert (opened["type"], opened["data"]["conflict"]["kind"]) == ("conflict.opened", "OVERSOLD"), opened
        ledger.run("stock", "receive", "lamp@south=5")
        assert steady.events(2)[1]["type"] == "conflict.closed"
        down.answer = lambda event: 204
        assert down.events(2) == steady.events(2)


@check
def webhooks_give_a_weight_as_a_decimal_with_its_unit(cluster):
    with chain(cluster, "hooks-weights") as ledger, Receiver(ledger, "shop", 'events = ["stock"]') as shop, connected(ledger, shop):
        ledger.run("item", "upsert", "ham", "--title", "Ham", "--unit", "kg")
        ledger.run("stock", "receive", "ham@north=1.25", "lamp@north=1")
        assert [(event["data"]["available"], event["data"].get("unit")) for event in shop.events(2)] == [("1.250", "kg"), (501, None)]
