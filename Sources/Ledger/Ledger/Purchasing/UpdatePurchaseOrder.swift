/// Edits, places, ends or reopens a purchase order; a field that is nil keeps its value.
public struct UpdatePurchaseOrder: Equatable, Sendable {
    /// A change of the order's state, which follows the edits.
    public enum Action: UInt8, CaseIterable, Sendable {
        /// Places a draft, so that its units count as incoming.
        case place = 1
        /// Ends a placed order, and cancels the units that have not arrived.
        case close = 2
        /// Ends an order of which nothing has arrived.
        case cancel = 3
        /// Expects goods again: those of `lines`, or else the cancelled units and replacements of damaged or returned ones.
        case reopen = 4
    }

    public var order: PurchaseOrderID
    /// The lines that replace all lines of an open order, or with ``Action/reopen``, the quantities to expect.
    public var lines: [PurchaseLine]?
    public var expected: CalendarDate?
    public var note: String?
    public var action: Action?
    /// The version that the order must have, or nil for any.
    public var expectedVersion: UInt64?
    /// The seconds by which the order's location is ahead of UTC, which the receiving node sets.
    package var utcOffset: Int32 = 0

    public init(
        order: PurchaseOrderID,
        lines: [PurchaseLine]? = nil,
        expected: CalendarDate? = nil,
        note: String? = nil,
        action: Action? = nil,
        expectedVersion: UInt64? = nil
    ) {
        self.order = order
        self.lines = lines
        self.expected = expected
        self.note = note
        self.action = action
        self.expectedVersion = expectedVersion
    }
}

extension UpdatePurchaseOrder: LedgerCommand, PlacesOrder {
    static var journalKind: JournalRow.Kind { .updatePurchaseOrder }
    static var scope: CommandScope { .batchable }
    package var command: Command { .updatePurchaseOrder(self) }
    var featureVersion: FeatureVersion { action == .reopen ? .fourthRelease : .oldestWritten }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: order)) }

    static func allows(_ move: Movement) -> Bool { move.isOfIncoming }

    func validate(_ validation: inout Validation) {
        if let lines { validation.check(purchases: lines) }
        validation.check(name: note ?? "", "note")
        validation.require(
            lines != nil || expected != nil || note != nil || action != nil,
            "action",
            "is required unless lines, expected or note is given"
        )
    }

    static let numbered: [NumberedField<Self>] = [.init(1, \.utcOffset, default: 0)]
}

extension Reference {
    /// Creates the reference under which the journal lists the rows of a purchase order.
    package init(to order: PurchaseOrderID) { self.init(unchecked: order.description) }
}
