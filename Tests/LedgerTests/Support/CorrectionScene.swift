import Testing

@testable import Ledger

/// The figures of one location's stock of an item, as the cost reports would show them.
struct LevelBooks: Equatable {
    var onHand: Quantity = 0
    var incoming: Quantity = 0
    var value: Int64 = 0
    var inTransit: Int64 = 0
    var costOfSales: Int64 = 0
    var shrinkage: Int64 = 0

    var money: [Int64] { [value, inTransit, costOfSales, shrinkage] }
}

extension Command {
    /// Returns a delivery without an order, at a total cost if there is one.
    static func bring(_ line: StockLine, for cents: Int64?) -> Command {
        Receive(lines: [line], costs: [cents.map { .euros(cents: $0) }]).command
    }

    static func undo(
        _ ok: Quantity,
        _ sku: SKU = .apple,
        rejected: Quantity = 0,
        order: PurchaseOrderID? = nil,
        entry: UInt64 = 0,
        isReturn: Bool = false
    ) -> Command {
        let line = DeliveryLine(sku: sku, ok: ok, rejected: rejected)
        return ReverseDelivery(
            order: order,
            entry: entry,
            location: .north,
            lines: [line],
            isReturn: isReturn
        ).command
    }

    static func recost(
        _ quantity: Quantity,
        _ sku: SKU = .apple,
        at cents: Int64,
        order: PurchaseOrderID? = nil,
        entry: UInt64 = 0
    ) -> Command {
        let line = PurchaseLine(sku: sku, quantity: quantity, cost: cents)
        return CorrectCost(
            order: order,
            entry: entry,
            location: .north,
            lines: [line],
            currency: "EUR"
        ).command
    }

    static func takeBack(_ key: String) -> Command {
        TakeBackInvoice(key: InvoiceKey(unchecked: key)).command
    }
}

extension Scene {
    /// Returns two items and two locations without stock, and a supplier, under the newest rules.
    static func emptyShelves() -> Scene {
        var scene = Scene()
        scene.featureVersion = .newest
        let apples = SupplierItem(sku: .apple, code: "A 12", packSize: 12, packCost: 120)
        scene.run(
            .item(.apple),
            .item(.pear),
            .location(.north),
            .location(.south),
            SetSupplier(
                supplier: .farm,
                name: "Farm",
                currency: "EUR",
                tolerance: 100,
                items: [apples]
            ).command
        )
        return scene
    }

    /// Sends a command that must not be refused, and returns the sequence number of its journal row.
    mutating func entry(
        _ command: Command,
        at location: SourceLocation = #_sourceLocation
    ) -> UInt64 {
        run(command, at: location)
        return state.header.journalSequence
    }

    func books(_ sku: SKU = .apple, at location: LocationID = .north) throws -> LevelBooks {
        var state = state
        let key = try key(sku, location)
        let value = state.levelValue(key)?.value ?? StockValue()
        var books = LevelBooks(
            onHand: state.level(key).onHand,
            incoming: state.level(key).incoming,
            value: value.amount,
            inTransit: value.inTransit
        )
        for row in state.journal {
            for change in row.values where change.key == key {
                books.costOfSales -= change.sales
                books.shrinkage -= change.losses
                switch row.valueFlow {
                case .sale, .customerReturn: books.costOfSales -= change.flow.amount
                case .writeOff, .adjustment, .lossInTransit: books.shrinkage -= change.flow.amount
                case .opening, .purchase, .transfer: break
                }
            }
        }
        return books
    }

    /// Returns the ledger's total of one kind of flow.
    func total(_ flow: ValueFlow) -> Int64 {
        var state = state
        return state.costTotals()?.flows[flow.rawValue] ?? 0
    }

    /// Expects that the audit passes, and that every row and record decodes to itself.
    func expectSoundRecords(at location: SourceLocation = #_sourceLocation) throws {
        try expectSoundJournal(at: location)
        for (_, record) in StoreRecordKey.Kind.allCases.flatMap({ state.storeRecords($0) }) {
            let bytes = record.encoded
            #expect(try StoreRecord.decode(bytes.span.bytes) == record, sourceLocation: location)
        }
    }
}
