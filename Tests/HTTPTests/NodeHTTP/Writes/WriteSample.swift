import Ledger
import NIOHTTP1
import Node
import NodeInterface
import NodeRoutes

@testable import NodeHTTP

/// A sample request for a store's write route, with the command that it must become.
struct WriteSample: Sendable {
    let path: String
    let body: String
    let command: Command
    /// The outcome with which the fake ledger answers.
    let outcome: Outcome

    var route: Route { RequestTarget(path, method: .POST).route }

    private static let stock = Outcome.levels([
        LevelView(sku: "tea", location: "s1", level: level("s1", onHand: 7).level)
    ])
    private static let lines = [StockLine(sku: "tea", location: "s1", quantity: 2)]
    private static let written = "\"location\":\"s1\",\"lines\":[{\"sku\":\"tea\",\"quantity\":2}]"
    private static let why = ",\"reason\":\"torn\",\"document\":\"d\""

    static func all() -> [WriteSample] { ofShops() + ofAdmins }

    static let ofAdmins =
        purchasingOfAdmins + correctionsOfAdmins + [
            WriteSample(
                path: "/v1/opening-costs",
                body:
                    #"{"lines":[{"sku":"tea","location":"s1","cost":{"amount":1200,"currency":"EUR"},"per":12}],"revalue":true}"#,
                command: .setOpeningCost(
                    SetOpeningCost(
                        lines: [
                            .init(
                                sku: "tea",
                                location: "s1",
                                cost: Money(amount: 1_200, currency: "EUR"),
                                per: 12
                            )
                        ],
                        revalues: true
                    )
                ),
                outcome: .levels([])
            ),
            WriteSample(
                path: "/v1/conflicts/5-100000001-0-0/resolve",
                body: #"{"decision":"APPLY","reason":"counted"}"#,
                command: .resolveConflict(
                    ResolveConflict(
                        conflict: StoreRecordKey(
                            kind: .oversold,
                            place: 4_294_967_297,
                            sequence: 0,
                            line: 0
                        ),
                        decision: .apply,
                        reason: "counted"
                    )
                ),
                outcome: .done
            ),
            WriteSample(
                path: "/v1/items:upsert",
                body: #"{"sku":"tea","state":"ARCHIVED","only":["state"],"expectedVersion":3}"#,
                command: UpsertItem(
                    sku: "tea",
                    title: "",
                    state: .archived,
                    expectedVersion: 3,
                    fields: .state
                ).command,
                outcome: .version(4)
            ),
            WriteSample(
                path: "/v1/locations:upsert",
                body: #"{"location":"s1","name":"Lisbon","expectedVersion":0}"#,
                command: UpsertLocation(id: "s1", name: "Lisbon", expectedVersion: 0).command,
                outcome: .version(1)
            ),
            WriteSample(
                path: "/v1/settings:set",
                body:
                    #"{"timeZone":"America/Sao_Paulo","requestMinutes":90,"backingDays":2,"shopName":"Loja","logo":"/9j/","imageHosts":""}"#,
                command: .setSettings(
                    SetSettings(
                        timeZone: "America/Sao_Paulo",
                        requestMinutes: 90,
                        backingDays: 2,
                        shopName: "Loja",
                        logo: Logo(bytes: [0xFF, 0xD8, 0xFF]),
                        imageHosts: ""
                    )
                ),
                outcome: .done
            ),
            WriteSample(
                path: "/v1/reservations/r-1/move",
                body: """
                    {"destination":"s2","lines":[{"sku":"tea","location":"s1","quantity":2}],\
                    "bringsGoods":true,"force":true}
                    """,
                command: .moveOrder(
                    MoveOrder(
                        reservation: "r-1",
                        destination: "s2",
                        lines: lines,
                        bringsGoods: true,
                        force: true
                    )
                ),
                outcome: .done
            ),
            WriteSample(
                path: "/v1/reservations/r-1/decide",
                body: "{}",
                command: .decideOrder(DecideOrder(reservation: "r-1")),
                outcome: .done
            ),
            WriteSample(
                path: "/v1/order-policy:set",
                body: #"{"unpaidMinutes":90,"recipientDays":30}"#,
                command: .setOrderPolicy(SetOrderPolicy(unpaidMinutes: 90, recipientDays: 30)),
                outcome: .done
            ),
            WriteSample(
                path: "/v1/locations:upsert",
                body: """
                    {"location":"s1","name":"Lisbon","address":"Rua 1","coordinates":"38.7107,-9.1406",\
                    "timeZone":"Europe/Lisbon","defaultTimeZone":"Asia/Tokyo","openingHours":"Mo-Fr 09:00-19:00"}
                    """,
                command: addressed.command,
                outcome: .version(3)
            ),
            WriteSample(
                path: "/v1/items:upsert",
                body: """
                    {"sku":"tea","title":"Tea","attributes":{"b":"2","a":"1"},"state":"ARCHIVED",\
                    "price":{"amount":399,"currency":"EUR"}}
                    """,
                command: .upsertItem(
                    UpsertItem(
                        sku: "tea",
                        title: "Tea",
                        attributes: [
                            Attribute(name: "a", value: "1"), Attribute(name: "b", value: "2"),
                        ],
                        price: 399,
                        currency: "EUR",
                        state: .archived
                    )
                ),
                outcome: .version(3)
            ),
            WriteSample(
                path: "/v1/locations:upsert",
                body: """
                    {"location":"s1","name":"Lisbon","kind":"WAREHOUSE","priority":7,\
                    "sellsOnline":false,"state":"DRAINING"}
                    """,
                command: .upsertLocation(
                    UpsertLocation(
                        id: "s1",
                        name: "Lisbon",
                        kind: .warehouse,
                        priority: 7,
                        sellsOnline: false,
                        state: .draining
                    )
                ),
                outcome: .version(3)
            ),
            WriteSample(
                path: "/v1/items:upsert",
                body:
                    #"{"sku":"tea","barcodes":["96385074"],"image":"https://a.example/b","cases":["196385074=6"],"only":["barcodes","image","cases"]}"#,
                command: details.command,
                outcome: .version(4)
            ),
            WriteSample(
                path: "/v1/locations:upsert",
                body: #"{"location":"s1","quantityBound":500,"only":["quantityBound"]}"#,
                command: bounded.command,
                outcome: .version(4)
            ),
            WriteSample(
                path: "/v1/locations:upsert",
                body: #"{"location":"s1","priority":7,"only":["priority"]}"#,
                command: UpsertLocation(id: "s1", name: "", priority: 7, fields: .priority).command,
                outcome: .version(4)
            ),
        ]

    static var bounded: UpsertLocation {
        var edit = UpsertLocation(id: "s1", name: "", fields: .quantityBound)
        edit.quantityBound = 500
        return edit
    }

    static var addressed: UpsertLocation {
        var edit = UpsertLocation(id: "s1", name: "Lisbon")
        edit.address = "Rua 1"
        edit.coordinates = "38.7107,-9.1406"
        edit.timeZone = "Europe/Lisbon"
        edit.defaultTimeZone = "Asia/Tokyo"
        edit.openingHours = "Mo-Fr 09:00-19:00"
        return edit
    }

    static var details: UpsertItem {
        var edit = UpsertItem(sku: "tea", title: "", fields: [.barcodes, .image, .cases])
        edit.barcodes = ["96385074"]
        edit.cases = ["196385074=6"]
        edit.image = "https://a.example/b"
        return edit
    }

    static func ofShops() -> [WriteSample] {
        let books = FakeNode.documented().with { $0.books }
        guard let reservation = books.reservation, let transfer = books.transfer,
            let sale = books.sale, let offer = books.offer
        else { return [] }
        var paid = reservation
        paid.payment = OrderPayment(reference: "pi_1", time: LogTime(microseconds: 1))
        return purchasingOfShops + correctionsOfShops(reservation) + [
            WriteSample(
                path: "/v1/stock-policies",
                body:
                    #"{"location":"s1","sku":"tea","safetyStock":2,"backorderLimit":0,"expectedVersion":5}"#,
                command: .setStockPolicy(
                    SetStockPolicy(
                        sku: "tea",
                        location: "s1",
                        safetyStock: 2,
                        backorderLimit: 0,
                        expectedVersion: 5
                    )
                ),
                outcome: stock
            ),
            WriteSample(
                path: "/v1/prices",
                body: #"{"location":"s1","sku":"tea","price":null,"expectedVersion":2}"#,
                command: .setOffer(
                    SetOffer(sku: "tea", location: "s1", fields: .price, expectedVersion: 2)
                ),
                outcome: .offer(offer)
            ),
            WriteSample(
                path: "/v1/transfers/t1/cancel",
                body: #"{"reason":"mistake"}"#,
                command: .cancelTransfer(CancelTransfer(transfer: "t1", reason: "mistake")),
                outcome: .transfer(transfer)
            ),
            WriteSample(
                path: "/v1/reservations/r%2F1/cancel",
                body: #"{"reason":"late","lines":[{"sku":"tea","location":"s1","quantity":2}]}"#,
                command: .release(Release(reservation: "r/1", lines: lines, reason: "late")),
                outcome: .reservation(reservation)
            ),
            WriteSample(
                path: "/v1/reservations/r%2F1/cancel",
                body: #"{"waitsForStore":true}"#,
                command: .release(Release(reservation: "r/1", waitsForStore: true)),
                outcome: .reservation(reservation)
            ),
            WriteSample(
                path: "/v1/reservations/r%2F1/cancel",
                body: #"{"force":true}"#,
                command: .release(Release(reservation: "r/1", force: true)),
                outcome: .reservation(reservation)
            ),
            WriteSample(
                path: "/v1/reservations/r%2F1/report-missing",
                body: #"{"lines":[{"sku":"tea","location":"s1","quantity":2}]}"#,
                command: .reportMissing(ReportMissing(reservation: "r/1", lines: lines)),
                outcome: .reservation(reservation)
            ),
            WriteSample(
                path: "/v1/batches",
                body: """
                    {"writes":[{"path":"/v1/receipts","body":{\(written)}},{"path":"/v1/transfers/t1/cancel","body":{}}]}
                    """,
                command: .batch(
                    Batch(commands: [
                        .receive(Receive(lines: lines)),
                        .cancelTransfer(CancelTransfer(transfer: "t1")),
                    ])
                ),
                outcome: .batch([stock, .transfer(transfer)])
            ),
            WriteSample(
                path: "/v1/sales",
                body: "{\(written),\"sale\":\"r-1\",\"document\":\"d\"}",
                command: .sell(Sell(lines: lines, document: "d", sale: "r-1")),
                outcome: stock
            ),
            WriteSample(
                path: "/v1/receipts",
                body: "{\(written),\"really\":true}",
                command: .receive(Receive(lines: lines, really: true)),
                outcome: stock
            ),
            WriteSample(
                path: "/v1/adjustments",
                body: "{\(written)\(why),\"really\":true}",
                command: .adjust(Adjust(lines: lines, reason: "torn", document: "d", really: true)),
                outcome: stock
            ),
            WriteSample(
                path: "/v1/counts",
                body:
                    #"{"location":"s1","lines":[{"sku":"tea","counted":9,"book":1}],"really":true}"#,
                command: .count(
                    Count(
                        lines: [CountLine(sku: "tea", location: "s1", counted: 9, book: 1)],
                        really: true
                    )
                ),
                outcome: stock
            ),
            WriteSample(
                path: "/v1/receipts",
                body: "{\(written),\"document\":\"d\"}",
                command: .receive(Receive(lines: lines, document: "d")),
                outcome: stock
            ),
            WriteSample(
                path: "/v1/damage",
                body: "{\(written)\(why)}",
                command: .markUnavailable(
                    MarkUnavailable(lines: lines, reason: "torn", document: "d")
                ),
                outcome: stock
            ),
            WriteSample(
                path: "/v1/write-offs",
                body: "{\(written)\(why)}",
                command: .writeOff(WriteOff(lines: lines, reason: "torn", document: "d")),
                outcome: stock
            ),
            WriteSample(
                path: "/v1/adjustments",
                body: "{\(written)\(why)}",
                command: .adjust(Adjust(lines: lines, reason: "torn", document: "d")),
                outcome: stock
            ),
            WriteSample(
                path: "/v1/counts",
                body: """
                    {"location":"s1","lines":[{"sku":"tea","counted":7,"book":8}],"document":"d"}
                    """,
                command: .count(
                    Count(
                        lines: [CountLine(sku: "tea", location: "s1", counted: 7, book: 8)],
                        document: "d"
                    )
                ),
                outcome: .counted(
                    applied: [
                        LevelView(sku: "tea", location: "s1", level: level("s1", onHand: 7).level)
                    ],
                    outdated: []
                )
            ),
            WriteSample(
                path: "/v1/returns",
                body: """
                    {"location":"s1","sale":"till-1","disposition":"DAMAGED"\(why),\
                    "lines":[{"sku":"tea","quantity":1,"soldAt":"s2"}]}
                    """,
                command: .returnGoods(
                    ReturnGoods(
                        origin: .sale("till-1"),
                        lines: [ReturnLine(sku: "tea", soldAt: "s2", quantity: 1, location: "s1")],
                        disposition: .damaged,
                        reason: "torn",
                        document: "d"
                    )
                ),
                outcome: .sale(sale)
            ),
            WriteSample(
                path: "/v1/returns",
                body: "{\(written),\"reservation\":\"r/1\"}",
                command: .returnGoods(
                    ReturnGoods(
                        origin: .reservation("r/1"),
                        lines: [ReturnLine(sku: "tea", soldAt: "s1", quantity: 2, location: "s1")]
                    )
                ),
                outcome: .reservation(reservation)
            ),
            WriteSample(
                path: "/v1/prices",
                body: """
                    {"location":"s1","sku":"tea","price":{"amount":399,"currency":"EUR"}}
                    """,
                command: .setOffer(
                    SetOffer(
                        sku: "tea",
                        location: "s1",
                        price: Money(amount: 399, currency: "EUR"),
                        fields: .price
                    )
                ),
                outcome: .offer(offer)
            ),
            WriteSample(
                path: "/v1/reservations/r%2F1/mark-paid",
                body: "{\"payment\":\"pi_1\"}",
                command: .markPaid(MarkPaid(reservation: "r/1", payment: "pi_1")),
                outcome: .reservation(paid)
            ),
            WriteSample(
                path: "/v1/pickups/r%2F1/fulfill",
                body: "{\(written)}",
                command: .fulfill(Fulfill(reservation: "r/1", lines: lines)),
                outcome: .reservation(reservation)
            ),
            WriteSample(
                path: "/v1/pickups/r%2F1/fulfill",
                body: "{\(written),\"releasesRest\":true}",
                command: .fulfill(Fulfill(reservation: "r/1", lines: lines, releasesRest: true)),
                outcome: .reservation(reservation)
            ),
            WriteSample(
                path: "/v1/returns",
                body: """
                    {\(written),"sale":"till-1","returnId":"back-1",\
                    "refund":{"receipt":"s2-261226-4","currency":"EUR","tenders":[{"label":"CASH","amount":350}]}}
                    """,
                command: .returnGoods(
                    ReturnGoods(
                        origin: .sale("till-1"),
                        lines: [ReturnLine(sku: "tea", soldAt: "s1", quantity: 2, location: "s1")],
                        returnID: "back-1",
                        refund: FakeNode.refund
                    )
                ),
                outcome: .sale(FakeNode.paidSale)
            ),
            WriteSample(
                path: "/v1/orders",
                body: """
                    {"source":"market","number":"17","payment":"pi_1","recipient":{"name":"Ana","contact":"a@b.pt"},\
                    "lines":[{"sku":"tea","location":"s1","quantity":2,"price":{"amount":399,"currency":"EUR"}}]}
                    """,
                command: .bookPaidOrder(
                    BookPaidOrder(
                        source: "market",
                        number: "17",
                        lines: [
                            OrderLine(
                                sku: "tea",
                                location: "s1",
                                quantity: 2,
                                price: Money(amount: 399, currency: "EUR")
                            )
                        ],
                        payment: "pi_1",
                        recipient: Recipient(name: "Ana", contact: "a@b.pt")
                    )
                ),
                outcome: .reservation(paid)
            ),
            WriteSample(
                path: "/v1/transfers",
                body: """
                    {"transfer":"t2","from":"s1","to":"w1","document":"d",\
                    "lines":[{"sku":"tea","quantity":2}]}
                    """,
                command: .createTransfer(
                    CreateTransfer(
                        transfer: "t2",
                        from: "s1",
                        to: "w1",
                        lines: [ItemLine(sku: "tea", quantity: 2)],
                        document: "d"
                    )
                ),
                outcome: .transfer(transfer)
            ),
            WriteSample(
                path: "/v1/transfers/t1/arrive",
                body: """
                    {"lines":[{"sku":"tea","ok":2,"rejected":1,"lost":1}],"document":"d"}
                    """,
                command: .receiveTransfer(
                    ReceiveTransfer(
                        transfer: "t1",
                        lines: [ArrivalLine(sku: "tea", ok: 2, rejected: 1, lost: 1)],
                        document: "d"
                    )
                ),
                outcome: .transfer(transfer)
            ),
            WriteSample(
                path: "/v1/transfers/t1/ship",
                body: "{\"lines\":[{\"sku\":\"tea\",\"quantity\":2}],\"document\":\"d\"}",
                command: .shipTransfer(
                    ShipTransfer(
                        transfer: "t1",
                        lines: [ItemLine(sku: "tea", quantity: 2)],
                        document: "d"
                    )
                ),
                outcome: .transfer(transfer)
            ),
        ]
    }
}
