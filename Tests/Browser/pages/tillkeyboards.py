"""Scans on Brazilian (ABNT2) and Portuguese keyboards, by scanners that are set to those layouts or to US."""
import time

from playwright.sync_api import Page, expect

from checks import asking
from checks.harness import check, eventually
from pages.shop import Shop
from pages.till import agree, till
from pages.tillday import REFUSED, item, quantity
from pages.tillorders import assert_readable

FORGET_SCANNER = "localStorage.removeItem('estoque.till.scanner')"
ALT, CONTROL, SHIFT = 1, 2, 8
#: A key as the browser reports it: its character, its position and the modifiers.
Key = tuple[str, str, int]
WINDOWS_ALT_GR: list[Key] = [("Control", "ControlLeft", CONTROL), ("AltGraph", "AltRight", CONTROL | ALT)]

#: For each computer's layout and scanner's setting, the keys of the signs that differ.
KEYBOARDS: dict[str, dict[str, list[Key]]] = {
    "ABNT2, US scanner": {
        "-": [("-", "Minus", 0)], "/": [(";", "Slash", 0)], "^": [("Dead", "Digit6", SHIFT)], "]": [("[", "BracketRight", 0)],
        "\x1d": [("Control", "ControlLeft", CONTROL), ("[", "BracketRight", CONTROL)]},
    "ABNT2": {
        "-": [("-", "Minus", 0)], "/": [*WINDOWS_ALT_GR, ("/", "KeyQ", CONTROL | ALT)], "^": [("Dead", "Quote", SHIFT), (" ", "Space", 0)],
        "]": [("]", "Backslash", 0)], "\x1d": [("]", "Backslash", CONTROL)]},
    "Portuguese, US scanner": {
        "-": [("'", "Minus", 0)], "/": [("-", "Slash", 0)], "^": [("&", "Digit6", SHIFT)], "]": [("Dead", "BracketRight", 0)],
        "\x1d": [("Dead", "BracketRight", CONTROL)]},
    "Portuguese": {
        "-": [("-", "Slash", 0)], "/": [("/", "Digit7", SHIFT)], "^": [("Dead", "Backslash", SHIFT), ("^", "Space", 0)],
        "]": [*WINDOWS_ALT_GR, ("]", "Digit9", CONTROL | ALT)],
        "\x1d": [("Alt", "AltLeft", ALT), *((digit, f"Numpad{digit}", ALT) for digit in "029")]},
}


def scan_on(page: Page, keyboard: str, text: str) -> None:
    def keys(sign: str) -> list[Key]:
        position = f"Digit{sign}" if sign.isdigit() else f"Key{sign.upper()}"
        return KEYBOARDS[keyboard].get(sign, [(sign, position, SHIFT if sign.isupper() else 0)])

    browser, start = page.context.new_cdp_session(page), time.time()
    for number, (key, code, modifiers) in enumerate([*(key for sign in text for key in keys(sign)), ("Enter", "Enter", 0)]):
        event = {"key": key, "code": code, "modifiers": modifiers, "timestamp": start + number * 0.005}
        typed = key if len(key) == 1 and modifiers in (0, SHIFT) else ""
        browser.send("Input.dispatchKeyEvent", {"type": "keyDown", "text": typed, **event})
        browser.send("Input.dispatchKeyEvent", {"type": "keyUp", **event})


def product(shop: Shop, page: Page, title: str, code: str) -> str:
    sku = asking.new_item(shop.node, title=title, price=100, barcodes=[code])
    eventually(lambda: item(page, sku).get("sku") == sku, 30, "the till has it")
    return sku


@check
def every_keyboard_scans_the_right_product_and_none_a_wrong_one(shop: Shop) -> None:
    with till(shop) as (page, _, _):
        page.locator("#query").fill("")
        signs, carton = product(shop, page, "Signs", "Kb-7/x^2"), product(shop, page, "Carton", "7891000315507")
        for count, keyboard in enumerate(KEYBOARDS, 1):
            page.evaluate(FORGET_SCANNER)
            scan_on(page, keyboard, "Kb-7/x^2")
            expect(quantity(page, signs)).to_have_value(str(count))
            # The count of 6 follows a lot, so it is lost without the separator.
            scan_on(page, keyboard, "]d2010789100031550710L7\x1d306")
            expect(quantity(page, carton)).to_have_value(str(6 * count))
        expect(page.locator("#query")).to_have_value("")

        # These two codes are the same keys. A till that doesn't know its scanner asks, even if only one is a product.
        page.evaluate(FORGET_SCANNER)
        hyphen = product(shop, page, "Hyphen", "KB-8100")
        question = page.get_by_role("dialog", name="Which code is printed on the label?")
        scan_on(page, "Portuguese, US scanner", "KB/8100")
        expect(question).to_be_visible()
        assert_readable(shop, page, "which-code")
        question.get_by_label("KB/8100").check()
        agree(page, "Yes, continue")
        expect(page.locator(REFUSED)).to_contain_text("No product has the code KB/8100.")
        scan_on(page, "Portuguese", "KB-8100")
        question.get_by_label("KB-8100 Hyphen").check()
        agree(page, "Yes, continue")
        scan_on(page, "Portuguese", "KB-8100")
        expect(quantity(page, hyphen)).to_have_value("2")
        product(shop, page, "Slash", "KB/8100")
        scan_on(page, "Portuguese", "KB-8100")
        expect(question).to_contain_text("KB/8100 Slash")
