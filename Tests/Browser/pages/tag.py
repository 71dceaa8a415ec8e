"""<estoque-availability> on the product page of another site."""
import contextlib
import html
import http.server
import pathlib
import re
import threading
import time
from collections.abc import Iterator

from playwright.sync_api import expect

from checks import asking
from checks.harness import check, eventually
from checks.stores import Outbox, tell
from pages.accessible import assert_accessible, narrow_enough
from pages.shop import Shop

HOSTILE = '<img src=x onerror="window.ran=1"> {quantity} $&'
STYLE = """
body { font: 16px/1.5 Georgia, serif; max-width: 40rem; margin: 1rem auto; padding: 0 1rem; background: #fffdf7; color: #222 }
estoque-availability { display: block; border-left: 4px solid #767676; padding-left: 1rem }
estoque-availability[data-state=available] { border-color: #1a6b34 }
.estoque-summary { font-weight: bold }
.estoque-store[data-status=LOW_STOCK] .estoque-stock { color: rgb(150, 60, 0) }
"""


def tag(sku: str, name: str, more: str = "", content: str = "") -> str:
    return f'<estoque-availability id="{name}" sku="{html.escape(sku)}" {more}>{content}</estoque-availability>'


@contextlib.contextmanager
def legacy_site(node: str, body: str) -> Iterator[str]:
    """Serves a page in Latin-1 that allows nothing of the node but its script and its data, and yields its address."""
    page = (f'<!doctype html><html lang="en"><title>Shop</title><style nonce="own">{STYLE}</style><header>Casa do Chá</header>'
            f'<main><h1>Preserving jar</h1>{body}</main><script type="module" src="{node}/availability.js"></script>').encode("latin-1")

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200)
            self.send_header("Content-Type", "text/html; charset=iso-8859-1")
            self.send_header("Content-Security-Policy", f"script-src {node}; connect-src http://127.0.0.1:*; "
                                                        "style-src 'nonce-own'; require-trusted-types-for 'script'")
            self.end_headers()
            self.wfile.write(page)

        def log_message(self, *_: object) -> None:
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        try:
            yield f"http://localhost:{server.server_port}"
        finally:
            server.shutdown()


@check
def tags_on_another_origin_show_live_stock_in_both_languages_over_one_stream(shop: Shop) -> None:
    node, base = shop.node, f"http://127.0.0.1:{shop.node.http_port}"
    jar, lisbon, porto, faro = shop.item("Preserving jar", Lisboa=130, Porto=3, Faro=0)
    asking.ask(node, "Receive", lines=[asking.line(jar, asking.new_location(node, name="Depot", kind=2), 50)])
    odd = asking.new_name('pão 1/2 "&?#')
    asking.ask(node, "UpsertItem", sku=odd, title="Bread", state=1, unit="kg", decimals=3)
    asking.ask(node, "Receive", lines=[asking.line(odd, asking.new_location(node, name=HOSTILE), 1250)])
    later = asking.new_name("later")
    body = (tag(jar, "jar") + "<h2>Em português</h2>" + tag(jar, "pt", 'lang="pt"') + tag(odd, "odd", 'lang="pt-BR"') + "<h2>More</h2>"
            + tag(later, "later", content="Ask in the store.") + tag("x" * 65, "invalid") + tag("..", "dots"))
    with legacy_site(base, body) as site, shop.visitor_at(site) as visitor:
        page, streams = visitor.page, []
        page.on("request", lambda request: "/v1/changes" in request.url and streams.append(request.url))
        page.goto(site)
        expect(page.locator("#jar li")).to_have_text(["Lisboa: 100 or more in stock", "Porto: 3 in stock"])
        expect(page.locator("#jar").get_by_role("status")).to_have_text("In stock in 2 stores")
        expect(page.locator("#pt").get_by_role("status")).to_have_text("Em estoque em 2 lojas")
        expect(page.locator("#odd li")).to_have_text([f"{HOSTILE}: 1,25 kg em estoque"])
        expect(page.locator("#jar .estoque-stock").last).to_have_css("color", "rgb(150, 60, 0)")
        expect(page.locator("[data-state=unknown]")).to_have_text(["Ask in the store.", "", ""])

        shop.sell(jar, porto, 3)
        asking.ask(node, "Receive", lines=[asking.line(jar, faro, 4)])
        expect(page.locator("#pt li")).to_have_text(["Faro: 4 em estoque", "Lisboa: 100 ou mais em estoque"])
        asking.ask(node, "UpsertItem", sku=later, title="New", state=1)
        expect(page.locator("#later")).to_have_text("Not in stock in any store")
        tell(node, "RegisterStore", location_id=faro, instance="first")
        expect(page.locator("#jar li").first).to_have_text("Faro: 4 in stock (not confirmed)")
        tell(node, "GrantAllotment", location_id=faro, epoch=1, lines=[{"sku": jar, "quantity": 4}])
        tell(node, "SubmitFacts", complete_through_us=time.time_ns() // 1000, **Outbox(faro).write())
        # The store doesn't answer the recall for this hold, and so goes offline.
        asking.failing(lambda: asking.reserve(node, jar, faro, 1))
        expect(page.locator("#jar li").first).to_have_text(re.compile(r"Faro: 4 in stock \(as of \w+ \d+, \d{4}.* \d+:\d\d"))
        assert len(streams) == 1 and streams[0].count("sku=") == 3, streams
        assert page.evaluate("[window.ran, document.images.length]") == [None, 0]

        page.set_viewport_size({"width": 320, "height": 800})
        assert_accessible(page, "a page with tags")
        narrow_enough(page, "a page with tags")
        if shop.shots:
            page.screenshot(path=pathlib.Path(shop.shots) / "tag.png", full_page=True)

        page.locator("#pt").evaluate("(tag, sku) => { tag.setAttribute('sku', sku); tag.lang = 'en'; }", odd)
        expect(page.locator("#pt .estoque-stock")).to_have_text("1.25 kg in stock")

        attempts = [(f"{base}/v1/items/{jar}", {}), (f"http://127.0.0.1:{node.staff_port}/v1/items/{jar}", {}),
                    (f"http://127.0.0.1:{node.staff_port}/assets/availability.js", {}), (f"{base}/assets/base.css", {}),
                    (f"{base}/v1/holds", {"method": "POST", "headers": {"Content-Type": "application/json"}, "body": "{}"})]
        readable = page.evaluate("(all) => Promise.all(all.map((one) => fetch(...one).then(() => true, () => false)))", attempts)
        assert readable == [True, False, False, False, False]
        visitor.errors[:] = [error for error in visitor.errors if "CORS policy" not in error]
        asking.ask(node, "UpsertLocation", location_id=lisbon, name="Lisboa", kind=1, state=2, sells_online=True)
        expect(page.locator("#jar").get_by_role("status")).to_have_text("In stock in 1 store")


@check
def a_tag_says_when_the_node_is_unreachable_and_recovers(shop: Shop) -> None:
    base = f"http://127.0.0.1:{shop.node.http_port}"
    jar, lisbon = shop.item("Preserving jar", Lisboa=8)
    with legacy_site(base, tag(jar, "jar") + tag(jar, "own", content="Ask in the store.")) as site, shop.visitor_at(site) as visitor:
        page, streams = visitor.page, []
        page.clock.install()
        shared = {"Access-Control-Allow-Origin": "*"}
        page.route("**/v1/changes?*", lambda route: (streams.append(route), route.fulfill(status=503, headers=shared)))
        page.route("**/v1/items/**", lambda route: route.abort())
        page.goto(site)
        expect(page.locator("[data-state=error]")).to_have_text(["Store stock is not available at the moment.", "Ask in the store."])

        def after_a_while(selector: str, text: str) -> None:
            def shows() -> bool:
                page.clock.run_for(2000)
                return page.locator(selector).all_inner_texts() == [text]
            eventually(shows, 20, text)

        page.unroute("**/v1/items/**")
        after_a_while("#own li", "Lisboa: 8 in stock")
        after_a_while("#own .estoque-notice", "This stock may be out of date.")
        shop.sell(jar, lisbon, 1)
        after_a_while("#own li", "Lisboa: 7 in stock")
        assert streams
        page.unroute("**/v1/changes?*")
        page.clock.run_for(20_000)
        expect(page.locator("#own .estoque-notice")).to_be_hidden(timeout=20_000)
