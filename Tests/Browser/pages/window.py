"""What makes the storefront a shop's own, and how a shopper finds and takes things."""
import contextlib
import http.server
import json
import pathlib
import threading

from playwright.sync_api import expect

from checks import asking
from checks.harness import check, eventually
from pages.accessible import assert_accessible, narrow_enough
from pages.alone import alone
from pages.shop import ready

PHONE = {"width": 360, "height": 640}
PICTURE = b'<svg xmlns="http://www.w3.org/2000/svg" width="90" height="60"><circle cx="45" cy="30" r="25" fill="#b5651d"/></svg>'

#: All that has moved by itself since the page began.
SHIFT = """() => {
  const observer = new PerformanceObserver(() => {});
  observer.observe({ type: "layout-shift", buffered: true });
  return observer.takeRecords().filter((one) => !one.hadRecentInput).reduce((sum, one) => sum + one.value, 0);
}"""


@contextlib.contextmanager
def picture_host():
    """The origin of a server that has `/there.svg` and nothing else."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            if self.path != "/there.svg":
                return self.send_error(404)
            self.send_response(200)
            self.send_header("Content-Type", "image/svg+xml")
            self.end_headers()
            self.wfile.write(PICTURE)

        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


def branded(shop, *flags, **settings):
    """A node of its own with these settings of the storefront."""
    folder = pathlib.Path(shop.cluster.nodes[0].directory)
    (folder / "mark.svg").write_bytes(PICTURE)
    (folder / "shop.json").write_text(json.dumps(settings))
    return alone(shop, "--storefront", str(folder / "shop.json"), *flags, has_desk=True)


def searchable(visitor):
    """Returns once the node's database has all that was written."""
    eventually(lambda: visitor.page.request.get(f"{visitor.base}/v1/items?consistency=linearizable").ok, 20, "stored")


@check
def the_button_is_under_the_price_and_sold_out_says_where_and_when(shop):
    sku, braga, evora, *_ = shop.item("Tin watering can", Braga=1, Evora=3, **{f"Shop{n}": 1 for n in range(12)})
    shop.sell(sku, braga, 1)
    # On the last Saturday of March, the clocks of Nuuk skip from 23:00 to midnight.
    with shop.visitor(viewport=PHONE, timezone_id="America/Nuuk") as visitor:
        page = visitor.go(f"/item/{sku}")
        button = page.locator(".order .primary")
        expect(button).to_be_in_viewport(ratio=1)
        expect(page.locator(".place:visible")).to_have_count(6)
        assert page.evaluate(SHIFT) < 0.1
        page.get_by_role("button", name="Show all 14 stores").click()
        ready(page).locator(".place", has_text="Braga").click()
        expect(button).to_be_disabled()
        expect(button).to_have_text("Out of stock at this store")
        expect(page.locator(".prospects")).to_contain_text("We don’t know yet when")
        transfer = asking.new_name("transfer")
        asking.ask(shop.node, "CreateTransfer", transfer_id=transfer, from_location_id=evora, to_location_id=braga,
                   lines=[{"sku": sku, "quantity": 2}])
        asking.ask(shop.node, "ShipTransfer", transfer_id=transfer)
        for day, said in (("2999-03-30", ["Expected back in stock on 30 March 2999."]), ("2001-03-04", [])):
            asking.ask(shop.node, "UpsertItem", sku=sku, title="Tin watering can", state=1, price=650, currency="EUR",
                       attributes={"restock": day})
            expect(page.locator(".prospects p")).to_have_text(["More stock is on its way to Braga.", *said])
        assert_accessible(page, "sold out")
        page.get_by_role("button", name="In stock at").first.click()
        page.keyboard.press("Enter")
        expect(page.locator(".held-note")).to_be_visible()


@check
def shelves_are_filtered_and_sorted_and_back_returns_to_the_place(shop):
    for number in range(40):
        asking.ask(shop.node, "UpsertItem", sku=f"TH-{number:02}", title=f"Thimble {number}", state=1, price=100 + number,
                   currency="EUR", attributes={"category": "Sewing" if number < 36 else "Gifts",
                                               "metal": "Brass" if number % 6 else "Tin"})
    with shop.visitor(viewport=PHONE) as visitor:
        searchable(visitor)
        page = visitor.go("/?q=thimbles")
        titles = page.locator(".card-title")
        expect(titles).to_have_count(24)
        assert page.evaluate(SHIFT) < 0.1
        page.get_by_role("link", name="Sewing").click()
        expect(page.locator(".categories [aria-current]")).to_have_text("Sewing")
        # In one go, so that the choice comes before the browser has told that the filters are open.
        page.get_by_text("Filters").evaluate("""summary => {
            summary.click();
            Object.assign(document.getElementById("sort"), { value: "price" }).dispatchEvent(new Event("change"));
        }""")
        expect(page.get_by_label("Sort by")).to_be_focused()
        page.get_by_label("Sort by").select_option(label="Highest price")
        expect(titles.first).to_have_text("Thimble 35")
        expect(page.get_by_label("Sort by")).to_be_focused()
        page.get_by_role("group", name="metal").get_by_role("button", name="Brass").click()
        expect(titles.nth(5)).to_have_text("Thimble 29")
        page.get_by_role("button", name="Show more").click()
        expect(titles).to_have_count(30)
        assert_accessible(page, "filters")
        link = page.locator('a[href="/item/TH-03"]')
        link.scroll_into_view_if_needed()
        top = link.bounding_box()["y"]
        for back in (page.go_back, page.get_by_role("link", name="All products").click):
            link.click()
            expect(page.locator(".product-price")).to_have_text("€1.03")
            back()
            expect(link).to_be_focused()
            assert abs(link.bounding_box()["y"] - top) < 2
        for text, found in (("th-07", "Thimble 7"), ("thímbel 38", "Thimble 38")):
            page.locator("#search").fill(text)
            expect(titles).to_have_text([found])


@check
def prices_have_the_decimals_of_the_ledger(shop):
    with shop.visitor() as visitor:
        shown = visitor.go("/").evaluate("""async () => {
          const { money } = await import("/assets/shared/text.js");
          return ["HUF", "COP", "IDR", "PKR", "IQD", "JPY"].map((currency) => money({ amount: 123456, currency }).replace(/[^\\d.]/g, ""));
        }""")
    assert shown == ["1234.56"] * 4 + ["123.456", "123456"], shown


@check
def a_shop_has_its_own_name_colours_logo_texts_and_pictures(shop):
    name = "Chá & <Cia>"
    with picture_host() as host, picture_host() as other, branded(
            shop, name=name, logo="mark.svg", imageHosts=[host], colours={"light": {"accent": "#7a2048", "paper": "#fffaf0"}},
            texts={"en": {"catalogue": "Fresh this week"}}) as node:
        for sku, image in (("shown", f"{host}/there.svg"), ("lost", f"{host}/gone.svg"), ("foreign", f"{other}/there.svg")):
            node.run("item", "upsert", sku, "--title", sku, "--image", image)
        with shop.visitor_at(f"http://{node.http}", viewport=PHONE) as visitor:
            searchable(visitor)
            page = visitor.go("/")
            expect(page.get_by_role("heading", level=1)).to_have_text("Fresh this week")
            expect(page.locator(".brand")).to_have_text(name)
            expect(page.locator(".card:has(.placeholder) h2")).to_have_text(["lost", "foreign"])
            for image in (".brand img", ".card img"):
                expect(page.locator(image)).to_have_js_property("naturalWidth", 90)
            expect(page.locator('a[href="/ops"]')).to_have_count(0)
            narrow_enough(page, "pictures")
            page.get_by_role("link", name="shown").click()
            expect(page.locator(".order .primary")).to_be_in_viewport(ratio=1)
            expect(page.locator(".skip")).to_have_css("background-color", "rgb(122, 32, 72)")
            expect(page.locator("body")).to_have_css("background-color", "rgb(255, 250, 240)")
            expect(page).to_have_title(f"shown · {name}")
            assert host not in page.request.get(f"http://{node.staff}/ops").headers["content-security-policy"]
