@testable import Ledger

/// The parts that several records share.
extension Sample {
    static let tea = SKU(unchecked: "tea")
    static let ham = SKU(unchecked: "presunto ibérico")
    static let north = LocationID(unchecked: "north")
    static let south = LocationID(unchecked: "south")
    static let holdID = ReservationID(unchecked: "0123abcd-4567-4ef0-89ab-cdef01234567")
    static let otherHoldID = ReservationID(unchecked: "hold-2")
    static let saleID = SaleID(unchecked: "sale-1")
    static let transferID = TransferID(unchecked: "transfer-1")
    static let requestID = RequestID(unchecked: "request-1")
    static let supplierID = SupplierID(unchecked: "leaf")
    static let purchaseID = PurchaseOrderID(number: 301)
    static let invoiceKey = InvoiceKey(unchecked: "invoice-key")
    static let clerk = Actor(unchecked: "clerk")
    static let reason = Reference(unchecked: "REASON")
    static let document = Reference(unchecked: "document")
    static let number = Reference(unchecked: "A-17")
    static let instance = Reference(unchecked: "instance")
    static let paymentID = Reference(unchecked: "pi_1")
    static let returnID = Reference(unchecked: "return-1")

    static let owner = Owner(kind: .customer, reference: Reference(unchecked: "cart"))
    static let recipient = Recipient(name: "Ana", contact: "ana@example.com", address: "Praça 1")
    static let price = Money(amount: 650, currency: "EUR")
    static let otherPrice = Money(amount: 2_490, currency: "BRL")
    static let kilos = Measure(unit: "kg", decimals: 3)
    static let attributes = [Attribute(name: "colour", value: "green")]
    static let hash = FactHash(words: (1, 2, 3, 0xF4F5_F6F7_F8F9_FAFB))
    static let otherHash = FactHash(words: (5, 6, 7, 8))
    static let mark = FactMark(location: north, epoch: 9, sequence: 302)
    static let key = StoreRecordKey(kind: .factConflict, place: 303, sequence: 304, line: 305)
    static let levelKey = LevelKey(location: LocationKey(2), item: ItemKey(3))
    static let settings = StoreSettings(onlineShare: 35, releasesHolds: true)
    static let lot = CostedUnits(units: 306, amount: 307)
    static let lines = [
        StockLine(sku: tea, location: north, quantity: 11),
        StockLine(sku: ham, location: north, quantity: 1_250),
    ]
    static let itemLines = [ItemLine(sku: tea, quantity: 12), ItemLine(sku: ham, quantity: 13)]
    static let linePrices = [
        LinePrice(sku: tea, location: north, price: price),
        LinePrice(sku: ham, location: south, price: nil),
    ]
    static let payment = Payment(
        receipt: Reference(unchecked: "north-1"),
        currency: "EUR",
        tenders: [Payment.Part(label: Payment.cash, amount: 5_000)],
        change: 308,
        discounts: [Payment.Part(label: Reference(unchecked: "OFFER"), amount: 309)]
    )
    static let refunds = [
        Refund(id: returnID, payment: payment, version: 14),
        Refund(id: nil, payment: nil, version: 15),
    ]
    static let supplierItems = [
        SupplierItem(sku: tea, code: "EG-100", packSize: 24, packUnit: "CX", packCost: 4_100),
        SupplierItem(sku: ham, code: "", packSize: 16, packUnit: "", packCost: nil),
    ]

    static func time(_ seconds: UInt64) -> LogTime {
        LogTime(microseconds: 1_700_000_000_000_001 + seconds * 1_000_000)
    }

    static func date(_ days: UInt32) -> CalendarDate { CalendarDate(days: 20_000 + days) }
}
