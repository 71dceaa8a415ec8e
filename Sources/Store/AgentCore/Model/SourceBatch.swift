package import Ledger

/// What was read from a store's existing database, its *source*, which the agent commits as a whole.
///
/// The facts and the reader's records share one commit, so no row is booked twice or lost, wherever a crash comes.
package struct SourceBatch: Equatable, Sendable {
    package var entries: [SourceEntry] = []
    /// The reader's records to store, such as its cursor, or to delete where the value is nil.
    package var records: [String: String?] = [:]
    /// The ledger time up to which the source has been read with this batch, or nil if more may be waiting.
    package var readThrough: LogTime?

    package init() {}
}

/// One movement or count in a source, which names each item once and has at most `LedgerLimits.factLinesMax` lines.
package struct SourceEntry: Equatable, Sendable {
    package enum Kind: Equatable, Sendable {
        /// Units that were sold, and the number or id of the web order that they may belong to.
        case sale(order: Reference?)
        /// Units that were delivered.
        case receipt
        /// Positive or negative changes.
        case adjustment(reason: Reference)
        /// The units on hand, which may be negative.
        case count
    }

    package struct Line: Equatable, Sendable {
        package var sku: SKU
        package var quantity: Quantity
        /// The unit price of a sale or a return.
        package var price: Money?

        package init(sku: SKU, quantity: Quantity, price: Money? = nil) {
            self.sku = sku
            self.quantity = quantity
            self.price = price
        }
    }

    package var kind: Kind
    package var lines: [Line]
    /// The source's own number for the receipt or delivery.
    package var document: Reference?
    /// The time of the movement, or nil if the source doesn't say.
    package var time: LogTime?
    /// For a return that takes back a sale: the number or id of the web order that the sale named.
    package var voidedOrder: Reference?

    package init(_ kind: Kind, lines: [Line], document: Reference? = nil) {
        self.kind = kind
        self.lines = lines
        self.document = document
    }

    /// Returns the same movement with other lines.
    func with(_ lines: [Line]) -> SourceEntry {
        var entry = self
        entry.lines = lines
        return entry
    }
}

extension AgentSettings {
    /// The settings of an agent that reads a source, which holds no allotments because the old till wouldn't use them.
    package static var forSource: AgentSettings {
        var settings = AgentSettings()
        settings.readsSource = true
        settings.watermarks = AllotmentWatermarks(lowMin: 0)
        settings.watermarks?.highMax = 0
        // Unsent facts take memory, and a backlog can just as well wait in the source.
        settings.outboxBytesMax = 8 << 20
        return settings
    }
}

extension Reference {
    /// The reason code of a change that a source reports without a cause.
    package static let sourceAdjustment = Reference(unchecked: "SOURCE")
}
