"""Invoices that are no plain purchase, that follow their goods, or that were booked wrongly, against the ledger's real memory."""
from checks.harness import check
from checks.invoice_files import SUPPLIER, Line, cancelled, invoice, key_of
from checks.invoices import COFFEE, Buyer, body
from checks.office_api import office


def load(buyer: Buyer, content: bytes, *options: str) -> dict:
    """Returns the JSON of `estoque import invoice`."""
    return buyer.imports(buyer.file("invoice.xml", content), *options)[1]


def must(buyer: Buyer, command: str) -> str:
    result = buyer.run(*command.split())
    assert result.returncode == 0, result
    return result.stdout


def value(buyer: Buyer, sku: str) -> int:
    rows = buyer.http.get("/v1/reports/stock-value?by=product&consistency=linearizable")["rows"]
    return next(row["value"] for row in rows if row["sku"] == sku)


@check
def an_invoice_asks_once_about_evidence_that_disagrees_and_reads_each_cfop(cluster):
    with office(cluster, "invoice-evidence") as shop:
        buyer = Buyer(cluster, shop)
        for sku in ("cups", "honey", "propolis"):
            buyer.post("/v1/items:upsert", {"sku": sku, "title": sku})

        def lines(cups: int) -> list[Line]:
            return [Line("C200", "COPO PCT", 10, "40.00", unit="PCT", taxed=("SEM GTIN", "UN", cups)),
                    Line("CFOP5102", "MEL", 6, "120.00"), Line("CFOP5102", "PROPOLIS", 5, "40.00")]
        answers = ("--match", "1=cups", "--pack", "1=1", "--match", "2=honey", "--match", "3=propolis")
        assert load(buyer, invoice(1, lines(500)), *answers)["outcome"] == "booked"
        assert load(buyer, invoice(2, lines(500)), "--order", "new")["outcome"] == "booked"
        assert [buyer.stock(sku)[1] for sku in ("cups", "honey", "propolis")] == [20, 12, 10]
        changed = buyer.file("3.xml", invoice(3, [lines(1000)[0], Line("CFOP5102", "VELA", 1, "9.00")]))
        asked = buyer.run("import", changed, "--order", "new")
        assert "(the taxed quantity, 1000 UN, says 100; an earlier invoice says 1)" in asked.stdout, asked
        assert asked.returncode == 1 and "Line 2 matches no item" in asked.stdout, asked

        def coffee(cfop: int, count: int = 100, price: str = "1500.00") -> Line:
            return Line("CF", "CAFE", count, price, gtin=COFFEE, cfop=cfop)
        bill = buyer.run("import", buyer.file("4.xml", invoice(4, [coffee(5922)])))
        assert bill.returncode == 1 and "CFOP 5922 is a bill for goods that come with another invoice" in bill.stdout, bill
        goods = invoice(5, [coffee(5117), coffee(5910, 10, "0.10"), Line("CX", "CAIXA", 5, "50.00", cfop=5920), coffee(5949, 1, "15.00")])
        review = buyer.http.post("/v1/invoices:check", body(goods, order="new"))["invoice"]
        assert [(line["operation"], line["skipped"], line["cost"], line["questions"]) for line in review["lines"]] == [
            ("SALE", False, 150000, []), ("BONUS", False, 0, []), ("PACKAGING", True, 5000, []), ("OTHER", False, 1500, ["OPERATION"])]
        buyer.post("/v1/invoices:import", body(goods, order="new", answers=[{"line": 4, "as": "bonus"}]))
        assert buyer.stock("coffee") == (0, 111)
        assert "1500.00 BRL" in must(buyer, f"purchase create coffee=100 --from {SUPPLIER} --to centro")


@check
def an_invoice_that_follows_its_goods_corrects_their_cost_and_a_wrong_one_is_booked_again(cluster):
    with office(cluster, "invoice-undo") as shop:
        buyer = Buyer(cluster, shop)
        must(buyer, f"supplier set aurora --name Aurora --currency BRL --tax-id {SUPPLIER}")
        must(buyer, "supplier item aurora coffee --code CF --pack 12 --cost 100.00")
        for command in ("create coffee=24 --from aurora --to centro", "place PO1", "receive PO1"):
            must(buyer, f"purchase {command}")
        late = invoice(1, [Line("CF", "CAFE", 2, "252.00", unit="CX")])
        asked = load(buyer, late)
        assert (asked["outcome"], asked["invoice"]["arrivedOrders"]) == ("needsAnswers", ["PO1"]), asked
        assert load(buyer, late, "--order", "PO1")["outcome"] == "booked"
        assert (buyer.stock("coffee"), value(buyer, "coffee")) == ((24, 0), 25200)

        must(buyer, "stock receive soap@centro=10")
        soap = [Line("SAB", "SABAO", 10, "30.00")]
        (delivery,) = load(buyer, invoice(2, soap), "--match", "1=soap")["invoice"]["deliveries"]
        review = buyer.http.post("/v1/invoices:check", body(invoice(2, soap), answers=[{"line": 1, "sku": "soap"}]))["invoice"]
        assert (review["ready"], [found["entry"] for found in review["deliveries"]]) == (False, [delivery["entry"]]), review
        assert load(buyer, invoice(2, soap), "--match", "1=soap", "--delivery", delivery["entry"])["outcome"] == "booked"
        assert (buyer.stock("soap"), value(buyer, "soap")) == ((10, 0), 3000)
        assert load(buyer, invoice(3, soap), "--dry-run")["outcome"] == "ready"

        mistaken = [Line("NEW", "CAFE NOVO", 5, "50.00")]
        order = load(buyer, invoice(4, mistaken), "--match", "1=soap")["invoice"]["bookedTo"]
        must(buyer, f"purchase cancel {order}")
        dropped = load(buyer, invoice(4, mistaken))
        assert (dropped["outcome"], dropped["invoice"]["canBookAgain"]) == ("bookedBefore", True), dropped
        assert load(buyer, invoice(4, mistaken), "--match", "1=coffee")["outcome"] == "booked"
        assert (buyer.stock("soap"), buyer.stock("coffee")) == ((10, 0), (24, 5))

        assert load(buyer, cancelled(5, soap))["reason"] == "CANCELLED_INVOICE"
        refused = load(buyer, cancelled(4, mistaken))
        assert refused["reason"] == "CANCELLED_AFTER_BOOKING" and key_of(4) in refused["message"], refused
        must(buyer, refused["message"].partition("run: estoque ")[2])
        assert buyer.stock("coffee") == (24, 0)
        assert load(buyer, cancelled(4, mistaken))["reason"] == "CANCELLED_INVOICE"
        assert load(buyer, invoice(4, mistaken))["invoice"]["lines"][0]["questions"] == ["NO_ITEM"]
        assert load(buyer, invoice(4, mistaken), "--match", "1=coffee")["outcome"] == "booked"
