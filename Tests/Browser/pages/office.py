"""Helpers for the checks of the back office: a node with a small chain, its HTTP API, and a visitor."""
import contextlib
import json
import pathlib
import urllib.error
import urllib.request
import uuid

from playwright.sync_api import expect

from checks.harness import eventually
from pages.accessible import assert_accessible, narrow_enough
from pages.alone import alone
from pages.window import SHIFT

PHONE, TABLET, LAPTOP = ({"width": width, "height": height} for width, height in ((390, 844), (768, 1024), (1440, 900)))
LOCATIONS = {"lisbon": "Lisboa", "porto": "Porto", "depot": "Central depot"}
#: For each SKU: the title, the price in cents, and the units at each location.
PRODUCTS = {
    "tea": ("Green tea", 350, {"lisbon": 40, "porto": 3, "depot": 200}),
    "mug": ("Stoneware mug", 1200, {"lisbon": 12, "depot": 60}),
    "pot": ("Moka pot", 2990, {"porto": 8}),
}


class Office:
    """The staff address of a node. Requests carry the admin's token, if there is one."""

    def __init__(self, shop, base, token=None, node=None):
        self.shop, self.base, self.token, self.node = shop, base, token, node

    def request(self, path, body=None, token=None):
        """Sends a GET, or a POST if there is a body, and returns the status and the JSON."""
        headers = {"Authorization": f"Bearer {token or self.token}"} if token or self.token else {}
        if body is not None:
            headers |= {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
        request = urllib.request.Request(self.base + path, None if body is None else json.dumps(body).encode(), headers)
        try:
            with urllib.request.urlopen(request, timeout=20) as answer:
                return answer.status, json.load(answer)
        except urllib.error.HTTPError as error:
            return error.code, json.load(error)

    def get(self, path):
        return self.post(path, None)

    def post(self, path, body):
        status, answer = self.request(path, body)
        assert status == 200, (path, status, answer)
        return answer

    def level(self, location, sku):
        return self.get(f"/v1/stock/{location}/{sku}?consistency=linearizable")

    def sell(self, location, sku, quantity):
        return self.post("/v1/sales", {"location": location, "lines": [{"sku": sku, "quantity": quantity}]})

    def stock_up(self):
        """Creates LOCATIONS and PRODUCTS."""
        for location, name in LOCATIONS.items():
            self.post("/v1/locations:upsert", {"location": location, "name": name, "kind": "WAREHOUSE" if location == "depot" else "STORE"})
        for sku, (title, price, units) in PRODUCTS.items():
            self.post("/v1/items:upsert", {"sku": sku, "title": title, "price": {"amount": price, "currency": "EUR"}})
            for location, quantity in units.items():
                self.post("/v1/receipts", {"location": location, "lines": [{"sku": sku, "quantity": quantity}]})

    @contextlib.contextmanager
    def visit(self, path="", token=None, **options):
        """Yields a page at `/office` + path, signed in with the token or as the admin. No script may fail."""
        self.get("/v1/locations?consistency=linearizable")
        with self.shop.visitor_at(self.base, **{"viewport": LAPTOP, **options}) as visitor:
            if token or self.token:
                assert visitor.page.request.post(f"{self.base}/v1/session", data={"token": token or self.token}).ok
            yield self.open(visitor.page, path)

    def open(self, page, path):
        page.goto(f"{self.base}/office{path}")
        return loaded(page)

    def assert_well_made(self, page, name):
        """Checks that the page is readable, and that nothing on it has moved by itself."""
        self.assert_readable(page, name)
        assert page.evaluate(SHIFT) < 0.1, name

    def assert_readable(self, page, name):
        """Checks contrast, names and width, and saves a screenshot if BROWSER_SHOTS is set."""
        if self.shop.shots:
            page.screenshot(path=pathlib.Path(self.shop.shots) / f"office-{name}-{page.viewport_size['width']}.png", full_page=True)
        assert_accessible(page, name)
        narrow_enough(page, name)


@contextlib.contextmanager
def office(shop, *settings, has_roles=False, is_stocked=True):
    """Yields the Office of a new node."""
    with alone(shop, *settings, *(("--access", "roles") if has_roles else ()), has_desk=True) as node:
        result = Office(shop, f"http://{node.staff}", node.token if has_roles else None, node)
        eventually(lambda: _answers(result), 30, "the staff address answers")
        if is_stocked:
            result.stock_up()
        yield result


def _answers(one):
    try:
        return one.request("/v1/caller")[0] == 200
    except OSError:
        return False


def loaded(page):
    """Waits until the screen has its first data."""
    expect(page.locator(".screen.revealed:not([aria-busy])")).to_be_attached()
    return page


def row(page, key):
    return page.locator(f'tr[data-key="{key}"]')


def cell(page, key, column):
    return row(page, key).locator(f'td[data-name="{column}"]')


def editor(page):
    """Returns the open dialog, or the form of the document that is being written."""
    return page.locator("dialog[open], form.document")


def submit(page, label):
    """Presses a button of the editor, and waits until the editor has closed. Cancel discards what was typed."""
    def agree(question):
        question.accept()

    if label == "Cancel":
        page.on("dialog", agree)
    editor(page).get_by_role("button", name=label, exact=True).click()
    expect(editor(page)).to_have_count(0)
    if label == "Cancel":
        page.remove_listener("dialog", agree)
