"""The back office's screen Products: searching, editing, prices by store, and changing many at once."""
from playwright.sync_api import expect

from checks.harness import check
from pages.office import PHONE, cell, loaded, office, row, submit


def item(one, sku):
    return one.get(f"/v1/items/{sku}?consistency=linearizable")


def add_product(page, sku, title, price):
    """Adds a product from the list, and stays on its page."""
    page.get_by_role("link", name="Add product").first.click()
    page.get_by_label("Name", exact=True).fill(title)
    page.get_by_label("Product code").fill(sku)
    page.get_by_label("Price", exact=True).fill(price)
    page.get_by_label("Currency").fill("EUR")
    page.get_by_role("button", name="Add product").click()
    expect(page.get_by_role("heading", level=1)).to_have_text(title)


def save(page):
    page.get_by_role("button", name="Save", exact=True).click()


@check
def office_products_are_added_edited_found_and_archived(shop):
    title = "<b>Jam</b> & figs"
    with office(shop) as one, one.visit("/products") as page:
        add_product(page, "jam/1", title, "4,5")
        page.get_by_label("Barcodes", exact=True).fill("5601234567892\n")
        page.get_by_label("Picture’s web address").fill("https://images.example.com/jam.png")
        page.get_by_role("button", name="Add attribute").click()
        page.keyboard.type("category")
        page.get_by_label("Value").fill("Pantry")
        page.get_by_label("Price", exact=True).fill("1.000")
        save(page)
        expect(page.locator(".complaint")).to_contain_text("without a thousands separator, such as 12.50")
        page.get_by_label("Price", exact=True).fill("4.75")
        page.get_by_role("button", name="Add pack").click()
        page.keyboard.type("no units")
        save(page)
        expect(page.locator(".complaint")).to_contain_text("Check the field “Packs”")
        expect(page.get_by_label("Pack’s barcode")).to_be_focused()
        page.keyboard.press("Control+A")
        page.keyboard.press("Delete")
        save(page)
        expect(page.locator(".toast")).to_have_text("Saved.")
        saved = item(one, "jam%2F1")
        assert [saved[key] for key in ("title", "price", "barcodes", "image")] == [
            title, {"amount": 475, "currency": "EUR"}, ["5601234567892"], "https://images.example.com/jam.png"], saved

        page.get_by_label("Barcodes", exact=True).fill("")
        page.get_by_label("Picture’s web address").fill("")
        page.get_by_label("Price", exact=True).fill("")
        save(page)
        expect(page.locator("form[aria-busy]")).to_have_count(0)
        saved = item(one, "jam%2F1")
        assert not any(saved.get(key) for key in ("price", "barcodes", "image")), saved

        page.get_by_role("link", name="Products").last.click()
        names = page.locator("tbody th a")
        expect(names).to_have_text([title, "Green tea", "Moka pot", "Stoneware mug"])
        expect(cell(page, "tea", "For sale")).to_have_text("243")
        page.get_by_label("Category").select_option("Pantry")
        expect(names).to_have_text([title])
        page.get_by_label("Category").select_option("")
        page.get_by_role("searchbox").fill("moka")
        expect(names).to_have_text(["Moka pot"])
        names.click()
        page.get_by_role("button", name="Archive").click()
        page.get_by_role("dialog").get_by_role("button", name="Archive").click()
        expect(page.get_by_role("dialog")).to_contain_text("There is still stock")
        one.sell("porto", "pot", 8)
        submit(page, "Archive")
        expect(page.get_by_role("button", name="Restore")).to_be_visible()
        page.go_back()
        expect(page.get_by_role("searchbox")).to_have_value("moka")
        expect(page.get_by_text("No product matches")).to_be_visible()
        page.get_by_label("Status").select_option("Archived")
        expect(names).to_have_text(["Moka pot"])

        one.open(page, "/products?new=1")
        page.get_by_label("Name", exact=True).fill("Another tea")
        page.get_by_label("Product code").fill("tea")
        page.get_by_role("button", name="Add product").click()
        expect(page.locator(".complaint")).to_contain_text("“tea” already exists")
        assert item(one, "tea")["title"] == "Green tea"


@check
def office_products_that_two_people_edit_lose_no_change(shop):
    with office(shop) as one, one.visit("/products/tea") as page:
        name, price = page.get_by_label("Name", exact=True), page.get_by_label("Price", exact=True)
        one.post("/v1/items:upsert", {"sku": "tea", "title": "Sencha", "only": ["title"]})
        expect(name).to_have_value("Sencha")

        price.fill("5.00")
        one.post("/v1/items:upsert", {"sku": "tea", "title": "Matcha", "price": {"amount": 900, "currency": "EUR"}})
        expect(page.locator(".changes li")).to_have_text(["Name: Matcha", "Price: €9.00"])
        save(page)
        expect(page.locator(".complaint")).to_contain_text("someone else changed this first (Name: Matcha; Price: €9.00)")
        assert item(one, "tea")["price"]["amount"] == 900
        expect(name).to_have_value("Matcha")
        expect(price).to_have_value("5.00")

        # Playwright answers no to the question whether to leave, so the form stays.
        page.get_by_role("link", name="See stock").click()
        page.get_by_role("button", name="Português").click()
        save(page)
        expect(page.locator(".toast")).to_have_text("Saved.")
        saved = item(one, "tea")
        assert (saved["title"], saved["price"]["amount"]) == ("Matcha", 500), saved

        page.get_by_role("button", name="Set a store’s price").click()
        dialog = page.get_by_role("dialog")
        dialog.get_by_label("Location").select_option("Porto")
        dialog.get_by_label("Price").fill("4.20")
        one.post("/v1/prices", {"location": "porto", "sku": "tea", "price": {"amount": 410, "currency": "EUR"}})
        save(dialog)
        expect(dialog).to_contain_text("someone else changed this first (Price: €4.10)")
        submit(page, "Save")
        expect(cell(page, "porto", "Price")).to_have_text("€4.20")
        for text in ("", "4.30"):
            page.get_by_role("button", name="Set a store’s price").click()
            dialog.get_by_label("Location").select_option("Porto")
            dialog.get_by_label("Price").fill(text)
            submit(page, "Save")
            expect(cell(page, "porto", "Price")).to_have_text([f"€{text}"] if text else [])


@check
def office_products_are_changed_many_at_once_or_not_at_all(shop):
    with office(shop) as one:
        one.post("/v1/batches", {"writes": [
            {"path": "/v1/items:upsert", "body": {"sku": f"z{number:02}", "title": f"Zip {number:02}"}} for number in range(50)]})
        with one.visit("/products", viewport=PHONE) as page:
            one.assert_well_made(page, "products")
            for sku in ("tea", "mug"):
                row(page, sku).get_by_role("checkbox").check()
            page.get_by_role("button", name="Next").click()
            expect(page.locator("tbody tr")).to_have_count(3)
            row(page, "z49").get_by_role("checkbox").check()
            page.get_by_role("button", name="Change 3 products").click()
            dialog = page.get_by_role("dialog")
            dialog.get_by_label("Percent").fill("-15")
            expect(dialog.locator('td[data-name="After"]')).to_have_text(["€2.98", "€10.20", "–"])

            one.post("/v1/items:upsert", {"sku": "mug", "price": {"amount": 2000, "currency": "EUR"}, "only": ["price"]})
            dialog.get_by_role("button", name="Apply to all").click()
            expect(dialog).to_contain_text("someone else has just changed Stoneware mug")
            assert item(one, "tea")["price"]["amount"] == 350
            expect(cell(dialog, "mug", "After")).to_have_text("€17.00")
            submit(page, "Apply to all")
            assert [item(one, sku)["price"]["amount"] for sku in ("tea", "mug", "pot")] == [298, 1700, 2990]

            page.get_by_label("Select this page").check()
            page.get_by_role("button", name="Change 3 products").click()
            dialog.get_by_label("Change").select_option("Set an attribute")
            dialog.get_by_label("Attribute").fill("colour")
            dialog.get_by_label("Value").fill("red")
            submit(page, "Apply to all")
            assert item(one, "z48")["attributes"] == {"colour": "red"}
            page.get_by_label("Select this page").check()
            page.get_by_role("button", name="Change 3 products").click()
            dialog.get_by_label("Change").select_option("Archive")
            submit(page, "Apply to all")
            page.get_by_role("button", name="Previous").click()
            expect(loaded(page).locator("tbody tr")).to_have_count(50)
            assert item(one, "z47")["state"] == "ARCHIVED"
