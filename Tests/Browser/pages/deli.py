"""A deli counter and a clothes rail at the till: scales' labels, typed weights, GS1 codes and variants."""
import contextlib
import functools
import itertools
import random
import types

from playwright.sync_api import expect

from checks import asking
from checks.asking import line
from checks.harness import check, eventually
from pages.till import Scanner, agree, till_at
from pages.tillday import DONE, REFUSED, quantity
from pages.tillorders import assert_readable, card_of, takings

#: Scale codes are unique in the catalogue, which all checks share.
SCALE_CODES = itertools.count(70_001)


def opted_in(node):
    """Returns a node whose commands may name measured items."""
    class Ledger:
        def __getattr__(self, method):
            return functools.partial(getattr(node.ledger, method), metadata=[("estoque-measured", "true")])

    return types.SimpleNamespace(ledger=Ledger())


def with_check_digit(payload):
    return payload + str(-sum(int(digit) * (3, 1)[index % 2] for index, digit in enumerate(reversed(payload))) % 10)


class Counter:
    """A store with 5 kg each of ham at 24.90 and of cheese at 12.90 a kilo, whose scales print weights and prices."""

    def __init__(self, shop):
        self.shop, self.node = shop, opted_in(shop.node)
        self.place = asking.new_location(shop.node, name="Deli", scale_labels="20IIIIIWWWWWC 21IIIIIPPPPPC")
        self.bread = asking.new_item(shop.node, title="Bread", price=180)
        self.codes = {}
        self.gtin = with_check_digit(f"04{random.randrange(10**11):011}")
        self.ham = self._weighed("Smoked ham", 2490, barcodes=[self.gtin])
        self.cheese = self._weighed("Goat cheese", 1290)
        asking.ask(self.node, "Receive", lines=[line(self.bread, self.place, 20), *(line(sku, self.place, 5000) for sku in self.codes)])

    def _weighed(self, title, price, **more):
        code = str(next(SCALE_CODES))
        sku = asking.new_item(self.node, title=title, price=price, unit="kg", decimals=3, tolerance=10, scale_code=code, **more)
        self.codes[sku] = code
        return sku

    def weight_label(self, sku, grams):
        return with_check_digit(f"20{self.codes[sku]}{grams:05}")

    def price_label(self, sku, cents):
        return with_check_digit(f"21{self.codes[sku]}{cents:05}")

    def order(self, grams):
        """Returns the id and the number of a new web order for ham."""
        number = asking.new_name("A")
        order = asking.reserve(self.node, self.ham, self.place, grams).reservation_id
        asking.ask(self.node, "Confirm", reservation_id=order, order_reference=number)
        return order, number

    def read(self, page, path, **parameters):
        """Reads from a node, once the ledger has everything that the till booked."""
        eventually(lambda: page.request.get(f"{page.url}v1/status").json()["outboxDepth"] == 0, 60, "the agent has synced")
        url = f"http://127.0.0.1:{self.shop.node.staff_port}{path}"
        return page.request.get(url, params={**parameters, "measured": "true", "consistency": "linearizable"}).json()

    def on_hand(self, page, sku):
        entries = self.read(page, "/v1/movements", sku=sku, location=self.place)["entries"]
        moves = [move for entry in entries for move in entry["movements"]]
        return sum(move.get("onHand", 0) for move in moves if (move["sku"], move["location"]) == (sku, self.place))


@contextlib.contextmanager
def counter(shop):
    deli = Counter(shop)
    with till_at(shop, deli.place, deli.bread) as page:
        label = deli.weight_label(deli.cheese, 1)
        eventually(lambda: page.request.get(f"{page.url}v1/scans?code={label}").json()["item"], 60, "the till knows the layouts")
        page.locator("#query").fill("")
        yield page, deli


def type_weight(page, text):
    expect(page.get_by_role("dialog").get_by_label("Quantity in kg")).to_be_focused()
    page.get_by_role("dialog").get_by_label("Quantity in kg").fill(text)
    agree(page, "Add")


def press_large_button(page, heading):
    page.keyboard.press("F2")
    expect(page.locator(DONE)).to_contain_text(heading)
    return page.locator(DONE)


@check
def a_deli_counter_sells_refunds_and_hands_over_by_weight_to_the_cent(shop):
    with counter(shop) as (page, deli):
        scanner = Scanner(page)
        # 0.254 kg at 24.90 are 6.3246. The label of 5.00 is for 0.388 kg, which would cost 5.01.
        scanner.read(deli.weight_label(deli.ham, 254), deli.price_label(deli.cheese, 500), deli.bread)
        expect(page.locator(".line-sum")).to_have_text(["€6.32", "€5.00", "€1.80"])
        expect(quantity(page, deli.cheese)).to_have_value("0.388")
        page.locator("#query").fill(deli.ham)
        expect(page.locator(f'.item[data-sku="{deli.ham}"] .item-price')).to_have_text("€24.90/kg")
        page.locator(f'.item[data-sku="{deli.ham}"]').click()
        type_weight(page, "0,3505")
        assert_readable(shop, page, "deli-weight")
        page.get_by_role("dialog").get_by_label("Quantity in kg").fill("0,350")
        agree(page, "Add")
        expect(page.locator(".line-sum")).to_have_text(["€6.32", "€5.00", "€1.80", "€8.72"])
        expect(page.locator("#due")).to_have_text("€21.84")
        assert_readable(shop, page, "deli-sale")
        done = press_large_button(page, "Smoked ham: 4.396 kg on the shelf now")
        receipt = done.locator(".receipt").inner_text()
        page.evaluate("window.print = () => {}")
        page.keyboard.press("F9")
        expect(page.locator("#paper")).to_contain_text("0.604 kg Smoked ham (€24.90/kg) €15.04")
        expect(page.locator("#paper")).to_contain_text("0.388 kg Goat cheese (€12.90/kg) €5.00")

        # 0.100 of 0.604 kg are 2.4901 of the 15.04 that were paid.
        scanner.read(receipt)
        expect(page.locator(f'.line[data-sku="{deli.ham}"]')).to_contain_text("sold: 0.604 kg, returned: 0.000 kg")
        quantity(page, deli.ham).fill("0,1")
        page.keyboard.press("Enter")
        expect(page.locator("#due")).to_have_text("€2.49")
        assert_readable(shop, page, "deli-return")
        press_large_button(page, "Smoked ham: 4.496 kg on the shelf now")

        order, number = deli.order(500)
        card = card_of(page, number)
        expect(card).to_contain_text("Unpaid: €12.45")
        expect(card).to_contain_text("0.500 kg Smoked ham")
        card.get_by_role("button", name="Take payment").click()
        expect(page.locator("#due")).to_have_text("€12.45")
        scanner.read(deli.weight_label(deli.ham, 551))
        expect(page.locator(REFUSED)).to_contain_text("this order has 0.550 kg to hand over")
        scanner.read(deli.weight_label(deli.ham, 520))
        expect(page.locator("#due")).to_have_text("€12.95")
        assert_readable(shop, page, "deli-order")
        press_large_button(page, "Order handed over")

        # 21.84 − 2.49 + 12.95
        expect(takings(page)).to_contain_text("Total €32.30")
        handed = deli.read(page, f"/v1/reservations/{order}")
        assert (handed["state"], handed["lines"][0]["fulfilled"]) == ("FULFILLED", 520), handed
        assert handed["currentTotal"][0]["amount"] == 1295 and not any(due["amount"] for due in handed["amountDue"]), handed
        assert (deli.on_hand(page, deli.ham), deli.on_hand(page, deli.cheese)) == (3976, 4612)

        order, number = deli.order(500)
        asking.ask(deli.node, "MarkPaid", reservation_id=order, payment_reference="pix-1")
        card_of(page, number).get_by_role("button", name="Weigh and hand over").click()
        scanner.read(deli.weight_label(deli.ham, 550))
        page.locator("#do").click()
        expect(page.get_by_role("dialog")).to_contain_text("€1.25 is due")
        page.get_by_role("dialog").get_by_role("button", name="Apply").click()
        expect(page.locator("#due")).to_have_text("€1.25")
        press_large_button(page, "Order handed over")
        [balance] = deli.read(page, f"/v1/reservations/{order}")["balance"]
        assert (balance["paid"], balance["due"], balance["owed"]) == (1370, 0, 0), balance
        assert page.request.get(f"{page.url}v1/status").json()["sinceStart"]["conflicts"] == 0


@check
def the_till_receives_counts_and_ships_weighed_goods(shop):
    with counter(shop) as (page, deli):
        scanner = Scanner(page)
        page.get_by_role("radio", name="Receive").click()
        scanner.read(f"]C101{deli.gtin}3102000125", deli.weight_label(deli.ham, 5))
        expect(quantity(page, deli.ham)).to_have_value("1.255")
        press_large_button(page, "Smoked ham: 6.255 kg on the shelf now")

        page.get_by_role("radio", name="Count").click()
        scanner.read(deli.gtin)
        type_weight(page, "6.2")
        expect(quantity(page, deli.ham).first).to_have_value("6.200")
        assert_readable(shop, page, "deli-count")
        page.keyboard.press("F2")
        expect(page.locator(".differences")).to_contain_text("counted 6.200 kg, expected 6.255 kg, new stock 6.200 kg -0.055 kg")
        page.keyboard.press("F2")
        agree(page, "Adjust stock")
        expect(page.locator(DONE)).to_contain_text("6.200 kg on the shelf now")

        other, transfer = asking.new_location(shop.node), asking.new_name("tr")
        asking.ask(deli.node, "CreateTransfer", transfer_id=transfer, from_location_id=deli.place, to_location_id=other,
                   lines=[{"sku": deli.ham, "quantity": 1500}])
        page.get_by_role("radio", name="Transfers").click()
        page.get_by_role("button", name="Scan to ship").click()
        expect(page.locator(".line")).to_contain_text("1.500 kg to ship")
        scanner.read(deli.weight_label(deli.ham, 1200))
        expect(quantity(page, deli.ham)).to_have_value("1.200")
        page.keyboard.press("F2")
        expect(page.get_by_role("dialog")).to_contain_text("Units left to ship later: 0.300 kg Smoked ham")
        agree(page, "Ship")
        expect(page.locator(DONE)).to_contain_text("5.000 kg on the shelf now")
        assert deli.on_hand(page, deli.ham) == 5000


@check
def the_till_receives_a_weighed_transfer_with_damaged_lost_and_extra_weight(shop):
    with counter(shop) as (page, deli):
        depot, transfer, grams = asking.new_location(shop.node), asking.new_name("tr"), {deli.ham: 1500, deli.cheese: 800}
        asking.ask(deli.node, "Receive", lines=[line(sku, depot, weight) for sku, weight in grams.items()])
        asking.ask(deli.node, "CreateTransfer", transfer_id=transfer, from_location_id=depot, to_location_id=deli.place,
                   lines=[{"sku": sku, "quantity": weight} for sku, weight in grams.items()])
        asking.ask(deli.node, "ShipTransfer", transfer_id=transfer)
        page.get_by_role("radio", name="Transfers").click()
        page.get_by_role("button", name="Scan to receive").click()
        scanner = Scanner(page)
        scanner.read(deli.weight_label(deli.ham, 1200), deli.weight_label(deli.cheese, 825))
        page.keyboard.press("F4")
        scanner.read(deli.gtin)
        type_weight(page, "0,1")
        expect(page.locator(".line-left")).to_have_text(["1.500 kg expected · 0.200 kg missing", "0.800 kg expected · 0.025 kg extra"])
        page.keyboard.press("F2")
        page.get_by_label("0.200 kg missing. How many are lost").fill("0,05")
        agree(page, "Confirm arrival")
        on_shelf = "Smoked ham: 6.300 kg on the shelf now (6.200 kg in stock + 0.100 kg damaged or missing)"
        expect(page.locator(DONE)).to_contain_text(on_shelf)
        expect(page.locator(".waiting li")).to_have_text(["0.150 kg Smoked ham"])
        lines = deli.read(page, f"/v1/transfers/{transfer}")["lines"]
        assert [(one["received"], one["rejected"], one["lost"]) for one in lines] == [(1200, 100, 50), (800, 0, 0)], lines
        assert deli.on_hand(page, deli.cheese) == 5825


@check
def the_till_warns_about_an_expired_date_and_never_links_a_label(shop):
    with counter(shop) as (page, deli):
        scanner = Scanner(page)
        scanner.read(with_check_digit("209999900350"))
        expect(page.locator(REFUSED)).to_contain_text("No product has the scale code 99999")
        scanner.read(with_check_digit("290004200350"))
        expect(page.locator(REFUSED)).to_contain_text("this store has no layout for it")
        expect(page.locator(".offer")).to_have_count(0)
        unknown = with_check_digit(f"05{random.randrange(10**11):011}")
        scanner.read(f"01{unknown}10LOT1")
        expect(page.locator(REFUSED)).to_contain_text(f"No product has the code {unknown[1:]}.")

        expired = f"]d201{deli.gtin}10LOT1\x1d172002003103000200"
        for answer, lines in (("Cancel", 0), ("Add anyway", 1)):
            scanner.read(expired)
            expect(page.get_by_role("dialog")).to_contain_text("Smoked ham expired on 29 February 2020")
            assert_readable(shop, page, "deli-expired")
            agree(page, answer)
            expect(page.locator(".line")).to_have_count(lines)
        scanner.read(f"https://shop.example/01/{deli.gtin}?17=601231&3103=000100")
        expect(page.locator(".line-sum")).to_have_text(["€4.98", "€2.49"])


@check
def the_till_lists_a_product_once_and_sells_the_chosen_variant(shop):
    place, product = asking.new_location(shop.node), asking.new_name("shirt")
    shirts = {size: asking.new_item(shop.node, title="Linen shirt", price=price, product=product, product_title="Linen shirt",
                                    options=[{"name": "Size", "value": size}])
              for size, price in (("S", 3900), ("M", 3900), ("XL", 4200))}
    socks = asking.new_item(shop.node, title="Socks")
    asking.ask(shop.node, "Receive", lines=[line(socks, place, 20), line(shirts["M"], place, 2), line(shirts["XL"], place, 9)])
    with till_at(shop, place, socks) as page:
        page.locator("#query").fill("linen shirt")
        card = page.locator(".product", has=page.locator(f'[data-sku="{shirts["M"]}"]'))
        expect(card.locator(".variant")).to_have_text(["S €39.00 0 in stock", "M €39.00 2 in stock", "XL €42.00 9 in stock"])
        card.get_by_role("button", name="XL").click()
        expect(page.locator(".line-title")).to_have_text("Linen shirt · XL")
        assert_readable(shop, page, "variants")
        press_large_button(page, "Linen shirt · XL: 8 on the shelf now")
