import Ledger
import LedgerDatabase
import SQLiteSupport

/// The lookups of orders that several queries share; call them within a read transaction.
extension DatabaseReader {
    /// Returns the order with its recipient's text, unless that was erased.
    func withRecipient(_ order: Reservation) throws(DatabaseError) -> Reservation {
        guard order.recipient != nil else { return order }
        var order = order
        order.recipient = try currentRecipient(of: order)
        return order
    }

    /// Returns the document in the newest journal row after `floor` that contains it.
    func newestDocument(
        _ name: Document.Name,
        after floor: UInt64 = 0
    ) throws(DatabaseError) -> Document? {
        try newestRow(
            IndexTermRange(IndexTerm(hash: hasher.hash(name))),
            before: try header().ledger.journalSequence + 1,
            behind: floor
        ) { $0.carried?.name == name }?.carried
    }

    /// Returns the order with this reservation id, or else the orders with this number, newest first.
    func orders(named number: Reference, limit: Int) throws -> [Reservation] {
        let cut = try rows.cut().sequence
        let id = ReservationID(unchecked: number.text)
        var search = VolumeSearch<[Reservation]>()
        for floor in cut > 0 ? [cut, 0] : [0] {
            try search.attempt {
                guard
                    case .reservation(let order)? = try newestDocument(
                        .reservation(id),
                        after: floor
                    )
                else { return nil }
                return order.isOrder ? [order] : nil
            }
            // A caller who wants all orders with the number needs the volumes in any case.
            guard limit == 1 || floor == 0 else { continue }
            try search.attempt { try orders(numbered: number, after: floor, limit: limit).ifAny }
        }
        if cut > 0 { try search.attempt { try openOrders(named: number).reversed().ifAny } }
        return try search.result() ?? []
    }

    /// Returns the orders that got this number in a journal row after `floor`, newest first.
    ///
    /// There can be several, because a shop may confirm several holds for one of its own orders. Once an order is
    /// found, a missing volume ends the search without an error.
    func orders(
        numbered number: Reference,
        after floor: UInt64,
        limit: Int
    ) throws(DatabaseError) -> [Reservation] {
        let range = IndexTermRange(IndexTerm(hash: hasher.hash(number)))
        var end = try header().ledger.journalSequence + 1
        var found: [Reservation] = []
        var seen = Set<ReservationID>()
        do throws(DatabaseError) {
            while found.count < limit,
                let row = try newestRow(
                    range,
                    before: end,
                    behind: floor,
                    where: { $0.reservation?.orderReference == number }
                ), let numbered = row.reservation
            {
                end = row.sequence
                guard seen.insert(numbered.id).inserted,
                    case .reservation(let order)? = try newestDocument(.reservation(numbered.id))
                else { continue }
                // A retired order's id may have been used again, for an order with another number.
                if order.orderReference == number { found.append(order) }
            }
        } catch {
            guard error.code == .volumeMissing, !found.isEmpty else { throw error }
        }
        return found
    }

    /// Returns the open orders with this reservation id or order number that were created before the cut, oldest first.
    ///
    /// The journal index can't find these if their volume was dropped, but the database keeps them while they are open.
    func openOrders(named number: Reference) throws(DatabaseError) -> [Reservation] {
        try openOrders { $0.orderReference == number || $0.id.text == number.text }
    }

    func openOrders(where matches: (Reservation) -> Bool) throws(DatabaseError) -> [Reservation] {
        let statement = try prepare(
            "SELECT chunk, entries FROM hold WHERE chunk <= ?1 ORDER BY chunk"
        )
        statement.bind(1, HoldChunk.chunk(of: try rows.cut().sequence))
        var found: [Reservation] = []
        while try statement.step() {
            let chunk = statement.unsigned(0)
            for hold in try HoldChunk.unpack(statement.bytes(1))
            where hold.expireTime == HoldChunk.never {
                let key = HoldChunk.key(chunk: chunk, slot: hold.slot)
                let created = try journalRow(key)?.reservation
                guard let order = try newest(key) ?? created else {
                    throw DatabaseError(.corrupt, "the open hold \(key) has no reservation")
                }
                if matches(order) { found.append(order) }
            }
        }
        return found
    }
}

extension Reservation {
    /// Whether the reservation became more than a cart's hold: it was confirmed, or goods were handed over.
    var isOrder: Bool {
        state == .confirmed || orderReference != nil || terms != nil
            || lines.contains { $0.fulfilled > 0 }
    }
}

extension Reference {
    /// Checks the number of a sale or order that a client sent in `field`.
    init(number text: String, field: String) throws(LedgerQueryError) {
        guard let number = Reference(text) else {
            throw .malformed(field: field, reason: Self.rule.words)
        }
        self = number
    }
}

extension Collection {
    fileprivate var ifAny: [Element]? { isEmpty ? nil : Array(self) }
}
