"""Nodes that want to know who asks: the pages ask for a token once, and keep it from scripts."""
import pathlib

from playwright.sync_api import expect

from checks.harness import check
from pages.accessible import assert_accessible, narrow_enough
from pages.alone import alone
from pages.carts import hold
from pages.shop import ready, stock_of

#: All that a script of the page can read.
READABLE = "JSON.stringify([document.cookie, { ...localStorage }, { ...sessionStorage }])"


def question(page):
    return page.get_by_role("dialog", name="Sign in")


def sign_in(page, token):
    question(page).get_by_label("Access token").fill(token)
    question(page).get_by_role("button", name="Sign in").click()


def assert_asks_for_a_token_once(page, token, seen):
    """`seen` shows only to those who may see it."""
    expect(question(page)).to_be_visible()
    sign_in(page, "estoque-" + "0" * 64)
    expect(question(page).get_by_role("alert")).to_have_text("This token isn’t valid. Check it, or ask your administrator for a new one.")
    sign_in(page, token)
    expect(page.locator(seen).first).to_be_visible()
    page.reload()
    expect(page.locator(seen).first).to_be_visible()
    expect(question(page)).to_have_count(0)
    assert token not in page.evaluate(READABLE), "scripts can read the token"


def stock_up(node):
    """Nine units of one item."""
    node.run("item", "upsert", "tea", "--title", "Green tea", "--price", "3.50", "--currency", "EUR")
    node.run("location", "upsert", "lisbon", "--name", "Lisboa")
    node.run("stock", "receive", "tea@lisbon=9")


@check
def a_page_asks_for_a_token_once_and_keeps_it_from_scripts(shop):
    for is_secure in (False, True):
        with alone(shop, "--access", "roles", is_secure=is_secure) as node:
            stock_up(node)
            base = f"{node.scheme}://{node.http}"
            for path, seen in (("/", ".card:not(.ghost)"), ("/item/tea", ".picker"), ("/ops", "#journal tbody tr")):
                with shop.visitor_at(base, ignore_https_errors=True) as visitor:
                    page = visitor.go(path)
                    assert_asks_for_a_token_once(page, node.token, seen)
                    page.get_by_role("button", name="Sign out").click()
                    expect(question(page)).to_be_visible()
                    expect(page.locator(seen)).to_have_count(0)


@check
def strangers_see_stock_and_fill_carts_as_far_as_they_may(shop):
    with alone(shop, "--access", "roles") as node, shop.visitor_at(f"http://{node.http}") as visitor:
        stock_up(node)
        node.run("access", "grant", "anonymous", "--role", "reader")
        page = visitor.go("/")
        expect(page.locator(".card .stock")).to_have_text("9 in stock")
        page = ready(visitor.go("/item/tea"))
        expect(stock_of(page)).to_have_text("9 in stock")
        expect(question(page)).to_have_count(0)
        hold(page)
        expect(question(page)).to_be_visible()
        page.get_by_role("button", name="Not now").click()
        expect(question(page)).to_have_count(0)
        expect(page.locator(".problem")).to_contain_text("Please sign in to continue.")
        # Whoever wants it again is asked again, and there is a way in without that.
        hold(page)
        expect(question(page)).to_be_visible()
        page.keyboard.press("Escape")
        page.get_by_role("button", name="Sign in").click()
        expect(question(page)).to_be_visible()
        page.keyboard.press("Escape")
        node.run("access", "grant", "anonymous", "--role", "channel")
        hold(page, 2)
        expect(page.locator(".held-note")).to_contain_text("2 items are reserved for you.")
        expect(stock_of(page)).to_have_text("7 in stock")


@check
def who_may_not_see_a_page_is_told_so(shop):
    with alone(shop, "--access", "roles") as node, shop.visitor_at(f"http://{node.http}") as visitor:
        page = visitor.go("/ops")
        sign_in(page, node.grant("rita", "reader"))
        expect(page.locator("#notices")).to_contain_text("You don’t have permission for this.")


@check
def the_question_for_a_token_is_for_everyone(shop):
    with alone(shop, "--access", "roles") as node:
        for locale, name in (("en-GB", "Sign in"), ("pt-BR", "Entrar")):
            for scheme in ("light", "dark"):
                for width in (320, 1366):
                    options = {"locale": locale, "color_scheme": scheme, "viewport": {"width": width, "height": 800}}
                    with shop.visitor_at(f"http://{node.http}", **options) as visitor:
                        page = visitor.go("/")
                        dialog = page.get_by_role("dialog", name=name)
                        expect(dialog.get_by_role("textbox")).to_be_focused()
                        dialog.get_by_role("textbox").fill("x")
                        page.keyboard.press("Enter")
                        expect(dialog.get_by_role("alert")).not_to_be_empty()
                        assert_accessible(page, f"sign in {locale} {scheme} {width}")
                        narrow_enough(page, f"sign in {locale} {scheme} {width}")
                        if shop.shots:
                            folder = pathlib.Path(shop.shots)
                            page.screenshot(path=folder / f"sign-in-{locale}-{scheme}-{width}.png")
