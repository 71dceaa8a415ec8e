"""Zeros, fractions of a cent and currencies in files, and files that meet a renamed item or a reversed delivery."""
import csv
import datetime

from checks.harness import check
from checks.purchasing_files import chain_of


@check
def a_zero_in_a_file_sets_and_erases_nothing_and_is_reported(cluster):
    with chain_of(cluster, "zero-files") as chain:
        def zeros(kind, file, *options):
            result = chain.imports(kind, file, *options)
            assert "1 line has a cost or price of 0" in chain.report["understood"], chain.report
            return result

        chain.run("stock", "receive", "tea@centro=10", "mug@centro=10")
        assert zeros("opening-costs", "Código (SKU);Preço de custo\ntea;0\nmug;4,50\n", "--currency", "BRL") == (1, 0, {})
        assert chain.imports("opening-costs", "sku,unit_cost\ntea,3.00\n") == (1, 0, {})
        assert zeros("stock", "sku,location,receive,unit_cost,document\ntea,centro,10,0.00,n1\n") == (1, 0, {})
        assert chain.values() == {("tea", "centro"): 6000, ("mug", "centro"): 4500}

        chain.imports("suppliers", "supplier,name,currency\nleaf,Leaf,BRL\n")
        chain.imports("supplier-items", "supplier,sku,cost\nleaf,tea,2.00\n")
        assert zeros("supplier-items", "supplier,sku,cost\nleaf,tea,R$ 0\n", "--clear-empty") == (0, 1, {})
        assert zeros("purchase-orders", "order,supplier,location,sku,quantity,cost\n1,leaf,centro,tea,5,0\n") == (1, 0, {})
        assert chain.exported("purchase-orders", "cost", "unit_cost", "returned") == [("10.00", "2.00", "0")]

        chain.run("item", "upsert", "tea", "--title", "Tea", "--price", "6.50", "--currency", "BRL")
        chain.run("item", "upsert", "mug", "--title", "Mug", "--price", "0", "--currency", "BRL")
        chain.imports("offers", "sku,location,price\ntea,praia,7.00\n")
        assert zeros("items", "sku,title,price,currency\ntea,Tea,0,BRL\n", "--clear-empty") == (0, 1, {})
        assert zeros("items", "sku,title,price,currency\nham,Smoked ham,0,BRL\n") == (1, 0, {})
        assert zeros("offers", "sku,location,price\ntea,praia,0\n") == (0, 0, {})
        assert chain.exported("offers", "price") == [("7.00",)]
        assert sorted(chain.exported("items", "sku", "price")) == [("ham", ""), ("mug", "0.00"), ("tea", "6.50")]
        imported, _, refused = zeros("items", chain.folder / "export.csv")
        assert (imported, refused) == (0, {})


@check
def a_cost_in_a_file_stays_exact_and_in_its_currency(cluster):
    with chain_of(cluster, "exact-files") as chain:
        chain.imports("suppliers", "supplier,name,currency\nbolts,Bolts,EUR\n")
        assert chain.imports("supplier-items", "supplier,sku,unit_cost\nbolts,tea,0.0149\nbolts,mug,0.004\n") == (2, 0, {})
        assert chain.report["understood"] is None
        assert chain.exported("supplier-items", "pack_cost") == [("0.0149",), ("0.0040",)]
        chain.run("purchase", "create", "tea=10000", "mug=10000", "--from", "bolts", "--to", "centro")
        head = "order,supplier,location,sku,quantity,received,unit_cost\n"
        assert chain.imports("purchase-orders", head + "7,bolts,centro,tea,10001,1,0.0149\n") == (1, 0, {})
        assert chain.report["understood"] is None
        assert chain.exported("purchase-orders", "cost", "unit_cost") == [("149.00", "0.0149"), ("40.00", "0.0040"), ("149.00", "0.0149")]

        chain.run("export", "supplier-items", chain.folder / "list.xlsx")
        download = chain.shop.of("manager").send("/v1/supplier-items?format=csv&consistency=linearizable").body.decode()
        for file in (chain.folder / "list.xlsx", download):
            assert chain.imports("supplier-items", file) == (0, 2, {})
        assert chain.imports("supplier-items", "supplier,sku,pack_size,cost\nbolts,tea,3,\nbolts,mug,,0.0041\n") == (2, 0, {})
        assert chain.exported("supplier-items", "pack_cost") == [("0.0447",), ("0.0041",)]

        for kind, file in (("supplier-items", "supplier,sku,unit_cost\nbolts,tea,0.01234567\n"),
                           ("purchase-orders", head + "8,bolts,centro,tea,10,,0.0149\n")):
            assert chain.imports(kind, file) == (1, 0, {}) and "rounded on line 2" in chain.report["understood"]
        for columns, cells in (("cost", "0.0000001"), ("cost", "£2"), ("cost", "2 USD"), ("cost,currency", "2,USD"), ("Cost (£)", "2")):
            assert chain.imports("supplier-items", f"supplier,sku,{columns}\nbolts,tea,{cells}\n") == (0, 0, {2: "INVALID_PRICE"}), cells
        assert chain.imports("supplier-items", "supplier,sku,Cost (€)\nbolts,tea,2\n") == (1, 0, {})

        codes = "supplier,sku,code\n" + "".join(f"bolts,ham,H{number}\n" for number in range(8))
        assert chain.imports("supplier-items", codes) == (8, 0, {})
        assert chain.imports("supplier-items", "supplier,sku,code\nbolts,ham,H8\n") == (0, 0, {2: "MALFORMED"})


@check
def a_file_finds_a_renamed_item_and_books_a_reversed_delivery_again(cluster):
    with chain_of(cluster, "undone-files") as chain:
        manager = chain.shop.of("manager")

        def post(path, body):
            answer = manager.post(path, body)
            assert "position" in answer, answer

        def stock():
            chain.run("export", "stock", chain.folder / "stock.csv")
            with (chain.folder / "stock.csv").open(encoding="utf-8-sig") as file:
                return {row["sku"]: row["book"] for row in csv.DictReader(file) if row["location"] == "centro"}

        delivery = "sku,location,receive,document\nham,centro,2.5,n1\ntea,centro,100,n1\n"
        chain.imports("suppliers", "supplier,name,currency\nleaf,Leaf,BRL\n")
        files = (("stock", delivery), ("stock", delivery.replace("n1", "n2"), "--import-id", "second"),
                 ("supplier-items", "supplier,sku,cost\nleaf,ham,9\nleaf,tea,1\n"),
                 ("purchase-orders", "order,supplier,location,sku,quantity\n1,leaf,praia,ham,1.5\n1,leaf,praia,tea,1\n"),
                 ("items", "sku,title\nham,Smoked ham\ntea,Green tea\n"))
        for file in files:
            assert chain.imports(*file) == (2, 0, {}), file
        post("/v1/items:rename", {"sku": "ham", "newSku": "presunto"})
        for file in files:
            assert chain.imports(*file) == (0, 2, {}), file
        assert chain.imports("stock", "sku,location,opening\nham,praia,1\npresunto,praia,2\n") == (0, 0, {2: "REPEATED", 3: "REPEATED"})
        assert chain.imports("stock", "sku,location,receive,document\nham,centro,0.25,n3\n") == (1, 0, {})
        (chain.folder / "shown.csv").write_text("sku,location,quantity\nham,centro,5.25\ntea,centro,200\n", encoding="utf-8")
        now = datetime.datetime.now(datetime.UTC).isoformat()
        compared = chain.run("compare", chain.folder / "shown.csv", "--as-of", now)
        assert (compared["unknownSKUs"], compared["total"]["items"], compared["total"]["hidden"]["items"]) == ([], 2, 0), compared

        def reverse(document, units, **more):
            rows = chain.exported("journal", "kind", "sku", "document", "sequence")
            entry = [int(row[3]) for row in rows if row[:3] == ("RECEIVE", "tea", document)][-1]
            post("/v1/deliveries:reverse", {"entry": entry, "location": "centro", "lines": [{"sku": "tea", "ok": units}], **more})

        reverse("n1", 90)
        assert chain.imports("stock", delivery) == (0, 2, {})
        for units in (10, 100):
            reverse("n1", units)
            assert chain.imports("stock", delivery) == (1, 1, {})
            assert chain.imports("stock", delivery) == (0, 2, {})
        reverse("n1", 100, isReturn=True)
        assert chain.imports("stock", delivery) == (0, 2, {})
        assert stock() == {"presunto": "5.250", "tea": "100"}
