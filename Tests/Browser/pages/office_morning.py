"""A manager's morning: the tasks of every screen of the back office, while two tills sell and the leader is killed."""
import collections
import concurrent.futures
import contextlib
import datetime
import re
import secrets
import threading

import grpc
from playwright.sync_api import expect

from checks.cluster import Cluster, reserve_ports
from checks.harness import check, eventually
from checks.store_agent import StoreAgent
from estoque.v1 import cluster_pb2
from pages.office import Office, cell, loaded, row, submit
from pages.office_conflicts import conflict, remedy
from pages.office_desk import download, go_to, grant_access, import_file, read_sales_report, records, revoke_access
from pages.office_orders import ANA, RUI, open_order, open_picking_list, paid_order, take_return
from pages.office_products import add_product, item, save
from pages.office_stock import fill_update, update
from pages.office_transfers import book_count, book_units, create_transfer, enter, levels, open_screen, press, start_count

STORES = ("lisbon", "porto")
BREAD = 5000
#: The seconds between a till's customers.
PACE = 0.25
FAILOVER_MS = 45_000


class Bearer(grpc.UnaryUnaryClientInterceptor):
    """Adds a token to each call, which gRPC's own credentials do only with TLS."""

    def __init__(self, token):
        self.metadata = [("authorization", f"Bearer {token}")]

    def intercept_unary_unary(self, continuation, details, request):
        return continuation(details._replace(metadata=self.metadata), request)


@contextlib.contextmanager
def chain_of_three(shop, has_roles):
    """Yields a new cluster, and the Office of a follower."""
    cluster = Cluster(shop.cluster.binary, shop.cluster.nodes[0].directory, [f"morning{has_roles:d}{number}" for number in range(3)])
    token = f"estoque-{secrets.token_hex(32)}" if has_roles else None
    for node in cluster.nodes if has_roles else ():
        (node.directory / node.name).mkdir()
        (node.directory / node.name / "admin.token").write_text(token)
        node.connect = lambda connect=node.connect: grpc.intercept_channel(connect(), Bearer(token))
    reserved = reserve_ports(3)
    staff = {node: f"127.0.0.1:{one.getsockname()[1]}" for node, one in zip(cluster.nodes, reserved, strict=True)}
    cluster.start(lambda node: ("--staff-address", staff[node], *(("--access", "roles") if has_roles else ())))
    try:
        node = cluster.followers()[0]
        yield cluster, Office(shop, f"http://{staff[node]}", token, node)
    finally:
        cluster.end()
        for one in reserved + cluster.reserved:
            one.close()


@contextlib.contextmanager
def selling(tills):
    """Sells bread at each till until the block ends, and yields the number of sales by store. Every sale must succeed."""
    sold, closing = collections.Counter(), threading.Event()

    def serve(till):
        while not closing.wait(PACE):
            answer = till.sell("bread", 1)
            assert answer.status == 200, answer.json
            sold[till.location] += 1

    with concurrent.futures.ThreadPoolExecutor() as pool:
        cashiers = [pool.submit(serve, till) for till in tills]
        try:
            yield sold
        finally:
            closing.set()
        for cashier in cashiers:
            cashier.result()


def leader_besides(cluster, node):
    """Returns the leader, which is not `node`: on a busy machine, a follower may have won an election since it was chosen."""
    def another_leads():
        if (leader := cluster.leader()) is not node:
            return leader
        with contextlib.suppress(grpc.RpcError):
            node.cluster.TransferLeadership(cluster_pb2.TransferLeadershipRequest(node_id=cluster.followers()[0].name), timeout=10)
        return None

    return eventually(another_leads, 60, f"another node than {node.name} leads")


def ship_as_the_leader_dies(page, leader):
    """Ships the open transfer's tea, and presses the button again whenever the page asks for that."""
    dialog = press(page, "Ship")
    enter(dialog, {"Units: Green tea": 20})
    leader.process.kill()
    leader.process.wait()
    for _ in range(5):
        dialog.locator('[type="submit"]').click()
        expect(page.locator("form[aria-busy]")).to_have_count(0, timeout=FAILOVER_MS)
        if not dialog.count():
            return
        expect(dialog.get_by_role("alert")).to_contain_text(re.compile("no leader right now|We don’t know whether this was saved"))
    raise AssertionError("the shipment wasn't booked after the failover")


def give_access(chain, name, role, *stores):
    """Returns a new token, which an admin creates on the screen People."""
    with chain.visit() as page:
        return grant_access(page, name, role, stores)


def edit_the_catalogue(chain, page):
    add_product(open_screen(page, "Products"), "jam", "Fig jam", "4.50")
    page.get_by_label("Barcodes", exact=True).fill("5601234567892")
    save(page)
    eventually(lambda: item(chain, "jam").get("barcodes") == ["5601234567892"], 30, "the barcode is saved")
    page.get_by_role("button", name="Set a store’s price").click()
    page.get_by_role("dialog").get_by_label("Location").select_option("Porto")
    page.get_by_role("dialog").get_by_label("Price").fill("4.20")
    submit(page, "Save")
    expect(cell(page, "porto", "Price")).to_have_text("€4.20")

    add_product(open_screen(page, "Products"), "fudge", "Fudge", "2.00")
    press(page, "Archive")
    submit(page, "Archive")
    open_screen(page, "Products").get_by_role("searchbox").fill("fig")
    expect(page.locator("tbody th a")).to_have_text(["Fig jam"])
    go_to(page, "/products")
    for sku in ("jam", "mug"):
        row(page, sku).get_by_role("checkbox").check()
    book_units(page, "Change 2 products", {"Percent": 10}, "Apply to all")
    assert [item(chain, sku)["price"]["amount"] for sku in ("jam", "mug")] == [495, 1320]
    assert item(chain, "fudge")["state"] == "ARCHIVED"


def correct_the_stock(chain, page):
    """Leaves 70 mugs at the depot, and looks at the 60 that were there before."""
    moment = datetime.datetime.now(datetime.UTC).replace(microsecond=0) + datetime.timedelta(seconds=1)
    eventually(lambda: datetime.datetime.now(datetime.UTC) > moment, 5, "the moment has passed")
    chain.open(page, "/stock/product/mug")
    for change in (("Receive", 13), ("Adjust: remove units", 1, "Stolen"), ("Write off units for sale", 2, "Broken")):
        update(page, "depot", *change)
    fill_update(page, "depot", "Set safety stock").get_by_label("Safety stock").fill("6")
    submit(page, "Save")
    expect(cell(page, "depot", "Safety stock")).to_have_text("6")
    chain.open(page, "/stock?location=depot")
    expect(cell(page, "mug@depot", "On hand")).to_have_text("70")
    page.get_by_label("As it was on").fill(moment.strftime("%Y-%m-%dT%H:%M:%S").removesuffix(":00"))
    expect(cell(page, "mug@depot", "On hand")).to_have_text("60")


def move_and_count(cluster, chain, page):
    # Only a part is shipped, so the ledger would accept a second shipment if the page sent one by mistake.
    create_transfer(page, "Central depot", "Porto", {"Green tea": 50})
    ship_as_the_leader_dies(page, leader_besides(cluster, chain.node))
    expect(row(page, "tea").locator("td")).to_have_text(["50", "20", "20", "0", "0", "0"])
    book_units(page, "Receive", {"Good: Green tea": 15})
    book_units(page, "Cancel transfer")
    start_count(page, "Central depot", {"Stoneware mug": 68})
    page.get_by_role("button", name="Review differences").click()
    book_count(page)


def work_through_the_orders(page):
    open_picking_list(page)
    expect(cell(page, "depot/tea", "Units to pick")).to_have_text("4")
    open_order(page, "M-1")
    book_units(page, "Ship")
    take_return(page, {"Units: Green tea": 1})
    book_units(page, "Erase customer")
    expect(page.get_by_text("Details erased")).to_be_visible()
    open_order(page, "M-2")
    book_units(page, "Cancel order")
    open_order(page, "M-3")
    book_units(page, "Hand over")


def read_and_export(page):
    for name in ("Not selling", "Out of stock", "Missed demand", "Best sellers"):
        page.get_by_role("link", name=name).click()
        expect(page.get_by_role("link", name=name)).to_have_attribute("aria-current", "page")
        expect(loaded(page).locator(".notice.bad")).to_have_count(0)
    expect(page.locator("tbody tr")).to_have_count(3)
    assert {one["sku"] for one in records(download(page, "Export"))} == {"bread", "tea", "mug"}
    assert ("jam", "depot") in {(one["sku"], one["location"]) for one in records(download(go_to(page, "/files"), "Stock levels"))}


def see_only_porto(chain):
    token = give_access(chain, "rui", "store", "Porto")
    with chain.visit("/stock", token) as page:
        expect(page.locator("tbody tr")).to_have_count(3)
        expect(page.locator('tbody tr[data-key$="@porto"]')).to_have_count(3)
        assert {one["location"] for one in records(download(page, "Export"))} == {"porto"}
    assert chain.request("/v1/levels?location=depot", token=token)[0] == 403
    assert chain.request("/v1/receipts", {"location": "depot", "lines": [{"sku": "tea", "quantity": 1}]}, token)[0] == 403


def play_the_morning(shop, has_roles):
    with chain_of_three(shop, has_roles) as (cluster, chain), contextlib.ExitStack() as stack:
        chain.stock_up()
        chain.post("/v1/items:upsert", {"sku": "bread", "title": "Rye bread", "price": {"amount": 200, "currency": "EUR"}})
        for store in STORES:
            chain.post("/v1/receipts", {"location": store, "lines": [{"sku": "bread", "quantity": BREAD}]})
        paid_order(chain, "M-1", ANA, ("tea", "depot", 4))
        paid_order(chain, "M-2", RUI, ("pot", "depot", 2))
        paid_order(chain, "M-3", RUI, ("mug", "lisbon", 1))
        tills = [StoreAgent(cluster, store) for store in STORES]
        for till in tills:
            if has_roles:
                till.data.with_suffix(".token").write_text(chain.token)
                till.command += ["--token-file", till.data.with_suffix(".token"), "--access", "open"]
            stack.enter_context(till).wait_for_allotment(cluster.nodes[0], "bread")
        page = stack.enter_context(chain.visit(token=give_access(chain, "eva", "manager") if has_roles else None, timezone_id="UTC"))

        with selling(tills) as sold:
            expect(page.locator(".task h3")).to_contain_text(["Conflicts", "Orders waiting"])
            expect(row(page, "porto")).to_be_visible(timeout=FAILOVER_MS)
            expect(cell(open_screen(page, "Stores"), "porto", "Connection")).to_have_text("Connected")
            oversold = conflict(open_screen(page, "Conflicts"), "More promised than in stock", "Moka pot")
            remedy(oversold, "Record a delivery", "Record a delivery")
            expect(page.get_by_text("No conflicts")).to_be_visible()
            edit_the_catalogue(chain, page)
            correct_the_stock(chain, page)
            move_and_count(cluster, chain, page)
            sold_before = sold.copy()
            work_through_the_orders(page)
            import_file(page, "stock", "jam.csv", "Code,location,receive,document\njam,depot,12,note-7\n", {"Code": "sku"})
            if has_roles:
                see_only_porto(chain)
                with chain.visit() as admins_page:
                    revoke_access(admins_page, "rui")
            eventually(lambda: all(sold[store] > sold_before[store] for store in STORES), 30, "both tills sell after the failover")

        left = [BREAD - sold[store] for store in STORES]
        eventually(lambda: levels(chain, "bread", *STORES) == left, 60, "the ledger has every sale once")
        assert levels(chain, "tea", "depot", "porto") == [200 - 15 - 4 + 1, 3 + 15]
        assert [chain.level("depot", sku)["available"] for sku in ("mug", "pot", "jam")] == [68, 2, 12]
        eventually(lambda: read_sales_report(page) == sold.total() + 5, 30, "the report has the tills' sales and both orders")
        read_and_export(page)
        expect(open_screen(page, "Conflicts").get_by_text("No conflicts")).to_be_visible()


@check
def office_morning_of_a_manager_while_tills_sell_and_the_leader_is_killed(shop):
    play_the_morning(shop, has_roles=False)


@check
def office_morning_with_roles_shows_a_store_only_its_own(shop):
    play_the_morning(shop, has_roles=True)
