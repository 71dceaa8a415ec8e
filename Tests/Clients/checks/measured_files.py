"""Goods by weight and variants travel through files, with a real node and the real program."""
import csv
import datetime
import decimal

import openpyxl

from checks.backup import run
from checks.measured import deli, make_documents, open_deli, table
from checks.harness import check
from checks.workbooks import saved


def rows(path):
    with path.open(encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))


@check
def exports_state_weights_as_decimals_and_come_back_unchanged(cluster):
    with cluster.alone("weighed-exports") as node:
        do = deli(cluster, node)
        file = node.directory / "export.csv"

        def exported(kind):
            do(f"export {kind} {file}")
            return rows(file)

        do("location upsert depot --name Depot")
        do("item upsert tea --title Tea")
        do("stock receive tea@depot=1")
        assert all("unit" not in exported(kind)[0] for kind in ("items", "stock", "journal"))

        open_deli(do)
        make_documents(do)
        do("item upsert tee-s --title Tee --product tee --product-title Tees --option Size=S")
        for kind in ("items", "locations", "offers", "reservations"):
            for name in (file, file.with_suffix(".xlsx")):
                do(f"export {kind} {name}")
                lines = do(f"import {kind} {name}")["lines"]
                assert lines["alreadyThere"] == lines["read"] > 0, (name, kind, lines)
        assert {(row["requested"], row["unit"]) for row in exported("reservations")} == {("1", ""), ("0.500", "kg"), ("0.250", "kg")}
        moved = sum(decimal.Decimal(row["on_hand"]) for row in exported("journal") if row["unit"] == "kg")
        stock = exported("stock")
        assert [row["book"] for row in stock if (row["sku"], row["location"]) == ("cheese", "shop")] == [str(moved)] == ["8.700"]

        sheet = file.with_suffix(".xlsx")
        do(f"export stock {sheet} --at shop")
        header, cheese, _ = openpyxl.load_workbook(sheet).active.values
        cheese = dict(zip(header, cheese, strict=True))
        assert (cheese["book"], cheese["unit"]) == (8.7, "kg"), cheese
        saved(sheet, header, list({**cheese, "counted": 8.125}.values()))
        assert "-0.575 kg" in table(cluster, node, f"import stock {sheet} --dry-run")
        do(f"import stock {sheet}")
        assert do("stock get cheese shop")["level"]["onHand"] == "8.125"

        file.write_text("sku,location,quantity\ncheese,shop,8.625\ntea,shop,30\n")
        now = datetime.datetime.now(datetime.UTC).isoformat()
        over = do(f"compare {file} --on-hand --as-of {now}")["total"]["overstated"]
        assert (over["units"], over["measured"]) == (11, [{"unit": "kg", "decimals": 3, "quantity": "0.500"}]), over
        assert over["value"][0]["amount"] == 11 * 250 + 2200 // 2, over

        stock = exported("stock")
        node.process.kill()
        node.process.wait()
        run(cluster, "export", "stock", file, "--data", node.directory / node.name)
        assert rows(file) == stock


@check
def a_refused_weight_is_fixed_in_its_copy_and_imported(cluster):
    with cluster.alone("weighed-imports") as node:
        do = deli(cluster, node)
        open_deli(do)
        file, refused = node.directory / "delivery.csv", node.directory / "refused.csv"
        file.write_text("sku;loja;entrada;nf\ncheese;shop;1,250;N1\ntea;shop;2;N1\n")
        assert "is in kg" in do(f"import stock {file}")["understood"]
        file.write_text("sku,location,receive,document\ncheese,shop,2.1255,N2\n")
        assert "at most 3 decimal places" in do(f"import stock {file} --mend {refused}", code=1)
        refused.write_text(refused.read_text().replace("2.1255", "2.125"))
        do(f"import stock {refused}")
        assert do("stock get cheese shop")["level"]["onHand"] == "13.375"
