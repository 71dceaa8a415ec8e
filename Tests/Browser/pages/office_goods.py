"""Goods by weight in the back office."""
from playwright.sync_api import expect

from checks.harness import check
from pages.office import cell, editor, office, row, submit
from pages.office_desk import download, figure, go_to, records, reservation_of, sell

PRICE = {"amount": 2490, "currency": "EUR"}


def pick(dialog, label, sku):
    dialog.get_by_label(label).fill(sku)
    dialog.get_by_label(label).press("Enter")


def add_and_receive_ham(page):
    page.get_by_label("Name", exact=True).fill("Smoked ham")
    page.get_by_label("Product code").fill("ham")
    page.get_by_label("Sold by").select_option("kg")
    page.get_by_label("Price per kg").fill("24,90")
    page.get_by_label("Tolerance").fill("10")
    page.get_by_label("Number on scales").fill("42")
    page.get_by_role("button", name="Add product").click()
    page.get_by_role("link", name="See stock").click()
    page.get_by_role("button", name="Receive goods").click()
    dialog = editor(page)
    dialog.get_by_label("Location").select_option("lisbon")
    weight = dialog.get_by_label("Quantity: Smoked ham (kg)")
    weight.fill("4,2505")
    assert "0.001\u00a0kg" in weight.evaluate("input => input.validationMessage")
    weight.fill("4,25")
    pick(dialog, "Add a product", "tea")
    expect(dialog.get_by_label("Quantity: Green tea")).to_have_value("1")
    submit(page, "Receive")
    expect(page.locator(".toast")).to_have_text("Received at Lisboa: 1 + 4.250 kg.")
    expect(cell(page, "lisbon", "For sale")).to_have_text("Low4.250 kg")


def hand_over_more_and_take_some_back(o, page):
    line = {"sku": "ham", "location": "lisbon", "quantity": 500, "price": PRICE}
    o.post("/v1/orders", {"source": "web", "number": "A-1", "payment": "paid", "lines": [line]})
    order = reservation_of(o, "A-1")
    expect(cell(go_to(page, "/orders?list=picking"), "lisbon/ham", "Units to pick")).to_have_text("0.500 kg")
    expect(cell(go_to(page, f"/orders/{order}"), "lisbon/ham", "Price")).to_have_text("€24.90/kg")
    page.get_by_role("button", name="Hand over").click()
    weight = page.get_by_label("Units: Smoked ham (kg)")
    weight.fill("0.551")
    assert "0.550" in weight.evaluate("input => input.validationMessage")
    weight.fill("0.52")
    o.assert_well_made(page, "goods-hand-over")
    submit(page, "Hand over")
    expect(cell(page, "lisbon/ham", "Handed over")).to_have_text("0.520 kg")
    expect(page.locator(".figures dd").first).to_have_text("€12.95")
    page.get_by_role("button", name="Take a return").click()
    weight.fill("0,120")
    # The units are worth 2.99, and 0.50 is still due for the extra weight.
    expect(page.get_by_label("Refund in EUR")).to_have_value("2.49")
    submit(page, "Record the return")


def transfer_and_count(page):
    go_to(page, "/transfers?new=1&sku=ham&to=porto")
    dialog = editor(page)
    dialog.get_by_label("From").select_option("lisbon")
    dialog.get_by_label("Units: Smoked ham (kg)").fill("1,25")
    expect(cell(page, "ham", "Stock at source")).to_have_text("3.850 kg")
    submit(page, "Create transfer")
    page.get_by_role("button", name="Ship").click()
    submit(page, "Ship")
    page.get_by_role("button", name="Receive").click()
    dialog.get_by_label("Good: Smoked ham").fill("1.2")
    dialog.get_by_label("Lost: Smoked ham").fill(",05")
    submit(page, "Receive")
    expect(cell(page, "ham", "Lost")).to_have_text("0.050 kg")
    go_to(page, "/counts/lisbon").get_by_label("Counted: Smoked ham (kg)").fill("2,25")
    page.get_by_label("Counted: Green tea").fill("39")
    page.get_by_role("button", name="Review differences").click()
    expect(figure(page, "Units missing")).to_have_text("2 + 0.350 kg")
    page.get_by_role("button", name="Book the count").click()
    expect(page.get_by_role("table", name="Booked counts")).to_contain_text("-0.350 kg")


def oversell_and_deliver(o, page):
    line = {"sku": "ham", "location": "porto", "quantity": 1500, "price": PRICE}
    o.post("/v1/orders", {"source": "web", "number": "A-2", "payment": "paid-2", "lines": [line]})
    expect(go_to(page, "/conflicts").locator(".conflict")).to_contain_text("0.300 kg more of Smoked ham")
    page.get_by_role("button", name="Record a delivery").click()
    page.get_by_label("Units delivered (kg)").fill("0,75")
    submit(page, "Record a delivery")
    row(go_to(page, "/stock/product/ham"), "porto").get_by_role("button", name="Update").click()
    page.get_by_label("What do you want to do?").select_option(label="Mark as damaged")
    page.get_by_label("Reason").select_option(label="Broken")
    page.get_by_label("Quantity (kg)").fill("0,1")
    submit(page, "Save")
    expect(cell(page, "porto", "For sale")).to_have_text("Low0.350 kg")


@check
def office_goods_by_weight_are_added_moved_handed_over_and_reported(shop):
    with office(shop) as o, o.visit("/products?new=1") as page:
        add_and_receive_ham(page)
        item = o.get("/v1/items/ham?measured=true")
        assert (item["unit"], item["decimals"], item["tolerance"], item["scaleCode"], item["price"]) == ("kg", 3, 10, "42", PRICE), item
        hand_over_more_and_take_some_back(o, page)
        transfer_and_count(page)
        assert o.get("/v1/stock/lisbon/ham?measured=true&consistency=linearizable")["onHand"] == 2250
        oversell_and_deliver(o, page)

        sell(o, "lisbon", "tea", 2, 350)
        go_to(page, "/reports/best-sellers")
        expect(figure(page, "Units sold")).to_have_text("3")
        expect(cell(page, "ham", "Units sold")).to_have_text("0.520 kg")
        expect(cell(page, "ham", "Net sales")).to_have_text("€9.96")
        assert [(one["units_sold"], one["quantity"], one["unit"]) for one in records(download(page, "Export"))] == [
            ("2", "", ""), ("1", "0.520", "kg")]

        go_to(page, "/products/ham").get_by_label("Sold by").select_option("g")
        page.get_by_role("button", name="Save").click()
        expect(page.locator(".complaint")).to_contain_text("If it has only opening stock, use “Change unit”")
        page.on("dialog", lambda dialog: dialog.accept())

        go_to(page, "/stores")
        row(page, "lisbon").get_by_role("button", name="Edit").click()
        page.get_by_label("Tax ID").fill("12.345.678/0001-95")
        page.get_by_label("Layouts of scale labels").fill("20iiiiiwwwwwc 21PPC")
        page.get_by_role("button", name="Save").click()
        expect(page.get_by_role("dialog").get_by_role("alert")).to_contain_text("13 characters")
        page.get_by_label("Layouts of scale labels").fill("20iiiiiwwwwwc, 21IIIIIPPPPPC")
        submit(page, "Save")
        store = o.get("/v1/locations/lisbon")
        assert (store["name"], store["taxId"], store["scaleLabels"]) == ("Lisboa", "12345678000195", "20IIIIIWWWWWC 21IIIIIPPPPPC"), store
