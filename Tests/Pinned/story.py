"""One day of a small chain, which uses every route and command. Each function is a chapter, with a file in `expected`."""
import base64
import datetime
import json
import pathlib

from mistakes import record_mistakes
from stage import wait_until

# These zones have UTC's days all year, so the story has only one midnight to avoid.
CHAIN_ZONE, STORE_ZONE = "Africa/Abidjan", "Atlantic/Reykjavik"
CART = "a-random-secret-of-22-characters-or-more"
RECIPIENT = {"name": "Ana Lima", "contact": "ana@example.com", "address": "Rua Augusta 24, Lisboa"}
INVOICE = (pathlib.Path(__file__).parent / "invoice.xml").read_text()


def money(amount):
    return {"amount": amount, "currency": "BRL"}


def lines(**quantities):
    return [{"sku": sku, "quantity": quantity} for sku, quantity in quantities.items()]


def catalogue(s):
    s.start("node", f"node start --id n1 --data n1 --members n1={s.address('peer')} --peer-address {s.address('peer')} "
            f"--rpc-address {s.address('rpc')} --http-address {s.address('main')} --staff-address {s.address('staff')} --visitor-share 100")
    wait_until("the node takes writes", lambda: s.ask("main", "/readyz/write")[0] == 200)
    wait_until("the node has stored its first entry", lambda: "stored: 1" in s.ask("staff", "/readyz")[1])
    for path in ("/livez", "/readyz", "/readyz/caught-up", "/readyz/write", "/v1/settings", "/v1/order-policy", "/v1/caller"):
        s.http("staff", path)
    s.descriptions = {server: s.peek(server, "/openapi.json") for server in ("main", "staff")}
    s.cli("settings get")
    s.http("staff", "/v1/settings:set", {"timeZone": CHAIN_ZONE, "currency": "BRL"})
    s.cli_write("settings set --currency BRL")
    s.http("staff", "/v1/settings")
    s.http("staff", "/v1/locations:upsert", {
        "location": "lisbon", "name": "Lisboa, Rua Augusta", "kind": "STORE", "priority": 10, "sellsOnline": True, "state": "ACTIVE",
        "quantityBound": 5000, "address": "Rua Augusta 24", "coordinates": "38.7095,-9.1373", "timeZone": STORE_ZONE,
        "openingHours": "Mo-Fr 09:00-19:00", "scaleLabels": "20IIIIIWWWWWC 21IIIIIPPPPPC", "taxId": "44555666000181",
        "expectedVersion": 0})
    s.http("staff", "/v1/locations:upsert", {"location": "porto", "name": "Porto", "defaultTimeZone": "UTC"})
    s.http("staff", "/v1/locations:upsert", {"location": "porto", "priority": 20, "only": ["priority"]})
    s.cli_write("location upsert depot --name Depot --kind warehouse --no-online")
    s.cli_write("location edit depot --priority 30")
    s.http("staff", "/v1/items:upsert", {
        "sku": "tea", "title": 'Chá "Earl Grey", 100 g', "attributes": {"origin": "India/Assam", "shelf": "A1"}, "price": money(650),
        "state": "ACTIVE", "barcodes": ["5012345678900"], "image": "https://shop.example/tea.jpg", "cases": ["15012345678907=6"],
        "expectedVersion": 0})
    s.http("staff", "/v1/items:upsert", {"sku": "ham", "title": "Smoked ham", "price": money(2490), "unit": "kg", "decimals": 3,
                                         "tolerance": 10, "scaleCode": "42"})
    s.http("staff", "/v1/items:upsert", {"sku": "tees", "title": "T-shirt, S", "price": money(1500), "product": "tee",
                                         "productTitle": "T-shirt", "options": [{"name": "Size", "value": "S"}]})
    s.cli_write("item upsert teem --title 'T-shirt, M' --price 15.00 --currency BRL --product tee --product-title T-shirt --option Size=M")
    s.http("staff", "/v1/items:upsert", {"sku": "cup", "title": "=Cup"})
    s.http("staff", "/v1/items:upsert", {"sku": "old", "title": "Old stock"})
    s.http("staff", "/v1/items:upsert", {"sku": "old", "state": "ARCHIVED", "only": ["state"]})
    s.cli_write("item edit cup --attribute colour=white")
    s.http("staff", "/v1/items:upsert", {"sku": "cup", "title": "Cup", "expectedVersion": 1}, status=409)
    s.http("staff", "/v1/prices", {"sku": "tea", "location": "porto", "price": money(590), "expectedVersion": 0})
    s.cli_write("offer set ham@porto --price 22.90 --currency BRL --attribute shelf=B2")
    s.cli_write("offer set cup@lisbon --attribute shelf=C3")


def stock(s):
    s.http("staff", "/v1/receipts", {"location": "lisbon", "document": "note-1", "really": True, "lines": [
        {"sku": "tea", "quantity": 90, "cost": money(27000)}, {"sku": "ham", "quantity": 12500, "cost": money(15000)},
        *lines(tees=4, cup=30)]})
    s.http("staff", "/v1/receipts", {"location": "porto", "lines": lines(tea=8, ham=2000, teem=1)})
    s.cli_write("stock receive tea@depot=500 ham@depot=40.5 --cost tea=1400.00 --currency BRL --document note-2")
    s.http("staff", "/v1/opening-costs", {"lines": [{"sku": "tea", "location": "porto", "cost": money(3700), "per": 12}],
                                          "revalue": True, "document": "books-1"})
    s.cli_write("cost set ham@porto=11.00 tees@lisbon=7.00 --currency BRL")
    s.http("staff", "/v1/sales", {"location": "lisbon", "lines": lines(tea=3, ham=350, cup=1), "sale": "sale-1", "document": "r-1"})
    s.http("staff", "/v1/sales", {"location": "porto", "lines": lines(teem=1)})
    s.http("staff", "/v1/sales", {"location": "porto", "lines": lines(tea=99, ham=9000)}, status=409)
    s.cli_write("stock sell tea@lisbon=2 ham@lisbon=0,250 --sale sale-2")
    s.cli_write("stock sell tea@porto=99", code=1)
    s.http("staff", "/v1/returns", {
        "location": "porto", "lines": [{"sku": "tea", "quantity": 1, "soldAt": "lisbon"}], "disposition": "DAMAGED", "sale": "sale-1",
        "reason": "torn", "document": "r-2", "returnId": "return-1",
        "refund": {"receipt": "refund-1", "currency": "BRL", "tenders": [{"label": "CASH", "amount": 650}], "change": 0,
                   "discounts": [{"label": "staff", "amount": 10}]}})
    s.cli_write("sale return sale-2 ham@lisbon=0.1 --refund 2.49 --currency BRL --refund-id refund-2")
    s.http("staff", "/v1/counts", {"location": "lisbon", "lines": [{"sku": "cup", "counted": 28, "book": 29}],
                                   "document": "count-1", "really": False})
    s.http("staff", "/v1/damage", {"location": "lisbon", "lines": lines(tea=3), "reason": "wet", "document": "d-1"})
    s.http("staff", "/v1/write-offs", {"location": "lisbon", "lines": lines(tea=1), "reason": "scrapped", "document": "d-2"})
    s.http("staff", "/v1/adjustments", {"location": "lisbon", "lines": lines(ham=-120), "reason": "dried", "document": "d-3",
                                        "really": False})
    s.http("staff", "/v1/stock-policies", {"sku": "tea", "location": "depot", "safetyStock": 2, "backorderLimit": 5, "expectedVersion": 1})
    s.cli_write("stock adjust tea@depot=-2 --reason stolen")
    s.cli_write("stock count tea@depot=497:498")
    s.cli_write("stock mark-unavailable tea@depot=2 --reason wet")
    s.cli_write("stock write-off tea@depot=1 --reason scrapped")
    s.cli_write("stock policy ham@depot --safety-stock 0.5")
    s.run("stock sell tea@lisbon=1 --validate-only --output json")
    s.http("staff", "/v1/batches", {"writes": [{"path": "/v1/sales", "body": {"location": "lisbon", "lines": lines(cup=1)}},
                                               {"path": "/v1/prices",
                                                "body": {"sku": "tees", "location": "lisbon", "price": money(1400)}}]})
    s.http("staff", "/v1/batches", {"writes": [{"path": "/v1/sales", "body": {"location": "lisbon", "lines": lines(cup=99)}}]}, status=409)
    for transfer in ("t-1", "t-2"):
        s.http("staff", "/v1/transfers", {"transfer": transfer, "from": "depot", "to": "porto", "lines": lines(tea=10, ham=1500),
                                          "document": "plan-1"})
    s.http("staff", "/v1/transfers/t-1/ship", {"lines": lines(tea=8, ham=1500), "document": "truck-1"})
    s.http("staff", "/v1/transfers/t-1/arrive", {"lines": [{"sku": "tea", "ok": 5, "rejected": 1, "lost": 1}], "document": "dock-1"})
    s.http("staff", "/v1/transfers/t-2/cancel", {"reason": "mistake"})
    s.cli_write("transfer create tea=6 ham=1.5 --from depot --to lisbon --id t-3")
    s.cli_write("transfer ship t-3")
    s.cli_write("transfer receive t-3 tea=5:1 ham=1.5")
    s.http("staff", "/v1/transfers", {"transfer": "t-4", "from": "depot", "to": "lisbon", "lines": lines(tea=1)})
    s.cli_write("transfer cancel t-4 --reason mistake")


def orders(s):
    def hold(action="", status=None, **body):
        status = status or (200 if action else 201)
        return s.http("main", f"/v1/holds{action}", {"requestId": f"00000000-0000-4000-8000-{len(s.requests):012}", "cart": CART, **body},
                      status)

    s.http("staff", "/v1/order-policy:set", {"unpaidMinutes": 2880, "recipientDays": 90})
    s.cli_write("order policy --pay-within 3d")
    s.cli("order policy")
    first, second, third = (f"00000000-0000-4000-8000-00000000000{digit}" for digit in "abc")
    hold(reservation=first, lines=lines(tea=1))
    hold(reservation=second, replaces=first, ttlMs=600_000, lines=[{"sku": "tea", "quantity": 2, "location": "lisbon"}, *lines(ham=500)])
    hold(lines=lines(teem=1), status=409)
    hold(f"/{second}:extend", ttlMs=900_000)
    hold(f"/{second}:confirm", recipient=RECIPIENT, expectedPrices=[{"sku": "tea", "location": "lisbon", "price": money(1)}], status=409)
    hold(f"/{second}:confirm", recipient=RECIPIENT)
    hold(reservation=third, lines=lines(cup=1))
    hold(f"/{third}:release")
    s.http("main", f"/v1/reservations/{second}")
    s.http("staff", f"/v1/reservations/{second}/mark-paid", {"payment": "pay-1"})
    s.http("staff", f"/v1/pickups/{second}/fulfill", {"location": "lisbon", "lines": lines(ham=520), "releasesRest": False})
    s.http("staff", f"/v1/reservations/{second}/cancel", {"lines": [{"sku": "tea", "location": "lisbon", "quantity": 1}],
                                                          "reason": "asked"})
    s.http("staff", "/v1/returns", {"location": "lisbon", "reservation": second, "lines": lines(ham=100)})
    s.cli_write("reservation reserve tea@lisbon=3 ham@lisbon=0.5 --owner customer:bob --id cart-1 --ttl 1h")
    s.cli_write("reservation extend cart-1 --ttl 2h")
    s.cli_write("reservation confirm cart-1 --order A-1 --name Bob --contact bob@example.com")
    s.cli_write("reservation mark-paid cart-1 --payment pay-2")
    s.cli_write("reservation release cart-1 tea@lisbon=1 --reason asked")
    s.cli_write("reservation fulfill cart-1")
    s.cli_write("reservation return cart-1 tea@lisbon=1 --refund 6.50 --currency BRL --refund-id refund-3")
    s.cli_write("reservation reserve --place cup=2 --owner customer:eva --id cart-2 --ttl 1h")
    s.http("staff", "/v1/orders", {"source": "market", "number": "M-1", "payment": "pay-3", "recipient": RECIPIENT,
                                   "lines": [{"sku": "teem", "location": "porto", "quantity": 2, "price": money(1450)}]})
    s.cli_write("order book M-2 tees@lisbon=9:14.00 --currency BRL --source market --payment pay-4")
    s.http("staff", "/v1/orders", {"source": "market", "number": "M-3", "payment": "pay-5",
                                   "recipient": {"name": "Rui", "contact": "rui@example.com"},
                                   "lines": [{"sku": "ham", "location": "porto", "quantity": 9000, "price": money(2290)}]})
    s.settle()
    conflicts = s.http("staff", "/v1/conflicts")["conflicts"]
    s.http("staff", f"/v1/conflicts/{conflicts[0]['conflict']}/resolve", {"decision": "DISMISS", "reason": "restocked"}, status=409)
    s.http("staff", "/v1/customers:export", {"contact": "ana@example.com"})
    s.http("staff", "/v1/customers:export", {"order": "A-1"})
    s.cli("customer export --contact ana@example.com")
    s.http("staff", "/v1/customers:erase", {"order": "M-3"})
    s.settle()
    s.http("staff", "/v1/customers:erase", {"contact": "nobody@example.com"})
    s.run("customer erase --order M-1 --validate-only --actor ana")
    s.run("customer erase --order M-1 --actor ana --output json")


def purchasing(s):
    s.http("staff", "/v1/suppliers:upsert", {
        "supplier": "leaf", "name": "Leaf & Co", "taxId": "12345678000195", "contact": "sales@leaf.example", "currency": "BRL",
        "leadDays": 5, "tolerance": 10, "expectedVersion": 0,
        "items": [{"sku": "tea", "code": "EG-100", "packSize": 12, "packUnit": "CX", "packCost": 3900}, {"sku": "ham", "packSize": 2500},
                  {"sku": "old"}]})
    s.http("staff", "/v1/suppliers:upsert", {"supplier": "leaf", "removing": ["old"]})
    s.cli_write("supplier set clay --name Clay --currency BRL")
    s.cli_write("supplier item clay cup --code C-1 --pack 6 --cost 12.00")
    s.http("staff", "/v1/purchase-orders", {"supplier": "leaf", "location": "lisbon", "expected": "2099-03-04", "note": "Back door",
                                            "place": False, "lines": [{"sku": "tea", "quantity": 48, "cost": 15000}, *lines(ham=5000)]})
    s.http("staff", "/v1/purchase-orders/PO1/update", {"lines": [{"sku": "tea", "quantity": 36, "cost": 11000}, *lines(ham=5000)],
                                                       "expected": "2099-03-05", "note": "Front door", "action": "PLACE",
                                                       "expectedVersion": 1})
    s.http("staff", "/v1/invoices", {
        "key": "inv-1", "supplier": "leaf", "location": "lisbon", "order": "PO1", "number": "17", "issued": "2020-01-02",
        "expected": "2099-03-06", "currency": "BRL", "final": False,
        "lines": [{"sku": "tea", "quantity": 24, "cost": 7500, "code": "EG-100", "packSize": 12, "packUnit": "CX"},
                  {"sku": "ham", "quantity": 2500, "cost": 3000}]})
    s.http("staff", "/v1/purchase-orders/PO1/receive", {"location": "lisbon", "lines": [{"sku": "tea", "ok": 22, "rejected": 2}],
                                                        "closes": False})
    s.http("staff", "/v1/purchase-orders/PO1/receive", {"location": "lisbon", "lines": [{"sku": "tea", "ok": 500}]}, status=409)
    s.cli_write("purchase create tea=24 ham=2.5 --from leaf --to porto")
    s.cli_write("purchase edit PO2 tea=12 ham=2.5 --note Urgent")
    s.cli_write("purchase place PO2")
    s.cli_write("purchase receive PO2 tea=10:1")
    s.cli_write("purchase close PO2")
    for _ in range(2):
        s.http("staff", "/v1/purchase-orders", {"supplier": "clay", "location": "porto", "lines": lines(cup=6)})
    s.cli_write("purchase cancel PO3")
    s.settle()
    file = {"xml": base64.b64encode(INVOICE.encode()).decode()}
    answers = {"location": "lisbon", "answers": [{"line": 1, "sku": "tea", "packSize": 12}, {"line": 2, "skip": True}], "final": True}
    s.http("staff", "/v1/invoices:check", file)
    s.http("staff", "/v1/invoices:check", file | {"supplier": "leaf", "order": "PO1"})
    s.http("staff", "/v1/invoices:check", file | answers)
    s.cli(f"import invoice {s.file('invoice.xml', INVOICE)} --match 1=tea --pack 1=12 --skip 2 --dry-run")
    s.http("staff", "/v1/invoices:import", file | answers)
    s.settle()
    s.cli("import invoice invoice.xml --actor ana")
    s.http("staff", "/v1/reorder-points", {"points": [{"sku": "cup", "location": "lisbon", "minimum": 40, "maximum": 60}]})
    s.cli_write("minmax set tea=50:80 ham=8:12.5 --at porto")


def imports(s):
    def finished(path):
        wait_until("the import rests", lambda: s.peek("staff", path)["phase"] in ("checked", "imported"))
        s.http("staff", path)

    for kind in ("items", "locations", "offers", "stock", "suppliers", "supplier-items", "minmax", "purchase-orders", "opening-costs",
                 "products"):
        s.http("staff", f"/v1/import-templates/{kind}")
    upload = s.http("staff", "/v1/imports?name=stock.csv&kind=stock", b"sku,location,receive\ncup,depot,5\nnothing,depot,1\n", status=201)
    path = f"/v1/imports/{upload['id']}"
    finished(path)
    s.http("staff", f"{path}/check?decimal=point", b"")
    finished(path)
    for part in ("preview", "refusals", "refused.csv"):
        s.http("staff", f"{path}/{part}")
    s.http("staff", f"{path}/run", b"")
    finished(path)
    s.http("staff", "/v1/imports")
    for kind, text in {
        "locations": "id,name\nfaro,Faro",
        "items": "sku,title,price,currency\npot,Moka pot,29.90,BRL",
        "offers": "sku,location,price,currency\npot,faro,27.90,BRL",
        "stock": "sku,location,receive\npot,faro,7",
        "reservations": "reservation,owner,sku,location,quantity,ttl\nold-1,customer:rui,pot,faro,1,1h",
        "suppliers": "supplier,name,currency,tax_id\nsteel,Steel,BRL,pt 501.234-567",
        "supplier-items": "supplier,sku,code,pack_size,pack_cost\nsteel,pot,P-3,4,60.00",
        "minmax": "sku,location,minimum,maximum\npot,faro,10,20",
        "purchase-orders": "order,supplier,location,sku,quantity\nold-1,steel,faro,pot,4",
        "opening-costs": "sku,location,unit_cost,currency\npot,faro,15.00,BRL",
        "products": "sku,name,size,price,cost,Faro\nhat-s,Hat,S,19.90,8.00,2\nhat-m,Hat,M,19.90,8.00,3",
    }.items():
        s.settle()
        command = f"import {kind} {s.file(f'{kind}.csv', text)} --actor ana"
        s.run(f"{command} --dry-run")
        s.run(f"{command} --output json")
    s.file("wrong.csv", "sku,location,receive\nnothing,faro,1")
    s.cli("import stock wrong.csv", code=1)


def reads(s):
    s.settle()
    for path in (
        "availability?sku=tea&sku=ham&sku=cup&sku=teem&sku=old&sku=nothing", "availability?sku=tea&sku=ham&location=porto",
        "items/tea", "items/ham", "items/tees", "items/cup", "items/tea/locations", "items/ham/locations", "items",
        "items?q=shirts&match=forgiving&group=product&facets=true", "items?page_size=2&sort=price&facets=true",
        "locations", "locations/lisbon", "locations/depot", "stock/lisbon/tea", "stock/lisbon/ham", "offers/porto/ham", "offers/lisbon/cup",
        "changes:poll?after=0&mode=log&sku=tees&wait=0s", "changes:poll?sku=ham&location=porto&wait=0s",
    ):
        s.http("main", f"/v1/{path}")
    s.http("main", "/v1/availability:batchGet", {"skus": ["tea", "ham", "nothing"]})
    last_bookmark = f'"position":{s.peek("staff", "/v1/position")["position"]},"stalenessMs"'
    s.http("main", "/v1/changes?sku=tea&sku=ham", until=last_bookmark)
    s.http("main", "/v1/changes?sku=ham&location=porto&mode=log&after=0", until=last_bookmark)
    for path, status in (("items/nothing", 404), ("nothing", 404), ("items?surprise=1", 400), ("availability", 400), ("levels", 403)):
        s.http("main", f"/v1/{path}", status=status)
    for path in (
        "position", "cluster", "cluster/history", "stock/lisbon/ham?as_of=30", "movements?page_size=500&order=oldest_first",
        "movements?sku=ham&location=porto&page_size=2", "reservations/cart-1", "reservations/cart-2", "transfers/t-1", "transfers/t-2",
        "sales/sale-1", "sales/sale-2", "sales:find?number=sale-1", "sales:find?number=A-1", "orders/W63", "orders/M-1", "orders/M-3",
        "order-policy", "stores", "attention",
    ):
        s.http("staff", f"/v1/{path}")


def lists(s):
    for path in (
        "products?state=all", "products?group=product&q=shirt", "offers", "levels", "levels?location=porto&as_of=30", "levels?filter=low",
        "level-history?sku=ham&points=2", "stock-movements?sku=ham", "orders", "orders?state=closed", "transfers?state=all",
        "location-status", "open-conflicts", "suppliers", "supplier-items", "purchase-orders?state=all", "invoices", "reorder-points",
        "reports/today", "reports/sales?by=day&days=2", "reports/sales?by=month&days=1", "reports/sales?by=store",
        "reports/sales?by=product", "documents?q=note-1",
        "reports/idle-stock", "reports/stockouts?sku=ham", "reports/refused-demand", "reports/lost-sales",
        "reports/accuracy", "reports/last-counted?sku=ham",
        *(f"reports/stock-value?by={by}" for by in ("store", "product", "level")), "reports/stock-value?by=level&filter=uncosted",
        *(f"reports/costs?days=2&by={by}" for by in ("store", "product", "level", "day")), "reorder-suggestions?filter=all",
    ):
        s.http("staff", f"/v1/{path}")
        s.http("staff", f"/v1/{path}{'&' if '?' in path else '?'}format=csv")
    s.http("staff", "/v1/supplier-items?page_size=1")


def command_line(s):
    s.cli("cluster verify")
    s.settle()
    s.cli_reads(
        "cluster status", "item get tea", "item get ham", "item list --archived", "item list --group", "location get lisbon",
        "location list", "offer get ham@porto", "offer list", "transfer get t-1", "transfer list", "sale get sale-1", "sale get A-1",
        "history --oldest-first --page-size 500", "search ham --at porto", "watch --after 0 --limit 60",
        "watch --after 0 --orders --limit 4",
        "stock get ham@lisbon", "stock list --at lisbon", "stock availability tea ham cup", "stock as-of ham --position 30",
        "reservation get cart-1", "reservation list", "order get W63", "conflict list", "supplier list", "supplier items",
        "purchase get PO1", "purchase list --state all", "purchase invoices", "minmax list", "cost value --by level", "cost uncosted",
        "cost margin --by product", "cost shrinkage", "reorder list --filter all", "retention show", "settings get",
    )
    s.run_together(["cost value --csv", "cost margin --csv", "reorder list --csv"])
    s.cli("item get nothing", code=1)
    kinds = ("items", "locations", "offers", "stock", "reservations", "journal", "suppliers", "supplier-items", "minmax",
             "purchase-orders", "opening-costs")
    s.run_together([f"export {kind} exported-{kind}.csv --output json" for kind in kinds] + ["export items table.csv"])
    for kind in kinds:
        s.write(f"### exported-{kind}.csv", (s.folder / f"exported-{kind}.csv").read_bytes().decode())
    now = datetime.datetime.now(datetime.UTC).strftime("%FT%T.%fZ")
    s.file("other.csv", "sku,location,quantity\npot,faro,5")
    s.cli(f"compare other.csv --as-of {now}")
    s.run("backup create first.backup --output json")
    s.run("backup create second.backup")
    s.cli("backup verify first.backup")
    s.run("restore first.backup --data first --id n1 --peer-address 127.0.0.1:7001 --output json")
    s.run("restore first.backup --data second --id n1 --peer-address 127.0.0.1:7001")
    s.cli("reorder accept --actor ana")
    s.run("reorder draft --at porto --actor ana --output json")
    s.run("reorder draft --actor ana")
    s.cli_write("retention keep 90")


def usage(s):
    """The argument parser refuses a missing or unknown argument by these declarations, so a few samples of its words are enough."""
    s.arguments = s.describe_commands()
    for name, arguments in s.arguments.items():
        s.write(f"estoque {name}: {' '.join(arguments)}")
    commands = (
        "item upsert tea", "item list --surprise", "item upsert tea --title Tea --price cheap --currency BRL",
        "location edit porto --kind hut",
        "stock sell tea", "stock sell ham@lisbon=0.3505", "transfer receive t-1 tea=x", "reservation extend cart-2 --ttl soon",
        "supplier set leaf --lead-days soon", "supplier item leaf tea --cost cheap", "purchase create tea=x --from leaf --to porto",
        "purchase place PO4 --expected soon", "purchase get 4x", "purchase list --state lost", "minmax set tea=x --at porto",
        "cost set tea@porto=cheap", "cost value --by colour",
    )
    s.run_together(commands, code=2)


def corrections(s):
    def bill(key):
        s.ask("staff", "/v1/invoices", {"key": key, "supplier": "clay", "location": "faro", "order": order, "currency": "BRL",
                                        "lines": [{"sku": "jar", "quantity": 20, "cost": 2400}]})
        s.settle()

    for sku in ("jar", "nuts"):
        s.run(f"item upsert {sku} --title {sku} --price 4.00 --currency BRL")
    s.run("stock receive jar@faro=100 nuts@faro=3 --cost jar=1500.00 --document note-9")
    s.settle()
    entry = s.http("staff", "/v1/deliveries?sku=jar")["deliveries"][0]["entry"]
    s.http("staff", "/v1/deliveries:reverse", {"entry": entry, "location": "faro", "lines": [{"sku": "jar", "ok": 80}], "isReturn": False})
    s.http("staff", "/v1/deliveries:correct-cost", {"entry": entry, "location": "faro", "currency": "BRL",
                                                    "lines": [{"sku": "jar", "quantity": 100, "cost": 149}]})
    s.cli_write("stock reverse note-9 jar=9")
    s.cli_write("stock return-to-supplier jar=1 --delivery note-9")
    s.cli_write("cost correct jar=1.50 --delivery note-9")
    order = json.loads(s.run("purchase create jar=20@1.25 --from clay --to faro --place --output json"))["purchaseOrder"]["order"]
    s.run(f"purchase receive {order}")
    s.cli_write(f"purchase return {order} jar=2")
    s.cli_write(f"purchase reopen {order}")
    s.cli_write(f"purchase reverse {order} jar=3")
    bill("inv-2")
    s.http("staff", "/v1/invoices:take-back", {"key": "inv-2"})
    bill("inv-3")
    s.cli_write("purchase take-back inv-3")
    s.http("staff", "/v1/items:change-unit", {"sku": "nuts", "unit": "kg", "decimals": 3})
    s.cli_write("item change-unit nuts --unit lb")
    s.http("staff", "/v1/items:change-unit", {"sku": "jar", "unit": "kg"}, status=409)
    s.http("staff", "/v1/items:rename", {"sku": "nuts", "newSku": "pecans"})
    s.cli_write("item rename nuts walnuts")

    s.run("reservation reserve jar@faro=3 --owner customer:eva --id cart-9 --ttl 1h")
    s.http("staff", "/v1/reservations/cart-9/confirm", {
        "order": "A-9", "recipient": RECIPIENT, "lineTotals": [{"sku": "jar", "location": "faro", "total": money(1000)}],
        "shipping": money(490), "discount": money(100)})
    s.http("staff", "/v1/reservations/cart-9/mark-paid", {"payment": "pay-9", "amount": money(1300)})
    s.http("staff", "/v1/reservations/cart-9/waive", {"reason": "small"})
    s.http("staff", "/v1/reservations/cart-9/refund", {"refundId": "refund-9", "amount": money(200), "reason": "late"})
    s.run("reservation release cart-9 jar@faro=1")
    s.settle()
    s.http("staff", "/v1/orders?filter=owed")
    s.cli("order list --owed")
    s.cli_write("order refund A-9 --refund-id refund-10 --amount 2.50")
    s.cli_write("order waive A-9")
    s.cli_write("order take-back A-9 --waiver")
    s.http("staff", "/v1/reservations/cart-9/take-back", {"refund": "refund-10", "reason": "typo"})
    s.cli_write("order waive A-9")

    order = {"source": "shop", "number": "S-1", "lines": [{"sku": "jar", "location": "faro", "quantity": 1, "price": money(400)}]}
    s.http("staff", "/v1/orders", {**order, "revision": 1})
    s.run("reservation fulfill shop:S-1")
    s.cli_write("reservation return shop:S-1 jar@faro=1 --void")
    s.http("staff", "/v1/orders", {**order, "revision": 3, "cancelled": True})
    s.http("staff", "/v1/orders", {**order, "revision": 2}, status=409)


def till(s):
    def is_idle():
        position = s.peek("staff", "/v1/position")["position"]
        status = s.peek("till", "/v1/status")
        return status["state"] == "CONNECTED" and status["outboxDepth"] + status["priceEdits"] == 0 and status["position"] >= position

    def post(path, body, status=200):
        s.http("till", f"/v1/{path}", body, status)
        wait_until("the agent is idle", is_idle)

    def payment(label, amount, **more):
        return {"day": today, "currency": "BRL", "tenders": [{"label": label, "amount": amount}], **more}

    today = datetime.datetime.now(datetime.UTC).date().isoformat()
    s.ask("staff", "/v1/transfers", {"transfer": "t-5", "from": "lisbon", "to": "porto", "lines": lines(tea=2, ham=500)})
    s.ask("staff", "/v1/transfers", {"transfer": "t-6", "from": "depot", "to": "lisbon", "lines": lines(tea=4)})
    s.ask("staff", "/v1/transfers/t-6/ship", {})
    s.run("reservation reserve tea@lisbon=2 --owner customer:rui --id cart-3 --ttl 1h")
    s.run("reservation confirm cart-3 --order A-3 --name Rui --contact rui@example.com")
    s.agent = s.start("agent", f"store run --location lisbon --data lisbon --node {s.address('rpc')} --patience 60s "
                      f"--http-address {s.address('till')} --rpc-address {s.address('till-rpc')}")
    wait_until("the agent is idle", is_idle)
    for path in ("status", "items?q=shirt&group=product", "items?q=ham", "items/15012345678907", "items/cup", "scans?code=2000042003500",
                 "scans?code=2100042008724", "scans?code=010501234567890017991231", "scans?code=nothing", "pickups", "transfers",
                 "purchase-orders", "locations"):
        s.http("till", f"/v1/{path}")
    s.http("till", "/livez")
    post("sales", {"lines": [*lines(tea=2), {"sku": "ham", "quantity": 350, "total": 872}], "sale": "sale-3", "document": "r-3",
                   "inHand": False, "payment": payment("CASH", 2500, change=378, discounts=[{"label": "staff", "amount": 50}])})
    post("sales", {"lines": lines(cup=1)})
    post("sales", {"lines": lines(tees=50)}, status=409)
    post("refunds:quote", {"sale": "sale-3", "lines": lines(tea=1)})
    post("returns", {"sale": "sale-3", "lines": lines(tea=1), "disposition": "DAMAGED", "reason": "torn", "payment": payment("CASH", 635)})
    post("returns", {"sale": "unknown", "lines": lines(cup=1)})
    post("exchanges", {"return": {"sale": "sale-1", "lines": lines(tea=1), "payment": payment("EXCHANGE", 650)},
                       "sale": {"lines": lines(tea=1), "payment": payment("EXCHANGE", 650)}})
    post("receipts", {"lines": lines(cup=2), "document": "note-3", "really": False})
    post("damage", {"lines": lines(cup=2), "reason": "chipped"})
    post("write-offs", {"lines": lines(cup=1), "reason": "scrapped"})
    post("adjustments", {"lines": lines(cup=-1), "reason": "stolen"})
    post("prices", {"sku": "cup", "price": money(690)})
    post("codes", {"sku": "cup", "code": "036000291452", "units": 1})
    post("pickups/cart-3/fulfill", {"lines": lines(tea=1), "releasesRest": True, "payment": payment("CARD", 650)})
    post("transfers/t-5/ship", {"lines": lines(tea=2, ham=500), "inHand": False})
    post("transfers/t-6/arrive", {"lines": [{"sku": "tea", "ok": 2, "rejected": 1, "lost": 1}]})
    post("purchase-orders/PO1/receive", {"lines": [{"sku": "ham", "ok": 2400, "rejected": 100}], "closes": False, "inHand": False})
    post("counts", {"step": "PART", "lines": [{"sku": "cup", "counted": 25, "book": 27, "damaged": 1},
                                              {"sku": "ham", "counted": 900, "book": 1000}]})
    s.http("till", "/v1/counts/open")
    post("counts", {"step": "BOOK", "lines": [{"sku": "cup", "counted": 25, "book": 27}]})
    for path in ("sales/sale-3", "sales/A-3", f"days/{today}"):
        s.http("till", f"/v1/{path}")
    s.http("till", "/v1/sales/nothing", status=404)
    s.http("till", "/v1/changes", until="}\n")
    wait_until("the ledger has a heartbeat", lambda: s.peek("staff", "/v1/stores/lisbon")["knownThrough"])
    s.settle()
    for path in ("stores", "stores/lisbon", "conflicts?location=lisbon", "location-status?location=lisbon", "movements?sale=sale-3",
                 "orders/A-3", "sales/sale-3", "availability?sku=tea&location=lisbon"):
        s.http("staff", f"/v1/{path}")
    s.cli_reads(f"store status --http {s.address('till')}", "store list", "store show lisbon", "store allotments lisbon",
                "store quarantine list", "history --sale sale-3")
    post("returns", {"sale": "unknown", "lines": lines(tea=1)})
    s.settle()
    first, second = (one["conflict"] for one in s.peek("staff", "/v1/conflicts")["conflicts"] if one["kind"] == "UNMATCHED")
    s.http("staff", f"/v1/conflicts/{first}/resolve", {"decision": "DISMISS", "reason": "checked"})
    s.cli_write(f"conflict resolve {second} --dismiss --reason checked")
    s.cli_write("store settings lisbon --online-share 30")


def till_mistakes(s):
    record_mistakes(s, ["till"])


def routing(s):
    def mugs(location, quantity=1):
        return [{"sku": "mug", "location": location, "quantity": quantity}]

    def cart(action, **body):
        request = {"requestId": f"00000000-0000-4000-8000-{len(s.requests):012}", "cart": CART, **body}
        return s.http("main", f"/v1/holds{action}", request, 200 if action else 201)

    def request(reservation):
        cart("", reservation=reservation, mayRequest=True, lines=mugs("lisbon"))
        cart(f"/{reservation}:confirm", recipient={"name": "Inês Reis", "contact": "ines@example.com"})

    s.run("item upsert mug --title Mug --price 9.00 --currency BRL")
    s.run("store settings lisbon --online-share 0")
    s.run("stock receive mug@lisbon=4 mug@porto=9")
    wait_until("the agent holds the shelf", lambda: s.peek("staff", "/v1/stock/lisbon/mug")["allotted"] == 4)
    # The store stays offline from here on, because its agent has no token for the roles that come next.
    s.agent.kill()
    s.agent.wait()
    first, second, third = (f"00000000-0000-4000-8000-0000000000{digit}0" for digit in "def")
    for reservation in (first, second, third):
        request(reservation)
    s.http("staff", f"/v1/reservations/{first}/decide", {})
    s.http("staff", f"/v1/reservations/{first}/move", {"destination": "lisbon", "bringsGoods": True})
    s.http("staff", f"/v1/reservations/{first}/cancel", {"lines": mugs("lisbon"), "waitsForStore": True})
    s.http("staff", f"/v1/reservations/{first}/move", {"destination": "porto"}, status=409)
    cart(f"/{second}:move", location="porto")
    s.http("staff", f"/v1/reservations/{second}/report-missing", {"lines": mugs("porto")})
    s.settle()
    s.http("main", f"/v1/reservations/{second}")
    for path in ("orders?filter=at_risk", "orders?filter=waiting"):
        s.http("staff", f"/v1/{path}")
    s.http("staff", "/v1/orders:search", {"text": "ines re"})
    s.cli("order find ines@example.com")
    s.run(f"order decide {third} --actor ana --output json")
    s.run(f"order not-found {third} mug@porto=1 --actor ana --output json")
    s.run("stock count mug@porto=8:8 --actor ana")
    s.run(f"order move {third} --to porto --actor ana --output json")
    s.run(f"order decide {first} --actor ana")


def counting(s):
    # With one item, the day's lot can't change the list.
    s.http("staff", "/v1/locations:upsert", {"location": "kiosk", "name": "Kiosk"})
    s.http("staff", "/v1/receipts", {"location": "kiosk", "lines": lines(pot=10)})
    place = "location=kiosk&consistency=linearizable"
    s.http("staff", f"/v1/count-list?{place}")
    answer = s.http("staff", f"/v1/count-list/attempt?sku=pot&{place}")
    for _ in range(2):
        answer = s.http("staff", "/v1/count-list/counts", {"location": "kiosk", "sku": "pot", "attempt": answer["attempt"], "counted": 4})
    s.http("staff", f"/v1/count-list/attempt?sku=pot&{place}", status=404)
    for path in ("count-list", "reports/accuracy", "reports/last-counted"):
        s.http("staff", f"/v1/{path}?{place}")


def roles(s):
    s.cli_write("store recall lisbon tea=1")
    s.run("store revoke lisbon tea --reason lost --yes --actor ana --output json")
    s.run("store revoke lisbon ham --reason lost --yes --actor ana")
    s.http("staff", "/v1/access")
    token = json.loads(s.run("access grant ana --role admin --token --actor ana --output json"))["token"]
    s.token = token
    s.environment["ESTOQUE_TOKEN"] = token
    s.cli_write("access grant eva --role store --location porto")
    s.http("staff", "/v1/access:grant", {"name": "rui", "role": "store", "locations": ["lisbon"],
                                         "token": "a-token-of-thirty-two-characters", "rotate": False})
    s.settle()
    for path in ("access", "caller", "audit"):
        s.http("staff", f"/v1/{path}")
    s.cli("access list")
    s.http("staff", "/v1/access:revoke", {"name": "rui"})
    s.cli_write("access revoke eva")
    s.http("staff", "/v1/till-codes", {"location": "porto"})
    s.http("staff", "/v1/session", {"token": token})
    s.token = None
    s.http("staff", "/v1/levels", status=401)
    s.token = token


def mistakes(s):
    record_mistakes(s, ["main", "staff"])


CHAPTERS = [catalogue, stock, orders, purchasing, imports, reads, lists, command_line, usage, corrections, till, till_mistakes, routing,
            counting, roles, mistakes]
