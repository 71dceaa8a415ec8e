"""Barcodes as scanners send them, and weighed goods, through the API of a store's agent."""
import concurrent.futures
import contextlib
import http.client
import json
import random
import urllib.parse
from decimal import Decimal

import biip

from checks.apart import apart
from checks.asking import new_id, new_item, new_location, new_name
from checks.http_reads import http_ask
from checks.harness import check, eventually
from checks.store_agent import StoreAgent

SCALE_CODE = "4217"
#: The number of connections that scan at once.
TILLS = 20
#: Layouts that some country has standardized, so that biip knows them too.
LAYOUTS = {"21IIIIPPPPPPC": "dk", "27IIIIIWWWWWC": "dk", "23IIIIIIWWWWC": "fi", "22IIIIXPPPPPC": "de", "28IIIIXWWWWWC": "de"}
UNITS = {"310": "kg", "311": "m", "314": "m2", "315": "l", "320": "lb"}


def with_check_digit(payload):
    return payload + str(-sum(int(digit) * (3, 1)[index % 2] for index, digit in enumerate(reversed(payload))) % 10)


class Codes:
    """Generates barcodes of each kind, with the country whose rules apply to them, if any."""

    def __init__(self, seed):
        self.random = random.Random(seed)

    def digits(self, count):
        return "".join(self.random.choices("0123456789", k=count))

    def linear(self):
        """An EAN, a UPC-A or a GTIN-14, of which one in five has a random check digit."""
        length = self.random.choice((8, 12, 13, 14))
        # Eight digits that begin with 0 or 1 may be a UPC-E, and 14 digits may be a UPC-A with an add-on.
        payload = self.random.choice("345678") + self.digits(length - 2)
        is_damaged = length < 14 and self.random.random() < 0.2
        return payload + self.digits(1) if is_damaged else with_check_digit(payload), None

    def short(self):
        """A UPC-E, with or without its number system and its check digit."""
        seven = self.random.choice("01") + self.digits(6)
        return self.random.choice((seven[1:], seven, seven + str(biip.parse(seven).upc.check_digit))), None

    def label(self):
        mask = self.random.choice(list(LAYOUTS))
        item = iter(SCALE_CODE.zfill(mask.count("I")))
        digits = [next(item) if letter == "I" else letter if letter.isdigit() else self.digits(1) for letter in mask[:-2]]
        return with_check_digit("".join(digits) + self.random.choice("123456789")), LAYOUTS[mask]

    def date(self):
        return f"{self.random.randint(20, 45)}{self.random.randint(1, 12):02}{self.random.randint(0, 28):02}"

    def fields(self, key):
        """Returns a GTIN's field, and some others in any order."""
        text = "".join(self.random.choices("ABCxyz0123456789-", k=self.random.randint(1, 20)))
        others = [("10", text), ("21", text[::-1]), ("11", self.date()), ("15", self.date()), ("17", self.date()),
                  ("30" if key == "01" else "37", str(self.random.randrange(10 ** self.random.randint(1, 8)))),
                  (f"{self.random.choice(list(UNITS))}{self.random.randint(0, 5)}", self.digits(6)),
                  ("3922", self.digits(4)), ("400", text)]
        return [(key, with_check_digit(self.digits(13))), *self.random.sample(others, self.random.randint(0, 5))]

    def elements(self):
        """A GS1-128 or a DataMatrix."""
        fields = self.fields(self.random.choice(("01", "01", "02")))
        self.random.shuffle(fields)
        text = "".join(name + value + ("\x1d" if name in ("10", "21", "30", "37", "3922", "400") else "") for name, value in fields)
        return self.random.choice(("", "]C1", "]d2")) + text.rstrip("\x1d"), None

    def link(self):
        """A Digital Link."""
        fields = dict(self.fields("01"))
        path = "".join(f"/{name}/{fields.pop(name)}" for name in ("01", "10", "21") if name in fields)
        return f"https://shop.example{self.random.choice(('', '/p'))}{path}{'?' * bool(fields)}{urllib.parse.urlencode(fields)}", None

    def any(self):
        return self.random.choice((self.linear, self.short, self.label, self.elements, self.elements, self.link))()


def read_by_biip(code, country):
    """Returns what biip finds in a code, under the names of the till's API."""
    result = biip.parse(code, config=biip.ParseConfig(rcn_region=country, rcn_verify_variable_measure=False))
    message = result.gs1_digital_link_uri or result.gs1_message
    # Plain digits can look like a message too, but then it has no GTIN.
    fields = {field.ai.ai: field for field in message.element_strings} if message else {}
    key = fields.get("01") or fields.get("02")
    if not key:
        gtin = biip.parse(result.upc.as_upc_a()).gtin if result.upc else result.gtin
        found = {"gtin": gtin.as_gtin_14()} if gtin else {}
        if country:
            found.update({"weight": gtin.weight or result.gtin.weight, "price": result.gtin.price})
        return {name: value for name, value in found.items() if value is not None}
    found = {"gtin": key.gtin.as_gtin_14()}
    for name, field in sorted(fields.items()):
        if name in ("15", "17"):
            found["expiry"] = field.date.isoformat()
        elif name in ("30", "37"):
            found["count"] = int(field.value)
        elif name[:3] in UNITS:
            found["netAmount"] = (field.decimal, UNITS[name[:3]])
    return found


def read_by_agent(connection, code):
    connection.request("GET", f"/v1/scans?code={urllib.parse.quote(code, safe='')}")
    scan = json.load(connection.getresponse())
    found = {name: scan[name] for name in ("gtin", "count", "expiry") if name in scan}
    if amount := scan.get("netAmount"):
        found["netAmount"] = (Decimal(amount["quantity"]).scaleb(-amount["decimals"]), amount["unit"])
    if "total" in scan:
        found["price"] = Decimal(scan["total"]).scaleb(-2)
    elif "scaleCode" in scan:
        found["weight"] = Decimal(scan["quantity"]).scaleb(-3)
    return found


@contextlib.contextmanager
def deli(cluster):
    """Runs the agent of a store with scales, once it knows their layouts and ham at 24.90 a kilo."""
    node = cluster.nodes[0]
    ham = new_item(node, title="Ham", price=2490, unit="kg", decimals=3, scale_code=SCALE_CODE)
    with StoreAgent(cluster, new_location(node, scale_labels=" ".join(LAYOUTS))) as agent:
        label = with_check_digit(f"27{SCALE_CODE:0>5}00350")
        eventually(lambda: http_ask(agent, f"/v1/scans?code={label}").json["item"], 120, "the agent reads the label")
        yield agent, ham, label


def post(agent, path, **body):
    return http_ask(agent, path, "POST", json.dumps(body), {"content-type": "application/json", "idempotency-key": new_id()}, timeout=30)


@check
def the_agent_and_biip_agree_on_10000_generated_barcodes(cluster):
    generator = Codes(seed=84)
    codes = [generator.any() for _ in range(10_000)]
    expected = [read_by_biip(code, country) for code, country in codes]
    assert set().union(*expected) == {"gtin", "count", "expiry", "netAmount", "weight", "price"}
    with apart(cluster) as own, deli(own) as (agent, _, _), concurrent.futures.ThreadPoolExecutor(TILLS) as pool:
        def compare(first):
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", agent.http_port, timeout=30)) as connection:
                for (code, _), wanted in zip(codes[first::TILLS], expected[first::TILLS], strict=True):
                    found = read_by_agent(connection, code)
                    assert found == wanted, (code, found, wanted)

        list(pool.map(compare, range(TILLS)))


@check
def a_node_finds_an_item_by_any_form_of_its_barcode(cluster):
    with apart(cluster) as own:
        node = own.nodes[0]
        gum, book = new_item(node, barcodes=["042100005264"]), new_item(node, barcodes=["978-0-306-40615-7"])

        def search(code):
            return [item["sku"] for item in http_ask(node, f"/v1/items?q={urllib.parse.quote(code, safe='')}").json["items"]]

        eventually(lambda: search("978-0-306-40615-7") == [book], 30, "the search has both items")
        for code, sku in [("04252614", gum), ("(01) 00042100005264 (10) A1", gum), ("https://shop.example/01/042100005264", gum),
                          ("0306406152", book), ("ISBN 0-306-40615-2", book), ("978030640615751299", book)]:
            assert search(code) == [sku], code


@check
def till_software_sells_weighed_goods(cluster):
    with apart(cluster) as own, deli(own) as (agent, ham, label):
        lines = [{"sku": ham, "quantity": 1250}]
        assert http_ask(agent, f"/v1/items/{ham}").json["unit"] == "kg"
        assert [item["sku"] for item in http_ask(agent, f"/v1/items?q={ham}").json["items"]] == [ham]
        assert http_ask(agent, f"/v1/items/{label}?measured=true").status == 404
        assert post(agent, "/v1/codes?measured=true", sku=ham, code=label).status == 400

        assert post(agent, "/v1/receipts?measured=true", lines=lines).status == 200
        short = post(agent, "/v1/sales?measured=true", lines=[{"sku": ham, "quantity": 1251}]).json
        assert (short["lines"][0]["available"], short["lines"][0]["decimals"]) == (1250, 3), short
        sale = new_name("sale")
        sold, = post(agent, "/v1/sales", sale=sale, lines=[{"sku": ham, "quantity": 350}]).json["lines"]
        assert [sold[name] for name in ("quantity", "unit", "decimals", "total", "onHand")] == [350, "kg", 3, 872, 900], sold
        assert http_ask(agent, f"/v1/sales/{sale}").json["lines"][0]["total"] == 872
        assert http_ask(agent, f"/v1/sales/{sale}?measured=true").json["lines"][0]["total"] == 872
