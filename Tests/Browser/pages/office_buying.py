"""The back office's screens Suppliers, Purchases and Invoices."""
from playwright.sync_api import expect

from checks.invoice_files import BUYER, SUPPLIER, Line, invoice
from checks.harness import check
from pages.office import PHONE, cell, loaded, office, row, submit
from pages.office_transfers import book_units, enter, open_screen, press


def status(page):
    return page.locator(".facts .badge")


def pick(dialog, label, title):
    dialog.get_by_label(label).fill(title)
    dialog.get_by_label(label).press("Enter")
    expect(dialog.locator(".named", has_text=title)).to_be_visible()


def add_supplier(page, values):
    enter(press(open_screen(page, "Suppliers"), "New supplier"), values)
    submit(page, "Save")
    expect(page.get_by_role("heading", level=1)).to_have_text(values["Name"])


def add_supplier_item(page, title, values):
    dialog = press(loaded(page), "Add a product")
    pick(dialog, "Find a product", title)
    enter(dialog, values)
    submit(page, "Save")


def drop_invoice(page, content):
    loaded(page).locator('input[type="file"]').set_input_files({"name": "nota.xml", "mimeType": "text/xml", "buffer": content})


def answer_line(page, number, title, values=None):
    row(page, f"line-{number}").get_by_role("button").click()
    dialog = page.get_by_role("dialog")
    pick(dialog, "Find a product", title)
    enter(dialog, values or {})
    return dialog


def book_invoice(page, order):
    page.get_by_role("button", name="Book invoice").click()
    expect(page.get_by_role("heading", level=1)).to_have_text(f"Purchase order {order}")


def add_cheese(o):
    o.post("/v1/items:upsert?measured=true", {"sku": "cheese", "title": "Minas cheese", "unit": "kg", "decimals": 3})


def draft(page, titles):
    dialog = press(open_screen(page, "Purchases"), "New purchase order")
    dialog.get_by_label("Deliver to").select_option(label="Porto")
    for title in titles:
        pick(dialog, "Add a product", title)
    return dialog


def stock(o, sku):
    level = o.get(f"/v1/stock/porto/{sku}?consistency=linearizable&measured=true")
    return level["onHand"], level["unavailable"], level["incoming"]


@check
def office_purchase_order_is_drafted_placed_received_closed_and_cancelled(shop):
    with office(shop, has_roles=True) as o:
        add_cheese(o)
        with o.visit() as page:
            add_supplier(page, {"Name": "Aurora <b>Ltda</b>", "Tax ID": "11.222.333/0001-81", "Currency": "brl",
                                "Surplus accepted (%)": 10})
            add_supplier_item(page, "Green tea", {"Pack size": 12, "Cost of a pack (BRL)": "30,00", "Supplier’s code": "CHA 1"})
            add_supplier_item(page, "Minas cheese", {"Pack size (kg)": "2.5", "Cost of a pack (BRL)": "100"})
            add_supplier_item(page, "Moka pot", {"Cost of a pack (BRL)": "0.0149"})
            expect(cell(page, "pot ", "Unit cost")).to_have_text("R$0.0149")
            supplier = page.url.rsplit("/", 1)[1]
            # Somebody else's change stops an edit only if it is of the same product.
            for sku, cost in (("tea", 3000), ("pot", 0)):
                row(page, "pot ").get_by_role("button", name="Edit").click()
                o.post("/v1/suppliers:upsert", {"supplier": supplier, "leadDays": cost // 100, "items": [{"sku": sku, "packCost": cost}]})
                page.get_by_role("button", name="Save").click()
                expect(page.get_by_role("dialog")).to_have_count(1 if sku == "pot" else 0)
            expect(page.get_by_role("dialog").get_by_role("alert")).to_contain_text("Someone else changed this")
            submit(page, "Cancel")
            expect(cell(page, "pot ", "Cost of a pack")).to_have_text("Unknown")
            row(page, "pot ").get_by_role("button", name="Remove").click()
            submit(page, "Remove")
            expect(page.locator("tbody tr")).to_have_count(2)
            expect(page.locator(".facts")).to_contain_text(SUPPLIER)
            o.assert_well_made(page, "supplier")

            dialog = draft(page, ["Green tea", "Minas cheese"])
            enter(dialog, {"Quantity: Green tea": 20, "Quantity: Minas cheese": "1,2345"})
            expect(dialog.get_by_label("Total cost: Green tea")).to_have_value("50.00")
            dialog.get_by_role("button", name="Create draft").click()
            expect(dialog.get_by_role("alert")).to_contain_text("Enter a number such as 1.250")
            enter(dialog, {"Quantity: Minas cheese": "5"})
            o.assert_well_made(page, "purchase-draft")
            submit(page, "Create draft")
            expect(status(page)).to_have_text("Draft")
            book_units(page, "Edit", {"Quantity: Green tea": 30, "Note": "Back door"}, "Save")
            expect(page.locator(".facts")).to_contain_text("R$275.00")
            book_units(page, "Place order")
            expect(status(page)).to_have_text("Ordered")
            assert (stock(o, "tea"), stock(o, "cheese")) == ((3, 0, 30), (0, 0, 5000))

            page.emulate_media(media="print")
            expect(cell(page, "tea", "Supplier’s code")).to_have_text("CHA 1")
            expect(page.get_by_role("button")).to_have_count(0)
            page.emulate_media(media="screen")
            page.evaluate("() => { window.print = () => { document.body.dataset.printed = 'yes'; }; }")
            press(page, "Print")
            expect(page.locator("body")).to_have_attribute("data-printed", "yes")

        with o.visit("/purchases/PO1", token=o.node.grant("rui", "store", "--location", "porto"), viewport=PHONE) as page:
            expect(page.get_by_role("main").get_by_role("button")).to_have_text(["Receive", "Print"])
            dialog = press(page, "Receive")
            enter(dialog, {"Received: Green tea": 32, "Damaged: Green tea": 2, "Received: Minas cheese": "3.25"})
            dialog.get_by_role("button", name="Receive", exact=True).click()
            expect(dialog.get_by_role("alert")).to_contain_text("Green tea: the order allows at most 33 more")
            o.assert_well_made(page, "purchase-receive")
            enter(dialog, {"Received: Green tea": 31})
            submit(page, "Receive")
            expect(status(page)).to_have_text("Partly received")
            expect(cell(page, "tea", "Surplus")).to_have_text("3")
            expect(cell(page, "cheese", "Still to come")).to_have_text("1.750 kg")
            o.assert_well_made(page, "purchase")

        with o.visit("/purchases/PO1") as page:
            book_units(page, "Close order")
            expect(cell(page, "cheese", "Cancelled")).to_have_text("1.750 kg")
            o.assert_well_made(page, "purchase")
            draft(page, ["Green tea"])
            submit(page, "Create draft")
            book_units(page, "Place order")
            expect(status(page)).to_have_text("Ordered")
            book_units(page, "Cancel order")
            expect(status(page)).to_have_text("Cancelled")
            expect(open_screen(page, "Purchases").get_by_text("No purchase orders here")).to_be_visible()
            page.get_by_label("Show").select_option(label="All")
            expect(page.locator("tbody th")).to_have_text(["PO2", "PO1"])
            o.assert_well_made(page, "purchases")
        assert (stock(o, "tea"), stock(o, "cheese")) == ((36, 2, 0), (3250, 0, 0))


@check
def office_invoice_is_dropped_answered_and_booked_once(shop):
    lines = [Line("CHA 1", "CHÁ <img src=x> VERDE", 2, "60.00", unit="CX"), Line("QJ", "QUEIJO MINAS", "7.35", "220.50", unit="KG"),
             Line("PAL", "PALETE", 1, "35.00")]
    with office(shop) as o:
        add_cheese(o)
        with o.visit("/invoices") as page:
            drop_invoice(page, invoice(1, lines, environment=2))
            expect(page.get_by_role("main").get_by_role("alert")).to_contain_text("invoice 1 of Distribuidora Aurora Ltda is a test")
            drop_invoice(page, invoice(1, lines))
            expect(row(page, "line-1")).to_contain_text("CHÁ <img src=x> VERDE")
            page.get_by_label("Deliver to").select_option(label="Porto")
            expect(page.get_by_label("Deliver to")).to_be_focused()
            page.get_by_role("button", name="Book invoice").click()
            expect(page.locator("form").get_by_role("alert")).to_have_text("3 lines need your answer.")

            dialog = answer_line(page, 1, "Green tea")
            dialog.get_by_role("button", name="Match").click()
            expect(dialog.get_by_role("alert")).to_contain_text("doesn’t say how much one CX holds")
            enter(dialog, {"Units in one CX": 12})
            o.assert_well_made(page, "invoice-answer")
            submit(page, "Match")
            answer_line(page, 2, "Minas cheese")
            submit(page, "Match")
            expect(cell(page, "line-2", "Quantity")).to_have_text("7.350 kg")
            o.assert_well_made(page, "invoice")
            row(page, "line-3").get_by_role("button").click()
            submit(page, "Leave out")
            book_invoice(page, "PO1")
            assert (stock(o, "tea"), stock(o, "cheese")) == ((3, 0, 24), (0, 0, 7350))

            drop_invoice(open_screen(page, "Invoices"), invoice(1, lines))
            expect(page.get_by_role("main").get_by_role("alert")).to_contain_text("is already booked, to order PO1")
            expect(page.locator("tbody tr")).to_contain_text(["R$280.50"])

        o.post("/v1/locations:upsert", {"location": "porto", "name": "Porto", "taxId": BUYER})
        with o.visit("/invoices", viewport=PHONE, locale="pt-BR") as page:
            drop_invoice(page, invoice(2, lines, purpose=4))
            expect(page.get_by_role("main").get_by_role("alert")).to_contain_text("nota de devolução")
            drop_invoice(page, invoice(2, lines[:2]))
            expect(page.locator("form .badge")).to_have_text(["Pelo código"] * 2)
            page.get_by_role("combobox", name="Pedido de compra").select_option(label="Novo pedido de compra")
            expect(page.get_by_role("combobox", name="Pedido de compra")).to_be_focused()
            o.assert_well_made(page, "invoice")
            page.get_by_role("button", name="Lançar a nota", exact=True).click()
            expect(page.get_by_role("heading", level=1)).to_have_text("Pedido de compra PO2")
        assert stock(o, "tea") == (3, 0, 48)
