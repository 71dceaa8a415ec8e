"""A shop's day by a client that openapi-python-client has made of a node's description; seven units are left."""
import sys
import uuid

from generated_client import Client, models
from generated_client.api.shops import count, receive_goods, sell, set_price, upsert_item, upsert_location

client = Client(sys.argv[1])


def write(operation, model, key=None, **body):
    return operation.sync(client=client, body=model.from_dict(body), idempotency_key=key or str(uuid.uuid4()))


def tea(**line):
    return {"location": "faro", "lines": [{"sku": "tea", **line}]}


for answer in (
        write(upsert_item, models.ItemRequest, sku="tea", title="Tea", price={"amount": 650, "currency": "EUR"}),
        write(upsert_location, models.LocationRequest, location="faro", name="Faro"),
        write(set_price, models.PriceRequest, sku="tea", location="faro", price={"amount": 590, "currency": "EUR"}),
        write(receive_goods, models.ReceiptRequest, **tea(quantity=10)),
        write(count, models.CountRequest, **tea(counted=9, book=10))):
    assert isinstance(answer, models.WriteAnswer), answer
first, again = (write(sell, models.SaleRequest, "receipt-00000001", **tea(quantity=2)) for _ in range(2))
assert (first.replayed, again.replayed, again.position) == (False, True, first.position), (first, again)
assert str(write(sell, models.SaleRequest, **tea(quantity=8)).reason) == "INSUFFICIENT_STOCK"
