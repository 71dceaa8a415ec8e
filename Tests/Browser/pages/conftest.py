"""The browser, and the shop that it visits."""
import os
import shutil

import pytest
from playwright.sync_api import sync_playwright

from checks.conftest import cluster, shared_cluster  # noqa: F401
from checks.harness import missing
from pages.shop import Shop

# The whole browser draws a toolbar for each visitor, which takes more time than our pages do.
BROWSERS = "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"

# The files share one cluster, so their order matters. A file that is not listed runs last.
ORDER = """
    shelves carts language accessible operations description window offline stores ages till tillday signin imports orders faults
    proxies shots deliveries tilltransfers tillstock tilltabs tillorders tillreturns twostores prices pickup wording manual deli
    expected tillpurchases weights variants office_transfers office_orders office_conflicts office_desk office_products office_stock
    office_morning office_buying office_costs office_purchasing_files office_reorder office_screens office_week office_frame
    office_goods
""".split()


def pytest_collection_modifyitems(items):
    items.sort(key=lambda item: ORDER.index(item.path.stem) if item.path.stem in ORDER else len(ORDER))


@pytest.fixture(scope="session")
def browser():
    chromium = os.environ.get("CHROMIUM") or next(filter(None, map(shutil.which, BROWSERS)), None)
    if not chromium:
        missing("Chromium is not installed")
    with sync_playwright() as playwright:
        # The sandbox needs what containers don't allow; only pages of our own nodes are opened.
        yield playwright.chromium.launch(executable_path=chromium, args=["--no-sandbox", "--disable-dev-shm-usage"])


@pytest.fixture
def shop(browser, cluster):  # noqa: F811
    return Shop(cluster, browser, os.environ.get("BROWSER_SHOTS"))
