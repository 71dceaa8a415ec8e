import Ledger
import LedgerDatabase

/// Collects the rows of a page, up to the requested count and the maximum size of a response.
struct PageRows<Row: LongRow> {
    private(set) var rows: [Row] = []
    private let limit: Int
    private var bytesLeft: Int

    init(_ limit: Int, _ limits: DatabaseLimits) {
        self.limit = limit
        bytesLeft = limits.pageBytesMax
    }

    var isFull: Bool { rows.count >= limit || bytesLeft <= 0 }

    mutating func append(_ row: Row) {
        rows.append(row)
        bytesLeft -= row.answerBytes
    }

    /// Counts the size of rows that the response carries in addition to the page's own.
    mutating func charge(for others: [Row]) {
        for row in others { bytesLeft -= row.answerBytes }
    }
}

/// A row that can be so large that a full page might exceed the maximum size of a response.
protocol LongRow {
    /// A generous estimate of the row's size in a response.
    var answerBytes: Int { get }
}

extension [Attribute] {
    fileprivate var answerBytes: Int {
        reduce(0) { $0 + $1.name.utf8.count + $1.value.utf8.count + 10 }
    }
}

extension Item: LongRow {
    var answerBytes: Int { 4_096 + attributes.answerBytes }
}

extension Offer: LongRow {
    var answerBytes: Int { 256 + attributes.answerBytes }
}

extension Reservation: LongRow {
    var answerBytes: Int {
        lines.reduce(1_024) { $0 + $1.sku.text.utf8.count + $1.location.text.utf8.count + 32 }
    }
}

extension Transfer: LongRow {
    var answerBytes: Int { lines.reduce(1_024) { $0 + $1.sku.text.utf8.count + 40 } }
}

extension Document: LongRow {
    var answerBytes: Int {
        switch self {
        case .reservation(let reservation): reservation.answerBytes
        case .transfer(let transfer): transfer.answerBytes
        case .sale(let sale): 1_024 + 160 * sale.lines.count
        }
    }
}
