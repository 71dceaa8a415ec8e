import Ledger
import SQLiteSupport

/// Follows rows behind the cut, in their order and before the horizon, and tells with which of them documents end.
///
/// A document's rows stay in the database until its last one goes, and then all go together.
struct DocumentFates {
    enum Fate {
        /// The row carries none.
        case none
        case goesOn(Document.Name)
        /// As it last was, with the row that made it.
        case ends(Document, key: UInt64)
    }

    private let rows: RowReader
    private let firstRetained: Statement
    /// Of those that were met here and go on.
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
            throw DatabaseError(.corrupt, "the row that made \(name.text) is missing")
        }
        return firstRetained.unsigned(0)
    }

    /// What the document is now, if no later row carries it.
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
    /// As the table `retained` has it.
    package var text: String {
        switch self {
        case .reservation(let id): "reservation \(id.text)"
        case .sale(let id): "sale \(id.text)"
        case .transfer(let id): "transfer \(id.text)"
        }
    }
}
