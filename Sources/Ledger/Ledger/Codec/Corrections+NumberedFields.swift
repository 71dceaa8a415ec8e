import Bytes

/// Declares how the records and lines that corrections need are stored.
extension OrderCosts: NumberedRecord {
    static var numbered: [NumberedField<Self>] {
        [
            .init(1, \.invoices, default: []), .init(2, \.assumptions, default: []),
            .init(3, flag: \.awaitsInvoice), .init(4, flag: \.isUnordered),
        ]
    }
}

extension OrderCosts.Assumption: NumberedRecord {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.item, default: ItemKey(0)), .init(2, \.rate, default: CostedUnits()),
        .init(3, \.uncosted, default: 0),
    ]
}

extension InvoiceEffect: NumberedRecord {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.number, default: 0), .init(2, \.lines, default: []),
        .init(3, \.lessons, default: []), .init(4, flag: \.madeOrder),
        .init(5, flag: \.placedDraft),
    ]
}

extension InvoiceEffect.Line: NumberedRecord {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.item, default: ItemKey(0)), .init(2, \.quantity, default: 0),
        .init(3, \.cost, default: 0), .init(4, \.surplus, default: 0),
        .init(5, \.cancelled, default: 0),
    ]
}

extension SupplierLesson: NumberedRecord {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.item, default: ItemKey(0)), .init(2, \.before, default: []),
        .init(3, \.after, default: []), .init(4, \.sharedCodes, default: []),
        .init(5, \.sequence, default: 0),
    ]
}

extension CostSources: NumberedRecord {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.parts, default: []), .init(2, \.transits, default: []),
        .init(3, \.formerAverage), .init(4, \.revisions, default: []),
        .init(5, \.soldUncosted, default: CostedUnits()),
    ]
}

extension CostRevision: NumberedRecord {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.average, default: 0), .init(2, \.cost, default: 0),
        .init(3, \.share, default: 0), .init(4, \.change, default: 0),
    ]
}

extension CostSources.Part: NumberedRecord {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.origin.source, default: .entry(0)), .init(2, \.share, default: 0),
        .init(3, \.units, default: 0), .init(4, \.lost, default: 0),
        .init(5, \.origin.location, default: LocationKey(0)),
    ]
}

extension CostSources.Transit: NumberedRecord {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.transfer, default: 0), .init(2, \.parts, default: []),
    ]
}

/// A source is twice a row's sequence number, or twice an order's number plus 1.
extension CostSource: FieldValue {
    func write(field bytes: inout [UInt8]) {
        switch self {
        case .entry(let sequence): bytes.append(varint: sequence << 1)
        case .order(let id): bytes.append(varint: UInt64(id.number) << 1 | 1)
        }
    }

    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        let raw = try cursor.varint(bytes)
        self =
            raw.isMultiple(of: 2)
            ? .entry(raw >> 1)
            : .order(PurchaseOrderID(number: UInt32(truncatingIfNeeded: raw >> 1)))
    }
}

/// A number's bits are stored with their bytes reversed, which makes whole numbers and halves short.
extension Double: FieldValue {
    func write(field bytes: inout [UInt8]) { bytes.append(varint: bitPattern.byteSwapped) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(bitPattern: try cursor.varint(bytes).byteSwapped)
        guard magnitude < 1e30 else { throw .outOfRange }
    }
}

extension LocationKey: FieldValue {
    func write(field bytes: inout [UInt8]) { rawValue.write(field: &bytes) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(try UInt32(field: &cursor, bytes))
    }
}

extension ItemKey: FieldValue {
    func write(field bytes: inout [UInt8]) { rawValue.write(field: &bytes) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(try UInt32(field: &cursor, bytes))
    }
}

extension PurchaseOrderID: FieldValue {
    func write(field bytes: inout [UInt8]) { bytes.append(orderID: self) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.orderID(bytes)
    }
}

extension CostedUnits: FieldValue {
    func write(field bytes: inout [UInt8]) { bytes.append(lot: self) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.lot(bytes)
    }
}

extension DeliveryLine: FieldValue {
    func write(field bytes: inout [UInt8]) {
        bytes.append(identifier: sku)
        bytes.append(signed: ok)
        bytes.append(signed: rejected)
    }

    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(
            sku: try cursor.identifier(bytes),
            ok: try cursor.signed(bytes),
            rejected: try cursor.signed(bytes)
        )
    }
}

extension PurchaseLine: FieldValue {
    func write(field bytes: inout [UInt8]) {
        bytes.append(identifier: sku)
        bytes.append(signed: quantity)
        bytes.append(signedIfAny: cost)
    }

    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(
            sku: try cursor.identifier(bytes),
            quantity: try cursor.signed(bytes),
            cost: try cursor.signedIfAny(bytes)
        )
    }
}

extension SupplierItem: FieldValue, HasNumberedFields {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.packCostFraction, default: 0), .init(2, \.fingerprint, default: ""),
    ]

    func write(field bytes: inout [UInt8]) {
        numberedFields.writeAsPrefix(to: &bytes)
        bytes.append(identifier: sku)
        bytes.append(text: code)
        bytes.append(signed: packSize)
        bytes.append(text: packUnit)
        bytes.append(signedIfAny: packCost)
    }

    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        let fields = try NumberedFields(prefixAt: &cursor, bytes)
        self.init(
            sku: try cursor.identifier(bytes),
            code: try cursor.text(bytes),
            packSize: try cursor.signed(bytes),
            packUnit: try cursor.text(bytes),
            packCost: try cursor.signedIfAny(bytes)
        )
        try load(fields)
    }
}

extension Invoice: HasNumberedFields {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.takenBack), .init(2, \.entries, default: []),
    ]
}

extension PurchaseOrder: HasNumberedFields {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.returnedUnits, default: []), .init(2, \.costFractions, default: []),
    ]

    /// The fraction of each line's cost, or an empty list if there are none.
    private var costFractions: [Int64] {
        get { lines.contains { $0.costFraction != 0 } ? lines.map(\.costFraction) : [] }
        set {
            let half = SupplierItem.fractionsPerMinorUnit / 2
            for (index, fraction) in zip(lines.indices, newValue) where lines[index].cost != nil {
                lines[index].costFraction = max(-half, min(fraction, half))
            }
        }
    }

    /// The returned units of each line, or an empty list if there are none.
    private var returnedUnits: [Quantity] {
        get { lines.contains { $0.returned != 0 } ? lines.map(\.returned) : [] }
        set {
            for (index, units) in zip(lines.indices, newValue) {
                lines[index].returned = max(0, min(units, lines[index].arrived))
            }
        }
    }
}

/// The parts of a row's changes of value that only corrections have.
struct ValueCorrections: NumberedRecord {
    var sales: [Int64] = []
    var losses: [Int64] = []
    var openings: [Int64] = []
    var costedSales: [CostedSales] = []

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.sales, default: []), .init(2, \.losses, default: []),
        .init(3, \.openings, default: []), .init(4, \.costedSales, default: []),
    ]
}

extension ValueCorrections {
    init(of changes: [ValueChange]) {
        self.init()
        if changes.contains(where: { $0.sales != 0 }) { sales = changes.map(\.sales) }
        if changes.contains(where: { $0.losses != 0 }) { losses = changes.map(\.losses) }
        if changes.contains(where: { $0.opening != 0 }) { openings = changes.map(\.opening) }
        if changes.contains(where: { $0.costedSales != CostedSales() }) {
            costedSales = changes.map(\.costedSales)
        }
    }

    func apply(to changes: inout [ValueChange]) throws(LedgerCodecError) {
        let limit = 3 * StockValue.amountMax
        let amounts =
            sales + losses + openings + costedSales.flatMap { [$0.cost, $0.untracedCost] }
        guard amounts.allSatisfy((-limit...limit).contains),
            costedSales.allSatisfy({ $0.firstRow <= $0.lastRow && $0.units >= 0 })
        else { throw .outOfRange }
        for (index, amount) in zip(changes.indices, sales) { changes[index].sales = amount }
        for (index, amount) in zip(changes.indices, losses) { changes[index].losses = amount }
        for (index, amount) in zip(changes.indices, openings) { changes[index].opening = amount }
        for (index, sold) in zip(changes.indices, costedSales) { changes[index].costedSales = sold }
    }
}

extension CostedSales: NumberedRecord {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.firstRow, default: 0), .init(2, \.lastRow, default: 0),
        .init(3, \.units, default: 0), .init(4, \.cost, default: 0),
        .init(5, \.untracedCost, default: 0),
    ]
}
