"""The back office's screens Stores and Conflicts, with conflicts that the ledger has really opened."""
import contextlib
import re

import grpc
from playwright.sync_api import expect

from checks.asking import TIMEOUT, line, make, make_store
from checks.harness import check
from checks.stores import Outbox, sale
from estoque.v1 import commands_pb2, ledger_pb2_grpc, stores_pb2, stores_pb2_grpc, types_pb2
from pages.office import PHONE, cell, office, row, submit
from pages.office_orders import RUI, paid_order
from pages.office_transfers import book_count, enter, levels, open_screen
from pages.shop import intercept
from pages.wording import assert_no_flag_or_code


@contextlib.contextmanager
def agents(chain):
    """Yields a function that sends a request as a store's agent would."""
    metadata = [("authorization", f"Bearer {chain.token}")] if chain.token else []
    with grpc.insecure_channel(chain.node.rpc) as channel:
        def send(kind, **fields):
            is_command = kind == "SetOffer"
            stub = (ledger_pb2_grpc.LedgerServiceStub if is_command else stores_pb2_grpc.StoreServiceStub)(channel)
            return getattr(stub, kind)((make if is_command else make_store)(kind, **fields), timeout=TIMEOUT, metadata=metadata)

        yield send


def open_conflicts(chain):
    """Opens conflicts of every kind at Lisbon and Porto, and freezes Porto."""
    handover = stores_pb2.FactPayload(occurred_at_us=1, fulfill=commands_pb2.FulfillRequest(
        reservation_id="no-such-order", lines=[line("tea", "lisbon", 1)]))
    with agents(chain) as send:
        for store in ("lisbon", "porto"):
            send("RegisterStore", location_id=store, instance=f"{store}-till")
        send("SubmitFacts", **Outbox("lisbon").write(
            sale("pot", "lisbon", 2), sale("jam", "lisbon", 3), sale("bag", "lisbon", 1),
            stores_pb2.SubmittedFact(claimed_time_us=1, kind=9, version=1, payload=handover.SerializeToString())))
        for sku in ("tea", "mug"):
            chain.post("/v1/prices", {"location": "lisbon", "sku": sku, "price": {"amount": 400, "currency": "EUR"}})
            send("SetOffer", sku=sku, location_id="lisbon", price=types_pb2.Money(amount=299, currency="EUR"), base_price={},
                 update_mask={"paths": ["price"]})
        # Each count began before the last two units left.
        for sku, book in (("tea", 41), ("mug", 14)):
            chain.post("/v1/counts", {"location": "lisbon", "lines": [{"sku": sku, "counted": book - 3, "book": book}]})
        paid_order(chain, "M-9", RUI, ("tea", "porto", 5))
        send("SubmitFacts", **Outbox("porto").write(sale("pot", "porto", 1)))
        with contextlib.suppress(grpc.RpcError):
            send("SubmitFacts", **Outbox("porto").write(sale("pot", "porto", 2)))


def conflict(page, title, about):
    return page.locator(".conflict", has=page.get_by_role("heading", name=title), has_text=about)


def remedy(card, label, confirmation="Resolve conflict", values=None):
    card.get_by_role("button", name=label).click()
    enter(card.page.get_by_role("dialog"), values or {})
    submit(card.page, confirmation)


@check
def office_explains_each_conflict_and_its_buttons_resolve_it(shop):
    with office(shop) as chain:
        open_conflicts(chain)
        with chain.visit("/stores") as page:
            expect(cell(page, "depot", "Connection")).to_have_text("No till")
            expect(row(page, "porto")).to_contain_text("Frozen")
            chain.assert_well_made(page, "stores")
            row(page, "lisbon").get_by_role("link", name="9 conflicts").click()
            expect(page.locator(".conflict")).to_have_count(9)
            chain.assert_well_made(page, "conflicts")
            assert_no_flag_or_code(page.get_by_role("main"))

            card = conflict(page, "Stock below zero", "Lisboa sold 2 more units of Moka pot than the books had.")
            remedy(card, "Record a delivery", "Record a delivery", {"Units delivered": 6})
            card = conflict(page, "Product not in the catalogue", "jam")
            remedy(card, "Add the product", "Add the product", {"Product name": "Fig jam"})
            remedy(conflict(page, "Product not in the catalogue", "Fig jam"), "Book the change")
            remedy(conflict(page, "Product not in the catalogue", "bag"), "Ignore it")
            remedy(conflict(page, "Doesn’t match its document", "Green tea"), "Mark as checked")
            remedy(conflict(page, "Price changed twice", "Green tea to €2.99, while head office set it to €4.00"), "Use the store’s price")
            remedy(conflict(page, "Price changed twice", "Stoneware mug"), "Keep head office’s price")
            remedy(conflict(page, "Stock moved during a count", "Green tea"), "It was before the count")
            remedy(conflict(page, "Stock moved during a count", "Stoneware mug"), "It was after the count")
            assert [chain.level("lisbon", sku)["onHand"] for sku in ("pot", "jam", "tea", "mug")] == [4, -3, 38, 9]
            prices = [chain.get(f"/v1/offers/lisbon/{sku}")["price"]["amount"] for sku in ("tea", "mug")]
            assert prices == [299, 400], prices

            conflict(page, "Stock below zero", "Fig jam").get_by_role("link", name="Count this product").click()
            expect(page.locator("tbody tr")).to_have_count(1)
            enter(page, {"Counted: Fig jam": 7})
            page.get_by_role("button", name="Review differences").click()
            book_count(page)
            assert levels(chain, "jam", "lisbon") == [7]

            open_screen(page, "Conflicts")
            card = conflict(page, "More promised than in stock", "Porto has sold or promised 2 more units of Green tea than it has.")
            card.get_by_role("link", name="See the orders").click()
            page.get_by_role("link", name="M-9").click()
            remedy(page.get_by_role("main"), "Cancel order", "Cancel order", {"Units: Green tea": 2})
            expect(page.locator(".notice", has_text="The cancellation waits for Porto")).to_be_visible()
            remedy(page.get_by_role("main"), "Don’t wait for the store", "Decide now")
            expect(open_screen(page, "Conflicts").locator(".conflict h2")).to_have_text(["Store frozen"])


@check
def office_shows_a_store_its_conflicts_in_portuguese_but_no_decisions(shop):
    with office(shop, has_roles=True) as chain:
        open_conflicts(chain)
        with chain.visit("/conflicts", chain.node.grant("rui", "store", "--location", "lisbon"), locale="pt-BR", viewport=PHONE) as page:
            expect(page.locator(".conflict")).to_have_count(9)
            expect(conflict(page, "Preço alterado duas vezes", "Green tea")).to_contain_text("Só um gerente ou um administrador")
            expect(page.locator(".conflict button")).to_have_text(["Registrar uma entrega"] * 2)
            chain.assert_well_made(page, "conflicts")


@check
def office_explains_a_silent_store_and_conflicts_about_money(shop):
    """The answers are edited, because a store takes a minute to become silent."""
    def edit(member, *changes):
        def handle(route):
            answer = route.fetch().json()
            route.fulfill(json={**answer, member: [{**answer[member][0], **change} for change in changes]})
        return handle

    with office(shop) as chain, chain.visit(timezone_id="UTC") as page:
        paid_order(chain, "M-9", RUI, ("tea", "porto", 5))
        expect(open_screen(page, "Conflicts").locator(".conflict")).to_have_count(1)
        intercept(page, re.compile("/v1/location-status"), edit("locations", {
            "connected": False, "silent": True, "quarantined": 2,
            "lastSeen": "2020-03-02T10:15:00Z", "knownThrough": "2020-03-02T10:14:00Z"}))
        expect(open_screen(page, "Stores").locator("tbody td")).to_contain_text(
            ["Silent", "Sales since 2 Mar 2020, 10:14 are still to come", "is on and has internet.2 records couldn’t be read."])
        intercept(page, re.compile("/v1/open-conflicts"), edit(
            "conflicts", {"kind": "UNMATCHED", "mismatch": "ALREADY_PAID"}, {"kind": "UNMATCHED", "mismatch": "EXCEEDS_PAYMENT"},
            {"kind": "UNMATCHED", "mismatch": "COUNT_OUTDATED", "quantity": 0}, {"kind": "EDIT"}, {"kind": "ADDED_LATER"},
            {"kind": "UNMATCHED", "mismatch": "MALFORMED", "wanted": {"amount": 900, "currency": "GBP"}}))
        expect(open_screen(page, "Conflicts").locator(".conflict > p")).to_contain_text(
            ["already paid", "refunded more than", "both in and out", "went back to the catalogue price", "Ask your administrator",
             "for £9.00, but costs are kept in another currency"])
        page.unroute_all(behavior="ignoreErrors")
