"""When a product that is sold out will be back."""
from playwright.sync_api import expect

from checks import asking
from checks.harness import check, eventually
from estoque.v1 import purchasing_types_pb2


def ask(shop, kind, **fields):
    request = getattr(purchasing_types_pb2, f"{kind}Request")(request_id=asking.new_id(), actor="checks", **fields)
    return asking.until_answered(shop.node, kind, request)


@check
def a_sold_out_product_shows_the_earliest_date_of_its_purchase_orders(shop):
    sku, braga = shop.item("Copper still", Braga=1)
    shop.sell(sku, braga, 1)
    supplier = asking.new_name("supplier")
    ask(shop, "SetSupplier", supplier_id=supplier, name="Coppersmith", currency="EUR")

    def order(day, place=True):
        answer = ask(shop, "CreatePurchaseOrder", supplier_id=supplier, location_id=braga, expected=day, place=place,
                     lines=[{"sku": sku, "quantity": 6, "cost": 4200}])
        return answer.purchase_order.order

    with shop.visitor() as visitor:
        page = visitor.go(f"/item/{sku}")
        prospects = page.locator(".prospects p")
        expect(prospects).to_contain_text("We don’t know yet when")
        order("2099-01-01", place=False)
        later = order("2099-05-20")
        expect(prospects).to_have_text("Expected at Braga on 20 May 2099.")
        sooner = order("2099-03-04")
        expect(prospects).to_have_text("Expected at Braga on 4 March 2099.")
        ask(shop, "UpdatePurchaseOrder", order=sooner, action="ACTION_CANCEL")
        expect(prospects).to_have_text("Expected at Braga on 20 May 2099.")

        # A new date moves no stock, and must still replace the reply that the node has cached.
        def expected():
            return page.request.get(f"{visitor.base}/v1/items/{sku}/locations").json()["locations"][0].get("expected")

        assert expected() == expected() == "2099-05-20"
        ask(shop, "UpdatePurchaseOrder", order=later, expected="2021-02-03")
        eventually(lambda: expected() == "2021-02-03", 10, "the node shows the new date")
        page.reload()
        expect(prospects).to_have_text("More stock is on its way to Braga.")
        ask(shop, "ReceivePurchase", order=later, location_id=braga)
        expect(page.locator(".product-stock")).to_have_text("6 in stock")
        assert expected() is None
