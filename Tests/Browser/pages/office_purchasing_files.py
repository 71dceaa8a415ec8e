"""The files about purchasing on the back office's screen Files."""
from playwright.sync_api import expect

from checks.harness import check
from pages.office import office, row
from pages.office_desk import check_again, download, go_to, import_file, records, run_import, upload


@check
def office_files_import_suppliers_and_place_their_orders(shop):
    with office(shop) as o, o.visit("/files") as page:
        import_file(page, "suppliers", "suppliers.csv", "Code,Firm,Currency\nleaf,Leaf & Co,EUR\n", {"Firm": "name"})
        upload(page, "purchase-orders", "orders.csv", "Pedido,Fornecedor,sku,Qtd\n71,leaf,tea,12\n72,leaf,mug,3\n72,leaf,none,1\n")
        expect(page.locator(".notice")).to_contain_text("“Location code”")
        expect(row(page, "column-0").locator("select")).not_to_contain_text("_")
        page.get_by_text("Import options").click()
        page.get_by_label("Location of all lines").select_option("porto")
        page.get_by_label("Place the orders").check()
        check_again(page, {})
        expect(row(page, "line-3")).to_contain_text("an order is imported only as a whole")
        run_import(page)
        assert (o.level("porto", "tea")["incoming"], o.level("porto", "mug")["incoming"]) == (12, 0)
        page.get_by_role("link", name="See the purchases").click()
        expect(row(page, "PO1")).to_contain_text("Leaf & Co")

        go_to(page, "/files")
        page.get_by_label("Location").select_option("porto")
        assert [one["note"] for one in records(download(page, "Purchase orders"))] == ["[71]"]
        assert [one["supplier"] for one in records(download(page, "Suppliers’ products"))] == []
