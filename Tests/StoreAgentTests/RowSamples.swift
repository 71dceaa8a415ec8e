import Ledger

@testable import AgentCore

/// Random rows of every kind.
struct RowSamples {
    static let codes = ["5012345678900", "96385074", "shelf-7"]

    private var state: UInt64

    init(seed: UInt64) { state = seed }

    mutating func next(_ bound: Int) -> Int {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return Int(state >> 33) % bound
    }

    mutating func sku() -> SKU { SKU(unchecked: "SKU-\(next(9))") }

    mutating func money() -> Money? {
        next(2) == 0 ? nil : Money(amount: Int64(next(1_000)) - 500, currency: "EUR")
    }

    mutating func hash() -> FactHash {
        FactHash(words: (UInt64(next(99)), .max, UInt64(next(99)), 7))
    }

    mutating func item(_ name: String) -> Item {
        var item = Item(
            sku: SKU(unchecked: name),
            title: ["Green tea", "Cup ÄÖ", "Black Tea pot"][next(3)],
            attributes: [Attribute(name: "a", value: "é")],
            price: Int64(next(100)),
            currency: "EUR",
            state: .active,
            version: UInt64(next(100))
        )
        item.barcodes = Self.codes.filter { _ in next(4) == 0 }
        return item
    }

    mutating func record(_ kind: AgentKey.Kind, _ name: String) -> AgentRecord {
        switch kind {
        case .head: .head(head())
        case .renamed, .corrections: .number(1)
        case .item, .nextItem: .item(item(name))
        case .offer, .nextOffer:
            .offer(
                Offer(
                    sku: SKU(unchecked: name),
                    location: LocationID(unchecked: "shop"),
                    price: money(),
                    attributes: [],
                    version: 3
                )
            )
        case .level, .nextLevel: .level(level())
        case .reservation, .nextReservation: .reservation(reservation(name))
        case .transfer, .nextTransfer:
            .transfer(
                Transfer(
                    id: TransferID(unchecked: name),
                    from: LocationID(unchecked: "shop"),
                    to: LocationID(unchecked: "depot"),
                    lines: [TransferLine(sku: sku(), requested: 4)],
                    state: .draft,
                    document: nil,
                    version: 1
                )
            )
        case .purchaseOrder, .nextPurchaseOrder: .purchaseOrder(purchaseOrder())
        case .allotment:
            .allotment(allotment())
        case .answer: .answer(till(RequestID(unchecked: name)))
        case .location: .location(Location(blank: LocationID(unchecked: "shop")))
        case .counted:
            .counted(
                OpenCountLine(
                    total: CountLine(
                        sku: sku(),
                        location: LocationID(unchecked: "shop"),
                        counted: 4,
                        book: -2
                    ),
                    damage: next(2) == 0 ? nil : OpenCountLine.Damage(counted: 1, book: 3)
                )
            )
        case .openReturn:
            .openReturn(
                StoredReturn(
                    request: RequestID(unchecked: name),
                    digest: 7,
                    returnID: Reference(unchecked: "return-1"),
                    goods: fact(1).fact,
                    hasReceipt: next(2) == 0,
                    sale: next(2) == 0 ? nil : fact(2).fact
                )
            )
        case .checkedReturn:
            .checkedReturn(
                CheckedReturn(
                    fact: fact(1).fact,
                    afterSequence: 4,
                    time: LogTime(microseconds: 9),
                    till: fact(2).till,
                    isRepeated: next(2) == 0
                )
            )
        case .answerOrder, .handOvers, .unresolvedReturn, .source: .name("till-\(next(100))")
        case .edit:
            .edit(
                PriceEdit(
                    request: RequestID(unchecked: "edit-\(next(100))"),
                    sku: sku(),
                    price: money(),
                    base: money()
                )
            )
        case .measure: .measure(Measure(unit: "kg", decimals: Int(next(5))))
        case .returned, .stale, .receipt, .returnIndex, .completeMirror:
            .number(Int64(next(1_000)) - 500)
        }
    }

    private mutating func purchaseOrder() -> PurchaseOrder {
        var order = PurchaseOrder(
            id: PurchaseOrderID(number: 7),
            supplier: SupplierID(unchecked: "leaf"),
            supplierName: "Leaf & Co",
            location: LocationID(unchecked: "shop"),
            currency: "EUR",
            created: LogTime(microseconds: 9)
        )
        (order.state, order.version) = (.ordered, 1)
        order.expected = CalendarDate(days: 20_849)
        order.lines = [PurchaseOrderLine(sku: sku(), ordered: 4)]
        return order
    }

    private mutating func level() -> StockLevel {
        var level = StockLevel()
        level.onHand = Quantity(next(100)) - 50
        level.reserved = Quantity(next(9))
        level.version = UInt64(next(9))
        return level
    }

    private mutating func allotment() -> Allotment {
        var allotment = Allotment(epoch: UInt32(next(9)))
        allotment.granted = Quantity(next(90))
        allotment.used = Quantity(next(90)) - 45
        return allotment
    }

    private mutating func reservation(_ name: String) -> Reservation {
        Reservation(
            id: ReservationID(unchecked: name),
            owner: Owner(kind: .customer, reference: Reference(unchecked: "web")),
            state: .held,
            lines: [
                ReservationLine(
                    sku: sku(),
                    location: LocationID(unchecked: "shop"),
                    requested: 5
                )
            ],
            expireTime: LogTime(microseconds: 5_000),
            maxExpireTime: LogTime(microseconds: 9_000),
            orderReference: nil,
            version: 2
        )
    }

    private mutating func head() -> AgentHead {
        var head = AgentHead(
            location: LocationID(unchecked: "shop"),
            instance: Reference(unchecked: "0123")
        )
        head.epoch = UInt32(next(9))
        head.firstEpoch = 1
        head.frozen = next(2) == 0 ? nil : .forked
        head.cluster = next(2) == 0 ? nil : Reference(unchecked: "cluster")
        head.isRestored = next(2) == 0
        head.sequence = 9
        head.hash = hash()
        head.acknowledged = UInt64(next(9))
        head.acknowledgedHash = hash()
        head.lastSeenTime = LogTime(microseconds: 77)
        head.acknowledgements = [
            AgentHead.Acknowledgement(sequence: 1, time: LogTime(microseconds: 3))
        ]
        head.mirror =
            next(2) == 0 ? nil : AgentHead.Mirror(position: Position(UInt64(next(99))), known: 2)
        head.allotmentsUnknownThrough = next(2) == 0 ? nil : 8
        head.lastEdit = 4
        head.lastAnswer = 5
        return head
    }

    mutating func till(_ request: RequestID) -> AnsweredTill {
        let answer: TillAnswer =
            next(3) == 0
            ? .refused(
                .insufficientStock([
                    Shortage(sku: sku(), location: nil, requested: 4, available: -1)
                ])
            )
            : .done(
                TillReceipt(
                    epoch: 2,
                    sequence: 7,
                    sale: next(2) == 0 ? nil : SaleID(unchecked: "sale-\(request)"),
                    time: LogTime(microseconds: 5),
                    lines: [
                        TillReceipt.Line(
                            sku: sku(),
                            quantity: 3,
                            price: money(),
                            overdrawn: 1,
                            onHand: -2
                        )
                    ]
                )
            )
        return AnsweredTill(request: request, digest: .max, answer: answer)
    }

    /// A receipt with each possible ending: any detail, with or without a payment and totals.
    mutating func receipts() -> [TillReceipt] {
        let tenders = [Payment.Part(label: Payment.cash, amount: 250)]
        let payment = Payment(
            receipt: Reference(unchecked: "shop-261225-1"),
            currency: "EUR",
            tenders: tenders
        )
        let line = TillReceipt.Line(
            sku: sku(),
            quantity: 1,
            price: money(),
            overdrawn: 0,
            onHand: 4
        )
        let order = ReservationID(unchecked: "order")
        var weighed = line
        weighed.total = 872
        let kinds = [
            (nil, [line]), (payment, [line]), (nil, [weighed]), (payment, [line, weighed]),
        ]
        return kinds.flatMap { payment, lines in
            func receipt(_ detail: TillReceipt.Detail?) -> TillReceipt {
                TillReceipt(
                    epoch: 1,
                    sequence: 2,
                    sale: nil,
                    time: LogTime(microseconds: 3),
                    lines: lines,
                    payment: payment,
                    detail: detail
                )
            }
            let details: [TillReceipt.Detail?] = [
                nil, .handOver(order, number: nil),
                .handOver(order, number: Reference(unchecked: "W1")),
                .returned(.checked), .returned(.notFound),
                .exchange(for: receipt(.returned(.offline))),
            ]
            return details.map(receipt)
        }
    }

    mutating func fact(_ sequence: UInt64) -> OutboxRow {
        let request = RequestID(unchecked: "till-\(sequence)")
        return OutboxRow(
            sequence: sequence,
            epoch: UInt32(next(9)),
            previous: hash(),
            hash: hash(),
            fact: EncodedFact(
                kind: 5,
                version: 1,
                bytes: (0..<next(40)).map { UInt8($0) }
            ),
            claimedTime: LogTime(microseconds: UInt64(next(1_000))),
            till: next(4) == 0 ? nil : till(request)
        )
    }
}
