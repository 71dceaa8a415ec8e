"""Nodes that are cut off, stopped or killed: the pages say so, promise nothing, and recover."""
import re

from playwright.sync_api import expect

from checks import asking
from checks.cluster import NO_VISITOR_LIMITS
from checks.harness import check, eventually
from pages.accessible import assert_accessible
from pages.ages import WATCH_AGE
from pages.carts import hold
from pages.shop import intercept, ready, stock_of

CANT_CONFIRM = re.compile(r"We can’t confirm stock right now. We last checked .*at \d\d:\d\d, and it may have changed\.")


@check
def a_node_that_is_cut_off_says_so_holds_nothing_and_recovers(shop):
    sku, lisboa = shop.item("Lighthouse lamp", Lisboa=9)
    here = shop.node
    with shop.visitor(here) as visitor, shop.visitor(here) as admin:
        visitor.context.add_init_script(WATCH_AGE)
        page, ops = ready(visitor.go(f"/item/{sku}")), admin.go("/ops")
        expect(ops.locator("#nodes tbody tr")).to_have_count(3)
        for node in shop.cluster.nodes:
            if node is not here:
                node.stop()
        try:
            expect(page.locator("#certificate-text")).to_have_text(CANT_CONFIRM)
            expect(page.locator("#certificate")).to_have_attribute("data-state", "old")
            # It still shows what it last knew, and no longer as if it were so.
            expect(stock_of(page, lisboa)).to_have_text("9 in stock")
            expect(stock_of(page, lisboa)).to_have_css("font-style", "italic")
            assert_accessible(page, "product, cut off")
            expect(ops.locator("#notices")).to_contain_text("No leader is reachable")
            expect(ops.locator("#verdict")).to_contain_text("1 of 3 nodes are up: writes have stopped.")
            for node in shop.cluster.nodes:
                if node is not here:
                    row = ops.locator(f'#nodes tr[data-node="{node.name}"]')
                    expect(row).to_contain_text("no response for")
                    expect(row).to_contain_text("unknown, because the node isn’t responding")
            hold(page)
            expect(page.locator(".problem")).to_be_visible(timeout=40_000)
            reason = page.locator(".problem").get_attribute("data-reason")
            assert reason in ("NO_LEADER", "OUTCOME_UNKNOWN", "UNREACHABLE", "NO_QUORUM"), reason
            # Behind a proxy that would be at another node.
            page.wait_for_function("() => streams.length > 1")
        finally:
            shop.resume_all()
        expect(page.locator("#certificate")).to_have_attribute("data-state", "fresh")
        expect(ops.locator("#notices")).to_be_empty()
        page.get_by_role("button", name="Try again").click()
        expect(page.locator(".held-note")).to_be_visible()


@check
def a_node_that_is_killed_is_noticed_and_its_return_too(shop):
    sku, lisboa = shop.item("Fog horn", Lisboa=9)
    here = shop.node
    with shop.visitor(here) as visitor, shop.visitor(here) as admin, shop.visitor(shop.cluster.leader()) as other:
        page, ops, elsewhere = ready(visitor.go(f"/item/{sku}")), admin.go("/ops"), other.go("/ops")
        expect(ops.locator("#nodes tbody tr")).to_have_count(3)
        here.process.kill()
        here.process.wait()
        expect(page.locator("#certificate-text")).to_have_text(CANT_CONFIRM)
        expect(ops.locator("#notices")).to_contain_text("This node isn’t responding.")
        assert_accessible(ops, "operations, node gone")
        expect(elsewhere.locator(f'#nodes tr[data-node="{here.name}"]')).to_contain_text("no response for")
        # The stores of earlier checks are silent, and the verdict names them too.
        expect(elsewhere.locator("#verdict")).to_contain_text(
            f"2 of 3 nodes are up: one more failure stops writes. Restart or replace {here.name}.")
        expect(elsewhere.locator("#since")).to_contain_text("Since ")
        expect(elsewhere.locator("#members")).not_to_contain_text("probing")
        others = [node for node in shop.cluster.nodes if node is not here]
        asking.ask(others[0], "Sell", lines=[asking.line(sku, lisboa, 4)])
        here.channel.close()
        here.start(shop.cluster.binary, shop.cluster.members, settings=NO_VISITOR_LIMITS)
        shop.cluster.wait_ready(here, 30)
        expect(page.locator("#certificate")).to_have_attribute("data-state", "fresh", timeout=20_000)
        expect(stock_of(page, lisboa)).to_have_text("Only 5 left")
        expect(ops.locator("#notices")).to_be_empty()
        expect(elsewhere.locator(f'#nodes tr[data-node="{here.name}"]')).to_contain_text("connected")
        expect(elsewhere.locator("#verdict")).to_contain_text("All 3 nodes are up. Writes continue if one fails.")


@check
def stock_out_of_a_cache_is_as_old_as_it_is(shop):
    """A cache between page and node gives the same answer for minutes, with the age that it had at first."""
    sku, lisboa = shop.item("Storm lantern", Lisboa=9)
    kept = {}

    def cached(route):
        url = route.request.url
        if url not in kept:
            kept[url] = route.fetch()
        route.fulfill(response=kept[url])

    with shop.visitor() as visitor:
        reads = re.compile(r"/v1/(availability|items|locations|stores)")
        visitor.page.route(re.compile(r"/v1/changes"), lambda route: route.abort())
        page = ready(visitor.go(f"/item/{sku}"))
        expect(page.locator("#certificate")).to_have_attribute("data-state", "fresh")
        intercept(page, reads, cached)
        expect(page.locator("#certificate-text")).to_have_text(CANT_CONFIRM, timeout=20_000)
        page.unroute(reads)
        expect(page.locator("#certificate")).to_have_attribute("data-state", "fresh")


@check
def an_event_source_with_a_cursor_in_its_address_begins_anew_after_a_reset(shop):
    sku, _ = shop.item("Hourglass", Lisboa=9)
    with shop.visitor() as visitor:
        page = visitor.go("/")
        # A position that no node gets to: it is given up after half a minute.
        page.evaluate("""sku => {
            window.told = [];
            const stream = new EventSource(`/v1/changes?sku=${sku}&after=999999999`);
            for (const kind of ["reset", "availability"]) stream.addEventListener(kind, () => told.push(kind));
        }""", sku)
        eventually(lambda: page.evaluate("told")[:2] == ["reset", "availability"], 50, "the state after a reset")
