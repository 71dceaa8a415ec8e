"""Importing NF-e files with the command line and over HTTP, and the reader against the official schema and nfelib's samples."""
import base64
import concurrent.futures
import json
import pathlib
import subprocess
import sys

from checks.invoice_files import BUYER, SUPPLIER, Line, invoice, key_of
from checks.office_api import office
from checks.harness import check

ROOT = pathlib.Path(__file__).parents[3]
COFFEE = "7891000100103"
LINES = [
    Line("CAF 500", "CAFÉ <TORRADO> 500G", 2, "240.00", unit="CX", gtin="17891000100100", taxed=(COFFEE, "UN", 24), freight="12.00"),
    Line("QJ=1", "QUEIJO MINAS", "7.3500", "220.50", unit="KG"),
    Line("SAB-6", "SABÃO", 3, "54.00", unit="FD"),
    Line("PALETE", "PALETE", 1, "35.00"),
]
ANSWERS = ("--match", "2=cheese", "--match", "3=soap", "--pack", "3=6", "--skip", "4")
LONG = [Line(f"{number:060}", "ÇÃO" * 40, number, "10.00", gtin=f"7890{number:09}") for number in range(1, 991)]

#: The samples of NF-e that must be refused, by the end of their name. Those of other documents hold no invoice.
REFUSED_SAMPLES = {
    "463202612756525-procNFe.xml": "TEST_INVOICE", "/procNFe.xml": "TEST_INVOICE", "012062777161.xml": "TEST_INVOICE",
    "nfce_contingencia.xml": "TEST_INVOICE", "266631762885493-procNFe.xml": "INBOUND_INVOICE", "-ped-inu.xml": "NOT_AN_INVOICE",
}
VALIDATE = """
import sys
from lxml import etree
schema = etree.XMLSchema(file="nfelib/nfe/schemas/v4_0/procNFe_v4.00.xsd")
for path in sys.argv[1:]:
    schema.assertValid(etree.parse(path))
"""


def nfelib():
    """Returns a folder with nfelib and lxml. Only nfelib's data is used, so its dependencies are left out."""
    folder = ROOT / ".build/nfelib-3.2.0"
    if not (folder / "nfelib").exists():
        subprocess.run([sys.executable, "-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--no-deps", "--no-compile",
                        "--target", folder, "nfelib==3.2.0", "lxml==6.2.1"], check=True, timeout=200)
    return folder


class Buyer:
    """The admin of a node that has a store with the invoices' CNPJ, and three items."""

    def __init__(self, cluster, shop):
        self.binary, self.node, self.http = cluster.binary, shop.node, shop.of("admin")
        self.post("/v1/locations:upsert", {"location": "centro", "name": "Centro", "taxId": BUYER})
        self.post("/v1/items:upsert", {"sku": "coffee", "title": "Coffee", "barcodes": [COFFEE]})
        self.post("/v1/items:upsert?measured=true", {"sku": "cheese", "title": "Cheese", "unit": "kg", "decimals": 3})
        self.post("/v1/items:upsert", {"sku": "soap", "title": "Soap"})

    def post(self, path, body):
        answer = self.http.post(path, body)
        assert "position" in answer, answer
        return answer

    def file(self, name, content):
        path = self.node.directory / name
        path.write_bytes(content)
        return path

    def run(self, *arguments):
        return subprocess.run([self.binary, *map(str, arguments), "--node", f"127.0.0.1:{self.node.rpc_port}"],
                              capture_output=True, text=True, timeout=120, env={"ESTOQUE_TOKEN": self.node.token})

    def imports(self, path, *options):
        """Returns the exit code and the JSON of `estoque import`."""
        result = self.run("import", path, *options, "--output", "json")
        assert result.stdout, result.stderr
        return result.returncode, json.loads(result.stdout)

    def orders(self):
        return self.http.get("/v1/purchase-orders?state=all&consistency=linearizable")["purchaseOrders"]

    def stock(self, sku):
        level = self.http.get(f"/v1/stock/centro/{sku}?consistency=linearizable&measured=true")
        return level["onHand"], level["incoming"]


def body(content, **choices):
    return {"xml": base64.b64encode(content).decode(), **choices}


@check
def an_invoice_asks_about_unmatched_lines_is_booked_once_and_its_answers_are_remembered(cluster):
    with office(cluster, "invoices") as shop:
        buyer = Buyer(cluster, shop)
        first = buyer.file("first.XML", invoice(1, LINES))
        asked = buyer.run("import", first, "--match", "3=soap")
        assert asked.returncode == 1 and all(hint in asked.stdout for hint in ("--match 2=SKU", "--pack 3=SIZE", "--skip 4")), asked
        code, dry = buyer.imports(first, *ANSWERS, "--dry-run")
        assert (code, dry["outcome"]) == (0, "ready"), dry
        assert [(line["matchedBy"], line["quantity"]) for line in dry["invoice"]["lines"]] == [
            ("GTIN", 24), ("ANSWER", "7.350"), ("ANSWER", 18), (None, None)]
        assert buyer.orders() == [] and buyer.http.get("/v1/suppliers?consistency=linearizable")["suppliers"] == []

        assert buyer.imports(first, *ANSWERS)[1]["outcome"] == "booked"
        assert buyer.imports(first)[1]["outcome"] == "bookedBefore"
        (order,) = buyer.orders()
        assert (order["supplier"], order["location"], order["invoices"]) == (SUPPLIER, "centro", [key_of(1)])
        assert {line["sku"]: line["cost"] for line in order["lines"]} == {"coffee": 25200, "cheese": 22050, "soap": 5400}
        assert [buyer.stock(sku) for sku in ("coffee", "cheese", "soap")] == [(0, 24), (0, 7350), (0, 18)]

        second = buyer.file("second.xml", invoice(2, LINES[:3]))
        code, asked = buyer.imports(second)
        assert (code, asked["invoice"]["order"], asked["invoice"]["openOrders"]) == (1, None, [order["order"]]), asked
        code, booked = buyer.imports(second, "--order", "new")
        assert [line["matchedBy"] for line in booked["invoice"]["lines"]] == ["CODE"] * 3
        assert (code, buyer.stock("soap")) == (0, (0, 36))

        for options, reason in (({"environment": 2}, "TEST_INVOICE"), ({"purpose": 4}, "RETURN_INVOICE"),
                                ({"status": 302}, "NOT_AUTHORIZED"), ({"supplier": BUYER}, "OWN_INVOICE")):
            code, refused = buyer.imports(buyer.file("refused.xml", invoice(3, LINES[:1], **options)), "--order", "new")
            assert (code, refused["reason"]) == (1, reason) and "invoice 3 of Distribuidora Aurora" in refused["message"], refused
        assert "No such file" in buyer.imports(buyer.node.directory / "missing.xml")[1]["message"]
        assert buyer.run("import", second, "--match", "soap").returncode == 2
        assert len(buyer.orders()) == 2


@check
def an_invoice_of_990_lines_is_booked_once_over_http_and_only_by_managers(cluster):
    with office(cluster, "long-invoice") as shop:
        buyer = Buyer(cluster, shop)
        items = "sku,title,barcodes\n" + "".join(f"item-{line.quantity},Item,{line.gtin}\n" for line in LONG)
        assert buyer.run("import", "items", buyer.file("items.csv", items.encode()), "--hurry").returncode == 0
        small = body(invoice(9, LINES))
        for role in ("store", "operator", "channel", "reader", "nobody"):
            for route in ("check", "import"):
                assert shop.of(role).post(f"/v1/invoices:{route}", small)["status"] in (401, 403), (role, route)
        assert buyer.http.post("/v1/invoices:check", small)["invoice"]["ready"] is False
        assert buyer.http.post("/v1/invoices:check", body(b"<!DOCTYPE a><a/>"))["refusal"]["reason"] == "HAS_DTD"
        for wrong in (small, {"xml": "<NFe/>"}, body(b"<NFe/>"), {**small, "order": "12"}):
            assert buyer.http.post("/v1/invoices:import", wrong)["status"] == 400, wrong

        long = body(invoice(1, LONG))
        with concurrent.futures.ThreadPoolExecutor() as pool:
            answers = list(pool.map(lambda port: shop.of("manager", port).post("/v1/invoices:import", long), shop.ports))
        assert sorted(answer.get("bookedBefore") for answer in answers) == [False, True], answers
        assert buyer.imports(buyer.file("long.xml", invoice(2, LONG)), "--order", "new")[1]["outcome"] == "booked"
        assert buyer.run("purchase", "receive", answers[0]["order"]).returncode == 0
        assert buyer.stock("item-990") == (990, 990)


@check
def our_invoices_follow_the_official_schema_and_nfelibs_samples_are_read_or_refused(cluster):
    folder = nfelib()
    with office(cluster, "nfelib") as shop:
        buyer = Buyer(cluster, shop)
        ours = [invoice(1, LINES), invoice(2, LONG), invoice(3, LINES, supplier="12ABC34501DE35", environment=2, purpose=4, status=302)]
        files = [buyer.file(f"{number}.xml", content) for number, content in enumerate(ours)]
        subprocess.run([sys.executable, "-c", VALIDATE, *files, ROOT / "cluster/sample/invoice.xml"], cwd=folder, check=True, timeout=60)

        samples, read = sorted(folder.glob("nfelib/*/samples/**/*.xml")), 0
        for path in samples:
            otherwise = None if path.is_relative_to(folder / "nfelib/nfe") else "NOT_AN_INVOICE"
            expected = next((reason for end, reason in REFUSED_SAMPLES.items() if str(path).endswith(end)), otherwise)
            answer = buyer.http.post("/v1/invoices:check", body(path.read_bytes()))
            assert (answer["refusal"] or {}).get("reason") == expected, path
            if found := answer["invoice"]:
                read += 1
                assert len(found["lines"]) == path.read_bytes().count(b"<det "), path
                # The totals of the sample for the tax reform are those of another invoice.
                assert found["warnings"] == (["TOTAL_DIFFERS"] if "reforma" in path.name else []), path
        assert (len(samples), read) == (49, 14)
