"""A manager's morning: a task on every screen of the back office, while two tills sell and the leader is killed."""
import collections
import concurrent.futures
import contextlib
import re
import threading

from playwright.sync_api import expect

from checks.cluster import Cluster, reserve_ports
from checks.runner import check, eventually
from checks.store_agent import StoreAgent
from pages.office import Office, cell, row
from pages.office_conflicts import conflict, remedy
from pages.office_desk import grant_access, import_file, read_sales_report, revoke_access
from pages.office_orders import ANA, RUI, open_order, open_picking_list, paid_order, take_return
from pages.office_products import add_product
from pages.office_stock import update
from pages.office_transfers import book_count, book_units, create_transfer, enter, levels, open_screen, press, start_count

STORES = ("lisbon", "porto")
BREAD = 5000
#: The seconds between a till's customers.
PACE = 0.25
FAILOVER_MS = 45_000


@contextlib.contextmanager
def chain_of_three(shop):
    """Yields a new cluster, and the Office of a follower."""
    cluster = Cluster(shop.cluster.binary, shop.cluster.nodes[0].directory, ("morning1", "morning2", "morning3"))
    reserved = reserve_ports(3)
    staff = {node: f"127.0.0.1:{one.getsockname()[1]}" for node, one in zip(cluster.nodes, reserved, strict=True)}
    cluster.start(lambda node: ("--staff-address", staff[node]))
    try:
        yield cluster, Office(shop, f"http://{staff[cluster.followers()[0]]}")
    finally:
        cluster.end()
        for node in cluster.nodes:
            (node.directory / f"{node.name}.pid").unlink()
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


@check
def office_morning_of_a_manager_while_tills_sell_and_the_leader_is_killed(shop):
    with chain_of_three(shop) as (cluster, chain), contextlib.ExitStack() as stack:
        chain.stock_up()
        chain.post("/v1/items:upsert", {"sku": "bread", "title": "Rye bread", "price": {"amount": 200, "currency": "EUR"}})
        for store in STORES:
            chain.post("/v1/receipts", {"location": store, "lines": [{"sku": "bread", "quantity": BREAD}]})
        paid_order(chain, "M-1", ANA, ("tea", "depot", 4))
        paid_order(chain, "M-2", RUI, ("pot", "depot", 2))
        tills = [stack.enter_context(StoreAgent(cluster, store)) for store in STORES]
        for till in tills:
            till.wait_for_allotment(cluster.nodes[0], "bread")
        page = stack.enter_context(chain.visit())

        with selling(tills) as sold:
            expect(page.locator(".task h3")).to_contain_text(["Conflicts", "Orders waiting"])
            expect(row(page, "porto")).to_be_visible(timeout=FAILOVER_MS)
            expect(cell(open_screen(page, "Stores"), "porto", "Connection")).to_have_text("Connected")
            oversold = conflict(open_screen(page, "Conflicts"), "More promised than in stock", "Moka pot")
            remedy(oversold, "Record a delivery", "Record a delivery")
            expect(page.get_by_text("No conflicts")).to_be_visible()
            add_product(open_screen(page, "Products"), "jam", "Fig jam", "4.50")
            update(chain.open(page, "/stock/product/mug"), "depot", "Receive", 10)

            # Only a part is shipped, so the ledger would accept a second shipment if the page sent one by mistake.
            create_transfer(page, "Central depot", "Porto", {"Green tea": 50})
            ship_as_the_leader_dies(page, cluster.leader())
            sold_before = sold.copy()
            expect(row(page, "tea").locator("td")).to_have_text(["50", "20", "20", "0", "0", "0"])
            book_units(page, "Receive", {"Good: Green tea": 15})
            book_units(page, "Cancel transfer")

            start_count(page, "Central depot", {"Stoneware mug": 68})
            page.get_by_role("button", name="Review differences").click()
            book_count(page)
            open_picking_list(page)
            expect(cell(page, "depot/tea", "Units to pick")).to_have_text("4")
            open_order(page, "M-1")
            book_units(page, "Ship")
            take_return(page, {"Units: Green tea": 1})
            book_units(page, "Erase customer")
            expect(page.get_by_text("Details erased")).to_be_visible()
            open_order(page, "M-2")
            book_units(page, "Cancel order")

            import_file(page, "stock", "jam.csv", "Code,location,receive,document\njam,depot,12,note-7\n", {"Code": "sku"})
            grant_access(page, "rui", "store", ["Porto"])
            revoke_access(page, "rui")
            eventually(lambda: all(sold[store] > sold_before[store] for store in STORES), 30, "both tills sell after the failover")

        left = [BREAD - sold[store] for store in STORES]
        eventually(lambda: levels(chain, "bread", *STORES) == left, 60, "the ledger has every sale once")
        assert levels(chain, "tea", "depot", "porto") == [200 - 15 - 4 + 1, 3 + 15]
        assert [chain.level("depot", sku)["available"] for sku in ("mug", "pot", "jam")] == [68, 2, 12]
        eventually(lambda: read_sales_report(page) == sold.total() + 4, 30, "the report has the tills' sales and the shipped order")
        expect(open_screen(page, "Conflicts").get_by_text("No conflicts")).to_be_visible()
