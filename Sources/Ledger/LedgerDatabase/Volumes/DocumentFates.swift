import Ledger
import SQLiteSupport

/// Determines, for each journal row being archived in order, whether it is the last row of its document.
///
/// A document's rows stay in the database until its last row is archived, and are then deleted together.
struct DocumentFates {
    enum Fate {
        /// The row contains no document.
        case none
        case goesOn(Document.Name)
        /// The row is the document's last; the values are its final state and the row that created it.
        case ends(Document, key: UInt64)
    }

    private let rows: RowReader
    private let firstRetained: Statement
    /// The creating row of each document that has been seen here and has not ended yet.
    private var keys: [Document.Name: UInt64] = [:]

    init(_ rows: RowReader) throws(DatabaseError) {
        self.rows = rows
        firstRetained = try rows.connection.prepare(
            "SELECT min(sequence) FROM kept WHERE document = ?1"
        )
    }

    mutating func follow(_ row: JournalRow) throws(DatabaseError) -> Fate {
        guard let carried = row.carried else { return .none }
        let key = row.makesDocument ? row.sequence : try key(of: carried.name)
        guard let last = try end(of: carried, in: row.sequence, key: key), !last.isOpen else {
            keys[carried.name] = key
            return .goesOn(carried.name)
        }
        keys[carried.name] = nil
        return .ends(last, key: key)
    }

    private func key(of name: Document.Name) throws(DatabaseError) -> UInt64 {
        if let key = keys[name] { return key }
        firstRetained.bind(1, name.text)
        defer { firstRetained.reset() }
        guard try firstRetained.step(), !firstRetained.isNull(0) else {
            throw DatabaseError(.corrupt, "the journal row that created \(name.text) is missing")
        }
        return firstRetained.unsigned(0)
    }

    /// Returns the document's current state if row `sequence` is the last row that contains it, and otherwise nil.
    private func end(
        of carried: Document,
        in sequence: UInt64,
        key: UInt64
    ) throws(DatabaseError) -> Document? {
        guard case .reservation = carried else {
            return try rows.documentCarrier(key) ?? key == sequence ? carried : nil
        }
        switch try rows.reservation(key) ?? .journal(key) {
        case .journal(let carrier): return carrier == sequence ? carried : nil
        case .body(let replaced):
            return replaced.version == carried.version + 1 ? .reservation(replaced) : nil
        }
    }
}

extension Document.Name {
    /// The document's name as the `kept` table stores it, so this format must never change.
    package var text: String {
        switch self {
        case .reservation(let id): "reservation \(id.text)"
        case .sale(let id): "sale \(id.text)"
        case .transfer(let id): "transfer \(id.text)"
        }
    }
}
