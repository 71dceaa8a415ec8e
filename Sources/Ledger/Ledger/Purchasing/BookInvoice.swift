/// Books a supplier's invoice, which says what is coming and what it costs, but puts nothing on hand.
///
/// The ledger remembers the key, and the supplier's code, pack size and cost of each line. Goods that have arrived
/// already get the invoice's cost.
public struct BookInvoice: Equatable, Sendable {
    public var key: InvoiceKey
    public var supplier: SupplierID
    /// The location to which the goods are delivered.
    public var location: LocationID
    /// The order that the invoice is for, which is placed if it is a draft, or nil to create a placed order.
    public var order: PurchaseOrderID?
    /// The number that is printed on the invoice, or an empty string.
    public var number: String
    public var issued: CalendarDate?
    /// The day on which the goods should arrive, or nil to keep the order's.
    public var expected: CalendarDate?
    /// The currency of the lines' costs, which must be the order's.
    public var currency: String
    /// The lines, of which several may name the same item.
    public var lines: [InvoiceLine]
    /// Whether this is the order's last invoice, so that the units that no invoice announces are cancelled.
    public var isFinal: Bool
    /// The journal rows of deliveries without an order that brought the goods, which the new order takes over.
    public var entries: [UInt64] = []
    /// The seconds by which the order's location is ahead of UTC, which the receiving node sets.
    package var utcOffset: Int32 = 0

    public init(
        key: InvoiceKey,
        supplier: SupplierID,
        location: LocationID,
        order: PurchaseOrderID? = nil,
        number: String = "",
        issued: CalendarDate? = nil,
        expected: CalendarDate? = nil,
        currency: String,
        lines: [InvoiceLine],
        isFinal: Bool = false
    ) {
        self.key = key
        self.supplier = supplier
        self.location = location
        self.order = order
        self.number = number
        self.issued = issued
        self.expected = expected
        self.currency = currency
        self.lines = lines
        self.isFinal = isFinal
    }
}

/// One line of an invoice, matched to an item.
public struct InvoiceLine: Equatable, Sendable {
    public var sku: SKU
    /// The quantity in the item's smallest step, not in packs.
    public var quantity: Quantity
    /// The total cost in minor units.
    public var cost: Int64
    /// The supplier's code for the item, or an empty string.
    public var code: String
    /// The quantity in one of the units that the invoice counts, such as 12 for a case, or 0 to keep the listed pack.
    public var packSize: Quantity
    /// The invoice's name for that unit, such as `CX`, or an empty string.
    public var packUnit: String
    /// See ``SupplierItem/fingerprint``.
    public var fingerprint = ""

    public init(
        sku: SKU,
        quantity: Quantity,
        cost: Int64,
        code: String = "",
        packSize: Quantity = 0,
        packUnit: String = ""
    ) {
        self.sku = sku
        self.quantity = quantity
        self.cost = cost
        self.code = code
        self.packSize = packSize
        self.packUnit = packUnit
    }
}

extension BookInvoice: LedgerCommand, PlacesOrder {
    static var journalKind: JournalRow.Kind { .bookInvoice }
    static var scope: CommandScope { .batchable }
    package var command: Command { .bookInvoice(self) }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: order.map(Reference.init(to:))) }

    static func allows(_ move: Movement) -> Bool { move.isOfIncoming }

    func validate(_ validation: inout Validation) {
        validation.check(name: number, "number")
        validation.check(costCurrency: currency)
        validation.require(!lines.isEmpty, "lines", "must not be empty")
        validation.require(
            order == nil || entries.isEmpty,
            "entries",
            "must not be combined with order"
        )
        validation.require(Set(entries).count == entries.count, "entries", "must not be repeated")
        guard validation.fits(lines), validation.fits(entries, "entries") else { return }
        for (index, line) in lines.enumerated() {
            validation.check(quantity: line.quantity, "lines", index)
            validation.check(fingerprint: line.fingerprint, "lines[\(index)]")
            validation.check(amount: line.cost, "lines[\(index)].cost")
            validation.check(
                code: line.code,
                packSize: line.packSize,
                packUnit: line.packUnit,
                "lines[\(index)]"
            )
        }
    }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.utcOffset, default: 0), .init(2, \.fingerprints, default: []),
        .init(3, \.entries, default: []),
    ]

    /// The fingerprint of each line, or an empty list if no line has one.
    private var fingerprints: [String] {
        get { lines.contains { !$0.fingerprint.isEmpty } ? lines.map(\.fingerprint) : [] }
        set {
            for (index, text) in zip(lines.indices, newValue) { lines[index].fingerprint = text }
        }
    }
}
