"""Importing and exporting suppliers, their items, minimums, purchase orders and costs, with the command line and over HTTP."""
import contextlib
import csv
import datetime
import json
import secrets
import subprocess

import openpyxl

from checks.access import grant
from checks.asking import ask
from checks.office_api import office
from checks.harness import check

KINDS = ("suppliers", "supplier-items", "minmax", "purchase-orders", "opening-costs")
DOWNLOADS = ("suppliers?", "supplier-items?", "reorder-points?", "purchase-orders?state=all&", "reports/stock-value?by=level&")


class Chain:
    """The command line of a node that has two stores, tea and mugs by the piece, and ham by weight."""

    def __init__(self, cluster, shop):
        self.binary, self.shop, self.folder = cluster.binary, shop, shop.node.directory
        for location, name in (("centro", "Loja Centro"), ("praia", "Praia")):
            ask(shop.admin, "UpsertLocation", location_id=location, name=name, kind=1, state=1)
        for sku, measure in (("tea", {}), ("mug", {}), ("ham", {"unit": "kg", "decimals": 3})):
            ask(shop.admin, "UpsertItem", sku=sku, title=sku.title(), state=1, **measure)

    def call(self, *arguments, token=None):
        return subprocess.run([self.binary, *map(str, arguments), "--output", "json", "--node", f"127.0.0.1:{self.shop.node.rpc_port}"],
                              capture_output=True, text=True, timeout=120, env={"ESTOQUE_TOKEN": token or self.shop.node.token})

    def run(self, *arguments, token=None):
        result = self.call(*arguments, token=token)
        assert result.returncode == 0, result
        return json.loads(result.stdout)

    def imports(self, kind, file, *options, token=None):
        """Dry-runs and imports a path or a text, and returns the numbers imported and already there, and the refusals by line."""
        if isinstance(file, str):
            (self.folder / "file.csv").write_text(file, encoding="utf-8")
            file = self.folder / "file.csv"
        results = []
        for mode in (("--dry-run",), ()):
            self.report = self.run("import", kind, file, "--accept-refused", "--rejects", self.folder / "rejects.csv",
                                   *options, *mode, token=token)
            self.effects = self.report.get("effects") or self.effects
            with (self.folder / "rejects.csv").open(encoding="utf-8") as rejects:
                refused = {int(row["line"]): row["reason"] for row in csv.DictReader(rejects)}
            results.append((self.report["lines"]["imported"], self.report["lines"]["alreadyThere"], refused))
        assert results[0] == results[1], results
        return results[1]

    def exported(self, kind, *columns):
        self.run("export", kind, self.folder / "export.csv")
        with (self.folder / "export.csv").open(encoding="utf-8-sig") as file:
            return [tuple(row[name] for name in columns) for row in csv.DictReader(file) if row.get("sku", "tea") in ("tea", "mug", "ham")]

    def values(self):
        rows = self.run("cost", "value", "--by", "level", "--consistency", "linearizable")["rows"]
        return {(row["sku"], row["location"]): row["value"] for row in rows if row["value"]}


@contextlib.contextmanager
def chain_of(cluster, name):
    with office(cluster, name) as shop:
        yield Chain(cluster, shop)


@check
def purchasing_files_set_suppliers_their_items_and_minimums(cluster):
    with chain_of(cluster, "supplier-files") as chain:
        suppliers = ("Código;Razão social;CNPJ;Prazo de entrega\nleaf;Folha & Cia;12.345.678/0001-95;5\nfarm;=Fazenda;;\n"
                     "twin;Outra;12345678000195;1\nnameless;;;1\nslow;Lenta;;731\n")
        refused = {4: "REPEATED", 5: "NOT_THERE_YET", 6: "INVALID_NUMBER"}
        assert chain.imports("suppliers", suppliers, "--currency", "BRL") == (2, 0, refused)
        assert chain.imports("suppliers", suppliers, "--currency", "EUR") == (0, 2, refused)
        for days in (9, 5, 9):
            assert chain.imports("suppliers", f"supplier,Days\nleaf,{days}\n", "--map", "Days=lead_days") == (1, 0, {})
        assert chain.effects["changes"][0]["details"] == ["lead_days 5 → 9"]
        assert chain.imports("suppliers", "supplier,tax_id\nfarm,12345678000195\n") == (0, 0, {2: "SUPPLIER_EXISTS"})
        assert chain.exported("suppliers", "name", "tax_id", "currency", "lead_days") == [
            ("Folha & Cia", "12345678000195", "BRL", "9"), ("'=Fazenda", "", "BRL", "7")]

        def packs():
            return chain.exported("supplier-items", "sku", "code", "pack_size", "pack_cost")

        items = ("Proveedor;Código;Código del proveedor;Unidades por caja;Costo;Costo unitario\n12.345.678/0001-95;tea;T-12;12;39,00;\n"
                 "farm;ham;;2,5;;19,999\nfolha & cia;mug;M;6;;\nLEAF;tea;T-1;1;3,50;\n"
                 "nobody;tea;X;1;1;\nleaf;none;X;1;1;\nleaf;ham;M;1;1;\nfarm;mug;;1,5;;\nfarm;tea;;1;€ 2;\n")
        refused = {6: "INVALID_SUPPLIER", 7: "ITEM_NOT_FOUND", 8: "REPEATED", 9: "INVALID_NUMBER", 10: "INVALID_PRICE"}
        assert chain.imports("supplier-items", items) == (4, 0, refused)
        assert packs() == [("tea", "T-12", "12", "39.00"), ("tea", "T-1", "1", "3.50"), ("mug", "M", "6", ""),
                           ("ham", "", "2.500", "49.9975")]
        # Without a code, the first code changes. A code can move to another item.
        assert chain.imports("supplier-items", "supplier,sku,pack_size\nleaf,tea,24\n") == (1, 0, {})
        assert chain.imports("supplier-items", "supplier,sku,code,cost\nleaf,mug,T-1,4.00\nleaf,tea,T-12,\n") == (2, 0, {})
        assert packs()[:3] == [("tea", "T-12", "24", "78.00"), ("mug", "T-1", "1", "4.00"), ("mug", "M", "6", "")]

        minimums = ("sku,Loja,Estoque mínimo,Max\n"
                    "tea,Loja Centro,6,30\nham,praia,1.250,4\nmug,praia,,\nmug,centro,5,4\ntea,praia,5,\ntea,none,1,2\n")
        assert chain.imports("minmax", minimums) == (2, 0, {5: "INVALID_QUANTITY", 6: "INVALID_QUANTITY", 7: "LOCATION_NOT_FOUND"})
        assert chain.imports("minmax", "sku,min,max\ntea,0,0\nmug,0,0\n", "--at", "centro") == (1, 1, {})
        assert chain.exported("minmax", "sku", "location", "minimum", "maximum") == [("ham", "praia", "1.250", "4.000")]

        store = secrets.token_hex(16)
        grant(chain.shop.admin, "centro", 3, ["centro"], store)
        assert chain.imports("minmax", "sku,location,min,max\ntea,centro,1,2\ntea,praia,1,2\n", token=store) == (1, 0, {3: "STORE_SCOPE"})
        assert chain.imports("suppliers", "supplier,name\nleaf,Mine\n", token=store) == (0, 0, {2: "ROLE"})


@check
def purchasing_files_create_each_order_whole_and_once(cluster):
    with chain_of(cluster, "order-files") as chain:
        chain.imports("suppliers", "supplier,name,currency\nleaf,Leaf,BRL\n")

        def orders():
            return chain.exported("purchase-orders", "order", "state", "note", "sku", "quantity", "cost")

        # The old system numbers its orders as the ledger does.
        head = "Pedido;Fornecedor;Loja;Código;Quantidade;Recebido;Valor unitário;Situação;Previsão;Obs\n"
        file = head + ("PO1;Leaf;centro;tea;10;;1,00;;;\nPO2;Leaf;centro;tea;48;12;3,25;Em aberto;2031-02-03;Urgente\n"
                       "PO3;Leaf;centro;tea;1;;;Cancelado;;\n"
                       "PO2;Leaf;centro;ham;2,5;;19,999;;;\nPO2;Leaf;centro;mug;6;6;1;;;\nPO1;Leaf;centro;mugs;1;;;;;\n")
        refused = {2: "ORDER_INCOMPLETE", 7: "ITEM_NOT_FOUND"}
        assert chain.imports("purchase-orders", file, "--mend", chain.folder / "mend.csv") == (2, 0, refused)
        assert chain.effects["changes"][0]["details"] == ["state placed", "lines 2", "cost 167.00 BRL", "expected 2031-02-03"]
        assert chain.imports("purchase-orders", file) == (0, 2, refused)
        mended = (chain.folder / "mend.csv").read_text(encoding="utf-8-sig").replace("mugs", "mug")
        assert chain.imports("purchase-orders", mended) == (2, 0, {})
        assert orders() == [("PO1", "ORDERED", "[PO2] Urgente", "tea", "36", "117.00"),
                            ("PO1", "ORDERED", "[PO2] Urgente", "ham", "2.500", "50.00"),
                            ("PO2", "DRAFT", "[PO1]", "tea", "10", "10.00"), ("PO2", "DRAFT", "[PO1]", "mug", "1", "")]

        # Another note changes the request id, so only the comparison with the ledger can recognize this order.
        assert chain.imports("purchase-orders", head + "PO1;leaf;centro;mug;1;;;;;new\nPO1;leaf;centro;tea;10;;;;;\n") == (0, 2, {})
        other = head + "PO1;leaf;centro;tea;11;;;;;\n"
        assert chain.imports("purchase-orders", other) == (0, 0, {2: "ORDER_DIFFERS"})
        chain.run("purchase", "cancel", "PO2")
        assert chain.imports("purchase-orders", other, "--place") == (1, 0, {})
        assert orders()[-1] == ("PO3", "ORDERED", "[PO1]", "tea", "11", "")

        broken = head + ("7;leaf;centro;tea;1;;;;;\n;leaf;centro;mug;1;;;;;\n8;leaf;centro;tea;1;;;;31/01/2031;\n"
                         "9;leaf;centro;tea;1;;;;;\n9;leaf;centro;tea;2;;;;;\n10;leaf;centro;tea;1;;;talvez;;\n")
        assert chain.imports("purchase-orders", broken) == (0, 0, {
            2: "ORDER_INCOMPLETE", 3: "INVALID_DOCUMENT", 4: "INVALID_DATE", 5: "ORDER_INCOMPLETE", 6: "REPEATED", 7: "INVALID_WORD"})

        book = openpyxl.Workbook()
        for row in (("PO number", "Vendor", "SKU", "Qty", "Due date"), (4711, "leaf", "ham", 1.25, datetime.date(2031, 3, 4))):
            book.active.append(row)
        book.save(chain.folder / "orders.xlsx")
        assert chain.imports("purchase-orders", chain.folder / "orders.xlsx", "--at", "praia") == (1, 0, {})
        assert chain.exported("purchase-orders", "location", "note", "quantity", "expected")[-1] == (
            "praia", "[4711]", "1.250", "2031-03-04")


@check
def purchasing_files_cost_the_opening_stock_and_deliveries(cluster):
    with chain_of(cluster, "cost-files") as chain:
        stock = "sku,location,opening,Unit cost\ntea,centro,1000,0.1234\ntea,praia,10,0.20\nham,centro,2.5,10\n"
        assert chain.imports("stock", stock) == (3, 0, {}) and "as opening-costs" in chain.report["understood"]
        costs = "sku,Custo médio,Moeda\ntea,0.12345678,BRL\nham,10,EUR\nmug,1,BRL\nnone,1,BRL\n"
        assert chain.imports("opening-costs", costs) == (1, 0, {3: "INVALID_PRICE", 5: "ITEM_NOT_FOUND"})
        assert chain.report["lines"]["passedOver"] == 1 and "without stock" in chain.report["understood"]
        assert chain.imports("opening-costs", stock) == (1, 2, {})
        assert chain.values() == {("tea", "centro"): 12346, ("tea", "praia"): 123, ("ham", "centro"): 2500}

        bad_cost = "sku,location,receive,unit_cost,document\nmug,praia,2,5.00,n1\nmug,praia,1,n/a,n1\n"
        assert chain.imports("stock", bad_cost, "--currency", "BRL") == (1, 0, {3: "INVALID_PRICE"})
        assert chain.imports("stock", bad_cost.replace("n/a", "2.00"), "--currency", "BRL") == (1, 1, {})
        delivery = ("sku,location,receive,unit_cost,total_cost,currency,document\n"
                    "ham,centro,0.5,21.30,,BRL,n3\nmug,centro,3,,10.00,BRL,n3\ntea,praia,1,1,,EUR,n3\n")
        imported, _, refused = chain.imports("stock", delivery)
        assert (imported, list(refused)) == (2, [4])
        assert chain.imports("stock", delivery)[:2] == (0, 2)
        assert sorted(chain.exported("opening-costs", "sku", "location", "unit_cost")) == [
            ("ham", "centro", "11.883333"), ("mug", "centro", "3.333333"), ("mug", "praia", "4.00"),
            ("tea", "centro", "0.12346"), ("tea", "praia", "0.1230")]


@check
def purchasing_files_that_were_exported_change_nothing_and_reach_no_reader(cluster):
    with chain_of(cluster, "round-files") as chain:
        manager = chain.shop.of("manager")
        chain.run("item", "upsert", "example-mug", "--title", "Mug")
        chain.run("location", "upsert", "example-store", "--name", "Example")
        chain.run("stock", "receive", "example-mug@example-store=12")
        for kind in KINDS:
            file = manager.upload(kind, manager.send(f"/v1/import-templates/{kind}").body.decode())
            assert all(column["field"] for column in manager.get(f"/v1/imports/{file['id']}/preview")["columns"]), kind
            manager.send(f"/v1/imports/{file['id']}/run", "POST")
            assert manager.checked(file["id"])["report"]["lines"]["imported"] == 1, kind
        chain.imports("supplier-items", "supplier,sku,code,pack_size,cost\nexample-supplier,ham,,1.125,9.00\nexample-supplier,ham,007,2,\n")
        chain.imports("minmax", "sku,location,min,max\nham,centro,1.125,2.250\n")
        chain.run("purchase", "create", "ham=4.5", "tea=3:1.00", "--from", "example-supplier", "--to", "centro",
                  "--place", "--note", "=1+1")
        chain.run("purchase", "receive", "PO2", "ham=1.125:0.125")

        for kind, path in zip(KINDS, DOWNLOADS, strict=True):
            files = [chain.folder / name for name in (f"{kind}.csv", "out.xlsx", "download.csv")]
            chain.run("export", kind, files[0])
            chain.run("export", kind, files[1])
            files[2].write_bytes(manager.send(f"/v1/{path}format=csv&consistency=linearizable").body)
            for file in files:
                lines = chain.run("import", kind, file)["lines"]
                assert lines["imported"] == 0 and lines["alreadyThere"] >= (1 if kind == "suppliers" else 2), (kind, file, lines)

        for role in (4, 5):
            token = secrets.token_hex(16)
            grant(chain.shop.admin, f"outsider-{role}", role, (), token)
            for kind in ("supplier-items", "purchase-orders", "opening-costs"):
                for arguments in (("export", kind, "-"), ("import", kind, chain.folder / f"{kind}.csv", "--dry-run")):
                    result = chain.call(*arguments, token=token)
                    assert result.returncode != 0 and "ROLE" in result.stdout + result.stderr and "example-" not in result.stdout, result
