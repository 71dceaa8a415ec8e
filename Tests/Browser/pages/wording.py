"""The pages show no terminal flag and no error code, and a Portuguese page shows no English."""
import json
import pathlib
import re

from playwright.sync_api import expect

from checks.harness import check
from pages.accessible import assert_accessible, narrow_enough
from pages.imports import desk, do
from pages.office import row
from pages.office_desk import go_to, upload
from pages.operations import _refused
from pages.shop import intercept, ready, speak
from pages.sources import FOLDERS, LANGUAGES, SOURCES, forms, texts
from pages.till import scan, till

ACRONYMS = "TLS|HTTP|EUR|BRL|CEP|CNPJ|CPF|NIF|XML|PDF|DTD|GTIN|DANFE|NFC|CSV|UTF|IBS|CBS|PNG|JPG"
FLAG_OR_CODE = re.compile(rf"(?<![\w-])--[a-z]|\b[A-Z]+(?:_[A-Z]+)+\b|\b(?!{ACRONYMS})[A-Z]{{3,}}\b")
#: Stands for any message of a server.
ENGLISH = "the server says this in English"
PHONE = {"width": 320, "height": 720}


def refuse_next(page, url, reason, status=409, **members):
    problem = {"reason": reason, "title": ENGLISH, "detail": ENGLISH, **members}
    intercept(page, url, lambda route: route.fulfill(status=status, json=problem), times=1)


def assert_no_flag_or_code(locator):
    text = locator.inner_text()
    assert not FLAG_OR_CODE.search(text), text


@check
def no_text_names_a_flag_or_code():
    for folder in FOLDERS:
        for language in LANGUAGES:
            for key, text in texts(folder, language).items():
                assert not any(map(FLAG_OR_CODE.search, forms(text))), (key, text)


@check
def every_refusal_and_every_rejected_line_has_a_text():
    english = texts("shared") | texts("office")
    refusals = re.findall(r'refusal\("(\w+)"', next(SOURCES.rglob("ReasonTable.swift")).read_text())
    rejections = re.findall(r'case \w+ = "(\w+)"', next(SOURCES.rglob("Rejection.swift")).read_text())
    assert len(refusals) > 30 and len(rejections) > 10, (refusals, rejections)
    missing = [reason for reason in refusals if f"reason_{reason}" not in english]
    missing += [reason for reason in rejections if not {f"importWhy_{reason}", f"reason_{reason}"} & english.keys()]
    assert not missing, missing


@check
def the_storefront_explains_refusals_in_portuguese(shop):
    sku, _ = shop.item("Moringa", Lisboa=9)
    with shop.visitor(locale="pt-BR") as visitor:
        page = ready(visitor.go(f"/item/{sku}"))
        for reason, text in (("LOCATION_CLOSED", "Esta loja não está aceitando pedidos. Escolha outra."),
                             ("ADDED_LATER", "Algo deu errado. Tente de novo em instantes e, se o problema continuar, fale conosco.")):
            refuse_next(page, "**/v1/holds*", reason)
            page.get_by_role("button", name="Adicionar ao carrinho").click()
            expect(page.locator(".problem")).to_have_text(text)


@check
def the_till_explains_refusals_in_portuguese(shop):
    general = "Confira os dados e tente de novo. Se o problema continuar, chame o administrador."
    with till(shop, locale="pt-BR", viewport=PHONE) as (page, sku, _):
        explanation = page.locator('.told[data-kind="refused"] p')
        scan(page, sku)
        for reason, status, members, text in (
                ("DISK_FULL", 503, {}, "O disco do computador da loja está cheio"),
                ("ADDED_LATER", 409, {}, general),
                ("STORE_FROZEN", 409, {"state": "ADDED_LATER"}, "Este caixa está bloqueado: a central suspendeu esta loja."),
                # This refusal has a state too, but it is the order's.
                ("RESERVATION_CLOSED", 409, {"state": "RELEASED"}, "Este pedido já foi entregue ou cancelado.")):
            refuse_next(page, "**/v1/sales*", reason, status, **members)
            page.keyboard.press("F2")
            expect(explanation).to_contain_text(text)
            expect(page.locator("main")).not_to_contain_text(ENGLISH)
            assert_no_flag_or_code(explanation)
        for width in (320, 360, 640, 960):
            page.set_viewport_size({**PHONE, "width": width})
            narrow_enough(page, "a refusal at the till")

        refuse_next(page, "**/v1/scans?code=4006381333931*", "ADDED_LATER")
        scan(page, "4006381333931")
        expect(explanation).to_have_text(general)
        refuse_next(page, "**/v1/days/*", "OVERLOADED", 503)
        page.get_by_role("radio", name="Fechamento").click()
        expect(page.locator(".takings")).to_have_text("O computador da loja está ocupado. Tente de novo em instantes.")


@check
def the_operations_page_explains_refusals_and_faults_in_portuguese(shop):
    sku, place = shop.item("Bilha", Lisboa=0)
    _refused(shop, sku, place)

    def with_faults(route):
        state = route.fetch().json()
        state["node"]["writeRefusal"] = ENGLISH
        state["members"][0]["connection"] = ENGLISH
        route.fulfill(body=json.dumps(state))

    def with_unknown_row(route):
        journal = route.fetch().json()
        refusal = {"reason": "ADDED_LATER", "detail": ENGLISH}
        journal["entries"].insert(0, {**journal["entries"][0], "kind": "ADDED_LATER", "refused": True, "refusal": refusal})
        route.fulfill(body=json.dumps(journal))

    with shop.visitor(locale="pt-BR") as visitor:
        visitor.page.route("**/v1/cluster", with_faults)
        visitor.page.route("**/v1/movements?*", with_unknown_row)
        page = visitor.go("/ops")
        rows = page.locator("#journal tbody tr")
        expect(rows.filter(has_text=f"Estoque insuficiente {sku} @ {place}: solicitado 1, disponível 0")).to_have_count(1)
        expect(rows.first.locator(".kind")).to_have_text("outro")
        expect(rows.first.locator(".effect")).to_contain_text("Outro motivo")
        expect(page.locator(".reasons")).to_contain_text("Estoque insuficiente")
        expect(page.locator("#notices")).to_contain_text("Este nó recusa gravações")
        expect(page.locator("#nodes tbody tr").first).to_contain_text("sem conexão")
        expect(page.locator("main")).not_to_contain_text(re.compile(f"{ENGLISH}|ADDED_LATER|INSUFFICIENT_STOCK"))

        speak(page, "en")
        for part in ("#notices", "#nodes", "#journal"):
            expect(page.locator(part)).to_contain_text(ENGLISH)
        page.unroute_all(behavior="ignoreErrors")


@check
def the_import_screen_asks_and_rejects_in_portuguese_and_without_flags(shop):
    with desk(shop, locale="pt-BR", viewport=PHONE) as (visitor, _):
        page = visitor.page
        state, notice = page.locator("main"), page.locator(".notice")
        expect(page).to_have_title("Arquivos · Estoque")
        upload(page, "locations", "lojas.csv", "id;nome\nlisbon;Lisboa\n")
        expect(state).to_contain_text("O formato do arquivo foi detectado automaticamente")
        do(page)
        upload(page, "locations", "deposito.csv", "id,kind\nlisbon,warehouse\n")
        expect(state).to_contain_text("Tipo: loja → depósito")

        for kind, name, text, in_portuguese, in_english in (
                ("items", "a.csv", "sku;title;price\ntea;Tea;12.900\n", "Escolha o separador decimal", "Choose the decimal separator"),
                ("items", "b.csv", "xyz,title\ntea,Tea\n", "Nenhuma coluna", "No column is imported as “Product code”."),
                ("stock", "c.csv", "sku,location,Qtd\ntea,lisbon,1\n", "quantidades", "What do the quantities mean?"),
                ("stock", "d.csv", "sku,location,adjust\ntea,lisbon,1\n", "Motivo", "Reason")):
            upload(page, kind, name, text)
            expect(notice).to_contain_text(in_portuguese)
            expect(state).not_to_contain_text(re.compile(r"\b(the|is|column)\b"))
            assert_no_flag_or_code(notice)
            speak(page, "en")
            expect(notice).to_contain_text(in_english)
            assert_no_flag_or_code(notice)
            speak(page, "pt-BR")
        assert_accessible(page, "a file that can't be checked")
        narrow_enough(page, "a file that can't be checked")

        upload(page, "products", "estoque.csv", "SKU;Nome;Local;À venda;Físico;Físico na exportação\ntea;Chá;lisbon;2;3;2\n")
        expect(notice).to_contain_text("Uma exportação do estoque é “Entradas e contagens de estoque”.")
        with page.expect_download() as download:
            page.get_by_role("link", name="Baixar os detalhes técnicos").click()
        assert "import it as stock" in pathlib.Path(download.value.path()).read_text()

        upload(page, "stock", "entrada.csv", "sku,location,receive,document\nnone,lisbon,5,N1\n")
        expect(row(page, "line-2")).to_contain_text("Produto não encontrado. Confira o código ou importe o produto primeiro.")
        go_to(page, "/files").locator('input[type="file"]').set_input_files({"name": "vazio.csv", "mimeType": "text/csv", "buffer": b""})
        expect(notice).to_contain_text("O arquivo está vazio")
