package import Ledger
package import LedgerDatabase
import SQLiteSupport

/// The sale or order that a number names.
package enum FoundSale: Equatable, Sendable {
    /// A sale, with its receipt if a store reported one.
    case sale(Sale)
    /// An order, with its recipient's text unless that was erased.
    case order(Reservation)

    package var order: Reservation? {
        if case .order(let order) = self { order } else { nil }
    }
}

/// Finds a sale or an order by any number that a customer may bring, also in volumes.
package struct SaleFinder {
    /// The maximum number of journal rows with one receipt number that are compared.
    private static let receiptRowsMax = 16

    private let reader: DatabaseReader

    package init(_ reader: DatabaseReader) { self.reader = reader }

    /// Returns what a sale id, reservation id, order number or receipt number names, and the position of the read.
    ///
    /// Clients choose most of these numbers, so one text may be several of them. They are tried in that order, but the
    /// database is searched before the volumes. Other spellings of an order's number come last. A number that names
    /// several orders or receipts is refused.
    package func find(_ text: String) throws(LedgerQueryError) -> (FoundSale?, Position) {
        let number = try Reference(number: text, field: "number")
        return try reader.runQuery {
            let cut = try reader.rows.cut().sequence
            var search = VolumeSearch<FoundSale>()
            try search.attempt { try named(number, after: cut) }
            try search.attempt { try withReceipt(number) }
            if cut > 0 {
                try search.attempt { try named(number, after: 0) }
                try search.attempt { try only(reader.orders(named: number)).map { .order($0) } }
            }
            try search.attempt { try only(reader.orders(respelling: number)).map { .order($0) } }
            return (try search.result().map(completed), try reader.header().ledger.position)
        }
    }

    /// Returns the order with a reservation id or order number, even if a sale has the same text as its id.
    package func findOrder(_ text: String) throws(LedgerQueryError) -> (Reservation?, Position) {
        let number = try Reference(number: text, field: "number")
        return try reader.runQuery {
            let order = try only(reader.orders(spelt: number))
            return (try order.map(reader.forStaff), try reader.header().ledger.position)
        }
    }

    private func named(_ number: Reference, after floor: UInt64) throws -> FoundSale? {
        var search = VolumeSearch<FoundSale>()
        try search.attempt { try current(.sale(SaleID(unchecked: number.text)), after: floor) }
        try search.attempt {
            try current(.reservation(ReservationID(unchecked: number.text)), after: floor)
        }
        try search.attempt {
            // Look at every volume only if the number is an order's, so that a recent receipt needs none.
            let end = try reader.header().ledger.journalSequence + 1
            guard try reader.row(numbering: number, after: floor, before: end) != nil else {
                return nil
            }
            return try only(reader.orders(numbered: number)).map { .order($0) }
        }
        return try search.result()
    }

    /// Returns the one order that a number names, and throws if it names several.
    private func only(_ orders: [Reservation]) throws(LedgerQueryError) -> Reservation? {
        guard orders.count <= 1 else {
            throw .ambiguous(field: "number", "orders", ids: orders.map(\.id.text))
        }
        return orders.first
    }

    /// Returns the sale or order that a receipt paid for, or else the one that it refunded.
    private func withReceipt(_ number: Reference) throws -> FoundSale? {
        let rows = try reader.rows(withReceipt: number, limit: Self.receiptRowsMax)
        // The two halves of an exchange share their number, and the customer still has the goods of the sale.
        let paid = rows.filter { $0.kind != .returnGoods }
        let names = Set((paid.isEmpty ? rows : paid).compactMap { $0.carried?.name })
        guard names.count <= 1 else {
            throw LedgerQueryError.ambiguous(field: "number", "receipts", ids: names.map(\.id))
        }
        return try names.first.flatMap { try current($0, after: 0) }
    }

    private func current(_ name: Document.Name, after floor: UInt64) throws -> FoundSale? {
        switch try reader.newestDocument(name, after: floor) {
        case .sale(let sale)?: .sale(sale)
        case .reservation(let reservation)? where reservation.isOrder: .order(reservation)
        case .reservation?, .transfer?, nil: nil
        }
    }

    /// Adds what a document's newest row doesn't contain.
    private func completed(_ found: FoundSale) throws -> FoundSale {
        switch found {
        case .order(let order): return .order(try reader.forStaff(order))
        case .sale(var sale):
            // Below feature version 9, the row of a return has the sale without its receipt.
            guard sale.receipt == nil, sale.version > 1 else { return found }
            let created = try reader.newestRow(
                IndexTermRange(IndexTerm(hash: reader.hasher.hash(sale.id))),
                before: try reader.header().ledger.journalSequence + 1
            ) { $0.kind == .sell && $0.saleID == sale.id }
            sale.receipt = created?.madeSale?.receipt
            return .sale(sale)
        }
    }
}

extension Document.Name {
    fileprivate var id: String {
        switch self {
        case .reservation(let id): id.text
        case .sale(let id): id.text
        case .transfer(let id): id.text
        }
    }
}
