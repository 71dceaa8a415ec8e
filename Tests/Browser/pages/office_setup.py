"""The screens Settings and Stores, and late purchases on Today."""
import base64
import datetime
import random
import struct
import urllib.error
import urllib.request
import zlib

from playwright.sync_api import Page, expect

from checks.harness import check, eventually
from pages.office import PHONE, Office, cell, loaded, office, row, submit
from pages.shop import Shop
from pages.window import branded, picture_host

NAME = "Chá & <b>Cia</b> \"Estoque\""


def png(width: int, height: int) -> bytes:
    """Returns a picture of noise, which can't be compressed."""
    def chunk(kind: bytes, data: bytes) -> bytes:
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    noise = random.Random(1)
    rows = b"".join(b"\0" + noise.randbytes(3 * width) for _ in range(height))
    head = struct.pack(">IIBBBBB", width, height, 8, 2, 0, 0, 0)
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", head) + chunk(b"IDAT", zlib.compress(rows)) + chunk(b"IEND", b"")


def fetch(address: str) -> tuple[dict[str, str], bytes]:
    """Returns the headers and the body, which are empty if there is no such file."""
    try:
        with urllib.request.urlopen(address, timeout=10) as answer:
            return dict(answer.headers), answer.read()
    except urllib.error.HTTPError:
        return {}, b""


def save_settings(page: Page) -> None:
    with page.expect_navigation():
        page.get_by_role("button", name="Save").click()
    loaded(page)


def assert_refused(page: Page, button: str, text: str) -> None:
    page.get_by_role("button", name=button, exact=True).last.click()
    expect(page.locator(".complaint").last).to_contain_text(text)


@check
def office_settings_brand_the_pages_and_survive_a_restart(shop: Shop) -> None:
    with picture_host() as host, office(shop) as one:
        one.post("/v1/items:upsert", {"sku": "tea", "image": f"{host}/there.svg", "only": ["image"]})
        one.post("/v1/order-policy:set", {"unpaidMinutes": 0, "recipientDays": 90})
        one.post("/v1/opening-costs", {"lines": [{"sku": "tea", "location": "lisbon", "cost": {"amount": 100, "currency": "EUR"}}]})
        with one.visit("/settings") as page:
            page.get_by_label("Shop name").fill(NAME)
            logo = page.get_by_label("Logo", exact=True)
            logo.set_input_files({"name": "notes.png", "mimeType": "image/png", "buffer": b"no picture"})
            expect(page.locator(".logo-preview")).to_contain_text("“notes.png” can’t be used")
            logo.set_input_files({"name": "large.png", "mimeType": "image/png", "buffer": png(900, 400)})
            page.get_by_label("Time to pay", exact=True).fill("400")
            assert_refused(page, "Save", "at most 365 days")
            page.get_by_label("Unit: Time to pay").select_option(label="hours")
            page.get_by_label("Websites with").fill("https://*.example")
            assert_refused(page, "Save", "isn’t the address of a website")
            page.get_by_label("Websites with").fill(f"{host}/there.svg\nImages.Example.com")
            page.get_by_label("Currency").select_option("USD")
            assert_refused(page, "Save", "must stay EUR")
            page.get_by_label("Currency").select_option("EUR")
            page.get_by_label("Extra time").fill("5")
            page.get_by_label("Products to count a day").fill("30")
            save_settings(page)
            expect(page.locator(".toast")).to_have_text("Saved.")
            expect(page.get_by_label("Time to pay", exact=True)).to_have_value("400")
            one.assert_well_made(page, "settings")
            page.set_viewport_size(PHONE)
            one.assert_readable(page, "settings")
        assert one.get("/v1/order-policy") == {"unpaidMinutes": 24_000, "recipientDays": 90}
        assert one.get("/v1/settings") == {
            "timeZone": "UTC", "currency": "EUR", "requestMinutes": 0, "backingDays": 5, "dailyCounts": 30, "shopName": NAME,
            "imageHosts": f"{host} https://images.example.com"}

        assert one.node.end() == 0
        one.node.start()
        with shop.visitor_at(f"http://{one.node.http}") as visitor:
            visitor.go("/item/tea")
            expect(visitor.page.locator(".brand")).to_have_text(NAME)
            for image in (".brand img[src*=logo]", ".picture img"):
                visitor.page.locator(image).first.evaluate("image => image.decode()")
        with one.visit("/settings") as page:
            page.get_by_role("button", name="Remove logo").click()
            save_settings(page)
            expect(page.locator(".brand img")).to_have_attribute("src", "/assets/icon.svg")


@check
def office_settings_take_the_place_of_the_storefront_file(shop: Shop) -> None:
    in_file = {"name": "From the file", "logo": "mark.svg", "imageHosts": ["https://file.example"], "delivery": False}
    with branded(shop, "--access", "roles", **in_file) as node:
        one = Office(shop, f"http://{node.staff}", node.token, node)
        with one.visit("/settings") as page:
            expect(page.get_by_label("Shop name")).to_have_value("From the file")
            expect(page.get_by_text("storefront file sets this")).to_have_count(3)
        (node.directory / "logo.png").write_bytes(png(8, 8))
        node.run("settings", "set", "--shop-name", "From the ledger", "--logo", str(node.directory / "logo.png"),
                 "--image-hosts", "https://ledger.example")
        assert "From the ledger" in node.run("settings", "get")
        policy = fetch(f"http://{node.http}/")[0]["content-security-policy"]
        assert "img-src 'self' https://ledger.example;" in policy, policy
        assert b'"delivery":false' in fetch(f"http://{node.http}/assets/brand.js")[1]
        with one.visit("/settings", token=node.grant("maria", "manager")) as page:
            expect(page.locator(".brand")).to_have_text("From the ledger")
            expect(page.locator(".brand img")).to_have_attribute("src", "/assets/logo.png")
            expect(page.get_by_label("Shop name")).to_be_disabled()
        node.run("settings", "set", "--shop-name", "", "--logo", "")
        assert b'"name":"From the file","logo":"/assets/logo.svg"' in fetch(f"http://{node.http}/assets/brand.js")[1]


@check
def a_logo_reaches_every_node_and_is_only_ever_a_picture(shop: Shop) -> None:
    one = Office(shop, f"http://127.0.0.1:{shop.node.staff_port}")
    assert one.request("/v1/settings:set", {"logo": base64.b64encode(b"<svg/>").decode()})[0] == 400
    picture = png(140, 140)
    for body in (picture, b""):
        one.post("/v1/settings:set", {"logo": base64.b64encode(body).decode()})
        for node in shop.cluster.nodes:
            address = f"http://127.0.0.1:{node.http_port}/assets/logo.png"
            eventually(lambda address=address, body=body: fetch(address)[1] == body, 10, "the node follows the logo")
            if body:
                headers = fetch(address)[0]
                assert (headers["content-type"], headers["x-content-type-options"]) == ("image/png", "nosniff"), headers


@check
def office_stores_are_added_edited_closed_and_reopened(shop: Shop) -> None:
    with office(shop) as one, one.visit("/stores") as page:
        expect(page.get_by_role("button", name="Connect a till")).to_have_count(2)
        page.get_by_role("button", name="Add a store").click()
        page.get_by_label("Name", exact=True).fill("porto")
        expect(page.get_by_label("Code", exact=True)).to_have_value("porto-2")
        assert_refused(page, "Add", "already a location named Porto")
        page.get_by_label("Name", exact=True).fill("Faro")
        # Someone else takes the id while the form is open.
        one.post("/v1/locations:upsert", {"location": "faro", "name": "Algarve"})
        assert_refused(page, "Add", "already has the code faro")
        assert one.get("/v1/locations/faro")["name"] == "Algarve"
        page.get_by_label("Code", exact=True).fill("faro-2")
        page.get_by_label("Opening hours").fill("whenever")
        assert_refused(page, "Add", "opening hours can’t be read")
        page.get_by_label("Opening hours").fill("Seg a Sex 9h-19h; Sáb 9h-13h")
        one.assert_readable(page, "store-form")
        submit(page, "Add")
        assert one.get("/v1/locations/faro-2")["openingHours"] == "Mo-Fr 09:00-19:00; Sa 09:00-13:00"

        row(page, "faro-2").get_by_role("button", name="Edit").click()
        expect(page.get_by_label("Opening hours")).to_have_value("Mon-Fri 09:00-19:00; Sat 09:00-13:00")
        page.get_by_label("Opening hours").fill("Mon-Fri 09:00-19:00; Sat closed")
        page.get_by_label("Offer its stock").uncheck()
        page.get_by_label("Latitude").fill("north")
        assert_refused(page, "Save", "Enter latitude and longitude")
        page.get_by_label("Latitude").fill("37.0194, -7.9304")
        submit(page, "Save")
        store = one.get("/v1/locations/faro-2")
        assert (store["name"], store["sellsOnline"]) == ("Faro", False) and store["coordinates"], store

        row(page, "faro-2").get_by_role("button", name="Edit").click()
        page.get_by_role("button", name="Close this location").click()
        page.get_by_role("dialog", name="Close Faro?").get_by_role("button", name="Close this location").click()
        expect(row(page, "faro-2")).to_contain_text("Closed")
        expect(cell(page, "faro-2", "Connection")).to_have_text("No till")
        one.assert_readable(page, "stores-editable")
        row(page, "faro-2").get_by_role("button", name="Reopen").click()
        submit(page, "Reopen")
        assert one.get("/v1/locations/faro-2") | {"version": 0} == store | {"version": 0}

        row(page, "porto").get_by_role("button", name="Edit").click()
        page.get_by_role("button", name="Close this location").click()
        assert_refused(page, "Close this location", "Porto still has stock")
        stock = {level["sku"]: level["sellable"] for level in one.get("/v1/levels?location=porto&filter=in_stock")["levels"]}
        page.get_by_role("link", name="Transfer its stock").click()
        page.get_by_label("To", exact=True).select_option("depot")
        page.get_by_role("button", name="Add all of the source’s stock").click()
        expect(page.locator("main tbody tr")).to_have_count(len(stock))
        page.get_by_role("button", name="Create transfer").click()
        expect(page.get_by_role("button", name="Ship")).to_be_visible()
        [transfer] = one.get("/v1/transfers?consistency=linearizable")["transfers"]
        assert {line["sku"]: line["requested"] for line in transfer["lines"]} == stock != {}
        one.open(page, "")
        expect(page.locator('.task[data-key="transfersToShip"] li a')).to_have_text(["Porto → Central depot"])


@check
def office_today_lists_late_purchases_and_names_variants(shop: Shop) -> None:
    with office(shop) as one:
        one.post("/v1/suppliers:upsert", {"supplier": "farm", "name": "Tea farm", "currency": "EUR"})
        for days in (-2, 2):
            one.post("/v1/purchase-orders", {
                "supplier": "farm", "location": "depot", "place": True, "lines": [{"sku": "tea", "quantity": 5}],
                "expected": str(datetime.date.today() + datetime.timedelta(days))})
        one.post("/v1/items:upsert", {
            "sku": "pot", "product": "pots", "options": [{"name": "Size", "value": "6 cups"}], "only": ["product", "options"]})
        one.sell("porto", "pot", 8)
        with one.visit() as page:
            expect(page.locator(".task h3")).to_have_text(["1Late purchase orders", "1Sold out"])
            expect(page.locator(".task li a")).to_have_text(["PO1 · Tea farm", "Moka pot · 6 cups"])
            one.assert_well_made(page, "today-late")
            one.post("/v1/purchase-orders/PO1/receive", {"location": "depot", "lines": [{"sku": "tea", "ok": 5}]})
            expect(page.locator(".task h3")).to_have_text(["1Sold out"])
