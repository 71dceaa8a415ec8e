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

    /// Returns the order with this reservation id, or else all orders with this number.
    func orders(named number: Reference) throws -> [Reservation] {
        let id = ReservationID(unchecked: number.text)
        var search = VolumeSearch<[Reservation]>()
        try search.attempt {
            guard case .reservation(let order)? = try newestDocument(.reservation(id))
            else { return nil }
            return order.isOrder ? [order] : nil
        }
        try search.attempt { try openOrders { $0.id == id }.ifAny }
        try search.attempt { try orders(numbered: number).ifAny }
        return try search.result() ?? []
    }

    /// Returns the orders that a number names exactly, or else all that it may name in another spelling.
    func orders(spelt number: Reference) throws -> [Reservation] {
        var search = VolumeSearch<[Reservation]>()
        try search.attempt { try orders(named: number).ifAny }
        try search.attempt { try orders(respelling: number).ifAny }
        return try search.result() ?? []
    }

    /// Returns the orders whose numbers are other spellings of this one.
    func orders(respelling number: Reference) throws -> [Reservation] {
        try OrderNumber.alternatives(to: number).flatMap { try orders(numbered: $0) }
    }

    /// Returns a reservation's current state, or nil if it is unknown, or is closed and its volume is missing.
    func readableReservation(_ id: ReservationID) throws(DatabaseError) -> Reservation? {
        do throws(DatabaseError) {
            if case .reservation(let found)? = try newestDocument(.reservation(id)) { return found }
        } catch {
            guard error.code == .volumeMissing || error.code == .notKept else { throw error }
        }
        return try openOrders { $0.id == id }.first
    }

    /// Returns the newest journal row between `floor` and `end` that gave an order this number.
    func row(
        numbering number: Reference,
        after floor: UInt64,
        before end: UInt64
    ) throws(DatabaseError) -> JournalRow? {
        let range = IndexTermRange(IndexTerm(hash: hasher.hash(number)))
        return try newestRow(range, before: end, behind: floor) {
            $0.reservation?.orderReference == number
        }
    }

    /// Returns all orders with this number, in the database and in volumes.
    ///
    /// There can be several: from different sources, from before numbers had to be unique, or because the first one had
    /// retired. Once an order is found, a missing volume ends the search without an error.
    func orders(numbered number: Reference) throws(DatabaseError) -> [Reservation] {
        var end = try header().ledger.journalSequence + 1
        var found = try openOrders { $0.orderReference == number }
        var seen = Set(found.map(\.id))
        do throws(DatabaseError) {
            while let row = try row(numbering: number, after: 0, before: end),
                let numbered = row.reservation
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

    /// Returns the matching open orders that were created before the cut, and a few later ones, oldest first.
    ///
    /// The journal index can't find these if their volume was dropped, but the database keeps them while they are open.
    func openOrders(where matches: (Reservation) -> Bool) throws(DatabaseError) -> [Reservation] {
        let statement = try prepare(
            "SELECT chunk, entries FROM hold WHERE chunk <= ?1 ORDER BY chunk"
        )
        statement.bind(1, HoldChunk.chunk(of: try rows.cut().sequence))
        var found: [Reservation] = []
        while try statement.step() {
            for hold in try HoldChunk.unpack(chunk: statement.unsigned(0), statement.bytes(1))
            where hold.expireTime == HoldChunk.never {
                let key = hold.key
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
    /// Whether the reservation became more than a cart's hold: it was ordered, or goods were handed over.
    var isOrder: Bool {
        state == .confirmed || state == .requested || orderReference != nil || terms != nil
            || lines.contains { $0.fulfilled > 0 }
    }
}

extension LedgerQueryError {
    /// The error for a number in `field` that names several of `what`, which lists the ids that tell them apart.
    static func ambiguous(field: String, _ what: String, ids: [String]) -> Self {
        let listed = ids.sorted().prefix(10).joined(separator: ", ")
        return .malformed(
            field: field,
            reason: "is the number of \(ids.count) \(what); use one of these ids: \(listed)"
        )
    }
}

extension Reference {
    /// Checks the number of a sale or order that a client sent in `field`.
    init(number text: String, field: String) throws(LedgerQueryError) {
        guard let number = Reference(OrderNumber.trimmed(text)) else {
            throw .malformed(field: field, reason: Self.rule.words)
        }
        self = number
    }
}

extension Collection {
    fileprivate var ifAny: [Element]? { isEmpty ? nil : Array(self) }
}
