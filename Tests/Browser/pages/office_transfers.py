"""The back office's screens Transfers and Counts."""
import json

from playwright.sync_api import expect

from checks.harness import check
from pages.office import PHONE, cell, editor, loaded, office, row, submit
from pages.shop import intercept


def open_screen(page, name):
    page.get_by_role("navigation", name="Back office").get_by_role("link", name=name).click()
    expect(page.get_by_role("heading", level=1)).to_have_text(name)
    return loaded(page)


def press(page, label):
    """Presses the screen's first button with this label, and returns the editor that it opens."""
    page.get_by_role("main").get_by_role("button", name=label, exact=True).first.click()
    return editor(page)


def enter(place, values):
    for label, value in values.items():
        place.get_by_label(label, exact=True).fill(str(value))


def create_transfer(page, source, destination, units):
    """Creates a transfer of `units`, which are by product title, and returns its id."""
    dialog = press(open_screen(page, "Transfers"), "New transfer")
    dialog.get_by_label("From").select_option(label=source)
    dialog.get_by_label("To", exact=True).select_option(label=destination)
    for title, quantity in units.items():
        dialog.get_by_label("Add a product").fill(title)
        page.keyboard.press("Enter")
        enter(dialog, {f"Units: {title}": quantity})
    submit(page, "Create transfer")
    expect(page.locator(".badge")).to_have_text("Not shipped yet")
    return page.url.rsplit("/", 1)[1]


def book_units(page, label, values=None, confirmation=None):
    """Opens the dialog of a button, changes some of its fields, and confirms it."""
    enter(press(page, label), values or {})
    submit(page, confirmation or label)


def start_count(page, store, counts):
    """Enters `counts`, which are by product title, on a store's sheet."""
    press(open_screen(page, "Counts"), "Start a count").get_by_label("Store or warehouse").select_option(label=store)
    submit(page, "Start a count")
    for title, counted in counts.items():
        enter(page, {f"Counted: {title}": counted})
        page.keyboard.press("Enter")
    expect(page.get_by_text(f"{len(counts)} product{'s' * (len(counts) != 1)} counted.")).to_be_visible()


def book_count(page):
    page.get_by_role("button", name="Book the count").click()
    expect(page.get_by_role("heading", name="Booked counts")).to_be_visible()


def levels(chain, sku, *locations):
    return [chain.level(location, sku)["onHand"] for location in locations]


@check
def office_ships_a_transfer_receives_a_part_and_cancels_the_rest(shop):
    with office(shop) as chain, chain.visit() as page:
        transfer = create_transfer(page, "Central depot", "Porto", {"Green tea": 30, "Stoneware mug": 70})
        dialog = press(page, "Ship")
        dialog.get_by_role("button", name="Ship").click()
        expect(dialog.get_by_role("alert")).to_contain_text("70 needed, 60 available")
        enter(dialog, {"Units: Stoneware mug": 10})
        submit(page, "Ship")
        expect(cell(page, "mug", "On the way")).to_have_text("10")

        dialog = press(page, "Receive")
        enter(dialog, {"Damaged: Green tea": 2})
        dialog.get_by_role("button", name="Receive").click()
        expect(dialog.get_by_role("alert")).to_have_text("Green tea: enter at most 30 in total.")
        enter(dialog, {"Good: Green tea": 20, "Lost: Green tea": 1, "Good: Stoneware mug": ""})
        submit(page, "Receive")
        expect(row(page, "tea").locator("td")).to_have_text(["30", "30", "7", "20", "2", "1"])
        chain.assert_well_made(page, "transfer")
        assert levels(chain, "tea", "depot", "porto") == [170, 25]

        expect(press(page, "Cancel transfer")).to_contain_text("The 17 units that are on the way go back into the stock of Central depot.")
        submit(page, "Cancel transfer")
        expect(page.locator(".badge")).to_have_text("Completed")
        expect(page.get_by_role("main").get_by_role("button")).to_have_count(0)
        assert levels(chain, "tea", "depot", "porto") + levels(chain, "mug", "depot") == [177, 25, 60]
        expect(open_screen(page, "Transfers").get_by_text("No transfers here")).to_be_visible()
        page.get_by_label("Show").select_option(label="Finished")
        expect(cell(page, transfer, "Units")).to_have_text("100")


@check
def office_prefills_a_transfer_and_offers_a_store_only_its_own_side(shop):
    with office(shop, has_roles=True) as chain:
        with chain.visit("/transfers?new=1&sku=tea&to=porto", viewport=PHONE) as page:
            dialog = editor(page)
            dialog.get_by_label("From").select_option(label="Porto")
            expect(cell(page, "tea", "Stock at source")).to_have_text("3")
            dialog.get_by_role("button", name="Create transfer").click()
            expect(dialog.get_by_role("alert")).to_have_text("Choose two different locations.")
            dialog.get_by_label("From").select_option(label="Central depot")
            expect(cell(page, "tea", "Stock at source")).to_have_text("200")
            chain.assert_well_made(page, "new-transfer")
            submit(page, "Create transfer")
            book_units(page, "Ship")
            path = page.url.split("/office")[1]
        with chain.visit(path, chain.node.grant("rui", "store", "--location", "lisbon")) as page:
            expect(page.get_by_text("We can’t find this transfer")).to_be_visible()
        with chain.visit(path, chain.node.grant("eva", "store", "--location", "porto")) as page:
            expect(page.get_by_role("main").get_by_role("button")).to_have_text(["Receive"])
            book_units(page, "Receive")
        assert levels(chain, "tea", "depot", "porto") == [199, 4]


@check
def office_books_a_counts_differences_and_keeps_later_sales(shop):
    with office(shop) as chain, chain.visit() as page:
        # Lisbon has never had the pot.
        start_count(page, "Lisboa", {"Green tea": 37, "Stoneware mug": 12, "Moka pot": 2})
        chain.assert_well_made(page, "count")
        chain.sell("lisbon", "tea", 5)
        chain.open(page, "/counts").get_by_role("link", name="Continue").click()
        expect(page.get_by_label("Counted: Green tea")).to_have_value("37")
        enter(page, {"Counted: Moka pot": -1})
        page.get_by_role("button", name="Review differences").click()
        expect(page.locator("input:invalid")).to_be_focused()
        # A scanner types a code and Enter.
        enter(page, {"Counted: Moka pot": "", "Find a product": "pot"})
        page.keyboard.press("Enter")
        expect(page.get_by_label("Counted: Moka pot")).to_be_focused()
        page.keyboard.type("1\n")
        expect(page.get_by_role("searchbox")).to_be_focused()
        page.get_by_role("button", name="Review differences").click()
        expect(page.locator("tbody td")).to_have_text(["40", "37", "-3", "0", "1", "+1", "12", "12", "Matches"])
        chain.assert_well_made(page, "count-review")
        book_count(page)
        expect(page.locator("tr", has_text="Green tea")).to_contain_text("-3")
        expect(page.get_by_role("link", name="Continue")).to_have_count(0)
        assert [chain.level("lisbon", sku)["onHand"] for sku in ("tea", "mug", "pot")] == [32, 12, 1]


@check
def office_books_a_count_once_when_the_answer_is_lost_and_the_page_reloaded(shop):
    def lose_answer(route):
        route.fetch()
        route.abort()

    with office(shop) as chain, chain.visit() as page:
        start_count(page, "Lisboa", {"Green tea": 30})
        page.get_by_role("button", name="Review differences").click()
        intercept(page, "**/v1/counts*", lose_answer)
        page.get_by_role("button", name="Book the count").click()
        expect(page.locator(".complaint")).to_contain_text("We don’t know whether this was saved")
        page.unroute("**/v1/counts*")
        page.on("dialog", lambda question: question.accept())
        expect(chain.open(page, "/counts/lisbon").get_by_text("We don’t know whether this count was booked.")).to_be_visible()
        draft = json.loads(page.evaluate("localStorage['estoque.count.lisbon']"))
        book_count(page)
        assert levels(chain, "tea", "lisbon") == [30]

        # After a day the ledger has forgotten the key.
        draft["attempt"]["time"] -= 86_400_000
        page.evaluate("(draft) => { localStorage['estoque.count.lisbon'] = draft; }", json.dumps(draft))
        expect(chain.open(page, "/counts/lisbon").get_by_text("too old to send again safely")).to_be_visible()
        expect(page.get_by_role("main").get_by_role("button")).to_have_text(["Discard count"])
        book_units(page, "Discard count")
        assert page.evaluate("localStorage['estoque.count.lisbon']") is None


@check
def office_books_a_long_count_in_parts_and_asks_about_unusual_numbers(shop):
    skus = [f"bead-{number}" for number in range(201)]
    with office(shop) as chain, chain.visit() as page:
        (file := chain.node.directory / "beads.csv").write_text("\n".join(["sku,title", *(f"{sku},Bead" for sku in skus)]))
        chain.node.run("import", "items", str(file))
        chain.post("/v1/locations:upsert", {"location": "porto", "name": "Porto", "quantityBound": 100})
        lines = [{"sku": sku, "title": "Bead", "counted": 500 if sku == skus[-1] else 2, "book": 0} for sku in skus]
        page.evaluate("(draft) => { localStorage['estoque.count.porto'] = draft; }", json.dumps({"lines": lines}))
        chain.open(page, "/counts/porto/review").get_by_role("button", name="Book the next 200 products").click()
        page.get_by_role("button", name="Book the count").click()
        page.get_by_label("These unusually large numbers are right").check()
        book_count(page)
        assert [chain.level("porto", sku)["onHand"] for sku in (skus[0], *skus[-2:])] == [2, 2, 500]
