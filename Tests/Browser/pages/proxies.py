"""Customers behind nginx and HAProxy, which are told nothing but where the node is."""
import contextlib
import os

from playwright.sync_api import expect

from checks.cluster import reserve_ports
from checks.proxying import installed, running
from checks.harness import check, eventually
from pages.carts import check_out, hold, reservation
from pages.faults import CANT_CONFIRM
from pages.shop import ready, stock_of

NGINX = """events {}
http {
    %(more)s
    server { listen 127.0.0.1:%(port)d; location / { proxy_pass http://127.0.0.1:%(node)d; } }
}
"""
HAPROXY = """listen shop
    mode http
    bind 127.0.0.1:%(port)d
    server node 127.0.0.1:%(node)d
"""
SETTINGS = {"nginx": NGINX, "haproxy": HAPROXY}


@contextlib.contextmanager
def proxy(program, node, more):
    """Its address."""
    with reserve_ports(1)[0] as reserved:
        port = reserved.getsockname()[1]
        settings = SETTINGS[os.path.basename(program)] % {"port": port, "node": node.http_port, "more": more}
        with running(program, settings, node.directory, port):
            yield f"http://127.0.0.1:{port}"


def buys_follows_and_sees_true_ages(shop, name, more=""):
    program = installed(name)
    sku, lisboa = shop.item("Cork coaster", Lisboa=9)
    node = shop.node
    with proxy(program, node, more) as base, shop.visitor_at(base) as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        # The page would ask again and again if the stream didn't come through; this one can't.
        page.evaluate("""sku => { window.told = []; new EventSource(`/v1/changes?sku=${sku}`)
            .addEventListener("availability", (event) => told.push(JSON.parse(event.data).available)); }""", sku)
        eventually(lambda: 9 in page.evaluate("told"), 10, "the state comes through")
        shop.sell(sku, lisboa, 4)
        eventually(lambda: 5 in page.evaluate("told"), 10, "the change comes through")
        expect(stock_of(page, lisboa)).to_have_text("Only 5 left")
        expect(page.locator("#certificate")).to_have_attribute("data-state", "fresh")
        node.stop()
        expect(page.locator("#certificate-text")).to_have_text(CANT_CONFIRM, timeout=20_000)
        node.resume()
        expect(page.locator("#certificate")).to_have_attribute("data-state", "fresh", timeout=20_000)
        hold(page, 2)
        page.get_by_role("link", name="View cart").click()
        assert check_out(page) == reservation(shop, page).order_reference


@check
def a_customer_is_served_behind_nginx(shop):
    buys_follows_and_sees_true_ages(shop, "nginx")


@check
def a_customer_is_served_behind_nginx_with_a_cache(shop):
    buys_follows_and_sees_true_ages(shop, "nginx", "proxy_cache_path cache keys_zone=shop:1m; proxy_cache shop;")


@check
def a_customer_is_served_behind_haproxy(shop):
    buys_follows_and_sees_true_ages(shop, "haproxy")
