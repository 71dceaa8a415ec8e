"""A week of mistakes, each made and undone on the pages. Afterwards they agree with books that never had the mistakes."""
import json
import re

from playwright.sync_api import expect

from checks.harness import check
from checks.invoice_files import BUYER, SUPPLIER, Line, invoice, key_of
from pages.office import LAPTOP, PHONE, cell, loaded, office, row, submit
from pages.office_buying import answer_line, book_invoice, drop_invoice, pick, status
from pages.office_desk import figure, go_to
from pages.office_stock import fill_update
from pages.office_transfers import book_units, create_transfer, enter, press
from pages.tally import Tally, reais
from pages.till import Scanner, agree, till_at
from pages.tillday import DONE
from pages.tillreturns import type_number
from pages.twostores import assert_synced

COFFEE = "7891000100103"
#: For each SKU, the title and the price in cents.
PRODUCTS = {"cap": ("Cap", 3990), "label": ("Label", 10), "dress": ("Dress", 19990), "honey": ("Honey", 3500), "jam": ("Jam", 1500),
            "coffee": ("Coffee", 1890), "tea": ("Tea", 990), "ham": ("Ham", 2490), "olives": ("Olives", 4800), "rice": ("Rice", 800)}
#: The cap's code is the one that it gets on Friday.
CAP, LABEL, DRESS, HONEY, COFFEES, TEA, HAM, OLIVES, RICE = (
    (sku, "centro") for sku in ("cap-blue", "label", "dress", "honey", "coffee", "tea", "ham", "olives", "rice"))


class Week:
    """The pages of the back office and of the till, and the tally."""

    def __init__(self, o, page, till):
        self.o, self.page, self.till, self.tally = o, page, till, Tally()

    def go(self, path):
        # A report is read once, from the node's database, which must have every write by then.
        self.o.get("/v1/locations?consistency=linearizable")
        return go_to(self.page, path)

    def look(self, name):
        """Checks the page as it is, on a phone and on a laptop."""
        for size in (PHONE, LAPTOP):
            self.page.set_viewport_size(size)
            self.o.assert_readable(self.page, f"mistakes-{name}")

    def sell(self, code, level, units, price):
        self.till.get_by_role("radio", name="Sell").click()
        Scanner(self.till).read(*[code] * units)
        self.till.keyboard.press("F2")
        expect(self.till.locator(DONE)).to_contain_text("Sale complete")
        assert_synced(self.till)
        self.tally.sell(level, units, price)

    def till_shows(self, sku, text):
        self.till.locator("#query").fill(sku)
        expect(self.till.locator(f'.item[data-sku="{sku}"]')).to_contain_text(re.compile(rf"(?<![\d.]){text} in stock"))
        self.till.locator("#query").clear()

    def receive(self, titles, values):
        dialog = press(self.go("/stock?location=centro"), "Receive goods")
        for title in titles:
            pick(dialog, "Add a product", title)
        enter(dialog, values)
        return dialog

    def money_is(self, *amounts):
        """Checks an order's total, paid, refunded, and due or owed."""
        expect(self.page.locator(".figures dd")).to_have_text([f"R${amount}" for amount in amounts])


def brl(amount):
    return {"amount": amount, "currency": "BRL"}


def set_up(o):
    o.post("/v1/settings:set", {"currency": "BRL"})
    o.post("/v1/locations:upsert", {"location": "centro", "name": "Loja Centro", "taxId": BUYER})
    o.post("/v1/locations:upsert", {"location": "sul", "name": "Loja Sul"})
    more = {"coffee": {"barcodes": [COFFEE]}, "ham": {"unit": "kg", "decimals": 3}}
    for sku, (title, price) in PRODUCTS.items():
        o.post("/v1/items:upsert", {"sku": sku, "title": title, "price": brl(price), **more.get(sku, {})})
    o.post("/v1/suppliers:upsert", {"supplier": "aurora", "name": "Aurora", "taxId": SUPPLIER, "currency": "BRL"})
    o.post("/v1/receipts", {"location": "centro", "lines": [{"sku": "olives", "quantity": 12}, {"sku": "rice", "quantity": 50}]})
    o.post("/v1/opening-costs", {"lines": [{"sku": sku, "location": "centro", "cost": brl(300)} for sku in ("olives", "rice")]})


def movement(page, text):
    return page.get_by_role("table", name="Movements").locator("tbody tr", has_text=text).first


def a_hundred_caps_for_ten_and_labels_booked_twice(week):
    page, tally = week.page, week.tally
    dialog = week.receive(["Cap", "Label", "Ham"], {
        "Quantity: Cap": 100, "Unit cost: Cap": "15", "Unit cost: Label": "0,0149", "Quantity: Label": 900,
        "Quantity: Ham (kg)": 5, "Total cost: Ham": "8.00", "Reference (optional)": "NF 8812"})
    expect(dialog.get_by_label("Total cost: Label")).to_have_value("13.41")
    expect(dialog.get_by_label("Cost per kg: Ham")).to_have_value("1.60")
    week.look("receive")
    submit(page, "Receive")
    week.receive(["Label"], {"Quantity: Label": 900})
    submit(page, "Receive")
    tally.buy(CAP, 10, "15.00")
    tally.buy(LABEL, 900, "0.0149")
    tally.buy(HAM, 5, "16.00")
    week.till_shows("cap", 100)
    week.sell("cap", CAP, 2, "39.90")

    dialog = fill_update(week.go("/stock/product/cap"), "centro", "Adjust: remove units", 90, "Correction of a mistake")
    question = dialog.get_by_label("Were too many booked in a delivery?")
    expect(question.locator("option")).to_contain_text(["Choose", "100 × R$15.00 · NF-8812", "count it as shrinkage"])
    question.select_option(index=1)
    week.look("correction")
    submit(page, "Save")
    delivery = re.search(r"Delivery no\. \d+", movement(page, "+100").inner_text())[0]
    expect(movement(page, "-90").locator("th")).to_have_text(f"Delivery undone{delivery} · NF-8812")
    fill_update(page, "centro", "Adjust: remove units", 1, "Stolen")
    submit(page, "Save")
    tally.lose(CAP, 1)

    movement(week.go("/stock/movements"), "Label").get_by_role("button", name="Undo").click()
    enter(page.get_by_role("dialog"), {"Units that never came: Label": 400})
    week.look("undo")
    submit(page, "Undo delivery")
    undo = movement(page, "+900").get_by_role("button", name="Undo")
    undo.click()
    expect(page.get_by_role("dialog").locator('td[data-name="Booked"]')).to_have_text("500")
    page.get_by_label("Undo all of it").check()
    submit(page, "Undo delivery")
    undo.click()
    expect(page.get_by_role("dialog")).to_contain_text("Nothing of this delivery is left")
    submit(page, "Close")
    week.look("movements")
    movement(page, "Ham").get_by_role("button", name="Correct cost").click()
    enter(page.get_by_role("dialog"), {"Cost per kg: Ham": "16"})
    submit(page, "Correct cost")


def order_goods(week, title, values):
    dialog = press(week.go("/purchases"), "New purchase order")
    dialog.get_by_label("Deliver to").select_option(label="Loja Centro")
    pick(dialog, "Add a product", title)
    enter(dialog, values)
    submit(week.page, "Create draft")
    book_units(week.page, "Place order")
    expect(status(week.page)).to_have_text("Ordered")


def a_total_typed_as_a_unit_cost(week):
    page, tally = week.page, week.tally
    order_goods(week, "Dress", {"Quantity: Dress": 10, "Unit cost: Dress": "900"})
    expect(cell(page, "dress", "Total cost")).to_have_text("R$9,000.00")
    book_units(page, "Receive")
    tally.buy(DRESS, 10, "90.00")
    week.till_shows("dress", 10)
    week.sell("dress", DRESS, 2, "199.90")
    create_transfer(page, "Loja Centro", "Loja Sul", {"Dress": 3})
    week.till.get_by_role("radio", name="Transfers").click()
    expect(week.till.locator(".waiting h3")).to_contain_text("Loja Sul")
    book_units(page, "Ship")
    book_units(page, "Receive")
    tally.move(DRESS, "sul", 3)

    expect(cell(week.go("/costs/margin?by=level"), "dress@centro", "Margin")).to_have_text("-R$1,400.20")
    row(week.go("/costs?by=level"), "dress@sul").get_by_role("button", name="Correct cost").click()
    for typed in ("1.500,00", "1,500.00"):
        enter(page.get_by_role("dialog"), {"Unit cost: Dress": typed})
        expect(page.get_by_label("Total cost: Dress")).to_have_value("15000.00")
        enter(page.get_by_role("dialog"), {"Total cost: Dress": typed})
        expect(page.get_by_label("Unit cost: Dress")).to_have_value("150.00")
    enter(page.get_by_role("dialog"), {"Total cost: Dress": "900"})
    expect(page.get_by_label("Unit cost: Dress")).to_have_value("90.00")
    week.look("cost")
    submit(page, "Correct cost")
    expect(cell(page, "dress@sul", "Average cost")).to_have_text("R$90.00")
    expect(cell(week.go("/purchases/PO1"), "dress", "Unit cost")).to_have_text("R$90.00")


def an_invoice_matched_wrongly_and_one_after_its_goods(week):
    page, till, tally = week.page, week.till, week.tally
    honey = invoice(1, [Line("MEL", "MEL 500G", 6, "120.00")])
    for title, order in (("Jam", "PO2"), ("Honey", "PO3")):
        drop_invoice(week.go("/invoices"), honey)
        answer_line(page, 1, title)
        submit(page, "Match")
        book_invoice(page, order)
        if title == "Jam":
            row(week.go("/invoices"), key_of(1)).get_by_role("button", name="Take back").click()
            submit(page, "Take back")
    book_units(page, "Receive")
    tally.buy(HONEY, 6, "20.00")

    till.get_by_role("radio", name="Receive").click()
    Scanner(till).read(*[COFFEE] * 4)
    till.get_by_role("button", name="Enter costs").click()
    till.get_by_label("Coffee: cost of one unit").fill("10")
    agree(till, "Apply")
    expect(till.locator(".line-sum")).to_have_text("R$40.00")
    till.keyboard.press("F2")
    expect(till.locator(DONE)).to_contain_text("Coffee: 4 on the shelf now")
    tally.buy(COFFEES, 4, "10.50")
    week.sell(COFFEE, COFFEES, 1, "18.90")
    expect(cell(week.go("/costs?by=level"), "coffee@centro", "Value on hand")).to_have_text("R$30.00")
    drop_invoice(week.go("/invoices"), invoice(2, [Line("CAF", "CAFE 500G", 4, "42.00", gtin=COFFEE)]))
    page.get_by_label("They were received without an order").check()
    expect(page.get_by_role("combobox", name="Purchase order")).to_have_value("new")
    book_invoice(page, "PO4")
    expect(cell(page, "coffee", "Invoiced cost")).to_have_text("R$42.00R$10.50 each")


def a_return_to_the_supplier_and_its_replacement(week):
    page, tally = week.page, week.tally
    order_goods(week, "Tea", {"Quantity: Tea": 20, "Unit cost: Tea": "4.20"})
    enter(press(page, "Edit"), {"Quantity: Tea": 24})
    week.look("edit")
    submit(page, "Save")
    expect(cell(page, "tea", "Total cost")).to_have_text("R$100.80")
    book_units(page, "Receive", {"Received: Tea": 23, "Damaged: Tea": 1})
    tally.buy(TEA, 24, "4.20")
    book_units(page, "Return to supplier", {"Units to return: Tea": 3, "Damaged: Tea": 1})
    tally.send_back(TEA, 4)
    expect(cell(page, "tea", "Returned")).to_have_text("4")
    expect(press(page, "Reopen order").get_by_label("Still to come: Tea")).to_have_value("4")
    week.look("reopen")
    submit(page, "Reopen order")
    book_units(page, "Receive")
    tally.buy(TEA, 4, "4.20")
    expect(status(page)).to_have_text("Closed")
    week.look("purchase")

    dialog = fill_update(week.go("/stock/product/honey"), "centro", "Return to supplier")
    dialog.get_by_label("Which delivery?").select_option(index=1)
    enter(dialog, {"Units to return": 1})
    submit(page, "Save")
    tally.send_back(HONEY, 1)
    expect(movement(page, "-1").locator("th")).to_have_text("Returned to the supplierPurchase order PO3")


def a_wrong_code_unit_and_opening_cost(week):
    page = week.page
    dialog = press(week.go("/products/cap"), "Change unit")
    dialog.get_by_label("Sold by").select_option("kg")
    dialog.get_by_role("button", name="Change unit").click()
    expect(dialog.get_by_role("alert")).to_contain_text("has been sold, reserved, ordered or transferred")
    week.look("unit")
    submit(page, "Cancel")
    enter(press(page, "Change code"), {"New code": "tea"})
    dialog.get_by_role("button", name="Change code").click()
    expect(dialog.get_by_role("alert")).to_contain_text("is another product’s code")
    enter(dialog, {"New code": "cap-blue"})
    submit(page, "Change code")
    expect(page.locator(".heading")).to_contain_text("cap-blue · formerly cap")
    week.look("product")
    week.sell("cap", CAP, 1, "39.90")

    row(week.go("/costs?by=level"), "olives@centro").get_by_role("button", name="Correct cost").click()
    question = page.get_by_label("Which cost was wrong?")
    expect(question.locator("option")).to_contain_text(["Choose", "Opening cost · 12 × R$3.00", "12 without a cost"])
    question.select_option(index=1)
    enter(page.get_by_role("dialog"), {"Unit cost: Olives": "30"})
    submit(page, "Correct cost")
    press(week.go("/products/olives"), "Change unit").get_by_label("Sold by").select_option("kg")
    submit(page, "Change unit")
    expect(page.get_by_label("Sold by")).to_have_value("kg")
    week.tally.open(OLIVES, 12, "30.00")
    week.tally.open(RICE, 50, "3.00")


def prepaid_order(o, number, lines, **amounts):
    o.post("/v1/orders", {
        "source": "web", "number": number, "payment": f"pay-{number}", "recipient": {"name": "Ana", "contact": "ana@example.com"},
        "lines": [{"sku": sku, "location": "centro", "quantity": units, "price": brl(PRODUCTS[sku][1])} for sku, units in lines.items()],
        **amounts})


def task(page, name):
    return page.locator(f'.task[data-key="{name}"]')


def a_heavier_ham_a_cancelled_line_and_goodwill(week):
    o, page, tally = week.o, week.page, week.tally
    prepaid_order(o, "W1", {"ham": 500})
    prepaid_order(o, "W2", {"dress": 1, "tea": 1}, shipping=brl(1500))
    book_units(week.go("/orders/W1"), "Hand over", {"Units: Ham (kg)": "0.550"})
    tally.sell(HAM, "0.550", "24.90")
    week.money_is("13.70", "12.45", "0.00", "1.25")
    book_units(week.go("/orders/W2"), "Hand over", {"Units: Tea": ""})
    tally.sell(DRESS, 1, "199.90")
    expect(cell(page, "centro/dress", "Open")).to_have_text("0")
    book_units(page, "Cancel order")
    week.money_is("214.90", "224.80", "0.00", "9.90")
    type_number(week.till, "W2")
    expect(week.till.locator(".paid")).to_contain_text(re.compile(r"Loja Centro.*Paid\s*R\$224\.80"))

    expect(task(week.go(""), "moneyDue").get_by_role("listitem")).to_have_text(["W1 · AnaR$1.25"])
    expect(task(page, "moneyOwed").get_by_role("listitem")).to_have_text(["W2 · AnaR$9.90"])
    week.look("today")
    task(page, "moneyOwed").get_by_role("link", name="Refund").click()
    expect(page.locator('td[data-name="Payment"]')).to_have_text(["R$9.90 to refund"])
    page.get_by_role("link", name="W2").click()
    expect(press(loaded(page), "Record refund").get_by_label("Amount (BRL)")).to_have_value("9.90")
    submit(page, "Record refund")
    week.money_is("214.90", "224.80", "9.90", "0.00")
    dialog = press(page, "Record refund")
    enter(dialog, {"Amount (BRL)": "214.91"})
    dialog.get_by_role("button", name="Record refund").click()
    expect(dialog.get_by_role("alert")).to_contain_text("Refund above what is left of the payment")
    enter(dialog, {"Amount (BRL)": "20"})
    expect(dialog).to_contain_text("R$20.00 of this is goodwill")
    week.look("refund")
    submit(page, "Record refund")
    tally.give_back(DRESS, "20.00")
    week.money_is("194.90", "224.80", "29.90", "0.00")
    expect(page.locator(".facts").last.locator("div")).to_have_text(["ShippingR$15.00", "Goodwill-R$20.00"])
    week.look("order")
    # The till's screen has the refunds that were made without goods.
    week.till.get_by_role("button", name="Clear").click()
    type_number(week.till, "W2")
    expect(week.till.locator(".paid")).to_contain_text("R$29.90")

    week.go("/orders?state=due").get_by_role("link", name="W1").click()
    book_units(loaded(page), "Record payment", {"Amount (BRL)": "1", "Payment reference": "pix-1"})
    week.money_is("13.70", "13.45", "0.00", "0.25")
    book_units(page, "Waive")
    tally.give_back(HAM, "0.25")
    week.money_is("13.45", "13.45", "0.00", "0.00")


def assert_column(page, column, texts):
    """Checks a column's cell in the row of each level."""
    for level, text in texts.items():
        expect(cell(page, "@".join(level), column)).to_have_text(text)


def assert_pages_agree(week):
    page, tally = week.page, week.tally

    def amounts(counter):
        return {level: reais(amount) for level, amount in counter.items()}

    def quantity(sku, units):
        return f"{units:.3f} kg" if sku in ("ham", "olives") else str(units)

    on_hand = {level: quantity(level[0], units) for level, units in tally.units.items()}
    assert_column(week.go("/stock?filter=in_stock"), "On hand", on_hand)
    expect(page.locator("tbody tr")).to_have_count(len(on_hand))
    week.go("/products")
    for sku in {sku for sku, _ in on_hand}:
        units = sum(units for level, units in tally.units.items() if level[0] == sku)
        expect(row(page, sku).locator('td[data-kind="number"]')).to_have_text([re.compile("R"), quantity(sku, units), quantity(sku, 0)])
    for level in (CAP, DRESS, HONEY, COFFEES, TEA):
        week.till_shows(level[0], on_hand[level])

    assert_column(week.go("/costs?by=level"), "Value on hand", amounts(tally.value))
    assert_column(page, "Average cost", {LABEL: "R$0.0149", OLIVES: "R$30.00/kg"})
    expect(page.locator(".figures dd")).to_have_text([reais(tally.value.total()), "R$0.00"])
    week.look("value")
    margins = {level: revenue - tally.cost_of_sales[level] for level, revenue in tally.revenue.items()}
    assert_column(week.go("/costs/margin?by=level"), "Margin", amounts(margins))
    for name, counter in (("Net sales", tally.revenue), ("Cost of sales", tally.cost_of_sales), ("Margin", margins)):
        expect(figure(page, name)).to_have_text(reais(sum(counter.values())))
    page.get_by_text("How the stock’s value changed").first.click()
    steps = 0, tally.opening, tally.purchases, -tally.cost_of_sales.total(), -tally.shrinkage.total(), tally.value.total()
    expect(page.locator('td[data-name="Amount"]')).to_have_text([reais(amount) for amount in steps])
    assert_column(week.go("/costs/shrinkage?by=level"), "Shrinkage", amounts(tally.shrinkage))
    expect(figure(page, "Shrinkage")).to_have_text(reais(tally.shrinkage.total()))
    expect(figure(week.go("/reports"), "Net sales")).to_have_text(reais(tally.revenue.total()))

    # From the newest: tea, coffee, honey, the order of the invoice that was taken back, and dresses.
    totals = week.go("/purchases?filter=all").locator('td[data-name="Total"]')
    expect(totals).to_have_text(["R$100.80", "R$42.00", "R$120.00", "Unknown", "R$900.00"])
    expect(week.go("/orders?state=closed").locator('td[data-name="Total"]')).to_have_text(["R$194.90", "R$13.45"])
    expect(page.locator('td[data-name="Payment"]')).to_have_text(["Paid", "Paid"])
    expect(week.go("").locator('.task[data-key^="money"], .task[data-key="conflicts"]')).to_have_count(0)


@check
def office_week_of_mistakes_leaves_the_books_as_if_none_was_made(shop):
    with office(shop, is_stocked=False) as o:
        set_up(o)
        with till_at(shop, "centro", "rice", node_ports=[int(o.node.rpc.split(":")[1])]) as till, o.visit() as page:
            week = Week(o, page, till)
            a_hundred_caps_for_ten_and_labels_booked_twice(week)
            a_total_typed_as_a_unit_cost(week)
            an_invoice_matched_wrongly_and_one_after_its_goods(week)
            a_return_to_the_supplier_and_its_replacement(week)
            a_wrong_code_unit_and_opening_cost(week)
            a_heavier_ham_a_cancelled_line_and_goodwill(week)
            assert_pages_agree(week)
        assert json.loads(o.node.run("cluster", "verify", "--output", "json"))["isWell"]
