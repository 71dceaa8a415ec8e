"""The import screen at the root of the staff address, on a node of its own."""
import contextlib
import json
import re

from playwright.sync_api import expect

from checks.harness import check, eventually
from pages.accessible import assert_accessible
from pages.alone import alone
from pages.office import loaded, row
from pages.office_desk import check_again, download, figure, go_to, reaches, upload
from pages.shop import intercept
from pages.signin import assert_asks_for_a_token_once, question, sign_in, stock_up


@contextlib.contextmanager
def desk(shop, *settings, is_secure=False, **options):
    """A visitor at the page of a new node, and the node."""
    with alone(shop, *settings, is_secure=is_secure, has_desk=True) as node:
        with shop.visitor_at(f"{node.scheme}://{node.staff}", ignore_https_errors=is_secure, **options) as visitor:
            eventually(lambda: _opens(visitor), 30, "the page is there")
            yield visitor, node


def _opens(visitor):
    try:
        visitor.go("/office/files")
        return True
    except Exception:  # noqa: BLE001 - not yet
        return False


def import_button(page):
    return page.get_by_role("button", name=re.compile(r"^(Import|Importar) \d"))


def do(page):
    import_button(page).click()
    reaches(page, "imported")


@check
def staff_bring_in_files_see_what_would_change_and_then_do_it(shop):
    with desk(shop) as (visitor, _):
        page = loaded(visitor.page)
        expect(page.get_by_role("heading", level=1)).to_have_text("Files")
        assert_accessible(page, "import")
        upload(page, "locations", "lojas.csv", "id;nome\nlisbon;Lisboa, Belém\n", encoding="cp1252")
        expect(page.locator(".notice")).to_contain_text("Choose its encoding below")
        expect(page.get_by_label("Text encoding")).to_have_value("Windows-1252")
        check_again(page, {})
        expect(page.locator(".mapping")).to_contain_text("Lisboa, Belém")
        do(page)
        # A price that may be two things: nobody guesses.
        upload(page, "items", "precos.csv", "sku;title;price\ntea;Tea;12.900\ncup;Cup;8.500\n")
        expect(page.locator(".notice")).to_contain_text("Choose the decimal separator below")
        assert_accessible(page, "import")
        page.locator('[name="decimal"]').select_option("comma")
        page.get_by_text("Import options").click()
        page.locator('[name="currency"]').select_option("BRL")
        check_again(page, {})
        expect(page.locator("table").last).to_contain_text("tea")
        expect(import_button(page)).to_have_text("Import 2 lines")
        assert_accessible(page, "import")
        do(page)
        upload(page, "stock", "delivery.csv", "sku,location,receive,document\ntea,lisbon,5,NF 1\nnone,lisbon,5,NF 1\n")
        expect(figure(page, "Rejected")).to_have_text("1")
        assert "none,lisbon,5,NF 1,ITEM_NOT_FOUND" in download(page, "Download these lines")
        do(page)
        expect(go_to(page, "/files").locator("tbody tr")).to_have_count(3)


@check
def the_import_screen_takes_one_stores_list_with_a_column_for_each_size(shop):
    with desk(shop) as (visitor, node):
        page = visitor.page
        node.run("location", "upsert", "lisbon", "--name", "Lisboa")
        node.run("item", "upsert", "rope-8", "--title", "Rope", "--unit", "m")
        upload(page, "stock", "sizes.csv", "sku,8\nrope,12.5\n")
        expect(page.locator(".notice")).to_contain_text("Say where these goods are")
        page.locator('[name="at"]').select_option("Lisboa")
        page.get_by_label("A column for each size").select_option("receive")
        check_again(page, {})
        expect(page.locator("table").last).to_contain_text("12.50\u00a0m")


@check
def an_import_goes_on_without_its_page_and_after_the_node_was_ended(shop):
    with desk(shop) as (visitor, node):
        page = visitor.page
        rows = "".join(f"sku-{number},Item {number}\n" for number in range(2_000))
        upload(page, "items", "many.csv", "sku,title\n" + rows)
        import_button(page).click()
        expect(page.locator('[data-phase^="import"]')).to_be_visible()
        address = page.url
        page.goto("about:blank")
        node.end()
        node.start()
        eventually(lambda: _opens(visitor), 30, "the page is there again")
        page.goto("about:blank")
        page.goto(address)
        expect(page.locator('[data-phase="imported"]')).to_be_visible(timeout=120_000)
        expect(figure(page, "Lines in the file")).to_have_text("2,000")


@check
def a_file_that_arrives_late_does_not_take_the_place_of_the_one_to_import(shop):
    with desk(shop) as (visitor, _):
        page = visitor.page
        slow = []
        intercept(page, "**/v1/imports?*", lambda route: slow.append(route), times=1)
        page.locator('input[type="file"]').set_input_files({"name": "wrong.csv", "mimeType": "text/csv", "buffer": b"sku\ntea\n"})
        eventually(lambda: page.evaluate("true") and slow, 10, "it is on its way")
        # The menu changes the screen without loading the page again, so the first upload stays in flight.
        page.get_by_role("link", name="Files", exact=True).click()
        loaded(page).locator('[name="kind"]').select_option("locations")
        page.locator('input[type="file"]').set_input_files({"name": "right.csv", "mimeType": "text/csv", "buffer": b"id,name\nlisbon,Lisboa\n"})
        reaches(page, "checked")
        with page.expect_response("**/v1/imports?*"):
            slow[0].continue_()
        do(page)
        expect(page.get_by_role("heading", level=1)).to_have_text("right.csv")


@check
def the_import_screen_speaks_portuguese_on_a_phone(shop):
    with desk(shop, locale="pt-BR", viewport={"width": 320, "height": 640}) as (visitor, _):
        page = visitor.page
        expect(page.locator("h1")).to_have_text("Arquivos")
        upload(page, "locations", "lojas.csv", "id;nome\nlisbon;Lisboa\n")
        expect(import_button(page)).to_have_text("Importar 1 linha")
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth"), "nothing is wider than the phone"


@check
def staff_sign_in_and_bring_in_what_the_ledger_lets_them(shop):
    with desk(shop, "--access", "roles", is_secure=True) as (visitor, node):
        page = visitor.page
        stock_up(node)
        node.run("location", "upsert", "porto", "--name", "Porto")
        lisbon = node.grant("lisbon", "store", "--location", "lisbon")
        assert_asks_for_a_token_once(page, lisbon, ".dropzone")
        upload(page, "stock", "delivery.csv", "sku,location,receive,document\ntea,lisbon,5,N1\ntea,porto,5,N1\n")
        expect(row(page, "line-3")).to_contain_text("You don’t have permission for this store.")
        expect(import_button(page)).to_have_text("Import 1 line")
        do(page)
        expect(figure(page, "Rejected")).to_have_text("1")
        history = eventually(lambda: json.loads(node.run("history", "--document", "N1", "--output", "json")).get("entries"),
                             10, "the database has it")
        assert {entry["actor"] for entry in history} == {"lisbon/staff"}, history
        page.get_by_role("button", name="Sign out").click()
        sign_in(page, node.grant("rita", "reader"))
        expect(page.locator("main")).to_contain_text("Your role doesn’t allow this.")
        expect(page.locator(".dropzone, tbody tr")).to_have_count(0)


@check
def an_import_that_the_nodes_end_cut_off_waits_for_somebody_who_is_signed_in(shop):
    with desk(shop, "--access", "roles") as (visitor, node):
        page = visitor.page
        sign_in(page, node.token)
        loaded(page)
        upload(page, "locations", "shops.csv", "id,name\nlisbon,Lisboa\n")
        identity = page.url.rpartition("/")[2]
        page.goto("about:blank")
        node.end()
        # As a node leaves it that ends in the middle.
        order = node.directory / "data/imports" / identity / "order.json"
        order.write_text(json.dumps({**json.loads(order.read_text()), "phase": "importing"}))
        node.start()
        eventually(lambda: _opens(visitor), 30, "the page is there again")
        page.goto("about:blank")
        visitor.go(f"/#{identity}")
        expect(question(page)).to_have_count(0)
        expect(page.locator('[data-phase="stopped"]')).to_have_text("Interrupted")
        page.get_by_role("button", name="Resume import").click()
        reaches(page, "imported")
