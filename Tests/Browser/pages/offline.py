"""What the storefront and the operations page say while a store's real agent is connected, offline and back."""
import contextlib
import datetime
import json
import os
import pathlib
import re
import subprocess
import urllib.request

from playwright.sync_api import expect

from checks import asking
from checks.cluster import reserve_ports
from checks.harness import check, eventually
from pages.accessible import assert_accessible, narrow_enough
from pages.carts import hold, reservation
from pages.prices import fill_in, to_cart
from pages.shop import ready, stock_of
from pages.window import PHONE, searchable

#: A store is marked offline after 15 s of silence.
OFFLINE_MS = 40_000
#: The operations page calls a store silent after a minute.
SILENT_MS = 90_000
TIME = r"\d\d:\d\d"


class Agent:
    """The agent process of one store."""

    def __init__(self, shop, place, flags, rpc_port, http_port, closed_port):
        self.shop, self.place, self.flags = shop, place, flags
        self.rpc_port, self.http_port, self.closed_port = rpc_port, http_port, closed_port
        self.directory = pathlib.Path(shop.cluster.nodes[0].directory)
        self.process = None

    def start(self, is_cut_off=False):
        """Returns when the till's API answers. A cut-off agent is given a port on which nothing listens."""
        ports = [self.closed_port] if is_cut_off else [node.rpc_port for node in self.shop.cluster.nodes]
        environment = {k: v for k, v in os.environ.items() if not k.startswith("ESTOQUE_")}
        log = self.directory / f"{self.place}.log"
        with open(log, "wb") as output:
            self.process = subprocess.Popen(
                [self.shop.cluster.binary, "store", "run", "--location", self.place,
                 "--data", str(self.directory / self.place), "--access", "open", *self.flags,
                 "--node", ",".join(f"127.0.0.1:{port}" for port in ports),
                 "--rpc-address", f"127.0.0.1:{self.rpc_port}", "--http-address", f"127.0.0.1:{self.http_port}"],
                stdout=output, stderr=output, stdin=subprocess.DEVNULL, env=environment)
        eventually(lambda: "store agent started" in log.read_text(), 30, "the agent runs")

    def kill(self):
        self.process.kill()
        self.process.wait()

    def wait_for_allotment(self, sku, units):
        eventually(lambda: asking.level(self.shop.node, sku, self.place).allotted == units, 120, f"{units} are allotted")

    def post(self, path, **body):
        headers = {"Content-Type": "application/json", "Idempotency-Key": asking.new_name("key")}
        request = urllib.request.Request(f"http://127.0.0.1:{self.http_port}/v1/{path}", json.dumps(body).encode(), headers)
        urllib.request.urlopen(request, timeout=15).close()

    def sell(self, sku, quantity):
        self.post("sales", lines=[{"sku": sku, "quantity": quantity}], inHand=True)

    def report_missing(self, order, sku, quantity):
        def is_listed():
            with urllib.request.urlopen(f"http://127.0.0.1:{self.http_port}/v1/pickups", timeout=15) as reply:
                return any(one["reservation"] == order and one["state"] == "CONFIRMED" for one in json.load(reply)["pickups"])

        eventually(is_listed, 30, "the till has the order")
        self.post(f"pickups/{order}/report-missing", lines=[{"sku": sku, "quantity": quantity}])


@contextlib.contextmanager
def agent_at(shop, place, sku, allotted, *flags):
    """A connected agent that holds this allotment of the item."""
    sockets = reserve_ports(3)
    agent = Agent(shop, place, flags, *(one.getsockname()[1] for one in sockets))
    try:
        agent.start()
        agent.wait_for_allotment(sku, allotted)
        yield agent
    finally:
        if agent.process:
            agent.kill()
        for one in sockets:
            one.close()


def screenshot(shop, page, name):
    if shop.shots:
        page.screenshot(path=pathlib.Path(shop.shots) / f"{name}.png", full_page=True)


def wait_for_metric(visitor, sample):
    """The alert rules depend on these samples."""
    eventually(lambda: sample in visitor.page.request.get(f"{visitor.staff}/metrics").text().splitlines(), 20, sample)


@check
def the_verdict_names_a_silent_store_and_open_conflicts(shop):
    # This runs before every other check with an agent, because their stores stay silent afterwards.
    sku, place = shop.item("Ruled notebook", Porto=10)
    with agent_at(shop, place, sku, 10) as agent, shop.visitor() as visitor:
        page = visitor.go("/ops")
        verdict, journal = page.locator("#verdict"), page.locator("#journal tbody tr")
        expect(verdict).to_have_attribute("data-kind", "good")
        expect(journal.filter(has_text=f"{sku} @ {place} allotted +10")).to_have_count(1)

        agent.kill()
        agent.start(is_cut_off=True)
        agent.sell(sku, 2)
        expect(verdict).to_contain_text(f"1 store has been silent for over a minute ({place}).", timeout=SILENT_MS)
        expect(verdict).to_have_attribute("data-kind", "warn")
        expect(journal.filter(has_text="store offline")).to_contain_text(place)
        wait_for_metric(visitor, "estoque_store_silent 1")
        asking.ask(shop.node, "Count", lines=[{"sku": sku, "location_id": place, "counted": 8, "book": 10}])
        screenshot(shop, page, "offline-operations-silent")

        agent.kill()
        agent.start()
        expect(verdict).to_have_text("1 conflict is open. All 3 nodes are up. Writes continue if one fails.", timeout=OFFLINE_MS)
        expect(verdict).to_have_attribute("data-kind", "warn")
        expect(journal.filter(has_text="store connected")).to_have_count(2)
        wait_for_metric(visitor, 'estoque_store_conflicts{kind="fact"} 1')
        conflict = page.locator("#conflicts tbody tr")
        expect(conflict).to_contain_text("stock moved around the time of a count")
        assert_accessible(page, "operations with a conflict")
        page.get_by_role("button", name="Português").click()
        expect(verdict).to_contain_text("1 conflito está aberto.")
        screenshot(shop, page, "offline-operations-conflict")

        subprocess.run([shop.cluster.binary, "conflict", "resolve", conflict.get_attribute("data-conflict"), "--apply",
                        "--reason", "sold-first", "--node", f"127.0.0.1:{shop.node.rpc_port}"],
                       check=True, capture_output=True, timeout=20)
        expect(verdict).to_have_attribute("data-kind", "good")


@check
def an_offline_store_shows_its_last_known_shelf_until_it_is_back(shop):
    sku, place = shop.item("Squared jotter", Porto=7)
    with (agent_at(shop, place, sku, 7) as agent, shop.visitor(timezone_id="Asia/Tokyo") as visitor,
          shop.visitor(viewport=PHONE) as browser, shop.visitor(locale="pt-BR", viewport=PHONE) as later):
        searchable(browser)
        page, catalogue = ready(visitor.go(f"/item/{sku}")), browser.go(f"/?q={sku}")
        lines = [stock_of(page, place), stock_of(page), catalogue.locator(".card .stock")]
        button = page.locator(".order .primary")
        for line in lines:
            expect(line).to_have_text("7 in stock")

        agent.kill()
        for line in lines:
            expect(line).to_have_text("Available on request (store offline)", timeout=OFFLINE_MS)
        entry = page.request.get(f"{visitor.base}/v1/availability?sku={sku}&location={place}").json()["items"][0]
        known = datetime.datetime.fromisoformat(entry["knownThrough"].replace("Z", "+00:00"))
        expect(page.locator(".order")).to_contain_text(f"We last heard from it at {known + datetime.timedelta(hours=9):%H:%M}.")
        expect(button).to_be_enabled()
        expect(page.locator(".order")).to_contain_text("The store is offline, so we can’t promise this yet.")
        expect(page.locator("main")).not_to_contain_text("Out of stock")
        assert_accessible(page, "an offline store's product")
        narrow_enough(catalogue, "an offline store's card")
        screenshot(shop, page, "offline-product")
        screenshot(shop, catalogue, "offline-catalogue")

        later.page.clock.set_fixed_time(known + datetime.timedelta(days=2))
        expect(later.go(f"/item/{sku}").locator(".order")).to_contain_text(re.compile(rf"O último contato foi em \d+ de \w+\.? às {TIME}"))
        screenshot(shop, later.page, "offline-product-phone")

        agent.start()
        for line in lines:
            expect(line).to_have_text("7 in stock", timeout=OFFLINE_MS)
        agent.wait_for_allotment(sku, 7)
        hold(page, 7)
        expect(page.locator(".held-note")).to_contain_text("7 items are reserved for you.")


@check
def an_offline_store_leaves_its_guaranteed_units_and_other_stores_reservable(shop):
    sku, porto, braga = shop.item("Cork stool", Porto=20, Braga=3)
    with (agent_at(shop, porto, sku, 8, "--on-shortage", "2/8") as first, agent_at(shop, braga, sku, 3) as second,
          shop.visitor() as visitor, shop.visitor() as browser):
        searchable(browser)
        page, catalogue = ready(visitor.go(f"/item/{sku}")), browser.go(f"/?q={sku}")
        totals = [stock_of(page), catalogue.locator(".card .stock")]
        page.locator(".place", has_text="Porto").click()

        first.kill()
        expect(stock_of(page, porto)).to_have_text("12 in stock, more on request (store offline)", timeout=OFFLINE_MS)
        for total in totals:
            expect(total).to_have_text("15 in stock, more on request (store offline)")
        hold(page, 21)
        expect(page.locator(".problem li")).to_have_text("Cork stool: you asked for 21, but only 20 are left.")

        second.kill()
        for total in totals:
            expect(total).to_contain_text("12 in stock, more on request", timeout=OFFLINE_MS)
        hold(page, 12)
        expect(page.locator(".held-note")).to_contain_text("12 items are reserved for you.")


@check
def a_hold_that_turns_into_a_request_at_checkout_is_placed_only_after_a_notice(shop):
    sku, _, porto = shop.item("Enamel mug", Braga=5, Porto=0)
    with shop.visitor(viewport=PHONE) as visitor:
        page = to_cart(visitor, sku)
        asking.ask(shop.node, "Receive", lines=[asking.line(sku, porto, 20)])
        with agent_at(shop, porto, sku, 20):
            fill_in(page)
            page.get_by_label("Pick-up store").select_option(label="Porto")
        page.get_by_role("button", name="Place order", exact=True).click()
        expect(page.locator(".checkout .request-notice")).to_contain_text("Porto is offline", timeout=OFFLINE_MS)
        assert not reservation(shop, page).order_reference
        page.get_by_role("button", name="Place order as a request").click()
        expect(page.get_by_role("heading", level=1)).to_have_text("Request sent, items promised")
