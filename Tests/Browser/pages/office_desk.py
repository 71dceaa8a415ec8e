"""The back office's screens Reports, People and Files."""
import csv
import io
import pathlib
import re
import urllib.parse

from playwright.sync_api import expect

from checks.harness import check
from pages.office import cell, loaded, office, row, submit
from pages.shop import intercept

#: An import is a process of its own, which starts slowly on a busy machine.
IMPORT_MS = 60_000


def go_to(page, path):
    page.goto(urllib.parse.urljoin(page.url, f"/office{path}"))
    return loaded(page)


def figure(page, label):
    return page.locator(".figures div").filter(has=page.get_by_text(label, exact=True)).locator("dd")


def download(page, name):
    """Follows a link to a CSV file, and returns the file's text."""
    with page.expect_download() as event:
        page.get_by_role("link", name=name, exact=True).click()
    return pathlib.Path(event.value.path()).read_text(encoding="utf-8-sig")


def records(text):
    """Returns the rows of an export, in which the column "Unit cost" has the key `unit_cost`."""
    return [{name.lower().replace(" ", "_"): value for name, value in one.items()} for one in csv.DictReader(io.StringIO(text))]


def read_sales_report(page):
    """Opens the sales of the last 30 days, and returns the units sold."""
    go_to(page, "/reports")
    expect(page.get_by_role("link", name="Export")).to_be_visible(timeout=30_000)
    expect(page.locator(".plot-bar")).to_have_count(30)
    return int(figure(page, "Units sold").inner_text().replace(",", ""))


def fill_in_access(page, name, role, stores):
    page.get_by_role("button", name="Give access").click()
    page.get_by_label("Name", exact=True).fill(name)
    page.get_by_label("Role").select_option(role)
    for store in stores:
        page.get_by_role("checkbox", name=store, exact=True).check()


def take_token(page):
    token = page.get_by_role("dialog", name="Token for").get_by_label("Access token").input_value()
    submit(page, "Close")
    return token


def grant_access(page, name, role, stores=()):
    """Gives a role to a new name, and returns the token. `stores` are names, not ids."""
    fill_in_access(go_to(page, "/people"), name, role, stores)
    page.get_by_role("dialog").get_by_role("button", name="Give access").click()
    token = take_token(page)
    expect(row(page, name)).to_be_visible()
    return token


def revoke_access(page, name):
    row(go_to(page, "/people"), name).get_by_role("button", name="Revoke").click()
    submit(page, "Revoke access")
    expect(row(page, name)).to_have_count(0)


def reaches(page, *phases):
    expect(page.locator(", ".join(f'[data-phase="{phase}"]' for phase in phases))).to_be_visible(timeout=IMPORT_MS)


def upload(page, kind, name, text, encoding="utf-8"):
    """Uploads a file, and waits until it is checked."""
    go_to(page, f"/files?kind={kind}")
    page.locator('input[type="file"]').set_input_files({"name": name, "mimeType": "text/csv", "buffer": text.encode(encoding)})
    reaches(page, "checked", "asks")


def check_again(page, columns):
    """`columns` maps the file's column names to fields."""
    for name, field in columns.items():
        page.get_by_label(f"Import “{name}” as").select_option(field)
    button = page.get_by_role("button", name="Check again").element_handle()
    button.click()
    button.wait_for_element_state("hidden")
    reaches(page, "checked")


def run_import(page):
    page.get_by_role("button", name=re.compile(r"^Import \d")).click()
    reaches(page, "imported")


def import_file(page, kind, name, text, columns=None):
    upload(page, kind, name, text)
    if columns:
        check_again(page, columns)
    run_import(page)


def sell(o, location, sku, quantity, amount, currency="EUR"):
    """Books and ships an order, so that the sale has the given unit price."""
    number = f"{location}-{sku}-{quantity}"
    line = {"sku": sku, "location": location, "quantity": quantity, "price": {"amount": amount, "currency": currency}}
    o.post("/v1/orders", {"source": "web", "number": number, "payment": number, "lines": [line]})
    o.post(f"/v1/pickups/{reservation_of(o, number)}/fulfill", {})
    # A report is read once, from the node's database, which must have the sale by then.
    o.get("/v1/locations?consistency=linearizable")


def reservation_of(o, number):
    order, = o.get(f"/v1/orders?number={number}&consistency=linearizable")["orders"]
    return order["reservation"]


@check
def office_reports_show_filter_and_export_what_was_sold(shop):
    with office(shop) as o:
        o.post("/v1/items:upsert", {"sku": "pot", "title": "=1+1 <b>pot</b>"})
        sell(o, "lisbon", "tea", 5, 350)
        sell(o, "porto", "tea", 3, 350)
        sell(o, "lisbon", "mug", 2, 1200)
        sell(o, "porto", "pot", 1, 9900, "BRL")
        assert o.request("/v1/sales", {"location": "porto", "lines": [{"sku": "tea", "quantity": 4}]})[0] == 409
        # West of Greenwich, a day that is parsed as a moment would show as the day before.
        with o.visit(timezone_id="Pacific/Honolulu") as page:
            assert read_sales_report(page) == 11
            expect(figure(page, "Net sales").locator("div")).to_have_text(["R$99.00", "€52.00"])
            newest = page.locator("tbody tr").first
            expect(newest.locator("th")).to_contain_text(re.compile(rf"\b{int(newest.get_attribute('data-key')[-2:])}\b"))
            page.get_by_label("Group by").select_option("store")
            expect(cell(page, "lisbon", "Net sales")).to_have_text("€41.50")
            page.get_by_role("link", name="Best sellers").click()
            names = page.locator(".ranking li > :first-child")
            expect(names).to_have_text(["Green tea", "Stoneware mug", "=1+1 <b>pot</b>"])
            assert "'=1+1 <b>pot</b>" in download(page, "Export")
            page.get_by_label("Rank by").select_option("BRL")
            expect(page.locator("tbody tr").first).to_have_attribute("data-key", "pot")
            page.get_by_label("Location").select_option("porto")
            expect(figure(page, "Units sold")).to_have_text("4")
            assert {one["sku"] for one in records(download(page, "Export"))} == {"tea", "pot"}

            page.get_by_role("link", name="Missed demand").click()
            expect(cell(page, "tea@porto", "Units missing")).to_have_text("4")
            expect(page.get_by_label("Location")).to_have_value("porto")
            page.get_by_role("link", name="Out of stock").click()
            expect(cell(page, "tea@porto", "Status")).to_have_text("Sold out")
            page.get_by_label("Period").select_option("dates")
            page.get_by_label("To", exact=True).fill("2020-01-31")
            expect(page.locator(".notice")).to_contain_text("The first day is after the last.")
            page.get_by_label("From", exact=True).fill("2020-01-01")
            expect(page.locator(".nothing")).to_contain_text("Nothing ran out in this period")
            page.get_by_role("link", name="Not selling").click()
            expect(page.locator(".nothing")).to_contain_text("No stock has been idle")

            # A node that is unreachable or still reading its journal is asked again, and a store that is behind is named.
            progress = [40]

            def partial(route):
                if progress[0] < 100:
                    return route.fulfill(status=503, json={"reason": "NOT_READY", "progress": progress[0]})
                answer = route.fetch().json()
                answer["rows"][-1]["incomplete"] = True
                answer["waitingFor"] = [{"location": "porto", "name": "Porto", "knownThrough": None}]
                route.fulfill(json=answer)

            page.route("**/v1/reports/sales?*", partial)
            page.route("**/v1/reports/sales?*", lambda route: route.abort(), times=1)
            go_to(page, "/reports?sku=mug")
            expect(page.locator(".notice")).to_contain_text(["only the product mug", "40% of the history"])
            expect(page.locator("tbody tr")).to_have_count(0)
            progress[0] = 100
            expect(page.locator(".notice")).to_contain_text(["only the product mug", "all their sales: Porto"])
            expect(page.get_by_role("link", name="Export")).to_be_visible()
            expect(page.locator("tbody tr").first).to_contain_text("incomplete")
            expect(figure(page, "Units sold")).to_have_text("2")


@check
def office_people_get_and_lose_access_and_the_audit_trail_shows_it(shop):
    with office(shop, has_roles=True) as o, o.visit("/people", token=o.node.grant("ada", "admin")) as page:
        def caller(token):
            status, answer = o.request("/v1/caller", token=token)
            return (answer["role"], answer["locations"]) if status == 200 else status

        dialog = page.get_by_role("dialog")
        fill_in_access(page, "rui", "store", [])
        for name, complaint in (("rui", "Choose at least one location."), ("Rui Sá", "without spaces"), ("ada", "The name ada is taken.")):
            dialog.get_by_label("Name", exact=True).fill(name)
            dialog.get_by_role("button", name="Give access").click()
            expect(dialog.get_by_role("alert")).to_contain_text(complaint)
        submit(page, "Cancel")

        # The first answer is lost. The token on the screen must be the one that the ledger has.
        intercept(page, "**/v1/access:grant*", lambda route: (route.fetch(), route.abort()), times=1)
        token = grant_access(page, "rui", "store", ["Porto"])
        assert caller(token) == ("store", ["porto"])
        assert token not in page.content()
        expect(cell(page, "rui", "Locations")).to_have_text("Porto")

        row(page, "rui").get_by_role("button", name="New token").click()
        dialog.get_by_role("button", name="Create token").click()
        second = take_token(page)
        assert caller(token) == 401 and caller(second) == ("store", ["porto"])
        row(page, "rui").get_by_role("button", name="Change").click()
        dialog.get_by_label("Role").select_option("manager")
        submit(page, "Save")
        expect(cell(page, "rui", "Role")).to_have_text("Manager")
        assert caller(second) == ("manager", None)
        assert o.request("/v1/access:grant", {"name": "rui", "role": "admin"}, token=second)[0] == 403
        revoke_access(page, "rui")
        assert caller(token) == caller(second) == 401

        page.get_by_role("link", name="Audit trail").click()
        page.get_by_label("Done by").fill("ada")
        page.keyboard.press("Enter")
        actions = page.locator('td[data-name="Action"]')
        expect(actions).to_have_text(["Access revoked", "Access given: Manager", "Access given: Store staff", "Access given: Store staff"])
        assert [one["subject"] for one in records(download(page, "Export"))] == ["rui"] * 4
        page.get_by_label("Done by").fill("")
        page.get_by_label("Show").select_option("all")
        page.get_by_label("Done by").press("Enter")
        expect(actions.filter(has_text="Goods received")).to_have_count(6)

        with o.visit("/people", token=o.node.grant("olga", "operator")) as other:
            expect(row(other, "ada")).to_be_visible()
            expect(other.locator("main").get_by_role("button")).to_have_count(0)


@check
def office_admins_stay_signed_in_through_the_first_grant_and_their_own_new_token(shop):
    with office(shop, is_stocked=False) as o, o.visit("/people") as page:
        def status(token=None):
            return o.request("/v1/caller", token=token)[0]

        def renew(is_rotation):
            row(page, "ada").get_by_role("button", name="New token").click()
            page.get_by_role("checkbox").set_checked(is_rotation)
            page.get_by_role("button", name="Create token").click()
            with page.expect_event("load"):
                return take_token(page)

        fill_in_access(page, "ada", "admin", [])
        expect(page.get_by_label("Role").locator("option")).to_have_count(1)
        intercept(page, "**/v1/access:grant*", lambda route: (route.fetch(), route.abort()), times=1)
        page.get_by_role("dialog").get_by_role("button", name="Give access").click()
        with page.expect_event("load"):
            first = take_token(page)
        assert (status(), status(first)) == (401, 200)

        row(page, "anonymous").get_by_role("button", name="Revoke").click()
        submit(page, "Revoke access")
        page.get_by_role("button", name="Let shoppers in").click()
        submit(page, "Save")
        expect(row(page, "anonymous")).to_be_visible()
        second = renew(is_rotation=False)
        third = renew(is_rotation=True)
        statuses = [status(token) for token in (first, second, third)]
        assert statuses == [401, 200, 200], statuses


@check
def office_files_are_matched_by_column_explained_by_line_and_exported(shop):
    with office(shop) as o, o.visit("/files?kind=items") as page:
        template = download(page, "Download a template")
        page.locator('input[type="file"]').set_input_files({"name": "empty.csv", "mimeType": "text/csv", "buffer": b""})
        expect(page.locator(".notice")).to_contain_text("The file is empty")
        upload(page, "items", "template.csv", template)
        expect(page.get_by_role("button", name="Import 1 line")).to_be_visible()
        expect(row(page, "column-0").locator("select")).not_to_contain_text("_")
        upload(page, "items", "twice.csv", "sku,sku\ntea,mug\n")
        page.get_by_label("Import “sku” as").first.select_option("sku")
        page.get_by_role("button", name="Check again").click()
        expect(page.locator(".complaint .notice")).to_contain_text("Several columns are named “sku”.")
        upload(page, "items", "broken.xlsx", "PK\x03\x04 and no more")
        expect(page.locator(".notice")).to_contain_text(re.compile(r"\sbroken.xlsx is not a workbook"))

        upload(page, "stock", "<i>delivery.csv",
               "Artikel;Loja;Menge=Stk;Nota\ntea;lisbon;5;N1\nnone;lisbon;2;N1\nmug;porto;x;N1\nmug;porto;7;N1\n")
        expect(page.get_by_role("heading", level=1)).to_have_text("<i>delivery.csv")
        expect(page.locator(".notice")).to_contain_text("No column is imported as “Product code”.")
        expect(row(page, "column-0").locator("li")).to_have_text(["tea", "none", "mug"])
        expect(page.get_by_label("Import “Loja” as")).to_have_value("location")
        page.get_by_label("Import “Artikel” as").select_option("sku")
        page.get_by_role("button", name="Check again").click()
        expect(page.locator(".complaint .notice")).to_contain_text("Choose what the quantities mean")
        check_again(page, {"Menge=Stk": "receive"})
        expect(row(page, "line-3")).to_contain_text("Product not found. Check the code")
        expect(row(page, "line-4")).to_contain_text("isn’t valid")
        assert "none" in download(page, "Download these lines")

        # A choice that hasn't been checked must not be dropped silently, and a new check keeps the earlier choices.
        page.get_by_label("Import “Nota” as").select_option("document")
        page.get_by_role("button", name="Import 2 lines").click()
        expect(page.locator(".complaint .notice")).to_contain_text("Press “Check again” first.")
        check_again(page, {})
        assert o.level("lisbon", "tea")["onHand"] == 40
        run_import(page)
        assert (o.level("lisbon", "tea")["onHand"], o.level("porto", "mug")["onHand"]) == (45, 7)

        import_file(page, "items", "colours.csv", "sku,name,Colour\nmug,Wrong name,blue\n", {"name": "", "Colour": "attribute:Colour"})
        mug = o.get("/v1/items/mug?consistency=linearizable")
        assert (mug["title"], mug["attributes"]) == ("Stoneware mug", {"Colour": "blue"}), mug

        page.get_by_role("link", name="Import another file").click()
        expect(page.locator("tbody tr")).to_have_count(5)
        page.get_by_label("Location").select_option("porto")
        expect(page.get_by_role("link", name="Stock levels")).to_have_attribute("href", re.compile("location=porto"))
        assert {(one["sku"], one["location"]) for one in records(download(page, "Stock levels"))} == {
            ("tea", "porto"), ("mug", "porto"), ("pot", "porto")}
        assert "N1" in download(page, "Stock movements")
        for address in page.locator(".downloads a").evaluate_all("links => links.map((link) => link.href)"):
            answer = page.request.get(address)
            assert answer.ok and answer.headers["content-type"].startswith("text/csv"), address


@check
def office_files_take_one_stores_list_without_a_column_of_locations(shop):
    with office(shop) as o, o.visit("/files?kind=stock") as page:
        # The first answer is lost, and the page's retry must not create a second import.
        intercept(page, "**/v1/imports?*", lambda route: (route.fetch(), route.abort()), times=1)
        upload(page, "stock", "porto.csv", "sku,receive,document\nmug,3,N2\n")
        expect(page.locator(".notice")).to_contain_text("Say where these goods are")
        page.get_by_label("Location of all lines").select_option("porto")
        check_again(page, {})
        intercept(page, "**/run*", lambda route: (route.fetch(), route.abort()), times=1)
        run_import(page)
        assert o.level("porto", "mug")["onHand"] == 3
        assert len(o.get("/v1/imports")["imports"]) == 1


@check
def office_files_take_weights_and_a_column_for_each_store(shop):
    with office(shop) as o, o.visit("/files") as page:
        import_file(page, "items", "deli.csv", "sku,title,Sold in\nham,Ham,kg\n", {"Sold in": "unit"})
        upload(page, "stock", "stores.csv", "sku,lisbon,porto\nham,1.250,0.5\n")
        page.get_by_label("A column for each store").select_option("opening")
        check_again(page, {})
        expect(page.get_by_label("Import “porto” as")).to_have_value("opening")
        expect(page.get_by_role("table", name="Stock changes")).to_contain_text("1.250\u00a0kg")
        if shop.shots:
            for width in (390, 1440):
                page.set_viewport_size({"width": width, "height": 900})
                page.get_by_text("Import options").click()
                page.screenshot(path=pathlib.Path(shop.shots) / f"office-files-weights-{width}.png", full_page=True)
                page.get_by_text("Import options").click()
        run_import(page)
        assert o.get("/v1/stock/lisbon/ham?consistency=linearizable&measured=true")["onHand"] == 1250
