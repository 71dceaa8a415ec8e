"""Exports in a person's language, their way back into the ledger, and values as people type them."""
import csv
import datetime
import io
import itertools
import urllib.parse
import zoneinfo
from typing import Any

from checks.harness import check
from checks.office_api import reads
from checks.purchasing_files import DOWNLOADS, KINDS, Chain, chain_of

SEPARATORS = {"en": ",", "pt-BR": ";"}


def download(chain: Chain, path: str, language: str) -> str:
    """Returns the export at a path that ends with `?` or `&`."""
    answer = chain.shop.of("manager").send(f"/v1/{path}format=csv&language={language}&consistency=linearizable")
    assert answer.status == 200, (path, answer.body)
    return str(answer.body.decode("utf-8-sig"))


def records(text: str, language: str) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(text), delimiter=SEPARATORS[language]))


def edited(text: str, language: str, sku: str, changes: dict[str, str]) -> str:
    """Returns an export in which some cells of one item are changed."""
    rows = records(text, language)
    file = io.StringIO()
    writer = csv.DictWriter(file, list(rows[0]), delimiter=SEPARATORS[language])
    writer.writeheader()
    writer.writerows({**row, **changes} if row["SKU"] == sku else row for row in rows)
    return file.getvalue()


@check
def every_column_of_every_export_has_a_translation(cluster: Any) -> None:
    with chain_of(cluster, "all-headings") as chain:
        admin, files = chain.shop.of("admin"), 0
        for path, required, names in reads(chain.shop):
            if "format" not in names:
                continue
            described = {one["name"]: one["schema"] for one in chain.shop.description["paths"][path]["get"]["parameters"]}
            choices = {"by": described.get("by", {}).get("enum", [None]), "compare": [None, "previous"], "group": [None, "product"]}
            varied = [name for name in choices if name in names]
            for values in itertools.product(*(choices[name] for name in varied)):
                query = {**required, **{name: value for name, value in zip(varied, values, strict=True) if value}}
                if "group" in query and query.get("by") != "product":
                    continue
                for language, separator in SEPARATORS.items():
                    answer = admin.send(f"{path}?{urllib.parse.urlencode({**query, 'format': 'csv', 'language': language})}")
                    assert answer.status == 200, (path, query, answer.body)
                    headings = answer.body.decode("utf-8-sig").splitlines()[0].split(separator)
                    # A column without a translation keeps the API's name, which begins in lower case.
                    assert [heading for heading in headings if not heading[0].isupper()] == [], (path, query)
                    assert len(set(headings)) == len(headings) > 2, (path, headings)
                    files += 1
        assert files > 60
        assert admin.send("/v1/levels?format=csv&language=xx").status == 400


@check
def an_export_for_a_person_has_local_numbers_and_times_and_imports_again(cluster: Any) -> None:
    with chain_of(cluster, "readable-files") as chain:
        items = ('sku,title,price,currency,barcodes,product,product_title,options,image_url,case_codes,state\n'
                 '0071,"=Saia; azul",1299.90,BRL,4006381333931|house-7,007,Saia,Cor=Azul,'
                 'https://example.com/a.png,15601234567899=12,active\n'
                 'ham,Ham,24.90,BRL,,,,,,,active\ntea,Tea,,,0036000291452,,,,,,archived\n')
        assert chain.imports("items", items) == (3, 0, {})
        chain.run("location", "edit", "centro", "--time-zone", "America/Manaus")
        chain.run("stock", "receive", "0071@centro=4", "ham@centro=1.250")
        chain.run("offer", "set", "ham@centro", "--price", "25.50", "--currency", "BRL")

        ham = next(row for row in records(download(chain, "levels?location=centro&", "pt-BR"), "pt-BR") if row["SKU"] == "ham")
        assert (ham["À venda"], ham["Arquivado"], ham["Unidade"]) == ("1,250", "Não", "kg"), ham
        moved = records(download(chain, "stock-movements?sku=0071&", "pt-BR"), "pt-BR")[0]
        exact = chain.shop.of("manager").get("/v1/stock-movements?sku=0071")["movements"][0]["time"]
        local = datetime.datetime.fromisoformat(exact).astimezone(zoneinfo.ZoneInfo("America/Manaus"))
        assert (moved["SKU"], moved["Tipo"], moved["Data e hora"]) == ('="0071"', "Recebimento", f"{local:%Y-%m-%d %H:%M:%S}"), moved

        edits = (("en", "Price", "On hand", "26.00", "1.100"), ("pt-BR", "Preço", "Físico", "27,00", "1,050"))
        for language, price, on_hand, new_price, weight in edits:
            before = chain.exported("items", "sku", "title", "price", "barcodes", "state")
            products, stock = download(chain, "products?", language), download(chain, "levels?", language)
            count = len(records(products, language))
            assert chain.imports("items", products) == (0, count, {})
            assert chain.imports("products", products) == (0, count, {})
            assert chain.imports("stock", stock) == (0, 0, {})
            assert chain.imports("offers", download(chain, "offers?sku=ham&", language)) == (0, 1, {})
            assert chain.exported("items", "sku", "title", "price", "barcodes", "state") == before
            assert chain.imports("items", edited(products, language, "ham", {price: new_price})) == (1, count - 1, {})
            assert ("ham", new_price.replace(",", ".")) in chain.exported("items", "sku", "price")
            assert chain.imports("stock", edited(stock, language, "ham", {on_hand: weight})) == (1, 0, {})
            assert ("ham", weight.replace(",", ".")) in chain.exported("stock", "sku", "book")
            assert list(chain.imports("stock", edited(stock, language, "ham", {on_hand: "9"}))[2].values()) == ["COUNT_OUTDATED"]


@check
def purchasing_exports_for_a_person_import_again(cluster: Any) -> None:
    with chain_of(cluster, "readable-purchasing") as chain:
        chain.imports("suppliers", "supplier,name,currency,tax_id,contact,lead_days\nleaf,Leaf,BRL,12345678000195,orders desk,5\n")
        chain.imports("supplier-items", "supplier,sku,code,pack_size,pack_unit,cost\nleaf,tea,007,6,CX,12.50\n")
        chain.imports("minmax", "sku,location,minimum,maximum\nham,centro,0.5,2.25\n")
        chain.run("stock", "receive", "mug@centro=10")
        chain.imports("opening-costs", "sku,unit_cost,currency\nmug,4.50,BRL\n")
        chain.run("purchase", "create", "tea=12", "--from", "leaf", "--to", "centro", "--place")
        for language, (kind, path) in itertools.product(SEPARATORS, zip(KINDS, DOWNLOADS, strict=True)):
            assert chain.imports(kind, download(chain, path, language)) == (0, 1, {}), (language, kind)


@check
def hours_documents_and_amounts_are_read_as_people_type_them(cluster: Any) -> None:
    with chain_of(cluster, "spellings") as chain:
        manager = chain.shop.of("admin")
        chain.run("location", "edit", "centro", "--opening-hours", "Seg a Sex 9h-19h; Sáb 9h-13h")
        manager.post("/v1/locations:upsert", {"location": "praia", "name": "Praia", "openingHours": "Lunes a Viernes 10-18"})
        hours = dict(chain.exported("locations", "id", "opening_hours"))
        assert (hours["centro"], hours["praia"]) == ("Mo-Fr 09:00-19:00; Sa 09:00-13:00", "Mo-Fr 10:00-18:00")

        answer = manager.post("/v1/receipts", {"location": "centro", "lines": [{"sku": "tea", "quantity": 3}], "document": "NF 8812"})
        assert "reason" not in answer, answer
        assert manager.get("/v1/stock-movements?sku=tea&consistency=linearizable")["movements"][0]["document"] == "NF-8812"

        chain.run("item", "edit", "tea", "--price", "1.299,90", "--currency", "BRL")
        assert ("tea", "1299.90") in chain.exported("items", "sku", "price")
        assert chain.call("item", "edit", "tea", "--price", "1,299", "--currency", "BRL").returncode != 0
