package import Ledger
import LedgerDatabase

/// A query for one page of the journal rows that concern a subject.
package struct HistoryQuery: Equatable, Sendable {
    /// The item, location or document whose history is requested.
    package enum Subject: Equatable, Sendable {
        case all
        /// Selects the item's edits and its stock movements at all locations.
        case item(SKU)
        /// Selects the location's edits and all stock movements there.
        case location(LocationID)
        case level(SKU, LocationID)
        case reservation(ReservationID)
        /// Selects the rows that refer to an external document, such as an order or a delivery note.
        case document(Reference)
        case request(RequestID)
        case sale(SaleID)
        case transfer(TransferID)
    }

    package enum Order: UInt8, Sendable {
        case newestFirst = 1
        case oldestFirst = 2
    }

    /// The largest page size that a client may request.
    package static let pageSizeMax = 5_000
    /// The page size that is used if the client specifies none.
    package static let pageSizeDefault = 100

    package var subject: Subject
    /// The kinds of row to include, or nil for all; with a list, even an empty page may not be the last.
    package var kinds: Set<JournalRow.Kind>?
    package var order: Order
    /// The earliest log time to include.
    package var from: LogTime?
    /// The exclusive upper bound on the log time.
    package var until: LogTime?
    /// The maximum number of rows, from 1 to ``pageSizeMax``; a shorter page is not necessarily the last.
    package var pageSize: Int
    /// The token from the previous page, or nil for the first page.
    package var pageToken: String?

    package init(
        _ subject: Subject,
        order: Order = .newestFirst,
        from: LogTime? = nil,
        until: LogTime? = nil,
        pageSize: Int = pageSizeDefault,
        pageToken: String? = nil
    ) {
        self.subject = subject
        self.order = order
        self.from = from
        self.until = until
        self.pageSize = pageSize
        self.pageToken = pageToken
    }

    /// A hash of all parameters except the page size, which binds a page token to this query.
    var fingerprint: UInt64 {
        var hash = QueryFingerprint(kind: 1)
        hash.add(UInt64(order.rawValue))
        hash.add(from?.microseconds)
        hash.add(until?.microseconds)
        for text in subject.texts { hash.add(text) }
        for kind in kinds?.map(\.rawValue).sorted() ?? [] { hash.add(UInt64(kind)) }
        return hash.value
    }
}

extension HistoryQuery.Subject {
    /// The subject's kind and identifiers as strings, for the query's fingerprint.
    fileprivate var texts: [String] {
        switch self {
        case .all: ["all"]
        case .item(let sku): ["item", sku.text]
        case .location(let id): ["location", id.text]
        case .level(let sku, let location): ["level", sku.text, location.text]
        case .reservation(let id): ["reservation", id.text]
        case .document(let reference): ["document", reference.text]
        case .request(let id): ["request", id.text]
        case .sale(let id): ["sale", id.text]
        case .transfer(let id): ["transfer", id.text]
        }
    }
}

/// A journal row together with the SKUs and location ids of its movements.
package struct HistoryEntry: Equatable, Sendable {
    package var row: JournalRow
    /// The row's movements with their names, in the same order as in the row.
    package var movements: [NamedMovement]
}

/// A movement together with the SKU and the location id of its level.
package struct NamedMovement: Equatable, Sendable {
    package var sku: SKU
    package var location: LocationID
    package var movement: Movement
}

/// A page of history.
package struct HistoryPage: Equatable, Sendable {
    package var entries: [HistoryEntry]
    /// The token for the next page, or nil if this is the last page.
    package var nextPageToken: String?
}

extension JournalRow {
    /// Whether a row that the index found really concerns `subject`, and is not just a hash collision.
    func concerns(_ subject: HistoryQuery.Subject, _ movements: [NamedMovement]) -> Bool {
        switch subject {
        case .all: return true
        // These subjects are indexed by exact keys, so they have no collisions.
        case .item, .location, .level: return true
        case .reservation(let id):
            return reservation?.id == id || refusal?.reservation == id
                || kind == .reserve && document?.text == id.text
        case .document(let reference): return document == reference
        case .sale(let id): return saleID == id || changedSale?.id == id || refusal?.sale == id
        case .transfer(let id): return transfer?.id == id || refusal?.transfer == id
        case .request(let id):
            switch cause {
            case .request(id, _, _, _), .part(of: id, _, _, _): return true
            case .request, .part, .expiry, .fact, .cure: return false
            }
        }
    }

}
