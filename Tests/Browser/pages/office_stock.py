"""The back office's screen Stock: levels, their past, and the changes that staff book."""
import datetime
import pathlib

from playwright.sync_api import expect

from checks.harness import check, eventually
from pages.office import PHONE, cell, editor, office, row, submit


def fill_update(page, key, action, quantity=None, reason=None):
    """Opens the dialog of the level in this row, and fills it in."""
    row(page, key).get_by_role("button", name="Update").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_label("What do you want to do?").select_option(label=action)
    if quantity:
        dialog.get_by_label("Quantity", exact=True).fill(str(quantity))
    if reason:
        dialog.get_by_label("Reason").select_option(label=reason)
    return dialog


def update(page, *arguments):
    fill_update(page, *arguments)
    submit(page, "Save")


def store_token(one):
    return one.node.grant("rui", "store", "--location", "lisbon", "--location", "porto")


@check
def office_fields_take_pieces_as_digits_only(shop):
    with office(shop) as one, one.visit("/stock/product/tea") as page:
        before = one.level("lisbon", "tea")["onHand"]
        dialog = fill_update(page, "lisbon", "Receive")
        field = dialog.get_by_label("Quantity", exact=True)
        for text in ("1.000", "1,000", "1,5", "0350", "1e2", "-1"):
            field.clear()
            field.press_sequentially(text)
            dialog.get_by_role("button", name="Save").click()
            assert field.evaluate("field => field.validationMessage").startswith("Enter a whole number"), text
        field.fill("7")
        submit(page, "Save")
        assert one.level("lisbon", "tea")["onHand"] == before + 7


@check
def office_stock_is_received_adjusted_and_written_off(shop):
    with office(shop, has_roles=True) as one, one.visit("/stock/product/tea", token=store_token(one)) as page:
        for action, quantity, reason, on_hand, damaged in (
                ("Receive", 10, None, 50, 0), ("Adjust: remove units", 3, "Stolen", 47, 0), ("Adjust: add units", 1, "Found", 48, 0),
                ("Mark as damaged", 5, "Broken", 48, 5), ("Put damaged units back on sale", 1, None, 48, 4),
                ("Write off damaged units", 3, "Broken", 45, 1), ("Write off units for sale", 2, "Faulty", 43, 1)):
            update(page, "lisbon", action, quantity, reason)
            expect(cell(page, "lisbon", "For sale")).to_have_text(str(on_hand - damaged))
            level = one.level("lisbon", "tea")
            assert (level["onHand"], level["unavailable"]) == (on_hand, damaged), (action, level)
        movements = page.get_by_role("table", name="Movements").locator("tbody th")
        expect(movements).to_contain_text(["Write-offFaulty", "Write-offBroken", "AdjustmentFound", "AdjustmentStolen", "Delivery"])

        def last_point():
            page.get_by_role("img", name="Units for sale over time").press("End")
            return page.locator(".plot-readout").inner_text()

        # The chart may be redrawn after the movements, which clears its readout.
        eventually(lambda: ": 45" in last_point(), 10, "the chart ends at the chain's units for sale")
        one.assert_well_made(page, "stock-product")

        dialog = fill_update(page, "porto", "Write off units for sale", 4, "Broken")
        dialog.get_by_role("button", name="Save").click()
        expect(dialog.get_by_role("alert")).to_contain_text("Not enough stock")
        submit(page, "Cancel")
        assert one.level("porto", "tea")["unavailable"] == 0

        # A store's staff undo their own deliveries, but correct no cost, and see no other store's.
        expect(page.get_by_role("button", name="Correct cost")).to_have_count(0)
        dialog = fill_update(page, "lisbon", "Undo a delivery")
        expect(dialog.get_by_label("Which delivery?").locator("option")).to_contain_text(["Choose", "10 without", "40 without"])
        dialog.get_by_label("Which delivery?").select_option(index=1)
        dialog.get_by_label("Units that never came").fill("11")
        dialog.get_by_role("button", name="Save").click()
        expect(dialog.get_by_role("alert")).to_have_text("Green tea: this delivery has only 10 left to take out.")
        dialog.get_by_label("Units that never came").fill("1")
        submit(page, "Save")
        expect(cell(page, "lisbon", "On hand")).to_have_text("42")
        depots, = one.get("/v1/deliveries?sku=tea&location=depot")["deliveries"]
        for query, units in (("sku=tea", [3, 9, 40]), (f"entry={depots['entry']}", [])):
            listed = page.request.get(f"{one.base}/v1/deliveries?{query}").json()["deliveries"]
            assert sorted(delivery["quantity"] for delivery in listed) == units
        for query in ("", "entry=0", "entry=1&sku=tea"):
            assert one.request(f"/v1/deliveries?{query}")[0] == 400, query

        # A sale doesn't stop a change of safety stock, but another person's change does.
        dialog = fill_update(page, "lisbon", "Set safety stock")
        dialog.get_by_label("Safety stock").fill("6")
        one.sell("lisbon", "tea", 1)
        submit(page, "Save")
        expect(cell(page, "lisbon", "Safety stock")).to_have_text("6")
        dialog = fill_update(page, "lisbon", "Set safety stock")
        one.post("/v1/stock-policies", {"location": "lisbon", "sku": "tea", "safetyStock": 9})
        dialog.get_by_role("button", name="Save").click()
        expect(dialog.get_by_role("alert")).to_contain_text("has just set the safety stock to 9")
        assert one.level("lisbon", "tea")["safetyStock"] == 9


@check
def office_stock_takes_a_scanned_delivery_and_asks_about_an_unusual_one(shop):
    with office(shop) as one, one.visit("/stock?location=porto", viewport=PHONE) as page:
        one.assert_well_made(page, "stock")
        one.post("/v1/locations:upsert", {"location": "porto", "quantityBound": 100, "only": ["quantityBound"]})
        page.get_by_role("button", name="Receive goods").click()
        dialog = editor(page)
        dialog.get_by_role("searchbox").press_sequentially("mug\nmug\n")
        expect(dialog.get_by_label("Quantity: Stoneware mug")).to_have_value("2")
        dialog.get_by_role("searchbox").fill("green")
        dialog.get_by_role("button", name="Green tea").click()
        dialog.get_by_label("Quantity: Green tea").fill("500")
        dialog.get_by_role("button", name="Receive").click()
        expect(dialog.get_by_role("alert")).to_contain_text("unusually large")
        dialog.get_by_label("The quantity is right").check()
        submit(page, "Receive")
        expect(page.locator(".toast")).to_have_text("502 units received at Porto.")
        expect(cell(page, "mug@porto", "On hand")).to_have_text("2")
        expect(cell(page, "tea@porto", "On hand")).to_have_text("503")

        # A live update leaves the reader where they have scrolled to.
        one.open(page, "/stock/levels").mouse.wheel(0, 5000)
        expect(page.get_by_role("link", name="Export")).to_be_in_viewport(ratio=1)
        top = page.evaluate("scrollY")
        one.sell("porto", "tea", 1)
        expect(cell(page, "tea@porto", "On hand")).to_have_text("502")
        assert top > 100 and abs(page.evaluate("scrollY") - top) < 2, (top, page.evaluate("scrollY"))


@check
def office_stock_is_live_filtered_exported_and_shown_as_it_was(shop):
    with office(shop) as one, one.visit("/stock/levels", timezone_id="Asia/Tokyo") as page:
        rows = page.locator("tbody tr")
        expect(rows).to_have_count(6)
        moment = datetime.datetime.now(datetime.UTC).replace(microsecond=0) + datetime.timedelta(seconds=1)
        eventually(lambda: datetime.datetime.now(datetime.UTC) > moment, 5, "the moment has passed")
        row(page, "pot@porto").get_by_role("button").focus()
        one.sell("porto", "pot", 8)
        expect(cell(page, "pot@porto", "For sale")).to_have_text("Sold out0")
        expect(row(page, "pot@porto").get_by_role("button")).to_be_focused()

        page.get_by_label("Show").select_option("Running low")
        expect(rows).to_have_count(1)
        expect(cell(page, "tea@porto", "For sale")).to_have_text("Low3")
        with page.expect_download() as download:
            page.get_by_role("link", name="Export").click()
        lines = pathlib.Path(download.value.path()).read_text().splitlines()
        assert len(lines) == 2 and "Green tea" in lines[1], lines

        page.get_by_label("Show").select_option("Everything")
        local = (moment + datetime.timedelta(hours=9)).strftime("%Y-%m-%dT%H:%M:%S")
        page.get_by_label("As it was on").fill(local.removesuffix(":00"))
        expect(cell(page, "pot@porto", "For sale")).to_have_text("8")
        expect(page.get_by_role("button", name="Update")).to_have_count(0)
        page.reload()
        expect(cell(page, "pot@porto", "For sale")).to_have_text("8")
        page.get_by_role("link", name="Back to now").click()
        expect(cell(page, "pot@porto", "On hand")).to_have_text("0")
