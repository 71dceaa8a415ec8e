/// Identifies a supplier's invoice among those of all suppliers, as the access key of an NF-e does.
public struct InvoiceKey: ClientIdentifier {
    public let text: String
    public init(unchecked text: String) { self.text = text }
}

/// The permanent record of an invoice that was booked.
public struct Invoice: Equatable, Sendable {
    public var key: InvoiceKey
    public var supplier: SupplierID
    public var order: PurchaseOrderID
    public var location: LocationID
    /// The number that is printed on the invoice, or an empty string.
    public var number: String
    public var issued: CalendarDate?
    /// The sum of the costs of the lines that were booked.
    public var total: Money
    public var booked: LogTime
    /// The time at which the invoice was taken back, or nil if it still counts.
    public var takenBack: LogTime?
    /// The journal rows of the deliveries that came without an order, and that belong to the invoice's order now.
    public var entries: [UInt64] = []

    public init(
        key: InvoiceKey,
        supplier: SupplierID,
        order: PurchaseOrderID,
        location: LocationID,
        number: String,
        issued: CalendarDate?,
        total: Money,
        booked: LogTime
    ) {
        self.key = key
        self.supplier = supplier
        self.order = order
        self.location = location
        self.number = number
        self.issued = issued
        self.total = total
        self.booked = booked
    }
}
