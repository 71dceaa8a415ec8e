import Ledger
import LedgerDatabase
import SQLiteSupport

/// Walks the journal together with the tables that are keyed by its rows: `reservation`, `document` and `hold`.
extension VerifyWalk {
    /// A cursor over a table that is keyed by journal sequence number, which advances in step with the journal.
    private struct SideRows<Row> {
        /// The words with which a fault describes a row of this table.
        private let noun: String
        private let next: () throws(DatabaseError) -> (key: UInt64, row: Row)?
        private var first: (key: UInt64, row: Row)?

        init(
            _ noun: String,
            _ next: @escaping () throws(DatabaseError) -> (key: UInt64, row: Row)?
        ) throws(DatabaseError) {
            self.noun = noun
            self.next = next
            first = try next()
        }

        /// Returns the row under a key, if there is one, and reports those before it as faults.
        mutating func take(
            _ key: UInt64,
            _ visitor: inout some VerifyVisitor
        ) throws(DatabaseError) -> Row? {
            while let first, first.key < key {
                self.first = try next()
                visitor.fault(
                    10,
                    "\(noun) is stored under journal row \(first.key), which didn't create one"
                )
            }
            guard let first, first.key == key else { return nil }
            self.first = try next()
            return first.row
        }
    }

    private typealias Hold = HoldChunk.Packed

    private struct Sides {
        var reservations: SideRows<Result<ReservationSource, DatabaseError>>
        var documents: SideRows<UInt64>
        var holds: SideRows<Hold>
    }

    func visitJournal(
        _ header: LedgerHeader,
        _ phase: String,
        _ visitor: inout some VerifyVisitor
    ) throws(DatabaseError) {
        beginPhase()
        var damagedChunks: [UInt64] = []
        var sides = Sides(
            reservations: try reservations(),
            documents: try documents(),
            holds: try holds { damagedChunks.append($0) }
        )
        var expected = cut + 1
        let statement = try connection.prepare(
            "SELECT sequence, position, log_time, kind, body FROM journal ORDER BY sequence"
        )
        while try statement.step() {
            try step(phase, of: header.journalSequence)
            let sequence = statement.unsigned(0)
            if sequence > expected {
                let last = sequence - 1
                visitor.fault(10, "journal rows \(expected) to \(last) are missing")
            }
            expected = max(expected, sequence + 1)
            do throws(DatabaseError) {
                let row = try statement.journalRow(sequence, in: 4)
                if row.position.rawValue != statement.unsigned(1)
                    || row.logTime.microseconds != statement.unsigned(2)
                    || Int64(row.kind.rawValue) != statement.integer(3)
                {
                    visitor.fault(10, "journal row \(sequence): its columns don't match its body")
                }
                if sequence > cut {
                    let bytes = statement.bytes(4)
                    try visitor.visit(row, bytes: bytes.span.bytes)
                } else {
                    visitor.visit(retained: row)
                }
                try visitMade(row, &sides, &visitor)
            } catch {
                try reportDamage(error, "journal row \(sequence)", &visitor)
            }
        }
        if expected != header.journalSequence + 1 {
            visitor.fault(
                10,
                "the journal ends with row \(expected - 1), but the header counts \(header.journalSequence)"
            )
        }
        let end = UInt64(Int64.max)
        _ = try sides.reservations.take(end, &visitor)
        _ = try sides.documents.take(end, &visitor)
        _ = try sides.holds.take(end, &visitor)
        for chunk in damagedChunks {
            visitor.fault(
                10,
                "the open holds of rows from \(chunk << HoldChunk.bits) can't be read"
            )
        }
    }

    /// Visits the current state of the document that `row` created, if it created one.
    private func visitMade(
        _ row: JournalRow,
        _ sides: inout Sides,
        _ visitor: inout some VerifyVisitor
    ) throws(DatabaseError) {
        guard row.makesDocument, let made = row.carried else { return }
        if case .reservation(let created) = made {
            return try visitMade(created, row, &sides, &visitor)
        }
        let carrier = try sides.documents.take(row.sequence, &visitor)
        try visit(made, row, carrier, &visitor)
    }

    private func visitMade(
        _ created: Reservation,
        _ row: JournalRow,
        _ sides: inout Sides,
        _ visitor: inout some VerifyVisitor
    ) throws(DatabaseError) {
        let key = row.sequence
        let source = try sides.reservations.take(key, &visitor)
        let hold = try sides.holds.take(key, &visitor)
        var newest = created
        var last: (carrier: UInt64?, time: LogTime) = (key, row.logTime)
        switch source {
        case nil: break
        case .success(.body(let reservation)):
            newest = reservation
            last = (nil, reservation.takenAt)
        case .success(.journal(let carrier)):
            guard let later = try rows.journalRow(carrier), let carried = later.reservation else {
                visitor.fault(
                    10,
                    "\(created.id): journal row \(carrier) should contain it, but doesn't"
                )
                return
            }
            newest = carried
            last = (carrier, later.logTime)
        case .failure(let error):
            try reportDamage(error, "reservation \(created.id)", &visitor)
            return
        }
        guard newest.id == created.id else {
            visitor.fault(10, "\(created.id) is stored as \(newest.id)")
            return
        }
        check(newest, hold, &visitor)
        visitor.visit(
            NewestDocument(
                document: .reservation(newest),
                key: key,
                carrier: last.carrier,
                changedAt: last.time
            )
        )
    }

    private func check(
        _ reservation: Reservation,
        _ hold: Hold?,
        _ visitor: inout some VerifyVisitor
    ) {
        guard reservation.isOpen else {
            if hold != nil {
                visitor.fault(
                    1,
                    "\(reservation.id) is \(reservation.state), but is listed among the open holds"
                )
            }
            return
        }
        let expireTime =
            reservation.state == .held ? reservation.expireTime : HoldChunk.never
        guard let hold else {
            visitor.fault(
                1,
                "\(reservation.id) is \(reservation.state), but is missing from the open holds"
            )
            return
        }
        if hold.expireTime != expireTime || hold.owner != reservation.owner {
            visitor.fault(
                9,
                "\(reservation.id): its open hold has a different expiry time or owner"
            )
        }
    }

    private func visit(
        _ made: Document,
        _ row: JournalRow,
        _ carrier: UInt64?,
        _ visitor: inout some VerifyVisitor
    ) throws(DatabaseError) {
        var now = NewestDocument(
            document: made,
            key: row.sequence,
            carrier: row.sequence,
            changedAt: row.logTime
        )
        if let carrier {
            guard let later = try rows.journalRow(carrier), let content = later.carried,
                content.name == made.name
            else {
                visitor.fault(
                    10,
                    "journal row \(carrier) should contain \(made.name.text), but doesn't"
                )
                return
            }
            (now.document, now.carrier, now.changedAt) = (content, carrier, later.logTime)
        } else if row.kind == .sell {
            // A sale without a return exists only as its journal row, so there is nothing more to check.
            return
        }
        visitor.visit(now)
    }

    /// Calls `body` with each reservation whose current state is not in any journal row.
    func visitUncarried(_ body: (Reservation) -> Void) throws(DatabaseError) {
        let statement = try connection.prepare(
            "SELECT key, carrier, body FROM reservation WHERE carrier IS NULL ORDER BY key"
        )
        while try statement.step() {
            let key = statement.unsigned(0)
            do throws(DatabaseError) {
                let source = try ReservationSource(statement, carrier: 1, body: 2, key: key)
                if case .body(let reservation) = source { body(reservation) }
            } catch {
                // The walk of the journal has already reported this damaged row.
                guard error.code == .corrupt, error.sqliteCode == 0 else { throw error }
            }
        }
    }

    // MARK: - Tables keyed by journal row

    private func reservations() throws(DatabaseError) -> SideRows<
        Result<ReservationSource, DatabaseError>
    > {
        let statement = try connection.prepare(
            "SELECT key, carrier, body FROM reservation ORDER BY key"
        )
        return try SideRows("a changed reservation") { () throws(DatabaseError) in
            guard try statement.step() else { return nil }
            let key = statement.unsigned(0)
            do throws(DatabaseError) {
                return (
                    key, .success(try ReservationSource(statement, carrier: 1, body: 2, key: key))
                )
            } catch {
                return (key, .failure(error))
            }
        }
    }

    private func documents() throws(DatabaseError) -> SideRows<UInt64> {
        let statement = try connection.prepare("SELECT key, carrier FROM document ORDER BY key")
        return try SideRows("a changed sale or transfer") { () throws(DatabaseError) in
            try statement.step() ? (statement.unsigned(0), statement.unsigned(1)) : nil
        }
    }

    private func holds(
        damaged: @escaping (UInt64) -> Void
    ) throws(DatabaseError) -> SideRows<Hold> {
        let statement = try connection.prepare("SELECT chunk, entries FROM hold ORDER BY chunk")
        var waiting: [Hold] = []
        return try SideRows("an open hold") { () throws(DatabaseError) in
            while waiting.isEmpty {
                guard try statement.step() else { return nil }
                let chunk = statement.unsigned(0)
                do throws(DatabaseError) {
                    waiting = try HoldChunk.unpack(chunk: chunk, statement.bytes(1)).reversed()
                } catch {
                    damaged(chunk)
                }
            }
            return waiting.popLast().map { ($0.key, $0) }
        }
    }
}
