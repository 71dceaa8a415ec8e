"""Variants in the back office: the form that makes them, the grid of their stock, and the reports that add them up."""
import contextlib
import types
from collections.abc import Iterator
from typing import Any

import grpc
from playwright.sync_api import Page, expect

from checks.clothes import ITEMS, OPENING, open_shop, tally
from checks.harness import check
from estoque.v1 import stores_pb2_grpc
from pages.office import LAPTOP, Office, cell, loaded, office, row, submit
from pages.office_desk import figure, go_to


@contextlib.contextmanager
def clothes_shop(shop: Any) -> Iterator[Office]:
    with office(shop, is_stocked=False) as one:
        with grpc.insecure_channel(one.node.rpc) as channel:
            open_shop(one.post, types.SimpleNamespace(stores=stores_pb2_grpc.StoreServiceStub(channel)))
        yield one


def add_option(page: Page, choices: str) -> None:
    page.get_by_role("button", name="Add option").click()
    page.keyboard.type(choices)


def variants(one: Office, product: str) -> dict[str, Any]:
    return {item["sku"]: item for item in one.get(f"/v1/products?product={product}&consistency=linearizable")["products"]}


@check
def office_variants_are_made_at_once_and_replace_no_item(shop):
    with office(shop) as one, one.visit("/products?new=1") as page:
        one.post("/v1/items:upsert", {"sku": "TEE-M-LIMAO", "title": "Older"})
        page.get_by_label("Name", exact=True).fill("Men's <b>tee</b>")
        page.get_by_label("Price", exact=True).fill("1.299,90")
        add_option(page, "S, M, m,")
        add_option(page, "Black, Limão")
        page.get_by_label("Product code").fill("TEE")
        expect(page.get_by_label("Barcodes", exact=True)).to_be_hidden()
        page.get_by_label("Create: S · Limão").uncheck()
        page.get_by_label("Price: M · Black").fill("15")
        page.get_by_label("Barcode: S · Black").press_sequentially("5601234567892\n")
        page.get_by_role("button", name="Add product").click()
        expect(page.locator(".complaint")).to_contain_text("“TEE-M-LIMAO” already exists")
        expect(page.get_by_label("Code: M · Limão", exact=True)).to_be_focused()
        assert not variants(one, "TEE") and one.get("/v1/items/TEE-M-LIMAO")["title"] == "Older"
        one.assert_readable(page, "variants-new")
        page.get_by_label("Code: M · Limão", exact=True).fill("TEE-M-L")
        page.get_by_role("button", name="Add product").click()
        expect(page.get_by_role("heading", level=1)).to_have_text("Men's <b>tee</b> · S · Black")
        assert {sku: (item["price"]["amount"], item["barcodes"]) for sku, item in variants(one, "TEE").items()} == {
            "TEE-S-BLACK": (129990, ["5601234567892"]), "TEE-M-BLACK": (1500, []), "TEE-M-L": (129990, [])}

        page.get_by_role("link", name="Add variants").click()
        loaded(page).get_by_label("Choices").first.fill("S, M, L")
        expect(page.get_by_label("Create: S · Limão")).not_to_be_checked()
        page.get_by_role("button", name="Save variants").click()
        expect(page.locator(".toast")).to_have_text("2 variants added.")
        page.get_by_role("button", name="Rename all").click()
        page.get_by_role("dialog").get_by_label("Name").fill("Tee")
        submit(page, "Save")
        expect(page.get_by_role("heading", level=1)).to_have_text("Tee · S · Black")
        assert [(item["title"], item["productTitle"]) for item in variants(one, "TEE").values()] == [("Tee", "Tee")] * 5
        page.get_by_label("Choice").first.fill("m")
        page.get_by_role("button", name="Save", exact=True).click()
        expect(page.locator(".complaint")).to_contain_text("The variant TEE-M-BLACK has these options already")
        one.assert_readable(page, "variants-edit")


@check
def office_variants_start_from_an_item_that_keeps_its_stock(shop):
    with office(shop) as one, one.visit("/products/mug", viewport={"width": 320, "height": 700}) as page:
        page.get_by_role("link", name="Add variants").click()
        add_option(loaded(page), "0,3 l; 0,5 l")
        expect(page.locator(".notice")).to_contain_text("with its stock, gets Size: 0,3 l")
        one.assert_readable(page, "variants-more")
        page.get_by_role("button", name="Save variants").click()
        expect(page.get_by_role("heading", level=1)).to_have_text("Stoneware mug · 0,3 l")
        go_to(page, "/products/pot").get_by_text("This is a size or colour of another product").click()
        page.get_by_label("Which product?").fill("mug")
        page.get_by_label("Which product?").press("Enter")
        page.get_by_label("Choice").fill("1 l")
        page.get_by_role("button", name="Save", exact=True).click()
        expect(page.locator(".toast")).to_have_text("Saved.")
        mugs = variants(one, "mug")
        assert {sku: (item["options"][0]["value"], item["sellable"], item["price"]["amount"]) for sku, item in mugs.items()} == {
            "mug": ("0,3 l", 72, 1200), "mug-05l": ("0,5 l", 0, 1200), "pot": ("1 l", 8, 2990)}
        for path in ("/products", "/stock?q=mug&filter=in_stock"):
            expect(go_to(page, path).locator("[data-group] .group-head")).to_contain_text("Stoneware mug")
            expect(page.locator("[data-group]")).to_contain_text("Stoneware mug · 0,3 l")
            assert page.locator(".toolbar").bounding_box()["height"] < 100
            one.assert_well_made(page, f"variants-{path[1:6]}")
        page.get_by_role("button", name="Filters (1)").click()
        expect(page.get_by_label("Show")).to_be_visible()

        for sku in ("cap-s", "cap-m"):
            one.post("/v1/items:upsert", {"sku": sku, "title": sku, "product": "cap"})
        variants(one, "cap")
        add_option(go_to(page, "/products?new=1&like=cap-s"), "L")
        page.get_by_role("button", name="Save variants").click()
        expect(page.locator(".toast")).to_have_text("1 variant added.")
        assert [len(item["options"]) for item in variants(one, "cap").values()] == [0, 0, 1]


@check
def office_variants_add_up_in_the_grid_and_in_reports(shop):
    sold = tally(range(14), lambda sku, store: f"{ITEMS[sku].product} {store}")
    left = [4 * OPENING - sold[f"cam {store}"] for store in ("centro", "praia")]
    with clothes_shop(shop) as one, one.visit("/stock") as page:
        expect(row(page, "product cam").locator("td")).to_have_text([str(units) for units in (sum(left), *left)])
        expect(row(page, "meia").locator("td")).to_have_text(["17", "17", "–"])
        expect(row(page, "cam-p-p")).to_have_count(0)
        page.get_by_role("button", name="Camiseta básica").click()
        one.post("/v1/receipts", {"location": "centro", "lines": [{"sku": "cam-p-p", "quantity": 5}]})
        expect(row(page, "cam-p-p").locator("td")).to_have_text(["43", "25", "18"])
        page.set_viewport_size({"width": 320, "height": 700})
        one.assert_readable(page, "variants-grid")
        page.set_viewport_size(LAPTOP)
        page.get_by_label("Find a product").fill("camiseta preta")
        expect(page.locator("tbody th")).to_contain_text(["2 matching variants", "P · Preta", "M · Preta"])
        expect(page.locator("tbody th")).to_have_count(3)

        for number in range(9):
            one.post("/v1/locations:upsert", {"location": f"s{number}", "name": f"Shopping {number}", "kind": "STORE"})
        one.post("/v1/receipts", {"location": "s8", "lines": [{"sku": "cam-m-b", "quantity": 7}]})
        one.get("/v1/locations?consistency=linearizable")
        expect(go_to(page, "/stock/product/cam-p-p").get_by_role("heading", level=1)).to_have_text("Camiseta básica · P · Preta")
        page.get_by_label("Locations").select_option(label="Shopping 6 – Shopping 8")
        expect(row(page, "cam-m-b").locator("td")).to_have_text(["46", "–", "–", "7"])

        go_to(page, "/reports/best-sellers?days=7")
        expect(page.locator(".ranking li").first).to_have_text("Camiseta básica5")
        expect(cell(page, "group cam", "Change")).to_have_text("+150%")
        expect(cell(page, "meia", "Change")).to_have_text("-100%")
        expect(figure(page, "Net sales")).to_have_text(["R$544.10", "+67.9% · was R$324.10"])
        expect(figure(page, "Average sale, before refunds").first).to_have_text("R$136.03")
        expect(page.locator(".comparison")).to_contain_text("isn’t over yet")
        one.assert_well_made(page, "variants-best-sellers")
        page.get_by_label("Group by").select_option(label="Tamanho")
        expect(page.locator(".ranking li")).to_have_text(["P3", "M3", "Not set3"])
        expect(go_to(page, "/reports?days=10").locator(".comparison")).to_contain_text("so no change is shown")
        expect(page.locator(".change")).to_have_count(0)
        expect(go_to(page, "/reports?days=90").locator(".comparison")).to_contain_text("no records")
        expect(cell(go_to(page, "/costs/margin?by=attribute:Cor"), "group Preta", "Margin %")).to_have_text("61.7%")
