"""Items by weight and variants, through gRPC and the command line."""
import json
import subprocess
import types

import grpc

from estoque.v1 import books_pb2, commands_pb2, ledger_pb2_grpc, orders_pb2, orders_pb2_grpc, reads_pb2, reads_pb2_grpc, stores_pb2
from checks.asking import line, make
from checks.backup import run
from checks.customers import at
from checks.harness import check, eventually
from checks.store_agent import StoreAgent
from checks.stores import tell

# Programs that were written for release 0.3.0 send this, and it has no effect.
OPT_IN = [("estoque-measured", "true")]


def deli(cluster, *nodes):
    """Returns a function that runs a command at these nodes; the command is a text without quoting."""
    return lambda command, code=0: run(cluster, *command.split(), *at(*nodes), code=code)


def table(cluster, node, command):
    return subprocess.run([cluster.binary, *command.split(), *at(node)], capture_output=True, text=True, timeout=60, check=True).stdout


def open_deli(do):
    do("location upsert shop --name Shop --scale-labels 20IIIIIWWWWWC --tax-id 12.345.678/0001-95")
    do("location upsert depot --name Depot")
    do("item upsert tea --title Tea --price 2.50 --currency EUR")
    do("item upsert cheese --title Cheese --price 24.90 --currency EUR --unit KG --tolerance 10 --scale-code 2")
    do("stock receive tea@shop=20 cheese@shop=10")


def make_documents(do):
    """Makes documents and refusals about cheese, alone and with tea, and returns the last position."""
    for name, lines in (("both", "tea{0}=1 cheese{0}=0.5"), ("only", "cheese{0}=0.25")):
        do(f"stock sell {lines.format('@shop')} --sale sale-{name}")
        do(f"sale return sale-{name} cheese@shop=0.1")
        do(f"reservation reserve {lines.format('@shop')} --owner customer:ada --id hold-{name}")
        do(f"transfer create {lines.format('')} --from shop --to depot --id transfer-{name}")
        do(f"transfer ship transfer-{name}")
    do("offer set cheese@shop --price 22 --currency EUR")
    do("stock sell cheese@shop=99", code=1)
    return do("stock adjust tea@shop=1 --reason found")["position"]


@check
def the_command_line_reads_and_writes_weights(cluster):
    with cluster.alone("deli") as node:
        do = deli(cluster, node)
        open_deli(do)
        assert do("location get shop")["location"]["taxId"] == "12345678000195"

        def on_hand(command):
            answer = do(command)
            (level,) = answer.get("levels") or answer["applied"]
            assert (level["unit"], level["decimals"]) == ("kg", 3), level
            return level["onHand"]

        assert on_hand("stock sell cheese@shop=0,350 --sale s1") == "9.650"
        assert on_hand("stock adjust cheese@shop=-0.05 --reason trimmed") == "9.600"
        assert on_hand("stock count cheese@shop=9.5:9.6") == "9.500"
        assert on_hand("stock mark-unavailable cheese@shop=0.2 --reason mould") == "9.500"
        assert on_hand("stock write-off cheese@shop=0.2 --reason mould") == "9.300"
        assert do("stock policy cheese@shop --safety-stock 1.5")["levels"][0]["safetyStock"] == "1.500"
        assert do("sale return s1 cheese@shop=0.1")["sale"]["lines"][0]["returned"] == "0.100"
        assert do("sale get s1")["sale"]["lines"][0]["sold"] == "0.350"

        do("transfer create cheese=2 --from shop --to depot --id t")
        assert do("transfer ship t cheese=1.5")["transfer"]["lines"][0]["inTransit"] == "1.500"
        assert do("transfer receive t cheese=1.2:0.2:0.1")["transfer"]["lines"][0]["lost"] == "0.100"

        do("reservation reserve --place cheese=0.5 --owner customer:ada --id order")
        assert do("reservation confirm order")["reservation"]["agreedTotal"][0]["amount"] == 1245
        place = do("reservation get order")["reservation"]["lines"][0]["location"]
        order = do(f"reservation fulfill order cheese@{place}=0.520")["reservation"]
        assert (order["lines"][0]["fulfilled"], order["currentTotal"][0]["amount"]) == ("0.520", 1295), order
        booked = do("order book 7 cheese@shop=0.25:24.90 --currency EUR --source market --payment p")
        assert booked["reservation"]["agreedTotal"][0]["amount"] == 623
        since = f"--min-position {booked['position']}"

        assert "asked 99.000 kg, available " in do("stock sell cheese@shop=99", code=1)
        assert "at most 3 decimal places" in do("stock sell cheese@shop=0.0001", code=2)
        assert "counted by the piece" in do("stock sell tea@shop=0.5", code=2)
        assert "UNIT_FIXED" in do("item edit cheese --unit g", code=1)

        # Each read shows decimal text for cheese, and so no integer under a quantity's name.
        for command, key in (
                ("stock get cheese@shop", "onHand"), ("item get cheese", "onHand"), (f"stock list {since}", "onHand"),
                (f"stock list --at depot {since}", "onHand"), ("stock availability cheese", "available"),
                (f"history --item cheese {since}", "onHand"), (f"stock as-of cheese --position {booked['position']}", "onHand"),
                ("transfer get t", "shipped"), (f"transfer list {since}", "shipped"), (f"reservation list {since}", "requested"),
                ("order get market:7", "requested"), ("customer export --order market:7", "requested")):
            text = json.dumps(do(command))
            assert f'"{key}": "' in text and '"unit": "kg", "decimals": 3' in text, (command, text)
            assert " kg" in table(cluster, node, command) or command.startswith(("transfer list", "reservation list")), command
        assert "+10.000 kg" in table(cluster, node, "watch --after 0 --sku cheese --limit 2")
        assert "24.90 EUR/kg" in table(cluster, node, "stock availability cheese")
        assert do("stock get tea@shop")["level"]["onHand"] == 20 and "unit" not in do("stock get tea@shop")["level"]


@check
def the_command_line_groups_variants_and_finds_scanned_codes(cluster):
    with cluster.alone("clothes") as node:
        do = deli(cluster, node)
        open_deli(do)
        for size in "SM":
            do(f"item upsert shirt-{size} --title Shirt-{size} --product shirt --product-title Shirt --option Size={size} "
               "--option Colour=Blue")
        do("item edit shirt-S --barcode 042100005264")
        since = "--min-position " + str(do("item edit tea --barcode 9780306406157")["position"])

        def found(arguments):
            return [item["sku"] for item in do(f"search {arguments} {since}")["items"]]

        assert found("--product shirt") == ["shirt-S", "shirt-M"]
        groups = do(f"item list --group {since}")["products"]
        assert [(one["title"], len(one["variants"])) for one in groups] == [("Tea", 1), ("Cheese", 1), ("Shirt", 2)]
        assert "Size: S, M; Colour: Blue" in table(cluster, node, f"search shirt --group --page-size 1 {since}")
        assert found("04252614") == ["shirt-S"]
        assert found("0-306-40615-2") == found("(01)09780306406157(10)L1") == ["tea"]
        assert found("2000002001027 --at shop") == ["cheese"]
        assert found("2000002001027 --at depot") == []
        run(cluster, "item", "edit", "shirt-M", "--product", "", "--option", "", *at(node))
        assert not {"product", "options"} & set(do("item get shirt-M")["item"])


@check
def a_grpc_caller_gets_every_weighed_line_with_its_unit(cluster):
    with cluster.alone("weighed-lines") as node:
        do = deli(cluster, node)
        open_deli(do)
        position = make_documents(do)

        def both(method, request):
            """Returns the answer, which must have the cheese's unit with and without the metadata."""
            plain, opted = (method(request, timeout=15, metadata=metadata) for metadata in (None, OPT_IN))
            assert all("cheese" in str(one) and 'unit: "kg"' in str(one) for one in (plain, opted)), (request, plain, opted)
            return plain

        for table_number in range(2, 6):
            both(node.books.ListTable, books_pb2.ListTableRequest(table=table_number, min_position=position))
        for table_number in (1, 3, 4):
            rows = both(node.stores.ListStoreRows, stores_pb2.ListStoreRowsRequest(location_id="shop", table=table_number))
            assert len(rows.levels) + len(rows.reservations) + len(rows.transfers) == 2, rows
        assert {item.sku for item in both(node.books.SearchItems, books_pb2.SearchItemsRequest()).items} == {"tea", "cheese"}
        history = both(node.books.ListHistory, books_pb2.ListHistoryRequest(oldest_first=True)).entries
        assert [entry.kind for entry in history].count("SELL") == 3
        watch = node.books.WatchChanges(books_pb2.WatchChangesRequest(), timeout=15)
        watched = []
        while len(watched) < len(history):
            watched += next(watch).entries
        watch.cancel()
        assert watched == list(history)

        for method, request_type, field, name in (
                (node.stock.GetSale, reads_pb2.GetSaleRequest, "sale_id", "sale"),
                (node.stock.GetReservation, reads_pb2.GetReservationRequest, "reservation_id", "hold"),
                (node.stock.GetTransfer, reads_pb2.GetTransferRequest, "transfer_id", "transfer")):
            assert "tea" in str(both(method, request_type(**{field: f"{name}-both"})))
            both(method, request_type(**{field: f"{name}-only"}))
        for method, request in (
                (node.stock.GetItem, reads_pb2.GetItemRequest(sku="cheese")),
                (node.stock.BatchGetItems, reads_pb2.BatchGetItemsRequest(skus=["tea", "cheese"])),
                (node.stock.GetAvailability, reads_pb2.GetAvailabilityRequest(skus=["tea", "cheese"])),
                (node.stock.GetStockLevel, reads_pb2.GetStockLevelRequest(sku="cheese", location_id="shop")),
                (node.stock.BatchGetStockLevels, reads_pb2.BatchGetStockLevelsRequest(levels=[{"sku": "cheese", "location_id": "shop"}])),
                (node.stock.GetOffer, reads_pb2.GetOfferRequest(sku="cheese", location_id="shop")),
                (node.books.GetStockAsOf, books_pb2.GetStockAsOfRequest(sku="cheese", position=position)),
                (node.books.ListHistory, books_pb2.ListHistoryRequest(sku="cheese"))):
            both(method, request)
        sale = orders_pb2_grpc.OrderServiceStub(node.channel).FindSale(orders_pb2.FindSaleRequest(number="sale-only"), timeout=15).sale
        assert (sale.lines[0].sold, sale.lines[0].unit, sale.lines[0].decimals) == (250, "kg", 3)

        def alone(request, metadata):
            return commands_pb2.TaggedAnswer(answer=node.ledger.Sell(request, timeout=15, metadata=metadata))

        def in_batch(request, metadata):
            return node.ledger.Batch(commands_pb2.BatchRequest(commands=[{"sell": request}]), timeout=15, metadata=metadata).answers[0]

        def in_session(request, metadata):
            message = commands_pb2.SessionRequest(commands=[{"tag": 1, "command": {"sell": request}}])
            return list(node.ledger.Session(iter([message]), timeout=15, metadata=metadata))[0].answers[0]

        for send in (alone, in_batch, in_session):
            sale = make("Sell", lines=[line("tea", "shop", 1), line("cheese", "shop", 1)])
            for metadata in (None, OPT_IN):
                assert [level.unit for level in send(sale, metadata).answer.levels.levels] == ["", "kg"]
        shortage = in_batch(make("Sell", lines=[line("cheese", "shop", 99_000)]), None).refusal.problem
        assert "99.000 kg" in shortage.message and shortage.insufficient_stock.shortages[0].decimals == 3
        released = node.ledger.Release(make("Release", reservation_id="hold-both"), timeout=15).reservation
        assert [one.sku for one in released.lines] == ["tea", "cheese"]
        assert do("reservation get hold-both")["reservation"]["lines"][1]["released"] == "0.500"


@check
def a_till_gets_weighed_lines_from_its_agent(cluster):
    with cluster.alone("agents-deli") as node:
        do = deli(cluster, node)
        open_deli(do)
        do("reservation reserve tea@shop=1 cheese@shop=0.5 --owner customer:ada --id hold")
        with StoreAgent(types.SimpleNamespace(binary=cluster.binary, nodes=[node]), "shop") as agent, \
                grpc.insecure_channel(f"127.0.0.1:{agent.rpc_port}") as channel:
            agent.wait_for_allotment(node, "tea")
            ledger, stock = ledger_pb2_grpc.LedgerServiceStub(channel), reads_pb2_grpc.StockServiceStub(channel)
            hold = reads_pb2.GetReservationRequest(reservation_id="hold")
            assert [one.unit for one in stock.GetReservation(hold, timeout=15, wait_for_ready=True).reservation.lines] == ["", "kg"]
            assert stock.GetItem(reads_pb2.GetItemRequest(sku="cheese"), timeout=15).item.unit == "kg"
            # The agent forwards this one to the cluster.
            confirmed = ledger.Confirm(make("Confirm", reservation_id="hold"), timeout=15).reservation
            assert [one.unit for one in confirmed.lines] == ["", "kg"]

            till = deli(cluster, agent)
            assert till("stock sell cheese@shop=1.25")["levels"][0]["onHand"] == "8.750"
            eventually(lambda: do("stock get cheese@shop")["level"]["onHand"] == "8.750", 60, "the sale is booked")
            since = "--min-position " + str(do("store recall shop cheese=0.5")["position"])
            assert [one.get("unit") for one in do(f"store allotments shop {since}")["allotments"] if one["sku"] == "cheese"] == ["kg"]
            listed = node.stores.ListAllotments(stores_pb2.ListAllotmentsRequest(location_id="shop"), timeout=15)
            assert [one.sku for one in listed.allotments if one.unit == "kg"] == ["cheese"]


@check
def a_stores_allotted_total_counts_whole_units(cluster):
    with cluster.alone("allotted") as node:
        do = deli(cluster, node)
        open_deli(do)
        tell(node, "RegisterStore", location_id="shop", instance="till")
        tell(node, "GrantAllotment", location_id="shop", epoch=1,
             lines=[{"sku": "tea", "quantity": 8}, {"sku": "cheese", "quantity": 7250}])
        assert do("store takeover shop --instance other")["store"]["allottedUnits"] == 16
        assert do("store list")["stores"][0]["allottedUnits"] == 16
        revoked = do("store revoke shop --all --reason test --yes")
        assert (revoked["allottedUnits"], revoked["exposedUnits"]) == (16, 16), revoked
