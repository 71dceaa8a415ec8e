"""The browser, and the shop that it visits."""
import os
import shutil

import pytest
from playwright.sync_api import sync_playwright

from checks.conftest import cluster, cluster_of_file  # noqa: F401
from checks.harness import missing
from pages.shop import Shop

# The whole browser draws a toolbar for each visitor, which takes more time than our pages do.
BROWSERS = "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"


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
