"""Checks that visit every screen of the back office: at three widths, and as the staff of one store."""
import contextlib
import pathlib
import re

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import expect

from checks.harness import check
from pages.office import LAPTOP, PHONE, TABLET, Office, loaded, office
from pages.office_desk import reservation_of, run_import, sell, upload
from pages.shop import intercept
from pages.window import SHIFT

LONG_TITLE = "Hand-thrown stoneware serving bowl with a reactive glaze, extra large, 32 cm"
LISTS = ["", "/products", "/stock", "/stock/movements", "/transfers", "/counts", "/orders", "/orders?list=picking", "/stores",
         "/conflicts", "/reports", "/reports/best-sellers", "/reports/idle-stock", "/reports/stockouts", "/reports/refused-demand",
         "/reports/lost-sales", "/reports/accuracy", "/reports/last-counted", "/counts/lisbon/list",
         "/costs", "/costs/margin", "/costs/uncosted", "/reorder?filter=all", "/files", "/purchases", "/invoices", "/suppliers"]

#: Stock can't have been idle for weeks on a new node, so the screen gets this answer.
IDLE_STOCK = {"progress": 100, "days": 30, "units": 1200, "rowCount": 120, "rows": [
    {"sku": "bowl", "title": LONG_TITLE, "location": "depot", "name": "Central depot", "onHand": 1000, "lastSale": None, "idleDays": 41,
     "value": {"amount": 1_234_500_000, "currency": "EUR"}},
    {"sku": "pot", "title": "Moka pot", "location": "porto", "name": "Porto", "onHand": 200, "lastSale": "2026-01-05T10:00:00Z",
     "idleDays": 364, "value": None}]}

#: Without `preload: false`, axe fetches the style sheets again for each run.
AXE = """async () => (await axe.run({ resultTypes: ["violations"], preload: false })).violations
  .map(({ id, nodes }) => `${id}: ${nodes[0].html.slice(0, 150)}`)"""

#: The layout shift since the last call.
NEW_SHIFT = f"() => {{ const before = window.shift ?? 0; window.shift = ({SHIFT})(); return window.shift - before; }}"

#: Visible elements that reach beyond the window, or whose text is wider than their box.
CUT_OFF = """() => [...document.querySelectorAll("header *, main *, dialog[open] *")]
  .filter((node) => node instanceof HTMLElement && node.checkVisibility({ visibilityProperty: true }) && !node.closest(".hidden"))
  .filter((node) => {
    const box = node.getBoundingClientRect();
    const textWidth = (text) => Object.assign(new OffscreenCanvas(1, 1).getContext("2d"), { font: getComputedStyle(node).font })
      .measureText(text).width;
    // A drop-down clips its text without overflowing. Its arrow and padding take about 36 pixels.
    const needed = node.matches("select") ? textWidth(node.selectedOptions[0]?.text ?? "") + 36 : node.scrollWidth;
    // The grid of stock scrolls sideways, so only its frame must fit the window.
    const overflows = !node.matches("input, .stock-grid") && node.clientWidth > 0 && needed > node.clientWidth + 1;
    return overflows || (!node.matches(".stock-grid *") && (box.left < -1 || box.right > innerWidth + 1));
  })
  .slice(-3).map((node) => `cut off: ${node.outerHTML.slice(0, 150)}`)"""


def trade(o):
    """Gives Lisbon and Porto each a sale, a refusal, a count, a transfer, an open order and a conflict."""
    o.post("/v1/items:upsert", {"sku": "bowl", "title": LONG_TITLE, "price": {"amount": 1_234_500, "currency": "EUR"}})
    for place, sold in (("lisbon", 2), ("porto", 3)):
        one = {"location": place, "lines": [{"sku": "bowl", "quantity": sold}]}
        o.post("/v1/receipts", one)
        sell(o, place, "bowl", sold, 1_234_500)
        assert o.request("/v1/sales", one)[0] == 409
        book = o.level(place, "tea")["onHand"]
        o.post("/v1/counts", {"location": place, "lines": [{"sku": "tea", "counted": book - 1, "book": book}]})
        o.post("/v1/prices", {"location": place, "sku": "tea", "price": {"amount": 399, "currency": "EUR"}})
        o.post("/v1/transfers", {"transfer": f"to-{place}", "from": "depot", "to": place, "lines": [{"sku": "mug", "quantity": 4}]})
        o.post(f"/v1/transfers/to-{place}/ship", {})
        # The bowls are sold out, so this order is a conflict too.
        o.post("/v1/orders", {
            "source": "web", "number": f"open-{place}", "payment": f"paid-{place}",
            "recipient": {"name": f"Customer of-{place}", "contact": f"of-{place}@example.com"},
            "lines": [{"sku": "bowl", "location": place, "quantity": 1, "price": {"amount": 1_234_500, "currency": "EUR"}}]})


def details(o, place):
    """Returns the screens that show one product, or one document of a location."""
    return ["/products/tea", "/stock/product/tea", f"/transfers/to-{place}", f"/counts/{place}",
            f"/orders/{reservation_of(o, f'open-{place}')}"]


def settled(page):
    """Waits until a screen has all its data. A report may have to read the journal first."""
    expect(loaded(page).locator(".loading")).to_have_count(0)
    expect(page.locator(".notice", has_text=re.compile(r"\d% d?o"))).to_have_count(0)
    return page


def move_to(page, path):
    """Goes to a screen as a link would, which is quicker than loading the page."""
    page.evaluate("path => import('/assets/office/view.js').then(({ go }) => go(`/office${path}`))", path)
    return settled(page)


@check
def office_screens_fit_three_widths_without_axe_violations_or_jumps(shop):
    findings = []

    def inspect(page, name):
        width = page.viewport_size["width"]
        if shop.shots:
            file = re.sub(r"\W+", "-", f"screen-{width}-{name}").strip("-")
            page.screenshot(path=pathlib.Path(shop.shots) / f"{file}.png", full_page=True)
        failures = page.locator('.region > .notice[data-tone="bad"]:not(.risk)').all_inner_texts()
        found = [*page.evaluate(CUT_OFF), *page.evaluate(AXE), *failures]
        shift = page.evaluate(NEW_SHIFT)
        if shift >= 0.1:
            found.append(f"layout shift {shift:.2f}")
        findings.extend(f"{name or '/'} at {width}: {one}" for one in found)

    with office(shop, has_roles=True) as o:
        trade(o)
        o.post("/v1/access:grant", {"name": "maria.da.conceicao.albuquerque@example.com",
                                    "role": "store", "locations": ["lisbon", "porto"]})
        with o.visit() as page:
            upload(page, "stock", "delivery.csv", "sku,location,receive,document,Remark\ntea,lisbon,5,N1,fragile\nnone,porto,1,N1,\n")
            imported = page.url.partition("/office")[2]
        screens = [*LISTS, *details(o, "lisbon"), "/products?new=1", "/transfers?new=1&sku=bowl", "/receiving?sku=bowl",
                   f"/orders/{reservation_of(o, 'open-lisbon')}/slip/lisbon", "/settings", "/people", "/people/audit", imported]
        # Portuguese has the longer words, so it gets the narrowest screen.
        for viewport, options in ((PHONE, {"locale": "pt-BR", "has_touch": True}), (TABLET, {"color_scheme": "dark"}), (LAPTOP, {})):
            with o.visit(viewport=viewport, reduced_motion="reduce", **options) as page:
                page.evaluate(AXE_SCRIPT)
                intercept(page, "**/v1/reports/idle-stock?*", lambda route: route.fulfill(json=IDLE_STOCK))
                for path in screens:
                    inspect(move_to(page, path), "/files/ID" if path == imported else path)
                move_to(page, "/people").locator(".heading button").click()
                inspect(page, "/people dialog")
    assert not findings, "\n".join(findings)


def locations_in(value):
    """Returns every location that a JSON value names."""
    if isinstance(value, list):
        return set().union(*map(locations_in, value))
    if not isinstance(value, dict):
        return set()
    return {value.get("location"), value.get("to")} | locations_in(list(value.values()))


@contextlib.contextmanager
def answers_of(page):
    """Yields a list that collects the URL and the JSON of each answer that the page gets, except the public list of locations."""
    answers = []

    def record(route):
        answer = route.fetch()
        answers.append((route.request.url, answer.json()))
        route.fulfill(response=answer)

    page.route(re.compile(r"/v1/(?!locations\?|position)"), record)
    yield answers
    page.unroute_all(behavior="ignoreErrors")


def assert_sees_only_lisbon(o, page):
    foreign = details(o, "porto")[2:] + [f"{path}?location=porto" for path in ("/stock", "/orders", "/conflicts", "/reports")]
    with answers_of(page) as answers:
        for path in [*LISTS, *details(o, "lisbon"), *foreign]:
            main = move_to(page, path).locator("main")
            expect(main).not_to_contain_text("of-porto")
            if path in foreign:
                expect(main.locator("tbody tr")).to_have_count(0)
            else:
                expect(main).not_to_contain_text(re.compile("[Pp]orto|Your role doesn’t allow"))
    assert [url for url, answer in answers if "porto" in locations_in(answer)] == []
    assert sum("lisbon" in locations_in(answer) for _, answer in answers) > 10
    expect(move_to(page, "/reports").locator(".figures")).to_contain_text("€24,690.00")
    expect(move_to(page, "/people").get_by_role("heading", level=1)).to_have_text("Page not found")


def assert_reads_only_lisbon(o, page):
    """Requests every list and report that the API describes, as JSON and as CSV."""
    description = Office(o.shop, f"http://{o.node.http}", o.token).get("/openapi.json")
    reads = {path: methods["get"].get("parameters", []) for path, methods in description["paths"].items() if "get" in methods}
    paths = [path for path, parameters in reads.items()
             if {"location", "format"} <= {one.get("name") or one["$ref"].split("/")[-1] for one in parameters}]
    assert len(paths) >= 13, paths
    for path in paths:
        address = f"{o.base}{path}?{'sku=tea&' if path.endswith(('history', 'deliveries')) else ''}"
        for query in ("", "format=csv"):
            answer = page.request.get(address + query)
            assert answer.ok and "porto" not in answer.text().lower(), (path, query, answer.text())
            assert page.request.get(f"{address}location=porto&{query}").status == 403, (path, query)
    for path in ("/v1/access", "/v1/audit"):
        assert page.request.get(o.base + path).status == 403, path


def assert_changes_nothing_at_porto(o, token):
    def at_porto():
        lists = ("levels", "offers", "orders", "transfers", "open-conflicts")
        return [{**o.get(f"/v1/{name}?location=porto&consistency=linearizable"), "time": None} for name in lists]

    before = at_porto()
    one = {"location": "porto", "lines": [{"sku": "pot", "quantity": 1}]}
    reasoned = {**one, "reason": "BROKEN"}
    order = reservation_of(o, "open-porto")
    conflict = before[-1]["conflicts"][0]["conflict"]
    for path, body in (
            ("/v1/sales", one), ("/v1/receipts", one), ("/v1/adjustments", reasoned),
            ("/v1/damage", reasoned), ("/v1/write-offs", reasoned),
            ("/v1/counts", {"location": "porto", "lines": [{"sku": "pot", "counted": 1, "book": 8}]}),
            ("/v1/prices", {"location": "porto", "sku": "pot", "price": {"amount": 1, "currency": "EUR"}}),
            ("/v1/stock-policies", {"location": "porto", "sku": "pot", "safetyStock": 5}),
            ("/v1/transfers", {"transfer": "other", "from": "porto", "to": "depot", "lines": one["lines"]}),
            ("/v1/transfers/to-porto/arrive", {}), ("/v1/transfers/to-porto/cancel", {}),
            (f"/v1/pickups/{order}/fulfill", {}), (f"/v1/reservations/{order}/cancel", {}),
            (f"/v1/conflicts/{conflict}/resolve", {"decision": "DISMISS", "reason": "CHECKED"}),
            ("/v1/batches", {"writes": [{"path": "/v1/receipts", "body": one}]}),
            ("/v1/customers:erase", {"contact": "of-porto@example.com"}),
            ("/v1/locations:upsert", {"location": "porto", "name": "Renamed"}), ("/v1/items:upsert", {"sku": "pot", "title": "Renamed"}),
            ("/v1/access:grant", {"name": "lia", "role": "store", "locations": ["porto"]})):
        status, answer = o.request(path, body, token=token)
        assert status == 403, (path, status, answer)
    assert at_porto() == before


@check
def office_staff_of_one_store_neither_see_nor_change_another(shop):
    with office(shop, has_roles=True) as o:
        trade(o)
        token = o.node.grant("lia", "store", "--location", "lisbon")
        with o.visit(token=token) as page:
            assert_sees_only_lisbon(o, page)
            assert_reads_only_lisbon(o, page)
            assert_changes_nothing_at_porto(o, token)
            upload(page, "stock", "both.csv", "sku,location,receive,document\ntea,lisbon,5,N1\ntea,porto,5,N1\n")
            expect(page.locator('[data-key="line-3"]')).to_contain_text("You don’t have permission for this store.")
            expect(page.get_by_role("table", name="Stock changes").locator("tbody tr")).to_have_count(1)
            run_import(page)
        assert (o.level("lisbon", "tea")["onHand"], o.level("porto", "tea")["onHand"]) == (44, 2)
