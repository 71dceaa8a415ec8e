"""Receiving a supplier's delivery against its purchase order at the till."""
import random

from playwright.sync_api import expect

from checks import asking
from checks.invoice_files import key_of
from checks.harness import check, eventually
from estoque.v1 import purchasing_pb2, purchasing_pb2_grpc, purchasing_types_pb2
from pages.deli import counter, type_weight
from pages.shop import intercept, speak
from pages.till import Scanner, agree, till
from pages.tillday import DONE, REFUSED, by_hand, goods, item, new_code
from pages.tillorders import assert_readable
from pages.tilltransfers import ledger_level, note, record_writes
from pages.twostores import node_list


def ask(shop, kind, **fields):
    request = getattr(purchasing_types_pb2, f"{kind}Request")(request_id=asking.new_id(), actor="checks", **fields)
    return asking.until_answered(shop.node, kind, request)


def place_order(shop, place, quantities):
    """Returns a placed order with a new supplier, whose tolerance is 10 %."""
    supplier = asking.new_name("leaf")
    ask(shop, "SetSupplier", supplier_id=supplier, name="Leaf & <b>Co</b>", currency="EUR", lead_days=2, tolerance=10)
    lines = [{"sku": sku, "quantity": quantity} for sku, quantity in quantities.items()]
    return ask(shop, "CreatePurchaseOrder", supplier_id=supplier, location_id=place, lines=lines, expected="2031-02-03",
               note="At the <i>back</i> door", place=True).purchase_order


def booked_lines(shop, order):
    """Returns the received, rejected, cancelled and open units of each line in the ledger."""
    request = purchasing_pb2.ListPurchaseOrdersRequest(order=order.order)
    (found,) = purchasing_pb2_grpc.PurchasingServiceStub(shop.node.channel).ListPurchaseOrders(request, timeout=15).orders
    return [(line.received, line.rejected, line.cancelled, line.open) for line in found.lines]


@check
def the_till_receives_a_purchase_order_by_its_invoice_in_two_deliveries(shop):
    with till(shop) as (page, tea, place):
        case, key = "1" + new_code(), key_of(random.randrange(10**9))
        mug, mug_code = goods(shop, page, place, "Stoneware mug, blue, 350 ml", 900, 0, cases=[f"{case}=6"])
        order = place_order(shop, place, {tea: 10, mug: 24})
        ask(shop, "BookInvoice", key=key, supplier_id=order.supplier_id, location_id=place, order=order.order, currency="EUR",
            lines=[{"sku": sku, "quantity": quantity, "cost": 987, "pack_size": 1} for sku, quantity in ((tea, 10), (mug, 12))])
        writes, read, press = record_writes(page), Scanner(page).read, page.keyboard.press
        page.get_by_role("radio", name="Receive").click()
        expect(page.locator(".waiting")).to_contain_text(f"{order.order} from Leaf & <b>Co</b> Invoiced, expected on 3 February 2031")
        expect(page.locator(".waiting")).to_contain_text("At the <i>back</i> door")
        expect(page.locator(".waiting li")).to_have_text(["10 × Green tea", "12 × Stoneware mug, blue, 350 ml"])
        assert_readable(shop, page, "purchase-list")
        read(key_of(0))
        expect(page.locator(REFUSED)).to_contain_text("This store expects no order with the number or invoice")

        # The case is scanned before the invoice, and still counts for its order.
        read(case, key, case, tea)
        press("F7")
        expect(page.get_by_label("Good units of Green tea")).to_be_focused()
        by_hand(page, "6")
        press("F4")
        read(tea)
        expect(note(page, tea)).to_have_text("10 on order · 10 invoiced · 3 missing")
        page.reload()
        expect(note(page, mug)).to_have_text("24 on order · 12 invoiced")
        assert_readable(shop, page, "purchase-scanned")
        press("F2")
        expect(page.get_by_label("The rest of the order")).to_have_value("keep")
        assert_readable(shop, page, "purchase-question")
        intercept(page, "**/receive*", lambda route: (route.fetch(), route.abort()), times=1)
        agree(page, "Confirm arrival")
        expect(page.locator('.told[data-kind="unknown"]')).to_be_visible()
        page.reload()
        page.get_by_role("button", name="Try again").click()
        expect(page.locator(DONE)).to_contain_text("Green tea: 27 on the shelf now (26 in stock + 1 damaged or missing)")
        expect(page.locator(".waiting li")).to_have_text(["3 × Green tea"])
        assert_readable(shop, page, "purchase-done")
        assert len(writes) == 2 and writes[0] == writes[1], writes

        page.get_by_role("radio", name="Sell").click()
        speak(page, "pt-BR")
        page.locator("#query").focus()
        by_hand(page, order.order.lower())
        read(mug_code)
        expect(note(page, mug)).to_have_text("12 no pedido · 0 na nota · 1 a mais")
        press("F2")
        expect(page.get_by_label("O restante do pedido")).to_be_focused()
        for name in ("ArrowDown", "Tab", "Tab", "Enter"):
            press(name, delay=70)
        expect(page.locator(DONE)).to_contain_text("O restante do pedido foi cancelado.")
        expect(page.locator(".waiting")).to_have_count(0)
        assert [ledger_level(shop, page, sku, place) for sku in (tea, mug)] == [(27, 1, 0), (13, 0, 0)]
        assert booked_lines(shop, order) == [(6, 1, 3, 0), (13, 0, 11, 0)]


@check
def the_till_accepts_weights_beyond_a_purchase_order_only_after_a_warning(shop):
    with counter(shop) as (page, deli):
        order = place_order(shop, deli.place, {deli.ham: 2000, deli.cheese: 1000})
        read = Scanner(page).read
        page.get_by_role("radio", name="Receive").click()
        page.get_by_role("button", name="Scan to receive").click()
        read(f"]C101{deli.gtin}3102000125", deli.gtin)
        type_weight(page, "0,9")
        expect(note(page, deli.ham)).to_have_text("2.000 kg on order · 0.150 kg extra")
        read(deli.weight_label(deli.cheese, 1101), deli.bread)
        expect(note(page, deli.cheese)).to_have_text("1.000 kg on order · 0.101 kg extra · the order allows 1.100 kg")
        expect(note(page, deli.bread)).to_have_text("Not expected on this order · 1 extra")
        page.keyboard.press("F2")
        expect(page.get_by_role("dialog")).to_contain_text("To give the extra units back, cancel and lower the quantities.")
        assert_readable(shop, page, "purchase-excess")
        agree(page, "Accept all")
        expect(page.locator(DONE)).to_contain_text("Smoked ham: 7.150 kg on the shelf now")
        assert deli.on_hand(page, deli.cheese) == 6101
        assert booked_lines(shop, order) == [(2150, 0, 0, 0), (1101, 0, 0, 0), (1, 0, 0, 0)]
        assert [one["kind"] for one in node_list(shop, "conflicts") if one["location"] == deli.place] == ["UNMATCHED"]


@check
def the_till_warns_if_another_till_has_received_the_same_purchase_order(shop):
    with till(shop) as (page, tea, place):
        first, second = (place_order(shop, place, {tea: 4}).order for _ in range(2))
        page.get_by_role("radio", name="Receive").click()
        page.get_by_role("button", name=f"Scan to receive: {first} from").click()
        Scanner(page).read(tea, tea)
        expect(page.get_by_label("Good units of Green tea")).to_have_value("2")
        page.locator("#query").fill(second)
        page.locator("#query").press("Enter")
        expect(page.locator(REFUSED)).to_have_text(f"Confirm or cancel the delivery for {first} first.")
        for warning in ("This order has changed", "This order has been received or cancelled meanwhile"):
            assert page.request.post(f"{page.url}v1/purchase-orders/{first}/receive", data={"lines": [{"sku": tea, "ok": 2}]},
                                     headers={"idempotency-key": asking.new_id()}).ok
            page.keyboard.press("F2")
            expect(page.locator(REFUSED)).to_contain_text(warning)
        page.get_by_role("button", name="Cancel").click()
        page.get_by_role("button", name=f"Receive all: {second} from").click()
        agree(page, "Confirm arrival")
        expect(page.locator(DONE)).to_contain_text(f"Document {second}")
        assert item(page, tea)["onHand"] == 28


@check
def the_till_receives_a_long_purchase_order_in_several_requests(shop):
    with till(shop) as (page, tea, place):
        skus = [asking.new_item(shop.node) for _ in range(201)]
        order = place_order(shop, place, dict.fromkeys([tea, *skus], 2))
        eventually(lambda: item(page, skus[-1]).get("sku"), 30, "the till has the items")
        writes = record_writes(page)
        page.get_by_role("radio", name="Receive").click()
        expect(page.locator(".waiting li").last).to_have_text("and 197 more products")
        page.get_by_role("button", name="Receive all").click()
        agree(page, "Confirm arrival")
        expect(page.locator(DONE)).to_be_visible()
        assert [len(body["lines"]) for _, body in writes] == [200, 2]
        assert ledger_level(shop, page, skus[-1], place) == (2, 0, 0)
        assert booked_lines(shop, order) == [(2, 0, 0, 0)] * 202
