"""The connector's feeds, and the comparison with an old system's export."""
import base64
import csv
import datetime
import json

from checks.connector import Connector, chain
from checks.harness import check


@check
def the_feeds_list_uncapped_stock_and_own_prices_for_callers_with_a_role(cluster):
    with chain(cluster, "feeds", "--access", "roles") as ledger:
        long_sku = "x" * 51
        ledger.load("items", f'sku,title,price,currency\n{long_sku},Long,1.00,EUR\n"12""-pan",Pan,,\n')
        ledger.load("stock", f'sku,location,receive,document\n{long_sku},north,1,more\n"12""-pan",south,3,more\n')
        ledger.load("offers", "sku,location,price,currency\nlamp,south,27.00,EUR\n")
        ledger.run("stock", "sell", "tea@north=4")
        ledger.run("access", "grant", "anonymous", "--role", "channel")
        reader = ledger.run("access", "grant", "google", "--role", "reader", "--token")["token"]
        ledger.file("own.token", ledger.run("access", "grant", "connect", "--role", "operator", "--token")["token"])
        top = 'feeds = true\nhostNames = ["feeds.example"]'
        with Connector(ledger, "connector", top=top, cluster='tokenFile = "own.token"') as connector:
            assert connector.get("/feeds/stock.jsonl")[0] == 401
            assert [connector.get("/metrics", {"Host": host})[0] for host in ("other.example", "feeds.example")] == [403, 200]
            assert connector.get("/feeds/stock.jsonl", {"Authorization": "Bearer " + "0" * 32})[0] == 401
            _, text = connector.get("/feeds/stock.jsonl", {"Authorization": f"Bearer {reader}"})
            stock = {(row["sku"], row["location"]): row["available"] for row in map(json.loads, text.splitlines())}
            assert (stock["lamp", "north"], stock["cup", "depot"], stock[long_sku, "north"]) == (500, 9, 1), stock

            password = base64.b64encode(f"merchant:{reader}".encode()).decode()
            _, text = connector.get("/feeds/local-inventory.tsv", {"Authorization": f"Basic {password}"})
            assert list(csv.reader(text.splitlines(), delimiter="\t")) == [
                ["store_code", "id", "availability", "quantity", "price"],
                ["north", "lamp", "in_stock", "500", "25.00 EUR"],
                ["south", "lamp", "limited_availability", "2", "27.00 EUR"],
                ["north", "tea", "out_of_stock", "0", "4.50 EUR"],
                ["south", '12"-pan', "in_stock", "3", ""]], text
            connector.run("feed", "local-inventory", ledger.directory / "inventory.tsv")
            assert (ledger.directory / "inventory.tsv").read_text() == text
            assert "another connector uses" in connector.run("run", code=1)


@check
def compare_reports_what_an_old_system_overstated_and_hid_at_that_time(cluster):
    with chain(cluster, "compare") as ledger:
        ledger.load("offers", "sku,location,price,currency\nlamp,south,27.00,EUR\n")
        ledger.run("stock", "sell", "lamp@south=2")
        then = datetime.datetime.now(datetime.UTC).isoformat()
        ledger.run("stock", "sell", "lamp@north=100")
        export = "Código;Loja;Saldo\nlamp;North shop;500\nlamp;south;3\ncup;north;-2\nkettle;north;7\n"
        details = ledger.directory / "details.csv"
        report = ledger.run("compare", ledger.file("old.csv", export), "--as-of", then, "--details", details)

        def side(items, units, cents):
            value = [{"amount": cents, "currency": "EUR"}] * items
            return {"items": items, "units": units, "value": value, "wrongAvailability": items}

        assert report["stores"] == [{"location": "north", "items": 3, "overstated": side(0, 0, 0), "hidden": side(1, 4, 1800)},
                                    {"location": "south", "items": 1, "overstated": side(1, 3, 8100), "hidden": side(0, 0, 0)}], report
        assert report["unknownSKUs"] == ["kettle"]
        assert details.read_text(encoding="utf-8-sig").splitlines()[1:] == ["lamp,south,3,0,3,27.00,EUR", "tea,north,0,4,-4,4.50,EUR"]

        messy = ledger.file("messy.csv", export + "tea;west;1\ntea;north;many\n")
        refused = ledger.try_to_run("compare", messy, "--as-of", then)
        assert refused.returncode == 1 and "line 6: the ledger has no location west\nline 7" in refused.stderr, refused
        assert ledger.run("compare", messy, "--as-of", then, "--accept-refused")["total"] == report["total"]
