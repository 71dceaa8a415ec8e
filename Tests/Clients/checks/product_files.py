"""One sheet with products, variants, stock and costs, imported with the command line."""
import csv
import json

import openpyxl

from checks.harness import check
from checks.purchasing_files import Chain, chain_of

SHEET = """Estoque de janeiro;;;;;;;;;
Código;Nome;Cor;Tamanho;Preço (R$);Custo;Unidade;Categoria;Loja Centro;Estoque praia
CAM-P;Camiseta básica;Branca;P;49,90;20,00;UN;Roupas;3;2
CAM-M;Camiseta básica;branca;M;49,90;20,00;UN;Roupas;-;4
CASACO;Casaco;;;1.299,90;600;UN;Roupas;1;0
QUEIJO;Queijo;;;79,90;40,00;KG;Frios;1,250;
Total;;;;;;;;5,25;6
"""


def items(chain: Chain, *columns: str) -> dict[str, tuple[str, ...]]:
    """Returns some columns of the items that the check has imported, by SKU."""
    chain.run("export", "items", chain.folder / "items.csv")
    with (chain.folder / "items.csv").open(encoding="utf-8-sig") as file:
        return {row["sku"]: tuple(row[name] for name in columns) for row in csv.DictReader(file)
                if row["sku"] not in ("tea", "mug", "ham") and not row["sku"].startswith("sku-")}


def parts(chain: Chain) -> list[int]:
    return [tally["imported"] for tally in chain.report["parts"].values()]


def questions(chain: Chain, kind: str, text: str, *options: str) -> list[tuple[str, list[str]]]:
    """Returns the topics and columns of the questions with which an import stops."""
    (chain.folder / "asks.csv").write_text(text, encoding="utf-8")
    result = chain.call("import", kind, chain.folder / "asks.csv", *options)
    assert result.returncode == 1, result
    return [(one["topic"], one["columns"]) for one in json.loads(result.stdout)["questions"]]


@check
def one_sheet_gives_products_variants_stock_and_costs_once(cluster):
    with chain_of(cluster, "product-sheet") as chain:
        # An import that was interrupted has left the first item, with its stock at one store.
        assert chain.imports("products", "Código;Nome;centro\nCAM-P;Camiseta básica;3\n") == (1, 0, {})
        assert chain.imports("products", SHEET) == (4, 0, {}) and parts(chain) == [4, 4, 4], chain.report
        assert {(one["sku"], one["location"]): one["after"] for one in chain.effects["movements"]}["QUEIJO", "centro"] == "1.250"
        assert items(chain, "price", "currency", "product", "product_title", "options", "unit", "attribute:category") == {
            "CAM-P": ("49.90", "BRL", "camiseta-basica", "Camiseta básica", "Cor=Branca|Tamanho=P", "", "Roupas"),
            "CAM-M": ("49.90", "BRL", "camiseta-basica", "Camiseta básica", "Cor=Branca|Tamanho=M", "", "Roupas"),
            "CASACO": ("1299.90", "BRL", "", "", "", "", "Roupas"), "QUEIJO": ("79.90", "BRL", "", "", "", "kg", "Frios")}
        values = {("CAM-P", "centro"): 6000, ("CAM-P", "praia"): 4000, ("CAM-M", "praia"): 8000,
                  ("CASACO", "centro"): 60000, ("QUEIJO", "centro"): 5000}
        assert chain.values() == values

        chain.run("stock", "sell", "CASACO@centro=1")
        del values["CASACO", "centro"]
        book = openpyxl.Workbook()
        for cells in (("Talla", "Color", "Clave", "Nombre", "Precio", "Costo", "centro"), (None, None, "CASACO", "Casaco", 1299.9, 600, 1),
                      ("P", "Branca", "CAM-P", "Camiseta básica", 49.9, 20, 3)):
            book.active.append(cells)
        book.save(chain.folder / "sheet.xlsx")
        assert chain.imports("products", SHEET) == (0, 4, {})
        assert chain.imports("products", chain.folder / "sheet.xlsx", "--currency", "BRL") == (0, 2, {})
        assert chain.values() == values

        # The stock of a refused item is passed over, and a bad quantity leaves the rest of its row.
        bad = "sku,name,price,cost,centro,praia\nA,Apron,x,1,5,5\nB,Bag,2,1,y,5\nCASACO,Casaco,z,1,,5\n"
        assert chain.imports("products", bad, "--currency", "BRL", "--mend", chain.folder / "mend.csv") == (
            0, 0, {2: "INVALID_PRICE", 3: "INVALID_QUANTITY", 4: "INVALID_PRICE"})
        assert chain.report["refusedInPart"] == 1 and chain.values() == {**values, ("B", "praia"): 500}
        assert (chain.folder / "mend.csv").read_text(encoding="utf-8-sig").splitlines()[2].startswith("B,Bag,2,1,y,5,")


@check
def a_products_sheet_is_asked_about_before_anything_is_imported(cluster):
    with chain_of(cluster, "product-questions") as chain:
        sheet = "Nome;Preço;Centro;Depósito;Quiosque;NCM;Estoque mínimo\nBoné;1.500;1;2;3;6505;9\n"
        assert questions(chain, "products", sheet) == [
            ("stores", ["Depósito", "Quiosque"]), ("skus", []), ("decimal", []), ("currency", [])]
        assert questions(chain, "products", "sku,name,Qty\nx,X,1\n") == [("location", [])]
        assert questions(chain, "products", "sku,name,Shelf price\nx,X,1.50\n") == [("column", ["Shelf price"])]
        assert items(chain) == {}
        answers = ("--map", "Depósito=stock:praia", "--map", "Quiosque=", "--make-skus", "--decimal", "comma", "--currency", "BRL")
        assert chain.imports("products", sheet, *answers) == (1, 0, {})
        assert [(one["sku"], one["location"], one["after"]) for one in chain.effects["movements"]] == [
            ("BONE", "centro", 1), ("BONE", "praia", 2)]
        assert chain.imports("products", "sku,name,Qty\nx,X,1\n", "--at", "Praia") == (1, 0, {}) and parts(chain) == [1, 1]
        assert chain.imports("products", "sku,name,Store,Qty\ny,Y,centro,1\ny,Y,praia,2\n") == (2, 0, {}) and parts(chain) == [1, 2]
        template = chain.shop.of("manager").send("/v1/import-templates/products").body.decode()
        assert chain.imports("products", template, "--at", "praia", "--currency", "BRL") == (2, 0, {}) and parts(chain) == [2, 2, 2]

        chain.imports("suppliers", "supplier,name,currency\nleaf,Leaf & Co,BRL\nfarm,Farm,BRL\n")
        assert questions(chain, "supplier-items", "sku,cost\ntea,2\n") == [("supplier", [])]
        assert questions(chain, "supplier-items", "sku,cost\ntea,2\n", "--supplier", "nobody") == [("supplier", [])]
        assert questions(chain, "supplier-items", "sku,Preço\ntea,2\n", "--supplier", "leaf") == [("column", ["Preço"])]
        assert chain.imports("supplier-items", "sku,cost\ntea,2\n", "--supplier", "Leaf & Co") == (1, 0, {})
        assert chain.imports("supplier-items", "supplier,sku,cost\nfarm,mug,3\n", "--supplier", "leaf") == (0, 0, {2: "INVALID_SUPPLIER"})
        assert chain.exported("supplier-items", "supplier", "sku", "pack_cost") == [("leaf", "tea", "2.00")]


@check
def made_skus_stay_the_same_and_take_over_no_other_item(cluster):
    with chain_of(cluster, "made-skus") as chain:
        head = "Reference,Name,Size,Colour,centro\n"
        assert chain.imports("products", head + "V1,Dress,M,Blue,1\n") == (1, 0, {})
        rows = ["V1,Dress,M,Blue,1\n", "V1,Dress,M,Red,2\n", ",Socks,38,,3\n", ",Socks,40,,4\n"]
        assert questions(chain, "products", head + "".join(rows)) == [("skus", [])]
        assert chain.imports("products", head + "".join(rows), "--make-skus") == (4, 0, {}) and parts(chain) == [4, 3]
        made = {"V1": ("V1",), "V1-RED-M": ("V1",), "SOCKS-38": ("socks",), "SOCKS-40": ("socks",)}
        assert items(chain, "product") == made
        assert chain.imports("products", head + "".join(reversed(rows))) == (0, 4, {})
        assert chain.imports("products", head + rows[1]) == (0, 1, {})
        assert items(chain, "product") == made

        clashes = head + ",Socks 38,,,9\n,Pipe 1/2,,,1\n,Pipe 1-2,,,1\nA,Cap,M,,1\nB,Cap,M,,1\nC,Hat,S,,1\nC,Belt,M,,1\n"
        assert chain.imports("products", clashes, "--make-skus") == (
            0, 0, {2: "SKU_TAKEN", 3: "REPEATED", 4: "REPEATED", 5: "SAME_VARIANT", 6: "SAME_VARIANT", 7: "REPEATED", 8: "REPEATED"})


@check
def another_systems_export_is_imported_in_one_go(cluster):
    with chain_of(cluster, "product-export") as chain:
        export = ("Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Inventory Qty,Variant Price,Cost per item,Status\n"
                  "apron,Apron,Size,S,ap-s,5,9.00,4.00,active\napron,,,M,ap-m,2,9.00,4.50,\n"
                  "secret,Secret,Title,Default Title,secret,7,1.00,0.50,draft\n")
        for expected in ((3, 0, {}), (0, 3, {})):
            assert chain.imports("products", export, "--at", "praia", "--currency", "EUR") == expected
        assert chain.report["omissions"]["drafts"] == 1 and "the same file" not in chain.report["understood"], chain.report
        assert chain.values() == {("ap-s", "praia"): 2000, ("ap-m", "praia"): 900}

        shared = export.partition("\n")[0] + "\ncap,Cap,Colour,Red,cap,1,5.00,2.00,active\ncap,,,Blue,cap,2,5.00,2.00,\n"
        assert questions(chain, "products", shared, "--at", "praia", "--currency", "EUR") == [("skus", [])]
        for expected in ((2, 0, {}), (0, 2, {})):
            assert chain.imports("products", shared, "--at", "praia", "--currency", "EUR", "--make-skus") == expected
        assert (chain.values()["cap-RED", "praia"], chain.values()["cap-BLUE", "praia"]) == (200, 400)
