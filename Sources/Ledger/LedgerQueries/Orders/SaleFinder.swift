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
    private let reader: DatabaseReader

    package init(_ reader: DatabaseReader) { self.reader = reader }

    /// Returns what a sale id, reservation id, order number or receipt number names, and the position of the read.
    ///
    /// Clients choose most of these numbers, so one text may be several of them. They are tried in that order, but the
    /// database is searched before the volumes.
    package func find(_ text: String) throws(LedgerQueryError) -> (FoundSale?, Position) {
        let number = try Reference(number: text, field: "number")
        return try reader.runQuery {
            let cut = try reader.rows.cut().sequence
            var search = VolumeSearch<FoundSale>()
            try search.attempt { try named(number, after: cut) }
            try search.attempt { try withReceipt(number) }
            if cut > 0 {
                try search.attempt { try named(number, after: 0) }
                try search.attempt { try reader.openOrders(named: number).last.map { .order($0) } }
            }
            return (try search.result().map(completed), try reader.header().ledger.position)
        }
    }

    /// Returns the order with a reservation id or order number, even if a sale has the same text as its id.
    package func findOrder(_ text: String) throws(LedgerQueryError) -> (Reservation?, Position) {
        let number = try Reference(number: text, field: "number")
        return try reader.runQuery {
            let order = try reader.orders(named: number, limit: 1).first
            return (try order.map(reader.withRecipient), try reader.header().ledger.position)
        }
    }

    private func named(_ number: Reference, after floor: UInt64) throws -> FoundSale? {
        var search = VolumeSearch<FoundSale>()
        try search.attempt { try current(.sale(SaleID(unchecked: number.text)), after: floor) }
        try search.attempt {
            try current(.reservation(ReservationID(unchecked: number.text)), after: floor)
        }
        try search.attempt {
            try reader.orders(numbered: number, after: floor, limit: 1).first.map { .order($0) }
        }
        return try search.result()
    }

    /// Returns the sale or order that a receipt paid for, or else the one that it refunded.
    private func withReceipt(_ number: Reference) throws -> FoundSale? {
        guard var row = try reader.rows(withReceipt: number, limit: 1).first else { return nil }
        // The two halves of an exchange share their number, and the customer still has the goods of the sale.
        if row.kind == .returnGoods {
            row = try reader.rows(withReceipt: number, limit: 2).first { $0.kind == .sell } ?? row
        }
        return try row.carried.flatMap { try current($0.name, after: 0) }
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
        case .order(let order): return .order(try reader.withRecipient(order))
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
