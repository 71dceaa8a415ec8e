"""Shipping and receiving transfers at the till: in part, by scanning, and never without a question."""
from playwright.sync_api import expect

from checks import asking
from checks.asking import line
from checks.harness import check, eventually
from estoque.v1 import commands_pb2
from pages.accessible import assert_accessible, narrow_enough
from pages.shop import intercept
from pages.till import Scanner, _picture, agree, till
from pages.tillday import DONE, REFUSED, by_hand, goods, item


def item_lines(quantities):
    return [commands_pb2.ItemLine(sku=sku, quantity=quantity) for sku, quantity in quantities.items()]


def create_transfer(shop, source, destination, quantities):
    transfer = asking.new_name("transfer")
    asking.ask(shop.node, "CreateTransfer", transfer_id=transfer, from_location_id=source,
               to_location_id=destination, lines=item_lines(quantities))
    return transfer


def send_to(shop, place, quantities, shipped=None):
    """Creates a transfer from a new depot, ships `shipped` or all of it, and returns its id."""
    depot = asking.new_location(shop.node, name="Braga")
    asking.ask(shop.node, "Receive", lines=[line(sku, depot, quantity) for sku, quantity in quantities.items()])
    transfer = create_transfer(shop, depot, place, quantities)
    asking.ask(shop.node, "ShipTransfer", transfer_id=transfer, lines=item_lines(shipped or quantities))
    return transfer


def record_writes(page):
    """Returns a list that collects the last path segment and the body of each POST."""
    writes = []

    def record(request):
        if request.method == "POST":
            writes.append((request.url.split("?")[0].rsplit("/", 1)[1], request.post_data_json))

    page.on("request", record)
    return writes


def ledger_level(shop, page, sku, place):
    """Returns on hand, unavailable and incoming, once the ledger has everything that the till booked."""
    eventually(lambda: page.request.get(f"{page.url}v1/status").json()["outboxDepth"] == 0, 30, "the agent has synced")
    level = asking.level(shop.node, sku, place)
    return level.on_hand, level.unavailable, level.incoming


def note(page, sku):
    return page.locator(f'.line[data-sku="{sku}"] .line-left')


def assert_fits_wide_and_narrow(shop, page, name):
    for width, height in ((320, 720), (1280, 900)):
        page.set_viewport_size({"width": width, "height": height})
        assert_accessible(page, name)
        narrow_enough(page, name)
        _picture(shop, page, f"till-{name}-{width}")


@check
def the_till_ships_more_than_its_stock_only_after_an_explicit_yes(shop):
    with till(shop, stock=11) as (page, tea, place):
        create_transfer(shop, place, asking.new_location(shop.node), {tea: 40})
        writes = record_writes(page)
        page.get_by_role("radio", name="Transfers 1").click()
        page.get_by_role("button", name="Ship all").click()
        expect(page.get_by_role("dialog")).to_contain_text("40 × Green tea11 in stockThat is 29 more than is available.")
        assert_fits_wide_and_narrow(shop, page, "ship-too-many")
        page.keyboard.press("Enter")
        expect(page.locator(".waiting")).to_contain_text("40 × Green tea")
        assert writes == []

        page.get_by_role("button", name="Ship all").click()
        agree(page, "It’s all here: ship anyway")
        expect(page.locator(DONE)).to_contain_text("-29 on the shelf now")
        assert writes == [("ship", {"lines": [{"sku": tea, "quantity": 40}], "inHand": True})]


@check
def the_till_ships_the_scanned_part_of_a_transfer(shop):
    with till(shop) as (page, tea, place):
        jam, jam_code = goods(shop, page, place, "Fig jam", 499, 5)
        _, mug_code = goods(shop, page, place, "Mug", 900, 5)
        create_transfer(shop, place, asking.new_location(shop.node), {tea: 6, jam: 1})
        writes = record_writes(page)
        read = Scanner(page).read
        page.get_by_role("radio", name="Transfers 1").click()
        page.get_by_role("button", name="Scan to ship").press("Enter")
        expect(page.get_by_role("button", name="Ship", exact=True)).to_be_disabled()
        read(mug_code)
        expect(page.locator(REFUSED)).to_have_text("Mug isn’t on this transfer. Don’t pack it.")
        read(tea, tea, jam_code, jam_code)
        expect(page.locator(REFUSED)).to_have_text("Fig jam: this transfer has only 1 left to ship.")
        expect(note(page, tea)).to_have_text("6 to ship · 20 in stock")
        assert_fits_wide_and_narrow(shop, page, "ship-part")

        # A sale in between leaves the scanned numbers alone.
        page.get_by_role("radio", name="Sell").click()
        read(mug_code)
        page.keyboard.press("F2")
        expect(page.locator(DONE)).to_contain_text("Mug: 4 on the shelf now")
        page.get_by_role("radio", name="Transfers").click()
        page.keyboard.press("F2")
        expect(page.get_by_role("dialog")).to_contain_text("Units left to ship later: 4.")
        agree(page, "Ship")
        expect(page.locator(".waiting li")).to_have_text(["4 × Green tea"])
        assert "inHand" not in writes[-1][1]
        assert [ledger_level(shop, page, sku, place)[0] for sku in (tea, jam)] == [18, 4]


@check
def the_till_asks_again_if_the_stock_is_sold_before_it_ships(shop):
    with till(shop, stock=11) as (page, tea, place):
        create_transfer(shop, place, asking.new_location(shop.node), {tea: 10})
        page.get_by_role("radio", name="Transfers 1").click()
        page.get_by_role("button", name="Ship all").click()
        expect(page.get_by_role("dialog")).to_contain_text("11 in stock")
        assert page.request.post(f"{page.url}v1/sales", data={"lines": [{"sku": tea, "quantity": 3}]},
                                 headers={"idempotency-key": asking.new_id()}).ok
        agree(page, "Ship")
        expect(page.locator(REFUSED)).to_contain_text("Green tea: 8 available, 10 to ship")
        page.keyboard.press("F9")
        expect(page.get_by_role("dialog")).to_contain_text("That is 2 more than is available.")
        assert item(page, tea)["onHand"] == 8
        agree(page, "It’s all here: ship anyway")
        expect(page.locator(DONE)).to_contain_text("-2 on the shelf now")


@check
def the_till_receives_short_damaged_and_surplus_units_once_each(shop):
    with till(shop) as (page, tea, place):
        jam, jam_code = goods(shop, page, place, "Fig jam", 499, 0)
        mug, mug_code = goods(shop, page, place, "Stoneware mug, blue, 350 ml", 900, 0)
        transfer = send_to(shop, place, {tea: 10, jam: 2})
        writes = record_writes(page)
        read, press = Scanner(page).read, page.keyboard.press
        page.get_by_role("radio", name="Transfers 1").click()
        page.get_by_role("button", name="Scan to receive").click()
        read(jam_code, jam_code, jam_code, mug_code, tea)
        press("F7")
        expect(page.get_by_label("Good units of Green tea")).to_be_focused()
        by_hand(page, "6")
        press("F4")
        read(tea, mug_code)
        expect(note(page, mug)).to_have_text("Not on this transfer · 2 extra")
        page.reload()
        expect(note(page, tea)).to_have_text("10 expected · 3 missing")
        expect(note(page, jam)).to_have_text("2 expected · 1 extra")
        assert_fits_wide_and_narrow(shop, page, "arrival")

        press("F2")
        expect(page.get_by_label("3 missing. How many are lost and won’t arrive?")).to_be_focused()
        assert_fits_wide_and_narrow(shop, page, "arrival-question")
        assert writes == []
        intercept(page, "**/v1/receipts*", lambda route: (route.fetch(), route.abort()), times=1)
        by_hand(page, "1")
        expect(page.locator('.told[data-kind="unknown"]')).to_be_visible()
        page.reload()
        page.get_by_role("button", name="Try again").click()
        expect(page.locator(DONE)).to_contain_text("Green tea: 27 on the shelf now (26 in stock + 1 damaged or missing)")
        expect(page.locator(".waiting li")).to_have_text(["2 × Green tea"])
        assert [name for name, _ in writes] == ["arrive", "receipts", "receipts", "damage"]
        assert writes[1][1]["document"] == transfer
        assert [ledger_level(shop, page, sku, place) for sku in (tea, jam, mug)] == [(27, 1, 2), (3, 0, 0), (2, 1, 0)]


@check
def the_till_keeps_only_the_unbooked_units_after_a_refused_surplus(shop):
    with till(shop) as (page, tea, place):
        jam, jam_code = goods(shop, page, place, "Fig jam", 499, 0)
        asking.ask(shop.node, "UpsertItem", sku=jam, title="Fig jam", state=2, barcodes=[jam_code])
        eventually(lambda: item(page, jam)["state"] == "ARCHIVED", 30, "the agent knows that the item is archived")
        send_to(shop, place, {tea: 2})
        page.get_by_role("radio", name="Transfers 1").click()
        page.get_by_role("button", name="Scan to receive").click()
        Scanner(page).read(tea, tea, tea, jam)
        page.keyboard.press("F2")
        agree(page, "Confirm arrival")
        expect(page.locator(REFUSED)).to_contain_text("Fig jam can’t be received: head office has archived it.")
        expect(page.locator(REFUSED)).to_contain_text("The other units were recorded.")
        expect(page.get_by_label("Good units of Green tea")).to_have_value("1")
        page.get_by_role("button", name="Remove Fig jam").click()
        page.keyboard.press("F2")
        agree(page, "Confirm arrival")
        expect(page.locator(DONE)).to_be_visible()
        assert ledger_level(shop, page, tea, place) == (23, 0, 0)


@check
def the_till_warns_if_another_till_has_received_the_same_transfer(shop):
    with till(shop) as (page, tea, place):
        transfer = send_to(shop, place, {tea: 2})
        page.get_by_role("radio", name="Transfers 1").click()
        page.get_by_role("button", name="Scan to receive").click()
        Scanner(page).read(tea, tea)
        expect(page.get_by_label("Good units of Green tea")).to_have_value("2")
        assert page.request.post(f"{page.url}v1/transfers/{transfer}/arrive", data={"lines": [{"sku": tea, "ok": 2}]},
                                 headers={"idempotency-key": asking.new_id()}).ok
        page.keyboard.press("F2")
        expect(page.locator(REFUSED)).to_contain_text("This transfer has changed")
        assert item(page, tea)["onHand"] == 22


@check
def the_till_books_units_that_arrive_before_their_shipment_is_known_on_the_transfer(shop):
    with till(shop, locale="pt-BR") as (page, tea, place):
        transfer = send_to(shop, place, {tea: 3}, shipped={tea: 2})
        page.get_by_role("radio", name="Transferências 1").click()
        page.get_by_role("button", name="Conferir e receber").click()
        Scanner(page).read(tea, tea, tea)
        expect(note(page, tea)).to_have_text("2 a receber · 1 ainda sem registro de envio")
        assert_fits_wide_and_narrow(shop, page, "arrival-pt")
        page.keyboard.press("F2")
        expect(page.get_by_role("dialog")).to_be_visible()
        asking.ask(shop.node, "ShipTransfer", transfer_id=transfer)
        agree(page, "Confirmar chegada")
        expect(page.locator(DONE)).to_be_visible()
        assert ledger_level(shop, page, tea, place) == (23, 0, 0)
